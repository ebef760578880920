//! Guesses what a trace is about: who the actors are, what they hold, who is down, and where the
//! messages are.
//!
//! Models of distributed systems keep per-actor state in functions over a common set. So the actors
//! are the domain that most functions share. Values that never change are not shown.

use crate::message;
use crate::names::split_into_words;
use crate::raw::State;
use crate::value::Value;
use std::borrow::{Borrow, Cow};
use std::collections::BTreeSet;

/// The path to a value: a variable, followed by the fields and keys inside it.
pub type ValuePath = Vec<String>;

/// A value with more characters is split into its parts.
const VALUE_LENGTH_MAX: usize = 24;
/// Words in the names of variables that only count something.
const COUNTER_WORDS: [&str; 3] = ["counter", "count", "index"];
/// Words in the names of logical clocks.
const CLOCK_WORDS: [&str; 7] = ["ballot", "clock", "epoch", "round", "seq", "term", "view"];
/// How many levels of records are searched for functions.
const DEPTH_MAX: usize = 3;

/// The words in names of variables that say who is up, and who is down.
const UP_WORDS: [&str; 5] = ["up", "alive", "online", "running", "live"];
const DOWN_WORDS: [&str; 6] = ["down", "crashed", "dead", "failed", "offline", "stopped"];

/// Returns the domain that most functions share, or an empty list if there is none. Records and
/// sequences count less, because they need not be meant as functions.
pub fn guess_actor_names(states: &[State]) -> Vec<String> {
    // Each domain with its total weight, and the number of functions over it.
    let mut candidates: Vec<(Vec<String>, usize, usize)> = Vec::new();

    for (name, value) in states[0].model_variables() {
        visit_nested_fields(value, DEPTH_MAX, &mut |path, function| {
            let Some(domain) = function.domain().filter(|domain| !domain.is_empty()) else {
                return;
            };
            let domain: Vec<String> = domain.into_iter().map(Into::into).collect();

            // The actors are the same throughout a trace, so a domain that changes is not theirs.
            let is_stable = states.iter().all(|state| {
                let candidates = state
                    .variable_value(name)
                    .and_then(|value| lookup_record_path(value, path));
                candidates.is_some_and(|value| value.has_domain(&domain))
            });
            if !is_stable {
                return;
            }

            // Translations from PlusCal have a function `pc` over all processes.
            let weight = match function {
                _ if &**name == "pc" => 4,
                // A map is better evidence the more keys it has. The cap keeps one large table from
                // outweighing several functions over the actors.
                Value::Map(_) => 2 * domain.len().min(3),
                _ => 1,
            };

            match candidates.iter_mut().find(|(known, ..)| *known == domain) {
                Some(known) => {
                    known.1 += weight;
                    known.2 += 1;
                }
                None => candidates.push((domain, weight, 1)),
            }
        });
    }

    // A single record or sequence has a weight of 1, which is not enough evidence. Of several
    // domains with the same weight, the first one wins.
    let mut best: Option<(Vec<String>, usize)> = None;

    for (domain, weight, count) in candidates {
        let is_better = best
            .as_ref()
            .is_none_or(|(_, best_weight)| weight > *best_weight);
        if weight > 1 && weight >= count && is_better {
            best = Some((domain, weight));
        }
    }

    best.map(|(domain, _)| domain).unwrap_or_default()
}

/// Follows a path through records only.
fn lookup_record_path<'v>(value: &'v Value, path: &[String]) -> Option<&'v Value> {
    let Some((first, rest)) = path.split_first() else {
        return Some(value);
    };

    let Value::Record(fields) = value else {
        return None;
    };

    let (_, inner) = fields.iter().find(|(name, _)| name == first)?;
    lookup_record_path(inner, rest)
}

/// Calls `visit` with a value and the fields of its nested records, down to `depth`. Any of them
/// may be a function.
fn visit_nested_fields(value: &Value, depth: usize, visit: &mut dyn FnMut(&[String], &Value)) {
    fn visit_fields_recursively(
        value: &Value,
        path: &mut ValuePath,
        depth: usize,
        visit: &mut dyn FnMut(&[String], &Value),
    ) {
        visit(path, value);
        if let Value::Record(fields) = value
            && depth > 0
        {
            for (name, field) in fields {
                path.push(name.clone());
                visit_fields_recursively(field, path, depth - 1, visit);
                path.pop();
            }
        }
    }
    visit_fields_recursively(value, &mut Vec::new(), depth, visit);
}

