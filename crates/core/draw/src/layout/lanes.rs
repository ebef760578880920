//! Finds the best plan for the roles of a picture, each in a lane of its own.
//!
//! Text on a slide should be as large as possible, but larger cards leave less room for the
//! messages between them. Cards also change their form when space is short, so no formula gives the
//! best size. Instead, each viewport lists a few scales, and we compare the plans at those by one
//! cost, which `plan` defines: small text, wrapped labels, narrow cards and dense tables all add to
//! it. What room the cheapest plan leaves then goes to the shapes and the padding.
//!
//! The search never fails. If even the smallest scale is too large, it continues in an ever larger
//! viewport, and the browser scales the result down. It ends when the size of the text alone costs
//! as much as the best plan so far.
//!
//! One attempt is made by `columns` for roles side by side, by `rows` for roles one below the
//! other, or by `system` for services that share columns. Each returns a plan or gives up.

use crate::geometry::{ORIGIN, Rect, Size};
use crate::layout::assemble::assemble;
use crate::layout::columns::Grouping;
use crate::layout::needs::{DiagramRequest, Needs, RoleBoxSpacing};
use crate::layout::plan::{MARGIN, Plan, cost_of_size};
use crate::layout::scale::{Growth, HUGE, MEDIUM, Scale};
use crate::layout::system::planner::Spacing;
use crate::layout::viewport::Viewport;
use crate::layout::{Layout, columns, rows, system};
use crate::number::Percent;
use scene::Picture;
use std::iter::successors;

/// The radius of shapes in a picture without cards, in percent of the font size.
const BARE_RADIUS: Percent = Percent(138);
/// The fewest actors of one role that count as a group.
const GROUP_SIZE_MIN: i32 = 3;
/// The width of a checkbox with its gap, in units.
const CHECKBOX_ROOM: i32 = 52;
/// The height to which its neighbours may stretch a picture, in percent.
const SHARED_HEIGHT_MAX: Percent = Percent(110);
/// The most steps by which cards grow in each way.
const GROWTH_STEPS_MAX: usize = 4;
/// The part of a picture's width and height that must still be enough after its cards have grown.
/// The rest is for margins, and keeps arrows longer than their labels need.
const GROWN_SHARE_MAX: Percent = Percent(93);
/// The same for the width when shapes grow, which matter more than padding.
const GROWN_SHAPES_SHARE_MAX: Percent = Percent(99);
/// The part of its width that a diagram keeps when the cards beside it grow.
const DIAGRAM_SHARE_MIN: Percent = Percent(95);
/// The step by which a viewport grows until a picture fits, in percent.
const VIEWPORT_GROWTH: Percent = Percent(3);
/// What huge cards cost if there are many. They may fit, but leave their wires too short to follow.
const CROWDED_COST: i32 = 250;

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

/// Gives a viewport more units. The cards stay the same, so they fit eventually.
fn enlarge(viewport: Viewport) -> Viewport {
    Viewport {
        width: viewport.width + VIEWPORT_GROWTH.of(viewport.width),
        height: viewport.height + VIEWPORT_GROWTH.of(viewport.height),
        ..viewport
    }
}

/// The search for the best plan of some pictures.
#[derive(Clone, Copy)]
struct PlanSearch<'a> {
    needs: &'a Needs<'a>,
    /// Grows if the pictures do not fit at any scale.
    viewport: Viewport,
    smallest_scale: Scale,
    grouping: Grouping,
}

