//! Generates a random protocol, cast and set of faults from a case number, deterministically.
//!
//! The protocols are meaningless and small, and favour the features that reductions deal with:
//! fences (`when p0 > r0`), answers that only count for one serial, registers that are written
//! once, roles of several actors, actors in registers, claims of every form.

use simulation::rng::SeededRng;
use std::fmt::{self, Display, Formatter, Write};

/// A protocol as text, with the settings for its search.
#[derive(Clone)]
pub struct GeneratedCase {
    pub rules: String,
    /// The claims, of one or two lines each.
    pub claims: Vec<String>,
    pub cast: Vec<u8>,
    /// Whether actors act by themselves.
    pub auto: bool,
    pub crashes: bool,
    pub restarts: bool,
    pub duplicates: bool,
    pub losses: bool,
    /// The actors that are down at the start.
    pub crashed_at_start: Vec<u8>,
    /// Random numbers that select the steps taken before the search starts.
    pub warm_up_choices: Vec<u32>,
    /// Whether messages in flight at the start have arrived already and wait for their receivers to
    /// act.
    pub starts_with_messages_queued: bool,
    /// The labels of the lines that are left out.
    pub without: Vec<String>,
}

impl Display for GeneratedCase {
    fn fmt(&self, to: &mut Formatter<'_>) -> fmt::Result {
        let GeneratedCase {
            cast,
            auto,
            crashes,
            restarts,
            duplicates,
            losses,
            ..
        } = self;
        writeln!(
            to,
            "cast {cast:?}, auto {auto}, crashes {crashes}, restarts {restarts},"
        )?;
        writeln!(to, "duplicates {duplicates}, losses {losses},")?;
        let GeneratedCase {
            crashed_at_start: dead,
            warm_up_choices: before,
            starts_with_messages_queued: arrived,
            without,
            ..
        } = self;
        writeln!(
            to,
            "dead {dead:?}, before {before:?}, arrived {arrived}, without {without:?}"
        )?;
        write!(to, "{}", self.protocol_source())
    }
}

/// The type of a register or of a value in a message.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Number,
    /// A number that is `none` at first.
    Maybe,
    Word,
    Actor,
    Set,
    Numbers,
    Actors,
    /// A table with a number for each actor of the register's role.
    Table,
}

use Kind::{Actor, Actors, Maybe, Number, Numbers, Set, Table, Word};

const ROLES: [&str; 3] = ["node", "store", "user"];

struct RoleDraft {
    name: &'static str,
    registers: Vec<(String, Kind)>,
    declarations: String,
    rules: String,
    /// The number of flag registers (`f0`, `f1`, …), each of which lets a rule run only once.
    n_flags: usize,
    by_hand: bool,
    outside: bool,
}

struct MessageType {
    name: String,
    receiver_role: usize,
    payload: Vec<Kind>,
    queued: bool,
}

/// The context of a rule: its role, and the message that it handles, if any.
#[derive(Clone, Copy)]
struct RuleScope<'m> {
    role: usize,
    message: Option<&'m MessageType>,
}

struct Generator {
    case_number: u32,
    rng: SeededRng,
    cast: Vec<u8>,
    roles: Vec<RoleDraft>,
    labels: Vec<String>,
    step_invariants: Vec<String>,
    /// Claims that registers never hold values that are later reset.
    reset_invariants: Vec<String>,
    /// The name and the payload of each message.
    message_signatures: Vec<(String, Vec<Kind>)>,
    /// Whether a claim refers to messages in flight.
    observes_messages: bool,
    crashes: bool,
    /// Whether the case may use rarely needed features. Most cases may not, so that adding such a
    /// feature does not change them.
    allows_rare_features: bool,
}

/// Generates the case with this number.
pub fn generate_case(case_number: u32) -> GeneratedCase {
    let mut rng = SeededRng::new([case_number, 0, 0, 9]);
    let n_roles = [1, 2, 2, 3][rng.next_below(4) as usize];
    let mut cast: Vec<u8> = (0..n_roles).map(|_| 1).collect();
    // At most four actors in total, so that the naive explorer can finish.
    for _ in 0..[1, 2, 2, 3][rng.next_below(4) as usize].min(4 - n_roles) {
        cast[rng.next_below(n_roles as u32) as usize] += 1;
    }
    let crashes = rng.next_below(100) < 40;
    let mut generator = Generator {
        case_number,
        rng,
        cast,
        roles: Vec::new(),
        labels: Vec::new(),
        step_invariants: Vec::new(),
        reset_invariants: Vec::new(),
        message_signatures: Vec::new(),
        observes_messages: false,
        crashes,
        allows_rare_features: case_number % 4 == 3,
    };
    let (rules, claims) = generator.generate_rules_and_claims(n_roles);
    generator.finish_case(rules, claims)
}

impl GeneratedCase {
    /// Returns the source of the protocol.
    pub fn protocol_source(&self) -> String {
        format!("{}{}", self.rules, self.claims.concat())
    }
}

impl Generator {
    /// Returns `true` with a probability of `percent`.
    fn random_bool(&mut self, percent: u32) -> bool {
        self.rng.next_below(100) < percent
    }

    /// Like `random_bool`, but always `false`, without drawing a number, unless rare features are
    /// allowed.
    fn random_bool_if_rare(&mut self, percent: u32) -> bool {
        self.allows_rare_features && self.random_bool(percent)
    }

    fn pick<T: Clone>(&mut self, options: &[T]) -> T {
        options[self
            .rng
            .next_below(u32::try_from(options.len()).expect("few")) as usize]
            .clone()
    }

