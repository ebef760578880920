//! Checks and lowers the registers and rules of a role.

use crate::analysis::expressions::{KnownAction, Local, RECEIVER, Scope};
use crate::analysis::names::{
    Checker, KnownMessage, NAMES_MAX, all_of, names, position, small, texts,
};
use crate::analysis::types::{Type, TypeId};
use crate::program::{
    BinaryFunction, Duration, Expr, Function, Guard, Instruction, MessageId, Register, RegisterId,
    RegisterText, Role, RoleId, Rule, Statement, TextPart, Trigger,
};
use crate::tree::{
    self, ExprKind, ExprNode, Named, RegisterNode, RoleNode, RuleHead, StatementKind,
    StatementNode, Target,
};
use crate::value::Value;
use crate::visit;
use diagnostic::{Place, counted, suggest};

/// The maximum wait of an action, in milliseconds.
const AFTER_MAX: i32 = 60_000;
/// The name of the message that notifies of a crash.
const CRASH: &str = "crash_of";
/// The maximum number of values in a message.
const CARRIES_MAX: usize = 8;
/// The maximum number of names in a rule or a claim at the same time, not counting registers.
const LOCALS_MAX: usize = 16;
/// The maximum number of rules in a role.
const RULES_MAX: usize = 64;

impl Checker {
    /// Checks the registers and rules of a role.
    pub fn checked_role(&mut self, role_id: RoleId, role: &RoleNode) -> Role {
        let mut registers = Vec::new();
        for (index, register) in role.registers.iter().enumerate() {
            registers.extend(self.register_of(role_id, index, register));
        }

        if let Some(extra) = role.rules.get(RULES_MAX) {
            let message = format!("more than {RULES_MAX} rules");
            self.mistake(self.place(&extra.range), message, "split the role in two");
        }

        let actions: Vec<&Named> = role
            .rules
            .iter()
            .filter_map(|rule| action(&rule.head))
            .collect();
        self.distinct("action", &actions, NAMES_MAX);

        let mut rules = Vec::new();
        for rule in &role.rules {
            rules.extend(self.rule(role_id, role, rule));
        }

        // A register with `any of` gets a generated action of the same name, which chooses its
        // initial value.
        for chosen in role.registers.iter().filter(|it| it.any_of.is_some()) {
            let Named { text, range } = &chosen.name;

            if let Some(action) = actions.iter().find(|action| action.text == *text) {
                let message = format!("`{text}` is already a first value to choose");
                let help = "rename the action";
                self.conflict(&action.range, message, range, "here", help);
            }

            let index = registers.iter().position(|it: &Register| it.name == *text);
            rules.extend(
                index.and_then(|index| beginning(RegisterId(small(index)?), &registers[index])),
            );
        }

        Role {
            name: role.name.text.clone(),
            plural: all_of(role),
            called: None,
            outside: role.outside,
            registers,
            rules,
        }
    }

    fn register_of(
        &mut self,
        role: RoleId,
        index: usize,
        register: &RegisterNode,
    ) -> Option<Register> {
        let index = RegisterId(small(index)?);
        let first = self.first_value(register, self.holds(role, index));

        let mut scope = Scope {
            role: Some(role),
            ..Scope::default()
        };
        let shown = match &register.shown {
            Some(text) => Some(shown(self.text(text, &mut scope)?)),
            None => None,
        };

        self.check_label(register);

        Some(Register {
            label: self.label(register.label.as_ref()),
            name: register.name.text.clone(),
            first: first?,
            // After a crash, nobody could choose again.
            durable: register.durable || register.any_of.is_some(),
            shown,
            never_decreases: false,
            range: register.range.clone(),
        })
    }

    /// Checks the initial value of a register.
    fn first_value(&mut self, register: &RegisterNode, register_type: TypeId) -> Option<Expr> {
        let (role, values) = match (&register.each, &register.any_of) {
            (None, None) => {
                return self.same(register_type, &register.first, &mut Scope::default());
            }
            (None, Some(values)) => return self.any_of(&register.name, values, register_type),
            (Some(role), None) => return self.table(role, register, register_type),
            (Some(role), Some(values)) => (role, values),
        };

        // This is an error, but its type is still inferred, so that the rules can be checked.
        let mut scope = Scope::default();
        let role = self.role_called(role);
        let domain = self.go_through(std::slice::from_ref(&register.name), values, &mut scope);
        if let (Some(role), Some(_)) = (role, domain) {
            let span = self.place(&register.name.range);
            let table = self.types.table(role, scope.locals[0].holds, &span);
            self.types.same(table, register_type, &span);
        }

        let message = "a table cannot begin with any of several values";
        let help = "begin with one value for all places, and let an action set the others";
        self.mistake(self.place(&values.range), message, help)
            .none()
    }

