//! Writes a scene of the deck as an animated picture, or the end of its story as a still one.

use crate::cli::arguments::Options;
use crate::cli::core::build::check_safe_to_overwrite;
use crate::cli::core::fs::disk;
use crate::cli::core::fs::files;
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::{print_bytes, print_diagnostics, print_unless_quiet};
use crate::cli::export::checksum::{append_checksum_trailer, has_valid_checksum_trailer};
use crate::cli::export::rasterize::{render_gif, render_last_frame_as_png};
use crate::cli::failure::Failure;
use diagnostic::Diagnostics;
use generator::site::animation::render_scene_animation;
use std::path::Path;
use verify::SearchMode;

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
