//! Turns a storyboard into the picture of a slide: one SVG element that serves every screen.
//!
//! A page has to suit a wide window, the space beside an open panel, and a phone, even if no script
//! runs. Each of these has its own layout, but the player and screen readers should find each actor
//! only once. So the actors are drawn for the wide layout, and CSS moves them for the other two.
//! Wires change their shape, so each layout has its own, and CSS shows one set. In outline, the
//! Paxos scene `prepare` becomes:
//!
//! ```text
//! <svg class="stage">
//!   <g class="world shapes" font-size="27">
//!     <g class="wide">    <path d="M-61 -73L151 -73"/>    from the proposer to the acceptor
//!     <g class="beside">  <path d="M-33 -37L98 -37"/>     the same wire beside a panel
//!     <g class="tall">    <path d="M0 14L0 77"/>          and on a phone, leading down
//!     <g data-actor="proposer 1">                         each actor, only once
//!   <foreignObject>                                       lets SVG contain an HTML element
//!     <template>                                          the frames of the story
//! ```
//!
//! `staged` places the frames in one viewport, `stage_css` writes the rules that switch layouts,
//! and [`for_player`] describes the result for the script. For a page that only replays, [`poses`]
//! and [`tokens`] also paint the actors and the messages of every later moment.

pub mod for_player;
pub mod poses;
mod spoken_name;
mod stage_css;
mod staged;
pub mod tokens;

use crate::geometry::{ORIGIN, Rect, Size};
use crate::layout::viewport::{BESIDE_PANEL, TALL, Viewport, WIDE};
use crate::parts::drawing::Drawing;
use crate::parts::{figure, shape_parts};
use crate::stage::for_player::PictureData;
use crate::stage::poses::{PaintedPoses, Pose};
use crate::stage::stage_css::VIEW_BOX_SIDE;
use crate::stage::staged::{SlideMoments, Staged, stage_picture};
use crate::stage::tokens::{MovingMessage, PaintedTraffic, paint_traffic};
use crate::storyboard::Storyboard;
use crate::style::look::RoleLooks;
use crate::to_inline_svg;
use scene::Picture;
use scene::picture::frames::key_frames::KeyFrame;
use scene::play::Play;
use std::collections::BTreeMap;
use svg::node::element::{Group, SVG};

/// The viewports of a page, each with the class of the parts that belong to it.
pub(crate) const PAGE_VIEWPORTS: [(&str, Viewport); 3] =
    [("wide", WIDE), ("beside", BESIDE_PANEL), ("tall", TALL)];

/// The height of a slide's picture if the page's CSS is blocked. At this height, the picture is
/// about as wide as the window.
const FALLBACK_HEIGHT: &str = "33vw";
/// The width of other pictures if the CSS is blocked.
pub(super) const FALLBACK_WIDTH: &str = "80vmin";

/// The picture of a slide.
#[derive(Debug)]
pub struct SlidePicture {
    /// The `<svg class="stage">` element.
    pub svg: String,
    /// How it is arranged in a wide window. Its attributes already position everything like this.
    pub wide: ArrangementStyle,
    /// How it is arranged beside an open panel.
    pub beside: ArrangementStyle,
    /// How it is arranged in a portrait window.
    pub tall: ArrangementStyle,
    /// What the player needs, if the scene plays.
    pub data: Option<PictureData>,
}

/// The CSS for one of a picture's layouts.
#[derive(Debug)]
pub struct ArrangementStyle {
    /// CSS rules, for use inside a media query or a rule that says when to apply them.
    pub style: String,
    /// The minimum size at which its text is legible, in pixels.
    pub size_min: Size,
}

/// Draws the picture of a slide. On a wide screen, it is lower by `caption_height`, which a long
/// caption takes.
pub fn draw_slide_picture(storyboard: &Storyboard<'_>, caption_height: i32) -> SlidePicture {
    let moments = SlideMoments::new(storyboard, &[]);
    let stage = Stage::new(storyboard, &moments, caption_height);
    let play = storyboard.scene().play();
    let data = play.map(|play| stage.describe_for_player(play, &moments));
    stage.into_picture(data)
}

/// What the runs of a baked slide show, apart from the frames of its story.
#[derive(Clone, Copy)]
pub struct Footage<'a> {
    /// More frames. Each layout has them after those of the story.
    pub frames: &'a [KeyFrame],
    /// The looks of the actors.
    pub poses: &'a [Pose],
    /// The lists of messages that are visible together.
    pub traffic: &'a [Vec<MovingMessage>],
}

/// The picture of a baked slide.
#[derive(Debug)]
pub struct ReplayPicture {
    /// The picture, whose template also has the parts of all frames and messages.
    pub picture: SlidePicture,
    /// The poses.
    pub poses: PaintedPoses,
    /// The messages, by the class of each layout.
    pub traffic: BTreeMap<&'static str, PaintedTraffic>,
}

/// Draws the same picture for a page that replays, and paints all that its runs show.
pub fn draw_picture_for_replay(
    storyboard: &Storyboard<'_>,
    caption_height: i32,
    footage: Footage<'_>,
) -> ReplayPicture {
    let moments = SlideMoments::new(storyboard, footage.frames);
    let stage = Stage::new(storyboard, &moments, caption_height);
    let play = storyboard.scene().play().expect("a baked scene plays");
    let mut data = stage.describe_for_player(play, &moments);

    let mut traffic = BTreeMap::new();
    for view in &stage.views {
        let drawing = Drawing::new(stage.picture, stage.looks, &view.layout);
        let painted = paint_traffic(drawing, view.bounds, footage.traffic, &mut data.parts);
        traffic.insert(view.class, painted);
    }
    let layouts = stage.views.each_ref().map(|view| &*view.layout);
    ReplayPicture {
        poses: poses::paint_poses(stage.picture, stage.looks, layouts, footage.poses),
        picture: stage.into_picture(Some(data)),
        traffic,
    }
}

