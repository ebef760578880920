//! Turns the state and the rules of a role into the paragraphs of a figure, and measures them.

use diagnostic::Source;
use markup::code::highlight::escape_html;
use markup::measure::WordWidths;
use protocol::ast::{RegisterNode, RuleHead};
use protocol::lexer::tokenize;
use protocol::program::RoleId;
use scene::pseudocode::code::{Code, FIXED_SPACE, Spelling, with_spaces};
use scene::pseudocode::group::{Alternative, RuleGroup, group_rules};
use scene::pseudocode::line::{DEPTH_MAX, LineKind, RuleLine};
use scene::pseudocode::printer::Printer;

/// The sizes on a slide of 1280 by 720 pixels, as in `algorithm.css`.
const FONT_PX: i32 = 20;
const COLUMN_PX: i32 = 516;
const INDENT_PX: i32 = 20;

/// The gap between a line and its comment.
const EM_SPACE: char = '\u{2003}';

/// Lines that stay together: the state, or a rule.
#[derive(Default)]
pub(super) struct Paragraph {
    pub html: String,
    /// The number of lines that it takes on a slide.
    pub n_lines: usize,
    /// The heading that it needs at the top of a column, if it continues a group of rules.
    pub repeated_heading: Option<Box<Paragraph>>,
}

/// Returns the state of a role, and then the rules with these indices, in that order.
pub(super) fn print_role(printer: Printer<'_>, role: RoleId, rules: &[usize]) -> Vec<Paragraph> {
    let mut groups = group_rules(printer, role);
    for RuleGroup { alternatives, .. } in &mut groups {
        alternatives.retain(|alternative| rules.contains(&alternative.rule));
        // That a message is otherwise ignored goes without saying.
        while alternatives.last().is_some_and(does_nothing) {
            alternatives.pop();
        }
    }
    groups.retain(|group| !group.alternatives.is_empty());
    groups.sort_by_key(|group| {
        let first_rule = group.alternatives[0].rule;
        rules.iter().position(|rule| *rule == first_rule)
    });

    let mut paragraphs = Vec::from_iter(print_state(printer, role, &groups));
    for group in &groups {
        for (index, rule) in group.alternatives.iter().enumerate() {
            let mut paragraph = if index == 0 {
                Paragraph::with_heading(&group.heading)
            } else {
                Paragraph::continuing(&group.heading)
            };
            paragraph.add_rule(&printer.program.source, rule);
            paragraphs.push(paragraph);
        }
    }
    paragraphs
}

impl Paragraph {
    /// Returns whether it has a heading of its own.
    pub fn begins_group(&self) -> bool {
        self.repeated_heading.is_none()
    }

    fn with_heading(heading: &Code) -> Paragraph {
        let mut paragraph = Paragraph::default();
        paragraph.add_element("h3", 0, heading, "");
        paragraph
    }

    /// Begins a further paragraph below the heading of an earlier one.
    fn continuing(heading: &Code) -> Paragraph {
        Paragraph {
            repeated_heading: Some(Box::new(Paragraph::with_heading(heading))),
            ..Paragraph::default()
        }
    }

    fn add_rule(&mut self, source: &Source, rule: &Alternative<'_>) {
        if let RuleHead::Action { parameter, .. } = &rule.node.head
            && let Some((name, domain)) = parameter
        {
            let code = Code::default()
                .keyword("for any")
                .text(&format!(" {} in ", with_spaces(&name.text)))
                .source(Spelling::verbatim(source), domain.range.clone());
            self.add_line(0, &code, "");
        }

        if let Some(comment) = comment_above(source, rule.node.range.start) {
            self.add_line(0, &Code::default(), comment);
        }

        // The rows of a condition share a line, which wraps between them if it has to.
        for line in &rule.lines {
            let rows = line.rows.iter().map(|row| row.code.clone().unbroken());
            let code = rows.reduce(|joined, row| joined.join(&row));
            self.add_line(line.rows[0].depth, &code.unwrap_or_default(), "");
        }
    }

    /// Adds a line. Even at depth 0, it is indented below the heading.
    fn add_line(&mut self, depth: usize, code: &Code, comment: &str) {
        self.add_element("p", depth + 1, code, comment);
    }

