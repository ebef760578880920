//! Recognizes the rows that are left behind when tables are joined or merged.

use crate::cells::RawCell;
use crate::header::{self, Header};
use crate::schema::Column;
use diagnostic::reader::Reader;

/// The lines that version control puts around both sides of a conflict.
const CONFLICT_MARKERS: [&str; 3] = ["<<<<<<<", "=======", ">>>>>>>"];

/// Reports the first unresolved conflict in a text table, and returns whether there is one.
pub fn report_conflict(reader: &Reader) -> bool {
    let text = &reader.source.text;
    let [open, middle, close] = CONFLICT_MARKERS;
    if !text.contains(open) && !text.contains(close) {
        return false;
    }

    // A slide about Git may show one in a block of code.
    let (mut offset, mut is_in_code) = (0, false);
    for line in text.split_inclusive('\n') {
        is_in_code ^= line.matches("```").count() % 2 == 1;
        // By itself, the line in the middle may underline a heading.
        let first_word = line.split([' ', '\t', ',', ';', '\n']).next();
        if !is_in_code && first_word.is_some_and(|it| it == open || it == close) {
            let message = "this table has an unresolved merge conflict";
            let help = format!(
                "keep the rows that you want, and delete the lines that begin with `{open}`, \
                 `{middle}` and `{close}`"
            );
            reader.error(&reader.span(offset..offset + open.len()), message, help);
            return true;
        }
        offset += line.len();
    }
    false
}

/// Reports a row that comes from the top of another table. Returns whether it is no slide.
pub fn report_start_of_other_table(
    reader: &Reader,
    header: &Header,
    columns: &[Column],
    cells: &[RawCell],
) -> bool {
    let source_text = &reader.source.text;
    let texts: Vec<&str> = cells.iter().map(|it| it.text(source_text).trim()).collect();
    let span = reader.span(cells[0].range.clone());
    let is_alone = texts[1..].iter().all(|it| it.is_empty());
    let first = texts[0].trim_start_matches('\u{feff}');

    // `tail` and `head` write the name of each file between arrows.
    if is_alone && (first.starts_with("sep=") && first.len() < 6 || is_file_banner(first)) {
        let message = "this line is left over from joining tables, so it is ignored";
        reader.warning(&span, message, "delete it");
        return true;
    }
    if is_alone && (first == CONFLICT_MARKERS[1] || first.starts_with("|||||||")) {
        let message = "this line is left over from a merge conflict";
        reader.error(
            &span,
            message,
            "keep the rows above or below it, and delete it",
        );
        return true;
    }
    if is_alone && header::count_column_names_with_best_separator(first, columns) > 1 {
        let message = "a table with another separator begins here";
        let help = "save both tables in the same format, and join them again without this row";
        reader.error(&span, message, help);
        return true;
    }

    let mut required = columns.iter().filter(|it| !it.optional);
    let names = || texts.iter().map(|it| header::bare_name(it));
    // A word before a colon is a column's name only if a type follows, unlike in “Title: why?”.
    let is_typed_name = |text: &&str| {
        let kind = text.split_once(':').map(|(_, it)| it.trim().to_lowercase());
        kind.is_none_or(|kind| columns.iter().any(|it| it.kind == kind))
    };
    let own = header
        .found
        .iter()
        .map(|column| header::bare_name(&column.header));
    let is_header = required.all(|column| names().any(|name| name == column.name))
        || texts.len() > 1 && names().eq(own.clone());
    if !is_header || !texts.iter().all(is_typed_name) {
        return false;
    }

    let mut pairs = names().zip(own.chain(std::iter::repeat(String::new())));
    if pairs.all(|(name, own)| name == own || name.is_empty()) {
        let message = "this row repeats the header, so it is ignored";
        let help = "delete it; if it is a slide, change one of its words";
        reader.warning(&span, message, help);
    } else {
        let message = "a table with other columns begins here";
        let help = "put the cells below in the order of the first header, and delete this row";
        reader.error(&span, message, help);
    }
    true
}

fn is_file_banner(text: &str) -> bool {
    text.starts_with("==> ") && text.ends_with(" <==")
}
