//! HTML and other pasted text say on a slide what they said before, or get a warning.

use support::deck::{make_inputs, page_html, try_build};

/// Returns the page without its newlines, and the messages.
fn build_slide(title: &str, text: &str) -> (String, String) {
    let table = format!("title\tsubtitle\n{title}\t\"{text}\"\n");
    let (site, messages) = try_build(&make_inputs(table.as_bytes(), ""));
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    (page_html(&site, "index.html").replace('\n', ""), messages)
}

#[test]
fn html_keeps_its_meaning() {
    for (text, expected) in [
        (
            "<table><tr><th>a<th>b<tr><td rowspan=2>c<td>d<tr><td>e</table>",
            "<tr><td></td><td>e</td>",
        ),
        (
            "<table><tr><th colspan=2>a<tr><td>b<td><ul><li>c<li>d</ul></table>",
            "<td>b</td><td>• c<br>• d</td>",
        ),
        (r"<p><code>\\a\*.txt</code></p>", r"<code>\\a\*.txt</code>"),
        (r"<p>- 2*3*4 in C:\a\.b</p>", r"<p>- 2*3*4 in C:\a\.b</p>"),
        (r"<p>*a* $5 \(b\)</p>", "<em>a</em> $5 <math><mi>b</mi>"),
        ("<div>\n\n- a\n\n</div>", "<li>a</li>"),
        ("New!<a href='https://example.org/'>a</a>", "New!<a "),
        ("<b>a<br><br>b</b>", "<p><b>a</b></p><p><b>b</b></p>"),
        ("<b><div>a</div></b>", "<p><b>a</b></p>"),
        ("<ruby>山<rt>やま</rt></ruby>", "山(やま)"),
        ("<q>a</q> <var>b</var><o:p></o:p>", "<p>“a” <i>b</i></p>"),
        ("<p>a</p>\n\n    <p>b</p>", "<p>a</p><p>b</p>"),
        (
            "<meta charset=utf-8><b style='font-weight:normal'><p>a</p></b>",
            "<p>a</p>",
        ),
        (r"$5 or \(b\)", "$5 or <math><mi>b</mi>"),
        (
            "10<span style='vertical-align:super'>3</span>",
            "10<sup>3</sup>",
        ),
        (
            "H<span style='vertical-align:sub'>2</span>",
            "H<sub>2</sub>",
        ),
        ("<p style='text-decoration:line-through'>a</p>", "<s>a</s>"),
        (
            "<span style='font-weight:700;font-style:italic'>a</span>",
            "<b><i>a</i></b>",
        ),
        ("5 <span style='font-family:Symbol'>m</span>s", "μs"),
        (
            "<div style='font-size:0'><p style='font-size:9px'>a</p></div>",
            "<p>a</p>",
        ),
        ("<pre>a<span class=linenos>1</span>curl</pre>", "acurl"),
        (
            "<p style='mso-list:l0 level1'><span style='mso-list:Ignore'>1.</span>a</p>\
             <p style='mso-list:l0 level2'><span style='mso-list:Ignore'>o&nbsp;</span>b</p>",
            "<li>b</li></ul></li></ol>",
        ),
        (
            "<pre><code>x</code> <button class=copy-button>copy</button></pre>",
            "<code>x</code></pre>",
        ),
        ("<p>a\nb</p>", "<p>a b</p>"),
        ("<ul><li>a\nb</ul>", "<li>a b</li>"),
        ("<summary>History</summary>a", "<p>History</p><p>a</p>"),
        (
            "<pre><code class=language-json>[1]</code></pre>",
            "class=\"code-constant\"",
        ),
        ("<p>a<a href='#x'>#</a></p>", "<p>a</p>"),
        ("<p><span class='pre'>--flag</span></p>", "flag"),
        (
            "<p style='mso-list:l0 level1'><![if !supportLists]>·&nbsp;<![endif]>a</p>",
            "<li>a</li>",
        ),
        ("(___) or (___)", "(___) or (___)"),
        (r"a\_b at 10:30:00 in a::b::c", "a_b at 10:30:00 in a::b::c"),
    ] {
        let (page, messages) = build_slide("<font color=red>der</font> Hund", text);
        assert!(
            page.contains(expected) && page.contains("der Hund"),
            "{text}"
        );
        assert_eq!(messages, "", "{text}");
    }
}

