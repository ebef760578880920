//! The symbol tables of a protocol: declares names, resolves them, and reports errors about them.

use crate::analysis::types::{TypeId, TypeNames, TypeTable};
use crate::analysis::uses::SymbolIndex;
use crate::ast::{Ast, Ident, Label, RecordNode, RegisterNode, RoleNode, STATEMENT_KEYWORDS};
use crate::builtin::{Signature, find_builtin};
use crate::foreign_syntax;
use crate::program::{LabelId, MessageId, RegisterId, RoleId, SoleActorUse, index};
use diagnostic::help::Help;
use diagnostic::reader::ErrorReported;
use diagnostic::{Diagnostic, Diagnostics, Source, Span, has_errors, suggest, with_article};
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
const SEARCH_OPTIONS: [&str; 5] = ["crashes", "duplicates", "losses", "partitions", "states"];
/// The maximum number of roles in a protocol.
pub const ROLES_MAX: usize = 8;
/// The maximum number of registers of a role, of messages, of limits, of claims, and so on.
pub const NAMES_MAX: usize = 64;
/// The maximum number of fields in a record.
const FIELDS_MAX: usize = 6;
/// The maximum number of words and of labels in a protocol: their indices must fit into a byte.
const BYTE_INDEXED_MAX: usize = 256;

/// A register whose type is being inferred.
#[derive(Clone, Debug)]
pub struct RegisterSymbol {
    /// Its name.
    pub name: Ident,
    /// Its type.
    pub type_id: TypeId,
}

/// A message whose types are being inferred.
#[derive(Clone, Debug)]
pub struct MessageSymbol {
    /// Its name where it was first used.
    pub name: Ident,
    /// The types of its values.
    pub value_types: Vec<TypeId>,
}

index! {
    RoleId => Vec<(Ident, Vec<RegisterSymbol>)>: (Ident, Vec<RegisterSymbol>),
    MessageId => Vec<MessageSymbol>: MessageSymbol,
}

/// A record whose field types are being inferred.
#[derive(Clone, Debug)]
pub struct RecordSymbol {
    /// Its name.
    pub name: Ident,
    /// Its fields and their types.
    pub fields: Vec<(Ident, TypeId)>,
}

/// A declaration with a name.
pub trait HasName {
    /// Returns the name.
    fn name(&self) -> &Ident;
}

impl HasName for Ident {
    fn name(&self) -> &Ident {
        self
    }
}

impl<T> HasName for (Ident, T) {
    fn name(&self) -> &Ident {
        &self.0
    }
}

/// Implements [`HasName`] for structs with a field `name`.
macro_rules! impl_has_name {
    ($($type:ty),+) => {$(
        impl HasName for $type {
            fn name(&self) -> &Ident {
                &self.name
            }
        }
    )+};
}
pub(crate) use impl_has_name;

impl_has_name!(RegisterSymbol, MessageSymbol, RecordSymbol);
impl_has_name!(Label, RecordNode, RegisterNode, RoleNode);

/// Returns the index of the item with this name.
pub fn index_by_name<T: HasName>(items: &[T], name: &str) -> Option<usize> {
    items.iter().position(|item| item.name().text == name)
}

/// Returns the names of the items, with their ranges.
pub fn idents_of<T: HasName>(items: &[T]) -> Vec<&Ident> {
    items.iter().map(HasName::name).collect()
}

/// Returns the names of the items as owned strings.
pub fn owned_names<T: HasName>(items: &[T]) -> Vec<String> {
    name_strs(items).map(String::from).collect()
}

/// Iterates over the names of the items.
pub fn name_strs<T: HasName>(items: &[T]) -> impl Iterator<Item = &str> + Clone {
    items.iter().map(|item| item.name().text.as_str())
}

