//! A [`Play`] is the part of a scene that can be run: a protocol, a cast, an opening and a story.
//!
//! A protocol alone does not determine a run. It does not say how many actors there are, where a
//! slide begins, or what its readers may do. The story, the model checker and the page all have to
//! agree on those things, so they all ask the same `Play`.
//!
//! # Example
//!
//! This is the scene `prepare` of `content/scenes.toml`, shortened:
//!
//! ```toml
//! protocol = "paxos"
//! cast     = { client = 1, proposer = 1, acceptor = 1, learner = 1 }
//! start    = ["client 1"]
//! story    = [{ say = "The proposer has asked the acceptor to prepare …", do = "proposer 1" }]
//! ```
//!
//! The scene leaves out no line, so its [`Switches`] run Paxos as it is written, on a [`Cluster`]
//! of four actors. Its [`Opening`] is the world (the state of all actors and messages) after one
//! click on the client. Its [`Story`] has a *beat* for each sentence. Here it has one, in which
//! the proposer sends `prepare`. Its [`SearchSettings`] ask for no particular run,
//! so the model checker only confirms that readers cannot break a claim of Paxos.
//!
//! To simulate the scene, pass [`Play::run_config`] to [`simulation::timeline::play_run`]. To
//! search it, apply [`Play::rules`] from [`Play::search_start_world`] onwards.
//!
//! # Invariants
//!
//! - The opening has a state for each actor of the cast.
//! - There is at least one timing. The story uses the first.
//! - If the scene asks for a run, the claim that it names exists in the program.
//!
//! # Where to read on
//!
//! `parse/setup.rs` builds a play from the keys of a scene. In this folder, `narration.rs` gives
//! it its story, and `variants.rs` derives other plays from it. [`verdict`] judges its runs, and
//! [`link`] writes them as text. Other packages cannot change a play.

mod deciding_values;
pub mod homework;
pub mod link;
mod narration;
mod opening;
mod search;
mod switches;
mod variants;
pub mod verdict;

pub use opening::Opening;
pub(crate) use opening::initial_world;
pub use search::{RunQuery, SearchBudget, SearchSettings};
pub(crate) use switches::LineChanges;
pub use switches::Switches;

use crate::answer::Answer;
use crate::controls::Controls;
use crate::play::homework::Homework;
use crate::roster::Roster;
use diagnostic::Span;
use protocol::claim::ClaimKind;
use protocol::cluster::Cluster;
use protocol::program::{Claim, MessageId, Program, RoleId};
use protocol::visit;
use simulation::fault::{Fault, FaultSet};
use simulation::settle::Drive;
use simulation::timeline::{RunConfig, StorySchedule, Timeline};
use simulation::timing::Timing;
use simulation::world::{Connectivity, Rules, Step, World};
use std::collections::BTreeMap;
use std::sync::Arc;
use story::Story;
use table::toml_reader::Spanned;
use words::Words;

/// All protocols of a deck, by name. A protocol with errors is `None`.
pub type Protocols = BTreeMap<String, Option<Arc<Program>>>;

/// The name of the protocol that is written for a story without one. No file has this name.
pub(crate) const SCRIPTED_PROTOCOL: &str = "";

/// The part of a scene that can be played: a protocol with a cast, an opening state and a story.
#[derive(Clone, Debug)]
pub struct Play {
    /// The name of the protocol, as the scene writes it.
    protocol: Spanned<String>,
    words: Arc<Words>,
    switches: Switches,
    cluster: Cluster,
    roster: Roster,
    opening: Opening,
    interaction: Interaction,
    search: SearchSettings,

    // These are set by `narration.rs`.
    story: Story,
    /// The steps of each beat that the author has written, if a search is to continue from them.
    scripted_steps: Vec<Vec<Step>>,
    /// Whether a `never` claim, which is about a step and not a state, can end a run.
    judges_steps: bool,

    // These are set by `variants.rs`.
    variant_label: Option<String>,
    numbers: Vec<AdjustableNumber>,
}

/// The arguments of [`Play::new`].
pub(crate) struct PlayParts {
    pub protocol: Spanned<String>,
    pub words: Arc<Words>,
    pub switches: Switches,
    pub cluster: Cluster,
    pub roster: Roster,
    pub opening: Opening,
    /// The run that has led to the opening.
    pub opening_run: Timeline,
    pub interaction: Interaction,
    pub search: SearchSettings,
}

