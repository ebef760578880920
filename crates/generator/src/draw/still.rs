//! Paints frames as pictures that do not move: for the overview, for paper, and for exports.

use crate::draw::frame::{Frame, place_frame};
use crate::draw::geometry::{Rect, point};
use crate::draw::layout::bounds::{content_bounds, room_for_frames};
use crate::draw::layout::viewport::{BESIDE_PANEL, PRINT_FRAME, TALL, Viewport, WIDE};
use crate::draw::layout::{Layout, arrange};
use crate::draw::parts::emphasis::{draw_highlight, draw_panels};
use crate::draw::parts::headings::draw_role_names;
use crate::draw::parts::shape_parts;
use crate::draw::parts::wiring::{self, WirePurpose};
use crate::draw::stage::{self, FALLBACK_WIDTH};
use crate::draw::style::look::RoleLooks;
use crate::draw::{markup, to_inline_svg};
use crate::moment::key_frames::{self, KeyFrame};
use crate::moment::overlay::Overlay;
use crate::moment::preview::build_preview;
use crate::moment::{Moment, OpeningMoment};
use crate::scene::cast::Actor;
use crate::scene::picture::palette::Fill;
use crate::scene::{DisplayRegister, Picture, Scene};
use std::collections::BTreeMap;
use svg::node::Blob;
use svg::node::element::{Group, SVG};

/// The width of thumbnails if the CSS is blocked.
const FALLBACK_THUMBNAIL_WIDTH: &str = "320";

/// Draws a small, purely visual copy of a slide's picture: nothing in it is labelled or focusable.
/// Shapes show the end of their story, because most stories of a deck begin alike.
pub fn draw_thumbnail(scene: &Scene, looks: &RoleLooks) -> String {
    let variant = scene.first_variant_as_still_picture();
    let scene = variant.as_ref().unwrap_or(scene);
    let picture = &scene.picture;
    let wide = arrange::arrange_picture(picture, WIDE);
    let shows_end = wide.shapes.is_some() && picture.sequence_diagram.is_none();
    let end = shows_end.then(|| key_frames::build_final_frame(scene));
    let (end, nothing) = (end.flatten(), Overlay::EMPTY);
    let start = Moment::without_sentence(picture, &picture.still.flights, &nothing);
    let moment = end.as_ref().map_or(start, Moment::from);
    // Thumbnails are 16:9, and the minimum width keeps a small cast from being blown up.
    let pictures = paint(&[moment], looks, &wide, |used| {
        let width = used.width.max(used.height * 16 / 9).max(WIDE.width * 3 / 5);
        let height = width * 9 / 16;
        Rect {
            width,
            height,
            ..used
        }
    });
    serialize(pictures, FALLBACK_THUMBNAIL_WIDTH, looks).concat()
}

/// Draws a frame or the initial picture for print, cropped to its contents.
pub fn draw_print_picture(scene: &Scene, frame: Option<&KeyFrame>, looks: &RoleLooks) -> String {
    let wide = arrange::arrange_picture(&scene.picture, WIDE);
    draw_one((scene, frame), looks, &wide, |used| used)
}

/// Draws a frame or the initial picture for the page to read, and another for phones if its letters
/// are larger there. They are not cropped, so that nothing moves when the slide's own picture takes
/// the place.
pub fn draw_reading_pictures(
    scene: &Scene,
    frame: Option<&KeyFrame>,
    looks: &RoleLooks,
) -> (String, Option<String>) {
    let [beside, tall] =
        [BESIDE_PANEL, TALL].map(|it| arrange::arrange_picture(&scene.picture, it));
    let draw = |layout: &Layout| {
        let whole = Rect::from_centre(point(0, 0), layout.size);
        draw_one((scene, frame), looks, layout, |used| {
            match used.bottom() - whole.bottom() {
                notes if notes > layout.font.value_size => whole.union(Rect { width: 0, ..used }),
                _ => whole,
            }
        })
    };
    let font_on_phone = |it: &Layout| {
        let font = 100 * it.font.value_size;
        (font * TALL.width / it.size.width).min(font * TALL.height / it.size.height)
    };
    let is_larger = font_on_phone(&tall) > font_on_phone(&beside) * 11 / 10;
    (draw(&beside), is_larger.then(|| draw(&tall)))
}

/// Draws a frame of the story, or else the moment before it.
fn draw_one(
    (scene, frame): (&Scene, Option<&KeyFrame>),
    looks: &RoleLooks,
    layout: &Layout,
    choose_view: impl Fn(Rect) -> Rect,
) -> String {
    let opening = OpeningMoment::of(scene);
    let moment = frame.map_or(opening.moment(), Moment::from);
    serialize(
        paint(&[moment], looks, layout, choose_view),
        FALLBACK_WIDTH,
        looks,
    )
    .concat()
}

/// Draws the moment that a cover shows, for where no script does.
pub fn draw_poster(frame: &KeyFrame, looks: &RoleLooks) -> String {
    let mut layout = arrange::arrange_picture(&frame.picture, BESIDE_PANEL);
    // As on the page, where `cover.css` hides them.
    (layout.shapes.iter_mut()).for_each(|it| it.panels.clear());
    let pictures = paint(&[frame.into()], looks, &layout, |used| used);
    serialize(pictures, FALLBACK_WIDTH, looks).concat()
}

/// Draws the beats of a scene for print.
pub fn draw_key_frames_for_print(frames: &[KeyFrame], looks: &RoleLooks) -> Vec<String> {
    let Some(first) = frames.first() else {
        return Vec::new();
    };
    // A single frame is printed below the picture of its slide, and so has the same layout.
    let viewport = if frames.len() == 1 { WIDE } else { PRINT_FRAME };
    let layout = arrange::arrange_picture(&first.picture, viewport);
    let moments: Vec<Moment<'_>> = frames.iter().map(Moment::from).collect();
    serialize(
        paint(&moments, looks, &layout, |used| used),
        FALLBACK_WIDTH,
        looks,
    )
}

