//! Renders Markdown as HTML that is safe to publish: titles, captions, further details, notes, and
//! the sentences of stories.
//!
//! We validate the Markdown itself, because errors there can be reported with their spans. The
//! resulting HTML then goes through a sanitizer, which knows HTML better than our checks do, so the
//! page is safe even if a check misses something.

use crate::deck::filler::strip_filler_chars;
use crate::deck::foreign_markup::{self, MarkupWarning};
use crate::deck::highlight::{escape_html, highlight_protocol_line};
use crate::deck::image::Image;
use crate::deck::image_options::{ImageOptions, Width};
use crate::deck::macros::Macros;
use crate::deck::markdown::{self, PreparedMarkdown};
use crate::deck::pdf_page::PageText;
use crate::deck::punctuation::PunctuationTracker;
use crate::deck::quotes::QuoteLocalizer;
use crate::deck::sanitizer::{ROLES, Sanitizer};
use crate::deck::{blocks, code, formula, links, markers, pseudocode, steps};
use crate::diagnostic::help::Help;
use crate::diagnostic::{Diagnostic, Diagnostics, Severity, Source, Span, suggest};
use crate::table::translation::Translation;
use crate::table::tsv::Cell;
use math_core::MathDisplay;
use pulldown_cmark::{
    CodeBlockKind, CowStr, Event, HeadingLevel, LinkType, Options, Parser, Tag, TagEnd,
};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::ops::Range;

/// The roles whose colours can be used in captions: `<span class='proposer'>`.
#[derive(Clone, Debug)]
pub struct CaptionRoles {
    /// The CSS class of each role: the one of [`ROLES`] whose colour it has.
    pub classes: BTreeMap<String, &'static str>,
    /// Whether the list is complete. It may not be if the files that declare roles have errors.
    pub is_complete: bool,
}

impl Default for CaptionRoles {
    /// The roles of a deck that does not declare any.
    fn default() -> CaptionRoles {
        let classes = ROLES.map(|role| (role.to_string(), role));
        CaptionRoles {
            classes: classes.into(),
            is_complete: true,
        }
    }
}

impl CaptionRoles {
    /// Returns the CSS class of a role, given its name or its plural.
    fn css_class_for_role(&self, word: &str) -> Option<&'static str> {
        self.classes
            .get(word)
            .or_else(|| self.classes.get(word.strip_suffix('s')?))
            .copied()
    }
}

/// Everything about a deck that is needed to render its texts.
#[derive(Clone, Copy)]
pub struct CaptionContext<'a> {
    /// Resolves a link target to a page of the deck. Returns an empty name for a hidden slide, and
    /// `None` if there is no such page.
    pub resolve_page: &'a dyn Fn(&str) -> Option<String>,
    /// Whether a line break in the text is also one on the page. In a file that is wrapped to fit
    /// an editor, it is not.
    pub preserves_line_breaks: bool,
    /// The roles whose colours words may have.
    pub roles: &'a CaptionRoles,
    /// The language of the deck, which has its own quotation marks.
    pub language: &'a str,
    /// Its own commands for formulas.
    pub macros: &'a Macros,
    /// The files of the deck, with its images.
    pub files: &'a BTreeMap<String, Vec<u8>>,
    /// The sanitizer for all HTML.
    pub sanitizer: &'a Sanitizer,
    /// The translation, if the pages are in another language.
    pub translation: Option<&'a Translation>,
}

impl CaptionContext<'_> {
    /// Returns the cell in the language of the pages.
    fn translate_cell<'c>(&'c self, cell: &Cell<'c>) -> Cell<'c> {
        self.translation.map_or_else(
            || cell.clone(),
            |translation| translation.translate_cell(cell),
        )
    }
}

/// The maximum nesting depth of lists, quotes, links and so on. Deeper nesting is of no use in
/// browsers, and is slow to sanitize because the sanitizer looks at all open elements whenever it
/// opens another.
const NESTING_DEPTH_MAX: usize = 16;

/// How many characters are scanned for the end of an image's file name.
const FILE_NAME_MAX: usize = 500;

/// The inline HTML tags that authors may write.
const INLINE_TAGS: [&str; 11] = [
    "b", "del", "em", "i", "mark", "s", "small", "strong", "sub", "sup", "u",
];
/// The languages of code blocks that other programs draw as diagrams.
const DIAGRAM_LANGUAGES: [&str; 6] = ["d2", "dot", "graphviz", "mermaid", "plantuml", "puml"];
/// The languages of code blocks that can have formulas.
const PSEUDOCODE_LANGUAGES: [&str; 2] = ["algorithm", "pseudocode"];
/// The proportions of a photo that can be cropped to those of a screen without losing its subject.
const CROPPED_RATIOS: Range<f64> = 1.3..2.2;

/// A caption, ready for a page.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Caption {
    /// Sanitized HTML; empty if there is no caption.
    pub html: String,
    /// The text without markup.
    pub text: String,
    /// The images of the slide as HTML, if they have been taken out of the text.
    pub images: String,
    /// Whether these images come after the text.
    pub images_follow: bool,
    /// The side of the text on which the author wants these images: `left` or `right`.
    pub images_side: Option<&'static str>,
    /// The width that they get there, in percent.
    pub images_width: Option<u8>,
    /// The image that fills the slide, if there is one.
    pub backdrop: Option<Box<Backdrop>>,
    /// The number of steps in which the text appears; 0 if all of it is there at once.
    pub n_steps: usize,
}

/// An image that fills its slide.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Backdrop {
    /// Its `<img>`.
    pub image: String,
    /// Whether it may be cropped to the shape of the screen.
    pub is_croppable: bool,
    /// For an imported page, the SVG that makes its text and its links usable.
    pub overlay: Option<String>,
    /// The text of that page.
    pub text: String,
}

/// The purpose of a text, which decides what it may contain.
#[derive(Clone, Copy, PartialEq, Eq)]
enum TextKind {
    /// The main text of a slide.
    SlideText,
    Caption,
    /// A title, or another single line.
    Line,
    /// Notes for the speaker.
    Notes,
}

/// Stands in for an image or for code while the HTML is sanitized. We have written their HTML, and
/// the sanitizer would not allow it. A deck cannot contain this control character.
const PLACEHOLDER: char = '\u{3}';

