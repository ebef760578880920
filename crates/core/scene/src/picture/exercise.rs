//! Turns a variant into a picture that shows its state, with blanks in the place of the answers.
//!
//! Also turns a state into an equality key, so that no two variants look the same to readers.

use crate::appearance::still::StillPicture;
use crate::cast::Actor;
use crate::diagram::Diagram;
use crate::exercise::Question;
use crate::exercise::variant::{Blank, Solution, Variant};
use crate::labels::{displayed_registers_of_actor, message_label};
use crate::picture::State;
use crate::picture::frames::key_frames::list_flying;
use crate::picture::sequence_diagram::VALUE_SEPARATOR;
use crate::picture::sequence_diagram::{EventMark, SequenceDiagram};
use crate::play::Play;
use crate::{ParsedScene, Picture, ValueForm};
use protocol::format::replace_none_with_dash;
use simulation::world::{Step, World};
use std::collections::BTreeSet;

/// The number of characters of an answer that fit in the place of a blank's name without padding.
const UNPADDED_ANSWER_LENGTH: usize = 2;

/// The registers that a picture shows, by the names of their role and their own.
type ShownRegisterNames<'a> = BTreeSet<(&'a str, &'a str)>;

/// Returns the name of the blank for the part with this index: `(a)`.
pub fn blank_name(index: usize) -> String {
    match (b'a'..=b'z').nth(index) {
        Some(letter) => format!("({})", char::from(letter)),
        None => format!("({})", index + 1),
    }
}

impl ParsedScene {
    /// Builds an equality key: two states have the same key if readers cannot tell them apart.
    /// `setup` is the run that has led to the state.
    ///
    /// The key is only compared and never displayed, so `Debug` output is good enough for it.
    /// Returns `None` if this is no exercise, or if its question cannot be asked in this state.
    pub fn given_state_key(&self, world: &World, setup: &[Step]) -> Option<String> {
        let play = self.play()?;
        let exercise = self.exercise()?;
        let members = exercise.problem.members_in(play, world)?;
        let blanks: Vec<Blank> = match &exercise.problem.question {
            Question::Value { value, .. } => members
                .iter()
                .filter_map(|member| self.find_blank(value, world, member.as_ref()))
                .collect(),
            _ => Vec::new(),
        };
        let asked: Vec<_> = exercise
            .ask
            .values
            .iter()
            .map(|value| value.evaluate(play.rules(), world, None))
            .collect();

        let shown = self.shown_register_names();
        let actors = self.visible_actors_key(play, world, &blanks, &shown);
        let messages = messages_in_flight_key(play, world);
        let mut key = format!("{members:?}{asked:?}{actors}{messages}");

        if self.shows_history() {
            let steps: Vec<&Step> = setup
                .iter()
                .filter(|step| self.shows_setup_step(play, step, &shown))
                .collect();
            key += &format!("{steps:?}");
        } else if let Some(diagram) = self.diagram() {
            let play = play.posed_at(world);
            key += &format!("{:?}", diagram.of_story(&play, &self.cast).kind);
        }
        Some(key)
    }

    /// Builds the part of the key with each actor's visible values, and whether it is up.
    fn visible_actors_key(
        &self,
        play: &Play,
        world: &World,
        blanks: &[Blank],
        shown: &ShownRegisterNames<'_>,
    ) -> String {
        let mut key = String::new();
        for (actor, state) in play.roster().states(world) {
            let id = play.roster().id(actor);
            let role = play.rules().role(id);
            let blank = blanks.iter().find(|blank| blank.actor == id);
            let blank_register = blank.map(|blank| &role.registers[blank.register].name);
            let fill_index = self
                .appearance
                .chosen_fills
                .get(&actor.role)
                .copied()
                .flatten();

            let registers = displayed_registers_of_actor(play, world, actor);
            for (index, display) in registers.iter().enumerate() {
                let name = &display.register;
                let is_shown = shown.contains(&(&role.name, name)) || fill_index == Some(index);
                if is_shown && blank_register != Some(name) {
                    key += &display.value;
                    key.push(';');
                }
            }
            key += if state.alive { "true|" } else { "false|" };
        }
        key
    }

