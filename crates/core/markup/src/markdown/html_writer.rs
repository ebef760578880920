//! Turns a tree of HTML into Markdown.
//!
//! The texts of the tree are as they were typed, with their entities. Outside of blocks they are
//! Markdown already. Inside, as in `<p>- 5 degrees</p>`, they are escaped.

use crate::markdown::filler::LETTER;
use crate::markdown::html_tags::{FoundTag, decode_entities};
use crate::markdown::html_tree::{HtmlNode, ROOT, collect_text};
use crate::markdown::tags::HtmlTag;
use crate::markdown::{html_styles, latex, names_mermaid, strip_list_marker};
use pulldown_cmark::{Event, Parser, Tag};

/// The blocks that authors also put around lines of Markdown.
pub(crate) const CONTAINERS: &str = "article blockquote body center div dl figure footer header \
    hgroup hr html main nav section";
/// The blocks that hold running text.
pub(crate) const PARAGRAPHS: &str = "address caption dd dt figcaption p summary";
/// Stands for the `<` of a placeholder, which has to be escaped everywhere but in code.
pub(crate) const LITERAL_BRACKET: &str = "<\u{2}";

/// Lists that are nested more deeply are indented no further, so that the result stays small. The
/// Markdown is refused at this depth.
const LIST_DEPTH_MAX: usize = 16;

/// What becomes of blocks and lines.
#[derive(Clone, Copy, Default)]
pub(crate) struct Options {
    /// Whether the result may have several lines.
    pub has_blocks: bool,
    /// Whether a newline was a `<br>`, and not just the layout of the source.
    pub breaks_lines_with_tags: bool,
}

/// Writes a whole tree. The caller limits its depth, which bounds the recursion.
pub(crate) fn write_markdown(nodes: &[HtmlNode], options: Options) -> String {
    let mut writer = Writer {
        nodes,
        options,
        ..Writer::default()
    };
    writer.write_children(&nodes[ROOT]);
    writer.markdown.trim_end().replace(LITERAL_BRACKET, "\\<")
}

/// Whether a text has an empty line between two line breaks.
pub(crate) fn has_blank_line(text: &str) -> bool {
    let mut lines = text.split_inclusive('\n').skip(1);
    lines.any(|line| line.ends_with('\n') && line.trim_ascii().is_empty())
}

#[derive(Default)]
struct Writer<'a> {
    nodes: &'a [HtmlNode],
    options: Options,
    markdown: String,
    context: Context,
    /// The open inline elements. Markdown needs them anew in each block.
    styles: Vec<Style>,
    /// How many of them have begun in the current block.
    n_begun_styles: usize,
    /// The open lists, from the outermost, each with its next number if it has numbers.
    lists: Vec<Option<u16>>,
    /// The open levels of the latest list from Word, which consists of paragraphs.
    word_levels: Vec<u8>,
    /// The length of the Markdown after that list's latest item.
    word_list_end: usize,
    /// Whether a block has just begun or ended, so that spaces are only the layout of the HTML.
    is_at_boundary: bool,
}

/// What a node inherits from the elements around it.
#[derive(Clone, Copy, Default)]
struct Context {
    /// Whether text is not Markdown.
    is_literal: bool,
    is_code: bool,
    is_in_table: bool,
    is_in_word_list: bool,
    has_symbol_font: bool,
    /// Whether a newline is only a space.
    joins_lines: bool,
}

#[derive(PartialEq)]
struct Style {
    start: String,
    end: String,
}

impl<'a> Writer<'a> {
    fn children(&self, node: &'a HtmlNode) -> impl Iterator<Item = &'a HtmlNode> + use<'a> {
        let nodes = self.nodes;
        node.children.iter().map(move |child| &nodes[*child])
    }

    fn write_children(&mut self, node: &'a HtmlNode) {
        let n_outer_styles = self.styles.len();
        // Blocks of Markdown cannot be inside an inline element.
        if self.context.is_literal || !node.tag.is_among(CONTAINERS) {
            for name in html_styles::elements_for_style(&node.tag) {
                let style = Style {
                    start: format!("<{name}>"),
                    end: format!("</{name}>"),
                };
                if !self.styles.contains(&style) {
                    self.styles.push(style);
                }
            }
        }

        let outer = self.context;
        let has_symbol_font =
            html_styles::chooses_symbol_font(&node.tag).unwrap_or(outer.has_symbol_font);
        for child in self.children(node) {
            self.context.has_symbol_font = has_symbol_font;
            if child.tag.name.is_empty() {
                self.write_text(&collect_text(self.nodes, child));
            } else {
                self.write_element(child);
            }
            self.context = outer;
        }
        self.end_styles(n_outer_styles);
        self.styles.truncate(n_outer_styles);
    }

