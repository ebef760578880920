//! What the text of a slide can have besides words: steps, boxes, columns, sized images, coloured
//! code, pseudocode and macros.

use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};
use support::deck::{make_inputs, page_html, try_build};
use support::suite::quick_or_full;
use synod::site::{Inputs, Site};

const DRAWING: &str = "<svg xmlns='http://www.w3.org/2000/svg' width='40' height='30' \
                       style='color-scheme: light dark'/>";

/// Returns a deck whose second slide has this title and text.
fn make_deck(title: &str, text: &str, is_one_by_one: bool) -> Inputs {
    let (text, flag) = (text.replace('"', "\"\""), u8::from(is_one_by_one));
    let table = format!("title\tsubtitle\tonebyone\nA\tB\t\n{title}\t\"{text}\"\t{flag}\nC\tD\t\n");
    let mut inputs = make_inputs(table.as_bytes(), "");
    let settings = "title = 'A deck'\nmacros = '\\newcommand{\\vc}{V}'";
    let files = [("a.svg", DRAWING), ("deck.toml", settings)];
    inputs
        .content
        .files
        .extend(files.map(|(name, text)| (name.into(), text.into())));
    inputs
}

fn build_without_warnings(inputs: &Inputs) -> Site {
    let (site, messages) = try_build(inputs);
    assert_eq!(messages, "");
    site.expect("it builds")
}

/// Returns the HTML of a text, without line breaks and the data of images.
fn render(text: &str, is_one_by_one: bool) -> String {
    let page = page_html(
        &build_without_warnings(&make_deck("T", text, is_one_by_one)),
        "2.html",
    );
    let html = page
        .split_once("<div class=\"caption\"")
        .and_then(|it| it.1.split_once('>'));
    let html = html
        .and_then(|it| it.1.split_once("</div></div></div></div>"))
        .expect("it has a text")
        .0;
    let images = html
        .split("<img ")
        .enumerate()
        .map(|(index, part)| match index {
            0 => part.to_string(),
            _ => format!("<img>{}", part.split_once('>').expect("it ends").1),
        });
    images.collect::<String>().replace('\n', "")
}

#[test]
fn blocks_become_html() {
    for (text, expected) in [
        (
            "## Part\nAsk ==**two**==.",
            "<h2>Part</h2><p>Ask <mark><strong>two</strong></mark>.</p>",
        ),
        (
            "> [!NOTE]\n> a",
            "<blockquote data-box=\"note\"><p>a</p></blockquote>",
        ),
        (
            "> [!caution] *T*\n> - a",
            "<blockquote data-box=\"caution\"><p class=\"box-title\"><em>T</em></p>\
             <ul><li>a</li></ul></blockquote>",
        ),
        (
            "::left 70%::\na\n::right::\nb\n::bottom::\nc",
            "<div class=\"columns\"><div style=\"--share:70\"><p>a</p></div>\
             <div style=\"--share:30\"><p>b</p></div></div><p>c</p>",
        ),
        (
            ":::: {.columns}\n::: {.column}\na\n:::\n::: {.column}\nb\n:::\n::::\nc",
            "<div class=\"columns\"><div><p>a</p></div><div><p>b</p></div></div><p>c</p>",
        ),
        (
            "![50%: a](a.svg \"b\")\n\n![a](a.svg){width=160px} c",
            "<p class=\"figures\"><span class=\"sized\" style=\"--width:50%;--ratio:40/30\"><img>\
             <small>b</small></span></p><p><span class=\"sized\" \
             style=\"--width:10rem;--ratio:40/30\"><img></span> c</p>",
        ),
        (
            "a\n&emsp;&emsp;$b$",
            "<p>a<br>\u{2003}\u{2003}<math><mi>b</mi></math></p>",
        ),
        (
            "$\\vc\\mbox{a}$",
            "<p><math><mi>V</mi><mtext>a</mtext></math></p>",
        ),
        (
            "> a\n> > [!TIP]\n> > b",
            "<blockquote><p>a</p><blockquote data-box=\"tip\"><p>b</p></blockquote></blockquote>",
        ),
        ("a\n\n. . .", "<p>a</p><p>. . .</p>"),
        ("    a ==b==", "<pre><code>a ==b==</code></pre>"),
        (
            "```pseudocode\nif $\\vc$ is on then\n  a < b // c\n```",
            "<pre class=\"pseudocode\"><code><b>if</b> <math><mi>V</mi></math> is on <b>then</b>  \
             a &lt; b <em>// c</em></code></pre>",
        ),
        (
            "```py {2}\nif a:\n  '<b>'\n```",
            "<pre><code><i class=\"code-keyword\">if</i> a:<span class=\"code-line marked\">  \
             <i class=\"code-string\">'&lt;b>'</i></span></code></pre>",
        ),
    ] {
        assert_eq!(render(text, false), expected, "{text}");
    }
    assert!(
        render(
            "\\begin{align*}\na &= b \\\\\n- c &= d\n\\end{align*}",
            false
        )
        .contains("<mtable")
    );
    assert!(render("| n | f |\n|—-|—-|\n| 3 | 1 |", false).starts_with("<table>"));
}

