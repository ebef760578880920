//! Turns a slide and its scene into the HTML of the slide's page.

pub mod exercise;
pub mod fit;
pub mod homework;
pub mod link_preview;
pub mod listing;
pub mod long_caption;
pub(crate) mod order;
pub(crate) mod slide_keys;
pub(crate) mod text;

use crate::deck::Deck;
use crate::deck::code::highlight::{escape_html, html_to_plain_text};
use crate::deck::columns::SlideColumn;
use crate::deck::slides::Slide;
use crate::diagnostic::Diagnostics;
use crate::draw::diagram::space_time_diagram;
use crate::draw::layout::viewport::WIDE;
use crate::draw::number::format_two_decimals_max;
use crate::draw::stage::for_player::PictureData;
use crate::draw::stage::{self, SlidePicture};
use crate::draw::still;
use crate::draw::style::css;
use crate::draw::style::look::RoleLooks;
use crate::moment::describe;
use crate::moment::poster::find_poster;
use crate::moment::preview::{build_preview, opening_alt_text};
use crate::page::context::{
    AnswerContext, CastVariant, DareContext, DeckContext, EndingContext, ExitLink, HeadingContext,
    NumberContext, OtherLanguage, PageHead, PlayContext, PosterContext, PrintedScene, RedirectPage,
    SlideContext, SlidePageContext, TextDirection,
};
use crate::page::course::series::{
    SITE_SEARCH_PAGE, Series, SiteDeck, encode_path_segment, url_from_translation,
};
use crate::page::csp::{
    self, FinishedPage, POLICY_PLACEHOLDER, insert_csp, insert_csp_allowing_frames,
};
use crate::page::player::{parts, wire};
use crate::page::slide::exercise::ExerciseContext;
use crate::page::slide::fit::UNIT_PX;
use crate::page::slide::long_caption::{LongCaption, SHORT_WORDS_MAX};
use crate::page::slide::text::{TextStyles, caption_and_standalone_images};
use crate::page::templates::Templates;
use crate::page::{
    MEDIA_PORTRAIT, MEDIA_SHORT, MEDIA_SIDE_PANEL, MEDIA_SQUARE, MEDIA_WIDE, MEDIA_ZOOMED, embed,
};
use crate::protocol::format;
use crate::protocol::program::{Claim, LabelId};
use crate::rules::algorithm::AlgorithmFigure;
use crate::rules::view;
use crate::scene::Scene;
use crate::scene::play::Play;
use crate::scene::run::{DareSolution, Run, link};
use crate::simulation::claims;
use crate::story::Story;
use crate::words::Words;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::mem::take;
use std::sync::{Mutex, OnceLock, PoisonError};
use tera::Value;

/// Renders the pages of one deck.
pub struct PageRenderer<'a> {
    pub(super) deck: &'a Deck,
    pub(super) looks: &'a RoleLooks,
    pub(crate) deck_context: DeckContext,
    /// `deck_context`, serialized once for all pages.
    pub(super) deck_value: Value,
    pub(super) templates: &'a Templates,
    pub(super) series: Option<&'a Series>,
    /// The URL and the title of the next deck of the series.
    next_deck: Option<(String, String)>,
    /// The key of each slide for a reader's progress.
    pub(super) slide_keys: Vec<String>,
    /// The print version of each slide's scene, drawn on first use.
    pub(super) print_cache: Vec<OnceLock<PrintedScene>>,
    /// What long captions take from each picture, measured on first use.
    caption_heights: OnceLock<Vec<i32>>,
    /// The CSS of the slides so far. Many slides have the same.
    css_cache: Mutex<BTreeMap<SlideStyle, Value>>,
    scene_mode: wire::SceneMode,
}

/// The parts of a slide's CSS that vary within a deck.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct SlideStyle {
    /// The names of the style sheets that it needs.
    stylesheets: Vec<&'static str>,
    /// The generated rules for its texts.
    text_css: String,
    /// The generated rules for its picture.
    picture_css: String,
}

