//! Reads the style sheets in the head of a pasted page, as far as they hide something.
//!
//! A rule such as `p.answer { display: none }` is applied. One that depends on other elements or on
//! the window, such as `.quiz > .answer`, is not, and gets a warning if it might apply.

use crate::markdown::html_hidden::Concealment;
use crate::markdown::html_tags::FoundTag;
use cssparser::{ParseError, Parser, Token};
use std::collections::BTreeMap;

/// The properties that may hide something, by their beginnings.
const PROPERTIES: &str = "-webkit- background-clip clip color content-visibility display \
                          font-size height left margin-left max- opacity overflow padding- scale \
                          text-indent top transform visibility width";
/// Rules inside more conditions are not read. This bounds the recursion.
const NESTING_MAX: usize = 8;

#[derive(Default)]
pub(super) struct StyleSheets {
    /// From the weakest to the strongest.
    rules: Vec<Rule>,
}

struct Rule {
    /// The index of its `<style>` tag.
    sheet: usize,
    selector: Selector,
    /// Whether `selector` is all that decides.
    is_clear: bool,
    /// Each property with its value.
    declarations: Vec<(String, String)>,
}

/// What a selector asks of the element itself: `p.answer#first`.
#[derive(Default)]
struct Selector {
    name: String,
    classes: Vec<String>,
    ids: Vec<String>,
}

impl StyleSheets {
    /// Parses the `<style>` elements of a cell.
    pub fn parse(cell: &str, tags: &[FoundTag]) -> StyleSheets {
        let mut sheets = StyleSheets::default();
        let mut done = 0;
        for (index, tag) in tags.iter().enumerate() {
            if let Some(end) = tag.partner.filter(|end| *end > index)
                && tag.name == "style"
                && tag.range.start >= done
                && tag.attribute("media") != Some("print")
            {
                done = tags[end].range.start;
                let css = cell[tag.range.end..done].replace("<br>", " ");
                sheets.add_rules(index, &css, 0);
            }
        }
        // The sort is stable, so of two equally specific rules the later one stays the stronger.
        sheets.rules.sort_by_key(|Rule { selector, .. }| {
            let has_name = !selector.name.is_empty();
            (selector.ids.len(), selector.classes.len(), has_name)
        });
        sheets
    }

    fn add_rules(&mut self, sheet: usize, css: &str, depth: usize) {
        for (prelude, block) in split_rules(css) {
            if prelude.starts_with("@media") || prelude.starts_with("@supports") {
                if depth < NESTING_MAX && prelude.split_whitespace().ne(["@media", "print"]) {
                    self.add_rules(sheet, block, depth + 1);
                }
                continue;
            }

            let declarations = parse_declarations(block);
            if prelude.starts_with('@') || declarations.is_empty() {
                continue;
            }
            for selector in prelude.split(',').map(str::trim) {
                // A pseudo-element, such as `::before`, has none of the text.
                if selector.contains("::") {
                    continue;
                }
                let last = selector.rsplit([' ', '\n', '\t', '>', '+', '~']).next();
                let own = last.and_then(|last| last.split([':', '[']).next());
                self.rules.push(Rule {
                    sheet,
                    selector: Selector::parse(own.unwrap_or_default()),
                    is_clear: depth == 0 && own == Some(selector),
                    declarations: declarations.clone(),
                });
            }
        }
    }

    /// Returns a tag whose style also has what the sheets say about it, if they say anything.
    pub fn apply(&self, tag: &FoundTag) -> Option<FoundTag> {
        let rules = self.rules.iter();
        let matching = rules.filter(|rule| rule.is_clear && rule.selector.matches(tag));
        let mut winners = BTreeMap::new();
        for (property, value) in matching.flat_map(|rule| &rule.declarations) {
            winners.insert(property, value);
        }
        winners.retain(|property, value| value.contains('!') || tag.style(property).is_none());

        let own = tag.attribute("style").unwrap_or_default();
        let style = format!("{own};{}", format_declarations(winners.iter()));
        (!winners.is_empty()).then(|| tag.with_style(&style))
    }

