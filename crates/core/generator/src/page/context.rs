//! The variables that templates are rendered with. `templates/*.html`, and the templates that decks
//! override them with, use exactly these field names.
//!
//! Styles and scripts are the larger part of most pages. Each is a [`Value`] that many pages share,
//! so that it is copied only into the finished page.

use crate::page::slide::exercise::{ExerciseContext, VariantContext};
use crate::page::slide::homework::GoalTable;
use draw::animation::Subtitle;
use serde::Serialize;
use std::borrow::Cow;
use std::collections::BTreeMap;
use table::toml_reader::Spanned;
use tera::Value;

/// Returns the value of a `class` attribute, with those of the classes that apply.
pub(crate) fn join_classes(classes: &[(&str, bool)]) -> String {
    let applying = classes.iter().filter(|(_, applies)| *applies);
    let names: Vec<&str> = applying.map(|(name, _)| *name).collect();
    names.join(" ")
}

/// The data that every page needs.
#[derive(Debug, Serialize)]
pub(crate) struct PageHead<'a> {
    /// The serialized [`DeckContext`], which is the same for every page.
    pub deck: &'a Value,
    /// For `<title>`.
    pub title: String,
    /// The content of the `<meta>` with the content security policy.
    pub policy: &'a str,
    /// For `<style>`.
    pub style: Value,
    /// For the `<script>` that runs before the first paint, if the page has one.
    pub first: Value,
    /// Whether it is the `index.html` of its folder, which hosts serve under other addresses.
    pub is_index: bool,
    /// The link preview, if the URL of the deck is known.
    pub preview: Option<LinkPreview>,
}

/// The metadata that chats and social networks show beside a link to a page.
#[derive(Debug, Serialize)]
pub(crate) struct LinkPreview {
    /// The absolute URL of the page.
    pub address: String,
    /// The question of the slide, or else its headline.
    pub title: String,
    /// A short description, or empty.
    pub text: String,
    /// The absolute URL of the preview image.
    pub picture: String,
    /// The width of the image, in pixels.
    pub width: u32,
    /// The height of the image, in pixels.
    pub height: u32,
}

/// The data for `page.html`.
#[derive(Debug, Serialize)]
pub(crate) struct SlidePageContext<'a> {
    /// The data that every page needs.
    #[serde(flatten)]
    pub head: PageHead<'a>,
    /// For the `<script>` at the end of the page, after all its text.
    pub script: Value,
    /// This slide.
    pub slide: SlideContext<'a>,
    /// The print version of the slide, if it has a scene. Other slides are printed as displayed.
    pub sheet: Option<Sheet<'a>>,
}

/// The data for `moved.html`, which redirects to the page of a slide.
#[derive(Debug, Serialize)]
pub(crate) struct RedirectPage<'a> {
    /// The data that every page needs.
    #[serde(flatten)]
    pub head: PageHead<'a>,
    /// The file name of the target.
    pub page: &'a str,
    /// For the `<script>` that redirects.
    pub script: String,
}

impl<'a> RedirectPage<'a> {
    /// Creates a redirect that keeps the query and the fragment, which describe the run. `page`
    /// must be percent-encoded. A host may have added a slash to the address, or removed one.
    pub fn new(head: PageHead<'a>, page: &'a str) -> RedirectPage<'a> {
        let own_name = if head.is_index {
            r"(\/index(\.html)?)?"
        } else {
            r"\/[^/]*"
        };
        let script = format!(
            "location.replace(location.href.split(/[?#]/)[0].replace(/{own_name}\\/?$/, \"/\") + \
             \"{page}\" + location.search + location.hash)"
        );
        RedirectPage { head, page, script }
    }
}

/// The data for `overview.html`.
#[derive(Debug, Serialize)]
pub(crate) struct OverviewPage<'a> {
    /// The data that every page needs.
    #[serde(flatten)]
    pub head: PageHead<'a>,
    /// For the `<script>` at the end.
    pub script: Value,
    /// All slides in order.
    pub slides: Vec<OverviewEntry>,
}

