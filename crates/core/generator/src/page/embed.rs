//! Prepares what a page embeds: JSON that is safe inside a `<script>` element, and the hashes by
//! which its policy allows scripts and styles.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde::Serialize;
use serde_json::ser::{Formatter, Serializer};
use sha2::{Digest, Sha256};
use std::io::{Result, Write};

/// Serializes a value with every `<` escaped, so that no `</script>` in a string closes the element
/// and no `<!--` changes how the rest of the page is parsed.
pub fn to_script_safe_json(value: &impl Serialize) -> String {
    let mut json = Vec::new();
    let serialized = value.serialize(&mut Serializer::with_formatter(&mut json, ScriptSafe));
    serialized.expect("it is JSON");
    // That of `deck.html` can have hundreds of megabytes.
    json.shrink_to_fit();
    String::from_utf8(json).expect("JSON is text")
}

struct ScriptSafe;

impl Formatter for ScriptSafe {
    // In JSON, `<` only occurs inside strings.
    fn write_string_fragment<W: ?Sized + Write>(&mut self, out: &mut W, text: &str) -> Result<()> {
        for (index, part) in text.split('<').enumerate() {
            if index > 0 {
                out.write_all(b"\\u003c")?;
            }
            out.write_all(part.as_bytes())?;
        }
        Ok(())
    }
}

/// Returns the CSP hash source that allows an inline script or style with this content.
pub fn csp_hash(content: &str) -> String {
    // A browser turns every line ending into a line feed before it computes the hash.
    let digest = match memchr::memchr(b'\r', content.as_bytes()) {
        Some(_) => Sha256::digest(content.replace("\r\n", "\n").replace('\r', "\n")),
        None => Sha256::digest(content),
    };
    format!("'sha256-{}'", BASE64_STANDARD.encode(digest))
}

#[cfg(test)]
mod tests {
    use super::to_script_safe_json;
    use serde_json::{Value, json as value};

    #[test]
    fn no_string_can_close_the_script_element() {
        for text in [
            "</script>",
            "<!-- <script>",
            "a < b",
            "]]>",
            "\u{2028}",
            "\\u003c",
            "\\<",
        ] {
            let embedded = to_script_safe_json(&value!({ text: [text] }));
            assert!(!embedded.contains('<'), "{embedded}");
            let read: Value = serde_json::from_str(&embedded).expect("it is JSON");
            assert_eq!(read, value!({ text: [text] }));
        }
    }
}
