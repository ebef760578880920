//! Turns a story into the stage of an animated picture: its actors, diagrams and messages.
//!
//! The stage alternates between moving messages and the resting frame of a beat. Actors and
//! diagrams change independently of that, at the time of each event.

use crate::animation::keyframes::{Entrance, Keyframes};
use crate::animation::snapshots::StorySnapshots;
use crate::animation::timing::{beat_interval_ms, rest_interval_ms};
use crate::animation::trajectories::{Trajectory, plan_trajectories};
use crate::diagram::sequence_diagram::draw_diagram_as_timed_shapes;
use crate::frame::Frame;
use crate::frame::placer::Layer;
use crate::frame::slots::SlotFinder;
use crate::geometry::{ORIGIN, Rect, connection};
use crate::layout::bounds::content_bounds;
use crate::layout::viewport::PRINT_FRAME;
use crate::layout::{Layout, state_tag};
use crate::number::Percent;
use crate::parts::drawing::Drawing;
use crate::parts::wiring::{self, WirePurpose};
use crate::parts::{emphasis, figure, messages, shape_parts};
use crate::storyboard::Storyboard;
use crate::style::look::RoleLooks;
use crate::{diagram, markup};
use scene::Picture;
use scene::cast::Actor;
use scene::picture::frames::key_frames::KeyFrame;
use scene::picture::frames::moment::Moment;
use scene::play::Play;
use std::ops::Range;
use svg::node::element::{Group, Path};

/// A story, laid out and ready to be animated.
pub(super) struct AnimatedStory<'a> {
    /// The bounding box of everything.
    pub bounds: Rect,
    /// What each beat shows.
    key_frames: &'a [KeyFrame],
    picture: &'a Picture,
    play: &'a Play,
    looks: &'a RoleLooks,
    layout: Layout,
    snapshots: StorySnapshots,
    rests: Vec<RestingFrame>,
    trajectories: Vec<Trajectory>,
}

/// The frame of a beat, and when the picture rests on it.
struct RestingFrame {
    interval: Range<u32>,
    frame: Frame,
}

/// The contents of a layer during one frame, or during several consecutive ones.
struct LayerVersion<'a> {
    layer: Layer,
    interval: Range<u32>,
    contents: &'a Group,
}

/// The animated parts of a message.
struct MovingMessage {
    interval: Range<u32>,
    wire: Group,
    token: Group,
    label: Option<Group>,
}

impl<'a> AnimatedStory<'a> {
    /// Lays out a story for a loop that lasts `duration_ms`.
    pub fn new(
        storyboard: &'a Storyboard<'_>,
        play: &'a Play,
        duration_ms: u32,
    ) -> AnimatedStory<'a> {
        let picture = &storyboard.scene().picture;
        let looks = storyboard.looks();
        let snapshots = StorySnapshots::record(picture, play);
        let key_frames = storyboard.key_frames();
        let is_sequence_diagram = picture.sequence_diagram().is_some();
        let opening = if is_sequence_diagram {
            picture
        } else {
            snapshots.first()
        };
        let layout = storyboard.arrange(opening, PRINT_FRAME);
        let drawing = Drawing::new(opening, looks, &layout);
        let mut bounds = content_bounds(&layout);

        // A sequence diagram has arrows instead of moving messages.
        let trajectories = if is_sequence_diagram {
            Vec::new()
        } else {
            let slots = SlotFinder::new(drawing, bounds);
            plan_trajectories(picture, play, key_frames, &layout, &slots)
        };

        let mut rests = Vec::new();
        for (index, key_frame) in key_frames.iter().enumerate() {
            let interval = rest_interval_ms(play, index, duration_ms);
            let frame = Frame::place(drawing, key_frame.into());
            bounds = frame.occupied.extent(bounds);
            rests.push(RestingFrame { interval, frame });
        }

