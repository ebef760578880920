//! Parses the `do` of a story without a protocol into steps.

use crate::cast::{Actor, Cast};
use crate::parse::picture_keys::{ActorResolver, validate_label};
use diagnostic::Span;
use diagnostic::reader::Reader;
use simulation::fault::{Fault, FaultTarget};
use story::RawBeat;
use table::toml_reader::Spanned;

/// The maximum number of steps, each of which becomes a rule.
const STEPS_MAX: usize = 60;
/// The signs that programming languages put before `=`.
const OPERATORS: [char; 8] = ['+', '-', '*', '/', ':', '!', '<', '>'];

/// One thing that happens.
pub(crate) struct Step {
    /// The index of its sentence.
    pub beat: usize,
    pub span: Span,
    pub action: Action,
}

pub(crate) enum Action {
    /// `shop > api: pay $5`
    Send(Route, String),
    /// `api: status = paid, tries = 2`
    Set(Vec<Actor>, Vec<Assignment>),
    /// `kill api`. Without actors, it hits all.
    ActorFault(Fault, Vec<Actor>),
    /// `drop shop > api`
    MessageFault(Fault, Route),
    /// `api gets pay $5`, for a message that is held back.
    Deliver(Vec<Actor>, String),
}

/// The senders and the receivers of a message: one actor or one role each.
#[derive(Clone)]
pub(crate) struct Route {
    pub from: Vec<Actor>,
    pub to: Vec<Actor>,
}

pub(crate) struct Assignment {
    pub name: String,
    pub value: String,
}

impl Route {
    /// Returns each sender with each receiver. Only an actor that is named twice sends to itself.
    pub fn pairs(&self) -> Vec<(Actor, Actor)> {
        let is_single = self.from.len() == 1 && self.to.len() == 1;
        let all = self
            .from
            .iter()
            .flat_map(|from| self.to.iter().map(|to| (*from, *to)));
        all.filter(|(from, to)| from != to || is_single).collect()
    }
}

/// Parses all steps of a story. Returns `None` after reporting all errors.
pub(crate) fn parse_steps(story: &[RawBeat], cast: &Cast, reader: &Reader) -> Option<Vec<Step>> {
    let mut steps = Vec::new();
    let mut is_valid = true;
    for (beat, raw) in story.iter().enumerate() {
        for Spanned { value, span } in &raw.does {
            let actions = StepParser { cast, reader, span }.parse(value.trim());
            is_valid &= actions.is_some();
            steps.extend(actions.into_iter().flatten().map(|action| Step {
                beat,
                span: span.clone(),
                action,
            }));
            if steps.len() > STEPS_MAX {
                let message = format!("this story has more than {STEPS_MAX} steps");
                let help = "split it across two slides; a fault that also sends its message counts \
                            as two steps, and a list as one for each arrow";
                return reader.error(span, message, help).into_none();
            }
        }
    }
    is_valid.then_some(steps)
}

struct StepParser<'a> {
    cast: &'a Cast,
    reader: &'a Reader,
    span: &'a Span,
}

