//! Writes blocks as the Markdown of Synod.

use crate::blocks::{Alignment, Block, Column, Image, Inline, List, Place, Quote, Table};
use crate::css::Length;
use crate::escape::{PAUSE, escape, escape_line_start};
use crate::style::TextStyle;
use std::ops::RangeInclusive;

/// The widths of columns that are written. Others are left to Synod.
const COLUMN_WIDTHS_PERCENT: RangeInclusive<f64> = 5.0..=95.0;
const SLIDE_WIDTH_PX: f64 = 1280.0;

/// Writes blocks with blank lines between them.
pub fn write_blocks(blocks: &[Block]) -> String {
    let mut parts: Vec<String> = Vec::new();
    for (index, block) in blocks.iter().enumerate() {
        let mut text = write_block(block);
        if matches!(block, Block::Columns(_)) && index + 1 < blocks.len() {
            text += "\n\n::bottom::";
        }

        let repeats_pause = text == PAUSE && parts.last() == Some(&text);
        if !text.is_empty() && !repeats_pause {
            parts.push(text);
        }
    }
    parts.join("\n\n")
}

/// Writes a line without line breaks of Markdown, for a title or a cell of a table.
pub fn write_single_line(line: &[Inline]) -> String {
    write_lines(line).join("<br>")
}

fn write_block(block: &Block) -> String {
    match block {
        Block::Paragraph(line) => write_paragraph(line),
        Block::Caption(line) => write_paragraph(&[Inline::Styled(TextStyle::Small, line.clone())]),
        Block::Heading(_, line) => {
            format!("## {}", write_lines(line).join(" "))
        }
        Block::List(list) => write_list(list),
        Block::Quote(quote) => write_quote(quote),
        Block::Code { info, code } => {
            let fence = "`".repeat(longest_backtick_run(code).max(2) + 1);
            format!("{fence}{info}\n{code}\n{fence}")
        }
        Block::Table(table) => write_table(table),
        Block::Images(images) => images.iter().map(write_image).collect::<Vec<_>>().join(" "),
        Block::Columns(columns) => write_columns(columns),
        Block::Pause => PAUSE.to_string(),
    }
}

fn write_paragraph(inlines: &[Inline]) -> String {
    let lines: Vec<String> = write_lines(inlines)
        .iter()
        .map(|line| escape_line_start(line))
        .collect();
    lines.join("\n")
}

/// Writes running text, and returns those of its lines that are not blank.
fn write_lines(inlines: &[Inline]) -> Vec<String> {
    write_inlines(inlines)
        .lines()
        .map(|line| line.trim_matches(' ').to_string())
        .filter(|line| !line.is_empty())
        .collect()
}

fn write_list(list: &List) -> String {
    let mut items = Vec::new();
    for (index, item) in list.items.iter().enumerate() {
        let marker = match list.start {
            Some(start) => format!("{}. ", start as usize + index),
            None => "- ".to_string(),
        };
        let indent = " ".repeat(marker.len());
        let text = write_item(item).replace('\n', &format!("\n{indent}"));
        items.push(marker + &text);
    }
    items.join("\n")
}

fn write_item(blocks: &[Block]) -> String {
    let mut text = String::new();
    for block in blocks {
        // Without blank lines, the list stays tight.
        let is_tight = match block {
            Block::List(list) => list.start.is_none_or(|start| start == 1),
            Block::Pause | Block::Code { .. } => true,
            _ => false,
        };
        if !text.is_empty() {
            text += if is_tight { "\n" } else { "\n\n" };
        }
        text += &write_block(block);
    }

    if text.is_empty() {
        return "&nbsp;".to_string();
    }
    text
}

fn write_quote(quote: &Quote) -> String {
    let mut text = String::new();
    if let Some(kind) = quote.kind {
        let title = write_lines(&quote.title).join(" ");
        text += format!("[!{}] {title}", kind.keyword()).trim_end();
        text += match quote.blocks.first() {
            None | Some(Block::Paragraph(_)) => "\n",
            Some(_) => "\n\n",
        };
    }
    text += &write_blocks(&quote.blocks);

    let lines: Vec<String> = text
        .lines()
        .map(|line| format!("> {line}").trim_end().to_string())
        .collect();
    lines.join("\n")
}

fn write_table(table: &Table) -> String {
    let mut lines = Vec::new();
    for row in &table.rows {
        let mut cells: Vec<String> = row.iter().map(|cell| write_cell(cell)).collect();
        cells.resize(table.alignments.len(), String::new());
        lines.push(format!("| {} |", cells.join(" | ")));
    }

    let rules: Vec<&str> = table
        .alignments
        .iter()
        .map(|alignment| match alignment {
            Alignment::Default => "---",
            Alignment::Centre => ":-:",
            Alignment::Right => "--:",
        })
        .collect();
    let below_head = lines.len().min(1);
    lines.insert(below_head, format!("|{}|", rules.join("|")));
    lines.join("\n")
}

/// Writes a cell of a table, in which every bar has to be escaped exactly once.
fn write_cell(cell: &[Inline]) -> String {
    let mut cell = cell.to_vec();
    for inline in &mut cell {
        // An escaped bar would be LaTeX's double one.
        if let Inline::Formula(latex) = inline {
            *latex = latex.replace("\\|", "\\Vert{}").replace('|', "\\vert{}");
        }
    }
    write_single_line(&cell)
        .replace("\\|", "|")
        .replace('|', "\\|")
}

