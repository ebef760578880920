//! Turns a scene into a standalone picture.

use crate::page::templates::{Templates, styles};
use deck::Deck;
use deck::slides::Slide;
use draw::animation::{self, AnimatedSvg, SvgMetadata};
use draw::storyboard::Storyboard;
use draw::style::look::RoleLooks;
use scene::Scene;
use scene::run::Run;

/// Renders a scene's story as an animated SVG in the colours of the deck. Its title is that of the
/// first slide with the scene.
pub(crate) fn render_animated_svg(
    deck: &Deck,
    scene: &Scene,
    run: &Run,
    looks: &RoleLooks,
    templates: &Templates,
) -> AnimatedSvg {
    let has_scene = |slide: &&Slide| slide.scene.as_ref() == Some(&scene.parsed.name);
    let slide = deck.slides.iter().find(has_scene);
    let title = slide.map_or("", |slide| slide.heading_text());

    let stylesheets = [
        "font",
        "theme",
        "roles",
        "colours",
        "own-colours",
        "stage",
        "history",
        "moving",
        "picture",
        "values",
        "shapes",
        "emphasis",
        "tokens",
        "cards",
    ];
    let stylesheets = stylesheets
        .into_iter()
        .chain(styles::diagram_styles([scene]))
        .chain(["extra"]);
    let style: String = stylesheets.map(|name| templates.styles.get(name)).collect();
    let metadata = SvgMetadata {
        title: if title.is_empty() {
            &deck.settings.title
        } else {
            title
        },
        language: &deck.settings.language,
        style: &style,
    };
    animation::draw_animated_svg(&Storyboard::alone(scene, looks), run, metadata)
}
