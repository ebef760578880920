//! Turns what a sentence changes into the text of its key `changes`, and checks that text against
//! the run.
//!
//! `do` and `until` steer a run, so they say as little as possible, and a protocol can change its
//! meaning without contradicting them. `changes` has the values that the author saw. It is only
//! read after the run has been found, so it can never make a false sentence come true.
//!
//! An entry names actors, and then registers with their new values:
//! `replica 1, replica 2: version = 1, log = [1:x]`. A role stands for all its actors.

use crate::RawBeat;
use crate::clicks::resolve_actor_or_role;
use diagnostic::help::Help;
use diagnostic::reader::Reader;
use diagnostic::{Diagnostic, suggest, truncate_for_message};
use protocol::evaluate::EvalResult;
use protocol::format::actor_source_name;
use protocol::program::RegisterId;
use protocol::value::{ActorId, Value, actors_in_set};
use simulation::world::{Rules, Step, World};
use std::ops::Range;
use table::toml_reader::Spanned;

/// The number of missing changes that an error spells out.
const LISTED_MAX: usize = 3;

/// A register of one actor.
pub type ActorRegister = (ActorId, RegisterId);

/// The states of a story: its opening, and the end of each sentence.
pub struct StoryStates<'a> {
    rules: Rules<'a>,
    worlds: Vec<World>,
}

/// A register with the value that a sentence is expected to give it.
struct ExpectedChange {
    register: ActorRegister,
    value: Spanned<String>,
}

impl<'a> StoryStates<'a> {
    /// Replays the steps of each sentence.
    ///
    /// # Errors
    ///
    /// If a rule fails.
    pub fn replay(
        rules: Rules<'a>,
        opening: &World,
        beats: impl IntoIterator<Item = impl IntoIterator<Item = Step>>,
    ) -> EvalResult<StoryStates<'a>> {
        let mut world = opening.clone();
        let mut worlds = vec![world.clone()];
        for steps in beats {
            for step in steps {
                world.apply(rules, step)?;
            }
            worlds.push(world.clone());
        }
        Ok(StoryStates { rules, worlds })
    }

    /// Returns the state at the end of a sentence.
    pub fn world_after(&self, beat: usize) -> &World {
        &self.worlds[beat + 1]
    }

    /// Returns the entries of `changes` for a sentence, about the registers that are selected.
    pub fn format_changes(
        &self,
        beat: usize,
        is_selected: &dyn Fn(ActorRegister) -> bool,
    ) -> Vec<String> {
        let rules = self.rules;
        let mut entries = Vec::new();
        for role in rules.program.role_ids() {
            // Actors that get the same value share it, which keeps broadcasts short.
            let mut actors_by_change = Vec::new();
            for (id, register) in (0..)
                .map(RegisterId)
                .zip(&rules.program.roles[role].registers)
            {
                for actor in rules.cluster.actors_of_role(role) {
                    if is_selected((actor, id)) && self.has_changed(beat, (actor, id)) {
                        let value = self.value_after(beat, (actor, id));
                        let change = format!("{} = {value}", register.name);
                        add_to_group(&mut actors_by_change, change, actor);
                    }
                }
            }

            let mut changes_by_actors = Vec::new();
            for (change, actors) in actors_by_change {
                add_to_group(&mut changes_by_actors, actors, change);
            }
            changes_by_actors.sort();
            entries.extend(changes_by_actors.iter().map(|(actors, changes)| {
                format!("{}: {}", format_actors(rules, actors), changes.join(", "))
            }));
        }
        entries
    }

    /// Reports each sentence that no longer makes all changes that it lists. `scene` is the name of
    /// its scene.
    pub fn check(&self, story: &[RawBeat], scene: &str, reader: &Reader) {
        for (beat, raw) in story.iter().enumerate() {
            let expected = parse_changes(&raw.changes, self.rules, reader);
            let missing: Vec<&ExpectedChange> =
                expected.iter().filter(|it| !self.makes(beat, it)).collect();
            let Some(first) = missing.first() else {
                continue;
            };

            let message = format!(
                "sentence {} may have become false: {}",
                beat + 1,
                self.describe_differences(beat, &missing)
            );
            let stays =
                |it: &&ExpectedChange| is_same_value(&self.value_after(beat, it.register), it);
            let hint = if missing.iter().all(stays) {
                " A value that should stay as it is belongs in `until`."
            } else {
                ""
            };
            let help = format!(
                "it says “{}”; correct the protocol, or check that sentence and accept the new \
                 values.{hint} To accept them, run `synod tell --accept {scene}`",
                truncate_for_message(&raw.say.value)
            );
            let error = Diagnostic::error(first.value.span.clone(), message);
            reader.report(error.help(help));
        }
    }

    fn makes(&self, beat: usize, expected: &ExpectedChange) -> bool {
        self.has_changed(beat, expected.register)
            && is_same_value(&self.value_after(beat, expected.register), expected)
    }

    /// Says what happens instead of the missing changes, once for all actors that fare alike.
    fn describe_differences(&self, beat: usize, missing: &[&ExpectedChange]) -> String {
        let rules = self.rules;
        let mut groups = Vec::new();
        for expected in missing {
            let (actor, id) = expected.register;
            let register = &rules.role(actor).registers[id].name;
            let key = (register, self.describe_difference(beat, expected));
            let name = actor_source_name(rules.program, rules.cluster, actor);
            add_to_group(&mut groups, key, name);
        }

        let listed = groups.iter().take(LISTED_MAX);
        let mut parts: Vec<String> = listed
            .map(|((register, what), actors)| {
                format!("`{register}` of {} {what}", actors.join(", "))
            })
            .collect();
        if groups.len() > LISTED_MAX {
            parts.push(format!("and {} more", groups.len() - LISTED_MAX));
        }
        parts.join("; ")
    }

    /// Says what a register does instead of the expected change.
    fn describe_difference(&self, beat: usize, expected: &ExpectedChange) -> String {
        let actual = self.value_after(beat, expected.register);
        let wanted = truncate_for_message(&expected.value.value);
        let difference = if self.has_changed(beat, expected.register) {
            format!("becomes `{actual}` instead of `{wanted}`")
        } else if is_same_value(&actual, expected) {
            return format!("is already `{actual}` before it");
        } else {
            format!("stays `{actual}` instead of becoming `{wanted}`")
        };

        let beats = 0..self.worlds.len() - 1;
        let others = beats.filter(|other| self.makes(*other, expected));
        match others.min_by_key(|other| other.abs_diff(beat)) {
            Some(other) => format!("{difference}, which happens in sentence {}", other + 1),
            None => difference,
        }
    }

    fn has_changed(&self, beat: usize, (actor, id): ActorRegister) -> bool {
        let [before, after] = [beat, beat + 1].map(|it| &self.worlds[it].actors[actor]);
        before.registers[id] != after.registers[id]
    }

    fn value_after(&self, beat: usize, (actor, id): ActorRegister) -> String {
        format_value(
            self.rules,
            &self.world_after(beat).actors[actor].registers[id],
        )
    }
}

