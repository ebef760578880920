//! Writes a run that somebody has played as a story: what each sentence does (`do`) and waits for
//! (`until`), as briefly as the build finds the same run again.
//!
//! The solver of the build plays each draft. The first ones say only what never happens by itself,
//! such as clicks, and at most one condition. If none of them leads to the same run, the next ones
//! say everything in its order, and then lose whatever happens by itself anyway.
//!
//! Two runs are the same if each actor does the same in both, in the same order. What is left open
//! is only which of two things came first that have nothing to do with each other.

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

/// How many steps may be played for a story before we are content with what we have.
const STEPS_MAX: usize = 20_000;
/// The maximum number of conditions in a sentence, if it can keep the recorded times instead.
const CONDITIONS_MAX: usize = 4;
/// What recorded times are multiples of, in milliseconds: as long as that is the same run.
const UNITS_MS: [u32; 4] = [1_000, 500, 100, 1];
/// How many words another condition may have to be preferred to `rest`.
const REST_LENGTH: usize = 5;

/// What a sentence does and waits for, as its author writes it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Wording {
    /// What is done from outside: `do`.
    pub does: Vec<String>,
    /// What then happens by itself: `until`.
    pub until: Vec<String>,
}

/// The part of a run that belongs to a sentence.
#[derive(Clone, Debug)]
pub struct Part {
    /// What happens.
    pub events: Vec<Event>,
    /// When it ends, in milliseconds.
    pub end: u32,
    /// What the sentence has done and waited for so far, if its author has written that.
    pub earlier: Option<Wording>,
}

/// A sentence that cannot be written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unwritten {
    /// The position of the sentence, counted from 0.
    pub nth: usize,
    /// The reason.
    pub why: String,
}

impl Display for Unwritten {
    fn fmt(&self, formatter: &mut Formatter<'_>) -> fmt::Result {
        write!(formatter, "sentence {}: {}", self.nth + 1, self.why)
    }
}

/// Writes the sentences of a run, each from its events. An earlier wording of a sentence stays if
/// it leads to the same run. With `goes_on`, the story is not the end of the run.
///
/// # Errors
///
/// If the build would not find this run, whatever a sentence says.
pub fn record(stage: Stage<'_>, goes_on: bool, parts: &[Part]) -> Result<Vec<Wording>, Unwritten> {
    let worlds = worlds(stage, parts);
    let mut writers: Vec<Writer<'_, '_>> = Vec::new();
    let mut all: Vec<Wording> = Vec::new();
    let mut solver = Solver::new(stage);
    solver.is_draft = true;

    for (nth, part) in parts.iter().enumerate() {
        let left = STEPS_MAX.saturating_sub(solver.played);
        let mut writer = Writer {
            stage,
            played_max: solver.played + left / (parts.len() - nth),
            before: solver,
            wanted: order(stage.rules, &part.events),
            meanings: BTreeMap::new(),
            states: [&worlds[nth], &worlds[nth + 1]],
            is_last: nth + 1 == parts.len() && !goes_on,
        };
        let draft = writer.write(part);
        let played = writer.before.played;
        writers.push(writer);

        // Nobody wants to read a long list of conditions.
        let is_short = |draft: &Draft<'_>| draft.conditions(part, stage.rules) <= CONDITIONS_MAX;
        let kept = if draft.as_ref().is_ok_and(is_short) {
            None
        } else {
            keep(&mut writers, parts)
        };
        solver = if let Some((kept, after)) = kept {
            all.truncate(nth + 1 - kept.len());
            all.extend(kept);
            after
        } else {
            let draft = draft.map_err(|why| Unwritten { nth, why })?;
            all.push(draft.wording);
            draft.after
        };
        solver.played = played;
    }
    Ok(all)
}

/// The recorded worlds before the first sentence and after each of them.
fn worlds(stage: Stage<'_>, parts: &[Part]) -> Vec<World> {
    let mut worlds = vec![stage.opening.clone()];
    for part in parts {
        let mut world = worlds[worlds.len() - 1].clone();
        for event in &part.events {
            // A step that has happened before can happen again.
            let _ = world.apply(stage.rules, event.step);
        }
        worlds.push(world);
    }
    worlds
}

