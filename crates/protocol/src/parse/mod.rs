//! Parses the outline of a protocol into an AST, line by line. After a syntax error, parsing
//! continues with the next line.

mod claims;
mod cursor;
mod expression;
mod rule;

use crate::outline::{Node, outline};
use crate::parse::cursor::{Cursor, childless, names};
use crate::parse::expression::{choices, expression, text};
use crate::token::Token;
use crate::tree::{
    ExprKind, ExprNode, Named, RecordNode, RegisterNode, RoleNode, RuleNode, Runs, SearchNode, Tree,
};
use diagnostic::reader::{Read, Reader, Unreadable};
use diagnostic::{Diagnostic, Diagnostics, Source, suggest};
use std::ops::Range;
use std::sync::Arc;

/// Parses a protocol.
///
/// # Errors
///
/// All syntax errors.
pub fn parse(source: &Arc<Source>) -> Result<Tree, Diagnostics> {
    parse_more(source, 0, Tree::default())
}

/// Parses the source from the byte offset `start` on, and adds it to the AST of what precedes it.
///
/// # Errors
///
/// All syntax errors from `start` on.
pub fn parse_more(source: &Arc<Source>, start: usize, mut tree: Tree) -> Result<Tree, Diagnostics> {
    let diagnostics = add(source, start, &mut tree);
    if diagnostics.is_empty() {
        Ok(tree)
    } else {
        Err(diagnostics)
    }
}

/// Parses a protocol, and returns the AST of the valid lines and the errors in the others.
pub fn readable(source: &Arc<Source>) -> (Tree, Diagnostics) {
    let mut tree = Tree::default();
    let diagnostics = add(source, 0, &mut tree);
    (tree, diagnostics)
}

/// Adds the lines from the byte offset `start` on to an AST, and returns the syntax errors.
fn add(source: &Arc<Source>, start: usize, tree: &mut Tree) -> Diagnostics {
    let reader = Reader::new(source);
    for node in outline(&reader, start) {
        // The error has been reported already.
        let _ = item(&reader, &node, tree);
    }
    reader.into_diagnostics()
}

/// Returns the keywords that begin top-level lines.
pub fn lines_at_margin() -> impl Iterator<Item = &'static str> + Clone {
    let all = ["role", "record", "limit"].into_iter().chain(claims::WORDS);
    all.chain(["outcome", "channels", "search"])
}

fn item(reader: &Reader, node: &Node, tree: &mut Tree) -> Read<()> {
    let mut line = cursor::line(reader, node);
    let keyword_range = line.here();
    let word = match line.next().map(|lexeme| &lexeme.token) {
        Some(Token::Name(word)) => word.as_str(),
        Some(Token::Mistaken(_)) => return Err(Unreadable),
        _ => "",
    };

    match word {
        "role" => {
            let name = line.name("the name of a role")?;
            let plural = line.after(",", |line| line.name("the name of all of them"))?;
            let outside = line.word("outside");
            line.finish();

            let (registers, rules) = members(reader, &node.children);
            tree.roles.push(RoleNode {
                name,
                plural,
                outside,
                registers,
                rules,
            });
            return Ok(());
        }

        "record" => {
            let name = line.name("the name of a record")?;
            line.must("(")?;
            let fields = names(&mut line, "a name for a field")?;
            tree.records.push(RecordNode { name, fields });
        }

        "limit" => {
            let name = line.name("the name of a limit")?;
            line.must("=")?;
            tree.limits.push((name, line.number("a whole number")?));
        }

        _ if claims::WORDS.contains(&word) => return claims::claim(word, line, node, tree),
        "outcome" => outcome(&mut line, keyword_range, tree)?,
        "channels" => channels(&mut line, keyword_range, tree)?,
        "search" => tree.searches.push(search(&mut line)?),

        _ => {
            let first_word = Named {
                text: reader.source.text[keyword_range.clone()].to_string(),
                range: keyword_range,
            };

            let message = format!("a line cannot start with `{}` here", first_word.text);
            let help = suggest::remedy(&first_word.text, lines_at_margin());
            return Err(line.unknown_line(&first_word, message, help));
        }
    }

    line.finish();
    childless(reader, node);
    Ok(())
}

