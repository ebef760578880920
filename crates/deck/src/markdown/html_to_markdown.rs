//! Turns the ordinary HTML in a cell into Markdown, and a `<placeholder>` into text.
//!
//! A cell mixes both languages, so we first decide which tags are meant as HTML, and remove the
//! hidden elements. html5ever builds a tree from the others, in which all the rest is text.
//!
//! The result is checked and sanitized like any other Markdown. A cell that has only the tags that
//! our Markdown allows stays as it is, and so do tags that must be refused, such as a script.

use crate::caption::links;
use crate::caption::tags::HtmlTag;
use crate::markdown::foreign_markup::{HIDDEN_CLASSES, MOVE_NOTES_HINT};
use crate::markdown::html_tags::{COMMENT, FoundTag, find_tags};
use crate::markdown::html_tree::parse_html;
use crate::markdown::html_writer::{self, CONTAINERS, LITERAL_BRACKET, PARAGRAPHS};
use crate::markdown::{br_tags_to_hard_breaks, br_tags_to_newlines, html_styles};
use diagnostic::{Diagnostic, Diagnostics};
use std::borrow::Cow;
use std::ops::Range;
use table::tsv::Cell;

/// The elements of running text.
const INLINE: &str = "a abbr acronym b bdi bdo big cite code del dfn em font i img ins kbd label \
                      mark nobr picture q rb rp rt ruby s samp small span strike strong sub sup \
                      time tt u var";
const OTHER_ELEMENTS: &str = "br h1 h2 h3 h4 h5 h6 li ol pre source table ul wbr";
const TABLE_PARTS: &str = "caption col colgroup tbody td tfoot th thead tr";
/// Those that have no content, and so no end tag.
const VOID: &str = "br col embed hr img input link meta source wbr";
/// Those that a slide cannot show, or that may be private.
const REFUSED: &str = "aside audio button canvas details embed form iframe input link math meta \
                       object script style svg template video";
/// The prefixes of Office's own elements, such as `<o:p>`.
const OFFICE_PREFIXES: [&str; 4] = ["o:", "st1:", "v:", "w:"];
/// How the comments begin that programs put around what is copied.
const CLIPBOARD_COMMENTS: [&str; 6] = [
    "<!--StartFragment",
    "<!--EndFragment",
    "<!--[if ",
    "<!--[endif",
    "<![if ",
    "<![endif",
];
/// What Word puts before the bullet or number of a list item. The next comment ends that.
const WORD_MARKER_STARTS: [&str; 2] = ["<![if !supportLists]>", "<!--[if !supportLists]-->"];
/// The properties and values that hide an element.
const HIDING_STYLES: [(&str, &str); 5] = [
    ("display", "none"),
    ("visibility", "hidden"),
    ("visibility", "collapse"),
    ("content-visibility", "hidden"),
    ("mso-hide", "all"),
];
/// Inside so many elements, further inline ones are ignored. The parser may copy all that are open
/// into each paragraph.
const OPEN_ELEMENTS_MAX: usize = 64;

/// Where a text is shown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Destination {
    /// On a slide, with paragraphs and lists.
    Blocks,
    /// In a title or another single line.
    Line,
    /// In the speaker's notes, from which nothing needs to be hidden.
    Notes,
}

