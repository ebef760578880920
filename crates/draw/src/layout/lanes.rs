//! Finds the largest scale at which the roles of a picture fit, each in a lane of its own.
//!
//! Text on a slide should be as large as possible, but larger cards leave less room for the
//! messages between them. Cards also change their form when space is short, so no formula gives the
//! best size. Instead, each viewport lists a few scales, and we try them in descending order.
//!
//! For example, a slide offers the font sizes 33, 27, 22 and 17. The four cards of the Paxos scene
//! `prepare` and their messages do not fit at 33. At 27, the cards take 736 of the 1152 units of
//! width, and the rest is enough for the labels, so the search ends there.
//!
//! The search never fails. If even the smallest scale is too large, it continues in an ever larger
//! viewport, and the browser scales the result down.
//!
//! One attempt is made by `columns` for roles side by side, by `bands` for roles one below the
//! other, or by `system` for services that share columns. Each returns a plan or gives up.

use crate::geometry::{ORIGIN, Rect, Size};
use crate::layout::assemble::assemble;
use crate::layout::needs::{DiagramRequest, Needs, RoleBoxSpacing};
use crate::layout::plan::{MARGIN, Plan};
use crate::layout::scale::{HUGE, Scale};
use crate::layout::system::planner::Spacing;
use crate::layout::viewport::Viewport;
use crate::layout::{Layout, bands, columns, system};
use crate::number::Percent;
use scene::Picture;

/// The radius of shapes in a picture without cards, in percent of the font size.
const BARE_RADIUS: Percent = Percent(138);
/// The fewest actors of one role that count as a group.
const GROUP_SIZE_MIN: i32 = 3;
/// The width of a checkbox with its gap, in units.
const CHECKBOX_ROOM: i32 = 52;
/// The height to which its neighbours may stretch a picture, in percent.
const SHARED_HEIGHT_MAX: Percent = Percent(110);
/// The step by which a viewport grows until a picture fits, in percent.
const VIEWPORT_GROWTH: Percent = Percent(4);

/// Arranges the actors of a picture, and leaves room for a diagram if there is one.
///
/// `neighbours` are the pictures of adjacent slides with the same cast. The plan has room for their
/// contents too, so the actors keep their places when the slide turns.
pub(crate) fn arrange(
    picture: &Picture,
    neighbours: &[Picture],
    viewport: Viewport,
    diagram: Option<DiagramRequest<'_>>,
) -> Layout {
    let mut pictures = vec![picture];
    pictures.extend(neighbours);
    let needs = Needs::measure(pictures, diagram, viewport.is_tall);
    let plan = PlanSearch::new(&needs, viewport).run();

    // Neighbours are chosen because they fit a whole slide together. In a smaller viewport, their
    // combined needs may not fit, and then legible text matters more than actors that hold still.
    if !neighbours.is_empty() && overflows(plan.size, viewport.size()) {
        let own_needs = Needs::measure(vec![picture], diagram, viewport.is_tall);
        let own_plan = PlanSearch::new(&own_needs, viewport).run();
        if overflows(plan.size, own_plan.size) {
            return assemble(&own_needs, &own_plan);
        }
    }
    assemble(&needs, &plan)
}

/// Returns whether a shared plan is wider than `limit`, or noticeably higher.
fn overflows(size: Size, limit: Size) -> bool {
    size.width > limit.width || size.height > SHARED_HEIGHT_MAX.of(limit.height)
}

/// The search for the largest scale at which some pictures fit.
struct PlanSearch<'a> {
    needs: &'a Needs<'a>,
    /// Grows if the pictures do not fit at any scale.
    viewport: Viewport,
    /// The scales to try first, in descending order.
    larger_scales: &'static [Scale],
    smallest_scale: Scale,
}

impl<'a> PlanSearch<'a> {
    fn new(needs: &'a Needs<'a>, viewport: Viewport) -> PlanSearch<'a> {
        let (&smallest_scale, larger_scales) = viewport
            .scales
            .split_last()
            .expect("a viewport has a scale");
        PlanSearch {
            needs,
            viewport,
            larger_scales,
            smallest_scale,
        }
    }

    /// Tries the scales from the largest to the smallest, and returns the first plan that fits.
    fn run(mut self) -> Plan {
        for &scale in self.larger_scales {
            // Many huge cards may fit, but would leave their wires too short to follow.
            if scale == HUGE && self.is_crowded() {
                continue;
            }
            if let Some(plan) = self.try_scale(scale)
                && plan.size.height <= self.viewport.height
            {
                return plan;
            }
        }

        loop {
            // A phone scrolls, so any height will do there.
            if let Some(plan) = self.try_scale(self.smallest_scale)
                && (self.viewport.is_tall || plan.size.height <= self.viewport.height)
            {
                return plan;
            }

            // The viewport grows while the cards stay the same, so they fit eventually.
            self.viewport.width += VIEWPORT_GROWTH.of(self.viewport.width);
            self.viewport.height += VIEWPORT_GROWTH.of(self.viewport.height);
        }
    }

    /// Returns whether a group of actors stands beside another role, or in a circle of cards.
    fn is_crowded(&self) -> bool {
        let needs = self.needs;
        let has_several_roles = needs.visible_lanes().len() > 1;
        needs
            .lanes
            .iter()
            .filter(|lane| !lane.is_hidden && lane.n_actors >= GROUP_SIZE_MIN)
            .any(|lane| has_several_roles || (needs.is_circle() && lane.n_values() > 0))
    }

    /// Returns the plan at one scale, if there is one. It may be higher than the viewport.
    fn try_scale(&self, mut scale: Scale) -> Option<Plan> {
        let needs = self.needs;
        // With no values and no diagram, shapes of the usual size would leave the picture empty.
        if needs.lanes.iter().all(|lane| lane.n_values() == 0) && needs.diagram.is_none() {
            scale.radius = scale.radius.max(scale.em(BARE_RADIUS));
        }

        let room = self.room_for_actors(scale)?;
        let mut plan = if let Some(columns) = needs.picture().columns() {
            system::place(needs, columns, scale, room, self.tightest_spacing(scale))?
        } else if needs.is_in_bands() {
            bands::place(needs, scale, room)?
        } else {
            columns::place(needs, scale, room)?
        };

        // The planners only know the room for the actors, so the margins are added back.
        let margins_height = self.viewport.height - room.height;
        plan.size = Size::new(self.viewport.width, plan.size.height + margins_height);
        Some(plan)
    }

    /// Returns the viewport without its margins, and without the padding and the title of a box
    /// around some roles. Returns `None` if that title is too wide.
    fn room_for_actors(&self, scale: Scale) -> Option<Rect> {
        let RoleBoxSpacing { padding, title } = self.needs.box_spacing(scale);
        let mut room = Rect::from_centre(ORIGIN, self.viewport.size()).grown(-MARGIN);
        // The title is above and the padding below, so the centre moves by half their difference.
        room.y += (title.height - padding) / 2;
        room.height -= title.height + padding;
        room.width -= 2 * padding;

        // The checkboxes of an exercise stand beside its actors.
        if self.needs.picture().options().has_checkboxes && !self.viewport.is_tall {
            room.width -= 2 * CHECKBOX_ROOM;
        }
        (title.width <= room.width).then_some(room)
    }

    /// Returns how close services may stand. They are squeezed only if no smaller font is left.
    fn tightest_spacing(&self, scale: Scale) -> Spacing {
        if scale.font == self.smallest_scale.font {
            Spacing::Tight
        } else {
            Spacing::Comfortable
        }
    }
}
