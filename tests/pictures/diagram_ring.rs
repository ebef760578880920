//! Tests the diagram `ring`: who owns which places, where actors stand, and errors in its keys.

use support::deck::{make_inputs, page_html, try_build};

/// Nodes at the places 4, 8 and 12, each with a second place, and a visitor.
const PROTOCOL: &str = r#"
role visitor outside
    asked = no or yes  "asked"

    action ask by hand
        when asked = no
        asked = yes
        send hello() to nodes

role node
    place = 4 * number(self)  "place"
    begin = 4 * number(self) - 3  "begin"
    both  = [4 * number(self), 4 * number(self) - 3]  "both"
    same  = 1  "same"
    early = 4 * number(self) - 4  "early"
    mood  = calm or greeted

    action grab by hand
        begin = (begin - 2) mod 12

    on hello()
        mood = greeted
"#;

/// Returns the slide and the printed page, or the diagnostics.
fn build(cast: &str, keys: &str) -> Result<[String; 2], String> {
    let scenes = format!(
        "[scene.a]\nslides = [1]\nprotocol = \"p\"\ncast = {{ {cast} }}\n\
         faults = [\"kill\"]\n{keys}"
    );
    let mut deck = make_inputs(b"title\tsubtitle\nRing\tWho owns what?\n", &scenes);
    (deck.content.files).insert("protocols/p.protocol".to_string(), PROTOCOL.into());
    let (site, messages) = try_build(&deck);
    let site = site.ok_or(messages)?;
    Ok(["index.html", "print.html"].map(|name| page_html(&site, name)))
}

fn build_story(ring: &str, step: &str) -> [String; 2] {
    let keys = format!(
        "ring = {{ size = 12, {ring} }}\nshow = []\nstory = [{{ say = \"Now.\", do = \"{step}\" }}]"
    );
    build("visitor = 1, node = 3", &keys).unwrap_or_else(|why| panic!("{why}"))
}

#[test]
fn a_place_belongs_to_the_next_actor_that_is_up() {
    let [slide, print] = build_story("at = \"place\"", "kill node 3");
    assert!(slide.contains("\"node 1: 1–4; node 2: 5–8; node 3: 9–12\""));
    assert!(print.contains("\"node 1: 1–4, 9–12; node 2: 5–8; node 3: –\""));
}

#[test]
fn an_arc_with_a_beginning_stays_with_a_crashed_actor() {
    let [_, print] = build_story("at = \"place\", from = \"begin\"", "kill node 3");
    assert!(print.contains("data-owner=\"down\""));
    assert!(!print.contains("node 3: –"));
}

#[test]
fn arcs_wrap_around_and_may_overlap() {
    let keys = "at = \"place\", from = \"begin\", first = 0";
    let [slide, print] = build_story(keys, "node 1: grab");
    assert!(slide.contains("\"node 1: 1–4; node 2: 5–8; node 3: 0, 9–11\""));
    assert!(print.contains("\"node 1: 0–4, 11; node 2: 5–8; node 3: 0, 9–11\""));
    assert!(print.contains("data-owner=\"contested\""));
}

#[test]
fn an_actor_can_have_several_places() {
    let [slide, print] = build_story("at = \"node.both\"", "kill node 1");
    assert!(slide.contains("class=\"ring-pin "));
    assert!(print.contains("\"node 1: –; node 2: 1–8; node 3: 9–12\""));
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn nine_actors_with_all_their_values_fit_at_one_place() {
    for size in [2, 64] {
        let keys = format!("ring = {{ size = {size}, at = \"same\" }}");
        let [slide, _] = build("visitor = 2, node = 9", &keys).expect("it builds");
        let n_rings = slide.matches("data-diagram=\"ring\"").count();
        assert!(n_rings > 0);
        assert_eq!(slide.matches("class=\"ring-place ").count(), n_rings * size);
    }
}

#[test]
fn wrong_keys_of_a_ring_are_explained() {
    for (keys, expected) in [
        ("size = 12", "this ring has no `at`"),
        ("at = \"place\"", "this ring has no `size`"),
        ("size = 65, at = \"place\"", "use a size from 2 to 64"),
        ("size = 12, at = \"place\", first = 2", "write 0 or 1"),
        ("size = 12, at = \"plaec\"", "`place`"),
        (
            "size = 12, at = \"place\", from = \"asked\"",
            "`node` has no register",
        ),
        ("size = 12, at = \"mood\"", "holds `calm`"),
        ("size = 10, at = \"place\"", "holds `12`"),
    ] {
        let result = build("visitor = 1, node = 3", &format!("ring = {{ {keys} }}"));
        let messages = result.err().unwrap_or_default();
        assert!(messages.contains(expected), "{keys}: {messages}");
        assert!(messages.contains("scenes.toml:6:"), "{keys}: {messages}");
    }
}

#[test]
fn places_count_from_zero_if_an_actor_begins_there() {
    let [slide, _] = build_story("at = \"early\"", "kill node 3");
    assert!(slide.contains("node 1: 0, 9–11;"), "{slide}");
}