    /// Lists the `<style>` tags with a rule that is not applied, but might hide one of these tags.
    pub fn list_unclear_sheets(&self, tags: &[FoundTag]) -> impl Iterator<Item = usize> {
        let might_hide = |rule: &&Rule| {
            let pairs = rule.declarations.iter().map(|(name, value)| (name, value));
            let styled = FoundTag::default().with_style(&format_declarations(pairs));
            Concealment::of_tag(&styled, &StyleSheets::default()).may_hide()
                && tags.iter().any(|tag| rule.selector.matches(tag))
        };
        let unclear = self.rules.iter().filter(|rule| !rule.is_clear);
        unclear.filter(might_hide).map(|rule| rule.sheet)
    }
}

impl Selector {
    fn parse(text: &str) -> Selector {
        let name_end = text.find(['.', '#']).unwrap_or(text.len());
        let mut selector = Selector {
            name: text[..name_end].replace('*', "").to_lowercase(),
            ..Selector::default()
        };
        for (offset, sign) in text.match_indices(['.', '#']) {
            let word = text[offset + 1..].split(['.', '#']).next();
            let words = match sign {
                "." => &mut selector.classes,
                _ => &mut selector.ids,
            };
            words.extend(word.map(String::from));
        }
        selector
    }

    fn matches(&self, tag: &FoundTag) -> bool {
        let has_class = |class: &String| tag.classes().any(|other| other == class);
        (self.name.is_empty() || self.name == tag.name)
            && self.classes.iter().all(has_class)
            && self.ids.iter().all(|id| tag.attribute("id") == Some(id))
    }
}

/// Splits a sheet into its rules: what is before the braces of each, and what is between them.
fn split_rules(css: &str) -> Vec<(String, &str)> {
    let mut parser = Parser::new(css);
    let mut rules = Vec::new();
    let mut prelude = String::new();
    loop {
        let start = parser.position();
        match parser.next_including_whitespace_and_comments().cloned() {
            Ok(Token::CurlyBracketBlock) => {
                let block = parser.parse_nested_block(|block| {
                    let start = block.position();
                    while block.next().is_ok() {}
                    Ok::<_, ParseError<()>>(block.slice_from(start))
                });
                rules.push((prelude.trim().to_string(), block.unwrap_or_default()));
                prelude.clear();
            }
            Ok(Token::Semicolon) => prelude.clear(),
            // Office puts its sheets into an HTML comment.
            Ok(Token::Comment(_) | Token::CDO | Token::CDC) => {}
            Ok(Token::SquareBracketBlock | Token::ParenthesisBlock | Token::Function(_)) => {
                let skipped = parser.parse_nested_block(|block| {
                    while block.next().is_ok() {}
                    Ok::<_, ParseError<()>>(())
                });
                prelude += if skipped.is_ok() { "[]" } else { "[" };
            }
            Ok(_) => prelude += parser.slice_from(start),
            Err(_) => return rules,
        }
    }
}

/// Returns the declarations of a block that may have to do with hiding.
fn parse_declarations(block: &str) -> Vec<(String, String)> {
    let mut declarations = Vec::new();
    for (name, value) in block.split(';').filter_map(|text| text.split_once(':')) {
        // A comment may precede the name.
        let name = name
            .rsplit("*/")
            .next()
            .unwrap_or(name)
            .trim()
            .to_lowercase();
        if PROPERTIES.split(' ').any(|start| name.starts_with(start)) {
            declarations.push((name, value.to_string()));
        }
    }
    declarations
}

fn format_declarations(
    declarations: impl Iterator<Item = (impl AsRef<str>, impl AsRef<str>)>,
) -> String {
    let mut style = String::new();
    for (property, value) in declarations {
        style.extend([property.as_ref(), ":", value.as_ref(), ";"]);
    }
    style
}