    /// Completes the case with random faults, a start state, and lines to omit.
    fn finish_case(mut self, rules: String, claims: Vec<String>) -> GeneratedCase {
        let n_actors = u32::from(self.cast.iter().sum::<u8>());
        let keeps_order = self.random_bool(25);
        let duplicates = !keeps_order && self.random_bool(15) && !self.observes_messages;
        let mut dead = Vec::new();
        if self.random_bool(25) {
            for _ in 0..1 + self.rng.next_below(2) {
                dead.push(self.rng.next_below(n_actors) as u8);
            }
        }
        let restarts = self.random_bool(if self.crashes { 70 } else { 35 });
        let before = match self.random_bool(20) {
            true => (0..1 + self.rng.next_below(6))
                .map(|_| self.rng.next_below(1_000))
                .collect(),
            false => Vec::new(),
        };
        let omits_lines = self.random_bool(35);
        let without = match omits_lines {
            true => self
                .labels
                .clone()
                .into_iter()
                .filter(|_| self.random_bool(30))
                .collect(),
            false => Vec::new(),
        };
        let rules = if keeps_order {
            format!("channels keep order\n{rules}")
        } else {
            rules
        };
        GeneratedCase {
            rules,
            claims,
            auto: self.random_bool(35),
            crashes: self.crashes,
            restarts,
            losses: self.random_bool(45),
            duplicates,
            crashed_at_start: dead,
            starts_with_messages_queued: self.random_bool(60),
            warm_up_choices: before,
            without,
            cast: self.cast,
        }
    }

    fn generate_rules_and_claims(&mut self, n_roles: usize) -> (String, Vec<String>) {
        for name in &ROLES[..n_roles] {
            let role = self.generate_role(name);
            self.roles.push(role);
        }
        let n_messages = 1 + self.rng.next_below(3) as usize;
        let messages: Vec<MessageType> = (0..n_messages)
            .map(|index| self.generate_message_type(index))
            .collect();
        self.message_signatures = messages
            .iter()
            .map(|it| (it.name.clone(), it.payload.clone()))
            .collect();
        self.add_actions(&messages);
        for index in 0..n_messages {
            self.add_message_handlers(index, &messages);
        }
        for role in 0..n_roles {
            if self.random_bool(45) {
                self.add_reset_action(role);
            }
            if self.random_bool(if self.crashes { 45 } else { 20 }) {
                let body = self.random_updates(
                    RuleScope {
                        role,
                        message: None,
                    },
                    2,
                );
                let restart = format!("\n    on restart\n{}", self.generate_rule_body(body, role));
                self.roles[role].rules.push_str(&restart);
            }
        }
        self.add_rules_about_others(&messages);
        self.ensure_busy_is_assigned();
        let mut text = "limit top = 2\n\n".to_string();
        for role in &self.roles {
            let RoleDraft {
                name,
                declarations: firsts,
                rules,
                ..
            } = role;
            let outside = if role.outside { " outside" } else { "" };
            writeln!(text, "role {name}{outside}\n{firsts}{rules}").expect("a text grows");
        }
        let claims = self.generate_claims();
        (text, claims)
    }

    /// A word that is never assigned is a compile error, so this adds an action that assigns `busy`
    /// if no rule does.
    fn ensure_busy_is_assigned(&mut self) {
        let assigns_busy = |line: &str| {
            let first = line.trim().split(" if ").next().unwrap_or_default();
            first.starts_with('r') && first.contains(" = busy")
        };
        if self
            .roles
            .iter()
            .any(|role| role.rules.lines().any(assigns_busy))
        {
            return;
        }
        for role in &mut self.roles {
            let Some((word, _)) = role.registers.iter().find(|(_, kind)| *kind == Word) else {
                continue;
            };
            let trigger = if role.by_hand { " by hand" } else { "" };
            write!(
                role.rules,
                "\n    action work{trigger}\n        when {word} = idle\n        {word} = busy\n"
            )
            .expect("a text grows");
            return;
        }
    }

    fn generate_role(&mut self, name: &'static str) -> RoleDraft {
        let mut role = RoleDraft {
            name,
            registers: Vec::new(),
            declarations: String::new(),
            rules: String::new(),
            n_flags: 0,
            by_hand: self.random_bool(30),
            outside: false,
        };
        role.outside = self.random_bool(if role.by_hand { 60 } else { 10 });
        for index in 0..1 + self.rng.next_below(3) {
            let kind = self.pick(&[
                Number, Number, Number, Maybe, Maybe, Actor, Set, Numbers, Actors, Word, Table,
            ]);
            let initial_value = match kind {
                Number => self.pick(&["0", "0", "0", "1", "1", "-1", "-1", "number(self)"]),
                Maybe | Actor => "none",
                Word => "idle or busy",
                Set => "{}",
                Numbers | Actors => "[]",
                Table => self.pick(&["0", "0", "1"]),
            };
            let has_choice = matches!(kind, Number | Word) && self.random_bool_if_rare(30);
            let initial_value = match has_choice {
                true if kind == Word => "any of idle or busy",
                true => self.pick(&["any of 0 to 1", "any of 1 or 0 or number(self)"]),
                false => initial_value,
            };
            let index_suffix = if kind == Table {
                format!("[{name}]")
            } else {
                String::new()
            };
            let durable = self.random_bool(if self.crashes { 60 } else { 20 });
            let durable = if durable && !has_choice {
                " durable"
            } else {
                ""
            };
            let label = if durable.is_empty() {
                String::new()
            } else {
                self.maybe_new_label(20)
            };
            writeln!(
                role.declarations,
                "    r{index}{index_suffix} = {initial_value}{durable}{label}"
            )
            .expect("a text grows");
            role.registers.push((format!("r{index}"), kind));
            let field = format!("{name}.r{index}");
            match kind {
                Number if self.random_bool(60) => self
                    .step_invariants
                    .push(format!("never decreases {field}")),
                Maybe | Actor if self.random_bool(60) => {
                    self.step_invariants.push(format!("never changes {field}"));
                }
                Word if self.random_bool(10) => {
                    self.step_invariants.push(format!("never changes {field}"));
                }
                _ => {}
            }
        }
        role
    }

    /// Returns a new ` @label` with a probability of `percent`, and otherwise an empty string.
    fn maybe_new_label(&mut self, percent: u32) -> String {
        if !self.random_bool(percent) {
            return String::new();
        }
        let label = format!("l{}", self.labels.len());
        self.labels.push(label.clone());
        format!(" @{label}")
    }

    fn generate_message_type(&mut self, index: usize) -> MessageType {
        let to = self
            .rng
            .next_below(u32::try_from(self.roles.len()).expect("few")) as usize;
        let carries = (0..self.pick(&[0, 1, 1, 1, 2]))
            .map(|_| self.pick(&[Number, Number, Number, Actor, Set]))
            .collect();
        MessageType {
            name: format!("m{index}"),
            receiver_role: to,
            payload: carries,
            queued: self.random_bool(25),
        }
    }

