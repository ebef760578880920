//! Suggests conditions about values that an author has selected, and adds one as a claim.

use crate::edit::scenes::append_scene_copy;
use crate::edit::slides::insert_scene_slide;
use crate::edit::suggest::{Condition, Suggestions, generate_conditions};
use crate::edit::{Edit, EditOutcome};
use crate::error::EditError;
use crate::parsed::ParsedDeck;
use crate::transaction::Transaction;
use diagnostic::{Diagnostics, Source, Span};
use patch::toml_value::KeyValue;
use protocol::format;
use protocol::program::{MessageId, Program, RegisterId};
use protocol::value::ActorId;
use scene::Scene;
use scene::play::Play;
use scene::schema::SceneKey;
use serde::Deserialize;
use simulation::world::World;
use std::collections::BTreeSet;
use table::toml_strings::find_toml_strings;
use verify::authoring::record;
use words::capitalize_sentences;

/// The maximum number of conditions that are offered.
const CONDITIONS_MAX: usize = 6;
/// The number of conditions that are type-checked. There are spare ones, because some values cannot
/// be compared in the language.
const CANDIDATES_MAX: usize = 3 * CONDITIONS_MAX;
/// The maximum number of words in the name of a claim, after its prefix.
const NAME_WORDS_MAX: usize = 5;
/// Words that are left out of the name of a claim.
const STOP_WORDS: [&str; 15] = [
    "a", "all", "an", "and", "another", "but", "has", "have", "in", "of", "other", "than", "the",
    "they", "two",
];

/// A request for conditions about selected values.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SuggestConditionsRequest {
    /// The path of the page.
    pub page: String,
    /// The fragment of its URL, which holds the run and the moment.
    pub run: String,
    /// What the condition is for.
    pub purpose: ConditionPurpose,
    /// The text of the answer that it is to make right. Only used if no values are selected.
    #[serde(default)]
    pub answer: String,
    /// The selected values: the name of an actor, such as `replica 1`, and that of a register.
    pub values: Vec<(String, String)>,
    /// Whether the conditions also say that no message is under way.
    #[serde(default)]
    pub at_rest: bool,
}

/// A request to add a claim to the end of the protocol on a page.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct AddClaimRequest {
    /// The path of the page.
    pub page: String,
    /// The condition that the claim is about.
    pub condition: Condition,
    /// What is claimed about it.
    pub purpose: ConditionPurpose,
    /// Whether readers see a shortest run to it: on a new slide, if this one already has a run.
    #[serde(default)]
    pub show_run: bool,
    /// Whether the whole protocol is known to get there, and not only the scene's variant of it.
    #[serde(skip)]
    pub is_reachable: bool,
}

/// The ways in which an author can use a condition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum ConditionPurpose {
    /// It must never hold.
    Never,
    /// From every state, some run leads to it.
    Possible,
    /// Some run leads to it.
    Goal,
    /// Readers deliver the messages, and are dared to get there.
    Game,
    /// It makes an answer right.
    Answer,
}

/// Suggests conditions that hold at the moment of the request, the most likely one first.
pub fn suggest_conditions(deck: &ParsedDeck, request: &SuggestConditionsRequest) -> Vec<Condition> {
    let Ok((_, play)) = deck.find_playing_scene(&request.page) else {
        return Vec::new();
    };
    let run = record::run_from_url_or_opening(play, &request.run);
    let Ok(world) = record::world_at_reader_position(play, &run) else {
        return Vec::new();
    };
    if request.values.is_empty() && request.purpose == ConditionPurpose::Answer {
        return suggest_conditions_for_answer(play, &world, &request.answer);
    }

    let rules = play.rules();
    let values = request.values.iter().filter_map(|(actor, register)| {
        let (actor, _) = rules.actor_names().find(|(_, name)| name == actor)?;
        let mut registers = (0..).map(RegisterId).zip(&rules.role(actor).registers);
        let (register, _) = registers.find(|(_, declared)| declared.name == *register)?;
        Some((actor, register))
    });
    let values: Vec<_> = values.collect();
    let mut conditions = suggest_conditions_for_values(play, &world, request.purpose, &values);
    if request.at_rest {
        for condition in &mut conditions {
            restrict_to_rest(condition, rules.program);
        }
    }
    conditions
}