impl<'a> PageRenderer<'a> {
    /// Creates a renderer for `deck`. `series` is its position if it is one of several decks, and
    /// `languages` are its translations.
    pub fn new(
        deck: &'a Deck,
        looks: &'a RoleLooks,
        templates: &'a Templates,
        series: Option<&'a Series>,
        languages: Vec<OtherLanguage>,
    ) -> PageRenderer<'a> {
        let settings = &deck.settings;
        // A deck's own templates and scripts may read these lists, so they get the long form.
        let encoding = if templates.has_custom_code {
            order::ListEncoding::Long
        } else {
            order::ListEncoding::Short
        };
        let context = DeckContext {
            title: settings.title.clone(),
            description: settings.description.clone(),
            author: settings.author.clone(),
            language: settings.language.clone(),
            direction: TextDirection::for_language(&settings.language),
            states: order::encode_slide_states_as_ranges(&deck.slides, encoding),
            pages: order::encode_page_names(&deck.slides, encoding),
            last: deck.slides.last().map_or(0, |slide| slide.number),
            footer: deck.footer.html.clone(),
            logo: !deck.logo.is_empty(),
            keeps_captions: !settings.has_stories,
            above: series.is_some(),
            front: series.map_or(String::new(), |_| "../index.html".to_string()),
            reports_blocked_code: !templates.has_custom_code,
            read: unused_page_name(deck, "read"),
            search: match series {
                Some(_) => format!("../{SITE_SEARCH_PAGE}"),
                None => unused_page_name(deck, "search"),
            },
            first: deck.slides.first().map_or(0, |slide| slide.number),
            studio: series
                .filter(|_| settings.is_editable)
                .map(|series| series.studio.clone())
                .unwrap_or_default(),
            languages,
        };
        PageRenderer {
            deck,
            looks,
            deck_value: Value::from_serializable(&context),
            deck_context: context,
            templates,
            series,
            next_deck: (series.and_then(|it| it.next.as_ref())).map(|(folder, title)| {
                let url = format!("../{}/index.html", encode_path_segment(folder));
                (url, title.clone())
            }),
            slide_keys: slide_keys::list_slide_keys(&deck.slides),
            print_cache: deck.slides.iter().map(|_| OnceLock::new()).collect(),
            caption_heights: OnceLock::new(),
            css_cache: Mutex::default(),
            scene_mode: wire::SceneMode::Playing,
        }
    }

    /// Links a translation to the front page and to the next deck of `series`.
    pub fn with_links_from_translation(mut self, series: &Series, decks: &[SiteDeck]) -> Self {
        let language = &self.deck.settings.language;
        self.next_deck = series.next.as_ref().map(|(folder, title)| {
            let url = url_from_translation(decks, language, folder, "index.html");
            (url, title.clone())
        });
        self.deck_context.front = "../../index.html".to_string();
        self.deck_value = Value::from_serializable(&self.deck_context);
        self
    }

    /// Sets how the scenes of slides are played.
    pub fn with_scene_mode(self, scene_mode: wire::SceneMode) -> PageRenderer<'a> {
        PageRenderer { scene_mode, ..self }
    }

    /// Renders the page of the slide at `index`.
    pub fn render_slide(
        &self,
        index: usize,
        scenes: &[Option<&Scene>],
        diagnostics: &mut Diagnostics,
    ) -> Option<FinishedPage> {
        let mut style_hashes = Vec::new();
        let context = self.build_slide_page_context(index, scenes, &mut style_hashes);
        let mut page = self.templates.render("page.html", &context, diagnostics)?;
        page.resources.styles.append(&mut style_hashes);

        // In full screen, a page shows the next slides in a frame.
        Some(insert_csp_allowing_frames(page, &[]))
    }

    /// Renders the page under the name that an earlier version gave to a slide. It redirects to the
    /// current page, and keeps the query and the fragment, which describe the run.
    pub fn render_redirect_to_slide(
        &self,
        slide: &Slide,
        diagnostics: &mut Diagnostics,
    ) -> Option<FinishedPage> {
        let head = self.build_page_head(self.window_title(slide), "".into(), "".into());
        let context = RedirectPage::new(head, &slide.page);
        let page = self.templates.render("moved.html", &context, diagnostics)?;
        Some(insert_csp(page))
    }

    /// Builds the template variables for the slide at `index`. If its pictures contain `<style>`
    /// elements, their hashes are added to `style_hashes`.
    fn build_slide_page_context(
        &self,
        index: usize,
        scenes: &[Option<&Scene>],
        style_hashes: &mut Vec<String>,
    ) -> SlidePageContext<'_> {
        let slides = &self.deck.slides;
        let (slide, scene) = (&slides[index], scenes[index]);
        let scripts = &self.templates.scripts;
        let (caption, images) = caption_and_standalone_images(slide, scene);
        let is_cover = self.is_cover(index);

        let [previous, following] = link_to_neighbours(index, slides, scenes);
        let is_last = index + 1 == slides.len();
        let next_deck = self.next_deck_link().filter(|_| is_last);

        let caption_height = self.caption_height(index, scenes);
        let mut pictures = BTreeMap::new();
        let casts = scene.map_or(Vec::new(), |scene| {
            self.draw_cast_variants(scene, caption_height, style_hashes, &mut pictures)
        });
        let mut exercise = scene.and_then(|it| self.build_exercise_context(it, style_hashes));
        let (exercise_picture, exercise_described) = take_first_picture(&mut exercise).unzip();
        let figure = AlgorithmFigure::on_slide(slide, scene);
        let mut picture = (scene.filter(|_| exercise.is_none() && figure.is_none()))
            .map(|scene| stage::draw_slide_picture(scene, self.looks, caption_height));
        let mut picture_css = picture.as_ref().map(|picture| {
            responsive_layout_css(picture, is_cover, scene.is_some_and(|it| it.run.is_some()))
        });
        if let Some(picture) = picture.as_mut().filter(|_| !casts.is_empty()) {
            // The player may swap the picture for that of another cast, so its CSS must go with it.
            let style = picture_css.take().unwrap_or_default();
            picture.svg = embed_style_in_svg(&picture.svg, &style, style_hashes);
        }
        let sizes = fitting_font_size_css(self.heading_text(slide), slide, scene, caption_height);
        let style = self.slide_css(index, scenes, sizes, picture_css.unwrap_or_default());

        let play = scene.and_then(Scene::play);
        let data = picture.as_mut().and_then(|it| it.data.take());
        pictures.extend(play.map(wire::name_cast).zip(data));
        let wire = (scene.filter(|_| exercise.is_none()))
            .and_then(|it| self.serialize_scene(it, &pictures));
        let script = self.select_script(index, scene, wire.as_ref(), exercise.is_some());
        let run = scene.and_then(|it| Some((it, it.run.as_ref()?)));
        let answers = build_answer_contexts(slide, scene);
        let play = (run.zip(wire.as_ref()))
            .map(|(run, wire)| build_play_context(run, answers, casts, self.looks, wire));

        SlidePageContext {
            head: PageHead {
                is_index: index == 0,
                preview: self.build_link_preview(slide),
                ..self.build_page_head(self.window_title(slide), style, scripts.get("first"))
            },
            script,
            slide: SlideContext {
                state: slide.number,
                page: &slide.page,
                headings: self.build_heading_context(index, scene),
                score: is_last && has_guesses(slides, scenes),
                summary: is_last && !is_cover && !slide.more.html.is_empty(),
                pages: self.shows_progress(index).then(|| self.list_pages()),
                keys: (self.shows_progress(index)).then(|| self.slide_keys.join(" ")),
                key: &self.slide_keys[index],
                cover: is_cover,
                poster: scene.and_then(|it| self.build_poster_context(it, is_cover)),
                caption,
                points: count_text_steps(slide, scene),
                length: word_count_class(&slide.caption.text),
                plain: scene.is_none() && !is_cover,
                opens: self.is_opening(index, scene),
                text_cover: self.is_text_cover(index, scene),
                filled: text::find_backdrop(slide, scene).is_some(),
                beside: false,
                columns: column_html_for_templates(slide),
                prev: previous,
                next: following.or_else(|| next_deck.as_ref().map(|link| link.page.clone())),
                first: index == 0,
                onward: next_deck.or_else(|| self.front_page_link().filter(|_| is_last)),
                reset: slide.navigation.reset,
                hint: self.shows_legend(index, scenes),
                stage: (exercise_picture.or(picture.map(|it| it.svg)).or(images))
                    .or(figure.map(|it| it.render_in_steps(self.looks))),
                described: (exercise_described.or_else(|| scene.map(opening_alt_text)))
                    .unwrap_or_default(),
                exercise: exercise.map(Box::new),
                play,
            },
            sheet: scene.map(|scene| self.build_minified_print_sheet(index, scene)),
        }
    }

    /// Returns the height that long captions take from the picture of a slide.
    fn caption_height(&self, index: usize, scenes: &[Option<&Scene>]) -> i32 {
        let share = || long_caption::share_extra_heights(&self.deck.slides, scenes);
        self.caption_heights.get_or_init(share)[index]
    }

    /// Returns the data for the player, if the scene plays. `pictures` has those of each cast.
    fn serialize_scene(
        &self,
        scene: &Scene,
        pictures: &BTreeMap<String, PictureData>,
    ) -> Option<serde_json::Value> {
        let mut wire = wire::serialize_scene_for_player(scene, self.scene_mode)?;
        wire["pictures"] = serde_json::json!(pictures);
        let custom = [parts::custom_player_name(scene, &wire), "player"];
        if custom.iter().any(|it| self.templates.scripts.is_custom(it)) {
            wire::add_fields_for_earlier_players(scene, &mut wire);
        }
        if self.scene_mode == wire::SceneMode::Playing
            && let Some(homework) = homework::serialize_homework(scene.play()?)
        {
            wire["homework"] = homework;
        }
        Some(wire)
    }

    /// Whether the slide at `index` says how far the reader has come: the first and the last do.
    fn shows_progress(&self, index: usize) -> bool {
        self.is_cover(index) || index + 1 == self.deck.slides.len()
    }

    /// Returns the file names of all slides, separated by spaces.
    pub(super) fn list_pages(&self) -> String {
        let pages: Vec<&str> = self.deck.slides.iter().map(|it| &*it.page).collect();
        pages.join(" ")
    }

    fn build_poster_context(&self, scene: &Scene, is_cover: bool) -> Option<PosterContext> {
        if !is_cover {
            let (play, number) = scene.play().zip(scene.picture.options.preview)?;
            return Some(PosterContext {
                time_ms: *play.story.schedule.beat_ends_ms.get(number - 1)?,
                picture: still::draw_print_picture(
                    scene,
                    build_preview(scene).as_ref(),
                    self.looks,
                ),
            });
        }
        find_poster(scene).map(|it| PosterContext {
            time_ms: it.time_ms,
            picture: still::draw_poster(&it.frame, self.looks),
        })
    }

    /// Returns the smallest script that can show a slide. `wire` is the data for the player.
    fn select_script(
        &self,
        index: usize,
        scene: Option<&Scene>,
        wire: Option<&serde_json::Value>,
        is_exercise: bool,
    ) -> Value {
        let (slide, is_cover) = (&self.deck.slides[index], self.is_cover(index));
        let scripts = &self.templates.scripts;
        let diagram = scene.and_then(|scene| Some(scene.picture.diagram.as_ref()?.name()));
        let mut names = Vec::from_iter(diagram);
        if let Some((scene, wire)) = scene.zip(wire)
            && let Some(play) = scene.play()
        {
            let custom = [parts::custom_player_name(scene, wire), "player"];
            match custom.into_iter().find(|name| scripts.is_custom(name)) {
                Some(name) => names.push(name),
                None => names.extend(parts::select_bundles(slide, scene, play, wire, is_cover)),
            }
        } else if is_exercise {
            names.push("exercise");
        } else if text::has_only_text(slide) && scene.is_none_or(|it| it.parsed.algorithm.is_none())
        {
            names.push(self.script_for_text());
        } else {
            names.push("reader");
        }
        names.extend(self.shows_progress(index).then_some("progress"));
        scripts.join(names)
    }

    /// Draws the variants of an exercise. Returns `None` if the scene has none, or none yet.
    fn build_exercise_context(
        &self,
        scene: &Scene,
        style_hashes: &mut Vec<String>,
    ) -> Option<ExerciseContext> {
        let exercise = scene
            .parsed
            .exercise
            .as_ref()
            .filter(|_| !scene.exercise_variants().is_empty())?;
        let pictures = scene.exercise_variants().iter();
        let pictures = pictures.map(|it| Some((it, scene.scene_of_variant(it)?)));
        let pictures: Vec<_> = pictures.collect::<Option<_>>()?;
        let mut data = Vec::new();
        let variants = pictures.iter().map(|(variant, shown)| {
            let mut picture = stage::draw_slide_picture(shown, self.looks, 0);
            data.push(picture.data.take().filter(|_| !variant.runs.is_empty()));
            let style = responsive_layout_css(&picture, false, true);
            let svg = embed_style_in_svg(&picture.svg, &style, style_hashes);
            exercise::build_variant_context(scene, variant, shown, svg)
        });
        let variants = variants.collect();
        // Most variants have the same layout.
        style_hashes.sort();
        style_hashes.dedup();
        Some(ExerciseContext {
            variants,
            choices: exercise::list_choices(exercise, scene.run.as_ref()?),
            scene: embed::to_script_safe_json(&exercise::serialize_exercise(
                scene, &pictures, &data,
            )),
        })
    }

    /// Draws the scene with each other cast that readers may choose.
    fn draw_cast_variants(
        &self,
        scene: &Scene,
        caption_height: i32,
        style_hashes: &mut Vec<String>,
        pictures: &mut BTreeMap<String, PictureData>,
    ) -> Vec<CastVariant> {
        let drawn = scene
            .parsed
            .variant_indices_with_new_cast()
            .into_iter()
            .filter_map(|index| {
                let variant = &scene.number_variants[index];
                let cast = wire::name_cast(variant.play()?);
                let mut picture = stage::draw_slide_picture(variant, self.looks, caption_height);
                pictures.insert(cast.clone(), picture.data.take()?);
                Some(CastVariant {
                    cast,
                    picture: embed_style_in_svg(
                        &picture.svg,
                        &responsive_layout_css(&picture, false, true),
                        style_hashes,
                    ),
                    described: describe::picture_alt_text(&variant.picture),
                })
            });
        drawn.collect()
    }

    /// Returns the CSS of a slide: the style sheets that it needs, and the generated rules for its
    /// texts and its picture.
    fn slide_css(
        &self,
        index: usize,
        scenes: &[Option<&Scene>],
        mut text_css: String,
        picture_css: String,
    ) -> Value {
        let (slide, scene) = (&self.deck.slides[index], scenes[index]);
        let is_cover = self.is_cover(index);
        let is_drawn = scene.is_some();
        let plays = scene.is_some_and(|scene| scene.run.is_some());

        let diagram = scene.and_then(|scene| Some(scene.picture.diagram.as_ref()?.name()));

        let [rich_text, blocks, mermaid] = TextStyles::of_slide(slide, scene).names();

        let beside_answers = scene.and_then(|it| fit_beside_answers(slide, it));
        if let Some(fit::BesideAnswers { is_low }) = beside_answers {
            // Copies of an earlier `answers.css` read the size of the text, too.
            text_css += &format!(".said{{--fits-beside:1.75;--is-low:{}}}", u8::from(is_low));
        }

        // The sheets are concatenated in this order, so later ones win ties in the cascade.
        let parts: Vec<&str> = [
            ("logo", !self.deck.logo.is_empty()),
            ("slide", true),
            ("cover", is_cover),
            ("explore", plays || !slide.more.html.is_empty()),
            ("footer", !self.deck.footer.html.is_empty()),
            ("pictured", is_drawn || is_cover),
            ("parts", scene.is_some_and(parts::has_extra_controls)),
            ("playing", plays),
            ("answers", beside_answers.is_some()),
            ("plain", !is_drawn),
            (rich_text, true),
            (blocks, true),
            (mermaid, true),
            ("backdrop", text::find_backdrop(slide, scene).is_some()),
            ("stage", is_drawn),
            (
                "history",
                scene.is_some_and(|scene| scene.picture.sequence_diagram.is_some()),
            ),
            ("player", plays),
            ("values", is_drawn),
            ("shapes", is_drawn),
            ("emphasis", is_drawn),
            ("tokens", is_drawn),
            (
                "earlier-players",
                is_drawn && self.templates.has_custom_code,
            ),
            ("cards", is_drawn),
            (
                "neighbours",
                !self.is_cover(index)
                    && scene.is_some_and(|scene| scene.picture.neighbours.is_some()),
            ),
            ("queue", scene.is_some_and(parts::has_queues)),
            (diagram.unwrap_or_default(), diagram.is_some()),
            (
                "exercise",
                scene.is_some_and(|it| it.parsed.exercise.is_some()),
            ),
            ("homework", scene.is_some_and(is_homework)),
            ("progress", self.shows_progress(index)),
            ("embed", is_drawn),
            ("narration", plays),
            ("rule", plays),
            ("algorithm", scene.is_some_and(has_algorithm)),
            ("hint", self.shows_legend(index, scenes)),
            ("paper", is_drawn),
            ("cover-sheet", is_drawn && is_cover),
        ]
        .into_iter()
        .filter(|(_, is_used)| *is_used)
        .map(|(name, _)| name)
        .collect();

        if slide.opacity < 1.0 {
            let opacity = format_two_decimals_max(slide.opacity);
            text_css.insert_str(0, &format!("[role=status]{{opacity:{opacity}}}"));
        }
        self.cached_css(SlideStyle {
            stylesheets: parts,
            text_css,
            picture_css,
        })
    }

    /// Concatenates the CSS for `style` once, so that all slides with this style share one string.
    fn cached_css(&self, style: SlideStyle) -> Value {
        let mut cache = self
            .css_cache
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        let text = cache.entry(style).or_insert_with_key(|style| {
            let parts = self.templates.styles.concat_with_common(&style.stylesheets);
            Value::safe_string(&(parts + &style.text_css + &self.deck.logo + &style.picture_css))
        });
        text.clone()
    }

    /// Returns the name of the script for a page with only text. A deck's own templates may add
    /// anything to it.
    pub(super) fn script_for_text(&self) -> &'static str {
        if self.templates.has_custom_code {
            "reader"
        } else {
            "text"
        }
    }

    pub(super) fn is_cover(&self, index: usize) -> bool {
        index == 0 && self.deck.slides[index].title.text.is_empty()
    }

    /// Whether a slide opens the deck or a part of it with a title of its own, and little else.
    pub(super) fn is_opening(&self, index: usize, scene: Option<&Scene>) -> bool {
        let slide = &self.deck.slides[index];
        scene.is_none()
            && !self.is_cover(index)
            && slide.caption.images.figures.is_empty()
            && !self.build_heading_context(index, scene).untitled
            && text::is_section_opener(index, slide)
    }

    /// Whether a slide opens the deck with nothing but words, under the deck's title or its own.
    pub(super) fn is_text_cover(&self, index: usize, scene: Option<&Scene>) -> bool {
        let slide = &self.deck.slides[index];
        index == 0
            && scene.is_none()
            && (self.is_cover(index) || self.is_opening(index, scene))
            && caption_and_standalone_images(slide, scene).1.is_none()
    }

    /// Whether a slide shows the legend for its picture: the first one that plays does, not
    /// counting the cover.
    fn shows_legend(&self, index: usize, scenes: &[Option<&Scene>]) -> bool {
        let plays = |index: usize| {
            let scene = scenes[index].filter(|it| it.parsed.exercise.is_none());
            !self.is_cover(index) && scene.is_some_and(|scene| scene.run.is_some())
        };
        plays(index) && !(0..index).any(plays)
    }

    /// Returns the link to the start of the next deck, if there is one.
    pub(super) fn next_deck_link(&self) -> Option<ExitLink> {
        let (url, title) = self.next_deck.as_ref()?;
        let words = &self.templates.words;
        Some(ExitLink {
            page: url.clone(),
            words: words.format_text("next_lesson", &[("title", title)]),
        })
    }

    /// Returns the link to the front page, if there is one.
    fn front_page_link(&self) -> Option<ExitLink> {
        let words = self.templates.words.text("all_lessons").to_string();
        let page = self.deck_context.front.clone();
        (!page.is_empty()).then_some(ExitLink { page, words })
    }

    pub(super) fn build_page_head(
        &self,
        title: String,
        style: Value,
        early_script: Value,
    ) -> PageHead<'_> {
        PageHead {
            deck: &self.deck_value,
            title,
            policy: POLICY_PLACEHOLDER,
            style,
            first: early_script,
            is_index: false,
            preview: None,
        }
    }

    /// Returns the heading of a slide as plain text, or the deck's title if it has none.
    pub(super) fn heading_text<'s>(&'s self, slide: &'s Slide) -> &'s str {
        if slide.heading_text().is_empty() {
            &self.deck_context.title
        } else {
            slide.heading_text()
        }
    }

    /// Like [`PageRenderer::heading_text`], as HTML.
    fn heading_html<'s>(&'s self, slide: &'s Slide) -> Cow<'s, str> {
        match slide.heading_text() {
            "" => escape_html(&self.deck_context.title).into(),
            _ => slide.heading().html.as_str().into(),
        }
    }

    pub(super) fn build_heading_context(
        &self,
        index: usize,
        scene: Option<&Scene>,
    ) -> HeadingContext<'_> {
        let slide = &self.deck.slides[index];
        let has_no_title = slide.heading_text().is_empty() && slide.question.text.is_empty();
        let is_page = text::find_backdrop(slide, scene).is_some_and(|it| it.overlay.is_some());
        // With a headline, the title names the section. Without one, the title is the heading, and
        // the empty headline stands for no section.
        let is_section = !slide.headline.text.is_empty();
        let section = if is_section {
            &slide.title
        } else {
            &slide.headline
        };
        HeadingContext {
            section: &section.text,
            section_html: &section.html,
            heading: self.heading_text(slide),
            untitled: has_no_title && !self.is_cover(index) || is_page,
            heading_html: self.heading_html(slide),
            question: &slide.question.text,
            question_html: &slide.question.html,
        }
    }

    pub(super) fn window_title(&self, slide: &Slide) -> String {
        // The title of a window must not give the answer away.
        let question = slide.question.text.as_str();
        let name = if question.is_empty() {
            slide.heading_text()
        } else {
            question
        };

        match name {
            "" => self.deck_context.title.clone(),
            title => {
                format!(
                    "{title} · {} / {} · {}",
                    slide.number, self.deck_context.last, self.deck_context.title
                )
            }
        }
    }
}

