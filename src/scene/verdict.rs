//! Finds the moment at which a run first breaks a claim, or reaches the goal that its scene asks
//! for, and names the values involved.
//!
//! If a scene asks for a claim (`find`), or tells how an invariant is broken, its runs are judged
//! by that claim only; otherwise by all invariants and step invariants, after every event.
//! `web/player/simulation/verdict.js` judges the runs of readers in the same way and with the same
//! words.

use crate::protocol::claim::{ClaimKind, Never};
use crate::protocol::frame::{Frame, members_of};
use crate::protocol::program::{Claim, ClaimId, Expr, Function, Program, RegisterId, TextPart};
use crate::protocol::show;
use crate::protocol::tree::{Each, Operator};
use crate::protocol::value::{ActorId, Value};
use crate::protocol::visit;
use crate::scene::play::Play;
use crate::simulation::claims::{
    MemberValue, Observation, breaks, cost_of, holds_in, keeps, values_in,
};
use crate::simulation::forever;
use crate::simulation::timeline::Event;
use crate::simulation::world::{Rules, World};
use crate::story::{RunVerdict, Until};
use crate::words::{Words, capitalized};
use std::ops::Range;

/// The maximum number of values that a page looks at to judge a claim after an event. Claims that
/// look at more are left to searches, unless the scene asks for them.
const JUDGED_MAX: u64 = 5_000;

/// The claims by which the runs of a scene are judged, each with the heading of its verdict.
#[derive(Debug, Default)]
pub struct JudgedBy {
    /// The claims about steps.
    pub steps: Vec<(String, ClaimId)>,
    /// The claims about states: the invariants, or else the one claim that the scene asks for.
    pub claims: Vec<(String, ClaimId)>,
}

impl JudgedBy {
    /// Adds a claim, unless it is about the future, which no single step or state decides.
    fn add(&mut self, play: &Play, id: ClaimId) {
        let (program, words) = (&play.program, &*play.words);
        let claim = &program.claims[id];
        match claim.kind {
            ClaimKind::Never(_) => {
                // The change of a register makes a whole sentence, which needs no heading before
                // it.
                let is_told = claim.register.is_some() && claim.say.is_empty();
                let heading = if is_told {
                    "✕".to_string()
                } else {
                    format!("✕ {}", capitalized(&never_broken(words, program, claim)))
                };
                self.steps.push((heading, id));
            }
            ClaimKind::Eventually | ClaimKind::Possible => {}
            _ => self.claims.push((heading(words, claim), id)),
        }
    }
}

/// Finds the claims by which the runs of a scene are judged.
pub fn judged_by(play: &Play) -> JudgedBy {
    let mut judged_by = JudgedBy::default();
    let asked = play.find.as_ref().map(|find| find.claim);
    if let Some(asked) = asked.or_else(|| broken_in_story(play)) {
        judged_by.add(play, asked);
        return judged_by;
    }

    for (id, claim) in play.program.numbered_claims() {
        let is_judged = match claim.kind {
            ClaimKind::Invariant => true,
            ClaimKind::Never(_) => !play.findings.is_of_states,
            _ => false,
        };

        let is_cheap = || claim.register.is_some() || cost_of(claim, &play.cluster) <= JUDGED_MAX;
        if is_judged && is_cheap() {
            judged_by.add(play, id);
        }
    }
    judged_by
}

/// Returns the invariant that the story breaks on purpose. Others may break before it.
fn broken_in_story(play: &Play) -> Option<ClaimId> {
    let mut until = play.story.beats.iter().flat_map(|beat| &beat.until);
    until.find_map(|until| match until {
        Until::Holds(broken, false) => play.program.claim(&broken.name),
        _ => None,
    })
}

/// Puts the name of a claim in quotation marks, because it may read like a sentence itself.
pub fn called(words: &Words, name: &str) -> String {
    words.with("quoted", &[("name", &name.replace('_', " "))])
}

/// Says that a claim about steps is broken, with its own sentence if it has one: `“highest of
/// acceptors never decreases” does not hold`. There is no full stop, because the values follow.
pub fn never_broken(words: &Words, program: &Program, claim: &Claim) -> String {
    if let [TextPart::Words(said)] = &claim.say[..] {
        return said.trim_end_matches('.').to_string();
    }

    let what = match claim.register {
        Some((role, register)) => {
            let role = &program.roles[role];
            let register = role.registers[register].called();
            let parts = [("register", register), ("roles", role.many())];
            words.with("register_of", &parts)
        }
        None => claim.name.replace('_', " "),
    };

    let never = match claim.never() {
        Some(Never::Decreases) => "never_decreases",
        Some(Never::Changes) => "never_changes",
        Some(Never::Ends) | None => "never_ends",
    };

    let name = words.with(never, &[("name", &what)]);
    let name = words.with("quoted", &[("name", &name)]);
    words.with("is_broken", &[("claim", &name)])
}

