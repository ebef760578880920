//! Turns a run that somebody has played into a story: the shortest `do` and `until` for each
//! sentence from which the build finds the same run again.
//!
//! Each draft is checked by playing it with the build's solver. The first drafts list only what
//! never happens by itself, such as clicks, and at most one condition. If none of them reproduces
//! the run, the next draft lists every event in order, and then drops those that happen anyway.
//!
//! Two runs are the same if each actor does the same things in the same order. They may differ only
//! in the order of independent events.

use crate::clicks::duration;
use crate::read::{self, Meaning};
use crate::solve::Solver;
use crate::{WrittenBeat, carried};
use diagnostic::Source;
use diagnostic::reader::Reader;
use protocol::claim::ClaimKind;
use protocol::evaluate::Message;
use protocol::program::{Claim, Trigger};
use protocol::show;
use protocol::value::{ActorId, Value, members};
use simulation::claims::holds_in;
use simulation::fault::Fault;
use simulation::settle::{Drive, is_immediate};
use simulation::timeline::{Event, Stage};
use simulation::told::will_arrive;
use simulation::world::{Happened, Rules, Step, World, is_queued};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Display, Formatter};
use std::slice::from_ref;
use table::keyed::Placed;

/// The budget of solver steps for a story. Once it is used up, we settle for a longer script.
const STEPS_MAX: usize = 20_000;
/// A beat that needs more conditions than this uses the recorded times instead, if it can.
const CONDITIONS_MAX: usize = 4;
/// The units to which recorded times are rounded, in milliseconds. The coarsest one that reproduces
/// the run wins.
const UNITS_MS: [u32; 4] = [1_000, 500, 100, 1];
/// The number of words that `rest` counts as when conditions are ranked.
const REST_LENGTH: usize = 5;

/// The `do` and `until` of a beat, as an author would write them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Wording {
    /// The interventions from outside: `do`.
    pub does: Vec<String>,
    /// The conditions to wait for: `until`.
    pub until: Vec<String>,
}

/// The part of a recorded run that belongs to one sentence.
#[derive(Clone, Debug)]
pub struct Part {
    /// Its events.
    pub events: Vec<Event>,
    /// When it ends, in milliseconds.
    pub end: u32,
    /// The script that the author already has for this beat, if any.
    pub earlier: Option<Wording>,
}

/// The error for a beat that no script reproduces.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unwritten {
    /// The 0-based index of the beat.
    pub nth: usize,
    /// The reason.
    pub why: String,
}

impl Display for Unwritten {
    fn fmt(&self, formatter: &mut Formatter<'_>) -> fmt::Result {
        write!(formatter, "sentence {}: {}", self.nth + 1, self.why)
    }
}

/// Writes a script for each recorded beat. An existing script is kept if it still leads to the same
/// run. `run_continues` says that the run goes on after the story.
///
/// # Errors
///
/// If no script makes the build find this run.
pub fn record(
    config: Stage<'_>,
    run_continues: bool,
    beats: &[Part],
) -> Result<Vec<Wording>, Unwritten> {
    let worlds = worlds(config, beats);
    let mut writers: Vec<Writer<'_, '_>> = Vec::new();
    let mut scripts: Vec<Wording> = Vec::new();
    let mut solver = Solver::new(config);
    solver.is_draft = true;

    for (index, beat) in beats.iter().enumerate() {
        // Share the remaining budget evenly among the remaining beats.
        let steps_left = STEPS_MAX.saturating_sub(solver.played);
        let mut writer = Writer {
            stage: config,
            played_max: solver.played + steps_left / (beats.len() - index),
            before: solver,
            wanted: order(config.rules, &beat.events),
            meanings: BTreeMap::new(),
            states: [&worlds[index], &worlds[index + 1]],
            is_last: index + 1 == beats.len() && !run_continues,
        };
        let draft = writer.write(beat);
        let played = writer.before.played;
        writers.push(writer);

        // Nobody wants to read a long list of conditions.
        let is_short = |draft: &Draft<'_>| draft.conditions(beat, config.rules) <= CONDITIONS_MAX;
        let timed = if draft.as_ref().is_ok_and(is_short) {
            None
        } else {
            keep(&mut writers, beats)
        };
        solver = if let Some((timed, after)) = timed {
            scripts.truncate(index + 1 - timed.len());
            scripts.extend(timed);
            after
        } else {
            let draft = draft.map_err(|reason| Unwritten {
                nth: index,
                why: reason,
            })?;
            scripts.push(draft.wording);
            draft.after
        };
        solver.played = played;
    }
    Ok(scripts)
}

