//! Finds the cells of an Excel workbook that have superscript, subscript or strikethrough, which a
//! slide would lose. `calamine` gives only the plain text, so this reads the XML.

use crate::sheet::displayed_cell::{Sheet, text_style_warning};
use crate::sheet::excel::{parse_attribute, row_elements};
use crate::sheet::package::{Package, ReadError, parse_xml};
use roxmltree::{Document, Node};

/// Which of the things that all sheets share have such a style.
#[derive(Default)]
pub(super) struct TextStyles {
    /// By the index of a text. Most programs store each text once, and only its index in cells.
    shared_strings: Vec<bool>,
    /// By the index of a cell's format: whether its font is raised or lowered.
    formats: Vec<bool>,
}

impl TextStyles {
    /// Reads the shared texts and formats, and reports it if they are damaged.
    pub fn read(package: &mut Package<'_>) -> Result<TextStyles, ReadError> {
        let mut styles = TextStyles::default();
        for path in Vec::from_iter(package.part_paths()) {
            let name = path.rsplit(['/', '\\']).next().unwrap_or_default();
            let is_strings = name.eq_ignore_ascii_case("sharedStrings.xml");
            if !is_strings && !name.eq_ignore_ascii_case("styles.xml") {
                continue;
            }

            let text = package.read_part(&path)?;
            let document = parse_xml(&path, &text)?;
            let root = document.root_element();
            if is_strings {
                styles.shared_strings = children(root, "si").map(has_styled_run).collect();
            } else {
                styles.formats = list_raised_formats(root);
            }
        }
        Ok(styles)
    }

    /// Gives a warning to each such cell of a sheet.
    pub fn add_warnings(&self, sheet: &mut Sheet, document: &Document<'_>) {
        for (number, row) in row_elements(document) {
            // A cell without an address follows the one before it.
            let mut next_column = 0;
            for node in children(row, "c") {
                let column = node.attribute("r").and_then(parse_column);
                let position = (number.saturating_sub(1), column.unwrap_or(next_column));
                next_column = position.1.saturating_add(1);

                if self.is_styled(node)
                    && let Some(cell) = sheet.cells.get_mut(&position)
                    && !cell.text.is_empty()
                {
                    cell.warning = Some(text_style_warning());
                }
            }
        }
    }

    fn is_styled(&self, cell: Node<'_, '_>) -> bool {
        let is_set = |list: &[bool], index: Option<usize>| list.get(index?).copied();
        let value = children(cell, "v").find_map(|value| value.text()?.trim().parse().ok());
        let shared = value.filter(|_| cell.attribute("t") == Some("s"));

        is_set(&self.shared_strings, shared) == Some(true)
            || is_set(&self.formats, parse_attribute(cell, "s")) == Some(true)
            || children(cell, "is").any(has_styled_run)
    }
}

fn list_raised_formats(styles: Node<'_, '_>) -> Vec<bool> {
    let fonts = children(styles, "fonts").flat_map(|list| children(list, "font"));
    let fonts: Vec<bool> = fonts.map(is_raised_or_lowered).collect();
    let formats = children(styles, "cellXfs").flat_map(|list| children(list, "xf"));
    let is_raised = |format| fonts.get(parse_attribute::<usize>(format, "fontId")?);
    formats
        .map(|format| is_raised(format) == Some(&true))
        .collect()
}

/// A rich text is a list of runs, each with its font and its words.
fn has_styled_run(text: Node<'_, '_>) -> bool {
    children(text, "r").any(|run| {
        let mut words = children(run, "t").filter_map(|words| words.text());
        let mut fonts = children(run, "rPr");
        words.any(|words| !words.trim().is_empty())
            && fonts.any(|font| is_raised_or_lowered(font) || is_struck_out(font))
    })
}

fn is_raised_or_lowered(font: Node<'_, '_>) -> bool {
    children(font, "vertAlign").any(|node| node.attribute("val") != Some("baseline"))
}

fn is_struck_out(font: Node<'_, '_>) -> bool {
    children(font, "strike").any(|node| !matches!(node.attribute("val"), Some("0" | "false")))
}

/// Returns the column of an address such as `AB7`, from 0.
fn parse_column(address: &str) -> Option<u32> {
    let mut letters = address.bytes().take_while(u8::is_ascii_alphabetic);
    let add = |sum: u32, letter: u8| sum.checked_mul(26)?.checked_add(u32::from(letter & 0x1f));
    letters.try_fold(0, add)?.checked_sub(1)
}

fn children<'a, 'i>(node: Node<'a, 'i>, name: &str) -> impl Iterator<Item = Node<'a, 'i>> {
    node.children()
        .filter(move |child| child.tag_name().name() == name)
}
