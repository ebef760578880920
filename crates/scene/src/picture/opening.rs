//! Turns a parsed scene, with its space and its colours, into the picture on which it opens.

use crate::cast::{Actor, Cast};
use crate::picture::channels;
use crate::picture::key_frames::build_key_frames;
use crate::picture::labels::find_blocked_connections;
use crate::picture::palette::{Palette, contains_word};
use crate::picture::reserved_space::{ReservedSpace, keep_wider_text};
use crate::picture::sequence_diagram::SequenceDiagram;
use crate::picture::system::System;
use crate::picture::traffic::describe_traffic;
use crate::play::Play;
use crate::{ParsedScene, Picture};
use protocol::program::RoleId;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The most labels on one arrow for which a layout leaves room.
const STACKED_LABELS_MAX: usize = 3;

/// Builds the picture of a scene before anything has happened. `play` has the story of its run.
pub fn build_opening_picture(
    scene: &ParsedScene,
    play: Option<&Play>,
    space: &ReservedSpace,
    palette: Arc<Palette>,
) -> Picture {
    let mut picture = build_picture(scene, play, space, palette);
    if let Some(play) = play.filter(|play| play.is_scripted()) {
        reserve_for_resting_labels(&mut picture, play);
    }
    picture
}

/// Enlarges the widest messages to the labels at the end of each sentence. These may have a number
/// or a cross, and a line for each message on their arrow.
fn reserve_for_resting_labels(picture: &mut Picture, play: &Play) {
    let frames = build_key_frames(picture, play);
    for (&(first, last), widest) in &mut picture.widest_messages {
        let mut n_lines = 1;
        for frame in &frames {
            for flight in &frame.flights {
                let roles = (flight.from.role, flight.to.role);
                if flight.from != flight.to && [(first, last), (last, first)].contains(&roles) {
                    keep_wider_text(widest, &flight.resting_label());
                    let on_arrow = frame
                        .flights
                        .iter()
                        .filter(|other| other.has_same_way(flight));
                    n_lines = n_lines.max(on_arrow.count());
                }
            }
        }
        *widest = vec![widest.as_str(); n_lines.min(STACKED_LABELS_MAX)].join("\n");
    }
}

fn build_picture(
    scene: &ParsedScene,
    play: Option<&Play>,
    space: &ReservedSpace,
    palette: Arc<Palette>,
) -> Picture {
    let cast = &scene.cast;
    let connections = find_connections(scene, play, space);
    let blocked =
        play.map(|play| find_blocked_connections(cast, &connections.all, play, &play.opening));
    let isolated = play.map(|play| find_isolated_actors(cast, play));
    let traffic = play.map(|play| describe_traffic(scene, play, &space.kinds));

    let roles = play.iter().flat_map(|play| &play.program.roles);
    let plurals = roles.map(|role| (role.name.clone(), role.plural.clone()));

    let diagram = match (&scene.diagram, play) {
        (Some(diagram), Some(play)) => Some(diagram.of_story(play, cast)),
        _ => None,
    };
    let sequence_diagram = match (&scene.sequence_diagram, play) {
        (Some(settings), Some(play)) => Some(SequenceDiagram::from_story(settings, cast, play)),
        _ => None,
    };

    let mut still = scene.still.clone();
    for flight in &mut still.flights {
        flight.fill = palette.fill_of_text(&flight.label);
    }

    Picture {
        cast: cast.clone(),
        plurals: Arc::new(plurals.collect()),
        dead: scene.dead.clone(),
        isolated: isolated.unwrap_or_default(),
        highlighted: scene.highlighted.clone(),
        registers: space.widen_registers(&scene.registers),
        bubbles: scene.bubbles.clone(),
        cluster: scene.cluster.clone(),
        system: System::find(scene, &connections.all),
        connections: connections.all,
        omitted_connections: connections.omitted,
        permanent_connections: connections.permanent,
        blocked_connections: blocked.unwrap_or_default(),
        // The figure of an algorithm is text itself.
        description: match scene.algorithm {
            Some(_) => Some(String::new()),
            None => scene.description.clone(),
        },
        widest_messages: space.widest_messages.clone(),
        self_sending_roles: space.self_sending_roles.clone(),
        failing_roles: space.failing_roles.clone(),
        hidden_words: find_hidden_words(scene, space, &palette),
        traffic: traffic.unwrap_or_default().into(),
        view: scene.view,
        options: scene.options.clone(),
        palette,
        chosen_fills: scene.chosen_fills.clone(),
        diagram,
        sequence_diagram,
        still,
        drive: play.map(|play| play.drive),
        words: scene.words.clone(),
    }
}

