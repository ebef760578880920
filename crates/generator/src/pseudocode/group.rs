//! Turns the rules of a role into groups of lines. The rules for one message are one group, in
//! which each is an alternative to those before it. Sentences, texts for the picture, labels and
//! `queued` are left out.

use crate::protocol::ast::{
    ExprKind, ExprNode, Ident, Label, Operator, RoleNode, RuleHead, RuleNode, StatementKind,
    StatementNode, Target,
};
use crate::protocol::lexer::{Token, tokenize};
use crate::protocol::program::{Program, RoleId};
use crate::pseudocode::code::{Code, Spelling, with_spaces};
use crate::scene::play::Play;
use crate::words::Words;
use std::ops::Range;

/// An action, or all rules for one message or for a restart.
pub struct RuleGroup<'p> {
    /// Its first line: `on accept(serial, request) from proposer`.
    pub heading: Code,
    /// The names of the values that it gets.
    pub parameters: Vec<&'p str>,
    pub alternatives: Vec<Alternative<'p>>,
}

/// A rule.
pub struct Alternative<'p> {
    /// Its index among the rules of its role.
    pub rule: usize,
    pub node: &'p RuleNode,
    pub lines: Vec<RuleLine<'p>>,
}

/// A guard or a statement, or a line that only stands between them.
pub struct RuleLine<'p> {
    pub kind: LineKind,
    /// The offset in the source of its guard or statement.
    pub offset: Option<usize>,
    /// Its own label comes first, and then those of the lines that it is below.
    pub labels: Vec<&'p str>,
    /// Whether the first of them is its own.
    pub has_own_label: bool,
    /// Whether it changes a register that pictures do not show.
    pub is_internal: bool,
    /// A condition has a row for each operand of `and` and `or`. Other lines have one.
    pub rows: Vec<RuleRow>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum LineKind {
    Guard,
    /// An `else`, or an `otherwise` without a guard.
    Else,
    /// The only line of a rule that does nothing.
    Idle,
    Assignment,
    Send,
    Other,
}

pub struct RuleRow {
    pub code: Code,
    pub depth: usize,
    /// If it is a comparison, the names of both sides. A constant has none.
    pub operands: Option<[String; 2]>,
    /// Its source, if it is an operand of a top-level `and`, but not the first.
    pub further_condition: Option<Range<usize>>,
}

/// The protocol to print, and what to leave out.
#[derive(Clone, Copy)]
pub struct Printer<'p> {
    pub program: &'p Program,
    pub words: &'p Words,
    /// The labels of lines that are left out.
    pub absent_labels: &'p [&'p str],
    /// The registers, limits and messages that are left out, with the lines about them.
    pub absent_names: &'p [&'p str],
}

