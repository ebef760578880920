//! Divides a wide slide between its picture and a long caption below it.
//!
//! When space runs out, the picture gets lower and keeps its width. Then the caption takes its
//! smaller size. If the picture is still crowded, the caption stands beside it. Where that is not
//! possible, the browser scales the picture down, and finally scrolls. The measures are pixels at
//! 1280 by 720, as in `pictured.css`, `narration.css` and `caption-beside.css`.

use crate::page::slide::fit;
use deck::caption::Caption;
use deck::slides::Slide;
use draw::geometry::Size;
use draw::layout::viewport::{BESIDE_PANEL, Viewport, WIDE};
use draw::storyboard::{Storyboard, Storyboards};
use scene::Scene;
use scene::play::Play;

/// A caption with more words stays in view during a run, below its sentences.
pub(crate) const BRIEF_WORDS_MAX: usize = 25;
/// A caption with more words is long.
pub(crate) const SHORT_WORDS_MAX: usize = 40;

const FONT_SIZE: i32 = 18;
const FONT_SIZE_MIN: i32 = 16;
const COLUMN_WIDTH: i32 = 556;
/// The same in a laptop's low window, where a line has the most words.
const COLUMN_WIDTH_MAX: i32 = 690;
/// The height of eight lines. Readers would read across two columns of fewer than four each.
const TWO_COLUMNS_HEIGHT_MIN_EM: i32 = 10;
/// The font size of a caption that is neither brief nor long.
const MEDIUM_FONT_SIZE: i32 = 24;
/// What such a caption adds to the band for the sentences, which also use the band's padding.
const MEDIUM_SENTENCE_HEIGHT: i32 = 42;
/// The height of the usual band without its padding.
const USUAL_TEXT_HEIGHT: i32 = 80;
/// The height of the band below a picture with a short caption.
pub(crate) const USUAL_BAND_HEIGHT: i32 = 104;
/// The room above the caption for the sentences of a run.
const SENTENCE_HEIGHT: i32 = 52;
/// The padding of the band, and the half line by which the first column may be longer.
const SLACK: i32 = 24;
/// The most that a picture gives up, which leaves room for three rows of actors.
const EXTRA_HEIGHT_MAX: i32 = 170;

/// The size of a column beside the picture, without the room for a sentence.
const BESIDE_SIZE: Size = Size {
    width: 400,
    height: 490,
};

/// The width of a picture above a caption and beside it, in a laptop's window of 1366 by 650. That
/// is where letters get smallest.
const LAPTOP_PICTURE_WIDTHS: [i32; 2] = [1040, 788];

/// How a long caption is set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LongCaption {
    /// Its font size.
    pub font_size: i32,
    /// The number of its columns.
    pub n_columns: i32,
    /// The height that it takes from the picture.
    pub extra_height: i32,
    /// Whether it needs even more.
    pub overflows: bool,
}

impl LongCaption {
    /// Returns `None` if the caption below a scene takes no room from the picture.
    pub fn measure(slide: &Slide, storyboard: &Storyboard<'_>) -> Option<LongCaption> {
        let caption = &slide.caption;
        let can_spare = |extra_height: i32| {
            let viewport = Viewport {
                height: WIDE.height - extra_height,
                ..WIDE
            };
            storyboard.layout(viewport).size().width == WIDE.width
        };
        let plays = storyboard.scene().run.is_some();
        let n_words = caption.text.split_whitespace().count();
        let is_medium = n_words > BRIEF_WORDS_MAX && n_words <= SHORT_WORDS_MAX;
        if is_medium && plays && !has_controls(slide, storyboard.scene()) {
            // The picture may leave room for the controls of a neighbour, or for answers to a
            // question that this table does not ask.
            let unused = storyboard.count_control_rows() * WIDE.control_row_height;
            let kept = LongCaption::keep_size(caption, unused);
            return kept.filter(|kept| can_spare(kept.extra_height));
        }
        LongCaption::choose_size(caption, plays, can_spare)
    }

    /// Makes room for sentences above a caption of medium length, so that it need not shrink.
    /// `unused` is the height that the picture leaves free anyway.
    fn keep_size(caption: &Caption, unused: i32) -> Option<LongCaption> {
        let height = fit::text_height(&caption.tree.0, fit::SLIDE_WIDTH, MEDIUM_FONT_SIZE)?;
        let needed = MEDIUM_SENTENCE_HEIGHT + (height - USUAL_TEXT_HEIGHT).max(0);
        let extra_height = (needed - unused).max(0);
        (extra_height <= EXTRA_HEIGHT_MAX).then_some(LongCaption {
            font_size: MEDIUM_FONT_SIZE,
            n_columns: 1,
            extra_height,
            overflows: false,
        })
    }

