//! Parses the lines of a rule: its head, its guards and its statements.

use crate::ast::{
    Duration, ExprNode, GuardNode, Ident, Label, RuleHead, RuleNode, STATEMENT_KEYWORDS,
    StatementKind, StatementNode, Target, Text,
};
use crate::lexer::Token;
use crate::outline::OutlineNode;
use crate::parse::cursor::{self, Cursor, parse_name_list, report_if_has_indented_lines};
use crate::parse::expression::{
    parse_additive, parse_domain, parse_expression, parse_expression_list,
    parse_interpolated_string,
};
use diagnostic::reader::{ErrorReported, ReadResult};
use diagnostic::suggest;

/// Parses a rule. Returns `None` if its first line has a syntax error.
pub fn parse_rule(mut line: Cursor<'_>, node: &OutlineNode) -> Option<RuleNode> {
    let mut guards = Vec::new();
    let (head, label) = parse_rule_head(&mut line, &mut guards).ok()?;
    line.expect_end_of_line();

    let guard_lines = node
        .children
        .iter()
        .take_while(|child| cursor::line_cursor(line.reader, child).is_at_word("when"))
        .count();

    for child in &node.children[..guard_lines] {
        let mut line = cursor::line_cursor(line.reader, child);
        if let Ok(guard) = parse_guard(&mut line) {
            line.expect_end_of_line();
            guards.push(guard);
        }
        report_if_has_indented_lines(line.reader, child);
    }

    let body = parse_block(&line, &node.children[guard_lines..]);
    Some(RuleNode {
        head,
        guards,
        body,
        label,
        range: node.range.clone(),
    })
}

fn parse_rule_head(
    line: &mut Cursor<'_>,
    guards: &mut Vec<GuardNode>,
) -> ReadResult<(RuleHead, Option<Label>)> {
    let mut head = if line.eat_word("action") {
        parse_action_head(line)?
    } else {
        parse_handler_head(line)?
    };

    if line.is_at_word("when") {
        guards.push(parse_guard(line)?);
    }

    if line.eat_symbol(",") {
        line.expect_word("queued")?;

        if let RuleHead::Message { queued, .. } = &mut head {
            *queued = true;
        } else {
            let help = "give the action a guard instead: `when …`";
            line.report_error(line.previous_range(), "only messages can be queued", help);
        }

        if line.is_at_word("when") {
            guards.push(parse_guard(line)?);
        }
    }

    // If the line has a guard, `when … @label` has taken the label already.
    let label = line.eat_label();
    Ok((head, label))
}

fn parse_action_head(line: &mut Cursor<'_>) -> ReadResult<RuleHead> {
    let name = line.expect_name("an action name")?;
    let parameter = line.parse_if_prefixed("(", parse_action_parameter)?;

    let by_hand = line.eat_word("by");
    if by_hand {
        line.expect_word("hand")?;
    }

    let after = line.parse_if_prefixed("after", |line| {
        let shortest = parse_duration(line)?;
        let longest = line.parse_if_prefixed("to", parse_duration)?;
        Ok([shortest.clone(), longest.unwrap_or(shortest)])
    })?;
    let fairly = line.eat_word("fairly");

    Ok(RuleHead::Action {
        name,
        parameter,
        by_hand,
        after,
        fairly,
    })
}

/// Parses `1500` or, if readers may change it, the name of a limit: `patience`.
fn parse_duration(line: &mut Cursor<'_>) -> ReadResult<Duration> {
    match line.peek() {
        Some(Token::Name(_)) => Ok(Duration::Limit(line.expect_name("a limit")?)),
        _ => Ok(Duration::Ms(line.expect_number("milliseconds")?)),
    }
}

/// Parses `n in others)`, after the opening bracket.
fn parse_action_parameter(line: &mut Cursor<'_>) -> ReadResult<(Ident, ExprNode)> {
    let name = line.expect_name("a parameter name")?;
    line.expect_word("in")?;
    let values = parse_domain(line, 0)?;
    line.expect_symbol(")")?;
    Ok((name, values))
}

