//! Type checks expressions, and lowers them to a form with indices instead of names.

use crate::analysis::names::{
    Checker, HasName, KnownRecord, copies, impl_has_name, position, small, texts,
};
use crate::analysis::types::{self, Holder, Type, TypeId};
use crate::builtin::{BUILTINS, Builtin, Signature, ValueType, find_function};
use crate::program::{BinaryFunction, Expr, Function, MessageId, RegisterId, RoleId, TextPart};
use crate::tree::{self, Each, ExprKind, ExprNode, MessageNode, Named, Operator, Text};
use crate::value::Value;
use diagnostic::reader::Unreadable;
use diagnostic::{Place, counted};
use std::ops::Range;

/// The names that an expression can use in addition to those of the whole protocol.
#[derive(Clone, Debug, Default)]
pub struct Scope {
    /// The role whose rule it belongs to; `None` in a claim.
    pub role: Option<RoleId>,
    /// Values from the message and quantified names.
    pub locals: Vec<Local>,
    /// Names that patterns bind to the values, senders and receivers of messages in flight.
    pub carried: Vec<Part>,
    /// The number of nested loop variables.
    pub depth: usize,
    /// In an action that sends each receiver any of several values: the range of that `any of`, and
    /// its type. The first local is the table with the value for each receiver.
    pub lie: Option<(Range<usize>, TypeId)>,
    /// In an action that chooses one of several values, `x = any of others`: the range of that
    /// `any of`, and its type. The first local is the chosen value.
    pub choice: Option<(Range<usize>, TypeId)>,
    /// Whether it belongs to an action that may read the registers of other actors.
    pub can_look: bool,
    /// Whether it does read them.
    pub looks: bool,
    /// The actions of the role.
    pub actions: Vec<KnownAction>,
    /// Whether it belongs to a claim, which has no `self`.
    pub is_claim: bool,
    /// In the sentence of a claim: the claim's loop variables, of which some may have no witness.
    pub unmet: Vec<String>,
}

/// A local variable.
#[derive(Clone, Debug)]
pub struct Local {
    /// The name.
    pub name: Named,
    /// The type of the value.
    pub holds: TypeId,
    /// For an actor: its role, if that is known.
    pub role: Option<RoleId>,
}

impl Local {
    /// Creates a local whose role is not known.
    pub fn of(name: &Named, type_id: TypeId) -> Local {
        Local {
            name: name.clone(),
            holds: type_id,
            role: None,
        }
    }
}

/// A name that a pattern binds to a part of a message in flight.
#[derive(Clone, Debug)]
pub struct Part {
    /// The name.
    pub name: Named,
    /// The expression that reads the part.
    pub value: Expr,
    /// Its type.
    pub holds: TypeId,
}

/// An action of a role.
#[derive(Clone, Debug)]
pub struct KnownAction {
    /// Its name.
    pub name: Named,
    /// Its index among the rules of the role.
    pub at: u8,
    /// Whether it has a timer, `after …`.
    pub waits: bool,
}

impl_has_name!(Local, Part, KnownAction);

/// The hidden local for the current receiver of a message that differs for each of them. It cannot
/// clash, because no name in a protocol contains a space.
pub const RECEIVER: &str = "each receiver";
/// The maximum number of quantified names in a claim at the same time.
const QUANTIFIED_MAX: usize = 6;
/// The same for a rule. Each name may stand for 62 actors or 32 values, so a higher limit would
/// allow rules that take too long.
const QUANTIFIED_IN_RULES_MAX: usize = 3;
/// A lowered expression and its type; `None` after an error.
type Checked = Option<(Expr, TypeId)>;

impl Checker {
    /// Checks an expression that must have a known type.
    pub fn typed(&mut self, expected: Type, expr: &ExprNode, scope: &mut Scope) -> Option<Expr> {
        let (checked, actual) = self.expression(expr, scope)?;
        let span = self.place(&expr.range);
        self.types.want(expected, actual, &span);
        Some(checked)
    }

    /// Checks a value that is stored or sent, and unifies its type with `expected`.
    pub fn same(&mut self, expected: TypeId, expr: &ExprNode, scope: &mut Scope) -> Option<Expr> {
        let (checked, actual) = self.expression(expr, scope)?;
        let span = self.place(&expr.range);

        if self.types.get(actual) == Some(Type::Truth) {
            let message = "a condition cannot be stored or sent";
            let help = "use a word instead: `phase = idle or busy`";
            return self.mistake(span, message, help).none();
        }
        self.types.same(expected, actual, &span);
        Some(checked)
    }