    /// If the scene `plays`, its sentences are above the caption. `can_spare` tells whether the
    /// picture can give up a height without being scaled down.
    fn choose_size(
        caption: &Caption,
        plays: bool,
        can_spare: impl Fn(i32) -> bool,
    ) -> Option<LongCaption> {
        if caption.text.split_whitespace().count() <= SHORT_WORDS_MAX {
            return None;
        }

        let sentence = if plays { SENTENCE_HEIGHT } else { 0 };
        for font_size in [FONT_SIZE, FONT_SIZE_MIN] {
            let Some((n_columns, height)) = choose_columns(caption, font_size) else {
                continue;
            };
            let extra_height = (sentence + height + SLACK - USUAL_BAND_HEIGHT).max(0);
            if extra_height <= EXTRA_HEIGHT_MAX
                && (font_size == FONT_SIZE_MIN || can_spare(extra_height))
            {
                return Some(LongCaption {
                    font_size,
                    n_columns,
                    extra_height,
                    overflows: false,
                });
            }
        }
        Some(LongCaption {
            font_size: FONT_SIZE_MIN,
            n_columns: 2,
            extra_height: EXTRA_HEIGHT_MAX,
            overflows: true,
        })
    }
}

/// Whether a caption stands beside its picture, because that is larger there than above it. A
/// picture that has neighbours must stay in its place, and answers need the width of the slide.
pub(crate) fn stands_beside(slide: &Slide, storyboard: &Storyboard<'_>) -> bool {
    let is_free = !storyboard.has_neighbours() && storyboard.count_control_rows() == 0;
    let long = LongCaption::measure(slide, storyboard);
    let Some(long) = long.filter(|long| is_free && long.font_size == FONT_SIZE_MIN) else {
        return false;
    };

    // Each layout is scaled to the width that it has.
    let font_size_in = |viewport: Viewport, width: i32| {
        let layout = storyboard.layout(viewport);
        layout.font().value_size * width / layout.size().width
    };
    let lower = Viewport {
        height: WIDE.height - long.extra_height,
        ..WIDE
    };
    let [below, beside] = LAPTOP_PICTURE_WIDTHS;
    let is_larger = font_size_in(BESIDE_PANEL, beside) >= font_size_in(lower, below);
    let height = fit::text_height(&slide.caption.tree.0, BESIDE_SIZE.width, FONT_SIZE_MIN);
    is_larger && height.is_some_and(|height| height <= BESIDE_SIZE.height)
}

/// Returns the height that each slide's picture gives up. Neighbours with the same cast give up the
/// same, so that the length of a caption moves no actor.
pub(crate) fn share_extra_heights(slides: &[Slide], storyboards: &Storyboards<'_>) -> Vec<i32> {
    let scenes = storyboards.scenes_by_slide();
    let mut heights = Vec::new();
    for neighbours in scenes.chunk_by(|one, next| have_same_cast(*one, *next)) {
        let end = heights.len() + neighbours.len();
        let captions = (heights.len()..end)
            .filter_map(|index| LongCaption::measure(&slides[index], storyboards.of_slide(index)?));
        let shared = captions.map(|long| long.extra_height).fold(0, i32::max);
        heights.resize(end, shared);
    }
    heights
}

/// Returns the number of columns and their height, or `None` if the caption is too wide.
fn choose_columns(caption: &Caption, font_size: i32) -> Option<(i32, i32)> {
    let height_at = |width| fit::text_height(&caption.tree.0, width, font_size);
    if height_at(COLUMN_WIDTH_MAX)? < TWO_COLUMNS_HEIGHT_MIN_EM * font_size {
        Some((1, height_at(fit::SLIDE_WIDTH)?))
    } else {
        Some((2, height_at(COLUMN_WIDTH)? / 2))
    }
}

/// Whether a slide shows answers, buttons or numbers below its picture.
fn has_controls(slide: &Slide, scene: &Scene) -> bool {
    let has_others =
        |play: &Play| !play.numbers().is_empty() || !play.controls().buttons.is_empty();
    !scene.answers_on(slide).is_empty()
        || scene.parsed.exercise().is_some()
        || scene.play().is_some_and(has_others)
}

fn have_same_cast(one: Option<&Scene>, other: Option<&Scene>) -> bool {
    match (one, other) {
        (Some(one), Some(other)) => {
            one.picture.cast().role_sizes() == other.picture.cast().role_sizes()
        }
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::LongCaption;
    use deck::caption::render_for_test;

    #[test]
    fn the_picture_gives_way_before_the_caption_gets_smaller() {
        let sentence = "Every replica applies the same requests in the same order. ";
        let measure = |count| {
            LongCaption::choose_size(&render_for_test(&sentence.repeat(count)), true, |_| true)
        };
        assert_eq!(measure(4), None);

        let all = [5, 14, 19, 40].map(|count| measure(count).expect("it is long"));
        assert!(all[0].extra_height < all[1].extra_height);
        assert_eq!(all.map(|long| long.font_size), [18, 18, 16, 16]);
        assert_eq!(all.map(|long| long.n_columns), [1, 2, 2, 2]);
        assert_eq!(all.map(|long| long.overflows), [false, false, false, true]);

        let crowded =
            LongCaption::choose_size(&render_for_test(&sentence.repeat(5)), true, |_| false);
        assert_eq!(crowded.map(|long| long.font_size), Some(16));
    }
}