    fn write_element(&mut self, node: &'a HtmlNode) {
        let tag = &node.tag;
        let has_blocks = self.has_blocks();
        // Word wraps the lines of its source.
        self.context.joins_lines |= !self.options.breaks_lines_with_tags
            && tag.classes().any(|class| class.starts_with("Mso"));

        if let Some(level) = html_styles::word_list_level(tag).filter(|_| has_blocks)
            && let Some(marker) = self.find_word_list_marker(node)
        {
            return self.write_word_list_item(node, level, marker.trim());
        }
        match tag.name.as_str() {
            _ if self.context.is_in_word_list && html_styles::is_word_list_marker(tag) => {}
            "html" | "body" => self.write_children(node),
            "br" if self.is_at_boundary => {}
            "br" => self.markdown += "<br>",
            "img" => self.write_image(tag),
            "ul" | "ol" => self.write_list(node),
            "li" => self.write_list_item(node),
            "table" if has_blocks => self.write_table(node),
            "pre" if has_blocks => self.write_code_block(node),
            "h1" | "h2" | "h3" | "h4" | "h5" | "h6" if has_blocks => {
                self.write_boundary("\n\n## ");
                (self.context.is_literal, self.context.joins_lines) = (true, true);
                self.write_children(node);
                self.write_boundary("\n\n");
            }
            "q" => self.write_between("\"", node, "\""),
            "rt" => self.write_between("(", node, ")"),
            "rp" => {}
            _ if [CONTAINERS, PARAGRAPHS, "h1 h2 h3 h4 h5 h6 td th"]
                .iter()
                .any(|names| tag.is_among(names)) =>
            {
                self.end_paragraph();
                self.write_block_content(node);
                self.end_paragraph();
            }
            _ => self.write_inline(node),
        }
    }

    fn has_blocks(&self) -> bool {
        self.options.has_blocks && !self.context.is_in_table
    }

    /// Writes what is in a block. That is Markdown only if it is set apart from the tags.
    fn write_block_content(&mut self, node: &'a HtmlNode) {
        let first = self.children(node).next().map_or("", |child| &child.text);
        let space = &first[..first.len() - first.trim_start().len()];
        let is_markdown = if node.tag.is_among(CONTAINERS) {
            space.contains('\n') || self.children(node).any(|child| has_blank_line(&child.text))
        } else {
            has_blank_line(space)
        };
        self.context.is_literal = !is_markdown;
        // The source of a page wraps its running text anywhere. A blank line is typed on purpose.
        self.context.joins_lines |= !self.options.breaks_lines_with_tags
            && !node.tag.is_among(CONTAINERS)
            && !self.children(node).any(|child| has_blank_line(&child.text));
        self.write_children(node);
    }

    fn write_between(&mut self, before: &str, node: &'a HtmlNode, after: &str) {
        self.write_words(before);
        self.write_children(node);
        self.write_words(after);
    }

    fn write_inline(&mut self, node: &'a HtmlNode) {
        let Some(style) = choose_style(&node.tag)
            .filter(|style| node.tag.is_among("sub sup") || !self.styles.contains(style))
        else {
            return self.write_children(node);
        };
        self.context.is_code |= self.context.is_literal && style.start == "<code>";
        self.styles.push(style);
        self.write_children(node);
        self.end_styles(self.styles.len() - 1);
        self.styles.pop();
    }

    fn write_text(&mut self, text: &str) {
        let Context {
            is_literal,
            is_code,
            is_in_table,
            joins_lines,
            ..
        } = self.context;
        let text = if self.context.has_symbol_font {
            &html_styles::convert_symbol_font(text)
        } else {
            text
        };
        let mut text = if is_code {
            escape_code(text)
        } else if is_literal {
            escape_text(text)
        } else {
            text.to_string()
        };
        if joins_lines {
            text = text.replace('\n', " ");
        }
        if is_in_table {
            text = text.replace('\n', "<br>").replace('|', "\\|");
        }

        for line in text.split_inclusive('\n') {
            self.write_line(line);
        }
    }