/// Returns `✕ “Agreement” does not hold`, or only the sign if the claim has a sentence of its own.
///
/// A goal may be something bad that can happen, so it gets no tick.
fn heading(words: &Words, claim: &Claim) -> String {
    let (sign, comes_to) = match claim.kind {
        ClaimKind::Goal => ('●', "is_reached"),
        _ => ('✕', "is_broken"),
    };
    if !claim.say.is_empty() {
        return sign.to_string();
    }

    let name = called(words, &claim.name);
    let what = words.with(comes_to, &[("claim", &name)]);
    capitalized(&format!("{sign} {what}"))
}

/// Judges the events of a run from the opening of its scene. Returns `None` if no claim is broken
/// and no goal is reached.
pub fn of(play: &Play, events: &[Event]) -> Option<RunVerdict> {
    let time = |events: &[Event], nth: usize| events.get(nth).map(|event| event.at);
    // Replaying events cannot show that a run never ends. The verdict of the search is reused if
    // this run has its decisive event at the same time as the story.
    if let Some(endless) = &play.story.endless
        && time(events, endless.event) == time(play.story.events(), endless.event)
    {
        return Some(endless.clone());
    }

    let asked = judged_by(play);
    let mut world = play.opening.clone();
    for (nth, event) in events.iter().enumerate() {
        let before = world.clone();
        let _ = world.apply(play.rules(), event.step);

        // An actor that restarts may hold anything.
        let is_judged = event.happened.begins(play.rules()).is_none();
        let actor = event.happened.actor;
        let step = is_judged
            .then(|| broken_step(play, &asked, actor, &before, &world))
            .flatten()
            .map(|words| (words, false));

        if let Some((words, is_goal)) = step.or_else(|| judged_state(play, &asked, &world)) {
            return Some(RunVerdict {
                event: nth,
                at: event.at,
                words,
                is_goal,
                repeats_from: None,
            });
        }
    }
    None
}

/// Describes the first claim about steps that a step of this actor breaks.
fn broken_step(
    play: &Play,
    asked: &JudgedBy,
    actor: ActorId,
    before: &World,
    after: &World,
) -> Option<String> {
    asked.steps.iter().find_map(|(heading, id)| {
        let claim = &play.program.claims[*id];
        if let Some((_, register)) = claim.register {
            let before = &before.actors[actor].registers;
            let after = &after.actors[actor].registers;
            let is_broken = breaks(claim, play.cluster.role(actor), before, after);
            return is_broken.then(|| stepped(play, heading, register, actor, before, after));
        }

        let before = values_in(play.rules(), &claim.condition, before).into_iter();
        let after = values_in(play.rules(), &claim.condition, after);
        followed(play, heading, claim.never()?, before.zip(after))
    })
}

/// Describes the first invariant that a world breaks, or the goal that it reaches. The flag is true
/// for a goal.
fn judged_state(play: &Play, asked: &JudgedBy, world: &World) -> Option<(String, bool)> {
    asked.claims.iter().find_map(|(heading, id)| {
        let claim = &play.program.claims[*id];
        let is_goal = claim.kind == ClaimKind::Goal;
        // A claim that cannot be evaluated is not broken.
        let is_so = holds_in(play.rules(), &claim.condition, world) == Ok(is_goal);
        is_so.then(|| (in_words(play, heading, claim, world), is_goal))
    })
}

/// Returns the verdict on a story that breaks an `eventually` claim: it ends without what must
/// happen, or it repeats everything after its first `n_events_before_loop` events for ever.
pub fn endless(play: &Play, claim: ClaimId, before: usize) -> Option<RunVerdict> {
    let events = play.story.events();
    let words = &play.words;
    let claim = &play.program.claims[claim];
    let repeats_from = (before < events.len()).then_some(before);

    let words = if claim.say.is_empty() {
        let is_broken = words.with("is_broken", &[("claim", &called(words, &claim.name))]);
        let why = match repeats_from {
            Some(_) => words.of("goes_round"),
            None => words.of("nothing_more"),
        };
        format!("{is_broken}: {why}.")
    } else {
        let steps = events.iter().map(|event| event.step);
        let missing = forever::missing_for(claim, play.rules(), &play.opening, steps, before);
        let members = missing.unwrap_or_default();
        said_for(play.rules(), claim, &play.last_world(), members)
    };

    let words = capitalized(&format!("✕ {words}"));
    let event = events.len().checked_sub(1)?;

    // If nothing happens during the last sentence, the verdict comes at its end.
    let is_over = play.story.events_of(play.story.beats.len() - 1).is_empty();
    let at = if is_over {
        *play.story.times.ends.last()?
    } else {
        events[event].at
    };

    Some(RunVerdict {
        event,
        at,
        words,
        is_goal: false,
        repeats_from,
    })
}

