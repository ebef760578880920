//! Turns the style sheets of a pasted page, and the `style` of a tag, into the values that may hide
//! the tag.
//!
//! cssparser splits the text into rules and declarations. A rule such as
//! `p.answer { display: none }` is *clear*, and is applied. One that depends on other elements, on
//! the window or on layers is not, and neither is a value that a browser has to compute. These get
//! a warning if the worst that they can do would hide something.

use crate::markdown::html_hidden::{PROPERTIES, can_hide, is_hiding_word, parse_number};
use crate::markdown::html_tags::FoundTag;
use cssparser::{
    AtRuleParser, CowRcStr, DeclarationParser, Delimiter, ParseError, Parser, ParserState,
    QualifiedRuleParser, RuleBodyItemParser, RuleBodyParser, StyleSheetParser, ToCss, Token,
    parse_important,
};
use std::collections::{BTreeMap, BTreeSet};
use std::mem;

/// Blocks inside more blocks are not read. This bounds the recursion.
const NESTING_MAX: usize = 16;
/// Longer values are not read, because each tag may have to look at them.
const VALUE_LENGTH_MAX: usize = 256;
/// Further rules are not read once the size of all rules, times the number of tags, exceeds this.
const WORK_MAX: usize = 1_000_000;

/// The at-rules whose blocks style no element by themselves. `@list` is Word's.
const OTHER_AT_RULES: &str = "-moz-keyframes -webkit-keyframes counter-style font-face keyframes \
                              list page property";
/// The pseudo-elements that have none of the text.
const TEXTLESS_PARTS: &str = "after backdrop before marker placeholder selection";
/// A browser drops a whole rule for one pseudo-class that it does not know. All know these.
const KNOWN_PSEUDO_CLASSES: &str = "active checked disabled empty first-child focus hover \
                                    last-child link root target visited";
const COMPUTING_FUNCTIONS: &str = "attr( calc( clamp( color-mix( env( if( light-dark( max( min( \
                                   var(";
const GLOBAL_KEYWORDS: &str = "inherit initial revert unset";
const DISPLAY_KEYWORDS: &str = "-webkit-box block contents flex flow flow-root grid inline \
                                inline-block inline-flex inline-grid inline-table list-item none \
                                ruby table table-caption table-cell table-column \
                                table-column-group table-footer-group table-header-group \
                                table-row table-row-group";

type Parsed<T> = Result<T, ParseError<()>>;
/// The strongest declaration of each property.
type Declarations = BTreeMap<&'static str, Declaration>;
/// The value of each property, in lower case, with a space between its words.
pub(super) type Style<'a> = BTreeMap<&'static str, &'a str>;

#[derive(Default)]
pub(super) struct StyleSheets {
    /// In the order of the source.
    rules: Vec<Rule>,
    /// The custom properties that something in the cell sets to a value such as `none` or `0`.
    hiding_variables: BTreeSet<String>,
    /// The indices of the tags with styles that could not all be read.
    pub incomplete: BTreeSet<usize>,
}

struct Rule {
    /// The index of its `<style>` tag.
    sheet: usize,
    selectors: Vec<Selector>,
    declarations: Declarations,
}

struct Declaration {
    value: String,
    is_important: bool,
    /// Whether the value hides an element, perhaps together with another.
    can_hide: bool,
}

/// What a selector asks of the element itself.
#[derive(Default)]
struct Selector {
    /// As `list_features` writes them.
    features: Vec<String>,
    /// Whether these are all that decides.
    is_clear: bool,
}

/// What the styles of a cell say about one tag.
pub(super) struct Cascade<'a> {
    /// The values that win among those that certainly apply.
    pub style: Style<'a>,
    /// Each property that might have a hiding value instead, with the `<style>` tag that says so.
    /// That is `None` for the tag's own style.
    pub doubts: BTreeSet<(&'static str, Option<usize>)>,
}

/// The declarations in the `style` of a tag.
pub(super) struct OwnStyle(Declarations);

impl OwnStyle {
    pub fn parse(tag: &FoundTag) -> OwnStyle {
        let (mut sheets, features) = Default::default();
        OwnStyle(Reader::new(&mut sheets, &features, 0).read_attribute(tag))
    }
}

