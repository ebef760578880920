//! Tests the diagram `chart`: its values in a story, its texts, and errors in its keys.

use support::deck::{make_inputs, page_html, try_build};

const PROTOCOL: &str = r#"
role phone
    list = empty or milk  "list"
    debt = none

    action write by hand
        when list = empty
        list = milk
        debt = -2000000000
        send news() to others

    on news()
        list = milk
"#;

const STORY: &str = r#"story = [
  { say = "One writes.", do = "phone 1: write" },
  { say = "Another hears.", until = "phone 2 gets news" },
]"#;

/// Returns the slide and the printed page, or the diagnostics.
fn build(chart: &str) -> Result<[String; 2], String> {
    let scenes = format!(
        "[scene.a]\nslides = [1]\nprotocol = \"p\"\ncast = {{ phone = 3 }}\n\
         chart = {{ {chart} }}\n{STORY}"
    );
    let mut deck = make_inputs(b"title\tsubtitle\nNews\tWho knows?\n", &scenes);
    (deck.content.files).insert("protocols/p.protocol".to_string(), PROTOCOL.into());
    let (site, messages) = try_build(&deck);
    let site = site.ok_or(messages)?;
    Ok(["index.html", "print.html"].map(|name| page_html(&site, name)))
}

#[test]
fn a_chart_shows_the_story_only_as_far_as_it_is_told() {
    let chart = r#"know = "count(p in phones: p.list = milk)", target = "count(phones)""#;
    let [slide, print] = build(chart).expect("it builds");
    assert!(slide.contains("\"know: 0 / 3\" data-diagram=\"chart\" data-fill="));
    assert!(print.contains("\"know: 0, 1 / 3\""));
    assert!(print.contains("\"know: 0, 1, 2"));
}

#[test]
fn a_chart_copes_with_missing_negative_and_huge_numbers() {
    let [_, print] = build(r#"debt = "phone(1).debt", target = "2000000000""#).expect("it builds");
    assert!(print.contains("\"debt: –, −2000000000 / 2000000000\""));
}

#[test]
fn a_chart_can_count_messages() {
    let [slide, print] = build(r#"sent = "count(news under way)""#).expect("it builds");
    assert!(slide.contains("UnderWay:"), "the page needs that evaluator");
    assert!(print.contains("\"sent: 0, 2, 1"));
}

#[test]
fn the_title_of_a_chart_is_escaped() {
    for page in build(r#""</script><blink>" = "1""#).expect("it builds") {
        assert!(page.contains("&lt;blink&gt;"));
        assert!(!page.contains("</script><blink>"));
    }
}

#[test]
fn a_sum_that_an_invariant_limits_gets_a_chart_unless_the_scene_asks_for_shapes() {
    let protocol = r#"
role till
    counted = none  "counted"
    action count_up by hand
        counted = 3

invariant not_too_many
    (some t in tills: t.counted = none) or sum(t in tills: t.counted) <= 3 * count(tills)
"#;
    let print = |keys: &str| {
        let scenes = format!(
            "[scene.a]\nslides = [1]\nprotocol = \"p\"\ncast = {{ till = 2 }}\n{keys}\n\
             story = [{{ say = \"One counts.\", do = \"till 1: count_up\" }}]"
        );
        let mut deck = make_inputs(b"title\tsubtitle\nTills\tHow much?\n", &scenes);
        (deck.content.files).insert("protocols/p.protocol".to_string(), protocol.into());
        let (site, messages) = try_build(&deck);
        page_html(&site.expect(&messages), "print.html")
    };
    assert!(print("").contains("\"Σ counted: 0, 3 / 6\""));
    assert!(!print("picture = \"shapes\"").contains("data-diagram=\"chart\""));
}

#[test]
fn wrong_keys_of_a_chart_are_explained() {
    for (keys, expected) in [
        ("", "exactly one number"),
        (r#"a = "1", b = "2""#, "exactly one number"),
        (r#"" " = "1""#, "must have 1 to 60 characters"),
        (r#"a = "phone(1).list""#, "number"),
        (r#"a = "count(phoens)""#, "`phoens`"),
        (r#"a = "1) < 2 and (3""#, "this is not a number"),
        (r#"a = "1", target = "phone(1).debt""#, "has no value"),
    ] {
        let messages = build(keys).err().unwrap_or_default();
        assert!(messages.contains(expected), "{keys}: {messages}");
        assert!(messages.contains("scenes.toml:5:"), "{keys}: {messages}");
    }
}