/// Returns the value of `actor` at a path that passes through a function over `domain`. The actor's
/// key is not part of the path.
pub fn lookup_actor_value(
    state: &State,
    path: &[String],
    domain: &[String],
    actor: &str,
) -> Option<Value> {
    fn lookup_actor_value_below(
        value: &Value,
        path: &[String],
        domain: &[String],
        actor: &str,
    ) -> Option<Value> {
        if value.has_domain(domain) {
            return value.lookup_key(actor)?.lookup_path(path);
        }
        let (first, rest) = path.split_first()?;
        lookup_actor_value_below(&*value.lookup_key(first)?, rest, domain, actor)
    }
    lookup_actor_value_below(
        state.variable_value(path.first()?)?,
        &path[1..],
        domain,
        actor,
    )
}

/// Returns the value at a path that does not depend on an actor.
pub fn lookup_global_value(state: &State, path: &[String]) -> Option<Value> {
    state.variable_value(path.first()?)?.lookup_path(&path[1..])
}

/// The paths to everything that a picture could show.
#[derive(Debug, Default)]
pub struct CandidatePaths {
    /// The paths to values that each actor has.
    pub per_actor: Vec<ValuePath>,
    /// The paths to global values.
    pub shared: Vec<ValuePath>,
    /// The paths to collections of messages.
    pub messages: Vec<ValuePath>,
}

/// Finds and classifies the paths to all values of the model.
pub fn find_displayable_value_paths(states: &[State], domain: &[String]) -> CandidatePaths {
    let mut paths = CandidatePaths::default();
    for (name, _) in states[0].model_variables() {
        let values: Vec<&Value> = states
            .iter()
            .filter_map(|state| state.variable_value(name))
            .collect();
        classify_value_path(vec![name.to_string()], &values, domain, &mut paths);
    }
    paths
}

/// Classifies `path`, or the paths below it, given its value in each state.
fn classify_value_path(
    path: ValuePath,
    values: &[&Value],
    domain: &[String],
    paths: &mut CandidatePaths,
) {
    // Messages come first: an inbox per actor would also pass for a per-actor value.
    let mut all = values.iter();
    if all.any(|value| !message::find_messages(value, domain).is_empty()) {
        paths.messages.push(path);
        return;
    }

    if !domain.is_empty() && values.iter().all(|value| value.has_domain(domain)) {
        let mut actor_values: Vec<Value> = Vec::new();

        for value in values {
            let of_actors = domain.iter().filter_map(|actor| value.lookup_key(actor));
            actor_values.extend(of_actors.map(Cow::into_owned));
        }
        paths
            .per_actor
            .extend(split_into_leaf_paths(path, &actor_values));
        return;
    }

    match values.first() {
        Some(Value::Record(fields)) if values.iter().all(is_record) && path.len() <= DEPTH_MAX => {
            for (name, _) in fields {
                let suffix = [name.clone()];
                let inner: Vec<&Value> = values
                    .iter()
                    .filter_map(|record| lookup_record_path(record, &suffix))
                    .collect();
                classify_value_path([path.as_slice(), &suffix].concat(), &inner, domain, paths);
            }
        }
        Some(Value::Map(pairs)) => {
            let keys = pairs.iter().map(|(key, _)| key.to_flat_string());
            let entries = keys.map(|key| [&path[..], &[key]].concat());
            paths.shared.extend(entries);
        }
        _ => paths.shared.extend(split_into_leaf_paths(path, values)),
    }
}

fn is_record(value: &impl Borrow<Value>) -> bool {
    matches!(value.borrow(), Value::Record(_))
}

/// Returns the paths to the parts of `values` if they are records or too long to display; otherwise
/// `path` itself.
fn split_into_leaf_paths(path: ValuePath, values: &[impl Borrow<Value>]) -> Vec<ValuePath> {
    let values: Vec<&Value> = values.iter().map(Borrow::borrow).collect();

    let mut keys: Vec<&str> = Vec::new();
    if let Some(Value::Record(fields)) = values.first()
        && values.iter().all(is_record)
    {
        keys.extend(fields.iter().map(|(name, _)| name.as_str()));
    }

    let mut lengths = values
        .iter()
        .map(|value| value.to_flat_string().chars().count());
    if keys.is_empty() && lengths.any(|length| length > VALUE_LENGTH_MAX) {
        for part in values.iter().flat_map(|value| value.element_keys()) {
            if !keys.contains(&part) {
                keys.push(part);
            }
        }
    }

    // Splitting stops at a fixed depth, however deeply the values are nested.
    if keys.is_empty() || path.len() > 2 * DEPTH_MAX {
        return vec![path];
    }

    let mut paths = Vec::new();

    for part in keys {
        let part = [part.to_string()];
        let inner: Vec<Value> = values
            .iter()
            .filter_map(|value| value.lookup_path(&part))
            .collect();
        paths.extend(split_into_leaf_paths(
            [path.as_slice(), &part].concat(),
            &inner,
        ));
    }

    paths
}

