//! Finds the HTML tags in a Markdown text, and pairs their starts and ends.
//!
//! The Markdown parser says where HTML can be, html5ever reads each tag, and cssparser its style.

use crate::markdown::css_blocks::split_value;
use crate::markdown::expand_line_ending_br_tags;
use cssparser::{Delimiter, ParseError};
use html5ever::Attribute;
use html5ever::tokenizer::{
    BufferQueue, TagKind, Token, TokenSink, TokenSinkResult, Tokenizer, TokenizerOpts,
};
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::ops::Range;

/// The name that stands for a comment or a document type.
pub(crate) const COMMENT: &str = "!";
/// The search for the end of a tag gives up after so many `<` and `>`, to take linear time.
const BRACKETS_MAX: usize = 32;

/// A start tag, an end tag or a comment.
#[derive(Default)]
pub(crate) struct FoundTag {
    pub range: Range<usize>,
    /// Its name in lower case.
    pub name: String,
    pub attributes: Vec<Attribute>,
    pub is_end: bool,
    /// The index of the other tag of its element.
    pub partner: Option<usize>,
}

impl FoundTag {
    /// Returns the value of an attribute, which is empty if it has none.
    pub fn attribute(&self, name: &str) -> Option<&str> {
        let mut attributes = self.attributes.iter();
        let found = attributes.find(|attribute| &*attribute.name.local == name)?;
        Some(&found.value)
    }

    /// Whether an attribute has a value, unlike the words of `<file name>`.
    pub fn has_values(&self) -> bool {
        let mut attributes = self.attributes.iter();
        attributes.any(|attribute| !attribute.value.is_empty())
    }

    /// Returns its classes. A word processor may have replaced the quotation marks around them.
    pub fn classes(&self) -> impl Iterator<Item = &str> {
        let classes = self.attribute("class").unwrap_or_default();
        let classes = classes.trim_matches(['‘', '’', '‚', '“', '”', '„']);
        classes.split_whitespace()
    }

    /// Whether any declaration of its style sets a property to this keyword.
    pub fn has_style(&self, property: &str, keyword: &str) -> bool {
        let mut is_set = false;
        self.for_each_style_value(property, |value| {
            is_set |= value.expect_ident_matching(keyword).is_ok();
        });
        is_set
    }

    /// Returns the last value that its style gives a property, as words in lower case.
    pub fn style(&self, property: &str) -> Option<String> {
        let mut last = None;
        self.for_each_style_value(property, |value| {
            let start = value.position();
            while value.next().is_ok() {}
            last = Some(split_value(value.slice_from(start)).join(" "));
        });
        last
    }

