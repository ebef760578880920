//! Checks and lowers the registers and rules of a role.

use crate::analysis::expressions::{ActionSymbol, Local, RECEIVER, Scope};
use crate::analysis::names::{
    Analyzer, MessageSymbol, NAMES_MAX, idents_of, index_by_name, index_to_u8, name_strs,
    plural_of_role,
};
use crate::analysis::types::{Type, TypeId};
use crate::ast::{
    self, ExprKind, ExprNode, Ident, RegisterNode, RoleNode, RuleHead, StatementKind,
    StatementNode, Target,
};
use crate::program::{
    BinaryFunction, Duration, Expr, Function, Guard, Instruction, MessageId, Register, RegisterId,
    RegisterText, Role, RoleId, Rule, Statement, TextPart, Trigger,
};
use crate::value::Value;
use crate::visit;
use diagnostic::{Span, format_count_with_noun, suggest};

/// The maximum wait of an action, in milliseconds.
const WAIT_MS_MAX: i32 = 60_000;
/// The name of the message that notifies of a crash.
const CRASH_MESSAGE: &str = "crash_of";
/// The maximum number of values in a message.
const MESSAGE_VALUES_MAX: usize = 8;
/// The maximum number of names in a rule or a claim at the same time, not counting registers.
const LOCALS_MAX: usize = 16;
/// The maximum number of rules in a role.
const RULES_MAX: usize = 64;

impl Analyzer {
    /// Checks the registers and rules of a role.
    pub fn check_role(&mut self, role_id: RoleId, role: &RoleNode) -> Role {
        let mut registers = Vec::new();
        for (index, register) in role.registers.iter().enumerate() {
            registers.extend(self.check_register(role_id, index, register));
        }

        if let Some(extra) = role.rules.get(RULES_MAX) {
            let message = format!("more than {RULES_MAX} rules");
            self.report_error(self.span(&extra.range), message, "split the role in two");
        }

        let actions: Vec<&Ident> = role
            .rules
            .iter()
            .filter_map(|rule| action_name(&rule.head))
            .collect();
        self.check_declarations("action", &actions, NAMES_MAX);

        let mut rules = Vec::new();
        for rule in &role.rules {
            rules.extend(self.check_rule(role_id, role, rule));
        }

        // A register with `any of` gets a generated action of the same name, which chooses its
        // initial value.
        for chosen in role.registers.iter().filter(|it| it.any_of.is_some()) {
            let Ident { text, range } = &chosen.name;

            if let Some(action) = actions.iter().find(|action| action.text == *text) {
                let message = format!("`{text}` is already the name of a register with `any of`");
                let help = "rename the action";
                self.report_error_with_related_range(&action.range, message, range, "here", help);
            }

            let index = registers.iter().position(|it: &Register| it.name == *text);
            rules.extend(index.and_then(|index| {
                rule_for_choosing_initial_value(RegisterId(index_to_u8(index)?), &registers[index])
            }));
        }

        Role {
            name: role.name.text.clone(),
            plural: plural_of_role(role),
            called: None,
            outside: role.outside,
            registers,
            rules,
        }
    }

    fn check_register(
        &mut self,
        role: RoleId,
        index: usize,
        register: &RegisterNode,
    ) -> Option<Register> {
        let index = RegisterId(index_to_u8(index)?);
        let first = self.check_initial_value(register, self.register_type(role, index));

        let mut scope = Scope {
            role: Some(role),
            ..Scope::default()
        };
        // An error in the initial value is only propagated below, so that the text is checked too.
        let shown = match &register.display {
            Some(text) => Some(split_into_label_and_value(
                self.check_interpolated_text(text, &mut scope)?,
            )),
            None => None,
        };

        self.check_register_label(register);

        Some(Register {
            label: self.intern_label(register.label.as_ref()),
            name: register.name.text.clone(),
            first: first?,
            // An initial value is chosen only once, so it has to survive a crash.
            durable: register.durable || register.any_of.is_some(),
            shown,
            never_decreases: false,
            range: register.range.clone(),
        })
    }

