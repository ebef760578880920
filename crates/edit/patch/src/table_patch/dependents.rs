//! Finds the formulas of a workbook whose cached results become stale when some cells change.
//!
//! The analysis is conservative: when in doubt, a formula depends on a cell.

use super::formula::{self, CellRange, Reference};
use super::shift;
use super::xml::children_named;
use roxmltree::{Document, Node};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use table::sheet::excel;
use table::sheet::package::{Package, ReadError, parse_xml};

/// How deeply defined names are expanded. They can refer to each other, even in a cycle.
const DEPTH_MAX: usize = 4;

/// A rectangle of cells in a named sheet. Rows and columns are 1-based.
#[derive(Clone, Debug)]
pub struct SheetRange {
    /// The name of the sheet in lower case, because Excel ignores case there.
    pub sheet: String,
    pub rows: RangeInclusive<u32>,
    pub columns: RangeInclusive<u32>,
}

/// A cell with a formula.
pub struct Formula {
    /// The path of its sheet in the archive.
    pub path: String,
    /// The cells that hold its results, starting with its own. An array formula has several.
    pub results: SheetRange,
    /// The cells that it reads; `None` if these could be any.
    inputs: Option<Vec<SheetRange>>,
}

/// The references that each defined name or table stands for. A name can be defined once per sheet;
/// its definitions are merged.
type DefinedNames = BTreeMap<String, Vec<Reference>>;

impl SheetRange {
    pub fn new(sheet: &str, rows: RangeInclusive<u32>, columns: RangeInclusive<u32>) -> SheetRange {
        SheetRange {
            sheet: sheet.to_lowercase(),
            rows,
            columns,
        }
    }

    pub fn overlaps(&self, other: &SheetRange) -> bool {
        let intersect = |one: &RangeInclusive<u32>, other: &RangeInclusive<u32>| {
            one.start() <= other.end() && other.start() <= one.end()
        };
        intersect(&self.rows, &other.rows)
            && intersect(&self.columns, &other.columns)
            && self.sheet == other.sheet
    }
}

/// Returns the formulas that depend on the `changed` cells, directly or through other formulas.
pub fn find_stale_formulas(
    package: &mut Package<'_>,
    mut changed: Vec<SheetRange>,
) -> Result<Vec<Formula>, ReadError> {
    let sheets = package.sheet_names_and_paths()?;
    let names = read_defined_names(package, &sheets)?;
    let mut remaining = Vec::new();
    for (sheet, path) in &sheets {
        let text = package.read_part(path)?;
        remaining.extend(read_formulas(&parse_xml(path, &text)?, sheet, path, &names));
    }

    // Each formula leaves `remaining` when it is found, so this ends even with circular references.
    let mut dependents = Vec::new();
    while let Some(range) = changed.pop() {
        let found = remaining.extract_if(.., |formula| {
            let inputs = formula.inputs.as_ref();
            inputs.is_none_or(|inputs| inputs.iter().any(|input| input.overlaps(&range)))
        });
        for formula in found {
            changed.push(formula.results.clone());
            dependents.push(formula);
        }
    }
    Ok(dependents)
}

/// Reads the workbook's defined names, and the names and ranges of its tables.
fn read_defined_names(
    package: &mut Package<'_>,
    sheets: &[(String, String)],
) -> Result<DefinedNames, ReadError> {
    let mut names = DefinedNames::new();
    let path = package.workbook_path()?;
    let text = package.read_part(&path)?;
    for node in parse_xml(&path, &text)?.descendants() {
        if let ("definedName", Some(name)) = (node.tag_name().name(), node.attribute("name")) {
            let references = formula::find_references(node.text().unwrap_or_default());
            let known = names.entry(name.to_lowercase()).or_default();
            known.extend(references);
        }
    }

    for (sheet, path) in sheets {
        let links = package.read_relationships(path)?;
        for link in links.iter().filter(|link| link.kind == "table") {
            let text = package.read_part(&link.path)?;
            let document = parse_xml(&link.path, &text)?;
            let table = document.root_element();
            let area = table.attribute("ref").and_then(CellRange::parse);
            if let Some((name, area)) = table.attribute("displayName").zip(area) {
                // A table's range stands in no formula, so its span is never used.
                let (sheet, span) = (Some(sheet.clone()), 0..0);
                let cells = Reference::Cells { sheet, area, span };
                names.entry(name.to_lowercase()).or_default().push(cells);
            }
        }
    }
    Ok(names)
}

/// Reads the formulas of a sheet, which are in the `<f>` elements of its cells.
fn read_formulas(
    document: &Document<'_>,
    sheet: &str,
    path: &str,
    names: &DefinedNames,
) -> Vec<Formula> {
    let mut formulas = Vec::new();
    // A formula that was filled into several cells is stored only in the first. The others have an
    // empty `<f>` with the same shared index, `si`, and their relative references are shifted.
    let mut shared = BTreeMap::new();
    for (row, cells) in excel::row_elements(document) {
        for (column, cell) in shift::cell_elements(cells) {
            let Some(node) = children_named(cell, "f").next() else {
                continue;
            };
            let own = (node.text().unwrap_or_default(), row, column);
            let (text, top, left) = match node.attribute("si") {
                Some(id) if own.0.is_empty() => *shared.get(id).unwrap_or(&own),
                Some(id) => *shared.entry(id).or_insert(own),
                None => own,
            };

            let mut references = formula::find_references(text);
            for reference in &mut references {
                if let Reference::Cells { area, .. } = reference {
                    let distance = |to, from| i64::from(to) - i64::from(from);
                    *area =
                        area.shift_relative_coordinates(distance(row, top), distance(column, left));
                }
            }
            let results = formula_result_range(
                node,
                SheetRange::new(sheet, row..=row, column + 1..=column + 1),
            );
            formulas.push(Formula {
                path: path.to_string(),
                inputs: resolve_input_ranges(&references, &results, names, 0),
                results,
            });
        }
    }
    formulas
}

/// Returns the cells that the formula in `own_cell` fills. For an array formula, `ref` is that
/// range. For a shared formula, it only says which cells share it.
fn formula_result_range(formula: Node<'_, '_>, own_cell: SheetRange) -> SheetRange {
    let area = formula.attribute("ref").and_then(CellRange::parse);
    match area.filter(|_| formula.attribute("t") != Some("shared")) {
        Some(area) => SheetRange::new(&own_cell.sheet, area.rows(), area.columns()),
        None => own_cell,
    }
}

/// Resolves the references of a formula to ranges. Returns `None` if it could read any cell.
fn resolve_input_ranges(
    references: &[Reference],
    formula_range: &SheetRange,
    names: &DefinedNames,
    depth: usize,
) -> Option<Vec<SheetRange>> {
    let mut ranges = Vec::new();
    for reference in references {
        match reference {
            Reference::Cells { sheet, area, .. } => {
                let sheet = sheet.as_ref().unwrap_or(&formula_range.sheet);
                ranges.push(SheetRange::new(sheet, area.rows(), area.columns()));
            }
            Reference::Name { name, is_own_row } if depth < DEPTH_MAX => {
                let definition = names.get(name).map_or(&[][..], Vec::as_slice);
                for mut range in resolve_input_ranges(definition, formula_range, names, depth + 1)?
                {
                    if *is_own_row {
                        range.rows = formula_range.rows.clone();
                    }
                    ranges.push(range);
                }
            }
            // Beyond the depth limit, assume the worst: a needless recalculation is safer than a
            // stale result.
            Reference::Name { .. } | Reference::Unknown => return None,
        }
    }
    Some(ranges)
}
