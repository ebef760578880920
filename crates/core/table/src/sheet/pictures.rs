//! Finds the cells that the pictures and charts of a sheet lie over.

use crate::sheet::displayed_cell::Area;
use crate::sheet::excel_styles::children;
use crate::sheet::links::parse_cell_address;
use crate::sheet::open_document::{attribute_by_local_name, count_attribute_or_one};
use crate::sheet::open_document_styles::Styles;
use crate::sheet::package::{Package, ReadError, parse_xml};
use roxmltree::Node;

/// Finds those of the Excel sheet at `path`.
pub fn find_in_excel_sheet(package: &mut Package<'_>, path: &str) -> Result<Vec<Area>, ReadError> {
    let mut areas = Vec::new();
    let mut links = package.read_relationships(path)?.into_iter();
    let Some(drawing) = links.find(|link| link.kind == "drawing") else {
        return Ok(areas);
    };
    let text = package.read_part(&drawing.path)?;
    let document = parse_xml(&drawing.path, &text)?;
    for anchor in document.root_element().children() {
        let mut names = anchor.descendants().map(|node| node.tag_name().name());
        if names.any(|name| name == "pic" || name == "chart") {
            areas.extend(read_excel_anchor(anchor));
        }
    }
    Ok(areas)
}

fn read_excel_anchor(anchor: Node<'_, '_>) -> Option<Area> {
    let read = |corner: &str, name: &str| -> Option<u32> {
        let corner = (anchor.descendants()).find(|node| node.tag_name().name() == corner)?;
        children(corner, name).next()?.text()?.trim().parse().ok()
    };
    let span = |axis: &str| {
        let first = read("from", axis)?;
        // A picture that ends at the edge of a cell does not reach into it.
        let is_at_edge = read("to", &format!("{axis}Off")) == Some(0);
        let last = read("to", axis).map_or(first, |it| it.saturating_sub(is_at_edge.into()));
        Some(first..=last.max(first))
    };
    Some(Area {
        rows: span("row")?,
        columns: span("col")?,
    })
}

/// Finds those that are anchored to a cell of an OpenDocument sheet.
pub fn find_in_open_document_cell(cell: Node<'_, '_>, row: u32, column: u32) -> Vec<Area> {
    let areas = cell.children().filter(is_picture).map(|picture| {
        let end = attribute_by_local_name(picture, "end-cell-address");
        let end = end.and_then(|it| parse_cell_address(it.rsplit('.').next()?));
        let (last_row, last_column) = end.unwrap_or((row, column));
        Area {
            rows: row..=last_row,
            columns: column..=last_column,
        }
    });
    areas.collect()
}

/// Finds those that are anchored to the page of an OpenDocument sheet, by their coordinates.
pub fn find_on_open_document_page(table: Node<'_, '_>, styles: &Styles<'_, '_>) -> Vec<Area> {
    let list_sizes = |tag: &str, repeat: &str, size: &str| -> Vec<(u32, f64)> {
        let nodes = (table.descendants()).filter(|node| node.tag_name().name() == tag);
        let sizes = nodes.map(|node| {
            let style = attribute_by_local_name(node, "style-name");
            let size = styles.property(style, size).and_then(parse_length);
            (count_attribute_or_one(node, repeat), size.unwrap_or(0.0))
        });
        sizes.collect()
    };
    let heights = list_sizes("table-row", "number-rows-repeated", "row-height");
    let widths = list_sizes("table-column", "number-columns-repeated", "column-width");

    let shapes = children(table, "shapes").flat_map(|shapes| shapes.children());
    let areas = shapes.filter(is_picture).filter_map(|picture| {
        let length = |name| parse_length(attribute_by_local_name(picture, name)?);
        let span = |sizes, start, size| {
            let start = length(start)?;
            Some(
                find_index(sizes, start)?
                    ..=find_index(sizes, start + length(size)?).unwrap_or(u32::MAX),
            )
        };
        Some(Area {
            rows: span(&heights[..], "y", "height")?,
            columns: span(&widths[..], "x", "width")?,
        })
    });
    areas.collect()
}

fn is_picture(node: &Node<'_, '_>) -> bool {
    let mut names = node.descendants().map(|node| node.tag_name().name());
    names.any(|name| name == "image" || name == "object")
}

/// Returns the row or column at `offset`, given how many in turn have which size.
fn find_index(sizes: &[(u32, f64)], mut offset: f64) -> Option<u32> {
    let mut index = 0_u32;
    for (count, size) in sizes {
        if offset < f64::from(*count) * size {
            return Some(index.saturating_add((offset / size) as u32));
        }
        offset -= f64::from(*count) * size;
        index = index.saturating_add(*count);
    }
    None
}

/// Parses a length into millimetres.
fn parse_length(text: &str) -> Option<f64> {
    let units = [("mm", 1.0), ("cm", 10.0), ("in", 25.4), ("pt", 25.4 / 72.0)];
    let convert = |(unit, factor)| Some(text.strip_suffix(unit)?.parse::<f64>().ok()? * factor);
    units.into_iter().find_map(convert)
}
