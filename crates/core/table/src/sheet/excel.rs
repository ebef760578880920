//! Reads an Excel workbook (Office Open XML) into the cells that Excel would display.
//!
//! The file stores a raw value and a number format for each cell, but not the displayed text, so we
//! apply the formats here. Dates are numbers too: days since the workbook's epoch. `calamine` reads
//! values and styles; hidden rows and rich text come from the XML directly.

use crate::sheet::displayed_cell::{
    DisplayedCell, Sheet, cell_error, picture_error, uncalculated_formula_error,
};
use crate::sheet::excel_styles::{TextStyles, children};
use crate::sheet::limits::Size;
use crate::sheet::links::{Link, parse_cell_address};
use crate::sheet::number_format::{Conventions, format_number, format_text};
use crate::sheet::package::{Package, ReadError, parse_xml};
use crate::sheet::pictures;
use calamine::{
    Data, DataRef, Dimensions, Hyperlink, Reader, SheetType, SheetVisible, Style, Xlsx, XlsxError,
};
use roxmltree::{Document, Node};
use ssfmt::DateSystem;
use std::io::Cursor;

/// The format that replaces date formats whose order depends on the computer's locale.
const ISO_DATE_FORMAT: &str = "yyyy-mm-dd";

/// Reads all sheets in order, with numbers formatted for `language`.
pub fn read_sheets(bytes: &[u8], language: &str) -> Result<Vec<Sheet>, ReadError> {
    let mut package = Package::open(bytes)?;
    let workbook = Xlsx::new(Cursor::new(bytes));
    let has_sheets = workbook
        .as_ref()
        .is_ok_and(|it| !it.sheet_names().is_empty());
    // An archive with a workbook part is an Excel file even if it cannot be read, so it is reported
    // as damaged below.
    if !has_sheets && package.find_part("xl/workbook.xml").is_none() {
        return Err(ReadError::OtherFormat);
    }

    // `calamine` silently skips much that is malformed, so we also parse the XML ourselves.
    let paths = package.sheet_names_and_paths()?;
    let is_from_script = is_saved_without_calculating(&mut package)?;
    let text_styles = TextStyles::read(&mut package)?;
    let mut workbook = workbook.map_err(|error| ReadError::Damaged(error.to_string()))?;

    // Workbooks from older versions of Excel for Mac count days from 1904 instead of 1900.
    let date_system = if workbook.has_1904_epoch() {
        DateSystem::Date1904
    } else {
        DateSystem::Date1900
    };
    let conventions = Conventions::new(language, date_system);

    let (mut sheets, mut size) = (Vec::new(), Size::default());
    for (index, metadata) in workbook.sheets_metadata().to_vec().into_iter().enumerate() {
        let mut sheet = Sheet {
            name: metadata.name.clone(),
            is_hidden: metadata.visible != SheetVisible::Visible,
            ..Sheet::default()
        };
        // Other kinds of sheets, such as charts, stay in the list without cells, so that its
        // indices match those of the workbook.
        if metadata.typ == SheetType::WorkSheet {
            let damaged = |problem: String| {
                ReadError::Damaged(format!("the sheet `{}` {problem}", metadata.name))
            };
            let (_, path) = paths
                .get(index)
                .ok_or_else(|| damaged("is missing".into()))?;
            let text = package.read_part(path)?;
            // Many sheets may refer to the same part.
            size.add_part(text.len())?;
            let document = parse_xml(path, &text)?;

            read_cells(
                &mut sheet,
                &mut workbook,
                &conventions,
                is_from_script,
                &mut size,
            )?;
            read_hidden_rows_and_columns(&mut sheet, &document);
            read_styles(&mut sheet, &document, &text_styles)?;
            sheet.pictures = pictures::find_in_excel_sheet(&mut package, path)?;
        }
        sheets.push(sheet);
    }
    Ok(sheets)
}

/// Whether a workbook asks to be calculated when it is opened, as those from scripts do. The editor
/// asks for that with `true`, and keeps the results that are still right.
fn is_saved_without_calculating(package: &mut Package<'_>) -> Result<bool, ReadError> {
    let path = package.workbook_path()?;
    let text = package.read_part(&path)?;
    let document = parse_xml(&path, &text)?;
    let mut settings = children(document.root_element(), "calcPr");
    Ok(settings.any(|node| node.attribute("fullCalcOnLoad") == Some("1")))
}

