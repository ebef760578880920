//! Parses expressions by recursive descent, and string literals with interpolated values.

use crate::ast::{
    ExprKind, ExprNode, Ident, MessagePattern, Operator, Quantifier, Text, TextPartNode,
};
use crate::builtin::{Signature, find_builtin};
use crate::lexer::{Token, report_lex_errors, tokenize};
use crate::parse::cursor::{Cursor, parse_name_list};
use diagnostic::reader::ReadResult;
use std::ops::Range;

/// The maximum depth of nested expressions. Every later pass is recursive, so this keeps the stack
/// from overflowing.
pub const NESTING_MAX: usize = 24;

/// Builds an expression that begins at `start` and ends with the previous token.
fn node_ending_at_cursor(cursor: &Cursor<'_>, start: usize, kind: ExprKind) -> ExprNode {
    ExprNode {
        kind,
        range: cursor.range_since(start),
    }
}

/// Parses an expression, as far as it extends.
pub fn parse_expression(cursor: &mut Cursor<'_>) -> ReadResult<ExprNode> {
    parse_conditional(cursor, 0)
}

/// Parses `a if c else b`, or anything that binds tighter.
fn parse_conditional(cursor: &mut Cursor<'_>, depth: usize) -> ReadResult<ExprNode> {
    let start = cursor.next_range().start;
    let first = parse_implication(cursor, depth)?;
    if !cursor.eat_word("if") {
        return Ok(first);
    }

    let depth = next_depth_within_limit(cursor, depth)?;
    let condition = parse_implication(cursor, depth)?;
    cursor.expect_word("else")?;
    let otherwise = parse_conditional(cursor, depth)?;

    let kind = ExprKind::Conditional(Box::new(condition), Box::new(first), Box::new(otherwise));
    Ok(node_ending_at_cursor(cursor, start, kind))
}

/// Parses `a implies b`, which associates to the right and is desugared to `not a or b`.
fn parse_implication(cursor: &mut Cursor<'_>, depth: usize) -> ReadResult<ExprNode> {
    let start = cursor.next_range().start;
    let left = parse_binary(cursor, 0, depth)?;
    if !cursor.eat_word("implies") {
        return Ok(left);
    }

    let negated = ExprNode {
        range: left.range.clone(),
        kind: ExprKind::Not(Box::new(left)),
    };
    let right = parse_implication(cursor, next_depth_within_limit(cursor, depth)?)?;
    let kind = ExprKind::Binary(Operator::Or, Box::new(negated), Box::new(right));
    Ok(node_ending_at_cursor(cursor, start, kind))
}

/// The operators, from loose to tight.
const PRECEDENCE_LEVELS: [&[(&str, Operator)]; 5] = [
    &[("or", Operator::Or)],
    &[("and", Operator::And)],
    &[
        ("=", Operator::Equal),
        ("!=", Operator::Unequal),
        ("<", Operator::Less),
        ("<=", Operator::LessOrEqual),
        (">", Operator::Greater),
        (">=", Operator::GreaterOrEqual),
        ("in", Operator::In),
    ],
    &[("+", Operator::Plus), ("-", Operator::Minus)],
    &[
        ("*", Operator::Times),
        ("/", Operator::Divided),
        ("mod", Operator::Remainder),
    ],
];
// Indices into the table above.
const AND_LEVEL: usize = 1;
const COMPARISON_LEVEL: usize = 2;
const ADDITIVE_LEVEL: usize = 3;

