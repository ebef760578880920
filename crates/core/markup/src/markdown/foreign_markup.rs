//! Reports the markup of other slide tools, and removes their speaker notes.
//!
//! Only a block that is explicitly hidden is removed. Any other sign of notes or comments, such as
//! a line `???`, could also be meant for readers. That is an error: a leak cannot be undone.

use crate::markdown::code_blocks::CodeFenceTracker;
use crate::markdown::filler::{LETTER, SPACE};
use crate::markdown::markers::{block_attributes, has_block_class};
use diagnostic::Severity;
use std::borrow::Cow;
use std::ops::Range;

/// Markup that does not do what its author expects.
pub(crate) struct ForeignMarkup {
    /// Its range in the text.
    pub range: Range<usize>,
    /// An error if it may be private.
    pub severity: Severity,
    /// Says what readers get instead.
    pub message: String,
    /// A hint on what to write instead.
    pub help: &'static str,
}

/// The classes of the blocks that Pandoc and Quarto keep from the audience.
pub(crate) const HIDDEN_CLASSES: [&str; 4] = ["notes", "speaker-notes", "hidden", "content-hidden"];

/// The classes of other blocks that may be meant for some readers only.
const DOUBTFUL_CLASSES: [&str; 8] = [
    "answer",
    "comment",
    "content-hidden",
    "content-visible",
    "hide",
    "private",
    "solution",
    "speaker",
];

/// What an error calls a line after which all text may be for the speaker.
pub const START_OF_NOTES: &str = "the start of speaker notes";

/// The hint for a text that seems to be meant for the speaker.
pub(crate) const MOVE_NOTES_HINT: &str = "if it is for the speaker, move it to the `notes` column";
const LABEL_HINT: &str = "if it is for the speaker, move it to the `notes` column; if it is for \
                          readers, put a backslash before the colon";
const COMMENT_HINT: &str = "if it is for the speaker, move it to the `notes` column; if it is for \
                            readers, put a backslash before the first character";
const HIDE_HINT: &str =
    "move notes to the `notes` column; to hide a slide, write 1 in its `hidden` column";
const PAUSE_HINT: &str = "for a pause, write `. . .` on a line of its own";