/// The data for `front.html`.
#[derive(Debug, Serialize)]
pub(crate) struct FrontPage<'a> {
    /// The data that every page needs. Its `deck` holds the title of this page.
    #[serde(flatten)]
    pub head: PageHead<'a>,
    /// The URL of the studio, where readers can write lessons, or empty.
    pub studio: String,
    /// Further links, from `--link`.
    pub links: &'a [ExitLink],
    /// The decks in order.
    pub decks: Vec<FrontPageEntry<'a>>,
    /// Whether they are divided into parts.
    pub has_parts: bool,
    /// For the `<script>` at the end.
    pub script: Value,
}

/// A deck as listed on the front page.
#[derive(Debug, Serialize)]
pub(crate) struct FrontPageEntry<'a> {
    /// Its number, from 1.
    pub number: usize,
    /// The URL of its first page.
    pub page: String,
    /// The URL of its folder, with a final `/`.
    pub folder: String,
    /// The decks to read before this one.
    pub needs: Vec<Prerequisite<'a>>,
    /// The links to its PowerPoint file and its PDF file, if it has them.
    pub downloads: Vec<ExitLink>,
    /// Its writing direction.
    pub direction: TextDirection,
    /// Its summary.
    #[serde(flatten)]
    pub card: &'a Card,
}

/// A deck on the front page that another one builds on.
#[derive(Debug, Serialize)]
pub(crate) struct Prerequisite<'a> {
    /// Its title.
    pub title: &'a str,
    /// Its language tag.
    pub language: &'a str,
    /// The URL of its first page.
    pub page: String,
}

/// A summary of a deck for the front page.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Card {
    /// Its title.
    pub title: String,
    /// Whether readers can edit a copy of it in the studio.
    #[serde(skip)]
    pub change: bool,
    /// One or two sentences, or empty.
    pub description: String,
    /// The learning goals.
    pub learn: Vec<String>,
    /// The heading above `learn`.
    pub learn_heading: String,
    /// The heading above `needs`.
    pub needs_heading: String,
    /// The folder names of the decks to read first.
    #[serde(skip)]
    pub needs: Vec<Spanned<String>>,
    /// The language tag.
    pub language: String,
    /// The estimated reading time, as text.
    pub time: String,
    /// An SVG picture, if the deck has a scene. It may be an animation of a story.
    pub picture: Option<String>,
    /// The subtitles of the animation.
    pub said: Vec<Subtitle>,
    /// The CSS of the animation.
    #[serde(skip)]
    pub style: String,
    /// The title of the part of the course that begins with it, or empty.
    pub part: String,
    /// The file name of its page to read.
    pub read: String,
    /// The file names of its slides, separated by spaces.
    pub pages: String,
    /// Their keys for a reader's progress.
    #[doc(hidden)]
    pub keys: String,
    /// The number of its first slide.
    pub first: u32,
    /// Its texts for the search, as JSON; empty unless it is one of several decks.
    #[serde(skip)]
    pub search_index: String,
    /// Its theme.
    #[serde(skip)]
    pub theme: String,
    /// How many slides it has.
    #[serde(skip)]
    pub n_slides: usize,
    /// The files in its folder that readers can download: the name of the format, and of the file.
    #[serde(skip)]
    pub downloads: Vec<(&'static str, String)>,
}

/// The data for `print.html`.
#[derive(Debug, Serialize)]
pub(crate) struct PrintPage<'a> {
    /// The data that every page needs.
    #[serde(flatten)]
    pub head: PageHead<'a>,
    /// All slides in order.
    pub sheets: Vec<Sheet<'a>>,
    /// The figures that slides offer, but that none of them shows, as HTML.
    pub algorithms: Vec<String>,
    /// Whether they can be printed with the speaker's notes.
    pub has_notes: bool,
    /// For the `<script>` at the end of the page.
    pub script: Value,
}

