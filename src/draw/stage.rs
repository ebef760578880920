//! Turns a scene into the picture of a slide, and into small pictures for the overview and for
//! paper.
//!
//! One set of figures serves all screens: its attributes position everything for a wide screen, and
//! the CSS rules in [`Picture`] move it on a phone and beside an open panel.

use crate::draw::area::{Area, Point, Size, point};
use crate::draw::arrangement::{Arrangement, Connection};
use crate::draw::card::{Card, Letters};
use crate::draw::connection;
use crate::draw::figure;
use crate::draw::history;
use crate::draw::in_html;
use crate::draw::layout;
use crate::draw::look::Looks;
use crate::draw::measure;
use crate::draw::number::number;
use crate::draw::rest::{self, Message, Space, along, until};
use crate::draw::room::{BESIDE, FRAME, LETTERS_MIN, WIDE};
use crate::draw::unstyled;
use crate::scene::cast::Actor;
use crate::scene::describe;
use crate::scene::flight::{Fate, Flight};
use crate::scene::frames::KeyFrame;
use crate::scene::history::History;
use crate::scene::{Scene, ShownRegister};
use std::collections::BTreeMap;
use svg::node::Blob;
use svg::node::element::{Group, Path, Rectangle, SVG, Text};

/// The side of a picture's square view box, in units. A browser fits the square to the shorter side
/// of the available space, and what lies outside the square is still visible.
const SQUARE: i32 = WIDE.height;

/// The height of a slide's picture if the page's CSS is blocked. At this height, the picture is
/// about as wide as the window.
const UNSTYLED_HEIGHT: &str = "33vw";
/// The widths of thumbnails, and of all other pictures, if the CSS is blocked.
const UNSTYLED_SMALL: i32 = 320;
pub(super) const UNSTYLED_WIDTH: &str = "80vmin";

/// The picture of a slide.
#[derive(Debug)]
pub struct Picture {
    /// The `<svg class="stage">` element.
    pub svg: String,
    /// How it is arranged in a wide window. Its attributes already position everything like this.
    pub wide: ArrangementStyle,
    /// How it is arranged beside an open panel.
    pub beside: ArrangementStyle,
    /// How it is arranged in a portrait window.
    pub tall: ArrangementStyle,
}

/// The CSS for one of a picture's arrangements.
#[derive(Debug)]
pub struct ArrangementStyle {
    /// CSS rules, for use inside a media query or a rule that says when to apply them.
    pub style: String,
    /// The minimum width at which its text is legible, in pixels.
    pub width_min: i32,
}

/// Draws the picture of a slide. `described_by` is the id of the element that describes it.
pub fn draw(scene: &Scene, looks: &Looks, described_by: &str) -> Picture {
    let wide = layout::arrange(scene, WIDE);
    let tall = layout::arrange_on_phone(scene);
    let beside = layout::arrange(scene, BESIDE);

    let mut world = world(&wide, WIDE.width);

    for (class, arrangement) in [("wide", &wide), ("beside", &beside), ("tall", &tall)] {
        let background = background(scene, arrangement).set("class", class);
        world = world.add(background.set("data-lines", arrangement.lines));

        if let Some(history) = &scene.history {
            let history = history::draw(scene, history, looks, arrangement);
            world = world.add(history.set("class", format!("history {class}")));
        }

        if !scene.still.flights.is_empty() {
            let messages =
                messages(scene, looks, &scene.still.flights, arrangement).set("stroke", "none");
            world = world.add(Group::new().set("class", class).add(messages));
        }
    }
    world = world.add(names(scene, looks, &wide));

    for actor in scene.cast.actors() {
        let figure = placed(scene, looks, &wide, actor);
        world = world.add(figure::name(figure, scene, actor));
    }
    let square = Area {
        x: 0,
        y: 0,
        width: SQUARE,
        height: SQUARE,
    };

    let svg = SVG::new()
        .set("class", "stage")
        .set("viewBox", square.view_box())
        .set("width", "100%")
        .set("height", UNSTYLED_HEIGHT)
        .set("role", "group")
        .set("aria-label", "Picture")
        .set("aria-describedby", described_by)
        .set("data-moving", 0)
        .set("data-time", 0)
        .add(world);
    Picture {
        svg: in_html(svg.into(), looks),
        wide: ArrangementStyle {
            style: size(&wide),
            width_min: least(&wide).width,
        },
        beside: ArrangementStyle {
            style: style(scene, &beside),
            width_min: least(&beside).width,
        },
        tall: ArrangementStyle {
            style: style(scene, &tall),
            width_min: least(&tall).width,
        },
    }
}