/// Returns the file name of a generated page. Slides had names before these pages did, so a slide
/// keeps its own.
fn unused_page_name(deck: &Deck, name: &str) -> String {
    let names = (1..).map(|number| match number {
        1 => format!("{name}.html"),
        _ => format!("{name}-{number}.html"),
    });
    let mut unused = names.filter(|name| deck.slides.iter().all(|it| it.page != *name));
    unused.next().expect("there are more names than slides")
}

/// Takes the picture of the first variant, which is that of the slide, with its description.
fn take_first_picture(exercise: &mut Option<ExerciseContext>) -> Option<(String, String)> {
    let first = exercise.as_mut()?.variants.first_mut()?;
    Some((take(&mut first.picture), first.described.clone()))
}

/// Returns the HTML of the columns that templates get under their own name.
fn column_html_for_templates(slide: &Slide) -> BTreeMap<&'static str, &str> {
    let texts = slide.texts_where(SlideColumn::is_text_passed_to_template);
    texts
        .map(|(column, text)| (column.name(), text.html.as_str()))
        .collect()
}

/// Returns the HTML of the controls of a scene, by the name of their key.
fn control_html_by_key(run: &Run) -> BTreeMap<&'static str, Vec<String>> {
    let keys = run.play.controls.texts_by_key().into_iter();
    keys.map(|(key, texts)| {
        (
            key.name(),
            texts
                .iter()
                .map(|it| run.texts.html_of(it).to_string())
                .collect(),
        )
    })
    .collect()
}

