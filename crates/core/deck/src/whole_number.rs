//! Parses the numbers of slides.

/// The maximum state number of a slide.
pub(crate) const STATE_MAX: u32 = 9_999_999;

/// Parses a whole number as people, spreadsheets and scripts write it: `16`, `16.0`, `16,00`,
/// `1.6E+01`.
pub(crate) fn parse_whole_number(text: &str) -> Option<u32> {
    let text = text.trim().replace(',', ".");
    if text.bytes().all(|byte| byte.is_ascii_digit()) {
        return text.parse().ok();
    }

    // Rust's parser would also accept `inf`, `NaN` and negative numbers.
    let is_number = text
        .bytes()
        .all(|byte| byte.is_ascii_digit() || b".eE+".contains(&byte));
    // `1.000` may be one thousand.
    let (_, decimals) = text.split_once('.').unwrap_or_default();
    let is_ambiguous = decimals.len() == 3;
    if !is_number || is_ambiguous {
        return None;
    }

    let number: f64 = text.parse().ok()?;
    (number.fract() == 0.0 && number <= f64::from(STATE_MAX)).then_some(number as u32)
}