impl StyleSheets {
    /// Parses the `<style>` elements of a cell.
    pub fn parse(cell: &str, tags: &[FoundTag]) -> StyleSheets {
        let mut sheets = StyleSheets::default();
        let mut features = BTreeSet::new();
        if tags.iter().any(|tag| tag.name == "style") {
            features.extend(tags.iter().flat_map(list_features));
        }
        let mut reader = Reader::new(&mut sheets, &features, WORK_MAX / tags.len().max(1));
        let mut done = 0;
        for (index, tag) in tags.iter().enumerate() {
            if tag.range.start < done {
                continue;
            }
            reader.source = index;
            // Any element may set a variable for those inside it.
            reader.read_attribute(tag);

            let media = tag.attribute("media").unwrap_or_default();
            let condition = evaluate_media(&mut Parser::new(media));
            if let Some(end) = tag.partner.filter(|end| *end > index)
                && tag.name == "style"
            {
                done = tags[end].range.start;
                let css = cell[tag.range.end..done].replace("<br>", " ");
                reader.read_sheet(&css, condition);
            } else if tag.name == "link" && condition != Condition::Never {
                let relation = tag.attribute("rel").unwrap_or_default();
                if is_listed("stylesheet", &relation.to_lowercase()) {
                    reader.give_up();
                }
            }
        }
        sheets
    }

    pub fn apply<'a>(&'a self, tag: &FoundTag, own: &'a OwnStyle) -> Cascade<'a> {
        let mut winners = BTreeMap::new();
        let mut doubts = BTreeSet::new();
        let mut offer = |declarations: &'a Declarations, sheet: Option<usize>, specificity| {
            for (property, declaration) in declarations {
                let strength = (declaration.is_important, sheet.is_none(), specificity);
                let offered = (strength, declaration.value.as_str(), sheet);
                let winner = winners.entry(*property).or_insert(offered);
                if strength >= winner.0 {
                    *winner = offered;
                }
            }
        };

        let features: BTreeSet<_> = list_features(tag).collect();
        for rule in &self.rules {
            let selectors = rule.selectors.iter();
            let (clear, unclear): (Vec<_>, Vec<_>) = selectors
                .filter(|selector| selector.matches(&features))
                .partition(|selector| selector.is_clear);
            if let Some(specificity) = clear.into_iter().map(Selector::specificity).max() {
                offer(&rule.declarations, Some(rule.sheet), specificity);
            }
            for (property, declaration) in &rule.declarations {
                if !unclear.is_empty()
                    && (declaration.can_hide || self.is_doubtful(property, &declaration.value))
                {
                    doubts.insert((*property, Some(rule.sheet)));
                }
            }
        }
        offer(&own.0, None, [0; 3]);

        let mut style = Style::new();
        for (property, (_, value, sheet)) in winners {
            style.insert(property, value);
            if self.is_doubtful(property, value) {
                doubts.insert((property, sheet));
            }
        }
        Cascade { style, doubts }
    }

    /// Whether only a browser can tell what a value does, and that might be to hide something.
    fn is_doubtful(&self, property: &str, value: &str) -> bool {
        if property.starts_with("animation") {
            // It stays as the animation has left it.
            return is_listed("forwards", value) || is_listed("both", value);
        }
        // `var(--text)` and `calc(1em + 2vw)` are everywhere, and harmless.
        let words = value
            .split_inclusive('(')
            .flat_map(|part| part.split([' ', ')']));
        words
            .skip_while(|word| !is_listed(word, COMPUTING_FUNCTIONS))
            .any(|word| {
                is_listed(word, "- attr( if(")
                    || is_hiding_word(word)
                    || self.hiding_variables.contains(word)
            })
    }
}

/// Lists what selectors can ask of a tag: `p`, `.answer`, `#first` and `[lang`.
fn list_features(tag: &FoundTag) -> impl Iterator<Item = String> {
    let attributes = tag.attributes.iter();
    std::iter::once(tag.name.clone())
        .chain(tag.classes().map(|class| format!(".{class}")))
        .chain(tag.attribute("id").map(|id| format!("#{id}")))
        .chain(attributes.map(|attribute| format!("[{}", &*attribute.name.local)))
}

