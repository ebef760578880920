//! Parses the outline of a protocol into an AST, line by line. After a syntax error, parsing
//! continues with the next line.

mod claims;
mod cursor;
mod expression;
mod rule;

use crate::ast::{
    Ast, ExprKind, ExprNode, Ident, RecordNode, RegisterNode, RoleNode, RuleNode, Runs, SearchNode,
};
use crate::lexer::Token;
use crate::outline::{OutlineNode, parse_outline};
use crate::parse::cursor::{Cursor, parse_name_list, report_if_has_indented_lines};
use crate::parse::expression::{parse_any_of_values, parse_expression, parse_interpolated_string};
use diagnostic::reader::{ErrorReported, ReadResult, Reader};
use diagnostic::{Diagnostic, Diagnostics, Source, suggest};
use std::ops::Range;
use std::sync::Arc;

/// Parses a protocol.
///
/// # Errors
///
/// All syntax errors.
pub fn parse_protocol(source: &Arc<Source>) -> Result<Ast, Diagnostics> {
    parse_appended(source, 0, Ast::default())
}

/// Parses the source from the byte offset `start` on, and adds it to the AST of what precedes it.
///
/// # Errors
///
/// All syntax errors from `start` on.
pub fn parse_appended(
    source: &Arc<Source>,
    start: usize,
    mut tree: Ast,
) -> Result<Ast, Diagnostics> {
    let diagnostics = parse_items_into(source, start, &mut tree);
    if diagnostics.is_empty() {
        Ok(tree)
    } else {
        Err(diagnostics)
    }
}

/// Parses a protocol, and returns the AST of the valid lines and the errors in the others.
pub fn parse_with_recovery(source: &Arc<Source>) -> (Ast, Diagnostics) {
    let mut tree = Ast::default();
    let diagnostics = parse_items_into(source, 0, &mut tree);
    (tree, diagnostics)
}

/// Adds the lines from the byte offset `start` on to an AST, and returns the syntax errors.
fn parse_items_into(source: &Arc<Source>, start: usize, tree: &mut Ast) -> Diagnostics {
    let reader = Reader::new(source);
    for node in parse_outline(&reader, start) {
        // The error has been reported already.
        let _ = parse_top_level_item(&reader, &node, tree);
    }
    reader.into_diagnostics()
}

/// Returns the keywords that begin top-level lines.
pub fn top_level_item_keywords() -> impl Iterator<Item = &'static str> + Clone {
    let all = ["role", "record", "limit"]
        .into_iter()
        .chain(claims::CLAIM_KEYWORDS);
    all.chain(["outcome", "channels", "search"])
}

fn parse_top_level_item(reader: &Reader, node: &OutlineNode, tree: &mut Ast) -> ReadResult<()> {
    let mut line = cursor::line_cursor(reader, node);
    let keyword_range = line.next_range();
    let word = match line.next_token().map(|lexeme| &lexeme.token) {
        Some(Token::Name(word)) => word.as_str(),
        Some(Token::Invalid(_)) => return Err(ErrorReported),
        _ => "",
    };

    match word {
        "role" => {
            let name = line.expect_name("a role name")?;
            let plural = line
                .parse_if_prefixed(",", |line| line.expect_name("the plural of the role name"))?;
            let outside = line.eat_word("outside");
            line.expect_end_of_line();

            let (registers, rules) = parse_role_body(reader, &node.children);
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
            let name = line.expect_name("a record name")?;
            line.expect_symbol("(")?;
            let fields = parse_name_list(&mut line, "a field name")?;
            tree.records.push(RecordNode { name, fields });
        }

        "limit" => {
            let name = line.expect_name("a limit name")?;
            line.expect_symbol("=")?;
            tree.limits
                .push((name, line.expect_number("a whole number")?));
        }

        _ if claims::CLAIM_KEYWORDS.contains(&word) => {
            return claims::parse_claim(word, line, node, tree);
        }
        "outcome" => parse_outcome(&mut line, keyword_range, tree)?,
        "channels" => parse_channel_guarantee(&mut line, keyword_range, tree)?,
        "search" => tree.searches.push(parse_search(&mut line)?),

        _ => {
            let first_word = Ident {
                text: reader.source.text[keyword_range.clone()].to_string(),
                range: keyword_range,
            };

            let message = format!("a line cannot start with `{}` here", first_word.text);
            let help = suggest::unknown_name_help(&first_word.text, top_level_item_keywords());
            return Err(line.report_unknown_first_word(&first_word, message, help));
        }
    }

    line.expect_end_of_line();
    report_if_has_indented_lines(reader, node);
    Ok(())
}