#[test]
fn hidden_elements_are_in_no_file() {
    let span = "<span class='big notes'>Classified<br><br><span>a</span> Classified</span>";
    for title in [
        span,
        "<div hidden>Classified</div>",
        "<i style='DISPLAY: /**/ none'>Classified</i>",
        "<span class=“hidden”>Classified",
        "<!-- Classified -->",
        "<span style='opacity:0'>Classified</span>",
        "<span style='font-size:0.0pt !important'>Classified</span>",
        "<span style='color:transparent'>Classified</span>",
        "<span style='mso-hide:all'>Classified</span>",
        "<div style='mso-element:comment'>Classified</div>",
        "<p class=MsoCommentText>Classified</p>",
        "<span class='d-none'>Classified</span>",
        "<span class='a is-hidden'>Classified</span>",
    ] {
        let table = format!(
            "title\theadline\tsubtitle\tmore\nA {title}\tB {title}\tC {span}\t$5{span}/$6\n"
        );
        let (site, messages) = try_build(&make_inputs(table.as_bytes(), ""));
        let site = site.unwrap_or_else(|| panic!("{messages}"));
        assert!(messages.contains("left out"), "{messages}");
        for (name, file) in site.all_files() {
            assert!(!file.text().contains("Classified"), "{name}: {title}");
        }
    }
}

#[test]
fn a_hidden_element_ends_where_a_browser_ends_it() {
    for text in [
        "<table><tr><td>a<tr hidden><td>Classified<tr><td>Kept</table>",
        "<table><tr><td>a<td hidden>Classified</table><p>Kept</p>",
        "<table><tr><td><span hidden>Classified<td>Kept</table>",
        "<ul><li hidden>a<ul><li>Classified</ul>Classified<li>Kept</ul>",
        "<dl><dt>a<dd hidden>Classified<dt>Kept</dl>",
        "<p hidden>Classified<p>Kept",
        "<p style='opacity:0'>Classified</p>Kept",
    ] {
        let (page, messages) = build_slide("A", text);
        assert!(
            page.contains("Kept") && !page.contains("Classified"),
            "{text}"
        );
        assert!(messages.contains("left out"), "{text}");
    }
}

#[test]
fn a_warning_points_to_what_was_typed() {
    let line = "<p class='one two three'><a href='gone.html'>a</a></p>\n";
    let (_, messages) = build_slide("A", &format!("<h2>b</h2>\n{line}{line}"));
    assert!(
        messages.contains(":3:35") && messages.contains(":4:35"),
        "{messages}"
    );
}

#[test]
fn a_printed_card_has_its_topic() {
    let (site, _) = try_build(&make_inputs(
        b"Topic\tQuestion\tAnswer\nKeys\tWhy?\tSo\n",
        "",
    ));
    assert!(
        page_html(&site.expect("the page has it"), "print.html").contains("data-topic=\"Keys\"")
    );
}

#[test]
fn an_error_quotes_only_what_was_typed() {
    let table = b"title\tsubtitle\nA\t<p>a</p><details><summary>b</summary>c</details>\n";
    let (_, messages) = try_build(&make_inputs(table, ""));
    assert!(
        messages.contains("`<details>`") && !messages.contains('\\'),
        "{messages}"
    );
}

#[test]
fn what_is_not_shown_as_it_is_meant_gets_a_warning() {
    for (text, expected) in [
        (r"C:\Garden\.plans\_old", "a backslash before"),
        (r"\\files\*.txt", "a backslash before"),
        ("___ing and un___", "these underscores"),
        ("- [x] done<br>- [ ] open", "task list"),
        ("<ol type=a start=3><li>a</ol>", "renumbered"),
        ("<div style='white-space:pre'>  a</div>", "shown as prose"),
        (
            "<p><span style='font-family:Wingdings'>à</span></p>",
            "shown as letters",
        ),
        ("<ol reversed><li>a</ol>", "renumbered"),
        ("<p style='mso-list:l0 level2'>o a</p>", "from Word"),
        ("<a href='#x'>a</a>", "address is incomplete"),
        ("<a href='/wiki/A'>a</a>", "address is incomplete"),
        ("Done :white_check_mark:", "not as an emoji"),
    ] {
        let (_, messages) = build_slide("A", text);
        assert_eq!(messages.matches(expected).count(), 1, "{text}: {messages}");
    }
}