/// Fills `sheet` with its cells.
fn read_cells(
    sheet: &mut Sheet,
    workbook: &mut Xlsx<Cursor<&[u8]>>,
    conventions: &Conventions,
    is_from_script: bool,
    size: &mut Size,
) -> Result<(), ReadError> {
    let name = sheet.name.clone();
    let damaged =
        |error: XlsxError| ReadError::Damaged(format!("the sheet `{name}` is damaged ({error})"));
    let styles = workbook.worksheet_style(&name).map_err(damaged)?;

    // The library's ranges would also have all the empty cells between the others.
    let mut values = workbook.worksheet_cells_reader(&name).map_err(damaged)?;
    while let Some(value) = values.next_cell().map_err(damaged)? {
        let (position, value) = (value.get_position(), value.get_value());
        if *value == DataRef::Empty {
            continue;
        }
        let cell = format_cell(&value.clone().into(), styles.get(position), conventions);
        size.add_cell(&cell.text)?;
        sheet.cells.insert(position, cell);
    }
    drop(values);

    let links = workbook.hyperlinks_by_sheet_name(&name);
    apply_links(sheet, &links.unwrap_or_default(), size)?;

    // A formula whose cell has no value was saved by a program that does not calculate.
    let mut formulas = workbook.worksheet_cells_reader(&name).map_err(damaged)?;
    while let Ok(Some(formula)) = formulas.next_formula() {
        if !formula.get_value().is_empty() {
            let cell = sheet.cells.entry(formula.get_position());
            let cell = cell.or_insert_with(|| DisplayedCell {
                error: Some(uncalculated_formula_error()),
                ..DisplayedCell::default()
            });
            // Some store 0 in place of each result.
            if is_from_script && cell.number.as_deref() == Some("0") {
                cell.error = Some(uncalculated_formula_error());
            }
            cell.link = Link::find_in_formula(formula.get_value()).or(cell.link.take());
            // Google Sheets and WPS store a picture in a cell as a formula.
            let name = formula.get_value().split('(').next().unwrap_or_default();
            if name.ends_with("IMAGE") || name.ends_with("DISPIMG") {
                cell.error = Some(picture_error());
            }
        }
    }
    drop(formulas);

    let merges = workbook.merge_cells_by_sheet_name(&name);
    apply_merges(sheet, &merges.unwrap_or_default())
}

/// Gives each cell the first link that covers it.
fn apply_links(sheet: &mut Sheet, links: &[Hyperlink], size: &mut Size) -> Result<(), ReadError> {
    let mut visited = Size::default();
    for link in links {
        let Some(target) = &link.target else { continue };
        // Excel stores the fragment apart from the rest.
        let address =
            (link.location.as_ref()).map_or_else(|| target.clone(), |it| format!("{target}#{it}"));
        for position in list_cells_within(sheet, link.range, &mut visited)? {
            if let Some(cell) = sheet
                .cells
                .get_mut(&position)
                .filter(|it| it.link.is_none())
            {
                size.add_cell(&address)?;
                cell.link = Some(Link::new(&address));
            }
        }
    }
    Ok(())
}

/// Removes the cells that merged ones cover. LibreOffice can keep their text, which nobody sees.
fn apply_merges(sheet: &mut Sheet, merges: &[Dimensions]) -> Result<(), ReadError> {
    let mut visited = Size::default();
    for &merge in merges.iter().filter(|merge| merge.start <= merge.end) {
        for position in list_cells_within(sheet, merge, &mut visited)? {
            if position != merge.start {
                sheet.cells.remove(&position);
            }
        }
        if let Some(cell) = sheet.cells.get_mut(&merge.start) {
            cell.n_merged_rows = merge.end.0 - merge.start.0;
        }
    }
    Ok(())
}

/// Returns the positions of the cells in a range that have a value. Ranges may overlap in a damaged
/// file, so the cells that are `visited` count towards the limit.
fn list_cells_within(
    sheet: &Sheet,
    Dimensions { start, end }: Dimensions,
    visited: &mut Size,
) -> Result<Vec<(u32, u32)>, ReadError> {
    let mut positions = Vec::new();
    let mut next = start;
    while next <= end
        && let Some((&(row, column), _)) = sheet.cells.range(next..=end).next()
    {
        visited.add_cell("")?;
        if (start.1..=end.1).contains(&column) {
            positions.push((row, column));
        }
        next = if column < start.1 {
            (row, start.1)
        } else if column < end.1 {
            (row, column + 1)
        } else if row < end.0 {
            (row + 1, start.1)
        } else {
            break;
        };
    }
    Ok(positions)
}

/// Gives the cells what only their XML says: their styles, and whether their value is a picture.
fn read_styles(
    sheet: &mut Sheet,
    document: &Document<'_>,
    styles: &TextStyles,
) -> Result<(), ReadError> {
    let mut size = Size::default();
    for (number, row) in row_elements(document) {
        // A cell without an address follows the one before it.
        let mut next_column = 0;
        for node in children(row, "c") {
            let address = node.attribute("r").and_then(parse_cell_address);
            let position = address.unwrap_or((number.saturating_sub(1), next_column));
            next_column = position.1.saturating_add(1);

            if let Some(cell) = sheet.cells.get_mut(&position) {
                styles.apply(cell, node, &mut size)?;
                // For older programs, Excel stores an error in place of a picture.
                if node.has_attribute("vm") && cell.text == "#VALUE!" {
                    cell.error = Some(picture_error());
                }
            }
        }
    }
    Ok(())
}

