//! Resolves the keys that choose what stands out in a picture: `outline`, `hide` and `refusals`.

use crate::diagnostic::reader::Reader;
use crate::diagnostic::{Span, suggest};
use crate::protocol::program::{MessageId, RegisterId, RoleId};
use crate::protocol::value::Value;
use crate::scene::picture::channels::infer_role_of_set_members;
use crate::scene::play::Play;
use crate::scene::schema::RawScene;
use crate::scene::{ParsedScene, View};
use crate::table::toml_reader::Spanned;
use std::collections::BTreeSet;

/// Applies the keys to a scene that has its play and its diagram. Errors go to `reader`.
pub(crate) fn apply_emphasis_keys(scene: &mut ParsedScene, raw: &RawScene, reader: &Reader) {
    let Some(play) = &scene.play else { return };
    let mut options = scene.options.clone();

    let has_lanes = scene.sequence_diagram.is_none() && raw.ring.is_none() && raw.bars.is_none();
    let is_possible = has_lanes && scene.view == View::Shapes;
    if let Some(name) = raw
        .outline
        .iter()
        .chain(&raw.hide)
        .next()
        .filter(|_| !is_possible)
    {
        let message = "cards, lines, bars and rings can neither outline actors nor hide them";
        reader.error(&name.span, message, "remove `outline` and `hide`");
        return;
    }

    for name in &raw.hide {
        let role = resolve_hidden_role(scene, name, &options.hidden_roles, reader);
        options.hidden_roles.extend(role);
    }
    for name in &raw.outline {
        let Some((role, register)) = resolve_set(play, name, reader) else {
            continue;
        };
        options.outlines.push((role, register));
        let members = infer_role_of_set_members(&play.program, role, register);
        let members = members.map(|it| &play.program.roles[it].name);
        let roles = (0..scene.cast.roles.len()).filter(|it| !options.hidden_roles.contains(it));
        let roles = roles.filter(|it| members.is_none_or(|name| scene.cast.roles[*it].0 == *name));
        options.outlined_roles.extend(roles);
    }
    for name in &raw.refusals {
        let messages = &play.program.messages;
        let found = (0..).zip(messages).find(|(_, it)| **it == name.value);
        options.refusals.extend(found.map(|(id, _)| MessageId(id)));
        if found.is_none() {
            let message = format!("the protocol has no message `{}`", name.value);
            let help = suggest::unknown_name_help(&name.value, messages.iter().map(String::as_str));
            reader.error(&name.span, message, help);
        }
    }

    options.is_exercise = raw.exercise.is_some();
    options.hidden_clicks = find_hidden_clicks(scene, raw, &options.hidden_roles);
    scene.options = options;

    let is_hidden = |role| scene.options.hidden_roles.contains(&role);
    scene.bubbles.retain(|actor, _| !is_hidden(actor.role));
    for (_, registers) in (scene.registers.iter_mut()).filter(|(it, _)| is_hidden(it.role)) {
        registers.iter_mut().for_each(|it| it.is_hidden = true);
    }
}

/// Finds a role to hide in addition to `hidden`, unless the picture makes no sense without it.
fn resolve_hidden_role(
    scene: &ParsedScene,
    name: &Spanned<String>,
    hidden: &BTreeSet<usize>,
    reader: &Reader,
) -> Option<usize> {
    let Some(role) = scene.cast.role_index(&name.value) else {
        let roles = scene.cast.roles.iter().map(|(name, _)| name.as_str());
        let message = format!("this scene has no role `{}`", name.value);
        let help = suggest::unknown_name_help(&name.value, roles);
        return reader.error(&name.span, message, help).into_none();
    };
    let message = if (0..scene.cast.roles.len()).all(|it| it == role || hidden.contains(&it)) {
        "this would hide every role"
    } else if scene.diagram.as_ref().and_then(|it| it.continued_role()) == Some(role) {
        "the grid shows the lists of this role, so it cannot be hidden"
    } else {
        return Some(role);
    };
    (reader.error(&name.span, message, "remove it from `hide`")).into_none()
}

/// Returns the entries of `hide` for roles that can act when nobody else can, or in a dare.
fn find_hidden_clicks(scene: &ParsedScene, raw: &RawScene, hidden: &BTreeSet<usize>) -> Vec<Span> {
    let Some(play) = scene
        .play
        .as_ref()
        .filter(|_| !hidden.is_empty() && raw.exercise.is_none())
    else {
        return Vec::new();
    };
    let can_act = |id| {
        matches!(
            play.opening.next_activity(play.rules(), id, |_| true),
            Ok(Some(_))
        )
    };
    let able = play.cluster.actors().filter(|id| can_act(*id));
    let able = able.filter_map(|id| play.actor_id_to_cast_actor(&scene.cast, id));
    let able: BTreeSet<usize> = able.map(|it| it.role).collect();
    // A story makes the clicks for its readers.
    let can_begin = !raw.story.is_empty() || !play.opening.flying.is_empty();
    let is_needed = raw.dare.is_some() || !can_begin && able.is_subset(hidden);

    let is_able = |name: &&Spanned<String>| {
        (scene.cast.role_index(&name.value)).is_some_and(|role| able.contains(&role))
    };
    let names = raw.hide.iter().filter(|_| is_needed).filter(is_able);
    names.map(|it| it.span.clone()).collect()
}

/// Finds the register `role.name` or `name`, which must hold a set.
fn resolve_set(
    play: &Play,
    name: &Spanned<String>,
    reader: &Reader,
) -> Option<(RoleId, RegisterId)> {
    let mut sets = Vec::new();
    for id in play.program.role_ids() {
        let Some(actor) = play.cluster.actors_of_role(id).next() else {
            continue;
        };
        let role = &play.program.roles[id];
        for (index, register) in (0..).map(RegisterId).zip(&role.registers) {
            if matches!(play.opening.actors[actor].registers[index], Value::Set(_)) {
                let spellings = [
                    format!("{}.{}", role.name, register.name),
                    register.name.clone(),
                ];
                sets.push((spellings, (id, index)));
            }
        }
    }

    let found = sets
        .iter()
        .find(|(spellings, _)| spellings.contains(&name.value));
    if found.is_none() {
        let message = format!(
            "there is no register `{}` that holds a set of actors",
            name.value
        );
        let mut help =
            suggest::unknown_name_help(&name.value, sets.iter().map(|it| it.0[0].as_str()));
        if sets.is_empty() {
            help = "add one to the protocol, such as `votes = {}`, or remove `outline`".into();
        }
        reader.error(&name.span, message, help);
    }
    found.map(|(_, set)| *set)
}
