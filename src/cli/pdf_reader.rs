//! Converts a PDF with the reader in `crates/pdf`, if the program was compiled with it.

use crate::import::pdf::PdfDocument;

/// The maximum size of a PDF, in bytes. `crates/pdf` and `web/editor/pdf.js` have the same.
pub const FILE_BYTES_MAX: usize = 100 << 20;

/// Returns the converted document and its warnings, or a message that follows the name of the file.
#[cfg(feature = "pdf")]
pub fn convert_pdf(name: &str, bytes: Vec<u8>) -> Result<(PdfDocument, Vec<String>), String> {
    let converted = pdf_reader::convert(bytes).map_err(|error| error.to_string())?;
    let document = PdfDocument {
        name: name.to_string(),
        author: converted.author,
        language: converted.language,
        pages: converted.pages,
    };
    Ok((document, converted.warnings))
}

/// Returns a message that follows the name of the file.
#[cfg(not(feature = "pdf"))]
pub fn convert_pdf(_: &str, _: Vec<u8>) -> Result<(PdfDocument, Vec<String>), String> {
    Err(
        "cannot be read, because this copy of Synod was built without PDF support; run `cargo \
         install --locked --features pdf --path .` in Synod's source folder"
            .to_string(),
    )
}
