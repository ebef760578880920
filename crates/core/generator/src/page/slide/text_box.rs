//! Decides, for a slide with a picture, how large its texts are and how much room they get.
//!
//! The band below the picture is as high as the fullest moment of the slide needs, so that the
//! picture holds still during a run. For a story, that may be a sentence of two lines with the
//! answers to its question. A long caption stays below the panel, in slightly smaller type. The
//! picture is laid out for the room that is left.
//!
//! A deck has one size for its sentences, and one for the captions that stay. Only the longest of
//! those are a little smaller. `templates/style/pictured.css` lays the slide out with these
//! numbers.

use crate::page::slide::band::{BandTexts, LOW_WINDOW, TALL_WINDOW, WIDE_WINDOW, WINDOWS};
use crate::page::slide::fit::{self, SLIDE_WIDTH, UNIT_PX};
use crate::page::slide::text::visible_blocks;
use crate::page::slide_parts::{Band, TextBox};
use deck::Deck;
use deck::slides::Slide;
use draw::layout::viewport::{TALL, Viewport, WIDE};
use draw::number::{count_to_i32, format_two_decimals_max};
use draw::storyboard::{Storyboard, Storyboards};
use markup::caption::tree::{Kind, Node};
use markup::measure::regular_text_width;
use scene::Scene;
use std::borrow::Cow;

/// A caption with more words stays in view during a run. A shorter one gives way to the sentences.
pub(crate) const BRIEF_WORDS_MAX: usize = 25;

// All lengths are pixels at 1280 by 720, unless they are about a phone.

/// The size of sentences, unless most captions stay. Then it is this much larger than theirs.
const SENTENCE_SIZE_MAX: i32 = 26;
const SENTENCE_SIZE_LEAD: i32 = 2;
/// The sizes of a caption that stays. It goes below the usual ones only if it would not fit.
const CAPTION_SIZE_MAX: i32 = 22;
const CAPTION_SIZE_USUAL_MIN: i32 = 19;
const CAPTION_SIZE_MIN: i32 = 17;
/// How much smaller than the rest the longest captions of a deck may be.
const CAPTION_SIZE_SPREAD: i32 = 2;
/// The height from which a caption gets smaller, and the most that leaves three rows of actors.
const CAPTION_HEIGHT_USUAL_MAX: i32 = 140;
const CAPTION_HEIGHT_MAX: i32 = 230;
/// The margins of a caption that stays.
const CAPTION_MARGINS: i32 = 14;

/// The height that the picture, the band and the caption share.
const SHARED_HEIGHT: i32 = 551;
/// The width of the picture, and the same in a browser on a laptop that is scaled to 720 pixels.
const PICTURE_WIDTH: i32 = 1111;
const LAPTOP_PICTURE_WIDTH: i32 = 1330;
/// No picture is laid out lower than this. If it has less room, it is scaled down.
const PICTURE_HEIGHT_MIN: i32 = 230;

/// The height that the same three share on a phone, below a headline of one line.
const PHONE_SHARED_HEIGHT: i32 = 545;
/// How far the picture shrinks there, so that the whole caption is in view.
const PHONE_PICTURE_PERCENT_MIN: i32 = 88;
/// What stays in view of a caption that does not fit: two lines and a part of the third.
const PHONE_CAPTION_HEIGHT_MIN: i32 = 50;

/// The most that a section takes from the line of the headline. A longer one gets two lines.
const SECTION_WIDTH_MAX: i32 = 230;
/// The gap between them, and the room for a logo.
const SECTION_GAP: i32 = 24;
const LOGO_WIDTH: i32 = 130;

/// Returns whether a caption stands below the panel. In a deck without stories, even a short one
/// does, because no sentence takes its place.
pub(crate) fn caption_stays(deck: &Deck, slide: &Slide, scene: &Scene) -> bool {
    let n_words = slide.caption.text.split_whitespace().count();
    n_words > BRIEF_WORDS_MAX || n_words > 0 && !deck.settings.has_stories && scene.run.is_some()
}