fn parse_handler_head(line: &mut Cursor<'_>) -> ReadResult<RuleHead> {
    line.expect_word("on")?;
    if line.eat_word("restart") {
        return Ok(RuleHead::Restart);
    }
    let name = line.expect_name("a message or `restart`")?;
    if name.text == "crash" && line.eat_word("of") {
        let who = line.expect_name("a name for the crashed actor")?;
        return Ok(RuleHead::Crash(who));
    }

    line.expect_symbol("(")?;
    let parameters = parse_name_list(line, "a parameter name")?;
    let from = line.parse_if_prefixed("from", |line| line.expect_name("a name for the sender"))?;
    Ok(RuleHead::Message {
        name,
        parameters,
        from,
        queued: false,
    })
}

fn parse_guard(line: &mut Cursor<'_>) -> ReadResult<GuardNode> {
    let start = line.next_range().start;
    line.expect_word("when")?;
    let condition = parse_expression(line)?;
    let range = line.range_since(start);
    Ok(GuardNode {
        condition,
        label: line.eat_label(),
        range,
    })
}

fn parse_block(parent: &Cursor<'_>, nodes: &[OutlineNode]) -> Vec<StatementNode> {
    let mut statements: Vec<StatementNode> = Vec::new();
    let mut follows_error = false;
    for node in nodes {
        let mut line = cursor::line_cursor(parent.reader, node);
        if line.eat_word("else") {
            // The line with the error may be its `if`.
            if !follows_error {
                parse_else(&line, node, &mut statements);
            }
            continue;
        }
        let statement = parse_statement(line, node);
        follows_error = statement.is_err();
        statements.extend(statement);
    }
    statements
}

/// Parses an `else` or `else if …`, and attaches it to the `if` before it.
fn parse_else(line: &Cursor<'_>, node: &OutlineNode, statements: &mut [StatementNode]) {
    let body = if line.is_at_word("if") {
        let rest = Cursor::new(line.reader, &node.tokens[1..], node.range.end);
        parse_statement(rest, node).into_iter().collect()
    } else {
        line.expect_end_of_line();
        parse_block(line, &node.children)
    };

    // `else` belongs to the last `if` of a chain.
    let mut last = statements.last_mut().map(|statement| &mut statement.kind);
    loop {
        match last {
            Some(StatementKind::If(_, _, else_block)) if else_block.is_empty() => {
                *else_block = body;
                return;
            }
            Some(StatementKind::If(_, _, else_block)) => {
                last = else_block.last_mut().map(|statement| &mut statement.kind);
            }
            _ => break,
        }
    }

    let help = "put it right after the block of an `if`, with the same indentation as the `if`";
    line.report_error(node.range.clone(), "this `else` has no `if`", help);
}

fn parse_statement(mut line: Cursor<'_>, node: &OutlineNode) -> ReadResult<StatementNode> {
    let start = line.next_range().start;
    let mut kind = if line.eat_word("if") {
        StatementKind::If(parse_expression(&mut line)?, Vec::new(), Vec::new())
    } else if line.eat_word("for") {
        let member = line.expect_name("a loop variable")?;
        line.expect_word("in")?;
        StatementKind::For(member, parse_domain(&mut line, 0)?, Vec::new())
    } else {
        parse_simple_statement(&mut line)?
    };
    let range = line.range_since(start);
    let label = line.eat_label();
    line.expect_end_of_line();

    match &mut kind {
        StatementKind::If(_, body, _) | StatementKind::For(_, _, body) => {
            *body = parse_block(&line, &node.children);
        }
        _ => report_if_has_indented_lines(line.reader, node),
    }
    Ok(StatementNode { kind, label, range })
}