impl<'a> PlanSearch<'a> {
    fn new(needs: &'a Needs<'a>, viewport: Viewport) -> PlanSearch<'a> {
        PlanSearch {
            needs,
            viewport,
            smallest_scale: *viewport.scales.last().expect("a viewport has a scale"),
            grouping: Grouping::Cards,
        }
    }

    /// Tries ever smaller text, and returns the cheapest plan.
    fn run(self) -> Plan {
        let at_own_size = self
            .viewport
            .scales
            .iter()
            .map(|scale| (*scale, self.viewport));
        let enlarged = successors(Some(enlarge(self.viewport)), |last| Some(enlarge(*last)));
        let attempts = at_own_size.chain(enlarged.map(|viewport| (self.smallest_scale, viewport)));

        let mut best: Option<(i32, PlanSearch<'a>, Plan)> = None;
        for (scale, viewport) in attempts {
            let font_size = scale.font.value_size;
            let mut size_cost = cost_of_size(font_size, viewport.width, self.viewport.width);
            if best.as_ref().is_some_and(|(cost, ..)| *cost <= size_cost) {
                break;
            }
            size_cost += CROWDED_COST * i32::from(scale == HUGE && self.is_crowded());

            for grouping in self.list_groupings(scale) {
                let search = PlanSearch {
                    viewport,
                    grouping,
                    ..self
                };
                let Some(plan) = search.find_fitting_plan(scale) else {
                    continue;
                };
                // A phone is short of room in any form, and has the low ones first.
                let cost =
                    size_cost + i32::from(!viewport.is_tall) * plan.cost_of_arrangement(self.needs);
                if best.as_ref().is_none_or(|(least, ..)| cost < *least) {
                    best = Some((cost, search, plan));
                }
            }
        }
        let (_, search, plan) = best.expect("the viewport grows until there is one");
        search.grow_cards(plan)
    }

    /// Tables are for small text. Large text has room for cards, or else is too large.
    fn list_groupings(&self, scale: Scale) -> impl Iterator<Item = Grouping> + use<> {
        let is_large = scale.font.value_size > MEDIUM.font.value_size;
        let tables = (!is_large && columns::suits_tables(self.needs)).then_some(Grouping::Tables);
        [Grouping::Cards].into_iter().chain(tables)
    }

    fn find_fitting_plan(&self, scale: Scale) -> Option<Plan> {
        let plan = self.try_scale(self.for_contents(scale), self.viewport.size())?;
        // A phone scrolls rather than go below the smallest text.
        let may_scroll = self.viewport.is_tall && scale == self.smallest_scale;
        (may_scroll || plan.size.height <= self.viewport.height).then_some(plan)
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

    /// With no values and no diagram, shapes of the usual size would leave the picture empty.
    fn for_contents(&self, mut scale: Scale) -> Scale {
        let needs = self.needs;
        if needs.lanes.iter().all(|lane| lane.n_values() == 0) && needs.diagram.is_none() {
            scale.radius = scale.radius.max(scale.em(BARE_RADIUS));
        }
        scale
    }

    /// Gives the room that a plan leaves to its shapes and its padding, a step at a time and in
    /// turns, for as long as the arrangement stays the same.
    fn grow_cards(&self, mut plan: Plan) -> Plan {
        let diagram_width = |plan: &Plan| plan.diagram_area.map_or(0, |area| area.width);
        let diagram_width_min = DIAGRAM_SHARE_MIN.of(diagram_width(&plan));

        let mut growths = vec![Growth::Shapes, Growth::Width, Growth::Height];
        for _ in 0..GROWTH_STEPS_MAX {
            growths.retain(|&growth| {
                let grown = self.try_growth(&plan, growth);
                let grown = grown.filter(|grown| diagram_width(grown) >= diagram_width_min);
                grown.map(|grown| plan = grown).is_some()
            });
        }
        plan
    }

    /// Returns the same plan with cards that are one step larger, if that leaves room to spare.
    fn try_growth(&self, plan: &Plan, growth: Growth) -> Option<Plan> {
        let scale = plan.scale.grown(growth);
        let try_within = |size: Size, height_max: i32| {
            let grown = self.try_scale(scale, size)?;
            (grown.size.height <= height_max && grown.is_arranged_like(plan)).then_some(grown)
        };
        let mut size = self.viewport.size();
        let grown = try_within(size, size.height.max(plan.size.height))?;

        // Only a direction in which the cards have grown needs the margin. A phone has none at its
        // sides, and a diagram takes whatever is left.
        let (before, after) = (plan.cells_size(), grown.cells_size());
        let has_diagram = self.needs.diagram.is_some();
        if after.width > before.width && !self.needs.is_tall && !has_diagram {
            let share = match growth {
                Growth::Shapes => GROWN_SHAPES_SHARE_MAX,
                Growth::Height | Growth::Width => GROWN_SHARE_MAX,
            };
            size.width = share.of(size.width);
        }
        if after.height > before.height {
            size.height = GROWN_SHARE_MAX.of(size.height);
        }
        let has_margin = size == self.viewport.size() || try_within(size, size.height).is_some();
        has_margin.then_some(grown)
    }

    /// Returns the plan at one scale, if there is one. It may be higher than `size`.
    fn try_scale(&self, scale: Scale, size: Size) -> Option<Plan> {
        let needs = self.needs;
        let room = self.room_for_actors(scale, size)?;
        let mut plan = if let Some(columns) = needs.picture().columns() {
            system::place(needs, columns, scale, room, self.tightest_spacing(scale))?
        } else if needs.is_in_rows() {
            rows::place(needs, scale, room)?
        } else {
            columns::place(needs, scale, room, self.grouping)?
        };

        // The planners only know the room for the actors, so the margins are added back.
        let margins_height = size.height - room.height;
        plan.size = Size::new(size.width, plan.size.height + margins_height);
        Some(plan)
    }

    /// Returns a picture without its margins, and without the padding and the title of a box
    /// around some roles. Returns `None` if that title is too wide.
    fn room_for_actors(&self, scale: Scale, size: Size) -> Option<Rect> {
        let RoleBoxSpacing { padding, title } = self.needs.box_spacing(scale);
        let mut room = Rect::from_centre(ORIGIN, size).grown(-MARGIN);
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
        if scale.font.value_size == self.smallest_scale.font.value_size {
            Spacing::Tight
        } else {
            Spacing::Comfortable
        }
    }
}
