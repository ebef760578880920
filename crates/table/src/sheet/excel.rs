//! Reads an Excel workbook (Office Open XML) into the cells that Excel would display.
//!
//! The file stores a raw value and a number format for each cell, but not the displayed text, so we
//! apply the formats here. Dates are numbers too: days since the workbook's epoch. `calamine` reads
//! values and styles; hidden rows and rich text come from the XML directly.

use crate::sheet::displayed_cell::{
    DisplayedCell, Link, Sheet, find_link_in_formula, merged_cell_warning, struck_out_warning,
    uncalculated_formula_warning,
};
use crate::sheet::excel_styles::TextStyles;
use crate::sheet::limits::Size;
use crate::sheet::package::{Package, ReadError, parse_xml};
use calamine::{
    Data, DataRef, Dimensions, Reader, SheetType, SheetVisible, Style, Xlsx, XlsxError,
};
use diagnostic::CellWarning;
use icu_decimal::DecimalFormatter;
use icu_locale::Locale;
use roxmltree::{Document, Node};
use ssfmt::ast::{DatePart, FormatPart};
use ssfmt::parser::lexer::Lexer;
use ssfmt::parser::tokens::Token;
use ssfmt::{DateSystem, FormatOptions, NumberFormat};
use std::io::Cursor;

/// The format that replaces date formats which depend on the computer's locale.
const ISO_DATE_FORMAT: &str = "yyyy-mm-dd";
/// A format can name a Windows locale ID, as in `[$-409]`. Its low ten bits are the language, and 9
/// is English.
const LANGUAGE_BITS: u32 = 0x3ff;
const ENGLISH: u32 = 9;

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
    let text_styles = TextStyles::read(&mut package)?;
    let mut workbook = workbook.map_err(|error| ReadError::Damaged(error.to_string()))?;

    // Workbooks from older versions of Excel for Mac count days from 1904 instead of 1900.
    let date_system = if workbook.has_1904_epoch() {
        DateSystem::Date1904
    } else {
        DateSystem::Date1900
    };
    let locale = NumberLocale::new(language, date_system);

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

            read_cells(&mut sheet, &mut workbook, &locale, &mut size)?;
            read_hidden_rows_and_columns(&mut sheet, &document);
            text_styles.add_warnings(&mut sheet, &document);
        }
        sheets.push(sheet);
    }
    Ok(sheets)
}

/// Fills `sheet` with its cells and their warnings.
fn read_cells(
    sheet: &mut Sheet,
    workbook: &mut Xlsx<Cursor<&[u8]>>,
    locale: &NumberLocale,
    size: &mut Size,
) -> Result<(), ReadError> {
    let name = sheet.name.clone();
    let damaged =
        |error: XlsxError| ReadError::Damaged(format!("the sheet `{name}` is damaged ({error})"));
    let styles = workbook.worksheet_style(&name).map_err(damaged)?;
    let links = workbook.hyperlinks_by_sheet_name(&name).unwrap_or_default();

    // The library's ranges would also have all the empty cells between the others.
    let mut values = workbook.worksheet_cells_reader(&name).map_err(damaged)?;
    while let Some(value) = values.next_cell().map_err(damaged)? {
        let (position, value) = (value.get_position(), value.get_value());
        if *value == DataRef::Empty {
            continue;
        }
        let mut cell = format_cell(&value.clone().into(), styles.get(position), locale);
        size.add_cell(&cell.text)?;
        let font = styles.get(position).and_then(|style| style.font.as_ref());
        if font.is_some_and(|font| font.strikethrough) {
            cell.warning = Some(struck_out_warning());
        }
        let link = links
            .iter()
            .find(|link| link.contains(position.0, position.1));
        if let Some((link, target)) = link.and_then(|link| Some((link, link.target.as_ref()?))) {
            // Excel stores the fragment apart from the rest.
            let address = (link.location.as_ref())
                .map_or_else(|| target.clone(), |it| format!("{target}#{it}"));
            size.add_cell(&address)?;
            cell.links.push(Link::Address(address));
        }
        sheet.cells.insert(position, cell);
    }
    drop(values);

    // A formula whose cell has no value was saved by a program that does not calculate.
    let mut formulas = workbook.worksheet_cells_reader(&name).map_err(damaged)?;
    while let Ok(Some(formula)) = formulas.next_formula() {
        if !formula.get_value().is_empty() {
            let cell = sheet.cells.entry(formula.get_position());
            let cell = cell.or_insert_with(|| DisplayedCell {
                warning: Some(uncalculated_formula_warning()),
                ..DisplayedCell::default()
            });
            cell.links.extend(find_link_in_formula(formula.get_value()));
        }
    }
    drop(formulas);

    let merges = workbook.merge_cells_by_sheet_name(&name);
    apply_merges(sheet, &merges.unwrap_or_default())
}

