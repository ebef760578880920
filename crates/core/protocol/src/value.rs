//! The values that registers hold and messages carry.

use serde::Serialize;
use std::ops::{Index, IndexMut};

/// The index of an actor among all actors of a cast, from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct ActorId(pub u8);

/// Indexes a vector that has an element for each actor.
impl<T> Index<ActorId> for Vec<T> {
    type Output = T;

    #[inline]
    fn index(&self, actor: ActorId) -> &T {
        &self[usize::from(actor.0)]
    }
}

impl<T> IndexMut<ActorId> for Vec<T> {
    fn index_mut(&mut self, actor: ActorId) -> &mut T {
        &mut self[usize::from(actor.0)]
    }
}

/// A value of the language.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Value {
    /// Nothing yet.
    None,
    /// An integer.
    Number(i32),
    /// A word, as its index in the program's words.
    Word(u8),
    /// An actor.
    Actor(ActorId),
    /// A set of actors, with a bit for each.
    Set(u64),
    /// A short list.
    List(Vec<Value>),
    /// The values of a record, in the order of its fields.
    Record(Vec<Value>),
    /// A value for each actor of a role: the role's first actor, and the values.
    Table(ActorId, Vec<Value>),
    /// True or false; only for conditions, never in a register.
    Truth(bool),
}

impl Value {
    /// Returns the approximate size in bytes, including everything that it contains.
    pub fn size_in_bytes(&self) -> usize {
        let heap_size = match self {
            Value::List(values) | Value::Record(values) | Value::Table(_, values) => {
                values.iter().map(Value::size_in_bytes).sum()
            }
            Value::None
            | Value::Number(_)
            | Value::Word(_)
            | Value::Actor(_)
            | Value::Set(_)
            | Value::Truth(_) => 0,
        };
        size_of::<Value>() + heap_size
    }
}

/// The maximum number of actors in a cast: a set has a bit for each, and must remain positive as a
/// signed number.
pub const ACTORS_MAX: usize = 62;
/// The maximum number of values in a list.
pub const LIST_MAX: usize = 32;

/// Iterates over the actors in a bit set, in ascending order.
#[inline]
pub fn actors_in_set(set: u64) -> impl Iterator<Item = ActorId> {
    let mut remaining = set;
    std::iter::from_fn(move || {
        let first = (remaining != 0).then(|| remaining.trailing_zeros())?;
        // Clears the lowest bit that is set.
        remaining &= remaining - 1;
        Some(ActorId(first as u8))
    })
}
