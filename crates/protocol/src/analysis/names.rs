//! The symbol tables of a protocol: declares names, resolves them, and reports errors about them.

use crate::analysis::types::{Names, TypeId, Types};
use crate::analysis::uses::Noted;
use crate::builtin::{Signature, find_function};
use crate::foreign_syntax;
use crate::program::{LabelId, MessageId, RegisterId, RoleId, index};
use crate::tree::{Label, Named, RecordNode, RegisterNode, RoleNode, STATEMENTS, Tree};
use diagnostic::help::Help;
use diagnostic::reader::Unreadable;
use diagnostic::{Diagnostic, Diagnostics, Place, Source, any_mistake, suggest, with_article};
use std::cell::RefCell;
use std::ops::Range;
use std::sync::Arc;

/// The words besides [`STATEMENT_KEYWORDS`] that cannot be used as names. Adding one would break
/// the protocols that use it, so newer keywords and functions are not reserved.
const RESERVED: [&str; 31] = [
    "role",
    "record",
    "limit",
    "invariant",
    "goal",
    "judge",
    "never",
    "outcome",
    "search",
    "on",
    "action",
    "when",
    "each",
    "implies",
    "others",
    "to",
    "from",
    "queued",
    "durable",
    "self",
    "none",
    "and",
    "or",
    "not",
    "in",
    "all",
    "some",
    "count",
    "by",
    "after",
    "restart",
];
/// Options of a `search`. A limit cannot have one of these names, because no search could set it.
const OF_SEARCHES: [&str; 6] = [
    "crashes",
    "duplicates",
    "losses",
    "partitions",
    "states",
    "worlds",
];
/// The maximum number of roles in a protocol.
pub const ROLES_MAX: usize = 8;
/// The maximum number of registers of a role, of messages, of limits, of claims, and so on.
pub const NAMES_MAX: usize = 64;
/// The maximum number of fields in a record.
const FIELDS_MAX: usize = 6;
/// The maximum number of words and of labels in a protocol: their indices must fit into a byte.
const SMALL_MAX: usize = 256;

/// A register whose type is being inferred.
#[derive(Clone, Debug)]
pub struct KnownRegister {
    /// Its name.
    pub name: Named,
    /// Its type.
    pub holds: TypeId,
}

/// A message whose types are being inferred.
#[derive(Clone, Debug)]
pub struct KnownMessage {
    /// Its name where it was first used.
    pub name: Named,
    /// The types of its values.
    pub carries: Vec<TypeId>,
}

index! {
    RoleId => Vec<(Named, Vec<KnownRegister>)>: (Named, Vec<KnownRegister>),
    MessageId => Vec<KnownMessage>: KnownMessage,
}

/// A record whose field types are being inferred.
#[derive(Clone, Debug)]
pub struct KnownRecord {
    /// Its name.
    pub name: Named,
    /// Its fields and their types.
    pub fields: Vec<(Named, TypeId)>,
}

/// A declaration with a name.
pub trait HasName {
    /// Returns the name.
    fn name(&self) -> &Named;
}

impl HasName for Named {
    fn name(&self) -> &Named {
        self
    }
}

impl<T> HasName for (Named, T) {
    fn name(&self) -> &Named {
        &self.0
    }
}

/// Implements [`HasName`] for structs with a field `name`.
macro_rules! impl_has_name {
    ($($type:ty),+) => {$(
        impl HasName for $type {
            fn name(&self) -> &Named {
                &self.name
            }
        }
    )+};
}
pub(crate) use impl_has_name;

impl_has_name!(KnownRegister, KnownMessage, KnownRecord);
impl_has_name!(Label, RecordNode, RegisterNode, RoleNode);

/// Returns the index of the item with this name.
pub fn position<T: HasName>(items: &[T], name: &str) -> Option<usize> {
    items.iter().position(|item| item.name().text == name)
}

/// Returns the names of the items, with their ranges.
pub fn names<T: HasName>(items: &[T]) -> Vec<&Named> {
    items.iter().map(HasName::name).collect()
}

/// Returns the names of the items as owned strings.
pub fn copies<T: HasName>(items: &[T]) -> Vec<String> {
    texts(items).map(String::from).collect()
}

/// Iterates over the names of the items.
pub fn texts<T: HasName>(items: &[T]) -> impl Iterator<Item = &str> + Clone {
    items.iter().map(|item| item.name().text.as_str())
}