/// Converts a cell, and reports what is left out or changed.
pub(crate) fn convert_html<'a>(
    cell: &Cell<'a>,
    destination: Destination,
    diagnostics: &mut Diagnostics,
) -> Cow<'a, str> {
    let (markdown, losses) = convert(cell.text, destination);
    for (start_tag, loss) in losses {
        let span = cell.subspan(start_tag.clone());
        diagnostics.push(match loss {
            Loss::Hidden { is_error: true } => {
                let source = cell.text[start_tag].replace('\n', " ");
                Diagnostic::error(span, format!("`{source}` is not allowed in a caption"))
                    .help(MOVE_NOTES_HINT)
            }
            Loss::Hidden { is_error: false } => Diagnostic::warning(
                span,
                "this marks speaker notes or hidden text, which is left out",
            )
            .help(MOVE_NOTES_HINT),
            Loss::Numbering => {
                Diagnostic::warning(span, "this list is renumbered upwards, with digits")
                    .help("to keep its labels, use `<ul>` and type them into the items")
            }
            Loss::Code => Diagnostic::warning(span, "this looks like code, but is shown as prose")
                .help("paste it as plain text, between two lines of three backticks"),
            Loss::PictureFont => {
                Diagnostic::warning(span, "the symbols of this font are shown as letters")
                    .help("replace this element with the symbol itself, such as `→`")
            }
            Loss::Link => {
                Diagnostic::warning(span, "this address is incomplete, so the link becomes text")
                    .help("write its whole address, starting with `https://`, or remove the link")
            }
            Loss::WordList => {
                Diagnostic::warning(span, "this list item from Word loses its indentation")
                    .help("write it as a line that starts with `- `, and indent it to nest it")
            }
        });
    }
    markdown
}

/// Converts a text that can have paragraphs and lists, without any report.
pub(crate) fn convert_html_in_blocks(cell: &str) -> Cow<'_, str> {
    convert(cell, Destination::Blocks).0
}

/// Converts a title, without any report.
pub(crate) fn convert_html_in_line(cell: &str) -> Cow<'_, str> {
    convert(cell, Destination::Line).0
}

/// What the Markdown lacks of an element.
enum Loss {
    Hidden {
        is_error: bool,
    },
    Link,
    Numbering,
    /// Code that only its style marks as such.
    Code,
    /// Letters that a font turns into pictures.
    PictureFont,
    WordList,
}

/// Each loss with the range of its start tag.
type Losses = Vec<(Range<usize>, Loss)>;

fn convert(cell: &str, destination: Destination) -> (Cow<'_, str>, Losses) {
    if cell.split('<').skip(1).all(|rest| rest.starts_with("br>")) {
        return (cell.into(), Vec::new());
    }
    let mixed = MixedText {
        cell,
        // A title has no blocks, so nothing in it is a block of code.
        tags: find_tags(&if destination == Destination::Line {
            as_one_line(cell)
        } else {
            cell.into()
        }),
        destination,
        breaks_lines_with_tags: destination != Destination::Line && !cell.contains('\n'),
    };
    if !mixed.needs_conversion() {
        return (cell.into(), Vec::new());
    }

    let (html, losses) = mixed.to_html();
    let options = html_writer::Options {
        has_blocks: destination != Destination::Line,
        breaks_lines_with_tags: mixed.breaks_lines_with_tags,
    };
    (
        html_writer::write_markdown(&parse_html(&html), options).into(),
        losses,
    )
}

/// Replaces all line breaks with spaces of the same length.
fn as_one_line(cell: &str) -> Cow<'_, str> {
    let line = br_tags_to_hard_breaks(cell).replace('\n', " ");
    let words = line.trim_start();
    ("x".repeat(line.len() - words.len()) + words).into()
}

/// A cell with Markdown and HTML.
struct MixedText<'a> {
    cell: &'a str,
    tags: Vec<FoundTag>,
    destination: Destination,
    /// Whether `<br>` stands for a newline, because the cell has none.
    breaks_lines_with_tags: bool,
}

