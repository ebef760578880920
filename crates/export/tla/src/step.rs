//! Turns the effect of a rule into conjuncts that describe the next state: the registers of the
//! actor, the messages in flight, and everything that stays the same.

use crate::effect::{Receivers, SymbolicEffect, SymbolicSend};
use crate::term::{Translator, contains_identifier, join_with_commas};
use protocol::program::{LabelId, Rule, Trigger};

/// The maximum length of a line, in characters, before it is split.
const WIDTH: usize = 100;

/// One clause of an `EXCEPT`: a register, its new value, and a comment.
pub struct ExceptClause {
    /// The name of the register.
    pub name: String,
    /// The value.
    pub value: String,
    /// The comment at the end of the line; may be empty.
    pub comment: String,
}

impl Translator<'_> {
    /// Renders the conjunct for the actor's new registers, if they change.
    pub fn render_register_update(
        &self,
        role: usize,
        effect: &SymbolicEffect,
        is_reset_by_crash: bool,
    ) -> Option<String> {
        let variable = &self.names.roles[role].variable;
        let mut clauses = Vec::new();

        for register in &effect.assigned {
            let labels = effect
                .labels
                .iter()
                .filter(|(labelled, _)| labelled == register);
            clauses.push(ExceptClause {
                name: effect.scope.register_names[usize::from(register.0)].clone(),
                value: effect.scope.registers[usize::from(register.0)].text.clone(),
                comment: labels
                    .map(|(_, label)| self.render_label_comment(Some(*label)))
                    .collect(),
            });
        }

        // 11 is the column of continuation lines: four more than the text of a conjunct.
        let change = match (is_reset_by_crash, clauses.is_empty()) {
            (false, true) => return None,
            (true, true) => " ![self] = me]".to_string(),
            (true, false) => {
                let clauses = render_except_clauses("!", &clauses, 11, "]]");
                format!(" ![self] = [me EXCEPT{clauses}")
            }
            (false, false) => render_except_clauses("![self]", &clauses, 11, "]"),
        };

        Some(format!("{variable}' = [{variable} EXCEPT{change}"))
    }

    /// Renders the condition that a message has an effect, if it may have none: then it stays in
    /// flight.
    pub fn render_has_effect_condition(
        &self,
        role: usize,
        effect: &SymbolicEffect,
    ) -> Option<String> {
        // A set of receivers may be empty, and a loop may not run, so only an unconditional message
        // to one actor is certain to be sent.
        let is_sure = |send: &SymbolicSend| {
            let is_always = send.conditions.is_empty() && send.loops.is_empty();
            is_always && matches!(send.receivers, Receivers::One(_))
        };
        if effect.sends.iter().any(is_sure) {
            return None;
        }

        let variable = &self.names.roles[role].variable;
        let mut disjuncts: Vec<String> = Vec::new();
        if !effect.assigned.is_empty() {
            disjuncts.push(format!("{variable}' # {variable}"));
        }

        // Otherwise, the step has an effect if a register changes or any of the messages is sent.
        for send in &effect.sends {
            let SymbolicSend {
                receivers,
                conditions: when,
                loops,
                ..
            } = send;

            let mut conditions = when.clone();
            if let Receivers::All(receivers) = receivers {
                conditions.push(format!("{receivers} # {{}}"));
            }

            let mut disjunct = match conditions.len() {
                0 => "TRUE".to_string(),
                1 => conditions.remove(0),
                _ => format!("({})", conditions.join(r" /\ ")),
            };

            // Wrap from the inside out, because an inner set may use the variable of an outer loop.
            for (bound, set) in loops.iter().rev() {
                disjunct = format!("(\\E {bound} \\in {set} : {disjunct})");
            }
            disjuncts.push(disjunct);
        }
        Some(disjuncts.join(r" \/ "))
    }

    /// Renders the conjunct for the messages in flight, if they change.
    pub fn render_network_update(&self, rule: &Rule, effect: &SymbolicEffect) -> Option<String> {
        let receives = matches!(rule.trigger, Trigger::Message { .. });

        let mut labels: Vec<LabelId> = Vec::new();
        for label in effect.sends.iter().flat_map(|sending| &sending.labels) {
            if !labels.contains(label) {
                labels.push(*label);
            }
        }

        let comments: String = labels
            .iter()
            .map(|label| self.render_label_comment(Some(*label)))
            .collect();

        let network = &self.names.network;
        // The numbers are the columns at which the sets of messages begin.
        let text = match effect.sends.as_slice() {
            [] if receives => "Receive(m)".to_string(),
            [] => return None,
            [one] if receives => format!("Reply(m, {})", self.render_sent_messages(one, 16)),
            [one] => format!("Send({})", self.render_sent_messages(one, 12)),
            all => {
                // A variable gets its next value only once, so several sends become nested calls.
                let first = if receives { "Without(m)" } else { network };
                let begin = format!("{network}' = {}{first}", "With(".repeat(all.len()));
                all.iter().fold(begin, |text, one| {
                    format!(
                        "{text},\n{}{})",
                        " ".repeat(11),
                        self.render_sent_messages(one, 11)
                    )
                })
            }
        };

        Some(format!("{text}{comments}"))
    }

    /// Renders the set of the messages that are sent, beginning at this column.
    fn render_sent_messages(&self, send: &SymbolicSend, column: usize) -> String {
        if let Some(nested) = self.render_send_in_nested_loops(send) {
            return nested;
        }

        // In a loop, the condition may use the loop variable, so it filters the loop's set instead
        // of becoming an `IF` around the result.
        let mut generators = Vec::new();
        let mut when = send.conditions.join(r" /\ ");
        if let [(bound, set)] = send.loops.as_slice()
            && !when.is_empty()
        {
            generators.push(format!("{bound} \\in {{{bound} \\in {set} : {when}}}"));
            when.clear();
        } else {
            let each = send.loops.iter();
            generators.extend(each.map(|(bound, set)| format!("{bound} \\in {set}")));
        }

        let to = match &send.receivers {
            Receivers::One(to) => to.as_str(),
            Receivers::All(all) => {
                generators.push(format!("a \\in {all}"));
                "a"
            }
        };

        let all = if generators.is_empty() {
            String::new()
        } else {
            format!(" : {}", join_with_commas(generators))
        };

        let name = &self.program.messages[send.message];
        let head = format!("{{[type |-> \"{name}\", from |-> self, to |-> {to}");
        let carries = &send.carries;
        let count = u8::try_from(carries.len()).expect("a message has only a few fields");
        let fields = self
            .message_field_names(send.message, count)
            .into_iter()
            .zip(carries);
        let fields = join_with_commas(fields.map(|(field, value)| format!("{field} |-> {value}")));

        // `suffix_width` leaves room for what follows on the line, such as a closing bracket.
        let set = |column: usize, suffix_width: usize| {
            if fields.is_empty() {
                return format!("{head}]{all}}}");
            }
            let line = format!("{head}, {fields}]{all}}}");
            if column + line.chars().count() + suffix_width < WIDTH {
                return line;
            }
            // The fields line up with the first one, after `{[`.
            let indent = " ".repeat(column + 2);
            format!("{head},\n{indent}{fields}]{all}}}")
        };

        if when.is_empty() {
            return set(column, 1);
        }

        let line = format!("IF {when} THEN {} ELSE {{}}", set(0, 0));
        if column + line.chars().count() < WIDTH {
            return line;
        }
        let indent = " ".repeat(column);
        // `THEN ` is five columns wide.
        let set = set(column + 5, 0);
        format!("IF {when}\n{indent}THEN {set}\n{indent}ELSE {{}}")
    }

    /// Renders the sent messages as a union of sets, if one loop depends on another, or if several
    /// loops decide whether the message is sent.
    fn render_send_in_nested_loops(&self, send: &SymbolicSend) -> Option<String> {
        let SymbolicSend {
            receivers,
            conditions: when,
            loops,
            ..
        } = send;
        let inner = match receivers {
            Receivers::All(all) => Some(all),
            Receivers::One(_) => None,
        };

        // In `{e : x \in S, y \in T}`, TLA+ does not allow `T` to mention `x`.
        let sets = loops.iter().map(|(_, set)| set).chain(inner);
        let is_nested = loops.iter().enumerate().any(|(index, (bound, _))| {
            sets.clone()
                .skip(index + 1)
                .any(|set| contains_identifier(set, bound))
        }) || (loops.len() > 1 && !when.is_empty());
        if !is_nested {
            return None;
        }

        let alone = SymbolicSend {
            loops: Vec::new(),
            ..send.clone()
        };
        // The column at which it ends up is not known, so it is put on one line.
        let once = self.render_sent_messages(&alone, 0);
        let mut text = once.split_whitespace().collect::<Vec<&str>>().join(" ");

        for (bound, set) in loops.iter().rev() {
            text = format!("UNION {{{text} : {bound} \\in {set}}}");
        }
        Some(text)
    }

    /// Renders the conjunct for the variables that do not change, if there are any.
    pub fn render_unchanged_clause(
        &self,
        role: usize,
        rule: &Rule,
        effect: &SymbolicEffect,
        is_reset_by_crash: bool,
    ) -> Option<String> {
        let changes = is_reset_by_crash || !effect.assigned.is_empty();
        let receives = matches!(rule.trigger, Trigger::Message { .. });
        let mut variables: Vec<&str> = Vec::new();
        for (index, names) in self.names.roles.iter().enumerate() {
            if index != role || !changes {
                variables.push(&names.variable);
            }
        }

        if self.tracks_crashes && rule.trigger != Trigger::Restart {
            variables.push(&self.names.alive);
        }
        if !receives && effect.sends.is_empty() {
            variables.push(&self.names.network);
        }
        if self.program.has_click_limit() && !rule.is_click_action() {
            variables.push(&self.names.clicks[0]);
        }

        match variables.as_slice() {
            [] => None,
            [one] => Some(format!("UNCHANGED {one}")),
            _ => Some(format!("UNCHANGED <<{}>>", join_with_commas(variables))),
        }
    }
}