    /// Adds a rule that resets a register, immediately or some time later.
    fn add_reset_action(&mut self, role: usize) {
        let mut registers = self.roles[role].registers.clone();
        if let Some(number) = registers.iter().find(|(_, kind)| *kind == Number).cloned() {
            registers.extend([number.clone(), number]);
        }
        let (register, kind) = self.pick(&registers);
        let (guard, statement) = match kind {
            Number => {
                let (more, less) = self.pick(&[(1, 0), (1, 0), (1, 1), (0, 0), (0, -1)]);
                (
                    format!("{register} > {more}"),
                    format!("{register} = {less}"),
                )
            }
            Maybe | Actor => (format!("{register} != none"), format!("{register} = none")),
            Word | Table => return,
            Set => (
                format!("count({register}) > 1"),
                format!("{register} = {{}}"),
            ),
            Numbers | Actors => (
                format!("count({register}) > 1"),
                format!("drop first of {register}"),
            ),
        };
        let name = self.roles[role].name;
        if self.random_bool(70) {
            self.step_invariants
                .retain(|never| !never.ends_with(&format!(" {name}.{register}")));
        }
        if self.random_bool(25) {
            self.reset_invariants.push(format!(
                "all a in {name}s: not ({})",
                guard.replace(&register, &format!("a.{register}"))
            ));
        }
        let trigger = match self.roles[role].by_hand {
            true => " by hand",
            false => self.pick(&["", "", " after 100 to 200"]),
        };
        let label = self.maybe_new_label(10);
        let rule = format!(
            "\n    action tidy{trigger}\n        when {guard}\n        {statement}{label}\n"
        );
        self.roles[role].rules.push_str(&rule);
    }

    /// Adds one or two actions. The first sends the first message, which gets the protocol going.
    fn add_actions(&mut self, messages: &[MessageType]) {
        let n_roles = self.roles.len();
        for action_index in 0..1 + self.rng.next_below(2) as usize {
            let role = self.rng.next_below(u32::try_from(n_roles).expect("few")) as usize;
            let flag = format!("f{}", self.roles[role].n_flags);
            self.roles[role].n_flags += 1;
            let trigger = match self.roles[role].by_hand {
                true => " by hand",
                false => self.pick(&["", "", " after 100 to 200"]),
            };
            let scope = RuleScope {
                role,
                message: None,
            };
            let mut body = Vec::new();
            let counters = self.variables_of_types(scope, &[Number]);
            let guard = match self.rng.next_below(20) {
                0..9 if !counters.is_empty() => {
                    let counter = self.pick(&counters);
                    body.push(format!("{counter} = {counter} + 1"));
                    format!("{counter} < top")
                }
                0..17 => {
                    let is_durable =
                        !self.roles[role].outside && self.crashes && self.random_bool(80);
                    let durable = if is_durable { " durable" } else { "" };
                    let first = format!("    {flag} = no or yes{durable}\n");
                    self.roles[role].declarations.push_str(&first);
                    body.push(format!("{flag} = yes"));
                    format!("{flag} = no")
                }
                _ => self.random_condition(scope),
            };
            let mut text = format!("\n    action a{action_index}{trigger}\n        when {guard}\n");
            if self.random_bool(30) {
                let (guard, label) = (self.random_condition(scope), self.maybe_new_label(30));
                writeln!(text, "        when {guard}{label}").expect("a text grows");
            }
            body.extend(self.random_updates(scope, 2));
            for (message_index, message) in messages.iter().enumerate() {
                if action_index == 0 && (message_index == 0 || self.random_bool(35)) {
                    body.push(self.random_send_statement(message, scope));
                }
            }
            text.push_str(&self.generate_rule_body(body, role));
            self.roles[role].rules.push_str(&text);
        }
    }

    /// Sometimes adds rules that involve other actors: an action with a parameter, a crash handler,
    /// a lie, or a read of their registers. It uses a separate random stream, so that the rest of
    /// the protocol does not depend on it.
    fn add_rules_about_others(&mut self, messages: &[MessageType]) {
        let saved_rng =
            std::mem::replace(&mut self.rng, SeededRng::new([self.case_number, 0, 0, 10]));
        let role = self
            .rng
            .next_below(u32::try_from(self.roles.len()).expect("few")) as usize;
        let name = self.roles[role].name;
        if self.random_bool(25) {
            let domain = match self.rng.next_below(5) {
                0 => "0 to 1".to_string(),
                1 => "number(self) to top".to_string(),
                2 => self.random_set_expr(RuleScope {
                    role,
                    message: None,
                }),
                3 => format!("{name}s"),
                _ => "others".to_string(),
            };
            let trigger = self.pick(&["by hand", "after 100 to 200"]);
            let own = if domain.contains(" to ") {
                "number(self)"
            } else {
                "self"
            };
            self.add_rule_with_parameter(
                role,
                &format!("action pick(q in {domain}) {trigger}"),
                own,
                messages,
            );
        }
        if self.random_bool(if self.crashes { 35 } else { 5 }) {
            self.add_rule_with_parameter(role, "on crash of q", "self", messages);
        }
        let mut lies = messages
            .iter()
            .filter(|it| it.payload.first() == Some(&Number));
        if let (Some(message), true) = (lies.next(), self.random_bool_if_rare(20)) {
            self.add_lie_action(role, message);
        }
        if self.random_bool_if_rare(40) {
            self.add_peek_action(role);
        }
        self.rng = saved_rng;
    }

