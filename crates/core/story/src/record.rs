//! Turns a run that somebody has played into a story: the shortest `do` and `until` for each
//! sentence from which the build finds the same run again.
//!
//! Each draft is checked by playing it with the build's solver. The first drafts list only what
//! never happens by itself, such as clicks, and at most one condition. If none of them reproduces
//! the run, the next draft lists every event in order, and then drops those that happen anyway.
//!
//! Two runs are the same if each actor does the same things in the same order. They may differ only
//! in the order of independent events between two clicks or faults.

use crate::clicks::parse_duration_ms;
use crate::parse::{self, ParsedBeat, format_seconds};
use crate::solve::{BeatToPlay, Solver};
use crate::{RawBeat, format_message_arguments};
use diagnostic::reader::Reader;
use diagnostic::{Source, Span};
use protocol::claim::ClaimKind;
use protocol::evaluate::Message;
use protocol::format;
use protocol::program::{Claim, Trigger};
use protocol::value::{ActorId, Value, actors_in_set};
use simulation::claims::condition_holds_in_world;
use simulation::fault::Fault;
use simulation::settle::{Drive, is_immediate_trigger};
use simulation::story_timing::will_arrive;
use simulation::timeline::{Event, RunConfig};
use simulation::world::{Rules, Step, StepOutcome, World, is_queued_on_arrival};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Display, Formatter};
use std::slice::from_ref;
use table::toml_reader::Spanned;

/// The budget of solver steps for a story. Once it is used up, we settle for a longer script.
const STEPS_MAX: usize = 20_000;
/// A beat that needs more conditions than this uses the recorded times instead, if it can.
const CONDITIONS_MAX: usize = 4;
/// The units to which recorded times are rounded, in milliseconds. The coarsest one that reproduces
/// the run wins.
const UNITS_MS: [u32; 4] = [1_000, 500, 100, 1];
/// The number of words that `rest` counts as when conditions are ranked.
const REST_WORD_COUNT: usize = 5;

/// The `do` and `until` of a beat, as an author would write them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BeatScript {
    /// The interventions from outside: `do`.
    pub does: Vec<String>,
    /// The conditions to wait for: `until`.
    pub until: Vec<String>,
}

/// The part of a recorded run that belongs to one sentence.
#[derive(Clone, Debug)]
pub struct RecordedBeat {
    /// Its events.
    pub events: Vec<Event>,
    /// When it ends, in milliseconds.
    pub end_ms: u32,
    /// The script that the author already has for this beat, if any.
    pub existing: Option<BeatScript>,
}

/// The error for a beat that no script reproduces.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordError {
    /// The 0-based index of the beat.
    pub beat_index: usize,
    /// The reason.
    pub reason: String,
}

impl Display for RecordError {
    fn fmt(&self, formatter: &mut Formatter<'_>) -> fmt::Result {
        write!(
            formatter,
            "sentence {}: {}",
            self.beat_index + 1,
            self.reason
        )
    }
}

/// Writes a script for each recorded beat. An existing script is kept if it still leads to the same
/// run. `run_continues` says that the run goes on after the story.
///
/// # Errors
///
/// If no script makes the build find this run.
pub fn derive_scripts_from_recording(
    config: RunConfig<'_>,
    run_continues: bool,
    beats: &[RecordedBeat],
) -> Result<Vec<BeatScript>, RecordError> {
    let worlds = states_between_beats(config, beats);
    let mut writers: Vec<ScriptWriter<'_, '_>> = Vec::new();
    let mut scripts: Vec<BeatScript> = Vec::new();
    let mut solver = Solver::for_drafts(config);

    for (index, beat) in beats.iter().enumerate() {
        // Share the remaining budget evenly among the remaining beats.
        let steps_left = STEPS_MAX.saturating_sub(solver.n_steps_played());
        let mut writer = ScriptWriter {
            config,
            steps_played_max: solver.n_steps_played() + steps_left / (beats.len() - index),
            before: solver,
            expected: group_events_by_actor(config.rules, &beat.events),
            parse_cache: BTreeMap::new(),
            states: [&worlds[index], &worlds[index + 1]],
            is_last: index + 1 == beats.len() && !run_continues,
        };
        let draft = writer.find_script_reproducing(beat);
        let played = writer.before.n_steps_played();
        // Earlier writers are kept, because recorded times may have to start at an earlier beat.
        writers.push(writer);

        // Nobody wants to read a long list of conditions.
        let is_short = |draft: &ScriptDraft<'_>| {
            draft.count_non_manual_items(beat, config.rules) <= CONDITIONS_MAX
        };
        let timed = if draft.as_ref().is_ok_and(is_short) {
            None
        } else {
            find_scripts_with_recorded_times(&mut writers, beats)
        };
        solver = if let Some((timed, after)) = timed {
            // The timed scripts end with this beat, and replace those of the earlier beats that
            // they cover.
            scripts.truncate(index + 1 - timed.len());
            scripts.extend(timed);
            after
        } else {
            let draft = draft.map_err(|reason| RecordError {
                beat_index: index,
                reason,
            })?;
            scripts.push(draft.script);
            draft.after
        };
        // The chosen solver has not counted the drafts tried after it, but they use up the budget
        // too.
        solver.resume_counting_at(played);
    }
    Ok(scripts)
}