/// Lets the last of these sentences keep the times of the recorded run, and as few of those before
/// it as necessary. Returns their wordings, and the solver after them.
fn keep<'a>(writers: &mut [Writer<'a, '_>], parts: &[Part]) -> Option<(Vec<Wording>, Solver<'a>)> {
    // Where actors wait for clicks, a run does not go on by itself.
    if writers[0].stage.drive != Drive::Auto {
        return None;
    }

    let last = writers.len() - 1;
    for first in (0..=last).rev() {
        for unit in UNITS_MS {
            let before: Vec<Solver<'_>> = writers.iter().map(|it| it.before.clone()).collect();
            let kept = in_time(&mut writers[first..], &parts[..=last], unit);
            if kept.is_some() {
                return kept;
            }
            for (writer, before) in writers.iter_mut().zip(before) {
                writer.before = before;
            }
        }
    }
    None
}

/// Writes the last sentences with their times, as multiples of this unit.
fn in_time<'a>(
    writers: &mut [Writer<'a, '_>],
    parts: &[Part],
    unit: u32,
) -> Option<(Vec<Wording>, Solver<'a>)> {
    let (earlier, parts) = parts.split_at(parts.len() - writers.len());
    let begins = earlier.last().map_or(0, |part| part.end);
    let rounded = |time: u32| (time.saturating_sub(begins) + unit / 2) / unit * unit;

    let mut all = Vec::new();
    let mut start = 0;
    let mut solver = writers[0].before.clone();
    for (writer, part) in writers.iter_mut().zip(parts) {
        let end = rounded(part.end);
        let clicks: Vec<String> = part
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
        all.push(draft.wording);
        solver = draft.after;
        start = end;
    }
    Some((all, solver))
}

/// A time as authors write it: `5 s`, `1.2 s`.
fn seconds(ms: u32) -> String {
    let number = format!("{}.{:03}", ms / 1000, ms % 1000);
    format!("{} s", number.trim_end_matches('0').trim_end_matches('.'))
}

/// An event as its author writes it.
pub struct Phrase {
    /// As `do`, and also as `until` unless it never happens by itself: `node 3 gets tell from node
    /// 1`.
    pub text: String,
    /// The same if the values of the message matter: `node 3 gets tell 2 from node 1`.
    pub exact: String,
    /// Whether it never happens by itself.
    pub is_asked: bool,
    /// A shorter way to write it, which may be clear enough: `node 3 gets tell`.
    pub shorter: Vec<String>,
    /// How to write that the same happens to all actors of its role: `node gets tell`. Empty if it
    /// has no others.
    pub all: Vec<String>,
}

impl Phrase {
    /// Something that never happens by itself.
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

/// How an author writes an event. `None` if a story does not mention it, because it belongs to
/// another one.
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

    // A click is enough if there is nothing to choose.
    let is_clear = role.rules.iter().filter(|rule| rule.is_by_hand()).count() == 1
        && happened.chosen.is_none();
    Some(Phrase {
        shorter: if is_clear { vec![who] } else { Vec::new() },
        ..Phrase::asked(text)
    })
}

/// What happened to an actor: a fault, a message with its sender, a rule, and its parameter.
type Did = (
    Option<Fault>,
    Option<(ActorId, Message)>,
    Option<usize>,
    Option<Value>,
);
/// What happened to each actor, in order.
type Order = BTreeMap<ActorId, Vec<Did>>;

fn order(rules: Rules<'_>, events: &[Event]) -> Order {
    let mut order = Order::new();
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
        let did = (fault, message, happened.rule, happened.chosen.clone());
        order.entry(happened.actor).or_default().push(did);
    }
    order
}

/// Whether a message gets lost by itself, or only begins to wait.
fn is_no_event(rules: Rules<'_>, step: Step, happened: &Happened) -> bool {
    let waits = |message| is_queued(rules, happened.actor, message);
    let envelope = happened.envelope.as_ref();
    matches!(step, Step::Deliver(_))
        && (happened.lost || envelope.is_some_and(|envelope| waits(&envelope.message)))
}

/// A wording that leads to the recorded run.
struct Draft<'a> {
    wording: Wording,
    /// The solver after it.
    after: Solver<'a>,
}