/// Draws a small, purely visual copy of a slide's picture: nothing in it is labelled or focusable.
pub fn thumbnail(scene: &Scene, looks: &Looks) -> String {
    let wide = layout::arrange(scene, WIDE);
    let used = used(&wide);

    // Thumbnails are 16:9, and the minimum width keeps a small cast from being blown up.
    let width = used.width.max(used.height * 16 / 9).max(WIDE.width * 3 / 5);

    let view = Area {
        width,
        height: width * 9 / 16,
        ..used
    };

    let backdrop = &mut Backdrop::of(scene, looks, &wide, view);
    let history = scene.history.as_ref();
    let svg = still(scene, looks, backdrop, &scene.still.flights, history);
    in_html(svg.set("width", UNSTYLED_SMALL).into(), looks)
}

/// Draws the initial picture for print, cropped to its contents.
pub fn on_paper(scene: &Scene, looks: &Looks) -> String {
    let wide = layout::arrange(scene, WIDE);
    let backdrop = &mut Backdrop::of(scene, looks, &wide, used(&wide));

    let history = scene.history.clone();
    let history = history.map(|history| History { now: 0, ..history });
    let flights = &scene.still.flights;

    let svg = still(scene, looks, backdrop, flights, history.as_ref());
    in_html(svg.set("width", UNSTYLED_WIDTH).into(), looks)
}

/// Draws the beats of a scene for print, each with the messages that travelled in it.
pub fn frames(scene: &Scene, looks: &Looks, frames: &[KeyFrame]) -> Vec<String> {
    // All frames share one arrangement, which has room for everything shown later, so actors stay
    // in place from one frame to the next.
    let Some(first) = frames.first() else {
        return Vec::new();
    };

    // A single frame is printed below the picture of its slide, and so has the same layout.
    let viewport = if frames.len() == 1 { WIDE } else { FRAME };
    let arrangement = layout::arrange(&first.scene, viewport);
    let backdrop = &mut Backdrop::of(scene, looks, &arrangement, used(&arrangement));

    frames
        .iter()
        .map(|KeyFrame { scene, flights }| {
            let svg = still(scene, looks, backdrop, flights, scene.history.as_ref());
            in_html(svg.set("width", UNSTYLED_WIDTH).into(), looks)
        })
        .collect()
}

/// Returns the font size of values on a 1280 by 720 screen, in pixels.
pub fn letters(scene: &Scene) -> i32 {
    let wide = layout::arrange(scene, WIDE);
    wide.letters.value * WIDE.width / wide.size.width
}

/// The parts that the still pictures of a scene have in common.
struct Backdrop<'a> {
    arrangement: &'a Arrangement,
    /// The visible rectangle.
    view: Area,
    /// The names of the roles.
    names: Group,
    /// The markup of each actor in the previous picture, cached because most do not change.
    figures: BTreeMap<Actor, (Pose, Blob)>,
}

/// The state of an actor that can differ between the pictures of one scene.
#[derive(PartialEq)]
struct Pose {
    is_dead: bool,
    is_isolated: bool,
    registers: Option<Vec<ShownRegister>>,
}

