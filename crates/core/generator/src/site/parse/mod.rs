//! The second stage of a build: turns the texts of a deck into protocols, scenes and slides.
//!
//! The parsers themselves are in [`protocol`], [`scene::parse`] and [`deck`]. The files refer to
//! each other by name, so a [`DeckParser`] calls them in the order in which those names become
//! known. For page 15 of the Paxos deck, that order is:
//!
//! 1. `protocols/paxos.protocol` declares the role `proposer`.
//! 2. The scene `prepare` in `scenes.toml` plays the protocol `paxos` with one proposer.
//! 3. Now that all roles are known, each gets its look: a colour and a shape.
//! 4. The row in `slides.tsv` shows the scene `prepare`, and its caption has the word "proposer" in
//!    the colour of that role.
//!
//! Every step runs even if an earlier one has failed, so that one build reports the errors of all
//! files. But a typo in the protocol should not also give an "unknown scene" for each row. So after
//! an error in the first two steps, the later ones accept names that they do not know.
//!
//! The editor's preview repeats only the last step, with [`DeckParser::reparse_slides`]. A build
//! continues in `site::check`.

mod cover;
mod image_sizes;
mod protocols;
mod scene_texts;

use crate::page::templates;
use crate::page::templates::built_in::DEFAULT_VALUE_COLOURS;
use crate::site::parse::cover::{keep_cover_with_typed_title, with_roles_that_readers_click};
use crate::site::parse::protocols::{
    add_protocol_value_translations, parse_protocols, role_display_names,
};
use crate::site::parse::scene_texts::render_scene_texts;
use crate::site::read::DeckSources;
use crate::site::read::files::load_optional_file;
use deck::settings::RoleSettings;
use deck::slides::parse_slides;
use deck::slides::slide_scenes::SceneNames;
use deck::{Deck, settings};
use diagnostic::{Diagnostics, has_errors};
use draw::style::look::RoleLooks;
use markup::caption::{CaptionContext, CaptionRoles};
use markup::formula::macros::Macros;
use markup::image::ImageSet;
use markup::value_names::ValueNames;
use markup::value_names::ValueSetting;
use scene::homework::actor_names::check_slide_text;
use scene::parse::parse_scenes;
use scene::parse::setup::SceneEnvironment;
use scene::picture::wiring::find_described_systems;
use scene::play::Protocols;
use scene::texts::SceneTexts;
use scene::{ParsedScene, Scene};
use std::sync::Arc;
use words::Words;

/// Everything that the files of a deck say, before the model checker has run.
pub(super) struct ParsedContent {
    /// The settings and slides, if they could be parsed.
    pub deck: Option<Deck>,
    /// The protocols, by name.
    pub protocols: Protocols,
    /// The scenes that could be parsed.
    pub scenes: Vec<ParsedScene>,
    /// The author's texts in each of `scenes`, in the same order.
    pub scene_texts: Vec<SceneTexts>,
    /// Whether no error has left out a protocol, a scene or a role.
    pub is_complete: bool,
    /// The colour and shape of each role.
    pub looks: RoleLooks,
    /// What `deck.toml` says about how values are shown.
    pub value_settings: Vec<ValueSetting>,
    /// The built-in texts in the language of the pages.
    pub words: Arc<Words>,
    /// The images in all texts.
    pub images: ImageSet,
}

/// Parses a deck in one language. If `deck.toml` is invalid, it works with default settings, so
/// that the errors in the other files are still found.
pub(super) struct DeckParser<'a> {
    sources: DeckSources<'a>,
    value_settings: Vec<ValueSetting>,
    /// The translated display names from `value_settings`.
    value_names: ValueNames,
    /// The deck's own commands for formulas.
    macros: Macros,
    images: ImageSet,
    /// False once an error may have left out a protocol, a scene or a role.
    is_complete: bool,
}

impl<'a> DeckParser<'a> {
    /// Creates a parser for what the first stage has read.
    pub fn new(sources: DeckSources<'a>) -> Self {
        let (value_settings, macros) = match &sources.settings {
            Some(settings) => (settings.values.clone(), settings.macros.clone()),
            None => (Vec::new(), Macros::default()),
        };
        DeckParser {
            value_names: ValueNames::new(&value_settings, sources.translation),
            sources,
            value_settings,
            macros,
            images: ImageSet::default(),
            is_complete: true,
        }
    }

