//! Converts running text: emphasis, links and formulas.

use crate::blocks::{Block, Inline, plain_text};
use crate::convert::{Context, Converter};
use crate::css::{self, Colour};
use crate::dom::{Element, Node, is_block_tag};
use crate::latex;
use crate::source::Dialect;
use crate::style::TextStyle;
use crate::text::{excerpt, starts_with_any};
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};

/// The characters that would end the target of a link, or begin other markup in it.
const LINK_SIGNS: &AsciiSet = &CONTROLS
    .add(b' ')
    .add(b'(')
    .add(b')')
    .add(b'<')
    .add(b'>')
    .add(b'"')
    .add(b'$')
    .add(b'*')
    .add(b'|')
    .add(b'\\')
    .add(b'`');

impl Converter<'_> {
    pub(super) fn convert_inlines(&mut self, nodes: &[Node], context: Context) -> Vec<Inline> {
        let mut line = Vec::new();
        for node in nodes {
            match node {
                Node::Text(text) => {
                    if self.deck.dialect == Dialect::Slidev && text.contains("{{") {
                        self.record_loss(format!("`{}` is not evaluated", excerpt(text)));
                    }
                    line.push(Inline::Text(collapse_spaces(text)));
                }
                Node::Element(element) => line.extend(self.convert_inline(element, context)),
            }
        }
        line
    }

    fn convert_inline(&mut self, element: &Element, context: Context) -> Vec<Inline> {
        self.record_element_losses(element);
        if css::is_step(element) {
            self.record_loss(
                "an animation step inside a line or a table is shown together with the surrounding \
                 text",
            );
        }

        let context = context.with_image_width_of(element);
        let mut line = match element.name.as_str() {
            "br" => return vec![Inline::Break],
            "x-math" => {
                return self.convert_formula(element, element.get("tex"), element.has("display"));
            }
            "img" | "x-image" => return vec![self.convert_image(element, context)],
            "iframe" | "video" | "audio" | "embed" | "object" | "youtube" => {
                return vec![self.convert_embedded(element)];
            }
            "code" | "kbd" | "tt" | "samp" | "pre" => self.convert_code_span(element),
            _ => self.convert_inlines(&element.children, context),
        };
        if element.name == "i" && element.has("class") && line.is_empty() {
            let icon = excerpt(element.get("class"));
            self.record_loss(format!("the icon `{icon}` is left out"));
        }

        line = apply_styles_of(element, line);
        if element.name == "a" && !element.get("href").is_empty() {
            line = self.convert_link(element.get("href"), line);
        }

        // Where only running text is possible, a block gets a line of its own.
        if is_block_tag(&element.name) && element.name != "pre" {
            let start = match element.name.as_str() {
                "li" => Inline::Text("• ".into()),
                _ => Inline::Break,
            };
            line.insert(0, start);
            line.push(Inline::Break);
        }
        line
    }

    fn convert_code_span(&mut self, element: &Element) -> Vec<Inline> {
        let code = collapse_spaces(element.text().trim());
        if code.is_empty() {
            return Vec::new();
        }

        let runs_code = matches!(self.deck.dialect, Dialect::Quarto | Dialect::Remark);
        if runs_code && starts_with_any(&code, &["r ", "{r} ", "{python} "]) {
            let quoted = excerpt(&code);
            self.record_loss(format!("`{quoted}` is shown instead of its result"));
        }
        vec![Inline::Code(code)]
    }

    fn convert_link(&mut self, href: &str, content: Vec<Inline>) -> Vec<Inline> {
        // An image on the web has become a link itself, and links cannot be nested.
        let mut words = Vec::new();
        for inline in content {
            match inline {
                Inline::Link(_, inner) => words.extend(inner),
                other => words.push(other),
            }
        }

        // Synod does not arrange an image inside a link, so it needs a size.
        for word in &mut words {
            if let Inline::Image(image) = word {
                let natural = css::Length::Pixels(image.file.width as f64);
                image.width.get_or_insert(natural);
            }
        }

        let Some(target) = self.resolve_link(href) else {
            self.record_loss(format!("the link to `{}` is now plain text", excerpt(href)));
            return words;
        };
        if plain_text(&words).trim().is_empty() {
            words = vec![Inline::Text(href.to_string())];
        }
        vec![Inline::Link(target, words)]
    }

    /// Returns the target of a link in the new deck, if it leads to the web or to a slide.
    pub(super) fn resolve_link(&self, href: &str) -> Option<String> {
        let href = href.trim();
        let has_scheme = ["https://", "http://", "mailto:"]
            .iter()
            .any(|scheme| href.len() > scheme.len() && href.starts_with(scheme));
        let is_mail_address = href.contains('@') && !href.contains(['/', ':']);

        let missing_scheme = if has_scheme {
            ""
        } else if href.starts_with("//") {
            "https:"
        } else if href.starts_with("www.") {
            "https://"
        } else if is_mail_address {
            "mailto:"
        } else {
            return self.resolve_slide_link(href);
        };
        let encoded = utf8_percent_encode(href, LINK_SIGNS);
        Some(format!("{missing_scheme}{encoded}"))
    }

    /// Returns the page of the slide that a link names by number or by id, unless it is hidden.
    fn resolve_slide_link(&self, href: &str) -> Option<String> {
        let name = href.trim_start_matches(['#', '/']);
        if name.is_empty() {
            return None;
        }

        // The links of reveal.js, such as `#/2`, count from 0.
        let first_number = if href.starts_with("#/") { 0 } else { 1 };
        let slides = &self.deck.slides;
        let index = match name.parse::<usize>() {
            Ok(number) if number >= first_number => number - first_number,
            _ => slides.iter().position(|slide| slide.id == name)?,
        };
        if slides.get(index)?.is_hidden {
            return None;
        }

        Some(match index {
            0 => "index.html".to_string(),
            _ => format!("{}.html", index + 1),
        })
    }

    /// Converts the formula of an element. One with invisible parts is complete only in the notes.
    pub(super) fn convert_formula(
        &mut self,
        element: &Element,
        source: &str,
        is_display: bool,
    ) -> Vec<Inline> {
        let latex = collapse_spaces(&latex::adapt(source, self.deck));
        let background = Colour::parse(element.get(css::BACKGROUND));
        let Some(public) = latex::remove_invisible(&latex, background) else {
            return self.add_formula(&latex, is_display);
        };

        let complete = Inline::Code(latex.trim().to_string());
        self.notes.push(Block::Paragraph(vec![complete]));
        self.record_loss("hidden parts of a formula have been moved to the notes");
        self.add_formula(&public, is_display)
    }

    fn add_formula(&mut self, latex: &str, is_display: bool) -> Vec<Inline> {
        let dollars = if is_display { "$$" } else { "$" };
        match self.host.add_formula(latex.trim(), is_display) {
            Ok(rest) if rest.is_empty() => Vec::new(),
            Ok(rest) => vec![Inline::Formula(format!("{dollars}{rest}{dollars}"))],
            Err(message) => {
                self.record_loss(format!(
                    "the formula `{}` is shown as code: {message}",
                    excerpt(latex)
                ));
                vec![Inline::Code(latex.trim().to_string())]
            }
        }
    }
}