/// Renders the main text of a slide. Its images become the picture of the slide, unless they have a
/// place of their own, and it can appear in steps.
pub fn render_slide_text(
    cell: &Cell<'_>,
    is_one_by_one: bool,
    context: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Caption {
    let mut caption = render_blocks(cell, TextKind::SlideText, context, diagnostics);
    (caption.html, caption.n_steps) = steps::number_steps(caption.html, is_one_by_one);
    caption
}

/// Renders any other text that readers see, such as a sentence of a story.
pub fn render_caption(
    cell: &Cell<'_>,
    context: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Caption {
    render_blocks(cell, TextKind::Caption, context, diagnostics)
}

/// Renders a text without the speaker notes that other programs embed in it.
fn render_blocks(
    cell: &Cell<'_>,
    kind: TextKind,
    context: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Caption {
    let cell = &context.translate_cell(cell);
    let lines = markdown::expand_line_ending_br_tags(cell.text);
    let (public, warnings) = foreign_markup::blank_hidden_blocks(&lines);
    diagnostics.extend(warnings.into_iter().map(|warning| {
        Diagnostic::warning(cell.subspan(warning.range), warning.message).help(warning.help)
    }));

    let markdown = PreparedMarkdown::from_cell(&public);
    render_markdown(cell, &markdown, kind, context, diagnostics).unwrap_or_default()
}

/// Renders a single line, such as a title. Invalid markup is shown as it is written.
pub fn render_inline_markdown(
    cell: &Cell<'_>,
    context: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Caption {
    let cell = &context.translate_cell(cell);
    let markdown = PreparedMarkdown::from_single_line(cell.text);
    let line = render_markdown(cell, &markdown, TextKind::Line, context, diagnostics);
    let Some(mut line) = line else {
        return literal_caption(cell);
    };

    // The parser makes a paragraph of any text, but a line goes inside another element.
    let inner = line
        .html
        .strip_prefix("<p>")
        .and_then(|html| html.strip_suffix("</p>"));
    line.html = inner.unwrap_or(&line.html).trim().to_string();
    line
}

/// Renders speaker notes. Invalid markup is shown as it is written, and the plain text is the
/// Markdown source.
pub fn render_speaker_notes(
    cell: &Cell<'_>,
    context: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Caption {
    let cell = context.translate_cell(cell);
    let cell = Cell {
        text: cell.text.trim(),
        span: cell.span.clone(),
    };

    let markdown = PreparedMarkdown::from_cell(cell.text);
    let notes = render_markdown(&cell, &markdown, TextKind::Notes, context, diagnostics);
    let text = markdown::br_tags_to_hard_breaks(cell.text).into_owned();
    Caption {
        text,
        ..notes.unwrap_or_else(|| literal_caption(&cell))
    }
}

/// Returns the cell as literal text, without interpreting any markup.
fn literal_caption(cell: &Cell<'_>) -> Caption {
    let text = cell.text.trim().to_string();
    Caption {
        html: escape_html(&text),
        text,
        ..Caption::default()
    }
}

/// Renders prepared Markdown. Returns `None` if the text is nested too deeply.
fn render_markdown(
    cell: &Cell<'_>,
    markdown: &PreparedMarkdown,
    kind: TextKind,
    context: &CaptionContext<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<Caption> {
    if cell.text.trim().is_empty() {
        return Some(Caption::default());
    }

    let mut renderer = CaptionRenderer {
        cell,
        context,
        markdown,
        kind,
        punctuation: PunctuationTracker::default(),
        quotes: QuoteLocalizer::for_language(context.language),
        open_tags: Vec::new(),
        footnotes: Vec::new(),
        is_in_footnote: false,
        caption: Caption::default(),
        skipped_until: 0,
        depth: 0,
        next_item_number: None,
        unparsed_markers: [None; 2],
        cell_end: 0,
        text: String::with_capacity(cell.text.len()),
        replacements: Vec::new(),
        diagnostics,
    };

    let events = renderer.parse_and_rewrite_events()?;
    let mut html = String::with_capacity(cell.text.len() * 2);
    pulldown_cmark::html::push_html(&mut html, events.into_iter());
    let html = context.sanitizer.sanitize(&prepare_for_sanitizer(&html));
    let mut html = blocks::build_columns_and_boxes(links::open_external_links_in_new_tabs(&html));
    if kind != TextKind::SlideText && html.contains(markers::PAUSE) {
        html = html.replace(markers::PAUSE, "").replace("<p></p>\n", "");
    }

    let html = attach_punctuation_to_formulas(html.trim_end());
    Some(Caption {
        html: fill_placeholders(&html, &renderer.replacements),
        text: markers::strip_markers(&renderer.text).trim().to_string(),
        ..renderer.caption
    })
}

/// Puts images and code into sanitized HTML. A paragraph of nothing but images is centred.
fn fill_placeholders(html: &str, replacements: &[String]) -> String {
    let mut parts = html.split(PLACEHOLDER);
    let mut html = parts.next().unwrap_or_default().to_string();
    let parts: Vec<&str> = parts.collect();
    for (index, replacement) in replacements.iter().take(parts.len()).enumerate() {
        let mut after = parts[index..]
            .iter()
            .map(|it| it.trim().trim_start_matches("<br>"));
        let is_alone = after
            .find(|it| !it.is_empty())
            .is_some_and(|it| it.starts_with("</p>"));
        if is_alone && html.ends_with("<p>") && replacement.contains("class=\"sized\"") {
            html.insert_str(html.len() - 1, " class=\"figures\"");
        }
        html.extend([replacement, parts[index]]);
    }
    html
}

/// Validates the Markdown events of one text, and rewrites them for the HTML writer.
struct CaptionRenderer<'a> {
    cell: &'a Cell<'a>,
    context: &'a CaptionContext<'a>,
    markdown: &'a PreparedMarkdown,
    kind: TextKind,
    punctuation: PunctuationTracker,
    quotes: QuoteLocalizer,
    /// The inline HTML tags that are currently open, with their ranges.
    open_tags: Vec<(&'static str, Range<usize>)>,
    /// The names of the footnotes, in the order in which the text mentions them.
    footnotes: Vec<String>,
    /// Whether the current event is inside the definition of a footnote.
    is_in_footnote: bool,
    /// The images that have been taken out of the text.
    caption: Caption,
    /// The offset up to which the text has been read as the attributes of an image.
    skipped_until: usize,
    /// The number of Markdown elements that are currently open.
    depth: usize,
    /// The number of the next item of the current list, if it does not count from 1.
    next_item_number: Option<u64>,
    /// The offsets of the last `$` and the last `![` that the parser has left as plain text.
    unparsed_markers: [Option<usize>; 2],
    /// The offset at which the last table cell ended.
    cell_end: usize,
    /// The text without markup.
    text: String,
    /// The HTML for each [`PLACEHOLDER`].
    replacements: Vec<String>,
    diagnostics: &'a mut Diagnostics,
}

impl<'a> CaptionRenderer<'a> {
    /// Returns whether the text is lenient: invalid markup is shown literally, with a warning
    /// instead of an error. That applies to the texts that earlier versions did not treat as
    /// Markdown, so that old decks build.
    fn tolerates_invalid_markup(&self) -> bool {
        matches!(self.kind, TextKind::Line | TextKind::Notes)
    }

    /// Parses the text into events for the HTML writer. Returns `None` if it is nested too deeply.
    fn parse_and_rewrite_events(&mut self) -> Option<Vec<Event<'a>>> {
        let mut options = Options::ENABLE_TABLES
            | Options::ENABLE_MATH
            | Options::ENABLE_STRIKETHROUGH
            | Options::ENABLE_FOOTNOTES;
        options.set(
            Options::ENABLE_SMART_PUNCTUATION,
            !self.tolerates_invalid_markup(),
        );
        let mut parser = Parser::new_ext(&self.markdown.text, options).into_offset_iter();
        let mut events: Vec<Event<'a>> = Vec::new();
        for line in foreign_markup::find_unused_link_definitions(
            &self.markdown.text,
            parser.reference_definitions(),
        ) {
            let message = "this line defines a link that is never used, so the line is not shown";
            self.report_warning(line, message, "to show it, remove the colon after `]`");
        }

        while let Some((event, range)) = parser.next() {
            if self.tolerates_invalid_markup() && !self.check_renderable_as_markup(&event, &range) {
                if let Event::Start(_) = event {
                    // Its contents stay literal too. Consuming them decrements the depth.
                    self.depth += 1;
                    self.consume_element_text(&mut parser);
                }

                push_unless_blank(&mut events, self.emit_as_literal(range));
                continue;
            }

            self.validate_event(&event, range.clone());
            if self.depth + self.open_tags.len() > NESTING_DEPTH_MAX {
                let message =
                    format!("more than {NESTING_DEPTH_MAX} nested lists, quotes or spans");
                self.report_error(range, message, "reduce the nesting");
                return None;
            }

            self.rewrite_event(event, range, &mut parser, &mut events);
        }

        self.report_unclosed_tags_and_reset();
        Some(events)
    }

    /// Appends what the HTML writer gets for an event. Images and code consume their contents.
    fn rewrite_event(
        &mut self,
        event: Event<'a>,
        range: Range<usize>,
        parser: &mut impl Iterator<Item = (Event<'a>, Range<usize>)>,
        events: &mut Vec<Event<'a>>,
    ) {
        let event = match event {
            Event::Text(_) if range.start < self.skipped_until => {
                let rest = self.markdown.text.get(self.skipped_until..range.end);
                let rest = rest
                    .filter(|it| !it.is_empty())
                    .map(|it| Event::Text(it.into()));
                rest.map(|rest| self.rewrite_event_and_collect_text(rest, &range))
            }
            Event::Start(Tag::Image {
                dest_url, title, ..
            }) => {
                let written = RawImage {
                    name: &strip_filler_chars(&dest_url),
                    alt: &self.consume_element_text(parser),
                    title: &markers::restore_highlight_signs(&strip_filler_chars(&title)),
                };
                self.render_image(&written, range)
            }
            Event::Start(Tag::CodeBlock(kind)) => {
                let code = self.consume_element_text(parser);
                let html = self.render_code_block(&kind, &code, range);
                self.replacements.push(html);
                Some(Event::Html(format!("{PLACEHOLDER}\n").into()))
            }
            Event::FootnoteReference(name) => Some(self.footnote_marker(&name)),
            // A footnote becomes a line of small text where it is defined.
            Event::Start(Tag::FootnoteDefinition(name)) => {
                self.is_in_footnote = true;
                events.push(Event::Start(Tag::Paragraph));
                events.push(Event::InlineHtml("<small>".into()));
                events.push(self.footnote_marker(&name));
                Some(Event::Text(" ".into()))
            }
            Event::End(TagEnd::FootnoteDefinition) => {
                self.is_in_footnote = false;
                events.push(Event::InlineHtml("</small>".into()));
                Some(Event::End(TagEnd::Paragraph))
            }
            Event::Code(code) => {
                let code = Event::Code(markers::restore_highlight_signs(&code).into());
                Some(self.rewrite_event_and_collect_text(code, &range))
            }
            Event::InlineMath(latex) => self.render_formula(&latex, MathDisplay::Inline, range),
            Event::DisplayMath(latex) => self.render_formula(&latex, MathDisplay::Block, range),
            Event::Start(Tag::Paragraph) | Event::End(TagEnd::Paragraph) if self.is_in_footnote => {
                None
            }
            event => Some(self.rewrite_event_and_collect_text(event, &range)),
        };

        if let Some(event) = event {
            push_unless_blank(events, event);
        }
    }

    /// Returns the markup at `range` as literal text.
    fn emit_as_literal(&mut self, range: Range<usize>) -> Event<'a> {
        self.warn_about_other_tools_markup(range.clone());
        let typed = strip_filler_chars(&self.markdown.text[range]).into_owned();
        self.text.push_str(&typed);
        Event::Text(typed.into())
    }

    /// Returns the source at `range` if it is punctuation that must not become typographic.
    fn literal_punctuation(&mut self, range: &Range<usize>) -> Option<&'a str> {
        let text = self.markdown.text.as_str();
        let is_literal = self.punctuation.must_stay_literal(text, range.clone());
        is_literal.then(|| &text[range.clone()])
    }

    /// Consumes the rest of the element that has just begun, and returns its text.
    fn consume_element_text(
        &mut self,
        parser: &mut impl Iterator<Item = (Event<'a>, Range<usize>)>,
    ) -> String {
        self.depth -= 1;
        let (mut text, mut depth) = (String::new(), 1);
        for (event, range) in parser {
            match event {
                Event::Start(_) => depth += 1,
                Event::End(_) if depth == 1 => break,
                Event::End(_) => depth -= 1,
                Event::Text(words) => {
                    text.push_str(self.literal_punctuation(&range).unwrap_or(&words));
                }
                Event::Code(words) | Event::InlineMath(words) | Event::DisplayMath(words) => {
                    text.push_str(&words);
                }
                Event::SoftBreak | Event::HardBreak => text.push(' '),
                _ => {}
            }
        }

        markers::restore_highlight_signs(&strip_filler_chars(&text))
    }

    /// Returns whether a lenient text can render this event as markup. Reports invalid links,
    /// images and formulas.
    fn check_renderable_as_markup(&mut self, event: &Event<'_>, range: &Range<usize>) -> bool {
        match event {
            Event::InlineHtml(html) | Event::Html(html) => {
                match (parse_span_class(html), allowed_inline_tag_name(html)) {
                    (Some(role), _) => self.context.roles.classes.contains_key(role),
                    // A tag counts as markup only if it has a partner. A lone `<b>` stays text.
                    (None, Some(tag)) if html.starts_with("</") => {
                        self.open_tags.last().is_some_and(|(open, _)| *open == tag)
                    }
                    (None, Some(tag)) => {
                        self.markdown.text[range.end..].contains(&format!("</{tag}>"))
                    }
                    (None, None) => is_line_break_tag(html),
                }
            }

            Event::Start(Tag::Link {
                link_type: LinkType::Email,
                ..
            }) => true,
            Event::Start(Tag::Link { dest_url, .. }) => {
                self.check_link_target(&strip_filler_chars(dest_url), range.clone())
            }

            Event::Start(Tag::Image { .. }) => {
                let help = match self.kind {
                    TextKind::Notes => "describe it in words; speaker notes cannot contain images",
                    _ => "move the image to the `subtitle` or `more` column",
                };
                self.report_error(range.clone(), "images cannot be shown here", help);
                false
            }

            Event::InlineMath(latex) | Event::DisplayMath(latex) => {
                let before = self.text.len();
                let is_block = matches!(event, Event::DisplayMath(_));
                let display = if is_block {
                    MathDisplay::Block
                } else {
                    MathDisplay::Inline
                };

                let is_formula = self.render_formula(latex, display, range.clone()).is_some();
                // This was only a trial: the formula is added to the plain text when it is
                // rendered.
                self.text.truncate(before);
                is_formula
            }
            _ => true,
        }
    }

    /// Applies the deck's quotation marks, role colours and page names to an event of running text,
    /// and adds it to the plain text.
    fn rewrite_event_and_collect_text(
        &mut self,
        event: Event<'a>,
        range: &Range<usize>,
    ) -> Event<'a> {
        let event = match event {
            Event::SoftBreak if self.context.preserves_line_breaks => Event::HardBreak,
            Event::InlineHtml(html) | Event::Html(html) if is_line_break_tag(&html) => {
                Event::HardBreak
            }
            // Notes need no outline.
            Event::Start(Tag::Heading { .. }) if self.kind == TextKind::Notes => {
                Event::Start(Tag::Paragraph)
            }
            Event::End(TagEnd::Heading(_)) if self.kind == TextKind::Notes => {
                Event::End(TagEnd::Paragraph)
            }
            // A slide has one level of headings below its title.
            Event::Start(Tag::Heading { .. }) => Event::Start(Tag::Heading {
                level: HeadingLevel::H2,
                id: None,
                classes: Vec::new(),
                attrs: Vec::new(),
            }),
            Event::End(TagEnd::Heading(_)) => Event::End(TagEnd::Heading(HeadingLevel::H2)),
            Event::Text(words) => Event::Text(match self.literal_punctuation(range) {
                Some(typed) => typed.into(),
                None if matches!(&self.markdown.text[range.clone()], "\"" | "'") => {
                    let after = self.markdown.text[range.end..].chars().next();
                    self.quotes
                        .localize_mark(&words, after)
                        .map_or(words, CowStr::from)
                }
                None => words,
            }),
            event => resolve_page_link(apply_role_colour(event, self.context.roles), self.context),
        };

        match &event {
            // The digits after the marker are the width of the column.
            Event::Text(words) if words.starts_with(markers::COLUMN) => {}
            Event::Text(words) | Event::Code(words) => self.text.push_str(words),
            Event::Start(Tag::List(first)) => {
                // A list that begins elsewhere than at 1 keeps its numbers in the plain text,
                // because they may be content: `1998. Lamport`.
                self.next_item_number = first.filter(|first| *first != 1);
            }
            Event::Start(Tag::Item) => {
                if let Some(number) = &mut self.next_item_number {
                    self.text.push_str(&format!("{number}. "));
                    *number += 1;
                }
            }
            Event::SoftBreak
            | Event::HardBreak
            | Event::End(
                TagEnd::Paragraph | TagEnd::Heading(_) | TagEnd::Item | TagEnd::TableCell,
            ) => {
                self.text.push(' ');
            }
            Event::End(TagEnd::TableHead | TagEnd::TableRow) => self.text.push('\n'),
            _ => {}
        }

        event
    }

    /// Returns the superscript for a footnote. Footnotes are numbered in order of first mention.
    fn footnote_marker(&mut self, name: &str) -> Event<'a> {
        let known = self.footnotes.iter().position(|note| note == name);
        let index = known.unwrap_or_else(|| {
            self.footnotes.push(name.to_string());
            self.footnotes.len() - 1
        });

        Event::InlineHtml(format!("<sup>{}</sup>", index + 1).into())
    }

    /// Loads an image and returns its placeholder, or `None` if it is extracted or has an error.
    fn render_image(&mut self, raw: &RawImage<'_>, range: Range<usize>) -> Option<Event<'a>> {
        let name = raw.name;
        let image = match Image::load(name, self.context.files) {
            Ok(image) => image,
            Err((message, help)) => {
                self.report_error(range, message, help);
                return None;
            }
        };

        let (mut options, description) = ImageOptions::parse(raw.alt);
        self.skipped_until = range.end + options.read_attributes(&self.markdown.text[range.end..]);
        if description.is_empty() {
            let message = "this image has no alt text for screen readers";
            let side = options
                .side
                .map_or(String::new(), |side| format!("{side}: "));
            let help = format!(
                "describe it between the brackets: `![{side}two copies of a ledger]({name})`"
            );
            let warning = Diagnostic::warning(self.source_span(range.clone()), message);
            self.diagnostics.push(warning.help(help));
        }

        for (message, help) in &image.warnings {
            let warning = Diagnostic::warning(self.source_span(range.clone()), message).help(*help);
            self.diagnostics.push(warning);
        }

        // At depth 1, only its paragraph is open.
        let is_on_slide = self.kind == TextKind::SlideText && self.depth == 1;
        if options.fills && is_on_slide && self.caption.backdrop.is_none() {
            self.caption.backdrop = Some(Box::new(self.render_backdrop(&image, description)));
            return None;
        }

        let (html, title) = (image.to_img_tag(description), escape_html(raw.title));
        let has_own_place = self.markdown.text.contains(markers::COLUMN)
            || self.markdown.text[..range.start].contains(markers::PAUSE)
            || options.width.is_some() && options.side.is_none();
        if is_on_slide && !has_own_place {
            self.extract_image(html, &title, options);
            return None;
        }

        let width = options
            .width
            .or(is_on_slide.then_some(Width::Percent(100.0)));
        if width.is_none() && !title.is_empty() {
            let message = "the title in quotes is not shown below this image";
            let help =
                "give the image a width, like `![50%: …](…)`, or write the title as a line of text";
            self.report_warning(range, message, help);
        }
        let sized = width.map(|width| sized_image_html(&html, &title, width, image.size()));
        self.replacements.push(sized.unwrap_or(html));
        Some(Event::Text(PLACEHOLDER.into()))
    }

    /// Adds an image to those that are the picture of the slide.
    fn extract_image(&mut self, html: String, title: &str, options: ImageOptions) {
        let caption = &mut self.caption;
        if caption.images.is_empty() {
            caption.images_follow = !self.text.trim().is_empty();
        }
        caption.images += &match title {
            "" => html,
            _ => format!("<figure>{html}<figcaption>{title}</figcaption></figure>"),
        };
        caption.images_side = caption.images_side.or(options.side);
        let percent = options.width.map(|width| width.to_percent() as u8);
        caption.images_width = caption.images_width.or(percent);
    }

    fn render_backdrop(&self, image: &Image, description: &str) -> Backdrop {
        let page = PageText::parse(&self.context.files[&image.path]);
        let folder = image.path.rfind('/').map_or("", |end| &image.path[..=end]);
        let resolve_link = |target: &str| {
            if links::is_external_url(target) {
                return Some(target.to_string());
            }
            (self.context.resolve_page)(&format!("{folder}{target}")).filter(|it| !it.is_empty())
        };
        let overlay = page
            .as_ref()
            .map(|page| page.to_overlay(image.size(), resolve_link));
        let (width, height) = image.size();
        Backdrop {
            image: image.to_img_tag(description),
            is_croppable: image.is_photo
                && CROPPED_RATIOS.contains(&(width as f64 / height as f64)),
            overlay: overlay.map(|svg| links::open_external_links_in_new_tabs(&svg)),
            text: page.map(|page| page.to_plain_text()).unwrap_or_default(),
        }
    }

    /// Renders a code block. Protocols have the same colours as in the listing beside a picture.
    fn render_code_block(
        &mut self,
        kind: &CodeBlockKind<'_>,
        code: &str,
        range: Range<usize>,
    ) -> String {
        let info = match kind {
            CodeBlockKind::Fenced(info) => strip_filler_chars(info.trim()),
            CodeBlockKind::Indented => "".into(),
        };
        let (language, stages) = code::parse_info(&info);
        if stages.is_none() {
            let message = "invalid line numbers, so no lines are highlighted";
            let help =
                "write the line numbers after the language, with `|` between steps: `{1|2-4,7}`";
            self.report_warning(range.clone(), message, help);
        }
        if DIAGRAM_LANGUAGES.contains(&language.as_str()) {
            let message =
                format!("`{language}` diagrams are not rendered, so readers see this as code");
            let help = "export the diagram as SVG, save it next to `slides.tsv`, and write \
                        `![what it shows](diagram.svg)`; to draw a protocol, use a scene";
            self.report_warning(range.clone(), message, help);
        }

        self.text.push_str(code);
        let code = code.trim_end();
        let (lines, attributes) = if PSEUDOCODE_LANGUAGES.contains(&language.as_str()) {
            (
                self.render_pseudocode(code, &range),
                " class=\"pseudocode\"",
            )
        } else if language == "protocol" {
            (highlight_protocol(code, self.context.roles), "")
        } else {
            (code::colour_lines(code, &language), "")
        };
        code::join_lines(&lines, &stages.unwrap_or_default(), attributes)
    }

    fn render_pseudocode(&mut self, code: &str, block: &Range<usize>) -> Vec<String> {
        // An author who makes any word bold chooses all keywords.
        let has_automatic_keywords = !code.contains("**");
        let mut render_formula = |latex: &str| match formula::latex_to_mathml(
            latex,
            MathDisplay::Inline,
            self.context.macros,
        ) {
            Ok(mathml) => self.context.sanitizer.sanitize(&mathml),
            Err(error) => {
                let offset = self.markdown.text[block.clone()].find(latex);
                let start = offset.map(|offset| block.start + offset);
                let range = start.map_or(block.clone(), |start| start..start + latex.len());
                self.report_formula_error(range, error.message);
                String::new()
            }
        };
        let lines = code.split('\n');
        let render =
            |line| pseudocode::render_line(line, has_automatic_keywords, &mut render_formula);
        lines.map(render).collect()
    }

    fn render_formula(
        &mut self,
        latex: &str,
        display: MathDisplay,
        range: Range<usize>,
    ) -> Option<Event<'a>> {
        let source = markers::restore_highlight_signs(&strip_filler_chars(latex));
        match formula::latex_to_mathml(&source, display, self.context.macros) {
            Ok(mathml) => {
                self.text.push_str(&formula::mathml_to_plain_text(&mathml));
                Some(Event::InlineHtml(mathml.into()))
            }
            Err(error) => {
                // Skip the dollar signs. The error's range applies only if the parser has passed on
                // the formula unchanged.
                let start = range.start + if display == MathDisplay::Block { 2 } else { 1 };
                let is_verbatim = self.markdown.text[start..].starts_with(&source);
                let part = start + error.range.start..start + error.range.end;
                self.report_formula_error(if is_verbatim { part } else { range }, error.message);
                None
            }
        }
    }

    fn report_formula_error(&mut self, range: Range<usize>, message: String) {
        let help = if message.starts_with("unknown command") {
            "check the spelling, or add `\\newcommand{\\name}{…}` to `macros` in deck.toml"
        } else {
            "formulas are written in LaTeX, like `$\\frac{n}{2}$`; for a dollar sign, write `\\$`"
        };
        self.report_error(range, message, help);
    }

    /// Tracks the nesting depth, and reports what a text must not contain.
    fn validate_event(&mut self, event: &Event<'_>, range: Range<usize>) {
        match event {
            Event::Start(_) => self.depth += 1,
            Event::End(_) => self.depth -= 1,
            _ => {}
        }

        match event {
            Event::InlineHtml(html) | Event::Html(html) => self.check_html_tag(html, range),
            // Lenient texts have had their links checked already, and may have headings and rules.
            Event::Start(Tag::Link { .. } | Tag::Heading { .. }) | Event::Rule
                if self.tolerates_invalid_markup() => {}
            Event::Start(Tag::Link {
                link_type: LinkType::Email,
                ..
            }) => {}
            Event::Start(Tag::Link { dest_url, .. }) => {
                self.check_link_target(&strip_filler_chars(dest_url), range);
            }
            // People mean such a line as a rule or a pause.
            Event::Start(Tag::Heading { .. })
                if !self.markdown.text[range.start..].starts_with('#') =>
            {
                let message = "the last line turns the text above it into a heading";
                self.report_error(
                    range,
                    message,
                    "remove that line; for a heading, start the line with `## `",
                );
            }
            Event::Rule => self.report_error(
                range,
                "a caption cannot contain a horizontal line",
                "start the caption with a word",
            ),
            Event::Text(_) => {
                self.warn_about_other_tools_markup(range.clone());
                self.check_malformed_math_and_images(range);
            }
            Event::End(TagEnd::Paragraph) => self.report_unclosed_tags_and_reset(),
            Event::Start(Tag::Emphasis) => self.check_accidental_emphasis(range.start),
            Event::Start(Tag::List(None)) => self.check_mixed_list_markers(range.start),
            Event::End(TagEnd::TableCell) => self.cell_end = range.end,
            Event::End(TagEnd::TableRow) => self.check_extra_table_cells(range.end),
            _ => {}
        }
    }

    /// Warns about a product such as `2*10*3`, which would be shown as one number.
    fn check_accidental_emphasis(&mut self, start: usize) {
        let (before, rest) = self.markdown.text.split_at(start);
        let is_factor = |sign: char| sign.is_ascii_alphanumeric() || sign == ')';
        if rest.starts_with('*') && before.ends_with(is_factor) {
            let message = "this `*` starts italics inside a word, so it is not shown";
            self.report_warning(
                start..start + 1,
                message,
                "for multiplication, write `×` or `\\*`",
            );
        }
    }

    /// Warns about pros and cons: a list with `-` right after one with `+`, or the other way round.
    fn check_mixed_list_markers(&mut self, start: usize) {
        let (before, list) = self.markdown.text.split_at(start);
        let above = before.trim_end().rsplit('\n').next().unwrap_or_default();
        let pair = (above.get(..2), list.get(..2));
        if matches!(pair, (Some("+ "), Some("- ")) | (Some("- "), Some("+ "))) {
            let message = "`+` and `-` bullets look the same on the slide";
            let help = "to show the sign, put a backslash before it: `\\+` and `\\-`";
            self.report_warning(start..start + 1, message, help);
        }
    }

    /// Warns about the cells that the parser drops from a row that is longer than the header.
    fn check_extra_table_cells(&mut self, end: usize) {
        let rest = self
            .markdown
            .text
            .get(self.cell_end..end)
            .unwrap_or_default();
        if rest.contains(|sign: char| sign != '|' && !sign.is_whitespace()) {
            let message = "this row has more cells than the header, so the extra cells are ignored";
            let help = "add a column to the first two lines; for a `|` in a cell, write `\\|`";
            self.report_warning(
                self.cell_end..self.cell_end + rest.trim_end().len(),
                message,
                help,
            );
        }
    }

    /// Warns about the markup of other programs in running text that readers see.
    fn warn_about_other_tools_markup(&mut self, range: Range<usize>) {
        if self.kind == TextKind::Notes {
            return;
        }
        let text = self.markdown.text.as_str();
        // Only the cells of slides are pasted from other programs line by line.
        let has_lines = self.kind != TextKind::Line && self.context.preserves_line_breaks;
        let line =
            has_lines.then(|| foreign_markup::detect_unsupported_line_markup(text, range.start));

        for warning in
            line.flatten()
                .into_iter()
                .chain(foreign_markup::detect_unsupported_inline_markup(
                    text, range,
                ))
        {
            let MarkupWarning {
                range,
                message,
                help,
            } = warning;
            self.report_warning(range, message, help);
        }
    }

    /// Reports formulas and images that the parser has not recognized, because readers would see
    /// them as they are written.
    fn check_malformed_math_and_images(&mut self, range: Range<usize>) {
        let text = self.markdown.text.as_str();
        let [dollar, image] = &mut self.unparsed_markers;
        // The parser emits a delimiter that it could not match as a text event of its own.

        match &text[range.clone()] {
            "$" if !text[..range.start].ends_with('\\')
                && !markdown::is_dollar_escaped_by_fillers(text, range.clone()) =>
            {
                let Some(start) = dollar.replace(range.start) else {
                    return;
                };
                // Without a sign of LaTeX between them, two dollar signs are probably just prices.
                if text[start..range.start].contains(['\\', '{', '^']) {
                    *dollar = None;
                    let help = "leave no space just inside the `$` signs, and close every `{`; \
                                for a dollar sign, write `\\$`";
                    self.report_error(start..range.end, "cannot parse this formula", help);
                }
            }
            "![" => *image = Some(range.start),
            "]" => {
                let name = text[range.end..]
                    .strip_prefix('(')
                    .and_then(up_to_closing_parenthesis);
                let (Some(start), Some(name)) = (image.take(), name) else {
                    return;
                };
                let title_start = name.find(" \"").filter(|at| name[..*at].contains(' '));
                let (file, title) = name.split_at(title_start.unwrap_or(name.len()));
                if file.contains(' ') {
                    let message = format!("the file name `{file}` contains a space");
                    let help = format!("write `(<{file}>{title})`, or rename the file");
                    // The 2 is for the parentheses around the name.
                    self.report_error(start..range.end + name.len() + 2, message, help);
                }
            }
            _ => {}
        }
    }

    /// Validates an HTML tag, and tracks which inline tags are open.
    fn check_html_tag(&mut self, html: &str, range: Range<usize>) {
        if is_line_break_tag(html) {
            return;
        }

        let html = html.trim_end();
        if let Some(tag) = allowed_inline_tag_name(html) {
            if !html.starts_with("</") {
                self.open_tags.push((tag, range));
            } else if self.open_tags.pop_if(|(open, _)| *open == tag).is_none() {
                let message = format!("this `</{tag}>` has no matching `<{tag}>`");
                self.report_error(range, message, "remove it");
            }
            return;
        }

        let Some(class) = parse_span_class(html) else {
            let message = format!("`{}` is not allowed in a caption", html.trim());
            let help = suggest_tag_replacement(html).unwrap_or(
                "use Markdown; the only HTML allowed is `<span class='proposer'>`, `<b>`, `<sub>` \
                 and the like. For a `<`, write `&lt;`",
            );
            return self.report_error(range, message, help);
        };

        let roles = self.context.roles;
        // An incomplete list may lack the role only because its declaration has an error.
        if roles.is_complete && !roles.classes.contains_key(class) {
            let remedy =
                suggest::unknown_name_help(class, roles.classes.keys().map(String::as_str));
            self.report_error(range.clone(), format!("unknown role `{class}`"), remedy);
        }

        self.open_tags.push(("span", range));
    }

    /// Returns whether a link target is valid, and reports it if not.
    fn check_link_target(&mut self, target: &str, range: Range<usize>) -> bool {
        let page = (self.context.resolve_page)(target.split('#').next().unwrap_or_default());

        let (message, help) = match page {
            None if links::is_external_url(target) && links::has_non_ascii_host(target) => (
                format!("the domain name in `{target}` contains non-ASCII characters"),
                "open the link in a browser and copy the URL from there; the encoded name \
                 contains `xn--`",
            ),
            None if links::is_external_url(target) || links::is_page_of_other_deck(target) => {
                return true;
            }
            None => (
                format!("`{target}` is not a page of this deck"),
                "link to a slide by its number or its scene, like `[the promise](16.html)` or \
                 `[the promise](promise)`; a web link must start with `https://`",
            ),
            Some(page) if page.is_empty() => {
                let message = format!("`{target}` is hidden, so this link is shown as plain text");
                let warning = Diagnostic::warning(self.source_span(range), message);
                let help = "clear that slide's `hidden` cell, or remove the link";
                self.diagnostics.push(warning.help(help));
                return true;
            }
            Some(_) => return true,
        };

        self.report_error(range, message, help);
        false
    }

    /// Reports the tags that are still open at the end of a paragraph, and resets its state.
    fn report_unclosed_tags_and_reset(&mut self) {
        self.unparsed_markers = [None; 2];
        for (tag, range) in std::mem::take(&mut self.open_tags) {
            let message = match tag {
                "span" => "this span is never closed".to_string(),
                _ => format!("this `<{tag}>` is never closed"),
            };
            self.report_error(range, message, format!("add `</{tag}>` after the word"));
        }
    }

    fn report_warning(
        &mut self,
        range: Range<usize>,
        message: impl Into<String>,
        help: impl Into<Help>,
    ) {
        let warning = Diagnostic::warning(self.source_span(range), message);
        self.diagnostics.push(warning.help(help));
    }

    /// Reports an error, or only a warning if the text is lenient.
    fn report_error(
        &mut self,
        range: Range<usize>,
        message: impl Into<String>,
        help: impl Into<Help>,
    ) {
        let error = Diagnostic::error(self.source_span(range), message).help(help);
        let severity = if self.tolerates_invalid_markup() {
            Severity::Warning
        } else {
            error.severity
        };
        self.diagnostics.push(Diagnostic { severity, ..error });
    }

    /// Converts a range of the prepared Markdown to a span in the source file.
    fn source_span(&self, range: Range<usize>) -> Span {
        self.cell.subspan(
            self.markdown.to_cell_offset(range.start)..self.markdown.to_cell_offset(range.end),
        )
    }
}

/// An image as the author has written it: `![ALT](NAME "TITLE")`.
struct RawImage<'a> {
    name: &'a str,
    alt: &'a str,
    title: &'a str,
}

/// Wraps an image that stays where it is written, so that the style can give it its width.
fn sized_image_html(image: &str, title: &str, width: Width, size: (usize, usize)) -> String {
    let style = format!("--width:{};--ratio:{}/{}", width.to_css(), size.0, size.1);
    let title = if title.is_empty() {
        String::new()
    } else {
        format!("<small>{title}</small>")
    };
    format!("<span class=\"sized\" style=\"{style}\">{image}{title}</span>")
}

/// Returns each line of a protocol as HTML.
fn highlight_protocol(code: &str, roles: &CaptionRoles) -> Vec<String> {
    // The highlighter takes ranges of a source, so the block becomes a nameless one.
    let source = Source::new("", code);
    let mut start = 0;
    let lines = source.text.split('\n').map(|line| {
        let range = start..start + line.len();
        start = range.end + 1;
        highlight_protocol_line(&source, range, |word| roles.css_class_for_role(word))
    });
    lines.collect()
}

/// Prevents a line break between an inline formula and the punctuation after it.
fn attach_punctuation_to_formulas(html: &str) -> Cow<'_, str> {
    const END: &str = "</math>";
    if !html.contains(END) {
        return html.into();
    }

    let mut output = String::with_capacity(html.len());
    let mut rest = html;
    while let Some(end) = rest.find(END) {
        let (formula, after) = rest.split_at(end + END.len());
        let is_punctuation = |letter: char| ",.;:!?)".contains(letter);
        let punctuation_len = after.len() - after.trim_start_matches(is_punctuation).len();
        // A formula on its own line begins with `<math display=…>`, which this does not match.
        let start = formula.rfind("<math>").filter(|_| punctuation_len > 0);

        if let Some(start) = start {
            let (before, formula) = formula.split_at(start);
            output.extend([
                before,
                "<nobr>",
                formula,
                &after[..punctuation_len],
                "</nobr>",
            ]);
        } else {
            output.extend([formula, &after[..punctuation_len]]);
        }

        rest = &after[punctuation_len..];
    }

    output.push_str(rest);
    output.into()
}

/// Returns the name of the allowed inline tag that `html` opens or closes. An opening `<span>` has
/// a class, and does not match.
fn allowed_inline_tag_name(html: &str) -> Option<&'static str> {
    let html = html.trim_end();
    if html == "</span>" {
        return Some("span");
    }
    let name = html.strip_prefix('<')?.strip_suffix('>')?;
    let name = name.strip_prefix('/').unwrap_or(name);
    INLINE_TAGS.into_iter().find(|tag| *tag == name)
}

