//! Splits a deck of Slidev into slides, and applies the layout that their front matter names.

use crate::dialect::attributes;
use crate::dom::is_one_of;
use crate::formula::{Formula, find_formula};
use crate::host::{Host, folder_of, read_text};
use crate::source::{BackgroundLayout, SourceDeck, SourceSlide};
use crate::text::{self, Fences, blank_comments, delimited, excerpt, loss_tag, remove_comments};
use crate::yaml::{Yaml, is_mapping};

/// The maximum number of files that a deck includes, which also ends a cycle.
const INCLUDES_MAX: usize = 200;
/// The extensions of the files whose code a slide can include.
const CODE_EXTENSIONS: [&str; 20] = [
    "c", "cpp", "cs", "css", "go", "h", "hs", "html", "java", "js", "jsx", "kt", "py", "rb", "rs",
    "scala", "sql", "ts", "tsx", "vue",
];
/// The keys of front matter that layouts of themes show as text.
const TEXT_KEYS: &str = "caption quote author heading subtitle coverAuthor";

/// Adds the slides and settings of `text` to `deck`.
pub fn read(text: &str, host: &dyn Host, deck: &mut SourceDeck) {
    // A stack with the next slide on top. A slide with `src` is replaced by those of that file.
    let mut pending = split(text);
    pending.reverse();
    let mut n_includes = 0;

    while let Some(raw) = pending.pop() {
        let mut slide = SourceSlide {
            id: raw.matter.get("routeAlias").to_string(),
            is_hidden: raw.is_hidden,
            folder: raw.folder,
            ..SourceSlide::default()
        };
        let source = raw.matter.get("src");
        let (file, selection) = source.split_once('#').unwrap_or((source, ""));
        if file.is_empty() {
            read_slide(&raw.matter, &raw.body, deck.slides.is_empty(), &mut slide);
            slide.text = rewrite_syntax(&slide.text, host, &slide.folder);
            deck.slides.push(slide);
            continue;
        }

        n_includes += 1;
        if n_includes > INCLUDES_MAX {
            deck.has_too_many_inclusions = true;
            return;
        }
        let path = resolve_path(file, "/", &slide.folder);
        if let Some(text) = read_text(host, &path, &["md"]) {
            for (index, mut included) in split(&text).into_iter().enumerate().rev() {
                if is_selected(index + 1, selection) {
                    included.folder = folder_of(&path).to_string();
                    included.is_hidden |= slide.is_hidden;
                    pending.push(included);
                }
            }
        } else {
            let loss = format!("the slides in `{}` cannot be read", excerpt(file));
            slide.losses.push(loss);
            deck.slides.push(slide);
        }
    }
}

/// Whether front matter hides its slide.
pub fn is_hidden(matter: &Yaml) -> bool {
    matter.is_truthy("hide") || matter.is_truthy("disabled")
}

/// A slide as it is written in a file.
struct RawSlide {
    matter: Yaml,
    body: String,
    /// The folder of that file.
    folder: String,
    /// Whether it is hidden, or included by a slide that is.
    is_hidden: bool,
}

impl RawSlide {
    fn new(matter: Yaml, body: &str) -> RawSlide {
        RawSlide {
            is_hidden: is_hidden(&matter),
            matter,
            body: body.to_string(),
            folder: String::new(),
        }
    }
}

/// A named part of a layout, and the text that a slide puts there.
struct Slot<'t> {
    name: &'t str,
    content: String,
}

/// Returns the path of a file, which is in `folder` unless it begins with `root_prefix`.
fn resolve_path(file: &str, root_prefix: &str, folder: &str) -> String {
    match file.strip_prefix(root_prefix) {
        Some(from_root) => from_root.to_string(),
        None => format!("{folder}{file}"),
    }
}

/// Whether a list such as `2,5-7` has this number. An empty one has all.
fn is_selected(number: usize, selection: &str) -> bool {
    selection.split(',').any(|range| {
        let (first, last) = range.split_once('-').unwrap_or((range, range));
        (first.parse().unwrap_or(0)..=last.parse().unwrap_or(usize::MAX)).contains(&number)
    })
}