    /// Calls `visit` for each declaration of a property, with a parser for what follows the colon.
    fn for_each_style_value(
        &self,
        property: &str,
        mut visit: impl FnMut(&mut cssparser::Parser<'_>),
    ) {
        let mut parser = cssparser::Parser::new(self.attribute("style").unwrap_or_default());
        while !parser.is_exhausted() {
            // An error only skips this declaration, which is malformed or has another property.
            let _ = parser.parse_until_after(Delimiter::Semicolon, |declaration| {
                declaration.expect_ident_matching(property)?;
                declaration.expect_colon()?;
                visit(declaration);
                Ok::<(), ParseError<()>>(())
            });
        }
    }

    /// Whether its name is in a list that is separated by spaces.
    pub fn is_among(&self, names: &str) -> bool {
        names.split(' ').any(|name| name == self.name)
    }

    /// Whether its element has no content, and so no end tag.
    pub fn is_void(&self) -> bool {
        self.name == COMMENT || self.is_among("br col embed hr img input link meta source wbr")
    }

    /// Parses the tag that begins at `start`.
    fn parse(text: &str, start: usize) -> Option<FoundTag> {
        let (token, length) = read_first_token(&text[start..])?;
        let range = start..start + length;
        match token {
            Token::TagToken(tag) => {
                // A browser would also take the comparison in `$a<b$ or <i>` for a tag.
                let is_in_name = |sign: char| sign.is_ascii_alphanumeric() || "-:".contains(sign);
                let is_tag = tag.name.chars().all(is_in_name)
                    && !tag.attrs.iter().any(|attr| attr.name.local.contains('<'));
                is_tag.then(|| FoundTag {
                    range,
                    name: tag.name.to_string(),
                    is_end: tag.kind == TagKind::EndTag,
                    attributes: tag.attrs,
                    partner: None,
                })
            }
            Token::CommentToken(_) | Token::DoctypeToken(_) => Some(FoundTag {
                range,
                name: COMMENT.to_string(),
                ..FoundTag::default()
            }),
            _ => None,
        }
    }
}

/// Returns the attribute `class` of each tag that has one.
pub fn list_classes(cell: &str) -> impl Iterator<Item = String> {
    let tags = find_tags(cell).into_iter();
    tags.filter_map(|tag| tag.attribute("class").map(String::from))
}

/// Returns the tags of a cell in order, except those in code and formulas.
pub(crate) fn find_tags(cell: &str) -> Vec<FoundTag> {
    if !cell.contains('<') {
        return Vec::new();
    }
    let lines = expand_line_ending_br_tags(cell);
    let mut found = PairedTags::default();
    let mut is_code = false;
    let mut is_indented_html = false;
    let mut follows_html = false;

    for (event, range) in Parser::new_ext(&lines, Options::ENABLE_MATH).into_offset_iter() {
        // What is between two prices is no formula, and may have a hidden element.
        let event = match event {
            Event::InlineMath(text) if text.contains("</") || text.contains("<span ") => {
                Event::InlineHtml(text)
            }
            other => other,
        };
        match &event {
            Event::Start(Tag::CodeBlock(kind)) => {
                // Amid HTML, indentation is only the layout of the source.
                is_indented_html = *kind == CodeBlockKind::Indented && follows_html;
                is_code = !is_indented_html;
            }
            Event::End(TagEnd::CodeBlock) => (is_code, is_indented_html) = (false, false),
            Event::Html(_) | Event::InlineHtml(_) | Event::Text(_) if !is_code => {
                let is_html = is_indented_html || !matches!(event, Event::Text(_));
                follows_html = is_html && !matches!(event, Event::InlineHtml(_));
                for (offset, _) in lines[range.clone()].match_indices('<') {
                    found.read_tag(cell, range.start + offset, is_html);
                }
            }
            _ => {}
        }
    }
    found.tags
}

/// Replaces the entities of a text, such as `&lt;`, with their characters.
pub(crate) fn decode_entities(text: &str) -> String {
    let tokenizer = Tokenizer::new(Tokens::default(), TokenizerOpts::default());
    let input = BufferQueue::default();
    input.push_back(text.replace('<', "&lt;").into());
    let _ = tokenizer.feed(&input);
    tokenizer.end();

    let mut decoded = String::new();
    for token in tokenizer.sink.0.take() {
        if let Token::CharacterTokens(part) = token {
            decoded.push_str(&part);
        }
    }
    decoded.replace(diagnostic::is_forbidden_control_char, "\u{fffd}")
}

/// Whether a text, which may have entities, has anything but spaces.
pub(crate) fn has_visible_text(text: &str) -> bool {
    let is_visible = |sign: char| !sign.is_whitespace() && !matches!(sign, '\u{200b}'..='\u{200d}');
    text.contains(is_visible) && (!text.contains('&') || decode_entities(text).contains(is_visible))
}

/// Pairs each end tag with the innermost open start tag of the same name.
#[derive(Default)]
struct PairedTags {
    tags: Vec<FoundTag>,
    open_by_name: BTreeMap<String, Vec<usize>>,
}

impl PairedTags {
    /// Adds the tag at `start`, if there is one. `is_html` is the opinion of the Markdown parser.
    fn read_tag(&mut self, cell: &str, start: usize, is_html: bool) {
        let is_inside_tag = self.tags.last().is_some_and(|last| start < last.range.end);
        if is_inside_tag || (!is_html && cell[..start].ends_with('\\')) {
            return;
        }
        let Some(mut tag) = FoundTag::parse(cell, start) else {
            return;
        };
        // Markdown knows neither Word's `<o:p>` nor attributes with sloppy quotation marks.
        let is_comment = cell[start..].starts_with("<!--") && cell[..tag.range.end].ends_with("->");
        if !is_html && !is_comment && !tag.name.contains(':') && tag.classes().next().is_none() {
            return;
        }

        let index = self.tags.len();
        let open = self.open_by_name.entry(tag.name.clone()).or_default();
        if !tag.is_end {
            open.push(index);
        } else if let Some(partner) = open.pop() {
            self.tags[partner].partner = Some(index);
            tag.partner = Some(partner);
        }
        self.tags.push(tag);
    }
}

/// Returns the first token of a text, with its length. The tokenizer has no offsets, so it gets the
/// text piece by piece.
fn read_first_token(text: &str) -> Option<(Token, usize)> {
    let tokenizer = Tokenizer::new(Tokens::default(), TokenizerOpts::default());
    let input = BufferQueue::default();
    let is_comment = text.starts_with("<!--") && text.contains("-->");
    let n_pieces = if is_comment { usize::MAX } else { BRACKETS_MAX };
    let mut length = 0;

    for piece in text.split_inclusive(['<', '>']).take(n_pieces) {
        length += piece.len();
        input.push_back(piece.into());
        let _ = tokenizer.feed(&input);
        if let Some(token) = tokenizer.sink.0.take().into_iter().next() {
            return Some((token, length));
        }
    }
    None
}

#[derive(Default)]
struct Tokens(RefCell<Vec<Token>>);

impl TokenSink for Tokens {
    type Handle = ();

    fn process_token(&self, token: Token, _line: u64) -> TokenSinkResult<()> {
        if !matches!(token, Token::ParseError(_)) {
            self.0.borrow_mut().push(token);
        }
        TokenSinkResult::Continue
    }
}
