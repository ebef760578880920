//! Draws the pictures on a slide's page, with the CSS that chooses among their layouts.

use crate::page::context::{CastVariant, PosterContext};
use crate::page::player::wire::exercise::WireExercise;
use crate::page::player::wire::json::to_non_empty_fields;
use crate::page::player::wire::scene::name_cast;
use crate::page::renderer::PageRenderer;
use crate::page::slide::exercise;
use crate::page::slide::exercise::ExerciseContext;
use crate::page::slide::script::Player;
use crate::page::slide::text_box::measure_text_boxes;
use crate::page::slide_parts::TextBox;
use crate::page::{
    MEDIA_PORTRAIT, MEDIA_SHORT, MEDIA_SIDE_PANEL, MEDIA_SQUARE, MEDIA_WIDE, MEDIA_ZOOMED, csp,
    embed,
};
use crate::rules::algorithm::AlgorithmFigure;
use bake::shots::BakedSlide;
use draw::stage;
use draw::stage::SlidePicture;
use draw::stage::for_player::PictureData;
use draw::storyboard::Storyboard;
use markup::css;
use scene::Scene;
use scene::picture::describe;
use std::collections::BTreeMap;
use std::mem::take;

/// The width of a window with its margins, in percent of that of its picture.
const WINDOW_WIDTH_PERCENT: i32 = 108;
/// The same for a square window, which has narrow margins.
const SQUARE_WINDOW_WIDTH_PERCENT: i32 = 103;
/// The same for a low window, where the picture takes the margins and its labels a little less.
const LOW_WINDOW_WIDTH_PERCENT: i32 = 99;
/// The height of a headline, a long caption and the controls in such a window, in pixels.
const TEXT_AND_CONTROLS_HEIGHT: i32 = 250;
/// The height that a window of 1024 by 768 pixels leaves a picture.
const SQUARE_PICTURE_HEIGHT_MAX: i32 = 440;
/// The most that `pictured.css` gives a picture of the width of a short window.
const SHORT_PICTURE_WIDTH_PERCENT: i32 = 72;
/// The width from which it does so, in pixels: 33rem.
const SHORT_WINDOW_WIDTH_MIN: i32 = 528;
/// How far text may shrink in a short window, so that more of the picture is visible.
const SHORT_TEXT_SIZE_PERCENT: i32 = 90;

/// What a slide leaves for its picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PictureRoom {
    Usual,
    /// Above a long caption, the room is wider than high in any window but a phone's.
    Low,
    OnCover,
}

/// Everything that is drawn for the scene of a slide.
#[derive(Default)]
pub(super) struct DrawnScene {
    /// The picture that the slide opens with, or the figure of its algorithm.
    pub html: Option<String>,
    /// Its text alternative.
    pub description: String,
    /// Its rules for the style sheet of the page.
    pub css: String,
    /// The pictures of the other casts that readers may choose.
    pub casts: Vec<CastVariant>,
    /// What the player needs to paint each cast, by the name of that.
    pub data: BTreeMap<String, PictureData>,
    pub exercise: Option<ExerciseContext>,
    /// What plays it, if it is baked.
    pub replayer: Option<Player>,
}

