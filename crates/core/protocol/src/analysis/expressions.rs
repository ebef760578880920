//! Type checks expressions, and lowers them to a form with indices instead of names.

use crate::analysis::names::{
    Analyzer, HasName, RecordSymbol, impl_has_name, index_by_name, index_to_u8, name_strs,
    owned_names,
};
use crate::analysis::types::{self, Container, Type, TypeId};
use crate::ast::{self, ExprKind, ExprNode, Ident, MessagePattern, Operator, Quantifier, Text};
use crate::builtin::{BUILTINS, Builtin, Signature, ValueType, find_builtin};
use crate::program::{
    BinaryFunction, Expr, Function, MessageId, RegisterId, RoleId, SoleActorUse, TextPart,
};
use crate::value::Value;
use diagnostic::reader::ErrorReported;
use diagnostic::{Span, format_count_with_noun};
use std::ops::Range;

/// The names that an expression can use in addition to those of the whole protocol.
#[derive(Clone, Debug, Default)]
pub struct Scope {
    /// The role whose rule it belongs to; `None` in a claim.
    pub role: Option<RoleId>,
    /// Values from the message and quantified names.
    pub locals: Vec<Local>,
    /// Names that patterns bind to the values, senders and receivers of messages in flight.
    pub pattern_bindings: Vec<PatternBinding>,
    /// The number of nested loop variables.
    pub depth: usize,
    /// In an action that sends each receiver any of several values: the range of that `any of`, and
    /// its type. The first local is the table with the value for each receiver.
    pub per_receiver_choice: Option<(Range<usize>, TypeId)>,
    /// In an action that chooses one of several values, `x = any of others`: the range of that
    /// `any of`, and its type. The first local is the chosen value.
    pub choice: Option<(Range<usize>, TypeId)>,
    /// Whether it belongs to an action that may read the registers of other actors.
    pub may_read_others: bool,
    /// Whether it does read them.
    pub reads_others: bool,
    /// The actions of the role.
    pub actions: Vec<ActionSymbol>,
    /// Whether it belongs to a claim, which has no `self`.
    pub is_claim: bool,
    /// In the sentence of a claim: the claim's loop variables, of which some may have no witness.
    pub unwitnessed_names: Vec<String>,
}

/// A local variable.
#[derive(Clone, Debug)]
pub struct Local {
    /// The name.
    pub name: Ident,
    /// The type of the value.
    pub type_id: TypeId,
    /// For an actor: its role, if that is known.
    pub role: Option<RoleId>,
}

impl Local {
    /// Creates a local whose role is not known.
    pub fn new(name: &Ident, type_id: TypeId) -> Local {
        Local {
            name: name.clone(),
            type_id,
            role: None,
        }
    }
}

/// A name that a pattern binds to a part of a message in flight.
#[derive(Clone, Debug)]
pub struct PatternBinding {
    /// The name.
    pub name: Ident,
    /// The expression that reads the part.
    pub value: Expr,
    /// Its type.
    pub type_id: TypeId,
}

/// An action of a role.
#[derive(Clone, Debug)]
pub struct ActionSymbol {
    /// Its name.
    pub name: Ident,
    /// Its index among the rules of the role.
    pub rule_index: u8,
    /// Whether it has a timer, `after …`.
    pub has_timer: bool,
}

impl_has_name!(Local, PatternBinding, ActionSymbol);

/// The hidden local for the current receiver of a message that differs for each of them. It cannot
/// clash, because no name in a protocol contains a space.
pub const RECEIVER: &str = "each receiver";
/// The maximum number of quantified names in a claim at the same time.
const QUANTIFIED_MAX: usize = 6;
/// The maximum number of quantified names in a rule at the same time. Each may range over 62 actors
/// or 32 values, so a higher limit would allow rules that take too long.
const QUANTIFIED_IN_RULES_MAX: usize = 3;
/// A lowered expression and its type; `None` after an error.
type CheckedExpr = Option<(Expr, TypeId)>;

impl Analyzer {
    /// Checks an expression that must have a known type.
    pub fn check_expr_has_type(
        &mut self,
        expected: Type,
        expr: &ExprNode,
        scope: &mut Scope,
    ) -> Option<Expr> {
        let (checked, actual) = self.check_expression(expr, scope)?;
        let span = self.span(&expr.range);
        self.types.expect_type(expected, actual, &span);
        Some(checked)
    }

    /// Checks a value that is stored or sent, and unifies its type with `expected`.
    pub fn check_storable_value(
        &mut self,
        expected: TypeId,
        expr: &ExprNode,
        scope: &mut Scope,
    ) -> Option<Expr> {
        let (checked, actual) = self.check_expression(expr, scope)?;
        let span = self.span(&expr.range);

        if self.types.resolve(actual) == Some(Type::Truth) {
            let message = "a condition cannot be stored or sent";
            let help = "use a word instead: `phase = idle or busy`";
            return self.report_error(span, message, help).into_none();
        }
        self.types.unify(expected, actual, &span);
        Some(checked)
    }