/// Parses `outcome learner.request`, after the keyword.
fn parse_outcome(
    line: &mut Cursor<'_>,
    keyword_range: Range<usize>,
    tree: &mut Ast,
) -> ReadResult<()> {
    let role = line.expect_name("a role")?;
    line.expect_symbol(".")?;
    let outcome = (role, line.expect_name("a register")?);

    if let Some((first, _)) = &tree.outcome {
        let error = Diagnostic::error(
            line.reader.span(keyword_range),
            "there can be only one `outcome`",
        );
        report_duplicate(line.reader, error, first.range.clone(), "keep one of them");
    }
    tree.outcome.get_or_insert(outcome);
    Ok(())
}

/// Reports a repeated line, and points to its first occurrence.
fn report_duplicate(reader: &Reader, error: Diagnostic, first: Range<usize>, help: &str) {
    reader.report(
        error
            .with_related_span(reader.span(first), "first defined here")
            .help(help),
    );
}

/// Parses `channels keep order @label` or `channels lose nothing`, after the keyword.
fn parse_channel_guarantee(
    line: &mut Cursor<'_>,
    keyword_range: Range<usize>,
    tree: &mut Ast,
) -> ReadResult<()> {
    let keeps_order = line.eat_word("keep");
    if keeps_order {
        line.expect_word("order")?;
    } else if line.eat_word("lose") {
        line.expect_word("nothing")?;
    } else {
        return Err(line.report_expected("`keep order` or `lose nothing`"));
    }

    let range = line.range_since(keyword_range.start);
    let first = if keeps_order {
        tree.keeps_order.as_ref().map(|(first, _)| first)
    } else {
        tree.loses_nothing.as_ref()
    };

    if let Some(first) = first {
        let span = line.reader.span(range.clone());
        let error = Diagnostic::error(span, "this line appears twice");
        report_duplicate(line.reader, error, first.clone(), "remove one of them");
    }

    if keeps_order {
        tree.keeps_order.get_or_insert((range, line.eat_label()));
    } else {
        tree.loses_nothing.get_or_insert(range);
    }
    Ok(())
}

/// Parses the registers and the rules of a role.
fn parse_role_body(reader: &Reader, nodes: &[OutlineNode]) -> (Vec<RegisterNode>, Vec<RuleNode>) {
    let mut registers = Vec::new();
    let mut rules = Vec::new();

    for node in nodes {
        let mut line = cursor::line_cursor(reader, node);

        if line.is_at_word("on") || line.is_at_word("action") {
            rules.extend(rule::parse_rule(line, node));
        } else if let Ok(register) = parse_register(&mut line) {
            line.expect_end_of_line();
            report_if_has_indented_lines(reader, node);
            registers.push(register);
        }
    }

    (registers, rules)
}

fn parse_register(line: &mut Cursor<'_>) -> ReadResult<RegisterNode> {
    let start = line.next_range().start;
    let name = line.expect_name("a register, `on` or `action`")?;
    let each = line.parse_if_prefixed("[", |line| {
        let role = line.expect_name("a role")?;
        line.expect_symbol("]")?;
        Ok(role)
    })?;

    if !line.eat_symbol("=") {
        return Err(report_missing_initial_value(line, &name));
    }

    let Initializer {
        first,
        any_of,
        words,
    } = parse_initializer(line)?;

    let durable = line.eat_word("durable");
    let shown = match line.peek() {
        Some(Token::Text(_)) => Some(parse_interpolated_string(line)?),
        _ => None,
    };
    let label = line.eat_label();

    Ok(RegisterNode {
        name,
        table_role: each,
        initial: first,
        any_of,
        words,
        durable,
        display: shown,
        label,
        range: line.range_since(start),
    })
}

/// Reports a line that begins with a name but does not declare a register.
fn report_missing_initial_value(line: &Cursor<'_>, name: &Ident) -> ErrorReported {
    let remedy = suggest::unknown_name_help(&name.text, ["on", "action"]);
    let help = if remedy.starts_with("did you") {
        remedy
    } else {
        "declare a register as `name = initial value`".into()
    };

    let message = format!("`{}` has no initial value", name.text);
    line.report_unknown_first_word(name, message, help)
}

