//! A parsed sequence diagram. All its texts are plain text, with `\n` for a line break.

use std::ops::Range;

/// Participants, and what happens between them from top to bottom.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Diagram {
    pub(crate) title: String,
    /// What its author tells screen readers about it.
    pub(crate) description: String,
    pub(crate) participants: Vec<Participant>,
    pub(crate) groups: Vec<Group>,
    pub(crate) rows: Vec<Row>,
    /// The labels whose markup is shown as it is written.
    pub warnings: Vec<ParseError>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Participant {
    pub id: String,
    pub name: String,
    /// Whether it is drawn as a person.
    pub is_actor: bool,
    /// What else it is, such as `database`.
    pub stereotype: Option<String>,
    /// The rows at which its lifeline begins and ends, if it does.
    pub created_at: Option<usize>,
    pub destroyed_at: Option<usize>,
}

/// A `box` around neighbouring participants.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Group {
    pub name: String,
    pub participants: Range<usize>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Row {
    pub kind: RowKind,
    pub text: String,
    /// The participants that are active after it, once for each activation.
    pub active: Vec<usize>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum RowKind {
    Message(Message),
    Note(NotePlace),
    /// The start of a block, with its keyword. `rect` has none, and only shades its rows.
    BlockStart(Option<&'static str>),
    /// The start of another part of that block, such as `else`.
    Divider(&'static str),
    BlockEnd,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Message {
    pub from: usize,
    pub to: usize,
    pub arrow: Arrow,
    pub number: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Arrow {
    pub is_dashed: bool,
    /// The ends at the sender and at the receiver.
    pub tail: Tip,
    pub head: Tip,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tip {
    Plain,
    Filled,
    Open,
    Cross,
    UpperHalf,
    LowerHalf,
    UpperStick,
    LowerStick,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NotePlace {
    LeftOf(usize),
    RightOf(usize),
    /// Over all participants from the first to the second.
    Over(usize, usize),
}

/// The reason why a diagram, or the markup in a label, cannot be drawn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseError {
    /// The index of the line in the source.
    pub line: usize,
    /// What is wrong there.
    pub message: String,
    /// What to do about it.
    pub help: &'static str,
}

impl Diagram {
    /// Adds to what screen readers are told about it.
    pub fn add_description(&mut self, description: &str) {
        self.description.extend([description, " "]);
    }

    /// Returns the number of steps in which it appears: one for each message and note.
    pub fn n_steps(&self) -> usize {
        self.rows.iter().filter(|row| row.is_step()).count()
    }

    /// Returns a line of text for each step, with the blocks that begin and end there.
    pub fn describe_steps(&self) -> Vec<String> {
        let mut lines = vec![String::new(); self.n_steps()];
        for (row, step) in self.rows.iter().zip(self.steps_of_rows()) {
            if let Some(line) = step.checked_sub(1).map(|index| &mut lines[index]) {
                *line += &self.describe_row(row).replace('\n', " ");
            }
        }
        lines
    }

    /// Returns the step at which each row appears, from 1. A block opens with its first message.
    pub(crate) fn steps_of_rows(&self) -> Vec<usize> {
        let (mut n_shown, mut step) = (0, 0);
        let n_steps = self.n_steps();
        let steps = self.rows.iter().map(|row| {
            if row.kind != RowKind::BlockEnd {
                step = n_steps.min(n_shown + 1);
            }
            n_shown += usize::from(row.is_step());
            step
        });
        steps.collect()
    }

    /// Uses signs instead of words, because the diagram may be in any language.
    fn describe_row(&self, Row { kind, text, .. }: &Row) -> String {
        let name = |index: &usize| &self.participants[*index].name;
        match kind {
            RowKind::Message(Message {
                from,
                to,
                arrow,
                number,
            }) => {
                let sign = match (arrow.tail, arrow.head) {
                    (_, Tip::Cross) => "→ ✕",
                    (Tip::Plain, _) => "→",
                    (_, Tip::Plain) => "←",
                    _ => "↔",
                };
                let number = number
                    .as_ref()
                    .map_or(String::new(), |number| format!("({number}) "));
                format!("{number}{} {sign} {}: {text}", name(from), name(to))
            }
            RowKind::Note(NotePlace::Over(first, last)) if first != last => {
                format!("{}, {}: {text}", name(first), name(last))
            }
            RowKind::Note(
                NotePlace::LeftOf(only) | NotePlace::RightOf(only) | NotePlace::Over(only, _),
            ) => {
                format!("{}: {text}", name(only))
            }
            RowKind::BlockStart(Some(keyword)) => format!("[{keyword} {text}: "),
            RowKind::BlockStart(None) => "[".to_string(),
            RowKind::Divider(keyword) => format!("{keyword} {text}: "),
            RowKind::BlockEnd => "]".to_string(),
        }
    }
}

impl Row {
    fn is_step(&self) -> bool {
        matches!(self.kind, RowKind::Message(_) | RowKind::Note(_))
    }
}