    /// Adds an action that reads the registers of other actors.
    fn add_peek_action(&mut self, role: usize) {
        let registers = self.roles[role].registers.clone();
        let Some((register, _)) = registers.iter().find(|(_, kind)| *kind == Number) else {
            return;
        };
        let (trigger, operator) = (
            self.pick(&["by hand", "after 100 to 200"]),
            self.pick(&["<", "!=", "="]),
        );
        let neighbour = self.pick(&["previous(self)", "next(self)"]);
        let guard = match self.random_bool(50) {
            true => format!("{neighbour}.{register} {operator} {register}"),
            false => format!("some g in others: g.{register} {operator} {register}"),
        };
        let value = match self.random_bool(50) {
            true => format!("{neighbour}.{register}"),
            false => format!("sum(g in others: g.{register}) mod 3"),
        };
        let RoleDraft {
            declarations: firsts,
            rules,
            n_flags: flags,
            ..
        } = &mut self.roles[role];
        firsts.push_str(&format!("    f{flags} = no or yes\n"));
        rules.push_str(&format!(
            "\n    action peek {trigger}\n        when f{flags} = no\n        when {guard}\n        \
             f{flags} = yes\n        {register} = {value}\n"
        ));
        *flags += 1;
    }

    /// Adds an action that may send a different number to each receiver.
    fn add_lie_action(&mut self, role: usize, message: &MessageType) {
        let guard = self.random_condition(RuleScope {
            role,
            message: None,
        });
        let rest = message.payload[1..].iter().map(|kind| match kind {
            Actor => ", self",
            Set => ", {}",
            _ => ", 1",
        });
        let (name, rest, to) = (
            &message.name,
            rest.collect::<String>(),
            self.roles[message.receiver_role].name,
        );
        let RoleDraft {
            declarations: firsts,
            rules,
            n_flags: flags,
            ..
        } = &mut self.roles[role];
        firsts.push_str(&format!("    f{flags} = no or yes\n"));
        rules.push_str(&format!(
            "\n    action lie by hand\n        when f{flags} = no\n        when {guard}\n        \
             f{flags} = yes\n        send {name}(any of 0 to 1{rest}) to {to}s\n"
        ));
        *flags += 1;
    }

    /// Adds a rule with the parameter `q` that runs once. It generates an ordinary rule, and
    /// substitutes `q` for the expression `replaced`.
    fn add_rule_with_parameter(
        &mut self,
        role: usize,
        head: &str,
        replaced: &str,
        messages: &[MessageType],
    ) {
        let scope = RuleScope {
            role,
            message: None,
        };
        let flag = format!("f{}", self.roles[role].n_flags);
        self.roles[role].n_flags += 1;
        let mut body = vec![format!("{flag} = yes")];
        body.extend(self.random_updates(scope, 3));
        let message_index =
            self.rng
                .next_below(u32::try_from(messages.len()).expect("few")) as usize;
        body.push(self.random_send_statement(&messages[message_index], scope));
        let guard = self.random_condition(scope).replace(replaced, "q");
        let body = self.generate_rule_body(body, role).replace(replaced, "q");
        let RoleDraft {
            declarations: firsts,
            rules,
            ..
        } = &mut self.roles[role];
        firsts.push_str(&format!("    {flag} = no or yes\n"));
        let guards = format!("        when {flag} = no\n        when {guard}\n");
        rules.push_str(&format!("\n    {head}\n{guards}{body}"));
    }

    /// Adds the handlers for a message. They mostly send messages with higher indices, so that most
    /// runs end.
    fn add_message_handlers(&mut self, message_index: usize, messages: &[MessageType]) {
        let message = &messages[message_index];
        let scope = RuleScope {
            role: message.receiver_role,
            message: Some(message),
        };
        let mut params: Vec<String> = (0..message.payload.len())
            .map(|index| format!("p{index}"))
            .collect();
        params.truncate(message.payload.len());
        let queued = if message.queued { ", queued" } else { "" };
        let head = format!(
            "\n    on {}({}) from s{queued}",
            message.name,
            params.join(", ")
        );
        let n_rules = self.pick(&[1, 1, 2, 2]);
        for rule in 0..n_rules {
            let (mut guards, mut body) = (Vec::new(), Vec::new());
            if self.random_bool(75) {
                self.add_typical_pattern(scope, &mut guards, &mut body);
            }
            if self.random_bool(25) || (guards.is_empty() && rule + 1 < n_rules) {
                guards.push(self.random_condition(scope));
            }
            if rule == 0 || self.random_bool(35) {
                body.extend(self.random_updates(scope, 2));
            }
            for (index, other) in messages.iter().enumerate() {
                let must_send = rule == 0 && index == message_index + 1;
                if must_send || self.random_bool(if index > message_index { 30 } else { 4 }) {
                    body.push(self.random_send_statement(other, scope));
                }
            }
            let mut text = format!("{head}{}\n", self.maybe_new_label(10));
            for guard in guards {
                let label = self.maybe_new_label(25);
                writeln!(text, "        when {guard}{label}").expect("a text grows");
            }
            text.push_str(&self.generate_rule_body(body, message.receiver_role));
            self.roles[message.receiver_role].rules.push_str(&text);
        }
    }

    /// Adds a typical rule: a fence, an answer to one serial number, or a value that is written
    /// only once.
    fn add_typical_pattern(
        &mut self,
        scope: RuleScope<'_>,
        guards: &mut Vec<String>,
        body: &mut Vec<String>,
    ) {
        let message = scope.message.expect("it is a rule for one");
        let number = message.payload.iter().position(|kind| *kind == Number);
        let registers = self.roles[scope.role].registers.clone();
        let numbers: Vec<(String, Kind)> = registers
            .iter()
            .filter(|(_, kind)| *kind == Number)
            .cloned()
            .collect();
        let is_fence = number.is_some() && !numbers.is_empty() && self.random_bool(75);
        let (register, kind) = self.pick(if is_fence { &numbers } else { &registers });
        // Make the result visible in another register too.
        if is_fence && self.random_bool(40) {
            let (other, kind) = self.pick(&registers);
            let noted = if kind == Set {
                format!("add s to {other}")
            } else {
                self.random_update(&other, kind, scope)
            };
            body.extend((other != register).then_some(noted));
        }
        match (kind, number) {
            (Number, Some(index)) => {
                let operator = self.pick(&[">", ">", ">=", "="]);
                guards.push(match self.random_bool(70) {
                    true => format!("p{index} {operator} {register}"),
                    false => format!("{register} {} p{index}", operator.replace('>', "<")),
                });
                if self.random_bool(80) {
                    body.push(format!("{register} = p{index}"));
                }
            }
            (Maybe | Actor, _) => {
                guards.push(format!("{register} = none"));
                let value = if kind == Actor {
                    self.random_actor_expr(scope)
                } else {
                    self.random_number_expr(scope)
                };
                body.push(format!("{register} = {value}"));
            }
            (Set, _) => {
                let many = self.pick(&["majority", "count"]);
                let role = self.random_role_name();
                guards.push(format!("count({register}) < {many}({role}s)"));
                body.push(format!("add s to {register}"));
            }
            _ => {}
        }
    }