    /// Checks the initial value of a register.
    fn check_initial_value(
        &mut self,
        register: &RegisterNode,
        register_type: TypeId,
    ) -> Option<Expr> {
        let (role, values) = match (&register.table_role, &register.any_of) {
            (None, None) => {
                return self.check_storable_value(
                    register_type,
                    &register.initial,
                    &mut Scope::default(),
                );
            }
            (None, Some(values)) => {
                return self.check_initial_choice(&register.name, values, register_type);
            }
            (Some(role), None) => return self.check_initial_table(role, register, register_type),
            (Some(role), Some(values)) => (role, values),
        };

        // This is an error, but its type is still inferred, so that the rules can be checked.
        let mut scope = Scope::default();
        let role = self.resolve_role(role);
        let domain =
            self.bind_loop_variables(std::slice::from_ref(&register.name), values, &mut scope);
        if let (Some(role), Some(_)) = (role, domain) {
            let span = self.span(&register.name.range);
            let table = self
                .types
                .new_table_type(role, scope.locals[0].type_id, &span);
            self.types.unify(table, register_type, &span);
        }

        let message = "the initial value of a table cannot use `any of`";
        let help = "give all entries the same initial value, and set the others in an action";
        self.report_error(self.span(&values.range), message, help)
            .into_none()
    }

    /// Reports the label of a register if there is nothing that it could switch off.
    fn check_register_label(&self, register: &RegisterNode) {
        let Some(label) = &register.label else {
            return;
        };

        let message = if register.any_of.is_some() {
            "a register with `any of` always survives a crash, so a label has nothing to switch off"
        } else if !register.durable {
            "a label can only switch off `durable`, and this register is not durable"
        } else if label.is_off {
            "only rules, guards and statements can be `off`"
        } else {
            return;
        };

        let help = if label.is_off && register.durable {
            "remove `off`; a scene can switch off `durable` with `without = [\"LABEL\"]`"
        } else {
            "remove the label"
        };
        self.report_error(self.span(&label.name.range), message, help);
    }

    /// Checks `any of …` as an initial value, and lowers it to the first of these values.
    fn check_initial_choice(
        &mut self,
        name: &Ident,
        values: &ExprNode,
        register_type: TypeId,
    ) -> Option<Expr> {
        let mut scope = Scope::default();
        let checked = self.bind_loop_variables(std::slice::from_ref(name), values, &mut scope)?;
        let span = self.span(&values.range);
        self.types
            .unify(register_type, scope.locals[0].type_id, &span);
        Some(Function::First.call(checked))
    }

    /// Checks the initial value of a register with an entry for each actor of a role.
    fn check_initial_table(
        &mut self,
        role: &Ident,
        node: &RegisterNode,
        register_type: TypeId,
    ) -> Option<Expr> {
        let role = self.resolve_role(role)?;
        let entry_type = self.types.fresh_variable();
        let span = self.span(&node.name.range);

        let first = self.check_storable_value(entry_type, &node.initial, &mut Scope::default());
        let table = self.types.new_table_type(role, entry_type, &span);
        self.types.unify(table, register_type, &span);
        Some(Expr::Table(role, Box::new(first?)))
    }

    fn check_rule(&mut self, role: RoleId, node: &RoleNode, rule: &ast::RuleNode) -> Option<Rule> {
        let mut scope = Scope {
            role: Some(role),
            actions: collect_actions(node),
            ..Scope::default()
        };
        // The head comes first, because it declares the locals. If it has an error, the guards and
        // the body are still checked.
        let trigger = self.check_trigger(&rule.head, &rule.body, &mut scope);
        // Hidden locals have a space in their names, which the TLA+ export could not use.
        let locals = name_strs(&scope.locals)
            .map(|name| name.replace(' ', "_"))
            .collect();

        let label = self.intern_label(rule.label.as_ref());

        let mut guards = Vec::new();
        for guard in &rule.guards {
            let condition = self.check_expr_has_type(Type::Truth, &guard.condition, &mut scope);
            let is_on_head_line = rule.range.contains(&guard.range.start);

            let label = guard.label.as_ref();
            if let Some(label) = label.filter(|label| label.is_off && is_on_head_line) {
                let message = "a guard marked `off` must be on its own line";
                let help = "move it below the first line of the rule";
                self.report_error(self.span(&label.name.range), message, help);
            }

            let label = self.intern_label(label);
            guards.extend(condition.map(|condition| Guard {
                condition,
                label,
                range: guard.range.clone(),
            }));
        }

        let body = self.check_block(&rule.body, &mut scope);
        Some(Rule {
            trigger: trigger?,
            locals,
            guards,
            body,
            looks: scope.reads_others,
            label,
            range: rule.range.clone(),
        })
    }

