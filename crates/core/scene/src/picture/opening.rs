//! Turns a parsed scene, with its space and its colours, into the picture on which it opens.

use crate::cast::{Actor, RoleIndex};
use crate::picture::colours::palette::{Palette, contains_word};
use crate::picture::frames::key_frames::build_key_frames;
use crate::picture::sequence_diagram::SequenceDiagram;
use crate::picture::space::{ReservedSpace, keep_wider_text};
use crate::picture::traffic::describe_traffic;
use crate::picture::wiring::Connections;
use crate::picture::wiring::architecture::DeckWiring;
use crate::picture::wiring::system::System;
use crate::picture::{Shared, State};
use crate::play::Play;
use crate::{ParsedScene, Picture};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The most labels on one arrow for which a layout leaves room.
const STACKED_LABELS_MAX: usize = 3;

impl Picture {
    /// Builds the picture of a scene before anything has happened. `play` has the story of its run.
    pub(crate) fn opening(
        scene: &ParsedScene,
        play: Option<&Play>,
        space: &ReservedSpace,
        palette: Palette,
        deck_wiring: DeckWiring,
    ) -> Picture {
        let shared = Shared::new(scene, play, space, palette, deck_wiring);
        let state = State::opening(scene, play, space, &shared);
        let mut picture = Picture::new(Arc::new(shared), state);
        if let Some(play) = play.filter(|play| play.is_scripted()) {
            picture.reserve_for_resting_labels(play);
        }
        picture
    }

    /// Enlarges the widest messages to the labels at the end of each sentence. These may have a
    /// number or a cross, and a line for each message on their arrow.
    fn reserve_for_resting_labels(&mut self, play: &Play) {
        // Only the messages are kept, so that no snapshot shares the data that changes below.
        let frames = build_key_frames(self, play).into_iter();
        let flights_by_frame: Vec<_> = frames.map(|frame| frame.flights).collect();

        for (&(first, last), widest) in &mut Arc::make_mut(&mut self.shared).widest_messages {
            let mut n_lines = 1;
            for flights in &flights_by_frame {
                for flight in flights {
                    let roles = (flight.from.role, flight.to.role);
                    if flight.from != flight.to && [(first, last), (last, first)].contains(&roles) {
                        keep_wider_text(widest, &flight.resting_label());
                        let on_arrow = flights.iter().filter(|other| other.has_same_way(flight));
                        n_lines = n_lines.max(on_arrow.count());
                    }
                }
            }
            *widest = vec![widest.as_str(); n_lines.min(STACKED_LABELS_MAX)].join("\n");
        }
    }
}

impl Shared {
    fn new(
        scene: &ParsedScene,
        play: Option<&Play>,
        space: &ReservedSpace,
        palette: Palette,
        deck_wiring: DeckWiring,
    ) -> Shared {
        let connections = Connections::find(scene, play, &space.connections);
        let traffic = play.map(|play| describe_traffic(scene, play, &space.kinds));
        let roles = play.iter().flat_map(|play| &play.program().roles);
        let plurals = roles.map(|role| (role.name.clone(), role.plural.clone()));
        Shared {
            cast: scene.cast.clone(),
            plurals: plurals.collect(),
            highlighted: scene.appearance.highlighted.clone(),
            cluster: scene.appearance.cluster.clone(),
            system: System::find(scene, connections.drawn(), &deck_wiring),
            connections,
            deck_wiring,
            widest_messages: space.widest_messages.clone(),
            failing_roles: space.failing_roles.clone(),
            hidden_words: find_hidden_words(scene, space, &palette),
            traffic: traffic.unwrap_or_default(),
            view: scene.appearance.view,
            options: scene.options.clone(),
            palette,
            chosen_fills: scene.appearance.chosen_fills.clone(),
            words: scene.words.clone(),
        }
    }
}

impl State {
    fn opening(
        scene: &ParsedScene,
        play: Option<&Play>,
        space: &ReservedSpace,
        shared: &Shared,
    ) -> State {
        let lit = &shared.highlighted;
        let is_dimmed = |actor: &_| !lit.is_empty() && !lit.contains(actor);
        let mut state = State {
            dimmed: scene.cast.actors().filter(is_dimmed).collect(),
            dead: scene.appearance.dead.clone(),
            registers: space.widen_registers(&scene.appearance.registers),
            bubbles: scene.appearance.bubbles.clone(),
            // The figure of an algorithm is text itself.
            description: match scene.algorithm() {
                Some(_) => Some(String::new()),
                None => scene.appearance.description.clone(),
            },
            still: scene.still().cloned().unwrap_or_default(),
            ..State::default()
        };
        for flight in &mut state.still.flights {
            flight.fill = shared.palette.fill_of_text(&flight.label);
        }

        let Some(play) = play else {
            return state;
        };
        let cast = &scene.cast;
        let settings = scene.sequence_diagram();
        State {
            isolated: find_isolated_actors(play),
            blocked: shared.connections.blocked_in(play, play.opening().world()),
            diagram: scene.diagram().map(|diagram| diagram.of_story(play, cast)),
            sequence_diagram: settings.map(|settings| SequenceDiagram::from_story(settings, play)),
            drive: Some(play.drive()),
            ..state
        }
    }
}

fn find_isolated_actors(play: &Play) -> BTreeSet<Actor> {
    play.roster()
        .states(play.opening().world())
        .filter(|(_, state)| state.is_disconnected())
        .map(|(actor, _)| actor)
        .collect()
}

/// Returns the words with a mark that a role holds only in registers that are not shown.
fn find_hidden_words(
    scene: &ParsedScene,
    space: &ReservedSpace,
    palette: &Palette,
) -> BTreeSet<(RoleIndex, String)> {
    let mut words = BTreeMap::new();
    for (&(role, index), seen) in &space.seen_values {
        let registers = scene.appearance.registers.get(&Actor { role, number: 1 });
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