/// Returns the registers that the entries of `changes` name. Invalid entries name none.
pub fn named_registers(entries: &[Spanned<String>], rules: Rules<'_>) -> Vec<ActorRegister> {
    let Some(first) = entries.first() else {
        return Vec::new();
    };
    let changes = parse_changes(entries, rules, &Reader::new(&first.span.source));
    changes.iter().map(|change| change.register).collect()
}

/// Parses the entries of a sentence. Leaves out the parts that it reports as errors.
fn parse_changes(
    entries: &[Spanned<String>],
    rules: Rules<'_>,
    reader: &Reader,
) -> Vec<ExpectedChange> {
    let mut changes = Vec::new();
    for entry in entries {
        let Some(colon) = entry.value.find(':') else {
            report_syntax_error(entry, reader);
            continue;
        };
        let names = split_at_commas(&substring(entry, 0..colon));
        let actors = names.iter();
        let actors: Vec<ActorId> = actors
            .filter_map(|name| resolve_actor_or_role(&name.value, name, rules, reader).ok())
            .flatten()
            .collect();

        for assignment in split_at_commas(&substring(entry, colon + 1..entry.value.len())) {
            changes
                .extend(parse_assignment(&assignment, &actors, rules, reader).unwrap_or_default());
        }
        if reader.has_too_many_diagnostics() {
            break;
        }
    }
    changes
}

/// Parses `version = 1` as a change of each of these actors.
fn parse_assignment(
    assignment: &Spanned<String>,
    actors: &[ActorId],
    rules: Rules<'_>,
    reader: &Reader,
) -> Option<Vec<ExpectedChange>> {
    let Some(equals) = assignment.value.find('=') else {
        report_syntax_error(assignment, reader);
        return None;
    };
    let name = substring(assignment, 0..equals);
    let value = substring(assignment, equals + 1..assignment.value.len());

    let mut changes = Vec::new();
    for actor in actors {
        let role = rules.role(*actor);
        let names = role.registers.iter().map(|it| it.name.as_str());
        let mut ids = (0..).map(RegisterId).zip(names.clone());
        let Some((id, _)) = ids.find(|(_, known)| *known == name.value) else {
            let unknown = truncate_for_message(&name.value);
            let message = format!("`{}` has no register `{unknown}`", role.name);
            let help = help_for_unknown_name(&name.value, names);
            return reader.error(&name.span, message, help).into_none();
        };
        changes.push(ExpectedChange {
            register: (*actor, id),
            value: value.clone(),
        });
    }
    check_words(&value, rules, reader)?;
    Some(changes)
}

