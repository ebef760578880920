//! Turns the statements of a sequence diagram into participants and rows.

use crate::diagram::{
    Diagram, Group, Message, NotePlace, ParseError, Participant, Row, RowKind, Tip,
};
use crate::statements::{
    BLOCK_KEYWORDS, MessageParts, Statement, find_setting, split_keyword, split_message,
    split_statements, strip_comment, strip_comment_after_name,
};
use crate::text::{decode_label, find_markup};

const BYTES_MAX: usize = 32_000;
const PARTICIPANTS_MAX: usize = 20;
const ROWS_MAX: usize = 200;
/// The limit for blocks inside each other, and for the activations of one participant.
const DEPTH_MAX: usize = 8;
const STATEMENT_CHARS_MAX: usize = 1_000;

/// The keyword of each block with a frame, and that which divides it into parts.
const BLOCKS: [(&str, Option<&str>); 6] = [
    ("alt", Some("else")),
    ("break", None),
    ("critical", Some("option")),
    ("loop", None),
    ("opt", None),
    ("par", Some("and")),
];

/// Parses a sequence diagram.
///
/// # Errors
///
/// One for each line that cannot be drawn, up to the first that exceeds a limit.
pub fn parse(source: &str) -> Result<Diagram, Vec<ParseError>> {
    let mut parser = Parser::default();
    if source.len() > BYTES_MAX {
        return Err(vec![parser.limit_error(BYTES_MAX, "bytes")]);
    }

    let mut statements = split_statements(source);
    let header = take_header(&mut statements);
    parser.line = header.as_ref().map_or(0, |header| header.line);
    let kind = header.map_or(String::new(), |header| header.text.to_lowercase());
    if strip_comment(&kind) != "sequencediagram" {
        let help = if is_sequence_diagram(source) {
            "begin the diagram with a line that has only the word `sequenceDiagram`"
        } else if kind.starts_with("flowchart") || kind.starts_with("graph") {
            "draw it as a still picture: write `system` in the slide's `scene` cell, \
             and this in scenes.toml:\n\
             [scene.system]\n\
             cast = { a = 1, b = 1 }\n\
             channels = [\"a > b\"]\n\
             Or export it as SVG, and write `![what it shows](diagram.svg)`"
        } else {
            "export it as SVG, save it next to the table, \
             and write `![what it shows](diagram.svg)`"
        };
        return Err(vec![
            parser.error("only a `sequenceDiagram` can be drawn", help),
        ]);
    }

    let mut errors = Vec::new();
    for statement in statements {
        parser.line = statement.line;
        errors.extend(parser.parse_statement(&statement.text).err());
        if let Some(error) = parser.find_exceeded_limit() {
            errors.push(error);
            return Err(errors);
        }
    }
    for block in std::mem::take(&mut parser.open_blocks) {
        parser.line = block.line;
        errors.push(parser.error(
            "this block has no `end`",
            "add a line `end` below its last one",
        ));
    }
    if parser.diagram.participants.is_empty() && errors.is_empty() {
        errors.push(parser.error("this diagram is empty", MESSAGE_HELP));
    }
    if errors.is_empty() {
        Ok(parser.diagram)
    } else {
        Err(errors)
    }
}

/// Whether a source is meant as a sequence diagram, even if its header is mistyped or missing.
pub fn is_sequence_diagram(source: &str) -> bool {
    let start = &source[..source.floor_char_boundary(BYTES_MAX)];
    take_header(&mut split_statements(start)).is_some_and(|header| {
        let (keyword, _) = split_keyword(&header.text);
        keyword.starts_with("seq")
            || ["participant", "actor"].contains(&keyword.as_str())
            || header.text.contains("->>")
    })
}

/// Takes out the statement that should name the kind of diagram. Settings may come before it.
fn take_header(statements: &mut Vec<Statement>) -> Option<Statement> {
    let index = statements.iter().position(|statement| {
        !statement.text.starts_with("title ") && statement.text != "autonumber"
    })?;
    Some(statements.remove(index))
}

const MESSAGE_HELP: &str = "write a message as `A->>B: text`, and a note as `Note over A: text`";

#[derive(Default)]
struct Parser {
    diagram: Diagram,
    /// The index of the current line.
    line: usize,
    open_blocks: Vec<OpenBlock>,
    /// The participants that are active, once for each activation.
    active: Vec<usize>,
    numbering: Numbering,
    /// The participants that the next message creates, and those that it destroys.
    created: Vec<usize>,
    destroyed: Vec<usize>,
}

