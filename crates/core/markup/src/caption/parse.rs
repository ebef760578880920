//! Turns the events of the Markdown parser into the tree of a text.

use crate::caption::builder::TreeBuilder;
use crate::caption::check::{self, Checker};
use crate::caption::context::LinkTarget;
use crate::caption::images::{RawImage, SlideImages};
use crate::caption::input::{Input, TextKind};
use crate::caption::quotes::QuoteLocalizer;
use crate::caption::tree::{Kind, Node, Tree};
use crate::caption::{code_blocks, diagrams, formulas};
use crate::links;
use crate::markdown::as_typed::{IndentedLines, ListNumbers, PathBackslashes};
use crate::markdown::punctuation::{PunctuationTracker, keep_unit_mark};
use crate::markdown::tags::HtmlTag;
use crate::markdown::{emphasis, markers};
use crate::value_names::ValueNames;
use diagnostic::is_forbidden_control_char;
use pulldown_cmark::{
    Alignment, CodeBlockKind, Event, LinkType, OffsetIter, Options, Parser, Tag, TagEnd,
};
use std::ops::Range;

/// Parses a text. Returns `None` if it is nested too deeply.
pub(crate) fn parse_text(input: Input<'_>) -> Option<(Tree, SlideImages)> {
    let mut options = Options::ENABLE_TABLES
        | Options::ENABLE_MATH
        | Options::ENABLE_STRIKETHROUGH
        | Options::ENABLE_FOOTNOTES;
    options.set(
        Options::ENABLE_SMART_PUNCTUATION,
        !input.tolerates_invalid_markup(),
    );
    let events = Parser::new_ext(input.text, options).into_offset_iter();

    let parser = TextParser {
        quotes: QuoteLocalizer::for_language(input.context.language),
        input,
        events,
        checker: Checker::default(),
        tree: TreeBuilder::default(),
        images: SlideImages::default(),
        punctuation: PunctuationTracker::default(),
        backslashes: PathBackslashes::default(),
        indented_lines: IndentedLines::default(),
        footnotes: Vec::new(),
        open_footnotes: Vec::new(),
        lists: Vec::new(),
        alignments: Vec::new(),
        column: 0,
        skipped_until: 0,
    };
    parser.parse()
}

struct TextParser<'a> {
    input: Input<'a>,
    events: OffsetIter<'a>,
    checker: Checker,
    tree: TreeBuilder,
    images: SlideImages,
    punctuation: PunctuationTracker,
    quotes: QuoteLocalizer,
    backslashes: PathBackslashes,
    indented_lines: IndentedLines,
    /// The names of the footnotes, in the order in which the text mentions them.
    footnotes: Vec<String>,
    /// The numbers of those whose definitions are being read.
    open_footnotes: Vec<usize>,
    /// The open lists, with their numbers if they have any.
    lists: Vec<Option<ListNumbers>>,
    /// The alignment of each column of the current table.
    alignments: Vec<Alignment>,
    /// The index of the next cell in its row.
    column: usize,
    /// The offset up to which the text has been read as the attributes of an image.
    skipped_until: usize,
}

impl<'a> TextParser<'a> {
    fn parse(mut self) -> Option<(Tree, SlideImages)> {
        while let Some((event, range)) = self.events.next() {
            if self.is_accidental_link(&event, &range) {
                self.add_literally(&event, range);
                continue;
            }

            let input = &mut self.input;
            let checker = &mut self.checker;
            if input.tolerates_invalid_markup()
                && !checker.check_renderable_as_markup(input, &event, &range)
            {
                self.add_literally(&event, range);
                continue;
            }

            checker.validate_event(input, &event, range.clone());
            if !checker.check_nesting(input, range.clone()) {
                return None;
            }
            self.add_event(event, range);
        }

        self.checker.report_unclosed_tags_and_reset(&mut self.input);
        let mut tree = self.tree.finish();
        rename_bold_values(&mut tree.0, &self.input.context.roles.value_names);
        Some((tree, self.images))
    }

