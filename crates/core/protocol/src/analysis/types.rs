//! Infers the type of every register, parameter and expression from how it is used.
//!
//! Type variables are unified in a union-find forest. Constraints that need the final types, such
//! as "a set or a list", are deferred to the end.

use crate::program::RoleId;
use diagnostic::{Diagnostic, Diagnostics, Span};

/// A type variable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TypeId(usize);

/// The types of the language.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Type {
    /// An integer.
    Number,
    /// A word.
    Word,
    /// An actor.
    Actor,
    /// A set of actors.
    Set,
    /// A list of values of one type.
    List(TypeId),
    /// A record, by its index in the protocol.
    Record(u8),
    /// A value for each actor of a role.
    Table(RoleId, TypeId),
    /// A condition.
    Truth,
}

/// The type variables of a protocol, and the deferred constraints on them.
#[derive(Debug, Default)]
pub struct TypeTable {
    slots: Vec<Slot>,
    /// The names of roles and records, for messages.
    names: TypeNames,
    /// Uses of `none`, which cannot be a set, a list, a table or a condition.
    nones: Vec<(TypeId, Span)>,
    /// Values that must be a set or a list.
    countables: Vec<(TypeId, Span)>,
    /// The types inside lists, records and tables.
    elements: Vec<(Container, TypeId, Span)>,
    /// Type errors.
    pub diagnostics: Diagnostics,
}

/// The names of roles and records in messages about types.
#[derive(Debug, Default)]
pub struct TypeNames {
    /// The roles.
    pub roles: Vec<String>,
    /// The plural of each role.
    pub plurals: Vec<String>,
    /// The records.
    pub records: Vec<String>,
}

/// A type that contains others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Container {
    /// A list, which can contain simple values and records.
    List,
    /// A record, which can contain simple values.
    Record,
    /// A table, which can contain everything except tables.
    Table,
}

/// The state of a type variable: unified with another, free, or bound because of a span.
#[derive(Debug)]
enum Slot {
    Link(TypeId),
    Unknown,
    Known(Type, Span),
}

impl TypeTable {
    /// Creates an empty table.
    pub fn new(names: TypeNames) -> TypeTable {
        TypeTable {
            names,
            ..TypeTable::default()
        }
    }

    /// Creates a free type variable.
    pub fn fresh_variable(&mut self) -> TypeId {
        self.slots.push(Slot::Unknown);
        TypeId(self.slots.len() - 1)
    }

    /// Creates a variable that is bound to a type. Type errors cite `span` as the reason.
    pub fn new_variable_with_type(&mut self, ty: Type, span: Span) -> TypeId {
        self.slots.push(Slot::Known(ty, span));
        TypeId(self.slots.len() - 1)
    }

    /// Creates a variable for the type of `none`: a number, a word, an actor or a record.
    pub fn new_variable_for_none(&mut self, span: Span) -> TypeId {
        let id = self.fresh_variable();
        self.nones.push((id, span));
        id
    }

    /// Requires that `id` turns out to be a set or a list.
    pub fn require_set_or_list(&mut self, id: TypeId, span: Span) {
        self.countables.push((id, span));
    }

    /// Requires that `id` turns out to be a type that `container` can contain.
    pub fn require_valid_element_type(&mut self, container: Container, id: TypeId, span: Span) {
        self.elements.push((container, id, span));
    }

    /// Creates the type of a list.
    pub fn new_list_type(&mut self, element: TypeId, span: &Span) -> TypeId {
        self.require_valid_element_type(Container::List, element, span.clone());
        self.new_variable_with_type(Type::List(element), span.clone())
    }

    /// Creates the type of a table with an entry for each actor of a role.
    pub fn new_table_type(&mut self, role: RoleId, entry: TypeId, span: &Span) -> TypeId {
        self.require_valid_element_type(Container::Table, entry, span.clone());
        self.new_variable_with_type(Type::Table(role, entry), span.clone())
    }

    /// Keeps the inferred types, and discards the errors and the deferred constraints.
    pub fn start_second_pass(&mut self) {
        self.diagnostics.clear();
        self.nones.clear();
        self.countables.clear();
        self.elements.clear();
    }