/// Returns `text` up to the parenthesis that closes one that was opened before it.
fn up_to_closing_parenthesis(text: &str) -> Option<&str> {
    let mut open = 1;
    let mut letters = text.char_indices().take(FILE_NAME_MAX);
    let end = letters.find(|(_, letter)| {
        open += i32::from(*letter == '(') - i32::from(*letter == ')');
        open == 0
    });
    Some(&text[..end?.0])
}

fn is_line_break_tag(html: &str) -> bool {
    matches!(html.trim_end(), "<br>" | "<br/>" | "<br />")
}

/// Removes the filler characters, writes the tags of highlights, and adjusts tables: cells are
/// aligned by classes, because pages do not allow style attributes, and an empty header cell
/// becomes an ordinary one.
fn prepare_for_sanitizer(html: &str) -> Cow<'_, str> {
    let mut html = strip_filler_chars(html);
    if html.contains(markers::HIGHLIGHT) {
        let marked = html.replace(markers::HIGHLIGHT, "<mark>");
        html = marked.replace(markers::HIGHLIGHT_END, "</mark>").into();
    }
    if !html.contains("<table>") {
        return html;
    }

    let mut html = html.replace("<th></th>", "<td></td>");

    for side in ["left", "center", "right"] {
        let style = format!(" style=\"text-align: {side}\">");
        let class = format!(" class=\"{side}\">");
        html = html.replace(&format!("<th{style}</th>"), "<td></td>");
        for cell in ["<td", "<th"] {
            html = html.replace(&format!("{cell}{style}"), &format!("{cell}{class}"));
        }
    }

    Cow::Owned(html)
}

