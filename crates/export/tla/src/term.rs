//! Turns an expression of a protocol into a TLA+ expression, on one line.

use crate::definitions::Definition;
use crate::kinds::{Kinds, KindsInScope, ValueKind, expr_kind};
use crate::names::ModuleNames;
use checker::spec;
use protocol::ast::{Operator, Quantifier};
use protocol::program::{BinaryFunction, Expr, Function, MessageId, Program, RegisterId, Trigger};
use protocol::value::Value;
use std::collections::BTreeSet;

/// The precedence of a TLA+ expression, from loose to tight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Precedence {
    /// `IF`, `\A`: extends as far as possible.
    Lowest,
    /// `\/`.
    Or,
    /// `/\`.
    And,
    /// `~`.
    Not,
    /// `=`, `<`, `\in`.
    Compare,
    /// `\`, which TLA+ does not allow next to `\cup` without brackets.
    SetMinus,
    /// `\cup`, `\o`.
    Union,
    /// `-x`.
    Negate,
    /// `+`, `-`.
    Add,
    /// `*`, `\div`.
    Multiply,
    /// Never needs brackets.
    Atom,
}

/// An expression of TLA+.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Term {
    /// The expression.
    pub text: String,
    /// The precedence of its outermost operator.
    pub precedence: Precedence,
}

impl Term {
    /// Creates a term.
    pub fn new(text: impl Into<String>, precedence: Precedence) -> Term {
        Term {
            text: text.into(),
            precedence,
        }
    }

    /// Creates a term that never needs brackets.
    pub fn atom(text: impl Into<String>) -> Term {
        Term::new(text, Precedence::Atom)
    }

    /// Returns its text as an operand, in brackets if the outer operator binds tighter.
    pub fn parenthesize_for(&self, outer: Precedence) -> String {
        if self.precedence < outer {
            format!("({})", self.text)
        } else {
            self.text.clone()
        }
    }

    /// Returns whether it is short enough to be written twice instead of getting a name.
    pub fn is_cheap_to_repeat(&self) -> bool {
        // Without a space or a bracket, it has no infix operator and no call: `me.count`, `3`.
        !self.text.contains([' ', '('])
    }
}

/// A value that came with a message, or a quantified actor.
#[derive(Clone, Debug)]
pub struct LocalTerm {
    /// Its TLA+ expression.
    pub text: String,
    /// Whether it is certainly an actor, and never `none`.
    pub is_actor: bool,
}

/// The TLA+ expressions for the registers and locals in scope, and the names that are in use.
#[derive(Clone, Debug, Default)]
pub struct TermScope {
    /// The current value of each register of the acting role.
    pub registers: Vec<Term>,
    /// The names of the registers, if a term may be defined with `LET`.
    pub register_names: Vec<String>,
    /// The locals.
    pub locals: Vec<LocalTerm>,
    /// The kinds of the registers and locals.
    pub kinds: KindsInScope,
    /// The names defined with `LET`, with their parameters, and their definitions.
    pub lets: Vec<(String, String)>,
    /// Other bound names.
    pub bound: Vec<String>,
    /// How many of these are bound by a quantifier.
    pub depth: usize,
    /// All names that a quantifier has ever bound: the values of registers may still contain them.
    pub ever_bound: Vec<String>,
}

impl TermScope {
    /// Returns the names that a new one must not have.
    pub fn names_in_use(&self) -> Vec<String> {
        // A `LET` may have parameters, which are not part of its name.
        let lets = self
            .lets
            .iter()
            .map(|(name, _)| name)
            .map(|name| name.split('(').next().unwrap_or(name).to_string());
        let is_still_mentioned = |name: &&String| {
            self.registers
                .iter()
                .any(|register| contains_identifier(&register.text, name))
        };

        let mut names = self.bound.clone();
        names.extend(lets);
        names.extend(self.ever_bound.iter().filter(is_still_mentioned).cloned());
        names
    }
}

/// Returns whether a name occurs in a text as a whole word.
pub fn contains_identifier(text: &str, name: &str) -> bool {
    text.split(|c: char| !c.is_ascii_alphanumeric() && c != '_')
        .any(|word| word == name)
}

