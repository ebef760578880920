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
    pub fn of(name: &Named, holds: TypeId) -> Local {
        Local {
            name: name.clone(),
            holds,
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
    pub fn typed(&mut self, wanted: Type, expr: &ExprNode, scope: &mut Scope) -> Option<Expr> {
        let (checked, holds) = self.expression(expr, scope)?;
        let place = self.place(&expr.range);
        self.types.want(wanted, holds, &place);
        Some(checked)
    }

    /// Checks a value that is stored or sent, and unifies its type with `expected`.
    pub fn same(&mut self, wanted: TypeId, expr: &ExprNode, scope: &mut Scope) -> Option<Expr> {
        let (checked, holds) = self.expression(expr, scope)?;
        let place = self.place(&expr.range);

        if self.types.get(holds) == Some(Type::Truth) {
            let message = "a condition cannot be stored or sent";
            let help = "use a word instead: `phase = idle or busy`";
            return self.mistake(place, message, help).none();
        }
        self.types.same(wanted, holds, &place);
        Some(checked)
    }

    /// Checks an expression and infers its type.
    pub fn expression(&mut self, expr: &ExprNode, scope: &mut Scope) -> Checked {
        let place = self.place(&expr.range);
        match &expr.kind {
            ExprKind::Number(number) => {
                let number = Expr::Value(Value::Number(*number));
                Some((number, self.types.known(Type::Number, place)))
            }
            ExprKind::None => Some((Expr::Value(Value::None), self.types.none(place))),
            ExprKind::Name(name) => {
                let name = Named {
                    text: name.clone(),
                    range: expr.range.clone(),
                };
                self.name(&name, scope)
            }

            ExprKind::Field(of, name) => self.field(of, name, scope),

            ExprKind::Either(condition, first, other) => {
                let condition = self.typed(Type::Truth, condition, scope);
                let other_place = self.place(&other.range);
                let first = self.expression(first, scope);
                let other = self.expression(other, scope);
                let ((first, wanted), (other, given)) = (first?, other?);
                self.types.same(wanted, given, &other_place);

                let condition = Box::new(condition?);
                let either = Expr::Conditional(condition, Box::new(first), Box::new(other));
                Some((either, wanted))
            }

            ExprKind::Item(whole, at) => self.item(whole, at, &place, scope),
            ExprKind::Set(_) | ExprKind::List(_) | ExprKind::From(..) | ExprKind::Range(..) => {
                self.several(&expr.kind, place, scope)
            }
            ExprKind::Call(name, arguments) => self.call(name, arguments, place, scope),

            ExprKind::Not(inner) => {
                let inner = Box::new(self.typed(Type::Truth, inner, scope)?);
                Some((Expr::Not(inner), self.types.known(Type::Truth, place)))
            }
            ExprKind::Negative(inner) => {
                let inner = Box::new(self.typed(Type::Number, inner, scope)?);
                Some((Expr::Negative(inner), self.types.known(Type::Number, place)))
            }

            ExprKind::Binary(operator, a, b) => self.binary(*operator, a, b, place, scope),
            ExprKind::Each(each, all, body) => self.each(*each, all, body, scope),
            ExprKind::AnyOf(_) => self.told(&expr.range, scope),

            ExprKind::UnderWay(_) => {
                let message = "messages under way can only be counted or gone through";
                let help = "write `count(vote under way)` or `all vote(v) from a under way: …`";
                self.mistake(place, message, help).none()
            }
        }
    }

    /// Lowers an `any of` to the value that the action has chosen, or reports that it is misplaced.
    fn told(&mut self, range: &Range<usize>, scope: &Scope) -> Checked {
        if let Some((_, of)) = scope.choice.as_ref().filter(|(choice, _)| choice == range) {
            return Some((Expr::Local(0), *of));
        }

        let receiver = position(&scope.locals, RECEIVER);

        let (message, help) = match (&scope.lie, receiver) {
            (Some((lie, of)), Some(at)) if lie == range => {
                let [who, receiver] = [0, small(at)?].map(Expr::Local);
                return Some((BinaryFunction::Item.of(who, receiver), *of));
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
        let place = self.place(range);
        if !scope.is_claim {
            let help = "a rule only sees its own actor and the message that arrives";
            let message = "only claims can ask what is under way";
            return self.mistake(place, message, help).none();
        }

        let MessageNode { name, carries, .. } = message;
        let Some(at) = position(&self.messages, &name.text) else {
            let all = texts(&self.messages);
            return self.unknown("message", name, all).none();
        };
        self.asks_of_messages = true;

        let count = self.messages[at].carries.len();

        if let Some(names) = carries.as_ref().filter(|names| names.len() != count) {
            let name = &name.text;
            let count = counted(count, "value");
            let message = format!("`{name}` carries {count}, not {}", names.len());

            let help = format!("name all of them, or none: `{name} under way`");
            let first = &self.messages[at].name.range;
            let conflict = self.conflict(range, message, first, "this one", help);
            return conflict.none();
        }

        let messages = Expr::UnderWay(self.message(name, count)?);
        Some((messages, self.types.known(Type::Number, place)))
    }

    /// Binds the names of a pattern to the parts of the message that will be the next local.
    fn name_parts(
        &mut self,
        message: &MessageNode,
        at: MessageId,
        scope: &mut Scope,
    ) -> Option<()> {
        let whole = Box::new(Expr::Local(small(scope.locals.len())?));
        let mut add = |nth: usize, name: &Named, holds| {
            let name = name.clone();
            let value = Expr::Carried(whole.clone(), at, small(nth)?);
            scope.carried.push(Part { name, value, holds });
            Some(())
        };

        let types = self.messages[at].carries.clone();
        let count = types.len();
        for (nth, (name, holds)) in message.carries.iter().flatten().zip(types).enumerate() {
            add(nth, name, holds)?;
        }

        for (nth, name) in [&message.from, &message.to].into_iter().enumerate() {
            if let Some(name) = name {
                let place = self.place(&name.range);
                add(count + nth, name, self.types.known(Type::Actor, place))?;
            }
        }

        Some(())
    }

    /// Checks a set or list literal, a suffix of a list, or a range.
    fn several(&mut self, kind: &ExprKind, place: Place, scope: &mut Scope) -> Checked {
        match kind {
            ExprKind::Set(members) => {
                let mut set = Expr::Value(Value::Set(0));

                for member in members {
                    let member = self.typed(Type::Actor, member, scope)?;
                    set = BinaryFunction::With.of(set, member);
                }
                Some((set, self.types.known(Type::Set, place)))
            }

            ExprKind::List(values) => {
                let of = self.types.unknown();
                let mut list = Expr::Value(Value::List(Vec::new()));
                for value in values {
                    let value = self.same(of, value, scope)?;
                    list = BinaryFunction::Append.of(list, value);
                }
                Some((list, self.types.list(of, &place)))
            }

            ExprKind::From(list, at) => {
                let of = self.types.unknown();
                let wanted = self.types.list(of, &place);
                let list = self.same(wanted, list, scope);
                let at = self.typed(Type::Number, at, scope);
                let rest = BinaryFunction::From.of(list?, at?);
                Some((rest, wanted))
            }

            ExprKind::Range(least, most) => {
                let least = self.typed(Type::Number, least, scope);
                let most = self.typed(Type::Number, most, scope);
                let range = BinaryFunction::Range.of(least?, most?);
                let number = self.types.known(Type::Number, place.clone());
                Some((range, self.types.list(number, &place)))
            }
            _ => unreachable!("all else is one value"),
        }
    }

    /// Resolves a name. Inner scopes come first: locals, registers, roles, limits, words.
    fn name(&mut self, name: &Named, scope: &Scope) -> Checked {
        let place = self.place(&name.range);

        if let Some(at) = position(&scope.locals, &name.text) {
            let local = &scope.locals[at];
            self.note("name", name, &local.name.range);
            return Some((Expr::Local(small(at)?), local.holds));
        }

        if let Some(at) = position(&scope.carried, &name.text) {
            let part = &scope.carried[at];
            self.note("name", name, &part.name.range);
            return Some((part.value.clone(), part.holds));
        }

        if name.text == "self" && !scope.is_claim {
            return Some((Expr::Me, self.types.known(Type::Actor, place)));
        }

        if let (Some(role), "others") = (scope.role, name.text.as_str()) {
            let others = BinaryFunction::Except.of(Expr::Everyone(role), Expr::Me);
            return Some((others, self.types.known(Type::Set, place)));
        }

        if let Some(role) = scope.role {
            let registers = &self.roles[role].1;
            if let Some(at) = position(registers, &name.text) {
                self.note("register", name, &registers[at].name.range);
                return Some((Expr::Register(RegisterId(small(at)?)), registers[at].holds));
            }
        }

        if let Some(role) = self.plural(name) {
            return Some((Expr::Everyone(role), self.types.known(Type::Set, place)));
        }

        if let Some(at) = position(&self.limits, &name.text) {
            self.note("limit", name, &self.limits[at].range);
            let limit = Expr::Limit(small(at)?);
            return Some((limit, self.types.known(Type::Number, place)));
        }

        if let Some(at) = position(&self.words, &name.text) {
            self.note("word", name, &name.range);
            let word = Expr::Value(Value::Word(small(at)?));
            return Some((word, self.types.known(Type::Word, place)));
        }

        if self.is_unmet(name, scope) {
            return None;
        }

        if name.text == "others" {
            let help = "name both actors instead: `all a, b in servers: a = b or …`";
            let message = "`others` only works in rules, because a claim does not belong to an \
                           actor";
            return self.mistake(place, message, help).none();
        }

        let mut all = match scope.role {
            Some(role) => copies(&self.roles[role].1),
            None => Vec::new(),
        };
        all.extend(copies(&scope.locals));
        all.extend(copies(&self.limits));
        all.extend(copies(&self.words));
        all.extend(self.plurals.iter().cloned());

        self.unknown_value(name, &all, scope.role).none()
    }

    /// Checks a field of a record, or a register of another actor: `a.request`.
    fn field(&mut self, of: &ExprNode, field: &Named, scope: &mut Scope) -> Checked {
        if let ExprKind::Name(name) = &of.kind
            && !self.is_value(name, scope)
        {
            let named = Named {
                text: name.clone(),
                range: of.range.clone(),
            };

            if !self.is_unmet(&named, scope) {
                self.not_seen(name, of, scope);
            }
            return None;
        }

        let (record, holds) = self.expression(of, scope)?;

        let has_it = |it: &KnownRecord| position(&it.fields, &field.text).is_some();

        let which = match self.types.get(holds) {
            Some(Type::Record(which)) => which,
            // The type may still become known in the first pass. In the second, a field that only
            // one record has decides it.
            None if !self.may_guess => return Some((record, self.types.unknown())),
            None if self.records.iter().filter(|it| has_it(it)).count() == 1 => {
                let which = self.records.iter().position(has_it).and_then(small)?;
                let place = self.place(&of.range);
                self.types.want(Type::Record(which), holds, &place);
                which
            }

            Some(Type::Actor) if scope.is_claim || scope.can_look => {
                scope.looks |= !scope.is_claim;
                let role = self.role_with(&record, field, scope)?;
                let register = self.register(role, field)?;
                let value = Expr::RegisterOf(Box::new(record), role, register);
                return Some((value, self.holds(role, register)));
            }

            Some(Type::Actor) => {
                let name = &self.source.text[of.range.clone()];
                return self.not_seen(name, of, scope).none();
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

        let known = &self.records[usize::from(which)];
        let Some(at) = position(&known.fields, &field.text) else {
            let what = format!("field of `{}`", known.name.text);
            return self.unknown(&what, field, texts(&known.fields)).none();
        };
        let (declared, holds) = &known.fields[at];

        self.note("field", field, &declared.range);
        let value = Expr::Field(Box::new(record), which, small(at)?);
        Some((value, *holds))
    }

    /// Returns the role of an actor whose register is read. If the syntax does not determine it, as
    /// for an actor that a register holds, it is the only role with such a register.
    fn role_with(&self, actor: &Expr, register: &Named, scope: &Scope) -> Option<RoleId> {
        if let Some(role) = role_of(actor, scope) {
            return Some(role);
        }

        let having: Vec<usize> = (0..self.roles.len())
            .filter(|at| position(&self.roles[*at].1, &register.text).is_some())
            .collect();
        if let [role] = having[..] {
            return small(role).map(RoleId);
        }

        let Some(first) = having.first() else {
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

        let place = self.place(&register.range);
        self.mistake(place, message, help).none()
    }

    /// Reports a name in the sentence of a claim that may have no witness. Returns whether it did.
    fn is_unmet(&self, name: &Named, scope: &Scope) -> bool {
        let is_unmet = scope.unmet.contains(&name.text);
        if is_unmet {
            let message = format!("`{}` may not exist when this sentence is shown", name.text);
            let help = "a sentence can name who breaks an invariant (`all a in …`) or reaches a \
                        goal (`some a in …`): move that part of the claim to its beginning or its \
                        end";
            self.mistake(self.place(&name.range), message, help);
        }

        is_unmet
    }

    /// Returns whether a name is a local, a binding of a pattern or a register.
    fn is_value(&self, name: &str, scope: &Scope) -> bool {
        let is_register = |role: RoleId| position(&self.roles[role].1, name).is_some();
        position(&scope.locals, name).is_some()
            || position(&scope.carried, name).is_some()
            || scope.role.is_some_and(is_register)
    }

    /// Reports that the registers of an actor cannot be read.
    fn not_seen(&self, name: &str, of: &ExprNode, scope: &Scope) -> Unreadable {
        let all = &self.plurals[0];
        let (message, help) = if scope.is_claim {
            (
                format!("nobody here is called `{name}`"),
                format!("name the actor first: `all {name} in {all}: {name}.register = …`"),
            )
        } else {
            (
                "a rule only sees its own actor and the message".to_string(),
                format!(
                    "claims can read the registers of others, `all a in {all}: a.register = …`, \
                     and so can an action `by hand` or `after` some time"
                ),
            )
        };

        self.mistake(self.place(&of.range), message, help)
    }

    /// Checks `log[2]` or `next[f]`.
    fn item(
        &mut self,
        whole: &ExprNode,
        at: &ExprNode,
        place: &Place,
        scope: &mut Scope,
    ) -> Checked {
        let at_place = self.place(&at.range);
        let whole = self.expression(whole, scope);
        let at = self.expression(at, scope);
        let ((whole, holds), (at, key)) = (whole?, at?);

        let of = self.place_of(holds, key, place, &at_place)?;
        Some((BinaryFunction::Item.of(whole, at), of))
    }

    /// Returns the type of an entry of a list or a table, and checks the type of its key.
    pub fn place_of(
        &mut self,
        whole: TypeId,
        key: TypeId,
        place: &Place,
        at: &Place,
    ) -> Option<TypeId> {
        let of = match (self.types.get(whole), self.types.get(key)) {
            (Some(Type::Table(_, of)), _) => {
                self.types.want(Type::Actor, key, at);
                return Some(of);
            }
            (None, _) if !self.may_guess => return Some(self.types.unknown()),

            (None, Some(Type::Actor)) => {
                let message = "the type of this table is unknown";
                let help = "a table is a register, `next[server] = 1`, or what is sent of one";
                return self.mistake(place.clone(), message, help).none();
            }

            (Some(Type::List(of)), _) => of,
            _ => {
                let of = self.types.unknown();
                let list = self.types.list(of, place);
                self.types.same(list, whole, place);
                of
            }
        };

        self.types.want(Type::Number, key, at);
        Some(of)
    }

    /// Checks `name(…)`: a record, an actor of a role, or a built-in function, in this order.
    fn call(
        &mut self,
        name: &Named,
        arguments: &[ExprNode],
        place: Place,
        scope: &mut Scope,
    ) -> Checked {
        if let Some(which) = position(&self.records, &name.text) {
            self.note("record", name, &self.records[which].name.range);
            return self.made(which, arguments, place, scope);
        }

        if let Some(role) = position(&self.roles, &name.text) {
            self.check_arity(&name.text, 1, arguments.len(), &place)?;
            let role = RoleId(small(role)?);
            self.note("role", name, &self.roles[role].0.range);
            let number = self.typed(Type::Number, &arguments[0], scope)?;
            let actor = self.types.known(Type::Actor, place);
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
            return self.mistake(place, message, help).none();
        }

        self.check_arity(builtin.name, builtin.arity(), arguments.len(), &place)?;
        self.check_builtin_call(builtin.signature, arguments, place, scope)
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
        which: usize,
        arguments: &[ExprNode],
        place: Place,
        scope: &mut Scope,
    ) -> Checked {
        let KnownRecord { name, fields } = self.records[which].clone();
        if fields.len() != arguments.len() {
            let name = &name.text;
            let has = counted(fields.len(), "field");
            let message = format!("`{name}` has {has} but gets {}", arguments.len());
            let help = format!("write `{name}({})`", copies(&fields).join(", "));
            return self.mistake(place, message, help).none();
        }

        let mut values = Vec::new();
        for (argument, (_, of)) in arguments.iter().zip(&fields) {
            let value = self.same(*of, argument, scope);
            let place = self.place(&argument.range);
            self.types.holds(Holder::Record, *of, place);
            values.extend(value);
        }

        let which = small(which)?;
        let record = self.types.known(Type::Record(which), place);
        (values.len() == fields.len()).then_some((Expr::Record(which, values), record))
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
    fn count_of(&mut self, all: &ExprNode, place: Place, scope: &mut Scope) -> Checked {
        if let ExprKind::UnderWay(message) = &all.kind {
            let (all, number) = self.under_way(message, &all.range, scope)?;
            return Some((Function::Count.of(all), number));
        }

        let (counted, holds) = self.expression(all, scope)?;
        self.types.counts(holds, self.place(&all.range));
        let number = self.types.known(Type::Number, place);
        Some((Function::Count.of(counted), number))
    }

    /// Checks `first(x)` or `last(x)`, of a list or of a set.
    fn end_of(
        &mut self,
        function: Function,
        each: Each,
        argument: &ExprNode,
        place: Place,
        scope: &mut Scope,
    ) -> Checked {
        let (whole, holds) = self.expression(argument, scope)?;

        if self.types.get(holds) == Some(Type::Set) {
            // This lowers to `first(a in set by 0)`: all keys tie, so the order of the actors
            // decides.
            let at = small(scope.locals.len())?;
            let all_alike = Box::new(Expr::Value(Value::Number(0)));
            let names = vec!["a".to_string()];
            let one = Expr::Each(each, at, names, Box::new(whole), all_alike);
            return Some((one, self.types.known(Type::Actor, place)));
        }

        let of = self.types.unknown();
        let list = self.types.list(of, &place);
        let argument = self.place(&argument.range);
        self.types.same(list, holds, &argument);
        Some((function.of(whole), of))
    }

    fn binary(
        &mut self,
        operator: Operator,
        a: &ExprNode,
        b: &ExprNode,
        place: Place,
        scope: &mut Scope,
    ) -> Checked {
        use Operator::{And, Divided, Equal, In, Minus, Or, Plus, Remainder, Times, Unequal};

        let (a, b) = match operator {
            In | Plus | Minus => return self.of_several(operator, a, b, place, scope),

            Equal | Unequal => {
                let left = self.expression(a, scope);
                let right = self.expression(b, scope);
                let ((left, wanted), (right, given)) = (left?, right?);
                let right_place = self.place(&b.range);
                self.types.same(wanted, given, &right_place);
                (left, right)
            }

            _ => {
                let takes = match operator {
                    And | Or => Type::Truth,
                    _ => Type::Number,
                };

                let left = self.typed(takes, a, scope);
                let right = self.typed(takes, b, scope);
                (left?, right?)
            }
        };

        let gives = match operator {
            Times | Divided | Remainder => Type::Number,
            _ => Type::Truth,
        };

        let checked = Expr::Binary(operator, Box::new(a), Box::new(b));
        Some((checked, self.types.known(gives, place)))
    }

    /// Checks the operators that are overloaded for sets, lists and numbers: `a in acceptors`,
    /// `v in log`; `servers - a`, `servers - asked`, `n - 1`; `asked + a`, `log + more`, `n + 1`.
    fn of_several(
        &mut self,
        operator: Operator,
        a: &ExprNode,
        b: &ExprNode,
        place: Place,
        scope: &mut Scope,
    ) -> Checked {
        let left_place = self.place(&a.range);
        let right_place = self.place(&b.range);
        let left = self.expression(a, scope);
        let right = self.expression(b, scope);
        let ((left, of_left), (right, of_right)) = (left?, right?);

        use BinaryFunction::{Except, IsIn, Join, Minus, Union, With};

        let is_sum = operator == Operator::Plus;
        let known = (self.types.get(of_left), self.types.get(of_right));

        let (function, gives) = match (operator, known) {
            (Operator::In, (_, Some(Type::List(of)))) => {
                self.types.same(of, of_left, &left_place);
                (IsIn, self.types.known(Type::Truth, place))
            }
            // The first pass must not constrain types that it does not know yet. Its expressions
            // are thrown away, so any function will do.
            (Operator::In, (_, None)) if !self.may_guess => {
                (IsIn, self.types.known(Type::Truth, place))
            }
            (_, (None, None)) if !self.may_guess => (Join, self.types.unknown()),

            (Operator::Plus, (Some(Type::List(_)), _) | (_, Some(Type::List(_)))) => {
                self.types.same(of_left, of_right, &right_place);
                (Join, of_left)
            }

            (Operator::Plus | Operator::Minus, (_, Some(Type::Set))) => {
                self.types.want(Type::Set, of_left, &left_place);
                (if is_sum { Union } else { Minus }, of_left)
            }
            (Operator::Plus | Operator::Minus, (Some(Type::Set), _)) => {
                self.types.want(Type::Actor, of_right, &right_place);
                (if is_sum { With } else { Except }, of_left)
            }

            _ => {
                let (first, second, gives) = match operator {
                    Operator::In => (Type::Actor, Type::Set, Type::Truth),
                    _ => (Type::Number, Type::Number, Type::Number),
                };

                self.types.want(first, of_left, &left_place);
                self.types.want(second, of_right, &right_place);
                let checked = Expr::Binary(operator, Box::new(left), Box::new(right));
                return Some((checked, self.types.known(gives, place)));
            }
        };

        Some((function.of(left, right), gives))
    }

    /// Checks a quantifier, count or sum over one or several sets or lists.
    fn each(
        &mut self,
        each: Each,
        all: &[(Vec<Named>, ExprNode)],
        body: &ExprNode,
        scope: &mut Scope,
    ) -> Checked {
        let [(names, domain), rest @ ..] = all else {
            unreachable!("the parser reads one at least")
        };

        let place = self.place(&domain.range);
        let first = scope.locals.len();
        let carried = scope.carried.len();
        let depth = scope.depth;
        let domain = self.go_through(names, domain, scope)?;
        let names = copies(&scope.locals[first..]);
        let member = scope.locals[first].holds;

        let (each, inner) = if rest.is_empty() {
            let is_number = matches!(each, Each::Sum | Each::First | Each::Last);
            let wanted = if is_number { Type::Number } else { Type::Truth };
            (each, self.typed(wanted, body, scope))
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

        let gives = match each {
            Each::Count | Each::Sum => self.types.known(Type::Number, place),
            Each::All | Each::Some => self.types.known(Type::Truth, place),
            Each::Filter => self.types.known(Type::Set, place),
            Each::First | Each::Last => member,
        };

        let body = Box::new(inner?);
        let each = Expr::Each(each, small(first)?, names, Box::new(domain), body);
        Some((each, gives))
    }

    /// Adds loop variables for the members of a set or a list to the scope, and returns that set or
    /// list.
    pub fn go_through(
        &mut self,
        names: &[Named],
        domain: &ExprNode,
        scope: &mut Scope,
    ) -> Option<Expr> {
        let Domain { all, holds, role } = self.domain(domain, scope)?;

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

        let locals = names.into_iter().map(|name| Local { name, holds, role });
        scope.locals.extend(locals);
        self.shadows(scope);
        Some(all)
    }

    /// Checks the set or list of a loop.
    fn domain(&mut self, domain: &ExprNode, scope: &mut Scope) -> Option<Domain> {
        let place = self.place(&domain.range);
        match &domain.kind {
            ExprKind::Name(name) if !self.is_value(name, scope) && name != "others" => {
                let name = Named {
                    text: name.clone(),
                    range: domain.range.clone(),
                };
                let role = self.role_of_all(&name)?;
                Some(Domain {
                    all: Expr::Everyone(role),
                    holds: self.types.known(Type::Actor, place),
                    role: Some(role),
                })
            }

            ExprKind::UnderWay(message) => {
                let (all, holds) = self.under_way(message, &domain.range, scope)?;
                if let Expr::UnderWay(at) = all {
                    self.name_parts(message, at, scope)?;
                }
                let role = None;
                Some(Domain { all, holds, role })
            }

            _ => {
                let (all, of) = self.expression(domain, scope)?;
                let holds = match self.types.get(of) {
                    Some(Type::List(of)) => of,
                    None if !self.may_guess => self.types.unknown(),
                    _ => {
                        self.types.want(Type::Set, of, &place);
                        self.types.known(Type::Actor, place)
                    }
                };

                let role = all.role_of_members();
                Some(Domain { all, holds, role })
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
        Expr::Local(at) => scope.locals[usize::from(*at)].role,
        Expr::Actor(role, _) => Some(*role),
        Expr::Function(Function::Next | Function::Previous, inner) => role_of(inner, scope),
        Expr::Each(Each::First | Each::Last, _, _, all, _) => all.role_of_members(),
        _ => None,
    }
}
