//! Turns an expression of a protocol into a TLA+ expression, on one line.

use crate::definitions::Definition;
use crate::kinds::{Kinds, KindsInScope, ValueKind, kind};
use crate::names::ModuleNames;
use checker::question;
use protocol::program::{BinaryFunction, Expr, Function, MessageId, Program, RegisterId, Trigger};
use protocol::tree::{Each, Operator};
use protocol::value::Value;
use std::collections::BTreeSet;

/// The precedence of a TLA+ expression, from loose to tight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Binds {
    /// `IF`, `\A`: extends as far as possible.
    Openly,
    /// `\/`.
    Or,
    /// `/\`.
    And,
    /// `~`.
    Not,
    /// `=`, `<`, `\in`.
    Compare,
    /// `\`, which TLA+ does not allow next to `\cup` without brackets.
    Except,
    /// `\cup`, `\o`.
    Join,
    /// `-x`.
    Negate,
    /// `+`, `-`.
    Add,
    /// `*`, `\div`.
    Multiply,
    /// Never needs brackets.
    Whole,
}

/// An expression of TLA+.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Term {
    /// The expression.
    pub text: String,
    /// The precedence of its outermost operator.
    pub binds: Binds,
}

impl Term {
    /// Creates a term.
    pub fn new(text: impl Into<String>, precedence: Binds) -> Term {
        Term {
            text: text.into(),
            binds: precedence,
        }
    }

    /// Creates a term that never needs brackets.
    pub fn whole(text: impl Into<String>) -> Term {
        Term::new(text, Binds::Whole)
    }

    /// Returns its text as an operand, in brackets if the outer operator binds tighter.
    pub fn within(&self, outer: Binds) -> String {
        if self.binds < outer {
            format!("({})", self.text)
        } else {
            self.text.clone()
        }
    }