    /// Checks an expression and infers its type.
    pub fn expression(&mut self, expr: &ExprNode, scope: &mut Scope) -> Checked {
        let span = self.place(&expr.range);
        match &expr.kind {
            ExprKind::Number(number) => {
                let number = Expr::Value(Value::Number(*number));
                Some((number, self.types.known(Type::Number, span)))
            }
            ExprKind::None => Some((Expr::Value(Value::None), self.types.none(span))),
            ExprKind::Name(name) => {
                let name = Named {
                    text: name.clone(),
                    range: expr.range.clone(),
                };
                self.name(&name, scope)
            }

            ExprKind::Field(owner, name) => self.field(owner, name, scope),

            ExprKind::Either(condition, first, other) => {
                let condition = self.typed(Type::Truth, condition, scope);
                let other_span = self.place(&other.range);
                let first = self.expression(first, scope);
                let other = self.expression(other, scope);
                let ((first, expected), (other, actual)) = (first?, other?);
                self.types.same(expected, actual, &other_span);

                let condition = Box::new(condition?);
                let conditional = Expr::Conditional(condition, Box::new(first), Box::new(other));
                Some((conditional, expected))
            }

            ExprKind::Item(container, key) => self.item(container, key, &span, scope),
            ExprKind::Set(_) | ExprKind::List(_) | ExprKind::From(..) | ExprKind::Range(..) => {
                self.several(&expr.kind, span, scope)
            }
            ExprKind::Call(name, arguments) => self.call(name, arguments, span, scope),

            ExprKind::Not(inner) => {
                let inner = Box::new(self.typed(Type::Truth, inner, scope)?);
                Some((Expr::Not(inner), self.types.known(Type::Truth, span)))
            }
            ExprKind::Negative(inner) => {
                let inner = Box::new(self.typed(Type::Number, inner, scope)?);
                Some((Expr::Negative(inner), self.types.known(Type::Number, span)))
            }

            ExprKind::Binary(operator, a, b) => self.binary(*operator, a, b, span, scope),
            ExprKind::Each(each, all, body) => self.each(*each, all, body, scope),
            ExprKind::AnyOf(_) => self.told(&expr.range, scope),

            ExprKind::UnderWay(_) => {
                let message = "messages under way can only be counted or gone through";
                let help = "write `count(vote under way)` or `all vote(v) from a under way: …`";
                self.mistake(span, message, help).none()
            }
        }
    }

    /// Lowers an `any of` to the value that the action has chosen, or reports that it is misplaced.
    fn told(&mut self, range: &Range<usize>, scope: &Scope) -> Checked {
        if let Some((_, type_id)) = scope.choice.as_ref().filter(|(choice, _)| choice == range) {
            return Some((Expr::Local(0), *type_id));
        }

        let receiver = position(&scope.locals, RECEIVER);

        let (message, help) = match (&scope.lie, receiver) {
            (Some((choice_range, type_id)), Some(index)) if choice_range == range => {
                let [assignment, receiver] = [0, small(index)?].map(Expr::Local);
                return Some((BinaryFunction::Item.of(assignment, receiver), *type_id));
            }

            (Some(_), _) => (
                "an action can choose only one value for each receiver",
                "write another action for the rest",
            ),
            (None, Some(_)) => (
                "only an action can tell each receiver any of several values",
                "let the liar act by itself: keep what it has heard in a register, and write an \
                 `action` that sends this message",
            ),
            (None, None) if scope.choice.is_some() => (
                "an action can choose only one value",
                "write another action for the other choice",
            ),
            (None, None) => (
                "`any of` can only be a first value, or what an action chooses",
                "give an action a parameter, and use that here: `action propose(v in 0 to 1)`",
            ),
        };

        self.mistake(self.place(range), message, help).none()
    }

    /// Checks a pattern for messages in flight, which can only be counted or looped over.
    fn under_way(&mut self, message: &MessageNode, range: &Range<usize>, scope: &Scope) -> Checked {
        let span = self.place(range);
        if !scope.is_claim {
            let help = "a rule only sees its own actor and the message that arrives";
            let message = "only claims can ask what is under way";
            return self.mistake(span, message, help).none();
        }

        let MessageNode { name, carries, .. } = message;
        let Some(index) = position(&self.messages, &name.text) else {
            let candidates = texts(&self.messages);
            return self.unknown("message", name, candidates).none();
        };
        self.asks_of_messages = true;

        let count = self.messages[index].carries.len();

        if let Some(names) = carries.as_ref().filter(|names| names.len() != count) {
            let name = &name.text;
            let count = counted(count, "value");
            let message = format!("`{name}` carries {count}, not {}", names.len());

            let help = format!("name all of them, or none: `{name} under way`");
            let first = &self.messages[index].name.range;
            let conflict = self.conflict(range, message, first, "this one", help);
            return conflict.none();
        }

        let messages = Expr::UnderWay(self.message(name, count)?);
        Some((messages, self.types.known(Type::Number, span)))
    }

