//! Turns a plan into the layout of one picture: its own cards at the planned places, with their
//! names, headings, panels and wires.

use crate::geometry::{ORIGIN, Rect, point};
use crate::layout::builder::LayoutBuilder;
use crate::layout::figure::{Figure, Form, dense_name_rise, heading_lift, name_gap};
use crate::layout::index::{LaneIndex, PerLane};
use crate::layout::needs::{Needs, list_pairs};
use crate::layout::plan::{Block, Formation, MARGIN, Plan};
use crate::layout::route::Router;
use crate::layout::shapes::{HeaderId, ShapeLayout};
use crate::layout::{Connection, Format, Layout, note};
use crate::number::Percent;
use scene::View;
use scene::cast::Actor;
use std::collections::BTreeMap;

/// The furthest that the name of a role moves to be level with the others, in percent of the font
/// size.
const NAME_RISE_MAX: Percent = Percent(280);
/// The most by which the panel of a row is higher than its actor, in percent of the font size.
const ROW_GROWTH_MAX: Percent = Percent(150);

/// Puts the picture's own cards at the places of a plan, and connects them.
pub(super) fn assemble(needs: &Needs<'_>, plan: &Plan) -> Layout {
    let picture = needs.picture();
    let figures = lay_out_figures(needs, plan);
    let mut shapes = ShapeLayout::default();
    let mut actor_rects = BTreeMap::new();
    let mut cards = Vec::new();
    let mut name_positions = Vec::new();
    let mut lane_areas = BTreeMap::new();
    for role in picture.cast().roles() {
        let index = needs.lane_of(role);
        let block = &plan.blocks[index];
        let figure = &figures[index];
        for (number, anchor) in (1..).zip(&block.anchors) {
            actor_rects.insert(Actor { role, number }, figure.bounds().shifted(*anchor));
        }
        let mut card = figure.card.clone();

        let mut area = block.bounds();
        area = area.union(area.shifted(point(0, -figure.tab_rise)));
        let mut name = place_name(needs, plan, index, figure);
        if needs.is_visible(index) {
            // The name and the headings make way for the panel of the first row.
            let rise = add_rows(needs, plan, index, figure, &mut shapes);
            name.y -= rise;
            card.tag_offset.y -= rise;
            for (slot, heading) in figure.headings.iter().enumerate() {
                let heading = heading.shifted(block.anchors[0]).shifted(point(0, -rise));
                shapes.place_header(HeaderId { role, slot }, heading);
                area = area.union(heading);
            }
            if block.formation != Formation::Circle {
                shapes.place_notes(role, block.note_side);
            }
        }
        if name.width > 0 {
            area = area.union(name);
        }
        cards.push(card);
        name_positions.push(name.centre());
        lane_areas.insert(index, area);
    }

    if !needs.is_in_rows() {
        // The names of all lanes share one line. A lane still includes its name, or that would meet
        // the title of a box around it.
        let roles = picture.cast().roles().zip(&name_positions);
        let visible = roles.filter(|(role, _)| needs.is_visible(needs.lane_of(*role)));
        let top = visible.map(|(_, position)| position.y).min().unwrap_or(0);
        for (role, position) in picture.cast().roles().zip(&mut name_positions) {
            let index = needs.lane_of(role);
            // The headings of a grid are level with the name of its lane, and the name of a much
            // shorter lane would seem to name nothing.
            let is_near = position.y - top <= plan.scale.em(NAME_RISE_MAX);
            if is_near && !needs.lanes[index].is_continued {
                position.y = top;
            }
            let name = Rect::from_centre(*position, needs.lanes[index].name_size(plan.scale.font));
            if let Some(area) = lane_areas.get_mut(&index)
                && name.width > 0
            {
                *area = area.union(name);
            }
        }
    }

    for &area in lane_areas.values() {
        shapes.mark_used(area);
    }

    let router = Router {
        needs,
        plan,
        figures: &figures,
    };
    LayoutBuilder::new(choose_format(needs, plan), cards, actor_rects)
        .connections(connect(&router))
        .bundle(router.bundle())
        .name_positions(name_positions)
        .cluster(place_box(needs, plan, &lane_areas))
        .diagram_area(plan.diagram_area)
        .shapes(shapes)
        .build(picture.cast())
}

/// Returns the figure that each lane has in this picture.
fn lay_out_figures(needs: &Needs<'_>, plan: &Plan) -> PerLane<Figure> {
    // The first figure of each lane is that of this picture.
    let mut figures: PerLane<Figure> = needs
        .lanes
        .iter()
        .zip(plan.blocks.iter())
        .filter_map(|(lane, block)| {
            let figure = lane.figures(block.form, plan.scale).next()?;
            Some(figure.stretched(block.card_size))
        })
        .collect();

    // Second lines of headings are level, like the names above them.
    let lanes = plan.blocks.iter().zip(figures.iter());
    let with_second_line = lanes.filter(|(block, _)| block.form.has_second_heading_line());
    let second_line = with_second_line
        .filter_map(|(block, figure)| Some(figure.headings.first()?.y + block.anchors[0].y))
        .min();
    for (block, figure) in plan.blocks.iter().zip(figures.iter_mut()) {
        if let Some(y) = second_line.filter(|_| block.form.has_second_heading_line()) {
            for heading in &mut figure.headings {
                heading.y = y - block.anchors[0].y;
            }
        }
    }
    figures
}

