//! Turns the attributes, styles and animations of an SVG into the ways in which each element is
//! hidden.
//!
//! Only a rule with a simple selector, such as `g.answer`, can hide an element. Any other rule may
//! show all that the end of its selector matches. So in doubt an element stays.

use cssparser::{ParseError, Parser, Token};
use roxmltree::Node;
use rustc_hash::{FxHashMap, FxHashSet};

/// The properties that hide an element.
const HIDING: [&str; 3] = ["display", "visibility", "opacity"];

/// Orders declarations as the cascade does: by their origin, then by their specificity.
pub(super) type Rank = (u8, usize);
pub(super) const ATTRIBUTE: u8 = 0;
const RULE: u8 = 1;
const INLINE: u8 = 2;
/// What `!important` adds to an origin.
const IMPORTANT: u8 = 2;
const ANIMATION: Rank = (5, 0);

/// What the styles of one element do.
#[derive(Clone, Copy, Default)]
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
#[derive(Clone, Default)]
struct Selector {
    /// Such as `g`, `.answer` and `#layer1`.
    names: Vec<String>,
    /// Whether it also depends on something else.
    is_conditional: bool,
}

struct Declaration {
    selector: Selector,
    property: String,
    value: String,
}

/// The style sheets of an SVG.
#[derive(Default)]
pub(super) struct Sheets {
    declarations: Vec<Declaration>,
    /// The indices of the declarations by the last name in their selector, or by an empty name.
    by_name: FxHashMap<String, Vec<usize>>,
    /// The properties that some `@keyframes` change.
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
        self.add_block(&mut Parser::new(&css), &[], is_conditional, false);
    }

    /// Reads the declarations and rules in a block of `outer`. The parser limits the recursion.
    fn add_block(
        &mut self,
        parser: &mut Parser<'_>,
        outer: &[Selector],
        is_conditional: bool,
        is_keyframes: bool,
    ) {
        let mut start = parser.position();
        loop {
            let before = parser.position();
            let token = parser.next().ok().cloned();
            let text = parser.slice(start..before).trim();
            match token {
                None | Some(Token::Semicolon) => {
                    self.add_declaration(text, outer, is_keyframes);
                    if token.is_none() {
                        return;
                    }
                }
                Some(Token::CurlyBracketBlock) => {
                    let is_at_rule = text.starts_with('@');
                    let is_keyframes = is_keyframes || (is_at_rule && text.contains("keyframes"));
                    let mut selectors = if is_at_rule {
                        outer.to_vec()
                    } else {
                        self.parse_selectors(text)
                    };
                    for selector in &mut selectors {
                        selector.is_conditional |= is_conditional;
                    }
                    parse_block(parser, |inner| {
                        self.add_block(inner, &selectors, true, is_keyframes);
                    });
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

    fn add_declaration(&mut self, text: &str, selectors: &[Selector], is_keyframes: bool) {
        let Some((property, value)) = text.split_once(':') else {
            return;
        };
        let property = property.trim().to_ascii_lowercase();
        if is_keyframes {
            self.animated.insert(property);
            return;
        }
        for selector in selectors {
            let name = selector.names.last().cloned().unwrap_or_default();
            let indices = self.by_name.entry(name).or_default();
            indices.push(self.declarations.len());
            self.declarations.push(Declaration {
                selector: selector.clone(),
                property: property.clone(),
                // Only its start matters, and it may be a whole font.
                value: value.trim().chars().take(40).collect(),
            });
        }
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
        self.for_each_declaration(element, is_svg, |property, value, rank, is_certain| {
            if property.ends_with("animation") || property.ends_with("animation-name") {
                self.animated.iter().for_each(|name| style.animate(name));
            }
            style.declare(property, value, rank, is_certain);
        });
        style
    }

    /// Calls `declare` with each property that may be set for an element, with its value and rank,
    /// and with whether it is certain to apply.
    pub fn for_each_declaration(
        &self,
        element: Node<'_, '_>,
        is_svg: bool,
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
        for declaration in self.find_declarations(element) {
            let Selector {
                names,
                is_conditional,
            } = &declaration.selector;
            let weigh = |name: &String| match name.chars().next() {
                Some('#') => 1 << 16,
                Some('.') => 1 << 8,
                _ => 1,
            };
            let specificity = names.iter().map(weigh).fold(0, usize::saturating_add);
            let rank = (
                RULE,
                if *is_conditional {
                    usize::MAX
                } else {
                    specificity
                },
            );
            declare(
                &declaration.property,
                &declaration.value,
                rank,
                !is_conditional,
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

    /// Returns the declarations that may apply to an element, in their order.
    fn find_declarations(&self, element: Node<'_, '_>) -> Vec<&Declaration> {
        if self.declarations.is_empty() {
            return Vec::new();
        }
        let mut names = vec![String::new(), element.tag_name().name().to_string()];
        names.extend(plain_attribute(element, "id").map(|id| format!("#{id}")));
        let classes = plain_attribute(element, "class").unwrap_or_default();
        names.extend(classes.split_whitespace().map(|class| format!(".{class}")));

        let indices = names.iter().filter_map(|name| self.by_name.get(name));
        let mut indices: Vec<usize> = indices.flatten().copied().collect();
        indices.sort_unstable();
        let candidates = indices.into_iter().map(|index| &self.declarations[index]);
        candidates
            .filter(|found| found.selector.names.iter().all(|name| names.contains(name)))
            .collect()
    }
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

/// Calls `parse` for the block that the last token has opened, unless that is nested too deeply.
fn parse_block<'i>(parser: &mut Parser<'i>, parse: impl FnOnce(&mut Parser<'i>)) {
    let _ = parser.parse_nested_block(|inner| {
        parse(inner);
        Ok::<_, ParseError<()>>(())
    });
}

/// Empties each comment. It cannot go entirely, because it may separate two words.
pub(super) fn remove_comments(css: &str) -> String {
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