#[test]
fn any_block_can_appear_at_a_step() {
    for (text, is_one_by_one, expected, n_steps) in [
        (
            "a\n\\pause\nb\n\nc",
            false,
            "<p>a</p><p data-step=\"1\">b</p><p data-step=\"1\">c</p>",
            1,
        ),
        (
            "a\n- b\n  - c\n- d\n\ne",
            true,
            "<p>a</p><ul><li data-step=\"1\">b<ul><li>c</li></ul></li>\
             <li data-step=\"2\">d</li></ul><p data-step=\"3\">e</p>",
            3,
        ),
        (
            "> [!TIP] a\n>\n> . . .\n>\n> b",
            false,
            "<blockquote data-box=\"tip\"><p class=\"box-title\">a</p><p data-step=\"1\">b</p>\
             </blockquote>",
            1,
        ),
        (
            "``` {1|2}\na\nb\n```\nc\n. . .\nd",
            false,
            "<pre data-from=\"0\" data-stages=\"2\"><code>\
             <span class=\"code-line\" data-marked=\"0\">a</span>\
             <span class=\"code-line\" data-marked=\"1\">b</span></code></pre><p>c</p>\
             <p data-step=\"2\">d</p>",
            2,
        ),
    ] {
        assert_eq!(render(text, is_one_by_one), expected, "{text}");
        let site = build_without_warnings(&make_deck("T", text, is_one_by_one));
        assert!(
            page_html(&site, "3.html").contains(&format!("2.html#beat={n_steps}\"")),
            "{text}"
        );
    }
}

#[test]
fn an_untitled_slide_keeps_its_heading_for_templates() {
    let mut inputs = make_deck("", "a", false);
    let site = build_without_warnings(&inputs);
    assert!(page_html(&site, "2.html").contains("<h1 class=\"untitled\">A deck</h1>"));

    let template =
        "<meta http-equiv='Content-Security-Policy' content='{{ policy }}'>[{{ slide.heading }}]";
    inputs
        .templates
        .files
        .insert("page.html".into(), template.into());
    let (site, messages) = try_build(&inputs);
    assert!(page_html(&site.expect(&messages), "2.html").contains("[A deck]"));
}

#[test]
fn the_title_of_an_image_is_shown_wherever_that_stands() {
    for text in [
        "- a\n![b](a.svg \"By Ada\")",
        "- ![b](a.svg \"By Ada\")",
        "![bg: b](a.svg \"By Ada\")",
    ] {
        let (site, messages) = try_build(&make_deck("T", text, false));
        let page = page_html(&site.expect(&messages), "2.html");
        assert!(page.contains("<small>By Ada</small>"), "{text}");
    }
}

