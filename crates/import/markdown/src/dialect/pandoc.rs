//! Rewrites the inline syntax of Pandoc as HTML: citations, figures, spans, sub- and superscripts.

use crate::bibliography::Bibliography;
use crate::dialect::attributes;
use crate::dialect::html_notes::ElementRanges;
use crate::dom::{Element, is_one_of};
use crate::formula::find_formula;
use crate::source::SourceSlide;
use crate::text::{self, Replacement, bracketed, delimited, excerpt, html_tag, loss_tag};
use std::collections::BTreeSet;

/// The prefixes of cross-references, and what they refer to.
const REFERENCES: [(&str, &str); 7] = [
    ("fig-", "the figure"),
    ("tbl-", "the table"),
    ("eq-", "the equation"),
    ("sec-", "this section"),
    ("thm-", "the theorem"),
    ("def-", "the definition"),
    ("lst-", "the listing"),
];
/// The maximum depth of spans inside each other.
const DEPTH_MAX: usize = 8;

/// Rewrites the texts of one deck, and remembers what they cite.
#[derive(Default)]
pub struct InlineSyntax {
    bibliography: Bibliography,
    cited: BTreeSet<String>,
    /// Whether the audience does not see the current text, so that its citations are not listed.
    is_private: bool,
    depth: usize,
}

/// How a citation names a work.
#[derive(Clone, Copy)]
enum CitationForm {
    /// `@key` becomes "Lamport (1998)".
    InText,
    /// `[@key]` becomes "Lamport 1998", inside parentheses.
    AuthorAndYear,
    /// `[-@key]` becomes "1998", inside parentheses.
    YearOnly,
}

impl InlineSyntax {
    /// Begins a deck that can cite these works.
    pub fn new(bibliography: Bibliography) -> InlineSyntax {
        InlineSyntax {
            bibliography,
            ..InlineSyntax::default()
        }
    }

    /// Rewrites the text and the notes of a slide.
    pub fn rewrite_slide(&mut self, slide: &mut SourceSlide) {
        self.is_private = slide.is_hidden;
        slide.text = self.rewrite(&slide.text);
        self.is_private = true;
        slide.notes = self.rewrite(&slide.notes);
    }

    /// Returns the sorted list of the works that visible slides cite.
    pub fn references(&self) -> String {
        let entries: BTreeSet<String> = self
            .cited
            .iter()
            .filter_map(|key| self.bibliography.get(key))
            .map(|work| format!("- {}\n", work.reference()))
            .collect();
        entries.into_iter().collect()
    }

    fn rewrite(&mut self, text: &str) -> String {
        if self.depth > DEPTH_MAX {
            return text.to_string();
        }

        self.depth += 1;
        let was_private = self.is_private;
        let private = ElementRanges::find(text, &["aside", "div", "span"], is_private);
        let output = text::rewrite(text, |before, rest| {
            self.is_private = was_private || private.contains(before.len());
            self.rewrite_at(before, rest)
        });
        self.is_private = was_private;
        self.depth -= 1;
        output
    }

    fn rewrite_at(&mut self, before: &str, rest: &str) -> Replacement {
        if let Some(length) = verbatim_length(before, rest) {
            let (verbatim, after) = rest.split_at(length);
            return Some((length + equation_label_length(after), verbatim.to_string()));
        }

        // A span may be only for other formats, or only for the speaker.
        if let Some((_, text_length)) = bracketed(rest, '[', ']')
            && let Some((span, attributes_length)) = attributes::find(&rest[text_length..])
        {
            if !is_visible(&span) {
                return Some((text_length + attributes_length, String::new()));
            }
            self.is_private |= is_private(&span);
        }

        self.rewrite_figure(before, rest)
            .or_else(|| attributes::rewrite(before, rest, &mut |inner| self.rewrite(inner)))
            .or_else(|| self.rewrite_in_text_citation(before, rest))
            .or_else(|| self.rewrite_citation_list(rest))
            .or_else(|| rewrite_script(before, rest))
            .or_else(|| rewrite_beamer_command(rest))
            .or_else(|| rewrite_spacing(before, rest))
    }