impl MixedText<'_> {
    fn needs_conversion(&self) -> bool {
        let tags = || self.tags.iter();
        if tags().any(|tag| self.is_private(tag)) {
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

    /// Returns HTML in which all but the tags to be converted is escaped, and what is left out.
    fn to_html(&self) -> (String, Losses) {
        let mut html = String::new();
        let mut losses = Vec::new();
        let mut open: Vec<&FoundTag> = Vec::new();
        let mut done = 0;
        let mut is_in_word_marker = false;

        for tag in &self.tags {
            if tag.range.start < done {
                continue;
            }
            html += &self.escape(&self.cell[done..tag.range.start]);
            done = tag.range.end;

            if self.starts_word_marker(tag) {
                is_in_word_marker = true;
                html += "<span style='mso-list:Ignore'>";
            } else if self.is_from_clipboard(tag) || self.is_page_control(tag, &open) {
                if tag.name == COMMENT && std::mem::take(&mut is_in_word_marker) {
                    html += "</span>";
                }
                done = self.element_end(tag);
            } else if self.is_private(tag) && self.destination != Destination::Notes {
                done = self
                    .implied_end(tag, &open)
                    .unwrap_or(self.element_end(tag));
                // Decks with such a span, or with anything in a title, have always built.
                let is_tolerated = self.is_allowed(tag) || tag.partner.is_none() || !is_hidden(tag);
                let is_error = self.destination == Destination::Blocks && !is_tolerated;
                losses.push((tag.range.clone(), Loss::Hidden { is_error }));
            } else {
                losses.extend(self.find_loss(tag).map(|loss| (tag.range.clone(), loss)));
                html += &self.tag_to_html(tag, &open);
                open.retain(|start| self.element_end(start) > done);
                if !tag.is_end && tag.partner.is_some() && open.len() < OPEN_ELEMENTS_MAX {
                    open.push(tag);
                }
            }
        }
        (html + &self.escape(&self.cell[done..]), losses)
    }

    fn tag_to_html(&self, tag: &FoundTag, open: &[&FoundTag]) -> String {
        let source = &self.cell[tag.range.clone()];
        let start = tag
            .partner
            .filter(|_| tag.is_end)
            .map_or(tag, |index| &self.tags[index]);
        let is_inside = |names| open.iter().any(|outer| outer.is_among(names));
        let is_lone = tag.partner.is_none() && !tag.is_among(VOID);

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
        } else if tag.is_among(INLINE)
            && !tag.is_among("img rp rt")
            && (is_lone || open.len() == OPEN_ELEMENTS_MAX)
        {
            String::new()
        } else if is_link_within_site(tag) {
            "<a>".to_string()
        } else if let Some(HtmlTag::RoleStart(role)) =
            HtmlTag::parse(source).filter(|_| !self.is_private(tag))
        {
            format!("<span data-synod-role='{}'>", self.escape(role))
        } else {
            source.to_string()
        }
    }

    fn escape(&self, text: &str) -> String {
        let lines = if self.breaks_lines_with_tags {
            &br_tags_to_newlines(text)
        } else {
            text
        };
        lines.replace('&', "&amp;").replace('<', "&lt;")
    }

    /// Returns the offset after an element. One that is never closed takes the rest of the cell.
    fn element_end(&self, start: &FoundTag) -> usize {
        match start.partner {
            Some(end) => self.tags[end].range.end,
            None if start.name == COMMENT || start.is_among(VOID) => start.range.end,
            None => self.cell.len(),
        }
    }

    /// Returns where a browser ends an element whose end tag is optional or missing.
    fn implied_end(&self, start: &FoundTag, open: &[&FoundTag]) -> Option<usize> {
        let parent = open.iter().rfind(|outer| outer.is_among("dl ol table ul"));
        let siblings = match (
            start.name.as_str(),
            parent.map(|parent| parent.name.as_str()),
        ) {
            ("tbody" | "tfoot" | "thead", _) => "tbody tfoot thead",
            ("colgroup" | "tr", _) => "tbody tfoot thead tr",
            ("caption" | "td" | "th", _) => TABLE_PARTS,
            ("li", _) => "li",
            ("dd" | "dt", _) => "dd dt",
            ("rp" | "rt", _) => "rb rp rt",
            ("p", _) => "address dd dt figcaption h1 h2 h3 h4 h5 h6 li ol p pre table td th tr ul",
            _ if start.partner.is_some() || start.name == COMMENT || start.is_among(VOID) => {
                return None;
            }
            (_, Some("table")) => TABLE_PARTS,
            ("div" | "span", Some(_)) => "dd dt li",
            ("div" | "span", None) => "",
            _ => return None,
        };

        let mut nested_end = 0;
        for tag in self.tags_after(start) {
            if tag.range.start < nested_end {
                continue;
            }
            if tag.is_end {
                if tag.name == start.name && start.partner.is_some() {
                    return Some(tag.range.end);
                }
                let is_outer = tag
                    .partner
                    .is_some_and(|index| self.tags[index].range.start < start.range.start);
                if is_outer && (tag.name == "ruby" || !tag.is_among(INLINE)) {
                    return Some(tag.range.start);
                }
            } else if tag.is_among(siblings) || (start.name == "p" && tag.is_among(CONTAINERS)) {
                return Some(tag.range.start);
            } else if tag.is_among("dl ol table ul") {
                nested_end = self.element_end(tag);
            }
        }
        None
    }

    fn tags_after(&self, start: &FoundTag) -> &[FoundTag] {
        &self.tags[self
            .tags
            .partition_point(|tag| tag.range.start < start.range.end)..]
    }

    fn tags_inside(&self, start: &FoundTag) -> &[FoundTag] {
        let (after, end) = (self.tags_after(start), self.element_end(start));
        &after[..after.partition_point(|tag| tag.range.start < end)]
    }

    /// Whether a tag begins something that readers must not get.
    fn is_private(&self, tag: &FoundTag) -> bool {
        is_hidden(tag)
            || self.is_comment_in_line(tag)
            || (!tag.is_end && html_styles::is_invisible(tag, self.tags_inside(tag)))
    }

    fn find_loss(&self, tag: &FoundTag) -> Option<Loss> {
        if is_link_within_site(tag) {
            return Some(Loss::Link);
        }
        if html_styles::has_other_numbering(tag) && tag.partner.is_some() {
            return Some(Loss::Numbering);
        }
        if html_styles::is_styled_as_code(tag) {
            return Some(Loss::Code);
        }
        if html_styles::chooses_picture_font(tag)
            && !self
                .tags_inside(tag)
                .iter()
                .any(html_styles::is_word_list_marker)
        {
            return Some(Loss::PictureFont);
        }
        html_styles::word_list_level(tag)?;
        let mut inner = self.tags_inside(tag).iter();
        let is_marker = |tag| html_styles::is_word_list_marker(tag) || self.starts_word_marker(tag);
        let is_converted = tag.partner.is_some() && inner.any(is_marker);
        (!is_converted).then_some(Loss::WordList)
    }

    fn starts_word_marker(&self, tag: &FoundTag) -> bool {
        WORD_MARKER_STARTS.contains(&&self.cell[tag.range.clone()])
    }

    /// Whether a tag begins a line number, a button that copies code, or a heading's permalink.
    fn is_page_control(&self, tag: &FoundTag, open: &[&FoundTag]) -> bool {
        let is_inside = |names| open.iter().any(|outer| outer.is_among(names));
        if is_link_within_site(tag) {
            return ["", "#", "¶", "§"].contains(&self.content(tag).trim())
                || tag.classes().any(|class| class == "headerlink");
        }
        if tag.name == "button" && !tag.is_end && tag.partner.is_some() {
            let element = &self.cell[tag.range.start..self.element_end(tag)];
            return is_inside("div pre")
                && !is_inside("code")
                && element.to_lowercase().contains("copy");
        }
        html_styles::is_line_number(tag) && is_inside("code pre")
    }

    fn is_allowed(&self, tag: &FoundTag) -> bool {
        HtmlTag::parse(&self.cell[tag.range.clone()]).is_some()
    }

    fn is_comment_in_line(&self, tag: &FoundTag) -> bool {
        self.destination == Destination::Line && self.cell[tag.range.clone()].starts_with("<!--")
    }

    /// Whether a program has added this to what was copied.
    fn is_from_clipboard(&self, tag: &FoundTag) -> bool {
        let source = &self.cell[tag.range.clone()];
        let is_page = self.tags.iter().take(2).any(|first| first.name == "html");
        CLIPBOARD_COMMENTS
            .iter()
            .any(|start| source.starts_with(start))
            || (is_page && tag.range.start == 0 && tag.name == COMMENT)
            || (tag.name == "meta" && tag.attribute("charset").is_some())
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

fn is_convertible(tag: &FoundTag) -> bool {
    let kinds = [INLINE, CONTAINERS, PARAGRAPHS, TABLE_PARTS, OTHER_ELEMENTS];
    kinds.iter().any(|names| tag.is_among(names)) || is_from_office(tag)
}

/// Whether a tag begins a link that only works on the site from which it was copied.
fn is_link_within_site(tag: &FoundTag) -> bool {
    let target = tag.attribute("href").unwrap_or_default().trim();
    let path = target
        .trim_start_matches("./")
        .split('#')
        .next()
        .unwrap_or_default();
    let is_relative = target.starts_with(['#', '/']) || (path.contains('/') && !path.contains(':'));
    let is_ours = target == links::MORE
        || links::is_page_of_other_deck(target)
        || links::is_link_from_translation(target);
    tag.name == "a" && !tag.is_end && tag.partner.is_some() && is_relative && !is_ours
}

fn is_from_office(tag: &FoundTag) -> bool {
    OFFICE_PREFIXES
        .iter()
        .any(|prefix| tag.name.starts_with(prefix))
}

/// Whether a tag begins an element that the audience of a web page would not see.
fn is_hidden(tag: &FoundTag) -> bool {
    let is_hiding = |class: &str| HIDDEN_CLASSES.contains(&class.to_lowercase().as_str());
    let hides = tag.attribute("hidden").is_some()
        || tag.classes().any(is_hiding)
        || HIDING_STYLES
            .iter()
            .any(|(property, value)| tag.has_style(property, value));
    // `<a hidden file>` is a placeholder.
    let is_element = || {
        tag.partner.is_some()
            || tag.has_values()
            || (is_convertible(tag) && tag.attributes.len() == 1)
    };
    hides && !tag.is_end && is_element()
}

#[cfg(test)]
mod tests {
    use super::convert_html_in_blocks;

    #[test]
    fn html_becomes_markdown_and_placeholders_become_text() {
        for (html, expected) in [
            ("<P class=x>One</P> <p>Two<br>lines", "One\n\nTwo\nlines"),
            (
                "See <a title=a href='https://a.org/'>it</a>.",
                "See [it](<https://a.org/>).",
            ),
            (
                "<ul>\n  <li><p>a</p><ol><li>b<li>c</ol></li>\n</ul>d",
                "- a\n    1. b\n    2. c\n\nd",
            ),
            (
                "<h3>A</h3><img src=\"a b.png\" alt=c>",
                "## A\n\n![c](<a b.png>)",
            ),
            ("<span style='x'>a</span> <B>b</B>", "a <b>b</b>"),
            (
                "<pre><code>a &lt; b\n  c</code></pre>",
                "````\na < b\n  c\n````",
            ),
            (
                "<table><tr><th>a<th>b<tr><td>1|<td>2</table>",
                "| a | b |\n|---|---|\n| 1\\| | 2 |",
            ),
            (
                "git add <file name>, List<T>",
                "git add \\<file name>, List\\<T>",
            ),
            ("The <p> tag, `<p>`", "The \\<p> tag, `<p>`"),
            ("<div hidden>a</div>b", "b"),
            (
                "<b>a</b><br>```<br><p><br>```",
                "<b>a</b><br>```<br><p><br>```",
            ),
        ] {
            assert_eq!(convert_html_in_blocks(html).trim(), expected);
        }
    }
}