#[test]
fn what_would_be_misread_is_refused() {
    let nest = |start: &str, end: &str, n| format!("{}a{}", start.repeat(n), end.repeat(n));
    let steps = |n: usize| format!("```go {{{}1}}\na\n```", "1|".repeat(n - 1));
    let diagram = |text: &str| format!("```mermaid\n{text}\n```");
    let activations = |n| diagram(&format!("sequenceDiagram{}", "\nA->>+B: a".repeat(n)));
    let table = |rest: &str| format!("<table><tr>{}{rest}</table>", "<td>a".repeat(32));
    let list = |n| nest("<ul><li>a", "</ul>", n);

    for (text, expected) in [
        (nest("<span id=a>", "</span>", 65), "more than 64 HTML"),
        (nest("<div id=a>", "", 200), "more than 64 HTML"),
        (list(20), "nested"),
        (table("<td colspan=2>b<td>c"), "first 32 columns"),
        (
            table("<td rowspan=2>b<tr><td colspan=32>c<td>d"),
            "first 32",
        ),
        (steps(51), "more than 50 steps"),
        (activations(9), "more than 8 activations"),
        (diagram("sequenceDiagram\nA->>B done"), "not a statement"),
        (diagram("sequenceDigram\nA->>B: done"), "begin the diagram"),
        (diagram("A->>B: done"), "begin the diagram"),
    ] {
        let (site, messages) = try_build(&make_deck("T", &text, false));
        assert!(
            site.is_none() && messages.contains(expected),
            "{text}: {messages}"
        );
    }

    let deepest = nest("<span id=a>", "</span>", 63).replace(">a<", ">10<sup>3</sup>0<");
    for (text, expected) in [
        (deepest, "10<sup>3</sup>0"),
        (
            "<table><tr><td colspan=100>a<tr><td>b<td>c</table>".into(),
            "<td>c",
        ),
        (steps(50), "data-marked"),
        (activations(8), "class=\"mermaid"),
        (diagram("flowchart LR\na --> b"), "flowchart LR"),
    ] {
        let (site, messages) = try_build(&make_deck("T", &text, false));
        let page = page_html(&site.expect(&messages), "2.html");
        assert!(page.contains(expected), "{text}");
    }
}

#[test]
fn columns_that_would_leave_the_slides_without_texts_or_titles_are_refused() {
    for (header, expected) in [
        ("Title\tExplanation", "would have no text"),
        ("Folientitel\tText", "would have no titles"),
    ] {
        let table = format!("{header}\nQuorums\tAny two overlap\n");
        let (site, messages) = try_build(&make_inputs(table.as_bytes(), ""));
        assert!(site.is_none() && messages.contains(expected), "{messages}");
    }
}

#[test]
fn mistakes_in_blocks_have_a_remedy() {
    for (text, expected) in [
        ("$\\clock$", "to `macros` in deck.toml"),
        ("```pseudocode\n$\\clock$\n```", "unknown command `\\clock`"),
        (
            "```go {one}\na\n```",
            "invalid line numbers, so no lines are highlighted",
        ),
        ("> [!QUESTION]\n> a", "`[!TIP]`"),
        ("a\n--", "start the line with `## `"),
    ] {
        let (_, messages) = try_build(&make_deck("T", text, false));
        assert!(messages.contains(expected), "{text}: {messages}");
    }

    let mut inputs = make_deck("T", "a", false);
    let settings = "title = 'A'\nmacros = '\\usepackage{x}'";
    inputs
        .content
        .files
        .insert("deck.toml".into(), settings.into());
    let (site, messages) = try_build(&inputs);
    assert!(site.is_none() && messages.contains("`\\usepackage{x}` does not define a macro"));
}

#[test]
fn the_title_of_a_block_is_none_of_its_classes() {
    for (attributes, warning) in [
        (
            ".callout-note title=\"A column store\"",
            "this line is ignored",
        ),
        (
            ".callout-note title='The .notes file'",
            "this line is ignored",
        ),
        (
            ".notes title=\"when-then columns\"",
            "this block is not shown",
        ),
    ] {
        let text = format!("A\n::: {{{attributes}}}\nB\n:::");
        let (site, messages) = try_build(&make_deck("T", &text, false));
        assert!(messages.contains(warning), "{messages}");
        assert!(!page_html(&site.expect("it builds"), "2.html").contains("class=\"columns"));
    }
}

#[test]
fn words_are_never_taken_for_markup() {
    let page = |text| {
        page_html(
            &build_without_warnings(&make_deck("T", text, false)),
            "2.html",
        )
    };
    for words in ["code-review", "pseudocode", "data-box"] {
        assert_eq!(page(words), page("Xy-z").replace("Xy-z", words), "{words}");
    }
    assert_eq!(
        render("a&#6;\n\n&#4;b", false),
        "<p>a\u{fffd}</p><p>\u{fffd}b</p>"
    );
}

#[test]
fn markup_that_overlaps_or_nests_keeps_its_meaning() {
    for (text, expected) in [
        (
            "**a <u>b** c</u>",
            "<p><strong>a <u>b</u></strong><u> c</u></p>",
        ),
        (
            "> [!TIP] *a\n> b*",
            "<p class=\"box-title\"><em>a<br>b</em></p></blockquote>",
        ),
        (
            "a[^1]\n\n[^1]: b\n\n    c",
            "b</small></p><p><small>c</small></p>",
        ),
        ("[![9%: a](a.svg)](https://a.org)", "<img></span></a></p>"),
    ] {
        let html = render(text, false);
        assert!(html.contains(expected), "{text}: {html}");
    }
}

