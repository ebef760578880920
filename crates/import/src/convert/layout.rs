//! Converts grids into columns, and cards and callouts into boxes.

use crate::blocks::{Block, Column, Inline, Quote, plain_text, trim_line};
use crate::convert::{Context, Converter};
use crate::css;
use crate::dom::{Element, Node, is_one_of};
use crate::source::Dialect;

const KINDS: [&str; 5] = ["NOTE", "TIP", "IMPORTANT", "WARNING", "CAUTION"];
/// The maximum number of columns in a row whose author has not given a number.
const COLUMNS_MAX: usize = 6;
/// The maximum number of characters in a line that is taken for the title of a card.
const TITLE_MAX: usize = 50;

impl Converter<'_> {
    /// Puts each of `cells` into a column. `widths` has an entry for each column of a row, or none.
    pub(super) fn convert_grid(
        &mut self,
        cells: &[Node],
        widths: &[Option<f64>],
        context: Context,
    ) -> Vec<Block> {
        let cells: Vec<&Node> = cells.iter().filter(|it| !it.is_blank()).collect();
        let is_text = |it: &&Node| {
            matches!(it, Node::Text(_))
                || matches!(it, Node::Element(it) if it.name == "span" && !css::is_column(it))
        };
        if cells.iter().any(is_text) {
            let nodes: Vec<Node> = cells
                .into_iter()
                .flat_map(|it| [it.clone(), Node::Text(" ".into())])
                .collect();
            return self.convert_nodes(&nodes, context);
        }
        // A single cell is only centred, and may hold the columns.
        if let [Node::Element(only)] = cells[..]
            && !is_step_wrapper(only)
        {
            return self.convert_element(only, context);
        }

        let mut columns = Vec::new();
        for cell in cells {
            self.collect_columns(cell, context.nested(), &mut columns);
        }
        if context.depth > 0 || columns.len() < 2 {
            if columns.len() > 1 && !context.is_in_notes {
                self.record_loss("columns inside a column, a box or a list are stacked vertically");
            }
            return columns.into_iter().flat_map(|it| it.blocks).collect();
        }
        let length = if widths.is_empty() {
            COLUMNS_MAX
        } else {
            widths.len()
        };
        split_into_rows(columns, widths, length)
    }

    fn collect_columns(&mut self, cell: &Node, context: Context, columns: &mut Vec<Column>) {
        match cell {
            // These elements leave no trace in the page, so their children are the cells.
            Node::Element(wrapper) if is_step_wrapper(wrapper) => {
                for (index, child) in wrapper
                    .children
                    .iter()
                    .filter(|it| !it.is_blank())
                    .enumerate()
                {
                    let start = columns.len();
                    self.collect_columns(child, context, columns);
                    let is_step =
                        wrapper.name == "v-clicks" || wrapper.name == "v-click" && index == 0;
                    if let Some(column) = columns.get_mut(start).filter(|_| is_step) {
                        column.blocks.insert(0, Block::Pause);
                    }
                }
            }
            cell => {
                let (blocks, width, is_kept) = match cell {
                    Node::Element(it) if css::is_column(it) => (
                        self.convert_element(it, context),
                        css::column_width(it),
                        true,
                    ),
                    Node::Element(it) => (
                        self.convert_nodes(std::slice::from_ref(cell), context),
                        css::column_width(it),
                        false,
                    ),
                    Node::Text(_) => (
                        self.convert_nodes(std::slice::from_ref(cell), context),
                        None,
                        false,
                    ),
                };
                // Synod has its own gaps between columns.
                let is_kept = is_kept && width.is_none_or(|width| width > 10.0);
                match columns.last_mut() {
                    Some(last) if blocks == [Block::Pause] => last.blocks.push(Block::Pause),
                    _ if is_kept || !blocks.is_empty() => columns.push(Column { width, blocks }),
                    _ => {}
                }
            }
        }
    }

    /// Converts a callout or a card.
    pub(super) fn convert_box(
        &mut self,
        element: &Element,
        kind: &'static str,
        context: Context,
    ) -> Vec<Block> {
        let mut blocks = self.convert_nodes(&element.children, context.nested());
        if blocks.is_empty() && !element.has("title") {
            self.record_loss("a shape drawn with CSS is left out");
        }
        // A frame around an image is decoration.
        if !element.has("title")
            && blocks
                .iter()
                .all(|it| matches!(it, Block::Images(_) | Block::Caption(_)))
        {
            return blocks;
        }
        let written = self.renderer.parse(element.get("title"));
        let mut title = self.convert_inlines(&written.children, context);
        if title.is_empty() {
            title = take_card_title(&mut blocks);
        }
        // Style sheets put these words before a box.
        let named = element
            .classes()
            .find(|it| is_one_of(it, "exercise example definition theorem lemma"));
        if let Some(name) = named.filter(|_| title.is_empty()) {
            title = vec![Inline::Text(name[..1].to_uppercase() + &name[1..])];
        }
        vec![Block::Quote(Quote {
            kind: Some(kind),
            title,
            blocks,
        })]
    }

    /// Converts a quotation, which may be one of GitHub's boxes.
    pub(super) fn convert_quote(&mut self, element: &Element, context: Context) -> Vec<Block> {
        let mut blocks = self.convert_nodes(&element.children, context.nested());
        // In Pandoc, a quoted list is the exception from how the deck shows lists.
        if let (Dialect::Quarto, [Block::List(list)]) = (self.deck.dialect, &mut blocks[..]) {
            list.is_incremental = !context.is_incremental && !context.is_in_notes;
            return blocks;
        }
        let mut kind = None;
        if let Some(Block::Paragraph(line)) = blocks.first_mut()
            && let Some(Inline::Text(text)) = line.first_mut()
            && let Some((name, rest)) = text.strip_prefix("[!").and_then(|it| it.split_once(']'))
        {
            kind = KINDS
                .into_iter()
                .find(|it| it.eq_ignore_ascii_case(name))
                .or(Some("NOTE"));
            *text = rest.to_string();
        }
        vec![Block::Quote(Quote {
            kind,
            title: Vec::new(),
            blocks,
        })]
    }
}

