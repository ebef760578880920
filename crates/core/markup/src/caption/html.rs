//! Writes the tree of a text as HTML.
//!
//! All running text goes through the sanitizer, with its links and formulas. Blocks, code and
//! images do not, because we have written all of their markup.
//!
//! A block that is hidden at first gets `data-step`, the step at which it appears. Code whose
//! highlighted lines change gets `data-from`, the step at which it still has its first ones.

use crate::caption::sanitizer;
use crate::caption::tree::{Kind, LoadedImage, Node, Tree};
use crate::code::highlight::escape_html;
use crate::links;
use crate::measure::bold_text_width;
use quick_xml::escape::partial_escape;

/// Returns the name of the colour for a bold text that is a value.
pub type FindFill<'a> = &'a dyn Fn(&str) -> Option<&'static str>;

/// Returns the HTML of a text, which is expected to have about `capacity` bytes.
pub(crate) fn write_html(tree: &Tree, capacity: usize, find_fill: FindFill<'_>) -> String {
    let mut writer = HtmlWriter {
        html: String::with_capacity(capacity),
        find_fill,
    };
    writer.write_nodes(&tree.0);

    let mut html = writer.html;
    html.truncate(html.trim_end().len());
    html.drain(..html.len() - html.trim_start().len());
    html
}

struct HtmlWriter<'a> {
    html: String,
    find_fill: FindFill<'a>,
}

