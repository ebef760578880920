//! Turns an SVG into one with only the elements and attributes that browsers draw.

use super::svg_geometry::Coordinates;
use super::svg_shown::{Role, SVG, ShownNodes, XLINK, own_text};
use super::{NESTING_MAX, replace_data_urls, strip_data_url};
use crate::css::remove_comments;
use crate::image::pdf_page;
use memchr::memmem;
use roxmltree::{Attribute, Document, NS_XML_URI, Node, ParsingOptions};
use rustc_hash::FxHashSet;
use std::borrow::Cow;
use std::sync::LazyLock;

/// How deep elements may be nested.
const DEPTH_MAX: usize = 500;
/// The most that the entities of an SVG may expand to, in bytes.
const EXPANDED_BYTES_MAX: usize = 256 << 20;

/// The attributes that change a look: those of SVG, and of the HTML and MathML within it.
static ATTRIBUTES: LazyLock<FxHashSet<&str>> = LazyLock::new(|| {
    let names = include_str!("svg_attributes.txt");
    names.split_whitespace().collect()
});
/// The attributes of an empty element that stands in for a hidden one.
const STAND_IN_ATTRIBUTES: [&str; 5] = [
    "id",
    "class",
    "requiredExtensions",
    "requiredFeatures",
    "systemLanguage",
];

/// Why a file cannot be shown as an image.
#[derive(Debug)]
pub(crate) enum ImageError {
    /// It is something else.
    Invalid,
    /// It is an SVG with this problem.
    Malformed(String),
    /// It links to this image, which the deck lacks.
    Missing(String),
    /// It is an SVG that does not say how large it is.
    NoSize,
    /// It has images in images, more than [`NESTING_MAX`] deep.
    TooDeep,
    /// It links to more than this.
    TooLarge(String),
}

/// Strips an SVG that lies within `nesting` others. `replace_link` returns what to write for the
/// URL of a linked image.
pub(crate) fn strip(
    text: &str,
    nesting: usize,
    replace_link: &mut dyn FnMut(&str) -> String,
) -> Result<String, ImageError> {
    let page = pdf_page::split_page(text.as_bytes());
    if page.is_some_and(|(drawing, _)| is_as_imported(drawing)) {
        // Git may check an SVG out with CRLF on Windows. The page must be the same everywhere.
        return Ok(replace_links_in_page(
            &text.replace("\r\n", "\n"),
            replace_link,
        ));
    }

    let document = parse(text)?;
    if nesting > NESTING_MAX {
        return Err(ImageError::TooDeep);
    }
    // Slides keep the shape of an image. Anything else may give it a wider or taller box, in which
    // browsers also show what lies beside its canvas.
    let canvas = Coordinates::within_root(document.root_element()).filter(|_| nesting == 0);
    let mut writer = Writer {
        shown: ShownNodes::find(&document, canvas),
        is_page: page.is_some(),
        nesting,
        replace_link,
        output: String::new(),
        error: None,
    };
    writer.write_element(document.root_element(), "");
    writer.error.map_or(Ok(writer.output), Err)
}

/// Replaces the links of an imported page to the images that it shares with other pages.
fn replace_links_in_page(page: &str, replace_link: &mut dyn FnMut(&str) -> String) -> String {
    let start_of_link = format!("href=\"{}", pdf_page::IMAGE_PREFIX);
    let mut output = String::new();
    let mut copied = 0;
    for found in memmem::find_iter(page.as_bytes(), &start_of_link) {
        let start = found + "href=\"".len();
        // A link that can be clicked has no prefix.
        if page[..found].ends_with("xlink:")
            && start >= copied
            && let Some((name, _)) = page[start..].split_once('"')
        {
            output.extend([&page[copied..start], &replace_link(name)]);
            copied = start + name.len();
        }
    }
    output + &page[copied..]
}