struct OpenBlock {
    line: usize,
    divider: Option<&'static str>,
    /// The participants so far, if it is a `box`.
    group: Option<Group>,
}

/// The state of `autonumber`, in hundredths. Messages also count while it is off.
struct Numbering {
    is_on: bool,
    next: u32,
    step: u32,
}

impl Default for Numbering {
    fn default() -> Numbering {
        Numbering {
            is_on: false,
            next: 100,
            step: 100,
        }
    }
}

type ParseResult<T = ()> = Result<T, ParseError>;

impl Parser {
    fn parse_statement(&mut self, statement: &str) -> ParseResult {
        if statement.chars().count() > STATEMENT_CHARS_MAX {
            return Err(self.limit_error(STATEMENT_CHARS_MAX, "characters in a line"));
        }
        if let Some((message, help)) = find_markup(statement) {
            self.diagram.warnings.push(self.error(message, help));
        }

        let mut message = split_message(statement);
        if let Some(message) = message.take_if(|message| self.is_message(message)) {
            return self.add_message(&message);
        }

        let (keyword, rest) = split_keyword(statement);
        match keyword.as_str() {
            "participant" | "actor" => self.declare_participant(statement).map(drop),
            "create" => self
                .declare_participant(rest)
                .map(|index| self.created.push(index)),
            "destroy" => self
                .participant(rest)
                .map(|index| self.destroyed.push(index)),
            "activate" => self.participant(rest).map(|index| self.activate(index)),
            "deactivate" => self.participant(rest).map(|index| self.deactivate(index)),
            "note" => self.add_note(rest),
            "autonumber" => self.set_numbering(strip_comment(rest)),
            "end" if strip_comment(rest).is_empty() => self.end_block(),
            divider @ ("else" | "and" | "option") => self.divide_block(divider, rest),
            other if self.start_block(other, rest) || self.set_property(other, rest) => Ok(()),
            _ => match message {
                Some(message) => self.add_message(&message),
                None => Err(self.error(
                    "this line is not a statement of a sequence diagram",
                    MESSAGE_HELP,
                )),
            },
        }
    }

    /// Whether a statement with an arrow is a message, even if it begins with a keyword. A
    /// participant may be called `Link Service`, but `loop A->B: twice` begins a block.
    fn is_message(&self, message: &MessageParts<'_>) -> bool {
        let MessageParts {
            sender,
            arrow,
            receiver,
            text,
        } = message;
        if !sender.contains(' ') || self.find_participant(sender).is_some() {
            return true;
        }

        // The arrow `-x` may be part of a name, as in `Note over web-xml: text`.
        let is_surely_arrow = arrow.head != Tip::Cross || self.find_participant(receiver).is_some();
        let divider = self.open_blocks.last().and_then(|block| block.divider);
        match split_keyword(sender).0.as_str() {
            "link" | "links" | "properties" | "details" => {
                is_surely_arrow || !text.contains(['@', '{'])
            }
            "title" => is_surely_arrow && sender.starts_with("Title"),
            "acctitle" | "accdescr" => false,
            keyword if BLOCK_KEYWORDS.contains(&keyword) || divider == Some(keyword) => false,
            _ => is_surely_arrow && !sender.to_lowercase().contains(" as "),
        }
    }

    /// Handles a statement that adds no row. Returns whether it is one.
    fn set_property(&mut self, keyword: &str, rest: &str) -> bool {
        let text = decode_label(rest.trim_start_matches(':'));
        match keyword {
            "title" => self.diagram.title = text,
            "acctitle" | "accdescr" => self.diagram.add_description(text.trim_matches(['{', '}'])),
            // These fill a menu, which Mermaid only shows on request.
            "link" | "links" | "properties" | "details" => return rest.contains(':'),
            _ => return false,
        }
        true
    }

    fn find_participant(&self, id: &str) -> Option<usize> {
        self.diagram
            .participants
            .iter()
            .position(|participant| participant.id == id)
    }

