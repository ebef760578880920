//! Turns a slide and its scene into the HTML of the slide's page.

use crate::deck::Deck;
use crate::deck::caption::Caption;
use crate::deck::code::escaped;
use crate::deck::columns::SlideColumn;
use crate::deck::slides::Slide;
use crate::diagnostic::Diagnostics;
use crate::draw::lanes;
use crate::draw::look::Looks;
use crate::draw::number::number;
use crate::draw::stage::{self, Picture};
use crate::page::context::{
    AnswerWords, DareWords, DeckWords, Direction, EndingWords, HeadingWords, MovedPage,
    NumberWords, Onward, OtherCast, OtherLanguage, PageHead, PlayWords, Printed, SlidePage,
    SlideWords,
};
use crate::page::fit::{self, UNIT};
use crate::page::policy::{self, PLACEHOLDER, Sealed, seal, seal_around};
use crate::page::series::{Series, encoded};
use crate::page::templates::Templates;
use crate::page::{LOW, ROOMY, SQUARE, UPRIGHT, WIDE, embed, listing, order, parts, wire};
use crate::protocol::program::{Claim, LabelId};
use crate::protocol::show;
use crate::scene::play::{Dare, Play};
use crate::scene::{Scene, describe, link};
use crate::simulation::claims;
use crate::story::Beat;
use crate::words::Words;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::{Mutex, OnceLock, PoisonError};
use tera::Value;

/// Renders the pages of one deck.
pub struct Pages<'a> {
    pub(super) deck: &'a Deck,
    pub(super) looks: &'a Looks,
    pub(super) words: DeckWords,
    /// `deck_context`, serialized once for all pages.
    filled: Value,
    pub(super) templates: &'a Templates,
    pub(super) series: Option<&'a Series>,
    /// The print version of each slide's scene, drawn on first use.
    pub(super) printed: Vec<OnceLock<Printed>>,
    /// The CSS of the slides so far. Many slides have the same.
    styles: Mutex<BTreeMap<SlideStyle, Value>>,
    scene_mode: wire::SceneMode,
}

/// The parts of a slide's CSS that vary within a deck.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct SlideStyle {
    /// The names of the style sheets that it needs.
    parts: Vec<&'static str>,
    /// The generated rules for its texts.
    of_texts: String,
    /// The generated rules for its picture.
    of_picture: String,
}

