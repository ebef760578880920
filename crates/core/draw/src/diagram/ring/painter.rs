//! Turns the state of a ring into SVG. Colours are attributes, too, for programs that ignore CSS.

use crate::diagram::canvas::Canvas;
use crate::diagram::elements::{
    BOLD, DY_CENTRED, coordinates, invisible_obstacle, segment_path_data, shown_if, text_at,
};
use crate::diagram::label_colour::colour_name;
use crate::diagram::obstacle::Obstacle;
use crate::diagram::ring::oval::{HOLE_RADIUS, Oval, TURN, angle_of_place, end_of_place};
use crate::geometry::{Point, Rect, point, polyline};
use crate::number::{Percent, count_to_i32};
use crate::parts::figure::draw_rounded_rect;
use crate::parts::shape_parts::with_fill;
use markup::measure;
use scene::cast::Actor;
use scene::diagram::ring::{Ring, RingState};
use svg::node::element::{Circle, Group, Path, Text};

/// The width of the stems and of the arrow, in units.
const LINE_WIDTH: i32 = 4;
/// The width of the gap between places with different owners, in units.
const EDGE_WIDTH: i32 = 6;
/// How far that gap reaches beyond the ring on both sides, in units.
const EDGE_OVERHANG: i32 = 2;
/// The distance from the centre of a shape at which its stem ends, in percent of its radius.
const STEM_END: Percent = Percent(75);
/// The smallest gap between two numbers, in percent of their font size.
const NUMBER_GAP: Percent = Percent(25);
/// The circumference of a circle, in percent of its radius.
const CIRCUMFERENCE: Percent = Percent(628);

/// The radius of the arrow in the hole, in percent of that of the hole.
const ARROW_RADIUS: Percent = Percent(72);
/// The arrow covers this angle on each side of the top. So it stays above the middle, where the
/// name of the role may be.
const ARROW_HALF_ANGLE: i32 = TURN / 10;
/// The arrowhead is aligned with the chord of this last part of the arrow.
const ARROWHEAD_CHORD_ANGLE: i32 = TURN / 22;
/// The length of the arrowhead, and the vector from its base to its outer barb, in units.
const ARROWHEAD_LENGTH: i32 = 14;
const BARB_OFFSET: Point = point(2, -7);

/// Draws the parts of a ring around (0, 0).
pub(super) struct RingPainter<'a> {
    pub ring: &'a Ring,
    pub canvas: Canvas<'a>,
    pub state: &'a RingState,
    /// The position of the ring in the picture.
    pub centre: Point,
    pub oval: Oval,
}

/// The state of a place that at least one actor has.
#[derive(Clone, Copy)]
enum PlaceOwnership {
    Owned,
    /// Its only owner has crashed.
    Down,
    /// It has several owners.
    Contested,
}

