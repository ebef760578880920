//! Turns a scene into the picture of a slide, and into small pictures for the overview and for
//! paper.
//!
//! One set of figures serves all screens: its attributes position everything for a wide screen, and
//! the CSS rules in [`Picture`] move it on a phone and beside an open panel.

use crate::draw::arrangement::{Arrangement, Connection};
use crate::draw::blame::draw_blame;
use crate::draw::callout::draw_callouts;
use crate::draw::card::{self, Card, FontMetrics};
use crate::draw::connection;
use crate::draw::emphasis::{draw_highlight, draw_lift, draw_panels, draw_replaced_values};
use crate::draw::figure;
use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::layout;
use crate::draw::look::RoleLooks;
use crate::draw::markup;
use crate::draw::message_placement::PlacementArea;
use crate::draw::messages::draw_messages;
use crate::draw::number::format_two_decimals_max;
use crate::draw::outline::draw_outlines;
use crate::draw::sequence_diagram;
use crate::draw::viewport::{BESIDE_PANEL, LEGIBLE_FONT_PX, PRINT_FRAME, TALL, Viewport, WIDE};
use crate::draw::wall::draw_wall;
use crate::draw::{diagram, to_inline_svg};
use crate::draw::{shape_parts, state_tag};
use crate::frame::describe;
use crate::frame::key_frames::{self, KeyFrame, ReplacedValue};
use crate::frame::outlines::{Outline, find_opening_outlines};
use crate::frame::overlay::Overlay;
use crate::frame::preview::build_preview;
use crate::measure;
use crate::scene::cast::Actor;
use crate::scene::diagram::DiagramKind;
use crate::scene::picture::flight::Flight;
use crate::scene::picture::palette::Fill;
use crate::scene::picture::sequence_diagram::SequenceDiagram;
use crate::scene::{DisplayRegister, Scene};
use std::collections::BTreeMap;
use svg::node::Blob;
use svg::node::element::{Group, Path, Rectangle, SVG, Text};

/// The side of a picture's square view box, in units. A browser fits the square to the shorter side
/// of the available space, and what lies outside the square is still visible.
const VIEW_BOX_SIDE: i32 = WIDE.height;

/// The height of a slide's picture if the page's CSS is blocked. At this height, the picture is
/// about as wide as the window.
const FALLBACK_HEIGHT: &str = "33vw";
/// The widths of thumbnails, and of all other pictures, if the CSS is blocked.
const FALLBACK_THUMBNAIL_WIDTH: i32 = 320;
pub(super) const FALLBACK_WIDTH: &str = "80vmin";

/// The most routes that are shown while no message is.
const IDLE_ROUTES_MAX: usize = 6;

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
pub fn draw_slide_picture(scene: &Scene, looks: &RoleLooks, described_by: &str) -> Picture {
    let wide = layout::arrange_scene(scene, WIDE);
    let tall = layout::arrange_scene(scene, TALL);
    let beside = layout::arrange_scene(scene, BESIDE_PANEL);

    let Overlay { outlines, .. } = overlay_at_opening(scene);
    let mut world = root_group(&wide);
    if zoom(&wide) != "1" {
        world = world.set("transform", format!("scale({})", zoom(&wide)));
    }

    // Lines and messages differ in shape between arrangements, so each arrangement gets its own
    // copy, marked by its class. Actors and names are drawn once, and moved by CSS.
    for (class, arrangement) in [("wide", &wide), ("beside", &beside), ("tall", &tall)] {
        let layers = draw_layers(scene, looks, arrangement, &outlines);
        for mut layer in layers {
            let own = layer.get_attributes_mut().remove("class");
            let classes = own.map_or(class.to_string(), |own| format!("{own} {class}"));
            world = world.add(layer.set("class", classes));
        }
    }
    world = world.add(draw_role_names(scene, looks, &wide));
    if let Some(headers) = shape_parts::draw_headers(scene, &wide) {
        world = world.add(headers);
    }

    for actor in scene.cast.actors() {
        let figure = draw_positioned_actor(scene, looks, &wide, actor);
        world = world.add(figure::add_data_and_aria_attributes(figure, scene, actor));
    }
    let square = Rect {
        x: 0,
        y: 0,
        width: VIEW_BOX_SIDE,
        height: VIEW_BOX_SIDE,
    };

    let svg = SVG::new()
        .set("class", "stage")
        .set("viewBox", square.to_view_box())
        .set("width", "100%")
        .set("height", FALLBACK_HEIGHT)
        .set("role", "group")
        .set("aria-label", "Picture")
        .set("aria-describedby", described_by)
        .set("data-moving", 0)
        .set("data-time", 0)
        .add(world);
    Picture {
        svg: to_inline_svg(svg.into(), looks),
        wide: ArrangementStyle {
            style: picture_size_css(&wide),
            width_min: min_legible_size(&wide).width,
        },
        beside: ArrangementStyle {
            style: css_to_apply_arrangement(scene, &beside),
            width_min: min_legible_size(&beside).width,
        },
        tall: ArrangementStyle {
            style: css_to_apply_arrangement(scene, &tall),
            width_min: min_legible_size(&tall).width,
        },
    }
}

