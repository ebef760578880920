//! What a scene says about what it plays, as written, and the functions that read its simple parts.

use crate::diagnostic::help::Help;
use crate::diagnostic::reader::Reader;
use crate::diagnostic::{Diagnostic, Place, suggest};
use crate::protocol::claim::{ClaimKind, DecidedBy};
use crate::protocol::program::{ClaimId, Program, Role};
use crate::protocol::value::ActorId;
use crate::scene::answer::WrittenAnswer;
use crate::scene::button::WrittenButton;
use crate::simulation::fault::{FAULTS, Fault, FaultSet};
use crate::simulation::settle::Drive;
use crate::simulation::timing::Timing;
use crate::simulation::world::Rules;
use crate::story::{WrittenBeat, clicks};
use crate::table::keyed::Placed;
use serde::Serialize;

/// The maximum number of seeds in a scene.
pub const SEEDS_MAX: usize = 9;

/// The maximum number of kinds of messages in a protocol whose messages wait for readers.
const MESSAGES_MAX: usize = 64;

/// What a scene says about its protocol, as written.
#[derive(Clone, Debug)]
pub struct WrittenPlay {
    /// The name of the protocol.
    pub protocol: Placed<String>,
    /// Whether the picture shows the registers of actors.
    pub shows_registers: bool,
    /// Where each role of the cast is in the file.
    pub roles: Vec<Place>,
    /// `step`, `auto` or `network`.
    pub drive: Option<Placed<String>>,
    /// The messages that readers deliver.
    pub waits: Vec<Placed<String>>,
    /// What readers are dared to do: a goal to reach, or an invariant to break.
    pub dare: Option<Placed<String>>,
    /// What the page says if that cannot be done.
    pub never: Option<Placed<String>>,
    /// Some of [`FAULTS`].
    pub faults: Vec<Placed<String>>,
    /// The seeds.
    pub seeds: Vec<Placed<u32>>,
    /// Clicks before the slide opens.
    pub start: Vec<Placed<String>>,
    /// Clicks of the demo.
    pub demo: Vec<Placed<String>>,
    /// A story in sentences, instead of a demo.
    pub story: Vec<WrittenBeat>,
    /// A goal to reach or an invariant to break in the demo.
    pub find: Option<Placed<String>>,
    /// The word before the outcomes of runs, if they are to be listed: `elected`.
    pub endings: Option<Placed<String>>,
    /// The answers that readers can choose from before the story.
    pub answers: Vec<WrittenAnswer>,
    /// The buttons below the picture.
    pub buttons: Vec<WrittenButton>,
    /// The registers in the table beside the picture.
    pub values: Vec<Placed<String>>,
    /// The register that a reader may guess and then reveal: `proposer 1: phase`.
    pub reveal: Option<Placed<String>>,
    /// The labels of the lines that the scene leaves out.
    pub without: Vec<Placed<String>>,
    /// The labels of the lines that are `off` in the protocol and that the scene puts in.
    pub with: Vec<Placed<String>>,
    /// The lines that readers may strike out or put in.
    pub switches: Switches,
    /// Limits of the protocol that have other values here.
    pub limits: Vec<(Placed<String>, u32)>,
    /// The numbers that readers may change, each with the values from which they choose.
    pub numbers: Vec<(Placed<String>, Vec<Placed<u32>>)>,
    /// How much is searched: `states` and `orders`.
    pub budget: Vec<(Placed<String>, u32)>,
}

impl WrittenPlay {
    /// The same without what is told and asked, for readers who have changed what it plays.
    pub fn untold(&self) -> WrittenPlay {
        WrittenPlay {
            switches: Switches::Of(Vec::new()),
            numbers: Vec::new(),
            demo: Vec::new(),
            story: Vec::new(),
            find: None,
            endings: None,
            answers: Vec::new(),
            reveal: None,
            ..self.clone()
        }
    }
}

