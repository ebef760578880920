//! Arranges nodes into the blocks that Markdown itself does not have: boxes, columns and footnotes.

use crate::caption::tree::{Kind, Marker, Node};

/// The least that a column without a width of its own gets, in percent.
const COLUMN_PERCENT_MIN: u32 = 10;

/// Returns a quotation, or a box if it begins with that marker. The rest of that line is the title.
pub(crate) fn build_quote(mut blocks: Vec<Node>) -> Node {
    let Some(kind) = blocks.first().and_then(box_kind_at_start) else {
        return Node::new(Kind::Quote(None), blocks);
    };

    // Skip the marker, and split the first paragraph at its first line break.
    let mut words = blocks.remove(0).children.into_iter().skip(1);
    let is_in_line = |node: &Node| !matches!(node.kind, Kind::Break | Kind::SoftBreak);
    let mut title: Vec<Node> = words.by_ref().take_while(is_in_line).collect();
    trim_line(&mut title);

    let mut children = wrap_if_visible(Kind::BoxTitle, title);
    children.extend(wrap_if_visible(Kind::Paragraph, words.collect()));
    children.append(&mut blocks);
    Node::new(Kind::Quote(Some(kind)), children)
}

/// Turns the definition of a footnote into small text that begins with its number.
pub(crate) fn build_footnote(number: usize, mut blocks: Vec<Node>) -> Vec<Node> {
    if blocks
        .first()
        .is_none_or(|block| block.kind != Kind::Paragraph)
    {
        blocks.insert(0, Node::new(Kind::Paragraph, Vec::new()));
    }
    let mark = [Kind::FootnoteMark(number), Kind::Text(" ".to_string())];
    blocks[0]
        .children
        .splice(..0, mark.map(|kind| Node::new(kind, Vec::new())));

    for paragraph in blocks
        .iter_mut()
        .filter(|block| block.kind == Kind::Paragraph)
    {
        let words = std::mem::take(&mut paragraph.children);
        paragraph.children = vec![Node::new(Kind::Styled("small"), words)];
    }
    blocks
}

/// Puts the blocks between the markers of columns into columns.
pub(crate) fn build_columns(blocks: Vec<Node>) -> Vec<Node> {
    let mut output = Vec::with_capacity(blocks.len());
    let mut columns: Vec<Node> = Vec::new();
    // The index in `output` at which the last columns ended.
    let mut part_start = 0;
    let end = Node::new(Kind::Marker(Marker::ColumnsEnd), Vec::new());

    for block in blocks.into_iter().chain([end]) {
        match (&block.kind, columns.last_mut()) {
            (Kind::Marker(Marker::ColumnStart(width)), _) => {
                columns.push(Node::new(Kind::Column(*width), Vec::new()));
            }
            (Kind::Marker(Marker::ColumnsEnd), _) => {
                // A single marker separates two columns. Otherwise, each column begins with one,
                // and what comes before the first stands above them.
                if columns.len() == 1 {
                    let before = output.split_off(part_start);
                    columns.insert(0, Node::new(Kind::Column(None), before));
                }
                if !columns.is_empty() {
                    share_remaining_width(&mut columns);
                    output.push(Node::new(Kind::Columns, std::mem::take(&mut columns)));
                }
                part_start = output.len();
            }
            (_, Some(column)) => column.children.push(block),
            (_, None) => output.push(block),
        }
    }
    output
}

/// Returns the kind of box if the block is a paragraph that begins with the marker of one.
fn box_kind_at_start(block: &Node) -> Option<&'static str> {
    match block.children.first()?.kind {
        Kind::Marker(Marker::BoxStart(kind)) if block.kind == Kind::Paragraph => Some(kind),
        _ => None,
    }
}

/// Removes the spaces at both ends of running text.
fn trim_line(line: &mut [Node]) {
    if let Some(first) = line.first_mut()
        && let Kind::Text(words) = &mut first.kind
    {
        *words = words.trim_ascii_start().to_string();
    }
    if let Some(last) = line.last_mut()
        && let Kind::Text(words) = &mut last.kind
    {
        words.truncate(words.trim_ascii_end().len());
    }
}

/// Wraps running text in a block. If it has nothing to show, returns only its markers.
fn wrap_if_visible(block: Kind, mut nodes: Vec<Node>) -> Vec<Node> {
    let is_visible = |node: &Node| !node.kind.is_blank() && !matches!(node.kind, Kind::Marker(_));
    if nodes.iter().any(is_visible) {
        return vec![Node::new(block, nodes)];
    }
    nodes.retain(|node| !node.kind.is_blank());
    nodes
}

/// Gives the columns without a width what the others leave, if any has one.
pub(crate) fn share_remaining_width(columns: &mut [Node]) {
    let mut given = 0_u32;
    let mut n_others = 0;
    for column in columns.iter() {
        match column.kind {
            Kind::Column(Some(width)) => given = given.saturating_add(width),
            _ => n_others += 1,
        }
    }
    if given == 0 || n_others == 0 {
        return;
    }

    let remaining = 100_u32.saturating_sub(given);
    let share = (remaining / n_others).max(COLUMN_PERCENT_MIN);
    for column in columns {
        if column.kind == Kind::Column(None) {
            column.kind = Kind::Column(Some(share));
        }
    }
}