    /// Reports the label of a register if there is nothing that it could switch off.
    fn check_label(&self, register: &RegisterNode) {
        let Some(label) = &register.label else {
            return;
        };

        let message = if register.any_of.is_some() {
            "a label cannot switch off that this register survives a crash"
        } else if !register.durable {
            "a label can only switch off `durable`, and this register is not durable"
        } else if label.is_off {
            "only rules and their lines can be `off`"
        } else {
            return;
        };

        let help = if label.is_off && register.durable {
            "remove `off`; a scene can do without `durable`: `without = [\"LABEL\"]`"
        } else {
            "remove the label"
        };
        self.mistake(self.place(&label.name.range), message, help);
    }

    /// Checks `any of …` as an initial value, and lowers it to the first of these values.
    fn any_of(&mut self, name: &Named, values: &ExprNode, register_type: TypeId) -> Option<Expr> {
        let mut scope = Scope::default();
        let checked = self.go_through(std::slice::from_ref(name), values, &mut scope)?;
        let span = self.place(&values.range);
        self.types.same(register_type, scope.locals[0].holds, &span);
        Some(Function::First.of(checked))
    }

    /// Checks the initial value of a register with an entry for each actor of a role.
    fn table(&mut self, role: &Named, node: &RegisterNode, register_type: TypeId) -> Option<Expr> {
        let role = self.role_called(role)?;
        let entry_type = self.types.unknown();
        let span = self.place(&node.name.range);

        let first = self.same(entry_type, &node.first, &mut Scope::default());
        let table = self.types.table(role, entry_type, &span);
        self.types.same(table, register_type, &span);
        Some(Expr::Table(role, Box::new(first?)))
    }

    fn rule(&mut self, role: RoleId, node: &RoleNode, rule: &tree::RuleNode) -> Option<Rule> {
        let mut scope = Scope {
            role: Some(role),
            actions: actions(node),
            ..Scope::default()
        };
        let trigger = self.trigger(&rule.head, &rule.body, &mut scope);
        // Hidden locals have a space in their names, which the TLA+ export could not use.
        let locals = texts(&scope.locals)
            .map(|name| name.replace(' ', "_"))
            .collect();

        let label = self.label(rule.label.as_ref());

        let mut guards = Vec::new();
        for guard in &rule.guards {
            let condition = self.typed(Type::Truth, &guard.condition, &mut scope);
            let is_on_head_line = rule.range.contains(&guard.range.start);

            let label = guard.label.as_ref();
            if let Some(label) = label.filter(|label| label.is_off && is_on_head_line) {
                let message = "a guard that is `off` needs a line of its own";
                let help = "write it below the first line of the rule";
                self.mistake(self.place(&label.name.range), message, help);
            }

            let label = self.label(label);
            guards.extend(condition.map(|condition| Guard {
                condition,
                label,
                range: guard.range.clone(),
            }));
        }

        let body = self.block(&rule.body, &mut scope);
        Some(Rule {
            trigger: trigger?,
            locals,
            guards,
            body,
            looks: scope.looks,
            label,
            range: rule.range.clone(),
        })
    }

    /// Checks the head of a rule, and adds its parameters to the scope.
    fn trigger(
        &mut self,
        head: &RuleHead,
        body: &[StatementNode],
        scope: &mut Scope,
    ) -> Option<Trigger> {
        match head {
            RuleHead::Restart => Some(Trigger::Restart),
            RuleHead::Crash(who) => {
                let name = Named {
                    text: CRASH.to_string(),
                    range: who.range.clone(),
                };

                let message = self.message(&name, 1)?;
                self.crash = Some(message);

                let type_id = self.messages[message].carries[0];
                self.types
                    .want(Type::Actor, type_id, &self.place(&who.range));
                scope.locals.push(Local::of(who, type_id));
                self.shadows(scope);

                Some(Trigger::Message {
                    message,
                    carries: 1,
                    queued: false,
                })
            }

            RuleHead::Action { .. } => self.acts(head, body, scope),
            RuleHead::Message {
                name,
                parameters,
                from,
                queued,
            } => {
                let message = self.message(name, parameters.len());
                for (index, parameter) in parameters.iter().enumerate() {
                    let type_id = message
                        .and_then(|id| self.messages[id].carries.get(index).copied())
                        .unwrap_or_else(|| self.types.unknown());
                    scope.locals.push(Local::of(parameter, type_id));
                }

                if let Some(from) = from {
                    let span = self.place(&from.range);
                    let actor = self.types.known(Type::Actor, span);
                    scope.locals.push(Local::of(from, actor));
                }
                self.shadows(scope);

                Some(Trigger::Message {
                    carries: small(parameters.len())?,
                    message: message?,
                    queued: *queued,
                })
            }
        }
    }