/// The part of a register's declaration after the `=`.
struct Initializer {
    first: ExprNode,
    /// All values with which it may begin, if there are several.
    any_of: Option<ExprNode>,
    /// The words that it may hold.
    words: Vec<Ident>,
}

fn parse_initializer(line: &mut Cursor<'_>) -> ReadResult<Initializer> {
    // `any` can also be one of the words: `any or other`.
    let is_any_of = !is_at_word_list(line) && line.eat_word("any");
    if is_any_of {
        line.expect_word("of")?;
    }

    let may_be_numbers = is_any_of && matches!(line.peek(), Some(Token::Number(_)));
    if is_at_word_list(line) && !may_be_numbers {
        let start = line.next_range().start;
        let mut words = vec![line.expect_name("a word")?];
        while line.eat_word("or") {
            words.push(line.expect_name("a word")?);
        }

        let all = ExprNode {
            kind: ExprKind::List(words.iter().map(expression::name_to_expr).collect()),
            range: line.range_since(start),
        };

        return Ok(Initializer {
            first: expression::name_to_expr(&words[0]),
            any_of: is_any_of.then_some(all),
            words,
        });
    }

    let first = if is_any_of {
        parse_any_of_values(line, 0)?
    } else {
        parse_expression(line)?
    };

    Ok(Initializer {
        any_of: is_any_of.then(|| first.clone()),
        first,
        words: Vec::new(),
    })
}

/// Looks ahead for a list of words: `idle or preparing`.
fn is_at_word_list(line: &Cursor<'_>) -> bool {
    let text = &line.reader.source.text[line.next_range().end..];
    let rest = text.lines().next().unwrap_or_default().trim_start();
    rest.starts_with("or ")
}

/// The word before `losses` if some messages arrive. Elsewhere, it may be the name of a limit.
const FAIR: &str = "fair";
/// The words that can precede `per channel`.
const MESSAGES: [&str; 2] = ["message", "messages"];

/// Parses `search every order of 2 proposers, tries 1, crashes`, after the keyword.
fn parse_search(line: &mut Cursor<'_>) -> ReadResult<SearchNode> {
    let start = line.previous_range().start;
    let runs = parse_search_runs(line)?;
    line.expect_word("of")?;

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
        parse_search_option(line, &mut search)?;
        if !line.eat_symbol(",") {
            search.range = line.range_since(start);
            return Ok(search);
        }
    }
}

/// Parses `every order`, `1000 orders` or `100 runs`.
fn parse_search_runs(line: &mut Cursor<'_>) -> ReadResult<Runs<i32>> {
    let count = if line.eat_word("every") {
        None
    } else {
        Some(line.expect_number("`every`, or a number of orders or runs")?)
    };
    let is_order = line.eat_word("order") || line.eat_word("orders");

    match count {
        None if is_order => Ok(Runs::Every),
        None => Err(line.report_expected("`order of`")),
        Some(count) if is_order => Ok(Runs::Orders(count)),
        Some(count) if line.eat_word("run") || line.eat_word("runs") => Ok(Runs::Timed(count)),
        Some(_) => Err(line.report_expected("`orders of` or `runs of`")),
    }
}

/// Parses one option of a search: `2 proposers`, `crashes`, `tries 1`.
fn parse_search_option(line: &mut Cursor<'_>, search: &mut SearchNode) -> ReadResult<()> {
    if let Some(Token::Number(count)) = line.peek() {
        line.next_token();
        let noun = line.expect_name("a role")?;

        if MESSAGES.contains(&noun.text.as_str()) && line.eat_word("per") {
            line.expect_word("channel")?;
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
        if line.eat_word(word) {
            *is_enabled = true;
            return Ok(());
        }
    }

    let limit = line.expect_name(
        "a number of actors, `crashes`, `duplicates`, `losses`, `partitions` or a limit",
    )?;

    if limit.text == FAIR && line.eat_word("losses") {
        search.losses = true;
        search.fair_losses = true;
    } else {
        let number = line.expect_number("a value for the limit")?;
        search.limits.push((limit, number));
    }

    Ok(())
}
