//! Parses expressions by recursive descent, and string literals with interpolated values.

use crate::builtin::{Signature, find_function};
use crate::parse::cursor::{Cursor, names};
use crate::token::{Token, tell, tokens};
use crate::tree::{Each, ExprKind, ExprNode, MessageNode, Named, Operator, Text, TextPartNode};
use diagnostic::reader::Read;
use std::ops::Range;

/// The maximum depth of nested expressions. Every later pass is recursive, so this keeps the stack
/// from overflowing.
pub const NESTING_MAX: usize = 24;

/// Builds an expression that begins at `start` and ends with the previous token.
fn node(cursor: &Cursor<'_>, start: usize, kind: ExprKind) -> ExprNode {
    ExprNode {
        kind,
        range: cursor.since(start),
    }
}

/// Parses an expression, as far as it extends.
pub fn expression(cursor: &mut Cursor<'_>) -> Read<ExprNode> {
    choice(cursor, 0)
}

/// Parses `a if c else b`, or anything that binds tighter.
fn choice(cursor: &mut Cursor<'_>, depth: usize) -> Read<ExprNode> {
    let start = cursor.here().start;
    let first = implication(cursor, depth)?;
    if !cursor.word("if") {
        return Ok(first);
    }

    let depth = deeper(cursor, depth)?;
    let condition = implication(cursor, depth)?;
    cursor.must_word("else")?;
    let otherwise = choice(cursor, depth)?;

    let kind = ExprKind::Either(Box::new(condition), Box::new(first), Box::new(otherwise));
    Ok(node(cursor, start, kind))
}

/// Parses `a implies b`, which associates to the right and is desugared to `not a or b`.
fn implication(cursor: &mut Cursor<'_>, depth: usize) -> Read<ExprNode> {
    let start = cursor.here().start;
    let left = level(cursor, 0, depth)?;
    if !cursor.word("implies") {
        return Ok(left);
    }

    let negated = ExprNode {
        range: left.range.clone(),
        kind: ExprKind::Not(Box::new(left)),
    };
    let right = implication(cursor, deeper(cursor, depth)?)?;
    let kind = ExprKind::Binary(Operator::Or, Box::new(negated), Box::new(right));
    Ok(node(cursor, start, kind))
}

/// The operators, from loose to tight.
const LEVELS: [&[(&str, Operator)]; 5] = [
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
const JOINING: usize = 1;
const COMPARING: usize = 2;
const ADDING: usize = 3;

/// Parses a left-associative chain of the operators at this precedence level.
fn level(cursor: &mut Cursor<'_>, precedence: usize, depth: usize) -> Read<ExprNode> {
    let Some(operators) = LEVELS.get(precedence) else {
        return unary(cursor, depth);
    };

    let start = cursor.here().start;
    let mut left = joined(cursor, precedence, depth)?;
    let mut chain_depth = depth;
    let next = |cursor: &mut Cursor<'_>| {
        operators
            .iter()
            .find(|(sign, _)| cursor.word(sign) || cursor.symbol(sign))
    };
    while let Some((_, operator)) = next(cursor) {
        // A chain is parsed in a loop, but each operator makes the tree one level deeper.
        chain_depth = deeper(cursor, chain_depth)?;
        let right = joined(cursor, precedence, depth)?;
        let kind = ExprKind::Binary(*operator, Box::new(left), Box::new(right));
        left = node(cursor, start, kind);

        // `a < b < c` has no meaning.
        if precedence == COMPARING {
            break;
        }
    }
    Ok(left)
}

/// Parses one operand at a precedence level. Operands of `and` may begin with `not`.
fn joined(cursor: &mut Cursor<'_>, precedence: usize, depth: usize) -> Read<ExprNode> {
    if precedence == JOINING && cursor.at_word("not") {
        negation(cursor, depth)
    } else {
        tighter(cursor, precedence, depth)
    }
}