    /// Binds the names of a pattern to the parts of the message that will be the next local.
    fn name_parts(
        &mut self,
        message: &MessageNode,
        message_id: MessageId,
        scope: &mut Scope,
    ) -> Option<()> {
        let message_local = Box::new(Expr::Local(small(scope.locals.len())?));
        let mut add = |index: usize, name: &Named, type_id| {
            let name = name.clone();
            let value = Expr::Carried(message_local.clone(), message_id, small(index)?);
            scope.carried.push(Part {
                name,
                value,
                holds: type_id,
            });
            Some(())
        };

        let types = self.messages[message_id].carries.clone();
        let count = types.len();
        for (index, (name, type_id)) in message.carries.iter().flatten().zip(types).enumerate() {
            add(index, name, type_id)?;
        }

        for (index, name) in [&message.from, &message.to].into_iter().enumerate() {
            if let Some(name) = name {
                let span = self.place(&name.range);
                add(count + index, name, self.types.known(Type::Actor, span))?;
            }
        }

        Some(())
    }

    /// Checks a set or list literal, a suffix of a list, or a range.
    fn several(&mut self, kind: &ExprKind, span: Place, scope: &mut Scope) -> Checked {
        match kind {
            ExprKind::Set(members) => {
                let mut set = Expr::Value(Value::Set(0));

                for member in members {
                    let member = self.typed(Type::Actor, member, scope)?;
                    set = BinaryFunction::With.of(set, member);
                }
                Some((set, self.types.known(Type::Set, span)))
            }

            ExprKind::List(values) => {
                let element_type = self.types.unknown();
                let mut list = Expr::Value(Value::List(Vec::new()));
                for value in values {
                    let value = self.same(element_type, value, scope)?;
                    list = BinaryFunction::Append.of(list, value);
                }
                Some((list, self.types.list(element_type, &span)))
            }

            ExprKind::From(list, index) => {
                let element_type = self.types.unknown();
                let list_type = self.types.list(element_type, &span);
                let list = self.same(list_type, list, scope);
                let index = self.typed(Type::Number, index, scope);
                let rest = BinaryFunction::From.of(list?, index?);
                Some((rest, list_type))
            }

            ExprKind::Range(low, high) => {
                let low = self.typed(Type::Number, low, scope);
                let high = self.typed(Type::Number, high, scope);
                let range = BinaryFunction::Range.of(low?, high?);
                let number = self.types.known(Type::Number, span.clone());
                Some((range, self.types.list(number, &span)))
            }
            _ => unreachable!("all else is one value"),
        }
    }

    /// Resolves a name. Inner scopes come first: locals, registers, roles, limits, words.
    fn name(&mut self, name: &Named, scope: &Scope) -> Checked {
        let span = self.place(&name.range);

        if let Some(index) = position(&scope.locals, &name.text) {
            let local = &scope.locals[index];
            self.note("name", name, &local.name.range);
            return Some((Expr::Local(small(index)?), local.holds));
        }

        if let Some(index) = position(&scope.carried, &name.text) {
            let part = &scope.carried[index];
            self.note("name", name, &part.name.range);
            return Some((part.value.clone(), part.holds));
        }

        if name.text == "self" && !scope.is_claim {
            return Some((Expr::Me, self.types.known(Type::Actor, span)));
        }

        if let (Some(role), "others") = (scope.role, name.text.as_str()) {
            let others = BinaryFunction::Except.of(Expr::Everyone(role), Expr::Me);
            return Some((others, self.types.known(Type::Set, span)));
        }

        if let Some(role) = scope.role {
            let registers = &self.roles[role].1;
            if let Some(index) = position(registers, &name.text) {
                self.note("register", name, &registers[index].name.range);
                return Some((
                    Expr::Register(RegisterId(small(index)?)),
                    registers[index].holds,
                ));
            }
        }

        if let Some(role) = self.plural(name) {
            return Some((Expr::Everyone(role), self.types.known(Type::Set, span)));
        }

        if let Some(index) = position(&self.limits, &name.text) {
            self.note("limit", name, &self.limits[index].range);
            let limit = Expr::Limit(small(index)?);
            return Some((limit, self.types.known(Type::Number, span)));
        }

        if let Some(index) = position(&self.words, &name.text) {
            self.note("word", name, &name.range);
            let word = Expr::Value(Value::Word(small(index)?));
            return Some((word, self.types.known(Type::Word, span)));
        }

        if self.is_unmet(name, scope) {
            return None;
        }

        if name.text == "others" {
            let help = "name both actors instead: `all a, b in servers: a = b or …`";
            let message = "`others` only works in rules, because a claim does not belong to an \
                           actor";
            return self.mistake(span, message, help).none();
        }

        let mut candidates = match scope.role {
            Some(role) => copies(&self.roles[role].1),
            None => Vec::new(),
        };
        candidates.extend(copies(&scope.locals));
        candidates.extend(copies(&self.limits));
        candidates.extend(copies(&self.words));
        candidates.extend(self.plurals.iter().cloned());

        self.unknown_value(name, &candidates, scope.role).none()
    }