/// Returns the recorded states before the first beat and after each beat.
fn states_between_beats(config: RunConfig<'_>, beats: &[RecordedBeat]) -> Vec<World> {
    let mut worlds = vec![config.opening.clone()];
    for beat in beats {
        let mut world = worlds[worlds.len() - 1].clone();
        for event in &beat.events {
            // The step succeeded when it was recorded, so it cannot fail here.
            let _ = world.apply(config.rules, event.step);
        }
        worlds.push(world);
    }
    worlds
}

/// Scripts the last beat with its recorded times, along with as few beats before it as necessary.
/// Returns their scripts, and the solver after them.
fn find_scripts_with_recorded_times<'a>(
    writers: &mut [ScriptWriter<'a, '_>],
    beats: &[RecordedBeat],
) -> Option<(Vec<BeatScript>, Solver<'a>)> {
    // Time only drives a run if actors act by themselves.
    if writers[0].config.drive != Drive::Auto {
        return None;
    }

    let last = writers.len() - 1;
    for first in (0..=last).rev() {
        for unit in UNITS_MS {
            // An attempt overwrites the writers' solvers, so save them for the next one.
            let before: Vec<Solver<'_>> =
                writers.iter().map(|other| other.before.clone()).collect();
            let scripts =
                try_scripts_with_rounded_times(&mut writers[first..], &beats[..=last], unit);
            if scripts.is_some() {
                return scripts;
            }
            for (writer, before) in writers.iter_mut().zip(before) {
                writer.before = before;
            }
        }
    }
    None
}

/// Scripts the last `writers.len()` beats with their times rounded to `unit_ms`. Returns `None` if
/// that changes the run.
fn try_scripts_with_rounded_times<'a>(
    writers: &mut [ScriptWriter<'a, '_>],
    beats: &[RecordedBeat],
    unit_ms: u32,
) -> Option<(Vec<BeatScript>, Solver<'a>)> {
    let (earlier, beats) = beats.split_at(beats.len() - writers.len());
    let origin_ms = earlier.last().map_or(0, |beat| beat.end_ms);
    // Round to the nearest unit. Rounding times from a common origin, not durations, keeps errors
    // from adding up over the beats.
    let rounded = |time: u32| (time.saturating_sub(origin_ms) + unit_ms / 2) / unit_ms * unit_ms;

    let mut scripts = Vec::new();
    let mut start = 0;
    let mut solver = writers[0].before.clone();
    for (writer, beat) in writers.iter_mut().zip(beats) {
        let end = rounded(beat.end_ms);
        let clicks: Vec<String> = beat
            .events
            .iter()
            .filter_map(|event| {
                let phrase = phrase_for_event(writer.config.rules, event)
                    .filter(|phrase| phrase.is_manual)?;
                let text = phrase.shorter.first().unwrap_or(&phrase.text);
                Some(match rounded(event.time_ms).min(end) - start {
                    0 => text.clone(),
                    after => format!("{text} @ {}", format_seconds(after)),
                })
            })
            .collect();

        writer.before = solver;
        // A duration needs no search, so the budget must not reject it.
        writer.steps_played_max = usize::MAX;
        let draft =
            writer.draft_if_script_reproduces_beat(&clicks, &[format_seconds(end - start)])?;
        scripts.push(draft.script);
        solver = draft.after;
        start = end;
    }
    Some((scripts, solver))
}

