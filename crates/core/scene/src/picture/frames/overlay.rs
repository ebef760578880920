//! Turns a moment of a story into what pictures draw across several actors: the cause of a
//! violation, the two sides of a partition, and outlines.
//!
//! `web/player/simulation/blame.js` and `draw/wall.js` follow the same rules in other runs.

use crate::appearance::callout::Callout;
use crate::cast::Actor;
use crate::picture::frames::outlines::{Outline, find_outlines};
use crate::picture::frames::reason::RefusalReason;
use crate::play::Play;
use crate::play::verdict::{self, Reads};
use crate::run::conclusion::judge_world;
use crate::{Picture, View};
use protocol::ast::Quantifier;
use protocol::program::{Claim, Condition, Expr, RegisterId};
use protocol::value::{ActorId, Value};
use simulation::claims::{condition_holds_in_world, evaluate_per_binding_in_world};
use simulation::world::{ActorState, Connectivity, Rules, World};

/// The words that somebody holds who has not decided yet, as in `web/player/simulation/blame.js`.
const UNDECIDED_WORDS: [&str; 3] = ["nothing", "nobody", "undecided"];

/// What a picture of shapes shows on top of its actors.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Overlay {
    /// The cause of a violation, while it can be seen.
    pub blame: Option<Blame>,
    /// The sides of a partition, if there is one.
    pub partition: Option<Partition>,
    /// The sets that are drawn around their members.
    pub outlines: Vec<Outline>,
    /// The words that point at actors or values.
    pub callouts: Vec<Callout>,
    /// Why an actor has refused a message.
    pub reason: Option<RefusalReason>,
}

impl Overlay {
    /// The overlay of a moment that has none.
    pub const EMPTY: Overlay = Overlay {
        blame: None,
        partition: None,
        outlines: Vec::new(),
        callouts: Vec::new(),
        reason: None,
    };
}

/// The actors that are split off, and the others inside the service.
pub type Partition = [Vec<Actor>; 2];

/// The cause of a violation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Blame {
    /// The actors whose state breaks the claim.
    pub actors: Vec<Actor>,
    /// Their values that break it, by index in [`Picture::registers`].
    pub values: Vec<(Actor, usize)>,
    /// Whether the actors disagree. Otherwise they may do the same, like two leaders.
    pub is_disagreement: bool,
    /// Whether they are the evidence for the verdict of the picture's
    /// [`Comparison`](crate::picture::traffic::Comparison).
    pub has_verdict: bool,
}

/// Finds the overlays of one story.
pub(crate) struct OverlayFinder<'a> {
    picture: &'a Picture,
    play: &'a Play,
    violation: Option<StoryViolation<'a>>,
}

/// The point at which a story breaks a claim.
struct StoryViolation<'a> {
    world: World,
    /// The registers that decide the claim in that world.
    reads: Reads,
    claim: Option<&'a Claim>,
}

/// A value that a claim has read.
#[derive(Clone, Copy)]
struct SuspectValue<'a> {
    actor: Actor,
    register: &'a str,
    value: &'a Value,
}