/// Returns the recorded states before the first beat and after each beat.
fn worlds(config: Stage<'_>, beats: &[Part]) -> Vec<World> {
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
fn keep<'a>(writers: &mut [Writer<'a, '_>], beats: &[Part]) -> Option<(Vec<Wording>, Solver<'a>)> {
    // Time only drives a run if actors act by themselves.
    if writers[0].stage.drive != Drive::Auto {
        return None;
    }

    let last = writers.len() - 1;
    for first in (0..=last).rev() {
        for unit in UNITS_MS {
            // An attempt overwrites the writers' solvers, so save them for the next one.
            let before: Vec<Solver<'_>> =
                writers.iter().map(|other| other.before.clone()).collect();
            let scripts = in_time(&mut writers[first..], &beats[..=last], unit);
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
fn in_time<'a>(
    writers: &mut [Writer<'a, '_>],
    beats: &[Part],
    unit_ms: u32,
) -> Option<(Vec<Wording>, Solver<'a>)> {
    let (earlier, beats) = beats.split_at(beats.len() - writers.len());
    let origin_ms = earlier.last().map_or(0, |beat| beat.end);
    let rounded = |time: u32| (time.saturating_sub(origin_ms) + unit_ms / 2) / unit_ms * unit_ms;

    let mut scripts = Vec::new();
    let mut start = 0;
    let mut solver = writers[0].before.clone();
    for (writer, beat) in writers.iter_mut().zip(beats) {
        let end = rounded(beat.end);
        let clicks: Vec<String> = beat
            .events
            .iter()
            .filter_map(|event| {
                let phrase = phrase(writer.stage.rules, event).filter(|phrase| phrase.is_asked)?;
                let text = phrase.shorter.first().unwrap_or(&phrase.text);
                Some(match rounded(event.at).min(end) - start {
                    0 => text.clone(),
                    after => format!("{text} @ {}", seconds(after)),
                })
            })
            .collect();

        writer.before = solver;
        writer.played_max = usize::MAX;
        let draft = writer.draft(&clicks, &[seconds(end - start)])?;
        scripts.push(draft.wording);
        solver = draft.after;
        start = end;
    }
    Some((scripts, solver))
}

/// Formats a time as authors write it: `5 s`, `1.2 s`.
fn seconds(ms: u32) -> String {
    let number = format!("{}.{:03}", ms / 1000, ms % 1000);
    format!("{} s", number.trim_end_matches('0').trim_end_matches('.'))
}

/// The ways in which an author can write an event.
pub struct Phrase {
    /// The usual form, `node 3 gets tell from node 1`. It is valid in `do`, and also in `until` if
    /// the event can happen by itself.
    pub text: String,
    /// The form with the message's arguments: `node 3 gets tell 2 from node 1`.
    pub exact: String,
    /// Whether the event never happens by itself, like a click or a fault.
    pub is_asked: bool,
    /// Shorter forms, which may be ambiguous: `node 3 gets tell`.
    pub shorter: Vec<String>,
    /// Forms that cover all actors of the role: `node gets tell`. Empty if the role has only one.
    pub all: Vec<String>,
}

impl Phrase {
    /// Creates the phrase for an event that never happens by itself.
    fn asked(text: String) -> Phrase {
        Phrase {
            exact: text.clone(),
            text,
            is_asked: true,
            shorter: Vec::new(),
            all: Vec::new(),
        }
    }
}

/// Returns the ways to write an event, or `None` if stories do not mention it because it is a side
/// effect of another.
pub fn phrase(rules: Rules<'_>, event: &Event) -> Option<Phrase> {
    let Event { step, happened, .. } = event;
    let name = |actor| show::written(rules.program, rules.cluster, actor);
    let (who, role) = (name(happened.actor), rules.role(happened.actor));

    let mut phrase = match (step, &happened.envelope) {
        (Step::Actor(fault, _), _) => Phrase {
            all: vec![fault.row().name.to_string()],
            ..Phrase::asked(format!("{} {who}", fault.row().name))
        },
        (Step::Message(fault, _), Some(envelope)) => {
            let from = name(envelope.from);
            Phrase::asked(format!("{} {from} > {who}", fault.row().name))
        }
        _ if is_no_event(rules, *step, happened) => return None,

        (_, Some(envelope)) => {
            let message = &rules.program.messages[envelope.message.name];
            let from = name(envelope.from);
            let values = carried(rules, &envelope.message);
            Phrase {
                text: format!("{who} gets {message} from {from}"),
                exact: format!("{who} gets {message} {values} from {from}"),
                is_asked: false,
                shorter: vec![format!("{who} gets {message}")],
                all: vec![
                    format!("{} gets {message}", role.name),
                    format!("{} gets {message} from {from}", role.name),
                ],
            }
        }
        (_, None) => action(rules, happened)?,
    };

    if rules.cluster.of(rules.cluster.role(happened.actor)).count() == 1 {
        phrase.all.clear();
    }
    Some(phrase)
}

fn action(rules: Rules<'_>, happened: &Happened) -> Option<Phrase> {
    let role = rules.role(happened.actor);
    let rule = &role.rules[happened.rule?];
    let name = rule.action()?;
    let who = show::written(rules.program, rules.cluster, happened.actor);
    let short = format!("{who}: {name}");
    let text = match &happened.chosen {
        Some(value) => {
            let chosen = show::parameter(rules.program, rules.cluster, value);
            format!("{short} {chosen}")
        }
        None => short.clone(),
    };

    if !rule.is_by_hand() && rule.begins().is_none() {
        return Some(Phrase {
            exact: text.clone(),
            text,
            is_asked: false,
            shorter: vec![short],
            all: vec![format!("{}: {name}", role.name)],
        });
    }

    // The actor's name is enough if it has only one manual action, without a parameter.
    let is_clear = role.rules.iter().filter(|rule| rule.is_by_hand()).count() == 1
        && happened.chosen.is_none();
    Some(Phrase {
        shorter: if is_clear { vec![who] } else { Vec::new() },
        ..Phrase::asked(text)
    })
}

/// An event at one actor: its fault, its sender and message, its rule, and the rule's parameter.
type Did = (
    Option<Fault>,
    Option<(ActorId, Message)>,
    Option<usize>,
    Option<Value>,
);
/// The events of each actor, in order. Two runs are the same if these are equal.
type Order = BTreeMap<ActorId, Vec<Did>>;

fn order(rules: Rules<'_>, events: &[Event]) -> Order {
    let mut histories = Order::new();
    for Event { step, happened, .. } in events {
        if is_no_event(rules, *step, happened) {
            continue;
        }

        let fault = match step {
            Step::Actor(fault, _) | Step::Message(fault, _) => Some(*fault),
            _ => None,
        };
        let envelope = happened.envelope.as_ref();
        let message = envelope.map(|envelope| (envelope.from, envelope.message.clone()));
        let actor_event = (fault, message, happened.rule, happened.chosen.clone());
        histories
            .entry(happened.actor)
            .or_default()
            .push(actor_event);
    }
    histories
}

/// Returns whether a step is a delivery in which the message is only lost or queued.
fn is_no_event(rules: Rules<'_>, step: Step, happened: &Happened) -> bool {
    let waits = |message| is_queued(rules, happened.actor, message);
    let envelope = happened.envelope.as_ref();
    matches!(step, Step::Deliver(_))
        && (happened.lost || envelope.is_some_and(|envelope| waits(&envelope.message)))
}

/// A script that reproduces the recorded beat.
struct Draft<'a> {
    wording: Wording,
    /// The solver after it.
    after: Solver<'a>,
}

impl Draft<'_> {
    /// Returns the number of items in `do` and `until`.
    fn size(&self) -> usize {
        self.wording.does.len() + self.wording.until.len()
    }

    /// Counts the conditions, and the items of `do` that could have happened by themselves.
    fn conditions(&self, beat: &Part, rules: Rules<'_>) -> usize {
        let phrases = beat.events.iter().filter_map(|event| phrase(rules, event));
        let n_manual = phrases.filter(|phrase| phrase.is_asked).count();
        self.size().saturating_sub(n_manual)
    }
}

