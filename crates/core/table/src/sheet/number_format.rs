//! Turns a value and its number format into the text that Excel displays.
//!
//! `ssfmt` writes only the digits. The sign, the scale and the text around them are applied here,
//! in the same way for every kind of number.

use crate::sheet::date_format::{format_date, system_format};
use crate::sheet::format_code::{Piece, Section, parse_sections};
use icu_decimal::DecimalFormatter;
use icu_locale::Locale;
use ssfmt::{DateSystem, FormatOptions};

/// The characters that say that a number is negative.
pub const NEGATIVE_SIGNS: &str = "-−–－(▼▽△↓⬇🔻";
/// The library writes zeros after this many decimal places, and has 64 bits for the digits before.
const DECIMALS_MAX: usize = 10;
const NUMBER_MAX: f64 = 1e19;

/// The conventions of a workbook, and of the deck's language.
pub struct Conventions {
    language: String,
    options: FormatOptions,
}

/// A formatted number.
pub struct FormattedNumber {
    /// What is displayed.
    pub text: String,
    /// Whether that is a date or a time.
    pub is_date: bool,
}

impl Conventions {
    /// Returns those for a BCP 47 tag.
    pub fn new(language: &str, date_system: DateSystem) -> Conventions {
        let primary_tag = language.split('-').next().unwrap_or_default();
        let mut separators = [language, primary_tag].into_iter().filter_map(separators);
        let (thousands_separator, decimal_separator) = separators.next().unwrap_or((',', '.'));
        let locale = ssfmt::Locale {
            decimal_separator,
            thousands_separator,
            ..ssfmt::Locale::default()
        };
        Conventions {
            language: language.to_string(),
            options: FormatOptions {
                date_system,
                locale,
            },
        }
    }
}

/// Returns the thousands separator and the decimal separator of a language.
fn separators(language: &str) -> Option<(char, char)> {
    // Excel writes Latin digits in every language.
    let locale: Locale = format!("{language}-u-nu-latn").parse().ok()?;
    let formatter = DecimalFormatter::try_new(locale.into(), Default::default()).ok()?;
    // The library has no stable way to ask for these symbols, so they are read from a sample.
    let sample = formatter.format(&"11111.1".parse().ok()?).to_string();
    let mut symbols = sample.chars().filter(|it| *it != '1');
    Some((symbols.next()?, symbols.next()?))
}

/// Formats a text: `"Dr. "@` adds a prefix, and `;;;` hides it.
pub fn format_text(text: &str, code: &str) -> String {
    let sections = parse_sections(code);
    let with_text = sections.iter().find(|it| it.pieces.contains(&Piece::Text));
    let Some(section) = with_text.or(sections.get(3)) else {
        return text.to_string();
    };
    let pieces = section.pieces.iter().map(|piece| match piece {
        Piece::Text | Piece::General => text.to_string(),
        piece => piece.as_literal(),
    });
    let formatted: String = pieces.collect();
    // The spaces that align it would indent the Markdown.
    if formatted.trim() == text.trim() {
        return text.to_string();
    }
    formatted
}

/// Formats a number. Returns `None` if it cannot be shown truly in this format.
pub fn format_number(
    number: f64,
    code: &str,
    conventions: &Conventions,
) -> Option<FormattedNumber> {
    let Conventions { language, options } = conventions;
    let mut sections = parse_sections(code);
    if let Some(code) = system_format(&sections[0], language) {
        sections = parse_sections(code);
    }
    sections.truncate(3);
    sections.retain(|section| !section.pieces.contains(&Piece::Text));

    let general = Section {
        pieces: vec![Piece::General],
        ..Section::default()
    };
    let select = |number| select_section(&sections, number).unwrap_or(&general);
    let section = select(number);
    let is_date = section.is_date();
    let (text, shows_value) = if is_date {
        let text = format_date(number, section, language, options.date_system)?;
        (text, true)
    } else {
        format_magnitude(number.abs(), section, options)?
    };

    // The words in `[>999]0,"K";0" items"` do not depend on the sign.
    let can_be_words = sections.iter().all(|it| it.condition.is_none());
    let [own, positive] = [section, select(number.abs())].map(Section::literal_text);
    let needs_sign = number < 0.0 && shows_value && !marks_sign(&own, &positive, can_be_words);

    // A format adds spaces to align numbers below each other.
    let words: Vec<&str> = text.split(' ').filter(|it| !it.is_empty()).collect();
    let text = format!("{}{}", if needs_sign { "-" } else { "" }, words.join(" "));
    Some(FormattedNumber { text, is_date })
}

/// Whether the text around negative numbers tells them from positive ones, as in `(5)` or `5° S`.
/// A colour does not: slides do not have it.
pub fn marks_sign(negative: &str, positive: &str, can_be_words: bool) -> bool {
    let mut own = negative.chars().filter(|it| !positive.contains(*it));
    own.any(|it| {
        NEGATIVE_SIGNS.contains(it) || can_be_words && !it.is_whitespace() && !"$€£¥%".contains(it)
    })
}