/// Returns the verdict on a story after which a `possible` claim is out of reach.
pub fn stuck(play: &Play, claim: ClaimId) -> Option<RunVerdict> {
    let events = play.story.events();
    let words = &play.words;
    let claim = &play.program.claims[claim];

    let words = if claim.say.is_empty() {
        let claim = called(words, &claim.name);
        format!("{}.", words.with("is_out_of_reach", &[("claim", &claim)]))
    } else {
        said_for(play.rules(), claim, &play.last_world(), Vec::new())
    };

    let words = capitalized(&format!("✕ {words}"));

    let (event, at) = (events.len().checked_sub(1)?, events.last()?.at);
    Some(RunVerdict {
        event,
        at,
        words,
        is_goal: false,
        repeats_from: None,
    })
}

/// Describes a step that broke a step invariant about a register.
fn stepped(
    play: &Play,
    heading: &str,
    register: RegisterId,
    actor: ActorId,
    before: &[Value],
    after: &[Value],
) -> String {
    let name = play.program.roles[play.cluster.role(actor)].registers[register].called();
    let who = show::actor(&play.program, &play.cluster, actor);
    let [before, after] =
        [before, after].map(|held| show::value(&play.program, &play.cluster, &held[register]));
    let parts = [
        ("who", &*who),
        ("register", name),
        ("before", &before),
        ("after", &after),
    ];

    let changed = play.words.with("register_changed", &parts);
    match heading {
        "✕" => capitalized(&format!("✕ {changed}.")),
        _ => format!("{heading}: {changed}."),
    }
}

/// Describes a step that broke a step invariant about a value, for the first members for which it
/// did. `changes` has the value before and after the step for each combination of members.
fn followed(
    play: &Play,
    heading: &str,
    never: Never,
    mut all: impl Iterator<Item = (MemberValue, MemberValue)>,
) -> Option<String> {
    let value = |value: &Value| show::value(&play.program, &play.cluster, value);
    all.find_map(|((of, before), (_, after))| {
        // A value that cannot be computed breaks nothing.
        let (Ok(before), Ok(after)) = (before, after) else {
            return None;
        };
        if keeps(never, &before, &after) {
            return None;
        }

        let mut what = match never {
            Never::Ends => play.words.of("value_ended").to_string(),
            _ => {
                let (before, after) = (value(&before), value(&after));
                let parts = [("before", before.as_str()), ("after", &after)];
                play.words.with("value_changed", &parts)
            }
        };
        if !of.is_empty() {
            let of: Vec<String> = of.iter().map(value).collect();
            let parts = [("which", of.join(", ")), ("change", what)];
            let parts = parts.each_ref().map(|(name, text)| (*name, text.as_str()));
            what = play.words.with("for_which", &parts);
        }

        Some(format!("{heading}: {what}."))
    })
}

/// Describes the verdict on a world: with the sentence of the claim, or else with the values that
/// decide it.
fn in_words(play: &Play, heading: &str, claim: &Claim, world: &World) -> String {
    let (said, found) = decided(play.rules(), claim, world);
    if !said.is_empty() {
        return capitalized(&format!("{heading} {said}"));
    }

    let all: Vec<String> = found
        .iter()
        .map(|(actor, read)| held(play, world, *actor, read))
        .collect();
    if all.is_empty() {
        return format!("{heading}.");
    }

    // A list or a set contains commas of its own.
    let has_commas = all.iter().any(|words| words.contains(','));
    let comma = if has_commas { "; " } else { ", " };
    format!("{heading}: {}.", all.join(comma))
}

/// Returns the sentence of a claim that is broken or reached in a world; empty if it has none.
pub fn said(rules: Rules<'_>, claim: &Claim, world: &World) -> String {
    decided(rules, claim, world).0
}

/// Returns the sentence of a claim about the future, for the members for which it fails.
pub fn said_for(rules: Rules<'_>, claim: &Claim, world: &World, members: Vec<Value>) -> String {
    let seen = Observation::of(world, &claim.condition);
    let mut frame = Frame {
        locals: members.into(),
        ..seen.frame(rules)
    };
    show::text_so_far(rules.program, rules.cluster, &claim.say, &mut frame)
}

/// Returns the registers that decide whether a claim holds in a world.
pub fn decides(rules: Rules<'_>, claim: &Claim, world: &World) -> Vec<(ActorId, RegisterId)> {
    let mut registers = Vec::new();
    for (actor, all) in decided(rules, claim, world).1 {
        for read in all {
            if let Read::Register(at) = read {
                registers.push((actor, at));
            }
        }
    }
    registers
}

