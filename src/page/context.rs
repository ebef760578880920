//! The data that templates are filled with. `templates/*.html` use exactly these names.
//!
//! Styles and scripts are the larger part of most pages. Each is a [`Value`] that many pages share,
//! so that it is copied only into the finished page.

use crate::draw::animation::Said;
use crate::table::keyed::Placed;
use crate::words;
use serde::Serialize;
use std::borrow::Cow;
use tera::Value;

/// The data that every page needs.
#[derive(Debug, Serialize)]
pub struct PageHead<'a> {
    /// The deck, the same for every page: [`DeckWords`].
    pub deck: &'a Value,
    /// For `<title>`.
    pub title: String,
    /// The content of the `<meta>` with the content security policy.
    pub policy: &'a str,
    /// For `<style>`.
    pub style: Value,
    /// For the `<script>` that runs before anything is painted, if the page has one.
    pub first: Value,
    /// What is shown beside a link to the page, if the address of the deck is known.
    pub preview: Option<Preview>,
}

/// What chats and social networks show beside a link to a page.
#[derive(Debug, Serialize)]
pub struct Preview {
    /// The whole address of the page.
    pub address: String,
    /// What the slide asks, or else its headline.
    pub title: String,
    /// What it is about, or empty.
    pub text: String,
    /// The address of its picture.
    pub picture: String,
    /// The width of the picture …
    pub width: u32,
    /// … and its height.
    pub height: u32,
}

/// The data for `page.html`.
#[derive(Debug, Serialize)]
pub struct SlidePage<'a> {
    /// The data that every page needs.
    #[serde(flatten)]
    pub head: PageHead<'a>,
    /// For the `<script>` at the end of the page, after all its text.
    pub script: Value,
    /// This slide.
    pub slide: SlideWords<'a>,
    /// The slide as it is printed, if it has a scene. Others are printed as they are.
    pub sheet: Option<Sheet<'a>>,
}

/// The data for `moved.html`, which leads on to the page of a slide.
#[derive(Debug, Serialize)]
pub struct MovedPage<'a> {
    /// The data that every page needs.
    #[serde(flatten)]
    pub head: PageHead<'a>,
    /// The file name of the page.
    pub page: &'a str,
    /// For the `<script>` that opens it.
    pub script: String,
}

/// The data for `overview.html`.
#[derive(Debug, Serialize)]
pub struct OverviewPage<'a> {
    /// The data that every page needs.
    #[serde(flatten)]
    pub head: PageHead<'a>,
    /// For the `<script>` at the end.
    pub script: Value,
    /// All slides in order.
    pub slides: Vec<SmallSlide>,
}

/// The data for `front.html`.
#[derive(Debug, Serialize)]
pub struct FrontPage<'a> {
    /// The data that every page needs. Its `deck` holds the title of this page.
    #[serde(flatten)]
    pub head: PageHead<'a>,
    /// The page on which readers can make lessons, or empty.
    pub studio: String,
    /// The decks in order.
    pub decks: Vec<FrontDeck<'a>>,
}

/// A deck as listed on the front page.
#[derive(Debug, Serialize)]
pub struct FrontDeck<'a> {
    /// Its number, from 1.
    pub number: usize,
    /// The address of its first page.
    pub page: String,
    /// The decks to read before this one.
    pub needs: Vec<NeededDeck<'a>>,
    /// The direction in which it is written.
    pub direction: Direction,
    /// What it says about itself.
    #[serde(flatten)]
    pub card: &'a Card,
}

/// A deck on the front page that another one builds on.
#[derive(Debug, Serialize)]
pub struct NeededDeck<'a> {
    /// Its title.
    pub title: &'a str,
    /// Its language tag.
    pub language: &'a str,
    /// The address of its first page.
    pub page: String,
}