    /// Checks a field of a record, or a register of another actor: `a.request`.
    fn field(&mut self, owner: &ExprNode, field: &Named, scope: &mut Scope) -> Checked {
        if let ExprKind::Name(name) = &owner.kind
            && !self.is_value(name, scope)
        {
            let named = Named {
                text: name.clone(),
                range: owner.range.clone(),
            };

            if !self.is_unmet(&named, scope) {
                self.not_seen(name, owner, scope);
            }
            return None;
        }

        let (record, type_id) = self.expression(owner, scope)?;

        let has_field = |it: &KnownRecord| position(&it.fields, &field.text).is_some();

        let record_index = match self.types.get(type_id) {
            Some(Type::Record(record_index)) => record_index,
            // The type may still become known in the first pass. In the second, a field that only
            // one record has decides it.
            None if !self.may_guess => return Some((record, self.types.unknown())),
            None if self.records.iter().filter(|it| has_field(it)).count() == 1 => {
                let record_index = self.records.iter().position(has_field).and_then(small)?;
                let span = self.place(&owner.range);
                self.types.want(Type::Record(record_index), type_id, &span);
                record_index
            }

            Some(Type::Actor) if scope.is_claim || scope.can_look => {
                scope.looks |= !scope.is_claim;
                let role = self.role_with(&record, field, scope)?;
                let register = self.register(role, field)?;
                let value = Expr::RegisterOf(Box::new(record), role, register);
                return Some((value, self.holds(role, register)));
            }

            Some(Type::Actor) => {
                let name = &self.source.text[owner.range.clone()];
                return self.not_seen(name, owner, scope).none();
            }

            other => {
                let what = match other {
                    Some(known) => format!("this is {}", types::name(known)),
                    None => "the type of this is unknown".to_string(),
                };

                let message = format!("only records have fields, and {what}");
                let help = "records are declared at the top level: `record entry(term, value)`";
                return self.mistake(self.place(&field.range), message, help).none();
            }
        };

        let known = &self.records[usize::from(record_index)];
        let Some(index) = position(&known.fields, &field.text) else {
            let what = format!("field of `{}`", known.name.text);
            return self.unknown(&what, field, texts(&known.fields)).none();
        };
        let (declared, type_id) = &known.fields[index];

        self.note("field", field, &declared.range);
        let value = Expr::Field(Box::new(record), record_index, small(index)?);
        Some((value, *type_id))
    }

    /// Returns the role of an actor whose register is read. If the syntax does not determine it, as
    /// for an actor that a register holds, it is the only role with such a register.
    fn role_with(&self, actor: &Expr, register: &Named, scope: &Scope) -> Option<RoleId> {
        if let Some(role) = role_of(actor, scope) {
            return Some(role);
        }

        let candidates: Vec<usize> = (0..self.roles.len())
            .filter(|index| position(&self.roles[*index].1, &register.text).is_some())
            .collect();
        if let [role] = candidates[..] {
            return small(role).map(RoleId);
        }

        let Some(first) = candidates.first() else {
            let all = self
                .roles
                .iter()
                .flat_map(|(_, registers)| texts(registers));
            return self.unknown("register", register, all).none();
        };

        let role = &self.roles[*first].0.text;
        let all = &self.plurals[*first];
        let message = format!("several roles have a register `{}`", register.text);
        let help = format!(
            "name an actor of the role that you mean: `all a in {all}: a = … implies a.{}` \
             reads that of a {role}",
            register.text
        );

        let span = self.place(&register.range);
        self.mistake(span, message, help).none()
    }

    /// Reports a name in the sentence of a claim that may have no witness. Returns whether it did.
    fn is_unmet(&self, name: &Named, scope: &Scope) -> bool {
        let is_unwitnessed = scope.unmet.contains(&name.text);
        if is_unwitnessed {
            let message = format!("`{}` may not exist when this sentence is shown", name.text);
            let help = "a sentence can name who breaks an invariant (`all a in …`) or reaches a \
                        goal (`some a in …`): move that part of the claim to its beginning or its \
                        end";
            self.mistake(self.place(&name.range), message, help);
        }

        is_unwitnessed
    }

