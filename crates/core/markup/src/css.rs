//! Splits CSS into rules, declarations and function calls.

use cssparser::{ParseError, Parser, Token};

/// A CSS rule or declaration, as slices of the source.
#[derive(Clone, Copy, Debug)]
pub struct Rule<'a> {
    /// The whole rule, with the whitespace and comments before it.
    pub text: &'a str,
    /// The part before its block or its semicolon: selectors, `@media …`, or a declaration.
    pub prelude: &'a str,
    /// The text between its braces. `None` for a rule without a block, and for the text after the
    /// last rule.
    pub block: Option<&'a str>,
}

/// Parses a style sheet, or the block of a rule such as `@media`. Concatenating the `text` of the
/// results gives the input.
pub fn parse_css_rules(css: &str) -> Vec<Rule<'_>> {
    let mut parser = Parser::new(css);
    let mut rules = Vec::new();
    loop {
        let text_start = parser.position();
        parser.skip_whitespace();
        let start = parser.position();

        let (end, block, is_last) = loop {
            let end = parser.position();
            match parser.next().cloned() {
                Ok(Token::CurlyBracketBlock) => {
                    break (end, Some(consume_block(&mut parser)), false);
                }
                Ok(Token::Semicolon) => break (end, None, false),
                Ok(token) if opens_block(&token) => drop(consume_block(&mut parser)),
                Ok(_) => {}
                Err(_) => break (end, None, true),
            }
        };

        let prelude = parser.slice(start..end).trim_end();
        rules.push(Rule {
            text: parser.slice_from(text_start),
            prelude,
            block,
        });
        if is_last {
            return rules;
        }
    }
}

/// Limits generated rules to the descendants of `parent`, as nesting would in newer browsers. They
/// have no at-rules, and no commas or braces inside their selectors.
pub fn limit_to_descendants(rules: &str, parent: &str) -> String {
    let mut limited = String::new();
    for rule in rules.split_inclusive('}') {
        let (selectors, block) = rule.split_once('{').unwrap_or_default();
        let selectors = selectors.replace(',', &format!(",{parent} "));
        limited.extend([parent, " ", &selectors, "{", block]);
    }
    limited
}

/// Parses the declarations in a block into names and values. Nested rules are skipped.
pub fn parse_css_declarations(block: &str) -> Vec<(&str, &str)> {
    let declarations = split_outside_brackets(block, &Token::Semicolon)
        .into_iter()
        .filter(|part| !part.contains('{'))
        .filter_map(|declaration| declaration.split_once(':'));
    declarations
        .map(|(name, value)| (name.trim(), value.trim()))
        .collect()
}

/// Splits CSS at each `separator` that is not inside brackets, strings or comments.
pub fn split_outside_brackets<'a>(text: &'a str, separator: &Token<'_>) -> Vec<&'a str> {
    let mut parser = Parser::new(text);
    let mut parts = Vec::new();

    parser.skip_whitespace();
    let mut start = parser.position();

    loop {
        let end = parser.position();
        match parser.next().cloned() {
            Ok(token) if token == *separator => {
                parts.push(parser.slice(start..end).trim_end());
                parser.skip_whitespace();
                start = parser.position();
            }
            Ok(token) if opens_block(&token) => drop(consume_block(&mut parser)),
            Ok(_) => {}
            Err(_) => {
                parts.push(parser.slice_from(start).trim_end());
                return parts;
            }
        }
    }
}

/// Replaces each call of `function` in a value, innermost first, with the result of `replacement`
/// for its arguments.
pub fn replace_function_calls(
    value: &str,
    function: &str,
    replacement: fn(&[String]) -> String,
) -> String {
    // Most values have no such call, and need not be tokenized.
    if !value.to_ascii_lowercase().contains(function) {
        return value.to_string();
    }

    let mut parser = Parser::new(value);
    let mut text = String::new();

    loop {
        let start = parser.position();
        let Ok(token) = parser.next_including_whitespace_and_comments().cloned() else {
            return text;
        };

        let opening = parser.slice_from(start);
        if !opens_block(&token) {
            text.push_str(opening);
            continue;
        }

        let inner = consume_block(&mut parser);
        let closing = &parser.slice_from(start)[opening.len() + inner.len()..];
        let recurse = |part| replace_function_calls(part, function, replacement);

        match token {
            Token::Function(name) if name.eq_ignore_ascii_case(function) => {
                let arguments = split_outside_brackets(inner, &Token::Comma)
                    .into_iter()
                    .map(recurse);
                text.push_str(&replacement(&arguments.collect::<Vec<_>>()));
            }
            // Any other bracket is kept, but may contain calls.
            _ => text.extend([opening, &recurse(inner), closing]),
        }
    }
}

