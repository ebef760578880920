//! Turns a hyperlink, or a formula such as `HYPERLINK("https://…" & A2, "Run")`, into an address.

use crate::sheet::displayed_cell::Sheet;

/// The target of a hyperlink. Its address is in parts, because a text in a formula has at most 255
/// characters, or is in a cell.
#[derive(Clone, Debug)]
pub struct Link {
    parts: Vec<Part>,
    /// Whether they are all that decides the address.
    pub is_certain: bool,
}

#[derive(Clone, Debug)]
enum Part {
    Text(String),
    /// The row and the column of a cell.
    Cell(u32, u32),
}

impl Link {
    /// Creates a link to an address.
    pub fn new(address: &str) -> Link {
        Link {
            parts: vec![Part::Text(address.to_string())],
            is_certain: true,
        }
    }

    /// Reads the first argument of `HYPERLINK`.
    pub fn find_in_formula(formula: &str) -> Option<Link> {
        const NAME: &str = "HYPERLINK(";
        let upper = formula.to_ascii_uppercase();
        let (before, arguments) = formula.split_at(upper.find(NAME)?);
        // In `IF(A2 = "", "", HYPERLINK(…))`, a cell without the link has no text either.
        let is_only_result = !before.contains('(') || formula.contains("\"\"");
        let mut link = Link {
            parts: Vec::new(),
            is_certain: is_only_result && upper.matches(NAME).count() == 1,
        };

        // Every other piece is between quotation marks.
        for (index, piece) in arguments[NAME.len()..].split('"').enumerate() {
            if index % 2 == 1 {
                link.parts.push(Part::Text(piece.to_string()));
                continue;
            }
            let end = piece.find([',', ';', ')']);
            let terms = piece[..end.unwrap_or(piece.len())].split('&');
            for term in terms.filter(|term| !term.trim().is_empty()) {
                let cell = parse_cell_address(&term.replace(['$', '[', '.', ']', ' '], ""));
                link.is_certain &= cell.is_some();
                link.parts
                    .extend(cell.map(|(row, column)| Part::Cell(row, column)));
            }
            if end.is_some() {
                break;
            }
        }
        Some(link)
    }

    /// Returns its address, as far as it is known.
    pub fn address(&self, sheet: &Sheet) -> String {
        let parts = self.parts.iter().filter_map(|part| match part {
            Part::Text(text) => Some(text),
            Part::Cell(row, column) => {
                let cell = sheet.cells.get(&(*row, *column))?;
                Some(cell.number.as_ref().unwrap_or(&cell.text))
            }
        });
        // A formula can repeat a long cell many times.
        (parts.flat_map(|it| it.chars()))
            .take(crate::tsv::CELL_BYTES_MAX)
            .collect()
    }
}

/// Returns the row and the column of an address such as `AB7`, from 0.
pub fn parse_cell_address(address: &str) -> Option<(u32, u32)> {
    let (letters, digits) = address.split_at(address.find(|it: char| !it.is_ascii_alphabetic())?);
    let add = |sum: u32, letter: u8| sum.checked_mul(26)?.checked_add(u32::from(letter & 0x1f));
    let row = digits.parse::<u32>().ok()?.checked_sub(1)?;
    Some((row, letters.bytes().try_fold(0, add)?.checked_sub(1)?))
}