    /// Checks an expression and infers its type.
    pub fn check_expression(&mut self, expr: &ExprNode, scope: &mut Scope) -> CheckedExpr {
        let span = self.span(&expr.range);
        match &expr.kind {
            ExprKind::Number(number) => {
                let number = Expr::Value(Value::Number(*number));
                Some((
                    number,
                    self.types.new_variable_with_type(Type::Number, span),
                ))
            }
            ExprKind::None => Some((
                Expr::Value(Value::None),
                self.types.new_variable_for_none(span),
            )),
            ExprKind::Name(name) => {
                let name = Ident {
                    text: name.clone(),
                    range: expr.range.clone(),
                };
                self.resolve_value_name(&name, scope)
            }

            ExprKind::Field(owner, name) => self.check_field_access(owner, name, scope),

            ExprKind::Conditional(condition, first, other) => {
                // All parts are checked before any `?`, so that an error in one does not hide the
                // others.
                let condition = self.check_expr_has_type(Type::Truth, condition, scope);
                let other_span = self.span(&other.range);
                let first = self.check_expression(first, scope);
                let other = self.check_expression(other, scope);
                let ((first, expected), (other, actual)) = (first?, other?);
                self.types.unify(expected, actual, &other_span);

                let condition = Box::new(condition?);
                let conditional = Expr::Conditional(condition, Box::new(first), Box::new(other));
                Some((conditional, expected))
            }

            ExprKind::Index(container, key) => self.check_index_expr(container, key, &span, scope),
            ExprKind::Set(_) | ExprKind::List(_) | ExprKind::Suffix(..) | ExprKind::Range(..) => {
                self.check_collection_expr(&expr.kind, span, scope)
            }
            ExprKind::Call(name, arguments) => self.check_call(name, arguments, span, scope),

            ExprKind::Not(inner) => {
                let inner = Box::new(self.check_expr_has_type(Type::Truth, inner, scope)?);
                Some((
                    Expr::Not(inner),
                    self.types.new_variable_with_type(Type::Truth, span),
                ))
            }
            ExprKind::Negative(inner) => {
                let inner = Box::new(self.check_expr_has_type(Type::Number, inner, scope)?);
                Some((
                    Expr::Negative(inner),
                    self.types.new_variable_with_type(Type::Number, span),
                ))
            }

            ExprKind::Binary(operator, a, b) => {
                self.check_binary_operator(*operator, a, b, span, scope)
            }
            ExprKind::Each(each, all, body) => self.check_quantifier(*each, all, body, scope),
            ExprKind::AnyOf(_) => self.check_any_of_choice(&expr.range, scope),

            ExprKind::UnderWay(_) => {
                let message = "messages in flight can only be counted or looped over";
                let help = "write `count(vote under way)` or `all vote(v) from a under way: …`";
                self.report_error(span, message, help).into_none()
            }
        }
    }

    /// Lowers an `any of` to the value that the action has chosen, or reports that it is misplaced.
    fn check_any_of_choice(&mut self, range: &Range<usize>, scope: &Scope) -> CheckedExpr {
        // The head of the action has made one `any of` its parameter, and the range identifies it.
        if let Some((_, type_id)) = scope.choice.as_ref().filter(|(choice, _)| choice == range) {
            return Some((Expr::Local(0), *type_id));
        }

        let receiver = index_by_name(&scope.locals, RECEIVER);

        let (message, help) = match (&scope.per_receiver_choice, receiver) {
            (Some((choice_range, type_id)), Some(index)) if choice_range == range => {
                // Local 0 is the table of chosen values, so look up the current receiver in it.
                let [assignment, receiver] = [0, index_to_u8(index)?].map(Expr::Local);
                return Some((BinaryFunction::Item.call(assignment, receiver), *type_id));
            }

            (Some(_), _) => (
                "an action can choose only one value for each receiver",
                "move the other choice to a separate action",
            ),
            (None, Some(_)) => (
                "only an action can use `any of` to choose a value for each receiver",
                "store what the actor received in a register, and send this message from an \
                 `action`",
            ),
            (None, None) if scope.choice.is_some() => (
                "an action can choose only one value",
                "move the other choice to a separate action",
            ),
            (None, None) => (
                "`any of` is only allowed in an initial value or as an action's choice",
                "give an action a parameter, and use that here: `action propose(v in 0 to 1)`",
            ),
        };

        self.report_error(self.span(range), message, help)
            .into_none()
    }

    /// Checks a pattern for messages in flight, which can only be counted or looped over.
    fn check_message_pattern(
        &mut self,
        message: &MessagePattern,
        range: &Range<usize>,
        scope: &Scope,
    ) -> CheckedExpr {
        let span = self.span(range);
        if !scope.is_claim {
            let help = "a rule can only read its own registers and the message it handles";
            let message = "only claims can use `under way`";
            return self.report_error(span, message, help).into_none();
        }

        let MessagePattern { name, carries, .. } = message;
        let Some(index) = index_by_name(&self.messages, &name.text) else {
            let candidates = name_strs(&self.messages);
            return self
                .report_unknown_name("message", name, candidates)
                .into_none();
        };
        self.observes_messages = true;

        let count = self.messages[index].value_types.len();

        if let Some(names) = carries.as_ref().filter(|names| names.len() != count) {
            let name = &name.text;
            let count = format_count_with_noun(count, "value");
            let message = format!("`{name}` carries {count}, not {}", names.len());

            let help = format!("name all of its values, or none: `{name} under way`");
            let first = &self.messages[index].name.range;
            let conflict = self.report_error_with_related_range(
                range,
                message,
                first,
                "first used here",
                help,
            );
            return conflict.into_none();
        }

        let messages = Expr::UnderWay(self.intern_message(name, count)?);
        // A message has no type of its own. Its count is a number, and in a loop only its parts
        // have names.
        Some((
            messages,
            self.types.new_variable_with_type(Type::Number, span),
        ))
    }