impl PageRenderer<'_> {
    /// Draws the scene of the slide at `index`, if it has one. The hashes of any `<style>` elements
    /// in its pictures are added to `style_hashes`. A `baked` slide brings its own picture.
    pub(super) fn draw_scene(
        &self,
        index: usize,
        baked: Option<&BakedSlide>,
        style_hashes: &mut Vec<String>,
    ) -> DrawnScene {
        let mut drawn = DrawnScene::default();
        let Some(storyboard) = self.storyboards.of_slide(index) else {
            return drawn;
        };
        let scene = storyboard.scene();
        let caption_height = self.caption_height(index);
        drawn.casts = self.draw_cast_variants(scene, caption_height, style_hashes, &mut drawn.data);

        drawn.exercise = self.build_exercise_context(scene, caption_height, style_hashes);
        if let Some(exercise) = &mut drawn.exercise {
            // The slide opens with the first variant.
            let first = &mut exercise.variants[0];
            drawn.html = Some(take(&mut first.picture));
            drawn.description = first.described.clone();
            return drawn;
        }

        drawn.description = storyboard.alt_text(storyboard.preview());
        if let Some(figure) = AlgorithmFigure::on_slide(&self.deck.slides[index], Some(scene)) {
            drawn.html = Some(figure.render_in_steps(self.looks));
            return drawn;
        }

        let mut unbaked;
        let picture = if let Some(baked) = baked {
            drawn.replayer = Some(self.prepare_replayer(index, scene, baked));
            &baked.picture
        } else {
            unbaked = stage::draw_slide_picture(storyboard, caption_height);
            if let Some((play, data)) = scene.play().zip(unbaked.data.take()) {
                drawn.data.insert(name_cast(play), data);
            }
            &unbaked
        };

        let css = responsive_layout_css(picture, self.picture_room(index), scene.run.is_some());
        if drawn.casts.is_empty() {
            drawn.html = Some(picture.svg.clone());
            drawn.css = css;
        } else {
            // The player may swap the picture for that of another cast, so its CSS must go with it.
            drawn.html = Some(embed_style_in_svg(&picture.svg, &css, style_hashes));
        }
        drawn
    }

    /// Returns the box for the text of a slide, if it has a picture.
    pub(super) fn text_box(&self, index: usize) -> Option<TextBox> {
        let shows_hint = |index| self.shows_hint(index);
        let measure = || measure_text_boxes(self.deck, self.storyboards, shows_hint);
        self.text_boxes.get_or_init(measure)[index].filter(|_| !self.is_cover(index))
    }

    pub(super) fn picture_room(&self, index: usize) -> PictureRoom {
        match self.text_box(index) {
            None => PictureRoom::OnCover,
            Some(text_box) if text_box.has_caption_room => PictureRoom::Low,
            Some(_) => PictureRoom::Usual,
        }
    }

    /// Returns the height that the text takes from the picture of a slide.
    pub(super) fn caption_height(&self, index: usize) -> i32 {
        self.text_box(index)
            .map_or(0, |text_box| text_box.extra_height)
    }

    /// Draws the later moment on which a slide opens: the poster of a cover, or a story's preview.
    pub(super) fn build_poster_context(&self, index: usize) -> Option<PosterContext> {
        let storyboard = self.storyboards.of_slide(index)?;
        if self.is_cover(index) {
            return Some(PosterContext {
                time_ms: storyboard.poster()?.time_ms,
                picture: storyboard.draw_poster()?,
            });
        }

        let scene = storyboard.scene();
        let beat_index = scene.picture.options().preview? - 1;
        Some(PosterContext {
            time_ms: *scene
                .play()?
                .story()
                .schedule
                .beat_ends_ms
                .get(beat_index)?,
            picture: storyboard.draw_print_picture(storyboard.preview()),
        })
    }

    /// Draws the variants of an exercise. Returns `None` if the scene has none, or none yet.
    fn build_exercise_context(
        &self,
        scene: &Scene,
        caption_height: i32,
        style_hashes: &mut Vec<String>,
    ) -> Option<ExerciseContext> {
        let exercise = scene.parsed.exercise()?;
        if scene.exercise_variants().is_empty() {
            return None;
        }

        let mut wire = WireExercise::new(scene)?;
        let mut variants = Vec::new();
        for variant in scene.exercise_variants() {
            let shown = scene.scene_of_variant(variant)?;
            let picture =
                stage::draw_slide_picture(&Storyboard::alone(&shown, self.looks), caption_height);
            let style = responsive_layout_css(&picture, PictureRoom::Usual, true);
            let svg = embed_style_in_svg(&picture.svg, &style, style_hashes);
            variants.push(exercise::build_variant_context(scene, variant, &shown, svg));
            wire.add_variant(variant, &shown, picture.data.as_ref());
        }

        // Most variants have the same layout.
        style_hashes.sort();
        style_hashes.dedup();
        Some(ExerciseContext {
            variants,
            choices: exercise::list_choices(exercise, scene.run.as_ref()?),
            scene: embed::to_script_safe_json(&to_non_empty_fields(&wire)),
        })
    }

    /// Draws the scene with each other cast that readers may choose.
    fn draw_cast_variants(
        &self,
        scene: &Scene,
        caption_height: i32,
        style_hashes: &mut Vec<String>,
        pictures: &mut BTreeMap<String, PictureData>,
    ) -> Vec<CastVariant> {
        let mut casts = Vec::new();
        for index in scene.parsed.variant_indices_with_new_cast() {
            let variant = &scene.number_variants[index];
            let Some(play) = variant.play() else { continue };
            let mut picture =
                stage::draw_slide_picture(&Storyboard::alone(variant, self.looks), caption_height);
            let Some(data) = picture.data.take() else {
                continue;
            };

            let cast = name_cast(play);
            pictures.insert(cast.clone(), data);
            let style = responsive_layout_css(&picture, PictureRoom::Usual, true);
            casts.push(CastVariant {
                cast,
                picture: embed_style_in_svg(&picture.svg, &style, style_hashes),
                described: describe::picture_alt_text(&variant.picture),
            });
        }
        casts
    }
}

/// Inserts a `<style>` as the first child of `svg`, and adds its hash to `style_hashes`.
fn embed_style_in_svg(svg: &str, style: &str, style_hashes: &mut Vec<String>) -> String {
    style_hashes.push(csp::csp_hash(style));
    // The first `>` ends the opening `<svg>` tag.
    svg.replacen('>', &format!("><style>{style}</style>"), 1)
}

