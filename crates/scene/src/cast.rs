//! The cast of a scene: its roles in order, and the number of actors in each.

use protocol::format::{abbreviate_custom_name, uppercase_initial};
use protocol::program::RoleName;
use std::collections::BTreeMap;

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
    pub roles: Vec<(String, u8)>,
    /// The display names of the roles that have one.
    pub display_names: RoleNames,
}

/// One actor of a cast.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Actor {
    /// The index of its role in the cast.
    pub role: usize,
    /// Its number within its role, from 1.
    pub number: u8,
}

impl Cast {
    /// Returns all actors, role by role.
    pub fn actors(&self) -> impl Iterator<Item = Actor> + '_ {
        (0..self.roles.len()).flat_map(|role| self.actors_of_role(role))
    }

    /// Whether an actor belongs to this cast.
    pub fn contains(&self, actor: Actor) -> bool {
        actor.role < self.roles.len() && (1..=self.role_size(actor.role)).contains(&actor.number)
    }

    /// Returns the actors of the role with this index.
    pub fn actors_of_role(&self, role: usize) -> impl Iterator<Item = Actor> + use<> {
        (1..=self.role_size(role)).map(move |number| Actor { role, number })
    }

    /// Returns the number of actors of the role with this index.
    pub fn role_size(&self, role: usize) -> u8 {
        let (_, size) = self.roles[role];
        size
    }

    /// Returns the name of the role with this index.
    pub fn name_of_role(&self, role: usize) -> &str {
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
    pub fn role_index(&self, name: &str) -> Option<usize> {
        self.roles.iter().position(|(role, _)| role == name)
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
    pub fn is_abbreviation(&self, actor: Actor, short: &str) -> bool {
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
    pub fn find_actors(&self, actor_or_role: &str) -> Vec<Actor> {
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
    use super::{Actor, Cast};

    #[test]
    fn words_name_one_actor_or_all_of_a_role() {
        let roles = vec![("client".into(), 1), ("acceptor".into(), 3)];
        let cast = Cast {
            roles,
            ..Cast::default()
        };
        let acceptor = |number| Actor { role: 1, number };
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
