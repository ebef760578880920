//! The table of built-in functions: their names, their types, and what analyses may assume of them.
//!
//! To add a function, add a row to [`BUILTINS`] and a variant to [`Function`] or
//! [`BinaryFunction`]. The compiler then asks for its [`Properties`], its evaluation and its
//! translation to TLA+, because those matches have no catch-all arm. Tests ask for the rest: the
//! player's evaluator, the grammar for editors, and `docs/language.md`.
//!
//! The names of the variants are a stored format. The player looks functions up by them, and they
//! are part of the keys in `.checks`.

use crate::ast::Quantifier;
use serde::Serialize;

/// The functions that a protocol can call by name, in the order in which messages suggest them.
///
/// A record or a role with the same name takes precedence, so a new row breaks no protocol.
pub const BUILTINS: &[Builtin] = {
    use ValueType::{Actor, List, Number, Set, Truth};
    &[
        Builtin::new("count", Signature::Count),
        Builtin::new("sum", Signature::Sum),
        Builtin::unary("majority", Function::Majority, Set, Number),
        Builtin::unary("number", Function::Number, Actor, Number),
        Builtin::unary("next", Function::Next, Actor, Actor),
        Builtin::unary("previous", Function::Previous, Actor, Actor),
        Builtin::new(
            "first",
            Signature::Select(Function::First, Quantifier::First),
        ),
        Builtin::new("last", Signature::Select(Function::Last, Quantifier::Last)),
        Builtin::binary("max", BinaryFunction::Max, [Number, Number], Number),
        Builtin::binary("min", BinaryFunction::Min, [Number, Number], Number),
        Builtin::binary("agree", BinaryFunction::Agree, [List, List], Truth),
        Builtin::unary("alive", Function::Alive, Actor, Truth),
    ]
};

/// Returns the built-in function with this name.
pub fn find_builtin(name: &str) -> Option<&'static Builtin> {
    BUILTINS.iter().find(|builtin| builtin.name == name)
}

/// Returns the names of all built-in functions.
pub fn builtin_names() -> impl Iterator<Item = &'static str> + Clone {
    BUILTINS.iter().map(|builtin| builtin.name)
}

/// A function that a protocol can call by name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Builtin {
    /// The name in the source.
    pub name: &'static str,
    /// How a call is parsed, type checked and lowered.
    pub signature: Signature,
}

/// The parameters and the result of a built-in function, and the operation that a call lowers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Signature {
    /// The operation, the type of its parameter, and the type of its result.
    Unary(Function, ValueType, ValueType),
    /// The operation, the types of its parameters, and the type of its result.
    Binary(BinaryFunction, [ValueType; 2], ValueType),
    /// Takes a set, a list or messages under way, or begins a loop: `count(a in servers: …)`.
    Count,
    /// Always begins a loop: `sum(a in servers: …)`.
    Sum,
    /// Selects one element. It lowers to the function for a list, and to the loop for a set or for
    /// `first(a in queue by …)`.
    Select(Function, Quantifier),
}

/// The type of a parameter or a result in a [`Signature`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueType {
    /// An integer.
    Number,
    /// An actor.
    Actor,
    /// A set of actors.
    Set,
    /// A list. All lists in one call have the same element type.
    List,
    /// A condition.
    Truth,
}

/// An operation on one value. Those that are not in [`BUILTINS`] come from statements.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Function {
    /// The number of members of a set, or of values in a list.
    Count,
    /// The smallest number that is more than half of the members of a set.
    Majority,
    /// An actor's number within its role, from 1.
    Number,
    /// The actor after this one in the ring of its role.
    Next,
    /// The actor before this one in the ring of its role.
    Previous,
    /// The first value of a list.
    First,
    /// The last value of a list; `none` if it is empty.
    Last,
    /// A list without its first value.
    Rest,
    /// Whether an actor is up; only in claims.
    Alive,
}

/// An operation on two values. Those that are not in [`BUILTINS`] come from operators, literals and
/// statements.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum BinaryFunction {
    /// The larger of two numbers.
    Max,
    /// The smaller of two numbers.
    Min,
    /// Whether one list begins with the other.
    Agree,
    /// The value of a list at a position, from 1, or of a table for an actor; `none` if there is no
    /// such value.
    Item,
    /// Whether a value is in a list.
    IsIn,
    /// A set without an actor.
    Except,
    /// A set without the members of another.
    Minus,
    /// A set with an additional actor.
    With,
    /// The union of two sets.
    Union,
    /// A list with a value added at its end.
    Append,
    /// Two lists, one after the other.
    Join,
    /// The first values of a list, up to a given number.
    Cut,
    /// The values of a list from a position on.
    From,
    /// The numbers from one to another, as a list.
    Range,
    /// All ways to assign one of several values to each member of a set, as a list of tables.
    /// Actors outside the set have `none`.
    Ways,
}