    /// Checks the head of a rule, and adds its parameters to the scope.
    fn check_trigger(
        &mut self,
        head: &RuleHead,
        body: &[StatementNode],
        scope: &mut Scope,
    ) -> Option<Trigger> {
        match head {
            RuleHead::Restart => Some(Trigger::Restart),
            RuleHead::Crash(who) => {
                // A crash is lowered to a message that carries the crashed actor, so `on crash` is
                // a rule for a message like any other.
                let name = Ident {
                    text: CRASH_MESSAGE.to_string(),
                    range: who.range.clone(),
                };

                let message = self.intern_message(&name, 1)?;
                self.crash = Some(message);

                let type_id = self.messages[message].value_types[0];
                self.types
                    .expect_type(Type::Actor, type_id, &self.span(&who.range));
                scope.locals.push(Local::new(who, type_id));
                self.check_shadowing(scope);

                Some(Trigger::Message {
                    message,
                    carries: 1,
                    queued: false,
                })
            }

            RuleHead::Action { .. } => self.check_action_trigger(head, body, scope),
            RuleHead::Message {
                name,
                parameters,
                from,
                queued,
            } => {
                let message = self.intern_message(name, parameters.len());
                for (index, parameter) in parameters.iter().enumerate() {
                    // If the message is in error, its parameters still get types, so that their
                    // uses are not reported as unknown names.
                    let type_id = message
                        .and_then(|id| self.messages[id].value_types.get(index).copied())
                        .unwrap_or_else(|| self.types.fresh_variable());
                    scope.locals.push(Local::new(parameter, type_id));
                }

                if let Some(from) = from {
                    let span = self.span(&from.range);
                    let actor = self.types.new_variable_with_type(Type::Actor, span);
                    scope.locals.push(Local::new(from, actor));
                }
                self.check_shadowing(scope);

                Some(Trigger::Message {
                    carries: index_to_u8(parameters.len())?,
                    message: message?,
                    queued: *queued,
                })
            }
        }
    }

    /// Checks the head of an action, and adds the value that it chooses to the scope.
    fn check_action_trigger(
        &mut self,
        head: &RuleHead,
        body: &[StatementNode],
        scope: &mut Scope,
    ) -> Option<Trigger> {
        let RuleHead::Action {
            name,
            parameter,
            by_hand,
            after,
            fairly,
        } = head
        else {
            return None;
        };

        let after = after
            .as_ref()
            .and_then(|values| self.check_wait_range(name, values));
        if *by_hand && after.is_some() {
            let message = format!("`{}` cannot be both `by hand` and `after`", name.text);
            let help = "remove `after`: a `by hand` action runs when the reader clicks";
            self.report_error(self.span(&name.range), message, help);
        }

        if *by_hand && *fairly {
            let message = format!("`{}` cannot be both `by hand` and `fairly`", name.text);
            let help = "remove `fairly`: it only applies to actions that run on their own";
            self.report_error(self.span(&name.range), message, help);
        }

        // Only a click or a timer may read other actors: any other action would not be triggered
        // when their state changes.
        scope.may_read_others = *by_hand || after.is_some();

        // An action makes at most one choice: its parameter, or else a value for each receiver, or
        // else a single value.
        let choices = match (parameter, find_per_receiver_choice(body)) {
            (Some((name, values)), per_receiver) => {
                // The empty range matches no `any of`, so each is reported as a second choice.
                scope.per_receiver_choice =
                    per_receiver.map(|_| (0..0, self.types.fresh_variable()));
                Some(self.bind_action_parameter(name, values, scope)?)
            }
            (None, Some((any, to))) => self.bind_per_receiver_choice(any, to, scope),
            (None, None) => self.bind_any_of_as_parameter(body, scope),
        };

        if choices.is_some() && !by_hand && after.is_none() {
            let message = format!(
                "`{}` makes a choice, so it needs `by hand` or `after`",
                name.text
            );
            let help = "add `by hand` to let the reader choose, or a delay such as `after 500 to \
                        1000` to choose at random";
            self.report_error(self.span(&name.range), message, help);
        }

        Some(Trigger::Action {
            name: name.text.clone(),
            by_hand: *by_hand,
            after,
            fairly: *fairly,
            choices,
            begins: None,
        })
    }

    /// Checks the shortest and the longest wait of an action.
    fn check_wait_range(
        &mut self,
        action_name: &Ident,
        bounds: &[ast::Duration; 2],
    ) -> Option<[Duration; 2]> {
        if let [ast::Duration::Ms(shortest), ast::Duration::Ms(longest)] = bounds
            && (*shortest < 1 || longest < shortest || *longest > WAIT_MS_MAX)
        {
            let message = format!("invalid delay: {shortest} to {longest} ms");
            let help = format!("write two numbers from 1 to {WAIT_MS_MAX}, the smaller one first");
            self.report_error(self.span(&action_name.range), message, help);
        }

        let [shortest, longest] = bounds.each_ref().map(|time| self.check_duration(time));
        Some([shortest?, longest?])
    }