/// Returns the front matter and the text of each slide.
fn split(text: &str) -> Vec<RawSlide> {
    let mut slides = Vec::new();
    let mut parts = split_at_rules(text).into_iter().enumerate();
    while let Some((index, part)) = parts.next() {
        // Front matter stands between two rules, so it is neither the first part nor the last.
        if index > 0
            && is_front_matter(part)
            && let Some((_, body)) = parts.next()
        {
            slides.push(RawSlide::new(Yaml::parse(part), body));
        } else if let Some((matter, body)) = split_yaml_block(part) {
            slides.push(RawSlide::new(Yaml::parse(matter), body));
        } else if !part.trim().is_empty() {
            slides.push(RawSlide::new(Yaml::default(), part));
        }
    }
    slides
}

/// Splits a text at the `---` outside code and comments.
fn split_at_rules(text: &str) -> Vec<&str> {
    let (blanked, _) = blank_comments(text);
    let mut fences = Fences::default();
    let mut parts = Vec::new();
    let mut start = 0;
    let mut offset = 0;
    for line in blanked.split_inclusive('\n') {
        // Slidev ignores the rest of such a line. That of a table is kept here.
        if !fences.is_code(line) && line.starts_with("---") && !line.contains('|') {
            parts.push(&text[start..offset]);
            start = offset + line.trim_end().len();
        }
        offset += line.len();
    }
    parts.push(&text[start..]);
    parts
}

/// Whether the text after a rule is YAML, and not a slide that begins with a word and a colon.
fn is_front_matter(part: &str) -> bool {
    let line_below_rule = part.lines().nth(1).unwrap_or_default();
    if line_below_rule.trim().is_empty() || !is_mapping(part) {
        return false;
    }
    !part.lines().any(is_slide_text) || is_hidden(&Yaml::parse(part))
}

fn is_slide_text(line: &str) -> bool {
    line.starts_with(|ch: char| ch.is_alphabetic() || "<!|".contains(ch)) && !is_mapping(line)
}

/// If a slide has its front matter in a block of code, returns that and the text below it.
fn split_yaml_block(part: &str) -> Option<(&str, &str)> {
    let block = ["```yaml\n", "```yml\n"]
        .iter()
        .find_map(|fence| part.trim_start().strip_prefix(fence))?;
    block.split_once("```")
}

fn read_slide(matter: &Yaml, body: &str, is_first: bool, slide: &mut SourceSlide) {
    // Only the last comment is a note for Slidev, but the others have no better place.
    let (text, comments) = remove_comments(body);
    for comment in comments {
        slide.add_note(&comment.replace("[click]", "→"));
    }

    let layout = matter.get("layout");
    slide.text = arrange_slots(&text, layout);
    slide.is_opener = ["center", "cover", "end", "intro", "section"].contains(&layout);
    slide.classes = matter.list("class").join(" ");

    // The front matter of the first slide describes the whole deck.
    if !is_first {
        for (key, value) in &matter.entries {
            if is_one_of(key, TEXT_KEYS) {
                slide.text += &format!("\n\n{value}\n");
            }
        }
    }

    let image_layout = if layout.ends_with("left") {
        BackgroundLayout::Left
    } else if layout.ends_with("right") {
        BackgroundLayout::Right
    } else {
        BackgroundLayout::from_size(matter.get("backgroundSize"))
    };
    slide.add_background(matter.get("image"), image_layout);
    slide.add_background(matter.get("background"), BackgroundLayout::Cover);
    if layout.starts_with("iframe") {
        slide.add_embedded_page(matter.get("url"));
    }
}

