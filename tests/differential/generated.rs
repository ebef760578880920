//! Generates a random protocol, cast and set of faults from a case number, deterministically.
//!
//! The protocols are meaningless and small, and favour the features that reductions deal with:
//! fences (`when p0 > r0`), answers that only count for one serial, registers that are written
//! once, roles of several actors, actors in registers, claims of every form.

use std::fmt::{self, Display, Formatter, Write};
use synod::simulation::chance::Stream;

/// A protocol as text, with the settings for its search.
#[derive(Clone)]
pub struct Generated {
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
    pub dead: Vec<u8>,
    /// Random numbers that select the steps taken before the search starts.
    pub before: Vec<u32>,
    /// Whether messages in flight at the start have arrived already and wait for their receivers to
    /// act.
    pub arrived: bool,
    /// The labels of the lines that are left out.
    pub without: Vec<String>,
}

impl Display for Generated {
    fn fmt(&self, to: &mut Formatter<'_>) -> fmt::Result {
        let Generated {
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
        let Generated {
            dead,
            before,
            arrived,
            without,
            ..
        } = self;
        writeln!(
            to,
            "dead {dead:?}, before {before:?}, arrived {arrived}, without {without:?}"
        )?;
        write!(to, "{}", self.text())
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

struct Role {
    name: &'static str,
    registers: Vec<(String, Kind)>,
    firsts: String,
    rules: String,
    /// The number of flag registers (`f0`, `f1`, …), each of which lets a rule run only once.
    flags: usize,
    by_hand: bool,
    outside: bool,
}

struct Carried {
    name: String,
    to: usize,
    carries: Vec<Kind>,
    queued: bool,
}

/// The context of a rule: its role, and the message that it handles, if any.
#[derive(Clone, Copy)]
struct Seen<'m> {
    role: usize,
    message: Option<&'m Carried>,
}

struct Maker {
    nth: u32,
    chance: Stream,
    cast: Vec<u8>,
    roles: Vec<Role>,
    labels: Vec<String>,
    nevers: Vec<String>,
    /// Claims that registers never hold values that are later reset.
    tidied: Vec<String>,
    /// The name and the payload of each message.
    sent: Vec<(String, Vec<Kind>)>,
    /// Whether a claim refers to messages in flight.
    counts: bool,
    crashes: bool,
    /// Whether the case may use rarely needed features. Most cases may not, so that adding such a
    /// feature does not change them.
    has_rare: bool,
}

/// Generates the case with this number.
pub fn generated(case_number: u32) -> Generated {
    let mut rng = Stream::new([case_number, 0, 0, 9]);
    let n_roles = [1, 2, 2, 3][rng.below(4) as usize];
    let mut cast: Vec<u8> = (0..n_roles).map(|_| 1).collect();
    // At most four actors in total, so that the naive explorer can finish.
    for _ in 0..[1, 2, 2, 3][rng.below(4) as usize].min(4 - n_roles) {
        cast[rng.below(n_roles as u32) as usize] += 1;
    }
    let crashes = rng.below(100) < 40;
    let mut generator = Maker {
        nth: case_number,
        chance: rng,
        cast,
        roles: Vec::new(),
        labels: Vec::new(),
        nevers: Vec::new(),
        tidied: Vec::new(),
        sent: Vec::new(),
        counts: false,
        crashes,
        has_rare: case_number % 4 == 3,
    };
    let (rules, claims) = generator.text(n_roles);
    generator.asked(rules, claims)
}

impl Generated {
    /// Returns the source of the protocol.
    pub fn text(&self) -> String {
        format!("{}{}", self.rules, self.claims.concat())
    }
}

impl Maker {
    /// Returns `true` with a probability of `percent`.
    fn often(&mut self, percent: u32) -> bool {
        self.chance.below(100) < percent
    }

    /// Like `random_bool`, but always `false`, without drawing a number, unless rare features are
    /// allowed.
    fn is_rare(&mut self, percent: u32) -> bool {
        self.has_rare && self.often(percent)
    }

    fn one<T: Clone>(&mut self, options: &[T]) -> T {
        options[self
            .chance
            .below(u32::try_from(options.len()).expect("few")) as usize]
            .clone()
    }

    /// Completes the case with random faults, a start state, and lines to omit.
    fn asked(mut self, rules: String, claims: Vec<String>) -> Generated {
        let n_actors = u32::from(self.cast.iter().sum::<u8>());
        let keeps_order = self.often(25);
        let duplicates = !keeps_order && self.often(15) && !self.counts;
        let mut dead = Vec::new();
        if self.often(25) {
            for _ in 0..1 + self.chance.below(2) {
                dead.push(self.chance.below(n_actors) as u8);
            }
        }
        let restarts = self.often(if self.crashes { 70 } else { 35 });
        let before = match self.often(20) {
            true => (0..1 + self.chance.below(6))
                .map(|_| self.chance.below(1_000))
                .collect(),
            false => Vec::new(),
        };
        let omits_lines = self.often(35);
        let without = match omits_lines {
            true => self
                .labels
                .clone()
                .into_iter()
                .filter(|_| self.often(30))
                .collect(),
            false => Vec::new(),
        };
        let rules = if keeps_order {
            format!("channels keep order\n{rules}")
        } else {
            rules
        };
        Generated {
            rules,
            claims,
            auto: self.often(35),
            crashes: self.crashes,
            restarts,
            losses: self.often(45),
            duplicates,
            dead,
            arrived: self.often(60),
            before,
            without,
            cast: self.cast,
        }
    }

    fn text(&mut self, n_roles: usize) -> (String, Vec<String>) {
        for name in &ROLES[..n_roles] {
            let role = self.role(name);
            self.roles.push(role);
        }
        let n_messages = 1 + self.chance.below(3) as usize;
        let messages: Vec<Carried> = (0..n_messages).map(|index| self.message(index)).collect();
        self.sent = messages
            .iter()
            .map(|it| (it.name.clone(), it.carries.clone()))
            .collect();
        self.actions(&messages);
        for index in 0..n_messages {
            self.rules_for(index, &messages);
        }
        for role in 0..n_roles {
            if self.often(45) {
                self.tidies(role);
            }
            if self.often(if self.crashes { 45 } else { 20 }) {
                let body = self.updates(
                    Seen {
                        role,
                        message: None,
                    },
                    2,
                );
                let restart = format!("\n    on restart\n{}", self.body(body, role));
                self.roles[role].rules.push_str(&restart);
            }
        }
        self.about_others(&messages);
        self.words();
        let mut text = "limit top = 2\n\n".to_string();
        for role in &self.roles {
            let Role {
                name,
                firsts,
                rules,
                ..
            } = role;
            let outside = if role.outside { " outside" } else { "" };
            writeln!(text, "role {name}{outside}\n{firsts}{rules}").expect("a text grows");
        }
        let claims = self.claims();
        (text, claims)
    }

    /// A word that is never assigned is a compile error, so this adds an action that assigns `busy`
    /// if no rule does.
    fn words(&mut self) {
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

    fn role(&mut self, name: &'static str) -> Role {
        let mut role = Role {
            name,
            registers: Vec::new(),
            firsts: String::new(),
            rules: String::new(),
            flags: 0,
            by_hand: self.often(30),
            outside: false,
        };
        role.outside = self.often(if role.by_hand { 60 } else { 10 });
        for index in 0..1 + self.chance.below(3) {
            let kind = self.one(&[
                Number, Number, Number, Maybe, Maybe, Actor, Set, Numbers, Actors, Word, Table,
            ]);
            let initial_value = match kind {
                Number => self.one(&["0", "0", "0", "1", "1", "-1", "-1", "number(self)"]),
                Maybe | Actor => "none",
                Word => "idle or busy",
                Set => "{}",
                Numbers | Actors => "[]",
                Table => self.one(&["0", "0", "1"]),
            };
            let has_choice = matches!(kind, Number | Word) && self.is_rare(30);
            let initial_value = match has_choice {
                true if kind == Word => "any of idle or busy",
                true => self.one(&["any of 0 to 1", "any of 1 or 0 or number(self)"]),
                false => initial_value,
            };
            let index_suffix = if kind == Table {
                format!("[{name}]")
            } else {
                String::new()
            };
            let durable = self.often(if self.crashes { 60 } else { 20 });
            let durable = if durable && !has_choice {
                " durable"
            } else {
                ""
            };
            let label = if durable.is_empty() {
                String::new()
            } else {
                self.label(20)
            };
            writeln!(
                role.firsts,
                "    r{index}{index_suffix} = {initial_value}{durable}{label}"
            )
            .expect("a text grows");
            role.registers.push((format!("r{index}"), kind));
            let field = format!("{name}.r{index}");
            match kind {
                Number if self.often(60) => self.nevers.push(format!("never decreases {field}")),
                Maybe | Actor if self.often(60) => {
                    self.nevers.push(format!("never changes {field}"));
                }
                Word if self.often(10) => self.nevers.push(format!("never changes {field}")),
                _ => {}
            }
        }
        role
    }

    /// Returns a new ` @label` with a probability of `percent`, and otherwise an empty string.
    fn label(&mut self, percent: u32) -> String {
        if !self.often(percent) {
            return String::new();
        }
        let label = format!("l{}", self.labels.len());
        self.labels.push(label.clone());
        format!(" @{label}")
    }

    fn message(&mut self, index: usize) -> Carried {
        let to = self
            .chance
            .below(u32::try_from(self.roles.len()).expect("few")) as usize;
        let carries = (0..self.one(&[0, 1, 1, 1, 2]))
            .map(|_| self.one(&[Number, Number, Number, Actor, Set]))
            .collect();
        Carried {
            name: format!("m{index}"),
            to,
            carries,
            queued: self.often(25),
        }
    }

    /// Adds a rule that resets a register, immediately or some time later.
    fn tidies(&mut self, role: usize) {
        let mut registers = self.roles[role].registers.clone();
        if let Some(number) = registers.iter().find(|(_, kind)| *kind == Number).cloned() {
            registers.extend([number.clone(), number]);
        }
        let (register, kind) = self.one(&registers);
        let (guard, statement) = match kind {
            Number => {
                let (more, less) = self.one(&[(1, 0), (1, 0), (1, 1), (0, 0), (0, -1)]);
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
        if self.often(70) {
            self.nevers
                .retain(|never| !never.ends_with(&format!(" {name}.{register}")));
        }
        if self.often(25) {
            self.tidied.push(format!(
                "all a in {name}s: not ({})",
                guard.replace(&register, &format!("a.{register}"))
            ));
        }
        let trigger = match self.roles[role].by_hand {
            true => " by hand",
            false => self.one(&["", "", " after 100 to 200"]),
        };
        let label = self.label(10);
        let rule = format!(
            "\n    action tidy{trigger}\n        when {guard}\n        {statement}{label}\n"
        );
        self.roles[role].rules.push_str(&rule);
    }

    /// Adds one or two actions. The first sends the first message, which gets the protocol going.
    fn actions(&mut self, messages: &[Carried]) {
        let n_roles = self.roles.len();
        for action_index in 0..1 + self.chance.below(2) as usize {
            let role = self.chance.below(u32::try_from(n_roles).expect("few")) as usize;
            let flag = format!("f{}", self.roles[role].flags);
            self.roles[role].flags += 1;
            let trigger = match self.roles[role].by_hand {
                true => " by hand",
                false => self.one(&["", "", " after 100 to 200"]),
            };
            let scope = Seen {
                role,
                message: None,
            };
            let mut body = Vec::new();
            let counters = self.at_hand(scope, &[Number]);
            let guard = match self.chance.below(20) {
                0..9 if !counters.is_empty() => {
                    let counter = self.one(&counters);
                    body.push(format!("{counter} = {counter} + 1"));
                    format!("{counter} < top")
                }
                0..17 => {
                    let is_durable = !self.roles[role].outside && self.crashes && self.often(80);
                    let durable = if is_durable { " durable" } else { "" };
                    let first = format!("    {flag} = no or yes{durable}\n");
                    self.roles[role].firsts.push_str(&first);
                    body.push(format!("{flag} = yes"));
                    format!("{flag} = no")
                }
                _ => self.condition(scope),
            };
            let mut text = format!("\n    action a{action_index}{trigger}\n        when {guard}\n");
            if self.often(30) {
                let (guard, label) = (self.condition(scope), self.label(30));
                writeln!(text, "        when {guard}{label}").expect("a text grows");
            }
            body.extend(self.updates(scope, 2));
            for (message_index, message) in messages.iter().enumerate() {
                if action_index == 0 && (message_index == 0 || self.often(35)) {
                    body.push(self.send(message, scope));
                }
            }
            text.push_str(&self.body(body, role));
            self.roles[role].rules.push_str(&text);
        }
    }

    /// Sometimes adds rules that involve other actors: an action with a parameter, a crash handler,
    /// a lie, or a read of their registers. It uses a separate random stream, so that the rest of
    /// the protocol does not depend on it.
    fn about_others(&mut self, messages: &[Carried]) {
        let saved_rng = std::mem::replace(&mut self.chance, Stream::new([self.nth, 0, 0, 10]));
        let role = self
            .chance
            .below(u32::try_from(self.roles.len()).expect("few")) as usize;
        let name = self.roles[role].name;
        if self.often(25) {
            let domain = match self.chance.below(5) {
                0 => "0 to 1".to_string(),
                1 => "number(self) to top".to_string(),
                2 => self.set(Seen {
                    role,
                    message: None,
                }),
                3 => format!("{name}s"),
                _ => "others".to_string(),
            };
            let trigger = self.one(&["by hand", "after 100 to 200"]);
            let own = if domain.contains(" to ") {
                "number(self)"
            } else {
                "self"
            };
            self.about(
                role,
                &format!("action pick(q in {domain}) {trigger}"),
                own,
                messages,
            );
        }
        if self.often(if self.crashes { 35 } else { 5 }) {
            self.about(role, "on crash of q", "self", messages);
        }
        let mut lies = messages
            .iter()
            .filter(|it| it.carries.first() == Some(&Number));
        if let (Some(message), true) = (lies.next(), self.is_rare(20)) {
            self.lies(role, message);
        }
        if self.is_rare(40) {
            self.peeks(role);
        }
        self.chance = saved_rng;
    }

    /// Adds an action that reads the registers of other actors.
    fn peeks(&mut self, role: usize) {
        let registers = self.roles[role].registers.clone();
        let Some((register, _)) = registers.iter().find(|(_, kind)| *kind == Number) else {
            return;
        };
        let (trigger, operator) = (
            self.one(&["by hand", "after 100 to 200"]),
            self.one(&["<", "!=", "="]),
        );
        let neighbour = self.one(&["previous(self)", "next(self)"]);
        let guard = match self.often(50) {
            true => format!("{neighbour}.{register} {operator} {register}"),
            false => format!("some g in others: g.{register} {operator} {register}"),
        };
        let value = match self.often(50) {
            true => format!("{neighbour}.{register}"),
            false => format!("sum(g in others: g.{register}) mod 3"),
        };
        let Role {
            firsts,
            rules,
            flags,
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
    fn lies(&mut self, role: usize, message: &Carried) {
        let guard = self.condition(Seen {
            role,
            message: None,
        });
        let rest = message.carries[1..].iter().map(|kind| match kind {
            Actor => ", self",
            Set => ", {}",
            _ => ", 1",
        });
        let (name, rest, to) = (
            &message.name,
            rest.collect::<String>(),
            self.roles[message.to].name,
        );
        let Role {
            firsts,
            rules,
            flags,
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
    fn about(&mut self, role: usize, head: &str, replaced: &str, messages: &[Carried]) {
        let scope = Seen {
            role,
            message: None,
        };
        let flag = format!("f{}", self.roles[role].flags);
        self.roles[role].flags += 1;
        let mut body = vec![format!("{flag} = yes")];
        body.extend(self.updates(scope, 3));
        let message_index =
            self.chance
                .below(u32::try_from(messages.len()).expect("few")) as usize;
        body.push(self.send(&messages[message_index], scope));
        let guard = self.condition(scope).replace(replaced, "q");
        let body = self.body(body, role).replace(replaced, "q");
        let Role { firsts, rules, .. } = &mut self.roles[role];
        firsts.push_str(&format!("    {flag} = no or yes\n"));
        let guards = format!("        when {flag} = no\n        when {guard}\n");
        rules.push_str(&format!("\n    {head}\n{guards}{body}"));
    }

    /// Adds the handlers for a message. They mostly send messages with higher indices, so that most
    /// runs end.
    fn rules_for(&mut self, message_index: usize, messages: &[Carried]) {
        let message = &messages[message_index];
        let scope = Seen {
            role: message.to,
            message: Some(message),
        };
        let mut params: Vec<String> = (0..message.carries.len())
            .map(|index| format!("p{index}"))
            .collect();
        params.truncate(message.carries.len());
        let queued = if message.queued { ", queued" } else { "" };
        let head = format!(
            "\n    on {}({}) from s{queued}",
            message.name,
            params.join(", ")
        );
        let n_rules = self.one(&[1, 1, 2, 2]);
        for rule in 0..n_rules {
            let (mut guards, mut body) = (Vec::new(), Vec::new());
            if self.often(75) {
                self.fitting(scope, &mut guards, &mut body);
            }
            if self.often(25) || (guards.is_empty() && rule + 1 < n_rules) {
                guards.push(self.condition(scope));
            }
            if rule == 0 || self.often(35) {
                body.extend(self.updates(scope, 2));
            }
            for (index, other) in messages.iter().enumerate() {
                let must_send = rule == 0 && index == message_index + 1;
                if must_send || self.often(if index > message_index { 30 } else { 4 }) {
                    body.push(self.send(other, scope));
                }
            }
            let mut text = format!("{head}{}\n", self.label(10));
            for guard in guards {
                let label = self.label(25);
                writeln!(text, "        when {guard}{label}").expect("a text grows");
            }
            text.push_str(&self.body(body, message.to));
            self.roles[message.to].rules.push_str(&text);
        }
    }

    /// Adds a typical rule: a fence, an answer to one serial number, or a value that is written
    /// only once.
    fn fitting(&mut self, scope: Seen<'_>, guards: &mut Vec<String>, body: &mut Vec<String>) {
        let message = scope.message.expect("it is a rule for one");
        let number = message.carries.iter().position(|kind| *kind == Number);
        let registers = self.roles[scope.role].registers.clone();
        let numbers: Vec<(String, Kind)> = registers
            .iter()
            .filter(|(_, kind)| *kind == Number)
            .cloned()
            .collect();
        let is_fence = number.is_some() && !numbers.is_empty() && self.often(75);
        let (register, kind) = self.one(if is_fence { &numbers } else { &registers });
        // Make the result visible in another register too.
        if is_fence && self.often(40) {
            let (other, kind) = self.one(&registers);
            let noted = if kind == Set {
                format!("add s to {other}")
            } else {
                self.update(&other, kind, scope)
            };
            body.extend(Some(noted).filter(|_| other != register));
        }
        match (kind, number) {
            (Number, Some(index)) => {
                let operator = self.one(&[">", ">", ">=", "="]);
                guards.push(match self.often(70) {
                    true => format!("p{index} {operator} {register}"),
                    false => format!("{register} {} p{index}", operator.replace('>', "<")),
                });
                if self.often(80) {
                    body.push(format!("{register} = p{index}"));
                }
            }
            (Maybe | Actor, _) => {
                guards.push(format!("{register} = none"));
                let value = if kind == Actor {
                    self.actor(scope)
                } else {
                    self.number(scope)
                };
                body.push(format!("{register} = {value}"));
            }
            (Set, _) => {
                let many = self.one(&["majority", "count"]);
                let role = self.any_role();
                guards.push(format!("count({register}) < {many}({role}s)"));
                body.push(format!("add s to {register}"));
            }
            _ => {}
        }
    }

    /// Formats the statements of a rule, wraps some of them in an `if`, and perhaps adds a `say`.
    fn body(&mut self, lines: Vec<String>, role: usize) -> String {
        let mut text = String::new();
        for line in lines {
            let label = self.label(15);
            // Lines that keep a rule from running again stay outside an `if`.
            let is_unconditional = line.starts_with('f')
                || line.contains('\n')
                || line.ends_with("+ 1")
                || line.starts_with("send");
            if self.often(20) && !is_unconditional {
                let scope = Seen {
                    role,
                    message: None,
                };
                let (condition, if_label) = (self.condition(scope), self.label(10));
                write!(
                    text,
                    "        if {condition}{if_label}\n            {line}{label}\n"
                )
                .expect("a text grows");
                if self.often(30) {
                    text.push_str("        else\n            say \"No.\"\n");
                }
            } else {
                writeln!(text, "        {line}{label}").expect("a text grows");
            }
        }
        if text.is_empty() || self.often(30) {
            let said = self.said(role);
            writeln!(text, "        say \"{said}\"").expect("a text grows");
        }
        text
    }

    /// Returns the text of a `say`. Some texts can cause a runtime error, which reductions must not
    /// hide.
    fn said(&mut self, role: usize) -> String {
        let registers = self.roles[role].registers.clone();
        let (register, kind) = self.one(&registers);
        match kind {
            Number if self.often(12) => format!("It is {{10 / {register}}}."),
            Number if self.often(6) => "It is {6 / (2 - number(self))}.".to_string(),
            Numbers | Actors if self.often(20) => format!("First {{first({register})}}."),
            Actor if self.often(8) => format!("It is {{number({register})}}."),
            _ => format!("{{self}} holds {{{register}}}."),
        }
    }

    fn updates(&mut self, scope: Seen<'_>, count_max: u32) -> Vec<String> {
        let registers = self.roles[scope.role].registers.clone();
        (0..self.chance.below(count_max + 1))
            .map(|_| {
                let (register, kind) = self.one(&registers);
                self.update(&register, kind, scope)
            })
            .collect()
    }

    fn update(&mut self, register: &str, kind: Kind, scope: Seen<'_>) -> String {
        match kind {
            Number => match self.often(45) {
                true => format!("{register} = max({register}, {})", self.number(scope)),
                false => format!("{register} = {}", self.number(scope)),
            },
            Maybe => format!("{register} = {}", self.number(scope)),
            Word if self.often(20) => {
                format!("{register} = idle if {} else busy", self.condition(scope))
            }
            Word => format!("{register} = {}", self.one(&["idle", "busy"])),
            Actor => format!("{register} = {}", self.actor(scope)),
            Table => match self.chance.below(4) {
                0 => format!("{register}[self] = {}", self.number(scope)),
                1 => format!(
                    "{register}[{}] = {}",
                    self.actor(scope),
                    self.chance.below(3)
                ),
                2 => format!(
                    "for d in {}\n            {register}[d] = max({register}[d], {})",
                    self.set(scope),
                    self.chance.below(3)
                ),
                _ => format!(
                    "for d in {}\n            if d != self\n                {register}[d] = {}",
                    self.set(scope),
                    self.chance.below(3)
                ),
            },
            // Here, the order and the identity of the actors matter.
            Actors if self.often(10) => {
                format!(
                    "for d in {}\n            append d to {register}",
                    self.set(scope)
                )
            }
            Set if self.often(15) => {
                format!(
                    "for d in {}\n            add d to {register}",
                    self.set(scope)
                )
            }
            Set if self.often(10) => {
                format!(
                    "{register} = {{d in {}: d != self}} + {}",
                    self.set(scope),
                    self.actor(scope)
                )
            }
            Set if self.often(10) => format!("remove {} from {register}", self.actor(scope)),
            Set => match self.often(80) {
                true => format!("add {} to {register}", self.actor(scope)),
                false => format!("{register} = {}", self.set(scope)),
            },
            Numbers | Actors if self.often(6) => format!("drop first of {register}"),
            Numbers | Actors if self.often(12) => {
                format!("cut {register} to {}", self.chance.below(3))
            }
            Numbers => format!("append {} to {register}", self.number(scope)),
            Actors => format!("append {} to {register}", self.actor(scope)),
        }
    }

    fn send(&mut self, message: &Carried, scope: Seen<'_>) -> String {
        let values: Vec<String> = message
            .carries
            .iter()
            .map(|kind| match kind {
                Actor => self.actor(scope),
                Set => self.set(scope),
                _ => {
                    let known = self.at_hand(scope, &[Number]);
                    if known.is_empty() || self.often(40) {
                        self.number(scope)
                    } else {
                        self.one(&known)
                    }
                }
            })
            .collect();
        let role = self.roles[message.to].name;
        let to = match self.chance.below(10) {
            0..4 => format!("{role}s"),
            4 if self.often(40) => self.numbered(message.to),
            _ if scope.message.is_some() && self.often(70) => "s".to_string(),
            5 => self.set(Seen {
                message: None,
                ..scope
            }),
            6 => self.actor(scope),
            _ => format!("{role}s"),
        };
        // Do not send a message to an individual actor of a role that has no rule for it.
        let is_other = ROLES
            .iter()
            .any(|other| *other != role && to.starts_with(other));
        let to = if is_other { format!("{role}s") } else { to };
        format!("send {}({}) to {to}", message.name, values.join(", "))
    }

    fn any_role(&mut self) -> &'static str {
        let index = self
            .chance
            .below(u32::try_from(self.roles.len()).expect("few")) as usize;
        self.roles[index].name
    }

    /// Returns the names of the registers and message parameters that have one of these types.
    fn at_hand(&self, scope: Seen<'_>, kinds: &[Kind]) -> Vec<String> {
        let registers = self.roles[scope.role].registers.iter();
        let registers = registers
            .filter(|(_, kind)| kinds.contains(kind))
            .map(|(it, _)| it.clone());
        let carried = scope
            .message
            .map_or(&[][..], |message| &message.carries[..]);
        let carried = carried
            .iter()
            .enumerate()
            .filter(|(_, kind)| kinds.contains(kind));
        registers
            .chain(carried.map(|(index, _)| format!("p{index}")))
            .collect()
    }

    fn number(&mut self, scope: Seen<'_>) -> String {
        let known = self.at_hand(scope, &[Number]);
        let optionals = self.at_hand(scope, &[Maybe]);
        let sets = self.at_hand(scope, &[Set, Numbers, Actors]);
        let lists = self.at_hand(scope, &[Numbers]);
        match self.chance.below(20) {
            0..7 if !known.is_empty() => self.one(&known),
            7 if !known.is_empty() => format!("{} + 1", self.one(&known)),
            8 if !optionals.is_empty() => self.one(&optionals),
            9 if !sets.is_empty() => format!("count({})", self.one(&sets)),
            10 if scope.message.is_some() && self.often(50) => "number(s)".to_string(),
            18 | 19 if !self.at_hand(scope, &[Table]).is_empty() => {
                let tables = self.at_hand(scope, &[Table]);
                let (table, role) = (self.one(&tables), self.roles[scope.role].name);
                match self.often(60) {
                    true => format!("sum(d in {role}s: {table}[d])"),
                    false => format!("{table}[self]"),
                }
            }
            11 if self.often(60) => "number(self)".to_string(),
            12 => "top".to_string(),
            16 if self.often(40) => {
                let (a, b) = (self.chance.below(3), self.chance.below(3));
                format!("({a} if {} else {b})", self.condition(scope))
            }
            14 if !known.is_empty() => format!("min({}, top)", self.one(&known)),
            15 if !lists.is_empty() && self.often(50) => match self.often(50) {
                true => format!("last({})", self.one(&lists)),
                false => format!("{}[{}]", self.one(&lists), self.chance.below(3)),
            },
            // This overflows for any factor beyond ±1, which causes a runtime error.
            13 if !known.is_empty() && self.often(20) => {
                format!("{} * 2000000000", self.one(&known))
            }
            _ => self.chance.below(3).to_string(),
        }
    }

    fn actor(&mut self, scope: Seen<'_>) -> String {
        if self.is_rare(20) {
            let role = self.roles[scope.role].name;
            let least = format!("first(g in {role}s by number(g) mod 2)");
            return self
                .one(&["next(self)", "previous(self)", &least])
                .to_string();
        }
        let known = self.at_hand(scope, &[Actor]);
        match self.chance.below(10) {
            0..2 if !known.is_empty() => self.one(&known),
            2..6 if scope.message.is_some() => "s".to_string(),
            6 if self.often(40) => {
                let role = self
                    .chance
                    .below(u32::try_from(self.roles.len()).expect("few"));
                self.numbered(role as usize)
            }
            _ => "self".to_string(),
        }
    }

    /// Returns an expression for an actor by its number, occasionally one that does not exist.
    fn numbered(&mut self, role: usize) -> String {
        let number_max = u32::from(self.cast[role]) + u32::from(self.often(8));
        format!(
            "{}({})",
            self.roles[role].name,
            1 + self.chance.below(number_max)
        )
    }

    fn set(&mut self, scope: Seen<'_>) -> String {
        let known = self.at_hand(scope, &[Set]);
        match known.is_empty() || self.often(40) {
            true if self.often(20) => "others".to_string(),
            true if self.often(20) => format!("{}s - {}", self.any_role(), self.actor(scope)),
            true if self.often(10) => format!("{}s - {}s", self.any_role(), self.any_role()),
            true => format!("{}s", self.any_role()),
            false => self.one(&known),
        }
    }

    /// Returns a condition for a guard or an `if`.
    fn condition(&mut self, scope: Seen<'_>) -> String {
        if self.often(12) {
            let connective = self.one(&["and", "or"]);
            let (a, b) = (self.condition(scope), self.condition(scope));
            return format!("({a}) {connective} ({b})");
        }
        let registers = self.roles[scope.role].registers.clone();
        let (register, kind) = self.one(&registers);
        match kind {
            Number if self.often(3) => format!("2 / {register} >= 1"),
            Number => {
                let operator = self.one(&["<", "<=", "=", "!=", ">", ">="]);
                format!("{register} {operator} {}", self.number(scope))
            }
            Maybe if self.often(4) => format!("{register} < 2"),
            Maybe | Actor if self.often(60) => {
                format!("{register} {} none", self.one(&["=", "!="]))
            }
            Maybe => format!("{register} != {}", self.number(scope)),
            Actor if self.often(4) => format!("number({register}) = 1"),
            Actor => format!("{register} = {}", self.actor(scope)),
            Word => format!("{register} = {}", self.one(&["idle", "busy"])),
            Table => match self.chance.below(3) {
                0 => format!("{register}[self] < {}", 1 + self.chance.below(2)),
                1 => format!(
                    "some d in {}: {register}[d] = {}",
                    self.set(scope),
                    self.chance.below(3)
                ),
                _ => {
                    let role = self.roles[scope.role].name;
                    format!(
                        "count(d in {role}s: {register}[d] > 0) < {}",
                        1 + self.chance.below(3)
                    )
                }
            },
            Set if self.often(40) => format!("not {} in {register}", self.actor(scope)),
            Set => format!("count({register}) >= majority({}s)", self.any_role()),
            Numbers if self.often(20) => format!("{} in {register}", self.chance.below(3)),
            Actors if self.often(20) => format!("not {} in {register}", self.actor(scope)),
            Numbers | Actors if self.often(20) => format!("{register}[2] = none"),
            Numbers if self.often(4) => format!("first({register}) < 2"),
            Actors if self.often(4) => format!("first({register}) = self"),
            Numbers | Actors => format!("count({register}) < {}", 1 + self.chance.below(3)),
        }
    }

    /// Generates the invariants, goals, step invariants and the outcome.
    fn claims(&mut self) -> Vec<String> {
        let nevers = std::mem::take(&mut self.nevers);
        let mut claims = Vec::new();
        for _ in 0..self.one(&[0, 0, 0, 1, 1, 2]) {
            claims.push(("invariant", self.claim()));
        }
        claims.extend(
            std::mem::take(&mut self.tidied)
                .into_iter()
                .map(|claim| ("invariant", claim)),
        );
        for _ in 0..self.one(&[0, 1, 1]) {
            claims.push(("goal", self.claim()));
        }
        for _ in 0..self.one(&[0, 2, 4]) {
            claims.push(("goal", self.combination()));
        }
        if self.is_rare(30) {
            self.counts = true;
            claims.push((self.one(&["invariant", "goal"]), self.of_messages()));
        }
        let numbered = claims.iter().enumerate();
        let mut all: Vec<String> = numbered
            .map(|(index, (kind, claim))| format!("{kind} c{index}\n    {claim}\n"))
            .collect();
        all.extend(nevers.into_iter().map(|never| format!("{never}\n")));
        if self.often(25) {
            all.push(self.followed());
        }
        if self.often(65) {
            let role_index =
                self.chance
                    .below(u32::try_from(self.roles.len()).expect("few")) as usize;
            let registers = self.roles[role_index].registers.clone();
            let (register, _) = self.one(&registers);
            all.push(format!(
                "outcome {}.{register}\n",
                self.roles[role_index].name
            ));
        }
        all
    }

    /// Returns a step invariant (`never …`) about a value of some actors.
    fn followed(&mut self) -> String {
        let role_index = self
            .chance
            .below(u32::try_from(self.roles.len()).expect("few")) as usize;
        let role = self.roles[role_index].name;
        let registers = self.roles[role_index].registers.clone();
        let (register, kind) = self.one(&registers);
        let (of_one, is_for_each) = (self.of_one(role_index, "a"), self.often(70));
        match self.chance.below(7) {
            0 => format!("never ends v\n    {}\n", self.claim()),
            1 => format!(
                "never ends v for a, b in {role}s\n    a = b or {}\n",
                self.of_two(role_index)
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

    fn claim(&mut self) -> String {
        let role_index = self
            .chance
            .below(u32::try_from(self.roles.len()).expect("few")) as usize;
        let role = self.roles[role_index].name;
        if self.is_rare(20) {
            return format!(
                "all a in {role}s: all b in {role}s - a: {}",
                self.of_two(role_index)
            );
        }
        match self.chance.below(20) {
            0 => format!(
                "count({role}s) {} {}",
                self.one(&["=", "<="]),
                1 + self.chance.below(3)
            ),
            1 if self.often(40) => format!("6 / (count({role}s) - 1) > 0"),
            2..4 => {
                let operator = self.one(&["<=", ">=", "<"]);
                format!(
                    "count(a in {role}s: {}) {operator} 1",
                    self.of_one(role_index, "a")
                )
            }
            4 => format!(
                "count(a in {role}s: alive(a)) >= {}",
                self.one(&["1", &format!("count({role}s)")])
            ),
            5..10 => {
                let quantifier = self.one(&["all", "some"]);
                format!(
                    "{quantifier} a, b in {role}s: a = b or {}",
                    self.of_two(role_index)
                )
            }
            10 => {
                let other = self
                    .chance
                    .below(u32::try_from(self.roles.len()).expect("few"))
                    as usize;
                let inner = self.of_one(other, "b");
                let outer = self.of_one(role_index, "a");
                format!(
                    "all a in {role}s: {outer} or some b in {}s: {inner}",
                    self.roles[other].name
                )
            }
            _ => {
                let quantifier = self.one(&["all", "all", "some"]);
                format!(
                    "{quantifier} a in {role}s: {}",
                    self.of_one(role_index, "a")
                )
            }
        }
    }

    /// Returns a claim's condition on the messages in flight.
    fn of_messages(&mut self) -> String {
        let all = self.sent.clone();
        let (name, carries) = self.one(&all);
        let (few, operator) = (self.chance.below(3), self.one(&["=", "<=", "!="]));
        let parts: Vec<String> = (0..carries.len())
            .map(|index| format!("p{index}"))
            .collect();
        let whole = format!("{name}({})", parts.join(", "));
        match (self.chance.below(6), carries.first()) {
            (0 | 1, Some(Number)) => format!("all {whole} under way: p0 <= {few}"),
            (0, Some(Actor)) => format!("some {whole} from a under way: p0 != a"),
            (2, _) => format!("count({name} from a to b under way: a = b) {operator} {few}"),
            (3, _) => format!("all {name} to a under way: alive(a)"),
            _ => format!("count({name} under way) {operator} {few}"),
        }
    }

    /// A goal that holds only if several conditions are true at once. Such goals reveal states that
    /// a search leaves out.
    fn combination(&mut self) -> String {
        let role_index = self
            .chance
            .below(u32::try_from(self.roles.len()).expect("few")) as usize;
        let other = self
            .chance
            .below(u32::try_from(self.roles.len()).expect("few")) as usize;
        let (first, second) = (self.exactly(role_index, "a"), self.exactly(role_index, "a"));
        let (third, fourth) = (self.exactly(other, "b"), self.exactly(other, "b"));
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

    fn exactly(&mut self, role: usize, actor_name: &str) -> String {
        let registers = self.roles[role].registers.clone();
        let (register, kind) = self.one(&registers);
        let held = format!("{actor_name}.{register}");
        match kind {
            Number => format!("{held} = {}", self.chance.below(3)),
            Maybe => format!("{held} = {}", self.one(&["none", "0", "1", "2"])),
            Word => format!("{held} = {}", self.one(&["idle", "busy"])),
            Actor => format!("{held} {} none", self.one(&["=", "!="])),
            Table => format!("{held}[{actor_name}] = {}", self.chance.below(3)),
            Set | Numbers | Actors => format!("count({held}) = {}", self.chance.below(3)),
        }
    }

    /// Returns a claim's condition on one actor.
    fn of_one(&mut self, role: usize, actor_name: &str) -> String {
        let registers = self.roles[role].registers.clone();
        let (register, kind) = self.one(&registers);
        let held = format!("{actor_name}.{register}");
        if self.is_rare(20) {
            // With several roles, the text would not show whose register it is.
            return match kind == Actor && self.roles.len() == 1 {
                true => format!("({held} = none or {held}.{register} = none)"),
                false => format!("next({actor_name}).{register} = {held}"),
            };
        }
        let other = self.any_role();
        match kind {
            _ if self.often(8) => format!("alive({actor_name})"),
            _ if self.often(8) => format!("number({actor_name}) = {}", 1 + self.chance.below(2)),
            Number if self.often(2) => format!("2 / {held} > 0"),
            Number if self.often(20) => format!("{held} != number({actor_name})"),
            Number => format!(
                "{held} {} {}",
                self.one(&["<", "<=", ">="]),
                self.chance.below(3)
            ),
            Maybe if self.often(2) => format!("{held} <= 2"),
            Maybe => format!(
                "({held} = none or {held} {} {})",
                self.one(&["<", "<=", "!="]),
                self.chance.below(3)
            ),
            Word => format!("{held} = {}", self.one(&["idle", "busy"])),
            Actor => match self.chance.below(6) {
                0 => format!("{held} = {actor_name}"),
                1 => format!("{held} = {other}(1)"),
                2 => format!("{held} = none"),
                3 => format!("({held} = none or alive({held}))"),
                _ => format!("({held} = none or number({held}) = 1)"),
            },
            Table if self.often(50) => format!("{held}[{actor_name}] <= {}", self.chance.below(3)),
            Table => {
                let name = self.roles[role].name;
                format!("sum(d in {name}s: {held}[d]) <= {}", self.chance.below(4))
            }
            Set if self.often(40) => format!("{actor_name} in {held}"),
            Set => format!(
                "count({held}) {} majority({other}s)",
                self.one(&["<", "<="])
            ),
            Numbers if self.often(20) => format!("{held}[2] = none or last({held}) <= 1"),
            Actors if self.often(20) => {
                format!("{actor_name} in {held} implies {held}[1] != {actor_name}")
            }
            Numbers if self.often(4) => format!("first({held}) <= 1"),
            Actors if self.often(30) => format!("(count({held}) = 0 or number(first({held})) = 1)"),
            Numbers | Actors => format!("count({held}) <= {}", self.chance.below(3)),
        }
    }

    /// Returns a claim's condition on the actors `a` and `b`.
    fn of_two(&mut self, role: usize) -> String {
        let registers = self.roles[role].registers.clone();
        let (register, kind) = self.one(&registers);
        let (a, b) = (format!("a.{register}"), format!("b.{register}"));
        let operator = self.one(&["=", "!="]);
        match kind {
            Maybe => format!("{a} = none or {b} = none or {a} {operator} {b}"),
            Actor if self.often(50) => format!("{a} {operator} b"),
            Set if self.often(50) => format!("b in {a} or a in {b}"),
            Table if self.often(70) => format!("{a}[b] {operator} {b}[a]"),
            Numbers | Actors if self.often(50) => format!("agree({a}, {b})"),
            _ => format!("{a} {operator} {b}"),
        }
    }
}