    /// Binds the names of a pattern to the parts of the message that will be the next local.
    fn bind_message_pattern(
        &mut self,
        message: &MessagePattern,
        message_id: MessageId,
        scope: &mut Scope,
    ) -> Option<()> {
        let message_local = Box::new(Expr::Local(index_to_u8(scope.locals.len())?));
        let mut add = |index: usize, name: &Ident, type_id| {
            let name = name.clone();
            let value = Expr::Carried(message_local.clone(), message_id, index_to_u8(index)?);
            scope.pattern_bindings.push(PatternBinding {
                name,
                value,
                type_id,
            });
            Some(())
        };

        let types = self.messages[message_id].value_types.clone();
        let count = types.len();
        for (index, (name, type_id)) in message.carries.iter().flatten().zip(types).enumerate() {
            add(index, name, type_id)?;
        }

        // In flight, the sender and the receiver follow the values; see `Message::to_in_flight`.
        for (index, name) in [&message.from, &message.to].into_iter().enumerate() {
            if let Some(name) = name {
                let span = self.span(&name.range);
                add(
                    count + index,
                    name,
                    self.types.new_variable_with_type(Type::Actor, span),
                )?;
            }
        }

        Some(())
    }

    /// Checks a set or list literal, a suffix of a list, or a range.
    fn check_collection_expr(
        &mut self,
        kind: &ExprKind,
        span: Span,
        scope: &mut Scope,
    ) -> CheckedExpr {
        match kind {
            ExprKind::Set(members) => {
                let mut set = Expr::Value(Value::Set(0));

                for member in members {
                    let member = self.check_expr_has_type(Type::Actor, member, scope)?;
                    set = BinaryFunction::With.call(set, member);
                }
                Some((set, self.types.new_variable_with_type(Type::Set, span)))
            }

            ExprKind::List(values) => {
                let element_type = self.types.fresh_variable();
                let mut list = Expr::Value(Value::List(Vec::new()));
                for value in values {
                    let value = self.check_storable_value(element_type, value, scope)?;
                    list = BinaryFunction::Append.call(list, value);
                }
                Some((list, self.types.new_list_type(element_type, &span)))
            }

            ExprKind::Suffix(list, index) => {
                let element_type = self.types.fresh_variable();
                let list_type = self.types.new_list_type(element_type, &span);
                let list = self.check_storable_value(list_type, list, scope);
                let index = self.check_expr_has_type(Type::Number, index, scope);
                let rest = BinaryFunction::From.call(list?, index?);
                Some((rest, list_type))
            }

            ExprKind::Range(low, high) => {
                let low = self.check_expr_has_type(Type::Number, low, scope);
                let high = self.check_expr_has_type(Type::Number, high, scope);
                let range = BinaryFunction::Range.call(low?, high?);
                let number = self
                    .types
                    .new_variable_with_type(Type::Number, span.clone());
                Some((range, self.types.new_list_type(number, &span)))
            }
            _ => unreachable!("all else is one value"),
        }
    }

    /// Resolves a name. Inner scopes come first: locals, registers, roles, limits, words.
    fn resolve_value_name(&mut self, name: &Ident, scope: &Scope) -> CheckedExpr {
        let span = self.span(&name.range);

        if let Some(index) = index_by_name(&scope.locals, &name.text) {
            let local = &scope.locals[index];
            self.record_name_use("name", name, &local.name.range);
            return Some((Expr::Local(index_to_u8(index)?), local.type_id));
        }

        if let Some(index) = index_by_name(&scope.pattern_bindings, &name.text) {
            let part = &scope.pattern_bindings[index];
            self.record_name_use("name", name, &part.name.range);
            return Some((part.value.clone(), part.type_id));
        }

        if name.text == "self" && !scope.is_claim {
            return Some((
                Expr::Me,
                self.types.new_variable_with_type(Type::Actor, span),
            ));
        }

        if let (Some(role), "others") = (scope.role, name.text.as_str()) {
            let others = BinaryFunction::Except.call(Expr::Everyone(role), Expr::Me);
            return Some((others, self.types.new_variable_with_type(Type::Set, span)));
        }

        if let Some(role) = scope.role {
            let registers = &self.roles[role].1;
            if let Some(index) = index_by_name(registers, &name.text) {
                self.record_name_use("register", name, &registers[index].name.range);
                return Some((
                    Expr::Register(RegisterId(index_to_u8(index)?)),
                    registers[index].type_id,
                ));
            }
        }

        if let Some(role) = self.find_role_by_plural(name) {
            return Some((
                Expr::Everyone(role),
                self.types.new_variable_with_type(Type::Set, span),
            ));
        }

        if let Some(index) = index_by_name(&self.limits, &name.text) {
            self.record_name_use("limit", name, &self.limits[index].range);
            let limit = Expr::Limit(index_to_u8(index)?);
            return Some((limit, self.types.new_variable_with_type(Type::Number, span)));
        }

        if let Some(index) = index_by_name(&self.words, &name.text) {
            self.record_name_use("word", name, &name.range);
            let word = Expr::Value(Value::Word(index_to_u8(index)?));
            return Some((word, self.types.new_variable_with_type(Type::Word, span)));
        }

        if self.report_if_name_has_no_witness(name, scope) {
            return None;
        }
        match index_by_name(&self.roles, &name.text) {
            Some(role) => self.resolve_sole_actor(RoleId(index_to_u8(role)?), name),
            None => self.report_unknown_name_of_value(name, scope),
        }
    }