/// Draws the parts of a slide's picture that belong to one arrangement, from the bottom up.
fn draw_layers(
    scene: &Scene,
    looks: &RoleLooks,
    arrangement: &Arrangement,
    outlines: &[Outline],
) -> Vec<Group> {
    let plays = scene.play.is_some();
    let mut background = draw_cluster_box_and_connections(scene, arrangement, plays);
    background.get_attributes_mut().remove("class");
    // The player shows the panels of the rows that a sentence is about.
    let lifts = (scene.cast.actors().filter(|_| plays)).filter_map(|it| draw_lift(arrangement, it));
    let lifts = lifts.fold(None, |group: Option<Group>, lift| {
        Some(
            group
                .unwrap_or_else(|| Group::new().set("class", "lifts"))
                .add(lift),
        )
    });
    let lit = scene
        .highlighted
        .iter()
        .filter(|_| arrangement.shapes.is_some());
    let lit = lit.map(|it| draw_highlight(scene, looks, arrangement, *it));
    let panels = draw_panels(arrangement).into_iter();
    let mut layers: Vec<Group> = panels.chain(lit).chain(lifts).collect();
    layers.push(background.set("data-lines", arrangement.message_lines_max));

    if let Some(history) = &scene.sequence_diagram {
        let history = sequence_diagram::draw_sequence_diagram(scene, history, looks, arrangement);
        layers.push(history.set("class", "history"));
    }
    layers.extend(diagram::draw(scene, looks, arrangement).map(|it| Group::new().add(it)));

    let mut space = message_placement_area(scene, arrangement);
    let mut outline_labels = None;
    if !outlines.is_empty() {
        // The player draws its own.
        let [bands, labels] = draw_outlines(scene, looks, outlines, &mut space)
            .map(|it| Group::new().set("class", "opening").add(it));
        layers.push(bands);
        outline_labels = Some(labels);
    }
    let callouts = scene.options.callouts.after(0);
    // Those of a preview are about another moment.
    let callouts = (!callouts.is_empty() && scene.options.preview.is_none()).then(|| {
        let view = Rect::from_centre(point(0, 0), arrangement.size);
        let group = draw_callouts(scene, callouts, &scene.still.flights, view, &mut space);
        Group::new().set("class", "opening").add(group)
    });
    if !scene.still.flights.is_empty() {
        let messages = draw_messages(scene, looks, &scene.still.flights, &space);
        let group = Group::new().add(messages.set("stroke", "none"));
        // The script of an exercise removes these before it plays a run.
        layers.push(if plays {
            group.set("data-given", "")
        } else {
            group
        });
    }
    layers.extend(outline_labels.into_iter().chain(callouts));
    layers
}

/// Draws a small, purely visual copy of a slide's picture: nothing in it is labelled or focusable.
/// Shapes show the end of their story, because most stories of a deck begin alike.
pub fn draw_thumbnail(scene: &Scene, looks: &RoleLooks) -> String {
    let variant = scene.first_variant_as_still_picture();
    let scene = variant.as_ref().unwrap_or(scene);
    let wide = layout::arrange_scene(scene, WIDE);
    let shows_end = wide.shapes.is_some() && scene.sequence_diagram.is_none();
    let end = shows_end.then(|| key_frames::build_final_frame(scene));
    let end = end.flatten();
    let used = bounds_with_blame(end.as_slice(), &wide);

    // Thumbnails are 16:9, and the minimum width keeps a small cast from being blown up.
    let width = used.width.max(used.height * 16 / 9).max(WIDE.width * 3 / 5);

    let view = Rect {
        width,
        height: width * 9 / 16,
        ..used
    };

    let backdrop = &mut Backdrop::new(scene, looks, &wide, view);
    let moment = (end.as_ref()).map_or(Moment::at_start(scene), Moment::from_key_frame);
    let svg = draw_still_picture(moment, looks, backdrop);
    to_inline_svg(svg.set("width", FALLBACK_THUMBNAIL_WIDTH).into(), looks)
}