fn write_columns(columns: &[Column]) -> String {
    let mut parts = Vec::new();
    for (index, column) in columns.iter().enumerate() {
        let side = if index == 0 { "left" } else { "right" };
        let width = match column.width {
            Some(width) if COLUMN_WIDTHS_PERCENT.contains(&width) => format!(" {width:.0}%"),
            _ => String::new(),
        };
        let text = format!("::{side}{width}::\n\n{}", write_blocks(&column.blocks));
        parts.push(text.trim_end().to_string());
    }
    parts.join("\n\n")
}

fn write_image(image: &Image) -> String {
    let options = write_image_options(image);
    let description = escape(image.description.trim());
    let caption = match image.caption.trim() {
        "" => String::new(),
        caption => format!(" \"{}\"", escape(caption).replace('"', "\\\"")),
    };
    format!("![{options}{description}]({}{caption})", image.file.path)
}

/// Writes what precedes the description of an image, such as `left 40%: `.
fn write_image_options(image: &Image) -> String {
    let place = image.place.map(|place| match place {
        Place::Left => "left",
        Place::Right => "right",
        Place::Fill => "fill",
    });
    let width = image.width.map(|width| match width {
        Length::Percent(percent) => format!("{:.0}%", percent.clamp(1.0, 100.0)),
        Length::Pixels(pixels) => format!("{:.0}px", pixels.clamp(1.0, SLIDE_WIDTH_PX)),
    });
    match (place, width.as_deref()) {
        (Some(place), Some(width)) => format!("{place} {width}: "),
        (Some(option), None) | (None, Some(option)) => format!("{option}: "),
        (None, None) => String::new(),
    }
}

fn write_inlines(line: &[Inline]) -> String {
    let mut output = String::new();
    for (index, inline) in line.iter().enumerate() {
        let next = line.get(index + 1);
        let text = match inline {
            Inline::Text(text) => escape(text),
            Inline::Code(code) => write_code_span(code),
            Inline::Formula(formula) => formula.clone(),
            Inline::Styled(style, inner) => write_styled(*style, inner, &output, next),
            Inline::Link(target, inner) => format!("[{}]({target})", write_inlines(inner).trim()),
            Inline::Image(image) => write_image(image),
            Inline::Break => "\n".to_string(),
        };

        if needs_separator(&output, &text) {
            output += "&NoBreak;";
        }
        if output.ends_with(' ') {
            output += text.trim_start_matches(' ');
        } else {
            output += &text;
        }
    }
    output
}

/// Whether two neighbours would be read differently without something between them.
fn needs_separator(before: &str, after: &str) -> bool {
    match after.chars().next() {
        Some('$') => before.ends_with(|ch: char| ch == '$' || ch.is_ascii_alphanumeric()),
        Some('0'..='9') => before.ends_with('$'),
        Some('`') => before.ends_with('`'),
        Some('[') => before.ends_with('!'),
        Some('(') => before.ends_with(']'),
        _ => false,
    }
}

fn write_code_span(code: &str) -> String {
    let ticks = "`".repeat(longest_backtick_run(code) + 1);
    let padding = if ticks.len() > 1 { " " } else { "" };
    format!("{ticks}{padding}{code}{padding}{ticks}")
}

/// Writes words in a tag. Asterisks are easier to edit, but count only between certain neighbours.
fn write_styled(style: TextStyle, inner: &[Inline], before: &str, next: Option<&Inline>) -> String {
    // The spaces around the words stay outside the markup.
    let text = write_inlines(inner);
    let words = text.trim_matches([' ', '\n']);
    if words.is_empty() {
        return text;
    }
    let (leading, trailing) = text.split_once(words).unwrap_or_default();

    let is_boundary = |ch: char| ch.is_whitespace() || ".,:;!?()\"'/-".contains(ch);
    let precedes_boundary = match next {
        Some(Inline::Text(text)) => text.starts_with(is_boundary),
        None | Some(Inline::Break) => true,
        Some(_) => false,
    };
    // Synod keeps the asterisks of `logs/*old*`, `a.*b*` and `(a+b)*c*`.
    let follows_boundary = before.ends_with(is_boundary) && !before.ends_with(['/', '.', ')']);
    let starts_word = !leading.is_empty() || before.is_empty() || follows_boundary;
    let ends_word = !trailing.is_empty() || precedes_boundary;
    let has_plain_ends = words.trim() == words && !words.starts_with('*') && !words.ends_with('*');
    let allows_asterisks = starts_word && ends_word && has_plain_ends;

    let tag = style.tag();
    match style {
        TextStyle::Bold if allows_asterisks => format!("{leading}**{words}**{trailing}"),
        TextStyle::Italic if allows_asterisks => format!("{leading}*{words}*{trailing}"),
        _ => format!("{leading}<{tag}>{words}</{tag}>{trailing}"),
    }
}

fn longest_backtick_run(text: &str) -> usize {
    text.split(|ch| ch != '`').map(str::len).max().unwrap_or(0)
}
