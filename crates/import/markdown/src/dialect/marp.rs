//! Splits a deck of Marp at its rules and headings, and sorts its comments into directives and
//! notes.

use crate::dialect::marp_theme::add_marp_theme;
use crate::dialect::styles;
use crate::dom::is_one_of;
use crate::host::Host;
use crate::source::{BackgroundLayout, SourceDeck, SourceSlide};
use crate::text::{self, blank_comments, delimited, excerpt, remove_comments, rewrite};
use crate::yaml::{Yaml, is_mapping, split_key};
use pulldown_cmark::{Event, Options, Parser, Tag};
use std::ops::Range;

const DIRECTIVES: &str = "author backgroundColor backgroundImage backgroundPosition \
    backgroundRepeat backgroundSize class color description footer header headingDivider image \
    keywords lang marp math paginate size style theme title transition url";
/// The names of the emoji that slides use most.
const EMOJI: &str = "+1=👍 -1=👎 arrow_down=⬇️ arrow_left=⬅️ arrow_right=➡️ arrow_up=⬆️ book=📖 \
    books=📚 boom=💥 bug=🐛 bulb=💡 computer=💻 cry=😢 exclamation=❗ eyes=👀 fire=🔥 gear=⚙️ \
    heart=❤️ heavy_check_mark=✔️ key=🔑 link=🔗 lock=🔒 mag=🔍 memo=📝 point_right=👉 question=❓ \
    rocket=🚀 smile=😄 smiley=😃 sparkles=✨ star=⭐ tada=🎉 thinking=🤔 thumbsdown=👎 \
    thumbsup=👍 warning=⚠️ white_check_mark=✅ wink=😉 x=❌ zap=⚡";
/// The length from which a line may have been wrapped by an editor.
const WRAPPED_LENGTH: usize = 72;
/// A longer line that ends a sentence counts as broken on purpose.
const LONG_SENTENCE_BYTES: usize = 80;
/// A deck counts as wrapped from this number of wrapped lines, and this share of its line breaks.
const WRAPPED_LINES_MIN: usize = 3;
const WRAPPED_PERCENT_MIN: usize = 75;

/// Adds the slides and settings of `text` to `deck`.
pub fn read(text: &str, host: &dyn Host, deck: &mut SourceDeck) {
    let (matter, body) = Yaml::split_front_matter(text);
    let (blanked, comments) = blank_comments(body);

    // The settings of the deck can be in any comment.
    let mut settings = matter.clone();
    for comment in &comments {
        if let Some(directives) = parse_directives(comment) {
            settings.entries.extend(directives.entries);
        }
    }
    deck.title = settings.get("title").to_string();
    deck.author = settings.get("author").to_string();
    deck.language = settings.get("lang").to_string();
    deck.description = settings.get("description").to_string();
    add_marp_theme(settings.get("theme"), host, deck);
    styles::add_css(settings.get("style"), host, deck);
    deck.keeps_line_breaks = !is_wrapped(&blanked);

    // The first header and the first footer become the footer of all slides.
    let footer_parts: Vec<&str> = ["header", "footer"]
        .iter()
        .filter_map(|key| settings.list(key).first().copied())
        .collect();
    deck.footer = footer_parts.join(" · ");

    let mut background = matter.get("backgroundImage").to_string();
    let mut inherited = matter;
    for range in split(&blanked, &settings) {
        let (mut slide, own) = read_slide(&body[range]);
        apply_look(&own, &mut inherited, &mut slide);
        for (key, value) in own.entries.iter().filter(|(_, value)| !value.is_empty()) {
            if key == "backgroundImage" {
                background.clone_from(value);
            } else {
                apply_directive(key, value, &footer_parts, &mut slide);
            }
        }

        // A background on many slides is part of the theme, and would cover Synod's.
        if background.contains("url(") && !slide.is_blank() {
            let loss = format!("the background `{}` is left out", excerpt(&background));
            deck.losses.push(loss);
            background.clear();
        }
        deck.slides.push(slide);
    }
}

/// Applies a directive that adds a background image, a header or a footer to a slide.
fn apply_directive(key: &str, value: &str, footer_parts: &[&str], slide: &mut SourceSlide) {
    match key {
        "_backgroundImage" => slide.add_background(value, BackgroundLayout::Cover),
        "_footer" | "_header" => slide.text += &format!("\n\n<aside>{value}</aside>\n"),
        "footer" | "header" if !footer_parts.contains(&value) => {
            slide.losses.push(format!(
                "changing the {key} to `{}` is not supported",
                excerpt(value)
            ));
        }
        _ => {}
    }
}

/// Sets the classes and the background of a slide. Directives without `_` also hold for later ones.
fn apply_look(own: &Yaml, inherited: &mut Yaml, slide: &mut SourceSlide) {
    let has_class = |class| is_one_of(class, own.get("_class"));
    slide.is_hidden = has_class("hidden") || has_class("hide");
    slide.is_opener = has_class("lead");

    inherited.entries.extend_from_slice(&own.entries);
    slide.classes = current_value(inherited, "class");
    slide.background = ["backgroundImage", "backgroundColor"]
        .iter()
        .map(|key| current_value(inherited, key))
        .find(|fill| !fill.is_empty() && fill != "none")
        .unwrap_or_default();
    inherited.entries.retain(|(key, _)| !key.starts_with('_'));
}

