//! Sheets and cells as a spreadsheet displays them, independent of the file format, and warnings
//! about what a slide cannot reproduce.

use diagnostic::CellWarning;
use std::collections::BTreeMap;
use std::ops::Range;

/// A sheet as it is displayed. Rows and columns are 0-based.
#[derive(Debug, Default)]
pub struct Sheet {
    /// Its name.
    pub name: String,
    /// Whether the whole sheet is hidden.
    pub is_hidden: bool,
    /// The cells that have a text or a warning, by row and column.
    pub cells: BTreeMap<(u32, u32), DisplayedCell>,
    /// The rows that are hidden or filtered.
    pub hidden_rows: Vec<Range<u32>>,
    /// The columns that are hidden.
    pub hidden_columns: Vec<Range<u32>>,
}

impl Sheet {
    /// Warns about each cell whose link would be lost, unless it has another warning.
    pub fn warn_about_lost_links(&mut self) {
        let mut warnings = Vec::new();
        for (position, cell) in &self.cells {
            // A formula that gives no text gives no link. One to `#Sheet2!A1` is no use on a slide.
            let mut addresses = cell
                .addresses(self)
                .filter(|address| !address.starts_with('#'));
            if cell.warning.is_none() && !cell.text.is_empty() {
                let warning = addresses.find_map(|address| lost_link_warning(&cell.text, address));
                warnings.extend(warning.map(|warning| (*position, warning)));
            }
        }
        for (position, warning) in warnings {
            self.cells.entry(position).or_default().warning = Some(warning);
        }
    }
}

/// A cell as it is displayed.
#[derive(Clone, Debug, Default)]
pub struct DisplayedCell {
    /// The formatted text.
    pub text: String,
    /// The stored number, if it has one: `0.5` for `50%`.
    pub number: Option<String>,
    /// Whether that number stands for a date or a time.
    pub is_date: bool,
    /// Its hyperlinks.
    pub links: Vec<Link>,
    /// A warning for the author.
    pub warning: Option<CellWarning>,
}

/// The target of a hyperlink.
#[derive(Clone, Debug)]
pub enum Link {
    /// Its address.
    Address(String),
    /// The row and the column of the cell that has its address.
    InCell(u32, u32),
}

impl DisplayedCell {
    /// Returns what the cell holds: its number with all digits, or its text. In a column of links,
    /// the addresses behind it follow.
    pub fn stored_value(&self, sheet: &Sheet, is_link: bool) -> String {
        // A format such as `"S"0000` makes a name of a number.
        let is_name = self.text.starts_with(char::is_alphabetic)
            || self.text.starts_with('0')
                && self
                    .text
                    .bytes()
                    .all(|byte| byte.is_ascii_digit() || b"- /".contains(&byte));
        let number = (self.number.as_ref()).filter(|_| !self.is_date && !is_name);
        let addresses = self.addresses(sheet);
        let unseen = addresses.filter(|address| is_link && !self.text.contains(*address));
        let parts = [number.unwrap_or(&self.text)].into_iter().chain(unseen);
        let parts: Vec<&str> = parts.map(|it| it.trim()).collect();
        parts.join(" ").trim().to_string()
    }

    fn addresses<'a>(&'a self, sheet: &'a Sheet) -> impl Iterator<Item = &'a String> {
        self.links.iter().filter_map(|link| match link {
            Link::Address(address) => Some(address),
            Link::InCell(row, column) => Some(&sheet.cells.get(&(*row, *column))?.text),
        })
    }
}

/// Reads the first argument of a formula such as `HYPERLINK("https://…", "My run")`. A long address
/// is written in parts, because a text in a formula has at most 255 characters, or is in a cell.
pub fn find_link_in_formula(formula: &str) -> Option<Link> {
    let name = "HYPERLINK(";
    let arguments = &formula[formula.to_ascii_uppercase().find(name)? + name.len()..];
    let (mut address, mut reference, mut is_quoted) = (String::new(), String::new(), false);
    for letter in arguments.chars() {
        match letter {
            '"' => is_quoted = !is_quoted,
            _ if is_quoted => address.push(letter),
            ',' | ';' | ')' => break,
            _ if letter.is_ascii_alphanumeric() => reference.push(letter),
            _ => {}
        }
    }
    if !address.is_empty() {
        return Some(Link::Address(address));
    }
    let (letters, digits) = reference.split_at(reference.find(|it: char| it.is_ascii_digit())?);
    let add = |sum: u32, letter: u8| sum.checked_mul(26)?.checked_add(u32::from(letter & 0x1f));
    let (row, column) = (
        digits.parse::<u32>().ok()?,
        letters.bytes().try_fold(0, add)?,
    );
    Some(Link::InCell(row.checked_sub(1)?, column.checked_sub(1)?))
}

/// Returns a warning that a hyperlink is lost, unless the text already contains the address.
pub fn lost_link_warning(text: &str, address: &str) -> Option<CellWarning> {
    let is_in_text = text.contains(address.trim_end_matches('/'));
    (!is_in_text).then(|| CellWarning {
        message: "this cell's hyperlink does not appear on the slide".to_string(),
        help: format!(
            "write it as a Markdown link: `[{}]({address})`",
            text.trim().replace('\n', " ")
        ),
    })
}

/// Returns the warning for a cell that is merged across rows.
pub fn merged_cell_warning() -> CellWarning {
    CellWarning {
        message: "this cell is merged across rows, but only the first row gets its text"
            .to_string(),
        help: "unmerge the cell and copy the text into each row".to_string(),
    }
}

/// Returns the warning for superscript, subscript or strikethrough.
pub fn text_style_warning() -> CellWarning {
    CellWarning {
        message: "superscript, subscript and strikethrough appear as plain text on the slide"
            .to_string(),
        help: "use a formula, `$n^2$`, a Unicode character, `n²`, or `~~struck out~~`".to_string(),
    }
}

/// Returns the warning for a cell whose own format has strikethrough.
pub fn struck_out_warning() -> CellWarning {
    CellWarning {
        message: "this cell is struck out, but the slide shows it as ordinary text".to_string(),
        help: "delete or hide the row; to strike out words on the slide, write `~~words~~`"
            .to_string(),
    }
}

/// Returns the warning for a formula without a cached result.
pub fn uncalculated_formula_warning() -> CellWarning {
    CellWarning {
        message: "the formula in this cell has not been calculated".to_string(),
        help: "open and save the file in Excel or LibreOffice, or replace the formula with text"
            .to_string(),
    }
}