fn is_step_wrapper(element: &Element) -> bool {
    is_one_of(&element.name, "v-click v-clicks v-after")
}

/// Begins a new row after `length` columns, and where their widths fill one.
fn split_into_rows(columns: Vec<Column>, widths: &[Option<f64>], length: usize) -> Vec<Block> {
    let mut rows: Vec<Vec<Column>> = Vec::new();
    for column in columns {
        let is_full = |row: &Vec<Column>| {
            row.len() >= length
                || row.len() > 1 && row.iter().filter_map(|it| it.width).sum::<f64>() > 97.0
        };
        match rows.last_mut().filter(|row| !is_full(row)) {
            Some(row) => row.push(column),
            None => rows.push(vec![column]),
        }
    }
    for row in &mut rows {
        // Empty columns keep the last row in line with the others.
        row.resize(
            row.len().max(widths.len()).max(2),
            Column {
                width: None,
                blocks: Vec::new(),
            },
        );
        for (column, width) in row.iter_mut().zip(widths) {
            column.width = width.or(column.width);
        }
    }
    rows.into_iter().map(Block::Columns).collect()
}

/// Removes the heading or the bold line with which a card begins, and an emoji above it.
fn take_card_title(blocks: &mut Vec<Block>) -> Vec<Inline> {
    let is_emoji =
        |line: &[Inline]| !plain_text(line).contains(|it: char| it.is_alphanumeric() || it == '$');
    let emoji = match &blocks[..] {
        [Block::Paragraph(line), _, ..] if is_emoji(line) => plain_text(line),
        _ => String::new(),
    };
    let index = usize::from(!emoji.is_empty());
    // On a tile with only a label, the emoji keeps its own line.
    let title = blocks
        .get(index)
        .and_then(as_title)
        .filter(|_| index == 0 || blocks.len() > 3);
    blocks.drain(..index + usize::from(title.is_some()));
    trim_line([vec![Inline::Text(emoji + " ")], title.unwrap_or_default()].concat())
}

/// Returns the words of a heading, or of a short bold line, which may have a number.
fn as_title(block: &Block) -> Option<Vec<Inline>> {
    match block {
        Block::Heading(_, line) => Some(line.clone()),
        Block::Paragraph(line) => match &line[..] {
            [Inline::Styled("strong", inner)] if plain_text(inner).chars().count() <= TITLE_MAX => {
                Some(inner.clone())
            }
            _ => None,
        },
        Block::List(list) if list.items.len() == 1 && list.items[0].len() == 1 => {
            let number = Inline::Text(format!("{}. ", list.start?));
            Some([vec![number], as_title(&list.items[0][0])?].concat())
        }
        _ => None,
    }
}
