//! Turns the ordinary HTML in a cell into Markdown, and a `<placeholder>` into text.
//!
//! The result is checked and sanitized like any other Markdown. A cell that has only the tags that
//! our Markdown allows stays as it is, and so do tags that must be refused, such as a script.

use crate::deck::caption::tags::HtmlTag;
use crate::deck::code::highlight::html_to_plain_text;
use crate::deck::markdown::br_tags_to_newlines;
use crate::deck::markdown::html_tags::{FoundTag, find_tags};
use std::borrow::Cow;

/// The elements that only separate paragraphs.
const BLOCKS: &str = "article blockquote body caption center dd div dl dt figcaption figure footer \
                      header hr html main p section";
/// Those whose content is shown without any change.
const WRAPPERS: &str = "abbr big cite col colgroup font ins label nobr tbody tfoot thead time wbr";
/// Those that a slide cannot show, or that may be private.
const REFUSED: &str = "aside audio button canvas details embed form iframe input link math meta \
                       object script style svg template video";
/// The end tags that show that a title or notes are HTML.
const OBVIOUS_END_TAGS: [&str; 4] = ["</a>", "</div>", "</li>", "</span>"];
/// The style rules that hide an element, in lower case and without spaces.
const HIDING_STYLES: [&str; 2] = ["display:none", "visibility:hidden"];
/// The classes that keep an element from the audience.
const HIDING_CLASSES: [&str; 3] = ["notes", "speaker-notes", "hidden"];
/// Lists that are nested more deeply are indented no further, so that the result stays small.
const LIST_DEPTH_MAX: usize = 8;

/// Converts a text that can have paragraphs and lists.
pub fn convert_html_in_blocks(cell: &str) -> Cow<'_, str> {
    convert(cell, true)
}

/// Converts a title or notes. These show unknown tags as text, as in “What `<p>` and `</p>` mean”,
/// so they are only converted if they are clearly HTML.
pub fn convert_obvious_html(cell: &str, has_blocks: bool) -> Cow<'_, str> {
    let trimmed = cell.trim();
    let is_wrapped = trimmed.starts_with('<') && trimmed.ends_with('>') && cell.contains("</");
    if is_wrapped || OBVIOUS_END_TAGS.iter().any(|tag| cell.contains(tag)) {
        convert(cell, has_blocks)
    } else {
        cell.into()
    }
}

fn convert(cell: &str, has_blocks: bool) -> Cow<'_, str> {
    let may_have_tags = cell.split('<').skip(1).any(|rest| !rest.starts_with("br>"));
    let is_allowed = |tag: &FoundTag<'_>| HtmlTag::parse(&cell[tag.range.clone()]).is_some();
    if !may_have_tags || find_tags(cell).iter().all(is_allowed) {
        return cell.into();
    }

    // The result has real line breaks, beside which `<br>` would no longer end a line.
    let text = if has_blocks && !cell.contains("</td>") {
        br_tags_to_newlines(cell)
    } else {
        cell.to_string()
    };

    let mut writer = MarkdownWriter {
        has_blocks,
        ..MarkdownWriter::default()
    };
    writer.write_html(&text);
    writer.markdown.trim_end().to_string().into()
}

fn is_among(names: &str, name: &str) -> bool {
    names.split(' ').any(|known| known == name)
}

/// Whether the audience of a web page would not see this element.
fn is_hidden(start: &FoundTag<'_>) -> bool {
    if start.partner.is_none() {
        return false;
    }

    let style = start.attribute("style").unwrap_or_default();
    let style = style.replace(' ', "").to_lowercase();
    let classes = start.attribute("class").unwrap_or_default();

    start.attribute("hidden").is_some()
        || HIDING_STYLES.iter().any(|rule| style.contains(rule))
        || HIDING_CLASSES.iter().any(|class| is_among(classes, class))
}

#[derive(Default)]
struct MarkdownWriter {
    markdown: String,
    /// Whether the result may have several lines. Otherwise, blocks are separated by spaces.
    has_blocks: bool,
    /// The open lists, from the outermost, each with its next number if it has numbers.
    lists: Vec<Option<u16>>,
    table: Option<OpenTable>,
    /// Whether a block has just begun or ended, so that spaces are only the layout of the HTML.
    is_at_boundary: bool,
}

#[derive(Default)]
struct OpenTable {
    /// The number of finished rows.
    n_rows: usize,
    /// The number of cells in the current row.
    n_cells: usize,
}

