//! Turns a variant into a scene that shows its state, with blanks in the place of the answers.

use crate::moment::key_frames::{envelope_to_flight, take_snapshot};
use crate::protocol::format::replace_none_with_dash;
use crate::scene::diagram::Diagram;
use crate::scene::exercise::Question;
use crate::scene::exercise::variant::{Blank, Solution, Variant};
use crate::scene::picture::flight::FlightStatus;
use crate::scene::picture::labels::{displayed_registers_of_actor, message_label};
use crate::scene::picture::sequence_diagram::SequenceDiagram;
use crate::scene::picture::still::StillPicture;
use crate::scene::play::Play;
use crate::scene::{ParsedScene, Picture, Scene, ValueForm};
use crate::simulation::world::{Step, World};
use crate::story::Beat;
use std::fmt::Write;

/// Returns the name of the blank for the part with this index: `(a)`.
pub fn blank_name(index: usize) -> String {
    match (b'a'..=b'z').nth(index) {
        Some(letter) => format!("({})", char::from(letter)),
        None => format!("({})", index + 1),
    }
}

impl ParsedScene {
    /// Returns a text that is the same for two states if readers cannot tell them apart. `setup`
    /// is the run that has led to the state.
    pub fn describe_given_state(&self, world: &World, setup: &[Step]) -> Option<String> {
        let (play, exercise) = (self.play.as_ref()?, self.exercise.as_ref()?);
        let members = exercise.problem.members_in(play, world)?;
        let blanks: Vec<Blank> = match &exercise.problem.question {
            Question::Value { value, .. } => (members.iter())
                .filter_map(|member| self.find_blank(value, world, member.as_ref()))
                .collect(),
            _ => Vec::new(),
        };
        let asked = exercise.ask.values.iter();
        let asked = asked.map(|it| it.evaluate(play.rules(), world, None));
        let mut text = format!("{members:?}{:?}", asked.collect::<Vec<_>>());

        let shown = self.shown_register_names();
        for id in play.cluster.actors() {
            let role = play.rules().role(id);
            let own = blanks.iter().find(|blank| blank.actor == id);
            let blank = own.map(|blank| &role.registers[blank.register].name);
            let fill = (play.actor_id_to_cast_actor(&self.cast, id))
                .and_then(|actor| *self.chosen_fills.get(&actor.role)?);
            let registers = displayed_registers_of_actor(play, world, id);
            for (index, it) in registers.iter().enumerate() {
                let is_shown = shown.contains(&(&role.name, &it.register)) || fill == Some(index);
                if is_shown && blank != Some(&it.register) {
                    write!(text, "{};", it.value).ok()?;
                }
            }
            write!(text, "{}|", world.actors[id].alive).ok()?;
        }

        let flying = world.flying.iter();
        let mut flying: Vec<_> = flying
            .map(|it| {
                (
                    it.from,
                    it.to,
                    message_label(&play.program, &play.cluster, it),
                )
            })
            .collect();
        flying.sort();
        write!(text, "{flying:?}").ok()?;
        if self.shows_history() {
            let is_visible = |step: &&Step| {
                let Step::Do(actor, choice) = step else {
                    return true;
                };
                let role = play.rules().role(*actor);
                let chosen = role.rules[choice.rule].register_chosen_at_start();
                self.diagram.is_some()
                    || chosen
                        .is_none_or(|it| shown.contains(&(&role.name, &role.registers[it].name)))
            };
            let visible: Vec<_> = setup.iter().filter(is_visible).collect();
            write!(text, "{visible:?}").ok()?;
        } else if let Some(diagram) = &self.diagram {
            let play = Play {
                opening: world.clone(),
                ..play.clone()
            };
            write!(text, "{:?}", diagram.of_story(&play, &self.cast).kind).ok()?;
        }
        Some(text)
    }
}

impl Scene {
    /// Returns the first variant as a still picture, if this is an exercise that has one.
    pub fn first_variant_as_still_picture(&self) -> Option<Scene> {
        self.variant_as_still_picture(self.exercise_variants().first()?)
    }

    /// Returns a variant of this exercise as a still picture.
    pub fn variant_as_still_picture(&self, variant: &Variant) -> Option<Scene> {
        let scene = self.scene_of_variant(variant)?;
        Some(Scene {
            run: None,
            picture: Picture {
                drive: None,
                ..scene.picture
            },
            ..scene
        })
    }

    /// Returns a variant of this exercise as a scene that opens on its state.
    pub fn scene_of_variant(&self, variant: &Variant) -> Option<Scene> {
        let (own, cast) = (self.play()?, &self.parsed.cast);
        let play = if self.parsed.shows_history() {
            let beats = vec![(Beat::default(), variant.setup.clone())];
            own.with_story(beats).ok()?
        } else {
            Play {
                opening: variant.world.clone(),
                ..own.clone()
            }
        };

        let diagram = self.picture.diagram.as_ref().map(|it| Diagram {
            now_ms: play.story.schedule.beat_ends_ms.last().copied(),
            ..it.of_story(&play, cast)
        });
        let lines = self.parsed.sequence_diagram.as_ref();
        let flying = variant.world.flying.iter().filter(|_| lines.is_none());
        let flights = flying
            .filter_map(|it| envelope_to_flight(&self.picture, &play, it, FlightStatus::InFlight));
        let mut picture = Picture {
            diagram,
            sequence_diagram: lines.map(|it| SequenceDiagram::from_story(it, cast, &play)),
            still: StillPicture {
                flights: flights.collect(),
                ..StillPicture::default()
            },
            drive: Some(play.drive),
            ..take_snapshot(&self.picture, &play, &variant.world, 0)
        };
        picture.replace_answers_with_blanks(variant, &play);
        Some(Scene {
            parsed: self.parsed.clone(),
            run: Some(play.into()),
            picture,
            number_variants: Vec::new(),
        })
    }
}

impl Picture {
    fn replace_answers_with_blanks(&mut self, variant: &Variant, play: &Play) {
        for (index, part) in variant.parts.iter().enumerate() {
            let Solution::Value {
                text,
                blank: Some(blank),
            } = &part.solution
            else {
                continue;
            };
            let Some(actor) = play.actor_id_to_cast_actor(&self.cast, blank.actor) else {
                continue;
            };
            let name = blank_name(index);
            let register = &play.rules().role(blank.actor).registers[blank.register].name;
            let registers = self.registers.get_mut(&actor).into_iter().flatten();
            for shown in registers.filter(|it| it.register == *register) {
                shown.value.clone_from(&name);
                shown.raw.clone_from(&name);
                if let ValueForm::Text(widest) = &mut shown.form
                    && widest.chars().count() < name.len()
                {
                    widest.clone_from(&name);
                }
            }

            let event = blank.step.and_then(|step| play.story.events().get(step));
            let marks = self
                .sequence_diagram
                .iter_mut()
                .flat_map(|it| &mut it.marks);
            let time = event.map(|event| event.time_ms);
            for mark in marks.filter(|it| it.actor == actor && it.at == time && time.is_some()) {
                // The padding reserves room for a field in which the answer fits.
                let padding = "\u{a0}".repeat(text.chars().count().saturating_sub(2) / 2);
                let (value, name) = (
                    replace_none_with_dash(text),
                    format!("{padding}{name}{padding}"),
                );
                let mut values: Vec<&str> = mark.changed_values.split(" · ").collect();
                if let Some(own) = values.iter_mut().find(|it| **it == value) {
                    *own = &name;
                }
                mark.changed_values = values.join(" · ");
            }
        }
    }
}