/// Returns the small last line of a caption, which says what to click in a scene that plays.
pub(crate) fn find_instruction<'s>(slide: &'s Slide, scene: Option<&Scene>) -> Option<&'s Node> {
    scene?.play()?;
    let paragraph = visible_blocks(slide).last()?;
    let line = match &paragraph.children[..] {
        [line] => line,
        [.., before, line] if before.kind == Kind::Break => line,
        _ => return None,
    };
    (line.kind == Kind::Styled("small")).then_some(line)
}

/// Returns whether readers have to scroll to the end of a slide's text in a wide window.
pub(crate) fn is_caption_too_long(deck: &Deck, slide: &Slide, scene: &Scene) -> bool {
    let size = if caption_stays(deck, slide, scene) {
        CAPTION_SIZE_MIN
    } else {
        SENTENCE_SIZE_MAX
    };
    measure_caption(slide, scene, SLIDE_WIDTH, size) > CAPTION_HEIGHT_MAX + SENTENCE_SIZE_MAX
}

/// Returns the box of each slide that has a picture. Neighbours that share a scene or a layout get
/// the same room, so that the length of a text moves no actor.
pub(crate) fn measure_text_boxes(
    deck: &Deck,
    storyboards: &Storyboards<'_>,
    shows_hint: impl Fn(usize) -> bool,
) -> Vec<Option<TextBox>> {
    let indices: Vec<usize> = (0..deck.slides.len()).collect();
    let scene_of = |index: usize| storyboards.of_slide(index).map(Storyboard::scene);
    let are_neighbours = |one: &usize, next: &usize| {
        let cast_of = |index: usize| {
            let shared = storyboards
                .of_slide(index)
                .filter(|own| own.has_neighbours());
            shared.map(|storyboard| storyboard.scene().picture.cast().role_sizes())
        };
        let scenes = scene_of(*one).zip(scene_of(*next));
        scenes.is_some_and(|(one, next)| one.parsed.name == next.parsed.name)
            || cast_of(*one).is_some() && cast_of(*one) == cast_of(*next)
    };

    let sizes = TextSizes::choose(deck, storyboards);
    let mut all = Vec::new();
    for group in indices.chunk_by(are_neighbours) {
        let Some(storyboard) = storyboards.of_slide(group[0]) else {
            all.extend(group.iter().map(|_| None));
            continue;
        };
        let pair_up = |index: &usize| {
            let scene = scene_of(*index).expect("neighbours have scenes");
            (&deck.slides[*index], scene)
        };
        let mut slides = group.iter().map(pair_up);
        let has_caption_room = slides.any(|(slide, scene)| caption_stays(deck, slide, scene));
        let measure = |index: &usize| {
            let (slide, scene) = pair_up(index);
            // No sentence takes the place of a still picture's caption, so it goes where there is
            // room.
            let is_still = scene.run.is_none();
            let texts = BandTexts {
                slide,
                scene,
                caption_stays: caption_stays(deck, slide, scene) || has_caption_room && is_still,
                has_caption_room,
                instruction: find_instruction(slide, Some(scene)),
                shows_hint: shows_hint(*index),
            };
            TextBox::measure(deck, &texts, sizes)
        };
        let boxes: Vec<TextBox> = group.iter().map(measure).collect();
        let shared = boxes.iter().fold(boxes[0], TextBox::with_room_for);
        let shared = shared.fitted_to_picture(storyboard);
        all.extend(boxes.iter().map(|own| {
            Some(TextBox {
                caption_size: own.caption_size,
                phone_headline_size: own.phone_headline_size,
                aside_width: own.aside_width,
                caption_stays: own.caption_stays,
                ..shared
            })
        }));
    }
    all
}

/// The sizes of text in a deck.
#[derive(Clone, Copy)]
struct TextSizes {
    sentence: i32,
    caption: i32,
    longest_captions: i32,
}