/// Draws the initial picture for print, cropped to its contents.
pub fn draw_print_picture(scene: &Scene, looks: &RoleLooks) -> String {
    let wide = layout::arrange_scene(scene, WIDE);
    draw_opening(scene, looks, &wide, content_bounds(&wide))
}

/// Draws the initial picture for the page to read, and another for phones if its letters are larger
/// there. They are not cropped, so that nothing moves when the slide's own picture takes the place.
pub fn draw_reading_pictures(scene: &Scene, looks: &RoleLooks) -> (String, Option<String>) {
    let [beside, tall] = [BESIDE_PANEL, TALL].map(|it| layout::arrange_scene(scene, it));
    let draw = |arrangement: &Arrangement| {
        let Size { width, height } = arrangement.size;
        draw_opening(
            scene,
            looks,
            arrangement,
            Rect {
                x: 0,
                y: 0,
                width,
                height,
            },
        )
    };
    let font_on_phone = |it: &Arrangement| {
        let font = 100 * it.font.value_size;
        (font * TALL.width / it.size.width).min(font * TALL.height / it.size.height)
    };
    let is_larger = font_on_phone(&tall) > font_on_phone(&beside) * 11 / 10;
    (draw(&beside), is_larger.then(|| draw(&tall)))
}

fn draw_opening(scene: &Scene, looks: &RoleLooks, arrangement: &Arrangement, view: Rect) -> String {
    let backdrop = &mut Backdrop::new(scene, looks, arrangement, view);
    let svg = draw_opening_moment(scene, looks, backdrop);
    to_inline_svg(svg.set("width", FALLBACK_WIDTH).into(), looks)
}

/// Draws the preview of the story, or else the moment before it.
fn draw_opening_moment(scene: &Scene, looks: &RoleLooks, backdrop: &mut Backdrop<'_>) -> SVG {
    if let Some(frame) = build_preview(scene) {
        return draw_still_picture(Moment::from_key_frame(&frame), looks, backdrop);
    }
    let (history, overlay) = (history_before_story(scene), overlay_at_opening(scene));
    let moment = Moment {
        history: history.as_ref(),
        overlay: Some(&overlay),
        ..Moment::at_start(scene)
    };
    draw_still_picture(moment, looks, backdrop)
}

/// Draws the moment that a cover shows, for where no script does.
pub fn draw_poster(frame: &KeyFrame, looks: &RoleLooks) -> String {
    let mut arrangement = layout::arrange_scene(&frame.scene, BESIDE_PANEL);
    // As on the page, where `cover.css` hides them.
    (arrangement.shapes.iter_mut()).for_each(|it| it.panels.clear());
    let view = content_bounds(&arrangement);
    let backdrop = &mut Backdrop::new(&frame.scene, looks, &arrangement, view);
    let svg = draw_still_picture(Moment::from_key_frame(frame), looks, backdrop);
    to_inline_svg(svg.set("width", FALLBACK_WIDTH).into(), looks)
}

/// Draws the beats of a scene for print, each with the messages that travelled in it.
pub fn draw_key_frames_for_print(
    scene: &Scene,
    looks: &RoleLooks,
    frames: &[KeyFrame],
) -> Vec<String> {
    // All frames share one arrangement, which has room for everything shown later, so actors stay
    // in place from one frame to the next.
    let Some(first) = frames.first() else {
        return Vec::new();
    };

    // A single frame is printed below the picture of its slide, and so has the same layout.
    let viewport = if frames.len() == 1 { WIDE } else { PRINT_FRAME };
    let arrangement = layout::arrange_scene(&first.scene, viewport);
    let view = bounds_with_blame(frames, &arrangement);
    let view = with_room_for_callouts(scene, &arrangement, view);
    let backdrop = &mut Backdrop::new(scene, looks, &arrangement, view);

    frames
        .iter()
        .map(|frame| {
            let svg = draw_still_picture(Moment::from_key_frame(frame), looks, backdrop);
            to_inline_svg(svg.set("width", FALLBACK_WIDTH).into(), looks)
        })
        .collect()
}