impl<'a> Backdrop<'a> {
    /// Creates the backdrop for pictures that show the part `view` of an arrangement.
    fn of(scene: &Scene, looks: &Looks, arrangement: &'a Arrangement, view: Area) -> Backdrop<'a> {
        Backdrop {
            arrangement,
            view,
            names: names(scene, looks, arrangement),
            figures: BTreeMap::new(),
        }
    }

    /// Draws an actor at its position, or reuses its markup if it has not changed.
    fn figure(&mut self, scene: &Scene, looks: &Looks, actor: Actor) -> Blob {
        let appearance = Pose {
            is_dead: scene.dead.contains(&actor),
            is_isolated: scene.isolated.contains(&actor),
            registers: scene.registers.get(&actor).cloned(),
        };
        if let Some((_, figure)) = self
            .figures
            .get(&actor)
            .filter(|(last, _)| *last == appearance)
        {
            return figure.clone();
        }

        let figure = placed(scene, looks, self.arrangement, actor);
        let figure = Blob::new(unstyled::markup(&figure, looks));
        self.figures.insert(actor, (appearance, figure.clone()));
        figure
    }
}

/// Draws a static picture with these messages, or with a sequence diagram.
fn still(
    scene: &Scene,
    looks: &Looks,
    backdrop: &mut Backdrop<'_>,
    flights: &[Flight],
    history: Option<&History>,
) -> SVG {
    let arrangement = backdrop.arrangement;
    let mut world = world(arrangement, arrangement.size.width).add(background(scene, arrangement));

    match history {
        Some(history) => world = world.add(history::draw(scene, history, looks, arrangement)),
        None if flights.is_empty() => {}
        None => world = world.add(messages(scene, looks, flights, arrangement)),
    }

    for actor in scene.cast.actors() {
        world = world.add(backdrop.figure(scene, looks, actor));
    }

    // Names go on top because the ring around an isolated actor would cross the name of its role.
    world = world.add(backdrop.names.clone());
    SVG::new()
        .set("class", "stage")
        .set("viewBox", backdrop.view.view_box())
        .set("aria-hidden", "true")
        .add(world)
}

/// Returns the bounding box of everything in a picture, with a small margin.
pub(super) fn used(arrangement: &Arrangement) -> Area {
    let font = arrangement.letters;
    let size = Size {
        width: font.value,
        height: font.value,
    };

    let corners = arrangement
        .connections
        .iter()
        .flat_map(|connection| &connection.corners)
        .map(|corner| Area::around(*corner, size));

    let actors = arrangement.at.values().copied();
    let all = actors
        .chain(corners)
        .chain(arrangement.cluster)
        .reduce(Area::union)
        .expect("a cast has an actor");

    // A single role has no name.
    let mut top = all.top();
    let mut bottom = all.bottom();

    if arrangement.names.len() > 1 {
        for name in &arrangement.names {
            top = top.min(name.y - font.part(60));
            bottom = bottom.max(name.y + font.part(60));
        }
    }

    let margin = font.part(40);
    Area::between(
        point(all.left() - margin, top - margin),
        point(all.right() + margin, bottom + margin),
    )
}

/// Creates the empty group that will contain everything, scaled from the size of its arrangement to
/// `width`.
pub(super) fn world(arrangement: &Arrangement, width: i32) -> Group {
    let group = Group::new()
        .set("class", "world")
        .set("font-size", arrangement.letters.value);
    let scale = number(f64::from(width) / f64::from(arrangement.size.width));
    if scale == "1" {
        group
    } else {
        group.set("transform", format!("scale({scale})"))
    }
}

/// Draws the box around a cluster, and the lines along which messages travel.
pub(super) fn background(scene: &Scene, arrangement: &Arrangement) -> Group {
    let mut group = Group::new().set("class", "wide");
    let cluster = arrangement.cluster.zip(scene.cluster.as_ref());

    if let Some((area, _)) = cluster {
        let boundary = Rectangle::new()
            .set("class", "cluster")
            .set("x", area.left())
            .set("y", area.top())
            .set("width", area.width)
            .set("height", area.height)
            .set("rx", arrangement.letters.value);
        group = group.add(boundary);
    }

    for Connection {
        from, to, corners, ..
    } in &arrangement.connections
    {
        let is_cut = scene.cut.contains(&(*from, *to));
        let class = if is_cut {
            "connection cut"
        } else {
            "connection"
        };

        let mut line = Path::new()
            .set("class", class)
            .set("d", connection::path(corners));

        if scene.play.is_some() {
            let ends = format!("{}, {}", scene.cast.name(*from), scene.cast.name(*to));
            line = line.set("data-between", ends);
        }

        group = group.add(line);
    }

    // The title comes last so that no line crosses it.
    if let Some((area, cluster)) = cluster {
        let title = Text::new(cluster.title.as_str())
            .set("class", "title")
            .set("x", area.x)
            .set("y", area.top() + arrangement.letters.part(140));
        group = group.add(title);
    }
    group
}

/// Returns the bounding boxes of the role names.
fn places_of_names(scene: &Scene, arrangement: &Arrangement) -> Vec<Area> {
    if arrangement.names.len() < 2 {
        return Vec::new();
    }
    let size = arrangement.letters.name();

    let mut rects = Vec::new();
    for ((role, n_actors), name) in scene.cast.roles.iter().zip(&arrangement.names) {
        let width = measure::bold(&describe::role_name(scene, role, *n_actors), size);
        // With roles in rows, this is where the name begins.
        let x = if arrangement.is_tall {
            name.x + width / 2
        } else {
            name.x
        };
        rects.push(Area {
            x,
            y: name.y,
            width,
            height: size,
        });
    }
    rects
}

/// Draws the name of each role once, above its actors.
pub(super) fn names(scene: &Scene, looks: &Looks, arrangement: &Arrangement) -> Group {
    let mut group = Group::new()
        .set("class", "roles")
        .set("aria-hidden", "true");
    if arrangement.names.len() < 2 {
        return group;
    }

    for ((role, n_actors), position) in scene.cast.roles.iter().zip(&arrangement.names) {
        let text = Text::new(describe::role_name(scene, role, *n_actors))
            .set("class", looks.get(role).class)
            .set("transform", position.translate())
            .set("dy", ".35em");
        group = group.add(text);
    }
    group
}

/// Draws an actor at its position.
fn placed(scene: &Scene, looks: &Looks, arrangement: &Arrangement, actor: Actor) -> Group {
    let look = looks.of_actor(&scene.cast, actor);
    let card = &arrangement.cards[actor.role];
    let figure = figure::draw(scene, actor, look, card, arrangement.letters);
    figure.set("transform", arrangement.at[&actor].centre().translate())
}

/// Collects the bounds and the obstacles for placing messages.
pub(super) fn space<'a>(scene: &Scene, arrangement: &'a Arrangement) -> Space<'a> {
    Space {
        arrangement,
        actors: arrangement.at.values().copied().collect(),
        names: places_of_names(scene, arrangement),
        frame: used(arrangement),
    }
}