/// The state of semantic analysis: symbol tables, inferred types and diagnostics.
#[derive(Debug)]
pub struct Checker {
    /// The source of the protocol.
    pub source: Arc<Source>,
    /// The roles, with their registers.
    pub roles: Vec<(Named, Vec<KnownRegister>)>,
    /// The plural of each role.
    pub plurals: Vec<String>,
    /// Where the plural of each role is declared: in a word of its own, or by the role's name.
    said: Vec<Range<usize>>,
    /// The records.
    pub records: Vec<KnownRecord>,
    /// The messages, in the order of their first use.
    pub messages: Vec<KnownMessage>,
    /// The message that notifies of a crash, if there is a rule for it.
    pub crash: Option<MessageId>,
    /// Whether a claim asks what is under way.
    pub asks_of_messages: bool,
    /// The words that registers hold.
    pub words: Vec<Named>,
    /// The limits.
    pub limits: Vec<Named>,
    /// The labels, each as it was first used.
    pub labels: Vec<Label>,
    /// All types.
    pub types: Types,
    /// Whether this is the second pass, in which types that are still unknown get defaults.
    pub may_guess: bool,
    /// All errors except type errors. The cell lets methods report through a shared reference.
    diagnostics: RefCell<Diagnostics>,
    /// The resolved names, for editors.
    pub noted: RefCell<Noted>,
}

impl Checker {
    /// Creates an analyzer with the declarations of an AST.
    pub fn of(source: &Arc<Source>, tree: &Tree) -> Checker {
        let plurals: Vec<String> = tree.roles.iter().map(all_of).collect();
        let type_names = Names {
            roles: copies(&tree.roles),
            plurals: plurals.clone(),
            records: copies(&tree.records),
        };

        let plural_range =
            |role: &RoleNode| role.plural.as_ref().unwrap_or(&role.name).range.clone();

        let mut checker = Checker {
            source: source.clone(),
            roles: Vec::new(),
            plurals,
            said: tree.roles.iter().map(plural_range).collect(),
            records: Vec::new(),
            may_guess: false,
            messages: Vec::new(),
            crash: None,
            asks_of_messages: false,
            words: Vec::new(),
            limits: names(&tree.limits).into_iter().cloned().collect(),
            labels: Vec::new(),
            types: Types::new(type_names),
            diagnostics: RefCell::default(),
            noted: RefCell::default(),
        };

        checker.declare(tree);
        checker
    }

    /// Adds the declarations of an AST, and reports names that cannot be used.
    fn declare(&mut self, tree: &Tree) {
        for role in &tree.roles {
            self.role(role);
        }
        for record in &tree.records {
            self.record(record);
        }

        self.distinct("record", &names(&tree.records), NAMES_MAX);
        self.distinct("role", &names(&tree.roles), ROLES_MAX);
        self.plurals(&tree.roles);
        self.distinct("limit", &names(&tree.limits), NAMES_MAX);

        for limit in &self.limits {
            if OF_SEARCHES.contains(&limit.text.as_str()) {
                let message = format!("a limit cannot be called `{}`", limit.text);
                let help = "this word has another meaning in a `search`";
                self.mistake(self.place(&limit.range), message, help);
            }
        }

        let claims = tree.claims.iter().filter_map(|claim| claim.name.as_ref());
        self.distinct("claim", &claims.collect::<Vec<_>>(), NAMES_MAX);
        self.clashes(&tree.roles);
    }

    /// Reports an error, with help on how to correct it.
    pub fn mistake(
        &self,
        span: Place,
        message: impl Into<String>,
        help: impl Into<Help>,
    ) -> Unreadable {
        self.report(Diagnostic::mistake(span, message).help(help))
    }

    /// Reports an error that involves a second range, which gets `other_label`.
    pub fn conflict(
        &self,
        range: &Range<usize>,
        message: impl Into<String>,
        other: &Range<usize>,
        other_label: &str,
        help: impl Into<Help>,
    ) -> Unreadable {
        let error = Diagnostic::mistake(self.place(range), message);
        self.report(error.also(self.place(other), other_label).help(help))
    }

    /// Adds a diagnostic.
    pub fn report(&self, diagnostic: Diagnostic) -> Unreadable {
        self.diagnostics.borrow_mut().push(diagnostic);
        Unreadable
    }

    /// Returns the span for a range of the source.
    pub fn place(&self, range: &Range<usize>) -> Place {
        self.source.place(range.clone())
    }

    /// Records that `name` refers to the declaration at `declared`.
    pub fn note(&self, kind: &'static str, name: &Named, declared: &Range<usize>) {
        // Hidden names, such as that of the current receiver, do not occur in the source.
        if self.source.text[name.range.clone()] == name.text {
            self.noted.borrow_mut().note(kind, &name.range, declared);
        }
    }

