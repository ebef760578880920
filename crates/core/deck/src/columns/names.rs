//! Turns the header of a column into what it probably means.

/// What people mean by the name of a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Meaning {
    /// Some spelling of “title”, which comes before its synonyms.
    Title,
    Heading,
    /// What a slide is about, which may also be the name of its section.
    Topic,
    Headline,
    /// The front of a flash card.
    Question,
    /// What stands below the question, such as code or an image.
    QuestionDetails,
    /// The back of a flash card.
    Answer,
    Text,
    /// A whole list in one cell.
    List,
    /// One item of a list.
    Point,
    Image,
    Notes,
    /// A running number.
    Number,
}

/// The names for each meaning, as [`simplify`] returns them.
const NAMES: [(Meaning, &str); 12] = [
    (Meaning::Title, "title"),
    (Meaning::Heading, "heading header"),
    (Meaning::Topic, "topic name"),
    (Meaning::Headline, "headline"),
    (Meaning::Question, "question q front term word"),
    (Meaning::QuestionDetails, "questiondetail"),
    (
        Meaning::Answer,
        "answer back definition meaning translation",
    ),
    (
        Meaning::Text,
        "subtitle content text body caption description",
    ),
    (Meaning::List, "bullet bulletpoint keypoint point"),
    (Meaning::Image, "image img picture photo"),
    (
        Meaning::Notes,
        "note speakernote presenternote script speakerscript narration voiceover",
    ),
    (Meaning::Number, "no nr num number id index order"),
];

/// Words that add nothing before a name, as in `Slide title`, or after it, as in `Body text`.
const PREFIXES: [&str; 5] = ["slide", "card", "main", "onscreen", "onslide"];
const SUFFIXES: [&str; 8] = [
    "text", "content", "html", "markdown", "path", "url", "file", "filename",
];

/// Returns what a header means, if it is a common name.
pub(crate) fn meaning_of(header: &str) -> Option<Meaning> {
    let name = simplify(header);
    let of_question = name.strip_prefix("question").or(name.strip_prefix('q'));
    let has_sign = header.trim_end().ends_with(['#', '№']) || header.trim_start().starts_with('№');
    if name == "slide" || has_sign || of_question.and_then(look_up) == Some(Meaning::Number) {
        return Some(Meaning::Number);
    }

    let without_prefix = PREFIXES.iter().find_map(|prefix| name.strip_prefix(prefix));
    let name = without_prefix.unwrap_or(&name);
    let without_number = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
    if without_number != name {
        return (look_up(without_number) == Some(Meaning::List)).then_some(Meaning::Point);
    }

    let without_suffix = SUFFIXES
        .iter()
        .filter_map(|suffix| name.strip_suffix(suffix));
    [name].into_iter().chain(without_suffix).find_map(look_up)
}

/// For a column such as `Hide?` or `Visible`, returns the answer that leaves a row out.
pub(crate) fn hiding_answer(header: &str) -> Option<bool> {
    const HIDING: &str = "hide hidden skip skipped draft exclude excluded omit ignore disable \
                          disabled private secret unpublished donotshow dontshow ausblenden \
                          ausgeblendet entwurf masquer masqué brouillon ocultar oculto borrador";
    const SHOWING: &str = "show shown visible display include included publish published public \
                           enable enabled sichtbar anzeigen afficher mostrar";
    let name = simplify(header.split(':').next().unwrap_or_default());
    let name = name
        .trim_start_matches("is")
        .replace("slide", "")
        .replace("this", "");
    let is_among = |names: &str| names.split(' ').any(|known| known == name);
    (is_among(HIDING) || is_among(SHOWING)).then(|| is_among(HIDING))
}

/// Whether a column is one with which a list of sources says where to find each.
pub(crate) fn is_citation(header: &str) -> bool {
    const WORDS: &str = "author year publisher journal venue doi isbn url link website";
    let name = simplify(header);
    let singular = name.strip_suffix('s').unwrap_or(&name);
    WORDS.split(' ').any(|word| word == singular)
}

/// Returns the letter or digit of a column that may be one of several choices: `B`, or `Option 2`.
pub(crate) fn choice_label(header: &str) -> Option<char> {
    const WORDS: &str = "option opt choice answer alternative antwort choix réponse opción";
    let mut name = simplify(header);
    let label = name.pop()?;
    let is_choice = name.is_empty() || WORDS.split(' ').any(|word| word == name);
    (is_choice && matches!(label, 'a'..='h' | '1'..='8')).then(|| label.to_ascii_uppercase())
}

fn look_up(name: &str) -> Option<Meaning> {
    let singular = name.strip_suffix('s').unwrap_or(name);
    let (meaning, _) = NAMES
        .iter()
        .find(|(_, names)| names.split(' ').any(|known| known == singular))?;
    Some(*meaning)
}

/// Keeps the letters and digits of a header in lower case, without Anki's prefix and our type.
fn simplify(header: &str) -> String {
    let lower = header.trim().to_lowercase();
    let name = lower
        .trim_start_matches("#columns:")
        .trim_end_matches(":string");
    name.replace("(optional)", "")
        .chars()
        .filter(|letter| letter.is_alphanumeric())
        .collect()
}

#[cfg(test)]
mod tests {
    use super::{Meaning, meaning_of};

    #[test]
    fn a_name_is_recognized_in_any_spelling() {
        for (header, expected) in [
            ("Slide Title", Some(Meaning::Title)),
            ("slideTitle", Some(Meaning::Title)),
            ("body_text", Some(Meaning::Text)),
            ("Key Points", Some(Meaning::List)),
            ("Bullet point 12", Some(Meaning::Point)),
            ("SPEAKER-NOTES", Some(Meaning::Notes)),
            ("#columns:Front", Some(Meaning::Question)),
            ("Slide #", Some(Meaning::Number)),
            ("Q#", Some(Meaning::Number)),
            ("Question no.", Some(Meaning::Number)),
            ("No.", Some(Meaning::Number)),
            ("Text (private)", None),
            ("Image prompt", None),
            ("Topic: Paxos", None),
            ("", None),
        ] {
            assert_eq!(meaning_of(header), expected, "{header}");
        }
    }
}
