//! Translates the simulation's actor ids into the actors of a cast.
//!
//! The simulation numbers all actors from 0, in the order in which the protocol declares its roles.
//! Pictures use [`Actor`]s, whose roles are in the order of the scene's `cast`, because a still
//! picture has no protocol. If a protocol declares `server` before `client`, the cast
//! `{ client = 1, server = 2 }` has this roster:
//!
//! ```text
//! ActorId(0)    server 1    Actor { role: 1, number: 1 }
//! ActorId(1)    server 2    Actor { role: 1, number: 2 }
//! ActorId(2)    client 1    Actor { role: 0, number: 1 }
//! ```
//!
//! Every id has an actor, because the simulation gets its number of actors per role from the cast.

use crate::cast::{Actor, Cast};
use protocol::value::ActorId;
use simulation::world::{ActorState, Envelope, Rules, World};
use std::sync::Arc;
use story::Beat;

/// The actors of a play, in the order of their ids. The player lists them in that order, too.
#[derive(Clone, Debug)]
pub struct Roster {
    actors: Arc<[Actor]>,
}

impl Roster {
    /// Creates the roster for rules whose cluster has been built from `cast`.
    pub(crate) fn new(cast: &Cast, rules: Rules<'_>) -> Roster {
        let actors = rules.cluster.actors().map(|id| {
            let role = cast.role_index(&rules.role(id).name);
            Actor {
                role: role.expect("only the roles of the cast have actors"),
                number: rules.cluster.number_in_role(id),
            }
        });
        Roster {
            actors: actors.collect(),
        }
    }

    /// Returns all actors, in the order of their ids.
    pub fn actors(&self) -> impl Iterator<Item = Actor> {
        self.actors.iter().copied()
    }

    /// Whether an actor takes part in runs. In a scene without errors, the whole cast does.
    pub(crate) fn contains(&self, actor: Actor) -> bool {
        self.actors.contains(&actor)
    }

    /// Returns the actor with an id.
    pub fn actor(&self, ActorId(index): ActorId) -> Actor {
        self.actors[usize::from(index)]
    }

    /// Returns the index of an actor in [`Roster::actors`]. Panics if it is not among them.
    pub fn position(&self, actor: Actor) -> u8 {
        let found = (0..).zip(self.actors()).find(|(_, other)| *other == actor);
        let (index, _) = found.expect("the actor takes part in runs");
        index
    }

    /// Returns the id by which the simulation knows one of these actors.
    pub fn id(&self, actor: Actor) -> ActorId {
        ActorId(self.position(actor))
    }

    /// Returns the state of one of these actors in a world.
    pub fn state<'w>(&self, world: &'w World, actor: Actor) -> &'w ActorState {
        &world.actors[self.id(actor)]
    }

    /// Returns each actor with its state in a world, in the order of their ids.
    pub(crate) fn states<'w>(
        &self,
        world: &'w World,
    ) -> impl Iterator<Item = (Actor, &'w ActorState)> {
        assert_eq!(
            world.actors.len(),
            self.actors.len(),
            "the world belongs to another cast"
        );
        self.actors().zip(&world.actors)
    }

    /// Returns the sender of a message.
    pub fn sender(&self, envelope: &Envelope) -> Actor {
        self.actor(envelope.from)
    }

    /// Returns the receiver of a message.
    pub fn receiver(&self, envelope: &Envelope) -> Actor {
        self.actor(envelope.to)
    }

    /// Returns the actors that the sentence of a beat tells readers to look at.
    pub(crate) fn subjects(&self, beat: &Beat) -> Vec<Actor> {
        beat.look.iter().map(|id| self.actor(*id)).collect()
    }
}
