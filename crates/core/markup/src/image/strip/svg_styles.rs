//! Turns the attributes, styles and animations of an SVG into the ways in which each element is
//! hidden.
//!
//! Only a rule with a simple selector, such as `g.answer`, can hide an element. Any other rule may
//! show all that the end of its selector matches. So in doubt an element stays.

use crate::css::{parse_block, remove_comments};
use cssparser::{Parser, Token};
use roxmltree::Node;
use rustc_hash::{FxHashMap, FxHashSet};
use std::cell::OnceCell;

/// The properties that hide an element.
const HIDING: [&str; 3] = ["display", "visibility", "opacity"];
/// The most different declarations of one selector that are read for each element that it matches.
const DECLARATIONS_MAX: usize = 200;

/// Orders declarations as the cascade does: by their origin, then by their specificity.
pub(super) type Rank = (u8, usize);
pub(super) const ATTRIBUTE: u8 = 0;
const RULE: u8 = 1;
const INLINE: u8 = 2;
/// What `!important` adds to an origin.
const IMPORTANT: u8 = 2;
const ANIMATION: Rank = (5, 0);

/// What the styles of one element do.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
pub(super) struct Style {
    /// For each of [`HIDING`], the rank of the strongest declaration and whether it hides.
    strongest: [Option<(Rank, bool)>; 3],
    /// Whether its look may depend on the size of its contents, including the invisible ones.
    pub uses_bounding_box: bool,
    /// Whether an element such as `animate` changes it.
    pub is_animated: bool,
}

impl Style {
    /// Returns whether a property certainly hides the element, or `None` if it is not set.
    pub fn hides(&self, property: &str) -> Option<bool> {
        let index = HIDING.iter().position(|name| *name == property)?;
        Some(self.strongest[index]?.1)
    }

    /// Notes that an animation changes a property or an attribute.
    pub fn animate(&mut self, name: &str) {
        let property = if name == "class" { "all" } else { name };
        self.declare(property, "", ANIMATION, false);
    }

    fn declare(&mut self, property: &str, value: &str, rank: Rank, is_certain: bool) {
        let index = match property {
            "display" => 0,
            "visibility" => 1,
            "opacity" => 2,
            "all" => return HIDING.iter().for_each(|name| self.animate(name)),
            "filter" | "mask" | "clip-path" | "transform-box" => {
                let is_fixed = property == "clip-path" && value.contains("url(");
                self.uses_bounding_box |= !is_fixed && value.trim() != "none";
                return;
            }
            _ => return,
        };
        let (value, rank) = split_priority(value, rank);
        let value = value.trim().to_ascii_lowercase();
        let hides = match property {
            "display" => value == "none",
            "visibility" if value == "inherit" && self.strongest[index].is_none() => return,
            "visibility" => value == "hidden" || value == "collapse",
            _ => is_zero(&value),
        };
        let strongest = &mut self.strongest[index];
        if (is_certain || !hides) && strongest.is_none_or(|(other, _)| rank >= other) {
            *strongest = Some((rank, hides));
        }
    }
}

/// What a selector demands of the element itself.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
struct Selector {
    /// Such as `g`, `.answer` and `#layer1`.
    names: Vec<String>,
    /// Whether it also depends on something else.
    is_conditional: bool,
}

impl Selector {
    fn specificity(&self) -> usize {
        let weigh = |name: &String| match name.chars().next() {
            Some('#') => 1 << 16,
            Some('.') => 1 << 8,
            _ => 1,
        };
        self.names.iter().map(weigh).fold(0, usize::saturating_add)
    }
}

#[derive(Clone, PartialEq, Eq, Hash)]
struct Declaration {
    property: String,
    value: String,
    /// Whether it is in an at-rule within its rule.
    is_conditional: bool,
}

/// What a declaration does to a [`Style`]. There are only a few dozen effects.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Effect {
    on_default: Style,
    is_visibility: bool,
    is_animation: bool,
    is_conditional: bool,
}

impl Declaration {
    fn effect(&self) -> Effect {
        let mut on_default = Style::default();
        on_default.declare(&self.property, &self.value, (RULE, 0), true);
        Effect {
            on_default,
            is_visibility: self.property == "visibility",
            is_animation: is_animation(&self.property),
            is_conditional: self.is_conditional,
        }
    }
}

