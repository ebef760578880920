//! Builds "did you mean" hints for unknown names.

use crate::help::{Help, Suggestion};

/// Longer words get no suggestion, because the edit distance takes quadratic time.
const WORD_BYTES_MAX: usize = 200;

/// Returns the known word most similar to `word`, if one is close enough to be a likely typo.
pub fn closest_match<'a>(word: &str, known: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    if word.len() > WORD_BYTES_MAX {
        return None;
    }

    let word = word.to_lowercase();
    let mut likely = Vec::new();

    for candidate in known {
        let edits = strsim::damerau_levenshtein(&word, &candidate.to_lowercase());
        // Allow one edit per three characters, and at least one.
        if edits <= candidate.chars().count().max(3) / 3 {
            likely.push((edits, candidate));
        }
    }

    // A tie goes to the alphabetically first word, so the order of `known` does not matter.
    likely.into_iter().min().map(|(_, candidate)| candidate)
}

/// Returns "did you mean `b`?", or a list of the known words if none is similar.
pub fn unknown_name_help<'a>(word: &str, known: impl IntoIterator<Item = &'a str> + Clone) -> Help {
    let text = match closest_match(word, known.clone()) {
        Some(candidate) => format!("did you mean `{candidate}`?"),
        None => {
            let names: Vec<String> = known
                .clone()
                .into_iter()
                .map(|name| format!("`{name}`"))
                .collect();
            if names.is_empty() {
                "none are defined yet; add one, or remove this name".to_string()
            } else {
                format!("available: {}", names.join(", "))
            }
        }
    };

    Help {
        text,
        instead: build_suggestion(word, known),
    }
}

/// Returns the help for a `word` that means the actor `name`, which pictures call `shown`.
pub fn shown_name_help(word: &str, shown: &str, name: &str) -> Help {
    Help::from(format!("refer to {shown} as `{name}` here")).with_replacement(word, name)
}

/// Like [`unknown_name_help`], for actors. `known` pairs the name that scenes use for each actor
/// with its display name, which authors may type by mistake.
pub fn unknown_actor_help(word: &str, known: &[(String, String)]) -> Help {
    let matches_word = |format_entry: &str| format_entry.to_lowercase() == word.to_lowercase();
    if let Some((name, display_name)) = known
        .iter()
        .find(|(_, display_name)| matches_word(display_name))
    {
        return shown_name_help(word, display_name, name);
    }

    // A likely typo gets the usual hint. Otherwise, the list includes display names, so that
    // authors can tell which actor is which.
    let help = unknown_name_help(word, known.iter().map(|(name, _)| name.as_str()));
    let has_display_names = known
        .iter()
        .any(|(name, display_name)| name != display_name);
    if !has_display_names
        || help
            .instead
            .as_ref()
            .is_some_and(|suggestion| suggestion.meant.is_some())
    {
        return help;
    }
    let format_entry = |(name, display_name): &(String, String)| match name == display_name {
        true => format!("`{name}`"),
        false => format!("`{name}` ({display_name})"),
    };
    let entries: Vec<String> = known.iter().map(format_entry).collect();
    Help {
        text: format!("available: {}", entries.join(", ")),
        ..help
    }
}

/// Returns the quick fix for an unknown word: all known words, and the closest one.
pub fn build_suggestion<'a>(
    word: &str,
    known: impl IntoIterator<Item = &'a str> + Clone,
) -> Option<Suggestion> {
    let meant = closest_match(word, known.clone()).map(str::to_string);
    let known = known.into_iter().map(str::to_string).collect();
    Some(Suggestion {
        of: word.to_string(),
        meant,
        known,
    })
}

#[cfg(test)]
mod tests {
    use super::{closest_match, unknown_name_help};

    #[test]
    fn the_nearest_word_is_suggested_only_when_it_is_near() {
        let known = ["proposer", "acceptor", "learner"];
        for (word, expected) in [
            ("propsoer", Some("proposer")),
            ("Acceptor", Some("acceptor")),
            ("lerner", Some("learner")),
            ("elephant", None),
            ("", None),
        ] {
            assert_eq!(closest_match(word, known), expected, "{word}");
        }
    }

    #[test]
    fn help_names_the_closest_word_or_lists_all() {
        assert_eq!(
            &*unknown_name_help("sever", ["server"]),
            "did you mean `server`?"
        );
        assert_eq!(
            &*unknown_name_help("x", ["server", "client"]),
            "available: `server`, `client`"
        );
        assert_eq!(
            &*unknown_name_help("x", []),
            "none are defined yet; add one, or remove this name"
        );
    }
}