impl<'p> Printer<'p> {
    /// Returns the groups of a role, in the order of their first rules.
    pub fn groups(self, role: RoleId) -> Vec<RuleGroup<'p>> {
        let node = &self.program.ast.roles[usize::from(role.0)];
        let rules = node.rules.iter().enumerate();
        let mut members: Vec<Vec<(usize, &RuleNode)>> = Vec::new();
        for (index, rule) in rules.filter(|(_, it)| !self.is_absent(it.label.as_ref())) {
            match (members.iter_mut()).find(|it| are_alternatives(&it[0].1.head, &rule.head)) {
                Some(group) => group.push((index, rule)),
                None => members.push(vec![(index, rule)]),
            }
        }
        let groups = members.iter().map(|rules| self.group(role, node, rules));
        groups.collect()
    }

    fn group(
        self,
        id: RoleId,
        role: &'p RoleNode,
        rules: &[(usize, &'p RuleNode)],
    ) -> RuleGroup<'p> {
        let first = &rules[0].1.head;
        let parameters = parameters_of(first);
        let sender = rules.iter().find_map(|(_, it)| sender_of(&it.head));

        let alternatives = rules.iter().enumerate().map(|(nth, (index, node))| {
            let own = parameters_of(&node.head)
                .into_iter()
                .zip(parameters.clone());
            let renamed = self.choose_renamings(node, own.chain(sender_of(&node.head).zip(sender)));
            let own_sender = sender_of(&node.head).map(|own| {
                let pair = renamed.iter().find(|(old, _)| *old == own);
                pair.map_or(own, |(_, new)| new)
            });
            let writer = RuleWriter {
                printer: self,
                role: (id, role),
                spelling: Spelling {
                    source: &self.program.source,
                    renamed: &renamed,
                    sender: own_sender,
                },
            };
            Alternative {
                rule: *index,
                node,
                lines: writer.rule(node, nth > 0),
            }
        });
        RuleGroup {
            heading: self.heading(first, sender),
            alternatives: alternatives.collect(),
            parameters,
        }
    }

    /// A group has one heading, so its rules use the names of the first. A rule keeps its own if
    /// one of those means something else in it.
    fn choose_renamings(
        self,
        rule: &RuleNode,
        pairs: impl Iterator<Item = (&'p str, &'p str)>,
    ) -> Vec<(&'p str, &'p str)> {
        let pairs: Vec<_> = pairs.filter(|(old, new)| old != new).collect();
        let is_taken = |name: &&str| {
            let mut lines = source_lines_of(rule).into_iter();
            pairs.iter().all(|(old, _)| old != name) && lines.any(|it| self.mentions(it, &[name]))
        };
        if pairs.iter().any(|(_, new)| is_taken(new)) {
            return Vec::new();
        }
        pairs
    }

    fn heading(self, head: &RuleHead, sender: Option<&str>) -> Code {
        let parameters: Vec<String> = parameters_of(head).into_iter().map(with_spaces).collect();
        let call = |name: &Ident| match parameters.as_slice() {
            [] => format!(" {}", with_spaces(&name.text)),
            all => format!(" {}({})", with_spaces(&name.text), all.join(", ")),
        };
        let on = Code::default().keyword("on");
        match head {
            RuleHead::Message { name, .. } => match sender {
                Some(sender) => (on.text(&call(name)).text(" from ")).text(&with_spaces(sender)),
                None => on.text(&call(name)),
            },
            RuleHead::Action { name, after, .. } => {
                let action = Code::default().keyword("action").text(&call(name));
                match after {
                    Some(_) => action.text(", ").text(self.words.text("rule_timed")),
                    None => action,
                }
            }
            RuleHead::Crash(who) => on.text(" crash of ").text(&with_spaces(&who.text)),
            RuleHead::Restart => on.text(" restart"),
        }
    }

    fn is_absent(self, label: Option<&Label>) -> bool {
        label.is_some_and(|it| self.absent_labels.contains(&it.name.text.as_str()))
    }

    /// Whether the source at `range` has one of these names.
    pub fn mentions(self, range: Range<usize>, names: &[&str]) -> bool {
        !names.is_empty()
            && (tokenize(&self.program.source, range).iter())
                .any(|it| matches!(&it.token, Token::Name(name) if names.contains(&name.as_str())))
    }

    /// Removes the operands of `and` that are about absent names. Nothing may be left.
    fn without_absent_names(self, condition: &ExprNode) -> Option<ExprNode> {
        let ExprKind::Binary(Operator::And, left, right) = &condition.kind else {
            let is_absent = self.mentions(condition.range.clone(), self.absent_names);
            return (!is_absent).then(|| condition.clone());
        };
        match [left, right].map(|it| self.without_absent_names(it)) {
            [Some(left), Some(right)] => Some(ExprNode {
                kind: ExprKind::Binary(Operator::And, left.into(), right.into()),
                range: condition.range.clone(),
            }),
            [left, right] => left.or(right),
        }
    }
}

/// Writes the lines of one rule.
struct RuleWriter<'p, 's> {
    printer: Printer<'p>,
    role: (RoleId, &'p RoleNode),
    spelling: Spelling<'s>,
}

/// Where a line stands: how far it is indented, and below which labels.
#[derive(Clone)]
struct Position<'p> {
    depth: usize,
    labels: Vec<&'p str>,
}

impl<'p> Position<'p> {
    /// Creates a line without rows here.
    fn line(
        &self,
        kind: LineKind,
        offset: Option<usize>,
        label: Option<&'p Label>,
    ) -> RuleLine<'p> {
        let own = label.map(|it| it.name.text.as_str());
        RuleLine {
            kind,
            offset,
            labels: own.into_iter().chain(self.labels.clone()).collect(),
            has_own_label: own.is_some(),
            is_internal: false,
            rows: Vec::new(),
        }
    }

    fn plain_line(&self, kind: LineKind, code: Code) -> RuleLine<'p> {
        RuleLine {
            rows: vec![self.row(code)],
            ..self.line(kind, None, None)
        }
    }

    fn row(&self, code: Code) -> RuleRow {
        RuleRow {
            code,
            depth: self.depth,
            operands: None,
            further_condition: None,
        }
    }
}