/// Formats a value as Excel displays it.
fn format_cell(value: &Data, style: Option<&Style>, conventions: &Conventions) -> DisplayedCell {
    let format = style.and_then(|style| style.number_format.as_ref());
    let code = format.map_or("General", |format| &format.format_code);
    let text_cell = |text: &str| DisplayedCell {
        text: format_text(text, code),
        ..DisplayedCell::default()
    };
    let number = match value {
        Data::Int(number) => *number as f64,
        Data::Float(number) => *number,
        Data::DateTime(time) => time.as_f64(),
        Data::Bool(is_true) => return text_cell(&is_true.to_string().to_uppercase()),
        // Excel may store Windows line endings.
        value => return text_cell(&value.to_string().replace("\r\n", "\n").replace('\r', "\n")),
    };

    let id = format.and_then(|format| format.format_id);
    let code = id
        .and_then(|id| replace_built_in_format(id, code, number))
        .unwrap_or(code);
    let formatted = format_number(number, code, conventions);
    let error = formatted.is_none().then(|| {
        let message = format!("the number {number} cannot be shown in the format `{code}`");
        cell_error(
            &message,
            "choose another format for this cell, or type it as text",
        )
    });
    DisplayedCell {
        is_date: formatted.as_ref().is_some_and(|it| it.is_date),
        text: formatted.map_or_else(|| number.to_string(), |it| it.text),
        is_value: true,
        number: Some(number.to_string()),
        error,
        ..DisplayedCell::default()
    }
}

/// Returns the code for a built-in format that depends on the computer, or that `calamine` lacks.
/// The IDs are those of ECMA-376, part 1, `numFmt`.
fn replace_built_in_format(id: u32, code: &str, number: f64) -> Option<&'static str> {
    Some(match id {
        // The file does not say whether its author sees the day or the month first.
        14 => ISO_DATE_FORMAT,
        22 => "yyyy-mm-dd hh:mm",
        // The standard lists this one without its colon.
        47 => "mm:ss.0",
        // The remaining IDs have the code `General` here, unless the workbook defines them itself.
        _ if code != "General" => return None,
        5 | 6 => "$#,##0;($#,##0)",
        7 | 8 => "$#,##0.00;($#,##0.00)",
        // These are East Asian and Thai formats.
        32 | 75 => "hh:mm",
        33 | 76 => "hh:mm:ss",
        // These are times in China, but dates in Japan and Korea. A value below one day is a time.
        34 | 35 | 52 | 53 | 55 | 56 if number < 1.0 => "hh:mm:ss",
        27..=36 | 50..=58 | 71..=74 | 81 => ISO_DATE_FORMAT,
        _ => return None,
    })
}

/// Records which rows and columns are hidden, which `calamine` does not expose.
fn read_hidden_rows_and_columns(sheet: &mut Sheet, document: &Document<'_>) {
    for (number, row) in row_elements(document) {
        if is_row_or_column_hidden(row, "ht", "customHeight") {
            sheet.hidden_rows.push(number.saturating_sub(1)..number);
        }
    }

    // A `<col>` covers the columns `min..=max`, which are 1-based.
    let nodes = document.descendants();
    for column in nodes.filter(|node| node.tag_name().name() == "col") {
        if is_row_or_column_hidden(column, "width", "customWidth") {
            let [first, last] =
                ["min", "max"].map(|name| parse_attribute::<u32>(column, name).unwrap_or_default());
            sheet.hidden_columns.push(first.saturating_sub(1)..last);
        }
    }
}

/// Returns whether a `<row>` or `<col>` is hidden, or was resized to 0.
fn is_row_or_column_hidden(
    node: Node<'_, '_>,
    size_attribute: &str,
    custom_size_attribute: &str,
) -> bool {
    let is_set = |name| matches!(node.attribute(name).map(str::trim), Some("1" | "true"));
    is_set("hidden")
        || is_set(custom_size_attribute) && parse_attribute(node, size_attribute) == Some(0.0)
}

pub(super) fn parse_attribute<T: std::str::FromStr>(node: Node<'_, '_>, name: &str) -> Option<T> {
    node.attribute(name)?.trim().parse().ok()
}

/// Returns the `<row>` elements of a sheet with their 1-based numbers. The attribute `r` is
/// optional; a row without it follows the previous one.
pub fn row_elements<'a, 'i>(document: &'a Document<'i>) -> Vec<(u32, Node<'a, 'i>)> {
    let parts = document.root_element().children();
    let data = parts.filter(|node| node.tag_name().name() == "sheetData");

    let mut rows = Vec::new();
    let mut last = 0_u32;
    for row in data.flat_map(|data| data.children()) {
        if row.tag_name().name() == "row" {
            last = parse_attribute(row, "r").unwrap_or(last.saturating_add(1));
            rows.push((last, row));
        }
    }
    rows
}