    /// Resolves the name of a role to its first actor. Each cast checks that there is no other.
    fn resolve_sole_actor(&mut self, role: RoleId, name: &Ident) -> CheckedExpr {
        self.record_name_use("role", name, &self.roles[role].0.range);
        let used = SoleActorUse {
            role,
            range: name.range.clone(),
        };
        if !self.sole_actor_uses.contains(&used) {
            self.sole_actor_uses.push(used);
        }
        let first = Expr::Actor(role, Box::new(Expr::Value(Value::Number(1))));
        Some((
            first,
            self.types
                .new_variable_with_type(Type::Actor, self.span(&name.range)),
        ))
    }

    fn report_unknown_name_of_value(&mut self, name: &Ident, scope: &Scope) -> CheckedExpr {
        let span = self.span(&name.range);
        if name.text == "others" {
            let help = "name both actors instead: `all a, b in servers: a = b or …`";
            let message = "`others` only works in rules, because a claim does not belong to an \
                           actor";
            return self.report_error(span, message, help).into_none();
        }

        let mut candidates = match scope.role {
            Some(role) => owned_names(&self.roles[role].1),
            None => Vec::new(),
        };
        candidates.extend(owned_names(&scope.locals));
        candidates.extend(owned_names(&self.limits));
        candidates.extend(owned_names(&self.words));
        candidates.extend(self.plurals.iter().cloned());

        self.report_unknown_value(name, &candidates, scope.role)
            .into_none()
    }

    /// Checks a field of a record, or a register of another actor: `a.request`.
    fn check_field_access(
        &mut self,
        owner: &ExprNode,
        field: &Ident,
        scope: &mut Scope,
    ) -> CheckedExpr {
        // Only a variable or a role can come before the dot. Any other name is taken for an actor
        // that the author has not introduced.
        if let ExprKind::Name(name) = &owner.kind
            && !self.is_variable(name, scope)
            && index_by_name(&self.roles, name).is_none()
        {
            let named = Ident {
                text: name.clone(),
                range: owner.range.clone(),
            };

            if !self.report_if_name_has_no_witness(&named, scope) {
                self.report_inaccessible_actor(name, owner, scope);
            }
            return None;
        }

        let (record, type_id) = self.check_expression(owner, scope)?;

        let has_field = |it: &RecordSymbol| index_by_name(&it.fields, &field.text).is_some();

        let record_index = match self.types.resolve(type_id) {
            Some(Type::Record(record_index)) => record_index,
            // The type may still become known in the first pass. In the second, a field that only
            // one record has decides it.
            None if !self.is_second_pass => return Some((record, self.types.fresh_variable())),
            None if self.records.iter().filter(|it| has_field(it)).count() == 1 => {
                let record_index = self
                    .records
                    .iter()
                    .position(has_field)
                    .and_then(index_to_u8)?;
                let span = self.span(&owner.range);
                self.types
                    .expect_type(Type::Record(record_index), type_id, &span);
                record_index
            }

            Some(Type::Actor) if scope.is_claim || scope.may_read_others => {
                // The rule is marked, because it can only run if it is given the registers of all
                // actors.
                scope.reads_others |= !scope.is_claim;
                let role = self.infer_role_from_register(&record, field, scope)?;
                let register = self.resolve_register(role, field)?;
                let value = Expr::RegisterOf(Box::new(record), role, register);
                return Some((value, self.register_type(role, register)));
            }

            Some(Type::Actor) => {
                let name = &self.source.text[owner.range.clone()];
                return self
                    .report_inaccessible_actor(name, owner, scope)
                    .into_none();
            }

            other => {
                let what = match other {
                    Some(known) => format!("this is {}", types::describe_type(known)),
                    None => "this value's type is unknown".to_string(),
                };

                let message = format!("only records have fields, but {what}");
                let help = "records are declared at the top level: `record entry(term, value)`";
                return self
                    .report_error(self.span(&field.range), message, help)
                    .into_none();
            }
        };

        let known = &self.records[usize::from(record_index)];
        let Some(index) = index_by_name(&known.fields, &field.text) else {
            let what = format!("field of `{}`", known.name.text);
            return self
                .report_unknown_name(&what, field, name_strs(&known.fields))
                .into_none();
        };
        let (declared, type_id) = &known.fields[index];

        self.record_name_use("field", field, &declared.range);
        let value = Expr::Field(Box::new(record), record_index, index_to_u8(index)?);
        Some((value, *type_id))
    }

    /// Returns the role of an actor whose register is read. If the syntax does not determine it, as
    /// for an actor that a register holds, it is the only role with such a register.
    fn infer_role_from_register(
        &self,
        actor: &Expr,
        register: &Ident,
        scope: &Scope,
    ) -> Option<RoleId> {
        if let Some(role) = static_role_of(actor, scope) {
            return Some(role);
        }

        let candidates: Vec<usize> = (0..self.roles.len())
            .filter(|index| index_by_name(&self.roles[*index].1, &register.text).is_some())
            .collect();
        if let [role] = candidates[..] {
            return index_to_u8(role).map(RoleId);
        }

        let Some(first) = candidates.first() else {
            let all = self
                .roles
                .iter()
                .flat_map(|(_, registers)| name_strs(registers));
            return self
                .report_unknown_name("register", register, all)
                .into_none();
        };

        let role = &self.roles[*first].0.text;
        let all = &self.plurals[*first];
        let message = format!(
            "more than one role has a register called `{}`",
            register.text
        );
        let help = format!(
            "say which role you mean: `all a in {all}: a = … implies a.{}` reads the register of a \
             {role}",
            register.text
        );

        let span = self.span(&register.range);
        self.report_error(span, message, help).into_none()
    }

