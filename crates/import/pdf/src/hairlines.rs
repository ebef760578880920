//! Widens the lines of a page that are too thin to see. A PDF viewer draws them with one pixel,
//! even if their width is 0, but a browser draws nothing.

/// The thinnest line, as a share of the width of its page: one pixel on a projector.
const WIDTH_MIN: f64 = 1.0 / 1_280.0;
/// A line that has at least this share of [`WIDTH_MIN`] is faint, but visible as it is.
const VISIBLE_SHARE: f64 = 0.3;

/// Widens the lines in an SVG that has one element on each line.
pub fn widen_hairlines(svg: &str, page_width: f64) -> String {
    let width_min = WIDTH_MIN * page_width;
    let mut output = String::with_capacity(svg.len());
    let mut is_in_definitions = false;

    for element in svg.split_inclusive('\n') {
        if element.starts_with("<defs") {
            is_in_definitions = true;
        } else if element.starts_with("</defs") {
            is_in_definitions = false;
        }

        let widened = widen_stroke(element, width_min, is_in_definitions);
        output.push_str(widened.as_deref().unwrap_or(element));
    }
    output
}

/// Returns the element with a wider stroke, or `None` if it can stay as it is.
fn widen_stroke(element: &str, width_min: f64, is_in_definitions: bool) -> Option<String> {
    let width_text = text_between(element, " stroke-width=\"", '"')?;
    let width: f64 = width_text.parse().ok()?;
    let scale = read_scale(element);

    // The scale of a pattern is known only where it is used.
    let is_too_faint = !is_in_definitions && width * scale < VISIBLE_SHARE * width_min;
    let needs_widening = (width <= 0.0 || is_too_faint) && scale > 0.0;
    if !needs_widening {
        return None;
    }

    let old_attribute = format!(" stroke-width=\"{width_text}\"");
    let new_attribute = format!(" stroke-width=\"{}\"", (width_min / scale) as f32);
    Some(element.replacen(&old_attribute, &new_attribute, 1))
}

/// Returns how much an element's transform scales lengths: the square root of its determinant.
fn read_scale(element: &str) -> f64 {
    let arguments = text_between(element, "transform=\"matrix(", ')')
        .or_else(|| text_between(element, "transform=\"scale(", ')'))
        .unwrap_or_default();
    let numbers: Vec<f64> = arguments
        .split([' ', ','])
        .filter_map(|number| number.parse().ok())
        .collect();

    match numbers[..] {
        [a, b, c, d, ..] => (a * d - b * c).abs().sqrt(),
        [x, y] => (x * y).abs().sqrt(),
        _ => 1.0,
    }
}

fn text_between<'t>(text: &'t str, open: &str, close: char) -> Option<&'t str> {
    let (_, rest) = text.split_once(open)?;
    rest.split(close).next()
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_invisible_lines_become_one_pixel_wide() {
        for (width, transform, expected) in [
            ("0", "", "1"),
            ("0.01", "matrix(1 0 0 -1 0 405)", "1"),
            ("0", "matrix(0 4 -4 0 0 0)", "0.25"),
            ("2", "scale(0.1 0.1)", "10"),
            ("0.01", "matrix(100 0 0 100 0 0)", "0.01"),
            ("0.4", "", "0.4"),
        ] {
            let path =
                |width| format!("<path stroke-width=\"{width}\" transform=\"{transform}\"/>\n");
            assert_eq!(
                super::widen_hairlines(&path(width), 1_280.0),
                path(expected)
            );
        }
    }
}
