//! Turns a moment of a run into the sets of actors that its picture outlines.
//!
//! `web/player/draw/outlines.js` follows the same rules.

use crate::protocol::format;
use crate::protocol::program::Register;
use crate::protocol::value::Value;
use crate::scene::Picture;
use crate::scene::cast::Actor;
use crate::scene::picture::palette::Fill;
use crate::scene::play::Play;
use crate::simulation::world::World;

/// A set of actors that is drawn around them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outline {
    /// Its members, of which there is at least one, in the order of the cast.
    pub members: Vec<Actor>,
    /// Whose set it is. That of a still picture is nobody's.
    pub owner: Option<Actor>,
    /// What it is called.
    pub name: String,
    /// The same with its owner, if that is not the only one of its role.
    pub label: String,
    /// The colour of its owner, or that of the members of a single owner, unless an earlier outline
    /// has that.
    pub fill: Option<Fill>,
}

/// Returns the outlines in a world, which `scene` shows: the sets of actors that are up, unless
/// they are empty. If a role has several actors, each shows only the last of these in the key
/// `outline`.
pub fn find_outlines(picture: &Picture, play: &Play, world: &World) -> Vec<Outline> {
    let fill_of = |actor: Actor| picture.palette.fill_of_actor(picture, actor);
    let mut outlines: Vec<Outline> = Vec::new();
    for owner in play.cluster.actors().filter(|it| world.actors[*it].alive) {
        let role = play.cluster.role_of(owner);
        let own = picture.options.outlines.iter().filter(|it| it.0 == role);
        let has_several = own.clone().count() > 1;
        let mut sets: Vec<_> = own
            .map(|(_, id)| {
                (
                    *id,
                    list_members(picture, play, &world.actors[owner].registers[*id]),
                )
            })
            .filter(|(_, members)| !members.is_empty())
            .collect();
        let is_alone = play.cluster.actors_of_role(role).count() == 1;
        let first = if is_alone {
            0
        } else {
            sets.len().saturating_sub(1)
        };

        for (id, members) in sets.drain(first..) {
            let register = &play.program.roles[role].registers[id];
            let name = &name_with_count(
                picture,
                play.actor_id_to_cast_actor(&picture.cast, owner),
                register,
            );
            let who = format::actor_abbreviation(&play.program, &play.cluster, owner);
            let label = match is_alone {
                true => name.to_string(),
                false => (picture.words).format_text("set_of", &[("who", &who), ("name", name)]),
            };
            let is_new = |actor: &&Actor| outlines.iter().all(|it| !it.members.contains(actor));
            let of_owner = play
                .actor_id_to_cast_actor(&picture.cast, owner)
                .and_then(fill_of);
            let member = members.iter().find(is_new).filter(|_| is_alone);
            let of_members = member.and_then(|it| fill_of(*it));
            // Several sets of one owner cannot all have its colour.
            let fill = if has_several {
                of_members.or(of_owner)
            } else {
                of_owner.or(of_members)
            };
            let fill = fill.filter(|it| outlines.iter().all(|other| other.fill != Some(*it)));
            outlines.push(Outline {
                members,
                owner: play.actor_id_to_cast_actor(&picture.cast, owner),
                name: name.clone(),
                label,
                fill,
            });
        }
    }
    outlines
}

/// Keeps the outlines that a sentence is about. Those of other owners would only be in its way, and
/// so would a ring around one member or around idle ones, and the name of the only owner.
pub(super) fn keep_for_sentence(outlines: &mut Vec<Outline>, involved: &[Actor]) {
    let is_owned = |it: &Outline| it.owner.is_some_and(|it| involved.contains(&it));
    let has_owner = outlines.iter().any(is_owned);
    outlines.retain(|it| {
        let has_part = it.members.iter().any(|it| involved.contains(it));
        (is_owned(it) || !has_owner) && it.members.len() > 1 && has_part
    });
    if let ([only], true) = (&mut outlines[..], has_owner) {
        only.label.clone_from(&only.name);
    }
}

/// Returns the outlines before anything has happened, which is all that a still picture has.
pub fn find_opening_outlines(picture: &Picture, play: Option<&Play>) -> Vec<Outline> {
    if let Some(play) = play {
        return find_outlines(picture, play, &play.opening);
    }
    let outline = picture.cluster.as_ref().and_then(|cluster| {
        Some(Outline {
            fill: picture
                .palette
                .fill_of_actor(picture, *cluster.actors.first()?),
            members: cluster.actors.clone(),
            owner: None,
            name: cluster.title.clone(),
            label: cluster.title.clone(),
        })
    });
    Vec::from_iter(outline)
}

/// Returns the members of a set that the layout has left room around.
fn list_members(picture: &Picture, play: &Play, value: &Value) -> Vec<Actor> {
    let Value::Set(bits) = value else {
        return Vec::new();
    };
    let ids = play.cluster.actors().filter(|it| bits >> it.0 & 1 == 1);
    let actors = ids.filter_map(|id| play.actor_id_to_cast_actor(&picture.cast, id));
    actors
        .filter(|it| picture.options.outlined_roles.contains(&it.role))
        .collect()
}

/// Returns the label of a register. One such as `"votes {count(votes)}/2"` keeps its count,
/// unless the card of its owner shows that.
fn name_with_count(picture: &Picture, owner: Option<Actor>, register: &Register) -> String {
    let name = register.picture_label().unwrap_or(&register.name);
    let has_text = register
        .shown
        .as_ref()
        .is_some_and(|it| !it.value.is_empty());
    let mut shown = owner
        .and_then(|it| picture.registers.get(&it))
        .into_iter()
        .flatten();
    match shown
        .find(|it| has_text && it.is_hidden && it.register == register.name && !it.value.is_empty())
    {
        Some(shown) => format!("{name}: {}", shown.value),
        None => name.to_string(),
    }
}
