//! Splits a deck of reveal.js into slides, from a Markdown file or from the sections of a page.

use crate::dialect::html_notes::ElementRanges;
use crate::dialect::page;
use crate::dialect::pattern::Pattern;
use crate::dom::Element;
use crate::host::{ANCESTORS, Host, read_text};
use crate::source::{BackgroundLayout, SourceDeck, SourceSlide};
use crate::text::{self, Fences, comment, dedent, delimited, excerpt, html_tag};
use crate::yaml::Yaml;

/// The lines that separate slides in every deck.
const SLIDE_SEPARATORS: [&str; 3] = ["--", "---", "----"];
/// The starts of the lines that begin the notes in every deck, in upper or lower case.
const NOTES_SEPARATORS: [&str; 3] = ["note:", "notes:", "???\n"];

/// Adds the slides of a Markdown file to `deck`.
pub fn read(text: &str, host: &dyn Host, deck: &mut SourceDeck) {
    let (matter, body) = Yaml::split_front_matter(text);
    let (settings, _) = read_settings(host);
    let read = |key: &str| text::non_empty(matter.get(key)).or(settings[key].as_str());
    let keys = ["separator", "verticalSeparator", "notesSeparator"];
    let separators = Separators::new(keys.map(|key| read(key).unwrap_or_default()));
    read_markdown(body, &separators, &Element::default(), deck);
}

/// Returns the settings of reveal-md in the nearest folder that has some, or null, and that folder.
pub fn read_settings(host: &dyn Host) -> (serde_json::Value, &'static str) {
    let read = |folder| {
        Some((
            read_text(host, &format!("{folder}reveal-md.json"), &["json"])?,
            folder,
        ))
    };
    let (text, folder) = ANCESTORS.into_iter().find_map(read).unwrap_or_default();
    (serde_json::from_str(&text).unwrap_or_default(), folder)
}

/// Adds the slides in the `<section>` elements of a page to `deck`.
pub fn read_page(html: &str, host: &dyn Host, deck: &mut SourceDeck) {
    deck.title = page::find_title(html).unwrap_or_default().to_string();

    let mut open: Vec<OpenSection> = Vec::new();
    for (start, tag) in find_section_tags(html) {
        let end = start + tag.len();
        if tag.starts_with("</") {
            if let Some(closed) = open.pop() {
                closed.read_up_to(start, html, host, deck);
            }
            if let Some(stack) = open.last_mut() {
                stack.unread = end;
            }
            continue;
        }

        let mut element = Element::parse_tag(tag);
        if let Some(stack) = open.last_mut() {
            stack.is_stack = true;
            stack.read_up_to(start, html, host, deck);
            if let Some(visibility) = stack.element.attributes.get("data-visibility") {
                element.set("data-visibility", visibility);
            }
        }
        open.push(OpenSection {
            element,
            unread: end,
            is_stack: false,
        });
    }

    // A browser closes the last section at the end of the page.
    if let Some(last) = open.last() {
        let body_end = html.rfind("</body>").filter(|end| *end >= last.unread);
        last.read_up_to(body_end.unwrap_or(html.len()), html, host, deck);
    }
}

/// The lines that separate slides and notes, besides the usual ones.
struct Separators {
    slides: [Pattern; 2],
    notes: Pattern,
}

impl Separators {
    fn new([horizontal, vertical, notes]: [&str; 3]) -> Separators {
        Separators {
            slides: [horizontal, vertical].map(|pattern| Pattern::new(pattern, "m")),
            notes: Pattern::new(notes, "mi"),
        }
    }

    fn separates_slides(&self, line: &str) -> bool {
        let matches_line = |own: &Pattern| own.match_start(line) == Some(line.len());
        SLIDE_SEPARATORS.contains(&line) || self.slides.iter().any(matches_line)
    }

    /// If a text begins with a separator of notes, returns its length.
    fn match_notes(&self, text: &str) -> Option<usize> {
        for separator in NOTES_SEPARATORS {
            if let Some(start) = text.get(..separator.len())
                && start.eq_ignore_ascii_case(separator)
            {
                return Some(separator.len());
            }
        }
        self.notes.match_start(text.lines().next()?)
    }
}

/// A `<section>` whose end tag has not been read yet.
struct OpenSection {
    element: Element,
    /// The offset at which its unread content begins.
    unread: usize,
    /// Whether it holds other sections.
    is_stack: bool,
}

