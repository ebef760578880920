//! Decides what the deck of a trace shows, from the author's settings and guesses about the rest.

use crate::guess::{self, CandidatePaths, ValuePath};
use crate::names::{humanize_name, replace_control_chars};
use crate::raw::State;
use crate::settings::TraceSettings;
use crate::value::Value;
use diagnostic::{Diagnostic, Diagnostics, suggest};
use scene::cast::ACTORS_PER_ROLE_MAX;
use std::collections::{BTreeMap, BTreeSet};
use table::toml_reader::Spanned;

/// The maximum number of characters in the name or the value of a register.
pub const TEXT_MAX: usize = 32;

/// The maximum number of characters in the name of an actor, which has to fit its badge.
const NAME_MAX: usize = 12;

/// Which parts of a trace the deck shows, and under which names.
#[derive(Debug)]
pub struct DisplayPlan {
    /// The role name of the actors.
    pub role: String,
    /// All actors of the model: the domain of its per-actor functions.
    pub domain: Vec<String>,
    /// The actors that the picture shows.
    pub actors: Vec<String>,
    /// The values shown for each actor.
    pub per_actor: Vec<DisplayedValue>,
    /// The global values shown.
    pub shared: Vec<DisplayedValue>,
    /// The path that says who is up or down.
    pub crash_status_path: Option<ValuePath>,
    /// The path to the messages.
    pub messages: Option<ValuePath>,
    /// Display texts that replace some values.
    pub words: BTreeMap<String, String>,
    /// The actions whose names say what happens.
    pub actions: BTreeSet<String>,
}

/// A value that the picture shows.
#[derive(Debug)]
pub struct DisplayedValue {
    /// Its path in a state.
    pub path: ValuePath,
    /// Its display name.
    pub label: String,
}

/// Creates the plan for these states. Adds errors in the settings to `diagnostics`.
pub fn build_display_plan(
    settings: &TraceSettings,
    states: &[State],
    diagnostics: &mut Diagnostics,
) -> DisplayPlan {
    let domain = guess::guess_actor_names(states);
    let paths = guess::find_displayable_value_paths(states, &domain);

    let down = match &settings.down {
        Some(down) => parse_and_check_value_path(down, &paths, diagnostics),
        None => guess::guess_crash_status_path(&paths, states, &domain),
    };

    let messages = match &settings.messages {
        Some(messages) => parse_and_check_value_path(messages, &paths, diagnostics),
        None => paths.messages.first().cloned(),
    };

    // Crashes and messages are drawn, so they are not also shown as values.
    let is_unused =
        |path: &&ValuePath| Some(*path) != down.as_ref() && Some(*path) != messages.as_ref();
    let unused = |all: &[ValuePath]| {
        all.iter()
            .filter(is_unused)
            .cloned()
            .collect::<Vec<ValuePath>>()
    };

    let mut own = Vec::new();
    let mut shared = Vec::new();
    if settings.show.is_empty() {
        own = guess::choose_actor_values_to_show(&unused(&paths.per_actor), states, &domain);
        shared = guess::choose_global_values_to_show(&unused(&paths.shared), states, &domain);
    }

    let role = settings.role.as_ref().map(|role| role.value.clone());
    let mut plan = DisplayPlan {
        role: role.unwrap_or_else(|| guess::guess_role_name(&domain)),
        actors: choose_actors_to_show(settings, &domain, states, diagnostics),
        per_actor: assign_short_labels(own),
        shared: assign_short_labels(shared),
        crash_status_path: down,
        messages,
        words: settings.words.clone(),
        actions: informative_action_names(states),
        domain,
    };

    for (path, label) in &settings.show {
        let mut shown = plan.per_actor.iter().chain(&plan.shared);
        if shown.any(|shown| shown.label == label.value) {
            let message = format!("two values are named `{}`", label.value);
            let help = "give each of them a unique name";
            diagnostics.push(Diagnostic::error(label.span.clone(), message).help(help));
            continue;
        }

        let shown = DisplayedValue {
            path: parse_dotted_path(&path.value),
            label: truncate_label(&label.value),
        };

        let is_own = |state: &State| {
            let first = plan.domain.first();
            first.is_some_and(|actor| {
                guess::lookup_actor_value(state, &shown.path, &plan.domain, actor).is_some()
            })
        };
        let is_shared = |state: &State| guess::lookup_global_value(state, &shown.path).is_some();

        // Any state will do, because a field or a key need not exist from the start.
        if states.iter().any(is_own) {
            plan.per_actor.push(shown);
        } else if states.iter().any(is_shared) {
            plan.shared.push(shown);
        } else {
            report_unknown_path(path, &paths, diagnostics);
        }
    }

    plan
}

