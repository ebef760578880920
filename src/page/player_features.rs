//! Decides which optional features of the player a page includes, in its script and as the style
//! sheet `parts.css`.
//!
//! There are three scripts: `basic` for most slides, `lists` with what
//! `web/player/simulation/lists.js` adds, and `player` with everything in `web/player/parts.js`.

use crate::scene::Scene;

/// The names of all program nodes that need `lists.js`, as they are serialized.
const LIST_NODE_NAMES: [&str; 19] = [
    "Agree", "Append", "Carried", "Cut", "Field", "First", "From", "IsIn", "Item", "Join", "Last",
    "List", "Put", "Range", "Record", "Rest", "Table", "UnderWay", "Ways",
];

/// Returns the name of the smallest bundle that can play a slide. `scene_json` is the wire form of
/// its scene, if that plays.
pub fn select_script_bundle(scene: Option<&Scene>, scene_json: Option<&str>) -> &'static str {
    let Some(scene_json) = scene_json else {
        return "reader";
    };

    // A string may happen to equal one of these names. The page then just gets a larger bundle.
    let has_lists = || {
        LIST_NODE_NAMES
            .iter()
            .any(|name| scene_json.contains(&format!("\"{name}\"")))
    };
    if scene.is_some_and(needs_full_player) {
        "player"
    } else if has_lists() {
        "lists"
    } else {
        "basic"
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
        let module = include_str!("../../web/player/simulation/lists.js");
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
