//! Renders the Markdown of a slide as HTML, in which formulas and code have elements of their own.
//!
//! A first pass protects formulas and HTML, by rewriting them as tags that the Markdown parser
//! passes on unchanged. The second pass renders the Markdown, including that between block tags.

use crate::dom::{Element, is_block_tag, is_one_of};
use crate::formula::{Formula, find_formula};
use crate::source::{Dialect, SourceDeck};
use crate::text::{self, Replacement, dedent, delimited, encode_attribute, html_tag};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use pulldown_cmark::{BrokenLink, CodeBlockKind, Event, LinkType, Options, Parser, Tag, TagEnd};
use std::collections::BTreeMap;
use std::ops::Range;

/// How often Markdown inside HTML inside Markdown is parsed.
const DEPTH_MAX: usize = 4;
/// Makes a paragraph of the line that it begins.
const LINE_START: &str = "<wbr><wbr>";
/// The escapes that remark and reveal.js resolve before a formula is rendered, with their results.
const FORMULA_ESCAPES: [(&str, &str); 8] = [
    (r"\*", "*"),
    (r"\_", "_"),
    (r"\\{", r"\{"),
    (r"\\}", r"\}"),
    (r"\\,", r"\,"),
    (r"\\;", r"\;"),
    (r"\\%", r"\%"),
    (r"\\\\", r"\\"),
];

/// Renders the texts of one deck.
pub struct Renderer {
    dialect: Dialect,
    keeps_line_breaks: bool,
    /// The targets of reference links. A definition counts on all slides.
    links: BTreeMap<String, String>,
}

impl Renderer {
    /// Collects the link definitions of a deck.
    pub fn new(deck: &SourceDeck) -> Renderer {
        let parser = Parser::new_ext(&deck.link_source, Options::ENABLE_FOOTNOTES);
        let links = parser.reference_definitions().iter();
        Renderer {
            dialect: deck.dialect,
            keeps_line_breaks: deck.keeps_line_breaks,
            links: links
                .map(|(label, link)| (normalize_label(label), link.dest.to_string()))
                .collect(),
        }
    }

    /// Parses a text into a tree.
    pub fn parse(&self, markdown: &str) -> Element {
        let prepared = text::rewrite(markdown, |before, rest| {
            // The target of a link may look like a tag: `![](<img/a.png>)`.
            if before.ends_with("](") {
                return self.protect_formula(before, rest);
            }
            protect_html(rest).or_else(|| self.protect_formula(before, rest))
        });
        Element::parse(&self.render(&prepared, 0))
    }

    /// Hides a formula from the Markdown parser, which would find lists and emphasis in it.
    fn protect_formula(&self, before: &str, rest: &str) -> Replacement {
        if matches!(self.dialect, Dialect::Remark | Dialect::Reveal) {
            return protect_escaped_formula(before, rest);
        }
        // In the other programs, these are escaped brackets.
        if rest.starts_with("\\[") || rest.starts_with("\\(") {
            return None;
        }

        let formula = find_formula(before, rest)?;
        let latex = remove_quote_markers(formula.latex);
        Some((formula.length, formula_tag(&latex, formula.is_display)))
    }

    fn render(&self, markdown: &str, depth: usize) -> String {
        let mut options =
            Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH | Options::ENABLE_TASKLISTS;
        options.set(
            Options::ENABLE_DEFINITION_LIST,
            self.dialect == Dialect::Quarto,
        );
        let resolve_link = |link: BrokenLink<'_>| {
            let target = self.links.get(&normalize_label(&link.reference))?;
            Some((target.clone().into(), "".into()))
        };
        let parser = Parser::new_with_broken_link_callback(markdown, options, Some(resolve_link));

