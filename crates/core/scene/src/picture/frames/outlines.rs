//! Turns a moment of a run into the sets of actors that its picture outlines.
//!
//! `web/player/draw/outlines.js` follows the same rules.

use crate::Picture;
use crate::appearance::fill::Fill;
use crate::cast::Actor;
use crate::play::Play;
use protocol::format;
use protocol::program::{Register, RegisterId};
use protocol::value::{Value, actors_in_set};
use simulation::world::World;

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

/// Returns the outlines in a world, which `picture` shows: the sets of actors that are up, unless
/// they are empty.
pub(crate) fn find_outlines(picture: &Picture, play: &Play, world: &World) -> Vec<Outline> {
    let mut outlines = Vec::new();
    for (owner, state) in play.roster().states(world) {
        if state.alive {
            add_outlines_of_owner(picture, play, world, owner, &mut outlines);
        }
    }
    outlines
}

/// Keeps the outlines that a sentence is about. Those of other owners would only be in its way, and
/// so would a ring around one member or around idle ones, and the name of the only owner.
pub(super) fn keep_for_sentence(outlines: &mut Vec<Outline>, involved: &[Actor]) {
    let is_involved = |actor: &Actor| involved.contains(actor);
    let has_involved_owner = |outline: &Outline| outline.owner.as_ref().is_some_and(is_involved);

    let is_about_owner = outlines.iter().any(has_involved_owner);
    if is_about_owner {
        outlines.retain(has_involved_owner);
    }
    outlines.retain(|outline| outline.members.len() > 1 && outline.members.iter().any(is_involved));

    if is_about_owner && let [only] = &mut outlines[..] {
        only.label.clone_from(&only.name);
    }
}

/// Returns the outlines before anything has happened, which is all that a still picture has.
pub(crate) fn find_opening_outlines(picture: &Picture, play: Option<&Play>) -> Vec<Outline> {
    if let Some(play) = play {
        return find_outlines(picture, play, play.opening().world());
    }
    let Some(cluster) = picture.cluster() else {
        return Vec::new();
    };
    let Some(&first_member) = cluster.actors.first() else {
        return Vec::new();
    };

    vec![Outline {
        members: cluster.actors.clone(),
        owner: None,
        name: cluster.title.clone(),
        label: cluster.title.clone(),
        fill: picture.palette().fill_of_actor(picture, first_member),
    }]
}

/// Adds the sets of one actor. If its role has several actors, each shows only the last of its
/// sets, in the order of the key `outline`.
fn add_outlines_of_owner(
    picture: &Picture,
    play: &Play,
    world: &World,
    owner: Actor,
    outlines: &mut Vec<Outline>,
) {
    let id = play.roster().id(owner);
    let role = play.cluster().role_of(id);
    let has_peers = play.cluster().actors_of_role(role).count() > 1;
    let registers: Vec<RegisterId> = picture
        .options()
        .outlines
        .iter()
        .filter(|(owner_role, _)| *owner_role == role)
        .map(|(_, register)| *register)
        .collect();

    let mut sets = Vec::new();
    for &register in &registers {
        let members = list_members(picture, play, &world.actors[id].registers[register]);
        if members.is_empty() {
            continue;
        }
        if has_peers {
            sets.clear();
        }
        sets.push((&play.program().roles[role].registers[register], members));
    }

    for (register, members) in sets {
        let name = name_with_count(picture, owner, register);
        let label = if has_peers {
            let who = format::actor_abbreviation(play.program(), play.cluster(), id);
            picture
                .words()
                .format_text("set_of", &[("who", &who), ("name", &name)])
        } else {
            name.clone()
        };

        let owner_fill = picture.palette().fill_of_actor(picture, owner);
        let preferred = if has_peers {
            owner_fill
        } else if registers.len() > 1 {
            // Several sets of one owner cannot all have its colour.
            fill_of_new_member(picture, &members, outlines).or(owner_fill)
        } else {
            owner_fill.or_else(|| fill_of_new_member(picture, &members, outlines))
        };
        let is_taken = outlines.iter().any(|earlier| earlier.fill == preferred);
        let fill = if is_taken { None } else { preferred };

        outlines.push(Outline {
            members,
            owner: Some(owner),
            name,
            label,
            fill,
        });
    }
}

/// Returns the colour of the first member that is in none of the earlier outlines.
fn fill_of_new_member(picture: &Picture, members: &[Actor], earlier: &[Outline]) -> Option<Fill> {
    let is_outlined = |actor: &Actor| earlier.iter().any(|other| other.members.contains(actor));
    let member = members.iter().find(|member| !is_outlined(member))?;
    picture.palette().fill_of_actor(picture, *member)
}

/// Returns the members of a set that the layout has left room around.
fn list_members(picture: &Picture, play: &Play, value: &Value) -> Vec<Actor> {
    let Value::Set(set) = value else {
        return Vec::new();
    };
    actors_in_set(*set)
        .map(|id| play.roster().actor(id))
        .filter(|actor| picture.options().outlined_roles.contains(&actor.role))
        .collect()
}

/// Returns the label of a register. One such as `"votes {count(votes)}/2"` keeps its count,
/// unless the card of its owner shows that.
fn name_with_count(picture: &Picture, owner: Actor, register: &Register) -> String {
    let name = register.picture_label().unwrap_or(&register.name);
    let has_count = register
        .shown
        .as_ref()
        .is_some_and(|label| !label.value.is_empty());
    if !has_count {
        return name.to_string();
    }

    for display in picture.registers(owner) {
        if display.register == register.name && display.is_hidden && !display.value.is_empty() {
            return format!("{name}: {}", display.value);
        }
    }
    name.to_string()
}