    /// Returns the type of a variable, if it is known.
    pub fn resolve(&self, id: TypeId) -> Option<Type> {
        match &self.slots[self.find_root(id).0] {
            Slot::Known(known, _) => Some(*known),
            _ => None,
        }
    }

    /// Unifies two types, or reports an error at `span`.
    pub fn unify(&mut self, expected: TypeId, actual: TypeId, span: &Span) {
        let a = self.find_root(expected);
        let b = self.find_root(actual);
        if a == b {
            return;
        }

        match (&self.slots[a.0], &self.slots[b.0]) {
            (Slot::Unknown, _) => self.slots[a.0] = Slot::Link(b),
            (_, Slot::Unknown) => self.slots[b.0] = Slot::Link(a),
            (Slot::Known(Type::List(x), _), Slot::Known(Type::List(y), _)) => {
                self.unify_containers(a, b, *x, *y, span);
            }
            (Slot::Known(Type::Table(role, x), _), Slot::Known(Type::Table(other, y), _))
                if role == other =>
            {
                self.unify_containers(a, b, *x, *y, span);
            }
            // Equal simple types need no link, so each keeps its own span as the reason.
            (Slot::Known(x, _), Slot::Known(y, _)) if x == y => {}

            (Slot::Known(x, reason), Slot::Known(y, _)) => {
                let (expected, actual) = self.describe_type_pair(*x, *y);
                let message = format!("expected {expected}, found {actual}");
                let help = help_for_mismatch(*x, *y, &self.names);

                let mut error = Diagnostic::error(span.clone(), message).help(help);
                // `expect_type` gives the same span as its reason, which would only repeat the
                // error.
                if reason != span {
                    error = error
                        .with_related_span(reason.clone(), format!("{expected} because of this"));
                }
                self.diagnostics.push(error);
            }
            (Slot::Link(_), _) | (_, Slot::Link(_)) => unreachable!("roots are no links"),
        }
    }

    /// Unifies the lists or tables `a` and `b`, and then their element types.
    fn unify_containers(
        &mut self,
        a: TypeId,
        b: TypeId,
        a_element: TypeId,
        b_element: TypeId,
        span: &Span,
    ) {
        // Linking them first ends the recursion if a type contains itself.
        self.slots[a.0] = Slot::Link(b);
        self.unify(a_element, b_element, span);
    }

    fn report_error(&mut self, span: Span, message: String, help: &str) {
        let error = Diagnostic::error(span, message).help(help);
        self.diagnostics.push(error);
    }

    /// Requires that `actual` is the type `expected`.
    pub fn expect_type(&mut self, expected: Type, actual: TypeId, span: &Span) {
        let expected = self.new_variable_with_type(expected, span.clone());
        self.unify(expected, actual, span);
    }

    /// Checks the deferred constraints.
    pub fn check_deferred_constraints(&mut self) {
        // Element types come first, so that a `none` of a type that is reported there gets no
        // second error.
        let reported = self.check_element_types();

        for (id, span) in std::mem::take(&mut self.nones) {
            let Some(known) = self.resolve(id) else {
                continue;
            };
            if reported.contains(&self.find_root(id)) {
                continue;
            }

            let help = match known {
                Type::Set => "write `{}` for an empty set",
                Type::List(_) => "write `[]` for an empty list",
                Type::Table(..) => {
                    "a table itself cannot be `none`; use `none` for one of its entries instead"
                }
                Type::Truth => "compare it with something: `x != none`",
                _ => continue,
            };
            self.report_error(
                span,
                format!("`none` is not {}", describe_type(known)),
                help,
            );
        }

        for (id, span) in std::mem::take(&mut self.countables) {
            let Some(known) = self.resolve(id) else {
                continue;
            };
            if !matches!(known, Type::Set | Type::List(_)) {
                let message = format!("cannot count {}", describe_type(known));
                self.report_error(span, message, "`count` takes a set or a list");
            }
        }
    }

