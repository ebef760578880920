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
/// Lists that are nested more deeply are indented no further, so that the result stays small.
const LIST_DEPTH_MAX: usize = 8;

/// Converts a text that can have paragraphs and lists.
pub fn convert_html_in_blocks(cell: &str) -> Cow<'_, str> {
    convert(cell, true)
}

/// Converts a title or notes. These show unknown tags as text, as in “What `<p>` and `</p>` mean”,
/// so they are only converted if they are clearly HTML.
pub fn convert_obvious_html(cell: &str, has_blocks: bool) -> Cow<'_, str> {
    let is_wrapped =
        cell.trim().starts_with('<') && cell.trim().ends_with('>') && cell.contains("</");
    if is_wrapped
        || ["</a>", "</div>", "</li>", "</span>"]
            .iter()
            .any(|end| cell.contains(end))
    {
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
    let tags = find_tags(&text);
    let mut writer = MarkdownWriter {
        has_blocks,
        ..MarkdownWriter::default()
    };
    let mut done = 0;
    for tag in &tags {
        if tag.range.start < done {
            continue;
        }
        writer.write_text(&text[done..tag.range.start]);
        done = tag.range.end;

        let partner = tag.partner.map(|index| &tags[index]);
        if let Some(end) = partner.filter(|end| end.is_end && end.name == "pre" && has_blocks) {
            writer.write_code(&text[done..end.range.start]);
            done = end.range.end;
        } else {
            writer.write_tag(tag, partner.filter(|_| tag.is_end).unwrap_or(tag), &text);
        }
    }
    writer.write_text(&text[done..]);
    writer.markdown.trim_end().to_string().into()
}

fn is_among(names: &str, name: &str) -> bool {
    names.split(' ').any(|known| known == name)
}

/// Whether the audience of a web page would not see this element.
fn is_hidden(start: &FoundTag<'_>) -> bool {
    let style = start
        .attribute("style")
        .unwrap_or_default()
        .replace(' ', "")
        .to_lowercase();
    let classes = start.attribute("class").unwrap_or_default();
    start.partner.is_some()
        && (start.attribute("hidden").is_some()
            || ["display:none", "visibility:hidden"]
                .iter()
                .any(|rule| style.contains(rule))
            || ["notes", "speaker-notes", "hidden"]
                .iter()
                .any(|class| is_among(classes, class)))
}

#[derive(Default)]
struct MarkdownWriter {
    markdown: String,
    has_blocks: bool,
    /// The open lists, from the outermost, each with its next number if it has numbers.
    lists: Vec<Option<u16>>,
    table: Option<OpenTable>,
    /// Whether a block has just begun or ended, so that spaces are only the layout of the HTML.
    is_at_boundary: bool,
}

#[derive(Default)]
struct OpenTable {
    n_rows: usize,
    n_cells: usize,
}

impl MarkdownWriter {
    fn write_text(&mut self, text: &str) {
        let text = if self.is_at_boundary {
            text.trim_start()
        } else {
            text
        };
        self.is_at_boundary &= text.is_empty();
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
        let written = &text[tag.range.clone()];
        let name = tag.name.as_str();
        let slash = if tag.is_end { "/" } else { "" };
        let is_element = self.is_element(tag, text);
        let is_allowed = HtmlTag::parse(&text[start.range.clone()]).is_some();

        if is_allowed || is_element && (is_among(REFUSED, name) || is_hidden(start)) {
            return self.write_text(written);
        }
        match name {
            _ if !is_element => self.write_text(&format!("\\{written}")),
            "a" => match start.attribute("href").filter(|_| tag.partner.is_some()) {
                Some(target) if tag.is_end => self.write_text(&format!("](<{}>)", target.trim())),
                Some(_) => self.write_text("["),
                None => {}
            },
            "img" => {
                let [description, file] =
                    ["alt", "src"].map(|key| tag.attribute(key).unwrap_or_default());
                self.write_text(&format!(
                    "![{}](<{file}>)",
                    description.replace(['[', ']'], "")
                ));
            }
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
            _ if HtmlTag::parse(&format!("<{name}>")).is_some() => {
                self.write_text(&format!("<{slash}{name}>"));
            }
            _ => self.write_text(&format!("\\{written}")),
        }
    }

    /// Whether a tag is meant as HTML, unlike those in `git add <file>` and “a `<table>` has rows”.
    fn is_element(&self, tag: &FoundTag<'_>, text: &str) -> bool {
        let (before, after) = (&text[..tag.range.start], &text[tag.range.end..]);
        let is_word = (before.is_empty() || before.ends_with(' '))
            && !after.starts_with(|next: char| next.is_alphanumeric() || next == '<');
        tag.partner.is_some()
            || match tag.name.as_str() {
                "br" | "wbr" => true,
                "p" | "hr" => !is_word,
                "li" => !self.lists.is_empty(),
                "tr" | "th" | "td" | "col" => self.table.is_some(),
                "a" => false,
                _ => tag.attributes.contains('='),
            }
    }

    fn write_list_tag(&mut self, tag: &FoundTag<'_>) {
        match (tag.name.as_str(), tag.is_end) {
            ("li", true) => {}
            ("li", false) => {
                let depth = self.lists.len().saturating_sub(1).min(LIST_DEPTH_MAX);
                let marker = self.lists.last_mut().map_or("-".to_string(), next_marker);
                // Only a list that begins at 1 can interrupt a paragraph.
                let gap = if self.markdown.ends_with("\n\n") {
                    "\n\n"
                } else {
                    "\n"
                };
                self.write_boundary(&format!("{gap}{}{marker} ", "    ".repeat(depth)));
            }
            (_, true) => {
                self.lists.pop();
                self.end_paragraph();
            }
            (name, false) => {
                self.end_paragraph();
                let first = tag
                    .attribute("start")
                    .and_then(|number| number.parse().ok());
                self.lists.push((name == "ol").then(|| first.unwrap_or(1)));
            }
        }
    }

    fn write_table_tag(&mut self, tag: &FoundTag<'_>) {
        let ends_row = tag.name == "tr" || tag.name == "table";
        if let Some(table) = self
            .table
            .as_mut()
            .filter(|table| ends_row && table.n_cells > 0)
        {
            let n_cells = std::mem::take(&mut table.n_cells);
            table.n_rows += 1;
            let rule = if table.n_rows == 1 {
                format!("\n|{}", "---|".repeat(n_cells))
            } else {
                String::new()
            };
            self.write_boundary(&format!(" |{rule}"));
        }

        if tag.name == "table" {
            self.table = (!tag.is_end).then(OpenTable::default);
            self.write_boundary("\n\n");
        } else if let Some(table) = self.table.as_mut().filter(|_| !ends_row && !tag.is_end) {
            table.n_cells += 1;
            let separator = match (table.n_rows, table.n_cells) {
                (0, 1) => "\n\n| ",
                (_, 1) => "\n| ",
                _ => " | ",
            };
            self.write_boundary(separator);
        }
    }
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