    /// Checks the head of an action, and adds the value that it chooses to the scope.
    fn acts(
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

        let after = after.as_ref().and_then(|values| self.wait(name, values));
        if *by_hand && after.is_some() {
            let message = format!("`{}` cannot be both `by hand` and `after`", name.text);
            let help = "an action `by hand` happens when somebody clicks; remove `after`";
            self.mistake(self.place(&name.range), message, help);
        }

        if *by_hand && *fairly {
            let message = format!("`{}` happens only when somebody clicks", name.text);
            let help = "remove `fairly`: it is for actions that happen by themselves";
            self.mistake(self.place(&name.range), message, help);
        }

        // Where nothing waits, nobody would notice that somebody else has changed.
        scope.can_look = *by_hand || after.is_some();

        // An action makes at most one choice: its parameter, or else a value for each receiver, or
        // else a single value.
        let choices = match (parameter, lie_in(body)) {
            (Some((name, values)), lie) => {
                // The empty range matches no `any of`, so each is reported as a second choice.
                scope.lie = lie.map(|_| (0..0, self.types.unknown()));
                Some(self.parameter(name, values, scope)?)
            }
            (None, Some((any, to))) => self.ways(any, to, scope),
            (None, None) => self.choice(body, scope),
        };

        if choices.is_some() && !by_hand && after.is_none() {
            let message = format!("nothing says who chooses when `{}` happens", name.text);
            let help = "add `by hand`, and readers choose; or a wait, such as `after 500 \
                        to 1000`, and chance does";
            self.mistake(self.place(&name.range), message, help);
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
    fn wait(&mut self, action_name: &Named, bounds: &[tree::Duration; 2]) -> Option<[Duration; 2]> {
        if let [tree::Duration::Ms(shortest), tree::Duration::Ms(longest)] = bounds
            && (*shortest < 1 || longest < shortest || *longest > AFTER_MAX)
        {
            let message = format!("a wait cannot be {shortest} to {longest} ms");
            let help = format!("write two numbers from 1 to {AFTER_MAX}, the smaller one first");
            self.mistake(self.place(&action_name.range), message, help);
        }

        let [shortest, longest] = bounds.each_ref().map(|time| self.duration(time));
        Some([shortest?, longest?])
    }

    fn duration(&mut self, time: &tree::Duration) -> Option<Duration> {
        let name = match time {
            tree::Duration::Ms(ms) => return Some(Duration::Ms(ms.max(&1).unsigned_abs())),
            tree::Duration::Limit(name) => name,
        };

        let Some(index) = position(&self.limits, &name.text) else {
            let message = format!("there is no limit `{}`", name.text);
            let known = self.limits.iter().map(|limit| limit.text.as_str());
            let remedy = suggest::remedy(&name.text, known);
            return self
                .mistake(self.place(&name.range), message, remedy)
                .none();
        };
        self.note("limit", name, &self.limits[index].range.clone());
        Some(Duration::Limit {
            limit: small(index)?,
        })
    }

    /// Makes the parameter of an action a local, and returns the set or list from which it is
    /// chosen.
    fn parameter(&mut self, name: &Named, domain: &ExprNode, scope: &mut Scope) -> Option<Expr> {
        let choices = self.go_through(std::slice::from_ref(name), domain, scope);
        if choices.is_none() {
            // The rule can still be checked.
            let unknown = self.types.unknown();
            scope.locals.push(Local::of(name, unknown));
        }

        // Unlike a loop, it takes only one value, so it does not count towards the limit on
        // nesting.
        scope.depth = 0;
        choices
    }

    /// Turns the first `any of` in a body into a hidden parameter, and returns its values.
    fn choice(&mut self, body: &[StatementNode], scope: &mut Scope) -> Option<Expr> {
        let mut changed = Vec::new();
        let any = choice_in(body, &mut changed)?;
        let ExprKind::AnyOf(values) = &any.kind else {
            return None;
        };

        let name = Named {
            text: "chosen one".to_string(),
            range: any.range.clone(),
        };
        let choices = self.parameter(&name, values, scope)?;
        scope.choice = Some((any.range.clone(), scope.locals[0].holds));

        // A parameter is chosen before the body runs, so its values must not depend on a register
        // that the body has changed by then.
        let registers = scope.role.map(|role| &self.roles[role].1);
        let mut stale = None;
        visit::expressions(&choices, &mut |part| {
            let Expr::Register(id) = part else { return };
            let known = registers.and_then(|symbols| symbols.get(usize::from(id.0)));
            let name = known.map(|known| &known.name.text);
            stale = stale.or(name.filter(|name| changed.contains(name)));
        });

        if let Some(name) = stale {
            let message = format!("`{name}` has already been changed by this action");
            let help = "choose first, and change it afterwards";
            self.mistake(self.place(&any.range), message, help);
        }
        Some(choices)
    }

    /// Adds a hidden parameter that assigns one of several values to each receiver, and returns all
    /// such assignments.
    fn ways(&mut self, any_of: &ExprNode, to: &ExprNode, scope: &mut Scope) -> Option<Expr> {
        let ExprKind::AnyOf(values) = &any_of.kind else {
            return None;
        };

        let named = |text: &str| {
            [Named {
                text: text.to_string(),
                range: any_of.range.clone(),
            }]
        };

        let mut inner = Scope {
            role: scope.role,
            ..Scope::default()
        };

        let values = self.go_through(&named("each value"), values, &mut inner)?;
        let receivers = self.go_through(&named(RECEIVER), to, &mut inner)?;
        let [value, receiver] = &inner.locals[..] else {
            return None;
        };

        let mut is_fixed = receiver.role.is_some();
        visit::expressions(&receivers, &mut |expr| {
            is_fixed &= !matches!(expr, Expr::Register(_));
        });

        if !is_fixed {
            let message = "it must be clear who is told any of several values";
            let help = "send this to `others`, or to all actors of a role";
            self.mistake(self.place(&to.range), message, help);
        }

        scope.lie = Some((any_of.range.clone(), value.holds));
        let [name] = named("told each");
        let unknown = self.types.unknown();
        scope.locals.push(Local::of(&name, unknown));
        Some(BinaryFunction::Ways.of(values, receivers))
    }

    /// Records the locals, and reports those that shadow another local, a register, a word or a
    /// limit.
    pub fn shadows(&self, scope: &Scope) {
        for local in &scope.locals {
            self.note_type(&local.name, local.holds);
        }
        for part in &scope.carried {
            self.note_type(&part.name, part.holds);
        }

        let mut locals = names(&scope.locals);
        locals.extend(names(&scope.carried));
        self.distinct("name", &locals, LOCALS_MAX);

        let registers = scope.role.map(|role| names(&self.roles[role].1));
        let mut others = registers.unwrap_or_default();
        others.extend(self.words.iter().chain(&self.limits));

        for local in locals {
            self.already_defined(local, &others);
        }
    }

    /// Returns the ID of a message, and declares it at its first use, which fixes its number of
    /// values.
    pub fn message(&mut self, name: &Named, carries: usize) -> Option<MessageId> {
        self.note("message", name, &name.range);

        let Some(index) = position(&self.messages, &name.text) else {
            let carries = (0..carries).map(|_| self.types.unknown()).collect();
            self.messages.push(KnownMessage {
                name: name.clone(),
                carries,
            });
            return small(self.messages.len() - 1).map(MessageId);
        };

        let first = &self.messages[index];
        // Limits are reported at the first use, in the second pass: the errors of the first are
        // discarded.
        let is_first = first.name.range == name.range;
        let span = || self.place(&name.range);

        if is_first && carries > CARRIES_MAX {
            let message = format!("`{}` carries {carries} values", name.text);
            let help = format!("a message carries up to {CARRIES_MAX} values; send two messages");
            self.mistake(span(), message, help);
        }

        if is_first && index == NAMES_MAX {
            let message = format!("more than {NAMES_MAX} messages");
            self.mistake(span(), message, "make the protocol smaller");
        }

        if first.carries.len() != carries {
            let here = counted(carries, "value");
            let elsewhere = first.carries.len();
            let text = &name.text;
            let message = format!("`{text}` carries {here} here but {elsewhere} elsewhere");
            let help = "send the same number of values everywhere";

            let first = &first.name.range;
            let conflict = self.conflict(&name.range, message, first, "here", help);
            return conflict.none();
        }

        small(index).map(MessageId)
    }

    fn block(&mut self, statements: &[StatementNode], scope: &mut Scope) -> Vec<Statement> {
        let mut lowered = Vec::new();

        for statement in statements {
            let does = self.does(&statement.kind, scope);
            let label = self.label(statement.label.as_ref());

            lowered.extend(does.map(|does| Statement {
                does,
                label,
                range: statement.range.clone(),
            }));
        }
        lowered
    }

    fn does(&mut self, kind: &StatementKind, scope: &mut Scope) -> Option<Instruction> {
        use BinaryFunction::{Append, Cut, Except, Join, With};

        match kind {
            StatementKind::Set(target, value) => {
                let assigned = self.target(target, scope);
                let type_id = assigned
                    .as_ref()
                    .map(|(_, type_id)| *type_id)
                    .unwrap_or_else(|| self.types.unknown());
                let value = self.same(type_id, value, scope);
                Some(assigned?.0.becomes(value?))
            }
            StatementKind::Add(value, target) => {
                let value = self.typed(Type::Actor, value, scope);
                self.set(target, scope)?.changes(With, value?)
            }
            StatementKind::Remove(value, target) => {
                let value = self.typed(Type::Actor, value, scope);
                self.set(target, scope)?.changes(Except, value?)
            }

            StatementKind::Append(value, target) => {
                let (value, element_type) = self.expression(value, scope)?;
                self.list(target, element_type, scope)?
                    .changes(Append, value)
            }
            StatementKind::AppendEach(value, target) => {
                let element_type = self.types.unknown();
                let list = self.types.list(element_type, &self.place_in(target));
                let value = self.same(list, value, scope);
                self.list(target, element_type, scope)?
                    .changes(Join, value?)
            }
            StatementKind::Cut(target, value) => {
                let value = self.typed(Type::Number, value, scope);
                let element_type = self.types.unknown();
                self.list(target, element_type, scope)?.changes(Cut, value?)
            }

            StatementKind::DropFirst(target) => {
                let element_type = self.types.unknown();
                let assigned = self.list(target, element_type, scope)?;
                let rest = Function::Rest.of(assigned.now());
                Some(assigned.becomes(rest))
            }

            StatementKind::Send(name, carried, to, texts) => {
                self.sending(name, carried, to, texts, scope)
            }

            StatementKind::If(condition, then, otherwise) => {
                let condition = self.typed(Type::Truth, condition, scope);
                let then = self.block(then, scope);
                let otherwise = self.block(otherwise, scope);
                Some(Instruction::If(condition?, then, otherwise))
            }

            StatementKind::For(name, domain, block) => {
                let local_count = scope.locals.len();
                let domain = self.go_through(std::slice::from_ref(name), domain, scope)?;
                let block = self.block(block, scope);
                scope.depth -= 1;
                scope.locals.truncate(local_count);

                let local = small(local_count)?;
                Some(Instruction::For(local, name.text.clone(), domain, block))
            }
            StatementKind::Reset(name) => self.reset(name, scope),
            StatementKind::Say(text) => Some(Instruction::Say(self.text(text, scope)?)),
        }
    }

    /// Checks a `send`. If a value is `any of …`, it lowers to a loop that sends to each receiver.
    fn sending(
        &mut self,
        name: &Named,
        carried: &[ExprNode],
        to: &ExprNode,
        texts: &[(Option<ExprNode>, tree::Text)],
        scope: &mut Scope,
    ) -> Option<Instruction> {
        if !carried.iter().any(is_any) {
            return self.send(name, carried, to, texts, scope);
        }

        let local = scope.locals.len();
        let receiver = Named {
            text: RECEIVER.to_string(),
            range: to.range.clone(),
        };
        let receivers = self.go_through(std::slice::from_ref(&receiver), to, scope)?;

        let current = ExprNode {
            kind: ExprKind::Name(receiver.text),
            range: receiver.range,
        };

        let does = self.send(name, carried, &current, texts, scope);
        scope.depth -= 1;
        scope.locals.truncate(local);

        let statement = Statement {
            does: does?,
            label: None,
            range: name.range.start..to.range.end,
        };
        let member = "receiver".to_string();
        Some(Instruction::For(
            small(local)?,
            member,
            receivers,
            vec![statement],
        ))
    }

    /// Checks `reset timeout`: the name must be an action of the role that has a timer.
    fn reset(&mut self, name: &Named, scope: &Scope) -> Option<Instruction> {
        let known = scope.actions.iter().find(|it| it.name.text == name.text);
        if let Some(known) = known {
            self.note("action", name, &known.name.range);
            if known.waits {
                return Some(Instruction::Reset(known.at));
            }
        }

        let mut waiting = scope
            .actions
            .iter()
            .filter(|action| action.waits)
            .map(|action| action.name.text.as_str())
            .peekable();

        let help = if known.is_none() && waiting.peek().is_some() {
            suggest::remedy(&name.text, waiting)
        } else {
            "only an action with a wait can be reset, such as `after 1500 to 3000`".into()
        };

        let message = format!("this role has no action `{}` with a wait", name.text);
        self.mistake(self.place(&name.range), message, help).none()
    }

    /// Checks the register or entry that a statement changes, and returns it with its type.
    fn target(&mut self, target: &Target, scope: &mut Scope) -> Option<(Changed, TypeId)> {
        let role = scope.role?;
        let register = self.register(role, &target.register)?;
        let register_type = self.holds(role, register);
        let Some(at) = &target.at else {
            return Some((Changed { register, at: None }, register_type));
        };

        let (key, key_type) = self.expression(at, scope)?;
        let span = self.place_in(target);
        let at = self.place(&at.range);
        let entry_type = self.place_of(register_type, key_type, &span, &at)?;
        let at = Some(key);
        Some((Changed { register, at }, entry_type))
    }

    /// Checks a target that must be a set.
    fn set(&mut self, target: &Target, scope: &mut Scope) -> Option<Changed> {
        let (changed, type_id) = self.target(target, scope)?;
        self.types.want(Type::Set, type_id, &self.place_in(target));
        Some(changed)
    }

    /// Checks a target that must be a list.
    fn list(
        &mut self,
        target: &Target,
        element_type: TypeId,
        scope: &mut Scope,
    ) -> Option<Changed> {
        let (changed, type_id) = self.target(target, scope)?;
        let span = self.place_in(target);
        let list = self.types.list(element_type, &span);
        self.types.same(list, type_id, &span);
        Some(changed)
    }

    fn place_in(&self, target: &Target) -> Place {
        self.place(&target.register.range)
    }

    /// Checks a `send` of the same values to all receivers, and its conditional labels for the
    /// picture.
    fn send(
        &mut self,
        name: &Named,
        carried: &[ExprNode],
        to: &ExprNode,
        texts: &[(Option<ExprNode>, tree::Text)],
        scope: &mut Scope,
    ) -> Option<Instruction> {
        let message = self.message(name, carried.len());
        let mut values = Vec::new();
        for (index, value) in carried.iter().enumerate() {
            let type_id = message
                .and_then(|id| self.messages[id].carries.get(index).copied())
                .unwrap_or_else(|| self.types.unknown());
            values.extend(self.same(type_id, value, scope));
        }

        let receivers = self.receivers(to, scope);

        let mut labels = Vec::new();
        for (condition, text) in texts {
            let condition = match condition {
                Some(condition) => self.typed(Type::Truth, condition, scope),
                None => Some(Expr::Value(Value::Truth(true))),
            };

            let both = condition.and_then(|condition| Some((condition, self.text(text, scope)?)));
            labels.extend(both);
        }

        let is_valid = values.len() == carried.len() && labels.len() == texts.len();
        is_valid.then_some(Instruction::Send(message?, values, receivers?, labels))
    }

    /// Checks the receivers of a message: an actor or a set of actors.
    fn receivers(&mut self, to: &ExprNode, scope: &mut Scope) -> Option<Expr> {
        let (checked, type_id) = self.expression(to, scope)?;
        if !matches!(self.types.get(type_id), Some(Type::Actor | Type::Set)) {
            let span = self.place(&to.range);
            self.types.want(Type::Actor, type_id, &span);
        }
        Some(checked)
    }
}

/// Returns whether an expression is `any of …`.
fn is_any(value: &ExprNode) -> bool {
    matches!(value.kind, ExprKind::AnyOf(_))
}

/// An `any of …` in a message, and the receivers, each of which may get another value.
type Lie<'t> = Option<(&'t ExprNode, &'t ExprNode)>;

/// Finds the first `any of …` that a block sends.
fn lie_in(block: &[StatementNode]) -> Lie<'_> {
    block.iter().find_map(|statement| match &statement.kind {
        StatementKind::Send(_, carried, to, _) => carried
            .iter()
            .find(|value| is_any(value))
            .map(|any| (any, to)),
        StatementKind::If(_, then, otherwise) => lie_in(then).or_else(|| lie_in(otherwise)),
        StatementKind::For(.., block) => lie_in(block),
        _ => None,
    })
}

/// Finds the first choice in a block, `x = any of others` or `send ask() to any of others`, and
/// collects the registers that are changed before it. Loops are skipped: it would be unclear
/// whether each iteration chooses again.
fn choice_in<'t>(
    block: &'t [StatementNode],
    changed: &mut Vec<&'t String>,
) -> Option<&'t ExprNode> {
    block.iter().find_map(|statement| match &statement.kind {
        StatementKind::Set(_, value) | StatementKind::Send(_, _, value, _) if is_any(value) => {
            Some(value)
        }
        StatementKind::Set(target, _)
        | StatementKind::Add(_, target)
        | StatementKind::Append(_, target)
        | StatementKind::AppendEach(_, target)
        | StatementKind::DropFirst(target)
        | StatementKind::Remove(_, target)
        | StatementKind::Cut(target, _) => {
            changed.push(&target.register.text);
            None
        }
        StatementKind::If(_, then, otherwise) => {
            choice_in(then, changed).or_else(|| choice_in(otherwise, changed))
        }
        _ => None,
    })
}