/// Returns the styles of Synod for the CSS and the tag of an element, the innermost first.
pub fn find_styles(element: &Element) -> Vec<TextStyle> {
    let mut styles = css::text_styles(element);
    if let Some(outermost) = tag_style(element) {
        styles.retain(|style| *style != outermost);
        styles.push(outermost);
    }
    styles
}

/// Gives a line the styles of an element.
pub fn apply_styles_of(element: &Element, mut line: Vec<Inline>) -> Vec<Inline> {
    for style in find_styles(element) {
        line = style_words(&line, style);
    }
    line
}

/// Returns the style of Synod that means the same as the tag of an element.
fn tag_style(element: &Element) -> Option<TextStyle> {
    Some(match element.name.as_str() {
        "b" | "strong" => TextStyle::Bold,
        "i" | "em" | "cite" | "dfn" | "var" => TextStyle::Italic,
        "s" | "del" | "strike" => TextStyle::Struck,
        "u" | "ins" => TextStyle::Underlined,
        "mark" | "v-mark" => TextStyle::Highlighted,
        "small" => TextStyle::Small,
        "sub" => TextStyle::Subscript,
        "sup" => TextStyle::Superscript,
        "span" if element.has_class("sub subscript") => TextStyle::Subscript,
        "span" if element.has_class("sup super superscript") => TextStyle::Superscript,
        "span" if element.has_class("small smaller tiny footnote aside") => TextStyle::Small,
        _ => return None,
    })
}

/// Gives a style to the words of a line. Images stay outside, where they can become blocks.
fn style_words(line: &[Inline], style: TextStyle) -> Vec<Inline> {
    let mut output = Vec::new();
    for run in line.chunk_by(|one, other| one.is_image() == other.is_image()) {
        if run.iter().any(Inline::is_image) || plain_text(run).trim().is_empty() {
            output.extend_from_slice(run);
            continue;
        }

        // Words that already have this style do not get it twice.
        let mut words = Vec::new();
        for inline in run {
            match inline {
                Inline::Styled(own, inner) if *own == style => words.extend_from_slice(inner),
                other => words.push(other.clone()),
            }
        }
        output.push(Inline::Styled(style, words));
    }
    output
}

/// Replaces each run of white space with a space, as browsers do.
fn collapse_spaces(text: &str) -> String {
    let mut output = String::new();
    for ch in text.chars() {
        if !ch.is_ascii_whitespace() {
            output.push(ch);
        } else if !output.ends_with(' ') {
            output.push(' ');
        }
    }
    output
}