impl<'a> Pages<'a> {
    /// Creates a renderer for `deck`. `series` is its position if it is one of several decks, and
    /// `languages` are its translations.
    pub fn new(
        deck: &'a Deck,
        looks: &'a Looks,
        templates: &'a Templates,
        series: Option<&'a Series>,
        languages: Vec<OtherLanguage>,
    ) -> Pages<'a> {
        let settings = &deck.settings;
        let encoding = if templates.has_own_code {
            order::Form::Long
        } else {
            order::Form::Short
        };
        let context = DeckWords {
            title: settings.title.clone(),
            description: settings.description.clone(),
            author: settings.author.clone(),
            language: settings.language.clone(),
            direction: Direction::of(&settings.language),
            states: order::states(&deck.slides, encoding),
            pages: order::names(&deck.slides, encoding),
            last: deck.slides.last().map_or(0, |slide| slide.number),
            footer: deck.footer.html.clone(),
            logo: !deck.logo.is_empty(),
            above: series.is_some(),
            studio: series
                .filter(|_| settings.change)
                .map(|series| series.studio.clone())
                .unwrap_or_default(),
            languages,
        };
        Pages {
            deck,
            looks,
            filled: Value::from_serializable(&context),
            words: context,
            templates,
            series,
            printed: deck.slides.iter().map(|_| OnceLock::new()).collect(),
            styles: Mutex::default(),
            scene_mode: wire::SceneMode::Playing,
        }
    }

    /// Sets how the scenes of slides are played.
    pub fn with_scene_mode(self, scene_mode: wire::SceneMode) -> Pages<'a> {
        Pages { scene_mode, ..self }
    }

    /// Renders the page of the slide at `index`.
    pub fn slide(
        &self,
        index: usize,
        scenes: &[Option<&Scene>],
        diagnostics: &mut Diagnostics,
    ) -> Option<Sealed> {
        let mut style_hashes = Vec::new();
        let context = self.slide_page(index, scenes, &mut style_hashes);
        let mut page = self.templates.fill("page.html", &context, diagnostics)?;
        page.code.styles.append(&mut style_hashes);

        // In full screen, a page shows the next slides in a frame.
        Some(seal_around(page, &[]))
    }

    /// Renders the page under the name that an earlier version gave to a slide. It redirects to the
    /// current page, and keeps the query and the fragment, which describe the run.
    pub fn moved(&self, slide: &Slide, diagnostics: &mut Diagnostics) -> Option<Sealed> {
        let head = self.head(self.title(slide), "".into(), "".into());
        let context = MovedPage {
            head,
            page: &slide.page,
            script: format!(
                "location.replace(\"{}\" + location.search + location.hash)",
                slide.page
            ),
        };

        let page = self.templates.fill("moved.html", &context, diagnostics)?;
        Some(seal(page))
    }

    /// Builds the template variables for the slide at `index`. If its pictures contain `<style>`
    /// elements, their hashes are added to `style_hashes`.
    fn slide_page(
        &self,
        index: usize,
        scenes: &[Option<&Scene>],
        style_hashes: &mut Vec<String>,
    ) -> SlidePage<'_> {
        let slides = &self.deck.slides;
        let (slide, scene) = (&slides[index], scenes[index]);
        let scripts = &self.templates.scripts;
        let (caption, images) = shown(slide, scene);
        let is_cover = self.is_cover(index);

        let previous = index.checked_sub(1).filter(|_| slide.ways.back);
        let previous = previous.map(|previous| end_of(&slides[previous], scenes[previous]));
        let following = slides.get(index + 1).filter(|_| slide.ways.on);
        let following = following.map(|following| following.page.clone());
        let is_last = index + 1 == slides.len();
        let next_deck = self.next_deck().filter(|_| is_last);

        let casts = scene.map_or(Vec::new(), |scene| self.other_casts(scene, style_hashes));
        let mut picture = scene.map(|scene| stage::draw(scene, self.looks, "picture"));
        let is_plain = scene.is_none() && !is_cover;
        let is_opening =
            is_plain && images.is_none() && opens(index, &caption, &slide.caption.text);
        let mut picture_css = picture
            .as_ref()
            .map(|picture| arrangements(picture, is_cover));
        if let Some(picture) = picture.as_mut().filter(|_| !casts.is_empty()) {
            // The player may swap the picture for that of another cast, so its CSS must go with it.
            let style = picture_css.take().unwrap_or_default();
            picture.svg = with_style(&picture.svg, &style, style_hashes);
        }
        let sizes = sizes(self.heading(slide), &caption, scene);
        let style = self.style_of(index, scenes, sizes, picture_css.unwrap_or_default());

        let play = scene.and_then(|scene| scene.play.as_ref());
        let play = play.map(|play| play_words(play, casts, self.looks, self.scene_mode));
        let json = play.as_ref().map(|play| play.scene.as_str());

        SlidePage {
            head: PageHead {
                preview: self.preview(slide),
                ..self.head(self.title(slide), style, scripts.get("first"))
            },
            script: scripts.get(parts::script(scene, json)),
            slide: SlideWords {
                state: slide.number,
                page: &slide.page,
                headings: self.headings(slide),
                score: is_last && scenes.iter().flatten().any(|scene| scene.can_be_guessed()),
                cover: is_cover,
                caption,
                points: points(slide, scene),
                length: length(&slide.caption.text),
                plain: is_plain,
                opens: is_opening,
                beside: false,
                columns: template_columns(slide),
                prev: previous,
                next: following.or_else(|| next_deck.as_ref().map(|link| link.page.clone())),
                first: index == 0,
                onward: next_deck.or_else(|| self.all_decks().filter(|_| is_last)),
                reset: slide.ways.reset,
                hint: self.has_hint(index, scenes),
                stage: picture.map(|picture| picture.svg).or(images),
                described: scene.map(describe::describe).unwrap_or_default(),
                play,
            },
            sheet: scene.map(|scene| self.styled_sheet(index, scene)),
        }
    }

    /// Draws the scene with each other cast that readers may choose.
    fn other_casts(&self, scene: &Scene, style_hashes: &mut Vec<String>) -> Vec<OtherCast> {
        let drawn = scene.other_casts().into_iter().filter_map(|index| {
            let variant = &scene.play.as_ref()?.turned[index];
            let play = variant.play.as_ref()?;
            let counts = play.program.role_ids();
            let counts = counts.map(|role| play.cluster.of(role).count().to_string());

            let picture = stage::draw(variant, self.looks, "picture");
            Some(OtherCast {
                cast: counts.collect::<Vec<_>>().join(","),
                picture: with_style(&picture.svg, &arrangements(&picture, false), style_hashes),
                described: describe::describe(variant),
            })
        });
        drawn.collect()
    }

    /// Returns the CSS of a slide: the style sheets that it needs, and the generated rules for its
    /// texts and its picture.
    fn style_of(
        &self,
        index: usize,
        scenes: &[Option<&Scene>],
        mut text_css: String,
        picture_css: String,
    ) -> Value {
        let (slide, scene) = (&self.deck.slides[index], scenes[index]);
        let is_cover = self.is_cover(index);
        let is_drawn = scene.is_some();
        let plays = scene.is_some_and(|scene| scene.play.is_some());

        let parts: Vec<&str> = [
            ("logo", !self.deck.logo.is_empty()),
            ("slide", true),
            ("cover", is_cover),
            ("explore", plays || !slide.more.html.is_empty()),
            ("footer", !self.deck.footer.html.is_empty()),
            ("pictured", is_drawn || is_cover),
            ("parts", scene.is_some_and(parts::has_any)),
            ("playing", plays),
            ("plain", !is_drawn),
            (text_style(texts(slide, scene)), true),
            ("stage", is_drawn),
            (
                "history",
                scene.is_some_and(|scene| scene.history.is_some()),
            ),
            ("player", plays),
            ("hint", self.has_hint(index, scenes)),
            ("paper", is_drawn),
            ("cover-sheet", is_drawn && is_cover),
        ]
        .into_iter()
        .filter(|(_, is_used)| *is_used)
        .map(|(name, _)| name)
        .collect();

        if slide.opacity < 1.0 {
            let opacity = number(slide.opacity);
            text_css.insert_str(0, &format!("[role=status]{{opacity:{opacity}}}"));
        }
        self.written(SlideStyle {
            parts,
            of_texts: text_css,
            of_picture: picture_css,
        })
    }

    /// Concatenates the CSS for `style` once, so that all slides with this style share one string.
    fn written(&self, style: SlideStyle) -> Value {
        let mut cache = self.styles.lock().unwrap_or_else(PoisonError::into_inner);
        let text = cache.entry(style).or_insert_with_key(|style| {
            let parts = self.templates.styles.with(&style.parts);
            Value::safe_string(&(parts + &style.of_texts + &self.deck.logo + &style.of_picture))
        });
        text.clone()
    }

    fn is_cover(&self, index: usize) -> bool {
        index == 0 && self.deck.slides[index].title.text.is_empty()
    }

    /// Whether a slide shows the legend for its picture: the first one that plays does, not
    /// counting the cover.
    fn has_hint(&self, index: usize, scenes: &[Option<&Scene>]) -> bool {
        let plays = |index| {
            !self.is_cover(index) && scenes[index].is_some_and(|scene| scene.play.is_some())
        };
        plays(index) && !(0..index).any(plays)
    }

    /// Returns the link to the start of the next deck, if there is one.
    fn next_deck(&self) -> Option<Onward> {
        let (folder, title) = self.series?.next.as_ref()?;
        let words = &self.templates.words;
        Some(Onward {
            page: format!("../{}/index.html", encoded(folder)),
            words: words.with("next_lesson", &[("title", title)]),
        })
    }

    /// Returns the link to the front page, if there is one.
    fn all_decks(&self) -> Option<Onward> {
        let words = self.templates.words.of("all_lessons").to_string();
        self.series.map(|_| Onward {
            page: "../index.html".to_string(),
            words,
        })
    }

    pub(super) fn head(&self, title: String, style: Value, early_script: Value) -> PageHead<'_> {
        PageHead {
            deck: &self.filled,
            title,
            policy: PLACEHOLDER,
            style,
            first: early_script,
            preview: None,
        }
    }

    /// Returns the heading of a slide as plain text, or the deck's title if it has none.
    pub(super) fn heading<'s>(&'s self, slide: &'s Slide) -> &'s str {
        if slide.name().is_empty() {
            &self.words.title
        } else {
            slide.name()
        }
    }

    /// Like [`PageRenderer::heading_text`], as HTML.
    fn heading_html<'s>(&'s self, slide: &'s Slide) -> Cow<'s, str> {
        match slide.name() {
            "" => escaped(&self.words.title).into(),
            _ => slide.heading().html.as_str().into(),
        }
    }

    pub(super) fn headings<'s>(&'s self, slide: &'s Slide) -> HeadingWords<'s> {
        // With a headline, the title names the section. Without one, the title is the heading, and
        // the empty headline stands for no section.
        let is_section = !slide.headline.text.is_empty();
        let section = if is_section {
            &slide.title
        } else {
            &slide.headline
        };
        HeadingWords {
            section: &section.text,
            section_html: &section.html,
            heading: self.heading(slide),
            heading_html: self.heading_html(slide),
            question: &slide.question.text,
            question_html: &slide.question.html,
        }
    }

    pub(super) fn title(&self, slide: &Slide) -> String {
        // The title of a window must not give the answer away.
        let question = slide.question.text.as_str();
        let name = if question.is_empty() {
            slide.name()
        } else {
            question
        };

        match name {
            "" => self.words.title.clone(),
            title => {
                format!(
                    "{title} · {} / {} · {}",
                    slide.number, self.words.last, self.words.title
                )
            }
        }
    }
}

