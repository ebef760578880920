//! Turns the cause of a violation into marks around its values, and a red band around its
//! actors. If a judge has words for their disagreement, these are the name of that band.

use crate::frame::actors::padded_value_rect;
use crate::frame::occupied::ItemKind;
use crate::frame::placer::{Layer, Placer};
use crate::geometry::{Point, Rect, Side, Size, point};
use crate::layout::state_tag;
use crate::layout::value_size::CHIP_HEIGHT;
use crate::number::Percent;
use crate::parts::figure::{draw_rounded_rect, ring_geometry};
use scene::cast::Actor;
use scene::diagram::DiagramKind;
use scene::picture::frames::overlay::Blame;
use svg::node::element::{Circle, Group, Path, Text};

/// The diameter of the sign, in percent of the font size of messages.
const SIGN_PERCENT: Percent = Percent(130);
/// The places for the sign of one actor, in radii from the centre of its shape, the best first. The
/// upper right corner comes late, because it is for the cross of a crash.
const SIGN_OFFSETS: [Point; 6] = [
    point(-1, -1),
    point(-1, 1),
    point(1, 1),
    point(1, -1),
    point(-1, 0),
    point(0, 0),
];

impl Placer<'_> {
    pub(super) fn place_blame(&mut self) {
        let Some(blame) = &self.moment.overlay.blame else {
            return;
        };
        let mut actors = blame.actors.clone();
        actors.retain(|actor| !self.picture.hides_role(actor.role));
        if self.is_left_to_grid(blame, &actors) {
            return;
        }

        // An actor gets a ring unless a value or a tag shows what is wrong with it.
        let mut path = String::new();
        for &actor in &actors {
            let values = self.list_blamed_values(blame, actor);
            if values.is_empty() && state_tag::current_text(self.picture, actor).is_none() {
                let centre = self.layout.actor_centre(actor);
                let ring = ring_geometry(self.layout.card(actor), 0, self.layout.font());
                path += &ring_path(ring.area.shifted(centre), ring.corner_radius);
            }
            for value in values {
                self.occupied.value_frames.push(value);
                self.add(Layer::Blame, self.draw_value_mark(value));
            }
        }

        self.add(Layer::Blame, Path::new().set("d", path));

        // The actors share one band with the verdict or a sign, or else each has its own sign.
        let symbol = if blame.is_disagreement { "≠" } else { "!" };
        let verdict = blame.has_verdict.then(|| self.place_verdict()).flatten();
        if let Some(band) = verdict.or_else(|| self.place_red_band(&actors, symbol, "callout bad"))
        {
            return self.add(Layer::Blame, band);
        }
        for actor in actors {
            if let Some(area) = self.find_corner(actor) {
                self.occupied.add(area, ItemKind::Shape, "");
                self.add(Layer::Blame, draw_sign(symbol, area));
            }
        }
    }

    /// Reserves and draws the verdict of the judge that compares the actors of a lane, if it has
    /// room. It is about all of them, so its band joins them all.
    pub(super) fn place_verdict(&mut self) -> Option<Group> {
        let comparison = self.picture.traffic().comparison.as_ref()?;
        let actors = Vec::from_iter(self.picture.cast().actors_of_role(comparison.role));
        self.place_red_band(&actors, &comparison.verdict, "callout bad verdict")
    }

    /// Reserves and draws a band around several actors of a lane, if its name has room.
    fn place_red_band(&mut self, actors: &[Actor], name: &str, class: &str) -> Option<Group> {
        // Around an outsider, its many red edges would only confuse.
        let are_neighbours = self.list_runs(actors).is_some_and(|runs| runs.len() == 1);
        if actors.len() < 2 || !are_neighbours || self.find_note_side(actors).is_none() {
            return None;
        }
        let before = self.occupied.clone();
        let band = self.add_band(actors, name, true)?;
        // It is painted above the actors, and so leaves out their cards.
        let cards = Vec::from_iter(actors.iter().map(|it| self.layout.whole_rect(*it)));
        let shape = self.draw_band_shape(&band, &cards);
        let drawn = band.draw_name(Group::new().set("class", class).add(shape));
        if drawn.is_none() {
            self.occupied = before;
        }
        drawn
    }

    /// Returns whether the values that differ are in a grid below the cards, where the player
    /// frames them. A band around the cards would seem to compare the cards' own values.
    fn is_left_to_grid(&self, blame: &Blame, actors: &[Actor]) -> bool {
        let diagram = self.picture.diagram();
        let shows_other_values = |actor: &Actor| {
            !self.layout.card(*actor).slots.is_empty()
                && self.list_blamed_values(blame, *actor).is_empty()
        };
        blame.is_disagreement
            && diagram.is_some_and(|diagram| matches!(*diagram.kind, DiagramKind::Grid(_)))
            && self.find_note_side(actors) == Some(Side::Below)
            && actors.iter().all(shows_other_values)
    }

    /// Lists the areas of an actor's values that break the claim, as far as the picture shows them.
    fn list_blamed_values(&self, blame: &Blame, actor: Actor) -> Vec<Rect> {
        let mut areas = Vec::new();
        for &(owner, index) in &blame.values {
            if owner == actor {
                areas.extend(padded_value_rect(self.picture, self.layout, actor, index));
            }
        }
        areas
    }

    fn draw_value_mark(&self, value: Rect) -> Group {
        let chip_height = self.layout.font().percent_of_value_size(CHIP_HEIGHT);
        let corner_radius = chip_height / 4;
        Group::new()
            .set("class", "value blamed")
            .add(draw_rounded_rect("chip", value, corner_radius))
    }

    /// Finds a corner of a shape at which its own sign covers no text.
    fn find_corner(&self, actor: Actor) -> Option<Rect> {
        let centre = self.layout.shape_centre(actor);
        let radius = self.layout.card(actor).radius;
        SIGN_OFFSETS
            .into_iter()
            .map(|direction| self.sign_rect(centre + direction * radius))
            .find(|sign| !self.occupied.covers_text(*sign))
    }

    fn sign_rect(&self, centre: Point) -> Rect {
        Rect::from_centre(centre, Size::square(self.percent_of_font(SIGN_PERCENT)))
    }
}

fn draw_sign(symbol: &str, area: Rect) -> Group {
    Group::new()
        .set("class", "sign")
        .set("transform", area.centre().to_svg_translate())
        .add(Circle::new().set("r", area.width / 2))
        .add(Text::new(symbol).set("dy", ".35em"))
}

/// Returns the path of a rectangle with rounded corners, which may be a circle.
fn ring_path(area: Rect, radius: i32) -> String {
    let corner = |x: i32, y: i32| format!("a{radius} {radius} 0 0 1 {} {}", x * radius, y * radius);
    let inner = area.grown(-radius);
    [
        format!("M{} {}{}", area.left(), inner.top(), corner(1, -1)),
        format!("H{}{}", inner.right(), corner(1, 1)),
        format!("V{}{}", inner.bottom(), corner(-1, 1)),
        format!("H{}{}z", inner.left(), corner(-1, -1)),
    ]
    .concat()
}
