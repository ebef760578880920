//! Arranges the roles of a picture one after the other, at the largest size that leaves the
//! messages their room.

use crate::draw::geometry::{ORIGIN, Point, Rect, Size, point};
use crate::draw::layout::figure::{Figure, Form};
use crate::draw::layout::needs::{DiagramRequest, Needs, list_pairs};
use crate::draw::layout::plan::{Block, Formation, Plan};
use crate::draw::layout::route::Router;
use crate::draw::layout::scale::{HUGE, Scale};
use crate::draw::layout::viewport::Viewport;
use crate::draw::layout::{Connection, Layout, ShapeLayout, bands, columns};
use crate::scene::cast::Actor;
use crate::scene::{Picture, View};
use std::collections::BTreeMap;

/// The margin at the edges of a picture, for the borders of cards.
const MARGIN: i32 = 1;
/// The radius of shapes in a picture without cards, in percent of the font size.
const BARE_RADIUS: i32 = 138;
/// The furthest that the name of a role moves to be level with the others.
const NAME_TOLERANCE: i32 = 24;
/// The width of a checkbox with its gap.
const CHECKBOX_ROOM: i32 = 52;

/// Arranges the actors of a picture, and leaves room for a diagram if there is one.
pub fn arrange(
    picture: &Picture,
    viewport: Viewport,
    diagram: Option<DiagramRequest<'_>>,
) -> Layout {
    let mut pictures = vec![picture];
    pictures.extend(
        picture
            .neighbours
            .iter()
            .flat_map(|neighbours| &neighbours.pictures),
    );
    let mut needs = Needs::measure(pictures, diagram, viewport.is_tall);
    let mut plan = find_plan(&needs, viewport);

    // Neighbours were chosen for a whole slide. Elsewhere, they must not make a picture overflow.
    let is_larger =
        |one: Size, other: Size| one.width > other.width || one.height > other.height * 11 / 10;
    if picture.neighbours.is_some() && is_larger(plan.size, viewport.size()) {
        let own_needs = Needs::measure(vec![picture], diagram, viewport.is_tall);
        let own_plan = find_plan(&own_needs, viewport);
        if is_larger(plan.size, own_plan.size) {
            (needs, plan) = (own_needs, own_plan);
        }
    }
    assemble(&needs, &plan)
}

fn find_plan(needs: &Needs<'_>, mut viewport: Viewport) -> Plan {
    // Many huge cards would look like toys, and leave only stubs of their wires.
    let mut groups = needs
        .lanes
        .iter()
        .filter(|lane| !lane.is_hidden && lane.n_actors > 2);
    let is_crowd = groups
        .any(|lane| needs.visible_lanes().len() > 1 || needs.is_circle() && lane.n_values() > 0);
    let (&smallest, larger) = viewport
        .scales
        .split_last()
        .expect("a viewport has a scale");
    for &scale in larger.iter().filter(|scale| **scale != HUGE || !is_crowd) {
        if let Some(plan) =
            try_scale(needs, scale, viewport).filter(|plan| plan.size.height <= viewport.height)
        {
            return plan;
        }
    }

    loop {
        // A phone scrolls.
        let is_low = |plan: &Plan| viewport.is_tall || plan.size.height <= viewport.height;
        if let Some(plan) = try_scale(needs, smallest, viewport).filter(is_low) {
            return plan;
        }
        // Nothing fits, so the picture gets more units, and is scaled down.
        viewport.width += viewport.width / 25;
        viewport.height += viewport.height / 25;
    }
}