    /// Whether brackets in a word lead nowhere, as in `[Cu(NH3)4](OH)2` or `handlers[i](event)`.
    fn is_accidental_link(&self, event: &Event<'_>, range: &Range<usize>) -> bool {
        let Event::Start(Tag::Link { dest_url, .. }) = event else {
            return false;
        };
        let text = self.input.text;
        let is_in_word = text[..range.start].ends_with(|sign: char| sign.is_ascii_alphanumeric())
            || text[range.end..].starts_with(|sign: char| sign.is_ascii_alphanumeric());
        let target = (self.input.context.resolve_page)(dest_url);
        is_in_word
            && dest_url.chars().all(char::is_alphanumeric)
            && **dest_url != *links::MORE
            && matches!(target, None | Some(LinkTarget::Unknown))
    }

    /// Adds invalid markup as it is written.
    fn add_literally(&mut self, event: &Event<'_>, range: Range<usize>) {
        if let Event::Start(tag) = event {
            // Its contents stay literal too. Consuming them closes the element.
            self.checker.open_elements.push(tag.to_end());
            self.consume_element_text();
        }
        check::report_other_tools_markup(&mut self.input, range.clone());
        self.tree.push_text(&self.input.text[range]);
    }

    fn add_event(&mut self, event: Event<'a>, range: Range<usize>) {
        if let Some(signs) = emphasis::find_literal_signs(self.input.text, &event, range.clone()) {
            return self.tree.push_text(signs);
        }
        match event {
            Event::Start(tag) => self.start_element(tag, range),
            Event::End(tag) => self.end_element(tag),
            Event::Text(words) => self.add_text(&words, range),
            Event::Code(code) => {
                self.tree.open(Kind::Styled("code"));
                self.tree
                    .push(Kind::Text(markers::restore_source(&code).into_owned()));
                self.tree.close_inline("code");
            }
            Event::InlineMath(ref latex) | Event::DisplayMath(ref latex) => {
                let is_block = matches!(event, Event::DisplayMath(_));
                if let Some(formula) =
                    formulas::convert_formula(&mut self.input, latex, is_block, range)
                {
                    self.tree.push(Kind::Formula(Box::new(formula)));
                }
            }
            Event::InlineHtml(html) | Event::Html(html) => self.add_tag(&html),
            Event::FootnoteReference(name) => {
                let number = self.footnote_number(&name);
                self.tree.push(Kind::FootnoteMark(number));
            }
            Event::SoftBreak if !self.input.context.preserves_line_breaks => {
                self.tree.push(Kind::SoftBreak);
            }
            Event::SoftBreak | Event::HardBreak => self.add_break(range.start),
            Event::Rule => self.tree.push(Kind::Rule),
            Event::TaskListMarker(_) => {}
        }
    }

    /// Opens an element. Images and code are read to their end.
    fn start_element(&mut self, tag: Tag<'a>, range: Range<usize>) {
        let kind = match tag {
            Tag::Paragraph => Kind::Paragraph,
            // Notes need no outline.
            Tag::Heading { .. } if self.input.kind == TextKind::Notes => Kind::Paragraph,
            Tag::Heading { .. } => Kind::Heading,
            Tag::BlockQuote(_) => Kind::Quote(None),
            Tag::FootnoteDefinition(name) => {
                let number = self.footnote_number(&name);
                self.open_footnotes.push(number);
                Kind::Quote(None)
            }
            Tag::List(first) => {
                self.lists.push(first.map(ListNumbers::starting_at));
                Kind::List(first)
            }
            Tag::Item => {
                self.keep_item_number(range);
                Kind::Item
            }
            Tag::Table(alignments) => {
                self.alignments = alignments;
                Kind::Table
            }
            Tag::TableHead => Kind::HeadRow,
            Tag::TableRow => Kind::Row,
            Tag::TableCell => Kind::Cell(match self.alignments.get(self.column) {
                Some(Alignment::Left) => Some("left"),
                Some(Alignment::Center) => Some("center"),
                Some(Alignment::Right) => Some("right"),
                _ => None,
            }),
            Tag::Emphasis => Kind::Styled("em"),
            Tag::Strong => Kind::Styled("strong"),
            Tag::Strikethrough => Kind::Styled("del"),
            Tag::Link {
                link_type,
                dest_url,
                ..
            } => Kind::Link(self.resolve_link(link_type, &markers::restore_source(&dest_url))),
            Tag::Image {
                dest_url, title, ..
            } => return self.add_image(&dest_url, &title, range),
            Tag::CodeBlock(kind) => return self.add_code_block(&kind, &range),
            // A block of HTML is only its tags, and the other elements are not enabled.
            _ => return,
        };
        self.tree.open(kind);
    }

