//! Finds a shortest run after which a condition holds, and a way to forbid each move in it.
//!
//! The search is that of a scene with `find`. It runs on a patched deck, which is rolled back.

use crate::edit::claims::{ConditionPurpose, append_claim};
use crate::edit::model_check::{SCENE_ONLY, model_check_scene};
use crate::edit::suggest::{Condition, generate_conditions};
use crate::error::EditError;
use crate::parsed::ParsedDeck;
use crate::transaction::Transaction;
use generator::site::Inputs;
use patch::toml_value::KeyValue;
use protocol::format;
use protocol::program::{Program, RegisterId};
use scene::play::Play;
use scene::schema::SceneKey;
use serde::{Deserialize, Serialize};
use simulation::timeline::Event;
use simulation::world::{Step, World};
use story::record::phrase_for_event;
use story::sentences::describe_event;

/// A request for a shortest run in the scene on a page.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct FindPathRequest {
    /// The path of the page.
    pub page: String,
    /// The condition that holds at the end of the run.
    pub condition: Condition,
}

/// A step of a run.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PathStep {
    /// Describes what happens.
    pub say: String,
    /// Whether readers cause it.
    pub is_move: bool,
    /// A stronger condition that rules this move out, if there is one.
    pub without: Option<Condition>,
}

/// Returns the steps of a shortest run, or none if the search finds no run. `inputs` is unchanged
/// afterwards, and `deck` is its parsed form.
///
/// # Errors
///
/// If the page has no scene with a protocol.
pub fn find_shortest_path(
    inputs: &mut Inputs,
    deck: &ParsedDeck,
    request: &FindPathRequest,
) -> Result<Vec<PathStep>, EditError> {
    let steps = search_for(inputs, deck, request, ConditionPurpose::Goal)?;
    if !steps.is_empty() {
        return Ok(steps);
    }

    // A search goes on after a goal, and is given up if the states never end. At a violation, it
    // stops. But then it must do without the bounds of the protocol's own searches, which would
    // fail.
    search_for(inputs, deck, request, ConditionPurpose::Never)
}

fn search_for(
    inputs: &mut Inputs,
    deck: &ParsedDeck,
    request: &FindPathRequest,
    purpose: ConditionPurpose,
) -> Result<Vec<PathStep>, EditError> {
    let (scene, play) = deck.find_playing_scene(&request.page)?;
    let program = play.switches().full();
    let condition = &request.condition;

    let mut transaction = Transaction::new(inputs);
    let is_goal = matches!(purpose, ConditionPurpose::Goal);
    // The protocol's own searches would report the new invariant as broken, before the scene can.
    if !is_goal {
        let file = transaction.inputs().content.file_at(&program.source.path);
        let searches = program.searches.iter();
        let edits = searches.map(|search| (search.span.range.clone(), String::new()));
        transaction.edit_text(file, &edits.collect::<Vec<_>>())?;
    }
    let goal = append_claim(&mut transaction, program, condition, purpose)?;

    // Only the setup of the scene stays, so that `find` alone decides its run.
    for key in SceneKey::ALL.iter().filter(|key| !key.is_setup()) {
        transaction.set_scene_key(&scene.parsed.name, *key, &KeyValue::Nothing)?;
    }
    transaction.set_scene_key(
        &scene.parsed.name,
        SceneKey::Find,
        &KeyValue::Text(goal.clone()),
    )?;

    let found = transaction
        .with_patched_deck(|inputs| model_check_scene(inputs, &scene.parsed.name, SCENE_ONLY));
    let Some(play) = found.scene.as_ref().and_then(|scene| scene.play()) else {
        return Ok(Vec::new());
    };
    let verdict = match &play.story().verdict {
        Some(verdict) if verdict.is_goal == is_goal => verdict,
        _ => return Ok(Vec::new()),
    };

    let events = &play.story().events()[..=verdict.event_index];
    let registers = list_registers_in_claim(play.switches().full(), &goal);
    Ok(describe_steps(play, events, condition, &registers))
}

/// Lists the names of the registers that the condition of a claim reads.
fn list_registers_in_claim<'p>(program: &'p Program, name: &str) -> Vec<&'p str> {
    let Some(claim) = program.claims.iter().find(|claim| claim.name == name) else {
        return Vec::new();
    };
    protocol::resolve_names(&program.source)
        .into_iter()
        .filter(|usage| {
            usage.kind == "register" && claim.condition.range.contains(&usage.range.start)
        })
        .map(|register| &program.source.text[register.range])
        .collect()
}

/// Describes the events that lead to `goal`, which reads the registers in `goal_registers`.
fn describe_steps(
    play: &Play,
    events: &[Event],
    goal: &Condition,
    goal_registers: &[&str],
) -> Vec<PathStep> {
    // The world before each event, followed by the one at the end.
    let mut worlds = vec![play.opening().world().clone()];
    for event in events {
        let mut world = worlds[worlds.len() - 1].clone();
        // This cannot fail: the story has applied the same step to the same world.
        let _ = world.apply(play.rules(), event.step);
        worlds.push(world);
    }
    let last = &worlds[events.len()];

    let mut steps = Vec::new();
    for (event, before) in events.iter().zip(&worlds) {
        let is_move = is_caused_by_reader(play, event);
        let exclusion = if is_move {
            condition_excluding_event(play, event, before, last, goal_registers)
        } else {
            None
        };
        if let Some(say) = describe_event(play.words(), play.rules(), event) {
            let without = exclusion.map(|exclusion| goal.conjoin(&exclusion));
            steps.push(PathStep {
                say,
                is_move,
                without,
            });
        }
    }
    steps
}

fn is_caused_by_reader(play: &Play, event: &Event) -> bool {
    let is_manual = phrase_for_event(play.rules(), event).is_some_and(|phrase| phrase.is_manual);
    let is_delivery = matches!(event.step, Step::Deliver(_));
    is_manual || (is_delivery && play.drive().has_manual_delivery())
}

/// Returns a condition about the actor of an event that holds `before` it, but not in the `last`
/// world of the run.
fn condition_excluding_event(
    play: &Play,
    event: &Event,
    before: &World,
    last: &World,
    goal_registers: &[&str],
) -> Option<Condition> {
    let rules = play.rules();
    let actor = event.outcome.actor;
    let role = rules.role(actor);
    let old = &before.actors[actor];
    let new = &last.actors[actor];

    if old.alive && !new.alive {
        let name = format::actor_source_name(rules.program, rules.cluster, actor);
        let is_alive = format!(
            "alive({}({}))",
            role.name,
            rules.cluster.number_in_role(actor)
        );
        return Some(Condition {
            description: format!("{name} is up"),
            say: format!("{name} is up"),
            negation: format!("not {is_alive}"),
            expression: is_alive,
        });
    }

    // The registers that the goal reads must be allowed to change, or it could not be reached.
    let mut registers = (0..).map(RegisterId).zip(&role.registers);
    let (register, _) = registers.find(|(id, register)| {
        old.registers[*id] != new.registers[*id] && !goal_registers.contains(&&*register.name)
    })?;
    let initial = World::initial(rules).ok()?;
    let suggestions = generate_conditions(rules, &initial, before, &[(actor, register)]);
    suggestions.specific.into_iter().next()
}