/// Draws the initial picture and then each beat, as large as on a screen. Actors stay in place.
pub fn draw_frames_for_screen(
    scene: &Scene,
    looks: &RoleLooks,
    frames: &[KeyFrame],
    viewport: Viewport,
) -> Vec<String> {
    let arrangement = layout::arrange_scene(scene, viewport);
    let used = bounds_with_blame(frames, &arrangement);
    let used = with_room_for_callouts(scene, &arrangement, used);
    // The minimum width keeps a small cast from being blown up.
    let width = used.width.max(arrangement.size.width);
    let view = Rect::from_centre(
        used.centre(),
        Size {
            width,
            height: used.height,
        },
    );
    let backdrop = &mut Backdrop::new(scene, looks, &arrangement, view);

    let opening = draw_opening_moment(scene, looks, backdrop);
    let beats = frames.iter().map(|frame| {
        // An actor's speech bubble is only in the first picture, and the cache does not know that.
        backdrop.figures.clear();
        draw_still_picture(Moment::from_key_frame(frame), looks, backdrop)
    });
    let pictures = [opening].into_iter().chain(beats);
    pictures.map(|it| to_inline_svg(it.into(), looks)).collect()
}

/// Returns the sequence diagram before its story has begun. That of a still picture is whole.
fn history_before_story(scene: &Scene) -> Option<SequenceDiagram> {
    let history = scene.sequence_diagram.clone()?;
    let now = if scene.play.is_some() { 0 } else { history.now };
    Some(SequenceDiagram { now, ..history })
}

/// Returns what is drawn across the actors before anything has happened.
fn overlay_at_opening(scene: &Scene) -> Overlay {
    Overlay {
        outlines: find_opening_outlines(scene),
        callouts: scene.options.callouts.after(0).to_vec(),
        ..Overlay::default()
    }
}

/// Extends a part of a picture downwards, where the callouts of its sentences find the most room.
pub(super) fn with_room_for_callouts(scene: &Scene, arrangement: &Arrangement, view: Rect) -> Rect {
    let n_beats = scene.play.as_ref().map_or(0, |it| it.story.beats.len());
    if (1..=n_beats).all(|it| scene.options.callouts.after(it).is_empty()) {
        return view;
    }
    let bottom = view.bottom() + 2 * arrangement.font.label_font_size();
    let bottom = bottom.min(arrangement.size.height / 2);
    view.union(Rect::from_centre(point(view.x, bottom), Size::ZERO))
}

/// Returns the bounding box of a picture, with room for the blame in all of these frames.
fn bounds_with_blame(frames: &[KeyFrame], arrangement: &Arrangement) -> Rect {
    let areas = frames.iter().filter_map(|KeyFrame { scene, overlay, .. }| {
        let blame = overlay.blame.as_ref()?;
        Some(draw_blame(scene, blame, &message_placement_area(scene, arrangement)).1)
    });
    areas.fold(content_bounds(arrangement), Rect::union)
}

/// Returns the font size of values on a 1280 by 720 screen, in pixels.
pub fn value_font_size_px(scene: &Scene) -> i32 {
    let wide = layout::arrange_scene(scene, WIDE);
    wide.font.value_size * WIDE.width / wide.size.width
}

/// What a still picture shows.
#[derive(Clone, Copy)]
struct Moment<'a> {
    scene: &'a Scene,
    flights: &'a [Flight],
    /// The sequence diagram, which is drawn instead of the messages.
    history: Option<&'a SequenceDiagram>,
    subjects: &'a [Actor],
    replaced: &'a [ReplacedValue],
    overlay: Option<&'a Overlay>,
}

impl<'a> Moment<'a> {
    fn at_start(scene: &'a Scene) -> Moment<'a> {
        Moment {
            scene,
            flights: &scene.still.flights,
            history: scene.sequence_diagram.as_ref(),
            subjects: &[],
            replaced: &[],
            overlay: None,
        }
    }

    fn from_key_frame(frame: &'a KeyFrame) -> Moment<'a> {
        Moment {
            flights: &frame.flights,
            subjects: &frame.subjects,
            replaced: &frame.replaced,
            overlay: Some(&frame.overlay),
            ..Moment::at_start(&frame.scene)
        }
    }
}

/// The parts that the still pictures of a scene have in common.
struct Backdrop<'a> {
    arrangement: &'a Arrangement,
    /// The visible rectangle.
    view: Rect,
    /// The names of the roles.
    names: Group,
    /// The markup of each actor in the previous picture, cached because most do not change.
    figures: BTreeMap<Actor, (ActorAppearance, Blob)>,
}

/// The state of an actor that can differ between the pictures of one scene.
#[derive(PartialEq)]
struct ActorAppearance {
    is_dead: bool,
    is_isolated: bool,
    fill: Option<Fill>,
    registers: Option<Vec<DisplayRegister>>,
}

impl<'a> Backdrop<'a> {
    /// Creates the backdrop for pictures that show the part `view` of an arrangement.
    fn new(
        scene: &Scene,
        looks: &RoleLooks,
        arrangement: &'a Arrangement,
        view: Rect,
    ) -> Backdrop<'a> {
        Backdrop {
            arrangement,
            view,
            names: draw_role_names(scene, looks, arrangement),
            figures: BTreeMap::new(),
        }
    }