/// Counts the steps within a slide: the beats of its story, or those of its text.
pub(super) fn count_steps(slide: &Slide, scene: Option<&Scene>) -> usize {
    let play = scene.and_then(Scene::play);
    play.map_or_else(
        || count_text_steps(slide, scene),
        |play| play.story.beats.len(),
    )
}

/// Returns the URLs of the slides before and after one, as far as it allows going there.
fn link_to_neighbours(
    index: usize,
    slides: &[Slide],
    scenes: &[Option<&Scene>],
) -> [Option<String>; 2] {
    let navigation = &slides[index].navigation;
    let previous = index.checked_sub(1).filter(|_| navigation.back);
    let following = slides.get(index + 1).filter(|_| navigation.next);
    [
        previous.map(|previous| last_step_url(&slides[previous], scenes[previous])),
        following.map(|following| following.page.clone()),
    ]
}

/// Returns the URL of a slide at its last step, which is where going back leads.
fn last_step_url(slide: &Slide, scene: Option<&Scene>) -> String {
    match count_steps(slide, scene) {
        0 => slide.page.clone(),
        beats => format!("{}#beat={beats}", slide.page),
    }
}

/// Counts the steps in which the text of a slide appears. Beside a picture that plays, all of it is
/// visible at once.
pub fn count_text_steps(slide: &Slide, scene: Option<&Scene>) -> usize {
    let plays = scene.is_some_and(|scene| scene.run.is_some());
    let figure = AlgorithmFigure::on_slide(slide, scene);
    let n_steps = (slide.caption.n_steps).max(figure.map_or(0, |it| it.count_later_steps()));
    if plays { 0 } else { n_steps }
}