/// Joins texts with commas.
pub fn join_with_commas(texts: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    let mut joined = String::new();
    for text in texts {
        if !joined.is_empty() {
            joined.push_str(", ");
        }
        joined.push_str(text.as_ref());
    }
    joined
}

/// Translates the parts of a program to TLA+, and records which definitions they need.
pub struct Translator<'a> {
    /// The protocol.
    pub program: &'a Program,
    /// The names in the module.
    pub names: ModuleNames,
    /// Which values are sets and which are lists.
    pub kinds: Kinds,
    /// Whether a claim or a rule sees crashes: then a crash and a restart are two steps.
    pub tracks_crashes: bool,
    /// The definitions that have been used.
    pub used_definitions: BTreeSet<Definition>,
}

impl<'a> Translator<'a> {
    /// Creates a translator for a program.
    pub fn new(program: &'a Program) -> Translator<'a> {
        let mut translator = Translator {
            program,
            names: ModuleNames::from_program(program),
            kinds: Kinds::infer(program),
            tracks_crashes: spec::can_observe_crashes(program) || program.loses_nothing,
            used_definitions: BTreeSet::new(),
        };

        if translator.has_channel_limit() {
            translator.used_definitions.insert(Definition::Total);
        }

        translator
    }

    /// Returns whether a search limits the number of messages on a channel.
    pub fn has_channel_limit(&self) -> bool {
        self.program
            .searches
            .iter()
            .any(|search| search.per_channel.is_some())
    }

    /// Translates an expression.
    pub fn translate_expr(&mut self, expr: &Expr, scope: &mut TermScope) -> Term {
        match expr {
            Expr::Value(value) => self.translate_constant(value),
            Expr::Register(index) => self.translate_register(*index, scope),
            Expr::Local(index) => Term::atom(scope.locals[usize::from(*index)].text.clone()),
            Expr::Me => Term::atom("self"),
            Expr::Everyone(role) => Term::atom(self.names.role(*role).actor_set.clone()),
            Expr::Limit(index) => Term::atom(self.names.limits[usize::from(*index)].clone()),

            Expr::Function(function, inner) => {
                self.translate_unary_function(*function, inner, scope)
            }

            Expr::Conditional(condition, a, b) => {
                let condition = self
                    .translate_expr(condition, scope)
                    .parenthesize_for(Precedence::Or);
                let a = self
                    .translate_expr(a, scope)
                    .parenthesize_for(Precedence::Or);
                let b = self
                    .translate_expr(b, scope)
                    .parenthesize_for(Precedence::Or);
                Term::new(
                    format!("IF {condition} THEN {a} ELSE {b}"),
                    Precedence::Lowest,
                )
            }
            Expr::BinaryFunction(function, a, b) => {
                self.translate_binary_function(*function, a, b, scope)
            }

            Expr::Actor(role, number) => {
                self.used_definitions
                    .extend([Definition::Number, Definition::Numbered]);
                let number = self.translate_expr(number, scope).text;
                let role_set = &self.names.role(*role).actor_set;
                Term::atom(format!("Numbered({number}, {role_set})"))
            }

            Expr::Not(inner) => {
                let inner = self.translate_expr(inner, scope);
                Term::new(
                    format!("~{}", inner.parenthesize_for(Precedence::Atom)),
                    Precedence::Not,
                )
            }
            Expr::Negative(inner) => {
                let inner = self.translate_expr(inner, scope);
                Term::new(
                    format!("-{}", inner.parenthesize_for(Precedence::Atom)),
                    Precedence::Negate,
                )
            }

            Expr::Binary(operator, a, b) => self.translate_operator(*operator, a, b, scope),
            Expr::Record(..) | Expr::Field(..) | Expr::Table(..) => {
                self.translate_record_or_table(expr, scope)
            }
            Expr::Put(whole, index, value) => {
                self.translate_entry_update(whole, index, value, scope)
            }

            Expr::RegisterOf(actor, role, register) => {
                let actor = self.translate_expr(actor, scope).text;
                let variable = &self.names.role(*role).variable;
                let registers = &self.program.roles[*role].registers;
                let register = &registers[*register].name;
                Term::atom(format!("{variable}[{actor}].{register}"))
            }
            Expr::UnderWay(message) => {
                let name = &self.program.messages[*message];
                Term::atom(format!("{}[\"{name}\"]", self.names.network))
            }
            Expr::Carried(whole, message, part) => {
                let whole = self.translate_expr(whole, scope).text;
                Term::atom(format!(
                    "{whole}.{}",
                    self.message_field_name(*message, *part)
                ))
            }
            Expr::Each(each, _, names, domain, body) => {
                self.translate_quantifier(*each, names, domain, body, scope)
            }
        }
    }

    /// Returns the field name for a value of a message or, after these, for its sender and its
    /// receiver.
    fn message_field_name(&self, message: MessageId, index: u8) -> String {
        let carries = self.program.rules().find_map(|rule| match rule.trigger {
            Trigger::Message {
                message: known,
                carries,
                ..
            } if known == message => Some(carries),
            _ => None,
        });

        let mut parts =
            self.message_field_names(message, carries.expect("every message has a rule"));
        parts.extend(["from".to_string(), "to".to_string()]);
        parts.swap_remove(index.into())
    }

    /// Translates a record, a field of one, or a table.
    fn translate_record_or_table(&mut self, expr: &Expr, scope: &mut TermScope) -> Term {
        match expr {
            Expr::Record(record_index, values) => {
                let names = &self.program.records[usize::from(*record_index)].fields;
                let mut fields = Vec::new();
                for (name, value) in names.iter().zip(values) {
                    fields.push(format!(
                        "{name} |-> {}",
                        self.translate_expr(value, scope).text
                    ));
                }
                Term::atom(format!("[{}]", join_with_commas(fields)))
            }

            Expr::Field(record, record_index, field) => {
                self.used_definitions.insert(Definition::Field);
                let record = self.translate_expr(record, scope).text;
                let field =
                    &self.program.records[usize::from(*record_index)].fields[usize::from(*field)];
                Term::atom(format!("Field({record}, \"{field}\")"))
            }
            Expr::Table(role, value) => {
                let key = self.names.fresh_variable("a", &scope.bound);
                let role_set = self.names.role(*role).actor_set.clone();
                let value = self.translate_expr(value, scope).text;
                Term::atom(format!("[{key} \\in {role_set} |-> {value}]"))
            }
            _ => unreachable!("all else is no record and no table"),
        }
    }

    /// Translates an expression that must be an actor. If it is `none`, TLC reports an error.
    pub fn translate_non_none_actor(&mut self, expr: &Expr, scope: &mut TermScope) -> String {
        let term = self.translate_expr(expr, scope);
        let is_actor = match expr {
            Expr::Me | Expr::Actor(..) | Expr::Function(Function::Next | Function::Previous, _) => {
                true
            }
            Expr::Local(index) => scope.locals[usize::from(*index)].is_actor,
            _ => false,
        };

        // TLA+ would accept `none` here without complaint, whereas the protocol fails. `Somebody`
        // makes TLC fail, too.
        if is_actor {
            return term.text;
        }
        self.used_definitions.insert(Definition::Somebody);
        format!("Somebody({})", term.text)
    }

    fn translate_constant(&self, value: &Value) -> Term {
        match value {
            Value::None => Term::atom(self.names.none.clone()),
            Value::Number(number) if *number < 0 => {
                Term::new(number.to_string(), Precedence::Negate)
            }
            Value::Number(number) => Term::atom(number.to_string()),
            Value::Word(word) => {
                Term::atom(format!("\"{}\"", self.program.words[usize::from(*word)]))
            }
            Value::Truth(truth) => Term::atom(truth.to_string().to_uppercase()),

            Value::Set(set) => {
                assert_eq!(*set, 0, "a protocol names no set but the empty one");
                Term::atom("{}")
            }
            Value::List(list) => {
                assert!(list.is_empty(), "a protocol names only the empty list");
                Term::atom("<<>>")
            }
            Value::Actor(_) | Value::Record(_) | Value::Table(..) => {
                unreachable!("a protocol names no {value:?} as it is")
            }
        }
    }

    /// Translates a read of a register. A long value gets a `LET` name, so that it is not repeated.
    fn translate_register(&mut self, register_id: RegisterId, scope: &mut TermScope) -> Term {
        let register_id = usize::from(register_id.0);
        let current = scope.registers[register_id].clone();
        // A scope without names for its registers has no `LET` to define them in.
        let Some(name) = scope.register_names.get(register_id).cloned() else {
            return current;
        };

        scope.registers[register_id] = self.bind_with_let(&name, &current, scope);
        scope.registers[register_id].clone()
    }

    /// Translates a table or a list in which one entry is replaced.
    fn translate_entry_update(
        &mut self,
        container: &Expr,
        key: &Expr,
        value: &Expr,
        scope: &mut TermScope,
    ) -> Term {
        let is_list = self.is_list(container, scope);
        let container = self.translate_expr(container, scope);
        let key = if is_list {
            self.translate_expr(key, scope).text
        } else {
            self.translate_non_none_actor(key, scope)
        };
        let value = self.translate_expr(value, scope).text;

        if is_list {
            self.used_definitions
                .extend([Definition::Put, Definition::Max, Definition::Item]);
            return Term::atom(format!("Put({}, {key}, {value})", container.text));
        }

        let container = container.parenthesize_for(Precedence::Atom);
        Term::atom(format!("[{container} EXCEPT ![{key}] = {value}]"))
    }

    /// Translates the elements of a set or list literal. Returns `None` for any other expression.
    fn translate_literal_elements(
        &mut self,
        expr: &Expr,
        scope: &mut TermScope,
    ) -> Option<Vec<String>> {
        // Analysis has lowered a literal to a chain of additions to an empty set or list.
        match expr {
            Expr::Value(Value::Set(0) | Value::List(_)) => Some(Vec::new()),

            Expr::BinaryFunction(BinaryFunction::With, before, last) => {
                let mut elements = self.translate_literal_elements(before, scope)?;
                elements.push(self.translate_non_none_actor(last, scope));
                Some(elements)
            }
            Expr::BinaryFunction(BinaryFunction::Append, before, last) => {
                let mut elements = self.translate_literal_elements(before, scope)?;
                elements.push(self.translate_expr(last, scope).text);
                Some(elements)
            }
            _ => None,
        }
    }

    fn translate_helper_operator_call(
        &mut self,
        definition: Definition,
        arguments: &[&Expr],
        scope: &mut TermScope,
    ) -> Term {
        self.used_definitions.insert(definition);
        let mut texts = Vec::new();
        for argument in arguments {
            texts.push(self.translate_expr(argument, scope).text);
        }
        Term::atom(format!(
            "{}({})",
            definition.name(),
            join_with_commas(texts)
        ))
    }

    fn translate_unary_function(
        &mut self,
        function: Function,
        argument: &Expr,
        scope: &mut TermScope,
    ) -> Term {
        let definition = match function {
            Function::Count if matches!(argument, Expr::UnderWay(_)) => {
                return Term::atom(format!(
                    "BagCardinality({})",
                    self.translate_expr(argument, scope).text
                ));
            }

            Function::Count | Function::First => {
                let name = if function == Function::First {
                    "Head"
                } else if self.is_list(argument, scope) {
                    "Len"
                } else {
                    "Cardinality"
                };
                return Term::atom(format!(
                    "{name}({})",
                    self.translate_expr(argument, scope).text
                ));
            }

            Function::Rest => {
                return Term::atom(format!(
                    "Tail({})",
                    self.translate_expr(argument, scope).text
                ));
            }

            Function::Last => {
                self.used_definitions.insert(Definition::Item);
                let list = self.translate_expr(argument, scope).text;
                return Term::atom(format!("Item({list}, Len({list}))"));
            }

            Function::Majority => Definition::Majority,
            Function::Number => Definition::Number,
            Function::Next => Definition::After,
            Function::Previous => {
                self.used_definitions.insert(Definition::After);
                Definition::Before
            }

            Function::Alive => {
                let actor = self
                    .translate_expr(argument, scope)
                    .parenthesize_for(Precedence::Compare);
                return Term::new(
                    format!("{actor} \\in {}", self.names.alive),
                    Precedence::Compare,
                );
            }
        };
        self.translate_helper_operator_call(definition, &[argument], scope)
    }

    fn translate_binary_function(
        &mut self,
        function: BinaryFunction,
        a: &Expr,
        b: &Expr,
        scope: &mut TermScope,
    ) -> Term {
        let definition = match function {
            BinaryFunction::Max => Definition::Max,
            BinaryFunction::Min => Definition::Min,
            BinaryFunction::Agree => Definition::Agree,
            BinaryFunction::Item if self.is_list(a, scope) => Definition::Item,

            BinaryFunction::Item => {
                let table = self
                    .translate_expr(a, scope)
                    .parenthesize_for(Precedence::Atom);
                return Term::atom(format!(
                    "{table}[{}]",
                    self.translate_non_none_actor(b, scope)
                ));
            }

            BinaryFunction::With
            | BinaryFunction::Append
            | BinaryFunction::Minus
            | BinaryFunction::Union
            | BinaryFunction::Join
            | BinaryFunction::Cut
            | BinaryFunction::From
            | BinaryFunction::Range => {
                return self.translate_collection_function(function, a, b, scope);
            }

            BinaryFunction::IsIn => {
                // `\in` needs a set, so the list becomes the set of its entries.
                let value = self
                    .translate_expr(a, scope)
                    .parenthesize_for(Precedence::SetMinus);
                let list = self.translate_expr(b, scope).text;
                let members = format!("{{{list}[n] : n \\in DOMAIN {list}}}");
                return Term::new(format!("{value} \\in {members}"), Precedence::Compare);
            }
            BinaryFunction::Except => {
                let set = self
                    .translate_expr(a, scope)
                    .parenthesize_for(Precedence::Atom);
                let member = self.translate_non_none_actor(b, scope);
                return Term::new(format!("{set} \\ {{{member}}}"), Precedence::SetMinus);
            }
            BinaryFunction::Ways => {
                let receivers = self.translate_expr(b, scope).text;
                let values = self.translate_as_set(a, scope);
                return Term::atom(format!("[{receivers} -> {values}]"));
            }
        };
        self.translate_helper_operator_call(definition, &[a, b], scope)
    }

    /// Translates a set or a list that is built from others, or is a part of one.
    fn translate_collection_function(
        &mut self,
        function: BinaryFunction,
        a: &Expr,
        b: &Expr,
        scope: &mut TermScope,
    ) -> Term {
        match function {
            BinaryFunction::With | BinaryFunction::Append => {
                if let Some(elements) =
                    self.translate_literal_elements(&function.call(a.clone(), b.clone()), scope)
                {
                    return Term::atom(match function {
                        BinaryFunction::With => format!("{{{}}}", join_with_commas(elements)),
                        _ => format!("<<{}>>", join_with_commas(elements)),
                    });
                }

                let before = self.translate_expr(a, scope);
                if function == BinaryFunction::Append {
                    let value = self.translate_expr(b, scope).text;
                    return Term::atom(format!("Append({}, {value})", before.text));
                }
                let member = self.translate_non_none_actor(b, scope);
                let set = before.parenthesize_for(Precedence::Union);
                Term::new(format!("{set} \\cup {{{member}}}"), Precedence::Union)
            }

            BinaryFunction::Union | BinaryFunction::Minus | BinaryFunction::Join => {
                let (sign, binds) = match function {
                    BinaryFunction::Union => (r"\cup", Precedence::Union),
                    BinaryFunction::Minus => (r"\", Precedence::SetMinus),
                    _ => (r"\o", Precedence::Union),
                };
                let [a, b] = [a, b].map(|part| {
                    self.translate_expr(part, scope)
                        .parenthesize_for(Precedence::Atom)
                });
                Term::new(format!("{a} {sign} {b}"), binds)
            }

            BinaryFunction::Cut => {
                self.used_definitions.insert(Definition::Min);
                let list = self.translate_expr(a, scope).text;
                let length = self.translate_expr(b, scope).text;
                Term::atom(format!("SubSeq({list}, 1, Min({length}, Len({list})))"))
            }

            BinaryFunction::From => {
                self.used_definitions.insert(Definition::Max);
                let list = self.translate_expr(a, scope).text;
                let start = self.translate_expr(b, scope).text;
                Term::atom(format!("SubSeq({list}, Max({start}, 1), Len({list}))"))
            }

            // A sequence, because a loop goes through the numbers in order.
            BinaryFunction::Range => {
                let index = self.names.fresh_variable("n", &scope.bound);
                let low = self
                    .translate_expr(a, scope)
                    .parenthesize_for(Precedence::Multiply);
                let high = self
                    .translate_expr(b, scope)
                    .parenthesize_for(Precedence::Multiply);
                Term::atom(format!(
                    "[{index} \\in 1 .. {high} - {low} + 1 |-> {low} + {index} - 1]"
                ))
            }
            _ => unreachable!("all else makes no set and no list"),
        }
    }

    /// Translates a set or a list to the set of its members.
    fn translate_as_set(&mut self, expr: &Expr, scope: &mut TermScope) -> String {
        // A range is an interval already, and needs no detour through a sequence.
        if let Expr::BinaryFunction(BinaryFunction::Range, low, high) = expr {
            let low = self
                .translate_expr(low, scope)
                .parenthesize_for(Precedence::Add);
            let high = self
                .translate_expr(high, scope)
                .parenthesize_for(Precedence::Add);
            return format!("{low} .. {high}");
        }
        if !self.is_list(expr, scope) {
            return self.translate_expr(expr, scope).text;
        }
        if let Some(elements) = self.translate_literal_elements(expr, scope) {
            return format!("{{{}}}", join_with_commas(elements));
        }

        let list = self.translate_expr(expr, scope).text;
        format!("{{{list}[n] : n \\in DOMAIN {list}}}")
    }

    /// Returns whether an expression is a list.
    pub fn is_list(&self, expr: &Expr, scope: &TermScope) -> bool {
        expr_kind(expr, &scope.kinds) == ValueKind::List
    }

    fn translate_operator(
        &mut self,
        operator: Operator,
        a: &Expr,
        b: &Expr,
        scope: &mut TermScope,
    ) -> Term {
        use Operator as O;
        let sign = match operator {
            O::Or => r"\/",
            O::And => r"/\",
            O::Equal => "=",
            O::Unequal => "#",
            O::Less => "<",
            O::LessOrEqual => "=<",
            O::Greater => ">",
            O::GreaterOrEqual => ">=",
            O::In => r"\in",
            O::Plus => "+",
            O::Minus => "-",
            O::Times => "*",
            O::Divided if is_known_positive(b) => r"\div",
            O::Divided => {
                return self.translate_helper_operator_call(Definition::Div, &[a, b], scope);
            }
            O::Remainder if is_known_positive(b) => "%",
            O::Remainder => {
                self.used_definitions.insert(Definition::Div);
                return self.translate_helper_operator_call(Definition::Mod, &[a, b], scope);
            }
        };

        let a = match operator {
            O::In => Term::atom(self.translate_non_none_actor(a, scope)),
            _ => self.translate_expr(a, scope),
        };
        let b = self.translate_expr(b, scope);

        let (precedence, left, right) = match operator {
            // TLA+ does not allow one inside the other without brackets.
            O::Or | O::And => {
                let precedence = if operator == O::Or {
                    Precedence::Or
                } else {
                    Precedence::And
                };
                let part = |term: &Term| match term.precedence {
                    Precedence::Or | Precedence::And if term.precedence != precedence => {
                        format!("({})", term.text)
                    }
                    _ => term.parenthesize_for(Precedence::Or),
                };
                (precedence, part(&a), part(&b))
            }
            O::Plus => (
                Precedence::Add,
                a.parenthesize_for(Precedence::Add),
                b.parenthesize_for(Precedence::Multiply),
            ),
            O::Minus => (
                Precedence::Add,
                a.parenthesize_for(Precedence::Multiply),
                b.parenthesize_for(Precedence::Multiply),
            ),
            O::Times | O::Divided | O::Remainder => (
                Precedence::Multiply,
                a.parenthesize_for(Precedence::Atom),
                b.parenthesize_for(Precedence::Atom),
            ),
            _ => (
                Precedence::Compare,
                a.parenthesize_for(Precedence::SetMinus),
                b.parenthesize_for(Precedence::SetMinus),
            ),
        };
        Term::new(format!("{left} {sign} {right}"), precedence)
    }

    /// Translates the member of a set or a list whose key is smallest or, with `is_last`, largest.
    /// `keys` is a TLA+ function from members to keys, already negated for `is_last`.
    fn translate_argmin_or_argmax(
        &mut self,
        is_last: bool,
        domain: &Expr,
        keys: &str,
        scope: &mut TermScope,
    ) -> Term {
        self.used_definitions.insert(Definition::Least);
        let is_list = self.is_list(domain, scope);
        let variable = self.names.fresh_variable("n", &scope.names_in_use());
        // Ties are broken by position: in a list by the index, and in a set by the order of actors.
        let rank = if is_list {
            variable.clone()
        } else {
            self.used_definitions.insert(Definition::Place);
            format!("Place({variable})")
        };

        // Ties go to the lowest rank, so negating it selects the last member.
        let sign = if is_last { "-" } else { "" };
        let least = format!("Least({keys}, LAMBDA {variable} : {sign}{rank})");
        // For a list, `Least` yields an index. Sets and ranges are iterated by their members.
        if !is_list || domain.is_range() {
            return Term::atom(least);
        }
        self.used_definitions.insert(Definition::Item);
        Term::atom(format!(
            "Item({}, {least})",
            self.translate_expr(domain, scope).text
        ))
    }

    fn translate_quantifier(
        &mut self,
        quantifier: Quantifier,
        names: &[String],
        domain: &Expr,
        body: &Expr,
        scope: &mut TermScope,
    ) -> Term {
        let (bound, set) = self.enter_quantifier(names, domain, scope);
        let body = self.translate_expr(body, scope);
        self.leave_quantifier(names.len(), scope);
        let names = join_with_commas(&bound);
        if matches!(quantifier, Quantifier::First | Quantifier::Last) {
            let is_last = quantifier == Quantifier::Last;
            // `Least` only finds minima, so the largest key is the smallest negated one.
            let number = if is_last {
                format!("-{}", body.parenthesize_for(Precedence::Atom))
            } else {
                body.text
            };
            let numbers = format!("[{names} \\in {set} |-> {number}]");
            return self.translate_argmin_or_argmax(is_last, domain, &numbers, scope);
        }

        // Messages in flight are a bag, so each counts as often as it has copies.
        let copies = match domain {
            Expr::UnderWay(_) => format!("{}[{names}]", self.translate_expr(domain, scope).text),
            _ => String::new(),
        };
        let each_copy = match quantifier {
            Quantifier::Count => format!("IF {} THEN {copies} ELSE 0", body.text),
            _ => format!("{copies} * {}", body.parenthesize_for(Precedence::Atom)),
        };

        let body = body.text;
        match quantifier {
            Quantifier::Count | Quantifier::Sum if !copies.is_empty() => {
                self.used_definitions.insert(Definition::Total);
                Term::atom(format!(r"Total([{names} \in {set} |-> {each_copy}])"))
            }
            Quantifier::All => Term::new(
                format!(r"\A {names} \in {set} : {body}"),
                Precedence::Lowest,
            ),
            Quantifier::Some => Term::new(
                format!(r"\E {names} \in {set} : {body}"),
                Precedence::Lowest,
            ),
            Quantifier::Filter => Term::atom(format!(r"{{{names} \in {set} : {body}}}")),
            Quantifier::Sum => {
                self.used_definitions.insert(Definition::Total);
                Term::atom(format!(r"Total([{names} \in {set} |-> {body}])"))
            }
            Quantifier::Count if bound.len() == 1 => {
                Term::atom(format!(r"Cardinality({{{names} \in {set} : {body}}})"))
            }
            Quantifier::First | Quantifier::Last => unreachable!("these have returned above"),
            Quantifier::Count => {
                let pairs = vec![set.as_str(); bound.len()].join(r" \X ");
                Term::atom(format!(
                    r"Cardinality({{<<{names}>> \in {pairs} : {body}}})"
                ))
            }
        }
    }
}

/// Returns whether a number is certainly positive: TLA+ does not define division by other numbers.
fn is_known_positive(expr: &Expr) -> bool {
    match expr {
        Expr::Value(Value::Number(number)) => *number > 0,
        Expr::Function(Function::Majority, _) => true,
        // Every role has at least one actor.
        Expr::Function(Function::Count, counted) => matches!(**counted, Expr::Everyone(_)),
        _ => false,
    }
}
