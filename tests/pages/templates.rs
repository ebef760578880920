//! Tests custom templates: whatever is wrong with one, the build reports it with its position.

use support::deck::{HEADER, build_or_panic, make_inputs, page_html, try_build};
use synod::site::{Inputs, Site};

/// Returns a deck with one slide and these template files.
fn deck_with_templates(templates: &[(&str, &str)]) -> Inputs {
    let mut deck = make_inputs(format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n").as_bytes(), "");
    for (path, text) in templates {
        deck.templates
            .files
            .insert(path.to_string(), text.as_bytes().to_vec());
    }
    deck
}

fn assert_template_error(templates: &[(&str, &str)], expected: &str) {
    let (site, messages) = try_build(&deck_with_templates(templates));
    assert!(site.is_none(), "{expected}: it is built");
    assert!(
        messages.contains(expected),
        "not {expected}, but {messages:.2000}"
    );
    assert!(messages.contains("= help: "), "{messages:.2000}");
}

#[test]
fn templates_that_include_or_call_each_other_without_end_are_mistakes() {
    let itself = "{% include \"partials/p.html\" %}";
    let files = [("partials/p.html", itself), ("page.html", itself)];
    assert_template_error(&files, "Circular include");
    let calls = "{% component again() %}{{<again/>}}{{<again/>}}{{<again/>}}{% endcomponent %}";
    assert_template_error(
        &[("page.html", &format!("{calls}{{{{<again/>}}}}"))],
        "recursion depth",
    );
}

#[test]
fn what_is_nested_too_deep_is_a_mistake() {
    let ifs = "{% if true %}".repeat(10_000) + &"{% endif %}".repeat(10_000);
    assert_template_error(&[("page.html", &ifs)], "templates/page.html:1:");
    let brackets = format!("{{{{ {}1{} }}}}", "(".repeat(10_000), ")".repeat(10_000));
    assert_template_error(&[("page.html", &brackets)], "templates/page.html:1:");
}

#[test]
fn a_custom_script_is_inlined_after_the_texts_that_it_uses() {
    let own = "document.title = words.undo + '<b>';\n";
    let (site, messages) = try_build(&deck_with_templates(&[("bundles/reader.js", own)]));
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    let page = page_html(&site, "overview.html");
    let own = own.trim();
    let (_, script) = page
        .split_once("<script>globalThis.words={")
        .expect("it has words");
    let (words, _) = script
        .split_once(&format!("}};{own}</script>"))
        .expect("they end before it");
    assert!(words.contains("\"undo\":\"Undo\""), "{words}");
    let hash = generator::page::csp::csp_hash(&format!("globalThis.words={{{words}}};{own}"));
    assert!(page.contains(&hash), "its policy allows it: {page}");
    assert!(
        !page.contains("class=\"blocked\""),
        "it would seem not to start"
    );
    assert_template_error(
        &[("bundles/player.js", "a = '</SCRIPT>'")],
        "browsers end a script at",
    );
    assert_template_error(
        &[("bundles/first.js", "a = '<!-- <script>'")],
        "templates/bundles/first.js:1:6",
    );
}

#[test]
fn a_file_that_replaces_nothing_is_reported_unless_a_template_uses_it() {
    for (path, remedy) in [
        ("reader/go.js", "`bundles/reader.js`"),
        ("bundles/basic.js", "`bundles/player.js`"),
        ("style/mine.css", "`style/extra.css`"),
        ("partials/haed.html", "`partials/head.html`"),
        ("head.html", "`partials/head.html`"),
        ("page.htm", "`page.html`"),
        ("words/english.toml", "`words/en.toml`"),
    ] {
        let (site, messages) = try_build(&deck_with_templates(&[(path, "")]));
        assert!(site.is_some() && messages.contains(&format!("no page uses `{path}`")));
        assert!(messages.contains(remedy), "{messages}");
    }

    let page = "{% include \"partials/head.html\" %}{% include \"mine.html\" %}";
    let (_, messages) = try_build(&deck_with_templates(&[
        ("page.html", page),
        ("mine.html", ""),
    ]));
    assert_eq!(messages, "");
}

/// Builds a cover and a slide that is named after its scene, with all other pages.
fn build_with_template(path: &str, text: &str) -> Site {
    let table = b"title\tsubtitle\tscene\n\tA cover\t\nLock\tB\tlock\n";
    let mut deck = make_inputs(table, "[scene.lock]\ncast = { client = 1 }\n");
    deck.templates.files.insert(path.into(), text.into());
    deck.extras.single = true;
    build_or_panic(&deck)
}

#[test]
fn a_file_replaces_only_the_one_of_its_name() {
    let site = build_with_template("page.html", "{% include \"partials/head.html\" %}Mine");
    assert!(page_html(&site, "lock.html").contains("Mine"));

    let site = build_with_template("style/slide.css", "h1 { color: red }");
    assert!(page_html(&site, "index.html").contains(".cover .under"));
}

#[test]
fn extra_css_comes_last_on_every_page() {
    let site = build_with_template("style/extra.css", "h1 { color: red }");
    for name in "index lock overview print read search present deck".split(' ') {
        let page = page_html(&site, &format!("{name}.html"));
        assert!(page.contains("h1 { color: red }</style>"), "{name}");
    }
}

#[test]
fn css_cannot_close_its_style_element() {
    let css = "a { b: '</style><script>' } /* </style> */ c::before { content: \"</STYLE>\" }";
    let (site, messages) = try_build(&deck_with_templates(&[("theme/calm.css", css)]));
    let page = page_html(&site.unwrap_or_else(|| panic!("{messages}")), "index.html");
    assert_eq!(page.to_lowercase().matches("</style").count(), 1, "{page}");
}

#[test]
fn what_browsers_would_not_load_is_a_warning() {
    let page = include_str!("../../templates/page.html");
    let page = page.replace(
        "<main",
        "<script defer>a()</script><img src=\"logo.png\" alt=\"\"><main",
    );
    let theme = "@font-face { src: url('a.woff2') } b { background: url(data:image/png;base64,) }";
    let (site, messages) = try_build(&deck_with_templates(&[
        ("page.html", &page),
        ("theme/calm.css", theme),
    ]));
    let page = page_html(&site.unwrap_or_else(|| panic!("{messages}")), "index.html");
    assert!(
        page.contains(&generator::page::csp::csp_hash("a()")),
        "{page}"
    );
    for (name, place) in [
        ("logo.png", "page.html:"),
        ("a.woff2", "theme/calm.css:1:24"),
    ] {
        let told = format!("browsers will not load `{name}`");
        assert_eq!(messages.matches(&told).count(), 1, "{messages}");
        assert!(messages.contains(place), "{messages}");
    }
    assert!(messages.ends_with("\n2 warnings\n"), "{messages}");
}
