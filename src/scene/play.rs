//! A scene that plays: its protocol and cast, its story, and the results of searches.

use crate::diagnostic::Place;
use crate::protocol::claim::ClaimKind;
use crate::protocol::cluster::Cluster;
use crate::protocol::program::{Claim, Expr, Function, Program};
use crate::protocol::value::ActorId;
use crate::protocol::visit;
use crate::scene::Scene;
use crate::scene::answer::Answer;
use crate::scene::cast::{Actor, Cast};
use crate::scene::controls::Controls;
use crate::scene::written::{Find, SearchBudget};
use crate::simulation::fault::{Fault, FaultSet};
use crate::simulation::settle::Drive;
use crate::simulation::timeline::{Click, Stage};
use crate::simulation::timing::Timing;
use crate::simulation::world::{Network, Rules, Step, World};
use crate::story::Story;
use crate::table::keyed::Placed;
use crate::words::{Words, capitalized};
use std::collections::BTreeMap;
use std::sync::Arc;

/// All protocols of a deck, by name. A protocol with mistakes is `None`.
pub type Protocols = BTreeMap<String, Option<Arc<Program>>>;

/// What a scene plays.
#[derive(Debug)]
pub struct Play {
    /// The name of the protocol.
    pub protocol: String,
    /// Where the scene names it.
    pub place: Place,
    /// What the protocol says to its readers, as HTML.
    pub about: String,
    /// The words of its page, in the deck's language.
    pub words: Arc<Words>,
    /// The protocol as written, with all its lines.
    pub whole: Arc<Program>,
    /// The protocol, without the lines that the scene leaves out.
    pub program: Arc<Program>,
    /// The labels of these lines.
    pub without: Vec<String>,
    /// The labels of the lines that are `off` in the protocol and that the scene puts in.
    pub with: Vec<String>,
    /// What a reader has changed, if this is a variant of another scene: the label of a line, or
    /// [the numbers](crate::scene::numbers).
    pub changed: Option<String>,
    /// The labels of the lines that the scene changes and that readers may change back.
    pub returnable: Vec<String>,
    /// The protocol with all lines that readers may put in.
    pub switched: Arc<Program>,
    /// The cast.
    pub cluster: Cluster,
    /// What makes actors act.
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
    /// What a search is to find, and then becomes the story or its end.
    pub find: Option<Find>,
    /// The steps of each beat that the author tells before the run that a search is to find.
    pub told: Vec<Vec<Step>>,
    /// How much is searched.
    pub budget: SearchBudget,
    /// The word before the outcomes of runs, if they are to be listed.
    pub endings: Option<String>,
    /// The answers that readers can choose from before the story.
    pub answers: Vec<Answer>,
    /// The controls around the picture.
    pub controls: Controls,
    /// The story of the slide: the author's, a demo, or a run that a search has found.
    pub story: Story,
    /// What searches have found out. Empty before them.
    pub findings: Findings,
    /// The same scene with one more line changed, for each line that readers may strike out or, if
    /// it is `off`, put in.
    pub switches: Vec<Play>,
    /// The numbers that readers may change …
    pub numbers: Vec<Number>,
    /// … and the same scene with each combination of them, which may have another picture.
    pub turned: Vec<Scene>,
}

/// A number that readers may change: how many actors a role has, or a limit of the protocol.
#[derive(Clone, Debug)]
pub struct Number {
    /// The role or the limit, and where the scene names it here.
    pub name: Placed<String>,
    /// What readers call it.
    pub shown: String,
    /// The values from which they choose.
    pub values: Vec<u32>,
    /// The one with which the slide opens.
    pub now: u32,
}

/// What searches have found out about everything that readers can do.
#[derive(Debug, Default)]
pub struct Findings {
    /// How runs end, and how often.
    pub outcomes: BTreeMap<String, u64>,
    /// A run for some of these outcomes, as written by [`crate::scene::link`].
    pub endings: BTreeMap<String, String>,
    /// If readers are dared to do something: how that can be done.
    pub dare: Option<Dare>,
    /// In a variant: what is broken after the change, in words, or how much was searched in vain …
    pub broken: String,
    /// … and whether nothing is.
    pub holds: bool,
    /// Whether that is an invariant of states. Then steps are no longer judged.
    pub is_of_states: bool,
}

