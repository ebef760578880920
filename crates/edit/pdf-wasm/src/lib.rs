//! Exposes the PDF reader to the studio, which is Synod's editor as a web page.
//!
//! The reader is large and most authors never need it, so it is a WebAssembly module of its own
//! that is loaded on demand. When an author imports `lecture.pdf`, `web/studio/pdf_worker.js`
//! passes its bytes to `convertPdf`, and gets back JSON with an SVG for each page.
//!
//! This package keeps no state between calls, and is empty on other targets. All the work is done
//! in `crates/import/pdf`.

#![cfg(target_family = "wasm")]

use wasm_bindgen::prelude::wasm_bindgen;

/// Converts a PDF, and returns the document or a question as JSON. `part` is the answer to that
/// question, or empty. Throws the message of an error.
#[wasm_bindgen(js_name = convertPdf)]
pub fn convert_pdf(bytes: Vec<u8>, part: &str) -> Result<String, String> {
    let reply = pdf_reader::convert_or_ask(bytes, part).map_err(|error| error.to_string())?;
    serde_json::to_string(&reply).map_err(|error| error.to_string())
}