/// Scores how informative a value is, given its history. A bug tends to be where something has just
/// changed, or where actors disagree: `n_distinct` is the number of different values at the end.
/// Counters exist for the model checker, and clocks only order events, so both rank lower.
fn relevance_score<T: PartialEq>(path: &[String], values: &[T], n_distinct: usize) -> usize {
    let changes = values.windows(2).filter(|pair| pair[0] != pair[1]).count();
    let changed_last = values.len() > 1 && values[values.len() - 2] != values[values.len() - 1];

    let words: Vec<String> = path
        .iter()
        .flat_map(|part| split_into_words(part))
        .collect();
    let has_word_from =
        |vocabulary: &[&str]| words.iter().any(|word| vocabulary.contains(&word.as_str()));
    let non_clock_bonus = if has_word_from(&CLOCK_WORDS) { 0 } else { 3 };

    match changes {
        0 => 0,
        _ if has_word_from(&COUNTER_WORDS) => 1,
        _ => {
            // Disagreement weighs most: one more distinct value is worth 4, more than the at most 3
            // for frequent changes. The caps keep long traces and large casts from inflating a
            // score.
            changes.min(3)
                + 4 * n_distinct.clamp(1, 4)
                + non_clock_bonus
                + if changed_last { 2 } else { 0 }
        }
    }
}

/// Chooses the per-actor values to show.
pub fn choose_actor_values_to_show(
    paths: &[ValuePath],
    states: &[State],
    domain: &[String],
) -> Vec<ValuePath> {
    // More would be too much to take in at once.
    let count_max = match domain.len() {
        1 => 5,
        2..=4 => 3,
        _ => 2,
    };
    top_scoring_or_first_paths(paths, count_max, |path| {
        let history: Vec<_> = states
            .iter()
            .map(|state| {
                domain
                    .iter()
                    .map(|actor| lookup_actor_value(state, path, domain, actor))
                    .collect::<Vec<Option<Value>>>()
            })
            .collect();

        let last = &history[history.len() - 1];
        let distinct = (0..last.len()).filter(|index| !last[..*index].contains(&last[*index]));
        relevance_score(path, &history, distinct.count())
    })
}

/// Chooses the shared values to show: up to six without actors, and otherwise at most one. That one
/// has to name an actor, or change in the last step. A value that changes in every step only
/// describes the step itself.
pub fn choose_global_values_to_show(
    paths: &[ValuePath],
    states: &[State],
    domain: &[String],
) -> Vec<ValuePath> {
    if domain.is_empty() {
        return top_scoring_or_first_paths(paths, 6, |path| {
            let values: Vec<_> = states
                .iter()
                .map(|state| lookup_global_value(state, path))
                .collect();
            relevance_score(path, &values, 1)
        });
    }

    top_scoring_paths(paths, 1, |path| {
        let values: Vec<_> = states
            .iter()
            .map(|state| lookup_global_value(state, path))
            .collect();
        // In a trace of up to three states, changing every time may be a coincidence.
        let always_changes = values.len() > 3 && values.windows(2).all(|pair| pair[0] != pair[1]);
        if is_step_counter_sequence(&values) || always_changes || name_means_alive(path).is_some() {
            return 0;
        }

        let changed_last = values.len() > 1 && values[values.len() - 2] != values[values.len() - 1];
        let mut all = values.iter().flatten();
        let names_an_actor = domain.len() > 1 && all.any(|value| is_actor_name(value, domain));

        if !changed_last && !names_an_actor {
            return 0;
        }
        relevance_score(path, &values, 1 + usize::from(names_an_actor))
    })
}

/// Returns whether a value is the name of an actor. Numbers do not count: they may mean anything.
fn is_actor_name(value: &Value, domain: &[String]) -> bool {
    value.as_atom().is_some_and(|name| {
        domain.iter().any(|actor| actor == name) && name.parse::<i64>().is_err()
    })
}

/// Returns whether the values are numbers that never decrease, and increase by at most 1.
fn is_step_counter_sequence(values: &[Option<Value>]) -> bool {
    let number = |value: &Option<Value>| value.as_ref()?.as_atom()?.parse::<i64>().ok();
    values.windows(2).all(|pair| {
        let after = number(&pair[1]).unwrap_or(-1);
        number(&pair[0]).is_some_and(|before| (before..=before + 1).contains(&after))
    })
}

