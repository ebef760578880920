//! Paints frames as pictures that do not move: for the overview, for paper, and for exports.

use crate::frame::Frame;
use crate::geometry::{ORIGIN, Rect, Size};
use crate::layout::Layout;
use crate::layout::bounds::content_bounds;
use crate::layout::viewport::{BESIDE_PANEL, PRINT_FRAME, TALL, Viewport, WIDE};
use crate::number::Percent;
use crate::parts::drawing::Drawing;
use crate::parts::emphasis::draw_panels;
use crate::parts::shape_parts;
use crate::parts::wiring::{self, WirePurpose};
use crate::stage::FALLBACK_WIDTH;
use crate::storyboard::Storyboard;
use crate::{markup, to_inline_svg};
use scene::DisplayRegister;
use scene::appearance::fill::Fill;
use scene::cast::Actor;
use scene::picture::frames::key_frames::KeyFrame;
use scene::picture::frames::moment::Moment;
use scene::picture::frames::overlay::Overlay;
use std::collections::BTreeMap;
use svg::node::Blob;
use svg::node::element::{Group, SVG};

/// The width of thumbnails if the CSS is blocked.
const FALLBACK_THUMBNAIL_WIDTH: &str = "320";
/// The aspect ratio of thumbnails.
const THUMBNAIL_ASPECT: Size = Size {
    width: 16,
    height: 9,
};
/// The least width that a thumbnail shows, in units. It keeps a small cast from being blown up.
const THUMBNAIL_VIEW_WIDTH_MIN: i32 = WIDE.width * 3 / 5;
/// Phones get a picture of their own if its font size exceeds this percentage of the usual one's.
const PHONE_FONT_THRESHOLD: Percent = Percent(110);

