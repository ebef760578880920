//! Keeps Excel's tables and filters consistent with the header row.

use super::formula::CellRange;
use super::shift;
use super::xml::{Edits, apply_edits, children_named, edit_to_replace_attribute};
use quick_xml::escape::escape;
use roxmltree::Document;

/// Renames a column in the XML of a table part, which repeats the names in the header cells.
pub fn rename_column(table_xml: &str, old_name: &str, new_name: &str) -> String {
    let Ok(document) = Document::parse(table_xml) else {
        return table_xml.to_string();
    };
    let columns = document.descendants().filter(|node| {
        node.tag_name().name() == "tableColumn" && node.attribute("name") == Some(old_name)
    });
    let edits = columns.filter_map(|column| edit_to_replace_attribute(column, "name", new_name));
    apply_edits(table_xml, 0..table_xml.len(), edits.collect())
}

/// Extends each table or filter in `xml` by a new column, if the new header cell is directly to its
/// right. Otherwise sorting would separate the new cells from their rows. `header_row` and `column`
/// are 1-based.
pub fn add_column(xml: &str, header_row: u32, column: u32, name: &str) -> String {
    let Ok(document) = Document::parse(xml) else {
        return xml.to_string();
    };

    let mut edits = Edits::new();
    for node in document.descendants() {
        let is_list = matches!(node.tag_name().name(), "table" | "autoFilter");
        let area = node
            .attribute("ref")
            .filter(|_| is_list)
            .and_then(CellRange::parse);
        let is_adjacent =
            |it: &CellRange| *it.rows().start() == header_row && *it.columns().end() + 1 == column;
        let Some(mut area) = area.filter(is_adjacent) else {
            continue;
        };
        if let Some(last) = &mut area.last.column {
            last.number = column;
        }
        edits.extend(edit_to_replace_attribute(node, "ref", &area.to_string()));

        for list in children_named(node, "tableColumns") {
            let columns: Vec<_> = children_named(list, "tableColumn").collect();
            let Some(last) = columns.last() else { continue };
            let ids = columns
                .iter()
                .filter_map(|it| it.attribute("id")?.parse().ok());
            let id = ids.max().unwrap_or(0_u64).saturating_add(1);

            let (tag, end) = (shift::qualified_tag_name(xml, *last), last.range().end);
            let new = format!("<{tag} id=\"{id}\" name=\"{}\"/>", escape(name));
            edits.push((end..end, new));
            edits.extend(edit_to_replace_attribute(
                list,
                "count",
                &(columns.len() + 1).to_string(),
            ));
        }
    }
    apply_edits(xml, 0..xml.len(), edits)
}