/// The ways in which an author can write an event.
pub struct EventPhrase {
    /// The usual form, `node 3 gets tell from node 1`. It is valid in `do`, and also in `until` if
    /// the event can happen by itself.
    pub text: String,
    /// The form with the message's arguments: `node 3 gets tell 2 from node 1`.
    pub exact: String,
    /// Whether the event never happens by itself, like a click or a fault.
    pub is_manual: bool,
    /// Shorter forms, which may be ambiguous: `node 3 gets tell`.
    pub shorter: Vec<String>,
    /// Forms that cover all actors of the role: `node gets tell`. Empty if the role has only one.
    pub role_wide: Vec<String>,
}

impl EventPhrase {
    /// Creates the phrase for an event that never happens by itself.
    fn new_manual(text: String) -> EventPhrase {
        EventPhrase {
            exact: text.clone(),
            text,
            is_manual: true,
            shorter: Vec::new(),
            role_wide: Vec::new(),
        }
    }
}

/// Returns the ways to write an event, or `None` if stories do not mention it because it is a side
/// effect of another.
pub fn phrase_for_event(rules: Rules<'_>, event: &Event) -> Option<EventPhrase> {
    let Event {
        step,
        outcome: happened,
        ..
    } = event;
    let name = |actor| format::actor_source_name(rules.program, rules.cluster, actor);
    let (who, role) = (name(happened.actor), rules.role(happened.actor));

    let mut phrase = match (step, &happened.envelope) {
        (Step::ActorFault(fault, _), _) => EventPhrase {
            role_wide: vec![fault.info().name.to_string()],
            ..EventPhrase::new_manual(format!("{} {who}", fault.info().name))
        },
        (Step::MessageFault(fault, _), Some(envelope)) => {
            let from = name(envelope.from);
            EventPhrase::new_manual(format!("{} {from} > {who}", fault.info().name))
        }
        _ if is_lost_or_queued_delivery(rules, *step, happened) => return None,

        (_, Some(envelope)) => {
            let message = &rules.program.messages[envelope.message.name];
            let from = name(envelope.from);
            let values = format_message_arguments(rules, &envelope.message);
            EventPhrase {
                text: format!("{who} gets {message} from {from}"),
                exact: format!("{who} gets {message} {values} from {from}"),
                is_manual: false,
                shorter: vec![format!("{who} gets {message}")],
                role_wide: vec![
                    format!("{} gets {message}", role.name),
                    format!("{} gets {message} from {from}", role.name),
                ],
            }
        }
        (_, None) => phrase_for_action(rules, happened)?,
    };

    // With a single actor in the role, a role-wide form would merge nothing.
    if rules
        .cluster
        .actors_of_role(rules.cluster.role_of(happened.actor))
        .count()
        == 1
    {
        phrase.role_wide.clear();
    }
    Some(phrase)
}

fn phrase_for_action(rules: Rules<'_>, outcome: &StepOutcome) -> Option<EventPhrase> {
    let role = rules.role(outcome.actor);
    let rule = &role.rules[outcome.rule?];
    let name = rule.action_name()?;
    let who = format::actor_source_name(rules.program, rules.cluster, outcome.actor);
    let short = format!("{who}: {name}");
    let text = match &outcome.argument {
        Some(value) => {
            let chosen = format::format_parameter(rules.program, rules.cluster, value);
            format!("{short} {chosen}")
        }
        None => short.clone(),
    };

    // An action that happens by itself can also be waited for, so it has all forms.
    if !rule.is_click_action() && rule.register_chosen_at_start().is_none() {
        return Some(EventPhrase {
            exact: text.clone(),
            text,
            is_manual: false,
            shorter: vec![short],
            role_wide: vec![format!("{}: {name}", role.name)],
        });
    }

    // The actor's name is enough if it has only one manual action, without a parameter.
    let is_clear = role
        .rules
        .iter()
        .filter(|rule| rule.is_click_action())
        .count()
        == 1
        && outcome.argument.is_none();
    Some(EventPhrase {
        shorter: if is_clear { vec![who] } else { Vec::new() },
        ..EventPhrase::new_manual(text)
    })
}

