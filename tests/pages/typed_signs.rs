//! Tests that a slide shows the signs that were typed, and the markup that was meant.

use markup::caption::render_for_test;
use simulation::rng::SeededRng;
use support::deck::{make_inputs, page_html, try_build};

/// Texts that have no markup. The editor's tests read them, too.
const TYPED: &str = include_str!("typed-signs.txt");

/// Real markup, with the HTML and the words that it gives.
const MARKUP: [(&str, &str, &str); 27] = [
    ("*so*", "<em>so</em>", "so"),
    ("_so_", "<em>so</em>", "so"),
    ("__two words__", "<strong>two words</strong>", "two words"),
    ("***both***", "<em><strong>both</strong></em>", "both"),
    ("~~old~~", "<del>old</del>", "old"),
    ("**C**onsistency", "<strong>C</strong>on", "Consistency"),
    (
        "un**believ**able",
        "n<strong>believ</strong>a",
        "unbelievable",
    ),
    (
        "*state machine*s",
        "<em>state machine</em>s",
        "state machines",
    ),
    ("3*f*+1", "3<em>f</em>+1", "3f+1"),
    ("1/*n*", "1/<em>n</em>", "1/n"),
    ("O(2*n*)", "O(2<em>n</em>)", "O(2n)"),
    ("__Safety__", "<strong>Safety</strong>", "Safety"),
    ("*n*/2", "<em>n</em>/2", "n/2"),
    ("**a**/**b**/**c**", "/<strong>b</strong>/", "a/b/c"),
    ("(**-5**)", "(<strong>-5</strong>)", "(-5)"),
    ("**.NET**", "<strong>.NET</strong>", ".NET"),
    ("*/etc/hosts*", "<em>/etc/hosts</em>", "/etc/hosts"),
    ("**a) Yes**", "<strong>a) Yes</strong>", "a) Yes"),
    ("**f(x)**", "<strong>f(x)</strong>", "f(x)"),
    ("*очень*", "<em>очень</em>", "очень"),
    ("これは*重要*です", "<em>重要</em>", "これは重要です"),
    ("共**3**个", "<strong>3</strong>", "共3个"),
    ("**중요**합니다", "<strong>중요</strong>", "중요합니다"),
    ("ו*חשוב*", "<em>חשוב</em>", "וחשוב"),
    ("`a*b*c`", "<code>a*b*c</code>", "a*b*c"),
    ("($n$)", "<mi>n</mi>", "(n)"),
    ("$f(x)$,", "<mi>f</mi>", "f(x),"),
];

fn without_spaces(text: &str) -> String {
    text.replace("<br>", "").split_whitespace().collect()
}

#[test]
fn typed_signs_stay() {
    for text in TYPED.lines() {
        let caption = render_for_test(text);
        assert_eq!(without_spaces(&caption.text), without_spaces(text));
        assert!(!caption.html.contains("<math"), "{text}");
    }
}

#[test]
fn real_markup_works_in_every_script() {
    let blocks = [
        ("- a<br>  + b", "<li>b</li>"),
        ("• a<br>+ 5 more", "<li>a"),
        ("*So* it is<br>* a", "<li>a"),
        ("> 1. a", "<ol>"),
        ("##\u{a0}Phase one<br>a", ">Phase one</h2>"),
        ("> Ask<br>> 3 servers", "<blockquote>"),
        ("See [it].<br><br>[It]: https://example.org", "\">it</a>."),
        ("if a:<br>  b = 1<br>  c", "1<br>\n&nbsp;&nbsp;c"),
        ("$$a + b$$, so", "<math display"),
    ];
    let inline = MARKUP.map(|(text, html, _)| (text, html));
    for (text, expected) in inline.into_iter().chain(blocks) {
        let html = render_for_test(text).html.replace('\u{a0}', "&nbsp;");
        assert!(html.contains(expected), "{text}: {html}");
    }
    assert_eq!(render_for_test("a<br><br>[//]: # (for me)").text, "a");
}

/// Signs of different pieces could pair up, or keep real markup from doing so.
#[test]
fn no_letter_digit_or_sign_is_missing_from_a_mixture() {
    let lines = TYPED.lines().filter(|line| !line.contains("<br>"));
    let typed: Vec<&str> = lines.collect();
    let is_kept = |sign: &char| !sign.is_whitespace();
    let mut faults = Vec::new();
    for seed in 0..2000 {
        let mut rng = SeededRng::new([seed, 1, 2, 3]);
        let (mut text, mut expected) = (String::from("So"), String::from("So"));
        for _ in 0..4 {
            let piece = rng.choose(&typed).expect("there are some");
            let (markup, _, words) = rng.choose(&MARKUP).expect("there are some");
            let (piece, words) = if rng.next_below(3) == 0 {
                (markup, words)
            } else {
                (piece, piece)
            };
            text += &format!(" then {piece}");
            expected += &format!(" then {words}");
        }

        // In doubt, the signs of markup may show, too.
        let shown = render_for_test(&text).text;
        let mut rest = shown.chars();
        let is_whole = (expected.chars().filter(is_kept)).all(|sign| rest.any(|it| it == sign));
        faults.extend((!is_whole).then(|| format!("seed {seed}: {text}\n{shown}\n")));
    }
    assert!(faults.is_empty(), "{}", faults.concat());
}

fn build_caption(text: &str) -> (String, String) {
    let table = format!("title\tsubtitle\nA\t{text}\n");
    let (site, messages) = try_build(&make_inputs(table.as_bytes(), ""));
    let page = site.map(|site| page_html(&site, "index.html"));
    (page.unwrap_or_default(), messages)
}

#[test]
fn a_table_keeps_its_cells_and_a_line_below_it_is_no_row() {
    for prefix in ["", "> "] {
        let rows = ["| `a|b` | c |", "|-|-|", "| `d || e` | $|x|$ |", "Source"];
        let (page, messages) = build_caption(&rows.map(|row| prefix.to_owned() + row).join("<br>"));
        assert_eq!(messages, "");
        for html in [
            "<th><code>a|b</code>",
            "<code>d || e</code>",
            "<td><math",
            "<p>Source",
        ] {
            assert!(page.contains(html), "{prefix}{html}");
        }
    }

    let (page, messages) = build_caption("| a |<br>|-|<br>| b | c |");
    assert!(page.is_empty() && messages.contains("more cells than the header"));
}

#[test]
fn a_link_to_a_file_says_what_to_do_with_it() {
    assert!(build_caption("[Sheet](sheet.pdf)").1.contains("upload it"));
}
