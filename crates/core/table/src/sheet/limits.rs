//! Refuses spreadsheets that are too large. A small file can unpack to gigabytes, repeat a cell a
//! million times, or refer to one long text from every cell.

use crate::sheet::package::{CELLS_MAX, ReadError};
use crate::tsv::BYTES_MAX;
use std::io::{self, Cursor, Read};
use zip::ZipArchive;

/// The maximum size of all parts of a file, in bytes.
const UNPACKED_BYTES_MAX: usize = 64 << 20;
/// The maximum number of parts in a file.
const PARTS_MAX: usize = 2_000;

/// Checks the size of an archive's contents. What is wrong with it otherwise is left to its reader.
pub fn check_unpacked_size(bytes: &[u8]) -> Result<(), ReadError> {
    let Ok(mut archive) = ZipArchive::new(Cursor::new(bytes)) else {
        return Ok(());
    };
    if archive.len() > PARTS_MAX {
        return Err(ReadError::TooLarge(format!(
            "{PARTS_MAX} sheets and other parts"
        )));
    }
    let mut size = Size::default();
    for index in 0..archive.len() {
        if let Ok(part) = archive.by_index(index) {
            // The size in the header may be wrong.
            let limit = UNPACKED_BYTES_MAX as u64 + 1;
            let mut part = part.take(limit);
            let _ = io::copy(&mut part, &mut io::sink());
            size.add_part((limit - part.limit()) as usize)?;
        }
    }
    Ok(())
}

/// How much of a file has been read.
#[derive(Default)]
pub struct Size {
    part_bytes: usize,
    cells: usize,
    text_bytes: usize,
}

impl Size {
    /// Counts a part of this many bytes.
    pub fn add_part(&mut self, n_bytes: usize) -> Result<(), ReadError> {
        self.part_bytes += n_bytes;
        if self.part_bytes > UNPACKED_BYTES_MAX {
            return Err(ReadError::TooLarge(format!(
                "{} MB when unpacked",
                UNPACKED_BYTES_MAX >> 20
            )));
        }
        Ok(())
    }

    /// Counts a cell with this text.
    pub fn add_cell(&mut self, text: &str) -> Result<(), ReadError> {
        self.cells += 1;
        self.text_bytes += text.len();
        if self.cells > CELLS_MAX {
            Err(ReadError::TooLarge(format!("{CELLS_MAX} cells")))
        } else if self.text_bytes > BYTES_MAX {
            Err(ReadError::TooLarge(format!(
                "{} MB of text",
                BYTES_MAX >> 20
            )))
        } else {
            Ok(())
        }
    }
}