/// Appends an event, but drops the empty lines and paragraphs that extracted images leave behind.
fn push_unless_blank<'a>(events: &mut Vec<Event<'a>>, event: Event<'a>) {
    let is_end = event == Event::End(TagEnd::Paragraph);
    let is_blank = match &event {
        // Other spaces indent a line.
        Event::Text(words) => words.trim_ascii().is_empty(),
        event => *event == Event::HardBreak,
    };
    if is_end || event == Event::HardBreak {
        while events
            .pop_if(|it| matches!(it, Event::Text(words) if words.trim().is_empty()))
            .is_some()
        {}
    }

    match events.last() {
        Some(Event::Start(Tag::Paragraph)) if is_end => drop(events.pop()),
        Some(Event::Start(Tag::Paragraph) | Event::HardBreak) if is_blank => {}
        Some(Event::HardBreak) if is_end => {
            events.pop();
            events.push(event);
        }
        _ => events.push(event),
    }
}

/// Changes the class of a role's `<span>` to the one that has its colour.
fn apply_role_colour<'e>(event: Event<'e>, roles: &CaptionRoles) -> Event<'e> {
    let (Event::InlineHtml(html) | Event::Html(html)) = &event else {
        return event;
    };
    match parse_span_class(html).and_then(|role| roles.classes.get(role)) {
        Some(class) => Event::InlineHtml(format!("<span class='{class}'>").into()),
        None => event,
    }
}

