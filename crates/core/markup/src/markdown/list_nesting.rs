//! Turns the indentation that people type in lists into the one that Markdown needs.
//!
//! Two spaces nest an item below a dash, but Markdown wants three below `1.` and four below `10.`.

use crate::markdown::as_typed::find_literal_sign;
use table::cells::NO_BREAK_SPACE;

/// An item is meant to be nested if it is indented by this much more than the one above.
const STEP_MIN: usize = 2;
/// The width of a tab, and of a level of pasted bullets.
const TAB_WIDTH: usize = 4;

/// Tracks, line by line, the items that the next line may belong to.
#[derive(Default)]
pub(super) struct ListNesting {
    open: Vec<OpenItem>,
    is_after_text: bool,
    /// The spaces that all lines of the current block of code get.
    code_shift: Option<usize>,
}

struct OpenItem {
    /// The typed columns of its marker and of its text.
    marker: usize,
    text: usize,
    /// The spaces that it gets, and with it all that it contains.
    shift: usize,
    /// The depth of the first pasted bullet in it.
    bullet_depth: Option<usize>,
}

impl ListNesting {
    /// Advances past a line of Markdown, and returns how many spaces to insert before it.
    pub fn indent_line(&mut self, line: &str, is_code: bool) -> usize {
        let column = measure_indentation(line);
        let is_blank = line.trim().is_empty();
        let is_after_text = std::mem::replace(&mut self.is_after_text, !is_blank && !is_code);
        if is_code {
            let shift = (self.code_shift).unwrap_or_else(|| self.close_items_right_of(column));
            self.code_shift = Some(shift);
            return shift;
        }
        self.code_shift = None;

        // In the middle of a paragraph, only a bullet or the number 1 begins a list.
        let is_in_paragraph = is_after_text && self.open.is_empty();
        match parse_marker(line).filter(|(_, can_begin)| *can_begin || !is_in_paragraph) {
            Some((width, can_begin)) => self.open_item(column, width, can_begin),
            // A paragraph goes on however its lines are indented.
            None if is_blank || is_after_text => 0,
            None => self.close_items_right_of(column),
        }
    }

    /// Advances past a line with the bullet of another program, which loses its own indentation.
    /// Returns how many spaces to insert before it.
    pub fn indent_pasted_bullet(&mut self, line: &str, depth: usize) -> usize {
        (self.is_after_text, self.code_shift) = (false, None);
        let column = measure_indentation(line);
        self.open.retain(|item| item.marker + STEP_MIN <= column);
        let Some(parent) = self.open.last_mut() else {
            return TAB_WIDTH * depth;
        };
        let first = *parent.bullet_depth.get_or_insert(depth);
        parent.text + parent.shift + TAB_WIDTH * depth.saturating_sub(first)
    }

    fn open_item(&mut self, marker: usize, width: usize, can_begin: bool) -> usize {
        let n_open = self.open.len();
        self.open.retain(|item| item.marker + STEP_MIN <= marker);
        // Cells are trimmed, so the second item of an indented list only seems to be nested.
        if !can_begin && self.open.len() == n_open {
            self.close_items_right_of(marker);
        }

        let shift = (self.open.last()).map_or(0, |parent| {
            parent.shift + parent.text.saturating_sub(marker)
        });
        self.open.push(OpenItem {
            marker,
            text: marker + width,
            shift,
            bullet_depth: None,
        });
        shift
    }

    /// Ends the items that a block in this column is not part of, and returns the block's shift.
    fn close_items_right_of(&mut self, column: usize) -> usize {
        self.open.retain(|item| item.text <= column);
        self.open.last().map_or(0, |item| item.shift)
    }
}

fn measure_indentation(line: &str) -> usize {
    line.chars()
        .take_while(|sign| [' ', '\t', NO_BREAK_SPACE].contains(sign))
        .fold(0, |column, sign| match sign {
            '\t' => (column + 1).next_multiple_of(TAB_WIDTH),
            _ => column + 1,
        })
}

/// If a line is an item, returns the width of its marker with the spaces after it, and whether that
/// marker can begin a list.
fn parse_marker(line: &str) -> Option<(usize, bool)> {
    let item = line.trim_start();
    let (marker, rest) = item.split_once([' ', '\t'])?;
    if find_literal_sign(item) == Some(0) {
        return None;
    }
    let can_begin = ["-", "*", "+"].contains(&marker)
        || marker.strip_suffix(['.', ')'])?.parse::<u32>().ok()? == 1;
    let n_spaces = match 1 + rest.len() - rest.trim_start_matches(' ').len() {
        _ if item[marker.len()..].starts_with('\t') => TAB_WIDTH - marker.len() % TAB_WIDTH,
        n_spaces @ ..=TAB_WIDTH => n_spaces,
        // The others indent a block of code.
        _ => 1,
    };
    Some((marker.len() + n_spaces, can_begin))
}