/// The facts about an operation that analyses rely on, so that they need no lists of their own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Properties {
    /// The kind of its result.
    pub result: ResultKind,
    /// When it may cause a runtime error.
    pub fails: Fails,
    /// The input that it has besides its arguments.
    pub reads: HiddenInput,
}

/// The kind of a result. TLA+ has different operators for sets and lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ResultKind {
    /// A number, a word, an actor, a record or a condition.
    Single,
    /// A set of actors.
    Set,
    /// A list.
    List,
    /// An entry of the list or table that is the first argument.
    Entry,
}

/// When an operation may cause a runtime error.
///
/// Searches skip the values in sentences that cannot fail. So changing this for an existing
/// operation changes keys in `.checks`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fails {
    /// Never. Sets and lists are never `none`, but a number or an actor may be.
    Never,
    /// Only if an argument, which is an actor, is `none`.
    WithoutActor,
    /// For some arguments. This is the conservative choice.
    Sometimes,
}

/// An input of an operation that is not among its arguments. The model checker's reductions are
/// sound only if this is declared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HiddenInput {
    /// The result depends on the arguments alone, and treats all actors alike.
    Nothing,
    /// The numbers of actors, or their order. Such actors are not interchangeable.
    ActorNumbers,
    /// Which actors are up. Only claims may ask. Searches then split a crash from its restart.
    Crashes,
}

impl Builtin {
    /// Returns the number of arguments in a call that is not a loop.
    pub fn arity(&self) -> usize {
        match self.signature {
            Signature::Unary(..) | Signature::Count | Signature::Sum | Signature::Select(..) => 1,
            Signature::Binary(..) => 2,
        }
    }

    /// Returns whether only claims may call it: an actor cannot see that another one has crashed.
    pub fn is_for_claims_only(&self) -> bool {
        let properties = match self.signature {
            Signature::Unary(function, ..) | Signature::Select(function, _) => {
                function.properties()
            }
            Signature::Binary(function, ..) => function.properties(),
            Signature::Count | Signature::Sum => return false,
        };
        properties.reads == HiddenInput::Crashes
    }

    const fn new(name: &'static str, signature: Signature) -> Builtin {
        Builtin { name, signature }
    }

    const fn unary(
        name: &'static str,
        function: Function,
        parameter: ValueType,
        result: ValueType,
    ) -> Builtin {
        Builtin::new(name, Signature::Unary(function, parameter, result))
    }

    const fn binary(
        name: &'static str,
        function: BinaryFunction,
        parameters: [ValueType; 2],
        result: ValueType,
    ) -> Builtin {
        Builtin::new(name, Signature::Binary(function, parameters, result))
    }
}

impl Function {
    /// Returns the facts that analyses rely on.
    pub fn properties(self) -> Properties {
        use Fails::{Never, Sometimes, WithoutActor};
        use HiddenInput::{ActorNumbers, Crashes, Nothing};
        use ResultKind::{List, Single};

        let (result, fails, reads) = match self {
            Self::Count | Self::Majority | Self::Last => (Single, Never, Nothing),
            Self::Number | Self::Next | Self::Previous => (Single, WithoutActor, ActorNumbers),
            Self::First => (Single, Sometimes, Nothing),
            Self::Rest => (List, Sometimes, Nothing),
            Self::Alive => (Single, Sometimes, Crashes),
        };
        Properties {
            result,
            fails,
            reads,
        }
    }
}

impl BinaryFunction {
    /// Returns the facts that analyses rely on.
    pub fn properties(self) -> Properties {
        use Fails::{Never, Sometimes};
        use HiddenInput::Nothing;
        use ResultKind::{Entry, List, Set, Single};

        let (result, fails, reads) = match self {
            Self::Max | Self::Min => (Single, Sometimes, Nothing),
            Self::Agree | Self::IsIn => (Single, Never, Nothing),
            Self::Item => (Entry, Sometimes, Nothing),
            Self::Minus | Self::Union => (Set, Never, Nothing),
            Self::Except | Self::With => (Set, Sometimes, Nothing),
            Self::Append | Self::Join | Self::Cut | Self::From | Self::Range | Self::Ways => {
                (List, Sometimes, Nothing)
            }
        };
        Properties {
            result,
            fails,
            reads,
        }
    }
}
