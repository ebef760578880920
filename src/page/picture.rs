//! Turns a scene into a standalone picture.

use crate::deck::Deck;
use crate::deck::slides::Slide;
use crate::draw::animation::{self, About};
use crate::draw::look::Looks;
use crate::page::templates::Templates;
use crate::scene::Scene;
use crate::scene::play::Play;

/// Renders a scene's story as an animated SVG in the colours of the deck. Its title is that of the
/// first slide with the scene.
pub fn picture(
    deck: &Deck,
    scene: &Scene,
    play: &Play,
    looks: &Looks,
    templates: &Templates,
) -> String {
    let has_scene = |slide: &&Slide| slide.scene.as_ref() == Some(&scene.name);
    let slide = deck.slides.iter().find(has_scene);
    let title = slide.map_or("", |slide| slide.name());

    let stylesheets = ["theme", "roles", "stage", "history", "moving", "picture"];
    let style = stylesheets.map(|name| templates.styles.get(name)).concat();
    let metadata = About {
        title: if title.is_empty() {
            &deck.settings.title
        } else {
            title
        },
        language: &deck.settings.language,
        style: &style,
    };
    animation::draw(scene, play, looks, metadata)
}