        AnimatedStory {
            bounds,
            key_frames,
            picture,
            play,
            looks,
            layout,
            snapshots,
            rests,
            trajectories,
        }
    }

    /// Draws the stage from back to front, and adds its animations to `keyframes`.
    pub fn draw(&self, keyframes: &mut Keyframes) -> Group {
        let layout = &self.layout;
        let mut world = self.drawing().root_group();
        if let Some(panels) = emphasis::draw_panels(layout) {
            world = world.add(panels);
        }
        for version in self.draw_wiring_versions(keyframes) {
            world = world.add(version);
        }
        if let Some(sequence_diagram) = self.draw_sequence_diagram(keyframes) {
            world = world.add(sequence_diagram);
        }

        // A shape is highlighted from behind, and a plain card by a border on top of it.
        let highlights = self.draw_highlights(keyframes);
        let (highlights_behind, highlights_on_top) = if layout.has_shapes() {
            (highlights, Group::new())
        } else {
            (Group::new(), highlights)
        };
        world = world.add(highlights_behind);

        for version in self.draw_diagram_versions(keyframes) {
            world = world.add(version);
        }
        if let Some(headers) = shape_parts::draw_headers(self.picture, layout) {
            world = world.add(headers);
        }

        let (layers_below, layers_above): (Vec<_>, Vec<_>) = self
            .list_layer_versions()
            .into_iter()
            .partition(|version| version.layer.is_below_actors());
        world = world.add(draw_layers(&layers_below, keyframes));
        world = world.add(self.draw_messages(keyframes));
        for actor in self.picture.cast().actors() {
            world = world.add(self.draw_actor(actor, keyframes));
        }
        world
            .add(highlights_on_top)
            .add(self.drawing().draw_role_names())
            .add(draw_layers(&layers_above, keyframes))
    }

    fn drawing(&self) -> Drawing<'_> {
        Drawing::new(self.picture, self.looks, &self.layout)
    }

    /// Draws the wires, and draws them again whenever a beat's arrows hide other ones.
    fn draw_wiring_versions(&self, keyframes: &mut Keyframes) -> Vec<Group> {
        let picture = self.snapshots.first();
        let draw = |flights| wiring::draw(picture, &self.layout, WirePurpose::Step, flights);

        let mut versions = Vec::new();
        let mut current = draw(&[]);
        let mut since_ms = 0;
        for (index, frame) in self.key_frames.iter().enumerate() {
            let next = draw(Moment::from(frame).flights);
            if have_same_markup(&current, &next) {
                continue;
            }
            let start_ms = beat_interval_ms(self.play, index, keyframes.duration_ms).start;
            if since_ms < start_ms {
                versions.push(keyframes.show_during(current, &(since_ms..start_ms)));
            }
            current = next;
            since_ms = start_ms;
        }
        versions.push(keyframes.show_during(current, &(since_ms..keyframes.duration_ms)));
        versions
    }

    /// Draws the sequence diagram, if there is one. Each of its parts appears at its own time.
    fn draw_sequence_diagram(&self, keyframes: &mut Keyframes) -> Option<Group> {
        let history = self.picture.sequence_diagram()?;
        let mut group = Group::new().set("class", "history");
        for part in draw_diagram_as_timed_shapes(self.drawing(), history) {
            let interval = keyframes.clip_to_loop(&part.time);
            group = group.add(keyframes.show_during(part.shape, &interval));
        }
        Some(group)
    }

    /// Highlights the actors that a sentence is about, while that sentence is shown.
    fn draw_highlights(&self, keyframes: &mut Keyframes) -> Group {
        let mut group = Group::new();
        for (index, frame) in self.key_frames.iter().enumerate() {
            let interval = beat_interval_ms(self.play, index, keyframes.duration_ms);
            let highlights = self.drawing().draw_highlights(frame.into());
            group = group.add(keyframes.show_during(highlights, &interval));
        }
        group
    }

    /// Draws the scene's diagram, and draws it again whenever its markup changes.
    fn draw_diagram_versions(&self, keyframes: &mut Keyframes) -> Vec<Group> {
        let whole_loop = keyframes.whole_loop();
        let intervals = self.snapshots.split_by_key(&whole_loop, |picture| {
            let diagram = diagram::draw(self.drawing().showing(picture))?;
            Some(markup::serialize_svg_with_fallbacks(&diagram, self.looks))
        });

        let mut versions = Vec::new();
        for (interval, picture) in intervals {
            if let Some(diagram) = diagram::draw(self.drawing().showing(picture)) {
                versions.push(keyframes.show_during(diagram, &interval));
            }
        }
        versions
    }

    /// Lists the layers of all frames from back to front. A layer that is the same in two
    /// consecutive frames stays visible between them, unless it holds the messages.
    fn list_layer_versions(&self) -> Vec<LayerVersion<'_>> {
        let mut versions: Vec<LayerVersion<'_>> = Vec::new();
        let mut beat_start_ms = 0;
        for rest in &self.rests {
            for (&layer, contents) in &rest.frame.layers {
                // The diagram follows the events instead of the frames.
                if layer == Layer::Diagram {
                    continue;
                }

                let previous = versions.iter_mut().rfind(|version| {
                    version.layer == layer && version.interval.end == beat_start_ms
                });
                if let Some(previous) = previous
                    && layer != Layer::Messages
                    && have_same_markup(previous.contents, contents)
                {
                    previous.interval.end = rest.interval.end;
                    continue;
                }

                // A wall appears early, because moving messages stop at it.
                let mut interval = rest.interval.clone();
                if layer == Layer::Wall {
                    interval.start = beat_start_ms;
                }
                versions.push(LayerVersion {
                    layer,
                    interval,
                    contents,
                });
            }
            beat_start_ms = rest.interval.end;
        }

        versions.sort_by_key(|version| version.layer);
        versions
    }

    /// Draws the messages that move from one frame to the next. They are hidden while the picture
    /// rests, because a frame has its own.
    fn draw_messages(&self, keyframes: &mut Keyframes) -> Group {
        let mut messages = Vec::new();
        for trajectory in &self.trajectories {
            messages.push(self.draw_message(trajectory, keyframes));
        }

        let mut group = Group::new();
        let mut beat_start_ms = 0;
        for rest in &self.rests {
            let movement = beat_start_ms..rest.interval.start;
            if !movement.is_empty() {
                let in_flight = group_messages_in_flight(&messages, &movement);
                group = group.add(keyframes.show_during(in_flight, &movement));
            }
            beat_start_ms = rest.interval.end;
        }
        group
    }

    /// Draws the label, the token and the wire of one message.
    fn draw_message(&self, trajectory: &Trajectory, keyframes: &mut Keyframes) -> MovingMessage {
        let Trajectory {
            flight,
            interval,
            wire,
            ..
        } = trajectory;
        let font = self.layout.font();
        let with_style = |part| messages::with_style(part, self.picture, self.looks, flight);

        let label = trajectory.label_waypoints.as_ref().map(|waypoints| {
            let pill = messages::Pill {
                text: &flight.label,
                n_lines: self.layout.message_lines_max(),
                reason: None,
                font,
            };
            keyframes.move_along(
                with_style(pill.draw(ORIGIN, Percent::FULL)),
                interval,
                waypoints,
            )
        });

        let direction = wire[wire.len() - 1] - wire[0];
        let token = messages::draw_token(flight, Some(direction), font.message_font_size());
        let token = keyframes.move_along(with_style(token), interval, &trajectory.token_waypoints);

        let path = Path::new()
            .set("class", "wire")
            .set("d", connection::curve_path_data(wire));
        let wire_interval = keyframes.clip_to_loop(interval);
        MovingMessage {
            interval: interval.clone(),
            wire: keyframes.show_during(Group::new().add(path), &wire_interval),
            token,
            label,
        }
    }

    /// Draws an actor, with a new figure whenever its colour or its state changes.
    fn draw_actor(&self, actor: Actor, keyframes: &mut Keyframes) -> Group {
        let whole_loop = keyframes.whole_loop();
        let intervals = self.snapshots.split_by_key(&whole_loop, |picture| {
            let is_dead = picture.is_dead(actor);
            let is_isolated = picture.is_isolated(actor);
            let fill = picture.palette().fill_of_actor(picture, actor);
            let mark = state_tag::mark_of_actor(picture, actor);
            let check_mark = picture.check_mark_register(actor);
            let served = check_mark.map(|register| register.value.clone());
            (is_dead, is_isolated, fill, mark, served)
        });

        let centre = self.layout.actor_centre(actor);
        let mut group = Group::new().set("transform", centre.to_svg_translate());
        for (interval, picture) in intervals {
            let figure = self.draw_figure(picture, actor, &interval, keyframes);
            group = group.add(keyframes.show_during(figure, &interval));
        }
        group
    }

    /// Draws an actor as it is in `picture`, with each value that it holds during `lifetime`.
    fn draw_figure(
        &self,
        picture: &Picture,
        actor: Actor,
        lifetime: &Range<u32>,
        keyframes: &mut Keyframes,
    ) -> Group {
        let card = self.layout.card(actor);
        let look = self
            .looks
            .look_of_actor(self.snapshots.first().cast(), actor);
        let mut group =
            figure::draw_actor_without_registers(picture, actor, look, card, self.layout.font());

        for (slot, (index, register)) in picture.visible_registers(actor).enumerate() {
            if card.slots[slot].name.is_some() {
                group = group.add(figure::draw_register_name(register, slot, card));
            }

            let read_register = |snapshot: &Picture| snapshot.registers(actor)[index].clone();
            for (interval, snapshot) in self.snapshots.split_by_key(lifetime, read_register) {
                // A value that appears together with its figure does not count as a change.
                let entrance = if interval.start > lifetime.start {
                    Entrance::Highlighted
                } else {
                    Entrance::Plain
                };
                let value = figure::draw_register_value(
                    snapshot,
                    actor,
                    slot,
                    index,
                    card,
                    self.layout.font(),
                );
                group = group.add(keyframes.show_with_entrance(value, &interval, entrance));
            }
        }
        group
    }
}

fn draw_layers(versions: &[LayerVersion<'_>], keyframes: &mut Keyframes) -> Group {
    let mut group = Group::new();
    for version in versions {
        group = group.add(keyframes.show_during(version.contents.clone(), &version.interval));
    }
    group
}

/// Groups the messages that are in flight during an interval: wires at the back, labels in front.
fn group_messages_in_flight(messages: &[MovingMessage], during: &Range<u32>) -> Group {
    let in_flight = messages.iter().filter(|message| {
        message.interval.start < during.end && during.start < message.interval.end
    });
    let wires = in_flight.clone().map(|message| &message.wire);
    let tokens = in_flight.clone().map(|message| &message.token);
    let labels = in_flight.filter_map(|message| message.label.as_ref());

    let parts = wires.chain(tokens).chain(labels);
    parts.cloned().fold(Group::new(), Group::add)
}

fn have_same_markup(one: &Group, other: &Group) -> bool {
    markup::serialize_for_script(one) == markup::serialize_for_script(other)
}