/// The indices of the declarations of some rules, without those that a later one repeats. Its size
/// is limited, so the time for an element does not grow with the number of rules.
#[derive(Default)]
struct Summary {
    /// The last declaration with each effect.
    by_effect: FxHashMap<Effect, usize>,
    /// The last copy of each declaration by its first, up to one more than [`DECLARATIONS_MAX`].
    by_text: FxHashMap<usize, usize>,
}

impl Summary {
    fn add_effect(&mut self, effect: Effect, index: usize) {
        let last = self.by_effect.entry(effect).or_default();
        *last = index.max(*last);
    }

    fn add_text(&mut self, first_copy: usize, index: usize) {
        if self.is_complete() {
            let last = self.by_text.entry(first_copy).or_default();
            *last = index.max(*last);
        }
    }

    fn merge(&mut self, other: &Summary) {
        for (effect, index) in &other.by_effect {
            self.add_effect(*effect, *index);
        }
        for (first_copy, index) in &other.by_text {
            self.add_text(*first_copy, *index);
        }
    }

    fn is_complete(&self) -> bool {
        self.by_text.len() <= DECLARATIONS_MAX
    }
}

/// A selector, and all rules that have it.
struct Target {
    selector: Selector,
    rules: Vec<usize>,
    /// That of its rules, once an element has matched.
    summary: OnceCell<Summary>,
}

/// Where a block of a style sheet stands.
#[derive(Clone, Copy)]
struct Place {
    /// Whether the rules in it may not apply.
    is_conditional: bool,
    is_at_rule: bool,
    is_keyframes: bool,
}

/// The style sheets of an SVG.
#[derive(Default)]
pub(super) struct Sheets {
    declarations: Vec<Declaration>,
    first_copies: FxHashMap<Declaration, usize>,
    rules: Vec<Summary>,
    targets: Vec<Target>,
    target_indices: FxHashMap<Selector, usize>,
    /// The indices of the targets by one of the names in their selector, or by an empty name.
    by_name: FxHashMap<String, Vec<usize>>,
    /// The properties that some `@keyframes` change, as far as they matter for a [`Style`].
    animated: FxHashSet<String>,
    /// The ids that selectors name.
    pub ids: FxHashSet<String>,
    /// The attributes that selectors or `attr()` may read.
    pub attributes: FxHashSet<String>,
    /// Whether a selector may depend on the siblings of an element.
    pub counts_siblings: bool,
}

impl Sheets {
    /// Adds a style sheet. A conditional one only applies to some media.
    pub fn add(&mut self, css: &str, is_conditional: bool) {
        let css = remove_comments(css).replace("/**/", "");
        let place = Place {
            is_conditional,
            is_at_rule: false,
            is_keyframes: false,
        };
        self.add_block(&mut Parser::new(&css), &mut Summary::default(), place);
    }

    /// Reads the declarations and rules in a block of `rule`. The parser limits the recursion.
    fn add_block(&mut self, parser: &mut Parser<'_>, rule: &mut Summary, place: Place) {
        let mut start = parser.position();
        loop {
            let before = parser.position();
            let token = parser.next().ok().cloned();
            let text = parser.slice(start..before).trim();
            match token {
                None | Some(Token::Semicolon) => {
                    self.add_declaration(text, rule, place);
                    if token.is_none() {
                        return;
                    }
                }
                Some(Token::CurlyBracketBlock) => {
                    let is_at_rule = text.starts_with('@');
                    let within = Place {
                        is_conditional: true,
                        is_at_rule,
                        is_keyframes: place.is_keyframes
                            || (is_at_rule && text.contains("keyframes")),
                    };
                    if is_at_rule {
                        parse_block(parser, |inner| self.add_block(inner, rule, within));
                    } else {
                        let mut own = Summary::default();
                        parse_block(parser, |inner| self.add_block(inner, &mut own, within));
                        self.add_rule(text, own, place.is_conditional);
                    }
                }
                Some(token) => {
                    self.note_attributes(parser, &token);
                    continue;
                }
            }
            start = parser.position();
        }
    }