/// Returns the HTML of a slide's caption, and that of its images if they take the place of the
/// picture. On a slide with a scene, the images stay in the caption.
pub(super) fn shown<'s>(slide: &'s Slide, scene: Option<&Scene>) -> (Cow<'s, str>, Option<String>) {
    let Caption { html, images, .. } = &slide.caption;
    match scene {
        // An invisible caption is left out, so that screen readers do not read it aloud.
        _ if slide.opacity <= 0.0 => (Cow::default(), None),
        Some(_) if !images.is_empty() => (format!("{html}\n<p>{images}</p>").into(), None),
        Some(_) => (html.into(), None),
        None => (html.into(), picture_of(slide, "")),
    }
}

/// Wraps the images of a slide in an element with these attributes, to stand in for a picture.
fn picture_of(slide: &Slide, attributes: &str) -> Option<String> {
    let images = &slide.caption.images;
    if images.is_empty() {
        return None;
    }
    let follow = if slide.caption.images_follow {
        " data-follow"
    } else {
        ""
    };

    let side = slide.caption.images_side;
    let side = side.map_or(String::new(), |side| format!(" data-side=\"{side}\""));
    Some(format!(
        "<div class=\"stage images\"{follow}{side}{attributes}>{images}</div>"
    ))
}

/// Returns `"text"`, the style sheet for tables, code, formulas and images, if any of these texts
/// needs it, or else `""`.
pub(super) fn text_style<'t>(mut texts: impl Iterator<Item = &'t str>) -> &'static str {
    // `<su` matches both `<sub>` and `<sup>`.
    let tags = ["<table", "<pre", "<math", "<img", "<su", "class=\"columns"];
    let is_needed = texts.any(|text| tags.iter().any(|tag| text.contains(tag)));
    if is_needed { "text" } else { "" }
}