/// A summary of a deck for the front page.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Card {
    /// Its title.
    pub title: String,
    /// Whether readers can change a copy of it.
    #[serde(skip)]
    pub change: bool,
    /// One or two sentences, or empty.
    pub description: String,
    /// What readers will have learned, point by point …
    pub learn: Vec<String>,
    /// … and the heading above these points.
    pub learn_heading: String,
    /// The heading above the decks to read first …
    pub needs_heading: String,
    /// … and their names.
    #[serde(skip)]
    pub needs: Vec<Placed<String>>,
    /// The language tag.
    pub language: String,
    /// The time it takes, as text.
    pub time: String,
    /// A picture as SVG, if it has any, which may play one of its stories …
    pub picture: Option<String>,
    /// … with these sentences …
    pub said: Vec<Said>,
    /// … and this style.
    #[serde(skip)]
    pub style: String,
    /// Its theme.
    #[serde(skip)]
    pub theme: String,
    /// How many slides it has.
    #[serde(skip)]
    pub n_slides: usize,
}

/// The data for `print.html`.
#[derive(Debug, Serialize)]
pub struct PaperPage<'a> {
    /// The data that every page needs.
    #[serde(flatten)]
    pub head: PageHead<'a>,
    /// All slides in order.
    pub sheets: Vec<Sheet<'a>>,
    /// Whether they can be printed with the speaker's notes.
    pub has_notes: bool,
    /// For the `<script>` at the end of the page.
    pub script: Value,
}

/// The data for `present.html` and `deck.html`.
#[derive(Debug, Serialize)]
pub struct TalkPage<'a> {
    /// The data that every page needs.
    #[serde(flatten)]
    pub head: PageHead<'a>,
    /// All slides for paper, or empty.
    pub sheets: Vec<Sheet<'a>>,
    /// Whether they can be printed with the speaker's notes.
    pub has_notes: bool,
    /// The pages and notes for the script, as JSON.
    pub talk: String,
    /// The notes of each slide as sanitized HTML; empty if the deck is built without them.
    pub notes: Vec<&'a str>,
    /// For the `<script>` at the end of the page.
    pub present_script: Value,
}

/// One slide on paper.
#[derive(Debug, Serialize)]
pub struct Sheet<'a> {
    /// The file name of its page, to which links in the same document lead.
    pub page: &'a str,
    /// The position of the slide, as readers see it.
    pub state: u32,
    /// What stands above the picture.
    #[serde(flatten)]
    pub headings: HeadingWords<'a>,
    /// The answers from which readers choose.
    pub answers: Vec<AnswerWords>,
    /// Whether it is the first slide and has no title.
    pub cover: bool,
    /// Sanitized HTML, or empty.
    pub caption: String,
    /// The length class of the caption, from 1 (short) to 4 (long).
    pub length: usize,
    /// The picture as SVG, if there is one.
    pub picture: Option<String>,
    /// A description of the picture in words.
    pub described: String,
    /// The speaker's notes as they are written; empty if the deck is built without them …
    pub notes: String,
    /// … and as sanitized HTML.
    pub notes_html: String,
    /// Its story and demo, if the scene plays.
    pub play: Option<SheetPlay>,
}

/// A scene on paper, for all pages that print it.
#[derive(Clone, Default)]
pub struct Printed {
    /// Its opening, as SVG.
    pub picture: Option<String>,
    /// A description of the picture in words.
    pub described: String,
    /// Its story and demo, if it plays.
    pub play: Option<SheetPlay>,
}

/// The story and demo of a scene, on paper.
#[derive(Clone, Debug, Serialize)]
pub struct SheetPlay {
    /// The beat that is printed on the same sheet as its slide, if there is only one.
    pub only: Option<SheetFrame>,
    /// The beats of each sheet, if there are several.
    pub frames: Vec<Vec<SheetFrame>>,
    /// The demo as a space-time diagram with its sentences, one part per sheet. Only in the
    /// document with all slides.
    pub parts: Vec<SheetPart>,
}

/// A part of a diagram.
#[derive(Clone, Debug, Serialize)]
pub struct SheetPart {
    /// The diagram as SVG.
    pub lanes: String,
    /// The number of the first of its sentences.
    pub from: usize,
    /// The sentences.
    pub told: Vec<String>,
}

/// A beat on paper.
#[derive(Clone, Debug, Serialize)]
pub struct SheetFrame {
    /// Its number, from 1.
    pub number: usize,
    /// Its sentence as sanitized HTML.
    pub told: String,
    /// The picture as SVG.
    pub picture: String,
}