impl OpenSection {
    /// Adds the slides in its unread content, up to the offset `end`.
    fn read_up_to(&self, end: usize, html: &str, host: &dyn Host, deck: &mut SourceDeck) {
        let content = html.get(self.unread..end).unwrap_or_default();

        // What a stack has beside its sections becomes a slide of its own, unless it is blank.
        if self.is_stack {
            let (visible, _) = text::remove_comments(content);
            if visible.trim().is_empty() {
                return;
            }
        }

        if self.element.has("data-markdown") {
            read_markdown_section(&self.element, content, host, deck);
        } else {
            deck.slides.push(read_html_section(&self.element, content));
        }
    }
}

/// Returns the offset and the text of each section tag outside notes, comments and text areas.
fn find_section_tags(html: &str) -> Vec<(usize, &str)> {
    let notes = ElementRanges::find(html, &["aside"], Element::is_notes);
    let mut tags = Vec::new();
    let mut skip_until = 0;
    for (start, _) in html.match_indices('<') {
        if start < skip_until || notes.contains(start) {
            continue;
        }

        let rest = &html[start..];
        let skipped = comment(rest).or_else(|| delimited(rest, "<textarea", "</textarea>"));
        if let Some((_, length)) = skipped {
            skip_until = start + length;
        } else if let Some(("section", length)) = html_tag(rest) {
            tags.push((start, &rest[..length]));
        }
    }
    tags
}

fn read_html_section(section: &Element, content: &str) -> SourceSlide {
    // Without blank lines, all of it is one block of HTML.
    let text = text::rewrite(content, |_, rest| match delimited(rest, "<pre", "</pre>") {
        Some((_, length)) => Some((length, rest[..length].to_string())),
        None => rest.starts_with('\n').then(|| (1, " ".to_string())),
    });

    let mut slide = SourceSlide::with_text(format!("<div>{text}</div>"));
    apply_attributes(section, &mut slide);
    slide
}

/// Adds the slides of a section that contains Markdown, or names a file of it.
fn read_markdown_section(section: &Element, content: &str, host: &dyn Host, deck: &mut SourceDeck) {
    let template = split_template(content);
    let mut markdown = match section.get("data-markdown") {
        "" => {
            let source = template.map_or(content, |(inner, _)| inner);
            dedent(&page::decode_entities(source))
        }
        path => read_text(host, path, &["md", "markdown"]).unwrap_or_else(|| {
            text::loss_tag(&format!("the slides in `{}` cannot be read", excerpt(path)))
        }),
    };
    deck.link_source.extend(["\n\n", &markdown]);

    let keys = [
        "data-separator",
        "data-separator-vertical",
        "data-separator-notes",
    ];
    let separators = Separators::new(keys.map(|key| section.get(key)));
    // A pattern of nothing but line breaks separates slides by blank lines.
    let horizontal = section.get("data-separator");
    let n_breaks = horizontal.matches("\\n").count();
    if n_breaks > 2 && horizontal.chars().all(|sign| "^$?+\\rn".contains(sign)) {
        markdown = markdown.replace(&"\n".repeat(n_breaks), "\n\n---\n\n");
    }
    read_markdown(&markdown, &separators, section, deck);

    if let Some((_, after)) = template
        && let Some(slide) = deck.slides.last_mut()
    {
        slide.add_note(after.trim());
    }
}

/// If a section begins with a `<textarea>` or a `<script>`, returns its content and what follows.
fn split_template(content: &str) -> Option<(&str, &str)> {
    let content = content.trim_start();
    let (name, length) = html_tag(content)?;
    if !matches!(name, "textarea" | "script") {
        return None;
    }
    content[length..].rsplit_once(&format!("</{name}>"))
}

fn read_markdown(text: &str, separators: &Separators, section: &Element, deck: &mut SourceDeck) {
    // Comments become single lines first, so that no separator inside one counts.
    let text = text::rewrite(text, |_, rest| {
        let (_, length) = comment(rest)?;
        Some((length, rest[..length].replace('\n', " ")))
    });

    for part in split_slides(&text, separators) {
        deck.slides
            .push(read_slide(part, separators, section.clone()));
    }
}

