//! Turns the actors of a sequence diagram into a layout, for one font and height.

use crate::diagram::sequence_diagram::axis::{MARGIN, TimeDirection};
use crate::diagram::sequence_diagram::labels::ValueLabel;
use crate::geometry::{ORIGIN, Rect, RelativeSize, Size};
use crate::layout::builder::LayoutBuilder;
use crate::layout::card::{self, ActorCard, FontMetrics};
use crate::layout::shapes::ShapeLayout;
use crate::layout::viewport::Viewport;
use crate::layout::{Format, Layout, card_name};
use crate::number::Percent;
use scene::cast::Actor;
use scene::picture::sequence_diagram::SequenceDiagram;
use scene::{Picture, View};
use std::collections::BTreeMap;

/// The largest distance between two lifelines, in units.
const PITCH_MAX: i32 = 220;

// These lengths are in percent of the font size.
const BADGE_RADIUS: Percent = Percent(130);
/// The room between two lifelines in addition to the largest label, for each direction of time.
const CLEARANCE_RIGHT: Percent = Percent(250);
const CLEARANCE_DOWN: Percent = Percent(200);

/// The distances across the lifelines, in units.
#[derive(Clone, Copy)]
pub(crate) struct LifelineSpacing {
    font: FontMetrics,
    viewport: Viewport,
    direction: TimeDirection,
    n_lifelines: i32,
    badge_radius: i32,
    /// The extent of the largest label of values, across the lifelines.
    label_breadth: i32,
    /// The room outside each of the outermost lifelines.
    outer_room: i32,
    /// The distance between two lifelines.
    pitch: i32,
    /// The room for the full name before each badge, if there are names.
    name: Option<Size>,
}

impl LifelineSpacing {
    /// Spaces the lifelines evenly over a viewport.
    pub fn new(
        picture: &Picture,
        diagram: &SequenceDiagram,
        font: FontMetrics,
        viewport: Viewport,
    ) -> LifelineSpacing {
        let direction = TimeDirection::for_window(viewport.is_tall);
        let font_size = font.value_size;
        let badge_radius = font.percent_of_value_size(BADGE_RADIUS);

        let mut largest_label = Size {
            width: 0,
            height: font_size,
        };
        for mark in &diagram.marks {
            largest_label = largest_label.max(ValueLabel::measure(mark, font_size).size);
        }
        let label_breadth = direction.breadth(largest_label);

        // The outermost lifelines keep away from the edges, so that their values have room.
        let outer_room = (label_breadth + font_size).max(badge_radius + MARGIN);
        let room = match direction {
            TimeDirection::Right => viewport.height - MARGIN,
            TimeDirection::Down => viewport.width,
        };
        let n_lifelines = i32::try_from(picture.cast().actors().count()).expect("a cast is small");
        let n_gaps = (n_lifelines - 1).max(1);
        let pitch = ((room - 2 * outer_room) / n_gaps).min(PITCH_MAX);

        LifelineSpacing {
            font,
            viewport,
            direction,
            n_lifelines,
            badge_radius,
            label_breadth,
            outer_room,
            pitch,
            name: None,
        }
    }

    /// Adds room for full names, if the story has no protocol and they fit side by side.
    pub fn with_names(mut self, picture: &Picture) -> Option<LifelineSpacing> {
        if !picture.is_scripted() || picture.view() != View::Shapes {
            return None;
        }
        let name = picture
            .cast()
            .roles()
            .map(|role| card_name::measure(picture, role))
            .fold(RelativeSize::default(), RelativeSize::max)
            .at(self.font.label_font_size());
        self.name = Some(name);

        let breadth = self.direction.breadth(name);
        let room = self.direction.breadth(self.viewport.size()) - breadth;
        self.pitch = self.pitch.min(room / (self.n_lifelines - 1).max(1));
        (breadth + MARGIN <= self.pitch && self.has_room_for_labels()).then_some(self)
    }

