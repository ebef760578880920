//! The reasons for which a scene keeps the simulator.

use protocol::evaluate::RuntimeError;
use scene::Scene;
use simulation::fault::FaultSet;
use simulation::timeline::LONG_RUN_MESSAGE;
use std::fmt;

/// The most runs of a baked scene, over all its seeds.
pub const RUNS_MAX: usize = 200;
/// The most events in all of the reader's runs together. What runs share counts once. Each adds
/// about 25 bytes to a compressed page, so that many weigh about as much as the simulator.
pub const TOTAL_EVENTS_MAX: usize = 2500;
/// The most events in one of the reader's runs.
pub const EVENTS_MAX: usize = 300;

/// Why a scene cannot be baked. It prints as the end of the sentence "… because …".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "`Display` explains each")]
pub enum Obstacle {
    Game,
    Faults,
    Switches,
    Numbers,
    Diagram,
    Buttons,
    ValueTable,
    Preview,
    Endings,
    Verdict,
    Menu,
    TooManyRuns,
    TooManyEvents,
    LongRun,
    FailingRule,
}

impl Obstacle {
    /// Returns the obstacle that the keys of a scene show, before any run has been tried.
    pub(crate) fn in_keys(scene: &Scene) -> Option<Obstacle> {
        let play = scene.play()?;
        let controls = play.controls();
        let picture = &scene.picture;
        let is_game = play.search().is_dare()
            || play.drive().has_manual_delivery()
            || scene.parsed.exercise().is_some();
        let has_diagram = picture.diagram().is_some() || picture.sequence_diagram().is_some();

        let obstacles = [
            (is_game, Obstacle::Game),
            (play.faults() != FaultSet::default(), Obstacle::Faults),
            (play.switches().offered().count() > 0, Obstacle::Switches),
            (!play.numbers().is_empty(), Obstacle::Numbers),
            (has_diagram, Obstacle::Diagram),
            (!controls.buttons.is_empty(), Obstacle::Buttons),
            (controls.opens_values, Obstacle::ValueTable),
            (picture.options().preview.is_some(), Obstacle::Preview),
            (play.story().verdict.is_some(), Obstacle::Verdict),
            (controls.is_endless, Obstacle::LongRun),
            (play.search().lists_endings(), Obstacle::Endings),
        ];
        let mut obstacles = obstacles.into_iter();
        obstacles.find_map(|(applies, obstacle)| applies.then_some(obstacle))
    }
}

impl From<RuntimeError> for Obstacle {
    fn from(error: RuntimeError) -> Obstacle {
        if error.message.starts_with(LONG_RUN_MESSAGE) {
            Obstacle::LongRun
        } else {
            Obstacle::FailingRule
        }
    }
}

impl fmt::Display for Obstacle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Obstacle::Game => write!(f, "it is a game or an exercise"),
            Obstacle::Faults => write!(f, "readers can cause faults"),
            Obstacle::Switches => write!(f, "readers can switch lines of the protocol"),
            Obstacle::Numbers => write!(f, "readers can change numbers"),
            Obstacle::Diagram => write!(f, "it has a diagram"),
            Obstacle::Buttons => write!(f, "it has buttons"),
            Obstacle::ValueTable => write!(f, "it opens with a table of values"),
            Obstacle::Preview => write!(f, "it opens on a preview"),
            Obstacle::Endings => write!(f, "it lists how runs can end"),
            Obstacle::Verdict => write!(f, "a run breaks a claim, or reaches the goal in `find`"),
            Obstacle::Menu => write!(f, "a click opens a menu of several actions"),
            Obstacle::TooManyRuns => write!(f, "readers can cause more than {RUNS_MAX} runs"),
            Obstacle::TooManyEvents => {
                write!(f, "its runs have over {TOTAL_EVENTS_MAX} events together")
            }
            Obstacle::LongRun => write!(f, "a run never ends, or has over {EVENTS_MAX} events"),
            Obstacle::FailingRule => write!(f, "a rule fails in one of its runs"),
        }
    }
}
