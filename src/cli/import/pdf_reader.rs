//! Converts a PDF with the reader in `crates/import/pdf`.

use clap::builder::{PossibleValuesParser, TypedValueParser};
use lecture::pdf::PdfDocument;

pub use pdf_reader::{SlidePart, convert_or_ask};

/// The maximum size of a PDF, in bytes. `crates/import/pdf` and `web/editor/pdf.js` have the same.
pub const FILE_BYTES_MAX: usize = 100 << 20;

/// Returns the converted document and its warnings, or a message that follows the name of the file.
pub fn convert_pdf(
    name: &str,
    bytes: Vec<u8>,
    part: Option<SlidePart>,
) -> Result<(PdfDocument, Vec<String>), String> {
    let converted = pdf_reader::convert(bytes, part).map_err(|error| error.to_string())?;
    let document = PdfDocument {
        name: name.to_string(),
        author: converted.author,
        language: converted.language,
        pages: converted.pages,
        images: converted.images,
        notes: converted.notes,
    };
    Ok((document, converted.warnings))
}

/// Returns the parser for the name of a part of a page on the command line.
pub fn slide_part_parser() -> impl TypedValueParser<Value = SlidePart> {
    PossibleValuesParser::new(SlidePart::ALL.map(SlidePart::name))
        .map(|name| SlidePart::from_name(&name).expect("it is listed"))
}
