//! Writes a scene of the deck as an animated picture, or the end of its story as a still one.

use crate::cli::arguments::Options;
use crate::cli::build::check_safe_to_overwrite;
use crate::cli::failure::Failure;
use crate::cli::fs::disk;
use crate::cli::fs::files;
use crate::cli::fs::manifest::sha256_hex;
use crate::cli::render::browser::{self, Browser, Size, WINDOW_CHROME_HEIGHT};
use crate::cli::render::pixels::{Animation, Pixels};
use crate::cli::terminal::paths::ShownPath;
use crate::cli::terminal::print::{print_bytes, print_diagnostics, print_unless_quiet};
use diagnostic::Diagnostics;
use draw::animation::AnimatedSvg;
use generator::site::animation::render_scene_animation;
use std::path::Path;
use verify::SearchMode;

/// The text before and after the hash in the last line of a file.
const TRAILER_AFFIXES: (&str, &str) = ("<!-- synod picture ", " -->\n");

/// How long each frame of a GIF file lasts, in hundredths of a second, the unit of that format.
const FRAME_CENTISECONDS: u16 = 12;
/// How many frames are drawn in one run of the browser. The styles of each frame apply to all
/// others, so the time grows with the square of this number, and a slow machine would time out.
const BATCH_FRAMES_MAX: usize = 16;
/// The style that pauses a picture at the time in `--at`, in light colours.
const PAUSED_STYLE: &str = ":root{color-scheme:light!important}svg{display:block}.timed{\
                     animation-delay:var(--at)!important;animation-play-state:paused!important}";
/// How long before its end a story is drawn as a still picture, in milliseconds.
const STILL_BEFORE_END_MS: u32 = 500;

/// Writes a scene's story to a file, in the format that its extension names, or as an SVG to
/// standard output. Its texts are in the language of the deck, or in another one.
pub fn export_scene_picture(
    options: &Options,
    scene: &str,
    language: Option<&str>,
    file: Option<&Path>,
) -> Result<(), Failure> {
    let mut inputs = files::read_deck(options)?;
    inputs.searches = SearchMode::CachedOnly;
    let mut diagnostics = Diagnostics::new();
    let picture = render_scene_animation(&inputs, scene, language, &mut diagnostics);
    print_diagnostics(options, &diagnostics);
    let picture = picture.ok_or(Failure::Content)?;

    let Some(file) = file else {
        return print_bytes(
            std::io::stdout(),
            &append_checksum_trailer(picture.svg.as_bytes()),
        );
    };
    check_safe_to_overwrite(file, "a picture", has_valid_checksum_trailer)?;

    let extension = file
        .extension()
        .unwrap_or_default()
        .to_string_lossy()
        .to_lowercase();
    let bytes = match extension.as_str() {
        "png" => render_last_frame_as_png(&picture)?,
        "gif" => render_gif(&picture)?,
        _ => picture.svg.clone().into_bytes(),
    };

    let bytes = append_checksum_trailer(&bytes);
    disk::write_atomically(file, &bytes)?;

    let (seconds, kilobytes) = (picture.length_ms.div_ceil(1000), bytes.len() / 1000);
    let description = if extension == "png" {
        "the end of the story".into()
    } else {
        format!("{seconds} s")
    };
    print_unless_quiet(
        options,
        &format!("{description} in {}, {kilobytes} kB\n", file.shown()),
    )
}

/// Renders the end of the story as a PNG file, large enough for a projector.
fn render_last_frame_as_png(picture: &AnimatedSvg) -> Result<Vec<u8>, Failure> {
    let mut browser = Browser::find_installed()?;
    let size = display_size(picture);
    let end = paused_animation_html(
        &picture.svg,
        picture.length_ms.saturating_sub(STILL_BEFORE_END_MS),
    );
    let page = browser::element_grid_html(&[end], size, PAUSED_STYLE);
    browser.write_temporary_page("still.html", page.as_bytes())?;

    // The window is a little higher than the picture, and has twice as many pixels.
    let extra_flags = [
        "--force-device-scale-factor=2",
        "--default-background-color=00000000",
    ];

    let window = Size {
        height: size.height + WINDOW_CHROME_HEIGHT,
        ..size
    };
    let drawn = browser.screenshot("still.html", window, &extra_flags)?;
    let rect = [0, 0, 2 * size.width as usize, 2 * size.height as usize];

    let still = Pixels::decode_png(&drawn).and_then(|drawn| drawn.crop(rect)?.encode_png());
    still.ok_or_else(bad_screenshot_error)
}

/// Renders the story as a GIF file.
fn render_gif(picture: &AnimatedSvg) -> Result<Vec<u8>, Failure> {
    let mut browser = Browser::find_installed()?;
    // The time of each frame, in milliseconds: ten for each hundredth of a second.
    let frames: Vec<u32> = (0..picture.length_ms)
        .step_by(usize::from(FRAME_CENTISECONDS) * 10)
        .collect();

    let mut animation = Animation::default();
    for frames in frames.chunks(BATCH_FRAMES_MAX) {
        let frames: Vec<String> = frames
            .iter()
            .map(|ms| paused_animation_html(&picture.svg, *ms))
            .collect();
        for drawn in browser.screenshot_elements(&frames, display_size(picture), PAUSED_STYLE)? {
            animation.add_frame(drawn.ok_or_else(bad_screenshot_error)?, FRAME_CENTISECONDS);
        }
    }
    animation.encode_gif().ok_or_else(bad_screenshot_error)
}

fn bad_screenshot_error() -> Failure {
    let message = "the browser returned an unexpected image; export the picture as `.svg` instead";
    Failure::System(message.to_string())
}

/// Returns HTML that shows the picture at a time. A negative delay makes its animations start
/// there.
fn paused_animation_html(svg: &str, time_ms: u32) -> String {
    format!(
        "<div style=\"--at:-{}.{:03}s\">{svg}</div>",
        time_ms / 1000,
        time_ms % 1000
    )
}

fn display_size(picture: &AnimatedSvg) -> Size {
    let (width, height) = picture.size;
    Size { width, height }
}

/// Appends a line with a hash, by which the file is recognized as ours. Programs ignore what comes
/// after the end of a picture or a document.
pub fn append_checksum_trailer(file: &[u8]) -> Vec<u8> {
    let mark = format!(
        "\n{}{}{}",
        TRAILER_AFFIXES.0,
        sha256_hex(file),
        TRAILER_AFFIXES.1
    );
    [file, mark.as_bytes()].concat()
}

/// Returns whether Synod wrote this file, and nobody has changed it since.
pub fn has_valid_checksum_trailer(bytes: &[u8]) -> bool {
    // The last line always has the same length.
    let end = bytes.len().checked_sub(append_checksum_trailer(b"").len());
    end.is_some_and(|end| append_checksum_trailer(&bytes[..end]) == bytes)
}

#[cfg(test)]
mod tests {
    use super::{append_checksum_trailer, has_valid_checksum_trailer};

    #[test]
    fn a_picture_is_ours_until_somebody_changes_it() {
        let ours = append_checksum_trailer(b"<svg/>");
        assert!(has_valid_checksum_trailer(&ours));
        let text = String::from_utf8(ours).expect("it is text");
        for other in [
            "",
            "<svg/>",
            &text.replace("<svg/>", "<svg></svg>"),
            &format!("{text}\n"),
        ] {
            assert!(!has_valid_checksum_trailer(other.as_bytes()), "{other}");
        }
    }
}