    /// Begins a new list if an item would otherwise show another number than it has been given.
    fn keep_item_number(&mut self, item: Range<usize>) {
        if let Some(Some(numbers)) = self.lists.last_mut()
            && let Some(typed) = numbers.count_item(&self.input.text[item])
        {
            self.tree.close_block();
            self.tree.open(Kind::List(Some(typed)));
        }
    }

    fn end_element(&mut self, tag: TagEnd) {
        self.column = match tag {
            TagEnd::TableCell => self.column + 1,
            TagEnd::TableHead | TagEnd::TableRow => 0,
            _ => self.column,
        };
        match tag {
            TagEnd::Emphasis => self.tree.close_inline("em"),
            TagEnd::Strong => self.tree.close_inline("strong"),
            TagEnd::Strikethrough => self.tree.close_inline("del"),
            TagEnd::Link => self.tree.close_inline("a"),
            TagEnd::FootnoteDefinition => {
                let number = self.open_footnotes.pop().unwrap_or_default();
                self.tree.close_footnote(number);
            }
            TagEnd::List(_) => {
                self.lists.pop();
                self.tree.close_block();
            }
            TagEnd::HtmlBlock => {}
            _ => self.tree.close_block(),
        }
    }

    /// Ends a line. If the next is indented like code, it keeps that.
    fn add_break(&mut self, line_end: usize) {
        self.tree.push(Kind::Break);
        // At depth 1, only a paragraph is open.
        if self.checker.open_elements.len() == 1 {
            let n_spaces = self.indented_lines.count_spaces(self.input.text, line_end);
            self.tree.push_text(&"\u{a0}".repeat(n_spaces));
        }
    }

    /// Adds words, with the deck's quotation marks.
    fn add_text(&mut self, words: &str, range: Range<usize>) {
        let text = self.input.text;
        if self.backslashes.is_dropped_before(text, range.start) {
            self.tree.push_text("\\");
        }
        let words = match &text[range.clone()] {
            _ if range.start < self.skipped_until => {
                text.get(self.skipped_until..range.end).unwrap_or_default()
            }
            typed if self.punctuation.must_stay_literal(text, range.clone()) => typed,
            "\"" | "'" => {
                let after = text[range.end..].chars().next();
                let mark = keep_unit_mark(text, range.clone(), words);
                self.quotes.localize_mark(mark, after).unwrap_or(mark)
            }
            typed => replace_control_entity(typed, words),
        };
        self.tree.push_text(words);
    }

    /// Adds a tag that the author has written. Those that are not allowed have been reported.
    fn add_tag(&mut self, html: &str) {
        match HtmlTag::parse(html) {
            Some(HtmlTag::LineBreak) => return self.tree.push(Kind::Break),
            Some(HtmlTag::Start(tag)) => self.tree.open(Kind::Styled(tag)),
            Some(HtmlTag::RoleStart(role)) => {
                let class = self.input.context.roles.classes.get(role).copied();
                self.tree
                    .open(class.map_or(Kind::Styled("span"), Kind::Role));
            }
            Some(HtmlTag::End(tag)) => self.tree.close_inline(tag),
            None => return,
        }
        // A tag on a line of its own includes the end of that line.
        self.tree.push_text(&html[html.trim_end().len()..]);
    }