/// Parses a left-associative chain of the operators at this precedence level.
fn parse_binary(cursor: &mut Cursor<'_>, precedence: usize, depth: usize) -> ReadResult<ExprNode> {
    let Some(operators) = PRECEDENCE_LEVELS.get(precedence) else {
        return parse_unary(cursor, depth);
    };

    let start = cursor.next_range().start;
    let mut left = parse_operand(cursor, precedence, depth)?;
    let mut chain_depth = depth;
    let next = |cursor: &mut Cursor<'_>| {
        operators
            .iter()
            .find(|(sign, _)| cursor.eat_word(sign) || cursor.eat_symbol(sign))
    };
    while let Some((_, operator)) = next(cursor) {
        // A chain is parsed in a loop, but each operator makes the tree one level deeper.
        chain_depth = next_depth_within_limit(cursor, chain_depth)?;
        let right = parse_operand(cursor, precedence, depth)?;
        let kind = ExprKind::Binary(*operator, Box::new(left), Box::new(right));
        left = node_ending_at_cursor(cursor, start, kind);

        // `a < b < c` has no meaning.
        if precedence == COMPARISON_LEVEL {
            break;
        }
    }
    Ok(left)
}

/// Parses one operand at a precedence level. Operands of `and` may begin with `not`.
fn parse_operand(cursor: &mut Cursor<'_>, precedence: usize, depth: usize) -> ReadResult<ExprNode> {
    if precedence == AND_LEVEL && cursor.is_at_word("not") {
        parse_not(cursor, depth)
    } else {
        parse_above_precedence(cursor, precedence, depth)
    }
}

/// Parses an expression that binds tighter than a precedence level. Operands of comparisons may be
/// of the form `log from 2`.
fn parse_above_precedence(
    cursor: &mut Cursor<'_>,
    precedence: usize,
    depth: usize,
) -> ReadResult<ExprNode> {
    let start = cursor.next_range().start;
    let value = parse_binary(cursor, precedence + 1, depth)?;
    if precedence != COMPARISON_LEVEL || !cursor.eat_word("from") {
        return Ok(value);
    }

    let index = parse_binary(
        cursor,
        ADDITIVE_LEVEL,
        next_depth_within_limit(cursor, depth)?,
    )?;
    let kind = ExprKind::Suffix(Box::new(value), Box::new(index));
    Ok(node_ending_at_cursor(cursor, start, kind))
}

/// Parses a sum. A `from` after it is left to the statement: `remove a from votes`.
pub fn parse_additive(cursor: &mut Cursor<'_>) -> ReadResult<ExprNode> {
    parse_binary(cursor, ADDITIVE_LEVEL, 0)
}

/// Parses the set or list of a loop or a quantifier: `servers`, `log`, `1 to count(log)`.
pub fn parse_domain(cursor: &mut Cursor<'_>, depth: usize) -> ReadResult<ExprNode> {
    let start = cursor.next_range().start;
    let depth = next_depth_within_limit(cursor, depth)?;
    let first = parse_above_precedence(cursor, COMPARISON_LEVEL, depth)?;
    if !cursor.eat_word("to") {
        return Ok(first);
    }

    let last = parse_above_precedence(cursor, COMPARISON_LEVEL, depth)?;
    let kind = ExprKind::Range(Box::new(first), Box::new(last));
    Ok(node_ending_at_cursor(cursor, start, kind))
}

/// Parses the values after `any of`: `yes or no`, `0 to 2`, `others`.
pub fn parse_any_of_values(cursor: &mut Cursor<'_>, depth: usize) -> ReadResult<ExprNode> {
    let start = cursor.next_range().start;
    let first = parse_domain(cursor, depth)?;
    if !cursor.is_at_word("or") {
        return Ok(first);
    }

    let mut alternatives = vec![first];
    while cursor.eat_word("or") {
        // Each alternative is parsed above the level of `or`, which would otherwise swallow the
        // rest.
        alternatives.push(parse_binary(cursor, ADDITIVE_LEVEL, depth)?);
    }
    Ok(node_ending_at_cursor(
        cursor,
        start,
        ExprKind::List(alternatives),
    ))
}

/// Parses `not …`. It binds more loosely than a comparison: `not a = b` is `not (a = b)`.
fn parse_not(cursor: &mut Cursor<'_>, depth: usize) -> ReadResult<ExprNode> {
    let start = cursor.next_range().start;
    cursor.eat_word("not");

    let inner = parse_binary(
        cursor,
        COMPARISON_LEVEL,
        next_depth_within_limit(cursor, depth)?,
    )?;
    Ok(node_ending_at_cursor(
        cursor,
        start,
        ExprKind::Not(Box::new(inner)),
    ))
}