/// The state of semantic analysis: symbol tables, inferred types and diagnostics.
#[derive(Debug)]
pub struct Analyzer {
    /// The source of the protocol.
    pub source: Arc<Source>,
    /// The roles, with their registers.
    pub roles: Vec<(Ident, Vec<RegisterSymbol>)>,
    /// The plural of each role.
    pub plurals: Vec<String>,
    /// Where the plural of each role is declared: in a word of its own, or by the role's name.
    plural_ranges: Vec<Range<usize>>,
    /// The records.
    pub records: Vec<RecordSymbol>,
    /// The messages, in the order of their first use.
    pub messages: Vec<MessageSymbol>,
    /// The message that notifies of a crash, if there is a rule for it.
    pub crash: Option<MessageId>,
    /// Whether a claim asks what is under way.
    pub observes_messages: bool,
    /// The places where the name of a role stands for its only actor.
    pub sole_actor_uses: Vec<SoleActorUse>,
    /// The words that registers hold.
    pub words: Vec<Ident>,
    /// The limits.
    pub limits: Vec<Ident>,
    /// The labels, each as it was first used.
    pub labels: Vec<Label>,
    /// All types.
    pub types: TypeTable,
    /// Whether this is the second pass, in which types that are still unknown get defaults.
    pub is_second_pass: bool,
    /// All errors except type errors. The cell lets methods report through a shared reference.
    diagnostics: RefCell<Diagnostics>,
    /// The resolved names, for editors.
    pub symbol_index: RefCell<SymbolIndex>,
}

impl Analyzer {
    /// Creates an analyzer with the declarations of an AST.
    pub fn new(source: &Arc<Source>, tree: &Ast) -> Analyzer {
        let plurals: Vec<String> = tree.roles.iter().map(plural_of_role).collect();
        let type_names = TypeNames {
            roles: owned_names(&tree.roles),
            plurals: plurals.clone(),
            records: owned_names(&tree.records),
        };

        let plural_range =
            |role: &RoleNode| role.plural.as_ref().unwrap_or(&role.name).range.clone();

        let mut analyzer = Analyzer {
            source: source.clone(),
            roles: Vec::new(),
            plurals,
            plural_ranges: tree.roles.iter().map(plural_range).collect(),
            records: Vec::new(),
            is_second_pass: false,
            messages: Vec::new(),
            crash: None,
            observes_messages: false,
            sole_actor_uses: Vec::new(),
            words: Vec::new(),
            limits: idents_of(&tree.limits).into_iter().cloned().collect(),
            labels: Vec::new(),
            types: TypeTable::new(type_names),
            diagnostics: RefCell::default(),
            symbol_index: RefCell::default(),
        };

        analyzer.declare_items(tree);
        analyzer
    }

    /// Adds the declarations of an AST, and reports names that cannot be used.
    fn declare_items(&mut self, tree: &Ast) {
        for role in &tree.roles {
            self.declare_role(role);
        }
        for record in &tree.records {
            self.declare_record(record);
        }

        self.check_declarations("record", &idents_of(&tree.records), NAMES_MAX);
        self.check_declarations("role", &idents_of(&tree.roles), ROLES_MAX);
        self.check_plurals(&tree.roles);
        self.check_declarations("limit", &idents_of(&tree.limits), NAMES_MAX);

        for limit in &self.limits {
            if SEARCH_OPTIONS.contains(&limit.text.as_str()) {
                let message = format!("a limit cannot be called `{}`", limit.text);
                let help = "choose another name; this one is an option of `search`";
                self.report_error(self.span(&limit.range), message, help);
            }
        }

        let claims = tree.claims.iter().filter_map(|claim| claim.name.as_ref());
        self.check_declarations("claim", &claims.collect::<Vec<_>>(), NAMES_MAX);
        self.check_word_clashes(&tree.roles);
    }

    /// Reports an error, with help on how to correct it.
    pub fn report_error(
        &self,
        span: Span,
        message: impl Into<String>,
        help: impl Into<Help>,
    ) -> ErrorReported {
        self.report_diagnostic(Diagnostic::error(span, message).help(help))
    }

    /// Reports an error that involves a second range, which gets `other_label`.
    pub fn report_error_with_related_range(
        &self,
        range: &Range<usize>,
        message: impl Into<String>,
        other: &Range<usize>,
        other_label: &str,
        help: impl Into<Help>,
    ) -> ErrorReported {
        let error = Diagnostic::error(self.span(range), message);
        self.report_diagnostic(
            error
                .with_related_span(self.span(other), other_label)
                .help(help),
        )
    }

    /// Adds a diagnostic.
    pub fn report_diagnostic(&self, diagnostic: Diagnostic) -> ErrorReported {
        self.diagnostics.borrow_mut().push(diagnostic);
        ErrorReported
    }

    /// Returns the span for a range of the source.
    pub fn span(&self, range: &Range<usize>) -> Span {
        self.source.span(range.clone())
    }

    /// Records that `name` refers to the declaration at `declared`.
    pub fn record_name_use(&self, kind: &'static str, name: &Ident, declared: &Range<usize>) {
        // Hidden names, such as that of the current receiver, do not occur in the source.
        if self.source.text[name.range.clone()] == name.text {
            self.symbol_index
                .borrow_mut()
                .record_name_use(kind, &name.range, declared);
        }
    }

