//! Turns a cell with Markdown and HTML into HTML alone, in which all that is not meant as a tag is
//! escaped. Each start tag gets its index as an attribute, by which warnings find their place.
//!
//! This only decides what the author has meant. Where an element ends is up to the parser.

use crate::code::highlight::escape_html;
use crate::markdown::css_allowed::find_unsafe_styles;
use crate::markdown::html_cleanup::is_link_within_site;
use crate::markdown::html_hidden::{Visibility, is_plainly_hidden};
use crate::markdown::html_losses::Destination;
use crate::markdown::html_tags::{COMMENT, FoundTag, find_tags};
use crate::markdown::html_tree::SOURCE_ATTRIBUTE;
use crate::markdown::html_writer::{self, CONTAINERS, LITERAL_BRACKET, PARAGRAPHS};
use crate::markdown::tags::HtmlTag;
use crate::markdown::{br_tags_to_hard_breaks, br_tags_to_newlines};
use std::borrow::Cow;

/// The elements of running text.
const INLINE: &str = "a abbr acronym b bdi bdo big cite code del dfn em font i img ins kbd label \
                      mark nobr picture q rb rp rt ruby s samp small span strike strong sub sup \
                      time tt u var";
const OTHER_ELEMENTS: &str = "br h1 h2 h3 h4 h5 h6 li ol pre source table ul wbr";
const TABLE_PARTS: &str = "caption col colgroup tbody td tfoot th thead tr";
/// Those that a slide cannot show, or that may be private.
const REFUSED: &str = "aside audio button canvas details embed form iframe input link math meta \
                       object script style svg template video";
/// Those that the start of a sibling ends, and that so must not be wrapped in another.
const ENDED_BY_SIBLING: &str = "dd dt li p rp rt";
/// Those whose content a browser does not show, without any style.
const NEVER_SHOWN: &str = "datalist dialog noembed noframes noscript title";
/// The prefixes of the elements of office programs, such as `<o:p>`.
const OFFICE_PREFIXES: [&str; 5] = ["google-sheets-", "o:", "st1:", "v:", "w:"];
/// How the comments begin that programs put around what is copied.
const CLIPBOARD_COMMENTS: [&str; 9] = [
    "<!---->",
    "<!-- -->",
    "<!-- notionvc:",
    "<!--StartFragment",
    "<!--EndFragment",
    "<!--[if ",
    "<!--[endif",
    "<![if ",
    "<![endif",
];
/// What Word puts before the bullet or number of a list item. The next comment ends that.
const WORD_MARKER_STARTS: [&str; 2] = ["<![if !supportLists]>", "<!--[if !supportLists]-->"];
/// The maximum number of elements inside each other. The parser may copy all that are open into
/// each paragraph.
pub(super) const OPEN_ELEMENTS_MAX: usize = 64;

/// A cell with Markdown and HTML.
pub(super) struct MixedText<'a> {
    cell: &'a str,
    pub tags: Vec<FoundTag>,
    /// Whether each tag shows its content.
    pub visibilities: Vec<Visibility>,
    pub destination: Destination,
    /// Whether `<br>` stands for a newline, because the cell has none.
    pub breaks_lines_with_tags: bool,
}