/// Whether a page from a PDF has no sign of later editing. The import writes only what is shown,
/// and parsing its thousands of glyphs would slow each build.
fn is_as_imported(drawing: &[u8]) -> bool {
    let contains = |sign: &&str| memmem::find(drawing, sign.as_bytes()).is_some();
    let signs = [
        "<!",
        "<?",
        "<meta",
        "<desc",
        "<title",
        "<text",
        "<style",
        "display",
        "visibility",
    ];
    !signs.iter().any(contains) && memmem::find_iter(drawing, b"xmlns:").count() <= 1
}

fn parse(text: &str) -> Result<Document<'_>, ImageError> {
    if estimate_entity_bytes(text) > EXPANDED_BYTES_MAX {
        return Err(ImageError::Malformed("its entities are too large".into()));
    }
    let options = ParsingOptions {
        allow_dtd: true,
        ..ParsingOptions::default()
    };
    let document = match Document::parse_with_options(text, options) {
        Ok(document) if document.root_element().has_tag_name((SVG, "svg")) => document,
        Err(error) if text.contains(SVG) => return Err(ImageError::Malformed(error.to_string())),
        _ => return Err(ImageError::Invalid),
    };

    let mut depths = Vec::new();
    for node in document.descendants() {
        let depth = node
            .parent()
            .map_or(0, |parent| depths[parent.id().get_usize()] + 1);
        if depth > DEPTH_MAX {
            let problem = format!("its elements are nested more than {DEPTH_MAX} deep");
            return Err(ImageError::Malformed(problem));
        }
        depths.push(depth);
    }
    Ok(document)
}

/// Returns an upper bound for the text that entities add. The parser only limits how many other
/// entities one may use, to 255.
fn estimate_entity_bytes(text: &str) -> usize {
    let sizes = memmem::find_iter(text.as_bytes(), b"<!ENTITY").filter_map(|start| {
        let from_quote = &text[start + memchr::memchr2(b'"', b'\'', &text.as_bytes()[start..])?..];
        let value = from_quote[1..].split(&from_quote[..1]).next()?;
        Some((value.len(), if value.contains('&') { 256 } else { 1 }))
    });
    let (longest, factor) = sizes.fold((0, 0), |a, b| (a.0.max(b.0), a.1.max(b.1)));
    let n_uses = memchr::memchr_iter(b'&', text.as_bytes()).count();
    longest.saturating_mul(factor).saturating_mul(n_uses)
}

struct Writer<'a, 'i> {
    shown: ShownNodes<'a, 'i>,
    /// Whether the SVG is a page from a PDF, whose hidden text Synod reads.
    is_page: bool,
    nesting: usize,
    replace_link: &'a mut dyn FnMut(&str) -> String,
    output: String,
    /// Why an embedded image is refused.
    error: Option<ImageError>,
}

impl Writer<'_, '_> {
    /// Writes an element, or an empty stand-in if it is not shown. No name gets a prefix.
    fn write_element(&mut self, element: Node<'_, '_>, outer_namespace: &str) {
        let (role, tag) = (self.shown.role(element), element.tag_name());
        let (namespace, name) = match role {
            Role::Unused => (SVG, "metadata"),
            _ => (tag.namespace().unwrap_or_default(), tag.name()),
        };
        self.output.extend(["<", name]);
        if namespace != outer_namespace {
            self.write_attribute("xmlns", namespace);
        }
        if element.parent_element().is_none() && element.document().input_text().contains(XLINK) {
            self.write_attribute("xmlns:xlink", XLINK);
        }

        let is_shown = self.shown.contains(element);
        if role != Role::Unused {
            for attribute in element.attributes() {
                if is_shown || STAND_IN_ATTRIBUTES.contains(&attribute.name()) {
                    self.write_attribute_if_needed(element, &attribute);
                }
            }
        }
        if !is_shown {
            self.output += " style=\"display:none\"/>";
            return;
        }

        self.output.push('>');
        let start = self.output.len();
        if name == "style" {
            let css = self.strip_css(&own_text(element));
            self.write_text(&css);
        } else {
            self.write_children(element, namespace);
        }
        if self.output.len() == start {
            self.output.insert(start - 1, '/');
        } else {
            self.output.extend(["</", name, ">"]);
        }
    }

