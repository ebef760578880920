//! Turns a scene's story into a single animated picture: either an SVG that needs no script, for
//! pages that only accept images, or part of an HTML page, which then controls when it plays.
//!
//! Anything that changes is drawn once per version, and each version is visible only while it
//! applies. All CSS animations have the same duration and loop after a pause. Where animation is
//! off, a poster frame is shown: the end for an SVG, and for a page the end of the sentence with
//! the most messages. In the SVG, readers who prefer reduced motion also see all the
//! sentences at once.

mod canvas;
mod keyframes;
mod snapshots;
mod stills;
mod story;
mod subtitles;
mod timing;
mod trajectories;

pub use stills::Stills;

use crate::animation::canvas::{MARGIN, WIDTH};
use crate::animation::keyframes::{Entrance, Keyframes, Timing};
use crate::animation::story::AnimatedStory;
use crate::animation::subtitles::SubtitleTrack;
use crate::geometry::Rect;
use crate::number::format_two_decimals_max;
use crate::storyboard::Storyboard;
use crate::{markup, stage, to_inline_svg};
use scene::picture::describe;
use scene::picture::frames::key_frames::KeyFrame;
use scene::play::Play;
use scene::run::Run;
use serde::Serialize;
use std::collections::BTreeMap;
use svg::node::element::{Description, Group, SVG, Style, Title};

/// How long the picture stands still at the end, in milliseconds.
const PAUSE_MS: u32 = 4_000;
/// More messages make no better poster frame.
const POSTER_MESSAGES_MAX: usize = 4;

/// The title, language and CSS of a standalone SVG.
#[derive(Clone, Copy, Debug)]
pub struct SvgMetadata<'a> {
    /// Its title.
    pub title: &'a str,
    /// Its language tag.
    pub language: &'a str,
    /// Its CSS.
    pub style: &'a str,
}

/// Returns the duration of one loop of the animation, including the final pause.
pub fn loop_duration_ms(play: &Play) -> u32 {
    let story_end_ms = play.story().schedule.beat_ends_ms.last();
    story_end_ms.map_or(0, |end_ms| end_ms + PAUSE_MS)
}

/// A scene as a self-contained animated SVG.
#[derive(Debug)]
pub struct AnimatedSvg {
    /// The SVG.
    pub svg: String,
    /// The width and the height at which it is displayed, in pixels.
    pub size: (u32, u32),
    /// The duration of one loop, in milliseconds.
    pub length_ms: u32,
    /// Its height in units.
    view_height: i32,
    /// Its CSS, without the animations.
    css: String,
    /// The attributes with its language and direction.
    text_attributes: String,
    timings: BTreeMap<String, Timing>,
}

/// Draws a scene's story as a standalone animated SVG.
pub fn draw_animated_svg(
    storyboard: &Storyboard<'_>,
    run: &Run,
    metadata: SvgMetadata<'_>,
) -> AnimatedSvg {
    let picture = &storyboard.scene().picture;
    let duration_ms = loop_duration_ms(&run.play);
    // The poster frame is the last millisecond, because intervals exclude their end.
    let mut keyframes = Keyframes::new("", duration_ms, duration_ms - 1);

    let story = AnimatedStory::new(storyboard, &run.play, duration_ms);
    let (stage, stage_bottom) = fit_stage(story.bounds);
    let stage = stage.add(story.draw(&mut keyframes));

    let is_right_to_left = words::is_right_to_left(metadata.language);
    let sentences = subtitles::list_sentences(&run.play);
    let track = SubtitleTrack {
        run,
        palette: picture.palette(),
        sentences: &sentences,
        is_right_to_left,
    };
    let (subtitles, height) = track.draw_with_progress_bar(stage_bottom, &mut keyframes);
    // The transcript may use everything below the upper half of the picture.
    let transcript = track.draw_transcript(stage_bottom / 2..height);

    let alt_text = describe::picture_alt_text(picture);
    let description = format!("{alt_text} {}", sentences.join(" "));
    let width_px = canvas::to_pixels(WIDTH);
    let height_px = canvas::to_pixels(height);
    let direction = if is_right_to_left { "rtl" } else { "ltr" };
    let svg = SVG::new()
        .set("class", "animated")
        .set("viewBox", format!("0 0 {WIDTH} {height}"))
        .set("width", width_px)
        .set("height", height_px)
        .set("role", "img")
        .set("lang", metadata.language)
        .set("direction", direction)
        .add(Title::new(metadata.title))
        .add(Description::new().add(svg::node::Text::new(description)))
        .add(build_style(metadata.style, &keyframes))
        .add(canvas::draw_backdrop(height))
        .add(Group::new().set("class", "picture").add(stage))
        .add(subtitles)
        .add(transcript);

    // XML does not allow control characters, not even escaped.
    let mut svg = markup::serialize_svg_with_fallbacks(&svg, storyboard.looks());
    svg.retain(|character| character == '\n' || !character.is_control());
    AnimatedSvg {
        svg,
        size: (width_px, height_px),
        length_ms: duration_ms,
        view_height: height,
        css: metadata.style.to_string(),
        text_attributes: format!("lang=\"{}\" direction=\"{direction}\"", metadata.language),
        timings: keyframes.timings,
    }
}

