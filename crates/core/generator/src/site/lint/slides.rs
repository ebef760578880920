//! Warns about slides that readers cannot reach, or whose texts they cannot see in full.

use crate::page::slide::fit;
use crate::page::slide::steps::count_text_steps;
use crate::page::slide::text_box::is_caption_too_long;
use deck::Deck;
use deck::slides::Slide;
use diagnostic::{Diagnostic, Diagnostics};
use draw::storyboard::Storyboard;
use markup::caption::tree::{Kind, Node, Tree};
use markup::image::has_image_extension;
use markup::measure::WordWidths;
use scene::Scene;

/// A longer caption is not taken for the name of a file.
const FILE_NAME_BYTES_MAX: usize = 60;

/// Returns a warning if readers see nothing of a caption, or the source of an image or a table.
pub(super) fn misread_caption_warning(slide: &Slide) -> Option<Diagnostic> {
    let warning = |message: &str| Diagnostic::warning(slide.span.clone(), message);
    let text = slide.caption.text.trim();
    let tree = &slide.caption.tree;

    if slide.opacity == 0.0 && !text.is_empty() {
        let message = "this slide's text is invisible, because its `opacity` is 0";
        return Some(warning(message).help("to show it, write 1 in that cell"));
    }

    let is_file_name =
        text.contains('.') && !text.contains([':', '\n']) && text.len() <= FILE_NAME_BYTES_MAX;
    let has_markup = tree.has(|kind| !matches!(kind, Kind::Paragraph | Kind::Text(_)));
    if is_file_name && !has_markup && has_image_extension(text) {
        let message = "this slide shows the name of an image, and not the image";
        let name = if text.contains(' ') {
            format!("<{text}>")
        } else {
            text.into()
        };
        return Some(warning(message).help(format!("write `![description]({name})`")));
    }

    if has_table_without_rule(tree) {
        let message = "the lines with `|` on this slide are not shown as a table";
        let help = "write a line such as `--- | ---` below the first of them";
        return Some(warning(message).help(help));
    }
    None
}

/// Whether a paragraph has several lines that look like rows of a table.
fn has_table_without_rule(Tree(blocks): &Tree) -> bool {
    let has_bar = |node: &Node| matches!(&node.kind, Kind::Text(words) if words.contains(" | "));
    let mut paragraphs = blocks.iter().filter(|block| block.kind == Kind::Paragraph);
    paragraphs.any(|paragraph| {
        let lines = paragraph
            .children
            .split(|node| matches!(node.kind, Kind::Break | Kind::SoftBreak));
        lines.filter(|line| line.iter().any(has_bar)).count() > 1
    })
}

/// Warns about what the first slide ignores if it has no title, and so is the cover.
pub(super) fn warn_about_ignored_cover_parts(
    first_slide: &Slide,
    scene: Option<&Scene>,
    diagnostics: &mut Diagnostics,
) {
    if !first_slide.title.text.is_empty() {
        return;
    }
    let Some(play) = scene.and_then(Scene::play) else {
        return;
    };
    let has_sentences = play.story().has_authored_sentences();
    let has_dare = play.search().is_dare();
    let parts = [
        ("the sentences of `story`", has_sentences),
        ("`guess`", !play.answers().is_empty()),
        ("`buttons`", !play.controls().buttons.is_empty()),
        ("`dare`", has_dare),
    ];

    for (part, _) in parts.into_iter().filter(|(_, is_present)| *is_present) {
        let message = format!("a first slide without a title is the cover, which ignores {part}");
        let help = "give this slide a title, or insert an empty cover above it";
        diagnostics.push(Diagnostic::warning(first_slide.span.clone(), message).help(help));
    }
}

/// Warns about slides whose disabled buttons leave readers stuck.
pub(super) fn warn_about_navigation_dead_ends(deck: &Deck, diagnostics: &mut Diagnostics) {
    let last = deck.slides.len().saturating_sub(1);
    for (index, slide) in deck.slides.iter().enumerate() {
        let can_go_on = slide.navigation.next && index < last;
        let can_go_back = slide.navigation.back && index > 0;

        // A deck with a single slide has nowhere to go.
        let (message, help) = if !can_go_on && !can_go_back && last > 0 {
            (
                "this slide has neither a Next nor a Back button",
                "set `prevenabled` or `nextenabled` to 1",
            )
        } else if !can_go_on && index < last {
            (
                "more slides follow, but this slide has no Next button",
                "set `nextenabled` to 1",
            )
        } else {
            continue;
        };
        diagnostics.push(Diagnostic::warning(slide.span.clone(), message).help(help));
    }
}

/// The maximum number of lines in a headline that still leaves room for the picture.
const HEADLINE_LINES_MAX: usize = 2;

pub(super) fn warn_about_long_headline(slide: &Slide, diagnostics: &mut Diagnostics) {
    let words = WordWidths::measure(slide.heading_text());
    let n_lines = words.count_wrapped_lines(fit::HEADLINE_FONT_SIZE_MIN, fit::SLIDE_WIDTH);

    if n_lines > HEADLINE_LINES_MAX {
        let message = format!(
            "this headline takes about {n_lines} lines; at 1280×720 there is room for \
             {HEADLINE_LINES_MAX}"
        );
        let help = "shorten it, and move the explanation to the caption";
        diagnostics.push(Diagnostic::warning(slide.span.clone(), message).help(help));
    }
}

/// Warns about a caption that makes readers scroll.
pub(super) fn warn_about_long_caption(
    deck: &Deck,
    slide: &Slide,
    storyboard: Option<&Storyboard<'_>>,
    diagnostics: &mut Diagnostics,
) {
    let caption = &slide.caption;
    let fits = match storyboard {
        Some(storyboard) => !is_caption_too_long(deck, slide, storyboard.scene()),
        None => fit::fits_below_headline(caption, !caption.images.figures.is_empty()),
    };

    if !fits {
        let message = "this text does not fit at 1280×720, so readers have to scroll";
        let help = "shorten it, or split the slide in two";
        diagnostics.push(Diagnostic::warning(slide.span.clone(), message).help(help));
    }
}

/// Warns if the author asks for points to appear one by one, but none does.
pub(super) fn warn_if_one_by_one_has_no_effect(
    slide: &Slide,
    scene: Option<&Scene>,
    diagnostics: &mut Diagnostics,
) {
    let asks_for_steps = slide.is_one_by_one || slide.caption.n_steps > 0;
    if !asks_for_steps || count_text_steps(slide, scene) > 0 {
        return;
    }

    let (message, help) = if slide.caption.n_steps > 0 {
        (
            "these bullet points appear all at once, because this slide has an animation",
            "move them to a separate slide, or turn them into sentences of the story",
        )
    } else {
        (
            "this slide has no bullet points to reveal one by one",
            "start each line in the `subtitle` column with `- `",
        )
    };
    diagnostics.push(Diagnostic::warning(slide.span.clone(), message).help(help));
}
