//! Parses the lines of a rule: its head, its guards and its statements.

use crate::outline::Node;
use crate::parse::cursor::{self, Cursor, childless, names};
use crate::parse::expression::{domain, expression, sum, text, values};
use crate::token::Token;
use crate::tree::{
    Duration, ExprNode, GuardNode, Label, Named, RuleHead, RuleNode, STATEMENTS, StatementKind,
    StatementNode, Target, Text,
};
use diagnostic::reader::{Read, Unreadable};
use diagnostic::suggest;

/// Parses a rule. Returns `None` if its first line has a syntax error.
pub fn rule(mut line: Cursor<'_>, node: &Node) -> Option<RuleNode> {
    let mut guards = Vec::new();
    let (head, label) = head(&mut line, &mut guards).ok()?;
    line.finish();

    let guard_lines = node
        .children
        .iter()
        .take_while(|child| cursor::line(line.reader, child).at_word("when"))
        .count();

    for child in &node.children[..guard_lines] {
        let mut line = cursor::line(line.reader, child);
        if let Ok(guard) = guard(&mut line) {
            line.finish();
            guards.push(guard);
        }
        childless(line.reader, child);
    }

    let body = block(&line, &node.children[guard_lines..]);
    Some(RuleNode {
        head,
        guards,
        body,
        label,
        range: node.range.clone(),
    })
}

fn head(line: &mut Cursor<'_>, guards: &mut Vec<GuardNode>) -> Read<(RuleHead, Option<Label>)> {
    let mut head = if line.word("action") {
        action(line)?
    } else {
        on(line)?
    };

    if line.at_word("when") {
        guards.push(guard(line)?);
    }

    if line.symbol(",") {
        line.must_word("queued")?;

        if let RuleHead::Message { queued, .. } = &mut head {
            *queued = true;
        } else {
            let help = "give the action a guard instead: `when …`";
            line.mistake(line.before(), "only messages can be queued", help);
        }

        if line.at_word("when") {
            guards.push(guard(line)?);
        }
    }

    // If the line has a guard, `when … @label` has taken the label already.
    let label = line.label();
    Ok((head, label))
}

fn action(line: &mut Cursor<'_>) -> Read<RuleHead> {
    let name = line.name("the name of an action")?;
    let parameter = line.after("(", parameter)?;

    let by_hand = line.word("by");
    if by_hand {
        line.must_word("hand")?;
    }

    let after = line.after("after", |line| {
        let shortest = duration(line)?;
        let longest = line.after("to", duration)?;
        Ok([shortest.clone(), longest.unwrap_or(shortest)])
    })?;
    let fairly = line.word("fairly");

    Ok(RuleHead::Action {
        name,
        parameter,
        by_hand,
        after,
        fairly,
    })
}

/// Parses `1500` or, if readers may change it, the name of a limit: `patience`.
fn duration(line: &mut Cursor<'_>) -> Read<Duration> {
    match line.peek() {
        Some(Token::Name(_)) => Ok(Duration::Limit(line.name("a limit")?)),
        _ => Ok(Duration::Ms(line.number("milliseconds")?)),
    }
}

/// Parses `n in others)`, after the opening bracket.
fn parameter(line: &mut Cursor<'_>) -> Read<(Named, ExprNode)> {
    let name = line.name("a name for what is chosen")?;
    line.must_word("in")?;
    let values = domain(line, 0)?;
    line.must(")")?;
    Ok((name, values))
}

fn on(line: &mut Cursor<'_>) -> Read<RuleHead> {
    line.must_word("on")?;
    if line.word("restart") {
        return Ok(RuleHead::Restart);
    }
    let name = line.name("a message or `restart`")?;
    if name.text == "crash" && line.word("of") {
        let who = line.name("a name for whoever has crashed")?;
        return Ok(RuleHead::Crash(who));
    }

    line.must("(")?;
    let parameters = names(line, "a name for what the message carries")?;
    let from = line.after("from", |line| line.name("a name for the sender"))?;
    Ok(RuleHead::Message {
        name,
        parameters,
        from,
        queued: false,
    })
}

fn guard(line: &mut Cursor<'_>) -> Read<GuardNode> {
    let start = line.here().start;
    line.must_word("when")?;
    let condition = expression(line)?;
    let range = line.since(start);
    Ok(GuardNode {
        condition,
        label: line.label(),
        range,
    })
}

fn block(parent: &Cursor<'_>, nodes: &[Node]) -> Vec<StatementNode> {
    let mut statements: Vec<StatementNode> = Vec::new();
    for node in nodes {
        let mut line = cursor::line(parent.reader, node);
        if line.word("else") {
            otherwise(&line, node, &mut statements);
        } else if let Ok(statement) = statement(line, node) {
            statements.push(statement);
        }
    }
    statements
}