fn is_homework(scene: &Scene) -> bool {
    scene.play().is_some_and(|it| it.homework.is_some())
}

/// Whether a scene shows the figure of an algorithm, or offers one.
fn has_algorithm(scene: &Scene) -> bool {
    scene.parsed.algorithm.is_some() || scene.run.iter().any(|it| it.algorithm.is_some())
}

/// Returns the CSS rules that set `--fits`: the largest font sizes at which the headline and the
/// sentences below a picture fit, in multiples of `--unit`.
fn fitting_font_size_css(
    heading: &str,
    slide: &Slide,
    scene: Option<&Scene>,
    caption_height: i32,
) -> String {
    let units = |size: i32| format_two_decimals_max(f64::from(size) / f64::from(UNIT_PX));
    // A question has the place of the headline until it is answered.
    let sizes = [heading, &slide.question.text].map(fit::largest_fitting_headline_size);
    let headline = units(sizes[0].min(sizes[1]));
    let Some(scene) = scene else {
        return format!("h1{{--fits:{headline}}}");
    };

    let sentences = scene.run.iter().flat_map(|it| it.texts.sentences.values());
    let sentences = sentences.map(|it| it.tree.0.as_slice());
    // A longer caption gets its size from its length class, so it must not shrink the sentences.
    let is_short = word_count_class(&slide.caption.text) == 1;
    let short = is_short.then(|| text::visible_blocks(slide)).into_iter();
    let size = units(fit::largest_fitting_sentence_size(short.chain(sentences)));
    let mut css = format!("h1{{--fits:{headline}}}[role=status],#told{{--fits:{size}}}");
    if caption_height > 0 {
        let band = units(long_caption::USUAL_BAND_HEIGHT + caption_height);
        css += &format!(".under{{--shared-height:{band}}}");
    }
    if scene.picture.neighbours.is_some() {
        // Its place must not depend on the texts around it; see `neighbours.css`.
        let for_controls = scene.picture.count_control_rows() * WIDE.control_row_height;
        let height = units(WIDE.height - for_controls - caption_height);
        css += &format!("main{{--picture-height:{height}}}");
    }
    if let Some(long) = LongCaption::measure(&slide.caption, scene) {
        css += &format!(".under{{--long-size:calc({}/{UNIT_PX})}}", long.font_size);
    }
    let variants = scene.exercise_variants().iter();
    let sizes = variants.map(|it| fit::largest_fitting_headline_size(&html_to_plain_text(&it.ask)));
    if let Some(size) = sizes.min() {
        css += &format!(".question{{--fits:{}}}", units(size));
    }
    let answers = scene.answers_on(slide);
    if !answers.is_empty() {
        let texts = answers.iter().map(|it| html_to_plain_text(&it.html));
        let size = units(fit::largest_fitting_answer_size(&texts.collect::<Vec<_>>()));
        css += &format!(".guess{{--answers-fit:{size}}}");
    }
    css
}

