//! Turns the files of a deck into the page from which its PowerPoint file and its PDF file for
//! screens are made.

use crate::page::documents::links;
use crate::page::templates::Templates;
use crate::site::content;
use crate::site::inputs::Inputs;
use crate::site::slideshow::Slideshow;
use diagnostic::{Diagnostic, Diagnostics, Source, has_errors, suggest};
use scene::Scene;

/// What to export.
#[derive(Clone, Copy, Debug, Default)]
pub struct Selection<'a> {
    /// The name of one scene; `None` for the whole deck.
    pub scene: Option<&'a str>,
    /// The language of a translation; `None` for that of the deck.
    pub language: Option<&'a str>,
    /// Whether to include the speaker's notes.
    pub notes: bool,
}

/// Renders the page with a sheet for each slide and each sentence. Adds errors to `diagnostics`;
/// returns `None` if there is one.
pub fn render_screen_page(
    inputs: &Inputs,
    selection: Selection<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<String> {
    let (mut content, files) = content::load_for_export(inputs, selection.language, diagnostics)?;
    if has_errors(diagnostics) {
        return None;
    }
    let slideshow = Slideshow::new(&mut content)?;
    let Slideshow { content, deck, .. } = slideshow;

    let scenes = slideshow.storyboards.scenes_by_slide();
    if let Some(name) = selection.scene
        && let Some(error) = check_scene(name, &scenes, inputs)
    {
        diagnostics.push(error);
        return None;
    }

    let templates = Templates::new(&files, &deck.settings.theme, &content.words, diagnostics)
        .for_deck(&content.looks, &content.images);
    let pages = slideshow.renderer(&templates, None, Vec::new());
    let page = pages.render_screen_page(selection.scene, selection.notes, diagnostics)?;
    let page = links::make_links_absolute_or_disable(&page.html.text(), &deck.settings.address);
    (!has_errors(diagnostics)).then_some(page)
}

/// Returns an error unless a slide shows the scene with this name.
fn check_scene(name: &str, scenes: &[Option<&Scene>], inputs: &Inputs) -> Option<Diagnostic> {
    let mut names = Vec::new();
    for scene in scenes.iter().flatten() {
        if scene.parsed.name == name {
            return None;
        } else if !names.contains(&scene.parsed.name.as_str()) {
            names.push(scene.parsed.name.as_str());
        }
    }
    let source = Source::new(format!("{}/scenes.toml", inputs.content.name), "");
    let message = format!("no slide shows a scene named `{name}`");
    let error = Diagnostic::error(source.span(0..0), message);
    Some(error.help(suggest::unknown_name_help(name, names)))
}
