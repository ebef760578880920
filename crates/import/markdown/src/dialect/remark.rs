//! Splits a deck of remark into slides and steps, and applies their templates.

use crate::cells::parse_flag;
use crate::dialect::page;
use crate::dialect::remark_markup::{indent_sublists, rewrite_classes};
use crate::dom::is_one_of;
use crate::host::{Host, read_text};
use crate::source::{BackgroundLayout, SourceDeck, SourceSlide};
use crate::text::{self, remove_comments, split_at_lines, strip_list_marker};
use crate::yaml::Yaml;
use std::collections::BTreeMap;

const PROPERTIES: &str = "background-color background-image background-position \
    background-repeat background-size class count exclude layout name template";
/// The place in a template where the text of a slide goes.
const CONTENT: &str = "{{content}}";
/// The maximum size of a slide that can be a template. Slides that continue each other grow.
const TEMPLATE_BYTES_MAX: usize = 20_000;

/// The values of the lines such as `class: middle` with which a slide begins.
type Properties = BTreeMap<String, String>;

/// What a slide passes on to those that use it as their template or layout.
#[derive(Clone, Default)]
struct Template {
    text: String,
    properties: Properties,
}

impl Template {
    fn new(slide: &SourceSlide, properties: &Properties) -> Template {
        Template {
            text: slide.text.clone(),
            properties: properties.clone(),
        }
    }

    /// Gives a slide this text, and the properties that it lacks, except for the name.
    fn apply(&self, slide: &mut SourceSlide, properties: &mut Properties) {
        slide.text = if self.text.contains(CONTENT) {
            self.text.replacen(CONTENT, &slide.text, 1)
        } else {
            format!("{}\n{}", self.text, slide.text)
        };

        for (key, value) in &self.properties {
            if key != "name" && !properties.contains_key(key) {
                properties.insert(key.clone(), value.clone());
            }
        }
    }
}

/// Adds the slides of a page, which has them in its `<textarea>` or names their file.
pub fn read_page(html: &str, host: &dyn Host, deck: &mut SourceDeck) {
    deck.title = page::find_title(html).unwrap_or_default().to_string();

    let mut markdown = page::decode_entities(find_textarea(html).unwrap_or_default());
    if markdown.trim().is_empty()
        && let Some(url) = find_source_url(html)
    {
        markdown = read_text(host, url, &["md", "markdown"]).unwrap_or_default();
    }

    let markdown = text::dedent(&markdown);
    read(&markdown, deck);
    deck.link_source = markdown;
}

/// Adds the slides of `text` to `deck`.
pub fn read(text: &str, deck: &mut SourceDeck) {
    // Only xaringan has front matter. In remark, such lines are the properties of a slide.
    let (matter, body) = Yaml::split_front_matter(text);
    let is_xaringan = matter.has("title") || matter.has("output");
    let body = if is_xaringan { body } else { text };

    deck.cell_options.push("echo", "true");
    if has_title_slide(&matter) {
        deck.slides.push(title_slide(&matter));
    }

    let (body, comments) = remove_comments(&uncomment_directives(body));
    deck.record_lost_comments(&comments);
    deck.slides.extend(read_slides(&body));
}

fn find_textarea(html: &str) -> Option<&str> {
    let (_, after_name) = html.split_once("<textarea")?;
    let (_, after_tag) = after_name.split_once('>')?;
    let (content, _) = after_tag.rsplit_once("</textarea>")?;
    Some(content)
}

/// Returns the file in `sourceUrl: "slides.md"`.
fn find_source_url(html: &str) -> Option<&str> {
    let (_, rest) = html.split_once("sourceUrl")?;
    rest.split(['"', '\'']).nth(1)
}

/// Splits a text into slides. Each inherits from the slide that it names as its `template`, or else
/// from the last one with `layout: true`, which is not shown itself.
fn read_slides(text: &str) -> Vec<SourceSlide> {
    let mut slides = Vec::new();
    let mut layout = Template::default();
    let mut templates: BTreeMap<String, Template> = BTreeMap::new();
    for part in split_at_lines(text, |line| line == "---") {
        let (mut properties, mut slide) = read_steps(&part);
        slide.id = properties.get("name").cloned().unwrap_or_default();
        slide.is_hidden = is_excluded(&properties);

        // remark drops an excluded slide before it applies templates, so nothing inherits from it.
        let affects_others = !slide.is_hidden;
        let layout_flag = properties.remove("layout").unwrap_or_default();
        if affects_others && !layout_flag.is_empty() {
            layout = Template::default();
        }

        let template = properties
            .get("template")
            .and_then(|name| templates.get(name))
            .unwrap_or(&layout);
        template.apply(&mut slide, &mut properties);

        if affects_others && !slide.id.is_empty() && slide.text.len() <= TEMPLATE_BYTES_MAX {
            templates.insert(slide.id.clone(), Template::new(&slide, &properties));
        }
        if affects_others && layout_flag == "true" {
            layout = Template::new(&slide, &properties);
        } else {
            apply_properties(&properties, &mut slide);
            slides.push(slide);
        }
    }
    slides
}