/// The data for `present.html` and `deck.html`.
#[derive(Debug, Serialize)]
pub(crate) struct TalkPage<'a> {
    /// The data that every page needs.
    #[serde(flatten)]
    pub head: PageHead<'a>,
    /// The print version of all slides, or empty.
    pub sheets: Vec<Sheet<'a>>,
    /// Whether they can be printed with the speaker's notes.
    pub has_notes: bool,
    /// The pages and notes for the script, as JSON.
    pub talk: Value,
    /// The notes of each slide as sanitized HTML; empty if the deck is built without them.
    pub notes: Vec<&'a str>,
    /// For the `<script>` at the end of the page.
    pub present_script: Value,
}

/// The print version of one slide.
#[derive(Debug, Serialize)]
pub(crate) struct Sheet<'a> {
    /// The first variant of its exercise, without the picture.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exercise: Option<Box<VariantContext>>,
    /// The file name of its page, which is also the anchor for links within the document.
    pub page: &'a str,
    /// The position of the slide, as readers see it.
    pub state: u32,
    /// The headings above the picture.
    #[serde(flatten)]
    pub headings: HeadingContext<'a>,
    /// The answers from which readers choose.
    pub answers: Vec<AnswerContext>,
    /// Whether it is the first slide and has no title.
    pub cover: bool,
    /// The classes of its `<section>`, which choose its layout.
    pub class: String,
    /// Whether it has a question or answers, or is a flash card, so that the solutions list it.
    pub is_quiz: bool,
    /// Whether it is a flash card.
    pub is_card: bool,
    /// Sanitized HTML, or empty.
    pub caption: String,
    /// The length class of the caption, from 1 (short) to 4 (long).
    pub length: usize,
    /// The picture as SVG, if there is one.
    pub picture: Option<String>,
    /// A description of the picture in words.
    pub described: String,
    /// The speaker's notes as plain text; empty if the deck is built without them.
    pub notes: String,
    /// The same notes as sanitized HTML.
    pub notes_html: String,
    /// Its story and demo, if the scene plays.
    pub play: Option<PrintedStory>,
    /// The values that homework asks for, if the scene is homework.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub goal: Option<GoalTable>,
}

/// The later moment on which a slide opens.
#[derive(Debug, Serialize)]
pub(crate) struct PosterContext {
    /// Its time in the run, in milliseconds.
    pub time_ms: u32,
    /// Its picture as SVG, for readers without scripts.
    pub picture: String,
}

/// The print version of a scene, cached for all pages that contain it.
#[derive(Clone, Default)]
pub(crate) struct PrintedScene {
    /// The first variant, if it is an exercise.
    pub exercise: Option<Box<VariantContext>>,
    /// Its initial state, as SVG.
    pub picture: Option<String>,
    /// A description of the picture in words.
    pub description: String,
    /// Its story and demo, if it plays.
    pub play: Option<PrintedStory>,
}

/// The print version of a scene's story and demo.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct PrintedStory {
    /// The beat that is printed on the same sheet as its slide, if there is only one.
    pub only: Option<PrintedFrame>,
    /// The beats of each sheet, if there are several.
    pub frames: Vec<Vec<PrintedFrame>>,
    /// The demo as a space-time diagram with its sentences, one part per sheet. Only in the
    /// document with all slides.
    pub parts: Vec<DiagramPart>,
}

/// The part of a space-time diagram that fits on one sheet.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct DiagramPart {
    /// The diagram as SVG.
    pub lanes: String,
    /// The number of the first of its sentences.
    pub from: usize,
    /// The sentences.
    pub told: Vec<String>,
}

/// The print version of a beat.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct PrintedFrame {
    /// Its number, from 1.
    pub number: usize,
    /// Its sentence as sanitized HTML.
    pub told: String,
    /// Its rule as HTML, if the slide opens with the rule view; otherwise empty.
    pub rule: String,
    /// The picture as SVG.
    pub picture: String,
}

/// The writing direction of a language.
#[derive(Debug, Serialize)]
pub(crate) struct TextDirection {
    /// The value of `dir`: `ltr` or `rtl`.
    pub dir: &'static str,
    /// The arrow that points to the previous slide.
    pub back: char,
    /// The arrow that points to the next slide.
    pub on: char,
}

