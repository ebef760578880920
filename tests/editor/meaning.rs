//! Checks that the conditions suggested for selected values include the claims of the lessons.

use crate::course::lessons::{deck_folders, lesson_folders, shared_content};
use crate::editor::requests::respond;
use crate::pages::markup::read_deck;
use diagnostic::Source;
use editor::Workspace;
use editor::edit::claims::{ConditionPurpose, suggest_conditions_for_values};
use protocol::claim::ClaimKind;
use protocol::compile_conditions;
use protocol::program::Claim;
use scene::answer::RightIf;
use scene::play::Play;
use scene::play::verdict::registers_deciding_claim;
use scene::run::random_runs::{RUNS, visit_worlds_of_random_run};
use serde_json::json;
use simulation::claims::condition_holds_in_world;
use simulation::rng::SeededRng;
use simulation::world::World;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of reachable worlds in which conditions are compared.
const WORLDS_MAX: usize = 100;

/// Returns reachable worlds, the end of the story first, and then random mixtures of them. Only the
/// mixtures can break the invariants of a correct protocol.
fn sample_worlds(play: &Play) -> Vec<World> {
    let mut seen = vec![play.opening().world().clone()];
    for event in play.story().events() {
        let mut world = seen[seen.len() - 1].clone();
        let outcome = world.apply(play.rules(), event.step);
        outcome.expect("the build has played this story");
        seen.push(world);
    }
    seen.reverse();
    for run in 0..RUNS {
        visit_worlds_of_random_run(play, run, |world| {
            if seen.len() < WORLDS_MAX && !seen.iter().any(|it| it.actors == world.actors) {
                seen.push(world.clone());
            }
        });
    }

    let mut chance = SeededRng::new([7; 4]);
    let real = seen.len();
    let mut pick = |below: usize| chance.next_below(below as u32) as usize;
    for nth in 0..2 * WORLDS_MAX {
        let mut mixed = seen[pick(real)].clone();
        for actor in 0..mixed.actors.len() {
            mixed.actors[actor] = seen[pick(real)].actors[actor].clone();
            // In half of them, not even the registers of one actor fit together.
            let others = &seen[pick(real)].actors[actor].registers;
            for (own, other) in mixed.actors[actor].registers.iter_mut().zip(others) {
                if nth % 2 == 1 && pick(3) == 0 {
                    own.clone_from(other);
                }
            }
        }
        seen.push(mixed);
    }
    seen
}

/// Selects the values that decide a claim in one world, and returns the rank of the equivalent
/// suggestion. `Some(None)` if none is equivalent, and `None` if no world is suitable.
fn find_rank_of_claim(
    play: &Play,
    worlds: &[World],
    claim: &Claim,
    purpose: ConditionPurpose,
) -> Option<Option<usize>> {
    let rules = play.rules();
    let is = !matches!(purpose, ConditionPurpose::Never);
    let truths = |claim: &Claim| -> Vec<Option<bool>> {
        let all = worlds.iter();
        all.map(|world| condition_holds_in_world(rules, &claim.condition, world).ok())
            .collect()
    };
    let wanted = truths(claim);
    let moment = &worlds[wanted.iter().position(|it| *it == Some(is))?];
    let suggestions = suggest_conditions_for_values(
        play,
        moment,
        purpose,
        &registers_deciding_claim(rules, claim, moment),
    );

    let place = Source::new("", "").span(0..0);
    let texts = suggestions
        .iter()
        .flat_map(|it| [&it.expression, &it.negation])
        .map(|text| (text.as_str(), place.clone()));
    let claims = compile_conditions(rules.program, &texts.collect::<Vec<_>>());
    let claims = claims.expect("the language has whatever is offered");
    let same = claims.chunks(2).position(|both| {
        let [holds, fails] = [0, 1].map(|nth| truths(&both[nth]));
        let are_opposite = holds
            .iter()
            .zip(&fails)
            .all(|(one, other)| one != other || one.is_none());
        assert!(are_opposite, "{}", play.protocol());
        wanted == if is { holds } else { fails }
    });
    Some(same)
}

/// The claims of a scene and the answers to its question, each with its kind and its text.
fn list_authored_claims(play: &Play) -> Vec<(&'static str, String, Claim, ConditionPurpose)> {
    let mut claims = Vec::new();
    for claim in &play.program().claims {
        let text = play.switches().full().source.text[claim.condition.range.clone()].to_string();
        match claim.kind {
            ClaimKind::Invariant => {
                claims.push(("invariant", text, claim.clone(), ConditionPurpose::Never));
            }
            ClaimKind::Goal => claims.push(("goal", text, claim.clone(), ConditionPurpose::Goal)),
            _ => {}
        }
    }
    for answer in play.answers() {
        if let (RightIf::Holds(condition), Some(claim)) =
            (&answer.right_if, play.program().claims.first())
        {
            let claim = Claim {
                condition: (**condition).clone(),
                say: Vec::new(),
                ..claim.clone()
            };
            let text = format!("{} {}", play.span().range.start, answer.say.value);
            claims.push(("answer", text, claim, ConditionPurpose::Answer));
        }
    }
    claims
}

#[test]
#[ignore = "slow: tests/run full"]
fn most_claims_of_the_lessons_are_among_the_suggestions() {
    let decks = deck_folders();

    // How many there are of each kind, how many are offered, and how many among the first three.
    let mut found: BTreeMap<&str, [usize; 3]> = BTreeMap::new();
    for name in decks.into_keys() {
        let content = shared_content(&name);
        let mut known = BTreeSet::new();
        for play in content.scenes.iter().filter_map(|scene| scene.play()) {
            let worlds = sample_worlds(play);
            for (kind, text, claim, purpose) in list_authored_claims(play) {
                if known.contains(&text) {
                    continue;
                }
                if let Some(rank) = find_rank_of_claim(play, &worlds, &claim, purpose) {
                    let [all, offered, first] = found.entry(kind).or_default();
                    *all += 1;
                    *offered += usize::from(rank.is_some());
                    *first += usize::from(rank.is_some_and(|rank| rank < 3));
                    known.insert(text);
                }
            }
        }
    }

    println!("{found:?}");
    let sum = |nth: usize| found.values().map(|it| it[nth]).sum::<usize>();
    assert!(100 * sum(1) >= 79 * sum(0), "{found:?}");
}

/// The most likely condition about these values is one that the language rejects.
#[test]
fn an_invalid_first_condition_leaves_the_others() {
    let mut workspace = Workspace::new(&[]);
    workspace.set_inputs(read_deck(&lesson_folders()["clocks"]));
    let values = ["process 1", "process 2", "process 3"].map(|it| [(it, "past"), (it, "clock")]);
    let request = json!({
        "do": "conditions", "page": "10.html", "run": "#beat=3", "purpose": "answer",
        "values": values.concat(),
    });
    let response = respond(&mut workspace, &request);
    assert!(response["conditions"][0].is_object(), "{response}");
}