/// Adds to a condition that no message is under way.
fn restrict_to_rest(condition: &mut Condition, program: &Program) {
    let kinds = (0..).map(MessageId).zip(&program.messages);
    let sent = kinds.filter(|(id, _)| program.crash != Some(*id));
    let counts: Vec<String> = sent
        .map(|(_, message)| format!("count({message} under way)"))
        .collect();
    if counts.is_empty() {
        return;
    }
    // The count comes first, because a quantifier reaches to the end of the line.
    let count = counts.join(" + ");
    condition.expression = format!("{count} = 0 and ({})", condition.expression);
    condition.negation = format!("{count} > 0 or ({})", condition.negation);
    condition.description += ", and no message is under way";
    condition.say += ", and no message is under way";
}

/// Suggests valid conditions about some values of `world`, the most likely one first.
pub fn suggest_conditions_for_values(
    play: &Play,
    world: &World,
    purpose: ConditionPurpose,
    values: &[(ActorId, RegisterId)],
) -> Vec<Condition> {
    let rules = play.rules();
    let Ok(initial) = World::initial(rules) else {
        return Vec::new();
    };
    let Suggestions {
        universal,
        existential,
        specific,
    } = generate_conditions(rules, &initial, world, values);
    // A claim is usually about any actors, and an answer about those in this run.
    let mut conditions = match purpose {
        ConditionPurpose::Answer => [universal, specific, existential],
        _ => [universal, existential, specific],
    }
    .concat();
    let mut seen = BTreeSet::new();
    conditions.retain(|condition| seen.insert(condition.expression.clone()));

    conditions.truncate(CANDIDATES_MAX);
    while let Err(errors) = type_check_conditions(rules.program, &conditions) {
        let is_invalid =
            |text: &String| errors.iter().any(|error| error.place.source.text == *text);
        let count = conditions.len();
        conditions.retain(|condition| {
            !is_invalid(&condition.expression) && !is_invalid(&condition.negation)
        });
        // The errors belong to no condition, so another round would only repeat them.
        if conditions.len() == count {
            return Vec::new();
        }
    }
    conditions.truncate(CONDITIONS_MAX);
    conditions
}

/// Suggests one condition for each visible value that has changed since the slide opened. Values
/// that the text of the answer mentions come first.
fn suggest_conditions_for_answer(play: &Play, world: &World, answer: &str) -> Vec<Condition> {
    let rules = play.rules();
    let answer = answer.to_lowercase();
    let words: Vec<&str> = answer
        .split(|letter: char| !letter.is_alphanumeric())
        .collect();

    let mut mentioned = Vec::new();
    let mut others = Vec::new();
    for (actor, opening) in play.cluster().actors().zip(&play.opening().world().actors) {
        for (id, register) in (0..).map(RegisterId).zip(&rules.role(actor).registers) {
            let value = &world.actors[actor].registers[id];
            if register.shown.is_some() && opening.registers[id] != *value {
                let text =
                    format::format_untranslated(rules.program, rules.cluster, value).to_lowercase();
                if words.contains(&text.as_str()) {
                    mentioned.push((actor, id));
                } else {
                    others.push((actor, id));
                }
            }
        }
    }

    let conditions = mentioned.iter().chain(&others).filter_map(|value| {
        let conditions =
            suggest_conditions_for_values(play, world, ConditionPurpose::Answer, &[*value]);
        conditions.into_iter().next()
    });
    conditions.take(CONDITIONS_MAX).collect()
}

/// Type-checks conditions and their negations. Each is a source of its own, so that an error shows
/// which one it belongs to.
fn type_check_conditions(program: &Program, conditions: &[Condition]) -> Result<(), Diagnostics> {
    let texts: Vec<(&str, Span)> = conditions
        .iter()
        .flat_map(|condition| [&*condition.expression, &*condition.negation])
        .map(|text| (text, Source::new("", text).span(0..text.len())))
        .collect();
    protocol::compile_conditions(program, &texts).map(drop)
}

impl Edit for AddClaimRequest {
    fn page(&self) -> Option<&str> {
        Some(&self.page)
    }

    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        deck: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let (scene, play) = deck.find_playing_scene(&self.page)?;
        let is_game = self.purpose == ConditionPurpose::Game;
        let needs_run = self.show_run || is_game;