#[test]
fn whatever_a_browser_does_not_show_is_left_out() {
    let in_page = |sheet: &str, body: &str| {
        format!("<html><head><style>{sheet}</style></head><body><p>Kept</p>{body}</body></html>")
    };
    let mut texts = vec![
        in_page(".a{display:none}", "<span class='b a'>Classified</span>"),
        in_page(
            "<!-- p#a, i {/* x */ opacity: 0} -->",
            "<p id=a>Classified</p>",
        ),
        in_page(
            "p.a{display:none} p{display:block}",
            "<p class=a>Classified",
        ),
        in_page("b{color:#0000}", "<b>Classified</b>"),
        "<div style='font-size:0'>Classified<p style='font-size:9px'>Kept</p></div>".into(),
        "<p style='font-size:0'><b style='font-size:2em'>Classified</b></p>Kept".into(),
        "<p>Kept<span class='notes'><p>Classified</p></span></p>".into(),
        "<p>Kept<b hidden>a</p><p>Classified</p>".into(),
    ];
    for style in [
        "color: rgba(0, 0, 0, 0)",
        "color: hsl(0 0% 0% / 0%)",
        "color: #ffffff00",
        "-webkit-text-fill-color: transparent",
        "max-height: 0; overflow: hidden",
        "width: 0px; overflow-x: clip",
        "position: absolute; left: -9999px",
        "clip: rect(0, 0, 0, 0)",
        "clip-path: inset(50%)",
        "transform: scale(0)",
    ] {
        texts.push(format!("<p>Kept</p><div style='{style}'>Classified</div>"));
    }
    for name in [
        "dialog",
        "noscript",
        "title",
        "div popover",
        "p class=sr-only",
    ] {
        let end = name.split(' ').next().unwrap_or_default();
        texts.push(format!("<p>Kept</p><{name}>Classified</{end}>"));
    }

    for text in texts {
        let (page, messages) = build_slide("A", &text);
        assert!(
            page.contains("Kept") && !page.contains("Classified"),
            "{text}"
        );
        assert!(messages.contains("left out"), "{text}");
    }
}

#[test]
fn what_only_seems_hidden_stays() {
    for text in [
        "<p style='color: rgb(0, 0, 0)'>Kept</p>",
        "<p style='color: #ff0000; height: 0'>Kept</p>",
        "<div style='height:0; padding-bottom:56%; overflow:hidden'>Kept</div>",
        "<html><head><style>p{display:none} p.a{display:block}</style></head>\
         <body><p class=a>Kept</p></body></html>",
        "<html><head><style>@media print {p{display:none}} .a i{opacity:0}</style></head>\
         <body><p>Kept</p></body></html>",
        "Kept between <title> and </title>",
    ] {
        let (page, messages) = build_slide("A", text);
        assert!(
            page.contains("Kept") && messages.is_empty(),
            "{text}: {messages}"
        );
    }
}

#[test]
fn a_style_sheet_that_may_hide_something_gets_a_warning() {
    for sheet in [
        "div > p:not(.b){display:none}",
        "@media (min-width: 9px){p{display:none}}",
    ] {
        let text = format!("<html><head><style>{sheet}</style></head><body><p>a</p></body></html>");
        let (_, messages) = build_slide("A", &text);
        assert!(messages.contains("style sheet may hide"), "{sheet}");
    }
}

fn build_quiz(sheet: &str, style: &str) -> (String, String) {
    let text = format!(
        "<html><head><style>{sheet}</style></head><body><div class=quiz><p>Question</p>\
         <p class='a b' style='{style}'>Answer</p></div></body></html>"
    );
    build_slide("A", &text)
}

