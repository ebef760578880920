//! Tracks which labelled lines of a protocol a scene runs, and which of them readers may switch.
//!
//! A lesson shows why a line is needed by running the protocol without it. Paxos labels two of its
//! lines `@adopt` and `@fence`, so a scene can say:
//!
//! ```toml
//! without  = ["adopt", "fence"]
//! switches = ["adopt"]
//! ```
//!
//! This scene needs the protocol in three forms. Its story and its searches run the
//! [active](Switches::active) program, which lacks both lines. Its page gets the
//! [switchable](Switches::switchable) program, which has `@adopt`, because readers may put that
//! line back. The rules beside the picture are printed from the [full](Switches::full) program.

use protocol::ablation;
use protocol::program::{Claim, ClaimId, LabelId, Program};
use std::sync::Arc;

/// The protocol of a scene, with each of its labelled lines switched on or off.
///
/// Roles, rules and registers have the same indices in all of its programs. Every label that
/// readers may switch exists in the protocol.
#[derive(Clone, Debug)]
pub struct Switches {
    compiled: Arc<Program>,
    full: Arc<Program>,
    active: Arc<Program>,
    switchable: Arc<Program>,
    changes: LineChanges,
    /// The labels that readers may switch, and for which the scene has a variant.
    with_variant: Vec<String>,
    /// The labels in `changes` that readers may switch back. That only restores the protocol, so
    /// they need no variant.
    restorable: Vec<String>,
}

/// The labels in the keys `without` and `with`. An invalid scene may list unknown ones, which have
/// no effect.
#[derive(Clone, Debug)]
pub(crate) struct LineChanges {
    /// The lines that the scene leaves out.
    pub removed: Vec<String>,
    /// The lines that are `off` in the protocol, and that the scene puts in.
    pub added: Vec<String>,
}

impl Switches {
    /// Applies `changes` to `full`, which is `compiled` in the words of the deck and the scene.
    /// Readers cannot switch anything yet.
    pub(crate) fn new(compiled: Arc<Program>, full: Arc<Program>, changes: LineChanges) -> Self {
        let mut switches = Switches {
            compiled,
            active: full.clone(),
            switchable: full.clone(),
            full,
            changes,
            with_variant: Vec::new(),
            restorable: Vec::new(),
        };
        switches.active = switches.program_without(|label| switches.omits(label));
        switches.switchable = switches.active.clone();
        switches
    }

    /// The program that the scene runs.
    pub(crate) fn active(&self) -> &Arc<Program> {
        &self.active
    }

    /// The program with all its lines.
    pub fn full(&self) -> &Program {
        &self.full
    }

    /// The program that the page gets, which also has the lines that readers may put in.
    pub fn switchable(&self) -> &Program {
        &self.switchable
    }

    /// The program as it was compiled, before the scene has hidden any of its registers.
    pub(super) fn compiled(&self) -> &Program {
        &self.compiled
    }

    /// The labels in the key `without`.
    pub fn removed(&self) -> &[String] {
        &self.changes.removed
    }

    /// The labels in the key `with`.
    pub fn added(&self) -> &[String] {
        &self.changes.added
    }

    /// Whether the scene neither leaves out a line nor puts one in.
    pub fn is_unmodified(&self) -> bool {
        self.removed().is_empty() && self.added().is_empty()
    }

    /// Whether the scene lists this label in `without` or in `with`.
    pub(crate) fn is_changed(&self, label: &str) -> bool {
        contains(self.removed(), label) || contains(self.added(), label)
    }

    /// Whether the active program lacks the lines with this label.
    pub fn omits(&self, label: &str) -> bool {
        let stays_off = self.is_off_by_default(label) && !contains(self.added(), label);
        stays_off || contains(self.removed(), label)
    }

    /// Whether the protocol marks this label as `off`.
    pub fn is_off_by_default(&self, label: &str) -> bool {
        let id = self.full.find_label(label);
        id.is_some_and(|id| self.full.off_labels.contains(&id))
    }

    /// Returns the labels of the lines that readers may strike out or put in.
    pub fn offered(&self) -> impl Iterator<Item = &String> {
        self.with_variant.iter().chain(&self.restorable)
    }

    /// Whether readers may switch the lines with this label.
    pub fn offers(&self, label: &str) -> bool {
        self.offered().any(|offered| offered == label)
    }

    /// The offered labels that have no variant, because switching them restores the protocol.
    pub fn restorable(&self) -> &[String] {
        &self.restorable
    }

    /// Makes actors handle each message as soon as it arrives.
    pub(crate) fn remove_queues(&mut self) {
        self.assert_nothing_offered();
        self.full = Arc::new(ablation::without_message_queueing(&self.full));
        self.active = Arc::new(ablation::without_message_queueing(&self.active));
        self.switchable = self.active.clone();
    }

    /// Adds a goal that is written in the scene. The full program does not get it, because it is
    /// no part of the protocol's source.
    pub(crate) fn add_goal(&mut self, goal: Claim) {
        self.assert_nothing_offered();
        Arc::make_mut(&mut self.active).claims.push(goal);
        self.switchable = self.active.clone();
    }

    /// Replaces a claim of the active program.
    pub(super) fn replace_claim(&mut self, id: ClaimId, claim: Claim) {
        Arc::make_mut(&mut self.active).claims[id.0] = claim;
    }

    /// Lets readers switch the lines with these labels.
    pub(super) fn offer(&mut self, with_variant: Vec<String>, restorable: Vec<String>) {
        self.assert_nothing_offered();
        for label in with_variant.iter().chain(&restorable) {
            assert!(self.full.find_label(label).is_some(), "no line `@{label}`");
        }
        for label in &restorable {
            assert!(self.is_changed(label), "`@{label}` needs a variant");
        }
        self.with_variant = with_variant;
        self.restorable = restorable;

        // The page can strike out a line by itself, but it can only put in lines that it has.
        if self.offered().any(|label| self.omits(label)) {
            self.switchable =
                self.program_without(|label| self.omits(label) && !self.offers(label));
        }
    }

    /// The switchable program is derived from the others, so they have to be complete first.
    fn assert_nothing_offered(&self) {
        assert_eq!(self.offered().count(), 0, "switches are offered last");
    }

    /// Returns the full program without the lines whose labels match.
    fn program_without(&self, is_omitted: impl Fn(&str) -> bool) -> Arc<Program> {
        let labels = self.full.labels.iter().filter(|label| is_omitted(label));
        let ids: Vec<LabelId> = labels
            .filter_map(|label| self.full.find_label(label))
            .collect();
        if ids.is_empty() {
            return self.full.clone();
        }
        Arc::new(ablation::without_labelled_lines(&self.full, &ids))
    }
}

fn contains(labels: &[String], label: &str) -> bool {
    labels.iter().any(|listed| listed == label)
}