impl TextSizes {
    /// Strictly one size for captions would be too small: the longest would pull all others down.
    fn choose(deck: &Deck, storyboards: &Storyboards<'_>) -> TextSizes {
        let pictured = deck.slides.iter().zip(storyboards.scenes_by_slide());
        let pictured: Vec<_> = pictured
            .filter_map(|(slide, scene)| Some((slide, scene?)))
            .collect();
        let lasting = pictured
            .iter()
            .filter(|(slide, scene)| caption_stays(deck, slide, scene));
        let sizes: Vec<i32> = lasting
            .map(|(slide, scene)| fit_caption(slide, scene))
            .collect();

        let longest_captions = sizes.iter().copied().min().unwrap_or(CAPTION_SIZE_MAX);
        let caption = CAPTION_SIZE_MAX.min(longest_captions + CAPTION_SIZE_SPREAD);
        let sentence = if 2 * sizes.len() > pictured.len() {
            caption + SENTENCE_SIZE_LEAD
        } else {
            SENTENCE_SIZE_MAX
        };
        TextSizes {
            sentence,
            caption,
            longest_captions,
        }
    }
}

/// Returns the largest size for one caption that stays.
fn fit_caption(slide: &Slide, scene: &Scene) -> i32 {
    let fits = |size: &i32| {
        let height_max = if *size > CAPTION_SIZE_USUAL_MIN {
            CAPTION_HEIGHT_USUAL_MAX
        } else {
            CAPTION_HEIGHT_MAX
        };
        measure_caption(slide, scene, SLIDE_WIDTH, *size) <= height_max
    };
    let mut sizes = CAPTION_SIZE_MIN..=CAPTION_SIZE_MAX;
    sizes.rfind(fits).unwrap_or(CAPTION_SIZE_MIN)
}

/// Returns the height of a caption below the panel. Its instruction stands in the panel.
fn measure_caption(slide: &Slide, scene: &Scene, width: i32, font_size: i32) -> i32 {
    let mut blocks = Cow::Borrowed(visible_blocks(slide));
    if find_instruction(slide, Some(scene)).is_some()
        && let Some(paragraph) = blocks.to_mut().last_mut()
    {
        let n_before_break = paragraph.children.len().saturating_sub(2);
        paragraph.children.truncate(n_before_break);
    }
    fit::exact_text_height(&blocks, width, font_size)
}

impl TextBox {
    /// Measures the texts of one slide, regardless of its neighbours and its picture.
    fn measure(deck: &Deck, texts: &BandTexts<'_>, sizes: TextSizes) -> TextBox {
        let (slide, scene, caption_stays) = (texts.slide, texts.scene, texts.caption_stays);
        let is_longest = caption_stays && fit_caption(slide, scene) < sizes.caption;
        let caption_size = if is_longest {
            sizes.longest_captions
        } else {
            sizes.caption
        };
        let caption_heights = WINDOWS.map(|window| {
            let font_size = caption_size.min(window.large_font_size);
            i32::from(caption_stays) * measure_caption(slide, scene, window.width, font_size)
        });

        let (phone_headline_size, n_phone_headline_lines) = fit::fit_headline_on_phone(slide);
        let section = regular_text_width(&slide.section().text, UNIT_PX).min(SECTION_WIDTH_MAX);
        TextBox {
            sentence_size: sizes.sentence,
            caption_size,
            bands: WINDOWS.map(|window| texts.measure_band(window, sizes.sentence)),
            caption_heights,
            phone_headline_size,
            n_phone_headline_lines,
            aside_width: SECTION_GAP + section + i32::from(!deck.logo.is_empty()) * LOGO_WIDTH,
            extra_height: 0,
            caption_stays,
            has_caption_room: texts.has_caption_room,
        }
    }

    /// Returns it with as much room as a neighbour has, if that is more.
    fn with_room_for(mut self, neighbour: &TextBox) -> TextBox {
        for (index, window) in WINDOWS.into_iter().enumerate() {
            let bands = [self.bands[index], neighbour.bands[index]];
            self.bands[index] = Band::highest(bands, window, self.sentence_size);
            let height = &mut self.caption_heights[index];
            *height = neighbour.caption_heights[index].max(*height);
        }
        let n_lines = &mut self.n_phone_headline_lines;
        *n_lines = neighbour.n_phone_headline_lines.max(*n_lines);
        self
    }

