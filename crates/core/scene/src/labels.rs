//! Turns the registers and messages of a run into the labels that a picture displays.

use crate::cast::Actor;
use crate::channels;
use crate::display::placeholder_for;
use crate::play::Play;
use crate::{DisplayRegister, DotMeaning, ValueForm};
use markup::measure::bold_text_width;
use protocol::cluster::Cluster;
use protocol::evaluate::{Message, initial_registers};
use protocol::format::{self, replace_none_with_dash};
use protocol::program::{
    Expr, Function, Program, Register, RegisterId, RegisterText, RoleId, TextPart,
};
use protocol::value::Value;
use simulation::world::{Envelope, World};
use std::ops::RangeInclusive;

/// The maximum number of characters that a message shows in flight.
pub const MESSAGE_CHARS_MAX: usize = 32;
/// The numbers of dots that a tally may have. One does not look like a count, and more cannot be
/// counted at a glance.
const TALLY_DOTS: RangeInclusive<usize> = 2..=7;

impl ValueForm {
    /// Takes over the contents of `later`, and keeps the reserved space.
    pub(crate) fn set_contents_keeping_size(&mut self, later: ValueForm) {
        match (self, later) {
            (ValueForm::Cells { items, .. }, ValueForm::Cells { items: later, .. }) => {
                *items = later;
            }
            (ValueForm::Dots { members, .. }, ValueForm::Dots { members: later, .. }) => {
                *members = later;
            }
            _ => {}
        }
    }
}