    fn write_line(&mut self, mut line: &str) {
        let begins_line = self.is_at_boundary || self.markdown.ends_with('\n');
        if self.is_at_boundary {
            line = line.trim_start();
        } else if begins_line && self.context.is_literal {
            line = line.trim_start_matches([' ', '\t']);
        }

        if line.trim_ascii().is_empty() {
            if begins_line && line.ends_with('\n') {
                self.end_styles(0);
            }
            self.markdown += line;
        } else if !begins_line || !self.has_blocks() {
            self.write_words(line);
        } else if self.context.is_literal {
            self.write_words(&escape_block_marker(line));
        } else if let Some(item) = strip_list_marker(line) {
            self.end_styles(0);
            self.markdown += &line[..line.len() - item.len()];
            self.write_words(item);
        } else {
            self.write_words(line);
        }
    }

    /// Writes Markdown, after the starts of the styles that have been waiting for some.
    fn write_words(&mut self, words: &str) {
        for style in &self.styles[self.n_begun_styles..] {
            // `![` would begin an image.
            if style.start == "[" && self.markdown.ends_with('!') {
                self.markdown.insert(self.markdown.len() - 1, '\\');
            }
            self.markdown += &style.start;
        }
        self.n_begun_styles = self.styles.len();
        self.markdown += words;
        self.is_at_boundary = false;
    }

    /// Ends all but the outermost `n_kept` styles, directly after the last word.
    fn end_styles(&mut self, n_kept: usize) {
        while self.n_begun_styles > n_kept {
            self.n_begun_styles -= 1;
            let end = &self.styles[self.n_begun_styles].end;
            self.markdown
                .insert_str(self.markdown.trim_ascii_end().len(), end);
        }
    }

    /// Ends a block with `separator`, which may also begin the next.
    fn write_boundary(&mut self, separator: &str) {
        let words = self.markdown.trim_end().trim_end_matches("<br>");
        self.markdown.truncate(words.len());
        self.end_styles(0);
        self.markdown += if self.options.has_blocks {
            separator
        } else {
            " "
        };
        self.is_at_boundary = true;
    }

    fn end_paragraph(&mut self) {
        if self.lists.is_empty() && !self.context.is_in_table {
            self.write_boundary("\n\n");
        } else if !self.is_at_boundary {
            self.write_boundary(if self.context.is_in_table {
                "<br>"
            } else {
                " "
            });
        }
    }

    fn write_code_block(&mut self, node: &'a HtmlNode) {
        let mut elements = self.children(node).chain([node]);
        let language = elements
            .find_map(|element| find_language(&element.tag))
            .unwrap_or_default();
        let code = decode_entities(&collect_text(self.nodes, node).replace(LETTER, ""));
        let longest_run = code.split(|sign| sign != '`').map(str::len).max();
        let fence = "`".repeat(longest_run.unwrap_or(0).max(3) + 1);
        let code = code.trim_matches('\n');
        self.write_boundary(&format!("\n\n{fence}{language}\n{code}\n{fence}\n\n"));
    }

    fn write_image(&mut self, tag: &FoundTag) {
        let file = escape_target(tag.attribute("src").unwrap_or_default());
        let description = tag.attribute("alt").unwrap_or_default();
        let description = description
            .replace(['[', ']'], "")
            .replace(char::is_control, " ");
        let description = escape_text(&description)
            .replace('<', "&lt;")
            .replace('|', "\\|");
        self.write_words(&format!("![{description}](<{file}>)"));
    }

    fn write_list(&mut self, node: &'a HtmlNode) {
        let start = node.tag.attribute("start").unwrap_or_default();
        self.end_paragraph();
        self.lists
            .push((node.tag.name == "ol").then(|| start.parse().unwrap_or(1)));
        self.write_children(node);
        self.lists.pop();
        self.end_paragraph();
    }

    fn write_list_item(&mut self, node: &'a HtmlNode) {
        let mut marker = if self.context.is_in_table { "•" } else { "-" }.to_string();
        if let Some(Some(next)) = self.lists.last_mut() {
            let value = node.tag.attribute("value").unwrap_or_default();
            let number = value.parse().unwrap_or(*next);
            marker = format!("{number}.");
            *next = number.saturating_add(1);
        }

        if self.context.is_in_table {
            // A table in Markdown cannot hold a list, so each item is a line.
            self.end_paragraph();
            self.markdown.extend([&marker, " "]);
        } else {
            // A blank line stays, because only a list that begins at 1 can interrupt a paragraph.
            let gap = if self.markdown.ends_with("\n\n") {
                "\n\n"
            } else {
                "\n"
            };
            let depth = self.lists.len().saturating_sub(1).min(LIST_DEPTH_MAX);
            self.write_boundary(&format!("{gap}{}{marker} ", "    ".repeat(depth)));
        }
        self.write_block_content(node);
    }