impl TextDirection {
    /// Returns the writing direction for a language tag.
    pub fn for_language(language: &str) -> TextDirection {
        if words::is_right_to_left(language) {
            TextDirection {
                dir: "rtl",
                back: '→',
                on: '←',
            }
        } else {
            TextDirection {
                dir: "ltr",
                back: '←',
                on: '→',
            }
        }
    }
}

impl Default for TextDirection {
    fn default() -> TextDirection {
        TextDirection::for_language(words::DEFAULT_LANGUAGE)
    }
}

/// The information about the deck that every page needs.
#[derive(Debug, Default, Serialize)]
pub(crate) struct DeckContext {
    /// Its title.
    pub title: String,
    /// One or two sentences, or empty.
    pub description: String,
    /// The author, or empty.
    pub author: String,
    /// The language tag.
    pub language: String,
    /// Its writing direction.
    pub direction: TextDirection,
    /// The states of all slides in order, as ranges: `0-23`, `0-3,7,4`, `10-90/10`.
    pub states: String,
    /// The file names of their pages without the extension, separated by spaces. Empty if all but
    /// the first are named after their states.
    pub pages: String,
    /// The number of the first slide.
    pub first: u32,
    /// The number of the last slide.
    pub last: u32,
    /// The footer of every slide, as sanitized HTML, or empty.
    pub footer: String,
    /// Whether every slide has a logo. The image is embedded in the CSS.
    pub logo: bool,
    /// Whether its stories are turned off. Then a caption stays while its picture plays.
    pub keeps_captions: bool,
    /// The URL of the front page that lists this deck, or empty. A translation has one, too.
    pub front: String,
    /// The file name of the page to read.
    pub read: String,
    /// The URL of the search.
    pub search: String,
    /// Whether that is the search of a site, so that the deck needs no page for it.
    #[serde(skip)]
    pub shares_search: bool,
    /// The URL that opens a copy of the deck in the studio once a page name is appended, or empty.
    pub studio: String,
    /// The other languages in which the deck is available.
    pub languages: Vec<OtherLanguage>,
}

/// A translation of the deck. Its pages have the same file names.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct OtherLanguage {
    /// Its tag: `pt-BR`.
    pub tag: String,
    /// The native name of the language.
    pub name: String,
    /// The folder of its pages, relative to this one: `de/`, `../` or `../fr/`.
    pub folder: String,
}

/// A link out of the deck.
#[derive(Clone, Debug, Serialize)]
pub struct ExitLink {
    /// The URL of the target.
    pub page: String,
    /// The text of the link.
    pub words: String,
}

