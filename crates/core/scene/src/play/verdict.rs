//! Finds the moment at which a run first breaks a claim, or reaches the goal that its scene asks
//! for, and names the values involved.
//!
//! If a scene asks for a claim (`find`), or tells how an invariant is broken, its runs are judged
//! by that claim only; otherwise by all invariants and step invariants, after every event.
//! `web/player/simulation/verdict.js` judges the runs of readers in the same way and with the same
//! words.

use crate::play::Play;
use crate::play::deciding_values::{ClaimExplanation, StateRead, explain_claim};
use protocol::claim::{ClaimKind, Never};
use protocol::eval_expr::EvalContext;
use protocol::format;
use protocol::program::{Claim, ClaimId, Program, RegisterId, TextPart};
use protocol::value::{ActorId, Value};
use simulation::claims::{
    BindingValue, Observation, condition_holds_in_world, evaluate_per_binding_in_world,
    is_change_allowed, max_claim_eval_cost, violates_register_invariant,
};
use simulation::lasso;
use simulation::timeline::Event;
use simulation::world::{Rules, World};
use story::{RunVerdict, Until};
use words::{Words, capitalize_sentences};

/// The maximum number of values that a page looks at to judge a claim after an event. Claims that
/// look at more are left to searches, unless the scene asks for them.
const JUDGED_MAX: u64 = 5_000;

/// The claims by which the runs of a scene are judged, each with the heading of its verdict.
#[derive(Debug, Default)]
pub struct JudgedClaims {
    /// The claims about steps.
    pub steps: Vec<(String, ClaimId)>,
    /// The claims about states: the invariants, or else the one claim that the scene asks for.
    pub claims: Vec<(String, ClaimId)>,
}

impl JudgedClaims {
    /// Adds a claim, unless it is about the future, which no single step or state decides.
    fn add_claim(&mut self, play: &Play, id: ClaimId) {
        let program = play.program();
        let words = play.words();
        let claim = &program.claims[id];
        match claim.kind {
            ClaimKind::Never(_) => {
                // The change of a register makes a whole sentence, which needs no heading before
                // it.
                let needs_only_sign = claim.register.is_some() && claim.say.is_empty();
                let heading = if needs_only_sign {
                    "✕".to_string()
                } else {
                    format!(
                        "✕ {}",
                        capitalize_sentences(&describe_broken_step_claim(words, program, claim))
                    )
                };
                self.steps.push((heading, id));
            }
            ClaimKind::Eventually | ClaimKind::Possible => {}
            _ => self.claims.push((verdict_heading(words, claim), id)),
        }
    }
}

/// Finds the claims by which the runs of a scene are judged.
pub fn claims_to_check_during_playback(play: &Play) -> JudgedClaims {
    let mut judged = JudgedClaims::default();
    let asked = play.search().query().map(|find| find.claim);
    if let Some(asked) = asked.or_else(|| invariant_broken_by_story(play)) {
        judged.add_claim(play, asked);
        return judged;
    }

    for (id, claim) in play.program().claims_with_ids() {
        let is_judged = match claim.kind {
            ClaimKind::Invariant => true,
            ClaimKind::Never(_) => play.judges_steps(),
            _ => false,
        };

        let is_cheap =
            || claim.register.is_some() || max_claim_eval_cost(claim, play.cluster()) <= JUDGED_MAX;
        if is_judged && is_cheap() {
            judged.add_claim(play, id);
        }
    }
    judged
}

/// Returns the invariant that the story breaks on purpose. Others may break before it.
fn invariant_broken_by_story(play: &Play) -> Option<ClaimId> {
    let mut until = play.story().beats.iter().flat_map(|beat| &beat.until);
    until.find_map(|until| match until {
        Until::Holds(broken, false) => play.program().find_claim(&broken.name),
        _ => None,
    })
}