/// Returns how the text of a slide fits beside its answers, if they have room there. They are seen
/// with the caption, with the sentence that asks, and with the last one.
fn fit_beside_answers(slide: &Slide, scene: &Scene) -> Option<fit::BesideAnswers> {
    let Run {
        play,
        findings,
        texts,
        ..
    } = scene.run.as_ref()?;
    let is_place_taken = play.displayed_judge_claims().next().is_some()
        || findings.dare.is_some()
        || word_count_class(&slide.caption.text) > 2
        || !play.numbers.is_empty()
        || !play.controls.buttons.is_empty();
    if is_place_taken {
        return None;
    }
    let beats = &play.story.beats;
    let asking = scene.picture.options.ask.and_then(|it| beats.get(it - 1));
    let sentences = asking.into_iter().chain(beats.last());
    let sentences = sentences.filter_map(|it| Some(texts.sentence_of(it)?.tree.0.as_slice()));
    let texts: Vec<_> = sentences.chain([text::visible_blocks(slide)]).collect();
    let answers = scene.answers_on(slide).iter();
    let answers: Vec<String> = answers.map(|it| html_to_plain_text(&it.html)).collect();
    fit::fit_beside_answers(&texts, &answers)
}

/// Inserts a `<style>` as the first child of `svg`, and adds its hash to `style_hashes`.
fn embed_style_in_svg(svg: &str, style: &str, style_hashes: &mut Vec<String>) -> String {
    style_hashes.push(csp::csp_hash(style));
    // The first `>` ends the opening `<svg>` tag.
    svg.replacen('>', &format!("><style>{style}</style>"), 1)
}