#[test]
fn styles_hide_what_they_hide_in_a_browser() {
    for (sheet, style) in [
        (".a { color: red; /* Note: later */ display: none }", ""),
        (".a { display /* ; } */ : /**/ none }", ""),
        (
            ".a { content: '}'; background: url(a;b); display: none }",
            "",
        ),
        (".a { display: none !important } .b { display: block }", ""),
        (".a { display: none ! IMPORTANT; display: block }", ""),
        (".a { display: none !important }", "display: block"),
        (".a { display: none } .b { display: blok }", ""),
        (".a { display: none } .b, :unknown { display: block }", ""),
        (".a { i:hover { color: red } display: none }", ""),
        (":is(i, b), .a { DISPLAY: NONE", ""),
        (r".\61 { d\69splay: n\6f ne }", ""),
        ("@layer x, y; @media screen { .a { display: none } }", ""),
        (".a { font: 0/0 a }", ""),
        (".a { height: 0 }", "overflow: hidden"),
        ("", "/* a: b */ opacity: 0 !important; opacity: 1"),
        ("", r"color: rgba(0, 0, 0, /* none */ 0); c\6flor: "),
    ] {
        let (page, messages) = build_quiz(sheet, style);
        assert!(page.contains("Question"), "{sheet} {style}");
        assert!(!page.contains("Answer"), "{sheet} {style}");
        assert!(messages.contains("left out"), "{sheet} {style}");
    }
}

#[test]
fn styles_that_cannot_be_evaluated_get_a_warning() {
    let deep = format!("{}display: none", ".a {".repeat(2_000));
    let deep_value = format!(".a {{ opacity: {}0 }}", "calc(".repeat(2_000));
    for (sheet, style) in [
        ("@layer base { .a { display: none } }", ""),
        ("@supports (color: red) { .a { display: none } }", ""),
        ("@container (width > 0) { .a { opacity: 0 } }", ""),
        ("@scope (.quiz) { .a { display: none } }", ""),
        ("@MEDIA print, screen { .a { display: none } }", ""),
        ("@import 'answers.css';", ""),
        (".quiz { .a { display: none } }", ""),
        (".quiz { p:last-child { display: none } }", ""),
        (".a { &.b { display: none } }", ""),
        (".a { @media (width > 0) { display: none } }", ""),
        ("[class~=a] { display: none }", ""),
        (".a::first-line { font-size: 0 }", ""),
        (".quiz .a { height: 0 } .quiz .b { overflow: hidden }", ""),
        (":root { --shown: none } .a { display: var(--shown) }", ""),
        (".a { animation: fade 0s forwards }", ""),
        ("", "--ink: transparent; color: var(--ink)"),
        ("", "display: var(--shown, none)"),
        ("", "opacity: calc(1 - 1)"),
        (&deep, ""),
        (&deep_value, ""),
    ] {
        let (page, messages) = build_quiz(sheet, style);
        assert!(page.contains("Answer"), "{sheet} {style}");
        assert!(messages.contains("may hide"), "{sheet} {style}");
    }
}

#[test]
fn styles_that_hide_nothing_get_no_warning() {
    for (sheet, style) in [
        ("/* .a { display: none } */", ""),
        (".a { content: ';display: none;' }", ""),
        (".a { display: block !important } p.b { display: none }", ""),
        (
            ".a { display: none !important }",
            "display: block !important",
        ),
        (".a::before, .a:after, [hidden] { display: none }", ""),
        ("@layer base { .a { color: red } .c { display: none } }", ""),
        (".c { &:hover { display: none } }", ""),
        ("@keyframes appear { from { opacity: 0 } }", ""),
        (":root { --ink: #111 } .a { color: var(--ink) }", ""),
        (
            "",
            "color: rgb(0 0 0 / var(--a)); font-size: calc(1em + 2vw)",
        ),
    ] {
        let (page, messages) = build_quiz(sheet, style);
        assert!(page.contains("Answer"), "{sheet} {style}");
        assert_eq!(messages, "", "{sheet} {style}");
    }
}

