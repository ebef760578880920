//! Converts grids into columns, and cards and callouts into boxes.

use crate::blocks::{Block, Column, Inline, Quote, plain_text, trim_line};
use crate::convert::{Context, Converter};
use crate::css;
use crate::dom::{Element, Node, is_one_of};
use crate::source::Dialect;
use crate::style::{BoxKind, TextStyle};

/// The maximum number of columns in a row whose author has not given a number.
const COLUMNS_MAX: usize = 6;
/// The maximum number of characters in a line that is taken for the title of a card.
const TITLE_MAX: usize = 50;
/// An empty column up to this width only separates its neighbours.
const GAP_PERCENT_MAX: f64 = 10.0;
/// A row whose columns take more than this is full.
const FULL_ROW_PERCENT: f64 = 97.0;
/// A card that begins with an emoji is a tile if it has no more blocks than this.
const TILE_BLOCKS_MAX: usize = 3;

impl Converter<'_> {
    /// Puts each of `cells` into a column. `widths` has an entry for each column of a row, or none.
    pub(super) fn convert_grid(
        &mut self,
        cells: &[Node],
        widths: &[Option<f64>],
        context: Context,
    ) -> Vec<Block> {
        let cells: Vec<&Node> = cells.iter().filter(|cell| !cell.is_blank()).collect();

        // Words side by side are a line, and not columns.
        if cells.iter().any(|cell| is_running_text(cell)) {
            let spaced: Vec<Node> = cells
                .into_iter()
                .flat_map(|cell| [cell.clone(), Node::Text(" ".into())])
                .collect();
            return self.convert_nodes(&spaced, context);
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
        if columns.len() > 1 && context.depth == 0 {
            return split_into_rows(columns, widths);
        }

        if columns.len() > 1 && !context.is_in_notes {
            self.record_loss("columns inside a column, a box or a list are stacked vertically");
        }
        columns
            .into_iter()
            .flat_map(|column| column.blocks)
            .collect()
    }

    /// Converts a callout or a card.
    pub(super) fn convert_box(
        &mut self,
        element: &Element,
        kind: BoxKind,
        context: Context,
    ) -> Vec<Block> {
        let mut blocks = self.convert_nodes(&element.children, context.nested());
        if !element.has("title") {
            if blocks.is_empty() {
                self.record_loss("a shape drawn with CSS is left out");
            }
            // A frame around an image is decoration.
            let is_figure = |block: &Block| matches!(block, Block::Images(_) | Block::Caption(_));
            if blocks.iter().all(is_figure) {
                return blocks;
            }
        }

        let title_tree = self.renderer.parse(element.get("title"));
        let mut title = self.convert_inlines(&title_tree.children, context);
        if title.is_empty() {
            title = take_card_title(&mut blocks);
        }
        if title.is_empty() {
            title.extend(title_from_class(element));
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

        // In Pandoc, quoting a list reverses whether its items appear one by one.
        if self.deck.dialect == Dialect::Quarto
            && let [Block::List(list)] = &mut blocks[..]
        {
            list.is_incremental = !context.is_incremental && !context.is_in_notes;
            return blocks;
        }

        let kind = take_box_marker(&mut blocks);
        vec![Block::Quote(Quote {
            kind,
            title: Vec::new(),
            blocks,
        })]
    }

    /// Adds the columns that one cell of a grid stands for.
    fn collect_columns(&mut self, cell: &Node, context: Context, columns: &mut Vec<Column>) {
        let width = match cell {
            Node::Element(wrapper) if is_step_wrapper(wrapper) => {
                self.collect_step_columns(wrapper, context, columns);
                return;
            }
            Node::Element(element) => css::column_width(element),
            Node::Text(_) => None,
        };
        let explicit_column = as_column(cell);
        let blocks = match explicit_column {
            Some(element) => self.convert_element(element, context),
            None => self.convert_nodes(std::slice::from_ref(cell), context),
        };

        if blocks == [Block::Pause]
            && let Some(previous) = columns.last_mut()
        {
            previous.blocks.push(Block::Pause);
            return;
        }

        // Synod has its own gaps between columns, so an empty one is only kept if it is wide.
        let is_wide = width.is_none_or(|width| width > GAP_PERCENT_MAX);
        if !blocks.is_empty() || (explicit_column.is_some() && is_wide) {
            columns.push(Column { width, blocks });
        }
    }

    /// A wrapper such as `<v-clicks>` leaves no trace in the page, so its children are the cells.
    fn collect_step_columns(
        &mut self,
        wrapper: &Element,
        context: Context,
        columns: &mut Vec<Column>,
    ) {
        let cells = wrapper.children.iter().filter(|child| !child.is_blank());
        for (index, cell) in cells.enumerate() {
            let first_new = columns.len();
            self.collect_columns(cell, context, columns);

            let is_step = wrapper.name == "v-clicks" || (wrapper.name == "v-click" && index == 0);
            if is_step && let Some(column) = columns.get_mut(first_new) {
                column.blocks.insert(0, Block::Pause);
            }
        }
    }
}

/// Returns the element of a node, if its class or its style makes it a column.
pub fn as_column(node: &Node) -> Option<&Element> {
    match node {
        Node::Element(element) if css::is_column(element) => Some(element),
        _ => None,
    }
}

fn is_running_text(node: &Node) -> bool {
    match node {
        Node::Text(_) => true,
        Node::Element(element) => element.name == "span" && !css::is_column(element),
    }
}

fn is_step_wrapper(element: &Element) -> bool {
    is_one_of(&element.name, "v-click v-clicks v-after")
}

/// Wraps columns into rows. `widths` has an entry for each column of a row, or none.
fn split_into_rows(columns: Vec<Column>, widths: &[Option<f64>]) -> Vec<Block> {
    let columns_max = if widths.is_empty() {
        COLUMNS_MAX
    } else {
        widths.len()
    };
    let mut rows: Vec<Vec<Column>> = Vec::new();
    for column in columns {
        match rows.last_mut() {
            Some(row) if row.len() < columns_max && !fills_slide(row) => row.push(column),
            _ => rows.push(vec![column]),
        }
    }

    for row in &mut rows {
        // Empty columns keep the last row in line with the others.
        let n_columns = row.len().max(widths.len()).max(2);
        row.resize_with(n_columns, Column::default);
        for (column, width) in row.iter_mut().zip(widths) {
            column.width = width.or(column.width);
        }
    }
    rows.into_iter().map(Block::Columns).collect()
}

fn fills_slide(row: &[Column]) -> bool {
    let percent: f64 = row.iter().filter_map(|column| column.width).sum();
    row.len() > 1 && percent > FULL_ROW_PERCENT
}

/// Removes the `[!TIP]` with which a quotation begins, and returns its kind.
fn take_box_marker(blocks: &mut [Block]) -> Option<BoxKind> {
    let Block::Paragraph(line) = blocks.first_mut()? else {
        return None;
    };
    let Inline::Text(text) = line.first_mut()? else {
        return None;
    };

    let (keyword, rest) = text.strip_prefix("[!")?.split_once(']')?;
    let kind = BoxKind::parse(keyword).unwrap_or(BoxKind::Note);
    *text = rest.to_string();
    Some(kind)
}

/// Returns the word that style sheets put before a box of this class, such as "Theorem".
fn title_from_class(element: &Element) -> Option<Inline> {
    let class = element
        .classes()
        .find(|class| is_one_of(class, "exercise example definition theorem lemma"))?;
    let (initial, rest) = class.split_at(1);
    Some(Inline::Text(initial.to_uppercase() + rest))
}

/// Removes the heading or the bold line with which a card begins, and an emoji above it.
fn take_card_title(blocks: &mut Vec<Block>) -> Vec<Inline> {
    let emoji = match &blocks[..] {
        [Block::Paragraph(line), _, ..] if is_emoji(line) => plain_text(line),
        _ => String::new(),
    };
    // On a tile with only a label, the emoji keeps its own line.
    let is_tile = !emoji.is_empty() && blocks.len() <= TILE_BLOCKS_MAX;

    let mut title = Vec::new();
    if !emoji.is_empty() {
        blocks.remove(0);
        title.push(Inline::Text(emoji + " "));
    }
    if !is_tile && let Some(words) = blocks.first().and_then(as_title) {
        blocks.remove(0);
        title.extend(words);
    }
    trim_line(title)
}

/// Whether a line has neither words nor a formula.
fn is_emoji(line: &[Inline]) -> bool {
    !plain_text(line).contains(|ch: char| ch.is_alphanumeric() || ch == '$')
}

/// Returns the words of a heading, or of a short bold line, which may have a number.
fn as_title(block: &Block) -> Option<Vec<Inline>> {
    match block {
        Block::Heading(_, line) => Some(line.clone()),
        Block::Paragraph(line) => match &line[..] {
            [Inline::Styled(TextStyle::Bold, inner)]
                if plain_text(inner).chars().count() <= TITLE_MAX =>
            {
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