    /// Reports a name in the sentence of a claim that may have no witness. Returns whether it did.
    fn report_if_name_has_no_witness(&self, name: &Ident, scope: &Scope) -> bool {
        let is_unwitnessed = scope.unwitnessed_names.contains(&name.text);
        if is_unwitnessed {
            let message = format!(
                "`{}` may have no value when this sentence is shown",
                name.text
            );
            let help = "a sentence can name the actors that break an invariant (`all a in …`) or \
                        reach a goal (`some a in …`); move that part to the start or the end of \
                        the claim";
            self.report_error(self.span(&name.range), message, help);
        }

        is_unwitnessed
    }

    /// Returns whether a name is a local, a binding of a pattern or a register.
    fn is_variable(&self, name: &str, scope: &Scope) -> bool {
        let is_register = |role: RoleId| index_by_name(&self.roles[role].1, name).is_some();
        index_by_name(&scope.locals, name).is_some()
            || index_by_name(&scope.pattern_bindings, name).is_some()
            || scope.role.is_some_and(is_register)
    }

    /// Reports that the registers of an actor cannot be read.
    fn report_inaccessible_actor(
        &self,
        name: &str,
        actor: &ExprNode,
        scope: &Scope,
    ) -> ErrorReported {
        // `storage.last` is about that role.
        let mut plurals = self.plurals.iter();
        let plural = (plurals.find(|it| it.starts_with(name))).unwrap_or(&self.plurals[0]);
        let (message, help) = if scope.is_claim {
            (
                format!("unknown actor `{name}`"),
                format!("introduce the name first: `all {name} in {plural}: …`"),
            )
        } else {
            (
                "this rule cannot read another actor's registers".to_string(),
                format!(
                    "only claims (`all a in {plural}: a.register = …`) and actions with `by hand` \
                     or `after` can do that; send the value in a message instead"
                ),
            )
        };

        self.report_error(self.span(&actor.range), message, help)
    }

    /// Checks `log[2]` or `next[f]`.
    fn check_index_expr(
        &mut self,
        container: &ExprNode,
        index: &ExprNode,
        span: &Span,
        scope: &mut Scope,
    ) -> CheckedExpr {
        let index_span = self.span(&index.range);
        let container = self.check_expression(container, scope);
        let index = self.check_expression(index, scope);
        let ((container, container_type), (index, key_type)) = (container?, index?);

        let entry_type = self.infer_entry_type(container_type, key_type, span, &index_span)?;
        Some((BinaryFunction::Item.call(container, index), entry_type))
    }

    /// Returns the type of an entry of a list or a table, and checks the type of its key.
    pub fn infer_entry_type(
        &mut self,
        container: TypeId,
        key: TypeId,
        span: &Span,
        key_span: &Span,
    ) -> Option<TypeId> {
        let entry_type = match (self.types.resolve(container), self.types.resolve(key)) {
            (Some(Type::Table(_, entry_type)), _) => {
                self.types.expect_type(Type::Actor, key, key_span);
                return Some(entry_type);
            }
            // It could be a list or a table, so the first pass must not decide yet.
            (None, _) if !self.is_second_pass => return Some(self.types.fresh_variable()),

            (None, Some(Type::Actor)) => {
                let message = "cannot infer the type of this table";
                let help = "declare a table as a register, `next[server] = 1`; a message can then \
                            carry it";
                return self.report_error(span.clone(), message, help).into_none();
            }

            (Some(Type::List(entry_type)), _) => entry_type,
            // Anything else has to be a list, and unifying reports it if it is not.
            _ => {
                let entry_type = self.types.fresh_variable();
                let list = self.types.new_list_type(entry_type, span);
                self.types.unify(list, container, span);
                entry_type
            }
        };

        self.types.expect_type(Type::Number, key, key_span);
        Some(entry_type)
    }

    /// Checks `name(…)`: a record, an actor of a role, or a built-in function, in this order.
    fn check_call(
        &mut self,
        name: &Ident,
        arguments: &[ExprNode],
        span: Span,
        scope: &mut Scope,
    ) -> CheckedExpr {
        if let Some(index) = index_by_name(&self.records, &name.text) {
            self.record_name_use("record", name, &self.records[index].name.range);
            return self.check_record_constructor(index, arguments, span, scope);
        }

        if let Some(role) = index_by_name(&self.roles, &name.text) {
            self.check_arity(&name.text, 1, arguments.len(), &span)?;
            let role = RoleId(index_to_u8(role)?);
            self.record_name_use("role", name, &self.roles[role].0.range);
            let number = self.check_expr_has_type(Type::Number, &arguments[0], scope)?;
            let actor = self.types.new_variable_with_type(Type::Actor, span);
            return Some((Expr::Actor(role, Box::new(number)), actor));
        }

        let is_allowed = |builtin: &&Builtin| scope.is_claim || !builtin.is_for_claims_only();
        let Some(builtin) = find_builtin(&name.text) else {
            let functions = BUILTINS.iter().filter(is_allowed);
            let candidates = functions
                .map(|builtin| builtin.name)
                .chain(name_strs(&self.records))
                .chain(name_strs(&self.roles));
            return self
                .report_unknown_name("function", name, candidates)
                .into_none();
        };

        if !is_allowed(&builtin) {
            let help = "an actor cannot see whether another has crashed; use a timeout instead: \
                        `action name after 500 to 700`";
            let message = format!("only claims can use `{}`", builtin.name);
            return self.report_error(span, message, help).into_none();
        }

        self.check_arity(builtin.name, builtin.arity(), arguments.len(), &span)?;
        self.check_builtin_call(builtin.signature, arguments, span, scope)
    }