/// Renders the clauses after `EXCEPT`, on one line if there is only a short one.
pub fn render_except_clauses(
    prefix: &str,
    clauses: &[ExceptClause],
    column: usize,
    end: &str,
) -> String {
    let length = |it: &ExceptClause| it.value.len() + it.comment.len();
    // 45 columns are a rough allowance for the rest of the line, such as `x' = [x EXCEPT`. A larger
    // one moves more clauses to a line of their own.
    if let [clause] = clauses
        && column + clause.name.len() + length(clause) < WIDTH - 45
    {
        let ExceptClause {
            name,
            value,
            comment,
        } = clause;
        return format!(" {prefix}.{name} = {value}{end}{comment}");
    }

    let width = clauses
        .iter()
        .map(|clause| clause.name.len())
        .max()
        .unwrap_or(0);
    let indent = " ".repeat(column);
    let mut text = String::new();

    for (index, clause) in clauses.iter().enumerate() {
        let comma = if index + 1 < clauses.len() { "," } else { end };
        // 4 is for the dot before the name and the ` = ` after it.
        let line = column + prefix.len() + width + length(clause) + comma.len() + 4;
        let space = if line > WIDTH {
            format!("\n{indent}    ")
        } else {
            " ".to_string()
        };

        let ExceptClause {
            name,
            value,
            comment,
        } = clause;
        text.push_str(&format!(
            "\n{indent}{prefix}.{name:width$} ={space}{value}{comma}{comment}"
        ));
    }
    text
}