/// Parses a negative, an expression in brackets, or a primary with any `[index]` and `.field`.
fn parse_unary(cursor: &mut Cursor<'_>, depth: usize) -> ReadResult<ExprNode> {
    let start = cursor.next_range().start;
    let depth = next_depth_within_limit(cursor, depth)?;

    if cursor.eat_symbol("-") {
        let inner = parse_unary(cursor, depth)?;
        return Ok(node_ending_at_cursor(
            cursor,
            start,
            ExprKind::Negative(Box::new(inner)),
        ));
    }
    if cursor.eat_symbol("(") {
        let inner = parse_conditional(cursor, depth)?;
        cursor.expect_symbol(")")?;
        // Brackets leave no node of their own, but they widen the range for errors.
        return Ok(node_ending_at_cursor(cursor, start, inner.kind));
    }

    let kind = parse_primary(cursor, depth)?;
    let mut value = node_ending_at_cursor(cursor, start, kind);
    let mut chain_depth = depth;
    loop {
        let base = Box::new(value);
        let kind = if cursor.eat_symbol("[") {
            let index = parse_conditional(cursor, depth)?;
            cursor.expect_symbol("]")?;
            ExprKind::Index(base, Box::new(index))
        } else if cursor.eat_symbol(".") {
            ExprKind::Field(base, cursor.expect_name("a register or field name")?)
        } else {
            return Ok(*base);
        };
        chain_depth = next_depth_within_limit(cursor, chain_depth)?;
        value = node_ending_at_cursor(cursor, start, kind);
    }
}

/// Parses a number, a set, a list, or something that begins with a name.
fn parse_primary(cursor: &mut Cursor<'_>, depth: usize) -> ReadResult<ExprKind> {
    if let Some(Token::Number(number)) = cursor.peek() {
        cursor.next_token();
        return Ok(ExprKind::Number(*number));
    }
    if cursor.eat_symbol("[") {
        return Ok(ExprKind::List(parse_expression_list(cursor, "]", depth)?));
    }
    if cursor.eat_symbol("{") {
        if !is_at_quantifier(cursor, "}") {
            return Ok(ExprKind::Set(parse_expression_list(cursor, "}", depth)?));
        }
        let filter = parse_quantifier(cursor, Quantifier::Filter, depth)?;
        cursor.expect_symbol("}")?;
        return Ok(filter);
    }
    if let Some(Token::Name(_)) = cursor.peek() {
        return parse_name_or_call(cursor, depth);
    }
    Err(cursor.report_expected("a value"))
}

fn parse_name_or_call(cursor: &mut Cursor<'_>, depth: usize) -> ReadResult<ExprKind> {
    for (word, each) in [("all", Quantifier::All), ("some", Quantifier::Some)] {
        if cursor.eat_word(word) {
            return parse_quantifier(cursor, each, depth);
        }
    }
    // This comes before names and calls, because a pattern begins like them.
    if peek_past_message_pattern(cursor).is_some() {
        return parse_message_pattern(cursor);
    }

    let name = cursor.expect_name("a value")?;
    if name.text == "none" {
        return Ok(ExprKind::None);
    }
    if name.text == "any" && cursor.eat_word("of") {
        return Ok(ExprKind::AnyOf(Box::new(parse_any_of_values(
            cursor, depth,
        )?)));
    }
    if !cursor.eat_symbol("(") {
        return Ok(ExprKind::Name(name.text));
    }

    // `first`, `last` and `count` are also functions of a whole set or list.
    let each = match find_builtin(&name.text).map(|builtin| builtin.signature) {
        Some(Signature::Select(_, each)) if is_at_loop_variable(cursor) => {
            return parse_first_or_last_by(cursor, each, depth);
        }
        Some(Signature::Count) if is_at_quantifier(cursor, ")") => Quantifier::Count,
        Some(Signature::Sum) => Quantifier::Sum,
        _ => {
            return Ok(ExprKind::Call(
                name,
                parse_expression_list(cursor, ")", depth)?,
            ));
        }
    };
    let kind = parse_quantifier(cursor, each, depth)?;
    cursor.expect_symbol(")")?;
    Ok(kind)
}