/// The lines that readers may strike out or put in.
#[derive(Clone, Debug)]
pub enum Switches {
    /// The lines with these labels.
    Of(Vec<Placed<String>>),
    /// All lines that have a label, and where the scene asks for that.
    All(Place),
}

/// How much of a scene is searched.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct SearchBudget {
    /// The maximum number of states in a search of every order.
    pub states: u32,
    /// The number of random orders, if there are more states.
    pub orders: u32,
}

impl Default for SearchBudget {
    fn default() -> SearchBudget {
        SearchBudget {
            states: 130_000,
            orders: 20_000,
        }
    }
}

/// Warns about keys that have no effect with the other keys of a scene, or with its protocol.
pub(super) fn warn_of_ignored(written: &WrittenPlay, program: &Program, reader: &Reader) {
    if let Some(click) = written.demo.first().filter(|_| !written.story.is_empty()) {
        let message = "this scene has a `story`, so `demo` is ignored";
        reader.warning(&click.place, message, "remove one of them");
    }
    if let Some(word) = &written.endings
        && program.outcome.is_none()
    {
        let message = "the protocol has no `outcome`, so `endings` is ignored";
        let help = "name the register that tells runs apart: `outcome learner.request`";
        reader.warning(&word.place, message, help);
    }
}

/// How much is searched.
pub(super) fn budget(written: &WrittenPlay, reader: &Reader) -> SearchBudget {
    let mut budget = SearchBudget::default();

    for (name, number) in &written.budget {
        match name.value.as_str() {
            _ if *number == 0 => {
                let help = "write a larger number, or remove it";
                reader.mistake(&name.place, "a budget must be at least 1", help);
            }
            "states" => budget.states = *number,
            "orders" => budget.orders = *number,
            other => {
                let remedy = suggest::remedy(other, ["states", "orders"]);
                let message = format!("`{other}` is not part of a budget");
                reader.mistake(&name.place, message, remedy);
            }
        }
    }

    budget
}

/// The limits of the protocol, unless the scene sets others.
pub(super) fn limits(written: &WrittenPlay, program: &Program, reader: &Reader) -> Vec<i32> {
    let mut limits: Vec<i32> = program.limits.iter().map(|(_, number)| *number).collect();

    for (name, number) in &written.limits {
        let at = program
            .limits
            .iter()
            .position(|(limit, _)| *limit == name.value);

        match (at, i32::try_from(*number)) {
            (Some(at), Ok(number)) => limits[at] = number,
            (Some(_), Err(_)) => {
                let message = format!("{number} is too large for a limit");
                let help = format!("write at most {}", i32::MAX);
                reader.mistake(&name.place, message, help);
            }
            (None, _) => {
                let message = format!("the protocol has no limit `{}`", name.value);
                let all = program.limits.iter().map(|(limit, _)| limit.as_str());
                reader.mistake(&name.place, message, suggest::remedy(&name.value, all));
            }
        }
    }

    limits
}

/// A run that the build has to find.
#[derive(Clone, Debug)]
pub struct Find {
    /// The goal that it reaches, or the claim that it breaks.
    pub claim: ClaimId,
    /// The name of that claim.
    pub name: String,
    /// Where the scene asks for it.
    pub place: Place,
    /// Whether readers are dared to find it themselves. Then it need not exist.
    pub is_dare: bool,
}

/// What makes actors act.
pub(super) fn drive(written: &WrittenPlay, program: &Program, reader: &Reader) -> Drive {
    let drive = written.drive.as_ref();
    let is_network = drive.is_some_and(|drive| drive.value == "network");

    let of_network = written.waits.first().or(written.dare.as_ref());
    if let Some(other) = of_network.filter(|_| !is_network) {
        let message = "in this scene, readers do not decide which message arrives next";
        let help = "write `drive = \"network\"`";
        reader.mistake(&other.place, message, help);
    }

    let Some(drive) = drive else {
        return Drive::Step;
    };

    match drive.value.as_str() {
        "step" => Drive::Step,
        "auto" => Drive::Auto,
        "network" => network(written, program, reader),
        other => {
            let message = format!("`{other}` is not a valid `drive`");
            let help = "write `step` if each click is one action, `auto` if actors act on their \
                        own, or `network` if readers decide which message arrives next";
            let help = Help {
                text: help.to_string(),
                instead: suggest::instead(other, ["step", "auto", "network"]),
            };
            reader.mistake(&drive.place, message, help);
            Drive::Step
        }
    }
}