    /// An image alone in its paragraph is a figure, and its description is the caption.
    fn rewrite_figure(&mut self, before: &str, rest: &str) -> Replacement {
        let (caption, caption_length) = bracketed(rest.strip_prefix('!')?, '[', ']')?;
        let mut end = "!".len() + caption_length;
        let (target, target_length) = bracketed(&rest[end..], '(', ')')?;
        end += target_length;
        let (image, attributes_length) = attributes::find(&rest[end..]).unwrap_or_default();
        end += attributes_length;

        let after = rest[end..].trim_start_matches(' ');
        let begins_paragraph = before.trim().is_empty() || before.ends_with("\n\n");
        let ends_paragraph = after.trim().is_empty() || after.starts_with("\n\n");
        if !begins_paragraph || !ends_paragraph {
            return None;
        }

        let caption = self.rewrite(caption);
        let attributes = attributes::to_html(&image);
        let marker = format!("<x-attributes data-figure{attributes}></x-attributes>");
        Some((end, format!("![{caption}]({target}){marker}")))
    }

    /// Rewrites `@key`, unless it is part of a mail address or a path.
    fn rewrite_in_text_citation(&mut self, before: &str, rest: &str) -> Replacement {
        let after = rest.strip_prefix('@')?;
        if before.ends_with(|ch: char| ch.is_alphanumeric() || ch == '/') {
            return None;
        }
        let key = citation_key(after)?;
        Some(("@".len() + key.len(), self.cite(key, CitationForm::InText)))
    }

    /// Rewrites `[see @one, p. 3; -@two]`.
    fn rewrite_citation_list(&mut self, rest: &str) -> Replacement {
        let (inner, length) = bracketed(rest, '[', ']')?;
        let is_link = rest[length..].starts_with(['(', '[']);
        if is_link {
            return None;
        }

        let mut citations = Vec::new();
        for item in inner.split(';') {
            let (prefix, after) = item.trim().split_once('@')?;
            if prefix.ends_with(char::is_alphanumeric) {
                return None;
            }
            let key = citation_key(after)?;
            let suffix = &after[key.len()..];

            let form = if prefix.ends_with('-') {
                CitationForm::YearOnly
            } else {
                CitationForm::AuthorAndYear
            };
            let work = self.cite(key, form);
            citations.push([prefix.trim_end_matches('-'), &work, suffix].concat());
        }
        Some((length, format!("({})", citations.join("; "))))
    }

    fn cite(&mut self, key: &str, form: CitationForm) -> String {
        let Some(work) = self.bibliography.get(key) else {
            return write_cross_reference(key);
        };
        if !self.is_private {
            self.cited.insert(key.to_string());
        }

        match form {
            CitationForm::InText => format!("{} ({})", work.short_authors(), work.year()),
            CitationForm::AuthorAndYear => format!("{} {}", work.short_authors(), work.year()),
            CitationForm::YearOnly => work.year(),
        }
    }
}

/// Whether a block or a span is part of the slides, and not only of other formats.
pub fn is_visible(element: &Element) -> bool {
    let names_slides = |key: &str| is_one_of(element.get(key), "revealjs html html:js");
    let is_selected = !element.has("when-format") || names_slides("when-format");
    let is_excluded = names_slides("unless-format");

    // No profile is active. Metadata can be set anywhere, even on the command line, and often
    // hides solutions, so whatever depends on it is hidden.
    let may_apply = is_selected && !is_excluded && !element.has("when-profile");
    if element.has_class("content-hidden") {
        !may_apply
    } else if element.has_class("content-visible") {
        may_apply && !has_metadata_condition(element)
    } else {
        true
    }
}

/// Whether a text has a block, a span or a heading that is hidden because it depends on metadata.
pub fn hides_by_metadata(text: &str) -> bool {
    let mut is_found = false;
    text::rewrite(text, |_, rest| {
        let (element, _) = attributes::find(rest)?;
        is_found |= has_metadata_condition(&element) && !is_visible(&element);
        None
    });
    is_found
}

fn has_metadata_condition(element: &Element) -> bool {
    element.has("when-meta") || element.has("unless-meta")
}

fn is_private(element: &Element) -> bool {
    element.is_notes() || element.has_class("hidden")
}