impl<'a> MixedText<'a> {
    pub fn new(cell: &'a str, destination: Destination) -> MixedText<'a> {
        // A title has no blocks, so nothing in it is a block of code.
        let tags = match destination {
            Destination::Line => find_tags(&as_one_line(cell)),
            Destination::Blocks | Destination::Notes => find_tags(cell),
        };
        let mut text = MixedText {
            cell,
            tags,
            visibilities: Vec::new(),
            destination,
            breaks_lines_with_tags: destination != Destination::Line && !cell.contains('\n'),
        };
        let mut unsafe_styles = find_unsafe_styles(cell, &text.tags);
        let tags = text.tags.iter().enumerate();
        text.visibilities = tags
            .map(|(index, tag)| text.find_visibility(tag, unsafe_styles.remove(&index)))
            .collect();
        text
    }

    pub fn needs_conversion(&self) -> bool {
        let tags = || self.tags.iter();
        if (0..self.tags.len()).any(|index| self.may_hide(index)) {
            return true;
        }
        if tags().all(|tag| self.is_allowed(tag)) {
            let has_blocks = self.destination != Destination::Line;
            return has_blocks && tags().any(|tag| self.spans_paragraphs(tag));
        }

        // Titles and notes show other tags as text, as in “What `<p>` and `</p>` mean”.
        let trimmed = self.cell.trim();
        self.destination == Destination::Blocks
            || (trimmed.starts_with('<') && trimmed.ends_with('>') && trimmed.contains("</"))
            || tags().any(|tag| self.is_clearly_html(tag))
    }

    fn is_clearly_html(&self, tag: &FoundTag) -> bool {
        if tag.is_end {
            return tag.is_among("a div li span") || is_from_office(tag);
        }
        if tag.partner.is_none() {
            return tag.name == "img" && tag.has_values();
        }
        let is_inline = tag.is_among(INLINE) && !self.is_allowed(tag);
        (is_inline && !self.stands_like_word(tag)) || (is_convertible(tag) && tag.has_values())
    }

    fn find_visibility(&self, tag: &FoundTag, unsafe_style: Option<String>) -> Visibility {
        // A title may be about such an element, as in “Set <title>Home</title> first”.
        let is_running_text = self.destination == Destination::Blocks || self.cell.starts_with('<');
        let is_never_shown = tag.is_among(NEVER_SHOWN)
            && tag.attribute("open").is_none()
            && tag.partner.is_some()
            && is_running_text
            && !self.stands_like_word(tag);
        // `<a hidden file>` is a placeholder.
        let is_element = tag.partner.is_some()
            || tag.has_values()
            || (is_convertible(tag) && tag.attributes.len() == 1);

        if tag.is_end || self.destination == Destination::Notes {
            Visibility::Shown
        } else if is_never_shown
            || self.is_comment_in_line(tag)
            || (is_element && is_plainly_hidden(tag))
        {
            Visibility::Hidden
        } else {
            unsafe_style.map_or(Visibility::Shown, Visibility::Doubtful)
        }
    }

    /// Whether a start tag may begin something that readers must not get.
    fn may_hide(&self, index: usize) -> bool {
        self.visibilities[index] != Visibility::Shown
    }

    /// Returns HTML in which all but the tags to be converted is escaped, or else the index of the
    /// first tag that is nested too deeply.
    pub fn to_html(&self) -> Result<String, usize> {
        let mut html = String::new();
        // The start tags that the author has not closed yet.
        let mut open: Vec<&FoundTag> = Vec::new();
        let mut done = 0;
        let mut is_in_word_marker = false;

        for (index, tag) in self.tags.iter().enumerate() {
            if tag.range.start < done {
                continue;
            }
            html += &self.escape(&self.cell[done..tag.range.start]);
            done = tag.range.end;

            if WORD_MARKER_STARTS.contains(&self.source(tag)) {
                is_in_word_marker = true;
                html += "<span style='mso-list:Ignore'>";
            } else if self.is_from_clipboard(tag) {
                if tag.name == COMMENT && std::mem::take(&mut is_in_word_marker) {
                    html += "</span>";
                }
                done = tag.partner.map_or(done, |end| self.tags[end].range.end);
            } else {
                html += &self.keep_for_later_passes(index, &open);
                open.retain(|start| start.partner != Some(index));
                let is_lone_and_hidden = self.may_hide(index) && tag.is_among(INLINE);
                let stays_open = tag.partner.is_some() || (is_lone_and_hidden && tag.name != "img");
                if !tag.is_end && stays_open {
                    if open.len() == OPEN_ELEMENTS_MAX {
                        return Err(index);
                    }
                    open.push(tag);
                }
            }
        }
        Ok(html + &self.escape(&self.cell[done..]))
    }

    /// Converts a tag, and makes sure that the tree has an element for one that may hide something
    /// or be a control of the page. Otherwise `<aside class="notes">` would only be text.
    fn keep_for_later_passes(&self, index: usize, open: &[&FoundTag]) -> String {
        let tag = &self.tags[index];
        let start = tag.partner.filter(|_| tag.is_end).unwrap_or(index);
        let converted = self.tag_to_html(index, open);
        let is_button = tag.name == "button" && tag.partner.is_some();
        if !self.may_hide(start) && !is_button {
            return converted;
        }

        let is_inside_table = open.iter().any(|outer| outer.name == "table");
        let has_own_place =
            tag.is_among(ENDED_BY_SIBLING) || (tag.is_among(TABLE_PARTS) && is_inside_table);
        // No tag inside an `object` can end what is around it, so it holds all up to its end tag.
        let wrapper = with_index("<object>", index);
        match tag.partner {
            _ if has_own_place => with_index(self.source(tag), index),
            Some(_) if tag.is_end => converted + "</object>",
            Some(_) => wrapper + &converted,
            None if tag.is_void() => wrapper + &converted + "</object>",
            None if tag.is_among(INLINE) => with_index(self.source(tag), index),
            None => with_index("<span>", index) + &converted,
        }
    }

    fn tag_to_html(&self, index: usize, open: &[&FoundTag]) -> String {
        let tag = &self.tags[index];
        let source = self.source(tag);
        let start = tag
            .partner
            .filter(|_| tag.is_end)
            .map_or(tag, |start| &self.tags[start]);
        let is_inside = |names| open.iter().any(|outer| outer.is_among(names));
        let is_lone = tag.partner.is_none() && !tag.is_void();

        // The tags in `git add <file>` and “a `<table>` has rows” are not meant as HTML.
        let is_element = match tag.name.as_str() {
            _ if tag.partner.is_some() || is_from_office(tag) => true,
            "br" | "wbr" => true,
            "p" | "hr" => !self.stands_like_word(tag),
            "li" | "dd" | "dt" | "rt" | "rp" => is_inside("ul ol dl ruby"),
            "a" => false,
            _ if tag.is_among(TABLE_PARTS) => is_inside("table"),
            _ => tag.has_values(),
        };

        // These stay as they are, for the check of the Markdown to report or to accept.
        let is_refused = tag.name == COMMENT || (is_element && tag.is_among(REFUSED));
        if is_refused || (self.is_allowed(start) && (is_lone || self.wraps_markdown(start))) {
            self.escape(source)
        } else if !is_element || !is_convertible(tag) {
            self.escape(&source.replacen('<', LITERAL_BRACKET, 1))
        } else if (is_lone && tag.name == "p") || (tag.is_among(TABLE_PARTS) && !is_inside("table"))
        {
            "<hr>".to_string()
        } else if tag.is_among(INLINE) && !tag.is_among("img rp rt") && is_lone {
            String::new()
        } else if is_link_within_site(tag) {
            with_index("<a>", index)
        } else if let Some(HtmlTag::RoleStart(role)) =
            HtmlTag::parse(source).filter(|_| !self.may_hide(index))
        {
            let span = format!("<span data-synod-role='{}'>", self.escape(role));
            with_index(&span, index)
        } else {
            with_index(source, index)
        }
    }

    fn escape(&self, text: &str) -> String {
        let lines = if self.breaks_lines_with_tags {
            &br_tags_to_newlines(text)
        } else {
            text
        };
        escape_html(lines)
    }

    fn source(&self, tag: &FoundTag) -> &'a str {
        &self.cell[tag.range.clone()]
    }