    fn check_duration(&mut self, time: &ast::Duration) -> Option<Duration> {
        let name = match time {
            // A wait below 1 has been reported by `check_wait_range`.
            ast::Duration::Ms(ms) => return Some(Duration::Ms(ms.max(&1).unsigned_abs())),
            ast::Duration::Limit(name) => name,
        };

        let Some(index) = index_by_name(&self.limits, &name.text) else {
            let message = format!("unknown limit `{}`", name.text);
            let known = self.limits.iter().map(|limit| limit.text.as_str());
            let remedy = suggest::unknown_name_help(&name.text, known);
            return self
                .report_error(self.span(&name.range), message, remedy)
                .into_none();
        };
        self.record_name_use("limit", name, &self.limits[index].range.clone());
        Some(Duration::Limit {
            limit: index_to_u8(index)?,
        })
    }

    /// Makes the parameter of an action a local, and returns the set or list from which it is
    /// chosen.
    fn bind_action_parameter(
        &mut self,
        name: &Ident,
        domain: &ExprNode,
        scope: &mut Scope,
    ) -> Option<Expr> {
        let choices = self.bind_loop_variables(std::slice::from_ref(name), domain, scope);
        if choices.is_none() {
            // The rule can still be checked.
            let unknown = self.types.fresh_variable();
            scope.locals.push(Local::new(name, unknown));
        }

        // Unlike a loop, it takes only one value, so it does not count towards the limit on
        // nesting.
        scope.depth = 0;
        choices
    }

    /// Turns the first `any of` in a body into a hidden parameter, and returns its values.
    fn bind_any_of_as_parameter(
        &mut self,
        body: &[StatementNode],
        scope: &mut Scope,
    ) -> Option<Expr> {
        let mut changed = Vec::new();
        let any = find_first_any_of_choice(body, &mut changed)?;
        let ExprKind::AnyOf(values) = &any.kind else {
            return None;
        };

        // The space keeps the name from clashing with any that an author can write.
        let name = Ident {
            text: "chosen one".to_string(),
            range: any.range.clone(),
        };
        let choices = self.bind_action_parameter(&name, values, scope)?;
        scope.choice = Some((any.range.clone(), scope.locals[0].type_id));

        // A parameter is chosen before the body runs, so its values must not depend on a register
        // that the body has changed by then.
        let registers = scope.role.map(|role| &self.roles[role].1);
        let mut stale = None;
        visit::walk_expressions(&choices, &mut |part| {
            let Expr::Register(id) = part else { return };
            let known = registers.and_then(|symbols| symbols.get(usize::from(id.0)));
            let name = known.map(|known| &known.name.text);
            stale = stale.or(name.filter(|name| changed.contains(name)));
        });

        if let Some(name) = stale {
            let message =
                format!("this choice depends on `{name}`, which the action has already changed");
            let help = "make the choice before changing the register";
            self.report_error(self.span(&any.range), message, help);
        }
        Some(choices)
    }

    /// Adds a hidden parameter that assigns one of several values to each receiver, and returns all
    /// such assignments.
    fn bind_per_receiver_choice(
        &mut self,
        any_of: &ExprNode,
        to: &ExprNode,
        scope: &mut Scope,
    ) -> Option<Expr> {
        let ExprKind::AnyOf(values) = &any_of.kind else {
            return None;
        };

        let named = |text: &str| {
            [Ident {
                text: text.to_string(),
                range: any_of.range.clone(),
            }]
        };

        // These loop variables only serve to infer types, and must not become locals of the rule.
        let mut inner = Scope {
            role: scope.role,
            ..Scope::default()
        };

        let values = self.bind_loop_variables(&named("each value"), values, &mut inner)?;
        let receivers = self.bind_loop_variables(&named(RECEIVER), to, &mut inner)?;
        let [value, receiver] = &inner.locals[..] else {
            return None;
        };

        // The choice is a table over one role, and is made before the body runs. So the receivers
        // must have a known role, and must not depend on registers.
        let mut is_fixed = receiver.role.is_some();
        visit::walk_expressions(&receivers, &mut |expr| {
            is_fixed &= !matches!(expr, Expr::Register(_));
        });

        if !is_fixed {
            let message = "a message with `any of` needs a fixed set of receivers";
            let help = "send this to `others`, or to all actors of a role";
            self.report_error(self.span(&to.range), message, help);
        }

        scope.per_receiver_choice = Some((any_of.range.clone(), value.type_id));
        let [name] = named("told each");
        let unknown = self.types.fresh_variable();
        scope.locals.push(Local::new(&name, unknown));
        Some(BinaryFunction::Ways.call(values, receivers))
    }