/// Returns the media queries that choose among a picture's layouts by the shape of the window. Each
/// layout is used only from the width at which its text is legible. A cover or an open panel leaves
/// less space.
fn responsive_layout_css(picture: &SlidePicture, is_cover: bool, plays: bool) -> String {
    let SlidePicture {
        wide, beside, tall, ..
    } = picture;
    let rules = |name: &str, layout_css: &str| {
        format!(
            ".stage .wide,.stage .beside,.stage .tall{{display:none}}\
             .stage .{name}{{display:inline}}{layout_css}"
        )
    };

    // The picture gets the width of the window without its margins, which is about 25/27 of it. A
    // cover never has room for the wide layout.
    let wide_breakpoint = if is_cover {
        i32::MAX
    } else {
        wide.width_min * 27 / 25
    };

    // In a short window, `pictured.css` gives the picture up to 72 % of the width, from 33rem (528
    // pixels) on. Text may shrink to 90 % there, so that more of the picture is visible.
    let short_breakpoint = (beside.width_min * 90 / 72).max(528);

    let narrower = if is_cover {
        format!("@media {MEDIA_WIDE}{{{}}}", rules("beside", &beside.style))
    } else {
        // A slide that plays always has the panel. With `:has`, Chromium would restyle all of the
        // page whenever a message comes or goes.
        let has_panel = if plays { "" } else { ":has(#explore)" };
        let parent = format!(
            ":is([data-tab]:not([data-tab=closed],[data-embed]) main{has_panel},\
             main.ruled:not(.cropped))"
        );
        let in_panel = css::limit_to_descendants(&rules("beside", &beside.style), &parent);
        let parent = ":root:not([data-embed],[data-talk]) main";
        let zoomed = css::limit_to_descendants(&rules("beside", &beside.style), parent);
        format!("@media {MEDIA_SIDE_PANEL}{{{in_panel}}}@media {MEDIA_ZOOMED}{{{zoomed}}}")
    };

    // Print always uses the wide layout, so the others are under `@media screen`. A bare picture
    // lies over one on the page to read, and needs the same layout.
    format!(
        "{}@media screen{{@media {MEDIA_PORTRAIT}{{{}}}\
         @media {MEDIA_SQUARE} and (max-aspect-ratio: 29/20), \
         {MEDIA_WIDE} and (max-width: {wide_breakpoint}px), \
         {MEDIA_SHORT} and (min-width: {short_breakpoint}px){{{}}}\
         {narrower}{}}}",
        wide.style,
        rules("tall", &tall.style),
        rules("beside", &beside.style),
        css::limit_to_descendants(&rules("beside", &beside.style), "[data-bare=wide] main")
    )
}

/// Returns the length class of a text, from 1 to 4, which determines its font size.
pub fn word_count_class(text: &str) -> usize {
    let words = text.split_whitespace().count();
    1 + [25, SHORT_WORDS_MAX, 70]
        .iter()
        .filter(|limit| words > **limit)
        .count()
}

fn build_play_context(
    (scene, run): (&Scene, &Run),
    answers: Vec<AnswerContext>,
    casts: Vec<CastVariant>,
    looks: &RoleLooks,
    wire: &serde_json::Value,
) -> PlayContext {
    let play = &run.play;
    let story = describe::describe_story_events(play);
    let judged = play
        .displayed_judge_claims()
        .map(|(claim, yes, no)| initial_verdict_text(play, claim, yes, no).to_string());

    let label = |label: &String| play.full_program.find_label(label);
    let disabled: Vec<LabelId> = play
        .full_program
        .labels
        .iter()
        .filter(|label| play.omits_labelled_lines(label))
        .filter_map(label)
        .collect();
    let switches: Vec<LabelId> = play.switchable_labels().filter_map(label).collect();
    let (listing, rules) = if play.is_scripted() {
        Default::default()
    } else {
        let listing =
            listing::render_protocol_listing(&play.full_program, &disabled, &switches, looks);
        (listing, view::render_rules(run))
    };
    let dare = run.findings.dare.as_ref();

    PlayContext {
        judged: judged.collect(),
        lanes: space_time_diagram::draw_space_time_diagram(play, looks, &story),
        story: story.into_iter().map(|moment| moment.sentence).collect(),
        told: story_sentences_html(scene, play),
        causes: list_earlier_violations(&play.story),
        about: run.texts.introduction.html.clone(),
        listing,
        rules,
        algorithm: (run.algorithm.iter())
            .map(|it| AlgorithmFigure::new(it, &play.words).render_whole(looks))
            .collect(),
        opens_rule: play.controls.opens_rule,
        answers,
        controls: control_html_by_key(run),
        values: !play.controls.values.is_empty(),
        opens_values: play.controls.opens_values,
        network: play.drive.has_manual_delivery(),
        dare: dare.map(|dare| build_dare_context(run, dare)),
        goal: homework::build_goal_table(play),
        endings: build_ending_contexts(run),
        reveal: play.controls.reveal.map(|(actor, register)| {
            let value = &play.opening.actors[usize::from(actor.0)].registers[register];
            format::format_value(&play.program, &play.cluster, value)
        }),
        numbers: build_number_contexts(play),
        casts,
        scripted: play.is_scripted(),
        seeds: play.timings.len(),
        scene: embed::to_script_safe_json(wire),
    }
}

/// Lists the numbers that readers may change.
fn build_number_contexts(play: &Play) -> Vec<NumberContext> {
    play.numbers
        .iter()
        .map(|number| NumberContext {
            name: number.label.clone(),
            values: number.values.clone(),
            now: number.initial,
        })
        .collect()
}

/// Returns the verdict on a claim in the initial state, as displayed beside the picture: `yes` or
/// `no`. An isolated actor is up but cannot answer; if counting it as down changes the verdict,
/// there is none. `web/player/judges.js` does the same for later states.
fn initial_verdict_text<'p>(play: &Play, claim: &Claim, yes: &'p str, no: &'p str) -> &'p str {
    let mut reachable = play.opening.clone();
    for actor in reachable.actors.iter_mut() {
        actor.alive &= !actor.is_disconnected();
    }

    let [holds, holds_without_isolated] = [&play.opening, &reachable]
        .map(|world| claims::condition_holds_in_world(play.rules(), &claim.condition, world).ok());

    match holds {
        _ if holds != holds_without_isolated => "",
        Some(true) => yes,
        Some(false) => no,
        None => format::MISSING,
    }
}

