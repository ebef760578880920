//! Parses claims: the properties that a protocol claims of its runs.

use crate::analysis::names::plural_of_role;
use crate::ast::{Ast, Bindings, ClaimNode, ExprKind, ExprNode, Ident, Text};
use crate::claim::{ClaimKind, Never};
use crate::lexer::Token;
use crate::outline::OutlineNode;
use crate::parse::cursor::{self, Cursor, report_if_has_indented_lines};
use crate::parse::expression::{parse_bindings, parse_expression, parse_interpolated_string};
use diagnostic::reader::{ReadResult, Reader};

/// The keywords that begin a claim.
pub const CLAIM_KEYWORDS: [&str; 6] = [
    "invariant",
    "goal",
    "possible",
    "eventually",
    "judge",
    "never",
];

/// Parses a claim that begins with `keyword`: the rest of its line, and the lines below it.
pub fn parse_claim(
    keyword: &str,
    mut line: Cursor<'_>,
    node: &OutlineNode,
    tree: &mut Ast,
) -> ReadResult<()> {
    let mut lasts = false;
    let (kind, name, members) = match keyword {
        "invariant" => parse_lone_name(ClaimKind::Invariant, keyword, &mut line)?,
        "goal" => parse_lone_name(ClaimKind::Goal, keyword, &mut line)?,
        "possible" => parse_lone_name(ClaimKind::Possible, keyword, &mut line)?,
        "eventually" => {
            lasts = eat_always_keyword(&mut line);
            (
                ClaimKind::Eventually,
                line.expect_name("a name")?,
                parse_for_clause(&mut line)?,
            )
        }
        "judge" => {
            let name = line.expect_name("a name")?;
            (parse_judge_texts(&mut line, node)?, name, Vec::new())
        }

        _ => {
            let kind = ClaimKind::Never(parse_forbidden_change(&mut line)?);
            let name = line.expect_name("a register or a claim name")?;

            // `never decreases acceptor.voted` is a claim without lines of its own.
            if line.eat_symbol(".") {
                let claim = parse_register_claim(kind, &name, &mut line)?;
                line.expect_end_of_line();
                let (others, say) = split_off_say_line(line.reader, node)?;
                if !others.is_empty() {
                    report_if_has_indented_lines(line.reader, node);
                }
                tree.claims.push(ClaimNode { say, ..claim });
                return Ok(());
            }

            (kind, name, parse_for_clause(&mut line)?)
        }
    };
    line.expect_end_of_line();

    let (lines, say) = split_off_say_line(line.reader, node)?;
    let may_have_condition = matches!(kind, ClaimKind::Possible | ClaimKind::Eventually);

    let (when, condition) = match lines {
        [condition] => (None, condition),
        [when, condition] if may_have_condition => (Some(when), condition),
        _ => {
            let count = if may_have_condition {
                "one or two lines"
            } else {
                "exactly one line"
            };

            let message = format!("`{}` needs {count} below it", name.text);
            let text = |node: &OutlineNode| line.reader.source.text[node.range.clone()].trim();
            let source_lines: Vec<&str> = lines.iter().map(text).collect();
            let help = help_for_wrong_line_count(&source_lines, &kind, tree);
            return Err(line.report_error(name.range, message, help));
        }
    };

    let when = when
        .map(|node| parse_when_line(line.reader, node))
        .transpose()?;
    let condition =
        parse_condition_line(&mut cursor::line_cursor(line.reader, condition), condition)?;

    let name = Some(name);
    tree.claims.push(ClaimNode {
        kind,
        name,
        lasts,
        bindings: members,
        when,
        condition,
        say,
    });
    Ok(())
}

/// Parses the name of a claim that has no `for`, so that it ends its line.
fn parse_lone_name(
    kind: ClaimKind,
    keyword: &str,
    line: &mut Cursor<'_>,
) -> ReadResult<(ClaimKind, Ident, Bindings)> {
    let name = line.expect_name("a name")?;
    // These have errors of their own.
    if matches!(
        line.peek(),
        None | Some(Token::Invalid(_) | Token::Symbol(":"))
    ) {
        return Ok((kind, name, Vec::new()));
    }
    let message = format!("`{keyword}` must be followed only by a name of one word");
    let help = format!(
        "write a name such as `{keyword} my_claim`, and the condition on an indented line below it"
    );
    Err(line.report_error(line.next_range(), message, help))
}

/// Parses a line `when …` below a claim.
fn parse_when_line(reader: &Reader, node: &OutlineNode) -> ReadResult<ExprNode> {
    let mut line = cursor::line_cursor(reader, node);
    line.expect_word("when")?;
    parse_condition_line(&mut line, node)
}

/// Returns help for a claim that has the wrong number of lines below it.
fn help_for_wrong_line_count(lines: &[&str], kind: &ClaimKind, tree: &Ast) -> String {
    let has_early_say = lines.iter().any(|line| line.starts_with("say "));
    if lines.is_empty() || has_early_say {
        return help_for_missing_condition(kind, tree);
    }
    let may_have_condition = matches!(kind, ClaimKind::Possible | ClaimKind::Eventually);
    help_for_joining_conditions(lines, may_have_condition)
}