    /// Records the locals, and reports those that shadow another local, a register, a word or a
    /// limit.
    pub fn check_shadowing(&self, scope: &Scope) {
        for local in &scope.locals {
            self.record_type(&local.name, local.type_id);
        }
        for part in &scope.pattern_bindings {
            self.record_type(&part.name, part.type_id);
        }

        let mut locals = idents_of(&scope.locals);
        locals.extend(idents_of(&scope.pattern_bindings));
        self.check_declarations("name", &locals, LOCALS_MAX);

        let registers = scope.role.map(|role| idents_of(&self.roles[role].1));
        let mut others = registers.unwrap_or_default();
        others.extend(self.words.iter().chain(&self.limits));

        for local in locals {
            self.check_no_name_clash(local, &others);
        }
    }

    /// Returns the ID of a message, and declares it at its first use, which fixes its number of
    /// values.
    pub fn intern_message(&mut self, name: &Ident, value_count: usize) -> Option<MessageId> {
        self.record_name_use("message", name, &name.range);

        let Some(index) = index_by_name(&self.messages, &name.text) else {
            let value_count = (0..value_count)
                .map(|_| self.types.fresh_variable())
                .collect();
            self.messages.push(MessageSymbol {
                name: name.clone(),
                value_types: value_count,
            });
            return index_to_u8(self.messages.len() - 1).map(MessageId);
        };

        let first = &self.messages[index];
        // Limits are reported at the first use, in the second pass: the errors of the first are
        // discarded.
        let is_first = first.name.range == name.range;
        let span = || self.span(&name.range);

        if is_first && value_count > MESSAGE_VALUES_MAX {
            let message = format!("`{}` carries {value_count} values", name.text);
            let help = format!(
                "a message can carry at most {MESSAGE_VALUES_MAX} values; split it into two \
                 messages"
            );
            self.report_error(span(), message, help);
        }

        // Only the first message over the limit is reported.
        if is_first && index == NAMES_MAX {
            let message = format!("more than {NAMES_MAX} messages");
            self.report_error(span(), message, "make the protocol smaller");
        }

        if first.value_types.len() != value_count {
            let here = format_count_with_noun(value_count, "value");
            let elsewhere = first.value_types.len();
            let text = &name.text;
            let message = format!("`{text}` carries {here} here but {elsewhere} elsewhere");
            let help = "send the same number of values everywhere";

            let first = &first.name.range;
            let conflict =
                self.report_error_with_related_range(&name.range, message, first, "here", help);
            return conflict.into_none();
        }

        index_to_u8(index).map(MessageId)
    }

    fn check_block(&mut self, statements: &[StatementNode], scope: &mut Scope) -> Vec<Statement> {
        let mut lowered = Vec::new();

        for statement in statements {
            let does = self.check_statement(&statement.kind, scope);
            let label = self.intern_label(statement.label.as_ref());
            let timed_as = match &statement.kind {
                StatementKind::Say(_, Some(text)) => self.check_interpolated_text(text, scope),
                _ => None,
            };

            lowered.extend(does.map(|does| Statement {
                does,
                label,
                timed_as,
                range: statement.range.clone(),
            }));
        }
        lowered
    }

    fn check_statement(&mut self, kind: &StatementKind, scope: &mut Scope) -> Option<Instruction> {
        use BinaryFunction::{Append, Cut, Except, Join, With};

        // Every change to a set or a list is lowered to an assignment of the whole new value.
        match kind {
            StatementKind::Set(target, value) => {
                let assigned = self.check_assignment_target(target, scope);
                let type_id = assigned
                    .as_ref()
                    .map(|(_, type_id)| *type_id)
                    .unwrap_or_else(|| self.types.fresh_variable());
                let value = self.check_storable_value(type_id, value, scope);
                Some(assigned?.0.assign(value?))
            }
            StatementKind::Add(value, target) => {
                let (set, member) = self.check_set_and_member(target, value, scope)?;
                set.assign_function_result(With, member)
            }
            StatementKind::Remove(value, target) => {
                let (set, member) = self.check_set_and_member(target, value, scope)?;
                set.assign_function_result(Except, member)
            }

            StatementKind::Append(value, target) => {
                let (value, element_type) = self.check_expression(value, scope)?;
                self.check_target_is_list(target, element_type, scope)?
                    .assign_function_result(Append, value)
            }
            StatementKind::AppendEach(value, target) => {
                let element_type = self.types.fresh_variable();
                let list = self
                    .types
                    .new_list_type(element_type, &self.target_span(target));
                let value = self.check_storable_value(list, value, scope);
                self.check_target_is_list(target, element_type, scope)?
                    .assign_function_result(Join, value?)
            }
            StatementKind::Cut(target, value) => {
                let value = self.check_expr_has_type(Type::Number, value, scope);
                let element_type = self.types.fresh_variable();
                self.check_target_is_list(target, element_type, scope)?
                    .assign_function_result(Cut, value?)
            }

            StatementKind::DropFirst(target) => {
                let element_type = self.types.fresh_variable();
                let assigned = self.check_target_is_list(target, element_type, scope)?;
                let rest = Function::Rest.call(assigned.current_value());
                Some(assigned.assign(rest))
            }

            StatementKind::Send(name, carried, to, texts) => {
                self.check_send(name, carried, to, texts, scope)
            }

            StatementKind::If(condition, then, otherwise) => {
                let condition = self.check_expr_has_type(Type::Truth, condition, scope);
                let then = self.check_block(then, scope);
                let otherwise = self.check_block(otherwise, scope);
                Some(Instruction::If(condition?, then, otherwise))
            }

            StatementKind::For(name, domain, block) => {
                let local_count = scope.locals.len();
                let domain = self.bind_loop_variables(std::slice::from_ref(name), domain, scope)?;
                let block = self.check_block(block, scope);
                scope.depth -= 1;
                scope.locals.truncate(local_count);

                let local = index_to_u8(local_count)?;
                Some(Instruction::For(local, name.text.clone(), domain, block))
            }
            StatementKind::Reset(name) => self.check_timer_reset(name, scope),
            StatementKind::Say(text, _) => {
                Some(Instruction::Say(self.check_interpolated_text(text, scope)?))
            }
        }
    }