/// Puts the name of a claim in quotation marks, because it may read like a sentence itself.
pub(crate) fn quote_claim_name(words: &Words, name: &str) -> String {
    words.format_text("quoted", &[("name", &name.replace('_', " "))])
}

/// Says that a claim about steps is broken, with its own sentence if it has one: `“highest of
/// acceptors never decreases” does not hold`. There is no full stop, because the values follow.
pub(crate) fn describe_broken_step_claim(
    words: &Words,
    program: &Program,
    claim: &Claim,
) -> String {
    if let [TextPart::Words(sentence)] = &claim.say[..] {
        return sentence.trim_end_matches('.').to_string();
    }

    let subject = match claim.register {
        Some((role, register)) => {
            let role = &program.roles[role];
            let register = role.registers[register].display_name();
            let parts = [("register", register), ("roles", role.display_plural())];
            words.format_text("register_of", &parts)
        }
        None => claim.name.replace('_', " "),
    };

    let never = match claim.forbidden_change() {
        Some(Never::Decreases) => "never_decreases",
        Some(Never::Changes) => "never_changes",
        Some(Never::Ends) | None => "never_ends",
    };

    let name = words.format_text(never, &[("name", &subject)]);
    let name = words.format_text("quoted", &[("name", &name)]);
    words.format_text("is_broken", &[("claim", &name)])
}

/// Returns `✕ “Agreement” does not hold`, or only the sign if the claim has a sentence of its own.
///
/// A goal may be something bad that can happen, so it gets no tick.
fn verdict_heading(words: &Words, claim: &Claim) -> String {
    let (sign, key) = match claim.kind {
        ClaimKind::Goal => ('●', "is_reached"),
        _ => ('✕', "is_broken"),
    };
    if !claim.say.is_empty() {
        return sign.to_string();
    }

    let name = quote_claim_name(words, &claim.name);
    let phrase = words.format_text(key, &[("claim", &name)]);
    capitalize_sentences(&format!("{sign} {phrase}"))
}

/// Judges the events of a run from the opening of its scene. Returns `None` if no claim is broken
/// and no goal is reached.
pub fn find_first_violation_or_goal(play: &Play, events: &[Event]) -> Option<RunVerdict> {
    let time = |events: &[Event], index: usize| events.get(index).map(|event| event.time_ms);
    // Replaying events cannot show that a run never ends. The verdict of the search is reused if
    // this run has its decisive event at the same time as the story.
    if let Some(endless) = &play.story().liveness_verdict
        && time(events, endless.event_index) == time(play.story().events(), endless.event_index)
    {
        return Some(endless.clone());
    }

    let judged = claims_to_check_during_playback(play);
    let mut world = play.opening().world().clone();
    for (index, event) in events.iter().enumerate() {
        let before = world.clone();
        let _ = world.apply(play.rules(), event.step);

        // An actor that restarts may hold anything.
        let is_judged = event.outcome.initialized_register(play.rules()).is_none();
        let actor = event.outcome.actor;
        let verdict = |text, is_goal| RunVerdict {
            event_index: index,
            time_ms: event.time_ms,
            text,
            is_goal,
            repeats_from: None,
        };

        // If one event breaks both kinds of claim, the verdict is about the step.
        if is_judged
            && let Some(text) = describe_step_violation(play, &judged, actor, &before, &world)
        {
            return Some(verdict(text, false));
        }
        if let Some((text, is_goal)) = describe_violation_or_goal(play, &judged, &world) {
            return Some(verdict(text, is_goal));
        }
    }
    None
}

/// Actors, each with those of its registers that a claim has read.
pub(crate) type Reads = Vec<(ActorId, Vec<RegisterId>)>;

