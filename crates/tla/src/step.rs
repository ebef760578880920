//! Turns the effect of a rule into conjuncts that describe the next state: the registers of the
//! actor, the messages in flight, and everything that stays the same.

use crate::effect::{EffectTerms, SendTerms, Whom};
use crate::term::{Terms, commas, mentions};
use protocol::program::{LabelId, Rule, Trigger};

/// The maximum length of a line, in characters, before it is split.
const WIDTH: usize = 100;

/// One clause of an `EXCEPT`: a register, its new value, and a comment.
pub struct Exception {
    /// The name of the register.
    pub name: String,
    /// The value.
    pub value: String,
    /// The comment at the end of the line; may be empty.
    pub comment: String,
}

impl Terms<'_> {
    /// Renders the conjunct for the actor's new registers, if they change. `is_reset` says that a
    /// crash has reset them first.
    pub fn change(&self, role: usize, effect: &EffectTerms, is_reset: bool) -> Option<String> {
        let variable = &self.names.roles[role].holds;
        let mut clauses = Vec::new();

        for register in &effect.set {
            let labels = effect
                .labels
                .iter()
                .filter(|(labelled, _)| labelled == register);
            clauses.push(Exception {
                name: effect.scope.called[usize::from(register.0)].clone(),
                value: effect.scope.registers[usize::from(register.0)].text.clone(),
                comment: labels
                    .map(|(_, label)| self.comment(Some(*label)))
                    .collect(),
            });
        }

        // 11 is the column of continuation lines: four more than the text of a conjunct.
        let change = match (is_reset, clauses.is_empty()) {
            (false, true) => return None,
            (true, true) => " ![self] = me]".to_string(),
            (true, false) => {
                let clauses = exceptions("!", &clauses, 11, "]]");
                format!(" ![self] = [me EXCEPT{clauses}")
            }
            (false, false) => exceptions("![self]", &clauses, 11, "]"),
        };

        Some(format!("{variable}' = [{variable} EXCEPT{change}"))
    }

    /// Renders the condition that a message has an effect, if it may have none: then it stays in
    /// flight.
    pub fn is_a_step(&self, role: usize, effect: &EffectTerms) -> Option<String> {
        let is_sure = |sending: &SendTerms| {
            let is_always = sending.when.is_empty() && sending.each.is_empty();
            is_always && matches!(sending.whom, Whom::One(_))
        };
        if effect.sends.iter().any(is_sure) {
            return None;
        }

        let variable = &self.names.roles[role].holds;
        let mut disjuncts: Vec<String> = Vec::new();
        if !effect.set.is_empty() {
            disjuncts.push(format!("{variable}' # {variable}"));
        }

        for sending in &effect.sends {
            let SendTerms {
                whom, when, each, ..
            } = sending;

            let mut conditions = when.clone();
            if let Whom::All(whom) = whom {
                conditions.push(format!("{whom} # {{}}"));
            }

            let mut disjunct = match conditions.len() {
                0 => "TRUE".to_string(),
                1 => conditions.remove(0),
                _ => format!("({})", conditions.join(r" /\ ")),
            };

            for (bound, set) in each.iter().rev() {
                disjunct = format!("(\\E {bound} \\in {set} : {disjunct})");
            }
            disjuncts.push(disjunct);
        }
        Some(disjuncts.join(r" \/ "))
    }

    /// Renders the conjunct for the messages in flight, if they change.
    pub fn network(&self, rule: &Rule, effect: &EffectTerms) -> Option<String> {
        let receives = matches!(rule.trigger, Trigger::Message { .. });

        let mut labels: Vec<LabelId> = Vec::new();
        for label in effect.sends.iter().flat_map(|sending| &sending.labels) {
            if !labels.contains(label) {
                labels.push(*label);
            }
        }

        let comments: String = labels
            .iter()
            .map(|label| self.comment(Some(*label)))
            .collect();

        let network = &self.names.network;
        // The numbers are the columns at which the sets of messages begin.
        let text = match effect.sends.as_slice() {
            [] if receives => "Receive(m)".to_string(),
            [] => return None,
            [one] if receives => format!("Reply(m, {})", self.sent(one, 16)),
            [one] => format!("Send({})", self.sent(one, 12)),
            all => {
                let first = if receives { "Without(m)" } else { network };
                let begin = format!("{network}' = {}{first}", "With(".repeat(all.len()));
                all.iter().fold(begin, |text, one| {
                    format!("{text},\n{}{})", " ".repeat(11), self.sent(one, 11))
                })
            }
        };

        Some(format!("{text}{comments}"))
    }

    /// Renders the set of the messages that are sent, beginning at this column.
    fn sent(&self, sending: &SendTerms, column: usize) -> String {
        if let Some(nested) = self.sent_for_each(sending) {
            return nested;
        }

        let mut generators = Vec::new();
        let mut when = sending.when.join(r" /\ ");
        if let [(bound, set)] = sending.each.as_slice()
            && !when.is_empty()
        {
            generators.push(format!("{bound} \\in {{{bound} \\in {set} : {when}}}"));
            when.clear();
        } else {
            let each = sending.each.iter();
            generators.extend(each.map(|(bound, set)| format!("{bound} \\in {set}")));
        }

        let to = match &sending.whom {
            Whom::One(to) => to.as_str(),
            Whom::All(all) => {
                generators.push(format!("a \\in {all}"));
                "a"
            }
        };

        let all = if generators.is_empty() {
            String::new()
        } else {
            format!(" : {}", commas(generators))
        };

        let name = &self.program.messages[sending.message];
        let head = format!("{{[type |-> \"{name}\", from |-> self, to |-> {to}");
        let carries = &sending.carries;
        let count = u8::try_from(carries.len()).expect("the checker lets six pass");
        let fields = self.fields(sending.message, count).into_iter().zip(carries);
        let fields = commas(fields.map(|(field, value)| format!("{field} |-> {value}")));

        let set = |column: usize, suffix_width: usize| {
            if fields.is_empty() {
                return format!("{head}]{all}}}");
            }
            let line = format!("{head}, {fields}]{all}}}");
            if column + line.chars().count() + suffix_width < WIDTH {
                return line;
            }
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
        let set = set(column + 5, 0);
        format!("IF {when}\n{indent}THEN {set}\n{indent}ELSE {{}}")
    }

    /// Renders the sent messages as a union of sets, if one loop depends on another, or if several
    /// loops decide whether the message is sent.
    fn sent_for_each(&self, sending: &SendTerms) -> Option<String> {
        let SendTerms {
            whom, when, each, ..
        } = sending;
        let inner = match whom {
            Whom::All(all) => Some(all),
            Whom::One(_) => None,
        };

        let sets = each.iter().map(|(_, set)| set).chain(inner);
        let is_nested = each.iter().enumerate().any(|(index, (bound, _))| {
            sets.clone().skip(index + 1).any(|set| mentions(set, bound))
        }) || (each.len() > 1 && !when.is_empty());
        if !is_nested {
            return None;
        }

        let alone = SendTerms {
            each: Vec::new(),
            ..sending.clone()
        };
        let once = self.sent(&alone, 0);
        let mut text = once.split_whitespace().collect::<Vec<&str>>().join(" ");

        for (bound, set) in each.iter().rev() {
            text = format!("UNION {{{text} : {bound} \\in {set}}}");
        }
        Some(text)
    }

    /// Renders the conjunct for the variables that do not change, if there are any.
    pub fn unchanged(
        &self,
        role: usize,
        rule: &Rule,
        effect: &EffectTerms,
        is_reset: bool,
    ) -> Option<String> {
        let changes = is_reset || !effect.set.is_empty();
        let receives = matches!(rule.trigger, Trigger::Message { .. });
        let mut variables: Vec<&str> = Vec::new();
        for (index, names) in self.names.roles.iter().enumerate() {
            if index != role || !changes {
                variables.push(&names.holds);
            }
        }

        if self.is_up && rule.trigger != Trigger::Restart {
            variables.push(&self.names.alive);
        }
        if !receives && effect.sends.is_empty() {
            variables.push(&self.names.network);
        }
        if self.program.counts_clicks() && !rule.is_by_hand() {
            variables.push(&self.names.clicks[0]);
        }

        match variables.as_slice() {
            [] => None,
            [one] => Some(format!("UNCHANGED {one}")),
            _ => Some(format!("UNCHANGED <<{}>>", commas(variables))),
        }
    }
}

/// Renders the clauses after `EXCEPT`, on one line if there is only a short one.
pub fn exceptions(prefix: &str, clauses: &[Exception], column: usize, end: &str) -> String {
    let length = |it: &Exception| it.value.len() + it.comment.len();
    if let [clause] = clauses
        && column + clause.name.len() + length(clause) < WIDTH - 45
    {
        let Exception {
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
        let line = column + prefix.len() + width + length(clause) + comma.len() + 4;
        let space = if line > WIDTH {
            format!("\n{indent}    ")
        } else {
            " ".to_string()
        };

        let Exception {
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