/// A register that a statement changes, or one entry of it.
struct Changed {
    register: RegisterId,
    at: Option<Expr>,
}

impl Changed {
    /// Returns the expression for its current value.
    fn now(&self) -> Expr {
        let register = Expr::Register(self.register);
        match &self.at {
            None => register,
            Some(key) => BinaryFunction::Item.of(register, key.clone()),
        }
    }

    /// Returns the instruction that sets it to a value.
    fn becomes(self, value: Expr) -> Instruction {
        let register = Box::new(Expr::Register(self.register));
        let new_value = match self.at {
            None => value,
            Some(key) => Expr::Put(register, Box::new(key), Box::new(value)),
        };
        Instruction::Set(self.register, new_value)
    }

    /// Returns the instruction that sets it to `function(current value, value)`.
    fn changes(self, function: BinaryFunction, value: Expr) -> Option<Instruction> {
        let now = self.now();
        Some(self.becomes(function.of(now, value)))
    }
}

/// Returns the actions of a role.
fn actions(role: &RoleNode) -> Vec<KnownAction> {
    let mut symbols = Vec::new();

    for (rule_index, rule) in role.rules.iter().enumerate() {
        if let RuleHead::Action { name, after, .. } = &rule.head {
            symbols.extend(small(rule_index).map(|rule_index| KnownAction {
                name: name.clone(),
                at: rule_index,
                waits: after.is_some(),
            }));
        }
    }
    symbols
}

fn action(head: &RuleHead) -> Option<&Named> {
    match head {
        RuleHead::Action { name, .. } => Some(name),
        _ => None,
    }
}

/// Splits the text of a register. The words before the first value are its label in the picture.
fn shown(mut parts: Vec<TextPart>) -> RegisterText {
    let name = match parts.first() {
        Some(TextPart::Words(words)) => words.trim().to_string(),
        _ => String::new(),
    };

    if !name.is_empty() {
        parts.remove(0);
    }
    RegisterText { name, value: parts }
}

/// Generates the action with which a reader chooses the initial value of a register.
fn beginning(register: RegisterId, declaration: &Register) -> Option<Rule> {
    // `check_initial_choice` has lowered `any of values` to `first(values)`.
    let Expr::Function(_, choices) = &declaration.first else {
        return None;
    };

    let words = format!(": {} ", declaration.called());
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
                range: declaration.range.clone(),
            })
            .to_vec(),
        looks: false,
        label: None,
        range: declaration.range.clone(),
    })
}