    /// Decides what depends on the size of the picture.
    fn fitted_to_picture(mut self, storyboard: &Storyboard<'_>) -> TextBox {
        self.extra_height = self.choose_extra_height(storyboard);

        let line = fit::line_height(TALL_WINDOW.large_font_size);
        let picture = storyboard.layout(TALL).size().height * PHONE_PICTURE_PERCENT_MIN / 100;
        let headline = line * (count_to_i32(self.n_phone_headline_lines) - 1);
        let band = self.bands[TALL_WINDOW.index].height(TALL_WINDOW, self.sentence_size);
        let caption = &mut self.caption_heights[TALL_WINDOW.index];
        let fits = headline + picture + band + *caption <= PHONE_SHARED_HEIGHT;
        if *caption > 0 && !fits {
            *caption = PHONE_CAPTION_HEIGHT_MIN;
        }
        self
    }

    /// One layout serves a projector and a laptop, whose room is lower. Of the heights from the one
    /// to the other, this takes the one that gives the largest values in both together.
    fn choose_extra_height(self, storyboard: &Storyboard<'_>) -> i32 {
        // The numbers that readers may change stand above the picture.
        let scene = storyboard.scene();
        let has_numbers = scene.play().is_some_and(|play| !play.numbers().is_empty());
        let rooms = [
            (WIDE_WINDOW, PICTURE_WIDTH),
            (LOW_WINDOW, LAPTOP_PICTURE_WIDTH),
        ];
        let rooms = rooms.map(|(window, width)| {
            let band = self.bands[window.index].height(window, self.sentence_size);
            let caption = self.caption_heights[window.index];
            let margins = i32::from(caption > 0) * CAPTION_MARGINS;
            let numbers = i32::from(has_numbers) * window.row_height;
            (width, SHARED_HEIGHT - band - caption - margins - numbers)
        });

        // A layout leaves room for rows of controls by itself, which the band already has.
        let height_max = WIDE.height - storyboard.count_control_rows() * WIDE.control_row_height;
        let [high, low] = rooms.map(|(width, height)| {
            height_max
                - (height * WIDE.width / width)
                    .max(PICTURE_HEIGHT_MIN)
                    .min(height_max)
        });
        let rate = |extra_height: &i32| -> i32 {
            let layout = storyboard.layout(Viewport {
                height: WIDE.height - extra_height,
                ..WIDE
            });
            let (size, font_size) = (layout.size(), layout.font().value_size);
            let scale_permille = |(width, height): (i32, i32)| {
                (1000 * width / size.width).min(1000 * height / size.height)
            };
            rooms
                .map(|room| font_size * scale_permille(room))
                .iter()
                .sum()
        };
        // Of equal ones, the last wins.
        [high, high.midpoint(low), low]
            .into_iter()
            .max_by_key(rate)
            .unwrap_or(low)
    }

    /// Returns the width that the headline has beside the section.
    pub fn headline_width(self) -> i32 {
        SLIDE_WIDTH - self.aside_width
    }

    /// Returns the CSS rule that tells `pictured.css` about it.
    pub fn to_css(self) -> String {
        let ratio =
            |part: i32, whole: i32| format_two_decimals_max(f64::from(part) / f64::from(whole));
        let large = WIDE_WINDOW.large_font_size;
        let mut properties = format!(
            "--sentence-size:{};--lasting-size:{};--section-width:{};\
             --headline-lines:{};--tall-fits:{}",
            ratio(self.sentence_size, large),
            ratio(self.caption_size, large),
            ratio(self.aside_width, UNIT_PX),
            self.n_phone_headline_lines,
            ratio(self.phone_headline_size, UNIT_PX),
        );
        if self.bands[WIDE_WINDOW.index] == Band::default() {
            properties += ";--has-band:0";
        }
        for window in WINDOWS {
            properties += &format!(
                ";--{}-band:{}",
                window.shape,
                self.bands[window.index].to_css()
            );
            let caption_height = self.caption_heights[window.index];
            if caption_height > 0 {
                let height = ratio(caption_height, window.large_font_size);
                properties += &format!(";--{}-lasting:{height}", window.shape);
            }
        }
        format!("main{{{properties}}}")
    }
}