    /// Checks a `send`. If a value is `any of …`, it lowers to a loop that sends to each receiver.
    fn check_send(
        &mut self,
        name: &Ident,
        arguments: &[ExprNode],
        receivers_node: &ExprNode,
        texts: &[(Option<ExprNode>, ast::Text)],
        scope: &mut Scope,
    ) -> Option<Instruction> {
        if !arguments.iter().any(is_any_of) {
            return self.check_send_without_choice(name, arguments, receivers_node, texts, scope);
        }

        let local = scope.locals.len();
        let receiver = Ident {
            text: RECEIVER.to_string(),
            range: receivers_node.range.clone(),
        };
        let receivers =
            self.bind_loop_variables(std::slice::from_ref(&receiver), receivers_node, scope)?;

        let current = ExprNode {
            kind: ExprKind::Name(receiver.text),
            range: receiver.range,
        };

        let does = self.check_send_without_choice(name, arguments, &current, texts, scope);
        scope.depth -= 1;
        scope.locals.truncate(local);

        let statement = Statement {
            does: does?,
            label: None,
            timed_as: None,
            range: name.range.start..receivers_node.range.end,
        };
        let member = "receiver".to_string();
        Some(Instruction::For(
            index_to_u8(local)?,
            member,
            receivers,
            vec![statement],
        ))
    }

    /// Checks `reset timeout`: the name must be an action of the role that has a timer.
    fn check_timer_reset(&mut self, name: &Ident, scope: &Scope) -> Option<Instruction> {
        let known = scope.actions.iter().find(|it| it.name.text == name.text);
        if let Some(known) = known {
            self.record_name_use("action", name, &known.name.range);
            if known.has_timer {
                return Some(Instruction::Reset(known.rule_index));
            }
        }

        let mut waiting = scope
            .actions
            .iter()
            .filter(|action| action.has_timer)
            .map(|action| action.name.text.as_str())
            .peekable();

        let help = if known.is_none() && waiting.peek().is_some() {
            suggest::unknown_name_help(&name.text, waiting)
        } else {
            "`reset` only works on an action with a delay, such as `after 1500 to 3000`".into()
        };

        let message = format!("this role has no action `{}` with a delay", name.text);
        self.report_error(self.span(&name.range), message, help)
            .into_none()
    }

    /// Checks the register or entry that a statement changes, and returns it with its type.
    fn check_assignment_target(
        &mut self,
        target: &Target,
        scope: &mut Scope,
    ) -> Option<(CheckedTarget, TypeId)> {
        let role = scope.role?;
        let register = self.resolve_register(role, &target.register)?;
        let register_type = self.register_type(role, register);
        let Some(at) = &target.key else {
            return Some((
                CheckedTarget {
                    register,
                    key: None,
                },
                register_type,
            ));
        };

        let (key, key_type) = self.check_expression(at, scope)?;
        let span = self.target_span(target);
        let at = self.span(&at.range);
        let entry_type = self.infer_entry_type(register_type, key_type, &span, &at)?;
        let at = Some(key);
        Some((CheckedTarget { register, key: at }, entry_type))
    }

