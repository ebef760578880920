//! Turns the table of slides into a title for a deck whose settings have none.

use crate::columns::SlideColumn;
use crate::slides::list_raw_slides;
use crate::slides::slide_table::JoinedTable;
use diagnostic::{Diagnostic, Diagnostics};
use markup::markdown::br_tags_to_newlines;
use markup::markdown::emphasis::find_literal_signs;
use markup::markdown::html_to_markdown::convert_html_in_line;
use pulldown_cmark::{Event, Parser};

/// The maximum length of such a title, in characters. Every page repeats it.
const LENGTH_MAX: usize = 200;

/// Returns the title of the first slide. If that is a cover, which has none, returns the name of
/// the table's file, with a warning.
pub fn derive_title(joined: &JoinedTable, diagnostics: &mut Diagnostics) -> String {
    let path = &joined.table.source.path;
    let rows = list_raw_slides(joined);
    let Some(first) = rows.iter().find(|row| !row.is_hidden) else {
        return title_from_file_name(path);
    };

    for column in [SlideColumn::Title, SlideColumn::Headline] {
        if let Some(title) = first.non_empty_cell(column).map(to_plain_text)
            && !title.is_empty()
        {
            return title;
        }
    }

    let title = title_from_file_name(path);
    let message = format!("the deck has no title, so its cover says “{title}”");
    let help = "give this row a title, or write `title = \"…\"` in deck.toml";
    diagnostics.push(Diagnostic::warning(first.span.clone(), message).help(help));
    title
}

/// Turns `talks/our_talk.tsv` into `Our talk`.
fn title_from_file_name(path: &str) -> String {
    let file = path.rsplit('/').next().unwrap_or_default();
    let stem = file.rsplit_once('.').map_or(file, |(stem, _)| stem);
    let words = stem.replace('_', " ");

    let mut letters = words.chars();
    let capital = letters.next().unwrap_or('?').to_uppercase();
    capital.chain(letters).collect()
}

fn to_plain_text(cell: &str) -> String {
    let cell = &convert_html_in_line(cell);
    // A title has no blocks. With a word before it, `1. Basics` is not a list.
    let markdown = format!("x {}", br_tags_to_newlines(cell).replace('\n', " "));
    let mut text = String::new();
    for (event, range) in Parser::new(&markdown).into_offset_iter() {
        text.extend(find_literal_signs(&markdown, &event, range));
        if let Event::Text(part) | Event::Code(part) = event {
            text.push_str(&part);
        }
    }
    let words: Vec<&str> = text.split_whitespace().skip(1).collect();
    words.join(" ").chars().take(LENGTH_MAX).collect()
}

#[cfg(test)]
mod tests {
    use super::{JoinedTable, derive_title};
    use diagnostic::Source;

    #[test]
    fn the_title_comes_from_the_first_slide_or_the_file_name() {
        for (cell, expected, n_warnings) in [
            ("Baking *good* <b>bread</b>", "Baking good bread", 0),
            ("1. Basics<br>of `dough`", "1. Basics of dough", 0),
            ("", "Our talk", 1),
        ] {
            let text = format!("title\tsubtitle\n{cell}\tText\n");
            let mut warnings = Vec::new();
            let table = JoinedTable::parse(&Source::new("a.b/our_talk.tsv", text), &[].into());
            let title = derive_title(&table, &mut warnings);
            assert_eq!((&*title, warnings.len()), (expected, n_warnings));
        }
    }
}
