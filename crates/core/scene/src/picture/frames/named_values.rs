//! Finds the values that a sentence names, as in “serial 3” or “its term is 2”.

use crate::Picture;
use crate::cast::Actor;

/// Lists the registers of these actors that a sentence names with their values, each by its index
/// in [`Picture::registers`]. Those that change during the sentence are marked anyway.
pub(super) fn find_named_values(
    sentence: &str,
    actors: &[Actor],
    before: &Picture,
    after: &Picture,
) -> Vec<(Actor, usize)> {
    let words = split_words(sentence);
    let mut named = Vec::new();
    for &actor in actors {
        for (index, register) in after.visible_registers(actor) {
            if before.registers(actor)[index].value == register.value
                && names_value(&words, &register.name, &register.value)
            {
                named.push((actor, index));
            }
        }
    }
    named
}

/// Returns whether the words have a name and then its value, with at most one word between them.
fn names_value(words: &[String], name: &str, value: &str) -> bool {
    let (name, value) = (split_words(name), split_words(value));
    if name.is_empty() || value.is_empty() {
        return false;
    }
    let mut rests = (0..words.len()).filter_map(|start| words[start..].strip_prefix(&name[..]));
    rests.any(|rest| rest.starts_with(&value) || rest.len() > 1 && rest[1..].starts_with(&value))
}

fn split_words(text: &str) -> Vec<String> {
    let words = text.split_whitespace();
    let bare = words.map(|word| word.trim_matches(|sign: char| sign.is_ascii_punctuation()));
    bare.map(str::to_lowercase).collect()
}

#[cfg(test)]
mod tests {
    use super::{names_value, split_words};

    #[test]
    fn a_value_is_named_only_right_after_its_name() {
        let words = split_words("Its **highest serial** is 2, so the term of server 1 is over.");
        assert!(names_value(&words, "highest serial", "2"));
        assert!(!names_value(&words, "highest serial", "1"));
        assert!(!names_value(&words, "term", "1"));
        assert!(!names_value(&words, "", "2"));
    }
}
