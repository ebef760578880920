//! Turns a scene into the picture of a slide.
//!
//! One set of figures serves all screens: its attributes position everything for a wide screen, and
//! the CSS rules in [`SlidePicture`] move it on a phone and beside an open panel.

pub mod for_player;
pub(crate) mod stage_css;

use crate::draw::diagram::sequence_diagram::draw_sequence_diagram;
use crate::draw::frame::occupied::ItemKind;
use crate::draw::frame::placer::Layer;
use crate::draw::frame::{Frame, place_frame};
use crate::draw::geometry::Rect;
use crate::draw::layout::bounds::room_for_frames;
use crate::draw::layout::viewport::{BESIDE_PANEL, TALL, Viewport, WIDE};
use crate::draw::layout::{Layout, arrange};
use crate::draw::parts::emphasis::{draw_highlight, draw_lift, draw_panels};
use crate::draw::parts::headings::draw_role_names;
use crate::draw::parts::wiring::{self, WirePurpose};
use crate::draw::parts::{figure, shape_parts};
use crate::draw::stage::for_player::PictureData;
use crate::draw::stage::stage_css::VIEW_BOX_SIDE;
use crate::draw::style::look::RoleLooks;
use crate::draw::to_inline_svg;
use crate::moment::OpeningMoment;
use crate::moment::key_frames::{KeyFrame, build_key_frames};
use crate::moment::preview::build_preview;
use crate::scene::cast::Actor;
use crate::scene::play::Play;
use crate::scene::{Picture, Scene};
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

/// The picture of a slide in one viewport.
struct Staged {
    class: &'static str,
    layout: Layout,
    layers: Layers,
    /// The height that notes need below it.
    footer: i32,
}