/// Fills in the properties of a slide, and rewrites its text.
fn apply_properties(properties: &Properties, slide: &mut SourceSlide) {
    let get = |key: &str| properties.get(key).map_or("", String::as_str);
    for (key, value) in properties {
        slide.text = slide.text.replace(&placeholder(key), value);
    }
    slide.text = rewrite_classes(&indent_sublists(&slide.text.replace(CONTENT, "")));
    slide.notes = rewrite_classes(&slide.notes);

    slide.classes = get("class").replace(',', " ");
    slide.background = get("background-color").to_string();
    let layout = match get("background-size") {
        "" | "cover" => BackgroundLayout::Cover,
        _ => BackgroundLayout::Contain,
    };
    slide.add_background(get("background-image"), layout);
}

/// remark also reads separators and properties in comments, where other programs do not show them.
fn uncomment_directives(text: &str) -> String {
    text::rewrite(text, |before, rest| {
        if !text::is_line_start(before) {
            return None;
        }
        let (inner, length) = text::comment(rest)?;
        let directive = inner.trim();
        if directive == "break" {
            return Some((length, "---".to_string()));
        }

        let (key, _) = directive.split_once(':')?;
        let is_property = is_one_of(key, PROPERTIES) && !directive.contains('\n');
        is_property.then(|| (length, directive.to_string()))
    })
}

fn is_excluded(properties: &Properties) -> bool {
    properties
        .get("exclude")
        .is_some_and(|value| value.eq_ignore_ascii_case("true"))
}

/// xaringan makes a title slide unless the deck sets `seal: false`.
fn has_title_slide(matter: &Yaml) -> bool {
    let is_turned_off = matter
        .entries
        .iter()
        .any(|(path, value)| path.ends_with(".seal") && parse_flag(value) == Some(false));
    matter.has("title") && !is_turned_off
}

/// Returns the slide that xaringan makes of the front matter.
fn title_slide(matter: &Yaml) -> SourceSlide {
    let lines = ["subtitle", "author", "institute", "date"].map(|key| matter.list(key).join(", "));
    SourceSlide {
        text: format!("# {}\n\n{}", matter.get("title"), lines.join("\n\n")),
        classes: "title-slide inverse".to_string(),
        ..SourceSlide::default()
    }
}

/// Joins the parts between the lines `--` into one slide. Also returns its properties.
fn read_steps(text: &str) -> (Properties, SourceSlide) {
    let mut slide = SourceSlide::default();
    let mut slide_properties = Properties::new();
    for (index, step) in split_at_lines(text, |line| line == "--").iter().enumerate() {
        let mut parts = split_at_lines(step, |line| line.trim() == "???").into_iter();
        let public = parts.next().unwrap_or_default();
        let (properties, content) = split_properties(&public, text);

        if index == 0 {
            slide.text = content.to_string();
            slide_properties = properties;
        } else if is_excluded(&properties) {
            slide.add_note(content);
        } else {
            slide.text = join_with_pause(&slide.text, content);
        }
        for note in parts {
            slide.add_note(&note);
        }
    }
    (slide_properties, slide)
}

fn join_with_pause(above: &str, below: &str) -> String {
    const PAUSE: &str = "<x-pause></x-pause>";
    if above.contains(CONTENT) {
        return above.replacen(CONTENT, &format!("{PAUSE}\n{below}"), 1);
    }

    let above = above.trim_end();
    let below = below.trim_start_matches('\n');
    let next_line = below.lines().next().unwrap_or_default();
    let is_item = strip_list_marker(next_line.trim_start()).is_some();
    let is_indented = next_line.starts_with(' ') && !next_line.trim().is_empty();

    // A paragraph between two items would end their list.
    if (is_item || is_indented) && ends_in_list(above) {
        format!("{above}{PAUSE}\n{below}")
    } else {
        format!("{above}\n\n{PAUSE}\n\n{below}")
    }
}

/// Whether the last line of a text is running text of an item, which may have several lines.
fn ends_in_list(text: &str) -> bool {
    let mut is_indented_below = true;
    for line in text.lines().rev() {
        let words = line.trim_start();
        let precedes_paragraph = words.is_empty() && !is_indented_below;
        if precedes_paragraph || text::starts_with_any(words, &["]", "#", "```"]) {
            return false;
        }
        if strip_list_marker(words).is_some() {
            return true;
        }
        is_indented_below = words.is_empty() || line.starts_with(' ');
    }
    false
}

/// Splits off the lines such as `class: middle` with which a part of `slide` begins.
fn split_properties<'t>(text: &'t str, slide: &str) -> (Properties, &'t str) {
    let mut properties = Properties::new();
    let mut content = text;
    let mut rest = text.trim_start();
    loop {
        let (line, below) = rest.split_once('\n').unwrap_or((rest, ""));
        let Some((key, value)) = line.split_once(':').filter(|(key, _)| is_name(key)) else {
            return (properties, content);
        };

        // An unknown name is a property if a known one follows, and may otherwise begin a sentence.
        if is_one_of(key, PROPERTIES) || slide.contains(&placeholder(key)) {
            properties.insert(key.to_string(), value.trim().to_string());
            content = below;
        }
        rest = below.trim_start();
    }
}

fn is_name(key: &str) -> bool {
    key.chars()
        .all(|ch| ch.is_ascii_alphanumeric() || "-_".contains(ch))
}

/// Returns the `{{key}}` that stands for the value of a property.
fn placeholder(key: &str) -> String {
    ["{{", key, "}}"].concat()
}
