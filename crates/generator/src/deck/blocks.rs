//! Turns the markers in sanitized HTML into columns and boxes.

use crate::deck::markers::{BOX, BOX_KINDS, COLUMN, COLUMNS_END};

/// Replaces the markers of columns and boxes with their elements.
pub fn build_columns_and_boxes(html: String) -> String {
    if !html.contains([BOX, COLUMN, COLUMNS_END]) {
        return html;
    }
    let html = build_boxes(&html);
    let end = format!("<p>{COLUMNS_END}</p>");
    let parts = html.split(&end).map(build_columns);
    // A marker inside a list or a quotation has no effect.
    let html = parts
        .collect::<String>()
        .replace([BOX, COLUMN, COLUMNS_END], "");
    html.trim().to_string()
}

/// Makes a box of each quotation that begins with its marker. The rest of that line is the title.
fn build_boxes(html: &str) -> String {
    let start = format!("<blockquote>\n<p>{BOX}");
    let mut parts = html.split(&start);
    let mut output = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let text = part.trim_start_matches(BOX);
        let kind = BOX_KINDS[(part.len() - text.len()).min(BOX_KINDS.len() - 1)];
        output += &format!("<blockquote data-box=\"{kind}\">\n");

        let (line, rest) = text.split_once('\n').unwrap_or((text, ""));
        let title = line
            .trim_end_matches("</p>")
            .trim_end_matches("<br>")
            .trim();
        if !title.is_empty() {
            output += &format!("<p class=\"box-title\">{title}</p>\n");
        }
        output.extend([if line.ends_with("</p>") { "" } else { "<p>" }, rest]);
    }
    output
}

/// Splits HTML into columns at their markers. A single marker separates two columns. Otherwise,
/// each column begins with one, and what comes before the first stands above them.
fn build_columns(html: &str) -> String {
    let start = format!("<p>{COLUMN}");
    let mut parts = html.split(&start);
    let first = parts.next().unwrap_or_default();
    let mut columns: Vec<(Option<u32>, &str)> = parts
        .map(|part| {
            let (width, content) = part.split_once("</p>").unwrap_or(("", part));
            (width.parse().ok(), content.trim())
        })
        .collect();
    let above = match columns.len() {
        0 => return html.to_string(),
        1 => {
            columns.insert(0, (None, first.trim()));
            ""
        }
        _ => first.trim(),
    };

    // Columns without a width share what the others leave.
    let given: u32 = columns.iter().filter_map(|(width, _)| *width).sum();
    let n_others = columns.iter().filter(|(width, _)| width.is_none()).count();
    let rest =
        (100_u32.saturating_sub(given) / u32::try_from(n_others).unwrap_or(1).max(1)).max(10);
    let columns = columns.iter().map(|(width, content)| match given {
        0 => format!("<div>{content}</div>"),
        _ => format!(
            "<div style=\"--share:{}\">{content}</div>",
            width.unwrap_or(rest)
        ),
    });
    format!(
        "{above}<div class=\"columns\">{}</div>",
        columns.collect::<String>()
    )
}
