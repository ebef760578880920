//! Writes a scene of the deck as an animated picture, or the end of its story as a still one.

use crate::cli::arguments::Options;
use crate::cli::browser::{self, Browser, EDGE, Size};
use crate::cli::pixels::{Film, Pixels};
use crate::cli::record::sha256;
use crate::cli::{Failure, disk, files, may_be_replaced, print, say, show_mistakes};
use crate::diagnostic::Diagnostics;
use crate::site::{self, Picture};
use crate::verify::Searches;
use std::path::Path;

/// The text before and after the hash in the last line of a file.
const MARK: (&str, &str) = ("<!-- synod picture ", " -->\n");

/// How long each frame of a GIF file lasts, in hundredths of a second, the unit of that format.
const MOMENT: u16 = 12;
/// How many frames are drawn in one run of the browser.
const MOMENTS_MAX: usize = 56;
/// The style that pauses a picture at the time in `--at`, in light colours.
const STYLE: &str = ":root{color-scheme:light!important}svg{display:block}.timed{\
                     animation-delay:var(--at)!important;animation-play-state:paused!important}";
/// How long before its end a story is drawn as a still picture, in milliseconds.
const END_MS: u32 = 500;

/// Writes a scene's story to a file, in the format that its extension names, or as an SVG to
/// standard output. Its texts are in the language of the deck, or in another one.
pub fn picture(
    options: &Options,
    scene: &str,
    language: Option<&str>,
    file: Option<&Path>,
) -> Result<(), Failure> {
    let mut inputs = files::read(options)?;
    inputs.searches = Searches::Later;
    let mut diagnostics = Diagnostics::new();
    let picture = site::picture(&inputs, (scene, language), &mut diagnostics);
    show_mistakes(options, &diagnostics);
    let picture = picture.ok_or(Failure::Mistakes)?;

    let Some(file) = file else {
        return print(std::io::stdout(), &signed(picture.svg.as_bytes()));
    };
    may_be_replaced(file, "a picture", is_ours)?;

    let extension = file
        .extension()
        .unwrap_or_default()
        .to_string_lossy()
        .to_lowercase();
    let bytes = match extension.as_str() {
        "png" => still(&picture, file)?,
        "gif" => film(&picture, file)?,
        _ => picture.svg.clone().into_bytes(),
    };

    let bytes = signed(&bytes);
    disk::replace(file, &bytes)?;

    let (seconds, kilobytes) = (picture.length_ms.div_ceil(1000), bytes.len() / 1000);
    let description = if extension == "png" {
        "the end of the story".into()
    } else {
        format!("{seconds} s")
    };
    say(
        options,
        &format!("{description} in {}, {kilobytes} kB\n", file.display()),
    )
}

/// Renders the end of the story as a PNG file, large enough for a projector.
fn still(picture: &Picture, file: &Path) -> Result<Vec<u8>, Failure> {
    let mut browser = Browser::find(file)?;
    let size = size(&picture.svg);
    let end = at(&picture.svg, picture.length_ms.saturating_sub(END_MS));
    let page = browser::sheet(&[end], size, STYLE);
    browser.keep("still.html", page.as_bytes())?;

    // The window is a little higher than the picture, and has twice as many pixels.
    let extra_flags = [
        "--force-device-scale-factor=2",
        "--default-background-color=00000000",
    ];

    let window = Size {
        height: size.height + EDGE,
        ..size
    };
    let drawn = browser.draw("still.html", window, &extra_flags)?;
    let rect = [0, 0, 2 * size.width as usize, 2 * size.height as usize];

    let still = Pixels::read(&drawn).and_then(|drawn| drawn.part(rect)?.png());
    still.ok_or_else(unreadable)
}

/// Renders the story as a GIF file.
fn film(picture: &Picture, file: &Path) -> Result<Vec<u8>, Failure> {
    let mut browser = Browser::find(file)?;
    let frames: Vec<u32> = (0..picture.length_ms)
        .step_by(usize::from(MOMENT) * 10)
        .collect();

    let mut film = Film::default();
    for frames in frames.chunks(MOMENTS_MAX) {
        let frames: Vec<String> = frames.iter().map(|ms| at(&picture.svg, *ms)).collect();
        for drawn in browser.draw_all(&frames, size(&picture.svg), STYLE)? {
            film.add(drawn.ok_or_else(unreadable)?, MOMENT);
        }
    }
    film.gif().ok_or_else(unreadable)
}

fn unreadable() -> Failure {
    let message = "the browser has drawn something else; write the picture as `.svg` instead";
    Failure::Machine(message.to_string())
}

/// Returns HTML that shows the picture at a time. A negative delay makes its animations start
/// there.
fn at(svg: &str, time_ms: u32) -> String {
    format!(
        "<div style=\"--at:-{}.{:03}s\">{svg}</div>",
        time_ms / 1000,
        time_ms % 1000
    )
}

/// Returns the width and the height at which a picture is displayed, in pixels.
fn size(svg: &str) -> Size {
    let tag = svg.split('>').next().unwrap_or_default();
    Size {
        width: length(tag, "width").unwrap_or(900),
        height: length(tag, "height").unwrap_or(600),
    }
}

/// Parses the attribute `name` of a tag, if it is a number.
fn length(tag: &str, name: &str) -> Option<u32> {
    let (_, value) = tag.split_once(&format!(" {name}=\""))?;
    value.split('"').next()?.parse().ok()
}

/// Appends a line with a hash, by which the file is recognized as ours. Programs ignore what comes
/// after the end of a picture or a document.
pub fn signed(file: &[u8]) -> Vec<u8> {
    let mark = format!("\n{}{}{}", MARK.0, sha256(file), MARK.1);
    [file, mark.as_bytes()].concat()
}

/// Returns whether Synod wrote this file, and nobody has changed it since.
pub fn is_ours(bytes: &[u8]) -> bool {
    // The last line always has the same length.
    let end = bytes.len().checked_sub(signed(b"").len());
    end.is_some_and(|end| signed(&bytes[..end]) == bytes)
}

#[cfg(test)]
mod tests {
    use super::{is_ours, signed, size};

    #[test]
    fn a_picture_is_ours_until_somebody_changes_it() {
        let ours = signed(b"<svg/>");
        assert!(is_ours(&ours));
        let text = String::from_utf8(ours).expect("it is text");
        for other in [
            "",
            "<svg/>",
            &text.replace("<svg/>", "<svg></svg>"),
            &format!("{text}\n"),
        ] {
            assert!(!is_ours(other.as_bytes()), "{other}");
        }
    }

    #[test]
    fn a_picture_says_how_large_it_is() {
        let size = size("<svg height=\"582\" viewBox=\"0 0 9 9\" width=\"900\"><g/>");
        assert_eq!((size.width, size.height), (900, 582));
    }
}