/// An event at one actor: its fault, its sender and message, its rule, and the rule's parameter.
type ActorEvent = (
    Option<Fault>,
    Option<(ActorId, Message)>,
    Option<usize>,
    Option<Value>,
);
/// Stands in the history of every actor for a click or a fault at any of them.
const INTERVENTION: ActorEvent = (None, None, None, None);
/// The events of each actor, in order. Two runs are the same if these are equal.
type ActorHistories = BTreeMap<ActorId, Vec<ActorEvent>>;

fn group_events_by_actor(rules: Rules<'_>, events: &[Event]) -> ActorHistories {
    let mut histories = ActorHistories::new();
    for Event {
        step,
        outcome: happened,
        ..
    } in events
    {
        if is_lost_or_queued_delivery(rules, *step, happened) {
            continue;
        }

        let fault = match step {
            Step::ActorFault(fault, _) | Step::MessageFault(fault, _) => Some(*fault),
            _ => None,
        };
        let envelope = happened.envelope.as_ref();
        let message = envelope.map(|envelope| (envelope.from, envelope.message.clone()));
        let actor_event = (fault, message, happened.rule, happened.argument.clone());
        // An author who has waited for something before a click means it to come first.
        let rule = happened
            .rule
            .map(|it| &rules.role(happened.actor).rules[it]);
        if fault.is_some() || rule.is_some_and(|it| it.is_click_action()) {
            for other in rules.cluster.actors() {
                histories.entry(other).or_default().push(INTERVENTION);
            }
        }
        histories
            .entry(happened.actor)
            .or_default()
            .push(actor_event);
    }
    histories
}

/// Returns whether a step is a delivery in which the message is only lost or queued.
fn is_lost_or_queued_delivery(rules: Rules<'_>, step: Step, outcome: &StepOutcome) -> bool {
    let waits = |message| is_queued_on_arrival(rules, outcome.actor, message);
    let envelope = outcome.envelope.as_ref();
    matches!(step, Step::Deliver(_))
        && (outcome.lost || envelope.is_some_and(|envelope| waits(&envelope.message)))
}

/// A script that reproduces the recorded beat.
struct ScriptDraft<'a> {
    script: BeatScript,
    /// The solver after it.
    after: Solver<'a>,
}

impl ScriptDraft<'_> {
    /// Returns the number of items in `do` and `until`.
    fn item_count(&self) -> usize {
        self.script.does.len() + self.script.until.len()
    }

    /// Counts the conditions, and the items of `do` that could have happened by themselves.
    fn count_non_manual_items(&self, beat: &RecordedBeat, rules: Rules<'_>) -> usize {
        let phrases = beat
            .events
            .iter()
            .filter_map(|event| phrase_for_event(rules, event));
        let n_manual = phrases.filter(|phrase| phrase.is_manual).count();
        self.item_count().saturating_sub(n_manual)
    }
}

/// Searches for the script of one beat.
struct ScriptWriter<'a, 'w> {
    config: RunConfig<'a>,
    /// The solver before the beat.
    before: Solver<'a>,
    /// The recorded events, which a draft must reproduce.
    expected: ActorHistories,
    /// A cache of parsed `[do, until]` lists.
    parse_cache: BTreeMap<[Vec<String>; 2], Option<ParsedBeat>>,
    /// The recorded states before and after the beat.
    states: [&'w World; 2],
    /// Whether the story and the run end with it.
    is_last: bool,
    /// The solver's step count beyond which drafts with conditions are no longer tried.
    steps_played_max: usize,
}

impl<'a> ScriptWriter<'a, '_> {
    /// Returns a short script that reproduces `beat`, or the reason why there is none.
    fn find_script_reproducing(&mut self, beat: &RecordedBeat) -> Result<ScriptDraft<'a>, String> {
        let existing = beat.existing.as_ref();
        if let Some(draft) = existing.and_then(|existing| {
            self.draft_if_script_reproduces_beat(&existing.does, &existing.until)
        }) {
            return Ok(draft);
        }

