//! Turns a scene into the choices that the editor offers for a new exercise, in the words of its
//! picture.

use protocol::analysis::names::default_plural;
use protocol::format::{format_register, replace_none_with_dash};
use protocol::program::{Program, RegisterId, Trigger};
use protocol::value::{ActorId, Value};
use scene::Scene;
use scene::exercise::name_of_action;
use scene::picture::space::ReservedSpace;
use scene::picture::space::reserve_space;
use scene::play::Play;
use scene::run::Run;
use serde::Serialize;

/// The things that an exercise in a scene can ask about.
#[derive(Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ExerciseChoices {
    /// The roles that have values in the picture.
    pub roles: Vec<RoleChoices>,
    /// The names of the actions, each with whether a click starts it.
    pub actions: Vec<(String, bool)>,
}

/// The things to ask about each actor of a role. Each is its code, and its label.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RoleChoices {
    /// The name of the role.
    pub name: String,
    /// The value of the key `for`.
    pub members: String,
    /// Whether the scene has more than one of them.
    pub has_several: bool,
    /// Conditions for the key `can`.
    pub conditions: Vec<(String, String)>,
    /// Values for the key `value`.
    pub values: Vec<(String, String)>,
}

/// Lists the choices for a scene. They are empty if it does not play.
pub fn list_exercise_choices(scene: &Scene) -> ExerciseChoices {
    let mut choices = ExerciseChoices::default();
    let Some(run @ Run { play, .. }) = &scene.run else {
        return choices;
    };

    for rule in play.program().rules() {
        let is_new = |name: &&str| choices.actions.iter().all(|(other, _)| other != name);
        if let Some(name) = name_of_action(rule).filter(is_new) {
            let by_hand = matches!(rule.trigger, Trigger::Action { by_hand: true, .. });
            choices.actions.push((name.to_string(), by_hand));
        }
    }

    let space = reserve_space(run, scene.picture.cast());
    let first_actors = play.program().role_ids();
    let first_actors = first_actors.filter_map(|role| play.cluster().actors_of_role(role).next());
    let roles = first_actors.filter_map(|actor| list_role_choices(scene, play, &space, actor));
    choices.roles = roles.filter(|role| !role.values.is_empty()).collect();
    choices
}

fn list_role_choices(
    scene: &Scene,
    play: &Play,
    space: &ReservedSpace,
    id: ActorId,
) -> Option<RoleChoices> {
    let actor = play.roster().actor(id);
    let role = play.rules().role(id);
    let mut choices = RoleChoices {
        name: role.name.clone(),
        members: format!("one in {}", default_plural(&role.name)),
        has_several: scene.picture.cast().actors_of_role(actor.role).count() > 1,
        conditions: Vec::new(),
        values: Vec::new(),
    };

    let shown_registers = scene.picture.registers(actor);
    for (index, shown) in shown_registers.iter().enumerate() {
        let mut registers = (0..).map(RegisterId).zip(&role.registers);
        let (register, _) = registers.find(|(_, declared)| declared.name == shown.register)?;
        let code = format!("one.{}", shown.register);
        let name = if shown.name.is_empty() {
            &shown.register
        } else {
            &shown.name
        };

        let seen = space.seen_values.get(&(actor.role, index));
        let mut texts = seen.map(|seen| seen.texts.clone()).unwrap_or_default();
        // The story may show only one of the outcomes.
        for word in list_written_words(play.program(), &shown.register) {
            if let Some(text) = format_value(play, id, register, word)
                && !texts.contains(&text)
            {
                texts.push(text);
            }
        }

        for text in &texts {
            if let Some(literal) = find_literal(play, id, register, text) {
                let label = format!("{name} is {}", replace_none_with_dash(text));
                choices
                    .conditions
                    .push((format!("{code} = {literal}"), label));
            }
        }
        choices.values.push((code, name.to_string()));
    }
    Some(choices)
}

/// Returns the word or the number that a register holds while the picture shows `text`: `10` for
/// `10:00`.
fn find_literal(play: &Play, actor: ActorId, register: RegisterId, text: &str) -> Option<String> {
    let words = (0..).map(Value::Word).zip(play.program().words.clone());
    let numbers = text
        .split(|character: char| !character.is_ascii_digit() && character != '-')
        .filter_map(|digits| digits.parse().ok())
        .map(|number| (Value::Number(number), number.to_string()));

    for (value, literal) in words.chain(numbers) {
        if format_value(play, actor, register, value).as_deref() == Some(text) {
            return Some(literal);
        }
    }
    None
}

/// Lists the words that a protocol assigns to a register or compares it with. Both are written
/// `decision = commit`.
fn list_written_words(program: &Program, register: &str) -> Vec<Value> {
    let is_separator = |character: char| !character.is_alphanumeric() && !"_=".contains(character);
    let tokens = program.source.text.split(is_separator);
    let tokens: Vec<&str> = tokens.filter(|token| !token.is_empty()).collect();
    let is_written = |word: &str| {
        tokens
            .windows(3)
            .any(|window| window == [register, "=", word])
    };
    let words = (0..).map(Value::Word).zip(&program.words);
    words
        .filter_map(|(value, word)| is_written(word).then_some(value))
        .collect()
}

/// Returns what the picture shows while a register has this value.
fn format_value(play: &Play, actor: ActorId, register: RegisterId, value: Value) -> Option<String> {
    let mut registers = play.opening().world().actors[actor].registers.clone();
    registers[register] = value;
    format_register(play.program(), play.cluster(), actor, &registers, register)
}
