//! Converts a PDF with the reader in `crates/pdf`.

use workspace::import::pdf::PdfDocument;

/// The maximum size of a PDF, in bytes. `crates/pdf` and `web/editor/pdf.js` have the same.
pub const FILE_BYTES_MAX: usize = 100 << 20;

/// Returns the converted document and its warnings, or a message that follows the name of the file.
pub fn convert_pdf(name: &str, bytes: Vec<u8>) -> Result<(PdfDocument, Vec<String>), String> {
    let converted = pdf_reader::convert(bytes).map_err(|error| error.to_string())?;
    let document = PdfDocument {
        name: name.to_string(),
        author: converted.author,
        language: converted.language,
        pages: converted.pages,
        notes: converted.notes,
    };
    Ok((document, converted.warnings))
}