impl Draft<'_> {
    /// The number of deeds and conditions.
    fn size(&self) -> usize {
        self.wording.does.len() + self.wording.until.len()
    }

    /// The number of conditions, and of deeds that could have happened by themselves.
    fn conditions(&self, part: &Part, rules: Rules<'_>) -> usize {
        let phrases = part.events.iter().filter_map(|event| phrase(rules, event));
        let asked = phrases.filter(|phrase| phrase.is_asked).count();
        self.size().saturating_sub(asked)
    }
}

/// Looks for the wording of a sentence.
struct Writer<'a, 'w> {
    stage: Stage<'a>,
    /// The solver before the sentence.
    before: Solver<'a>,
    /// What happens to each actor.
    wanted: Order,
    /// What deeds and conditions mean, as far as they have been read.
    meanings: BTreeMap<[Vec<String>; 2], Option<Meaning>>,
    /// The recorded world before and after the sentence.
    states: [&'w World; 2],
    /// Whether the story and the run end with it.
    is_last: bool,
    /// How many steps may have been played before we are content with what we have.
    played_max: usize,
}

impl<'a> Writer<'a, '_> {
    fn write(&mut self, part: &Part) -> Result<Draft<'a>, String> {
        let earlier = part.earlier.as_ref();
        if let Some(draft) = earlier.and_then(|earlier| self.draft(&earlier.does, &earlier.until)) {
            return Ok(draft);
        }

        let phrases: Vec<(Phrase, bool)> = part
            .events
            .iter()
            .filter_map(|event| {
                let phrase = phrase(self.stage.rules, event)?;
                Some((phrase, self.is_at_once(event)))
            })
            .collect();
        let conditions = self.conditions(&part.events);
        let deeds: Vec<&Phrase> = phrases
            .iter()
            .filter(|(_, is_at_once)| !is_at_once)
            .map(|(phrase, _)| phrase)
            .collect();
        let asked: Vec<String> = texts(deeds.iter().copied().filter(|deed| deed.is_asked));

