//! The cast of a scene: its roles in order, and the number of actors in each.

use protocol::format::{abbreviate_custom_name, uppercase_initial};
use protocol::program::RoleName;
use std::collections::BTreeMap;
use std::collections::BTreeSet;
use std::fmt;
use std::ops::{Index, IndexMut};

/// Pairs of actors, each in the order of the cast.
pub type ActorPairs = BTreeSet<(Actor, Actor)>;

/// The maximum number of actors of one role.
pub const ACTORS_PER_ROLE_MAX: u8 = 9;
/// The maximum number of roles.
pub const ROLES_MAX: usize = 8;

/// The display names that a deck gives to its roles, by role.
pub type RoleNames = BTreeMap<String, RoleName>;

/// The roles of a scene, in the direction of the messages, and the number of actors in each.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cast {
    /// The name of each role and its number of actors.
    roles: Vec<(String, u8)>,
    /// The display names of the roles that have one.
    display_names: RoleNames,
}

/// The position of a role in a [`Cast`]. It indexes lists that have one entry for each role.
///
/// A scene can list its roles in any order, and leave some out. This position therefore differs
/// from the protocol's `RoleId`, which follows the order of the declarations.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct RoleIndex(usize);

impl RoleIndex {
    /// The role that a cast lists first.
    pub(crate) const FIRST: RoleIndex = RoleIndex(0);

    /// Lists the roles that come after this one and before `later`.
    pub fn roles_until(self, later: RoleIndex) -> impl ExactSizeIterator<Item = RoleIndex> {
        (self.0 + 1..later.0).map(RoleIndex)
    }
}

impl fmt::Display for RoleIndex {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

/// Prints the bare number, so that keys made from `Debug` text do not depend on this type.
impl fmt::Debug for RoleIndex {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

impl<T> Index<RoleIndex> for [T] {
    type Output = T;

    fn index(&self, role: RoleIndex) -> &T {
        &self[role.0]
    }
}

impl<T> Index<RoleIndex> for Vec<T> {
    type Output = T;

    fn index(&self, role: RoleIndex) -> &T {
        &self[role.0]
    }
}

impl<T> IndexMut<RoleIndex> for Vec<T> {
    fn index_mut(&mut self, role: RoleIndex) -> &mut T {
        &mut self[role.0]
    }
}

/// One actor of a cast.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Actor {
    /// The index of its role in the cast.
    pub role: RoleIndex,
    /// Its number within its role, from 1.
    pub number: u8,
}

impl Cast {
    /// Creates a cast from the name of each role and its number of actors.
    pub(crate) fn new(roles: Vec<(String, u8)>, display_names: RoleNames) -> Cast {
        Cast {
            roles,
            display_names,
        }
    }

    /// Returns the number of roles.
    pub fn n_roles(&self) -> usize {
        self.roles.len()
    }

    /// Returns all roles, in order.
    pub fn roles(&self) -> impl DoubleEndedIterator<Item = RoleIndex> + Clone + use<> {
        (0..self.roles.len()).map(RoleIndex)
    }

    /// Returns all roles with their names, in order.
    pub fn named_roles(&self) -> impl Iterator<Item = (RoleIndex, &str)> {
        self.roles().zip(self.role_names())
    }

    /// Returns the name of each role and its number of actors, in order.
    pub fn role_sizes(&self) -> &[(String, u8)] {
        &self.roles
    }

    /// Returns the display names of the roles that have one.
    pub fn display_names(&self) -> &RoleNames {
        &self.display_names
    }

    /// Changes the number of actors of a role.
    pub(crate) fn resize_role(&mut self, role: RoleIndex, n_actors: u8) {
        let (_, size) = &mut self.roles[role];
        *size = n_actors;
    }

    /// Whether a role belongs to this cast.
    pub fn has_role(&self, role: RoleIndex) -> bool {
        role.0 < self.roles.len()
    }

    /// Returns all actors, role by role.
    pub fn actors(&self) -> impl Iterator<Item = Actor> + '_ {
        self.roles().flat_map(|role| self.actors_of_role(role))
    }

    /// Whether an actor belongs to this cast.
    pub(crate) fn contains(&self, actor: Actor) -> bool {
        self.has_role(actor.role) && (1..=self.role_size(actor.role)).contains(&actor.number)
    }