    /// Records the type of the value that `name` declares.
    pub fn note_type(&self, name: &Named, type_id: TypeId) {
        self.noted.borrow_mut().note_type(name, type_id);
    }

    /// Returns whether there are any errors so far.
    pub fn is_mistaken(&self) -> bool {
        any_mistake(&self.diagnostics.borrow()) || any_mistake(&self.types.diagnostics)
    }

    /// Returns all diagnostics.
    pub fn into_diagnostics(self) -> Diagnostics {
        let mut diagnostics = self.types.diagnostics;
        diagnostics.extend(self.diagnostics.into_inner());
        diagnostics
    }

    /// Discards the errors and labels of the first pass, but keeps the inferred types.
    pub fn begin_again(&mut self) {
        self.diagnostics.get_mut().clear();
        self.labels.clear();
        self.types.begin_again();
        self.may_guess = true;
    }

    fn record(&mut self, record: &RecordNode) {
        let name = &record.name;
        self.distinct("field", &names(&record.fields), FIELDS_MAX);

        if record.fields.is_empty() {
            let help = format!("list its fields: `record {}(term, value)`", name.text);
            self.mistake(self.place(&name.range), "this record has no fields", help);
        }

        if let Some(role) = position(&self.roles, &name.text) {
            let role = &self.roles[role].0.range;
            let message = format!("`{}` is already a role", name.text);
            self.conflict(&name.range, message, role, "this", "rename one of them");
        }

        // Any other function gives way to a record of the same name, so that a new function never
        // breaks a protocol. `sum(` always begins a loop.
        if find_function(&name.text).is_some_and(|builtin| builtin.signature == Signature::Sum) {
            let message = format!("`{}` is already a function", name.text);
            self.mistake(self.place(&name.range), message, "rename the record");
        }

        let mut fields = Vec::new();
        for field in &record.fields {
            let type_id = self.types.unknown();
            self.note_type(field, type_id);
            fields.push((field.clone(), type_id));
        }

        self.records.push(KnownRecord {
            name: name.clone(),
            fields,
        });
    }

    fn role(&mut self, role: &RoleNode) {
        self.distinct("register", &names(&role.registers), NAMES_MAX);

        let mut registers = Vec::new();

        for register in &role.registers {
            let type_id = self.types.unknown();
            self.note_type(&register.name, type_id);
            registers.push(KnownRegister {
                name: register.name.clone(),
                holds: type_id,
            });
        }

        self.roles.push((role.name.clone(), registers));

        for word in role.registers.iter().flat_map(|register| &register.words) {
            self.reserved("word", word);
            self.note("word", word, &word.range);
            if position(&self.words, &word.text).is_none() {
                self.words.push(word.clone());
                self.too_many("words", self.words.len(), &word.range);
            }
        }
    }

    /// Reports plurals that are the same as the name or the plural of another role.
    fn plurals(&self, roles: &[RoleNode]) {
        for (index, (role, plural)) in roles.iter().zip(&self.plurals).enumerate() {
            if let Some(explicit) = &role.plural {
                self.reserved("role", explicit);
                self.note("role", explicit, &explicit.range);
            }

            let is_same = |other: &usize| {
                let name = &roles[*other].name.text;
                let is_twice = *other < index && self.plurals[*other] == *plural;
                *name != role.name.text && (is_twice || name == plural)
            };
            let Some(other) = (0..roles.len()).find(is_same) else {
                continue;
            };

            let name = role.plural.as_ref().unwrap_or(&role.name);
            let message = format!("the plural `{plural}` is already taken");
            let help = format!("choose another plural: `role {}, …`", role.name.text);
            let other = &roles[other].name.range;
            self.conflict(&name.range, message, other, "by this role", help);
        }
    }

    /// Reports, once, that there are more of something than a byte can index.
    fn too_many(&self, noun: &str, count: usize, range: &Range<usize>) {
        if count == SMALL_MAX + 1 {
            let message = format!("more than {SMALL_MAX} {noun}");
            self.mistake(self.place(range), message, "make the protocol smaller");
        }
    }

    /// Reports words with the same name as a register of the same role or a limit.
    fn clashes(&self, roles: &[RoleNode]) {
        for role in roles {
            let others: Vec<&Named> = names(&role.registers)
                .into_iter()
                .chain(&self.limits)
                .collect();

            for word in role.registers.iter().flat_map(|register| &register.words) {
                self.already_defined(word, &others);
            }
        }
    }