impl<'a> OverlayFinder<'a> {
    /// Prepares to look at the moments of the story of `play`.
    pub fn new(picture: &'a Picture, play: &'a Play) -> OverlayFinder<'a> {
        let found = verdict::find_reads_behind_violation(play);
        let violation = found.map(|(world, reads, claim)| StoryViolation {
            world,
            reads,
            claim,
        });
        OverlayFinder {
            picture,
            play,
            violation,
        }
    }

    /// Returns the overlay for the world that the story has reached at `time_ms`, and that
    /// `snapshot` shows. Cards have none.
    pub fn find(&self, snapshot: &Picture, world: &World, time_ms: u32) -> Overlay {
        if self.picture.view() == View::Cards {
            return Overlay::EMPTY;
        }

        let violation = self.find_violation(world, time_ms);
        Overlay {
            blame: violation.or_else(|| self.find_disagreement(world)),
            partition: find_partition(self.picture, self.play, world),
            outlines: find_outlines(snapshot, self.play, world),
            ..Overlay::EMPTY
        }
    }

    /// A violation is shown during its sentence, and later as long as its values are the same.
    fn find_violation(&self, world: &World, time_ms: u32) -> Option<Blame> {
        let violation = self.violation.as_ref()?;
        let story = self.play.story();
        let since_ms = story.verdict.as_ref()?.time_ms;
        if time_ms < since_ms {
            return None;
        }

        let mut ends_ms = story.schedule.beat_ends_ms.iter().copied();
        let sentence_end_ms = ends_ms.find(|end| *end >= since_ms).unwrap_or(since_ms);
        if time_ms > sentence_end_ms && !violation.is_unchanged_in(world) {
            return None;
        }

        let mut reads = violation.reads.clone();
        if let Some(claim) = violation.claim {
            let others = find_equal_offenders(self.play.rules(), claim, world, &reads);
            reads.extend(others);
        }
        self.blame_reads(world, &reads)
    }

    /// A `judge` claim is often false for want of something, which nobody is to blame for. So only
    /// a disagreement between two counts, once both have a value. Unless the judge has words for it
    /// already, that waits until no message can settle it any more.
    fn find_disagreement(&self, world: &World) -> Option<Blame> {
        let rules = self.play.rules();
        for (claim, _, no) in self.play.displayed_judge_claims() {
            let is_early = no.is_empty() && !world.flying.is_empty();
            if is_early || condition_holds_in_world(rules, &claim.condition, world) != Ok(false) {
                continue;
            }
            let reads = verdict::deciding_reads(rules, claim, world);
            if let Some(blame) = self.blame_reads(world, &reads)
                && blame.is_disagreement
                && blame.actors.len() == 2
                && !self.is_somebody_undecided(world, &reads)
            {
                return Some(blame);
            }
        }
        None
    }

    /// Whether one of the values that a claim has read stands for none.
    fn is_somebody_undecided(&self, world: &World, reads: &Reads) -> bool {
        let is_empty = |value: &Value| match value {
            Value::Word(word) => {
                UNDECIDED_WORDS.contains(&&*self.play.program().words[usize::from(*word)])
            }
            _ => *value == Value::None,
        };
        reads.iter().any(|(actor, registers)| {
            registers
                .iter()
                .any(|id| is_empty(&world.actors[*actor].registers[*id]))
        })
    }

    /// Blames the actors and values that a claim has read, if it has read any.
    fn blame_reads(&self, world: &World, reads: &Reads) -> Option<Blame> {
        let OverlayFinder { picture, play, .. } = self;
        let mut actors = Vec::new();
        let mut suspects = Vec::new();
        for (id, registers) in reads {
            let actor = play.roster().actor(*id);
            actors.push(actor);

            let role = &play.program().roles[play.cluster().role_of(*id)];
            for &register in registers {
                suspects.push(SuspectValue {
                    actor,
                    register: &role.registers[register].name,
                    value: &world.actors[*id].registers[register],
                });
            }
        }
        if actors.is_empty() {
            return None;
        }

        let mut differing = suspects.clone();
        differing.retain(|one| suspects.iter().any(|other| one.contradicts(other)));
        // If more actors are involved, their values may differ without being compared.
        let is_disagreement =
            !differing.is_empty() && (actors.len() == 2 || differing.len() == suspects.len());

        // What those who disagree have in common, such as being loyal, is not to blame.
        let blamed = if is_disagreement { differing } else { suspects };
        let values = blamed
            .iter()
            .filter_map(|value| Some((value.actor, value.index_in(picture)?)))
            .collect();
        Some(Blame {
            has_verdict: is_disagreement && self.fails_comparison(world, &actors),
            actors,
            values,
            is_disagreement,
        })
    }

    /// Whether a judge compares these actors, and finds that they differ.
    fn fails_comparison(&self, world: &World, actors: &[Actor]) -> bool {
        let comparison = self.picture.traffic().comparison.as_ref();
        comparison.is_some_and(|comparison| {
            actors.iter().all(|actor| actor.role == comparison.role)
                && judge_world(self.play, world)[comparison.judge].holds == Some(false)
        })
    }
}

/// Returns the sides of the partition in a world, if a wall can stand between them.
pub fn find_partition(picture: &Picture, play: &Play, world: &World) -> Option<Partition> {
    let is_split_off = |state: &ActorState| state.network == Connectivity::SplitOff;
    if picture.view() == View::Cards || !world.actors.iter().any(is_split_off) {
        return None;
    }

    let mut split_off = Vec::new();
    let mut others = Vec::new();
    for (actor, state) in play.roster().states(world) {
        if play.rules().role(play.roster().id(actor)).outside {
            continue;
        }
        let side = if is_split_off(state) {
            &mut split_off
        } else {
            &mut others
        };
        side.push(actor);
    }

    if split_off.is_empty() || others.is_empty() {
        return None;
    }
    Some([split_off, others])
}

impl StoryViolation<'_> {
    /// Returns whether everything that has decided the claim is still the same in a later world.
    fn is_unchanged_in(&self, later: &World) -> bool {
        self.reads.iter().all(|(actor, registers)| {
            let old = &self.world.actors[*actor];
            let new = &later.actors[*actor];
            if registers.is_empty() {
                return old.alive == new.alive;
            }
            registers
                .iter()
                .all(|id| old.registers[*id] == new.registers[*id])
        })
    }
}

impl SuspectValue<'_> {
    fn contradicts(&self, other: &SuspectValue<'_>) -> bool {
        self.register == other.register && self.value != other.value
    }

    /// Returns the index of its register in [`Picture::registers`].
    fn index_in(&self, picture: &Picture) -> Option<usize> {
        let displayed = picture.registers(self.actor);
        displayed
            .iter()
            .position(|display| display.register == self.register)
    }
}

/// If one actor breaks a claim about each actor, returns the others that break it with the same
/// values. Marking only the first would suggest that the others are fine.
fn find_equal_offenders(rules: Rules<'_>, claim: &Claim, world: &World, reads: &Reads) -> Reads {
    let [(first, registers)] = &reads[..] else {
        return Vec::new();
    };
    let Expr::Each(Quantifier::All, _, names, domain, _) = &claim.condition.body else {
        return Vec::new();
    };
    if names.len() > 1 || **domain != Expr::Everyone(rules.cluster.role_of(*first)) {
        return Vec::new();
    }

    let per_actor = Condition {
        depth: 1,
        ..claim.condition.clone()
    };
    let value_of = |actor: ActorId, id: RegisterId| &world.actors[actor].registers[id];

    let mut offenders = Vec::new();
    for (binding, holds) in evaluate_per_binding_in_world(rules, &per_actor, world) {
        if let [Value::Actor(actor)] = binding[..]
            && let Ok(Value::Truth(false)) = holds
            && actor != *first
            && registers
                .iter()
                .all(|&id| value_of(actor, id) == value_of(*first, id))
        {
            offenders.push((actor, registers.clone()));
        }
    }
    offenders
}
