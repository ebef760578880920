//! Turns names from a model into words: `CanTakeCheckpoint` into `can take checkpoint`.

/// Splits a camel-case or snake-case name into lower-case words.
pub fn words_of(name: &str) -> Vec<String> {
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
pub fn as_words(name: &str) -> String {
    words_of(name).join(" ")
}

/// Returns `text` with its first letter in upper case.
pub fn capitalized(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map_or(String::new(), |first| {
        first.to_uppercase().chain(letters).collect()
    })
}

/// Replaces control characters, which a deck cannot contain, with spaces.
pub fn without_control(text: &str) -> String {
    text.replace(char::is_control, " ")
}

/// Joins items as `a`, `a and b`, or `a, b and c`.
pub fn listed(items: &[String]) -> String {
    match items {
        [] => String::new(),
        [only] => only.clone(),
        [first @ .., last] => format!("{} and {last}", first.join(", ")),
    }
}

#[cfg(test)]
mod tests {
    use super::as_words;

    #[test]
    fn names_become_words() {
        for (name, expected) in [
            ("CanTakeCheckpoint", "can take checkpoint"),
            ("rm_state", "rm state"),
            ("crtInst", "crt inst"),
            ("pc", "pc"),
            ("TCPSession", "tcpsession"),
        ] {
            assert_eq!(as_words(name), expected);
        }
    }
}