        // The events that need other HTML than the usual are replaced with that HTML.
        let mut parser = parser.into_offset_iter();
        let mut events = Vec::new();
        while let Some((event, range)) = parser.next() {
            let html = match event {
                Event::Start(Tag::HtmlBlock) => {
                    self.render_html_block(&take_text(&mut parser), depth)
                }
                Event::Start(Tag::CodeBlock(kind)) => {
                    self.render_code(&kind, &take_text(&mut parser), depth)
                }
                Event::Start(Tag::List(first)) if self.is_fragmented(&markdown[range.clone()]) => {
                    match first {
                        Some(first) => format!("<ol class=\"incremental\" start=\"{first}\">"),
                        None => "<ul class=\"incremental\">".to_string(),
                    }
                }
                Event::Start(Tag::Emphasis) | Event::End(TagEnd::Emphasis)
                    if is_product(markdown, range.clone()) =>
                {
                    "&#42;".to_string()
                }
                Event::Start(Tag::Image {
                    dest_url, title, ..
                }) => {
                    let url = encode_attribute(&dest_url);
                    let title = encode_attribute(&title);
                    format!("<x-image src=\"{url}\" title=\"{title}\">")
                }
                Event::End(TagEnd::Image) => "</x-image>".to_string(),
                Event::Start(Tag::Link {
                    link_type: LinkType::Email,
                    dest_url,
                    ..
                }) => {
                    format!("<a href=\"mailto:{}\">", encode_attribute(&dest_url))
                }
                Event::TaskListMarker(is_done) => if is_done { "☑ " } else { "☐ " }.to_string(),
                Event::SoftBreak if self.keeps_line_breaks => "<br>".to_string(),
                event => {
                    events.push(event);
                    continue;
                }
            };
            events.push(Event::InlineHtml(html.into()));
        }

        let mut html = String::new();
        pulldown_cmark::html::push_html(&mut html, events.into_iter());
        html
    }

    /// Whether Marp shows the items of this list one by one.
    fn is_fragmented(&self, list: &str) -> bool {
        let marker = list
            .trim_start()
            .trim_start_matches(|ch: char| ch.is_ascii_digit());
        self.dialect == Dialect::Marp && marker.starts_with(['*', ')'])
    }

    /// Renders a block of code. Indented HTML is not meant as code, nor is indented text in Slidev.
    fn render_code(&self, kind: &CodeBlockKind<'_>, code: &str, depth: usize) -> String {
        let is_markup = self.dialect == Dialect::Slidev || html_tag(code.trim_start()).is_some();
        match kind {
            CodeBlockKind::Indented if is_markup && depth < DEPTH_MAX => {
                self.render(&dedent(code), depth + 1)
            }
            CodeBlockKind::Indented => code_tag("", code),
            CodeBlockKind::Fenced(info) if info.trim() == "{=html}" => {
                text::rewrite(code, |_, rest| protect_html(rest))
            }
            CodeBlockKind::Fenced(info) => code_tag(info, code),
        }
    }

    /// Renders the Markdown between the tags of a block. Most programs do, and where they do not,
    /// asterisks on the slide are not what the author wanted.
    fn render_html_block(&self, html: &str, depth: usize) -> String {
        if depth >= DEPTH_MAX {
            return html.to_string();
        }

        let is_block = |name: &str| is_block_tag(name) || is_one_of(name, "v-click v-after");
        let mut output = String::new();
        let mut unread = 0;
        for (start, _) in html.match_indices('<') {
            if start >= unread
                && let Some((name, length)) = html_tag(&html[start..])
                && is_block(&name.to_lowercase())
            {
                output += &self.render_between_tags(&html[unread..start], depth + 1);
                output += &html[start..start + length];
                unread = start + length;
            }
        }
        output + &self.render_between_tags(&html[unread..], depth + 1)
    }

    fn render_between_tags(&self, text: &str, depth: usize) -> String {
        if text.trim().is_empty() {
            return text.to_string();
        }
        if text.lines().skip(1).any(begins_block) {
            return self.render(&dedent(text), depth);
        }

        // Running text is rendered as one paragraph, which is then unwrapped.
        let html = self.render(&format!("{LINE_START}{}", text.replace('\n', " ")), depth);
        let inner = html
            .trim_end()
            .trim_start_matches("<p>")
            .trim_end_matches("</p>");
        format!("{} ", inner.trim_start_matches(LINE_START))
    }
}