/// Chooses the actors to show: those in the settings, or else as many as fit, preferring those
/// whose state changes.
fn choose_actors_to_show(
    settings: &TraceSettings,
    domain: &[String],
    states: &[State],
    diagnostics: &mut Diagnostics,
) -> Vec<String> {
    for Spanned { value, span: place } in &settings.actors {
        if !domain.contains(value) {
            let message = format!("no function in this trace is defined for `{value}`");
            let remedy = suggest::unknown_name_help(value, domain.iter().map(String::as_str));
            diagnostics.push(Diagnostic::error(place.clone(), message).help(remedy));
        }
    }

    let count_max = usize::from(ACTORS_PER_ROLE_MAX);

    if !settings.actors.is_empty() {
        let chosen = settings.actors.iter().take(count_max);
        return chosen.map(|actor| actor.value.clone()).collect();
    }

    if domain.len() <= count_max {
        return domain.to_vec();
    }

    let (changing, constant): (Vec<&String>, Vec<&String>) = domain.iter().partition(|actor| {
        let mut steps = states.windows(2);
        steps.any(|pair| {
            all_actor_values(&pair[0], domain, actor) != all_actor_values(&pair[1], domain, actor)
        })
    });
    let mut chosen: Vec<&String> = changing
        .into_iter()
        .chain(constant)
        .take(count_max)
        .collect();
    // Whether an actor changes decides only if it is shown. The order stays that of the model.
    chosen.sort_by_key(|actor| domain.iter().position(|known| known == *actor));
    chosen.into_iter().cloned().collect()
}

/// Returns the value of `actor` in each variable that is a function over the actors.
fn all_actor_values(state: &State, domain: &[String], actor: &str) -> Vec<Value> {
    let all = state
        .model_variables()
        .filter(|(_, value)| value.has_domain(domain));
    all.filter_map(|(_, value)| Some(value.lookup_key(actor)?.into_owned()))
        .collect()
}

fn parse_dotted_path(path: &str) -> ValuePath {
    path.split('.').map(str::to_string).collect()
}

/// Parses a path from the settings. Reports an error if it matches nothing in the trace.
fn parse_and_check_value_path(
    path: &Spanned<String>,
    paths: &CandidatePaths,
    diagnostics: &mut Diagnostics,
) -> Option<ValuePath> {
    let parsed = parse_dotted_path(&path.value);
    let all = paths
        .per_actor
        .iter()
        .chain(&paths.shared)
        .chain(&paths.messages);
    let is_known = all.into_iter().any(|known| known.starts_with(&parsed));
    if !is_known {
        report_unknown_path(path, paths, diagnostics);
    }
    is_known.then_some(parsed)
}

/// Reports a path that matches nothing in the trace.
fn report_unknown_path(
    path: &Spanned<String>,
    paths: &CandidatePaths,
    diagnostics: &mut Diagnostics,
) {
    let all: Vec<String> = paths
        .per_actor
        .iter()
        .chain(&paths.shared)
        .chain(&paths.messages)
        .map(|path| path.join("."))
        .collect();
    let message = format!("the states of this trace have no `{}`", path.value);
    let remedy = suggest::unknown_name_help(&path.value, all.iter().map(String::as_str));
    diagnostics.push(Diagnostic::error(path.span.clone(), message).help(remedy));
}

/// Labels each path with its last component, or with more of them if that is ambiguous.
fn assign_short_labels(paths: Vec<ValuePath>) -> Vec<DisplayedValue> {
    let last = |path: &ValuePath| path[path.len() - 1].clone();
    let mut labels: Vec<String> = Vec::new();
    for path in &paths {
        let last_part = last(path);
        let is_unique = paths
            .iter()
            .filter(|other| last(other) == last_part)
            .count()
            == 1;
        // A function key, such as `p1 1`, makes no sense as a label by itself.
        let is_name = last_part.starts_with(char::is_alphabetic) && !last_part.contains(' ');
        let count = if is_unique && is_name { 1 } else { 2 };

        let from = path.len().saturating_sub(count);
        let mut label = truncate_label(&humanize_name(&path[from..].join(" ")));
        if label.is_empty() || labels.contains(&label) {
            label = truncate_label(&path.join("."));
        }
        labels.push(label);
    }

    let shown = paths.into_iter().zip(labels);
    shown
        .map(|(path, label)| DisplayedValue { path, label })
        .collect()
}