/// An animation that is part of a page, which controls when it plays.
#[derive(Clone, Debug, Default)]
pub struct InlineAnimation {
    /// The `<svg class="moving">` element.
    pub svg: String,
    /// The CSS rules that animate the picture and its subtitles.
    pub style: String,
    /// Its subtitles.
    pub subtitles: Vec<Subtitle>,
}

/// A sentence that is displayed beside an animation during its beat.
#[derive(Clone, Debug, Serialize)]
pub struct Subtitle {
    /// The sentence.
    pub text: String,
    /// The CSS classes that show it at the right time.
    pub class: String,
}

/// Draws a scene's story for embedding in a page. All names in its CSS begin with `prefix`.
pub fn draw_inline_animation(
    storyboard: &Storyboard<'_>,
    play: &Play,
    prefix: &str,
) -> InlineAnimation {
    let duration_ms = loop_duration_ms(play);
    let story = AnimatedStory::new(storyboard, play, duration_ms);
    let poster_ms = choose_poster_ms(play, storyboard.key_frames());
    let mut keyframes = Keyframes::new(prefix, duration_ms, poster_ms);
    let world = story.draw(&mut keyframes);

    // The minimum width keeps a small cast from being blown up.
    let view = Rect {
        width: story.bounds.width.max(WIDTH),
        ..story.bounds
    };
    let svg = SVG::new()
        .set("class", "moving")
        .set("viewBox", view.to_view_box())
        .set("aria-hidden", "true")
        .set("width", stage::FALLBACK_WIDTH)
        .add(Group::new().set("class", "stage").add(world));

    let mut subtitles = Vec::new();
    for (index, text) in subtitles::list_sentences(play).into_iter().enumerate() {
        let interval = timing::beat_interval_ms(play, index, duration_ms);
        let visibility = keyframes.visibility_class(&interval, Entrance::Plain);
        let mut class = format!("timed {visibility}");
        if interval.contains(&poster_ms) {
            class.push_str(" now");
        }
        subtitles.push(Subtitle { text, class });
    }

    let seconds = format_seconds(duration_ms);
    let style = format!(
        "\n.{prefix}{{--lasts:{seconds}s}}.{prefix} .timed{{animation-duration:var(--lasts)}}{}",
        keyframes.css
    );
    InlineAnimation {
        svg: to_inline_svg(svg.into(), storyboard.looks()),
        style,
        subtitles,
    }
}

/// Returns the group that centres `bounds` at the top of the picture, and the y of its lower edge.
fn fit_stage(bounds: Rect) -> (Group, i32) {
    // A cast that is too wide is scaled down.
    let scale = f64::from(WIDTH) / f64::from(bounds.width.max(WIDTH));
    let bottom = MARGIN + (f64::from(bounds.height) * scale).ceil() as i32;

    let x = format_two_decimals_max(f64::from(WIDTH / 2) - f64::from(bounds.x) * scale);
    let y = format_two_decimals_max(f64::from(MARGIN) - f64::from(bounds.top()) * scale);
    let scale = format_two_decimals_max(scale);
    let stage = Group::new()
        .set("class", "stage")
        .set("transform", format!("translate({x} {y}) scale({scale})"))
        // Only the subtitles and the progress bar have the direction of the language.
        .set("direction", "ltr");
    (stage, bottom)
}

/// Builds the `<style>` of a standalone SVG.
///
/// Programs that do not support `var()` would paint everything black. They support neither
/// `@supports` nor `media`, which are true in every browser, so they ignore the CSS and use the
/// attributes.
fn build_style(picture_css: &str, keyframes: &Keyframes) -> Style {
    let seconds = format_seconds(keyframes.duration_ms);
    let animations = format!(".timed{{animation-duration:{seconds}s}}{}", keyframes.css);
    let css = format!("@supports (color: var(--ink)) {{{picture_css}\n{animations}}}");
    Style::new(css).set("media", "(min-width: 0)")
}

/// Returns the last millisecond of the latest beat with the most messages.
fn choose_poster_ms(play: &Play, key_frames: &[KeyFrame]) -> u32 {
    let beats = play.story().schedule.beat_ends_ms.iter().zip(key_frames);
    let busiest = beats.max_by_key(|(_, frame)| frame.flights.len().min(POSTER_MESSAGES_MAX));
    busiest.map_or(0, |(end_ms, _)| end_ms - 1)
}

fn format_seconds(duration_ms: u32) -> String {
    format_two_decimals_max(f64::from(duration_ms) / 1000.0)
}