/// Returns the HTML of the columns that templates get under their own name.
fn template_columns(slide: &Slide) -> BTreeMap<&'static str, &str> {
    let texts = slide.texts_where(SlideColumn::is_template_text);
    texts
        .map(|(column, text)| (column.name(), text.html.as_str()))
        .collect()
}

/// Returns the HTML of the controls of a scene, by the name of their key.
fn control_texts(play: &Play) -> BTreeMap<&'static str, Vec<String>> {
    let keys = play.controls.texts_by_key().into_iter();
    keys.map(|(key, texts)| {
        (
            key.name(),
            texts.iter().map(|text| text.html.clone()).collect(),
        )
    })
    .collect()
}

/// Returns all texts of a slide as HTML.
pub(super) fn texts<'s>(
    slide: &'s Slide,
    scene: Option<&'s Scene>,
) -> impl Iterator<Item = &'s str> {
    let play = scene.and_then(|scene| scene.play.as_ref());
    let beats = play.into_iter().flat_map(|play| &play.story.beats);
    let sentences = beats.map(|beat| beat.html.as_str());
    let about = play.map(|play| play.about.as_str());

    let columns = slide.texts_where(SlideColumn::is_public_text);
    let all = columns.flat_map(|(_, text)| [&text.html, &text.images]);
    all.map(String::as_str).chain(sentences).chain(about)
}