fn choose_format(needs: &Needs<'_>, plan: &Plan) -> Format {
    let picture = needs.picture();
    Format {
        view: picture.view(),
        font: plan.scale.font,
        size: plan.size,
        is_tall: needs.is_in_rows(),
        message_lines_max: plan.message_lines,
    }
}

/// Returns the area of a role's name, above its first actor.
fn place_name(needs: &Needs<'_>, plan: &Plan, index: LaneIndex, figure: &Figure) -> Rect {
    let lane = &needs.lanes[index];
    let block = &plan.blocks[index];
    let font = plan.scale.font;
    let size = lane.name_size(font);
    let first_actor = figure.bounds().shifted(block.anchors[0]);
    let mut centre = point(first_actor.x, first_actor.top() - font.heading_height() / 2);

    let has_headings = !figure.headings.is_empty() || lane.is_continued;
    let tab_rise = figure.tab_rise - figure.card.bubble_height;
    if block.form == Form::TableRow && has_headings {
        centre = point(
            centre.x.min(first_actor.left() + size.width / 2),
            centre.y - heading_lift(tab_rise, plan.scale),
        );
    } else if block.form.has_second_heading_line() && has_headings {
        let heading = figure.headings[0].shifted(block.anchors[0]);
        centre.y = heading.y - dense_name_rise(plan.scale) - plan.scale.name_gap() / 2;
    } else {
        let band_rise = i32::from(!needs.is_in_rows()) * lane.band_rise(plan.scale);
        centre.y -= name_gap(tab_rise.max(band_rise), plan.scale);
    }

    // In a row, wires come from above, so the name keeps to the left edge.
    if block.formation == Formation::Row {
        centre.x = MARGIN + (size.width - plan.size.width) / 2;
        if centre.x + size.width / 2 + plan.scale.card_gap <= first_actor.left() + MARGIN {
            centre.y = block.anchors[0].y;
        }
    }
    Rect::from_centre(centre, size)
}

/// Gives the rows that continue in a diagram their panels, which fill their lane. Returns how far
/// these reach above the figures.
fn add_rows(
    needs: &Needs<'_>,
    plan: &Plan,
    index: LaneIndex,
    figure: &Figure,
    shapes: &mut ShapeLayout,
) -> i32 {
    let lane = &needs.lanes[index];
    let block = &plan.blocks[index];
    // On a phone, the diagram is below the actors, and a shape alone needs no panel.
    let diagram = plan.diagram_area.filter(|_| !needs.is_tall);
    if !lane.is_continued || diagram.is_none() && figure.card.slots.is_empty() {
        return 0;
    }

    let rise = if diagram.is_some() {
        measure_spare_height(block, plan, figure.tab_rise) / 2
    } else {
        0
    };

    for (number, anchor) in (1..).zip(&block.anchors) {
        let mut row = figure.body().shifted(*anchor);
        if let Some(diagram) = diagram {
            let end = point(diagram.right() + plan.scale.padding_x, row.bottom() + rise);
            row = Rect::from_corners(point(row.left(), row.top() - rise), end);
        }
        shapes.add_panel(row);
        let role = lane.role;
        shapes.place_row(Actor { role, number }, row);
    }
    rise
}

/// Returns how much higher the rows of a column could be.
fn measure_spare_height(block: &Block, plan: &Plan, tab_rise: i32) -> i32 {
    let head = plan.scale.font.heading_height() + heading_lift(tab_rise, plan.scale);
    let above = block.bounds().top() + plan.size.height / 2 - head;
    let gap = (plan.scale.card_gap / 2).max(tab_rise + note::GAP);
    let between = match block.anchors[..] {
        [first, second, ..] => second.y - first.y - block.cell.height - gap,
        _ => i32::MAX,
    };
    between
        .min(2 * above)
        .clamp(0, plan.scale.em(ROW_GROWTH_MAX))
}

/// Routes a wire between each pair of actors that needs one.
fn connect(router: &Router<'_>) -> Vec<Connection> {
    let picture = router.needs.picture();
    let always_drawn = match picture.view() {
        View::Cards => picture.connections().drawn(),
        View::Shapes => picture.connections().permanent(),
    };

    let mut connections = Vec::new();
    let obstacles = router.find_obstacles();
    for &(from, to) in list_pairs(picture).union(picture.connections().omitted()) {
        let route = router.route(from, to);
        let detour = router.find_detour(&route, [from, to], &obstacles);
        connections.push(Connection {
            from,
            to,
            is_detour: detour.is_some(),
            corners: detour.unwrap_or(route),
            is_drawn: always_drawn.contains(&(from, to)),
        });
    }
    connections
}

/// Returns the box around some roles, if there is one. Its title is on its upper edge.
fn place_box(
    needs: &Needs<'_>,
    plan: &Plan,
    lane_areas: &BTreeMap<LaneIndex, Rect>,
) -> Option<Rect> {
    let boxed = needs.boxed_lanes()?;
    let mut inner = lane_areas[&boxed.first];
    // In a row, the box also surrounds the roles between its own.
    let picture = needs.picture();
    let roles = &picture.cluster()?.roles;
    let is_inside = |index: &LaneIndex| {
        picture.columns().is_none() || roles.contains(&needs.lanes[*index].role)
    };
    for index in boxed.spanned().filter(is_inside) {
        let block = &plan.blocks[index];
        let arcs = block
            .bounds()
            .shifted(ORIGIN.moved(block.arc_side, block.arc_room));
        inner = inner.union(lane_areas[&index]).union(arcs);
    }

    let spacing = needs.box_spacing(plan.scale);
    inner.width = inner.width.max(spacing.title.width);
    Some(inner.grown(spacing.padding))
}