/// The parts of a picture that belong to one layout, from the bottom up.
struct Layers {
    below_actors: Vec<Group>,
    above_actors: Vec<Group>,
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

/// Places the moments of a scene in one viewport, and adds them to the `data` for the player.
fn stage_picture(
    (opening, preview, beats): (&OpeningMoment<'_>, Option<&KeyFrame>, &[KeyFrame]),
    looks: &RoleLooks,
    (class, viewport): (&'static str, Viewport),
    data: Option<(&mut PictureData, &Play)>,
) -> Staged {
    let picture = opening.picture;
    let layout = arrange::arrange_picture(picture, viewport);
    let bounds = room_for_frames(&layout);
    let place = |moment| place_frame(moment, looks, &layout, bounds);
    let first = place(opening.moment());
    let layers = draw_layers(picture, looks, &layout, &first);

    let first = preview.map_or(first, |it| place(it.into()));
    let frames: Vec<Frame> = [first]
        .into_iter()
        .chain(beats.iter().map(|it| place(it.into())))
        .collect();
    let items = frames.iter().flat_map(|it| &it.occupied.items);
    let plates = items.filter(|it| it.kind == ItemKind::Plate);
    let bottom = plates
        .map(|it| it.area.bottom())
        .fold(bounds.bottom(), i32::max);
    if let Some((data, play)) = data {
        let layout = for_player::describe_layout(
            (picture, play),
            looks,
            (&layout, bounds),
            &frames,
            viewport.is_tall,
            &mut data.parts,
        );
        data.layouts.insert(class, layout);
    }
    // Half of it is a whole number.
    let footer = (bottom - bounds.bottom() + 1) / 2 * 2;
    Staged {
        class,
        layout,
        layers,
        footer,
    }
}

/// Draws the picture of a slide. On a wide screen, it is lower by `caption_height`, which a long
/// caption takes.
pub fn draw_slide_picture(scene: &Scene, looks: &RoleLooks, caption_height: i32) -> SlidePicture {
    let (picture, play) = (&scene.picture, scene.play());
    let (opening, preview) = (OpeningMoment::of(scene), build_preview(scene));
    let told = play.filter(|_| !picture.options.is_exercise);
    let beats = told.map_or(Vec::new(), |it| build_key_frames(picture, it));
    let involved = beats.iter().map(|it| &it.involved[..]);
    let mut data = play.map(|it| PictureData::new(picture, it, involved));
    let moments = (&opening, preview.as_ref(), &beats[..]);
    let mut viewports = PAGE_VIEWPORTS;
    let [(_, wide), ..] = &mut viewports;
    wide.height -= caption_height;
    let mut staged = viewports.map(|it| stage_picture(moments, looks, it, data.as_mut().zip(play)));

    let mut world = root_group(&staged[0].layout);
    let (zoom, footer) = (
        stage_css::zoom(&staged[0].layout, staged[0].footer),
        staged[0].footer,
    );
    if zoom != "1" || footer > 0 {
        world = world.set(
            "transform",
            format!("scale({zoom}) translate(0 {})", -footer / 2),
        );
    }
    // Lines and messages differ in shape between layouts, so each layout gets its own
    // copy, marked by its class. Actors and names are drawn once, and moved by CSS.
    for Staged { class, layers, .. } in &mut staged {
        world = add_layers(world, class, &mut layers.below_actors);
    }
    let wide = &staged[0].layout;
    world = world.add(draw_role_names(picture, looks, wide));
    if let Some(headers) = shape_parts::draw_headers(picture, wide) {
        world = world.add(headers);
    }

    for actor in picture.cast.actors() {
        let figure = draw_positioned_actor(picture, looks, wide, actor);
        world = world.add(figure::add_data_and_aria_attributes(figure, picture, actor));
    }
    for Staged { class, layers, .. } in &mut staged {
        world = add_layers(world, class, &mut layers.above_actors);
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
        .set("aria-describedby", "picture")
        .set("data-moving", 0)
        .set("data-time", 0)
        .add(world);
    let [wide, beside, tall] = staged.map(|it| ArrangementStyle {
        style: match it.class {
            "wide" => stage_css::picture_size_css(&it.layout, it.footer),
            _ => stage_css::css_to_apply_layout(picture, &it.layout, it.footer),
        },
        width_min: stage_css::min_legible_size(&it.layout, it.footer).width,
    });
    let mut svg = to_inline_svg(svg.into(), looks);
    if let Some((data, end)) = data.as_ref().zip(svg.rfind("</svg>")) {
        let template = format!("<template><svg>{}</svg></template>", data.parts.concat());
        svg.insert_str(end, &format!("<foreignObject>{template}</foreignObject>"));
    }
    SlidePicture {
        svg,
        wide,
        beside,
        tall,
        data,
    }
}

/// Draws the parts of a slide's picture that belong to one layout, from the bottom up.
fn draw_layers(picture: &Picture, looks: &RoleLooks, layout: &Layout, opening: &Frame) -> Layers {
    let plays = picture.plays();
    let mut background = wiring::draw(
        picture,
        layout,
        if plays {
            WirePurpose::Player
        } else {
            WirePurpose::Opening
        },
    );
    background.get_attributes_mut().remove("class");
    // The player shows the panels of the rows that a sentence is about.
    let lifts = (picture.cast.actors().filter(|_| plays)).filter_map(|it| draw_lift(layout, it));
    let lifts = lifts.fold(None, |group: Option<Group>, lift| {
        Some(
            group
                .unwrap_or_else(|| Group::new().set("class", "lifts"))
                .add(lift),
        )
    });
    let lit = picture
        .highlighted
        .iter()
        .filter(|_| layout.shapes.is_some());
    let lit = lit.map(|it| draw_highlight(picture, looks, layout, *it));
    let panels = draw_panels(layout).into_iter();
    let mut layers: Vec<Group> = panels.chain(lit).chain(lifts).collect();
    layers.push(background.set("data-lines", layout.message_lines_max));

    // Without a script, a sequence diagram is whole.
    let history = picture.sequence_diagram.as_ref();
    if let Some(history) = history {
        let (whole, _) = draw_sequence_diagram(picture, history, looks, layout);
        layers.push(whole);
    }
    let mut above_actors = Vec::new();
    for (layer, group) in &opening.layers {
        let level = if layer.is_below_actors() {
            &mut layers
        } else {
            &mut above_actors
        };
        let outer = Group::new().add(group.clone());
        level.push(match layer {
            Layer::Diagram if history.is_some() => continue,
            Layer::Diagram => group.clone(),
            Layer::Messages if !plays => outer,
            // The script of an exercise removes these before it plays a run.
            Layer::Messages if picture.options.is_exercise => outer.set("data-given", ""),
            // Copies of earlier players would leave them in place.
            Layer::Messages => continue,
            // The player removes these, and paints its frames.
            _ => outer.set("class", "opening"),
        });
    }
    Layers {
        below_actors: layers,
        above_actors,
    }
}

/// Creates the empty group that will contain everything.
pub(super) fn root_group(layout: &Layout) -> Group {
    let has_shapes = layout.shapes.is_some();
    Group::new()
        .set("class", if has_shapes { "world shapes" } else { "world" })
        .set("font-size", layout.font.value_size)
}

/// Draws an actor at its position.
pub(super) fn draw_positioned_actor(
    picture: &Picture,
    looks: &RoleLooks,
    layout: &Layout,
    actor: Actor,
) -> Group {
    let look = looks.look_of_actor(&picture.cast, actor);
    let card = layout.card(actor);
    let figure = figure::draw_actor(picture, actor, look, card, layout.font);
    figure.set(
        "transform",
        layout.actor_rects[&actor].centre().to_svg_translate(),
    )
}