/// The data of one slide, for its page.
#[derive(Debug, Serialize)]
pub(crate) struct SlideContext<'a> {
    /// Its exercise, if its scene is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exercise: Option<Box<ExerciseContext>>,
    /// Its position in the deck, as readers see it.
    #[serde(rename = "state")]
    pub number: u32,
    /// The file name of its page.
    pub page: &'a str,
    /// The headings above the picture.
    #[serde(flatten)]
    pub headings: HeadingContext<'a>,
    /// Whether it is the last slide of a deck in which readers can guess.
    #[serde(rename = "score")]
    pub shows_score: bool,
    /// Whether it is the last slide, and its `more` therefore the summary of the deck.
    pub summary: bool,
    /// The parts of that summary, if it begins with things to remember.
    pub takeaways: Option<TakeawaysContext>,
    /// On the cover and the last slide, which show the reader's progress: the file names of all
    /// slides, separated by spaces.
    pub pages: Option<String>,
    /// On the same slides: the keys of all slides, separated by spaces.
    pub keys: Option<String>,
    /// The key by which a reader's progress finds the slide after it has moved.
    pub key: &'a str,
    /// Whether it is the first slide and has no title.
    pub cover: bool,
    /// The later moment of its run on which it opens: that of a cover, or the preview of a story.
    pub poster: Option<PosterContext>,
    /// Sanitized HTML, or empty.
    pub caption: Cow<'a, str>,
    /// The number of steps in which the caption appears; 0 if all of it is visible at once.
    pub points: usize,
    /// The length class of the caption, from 1 (short) to 4 (long).
    #[serde(rename = "length")]
    pub caption_length_class: usize,
    /// The classes of `<body>`, which choose the layout.
    pub class: String,
    /// Whether a story or a challenge leads from its question to its headline.
    pub asks: bool,
    /// Whether it has the panel *Explore*.
    pub has_panel: bool,
    /// Whether the reader's progress follows its text, unless a summary shows that.
    pub progress_under_text: bool,
    /// The text columns that templates get under their own name, such as `more`: sanitized HTML,
    /// or empty.
    #[serde(flatten)]
    pub columns: BTreeMap<&'static str, &'a str>,
    /// The previous page, if the slide links back.
    pub prev: Option<String>,
    /// The next page, if the slide links forward.
    pub next: Option<String>,
    /// Whether it is the first slide.
    pub first: bool,
    /// On the last slide of a deck in a series, where to go next.
    pub onward: Option<ExitLink>,
    /// Whether the picture may be reset.
    pub reset: bool,
    /// Whether it says what can be clicked in its picture.
    #[serde(rename = "hint")]
    pub shows_hint: bool,
    /// Whether it has no drawn picture, and is no cover.
    #[serde(rename = "plain")]
    pub is_plain: bool,
    /// Whether its caption stands below the panel, instead of giving way to the sentences.
    pub caption_stays: bool,
    /// Whether it keeps room there, for that caption or for that of a neighbour.
    pub has_lasting: bool,
    /// Whether that caption ends in a small line, which says what to click.
    pub instructs: bool,
    /// The picture as SVG, or the images of the caption, if there are any.
    pub stage: Option<String>,
    /// A description of the picture in words.
    pub described: String,
    /// Its story and demo, if the scene plays.
    pub play: Option<PlayContext>,
}

/// The headings above the picture of a slide, as plain text and as sanitized HTML.
#[derive(Debug, Serialize)]
pub(crate) struct HeadingContext<'a> {
    /// The section that the slide belongs to, or empty.
    pub section: &'a str,
    /// `section` as HTML.
    pub section_html: &'a str,
    /// Its headline, or else its title, or else the deck's title.
    pub heading: &'a str,
    /// Whether `heading` is only for screen readers: the slide has no title, or an imported page
    /// shows it.
    pub untitled: bool,
    /// `heading` as HTML.
    pub heading_html: Cow<'a, str>,
    /// The question that is displayed until its story has ended, or empty.
    pub question: &'a str,
    /// `question` as HTML.
    pub question_html: &'a str,
}

/// The texts of a challenge to the reader.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct DareContext {
    /// The fewest moves, if it is possible: `possible in 4`.
    pub least: String,
    /// The message for readers who find out that it is impossible, as sanitized HTML.
    pub never: String,
}

