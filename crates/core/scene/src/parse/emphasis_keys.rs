//! Resolves the keys that choose what stands out in a picture: `outline`, `hide` and `refusals`.

use crate::View;
use crate::cast::RoleIndex;
use crate::channels::infer_role_of_set_members;
use crate::diagram::Diagram;
use crate::parse::options::resolve_message;
use crate::parse::picture_keys::ActorResolver;
use crate::parse::playing_picture::PlayingPicture;
use crate::play::Play;
use crate::schema::RawScene;
use diagnostic::reader::Reader;
use diagnostic::{Span, suggest};
use protocol::program::{MessageId, RegisterId, RoleId};
use protocol::value::Value;
use std::collections::BTreeSet;
use table::toml_reader::Spanned;

/// What these keys choose. The fields of `PictureOptions` with the same names explain each part.
#[derive(Default)]
pub(super) struct Emphasis {
    pub hidden_roles: BTreeSet<RoleIndex>,
    pub hidden_clicks: Vec<Span>,
    pub outlines: Vec<(RoleId, RegisterId)>,
    pub outlined_roles: BTreeSet<RoleIndex>,
    pub refusals: BTreeSet<MessageId>,
}

/// Resolves the keys. Errors go to `reader`.
pub(super) fn resolve_emphasis(
    raw: &RawScene,
    scene: PlayingPicture<'_>,
    reader: &Reader,
) -> Emphasis {
    let play = scene.play;
    let has_timelines = scene.depiction.sequence_diagram().is_some();
    let has_lanes = !has_timelines && raw.ring.is_none() && raw.bars.is_none();
    let is_possible = has_lanes && scene.appearance.view == View::Shapes;
    if !is_possible && let Some(name) = raw.outline.first().or(raw.hide.first()) {
        let message = "cards, lines, bars and rings can neither outline actors nor hide them";
        reader.error(&name.span, message, "remove `outline` and `hide`");
        return Emphasis::default();
    }

    let mut hidden_roles = BTreeSet::new();
    for name in &raw.hide {
        hidden_roles.extend(resolve_hidden_role(scene, name, &hidden_roles, reader));
    }

    let mut outlines = Vec::new();
    let mut outlined_roles = BTreeSet::new();
    for name in &raw.outline {
        let Some((role, register)) = resolve_set(play, name, reader) else {
            continue;
        };
        outlines.push((role, register));

        // If the role of the members is unknown, any visible role may get the outline.
        let member_role = infer_role_of_set_members(play.program(), role, register);
        for (index, role_name) in scene.cast.named_roles() {
            let may_be_member =
                member_role.is_none_or(|id| play.program().roles[id].name == role_name);
            if may_be_member && !hidden_roles.contains(&index) {
                outlined_roles.insert(index);
            }
        }
    }

    let mut refusals = BTreeSet::new();
    for name in &raw.refusals {
        let index = resolve_message(play.program(), &name.value, &name.span, reader);
        refusals.extend(index.map(|index| MessageId(index as u8)));
    }

    Emphasis {
        hidden_clicks: find_hidden_clicks(scene, raw, &hidden_roles),
        hidden_roles,
        outlines,
        outlined_roles,
        refusals,
    }
}

/// Finds a role to hide in addition to `hidden`, unless the picture makes no sense without it.
fn resolve_hidden_role(
    scene: PlayingPicture<'_>,
    name: &Spanned<String>,
    hidden: &BTreeSet<RoleIndex>,
    reader: &Reader,
) -> Option<RoleIndex> {
    let cast = scene.cast;
    let role = ActorResolver { reader, cast }.resolve_role(&name.value, &name.span)?;

    let is_last_visible = cast
        .roles()
        .all(|other| other == role || hidden.contains(&other));
    let message = if is_last_visible {
        "this would hide every role"
    } else if scene.depiction.diagram().and_then(Diagram::continued_role) == Some(role) {
        "the grid shows the lists of this role, so it cannot be hidden"
    } else {
        return Some(role);
    };
    reader.error(&name.span, message, "remove it from `hide`");
    None
}

/// Returns the entries of `hide` for roles that can act when nobody else can, or in a dare.
fn find_hidden_clicks(
    scene: PlayingPicture<'_>,
    raw: &RawScene,
    hidden: &BTreeSet<RoleIndex>,
) -> Vec<Span> {
    let play = scene.play;
    if hidden.is_empty() || raw.exercise.is_some() {
        return Vec::new();
    }

    let active_roles = roles_that_can_act(play);
    // A story makes the clicks for its readers.
    let can_begin = !raw.story.is_empty() || !play.opening().world().flying.is_empty();
    let are_clicks_needed = raw.dare.is_some() || !can_begin && active_roles.is_subset(hidden);
    if !are_clicks_needed {
        return Vec::new();
    }

    let mut spans = Vec::new();
    for name in &raw.hide {
        if let Some(role) = scene.cast.role_index(&name.value)
            && active_roles.contains(&role)
        {
            spans.push(name.span.clone());
        }
    }
    spans
}

/// Returns the roles that have an actor with something to do when the scene opens.
fn roles_that_can_act(play: &Play) -> BTreeSet<RoleIndex> {
    let mut roles = BTreeSet::new();
    for id in play.cluster().actors() {
        if let Ok(Some(_)) = play
            .opening()
            .world()
            .next_activity(play.rules(), id, |_| true)
        {
            roles.insert(play.roster().actor(id).role);
        }
    }
    roles
}

/// Finds the register `role.name` or `name`, which must hold a set.
fn resolve_set(
    play: &Play,
    name: &Spanned<String>,
    reader: &Reader,
) -> Option<(RoleId, RegisterId)> {
    let mut other_sets = Vec::new();
    for id in play.program().role_ids() {
        let Some(actor) = play.cluster().actors_of_role(id).next() else {
            continue;
        };
        let role = &play.program().roles[id];
        for (index, register) in (0..).map(RegisterId).zip(&role.registers) {
            if !matches!(
                play.opening().world().actors[actor].registers[index],
                Value::Set(_)
            ) {
                continue;
            }
            let full_name = format!("{}.{}", role.name, register.name);
            if name.value == full_name || name.value == register.name {
                return Some((id, index));
            }
            other_sets.push(full_name);
        }
    }

    let message = format!(
        "there is no register `{}` that holds a set of actors",
        name.value
    );
    let help = if other_sets.is_empty() {
        "add one to the protocol, such as `votes = {}`, or remove `outline`".into()
    } else {
        suggest::unknown_name_help(&name.value, other_sets.iter().map(String::as_str))
    };
    reader.error(&name.span, message, help).into_none()
}