#[test]
fn a_crafted_style_sheet_is_cheap() {
    let sheet = format!("{}p{{{}}}", "p,".repeat(8_000), "top:0;".repeat(2_600));
    assert!(build_quiz(&sheet, "").0.contains("Answer"));

    let (sheet, body) = ("p{top:0}".repeat(1_000), "<p>a".repeat(1_000));
    let text = format!("<html><head><style>{sheet}</style></head><body>{body}</body></html>");
    assert!(build_slide("A", &text).1.contains("may hide"));
}

#[test]
fn the_visible_cells_of_a_table_stay_under_their_headings() {
    let header = "<tr><th>a<th>b<th>c";
    for (columns, rows, expected) in [
        ("", "<tr><td>1<td style='opacity:0'>X<td>3", "1||3"),
        (
            "",
            "<tr><td style='color:transparent' colspan=2>X<td>3",
            "||3",
        ),
        ("", "<tr><td>1<td class=invisible>X<td>3", "1||3"),
        ("", "<tr><td>1<td hidden>X<td>2<td>3", "1|2|3"),
        (
            "",
            "<tr><td rowspan=2>0<td>0<tr hidden><td>X<tr><td>1<td>2<td>3",
            "1|2|3",
        ),
        ("", "<tr hidden><td rowspan=2>X<td>X<tr><td>2<td>3", "|2|3"),
        (
            "<col><col style='display:none'>",
            "<tr><td>1<td>X<td>3",
            "1|3",
        ),
        (
            "<col span=2 style='visibility:collapse'>",
            "<tr><td>X<td>X<td>3",
            "3",
        ),
        (
            "<colgroup hidden><col><colgroup span=2>",
            "<tr><td>X<td>2<td>3",
            "2|3",
        ),
        ("<col hidden>", "<tr><td colspan=2>2<td>3", "2|3"),
        (
            "<col hidden>",
            "<tr><td rowspan=2>X<td>0<tr><td>2<td>3",
            "2|3",
        ),
    ] {
        let text = format!("<table>{columns}{header}{rows}</table>").replace('X', "Classified");
        let (page, messages) = build_slide("A", &text);
        let last_row = format!(
            "<tr><td>{}</td></tr></tbody>",
            expected.replace('|', "</td><td>")
        );
        assert!(
            page.contains(&last_row) && !page.contains("Classified"),
            "{text}"
        );
        assert!(messages.contains("left out"), "{text}");
    }
}

#[test]
fn prices_are_no_formula() {
    for text in [
        "- It cost $2k\n- Keys job:\\*:lock cost $5",
        r"It cost $2k for job:\*:lock, and $5 for {more}, or $6",
    ] {
        let (page, messages) = build_slide("A", text);
        assert!(
            page.contains("$2k") && messages.is_empty(),
            "{text}: {messages}"
        );
    }
}

#[test]
fn sixteen_lists_or_quotations_may_be_inside_each_other() {
    let lists = |depth| String::from_iter((0..depth).map(|n| format!("{}- a\n", "  ".repeat(n))));
    let quotations = |depth| format!("{}a", "> ".repeat(depth));
    for (depth, is_valid) in [(16, true), (17, false)] {
        for text in [lists(depth), quotations(depth)] {
            let table = format!("title\tsubtitle\nA\t\"{text}\"\n");
            let (site, messages) = try_build(&make_inputs(table.as_bytes(), ""));
            assert_eq!(site.is_some(), is_valid, "{text}: {messages}");
        }
    }
}

#[test]
fn a_host_is_told_the_encoding_and_to_leave_addresses_alone() {
    let (plain, _) = build_slide("A", "At 5 @ noon");
    assert!(plain.starts_with("\u{feff}<!doctype html>") && !plain.contains("email_off"));
    let (page, _) = build_slide("A", "Write to ada@example.org");
    let (_, protected) = page
        .split_once("<!--email_off-->")
        .expect("it has an address");
    assert!(protected.contains("ada@example.org") && protected.ends_with("<!--/email_off-->"));
}