    /// Checks a target that must be a set.
    fn check_set_and_member(
        &mut self,
        target: &Target,
        member: &ExprNode,
        scope: &mut Scope,
    ) -> Option<(CheckedTarget, Expr)> {
        let set = self.check_assignment_target(target, scope);
        let is_list = |(_, id): &(_, _)| matches!(self.types.resolve(*id), Some(Type::List(_)));
        // A list may hold anything, so only the statement is wrong.
        let member = match set.as_ref().is_some_and(is_list) {
            true => self.check_expression(member, scope).map(|(it, _)| it),
            false => self.check_expr_has_type(Type::Actor, member, scope),
        };
        let (set, type_id) = set?;
        self.types
            .expect_type(Type::Set, type_id, &self.target_span(target));
        Some((set, member?))
    }

    /// Checks a target that must be a list.
    fn check_target_is_list(
        &mut self,
        target: &Target,
        element_type: TypeId,
        scope: &mut Scope,
    ) -> Option<CheckedTarget> {
        let (changed, type_id) = self.check_assignment_target(target, scope)?;
        let span = self.target_span(target);
        let list = self.types.new_list_type(element_type, &span);
        self.types.unify(list, type_id, &span);
        Some(changed)
    }

    fn target_span(&self, target: &Target) -> Span {
        self.span(&target.register.range)
    }

    /// Checks a `send` of the same values to all receivers, and its conditional labels for the
    /// picture.
    fn check_send_without_choice(
        &mut self,
        name: &Ident,
        arguments: &[ExprNode],
        to: &ExprNode,
        label_nodes: &[(Option<ExprNode>, ast::Text)],
        scope: &mut Scope,
    ) -> Option<Instruction> {
        let message = self.intern_message(name, arguments.len());
        let mut values = Vec::new();
        for (index, value) in arguments.iter().enumerate() {
            let type_id = message
                .and_then(|id| self.messages[id].value_types.get(index).copied())
                .unwrap_or_else(|| self.types.fresh_variable());
            values.extend(self.check_storable_value(type_id, value, scope));
        }

        let receivers = self.check_receivers(to, scope);

        let mut labels = Vec::new();
        for (condition, text) in label_nodes {
            let condition = match condition {
                Some(condition) => self.check_expr_has_type(Type::Truth, condition, scope),
                None => Some(Expr::Value(Value::Truth(true))),
            };

            let both = condition.and_then(|condition| {
                Some((condition, self.check_interpolated_text(text, scope)?))
            });
            labels.extend(both);
        }

        let is_valid = values.len() == arguments.len() && labels.len() == label_nodes.len();
        is_valid.then_some(Instruction::Send(message?, values, receivers?, labels))
    }

    /// Checks the receivers of a message: an actor or a set of actors.
    fn check_receivers(&mut self, to: &ExprNode, scope: &mut Scope) -> Option<Expr> {
        let (checked, type_id) = self.check_expression(to, scope)?;
        // A type that is still unknown becomes an actor. For any other, this reports the error.
        if !matches!(self.types.resolve(type_id), Some(Type::Actor | Type::Set)) {
            let span = self.span(&to.range);
            self.types.expect_type(Type::Actor, type_id, &span);
        }
        Some(checked)
    }
}

/// Returns whether an expression is `any of …`.
fn is_any_of(value: &ExprNode) -> bool {
    matches!(value.kind, ExprKind::AnyOf(_))
}

/// An `any of …` in a message, and the receivers, each of which may get another value.
type PerReceiverChoice<'t> = Option<(&'t ExprNode, &'t ExprNode)>;

/// Finds the first `any of …` that a block sends.
fn find_per_receiver_choice(block: &[StatementNode]) -> PerReceiverChoice<'_> {
    block.iter().find_map(|statement| match &statement.kind {
        StatementKind::Send(_, carried, to, _) => carried
            .iter()
            .find(|value| is_any_of(value))
            .map(|any| (any, to)),
        StatementKind::If(_, then, otherwise) => {
            find_per_receiver_choice(then).or_else(|| find_per_receiver_choice(otherwise))
        }
        StatementKind::For(.., block) => find_per_receiver_choice(block),
        _ => None,
    })
}