/// Reports a word in a value that the protocol does not have. Such a value would also fail the
/// comparison, but editors need the known words to complete and to rename them.
fn check_words(value: &Spanned<String>, rules: Rules<'_>, reader: &Reader) -> Option<()> {
    let roles = rules.program.roles.iter().map(|role| role.name.as_str());
    let words = rules.program.words.iter().map(String::as_str);
    let known = words.chain(roles).chain(["none"]);

    let mut parts = (value.value).split(|ch: char| !ch.is_alphanumeric() && ch != '_');
    let unknown = parts.find(|part| {
        part.starts_with(char::is_alphabetic) && !known.clone().any(|word| word == *part)
    });
    let Some(unknown) = unknown else {
        return Some(());
    };
    let message = format!(
        "the protocol has no value `{}`",
        truncate_for_message(unknown)
    );
    let help = help_for_unknown_name(unknown, known);
    reader.error(&value.span, message, help).into_none()
}

fn help_for_unknown_name<'a>(word: &str, known: impl Iterator<Item = &'a str> + Clone) -> Help {
    let mut help = suggest::unknown_name_help(word, known);
    let stop = if help.text.ends_with('?') { "" } else { "." };
    help.text = format!(
        "{}{stop} If you have renamed it, run `synod tell --accept`",
        help.text
    );
    help
}

fn report_syntax_error(text: &Spanned<String>, reader: &Reader) {
    let help = "write an actor and its new values, such as `replica 3: version = 1, log = [x]`; \
                `synod tell --accept` does that for you";
    reader.error(&text.span, "this is not a change of a register", help);
}

/// Splits a text at the commas that are not inside a list or a set.
fn split_at_commas(text: &Spanned<String>) -> Vec<Spanned<String>> {
    let mut parts = Vec::new();
    let (mut start, mut depth) = (0, 0_i32);
    for (offset, ch) in text.value.char_indices() {
        match ch {
            '[' | '{' => depth += 1,
            ']' | '}' => depth -= 1,
            ',' if depth == 0 => {
                parts.push(substring(text, start..offset));
                start = offset + 1;
            }
            _ => {}
        }
    }
    parts.push(substring(text, start..text.value.len()));
    parts
}

/// Returns a part of a string without the spaces around it. Escapes shift the offsets in the file,
/// so a part of a string that has any keeps the span of the whole.
fn substring(text: &Spanned<String>, range: Range<usize>) -> Spanned<String> {
    let part = &text.value[range.clone()];
    let start = range.start + part.len() - part.trim_start().len();
    let value = part.trim().to_string();

    let source = &text.span.source;
    let span = match source.text[text.span.range.clone()].find(&text.value) {
        Some(n_quotes) => {
            let start = text.span.range.start + n_quotes + start;
            source.span(start..start + value.len())
        }
        None => text.span.clone(),
    };
    Spanned { value, span }
}

fn is_same_value(actual: &str, expected: &ExpectedChange) -> bool {
    let is_visible = |ch: &char| !ch.is_whitespace();
    let expected = expected.value.value.chars().filter(is_visible);
    actual.chars().filter(is_visible).eq(expected)
}

/// Formats a value with the names of the source, so that neither a translation nor a display name
/// changes it, and with brackets, so that different values never look alike.
fn format_value(rules: Rules<'_>, value: &Value) -> String {
    let join = |values: &[Value], separator| {
        let texts: Vec<String> = values.iter().map(|it| format_value(rules, it)).collect();
        texts.join(separator)
    };
    match value {
        Value::None => "none".to_string(),
        Value::Number(number) => number.to_string(),
        Value::Truth(truth) => truth.to_string(),
        Value::Word(word) => rules.program.words[usize::from(*word)].clone(),
        Value::Actor(actor) => actor_source_name(rules.program, rules.cluster, *actor),
        Value::Set(set) => {
            let members: Vec<Value> = actors_in_set(*set).map(Value::Actor).collect();
            format!("{{{}}}", join(&members, ", "))
        }
        Value::List(values) | Value::Table(_, values) => format!("[{}]", join(values, ", ")),
        Value::Record(values) => join(values, ":"),
    }
}

/// Formats some actors of one role. Several that are the whole role go by its name.
fn format_actors(rules: Rules<'_>, actors: &[ActorId]) -> String {
    let role = rules.cluster.role_of(actors[0]);
    if actors.len() > 1 && actors.len() == rules.cluster.actors_of_role(role).count() {
        return rules.program.roles[role].name.clone();
    }
    let names = actors.iter();
    let names = names.map(|actor| actor_source_name(rules.program, rules.cluster, *actor));
    names.collect::<Vec<_>>().join(", ")
}

/// Adds an item to the group with this key. Groups stay in the order of their first items.
fn add_to_group<K: PartialEq, T>(groups: &mut Vec<(K, Vec<T>)>, key: K, item: T) {
    match groups.iter_mut().find(|(known, _)| *known == key) {
        Some((_, items)) => items.push(item),
        None => groups.push((key, vec![item])),
    }
}
