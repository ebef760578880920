//! Splits the Markdown of Quarto or Pandoc into slides and notes, by its headings and `:::` blocks.

use crate::dialect::attributes;
use crate::dialect::html_notes::ElementRanges;
use crate::dialect::pandoc::is_visible;
use crate::dom::Element;
use crate::source::{BackgroundLayout, SourceSlide};
use crate::text::{self, Fences, encode_attribute, loss_tag};

/// Stands for the list of references until all citations are known.
pub const REFERENCES: &str = "<x-references></x-references>";
/// The prefixes of the names of theorems, with their titles.
const THEOREMS: [(&str, &str); 6] = [
    ("thm-", "theorem"),
    ("lem-", "lemma"),
    ("cor-", "theorem"),
    ("def-", "definition"),
    ("exm-", "example"),
    ("exr-", "exercise"),
];
/// The deepest level of a heading in Markdown.
const HEADING_LEVEL_MAX: usize = 6;

/// A text that has been split into slides.
pub struct SplitText {
    pub slides: Vec<SourceSlide>,
    /// What is only for other formats.
    pub dropped: String,
}

/// Splits a text at its rules, and at its headings down to `slide_level`.
pub fn split(text: &str, slide_level: usize) -> SplitText {
    let mut splitter = Splitter {
        slide_level,
        ..Splitter::default()
    };
    splitter.read(text);
    splitter.slides.push(splitter.slide);
    SplitText {
        slides: splitter.slides,
        dropped: splitter.dropped,
    }
}

/// Where the lines of a `:::` block go. Among nested blocks, the greatest destination counts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Destination {
    /// To the slides, as if the block were not there.
    Deck,
    /// Into an element of the current slide.
    Element,
    Notes,
    Nowhere,
}

/// Distributes lines to slides.
#[derive(Default)]
struct Splitter {
    /// The deepest level of the headings that begin a slide.
    slide_level: usize,
    /// The slides before the current one.
    slides: Vec<SourceSlide>,
    slide: SourceSlide,
    open_blocks: Vec<Destination>,
    /// How many blocks are open around the private block that a quote or a list item began.
    nested_private_depth: Option<usize>,
    is_in_html_notes: bool,
    is_in_hidden_section: bool,
    dropped: String,
}

impl Splitter {
    fn read(&mut self, text: &str) {
        let notes = ElementRanges::find_notes(text);
        let mut fences = Fences::default();
        let mut lines = text.split_inclusive('\n').peekable();
        let mut offset = 0;
        while let Some(line) = lines.next() {
            self.is_in_html_notes = notes.contains(offset);
            let above = text[..offset].lines().next_back().unwrap_or_default();
            let below = lines.peek().copied().unwrap_or_default();
            offset += line.len();

            if fences.is_code(line) {
                self.append(line);
            } else if let Some(level) = setext_level(above, line, below) {
                self.read_heading(level, &format!("{} {}", "#".repeat(level), line.trim()));
                // The underline is part of the heading.
                lines.next();
                offset += below.len();
            } else {
                self.read_line(line);
            }
        }
    }

    fn destination(&self) -> Destination {
        self.open_blocks
            .last()
            .copied()
            .unwrap_or(Destination::Deck)
    }

    fn can_begin_slide(&self) -> bool {
        self.destination() == Destination::Deck && !self.is_in_html_notes
    }

    fn append(&mut self, text: &str) {
        match self.destination() {
            Destination::Deck | Destination::Element => self.slide.text += text,
            Destination::Notes => self.slide.notes += text,
            Destination::Nowhere => self.dropped += text,
        }
    }