    /// Returns the actors of the role with this index.
    pub fn actors_of_role(&self, role: RoleIndex) -> impl Iterator<Item = Actor> + use<> {
        (1..=self.role_size(role)).map(move |number| Actor { role, number })
    }

    /// Returns the number of actors of the role with this index.
    pub fn role_size(&self, role: RoleIndex) -> u8 {
        let (_, size) = self.roles[role];
        size
    }

    /// Returns the name of the role with this index.
    pub fn name_of_role(&self, role: RoleIndex) -> &str {
        let (name, _) = &self.roles[role];
        name
    }

    /// Returns the names of all roles, in order.
    pub fn role_names(&self) -> impl DoubleEndedIterator<Item = &str> + Clone {
        self.roles.iter().map(|(name, _)| name.as_str())
    }

    /// Returns the name that readers see for a role.
    pub fn role_display_name<'a>(&'a self, role: &'a str) -> &'a str {
        let called = self.display_names.get(role);
        called.map_or(role, |called| &called.one)
    }

    /// Looks up the index of a role by its name.
    pub fn role_index(&self, name: &str) -> Option<RoleIndex> {
        self.roles().find(|role| self.name_of_role(*role) == name)
    }

    /// Returns the name of an actor's role.
    pub fn role_name(&self, actor: Actor) -> &str {
        self.name_of_role(actor.role)
    }

    /// Returns the name of an actor as authors write it: `acceptor 2`.
    pub fn actor_name(&self, actor: Actor) -> String {
        format!("{} {}", self.role_name(actor), actor.number)
    }

    /// Returns the name of an actor as readers see it: `Käufer 2` or `Alice`.
    pub fn display_name(&self, actor: Actor) -> String {
        let called = self.display_names.get(self.role_name(actor));
        let own_name = called.and_then(|called| called.actor_name(actor.number));
        let role = called.map_or(self.role_name(actor), |called| &called.one);
        own_name.map_or_else(|| format!("{role} {}", actor.number), str::to_string)
    }

    /// Returns whether a picture may shorten the name of an actor to this: `R3`, or `A` for Ada.
    pub(crate) fn is_abbreviation(&self, actor: Actor, short: &str) -> bool {
        let called = self.display_names.get(self.role_name(actor));
        let short = short.to_lowercase();
        if let Some(own) = called.and_then(|called| abbreviate_custom_name(called, actor.number)) {
            return own.to_lowercase() == short;
        }
        let initial = uppercase_initial(&self.display_name(actor)).to_lowercase();
        let is_alone = self.role_size(actor.role) == 1;
        short == format!("{initial}{}", actor.number) || is_alone && short == initial
    }

    /// Looks up one actor (`acceptor 2`) or all actors of a role (`acceptor`). The result is empty
    /// for an unknown name.
    pub(crate) fn find_actors(&self, actor_or_role: &str) -> Vec<Actor> {
        if let Some(role) = self.role_index(actor_or_role) {
            return self.actors_of_role(role).collect();
        }
        self.actors()
            .filter(|actor| self.actor_name(*actor) == actor_or_role)
            .collect()
    }
}

/// Returns whether the name of a role has only the letters from a to z, as in a protocol.
pub fn is_plain_name(role: &str) -> bool {
    role.bytes().all(|byte| byte.is_ascii_lowercase())
}

#[cfg(test)]
mod tests {
    use super::{Actor, Cast, RoleIndex};

    #[test]
    fn words_name_one_actor_or_all_of_a_role() {
        let roles = vec![("client".into(), 1), ("acceptor".into(), 3)];
        let cast = Cast {
            roles,
            ..Cast::default()
        };
        let acceptor = |number| Actor {
            role: RoleIndex(1),
            number,
        };
        for (words, expected) in [
            ("acceptor", vec![acceptor(1), acceptor(2), acceptor(3)]),
            ("acceptor 2", vec![acceptor(2)]),
            ("acceptor 4", vec![]),
            ("acceptor 02", vec![]),
            ("learner", vec![]),
        ] {
            assert_eq!(cast.find_actors(words), expected, "{words}");
        }
    }
}