/// Returns the sentence of a claim, and the values of each actor that decide it.
fn decided(rules: Rules<'_>, claim: &Claim, world: &World) -> (String, Vec<(ActorId, Vec<Read>)>) {
    let Rules { program, cluster } = rules;
    let seen = Observation::of(world, &claim.condition);
    let mut deciding = Deciding {
        frame: seen.frame(rules),
        found: Vec::new(),
    };

    deciding.read(&claim.condition.body);

    // The locals that were read last are still there: they are the witnesses that the sentence
    // names.
    let said = show::text_so_far(program, cluster, &claim.say, &mut deciding.frame);
    (said, deciding.found)
}

/// Describes the values that were read of an actor: `proposer 1 has phase elected and request 2`.
fn held(play: &Play, world: &World, actor: ActorId, read: &[Read]) -> String {
    let state = &world.actors[actor];
    let role = &play.program.roles[play.cluster.role(actor)];
    let all = read.iter().map(|read| match read {
        Read::Register(at) => {
            let value = show::value(&play.program, &play.cluster, &state.registers[*at]);
            format!("{} {value}", role.registers[*at].called())
        }
        Read::Life if state.alive => play.words.of("not_crashed").to_string(),
        Read::Life => play.words.of("crashed").to_string(),
    });

    let all = play.words.joined(all);
    let name = show::actor(&play.program, &play.cluster, actor);
    play.words.with("has", &[("who", &name), ("values", &all)])
}

/// A part of an actor's state that a claim has read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Read {
    Register(RegisterId),
    /// Whether it is up.
    Life,
}

/// Collects the values that decide a claim, in the order in which they are read.
struct Deciding<'a> {
    frame: Frame<'a>,
    found: Vec<(ActorId, Vec<Read>)>,
}

impl Deciding<'_> {
    fn note(&mut self, actor: ActorId, read: Read) {
        match self.found.iter_mut().find(|(known, _)| *known == actor) {
            Some((_, all)) if all.contains(&read) => {}
            Some((_, all)) => all.push(read),
            None => self.found.push((actor, vec![read])),
        }
    }

    fn read(&mut self, expr: &Expr) {
        match expr {
            Expr::RegisterOf(actor, _, register) => {
                self.read(actor);
                if let Ok(actor) = self.frame.actor(actor) {
                    self.note(actor, Read::Register(*register));
                }
            }
            Expr::Function(function, inner) => {
                self.read(inner);
                if let (Function::Alive, Ok(actor)) = (function, self.frame.actor(inner)) {
                    self.note(actor, Read::Life);
                }
            }
            // If one operand decides the result, the other does not matter.
            Expr::Binary(operator @ (Operator::And | Operator::Or), a, b) => {
                let decided = Ok(*operator == Operator::Or);
                if self.frame.truth(a) == decided {
                    self.read(a);
                } else if self.frame.truth(b) == decided {
                    self.read(b);
                } else {
                    self.read(a);
                    self.read(b);
                }
            }
            Expr::Conditional(condition, a, b) => {
                self.read(condition);
                let holds = self.frame.truth(condition) == Ok(true);
                self.read(if holds { a } else { b });
            }
            Expr::Each(each, first, names, domain, body) => {
                self.read(domain);
                let domain = self.frame.value(domain);
                let all = domain.and_then(|all| members_of(&all)).unwrap_or_default();

                let first = usize::from(*first);
                self.each(*each, first..first + names.len(), &all, body);
            }
            _ => {
                for inner in visit::inside(expr) {
                    self.read(inner);
                }
            }
        }
    }

    /// Collects the reads of the first members that decide a quantifier, or of all members if no
    /// single choice does.
    fn each(&mut self, each: Each, locals: Range<usize>, all: &[Value], body: &Expr) {
        let decided = Ok(each == Each::Some);
        let takes_one = matches!(each, Each::All | Each::Some);

        let is_read = takes_one
            && self.any(locals.clone(), all, &mut |it| {
                let decides = it.frame.truth(body) == decided;
                if decides {
                    it.read(body);
                }
                decides
            });

        if !is_read {
            self.any(locals, all, &mut |it| {
                it.read(body);
                false
            });
        }
    }

    /// Binds the locals to each combination of `members` until `visit` returns `true`. Returns
    /// whether it did; then the locals stay bound.
    fn any(
        &mut self,
        mut locals: Range<usize>,
        all: &[Value],
        visit: &mut dyn FnMut(&mut Self) -> bool,
    ) -> bool {
        let Some(at) = locals.next() else {
            return visit(self);
        };

        for member in all {
            self.frame.bind(at, member.clone());
            if self.any(locals.clone(), all, visit) {
                return true;
            }
        }

        self.frame.forget(at);
        false
    }
}