    fn add_code_block(&mut self, kind: &CodeBlockKind<'_>, range: &Range<usize>) {
        let code = self.consume_element_text();
        if diagrams::is_mermaid(kind) {
            let diagram = diagrams::convert_block(&mut self.input, code, range);
            self.tree.push(diagram);
        } else {
            diagrams::check_unmarked_code(&mut self.input, kind, &code, range);
            let block = code_blocks::render_code_block(&mut self.input, kind, code, range);
            self.tree.push(Kind::Code(Box::new(block)));
        }
    }

    fn add_image(&mut self, name: &str, title: &str, range: Range<usize>) {
        let raw = RawImage {
            name: &markers::restore_source(name),
            alt: &self.consume_element_text(),
            title: &markers::restore_source(title),
            range,
            // At depth 1, only its paragraph is open.
            is_on_slide: self.input.kind == TextKind::SlideText
                && self.checker.open_elements.len() == 1,
        };
        if raw.name.to_lowercase().ends_with(".mmd") {
            self.skipped_until = diagrams::place_file(&mut self.input, &raw, &mut self.tree);
            return;
        }
        self.skipped_until = self.images.place(&mut self.input, &raw, &mut self.tree);
    }

    /// Returns the target of a link. That of a link to a slide is the file name of its page,
    /// or empty if it has none.
    fn resolve_link(&self, link_type: LinkType, target: &str) -> String {
        if link_type == LinkType::Email {
            return format!("mailto:{target}");
        }
        let (name, fragment) = target.split_at(target.find('#').unwrap_or(target.len()));
        match (self.input.context.resolve_page)(name) {
            Some(slide) => slide
                .into_page()
                .map_or(String::new(), |page| page + fragment),
            None => target.to_string(),
        }
    }

    /// Footnotes are numbered in order of first mention.
    fn footnote_number(&mut self, name: &str) -> usize {
        if let Some(index) = self.footnotes.iter().position(|note| note == name) {
            return index + 1;
        }
        self.footnotes.push(name.to_string());
        self.footnotes.len()
    }

    /// Consumes the rest of the element that has just begun, and returns its text.
    fn consume_element_text(&mut self) -> String {
        self.checker.open_elements.pop();
        let mut text = String::new();
        let mut depth = 1;
        for (event, range) in &mut self.events {
            text.extend(emphasis::find_literal_signs(
                self.input.text,
                &event,
                range.clone(),
            ));
            match event {
                Event::Start(_) => depth += 1,
                Event::End(_) if depth == 1 => break,
                Event::End(_) => depth -= 1,
                Event::Text(words) => {
                    let typed = &self.input.text[range.clone()];
                    let words = keep_unit_mark(self.input.text, range.clone(), &words);
                    let is_literal = self.punctuation.must_stay_literal(self.input.text, range);
                    text.push_str(if is_literal { typed } else { words });
                }
                Event::Code(words) | Event::InlineMath(words) | Event::DisplayMath(words) => {
                    text.push_str(&words);
                }
                Event::SoftBreak | Event::HardBreak => text.push(' '),
                _ => {}
            }
        }

        markers::restore_source(&text).into_owned()
    }
}

fn rename_bold_values(nodes: &mut [Node], names: &ValueNames) {
    for node in nodes {
        match node.as_bold_text().and_then(|text| names.find(text)) {
            Some(name) => node.children[0].kind = Kind::Text(name.to_string()),
            None => rename_bold_values(&mut node.children, names),
        }
    }
}

/// Keeps an entity such as `&#6;` from becoming a control character, which would be a marker.
fn replace_control_entity<'w>(typed: &str, words: &'w str) -> &'w str {
    if typed.starts_with("&#") && words.starts_with(is_forbidden_control_char) {
        "\u{fffd}"
    } else {
        words
    }
}
