//! Finds what the manual says about a word, so that editors can show it.

use crate::protocol;

const SCENES: &str = include_str!("../../../docs/scenes.md");
const DECKS: &str = include_str!("../../../docs/decks.md");

/// What the manual says about a word of `file`, in Markdown.
pub fn meaning(file: &str, word: &str) -> Option<String> {
    let page = match file {
        "scenes.toml" => SCENES,
        "slides.tsv" | "slides.csv" | "deck.toml" => DECKS,
        _ => protocol::LANGUAGE
            .split("## Reference")
            .nth(1)?
            .split("### Grammar")
            .next()?,
    };

    if !file.ends_with(".protocol") {
        // A column is written with its type: `title:string`.
        let is_it = |code: &str| code.trim_matches('"').split(':').next() == Some(word);
        let found = row(page, is_it).or_else(|| sentence(page, is_it));
        return found.map(|text| without_links(&text));
    }

    let begins = |code: &str| words(code).next() == Some(word);
    let has = |code: &str| words(code).any(|one| one == word);
    let found = row(page, begins)
        .or_else(|| example(page, word))
        .or_else(|| row(page, has))
        .or_else(|| sentence(page, begins))
        .or_else(|| sentence(page, has));
    found.map(|text| without_links(&text))
}

/// The words in a piece of code.
fn words(code: &str) -> impl Iterator<Item = &str> {
    let words = code.split(|letter: char| !letter.is_alphanumeric() && letter != '_');
    words.filter(|word| !word.is_empty())
}

/// The row of a table whose first cell lists code, some of it about the word: that code, and the
/// last cell.
fn row(page: &str, is_about: impl Fn(&str) -> bool) -> Option<String> {
    let mut rows = page
        .lines()
        .filter_map(|line| line.strip_prefix("| ")?.strip_suffix(" |"))
        .filter(|row| row.starts_with('`'));

    rows.find_map(|row| {
        let mut cells = row.split(" | ");
        let mut codes = cells.next()?.split('`').skip(1).step_by(2);
        let code = codes.find(|code| is_about(code))?;
        Some(format!("`{code}`: {}", cells.last()?))
    })
}

/// The comment behind an example that begins with the word.
fn example(page: &str, word: &str) -> Option<String> {
    let mut lines = page.lines().skip_while(|line| {
        let rest = line.strip_prefix(word);
        !rest.is_some_and(|rest| rest.starts_with(' ') && rest.contains("  # "))
    });
    let (code, comment) = lines.next()?.split_once("  # ")?;

    // A long comment goes on behind the next lines.
    let more = lines.map_while(|line| line.split_once(" #   ").map(|(_, more)| more));
    let comment: Vec<&str> = [comment].into_iter().chain(more).collect();

    Some(format!("`{}`: {}", code.trim(), comment.join(" ")))
}

/// The first sentence that has code about the word.
fn sentence(page: &str, is_about: impl Fn(&str) -> bool) -> Option<String> {
    let paragraphs = page
        .split("\n\n")
        .filter(|text| !text.starts_with(['|', '#', '-']) && !text.starts_with("```"));
    let texts: Vec<String> = paragraphs.map(|text| text.replace('\n', " ")).collect();

    let mut sentences = texts.iter().flat_map(|text| text.split_inclusive(". "));
    let found = sentences.find(|text| text.split('`').skip(1).step_by(2).any(&is_about))?;
    Some(found.trim().to_string())
}

/// Links of the manual lead nowhere from an editor.
fn without_links(text: &str) -> String {
    let mut parts = text.split("](");
    let first = parts.next().unwrap_or_default().to_string();
    parts.fold(first, |text, part| {
        let rest = part.split_once(')').map_or("", |(_, rest)| rest);
        format!("{}{rest}", text.replace('[', ""))
    })
}