        // A scene that leaves out a line shows what the whole protocol prevents.
        let is_prevented = !play.switches().is_unmodified() && !self.is_reachable;
        let is_goal = is_game || self.purpose == ConditionPurpose::Goal;
        let purpose = if is_goal && needs_run && is_prevented {
            ConditionPurpose::Never
        } else {
            self.purpose
        };
        let claim = append_claim(
            transaction,
            play.switches().full(),
            &self.condition,
            purpose,
        )?;
        let file = transaction
            .inputs()
            .content
            .file_at(&play.switches().full().source.path);
        let mut label = format!("{file}, {claim}");

        let mut target = scene.parsed.name.clone();
        // Another run must not replace one that the author has written.
        if needs_run && has_key(scene, SceneKey::narrates_or_requests_run) {
            let omitted = SceneKey::names_where(SceneKey::narrates_or_requests_run);
            target = append_scene_copy(
                transaction,
                &scene.parsed.span.source,
                &scene.parsed.name,
                &omitted,
            )?;
            let title = capitalize_sentences(&self.condition.description);
            insert_scene_slide(transaction, deck, &self.page, target.clone(), title)?;
            label += ", and a new slide after this one";
        }

        // Where readers deliver the messages, a goal becomes their dare.
        let is_dare = purpose == ConditionPurpose::Goal
            && play.drive().has_manual_delivery()
            && play.search().query().is_none();
        if self.show_run {
            transaction.set_scene_key(&target, SceneKey::Find, &KeyValue::Text(claim))?;
        } else if is_dare || is_game {
            let drive = KeyValue::Text("network".to_string());
            transaction.set_scene_key(&target, SceneKey::Drive, &drive)?;
            transaction.set_scene_key(&target, SceneKey::Dare, &KeyValue::Text(claim))?;
        }

        Ok(EditOutcome {
            scene_to_search: Some(target),
            ..EditOutcome::new(label)
        })
    }
}

/// Whether a scene has a key with texts that passes a test.
pub(super) fn has_key(scene: &Scene, test: impl Fn(SceneKey) -> bool) -> bool {
    find_toml_strings(&scene.parsed.span.source)
        .iter()
        .any(|string| {
            matches!(&string.keys[..], [table, name, key, ..]
            if table == "scene" && *name == scene.parsed.name
                && SceneKey::from_name(key).is_some_and(&test))
        })
}

/// Appends a claim about `condition` to the file of a protocol. Returns the name of the claim.
pub(super) fn append_claim(
    transaction: &mut Transaction<'_>,
    program: &Program,
    condition: &Condition,
    purpose: ConditionPurpose,
) -> Result<String, EditError> {
    let Condition {
        description,
        say,
        expression,
        negation,
    } = condition;
    let name = choose_claim_name(program, description, purpose);
    // A placeholder has to keep its case. The page capitalizes the name that replaces it.
    let say = if say.starts_with('{') {
        protocol::sanitize_literal(say)
    } else {
        protocol::sanitize_literal(&capitalize_sentences(say))
    };

    let claim = match purpose {
        ConditionPurpose::Never => {
            format!("invariant {name}\n    {negation}\n    say \"{say}.\"\n")
        }
        ConditionPurpose::Possible => format!("possible {name}\n    {expression}\n"),
        ConditionPurpose::Goal | ConditionPurpose::Game | ConditionPurpose::Answer => {
            format!("goal {name}\n    {expression}\n    say \"{say}.\"\n")
        }
    };

    let file = transaction.inputs().content.file_at(&program.source.path);
    let text = &transaction.read_text(file)?.text;
    // Either way, one empty line separates the claim from the text above it.
    let gap = if text.ends_with('\n') { "\n" } else { "\n\n" };
    transaction.edit_text(file, &[(text.len()..text.len(), format!("{gap}{claim}"))])?;
    Ok(name)
}

/// Derives an unused name from the description of a condition: `never_replicas_differ_balance`.
fn choose_claim_name(program: &Program, description: &str, purpose: ConditionPurpose) -> String {
    let description = description.to_lowercase();
    let words = description.split(|letter: char| !letter.is_ascii_alphanumeric());
    let mut parts = vec![match purpose {
        ConditionPurpose::Never => "never",
        _ => "once",
    }];
    for word in words.filter(|word| !word.is_empty() && !STOP_WORDS.contains(word)) {
        // The prefix is in `parts` but does not count, hence `<=`.
        if parts.len() <= NAME_WORDS_MAX && !parts.contains(&word) {
            parts.push(word);
        }
    }

    let mut name = parts.join("_");
    while program.claims.iter().any(|claim| claim.name == name) {
        name += "_too";
    }
    name
}
