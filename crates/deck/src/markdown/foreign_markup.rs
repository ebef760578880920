//! Warns about the markup of other slide tools, and removes their speaker notes.
//!
//! Only a block that is explicitly hidden is removed. Anything that could also be ordinary text,
//! such as a line that begins with `Note:`, stays on the slide and gets a warning.

use crate::markdown::code_blocks::CodeFenceTracker;
use crate::markdown::filler::{LETTER, SPACE};
use crate::markdown::markers::{block_attributes, has_block_class};
use pulldown_cmark::RefDefs;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::ops::Range;

/// Markup that does not do what its author expects.
pub(crate) struct MarkupWarning {
    /// Its range in the text.
    pub range: Range<usize>,
    /// The warning, which says what readers get instead.
    pub message: String,
    /// A hint on what to write instead.
    pub help: &'static str,
}

/// The classes of the blocks that Pandoc and Quarto keep from the audience.
pub(crate) const HIDDEN_CLASSES: [&str; 4] = ["notes", "speaker-notes", "hidden", "content-hidden"];

/// The hint for a text that seems to be meant for the speaker.
pub(crate) const MOVE_NOTES_HINT: &str = "if it is for the speaker, move it to the `notes` column";
const NOTE_PREFIX_HINT: &str = "if it is for the speaker, move it to the `notes` column; if it is \
                                for readers, write it in bold: `**Note:**`";
const COMMENT_HINT: &str = "if it is for the speaker, move it to the `notes` column; if it is for \
                            readers, put a backslash before the first character";
const HIDE_HINT: &str =
    "move notes to the `notes` column; to hide a slide, write 1 in its `hidden` column";
const PAUSE_HINT: &str = "for a pause, write `. . .` on a line of its own";

/// Replaces the hidden blocks of a text, such as `::: notes`, with spaces, so that everything else
/// keeps its offset. Warns about them, and about other blocks whose fences are ignored.
pub(crate) fn blank_hidden_blocks(text: &str) -> (Cow<'_, str>, Vec<MarkupWarning>) {
    if !text.contains(":::") {
        return (text.into(), Vec::new());
    }

    let mut public = String::with_capacity(text.len());
    let mut warnings = Vec::new();
    let mut code = CodeFenceTracker::default();
    // The number of open blocks, counted from the outermost hidden one.
    let mut depth = 0_usize;

    for line in text.split_inclusive('\n') {
        let mark = line.trim();
        let is_fence = !code.scan_line_is_code(line) && mark.starts_with(":::");
        let attributes = mark.trim_matches([':', ' ']);
        let opens = is_fence && !attributes.is_empty();
        let hides = depth > 0 || (opens && has_hidden_block_class(attributes));

        // Blocks inside a hidden one need no warning of their own, and columns are supported.
        if opens && depth == 0 && (hides || !has_block_class(mark, &["column", "columns"])) {
            // `public` keeps every offset, so its length is where this line begins in `text`.
            let start = public.len() + line.len() - line.trim_start().len();
            warnings.push(fenced_block_warning(start..start + mark.len(), hides));
        }

        if hides {
            let blank = line
                .bytes()
                .map(|byte| if byte == b'\n' { '\n' } else { ' ' });
            public.extend(blank);
        } else {
            public.push_str(line);
        }

        if hides && is_fence {
            depth = if opens { depth + 1 } else { depth - 1 };
        }
    }
    (public.into(), warnings)
}

/// Returns whether a block with these attributes is hidden: `notes`, or `{#id .notes}`.
fn has_hidden_block_class(attributes: &str) -> bool {
    // Quarto hides such a block only in some formats.
    let is_condition = |word: &str| word.starts_with("when-") || word.starts_with("unless-");
    has_block_class(attributes, &HIDDEN_CLASSES) && !block_attributes(attributes).any(is_condition)
}

fn fenced_block_warning(range: Range<usize>, is_hidden: bool) -> MarkupWarning {
    let (message, help) = if is_hidden {
        (
            "this block is not shown, up to its closing `:::` or the end of the text",
            MOVE_NOTES_HINT,
        )
    } else {
        (
            "this line is ignored, and readers see the block below it as ordinary text",
            "remove the `:::` lines; move anything that readers must not see to the `notes` column",
        )
    };
    MarkupWarning {
        range,
        message: message.to_string(),
        help,
    }
}

/// Checks for foreign markup that applies to a whole line, if `start` is at the beginning of one.
pub(crate) fn detect_unsupported_line_markup(text: &str, start: usize) -> Option<MarkupWarning> {
    let before = text[..start].trim_end_matches([' ', '>', LETTER, SPACE]);
    if !before.is_empty() && !before.ends_with('\n') {
        return None;
    }

    let rest = &text[start..];
    let (line, below) = rest.split_once('\n').unwrap_or((rest, ""));
    let line = line.trim_end();
    let has_more = || !below.trim().is_empty();
    let begins = |prefixes: &[&str]| starts_with_any_ignoring_case(line, prefixes);

    let (meaning, help) = match line {
        "???" if has_more() => ("the start of speaker notes", COMMENT_HINT),
        "--" if has_more() => ("a pause", PAUSE_HINT),
        "exclude: true" | "hide: true" | "disabled: true" => ("a hidden slide", HIDE_HINT),
        _ if begins(&["note:", "notes:", "speaker note:", "speaker notes:"]) => {
            ("the start of speaker notes", NOTE_PREFIX_HINT)
        }
        _ if begins(&["% ", "%%", "^ ", "[//]:", "[comment]:"]) => ("a comment", COMMENT_HINT),
        _ if begins(&["[!"]) && line.contains(']') => (
            "a callout",
            "start it with `> [!NOTE]`, `[!TIP]`, `[!IMPORTANT]`, `[!WARNING]` or `[!CAUTION]`",
        ),
        _ if starts_with_remark_js_class(line) => (
            "a style",
            "remove the class and its brackets; for bold text, write `**word**`",
        ),
        _ if is_autocorrected_table_rule(line) => (
            "part of a table",
            "autocorrect has replaced the hyphens with dashes; write `|---|---|`",
        ),
        _ => return None,
    };
    Some(unsupported_markup_warning(
        start..start + line.len(),
        meaning,
        help,
    ))
}

