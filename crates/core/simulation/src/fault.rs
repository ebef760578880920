//! The faults that can happen in a run: one table with everything that scenes, links, stories and
//! pages need to know about a fault.
//!
//! The effect of a fault is defined in [`World::apply`](crate::world::World::apply)
//! and, for pages, in `web/player/simulation/world.js`.

use serde::Serialize;

/// A fault injected from outside the protocol, or its repair.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Fault {
    /// An actor crashes: it loses its inbox and every register that is not durable.
    Kill,
    /// A crashed actor restarts.
    Restart,
    /// All channels of an actor are cut.
    Isolate,
    /// The network splits: within the service, the actor can exchange messages only with others
    /// that are split off.
    Split,
    /// An actor that was isolated or split off is connected again.
    Heal,
    /// A message in flight gets lost.
    Drop,
    /// A message in flight is sent a second time.
    Duplicate,
    /// A message in flight waits until somebody delivers it.
    Hold,
}

/// The kind of thing that a fault affects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultTarget {
    /// An actor of the service.
    Actor,
    /// A message in flight.
    Message,
}

/// A row of the table of faults.
#[derive(Clone, Copy, Debug)]
pub struct FaultInfo {
    /// The fault.
    pub fault: Fault,
    /// Its name in scenes, and the word on its button in `templates/words`.
    pub name: &'static str,
    /// Other names that authors try. A final `s` is stripped before the lookup, hence stems such as
    /// `crashe`.
    pub synonyms: &'static [&'static str],
    /// Its letter in links.
    pub letter: char,
    /// The kind of thing that it affects.
    pub target: FaultTarget,
    /// The word in `templates/words` for the sentence that reports it in a run.
    pub sentence: &'static str,
    /// The fault that undoes it.
    pub undone_by: Option<Fault>,
}

/// Every fault, in the order in which a page offers them.
pub const FAULTS: [FaultInfo; 8] = [
    FaultInfo {
        fault: Fault::Kill,
        name: "kill",
        synonyms: &["crash", "crashe", "stop", "fail"],
        letter: 'k',
        target: FaultTarget::Actor,
        sentence: "crashes",
        undone_by: Some(Fault::Restart),
    },
    FaultInfo {
        fault: Fault::Restart,
        name: "restart",
        synonyms: &["recover", "revive", "start", "reboot"],
        letter: 'r',
        target: FaultTarget::Actor,
        sentence: "is_back",
        undone_by: None,
    },
    FaultInfo {
        fault: Fault::Drop,
        name: "drop",
        synonyms: &["lose", "los", "losse", "discard"],
        letter: 'x',
        target: FaultTarget::Message,
        sentence: "gets_lost",
        undone_by: None,
    },
    FaultInfo {
        fault: Fault::Duplicate,
        name: "duplicate",
        synonyms: &["copy", "copie", "repeat", "resend", "replay"],
        letter: 'c',
        target: FaultTarget::Message,
        sentence: "sent_twice",
        undone_by: None,
    },
    FaultInfo {
        fault: Fault::Hold,
        name: "hold",
        synonyms: &["delay", "postpone", "keep", "wait"],
        letter: 'w',
        target: FaultTarget::Message,
        sentence: "is_held",
        undone_by: None,
    },
    FaultInfo {
        fault: Fault::Isolate,
        name: "isolate",
        synonyms: &["disconnect", "cut"],
        letter: 'i',
        target: FaultTarget::Actor,
        sentence: "is_isolated",
        undone_by: Some(Fault::Heal),
    },
    FaultInfo {
        fault: Fault::Split,
        name: "split",
        synonyms: &["partition", "separate"],
        letter: 's',
        target: FaultTarget::Actor,
        sentence: "is_split_off",
        undone_by: Some(Fault::Heal),
    },
    FaultInfo {
        fault: Fault::Heal,
        name: "heal",
        synonyms: &["reconnect", "connect", "rejoin"],
        letter: 'h',
        target: FaultTarget::Actor,
        sentence: "is_healed",
        undone_by: None,
    },
];

impl Fault {
    /// Returns this fault's row of the table.
    pub fn info(self) -> &'static FaultInfo {
        FAULTS
            .iter()
            .find(|row| row.fault == self)
            .expect("every fault has a row")
    }

    /// Looks up a fault by its name in scenes.
    pub fn find_by_name(name: &str) -> Option<&'static FaultInfo> {
        FAULTS.iter().find(|row| row.name == name)
    }

    /// Looks up a fault by a synonym, to suggest the right name.
    pub fn find_by_synonym(word: &str) -> Option<&'static FaultInfo> {
        let word = word.trim_end_matches('s');
        FAULTS.iter().find(|row| row.synonyms.contains(&word))
    }
}

/// A set of faults, such as those that readers of a scene may cause.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct FaultSet(u16);

impl FaultSet {
    /// Whether it contains a fault.
    pub fn contains(self, fault: Fault) -> bool {
        self.0 >> fault as u16 & 1 == 1
    }

    /// Adds a fault.
    pub fn insert(&mut self, fault: Fault) {
        self.0 |= 1 << fault as u16;
    }
}