    /// Draws an actor at its position, or reuses its markup if it has not changed.
    fn draw_actor_cached(&mut self, scene: &Scene, looks: &RoleLooks, actor: Actor) -> Blob {
        let appearance = ActorAppearance {
            is_dead: scene.dead.contains(&actor),
            is_isolated: scene.isolated.contains(&actor),
            fill: scene.palette.fill_of_actor(scene, actor),
            registers: scene.registers.get(&actor).cloned(),
        };
        if let Some((_, figure)) = self
            .figures
            .get(&actor)
            .filter(|(last, _)| *last == appearance)
        {
            return figure.clone();
        }

        let figure = draw_positioned_actor(scene, looks, self.arrangement, actor);
        let figure = Blob::new(markup::serialize_svg_with_fallbacks(&figure, looks));
        self.figures.insert(actor, (appearance, figure.clone()));
        figure
    }
}

/// Draws a static picture with its messages, or with a sequence diagram.
fn draw_still_picture(moment: Moment<'_>, looks: &RoleLooks, backdrop: &mut Backdrop<'_>) -> SVG {
    let Moment { scene, flights, .. } = moment;
    let arrangement = backdrop.arrangement;
    let mut space = message_placement_area(scene, arrangement);
    let highlights = (moment.subjects.iter().chain(&scene.highlighted))
        .filter(|_| arrangement.shapes.is_some())
        .map(|actor| draw_highlight(scene, looks, arrangement, *actor));
    let behind = draw_panels(arrangement).into_iter().chain(highlights);
    let mut world = behind.fold(root_group(arrangement), Group::add);
    world = world.add(draw_cluster_box_and_connections(scene, arrangement, false));

    if let Some(diagram) = diagram::draw(scene, looks, arrangement) {
        world = world.add(diagram);
    }
    let mut outline_labels = None;
    if let Some(overlay) = moment.overlay.filter(|it| !it.outlines.is_empty()) {
        let [bands, labels] = draw_outlines(scene, looks, &overlay.outlines, &mut space);
        world = world.add(bands);
        outline_labels = Some(labels);
    }
    if let Some(partition) = moment.overlay.and_then(|it| it.partition.as_ref()) {
        world = world.add(draw_wall(partition, scene.words.text("partition"), &space));
    }
    // The lines of a sequence diagram leave no place that is sure to be free.
    let callouts = moment.overlay.filter(|_| moment.history.is_none());
    let callouts = (callouts.filter(|it| !it.callouts.is_empty()))
        .map(|it| draw_callouts(scene, &it.callouts, flights, backdrop.view, &mut space));
    match moment.history {
        Some(diagram) => {
            world = world.add(sequence_diagram::draw_sequence_diagram(
                scene,
                diagram,
                looks,
                arrangement,
            ));
        }
        None if flights.is_empty() => {}
        None => world = world.add(draw_messages(scene, looks, flights, &space)),
    }
    world = outline_labels.into_iter().fold(world, Group::add);

    for actor in scene.cast.actors() {
        world = world.add(backdrop.draw_actor_cached(scene, looks, actor));
    }

    // Names go on top because the ring around an isolated actor would cross the name of its role.
    world = world.add(backdrop.names.clone());
    if let Some(headers) = shape_parts::draw_headers(scene, arrangement) {
        world = world.add(headers);
    }
    if let Some(blame) = moment.overlay.and_then(|it| it.blame.as_ref()) {
        world = world.add(draw_blame(scene, blame, &space).0);
    }
    if !moment.replaced.is_empty() {
        world = world.add(draw_replaced_values(scene, moment.replaced, &space));
    }
    world = callouts.into_iter().fold(world, Group::add);
    SVG::new()
        .set("class", "stage")
        .set("viewBox", backdrop.view.to_view_box())
        .set("aria-hidden", "true")
        .add(world)
}