/// Returns whether the picture of a scene is that of a [`System`].
pub fn shows_system(scene: &ParsedScene, space: &ReservedSpace) -> bool {
    if !may_show_system(scene) {
        return false;
    }
    let connections = find_connections(scene, scene.play.as_ref(), space);
    System::find(scene, &connections.all).is_some()
}

/// Like [`shows_system`], but before there are runs. It goes by the protocol's `send` statements.
pub fn describes_system(scene: &ParsedScene) -> bool {
    if !may_show_system(scene) {
        return false;
    }
    let mut wires = BTreeSet::new();
    if let Some(play) = &scene.play {
        for (from, to) in channels::infer_channels_from_sends(&play.program).any {
            if let Some(senders) = actors_of_role(&scene.cast, play, from)
                && let Some(receivers) = actors_of_role(&scene.cast, play, to)
            {
                wires.extend(channels::connections_between(&senders, &receivers));
            }
        }
    }
    System::find(scene, scene.channels.as_ref().unwrap_or(&wires)).is_some()
}

/// Two roles never share a column, which spares most scenes the search for their wires.
fn may_show_system(scene: &ParsedScene) -> bool {
    scene.options.is_scripted || scene.cast.roles.len() > 2
}

/// The pairs of actors that a picture connects.
struct Connections {
    all: BTreeSet<(Actor, Actor)>,
    /// Those that are always shown.
    permanent: BTreeSet<(Actor, Actor)>,
    /// Those that messages use, but that the author has left out of `all`.
    omitted: BTreeSet<(Actor, Actor)>,
}

/// Returns the connections that the author has chosen, or else those along which messages travel.
fn find_connections(
    scene: &ParsedScene,
    play: Option<&Play>,
    space: &ReservedSpace,
) -> Connections {
    let cast = &scene.cast;
    let Some(play) = play else {
        let chosen = scene.channels.clone().unwrap_or_default();
        return Connections {
            all: chosen.clone(),
            permanent: chosen,
            omitted: BTreeSet::new(),
        };
    };

    // Runs may have missed some connections, so those that the protocol's `send` statements imply
    // are added.
    let implied = channels::infer_channels_from_sends(&play.program);
    let mut permanent = BTreeSet::new();
    for role in implied.rings {
        if let Some(ring) = actors_of_role(cast, play, role) {
            permanent.extend(channels::ring_connections(&ring));
        }
    }

    let mut used = &space.connections | &permanent;
    for (from, to) in implied.to_all {
        if let Some(senders) = actors_of_role(cast, play, from)
            && let Some(receivers) = actors_of_role(cast, play, to)
        {
            used.extend(channels::connections_between(&senders, &receivers));
        }
    }

    let all = scene.channels.clone().unwrap_or(used);
    permanent.extend(channels::chain_connections(cast, &all));
    Connections {
        omitted: &space.connections - &all,
        all,
        permanent,
    }
}

/// Returns the actors of a role of the protocol, if the cast has that role.
fn actors_of_role(cast: &Cast, play: &Play, role: RoleId) -> Option<Vec<Actor>> {
    let index = cast.role_index(&play.program.roles[role].name)?;
    Some(cast.actors_of_role(index).collect())
}

fn find_isolated_actors(cast: &Cast, play: &Play) -> BTreeSet<Actor> {
    play.cluster
        .actors()
        .filter(|id| play.opening.actors[*id].is_disconnected())
        .filter_map(|id| play.actor_id_to_cast_actor(cast, id))
        .collect()
}

/// Returns the words with a mark that a role holds only in registers that are not shown.
fn find_hidden_words(
    scene: &ParsedScene,
    space: &ReservedSpace,
    palette: &Palette,
) -> BTreeSet<(usize, String)> {
    let mut words = BTreeMap::new();
    for (&(role, index), seen) in &space.seen_values {
        let registers = scene.registers.get(&Actor { role, number: 1 });
        let register = registers.and_then(|registers| registers.get(index));
        let is_hidden = register.is_some_and(|register| register.is_hidden);

        for (word, _) in &palette.marks {
            if seen.texts.iter().any(|text| contains_word(text, word)) {
                let is_always_hidden = words.entry((role, word.clone())).or_insert(true);
                *is_always_hidden &= is_hidden;
            }
        }
    }

    words.retain(|_, is_always_hidden| *is_always_hidden);
    words.into_keys().collect()
}