/// Returns the highest-scoring paths, or the first ones if all score 0.
fn top_scoring_or_first_paths(
    paths: &[ValuePath],
    count_max: usize,
    score: impl Fn(&ValuePath) -> usize,
) -> Vec<ValuePath> {
    let all = top_scoring_paths(paths, count_max, score);
    if !all.is_empty() {
        return all;
    }
    paths.iter().take(count_max).cloned().collect()
}

/// Returns the highest-scoring paths in their original order, without those that score 0.
fn top_scoring_paths(
    paths: &[ValuePath],
    count_max: usize,
    score: impl Fn(&ValuePath) -> usize,
) -> Vec<ValuePath> {
    let mut ranked: Vec<(usize, usize)> = paths.iter().map(score).zip(0..).collect();
    ranked.retain(|(score, _)| *score > 0);
    // The highest score comes first, and the earlier path wins a tie.
    ranked.sort_by_key(|(score, index)| (usize::MAX - score, *index));
    ranked.truncate(count_max);

    ranked.sort_by_key(|(_, index)| *index);
    ranked
        .into_iter()
        .map(|(_, index)| paths[index].clone())
        .collect()
}

/// Returns whether the last name in a path means "up" (`true`) or "down" (`false`), or `None` for
/// neither.
pub fn name_means_alive(path: &[String]) -> Option<bool> {
    let words = split_into_words(path.last()?);
    let has_word_from =
        |vocabulary: &[&str]| words.iter().any(|word| vocabulary.contains(&word.as_str()));
    if has_word_from(&DOWN_WORDS) {
        return Some(false);
    }
    has_word_from(&UP_WORDS).then_some(true)
}

/// Guesses the path that says who is up or down: a boolean per actor, or a set of actors. The
/// shortest name wins: `crashed` rather than `newlyCrashed`.
pub fn guess_crash_status_path(
    paths: &CandidatePaths,
    states: &[State],
    domain: &[String],
) -> Option<ValuePath> {
    let own = paths
        .per_actor
        .iter()
        .filter(|path| is_boolean_per_actor(&states[0], path, domain));
    let shared = paths.shared.iter().filter(|path| {
        states
            .iter()
            .all(|state| is_set_of_actors(state, path, domain))
    });

    let named = own
        .chain(shared)
        .filter(|path| name_means_alive(path).is_some());
    named
        .min_by_key(|path| split_into_words(&path[path.len() - 1]).len())
        .cloned()
}

/// Returns whether each actor has a boolean at `path`.
fn is_boolean_per_actor(state: &State, path: &ValuePath, domain: &[String]) -> bool {
    let mut held = domain
        .iter()
        .map(|actor| lookup_actor_value(state, path, domain, actor));
    held.all(|value| value.is_some_and(|value| value.as_bool().is_some()))
}

/// Returns whether the value at `path` is a set of actors.
fn is_set_of_actors(state: &State, path: &ValuePath, domain: &[String]) -> bool {
    let Some(Value::Set(items)) = lookup_global_value(state, path) else {
        return false;
    };
    let mut names = items.iter().map(Value::as_atom);
    names.all(|name| name.is_some_and(|name| domain.iter().any(|actor| actor == name)))
}

/// Guesses a role name from the names of the actors: `node1` is a node, and `p1` probably a
/// process.
pub fn guess_role_name(actors: &[String]) -> String {
    let stems: BTreeSet<String> = actors
        .iter()
        .map(|name| {
            let letters = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
            letters.trim_end_matches('_').to_lowercase()
        })
        .collect();

    let Some(stem) = stems.first().filter(|_| stems.len() == 1) else {
        return "actor".to_string();
    };

    let known = [
        ("", "process"),
        ("p", "process"),
        ("n", "node"),
        ("s", "server"),
        ("c", "client"),
        ("r", "replica"),
        ("v", "validator"),
        ("w", "worker"),
    ];
    if let Some((_, role)) = known.iter().find(|(short, _)| short == stem) {
        return role.to_string();
    }

    // Other stems count only if several actors share them and they look like a word: one or two
    // letters are an abbreviation.
    let is_word = (3..=16).contains(&stem.len())
        && stem.bytes().all(|byte| byte.is_ascii_lowercase())
        && actors.len() > 1;
    if is_word { stem } else { "actor" }.to_string()
}