/// Returns the bounding box of everything in a picture, with a small margin.
pub(super) fn content_bounds(arrangement: &Arrangement) -> Rect {
    let font = arrangement.font;
    let size = Size {
        width: font.value_size,
        height: font.value_size,
    };

    let corners = arrangement
        .connections
        .iter()
        .flat_map(|connection| &connection.corners)
        .map(|corner| Rect::from_centre(*corner, size));

    let actors = arrangement.actor_rects.values().copied();
    let all = actors
        .chain(corners)
        .chain(arrangement.cluster)
        .chain((arrangement.cluster).map(|it| Rect::from_centre(point(it.x, it.top()), size)))
        .chain(arrangement.diagram_area)
        .chain(
            arrangement
                .shapes
                .iter()
                .flat_map(|it| it.used_areas.iter().copied()),
        )
        .reduce(Rect::union)
        .expect("a cast has an actor");

    // A single role has no name.
    let mut top = all.top();
    let mut bottom = all.bottom();

    if arrangement.name_positions.len() > 1 {
        for name in &arrangement.name_positions {
            // A name is centred on its position, so 0.6em covers half a line.
            top = top.min(name.y - font.percent_of_value_size(60));
            bottom = bottom.max(name.y + font.percent_of_value_size(60));
        }
    }

    let margin = font.percent_of_value_size(40);
    Rect::from_corners(
        point(all.left() - margin, top - margin),
        point(all.right() + margin, bottom + margin),
    )
}

/// Creates the empty group that will contain everything.
pub(super) fn root_group(arrangement: &Arrangement) -> Group {
    let has_shapes = arrangement.shapes.is_some();
    Group::new()
        .set("class", if has_shapes { "world shapes" } else { "world" })
        .set("font-size", arrangement.font.value_size)
}

/// Returns the scale at which an arrangement fills a slide's picture. A browser fits the square
/// view box to the shorter side of the available space.
fn zoom(arrangement: &Arrangement) -> String {
    let Size { width, height } = arrangement.size;
    format_two_decimals_max(f64::from(VIEW_BOX_SIDE) / f64::from(width.min(height)))
}

/// Draws the box around a cluster, and the lines along which messages travel. Only the player
/// needs those that are invisible, and the names of their ends.
pub(super) fn draw_cluster_box_and_connections(
    scene: &Scene,
    arrangement: &Arrangement,
    is_for_player: bool,
) -> Group {
    let mut group = Group::new().set("class", "wide");
    let cluster = arrangement.cluster.zip(scene.cluster.as_ref());

    if let Some((area, _)) = cluster {
        let boundary = Rectangle::new()
            .set("class", "cluster")
            .set("x", area.left())
            .set("y", area.top())
            .set("width", area.width)
            .set("height", area.height)
            .set("rx", arrangement.font.value_size);
        group = group.add(boundary);
    }

    let idle = routes_shown_at_rest(scene, arrangement);
    for Connection {
        from,
        to,
        corners,
        is_drawn,
        ..
    } in &arrangement.connections
    {
        if !is_drawn && !is_for_player {
            continue;
        }
        let is_cut = scene.blocked_connections.contains(&(*from, *to));
        let is_idle = !is_drawn && idle.contains(&(*from, *to));
        let class = if is_idle {
            "route idle"
        } else if !is_drawn {
            "route"
        } else if is_cut {
            "connection cut"
        } else {
            "connection"
        };

        let mut line = Path::new()
            .set("class", class)
            .set("d", connection::curve_path_data(corners));

        if is_for_player {
            let ends = format!(
                "{}, {}",
                scene.cast.actor_name(*from),
                scene.cast.actor_name(*to)
            );
            line = line.set("data-between", ends);
        }

        group = group.add(line);
    }

    // The title comes last so that no line crosses it.
    if let Some((area, cluster)) = cluster {
        let (title, place) = (
            cluster.title.as_str(),
            title_rect(&cluster.title, area, arrangement.font),
        );
        let title = Text::new(title).set("class", "title").set("dy", ".35em");
        group = group.add(figure::draw_rounded_rect("behind-title", place, 0));
        group = group.add(title.set("x", place.x).set("y", place.y));
    }
    group
}

/// Returns the routes that show who talks to whom while no message is seen, unless they are a
/// tangle.
fn routes_shown_at_rest(scene: &Scene, arrangement: &Arrangement) -> Vec<(Actor, Actor)> {
    let hidden = &scene.options.hidden_roles;
    // Arcs between the rows of a table would look like messages.
    let routes = arrangement.connections.iter();
    let routes = routes.filter(|it| it.from.role != it.to.role || it.corners.len() == 2);
    let mut ends: Vec<_> = routes.map(|it| (it.from, it.to)).collect();
    ends.retain(|(a, b)| !hidden.contains(&a.role) && !hidden.contains(&b.role));
    let has_lanes = ends.iter().any(|(a, b)| a.role != b.role);
    // Those that pass a lane would cross the others.
    ends.retain(|(a, b)| !has_lanes || b.role == a.role + 1);

    let has_own_layout = scene.diagram.as_ref().is_some_and(|it| {
        scene.options.is_exercise || matches!(*it.kind, DiagramKind::Ring(_) | DiagramKind::Bars(_))
    });
    // On a phone, the values of peers are inside their circle.
    let crosses_values = !has_lanes && arrangement.is_tall && ends.len() > 1;
    if crosses_values || has_own_layout || ends.len() > IDLE_ROUTES_MAX {
        ends.clear();
    }
    ends
}