    /// Records the type of the value that `name` declares.
    pub fn record_type(&self, name: &Ident, type_id: TypeId) {
        self.symbol_index.borrow_mut().record_type(name, type_id);
    }

    /// Returns whether there are any errors so far.
    pub fn has_errors(&self) -> bool {
        has_errors(&self.diagnostics.borrow()) || has_errors(&self.types.diagnostics)
    }

    /// Returns all diagnostics.
    pub fn into_diagnostics(self) -> Diagnostics {
        let mut diagnostics = self.types.diagnostics;
        diagnostics.extend(self.diagnostics.into_inner());
        diagnostics
    }

    /// Discards the errors and labels of the first pass, but keeps the inferred types.
    pub fn start_second_pass(&mut self) {
        self.diagnostics.get_mut().clear();
        self.labels.clear();
        self.types.start_second_pass();
        self.is_second_pass = true;
    }

    fn declare_record(&mut self, record: &RecordNode) {
        let name = &record.name;
        self.check_declarations("field", &idents_of(&record.fields), FIELDS_MAX);

        if record.fields.is_empty() {
            let help = format!("list its fields: `record {}(term, value)`", name.text);
            self.report_error(self.span(&name.range), "this record has no fields", help);
        }

        if let Some(role) = index_by_name(&self.roles, &name.text) {
            let role = &self.roles[role].0.range;
            let message = format!("`{}` is already a role", name.text);
            self.report_error_with_related_range(
                &name.range,
                message,
                role,
                "defined here",
                "rename one of them",
            );
        }

        // Any other function gives way to a record of the same name, so that a new function never
        // breaks a protocol. `sum(` always begins a loop.
        if find_builtin(&name.text).is_some_and(|builtin| builtin.signature == Signature::Sum) {
            let message = format!("`{}` is already a function", name.text);
            self.report_error(self.span(&name.range), message, "rename the record");
        }

        let mut fields = Vec::new();
        for field in &record.fields {
            let type_id = self.types.fresh_variable();
            self.record_type(field, type_id);
            fields.push((field.clone(), type_id));
        }

        self.records.push(RecordSymbol {
            name: name.clone(),
            fields,
        });
    }

    fn declare_role(&mut self, role: &RoleNode) {
        self.check_declarations("register", &idents_of(&role.registers), NAMES_MAX);

        let mut registers = Vec::new();

        for register in &role.registers {
            let type_id = self.types.fresh_variable();
            self.record_type(&register.name, type_id);
            registers.push(RegisterSymbol {
                name: register.name.clone(),
                type_id,
            });
        }

        self.roles.push((role.name.clone(), registers));

        for word in role.registers.iter().flat_map(|register| &register.words) {
            self.check_not_reserved("word", word);
            self.record_name_use("word", word, &word.range);
            if index_by_name(&self.words, &word.text).is_none() {
                self.words.push(word.clone());
                self.check_count_fits_byte("words", self.words.len(), &word.range);
            }
        }
    }