/// Returns, for each beat, the sentence of an earlier one that broke a claim. Stories often go on
/// to state the rule, and the marks in the picture would then seem to contradict the text.
fn list_earlier_violations(story: &Story) -> Vec<String> {
    let mut cause = "";
    let beats = story.beats.iter().enumerate().map(|(index, beat)| {
        let earlier = cause.to_string();
        if let Some(verdict) = story.verdict_in_beat(index).filter(|it| !it.is_goal) {
            let generated = verdict.text.trim_start_matches("✕ ");
            cause = beat.say.as_ref().map_or(generated, |_| &beat.text);
        }
        earlier
    });
    beats.collect()
}

/// Returns the sentence of a beat as HTML, followed by the verdict if the run reaches one in it.
pub(super) fn sentence_html_with_verdict(scene: &Scene, play: &Play, beat_index: usize) -> String {
    let sentence = scene.sentence_html(&play.story.beats[beat_index]);
    match play.story.verdict_in_beat(beat_index) {
        Some(verdict) => format!("{sentence} {}", escape_html(&verdict.text)),
        None => sentence,
    }
}

/// Like [`sentence_html_with_verdict`], but an author's own sentence is expected to say what went
/// wrong.
pub(super) fn sentence_html_with_unsaid_verdict(
    scene: &Scene,
    play: &Play,
    beat_index: usize,
) -> String {
    match &play.story.beats[beat_index] {
        beat if beat.say.is_some() => scene.sentence_html(beat),
        _ => sentence_html_with_verdict(scene, play, beat_index),
    }
}

/// Returns the sentences of a story as HTML. If none is the author's, the player adds the verdict.
fn story_sentences_html(scene: &Scene, play: &Play) -> Vec<String> {
    let beats = play.story.beats.iter().enumerate();
    let sentences = beats.map(|(index, beat)| match play.story.has_authored_sentences() {
        true => sentence_html_with_unsaid_verdict(scene, play, index),
        false => scene.sentence_html(beat),
    });
    sentences.collect()
}

/// Whether readers can guess on any slide.
fn has_guesses(slides: &[Slide], scenes: &[Option<&Scene>]) -> bool {
    let mut pairs = slides.iter().zip(scenes);
    pairs.any(|(slide, scene)| scene.is_some_and(|it| !it.answers_on(slide).is_empty()))
}

/// Lists the answers from which readers choose.
pub(super) fn build_answer_contexts(slide: &Slide, scene: Option<&Scene>) -> Vec<AnswerContext> {
    scene
        .iter()
        .flat_map(|scene| scene.answers_on(slide))
        .map(|answer| AnswerContext {
            say: answer.html.clone(),
            right: answer.is_right == Some(true),
        })
        .collect()
}

fn build_dare_context(Run { play, texts, .. }: &Run, dare: &DareSolution) -> DareContext {
    let fewest_moves = dare.run.as_ref().map(|run| run.len().to_string());
    let never = play
        .controls
        .never
        .as_ref()
        .map(|it| texts.html_of(it).to_string());
    let fewest_moves = fewest_moves.map(|n| play.words.format_text("possible_in", &[("n", &n)]));
    DareContext {
        least: fewest_moves.unwrap_or_default(),
        never: never.unwrap_or_else(|| escape_html(play.words.text("nobody_can"))),
    }
}

fn build_ending_contexts(Run { play, findings, .. }: &Run) -> Vec<EndingContext> {
    let Some(word) = &play.endings else {
        return Vec::new();
    };

    let runs = findings
        .endings
        .iter()
        .filter(|(_, run)| is_playable_run(play, run));
    runs.map(|(outcome, run)| EndingContext {
        words: format_outcome(&play.words, word, outcome),
        run: run.clone(),
        outcome: outcome.clone(),
    })
    .collect()
}

/// Whether the page would play a run. The runs come from the cache of search results, a file that
/// anyone could have edited.
fn is_playable_run(play: &Play, run_fragment: &str) -> bool {
    link::decode_run(run_fragment).is_some_and(|(seed, clicks)| {
        seed < play.timings.len()
            && clicks
                .iter()
                .all(|click| link::is_click_allowed_for_reader(play, click))
    })
}

/// Formats an outcome from [`claims::format_world_outcome`] in the language of the page: `learnt 1
/// and 2`.
fn format_outcome(words: &Words, label: &str, outcome: &str) -> String {
    if outcome == claims::NO_VALUE {
        return words.format_text("ends_with_none", &[("word", label)]);
    }

    let values = outcome
        .split(claims::VALUE_SEPARATOR)
        .map(|value| words.translate_register_value(value).to_string());
    format!("{label} {}", words.join_with_and(values))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::templates::built_in;
    use crate::words;
    use std::sync::Arc;

    #[test]
    fn an_outcome_is_formatted_in_the_language_of_its_page() {
        let sources = built_in::template_files();
        let source = |language| Arc::clone(&sources[&words::language_file_path(language)]);
        let label = |language, word, outcome| {
            let mut diagnostics = Diagnostics::new();
            let words = Words::parse(language, &source(language), &source("en"), &mut diagnostics);
            format_outcome(&words, word, outcome)
        };
        assert_eq!(label("en", "learnt", "none"), "nothing learnt");
        assert_eq!(label("en", "learnt", "1 and 2"), "learnt 1 and 2");
        assert_eq!(label("de", "gelernt", "none"), "nichts gelernt");
        assert_eq!(label("de", "gelernt", "1 and 2"), "gelernt 1 und 2");
    }
}