/// Parses `outcome learner.request`, after the keyword.
fn outcome(line: &mut Cursor<'_>, keyword_range: Range<usize>, tree: &mut Tree) -> Read<()> {
    let role = line.name("a role")?;
    line.must(".")?;
    let outcome = (role, line.name("a register")?);

    if let Some((first, _)) = &tree.outcome {
        let error = Diagnostic::mistake(
            line.reader.place(keyword_range),
            "there can be only one `outcome`",
        );
        twice(line.reader, error, first.range.clone(), "keep one of them");
    }
    tree.outcome.get_or_insert(outcome);
    Ok(())
}

/// Reports a repeated line, and points to its first occurrence.
fn twice(reader: &Reader, error: Diagnostic, first: Range<usize>, help: &str) {
    reader.report(error.also(reader.place(first), "first here").help(help));
}

/// Parses `channels keep order @label` or `channels lose nothing`, after the keyword.
fn channels(line: &mut Cursor<'_>, keyword_range: Range<usize>, tree: &mut Tree) -> Read<()> {
    let keeps_order = line.word("keep");
    if keeps_order {
        line.must_word("order")?;
    } else if line.word("lose") {
        line.must_word("nothing")?;
    } else {
        return Err(line.expected("`keep order` or `lose nothing`"));
    }

    let range = line.since(keyword_range.start);
    let first = if keeps_order {
        tree.keeps_order.as_ref().map(|(first, _)| first)
    } else {
        tree.loses_nothing.as_ref()
    };

    if let Some(first) = first {
        let span = line.reader.place(range.clone());
        let error = Diagnostic::mistake(span, "this line appears twice");
        twice(line.reader, error, first.clone(), "remove one of them");
    }

    if keeps_order {
        tree.keeps_order.get_or_insert((range, line.label()));
    } else {
        tree.loses_nothing.get_or_insert(range);
    }
    Ok(())
}

/// Parses the registers and the rules of a role.
fn members(reader: &Reader, nodes: &[Node]) -> (Vec<RegisterNode>, Vec<RuleNode>) {
    let mut registers = Vec::new();
    let mut rules = Vec::new();

    for node in nodes {
        let mut line = cursor::line(reader, node);

        if line.at_word("on") || line.at_word("action") {
            rules.extend(rule::rule(line, node));
        } else if let Ok(register) = register(&mut line) {
            line.finish();
            childless(reader, node);
            registers.push(register);
        }
    }

    (registers, rules)
}

fn register(line: &mut Cursor<'_>) -> Read<RegisterNode> {
    let start = line.here().start;
    let name = line.name("a register, `on` or `action`")?;
    let each = line.after("[", |line| {
        let role = line.name("a role")?;
        line.must("]")?;
        Ok(role)
    })?;

    if !line.symbol("=") {
        return Err(valueless(line, &name));
    }

    let FirstValue {
        first,
        any_of,
        words,
    } = first_value(line)?;

    let durable = line.word("durable");
    let shown = match line.peek() {
        Some(Token::Text(_)) => Some(text(line)?),
        _ => None,
    };
    let label = line.label();

    Ok(RegisterNode {
        name,
        each,
        first,
        any_of,
        words,
        durable,
        shown,
        label,
        range: line.since(start),
    })
}

/// Reports a line that begins with a name but does not declare a register.
fn valueless(line: &Cursor<'_>, name: &Named) -> Unreadable {
    let remedy = suggest::remedy(&name.text, ["on", "action"]);
    let help = if remedy.starts_with("did you") {
        remedy
    } else {
        "write a register as `name = first value`".into()
    };

    let message = format!("`{}` has no first value", name.text);
    line.unknown_line(name, message, help)
}

/// The part of a register's declaration after the `=`.
struct FirstValue {
    first: ExprNode,
    /// All values with which it may begin, if there are several.
    any_of: Option<ExprNode>,
    /// The words that it may hold.
    words: Vec<Named>,
}

