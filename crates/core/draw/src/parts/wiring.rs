//! Draws what lies behind the actors at every moment: their wires, the box around a cluster, and
//! the names of lifelines.

use crate::geometry::connection::curve_path_data;
use crate::geometry::polyline::rounded_path_data;
use crate::layout::{Connection, Layout};
use crate::parts::card_name;
use crate::parts::figure::{corner_radius, draw_rounded_rect};
use crate::parts::headings::title_rect;
use scene::Picture;
use scene::appearance::flight::Flight;
use scene::cast::Actor;
use scene::diagram::DiagramKind;
use svg::node::element::{Group, Path, Text};

/// The most wires that stay while a step plays. More would hide the ones in use.
const STAYING_WIRES_MAX: usize = 9;

/// What the wires are drawn for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum WirePurpose {
    /// A still picture without messages.
    Opening,
    /// A still picture of a step.
    Step,
    /// The player, which also needs the invisible ones, and the names of their ends.
    Player,
}

/// Lists the wires that are drawn in every step.
pub(crate) fn list_staying<'a>(picture: &Picture, layout: &'a Layout) -> Vec<&'a Connection> {
    let mut wires: Vec<&Connection> = layout.connections().iter().collect();
    wires.retain(|wire| wire.is_drawn || is_idle(picture, layout, wire));
    // The wires of a system are its architecture.
    if wires.len() > STAYING_WIRES_MAX && !picture.shows_system() {
        wires.retain(|wire| wire.is_drawn);
    }
    wires
}

/// Draws the box around a cluster, the wires, and the title of the box. Wires make way for the
/// arrows of `flights`.
pub(crate) fn draw(
    picture: &Picture,
    layout: &Layout,
    purpose: WirePurpose,
    flights: &[Flight],
) -> Group {
    let mut group = Group::new().set("class", "wide");
    if let Some(area) = layout.cluster()
        && picture.cluster().is_some()
    {
        group = group.add(draw_rounded_rect("cluster", area, layout.font().value_size));
    }

    let staying = list_staying(picture, layout);
    for wire in layout.connections() {
        let ways = [(wire.from, wire.to), (wire.to, wire.from)];
        let is_its_arrow = |it: &Flight| it.is_channel() && ways.contains(&(it.from, it.to));
        if flights.iter().any(is_its_arrow) {
            continue;
        }

        let (mut class, is_visible) = if wire.is_drawn {
            ("connection".to_string(), true)
        } else if !is_idle(picture, layout, wire) {
            ("route".to_string(), false)
        } else if staying.contains(&wire) {
            let is_visible = !confuses_arrows(wire.from, wire.to, flights);
            ("route stays".to_string(), is_visible)
        } else {
            ("route idle".to_string(), purpose == WirePurpose::Opening)
        };
        if picture.is_blocked(wire.from, wire.to) {
            class += " cut";
        }

        let line = Path::new()
            .set("class", class)
            .set("d", curve_path_data(&wire.corners));
        if purpose == WirePurpose::Player {
            let ends = [wire.from, wire.to].map(|actor| picture.cast().actor_name(actor));
            group = group.add(line.set("data-between", ends.join(", ")));
        } else if is_visible {
            group = group.add(line);
        }
    }

    // The player counts the paths of the wires, so this one comes after them.
    let bundle = &layout.bundle().lines;
    if !bundle.is_empty() && purpose != WirePurpose::Step && has_idle_wires(picture) {
        let radius = corner_radius(layout.font());
        let data: String = bundle
            .iter()
            .map(|line| rounded_path_data(line, radius))
            .collect();
        group = group.add(Path::new().set("class", "route idle").set("d", data));
    }

    for (actor, area) in layout.shapes().lifeline_names() {
        let name = card_name::draw(picture, *actor, *area).set("class", "lifeline-name");
        group = group.add(name.set("font-weight", 700).set("stroke", "none"));
    }

    // The title comes last so that no line crosses it.
    if let Some(area) = layout.cluster()
        && let Some(cluster) = picture.cluster()
    {
        let place = title_rect(&cluster.title, area, layout.font());
        let title = Text::new(cluster.title.as_str())
            .set("class", "title")
            .set("dy", ".35em");
        group = group.add(draw_rounded_rect("behind-title", place, 0));
        group = group.add(title.set("x", place.x).set("y", place.y));
    }
    group
}

/// Returns whether a wire would show beside its own arrow, or leads across the arcs between peers.
/// `web/player/draw/hidden_wires.js` hides the same ones.
pub fn confuses_arrows(from: Actor, to: Actor, flights: &[Flight]) -> bool {
    let has_arrow = |ends| {
        flights
            .iter()
            .any(|flight| (flight.from, flight.to) == ends)
    };
    let is_replaced = has_arrow((from, to)) || has_arrow((to, from));

    let joins_peers = |flight: &Flight| flight.from.role == flight.to.role;
    let is_among_peers = !flights.is_empty() && flights.iter().all(joins_peers);
    is_replaced || (is_among_peers && from.role != to.role)
}

/// Returns whether a wire shows who talks to whom even while no message is on it.
fn is_idle(picture: &Picture, layout: &Layout, wire: &Connection) -> bool {
    if picture.connections().is_omitted(wire.from, wire.to) {
        return false;
    }

    let hidden = &picture.options().hidden_roles;
    let has_hidden_end = hidden.contains(&wire.from.role) || hidden.contains(&wire.to.role);

    // Arcs between the rows of a lane would look like messages.
    let is_arc =
        picture.columns().is_none() && wire.from.role == wire.to.role && wire.corners.len() > 2;
    let mut bundled = layout.bundle().roles.iter();
    let is_bundled = bundled.any(|roles| {
        roles.contains(&wire.from.role)
            && roles.contains(&wire.to.role)
            && wire.from.role != wire.to.role
    });

    // On a phone, those that skip a band without a trunk would crowd the gaps between its cards.
    let passes_cards = layout.is_tall()
        && !picture.shows_system()
        && (wire.corners.len() == 2 || wire.is_detour)
        && wire
            .from
            .role
            .roles_until(wire.to.role)
            .any(|role| !hidden.contains(&role));

    !has_hidden_end && !is_arc && !is_bundled && !passes_cards && has_idle_wires(picture)
}

/// Rings and bars have lines of their own. An exercise is about what actors hold, and about the
/// messages that it shows.
fn has_idle_wires(picture: &Picture) -> bool {
    let has_own_lines = picture.diagram().is_some_and(|diagram| {
        matches!(*diagram.kind, DiagramKind::Ring(_) | DiagramKind::Bars(_))
    });
    !has_own_lines && !picture.is_exercise()
}