    /// Parses the whole deck, and returns as much of it as is valid.
    pub fn parse(mut self, diagnostics: &mut Diagnostics) -> ParsedContent {
        let n_earlier = diagnostics.len();
        let protocols = self.protocols(diagnostics);
        let scenes = self.scenes(&protocols, diagnostics);
        self.is_complete = !has_errors(&diagnostics[n_earlier..]);

        // Texts can colour the names of roles, so they are rendered only once all roles are known.
        let looks = self.role_looks(&scenes, &protocols, diagnostics);
        let roles = self.caption_roles(&looks);
        let captions = self.caption_context(&roles);
        let deck = self.slides(&Vec::from_iter(&scenes), &captions, diagnostics);
        let scene_texts = render_scene_texts(&scenes, &protocols, &captions, diagnostics);
        assert_eq!(scene_texts.len(), scenes.len(), "each scene has its texts");

        // Only the cover may hide a role that has to be clicked, and we did not know until now
        // which slides show each scene.
        let scenes = scenes
            .into_iter()
            .map(|scene| with_roles_that_readers_click(scene, deck.as_ref(), diagnostics))
            .collect();

        ParsedContent {
            deck,
            protocols,
            scenes,
            scene_texts,
            is_complete: self.is_complete,
            looks,
            value_settings: self.value_settings,
            words: self.sources.words,
            images: self.images,
        }
    }

    /// Parses only the slides, with the `scenes`, `looks` and `images` of an earlier build. That
    /// build must have had no errors, and only the table may have changed since.
    pub fn reparse_slides(
        mut self,
        scenes: &[Scene],
        looks: &RoleLooks,
        images: &ImageSet,
        diagnostics: &mut Diagnostics,
    ) -> Option<Deck> {
        self.images = images.clone();
        let scenes: Vec<&ParsedScene> = scenes.iter().map(|scene| &*scene.parsed).collect();
        let roles = self.caption_roles(looks);
        self.slides(&scenes, &self.caption_context(&roles), diagnostics)
    }

    /// Parses the protocols, and adds the translations of their values to the built-in texts.
    fn protocols(&mut self, diagnostics: &mut Diagnostics) -> Protocols {
        let content = &self.sources.inputs.content;
        let translation = self.sources.translation;
        let protocols = parse_protocols(content, translation, &self.value_names, diagnostics);

        let words = Arc::get_mut(&mut self.sources.words).expect("no scene shares the words yet");
        add_protocol_value_translations(words, &protocols);
        protocols
    }

    /// Parses `scenes.toml`, which is optional.
    fn scenes(&self, protocols: &Protocols, diagnostics: &mut Diagnostics) -> Vec<ParsedScene> {
        let sources = &self.sources;
        let environment = SceneEnvironment {
            role_settings: self.role_settings(),
            protocols,
            words: &sources.words,
            role_names: &role_display_names(self.role_settings(), protocols, sources.translation),
            value_names: &self.value_names,
            translation: sources.translation,
        };
        let source = load_optional_file(&sources.inputs.content, "scenes.toml", diagnostics);
        parse_scenes(&source, environment, diagnostics)
    }

    /// Chooses the colour and shape of each role, for all slides at once.
    fn role_looks(
        &self,
        scenes: &[ParsedScene],
        protocols: &Protocols,
        diagnostics: &mut Diagnostics,
    ) -> RoleLooks {
        let names = collect_role_names(scenes, protocols);
        let settings = self.role_settings();
        let service_casts: Vec<_> = find_described_systems(scenes)
            .into_iter()
            .map(|scene| &scene.cast)
            .collect();
        let looks = RoleLooks::assign_to_roles(&names, self.is_complete, settings, diagnostics);
        let casts: Vec<_> = scenes.iter().map(|scene| &scene.cast).collect();
        looks.warn_about_identical_looks(&casts, settings, diagnostics);
        let house_colour = (self.sources.settings.as_ref()).and_then(|deck| deck.colour.as_ref());
        looks
            .with_services(&service_casts, settings)
            .with_theme_colours(self.theme_css(), DEFAULT_VALUE_COLOURS)
            .with_house_colour(house_colour, self.theme_css(), diagnostics)
    }