    /// Readers see every step but the choice of a first value for a register that is not shown.
    fn shows_setup_step(&self, play: &Play, step: &Step, shown: &ShownRegisterNames<'_>) -> bool {
        let Step::Do(actor, choice) = step else {
            return true;
        };
        let role = play.rules().role(*actor);
        let Some(register) = role.rules[choice.rule].register_chosen_at_start() else {
            return true;
        };
        self.diagram().is_some() || shown.contains(&(&role.name, &role.registers[register].name))
    }
}

impl Picture {
    /// Returns the picture on which a variant of an exercise opens, with blanks for its answers.
    pub(crate) fn of_variant(
        &self,
        scene: &ParsedScene,
        variant: &Variant,
        play: &Play,
    ) -> Picture {
        let cast = self.cast();
        let diagram = self.diagram().map(|diagram| Diagram {
            now_ms: play.story().schedule.beat_ends_ms.last().copied(),
            ..diagram.of_story(play, cast)
        });
        let sequence_diagram = scene
            .sequence_diagram()
            .map(|settings| SequenceDiagram::from_story(settings, play));
        // A sequence diagram has its own arrows for the messages.
        let flights = match sequence_diagram {
            Some(_) => Vec::new(),
            None => list_flying(self, play, &variant.world),
        };

        let state = State {
            diagram,
            sequence_diagram,
            still: StillPicture {
                flights,
                ..StillPicture::default()
            },
            drive: Some(play.drive()),
            dimmed: self.state.dimmed.clone(),
            ..self.snapshot(play, &variant.world, 0).state
        };
        let mut picture = Picture::new(self.shared.clone(), state);
        picture.replace_answers_with_blanks(variant, play);
        picture
    }

    fn replace_answers_with_blanks(&mut self, variant: &Variant, play: &Play) {
        for (index, part) in variant.parts.iter().enumerate() {
            let Solution::Value {
                text,
                blank: Some(blank),
            } = &part.solution
            else {
                continue;
            };
            let actor = play.roster().actor(blank.actor);

            let name = blank_name(index);
            let register = &play.rules().role(blank.actor).registers[blank.register].name;
            self.blank_out_register(actor, register, &name);

            if let Some(diagram) = &mut self.state.sequence_diagram
                && let Some(step) = blank.step
                && let Some(event) = play.story().events().get(step)
            {
                for mark in &mut diagram.marks {
                    if mark.actor == actor && mark.at == Some(event.time_ms) {
                        blank_out_mark(mark, text, &name);
                    }
                }
            }
        }
    }

    /// Shows the name of a blank in the place of a register's value.
    fn blank_out_register(&mut self, actor: Actor, register: &str, name: &str) {
        let displayed = self.state.registers.get_mut(&actor).into_iter().flatten();
        for display in displayed.filter(|display| display.register == register) {
            display.value = name.to_string();
            display.raw = name.to_string();
            if let ValueForm::Text(widest) = &mut display.form
                && widest.chars().count() < name.len()
            {
                *widest = name.to_string();
            }
        }
    }
}

/// Shows the name of a blank in the place of its answer, among the values of a mark.
fn blank_out_mark(mark: &mut EventMark, answer: &str, name: &str) {
    // The padding reserves room for a field in which the answer fits.
    let excess = answer
        .chars()
        .count()
        .saturating_sub(UNPADDED_ANSWER_LENGTH);
    let padding = "\u{a0}".repeat(excess / 2);
    let padded_name = format!("{padding}{name}{padding}");

    let answer = replace_none_with_dash(answer);
    let mut values: Vec<&str> = mark.changed_values.split(VALUE_SEPARATOR).collect();
    if let Some(value) = values.iter_mut().find(|value| **value == answer) {
        *value = &padded_name;
    }
    mark.changed_values = values.join(VALUE_SEPARATOR);
}

/// Builds the part of the key with the messages in flight, regardless of their order.
fn messages_in_flight_key(play: &Play, world: &World) -> String {
    let mut messages = Vec::new();
    for envelope in &world.flying {
        let label = message_label(play.program(), play.cluster(), envelope);
        messages.push((envelope.from, envelope.to, label));
    }
    messages.sort();
    format!("{messages:?}")
}