    /// Reports plurals that are the same as the name or the plural of another role.
    fn check_plurals(&self, roles: &[RoleNode]) {
        for (index, (role, plural)) in roles.iter().zip(&self.plurals).enumerate() {
            if let Some(explicit) = &role.plural {
                self.check_not_reserved("role", explicit);
                self.record_name_use("role", explicit, &explicit.range);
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
            self.report_error_with_related_range(
                &name.range,
                message,
                other,
                "used by this role",
                help,
            );
        }
    }

    /// Reports, once, that there are more of something than a byte can index.
    fn check_count_fits_byte(&self, noun: &str, count: usize, range: &Range<usize>) {
        if count == BYTE_INDEXED_MAX + 1 {
            let message = format!("more than {BYTE_INDEXED_MAX} {noun}");
            self.report_error(self.span(range), message, "make the protocol smaller");
        }
    }

    /// Reports words with the same name as a register of the same role or a limit.
    fn check_word_clashes(&self, roles: &[RoleNode]) {
        for role in roles {
            let others: Vec<&Ident> = idents_of(&role.registers)
                .into_iter()
                .chain(&self.limits)
                .collect();

            for word in role.registers.iter().flat_map(|register| &register.words) {
                self.check_no_name_clash(word, &others);
            }
        }
    }

    /// Reports a name that is also among `others`.
    pub fn check_no_name_clash(&self, name: &Ident, others: &[&Ident]) {
        if let Some(other) = others.iter().find(|other| other.text == name.text) {
            let message = format!("`{}` is already defined", name.text);
            let help = "rename one of them";
            self.report_error_with_related_range(
                &name.range,
                message,
                &other.range,
                "defined here",
                help,
            );
        }
    }

    /// Records declarations, and reports names that are reserved, duplicated or too many.
    pub fn check_declarations(&self, kind: &'static str, declared: &[&Ident], max: usize) {
        for (index, name) in declared.iter().enumerate() {
            self.check_not_reserved(kind, name);
            self.record_name_use(kind, name, &name.range);

            if let Some(first) = declared[..index]
                .iter()
                .find(|first| first.text == name.text)
            {
                let message = format!("duplicate {kind} `{}`", name.text);
                let first = &first.range;
                let help = "rename one of them";
                self.report_error_with_related_range(
                    &name.range,
                    message,
                    first,
                    "first defined here",
                    help,
                );
            } else if index == max {
                let message = format!("more than {max} {kind}s");
                let span = self.span(&name.range);
                self.report_error(span, message, "make the protocol smaller");
            }
        }
    }

    fn check_not_reserved(&self, kind: &str, name: &Ident) {
        let mut keywords = STATEMENT_KEYWORDS.iter().chain(&RESERVED);
        if keywords.any(|word| *word == name.text) {
            let message = format!("{} cannot be called `{}`", with_article(kind), name.text);
            self.report_error(
                self.span(&name.range),
                message,
                "it is a keyword; choose another name",
            );
        }
    }

    /// Resolves the singular name of a role, and reports an unknown one.
    pub fn resolve_role(&self, name: &Ident) -> Option<RoleId> {
        let Some(index) = index_by_name(&self.roles, &name.text) else {
            return self
                .report_unknown_name("role", name, name_strs(&self.roles))
                .into_none();
        };
        self.record_name_use("role", name, &self.roles[index].0.range);
        index_to_u8(index).map(RoleId)
    }

    /// Resolves the plural of a role, `acceptors`, and reports an unknown one.
    pub fn resolve_role_plural(&self, name: &Ident) -> Option<RoleId> {
        let role = self.find_role_by_plural(name);
        if role.is_none() {
            self.report_unknown_name("role", name, self.plurals.iter().map(String::as_str));
        }
        role
    }

    /// Returns the role with this plural, and records the use.
    pub fn find_role_by_plural(&self, name: &Ident) -> Option<RoleId> {
        let role = self
            .plurals
            .iter()
            .position(|plural| *plural == name.text)?;
        self.record_name_use("role", name, &self.plural_ranges[role]);
        index_to_u8(role).map(RoleId)
    }

    /// Resolves the name of a register, and reports an unknown one.
    pub fn resolve_register(&self, role: RoleId, name: &Ident) -> Option<RegisterId> {
        let (role, registers) = &self.roles[role];
        if let Some(index) = index_by_name(registers, &name.text) {
            self.record_name_use("register", name, &registers[index].name.range);
            return index_to_u8(index).map(RegisterId);
        }

        let candidates = || name_strs(registers);
        let declare = format!("declare it in `role {}`: `{} = …`", role.text, name.text);
        let text = match suggest::closest_match(&name.text, candidates()) {
            Some(near) => format!("did you mean `{near}`? If not, {declare}"),
            None if registers.is_empty() => declare,
            None => format!(
                "{}; or {declare}",
                suggest::unknown_name_help(&name.text, candidates())
            ),
        };

        let instead = suggest::build_suggestion(&name.text, candidates());
        let message = format!("`{}` has no register `{}`", role.text, name.text);
        self.report_error(self.span(&name.range), message, Help { instead, text })
            .into_none()
    }

    /// Returns the type of a register.
    pub fn register_type(&self, role: RoleId, register: RegisterId) -> TypeId {
        self.roles[role].1[usize::from(register.0)].type_id
    }

    /// Returns the ID of a label, and declares it at its first use. Several lines can share a
    /// label.
    pub fn intern_label(&mut self, label: Option<&Label>) -> Option<LabelId> {
        let label = label?;
        let Ident { text, range } = &label.name;
        // The range of a label includes the `@`, which a rename must leave alone.
        let name = Ident {
            text: text.clone(),
            range: range.start + 1..range.end,
        };
        self.record_name_use("label", &name, &name.range);

        let Some(index) = index_by_name(&self.labels, text) else {
            self.labels.push(label.clone());
            self.check_count_fits_byte("labels", self.labels.len(), range);
            return index_to_u8(self.labels.len() - 1);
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
            self.report_error_with_related_range(range, message, &first.name.range, "here", help);
        }

        index_to_u8(index)
    }

    /// Returns help if `name` seems to be meant as the plural of a role, but is not: `processes`.
    fn help_for_wrong_plural(&self, name: &str) -> Option<String> {
        let is_meant = |role: &str, role_plural: &str| {
            let suffix = name.strip_prefix(role).unwrap_or_default();
            role_plural == default_plural(role)
                && role_plural != name
                && matches!(suffix, "s" | "es" | "en")
        };

        let mut roles = name_strs(&self.roles).zip(&self.plurals);
        let (role, role_plural) = roles.find(|(role, role_plural)| is_meant(role, role_plural))?;
        Some(format!(
            "the plural is `{role_plural}`; to use another one, write `role {role}, {name}`"
        ))
    }

    /// Reports an unknown name, and suggests what may have been meant.
    pub fn report_unknown_name<'n>(
        &self,
        kind: &str,
        name: &Ident,
        candidates: impl Iterator<Item = &'n str> + Clone,
    ) -> ErrorReported {
        let message = format!("unknown {kind} `{}`", name.text);
        let remedy = || suggest::unknown_name_help(&name.text, candidates);
        let plural_help = self
            .help_for_wrong_plural(&name.text)
            .filter(|_| kind == "role");
        let help = plural_help.map_or_else(remedy, Help::from);

        self.report_error(self.span(&name.range), message, help)
    }
}

