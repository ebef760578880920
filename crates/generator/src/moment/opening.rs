//! Turns a parsed scene, with its space and its colours, into the picture on which it opens.

use crate::protocol::program::RoleId;
use crate::scene::cast::Actor;
use crate::scene::picture::channels;
use crate::scene::picture::labels::find_blocked_connections;
use crate::scene::picture::palette::{Palette, contains_word};
use crate::scene::picture::reserved_space::ReservedSpace;
use crate::scene::picture::sequence_diagram::SequenceDiagram;
use crate::scene::picture::traffic::describe_traffic;
use crate::scene::play::Play;
use crate::scene::{ParsedScene, Picture};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

type Connections = BTreeSet<(Actor, Actor)>;

/// Builds the picture of a scene before anything has happened. `play` has the story of its run.
pub fn build_opening_picture(
    scene: &ParsedScene,
    play: Option<&Play>,
    space: &ReservedSpace,
    palette: Arc<Palette>,
) -> Picture {
    let cast = &scene.cast;
    let (connections, permanent_connections) = find_connections(scene, play, space);
    let blocked = play.map(|it| find_blocked_connections(cast, &connections, it, &it.opening));
    let isolated = play.into_iter().flat_map(|play| {
        let ids = play.cluster.actors();
        let ids = ids.filter(|id| play.opening.actors[*id].is_disconnected());
        ids.filter_map(|id| play.actor_id_to_cast_actor(cast, id))
    });
    let roles = play.iter().flat_map(|it| &it.program.roles);
    let plurals = roles.map(|it| (it.name.clone(), it.plural.clone()));
    let traffic = play.map(|it| describe_traffic(scene, it, &space.kinds));
    let mut still = scene.still.clone();
    for flight in &mut still.flights {
        flight.fill = palette.fill_of_text(&flight.label);
    }

    Picture {
        cast: cast.clone(),
        plurals: Arc::new(plurals.collect()),
        dead: scene.dead.clone(),
        isolated: isolated.collect(),
        highlighted: scene.highlighted.clone(),
        registers: space.widen_registers(&scene.registers),
        bubbles: scene.bubbles.clone(),
        cluster: scene.cluster.clone(),
        connections,
        permanent_connections,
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
        diagram: (scene.diagram.as_ref().zip(play)).map(|(it, play)| it.of_story(play, cast)),
        sequence_diagram: (scene.sequence_diagram.as_ref().zip(play))
            .map(|(it, play)| SequenceDiagram::from_story(it, cast, play)),
        still,
        drive: play.map(|it| it.drive),
        words: scene.words.clone(),
        neighbours: None,
    }
}

/// Returns all connections, and those of them that are always shown. Unless the author has chosen
/// them, they connect the actors between which messages travel.
fn find_connections(
    scene: &ParsedScene,
    play: Option<&Play>,
    space: &ReservedSpace,
) -> (Connections, Connections) {
    let Some(play) = play else {
        let chosen = scene.channels.clone().unwrap_or_default();
        return (chosen.clone(), chosen);
    };
    let actors = |id: RoleId| {
        let role = scene.cast.role_index(&play.program.roles[id].name)?;
        Some(Vec::from_iter(scene.cast.actors_of_role(role)))
    };

    // Runs may have missed some connections, so those that the protocol's `send` statements imply
    // are added.
    let implied = channels::infer_channels_from_sends(&play.program);
    let mut permanent = Connections::new();
    for ring in implied.rings.into_iter().filter_map(actors) {
        permanent.extend(channels::ring_connections(&ring));
    }
    let mut used = &space.connections | &permanent;
    for (from, to) in implied.to_all {
        if let Some((from, to)) = actors(from).zip(actors(to)) {
            used.extend(channels::connections_between(&from, &to));
        }
    }

    let all = scene.channels.clone().unwrap_or(used);
    permanent.extend(channels::chain_connections(&scene.cast, &all));
    (all, permanent)
}

/// Returns the words with a mark that a role holds only in registers that are not shown.
fn find_hidden_words(
    scene: &ParsedScene,
    space: &ReservedSpace,
    palette: &Palette,
) -> BTreeSet<(usize, String)> {
    let mut is_hidden = BTreeMap::new();
    for (&(role, index), seen) in &space.seen_values {
        let registers = scene.registers.get(&Actor { role, number: 1 });
        let register = registers.and_then(|it| it.get(index));
        for (word, _) in &palette.marks {
            if seen.texts.iter().any(|it| contains_word(it, word)) {
                let entry = is_hidden.entry((role, word.clone())).or_insert(true);
                *entry &= register.is_some_and(|it| it.is_hidden);
            }
        }
    }
    is_hidden.retain(|_, it| *it);
    is_hidden.into_keys().collect()
}