/// The direction in which a language is written.
#[derive(Debug, Serialize)]
pub struct Direction {
    /// The value of `dir`: `ltr` or `rtl`.
    pub dir: &'static str,
    /// The arrow that points back …
    pub back: char,
    /// … and the one that points on.
    pub on: char,
}

impl Direction {
    /// The direction of this language.
    pub fn of(language: &str) -> Direction {
        if words::is_right_to_left(language) {
            Direction {
                dir: "rtl",
                back: '→',
                on: '←',
            }
        } else {
            Direction {
                dir: "ltr",
                back: '←',
                on: '→',
            }
        }
    }
}

impl Default for Direction {
    fn default() -> Direction {
        Direction::of(words::LANGUAGE)
    }
}

/// The information about the deck that every page needs.
#[derive(Debug, Default, Serialize)]
pub struct DeckWords {
    /// Its title.
    pub title: String,
    /// One or two sentences, or empty.
    pub description: String,
    /// The author, or empty.
    pub author: String,
    /// The language tag.
    pub language: String,
    /// The direction in which it is written.
    pub direction: Direction,
    /// The states of all slides in order, as ranges: `0-23`, `0-3,7,4`, `10-90/10`.
    pub states: String,
    /// The names of their pages without the ending, separated by spaces. Empty if all but the first
    /// are called by their states.
    pub pages: String,
    /// The number of the last slide.
    pub last: u32,
    /// A line that stands on every slide, as sanitized HTML, or empty.
    pub footer: String,
    /// Whether there is a logo on every slide. Its image is in the style.
    pub logo: bool,
    /// Whether there is a front page that lists this deck among others.
    pub above: bool,
    /// What comes before the name of a page in the link to change a copy of it, or empty.
    pub studio: String,
    /// The other languages in which there is the same deck.
    pub languages: Vec<OtherLanguage>,
}

/// Another language in which there is the same deck, with the same names of pages.
#[derive(Clone, Debug, Serialize)]
pub struct OtherLanguage {
    /// Its tag: `pt-BR`.
    pub tag: String,
    /// What it calls itself.
    pub name: String,
    /// The folder of its pages, seen from this one: `de/`, `../` or `../fr/`.
    pub folder: String,
}

/// A link out of the deck.
#[derive(Debug, Serialize)]
pub struct Onward {
    /// The address of the page.
    pub page: String,
    /// The text of the link.
    pub words: String,
}

/// The data of one slide, for its page.
#[derive(Debug, Serialize)]
pub struct SlideWords<'a> {
    /// Its position in the deck, as readers see it.
    pub state: u32,
    /// The file name of its page.
    pub page: &'a str,
    /// What stands above the picture.
    #[serde(flatten)]
    pub headings: HeadingWords<'a>,
    /// Whether it is the last slide of a deck in which readers can guess.
    pub score: bool,
    /// Whether it is the first slide and has no title.
    pub cover: bool,
    /// Sanitized HTML, or empty.
    pub caption: Cow<'a, str>,
    /// The number of points in the caption that appear one by one; 0 if all are there at once.
    pub points: usize,
    /// The length class of the caption, from 1 (short) to 4 (long).
    pub length: usize,
    /// Whether there is no drawn picture, so that text and images share the room.
    pub plain: bool,
    /// Whether it opens the deck or a part of it: a headline with at most a few words.
    pub opens: bool,
    /// What templates of earlier versions ask for: whether the text is beside its headline.
    pub beside: bool,
    /// Further details for the reader: sanitized HTML, or empty.
    pub more: &'a str,
    /// The previous page, if the slide links back.
    pub prev: Option<String>,
    /// The next page, if the slide links on.
    pub next: Option<String>,
    /// Whether it is the first slide.
    pub first: bool,
    /// On the last slide of a deck that has others beside it, where to go next.
    pub onward: Option<Onward>,
    /// Whether the picture may be reset.
    pub reset: bool,
    /// Whether it explains the signs in pictures that play: it is the first slide with one.
    pub hint: bool,
    /// The picture as SVG, or the images of the caption, if there are any.
    pub stage: Option<String>,
    /// A description of the picture in words.
    pub described: String,
    /// Its story and demo, if the scene plays.
    pub play: Option<PlayWords>,
}