/// Parses an `else` or `else if …`, and attaches it to the `if` before it.
fn otherwise(line: &Cursor<'_>, node: &Node, statements: &mut [StatementNode]) {
    let body = if line.at_word("if") {
        let rest = Cursor::new(line.reader, &node.lexemes[1..], node.range.end);
        statement(rest, node).into_iter().collect()
    } else {
        line.finish();
        block(line, &node.children)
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
    line.mistake(node.range.clone(), "this `else` has no `if`", help);
}

fn statement(mut line: Cursor<'_>, node: &Node) -> Read<StatementNode> {
    let start = line.here().start;
    let mut kind = if line.word("if") {
        StatementKind::If(expression(&mut line)?, Vec::new(), Vec::new())
    } else if line.word("for") {
        let member = line.name("a name for each of them")?;
        line.must_word("in")?;
        StatementKind::For(member, domain(&mut line, 0)?, Vec::new())
    } else {
        simple(&mut line)?
    };
    let range = line.since(start);
    let label = line.label();
    line.finish();

    match &mut kind {
        StatementKind::If(_, body, _) | StatementKind::For(_, _, body) => {
            *body = block(&line, &node.children);
        }
        _ => childless(line.reader, node),
    }
    Ok(StatementNode { kind, label, range })
}

fn simple(line: &mut Cursor<'_>) -> Read<StatementKind> {
    if line.word("send") {
        return send(line);
    }
    if line.word("say") {
        return Ok(StatementKind::Say(text(line)?));
    }
    if line.word("add") {
        let value = expression(line)?;
        line.must_word("to")?;
        return Ok(StatementKind::Add(value, target(line)?));
    }
    if line.word("append") {
        let each = line.word("each");
        if each {
            line.must_word("of")?;
        }
        let value = expression(line)?;
        line.must_word("to")?;
        let to = target(line)?;
        return Ok(if each {
            StatementKind::AppendEach(value, to)
        } else {
            StatementKind::Append(value, to)
        });
    }
    if line.word("remove") {
        let value = sum(line)?;
        line.must_word("from")?;
        return Ok(StatementKind::Remove(value, target(line)?));
    }
    if line.word("cut") {
        let list = target(line)?;
        line.must_word("to")?;
        return Ok(StatementKind::Cut(list, expression(line)?));
    }
    if line.word("drop") {
        line.must_word("first")?;
        line.must_word("of")?;
        return Ok(StatementKind::DropFirst(target(line)?));
    }
    if line.word("reset") {
        return Ok(StatementKind::Reset(line.name("an action that waits")?));
    }
    if line.at_word("when") {
        let message = "this guard comes after the first statement";
        return Err(line.mistake(line.here(), message, "put guards first, or use `if`"));
    }

    let register = line.name("a statement")?;
    let key = place(line)?;
    if !line.symbol("=") {
        return Err(undone(line, &register));
    }
    let target = Target { register, at: key };
    Ok(StatementKind::Set(target, expression(line)?))
}

/// Parses `prepare(serial) to acceptors as "prepare {serial}"`, after `send`.
fn send(line: &mut Cursor<'_>) -> Read<StatementKind> {
    let message = line.name("a message")?;
    line.must("(")?;
    let carried = values(line, ")", 0)?;
    line.must_word("to")?;
    let to = expression(line)?;
    let texts = line.after("as", shown_as)?;
    Ok(StatementKind::Send(
        message,
        carried,
        to,
        texts.unwrap_or_default(),
    ))
}

/// Parses `"promise {s}" if voted < 0 else "promise {s}, voted {request}"`, after `as`.
fn shown_as(line: &mut Cursor<'_>) -> Read<Vec<(Option<ExprNode>, Text)>> {
    let mut texts = Vec::new();
    loop {
        let words = text(line)?;
        if !line.word("if") {
            texts.push((None, words));
            return Ok(texts);
        }

        texts.push((Some(expression(line)?), words));
        line.must_word("else")?;
    }
}

/// Parses a register, or one entry of it.
fn target(line: &mut Cursor<'_>) -> Read<Target> {
    let register = line.name("a register")?;
    Ok(Target {
        register,
        at: place(line)?,
    })
}

/// Parses the `[key]` after a register, if it is there.
fn place(line: &mut Cursor<'_>) -> Read<Option<ExprNode>> {
    line.after("[", |line| {
        let key = expression(line)?;
        line.must("]")?;
        Ok(key)
    })
}

/// Reports a line that begins with a name but is not an assignment.
fn undone(line: &Cursor<'_>, name: &Named) -> Unreadable {
    let remedy = suggest::remedy(&name.text, STATEMENTS.into_iter().chain(["when"]));
    let help = if remedy.starts_with("did you") {
        remedy
    } else if line.at_symbol("(") {
        format!("to send a message, write `send {}(…) to …`", name.text).into()
    } else {
        format!("to set a register, write `{} = …`", name.text).into()
    };

    let message = format!("`{}` is not a statement", name.text);
    line.unknown_line(name, message, help)
}