/// What readers may do on the slide. The methods of [`Play`] with the same names explain each part.
#[derive(Clone, Debug)]
pub(crate) struct Interaction {
    pub drive: Drive,
    pub faults: FaultSet,
    pub timings: Vec<Timing>,
    pub answers: Vec<Answer>,
    pub controls: Controls,
}

/// A number that readers may change: how many actors a role has, or a limit of the protocol.
#[derive(Clone, Debug)]
pub struct AdjustableNumber {
    /// The name of the role or the limit in the key `numbers`.
    pub name: Spanned<String>,
    /// Its label for readers.
    pub label: String,
    /// The values from which they choose, in ascending order.
    pub values: Vec<u32>,
    /// The value with which the slide opens.
    pub initial: u32,
}

impl Play {
    /// Creates a play with an empty story, which stays at the opening.
    pub(crate) fn new(parts: PlayParts) -> Play {
        let play = Play {
            protocol: parts.protocol,
            words: parts.words,
            switches: parts.switches,
            cluster: parts.cluster,
            roster: parts.roster,
            opening: parts.opening,
            interaction: parts.interaction,
            search: parts.search,
            story: Story {
                beats: Vec::new(),
                schedule: StorySchedule::default(),
                run: parts.opening_run,
                verdict: None,
                liveness_verdict: None,
            },
            scripted_steps: Vec::new(),
            judges_steps: true,
            variant_label: None,
            numbers: Vec::new(),
        };
        play.assert_invariants();
        play
    }

    fn assert_invariants(&self) {
        assert_eq!(
            self.opening.world().actors.len(),
            usize::from(self.cluster.actor_count()),
            "the opening belongs to another cast"
        );
        assert!(!self.timings().is_empty(), "a play needs a timing");
        if let Some(query) = self.search.query() {
            let n_claims = self.program().claims.len();
            assert!(query.claim.0 < n_claims, "the requested claim is missing");
        }
    }

    /// The name of the protocol.
    pub fn protocol(&self) -> &str {
        &self.protocol.value
    }

    /// The place where the scene names its protocol. Errors in the scene's runs point there.
    pub fn span(&self) -> &Span {
        &self.protocol.span
    }

    /// Whether the author has written only a story. Its protocol is then never shown or searched.
    pub fn is_scripted(&self) -> bool {
        self.protocol() == SCRIPTED_PROTOCOL
    }

    /// The built-in texts of the page, in the deck's language.
    pub fn words(&self) -> &Arc<Words> {
        &self.words
    }

    /// The protocol as this scene runs it, without the lines that it leaves out.
    pub fn program(&self) -> &Arc<Program> {
        self.switches.active()
    }

    /// The lines that the scene leaves out or puts in, and those that readers may switch.
    pub fn switches(&self) -> &Switches {
        &self.switches
    }

    /// The actors of each role, and the values of the protocol's limits.
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// The same actors as pictures know them.
    pub fn roster(&self) -> &Roster {
        &self.roster
    }

    /// The state in which the slide opens.
    pub fn opening(&self) -> &Opening {
        &self.opening
    }

    /// The story of the slide: the author's, a demo, or a run that a search has found.
    pub fn story(&self) -> &Story {
        &self.story
    }
}

/// Running and searching.
impl Play {
    /// Returns the protocol together with the cast.
    pub fn rules(&self) -> Rules<'_> {
        Rules {
            program: self.program(),
            cluster: &self.cluster,
        }
    }

    /// Returns the configuration of runs with one of the scene's timings.
    pub fn run_config(&self, timing_index: usize) -> RunConfig<'_> {
        RunConfig {
            rules: self.rules(),
            drive: self.drive(),
            opening: self.opening.world(),
            timing: &self.timings()[timing_index],
            has_timers: true,
            story: None,
            // The first timing is that of the story, which must always begin in the same way.
            randomizes_initial_values: timing_index > 0,
        }
    }

    /// Returns the configuration of a run that follows the story until the reader leaves it.
    pub(crate) fn story_run_config(&self, timing_index: usize) -> RunConfig<'_> {
        RunConfig {
            story: Some(&self.story.schedule),
            ..self.run_config(timing_index)
        }
    }

    /// What the scene asks of the model checker.
    pub fn search(&self) -> &SearchSettings {
        &self.search
    }

    /// The claim that the key `find` or `dare` names.
    pub fn requested_claim(&self) -> Option<&Claim> {
        let query = self.search.query()?;
        Some(&self.program().claims[query.claim])
    }

    /// Whether a search continues the author's story, instead of starting at the opening.
    pub(crate) fn search_continues_story(&self) -> bool {
        !self.scripted_steps.is_empty()
    }

    /// Returns the world after the author's story if a search continues it, or else the opening.
    pub(crate) fn world_after_script(&self) -> World {
        let mut world = self.opening.world().clone();
        for step in self.scripted_steps.iter().flatten() {
            let played = world.apply(self.rules(), *step);
            played.expect("the story has been played before");
        }
        world
    }

    /// Returns the world at the end of the story.
    pub fn world_after_story(&self) -> World {
        let mut world = self.opening().world().clone();
        for event in self.story().events() {
            // This cannot fail: the same steps have been applied when the story was built.
            let _ = world.apply(self.rules(), event.step);
        }
        world
    }

    /// Returns the world in which searches begin. An actor that is isolated there can be healed, so
    /// it is connected here; searches take into account that its messages may get lost.
    pub fn search_start_world(&self) -> World {
        let mut world = self.world_after_script();
        for actor in &mut world.actors {
            actor.network = Connectivity::Connected;
        }
        world
    }
}