    /// Returns whether a name is a local, a binding of a pattern or a register.
    fn is_value(&self, name: &str, scope: &Scope) -> bool {
        let is_register = |role: RoleId| position(&self.roles[role].1, name).is_some();
        position(&scope.locals, name).is_some()
            || position(&scope.carried, name).is_some()
            || scope.role.is_some_and(is_register)
    }

    /// Reports that the registers of an actor cannot be read.
    fn not_seen(&self, name: &str, actor: &ExprNode, scope: &Scope) -> Unreadable {
        let plural = &self.plurals[0];
        let (message, help) = if scope.is_claim {
            (
                format!("nobody here is called `{name}`"),
                format!("name the actor first: `all {name} in {plural}: {name}.register = …`"),
            )
        } else {
            (
                "a rule only sees its own actor and the message".to_string(),
                format!(
                    "claims can read the registers of others, `all a in {plural}: a.register = …`, \
                     and so can an action `by hand` or `after` some time"
                ),
            )
        };

        self.mistake(self.place(&actor.range), message, help)
    }

    /// Checks `log[2]` or `next[f]`.
    fn item(
        &mut self,
        container: &ExprNode,
        index: &ExprNode,
        span: &Place,
        scope: &mut Scope,
    ) -> Checked {
        let index_span = self.place(&index.range);
        let container = self.expression(container, scope);
        let index = self.expression(index, scope);
        let ((container, container_type), (index, key_type)) = (container?, index?);

        let entry_type = self.place_of(container_type, key_type, span, &index_span)?;
        Some((BinaryFunction::Item.of(container, index), entry_type))
    }

    /// Returns the type of an entry of a list or a table, and checks the type of its key.
    pub fn place_of(
        &mut self,
        container: TypeId,
        key: TypeId,
        span: &Place,
        key_span: &Place,
    ) -> Option<TypeId> {
        let entry_type = match (self.types.get(container), self.types.get(key)) {
            (Some(Type::Table(_, entry_type)), _) => {
                self.types.want(Type::Actor, key, key_span);
                return Some(entry_type);
            }
            (None, _) if !self.may_guess => return Some(self.types.unknown()),

            (None, Some(Type::Actor)) => {
                let message = "the type of this table is unknown";
                let help = "a table is a register, `next[server] = 1`, or what is sent of one";
                return self.mistake(span.clone(), message, help).none();
            }

            (Some(Type::List(entry_type)), _) => entry_type,
            _ => {
                let entry_type = self.types.unknown();
                let list = self.types.list(entry_type, span);
                self.types.same(list, container, span);
                entry_type
            }
        };

        self.types.want(Type::Number, key, key_span);
        Some(entry_type)
    }

    /// Checks `name(…)`: a record, an actor of a role, or a built-in function, in this order.
    fn call(
        &mut self,
        name: &Named,
        arguments: &[ExprNode],
        span: Place,
        scope: &mut Scope,
    ) -> Checked {
        if let Some(index) = position(&self.records, &name.text) {
            self.note("record", name, &self.records[index].name.range);
            return self.made(index, arguments, span, scope);
        }

        if let Some(role) = position(&self.roles, &name.text) {
            self.check_arity(&name.text, 1, arguments.len(), &span)?;
            let role = RoleId(small(role)?);
            self.note("role", name, &self.roles[role].0.range);
            let number = self.typed(Type::Number, &arguments[0], scope)?;
            let actor = self.types.known(Type::Actor, span);
            return Some((Expr::Actor(role, Box::new(number)), actor));
        }

        let is_allowed = |builtin: &&Builtin| scope.is_claim || !builtin.is_for_claims_only();
        let Some(builtin) = find_function(&name.text) else {
            let functions = BUILTINS.iter().filter(is_allowed);
            let candidates = functions
                .map(|builtin| builtin.name)
                .chain(texts(&self.records))
                .chain(texts(&self.roles));
            return self.unknown("function", name, candidates).none();
        };

        if !is_allowed(&builtin) {
            let help = "an actor cannot see that another one has crashed; it can only stop \
                        waiting: `action name after 500 to 700`";
            let message = format!("only claims can use `{}`", builtin.name);
            return self.mistake(span, message, help).none();
        }

        self.check_arity(builtin.name, builtin.arity(), arguments.len(), &span)?;
        self.check_builtin_call(builtin.signature, arguments, span, scope)
    }

    /// Reports a call with the wrong number of arguments, and then returns `None`.
    fn check_arity(&self, name: &str, expected: usize, actual: usize, span: &Place) -> Option<()> {
        if actual == expected {
            return Some(());
        }

        let values = counted(expected, "value");
        let message = format!("`{name}` takes {values} but gets {actual}");
        let help = format!("write `{name}({})`", ["x", "y"][..expected].join(", "));
        self.mistake(span.clone(), message, help).none()
    }

