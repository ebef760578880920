//! Turns a scene into the picture of a slide.
//!
//! One set of figures serves all screens: its attributes position everything for a wide screen, and
//! the CSS rules in [`SlidePicture`] move it on a phone and beside an open panel.

pub mod for_player;
pub mod stage_css;
mod staged;

use crate::geometry::{ORIGIN, Rect, Size};
use crate::layout::Layout;
use crate::layout::viewport::{BESIDE_PANEL, TALL, Viewport, WIDE};
use crate::parts::headings::draw_role_names;
use crate::parts::{figure, shape_parts};
use crate::stage::for_player::PictureData;
use crate::stage::stage_css::VIEW_BOX_SIDE;
use crate::stage::staged::{SlideMoments, Staged, stage_picture};
use crate::storyboard::Storyboard;
use crate::style::look::RoleLooks;
use crate::to_inline_svg;
use scene::Picture;
use scene::cast::Actor;
use scene::diagram::DiagramKind;
use svg::node::element::{Group, SVG};

/// The viewports of a page, each with the class of the parts that belong to it.
pub const PAGE_VIEWPORTS: [(&str, Viewport); 3] =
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
    /// The minimum width at which its text is legible, in pixels.
    pub width_min: i32,
}

/// Draws the picture of a slide. On a wide screen, it is lower by `caption_height`, which a long
/// caption takes.
pub fn draw_slide_picture(storyboard: &Storyboard<'_>, caption_height: i32) -> SlidePicture {
    let scene = storyboard.scene();
    let looks = storyboard.looks();
    let picture = &scene.picture;
    let mut viewports = PAGE_VIEWPORTS;
    let [(_, wide_viewport), ..] = &mut viewports;
    wide_viewport.height -= caption_height;

    let moments = SlideMoments::new(storyboard);
    let mut staged =
        viewports.map(|(class, viewport)| stage_picture(storyboard, &moments, class, viewport));
    let data = scene
        .play()
        .map(|play| PictureData::new(picture, play, looks, moments.story, &staged));

    let world = draw_world(picture, looks, &mut staged);
    let mut svg = to_inline_svg(empty_stage().add(world).into(), looks);
    if let Some(data) = &data
        && let Some(end) = svg.rfind("</svg>")
    {
        let template = format!("<template><svg>{}</svg></template>", data.parts.concat());
        svg.insert_str(end, &format!("<foreignObject>{template}</foreignObject>"));
    }

    let [wide, beside, tall] = &staged;
    SlidePicture {
        svg,
        wide: style_to_resize(picture, wide),
        beside: style_to_rearrange(picture, beside),
        tall: style_to_rearrange(picture, tall),
        data,
    }
}

/// Creates the empty group that will contain everything.
pub(super) fn root_group(picture: &Picture, layout: &Layout) -> Group {
    let bars = match picture.diagram().map(|diagram| &*diagram.kind) {
        Some(DiagramKind::Bars(bars)) => Some(bars),
        _ => None,
    };

    let classes = [
        ("world", true),
        ("shapes", layout.has_shapes()),
        ("has-ground", !layout.shapes().panels().is_empty()),
        (
            "has-lanes",
            bars.is_some() || picture.sequence_diagram().is_some(),
        ),
        (
            "hides-messages",
            bars.is_some_and(|bars| !bars.shows_messages),
        ),
    ];
    let classes = classes
        .into_iter()
        .filter_map(|(class, applies)| applies.then_some(class));
    Group::new()
        .set("class", Vec::from_iter(classes).join(" "))
        .set("font-size", layout.font().value_size)
}

/// Draws an actor at its position.
pub(super) fn draw_positioned_actor(
    picture: &Picture,
    looks: &RoleLooks,
    layout: &Layout,
    actor: Actor,
) -> Group {
    let look = looks.look_of_actor(picture.cast(), actor);
    let card = layout.card(actor);
    let figure = figure::draw_actor(picture, actor, look, card, layout.font());
    let centre = layout.actor_centre(actor);
    figure.set("transform", centre.to_svg_translate())
}

/// Draws everything in the picture, and takes the layers of each viewport for that.
///
/// Lines and messages differ in shape between layouts, so each layout gets its own copy, marked by
/// its class. Actors and names are drawn once, for a wide screen, and moved by CSS.
fn draw_world(picture: &Picture, looks: &RoleLooks, staged: &mut [Staged; 3]) -> Group {
    let [wide, ..] = &*staged;
    let mut world = root_group(picture, &wide.layout);
    let zoom = stage_css::zoom(&wide.layout, wide.footer);
    if zoom != "1" || wide.footer > 0 {
        let rise = -wide.footer / 2;
        world = world.set("transform", format!("scale({zoom}) translate(0 {rise})"));
    }
    let actors = draw_actors_with_headings(picture, looks, &wide.layout);

    for Staged { class, layers, .. } in staged.iter_mut() {
        world = add_layers(world, class, &mut layers.below_actors);
    }
    for part in actors {
        world = world.add(part);
    }
    for Staged { class, layers, .. } in staged.iter_mut() {
        world = add_layers(world, class, &mut layers.above_actors);
    }
    world
}

fn draw_actors_with_headings(picture: &Picture, looks: &RoleLooks, layout: &Layout) -> Vec<Group> {
    let mut parts = vec![draw_role_names(picture, looks, layout)];
    parts.extend(shape_parts::draw_headers(picture, layout));
    for actor in picture.cast().actors() {
        let figure = draw_positioned_actor(picture, looks, layout, actor);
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

/// Returns the style of the layout whose positions are already in the picture's attributes.
fn style_to_resize(picture: &Picture, staged: &Staged) -> ArrangementStyle {
    ArrangementStyle {
        style: stage_css::picture_size_css(&staged.layout, staged.footer)
            + &stage_css::value_alignment_css(picture, &staged.layout),
        width_min: stage_css::min_legible_size(&staged.layout, staged.footer).width,
    }
}

/// Returns the style of any other layout.
fn style_to_rearrange(picture: &Picture, staged: &Staged) -> ArrangementStyle {
    ArrangementStyle {
        style: stage_css::css_to_apply_layout(picture, &staged.layout, staged.footer),
        width_min: stage_css::min_legible_size(&staged.layout, staged.footer).width,
    }
}
