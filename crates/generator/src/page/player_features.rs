//! Decides which optional features of the player a page includes, in its script and as the style
//! sheet `parts.css`.
//!
//! There are four scripts: `basic` for most slides, `lists` with what
//! `web/player/simulation/lists.js` adds, `player` with everything in `web/player/parts.js`, and
//! `game`, which also explains the dead ends of a dare.

use crate::scene::Scene;
use serde_json::Value;

/// The names of all program nodes that need `lists.js`, as they are serialized.
const LIST_NODE_NAMES: [&str; 19] = [
    "Agree", "Append", "Carried", "Cut", "Field", "First", "From", "IsIn", "Item", "Join", "Last",
    "List", "Put", "Range", "Record", "Rest", "Table", "UnderWay", "Ways",
];

/// Returns the name of the smallest bundle that can play a slide. `wire` is the data that the
/// player gets, if the scene plays.
pub fn select_script_bundle(scene: Option<&Scene>, wire: Option<&Value>) -> &'static str {
    match wire {
        None => "reader",
        Some(wire) if wire.get("dare").is_some_and(|dare| !dare.is_null()) => "game",
        Some(_) if scene.is_some_and(needs_full_player) => "player",
        Some(wire) if contains_list_node(wire) => "lists",
        Some(_) => "basic",
    }
}

/// Looks at the data and not at the program, because a page gets only some of the claims, and
/// conditions from its story and its variants as well.
fn contains_list_node(wire: &Value) -> bool {
    match wire {
        Value::Array(items) => items.iter().any(contains_list_node),
        Value::Object(fields) => (fields.iter())
            .any(|(name, it)| LIST_NODE_NAMES.contains(&name.as_str()) || contains_list_node(it)),
        _ => false,
    }
}

/// Whether a scene needs any of the parts in `web/player/parts.js`, except for lists.
pub fn needs_full_player(scene: &Scene) -> bool {
    let Some(play) = &scene.play else {
        return false;
    };

    scene.sequence_diagram.is_some()
        || play.drive.has_manual_delivery()
        || play.findings.dare.is_some()
        || play.endings.is_some() && !play.findings.endings.is_empty()
        || !play.numbers.is_empty()
        || play.controls.needs_full_player_script()
}

#[cfg(test)]
mod tests {
    use super::LIST_NODE_NAMES;

    #[test]
    fn everything_that_the_module_for_lists_computes_is_known() {
        let module = include_str!("../../../../web/player/simulation/lists.js");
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
