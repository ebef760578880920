//! Turns names from a model into words: `CanTakeCheckpoint` into `can take checkpoint`.

/// Splits a camel-case or snake-case name into lower-case words.
pub fn split_into_words(name: &str) -> Vec<String> {
    let mut words = vec![String::new()];
    let mut previous = ' ';

    for letter in name.chars() {
        let starts_word =
            letter.is_uppercase() && (previous.is_lowercase() || previous.is_ascii_digit());
        if !letter.is_alphanumeric() || starts_word {
            words.push(String::new());
        }

        if letter.is_alphanumeric() {
            let word = words.last_mut().expect("there is one");
            word.extend(letter.to_lowercase());
        }
        previous = letter;
    }

    words.retain(|word| !word.is_empty());
    words
}

/// Returns a name as lower-case words with spaces between them.
pub fn humanize_name(name: &str) -> String {
    split_into_words(name).join(" ")
}

/// Returns `text` with its first letter in upper case.
pub fn capitalize(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map_or(String::new(), |first| {
        first.to_uppercase().chain(letters).collect()
    })
}

/// Replaces control characters, which a deck cannot contain, with spaces.
pub fn replace_control_chars(text: &str) -> String {
    text.replace(char::is_control, " ")
}

/// Joins items as `a`, `a and b`, or `a, b and c`.
pub fn join_with_and(items: &[String]) -> String {
    match items {
        [] => String::new(),
        [only] => only.clone(),
        [first @ .., last] => format!("{} and {last}", first.join(", ")),
    }
}

#[cfg(test)]
mod tests {
    use super::humanize_name;

    #[test]
    fn names_become_words() {
        for (name, expected) in [
            ("CanTakeCheckpoint", "can take checkpoint"),
            ("rm_state", "rm state"),
            ("crtInst", "crt inst"),
            ("pc", "pc"),
            ("TCPSession", "tcpsession"),
        ] {
            assert_eq!(humanize_name(name), expected);
        }
    }
}