/// Counts the steps within a slide: the beats of its story, or the list items that are revealed one
/// by one.
pub(super) fn beats(slide: &Slide, scene: Option<&Scene>) -> usize {
    let play = scene.and_then(|scene| scene.play.as_ref());
    play.map_or_else(|| points(slide, scene), |play| play.story.beats.len())
}

/// Returns the URL of a slide at its last step, which is where going back leads.
fn end_of(slide: &Slide, scene: Option<&Scene>) -> String {
    match beats(slide, scene) {
        0 => slide.page.clone(),
        beats => format!("{}#beat={beats}", slide.page),
    }
}

/// Counts the list items that are revealed one by one. Nested items appear with their parent.
/// Beside a picture that plays, all items are visible at once.
pub fn points(slide: &Slide, scene: Option<&Scene>) -> usize {
    if !slide.is_one_by_one || scene.is_some_and(|scene| scene.play.is_some()) {
        return 0;
    }

    let mut depth = 0;
    let is_top_level_item = |part: &&str| {
        depth += i32::from(part.starts_with("li>")) - i32::from(part.starts_with("/li>"));
        depth == 1 && part.starts_with("li>")
    };

    slide
        .caption
        .html
        .split('<')
        .filter(is_top_level_item)
        .count()
}

/// The maximum number of words below the headline of a slide that opens a deck.
const OPENING_WORDS_MAX: usize = 20;

/// Whether a slide only introduces what follows: it has nothing but a headline, or it is the first
/// one and has little more.
fn opens(index: usize, caption_html: &str, caption_text: &str) -> bool {
    let mut tags = ["<li", "<table", "<pre", "display=\"block\""].iter();
    let has_only_lines = !tags.any(|tag| caption_html.contains(tag));
    let is_short = caption_text.split_whitespace().count() <= OPENING_WORDS_MAX;
    caption_html.is_empty() || index == 0 && has_only_lines && is_short
}

/// Returns the CSS rules that set `--fits`: the largest font sizes at which the headline and the
/// sentences below a picture fit, in multiples of `--unit`.
fn sizes(heading: &str, caption: &str, scene: Option<&Scene>) -> String {
    let units = |size: i32| number(f64::from(size) / f64::from(UNIT));
    let headline = units(fit::headline(heading));
    let Some(scene) = scene else {
        return format!("h1{{--fits:{headline}}}");
    };

    let beats = scene.play.iter().flat_map(|play| &play.story.beats);
    let sentences = beats.map(|beat| beat.html.as_str());
    let short = [caption].into_iter().filter(|html| length(html) == 1);
    let size = units(fit::sentences(short.chain(sentences)));
    format!("h1{{--fits:{headline}}}[role=status],#told{{--fits:{size}}}")
}

/// Inserts a `<style>` as the first child of `svg`, and adds its hash to `style_hashes`.
fn with_style(svg: &str, style: &str, style_hashes: &mut Vec<String>) -> String {
    style_hashes.push(policy::source(style));
    svg.replacen('>', &format!("><style>{style}</style>"), 1)
}