    /// Returns whether it is short enough to be written twice instead of getting a name.
    pub fn is_short(&self) -> bool {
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
    pub called: Vec<String>,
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
    pub used: Vec<String>,
}

impl TermScope {
    /// Returns the names that a new one must not have.
    pub fn taken(&self) -> Vec<String> {
        let lets = self
            .lets
            .iter()
            .map(|(name, _)| name)
            .map(|name| name.split('(').next().unwrap_or(name).to_string());
        let is_still_mentioned = |name: &&String| {
            self.registers
                .iter()
                .any(|register| mentions(&register.text, name))
        };

        let mut names = self.bound.clone();
        names.extend(lets);
        names.extend(self.used.iter().filter(is_still_mentioned).cloned());
        names
    }
}

/// Returns whether a name occurs in a text as a whole word.
pub fn mentions(text: &str, name: &str) -> bool {
    text.split(|c: char| !c.is_ascii_alphanumeric() && c != '_')
        .any(|word| word == name)
}

/// Joins texts with commas.
pub fn commas(texts: impl IntoIterator<Item = impl AsRef<str>>) -> String {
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
pub struct Terms<'a> {
    /// The protocol.
    pub program: &'a Program,
    /// The names in the module.
    pub names: ModuleNames,
    /// Which values are sets and which are lists.
    pub kinds: Kinds,
    /// Whether a claim or a rule sees crashes: then a crash and a restart are two steps.
    pub is_up: bool,
    /// The definitions that have been used.
    pub needs: BTreeSet<Definition>,
}

impl<'a> Terms<'a> {
    /// Creates a translator for a program.
    pub fn new(program: &'a Program) -> Terms<'a> {
        let mut translator = Terms {
            program,
            names: ModuleNames::of(program),
            kinds: Kinds::of(program),
            is_up: question::sees_crashes(program) || program.loses_nothing,
            needs: BTreeSet::new(),
        };

        if translator.has_room() {
            translator.needs.insert(Definition::Total);
        }

        translator
    }

    /// Returns whether a search limits the number of messages on a channel.
    pub fn has_room(&self) -> bool {
        self.program
            .searches
            .iter()
            .any(|search| search.per_channel.is_some())
    }

    /// Translates an expression.
    pub fn term(&mut self, expr: &Expr, scope: &mut TermScope) -> Term {
        match expr {
            Expr::Value(value) => self.value(value),
            Expr::Register(index) => self.register(*index, scope),
            Expr::Local(index) => Term::whole(scope.locals[usize::from(*index)].text.clone()),
            Expr::Me => Term::whole("self"),
            Expr::Everyone(role) => Term::whole(self.names.role(*role).all.clone()),
            Expr::Limit(index) => Term::whole(self.names.limits[usize::from(*index)].clone()),

            Expr::Function(function, inner) => self.of(*function, inner, scope),

            Expr::Conditional(condition, a, b) => {
                let condition = self.term(condition, scope).within(Binds::Or);
                let a = self.term(a, scope).within(Binds::Or);
                let b = self.term(b, scope).within(Binds::Or);
                Term::new(format!("IF {condition} THEN {a} ELSE {b}"), Binds::Openly)
            }
            Expr::BinaryFunction(function, a, b) => self.of_two(*function, a, b, scope),

            Expr::Actor(role, number) => {
                self.needs
                    .extend([Definition::Number, Definition::Numbered]);
                let number = self.term(number, scope).text;
                let role_set = &self.names.role(*role).all;
                Term::whole(format!("Numbered({number}, {role_set})"))
            }

            Expr::Not(inner) => {
                let inner = self.term(inner, scope);
                Term::new(format!("~{}", inner.within(Binds::Whole)), Binds::Not)
            }
            Expr::Negative(inner) => {
                let inner = self.term(inner, scope);
                Term::new(format!("-{}", inner.within(Binds::Whole)), Binds::Negate)
            }

            Expr::Binary(operator, a, b) => self.binary(*operator, a, b, scope),
            Expr::Record(..) | Expr::Field(..) | Expr::Table(..) => self.compound(expr, scope),
            Expr::Put(whole, index, value) => self.put(whole, index, value, scope),

            Expr::RegisterOf(actor, role, register) => {
                let actor = self.term(actor, scope).text;
                let variable = &self.names.role(*role).holds;
                let registers = &self.program.roles[*role].registers;
                let register = &registers[*register].name;
                Term::whole(format!("{variable}[{actor}].{register}"))
            }
            Expr::UnderWay(message) => {
                let name = &self.program.messages[*message];
                Term::whole(format!("{}[\"{name}\"]", self.names.network))
            }
            Expr::Carried(whole, message, part) => {
                let whole = self.term(whole, scope).text;
                Term::whole(format!("{whole}.{}", self.part_of(*message, *part)))
            }
            Expr::Each(each, _, names, domain, body) => {
                self.each(*each, names, domain, body, scope)
            }
        }
    }

    /// Returns the field name for a value of a message or, after these, for its sender and its
    /// receiver.
    fn part_of(&self, message: MessageId, index: u8) -> String {
        let carries = self.program.rules().find_map(|rule| match rule.trigger {
            Trigger::Message {
                message: known,
                carries,
                ..
            } if known == message => Some(carries),
            _ => None,
        });

        let mut parts = self.fields(message, carries.expect("every message has a rule"));
        parts.extend(["from".to_string(), "to".to_string()]);
        parts.swap_remove(index.into())
    }

    /// Translates a record, a field of one, or a table.
    fn compound(&mut self, expr: &Expr, scope: &mut TermScope) -> Term {
        match expr {
            Expr::Record(record_index, values) => {
                let names = &self.program.records[usize::from(*record_index)].fields;
                let mut fields = Vec::new();
                for (name, value) in names.iter().zip(values) {
                    fields.push(format!("{name} |-> {}", self.term(value, scope).text));
                }
                Term::whole(format!("[{}]", commas(fields)))
            }

            Expr::Field(record, record_index, field) => {
                self.needs.insert(Definition::Field);
                let record = self.term(record, scope).text;
                let field =
                    &self.program.records[usize::from(*record_index)].fields[usize::from(*field)];
                Term::whole(format!("Field({record}, \"{field}\")"))
            }
            Expr::Table(role, value) => {
                let key = self.names.bound("a", &scope.bound);
                let role_set = self.names.role(*role).all.clone();
                let value = self.term(value, scope).text;
                Term::whole(format!("[{key} \\in {role_set} |-> {value}]"))
            }
            _ => unreachable!("all else is no record and no table"),
        }
    }

    /// Translates an expression that must be an actor. If it is `none`, TLC reports an error.
    pub fn actor(&mut self, expr: &Expr, scope: &mut TermScope) -> String {
        let term = self.term(expr, scope);
        let is_actor = match expr {
            Expr::Me | Expr::Actor(..) | Expr::Function(Function::Next | Function::Previous, _) => {
                true
            }
            Expr::Local(index) => scope.locals[usize::from(*index)].is_actor,
            _ => false,
        };

        if is_actor {
            return term.text;
        }
        self.needs.insert(Definition::Somebody);
        format!("Somebody({})", term.text)
    }

    fn value(&self, value: &Value) -> Term {
        match value {
            Value::None => Term::whole(self.names.none.clone()),
            Value::Number(number) if *number < 0 => Term::new(number.to_string(), Binds::Negate),
            Value::Number(number) => Term::whole(number.to_string()),
            Value::Word(word) => {
                Term::whole(format!("\"{}\"", self.program.words[usize::from(*word)]))
            }
            Value::Truth(truth) => Term::whole(truth.to_string().to_uppercase()),

            Value::Set(set) => {
                assert_eq!(*set, 0, "a protocol names no set but the empty one");
                Term::whole("{}")
            }
            Value::List(list) => {
                assert!(list.is_empty(), "a protocol names only the empty list");
                Term::whole("<<>>")
            }
            Value::Actor(_) | Value::Record(_) | Value::Table(..) => {
                unreachable!("a protocol names no {value:?} as it is")
            }
        }
    }

    /// Translates a read of a register. A long value gets a `LET` name, so that it is not repeated.
    fn register(&mut self, register_id: RegisterId, scope: &mut TermScope) -> Term {
        let register_id = usize::from(register_id.0);
        let current = scope.registers[register_id].clone();
        let Some(name) = scope.called.get(register_id).cloned() else {
            return current;
        };

        scope.registers[register_id] = self.named(&name, &current, scope);
        scope.registers[register_id].clone()
    }

    /// Translates a table or a list in which one entry is replaced.
    fn put(&mut self, container: &Expr, key: &Expr, value: &Expr, scope: &mut TermScope) -> Term {
        let is_list = self.is_list(container, scope);
        let container = self.term(container, scope);
        let key = if is_list {
            self.term(key, scope).text
        } else {
            self.actor(key, scope)
        };
        let value = self.term(value, scope).text;

        if is_list {
            self.needs
                .extend([Definition::Put, Definition::Max, Definition::Item]);
            return Term::whole(format!("Put({}, {key}, {value})", container.text));
        }

        let container = container.within(Binds::Whole);
        Term::whole(format!("[{container} EXCEPT ![{key}] = {value}]"))
    }

    /// Translates the elements of a set or list literal. Returns `None` for any other expression.
    fn said(&mut self, expr: &Expr, scope: &mut TermScope) -> Option<Vec<String>> {
        match expr {
            Expr::Value(Value::Set(0) | Value::List(_)) => Some(Vec::new()),

            Expr::BinaryFunction(BinaryFunction::With, before, last) => {
                let mut elements = self.said(before, scope)?;
                elements.push(self.actor(last, scope));
                Some(elements)
            }
            Expr::BinaryFunction(BinaryFunction::Append, before, last) => {
                let mut elements = self.said(before, scope)?;
                elements.push(self.term(last, scope).text);
                Some(elements)
            }
            _ => None,
        }
    }

    fn call(&mut self, definition: Definition, arguments: &[&Expr], scope: &mut TermScope) -> Term {
        self.needs.insert(definition);
        let mut texts = Vec::new();
        for argument in arguments {
            texts.push(self.term(argument, scope).text);
        }
        Term::whole(format!("{}({})", definition.name(), commas(texts)))
    }

    fn of(&mut self, function: Function, argument: &Expr, scope: &mut TermScope) -> Term {
        let definition = match function {
            Function::Count if matches!(argument, Expr::UnderWay(_)) => {
                return Term::whole(format!(
                    "BagCardinality({})",
                    self.term(argument, scope).text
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
                return Term::whole(format!("{name}({})", self.term(argument, scope).text));
            }

            Function::Rest => {
                return Term::whole(format!("Tail({})", self.term(argument, scope).text));
            }

            Function::Last => {
                self.needs.insert(Definition::Item);
                let list = self.term(argument, scope).text;
                return Term::whole(format!("Item({list}, Len({list}))"));
            }

            Function::Majority => Definition::Majority,
            Function::Number => Definition::Number,
            Function::Next => Definition::After,
            Function::Previous => {
                self.needs.insert(Definition::After);
                Definition::Before
            }

            Function::Alive => {
                let actor = self.term(argument, scope).within(Binds::Compare);
                return Term::new(format!("{actor} \\in {}", self.names.alive), Binds::Compare);
            }
        };
        self.call(definition, &[argument], scope)
    }

    fn of_two(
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
                let table = self.term(a, scope).within(Binds::Whole);
                return Term::whole(format!("{table}[{}]", self.actor(b, scope)));
            }

            BinaryFunction::With
            | BinaryFunction::Append
            | BinaryFunction::Minus
            | BinaryFunction::Union
            | BinaryFunction::Join
            | BinaryFunction::Cut
            | BinaryFunction::From
            | BinaryFunction::Range => return self.whole_of_parts(function, a, b, scope),

            BinaryFunction::IsIn => {
                let value = self.term(a, scope).within(Binds::Except);
                let list = self.term(b, scope).text;
                let members = format!("{{{list}[n] : n \\in DOMAIN {list}}}");
                return Term::new(format!("{value} \\in {members}"), Binds::Compare);
            }
            BinaryFunction::Except => {
                let set = self.term(a, scope).within(Binds::Whole);
                let member = self.actor(b, scope);
                return Term::new(format!("{set} \\ {{{member}}}"), Binds::Except);
            }
            BinaryFunction::Ways => {
                let receivers = self.term(b, scope).text;
                let values = self.set_of(a, scope);
                return Term::whole(format!("[{receivers} -> {values}]"));
            }
        };
        self.call(definition, &[a, b], scope)
    }

    /// Translates a set or a list that is built from others, or is a part of one.
    fn whole_of_parts(
        &mut self,
        function: BinaryFunction,
        a: &Expr,
        b: &Expr,
        scope: &mut TermScope,
    ) -> Term {
        match function {
            BinaryFunction::With | BinaryFunction::Append => {
                if let Some(elements) = self.said(&function.of(a.clone(), b.clone()), scope) {
                    return Term::whole(match function {
                        BinaryFunction::With => format!("{{{}}}", commas(elements)),
                        _ => format!("<<{}>>", commas(elements)),
                    });
                }

                let before = self.term(a, scope);
                if function == BinaryFunction::Append {
                    let value = self.term(b, scope).text;
                    return Term::whole(format!("Append({}, {value})", before.text));
                }
                let member = self.actor(b, scope);
                let set = before.within(Binds::Join);
                Term::new(format!("{set} \\cup {{{member}}}"), Binds::Join)
            }

            BinaryFunction::Union | BinaryFunction::Minus | BinaryFunction::Join => {
                let (sign, binds) = match function {
                    BinaryFunction::Union => (r"\cup", Binds::Join),
                    BinaryFunction::Minus => (r"\", Binds::Except),
                    _ => (r"\o", Binds::Join),
                };
                let [a, b] = [a, b].map(|part| self.term(part, scope).within(Binds::Whole));
                Term::new(format!("{a} {sign} {b}"), binds)
            }

            BinaryFunction::Cut => {
                self.needs.insert(Definition::Min);
                let list = self.term(a, scope).text;
                let length = self.term(b, scope).text;
                Term::whole(format!("SubSeq({list}, 1, Min({length}, Len({list})))"))
            }

            BinaryFunction::From => {
                self.needs.insert(Definition::Max);
                let list = self.term(a, scope).text;
                let start = self.term(b, scope).text;
                Term::whole(format!("SubSeq({list}, Max({start}, 1), Len({list}))"))
            }

            // A sequence, because a loop goes through the numbers in order.
            BinaryFunction::Range => {
                let index = self.names.bound("n", &scope.bound);
                let low = self.term(a, scope).within(Binds::Multiply);
                let high = self.term(b, scope).within(Binds::Multiply);
                Term::whole(format!(
                    "[{index} \\in 1 .. {high} - {low} + 1 |-> {low} + {index} - 1]"
                ))
            }
            _ => unreachable!("all else makes no set and no list"),
        }
    }

    /// Translates a set or a list to the set of its members.
    fn set_of(&mut self, expr: &Expr, scope: &mut TermScope) -> String {
        if let Expr::BinaryFunction(BinaryFunction::Range, low, high) = expr {
            let low = self.term(low, scope).within(Binds::Add);
            let high = self.term(high, scope).within(Binds::Add);
            return format!("{low} .. {high}");
        }
        if !self.is_list(expr, scope) {
            return self.term(expr, scope).text;
        }
        if let Some(elements) = self.said(expr, scope) {
            return format!("{{{}}}", commas(elements));
        }

        let list = self.term(expr, scope).text;
        format!("{{{list}[n] : n \\in DOMAIN {list}}}")
    }

    /// Returns whether an expression is a list.
    pub fn is_list(&self, expr: &Expr, scope: &TermScope) -> bool {
        kind(expr, &scope.kinds) == ValueKind::List
    }

    fn binary(&mut self, operator: Operator, a: &Expr, b: &Expr, scope: &mut TermScope) -> Term {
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
            O::Divided if is_above_zero(b) => r"\div",
            O::Divided => return self.call(Definition::Div, &[a, b], scope),
            O::Remainder if is_above_zero(b) => "%",
            O::Remainder => {
                self.needs.insert(Definition::Div);
                return self.call(Definition::Mod, &[a, b], scope);
            }
        };

        let a = match operator {
            O::In => Term::whole(self.actor(a, scope)),
            _ => self.term(a, scope),
        };
        let b = self.term(b, scope);

        let (precedence, left, right) = match operator {
            // TLA+ does not allow one inside the other without brackets.
            O::Or | O::And => {
                let precedence = if operator == O::Or {
                    Binds::Or
                } else {
                    Binds::And
                };
                let part = |term: &Term| match term.binds {
                    Binds::Or | Binds::And if term.binds != precedence => {
                        format!("({})", term.text)
                    }
                    _ => term.within(Binds::Or),
                };
                (precedence, part(&a), part(&b))
            }
            O::Plus => (Binds::Add, a.within(Binds::Add), b.within(Binds::Multiply)),
            O::Minus => (
                Binds::Add,
                a.within(Binds::Multiply),
                b.within(Binds::Multiply),
            ),
            O::Times | O::Divided | O::Remainder => (
                Binds::Multiply,
                a.within(Binds::Whole),
                b.within(Binds::Whole),
            ),
            _ => (
                Binds::Compare,
                a.within(Binds::Except),
                b.within(Binds::Except),
            ),
        };
        Term::new(format!("{left} {sign} {right}"), precedence)
    }

    /// Translates the member of a set or a list whose key is smallest or, with `is_last`, largest.
    /// `keys` is a TLA+ function from members to keys, already negated for `is_last`.
    fn one_of(&mut self, is_last: bool, domain: &Expr, keys: &str, scope: &mut TermScope) -> Term {
        self.needs.insert(Definition::Least);
        let is_list = self.is_list(domain, scope);
        let variable = self.names.bound("n", &scope.taken());
        let rank = if is_list {
            variable.clone()
        } else {
            self.needs.insert(Definition::Place);
            format!("Place({variable})")
        };

        // Ties go to the lowest rank, so negating it selects the last member.
        let sign = if is_last { "-" } else { "" };
        let least = format!("Least({keys}, LAMBDA {variable} : {sign}{rank})");
        if !is_list || domain.is_range() {
            return Term::whole(least);
        }
        self.needs.insert(Definition::Item);
        Term::whole(format!("Item({}, {least})", self.term(domain, scope).text))
    }

    fn each(
        &mut self,
        each: Each,
        names: &[String],
        domain: &Expr,
        body: &Expr,
        scope: &mut TermScope,
    ) -> Term {
        let (bound, set) = self.quantify(names, domain, scope);
        let body = self.term(body, scope);
        self.forget(names.len(), scope);
        let names = commas(&bound);
        if matches!(each, Each::First | Each::Last) {
            let is_last = each == Each::Last;
            let number = if is_last {
                format!("-{}", body.within(Binds::Whole))
            } else {
                body.text
            };
            let numbers = format!("[{names} \\in {set} |-> {number}]");
            return self.one_of(is_last, domain, &numbers, scope);
        }

        // Messages in flight are a bag, so each counts as often as it has copies.
        let copies = match domain {
            Expr::UnderWay(_) => format!("{}[{names}]", self.term(domain, scope).text),
            _ => String::new(),
        };
        let each_copy = match each {
            Each::Count => format!("IF {} THEN {copies} ELSE 0", body.text),
            _ => format!("{copies} * {}", body.within(Binds::Whole)),
        };

        let body = body.text;
        match each {
            Each::Count | Each::Sum if !copies.is_empty() => {
                self.needs.insert(Definition::Total);
                Term::whole(format!(r"Total([{names} \in {set} |-> {each_copy}])"))
            }
            Each::All => Term::new(format!(r"\A {names} \in {set} : {body}"), Binds::Openly),
            Each::Some => Term::new(format!(r"\E {names} \in {set} : {body}"), Binds::Openly),
            Each::Filter => Term::whole(format!(r"{{{names} \in {set} : {body}}}")),
            Each::Sum => {
                self.needs.insert(Definition::Total);
                Term::whole(format!(r"Total([{names} \in {set} |-> {body}])"))
            }
            Each::Count if bound.len() == 1 => {
                Term::whole(format!(r"Cardinality({{{names} \in {set} : {body}}})"))
            }
            Each::First | Each::Last => unreachable!("`one_of` writes these"),
            Each::Count => {
                let pairs = vec![set.as_str(); bound.len()].join(r" \X ");
                Term::whole(format!(
                    r"Cardinality({{<<{names}>> \in {pairs} : {body}}})"
                ))
            }
        }
    }
}

/// Returns whether a number is certainly positive: TLA+ does not define division by other numbers.
fn is_above_zero(expr: &Expr) -> bool {
    match expr {
        Expr::Value(Value::Number(number)) => *number > 0,
        Expr::Function(Function::Majority, _) => true,
        // Every role has at least one actor.
        Expr::Function(Function::Count, counted) => matches!(**counted, Expr::Everyone(_)),
        _ => false,
    }
}