/// The story and demo of a scene, for its page.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct PlayContext {
    /// The answers from which readers choose before the story.
    pub answers: Vec<AnswerContext>,
    /// The texts of the controls under the name of their key, such as `buttons`, as sanitized HTML.
    #[serde(flatten)]
    pub controls: BTreeMap<&'static str, Vec<String>>,
    /// Whether a table of values is open beside the picture.
    pub values: bool,
    /// The view with which the slide opens, if any: `rule` or `values`.
    pub opens: Option<&'static str>,
    /// Whether readers decide which message arrives next.
    pub network: bool,
    /// Whether its story is a run that `find` has found.
    pub found: bool,
    /// The hint that messages can be clicked; empty if they cannot.
    pub message_hint: String,
    /// The challenge to the reader, if there is one.
    pub dare: Option<DareContext>,
    /// The values that homework asks for, if the scene is homework.
    pub goal: Option<GoalTable>,
    /// The verdicts in the initial state, as the protocol words them.
    pub judged: Vec<String>,
    /// The index of the one that the picture shows at its evidence, if it has room.
    pub comparing_judge: Option<usize>,
    /// The demo as a space-time diagram in SVG.
    pub lanes: String,
    /// The sentences of the demo, in order.
    pub story: Vec<String>,
    /// The sentence of each beat as sanitized HTML.
    pub told: Vec<String>,
    /// For each beat, the earlier sentence in which the story broke a claim, as plain text. It is
    /// empty up to that sentence.
    pub causes: Vec<String>,
    /// The protocol's introduction for readers, as HTML.
    pub about: String,
    /// The source of the protocol as HTML.
    pub listing: String,
    /// Its rules for the rule view, as HTML.
    pub rules: String,
    /// Its figure as HTML; empty if the deck has none.
    pub algorithm: String,
    /// The possible outcomes of runs, if the slide lists them.
    pub endings: Vec<EndingContext>,
    /// The initial value of the register that readers may guess and then reveal, if there is one.
    pub reveal: Option<String>,
    /// The numbers that readers may change.
    pub numbers: Vec<NumberContext>,
    /// The pictures for the other casts that readers may choose.
    pub casts: Vec<CastVariant>,
    /// Whether the scene has only a story, and so no rules or source to show.
    pub scripted: bool,
    /// The number of seeds.
    pub seeds: usize,
    /// The wire form of the scene, as JSON. On a baked slide, it is the film.
    pub scene: String,
    /// What only a baked slide has. A deck with its own templates has no such slide.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub baked: Option<BakedContext>,
}

/// The texts that the replayer of a baked slide shows.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct BakedContext {
    /// Those that are built in, as JSON that is safe inside a `<script>` element.
    pub words: String,
    /// The HTML of the protocol's sentences.
    pub sentences: Vec<String>,
    /// The HTML of the rule view's cards.
    pub rule_cards: Vec<String>,
}

/// A number that readers may change.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct NumberContext {
    /// The name of the things that it counts, such as `replicas`.
    pub name: String,
    /// The values from which readers choose.
    pub values: Vec<u32>,
    /// The initial value.
    pub now: u32,
}

/// The picture of a scene with another cast.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct CastVariant {
    /// The number of actors of each role, as the player writes it: `1,5`.
    pub cast: String,
    /// The picture as SVG, with its style.
    pub picture: String,
    /// Its description in words.
    pub described: String,
}

/// One possible outcome of a run.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct EndingContext {
    /// The outcome: `1`.
    pub outcome: String,
    /// Its label: `elected 1`.
    pub words: String,
    /// A run with this outcome, as a URL fragment.
    pub run: String,
}

/// One slide in the overview.
#[derive(Debug, Serialize)]
pub(crate) struct OverviewEntry {
    /// Its position in the deck, as readers see it.
    #[serde(rename = "state")]
    pub displayed_number: u32,
    /// Its number in the table, if no slide is shown with that number. Texts may link to it.
    #[serde(rename = "row")]
    pub number_in_table: Option<u32>,
    /// The file name of its page.
    pub page: String,
    /// Its title, or the deck's.
    pub heading: String,
    /// Whether it has no title of its own, and is not the cover.
    pub untitled: bool,
    /// Its question, which an audience sees in place of the heading. Empty if it has none.
    pub question: String,
    /// Its thumbnail, if there is one.
    pub picture: Option<String>,
    /// All its text, so that the browser's search finds it.
    pub words: String,
}

/// An answer from which readers choose.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct AnswerContext {
    /// The answer as sanitized HTML.
    pub say: String,
    /// Whether it is correct. False for all answers until the search that decides it has run.
    pub right: bool,
}

/// A summary that takes the whole slide. Its texts are sanitized HTML.
#[derive(Debug, Serialize)]
pub(crate) struct TakeawaysContext {
    /// The list of things to remember.
    pub points: String,
    /// The heading under which the rest is folded away.
    pub heading: String,
    /// That rest.
    pub reading: String,
}