/// Draws the initial picture and then each beat, as large as on a screen.
pub fn draw_frames_for_screen(
    scene: &Scene,
    looks: &RoleLooks,
    frames: &[KeyFrame],
    viewport: Viewport,
) -> Vec<String> {
    let layout = arrange::arrange_picture(&scene.picture, viewport);
    let (preview, opening) = (build_preview(scene), OpeningMoment::of(scene));
    let first = preview.as_ref().map_or(opening.moment(), Moment::from);
    let moments: Vec<Moment<'_>> = [first]
        .into_iter()
        .chain(frames.iter().map(Moment::from))
        .collect();
    // The minimum width keeps a small cast from being blown up.
    let pictures = paint(&moments, looks, &layout, |used| Rect {
        width: used.width.max(layout.size.width),
        ..used
    });
    (pictures
        .into_iter()
        .map(|it| to_inline_svg(it.into(), looks)))
    .collect()
}

/// Returns the font size of values on a 1280 by 720 screen, in pixels.
pub fn value_font_size_px(picture: &Picture) -> i32 {
    let wide = arrange::arrange_picture(picture, WIDE);
    wide.font.value_size * WIDE.width / wide.size.width
}

fn serialize(pictures: Vec<SVG>, width: &str, looks: &RoleLooks) -> Vec<String> {
    let sized = pictures.into_iter().map(|it| it.set("width", width));
    sized.map(|it| to_inline_svg(it.into(), looks)).collect()
}

/// Paints some moments in one layout and with one view, so that actors stay in place.
/// `choose_view` gets the area that they use.
fn paint(
    moments: &[Moment<'_>],
    looks: &RoleLooks,
    layout: &Layout,
    choose_view: impl Fn(Rect) -> Rect,
) -> Vec<SVG> {
    let bounds = room_for_frames(layout);
    let place = |moment: &Moment<'_>| place_frame(*moment, looks, layout, bounds);
    let frames: Vec<Frame> = moments.iter().map(place).collect();
    let least = content_bounds(layout);
    let view = choose_view(
        frames
            .iter()
            .fold(least, |used, it| it.occupied.extent(used)),
    );

    let mut painter = FramePainter {
        looks,
        layout,
        figures: BTreeMap::new(),
    };
    let pictures = moments.iter().zip(frames).map(|(moment, frame)| {
        SVG::new()
            .set("class", "stage")
            .set("viewBox", view.to_view_box())
            .set("aria-hidden", "true")
            .add(painter.paint(*moment, frame))
    });
    pictures.collect()
}

/// Paints the frames of one scene.
struct FramePainter<'a> {
    looks: &'a RoleLooks,
    layout: &'a Layout,
    /// The markup of each actor in the previous picture, cached because most do not change.
    figures: BTreeMap<Actor, (ActorAppearance, Blob)>,
}

/// The state of an actor that can differ between the pictures of one scene.
#[derive(PartialEq)]
struct ActorAppearance {
    has_bubble: bool,
    is_dead: bool,
    is_isolated: bool,
    fill: Option<Fill>,
    registers: Option<Vec<DisplayRegister>>,
}

impl FramePainter<'_> {
    fn paint(&mut self, moment: Moment<'_>, frame: Frame) -> Group {
        let (picture, looks, layout) = (moment.picture, self.looks, self.layout);
        let highlights = (moment.subjects.iter().chain(&picture.highlighted))
            .filter(|_| layout.shapes.is_some())
            .map(|actor| draw_highlight(picture, looks, layout, *actor));
        let behind = draw_panels(layout).into_iter().chain(highlights);
        let mut world = behind.fold(stage::root_group(layout), Group::add);
        let is_step = !moment.flights.is_empty() || !moment.subjects.is_empty();
        let purpose = if is_step && picture.still.flights.is_empty() {
            WirePurpose::Step
        } else {
            WirePurpose::Opening
        };
        world = world.add(wiring::draw(picture, layout, purpose));

        let (below, above): (Vec<_>, Vec<_>) = frame
            .layers
            .into_iter()
            .partition(|it| it.0.is_below_actors());
        world = below.into_iter().map(|it| it.1).fold(world, Group::add);
        for actor in picture.cast.actors() {
            world = world.add(self.draw_actor_cached(picture, actor));
        }
        // Names go on top because the ring around an isolated actor would cross that of its role.
        let names = draw_role_names(picture, looks, layout);
        let headings = [names]
            .into_iter()
            .chain(shape_parts::draw_headers(picture, layout));
        (headings.chain(above.into_iter().map(|it| it.1))).fold(world, Group::add)
    }

    /// Draws an actor at its position, or reuses its markup if it has not changed.
    fn draw_actor_cached(&mut self, picture: &Picture, actor: Actor) -> Blob {
        let appearance = ActorAppearance {
            has_bubble: picture.bubbles.contains_key(&actor),
            is_dead: picture.dead.contains(&actor),
            is_isolated: picture.isolated.contains(&actor),
            fill: picture.palette.fill_of_actor(picture, actor),
            registers: picture.registers.get(&actor).cloned(),
        };
        if let Some((_, figure)) = self
            .figures
            .get(&actor)
            .filter(|(last, _)| *last == appearance)
        {
            return figure.clone();
        }

        let figure = stage::draw_positioned_actor(picture, self.looks, self.layout, actor);
        let figure = Blob::new(markup::serialize_svg_with_fallbacks(&figure, self.looks));
        self.figures.insert(actor, (appearance, figure.clone()));
        figure
    }
}