/// Replaces the target of a link to a slide with the file name of its page.
fn resolve_page_link<'e>(event: Event<'e>, context: &CaptionContext<'_>) -> Event<'e> {
    let Event::Start(Tag::Link {
        link_type,
        mut dest_url,
        title,
        id,
    }) = event
    else {
        return event;
    };

    let (name, fragment) = dest_url.split_at(dest_url.find('#').unwrap_or(dest_url.len()));
    if let Some(page) = (context.resolve_page)(name) {
        dest_url = (page + fragment).into();
    }

    Event::Start(Tag::Link {
        link_type,
        dest_url,
        title,
        id,
    })
}

/// Returns a hint on what to write instead of a common HTML tag.
fn suggest_tag_replacement(tag: &str) -> Option<&'static str> {
    let tag = tag.trim_start();
    if tag.starts_with("<!--") || tag.contains("aside") && tag.contains("notes") {
        return Some(foreign_markup::MOVE_NOTES_HINT);
    }
    let name = tag
        .trim_start_matches(['<', '/'])
        .split(|letter: char| !letter.is_ascii_alphanumeric())
        .next()?;
    Some(match name.to_lowercase().as_str() {
        "sub" => "use a formula, `$e_1$`, or a Unicode subscript, `e₁`",
        "sup" => "use a formula, `$n^2$`, or a Unicode superscript, `n²`",
        "b" | "strong" => "write bold text in Markdown: `**word**`",
        "i" | "em" => "write italics in Markdown: `*word*`",
        "code" | "tt" => "write code in Markdown: `` `word` ``",
        "a" => "write a link in Markdown: `[the paper](https://…)`",
        "img" => "write an image in Markdown: `![what it shows](picture.png)`",
        "ul" | "ol" | "li" => "write a list in Markdown: start each item with `- `",
        "h1" | "h2" | "h3" | "h4" => "write a heading in Markdown: `## Heading`",
        "p" | "div" => "separate paragraphs with a blank line",
        _ => return None,
    })
}