    /// Reports types inside lists, records or tables where they are not allowed, and returns them.
    fn check_element_types(&mut self) -> Vec<TypeId> {
        let mut reported = Vec::new();
        for (container, id, span) in std::mem::take(&mut self.elements) {
            let Some(known) = self.resolve(id) else {
                continue;
            };
            let is_collection = matches!(known, Type::Set | Type::List(_));

            let (fits, message, help) = match container {
                Container::List => (
                    !is_collection,
                    "a list",
                    "lists can contain numbers, words, actors or records",
                ),
                Container::Record => (
                    !is_collection && !matches!(known, Type::Record(_)),
                    "a record",
                    "fields can contain numbers, words or actors",
                ),
                Container::Table => (
                    true,
                    "a table",
                    "tables can contain numbers, words, actors, records, sets or lists",
                ),
            };

            if !fits || matches!(known, Type::Truth | Type::Table(..)) {
                let message = format!("{message} cannot contain {}", describe_type(known));
                self.report_error(span, message, help);
                reported.push(self.find_root(id));
            }
        }
        reported
    }

    /// Describes two types for one message. Two records are distinguished by their names, and two
    /// tables by their roles.
    fn describe_type_pair(&self, a: Type, b: Type) -> (String, String) {
        if std::mem::discriminant(&a) == std::mem::discriminant(&b) {
            (
                self.describe_type_precisely(a),
                self.describe_type_precisely(b),
            )
        } else {
            (describe_type(a).to_string(), describe_type(b).to_string())
        }
    }

    /// Describes a type, including the name of its record or its role.
    fn describe_type_precisely(&self, ty: Type) -> String {
        match ty {
            Type::Record(index) => format!("`{}`", self.names.records[usize::from(index)]),
            Type::Table(role, _) => {
                format!("a table of {}", self.names.plurals[usize::from(role.0)])
            }
            other => describe_type(other).to_string(),
        }
    }

    fn find_root(&self, mut id: TypeId) -> TypeId {
        while let Slot::Link(next) = self.slots[id.0] {
            id = next;
        }
        id
    }
}

/// Returns the name of a type in messages, with its article.
pub fn describe_type(ty: Type) -> &'static str {
    match ty {
        Type::Number => "a number",
        Type::Word => "a word",
        Type::Actor => "an actor",
        Type::Set => "a set of actors",
        Type::List(_) => "a list",
        Type::Record(_) => "a record",
        Type::Table(..) => "a table",
        Type::Truth => "a condition",
    }
}

/// Returns help for a type mismatch.
fn help_for_mismatch(expected: Type, actual: Type, names: &TypeNames) -> String {
    let role = names.roles.first().map_or("", String::as_str);
    let help = match (expected, actual) {
        (Type::Number, Type::Actor) => "use `number(x)` to get the number of actor `x`",
        (Type::Actor, Type::Number) => {
            return format!(
                "use `{role}(n)` to get the {role} with number `n`; a set holds only actors, so \
                 keep numbers in a list, `seen = []`, with `append x to seen`"
            );
        }
        (Type::Record(_), Type::Record(_)) | (Type::Table(..), Type::Table(..)) => {
            "use the same type in both places"
        }
        (Type::Set, Type::List(_)) => {
            "`add` and `remove` are for sets of actors, `{}`; a list has `append x to list` and \
             `drop first of list`"
        }
        (_, Type::Record(_)) => "to read a field of a record, write `x.name`",
        (Type::Record(index), _) => {
            let record = &names.records[usize::from(index)];
            return format!("build a record from its fields: `{record}(…)`");
        }
        (_, Type::Table(..)) => "to read the entry for actor `a`, write `x[a]`",
        (Type::Number, Type::Set | Type::List(_)) => "use `count(x)` to get the number of elements",
        (Type::Actor, Type::Set) => {
            return format!("use a single actor: `self`, a sender, or `{role}(n)`");
        }
        (_, Type::Truth) => "a condition is not a value; use it after `when` or `if`",
        (Type::Truth, _) => "compare it with something: `x = 1`",
        _ => "use the same type in both places",
    };

    help.to_string()
}