/// Draws the messages of a beat: each as an arrow that reaches as far as the message has travelled,
/// with its text where it covers nothing.
fn messages(scene: &Scene, looks: &Looks, flights: &[Flight], arrangement: &Arrangement) -> Group {
    let space = space(scene, arrangement);

    // Messages that have not arrived are placed first, because their position shows how far they
    // have come.
    let (arrived, others): (Vec<&Flight>, Vec<&Flight>) = flights
        .iter()
        .partition(|flight| flight.fate == Fate::Arrived);
    let resting: Vec<Message> = others
        .iter()
        .map(|flight| message(flight, &space))
        .collect();
    let (placements, scale) = rest::places(&resting, &space);

    let mut arrows = Group::new();
    let mut pills = Group::new();
    for ((flight, Message { line, .. }), place) in others.iter().zip(&resting).zip(&placements) {
        let class = looks.of_actor(&scene.cast, flight.from).class;
        let travelled = until(line, place.part);
        arrows = arrows.add(arrow(&format!("{class} arrow short"), &travelled));

        let label = place.label(&label(flight));
        let state = if flight.fate == Fate::Lost {
            "lost"
        } else {
            "moves"
        };
        let pill = pill(&label, class, place.area, scale, arrangement);
        pills = pills.add(pill.set("data-state", state));
    }

    let mut taken: Vec<Area> = placements.iter().map(|place| place.area).collect();

    for flight in arrived {
        let class = looks.of_actor(&scene.cast, flight.from).class;
        let Message { line, size, .. } = message(flight, &space);
        arrows = arrows.add(arrow(&format!("{class} arrow"), &line));

        if let Some(place) = free_place(&line, size, &space, &taken) {
            taken.push(place);
            pills = pills.add(pill(&flight.label, class, place, 100, arrangement));
        }
    }

    Group::new().add(arrows).add(pills)
}