impl Selector {
    fn matches(&self, features: &BTreeSet<String>) -> bool {
        self.features.iter().all(|own| features.contains(own))
    }

    fn specificity(&self) -> [usize; 3] {
        let count = |sign| self.features.iter().filter(|f| f.starts_with(sign)).count();
        let (n_ids, n_classes) = (count('#'), count('.'));
        [n_ids, n_classes, self.features.len() - n_ids - n_classes]
    }
}

/// Whether the rules in a block apply on a screen.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Condition {
    Always,
    Unknown,
    Never,
}

fn evaluate_media(query: &mut Parser<'_>) -> Condition {
    let mut words = String::new();
    if write_words(query, &mut words).is_err() {
        return Condition::Unknown;
    }
    match words.trim_start_matches("only ") {
        "" | "all" | "screen" => Condition::Always,
        "print" => Condition::Never,
        _ => Condition::Unknown,
    }
}

/// Receives the rules and declarations that cssparser finds.
struct Reader<'a> {
    sheets: &'a mut StyleSheets,
    /// Those of all tags. Most rules of a real page ask for others, and need not be kept.
    features: &'a BTreeSet<String>,
    /// How many more selectors, features and declarations may be kept.
    room: usize,
    /// The index of the tag whose styles are being read.
    source: usize,
    block: Block,
}

/// The innermost block around what is being read.
#[derive(Default)]
struct Block {
    depth: usize,
    /// Whether its rules depend on something outside of them.
    is_conditional: bool,
    /// Whether it is in a rule that matches no tag, so that `&` matches none either.
    is_unused: bool,
    declarations: Declarations,
}

/// The selectors of a rule that may match a tag.
#[derive(Default)]
struct SelectorList {
    selectors: Vec<Selector>,
    may_be_invalid: bool,
}

impl<'a> Reader<'a> {
    fn new(sheets: &'a mut StyleSheets, features: &'a BTreeSet<String>, room: usize) -> Self {
        Reader {
            sheets,
            features,
            room,
            source: 0,
            block: Block::default(),
        }
    }

    fn give_up(&mut self) {
        self.sheets.incomplete.insert(self.source);
    }

    fn read_sheet(&mut self, css: &str, condition: Condition) {
        if condition != Condition::Never {
            self.block = Block {
                is_conditional: condition == Condition::Unknown,
                ..Block::default()
            };
            // A browser skips what is malformed, too.
            StyleSheetParser::new(&mut Parser::new(css), self).for_each(drop);
        }
    }

    fn read_attribute(&mut self, tag: &FoundTag) -> Declarations {
        self.block = Block::default();
        let css = tag.attribute("style").unwrap_or_default();
        RuleBodyParser::new(&mut Parser::new(css), self).for_each(drop);
        mem::take(&mut self.block.declarations)
    }

    /// Keeps the rules in a block, and returns its own declarations.
    fn read_block(
        &mut self,
        input: &mut Parser<'_>,
        is_conditional: bool,
        is_unused: bool,
    ) -> Declarations {
        if self.block.depth == NESTING_MAX {
            self.give_up();
            return Declarations::new();
        }
        let inner = Block {
            depth: self.block.depth + 1,
            is_conditional: is_conditional || self.block.is_conditional,
            is_unused,
            declarations: Declarations::new(),
        };
        let outer = mem::replace(&mut self.block, inner);
        RuleBodyParser::new(input, self).for_each(drop);
        mem::replace(&mut self.block, outer).declarations
    }

    fn add_rule(&mut self, selectors: Vec<Selector>, declarations: Declarations) {
        if selectors.is_empty() || declarations.is_empty() {
            return;
        }
        let sizes = selectors.iter().map(|selector| 1 + selector.features.len());
        let size = sizes.sum::<usize>() + declarations.len();
        let Some(room) = self.room.checked_sub(size) else {
            return self.give_up();
        };
        self.room = room;
        self.sheets.rules.push(Rule {
            sheet: self.source,
            selectors,
            declarations,
        });
    }