/// Returns the world in which the story breaks a claim, what decides the claim there, and the claim
/// if it is about states. Returns `None` if it breaks none, or one about the future, for which no
/// single value is to blame.
pub(crate) fn find_reads_behind_violation(play: &Play) -> Option<(World, Reads, Option<&Claim>)> {
    let verdict = play
        .story()
        .verdict
        .as_ref()
        .filter(|verdict| !verdict.is_goal)?;
    let endless = play.story().liveness_verdict.as_ref();
    if endless.is_some_and(|endless| endless.text == verdict.text) {
        return None;
    }

    let (event, earlier) = play
        .story()
        .events()
        .get(..=verdict.event_index)?
        .split_last()?;
    let mut before = play.opening().world().clone();
    for event in earlier {
        let _ = before.apply(play.rules(), event.step);
    }
    let mut after = before.clone();
    let _ = after.apply(play.rules(), event.step);

    let judged = claims_to_check_during_playback(play);
    let claim_of = |(_, id): &(String, ClaimId)| &play.program().claims[*id];
    let actor = event.outcome.actor;
    let is_judged = event.outcome.initialized_register(play.rules()).is_none();
    if is_judged && describe_step_violation(play, &judged, actor, &before, &after).is_some() {
        let [old, new] = [&before, &after].map(|world| &world.actors[actor].registers);
        let role = play.cluster().role_of(actor);
        let claims = judged.steps.iter().map(claim_of);
        let (_, register) = claims
            .filter(|claim| claim.register.is_some())
            .find(|claim| violates_register_invariant(claim, role, old, new))?
            .register?;
        return Some((after, vec![(actor, vec![register])], None));
    }

    let claim = judged.claims.iter().map(claim_of).find(|claim| {
        condition_holds_in_world(play.rules(), &claim.condition, &after) == Ok(false)
    })?;
    let reads = deciding_reads(play.rules(), claim, &after);
    Some((after, reads, Some(claim)))
}

/// Returns the actors and the registers that decide whether a claim holds in a world.
pub(crate) fn deciding_reads(rules: Rules<'_>, claim: &Claim, world: &World) -> Reads {
    let explanation = explain_claim(rules, claim, world);
    let reads = explanation.reads.into_iter().map(|(actor, reads)| {
        let registers = reads.into_iter().filter_map(|read| match read {
            StateRead::Register(register) => Some(register),
            StateRead::Alive => None,
        });
        (actor, registers.collect())
    });
    reads.collect()
}

/// Returns the verdict on a story that breaks an `eventually` claim: it ends without what must
/// happen, or it repeats everything after its first `n_events_before_loop` events for ever.
pub(crate) fn liveness_verdict(
    play: &Play,
    claim: ClaimId,
    n_events_before_loop: usize,
) -> Option<RunVerdict> {
    let events = play.story().events();
    let words = play.words();
    let claim = &play.program().claims[claim];
    // If the loop has no events, the run simply stops.
    let repeats_from = (n_events_before_loop < events.len()).then_some(n_events_before_loop);

    let sentence = if claim.say.is_empty() {
        let is_broken = words.format_text(
            "is_broken",
            &[("claim", &quote_claim_name(words, &claim.name))],
        );
        let why = match repeats_from {
            Some(_) => words.text("goes_round"),
            None => words.text("nothing_more"),
        };
        format!("{is_broken}: {why}.")
    } else {
        let steps = events.iter().map(|event| event.step);
        let missing = lasso::find_binding_missing_goal(
            claim,
            play.rules(),
            play.opening().world(),
            steps,
            n_events_before_loop,
        );
        let members = missing.unwrap_or_default();
        claim_sentence_for_binding(play.rules(), claim, &play.world_after_story(), members)
    };

    let text = capitalize_sentences(&format!("✕ {sentence}"));
    let event = events.len().checked_sub(1)?;

    // If nothing happens during the last sentence, the verdict comes at its end.
    let is_over = play
        .story()
        .events_of_beat(play.story().beats.len() - 1)
        .is_empty();
    let at = if is_over {
        *play.story().schedule.beat_ends_ms.last()?
    } else {
        events[event].time_ms
    };

    Some(RunVerdict {
        event_index: event,
        time_ms: at,
        text,
        is_goal: false,
        repeats_from,
    })
}