        let phrases: Vec<(EventPhrase, bool)> = beat
            .events
            .iter()
            .filter_map(|event| {
                let phrase = phrase_for_event(self.config.rules, event)?;
                Some((phrase, self.is_immediate_event(event)))
            })
            .collect();
        // Events that follow immediately are never listed. The first drafts list only the manual
        // ones among the rest.
        let conditions = self.candidate_until_conditions(&beat.events);
        let actions: Vec<&EventPhrase> = phrases
            .iter()
            .filter(|(_, is_at_once)| !is_at_once)
            .map(|(phrase, _)| phrase)
            .collect();
        let manual: Vec<String> =
            phrase_texts(actions.iter().copied().filter(|action| action.is_manual));

        // If the story ends by breaking an invariant, prefer waiting for that.
        let broken = if self.is_last {
            self.claims_flipped_by_beat(&ClaimKind::Invariant)
        } else {
            Vec::new()
        };
        let draft = broken
            .into_iter()
            .find_map(|claim| self.draft_if_script_reproduces_beat(&manual, &[claim]))
            .or_else(|| self.try_with_at_most_one_condition(&manual, &conditions));
        let draft = match draft {
            Some(draft) => draft,
            None => self.minimize_explicit_script(&actions, &conditions)?,
        };
        let mut draft = self.shorten_script(draft, &actions);
        // `play_script` has added this condition to every draft, so the written script needs it
        // too.
        draft
            .script
            .until
            .extend(self.until_that_skips_final_delivery());
        Ok(draft)
    }

    /// Returns whether an event follows immediately from the one before it, so that no script needs
    /// to mention it.
    fn is_immediate_event(&self, event: &Event) -> bool {
        let (rules, drive) = (self.config.rules, self.config.drive);
        let happened = &event.outcome;
        match (&happened.envelope, happened.rule) {
            (Some(envelope), _) => drive.delivers_instantly(envelope.message.name),
            (None, Some(rule)) => {
                let trigger = &rules.role(happened.actor).rules[rule].trigger;
                let begins = matches!(
                    trigger,
                    Trigger::Action {
                        begins: Some(_),
                        ..
                    }
                );
                drive.is_automatic() && !begins && is_immediate_trigger(trigger)
            }
            (None, None) => false,
        }
    }

    /// Tries `does` without a condition, then with each single condition. Returns the first draft
    /// that works.
    fn try_with_at_most_one_condition(
        &mut self,
        does: &[String],
        conditions: &[String],
    ) -> Option<ScriptDraft<'a>> {
        let unconditional = self.draft_if_script_reproduces_beat(does, &[]);
        unconditional.or_else(|| {
            conditions
                .iter()
                .find_map(|until| self.draft_if_script_reproduces_beat(does, from_ref(until)))
        })
    }

    /// Starts from a draft that lists every event in order, and drops those that happen anyway.
    fn minimize_explicit_script(
        &mut self,
        phrases: &[&EventPhrase],
        conditions: &[String],
    ) -> Result<ScriptDraft<'a>, String> {
        let explicit = self.list_events_explicitly(phrases)?;
        let mut draft = self
            .draft_if_script_reproduces_beat(&explicit, &[])
            .ok_or("the run is too long to replay")?;

        // Each condition may make different items unnecessary, so try them all, starting with none.
        let untils = conditions.iter().map(from_ref);
        for until in [&[][..]].into_iter().chain(untils) {
            let Some(mut shorter) = self.draft_if_script_reproduces_beat(&explicit, until) else {
                continue;
            };
            // Going backwards keeps the indices of earlier items valid after a removal.
            for index in (0..explicit.len()).rev() {
                let mut does = shorter.script.does.clone();
                if !phrases[index].is_manual {
                    does.remove(index);
                    shorter = self
                        .draft_if_script_reproduces_beat(&does, until)
                        .unwrap_or(shorter);
                }
            }
            if shorter.item_count() < draft.item_count() {
                draft = shorter;
            }
        }
        Ok(draft)
    }

    /// Lists all events in order, with the arguments of messages only where they are needed to tell
    /// messages apart.
    fn list_events_explicitly(&mut self, phrases: &[&EventPhrase]) -> Result<Vec<String>, String> {
        let plain = phrase_texts(phrases.iter().copied());
        if self.draft_if_script_reproduces_beat(&plain, &[]).is_some() {
            return Ok(plain);
        }

        // Add the arguments everywhere, then remove them again wherever the run stays the same.
        let mut items: Vec<String> = phrases.iter().map(|phrase| phrase.exact.clone()).collect();
        if self.draft_if_script_reproduces_beat(&items, &[]).is_none() {
            return Err(self.explain_unreproducible_run(&items));
        }
        for (index, plain) in plain.into_iter().enumerate() {
            let exact = std::mem::replace(&mut items[index], plain);
            if self.draft_if_script_reproduces_beat(&items, &[]).is_none() {
                items[index] = exact;
            }
        }
        Ok(items)
    }

    /// Returns all conditions that the beat could wait for, shortest first, but those about
    /// registers last. A value in `changes` can be accepted when it differs; one in `until` makes
    /// the story impossible.
    fn candidate_until_conditions(&self, events: &[Event]) -> Vec<String> {
        let mut candidates = self.claims_flipped_by_beat(&ClaimKind::Invariant);
        candidates.extend(self.claims_flipped_by_beat(&ClaimKind::Goal));
        candidates.push("rest".to_string());

        // A beat ends as soon as its condition holds, so only the last event of each actor
        // qualifies. The last beat is an exception, because it also delivers the remaining
        // messages.
        let rules = self.config.rules;
        let mut actors = BTreeSet::new();
        let last = events
            .iter()
            .rev()
            .filter(|event| {
                let is_event = !is_lost_or_queued_delivery(rules, event.step, &event.outcome);
                is_event && actors.insert(event.outcome.actor) || self.is_last
            })
            .filter_map(|event| phrase_for_event(rules, event));
        for phrase in last.filter(|phrase| !phrase.is_manual) {
            candidates.extend(phrase.role_wide.iter().chain(&phrase.shorter).cloned());
            candidates.extend([&phrase.text, &phrase.exact].map(String::clone));
        }

        // The sort is stable, so equally short conditions keep the order in which they were added.
        let mut registers = self.changed_register_conditions();
        for group in [&mut candidates, &mut registers] {
            group.sort_by_key(|text| condition_word_count(text));
        }
        candidates.append(&mut registers);
        let mut seen = BTreeSet::new();
        candidates.retain(|text| seen.insert(text.clone()));
        candidates
    }

    /// Returns the names of the goals that the beat reaches or the invariants that it breaks,
    /// depending on `kind`.
    fn claims_flipped_by_beat(&self, kind: &ClaimKind) -> Vec<String> {
        let rules = self.config.rules;
        let flips = |claim: &&Claim| {
            let holds = self
                .states
                .map(|world| condition_holds_in_world(rules, &claim.condition, world));
            // An invariant flips from true to false, and a goal from false to true.
            let was = *kind == ClaimKind::Invariant;
            claim.kind == *kind && holds == [Ok(was), Ok(!was)]
        };
        let claims = rules.program.claims.iter().filter(flips);
        claims.map(|claim| claim.name.clone()).collect()
    }

    /// Returns a condition for each visible register that the beat changes: for single actors, and
    /// for a whole role if all its actors now agree.
    fn changed_register_conditions(&self) -> Vec<String> {
        let cluster = self.config.rules.cluster;
        let [before, after] = self.states;
        let mut conditions = Vec::new();

        for id in self.config.rules.program.role_ids() {
            let role = &self.config.rules.program.roles[id];
            let actors: Vec<ActorId> = cluster.actors_of_role(id).collect();
            let registers = role.registers.iter().enumerate();
            for (index, register) in registers.filter(|(_, register)| register.shown.is_some()) {
                let value_in =
                    |world: &World, who: ActorId| world.actors[who].registers[index].clone();
                let has_changed =
                    |actor: &&ActorId| value_in(before, **actor) != value_in(after, **actor);
                for actor in actors.iter().filter(has_changed) {
                    let (name, number) = (&register.name, cluster.number_in_role(*actor));
                    let value = value_in(after, *actor);
                    let own = format!("{}({number}).{name}", role.name);
                    conditions.extend(self.format_register_condition(&own, &value));

                    if actors.len() > 1
                        && actors.iter().all(|other| value_in(after, *other) == value)
                    {
                        let each = self.format_register_condition(&format!("a.{name}"), &value);
                        conditions
                            .extend(each.map(|each| format!("all a in {}: {each}", role.plural)));
                    }
                }
            }
        }
        conditions
    }

    /// Returns a condition that `register` has this value or, if the value has no literal, this
    /// size.
    fn format_register_condition(&self, register: &str, value: &Value) -> Option<String> {
        if let Some(value) = self.format_literal(value) {
            return Some(format!("{register} = {value}"));
        }
        let count = match value {
            Value::Set(set) => actors_in_set(*set).count(),
            Value::List(items) => items.len(),
            _ => return None,
        };
        Some(format!("count({register}) = {count}"))
    }

    /// Formats a value as a literal of the protocol language, if it has one.
    fn format_literal(&self, value: &Value) -> Option<String> {
        let Rules { program, cluster } = self.config.rules;
        match value {
            Value::None | Value::Number(_) | Value::Word(_) => {
                Some(format::format_machine_readable(program, cluster, value))
            }
            Value::List(items) => {
                let items: Option<Vec<String>> =
                    items.iter().map(|item| self.format_literal(item)).collect();
                Some(format!("[{}]", items?.join(", ")))
            }
            _ => None,
        }
    }

    /// Plays a script. Returns `None` unless it reproduces the recorded beat.
    fn draft_if_script_reproduces_beat(
        &mut self,
        does: &[String],
        until: &[String],
    ) -> Option<ScriptDraft<'a>> {
        // Conditions need a search. Over budget, only scripts without any are still tried.
        if self.before.n_steps_played() > self.steps_played_max && !until.is_empty() {
            return None;
        }
        let after = self.play_script(does, until)?;
        let wording = BeatScript {
            does: does.to_vec(),
            until: until.to_vec(),
        };
        (self.replay_actor_histories(&after) == self.expected).then_some(ScriptDraft {
            script: wording,
            after,
        })
    }

    /// Plays a script with the build's solver, and returns the solver after it.
    fn play_script(&mut self, does: &[String], until: &[String]) -> Option<Solver<'a>> {
        // A beat that ends with a duration leaves its messages in flight anyway.
        let is_timed = until
            .last()
            .is_some_and(|last| parse_duration_ms(last).is_some());
        let stop = self.until_that_skips_final_delivery().filter(|_| !is_timed);
        let until = [until, stop.as_slice()].concat();
        // Items are parsed one by one, so that different drafts share entries of the cache.
        let mut parsed = ParsedBeat::default();
        for item in does {
            parsed
                .does
                .extend(self.parse_items_cached(from_ref(item), &[])?.does);
        }
        for condition in &until {
            parsed
                .until
                .extend(self.parse_items_cached(&[], from_ref(condition))?.until);
        }

        let (sentence, reader) = placeholder_beat_and_reader(does, &until);
        let mut solver = self.before.clone();
        let played = solver.play_beat(
            &BeatToPlay {
                number: 1,
                raw: &sentence,
                parsed: &parsed,
                ends_run: self.is_last,
            },
            &reader,
        );
        // A failed draft uses up the budget too.
        self.before.resume_counting_at(solver.n_steps_played());
        played.is_ok().then_some(solver)
    }

    /// Parses items of `do` and `until`. Parsing a condition takes as long as parsing the whole
    /// protocol, so results are cached.
    fn parse_items_cached(&mut self, does: &[String], until: &[String]) -> Option<ParsedBeat> {
        let entry = self
            .parse_cache
            .entry([does, until].map(<[String]>::to_vec));
        let parsed = entry.or_insert_with(|| {
            let (sentence, reader) = placeholder_beat_and_reader(does, until);
            parse::parse_story(&[sentence], self.config.rules, &reader)?.pop()?
        });
        parsed.clone()
    }

    /// Returns the condition `0 s` if the story ends with messages in flight. Without it, the
    /// solver would deliver them.
    fn until_that_skips_final_delivery(&self) -> Option<String> {
        let [_, after] = self.states;
        let mut flying = after.flying.iter();
        let goes_on = |envelope| will_arrive(self.config.rules, after, envelope);
        (self.is_last && flying.any(goes_on)).then(|| "0 s".to_string())
    }

    /// Replays the steps that `after` has taken in this beat, and groups their events by actor.
    fn replay_actor_histories(&self, after: &Solver<'_>) -> ActorHistories {
        let rules = self.config.rules;
        let mut world = self.before.world().clone();
        let steps = after.steps_since(&self.before);
        let events = steps.iter().filter_map(|step| {
            let happened = world.apply(rules, *step).ok()??;
            Some(Event {
                // Histories compare only the order of events, so any time will do.
                time_ms: 0,
                step: *step,
                outcome: happened,
            })
        });
        group_events_by_actor(rules, &events.collect::<Vec<Event>>())
    }

    /// Explains why even the explicit list of all events does not reproduce the run.
    fn explain_unreproducible_run(&mut self, items: &[String]) -> String {
        // The shortest prefix that fails ends with the culprit. If all can be played, they lead to
        // a different run.
        match (1..=items.len()).find(|count| self.play_script(&items[..*count], &[]).is_none()) {
            Some(count) => format!("`{}` cannot happen here in a story", items[count - 1]),
            None => "two messages overtake each other in a way that a story cannot express".into(),
        }
    }

    /// Merges items of `do` into role-wide ones and shortens others, wherever the run stays the
    /// same.
    fn shorten_script(
        &mut self,
        mut draft: ScriptDraft<'a>,
        phrases: &[&EventPhrase],
    ) -> ScriptDraft<'a> {
        // The run is already known, so this takes few steps and needs no budget.
        self.steps_played_max = usize::MAX;
        for phrase in phrases {
            let does = &draft.script.does;
            let Some(index) = does.iter().position(|text| *text == phrase.text) else {
                continue;
            };

            let mut shorter = Vec::new();
            for role_wide in &phrase.role_wide {
                let mut merged: Vec<String> = does
                    .iter()
                    .filter(|text| !is_covered_by_role_phrase(phrases, text, role_wide))
                    .cloned()
                    .collect();
                // Merging pays only if it replaces at least two items.
                if merged.len() + 1 < does.len() {
                    merged.insert(index.min(merged.len()), role_wide.clone());
                    shorter.push(merged);
                }
            }
            for short in &phrase.shorter {
                let mut does = does.clone();
                does[index].clone_from(short);
                shorter.push(does);
            }

            let until = draft.script.until.clone();
            for does in shorter {
                if let Some(shorter) = self.draft_if_script_reproduces_beat(&does, &until) {
                    draft = shorter;
                    break;
                }
            }
        }
        draft
    }
}

