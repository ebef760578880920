//! Renders a program as a module: constants, variables, initial values, actions and claims.

use crate::action::{Action, ActionCall};
use crate::names::RoleNames;
use crate::term::{TermScope, Translator, join_with_commas};
use protocol::claim::ClaimKind;
use protocol::program::{RegisterId, Role, Rule, Trigger};

/// The length of the lines between the parts of a module, in characters.
const WIDTH: usize = 77;

/// Renders the module of a program.
pub fn render_module(name: &str, protocol_name: &str, translator: &mut Translator<'_>) -> String {
    // These parts are translated first, because they decide which definitions the module needs.
    let initial_state = translator.render_initial_state();
    let roles = translator.program.roles.len();
    let actions: Vec<Vec<Action>> = (0..roles)
        .map(|role| translator.translate_role_actions(role))
        .collect();
    let claims = translator.render_claims();

    let title = format!(" MODULE {name} ");
    // TLA+ requires at least four dashes on each side of the title.
    let dashes = "-".repeat((WIDTH - title.len().min(WIDTH - 8)) / 2);
    let line = "-".repeat(WIDTH);

    let mut parts = vec![
        format!(
            "{dashes}{title}{dashes}\n{}",
            translator.render_header_comment(protocol_name, name)
        ),
        translator.render_declarations(),
        translator.render_definitions(),
        initial_state,
        format!("{line}\n{}", translator.render_helper_operators()),
    ];

    for (role, actions) in translator.program.roles.iter().zip(&actions) {
        let texts: Vec<&str> = actions.iter().map(|action| action.text.as_str()).collect();
        let texts = texts.join("\n");
        parts.push(format!("{line}\n\\* role {}\n\n{texts}", role.name));
    }

    parts.push(format!(
        "{line}\n{}",
        translator.render_next_and_spec(&actions)
    ));
    if !claims.is_empty() {
        parts.push(format!("{line}\n{claims}"));
    }

    format!("{}{}\n", parts.join("\n"), "=".repeat(WIDTH))
}