    fn read_line(&mut self, line: &str) {
        let trimmed = line.trim();
        let follows_blank = self
            .slide
            .text
            .lines()
            .next_back()
            .is_none_or(|above| above.trim().is_empty());

        if let Some(attributes) = parse_fence(trimmed) {
            self.read_fence(attributes);
        } else if let Some(attributes) = self.find_nested_fence(trimmed) {
            self.nested_private_depth
                .get_or_insert(self.open_blocks.len());
            self.read_fence(attributes);
        } else if let Some(level) = atx_level(line) {
            self.read_heading(level, line.trim_end());
        } else if follows_blank && self.can_begin_slide() && text::is_rule(trimmed) {
            self.begin_slide();
        } else if trimmed == ". . ." {
            self.append("\n<x-pause></x-pause>\n\n");
        } else if let Some(caption) = self.find_table_caption(line) {
            self.append(&format!("\n<figcaption>{caption}</figcaption>\n\n"));
        } else if text::starts_with_any(trimmed, &["+--", "+:-"]) {
            let loss = "a grid table is shown as plain text; rewrite it as a pipe table, with `|`";
            self.append(&loss_tag(loss));
            self.append(line);
        } else {
            self.append(line);
        }
    }

    /// Returns the words of a line such as `: Results`, if it follows a table.
    fn find_table_caption<'t>(&self, line: &'t str) -> Option<&'t str> {
        let caption = line.strip_prefix(": ").or(line.strip_prefix("Table: "))?;
        if !self.slide.text.trim_end().ends_with('|') {
            return None;
        }
        let (words, _) = split_attributes(caption.trim());
        Some(words)
    }

    /// Returns the attributes of a fence such as `> ::: notes`, if it is part of a private block.
    fn find_nested_fence<'t>(&self, mut line: &'t str) -> Option<&'t str> {
        while let Some(rest) = line.strip_prefix('>').or(text::strip_list_marker(line)) {
            line = rest.trim_start();
        }

        let attributes = parse_fence(line)?;
        let block = attributes::parse(attributes.trim_matches(['{', '}']));
        let is_private = block.is_notes() || !is_visible(&block);
        (is_private || self.nested_private_depth.is_some()).then_some(attributes)
    }

    /// A fence with attributes opens a block, and one without closes the innermost.
    fn read_fence(&mut self, attributes: &str) {
        if attributes.is_empty() {
            self.close_block();
        } else {
            let inner = attributes.trim_start_matches('{').trim_end_matches('}');
            self.open_block(attributes::parse(inner));
        }
    }

    fn open_block(&mut self, mut block: Element) {
        let destination = destination_of(&block).max(self.destination());
        self.open_blocks.push(destination);

        for (prefix, class) in THEOREMS {
            if block.get("id").starts_with(prefix) {
                block.set("class", class);
            }
        }
        if destination == Destination::Element {
            self.append(&format!("\n<div{}>\n", attributes::to_html(&block)));
        }

        if block.get("id") == "refs" {
            self.append(REFERENCES);
        } else {
            self.append("\n");
        }
    }

    fn close_block(&mut self) {
        if self.destination() == Destination::Element {
            self.append("\n</div>\n");
        }
        self.append("\n");

        self.open_blocks.pop();
        self.nested_private_depth
            .take_if(|depth| *depth >= self.open_blocks.len());
    }

    fn read_heading(&mut self, level: usize, line: &str) {
        let (text, heading) = split_attributes(line);
        if level <= self.slide_level && self.can_begin_slide() {
            self.begin_titled_slide(level, text, &heading);
        } else if level <= HEADING_LEVEL_MAX {
            self.append(&format!("\n{text}\n\n"));
        }
    }

    fn begin_titled_slide(&mut self, level: usize, title: &str, heading: &Element) {
        let is_hidden = heading.get("visibility") == "hidden"
            || heading.get("data-visibility") == "hidden"
            || heading.has_class("hidden")
            || !is_visible(heading);
        let begins_section = level < self.slide_level;
        if begins_section {
            self.is_in_hidden_section = is_hidden;
        }

        self.begin_slide();
        self.slide.is_hidden |= is_hidden;
        self.slide.id = match heading.attributes.get("id") {
            Some(id) => id.clone(),
            None => slug(title),
        };
        self.append(&format!("{title}\n\n"));
        self.apply_slide_attributes(heading);
    }

    fn apply_slide_attributes(&mut self, heading: &Element) {
        // Each attribute can be spelled with or without `data-`.
        let get = |name: &str| [heading.get(name), heading.get(&format!("data-{name}"))].concat();
        self.slide.classes = heading.get("class").to_string();
        self.slide.add_note(&get("notes"));

        let layout = BackgroundLayout::from_size(&get("background-size"));
        for name in [
            "background-color",
            "background-gradient",
            "background-image",
        ] {
            self.slide.add_background(&get(name), layout);
        }
        if self.slide.background.is_empty() {
            self.slide.background = get("background");
        }
        for url in [get("background-video"), get("background-iframe")] {
            if !url.is_empty() {
                self.slide.add_embedded_page(&url);
            }
        }
        self.slide.text += "\n";

        // This element stays open, so `incremental` or `nonincremental` holds for the whole slide.
        let list_class = heading
            .classes()
            .find(|class| class.ends_with("incremental"));
        if let Some(class) = list_class {
            self.slide.text += &format!("<div class=\"{}\">\n\n", encode_attribute(class));
        }
    }

    fn begin_slide(&mut self) {
        let next = SourceSlide {
            is_hidden: self.is_in_hidden_section,
            ..SourceSlide::default()
        };
        self.slides.push(std::mem::replace(&mut self.slide, next));
    }
}