/// Removes the cells that merged ones cover. LibreOffice can keep their text, which nobody sees.
fn apply_merges(sheet: &mut Sheet, merges: &[Dimensions]) -> Result<(), ReadError> {
    // Merges may overlap in a damaged file, so the cells that are visited count towards the limit.
    let mut visited = Size::default();
    for &Dimensions { start, end } in merges.iter().filter(|merge| merge.start <= merge.end) {
        let mut next = (start.0, start.1.saturating_add(1));
        while next <= end
            && let Some((&(row, column), _)) = sheet.cells.range(next..=end).next()
        {
            visited.add_cell("")?;
            next = if column < start.1 {
                (row, start.1)
            } else if column <= end.1 {
                sheet.cells.remove(&(row, column));
                (row, column)
            } else if row < end.0 {
                (row + 1, start.1)
            } else {
                break;
            };
        }

        // The text of a merge across rows is in the first alone, but seems to belong to all.
        if let Some(cell) = sheet.cells.get_mut(&start).filter(|_| start.0 < end.0) {
            cell.warning = Some(merged_cell_warning());
        }
    }
    Ok(())
}

/// Formats a value as Excel displays it.
fn format_cell(value: &Data, style: Option<&Style>, locale: &NumberLocale) -> DisplayedCell {
    let format = style.and_then(|style| style.number_format.as_ref());
    let (code, id) = match format {
        // The standard lists this built-in format without its colon, and `calamine` follows it.
        Some(format) if format.format_code == "mmss.0" => ("mm:ss.0", None),
        Some(format) => (format.format_code.as_str(), format.format_id),
        None => ("General", None),
    };
    let format = parse_format(code);

    let number = match value {
        Data::Int(number) => *number as f64,
        Data::Float(number) => *number,
        Data::DateTime(time) => time.as_f64(),
        value => {
            return DisplayedCell {
                text: format_text_value(format.as_ref(), value),
                ..DisplayedCell::default()
            };
        }
    };

    // A date whose look depends on the computer, or needs names that we do not have, gets an ISO
    // format and a warning.
    let regional = id.and_then(|id| locale_independent_format(id, code, number));
    let is_regional = regional.is_some()
        || format
            .as_ref()
            .is_some_and(|it| locale.needs_translated_date_names(it));
    let format = if is_regional {
        NumberFormat::parse(regional.unwrap_or(ISO_DATE_FORMAT)).ok()
    } else {
        format
    };

    let is_date = format.as_ref().is_some_and(NumberFormat::is_date_format);
    let text = match format {
        // The dots in a date are not decimal separators, so they are left alone.
        Some(format) if is_date => format.format(number, &locale.options),
        Some(format) if code == "General" => {
            locale.localize_separators(&format.format(number, &locale.options))
        }
        Some(format) => locale
            .localize_separators(&format.format(nudge_past_rounding_tie(number), &locale.options)),
        None => number.to_string(),
    };
    // A format may add spaces, to align numbers below each other.
    let text = text.trim().to_string();

    DisplayedCell {
        number: Some(number.to_string()),
        is_date,
        links: Vec::new(),
        warning: is_regional.then(|| text_became_date_warning(&text)),
        text,
    }
}