    /// Reads past the block that `token` opens, if any, and notes the attributes and ids in it.
    fn note_attributes(&mut self, parser: &mut Parser<'_>, token: &Token<'_>) {
        let names_attribute = match token {
            Token::SquareBracketBlock => true,
            Token::Function(name) => name.eq_ignore_ascii_case("attr"),
            Token::ParenthesisBlock => false,
            Token::IDHash(id) => {
                self.ids.insert(id.to_string());
                return;
            }
            _ => return,
        };
        parse_block(parser, |inner| {
            while let Ok(token) = inner.next().cloned() {
                match &token {
                    Token::Ident(name) if names_attribute => {
                        self.attributes.insert(name.to_string());
                    }
                    _ => self.note_attributes(inner, &token),
                }
            }
        });
    }

    fn add_declaration(&mut self, text: &str, rule: &mut Summary, place: Place) {
        let Some((property, value)) = text.split_once(':') else {
            return;
        };
        let property = property.trim().to_ascii_lowercase();
        if place.is_keyframes {
            let mut style = Style::default();
            style.animate(&property);
            if style != Style::default() {
                self.animated.insert(property);
            }
            return;
        }
        let declaration = Declaration {
            property,
            // Only its start matters, and it may be a whole font.
            value: value.trim().chars().take(40).collect(),
            is_conditional: place.is_at_rule,
        };
        let index = self.declarations.len();
        let first = *self
            .first_copies
            .entry(declaration.clone())
            .or_insert(index);
        rule.add_effect(declaration.effect(), index);
        rule.add_text(first, index);
        self.declarations.push(declaration);
    }

    fn add_rule(&mut self, selectors: &str, rule: Summary, is_conditional: bool) {
        for mut selector in self.parse_selectors(selectors) {
            selector.is_conditional |= is_conditional;
            let known = self.target_indices.get(&selector).copied();
            let index = known.unwrap_or_else(|| self.add_target(selector));
            self.targets[index].rules.push(self.rules.len());
        }
        self.rules.push(rule);
    }

    fn add_target(&mut self, selector: Selector) -> usize {
        let index = self.targets.len();
        // Under its rarest name, the fewest elements have to try it.
        let count = |name: &&String| self.by_name.get(*name).map_or(0, Vec::len);
        let name = selector.names.iter().rev().min_by_key(count).cloned();
        self.by_name
            .entry(name.unwrap_or_default())
            .or_default()
            .push(index);
        self.target_indices.insert(selector.clone(), index);
        self.targets.push(Target {
            selector,
            rules: Vec::new(),
            summary: OnceCell::new(),
        });
        index
    }

    fn parse_selectors(&mut self, text: &str) -> Vec<Selector> {
        self.counts_siblings |= text.contains([':', '+', '~']);
        let mut parser = Parser::new(text);
        let mut selectors = Vec::new();
        let mut selector = Selector::default();
        let mut previous = Token::Comma;
        while let Ok(token) = parser.next_including_whitespace().cloned() {
            match (&previous, &token) {
                (_, Token::Comma) => selectors.push(std::mem::take(&mut selector)),
                (Token::Comma, Token::WhiteSpace(_)) => continue,
                (_, Token::WhiteSpace(_)) => {}
                // What came before is about another element.
                (Token::WhiteSpace(_) | Token::Delim('>' | '+' | '~' | '|'), _) => {
                    selector.names.clear();
                    selector.is_conditional = true;
                }
                _ => {}
            }
            match (&previous, &token) {
                (Token::Colon, _) => {}
                (Token::Delim('.'), Token::Ident(name)) => selector.names.push(format!(".{name}")),
                (_, Token::Ident(name)) => selector.names.push(name.to_string()),
                (_, Token::IDHash(id)) => selector.names.push(format!("#{id}")),
                (_, Token::Comma | Token::WhiteSpace(_) | Token::Delim('.' | '*')) => {}
                _ => selector.is_conditional = true,
            }
            previous = token;
        }
        selectors.push(selector);
        selectors
    }

    /// Applies the attributes of an element, the rules that may match it, and its inline style.
    pub fn compute_style(&self, element: Node<'_, '_>, is_svg: bool) -> Style {
        let mut style = Style::default();
        let mut found = Vec::new();
        for (selector, summary) in self.find_rules(element) {
            found.extend(summary.by_effect.values().map(|index| (*index, selector)));
        }
        self.cascade(
            element,
            is_svg,
            found,
            |property, value, rank, is_certain| {
                if is_animation(property) {
                    self.animated.iter().for_each(|name| style.animate(name));
                }
                style.declare(property, value, rank, is_certain);
            },
        );
        style
    }

