//! Turns the cause of a violation into marks around its values, and a bracket that joins its
//! actors.

use crate::draw::frame::occupied::{ItemKind, value_rect};
use crate::draw::frame::placer::{Layer, Placer};
use crate::draw::geometry::polyline::Polyline;
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::layout::Layout;
use crate::draw::layout::value_size::CHIP_HEIGHT;
use crate::draw::parts::figure::draw_rounded_rect;
use crate::draw::parts::shape_parts::ring_rect;
use crate::draw::parts::{bracket, state_tag};
use crate::scene::Picture;
use crate::scene::cast::Actor;
use svg::node::element::{Circle, Group, Path, Text};

/// The diameter of the sign, in percent of the font size of messages.
const SIGN_SIZE: i32 = 130;

impl Placer<'_> {
    pub(super) fn place_blame(&mut self) {
        let Some(blame) = &self.moment.overlay.blame else {
            return;
        };
        let (picture, layout) = (self.picture, self.layout);
        let mut actors = blame.actors.clone();
        actors.retain(|it| !picture.options.hidden_roles.contains(&it.role));
        let mut path = String::new();
        for &actor in &actors {
            let values = blame.values.iter().filter(|it| it.0 == actor);
            let marks: Vec<_> =
                (values.filter_map(|it| draw_value_mark(picture, *it, layout))).collect();
            if marks.is_empty() && state_tag::current_text(picture, actor).is_none() {
                path += &circle_path(ring_of_actor(actor, layout));
            }
            marks.into_iter().for_each(|it| self.add(Layer::Blame, it));
        }

        let signs = match self.join_with_bracket(&actors) {
            Some((lines, sign)) => {
                path += &bracket::path_data(&lines);
                vec![sign]
            }
            None => actors
                .iter()
                .filter_map(|actor| self.find_corner(*actor))
                .collect(),
        };
        self.add(Layer::Blame, Path::new().set("d", path));
        let text = if blame.is_disagreement { "≠" } else { "!" };
        for area in signs {
            self.occupied.add(area, ItemKind::Shape, "");
            let sign = Group::new()
                .set("class", "sign")
                .set("transform", area.centre().to_svg_translate())
                .add(Circle::new().set("r", area.width / 2))
                .add(Text::new(text).set("dy", ".35em"));
            self.add(Layer::Blame, sign);
        }
    }

    /// Finds a corner of a shape for its own sign. The upper right one is for the cross of a crash.
    fn find_corner(&self, actor: Actor) -> Option<Rect> {
        let (centre, radius) = (
            self.layout.shape_centre(actor),
            self.layout.card(actor).radius,
        );
        let size = Size::square(self.letter * SIGN_SIZE / 100);
        let corners = [(-1, -1), (-1, 1), (1, 1), (1, -1), (-1, 0), (0, 0)].into_iter();
        let mut areas = corners
            .map(|(x, y)| Rect::from_centre(centre.plus(point(x * radius, y * radius)), size));
        areas.find(|area| !self.occupied.covers_text(*area))
    }

    /// Returns a bracket beside several actors of a lane, and the place for its sign.
    fn join_with_bracket(&mut self, actors: &[Actor]) -> Option<(Vec<Polyline>, Rect)> {
        let side = self.bracket_side(actors).filter(|_| actors.len() > 1)?;
        let cards = actors
            .iter()
            .map(|actor| self.layout.whole_rect(*actor))
            .reduce(Rect::union)?;
        let depth = bracket::depth(1 + self.count_brackets(actors[0].role), self.layout.font);
        let centre = cards.grown(depth).project(side, cards.centre());
        let sign = Rect::from_centre(centre, Size::square(self.letter * SIGN_SIZE / 100));
        if !self.occupied.is_free(sign, -1) {
            return None;
        }
        Some((self.add_bracket(actors)?, sign))
    }
}

/// Returns the path of the circle inside a square.
fn circle_path(square: Rect) -> String {
    let radius = square.width / 2;
    let half = |x: i32| format!("a{radius} {radius} 0 0 1 {x} 0");
    let (top, bottom) = (half(2 * radius), half(-2 * radius));
    format!("M{} {}{top}{bottom}", square.left(), square.y)
}

fn move_to_actor(rect: Rect, actor: Actor, layout: &Layout) -> Rect {
    let Point { x, y } = layout.actor_rects[&actor].centre();
    Rect::from_centre(point(rect.x + x, rect.y + y), rect.size())
}

fn ring_of_actor(actor: Actor, layout: &Layout) -> Rect {
    move_to_actor(ring_rect(layout.card(actor)), actor, layout)
}

/// Draws the mark around the value of a register, unless the picture leaves that out.
fn draw_value_mark(
    picture: &Picture,
    (actor, index): (Actor, usize),
    layout: &Layout,
) -> Option<Group> {
    let area = value_rect(picture, layout, actor, index)?;
    let least = Size::square(layout.font.percent_of_value_size(CHIP_HEIGHT));
    let area = Rect::from_centre(area.centre(), area.size().max(least));
    Some(
        Group::new()
            .set("class", "value blamed")
            .add(draw_rounded_rect("chip", area, least.height / 4)),
    )
}