/// Searches for the script of one beat.
struct Writer<'a, 'w> {
    stage: Stage<'a>,
    /// The solver before the beat.
    before: Solver<'a>,
    /// The recorded events, which a draft must reproduce.
    wanted: Order,
    /// A cache of parsed `[do, until]` lists.
    meanings: BTreeMap<[Vec<String>; 2], Option<Meaning>>,
    /// The recorded states before and after the beat.
    states: [&'w World; 2],
    /// Whether the story and the run end with it.
    is_last: bool,
    /// The solver's step count beyond which drafts with conditions are no longer tried.
    played_max: usize,
}

impl<'a> Writer<'a, '_> {
    /// Returns a short script that reproduces `beat`, or the reason why there is none.
    fn write(&mut self, beat: &Part) -> Result<Draft<'a>, String> {
        let existing = beat.earlier.as_ref();
        if let Some(draft) =
            existing.and_then(|existing| self.draft(&existing.does, &existing.until))
        {
            return Ok(draft);
        }

        let phrases: Vec<(Phrase, bool)> = beat
            .events
            .iter()
            .filter_map(|event| {
                let phrase = phrase(self.stage.rules, event)?;
                Some((phrase, self.is_at_once(event)))
            })
            .collect();
        let conditions = self.conditions(&beat.events);
        let actions: Vec<&Phrase> = phrases
            .iter()
            .filter(|(_, is_at_once)| !is_at_once)
            .map(|(phrase, _)| phrase)
            .collect();
        let manual: Vec<String> = texts(actions.iter().copied().filter(|action| action.is_asked));

