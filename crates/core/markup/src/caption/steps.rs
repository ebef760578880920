//! Numbers the steps in which the text of a slide appears.

use crate::caption::tree::{Kind, Marker, Node, Tree};

/// The steps that a text has besides its own pauses.
#[derive(Clone, Copy, Debug, Default)]
pub struct Reveal {
    /// Whether each point of a list is a step, and so is a text after a list.
    pub is_one_by_one: bool,
    /// Whether it is on a flash card, whose answer follows the first pause.
    pub is_card: bool,
    /// Whether all of it is hidden at first, like the answer on a flash card.
    pub begins_with_pause: bool,
}

/// Gives each block that is hidden at first its step, and returns the number of steps.
pub(crate) fn number_steps(tree: &mut Tree, reveal: Reveal) -> usize {
    let mut steps = Steps {
        is_one_by_one: reveal.is_one_by_one,
        is_paused: reveal.begins_with_pause,
        is_on_front: reveal.is_card,
        ..Steps::default()
    };
    steps.number(&mut tree.0, 0, false);
    steps.last
}

#[derive(Default)]
struct Steps {
    is_one_by_one: bool,
    /// The number of steps so far.
    last: usize,
    /// The step at which the next block appears, unless it begins a new one.
    current: usize,
    is_paused: bool,
    /// Whether this is still the front of a flash card, which appears at once.
    is_on_front: bool,
    /// Whether the block before was a point that appeared by itself.
    follows_point: bool,
}

impl Steps {
    /// Numbers the parts of a block that appears at `outer_step`.
    fn number(&mut self, nodes: &mut [Node], outer_step: usize, is_in_point: bool) {
        for node in nodes {
            self.is_paused |= node.kind == Kind::Marker(Marker::Pause);
            self.is_on_front &= !self.is_paused;
            if !can_appear(&node.kind) {
                self.number(&mut node.children, outer_step, is_in_point);
                continue;
            }

            let is_item = node.kind == Kind::Item;
            let is_point = self.is_one_by_one && is_item && !is_in_point && !self.is_on_front;
            let is_text_after_point = self.follows_point && !is_in_point;
            if self.is_paused || is_point || is_text_after_point {
                self.last += 1;
                self.current = self.last;
            }
            self.is_paused = false;
            self.follows_point = is_point || (self.follows_point && is_in_point);

            if self.current > outer_step {
                node.step = self.current;
            }

            // The stages of code and the messages of a diagram take steps of their own.
            if let Kind::Code(code) = &mut node.kind
                && code.n_stages > 1
            {
                code.first_stage_step = Some(self.last);
                self.last += code.n_stages - 1;
            }
            if let Kind::Diagram(figure) = &mut node.kind {
                figure.n_steps_before = Some(self.last);
                self.last += figure.diagram.n_steps();
            }
            self.number(&mut node.children, self.current, is_in_point || is_item);
        }
    }
}

/// Whether a node can appear at a step. Lists and columns appear with their parts.
fn can_appear(kind: &Kind) -> bool {
    use Kind::{BoxTitle, Code, Diagram, Heading, Item, Paragraph, Quote, Table};
    matches!(
        kind,
        Paragraph | Heading | Quote(_) | BoxTitle | Item | Table | Code(_) | Diagram(_)
    )
}
