//! Turns values into JSON that is safe inside a `<script>` element.

use serde::Serialize;

/// Serializes a value with every `<` escaped, so that no `</script>` in a string closes the element
/// and no `<!--` changes how the rest of the page is parsed.
pub fn to_script_safe_json(value: &impl Serialize) -> String {
    let json = serde_json::to_string(value).expect("it is JSON");
    // In JSON, `<` only occurs inside strings.
    json.replace('<', "\\u003c")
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