        // If the story ends by breaking an invariant, prefer waiting for that.
        let broken = if self.is_last {
            self.turned(&ClaimKind::Invariant)
        } else {
            Vec::new()
        };
        let draft = broken
            .into_iter()
            .find_map(|claim| self.draft(&manual, &[claim]))
            .or_else(|| self.with_one(&manual, &conditions));
        let draft = match draft {
            Some(draft) => draft,
            None => self.in_order(&actions, &conditions)?,
        };
        let mut draft = self.shortened(draft, &actions);
        draft.wording.until.extend(self.stop());
        Ok(draft)
    }

    /// Returns whether an event follows immediately from the one before it, so that no script needs
    /// to mention it.
    fn is_at_once(&self, event: &Event) -> bool {
        let (rules, drive) = (self.stage.rules, self.stage.drive);
        let happened = &event.happened;
        match (&happened.envelope, happened.rule) {
            (Some(envelope), _) => drive.is_at_once(envelope.message.name),
            (None, Some(rule)) => {
                let trigger = &rules.role(happened.actor).rules[rule].trigger;
                let begins = matches!(
                    trigger,
                    Trigger::Action {
                        begins: Some(_),
                        ..
                    }
                );
                drive.is_automatic() && !begins && is_immediate(trigger)
            }
            (None, None) => false,
        }
    }

    /// Tries `does` without a condition, then with each single condition. Returns the first draft
    /// that works.
    fn with_one(&mut self, does: &[String], conditions: &[String]) -> Option<Draft<'a>> {
        let unconditional = self.draft(does, &[]);
        unconditional.or_else(|| {
            conditions
                .iter()
                .find_map(|until| self.draft(does, from_ref(until)))
        })
    }

    /// Starts from a draft that lists every event in order, and drops those that happen anyway.
    fn in_order(
        &mut self,
        phrases: &[&Phrase],
        conditions: &[String],
    ) -> Result<Draft<'a>, String> {
        let explicit = self.everything(phrases)?;
        let mut draft = self
            .draft(&explicit, &[])
            .ok_or("there is too much to play")?;

        let untils = conditions.iter().map(from_ref);
        for until in [&[][..]].into_iter().chain(untils) {
            let Some(mut shorter) = self.draft(&explicit, until) else {
                continue;
            };
            // Going backwards keeps the indices of earlier items valid after a removal.
            for index in (0..explicit.len()).rev() {
                let mut does = shorter.wording.does.clone();
                if !phrases[index].is_asked {
                    does.remove(index);
                    shorter = self.draft(&does, until).unwrap_or(shorter);
                }
            }
            if shorter.size() < draft.size() {
                draft = shorter;
            }
        }
        Ok(draft)
    }

    /// Lists all events in order, with the arguments of messages only where they are needed to tell
    /// messages apart.
    fn everything(&mut self, phrases: &[&Phrase]) -> Result<Vec<String>, String> {
        let plain = texts(phrases.iter().copied());
        if self.draft(&plain, &[]).is_some() {
            return Ok(plain);
        }

        let mut items: Vec<String> = phrases.iter().map(|phrase| phrase.exact.clone()).collect();
        if self.draft(&items, &[]).is_none() {
            return Err(self.why(&items));
        }
        for (index, plain) in plain.into_iter().enumerate() {
            let exact = std::mem::replace(&mut items[index], plain);
            if self.draft(&items, &[]).is_none() {
                items[index] = exact;
            }
        }
        Ok(items)
    }

    /// Returns all conditions that the beat could wait for, shortest first. Among equally short
    /// ones, claims come before registers and registers before events, because they are more likely
    /// to catch a change in the protocol.
    fn conditions(&self, events: &[Event]) -> Vec<String> {
        let mut candidates = self.turned(&ClaimKind::Invariant);
        candidates.extend(self.turned(&ClaimKind::Goal));
        candidates.push("rest".to_string());
        candidates.extend(self.changed());

        // A beat ends as soon as its condition holds, so only the last event of each actor
        // qualifies. The last beat is an exception, because it also delivers the remaining
        // messages.
        let rules = self.stage.rules;
        let mut actors = BTreeSet::new();
        let last = events
            .iter()
            .rev()
            .filter(|event| {
                let is_event = !is_no_event(rules, event.step, &event.happened);
                is_event && actors.insert(event.happened.actor) || self.is_last
            })
            .filter_map(|event| phrase(rules, event));
        for phrase in last.filter(|phrase| !phrase.is_asked) {
            candidates.extend(phrase.all.iter().chain(&phrase.shorter).cloned());
            candidates.extend([&phrase.text, &phrase.exact].map(String::clone));
        }

        candidates.sort_by_key(|text| length(text));
        let mut seen = BTreeSet::new();
        candidates.retain(|text| seen.insert(text.clone()));
        candidates
    }

    /// Returns the names of the goals that the beat reaches or the invariants that it breaks,
    /// depending on `kind`.
    fn turned(&self, kind: &ClaimKind) -> Vec<String> {
        let rules = self.stage.rules;
        let flips = |claim: &&Claim| {
            let holds = self
                .states
                .map(|world| holds_in(rules, &claim.condition, world));
            let was = *kind == ClaimKind::Invariant;
            claim.kind == *kind && holds == [Ok(was), Ok(!was)]
        };
        let claims = rules.program.claims.iter().filter(flips);
        claims.map(|claim| claim.name.clone()).collect()
    }

    /// Returns a condition for each visible register that the beat changes: for single actors, and
    /// for a whole role if all its actors now agree.
    fn changed(&self) -> Vec<String> {
        let cluster = self.stage.rules.cluster;
        let [before, after] = self.states;
        let mut conditions = Vec::new();

        for id in self.stage.rules.program.role_ids() {
            let role = &self.stage.rules.program.roles[id];
            let actors: Vec<ActorId> = cluster.of(id).collect();
            let registers = role.registers.iter().enumerate();
            for (index, register) in registers.filter(|(_, register)| register.shown.is_some()) {
                let value_in =
                    |world: &World, who: ActorId| world.actors[who].registers[index].clone();
                let has_changed =
                    |actor: &&ActorId| value_in(before, **actor) != value_in(after, **actor);
                for actor in actors.iter().filter(has_changed) {
                    let (name, number) = (&register.name, cluster.number(*actor));
                    let value = value_in(after, *actor);
                    let own = format!("{}({number}).{name}", role.name);
                    conditions.extend(self.holds(&own, &value));

                    if actors.len() > 1
                        && actors.iter().all(|other| value_in(after, *other) == value)
                    {
                        let each = self.holds(&format!("a.{name}"), &value);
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
    fn holds(&self, register: &str, value: &Value) -> Option<String> {
        if let Some(value) = self.value(value) {
            return Some(format!("{register} = {value}"));
        }
        let count = match value {
            Value::Set(set) => members(*set).count(),
            Value::List(items) => items.len(),
            _ => return None,
        };
        Some(format!("count({register}) = {count}"))
    }

    /// Formats a value as a literal of the protocol language, if it has one.
    fn value(&self, value: &Value) -> Option<String> {
        let Rules { program, cluster } = self.stage.rules;
        match value {
            Value::None | Value::Number(_) | Value::Word(_) => {
                Some(show::raw(program, cluster, value))
            }
            Value::List(items) => {
                let items: Option<Vec<String>> =
                    items.iter().map(|item| self.value(item)).collect();
                Some(format!("[{}]", items?.join(", ")))
            }
            _ => None,
        }
    }

    /// Plays a script. Returns `None` unless it reproduces the recorded beat.
    fn draft(&mut self, does: &[String], until: &[String]) -> Option<Draft<'a>> {
        // Conditions need a search. Over budget, only scripts without any are still tried.
        if self.before.played > self.played_max && !until.is_empty() {
            return None;
        }
        let after = self.play(does, until)?;
        let wording = Wording {
            does: does.to_vec(),
            until: until.to_vec(),
        };
        (self.happened(&after) == self.wanted).then_some(Draft { wording, after })
    }

    /// Plays a script with the build's solver, and returns the solver after it.
    fn play(&mut self, does: &[String], until: &[String]) -> Option<Solver<'a>> {
        let is_timed = until.last().is_some_and(|last| duration(last).is_some());
        let stop = self.stop().filter(|_| !is_timed);
        let until = [until, stop.as_slice()].concat();
        let mut parsed = Meaning::default();
        for item in does {
            parsed.does.extend(self.meant(from_ref(item), &[])?.does);
        }
        for condition in &until {
            parsed
                .until
                .extend(self.meant(&[], from_ref(condition))?.until);
        }

        let (sentence, reader) = written(does, &until);
        let mut solver = self.before.clone();
        let played = solver.beat(1, &sentence, &parsed, self.is_last, &reader);
        self.before.played = solver.played;
        played.is_ok().then_some(solver)
    }

    /// Parses items of `do` and `until`. Parsing a condition takes as long as parsing the whole
    /// protocol, so results are cached.
    fn meant(&mut self, does: &[String], until: &[String]) -> Option<Meaning> {
        let entry = self.meanings.entry([does, until].map(<[String]>::to_vec));
        let parsed = entry.or_insert_with(|| {
            let (sentence, reader) = written(does, until);
            read::read(&[sentence], self.stage.rules, &reader)?.pop()?
        });
        parsed.clone()
    }

    /// Returns the condition `0 s` if the story ends with messages in flight. Without it, the
    /// solver would deliver them.
    fn stop(&self) -> Option<String> {
        let [_, after] = self.states;
        let mut flying = after.flying.iter();
        let goes_on = |envelope| will_arrive(self.stage.rules, after, envelope);
        (self.is_last && flying.any(goes_on)).then(|| "0 s".to_string())
    }

    /// Replays the steps that `after` has taken in this beat, and groups their events by actor.
    fn happened(&self, after: &Solver<'_>) -> Order {
        let rules = self.stage.rules;
        let mut world = self.before.world.clone();
        let steps = &after.steps[self.before.steps.len()..];
        let events = steps.iter().filter_map(|step| {
            let happened = world.apply(rules, *step).ok()??;
            Some(Event {
                at: 0,
                step: *step,
                happened,
            })
        });
        order(rules, &events.collect::<Vec<Event>>())
    }

    /// Explains why even the explicit list of all events does not reproduce the run.
    fn why(&mut self, items: &[String]) -> String {
        match (1..=items.len()).find(|count| self.play(&items[..*count], &[]).is_none()) {
            Some(count) => format!("`{}` cannot happen here in a story", items[count - 1]),
            None => "two messages overtake each other in a way that a story cannot tell".into(),
        }
    }

    /// Merges items of `do` into role-wide ones and shortens others, wherever the run stays the
    /// same.
    fn shortened(&mut self, mut draft: Draft<'a>, phrases: &[&Phrase]) -> Draft<'a> {
        // The run is already known, so this takes few steps and needs no budget.
        self.played_max = usize::MAX;
        for phrase in phrases {
            let does = &draft.wording.does;
            let Some(index) = does.iter().position(|text| *text == phrase.text) else {
                continue;
            };

            let mut shorter = Vec::new();
            for role_wide in &phrase.all {
                let mut merged: Vec<String> = does
                    .iter()
                    .filter(|text| !belongs(phrases, text, role_wide))
                    .cloned()
                    .collect();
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

            let until = draft.wording.until.clone();
            for does in shorter {
                if let Some(shorter) = self.draft(&does, &until) {
                    draft = shorter;
                    break;
                }
            }
        }
        draft
    }
}

/// Returns whether `text` is one of `phrases` and can be merged into `role_wide`.
fn belongs(phrases: &[&Phrase], text: &String, role_wide: &String) -> bool {
    phrases
        .iter()
        .any(|phrase| phrase.text == *text && phrase.all.contains(role_wide))
}

/// Returns the number of words in a condition. `rest` says less than others, so it counts as
/// several.
fn length(text: &str) -> usize {
    if text == "rest" {
        REST_LENGTH
    } else {
        text.split([' ', '(']).count()
    }
}

/// Builds a placeholder beat for the parser and the solver, and a reader whose errors are
/// discarded.
fn written(does: &[String], until: &[String]) -> (WrittenBeat, Reader) {
    let source = Source::new("scenes.toml", "");
    let spanned = |text: &String| Placed {
        value: text.clone(),
        place: source.place(0..0),
    };
    let sentence = WrittenBeat {
        say: spanned(&"-".to_string()),
        does: does.iter().map(spanned).collect(),
        until: until.iter().map(spanned).collect(),
        look: Vec::new(),
    };
    (sentence, Reader::new(&source))
}

fn texts<'p>(phrases: impl Iterator<Item = &'p Phrase>) -> Vec<String> {
    phrases.map(|phrase| phrase.text.clone()).collect()
}