/// Returns the class of an opening tag that has exactly the form `<span class='…'>`. A word
/// processor may have replaced the quotation marks.
fn parse_span_class(tag: &str) -> Option<&str> {
    let value = tag
        .strip_prefix("<span ")?
        .strip_suffix('>')?
        .trim()
        .strip_prefix("class=")?;

    let quotes = ['\'', '"', '‘', '’', '‚', '“', '”', '„'];
    let class = value.strip_prefix(quotes)?.strip_suffix(quotes)?;
    (!class.contains(quotes) && !class.contains(['<', '>'])).then_some(class)
}

#[cfg(test)]
mod tests {
    use super::{Caption, CaptionContext, CaptionRoles, Macros, Sanitizer, TextKind};
    use crate::diagnostic::{Diagnostics, Source, has_errors};
    use crate::table::tsv::Cell;
    use std::collections::BTreeMap;

    fn render_html_and_messages(text: &str) -> (String, Vec<String>) {
        let (caption, diagnostics) = render_in_language("en", text, TextKind::Caption);
        let messages = diagnostics
            .into_iter()
            .map(|diagnostic| diagnostic.message)
            .collect();
        (caption.html, messages)
    }

    fn render_in_language(language: &str, text: &str, kind: TextKind) -> (Caption, Diagnostics) {
        render_with(language, text, |cell, captions, diagnostics| {
            super::render_blocks(cell, kind, captions, diagnostics)
        })
    }