impl Findings {
    /// What is broken after a change, or how much was searched in vain, as a sentence with a sign.
    /// Empty before the search.
    pub fn sentence(&self) -> String {
        let sign = if self.holds { "✓" } else { "✕" };
        if self.broken.is_empty() {
            return String::new();
        }
        capitalized(&format!("{sign} {}.", self.broken))
    }
}

/// What the search for a shortest run has found.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Dare {
    /// A shortest run, one click for each move. `None` if no run does it.
    pub run: Option<Vec<Click>>,
    /// The number of states that were tried.
    pub states: u64,
    /// Whether these are all.
    pub complete: bool,
}

impl Play {
    /// Whether it plays its protocol as that is meant: no line is left out, and none is put in.
    pub fn is_whole(&self) -> bool {
        self.without.is_empty() && self.with.is_empty()
    }

    /// Whether the scene lacks the lines with this label.
    pub fn lacks(&self, label: &String) -> bool {
        self.without.contains(label) || self.is_off(label) && !self.with.contains(label)
    }

    /// Whether the protocol has the lines with this label only in some scenes.
    pub fn is_off(&self, label: &str) -> bool {
        let id = self.whole.label(label);
        id.is_some_and(|id| self.whole.off.contains(&id))
    }

    /// The protocol and the cast.
    pub fn rules(&self) -> Rules<'_> {
        Rules {
            program: &self.program,
            cluster: &self.cluster,
        }
    }

    /// What all runs with this timing have in common.
    pub fn stage(&self, timing: usize) -> Stage<'_> {
        Stage {
            rules: self.rules(),
            drive: self.drive,
            opening: &self.opening,
            timing: &self.timings[timing],
            has_waits: true,
            told: None,
            is_varied: timing > 0,
        }
    }

    /// The world at the end of what the author tells before a search, or else at the opening.
    pub fn told_world(&self) -> World {
        let mut world = self.opening.clone();
        for step in self.told.iter().flatten() {
            let played = world.apply(self.rules(), *step);
            played.expect("the story has been played before");
        }
        world
    }

    /// The world in which searches begin. An actor that is isolated there can be healed, so it is
    /// connected here; searches take into account that its messages may get lost.
    pub fn searched(&self) -> World {
        let mut world = self.told_world();
        for actor in &mut world.actors {
            actor.network = Network::Connected;
        }
        world
    }

    /// The judgments in the picture. Those that use `alive(a)` appear only if readers may crash
    /// actors.
    pub fn judges(&self) -> impl Iterator<Item = (&Claim, &str, &str)> {
        self.program.claims.iter().filter_map(|claim| {
            let ClaimKind::Judge { yes, no } = &claim.kind else {
                return None;
            };

            let mut asks_for_life = false;
            visit::expressions(&claim.condition.body, &mut |expr| {
                asks_for_life |= matches!(expr, Expr::Function(Function::Alive, _));
            });
            let is_shown = self.faults.has(Fault::Kill) || !asks_for_life;
            is_shown.then_some((claim, yes.as_str(), no.as_str()))
        })
    }

    /// The actor of a cast with this number in the run.
    pub fn actor(&self, cast: &Cast, id: ActorId) -> Option<Actor> {
        let role = cast.role(&self.program.roles[self.cluster.role(id)].name)?;
        Some(Actor {
            role,
            number: self.cluster.number(id),
        })
    }

    /// Returns each text that the author has written in Markdown, with its HTML.
    pub fn rendered_texts(&self) -> impl Iterator<Item = (&Placed<String>, &str)> {
        let beats = self.story.beats.iter();
        let beats = beats.filter_map(|beat| Some((beat.say.as_ref()?, beat.html.as_str())));
        let answers = self.answers.iter();
        let answers = answers.map(|answer| (&answer.say, answer.html.as_str()));
        let controls = self.controls.texts_by_key().into_iter();
        let controls = controls.flat_map(|(_, texts)| texts);
        let controls = controls.map(|text| (&text.source, text.html.as_str()));
        beats.chain(answers).chain(controls)
    }

    /// The labels of the lines that readers may strike out or put in.
    pub fn switchable(&self) -> impl Iterator<Item = &String> {
        let changed = self
            .switches
            .iter()
            .filter_map(|variant| variant.changed.as_ref());
        changed.chain(&self.returnable)
    }

    /// What all runs with this timing have in common, until a reader leaves the story of the slide.
    pub fn told_stage(&self, timing: usize) -> Stage<'_> {
        Stage {
            told: Some(&self.story.times),
            ..self.stage(timing)
        }
    }
}