/// What stands above the picture of a slide, without markup and as sanitized HTML.
#[derive(Debug, Serialize)]
pub struct HeadingWords<'a> {
    /// The section that it belongs to, or empty …
    pub section: &'a str,
    /// … and the same as HTML.
    pub section_html: &'a str,
    /// Its headline, or else its title, or else the deck's title …
    pub heading: &'a str,
    /// … and the same as HTML.
    pub heading_html: Cow<'a, str>,
    /// What it asks until its story has ended, or empty …
    pub question: &'a str,
    /// … and the same as HTML.
    pub question_html: &'a str,
}

/// What readers are dared to do.
#[derive(Debug, Serialize)]
pub struct DareWords {
    /// The fewest moves, if it is possible: `possible in 4`.
    pub least: String,
    /// The sentence for those who have found out that it is impossible, as sanitized HTML.
    pub never: String,
}

/// The story and demo of a scene, for its page.
#[derive(Debug, Serialize)]
pub struct PlayWords {
    /// The answers from which readers choose before the story.
    pub answers: Vec<AnswerWords>,
    /// The texts of the buttons below the picture, as sanitized HTML.
    pub buttons: Vec<String>,
    /// Whether a table of values is open beside the picture.
    pub values: bool,
    /// Whether readers decide which message arrives next.
    pub network: bool,
    /// What they are dared to do, if anything.
    pub dare: Option<DareWords>,
    /// The verdicts at the opening, in the words of the protocol.
    pub judged: Vec<String>,
    /// The demo as a space-time diagram in SVG.
    pub lanes: String,
    /// The sentences of the demo, in order.
    pub story: Vec<String>,
    /// The sentence of each beat as sanitized HTML.
    pub told: Vec<String>,
    /// What the protocol says to its readers, as HTML.
    pub about: String,
    /// The protocol as HTML.
    pub listing: String,
    /// The ways in which runs can end, if the slide lists them.
    pub endings: Vec<EndingWords>,
    /// If there is a register whose value readers may guess and then reveal, its value at the
    /// opening.
    pub reveal: Option<String>,
    /// The numbers that readers may change …
    pub numbers: Vec<NumberWords>,
    /// … and the pictures with other casts.
    pub casts: Vec<OtherCast>,
    /// The number of seeds.
    pub seeds: usize,
    /// The wire form of the scene, as JSON.
    pub scene: String,
}

/// A number that readers may change.
#[derive(Debug, Serialize)]
pub struct NumberWords {
    /// What it counts: `replicas`.
    pub name: String,
    /// The values from which readers choose.
    pub values: Vec<u32>,
    /// The one with which the slide opens.
    pub now: u32,
}

/// The picture of a scene with another cast.
#[derive(Debug, Serialize)]
pub struct OtherCast {
    /// The number of actors of each role, as the player writes it: `1,5`.
    pub cast: String,
    /// The picture as SVG, with its style.
    pub picture: String,
    /// Its description in words.
    pub described: String,
}

/// One way in which runs can end.
#[derive(Debug, Serialize)]
pub struct EndingWords {
    /// The outcome: `1`.
    pub outcome: String,
    /// What the slide calls it: `elected 1`.
    pub words: String,
    /// A run that ends this way, as the fragment of a link.
    pub run: String,
}

/// One slide in the overview.
#[derive(Debug, Serialize)]
pub struct SmallSlide {
    /// Its position in the deck, as readers see it.
    pub state: u32,
    /// Its number in the table, if no slide is shown with that number. Texts may link to it.
    pub row: Option<u32>,
    /// The file name of its page.
    pub page: String,
    /// Its title, or the deck's.
    pub heading: String,
    /// Its small picture as SVG, if there is one.
    pub picture: Option<String>,
    /// All its words, so that a browser finds them.
    pub words: String,
}

/// An answer from which readers choose.
#[derive(Debug, Serialize)]
pub struct AnswerWords {
    /// The answer as sanitized HTML.
    pub say: String,
    /// Whether it is right. No answer is until the search that decides it has run.
    pub right: bool,
}