/// Returns help that describes the lines that belong below a claim.
fn help_for_missing_condition(kind: &ClaimKind, tree: &Ast) -> String {
    match kind {
        ClaimKind::Invariant | ClaimKind::Goal | ClaimKind::Judge { .. } => {
            let plural = tree.roles.first().map_or("clients".into(), plural_of_role);
            format!(
                "write the condition on an indented line, such as `all a, b in {plural}: …`, \
                 optionally followed by `say`"
            )
        }
        ClaimKind::Possible => {
            "write the condition that must stay possible, optionally with `when …` above it"
                .to_string()
        }
        ClaimKind::Eventually => {
            "write the condition that must eventually hold, optionally with `when …` above it"
                .to_string()
        }
        ClaimKind::Never(never) => {
            let keyword = never.keyword();
            format!(
                "write the value that never {keyword} on an indented line, or name a register: \
                 `never {keyword} acceptor.highest`"
            )
        }
    }
}

/// Returns help that joins several conditions into one. A first line `when …` stays.
fn help_for_joining_conditions(lines: &[&str], may_have_condition: bool) -> String {
    let has_when = may_have_condition && lines[0].starts_with("when ");
    let parts = &lines[usize::from(has_when)..];
    if parts.iter().any(|part| part.ends_with(':')) {
        return format!("a condition must be on one line: `{}`", parts.join(" "));
    }
    format!(
        "a condition must be on one line; if all of these must hold, write `{}`",
        parts.join(" and ")
    )
}

/// Consumes the word `always`, unless that is the name of the claim.
fn eat_always_keyword(line: &mut Cursor<'_>) -> bool {
    let token_end = line.next_range().end;
    let rest = line.reader.source.text[token_end..]
        .lines()
        .next()
        .unwrap_or_default()
        .trim_start();
    let is_name = !rest.starts_with(char::is_alphabetic) || rest.starts_with("for ");
    !is_name && line.eat_word("always")
}

/// Parses `for s in servers`, if it is there.
fn parse_for_clause(line: &mut Cursor<'_>) -> ReadResult<Bindings> {
    if line.eat_word("for") {
        parse_bindings(line, 0)
    } else {
        Ok(Vec::new())
    }
}

fn parse_forbidden_change(line: &mut Cursor<'_>) -> ReadResult<Never> {
    let all = [Never::Decreases, Never::Changes, Never::Ends];
    let never = all.into_iter().find(|never| line.eat_word(never.keyword()));
    never.ok_or_else(|| {
        let message = "`never` must be followed by `decreases`, `changes` or `ends`";
        let help = "to rule out a state, write `invariant` and a name, and on an indented line \
                    below it what must always hold";
        line.report_error(line.next_range(), message, help)
    })
}

/// Parses `never decreases acceptor.highest`, from the name of the register on.
fn parse_register_claim(
    kind: ClaimKind,
    role: &Ident,
    line: &mut Cursor<'_>,
) -> ReadResult<ClaimNode> {
    let register = line.expect_name("a register")?;
    let owner = ExprNode {
        kind: ExprKind::Name(role.text.clone()),
        range: role.range.clone(),
    };
    let range = role.range.start..register.range.end;
    let condition = ExprNode {
        kind: ExprKind::Field(Box::new(owner), register),
        range,
    };
    let (members, when, say) = (Vec::new(), None, None);
    Ok(ClaimNode {
        kind,
        name: None,
        lasts: false,
        bindings: members,
        when,
        condition,
        say,
    })
}

/// Parses `"in sync" else "out of sync"`. A judge that has a sentence needs neither text.
fn parse_judge_texts(line: &mut Cursor<'_>, node: &OutlineNode) -> ReadResult<ClaimKind> {
    let is_say = |last| cursor::line_cursor(line.reader, last).eat_word("say");
    if line.peek().is_none() && node.children.last().is_some_and(is_say) {
        let (yes, no) = Default::default();
        return Ok(ClaimKind::Judge { yes, no });
    }
    let yes = parse_plain_string(line)?;
    line.expect_word("else")?;
    let no = parse_plain_string(line)?;
    Ok(ClaimKind::Judge { yes, no })
}

/// Splits the lines below a claim into the conditions and the parsed `say "…"`, which comes last.
fn split_off_say_line<'n>(
    reader: &Reader,
    node: &'n OutlineNode,
) -> ReadResult<(&'n [OutlineNode], Option<Text>)> {
    let Some((last, lines)) = node.children.split_last() else {
        return Ok((&[], None));
    };
    let mut line = cursor::line_cursor(reader, last);
    if !line.eat_word("say") {
        return Ok((&node.children, None));
    }
    let say = parse_interpolated_string(&mut line)?;
    line.expect_end_of_line();
    report_if_has_indented_lines(reader, last);
    Ok((lines, Some(say)))
}

/// Parses the rest of a line as a condition.
fn parse_condition_line(line: &mut Cursor<'_>, node: &OutlineNode) -> ReadResult<ExprNode> {
    let condition = parse_expression(line)?;
    line.expect_end_of_line();
    report_if_has_indented_lines(line.reader, node);
    Ok(condition)
}

fn parse_plain_string(line: &mut Cursor<'_>) -> ReadResult<String> {
    match line.peek() {
        Some(Token::Text(text)) => {
            line.next_token();
            Ok(text.clone())
        }
        _ => Err(line.report_expected("a string in double quotes")),
    }
}