impl<'p> RuleWriter<'p, '_> {
    fn rule(&self, rule: &'p RuleNode, is_alternative: bool) -> Vec<RuleLine<'p>> {
        let words = self.printer.words;
        let mut position = Position {
            depth: 0,
            labels: Vec::from_iter(rule.label.iter().map(|it| it.name.text.as_str())),
        };

        let guards = rule.guards.iter();
        let guards = guards.filter(|it| !self.printer.is_absent(it.label.as_ref()));
        let guards: Vec<_> = guards
            .filter_map(|it| Some((it, self.printer.without_absent_names(&it.condition)?)))
            .collect();
        // Several guards read as one condition.
        let outer = (guards.len() > 1).then_some(Operator::And);

        let mut lines: Vec<RuleLine<'p>> = Vec::new();
        for (guard, condition) in guards {
            let keyword = match (lines.is_empty(), is_alternative) {
                (true, true) => "otherwise, when",
                (true, false) => "when",
                (false, _) => "and",
            };
            let offset = Some(guard.range.start);
            lines.push(RuleLine {
                rows: self.clauses(&condition, begin_row(keyword, 0), outer, 0),
                ..position.line(LineKind::Guard, offset, guard.label.as_ref())
            });
        }
        if is_alternative && lines.is_empty() {
            lines.push(position.plain_line(LineKind::Else, Code::default().keyword("otherwise")));
        }

        position.depth = usize::from(!lines.is_empty());
        let mut body = self.block(&rule.body, &position);
        if body.is_empty() {
            let is_message = matches!(rule.head, RuleHead::Message { .. });
            let text = words.text(if is_message {
                "rule_ignore"
            } else {
                "rule_idle"
            });
            body.push(position.plain_line(LineKind::Idle, Code::default().text(text)));
        }
        lines.append(&mut body);
        // The switch for a whole rule is on its first line.
        lines[0].has_own_label |= rule.label.is_some();
        lines
    }

    fn block(&self, statements: &'p [StatementNode], position: &Position<'p>) -> Vec<RuleLine<'p>> {
        let present = (statements.iter()).filter(|it| !self.printer.is_absent(it.label.as_ref()));
        (present.flat_map(|it| self.statement(it, position, "if"))).collect()
    }

    /// Returns the lines of a statement. If it is an `if`, it begins with `if_keyword`.
    fn statement(
        &self,
        statement: &'p StatementNode,
        position: &Position<'p>,
        if_keyword: &str,
    ) -> Vec<RuleLine<'p>> {
        let offset = Some(statement.range.start);
        let mut line = position.line(LineKind::Other, offset, statement.label.as_ref());
        let inside = Position {
            depth: position.depth + 1,
            labels: line.labels.clone(),
        };
        let mut below = Vec::new();

        let code = match &statement.kind {
            StatementKind::Say(_) => return Vec::new(),
            StatementKind::Send(name, ..) if self.is_absent(name) => return Vec::new(),
            kind if target_of(kind).is_some_and(|it| self.is_absent(&it.register)) => {
                return Vec::new();
            }
            StatementKind::If(condition, then, otherwise) => {
                let Some(condition) = self.printer.without_absent_names(condition) else {
                    return self.block(then, position);
                };
                let start = begin_row(if_keyword, position.depth);
                line.rows = self.clauses(&condition, start, None, position.depth);
                let branches = self.branches(then, otherwise, &inside);
                let first = (!branches.is_empty()).then_some(line);
                return first.into_iter().chain(branches).collect();
            }
            StatementKind::For(.., block) => {
                below = self.block(block, &inside);
                if below.is_empty() {
                    return below;
                }
                self.with_keyword(statement.range.clone())
            }
            StatementKind::Set(target, value) => {
                line.kind = LineKind::Assignment;
                self.assignment(target, value)
            }
            StatementKind::Send(name, values, receivers, _) => {
                line.kind = LineKind::Send;
                self.send(name, values, receivers)
            }
            _ => self.with_keyword(statement.range.clone()),
        };
        let registers = &self.printer.program.roles[self.role.0].registers;
        line.is_internal = target_of(&statement.kind).is_some_and(|target| {
            (registers.iter()).any(|it| it.name == target.register.text && it.shown.is_none())
        });
        line.rows.push(position.row(code));
        [line].into_iter().chain(below).collect()
    }

    /// Returns the lines below an `if`. There are none if its branches only have sentences.
    fn branches(
        &self,
        then: &'p [StatementNode],
        otherwise: &'p [StatementNode],
        inside: &Position<'p>,
    ) -> Vec<RuleLine<'p>> {
        let beside = Position {
            depth: inside.depth - 1,
            ..inside.clone()
        };
        let continues_chain = |it: &StatementNode| match &it.kind {
            StatementKind::If(condition, ..) => {
                let kept = self.printer.without_absent_names(condition);
                kept.is_some() && !self.printer.is_absent(it.label.as_ref())
            }
            _ => false,
        };
        let mut rest = match otherwise {
            [only] if continues_chain(only) => self.statement(only, &beside, "else if"),
            _ => {
                let block = self.block(otherwise, inside);
                let keyword = Code::default().keyword("else");
                let first = (!block.is_empty()).then(|| beside.plain_line(LineKind::Else, keyword));
                first.into_iter().chain(block).collect()
            }
        };

        let mut lines = self.block(then, inside);
        if lines.is_empty() && !rest.is_empty() {
            let idle = Code::default().text(self.printer.words.text("rule_idle"));
            lines.push(inside.plain_line(LineKind::Other, idle));
        }
        lines.append(&mut rest);
        lines
    }

    fn is_absent(&self, name: &Ident) -> bool {
        self.printer.absent_names.contains(&name.text.as_str())
    }

    /// Prints a statement whose first word is its keyword.
    fn with_keyword(&self, range: Range<usize>) -> Code {
        let tokens = tokenize(self.spelling.source, range.clone());
        let keyword = &self.spelling.source.text[tokens[0].range.clone()];
        let code = Code::default().keyword(keyword).text("\u{a0}");
        code.source(self.spelling, tokens[1].range.start..range.end)
    }

    fn assignment(&self, target: &Target, value: &ExprNode) -> Code {
        let mut code = Code::default().text(&with_spaces(&target.register.text));
        if let Some(key) = &target.key {
            code = (code.text("[").source(self.spelling, key.range.clone())).text("]");
        }
        (code.text(" ←\u{a0}")).source(self.spelling, value.range.clone())
    }

    fn send(&self, name: &Ident, values: &[ExprNode], receivers: &ExprNode) -> Code {
        let mut code = Code::default().keyword("send").text("\u{a0}");
        code = code.text(&with_spaces(&name.text));
        for (index, value) in values.iter().enumerate() {
            code = code.text(if index == 0 { "(" } else { ", " });
            code = code.source(self.spelling, value.range.clone());
        }
        code = code.text(if values.is_empty() { "" } else { ")" });
        (code.text(" to\u{a0}")).source(self.spelling, receivers.range.clone())
    }

    /// Continues the row `start` with a condition, and adds a row for each further operand of its
    /// `and` and `or`. It may be an operand of `outer`, whose rows have the depth `depth`.
    fn clauses(
        &self,
        node: &ExprNode,
        mut start: RuleRow,
        outer: Option<Operator>,
        depth: usize,
    ) -> Vec<RuleRow> {
        let ExprKind::Binary(operator @ (Operator::And | Operator::Or), left, right) = &node.kind
        else {
            let is_further = start.code.to_plain() == "and\u{a0}" && depth == 0;
            start.further_condition = is_further.then(|| node.range.clone());
            start.code = self.clause(start.code, node);
            start.operands = self.operands(node);
            return vec![start];
        };

        let has_brackets = outer.is_some_and(|it| it != *operator);
        let [open, close] = if has_brackets { ["(", ")"] } else { ["", ""] };
        let depth = depth + usize::from(has_brackets);
        let keyword = if *operator == Operator::Or {
            "or"
        } else {
            "and"
        };
        let next = begin_row(keyword, depth);

        start.code = start.code.text(open);
        let mut rows = self.clauses(left, start, Some(*operator), depth);
        rows.extend(self.clauses(right, next, Some(*operator), depth));
        let last = rows.last_mut().expect("each side has a row");
        last.code = std::mem::take(&mut last.code).text(close);
        rows
    }

    fn clause(&self, code: Code, node: &ExprNode) -> Code {
        match &node.kind {
            // `a implies b` is `not a or b`, although its source has no `not`.
            ExprKind::Not(inner) if inner.range == node.range => {
                let code = code.keyword("not").text("\u{a0}(");
                code.source(self.spelling, node.range.clone()).text(")")
            }
            _ => code.source(self.spelling, node.range.clone()),
        }
    }

    fn operands(&self, node: &ExprNode) -> Option<[String; 2]> {
        let ExprKind::Binary(_, left, right) = &node.kind else {
            return None;
        };
        Some([left, right].map(|side| self.name_of_operand(side)))
    }

    /// A register has the name that the picture gives it.
    fn name_of_operand(&self, node: &ExprNode) -> String {
        let program = self.printer.program;
        let code = Code::default().source(self.spelling, node.range.clone());
        match &node.kind {
            ExprKind::Name(name) => {
                let (id, role) = self.role;
                match role.registers.iter().position(|it| it.name.text == *name) {
                    Some(index) => with_spaces(program.roles[id].registers[index].display_name()),
                    None if program.words.contains(name) => String::new(),
                    None => code.to_plain(),
                }
            }
            ExprKind::Number(_) | ExprKind::None | ExprKind::Negative(_) => String::new(),
            ExprKind::Set(items) | ExprKind::List(items) if items.is_empty() => String::new(),
            _ => code.to_plain(),
        }
    }
}