/// Returns the value of `_key`, which holds for one slide, or else that of `key`.
fn current_value(directives: &Yaml, key: &str) -> String {
    let for_this_slide = directives.list(&format!("_{key}"));
    if for_this_slide.is_empty() {
        directives.get(key).to_string()
    } else {
        for_this_slide.join(" ")
    }
}

/// Returns a slide with its notes, and its directives.
fn read_slide(text: &str) -> (SourceSlide, Yaml) {
    let (text, comments) = remove_comments(text);
    let mut slide = SourceSlide::with_text(replace_emoji(&text));
    let mut own = Yaml::default();
    for comment in comments {
        if let Some(directives) = parse_directives(&comment) {
            // Other keys are more likely a note, such as `Question: why?`, than a plugin's.
            if !directives.paths().all(is_directive) {
                slide.add_note(&comment);
            }
            own.entries.extend(directives.entries);
        } else if !is_for_tool(&comment) {
            slide.add_note(&comment);
        }
    }
    (slide, own)
}

/// Whether a comment is meant for Marp's layout, a formatter or a linter.
fn is_for_tool(comment: &str) -> bool {
    comment == "fit" || text::starts_with_any(comment, &["prettier-", "markdownlint-"])
}

/// Parses a comment that holds directives. One that is not YAML throughout is a note.
fn parse_directives(comment: &str) -> Option<Yaml> {
    let comment = text::dedent(comment);
    let comment = comment.trim();
    let yaml = Yaml::parse(comment);
    let has_directive = yaml.paths().any(is_directive);
    (has_directive && is_yaml_throughout(comment)).then_some(yaml)
}

fn is_yaml_throughout(text: &str) -> bool {
    if !is_mapping(text) {
        return false;
    }
    let has_list = text.contains(":\n- ");
    text.lines().all(|line| {
        line.is_empty()
            || line.starts_with([' ', '\t', '#'])
            || (has_list && line.starts_with("- "))
            || split_key(line).is_some()
    })
}

fn is_directive(path: &str) -> bool {
    let key = path.split('.').next().unwrap_or_default();
    is_one_of(key.trim_start_matches(['_', '$']), DIRECTIVES)
}

/// Returns the range of each slide.
fn split(text: &str, directives: &Yaml) -> Vec<Range<usize>> {
    // `headingDivider` is either a list of levels, or the deepest level that begins a slide.
    let levels = directives.list("headingDivider").into_iter();
    let levels: Vec<usize> = levels.filter_map(|level| level.parse().ok()).collect();
    let deepest = directives.get("headingDivider").parse().unwrap_or(0);
    let begins_slide = |level: usize| level <= deepest || levels.contains(&level);

    let mut slides = Vec::new();
    let mut start = 0;
    let mut depth = 0;
    for (event, range) in Parser::new_ext(text, Options::ENABLE_TABLES).into_offset_iter() {
        match event {
            Event::Rule if depth == 0 => {
                slides.push(start..range.start);
                // A comment on the same line belongs to the next slide.
                start = range.start + text[range].trim_end().len();
            }
            Event::Start(tag) => {
                if let Tag::Heading { level, .. } = tag
                    && begins_slide(level as usize)
                    && depth == 0
                    && !text[start..range.start].trim().is_empty()
                {
                    slides.push(start..range.start);
                    start = range.start;
                }
                depth += 1;
            }
            Event::End(_) => depth -= 1,
            _ => {}
        }
    }
    slides.push(start..text.len());
    slides
}

/// Whether nearly all lines that continue a paragraph have been wrapped by an editor. Marp keeps
/// line breaks, but such decks turn that off in a configuration file.
fn is_wrapped(text: &str) -> bool {
    let mut n_breaks = 0;
    let mut n_wrapped = 0;
    for (event, range) in Parser::new(text).into_offset_iter() {
        if event == Event::SoftBreak {
            n_breaks += 1;
            if is_wrapped_between(&text[..range.start], &text[range.end..]) {
                n_wrapped += 1;
            }
        }
    }
    n_wrapped >= WRAPPED_LINES_MIN && 100 * n_wrapped >= WRAPPED_PERCENT_MIN * n_breaks
}

/// Whether the word or the link after a line break would not have fitted before it.
fn is_wrapped_between(before: &str, after: &str) -> bool {
    let line = text::after_last(before, '\n');
    if line.len() > LONG_SENTENCE_BYTES && line.ends_with(['.', ':', '!', '?', '。']) {
        return false;
    }

    let next_line = after.trim_start().lines().next().unwrap_or_default();
    let word_end = if next_line.starts_with('[') { ')' } else { ' ' };
    let next_word = text::up_to(next_line, &[word_end]);
    line.chars().count() + next_word.len() >= WRAPPED_LENGTH
}

fn replace_emoji(text: &str) -> String {
    rewrite(text, |before, rest| {
        let (name, length) = delimited(rest, ":", ":")?;
        if before.ends_with(char::is_alphanumeric) {
            return None;
        }
        let (_, emoji) = EMOJI
            .split(' ')
            .filter_map(|entry| entry.split_once('='))
            .find(|(known, _)| *known == name)?;
        Some((length, emoji.to_string()))
    })
}
