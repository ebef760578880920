//! Turns a moment of a story into what pictures draw across several actors: the cause of a
//! violation, the two sides of a partition, and outlines.
//!
//! `web/player/draw/blame.js` and `wall.js` follow the same rules in other runs.

use crate::moment::outlines::{Outline, find_outlines};
use crate::moment::reason::RefusalReason;
use crate::protocol::ast::Quantifier;
use crate::protocol::program::{Claim, Condition, Expr, RegisterId};
use crate::protocol::value::{ActorId, Value};
use crate::scene::cast::Actor;
use crate::scene::picture::callout::Callout;
use crate::scene::play::Play;
use crate::scene::run::verdict::{self, Reads};
use crate::scene::{Picture, View};
use crate::simulation::claims::{condition_holds_in_world, evaluate_per_binding_in_world};
use crate::simulation::world::{Connectivity, Rules, World};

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
}

/// Finds the overlays of one story.
pub struct OverlayFinder<'a> {
    picture: &'a Picture,
    play: &'a Play,
    /// The world in which the story breaks a claim, and what decides the claim there.
    violation: Option<(World, Reads, Option<&'a Claim>)>,
}

impl<'a> OverlayFinder<'a> {
    /// Prepares to look at the moments of the story of `play`.
    pub fn new(picture: &'a Picture, play: &'a Play) -> OverlayFinder<'a> {
        OverlayFinder {
            picture,
            play,
            violation: verdict::find_reads_behind_violation(play),
        }
    }

    /// Returns the overlay for the world that the story has reached at `time_ms`, and that
    /// `snapshot` shows. Cards have none.
    pub fn find(&self, snapshot: &Picture, world: &World, time_ms: u32) -> Overlay {
        if self.picture.view == View::Cards {
            return Overlay::EMPTY;
        }
        Overlay {
            blame: (self.find_violation(world, time_ms)).or_else(|| self.find_disagreement(world)),
            partition: find_partition(self.picture, self.play, world),
            outlines: find_outlines(snapshot, self.play, world),
            ..Overlay::EMPTY
        }
    }

    /// A violation is shown during its sentence, and later as long as its values are the same.
    fn find_violation(&self, world: &World, time_ms: u32) -> Option<Blame> {
        let (then, reads, claim) = self.violation.as_ref()?;
        let story = &self.play.story;
        let since_ms = story.verdict.as_ref()?.time_ms;
        let mut ends = story.schedule.beat_ends_ms.iter();
        let is_told = time_ms <= *ends.find(|end| **end >= since_ms).unwrap_or(&since_ms);

        let is_same = |(actor, registers): &(ActorId, Vec<RegisterId>)| {
            let [old, new] = [then, world].map(|it| &it.actors[*actor]);
            (!registers.is_empty() || old.alive == new.alive)
                && (registers.iter()).all(|id| old.registers[*id] == new.registers[*id])
        };
        let is_shown = since_ms <= time_ms && (is_told || reads.iter().all(is_same));
        if !is_shown {
            return None;
        }
        let others = claim.map(|it| find_equal_offenders(self.play.rules(), it, world, reads));
        self.blame_reads(world, &[reads.clone(), others.unwrap_or_default()].concat())
    }

    /// A `judge` claim is often false for want of something, which nobody is to blame for. So only
    /// a disagreement between two counts, and only once no message can settle it any more.
    fn find_disagreement(&self, world: &World) -> Option<Blame> {
        let rules = self.play.rules();
        let claims = self.play.displayed_judge_claims().map(|(claim, ..)| claim);
        claims
            .filter(|_| world.flying.is_empty())
            .filter(|it| condition_holds_in_world(rules, &it.condition, world) == Ok(false))
            .filter_map(|it| self.blame_reads(world, &verdict::deciding_reads(rules, it, world)))
            .find(|blame| blame.is_disagreement && blame.actors.len() == 2)
    }

    fn blame_reads(&self, world: &World, reads: &Reads) -> Option<Blame> {
        let OverlayFinder { picture, play, .. } = self;
        let mut actors = Vec::new();
        let mut held = Vec::new();
        for (id, registers) in reads {
            let Some(actor) = play.actor_id_to_cast_actor(&picture.cast, *id) else {
                continue;
            };
            actors.push(actor);
            let role = &play.program.roles[play.cluster.role_of(*id)];
            let values = &world.actors[*id].registers;
            held.extend(
                (registers.iter()).map(|it| (actor, &role.registers[*it].name, &values[*it])),
            );
        }

        let mut differing = held.clone();
        differing.retain(|(_, name, value)| held.iter().any(|it| it.1 == *name && it.2 != *value));
        // If more actors are involved, their values may differ without being compared.
        let is_disagreement =
            !differing.is_empty() && (actors.len() == 2 || differing.len() == held.len());
        // What those who disagree have in common, such as being loyal, is not to blame.
        let blamed = if is_disagreement { differing } else { held };
        let values = blamed.into_iter().filter_map(|(actor, name, _)| {
            let mut displayed = picture.registers.get(&actor)?.iter();
            Some((actor, displayed.position(|it| it.register == *name)?))
        });
        (!actors.is_empty()).then(|| Blame {
            actors,
            values: values.collect(),
            is_disagreement,
        })
    }
}

/// If one actor breaks a claim about each actor, returns the others that break it with the same
/// values. Marking only the first would suggest that the others are fine.
fn find_equal_offenders(rules: Rules<'_>, claim: &Claim, world: &World, reads: &Reads) -> Reads {
    let ([(first, registers)], Expr::Each(Quantifier::All, _, names, domain, _)) =
        (&reads[..], &claim.condition.body)
    else {
        return Vec::new();
    };
    if names.len() > 1 || **domain != Expr::Everyone(rules.cluster.role_of(*first)) {
        return Vec::new();
    }
    let each = Condition {
        depth: 1,
        ..claim.condition.clone()
    };
    let values =
        |actor: ActorId| (registers.iter()).map(move |id| &world.actors[actor].registers[*id]);
    let results = evaluate_per_binding_in_world(rules, &each, world).into_iter();
    let offenders = results.filter_map(|(binding, holds)| match (&binding[..], holds) {
        ([Value::Actor(actor)], Ok(Value::Truth(false))) => Some(*actor),
        _ => None,
    });
    let equal = offenders.filter(|actor| actor != first && values(*actor).eq(values(*first)));
    equal.map(|actor| (actor, registers.clone())).collect()
}

/// Returns the sides of the partition in a world, if a wall can stand between them.
pub fn find_partition(picture: &Picture, play: &Play, world: &World) -> Option<Partition> {
    let is_split_off = |id: &ActorId| world.actors[*id].network == Connectivity::SplitOff;
    if picture.view == View::Cards || !play.cluster.actors().any(|id| is_split_off(&id)) {
        return None;
    }
    let sides = [true, false].map(|side| {
        (play.cluster.actors())
            .filter(|id| !play.program.roles[play.cluster.role_of(*id)].outside)
            .filter(|id| is_split_off(id) == side)
            .filter_map(|id| play.actor_id_to_cast_actor(&picture.cast, id))
            .collect::<Vec<Actor>>()
    });
    sides.iter().all(|side| !side.is_empty()).then_some(sides)
}