/// Returns the length of the formula, link target, URL or tag at the start of `rest`. Pandoc's
/// syntax does not apply inside these.
fn verbatim_length(before: &str, rest: &str) -> Option<usize> {
    if let Some(formula) = find_formula(before, rest) {
        return Some(formula.length);
    }
    if before.ends_with(']')
        && let Some((_, length)) = bracketed(rest, '(', ')')
    {
        return Some(length);
    }
    if rest.starts_with("http") {
        return Some(text::up_to(rest, &[' ', '\n', '>', ']', ')']).len());
    }
    html_tag(rest).map(|(_, length)| length)
}

/// Returns the length of the ` {#eq-name}` at the start of a text, or 0.
fn equation_label_length(text: &str) -> usize {
    let label = text.trim_start_matches(' ');
    let n_spaces = text.len() - label.len();
    delimited(label, "{#eq-", "}").map_or(0, |(_, length)| n_spaces + length)
}

/// Returns the key at the start of a text, without the punctuation that follows it.
fn citation_key(text: &str) -> Option<&str> {
    let is_boundary = |ch: char| !ch.is_alphanumeric() && !"_-:.".contains(ch);
    let word = text.split(is_boundary).next()?;
    text::non_empty(word.trim_end_matches(['-', ':', '.']))
}

/// Returns the words for a key such as `fig-ring`. Any other key is reported as a missing work.
fn write_cross_reference(key: &str) -> String {
    let reference = REFERENCES
        .iter()
        .find(|(prefix, _)| key.starts_with(prefix));
    match reference {
        Some(("sec-", words)) => format!("[{words}](#{key})"),
        Some((_, words)) => {
            let loss = format!("the cross-reference `@{key}` has no number");
            format!("{words}{}", loss_tag(&loss))
        }
        None => {
            let quoted = excerpt(key);
            let loss = format!("the citation `@{quoted}` was not found in any `.bib` file");
            format!("@{key}{}", loss_tag(&loss))
        }
    }
}

/// Rewrites the commands that decks have for Beamer: notes, pauses, sizes and spaces.
fn rewrite_beamer_command(text: &str) -> Replacement {
    const STYLES: &str = "bigskip centering footnotesize hfill large Large medskip newpage \
        normalsize scriptsize small smallskip tiny vfill";

    let rest = text.strip_prefix('\\')?;
    let after = rest.trim_start_matches(|ch: char| ch.is_ascii_alphabetic());
    let name = &rest[..rest.len() - after.len()];
    let end = text.len() - after.len();

    match name {
        "note" => {
            let start = end + bracketed(after, '[', ']').map_or(0, |(_, length)| length);
            let (note, length) = bracketed(&text[start..], '{', '}')?;
            let note = text::encode_attribute(note);
            Some((
                start + length,
                format!("<span class=\"notes\">{note}</span>"),
            ))
        }
        "pause" => Some((end, "<x-pause></x-pause>".to_string())),
        "vspace" | "hspace" => {
            let (_, length) = bracketed(after, '{', '}')?;
            Some((end + length, String::new()))
        }
        _ => is_one_of(name, STYLES).then(|| (end, String::new())),
    }
}

/// Rewrites a backslash that only makes room: before a space, or as a line break next to no text.
fn rewrite_spacing(before: &str, rest: &str) -> Replacement {
    let after = rest.strip_prefix('\\')?;
    let below = match after.trim_start_matches(' ').strip_prefix('\n') {
        Some(below) => below,
        None if after.is_empty() => "",
        None if after.starts_with(' ') => return Some(("\\ ".len(), "&nbsp;".to_string())),
        None => return None,
    };

    let is_blank = |line: &str| matches!(line.trim(), "" | "\\");
    let this_line = text::after_last(before, '\n');
    let next_line = text::up_to(below, &['\n']);
    (is_blank(this_line) || is_blank(next_line)).then(|| ("\\".len(), String::new()))
}

/// Rewrites `~low~` and `^high^`.
fn rewrite_script(before: &str, rest: &str) -> Replacement {
    let (delimiter, tag) = match rest.chars().next()? {
        '~' => ("~", "sub"),
        '^' => ("^", "sup"),
        _ => return None,
    };
    // `~~` strikes text out, and `[^` begins a footnote.
    if before.ends_with(['~', '[']) {
        return None;
    }

    let (inner, length) = delimited(rest, delimiter, delimiter)?;
    let is_word = !inner.is_empty() && !inner.contains(|ch: char| ch.is_whitespace() || ch == '[');
    is_word.then(|| (length, format!("<{tag}>{inner}</{tag}>")))
}