fn begin_row(keyword: &str, depth: usize) -> RuleRow {
    RuleRow {
        code: Code::default().keyword(keyword).text("\u{a0}"),
        depth,
        operands: None,
        further_condition: None,
    }
}

fn are_alternatives(first: &RuleHead, second: &RuleHead) -> bool {
    match (first, second) {
        (RuleHead::Message { name, .. }, RuleHead::Message { name: other, .. }) => {
            name.text == other.text
        }
        (RuleHead::Crash(_), RuleHead::Crash(_)) | (RuleHead::Restart, RuleHead::Restart) => true,
        _ => false,
    }
}

fn parameters_of(head: &RuleHead) -> Vec<&str> {
    match head {
        RuleHead::Message { parameters, .. } => parameters.iter().map(|it| &*it.text).collect(),
        RuleHead::Action { parameter, .. } => parameter.iter().map(|it| &*it.0.text).collect(),
        RuleHead::Crash(who) => vec![&who.text],
        RuleHead::Restart => Vec::new(),
    }
}

fn sender_of(head: &RuleHead) -> Option<&str> {
    match head {
        RuleHead::Message { from, .. } => Some(&from.as_ref()?.text),
        _ => None,
    }
}

/// Returns the register that a statement changes.
fn target_of(statement: &StatementKind) -> Option<&Target> {
    use StatementKind::{Add, Append, AppendEach, Cut, DropFirst, Remove, Set};
    match statement {
        Set(target, _) | Cut(target, _) | DropFirst(target) => Some(target),
        Add(_, target) | Append(_, target) | AppendEach(_, target) | Remove(_, target) => {
            Some(target)
        }
        _ => None,
    }
}