    /// Reports a call with the wrong number of arguments, and then returns `None`.
    fn check_arity(&self, name: &str, expected: usize, actual: usize, span: &Span) -> Option<()> {
        if actual == expected {
            return Some(());
        }

        let values = format_count_with_noun(expected, "value");
        let message = format!("`{name}` takes {values}, but was given {actual}");
        // No function takes more than two values.
        let help = format!("write `{name}({})`", ["x", "y"][..expected].join(", "));
        self.report_error(span.clone(), message, help).into_none()
    }

    /// Checks a record constructor: `entry(1, v)`.
    fn check_record_constructor(
        &mut self,
        record_index: usize,
        arguments: &[ExprNode],
        span: Span,
        scope: &mut Scope,
    ) -> CheckedExpr {
        let RecordSymbol { name, fields } = self.records[record_index].clone();
        if fields.len() != arguments.len() {
            let name = &name.text;
            let field_count = format_count_with_noun(fields.len(), "field");
            let message = format!(
                "`{name}` has {field_count}, but was given {}",
                arguments.len()
            );
            let help = format!("write `{name}({})`", owned_names(&fields).join(", "));
            return self.report_error(span, message, help).into_none();
        }

        let mut values = Vec::new();
        for (argument, (_, field_type)) in arguments.iter().zip(&fields) {
            let value = self.check_storable_value(*field_type, argument, scope);
            let span = self.span(&argument.range);
            self.types
                .require_valid_element_type(Container::Record, *field_type, span);
            values.extend(value);
        }

        let record_index = index_to_u8(record_index)?;
        let record = self
            .types
            .new_variable_with_type(Type::Record(record_index), span);
        (values.len() == fields.len()).then_some((Expr::Record(record_index, values), record))
    }

    /// Type checks and lowers a call of a built-in function with the right number of arguments.
    fn check_builtin_call(
        &mut self,
        signature: Signature,
        arguments: &[ExprNode],
        span: Span,
        scope: &mut Scope,
    ) -> CheckedExpr {
        // All lists in one call have the same element type.
        let element = self.types.fresh_variable();
        let mut list = None;
        let mut check_argument = |index: usize, expected: ValueType| {
            if expected == ValueType::List {
                let list = *list.get_or_insert_with(|| self.types.new_list_type(element, &span));
                self.check_storable_value(list, &arguments[index], scope)
            } else {
                self.check_expr_has_type(
                    instantiate_type(expected, element),
                    &arguments[index],
                    scope,
                )
            }
        };

        let (call, result) = match signature {
            Signature::Unary(function, parameter, result) => {
                (function.call(check_argument(0, parameter)?), result)
            }
            Signature::Binary(function, [left, right], result) => {
                let left = check_argument(0, left)?;
                (function.call(left, check_argument(1, right)?), result)
            }
            Signature::Count => return self.check_count_call(&arguments[0], span, scope),
            Signature::Select(function, each) => {
                return self.check_first_or_last_call(function, each, &arguments[0], span, scope);
            }
            Signature::Sum => unreachable!("the parser turns every `sum(` into a loop"),
        };

        let result = instantiate_type(result, element);
        Some((call, self.types.new_variable_with_type(result, span)))
    }

    /// Checks `count(votes)`, which also counts messages in flight.
    fn check_count_call(
        &mut self,
        argument: &ExprNode,
        span: Span,
        scope: &mut Scope,
    ) -> CheckedExpr {
        if let ExprKind::UnderWay(message) = &argument.kind {
            let (argument, number) = self.check_message_pattern(message, &argument.range, scope)?;
            return Some((Function::Count.call(argument), number));
        }

        let (counted, type_id) = self.check_expression(argument, scope)?;
        self.types
            .require_set_or_list(type_id, self.span(&argument.range));
        let number = self.types.new_variable_with_type(Type::Number, span);
        Some((Function::Count.call(counted), number))
    }

    /// Checks `first(x)` or `last(x)`, of a list or of a set.
    fn check_first_or_last_call(
        &mut self,
        function: Function,
        quantifier: Quantifier,
        argument: &ExprNode,
        span: Span,
        scope: &mut Scope,
    ) -> CheckedExpr {
        let (collection, type_id) = self.check_expression(argument, scope)?;

        if self.types.resolve(type_id) == Some(Type::Set) {
            // This lowers to `first(a in set by 0)`: all keys tie, so the order of the actors
            // decides.
            let local = index_to_u8(scope.locals.len())?;
            let constant_key = Box::new(Expr::Value(Value::Number(0)));
            let names = vec!["a".to_string()];
            let selected = Expr::Each(quantifier, local, names, Box::new(collection), constant_key);
            return Some((
                selected,
                self.types.new_variable_with_type(Type::Actor, span),
            ));
        }

        let element_type = self.types.fresh_variable();
        let list = self.types.new_list_type(element_type, &span);
        let argument = self.span(&argument.range);
        self.types.unify(list, type_id, &argument);
        Some((function.call(collection), element_type))
    }