        // What breaks an invariant is told last.
        let broken = if self.is_last {
            self.turned(&ClaimKind::Invariant)
        } else {
            Vec::new()
        };
        let draft = broken
            .into_iter()
            .find_map(|claim| self.draft(&asked, &[claim]))
            .or_else(|| self.with_one(&asked, &conditions));
        let draft = match draft {
            Some(draft) => draft,
            None => self.in_order(&deeds, &conditions)?,
        };
        let mut draft = self.shortened(draft, &deeds);
        draft.wording.until.extend(self.stop());
        Ok(draft)
    }

    /// Whether an event immediately follows from the one before it.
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

    /// The first draft with nothing but these deeds and one of the conditions, or none.
    fn with_one(&mut self, does: &[String], conditions: &[String]) -> Option<Draft<'a>> {
        let none = self.draft(does, &[]);
        none.or_else(|| {
            conditions
                .iter()
                .find_map(|until| self.draft(does, from_ref(until)))
        })
    }

    /// A draft that says everything in its order, except what happens by itself anyway.
    fn in_order(&mut self, deeds: &[&Phrase], conditions: &[String]) -> Result<Draft<'a>, String> {
        let everything = self.everything(deeds)?;
        let mut draft = self
            .draft(&everything, &[])
            .ok_or("there is too much to play")?;

        let untils = conditions.iter().map(from_ref);
        for until in [&[][..]].into_iter().chain(untils) {
            let Some(mut shorter) = self.draft(&everything, until) else {
                continue;
            };
            for at in (0..everything.len()).rev() {
                let mut does = shorter.wording.does.clone();
                if !deeds[at].is_asked {
                    does.remove(at);
                    shorter = self.draft(&does, until).unwrap_or(shorter);
                }
            }
            if shorter.size() < draft.size() {
                draft = shorter;
            }
        }
        Ok(draft)
    }

    /// All deeds in their order, with the values of messages only where these overtake each other.
    fn everything(&mut self, deeds: &[&Phrase]) -> Result<Vec<String>, String> {
        let plain = texts(deeds.iter().copied());
        if self.draft(&plain, &[]).is_some() {
            return Ok(plain);
        }

        let mut all: Vec<String> = deeds.iter().map(|deed| deed.exact.clone()).collect();
        if self.draft(&all, &[]).is_none() {
            return Err(self.why(&all));
        }
        for (at, plain) in plain.into_iter().enumerate() {
            let exact = std::mem::replace(&mut all[at], plain);
            if self.draft(&all, &[]).is_none() {
                all[at] = exact;
            }
        }
        Ok(all)
    }

    /// Everything that the sentence could wait for, shortest first. If there are several equally
    /// short ones, a claim notices more than a register if the protocol changes, and a register
    /// more than an event.
    fn conditions(&self, events: &[Event]) -> Vec<String> {
        let mut all = self.turned(&ClaimKind::Invariant);
        all.extend(self.turned(&ClaimKind::Goal));
        all.push("rest".to_string());
        all.extend(self.changed());

        // A sentence ends as soon as its condition is true. So nothing can happen to that actor
        // afterwards, unless everything else arrives at the end of the story.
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
            all.extend(phrase.all.iter().chain(&phrase.shorter).cloned());
            all.extend([&phrase.text, &phrase.exact].map(String::clone));
        }

        all.sort_by_key(|text| length(text));
        let mut known = BTreeSet::new();
        all.retain(|text| known.insert(text.clone()));
        all
    }

    /// The goals that the sentence reaches, or the invariants that it breaks.
    fn turned(&self, kind: &ClaimKind) -> Vec<String> {
        let rules = self.stage.rules;
        let turns = |claim: &&Claim| {
            let holds = self
                .states
                .map(|world| holds_in(rules, &claim.condition, world));
            let was = *kind == ClaimKind::Invariant;
            claim.kind == *kind && holds == [Ok(was), Ok(!was)]
        };
        let claims = rules.program.claims.iter().filter(turns);
        claims.map(|claim| claim.name.clone()).collect()
    }

    /// The values in the picture that change, as conditions: those of single actors, and those that
    /// a whole role now has.
    fn changed(&self) -> Vec<String> {
        let cluster = self.stage.rules.cluster;
        let [before, after] = self.states;
        let mut all = Vec::new();

        for id in self.stage.rules.program.role_ids() {
            let role = &self.stage.rules.program.roles[id];
            let actors: Vec<ActorId> = cluster.of(id).collect();
            let shown = role.registers.iter().enumerate();
            for (at, register) in shown.filter(|(_, register)| register.shown.is_some()) {
                let held = |world: &World, who: ActorId| world.actors[who].registers[at].clone();
                let has_changed = |actor: &&ActorId| held(before, **actor) != held(after, **actor);
                for actor in actors.iter().filter(has_changed) {
                    let (name, number) = (&register.name, cluster.number(*actor));
                    let value = held(after, *actor);
                    let own = format!("{}({number}).{name}", role.name);
                    all.extend(self.holds(&own, &value));

                    if actors.len() > 1 && actors.iter().all(|other| held(after, *other) == value) {
                        let each = self.holds(&format!("a.{name}"), &value);
                        all.extend(each.map(|each| format!("all a in {}: {each}", role.plural)));
                    }
                }
            }
        }
        all
    }

    /// The condition that a register has this value, or as many members.
    fn holds(&self, register: &str, value: &Value) -> Option<String> {
        if let Some(value) = self.value(value) {
            return Some(format!("{register} = {value}"));
        }
        let count = match value {
            Value::Set(set) => members(*set).count(),
            Value::List(all) => all.len(),
            _ => return None,
        };
        Some(format!("count({register}) = {count}"))
    }

    /// A value as a condition writes it.
    fn value(&self, value: &Value) -> Option<String> {
        let Rules { program, cluster } = self.stage.rules;
        match value {
            Value::None | Value::Number(_) | Value::Word(_) => {
                Some(show::raw(program, cluster, value))
            }
            Value::List(all) => {
                let all: Option<Vec<String>> = all.iter().map(|one| self.value(one)).collect();
                Some(format!("[{}]", all?.join(", ")))
            }
            _ => None,
        }
    }

    /// Plays a draft. `None` if it leads to another run.
    fn draft(&mut self, does: &[String], until: &[String]) -> Option<Draft<'a>> {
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

    /// Plays a sentence with the solver of the build.
    fn play(&mut self, does: &[String], until: &[String]) -> Option<Solver<'a>> {
        let is_timed = until.last().is_some_and(|last| duration(last).is_some());
        let stop = self.stop().filter(|_| !is_timed);
        let until = [until, stop.as_slice()].concat();
        let mut meaning = Meaning::default();
        for deed in does {
            meaning.does.extend(self.meant(from_ref(deed), &[])?.does);
        }
        for condition in &until {
            meaning
                .until
                .extend(self.meant(&[], from_ref(condition))?.until);
        }

        let (sentence, reader) = written(does, &until);
        let mut solver = self.before.clone();
        let played = solver.beat(1, &sentence, &meaning, self.is_last, &reader);
        self.before.played = solver.played;
        played.is_ok().then_some(solver)
    }

    /// What a deed or a condition means. To read a condition takes as long as to read its protocol,
    /// so that happens only once.
    fn meant(&mut self, does: &[String], until: &[String]) -> Option<Meaning> {
        let known = self.meanings.entry([does, until].map(<[String]>::to_vec));
        let meant = known.or_insert_with(|| {
            let (sentence, reader) = written(does, until);
            read::read(&[sentence], self.stage.rules, &reader)?.pop()?
        });
        meant.clone()
    }

    /// The condition that ends a story while messages are under way, which would otherwise arrive.
    fn stop(&self) -> Option<String> {
        let [_, after] = self.states;
        let mut flying = after.flying.iter();
        let goes_on = |envelope| will_arrive(self.stage.rules, after, envelope);
        (self.is_last && flying.any(goes_on)).then(|| "0 s".to_string())
    }

    /// What has happened to each actor since the sentence began.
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

    /// Why not even everything in its order leads to the same run.
    fn why(&mut self, everything: &[String]) -> String {
        match (1..=everything.len()).find(|nth| self.play(&everything[..*nth], &[]).is_none()) {
            Some(nth) => format!("`{}` cannot happen here in a story", everything[nth - 1]),
            None => "two messages overtake each other in a way that a story cannot tell".into(),
        }
    }

    /// The same draft with shorter deeds, and with one instead of several, where that is still the
    /// same run.
    fn shortened(&mut self, mut draft: Draft<'a>, deeds: &[&Phrase]) -> Draft<'a> {
        // The run is known, so this takes few steps.
        self.played_max = usize::MAX;
        for deed in deeds {
            let does = &draft.wording.does;
            let Some(at) = does.iter().position(|text| *text == deed.text) else {
                continue;
            };

            let mut shorter = Vec::new();
            for all in &deed.all {
                let mut merged: Vec<String> = does
                    .iter()
                    .filter(|text| !belongs(deeds, text, all))
                    .cloned()
                    .collect();
                if merged.len() + 1 < does.len() {
                    merged.insert(at.min(merged.len()), all.clone());
                    shorter.push(merged);
                }
            }
            for short in &deed.shorter {
                let mut does = does.clone();
                does[at].clone_from(short);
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

/// Whether a text is that of a deed which happens to `all` of a role.
fn belongs(deeds: &[&Phrase], text: &String, all: &String) -> bool {
    deeds
        .iter()
        .any(|deed| deed.text == *text && deed.all.contains(all))
}

/// The number of words in a condition. `rest` says less than others, so it counts as several.
fn length(text: &str) -> usize {
    if text == "rest" {
        REST_LENGTH
    } else {
        text.split([' ', '(']).count()
    }
}

/// A sentence that does and waits for this, and a reader for its mistakes.
fn written(does: &[String], until: &[String]) -> (WrittenBeat, Reader) {
    let source = Source::new("scenes.toml", "");
    let placed = |text: &String| Placed {
        value: text.clone(),
        place: source.place(0..0),
    };
    let sentence = WrittenBeat {
        say: placed(&"-".to_string()),
        does: does.iter().map(placed).collect(),
        until: until.iter().map(placed).collect(),
        look: Vec::new(),
    };
    (sentence, Reader::new(&source))
}

fn texts<'p>(phrases: impl Iterator<Item = &'p Phrase>) -> Vec<String> {
    phrases.map(|phrase| phrase.text.clone()).collect()
}