    /// Whether our Markdown may have this tag.
    fn is_allowed(&self, tag: &FoundTag) -> bool {
        HtmlTag::parse(self.source(tag)).is_some()
    }

    fn is_comment_in_line(&self, tag: &FoundTag) -> bool {
        self.destination == Destination::Line && self.source(tag).starts_with("<!--")
    }

    /// Whether a program has added this to what was copied.
    fn is_from_clipboard(&self, tag: &FoundTag) -> bool {
        let source = self.source(tag);
        let is_page = self.tags.iter().take(2).any(|first| first.name == "html");
        CLIPBOARD_COMMENTS
            .iter()
            .any(|start| source.starts_with(start))
            || (is_page && tag.range.start == 0 && tag.name == COMMENT)
            || (tag.name == "style" && self.content(tag).contains('{'))
            || (tag.name == "meta" && source.contains("charset"))
            || (tag.name == "head" && !tag.is_end && tag.partner.is_some() && is_page)
    }

    /// Returns what is between a start tag and its end tag, with newlines for `<br>`.
    fn content(&self, start: &FoundTag) -> Cow<'_, str> {
        let end = start.partner.map_or(0, |end| self.tags[end].range.start);
        br_tags_to_hard_breaks(self.cell.get(start.range.end..end).unwrap_or_default())
    }

    fn spans_paragraphs(&self, start: &FoundTag) -> bool {
        html_writer::has_blank_line(&self.content(start))
    }

    /// Whether a tag stands alone above blocks of Markdown, as `<small>` may above a table.
    fn wraps_markdown(&self, start: &FoundTag) -> bool {
        let after = &self.cell[start.range.end..];
        let block = after
            .strip_prefix("\n\n")
            .or(after.strip_prefix("<br><br>"));
        start.partner.is_some() && block.is_some_and(|block| block.starts_with(['|', '`', '#']))
    }

    /// Whether a tag is set apart from its neighbours like a word in a sentence.
    fn stands_like_word(&self, tag: &FoundTag) -> bool {
        let before = &self.cell[..tag.range.start];
        let after = &self.cell[tag.range.end..];
        (before.is_empty() || before.ends_with(' '))
            && !after.starts_with(|next: char| next.is_alphanumeric() || next == '<')
    }
}

/// Adds the index of a tag to its attributes. It comes first, so that a typed one does not count.
fn with_index(tag: &str, index: usize) -> String {
    if tag.starts_with("</") {
        return tag.to_string();
    }
    let name_end = tag.find(|sign: char| sign.is_ascii_whitespace() || "/>".contains(sign));
    let (name, rest) = tag.split_at(name_end.unwrap_or(tag.len()));
    format!("{name} {SOURCE_ATTRIBUTE}='{index}'{rest}")
}

/// Replaces all line breaks with spaces of the same length.
fn as_one_line(cell: &str) -> Cow<'_, str> {
    let line = br_tags_to_hard_breaks(cell).replace('\n', " ");
    let words = line.trim_start();
    ("x".repeat(line.len() - words.len()) + words).into()
}

fn is_convertible(tag: &FoundTag) -> bool {
    let kinds = [INLINE, CONTAINERS, PARAGRAPHS, TABLE_PARTS, OTHER_ELEMENTS];
    kinds.iter().any(|names| tag.is_among(names)) || is_from_office(tag)
}

fn is_from_office(tag: &FoundTag) -> bool {
    OFFICE_PREFIXES
        .iter()
        .any(|prefix| tag.name.starts_with(prefix))
}