    /// Checks a record constructor: `entry(1, v)`.
    fn made(
        &mut self,
        record_index: usize,
        arguments: &[ExprNode],
        span: Place,
        scope: &mut Scope,
    ) -> Checked {
        let KnownRecord { name, fields } = self.records[record_index].clone();
        if fields.len() != arguments.len() {
            let name = &name.text;
            let field_count = counted(fields.len(), "field");
            let message = format!("`{name}` has {field_count} but gets {}", arguments.len());
            let help = format!("write `{name}({})`", copies(&fields).join(", "));
            return self.mistake(span, message, help).none();
        }

        let mut values = Vec::new();
        for (argument, (_, field_type)) in arguments.iter().zip(&fields) {
            let value = self.same(*field_type, argument, scope);
            let span = self.place(&argument.range);
            self.types.holds(Holder::Record, *field_type, span);
            values.extend(value);
        }

        let record_index = small(record_index)?;
        let record = self.types.known(Type::Record(record_index), span);
        (values.len() == fields.len()).then_some((Expr::Record(record_index, values), record))
    }

    /// Type checks and lowers a call of a built-in function with the right number of arguments.
    fn check_builtin_call(
        &mut self,
        signature: Signature,
        arguments: &[ExprNode],
        span: Place,
        scope: &mut Scope,
    ) -> Checked {
        // All lists in one call have the same element type.
        let element = self.types.unknown();
        let mut list = None;
        let mut check_argument = |index: usize, expected: ValueType| {
            if expected == ValueType::List {
                let list = *list.get_or_insert_with(|| self.types.list(element, &span));
                self.same(list, &arguments[index], scope)
            } else {
                self.typed(
                    instantiate_type(expected, element),
                    &arguments[index],
                    scope,
                )
            }
        };

        let (call, result) = match signature {
            Signature::Unary(function, parameter, result) => {
                (function.of(check_argument(0, parameter)?), result)
            }
            Signature::Binary(function, [left, right], result) => {
                let left = check_argument(0, left)?;
                (function.of(left, check_argument(1, right)?), result)
            }
            Signature::Count => return self.count_of(&arguments[0], span, scope),
            Signature::Select(function, each) => {
                return self.end_of(function, each, &arguments[0], span, scope);
            }
            Signature::Sum => unreachable!("the parser turns every `sum(` into a loop"),
        };

        let result = instantiate_type(result, element);
        Some((call, self.types.known(result, span)))
    }

    /// Checks `count(votes)`, which also counts messages in flight.
    fn count_of(&mut self, argument: &ExprNode, span: Place, scope: &mut Scope) -> Checked {
        if let ExprKind::UnderWay(message) = &argument.kind {
            let (argument, number) = self.under_way(message, &argument.range, scope)?;
            return Some((Function::Count.of(argument), number));
        }

        let (counted, type_id) = self.expression(argument, scope)?;
        self.types.counts(type_id, self.place(&argument.range));
        let number = self.types.known(Type::Number, span);
        Some((Function::Count.of(counted), number))
    }

    /// Checks `first(x)` or `last(x)`, of a list or of a set.
    fn end_of(
        &mut self,
        function: Function,
        each: Each,
        argument: &ExprNode,
        span: Place,
        scope: &mut Scope,
    ) -> Checked {
        let (collection, type_id) = self.expression(argument, scope)?;

        if self.types.get(type_id) == Some(Type::Set) {
            // This lowers to `first(a in set by 0)`: all keys tie, so the order of the actors
            // decides.
            let local = small(scope.locals.len())?;
            let constant_key = Box::new(Expr::Value(Value::Number(0)));
            let names = vec!["a".to_string()];
            let selected = Expr::Each(each, local, names, Box::new(collection), constant_key);
            return Some((selected, self.types.known(Type::Actor, span)));
        }

        let element_type = self.types.unknown();
        let list = self.types.list(element_type, &span);
        let argument = self.place(&argument.range);
        self.types.same(list, type_id, &argument);
        Some((function.of(collection), element_type))
    }

