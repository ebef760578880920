//! Tells which lines of a Markdown text are code, and so must stay as they are.

/// In CommonMark, a fence has at least this many characters.
const FENCE_LENGTH_MIN: usize = 3;

/// Tracks, line by line, whether a text is inside a fenced code block.
#[derive(Default)]
pub(crate) struct CodeFenceTracker {
    open: Option<OpenCodeFence>,
}

/// The fence at the start of a code block.
struct OpenCodeFence {
    sign: char,
    length: usize,
}

impl CodeFenceTracker {
    /// Advances past `line`, and returns whether it is code or a fence.
    pub fn scan_line_is_code(&mut self, line: &str) -> bool {
        let line = line.trim_start();
        let Some(sign @ ('`' | '~')) = line.chars().next() else {
            return self.open.is_some();
        };
        let rest = line.trim_start_matches(sign);
        let length = line.len() - rest.len();

        // A block is closed only by a fence of the same kind that is at least as long.
        if let Some(open) = &self.open {
            if sign == open.sign && length >= open.length && rest.trim().is_empty() {
                self.open = None;
            }
            return true;
        }

        // A line like ```` ```a``` ```` is inline code.
        let is_fence = length >= FENCE_LENGTH_MIN && !rest.contains(sign);
        if is_fence {
            self.open = Some(OpenCodeFence { sign, length });
        }
        is_fence
    }
}

/// Tracks, line by line, whether a text is inside code that is indented by four spaces.
#[derive(Default)]
pub(crate) struct IndentedCodeTracker {
    /// Whether an indented line would continue a paragraph.
    is_in_paragraph: bool,
    /// Whether it would belong to an item of a list.
    is_in_list: bool,
}

impl IndentedCodeTracker {
    /// Advances past `line`, and returns whether it is code.
    pub fn scan_line_is_code(&mut self, line: &str) -> bool {
        let first_word = line.split_whitespace().next();
        let is_code = line.starts_with("    ") && !self.is_in_paragraph && !self.is_in_list;
        self.is_in_paragraph = first_word.is_some() && !is_code;

        // Only a line without indentation begins or ends a list.
        if !line.starts_with("  ")
            && let Some(word) = first_word
        {
            let sign = word.trim_start_matches(|letter: char| letter.is_ascii_digit());
            self.is_in_list = matches!(sign, "-" | "*" | "+" | "." | ")") && word != ".";
        }
        is_code
    }
}
