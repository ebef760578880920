//! Gives each cell of an HTML table its place, so that every row simply lists its cells.
//!
//! A merged cell takes the first of its places that can be seen, and leaves the others empty.
//! Hidden rows and columns count for where a cell is, and are only then left out.

use crate::markdown::html_tags::FoundTag;
use crate::markdown::html_tree::{HtmlNode, Mark};
use std::collections::BTreeSet;
use std::ops::Range;

/// Merged cells reach no further than this column, so that the result stays small.
pub(super) const MERGED_COLUMNS_MAX: usize = 32;

/// Replaces the children of each row with one cell for each visible column, up to its last.
/// Returns the indices of the tags whose merging beyond the limit would move other cells.
pub(super) fn place_cells(nodes: &mut Vec<HtmlNode>) -> Vec<usize> {
    let mut unmerged = Vec::new();
    let empty_cell = nodes.len();
    nodes.push(HtmlNode::from_tag(FoundTag {
        name: "td".to_string(),
        ..FoundTag::default()
    }));

    for table in 0..empty_cell {
        if nodes[table].tag.name != "table" {
            continue;
        }
        order_parts(nodes, table);
        let hidden_columns = list_hidden_columns(nodes, table);
        let is_visible =
            |column: &usize| !hidden_columns.iter().any(|range| range.contains(column));

        for group in list_children(nodes, table, "tbody tfoot thead") {
            let mut placed = BTreeSet::new();
            for Row { node, places } in lay_out_rows(nodes, group, &mut unmerged) {
                if nodes[node].mark == Mark::Removed {
                    // Its cells are hidden, even if they reach into the next row.
                    placed.extend(&nodes[node].children);
                    continue;
                }
                let visible = (0..places.len()).filter(is_visible);
                let mut cells: Vec<usize> = visible
                    .map(|column| Some(places[column]).filter(|cell| placed.insert(*cell)))
                    .map(|cell| cell.unwrap_or(empty_cell))
                    .collect();
                while cells.pop_if(|cell| *cell == empty_cell).is_some() {}
                nodes[node].children = cells;
            }
        }
    }
    unmerged
}

/// Browsers draw the head first and the foot last, wherever they are in the source.
fn order_parts(nodes: &mut [HtmlNode], table: usize) {
    let mut parts = std::mem::take(&mut nodes[table].children);
    parts.sort_by_key(|part| match nodes[*part].tag.name.as_str() {
        "caption" => 0,
        "thead" => 1,
        "tfoot" => 3,
        _ => 2,
    });
    nodes[table].children = parts;
}

struct Row {
    node: usize,
    /// The cell that covers each of its columns.
    places: Vec<usize>,
}

/// Lays out a table's head or body.
fn lay_out_rows(nodes: &[HtmlNode], group: usize, unmerged: &mut Vec<usize>) -> Vec<Row> {
    // For each column, the latest cell in it and the first row below that.
    let mut latest = [(0, 0); MERGED_COLUMNS_MAX];
    // The same for the merged cells beyond the limit. They do no harm if no cell follows them,
    // as with `colspan="100"` for a whole row.
    let mut beyond_limit: Vec<(usize, usize)> = Vec::new();
    let mut rows = Vec::new();

    for (index, node) in list_children(nodes, group, "tr").into_iter().enumerate() {
        let mut places = Vec::new();
        for cell in list_children(nodes, node, "td th") {
            if nodes[cell].mark == Mark::Removed {
                continue;
            }
            while let Some((above, _)) = latest.get(places.len()).filter(|(_, end)| *end > index) {
                places.push(*above);
            }

            let end = match read_span(&nodes[cell], "rowspan") {
                0 => usize::MAX,
                n_rows => index.saturating_add(n_rows),
            };
            let first = places.len();
            let n_columns = read_span(&nodes[cell], "colspan").max(1);
            if first >= MERGED_COLUMNS_MAX {
                let in_the_way = beyond_limit.drain(..).filter(|(_, end)| *end > index);
                unmerged.extend(in_the_way.filter_map(|(cell, _)| nodes[cell].source));
            }
            let is_merged = n_columns > 1 || end > index + 1;
            if is_merged && first.saturating_add(n_columns) > MERGED_COLUMNS_MAX {
                beyond_limit.push((cell, end));
            }
            places.push(cell);
            for (offset, column) in latest.iter_mut().skip(first).take(n_columns).enumerate() {
                *column = (cell, end);
                places.resize(first + offset + 1, cell);
            }
        }
        rows.push(Row { node, places });
    }
    rows
}

/// A browser would still show the cells of `<col style="display: none">`, but that is how Excel
/// writes a hidden column.
fn list_hidden_columns(nodes: &[HtmlNode], table: usize) -> Vec<Range<usize>> {
    let mut hidden = Vec::new();
    let mut start = 0_usize;
    for group in list_children(nodes, table, "colgroup") {
        let mut columns = list_children(nodes, group, "col");
        if columns.is_empty() {
            columns.push(group);
        }
        for column in columns {
            let end = start.saturating_add(read_span(&nodes[column], "span").max(1));
            if [group, column]
                .iter()
                .any(|node| nodes[*node].mark == Mark::Removed)
            {
                hidden.push(start..end);
            }
            start = end;
        }
    }
    hidden
}

fn list_children(nodes: &[HtmlNode], parent: usize, names: &str) -> Vec<usize> {
    let children = nodes[parent].children.iter().copied();
    children
        .filter(|child| nodes[*child].tag.is_among(names))
        .collect()
}

fn read_span(node: &HtmlNode, attribute: &str) -> usize {
    let value = node.tag.attribute(attribute).unwrap_or_default();
    value.trim().parse().unwrap_or(1)
}