    /// Turns the table into slides, which can show any of `scenes`. Returns `None` if there is no
    /// slide, or if the settings are invalid.
    fn slides(
        &self,
        scenes: &[&ParsedScene],
        captions: &CaptionContext<'_>,
        diagnostics: &mut Diagnostics,
    ) -> Option<Deck> {
        let table = self.sources.table.as_ref()?;
        let settings = self.sources.settings.as_ref();
        let names = SceneNames {
            slides: scenes
                .iter()
                .map(|scene| (scene.name.as_str(), scene.slides.as_slice()))
                .collect(),
            is_complete: self.is_complete,
            numbering: settings
                .map(|settings| settings.numbering.clone())
                .unwrap_or_default(),
        };
        if let Some(error) = image_sizes::find_size_error(table, &names, captions.files) {
            diagnostics.push(error);
            return None;
        }
        let slides = parse_slides(table, &names, captions, diagnostics);

        // Invalid settings only stop us here, after the errors in the rows have been reported.
        let mut deck = Deck::new(settings?.clone(), slides, captions, diagnostics)?;
        keep_cover_with_typed_title(&mut deck, scenes);
        check_homework_texts(&deck, scenes, diagnostics);

        // If the deck is built alone, links to other decks would be dead, so they become text.
        if self.sources.inputs.series.is_none() {
            deck.change_links_to_other_decks(&|_, _| None);
        }
        Some(deck)
    }

    /// Returns the roles and values that texts can refer to.
    fn caption_roles(&self, looks: &RoleLooks) -> CaptionRoles {
        looks.to_caption_roles(self.is_complete, self.value_names.clone())
    }

    /// Returns the context for rendering texts. Links to slides do not resolve in it, because only
    /// [`parse_slides`] knows the names of the pages.
    fn caption_context<'c>(&'c self, roles: &'c CaptionRoles) -> CaptionContext<'c> {
        CaptionContext {
            resolve_page: &|_| None,
            preserves_line_breaks: false,
            roles,
            language: &self.sources.language,
            macros: &self.macros,
            files: &self.sources.inputs.content.files,
            images: &self.images,
            translation: self.sources.translation,
            reveal: Default::default(),
        }
    }

    /// Returns what `deck.toml` says about roles.
    fn role_settings(&self) -> &[RoleSettings] {
        match &self.sources.settings {
            Some(settings) => &settings.roles,
            None => &[],
        }
    }

    /// Returns the CSS of the deck's theme, or an empty string if there is no such theme.
    fn theme_css(&self) -> &str {
        let name = match &self.sources.settings {
            Some(settings) => &settings.theme,
            None => settings::DEFAULT_THEME,
        };
        let path = templates::theme_file_path(name);
        let theme = self.sources.template_files.get(&path);
        theme.map_or("", |theme| &theme.text)
    }
}

/// Returns all role names of a deck, in order of first use by its scenes and then its protocols.
fn collect_role_names(scenes: &[ParsedScene], protocols: &Protocols) -> Vec<String> {
    let cast = scenes
        .iter()
        .flat_map(|scene| scene.cast.role_sizes().iter().map(|(role, _)| role));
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

/// Reports the texts of homework that would not follow a student's version.
fn check_homework_texts(deck: &Deck, scenes: &[&ParsedScene], diagnostics: &mut Diagnostics) {
    for scene in scenes {
        let Some(play) = scene.play().filter(|play| play.homework().is_some()) else {
            continue;
        };
        for slide in (deck.slides.iter()).filter(|it| it.scene.as_ref() == Some(&scene.name)) {
            for text in [
                slide.heading(),
                &slide.question,
                &slide.caption,
                &slide.more,
            ] {
                diagnostics.extend(check_slide_text(play, &text.text, &slide.span));
            }
        }
    }
}