/// Parses `a in queue by number(a))`: the member for which a number is smallest, or largest.
fn parse_first_or_last_by(
    cursor: &mut Cursor<'_>,
    quantifier: Quantifier,
    depth: usize,
) -> ReadResult<ExprKind> {
    let member = cursor.expect_name("a loop variable")?;
    cursor.expect_word("in")?;
    let collection = parse_domain(cursor, depth)?;
    cursor.expect_word("by")?;
    let body = parse_conditional(cursor, next_depth_within_limit(cursor, depth)?)?;
    cursor.expect_symbol(")")?;

    let members = vec![(vec![member], collection)];
    Ok(ExprKind::Each(quantifier, members, Box::new(body)))
}

/// Looks ahead for a pattern like `vote(v) from a under way`, and returns the text after it.
fn peek_past_message_pattern<'c>(cursor: &'c Cursor<'_>) -> Option<&'c str> {
    let (message, rest) = rest_of_line(cursor).split_once(" under way")?;
    // Until `under way`, a pattern looks like a call, and the words may also belong to a pattern
    // further right. So everything before them must fit into one pattern.
    let is_pattern_char = |sign: char| sign.is_alphanumeric() || "_(), ".contains(sign);
    let is_balanced = message.matches('(').count() == message.matches(')').count();
    (message.chars().all(is_pattern_char) && is_balanced && !message.contains(" in "))
        .then_some(rest)
}

fn rest_of_line<'c>(cursor: &'c Cursor<'_>) -> &'c str {
    let text = &cursor.reader.source.text[cursor.next_range().start..];
    text.lines().next().unwrap_or_default()
}

/// Parses a pattern for messages in flight, with names for their values, sender and receiver.
fn parse_message_pattern(cursor: &mut Cursor<'_>) -> ReadResult<ExprKind> {
    let name = cursor.expect_name("a message name")?;
    let carries =
        cursor.parse_if_prefixed("(", |cursor| parse_name_list(cursor, "a name for a value"))?;
    let from =
        cursor.parse_if_prefixed("from", |cursor| cursor.expect_name("a name for the sender"))?;
    let to =
        cursor.parse_if_prefixed("to", |cursor| cursor.expect_name("a name for the receiver"))?;
    cursor.expect_word("under")?;
    cursor.expect_word("way")?;

    Ok(ExprKind::UnderWay(Box::new(MessagePattern {
        name,
        carries,
        from,
        to,
    })))
}

/// Looks ahead for a quantified form: `count(a in acceptors: …)` has a `:`, and `count(votes)` has
/// none.
fn is_at_quantifier(cursor: &Cursor<'_>, close: &str) -> bool {
    if let Some(rest) = peek_past_message_pattern(cursor) {
        return rest.starts_with([':', ',']);
    }

    let line = rest_of_line(cursor);
    // The ` in ` must come before the closing bracket, or it belongs to something further right.
    let (Some(in_offset), Some(colon)) = (line.find(" in "), line.find(':')) else {
        return false;
    };
    in_offset < colon && line.find(close).is_none_or(|close| in_offset < close)
}

/// Looks ahead for a loop variable: `first(a in queue by …)` has one, and `first(queue)` has none.
fn is_at_loop_variable(cursor: &Cursor<'_>) -> bool {
    let Some((name, _)) = rest_of_line(cursor).split_once(" in ") else {
        return false;
    };
    name.trim()
        .chars()
        .all(|sign| sign.is_alphanumeric() || sign == '_')
}