/// Returns the verdict on a story after which a `possible` claim is out of reach.
pub(crate) fn verdict_for_unreachable_claim(play: &Play, claim: ClaimId) -> Option<RunVerdict> {
    let events = play.story().events();
    let words = play.words();
    let claim = &play.program().claims[claim];

    let sentence = if claim.say.is_empty() {
        let claim = quote_claim_name(words, &claim.name);
        format!(
            "{}.",
            words.format_text("is_out_of_reach", &[("claim", &claim)])
        )
    } else {
        claim_sentence_for_binding(play.rules(), claim, &play.world_after_story(), Vec::new())
    };

    Some(RunVerdict {
        event_index: events.len().checked_sub(1)?,
        time_ms: events.last()?.time_ms,
        text: capitalize_sentences(&format!("✕ {sentence}")),
        is_goal: false,
        repeats_from: None,
    })
}

/// Returns the sentence of a claim that is broken or reached in a world; empty if it has none.
pub fn interpolate_claim_sentence(rules: Rules<'_>, claim: &Claim, world: &World) -> String {
    explain_claim(rules, claim, world).sentence
}

/// Returns the sentence of a claim about the future, for the members for which it fails.
pub fn claim_sentence_for_binding(
    rules: Rules<'_>,
    claim: &Claim,
    world: &World,
    members: Vec<Value>,
) -> String {
    let seen = Observation::from_world(world, &claim.condition);
    let mut context = EvalContext {
        locals: members.into(),
        ..seen.to_eval_context(rules)
    };
    format::interpolate_lossy(rules.program, rules.cluster, &claim.say, &mut context)
}

/// Returns the registers that decide whether a claim holds in a world.
pub fn registers_deciding_claim(
    rules: Rules<'_>,
    claim: &Claim,
    world: &World,
) -> Vec<(ActorId, RegisterId)> {
    let reads = deciding_reads(rules, claim, world).into_iter();
    reads
        .flat_map(|(actor, registers)| registers.into_iter().map(move |register| (actor, register)))
        .collect()
}

/// Describes the first claim about steps that a step of this actor breaks.
fn describe_step_violation(
    play: &Play,
    judged: &JudgedClaims,
    actor: ActorId,
    before: &World,
    after: &World,
) -> Option<String> {
    judged.steps.iter().find_map(|(heading, id)| {
        let claim = &play.program().claims[*id];
        if let Some((_, register)) = claim.register {
            let before = &before.actors[actor].registers;
            let after = &after.actors[actor].registers;
            let is_broken =
                violates_register_invariant(claim, play.cluster().role_of(actor), before, after);
            return is_broken
                .then(|| describe_register_change(play, heading, register, actor, before, after));
        }

        let before =
            evaluate_per_binding_in_world(play.rules(), &claim.condition, before).into_iter();
        let after = evaluate_per_binding_in_world(play.rules(), &claim.condition, after);
        describe_first_forbidden_change(play, heading, claim.forbidden_change()?, before.zip(after))
    })
}

/// Describes the first invariant that a world breaks, or the goal that it reaches. The flag is true
/// for a goal.
fn describe_violation_or_goal(
    play: &Play,
    judged: &JudgedClaims,
    world: &World,
) -> Option<(String, bool)> {
    judged.claims.iter().find_map(|(heading, id)| {
        let claim = &play.program().claims[*id];
        let is_goal = claim.kind == ClaimKind::Goal;
        // A claim that cannot be evaluated is not broken.
        let is_decided =
            condition_holds_in_world(play.rules(), &claim.condition, world) == Ok(is_goal);
        is_decided.then(|| (describe_state_verdict(play, heading, claim, world), is_goal))
    })
}

