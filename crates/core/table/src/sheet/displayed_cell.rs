//! Sheets and cells as a spreadsheet displays them, independent of the file format.

use crate::sheet::links::Link;
use diagnostic::CellWarning;
use std::collections::BTreeMap;
use std::ops::{Range, RangeInclusive};

/// A sheet as it is displayed. Rows and columns are 0-based.
#[derive(Debug, Default)]
pub struct Sheet {
    /// Its name.
    pub name: String,
    /// Whether the whole sheet is hidden.
    pub is_hidden: bool,
    /// The cells that have a text or an error, by row and column.
    pub cells: BTreeMap<(u32, u32), DisplayedCell>,
    /// The rows that are hidden or filtered.
    pub hidden_rows: Vec<Range<u32>>,
    /// The columns that are hidden.
    pub hidden_columns: Vec<Range<u32>>,
    /// The cells that each picture lies over.
    pub pictures: Vec<Area>,
}

/// A rectangle of cells.
#[derive(Clone, Debug)]
pub struct Area {
    /// Its rows.
    pub rows: RangeInclusive<u32>,
    /// Its columns.
    pub columns: RangeInclusive<u32>,
}

/// A cell as it is displayed.
#[derive(Clone, Debug, Default)]
pub struct DisplayedCell {
    /// The formatted text.
    pub text: String,
    /// The same text in parts, if any of them has a style or a link.
    pub runs: Vec<Run>,
    /// Whether the text comes from a number or a date, and so has no Markdown.
    pub is_value: bool,
    /// The stored number, if it has one: `0.5` for `50%`.
    pub number: Option<String>,
    /// Whether that number stands for a date or a time.
    pub is_date: bool,
    /// The hyperlink of the whole cell.
    pub link: Option<Link>,
    /// How many rows below it are merged with it.
    pub n_merged_rows: u32,
    /// Why a slide cannot show it.
    pub error: Option<CellWarning>,
}

/// A part of a cell's text.
#[derive(Clone, Debug, Default)]
pub struct Run {
    /// Its words.
    pub text: String,
    /// Their style.
    pub style: TextStyle,
    /// The address that they link to.
    pub address: Option<String>,
}

/// The styles that change what a text says.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TextStyle {
    /// `sup` for a superscript, or `sub` for a subscript.
    pub position_tag: Option<&'static str>,
    /// Whether it is struck out.
    pub is_struck: bool,
}

impl DisplayedCell {
    /// Gives it its text in parts. Joins those that differ only in ways that slides ignore.
    pub fn set_runs(&mut self, mut runs: Vec<Run>) {
        runs.dedup_by(|next, previous| {
            let is_same = next.style == previous.style && next.address == previous.address;
            if is_same {
                previous.text += &next.text;
            }
            is_same
        });
        if (runs.iter()).any(|it| it.style != TextStyle::default() || it.address.is_some()) {
            self.runs = runs;
        }
    }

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
        let of_runs = self.runs.iter().filter_map(|run| run.address.clone());
        let addresses = of_runs.chain(self.link.iter().map(|link| link.address(sheet)));
        let unseen = addresses.filter(|address| is_link && !self.text.contains(address));
        let mut parts = vec![number.unwrap_or(&self.text).trim().to_string()];
        parts.extend(unseen.map(|it| it.trim().to_string()));
        parts.dedup();
        parts.join(" ").trim().to_string()
    }
}

/// Creates an error.
pub fn cell_error(message: &str, help: &str) -> CellWarning {
    CellWarning {
        message: message.to_string(),
        help: help.to_string(),
    }
}

/// Returns the error for a picture that lies over a cell, or is its value.
pub fn picture_error() -> CellWarning {
    cell_error(
        "a picture lies over this cell, and cannot be shown on the slide",
        "save it as a file next to the spreadsheet, and write `![description](photo.jpg)` in its \
         place; or move it beside the table",
    )
}

/// Returns the error for a formula without a cached result.
pub fn uncalculated_formula_error() -> CellWarning {
    cell_error(
        "the formula in this cell has not been calculated",
        "open and save the file in Excel, or in LibreOffice after Data > Calculate > Recalculate \
         Hard; or replace the formula with text",
    )
}