fn parse_quantifier(
    cursor: &mut Cursor<'_>,
    quantifier: Quantifier,
    depth: usize,
) -> ReadResult<ExprKind> {
    let bindings = parse_bindings(cursor, depth)?;
    cursor.expect_symbol(":")?;
    let body = parse_conditional(cursor, next_depth_within_limit(cursor, depth)?)?;
    Ok(ExprKind::Each(quantifier, bindings, Box::new(body)))
}

/// Parses loop variables with their sets or lists: `a, b in votes, i in 1 to 3`. A pattern binds
/// its own names: `vote(v) from a under way`.
pub fn parse_bindings(
    cursor: &mut Cursor<'_>,
    depth: usize,
) -> ReadResult<Vec<(Vec<Ident>, ExprNode)>> {
    let mut bindings = Vec::new();
    loop {
        let mut names = Vec::new();
        if peek_past_message_pattern(cursor).is_none() {
            names.push(cursor.expect_name("a loop variable")?);
            while cursor.eat_symbol(",") {
                names.push(cursor.expect_name("a loop variable")?);
            }
            cursor.expect_word("in")?;
        }

        bindings.push((names, parse_domain(cursor, depth)?));
        if !cursor.eat_symbol(",") {
            return Ok(bindings);
        }
    }
}

/// Parses expressions separated by commas, up to the closing bracket. The opening one has been
/// consumed.
pub fn parse_expression_list(
    cursor: &mut Cursor<'_>,
    close: &str,
    depth: usize,
) -> ReadResult<Vec<ExprNode>> {
    cursor.parse_comma_separated(close, |cursor| parse_conditional(cursor, depth))
}

/// Returns `depth + 1`, or reports that the expression is nested too deeply.
fn next_depth_within_limit(cursor: &Cursor<'_>, depth: usize) -> ReadResult<usize> {
    if depth < NESTING_MAX {
        return Ok(depth + 1);
    }

    let help = format!("the maximum is {NESTING_MAX} levels; store part of it in a register");
    Err(cursor.report_error(
        cursor.next_range(),
        "this expression is nested too deeply",
        help,
    ))
}

/// Parses a string literal, with the values between `{` and `}`.
pub fn parse_interpolated_string(cursor: &mut Cursor<'_>) -> ReadResult<Text> {
    let Some(Token::Text(content)) = cursor.peek() else {
        return Err(cursor.report_expected("a string in double quotes"));
    };
    let range = cursor.next_range();
    cursor.next_token();

    let mut parts = Vec::new();
    let mut offset = 0;
    while let Some(open) = content[offset..].find(['{', '}']).map(|open| offset + open) {
        // `content` begins one byte into `range`, after the opening quote.
        let start = range.start + 1 + open;

        let close = content[open..].find('}').map(|close| open + close);
        let (true, Some(close)) = (content[open..].starts_with('{'), close) else {
            let help = "in a string, put each value between `{` and `}`";
            return Err(cursor.report_error(start..start + 1, "unmatched brace", help));
        };

        parts.push(TextPartNode::Words(content[offset..open].to_string()));
        let inside = start + 1..range.start + 1 + close;
        parts.push(TextPartNode::Value(parse_interpolation(cursor, inside)?));
        offset = close + 1;
    }
    parts.push(TextPartNode::Words(content[offset..].to_string()));

    parts.retain(|part| !matches!(part, TextPartNode::Words(words) if words.is_empty()));
    Ok(Text { parts, range })
}

/// Parses the expression at `range`, inside a string literal.
fn parse_interpolation(cursor: &Cursor<'_>, range: Range<usize>) -> ReadResult<ExprNode> {
    let lexemes = tokenize(&cursor.reader.source, range.clone());
    report_lex_errors(cursor.reader, &lexemes);

    let mut inside = Cursor::new(cursor.reader, &lexemes, range.end);
    let value = parse_expression(&mut inside)?;
    inside.expect_end_of_line();
    Ok(value)
}

/// Turns a name into an expression.
pub fn name_to_expr(name: &Ident) -> ExprNode {
    ExprNode {
        kind: ExprKind::Name(name.text.clone()),
        range: name.range.clone(),
    }
}
