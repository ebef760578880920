//! Parses claims: the properties that a protocol claims of its runs.

use crate::analysis::names::all_of;
use crate::claim::{ClaimKind, Never};
use crate::outline::Node;
use crate::parse::cursor::{self, Cursor, childless};
use crate::parse::expression::{each, expression, text};
use crate::token::Token;
use crate::tree::{ClaimNode, ExprKind, ExprNode, Members, Named, Text, Tree};
use diagnostic::reader::{Read, Reader};

/// The keywords that begin a claim.
pub const WORDS: [&str; 6] = [
    "invariant",
    "goal",
    "possible",
    "eventually",
    "judge",
    "never",
];

/// Parses a claim that begins with `keyword`: the rest of its line, and the lines below it.
pub fn claim(keyword: &str, mut line: Cursor<'_>, node: &Node, tree: &mut Tree) -> Read<()> {
    let mut lasts = false;
    let (kind, name, members) = match keyword {
        "invariant" => (ClaimKind::Invariant, line.name("a name")?, Vec::new()),
        "goal" => (ClaimKind::Goal, line.name("a name")?, Vec::new()),
        "possible" => (ClaimKind::Possible, line.name("a name")?, Vec::new()),
        "eventually" => {
            lasts = is_always(&mut line);
            (
                ClaimKind::Eventually,
                line.name("a name")?,
                members(&mut line)?,
            )
        }
        "judge" => {
            let (name, yes) = (line.name("a name")?, words(&mut line)?);
            line.must_word("else")?;
            (
                ClaimKind::Judge {
                    yes,
                    no: words(&mut line)?,
                },
                name,
                Vec::new(),
            )
        }

        _ => {
            let kind = ClaimKind::Never(never(&mut line)?);
            let name = line.name("a register, or a name for a value")?;

            // `never decreases acceptor.voted` is a claim without lines of its own.
            if line.symbol(".") {
                let claim = of_register(kind, &name, &mut line)?;
                line.finish();
                let (others, say) = spoken(line.reader, node, &claim.kind)?;
                if !others.is_empty() {
                    childless(line.reader, node);
                }
                tree.claims.push(ClaimNode { say, ..claim });
                return Ok(());
            }

            (kind, name, members(&mut line)?)
        }
    };
    line.finish();

    let (lines, say) = spoken(line.reader, node, &kind)?;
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
            let text = |node: &Node| line.reader.source.text[node.range.clone()].trim();
            let source_lines: Vec<&str> = lines.iter().map(text).collect();
            let help = instead_of_lines(&source_lines, &kind, tree);
            return Err(line.mistake(name.range, message, help));
        }
    };

    let when = when.map(|node| only_when(line.reader, node)).transpose()?;
    let condition = claimed(&mut cursor::line(line.reader, condition), condition)?;

    let name = Some(name);
    tree.claims.push(ClaimNode {
        kind,
        name,
        lasts,
        members,
        when,
        condition,
        say,
    });
    Ok(())
}

/// Parses a line `when …` below a claim.
fn only_when(reader: &Reader, node: &Node) -> Read<ExprNode> {
    let mut line = cursor::line(reader, node);
    line.must_word("when")?;
    claimed(&mut line, node)
}

/// Returns help for a claim that has the wrong number of lines below it.
fn instead_of_lines(lines: &[&str], kind: &ClaimKind, tree: &Tree) -> String {
    let has_early_say = lines.iter().any(|line| line.starts_with("say "));
    if lines.is_empty() || has_early_say {
        return what_to_write(kind, tree);
    }
    let may_have_condition = matches!(kind, ClaimKind::Possible | ClaimKind::Eventually);
    joined(lines, may_have_condition)
}

/// Returns help that describes the lines that belong below a claim.
fn what_to_write(kind: &ClaimKind, tree: &Tree) -> String {
    match kind {
        ClaimKind::Invariant | ClaimKind::Goal | ClaimKind::Judge { .. } => {
            let plural = tree.roles.first().map_or("clients".into(), all_of);
            format!("write the condition, indented: `all a, b in {plural}: …`; a `say` may follow")
        }
        ClaimKind::Possible => {
            "write when it must be possible, `when …`, and the condition below it".to_string()
        }
        ClaimKind::Eventually => {
            "write what must happen and, if there is a condition, `when …` above it".to_string()
        }
        ClaimKind::Never(never) => {
            let keyword = never.word();
            format!(
                "write which value never {keyword}, indented, or name a register: \
                 `never {keyword} acceptor.highest`"
            )
        }
    }
}

/// Returns help that joins several conditions into one. A first line `when …` stays.
fn joined(lines: &[&str], may_have_condition: bool) -> String {
    let has_when = may_have_condition && lines[0].starts_with("when ");
    let parts = &lines[usize::from(has_when)..];
    if parts.iter().any(|part| part.ends_with(':')) {
        return format!("a condition is a single line: `{}`", parts.join(" "));
    }
    format!(
        "a condition is a single line: if all of these must hold, write `{}`",
        parts.join(" and ")
    )
}

/// Consumes the word `always`, unless that is the name of the claim.
fn is_always(line: &mut Cursor<'_>) -> bool {
    let token_end = line.here().end;
    let rest = line.reader.source.text[token_end..]
        .lines()
        .next()
        .unwrap_or_default()
        .trim_start();
    let is_name = !rest.starts_with(char::is_alphabetic) || rest.starts_with("for ");
    !is_name && line.word("always")
}

/// Parses `for s in servers`, if it is there.
fn members(line: &mut Cursor<'_>) -> Read<Members> {
    if line.word("for") {
        each(line, 0)
    } else {
        Ok(Vec::new())
    }
}

fn never(line: &mut Cursor<'_>) -> Read<Never> {
    let all = [Never::Decreases, Never::Changes, Never::Ends];
    let never = all.into_iter().find(|never| line.word(never.word()));
    never.ok_or_else(|| line.expected("`decreases`, `changes` or `ends`"))
}

/// Parses `never decreases acceptor.highest`, from the name of the register on.
fn of_register(kind: ClaimKind, role: &Named, line: &mut Cursor<'_>) -> Read<ClaimNode> {
    let register = line.name("a register")?;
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
        members,
        when,
        condition,
        say,
    })
}

/// Splits the lines below a claim into the conditions and the parsed `say "…"`, which comes last.
fn spoken<'n>(
    reader: &Reader,
    node: &'n Node,
    kind: &ClaimKind,
) -> Read<(&'n [Node], Option<Text>)> {
    let Some((last, lines)) = node.children.split_last() else {
        return Ok((&[], None));
    };
    let mut line = cursor::line(reader, last);
    if !line.word("say") {
        return Ok((&node.children, None));
    }
    if matches!(kind, ClaimKind::Judge { .. }) {
        let message = "`judge` has its words on its first line";
        return Err(line.mistake(last.range.clone(), message, "remove this line"));
    }
    let say = text(&mut line)?;
    line.finish();
    childless(reader, last);
    Ok((lines, Some(say)))
}

/// Parses the rest of a line as a condition.
fn claimed(line: &mut Cursor<'_>, node: &Node) -> Read<ExprNode> {
    let condition = expression(line)?;
    line.finish();
    childless(line.reader, node);
    Ok(condition)
}

fn words(line: &mut Cursor<'_>) -> Read<String> {
    match line.peek() {
        Some(Token::Text(text)) => {
            line.next();
            Ok(text.clone())
        }
        _ => Err(line.expected("words in double quotes")),
    }
}
