//! Turns the titles of imported pages into the titles of slides.

use markup::image::pdf_page::PageText;

/// Returns the title of each page. A page without one continues the page before it, and those at
/// the start get `fallback`.
pub fn list_titles<'p>(pages: impl Iterator<Item = &'p [u8]>, fallback: &str) -> Vec<String> {
    let mut titles = Vec::new();
    let mut current = fallback.to_string();
    for page in pages {
        if let Some(text) = PageText::parse(page)
            && !text.title.is_empty()
        {
            current = text.title;
        }
        titles.push(current.clone());
    }
    titles
}

/// Escapes the characters that could be markup in this title, and no others.
pub fn escape_markdown(title: &str) -> String {
    title
        .chars()
        .map(|letter| escape_letter(letter, title))
        .collect()
}

fn escape_letter(letter: char, title: &str) -> String {
    match letter {
        '*' | '_' | '`' | '$' | '~' if title.matches(letter).count() > 1 => format!("\\{letter}"),
        '=' if title.contains("==") => "\\=".to_string(),
        '&' if title.contains(';') => "&amp;".to_string(),
        '[' if title.contains("](") || title.contains("[^") => "&#91;".to_string(),
        '<' => "&lt;".to_string(),
        '\\' => "&#92;".to_string(),
        _ => letter.to_string(),
    }
}