impl Storyboard<'_> {
    /// Draws a small, purely visual copy of the picture: nothing in it is labelled or focusable.
    /// Shapes show the end of their story, because most stories of a deck begin alike.
    pub fn draw_thumbnail(&self) -> String {
        let shown = self.for_paper();
        let picture = &shown.scene().picture;
        let wide = shown.layout(WIDE);

        let shows_end = wide.has_shapes() && picture.sequence_diagram().is_none();
        let final_frame = if shows_end {
            shown.scene().final_frame()
        } else {
            None
        };
        let no_overlay = Overlay::EMPTY;
        let moment = match &final_frame {
            Some(frame) => Moment::from(frame),
            None => Moment::without_sentence(picture, &picture.still().flights, &no_overlay),
        };

        let pictures = self.paint(&[moment], &wide, thumbnail_view);
        self.serialize(pictures, FALLBACK_THUMBNAIL_WIDTH).concat()
    }

    /// Draws a frame or the initial picture for print, cropped to its contents.
    pub fn draw_print_picture(&self, frame: Option<&KeyFrame>) -> String {
        self.draw_one(frame, &self.layout(WIDE), |used| used)
    }

    /// Draws a frame or the initial picture for the reading page, and another for phones if its
    /// text is larger there. They are not cropped, so that nothing moves when the slide's own
    /// picture replaces them.
    pub fn draw_reading_pictures(&self, frame: Option<&KeyFrame>) -> (String, Option<String>) {
        let usual = self.layout(BESIDE_PANEL);
        let tall = self.layout(TALL);
        let threshold = PHONE_FONT_THRESHOLD.of(font_size_on_phone(&usual));
        let is_tall_better = font_size_on_phone(&tall) > threshold;

        let draw = |layout: &Layout| self.draw_one(frame, layout, |used| full_view(layout, used));
        (draw(&usual), is_tall_better.then(|| draw(&tall)))
    }

    /// Arranges and paints the poster. [`Storyboard::draw_poster`] keeps the result.
    pub(crate) fn paint_poster(&self) -> Option<String> {
        let frame = &self.poster()?.frame;
        // `cover.css` hides the panels on the page, too.
        let layout = self.arrange(&frame.picture, BESIDE_PANEL).without_panels();
        Some(self.draw_one(Some(frame), &layout, |used| used))
    }

    /// Draws the end of each sentence for print.
    pub fn draw_key_frames_for_print(&self) -> Vec<String> {
        let frames = self.key_frames();
        let Some(first) = frames.first() else {
            return Vec::new();
        };
        // A single frame is printed below the picture of its slide, and so has the same layout.
        let viewport = if frames.len() == 1 { WIDE } else { PRINT_FRAME };
        let layout = self.arrange(&first.picture, viewport);
        let moments: Vec<Moment<'_>> = frames.iter().map(Moment::from).collect();
        let pictures = self.paint(&moments, &layout, |used| used);
        self.serialize(pictures, FALLBACK_WIDTH)
    }

    /// Draws the initial picture and then each of `frames`, as large as on a screen.
    pub fn draw_frames_for_screen(&self, frames: &[KeyFrame], viewport: Viewport) -> Vec<String> {
        let layout = self.layout(viewport);
        let opening = self.scene().opening_moment();
        let mut moments = vec![self.preview().map_or(opening.moment(), Moment::from)];
        moments.extend(frames.iter().map(Moment::from));

        // The minimum width keeps a small cast from being blown up.
        let pictures = self.paint(&moments, &layout, |used| Rect {
            width: used.width.max(layout.size().width),
            ..used
        });
        pictures
            .into_iter()
            .map(|svg| to_inline_svg(svg.into(), self.looks()))
            .collect()
    }

    /// Draws a frame of the story, or else the moment before the story begins.
    fn draw_one(
        &self,
        frame: Option<&KeyFrame>,
        layout: &Layout,
        choose_view: impl Fn(Rect) -> Rect,
    ) -> String {
        let opening = self.scene().opening_moment();
        let moment = frame.map_or(opening.moment(), Moment::from);
        let pictures = self.paint(&[moment], layout, choose_view);
        self.serialize(pictures, FALLBACK_WIDTH).concat()
    }

    /// Serializes pictures, with the width that they have if the CSS is blocked.
    fn serialize(&self, pictures: Vec<SVG>, fallback_width: &str) -> Vec<String> {
        pictures
            .into_iter()
            .map(|svg| to_inline_svg(svg.set("width", fallback_width).into(), self.looks()))
            .collect()
    }

    /// Paints some moments in one layout and with one view, so that actors stay in place.
    /// `choose_view` gets the area that they use.
    fn paint(
        &self,
        moments: &[Moment<'_>],
        layout: &Layout,
        choose_view: impl Fn(Rect) -> Rect,
    ) -> Vec<SVG> {
        let Some(first) = moments.first() else {
            return Vec::new();
        };
        let drawing = Drawing::new(first.picture, self.looks(), layout);
        let mut used = content_bounds(layout);
        let mut frames = Vec::new();
        for &moment in moments {
            let frame = Frame::place(drawing, moment);
            used = frame.occupied.extent(used);
            frames.push(frame);
        }
        let view = choose_view(used);

        let mut painter = FramePainter {
            drawing,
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
}

/// Returns the font size of values once a layout is scaled to fit a phone, in hundredths of a unit.
fn font_size_on_phone(layout: &Layout) -> i32 {
    let hundredths = 100 * layout.font().value_size;
    let fitting_width = hundredths * TALL.width / layout.size().width;
    let fitting_height = hundredths * TALL.height / layout.size().height;
    fitting_width.min(fitting_height)
}

/// Grows the used area of a picture to the proportions of a thumbnail.
fn thumbnail_view(used: Rect) -> Rect {
    let width_for_height = used.height * THUMBNAIL_ASPECT.width / THUMBNAIL_ASPECT.height;
    let width = used
        .width
        .max(width_for_height)
        .max(THUMBNAIL_VIEW_WIDTH_MIN);
    Rect {
        width,
        height: width * THUMBNAIL_ASPECT.height / THUMBNAIL_ASPECT.width,
        ..used
    }
}

/// Returns the whole area of a layout, made higher if there are notes below it.
fn full_view(layout: &Layout, used: Rect) -> Rect {
    let whole = Rect::from_centre(ORIGIN, layout.size());
    let has_notes = used.bottom() - whole.bottom() > layout.font().value_size;
    if has_notes {
        whole.union(Rect { width: 0, ..used })
    } else {
        whole
    }
}

/// Paints the frames of one scene.
struct FramePainter<'a> {
    /// Shows the moment that is being painted.
    drawing: Drawing<'a>,
    /// The markup of each actor in the previous picture, cached because most do not change.
    figures: BTreeMap<Actor, (ActorAppearance, Blob)>,
}

/// The state of an actor that can differ between the pictures of one scene.
#[derive(PartialEq)]
struct ActorAppearance {
    has_bubble: bool,
    is_dead: bool,
    is_dimmed: bool,
    is_isolated: bool,
    fill: Option<Fill>,
    registers: Vec<DisplayRegister>,
    marked: Vec<usize>,
}

impl<'a> FramePainter<'a> {
    /// Paints the actors of a moment between the layers of its frame.
    fn paint(&mut self, moment: Moment<'a>, frame: Frame) -> Group {
        let picture = moment.picture;
        self.drawing = self.drawing.showing(picture);
        let mut world = self.draw_background(moment);

        let (layers_below, layers_above): (Vec<_>, Vec<_>) = frame
            .layers
            .into_iter()
            .partition(|(layer, _)| layer.is_below_actors());
        for (_, contents) in layers_below {
            world = world.add(contents);
        }
        for actor in picture.cast().actors() {
            world = world.add(self.draw_actor_cached(actor, moment.list_marked(actor)));
        }

        // Names go on top because the ring around an isolated actor would cross that of its role.
        world = world.add(self.drawing.draw_role_names());
        if let Some(headers) = shape_parts::draw_headers(picture, self.drawing.layout()) {
            world = world.add(headers);
        }
        for (_, contents) in layers_above {
            world = world.add(contents);
        }
        world
    }

    /// Draws the root group with the panels, the highlights and the wiring.
    fn draw_background(&self, moment: Moment<'_>) -> Group {
        let layout = self.drawing.layout();
        let picture = moment.picture;

        let mut world = self.drawing.root_group();
        if let Some(panels) = draw_panels(layout) {
            world = world.add(panels);
        }
        if layout.has_shapes() {
            world = world.add(self.drawing.draw_highlights(moment));
        }

        let is_step = !moment.flights.is_empty() || !moment.subjects.is_empty();
        let purpose = if is_step && picture.still().flights.is_empty() {
            WirePurpose::Step
        } else {
            WirePurpose::Opening
        };
        world.add(wiring::draw(picture, layout, purpose, moment.flights))
    }

    /// Draws an actor at its position, or reuses its markup if it has not changed.
    fn draw_actor_cached(&mut self, actor: Actor, marked: Vec<usize>) -> Blob {
        let picture = self.drawing.picture();
        let appearance = ActorAppearance {
            has_bubble: picture.bubble(actor).is_some(),
            is_dead: picture.is_dead(actor),
            is_dimmed: picture.is_dimmed(actor),
            is_isolated: picture.is_isolated(actor),
            fill: picture.palette().fill_of_actor(picture, actor),
            registers: picture.registers(actor).to_vec(),
            marked,
        };
        if let Some((cached_appearance, figure)) = self.figures.get(&actor)
            && *cached_appearance == appearance
        {
            return figure.clone();
        }

        let figure = self
            .drawing
            .draw_actor_with_marks(actor, &appearance.marked);
        let figure = Blob::new(markup::serialize_svg_with_fallbacks(
            &figure,
            self.drawing.looks(),
        ));
        self.figures.insert(actor, (appearance, figure.clone()));
        figure
    }
}