    fn add_element(&mut self, tag: &str, depth: usize, code: &Code, comment: &str) {
        let depth = depth.min(DEPTH_MAX);

        // A full stop stands in for each fixed space, so that the words around it count as one.
        let text = format!("{} {comment}", code.to_plain());
        let words = WordWidths::measure(&text.replace(FIXED_SPACE, "."));
        let width_px = COLUMN_PX - INDENT_PX * (depth as i32 + 1);
        self.n_lines += words.count_regular_lines(FONT_PX, width_px);

        let attribute = match depth {
            0 => String::new(),
            _ => format!(" data-depth='{depth}'"),
        };
        let mut contents = code.to_html(None);
        if !comment.is_empty() {
            contents += &format!("{EM_SPACE}<em>{}</em>", escape_html(comment));
        }
        self.html += &format!("<{tag}{attribute}>{}</{tag}>", contents.trim_start());
    }
}

fn does_nothing(rule: &Alternative<'_>) -> bool {
    let is_statement = |line: &RuleLine<'_>| line.offset.is_some() && line.kind != LineKind::Guard;
    !rule.lines.iter().any(is_statement)
}

/// Prints the registers that these rules use, if there are any.
fn print_state(printer: Printer<'_>, role: RoleId, groups: &[RuleGroup<'_>]) -> Option<Paragraph> {
    let registers: Vec<&RegisterNode> = printer
        .role_node(role)
        .registers
        .iter()
        .filter(|register| !printer.omits_name(&register.name))
        .filter(|register| is_used(printer, &register.name.text, groups))
        .collect();
    if registers.is_empty() {
        return None;
    }

    let source = &printer.program.source;
    let heading = Code::default().keyword(printer.words.text("algorithm_state"));
    let mut paragraph = Paragraph::with_heading(&heading);
    for register in registers {
        let mut notes = Vec::new();
        if register.durable {
            notes.push(printer.words.text("algorithm_durable"));
        }
        notes.extend(comment_after(source, register.range.start));
        paragraph.add_line(0, &print_declaration(source, register), &notes.join("; "));
    }
    Some(paragraph)
}

/// Returns whether a printed line of these rules has a name in its source.
fn is_used(printer: Printer<'_>, name: &str, groups: &[RuleGroup<'_>]) -> bool {
    let source = &printer.program.source;
    groups
        .iter()
        .flat_map(|group| &group.alternatives)
        .flat_map(|alternative| &alternative.lines)
        .filter_map(|line| line.offset)
        .any(|offset| printer.mentions(offset..end_of_line(source, offset), &[name]))
}

/// Prints a register with its first value: `promised ← 0`.
fn print_declaration(source: &Source, register: &RegisterNode) -> Code {
    let mut code = Code::default().text(&with_spaces(&register.name.text));
    if let Some(role) = &register.table_role {
        code = code.text(&format!("[{}]", role.text));
    }
    code = code.text(" ←\u{a0}");

    let spelling = Spelling::verbatim(source);
    if let Some(choices) = &register.any_of {
        code.text("any of ").source(spelling, choices.range.clone())
    } else if let Some(word) = register.words.first() {
        code.text(&with_spaces(&word.text))
    } else {
        code.source(spelling, register.initial.range.clone())
    }
}

fn end_of_line(source: &Source, offset: usize) -> usize {
    match source.text[offset..].find(['\r', '\n']) {
        Some(length) => offset + length,
        None => source.text.len(),
    }
}

/// Returns the comment at the end of the line that contains `offset`.
fn comment_after(source: &Source, offset: usize) -> Option<&str> {
    let end = end_of_line(source, offset);
    let end_of_code = tokenize(source, offset..end).last()?.range.end;
    let rest = source.text[end_of_code..end].trim();
    Some(rest.strip_prefix('#')?.trim())
}

/// Returns the comment above the line that contains `offset`, unless it has several lines.
fn comment_above(source: &Source, offset: usize) -> Option<&str> {
    let mut lines_above = source.text[..offset].rsplit('\n').skip(1).map(str::trim);
    let comment = lines_above.next()?.strip_prefix("# ")?;
    let is_longer = lines_above.next().is_some_and(|line| line.starts_with('#'));
    (!is_longer).then_some(comment)
}