    /// Formats the statements of a rule, wraps some of them in an `if`, and perhaps adds a `say`.
    fn generate_rule_body(&mut self, lines: Vec<String>, role: usize) -> String {
        let mut text = String::new();
        for line in lines {
            let label = self.maybe_new_label(15);
            // Lines that keep a rule from running again stay outside an `if`.
            let is_unconditional = line.starts_with('f')
                || line.contains('\n')
                || line.ends_with("+ 1")
                || line.starts_with("send");
            if self.random_bool(20) && !is_unconditional {
                let scope = RuleScope {
                    role,
                    message: None,
                };
                let (condition, if_label) =
                    (self.random_condition(scope), self.maybe_new_label(10));
                write!(
                    text,
                    "        if {condition}{if_label}\n            {line}{label}\n"
                )
                .expect("a text grows");
                if self.random_bool(30) {
                    text.push_str("        else\n            say \"No.\"\n");
                }
            } else {
                writeln!(text, "        {line}{label}").expect("a text grows");
            }
        }
        if text.is_empty() || self.random_bool(30) {
            let said = self.random_sentence(role);
            writeln!(text, "        say \"{said}\"").expect("a text grows");
        }
        text
    }

    /// Returns the text of a `say`. Some texts can cause a runtime error, which reductions must not
    /// hide.
    fn random_sentence(&mut self, role: usize) -> String {
        let registers = self.roles[role].registers.clone();
        let (register, kind) = self.pick(&registers);
        match kind {
            Number if self.random_bool(12) => format!("It is {{10 / {register}}}."),
            Number if self.random_bool(6) => "It is {6 / (2 - number(self))}.".to_string(),
            Numbers | Actors if self.random_bool(20) => format!("First {{first({register})}}."),
            Actor if self.random_bool(8) => format!("It is {{number({register})}}."),
            _ => format!("{{self}} holds {{{register}}}."),
        }
    }

    fn random_updates(&mut self, scope: RuleScope<'_>, count_max: u32) -> Vec<String> {
        let registers = self.roles[scope.role].registers.clone();
        (0..self.rng.next_below(count_max + 1))
            .map(|_| {
                let (register, kind) = self.pick(&registers);
                self.random_update(&register, kind, scope)
            })
            .collect()
    }

    fn random_update(&mut self, register: &str, kind: Kind, scope: RuleScope<'_>) -> String {
        match kind {
            Number => match self.random_bool(45) {
                true => format!(
                    "{register} = max({register}, {})",
                    self.random_number_expr(scope)
                ),
                false => format!("{register} = {}", self.random_number_expr(scope)),
            },
            Maybe => format!("{register} = {}", self.random_number_expr(scope)),
            Word if self.random_bool(20) => {
                format!(
                    "{register} = idle if {} else busy",
                    self.random_condition(scope)
                )
            }
            Word => format!("{register} = {}", self.pick(&["idle", "busy"])),
            Actor => format!("{register} = {}", self.random_actor_expr(scope)),
            Table => match self.rng.next_below(4) {
                0 => format!("{register}[self] = {}", self.random_number_expr(scope)),
                1 => format!(
                    "{register}[{}] = {}",
                    self.random_actor_expr(scope),
                    self.rng.next_below(3)
                ),
                2 => format!(
                    "for d in {}\n            {register}[d] = max({register}[d], {})",
                    self.random_set_expr(scope),
                    self.rng.next_below(3)
                ),
                _ => format!(
                    "for d in {}\n            if d != self\n                {register}[d] = {}",
                    self.random_set_expr(scope),
                    self.rng.next_below(3)
                ),
            },
            // Here, the order and the identity of the actors matter.
            Actors if self.random_bool(10) => {
                format!(
                    "for d in {}\n            append d to {register}",
                    self.random_set_expr(scope)
                )
            }
            Set if self.random_bool(15) => {
                format!(
                    "for d in {}\n            add d to {register}",
                    self.random_set_expr(scope)
                )
            }
            Set if self.random_bool(10) => {
                format!(
                    "{register} = {{d in {}: d != self}} + {}",
                    self.random_set_expr(scope),
                    self.random_actor_expr(scope)
                )
            }
            Set if self.random_bool(10) => {
                format!("remove {} from {register}", self.random_actor_expr(scope))
            }
            Set => match self.random_bool(80) {
                true => format!("add {} to {register}", self.random_actor_expr(scope)),
                false => format!("{register} = {}", self.random_set_expr(scope)),
            },
            Numbers | Actors if self.random_bool(6) => format!("drop first of {register}"),
            Numbers | Actors if self.random_bool(12) => {
                format!("cut {register} to {}", self.rng.next_below(3))
            }
            Numbers => format!("append {} to {register}", self.random_number_expr(scope)),
            Actors => format!("append {} to {register}", self.random_actor_expr(scope)),
        }
    }

    fn random_send_statement(&mut self, message: &MessageType, scope: RuleScope<'_>) -> String {
        let values: Vec<String> = message
            .payload
            .iter()
            .map(|kind| match kind {
                Actor => self.random_actor_expr(scope),
                Set => self.random_set_expr(scope),
                _ => {
                    let known = self.variables_of_types(scope, &[Number]);
                    if known.is_empty() || self.random_bool(40) {
                        self.random_number_expr(scope)
                    } else {
                        self.pick(&known)
                    }
                }
            })
            .collect();
        let role = self.roles[message.receiver_role].name;
        let to = match self.rng.next_below(10) {
            0..4 => format!("{role}s"),
            4 if self.random_bool(40) => self.random_numbered_actor(message.receiver_role),
            _ if scope.message.is_some() && self.random_bool(70) => "s".to_string(),
            5 => self.random_set_expr(RuleScope {
                message: None,
                ..scope
            }),
            6 => self.random_actor_expr(scope),
            _ => format!("{role}s"),
        };
        // Do not send a message to an individual actor of a role that has no rule for it.
        let is_other = ROLES
            .iter()
            .any(|other| *other != role && to.starts_with(other));
        let to = if is_other { format!("{role}s") } else { to };
        format!("send {}({}) to {to}", message.name, values.join(", "))
    }