/// Returns the gap for a title in the upper edge of a box. In the middle, it would seem to belong
/// to the role there.
fn title_rect(title: &str, area: Rect, font: FontMetrics) -> Rect {
    let em = font.value_size;
    let width = measure::bold_text_width(title, em) + em * 2 / 3;
    let x = (area.left() + em + width / 2).min(area.x);
    Rect::from_centre(point(x, area.top()), Size { width, height: em })
}

/// Lists the name of each role. That of a hidden one is empty, and so is that of the only one left.
fn role_names(scene: &Scene) -> impl Iterator<Item = String> {
    scene
        .cast
        .roles
        .iter()
        .enumerate()
        .map(|(index, (role, n_actors))| {
            let hidden = &scene.options.hidden_roles;
            let is_shown = !hidden.contains(&index) && hidden.len() + 1 < scene.cast.roles.len();
            let name = is_shown.then(|| describe::role_display_name(scene, role, *n_actors));
            name.unwrap_or_default()
        })
}

/// Returns the bounding boxes of the role names.
fn role_name_rects(scene: &Scene, arrangement: &Arrangement) -> Vec<Rect> {
    if arrangement.name_positions.len() < 2 {
        return Vec::new();
    }
    let size = arrangement.font.name_font_size();

    let mut rects = Vec::new();
    for (text, name) in role_names(scene).zip(&arrangement.name_positions) {
        let width = measure::bold_text_width(&text, size);
        rects.push(Rect::from_centre(
            *name,
            Size {
                width,
                height: size,
            },
        ));
    }
    rects
}

/// Draws the name of each role once, above its actors.
pub(super) fn draw_role_names(
    scene: &Scene,
    looks: &RoleLooks,
    arrangement: &Arrangement,
) -> Group {
    let mut group = Group::new()
        .set("class", "roles")
        .set("aria-hidden", "true");
    if arrangement.name_positions.len() < 2 {
        return group;
    }

    let names = role_names(scene).zip(&scene.cast.roles);
    for ((name, (role, _)), position) in names.zip(&arrangement.name_positions) {
        let text = Text::new(name)
            .set("class", looks.look_of_role(role).class)
            .set("transform", position.to_svg_translate())
            .set("dy", ".35em");
        group = group.add(text);
    }
    group
}

/// Draws an actor at its position.
fn draw_positioned_actor(
    scene: &Scene,
    looks: &RoleLooks,
    arrangement: &Arrangement,
    actor: Actor,
) -> Group {
    let look = looks.look_of_actor(&scene.cast, actor);
    let card = arrangement.card(actor);
    let figure = figure::draw_actor(scene, actor, look, card, arrangement.font);
    figure.set(
        "transform",
        arrangement.actor_rects[&actor].centre().to_svg_translate(),
    )
}

/// Collects the bounds and the obstacles for placing messages.
pub(super) fn message_placement_area<'a>(
    scene: &Scene,
    arrangement: &'a Arrangement,
) -> PlacementArea<'a> {
    let headers = arrangement
        .shapes
        .iter()
        .flat_map(|it| it.headers.values().chain(&it.obstacles));
    let mut names = role_name_rects(scene, arrangement);
    names.extend(headers.chain(&arrangement.diagram_area));
    PlacementArea {
        arrangement,
        actors: (arrangement.actor_rects.keys())
            .flat_map(|it| arrangement.occupied_rects(*it))
            .collect(),
        names,
        bounds: content_bounds(arrangement),
    }
}

/// Returns the smallest size in pixels at which all text of a picture is legible.
fn min_legible_size(arrangement: &Arrangement) -> Size {
    // An initial is scaled with its badge. The shapes of a hidden role are points.
    let font = arrangement.font;
    let initial = |it| figure::initial_font_size(it, font) * figure::badge_scale_percent(it) / 100;
    let initials = arrangement
        .cards
        .iter()
        .filter(|it| it.radius > 1)
        .map(initial);
    let smallest = initials.fold(font.tag_font_size(), i32::min).max(1);

    // Rounds up, so that the text is never smaller than the limit.
    let scale_up = |size: i32| (size * LEGIBLE_FONT_PX + smallest - 1) / smallest;
    Size {
        width: scale_up(arrangement.size.width),
        height: scale_up(arrangement.size.height),
    }
}