impl RingPainter<'_> {
    /// Draws the whole ring, from the back to the front.
    pub fn draw(&self) -> Group {
        let ring = self.ring;
        let mut group = Group::new()
            .set("role", "img")
            .set("stroke", "none")
            .set("aria-label", ring.describe(self.state))
            .set("font-size", self.canvas.layout.font().label_font_size())
            .set("font-weight", BOLD)
            .set("transform", self.centre.to_svg_translate());

        for place in 0..ring.size {
            group = group.add(self.draw_place(place));
        }
        for place in 0..ring.size {
            group = group.add(self.draw_edge(place));
        }
        for member in 0..ring.members.len() {
            group = group.add(self.draw_stem(member));
        }

        // Messages avoid a pin even while it is hidden, so that they rest at the same places.
        for place in ring.pinned_places() {
            let outline = draw_rounded_rect("pinned", self.pin_rect(place), 0);
            group = group.add(invisible_obstacle(outline));
        }

        for place in self.numbered_places() {
            group = group.add(self.draw_number(place));
        }
        for pin in (0..ring.size).filter_map(|place| self.draw_pin(place)) {
            group = group.add(pin);
        }
        group.add(self.draw_direction())
    }

    /// Draws a place as a sector: clockwise along the outer edge, and back along the inner one.
    fn draw_place(&self, place: usize) -> Group {
        let oval = self.oval;
        let previous = (place + self.ring.size - 1) % self.ring.size;
        let start = end_of_place(self.ring, previous);
        let end = end_of_place(self.ring, place);
        let corners = [
            oval.point_at(start, oval.radius),
            oval.point_at(end, oval.radius),
            oval.point_at(end, oval.hole_radius()),
            oval.point_at(start, oval.hole_radius()),
        ];
        let bounds = polyline::bounds(&corners).shifted(self.centre);
        self.canvas.report(Obstacle::Background(bounds));

        let [outer_start, outer_end, inner_end, inner_start] = corners.map(coordinates);
        let outer = self.arc_radii(oval.radius);
        let inner = self.arc_radii(oval.hole_radius());
        let data = format!(
            "M{outer_start}A{outer} 0 0 1 {outer_end}L{inner_end}A{inner} 0 0 0 {inner_start}z"
        );

        let (group, colour) = self.group_for_owners("ring-place", &self.state.owners[place]);
        let sector = Path::new()
            .set("d", data)
            .set("fill", colour)
            .set("stroke", self.canvas.colour_or_grey("line"));
        group.add(sector)
    }

    /// Draws the gap after a place, which shows if the next one has another owner.
    fn draw_edge(&self, place: usize) -> Path {
        let oval = self.oval;
        let angle = end_of_place(self.ring, place);
        let data = segment_path_data(
            oval.point_at(angle, oval.hole_radius() - EDGE_OVERHANG),
            oval.point_at(angle, oval.radius + EDGE_OVERHANG),
        );
        let edge = self
            .canvas
            .draw_line("ring-edge", data, "paper", EDGE_WIDTH);

        let next = (place + 1) % self.ring.size;
        shown_if(self.state.owners[place] != self.state.owners[next], edge)
    }

    /// Draws the line that joins an actor to the place at which it stands, while it has that place.
    fn draw_stem(&self, member: usize) -> Path {
        let layout = self.canvas.layout;
        let actor = self.actor(member);
        let card = layout.card(actor);
        let card_centre = layout.actor_centre(actor) - self.centre;
        let shape_centre = card_centre + card.badge;

        let home = self.ring.members[member].home;
        let angle = angle_of_place(self.ring, home.unwrap_or(0));
        let start = self.oval.point_at(angle, self.oval.radius);
        let end = shape_centre.towards(start, STEM_END.of(card.radius));
        let data = segment_path_data(start, end);
        let stem = self
            .canvas
            .draw_line("ring-stem", data, "muted", LINE_WIDTH);

        let has_home = home.is_some_and(|home| self.state.places[member].contains(&home));
        shown_if(has_home, stem)
    }

    /// Returns the places whose numbers are written: all if they fit, or else every second, fourth,
    /// eighth, and so on.
    fn numbered_places(&self) -> impl Iterator<Item = usize> {
        let n_places = self.ring.size;
        let font_size = self.canvas.layout.font().label_font_size();
        let widest = measure::bold_text_width(&n_places.to_string(), font_size);
        let needed = widest + NUMBER_GAP.of(font_size);

        let circumference = CIRCUMFERENCE.of(self.oval.numbers_radius());
        let room_per_place = (circumference / count_to_i32(n_places)).max(1);
        let places_needed = usize::try_from((needed - 1) / room_per_place + 1).unwrap_or(1);
        let step = places_needed.next_power_of_two();

        // The last number also keeps a full step from the first.
        (0..n_places / step).map(move |index| index * step)
    }

    /// Draws the number of a place. It may be wider than the place, so it is a layer of its own.
    fn draw_number(&self, place: usize) -> Group {
        let angle = angle_of_place(self.ring, place);
        let position = self.oval.point_at(angle, self.oval.numbers_radius());
        let number = self.ring.number_of_place(place).to_string();
        self.canvas
            .report_label(&number, position + self.centre, None);

        let (group, _) = self.group_for_owners("ring-number", &self.state.owners[place]);
        group
            .set("data-place", place)
            .add(text_at(&number, position).set("data-obstacle", ""))
    }

    /// Draws the pin of the actors that have a place without standing there. A picture that plays
    /// needs it even while it is hidden.
    fn draw_pin(&self, place: usize) -> Option<Group> {
        let holders = self.ring.pinned_at(self.state, place);
        let is_shown = !holders.is_empty();
        if !is_shown && !self.canvas.picture.plays() {
            return None;
        }

        let area = self.pin_rect(place);
        if is_shown {
            // A seventh less on each side leaves about the square inside the circle.
            let inscribed = area.shifted(self.centre).grown(-area.width / 7);
            self.canvas.report(Obstacle::Dot(inscribed));
        }

        let (group, colour) = self.group_for_owners("ring-pin", &holders);
        let circle = Circle::new()
            .set("r", area.width / 2)
            .set("fill", colour)
            .set("stroke", self.canvas.colour_or_grey("muted"));
        let initials = holders
            .first()
            .map_or("", |&member| &self.ring.members[member].initials);
        let pin = group
            .set("transform", area.centre().to_svg_translate())
            .add(circle)
            .add(Text::new(initials).set("dy", DY_CENTRED));
        Some(shown_if(is_shown, pin))
    }

    /// Draws the arrow in the hole, which says that places are counted clockwise.
    fn draw_direction(&self) -> Path {
        let oval = self.oval;
        // The radius of the hole stays in hundredths of a unit, so that it is not rounded.
        let radius = ARROW_RADIUS.of(oval.radius * HOLE_RADIUS.0) / 100;
        let tail = oval.point_at(-ARROW_HALF_ANGLE, radius);
        let tip = oval.point_at(ARROW_HALF_ANGLE, radius);

        let before_tip = oval.point_at(ARROW_HALF_ANGLE - ARROWHEAD_CHORD_ANGLE, radius);
        let base = tip.towards(before_tip, ARROWHEAD_LENGTH);

        let data = format!(
            "M{tail}A{radii} 0 0 1 {tip}M{outer_barb}L{tip}L{inner_barb}",
            tail = coordinates(tail),
            radii = self.arc_radii(radius),
            tip = coordinates(tip),
            outer_barb = coordinates(base + BARB_OFFSET),
            inner_barb = coordinates(base - BARB_OFFSET),
        );
        self.canvas
            .draw_line("ring-direction", data, "line", LINE_WIDTH)
    }

    /// Returns an empty group in the colour of the first of these members, and that colour.
    fn group_for_owners(&self, class: &str, owners: &[usize]) -> (Group, &str) {
        let Canvas { picture, looks, .. } = self.canvas;
        let Some(&first) = owners.first() else {
            let group = Group::new().set("class", class);
            return (group, self.canvas.colour_or_grey("paper"));
        };

        let actor = self.actor(first);
        let ownership = if owners.len() > 1 {
            PlaceOwnership::Contested
        } else if picture.is_dead(actor) {
            PlaceOwnership::Down
        } else {
            PlaceOwnership::Owned
        };
        let accent = looks.look_of_actor(picture.cast(), actor).class;
        let group = Group::new()
            .set("class", format!("{class} {accent}"))
            .set("data-owner", ownership.name());

        let fill = picture.palette().fill_of_actor(picture, actor);
        let colour = match ownership {
            PlaceOwnership::Down => "quiet".to_string(),
            PlaceOwnership::Owned | PlaceOwnership::Contested => colour_name(fill, "quiet"),
        };
        (with_fill(group, fill), self.canvas.colour_or_grey(&colour))
    }

    /// Formats the two radii of an SVG arc that runs parallel to the ring.
    fn arc_radii(&self, radius: i32) -> String {
        format!("{} {radius}", radius + self.oval.stretch)
    }

    fn pin_rect(&self, place: usize) -> Rect {
        let angle = angle_of_place(self.ring, place);
        self.oval.pin_rect(angle, self.canvas.layout.font())
    }

    fn actor(&self, member: usize) -> Actor {
        Actor {
            role: self.ring.role,
            number: u8::try_from(member + 1).expect("a role has few actors"),
        }
    }
}

impl PlaceOwnership {
    /// Returns the value of the attribute `data-owner`.
    fn name(self) -> &'static str {
        match self {
            PlaceOwnership::Owned => "owned",
            PlaceOwnership::Down => "down",
            PlaceOwnership::Contested => "contested",
        }
    }
}