/// Returns the action names that say what happens. Generic names do not, and neither does a name
/// that all steps share.
fn informative_action_names(states: &[State]) -> BTreeSet<String> {
    // No step leads to the first state, so its action does not count.
    let mut actions: BTreeSet<String> = states[1..]
        .iter()
        .filter_map(|state| state.action.clone())
        .collect();
    actions.retain(|action| !["step", "next", "Next"].contains(&action.as_str()));
    // With only one or two steps, a shared name may be a coincidence.
    if actions.len() == 1 && states.len() > 3 {
        actions.clear();
    }
    actions
}

/// Removes the parameters that TLC may print after an action: `Request(c1, {r1})`.
pub fn strip_action_parameters(action: &str) -> String {
    action.split('(').next().unwrap_or(action).to_string()
}

/// Truncates a text to [`TEXT_MAX`] characters, and replaces control characters.
pub fn truncate_label(text: &str) -> String {
    let text = replace_control_chars(text);
    match text.char_indices().nth(TEXT_MAX) {
        Some(_) => text.chars().take(TEXT_MAX - 1).chain(['…']).collect(),
        None => text,
    }
}

impl DisplayPlan {
    /// Returns the display name of an actor. A bare number would look like a value, so it gets the
    /// role's initial.
    pub fn actor_label(&self, actor: &str) -> String {
        let name = self.words.get(actor).map_or(actor, String::as_str);
        let mut letters: Vec<char> = Vec::new();

        if name.bytes().all(|byte| byte.is_ascii_digit()) {
            letters.extend(self.role.chars().take(1).flat_map(char::to_uppercase));
        }
        letters.extend(replace_control_chars(name).chars());

        if letters.len() <= NAME_MAX {
            return letters.into_iter().collect();
        }

        // The ends of addresses and hashes are enough to tell them apart.
        // Five characters at each end and the ellipsis stay within `NAME_MAX`.
        let end = &letters[letters.len() - 5..];
        letters[..5].iter().chain(&['…']).chain(end).collect()
    }

    /// Formats a value for the picture: `none` if it is empty.
    pub fn format_value(&self, value: &Value) -> String {
        let mut text = match value {
            Value::Set(items) | Value::List(items) => {
                let all: Vec<String> = items
                    .iter()
                    .map(|item| self.format_flattened(item))
                    .collect();
                all.join(", ")
            }
            value => self.format_flattened(value),
        };

        // New entries are at the end of a sequence, so cut its beginning, if possible between two
        // entries.
        if matches!(value, Value::List(_)) && text.chars().count() > TEXT_MAX {
            // This keeps `TEXT_MAX - 3` characters, so with the ellipsis it is not truncated again.
            let start = text
                .char_indices()
                .rev()
                .nth(TEXT_MAX - 4)
                .map_or(0, |(offset, _)| offset);
            let start = text[start..]
                .find(", ")
                .map_or(start, |offset| start + offset);
            text = format!("…{}", &text[start..]);
        }

        match text.trim() {
            "" => "none".to_string(),
            text => truncate_label(text),
        }
    }

    /// Returns the display texts of all atoms in a value, separated by spaces.
    fn format_flattened(&self, value: &Value) -> String {
        let all = |items: &mut dyn Iterator<Item = &Value>| {
            let all: Vec<String> = items.map(|item| self.format_flattened(item)).collect();
            if all.is_empty() {
                "none".to_string()
            } else {
                all.join(" ")
            }
        };
        match value {
            Value::Atom(text) => self.format_atom(text),
            Value::Set(items) | Value::List(items) => all(&mut items.iter()),
            Value::Record(fields) => all(&mut fields.iter().map(|(_, value)| value)),
            Value::Map(pairs) => all(&mut pairs.iter().flat_map(|(key, value)| [key, value])),
            Value::Tagged(tag, value) => {
                format!("{} {}", self.format_atom(tag), self.format_flattened(value))
            }
        }
    }

    /// Returns the display text of an atom: the author's replacement, or else `yes`, `no`, `none`
    /// or the atom itself.
    fn format_atom(&self, text: &str) -> String {
        if let Some(word) = self.words.get(text) {
            return word.clone();
        }

        // Models call the lack of a value `NoValue`, `NoNode` and so on.
        let rest = text.strip_prefix("No");
        let is_null = rest.is_some_and(|rest| rest.starts_with(char::is_uppercase));
        match text {
            "TRUE" | "true" => "yes".to_string(),
            "FALSE" | "false" => "no".to_string(),
            "" | "None" | "NONE" | "Nil" | "NIL" | "nil" | "null" | "NULL" => "none".to_string(),
            _ if is_null => "none".to_string(),
            _ => text.to_string(),
        }
    }
}