/// Returns the CSS rule with the aspect ratio and the minimum height of a picture.
fn picture_size_css(arrangement: &Arrangement) -> String {
    let Size { width, height } = arrangement.size;
    let least = min_legible_size(arrangement).height;
    // Copies of earlier players and style sheets read the font size of labels from `--name`.
    let label = arrangement.font.label_font_size();
    format!(".stage{{--ratio:{width}/{height};--least:{least}px}}.world{{--name:{label}px}}")
}

/// Returns the CSS rules that move everything to its position in this arrangement.
fn css_to_apply_arrangement(scene: &Scene, arrangement: &Arrangement) -> String {
    let (font, zoom) = (arrangement.font, zoom(arrangement));
    let mut style = format!(
        "{}.world{{font-size:{}px;transform:scale({zoom})}}",
        picture_size_css(arrangement),
        font.value_size
    );

    for (index, name) in (1..).zip(&arrangement.name_positions) {
        let translation = css_translate(*name);
        style.push_str(&format!(
            ".roles :nth-child({index}){{transform:{translation}}}"
        ));
    }

    for (index, position) in (1..).zip(shape_parts::header_positions(scene, arrangement)) {
        let declarations = css_to_place_or_hide(position);
        style.push_str(&format!(".headers :nth-child({index}){{{declarations}}}"));
    }

    for (role, card) in arrangement.cards.iter().enumerate() {
        let name = &scene.cast.roles[role].0;
        for (selector, declarations) in card_css_rules(card, font) {
            style.push_str(&format!("[data-role={name}] {selector}{{{declarations}}}"));
        }
    }

    for (actor, area) in &arrangement.actor_rects {
        let name = scene.cast.actor_name(*actor);
        let translation = css_translate(area.centre());
        style.push_str(&format!(
            "[data-actor=\"{name}\"]{{transform:{translation}}}"
        ));

        let card = arrangement.card(*actor);
        if *card != arrangement.cards[actor.role] {
            for (selector, declarations) in card_css_rules(card, font) {
                style.push_str(&format!(
                    "[data-actor=\"{name}\"] {selector}{{{declarations}}}"
                ));
            }
        }

        let Some(says) = scene.bubbles.get(actor) else {
            continue;
        };

        let bubble = css_translate(figure::bubble_position(says, card, font));
        style.push_str(&format!(
            "[data-actor=\"{name}\"] .bubble{{transform:{bubble}}}"
        ));
    }
    style
}

/// Returns a selector and its CSS declarations for each part of a card.
fn card_css_rules(card: &Card, font: FontMetrics) -> Vec<(String, String)> {
    let mut rules = Vec::new();
    let body = if card.is_shape {
        (".area", (card::outline_rect(card, 0), 0))
    } else {
        (".panel", figure::ring_geometry(card, 0, font))
    };
    let ring = (".ring", figure::ring_geometry(card, figure::RING_GAP, font));
    for (selector, (area, corner)) in [body, ring] {
        let (x, y, width, height) = (area.left(), area.top(), area.width, area.height);
        let declarations =
            format!("x:{x}px;y:{y}px;width:{width}px;height:{height}px;rx:{corner}px");
        rules.push((selector.to_string(), declarations));
    }

    let scale = format_two_decimals_max(f64::from(figure::badge_scale_percent(card)) / 100.0);
    let (position, size) = (
        css_translate(card.badge),
        figure::initial_font_size(card, font),
    );
    let badge = format!("transform:{position} scale({scale});font-size:{size}px");
    rules.push((".badge".to_string(), badge));
    let position = css_translate(state_tag::tag_position(card, font));
    let tags = format!("transform:{position};font-size:{}px", font.tag_font_size());
    rules.push((".tags".to_string(), tags));

    for (index, slot) in card.slots.iter().enumerate() {
        rules.push((format!(".n{index}"), css_to_place_or_hide(slot.name)));
        rules.push((
            format!(".v{index}"),
            format!("transform:{}", css_translate(slot.value)),
        ));
    }
    rules
}

fn css_to_place_or_hide(position: Option<Point>) -> String {
    let place = |position| format!("display:inline;transform:{}", css_translate(position));
    position.map_or("display:none".to_string(), place)
}

/// Like [`Point::to_svg_translate`], but in CSS syntax.
fn css_translate(Point { x, y }: Point) -> String {
    format!("translate({x}px,{y}px)")
}