    fn add_declaration(&mut self, name: &str, value: String, is_important: bool) {
        if name.starts_with("--") {
            let is_computed = COMPUTING_FUNCTIONS.split(' ').any(|f| value.contains(f));
            if is_computed || is_hiding_word(&value) {
                self.sheets.hiding_variables.insert(name.to_string());
            }
            return;
        }
        let (name, value) = match name {
            "font" => ("font-size", find_font_size(&value).to_string()),
            _ => (name, value),
        };
        let Some(&(property, _)) = PROPERTIES.iter().find(|(property, _)| *property == name) else {
            return;
        };
        if value.len() > VALUE_LENGTH_MAX {
            return self.give_up();
        }
        let earlier = self.block.declarations.get(property);
        let is_weaker = earlier.is_some_and(|earlier| earlier.is_important && !is_important);
        if !is_weaker && is_valid(property, &value) {
            let declaration = Declaration {
                can_hide: can_hide(property, &value),
                value,
                is_important,
            };
            self.block.declarations.insert(property, declaration);
        }
    }

    /// Adds a selector to a list, unless it cannot match any text of the cell.
    fn read_selector(&self, input: &mut Parser<'_>, list: &mut SelectorList) {
        let mut features = Vec::new();
        let mut is_clear = !self.block.is_conditional;
        let mut is_unused = false;
        let mut follows_combinator = false;
        list.may_be_invalid |= input.is_exhausted();
        is_unused |= input.is_exhausted();
        while let Ok(token) = input.next_including_whitespace().cloned() {
            if matches!(token, Token::WhiteSpace(_) | Token::Delim('>' | '+' | '~')) {
                follows_combinator = true;
                is_clear &= matches!(token, Token::WhiteSpace(_));
                continue;
            }
            // What came before is about other elements.
            if mem::take(&mut follows_combinator) {
                features.clear();
                (is_clear, is_unused) = (false, false);
            }
            match token {
                Token::Delim('*') => {}
                Token::Ident(name) => features.push(name.to_lowercase()),
                Token::IDHash(id) => features.push(format!("#{id}")),
                Token::Delim('.') => match input.next_including_whitespace() {
                    Ok(Token::Ident(class)) => features.push(format!(".{class}")),
                    _ => (is_unused, list.may_be_invalid) = (true, true),
                },
                Token::Delim('&') => {
                    is_clear = false;
                    is_unused |= self.block.is_unused;
                }
                Token::SquareBracketBlock => {
                    is_clear = false;
                    features.extend(read_attribute_name(input).map(|name| format!("[{name}")));
                }
                Token::Colon => {
                    let is_element = input.try_parse(Parser::expect_colon).is_ok();
                    let name = input.expect_ident().map(|name| name.to_lowercase());
                    let name = name.unwrap_or_default();
                    let is_textless = is_listed(&name, TEXTLESS_PARTS);
                    is_clear = false;
                    is_unused |= is_textless || (is_element && name.starts_with('-'));
                    list.may_be_invalid |= !is_textless && !is_listed(&name, KNOWN_PSEUDO_CLASSES);
                }
                _ => {
                    features.clear();
                    (is_clear, list.may_be_invalid) = (false, true);
                }
            }
        }
        let selector = Selector { features, is_clear };
        if !is_unused && selector.matches(self.features) {
            list.selectors.push(selector);
        }
    }
}

impl<'i> QualifiedRuleParser<'i> for Reader<'_> {
    type Prelude = SelectorList;
    type QualifiedRule = ();
    type Error = ();

    fn parse_prelude(&mut self, input: &mut Parser<'i>) -> Parsed<SelectorList> {
        let mut list = SelectorList::default();
        input.parse_comma_separated(|input| -> Parsed<()> {
            self.read_selector(input, &mut list);
            Ok(())
        })?;
        Ok(list)
    }

    fn parse_block(
        &mut self,
        list: SelectorList,
        _: &ParserState,
        input: &mut Parser<'i>,
    ) -> Parsed<()> {
        let mut declarations = self.read_block(input, true, list.selectors.is_empty());
        if list.may_be_invalid {
            // It must not reveal what another rule hides.
            declarations.retain(|property, declaration| {
                declaration.can_hide
                    || declaration.value.contains('(')
                    || property.starts_with("animation")
            });
        }
        self.add_rule(list.selectors, declarations);
        Ok(())
    }
}