fn read_slide(text: &str, separators: &Separators, mut section: Element) -> SourceSlide {
    let mut slide = SourceSlide::default();
    if let Some(line) = find_unknown_separator(text) {
        slide.losses.push(format!(
            "`{line}` may be a separator; to split here, set it as `verticalSeparator`"
        ));
    }

    // A comment holds the attributes of an element, those of the slide, or a note.
    let (public, notes) = split_notes(text, separators);
    slide.text = text::rewrite(public, |_, rest| {
        let (inner, length) = comment(rest)?;
        let mut replacement = String::new();
        if let Some(attributes) = strip_keyword(inner, ".element") {
            replacement = format!("<x-attributes {attributes}></x-attributes>");
        } else if let Some(attributes) = strip_keyword(inner, ".slide") {
            let parsed = parse_attributes(attributes);
            section.attributes.extend(parsed.attributes);
        } else {
            slide.add_note(inner.trim());
        }
        Some((length, replacement))
    });

    slide.add_note(notes);
    slide.is_hidden = notes_hide_slide(notes);
    apply_attributes(&section, &mut slide);
    slide
}

/// Returns what follows the keyword and its colon in a comment such as `.slide: id="end"`.
fn strip_keyword<'t>(comment: &'t str, keyword: &str) -> Option<&'t str> {
    let rest = comment.trim().strip_prefix(keyword)?;
    Some(rest.trim_start_matches(':'))
}

fn parse_attributes(attributes: &str) -> Element {
    Element::parse_tag(&format!("<p {attributes}>"))
}

/// Whether the comment that hides a slide is among its notes.
fn notes_hide_slide(notes: &str) -> bool {
    notes.split("<!--").skip(1).any(|rest| {
        let inner = rest.split("-->").next().unwrap_or_default();
        let attributes = inner.trim().trim_start_matches(".slide:");
        parse_attributes(attributes).get("data-visibility") == "hidden"
    })
}

/// Finds a line such as `+++` or `---v`. The command that shows a deck can make it a separator.
fn find_unknown_separator(slide: &str) -> Option<&str> {
    text::lines_outside_code(slide)
        .map(str::trim_end)
        .find(|line| looks_like_separator(line))
}

fn looks_like_separator(line: &str) -> bool {
    let is_marked_rule = line.starts_with("--") && line.trim_matches('-').len() == 1;
    let is_arrow_or_table = line.ends_with('>') || line.contains('|');
    (is_marked_rule && !is_arrow_or_table)
        || matches!(line, "+++" | "^^^" | "<!--s-->" | "<!--v-->")
}

/// Splits a text at the separators outside code and notes.
fn split_slides<'t>(text: &'t str, separators: &Separators) -> Vec<&'t str> {
    let notes = ElementRanges::find_notes(text);
    let mut fences = Fences::default();
    let mut parts = Vec::new();
    let mut start = 0;
    let mut offset = 0;
    for line in text.split_inclusive('\n') {
        let is_separator = separators.separates_slides(line.trim_end());
        if !fences.is_code(line) && is_separator && !notes.contains(offset) {
            parts.push(&text[start..offset]);
            start = offset + line.len();
        }
        offset += line.len();
    }
    parts.push(&text[start..]);
    parts
}

/// Splits a slide at the first line that begins with `Note:`, `???` or the deck's own separator.
fn split_notes<'t>(text: &'t str, separators: &Separators) -> (&'t str, &'t str) {
    let mut separator = None;
    text::rewrite(text, |before, rest| {
        if separator.is_none() && text::is_line_start(before.trim_end_matches([' ', '\t'])) {
            let length = separators.match_notes(rest)?;
            separator = Some(before.len()..before.len() + length);
        }
        None
    });

    match separator {
        Some(range) => (&text[..range.start], text[range.end..].trim_start()),
        None => (text, ""),
    }
}

fn apply_attributes(section: &Element, slide: &mut SourceSlide) {
    slide.id = section.get("id").to_string();
    slide.classes = section.get("class").to_string();
    slide.is_hidden |= section.get("data-visibility") == "hidden";
    slide.add_note(section.get("data-notes"));

    let layout = BackgroundLayout::from_size(section.get("data-background-size"));
    for name in [
        "data-background-color",
        "data-background-gradient",
        "data-background",
        "data-background-image",
    ] {
        slide.add_background(section.get(name), layout);
    }
    for name in ["data-background-video", "data-background-iframe"] {
        if section.has(name) {
            slide.add_embedded_page(section.get(name));
        }
    }
}