/// Turns the slots of a layout, such as `::right::`, into columns.
fn arrange_slots(text: &str, layout: &str) -> String {
    let slots = split_into_slots(text);
    let has_header = layout.contains("header") || slots.iter().any(|slot| slot.name == "left");

    let mut above = String::new();
    let mut left = String::new();
    let mut middle = String::new();
    let mut right = String::new();
    let mut below = String::new();
    for slot in slots {
        let area = match slot.name {
            "title" => &mut above,
            "default" if has_header => &mut above,
            "default" | "left" => &mut left,
            "middle" | "center" => &mut middle,
            "right" => &mut right,
            _ => &mut below,
        };
        area.extend([slot.content.as_str(), "\n\n"]);
    }

    if right.is_empty() {
        return above + &left + &middle + &below;
    }
    let columns: String = [left, middle, right]
        .iter()
        .filter(|column| !column.is_empty())
        .map(|column| format!("<x-column>\n\n{column}</x-column>\n\n"))
        .collect();
    above + &columns + &below
}

fn split_into_slots(text: &str) -> Vec<Slot<'_>> {
    let mut slots = vec![Slot {
        name: "default",
        content: String::new(),
    }];
    let mut fences = Fences::default();
    for line in text.split_inclusive('\n') {
        if !fences.is_code(line)
            && let Some(name) = parse_slot_name(line.trim())
        {
            slots.push(Slot {
                name,
                content: String::new(),
            });
        } else if let Some(current) = slots.last_mut() {
            current.content += line;
        }
    }
    slots
}

fn parse_slot_name(line: &str) -> Option<&str> {
    let name = text::strip_around(line, "::", "::")
        .or_else(|| text::strip_around(line, "<template v-slot:", ">"))
        .or_else(|| text::strip_around(line, "<template #", ">"))?
        .trim();
    name.starts_with(char::is_alphabetic).then_some(name)
}

/// Rewrites included code, attributes in braces, and the highlighted lines of formulas.
fn rewrite_syntax(text: &str, host: &dyn Host, folder: &str) -> String {
    text::rewrite(text, |before, rest| {
        if let Some(after) = rest.strip_prefix("<<< ")
            && let Some(line) = after.lines().next()
        {
            return Some(("<<< ".len() + line.len(), include_code(line, host, folder)));
        }
        if let Some(formula) = find_formula(before, rest) {
            let original = &rest[..formula.length];
            let rewritten = remove_row_highlights(&formula).unwrap_or_else(|| original.to_string());
            return Some((formula.length, rewritten));
        }
        attributes::rewrite(before, rest, &mut str::to_string)
    })
}

/// If a formula begins like `$$ {1|3}`, writes it without these numbers of rows.
fn remove_row_highlights(formula: &Formula<'_>) -> Option<String> {
    let latex = formula.latex.trim_start_matches(' ');
    let (rows, length) = delimited(latex, "{", "}\n")?;
    if !formula.is_display || rows.contains(['\\', '\n']) {
        return None;
    }

    let loss = loss_tag("the rows of a formula are no longer highlighted");
    Some(format!("{loss}$${}$$", &latex[length..]))
}

/// Returns the code block for a line such as `<<< @/snippets/a.ts#region {2}`.
fn include_code(line: &str, host: &dyn Host, folder: &str) -> String {
    let (target, options) = line.split_at(line.find([' ', '{']).unwrap_or(line.len()));
    let (file, region) = target.split_once('#').unwrap_or((target, ""));

    let path = resolve_path(file, "@/", folder);
    let Some(code) = read_text(host, &path, &CODE_EXTENSIONS) else {
        return loss_tag(&format!("the code in `{}` cannot be read", excerpt(file)));
    };
    let Some(lines) = select_region(&code, region) else {
        return loss_tag(&format!(
            "the code is left out: `{}` has no region `{}`",
            excerpt(file),
            excerpt(region)
        ));
    };

    let language = text::after_last(file, '.');
    format!("`````{language} {options}\n{}\n`````", lines.join("\n"))
}

/// Returns the lines between `#region name` and `#endregion`, or all if the name is empty.
fn select_region<'c>(code: &'c str, name: &str) -> Option<Vec<&'c str>> {
    if name.is_empty() {
        return Some(code.lines().collect());
    }
    let (_, after_marker) = code.split_once(&format!("#region {name}"))?;
    let lines = after_marker
        .lines()
        .skip(1)
        .take_while(|line| !line.contains("#endregion"));
    Some(lines.collect())
}