    /// Returns the index of a participant, which is added when it is first mentioned.
    fn participant(&mut self, id: &str) -> ParseResult<usize> {
        let id = strip_comment_after_name(id);
        if id.is_empty() || id.contains(['<', '>', ',']) || id.starts_with('-') || id.ends_with('-')
        {
            return Err(self.error(
                "a participant's name is missing here, or has a sign of an arrow",
                MESSAGE_HELP,
            ));
        }
        Ok(self.find_participant(id).unwrap_or_else(|| {
            self.diagram.participants.push(Participant {
                id: id.to_string(),
                name: decode_label(id),
                ..Participant::default()
            });
            self.diagram.participants.len() - 1
        }))
    }

    /// Parses `actor A as Alice`, or `participant D@{ "type": "database" }`.
    fn declare_participant(&mut self, statement: &str) -> ParseResult<usize> {
        let (keyword, rest) = statement
            .split_once(char::is_whitespace)
            .unwrap_or_default();
        let (id, after_id) = rest.split_once("@{").unwrap_or((rest, ""));
        let (settings, after_settings) = after_id.split_once('}').unwrap_or_default();
        let names = format!("{id}{after_settings}").replace('\t', " ");
        let (id, alias) = match names.to_ascii_lowercase().find(" as ") {
            Some(offset) => (&names[..offset], Some(&names[offset + " as ".len()..])),
            None => (names.as_str(), find_setting(settings, "alias")),
        };

        let index = self.participant(id)?;
        let participant = &mut self.diagram.participants[index];
        participant.is_actor = keyword.eq_ignore_ascii_case("actor");
        participant.stereotype = find_setting(settings, "type").map(String::from);
        if let Some(alias) = alias {
            participant.name = decode_label(alias);
        }
        Ok(index)
    }

    fn add_row(&mut self, kind: RowKind, text: &str) {
        self.diagram.rows.push(Row {
            kind,
            text: decode_label(text),
            active: self.active.clone(),
        });
    }

    fn add_message(&mut self, parts: &MessageParts<'_>) -> ParseResult {
        let from = self.participant(parts.sender)?;
        let to = self.participant(
            parts
                .receiver
                .strip_prefix(['+', '-'])
                .unwrap_or(parts.receiver),
        )?;

        let row = Some(self.diagram.rows.len());
        for index in self.created.drain(..) {
            self.diagram.participants[index].created_at = row;
        }
        for index in self.destroyed.drain(..) {
            self.diagram.participants[index].destroyed_at = row;
        }

        let Numbering { is_on, next, step } = &mut self.numbering;
        let number = is_on.then(|| (f64::from(*next) / 100.0).to_string());
        *next = next.saturating_add(*step);
        self.add_row(
            RowKind::Message(Message {
                from,
                to,
                arrow: parts.arrow,
                number,
            }),
            parts.text,
        );

        match parts.receiver.chars().next() {
            Some('+') => self.activate(to),
            Some('-') => self.deactivate(from),
            _ => {}
        }
        Ok(())
    }

    fn activate(&mut self, participant: usize) {
        self.active.push(participant);
        self.update_last_row();
    }

    fn deactivate(&mut self, participant: usize) {
        if let Some(last) = self
            .active
            .iter()
            .rposition(|active| *active == participant)
        {
            self.active.remove(last);
        }
        self.update_last_row();
    }

    /// An activation begins and ends at the arrow before its statement.
    fn update_last_row(&mut self) {
        if let Some(row) = self.diagram.rows.last_mut() {
            row.active.clone_from(&self.active);
        }
    }

    fn add_note(&mut self, rest: &str) -> ParseResult {
        let (place, text) = rest.split_once(':').unwrap_or_default();
        let lower = place.to_ascii_lowercase();
        let after = |words: &str| lower.starts_with(words).then(|| &place[words.len()..]);

        let place = if let Some(id) = after("left of ") {
            NotePlace::LeftOf(self.participant(id)?)
        } else if let Some(id) = after("right of ") {
            NotePlace::RightOf(self.participant(id)?)
        } else if let Some(ids) = after("over ") {
            let (first, second) = ids.split_once(',').unwrap_or((ids, ids));
            let (first, second) = (self.participant(first)?, self.participant(second)?);
            NotePlace::Over(first.min(second), first.max(second))
        } else {
            let help =
                "write `Note left of A: text`, `Note right of A: text` or `Note over A,B: text`";
            return Err(self.error("this note has no place or no text", help));
        };
        self.add_row(RowKind::Note(place), text);
        Ok(())
    }