/// Finds the first choice in a block, `x = any of others` or `send ask() to any of others`, and
/// collects the registers that are changed before it. Loops are skipped: it would be unclear
/// whether each iteration chooses again.
fn find_first_any_of_choice<'t>(
    block: &'t [StatementNode],
    changed_registers: &mut Vec<&'t String>,
) -> Option<&'t ExprNode> {
    block.iter().find_map(|statement| match &statement.kind {
        StatementKind::Set(_, value) | StatementKind::Send(_, _, value, _) if is_any_of(value) => {
            Some(value)
        }
        StatementKind::Set(target, _)
        | StatementKind::Add(_, target)
        | StatementKind::Append(_, target)
        | StatementKind::AppendEach(_, target)
        | StatementKind::DropFirst(target)
        | StatementKind::Remove(_, target)
        | StatementKind::Cut(target, _) => {
            changed_registers.push(&target.register.text);
            None
        }
        StatementKind::If(_, then, otherwise) => find_first_any_of_choice(then, changed_registers)
            .or_else(|| find_first_any_of_choice(otherwise, changed_registers)),
        _ => None,
    })
}

/// A register that a statement changes, or one entry of it.
struct CheckedTarget {
    register: RegisterId,
    key: Option<Expr>,
}

impl CheckedTarget {
    /// Returns the expression for its current value.
    fn current_value(&self) -> Expr {
        let register = Expr::Register(self.register);
        match &self.key {
            None => register,
            Some(key) => BinaryFunction::Item.call(register, key.clone()),
        }
    }

    /// Returns the instruction that sets it to a value.
    fn assign(self, value: Expr) -> Instruction {
        let register = Box::new(Expr::Register(self.register));
        let new_value = match self.key {
            None => value,
            Some(key) => Expr::Put(register, Box::new(key), Box::new(value)),
        };
        Instruction::Set(self.register, new_value)
    }

    /// Returns the instruction that sets it to `function(current value, value)`.
    fn assign_function_result(self, function: BinaryFunction, value: Expr) -> Option<Instruction> {
        let now = self.current_value();
        Some(self.assign(function.call(now, value)))
    }
}

/// Returns the actions of a role.
fn collect_actions(role: &RoleNode) -> Vec<ActionSymbol> {
    let mut symbols = Vec::new();

    for (rule_index, rule) in role.rules.iter().enumerate() {
        if let RuleHead::Action { name, after, .. } = &rule.head {
            symbols.extend(index_to_u8(rule_index).map(|rule_index| ActionSymbol {
                name: name.clone(),
                rule_index,
                has_timer: after.is_some(),
            }));
        }
    }
    symbols
}

fn action_name(head: &RuleHead) -> Option<&Ident> {
    match head {
        RuleHead::Action { name, .. } => Some(name),
        _ => None,
    }
}

/// Splits the text of a register. The words before the first value are its label in the picture.
fn split_into_label_and_value(mut parts: Vec<TextPart>) -> RegisterText {
    let Some(TextPart::Words(words)) = parts.first() else {
        let name = String::new();
        return RegisterText { name, value: parts };
    };

    // A sign or a letter that touches the value belongs to it: `holds v{version}`, `pays ${sum}`.
    let (label, last) = words.split_at(words.char_indices().last().map_or(0, |it| it.0));
    let is_sign = |it: char| it.is_ascii_alphabetic() || "#$€£¥+~第".contains(it);
    // Chinese and Japanese have no space before it.
    let ends_word = |it: char| it == ' ' || ('\u{3041}'..='\u{9fff}').contains(&it);
    let stands_alone = label.chars().last().is_none_or(ends_word);
    let is_prefix = parts.len() > 1 && stands_alone && last.starts_with(is_sign);
    let name = if is_prefix { label } else { words }.trim().to_string();
    if is_prefix {
        parts[0] = TextPart::Words(last.to_string());
    } else if !name.is_empty() {
        parts.remove(0);
    }
    RegisterText { name, value: parts }
}

/// Generates the action with which a reader chooses the initial value of a register.
fn rule_for_choosing_initial_value(register: RegisterId, declaration: &Register) -> Option<Rule> {
    // `check_initial_choice` has lowered `any of values` to `first(values)`.
    let Expr::Function(_, choices) = &declaration.first else {
        return None;
    };

    let words = format!(": {} ", declaration.display_name());
    let sentence = vec![
        TextPart::Value(Expr::Me),
        TextPart::Words(words),
        TextPart::Value(Expr::Local(0)),
        TextPart::Words(".".to_string()),
    ];

    let does = [
        Instruction::Set(register, Expr::Local(0)),
        Instruction::Say(sentence),
    ];

    Some(Rule {
        trigger: Trigger::Action {
            name: declaration.name.clone(),
            by_hand: true,
            after: None,
            fairly: false,
            choices: Some((**choices).clone()),
            begins: Some(register),
        },
        locals: vec![declaration.name.clone()],
        guards: Vec::new(),
        body: does
            .map(|does| Statement {
                does,
                label: None,
                timed_as: None,
                range: declaration.range.clone(),
            })
            .to_vec(),
        looks: false,
        label: None,
        range: declaration.range.clone(),
    })
}