/// Returns a line of Markdown without its markup.
pub fn to_plain_text(markdown: &str) -> String {
    let tree = Renderer::new(&SourceDeck::default()).parse(&format!("{LINE_START}{markdown}"));
    text::single_spaced(&tree.text())
}

/// Whether a line begins an item, a heading, a table or code.
fn begins_block(line: &str) -> bool {
    let line = line.trim_start();
    text::strip_list_marker(line).is_some() || text::starts_with_any(line, &["#", "|", "```"])
}

/// Protects a formula for a program that renders formulas after the Markdown. Its authors have to
/// write them as code, or with escapes.
fn protect_escaped_formula(before: &str, rest: &str) -> Replacement {
    if let Some((code, length)) = delimited(rest, "`", "`") {
        let formula = find_formula("", code).filter(|formula| formula.length == code.len())?;
        return Some((length, formula_tag(formula.latex, formula.is_display)));
    }

    let Formula {
        latex,
        length,
        is_display,
    } = find_formula(before, rest)?;
    // xaringan protects an environment as code even between dollar signs.
    if let Some(code) = text::strip_around(latex.trim(), "`", "`")
        && code.starts_with("\\begin")
    {
        return Some((length, formula_tag(code, is_display)));
    }

    let mut latex = remove_quote_markers(latex);
    for (escaped, plain) in FORMULA_ESCAPES {
        latex = latex.replace(escaped, plain);
    }
    Some((length, formula_tag(&latex, is_display)))
}

/// Removes the `>` before the lines of a formula that is inside a quotation.
fn remove_quote_markers(latex: &str) -> String {
    latex.replace("\n>", "\n")
}

fn formula_tag(latex: &str, is_display: bool) -> String {
    let display = if is_display { " display" } else { "" };
    format!(
        "<x-math tex=\"{}\"{display}></x-math>",
        encode_attribute(latex)
    )
}

fn code_tag(info: &str, code: &str) -> String {
    format!(
        "<pre info=\"{}\">{}</pre>",
        encode_attribute(info),
        encode_attribute(code)
    )
}

/// Rewrites the HTML at the start of `rest` so that the Markdown parser passes it on unchanged.
fn protect_html(rest: &str) -> Replacement {
    if let Some((_, length)) = text::comment(rest) {
        return Some((length, String::new()));
    }
    let (name, tag_length) = html_tag(rest)?;
    let tag = &rest[..tag_length];
    if tag.starts_with("</") {
        return Some((tag_length, tag.replace(':', "-")));
    }

    let element_length = || delimited(rest, tag, &format!("</{name}>")).map(|(_, length)| length);
    match name {
        "style" => Some((element_length().unwrap_or(tag_length), String::new())),
        "script" => {
            let loss = text::loss_tag("a script is left out");
            Some((element_length().unwrap_or(tag_length), loss))
        }
        "svg" => {
            let length = element_length()?;
            Some((length, svg_to_image(&rest[..length], tag)))
        }
        "pre" => {
            let length = element_length()?;
            Some((length, rewrite_preformatted(&rest[..length])))
        }
        "div" if Element::parse_tag(tag).has_class("mermaid") => {
            let start_tag = rewrite_start_tag(tag, name);
            match find_diagram(rest, tag) {
                // The element stays, because it may be hidden or a step.
                Some((code, length)) => Some((
                    length,
                    format!("{start_tag}{}</div>", code_tag("mermaid", &code)),
                )),
                None => Some((tag_length, start_tag)),
            }
        }
        _ => Some((tag_length, rewrite_start_tag(tag, name))),
    }
}

