//! Parses CSS and the plain parts of SCSS, and finds the declarations that apply to an element.

use crate::css::selector::{Identity, Selector};
use crate::dom::is_one_of;
use crate::text::strip_around;
use markup::css::{parse_css_rules, remove_comments};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The maximum depth of nested rules, and of variables that name each other.
const DEPTH_MAX: usize = 8;
/// The maximum number of selectors of a nested rule, which has one for each of its parent's.
const NESTED_SELECTORS_MAX: usize = 64;

/// A property and its value, in lower case.
#[derive(Clone)]
pub struct Declaration {
    pub name: String,
    pub value: String,
    pub is_important: bool,
}

/// One selector of a rule, with the declarations that all its selectors share.
pub struct Rule {
    pub selector: Selector,
    pub declarations: Rc<[Declaration]>,
    /// Its place in the style sheet.
    pub position: usize,
}

/// The rules and variables of style sheets.
#[derive(Default)]
pub struct StyleSheet {
    /// The rules by the keys of their selectors.
    rules: BTreeMap<String, Vec<Rule>>,
    n_rules: usize,
    variables: BTreeMap<String, String>,
}

impl StyleSheet {
    /// Parses CSS or SCSS, and skips what it does not understand.
    pub fn parse(css: &str) -> StyleSheet {
        let mut sheet = StyleSheet::default();
        sheet.read_block(&remove_line_comments(css), &[], 0);
        sheet
    }

    /// Returns the number of rules for the tag, class or id that has most.
    pub fn count_competing_rules(&self) -> usize {
        self.rules.values().map(Vec::len).max().unwrap_or(0)
    }

    /// Returns the rules that select the last element of `path`.
    pub fn find_rules(&self, path: &[Identity]) -> Vec<&Rule> {
        let marks = path.last().into_iter().flat_map(|element| &element.marks);
        let keys = marks.map(String::as_str).chain([""]);
        let rules = keys.filter_map(|key| self.rules.get(key)).flatten();
        rules.filter(|rule| rule.selector.matches(path)).collect()
    }

    /// Returns the value for which a value such as `var(--name)` or `$name` stands.
    pub fn resolve<'v>(&'v self, mut value: &'v str) -> &'v str {
        for _ in 0..DEPTH_MAX {
            match self.look_up(value) {
                Some(next) => value = next.trim(),
                None => break,
            }
        }
        value
    }

    /// Returns the value of `$name`, `var(--name)` or `var(--name, fallback)`.
    fn look_up<'v>(&'v self, reference: &'v str) -> Option<&'v str> {
        let variable = |name: &str| self.variables.get(name.trim()).map(String::as_str);
        let Some(arguments) = strip_around(reference, "var(", ")") else {
            return variable(reference);
        };
        match arguments.split_once(',') {
            Some((name, fallback)) => variable(name).or(Some(fallback)),
            None => variable(arguments),
        }
    }

    /// Reads the content of a rule with these selectors, or a whole style sheet if there are none.
    fn read_block(&mut self, css: &str, selectors: &[String], depth: usize) {
        let declarations: Rc<[Declaration]> = parse_declarations(css).into();
        self.add_variables(&declarations, selectors);
        for selector in selectors.iter().filter_map(|text| Selector::parse(text)) {
            self.add_rule(selector, Rc::clone(&declarations));
        }

        if depth >= DEPTH_MAX {
            return;
        }
        for Statement { text, block } in split_statements(css) {
            let Some(block) = block else {
                continue;
            };
            if !text.starts_with('@') {
                self.read_block(block, &nest_selectors(selectors, &text), depth + 1);
            } else if applies_to_projector(&text) {
                self.read_block(block, selectors, depth + 1);
            }
        }
    }

    /// Records variables. All share one scope, in which only a global one can replace another.
    fn add_variables(&mut self, declarations: &[Declaration], selectors: &[String]) {
        let is_global = selectors.iter().all(|selector| selector.trim() == ":root");
        for Declaration { name, value, .. } in declarations {
            let is_variable = name.starts_with('$') || name.starts_with("--");
            if is_variable && (is_global || !self.variables.contains_key(name)) {
                self.variables.insert(name.clone(), value.clone());
            }
        }
    }

    fn add_rule(&mut self, selector: Selector, declarations: Rc<[Declaration]>) {
        self.n_rules += 1;
        let rules = self.rules.entry(selector.key().into()).or_default();
        rules.push(Rule {
            selector,
            declarations,
            position: self.n_rules,
        });
    }
}

