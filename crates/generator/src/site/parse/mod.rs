//! The second stage of a build: turns the texts of a deck into protocols, scenes and slides.
//!
//! The parsers are in [`protocol`], [`scene::parse`] and [`deck`]. This module
//! calls them in the order in which they depend on each other.

mod protocols;
mod scene_texts;
pub(super) mod slides;

use crate::page::templates;
use crate::page::templates::built_in::{DEFAULT_VALUE_COLOURS, TemplateFiles};
use crate::page::templates::deprecations;
use crate::site::parse::protocols::{
    add_protocol_value_translations, parse_protocols, role_display_names,
};
use crate::site::parse::scene_texts::render_scene_texts;
use crate::site::parse::slides::{
    SlideSources, caption_context, parse_slides_with_scenes, with_roles_that_readers_click,
};
use crate::site::read::DeckSources;
use crate::site::read::files::load_optional_file;
use deck::settings::{Settings, ValueSetting};
use deck::value_names::ValueNames;
use deck::{Deck, settings};
use diagnostic::{Diagnostics, has_errors};
use draw::style::look::RoleLooks;
use scene::ParsedScene;
use scene::parse::parse_scenes;
use scene::parse::setup::SceneEnvironment;
use scene::picture::wiring::describes_system;
use scene::play::Protocols;
use scene::texts::SceneTexts;
use std::sync::Arc;
use words::Words;

/// Everything that the files of a deck say, before any search has run.
pub(super) struct ParsedContent {
    /// The settings and slides, if they could be parsed.
    pub deck: Option<Deck>,
    pub protocols: Protocols,
    pub scenes: Vec<ParsedScene>,
    /// The author's texts in each of `scenes`.
    pub scene_texts: Vec<SceneTexts>,
    /// Whether no error has left out a protocol, a scene or a role.
    pub is_complete: bool,
    pub looks: RoleLooks,
    pub value_settings: Vec<ValueSetting>,
    pub words: Arc<Words>,
}

pub(super) fn parse_sources(
    sources: DeckSources<'_>,
    diagnostics: &mut Diagnostics,
) -> ParsedContent {
    let DeckSources {
        inputs,
        translation,
        template_files,
        settings,
        language,
        mut words,
        table,
    } = sources;
    let content = &inputs.content;
    let n_earlier_diagnostics = diagnostics.len();

    // Invalid settings must not hide the errors in other files.
    let role_settings = settings.as_ref().map_or(&[][..], |deck| &deck.roles);
    let value_settings = settings
        .as_ref()
        .map_or(Vec::new(), |deck| deck.values.clone());
    let macros = settings
        .as_ref()
        .map(|deck| deck.macros.clone())
        .unwrap_or_default();

    let value_names = ValueNames::new(&value_settings, translation);
    let protocols = parse_protocols(content, translation, &value_names, diagnostics);
    add_protocol_value_translations(&mut words, &protocols);
    let words = Arc::new(words);

    let shaped = role_settings.iter().filter(|role| role.shape.is_some());
    let environment = SceneEnvironment {
        shaped_roles: &Vec::from_iter(shaped.map(|settings| settings.role.value.as_str())),
        protocols: &protocols,
        words: &words,
        role_names: &role_display_names(role_settings, &protocols, translation),
        value_names: &value_names,
        translation,
        needs_cards: deprecations::needs_cards(template_files),
    };
    let source = load_optional_file(content, "scenes.toml", diagnostics);
    let scenes = parse_scenes(&source, environment, diagnostics);
    let is_complete = !has_errors(&diagnostics[n_earlier_diagnostics..]);

    // Texts can colour the names of roles, so they are rendered only once all roles are known.
    let role_names = collect_role_names(&scenes, &protocols);
    let systems = scenes.iter().filter(|scene| describes_system(scene));
    let looks = RoleLooks::assign_to_roles(&role_names, is_complete, role_settings, diagnostics)
        .with_services(
            &Vec::from_iter(systems.map(|scene| &scene.cast)),
            role_settings,
        )
        .with_theme_colours(
            theme_css(settings.as_ref(), template_files),
            DEFAULT_VALUE_COLOURS,
        );
    let roles = looks.to_caption_roles(is_complete, value_names);
    let captions = caption_context(content, &roles, &language, &macros, translation);

    let deck = table.and_then(|table| {
        let slides = SlideSources {
            table: &table,
            scenes: scenes.iter().collect(),
            is_complete,
            has_neighbours: inputs.series.is_some(),
        };
        parse_slides_with_scenes(settings, &slides, template_files, &captions, diagnostics)
    });
    let scene_texts = render_scene_texts(&scenes, &protocols, &captions, diagnostics);
    let scenes = scenes
        .into_iter()
        .map(|scene| with_roles_that_readers_click(scene, deck.as_ref(), diagnostics))
        .collect();

    ParsedContent {
        deck,
        protocols,
        scenes,
        scene_texts,
        is_complete,
        looks,
        value_settings,
        words,
    }
}

/// Returns all role names of a deck, in order of first use by its scenes and then its protocols.
fn collect_role_names(scenes: &[ParsedScene], protocols: &Protocols) -> Vec<String> {
    let cast = scenes
        .iter()
        .flat_map(|scene| scene.cast.roles.iter().map(|(role, _)| role));
    let programs = protocols.values().flatten();
    let others = programs.flat_map(|program| program.roles.iter().map(|role| &role.name));

    let mut roles: Vec<String> = Vec::new();
    for role in cast.chain(others) {
        if !roles.contains(role) {
            roles.push(role.clone());
        }
    }
    roles
}

/// Returns the CSS of the deck's theme, or an empty string if there is no such theme.
fn theme_css<'f>(settings: Option<&Settings>, files: &'f TemplateFiles) -> &'f str {
    let name = settings.map_or(settings::DEFAULT_THEME, |settings| &settings.theme);
    let theme = files.get(&templates::theme_file_path(name));
    theme.map_or("", |theme| &theme.text)
}