/// Parses an expression that binds tighter than a precedence level. Operands of comparisons may be
/// of the form `log from 2`.
fn tighter(cursor: &mut Cursor<'_>, precedence: usize, depth: usize) -> Read<ExprNode> {
    let start = cursor.here().start;
    let value = level(cursor, precedence + 1, depth)?;
    if precedence != COMPARING || !cursor.word("from") {
        return Ok(value);
    }

    let index = level(cursor, ADDING, deeper(cursor, depth)?)?;
    let kind = ExprKind::From(Box::new(value), Box::new(index));
    Ok(node(cursor, start, kind))
}

/// Parses a sum. A `from` after it is left to the statement: `remove a from votes`.
pub fn sum(cursor: &mut Cursor<'_>) -> Read<ExprNode> {
    level(cursor, ADDING, 0)
}

/// Parses the set or list of a loop or a quantifier: `servers`, `log`, `1 to count(log)`.
pub fn domain(cursor: &mut Cursor<'_>, depth: usize) -> Read<ExprNode> {
    let start = cursor.here().start;
    let depth = deeper(cursor, depth)?;
    let first = tighter(cursor, COMPARING, depth)?;
    if !cursor.word("to") {
        return Ok(first);
    }

    let last = tighter(cursor, COMPARING, depth)?;
    let kind = ExprKind::Range(Box::new(first), Box::new(last));
    Ok(node(cursor, start, kind))
}

/// Parses the values after `any of`: `yes or no`, `0 to 2`, `others`.
pub fn choices(cursor: &mut Cursor<'_>, depth: usize) -> Read<ExprNode> {
    let start = cursor.here().start;
    let first = domain(cursor, depth)?;
    if !cursor.at_word("or") {
        return Ok(first);
    }

    let mut alternatives = vec![first];
    while cursor.word("or") {
        alternatives.push(level(cursor, ADDING, depth)?);
    }
    Ok(node(cursor, start, ExprKind::List(alternatives)))
}

/// Parses `not …`. It binds more loosely than a comparison: `not a = b` is `not (a = b)`.
fn negation(cursor: &mut Cursor<'_>, depth: usize) -> Read<ExprNode> {
    let start = cursor.here().start;
    cursor.word("not");

    let inner = level(cursor, COMPARING, deeper(cursor, depth)?)?;
    Ok(node(cursor, start, ExprKind::Not(Box::new(inner))))
}

/// Parses a negative, an expression in brackets, or a primary with any `[index]` and `.field`.
fn unary(cursor: &mut Cursor<'_>, depth: usize) -> Read<ExprNode> {
    let start = cursor.here().start;
    let depth = deeper(cursor, depth)?;

    if cursor.symbol("-") {
        let inner = unary(cursor, depth)?;
        return Ok(node(cursor, start, ExprKind::Negative(Box::new(inner))));
    }
    if cursor.symbol("(") {
        let inner = choice(cursor, depth)?;
        cursor.must(")")?;
        return Ok(node(cursor, start, inner.kind));
    }

    let kind = simple(cursor, depth)?;
    let mut value = node(cursor, start, kind);
    let mut chain_depth = depth;
    loop {
        let base = Box::new(value);
        let kind = if cursor.symbol("[") {
            let index = choice(cursor, depth)?;
            cursor.must("]")?;
            ExprKind::Item(base, Box::new(index))
        } else if cursor.symbol(".") {
            ExprKind::Field(base, cursor.name("the name of a register or a field")?)
        } else {
            return Ok(*base);
        };
        chain_depth = deeper(cursor, chain_depth)?;
        value = node(cursor, start, kind);
    }
}

/// Parses a number, a set, a list, or something that begins with a name.
fn simple(cursor: &mut Cursor<'_>, depth: usize) -> Read<ExprKind> {
    if let Some(Token::Number(number)) = cursor.peek() {
        cursor.next();
        return Ok(ExprKind::Number(*number));
    }
    if cursor.symbol("[") {
        return Ok(ExprKind::List(values(cursor, "]", depth)?));
    }
    if cursor.symbol("{") {
        if !is_about_each(cursor, "}") {
            return Ok(ExprKind::Set(values(cursor, "}", depth)?));
        }
        let filter = each_of(cursor, Each::Filter, depth)?;
        cursor.must("}")?;
        return Ok(filter);
    }
    if let Some(Token::Name(_)) = cursor.peek() {
        return named(cursor, depth);
    }
    Err(cursor.expected("a value"))
}