    fn binary(
        &mut self,
        operator: Operator,
        a: &ExprNode,
        b: &ExprNode,
        span: Place,
        scope: &mut Scope,
    ) -> Checked {
        use Operator::{And, Divided, Equal, In, Minus, Or, Plus, Remainder, Times, Unequal};

        let (a, b) = match operator {
            In | Plus | Minus => return self.of_several(operator, a, b, span, scope),

            Equal | Unequal => {
                let left = self.expression(a, scope);
                let right = self.expression(b, scope);
                let ((left, expected), (right, actual)) = (left?, right?);
                let right_span = self.place(&b.range);
                self.types.same(expected, actual, &right_span);
                (left, right)
            }

            _ => {
                let operand_type = match operator {
                    And | Or => Type::Truth,
                    _ => Type::Number,
                };

                let left = self.typed(operand_type, a, scope);
                let right = self.typed(operand_type, b, scope);
                (left?, right?)
            }
        };

        let result_type = match operator {
            Times | Divided | Remainder => Type::Number,
            _ => Type::Truth,
        };

        let checked = Expr::Binary(operator, Box::new(a), Box::new(b));
        Some((checked, self.types.known(result_type, span)))
    }

    /// Checks the operators that are overloaded for sets, lists and numbers: `a in acceptors`,
    /// `v in log`; `servers - a`, `servers - asked`, `n - 1`; `asked + a`, `log + more`, `n + 1`.
    fn of_several(
        &mut self,
        operator: Operator,
        a: &ExprNode,
        b: &ExprNode,
        span: Place,
        scope: &mut Scope,
    ) -> Checked {
        let left_span = self.place(&a.range);
        let right_span = self.place(&b.range);
        let left = self.expression(a, scope);
        let right = self.expression(b, scope);
        let ((left, left_type), (right, right_type)) = (left?, right?);

        use BinaryFunction::{Except, IsIn, Join, Minus, Union, With};

        let is_sum = operator == Operator::Plus;
        let known = (self.types.get(left_type), self.types.get(right_type));

        let (function, result_type) = match (operator, known) {
            (Operator::In, (_, Some(Type::List(element_type)))) => {
                self.types.same(element_type, left_type, &left_span);
                (IsIn, self.types.known(Type::Truth, span))
            }
            // The first pass must not constrain types that it does not know yet. Its expressions
            // are thrown away, so any function will do.
            (Operator::In, (_, None)) if !self.may_guess => {
                (IsIn, self.types.known(Type::Truth, span))
            }
            (_, (None, None)) if !self.may_guess => (Join, self.types.unknown()),

            (Operator::Plus, (Some(Type::List(_)), _) | (_, Some(Type::List(_)))) => {
                self.types.same(left_type, right_type, &right_span);
                (Join, left_type)
            }

            (Operator::Plus | Operator::Minus, (_, Some(Type::Set))) => {
                self.types.want(Type::Set, left_type, &left_span);
                (if is_sum { Union } else { Minus }, left_type)
            }
            (Operator::Plus | Operator::Minus, (Some(Type::Set), _)) => {
                self.types.want(Type::Actor, right_type, &right_span);
                (if is_sum { With } else { Except }, left_type)
            }

            _ => {
                let (first, second, result_type) = match operator {
                    Operator::In => (Type::Actor, Type::Set, Type::Truth),
                    _ => (Type::Number, Type::Number, Type::Number),
                };

                self.types.want(first, left_type, &left_span);
                self.types.want(second, right_type, &right_span);
                let checked = Expr::Binary(operator, Box::new(left), Box::new(right));
                return Some((checked, self.types.known(result_type, span)));
            }
        };

        Some((function.of(left, right), result_type))
    }

    /// Checks a quantifier, count or sum over one or several sets or lists.
    fn each(
        &mut self,
        each: Each,
        bindings: &[(Vec<Named>, ExprNode)],
        body: &ExprNode,
        scope: &mut Scope,
    ) -> Checked {
        let [(names, domain), rest @ ..] = bindings else {
            unreachable!("the parser reads one at least")
        };

        let span = self.place(&domain.range);
        let first = scope.locals.len();
        let carried = scope.carried.len();
        let depth = scope.depth;
        let domain = self.go_through(names, domain, scope)?;
        let names = copies(&scope.locals[first..]);
        let member = scope.locals[first].holds;

        let (each, inner) = if rest.is_empty() {
            let is_number = matches!(each, Each::Sum | Each::First | Each::Last);
            let body_type = if is_number { Type::Number } else { Type::Truth };
            (each, self.typed(body_type, body, scope))
        } else if each == Each::Filter {
            let message = "a set of the members of several";
            let help = "take one set here, and ask for the rest behind the colon: `some …`";
            self.mistake(self.place(&rest[0].1.range), message, help);
            (each, None)
        } else {
            let inner = self.each(each, rest, body, scope);
            // The number of pairs is the sum over the first set of the counts over the others.
            let outer = if each == Each::Count { Each::Sum } else { each };
            (outer, inner.map(|(inner, _)| inner))
        };
        scope.locals.truncate(first);
        scope.carried.truncate(carried);
        scope.depth = depth;

        let result_type = match each {
            Each::Count | Each::Sum => self.types.known(Type::Number, span),
            Each::All | Each::Some => self.types.known(Type::Truth, span),
            Each::Filter => self.types.known(Type::Set, span),
            Each::First | Each::Last => member,
        };

        let body = Box::new(inner?);
        let each = Expr::Each(each, small(first)?, names, Box::new(domain), body);
        Some((each, result_type))
    }