/// Replaces a unit wherever it follows a number, but not in names, strings or URLs.
pub fn replace_unit(value: &str, unit: &str, replacement: &str) -> String {
    let mut parser = Parser::new(value);
    let mut text = String::new();
    loop {
        let start = parser.position();
        let Ok(token) = parser.next_including_whitespace_and_comments().cloned() else {
            return text;
        };

        let source = parser.slice_from(start);
        let number = source.strip_suffix(unit);
        match (&token, number) {
            (Token::Dimension { unit: own, .. }, Some(number)) if **own == *unit => {
                text.extend([number, replacement]);
            }
            _ if opens_block(&token) => {
                let inner = consume_block(&mut parser);
                let closing = &parser.slice_from(start)[source.len() + inner.len()..];
                text.extend([source, &replace_unit(inner, unit, replacement), closing]);
            }
            _ => text.push_str(source),
        }
    }
}

/// Calls `parse` for the block that the last token has opened, unless that is nested too deeply.
pub(crate) fn parse_block<'i>(parser: &mut Parser<'i>, parse: impl FnOnce(&mut Parser<'i>)) {
    let _ = parser.parse_nested_block(|inner| {
        parse(inner);
        Ok::<_, ParseError<()>>(())
    });
}

/// Empties each comment. It cannot go entirely, because it may separate two words.
pub fn remove_comments(css: &str) -> String {
    fn collect(parser: &mut Parser<'_>, comments: &mut Vec<(usize, usize)>) {
        loop {
            let start = parser.position().byte_index();
            match parser.next_including_whitespace_and_comments() {
                Err(_) => return,
                Ok(Token::Comment(_)) => comments.push((start, parser.position().byte_index())),
                Ok(
                    Token::CurlyBracketBlock
                    | Token::SquareBracketBlock
                    | Token::ParenthesisBlock
                    | Token::Function(_),
                ) => parse_block(parser, |inner| collect(inner, comments)),
                Ok(_) => {}
            }
        }
    }

    let mut comments = Vec::new();
    if css.contains("/*") {
        collect(&mut Parser::new(css), &mut comments);
    }
    let mut output = String::new();
    let mut copied = 0;
    for (start, end) in comments {
        output += &css[copied..start];
        output += "/**/";
        copied = end;
    }
    output + &css[copied..]
}

/// Whether a token opens a bracket or a function call.
fn opens_block(token: &Token<'_>) -> bool {
    use Token::{CurlyBracketBlock, Function, ParenthesisBlock, SquareBracketBlock};
    matches!(
        token,
        Function(_) | ParenthesisBlock | SquareBracketBlock | CurlyBracketBlock
    )
}

/// Consumes the block that has just been opened, and returns the text inside it.
fn consume_block<'a>(parser: &mut Parser<'a>) -> &'a str {
    let inner = parser.parse_nested_block(|inner| {
        let start = inner.position();
        while inner.next().is_ok() {}
        Ok::<_, ParseError<()>>(inner.slice_from(start))
    });
    inner.unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::{parse_css_declarations, parse_css_rules, replace_function_calls};

    #[test]
    fn a_style_is_split_where_a_browser_would() {
        let style = "/* a { */ b, c[d=\"}\"] { e: f(;) ; --g: '}' }\n@import 'h';\n@media i { j { k: l } } m";
        let all = parse_css_rules(style);
        assert_eq!(all.iter().map(|rule| rule.text).collect::<String>(), style);
        let parts: Vec<_> = all.iter().map(|rule| (rule.prelude, rule.block)).collect();
        let expected = [
            ("b, c[d=\"}\"]", Some(" e: f(;) ; --g: '}' ")),
            ("@import 'h'", None),
            ("@media i", Some(" j { k: l } ")),
            ("m", None),
        ];
        assert_eq!(parts, expected);
        let block = all[0].block.expect("it has one");
        assert_eq!(
            parse_css_declarations(block),
            [("e", "f(;)"), ("--g", "'}'")]
        );
    }

    #[test]
    fn functions_are_replaced_wherever_they_stand() {
        let second = |value| replace_function_calls(value, "pick", |parts| parts[1].clone());
        for (value, expected) in [
            ("1px solid pick(red, blue)", "1px solid blue"),
            ("pick(rgb(0, 0, 0), rgb(1, 1, 1))", "rgb(1, 1, 1)"),
            ("x(pick(a, pick(b, c)) 2px)", "x(c 2px)"),
            (
                "'pick(a, b)' /* pick(a, b) */",
                "'pick(a, b)' /* pick(a, b) */",
            ),
        ] {
            assert_eq!(second(value), expected);
        }
    }
}