    /// Returns whether the lifelines are far enough apart for their values and badges.
    pub fn has_room_for_labels(&self) -> bool {
        let clearance = match self.direction {
            TimeDirection::Right => CLEARANCE_RIGHT,
            TimeDirection::Down => CLEARANCE_DOWN,
        };
        let for_values = self.label_breadth + self.font.percent_of_value_size(clearance);
        let for_badges = 2 * self.badge_radius + MARGIN;
        self.n_lifelines == 1 || self.pitch >= for_values.max(for_badges)
    }

    /// Places each actor at the start of its lifeline.
    pub fn build_layout(&self, picture: &Picture) -> Layout {
        let is_shape = picture.view() == View::Shapes;
        let card = ActorCard {
            is_shape,
            ..card::badge_only_card(self.badge_radius)
        };
        let actor_rects = self.place_badges(picture);
        let mut shapes = ShapeLayout::default();
        for panel in self.panels(&actor_rects) {
            shapes.add_panel(panel);
        }
        for (actor, area) in self.place_names(&actor_rects) {
            shapes.place_lifeline_name(actor, area);
        }

        let format = Format {
            view: picture.view(),
            font: self.font,
            size: self.viewport.size(),
            is_tall: self.viewport.is_tall,
            message_lines_max: 1,
        };
        LayoutBuilder::new(format, vec![card; picture.cast().n_roles()], actor_rects)
            .shapes(shapes)
            // No box is drawn for this. It makes `content_bounds` include the whole diagram, and
            // not only the badges.
            .cluster(Some(self.bounds()))
            .build(picture.cast())
    }

    fn place_badges(&self, picture: &Picture) -> BTreeMap<Actor, Rect> {
        let inset = match self.direction {
            TimeDirection::Right => 2 * MARGIN,
            TimeDirection::Down => MARGIN,
        };
        let edge = -self.direction.length(self.viewport.size()) / 2;
        let for_name = self
            .name
            .map_or(0, |name| self.direction.length(name) + MARGIN);
        let along = edge + inset + for_name + self.badge_radius;
        let size = Size::square(2 * self.badge_radius);

        let mut badges = BTreeMap::new();
        for (index, actor) in (0..).zip(picture.cast().actors()) {
            // The lifelines are centred on the middle of the picture.
            let across = (2 * index + 1 - self.n_lifelines) * self.pitch / 2;
            let centre = self.direction.point(along, across);
            badges.insert(actor, Rect::from_centre(centre, size));
        }
        badges
    }

    fn place_names(&self, badges: &BTreeMap<Actor, Rect>) -> BTreeMap<Actor, Rect> {
        let Some(name) = self.name else {
            return BTreeMap::new();
        };
        let distance = self.badge_radius + MARGIN + self.direction.length(name) / 2;
        let area = Rect::from_centre(self.direction.point(-distance, 0), name);
        badges
            .iter()
            .map(|(actor, badge)| (*actor, area.shifted(badge.centre())))
            .collect()
    }

    /// Returns the panel behind each horizontal lifeline, with room for values on both sides.
    fn panels(&self, badges: &BTreeMap<Actor, Rect>) -> Vec<Rect> {
        if self.direction == TimeDirection::Down {
            return Vec::new();
        }

        let height = self.pitch.min(2 * self.outer_room) - MARGIN;
        let panels = badges.values().map(|badge| Rect {
            x: 0,
            y: badge.y,
            width: self.viewport.width,
            height: height.max(badge.height),
        });
        panels.collect()
    }

    /// Returns the area of the whole diagram.
    fn bounds(&self) -> Rect {
        let mut size = self.viewport.size();
        if self.direction == TimeDirection::Right {
            let used = 2 * self.outer_room + (self.n_lifelines - 1) * self.pitch;
            size.height = size.height.min(used);
        }
        Rect::from_centre(ORIGIN, size)
    }
}