/// Returns the media queries that choose among a picture's layouts by the shape of the window. Each
/// layout is used only from the width at which its text is legible. A cover or an open panel leaves
/// less space.
fn responsive_layout_css(picture: &SlidePicture, room: PictureRoom, plays: bool) -> String {
    let is_cover = room == PictureRoom::OnCover;
    let SlidePicture {
        wide, beside, tall, ..
    } = picture;
    let beside_css = select_layout_css("beside", &beside.style);
    let tall_css = select_layout_css("tall", &tall.style);

    // A cover never has room for the wide layout.
    let wide_breakpoint = if is_cover {
        i32::MAX
    } else {
        wide.size_min.width * WINDOW_WIDTH_PERCENT / 100
    };

    let is_too_high = !is_cover && beside.size_min.height > SQUARE_PICTURE_HEIGHT_MAX;
    let prefers_wide = room == PictureRoom::Low || is_too_high;
    let narrow = format!("{MEDIA_WIDE} and (max-width: {wide_breakpoint}px)");
    let (narrow, in_margins) = if prefers_wide {
        keep_wide_layout_in_low_windows(picture, &narrow)
    } else {
        (narrow, String::new())
    };

    let square = format!("{MEDIA_SQUARE} and (max-aspect-ratio: 29/20)");
    let (square, in_square_margins) = if prefers_wide {
        keep_wide_layout_in_square_windows(picture, &square)
    } else {
        (square, String::new())
    };

    let short_width = beside.size_min.width * SHORT_TEXT_SIZE_PERCENT / SHORT_PICTURE_WIDTH_PERCENT;
    let short_breakpoint = short_width.max(SHORT_WINDOW_WIDTH_MIN);

    let narrower = if is_cover {
        format!("@media {MEDIA_WIDE}{{{beside_css}}}")
    } else {
        // A slide that plays always has the panel.
        let has_panel = if plays { "" } else { ".has-panel " };
        let parent = format!(
            ":is([data-tab]:not([data-tab=closed],[data-embed]) {has_panel}main,\
             main.ruled:not(.cropped))"
        );
        let in_panel = css::limit_to_descendants(&beside_css, &parent);
        let parent = ":root:not([data-embed],[data-talk]) main";
        let zoomed = css::limit_to_descendants(&beside_css, parent);
        format!("@media {MEDIA_SIDE_PANEL}{{{in_panel}}}@media {MEDIA_ZOOMED}{{{zoomed}}}")
    };

    // A bare picture lies over one on the page to read, and needs the same layout.
    let bare = css::limit_to_descendants(&beside_css, "[data-bare=wide] main");

    // Print always uses the wide layout, so the others are under `@media screen`.
    format!(
        "{}@media screen{{@media {MEDIA_PORTRAIT}{{{tall_css}}}\
         @media {square}, {narrow}, \
         {MEDIA_SHORT} and (min-width: {short_breakpoint}px){{{beside_css}}}\
         {in_margins}{in_square_margins}{narrower}{bare}}}",
        wide.style,
    )
}

/// In a low window, the higher layout would leave no room for the text, so the wide one takes
/// the margins instead. Returns the `narrow` windows that remain, and the rule for the others.
fn keep_wide_layout_in_low_windows(picture: &SlidePicture, narrow: &str) -> (String, String) {
    let legible_width = picture.wide.size_min.width;
    let width = legible_width * LOW_WINDOW_WIDTH_PERCENT / 100;
    let height = picture.beside.size_min.height + TEXT_AND_CONTROLS_HEIGHT;
    let remaining = format!(
        "{narrow} and (min-height: {height}.01px), {MEDIA_WIDE} and (max-width: {width}px)"
    );
    let windows = format!("{narrow} and (min-width: {width}.01px) and (max-height: {height}px)");
    (remaining, narrow_margins_css(&windows, legible_width))
}

/// The same for `square` windows.
fn keep_wide_layout_in_square_windows(picture: &SlidePicture, square: &str) -> (String, String) {
    let legible_width = picture.wide.size_min.width;
    let width = legible_width * SQUARE_WINDOW_WIDTH_PERCENT / 100;
    let roomy_width = legible_width * WINDOW_WIDTH_PERCENT / 100;
    let windows =
        format!("{square} and (min-width: {width}.01px) and (max-width: {roomy_width}px)");
    let remaining = format!("{square} and (max-width: {width}px)");
    (remaining, narrow_margins_css(&windows, legible_width))
}

/// Returns the rule that leaves a picture this width in these `windows`. What is left goes to the
/// padding of the panel first, so that the cards do not touch its border.
fn narrow_margins_css(windows: &str, width: i32) -> String {
    format!(
        "@media {windows}{{[data-tab=closed] main:not(.ruled)\
         {{--inset:clamp(0px,(100vw - {width}px - 8px)/3,5px);\
         --edge:clamp(4px,(100vw - {width}px - 3*var(--inset))/2,4*var(--unit))}}}}"
    )
}

/// Returns the rules that show only the layout with this name.
fn select_layout_css(name: &str, layout_css: &str) -> String {
    format!(
        ".stage .wide,.stage .beside,.stage .tall{{display:none}}\
         .stage .{name}{{display:inline}}{layout_css}"
    )
}