/// Parses a format. An empty section hides its numbers, as in `0;-0;;@`, but the library would take
/// it for `General`.
fn parse_format(code: &str) -> Option<NumberFormat> {
    let mut sections = NumberFormat::parse(code).ok()?.sections().to_vec();
    let mut lexer = Lexer::new(code);
    let has_several = sections.len() > 1;
    for section in sections.iter_mut().filter(|_| has_several) {
        let mut is_general = false;
        loop {
            match lexer.next_token().ok()?.token {
                Token::SectionSep | Token::Eof => break,
                Token::General => is_general = true,
                _ => {}
            }
        }
        if section.parts.is_empty() && !is_general {
            section.parts.push(FormatPart::Literal(String::new()));
        }
    }
    Some(NumberFormat::from_sections(sections))
}

/// Returns a fixed ISO format to use instead of a built-in format that depends on the locale. The
/// IDs are those of ECMA-376, part 1, `numFmt`.
fn locale_independent_format(
    format_id: u32,
    format_code: &str,
    number: f64,
) -> Option<&'static str> {
    Some(match format_id {
        // Excel displays these dates in the order and language of the computer: 14 to 16 have a
        // day, 17 has only a month and a year, and 22 has a time as well.
        14..=16 => ISO_DATE_FORMAT,
        17 => "yyyy-mm",
        22 => "yyyy-mm-dd hh:mm",
        // The remaining IDs are East Asian and Thai formats. They have the code `General` here,
        // unless the workbook defines them itself.
        _ if format_code != "General" => return None,
        32 | 75 => "hh:mm",
        33 | 76 => "hh:mm:ss",
        // These are times in China, but dates in Japan and Korea. A value below one day is a time.
        34 | 35 | 52 | 53 | 55 | 56 if number < 1.0 => "hh:mm:ss",
        27..=36 | 50..=58 | 71..=74 | 81 => ISO_DATE_FORMAT,
        _ => return None,
    })
}

/// Nudges a number that ends in 5 away from zero, so that it rounds as its decimal digits do. In
/// binary, 1.005 is slightly less than that, but spreadsheets round it to 1.01.
fn nudge_past_rounding_tie(number: f64) -> f64 {
    if number.fract() != 0.0 && number.to_string().ends_with('5') {
        // This adds a few units in the last place: enough to pass the tie, but too little to change
        // the 15 digits that a spreadsheet displays.
        number * (1.0 + 2.0 * f64::EPSILON)
    } else {
        number
    }
}

/// Formats a value that is not a number. Formats apply to text too: `"Dr. "@` adds a prefix, and
/// `;;;` hides it.
fn format_text_value(format: Option<&NumberFormat>, value: &Data) -> String {
    let text = match value {
        Data::Bool(is_true) => is_true.to_string().to_uppercase(),
        value => value.to_string(),
    };
    // Excel may store Windows line endings.
    let text = text.replace("\r\n", "\n").replace('\r', "\n");

    // A format has up to four sections, `positive;negative;zero;text`, and `@` stands for the text.
    let sections = format.map_or(&[][..], NumberFormat::sections);
    let text_section = sections
        .iter()
        .find(|section| section.has_text_placeholder());
    let Some(section) = text_section.or(sections.get(3)) else {
        return text;
    };

    let mut formatted = String::new();
    for part in &section.parts {
        match part {
            FormatPart::TextPlaceholder => formatted.push_str(&text),
            FormatPart::Literal(literal) | FormatPart::EscapedLiteral(literal) => {
                formatted.push_str(literal);
            }
            _ => {}
        }
    }
    formatted
}

fn text_became_date_warning(text: &str) -> CellWarning {
    CellWarning {
        message: format!("the spreadsheet converted this text to a date, `{text}`"),
        help:
            "dates look different on different computers; type an apostrophe first to keep it as \
             text: `'7 May`"
                .to_string(),
    }
}