    /// Calls `declare` with each property that may be set for an element of SVG, with its value and
    /// rank, and with whether it is certain to apply. Returns `None` if there are too many.
    pub fn for_each_declaration(
        &self,
        element: Node<'_, '_>,
        declare: impl FnMut(&str, &str, Rank, bool),
    ) -> Option<()> {
        let mut found = Vec::new();
        for (selector, summary) in self.find_rules(element) {
            if !summary.is_complete() {
                return None;
            }
            found.extend(summary.by_text.values().map(|index| (*index, selector)));
        }
        self.cascade(element, true, found, declare);
        Some(())
    }

    /// Declares the attributes of an element, the declarations in `found`, and its inline style.
    fn cascade(
        &self,
        element: Node<'_, '_>,
        is_svg: bool,
        mut found: Vec<(usize, &Selector)>,
        mut declare: impl FnMut(&str, &str, Rank, bool),
    ) {
        let mut inline = "";
        for attribute in element.attributes() {
            match attribute.name() {
                _ if attribute.namespace().is_some() => {}
                "style" => inline = attribute.value(),
                "hidden" if !is_svg => declare("display", "none", (ATTRIBUTE, 0), true),
                name if is_svg => declare(name, attribute.value(), (ATTRIBUTE, 0), true),
                _ => {}
            }
        }
        found.sort_by_key(|(index, _)| *index);
        for (index, selector) in found {
            let declaration = &self.declarations[index];
            let is_certain = !selector.is_conditional && !declaration.is_conditional;
            let specificity = if is_certain {
                selector.specificity()
            } else {
                usize::MAX
            };
            declare(
                &declaration.property,
                &declaration.value,
                (RULE, specificity),
                is_certain,
            );
        }
        for declaration in remove_comments(inline).replace("/**/", "").split(';') {
            if let Some((property, value)) = declaration.split_once(':') {
                declare(
                    &property.trim().to_ascii_lowercase(),
                    value,
                    (INLINE, 0),
                    true,
                );
            }
        }
    }

    /// Returns the selectors that may match an element, each with what its rules declare.
    fn find_rules(&self, element: Node<'_, '_>) -> Vec<(&Selector, &Summary)> {
        if self.declarations.is_empty() {
            return Vec::new();
        }
        let mut names = vec![String::new(), element.tag_name().name().to_string()];
        names.extend(plain_attribute(element, "id").map(|id| format!("#{id}")));
        let classes = plain_attribute(element, "class").unwrap_or_default();
        names.extend(classes.split_whitespace().map(|class| format!(".{class}")));
        names.sort_unstable();
        names.dedup();

        let has_name = |name: &String| names.binary_search(name).is_ok();
        let indices = names.iter().filter_map(|name| self.by_name.get(name));
        (indices.flatten().map(|index| &self.targets[*index]))
            .filter(|target| target.selector.names.iter().all(has_name))
            .map(|target| (&target.selector, self.summarize(target)))
            .collect()
    }

    fn summarize<'s>(&'s self, target: &'s Target) -> &'s Summary {
        if let [only] = target.rules[..] {
            return &self.rules[only];
        }
        target.summary.get_or_init(|| {
            let mut summary = Summary::default();
            for index in &target.rules {
                summary.merge(&self.rules[*index]);
            }
            summary
        })
    }
}

fn is_animation(property: &str) -> bool {
    property.ends_with("animation") || property.ends_with("animation-name")
}

/// Takes `!important` from a value, and adds it to its rank.
pub(super) fn split_priority(value: &str, (origin, specificity): Rank) -> (&str, Rank) {
    match value.split_once('!') {
        Some((value, _)) => (value, (origin + IMPORTANT, specificity)),
        None => (value, (origin, specificity)),
    }
}

/// Whether an opacity is zero.
pub(super) fn is_zero(opacity: &str) -> bool {
    opacity.trim_end_matches('%').parse() == Ok(0.0)
}

/// Returns an attribute without a namespace. [`Node::attribute`] would take `serif:id` for `id`.
pub(super) fn plain_attribute<'a>(element: Node<'a, '_>, name: &str) -> Option<&'a str> {
    let mut attributes = element.attributes();
    let found = attributes.find(|found| found.name() == name && found.namespace().is_none());
    Some(found?.value())
}
