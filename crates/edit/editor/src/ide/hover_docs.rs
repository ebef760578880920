//! Turns a word into the passage of the manual that explains it, so that editors can show it.
//!
//! The manual is the only description of keys, columns and keywords: a word gets a hover text as
//! soon as it is documented as code.

use crate::ide::is_protocol;
use crate::ide::language_page::{language_reference, parse_markdown};
use generator::site::read::deck_files::SCENES_FILE;
use pulldown_cmark::{Event, Tag, TagEnd};

/// The pages about the keys of a scene. If several describe a word, the first wins.
const SCENES_PAGES: &str = concat!(
    embed!("docs/scenes.md"),
    embed!("docs/still-pictures.md"),
    embed!("docs/playing.md"),
    embed!("docs/stories.md"),
    embed!("docs/questions.md"),
    embed!("docs/games.md"),
    embed!("docs/breaking.md"),
    embed!("docs/exercises.md"),
    embed!("docs/diagrams.md"),
);
const DECKS_PAGE: &str = embed!("docs/decks.md");

/// The parts of a page that can explain a word.
#[derive(Default)]
struct Manual {
    /// The cells of each row in the body of a table.
    rows: Vec<Vec<Passage>>,
    /// The sentences of the paragraphs outside lists.
    sentences: Vec<Passage>,
    /// The text of all code blocks.
    examples: String,
}

/// A cell or a sentence.
#[derive(Default)]
struct Passage {
    /// Its text without links, which would lead nowhere from an editor.
    markdown: String,
    /// The inline code in it.
    code_spans: Vec<String>,
}

/// Returns what the manual says about a word in `file`, as Markdown.
pub fn lookup_docs(file: &str, word: &str) -> Option<String> {
    let manual = match file {
        SCENES_FILE => Manual::parse(parse_markdown(SCENES_PAGES)),
        "slides.tsv" | "slides.csv" | "deck.toml" => Manual::parse(parse_markdown(DECKS_PAGE)),
        _ => Manual::parse(language_reference().into_iter()),
    };

    if !is_protocol(file) {
        // A value is written in quotes, and a column with its type: `title:string`.
        let is_word = |code: &str| code.trim_matches('"').split(':').next() == Some(word);
        return manual
            .find_table_row_with_code(is_word)
            .or_else(|| manual.find_sentence_with_code(is_word));
    }

    // Code that begins with the word is more likely about it than code that only contains it.
    let begins = |code: &str| split_words(code).next() == Some(word);
    let contains = |code: &str| split_words(code).any(|other| other == word);
    manual
        .find_table_row_with_code(begins)
        .or_else(|| manual.find_commented_example(word))
        .or_else(|| manual.find_table_row_with_code(contains))
        .or_else(|| manual.find_sentence_with_code(begins))
        .or_else(|| manual.find_sentence_with_code(contains))
}

impl Manual {
    fn parse<'a>(mut events: impl Iterator<Item = Event<'a>>) -> Manual {
        let mut manual = Manual::default();
        while let Some(event) = events.next() {
            let Event::Start(tag) = event else {
                continue;
            };
            let end = Event::End(tag.to_end());
            let content = events.by_ref().take_while(|event| *event != end);

            match tag {
                Tag::TableHead | Tag::List(_) => content.for_each(drop),
                Tag::TableRow => manual
                    .rows
                    .push(split_into_cells_or_sentences(content, false)),
                Tag::Paragraph => manual
                    .sentences
                    .extend(split_into_cells_or_sentences(content, true)),
                Tag::CodeBlock(_) => {
                    for event in content {
                        if let Event::Text(text) = event {
                            manual.examples.push_str(&text);
                        }
                    }
                }
                _ => {}
            }
        }
        manual
    }

    /// Finds a row whose first cell lists matching code. Returns that code and the last cell.
    fn find_table_row_with_code(&self, is_match: impl Fn(&str) -> bool) -> Option<String> {
        self.rows.iter().find_map(|cells| {
            let first = cells
                .first()
                .filter(|cell| cell.markdown.starts_with('`'))?;
            let code = first.code_spans.iter().find(|code| is_match(code))?;
            Some(format!("`{code}`: {}", cells.last()?.markdown))
        })
    }

    /// Finds the first sentence with matching code.
    fn find_sentence_with_code(&self, is_match: impl Fn(&str) -> bool) -> Option<String> {
        let mut sentences = self.sentences.iter();
        let found = sentences.find(|text| text.code_spans.iter().any(|code| is_match(code)))?;
        Some(found.markdown.trim().to_string())
    }

    /// Finds a commented line of an example that begins with the word.
    fn find_commented_example(&self, word: &str) -> Option<String> {
        let mut lines = self.examples.lines().skip_while(|line| {
            let rest = line.strip_prefix(word);
            !rest.is_some_and(|rest| rest.starts_with(' ') && rest.contains("  # "))
        });
        let (code, comment) = lines.next()?.split_once("  # ")?;

        // A long comment continues on the next lines, indented after its `#`.
        let more = lines.map_while(|line| line.split_once(" #   ").map(|(_, more)| more));
        let comment: Vec<&str> = [comment].into_iter().chain(more).collect();

        Some(format!("`{}`: {}", code.trim(), comment.join(" ")))
    }
}

/// Splits inline content into table cells, and also into sentences if `by_sentence` is set.
fn split_into_cells_or_sentences<'a>(
    events: impl Iterator<Item = Event<'a>>,
    by_sentence: bool,
) -> Vec<Passage> {
    let mut passages = Vec::new();
    let mut passage = Passage::default();
    for event in events {
        let text = match &event {
            Event::Text(text) | Event::InlineHtml(text) => text,
            Event::SoftBreak => " ",
            Event::Start(Tag::Emphasis) | Event::End(TagEnd::Emphasis) => "*",
            Event::Start(Tag::Strong) | Event::End(TagEnd::Strong) => "**",
            Event::Code(code) => {
                passage.markdown.push_str(&format!("`{code}`"));
                passage.code_spans.push(code.to_string());
                continue;
            }
            Event::End(TagEnd::TableCell) => {
                passages.push(std::mem::take(&mut passage));
                continue;
            }
            _ => continue,
        };

        for word in text.split_inclusive(' ') {
            passage.markdown.push_str(word);
            if by_sentence && passage.markdown.ends_with(". ") {
                passages.push(std::mem::take(&mut passage));
            }
        }
    }

    if !passage.markdown.is_empty() {
        passages.push(passage);
    }
    passages
}

fn split_words(code: &str) -> impl Iterator<Item = &str> {
    let words = code.split(|letter: char| !letter.is_alphanumeric() && letter != '_');
    words.filter(|word| !word.is_empty())
}

#[cfg(test)]
mod tests {
    use super::{SCENES_FILE, lookup_docs};

    #[test]
    fn keys_of_exercises_and_diagrams_are_described() {
        for (key, meaning) in [
            ("tricky", "half of the variants"),
            ("solid", "holds an index"),
        ] {
            let docs = lookup_docs(SCENES_FILE, key).unwrap_or_default();
            assert!(docs.contains(meaning), "{key}: {docs}");
        }
        assert_eq!(lookup_docs(SCENES_FILE, "no_such_key"), None);
    }
}