    /// Reports a name that is also among `others`.
    pub fn already_defined(&self, name: &Named, others: &[&Named]) {
        if let Some(other) = others.iter().find(|other| other.text == name.text) {
            let message = format!("`{}` is already defined", name.text);
            let help = "rename one of them";
            self.conflict(&name.range, message, &other.range, "this", help);
        }
    }

    /// Records declarations, and reports names that are reserved, duplicated or too many.
    pub fn distinct(&self, kind: &'static str, declared: &[&Named], max: usize) {
        for (index, name) in declared.iter().enumerate() {
            self.reserved(kind, name);
            self.note(kind, name, &name.range);

            if let Some(first) = declared[..index]
                .iter()
                .find(|first| first.text == name.text)
            {
                let message = format!("a second {kind} called `{}`", name.text);
                let first = &first.range;
                let help = "rename one of them";
                self.conflict(&name.range, message, first, "first here", help);
            } else if index == max {
                let message = format!("more than {max} {kind}s");
                let span = self.place(&name.range);
                self.mistake(span, message, "make the protocol smaller");
            }
        }
    }

    fn reserved(&self, kind: &str, name: &Named) {
        let mut keywords = STATEMENTS.iter().chain(&RESERVED);
        if keywords.any(|word| *word == name.text) {
            let message = format!("{} cannot be called `{}`", with_article(kind), name.text);
            self.mistake(self.place(&name.range), message, "it is a keyword");
        }
    }

    /// Resolves the singular name of a role, and reports an unknown one.
    pub fn role_called(&self, name: &Named) -> Option<RoleId> {
        let Some(index) = position(&self.roles, &name.text) else {
            return self.unknown("role", name, texts(&self.roles)).none();
        };
        self.note("role", name, &self.roles[index].0.range);
        small(index).map(RoleId)
    }

    /// Resolves the plural of a role, `acceptors`, and reports an unknown one.
    pub fn role_of_all(&self, name: &Named) -> Option<RoleId> {
        let role = self.plural(name);
        if role.is_none() {
            self.unknown("role", name, self.plurals.iter().map(String::as_str));
        }
        role
    }

    /// Returns the role with this plural, and records the use.
    pub fn plural(&self, name: &Named) -> Option<RoleId> {
        let (text, all) = (&name.text, || texts(&self.roles).zip(&self.plurals));
        // Protocols of earlier versions may use `processes` for something else, and say `processs`.
        let is_limit_or_word = self
            .limits
            .iter()
            .chain(&self.words)
            .any(|it| it.text == *text);
        let is_legacy =
            |(role, all): (&str, &String)| *all == plural(role) && former_plural(role) == *text;
        let role = all()
            .position(|(role, all)| {
                all == text
                    && !(is_limit_or_word && *all == plural(role) && *all != former_plural(role))
            })
            .or_else(|| all().position(is_legacy))?;
        self.note("role", name, &self.said[role]);
        small(role).map(RoleId)
    }

    /// Resolves the name of a register, and reports an unknown one.
    pub fn register(&self, role: RoleId, name: &Named) -> Option<RegisterId> {
        let (role, registers) = &self.roles[role];
        if let Some(index) = position(registers, &name.text) {
            self.note("register", name, &registers[index].name.range);
            return small(index).map(RegisterId);
        }

        let candidates = || texts(registers);
        let declare = format!("declare it in `role {}`: `{} = …`", role.text, name.text);
        let text = match suggest::nearest(&name.text, candidates()) {
            Some(near) => format!("did you mean `{near}`? If not, {declare}"),
            None if registers.is_empty() => declare,
            None => format!(
                "{}; or {declare}",
                suggest::remedy(&name.text, candidates())
            ),
        };

        let instead = suggest::instead(&name.text, candidates());
        let message = format!("`{}` has no register `{}`", role.text, name.text);
        self.mistake(self.place(&name.range), message, Help { instead, text })
            .none()
    }

    /// Returns the type of a register.
    pub fn holds(&self, role: RoleId, register: RegisterId) -> TypeId {
        self.roles[role].1[usize::from(register.0)].holds
    }