impl MarkdownWriter {
    /// Writes the tags of a text, and the words between them.
    fn write_html(&mut self, html: &str) {
        let tags = find_tags(html);
        let mut done = 0;

        for tag in &tags {
            // The tags inside a block of code have been written with it.
            if tag.range.start < done {
                continue;
            }
            self.write_text(&html[done..tag.range.start]);
            done = tag.range.end;

            let partner = tag.partner.map(|index| &tags[index]);
            match partner {
                Some(start) if tag.is_end => self.write_tag(tag, start, html),
                Some(end) if tag.name == "pre" && self.has_blocks => {
                    self.write_code(&html[done..end.range.start]);
                    done = end.range.end;
                }
                _ => self.write_tag(tag, tag, html),
            }
        }

        self.write_text(&html[done..]);
    }

    fn write_text(&mut self, mut text: &str) {
        if self.is_at_boundary {
            text = text.trim_start();
            self.is_at_boundary = text.is_empty();
        }

        if self.table.is_some() {
            self.markdown += &text.replace('\n', " ").replace('|', "\\|");
        } else {
            self.markdown += text;
        }
    }

    /// Ends a block with `separator`, which may also begin the next.
    fn write_boundary(&mut self, separator: &str) {
        self.markdown.truncate(self.markdown.trim_end().len());
        self.markdown += if self.has_blocks { separator } else { " " };
        self.is_at_boundary = true;
    }

    fn end_paragraph(&mut self) {
        if self.lists.is_empty() && self.table.is_none() {
            self.write_boundary("\n\n");
        } else if !self.is_at_boundary {
            self.write_boundary(" ");
        }
    }

    fn write_code(&mut self, html: &str) {
        let code = html_to_plain_text(html);
        self.write_boundary(&format!("\n\n````\n{}\n````\n\n", code.trim_matches('\n')));
    }

    /// Writes one tag of the element that begins with `start`.
    fn write_tag(&mut self, tag: &FoundTag<'_>, start: &FoundTag<'_>, text: &str) {
        let source = &text[tag.range.clone()];
        let is_element = self.is_element(tag, text);
        let is_allowed = HtmlTag::parse(&text[start.range.clone()]).is_some();

        // A refused tag stays as it is, so that the check of the Markdown reports it.
        if is_allowed || (is_element && (is_among(REFUSED, &tag.name) || is_hidden(start))) {
            self.write_text(source);
        } else if is_element {
            self.convert_tag(tag, start, source);
        } else {
            self.write_escaped_tag(source);
        }
    }

    fn write_escaped_tag(&mut self, source: &str) {
        self.write_text(&format!("\\{source}"));
    }

    /// Writes the Markdown that stands for a tag. `source` is the tag as it is in the cell.
    fn convert_tag(&mut self, tag: &FoundTag<'_>, start: &FoundTag<'_>, source: &str) {
        let name = tag.name.as_str();
        let slash = if tag.is_end { "/" } else { "" };

        match name {
            "a" => self.write_link_tag(tag, start),
            "img" => self.write_image(tag),
            "h1" | "h2" | "h3" | "h4" | "h5" | "h6" => {
                self.write_boundary(if tag.is_end { "\n\n" } else { "\n\n## " });
            }
            "ul" | "ol" | "li" => self.write_list_tag(tag),
            "table" | "tr" | "th" | "td" => self.write_table_tag(tag),
            "tt" | "kbd" | "samp" | "pre" => self.write_text(&format!("<{slash}code>")),
            "strike" => self.write_text(&format!("<{slash}s>")),
            _ if is_among(BLOCKS, name) => self.end_paragraph(),
            _ if name == "span" || is_among(WRAPPERS, name) => {}
            "br" => self.write_text("<br>"),
            // Our Markdown may allow the element in lower case and without its attributes.
            _ if HtmlTag::parse(&format!("<{name}>")).is_some() => {
                self.write_text(&format!("<{slash}{name}>"));
            }
            _ => self.write_escaped_tag(source),
        }
    }

    /// Whether a tag is meant as HTML, unlike those in `git add <file>` and “a `<table>` has rows”.
    fn is_element(&self, tag: &FoundTag<'_>, text: &str) -> bool {
        if tag.partner.is_some() {
            return true;
        }

        match tag.name.as_str() {
            "br" | "wbr" => true,
            "p" | "hr" => !stands_like_word(tag, text),
            "li" => !self.lists.is_empty(),
            "tr" | "th" | "td" | "col" => self.table.is_some(),
            "a" => false,
            _ => tag.attributes.contains('='),
        }
    }