fn try_scale(needs: &Needs<'_>, mut scale: Scale, viewport: Viewport) -> Option<Plan> {
    // Without any cards, the shapes have to carry the picture.
    if needs.lanes.iter().all(|lane| lane.n_values() == 0) && needs.diagram.is_none() {
        scale.radius = scale.radius.max(scale.em(BARE_RADIUS));
    }
    let (padding, title) = needs.box_padding(scale);
    let mut frame = Rect::from_centre(ORIGIN, viewport.size()).grown(-MARGIN);
    frame.y += (title.height - padding) / 2;
    frame.height -= title.height + padding;
    frame.width -= 2 * padding;
    // The checkboxes of an exercise stand beside its actors.
    if needs.picture().options.has_checkboxes && !viewport.is_tall {
        frame.width -= 2 * CHECKBOX_ROOM;
    }
    if title.width > frame.width {
        return None;
    }

    let mut plan = if needs.is_in_bands() {
        bands::place(needs, scale, frame)?
    } else {
        columns::place(needs, scale, frame)?
    };
    plan.size = Size {
        width: viewport.width,
        height: viewport.height + plan.size.height - frame.height,
    };
    Some(plan)
}

/// Puts the picture's own cards at the places of a plan, and connects them.
fn assemble(needs: &Needs<'_>, plan: &Plan) -> Layout {
    let picture = needs.picture();
    let figures: Vec<Figure> = needs
        .lanes
        .iter()
        .zip(&plan.blocks)
        .filter_map(|(lane, block)| lane.figures(block.form, plan.scale).next())
        .collect();

    let mut shapes = ShapeLayout::default();
    let mut actor_rects = BTreeMap::new();
    let (mut cards, mut name_positions) = (Vec::new(), Vec::new());
    let mut lane_areas = BTreeMap::new();
    for role in 0..needs.lanes.len() {
        let index = needs.lane_of(role);
        let (block, figure) = (&plan.blocks[index], &figures[index]);
        for (number, anchor) in (1..).zip(&block.anchors) {
            actor_rects.insert(Actor { role, number }, figure.bounds().shifted(*anchor));
        }
        cards.push(figure.card.clone());

        let mut area = block.bounds();
        let mut name = place_name(needs, plan, index, figure);
        if needs.is_visible(index) {
            let rise = add_rows(needs, plan, index, figure, &mut shapes);
            name.y -= rise;
            for (slot, heading) in figure.headings.iter().enumerate() {
                let heading = heading.shifted(block.anchors[0]).shifted(point(0, -rise));
                shapes.headers.insert((role, slot), heading);
                area = area.union(heading);
            }
            if block.formation != Formation::Circle {
                shapes.note_sides.insert(role, block.note_side);
            }
        }
        name_positions.push(name.centre());
        lane_areas.insert(
            index,
            if name.width > 0 {
                area.union(name)
            } else {
                area
            },
        );
    }
    if !needs.is_in_bands() && shapes.headers.is_empty() && !needs.has_continued_rows() {
        align_names(&mut name_positions);
    }
    shapes.used_areas.extend(lane_areas.values());

    Layout {
        font: plan.scale.font,
        cards,
        actor_rects,
        connections: connect(&Router {
            needs,
            plan,
            figures: &figures,
        }),
        name_positions,
        cluster: place_box(needs, plan, &lane_areas),
        message_lines_max: plan.message_lines,
        size: plan.size,
        is_tall: needs.is_in_bands(),
        shapes: (picture.view == View::Shapes).then_some(shapes),
        diagram_area: plan.diagram_area,
    }
}

/// Returns the area of a role's name, above its first actor.
fn place_name(needs: &Needs<'_>, plan: &Plan, index: usize, figure: &Figure) -> Rect {
    let (block, font) = (&plan.blocks[index], plan.scale.font);
    let size = needs.lanes[index].name_size(font);
    let first = figure.bounds().shifted(block.anchors[0]);
    let mut centre = point(first.x, first.top() - font.heading_height() / 2);

    if block.form == Form::TableRow
        && (!figure.headings.is_empty() || needs.lanes[index].is_continued)
    {
        centre.x = first.left() + size.width / 2;
    } else if block.formation == Formation::Row {
        // In a band, wires come from above, so it keeps to the left edge.
        centre.x = MARGIN + (size.width - plan.size.width) / 2;
        if centre.x + size.width / 2 + plan.scale.card_gap < first.left() {
            centre.y = block.anchors[0].y;
        }
    }
    // A tag may stand on the upper border.
    let tag = block.anchors[0].plus(figure.card.tag_offset);
    if needs.lanes[index].has_tags() && centre.y < first.top() && figure.card.tag_offset.y < 0 {
        centre.y = centre
            .y
            .min(tag.y - (font.tag_font_size() + font.label_font_size()) / 2);
    }
    Rect::from_centre(centre, size)
}