fn first_value(line: &mut Cursor<'_>) -> Read<FirstValue> {
    // `any` can also be one of the words: `any or other`.
    let is_any_of = !is_words(line) && line.word("any");
    if is_any_of {
        line.must_word("of")?;
    }

    let may_be_numbers = is_any_of && matches!(line.peek(), Some(Token::Number(_)));
    if is_words(line) && !may_be_numbers {
        let start = line.here().start;
        let mut words = vec![line.name("a word")?];
        while line.word("or") {
            words.push(line.name("a word")?);
        }

        let all = ExprNode {
            kind: ExprKind::List(words.iter().map(expression::reference).collect()),
            range: line.since(start),
        };

        return Ok(FirstValue {
            first: expression::reference(&words[0]),
            any_of: is_any_of.then_some(all),
            words,
        });
    }

    let first = if is_any_of {
        choices(line, 0)?
    } else {
        expression(line)?
    };

    Ok(FirstValue {
        any_of: is_any_of.then(|| first.clone()),
        first,
        words: Vec::new(),
    })
}

/// Looks ahead for a list of words: `idle or preparing`.
fn is_words(line: &Cursor<'_>) -> bool {
    let text = &line.reader.source.text[line.here().end..];
    let rest = text.lines().next().unwrap_or_default().trim_start();
    rest.starts_with("or ")
}

/// The word before `losses` if some messages arrive. Elsewhere, it may be the name of a limit.
const FAIR: &str = "fair";
/// The words that can precede `per channel`.
const MESSAGES: [&str; 2] = ["message", "messages"];

/// Parses `search every order of 2 proposers, tries 1, crashes`, after the keyword.
fn search(line: &mut Cursor<'_>) -> Read<SearchNode> {
    let start = line.before().start;
    let runs = runs(line)?;
    line.must_word("of")?;

    let mut search = SearchNode {
        runs,
        cast: Vec::new(),
        limits: Vec::new(),
        crashes: false,
        duplicates: false,
        losses: false,
        fair_losses: false,
        partitions: false,
        per_channel: None,
        range: 0..0,
    };

    loop {
        covered(line, &mut search)?;
        if !line.symbol(",") {
            search.range = line.since(start);
            return Ok(search);
        }
    }
}

/// Parses `every order`, `1000 orders` or `100 runs`.
fn runs(line: &mut Cursor<'_>) -> Read<Runs<i32>> {
    let count = if line.word("every") {
        None
    } else {
        Some(line.number("`every`, or a number of orders or runs")?)
    };
    let is_order = line.word("order") || line.word("orders");

    match count {
        None if is_order => Ok(Runs::Every),
        None => Err(line.expected("`order of`")),
        Some(count) if is_order => Ok(Runs::Orders(count)),
        Some(count) if line.word("run") || line.word("runs") => Ok(Runs::Timed(count)),
        Some(_) => Err(line.expected("`orders of` or `runs of`")),
    }
}

/// Parses one option of a search: `2 proposers`, `crashes`, `tries 1`.
fn covered(line: &mut Cursor<'_>, search: &mut SearchNode) -> Read<()> {
    if let Some(Token::Number(count)) = line.peek() {
        line.next();
        let noun = line.name("a role")?;

        if MESSAGES.contains(&noun.text.as_str()) && line.word("per") {
            line.must_word("channel")?;
            search.per_channel = Some(*count);
        } else {
            search.cast.push((*count, noun));
        }
        return Ok(());
    }

    for (word, is_enabled) in [
        ("crashes", &mut search.crashes),
        ("duplicates", &mut search.duplicates),
        ("losses", &mut search.losses),
        ("partitions", &mut search.partitions),
    ] {
        if line.word(word) {
            *is_enabled = true;
            return Ok(());
        }
    }

    let limit = line
        .name("a number of actors, `crashes`, `duplicates`, `losses`, `partitions` or a limit")?;

    if limit.text == FAIR && line.word("losses") {
        search.losses = true;
        search.fair_losses = true;
    } else {
        let number = line.number("the limit's number")?;
        search.limits.push((limit, number));
    }

    Ok(())
}
