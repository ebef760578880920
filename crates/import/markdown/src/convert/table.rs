//! Turns tables of HTML into those of Markdown, in which a merged cell is padded with empty ones.

use crate::blocks::{Alignment, Block, Inline, Table, trim_line};
use crate::convert::inline::apply_styles_of;
use crate::convert::{Context, Converter};
use crate::dom::{Element, Node, is_one_of};

/// The maximum number of columns or rows that one cell can span.
const SPAN_MAX: usize = 20;

impl Converter<'_> {
    pub(super) fn convert_table(&mut self, element: &Element, context: Context) -> Vec<Block> {
        let mut rows = Vec::new();
        let mut others = Vec::new();
        collect_rows(element, &mut rows, &mut others);
        let has_head = rows
            .first()
            .is_some_and(|row| row.elements().any(|cell| cell.name == "th"));
        let mut blocks = self.convert_nodes(&others, context);

        // A single row without a head is how HTML made columns.
        if !has_head && let [row] = rows[..] {
            blocks.extend(self.convert_grid(&row.children, &[], context));
            return blocks;
        }

        let mut table = Table {
            alignments: Vec::new(),
            rows: Vec::new(),
        };
        // A table of Markdown needs a head, even if it is empty.
        if !has_head {
            table.rows.push(Vec::new());
        }
        let mut covered = Vec::new();
        for row in rows {
            self.add_row(row, &mut table, &mut covered, context);
        }

        if !table.alignments.is_empty() {
            blocks.push(Block::Table(table));
        }
        blocks
    }

    /// For each column, `covered` has the number of further rows that a cell from above spans.
    fn add_row(
        &mut self,
        row: &Element,
        table: &mut Table,
        covered: &mut Vec<usize>,
        context: Context,
    ) {
        let mut cells: Vec<Vec<Inline>> = Vec::new();
        for cell in row.elements() {
            // The cell goes into the next column that is not covered.
            while let Some(n_rows) = covered.get_mut(cells.len())
                && *n_rows > 0
            {
                *n_rows -= 1;
                cells.push(Vec::new());
            }

            let n_columns = span(cell, "colspan");
            let n_rows = span(cell, "rowspan");
            if n_columns > 1 || n_rows > 1 {
                self.record_loss("merged table cells are split");
            }

            let start = cells.len();
            let end = start + n_columns;
            let line = trim_line(self.convert_inlines(&cell.children, context));
            cells.push(apply_styles_of(row, apply_styles_of(cell, line)));
            cells.resize(end, Vec::new());

            // The first cell of a column decides its alignment.
            if end > table.alignments.len() {
                table.alignments.resize(end, alignment(cell));
                covered.resize(end, 0);
            }
            covered[start..end].fill(n_rows - 1);
        }

        for n_rows in covered.iter_mut().skip(cells.len()) {
            *n_rows = n_rows.saturating_sub(1);
        }
        table.rows.push(cells);
    }
}

/// Collects the rows of a table, and whatever else is in it, such as its caption.
fn collect_rows<'e>(parent: &'e Element, rows: &mut Vec<&'e Element>, others: &mut Vec<Node>) {
    // Browsers draw the head first and the foot last, wherever they are in the source.
    let mut parts: Vec<&Node> = parent.children.iter().collect();
    parts.sort_by_key(|part| match part {
        Node::Element(group) if group.name == "thead" => 0,
        Node::Element(group) if group.name == "tfoot" => 2,
        _ => 1,
    });
    for node in parts {
        match node {
            Node::Element(row) if row.name == "tr" => rows.push(row),
            Node::Element(group) if is_one_of(&group.name, "thead tbody tfoot v-clicks") => {
                collect_rows(group, rows, others);
            }
            node => others.push(node.clone()),
        }
    }
}

fn span(cell: &Element, attribute: &str) -> usize {
    cell.get(attribute).parse().unwrap_or(1).clamp(1, SPAN_MAX)
}

fn alignment(cell: &Element) -> Alignment {
    let name = [cell.style("text-align"), cell.get("align")].concat();
    match name.as_str() {
        "center" => Alignment::Centre,
        "right" => Alignment::Right,
        _ => Alignment::Default,
    }
}