impl StepParser<'_> {
    fn parse(&self, step: &str) -> Option<Vec<Action>> {
        let (first_word, rest) = step.split_once(' ').unwrap_or((step, ""));
        let fault = Fault::find_by_name(first_word).or_else(|| Fault::find_by_synonym(first_word));
        if let Some(info) = fault
            && !self.begins_with_actor(step)
        {
            return match info.target {
                FaultTarget::Actor => {
                    let actors = self.parse_actors(rest)?;
                    Some(vec![Action::ActorFault(info.fault, actors)])
                }
                FaultTarget::Message => self.parse_message_fault(info.fault, rest),
            };
        }

        let (who, text) = step.split_once(':').unwrap_or((step, ""));
        // A "gets" after the colon is a part of the text.
        if who.contains(" gets ")
            && let Some((receivers, label)) = step.split_once(" gets ")
        {
            let receivers = self.parse_actors(receivers)?;
            return Some(vec![Action::Deliver(receivers, label.trim().to_string())]);
        }
        if who.contains('>') && !text.trim().is_empty() {
            let routes = self.parse_routes(who)?;
            return Some(self.send_on_routes(&routes, text));
        }
        if let Some(assignments) = self.parse_assignments(text)
            && !who.is_empty()
        {
            return Some(vec![Action::Set(self.parse_actors(who)?, assignments)]);
        }
        self.report_unknown_form()
    }

    /// Whether a step begins with a name of the cast, which may look like a fault: `drop box`.
    fn begins_with_actor(&self, step: &str) -> bool {
        let ends = [step.find(['>', ':', ',']), step.find(" gets ")];
        ends.into_iter().flatten().min().is_some_and(|end| {
            let name = step[..end].trim_end_matches([' ', '-']);
            !self.cast.find_actors(name).is_empty()
        })
    }

    /// Parses `a > b` for the message that has just been sent, or `a > b: text`, which also sends
    /// it.
    fn parse_message_fault(&self, fault: Fault, message: &str) -> Option<Vec<Action>> {
        let (ends, label) = message.split_once(':').unwrap_or((message, ""));
        let routes = self.parse_routes(ends)?;

        let mut actions = Vec::new();
        if !label.trim().is_empty() {
            actions.extend(self.send_on_routes(&routes, label));
        }
        for route in routes {
            actions.push(Action::MessageFault(fault, route));
        }
        Some(actions)
    }

    fn send_on_routes(&self, routes: &[Route], label: &str) -> Vec<Action> {
        let label = self.parse_label(label);
        routes
            .iter()
            .map(|route| Action::Send(route.clone(), label.clone()))
            .collect()
    }

    /// Parses `a > b`, in which each side may be a list. Mermaid's arrows mean the same.
    fn parse_routes(&self, ends: &str) -> Option<Vec<Route>> {
        let Some((from, to)) = ends.split_once('>') else {
            return self.report_unknown_form();
        };

        // Both sides are parsed before either fails, so that all errors are reported.
        let senders = self.parse_groups(from.trim_end_matches('-'));
        let receivers = self.parse_groups(to.trim_start_matches('>'));
        let senders = senders?;
        let receivers = receivers?;

        let routes = senders.iter().flat_map(|from| {
            receivers.iter().map(|to| Route {
                from: from.clone(),
                to: to.clone(),
            })
        });
        // One step too many is enough for the story to be refused.
        Some(routes.take(STEPS_MAX + 1).collect())
    }

    /// Returns the actors for each name in a list.
    fn parse_groups(&self, names: &str) -> Option<Vec<Vec<Actor>>> {
        let resolver = ActorResolver {
            reader: self.reader,
            cast: self.cast,
        };
        let groups: Vec<_> = names
            .split(',')
            .map(|name| resolver.resolve_actors_at(name, self.span))
            .collect();
        groups
            .iter()
            .all(|actors| !actors.is_empty())
            .then_some(groups)
    }

    fn parse_actors(&self, names: &str) -> Option<Vec<Actor>> {
        if names.trim().is_empty() {
            return Some(Vec::new());
        }
        let mut actors = self.parse_groups(names)?.concat();
        actors.sort();
        actors.dedup();
        Some(actors)
    }

    /// Parses `a = 1, b = x, y`. A comma begins another assignment only if that has its own `=`.
    fn parse_assignments(&self, text: &str) -> Option<Vec<Assignment>> {
        let mut parts: Vec<(&str, String)> = Vec::new();
        for part in split_outside_brackets(text) {
            // In `query = a=1, b=2`, the signs without spaces belong to the value.
            let is_in_value = parts.last().is_some_and(|(_, value)| value.contains('='));
            let has_spaces = part.contains(" = ") || (is_in_value && text.contains(" = "));
            if let Some((name, value)) = part.split_once(if has_spaces { " = " } else { "=" })
                && !name.trim().is_empty()
            {
                self.refuse_calculation(part, name, value);
                parts.push((name, value.to_string()));
            } else {
                let (_, previous_value) = parts.last_mut()?;
                previous_value.extend([",", part]);
            }
        }

        let assignments = parts.iter().map(|(name, value)| Assignment {
            name: self.parse_label(name),
            value: self.parse_label(value),
        });
        Some(assignments.collect())
    }

    /// Refuses `tries += 1` and `tries = tries + 1`, which would be shown as they are.
    fn refuse_calculation(&self, assignment: &str, name: &str, value: &str) {
        // The sign in `tries += 1` is no part of the name, unlike those in `C++=1`.
        let before_sign = name.trim_end_matches(OPERATORS);
        let n_signs = name.len() - before_sign.len();
        let has_sign = !before_sign.trim().is_empty()
            && (n_signs == 1 || n_signs > 1 && before_sign.ends_with(' '));
        let has_operator = !assignment.contains(" = ") && (has_sign || value.starts_with('='));
        let name = before_sign.trim();
        let operation = value.trim().strip_prefix(name).unwrap_or_default();
        let uses_itself = ["+", " + ", " - ", " * "]
            .iter()
            .any(|sign| operation.starts_with(sign));

        if has_operator || uses_itself && !name.is_empty() {
            let assignment = assignment.trim();
            let message = format!("a story without a protocol does not calculate `{assignment}`");
            let help = format!("write the new value itself, like `{name} = 2`");
            self.reader.error(self.span, message, help);
        }
    }

    fn parse_label(&self, text: &str) -> String {
        validate_label(self.reader, &self.spanned(text))
    }

    fn spanned(&self, text: &str) -> Spanned<String> {
        Spanned {
            value: text.trim().to_string(),
            span: self.span.clone(),
        }
    }

    fn report_unknown_form<T>(&self) -> Option<T> {
        let names: Vec<String> = self
            .cast
            .actors()
            .map(|actor| match self.cast.role_size(actor.role) {
                1 => self.cast.role_name(actor).to_string(),
                _ => self.cast.actor_name(actor),
            })
            .collect();
        let first = names.first()?;
        let last = names.last()?;
        let help = format!(
            "write \"{first} > {last}: hello\", \"drop {first} > {last}: hello\", \
             \"{last}: status = done\" \
             or \"kill {last}\"; to click an actor, give the scene a `protocol`"
        );
        let message = "this step is not a message, a new value or a fault";
        self.reader.error(self.span, message, help).into_none()
    }
}

/// Splits a text at the commas that no pair of brackets encloses.
fn split_outside_brackets(text: &str) -> Vec<&str> {
    let mut starts = vec![0];
    // For each open bracket, how many parts had begun before it. One that stays open has no effect.
    let mut open = Vec::new();
    for (offset, character) in text.char_indices() {
        match character {
            ',' => starts.push(offset + 1),
            '(' | '[' | '{' => open.push(starts.len()),
            ')' | ']' | '}' => starts.truncate(open.pop().unwrap_or(starts.len())),
            _ => {}
        }
    }
    starts.push(text.len() + 1);
    starts
        .windows(2)
        .map(|pair| &text[pair[0]..pair[1] - 1])
        .collect()
}