/// Parses the declarations of a rule or of a `style` attribute.
pub fn parse_declarations(css: &str) -> Vec<Declaration> {
    split_statements(css)
        .iter()
        .filter(|statement| statement.block.is_none())
        .filter_map(|statement| parse_declaration(&statement.text))
        .collect()
}

/// Returns the paths of the style sheets that one imports.
pub fn find_imports(css: &str) -> Vec<String> {
    split_statements(&remove_line_comments(css))
        .iter()
        .flat_map(|statement| parse_import(&statement.text))
        .map(String::from)
        .collect()
}

/// A declaration or a rule.
struct Statement<'c> {
    /// The text before its semicolon or its block, without comments.
    text: String,
    /// What is between its braces.
    block: Option<&'c str>,
}

fn split_statements(css: &str) -> Vec<Statement<'_>> {
    let statements = parse_css_rules(css).into_iter().map(|rule| Statement {
        text: remove_comments(rule.prelude).replace("/**/", ""),
        block: rule.block,
    });
    statements.collect()
}

fn parse_declaration(text: &str) -> Option<Declaration> {
    let text = text.to_lowercase();
    let (name, value) = text.split_once(':')?;
    let (value, flag) = value.split_once('!').unwrap_or((value, ""));
    Some(Declaration {
        name: name.trim().into(),
        value: value.trim().into(),
        is_important: flag.trim() == "important",
    })
}

/// Returns the paths in `@import url(a.css)`, `@import "a", "b"`, `@use "a"` and the like.
fn parse_import(text: &str) -> Vec<&str> {
    let (keyword, target) = text.split_at(text.find([' ', '\t', '\n', '"', '\'']).unwrap_or(0));
    let (keyword, target) = (keyword.to_lowercase(), target.trim());
    if !is_one_of(&keyword, "@import @import-theme @use @forward") || target.ends_with(" print") {
        return Vec::new();
    }
    if !target.contains(['"', '\'']) {
        return target
            .split(['(', ')'])
            .skip(1)
            .take(1)
            .map(str::trim)
            .collect();
    }

    // The strings after the first one of `@use` are settings.
    let n_paths = if keyword == "@import" { usize::MAX } else { 1 };
    target
        .split(['"', '\''])
        .skip(1)
        .step_by(2)
        .take(n_paths)
        .collect()
}

/// Removes the `//` comments of SCSS.
fn remove_line_comments(css: &str) -> String {
    let lines: Vec<&str> = css.lines().map(remove_line_comment).collect();
    lines.join("\n")
}

fn remove_line_comment(line: &str) -> &str {
    for (start, _) in line.match_indices("//") {
        let (code, comment) = line.split_at(start);
        // The slashes of a URL do not follow a space.
        if code.is_empty() || code.ends_with([' ', '\t', ';']) {
            let ends_block_comment = comment.contains("*/");
            return if ends_block_comment { line } else { code };
        }
    }
    line
}

/// Returns the selectors of a rule that is inside a rule with the selectors `parents`, if any.
fn nest_selectors(parents: &[String], list: &str) -> Vec<String> {
    // The commas in `:is(a, b)` do not separate selectors.
    let mut depth = 0;
    let own = list.split(|ch| {
        depth += i32::from(ch == '(') - i32::from(ch == ')');
        ch == ',' && depth == 0
    });
    if parents.is_empty() {
        return own.map(String::from).collect();
    }

    let nested = own.flat_map(|own| {
        parents.iter().map(move |parent| {
            if own.contains('&') {
                own.replacen('&', parent.trim(), 1)
            } else {
                format!("{parent} {own}")
            }
        })
    });
    nested.take(NESTED_SELECTORS_MAX).collect()
}

/// Whether the rules inside a rule such as `@media print` count in a lecture hall.
fn applies_to_projector(prelude: &str) -> bool {
    match prelude.strip_prefix("@media") {
        Some(queries) => queries.split(',').any(query_matches_projector),
        None => prelude.starts_with("@supports") || prelude.starts_with("@layer"),
    }
}

fn query_matches_projector(query: &str) -> bool {
    let names_other_medium = query
        .split([' ', '(', ')', ':'])
        .any(|word| matches!(word, "print" | "max-width" | "dark" | "portrait"));
    let is_negated = query.trim().starts_with("not ");
    names_other_medium == is_negated
}