/// Returns whether a line begins with a class of the slide tool remark, such as `.center[`.
fn starts_with_remark_js_class(line: &str) -> bool {
    let is_part = |sign: char| sign.is_ascii_alphanumeric() || ".-".contains(sign);
    let name = line.strip_prefix('.').and_then(|rest| rest.split_once('['));
    name.is_some_and(|(name, _)| name.starts_with(char::is_alphabetic) && name.chars().all(is_part))
}

/// Returns whether a line is the delimiter row of a table, in which autocorrection has turned `--`
/// into a dash.
fn is_autocorrected_table_rule(line: &str) -> bool {
    line.chars().all(|sign| "|-–—: ".contains(sign))
        && line.contains('|')
        && line.contains(['–', '—'])
}

/// A kind of inline markup that other tools have.
struct ForeignInlineMarkup {
    /// The ways in which it can begin.
    prefixes: &'static [&'static str],
    /// What it means in those tools.
    meaning: &'static str,
    /// A hint on what to write instead.
    help: &'static str,
}

const INLINE_MARKUP: [ForeignInlineMarkup; 5] = [
    ForeignInlineMarkup {
        prefixes: &["\\note{", "\\note[", "{.notes", "::: notes", "<aside"],
        meaning: "speaker notes",
        help: MOVE_NOTES_HINT,
    },
    // Autocorrection turns the hyphens of a comment into a dash.
    ForeignInlineMarkup {
        prefixes: &["<!--", "<!–", "<!—"],
        meaning: "a comment",
        help: MOVE_NOTES_HINT,
    },
    ForeignInlineMarkup {
        prefixes: &["{.hidden", "{.content-hidden", "{visibility="],
        meaning: "hidden content",
        help: HIDE_HINT,
    },
    ForeignInlineMarkup {
        prefixes: &["\\pause"],
        meaning: "a pause",
        help: PAUSE_HINT,
    },
    ForeignInlineMarkup {
        prefixes: &["\\begin{"],
        meaning: "LaTeX",
        help: "put a formula between `$$` and `$$`; write lists and tables in Markdown",
    },
];

/// Checks a range of running text for foreign inline markup.
pub(crate) fn detect_unsupported_inline_markup(
    text: &str,
    range: Range<usize>,
) -> impl Iterator<Item = MarkupWarning> {
    let bytes = text.as_bytes();
    // All markup begins with one of these ASCII characters, so each offset is a character boundary.
    let starts = range.filter(|offset| matches!(bytes[*offset], b'\\' | b'{' | b':' | b'<'));

    starts.filter_map(move |offset| detect_inline_markup_at(text, offset))
}

fn detect_inline_markup_at(text: &str, offset: usize) -> Option<MarkupWarning> {
    let (before, rest) = text.split_at(offset);
    if before.ends_with('\\') {
        return None;
    }

    for kind in &INLINE_MARKUP {
        for prefix in kind.prefixes {
            if rest.starts_with(prefix) {
                let range = offset..offset + prefix.len();
                return Some(unsupported_markup_warning(range, kind.meaning, kind.help));
            }
        }
    }
    None
}

/// Returns the lines such as `[1]: Lamport1978` that no link refers to. Markdown takes them for
/// link definitions, and does not show them.
pub(crate) fn find_unused_link_definitions(
    text: &str,
    definitions: &RefDefs<'_>,
) -> Vec<Range<usize>> {
    if definitions.iter().next().is_none() {
        return Vec::new();
    }

    let mut mentions: BTreeMap<String, usize> = BTreeMap::new();
    for (label, _) in text.split('[').filter_map(|rest| rest.split_once(']')) {
        *mentions.entry(label.to_lowercase()).or_default() += 1;
    }

    let mut lines: Vec<Range<usize>> = definitions
        .iter()
        // The definition itself is one mention.
        .filter(|(label, _)| mentions.get(&label.to_lowercase()) == Some(&1))
        // People write comments as `[//]: # (text)`.
        .filter(|(_, definition)| !matches!(&*definition.dest, "" | "#"))
        .map(|(_, definition)| definition.span.clone())
        .collect();
    lines.sort_by_key(|line| line.start);
    lines
}

fn starts_with_any_ignoring_case(line: &str, prefixes: &[&str]) -> bool {
    prefixes.iter().any(|prefix| {
        let start = line.as_bytes().get(..prefix.len());
        start.is_some_and(|start| start.eq_ignore_ascii_case(prefix.as_bytes()))
    })
}

fn unsupported_markup_warning(
    range: Range<usize>,
    meaning: &str,
    help: &'static str,
) -> MarkupWarning {
    MarkupWarning {
        range,
        message: format!("other tools treat this as {meaning}, but Synod shows it as plain text"),
        help,
    }
}
