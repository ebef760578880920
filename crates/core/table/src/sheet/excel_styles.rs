//! Finds the superscripts, subscripts and struck-out words in the cells of an Excel workbook.
//! `calamine` gives only the plain text, so this reads the XML.

use crate::sheet::displayed_cell::{DisplayedCell, Run, TextStyle};
use crate::sheet::excel::parse_attribute;
use crate::sheet::limits::Size;
use crate::sheet::package::{Package, ReadError, parse_xml};
use roxmltree::Node;

/// The parts of a rich text. One without a font has that of its cell.
type RichText = Vec<(String, Option<TextStyle>)>;

/// The styles of the things that all sheets share.
#[derive(Default)]
pub(super) struct TextStyles {
    /// By the index of a text. Most programs store each text once, and only its index in cells.
    shared_strings: Vec<RichText>,
    /// By the index of a cell's format.
    formats: Vec<TextStyle>,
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
                styles.shared_strings = children(root, "si").map(read_rich_text).collect();
            } else {
                styles.formats = list_formats(root);
            }
        }
        Ok(styles)
    }

    /// Gives a cell the styles of its element.
    pub fn apply(
        &self,
        cell: &mut DisplayedCell,
        node: Node<'_, '_>,
        size: &mut Size,
    ) -> Result<(), ReadError> {
        let format = self.formats.get(parse_attribute(node, "s").unwrap_or(0));
        let own = format.copied().unwrap_or_default();
        let index = children(node, "v").find_map(|it| it.text()?.trim().parse::<usize>().ok());
        let index = index.filter(|_| node.attribute("t") == Some("s"));
        let shared = index.and_then(|index| self.shared_strings.get(index).cloned());
        let mut parts =
            shared.unwrap_or_else(|| children(node, "is").flat_map(read_rich_text).collect());
        for (text, _) in &parts {
            size.add_cell(text)?;
        }

        // A format may add words around the text, or hide it.
        let typed: String = parts.iter().map(|(text, _)| text.as_str()).collect();
        if parts.is_empty() || cell.text.is_empty() {
            parts = vec![(cell.text.clone(), None)];
        } else if let Some((before, after)) = cell.text.split_once(&typed) {
            parts.insert(0, (before.to_string(), None));
            parts.push((after.to_string(), None));
        }
        let runs = parts.into_iter().map(|(text, style)| Run {
            text,
            style: style.unwrap_or(own),
            address: None,
        });
        cell.set_runs(runs.filter(|run| !run.text.is_empty()).collect());
        Ok(())
    }
}

fn list_formats(styles: Node<'_, '_>) -> Vec<TextStyle> {
    let fonts = children(styles, "fonts").flat_map(|list| children(list, "font"));
    let fonts: Vec<TextStyle> = fonts.map(read_font).collect();
    let formats = children(styles, "cellXfs").flat_map(|list| children(list, "xf"));
    let find_font = |format| fonts.get(parse_attribute::<usize>(format, "fontId")?);
    formats
        .map(|format| find_font(format).copied().unwrap_or_default())
        .collect()
}

/// A rich text is a list of runs, each with its font and its words. A plain one has no runs.
fn read_rich_text(text: Node<'_, '_>) -> RichText {
    let runs = children(text, "r").map(|run| {
        let words: String = children(run, "t").filter_map(|it| it.text()).collect();
        let font = children(run, "rPr").next().map(read_font);
        (decode_words(&words), font)
    });
    runs.collect()
}

/// Excel writes some characters as `_x000D_`, and may store Windows line endings.
fn decode_words(words: &str) -> String {
    let (mut decoded, mut rest) = (String::new(), words);
    while let Some((before, after)) = rest.split_once("_x") {
        let code = after.get(..5).and_then(|it| it.strip_suffix('_'));
        let letter = code.and_then(|it| char::from_u32(u32::from_str_radix(it, 16).ok()?));
        decoded += before;
        decoded += &letter.map_or("_x".to_string(), String::from);
        rest = &after[if letter.is_some() { 5 } else { 0 }..];
    }
    (decoded + rest).replace("\r\n", "\n").replace('\r', "\n")
}

fn read_font(font: Node<'_, '_>) -> TextStyle {
    let mut lines = children(font, "strike");
    TextStyle {
        position_tag: children(font, "vertAlign").find_map(|it| match it.attribute("val")? {
            "superscript" => Some("sup"),
            "subscript" => Some("sub"),
            _ => None,
        }),
        is_struck: lines.any(|node| !matches!(node.attribute("val"), Some("0" | "false"))),
    }
}

/// Returns the child elements with this name, ignoring namespaces.
pub(super) fn children<'a, 'i>(
    node: Node<'a, 'i>,
    name: &str,
) -> impl Iterator<Item = Node<'a, 'i>> {
    node.children()
        .filter(move |child| child.tag_name().name() == name)
}