    fn write_link_tag(&mut self, tag: &FoundTag<'_>, start: &FoundTag<'_>) {
        let Some(target) = start.attribute("href") else {
            return;
        };
        if tag.is_end {
            self.write_text(&format!("](<{}>)", target.trim()));
        } else {
            self.write_text("[");
        }
    }

    fn write_image(&mut self, tag: &FoundTag<'_>) {
        let file = tag.attribute("src").unwrap_or_default();
        let description = tag.attribute("alt").unwrap_or_default();
        let description = description.replace(['[', ']'], "");
        self.write_text(&format!("![{description}](<{file}>)"));
    }

    fn write_list_tag(&mut self, tag: &FoundTag<'_>) {
        match tag.name.as_str() {
            "li" if tag.is_end => {}
            "li" => self.begin_list_item(),
            _ if tag.is_end => self.end_list(),
            _ => self.begin_list(tag),
        }
    }

    fn begin_list(&mut self, tag: &FoundTag<'_>) {
        self.end_paragraph();

        let is_numbered = tag.name == "ol";
        let start = tag.attribute("start").unwrap_or_default();
        let first_number = start.parse().unwrap_or(1);
        self.lists.push(is_numbered.then_some(first_number));
    }

    fn end_list(&mut self) {
        self.lists.pop();
        self.end_paragraph();
    }

    fn begin_list_item(&mut self) {
        let depth = self.lists.len().saturating_sub(1).min(LIST_DEPTH_MAX);
        let indentation = "    ".repeat(depth);
        let marker = self.lists.last_mut().map_or("-".to_string(), next_marker);

        // A blank line has to stay, because only a list that begins at 1 can interrupt a paragraph.
        let follows_blank_line = self.markdown.ends_with("\n\n");
        let gap = if follows_blank_line { "\n\n" } else { "\n" };
        self.write_boundary(&format!("{gap}{indentation}{marker} "));
    }

    /// End tags are optional in a table, so any tag of a row or of the table ends the open row.
    fn write_table_tag(&mut self, tag: &FoundTag<'_>) {
        match tag.name.as_str() {
            "table" => {
                self.end_table_row();
                self.table = (!tag.is_end).then(OpenTable::default);
                self.write_boundary("\n\n");
            }
            "tr" => self.end_table_row(),
            _ if tag.is_end => {}
            _ => self.begin_table_cell(),
        }
    }

    fn begin_table_cell(&mut self) {
        let Some(table) = &mut self.table else {
            return;
        };
        let separator = if table.n_cells > 0 {
            " | "
        } else if table.n_rows > 0 {
            "\n| "
        } else {
            "\n\n| "
        };
        table.n_cells += 1;
        self.write_boundary(separator);
    }

    fn end_table_row(&mut self) {
        let Some(table) = &mut self.table else {
            return;
        };
        if table.n_cells == 0 {
            return;
        }

        // In Markdown, the first row is the header, and needs a rule below it.
        let mut ending = " |".to_string();
        if table.n_rows == 0 {
            ending += &format!("\n|{}", "---|".repeat(table.n_cells));
        }

        table.n_rows += 1;
        table.n_cells = 0;
        self.write_boundary(&ending);
    }
}

/// Whether a tag is set apart from its neighbours like a word in a sentence.
fn stands_like_word(tag: &FoundTag<'_>, text: &str) -> bool {
    let before = &text[..tag.range.start];
    let after = &text[tag.range.end..];
    (before.is_empty() || before.ends_with(' '))
        && !after.starts_with(|next: char| next.is_alphanumeric() || next == '<')
}

/// Returns the marker for the next item of a list, and counts that item.
fn next_marker(next_number: &mut Option<u16>) -> String {
    let Some(number) = next_number else {
        return "-".to_string();
    };
    let marker = format!("{number}.");
    *number = number.saturating_add(1);
    marker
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
            ("<div hidden>a</div>", "<div hidden>a</div>"),
            (
                "<b>a</b><br>```<br><p><br>```",
                "<b>a</b><br>```<br><p><br>```",
            ),
        ] {
            assert_eq!(convert_html_in_blocks(html).trim(), expected);
        }
    }
}