/// Raises the names that are almost level with the highest one, which would look like an accident.
fn align_names(positions: &mut [Point]) {
    let top = positions
        .iter()
        .map(|position| position.y)
        .min()
        .unwrap_or(0);
    for position in positions
        .iter_mut()
        .filter(|position| position.y - top <= NAME_TOLERANCE)
    {
        position.y = top;
    }
}

/// Records the area of each actor of a lane that a sentence can highlight. Rows that go on in a
/// diagram get panels, which fill their lane. Returns how far these reach above the figures.
fn add_rows(
    needs: &Needs<'_>,
    plan: &Plan,
    index: usize,
    figure: &Figure,
    shapes: &mut ShapeLayout,
) -> i32 {
    let (lane, block) = (&needs.lanes[index], &plan.blocks[index]);
    let diagram = plan
        .diagram_area
        .filter(|_| lane.is_continued && !needs.is_tall);
    let rise = diagram.map_or(0, |_| measure_spare_height(block, plan) / 2);

    for (number, anchor) in (1..).zip(&block.anchors) {
        let mut row = figure.body().shifted(*anchor);
        if let Some(diagram) = diagram {
            let end = point(diagram.right() + plan.scale.padding_x, row.bottom() + rise);
            row = Rect::from_corners(point(row.left(), row.top() - rise), end);
        }
        let has_texts =
            !figure.card.slots.is_empty() || block.form == Form::TableRow && lane.has_tags();
        if diagram.is_some() || has_texts && !figure.card.has_border {
            shapes.panels.push(row);
        }
        shapes.rows.insert(
            Actor {
                role: lane.role,
                number,
            },
            row,
        );
    }
    rise
}

/// Returns how much higher the rows of a column could be.
fn measure_spare_height(block: &Block, plan: &Plan) -> i32 {
    let above = block.bounds().top() + plan.size.height / 2 - plan.scale.font.heading_height();
    let between = match block.anchors[..] {
        [Point { y: first, .. }, Point { y: second, .. }, ..] => {
            second - first - block.cell.height - plan.scale.card_gap / 2
        }
        _ => i32::MAX,
    };
    between.min(2 * above).clamp(0, plan.scale.em(150))
}

fn connect(router: &Router<'_>) -> Vec<Connection> {
    let picture = router.needs.picture();
    let always_drawn = match picture.view {
        View::Cards => &picture.connections,
        View::Shapes => &picture.permanent_connections,
    };
    let connection = |(from, to)| Connection {
        from,
        to,
        corners: router.route(from, to),
        is_drawn: always_drawn.contains(&(from, to)),
    };
    list_pairs(picture).into_iter().map(connection).collect()
}

/// Returns the box around some roles, if there is one. Its title is on its upper edge.
fn place_box(needs: &Needs<'_>, plan: &Plan, lane_areas: &BTreeMap<usize, Rect>) -> Option<Rect> {
    let (first, last) = needs.boxed_lanes()?;
    let mut inner = lane_areas[&first];
    for index in first..=last {
        let block = &plan.blocks[index];
        let arcs = block
            .bounds()
            .shifted(ORIGIN.moved(block.arc_side, block.arc_room));
        inner = inner.union(lane_areas[&index]).union(arcs);
    }

    let (padding, title) = needs.box_padding(plan.scale);
    inner.width = inner.width.max(title.width);
    Some(inner.grown(padding))
}