/// Describes a message for placement. It prefers the middle of its line.
fn message(flight: &Flight, space: &Space<'_>) -> Message {
    let Arrangement {
        letters: font,
        lines,
        ..
    } = *space.arrangement;
    let size = connection::pill(&label(flight), font, lines);
    Message {
        ends: (flight.from, flight.to),
        line: space.line(flight.from, flight.to, size.width).0,
        size,
        wish: 0.5,
        time: 0..0,
    }
}

/// Returns the text of a message, with a cross if it was lost.
fn label(Flight { label, fate, .. }: &Flight) -> String {
    match fate {
        Fate::Lost => format!("✕\u{a0}{label}"),
        _ => label.clone(),
    }
}

fn arrow(class: &str, line: &[Point]) -> Path {
    Path::new()
        .set("class", class)
        .set("d", connection::path(line))
}

/// Finds a position for the label of a message that has arrived: near the middle of its line, or
/// above or below it, where it covers nothing.
fn free_place(line: &[Point], size: Size, space: &Space<'_>, taken: &[Area]) -> Option<Area> {
    for row_offset in [0, -1, 1, -2, 2] {
        for fraction in [0.4, 0.5, 0.3, 0.6, 0.2, 0.7, 0.1, 0.8, 0.0, 0.9] {
            let Point { x, y } = along(line, fraction);
            let rect = Area::around(point(x, y + row_offset * size.height * 3 / 4), size);
            if space.is_free(rect) && !taken.iter().any(|other| rect.meets(*other, 2)) {
                return Some(rect);
            }
        }
    }

    None
}

/// Draws a message as a pill with its text inside.
pub(super) fn pill(
    label: &str,
    class: &str,
    rect: Area,
    scale: i32,
    arrangement: &Arrangement,
) -> Group {
    let panel = Rectangle::new()
        .set("x", -rect.width / 2)
        .set("y", -rect.height / 2)
        .set("width", rect.width)
        .set("height", rect.height)
        .set("rx", arrangement.letters.part(75));
    let mut group = Group::new()
        .set("class", format!("{class} pill"))
        .set("data-message", "")
        .set("transform", rect.centre().translate())
        .add(panel);

    let lines = connection::lines(label, arrangement.lines);
    let step = arrangement.letters.name() * 6 / 5;
    let count = i32::try_from(lines.len()).expect("one or two");
    for (index, line) in (0..).zip(lines) {
        let y = (2 * index + 1 - count) * step / 2;
        let mut text = Text::new(line).set("y", y).set("dy", ".35em");
        // Only the text is scaled, to `scale` percent, because `rect` already has the scaled size.
        if scale != 100 {
            let scale = number(f64::from(scale) / 100.0);
            text = text.set("transform", format!("scale({scale})"));
        }
        group = group.add(text);
    }
    group
}