impl Translator<'_> {
    /// Renders the comment at the beginning of the protocol, and the command that runs TLC.
    fn render_header_comment(&self, protocol_name: &str, module_name: &str) -> String {
        let mut text = String::new();
        for line in self.program.source.text.lines() {
            let Some(comment) = line.strip_prefix('#') else {
                break;
            };

            let line = format!("\\* {}", comment.trim_start_matches('#').trim_start());
            text.push_str(line.trim_end());
            text.push('\n');
        }

        if !text.is_empty() {
            text.push_str("\\*\n");
        }

        text.push_str(&format!(
            "\\* Written by `synod export {protocol_name} --tla`. To check it:\n\
             \\*     java -cp tla2tools.jar tlc2.TLC -deadlock \
             -config {module_name}-1.cfg {module_name}.tla\n"
        ));
        text
    }

    fn render_declarations(&self) -> String {
        let constants = self.render_constants();
        let variables = self.render_variables();
        format!("EXTENDS Integers, Sequences, FiniteSets, Bags\n\n{constants}\n{variables}")
    }

    fn render_constants(&self) -> String {
        let program = self.program;
        let names = &self.names;
        let mut declarations = vec![(&names.none, "nothing yet: a model value".to_string())];

        for (role, role_names) in program.roles.iter().zip(&names.roles) {
            let comment = format!("how many actors of the role {} take part", role.name);
            declarations.push((&role_names.count, comment));
        }
        for ((limit, number), name) in program.limits.iter().zip(&names.limits) {
            declarations.push((name, format!("limit {limit} = {number}")));
        }

        let mut add = |name, comment: &str| declarations.push((name, comment.to_string()));
        add(
            &names.crashes,
            "whether actors of the service crash and restart",
        );
        add(&names.duplicates, "whether messages may arrive again");

        if program.arrival_is_step_message_mask() != 0 {
            add(&names.losses, "whether messages get lost");
        }
        if program.has_click_limit() {
            let comment = "how often somebody may click; 0 is any number";
            add(&names.clicks[1], comment);
        }
        if self.has_channel_limit() {
            let comment = "how many messages a channel holds; 0 is any number";
            add(&names.per_channel, comment);
        }

        render_declaration_list("CONSTANTS", &declarations)
    }

    fn render_variables(&self) -> String {
        let names = &self.names;
        let mut declarations = Vec::new();
        for (role, role_names) in self.program.roles.iter().zip(&names.roles) {
            declarations.push((
                &role_names.variable,
                format!("what each {} remembers", role.name),
            ));
        }

        let mut add = |name, comment: &str| declarations.push((name, comment.to_string()));
        if self.tracks_crashes {
            add(&names.alive, "who has not crashed");
        }
        if self.program.has_click_limit() {
            add(&names.clicks[0], "how often somebody has clicked");
        }
        add(&names.network, "the messages under way: of each type a bag");

        let tuple = join_with_commas(declarations.iter().map(|(name, _)| name));
        let declared = render_declaration_list("VARIABLES", &declarations);
        format!("{declared}\n{} == <<{tuple}>>\n", names.vars)
    }

    fn render_definitions(&self) -> String {
        let roles = self.program.roles.iter().zip(&self.names.roles);
        let mut text = String::from("\\* An actor is its role and its number.\n");
        let width = max_name_length(self.names.roles.iter().map(|names| &names.actor_set));

        for (
            role,
            RoleNames {
                actor_set: all,
                count,
                ..
            },
        ) in roles
        {
            text.push_str(&format!(
                "{all:width$} == {{<<\"{}\", n>> : n \\in 1 .. {count}}}\n",
                role.name
            ));
        }

        for (number, name) in &self.names.negative_limits {
            text.push_str(&format!("\n{name} == {number}\n"));
        }

        let roles = self.program.roles.iter();
        let roles = join_with_commas(roles.map(|role| format!("\"{}\"", role.name)));

        for definition in &self.used_definitions {
            let source = definition
                .source()
                .replace("NONE", &self.names.none)
                .replace("ROLES", &format!("<<{roles}>>"))
                .replace("EVERYBODY", &self.names.all_actors_expr());
            text.push_str(&source);
        }

        text
    }

    /// Renders the initial values of every role, and the initial state.
    fn render_initial_state(&mut self) -> String {
        let mut text = String::new();
        for role in 0..self.program.roles.len() {
            text.push_str(&self.render_initial_registers(role));
            text.push_str(&self.render_possible_initial_states(role));
        }
        text + &self.render_init_predicate()
    }

    /// Renders the operator for the initial registers of an actor. Those that are chosen are
    /// `none`.
    fn render_initial_registers(&mut self, role: usize) -> String {
        let Role {
            registers, rules, ..
        } = &self.program.roles[role];
        let chosen: Vec<RegisterId> = rules
            .iter()
            .filter_map(Rule::register_chosen_at_start)
            .collect();

        let is_multiline = registers.len() > 1;
        let width = if is_multiline {
            max_name_length(registers.iter().map(|register| &register.name))
        } else {
            0
        };

        let mut scope = TermScope::default();
        let mut fields = Vec::new();

        for (id, register) in (0..).map(RegisterId).zip(registers) {
            let value = if chosen.contains(&id) {
                self.names.none.clone()
            } else {
                self.translate_expr(&register.first, &mut scope).text
            };
            fields.push(format!("{:width$} |-> {value}", register.name));
        }

        // TLA+ has no literal for an empty record. The empty tuple is the same function.
        let fields = if fields.is_empty() {
            "<<>>".to_string()
        } else {
            format!("[{}]", fields.join(",\n     "))
        };

        let first = &self.names.roles[role].initial;
        let break_ = if is_multiline { "\n    " } else { " " };
        format!("{first}(self) =={break_}{fields}\n\n")
    }

    /// Renders `Init`.
    fn render_init_predicate(&self) -> String {
        let mut text = String::from("Init ==\n");
        for (role, names) in self.program.roles.iter().zip(&self.names.roles) {
            let RoleNames {
                variable,
                actor_set: all,
                initial: first,
                initial_set: firsts,
                ..
            } = names;

            let has_choices = role
                .rules
                .iter()
                .any(|rule| rule.register_chosen_at_start().is_some());

            // Each actor chooses independently, so any function will do that maps every actor to
            // one of its own possible values.
            text.push_str(&if has_choices {
                format!(
                    "    /\\ {variable} \\in\n           \
                     {{f \\in [{all} -> UNION {{{firsts}(a) : a \\in {all}}}] :\n               \
                     \\A a \\in {all} : f[a] \\in {firsts}(a)}}\n"
                )
            } else {
                format!("    /\\ {variable} = [self \\in {all} |-> {first}(self)]\n")
            });
        }

        if self.tracks_crashes {
            let alive = &self.names.alive;
            let everybody = self.names.all_actors_expr();
            text.push_str(&format!("    /\\ {alive} = {everybody}\n"));
        }
        if self.program.has_click_limit() {
            text.push_str(&format!("    /\\ {} = 0\n", self.names.clicks[0]));
        }

        // Six names fit on a line, and further lines are aligned after `[type \in {`.
        let messages = self.program.messages.chunks(6);
        let lines: Vec<String> = messages
            .map(|some| join_with_commas(some.iter().map(|name| format!("\"{name}\""))))
            .collect();
        let types = lines.join(&format!(",\n{}", " ".repeat(22)));
        let network = &self.names.network;
        text.push_str(&format!(
            "    /\\ {network} =\n           [type \\in {{{types}}} |-> EmptyBag]\n"
        ));

        text
    }

    /// Renders the set of all initial values of an actor, if some can be chosen.
    fn render_possible_initial_states(&mut self, role: usize) -> String {
        let program = self.program;
        let mut scope = TermScope {
            bound: vec!["self".to_string()],
            ..TermScope::default()
        };

        let mut values = Vec::new();
        let mut sets = Vec::new();
        for rule in &program.roles[role].rules {
            let (Some(_), Some(choices)) =
                (rule.register_chosen_at_start(), rule.parameter_domain())
            else {
                continue;
            };

            let (bound, domain) = self.enter_quantifier(&rule.locals, choices, &mut scope);
            let value = &scope.locals[scope.locals.len() - 1].text;
            values.push(format!("!.{} = {value}", rule.locals[0]));
            sets.push(format!("{} \\in {domain}", bound[0]));
        }

        if values.is_empty() {
            return String::new();
        }
        let RoleNames {
            initial: first,
            initial_set: firsts,
            ..
        } = &self.names.roles[role];
        let values = join_with_commas(values);
        let sets = join_with_commas(sets);
        format!("{firsts}(self) ==\n    {{[{first}(self) EXCEPT {values}] :\n        {sets}}}\n\n")
    }

    /// Renders the operators for sending and receiving messages, and for clicks.
    fn render_helper_operators(&self) -> String {
        self.render_network_operators() + &self.render_click_operator()
    }

    /// Renders `Click`, which counts the actions by hand if their number is limited.
    fn render_click_operator(&self) -> String {
        if !self.program.has_click_limit() {
            return String::new();
        }

        let [clicks, maximum] = &self.names.clicks;
        format!(
            "\n\\* Somebody clicks an actor.\nClick ==\n    \
             /\\ {maximum} = 0 \\/ {clicks} < {maximum}\n    \
             /\\ {clicks}' = IF {maximum} = 0 THEN 0 ELSE {clicks} + 1\n"
        )
    }

    fn render_network_operators(&self) -> String {
        let network = &self.names.network;
        let duplicates = &self.names.duplicates;
        let variable = &self.names.roles[0].variable;

        let comment = if self.program.loses_nothing {
            r"\* A message under way arrives at any moment.".to_string()
        } else {
            format!(
                r"\* A message under way arrives at any moment, or never: a loss needs no step.
\* With `{duplicates}` it stays, to arrive again. A message that would change nothing and send
\* nothing is no step: that is what conditions like `{variable}' # {variable}` say."
            )
        };

        format!(
            r"{comment}

Arriving(self, type) == {{m \in BagToSet({network}[type]) : m.to = self}}

With(net, msgs) ==
    [type \in DOMAIN net |->
        LET new == {{m \in msgs : m.type = type}}
        IN  IF {duplicates}
            THEN SetToBag(BagToSet(net[type]) \cup new)
            ELSE net[type] (+) SetToBag(new)]

Without(m) ==
    IF {duplicates}
    THEN {network}
    ELSE [{network} EXCEPT ![m.type] = @ (-) SetToBag({{m}})]

Send(msgs)     == {network}' = With({network}, msgs)
Receive(m)     == {network}' = Without(m)
Reply(m, msgs) == {network}' = With(Without(m), msgs)
"
        )
    }

    /// Renders the next-state relation and the specification.
    fn render_next_and_spec(&self, actions: &[Vec<Action>]) -> String {
        // With a limit on channels, `Next` is defined later, as `Step` with that limit.
        let name = if self.has_channel_limit() {
            "Step"
        } else {
            "Next"
        };
        let mut text = format!("{name} ==\n");

        for (names, actions) in self.names.roles.iter().zip(actions) {
            let action_calls = actions.iter().filter_map(|action| action.call.as_ref());
            let lines = render_step_disjuncts(&action_calls.collect::<Vec<_>>());

            match lines.as_slice() {
                [] => {}
                [line] => {
                    text.push_str(&format!(
                        "    \\/ \\E self \\in {} : {line}\n",
                        names.actor_set
                    ));
                }
                _ => {
                    text.push_str(&format!("    \\/ \\E self \\in {} :\n", names.actor_set));
                    text.extend(lines.iter().map(|line| format!("        \\/ {line}\n")));
                }
            }
        }

        // Other messages need no step for their loss: they simply never arrive. The mask has one
        // bit per message, at its ID.
        let tracked = self.program.arrival_is_step_message_mask();
        let messages = (0..).zip(&self.program.messages);
        let tracked: Vec<String> = messages
            .filter(|(index, _)| tracked >> index & 1 == 1)
            .map(|(_, name)| format!("\"{name}\""))
            .collect();

        let mut lose = String::new();
        if !tracked.is_empty() {
            lose = self.render_lose_action();
            let network = &self.names.network;

            let types = if tracked.len() == self.program.messages.len() {
                format!("DOMAIN {network}")
            } else {
                format!("{{{}}}", join_with_commas(tracked))
            };
            text.push_str(&format!(
                "    \\/ \\E type \\in {types} : \\E m \\in BagToSet({network}[type]) : Lose(m)\n"
            ));
        }

        // A definition needs a body, even if no rule is a step.
        if text.ends_with("==\n") {
            text.push_str("    FALSE\n");
        }

        let text = lose + &text + &self.render_channel_limit();
        let vars = &self.names.vars;
        // Only liveness claims depend on fairness.
        if !self.program.has_claim_of_kind(&ClaimKind::Eventually) {
            return format!("{text}\nSpec == Init /\\ [][Next]_{vars}\n");
        }

        format!(
            "{text}\n{}\nSpec == Init /\\ [][Next]_{vars} /\\ ActorsAct /\\ MessagesArrive\n{}",
            self.render_fairness_conditions(actions),
            self.render_fair_loss_spec(actions)
        )
    }

    /// Renders a `Next` that allows only steps after which no channel is over its capacity.
    fn render_channel_limit(&self) -> String {
        if !self.has_channel_limit() {
            return String::new();
        }

        let network = &self.names.network;
        let maximum = &self.names.per_channel;
        let everybody = self.names.all_actors_expr();

        format!(
            "\n\\* No channel holds too many messages after a step.\n\
             HasRoom ==\n    \\/ {maximum} = 0\n    \
             \\/ \\A a, b \\in {everybody} :\n           \
             Total([type \\in DOMAIN {network}' |->\n               \
             Cardinality(UNION {{{{<<m, n>> : n \\in 1 .. CopiesIn(m, {network}'[type])}} :\n\
             \x20                  m \\in {{m \\in BagToSet({network}'[type]) : \
             m.from = a /\\ m.to = b}}}})]) <= {maximum}\n\n\
             Next == Step /\\ HasRoom\n"
        )
    }

    /// Renders the loss of a message, which is a step if its arrival always is.
    fn render_lose_action(&self) -> String {
        let names = &self.names;
        let mut unchanged: Vec<&String> = names.roles.iter().map(|role| &role.variable).collect();
        unchanged.push(&names.alive);
        if self.program.has_click_limit() {
            unchanged.push(&names.clicks[0]);
        }
        let unchanged = join_with_commas(unchanged);

        let losses = &names.losses;
        let alive = &names.alive;
        format!(
            "\\* A message gets lost if its receiver is down or, with `{losses}`, at any time.\n\
             Lose(m) ==\n    /\\ {losses} \\/ m.to \\notin {alive}\n    /\\ Receive(m)\n    \
             /\\ UNCHANGED <<{unchanged}>>\n\n"
        )
    }

    /// Returns, for each role and message, the actions that receive it.
    fn group_actions_by_received_message(&self, actions: &[Vec<Action>]) -> Vec<Arrival<'_>> {
        let mut arrivals = Vec::new();
        for (names, actions) in self.names.roles.iter().zip(actions) {
            for message in &self.program.messages {
                let mut calls = Vec::new();
                for action in actions {
                    if let Some(ActionCall::WithMessage(name, received)) = &action.call
                        && received == message
                    {
                        calls.push(format!("{name}(self, m)"));
                    }
                }

                if !calls.is_empty() {
                    arrivals.push(Arrival {
                        actor_set: &names.actor_set,
                        message,
                        calls,
                    });
                }
            }
        }
        arrivals
    }

    /// Renders the fairness of an arrival for each receiver and sender. `fairness` is `WF` or `SF`.
    fn render_arrival_fairness(&self, fairness: &str, arrival: &Arrival<'_>) -> String {
        let Arrival {
            actor_set: all,
            message,
            calls,
        } = arrival;

        let calls = calls.join(" \\/ ");
        let everybody = self.names.all_actors_expr();
        let vars = &self.names.vars;
        let room = if self.has_channel_limit() {
            " /\\ HasRoom"
        } else {
            ""
        };

        format!(
            "\\A self \\in {all}, a \\in {everybody} : {fairness}_{vars}(\n           \
             \\E m \\in Arriving(self, \"{message}\") : m.from = a /\\ ({calls}){room})"
        )
    }

    /// Renders `FairSpec`, which adds strong fairness of arrivals for searches with `fair losses`.
    fn render_fair_loss_spec(&self, actions: &[Vec<Action>]) -> String {
        let mut searches = self.program.searches.iter();
        if !searches.any(|search| search.fair_losses) {
            return String::new();
        }

        let mut text = String::from(
            "\n\\* Of the messages that are sent again and again, some arrive.\nLossesAreFair ==\n",
        );

        for arrival in self.group_actions_by_received_message(actions) {
            text.push_str(&format!(
                "    /\\ {}\n",
                self.render_arrival_fairness("SF", &arrival)
            ));
        }
        text.push_str("\nFairSpec == Spec /\\ LossesAreFair\n");
        text
    }

    /// Renders the fairness conditions for actions, crashes and messages.
    fn render_fairness_conditions(&self, actions: &[Vec<Action>]) -> String {
        let roles = &self.names.roles;
        let vars = &self.names.vars;
        let room = if self.has_channel_limit() {
            " /\\ HasRoom"
        } else {
            ""
        };

        let mut acts = Vec::new();
        for ((role, names), actions) in self.program.roles.iter().zip(roles).zip(actions) {
            let all = &names.actor_set;
            // The same filter as in `translate_role_actions`, so that rules and actions line up.
            let is_step = |rule: &&Rule| {
                rule.trigger != Trigger::Restart && rule.register_chosen_at_start().is_none()
            };

            for (rule, action) in role.rules.iter().filter(is_step).zip(actions) {
                // Nobody is obliged to click.
                if rule.is_click_action() {
                    continue;
                }

                let call = match &action.call {
                    Some(action_call @ (ActionCall::Plain(_) | ActionCall::WithParameter(_))) => {
                        render_action_call(action_call)
                    }
                    Some(ActionCall::WithMessage(..)) | None => continue,
                };

                let fairness = if rule.is_strongly_fair() { "SF" } else { "WF" };
                let act = format!("{fairness}_{vars}({call}{room})");
                acts.push(format!("\\A self \\in {all} : {act}"));
            }

            // Eventually no actor crashes any more. Otherwise, endless crashes would refute almost
            // any liveness claim.
            if self.tracks_crashes && !role.outside {
                let crash = &names.crash;
                acts.push(format!("<>[][\\A self \\in {all} : ~{crash}(self)]_{vars}"));
            }
        }

        let mut arrivals = Vec::new();
        for mut arrival in self.group_actions_by_received_message(actions) {
            // Losing a message satisfies this fairness, too: it only must not stay in flight
            // forever.
            arrival.calls.push("Lose(m)".to_string());
            arrivals.push(self.render_arrival_fairness("WF", &arrival));
        }

        format!(
            "\\* An action that stays possible happens in the end, unless it waits for a click,\n\
             \\* and crashes stop at some point.\nActorsAct ==\n{}\n\
             \\* Messages arrive or get lost.\nMessagesArrive ==\n{}",
            render_conjunction(&acts),
            render_conjunction(&arrivals)
        )
    }
}

