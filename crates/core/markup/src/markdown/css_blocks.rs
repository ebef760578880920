//! Turns pasted CSS into its blocks of declarations. Selectors and conditions are not read.

use crate::css::{Rule, parse_css_rules};
use cssparser::{ParseError, Parser, ToCss, Token};
use std::collections::BTreeMap;

/// Blocks inside more blocks are not read. This bounds the recursion.
const NESTING_MAX: usize = 16;
/// How many variables are replaced in one value, and how long each may be. Variables can refer to
/// each other in circles.
const REPLACEMENTS_MAX: usize = 8;
const VARIABLE_BYTES_MAX: usize = 256;
/// The at-rules whose blocks style no element. `@list` is Word's.
const OTHER_AT_RULES: [&str; 6] = [
    "counter-style",
    "font-face",
    "keyframes",
    "list",
    "page",
    "property",
];

/// A property with its value, both in lower case. `@import` counts as a property.
pub(super) struct Declaration {
    pub property: String,
    /// The words of the value, without `!important`. A function is one word.
    pub words: Vec<String>,
}

impl Declaration {
    pub fn new(property: &str, value: &str) -> Declaration {
        Declaration {
            property: property.to_lowercase(),
            words: split_value(value),
        }
    }
}

/// Reads the styles of one cell, and replaces the variables that they have defined so far.
#[derive(Default)]
pub(super) struct CssReader {
    variables: BTreeMap<String, String>,
}

impl CssReader {
    /// Returns the declarations of each block in a style sheet. A `style` attribute is one block.
    pub fn read_blocks(&mut self, css: &str) -> Vec<Vec<Declaration>> {
        let mut blocks = Vec::new();
        self.read_block(css, 0, &mut blocks);
        blocks
    }

    fn read_block(&mut self, css: &str, depth: usize, blocks: &mut Vec<Vec<Declaration>>) {
        let mut found = Vec::new();
        for Rule { prelude, block, .. } in parse_css_rules(css) {
            match block {
                None => found.extend(split_declaration(prelude)),
                Some(_) if depth == NESTING_MAX => found.push((prelude.to_string(), "{…}")),
                Some(block) if styles_elements(prelude) => {
                    self.read_block(block, depth + 1, blocks);
                }
                Some(_) => {}
            }
        }

        let (variables, others): (Vec<_>, Vec<_>) = found
            .into_iter()
            .partition(|(property, _)| property.starts_with("--"));
        for (name, value) in variables {
            let end = value.floor_char_boundary(VARIABLE_BYTES_MAX);
            self.variables.insert(name, value[..end].to_string());
        }
        let declarations = others
            .into_iter()
            .map(|(property, value)| Declaration::new(&property, &self.replace_variables(value)));
        blocks.push(declarations.collect());
    }

    /// Replaces each `var(--name, fallback)`. Without a value or a fallback, it stays.
    fn replace_variables(&self, value: &str) -> String {
        let mut value = value.to_string();
        for _ in 0..REPLACEMENTS_MAX {
            let Some(start) = value.rfind("var(") else {
                break;
            };
            let mut parser = Parser::new(&value[start..]);
            let call = read_word(&mut parser).unwrap_or_default();
            let end = start + parser.position().byte_index();
            drop(parser);

            let arguments = call.trim_start_matches("var(").strip_suffix(')');
            let arguments = arguments.unwrap_or_default();
            let (name, fallback) = arguments.split_once(',').unwrap_or((arguments, ""));
            let known = self.variables.get(name.trim()).map(String::as_str);
            let replacement = known.unwrap_or(fallback).trim();
            if replacement.is_empty() {
                break;
            }
            value.replace_range(start..end, replacement);
        }
        value
    }
}

/// Splits a value into words in lower case, up to `!important`.
pub(super) fn split_value(value: &str) -> Vec<String> {
    let mut parser = Parser::new(value);
    let words = std::iter::from_fn(|| read_word(&mut parser));
    let words = words.take_while(|word| word != "!");
    words.map(|word| word.to_lowercase()).collect()
}

/// Reads the next word of a value. A function is one word, with its arguments.
fn read_word(value: &mut Parser<'_>) -> Option<String> {
    let token = value.next().ok()?.clone();
    if !matches!(token, Token::Function(_)) {
        return Some(token.to_css_string());
    }
    let arguments = value.parse_nested_block(|block| {
        let start = block.position();
        while block.next().is_ok() {}
        Ok::<_, ParseError<()>>(block.slice_from(start))
    });
    Some(format!("{}{})", token.to_css_string(), arguments.ok()?))
}

/// Splits a statement into its property and its value. A browser skips a malformed one, too.
fn split_declaration(statement: &str) -> Option<(String, &str)> {
    let mut parser = Parser::new(statement.trim_start_matches("<!--"));
    let property = match parser.next().ok()?.clone() {
        Token::AtKeyword(name) if name.eq_ignore_ascii_case("import") => "@import".to_string(),
        Token::Ident(name) if parser.expect_colon().is_ok() => name.to_string(),
        _ => return None,
    };
    let start = parser.position();
    while parser.next().is_ok() {}
    Some((property, parser.slice_from(start)))
}

/// Whether the block after this text is about the elements of the page.
fn styles_elements(prelude: &str) -> bool {
    match Parser::new(prelude.trim_start_matches("<!--")).next() {
        Ok(Token::AtKeyword(name)) => {
            let name = name.to_lowercase();
            !OTHER_AT_RULES.iter().any(|other| name.ends_with(other))
        }
        _ => true,
    }
}
