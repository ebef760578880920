//! Turns values into JSON that is safe inside a `<script>` element.

use serde::Serialize;
use serde_json::ser::{Formatter, Serializer};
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