/// Returns the ranges of the guards and statements of a rule.
pub fn source_lines_of(rule: &RuleNode) -> Vec<Range<usize>> {
    let mut ranges: Vec<_> = rule.guards.iter().map(|it| it.range.clone()).collect();
    let mut blocks = vec![&rule.body];
    while let Some(block) = blocks.pop() {
        for statement in block {
            ranges.push(statement.range.clone());
            match &statement.kind {
                StatementKind::If(_, then, otherwise) => blocks.extend([then, otherwise]),
                StatementKind::For(.., body) => blocks.push(body),
                _ => {}
            }
        }
    }
    ranges
}

/// Returns the names of both sides of each comparison in the condition at this offset of the
/// source.
pub(crate) fn list_operands(play: &Play, role: RoleId, offset: usize) -> Vec<Option<[String; 2]>> {
    let absent = absent_labels(play);
    let groups = printer(play, &absent).groups(role).into_iter();
    let mut lines = groups
        .flat_map(|it| it.alternatives)
        .flat_map(|it| it.lines);
    let rows = lines.find(|it| it.offset == Some(offset)).into_iter();
    rows.flat_map(|it| it.rows).map(|it| it.operands).collect()
}

/// Lines that are `off` exist only if the scene puts them in, or lets readers do so.
pub(crate) fn absent_labels(play: &Play) -> Vec<&str> {
    let labels = play.full_program.labels.iter();
    let absent = labels.filter(|label| {
        play.is_label_off_by_default(label)
            && play.omits_labelled_lines(label)
            && !play.switchable_labels().any(|it| it == *label)
    });
    absent.map(String::as_str).collect()
}

pub(crate) fn printer<'p>(play: &'p Play, absent_labels: &'p [&'p str]) -> Printer<'p> {
    Printer {
        program: &play.full_program,
        words: &play.words,
        absent_labels,
        absent_names: &[],
    }
}