/// The actions with which a role receives a message.
struct Arrival<'a> {
    /// The set of all actors of the role.
    actor_set: &'a str,
    message: &'a str,
    /// The calls of these actions.
    calls: Vec<String>,
}

/// Renders a conjunction, one condition per line.
fn render_conjunction(conditions: &[String]) -> String {
    if conditions.is_empty() {
        return "    TRUE\n".to_string();
    }
    conditions
        .iter()
        .map(|condition| format!("    /\\ {condition}\n"))
        .collect()
}

/// Renders the call of an action.
fn render_action_call(action_call: &ActionCall) -> String {
    match action_call {
        ActionCall::Plain(name) => format!("{name}(self)"),
        ActionCall::WithParameter(call) => call.clone(),
        ActionCall::WithMessage(name, _) => format!("{name}(self, m)"),
    }
}

/// Renders the steps that an actor may take. Actions for the same type of message are combined.
fn render_step_disjuncts(actions: &[&ActionCall]) -> Vec<String> {
    let is_same = |a: &&ActionCall, b: &&ActionCall| match (a, b) {
        (ActionCall::WithMessage(_, a), ActionCall::WithMessage(_, b)) => a == b,
        _ => false,
    };

    let mut lines = Vec::new();
    for same in actions.chunk_by(is_same) {
        let calls: Vec<String> = same
            .iter()
            .map(|action_call| render_action_call(action_call))
            .collect();

        let ActionCall::WithMessage(_, message) = same[0] else {
            lines.extend(calls);
            continue;
        };

        let arriving = format!("\\E m \\in Arriving(self, \"{message}\") :");
        lines.push(match calls.as_slice() {
            [call] => format!("{arriving} {call}"),
            _ => format!(
                "{arriving}\n            \\/ {}",
                calls.join("\n            \\/ ")
            ),
        });
    }
    lines
}

/// Renders a declaration of names, separated by commas, each with a comment.
fn render_declaration_list(keyword: &str, names: &[(&String, String)]) -> String {
    // One more column for the comma.
    let width = max_name_length(names.iter().map(|(name, _)| *name)) + 1;
    let mut text = format!("{keyword}\n");

    for (index, (name, comment)) in names.iter().enumerate() {
        let comma = if index + 1 < names.len() { "," } else { "" };
        let name = format!("{name}{comma}");
        text.push_str(&format!("    {name:width$}  \\* {comment}\n"));
    }
    text
}

/// Returns the length of the longest name.
fn max_name_length<'n>(names: impl Iterator<Item = &'n String>) -> usize {
    names.map(String::len).max().unwrap_or(0)
}
