//! Turns the rules of a role into TLA+ actions: when each may happen, and what it does.

use crate::effect::Around;
use crate::kinds::KindsInScope;
use crate::step::{Exception, exceptions};
use crate::term::{Term, TermScope, Terms, commas, mentions};
use protocol::program::{Expr, LabelId, MessageId, Rule, Trigger};

/// An action, or the reason why there is none.
#[derive(Clone, Debug)]
pub struct Action {
    /// The definition, below a comment that says which rule it is.
    pub text: String,
    /// The call in the next-state relation; `None` if the rule is not a step.
    pub called: Option<Called>,
}

/// The arguments with which an action is called.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Called {
    /// With the actor.
    Alone(String),
    /// With the actor and a parameter: the whole call.
    Chosen(String),
    /// With the actor and a message to it: the name of the action, and that of the message.
    With(String, String),
}

/// The name of an action, and the comment above it.
struct Title<'a> {
    /// Which rule it is, for the comment above it.
    header: &'a str,
    /// The rest of the comment.
    and: &'a str,
    /// The name of the action.
    name: String,
}

impl Terms<'_> {
    /// Translates the rules of a role, and its crashes and restarts.
    pub fn actions(&mut self, role: usize) -> Vec<Action> {
        let program = self.program;
        let rules = &program.roles[role].rules;
        let mut translated = Vec::new();

        for (index, rule) in rules.iter().enumerate() {
            if rule.trigger != Trigger::Restart && rule.begins().is_none() {
                translated.push(self.rule(role, index, rule));
            }
        }
        translated.extend(self.ignored(role));

        if !program.roles[role].outside {
            for (index, rule) in rules.iter().enumerate() {
                if rule.trigger == Trigger::Restart {
                    translated.push(self.rule(role, index, rule));
                }
            }
            translated.extend(self.crash(role));
            translated.extend(self.restart(role));
        }

        translated
    }

    fn rule(&mut self, role: usize, rule_index: usize, rule: &Rule) -> Action {
        let title = Title {
            header: &self.program.source.text[rule.range.clone()],
            and: match rule.trigger {
                Trigger::Restart if !self.is_up => " after a crash, both in one step",
                _ => "",
            },
            name: self.names.roles[role].rules[rule_index].clone(),
        };

        self.action(role, rule_index, rule, title)
    }

    /// Generates actions for arrivals that are steps although no rule applies.
    fn ignored(&mut self, role: usize) -> Vec<Action> {
        let program = self.program;
        let mut actions = Vec::new();

        for (message, message_name) in (0..).map(MessageId).zip(&program.messages) {
            let rules: Vec<&Rule> = program.roles[role].rules_for(message).collect();
            let always = |rule: &&Rule| rule.guards.is_empty() || rule.is_queued();

            let Some(first) = rules.first().filter(|rule| self.is_counted(rule)) else {
                continue;
            };
            if rules.iter().any(always) {
                continue;
            }

            let no_op = does_nothing(first.trigger.clone(), first.locals.clone());
            let title = Title {
                header: &format!("on {message_name}, if no other rule applies"),
                and: ": nothing happens",
                name: self.names.roles[role].ignores[usize::from(message.0)].clone(),
            };

            let count = program.roles[role].rules.len();
            actions.push(self.action(role, count, &no_op, title));
        }
        actions
    }

    /// Returns whether a rule is for a message whose arrival is always a step, because it is then
    /// no longer in flight.
    fn is_counted(&self, rule: &Rule) -> bool {
        let Trigger::Message { message, .. } = rule.trigger else {
            return false;
        };
        self.program.counted_messages() >> message.0 & 1 == 1
    }

    /// Generates the action for a crash, if that is a step of its own.
    fn crash(&self, role: usize) -> Option<Action> {
        if !self.is_up {
            return None;
        }

        let names = &self.names;
        let mut unchanged: Vec<&String> = names.roles.iter().map(|names| &names.holds).collect();

        let notification = match self.told_of_crash() {
            Some(notification) => format!("    /\\ {notification}\n"),
            None => {
                unchanged.push(&names.network);
                String::new()
            }
        };

        if self.program.counts_clicks() {
            unchanged.push(&names.clicks[0]);
        }

        let text = format!(
            "\\* crash\n{name}(self) ==\n    /\\ {crashes}\n    /\\ self \\in {alive}\n    \
             /\\ {alive}' = {alive} \\ {{self}}\n{notification}    /\\ UNCHANGED <<{unchanged}>>\n",
            name = names.roles[role].crash,
            crashes = names.crashes,
            alive = names.alive,
            unchanged = commas(unchanged),
        );

        let call = Some(Called::Alone(names.roles[role].crash.clone()));
        Some(Action { text, called: call })
    }

    /// Renders the conjunct that notifies all others of a crash, if they have a rule for that.
    fn told_of_crash(&self) -> Option<String> {
        let name = self.program.crash?;
        let roles = self.program.roles.iter().zip(&self.names.roles);
        let listeners: Vec<&str> = roles
            .filter(|(role, _)| role.rules_for(name).next().is_some())
            .map(|(_, names)| names.all.as_str())
            .collect();
        let all = listeners.join(" \\cup ");

        let field = &self.fields(name, 1)[0];
        let name = &self.program.messages[name];
        let message = format!("type |-> \"{name}\", from |-> a, to |-> a, {field} |-> self");
        Some(format!(
            "Send({{[{message}] : a \\in ({all}) \\ {{self}}}})"
        ))
    }

    /// Generates the action for a restart to which no rule applies.
    fn restart(&mut self, role: usize) -> Option<Action> {
        let program = self.program;
        let rules = &program.roles[role].rules;

        let mut restarts = rules.iter().filter(|rule| rule.trigger == Trigger::Restart);
        let changes = self.is_up || self.forgets(role);
        let has_rule = restarts.any(|rule| rule.guards.is_empty());
        if !changes || has_rule || program.stays_down() {
            return None;
        }

        let no_op = does_nothing(Trigger::Restart, Vec::new());
        let names = &self.names.roles[role];

        let title = if self.is_up {
            Title {
                header: "restart",
                and: "",
                name: names.restart.clone(),
            }
        } else {
            Title {
                header: "crash",
                and: " and restart, both in one step",
                name: names.crash.clone(),
            }
        };
        Some(self.action(role, rules.len(), &no_op, title))
    }

    /// Builds the action of a rule. Rules for the same event before `rule_index` take precedence.
    fn action(&mut self, role: usize, rule_index: usize, rule: &Rule, title: Title<'_>) -> Action {
        let Title { header, and, name } = title;
        let mut effect = self.beginning(role, rule);
        let mut conjuncts = self.guards(role, rule_index, rule, &mut effect.scope);
        self.block(&rule.body, Around::default(), &mut effect);

        let is_restart = rule.trigger == Trigger::Restart;
        let is_reset = is_restart && self.forgets(role);
        let comes_up = is_restart && self.is_up;
        let has_effect = !effect.set.is_empty() || !effect.sends.is_empty();
        let is_counted = self.is_counted(rule);

        if !has_effect && !is_reset && !comes_up && !is_counted {
            let text = format!("\\* {header}: no step, as it changes nothing and sends nothing.\n");
            return Action { text, called: None };
        }

        conjuncts.extend(self.change(role, &effect, is_reset));
        if comes_up {
            let alive = &self.names.alive;
            conjuncts.push(format!("{alive}' = {alive} \\cup {{self}}"));
        }

        let (call, parameters) = match &rule.trigger {
            Trigger::Message { message, .. } => {
                if !is_counted {
                    conjuncts.extend(self.is_a_step(role, &effect));
                }
                let message = self.program.messages[*message].clone();
                (Called::With(name.clone(), message), "self, m".to_string())
            }

            _ => match rule.choices() {
                Some(choices) => {
                    let call = self.with_each(role, rule, choices, &name);
                    (call, format!("self, {}", effect.scope.locals[0].text))
                }
                None => (Called::Alone(name.clone()), "self".to_string()),
            },
        };

        if self.program.counts_clicks() && rule.is_by_hand() {
            conjuncts.push("Click".to_string());
        }
        conjuncts.extend(self.network(rule, &effect));
        conjuncts.extend(self.unchanged(role, rule, &effect, is_reset));

        let lets = self.let_in(role, is_reset, &effect.scope, &conjuncts);
        let conjuncts = list(&conjuncts);
        Action {
            text: format!("\\* {header}{and}\n{name}({parameters}) ==\n{lets}{conjuncts}"),
            called: Some(call),
        }
    }

    /// Builds the call of an action for each parameter that may be chosen.
    fn with_each(&mut self, role: usize, rule: &Rule, choices: &Expr, name: &str) -> Called {
        let variable = &self.names.roles[role].holds;
        let registers = self.program.roles[role].registers.iter();
        let mut scope = TermScope {
            registers: registers
                .map(|register| Term::whole(format!("{variable}[self].{}", register.name)))
                .collect(),
            kinds: KindsInScope {
                locals: Vec::new(),
                ..self.kinds.in_scope(role, rule)
            },
            bound: vec!["self".to_string()],
            ..TermScope::default()
        };

        let (bound, set) = self.quantify(&rule.locals[..1], choices, &mut scope);
        let bound = &bound[0];
        let chosen = &scope.locals[0].text;
        Called::Chosen(format!("\\E {bound} \\in {set} : {name}(self, {chosen})"))
    }

    /// Translates the enabling conditions: no earlier rule for the same trigger applies, and the
    /// rule's own guards hold.
    fn guards(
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

        if self.is_up && !self.program.roles[role].outside {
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
            if other.guards.is_empty() {
                enabling.push("FALSE".to_string());
                continue;
            }

            let conditions: Vec<&Expr> =
                other.guards.iter().map(|guard| &guard.condition).collect();
            enabling.push(self.negation(&conditions, scope));
        }

        for guard in &rule.guards {
            let mut conjuncts = self.conjuncts(&guard.condition, scope);
            if let Some(last) = conjuncts.last_mut() {
                last.push_str(&self.comment(guard.label));
            }
            enabling.extend(conjuncts);
        }
        enabling
    }

    /// Returns whether a crash resets any register of a role.
    fn forgets(&self, role: usize) -> bool {
        self.program.roles[role]
            .registers
            .iter()
            .any(|register| !register.durable)
    }

    /// Renders the `LET` of an action. If it is used, `me` is the actor's registers, or what they
    /// hold after a crash.
    fn let_in(
        &self,
        role: usize,
        is_reset: bool,
        scope: &TermScope,
        conjuncts: &[String],
    ) -> String {
        let mut texts = scope.lets.iter().map(|(_, text)| text).chain(conjuncts);

        let mut definitions = Vec::new();
        if texts.any(|text| mentions(text, "me")) {
            definitions.push(format!("me == {}", self.me(role, is_reset)));
        }
        for (name, value) in &scope.lets {
            definitions.push(format!("{name} == {value}"));
        }

        // Nothing more can follow a comment on the same line.
        let is_short = |text: &String| !text.contains('\n') && !text.contains(r"\*");
        match definitions.as_slice() {
            [] => String::new(),
            [one] if is_short(one) => format!("    LET {one} IN\n"),
            definitions => format!("    LET {}\n    IN\n", definitions.join("\n        ")),
        }
    }

    /// Renders the actor's registers; right after a crash, the initial values and whatever is
    /// durable.
    fn me(&self, role: usize, is_reset: bool) -> String {
        let names = &self.names.roles[role];
        let current = format!("{}[self]", names.holds);
        if !is_reset {
            return current;
        }

        let first = format!("{}(self)", names.first);

        let mut durable = Vec::new();
        for register in &self.program.roles[role].registers {
            if register.durable {
                durable.push(Exception {
                    name: register.name.clone(),
                    value: format!("{current}.{}", register.name),
                    comment: self.comment(register.label),
                });
            }
        }

        if durable.is_empty() {
            first
        } else {
            format!("[{first} EXCEPT{}", exceptions("!", &durable, 18, "]"))
        }
    }

    /// Renders a label as a comment at the end of its line.
    pub fn comment(&self, label: Option<LabelId>) -> String {
        match label {
            Some(label) => format!(r"  \* @{}", self.program.labels[usize::from(label)]),
            None => String::new(),
        }
    }
}

/// Returns a rule that always applies and does nothing.
fn does_nothing(trigger: Trigger, locals: Vec<String>) -> Rule {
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

fn list(conjuncts: &[String]) -> String {
    conjuncts
        .iter()
        .map(|conjunct| format!("    /\\ {conjunct}\n"))
        .collect()
}