fn named(cursor: &mut Cursor<'_>, depth: usize) -> Read<ExprKind> {
    for (word, each) in [("all", Each::All), ("some", Each::Some)] {
        if cursor.word(word) {
            return each_of(cursor, each, depth);
        }
    }
    if after_message(cursor).is_some() {
        return under_way(cursor);
    }

    let name = cursor.name("a value")?;
    if name.text == "none" {
        return Ok(ExprKind::None);
    }
    if name.text == "any" && cursor.word("of") {
        return Ok(ExprKind::AnyOf(Box::new(choices(cursor, depth)?)));
    }
    if !cursor.symbol("(") {
        return Ok(ExprKind::Name(name.text));
    }

    // `first`, `last` and `count` are also functions of a whole set or list.
    let each = match find_function(&name.text).map(|builtin| builtin.signature) {
        Some(Signature::Select(_, each)) if is_about_one(cursor) => {
            return one_of(cursor, each, depth);
        }
        Some(Signature::Count) if is_about_each(cursor, ")") => Each::Count,
        Some(Signature::Sum) => Each::Sum,
        _ => return Ok(ExprKind::Call(name, values(cursor, ")", depth)?)),
    };
    let kind = each_of(cursor, each, depth)?;
    cursor.must(")")?;
    Ok(kind)
}

/// Parses `a in queue by number(a))`: the member for which a number is smallest, or largest.
fn one_of(cursor: &mut Cursor<'_>, quantifier: Each, depth: usize) -> Read<ExprKind> {
    let member = cursor.name("a name for each of them")?;
    cursor.must_word("in")?;
    let collection = domain(cursor, depth)?;
    cursor.must_word("by")?;
    let body = choice(cursor, deeper(cursor, depth)?)?;
    cursor.must(")")?;

    let members = vec![(vec![member], collection)];
    Ok(ExprKind::Each(quantifier, members, Box::new(body)))
}

/// Looks ahead for a pattern like `vote(v) from a under way`, and returns the text after it.
fn after_message<'c>(cursor: &'c Cursor<'_>) -> Option<&'c str> {
    let (message, rest) = rest_of_line(cursor).split_once(" under way")?;
    // Until `under way`, a pattern looks like a call, and the words may also belong to a pattern
    // further right. So everything before them must fit into one pattern.
    let is_pattern_char = |sign: char| sign.is_alphanumeric() || "_(), ".contains(sign);
    let is_balanced = message.matches('(').count() == message.matches(')').count();
    (message.chars().all(is_pattern_char) && is_balanced && !message.contains(" in "))
        .then_some(rest)
}

fn rest_of_line<'c>(cursor: &'c Cursor<'_>) -> &'c str {
    let text = &cursor.reader.source.text[cursor.here().start..];
    text.lines().next().unwrap_or_default()
}

/// Parses a pattern for messages in flight, with names for their values, sender and receiver.
fn under_way(cursor: &mut Cursor<'_>) -> Read<ExprKind> {
    let name = cursor.name("the name of a message")?;
    let carries = cursor.after("(", |cursor| names(cursor, "a name for a value"))?;
    let from = cursor.after("from", |cursor| cursor.name("a name for the sender"))?;
    let to = cursor.after("to", |cursor| cursor.name("a name for the receiver"))?;
    cursor.must_word("under")?;
    cursor.must_word("way")?;

    Ok(ExprKind::UnderWay(Box::new(MessageNode {
        name,
        carries,
        from,
        to,
    })))
}

/// Looks ahead for a quantified form: `count(a in acceptors: …)` has a `:`, and `count(votes)` has
/// none.
fn is_about_each(cursor: &Cursor<'_>, close: &str) -> bool {
    if let Some(rest) = after_message(cursor) {
        return rest.starts_with([':', ',']);
    }

    let line = rest_of_line(cursor);
    let (Some(in_offset), Some(colon)) = (line.find(" in "), line.find(':')) else {
        return false;
    };
    in_offset < colon && line.find(close).is_none_or(|close| in_offset < close)
}