/// Describes a step that broke a step invariant about a register.
fn describe_register_change(
    play: &Play,
    heading: &str,
    register: RegisterId,
    actor: ActorId,
    before: &[Value],
    after: &[Value],
) -> String {
    let name =
        play.program().roles[play.cluster().role_of(actor)].registers[register].display_name();
    let who = format::actor_display_name(play.program(), play.cluster(), actor);
    let [before, after] = [before, after]
        .map(|held| format::format_value(play.program(), play.cluster(), &held[register]));
    let parts = [
        ("who", &*who),
        ("register", name),
        ("before", &before),
        ("after", &after),
    ];

    let changed = play.words().format_text("register_changed", &parts);
    match heading {
        // A bare sign means that the change is the whole sentence (see `add_claim`).
        "✕" => capitalize_sentences(&format!("✕ {changed}.")),
        _ => format!("{heading}: {changed}."),
    }
}

/// Describes a step that broke a step invariant about a value, for the first members for which it
/// did. `changes` has the value before and after the step for each combination of members.
fn describe_first_forbidden_change(
    play: &Play,
    heading: &str,
    never: Never,
    mut changes: impl Iterator<Item = (BindingValue, BindingValue)>,
) -> Option<String> {
    let value = |value: &Value| format::format_value(play.program(), play.cluster(), value);
    changes.find_map(|((members, before), (_, after))| {
        // A value that cannot be computed breaks nothing.
        let (Ok(before), Ok(after)) = (before, after) else {
            return None;
        };
        if is_change_allowed(never, &before, &after) {
            return None;
        }

        let mut what = match never {
            Never::Ends => play.words().text("value_ended").to_string(),
            _ => {
                let before = value(&before);
                let after = value(&after);
                let parts = [("before", before.as_str()), ("after", &after)];
                play.words().format_text("value_changed", &parts)
            }
        };
        if !members.is_empty() {
            let members: Vec<String> = members.iter().map(value).collect();
            let which = members.join(", ");
            let parts = [("which", which.as_str()), ("change", &what)];
            what = play.words().format_text("for_which", &parts);
        }

        Some(format!("{heading}: {what}."))
    })
}

/// Describes the verdict on a world: with the sentence of the claim, or else with the values that
/// decide it.
fn describe_state_verdict(play: &Play, heading: &str, claim: &Claim, world: &World) -> String {
    let ClaimExplanation { sentence, reads } = explain_claim(play.rules(), claim, world);
    if !sentence.is_empty() {
        return capitalize_sentences(&format!("{heading} {sentence}"));
    }

    let phrases: Vec<String> = reads
        .iter()
        .map(|(actor, read)| describe_actor_values(play, world, *actor, read))
        .collect();
    if phrases.is_empty() {
        return format!("{heading}.");
    }

    // A list or a set contains commas of its own.
    let has_commas = phrases.iter().any(|words| words.contains(','));
    let comma = if has_commas { "; " } else { ", " };
    format!("{heading}: {}.", phrases.join(comma))
}

/// Describes the values that were read of an actor: `proposer 1 has phase elected and request 2`.
fn describe_actor_values(play: &Play, world: &World, actor: ActorId, read: &[StateRead]) -> String {
    let state = &world.actors[actor];
    let role = &play.program().roles[play.cluster().role_of(actor)];
    let phrases = read.iter().map(|read| match read {
        StateRead::Register(register) => {
            let value =
                format::format_value(play.program(), play.cluster(), &state.registers[*register]);
            format!("{} {value}", role.registers[*register].display_name())
        }
        StateRead::Alive if state.alive => play.words().text("not_crashed").to_string(),
        StateRead::Alive => play.words().text("crashed").to_string(),
    });

    let phrases = play.words().join_with_and(phrases);
    let name = format::actor_display_name(play.program(), play.cluster(), actor);
    play.words()
        .format_text("has", &[("who", &name), ("values", &phrases)])
}