    fn render_with(
        language: &str,
        text: &str,
        render: impl Fn(&Cell<'_>, &CaptionContext<'_>, &mut Diagnostics) -> Caption,
    ) -> (Caption, Diagnostics) {
        let mut diagnostics = Vec::new();
        let source = Source::from_bytes("slides.tsv", text.as_bytes(), &mut diagnostics);
        let cell = Cell {
            text: &source.text,
            span: source.span(0..source.text.len()),
        };
        let mut roles = CaptionRoles::default();
        roles.classes.insert("participant".to_string(), "replica");
        let drawing = "<svg xmlns='http://www.w3.org/2000/svg' width='40px' height='30'/>";
        let files = ["a.svg", "my ledger.svg"].map(|name| (name.to_string(), drawing.into()));
        let context = CaptionContext {
            resolve_page: &|page| {
                matches!(page, "16.html" | "promise").then(|| "16.html".to_string())
            },
            preserves_line_breaks: true,
            roles: &roles,
            language,
            macros: &Macros::default(),
            files: &BTreeMap::from(files),
            sanitizer: &Sanitizer::new(),
            translation: None,
        };
        let caption = render(&cell, &context, &mut diagnostics);
        (caption, diagnostics)
    }

    #[test]
    fn markdown_and_roles_come_through() {
        for (text, expected) in [
            ("", ""),
            (
                "One *server* and **one** `client`.",
                "<p>One <em>server</em> and <strong>one</strong> <code>client</code>.</p>",
            ),
            (
                "<span class='proposer'>Proposers</span> ask.",
                "<p><span class=\"proposer\">Proposers</span> ask.</p>",
            ),
            (
                "<span class=\"acceptor\" >A</span>",
                "<p><span class=\"acceptor\">A</span></p>",
            ),
            (
                "<span class=’acceptor’>A</span>",
                "<p><span class=\"acceptor\">A</span></p>",
            ),
            (
                "[A paper](https://example.org/a?b&c), <ada@example.org>",
                "<p><a target=\"_blank\" rel=\"noreferrer\" href=\"https://example.org/a?b&amp;c\">A \
                 paper</a>, <a href=\"mailto:ada@example.org\">ada@example.org</a></p>",
            ),
            (
                "**See** https://example.org.",
                "<p><strong>See</strong> <a target=\"_blank\" rel=\"noreferrer\" \
                 href=\"https://example.org\">https://example.org</a>.</p>",
            ),
            ("-\u{a0}one", "<ul>\n<li>one</li>\n</ul>"),
            (
                "<span class='participant'>Participants</span> vote.",
                "<p><span class=\"replica\">Participants</span> vote.</p>",
            ),
            (
                "See [the promise](16.html).",
                "<p>See <a href=\"16.html\">the promise</a>.</p>",
            ),
            (
                "See [it](promise#beat=2).",
                "<p>See <a href=\"16.html#beat=2\">it</a>.</p>",
            ),
            ("\"prepare\" -- it's", "<p>“prepare” – it’s</p>"),
            ("3 < 4 & 5 &lt; 6", "<p>3 &lt; 4 &amp; 5 &lt; 6</p>"),
            (
                "One.<br>Two.<br/><br>Three.",
                "<p>One.<br>\nTwo.</p>\n<p>Three.</p>",
            ),
            (
                "Ask:<br>- one<br>- two",
                "<p>Ask:</p>\n<ul>\n<li>one</li>\n<li>two</li>\n</ul>",
            ),
            (
                "One.\nTwo.\n\nThree.",
                "<p>One.<br>\nTwo.</p>\n<p>Three.</p>",
            ),
            (
                "Ask:\n- one\n- two",
                "<p>Ask:</p>\n<ul>\n<li>one</li>\n<li>two</li>\n</ul>",
            ),
            ("1. one", "<ol>\n<li>one</li>\n</ol>"),
            (
                "1998. Lamport",
                "<ol start=\"1998\">\n<li>Lamport</li>\n</ol>",
            ),
        ] {
            assert_eq!(
                render_html_and_messages(text),
                (expected.to_string(), Vec::new()),
                "{text}"
            );
        }
        let (caption, _) = render_in_language("en", "3. commit<br>4. abort", TextKind::Caption);
        assert_eq!(caption.text, "3. commit 4. abort");
        let (caption, _) = render_in_language("en", "a<br>::right::<br>b", TextKind::Caption);
        assert_eq!(caption.text.split_whitespace().collect::<String>(), "ab");
    }

    #[test]
    fn a_line_has_markup_and_whatever_else_is_in_it_stays_text() {
        for (text, html, plain) in [
            (
                "What is *consensus*?",
                "What is <em>consensus</em>?",
                "What is consensus?",
            ),
            ("1. Ask", "1. Ask", "1. Ask"),
            ("- or + or #", "- or + or #", "- or + or #"),
            ("One,<br>two", "One,<br>\ntwo", "One, two"),
            (
                "List<T> & <b>",
                "List&lt;T&gt; &amp; &lt;b&gt;",
                "List<T> & <b>",
            ),
            (
                "**“a”** [b](c)",
                "<strong>“a”</strong> [b](c)",
                "“a” [b](c)",
            ),
            (
                "$n$ of $\\fracc$",
                "<math><mi>n</mi></math> of $\\fracc$",
                "n of $\\fracc$",
            ),
        ] {
            let (caption, diagnostics) = render_with("en", text, super::render_inline_markdown);
            assert_eq!(
                (caption.html.as_str(), caption.text.as_str()),
                (html, plain),
                "{text}"
            );
            assert!(!has_errors(&diagnostics), "{text}: {diagnostics:?}");
        }
        let (caption, _) = render_with(
            "en",
            "# Ask:<br>- **who**<br>- <you>",
            super::render_speaker_notes,
        );
        let expected =
            "<p>Ask:</p>\n<ul>\n<li><strong>who</strong></li>\n<li>&lt;you&gt;</li>\n</ul>";
        assert_eq!(caption.html, expected);
    }

    #[test]
    fn a_table_has_the_same_cells_however_its_lines_are_broken() {
        let table = "| | Messages |<br>|---|--:|<br>| Paxos | **4** |";
        let expected = "<table><thead><tr><td></td><th class=\"right\">Messages</th></tr></thead>\
                        <tbody>\n<tr><td>Paxos</td><td class=\"right\"><strong>4</strong></td></tr>\n\
                        </tbody></table>";
        for text in [table.to_string(), table.replace("<br>", "\n")] {
            assert_eq!(
                render_html_and_messages(&text),
                (expected.to_string(), Vec::new()),
                "{text}"
            );
        }
        let (html, _) = render_html_and_messages("| a |\n|---|\n| one<br>two |");
        assert!(html.contains("<td>one<br>\ntwo</td>"), "{html}");
    }

    #[test]
    fn code_keeps_its_lines_and_a_protocol_has_colours() {
        for (text, expected) in [
            ("```<br>a  < b<br>  c<br>```", "a  &lt; b\n  c"),
            (
                "```protocol<br>on ask() from c  # <now><br>    send yes to clients  @say<br>```",
                "<b>on</b> ask() <b>from</b> c  <em># &lt;now></em>\n    \
                 <b>send</b> yes <b>to</b> <span class='client'>clients</span> <u>say</u>",
            ),
        ] {
            let expected = format!("<pre><code>{expected}</code></pre>");
            assert_eq!(
                render_html_and_messages(text),
                (expected, Vec::new()),
                "{text}"
            );
        }
    }