/// Looks ahead for a loop variable: `first(a in queue by …)` has one, and `first(queue)` has none.
fn is_about_one(cursor: &Cursor<'_>) -> bool {
    let Some((name, _)) = rest_of_line(cursor).split_once(" in ") else {
        return false;
    };
    name.trim()
        .chars()
        .all(|sign| sign.is_alphanumeric() || sign == '_')
}

fn each_of(cursor: &mut Cursor<'_>, quantifier: Each, depth: usize) -> Read<ExprKind> {
    let bindings = each(cursor, depth)?;
    cursor.must(":")?;
    let body = choice(cursor, deeper(cursor, depth)?)?;
    Ok(ExprKind::Each(quantifier, bindings, Box::new(body)))
}

/// Parses loop variables with their sets or lists: `a, b in votes, i in 1 to 3`. A pattern binds
/// its own names: `vote(v) from a under way`.
pub fn each(cursor: &mut Cursor<'_>, depth: usize) -> Read<Vec<(Vec<Named>, ExprNode)>> {
    let mut bindings = Vec::new();
    loop {
        let mut names = Vec::new();
        if after_message(cursor).is_none() {
            names.push(cursor.name("a name for each of them")?);
            while cursor.symbol(",") {
                names.push(cursor.name("a name for each of them")?);
            }
            cursor.must_word("in")?;
        }

        bindings.push((names, domain(cursor, depth)?));
        if !cursor.symbol(",") {
            return Ok(bindings);
        }
    }
}

/// Parses expressions separated by commas, up to the closing bracket. The opening one has been
/// consumed.
pub fn values(cursor: &mut Cursor<'_>, close: &str, depth: usize) -> Read<Vec<ExprNode>> {
    cursor.list(close, |cursor| choice(cursor, depth))
}

/// Returns `depth + 1`, or reports that the expression is nested too deeply.
fn deeper(cursor: &Cursor<'_>, depth: usize) -> Read<usize> {
    if depth < NESTING_MAX {
        return Ok(depth + 1);
    }

    let help = format!("the maximum is {NESTING_MAX} levels; store a part of it in a register");
    Err(cursor.mistake(cursor.here(), "this expression is nested too deeply", help))
}

/// Parses a string literal, with the values between `{` and `}`.
pub fn text(cursor: &mut Cursor<'_>) -> Read<Text> {
    let Some(Token::Text(content)) = cursor.peek() else {
        return Err(cursor.expected("a text in double quotes"));
    };
    let range = cursor.here();
    cursor.next();

    let mut parts = Vec::new();
    let mut offset = 0;
    while let Some(open) = content[offset..].find(['{', '}']).map(|open| offset + open) {
        // `content` begins one byte into `range`, after the opening quote.
        let start = range.start + 1 + open;

        let close = content[open..].find('}').map(|close| open + close);
        let (true, Some(close)) = (content[open..].starts_with('{'), close) else {
            let help = "values in a text are written between `{` and `}`";
            return Err(cursor.mistake(start..start + 1, "unmatched bracket", help));
        };

        parts.push(TextPartNode::Words(content[offset..open].to_string()));
        let inside = start + 1..range.start + 1 + close;
        parts.push(TextPartNode::Value(value(cursor, inside)?));
        offset = close + 1;
    }
    parts.push(TextPartNode::Words(content[offset..].to_string()));

    parts.retain(|part| !matches!(part, TextPartNode::Words(words) if words.is_empty()));
    Ok(Text { parts, range })
}

/// Parses the expression at `range`, inside a string literal.
fn value(cursor: &Cursor<'_>, range: Range<usize>) -> Read<ExprNode> {
    let lexemes = tokens(&cursor.reader.source, range.clone());
    tell(cursor.reader, &lexemes);

    let mut inside = Cursor::new(cursor.reader, &lexemes, range.end);
    let value = expression(&mut inside)?;
    inside.finish();
    Ok(value)
}

/// Turns a name into an expression.
pub fn reference(name: &Named) -> ExprNode {
    ExprNode {
        kind: ExprKind::Name(name.text.clone()),
        range: name.range.clone(),
    }
}