/// Returns whether `text` is one of `phrases` and can be merged into `role_wide`.
fn is_covered_by_role_phrase(phrases: &[&EventPhrase], text: &String, role_wide: &String) -> bool {
    phrases
        .iter()
        .any(|phrase| phrase.text == *text && phrase.role_wide.contains(role_wide))
}

/// Returns the number of words in a condition. `rest` says less than others, so it counts as
/// several.
fn condition_word_count(text: &str) -> usize {
    if text == "rest" {
        REST_WORD_COUNT
    } else {
        text.split([' ', '(']).count()
    }
}

/// Builds a placeholder beat for the parser and the solver, and a reader whose errors are
/// discarded.
fn placeholder_beat_and_reader(does: &[String], until: &[String]) -> (RawBeat, Reader) {
    let source = Source::new("scenes.toml", "");
    let beat = placeholder_beat(does, until, &source.span(0..0));
    (beat, Reader::new(&source))
}

/// Builds a beat that has only `do` and `until`. Errors in it point at `span`.
pub fn placeholder_beat(does: &[String], until: &[String], span: &Span) -> RawBeat {
    let spanned = |text: &String| Spanned {
        value: text.clone(),
        span: span.clone(),
    };
    RawBeat {
        say: spanned(&"-".to_string()),
        does: does.iter().map(spanned).collect(),
        until: until.iter().map(spanned).collect(),
        look: Vec::new(),
        callouts: Vec::new(),
        arrows: None,
        preview: None,
        ask: None,
        changes: Vec::new(),
        reading_time: None,
    }
}

fn phrase_texts<'p>(phrases: impl Iterator<Item = &'p EventPhrase>) -> Vec<String> {
    phrases.map(|phrase| phrase.text.clone()).collect()
}
