//! Turns one rule into lines of pseudocode: its guards, and then its statements.

use crate::pseudocode::code::{Code, FIXED_SPACE, Spelling, with_spaces};
use crate::pseudocode::line::{LineKind, RuleLine, RuleRow};
use crate::pseudocode::printer::Printer;
use protocol::ast::{
    ExprKind, ExprNode, Ident, Label, Operator, RuleHead, RuleNode, StatementKind, StatementNode,
    Target,
};
use protocol::lexer::tokenize;
use protocol::program::{Expr, Function, RegisterId, RoleId};
use std::ops::Range;

/// Writes the lines of one rule.
pub(super) struct RuleWriter<'p, 's> {
    pub printer: Printer<'p>,
    pub role: RoleId,
    pub spelling: Spelling<'s>,
}

impl<'p> RuleWriter<'p, '_> {
    /// Returns the lines of a rule, of which there is at least one. An alternative to earlier
    /// rules begins with `otherwise`.
    pub fn rule(&self, rule: &'p RuleNode, is_alternative: bool) -> Vec<RuleLine<'p>> {
        let label = rule.label.as_ref().map(|label| label.name.text.as_str());
        let mut position = Position {
            depth: 0,
            labels: Vec::from_iter(label),
        };

        let keyword = if is_alternative {
            "otherwise, when"
        } else {
            "when"
        };
        let mut lines = self.guards(rule, &position, keyword);
        if is_alternative && lines.is_empty() {
            lines.push(position.plain_line(LineKind::Else, Code::default().keyword("otherwise")));
        }

        if !lines.is_empty() {
            position.depth += 1;
        }
        let body = self.block(&rule.body, &position);
        if body.is_empty() {
            let text = match rule.head {
                RuleHead::Message { .. } => self.printer.words.text("rule_ignore"),
                _ => self.printer.words.text("rule_idle"),
            };
            lines.push(position.plain_line(LineKind::Idle, Code::default().text(text)));
        }
        lines.extend(body);

        // The switch for a whole rule is on its first line.
        lines[0].has_own_label |= label.is_some();
        lines
    }

    /// Returns a line for each guard of a rule. The first begins with `keyword`.
    fn guards(
        &self,
        rule: &'p RuleNode,
        position: &Position<'p>,
        keyword: &str,
    ) -> Vec<RuleLine<'p>> {
        let mut guards = Vec::new();
        for guard in &rule.guards {
            if !self.printer.omits_label(guard.label.as_ref())
                && let Some(condition) = self.printer.without_absent_names(&guard.condition)
            {
                guards.push((guard, condition));
            }
        }

        // Several guards read as one condition.
        let outer = (guards.len() > 1).then_some(Operator::And);
        let mut lines = Vec::new();
        for (guard, condition) in guards {
            let start = if lines.is_empty() {
                ClauseStart::after_keyword(keyword, position.depth)
            } else {
                ClauseStart::after_connective(Operator::And, position.depth)
            };
            let offset = Some(guard.range.start);
            lines.push(RuleLine {
                rows: self.clauses(&condition, start, outer, position.depth),
                ..position.line(LineKind::Guard, offset, guard.label.as_ref())
            });
        }
        lines
    }

    fn block(&self, statements: &'p [StatementNode], position: &Position<'p>) -> Vec<RuleLine<'p>> {
        statements
            .iter()
            .filter(|statement| !self.omits(statement))
            .flat_map(|statement| self.statement(statement, position, "if"))
            .collect()
    }

    fn omits(&self, statement: &StatementNode) -> bool {
        let printer = self.printer;
        if printer.omits_label(statement.label.as_ref()) {
            return true;
        }
        match &statement.kind {
            StatementKind::Say(..) => true,
            StatementKind::Send(message, ..) => printer.omits_name(message),
            kind => target_of(kind).is_some_and(|target| printer.omits_name(&target.register)),
        }
    }

    /// Returns the lines of a statement. If it is an `if`, it begins with `if_keyword`. An `if` or
    /// a `for` with nothing to print below it has no lines.
    fn statement(
        &self,
        statement: &'p StatementNode,
        position: &Position<'p>,
        if_keyword: &str,
    ) -> Vec<RuleLine<'p>> {
        let offset = Some(statement.range.start);
        let mut line = position.line(LineKind::Other, offset, statement.label.as_ref());
        line.is_internal = self.is_internal(&statement.kind);
        let inside = Position {
            depth: position.depth + 1,
            labels: line.labels.clone(),
        };

        match &statement.kind {
            StatementKind::If(condition, then, otherwise) => {
                let Some(condition) = self.printer.without_absent_names(condition) else {
                    return self.block(then, position);
                };
                let start = ClauseStart::after_keyword(if_keyword, position.depth);
                line.rows = self.clauses(&condition, start, None, position.depth);
                with_header(line, self.branches(then, otherwise, &inside))
            }
            StatementKind::For(.., body) => {
                line.rows = vec![position.row(self.with_keyword(statement.range.clone()))];
                with_header(line, self.block(body, &inside))
            }
            StatementKind::Set(target, value) => {
                line.kind = LineKind::Assignment;
                line.rows = vec![position.row(self.assignment(target, value))];
                vec![line]
            }
            StatementKind::Send(name, values, receivers, _) => {
                line.kind = LineKind::Send;
                line.rows = vec![position.row(self.send(name, values, receivers))];
                vec![line]
            }
            _ => {
                line.rows = vec![position.row(self.with_keyword(statement.range.clone()))];
                vec![line]
            }
        }
    }

    /// Whether a statement changes a register that pictures do not show.
    fn is_internal(&self, statement: &StatementKind) -> bool {
        let Some(target) = target_of(statement) else {
            return false;
        };
        let registers = &self.printer.program.roles[self.role].registers;
        registers
            .iter()
            .any(|register| register.name == target.register.text && register.shown.is_none())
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
        let else_lines = match otherwise {
            [only] if self.is_printed_as_if(only) => self.statement(only, &beside, "else if"),
            _ => {
                let header = beside.plain_line(LineKind::Else, Code::default().keyword("else"));
                with_header(header, self.block(otherwise, inside))
            }
        };

        let mut lines = self.block(then, inside);
        if lines.is_empty() && !else_lines.is_empty() {
            let idle = Code::default().text(self.printer.words.text("rule_idle"));
            lines.push(inside.plain_line(LineKind::Other, idle));
        }
        lines.extend(else_lines);
        lines
    }

    fn is_printed_as_if(&self, statement: &StatementNode) -> bool {
        let StatementKind::If(condition, ..) = &statement.kind else {
            return false;
        };
        !self.omits(statement) && self.printer.without_absent_names(condition).is_some()
    }

    /// Prints a statement whose first word is its keyword.
    fn with_keyword(&self, range: Range<usize>) -> Code {
        let tokens = tokenize(self.spelling.source, range.clone());
        let keyword = &self.spelling.source.text[tokens[0].range.clone()];
        let rest = tokens[1].range.start..range.end;
        begin_with(keyword).source(self.spelling, rest)
    }

    fn assignment(&self, target: &Target, value: &ExprNode) -> Code {
        let mut code = Code::default().text(&with_spaces(&target.register.text));
        if let Some(key) = &target.key {
            code = code
                .text("[")
                .source(self.spelling, key.range.clone())
                .text("]");
        }
        code.text(" ←\u{a0}")
            .source(self.spelling, value.range.clone())
    }

    fn send(&self, name: &Ident, values: &[ExprNode], receivers: &ExprNode) -> Code {
        let mut code = begin_with("send").text(&with_spaces(&name.text));
        for (index, value) in values.iter().enumerate() {
            code = code.text(if index == 0 { "(" } else { ", " });
            code = code.source(self.spelling, value.range.clone());
        }
        if !values.is_empty() {
            code = code.text(")");
        }
        code.text(" to\u{a0}")
            .source(self.spelling, receivers.range.clone())
    }

    /// Continues the row `start` with a condition, and adds a row for each further operand of its
    /// `and` and `or`. It may be an operand of `outer`, whose rows have the depth `depth`.
    fn clauses(
        &self,
        node: &ExprNode,
        mut start: ClauseStart,
        outer: Option<Operator>,
        mut depth: usize,
    ) -> Vec<RuleRow> {
        let ExprKind::Binary(operator @ (Operator::And | Operator::Or), left, right) = &node.kind
        else {
            let is_further = start.follows_and && depth == 0;
            return vec![RuleRow {
                code: self.clause(start.code, node),
                depth: start.depth,
                operands: self.operands(node),
                further_condition: is_further.then(|| node.range.clone()),
            }];
        };

        let has_brackets = outer.is_some_and(|outer| outer != *operator);
        if has_brackets {
            start.code = start.code.text("(");
            depth += 1;
        }

        let mut rows = self.clauses(left, start, Some(*operator), depth);
        let next = ClauseStart::after_connective(*operator, depth);
        rows.extend(self.clauses(right, next, Some(*operator), depth));

        if has_brackets {
            let last = rows.last_mut().expect("each side has a row");
            last.code = std::mem::take(&mut last.code).text(")");
        }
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

    fn operands(&self, node: &ExprNode) -> [Option<Expr>; 2] {
        match &node.kind {
            ExprKind::Binary(_, left, right) => [self.operand(left), self.operand(right)],
            _ => [None, None],
        }
    }

    /// Compiles an operand, if it is a register or the count of one.
    fn operand(&self, node: &ExprNode) -> Option<Expr> {
        match &node.kind {
            ExprKind::Name(name) => {
                let declared = &self.printer.role_node(self.role).registers;
                let mut ids = (0..).map(RegisterId).zip(declared);
                let (id, _) = ids.find(|(_, register)| register.name.text == *name)?;
                Some(Expr::Register(id))
            }
            ExprKind::Call(name, arguments) if name.text == "count" => {
                Some(Function::Count.call(self.operand(arguments.first()?)?))
            }
            _ => None,
        }
    }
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
        let own_label = label.map(|label| label.name.text.as_str());
        RuleLine {
            kind,
            offset,
            labels: own_label.into_iter().chain(self.labels.clone()).collect(),
            has_own_label: own_label.is_some(),
            is_internal: false,
            rows: Vec::new(),
        }
    }

    /// Creates a line that is neither a guard nor a statement of the source.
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
            operands: [None, None],
            further_condition: None,
        }
    }
}

/// What stands before a clause in its row: a keyword, and perhaps opening brackets.
struct ClauseStart {
    code: Code,
    depth: usize,
    follows_and: bool,
}

impl ClauseStart {
    fn after_keyword(keyword: &str, depth: usize) -> ClauseStart {
        ClauseStart {
            code: begin_with(keyword),
            depth,
            follows_and: false,
        }
    }

    fn after_connective(operator: Operator, depth: usize) -> ClauseStart {
        let follows_and = operator == Operator::And;
        ClauseStart {
            code: begin_with(if follows_and { "and" } else { "or" }),
            depth,
            follows_and,
        }
    }
}

fn begin_with(keyword: &str) -> Code {
    Code::default().keyword(keyword).text(FIXED_SPACE)
}

/// Puts a line above a block, unless the block is empty.
fn with_header<'p>(header: RuleLine<'p>, mut block: Vec<RuleLine<'p>>) -> Vec<RuleLine<'p>> {
    if !block.is_empty() {
        block.insert(0, header);
    }
    block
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