/// Returns the smallest size in pixels at which all text of a picture is legible.
fn least(arrangement: &Arrangement) -> Size {
    // The initial has a font size of 25 in a badge of radius 30, and is scaled with it.
    let badges = arrangement.cards.iter().map(|card| card.radius * 25 / 30);
    let smallest = badges.fold(arrangement.letters.name(), i32::min).max(1);

    let scale_up = |size: i32| (size * LETTERS_MIN + smallest - 1) / smallest;
    Size {
        width: scale_up(arrangement.size.width),
        height: scale_up(arrangement.size.height),
    }
}

/// Returns the CSS rule with the aspect ratio and the minimum height of a picture.
fn size(arrangement: &Arrangement) -> String {
    let Size { width, height } = arrangement.size;
    let least = least(arrangement).height;
    format!(".stage{{--ratio:{width}/{height};--least:{least}px}}")
}

/// Returns the CSS rules that move everything to its position in this arrangement.
fn style(scene: &Scene, arrangement: &Arrangement) -> String {
    // A browser fits the square view box to the shorter side of the available space.
    let Size { width, height } = arrangement.size;
    let zoom = number(f64::from(SQUARE) / f64::from(width.min(height)));
    let font = arrangement.letters;
    let mut style = format!(
        "{}.world{{--name:{}px;font-size:{}px;transform:scale({zoom})}}",
        size(arrangement),
        font.name(),
        font.value
    );

    let anchor = if arrangement.is_tall {
        "start"
    } else {
        "middle"
    };
    style.push_str(&format!(".roles text{{text-anchor:{anchor}}}"));

    for (index, name) in (1..).zip(&arrangement.names) {
        let translation = css_translate(*name);
        style.push_str(&format!(
            ".roles :nth-child({index}){{transform:{translation}}}"
        ));
    }

    for (role, card) in arrangement.cards.iter().enumerate() {
        let name = &scene.cast.roles[role].0;
        for (selector, declarations) in card_rules(card, font) {
            style.push_str(&format!("[data-role={name}] {selector}{{{declarations}}}"));
        }
    }

    for (actor, area) in &arrangement.at {
        let name = scene.cast.name(*actor);
        let translation = css_translate(area.centre());
        style.push_str(&format!(
            "[data-actor=\"{name}\"]{{transform:{translation}}}"
        ));

        let Some(says) = scene.says.get(actor) else {
            continue;
        };

        let (bubble, tail) = figure::bubble_at(says, &arrangement.cards[actor.role], font);
        let bubble = css_translate(bubble);
        let tail = tail
            .map(|to| format!("{} rotate(-90deg)", css_translate(to)))
            .unwrap_or("none".to_string());

        style.push_str(&format!(
            "[data-actor=\"{name}\"] .bubble{{transform:{bubble}}}\
             [data-actor=\"{name}\"] .bubble line{{transform:{tail}}}"
        ));
    }
    style
}

/// Returns a selector and its CSS declarations for each part of a card.
fn card_rules(card: &Card, font: Letters) -> Vec<(String, String)> {
    let mut rules = Vec::new();
    for (selector, outset) in [(".panel", 0), (".ring", figure::RING)] {
        let area = figure::outline(card, outset);
        let (x, y, width, height) = (area.left(), area.top(), area.width, area.height);
        let corner = figure::corner(card, area, font);
        let declarations =
            format!("x:{x}px;y:{y}px;width:{width}px;height:{height}px;rx:{corner}px");
        rules.push((selector.to_string(), declarations));
    }

    let scale = number(f64::from(figure::scale(card)) / 100.0);
    let badge = format!("transform:{} scale({scale})", css_translate(card.badge));
    rules.push((".badge".to_string(), badge));

    for (index, slot) in card.slots.iter().enumerate() {
        rules.push((
            format!(".n{index}"),
            format!("transform:{}", css_translate(slot.name)),
        ));
        rules.push((
            format!(".v{index}"),
            format!("transform:{}", css_translate(slot.value)),
        ));
    }
    rules
}

/// Like [`Point::to_svg_translate`], but in CSS syntax.
fn css_translate(Point { x, y }: Point) -> String {
    format!("translate({x}px,{y}px)")
}
