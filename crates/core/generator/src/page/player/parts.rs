//! Decides which parts of the player a page embeds. They are the modules in `web/player/parts/`.

use crate::page::player::wire::json::Fields;
use crate::page::player::wire::scene::WireScene;
use deck::slides::Slide;
use protocol::program::{Program, Trigger};
use scene::Scene;
use scene::run::Run;
use serde_json::Value;
use simulation::fault::Fault;
use simulation::timeline::ClickAction;

/// The names of all program nodes that need `lists.js`, as they are serialized.
const LIST_NODE_NAMES: [&str; 19] = [
    "Agree", "Append", "Carried", "Cut", "Field", "First", "From", "IsIn", "Item", "Join", "Last",
    "List", "Put", "Range", "Record", "Rest", "Table", "UnderWay", "Ways",
];

/// Returns the names of the bundles that play a slide. `wire` is the data that the player gets.
pub(crate) fn select_bundles(
    slide: &Slide,
    scene: &Scene,
    wire: &WireScene<'_>,
    has_lists: bool,
    is_cover: bool,
) -> Vec<&'static str> {
    let WireScene { run, picture, .. } = wire;
    let has_answers = scene.play().is_some_and(|play| !play.answers().is_empty());
    let has_numbers = scene.play().is_some_and(|play| !play.numbers().is_empty());
    let asks = has_answers || !slide.question.html.is_empty();
    let has_switches = !wire.switches.is_empty() || !run.lacks.is_empty() || !run.off.is_empty();

    let bundles = [
        ("player/core", true),
        ("player/buttons", !run.buttons.is_empty()),
        ("player/cover", is_cover),
        ("player/dare", run.dare.is_some()),
        ("player/endings", run.endings.is_some()),
        ("player/guess", asks),
        ("player/history", scene.picture.sequence_diagram().is_some()),
        ("player/homework", wire.homework.is_some()),
        ("player/lists", has_lists),
        ("player/numbers", has_numbers),
        ("player/outlines", picture.outlines.is_some()),
        ("player/preview", picture.preview.is_some() && !is_cover),
        ("player/queues", has_queues(scene)),
        ("player/switches", has_switches),
        (
            "player/tallies",
            !scene.picture.traffic().tallies.is_empty(),
        ),
        ("player/timers", has_timers(run.program)),
        ("player/values", !run.values.is_empty()),
        ("player/wall", can_be_partitioned(wire)),
    ];
    let used = bundles.into_iter().filter(|(_, is_used)| *is_used);
    used.map(|(name, _)| name).collect()
}

/// Whether any expression in a serialized scene needs `lists.js`. Expressions are in rules, texts,
/// claims, stories, variants and diagrams. A search for their names cannot overlook one of these.
pub(crate) fn has_list_nodes(fields: &Fields) -> bool {
    fields.iter().any(|(name, value)| match name.as_str() {
        // The places in pictures are many, and have no expressions.
        "pictures" => false,
        // A call has the name of its function before its arguments.
        "Function" | "BinaryFunction" if LIST_NODE_NAMES.iter().any(|name| value[0] == *name) => {
            true
        }
        name => LIST_NODE_NAMES.contains(&name) || contains_list_node(value),
    })
}

fn contains_list_node(value: &Value) -> bool {
    match value {
        Value::Array(items) => items.iter().any(contains_list_node),
        Value::Object(fields) => has_list_nodes(fields),
        _ => false,
    }
}

fn has_timers(program: &Program) -> bool {
    let mut rules = program.roles.iter().flat_map(|role| &role.rules);
    rules.any(|rule| matches!(rule.trigger, Trigger::Action { after: Some(_), .. }))
}

/// Whether readers may split the network, or the page has a click that does.
fn can_be_partitioned(wire: &WireScene<'_>) -> bool {
    let mut offered = wire.run.faults.iter().filter(|fault| fault.is_offered);
    let mut clicks = wire.list_clicks().into_iter();
    offered.any(|fault| fault.name == Fault::Split.info().name)
        || clicks.any(|click| matches!(click.action, ClickAction::ActorFault(Fault::Split, _)))
}

/// Whether messages wait for readers to deliver them.
pub(crate) fn has_queues(scene: &Scene) -> bool {
    !scene.picture.is_exercise()
        && scene
            .play()
            .is_some_and(|play| play.drive().has_manual_delivery())
}

/// Whether a scene has any of the controls that `parts.css` styles.
pub(crate) fn has_extra_controls(scene: &Scene) -> bool {
    let Some(Run { play, findings, .. }) = &scene.run else {
        return false;
    };

    scene.picture.sequence_diagram().is_some()
        || play.drive().has_manual_delivery()
        || findings.dare.is_some()
        || play.search().lists_endings() && !findings.endings.is_empty()
        || !play.numbers().is_empty()
        || play.controls().has_buttons_or_values()
}

#[cfg(test)]
mod tests {
    use super::LIST_NODE_NAMES;

    #[test]
    fn everything_that_the_module_for_lists_computes_is_known() {
        let module = include_str!("../../../../../../web/player/simulation/lists.js");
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
