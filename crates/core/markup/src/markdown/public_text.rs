//! Turns Markdown into Markdown that looks the same on a slide, and has nothing that slides omit.

use crate::TextFormat;
use crate::markdown::foreign_markup::blank_hidden_blocks;
use crate::markdown::html_to_markdown::{convert_html_in_blocks, convert_html_in_line};
use crate::markdown::{expand_line_ending_br_tags, names_mermaid};
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag};

/// Returns a text without its hidden elements, its blocks such as `::: notes`, and its comments.
pub fn remove_hidden_text(text: &str, format: TextFormat) -> String {
    let text = match format {
        TextFormat::Notes => return text.to_string(),
        TextFormat::Line => return convert_html_in_line(text).into_owned(),
        TextFormat::Caption | TextFormat::Block => convert_html_in_blocks(text),
    };
    let lines = expand_line_ending_br_tags(&text);
    let (shown, _) = blank_hidden_blocks(&lines);
    let mut public = remove_comments_of_diagrams_and_formulas(&shown);
    while let Some(shorter) = remove_comment_definition(&public) {
        public = shorter;
    }
    if public == lines {
        return text.into_owned();
    }

    // The spaces that have replaced a block would tell its length.
    let lines = public.lines();
    let lines = lines.map(|line| if line.trim().is_empty() { "" } else { line });
    lines.collect::<Vec<_>>().join("\n").trim_end().to_string()
}

/// Returns the source of a Mermaid diagram without its comments. `%%{` begins its settings.
pub fn remove_mermaid_comments(diagram: &str) -> String {
    let is_comment = |line: &str| line.starts_with("%%") && !line.starts_with("%%{");
    let lines = diagram.split_inclusive('\n');
    lines.filter(|line| !is_comment(line.trim())).collect()
}

/// Returns LaTeX without its comments. A `%` right after a number or a backslash is a sign.
pub fn remove_latex_comments(latex: &str) -> String {
    let lines = latex.split('\n').map(|line| {
        let mut signs = line.match_indices('%').map(|(offset, _)| &line[..offset]);
        let is_sign =
            |before: &&str| before.ends_with(|last: char| last == '\\' || last.is_numeric());
        signs.find(|before| !is_sign(before)).unwrap_or(line)
    });
    lines.collect::<Vec<_>>().join("\n")
}

fn remove_comments_of_diagrams_and_formulas(text: &str) -> String {
    let mut public = String::new();
    let mut offset = 0;
    for (event, range) in Parser::new_ext(text, Options::ENABLE_MATH).into_offset_iter() {
        let source = &text[range.clone()];
        let cleaned = match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) if names_mermaid(&info) => {
                remove_mermaid_comments(source)
            }
            Event::DisplayMath(_) => {
                let latex = source.strip_suffix("$$").unwrap_or(source);
                remove_latex_comments(latex) + "$$"
            }
            _ => continue,
        };
        public += &text[offset..range.start];
        public += &cleaned;
        offset = range.end;
    }
    public + &text[offset..]
}

/// Removes the first comment that is written as a link definition: `[//]: # (text)`.
fn remove_comment_definition(text: &str) -> Option<String> {
    let parser = Parser::new(text);
    let definitions = parser.reference_definitions().iter();
    let comments = definitions.filter(|(_, definition)| matches!(&*definition.dest, "" | "#"));
    let spans = comments.map(|(_, definition)| &definition.span);
    let span = spans.min_by_key(|span| span.start)?;
    Some([&text[..span.start], &text[span.end..]].concat())
}

#[cfg(test)]
mod tests {
    use super::{TextFormat, remove_hidden_text};

    #[test]
    fn only_what_a_slide_omits_is_removed() {
        let public = |text| remove_hidden_text(text, TextFormat::Caption);
        for text in [
            "Shown<br>::: notes<br>SECRET<br>:::",
            "Shown <span hidden>SECRET</span>",
            "Shown\n\n$$\na + 5\\% % SECRET\n$$",
            "Shown\n\n[//]: # (SECRET)\n[//]: # (SECRET)",
            "```mermaid\nsequenceDiagram\n  %% SECRET\n  A->>B: Shown\n```",
        ] {
            let text = public(text);
            assert!(text.contains("Shown") && !text.contains("SECRET"), "{text}");
        }
        for text in [
            "a<br>b",
            "[a][1]\n\n[1]: 2.html",
            "```\n%% a\n::: notes\n```",
        ] {
            assert_eq!(public(text), text);
        }
    }
}