/// Without conditions, the sections are for positive numbers, negative ones, and zero.
fn select_section(sections: &[Section], number: f64) -> Option<&Section> {
    let mut sections_by_index = sections.iter().enumerate();
    let found = sections_by_index.find(|(index, section)| match section.condition {
        Some(condition) => condition.evaluate(number),
        None if index + 1 == sections.len() => true,
        None if *index == 0 => number > 0.0 || number == 0.0 && sections.len() == 2,
        None => number < 0.0,
    });
    found.map(|(_, section)| section)
}

/// Formats a number without its sign. Also returns whether the text has a value other than zero.
fn format_magnitude(
    mut number: f64,
    section: &Section,
    options: &FormatOptions,
) -> Option<(String, bool)> {
    let pieces = &section.pieces[..];
    let is_fraction = pieces.contains(&Piece::Code('/', 1));
    let is_digit = |piece: &Piece| match piece {
        Piece::Code('1'..='9', _) => is_fraction,
        piece => matches!(piece, Piece::General | Piece::Code('0' | '#' | '?', _)),
    };
    let (Some(mut start), Some(last)) = (
        pieces.iter().position(is_digit),
        pieces.iter().rposition(is_digit),
    ) else {
        return Some((pieces.iter().map(Piece::as_literal).collect(), false));
    };
    if pieces[..start].last() == Some(&Piece::Code('.', 1)) {
        start -= 1;
    }

    // Each comma after the digits stands for thousands.
    let mut after = &pieces[last + 1..];
    if let [Piece::Code(',', count), rest @ ..] = after {
        number /= 1000_f64.powf(*count as f64);
        after = rest;
    }
    for piece in pieces {
        if let Piece::Code('%', count) = piece {
            number *= 100_f64.powf(*count as f64);
        }
    }

    let digits = format_digits(number, &pieces[start..=last], options)?;
    let [before, after] =
        [&pieces[..start], after].map(|it| it.iter().map(Piece::as_literal).collect::<String>());
    let is_zero = !digits.contains(|it| ('1'..='9').contains(&it));
    Some((format!("{before}{digits}{after}"), !is_zero))
}

/// Formats a number with the pieces from its first digit to its last.
fn format_digits(number: f64, pieces: &[Piece], options: &FormatOptions) -> Option<String> {
    let format = |number, code: &str| ssfmt::format(number, code, options).ok();
    // In these two notations, the library ignores the language.
    let localize = |text: String| text.replace('.', &options.locale.decimal_separator.to_string());
    if pieces == [Piece::General] {
        return format(number, "General").map(localize);
    }

    let mut code = String::new();
    for piece in pieces {
        match piece {
            Piece::Code('0'..='9' | '#' | '?' | '.' | ',' | '/', _) => code += &piece.as_literal(),
            Piece::Exponent(exponent) => code += exponent,
            Piece::General => return None,
            piece => (piece.as_literal().chars()).for_each(|it| code.extend(['\\', it])),
        }
    }
    let (_, decimals) = code.split_once('.').unwrap_or_default();
    let n_decimals = decimals
        .chars()
        .take_while(|it| "0#?".contains(*it))
        .count();

    // A spreadsheet has 15 digits, and rounds those: 1.005 becomes 1.01, although in binary it is
    // slightly less. A few units in the last place are enough to pass the tie.
    let round = |number: f64, places: usize| format!("{number:.places$e}").parse::<f64>().ok();
    let number = round(number, 14)?;
    let nudged = number * (1.0 + 2.0 * f64::EPSILON);
    if pieces.iter().any(|it| matches!(it, Piece::Exponent(_))) {
        // The library would write 9.99 as `10.0E+00`.
        let has_one_digit = code[1..].starts_with(['.', 'E', 'e']);
        let rounded = round(nudged, if has_one_digit { n_decimals } else { 16 })?;
        return format(rounded, &code).map(localize);
    }

    let shortest = number.to_string();
    let (_, needed) = shortest.split_once('.').unwrap_or_default();
    if number >= NUMBER_MAX || n_decimals.min(needed.len()) > DECIMALS_MAX {
        return None;
    }
    format(if needed.is_empty() { number } else { nudged }, &code)
}

#[cfg(test)]
mod tests {
    use super::{Conventions, DateSystem, format_number};

    fn show(number: f64, code: &str, language: &str) -> Option<String> {
        let conventions = Conventions::new(language, DateSystem::Date1900);
        format_number(number, code, &conventions).map(|it| it.text)
    }