/// What makes actors act if readers deliver the messages named by `waits`, or all.
fn network(written: &WrittenPlay, program: &Program, reader: &Reader) -> Drive {
    let has_queue = program.roles.iter().any(has_to_queue);
    let problem = if program.keeps_order() {
        Some("its channels keep order")
    } else if has_queue {
        Some("some of its messages wait in a queue until a condition holds")
    } else if program.messages.len() > MESSAGES_MAX {
        Some("it has too many kinds of messages")
    } else {
        None
    };

    if let Some(why) = problem {
        let message = format!("readers cannot deliver the messages of this protocol: {why}");
        let place = written
            .drive
            .as_ref()
            .map(|drive| &drive.place)
            .unwrap_or(&written.protocol.place);
        reader.mistake(place, message, "use `drive = \"auto\"`");
        return Drive::Auto;
    }

    // A bit for each kind of message that waits for readers; without `waits`, all do.
    let mut waits = if written.waits.is_empty() { !0 } else { 0 };

    for name in &written.waits {
        let mut known = program.messages.iter();
        match known.position(|known| *known == name.value) {
            Some(nth) => waits |= 1 << nth,
            None => {
                let message = format!("the protocol has no message `{}`", name.value);
                let all = program.messages.iter().map(String::as_str);
                reader.mistake(&name.place, message, suggest::remedy(&name.value, all));
            }
        }
    }

    Drive::Network(waits)
}

/// Whether a queued message may have to wait: because no rule for it runs without a condition.
fn has_to_queue(role: &Role) -> bool {
    role.rules.iter().any(|rule| {
        let mut same = role
            .rules
            .iter()
            .filter(|other| other.trigger == rule.trigger);
        rule.is_queued() && same.all(|rule| !rule.guards.is_empty())
    })
}

/// The faults that readers may cause.
pub(super) fn faults(written: &WrittenPlay, program: &Program, reader: &Reader) -> FaultSet {
    let mut faults = FaultSet::default();

    for fault in &written.faults {
        let Some(row) = Fault::named(&fault.value) else {
            let message = format!("`{}` is not a fault", fault.value);
            let all = FAULTS.map(|row| format!("`{}`", row.name)).join(", ");
            let remedy = match Fault::meant(&fault.value) {
                Some(meant) => {
                    let help = format!("write \"{}\"; the faults are {all}", meant.name);
                    Help::from(help).instead(&fault.value, meant.name)
                }
                None => suggest::remedy(&fault.value, FAULTS.map(|row| row.name)),
            };
            reader.mistake(&fault.place, message, remedy);
            continue;
        };

        if let Some(mistake) = clicks::impossible(row.fault, program, &fault.place) {
            reader.report(mistake);
            continue;
        }

        faults.add(row.fault);
        // Readers who may cut an actor off may also reconnect it.
        if row.undone_by == Some(Fault::Heal) {
            faults.add(Fault::Heal);
        }
    }
    faults
}

/// The timing of each run.
pub(super) fn timings(written: &WrittenPlay, reader: &Reader) -> Vec<Timing> {
    if let Some(extra) = written.seeds.get(SEEDS_MAX) {
        let message = format!("more than {SEEDS_MAX} seeds");
        reader.mistake(&extra.place, message, "keep only the interesting ones");
    }

    let seeds = written.seeds.iter().take(SEEDS_MAX);
    let mut timings: Vec<Timing> = seeds.map(|seed| Timing::drawn(seed.value)).collect();
    if timings.is_empty() {
        timings.push(Timing::drawn(1));
    }
    timings
}

