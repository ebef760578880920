//! Extracts the text from SVG strings, in which some models draw their own state.

/// The elements that mark a string as SVG if it begins with one of them.
const SVG_ELEMENTS: [&str; 12] = [
    "svg", "g", "rect", "circle", "ellipse", "line", "path", "polygon", "polyline", "text",
    "image", "defs",
];

/// Returns the text content of `text`, or `None` if it is not SVG.
pub fn extract_svg_text(text: &str) -> Option<String> {
    let inside = text.trim().strip_prefix('<')?;
    let element = inside
        .split(|letter: char| !letter.is_alphanumeric())
        .next()?;
    if !SVG_ELEMENTS.contains(&element) || !inside.ends_with('>') {
        return None;
    }

    let parts = inside
        .split('<')
        .filter_map(|part| part.split_once('>'))
        .map(|(_, words)| words.trim());
    let words: Vec<&str> = parts.filter(|words| !words.is_empty()).collect();
    if words.is_empty() {
        return Some("a drawing".to_string());
    }
    Some(words.join(" "))
}

#[cfg(test)]
mod tests {
    use super::extract_svg_text;

    #[test]
    fn only_svg_loses_its_markup() {
        for (text, expected) in [
            (
                "<g><rect x='1'/><text>tank: 5</text> <text>full</text></g>",
                Some("tank: 5 full"),
            ),
            (
                "<svg viewBox='0 0 9 9'><circle r='2'/></svg>",
                Some("a drawing"),
            ),
            ("<ack>", None),
            ("<good>1</good>", None),
            ("a < b", None),
        ] {
            assert_eq!(extract_svg_text(text).as_deref(), expected, "{text}");
        }
    }
}