    fn write_children(&mut self, parent: Node<'_, '_>, namespace: &str) {
        // A `switch` draws its first child, even if that is hidden.
        let needs_stand_ins = self.shown.sheets.counts_siblings || parent.has_tag_name("switch");
        for child in parent.children() {
            let is_shown = self.shown.contains(child);
            if self.is_page && child.attribute("id") == Some("page-text") {
                self.output += &child.document().input_text()[child.range()].replace('\r', "");
            } else if child.is_element() && (is_shown || needs_stand_ins) {
                self.write_element(child, namespace);
            } else if is_shown {
                self.write_text(child.text().unwrap_or_default());
            }
        }
    }

    fn write_attribute_if_needed(&mut self, element: Node<'_, '_>, attribute: &Attribute<'_, '_>) {
        let (name, value) = (attribute.name(), attribute.value());
        let ShownNodes {
            sheets, used_ids, ..
        } = &self.shown;
        let full_name = match (attribute.namespace(), name) {
            (Some(XLINK), "href") => "xlink:href",
            (Some(NS_XML_URI), "space") => "xml:space",
            (Some(NS_XML_URI), "lang") => "xml:lang",
            (None, _) if ATTRIBUTES.contains(name) || sheets.attributes.contains(name) => name,
            // Editors make ids from the names of layers.
            (None, "id") if used_ids.contains(value) || sheets.ids.contains(value) => name,
            _ => return,
        };
        let value: Cow<'_, str> = match name {
            "href" | "src" => self.strip_url(element, value.trim()).into(),
            "style" => self.strip_css(value).into(),
            // An animation may go through several images.
            "from" | "to" | "values" => {
                replace_data_urls(value, |url| self.strip_embedded(url)).into()
            }
            _ => value.into(),
        };
        self.write_attribute(full_name, &value);
    }

    fn strip_url(&mut self, element: Node<'_, '_>, url: &str) -> String {
        let is_data = url
            .get(..5)
            .is_some_and(|start| start.eq_ignore_ascii_case("data:"));
        match element.tag_name().name() {
            // Nothing in an image can be clicked, but a link has its own colour.
            "a" => "#".to_string(),
            _ if url.starts_with('#') => url.to_string(),
            _ if is_data => self
                .strip_embedded(url)
                .unwrap_or_else(|| url.split_inclusive(',').take(1).collect()),
            "image" | "feImage" => (self.replace_link)(url),
            // Browsers load nothing for an image.
            _ => super::file_name(url).to_string(),
        }
    }

    fn strip_css(&mut self, css: &str) -> String {
        replace_data_urls(&remove_comments(css), |url| self.strip_embedded(url))
    }

    fn strip_embedded(&mut self, url: &str) -> Option<String> {
        strip_data_url(url, self.nesting).unwrap_or_else(|error| {
            self.error = Some(error);
            None
        })
    }

    fn write_attribute(&mut self, name: &str, value: &str) {
        self.output.extend([" ", name, "=\""]);
        self.write_escaped(value, b'"');
        self.output.push('"');
    }

    fn write_text(&mut self, text: &str) {
        self.write_escaped(text, b'>');
    }

    /// Escapes `&`, `<` and `special`. It jumps to each, because a value may have megabytes.
    fn write_escaped(&mut self, text: &str, special: u8) {
        let mut copied = 0;
        for index in memchr::memchr3_iter(b'&', b'<', special, text.as_bytes()) {
            self.output += &text[copied..index];
            self.output += match text.as_bytes()[index] {
                b'&' => "&amp;",
                b'<' => "&lt;",
                b'>' => "&gt;",
                _ => "&quot;",
            };
            copied = index + 1;
        }
        self.output += &text[copied..];
    }
}