/// The register that may be revealed, and its actor.
pub(super) fn reveal(
    written: &WrittenPlay,
    rules: Rules<'_>,
    reader: &Reader,
) -> Option<(ActorId, usize)> {
    let reveal = written.reveal.as_ref()?;
    let Some((who, register)) = reveal.value.split_once(": ") else {
        let message = format!("`{}` does not name an actor and a register", reveal.value);
        let help = "write both, like \"proposer 1: phase\"";
        return reader.mistake(&reveal.place, message, help).none();
    };

    let actor = clicks::actor(who, reveal, rules, reader)?;
    let registers = &rules.program.roles[rules.cluster.role(actor)].registers;
    let at = registers.iter().position(|known| known.name == register);

    if at.is_none() {
        let names = registers.iter().map(|known| known.name.as_str());
        let message = format!("{who} has no register `{register}`");
        reader.mistake(&reveal.place, message, suggest::remedy(register, names));
    }

    Some((actor, at?))
}

/// The run that the build has to find, if any.
pub(super) fn find(written: &WrittenPlay, program: &Program, reader: &Reader) -> Option<Find> {
    let is_dare = written.dare.is_some();

    if let (Some(dare), Some(find)) = (&written.dare, &written.find) {
        let message = "a scene cannot both dare its readers to do something and show how";
        let help = "remove `find`: readers can ask how it is done";
        let twice = Diagnostic::mistake(find.place.clone(), message)
            .also(dare.place.clone(), "what they are dared to do");
        reader.report(twice.help(help));
    }

    if let Some(never) = written.never.as_ref().filter(|_| !is_dare) {
        let message = "`never` is what a page says if readers cannot do what it dares them to do";
        let help = "add `dare`, or remove `never`";
        reader.mistake(&never.place, message, help);
    }

    let name = written.dare.as_ref().or(written.find.as_ref());
    let name = name.filter(|name| !name.value.is_empty())?;

    // What `find` asks for can follow a story.
    let told = written
        .story
        .first()
        .map(|beat| &beat.say.place)
        .filter(|_| is_dare);

    if let Some(click) = written.demo.first().map(|click| &click.place).or(told) {
        let key = if is_dare { "dare" } else { "find" };
        let message = format!("a scene cannot have both `{key}` and a run of its own");
        let mistake =
            Diagnostic::mistake(click.clone(), message).also(name.place.clone(), "asked for here");
        reader.report(mistake.help("remove one of them"));
    }

    let claims = program.numbered_claims().filter(|(_, it)| {
        // Readers cannot see for themselves that something is no longer possible.
        let can_be_seen = !is_dare || it.kind != ClaimKind::Possible;
        can_be_seen && it.kind.decided_by() != DecidedBy::Nothing
    });

    let Some((claim, _)) = claims.clone().find(|(_, claim)| claim.name == name.value) else {
        let protocol = &written.protocol.value;
        let message = format!("`{protocol}` has no goal or invariant `{}`", name.value);
        let remedy = suggest::remedy(&name.value, claims.map(|(_, claim)| claim.name.as_str()));
        return reader.mistake(&name.place, message, remedy).none();
    };

    Some(Find {
        claim,
        name: name.value.clone(),
        place: name.place.clone(),
        is_dare,
    })
}

/// The registers that a table shows: each as its role and its place there.
pub(super) fn values(
    written: &[Placed<String>],
    program: &Program,
    reader: &Reader,
) -> Vec<(usize, usize)> {
    let known = |role: &Role, name: &str| role.registers.iter().position(|it| it.name == name);
    let mut values = Vec::new();

    for name in written {
        let found = program
            .roles
            .iter()
            .enumerate()
            .filter_map(|(at, role)| Some((at, known(role, &name.value)?)));
        let before = values.len();
        values.extend(found);
        if values.len() == before {
            let message = format!("nobody has a register `{}`", name.value);
            let all = program.roles.iter().flat_map(|role| &role.registers);
            let help = suggest::remedy(&name.value, all.map(|register| register.name.as_str()));
            reader.mistake(&name.place, message, help);
        }
    }
    values
}