impl Analyzer {
    /// Reports an unknown name that is used as a value, in a rule of `role` if there is one.
    pub fn report_unknown_value(
        &self,
        name: &Ident,
        candidates: &[String],
        role: Option<RoleId>,
    ) -> ErrorReported {
        let candidates = || candidates.iter().map(String::as_str);
        let role = role.map(|role| &self.roles[role]);
        let is_register = |near: &str| {
            role.is_some_and(|(_, registers)| index_by_name(registers, near).is_some())
        };

        let declare = role.map_or(String::new(), |(role, _)| {
            format!("declare it in `role {}`: `{} = …`", role.text, name.text)
        });

        let text = if let Some(help) = foreign_syntax::help_for_literal(&name.text) {
            help.to_string()
        } else if name.text == "self" {
            let candidates = &self.plurals[0];
            format!("a claim has no `self`; name the actors instead: `all a in {candidates}: …`")
        } else if let Some(help) = self.help_for_wrong_plural(&name.text) {
            help
        } else if let Some(near) = suggest::closest_match(&name.text, candidates()) {
            if is_register(near) {
                format!("did you mean `{near}`? If not, {declare}")
            } else {
                format!("did you mean `{near}`?")
            }
        } else {
            format!(
                "{}; to declare a new word, list it among a register's values: `x = {} or …`",
                suggest::unknown_name_help(&name.text, candidates()),
                name.text
            )
        };

        let help = Help {
            instead: suggest::build_suggestion(&name.text, candidates()),
            text,
        };
        let message = format!("unknown name `{}`", name.text);
        self.report_error(self.span(&name.range), message, help)
    }
}

/// Narrows an index to the byte that the program stores. An index that does not fit has been
/// reported already.
pub fn index_to_u8(index: usize) -> Option<u8> {
    u8::try_from(index).ok()
}

/// Returns the explicit plural of a role, or else the default one.
pub fn plural_of_role(role: &RoleNode) -> String {
    role.plural.as_ref().map_or_else(
        || default_plural(&role.name.text),
        |explicit| explicit.text.clone(),
    )
}

/// Returns the default plural of a role: `acceptors`, `entries`, `keys`, `processes`.
pub fn default_plural(role: &str) -> String {
    let ends_in_sibilant = ["s", "x", "z", "ch", "sh"]
        .iter()
        .any(|end| role.ends_with(end));
    let is_after_vowel = ["ay", "ey", "oy", "uy"]
        .iter()
        .any(|end| role.ends_with(end));
    if ends_in_sibilant {
        format!("{role}es")
    } else if !is_after_vowel && let Some(stem) = role.strip_suffix('y') {
        format!("{stem}ies")
    } else {
        format!("{role}s")
    }
}