/// Returns the label of a message: the text from the protocol, or else the name of the message and
/// its arguments.
pub fn message_label(program: &Program, cluster: &Cluster, envelope: &Envelope) -> String {
    let Envelope { message, shown, .. } = envelope;
    let text = if shown.is_empty() {
        default_message_label(program, cluster, message)
    } else {
        shown.clone()
    };

    match text.char_indices().nth(MESSAGE_CHARS_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

/// Returns the name of a message, followed by its arguments.
fn default_message_label(program: &Program, cluster: &Cluster, message: &Message) -> String {
    let name = program.messages[message.name].replace('_', " ");
    let carried = message
        .carries
        .iter()
        .map(|value| match value {
            Value::None => "–".to_string(),
            value => format::format_value(program, cluster, value),
        })
        .collect::<Vec<_>>()
        .join(", ");

    if carried.is_empty() {
        name
    } else {
        format!("{name} {carried}")
    }
}

/// Returns the registers of an actor that the picture displays.
pub(crate) fn displayed_registers_of_actor(
    play: &Play,
    world: &World,
    actor: Actor,
) -> Vec<DisplayRegister> {
    let id = play.roster().id(actor);
    let values = &world.actors[id].registers;
    format_register_values(play, world, actor)
        .map(|(register_id, register, text, form)| DisplayRegister {
            name: register.picture_label().unwrap_or_default().to_string(),
            form,
            value: text,
            raw: format::format_machine_readable(
                play.program(),
                play.cluster(),
                &values[register_id],
            ),
            register: register.name.clone(),
            is_hidden: false,
            is_set: matches!(values[register_id], Value::Set(_)),
            is_served_flag: register.picture_label() == Some("served")
                && play.program().roles[play.cluster().role_of(id)].outside
                && is_empty_at_first(play, actor, register_id),
            none_name: play.program().none_name.clone(),
        })
        .collect()
}

/// Returns whether a register is displayed as `none` until something happens.
fn is_empty_at_first(play: &Play, actor: Actor, register: RegisterId) -> bool {
    let id = play.roster().id(actor);
    initial_registers(play.program(), play.cluster(), id, None).is_ok_and(|values| {
        let text = format::format_register(play.program(), play.cluster(), id, &values, register);
        text.unwrap_or_default() == "none"
    })
}

/// Returns the displayed registers of an actor, each with the text and the form of its value.
pub(crate) fn format_register_values<'a>(
    play: &'a Play,
    world: &'a World,
    actor: Actor,
) -> impl Iterator<Item = (RegisterId, &'a Register, String, ValueForm)> {
    let program = play.program();
    let cluster = play.cluster();
    let id = play.roster().id(actor);
    let role = cluster.role_of(id);
    let values = &world.actors[id].registers;

    (0..)
        .map(RegisterId)
        .zip(&program.roles[role].registers)
        .filter_map(move |(register_id, register)| {
            let template = register.shown.as_ref()?;
            let text = format::format_register(program, cluster, id, values, register_id)
                .unwrap_or_default();
            let value = &values[register_id];
            let form = value_as_cells_or_dots(play, role, register_id, template, value)
                .or_else(|| count_as_dots(register_id, template, value, &text))
                .unwrap_or_else(|| ValueForm::Text(text_in_picture(play, &text, value)));
            Some((register_id, register, text, form))
        })
}

/// Returns what a picture writes for a register with this text and value.
fn text_in_picture(play: &Play, text: &str, value: &Value) -> String {
    match &play.program().none_name {
        Some(name) if text == "none" => {
            let raw = format::format_machine_readable(play.program(), play.cluster(), value);
            placeholder_for(&raw, name)
        }
        _ => replace_none_with_dash(text),
    }
}

/// Returns the text for an item of a list. Actors get their initials, which keep the cells narrow.
pub(crate) fn cell_text(play: &Play, item: &Value) -> String {
    match item {
        Value::Actor(id) => format::actor_abbreviation(play.program(), play.cluster(), *id),
        _ => replace_none_with_dash(&format::format_value(play.program(), play.cluster(), item)),
    }
}

/// Returns the form of a value that is more than text: a list, or a set of actors of one role.
fn value_as_cells_or_dots(
    play: &Play,
    role: RoleId,
    register: RegisterId,
    template: &RegisterText,
    value: &Value,
) -> Option<ValueForm> {
    let members = || channels::infer_role_of_set_members(play.program(), role, register);
    match (value, template.value.as_slice()) {
        (Value::List(all), []) => {
            let items: Vec<String> = all.iter().map(|item| cell_text(play, item)).collect();
            let widest = items.iter().max_by_key(|item| bold_text_width(item, 100));
            Some(ValueForm::Cells {
                len_max: items.len(),
                widest: widest.cloned().unwrap_or_default(),
                items,
            })
        }
        (Value::Set(set), []) => Some(set_as_dots(play, *set, members()?, DotMeaning::Members)),
        // `{count(votes)}/{majority(acceptors)}`
        (
            Value::Set(set),
            [
                TextPart::Value(counted),
                TextPart::Words(slash),
                TextPart::Value(of),
            ],
        ) if slash == "/" && *counted == Function::Count.call(Expr::Register(register)) => {
            let (all, meaning) = match of {
                Expr::Function(Function::Majority, all) => (all, DotMeaning::Majority),
                Expr::Function(Function::Count, all) => (all, DotMeaning::Members),
                _ => return None,
            };
            let of = role_if_set_of_all_actors(all)?;

            // The dots of one role say nothing about a set of another.
            let is_of_role = members().is_none_or(|role| role == of);
            // A single dot does not look like a count, but `0/1` does.
            let has_several = play.cluster().actors_of_role(of).count() > 1;
            (is_of_role && has_several).then(|| set_as_dots(play, *set, of, meaning))
        }
        _ => None,
    }
}

/// Returns a dot for each actor of a role. `member_bits` has a bit for each actor id in the set.
fn set_as_dots(play: &Play, member_bits: u64, role: RoleId, meaning: DotMeaning) -> ValueForm {
    let actors = play.cluster().actors_of_role(role);
    ValueForm::Dots {
        members: actors
            .map(|actor| member_bits >> actor.0 & 1 == 1)
            .collect(),
        meaning,
    }
}

/// Returns the dots of a set whose `text` counts its members up to a small number, as in `1/2`.
fn count_as_dots(
    register: RegisterId,
    template: &RegisterText,
    value: &Value,
    text: &str,
) -> Option<ValueForm> {
    let (Value::Set(_), [TextPart::Value(counted), rest @ ..]) = (value, &template.value[..])
    else {
        return None;
    };
    // A card has the same number of dots during the whole run.
    let is_fixed = |part: &TextPart| match part {
        TextPart::Words(_) => true,
        TextPart::Value(expression) => is_constant(expression),
    };
    if *counted != Function::Count.call(Expr::Register(register)) || !rest.iter().all(is_fixed) {
        return None;
    }

    let (count, needed) = text.split_once('/')?;
    let (count, needed): (usize, usize) = (count.parse().ok()?, needed.parse().ok()?);
    TALLY_DOTS.contains(&needed).then(|| ValueForm::Dots {
        members: (0..needed).map(|index| index < count).collect(),
        meaning: DotMeaning::Tally,
    })
}

/// Returns whether an expression is arithmetic on numbers, limits and the sizes of roles.
fn is_constant(expression: &Expr) -> bool {
    match expression {
        Expr::Value(_) | Expr::Limit(_) | Expr::Everyone(_) => true,
        Expr::Function(Function::Count | Function::Majority, all) => is_constant(all),
        Expr::Binary(_, left, right) => is_constant(left) && is_constant(right),
        _ => false,
    }
}

/// Returns the role if the expression is the set of all its actors.
fn role_if_set_of_all_actors(set: &Expr) -> Option<RoleId> {
    match set {
        Expr::Everyone(role) => Some(*role),
        _ => None,
    }
}
