//! Turns the rules of a role into TLA+ actions: when each may happen, and what it does.

use crate::effect::BlockContext;
use crate::kinds::KindsInScope;
use crate::step::{ExceptClause, render_except_clauses};
use crate::term::{Term, TermScope, Translator, contains_identifier, join_with_commas};
use protocol::program::{Expr, LabelId, MessageId, Rule, Trigger};

/// An action, or the reason why there is none.
#[derive(Clone, Debug)]
pub struct Action {
    /// The definition, below a comment that says which rule it is.
    pub text: String,
    /// The call in the next-state relation; `None` if the rule is not a step.
    pub call: Option<ActionCall>,
}

/// The arguments with which an action is called.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ActionCall {
    /// With the actor.
    Plain(String),
    /// With the actor and a parameter: the whole call.
    WithParameter(String),
    /// With the actor and a message to it: the name of the action, and that of the message.
    WithMessage(String, String),
}

/// The name of an action, and the comment above it.
struct ActionHeading<'a> {
    /// Which rule it is, for the comment above it.
    header: &'a str,
    /// The rest of the comment.
    remark: &'a str,
    /// The name of the action.
    name: String,
}

impl Translator<'_> {
    /// Translates the rules of a role, and its crashes and restarts.
    pub fn translate_role_actions(&mut self, role: usize) -> Vec<Action> {
        let program = self.program;
        let rules = &program.roles[role].rules;
        let mut translated = Vec::new();

        // A rule that only chooses a register's first value is part of the initial state, not a
        // step.
        for (index, rule) in rules.iter().enumerate() {
            if rule.trigger != Trigger::Restart && rule.register_chosen_at_start().is_none() {
                translated.push(self.translate_rule(role, index, rule));
            }
        }
        translated.extend(self.ignored_message_actions(role));

        // Actors outside the system never crash.
        if !program.roles[role].outside {
            for (index, rule) in rules.iter().enumerate() {
                if rule.trigger == Trigger::Restart {
                    translated.push(self.translate_rule(role, index, rule));
                }
            }
            translated.extend(self.crash_action(role));
            translated.extend(self.default_restart_action(role));
        }

        translated
    }

    fn translate_rule(&mut self, role: usize, rule_index: usize, rule: &Rule) -> Action {
        let title = ActionHeading {
            header: &self.program.source.text[rule.range.clone()],
            remark: match rule.trigger {
                Trigger::Restart if !self.tracks_crashes => " after a crash, both in one step",
                _ => "",
            },
            name: self.names.roles[role].rules[rule_index].clone(),
        };

        self.build_action(role, rule_index, rule, title)
    }

    /// Generates actions for arrivals that are steps although no rule applies.
    fn ignored_message_actions(&mut self, role: usize) -> Vec<Action> {
        let program = self.program;
        let mut actions = Vec::new();

        for (message, message_name) in (0..).map(MessageId).zip(&program.messages) {
            let rules: Vec<&Rule> = program.roles[role].rules_for_message(message).collect();
            let always = |rule: &&Rule| rule.guards.is_empty() || rule.is_queued();

            let Some(first) = rules
                .first()
                .filter(|rule| self.is_arrival_always_a_step(rule))
            else {
                continue;
            };
            // If some rule takes every such message, none is left to ignore.
            if rules.iter().any(always) {
                continue;
            }

            let no_op = no_op_rule(first.trigger.clone(), first.locals.clone());
            let title = ActionHeading {
                header: &format!("on {message_name}, if no other rule applies"),
                remark: ": nothing happens",
                name: self.names.roles[role].ignores[usize::from(message.0)].clone(),
            };

            // An index past the last rule gives all real rules precedence over this one.
            let count = program.roles[role].rules.len();
            actions.push(self.build_action(role, count, &no_op, title));
        }
        actions
    }

    /// Returns whether a rule is for a message whose arrival is always a step, because it is then
    /// no longer in flight.
    fn is_arrival_always_a_step(&self, rule: &Rule) -> bool {
        let Trigger::Message { message, .. } = rule.trigger else {
            return false;
        };
        // The mask has one bit per message, at its ID.
        self.program.arrival_is_step_message_mask() >> message.0 & 1 == 1
    }

    /// Generates the action for a crash, if that is a step of its own.
    fn crash_action(&self, role: usize) -> Option<Action> {
        if !self.tracks_crashes {
            return None;
        }

        let names = &self.names;
        let mut unchanged: Vec<&String> = names.roles.iter().map(|names| &names.variable).collect();

        // A TLA+ action must determine every variable, so those that it leaves alone are listed.
        let notification = match self.render_crash_notification() {
            Some(notification) => format!("    /\\ {notification}\n"),
            None => {
                unchanged.push(&names.network);
                String::new()
            }
        };

        if self.program.has_click_limit() {
            unchanged.push(&names.clicks[0]);
        }

        let text = format!(
            "\\* crash\n{name}(self) ==\n    /\\ {crashes}\n    /\\ self \\in {alive}\n    \
             /\\ {alive}' = {alive} \\ {{self}}\n{notification}    /\\ UNCHANGED <<{unchanged}>>\n",
            name = names.roles[role].crash,
            crashes = names.crashes,
            alive = names.alive,
            unchanged = join_with_commas(unchanged),
        );

        let call = Some(ActionCall::Plain(names.roles[role].crash.clone()));
        Some(Action { text, call })
    }

    /// Renders the conjunct that notifies all others of a crash, if they have a rule for that.
    fn render_crash_notification(&self) -> Option<String> {
        let name = self.program.crash?;
        let roles = self.program.roles.iter().zip(&self.names.roles);
        let listeners: Vec<&str> = roles
            .filter(|(role, _)| role.rules_for_message(name).next().is_some())
            .map(|(_, names)| names.actor_set.as_str())
            .collect();
        let all = listeners.join(" \\cup ");

        let field = &self.message_field_names(name, 1)[0];
        let name = &self.program.messages[name];
        let message = format!("type |-> \"{name}\", from |-> a, to |-> a, {field} |-> self");
        Some(format!(
            "Send({{[{message}] : a \\in ({all}) \\ {{self}}}})"
        ))
    }

    /// Generates the action for a restart to which no rule applies.
    fn default_restart_action(&mut self, role: usize) -> Option<Action> {
        let program = self.program;
        let rules = &program.roles[role].rules;

        // No action is needed if a restart changes nothing, if a rule without guards covers every
        // restart, or if crashed actors stay down.
        let mut restarts = rules.iter().filter(|rule| rule.trigger == Trigger::Restart);
        let changes = self.tracks_crashes || self.has_volatile_registers(role);
        let has_rule = restarts.any(|rule| rule.guards.is_empty());
        if !changes || has_rule || program.is_crash_stop() {
            return None;
        }

        let no_op = no_op_rule(Trigger::Restart, Vec::new());
        let names = &self.names.roles[role];

        let title = if self.tracks_crashes {
            ActionHeading {
                header: "restart",
                remark: "",
                name: names.restart.clone(),
            }
        } else {
            ActionHeading {
                header: "crash",
                remark: " and restart, both in one step",
                name: names.crash.clone(),
            }
        };
        Some(self.build_action(role, rules.len(), &no_op, title))
    }

    /// Builds the action of a rule. Rules for the same event before `rule_index` take precedence.
    fn build_action(
        &mut self,
        role: usize,
        rule_index: usize,
        rule: &Rule,
        heading: ActionHeading<'_>,
    ) -> Action {
        let ActionHeading {
            header,
            remark,
            name,
        } = heading;
        // Run the rule symbolically first. The guards come before the body, because they read the
        // registers as they were.
        let mut effect = self.symbolic_state_at_rule_start(role, rule);
        let mut conjuncts = self.translate_guards(role, rule_index, rule, &mut effect.scope);
        self.translate_block(&rule.body, BlockContext::default(), &mut effect);

        let is_restart = rule.trigger == Trigger::Restart;
        let is_reset = is_restart && self.has_volatile_registers(role);
        let comes_up = is_restart && self.tracks_crashes;
        let has_effect = !effect.assigned.is_empty() || !effect.sends.is_empty();
        let is_always_a_step = self.is_arrival_always_a_step(rule);

        if !has_effect && !is_reset && !comes_up && !is_always_a_step {
            let text = format!("\\* {header}: no step, as it changes nothing and sends nothing.\n");
            return Action { text, call: None };
        }

        // Then write down the next state: registers, clicks, the network, and all that stays the
        // same.
        conjuncts.extend(self.render_register_update(role, &effect, is_reset));
        if comes_up {
            let alive = &self.names.alive;
            conjuncts.push(format!("{alive}' = {alive} \\cup {{self}}"));
        }

        let (call, parameters) = match &rule.trigger {
            Trigger::Message { message, .. } => {
                if !is_always_a_step {
                    conjuncts.extend(self.render_has_effect_condition(role, &effect));
                }
                let message = self.program.messages[*message].clone();
                (
                    ActionCall::WithMessage(name.clone(), message),
                    "self, m".to_string(),
                )
            }

            _ => match rule.parameter_domain() {
                Some(choices) => {
                    let call = self.existential_call_over_parameter(role, rule, choices, &name);
                    (call, format!("self, {}", effect.scope.locals[0].text))
                }
                None => (ActionCall::Plain(name.clone()), "self".to_string()),
            },
        };

        if self.program.has_click_limit() && rule.is_click_action() {
            conjuncts.push("Click".to_string());
        }
        conjuncts.extend(self.render_network_update(rule, &effect));
        conjuncts.extend(self.render_unchanged_clause(role, rule, &effect, is_reset));

        // The `LET` is rendered last, because it defines `me` only if a conjunct uses it.
        let lets = self.render_let_block(role, is_reset, &effect.scope, &conjuncts);
        let conjuncts = render_conjunct_list(&conjuncts);
        Action {
            text: format!("\\* {header}{remark}\n{name}({parameters}) ==\n{lets}{conjuncts}"),
            call: Some(call),
        }
    }

    /// Builds the call of an action for each parameter that may be chosen.
    fn existential_call_over_parameter(
        &mut self,
        role: usize,
        rule: &Rule,
        choices: &Expr,
        name: &str,
    ) -> ActionCall {
        // The choices are evaluated outside the action, where its `LET` and so `me` do not exist.
        let variable = &self.names.roles[role].variable;
        let registers = self.program.roles[role].registers.iter();
        let mut scope = TermScope {
            registers: registers
                .map(|register| Term::atom(format!("{variable}[self].{}", register.name)))
                .collect(),
            kinds: KindsInScope {
                locals: Vec::new(),
                ..self.kinds.scope_for_rule(role, rule)
            },
            bound: vec!["self".to_string()],
            ..TermScope::default()
        };

        let (bound, set) = self.enter_quantifier(&rule.locals[..1], choices, &mut scope);
        let bound = &bound[0];
        let chosen = &scope.locals[0].text;
        ActionCall::WithParameter(format!("\\E {bound} \\in {set} : {name}(self, {chosen})"))
    }

    /// Translates the enabling conditions: no earlier rule for the same trigger applies, and the
    /// rule's own guards hold.
    fn translate_guards(
        &mut self,
        role: usize,
        rule_index: usize,
        rule: &Rule,
        scope: &mut TermScope,
    ) -> Vec<String> {
        let mut enabling = Vec::new();
        let is_restart = rule.trigger == Trigger::Restart;
        if is_restart {
            enabling.push(self.names.crashes.clone());
        }

        if self.tracks_crashes && !self.program.roles[role].outside {
            let membership = if is_restart { "\\notin" } else { "\\in" };
            enabling.push(format!("self {membership} {}", self.names.alive));
        }

        let is_same = |other: &&Rule| match (&other.trigger, &rule.trigger) {
            (Trigger::Message { message: a, .. }, Trigger::Message { message: b, .. }) => a == b,
            (a, b) => *a == Trigger::Restart && *b == Trigger::Restart,
        };

        let program = self.program;

        // An earlier rule for the same message comes first, if its guards hold.
        for other in program.roles[role]
            .rules
            .iter()
            .take(rule_index)
            .filter(is_same)
        {
            // An earlier rule without guards always wins, so this one can never apply.
            if other.guards.is_empty() {
                enabling.push("FALSE".to_string());
                continue;
            }

            let conditions: Vec<&Expr> =
                other.guards.iter().map(|guard| &guard.condition).collect();
            enabling.push(self.translate_negated_conjunction(&conditions, scope));
        }

        for guard in &rule.guards {
            let mut conjuncts = self.translate_conjuncts(&guard.condition, scope);
            // The label is a comment to the end of the line, so it goes after the last conjunct.
            if let Some(last) = conjuncts.last_mut() {
                last.push_str(&self.render_label_comment(guard.label));
            }
            enabling.extend(conjuncts);
        }
        enabling
    }

    /// Returns whether a crash resets any register of a role.
    fn has_volatile_registers(&self, role: usize) -> bool {
        self.program.roles[role]
            .registers
            .iter()
            .any(|register| !register.durable)
    }

    /// Renders the `LET` of an action. If it is used, `me` is the actor's registers, or what they
    /// hold after a crash.
    fn render_let_block(
        &self,
        role: usize,
        is_reset_by_crash: bool,
        scope: &TermScope,
        conjuncts: &[String],
    ) -> String {
        let mut texts = scope.lets.iter().map(|(_, text)| text).chain(conjuncts);

        let mut definitions = Vec::new();
        if texts.any(|text| contains_identifier(text, "me")) {
            definitions.push(format!(
                "me == {}",
                self.render_own_registers(role, is_reset_by_crash)
            ));
        }
        for (name, value) in &scope.lets {
            definitions.push(format!("{name} == {value}"));
        }

        // Nothing more can follow a comment on the same line.
        let is_short = |text: &String| !text.contains('\n') && !text.contains(r"\*");
        match definitions.as_slice() {
            [] => String::new(),
            [one] if is_short(one) => format!("    LET {one} IN\n"),
            // The indentation aligns further definitions with the first.
            definitions => format!("    LET {}\n    IN\n", definitions.join("\n        ")),
        }
    }

    /// Renders the actor's registers; right after a crash, the initial values and whatever is
    /// durable.
    fn render_own_registers(&self, role: usize, is_reset_by_crash: bool) -> String {
        let names = &self.names.roles[role];
        let current = format!("{}[self]", names.variable);
        if !is_reset_by_crash {
            return current;
        }

        let first = format!("{}(self)", names.initial);

        let mut durable = Vec::new();
        for register in &self.program.roles[role].registers {
            if register.durable {
                durable.push(ExceptClause {
                    name: register.name.clone(),
                    value: format!("{current}.{}", register.name),
                    comment: self.render_label_comment(register.label),
                });
            }
        }

        if durable.is_empty() {
            first
        } else {
            format!(
                "[{first} EXCEPT{}",
                render_except_clauses("!", &durable, 18, "]")
            )
        }
    }

    /// Renders a label as a comment at the end of its line.
    pub fn render_label_comment(&self, label: Option<LabelId>) -> String {
        match label {
            Some(label) => format!(r"  \* @{}", self.program.labels[usize::from(label)]),
            None => String::new(),
        }
    }
}

/// Returns a rule that always applies and does nothing.
fn no_op_rule(trigger: Trigger, locals: Vec<String>) -> Rule {
    Rule {
        trigger,
        locals,
        guards: Vec::new(),
        body: Vec::new(),
        looks: false,
        label: None,
        range: 0..0,
    }
}

fn render_conjunct_list(conjuncts: &[String]) -> String {
    conjuncts
        .iter()
        .map(|conjunct| format!("    /\\ {conjunct}\n"))
        .collect()
}
