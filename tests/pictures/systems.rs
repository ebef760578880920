//! Tests the pictures of services: which share a column, and what their cards show.

use crate::pictures::colours::make_deck;
use draw::geometry::polyline;
use draw::layout::viewport::WIDE;
use draw::storyboard::Storyboard;
use generator::site::content::load_for_export;
use scene::cast::RoleIndex;
use support::deck::{build_or_panic, page_html};

/// Returns the columns of each scene, such as `a | b c`, or `lanes`.
fn columns(protocol: &str, scenes: &str) -> Vec<String> {
    let inputs = make_deck(protocol, scenes, "");
    let (content, _) = load_for_export(&inputs, None, &mut Vec::new()).expect("it parses");
    let mut described = Vec::new();
    for picture in content.scenes.iter().map(|scene| &scene.picture) {
        let name = |role: &RoleIndex| picture.cast().name_of_role(*role);
        let names = |roles: &Vec<RoleIndex>| Vec::from_iter(roles.iter().map(name)).join(" ");
        described.push(match picture.columns() {
            Some(columns) => Vec::from_iter(columns.iter().map(names)).join(" | "),
            None => "lanes".to_string(),
        });
    }
    described
}

#[test]
fn roles_share_the_column_of_their_distance_from_the_first() {
    for (cast, channels, expected) in [
        ("a=1, b=1, c=1", "a b, b c", "lanes"),
        ("a=1, b=1, c=1", "a b, a c", "a | b c"),
        ("a=1, b=5, c=1", "a b, a c", "lanes"),
        // Within a column, the cast decides, even if wires then cross.
        (
            "a=1, b=1, c=1, d=1, e=1",
            "a b, a c, b e, c d",
            "a | b c | d e",
        ),
        ("a=1, b=1, c=1, d=1", "a b, a c, a d, b d", "a | b c d"),
        // What a column has no room for stands on the other side.
        ("a=1, b=1, c=4, d=1", "a b, b c, b d", "a d | b | c"),
        ("a=1, b=1, c=4, d=1", "a b, b c, b d, c d", "a | b d | c"),
    ] {
        let channels: Vec<_> = channels.split(", ").collect();
        let scene = format!("[scene.s]\ncast = {{ {cast} }}\nchannels = {channels:?}\n");
        assert_eq!(columns("", &scene), [expected], "{scene}");
    }
}

#[test]
fn a_protocol_shares_columns_only_if_its_roles_form_a_tree() {
    let protocol = |relay: &str| {
        format!(
            "role pod\n    asked = 0\n    action ask by hand\n        when asked = 0\n        \
             asked = 1\n        send get() to cache\n        send get() to store\n\
             role cache\n    n = 0\n    on get()\n        n = 1\n{relay}\
             role store\n    n = 0\n    on get()\n        n = 1\n"
        )
    };
    let scene = "[scene.s]\nprotocol = \"p\"\ncast = { pod = 1, cache = 1, store = 1 }\n";
    assert_eq!(columns(&protocol(""), scene), ["pod | cache store"]);
    assert_eq!(
        columns(&protocol("        send get() to store\n"), scene),
        ["lanes"]
    );
}

#[test]
fn a_series_of_still_pictures_keeps_its_columns() {
    let scenes = "[scene.one]\ncast = { a = 1, b = 1, c = 1 }\nmessages = [\"a > b: x\"]\n\
                  [scene.two]\nafter = \"one\"\nmessages = [\"a > c: y\"]\n";
    assert_eq!(columns("", scenes), ["a | b c", "a | b c"]);
}

/// Returns a scene without a protocol that has one sentence.
fn scripted(name: &str, cast: &str, steps: &[&str]) -> String {
    format!("[scene.{name}]\ncast = {{ {cast} }}\nstory = [{{ say = 'Go.', do = {steps:?} }}]\n")
}

#[test]
fn scenes_with_one_cast_have_one_arrangement() {
    let cast = "api = 1, redis = 1, stripe = 1, postgres = 1";
    let before = ["api > redis: x", "redis > stripe: x", "api > postgres: x"];
    let after = ["api > postgres: x", "api > stripe: x", "api > redis: x"];
    let scenes = scripted("before", cast, &before) + &scripted("after", cast, &after);
    assert_eq!(columns("", &scenes), ["api | redis stripe postgres"; 2]);
}

#[test]
fn a_queue_stands_between_its_producer_and_its_consumers() {
    let cast = "api = 1, postgres = 1, relay = 1, kafka = 1, worker = 2";
    let steps = [
        "api > postgres: x",
        "postgres > relay: x",
        "relay > kafka: x",
        "kafka > worker 1: x",
        "worker 1 > postgres: x",
    ];
    let columns = &columns("", &scripted("s", cast, &steps))[0];
    let column_of = |role| columns.split('|').position(|column| column.contains(role));
    assert!(
        column_of("relay") <= column_of("kafka") && column_of("kafka") <= column_of("worker"),
        "{columns}"
    );
}

#[test]
fn an_idle_twin_has_the_same_wires() {
    let steps = ["lock > worker 1: x", "worker 1 > db: x"];
    let inputs = make_deck(
        "",
        &scripted("s", "lock = 1, worker = 2, db = 1", &steps),
        "",
    );
    let (content, _) = load_for_export(&inputs, None, &mut Vec::new()).expect("it parses");
    let layout = Storyboard::alone(&content.scenes[0], &content.looks).layout(WIDE);
    assert_eq!(layout.connections().len(), 4);
}

#[test]
fn a_card_has_its_full_name_and_only_a_chosen_shape() {
    let scene = "[scene.s]\ncast = { pod = 2, postgres = 1 }\n\
                 story = [{ say = \"They ask.\", do = [\"pod > postgres: get\"] }]\n";
    let site = build_or_panic(&make_deck("", scene, "role.postgres.shape = \"drum\""));
    let page = page_html(&site, "index.html").replace('\n', "");
    for (actor, name, has_shape) in [("pod 2", "pod 2", false), ("postgres 1", "postgres", true)] {
        let (_, figure) = page
            .split_once(&format!(" data-actor=\"{actor}\""))
            .expect(actor);
        let (badge, rest) = figure.split_once("full-name").expect("it has a name");
        let (text, _) = rest.split_once("</text>").expect("the name ends");
        assert!(text.ends_with(&format!(">{name}")), "{text}");
        assert_eq!(
            !badge.contains("<circle fill=\"none\""),
            has_shape,
            "{badge}"
        );
    }
}

#[test]
fn a_long_chain_uses_the_height_for_its_labels() {
    let names = [
        "Postgres",
        "Debezium",
        "Kafka",
        "indexer",
        "OpenSearch",
        "Bob's phone",
    ];
    let cast = names.map(|name| format!("{name:?} = 1")).join(", ");
    let steps = Vec::from_iter(
        names
            .array_windows()
            .map(|[from, to]| format!("{from} > {to}: inventory.public.products")),
    );
    let scene =
        format!("[scene.s]\ncast = {{ {cast} }}\nstory = [{{ say = 'Go.', do = {steps:?} }}]\n");
    let inputs = make_deck("", &scene, "");
    let (content, _) = load_for_export(&inputs, None, &mut Vec::new()).expect("it parses");
    let layout = Storyboard::alone(&content.scenes[0], &content.looks).layout(WIDE);
    assert_eq!(layout.connections().len(), steps.len());
    for wire in layout.connections() {
        assert!(
            polyline::length(&wire.corners) > 10 * layout.font().value_size,
            "{wire:?}"
        );
    }
}