/// Replaces the hidden blocks of a text, such as `::: notes`, with spaces, so that everything else
/// keeps its offset. Warns about them, and about other blocks whose fences are ignored.
pub(crate) fn blank_hidden_blocks(text: &str) -> (Cow<'_, str>, Vec<ForeignMarkup>) {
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
            warnings.push(report_fenced_block(mark, start, hides));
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

fn report_fenced_block(fence: &str, start: usize, is_hidden: bool) -> ForeignMarkup {
    let remove =
        "remove the `:::` lines; move anything that readers must not see to the `notes` column";
    let (severity, message, help) = if is_hidden {
        let message = "this block is not shown, up to its closing `:::` or the end of the text";
        (Severity::Warning, message, MOVE_NOTES_HINT)
    } else if has_block_class(fence, &DOUBTFUL_CLASSES) {
        let message = "other tools may hide this block, but readers would see it";
        (Severity::Error, message, remove)
    } else {
        let message = "this line is ignored, and readers see the block below it as ordinary text";
        (Severity::Warning, message, remove)
    };
    ForeignMarkup {
        range: start..start + fence.len(),
        severity,
        message: message.to_string(),
        help,
    }
}

/// Checks for foreign markup that applies to a whole line, if `start` is at the beginning of one.
pub(crate) fn detect_unsupported_line_markup(text: &str, start: usize) -> Option<ForeignMarkup> {
    let before = text[..start].trim_end_matches([' ', '>', LETTER, SPACE]);
    if !before.is_empty() && !before.ends_with('\n') {
        return None;
    }

    let rest = &text[start..];
    let (line, below) = rest.split_once('\n').unwrap_or((rest, ""));
    let line = line.trim_end();
    let has_more = || !below.trim().is_empty();
    let begins = |prefixes: &[&str]| starts_with_any_ignoring_case(line, prefixes);

    let range = start..start + line.len();
    let private = match line {
        "???" if has_more() => Some((START_OF_NOTES, COMMENT_HINT)),
        "exclude: true" | "hide: true" | "disabled: true" => Some(("a hidden slide", HIDE_HINT)),
        _ if begins(&["% of "]) => None,
        _ if begins(&["% ", "%%", "^ ", "[//]:", "[comment]:"]) => {
            Some(("a comment", COMMENT_HINT))
        }
        _ => None,
    };
    if let Some((meaning, help)) = private {
        return Some(report_markup(range, Severity::Error, meaning, help));
    }

    let (meaning, help) = match line {
        "--" if has_more() => ("a pause", PAUSE_HINT),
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
    Some(report_markup(range, Severity::Warning, meaning, help))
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
    severity: Severity,
    /// What it means in those tools.
    meaning: &'static str,
    /// A hint on what to write instead.
    help: &'static str,
}

const INLINE_MARKUP: [ForeignInlineMarkup; 5] = [
    ForeignInlineMarkup {
        prefixes: &[
            "\\note{",
            "\\note[",
            "\\note<",
            "\\note {",
            "\\pnote{",
            "\\pdfpcnote{",
            "{.notes",
            "::: notes",
            "<aside",
        ],
        severity: Severity::Error,
        meaning: "speaker notes",
        help: MOVE_NOTES_HINT,
    },
    // Autocorrection turns the hyphens of a comment into a dash.
    ForeignInlineMarkup {
        prefixes: &["<!--", "<!–", "<!—"],
        severity: Severity::Error,
        meaning: "a comment",
        help: MOVE_NOTES_HINT,
    },
    ForeignInlineMarkup {
        prefixes: &["{.hidden", "{.content-hidden", "{visibility="],
        severity: Severity::Error,
        meaning: "hidden content",
        help: HIDE_HINT,
    },
    ForeignInlineMarkup {
        prefixes: &["\\pause"],
        severity: Severity::Warning,
        meaning: "a pause",
        help: PAUSE_HINT,
    },
    ForeignInlineMarkup {
        prefixes: &["\\begin{"],
        severity: Severity::Warning,
        meaning: "LaTeX",
        help: "put a formula between `$$` and `$$`; write lists and tables in Markdown",
    },
];

/// Checks a range of running text for foreign inline markup.
pub(crate) fn detect_unsupported_inline_markup(
    text: &str,
    range: Range<usize>,
) -> impl Iterator<Item = ForeignMarkup> {
    let bytes = text.as_bytes();
    // All markup begins with one of these ASCII characters, so each offset is a character boundary.
    // Letters begin a label, which needs a colon.
    let has_colon = text[range.start..].contains(':');
    let starts = range.filter(move |offset| match bytes[*offset].to_ascii_lowercase() {
        b'\\' | b'{' | b':' | b'<' | b'%' => true,
        b'i' | b'l' | b'p' | b's' | b't' => has_colon,
        _ => false,
    });

    starts.filter_map(move |offset| detect_inline_markup_at(text, offset))
}

fn detect_inline_markup_at(text: &str, offset: usize) -> Option<ForeignMarkup> {
    let (before, rest) = text.split_at(offset);
    if before.ends_with('\\') {
        return None;
    }

    if let Some(length) = measure_notes_label(before, rest) {
        return Some(report_markup(
            offset..offset + length,
            Severity::Error,
            START_OF_NOTES,
            LABEL_HINT,
        ));
    }
    // Obsidian's comments stand between two of these.
    if rest.starts_with("%%") && before.ends_with(' ') && rest[2..].contains("%%") {
        return Some(report_markup(
            offset..offset + 2,
            Severity::Error,
            "a comment",
            COMMENT_HINT,
        ));
    }

    for kind in &INLINE_MARKUP {
        for prefix in kind.prefixes {
            if rest.starts_with(prefix) {
                let range = offset..offset + prefix.len();
                return Some(report_markup(range, kind.severity, kind.meaning, kind.help));
            }
        }
    }
    None
}

/// Returns the length of a label such as `**Speaker notes:**` at the start of `rest`, if a text
/// follows it. Within a line, small letters are part of a sentence.
fn measure_notes_label(before: &str, rest: &str) -> Option<usize> {
    let owners = [
        "speaker",
        "presenter",
        "teacher",
        "instructor",
        "lecturer",
        "private",
    ];
    if !starts_with_any_ignoring_case(rest, &owners) {
        return None;
    }
    let (label, notes) = rest
        .split_once(':')
        .filter(|(label, _)| !label.contains('\n'))?;
    // It may go on with a remark, such as `(do not show)`.
    let letters = label
        .split('(')
        .next()?
        .chars()
        .filter(|sign| !"*_ -'’".contains(*sign) && !sign.is_control());
    let name = letters.collect::<String>().to_lowercase();
    let noun = owners.iter().find_map(|owner| name.strip_prefix(owner))?;

    let line = before.rsplit('\n').next().unwrap_or_default();
    let is_label = rest.starts_with(char::is_uppercase) || !line.contains(char::is_alphabetic);
    let is_notes = ["note", "notes", "snote", "snotes"].contains(&noun);
    (is_label && is_notes && notes.contains(char::is_alphanumeric)).then_some(label.len() + 1)
}

fn starts_with_any_ignoring_case(line: &str, prefixes: &[&str]) -> bool {
    prefixes.iter().any(|prefix| {
        let start = line.as_bytes().get(..prefix.len());
        start.is_some_and(|start| start.eq_ignore_ascii_case(prefix.as_bytes()))
    })
}

fn report_markup(
    range: Range<usize>,
    severity: Severity,
    meaning: &str,
    help: &'static str,
) -> ForeignMarkup {
    let result = if severity == Severity::Error {
        "readers would see it"
    } else {
        "Synod shows it as plain text"
    };
    ForeignMarkup {
        range,
        severity,
        message: format!("other tools treat this as {meaning}, but {result}"),
        help,
    }
}