    fn check_binary_operator(
        &mut self,
        operator: Operator,
        a: &ExprNode,
        b: &ExprNode,
        span: Span,
        scope: &mut Scope,
    ) -> CheckedExpr {
        use Operator::{And, Divided, Equal, In, Minus, Or, Plus, Remainder, Times, Unequal};

        let (a, b) = match operator {
            In | Plus | Minus => {
                return self.check_overloaded_operator(operator, a, b, span, scope);
            }

            Equal | Unequal => {
                let left = self.check_expression(a, scope);
                let right = self.check_expression(b, scope);
                let ((left, expected), (right, actual)) = (left?, right?);
                let right_span = self.span(&b.range);
                self.types.unify(expected, actual, &right_span);
                (left, right)
            }

            _ => {
                let operand_type = match operator {
                    And | Or => Type::Truth,
                    _ => Type::Number,
                };

                let left = self.check_expr_has_type(operand_type, a, scope);
                let right = self.check_expr_has_type(operand_type, b, scope);
                (left?, right?)
            }
        };

        let result_type = match operator {
            Times | Divided | Remainder => Type::Number,
            _ => Type::Truth,
        };

        let checked = Expr::Binary(operator, Box::new(a), Box::new(b));
        Some((
            checked,
            self.types.new_variable_with_type(result_type, span),
        ))
    }

    /// Checks the operators that are overloaded for sets, lists and numbers: `a in acceptors`,
    /// `v in log`; `servers - a`, `servers - asked`, `n - 1`; `asked + a`, `log + more`, `n + 1`.
    fn check_overloaded_operator(
        &mut self,
        operator: Operator,
        a: &ExprNode,
        b: &ExprNode,
        span: Span,
        scope: &mut Scope,
    ) -> CheckedExpr {
        let left_span = self.span(&a.range);
        let right_span = self.span(&b.range);
        let left = self.check_expression(a, scope);
        let right = self.check_expression(b, scope);
        let ((left, left_type), (right, right_type)) = (left?, right?);

        use BinaryFunction::{Except, IsIn, Join, Minus, Union, With};

        let is_sum = operator == Operator::Plus;
        let known = (
            self.types.resolve(left_type),
            self.types.resolve(right_type),
        );

        let (function, result_type) = match (operator, known) {
            (Operator::In, (_, Some(Type::List(element_type)))) => {
                self.types.unify(element_type, left_type, &left_span);
                (IsIn, self.types.new_variable_with_type(Type::Truth, span))
            }
            // The first pass must not constrain types that it does not know yet. Its expressions
            // are thrown away, so any function will do.
            (Operator::In, (_, None)) if !self.is_second_pass => {
                (IsIn, self.types.new_variable_with_type(Type::Truth, span))
            }
            (_, (None, None)) if !self.is_second_pass => (Join, self.types.fresh_variable()),

            (Operator::Plus, (Some(Type::List(_)), _) | (_, Some(Type::List(_)))) => {
                self.types.unify(left_type, right_type, &right_span);
                (Join, left_type)
            }

            // The right side decides between a whole set and a single member, so it is matched
            // first.
            (Operator::Plus | Operator::Minus, (_, Some(Type::Set))) => {
                self.types.expect_type(Type::Set, left_type, &left_span);
                (if is_sum { Union } else { Minus }, left_type)
            }
            (Operator::Plus | Operator::Minus, (Some(Type::Set), _)) => {
                self.types.expect_type(Type::Actor, right_type, &right_span);
                (if is_sum { With } else { Except }, left_type)
            }

            _ => {
                let (first, second, result_type) = match operator {
                    Operator::In => (Type::Actor, Type::Set, Type::Truth),
                    _ => (Type::Number, Type::Number, Type::Number),
                };

                self.types.expect_type(first, left_type, &left_span);
                self.types.expect_type(second, right_type, &right_span);
                let checked = Expr::Binary(operator, Box::new(left), Box::new(right));
                return Some((
                    checked,
                    self.types.new_variable_with_type(result_type, span),
                ));
            }
        };

        Some((function.call(left, right), result_type))
    }