fn parse_simple_statement(line: &mut Cursor<'_>) -> ReadResult<StatementKind> {
    if line.eat_word("send") {
        return parse_send(line);
    }
    if line.eat_word("say") {
        let sentence = parse_interpolated_string(line)?;
        let timed_as = line.parse_if_prefixed("timed", |line| {
            line.expect_word("as")?;
            parse_interpolated_string(line)
        })?;
        return Ok(StatementKind::Say(sentence, timed_as));
    }
    if line.eat_word("add") {
        let value = parse_expression(line)?;
        line.expect_word("to")?;
        return Ok(StatementKind::Add(value, parse_assignment_target(line)?));
    }
    if line.eat_word("append") {
        let each = line.eat_word("each");
        if each {
            line.expect_word("of")?;
        }
        let value = parse_expression(line)?;
        line.expect_word("to")?;
        let to = parse_assignment_target(line)?;
        return Ok(if each {
            StatementKind::AppendEach(value, to)
        } else {
            StatementKind::Append(value, to)
        });
    }
    if line.eat_word("remove") {
        let value = parse_additive(line)?;
        line.expect_word("from")?;
        return Ok(StatementKind::Remove(value, parse_assignment_target(line)?));
    }
    if line.eat_word("cut") {
        let list = parse_assignment_target(line)?;
        line.expect_word("to")?;
        return Ok(StatementKind::Cut(list, parse_expression(line)?));
    }
    if line.eat_word("drop") {
        line.expect_word("first")?;
        line.expect_word("of")?;
        return Ok(StatementKind::DropFirst(parse_assignment_target(line)?));
    }
    if line.eat_word("reset") {
        return Ok(StatementKind::Reset(
            line.expect_name("the name of an action with `after`")?,
        ));
    }
    if line.is_at_word("when") {
        let message = "this guard comes after the first statement";
        return Err(line.report_error(
            line.next_range(),
            message,
            "move it above the statements, or use `if`",
        ));
    }

    let register = line.expect_name("a statement")?;
    let key = parse_optional_index(line)?;
    if !line.eat_symbol("=") {
        return Err(report_unknown_statement(line, &register));
    }
    let target = Target { register, key };
    Ok(StatementKind::Set(target, parse_expression(line)?))
}

/// Parses `prepare(serial) to acceptors as "prepare {serial}"`, after `send`.
fn parse_send(line: &mut Cursor<'_>) -> ReadResult<StatementKind> {
    let message = line.expect_name("a message")?;
    line.expect_symbol("(")?;
    let carried = parse_expression_list(line, ")", 0)?;
    line.expect_word("to")?;
    let to = parse_expression(line)?;
    let texts = line.parse_if_prefixed("as", parse_message_labels)?;
    Ok(StatementKind::Send(
        message,
        carried,
        to,
        texts.unwrap_or_default(),
    ))
}

/// Parses `"promise {s}" if voted < 0 else "promise {s}, voted {request}"`, after `as`.
fn parse_message_labels(line: &mut Cursor<'_>) -> ReadResult<Vec<(Option<ExprNode>, Text)>> {
    let mut texts = Vec::new();
    loop {
        let words = parse_interpolated_string(line)?;
        if !line.eat_word("if") {
            texts.push((None, words));
            return Ok(texts);
        }

        texts.push((Some(parse_expression(line)?), words));
        line.expect_word("else")?;
    }
}

/// Parses a register, or one entry of it.
fn parse_assignment_target(line: &mut Cursor<'_>) -> ReadResult<Target> {
    let register = line.expect_name("a register")?;
    Ok(Target {
        register,
        key: parse_optional_index(line)?,
    })
}

/// Parses the `[key]` after a register, if it is there.
fn parse_optional_index(line: &mut Cursor<'_>) -> ReadResult<Option<ExprNode>> {
    line.parse_if_prefixed("[", |line| {
        let key = parse_expression(line)?;
        line.expect_symbol("]")?;
        Ok(key)
    })
}

/// Reports a line that begins with a name but is not an assignment.
fn report_unknown_statement(line: &Cursor<'_>, name: &Ident) -> ErrorReported {
    let remedy =
        suggest::unknown_name_help(&name.text, STATEMENT_KEYWORDS.into_iter().chain(["when"]));
    let help = if name.text == "clicks" {
        "it belongs at the end of a `search` line; to limit this action, give it a guard: `when …`"
            .into()
    } else if remedy.starts_with("did you") {
        remedy
    } else if line.is_at_symbol("(") {
        format!("to send a message, write `send {}(…) to …`", name.text).into()
    } else if line.is_at_symbol(".") {
        let name = &name.text;
        format!("to add to a set or a list, write `add x to {name}` or `append x to {name}`").into()
    } else {
        format!("to set a register, write `{} = …`", name.text).into()
    };

    let message = format!("`{}` is not a statement", name.text);
    line.report_unknown_first_word(name, message, help)
}
