//! Decides which parts of the player a page embeds. They are the modules in `web/player/parts/`.

use crate::deck::slides::Slide;
use crate::scene::Scene;
use crate::scene::play::Play;
use crate::scene::run::Run;
use serde_json::Value;

/// The names of all program nodes that need `lists.js`, as they are serialized.
const LIST_NODE_NAMES: [&str; 19] = [
    "Agree", "Append", "Carried", "Cut", "Field", "First", "From", "IsIn", "Item", "Join", "Last",
    "List", "Put", "Range", "Record", "Rest", "Table", "UnderWay", "Ways",
];

/// Returns the names of the bundles that play a slide. `wire` is the data that the player gets.
pub fn select_bundles(
    slide: &Slide,
    scene: &Scene,
    play: &Play,
    wire: &Value,
    is_cover: bool,
) -> Vec<&'static str> {
    let has = |field: &str| wire.get(field).is_some();
    let asks = !slide.question.html.is_empty() || !play.answers.is_empty();
    let is_timed = |it: &Value| !it["Action"]["after"].is_null();
    let bundles = [
        ("player/core", true),
        ("player/buttons", has("buttons")),
        ("player/cover", is_cover),
        ("player/dare", has("dare")),
        ("player/endings", has("endings")),
        ("player/guess", asks),
        ("player/history", scene.picture.sequence_diagram.is_some()),
        ("player/homework", has("homework")),
        ("player/lists", contains(wire, is_list_node)),
        ("player/numbers", !play.numbers.is_empty()),
        ("player/outlines", has("outlines")),
        ("player/preview", has("preview") && !is_cover),
        ("player/queues", has_queues(scene)),
        (
            "player/switches",
            has("switches") || has("lacks") || has("off"),
        ),
        ("player/tallies", !scene.picture.traffic.tallies.is_empty()),
        ("player/timers", contains(wire, is_timed)),
        ("player/values", has("values")),
        ("player/wall", contains(wire, is_partition)),
    ];
    let used = bundles.into_iter().filter(|(_, is_used)| *is_used);
    used.map(|(name, _)| name).collect()
}

/// Returns the name under which a deck's own script replaces the player only on slides like this
/// one. Earlier versions had a built-in player of each name.
pub fn custom_player_name(scene: &Scene, wire: &Value) -> &'static str {
    if wire.get("dare").or(wire.get("homework")).is_some() {
        "game"
    } else if has_extra_controls(scene) {
        "player"
    } else if contains(wire, is_list_node) {
        "lists"
    } else {
        "basic"
    }
}

/// Looks at the data and not at the program, because a page gets only some of the claims, and
/// conditions and clicks from its story and its variants as well.
fn contains(wire: &Value, is_wanted: fn(&Value) -> bool) -> bool {
    is_wanted(wire)
        || match wire {
            Value::Array(items) => items.iter().any(|it| contains(it, is_wanted)),
            // The places in pictures are many, and need no part.
            Value::Object(fields) => {
                (fields.iter()).any(|(name, it)| name != "pictures" && contains(it, is_wanted))
            }
            _ => false,
        }
}

fn is_list_node(value: &Value) -> bool {
    let mut names = value.as_object().into_iter().flat_map(|it| it.keys());
    names.any(|name| LIST_NODE_NAMES.contains(&name.as_str()))
}

/// Whether this is a click that splits the network, or the fault with which readers may do so.
fn is_partition(value: &Value) -> bool {
    value[1] == "split" || value[0] == "split" && value[3] == true
}

/// Whether messages wait for readers to deliver them.
pub fn has_queues(scene: &Scene) -> bool {
    let play = scene.play().filter(|_| !scene.picture.options.is_exercise);
    play.is_some_and(|it| it.drive.has_manual_delivery())
}

/// Whether a scene has any of the controls that `parts.css` styles.
pub fn has_extra_controls(scene: &Scene) -> bool {
    let Some(Run { play, findings, .. }) = &scene.run else {
        return false;
    };

    scene.picture.sequence_diagram.is_some()
        || play.drive.has_manual_delivery()
        || findings.dare.is_some()
        || play.endings.is_some() && !findings.endings.is_empty()
        || !play.numbers.is_empty()
        || play.controls.has_buttons_or_values()
}

#[cfg(test)]
mod tests {
    use super::LIST_NODE_NAMES;

    #[test]
    fn everything_that_the_module_for_lists_computes_is_known() {
        let module = include_str!("../../../../../web/player/simulation/lists.js");
        let (_, computes) = module.split_once("const OF_LISTS = {").expect("it begins");
        let names = computes.lines().filter_map(|line| {
            let (name, _) = line.strip_prefix("  ")?.split_once(": ")?;
            Some(name).filter(|name| name.starts_with(char::is_uppercase))
        });

        // A list can also be a constant, of which the picture may show the entries.
        let mut names: Vec<&str> = names.chain(["List"]).collect();
        names.sort_unstable();
        assert_eq!(names, LIST_NODE_NAMES);
    }
}