    fn find_word_list_marker(&self, paragraph: &'a HtmlNode) -> Option<String> {
        let mut pending = vec![paragraph];
        while let Some(node) = pending.pop() {
            if html_styles::is_word_list_marker(&node.tag) {
                let marker = collect_text(self.nodes, node).replace(LETTER, "");
                return Some(decode_entities(&marker));
            }
            pending.extend(self.children(node));
        }
        None
    }

    fn write_word_list_item(&mut self, node: &'a HtmlNode, level: u8, marker: &str) {
        if self.markdown.len() != self.word_list_end {
            self.word_levels.clear();
        }
        let number = marker.trim_end_matches(['.', ')']).parse::<u16>().ok();
        // Only a list that begins at 1 can interrupt a paragraph.
        let needs_gap = self
            .word_levels
            .last()
            .is_none_or(|last| *last < level && number.unwrap_or(1) != 1);
        let gap = if needs_gap { "\n\n" } else { "\n" };
        self.word_levels.retain(|outer| *outer < level);
        let indent = "    ".repeat(self.word_levels.len().min(LIST_DEPTH_MAX));
        self.word_levels.push(level);

        let marker = match number {
            Some(number) => format!("{number}."),
            // Markdown cannot count with `a)` or `1.2`, so these stay as text.
            None if marker.chars().count() > 1 => format!("- {}", escape_code(marker)),
            None => "-".to_string(),
        };
        self.write_boundary(&format!("{gap}{indent}{marker} "));
        self.context.is_in_word_list = true;
        self.write_block_content(node);
        self.write_boundary("\n\n");
        self.word_list_end = self.markdown.len();
    }

    fn write_table(&mut self, table: &'a HtmlNode) {
        let mut rows = Vec::new();
        for part in self.children(table) {
            if part.tag.name == "caption" {
                self.write_element(part);
            } else {
                rows.extend(self.children(part).filter(|row| !row.children.is_empty()));
            }
        }
        let n_columns = rows.iter().map(|row| row.children.len()).max().unwrap_or(0);

        self.context.is_in_table = true;
        self.context.joins_lines = !self.options.breaks_lines_with_tags;
        for (index, row) in rows.into_iter().enumerate() {
            // In Markdown, the first row is the header. It decides the width, and needs a rule.
            let is_header = index == 0;
            self.write_boundary(if is_header { "\n\n| " } else { "\n| " });
            for cell in self.children(row) {
                self.write_block_content(cell);
                self.write_boundary(" | ");
            }
            if is_header {
                for _ in row.children.len()..n_columns {
                    self.write_boundary(" | ");
                }
                self.write_boundary(&format!("\n|{}", "---|".repeat(n_columns)));
            }
        }
        self.write_boundary("\n\n");
    }
}

/// Returns the language that a class gives to code. The source of a diagram stays plain code.
fn find_language(tag: &FoundTag) -> Option<&str> {
    let is_in_name = |sign: char| sign.is_ascii_alphanumeric() || "+#-".contains(sign);
    tag.classes()
        .find_map(|class| {
            class
                .strip_prefix("language-")
                .or(class.strip_prefix("lang-"))
        })
        .filter(|name| name.chars().all(is_in_name) && !names_mermaid(name))
}

/// Returns the markup for an inline element, if it has any.
fn choose_style(tag: &FoundTag) -> Option<Style> {
    let name = match tag.name.as_str() {
        "a" => {
            let end = format!("](<{}>)", escape_target(tag.attribute("href")?));
            return Some(Style {
                start: "[".to_string(),
                end,
            });
        }
        // Google Docs puts this around all that is copied.
        "b" if tag.has_style("font-weight", "normal") => return None,
        "tt" | "kbd" | "samp" | "pre" => "code",
        "var" | "dfn" => "i",
        "strike" => "s",
        name => name,
    };
    let start = match tag.attribute("data-synod-role") {
        Some(role) => format!("<span class='{role}'>"),
        None => format!("<{name}>"),
    };
    HtmlTag::parse(&start)?;
    Some(Style {
        start,
        end: format!("</{name}>"),
    })
}

