//! Replaces English quotation marks with those of another language.
//!
//! The marks are those of the Unicode Common Locale Data Repository. Where a language has only one
//! pair there, the inner marks are the usual ones.

/// Converts the quotation marks of one text, in the order in which they occur.
pub(crate) struct QuoteLocalizer {
    marks: Option<[&'static str; 4]>,
    /// Whether a single mark has been opened.
    is_inner_open: bool,
}

impl QuoteLocalizer {
    /// Creates a converter for a language tag.
    pub fn for_language(language: &str) -> QuoteLocalizer {
        QuoteLocalizer {
            marks: quotation_marks_for_language(language),
            is_inner_open: false,
        }
    }

    /// Returns the replacement for an English quotation mark, or `None` to keep it. `next_char` is
    /// the character after it.
    pub fn localize_mark(
        &mut self,
        english: &str,
        next_char: Option<char>,
    ) -> Option<&'static str> {
        let [open, close, open_inner, close_inner] = self.marks?;
        match english {
            "“" => Some(open),
            "”" => Some(close),
            "‘" => {
                self.is_inner_open = true;
                Some(open_inner)
            }
            // The same character is also the apostrophe, so it closes only an open quotation, and
            // not before a letter.
            "’" if self.is_inner_open && !next_char.is_some_and(char::is_alphanumeric) => {
                self.is_inner_open = false;
                Some(close_inner)
            }
            _ => None,
        }
    }
}

/// Returns the outer and then the inner marks of a language, or `None` if they are the English
/// ones.
fn quotation_marks_for_language(language: &str) -> Option<[&'static str; 4]> {
    // Switzerland and Liechtenstein use guillemets in all their languages.
    if language.ends_with("-CH") || language.ends_with("-LI") {
        return Some(["«", "»", "‹", "›"]);
    }
    Some(match language.split('-').next().unwrap_or_default() {
        "cs" | "de" | "is" | "sk" | "sl" => ["„", "“", "‚", "‘"],
        "ca" | "el" | "es" | "it" => ["«", "»", "“", "”"],
        "fr" => ["«\u{202F}", "\u{202F}»", "“", "”"],
        "nb" | "nn" | "no" => ["«", "»", "‘", "’"],
        "be" | "ru" | "uk" => ["«", "»", "„", "“"],
        "pl" | "ro" => ["„", "”", "«", "»"],
        "hu" => ["„", "”", "»", "«"],
        "fi" | "sv" => ["”", "”", "’", "’"],
        _ => return None,
    })
}
