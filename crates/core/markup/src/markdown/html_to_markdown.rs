//! Turns the ordinary HTML in a cell into Markdown, and a `<placeholder>` into text.
//!
//! A cell mixes both languages. So it goes through these steps:
//!
//! | module         | what it does                                                      |
//! |----------------|-------------------------------------------------------------------|
//! | `html_source`  | decides which tags are meant as HTML, and escapes everything else |
//! | `css_allowed`  | finds the styles that may hide text                               |
//! | `html_tree`    | has html5ever parse that, so elements end where a browser's do    |
//! | `html_cleanup` | marks permalinks, line numbers and other controls of a page       |
//! | `html_hidden`  | leaves out what is plainly hidden, and refuses those styles       |
//! | `html_tables`  | gives each cell its place, without the hidden rows and columns    |
//! | `html_writer`  | writes what is left as Markdown                                   |
//!
//! The result is checked and sanitized like any other Markdown. A cell that has only the tags that
//! our Markdown allows stays as it is, and so do tags that must be refused, such as a script.

use crate::markdown::foreign_markup::MOVE_NOTES_HINT;
use crate::markdown::html_losses::{Destination, Loss};
use crate::markdown::html_source::{MixedText, OPEN_ELEMENTS_MAX};
use crate::markdown::html_tables::MERGED_COLUMNS_MAX;
use crate::markdown::html_tree::{find_too_deep_tag, parse_html, prune};
use crate::markdown::{html_cleanup, html_hidden, html_tables, html_writer};
use diagnostic::{Diagnostic, Diagnostics};
use std::borrow::Cow;
use std::ops::Range;
use table::tsv::Cell;

/// The maximum depth of the tree, which also has the elements that the parser supplies or closes.
const TREE_DEPTH_MAX: usize = 100;

/// Converts a cell, and reports what is left out or changed.
pub(crate) fn convert_html<'a>(
    cell: &Cell<'a>,
    destination: Destination,
    diagnostics: &mut Diagnostics,
) -> Cow<'a, str> {
    let (markdown, losses) = convert(cell.text, destination);
    for (start_tag, loss) in losses {
        let span = cell.subspan(start_tag);
        diagnostics.push(match loss {
            Loss::Hidden => Diagnostic::warning(
                span,
                "this marks speaker notes or hidden text, which is left out",
            )
            .help(MOVE_NOTES_HINT),
            Loss::UnsafeStyle(style) => Diagnostic::error(
                span,
                format!("this pasted style may hide text, which the slide would show: {style}"),
            )
            .help("paste it as plain text (Ctrl+Shift+V), and delete what readers must not see"),
            Loss::Numbering => {
                Diagnostic::error(span, "this list would be renumbered upwards, with digits")
                    .help("to keep its labels, use `<ul>` and type them into the items")
            }
            Loss::Code => Diagnostic::warning(span, "this looks like code, but is shown as prose")
                .help("paste it as plain text, between two lines of three backticks"),
            Loss::PictureFont => {
                Diagnostic::error(span, "the symbols of this font would be shown as letters")
                    .help("replace this element with the symbol itself, such as `→`")
            }
            Loss::Link => {
                Diagnostic::warning(span, "this address is incomplete, so the link becomes text")
                    .help("write its whole address, starting with `https://`, or remove the link")
            }
            Loss::Nesting => {
                let message =
                    format!("more than {OPEN_ELEMENTS_MAX} HTML elements are inside each other");
                Diagnostic::error(span, message)
                    .help("remove the outer ones, or paste it as plain text (Ctrl+Shift+V)")
            }
            Loss::Merging => {
                let message =
                    format!("only the first {MERGED_COLUMNS_MAX} columns can have merged cells");
                Diagnostic::error(span, message).help("split this cell, or the table")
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
pub fn convert_html_in_line(cell: &str) -> Cow<'_, str> {
    convert(cell, Destination::Line).0
}

fn convert(cell: &str, destination: Destination) -> (Cow<'_, str>, Vec<(Range<usize>, Loss)>) {
    if cell.split('<').skip(1).all(|rest| rest.starts_with("br>")) {
        return (cell.into(), Vec::new());
    }
    let text = MixedText::new(cell, destination);
    if !text.needs_conversion() {
        return (cell.into(), Vec::new());
    }

    let refuse_nesting = |index: usize| {
        let start_tag = text.tags[index].range.clone();
        (Cow::from(""), vec![(start_tag, Loss::Nesting)])
    };
    let mut nodes = match text.to_html() {
        Ok(html) => parse_html(&html),
        Err(index) => return refuse_nesting(index),
    };
    html_cleanup::mark_page_controls(&mut nodes, &text.tags);
    let mut losses = html_hidden::mark_hidden_nodes(&mut nodes, &text.tags, &text.visibilities);
    let unmerged = html_tables::place_cells(&mut nodes);
    losses.extend(unmerged.into_iter().map(|index| (index, Loss::Merging)));
    prune(&mut nodes);
    if let Some(index) = find_too_deep_tag(&nodes, TREE_DEPTH_MAX) {
        return refuse_nesting(index);
    }
    losses.extend(html_cleanup::list_lost_styles(&nodes, &text.tags));

    let options = html_writer::Options {
        has_blocks: destination != Destination::Line,
        breaks_lines_with_tags: text.breaks_lines_with_tags,
    };
    let markdown = html_writer::write_markdown(&nodes, options);
    let losses = losses.into_iter();
    let located = losses.map(|(index, loss)| (text.tags[index].range.clone(), loss));
    (markdown.into(), located.collect())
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