/// Returns the media queries that choose among a picture's layouts by the shape of the window. Each
/// layout is used only from the width at which its text is legible. A cover or an open panel leaves
/// less space.
fn arrangements(picture: &Picture, is_cover: bool) -> String {
    let Picture {
        wide, beside, tall, ..
    } = picture;
    let rules = |name: &str, layout_css: &str| {
        format!(
            ".stage .wide,.stage .beside,.stage .tall{{display:none}}\
             .stage .{name}{{display:inline}}{layout_css}"
        )
    };

    // The picture gets the width of the window without its margins, which is about 25/27 of it.
    let wide_breakpoint = if is_cover {
        i32::MAX
    } else {
        wide.width_min * 27 / 25
    };

    // In a short window, `pictured.css` gives the picture up to 72 % of the width, from 33rem (528
    // pixels) on. Text may shrink to 90 % there, so that more of the picture is visible.
    let short_breakpoint = (beside.width_min * 90 / 72).max(528);

    let narrower = if is_cover {
        format!("@media {WIDE}{{{}}}", rules("beside", &beside.style))
    } else {
        format!(
            "@media {ROOMY}{{[data-tab]:not([data-tab=closed]) main:has(#explore){{{}}}}}",
            rules("beside", &beside.style)
        )
    };

    // Print always uses the wide layout, so the others are under `@media screen`.
    format!(
        "{}@media screen{{@media {UPRIGHT}{{{}}}@media {SQUARE} and (max-aspect-ratio: 29/20), \
         {WIDE} and (max-width: {wide_breakpoint}px), {LOW} and (min-width: {short_breakpoint}px){{{}}}\
         {narrower}}}",
        wide.style,
        rules("tall", &tall.style),
        rules("beside", &beside.style)
    )
}

/// Returns the length class of a text, from 1 to 4, which determines its font size.
/// `web/reader/say.js` has the same limits.
pub fn length(text: &str) -> usize {
    let words = text.split_whitespace().count();
    1 + [25, 40, 70].iter().filter(|limit| words > **limit).count()
}

fn play_words(
    play: &Play,
    casts: Vec<OtherCast>,
    looks: &Looks,
    mode: wire::SceneMode,
) -> PlayWords {
    let story = describe::story(play);
    let judged = play
        .judges()
        .map(|(claim, yes, no)| judgment(play, claim, yes, no).to_string());

    let label = |label: &String| play.whole.label(label);
    let disabled: Vec<LabelId> = play
        .whole
        .labels
        .iter()
        .filter(|label| play.lacks(label))
        .filter_map(label)
        .collect();
    let switches: Vec<LabelId> = play.switchable().filter_map(label).collect();
    let dare = play.findings.dare.as_ref();

    PlayWords {
        judged: judged.collect(),
        lanes: lanes::draw(play, looks, &story),
        story: story.into_iter().map(|moment| moment.sentence).collect(),
        told: told(play),
        about: play.about.clone(),
        listing: listing::listing(&play.whole, &disabled, &switches, looks),
        answers: answers(play),
        controls: control_texts(play),
        values: !play.controls.values.is_empty(),
        network: play.drive.is_network(),
        dare: dare.map(|dare| dare_words(play, dare)),
        endings: endings(play),
        reveal: play.controls.reveal.map(|(actor, register)| {
            let value = &play.opening.actors[usize::from(actor.0)].registers[register];
            show::value(&play.program, &play.cluster, value)
        }),
        numbers: numbers(play),
        casts,
        seeds: play.timings.len(),
        scene: embed::json(&wire::serialize_scene(play, mode)),
    }
}

/// Lists the numbers that readers may change.
fn numbers(play: &Play) -> Vec<NumberWords> {
    play.numbers
        .iter()
        .map(|number| NumberWords {
            name: number.shown.clone(),
            values: number.values.clone(),
            now: number.now,
        })
        .collect()
}

/// Returns the verdict on a claim in the initial state, as displayed beside the picture: `yes` or
/// `no`. An isolated actor is up but cannot answer; if counting it as down changes the verdict,
/// there is none. `web/player/judges.js` does the same for later states.
fn judgment<'p>(play: &Play, claim: &Claim, yes: &'p str, no: &'p str) -> &'p str {
    let mut reachable = play.opening.clone();
    for actor in reachable.actors.iter_mut() {
        actor.alive &= !actor.is_cut_off();
    }

    let [holds, holds_without_isolated] = [&play.opening, &reachable]
        .map(|world| claims::holds_in(play.rules(), &claim.condition, world).ok());

    match holds {
        _ if holds != holds_without_isolated => "",
        Some(true) => yes,
        Some(false) => no,
        None => show::MISSING,
    }
}

