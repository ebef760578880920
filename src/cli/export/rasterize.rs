//! Turns an animated SVG into a PNG or a GIF file, with a browser.

use crate::cli::export::browser::Browser;
use crate::cli::export::pixels::{Animation, Pixels};
use crate::cli::failure::Failure;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use draw::animation::{AnimatedSvg, Stills};

/// How long each frame of a GIF file lasts, in hundredths of a second, the unit of that format.
const FRAME_CENTISECONDS: u16 = 12;
/// The maximum height of a sheet with several frames, in pixels. A canvas cannot have any size.
const SHEET_HEIGHT_MAX: u32 = 8_000;
/// Replaces the images of a page with their PNG files, as `data:` URLs.
const RASTERIZE_SCRIPT: &str = "onload = () => document.body.replaceChildren(
    ...[...document.images].map((image) => {
      const { naturalWidth: width, naturalHeight: height } = image;
      const canvas = Object.assign(document.createElement('canvas'), { width, height });
      canvas.getContext('2d').drawImage(image, 0, 0);
      return canvas.toDataURL() + ' ';
    }))";
/// How long before its end a story is drawn as a still picture, in milliseconds.
const STILL_BEFORE_END_MS: u32 = 500;

/// Renders the end of the story as a PNG file, large enough for a projector.
pub fn render_last_frame_as_png(picture: &AnimatedSvg) -> Result<Vec<u8>, Failure> {
    let stills = Stills::new(picture);
    let end = stills.draw_at(picture.length_ms.saturating_sub(STILL_BEFORE_END_MS));
    let mut files = rasterize(&[stills.join_into_sheet(&[&end], 2, "none")])?;
    let png = files
        .pop()
        .and_then(|it| Pixels::decode_png(&it)?.encode_png());
    png.ok_or_else(bad_image_error)
}

/// Renders the story as a GIF file.
pub fn render_gif(picture: &AnimatedSvg) -> Result<Vec<u8>, Failure> {
    // Each still, and how long it lasts. Most of the time, nothing moves.
    let stills = Stills::new(picture);
    let mut frames: Vec<(String, u16)> = Vec::new();
    for time_ms in (0..picture.length_ms).step_by(usize::from(FRAME_CENTISECONDS) * 10) {
        let still = stills.draw_at(time_ms);
        match frames.last_mut() {
            Some((last, lasts)) if *last == still => *lasts += FRAME_CENTISECONDS,
            _ => frames.push((still, FRAME_CENTISECONDS)),
        }
    }

    // The frames on one sheet share its styles and its font.
    let batches = frames.chunks((SHEET_HEIGHT_MAX / picture.size.1).max(1) as usize);
    let sheets = batches.clone().map(|frames| {
        let frames: Vec<&str> = frames.iter().map(|(still, _)| still.as_str()).collect();
        stills.join_into_sheet(&frames, 1, "#fff")
    });
    let files = rasterize(&sheets.collect::<Vec<_>>())?;

    let (width, height) = (picture.size.0 as usize, picture.size.1 as usize);
    let mut animation = Animation::default();
    for (frames, file) in batches.zip(files) {
        let sheet = Pixels::decode_png(&file).ok_or_else(bad_image_error)?;
        for (index, (_, lasts)) in frames.iter().enumerate() {
            let frame = sheet.crop([0, index * height, width, height]);
            animation.add_frame(frame.ok_or_else(bad_image_error)?, *lasts);
        }
    }
    animation.encode_gif().ok_or_else(bad_image_error)
}

/// Turns SVG files into PNG files, in one run of a browser.
fn rasterize(drawings: &[String]) -> Result<Vec<Vec<u8>>, Failure> {
    // A script may read the pixels of a `data:` URL, but not those of a file.
    let mut page = format!("<!doctype html><script>{RASTERIZE_SCRIPT}</script><body hidden>");
    for drawing in drawings {
        let data = BASE64_STANDARD.encode(drawing);
        page += &format!("<img src=\"data:image/svg+xml;base64,{data}\">");
    }
    let mut browser = Browser::find_installed()?;
    browser.write_temporary_page("stills.html", page.as_bytes())?;
    let document = browser.dump_document("stills.html")?;

    let document = String::from_utf8_lossy(&document.bytes);
    let urls = document.split("data:image/png;base64,").skip(1);
    let files = urls.filter_map(|url| BASE64_STANDARD.decode(url.split(' ').next()?).ok());
    let files: Vec<Vec<u8>> = files.collect();
    (files.len() == drawings.len())
        .then_some(files)
        .ok_or_else(bad_image_error)
}

fn bad_image_error() -> Failure {
    let message = "the browser returned an unexpected image; export the picture as `.svg` instead";
    Failure::System(message.to_string())
}