    /// Returns the ID of a label, and declares it at its first use. Several lines can share a
    /// label.
    pub fn label(&mut self, label: Option<&Label>) -> Option<LabelId> {
        let label = label?;
        let Named { text, range } = &label.name;
        // The range of a label includes the `@`, which a rename must leave alone.
        let name = Named {
            text: text.clone(),
            range: range.start + 1..range.end,
        };
        self.note("label", &name, &name.range);

        let Some(index) = position(&self.labels, text) else {
            self.labels.push(label.clone());
            self.too_many("labels", self.labels.len(), range);
            return small(self.labels.len() - 1);
        };

        let first = &self.labels[index];

        if first.is_off != label.is_off {
            let (has, other) = if label.is_off {
                ("is", "is not")
            } else {
                ("is not", "is")
            };

            let message = format!("`@{text}` {has} `off` here, but {other} elsewhere");
            let help = "give the two lines different labels; a scene can name both";
            self.conflict(range, message, &first.name.range, "here", help);
        }

        small(index)
    }

    /// Returns help if `name` seems to be meant as the plural of a role, but is not: `processes`.
    fn otherwise_called(&self, name: &str) -> Option<String> {
        let is_meant = |role: &str, role_plural: &str| {
            let suffix = name.strip_prefix(role).unwrap_or_default();
            role_plural == plural(role)
                && role_plural != name
                && matches!(suffix, "s" | "es" | "en")
        };

        let mut roles = texts(&self.roles).zip(&self.plurals);
        let (role, role_plural) = roles.find(|(role, role_plural)| is_meant(role, role_plural))?;
        Some(format!(
            "the plural is `{role_plural}`; to use another one, write `role {role}, {name}`"
        ))
    }

    /// Reports an unknown name, and suggests what may have been meant.
    pub fn unknown<'n>(
        &self,
        kind: &str,
        name: &Named,
        candidates: impl Iterator<Item = &'n str> + Clone,
    ) -> Unreadable {
        let message = format!("unknown {kind} `{}`", name.text);
        let remedy = || suggest::remedy(&name.text, candidates);
        let plural_help = self.otherwise_called(&name.text).filter(|_| kind == "role");
        let help = plural_help.map_or_else(remedy, Help::from);

        self.mistake(self.place(&name.range), message, help)
    }
}

impl Checker {
    /// Reports an unknown name that is used as a value, in a rule of `role` if there is one.
    pub fn unknown_value(&self, name: &Named, all: &[String], role: Option<RoleId>) -> Unreadable {
        let all = || all.iter().map(String::as_str);
        let role = role.map(|role| &self.roles[role]);
        let is_register =
            |near: &str| role.is_some_and(|(_, registers)| position(registers, near).is_some());

        let declare = role.map_or(String::new(), |(role, _)| {
            format!("declare it in `role {}`: `{} = …`", role.text, name.text)
        });

        let text = if let Some(help) = foreign_syntax::value(&name.text) {
            help.to_string()
        } else if name.text == "self" {
            let all = &self.plurals[0];
            format!("a claim does not belong to an actor; name the actors: `all a in {all}: …`")
        } else if let Some(help) = self.otherwise_called(&name.text) {
            help
        } else if let Some(near) = suggest::nearest(&name.text, all()) {
            if is_register(near) {
                format!("did you mean `{near}`? If not, {declare}")
            } else {
                format!("did you mean `{near}`?")
            }
        } else {
            format!(
                "{}; to declare a word, list the words that a register can have: `x = {} or …`",
                suggest::remedy(&name.text, all()),
                name.text
            )
        };

        let help = Help {
            instead: suggest::instead(&name.text, all()),
            text,
        };
        let message = format!("unknown name `{}`", name.text);
        self.mistake(self.place(&name.range), message, help)
    }
}

/// Narrows an index to the byte that the program stores. An index that does not fit has been
/// reported already.
pub fn small(index: usize) -> Option<u8> {
    u8::try_from(index).ok()
}

/// Returns the explicit plural of a role, or else the default one.
pub fn all_of(role: &RoleNode) -> String {
    role.plural
        .as_ref()
        .map_or_else(|| plural(&role.name.text), |explicit| explicit.text.clone())
}

/// Returns the default plural of a role: `acceptors`, `entries`, `keys`, `processes`.
pub fn plural(role: &str) -> String {
    let ends_in_sibilant = ["s", "x", "z", "ch", "sh"]
        .iter()
        .any(|end| role.ends_with(end));
    let is_after_vowel = ["ay", "ey", "oy", "uy"]
        .iter()
        .any(|end| role.ends_with(end));
    if ends_in_sibilant {
        format!("{role}es")
    } else if is_after_vowel {
        format!("{role}s")
    } else {
        former_plural(role)
    }
}

/// Returns the default plural of earlier versions, which protocols and translations may still use:
/// `processs`, `keies`.
pub fn former_plural(role: &str) -> String {
    match role.strip_suffix('y') {
        Some(stem) => format!("{stem}ies"),
        None => format!("{role}s"),
    }
}