/// Returns the sentence of a beat as HTML. Generated sentences are plain text.
fn sentence(beat: &Beat) -> String {
    if beat.say.is_some() {
        beat.html.clone()
    } else {
        escaped(&beat.text)
    }
}

/// Returns the sentence of a beat as HTML, followed by the verdict if the run reaches one in it.
pub(super) fn judged_sentence(play: &Play, beat_index: usize) -> String {
    let sentence = sentence(&play.story.beats[beat_index]);
    match play.story.comes_to(beat_index) {
        Some(verdict) => format!("{sentence} {}", escaped(&verdict.words)),
        None => sentence,
    }
}

/// Returns the sentences of a story as HTML. An author's own sentence is expected to say what went
/// wrong; where a search continues the story, the verdict is appended instead.
fn told(play: &Play) -> Vec<String> {
    play.story
        .beats
        .iter()
        .enumerate()
        .map(|(index, beat)| {
            if play.story.is_said() && beat.say.is_none() {
                judged_sentence(play, index)
            } else {
                sentence(beat)
            }
        })
        .collect()
}

/// Lists the answers from which readers choose.
pub(super) fn answers(play: &Play) -> Vec<AnswerWords> {
    play.answers
        .iter()
        .map(|answer| AnswerWords {
            say: answer.html.clone(),
            right: answer.is_right == Some(true),
        })
        .collect()
}

fn dare_words(play: &Play, dare: &Dare) -> DareWords {
    let fewest_moves = dare.run.as_ref().map(|run| run.len().to_string());
    let never = play.controls.never.as_ref().map(|never| never.html.clone());
    let fewest_moves = fewest_moves.map(|n| play.words.with("possible_in", &[("n", &n)]));
    DareWords {
        least: fewest_moves.unwrap_or_default(),
        never: never.unwrap_or_else(|| escaped(play.words.of("nobody_can"))),
    }
}

fn endings(play: &Play) -> Vec<EndingWords> {
    let Some(word) = &play.endings else {
        return Vec::new();
    };

    let runs = play
        .findings
        .endings
        .iter()
        .filter(|(_, run)| can_be_played(play, run));
    runs.map(|(outcome, run)| EndingWords {
        words: ending(&play.words, word, outcome),
        run: run.clone(),
        outcome: outcome.clone(),
    })
    .collect()
}

/// Whether the page would play a run. The runs come from the cache of search results, a file that
/// anyone could have edited.
fn can_be_played(play: &Play, run_fragment: &str) -> bool {
    link::read(run_fragment).is_some_and(|(seed, clicks)| {
        seed < play.timings.len() && clicks.iter().all(|click| link::is_allowed(play, click))
    })
}

/// Formats an outcome from [`claims::outcome_in`] in the language of the page: `learnt 1 and 2`.
fn ending(words: &Words, label: &str, outcome: &str) -> String {
    if outcome == claims::NO_VALUE {
        return words.with("ends_with_none", &[("word", label)]);
    }

    let values = outcome
        .split(claims::BETWEEN_VALUES)
        .map(|value| words.value(value).to_string());
    format!("{label} {}", words.joined(values))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::built_in;
    use crate::words;
    use std::sync::Arc;

    #[test]
    fn an_ending_is_told_in_the_language_of_its_page() {
        let sources = built_in::sources();
        let source = |language| Arc::clone(&sources[&words::file(language)]);
        let label = |language, word, outcome| {
            let mut diagnostics = Diagnostics::new();
            let words = Words::read(language, &source(language), &source("en"), &mut diagnostics);
            ending(&words, word, outcome)
        };
        assert_eq!(label("en", "learnt", "none"), "nothing learnt");
        assert_eq!(label("en", "learnt", "1 and 2"), "learnt 1 and 2");
        assert_eq!(label("de", "gelernt", "none"), "nichts gelernt");
        assert_eq!(label("de", "gelernt", "1 and 2"), "gelernt 1 und 2");
    }
}
