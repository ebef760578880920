//! A scene that plays: its protocol and cast, the state in which it opens, and a story.

use crate::answer::Answer;
use crate::cast::{Actor, Cast};
use crate::controls::Controls;
use crate::homework::task::Homework;
use crate::parse::options::{RunQuery, SearchBudget};
use diagnostic::Span;
use protocol::claim::ClaimKind;
use protocol::cluster::Cluster;
use protocol::program::{Claim, MessageId, Program};
use protocol::value::ActorId;
use protocol::visit;
use simulation::fault::{Fault, FaultSet};
use simulation::settle::Drive;
use simulation::timeline::{Click, RunConfig};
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
pub const SCRIPTED_PROTOCOL: &str = "";

/// The part of a scene that can be played: a protocol with a cast, an opening state and a story.
#[derive(Clone, Debug)]
pub struct Play {
    /// The name of the protocol.
    pub protocol: String,
    /// The span of that name in the scene.
    pub span: Span,
    /// The words of its page, in the deck's language.
    pub words: Arc<Words>,
    /// The protocol as it was compiled, before the scene has hidden any of its registers.
    pub compiled_program: Arc<Program>,
    /// The protocol as written, with all its lines.
    pub full_program: Arc<Program>,
    /// The protocol, without the lines that the scene leaves out.
    pub program: Arc<Program>,
    /// The labels of these lines.
    pub without: Vec<String>,
    /// The labels of the lines that are `off` in the protocol and that the scene puts in.
    pub with: Vec<String>,
    /// If this is a variant of another scene, its label in links: the label of the switched line,
    /// or `N` followed by the chosen numbers.
    pub variant_label: Option<String>,
    /// The labels of the lines that readers may switch, and that have a variant.
    pub variant_labels: Vec<String>,
    /// The labels in `without` and `with` that readers may switch back. That restores the protocol,
    /// so they need no variant.
    pub restorable_labels: Vec<String>,
    /// The protocol that the page gets: with all lines that readers may put in.
    pub switchable_program: Arc<Program>,
    /// The cast.
    pub cluster: Cluster,
    /// Whether actors act on clicks or by themselves, and who delivers messages.
    pub drive: Drive,
    /// The faults that readers may cause.
    pub faults: FaultSet,
    /// The actors that are down before anything happens.
    pub dead: Vec<ActorId>,
    /// The clicks before the slide opens.
    pub start: Vec<Click>,
    /// The world in which the slide opens.
    pub opening: World,
    /// The timing of each run; "another run" goes through these in turn.
    pub timings: Vec<Timing>,
    /// The run to search for. It becomes the story or its end, unless it is a dare.
    pub find: Option<RunQuery>,
    /// The versions of its dare, if that is homework.
    pub homework: Option<Homework>,
    /// If a `find` continues the author's story: the steps of each beat of that story.
    pub scripted_steps: Vec<Vec<Step>>,
    /// The bounds of its searches.
    pub budget: SearchBudget,
    /// The word before the outcomes of runs, if they are to be listed.
    pub endings: Option<String>,
    /// The answers of its guess, as they are written.
    pub answers: Vec<Answer>,
    /// The controls around the picture.
    pub controls: Controls,
    /// The story of the slide: the author's, a demo, or a run that a search has found.
    pub story: Story,
    /// Whether its runs are judged by the claims about steps, too. They are not if a search has
    /// found a run that breaks an invariant of states, so that they cannot end that run early.
    pub judges_steps: bool,
    /// The numbers that readers may change.
    pub numbers: Vec<AdjustableNumber>,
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
    /// Whether the author has written only a story. Its protocol is then never shown or searched.
    pub fn is_scripted(&self) -> bool {
        self.protocol == SCRIPTED_PROTOCOL
    }

    /// Whether the protocol is unmodified: no line is left out, and none is put in.
    pub fn is_protocol_unmodified(&self) -> bool {
        self.without.is_empty() && self.with.is_empty()
    }

    /// Whether the scene lacks the lines with this label.
    pub fn omits_labelled_lines(&self, label: &String) -> bool {
        self.without.contains(label)
            || self.is_label_off_by_default(label) && !self.with.contains(label)
    }

    /// Whether the protocol marks this label as `off`, so that only scenes `with` it have its
    /// lines.
    pub fn is_label_off_by_default(&self, label: &str) -> bool {
        let id = self.full_program.find_label(label);
        id.is_some_and(|id| self.full_program.off_labels.contains(&id))
    }

    /// Whether the message with this index arrives at once, although readers deliver the others.
    pub fn delivers_instantly(&self, message_index: usize) -> bool {
        let index = u8::try_from(message_index).expect("a protocol has fewer messages");
        self.drive.delivers_instantly(MessageId(index))
    }

    /// Returns the protocol together with the cast.
    pub fn rules(&self) -> Rules<'_> {
        Rules {
            program: &self.program,
            cluster: &self.cluster,
        }
    }

    /// Returns the configuration of runs with one of the scene's timings.
    pub fn run_config(&self, timing_index: usize) -> RunConfig<'_> {
        RunConfig {
            rules: self.rules(),
            drive: self.drive,
            opening: &self.opening,
            timing: &self.timings[timing_index],
            has_timers: true,
            story: None,
            randomizes_initial_values: timing_index > 0,
        }
    }

    /// Returns the world after the scripted steps, which is the opening if there are none.
    pub fn world_after_script(&self) -> World {
        let mut world = self.opening.clone();
        for step in self.scripted_steps.iter().flatten() {
            let played = world.apply(self.rules(), *step);
            played.expect("the story has been played before");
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

    /// Returns the `judge` claims that the picture shows, each with its texts for true and for
    /// false. Those that use `alive(a)` appear only if readers may crash actors.
    pub fn displayed_judge_claims(&self) -> impl Iterator<Item = (&Claim, &str, &str)> {
        self.program.claims.iter().filter_map(|claim| {
            let ClaimKind::Judge { yes, no } = &claim.kind else {
                return None;
            };

            let mut uses_alive = false;
            visit::walk_expressions(&claim.condition.body, &mut |expr| {
                uses_alive |= expr.queries_alive_status();
            });
            let has_text = !yes.is_empty() || !no.is_empty();
            let is_shown = has_text && (self.faults.contains(Fault::Kill) || !uses_alive);
            is_shown.then_some((claim, yes.as_str(), no.as_str()))
        })
    }

    /// Converts the id of an actor in a run to the same actor in the cast of the picture.
    pub fn actor_id_to_cast_actor(&self, cast: &Cast, id: ActorId) -> Option<Actor> {
        let role = cast.role_index(&self.program.roles[self.cluster.role_of(id)].name)?;
        Some(Actor {
            role,
            number: self.cluster.number_in_role(id),
        })
    }

    /// Returns the Markdown of its answers and its controls.
    pub fn answer_and_control_texts(&self) -> impl Iterator<Item = &Spanned<String>> {
        let controls = self.controls.texts_by_key().into_iter();
        let answers = self.answers.iter().map(|answer| &answer.say);
        answers.chain(controls.flat_map(|(_, texts)| texts))
    }

    /// Returns the labels of the lines that readers may strike out or put in.
    pub fn switchable_labels(&self) -> impl Iterator<Item = &String> {
        self.variant_labels.iter().chain(&self.restorable_labels)
    }

    /// Returns the configuration of a run that follows the story until the reader leaves it.
    pub fn story_run_config(&self, timing_index: usize) -> RunConfig<'_> {
        RunConfig {
            story: Some(&self.story.schedule),
            ..self.run_config(timing_index)
        }
    }
}