fn escape_target(target: &str) -> String {
    let target = target.trim().replace(char::is_control, "");
    target
        .replace('<', "%3C")
        .replace('>', "%3E")
        .replace('|', "%7C")
}

/// Escapes a text, apart from what nobody types by accident: formulas, links, code and emphasis.
fn escape_text(text: &str) -> String {
    // Beside `\(…\)`, a single dollar sign is a price.
    let has_price = text.matches('$').count() == 1;
    let masked = if has_price {
        &text.replace('$', "#")
    } else {
        text
    };
    // After a letter, and on one line, nothing begins a block.
    let line = format!(
        "x {}",
        latex::convert_latex_delimiters(masked).replace('\n', " ")
    );
    let mut escaped = String::new();
    let mut done = 0;

    let parser = Parser::new_ext(&line, pulldown_cmark::Options::ENABLE_MATH);
    for (event, range) in parser.into_offset_iter() {
        let is_markup = match event {
            // A dollar sign before a digit begins a price.
            Event::InlineMath(_) => !line[range.end..].starts_with(char::is_numeric),
            Event::DisplayMath(_)
            | Event::Code(_)
            | Event::Start(Tag::Link { .. } | Tag::Image { .. }) => true,
            Event::Start(Tag::Strong) => line[range.start..].starts_with('*'),
            Event::Start(Tag::Emphasis) => {
                line[..range.start].ends_with(' ')
                    && line[range.start + 1..].starts_with(char::is_alphabetic)
            }
            _ => false,
        };
        if !is_markup {
            continue;
        }

        // Fillers stand where the rest of `\(` and `\)` was.
        let start = line[..range.start].trim_end_matches(LETTER).len() - "x ".len();
        let end = line.len() - line[range.end..].trim_start_matches(LETTER).len() - "x ".len();
        let start = start.max(done);
        if let Some(markup) = text.get(start..end) {
            escaped += &escape_signs(&text[done..start]);
            escaped += markup;
            done = end;
        }
    }
    escaped + &escape_signs(&text[done..])
}

fn escape_signs(text: &str) -> String {
    // An environment of LaTeX needs no delimiters, and `$$` may be closed after a `<br>`.
    if text.contains("$$") || text.contains("\\begin{") {
        return text.to_string();
    }
    let has_lone_bracket = text.matches('[').count() != text.matches(']').count();
    let mut escaped = String::new();
    for word in text.split_inclusive(char::is_whitespace) {
        // Bold text may go on in another element.
        let is_delimiter = word.starts_with("**")
            || word
                .trim_end_matches([' ', '\n', '.', ',', ':'])
                .ends_with("**");
        let stays = (is_delimiter && !word.contains('\\'))
            || word.contains("://")
            || word.starts_with("\\$")
            || word.trim() == "\\pause";
        for (offset, sign) in word.char_indices() {
            let precedes_letter = || word[offset + 1..].starts_with(char::is_alphanumeric);
            match sign {
                '_' if precedes_letter() && escaped.ends_with(char::is_alphanumeric) => {
                    escaped.push(sign);
                }
                '\\' | '*' | '_' | '~' | '`' | '$' if !stays => escaped.extend(['\\', sign]),
                '[' | ']' if has_lone_bracket => escaped += &to_entity(sign),
                _ => escaped.push(sign),
            }
        }
    }
    escaped
}

fn escape_code(text: &str) -> String {
    let mut escaped = String::new();
    for sign in decode_entities(&text.replace(LETTER, "")).chars() {
        if sign.is_ascii_punctuation() {
            escaped += &to_entity(sign);
        } else {
            escaped.push(sign);
        }
    }
    escaped
}

/// Keeps a line from becoming a list with bullets, a heading, a quotation or a link's definition.
fn escape_block_marker(line: &str) -> String {
    let first = Parser::new(line).next();
    let begins_block = matches!(
        first,
        Some(
            Event::Rule | Event::Start(Tag::List(None) | Tag::Heading { .. } | Tag::BlockQuote(_))
        )
    );
    match line.strip_prefix('[') {
        Some(rest) if first.is_none() => to_entity('[') + rest,
        _ if begins_block || line.starts_with("===") => format!("\\{line}"),
        _ => line.to_string(),
    }
}

/// Unlike a backslash before a bracket, an entity cannot be taken for the start of a formula.
fn to_entity(sign: char) -> String {
    format!("&#{};", u32::from(sign))
}