/// Returns the code in a `<div class="mermaid">`, and the length of that element. As in Mermaid,
/// tags such as `<br>` are a part of the code.
fn find_diagram(text: &str, start_tag: &str) -> Option<(String, usize)> {
    let (content, length) = delimited(text, start_tag, "</div>")?;
    let (content, _) = text::remove_comments(content);
    let code = text::strip_around(content.trim(), "<pre>", "</pre>").unwrap_or(&content);
    // The element may only wrap an image or a fenced block.
    if code.trim().is_empty() || code.trim_start().starts_with(['<', '`', '~', '!']) {
        return None;
    }
    // Other elements inside it may be notes, which must not be shown as code.
    if text::contains_any(code, &["<aside", "<div", "<p ", "<span"]) {
        return None;
    }
    let code = Element::parse(&code.replace('<', "&lt;")).text();
    Some((dedent(&code), length))
}

/// Turns an `<svg>` element into an embedded image, which has to declare its namespace.
fn svg_to_image(element: &str, start_tag: &str) -> String {
    let namespace = if start_tag.contains("xmlns=") {
        ""
    } else {
        " xmlns=\"http://www.w3.org/2000/svg\""
    };
    let svg = format!("<svg{namespace}{}", &element["<svg".len()..]);
    let data = utf8_percent_encode(&svg, NON_ALPHANUMERIC);
    format!("<img src=\"data:image/svg+xml,{data}\">")
}

/// Gives a `<pre>` element the form that fenced code has.
fn rewrite_preformatted(element: &str) -> String {
    let pre = Element::parse_tag(element);
    let code = pre.elements().next().unwrap_or(&pre);
    let class = code.classes().find(|class| *class != "hljs");
    let language = class
        .unwrap_or_default()
        .trim_start_matches("language-")
        .trim_start_matches("lang-");
    let info = format!("{language} [{}]", code.get("data-line-numbers"));
    code_tag(&info, &dedent(&pre.text()))
}

/// Markdown allows neither the names of Vue's icons nor its `@click` and `#slot`. The attribute
/// `x-source` keeps the tag for messages.
fn rewrite_start_tag(tag: &str, name: &str) -> String {
    // Under its own name, the tag might have an effect on the parser.
    let neutral = format!("<span{}", &tag[1 + name.len()..]);
    let mut attributes = String::new();
    for (attribute, value) in Element::parse_tag(&neutral).attributes {
        if is_valid_attribute_name(&attribute) {
            attributes += &format!(" {attribute}=\"{}\"", encode_attribute(&value));
        }
    }

    let name = name.replace(':', "-");
    let source = encode_attribute(&text::excerpt(tag));
    let end = if tag.ends_with("/>") { " />" } else { ">" };
    format!("<{name} x-source=\"{source}\"{attributes}{end}")
}

fn is_valid_attribute_name(name: &str) -> bool {
    let is_allowed = |ch: char| ch.is_ascii_alphanumeric() || "-_:.".contains(ch);
    let cannot_begin = |ch: char| ch.is_ascii_digit() || "-.".contains(ch);
    name.chars().all(is_allowed) && !name.starts_with(cannot_begin)
}

fn normalize_label(label: &str) -> String {
    text::single_spaced(label).to_lowercase()
}

/// Consumes the rest of a block of HTML or code, and returns its text.
fn take_text<'t, Range>(parser: &mut impl Iterator<Item = (Event<'t>, Range)>) -> String {
    let texts = parser.map_while(|(event, _)| match event {
        Event::Text(text) | Event::Html(text) => Some(text.to_string()),
        _ => None,
    });
    texts.collect()
}

/// Whether the asterisks of an emphasis multiply, as in `2*10*3`, and unlike in `un*believ*able`.
fn is_product(markdown: &str, emphasis: Range<usize>) -> bool {
    let (before, after) = (&markdown[..emphasis.start], &markdown[emphasis.end..]);
    let Some(inner) = text::strip_around(&markdown[emphasis], "*", "*") else {
        return false;
    };
    let is_word = inner.chars().count() > 1 && inner.chars().all(char::is_alphabetic);
    before.ends_with(|ch: char| ch.is_ascii_alphanumeric() || ch == ')')
        && after.starts_with(|ch: char| ch.is_ascii_alphanumeric() || ch == '(')
        && !inner.starts_with('*')
        && !is_word
}