    /// Checks a quantifier, count or sum over one or several sets or lists.
    fn check_quantifier(
        &mut self,
        quantifier: Quantifier,
        bindings: &[(Vec<Ident>, ExprNode)],
        body: &ExprNode,
        scope: &mut Scope,
    ) -> CheckedExpr {
        let [(names, domain), rest @ ..] = bindings else {
            unreachable!("the parser reads one at least")
        };

        // Only the first binding is handled here; the rest become a nested quantifier. The scope is
        // restored afterwards, because the names are only visible in the body.
        let span = self.span(&domain.range);
        let first = scope.locals.len();
        let pattern_binding_count = scope.pattern_bindings.len();
        let depth = scope.depth;
        let domain = self.bind_loop_variables(names, domain, scope)?;
        let names = owned_names(&scope.locals[first..]);
        let member = scope.locals[first].type_id;

        let (quantifier, inner) = if rest.is_empty() {
            let is_number = matches!(
                quantifier,
                Quantifier::Sum | Quantifier::First | Quantifier::Last
            );
            let body_type = if is_number { Type::Number } else { Type::Truth };
            (quantifier, self.check_expr_has_type(body_type, body, scope))
        } else if quantifier == Quantifier::Filter {
            let message = "a set expression can only loop over one set";
            let help = "keep one set here, and move the others after the colon: `some …`";
            self.report_error(self.span(&rest[0].1.range), message, help);
            (quantifier, None)
        } else {
            let inner = self.check_quantifier(quantifier, rest, body, scope);
            // The number of pairs is the sum over the first set of the counts over the others.
            let outer = if quantifier == Quantifier::Count {
                Quantifier::Sum
            } else {
                quantifier
            };
            (outer, inner.map(|(inner, _)| inner))
        };
        scope.locals.truncate(first);
        scope.pattern_bindings.truncate(pattern_binding_count);
        scope.depth = depth;

        let result_type = match quantifier {
            Quantifier::Count | Quantifier::Sum => {
                self.types.new_variable_with_type(Type::Number, span)
            }
            Quantifier::All | Quantifier::Some => {
                self.types.new_variable_with_type(Type::Truth, span)
            }
            Quantifier::Filter => self.types.new_variable_with_type(Type::Set, span),
            Quantifier::First | Quantifier::Last => member,
        };

        let body = Box::new(inner?);
        let quantifier = Expr::Each(
            quantifier,
            index_to_u8(first)?,
            names,
            Box::new(domain),
            body,
        );
        Some((quantifier, result_type))
    }

    /// Adds loop variables for the members of a set or a list to the scope, and returns that set or
    /// list.
    pub fn bind_loop_variables(
        &mut self,
        names: &[Ident],
        domain: &ExprNode,
        scope: &mut Scope,
    ) -> Option<Expr> {
        let LoopDomain {
            collection: all,
            member_type,
            role,
        } = self.check_loop_domain(domain, scope)?;

        let mut names = names.to_vec();
        if matches!(domain.kind, ExprKind::UnderWay(_)) {
            // A pattern names only the parts of a message, so the message gets a hidden local.
            names.push(Ident {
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
            self.report_error(self.span(&name.range), message, help);
        }

        let locals = names.into_iter().map(|name| Local {
            name,
            type_id: member_type,
            role,
        });
        scope.locals.extend(locals);
        self.check_shadowing(scope);
        Some(all)
    }

    /// Checks the set or list of a loop.
    fn check_loop_domain(&mut self, domain: &ExprNode, scope: &mut Scope) -> Option<LoopDomain> {
        let span = self.span(&domain.range);
        match &domain.kind {
            // A name that is no variable can only be the plural of a role, so a typo gets those as
            // suggestions.
            ExprKind::Name(name) if !self.is_variable(name, scope) && name != "others" => {
                let name = Ident {
                    text: name.clone(),
                    range: domain.range.clone(),
                };
                let role = self.resolve_role_plural(&name)?;
                Some(LoopDomain {
                    collection: Expr::Everyone(role),
                    member_type: self.types.new_variable_with_type(Type::Actor, span),
                    role: Some(role),
                })
            }

            ExprKind::UnderWay(message) => {
                let (all, member_type) =
                    self.check_message_pattern(message, &domain.range, scope)?;
                if let Expr::UnderWay(message_id) = all {
                    self.bind_message_pattern(message, message_id, scope)?;
                }
                let role = None;
                Some(LoopDomain {
                    collection: all,
                    member_type,
                    role,
                })
            }

            _ => {
                let (all, type_id) = self.check_expression(domain, scope)?;
                let member_type = match self.types.resolve(type_id) {
                    Some(Type::List(type_id)) => type_id,
                    None if !self.is_second_pass => self.types.fresh_variable(),
                    _ => {
                        self.types.expect_type(Type::Set, type_id, &span);
                        self.types.new_variable_with_type(Type::Actor, span)
                    }
                };

                let role = all.role_of_members();
                Some(LoopDomain {
                    collection: all,
                    member_type,
                    role,
                })
            }
        }
    }

    /// Checks a string literal, whose values can have any type except conditions.
    pub fn check_interpolated_text(
        &mut self,
        text: &Text,
        scope: &mut Scope,
    ) -> Option<Vec<TextPart>> {
        let mut parts = Vec::new();

        for part in &text.parts {
            parts.push(match part {
                ast::TextPartNode::Words(words) => TextPart::Words(words.clone()),
                ast::TextPartNode::Value(expr) => {
                    let any = self.types.fresh_variable();
                    TextPart::Value(self.check_storable_value(any, expr, scope)?)
                }
            });
        }

        Some(parts)
    }
}

/// The checked set or list of a loop.
struct LoopDomain {
    collection: Expr,
    /// The type of its members.
    member_type: TypeId,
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
fn static_role_of(actor: &Expr, scope: &Scope) -> Option<RoleId> {
    match actor {
        Expr::Me => scope.role,
        Expr::Local(index) => scope.locals[usize::from(*index)].role,
        Expr::Actor(role, _) => Some(*role),
        Expr::Function(Function::Next | Function::Previous, inner) => static_role_of(inner, scope),
        Expr::Each(Quantifier::First | Quantifier::Last, _, _, collection, _) => {
            collection.role_of_members()
        }
        _ => None,
    }
}