    #[test]
    fn each_number_gets_its_section_and_its_sign() {
        for (code, expected) in [
            (";;;", ["", "", ""]),
            (";", ["", "", ""]),
            ("0;-0;;@", ["42", "-7", ""]),
            ("0;", ["42", "", "0"]),
            ("General;;", ["42", "", ""]),
            ("0\";\";;General", ["42;", "", "0"]),
            ("[>9]0;", ["42", "", ""]),
            ("[Red]General", ["42", "-7", "0"]),
            ("@", ["42", "-7", "0"]),
            ("0.0;@", ["42.0", "-7.0", "0.0"]),
            ("0.0;[Red]0.0", ["42.0", "-7.0", "0.0"]),
            ("$0_);[Red]$0", ["$42", "-$7", "$0"]),
            ("+0;[Red]0", ["+42", "-7", "+0"]),
            ("[Red][<0]0;0", ["42", "-7", "0"]),
            ("[>9]0\"K\";0\" m\"", ["42K", "-7 m", "0 m"]),
            ("0;[Red](0)", ["42", "(7)", "0"]),
            ("0°\\N;0°\\S", ["42°N", "7°S", "0°N"]),
            ("\"up\";\"down\";\"flat\"", ["up", "down", "flat"]),
            ("\"Week \"General", ["Week 42", "-Week 7", "Week 0"]),
            ("General;\\-General;;@", ["42", "-7", ""]),
            ("0E+0;(0E+0)", ["4E+1", "(7E+0)", "0E+00"]),
            ("_($* 0_);_($* (0);_($* \"-\"??_)", ["$42", "$(7)", "$-"]),
        ] {
            let shown = [42.0, -7.0, 0.0].map(|it| show(it, code, "en").expect("it is a format"));
            assert_eq!(shown, expected, "{code}");
        }
    }

    #[test]
    fn numbers_are_scaled_and_rounded_as_in_excel() {
        for (number, code, expected) in [
            (1_999_999.0, "0,,\"M\"", "2M"),
            (12_500.0, "#,##0,\"K\"", "13K"),
            (1_250_000.0, "0.0,,M", "1.3M"),
            (-0.001, "0.00", "0.00"),
            (0.5, ".00", ".50"),
            (9.999, "0.0E+00\" m\"", "1.0E+01 m"),
            (1250.0, "0.0E+00", "1.3E+03"),
            (12_345.0, "##0.0E+0", "12.3E+3"),
            (-1.5, "# ?/?\" in\"", "-1 1/2 in"),
            (0.3125, "??/16", "5/16"),
            (5_551_234_567.0, "(000) 000-0000", "(555) 123-4567"),
            (1234.5, "#,##0.00\\ [$€-407]", "1,234.50 €"),
        ] {
            assert_eq!(show(number, code, "en").as_deref(), Some(expected));
        }
        let german = show(1234.5, "\"Nr.\"#,##0.0", "de");
        assert_eq!(german.as_deref(), Some("Nr.1.234,5"));
    }

    #[test]
    fn dates_keep_their_time_and_their_language() {
        const LONG: &str = "[$-F800]dddd\\,\\ mmmm\\ dd\\,\\ yyyy";
        for (code, language, expected) in [
            (LONG, "en", "Thursday, May 7, 2026"),
            (LONG, "en-GB", "Thursday, 7 May 2026"),
            (LONG, "de", "Donnerstag, 7. Mai 2026"),
            ("[$-x-systime]h:mm:ss AM/PM", "de", "14:30:00"),
            ("[$-de-DE]d. mmmm yyyy", "en", "7. Mai 2026"),
            ("[$-FC19]d mmmm", "en", "7 мая"),
            ("[$-40C]dddd d mmmm;@", "en", "jeudi 7 mai"),
            ("[$-409]h:mm AM/PM, mmm d", "de", "2:30 PM, May 7"),
            ("ddd dd.mm.yy hh.mm", "de", "Do 07.05.26 14.30"),
            ("m\"月\"d\"日\"(aaa)", "ja", "5月7日(木)"),
            ("[$-411]ggge\"年\"", "en", "2026年"),
            ("[$-407]d/\\ mmmm\\ yyyy;@", "en", "7. Mai 2026"),
            ("dd/mm/yy", "de", "07.05.26"),
            ("dd/mm/yy", "fr", "07/05/26"),
            ("d/m/yyyy", "cs", "7.5.2026"),
            ("yyyy/m/d", "ja", "2026/5/7"),
            ("dd\\/mm\"/\"yy", "de", "07/05/26"),
            ("[$-409]m/d/yy", "de", "5/7/26"),
            ("d mmmm", "pl", "7 maja"),
            ("mmmm yyyy", "pl", "maj 2026"),
            ("mm\"分\"ss.0", "en", "30分00.0"),
            ("yyyy-mm-ddThh:mm", "en", "2026-05-07T14:30"),
        ] {
            let shown = show(46_149.0 + 14.5 / 24.0, code, language);
            assert_eq!(shown.as_deref(), Some(expected), "{code}");
        }
        assert_eq!(show(-1.5, "[h]:mm", "en").as_deref(), Some("-36:00"));
    }

    #[test]
    fn what_cannot_be_shown_is_refused() {
        for (number, code) in [
            (-1.0, "yyyy-mm-dd"),
            (3e6, "yyyy-mm-dd"),
            (46_149.0, "TT.MM.JJJJ"),
            (1e20, "0"),
            (1.0 / 3.0, "0.000000000000"),
        ] {
            assert_eq!(show(number, code, "en"), None, "{code}");
        }
    }
}