#[test]
fn a_title_has_no_link_to_a_deck_that_is_not_there() {
    let site = build_without_warnings(&make_deck("[T](../raft/3.html)", "a", false));
    assert!(page_html(&site, "2.html").contains("<a data-href=\"../raft/3.html\">T"));
}

#[test]
fn a_formula_can_have_a_box() {
    assert!(render(r"$\boxed{x}$", false).contains("<menclose notation=\"box\">"));
    for text in [
        r"$\boxed{}$",
        r"$\boxed{\boxed{a+b}}$",
        r"$$\fbox{a}^2$$",
        r"$\mathbf{\boxed x}$",
    ] {
        let html = render(text, false);
        assert!(
            html.contains("\"box\"") && !html.contains("strike"),
            "{html}"
        );
    }
}

#[test]
fn a_long_line_of_code_has_no_colours() {
    for (length, has_colours) in [(300, true), (500, false)] {
        let text = format!("```js\n'{}'\n```", "a".repeat(length));
        let (site, _) = try_build(&make_deck("T", &text, false));
        let html = page_html(&site.expect("it builds"), "2.html");
        assert_eq!(html.contains("class=\"code-string"), has_colours);
    }
}

#[test]
fn a_drawing_keeps_its_light_colours() {
    let adaptive = make_deck("T", "![a](a.svg)", false);
    let mut light = adaptive.clone();
    light.content.files.insert(
        "a.svg".into(),
        DRAWING.replace(" light dark", "light").into(),
    );
    let [adaptive, light] =
        [adaptive, light].map(|it| page_html(&build_without_warnings(&it), "2.html"));
    assert!(adaptive == light);
}

#[test]
fn code_formulas_and_cells_are_not_read_as_markers() {
    for (text, expected) in [
        ("    a\n    . . .\n    b", ". . ."),
        ("    > [!NOTE] a", "[!NOTE] a"),
        ("    \\begin{align}a\\end{align}", "\\begin{align}"),
        ("$$\na\n. . .\nb\n$$", "<math"),
        ("`a\n==b== c`", "<code>a ==b== c</code>"),
        ("|a|b|\n|-|-|\n|–|–|", "<td>–</td>"),
        ("```pseudocode\npay $5 # or $6\n```", "$5 # or $6"),
        ("```pseudocode\nx ← '$' + '$'\n```", "'$' + '$'"),
        ("\\begin{equation}x\\end{equation} if $x$ is odd", "is odd"),
        ("\\begin{align}\na &= b % why\n\\end{align}", "<math"),
    ] {
        let html = render(text, false);
        assert!(html.contains(expected), "{text}: {html}");
    }
}

const PARTS: [&str; 26] = [
    "\n",
    "\n\n",
    "\n",
    "> ",
    "- ",
    "  ",
    "a",
    "é",
    "==",
    "$",
    "$$",
    "`",
    "**",
    ". . .",
    "\\pause",
    "[!NOTE]",
    "::left::",
    "::right 5%::",
    "::bottom::",
    ":::",
    "::: columns",
    "```go {1|2}",
    "```",
    "![9%: a](a.svg)",
    "{width=3}",
    "\\begin{align}a\\end{align}",
];

proptest! {
    #![proptest_config(Config {
        cases: quick_or_full(50, 300),
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..Config::default()
    })]

    #[test]
    fn no_mix_of_blocks_leaves_a_marker_or_an_open_element(
        parts in prop::collection::vec(prop::sample::select(&PARTS[..]), 1..14),
        is_one_by_one: bool,
    ) {
        if let (Some(site), _) = try_build(&make_deck("T", &parts.concat(), is_one_by_one)) {
            for name in ["2.html", "overview.html"] {
                let page = page_html(&site, name);
                let main = page.split_once("<main").and_then(|it| it.1.split_once("</main>"));
                let main = main.expect("it has one").0;
                prop_assert!(!main.contains(|it: char| it.is_control() && it != '\n'));
                for tag in ["div", "blockquote", "mark", "pre"] {
                    let count = |start: &str| main.matches(&format!("{start}{tag}")).count();
                    prop_assert_eq!(count("<"), count("</"), "{}", tag);
                }
            }
        }
    }
}