fn destination_of(block: &Element) -> Destination {
    if !is_visible(block) {
        Destination::Nowhere
    } else if block.is_notes() {
        Destination::Notes
    } else if block.has_class("content-visible content-hidden") {
        Destination::Deck
    } else {
        Destination::Element
    }
}

/// If a line is a `:::` fence, returns its attributes, which may be empty.
fn parse_fence(line: &str) -> Option<&str> {
    Some(line.strip_prefix(":::")?.trim_matches([':', ' ']))
}

/// Returns the level of a heading that begins with `#`.
fn atx_level(line: &str) -> Option<usize> {
    let title = line.trim_start_matches('#');
    let level = line.len() - title.len();
    (level > 0 && title.starts_with([' ', '\n'])).then_some(level)
}

/// Returns the level of a heading that is underlined with `=` or `-`.
fn setext_level(above: &str, line: &str, below: &str) -> Option<usize> {
    let begins_block = above.trim().is_empty() || above.starts_with([':', '#']);
    let is_text = !line.starts_with([' ', '\t', '\n', '#', ':', '<', '>', '|', '-', '.', '!'])
        && text::strip_list_marker(line).is_none();
    let underline = below.trim_end();
    if !begins_block || !is_text || underline.len() < 2 {
        return None;
    }

    if underline.chars().all(|ch| ch == '=') {
        Some(1)
    } else if underline.chars().all(|ch| ch == '-') {
        Some(2)
    } else {
        None
    }
}

/// Splits a line into its text and the attributes at its end.
fn split_attributes(line: &str) -> (&str, Element) {
    for (start, _) in line.match_indices('{') {
        let (before, rest) = line.split_at(start);
        if let Some((element, length)) = attributes::find(rest)
            && length == rest.len()
        {
            // A span or a link has attributes of its own, but only a slide has a visibility.
            let follows_inline = before.ends_with(']') || ends_in_link(before);
            if !follows_inline || element.has("visibility") {
                return (before.trim_end(), element);
            }
        }
    }
    (line, Element::default())
}

fn ends_in_link(text: &str) -> bool {
    let Some(bracket) = text.rfind("](") else {
        return false;
    };
    let target = &text[bracket + 1..];
    text::bracketed(target, '(', ')').is_some_and(|(_, length)| length == target.len())
}

/// Returns the name that Pandoc gives to a heading.
fn slug(heading: &str) -> String {
    let plain = heading
        .to_lowercase()
        .replace(|ch: char| !ch.is_alphanumeric() && !" -_".contains(ch), "");
    plain.split_whitespace().collect::<Vec<_>>().join("-")
}