    fn random_role_name(&mut self) -> &'static str {
        let index = self
            .rng
            .next_below(u32::try_from(self.roles.len()).expect("few")) as usize;
        self.roles[index].name
    }

    /// Returns the names of the registers and message parameters that have one of these types.
    fn variables_of_types(&self, scope: RuleScope<'_>, kinds: &[Kind]) -> Vec<String> {
        let registers = self.roles[scope.role].registers.iter();
        let registers = registers
            .filter(|(_, kind)| kinds.contains(kind))
            .map(|(it, _)| it.clone());
        let carried = scope
            .message
            .map_or(&[][..], |message| &message.payload[..]);
        let carried = carried
            .iter()
            .enumerate()
            .filter(|(_, kind)| kinds.contains(kind));
        registers
            .chain(carried.map(|(index, _)| format!("p{index}")))
            .collect()
    }

    fn random_number_expr(&mut self, scope: RuleScope<'_>) -> String {
        let known = self.variables_of_types(scope, &[Number]);
        let optionals = self.variables_of_types(scope, &[Maybe]);
        let sets = self.variables_of_types(scope, &[Set, Numbers, Actors]);
        let lists = self.variables_of_types(scope, &[Numbers]);
        match self.rng.next_below(20) {
            0..7 if !known.is_empty() => self.pick(&known),
            7 if !known.is_empty() => format!("{} + 1", self.pick(&known)),
            8 if !optionals.is_empty() => self.pick(&optionals),
            9 if !sets.is_empty() => format!("count({})", self.pick(&sets)),
            10 if scope.message.is_some() && self.random_bool(50) => "number(s)".to_string(),
            18 | 19 if !self.variables_of_types(scope, &[Table]).is_empty() => {
                let tables = self.variables_of_types(scope, &[Table]);
                let (table, role) = (self.pick(&tables), self.roles[scope.role].name);
                match self.random_bool(60) {
                    true => format!("sum(d in {role}s: {table}[d])"),
                    false => format!("{table}[self]"),
                }
            }
            11 if self.random_bool(60) => "number(self)".to_string(),
            12 => "top".to_string(),
            16 if self.random_bool(40) => {
                let (a, b) = (self.rng.next_below(3), self.rng.next_below(3));
                format!("({a} if {} else {b})", self.random_condition(scope))
            }
            14 if !known.is_empty() => format!("min({}, top)", self.pick(&known)),
            15 if !lists.is_empty() && self.random_bool(50) => match self.random_bool(50) {
                true => format!("last({})", self.pick(&lists)),
                false => format!("{}[{}]", self.pick(&lists), self.rng.next_below(3)),
            },
            // This overflows for any factor beyond ±1, which causes a runtime error.
            13 if !known.is_empty() && self.random_bool(20) => {
                format!("{} * 2000000000", self.pick(&known))
            }
            _ => self.rng.next_below(3).to_string(),
        }
    }

    fn random_actor_expr(&mut self, scope: RuleScope<'_>) -> String {
        if self.random_bool_if_rare(20) {
            let role = self.roles[scope.role].name;
            let least = format!("first(g in {role}s by number(g) mod 2)");
            return self
                .pick(&["next(self)", "previous(self)", &least])
                .to_string();
        }
        let known = self.variables_of_types(scope, &[Actor]);
        match self.rng.next_below(10) {
            0..2 if !known.is_empty() => self.pick(&known),
            2..6 if scope.message.is_some() => "s".to_string(),
            6 if self.random_bool(40) => {
                let role = self
                    .rng
                    .next_below(u32::try_from(self.roles.len()).expect("few"));
                self.random_numbered_actor(role as usize)
            }
            _ => "self".to_string(),
        }
    }

    /// Returns an expression for an actor by its number, occasionally one that does not exist.
    fn random_numbered_actor(&mut self, role: usize) -> String {
        let number_max = u32::from(self.cast[role]) + u32::from(self.random_bool(8));
        format!(
            "{}({})",
            self.roles[role].name,
            1 + self.rng.next_below(number_max)
        )
    }

    fn random_set_expr(&mut self, scope: RuleScope<'_>) -> String {
        let known = self.variables_of_types(scope, &[Set]);
        match known.is_empty() || self.random_bool(40) {
            true if self.random_bool(20) => "others".to_string(),
            true if self.random_bool(20) => format!(
                "{}s - {}",
                self.random_role_name(),
                self.random_actor_expr(scope)
            ),
            true if self.random_bool(10) => format!(
                "{}s - {}s",
                self.random_role_name(),
                self.random_role_name()
            ),
            true => format!("{}s", self.random_role_name()),
            false => self.pick(&known),
        }
    }

    /// Returns a condition for a guard or an `if`.
    fn random_condition(&mut self, scope: RuleScope<'_>) -> String {
        if self.random_bool(12) {
            let connective = self.pick(&["and", "or"]);
            let (a, b) = (self.random_condition(scope), self.random_condition(scope));
            return format!("({a}) {connective} ({b})");
        }
        let registers = self.roles[scope.role].registers.clone();
        let (register, kind) = self.pick(&registers);
        match kind {
            Number if self.random_bool(3) => format!("2 / {register} >= 1"),
            Number => {
                let operator = self.pick(&["<", "<=", "=", "!=", ">", ">="]);
                format!("{register} {operator} {}", self.random_number_expr(scope))
            }
            Maybe if self.random_bool(4) => format!("{register} < 2"),
            Maybe | Actor if self.random_bool(60) => {
                format!("{register} {} none", self.pick(&["=", "!="]))
            }
            Maybe => format!("{register} != {}", self.random_number_expr(scope)),
            Actor if self.random_bool(4) => format!("number({register}) = 1"),
            Actor => format!("{register} = {}", self.random_actor_expr(scope)),
            Word => format!("{register} = {}", self.pick(&["idle", "busy"])),
            Table => match self.rng.next_below(3) {
                0 => format!("{register}[self] < {}", 1 + self.rng.next_below(2)),
                1 => format!(
                    "some d in {}: {register}[d] = {}",
                    self.random_set_expr(scope),
                    self.rng.next_below(3)
                ),
                _ => {
                    let role = self.roles[scope.role].name;
                    format!(
                        "count(d in {role}s: {register}[d] > 0) < {}",
                        1 + self.rng.next_below(3)
                    )
                }
            },
            Set if self.random_bool(40) => {
                format!("not {} in {register}", self.random_actor_expr(scope))
            }
            Set => format!(
                "count({register}) >= majority({}s)",
                self.random_role_name()
            ),
            Numbers if self.random_bool(20) => format!("{} in {register}", self.rng.next_below(3)),
            Actors if self.random_bool(20) => {
                format!("not {} in {register}", self.random_actor_expr(scope))
            }
            Numbers | Actors if self.random_bool(20) => format!("{register}[2] = none"),
            Numbers if self.random_bool(4) => format!("first({register}) < 2"),
            Actors if self.random_bool(4) => format!("first({register}) = self"),
            Numbers | Actors => format!("count({register}) < {}", 1 + self.rng.next_below(3)),
        }
    }

    /// Generates the invariants, goals, step invariants and the outcome.
    fn generate_claims(&mut self) -> Vec<String> {
        let nevers = std::mem::take(&mut self.step_invariants);
        let mut claims = Vec::new();
        for _ in 0..self.pick(&[0, 0, 0, 1, 1, 2]) {
            claims.push(("invariant", self.random_claim_condition()));
        }
        claims.extend(
            std::mem::take(&mut self.reset_invariants)
                .into_iter()
                .map(|claim| ("invariant", claim)),
        );
        for _ in 0..self.pick(&[0, 1, 1]) {
            claims.push(("goal", self.random_claim_condition()));
        }
        for _ in 0..self.pick(&[0, 2, 4]) {
            claims.push(("goal", self.random_conjunction_goal()));
        }
        if self.random_bool_if_rare(30) {
            self.observes_messages = true;
            claims.push((
                self.pick(&["invariant", "goal"]),
                self.random_in_flight_condition(),
            ));
        }
        let numbered = claims.iter().enumerate();
        let mut all: Vec<String> = numbered
            .map(|(index, (kind, claim))| format!("{kind} c{index}\n    {claim}\n"))
            .collect();
        all.extend(nevers.into_iter().map(|never| format!("{never}\n")));
        if self.random_bool(25) {
            all.push(self.random_step_invariant());
        }
        if self.random_bool(65) {
            let role_index = self
                .rng
                .next_below(u32::try_from(self.roles.len()).expect("few"))
                as usize;
            let registers = self.roles[role_index].registers.clone();
            let (register, _) = self.pick(&registers);
            all.push(format!(
                "outcome {}.{register}\n",
                self.roles[role_index].name
            ));
        }
        all
    }

    /// Returns a step invariant (`never …`) about a value of some actors.
    fn random_step_invariant(&mut self) -> String {
        let role_index =
            self.rng
                .next_below(u32::try_from(self.roles.len()).expect("few")) as usize;
        let role = self.roles[role_index].name;
        let registers = self.roles[role_index].registers.clone();
        let (register, kind) = self.pick(&registers);
        let (of_one, is_for_each) = (
            self.random_actor_condition(role_index, "a"),
            self.random_bool(70),
        );
        match self.rng.next_below(7) {
            0 => format!("never ends v\n    {}\n", self.random_claim_condition()),
            1 => format!(
                "never ends v for a, b in {role}s\n    a = b or {}\n",
                self.random_pair_condition(role_index)
            ),
            2 => format!("never ends v for a in {role}s\n    {of_one}\n"),
            3 if kind == Number && is_for_each => {
                format!("never decreases v for a in {role}s\n    a.{register} - 1\n")
            }
            3 | 4 => format!("never decreases v\n    count(a in {role}s: {of_one})\n"),
            _ => {
                let value = match kind {
                    Number | Maybe | Word | Actor => {
                        format!("a.{register} if {of_one} else none")
                    }
                    Set | Numbers | Actors => format!("count(a.{register})"),
                    Table => format!("a.{register}[a]"),
                };
                format!("never changes v for a in {role}s\n    {value}\n")
            }
        }
    }

    fn random_claim_condition(&mut self) -> String {
        let role_index =
            self.rng
                .next_below(u32::try_from(self.roles.len()).expect("few")) as usize;
        let role = self.roles[role_index].name;
        if self.random_bool_if_rare(20) {
            return format!(
                "all a in {role}s: all b in {role}s - a: {}",
                self.random_pair_condition(role_index)
            );
        }
        match self.rng.next_below(20) {
            0 => format!(
                "count({role}s) {} {}",
                self.pick(&["=", "<="]),
                1 + self.rng.next_below(3)
            ),
            1 if self.random_bool(40) => format!("6 / (count({role}s) - 1) > 0"),
            2..4 => {
                let operator = self.pick(&["<=", ">=", "<"]);
                format!(
                    "count(a in {role}s: {}) {operator} 1",
                    self.random_actor_condition(role_index, "a")
                )
            }
            4 => format!(
                "count(a in {role}s: alive(a)) >= {}",
                self.pick(&["1", &format!("count({role}s)")])
            ),
            5..10 => {
                let quantifier = self.pick(&["all", "some"]);
                format!(
                    "{quantifier} a, b in {role}s: a = b or {}",
                    self.random_pair_condition(role_index)
                )
            }
            10 => {
                let other = self
                    .rng
                    .next_below(u32::try_from(self.roles.len()).expect("few"))
                    as usize;
                let inner = self.random_actor_condition(other, "b");
                let outer = self.random_actor_condition(role_index, "a");
                format!(
                    "all a in {role}s: {outer} or some b in {}s: {inner}",
                    self.roles[other].name
                )
            }
            _ => {
                let quantifier = self.pick(&["all", "all", "some"]);
                format!(
                    "{quantifier} a in {role}s: {}",
                    self.random_actor_condition(role_index, "a")
                )
            }
        }
    }

    /// Returns a claim's condition on the messages in flight.
    fn random_in_flight_condition(&mut self) -> String {
        let all = self.message_signatures.clone();
        let (name, carries) = self.pick(&all);
        let (few, operator) = (self.rng.next_below(3), self.pick(&["=", "<=", "!="]));
        let parts: Vec<String> = (0..carries.len())
            .map(|index| format!("p{index}"))
            .collect();
        let whole = format!("{name}({})", parts.join(", "));
        match (self.rng.next_below(6), carries.first()) {
            (0 | 1, Some(Number)) => format!("all {whole} under way: p0 <= {few}"),
            (0, Some(Actor)) => format!("some {whole} from a under way: p0 != a"),
            (2, _) => format!("count({name} from a to b under way: a = b) {operator} {few}"),
            (3, _) => format!("all {name} to a under way: alive(a)"),
            _ => format!("count({name} under way) {operator} {few}"),
        }
    }

    /// A goal that holds only if several conditions are true at once. Such goals reveal states that
    /// a search leaves out.
    fn random_conjunction_goal(&mut self) -> String {
        let role_index =
            self.rng
                .next_below(u32::try_from(self.roles.len()).expect("few")) as usize;
        let other = self
            .rng
            .next_below(u32::try_from(self.roles.len()).expect("few")) as usize;
        let (first, second) = (
            self.random_register_equality(role_index, "a"),
            self.random_register_equality(role_index, "a"),
        );
        let (third, fourth) = (
            self.random_register_equality(other, "b"),
            self.random_register_equality(other, "b"),
        );
        let (a, b) = (self.roles[role_index].name, self.roles[other].name);
        let differ = if role_index == other {
            "a != b and "
        } else {
            ""
        };
        format!(
            "some a in {a}s: {first} and {second} and some b in {b}s: {differ}{third} and {fourth}"
        )
    }

    fn random_register_equality(&mut self, role: usize, actor_name: &str) -> String {
        let registers = self.roles[role].registers.clone();
        let (register, kind) = self.pick(&registers);
        let held = format!("{actor_name}.{register}");
        match kind {
            Number => format!("{held} = {}", self.rng.next_below(3)),
            Maybe => format!("{held} = {}", self.pick(&["none", "0", "1", "2"])),
            Word => format!("{held} = {}", self.pick(&["idle", "busy"])),
            Actor => format!("{held} {} none", self.pick(&["=", "!="])),
            Table => format!("{held}[{actor_name}] = {}", self.rng.next_below(3)),
            Set | Numbers | Actors => format!("count({held}) = {}", self.rng.next_below(3)),
        }
    }

    /// Returns a claim's condition on one actor.
    fn random_actor_condition(&mut self, role: usize, actor_name: &str) -> String {
        let registers = self.roles[role].registers.clone();
        let (register, kind) = self.pick(&registers);
        let held = format!("{actor_name}.{register}");
        if self.random_bool_if_rare(20) {
            // With several roles, the text would not show whose register it is.
            return match kind == Actor && self.roles.len() == 1 {
                true => format!("({held} = none or {held}.{register} = none)"),
                false => format!("next({actor_name}).{register} = {held}"),
            };
        }
        let other = self.random_role_name();
        match kind {
            _ if self.random_bool(8) => format!("alive({actor_name})"),
            _ if self.random_bool(8) => {
                format!("number({actor_name}) = {}", 1 + self.rng.next_below(2))
            }
            Number if self.random_bool(2) => format!("2 / {held} > 0"),
            Number if self.random_bool(20) => format!("{held} != number({actor_name})"),
            Number => format!(
                "{held} {} {}",
                self.pick(&["<", "<=", ">="]),
                self.rng.next_below(3)
            ),
            Maybe if self.random_bool(2) => format!("{held} <= 2"),
            Maybe => format!(
                "({held} = none or {held} {} {})",
                self.pick(&["<", "<=", "!="]),
                self.rng.next_below(3)
            ),
            Word => format!("{held} = {}", self.pick(&["idle", "busy"])),
            Actor => match self.rng.next_below(6) {
                0 => format!("{held} = {actor_name}"),
                1 => format!("{held} = {other}(1)"),
                2 => format!("{held} = none"),
                3 => format!("({held} = none or alive({held}))"),
                _ => format!("({held} = none or number({held}) = 1)"),
            },
            Table if self.random_bool(50) => {
                format!("{held}[{actor_name}] <= {}", self.rng.next_below(3))
            }
            Table => {
                let name = self.roles[role].name;
                format!("sum(d in {name}s: {held}[d]) <= {}", self.rng.next_below(4))
            }
            Set if self.random_bool(40) => format!("{actor_name} in {held}"),
            Set => format!(
                "count({held}) {} majority({other}s)",
                self.pick(&["<", "<="])
            ),
            Numbers if self.random_bool(20) => format!("{held}[2] = none or last({held}) <= 1"),
            Actors if self.random_bool(20) => {
                format!("{actor_name} in {held} implies {held}[1] != {actor_name}")
            }
            Numbers if self.random_bool(4) => format!("first({held}) <= 1"),
            Actors if self.random_bool(30) => {
                format!("(count({held}) = 0 or number(first({held})) = 1)")
            }
            Numbers | Actors => format!("count({held}) <= {}", self.rng.next_below(3)),
        }
    }

    /// Returns a claim's condition on the actors `a` and `b`.
    fn random_pair_condition(&mut self, role: usize) -> String {
        let registers = self.roles[role].registers.clone();
        let (register, kind) = self.pick(&registers);
        let (a, b) = (format!("a.{register}"), format!("b.{register}"));
        let operator = self.pick(&["=", "!="]);
        match kind {
            Maybe => format!("{a} = none or {b} = none or {a} {operator} {b}"),
            Actor if self.random_bool(50) => format!("{a} {operator} b"),
            Set if self.random_bool(50) => format!("b in {a} or a in {b}"),
            Table if self.random_bool(70) => format!("{a}[b] {operator} {b}[a]"),
            Numbers | Actors if self.random_bool(50) => format!("agree({a}, {b})"),
            _ => format!("{a} {operator} {b}"),
        }
    }
}
