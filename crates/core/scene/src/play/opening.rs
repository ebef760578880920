//! The state in which a slide opens, and the way to it.

use protocol::evaluate::EvalResult;
use protocol::value::ActorId;
use simulation::fault::Fault;
use simulation::timeline::Click;
use simulation::world::{Rules, Step, World};

/// What has happened before a slide opens: some actors have crashed, and some clicks were made.
///
/// A page gets the crashes and the clicks, and replays them. The build starts from their result.
#[derive(Clone, Debug)]
pub struct Opening {
    dead: Vec<ActorId>,
    clicks: Vec<Click>,
    world: World,
}

impl Opening {
    /// Records that crashing the actors in `dead` and then making `clicks` has led to `world`.
    pub(crate) fn new(dead: Vec<ActorId>, clicks: Vec<Click>, world: World) -> Opening {
        let exists = |actor: &ActorId| usize::from(actor.0) < world.actors.len();
        assert!(dead.iter().all(exists), "a dead actor is not in the cast");
        Opening {
            dead,
            clicks,
            world,
        }
    }

    /// The actors that are down before anything happens.
    pub fn dead(&self) -> &[ActorId] {
        &self.dead
    }

    /// The clicks in the key `start`.
    pub fn clicks(&self) -> &[Click] {
        &self.clicks
    }

    /// The world that readers see first.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Whether nothing has happened yet, so that the protocol plays from its beginning.
    pub fn is_initial(&self) -> bool {
        self.dead.is_empty() && self.clicks.is_empty()
    }
}

/// Returns the world before any click, in which the actors in `dead` have crashed.
pub(crate) fn initial_world(rules: Rules<'_>, dead: &[ActorId]) -> EvalResult<World> {
    let mut world = World::initial(rules)?;
    for actor in dead {
        world.apply(rules, Step::ActorFault(Fault::Kill, *actor))?;
    }
    Ok(world)
}