/// What readers see and may do.
impl Play {
    /// Whether actors act on clicks or by themselves, and who delivers messages.
    pub fn drive(&self) -> Drive {
        self.interaction.drive
    }

    /// Whether the message with this index arrives at once, although readers deliver the others.
    pub fn delivers_instantly(&self, message_index: usize) -> bool {
        let index = u8::try_from(message_index).expect("a protocol has fewer messages");
        self.drive().delivers_instantly(MessageId(index))
    }

    /// The faults that readers may cause.
    pub fn faults(&self) -> FaultSet {
        self.interaction.faults
    }

    /// The delays of messages for each seed. The button "another run" goes through these in turn.
    pub fn timings(&self) -> &[Timing] {
        &self.interaction.timings
    }

    /// The buttons and panels around the picture.
    pub fn controls(&self) -> &Controls {
        &self.interaction.controls
    }

    /// The answers from which readers guess what will happen, in the author's order.
    pub fn answers(&self) -> &[Answer] {
        &self.interaction.answers
    }

    /// Returns the Markdown of its answers and its controls.
    pub(crate) fn answer_and_control_texts(&self) -> impl Iterator<Item = &Spanned<String>> {
        let controls = self.controls().texts_by_key().into_iter();
        let answers = self.answers().iter().map(|answer| &answer.say);
        answers.chain(controls.flat_map(|(_, texts)| texts))
    }

    /// The numbers that readers may change.
    pub fn numbers(&self) -> &[AdjustableNumber] {
        &self.numbers
    }

    /// The task that students hand in, if the scene is homework.
    pub fn homework(&self) -> Option<&Homework> {
        self.search.homework()
    }

    /// Returns the `judge` claims that the picture shows, each with its texts for true and for
    /// false. Those that use `alive(a)` appear only if readers may crash actors.
    pub fn displayed_judge_claims(&self) -> impl Iterator<Item = (&Claim, &str, &str)> {
        self.program().claims.iter().filter_map(|claim| {
            let ClaimKind::Judge { yes, no } = &claim.kind else {
                return None;
            };

            let mut uses_alive = false;
            visit::walk_expressions(&claim.condition.body, &mut |expr| {
                uses_alive |= expr.queries_alive_status();
            });
            let has_text = !yes.is_empty() || !no.is_empty();
            let is_shown = has_text && (self.faults().contains(Fault::Kill) || !uses_alive);
            is_shown.then_some((claim, yes.as_str(), no.as_str()))
        })
    }

    /// Makes the scene homework with these versions. It must be a dare.
    pub(crate) fn assign_homework(&mut self, homework: Homework) {
        self.search.assign_homework(homework);
    }

    /// Takes all faults away from readers. A protocol that was generated from a story has no rules
    /// for anything else, so they cannot even undo the faults of that story.
    pub(crate) fn forbid_faults(&mut self) {
        self.interaction.faults = FaultSet::default();
    }

    /// Adds the register with this name to the table of values, if the role has one.
    pub(crate) fn list_in_value_table(&mut self, role: RoleId, name: &str) {
        let registers = &self.program().roles[role].registers;
        let Some(index) = registers.iter().position(|register| register.name == name) else {
            return;
        };
        let entry = (usize::from(role.0), index);
        let table = &mut self.interaction.controls.values;
        if !table.contains(&entry) {
            table.push(entry);
        }
    }
}