    #[test]
    fn formulas_are_mathml_and_money_is_text() {
        let sum = "<mi>R</mi><mo>+</mo><mi>W</mi><mo>&gt;</mo><mi>N</mi>";
        for (text, expected) in [
            ("$R + W > N$", format!("<math>{sum}</math>")),
            (
                "$$R + W > N$$",
                format!("<math display=\"block\">{sum}</math>"),
            ),
            (
                "The \"$n$\"-th",
                "The “<math><mi>n</mi></math>”-th".to_string(),
            ),
            ("$5 and $6", "$5 and $6".to_string()),
            (
                "US$5/$6, **$7**-$8",
                "US$5/$6, <strong>$7</strong>-$8".to_string(),
            ),
            ("`$HOME` \\$x\\$", "<code>$HOME</code> $x$".to_string()),
            (
                "$HOME/$USER or ${a}:${b}",
                "$HOME/$USER or ${a}:${b}".to_string(),
            ),
            (
                "PATH=$HOME/bin:$PATH, $x-$y",
                "PATH=$HOME/bin:$PATH, $x-$y".to_string(),
            ),
            (
                "$n$-$m$ or $n$th",
                "<math><mi>n</mi></math>-<math><mi>m</mi></math> or <math><mi>n</mi></math>th"
                    .to_string(),
            ),
        ] {
            assert_eq!(
                render_html_and_messages(text),
                (format!("<p>{expected}</p>"), Vec::new()),
                "{text}"
            );
        }
        let (html, errors) =
            render_html_and_messages("$\\begin{cases} 1 & a \\\\ \\color{red}2\\! \\end{cases}$");
        assert!(
            html.contains("text-align: left") && errors.is_empty(),
            "{html}"
        );
        assert!(
            html.contains("color:#") && html.contains("margin-left:-"),
            "{html}"
        );
        let (html, _) =
            render_html_and_messages("$\\href{javascript:alert(1)}{x} \\text{<img src=x>}$");
        assert!(
            !html.contains("javascript") && !html.contains("<img"),
            "{html}"
        );
    }

    #[test]
    fn formula_errors_have_a_span() {
        for (text, expected) in [
            ("ü **「x」**で $\\fracc{1}{2}$", "\\fracc"),
            ("$\\frac{1$", "$\\frac{1$"),
            ("$ \\frac{1}{2} $", "$ \\frac{1}{2} $"),
        ] {
            let (_, diagnostics) = render_in_language("en", text, TextKind::Caption);
            assert_eq!(diagnostics.len(), 1, "{text}");
            assert_eq!(&text[diagnostics[0].place.range.clone()], expected);
        }
    }

    #[test]
    fn an_image_is_part_of_the_text_or_the_picture_of_the_slide() {
        let image = |html: &str| {
            assert!(
                html.starts_with("<img src=\"data:image/svg+xml;base64,PHN2Zy"),
                "{html}"
            );
            assert!(
                html.ends_with(" alt=\"a &quot;b\" width=\"40\" height=\"30\">"),
                "{html}"
            );
        };
        for text in [
            "One.<br>![a \\\"b](a.svg)",
            "![a \\\"b](<my ledger.svg>)<br>One.",
        ] {
            let (caption, diagnostics) = render_in_language("en", text, TextKind::SlideText);
            assert_eq!(
                (caption.html.as_str(), diagnostics.len()),
                ("<p>One.</p>", 0)
            );
            image(&caption.images);
        }
        let (caption, _) = render_in_language("en", "![a](a.svg) ![b](a.svg)", TextKind::SlideText);
        assert_eq!(
            (
                caption.html.as_str(),
                caption.images.matches("<img").count()
            ),
            ("", 2)
        );
        let (caption, _) = render_in_language("en", "- ![a \\\"b](a.svg)", TextKind::SlideText);
        assert_eq!(caption.images, "");
        let inner = caption.html.strip_prefix("<ul>\n<li>").expect("it begins");
        image(inner.strip_suffix("</li>\n</ul>").expect("it ends"));
    }

    #[test]
    fn an_image_has_a_side_and_words_below_it_if_the_author_wants_that() {
        for (text, side, described) in [
            ("![right: a](a.svg)", Some("right"), "a"),
            ("![bg left:40% a](a.svg)", Some("left"), "a"),
            ("![right of a](a.svg)", None, "right of a"),
        ] {
            let (caption, _) = render_in_language("en", text, TextKind::SlideText);
            assert_eq!(caption.images_side, side, "{text}");
            assert!(
                caption.images.contains(&format!(" alt=\"{described}\"")),
                "{text}"
            );
        }
        let (caption, _) = render_in_language("en", "![a](a.svg \"b < c\")", TextKind::SlideText);
        let words = "<figcaption>b &lt; c</figcaption></figure>";
        assert!(caption.images.ends_with(words), "{}", caption.images);
    }

    #[test]
    fn a_diagram_that_is_not_drawn_is_a_warning() {
        let (_, diagnostics) =
            render_in_language("en", "```mermaid<br>a --> b<br>```", TextKind::SlideText);
        assert_eq!((diagnostics.len(), has_errors(&diagnostics)), (1, false));
    }

    #[test]
    fn an_image_without_a_description_is_a_warning() {
        let (caption, diagnostics) = render_in_language("en", "![](a.svg)", TextKind::Caption);
        assert!(caption.html.contains("alt=\"\""), "{}", caption.html);
        assert_eq!((diagnostics.len(), has_errors(&diagnostics)), (1, false));
    }

    #[test]
    fn quotation_marks_are_those_of_the_language() {
        for (language, expected) in [
            ("en", "“a ‘b’” it’s"),
            ("de", "„a ‚b‘“ it’s"),
            ("de-CH", "«a ‹b›» it’s"),
            ("fr", "«\u{202F}a “b”\u{202F}» it’s"),
            ("es-MX", "«a “b”» it’s"),
            ("ja", "“a ‘b’” it’s"),
        ] {
            let (caption, _) = render_in_language(language, "\"a 'b'\" it's", TextKind::Caption);
            assert_eq!(caption.html, format!("<p>{expected}</p>"), "{language}");
        }
    }

    #[test]
    fn emphasis_works_without_spaces_between_words() {
        for (text, expected) in [
            ("**“重要”**です", "<strong>“重要”</strong>です"),
            (
                "これは**「重要」**です。",
                "これは<strong>「重要」</strong>です。",
            ),
            (
                "这是*注意：*请看**`x`**吧",
                "这是<em>注意：</em>请看<strong><code>x</code></strong>吧",
            ),
            (
                "「**重要**」と**\"x\"**も",
                "「<strong>重要</strong>」と<strong>“x”</strong>も",
            ),
            ("a**(b)**c", "a**(b)**c"),
        ] {
            assert_eq!(
                render_html_and_messages(text),
                (format!("<p>{expected}</p>"), Vec::new()),
                "{text}"
            );
        }
    }

    #[test]
    fn disallowed_markup_is_reported_and_removed() {
        for (text, expected) in [
            ("<script>alert(1)</script>", "is not allowed in a caption"),
            (
                "a <img src=x onerror=alert(1)>",
                "is not allowed in a caption",
            ),
            (
                "a <span class='proposer' onclick='x'>b</span>",
                "is not allowed in a caption",
            ),
            (
                "a <span style='color:red'>b</span>",
                "is not allowed in a caption",
            ),
            ("a <span class='propser'>b</span>", "unknown role `propser`"),
            ("a <!-- b --> c", "is not allowed in a caption"),
            ("a <h1>c</h1>", "is not allowed in a caption"),
            ("a <b>c", "this `<b>` is never closed"),
            ("<iframe src='x'></iframe>", "is not allowed in a caption"),
            ("[a](javascript:alert(1))", "is not a page of this deck"),
            ("[a](JaVaScRiPt:alert(1))", "is not a page of this deck"),
            (
                "[a](&#106;avascript:alert(1))",
                "is not a page of this deck",
            ),
            ("[a](ftp://example.org)", "is not a page of this deck"),
            ("[a](//example.org/16.html)", "is not a page of this deck"),
            ("[a](https://müller.example)", "non-ASCII characters"),
            ("[a](99.html)", "is not a page of this deck"),
            (
                "![a](16.html)",
                "`16.html` is not in a supported image format",
            ),
            ("![a](b.svg)", "cannot find the image `b.svg`"),
            ("![a](../a.svg)", "`../a.svg` is outside the deck's folder"),
            ("![a](//example.org/a.svg)", "is a URL"),
            (
                "![a](my ledger.svg)",
                "the file name `my ledger.svg` contains a space",
            ),
            (
                "![a](ledger (1).svg)",
                "the file name `ledger (1).svg` contains a space",
            ),
            ("Title\n===", "into a heading"),
            ("---", "a caption cannot contain a horizontal line"),
            ("a <span class='proposer'>b", "this span is never closed"),
            ("a </span> b", "this `</span>` has no matching `<span>`"),
        ] {
            let (html, errors) = render_html_and_messages(text);
            assert!(
                errors.iter().any(|error| error.contains(expected)),
                "{text}: {errors:?}"
            );
            for bad in [
                "<script",
                "onerror",
                "onclick",
                "style",
                "javascript:",
                "<img",
                "<iframe",
                "href=\"ftp",
                "href=\"//",
            ] {
                assert!(!html.to_lowercase().contains(bad), "{text}: {html}");
            }
        }
    }
}