impl<'i> AtRuleParser<'i> for Reader<'_> {
    type Prelude = Condition;
    type AtRule = ();
    type Error = ();

    fn parse_prelude(&mut self, name: CowRcStr<'i>, input: &mut Parser<'i>) -> Parsed<Condition> {
        let condition = match name.to_lowercase().as_str() {
            "media" => evaluate_media(input),
            "import" => {
                self.give_up();
                Condition::Never
            }
            name if is_listed(name, OTHER_AT_RULES) => Condition::Never,
            _ => Condition::Unknown,
        };
        while input.next().is_ok() {}
        Ok(condition)
    }

    fn parse_block(
        &mut self,
        condition: Condition,
        _: &ParserState,
        input: &mut Parser<'i>,
    ) -> Parsed<()> {
        if condition != Condition::Never {
            let is_unused = self.block.is_unused;
            let declarations = self.read_block(input, condition == Condition::Unknown, is_unused);
            // These belong to a rule around the block, which may match any tag.
            if !is_unused {
                self.add_rule(vec![Selector::default()], declarations);
            }
        }
        Ok(())
    }
}

impl<'i> DeclarationParser<'i> for Reader<'_> {
    type Declaration = ();
    type Error = ();

    fn parse_value(
        &mut self,
        name: CowRcStr<'i>,
        input: &mut Parser<'i>,
        _: &ParserState,
    ) -> Parsed<()> {
        let mut value = String::new();
        let end = Delimiter::Bang | Delimiter::CurlyBracketBlock;
        input
            .parse_until_before(end, |input| write_words(input, &mut value))
            .inspect_err(|_| self.give_up())?;
        let is_important = input.try_parse(parse_important).is_ok();
        // If a block follows, as in `p:hover { … }`, cssparser reads this again as a rule.
        input.expect_exhausted()?;
        self.add_declaration(&name.to_lowercase(), value, is_important);
        Ok(())
    }
}

impl RuleBodyItemParser<'_, (), ()> for Reader<'_> {
    fn parse_declarations(&self) -> bool {
        true
    }

    fn parse_qualified(&self) -> bool {
        true
    }
}

/// Writes tokens in lower case, without comments and needless escapes. It fails only if they are
/// nested too deeply for cssparser.
fn write_words(input: &mut Parser<'_>, words: &mut String) -> Parsed<()> {
    while let Ok(token) = input.next() {
        if !words.is_empty() && !words.ends_with('(') {
            words.push(' ');
        }
        *words += &token.to_css_string().to_lowercase();
        if matches!(token, Token::Function(_) | Token::ParenthesisBlock) {
            input.parse_nested_block(|block| write_words(block, words))?;
            words.push(')');
        }
    }
    Ok(())
}

/// Reads the block of a selector such as `[lang=en]`. A name with a namespace is not returned.
fn read_attribute_name(input: &mut Parser<'_>) -> Option<String> {
    let name = input.parse_nested_block(|block| -> Parsed<String> {
        let name = block.expect_ident()?.to_lowercase();
        while let Ok(token) = block.next() {
            if *token == Token::Delim('|') {
                return Err(ParseError::unexpected_token());
            }
        }
        Ok(name)
    });
    name.ok()
}

/// Returns the size in a value of `font`, such as `bold 0 / 0 a`, or nothing.
fn find_font_size(font: &str) -> &str {
    // Any other bare number is a weight.
    let is_size = |word: &&str| {
        parse_number(word).is_some_and(|size| size == 0.0 || word.parse::<f32>().is_err())
    };
    let size = font.split(' ').find(is_size);
    if font.contains('(') {
        font
    } else {
        size.unwrap_or_default()
    }
}

/// Whether a browser accepts a value. One that it ignores must not replace one that hides.
fn is_valid(property: &str, value: &str) -> bool {
    let has_only = |keywords| value.split(' ').all(|word| is_listed(word, keywords));
    value.contains('(')
        || has_only(GLOBAL_KEYWORDS)
        || match property {
            "display" => has_only(DISPLAY_KEYWORDS),
            "visibility" => has_only("collapse hidden visible"),
            "opacity" => parse_number(value).is_some(),
            _ => !value.is_empty(),
        }
}

fn is_listed(word: &str, list: &str) -> bool {
    list.split_whitespace().any(|listed| listed == word)
}