    /// Adds loop variables for the members of a set or a list to the scope, and returns that set or
    /// list.
    pub fn go_through(
        &mut self,
        names: &[Named],
        domain: &ExprNode,
        scope: &mut Scope,
    ) -> Option<Expr> {
        let Domain {
            all,
            holds: member_type,
            role,
        } = self.domain(domain, scope)?;

        let mut names = names.to_vec();
        if matches!(domain.kind, ExprKind::UnderWay(_)) {
            // The message itself has no name, but its parts have.
            names.push(Named {
                text: format!("message {}", scope.locals.len()),
                range: domain.range.clone(),
            });
        }

        let max = if scope.is_claim {
            QUANTIFIED_MAX
        } else {
            QUANTIFIED_IN_RULES_MAX
        };

        scope.depth += names.len();
        if let Some(name) = names.last().filter(|_| scope.depth > max) {
            let message = format!("more than {max} nested loop variables");
            let help = "store the inner result in a register, or send it";
            self.mistake(self.place(&name.range), message, help);
        }

        let locals = names.into_iter().map(|name| Local {
            name,
            holds: member_type,
            role,
        });
        scope.locals.extend(locals);
        self.shadows(scope);
        Some(all)
    }

    /// Checks the set or list of a loop.
    fn domain(&mut self, domain: &ExprNode, scope: &mut Scope) -> Option<Domain> {
        let span = self.place(&domain.range);
        match &domain.kind {
            ExprKind::Name(name) if !self.is_value(name, scope) && name != "others" => {
                let name = Named {
                    text: name.clone(),
                    range: domain.range.clone(),
                };
                let role = self.role_of_all(&name)?;
                Some(Domain {
                    all: Expr::Everyone(role),
                    holds: self.types.known(Type::Actor, span),
                    role: Some(role),
                })
            }

            ExprKind::UnderWay(message) => {
                let (all, member_type) = self.under_way(message, &domain.range, scope)?;
                if let Expr::UnderWay(message_id) = all {
                    self.name_parts(message, message_id, scope)?;
                }
                let role = None;
                Some(Domain {
                    all,
                    holds: member_type,
                    role,
                })
            }

            _ => {
                let (all, type_id) = self.expression(domain, scope)?;
                let member_type = match self.types.get(type_id) {
                    Some(Type::List(type_id)) => type_id,
                    None if !self.may_guess => self.types.unknown(),
                    _ => {
                        self.types.want(Type::Set, type_id, &span);
                        self.types.known(Type::Actor, span)
                    }
                };

                let role = all.role_of_members();
                Some(Domain {
                    all,
                    holds: member_type,
                    role,
                })
            }
        }
    }

    /// Checks a string literal, whose values can have any type except conditions.
    pub fn text(&mut self, text: &Text, scope: &mut Scope) -> Option<Vec<TextPart>> {
        let mut parts = Vec::new();

        for part in &text.parts {
            parts.push(match part {
                tree::TextPartNode::Words(words) => TextPart::Words(words.clone()),
                tree::TextPartNode::Value(expr) => {
                    let any = self.types.unknown();
                    TextPart::Value(self.same(any, expr, scope)?)
                }
            });
        }

        Some(parts)
    }
}

/// The checked set or list of a loop.
struct Domain {
    all: Expr,
    /// The type of its members.
    holds: TypeId,
    /// The role of its members, if the syntax determines it.
    role: Option<RoleId>,
}

/// Converts a type from the table of built-in functions. A list gets this `element` type.
fn instantiate_type(declared: ValueType, element: TypeId) -> Type {
    match declared {
        ValueType::Number => Type::Number,
        ValueType::Actor => Type::Actor,
        ValueType::Set => Type::Set,
        ValueType::List => Type::List(element),
        ValueType::Truth => Type::Truth,
    }
}

/// Returns the role of an actor, if the syntax determines it.
fn role_of(actor: &Expr, scope: &Scope) -> Option<RoleId> {
    match actor {
        Expr::Me => scope.role,
        Expr::Local(index) => scope.locals[usize::from(*index)].role,
        Expr::Actor(role, _) => Some(*role),
        Expr::Function(Function::Next | Function::Previous, inner) => role_of(inner, scope),
        Expr::Each(Each::First | Each::Last, _, _, collection, _) => collection.role_of_members(),
        _ => None,
    }
}