/// The opening picture of a scene, placed in all viewports of a page.
struct Stage<'a> {
    picture: &'a Picture,
    looks: &'a RoleLooks,
    /// In the order of [`PAGE_VIEWPORTS`], so the wide one is first.
    views: [Staged; 3],
}

impl<'a> Stage<'a> {
    fn new(
        storyboard: &'a Storyboard<'_>,
        moments: &SlideMoments<'_>,
        caption_height: i32,
    ) -> Stage<'a> {
        let views = PAGE_VIEWPORTS.map(|(class, mut viewport)| {
            if viewport == WIDE {
                viewport.height -= caption_height;
            }
            stage_picture(storyboard, moments, class, viewport)
        });
        Stage {
            picture: &storyboard.scene().picture,
            looks: storyboard.looks(),
            views,
        }
    }

    fn describe_for_player(&self, play: &Play, moments: &SlideMoments<'_>) -> PictureData {
        PictureData::new(self.picture, play, self.looks, moments.story, &self.views)
    }

    fn into_picture(self, data: Option<PictureData>) -> SlidePicture {
        let [wide, beside, tall] = &self.views;
        SlidePicture {
            wide: self.style_to_resize(wide),
            beside: self.style_to_rearrange(beside),
            tall: self.style_to_rearrange(tall),
            svg: self.into_svg(data.as_ref()),
            data,
        }
    }

    /// Returns the style of the layout whose positions are already in the picture's attributes.
    fn style_to_resize(&self, view: &Staged) -> ArrangementStyle {
        ArrangementStyle {
            style: stage_css::picture_size_css(&view.layout, view.footer)
                + &stage_css::value_alignment_css(self.picture, &view.layout),
            size_min: stage_css::min_legible_size(&view.layout, view.footer),
        }
    }

    /// Returns the style of any other layout, which also has to move the actors.
    fn style_to_rearrange(&self, view: &Staged) -> ArrangementStyle {
        ArrangementStyle {
            style: stage_css::css_to_apply_layout(self.picture, &view.layout, view.footer),
            size_min: stage_css::min_legible_size(&view.layout, view.footer),
        }
    }

    /// Serializes the picture, together with the frames that the player will copy into it.
    fn into_svg(self, data: Option<&PictureData>) -> String {
        let looks = self.looks;
        let mut svg = to_inline_svg(empty_stage().add(self.into_world()).into(), looks);

        // The frames are already markup, so they are inserted as text. Browsers do not render a
        // `<template>`, but it is an HTML element, and so needs a `<foreignObject>` around it.
        if let Some(data) = data
            && let Some(end) = svg.rfind("</svg>")
        {
            let template = format!("<template><svg>{}</svg></template>", data.parts.markup());
            svg.insert_str(end, &format!("<foreignObject>{template}</foreignObject>"));
        }
        svg
    }

    /// Draws one set of actors between the lower and the upper layers of all viewports.
    fn into_world(mut self) -> Group {
        let [wide, ..] = &self.views;
        let drawing = Drawing::new(self.picture, self.looks, &wide.layout);
        let actors = draw_actors_with_headings(drawing);

        // Notes hang below the picture, so it rises by half their height to stay centred.
        let mut world = drawing.root_group();
        let zoom = stage_css::zoom(&wide.layout, wide.footer);
        if zoom != "1" || wide.footer > 0 {
            let rise = -wide.footer / 2;
            world = world.set("transform", format!("scale({zoom}) translate(0 {rise})"));
        }

        for view in &mut self.views {
            world = add_layers(world, view.class, &mut view.layers.below_actors);
        }
        for part in actors {
            world = world.add(part);
        }
        for view in &mut self.views {
            world = add_layers(world, view.class, &mut view.layers.above_actors);
        }
        world
    }
}

/// Draws the parts that all viewports share, labelled for the player and for screen readers.
fn draw_actors_with_headings(drawing: Drawing<'_>) -> Vec<Group> {
    let picture = drawing.picture();
    let mut parts = vec![drawing.draw_role_names()];
    parts.extend(shape_parts::draw_headers(picture, drawing.layout()));
    for actor in picture.cast().actors() {
        let figure = drawing.draw_actor(actor);
        parts.push(figure::add_data_and_aria_attributes(figure, picture, actor));
    }
    parts
}

/// Moves the parts of one layout into the picture, marked by its class.
fn add_layers(mut world: Group, class: &str, layers: &mut Vec<Group>) -> Group {
    for mut layer in layers.drain(..) {
        let own = layer.get_attributes_mut().remove("class");
        let classes = own.map_or(class.to_string(), |own| format!("{own} {class}"));
        world = world.add(layer.set("class", classes));
    }
    world
}

/// Creates the `<svg>` element. CSS cannot change its `viewBox`, so that is the same square for all
/// layouts, and the group inside it is scaled instead.
fn empty_stage() -> SVG {
    let square = Rect::from_centre(ORIGIN, Size::square(VIEW_BOX_SIDE));
    SVG::new()
        .set("class", "stage")
        .set("viewBox", square.to_view_box())
        .set("width", "100%")
        .set("height", FALLBACK_HEIGHT)
        .set("role", "group")
        .set("aria-label", "Picture")
        .set("aria-describedby", "picture")
        .set("data-moving", 0)
        .set("data-time", 0)
}
