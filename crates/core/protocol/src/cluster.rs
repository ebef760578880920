//! The cast of a run: the number of actors of each role. All actors are numbered consecutively.

use crate::program::RoleId;
use crate::value::{ACTORS_MAX, ActorId};
use serde::Serialize;

/// The actors of a run, and its limits.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Cluster {
    /// The ID of the first actor of each role, and then the total number of actors.
    bounds: Vec<u8>,
    /// The limits of the program, in its order.
    pub limits: Vec<i32>,
}

impl Cluster {
    /// Creates a cluster with this many actors of each role, in the order of the program.
    ///
    /// # Panics
    ///
    /// If there are more than [`ACTORS_MAX`] actors.
    pub fn new(cast: &[u8], limits: Vec<i32>) -> Cluster {
        let mut bounds = vec![0u8];

        for count in cast {
            let next = bounds[bounds.len() - 1] + count;
            assert!(
                usize::from(next) <= ACTORS_MAX,
                "more than {ACTORS_MAX} actors: {cast:?}"
            );

            bounds.push(next);
        }

        Cluster { bounds, limits }
    }

    /// Returns the number of actors.
    #[inline]
    pub fn actor_count(&self) -> u8 {
        self.bounds[self.bounds.len() - 1]
    }

    /// Returns all actors, in order.
    #[inline]
    pub fn actors(&self) -> impl Iterator<Item = ActorId> + use<> {
        (0..self.actor_count()).map(ActorId)
    }

    /// Returns the actors of a role, in order.
    #[inline]
    pub fn actors_of_role(&self, role: RoleId) -> impl Iterator<Item = ActorId> + use<> {
        let role = usize::from(role.0);
        (self.bounds[role]..self.bounds[role + 1]).map(ActorId)
    }

    /// Returns the actors of a role as a bit set.
    #[inline]
    pub fn actor_mask_of_role(&self, role: RoleId) -> u64 {
        self.actors_of_role(role)
            .fold(0, |set, actor| set | 1 << actor.0)
    }

    /// Returns the role of an actor.
    #[inline]
    pub fn role_of(&self, actor: ActorId) -> RoleId {
        RoleId(self.role_index(actor) as u8)
    }

    #[inline]
    fn role_index(&self, actor: ActorId) -> usize {
        // The index of the role is the number of roles that end at or before the actor.
        self.bounds[1..]
            .iter()
            .take_while(|bound| **bound <= actor.0)
            .count()
    }

    /// Returns the number of an actor within its role, from 1.
    pub fn number_in_role(&self, actor: ActorId) -> u8 {
        actor.0 - self.bounds[self.role_index(actor)] + 1
    }

    /// Returns the actor of a role with this number, from 1.
    pub fn find_actor(&self, role: RoleId, number: i32) -> Option<ActorId> {
        let role = usize::from(role.0);
        let offset = u8::try_from(number).ok()?.checked_sub(1)?;
        let actor = self.bounds[role].checked_add(offset)?;
        (actor < self.bounds[role + 1]).then_some(ActorId(actor))
    }

    /// Returns the actor after this one in the ring of its role: after the last one comes the
    /// first.
    pub fn next_in_ring(&self, actor: ActorId) -> ActorId {
        let role = self.role_index(actor);
        let is_last = actor.0 + 1 == self.bounds[role + 1];
        ActorId(if is_last {
            self.bounds[role]
        } else {
            actor.0 + 1
        })
    }

    /// Returns the actor before this one in the ring of its role.
    pub fn previous_in_ring(&self, actor: ActorId) -> ActorId {
        let role = self.role_index(actor);
        let is_first = actor.0 == self.bounds[role];
        ActorId(if is_first {
            self.bounds[role + 1] - 1
        } else {
            actor.0 - 1
        })
    }
}

#[cfg(test)]
mod tests {
    use super::Cluster;
    use crate::program::RoleId;
    use crate::value::ActorId;

    #[test]
    fn actors_are_numbered_through_role_by_role() {
        let cluster = Cluster::new(&[2, 0, 3], Vec::new());
        assert_eq!(cluster.actor_count(), 5);
        assert_eq!(
            cluster.actors_of_role(RoleId(2)).collect::<Vec<_>>(),
            [ActorId(2), ActorId(3), ActorId(4)]
        );
        assert_eq!(cluster.actor_mask_of_role(RoleId(2)), 0b11100);
        for (actor, role, number) in [(0, 0, 1), (1, 0, 2), (2, 2, 1), (4, 2, 3)] {
            assert_eq!(cluster.role_of(ActorId(actor)), RoleId(role));
            assert_eq!(cluster.number_in_role(ActorId(actor)), number);
            assert_eq!(
                cluster.find_actor(RoleId(role), i32::from(number)),
                Some(ActorId(actor))
            );
        }
        for (role, number) in [(0, 0), (0, 3), (1, 1), (2, -1), (2, 4)] {
            assert_eq!(
                cluster.find_actor(RoleId(role), number),
                None,
                "{role} {number}"
            );
        }
    }

    #[test]
    fn the_actors_of_a_role_form_a_ring() {
        let cluster = Cluster::new(&[1, 3], Vec::new());
        for (actor, next) in [(0, 0), (1, 2), (2, 3), (3, 1)] {
            assert_eq!(cluster.next_in_ring(ActorId(actor)), ActorId(next));
            assert_eq!(cluster.previous_in_ring(ActorId(next)), ActorId(actor));
        }
    }
}