/// Returns the thousands separator and the decimal separator of a language.
fn number_separators(language: &str) -> Option<(String, String)> {
    // Excel writes Latin digits in every language.
    let locale: Locale = format!("{language}-u-nu-latn").parse().ok()?;
    let formatter = DecimalFormatter::try_new(locale.into(), Default::default()).ok()?;
    // The library has no stable way to ask for these symbols, so they are read from a sample.
    let sample = formatter.format(&"11111.1".parse().ok()?).to_string();
    let mut symbols = sample.split('1').filter(|it| !it.is_empty()).rev();
    let decimal = symbols.next()?.to_string();
    Some((symbols.next().unwrap_or_default().to_string(), decimal))
}

/// The conventions for numbers and dates in the deck's language.
struct NumberLocale {
    options: FormatOptions,
    is_english: bool,
    decimal_separator: String,
    thousands_separator: String,
}

impl NumberLocale {
    fn new(language: &str, date_system: DateSystem) -> NumberLocale {
        let primary_tag = language.split('-').next().unwrap_or_default();
        let mut separators = [language, primary_tag, "en"]
            .into_iter()
            .filter_map(number_separators);
        let (thousands_separator, decimal_separator) = separators.next().unwrap_or_default();

        NumberLocale {
            options: FormatOptions {
                date_system,
                ..FormatOptions::default()
            },
            is_english: primary_tag.eq_ignore_ascii_case("en"),
            decimal_separator,
            thousands_separator,
        }
    }

    /// Returns whether a format spells out months or weekdays in a language other than English. We
    /// only have the English names.
    fn needs_translated_date_names(&self, format: &NumberFormat) -> bool {
        let parts = || format.sections().iter().flat_map(|section| &section.parts);
        let language = parts().find_map(|part| match part {
            FormatPart::Locale(locale) => locale.lcid,
            _ => None,
        });

        // The format may name its language; otherwise, it is the one of the deck.
        let is_english = language.map_or(self.is_english, |lcid| lcid & LANGUAGE_BITS == ENGLISH);
        !is_english && parts().any(is_month_or_day_name)
    }

    /// Replaces the English decimal and thousands separators in a formatted number.
    fn localize_separators(&self, number: &str) -> String {
        let mut chars = number.chars().peekable();
        let mut text = String::with_capacity(number.len());
        while let Some(ch) = chars.next() {
            // A dot or a comma without a digit after it is literal text of the format.
            let is_in_number = chars.peek().is_some_and(char::is_ascii_digit);
            match ch {
                '.' if is_in_number => text.push_str(&self.decimal_separator),
                ',' if is_in_number => text.push_str(&self.thousands_separator),
                ch => text.push(ch),
            }
        }
        text
    }
}

/// Returns whether a part of a format is the name of a month or a weekday.
fn is_month_or_day_name(part: &FormatPart) -> bool {
    use DatePart::{DayAbbr, DayFull, MonthAbbr, MonthFull, MonthLetter};
    let FormatPart::DatePart(part) = part else {
        return false;
    };
    matches!(
        part,
        DayAbbr | DayFull | MonthAbbr | MonthFull | MonthLetter
    )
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

#[cfg(test)]
mod tests {
    use super::{FormatOptions, parse_format};

    #[test]
    fn an_empty_section_hides_its_numbers() {
        for (code, expected) in [
            (";;;", ["", "", ""]),
            (";", ["", "", ""]),
            ("0;-0;;@", ["42", "-7", ""]),
            ("0;", ["42", "", "0"]),
            ("General;;", ["42", "", ""]),
            ("0\";\";;General", ["42;", "", "0"]),
            ("[>9]0;", ["42", "", ""]),
            ("[Red]General", ["42", "-7", "0"]),
        ] {
            let format = parse_format(code).expect("it is a format");
            let shown = [42.0, -7.0, 0.0].map(|it| format.format(it, &FormatOptions::default()));
            assert_eq!(shown, expected, "{code}");
        }
    }
}
