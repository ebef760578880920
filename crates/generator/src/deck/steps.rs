//! Numbers the steps in which the text of a slide appears.
//!
//! A block that is hidden at first gets `data-step`, the step at which it appears. Code whose
//! highlighted lines change gets `data-from`, the step at which it still has its first ones.

use crate::deck::markers::PAUSE;

/// The start of code whose highlighted lines change, up to the number of its stages.
pub const STAGED_CODE: &str = "pre data-stages=\"";
/// The elements that can appear at a step. Lists and columns appear with their parts.
const BLOCKS: [&str; 6] = ["blockquote", "h2", "li", "p", "pre", "table"];

/// Returns `html` with its steps and without its pauses, and the number of steps. With
/// `is_one_by_one`, each point of a list is a step, and so is a text after a list.
pub fn number_steps(html: String, is_one_by_one: bool) -> (String, usize) {
    if !is_one_by_one && !html.contains(PAUSE) && !html.contains(STAGED_CODE) {
        return (html, 0);
    }
    let html = html.replace(&format!("<p>{PAUSE}</p>\n"), &PAUSE.to_string());
    let html = html.replace(&format!("<br>\n{PAUSE}"), &PAUSE.to_string());

    let mut parts = html.split('<');
    let first = parts.next().unwrap_or_default();
    let mut output = first.replace(PAUSE, "");
    let mut steps = Steps {
        is_one_by_one,
        is_paused: first.contains(PAUSE),
        ..Steps::default()
    };
    for part in parts {
        let name_end = part.find([' ', '>']).unwrap_or(part.len());
        let attributes = steps.advance(&part[..name_end], part);
        let (name, rest) = part.split_at(name_end);
        output.extend(["<", name, &attributes, &rest.replace(PAUSE, "")]);
        steps.is_paused |= rest.contains(PAUSE);
    }
    (output, steps.last)
}

#[derive(Default)]
struct Steps {
    is_one_by_one: bool,
    /// The number of steps so far.
    last: usize,
    /// The step at which the next block appears, unless it begins a new one.
    current: usize,
    is_paused: bool,
    /// Whether the block before was a point that appeared by itself.
    follows_point: bool,
    /// The names and steps of the blocks that are open.
    open: Vec<(&'static str, usize)>,
}

impl Steps {
    /// Passes the tag with this name, with which `tag` begins. Returns the attributes that it gets.
    fn advance(&mut self, name: &str, tag: &str) -> String {
        if name
            .strip_prefix('/')
            .is_some_and(|name| BLOCKS.contains(&name))
        {
            self.open.pop();
        }
        let Some(name) = BLOCKS.into_iter().find(|block| *block == name) else {
            return String::new();
        };

        let is_in_point = self.open.iter().any(|(name, _)| *name == "li");
        let is_point = self.is_one_by_one && name == "li" && !is_in_point;
        if self.is_paused || is_point || self.follows_point && !is_in_point {
            self.last += 1;
            self.current = self.last;
        }
        self.is_paused = false;
        self.follows_point = is_point || self.follows_point && is_in_point;

        let mut attributes = String::new();
        if self.current > self.open.last().map_or(0, |(_, step)| *step) {
            attributes = format!(" data-step=\"{}\"", self.current);
        }
        self.open.push((name, self.current));

        let stages = tag
            .strip_prefix(STAGED_CODE)
            .and_then(|it| it.split('"').next());
        if let Some(n_stages) = stages.and_then(|it| it.parse::<usize>().ok()) {
            attributes += &format!(" data-from=\"{}\"", self.last);
            self.last += n_stages - 1;
        }
        attributes
    }
}