    fn set_numbering(&mut self, rest: &str) -> ParseResult {
        self.numbering.is_on = rest != "off";
        let help = "write `autonumber`, perhaps with a start and a step, or `autonumber off`";
        let invalid = self.error("this is not a valid numbering", help);

        let Numbering { next, step, .. } = &mut self.numbering;
        if rest.is_empty() || rest == "off" {
            return Ok(());
        }
        *step = Numbering::default().step;
        let words = rest.split_whitespace();
        for (word, hundredths) in words.zip([next, step]) {
            let number: f64 = word.parse().map_err(|_| invalid.clone())?;
            *hundredths = (number * 100.0).round() as u32;
        }
        Ok(())
    }

    /// Returns whether the keyword begins a block.
    fn start_block(&mut self, keyword: &str, label: &str) -> bool {
        let mut block = OpenBlock {
            line: self.line,
            divider: None,
            group: None,
        };
        let framed = BLOCKS
            .iter()
            .find(|(known, _)| *known == keyword.trim_end_matches("_over"));
        match (keyword, framed) {
            (_, Some((keyword, divider))) => {
                block.divider = *divider;
                self.add_row(RowKind::BlockStart(Some(keyword)), label);
            }
            ("rect", _) => self.add_row(RowKind::BlockStart(None), ""),
            ("box", _) => {
                let first = self.diagram.participants.len();
                block.group = Some(Group {
                    name: decode_label(skip_colour(label)),
                    participants: first..first,
                });
            }
            _ => return false,
        }
        self.open_blocks.push(block);
        true
    }

    fn divide_block(&mut self, keyword: &str, label: &str) -> ParseResult {
        let expected = self.open_blocks.last().and_then(|block| block.divider);
        let Some(divider) = expected.filter(|divider| *divider == keyword) else {
            let help =
                "`else` belongs inside `alt`, `and` inside `par`, and `option` inside `critical`";
            return Err(self.error(format!("this `{keyword}` has no block to divide"), help));
        };
        self.add_row(RowKind::Divider(divider), label);
        Ok(())
    }

    fn end_block(&mut self) -> ParseResult {
        let block = self
            .open_blocks
            .pop()
            .ok_or_else(|| self.error("this `end` has no block", "remove it"))?;
        let Some(mut group) = block.group else {
            self.add_row(RowKind::BlockEnd, "");
            return Ok(());
        };
        group.participants.end = self.diagram.participants.len();
        if group.participants.is_empty() {
            return Err(self.error(
                "this `box` has no participant of its own",
                "declare them inside it, before any message",
            ));
        }
        self.diagram.groups.push(group);
        Ok(())
    }

    fn find_exceeded_limit(&self) -> Option<ParseError> {
        let newest = self.active.last();
        let n_activations = self
            .active
            .iter()
            .filter(|active| Some(*active) == newest)
            .count();
        let limits = [
            (
                self.diagram.participants.len(),
                PARTICIPANTS_MAX,
                "participants",
            ),
            (self.diagram.rows.len(), ROWS_MAX, "rows"),
            (
                self.open_blocks.len(),
                DEPTH_MAX,
                "blocks inside each other",
            ),
            (
                n_activations,
                DEPTH_MAX,
                "activations of one participant at once",
            ),
        ];
        let (_, limit, things) = limits.into_iter().find(|(count, limit, _)| count > limit)?;
        Some(self.limit_error(limit, things))
    }

    fn limit_error(&self, limit: usize, things: &str) -> ParseError {
        self.error(
            format!("this diagram has more than {limit} {things}"),
            "shorten it, or split it across slides",
        )
    }

    fn error(&self, message: impl Into<String>, help: &'static str) -> ParseError {
        ParseError {
            line: self.line,
            message: message.into(),
            help,
        }
    }
}

/// Returns the name of a box without the colour before it. The theme chooses all colours.
fn skip_colour(label: &str) -> &str {
    let (word, rest) = label.split_once(' ').unwrap_or((label, ""));
    if word.starts_with("rgb") || word.starts_with("hsl") {
        return label.split_once(')').map_or(label, |(_, name)| name);
    }
    let is_colour = word.eq_ignore_ascii_case("transparent")
        || word.starts_with('#')
        || cssparser::color::parse_named_color(word).is_ok();
    if is_colour { rest } else { label }
}