impl HtmlWriter<'_> {
    fn write_nodes(&mut self, mut nodes: &[Node]) {
        let is_image = |kind: &Kind| matches!(kind, Kind::Image(_));
        let is_text = |node: &&Node| !node.kind.is_block() && !node.has(&is_image);
        while let Some((node, following)) = nodes.split_first() {
            // Neighbouring nodes of running text are sanitized together.
            let n_texts = nodes.iter().take_while(is_text).count();
            if n_texts > 0 {
                let (texts, after_texts) = nodes.split_at(n_texts);
                let start = self.html.len();
                self.write_running_text(texts);
                sanitizer::sanitize_from(&mut self.html, start);
                nodes = after_texts;
                continue;
            }

            match &node.kind {
                Kind::Image(figure) => self.write_image(figure),
                kind if kind.is_block() => self.write_block(node),
                _ => self.write_element_around_image(node),
            }
            nodes = following;
        }
    }

    /// Writes an element of running text that contains an image. Only its tag is sanitized.
    fn write_element_around_image(&mut self, node: &Node) {
        let tag = node.kind.tag();
        let start = self.html.len();
        self.write_start_tag(node, tag);
        sanitizer::sanitize_from(&mut self.html, start);

        // The sanitizer has closed the element, so its end tag must move behind the content.
        let end_tag = format!("</{tag}>");
        self.html.truncate(self.html.len() - end_tag.len());
        self.write_nodes(&node.children);
        self.html.push_str(&end_tag);
    }

    fn write_running_text(&mut self, nodes: &[Node]) {
        // The length of the start of the next text that has been written with a formula.
        let mut n_written = 0;
        for (index, node) in nodes.iter().enumerate() {
            match &node.kind {
                Kind::Text(words) => {
                    self.write_text(&words[n_written..]);
                    n_written = 0;
                }
                Kind::Break => self.html.push_str("<br>\n"),
                Kind::SoftBreak => self.html.push('\n'),
                Kind::Marker(_) => {}
                Kind::FootnoteMark(number) => self.html += &format!("<sup>{number}</sup>"),
                Kind::Formula(formula) => {
                    let next_text = match nodes.get(index + 1) {
                        Some(next) if !formula.is_block => next.kind.as_text().unwrap_or_default(),
                        _ => "",
                    };
                    n_written = self.write_formula(&formula.mathml, next_text);
                }
                kind => {
                    self.write_start_tag(node, kind.tag());
                    self.write_running_text(&node.children);
                    self.html.extend(["</", kind.tag(), ">"]);
                }
            }
        }
    }

    /// Writes a formula together with the punctuation at the start of the next text, because a
    /// line must not begin with that. Returns the length of the punctuation.
    fn write_formula(&mut self, mathml: &str, next_text: &str) -> usize {
        let is_punctuation = |byte: &u8| b",.;:!?)".contains(byte);
        let n_bytes = next_text.bytes().take_while(is_punctuation).count();
        match &next_text[..n_bytes] {
            "" => self.html.push_str(mathml),
            punctuation => self.html.extend(["<nobr>", mathml, punctuation, "</nobr>"]),
        }
        n_bytes
    }

    fn write_text(&mut self, text: &str) {
        self.html.push_str(&partial_escape(text));
    }

    /// Wraps an image with a width, so that the style can apply that.
    fn write_image(&mut self, figure: &LoadedImage) {
        let title = escape_html(&figure.title);
        let title = (!title.is_empty()).then(|| format!("<small>{title}</small>"));
        if let Some(style) = &figure.sizing {
            let start = format!("<span class=\"sized\" style=\"{style}\">");
            let title = title.unwrap_or_default();
            self.html.extend([&start, &figure.image, &title, "</span>"]);
        } else {
            // The image is part of a line, so its title follows it there.
            self.html.push_str(&figure.image);
            self.html
                .extend(title.iter().flat_map(|title| [" ", title]));
        }
    }

    fn write_block(&mut self, node: &Node) {
        // Most blocks begin on a new line.
        match node.kind {
            Kind::Columns => self.html.truncate(self.html.trim_ascii_end().len()),
            Kind::Column(_) | Kind::Table | Kind::Row | Kind::Cell(_) | Kind::Code(_) => {}
            Kind::HeadRow => return self.write_head_row(node),
            _ if self.html.is_empty() || self.html.ends_with('\n') => {}
            _ => self.html.push('\n'),
        }

        let tag = node.kind.tag();
        self.write_start_tag(node, tag);
        match &node.kind {
            Kind::Rule => return self.html.push('\n'),
            Kind::Code(code) => self
                .html
                .extend(["<code>", &code.lines.join("\n"), "</code>"]),
            Kind::Diagram(figure) => {
                self.html +=
                    &mermaid::to_html(&figure.diagram, figure.n_steps_before, bold_text_width);
            }
            Kind::Quote(_) | Kind::List(_) => self.html.push('\n'),
            _ => {}
        }
        let start = self.html.len();
        self.write_nodes(&node.children);

        match node.kind {
            Kind::Table => self.html.push_str("</tbody></table>\n"),
            Kind::Cell(_) => self.html.push_str("</td>"),
            Kind::Column(_) => {
                let content = self.html.split_off(start);
                self.html.extend([content.trim(), "</div>"]);
            }
            _ => self.html.extend(["</", tag, ">\n"]),
        }
    }

    fn write_head_row(&mut self, row: &Node) {
        self.html.push_str("<thead><tr>");
        for cell in &row.children {
            // An empty header would confuse a screen reader.
            if cell.children.is_empty() {
                self.html.push_str("<td></td>");
                continue;
            }
            self.write_start_tag(cell, "th");
            self.write_nodes(&cell.children);
            self.html.push_str("</th>");
        }
        self.html.push_str("</tr></thead><tbody>\n");
    }

    fn write_start_tag(&mut self, node: &Node, tag: &str) {
        self.html.extend(["<", tag]);
        if node.step > 0 {
            self.write_attribute("data-step", &node.step.to_string());
        }
        match &node.kind {
            Kind::Role(class) | Kind::Cell(Some(class)) => self.write_attribute("class", class),
            Kind::Link(target) => {
                self.html.push_str(links::new_tab_attributes(target));
                self.write_attribute("href", &links::escape_url(target));
            }
            Kind::DisabledLink(target) => {
                self.write_attribute("data-href", &links::escape_url(target));
            }
            Kind::BoxTitle => self.write_attribute("class", "box-title"),
            Kind::Paragraph if node.is_row_of_figures() => self.write_attribute("class", "figures"),
            Kind::Quote(Some(kind)) => self.write_attribute("data-box", kind),
            Kind::List(Some(first)) if *first != 1 => {
                self.write_attribute("start", &first.to_string());
            }
            Kind::Columns => self.write_attribute("class", "columns"),
            Kind::Column(Some(share)) => self.write_attribute("style", &format!("--share:{share}")),
            Kind::Code(code) => {
                if let Some(step) = code.first_stage_step {
                    self.write_attribute("data-from", &step.to_string());
                }
                if code.n_stages > 1 {
                    self.write_attribute("data-stages", &code.n_stages.to_string());
                }
                if code.is_pseudocode {
                    self.write_attribute("class", "pseudocode");
                }
            }
            _ => {
                if let Some(fill) = node.as_bold_text().and_then(self.find_fill) {
                    self.write_attribute("data-fill", fill);
                }
            }
        }
        self.html.push('>');
    }

    fn write_attribute(&mut self, name: &str, escaped: &str) {
        self.html.extend([" ", name, "=\"", escaped, "\""]);
    }
}
