//! Gives each page a name that it keeps when rows are inserted or moved.
//!
//! A slide with an explicit number is named after it: `16.html`. Any other is named after its
//! scene. Without a scene, or if the name has no Latin letters, the page has the number that Synod
//! assigns. Headlines are not used, because correcting one would break the links to its page.

use std::collections::BTreeMap;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// The maximum length of a name.
const NAME_LENGTH_MAX: usize = 40;
/// Other pages of a deck, and names that mean a device on Windows.
const RESERVED_NAMES: [&str; 9] = [
    "index", "overview", "present", "print", "deck", "con", "prn", "aux", "nul",
];

/// The names that have been given to the pages of a deck.
#[derive(Debug)]
pub(crate) struct PageNames {
    /// How many pages have each name. All but the first get a numeric suffix.
    counts: BTreeMap<String, usize>,
}

impl PageNames {
    /// Creates a set in which only the reserved names are taken.
    pub fn new() -> PageNames {
        PageNames {
            counts: RESERVED_NAMES.map(|name| (name.to_string(), 1)).into(),
        }
    }

    /// Returns an unused page name that is derived from `text`, or `None` if that has no Latin
    /// letter.
    pub fn assign_unique_name(&mut self, text: &str) -> Option<String> {
        let name = slugify(text)?;

        let mut count = self.counts.get(&name).map_or(1, |count| count + 1);
        let mut unique = name.clone();
        // A name with a suffix may already be taken, for example by a scene `lock-2`.
        while count > 1 {
            unique = format!("{name}-{count}");
            if !self.counts.contains_key(&unique) {
                self.counts.insert(unique.clone(), 1);
                break;
            }
            count += 1;
        }

        self.counts.insert(name, count);
        Some(unique)
    }
}

/// Returns the first words of a text in lower-case ASCII, joined by dashes, without tags and
/// accents.
fn slugify(text: &str) -> Option<String> {
    let plain: String = text
        .split('<')
        .map(|part| part.split_once('>').map_or(part, |(_, text)| text))
        .collect();

    // Decomposing separates accents from their letters. Apostrophes go too, so that they do not
    // split a word.
    let letters: String = plain
        .nfkd()
        .filter(|character| !is_combining_mark(*character) && !matches!(character, '\'' | '’'))
        .flat_map(char::to_lowercase)
        .collect();

    // `ß` has no decomposition, and would otherwise split its word.
    let letters = letters.replace('ß', "ss");

    let mut name = String::new();
    for word in letters.split(|letter: char| !letter.is_ascii_alphanumeric()) {
        // With `>=`, there is room for the dash. Only the first word is ever cut short.
        if !name.is_empty() && name.len() + word.len() >= NAME_LENGTH_MAX {
            break;
        }

        if !word.is_empty() {
            name.push_str(if name.is_empty() { "" } else { "-" });
            name.push_str(&word[..word.len().min(NAME_LENGTH_MAX)]);
        }
    }

    // A name of only digits could collide with a numbered page.
    name.contains(|letter: char| letter.is_ascii_alphabetic())
        .then_some(name)
}

#[cfg(test)]
mod tests {
    use super::PageNames;

    #[test]
    fn pages_are_named_after_their_first_words() {
        let mut names = PageNames::new();
        for (about, expected) in [
            ("lock", Some("lock")),
            (
                "What's a <span class='server'>*server*</span>?",
                Some("whats-a-server"),
            ),
            ("Die größte Übung", Some("die-grosste-ubung")),
            (
                "Two people change one text, and a change gets lost",
                Some("two-people-change-one-text-and-a-change"),
            ),
            ("Lock!", Some("lock-2")),
            ("lock 2", Some("lock-2-2")),
            ("lock", Some("lock-3")),
            ("print", Some("print-2")),
            ("漢字", None),
            ("2026", None),
            ("", None),
        ] {
            assert_eq!(
                names.assign_unique_name(about).as_deref(),
                expected,
                "{about}"
            );
        }
    }
}
