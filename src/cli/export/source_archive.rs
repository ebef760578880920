//! Turns a deck into the `lesson.zip` that a site publishes, from which the studio opens a copy.

use crate::cli::arguments::Options;
use crate::cli::core::fs::named_images::list_images_in_texts;
use crate::cli::core::terminal::print::print_diagnostics;
use crate::cli::failure::Failure;
use generator::archive::{self, Files};
use generator::site::public_copy::make_public_copy;
use generator::site::read::deck_files::to_project_files;
use generator::site::{Inputs, Site};
use markup::image::{self, deferred};
use std::collections::BTreeSet;

/// Packs what the slides of `site` need, which has been built from `inputs`.
pub fn pack_public_source(
    options: &Options,
    inputs: &Inputs,
    site: &Site,
) -> Result<Vec<u8>, Failure> {
    let mut copy = make_public_copy(inputs, &site.checks).map_err(|errors| {
        print_diagnostics(options, &errors);
        Failure::System(format!(
            "the slides of `{}` rely on something that only hidden slides or unused scenes have, \
             so readers cannot get a copy; change that, or remove `change = true` from deck.toml",
            site.title
        ))
    })?;
    keep_only_shown_images(&mut copy.content.files).map_err(Failure::System)?;

    let folder = archive::folder_name_for_title(&site.title);
    archive::pack(&folder, &to_project_files(&copy))
        .map_err(|error| Failure::System(error.to_string()))
}

/// Keeps the images that a text shows, and those that the visible parts of these link to.
fn keep_only_shown_images(files: &mut Files) -> Result<(), String> {
    let mut shown = BTreeSet::new();
    for name in BTreeSet::from_iter(list_images_in_texts(files)) {
        if let Some(path) = image::look_up_image(&name, files).cloned() {
            files.get_mut(&path).map_or(Ok(()), deferred::load)?;
            shown.extend(image::list_linked_images(&path, files));
            shown.insert(path);
        }
    }

    for path in &shown {
        files.get_mut(path).map_or(Ok(()), deferred::load)?;
        // A diagram is text, and has lost its comments already.
        if let Some(stripped) = image::strip_metadata(&files[path]) {
            files.insert(path.clone(), stripped);
        }
    }
    files.retain(|path, _| !image::has_image_extension(path) || shown.contains(path));
    Ok(())
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_the_images_that_a_deck_shows_are_public() {
        let figure = "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 9 9'>\
                      <image href='part.png'/><image href='exam.png' x='9'/>\
                      <image href='../../exam.png' display='none'/></svg>";
        let files = [
            ("a/b/exam.png", "x"),
            ("a/b/my figure.svg", figure),
            ("a/b/part.png", "x"),
            ("exam.png", "x"),
            ("exam.svg", "<image href='exam.png'/>"),
            ("slides.tsv", "text\n![x](a/b/my%20figure.svg)"),
        ];
        let mut files = files.map(|(path, text)| (path.into(), text.into())).into();
        super::keep_only_shown_images(&mut files).expect("they are in memory");
        let expected = ["a/b/my figure.svg", "a/b/part.png", "slides.tsv"];
        assert!(files.keys().eq(expected));
    }
}
