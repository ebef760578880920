//! Adds a picture of each slide to a site, which chats and social networks show beside a link.

use crate::cli::arguments::Options;
use crate::cli::core::fs::disk;
use crate::cli::core::terminal::print::print_warning;
use crate::cli::export::browser::{Browser, Size};
use crate::cli::failure::Failure;
use generator::page::chunks::Contents;
use generator::page::slide::link_preview::{self, HEIGHT, WIDTH};
use generator::site::Site;

/// How many slides are drawn at once.
const BATCH_SLIDES_MAX: usize = 24;
/// The size of a file in bytes above which WhatsApp shows no picture, less a margin.
const BYTES_MAX: usize = 290_000;

/// Adds the pictures that the pages of a site and of its translations name.
pub fn add_link_preview_images(
    options: &Options,
    site: &mut Site,
    render_missing: bool,
) -> Result<(), Failure> {
    add_link_previews_in_folder(options, "", site, render_missing)?;
    for (language, site) in &mut site.translations {
        add_link_previews_in_folder(options, language, site, render_missing)?;
    }
    Ok(())
}

/// Adds the pictures for one language, whose pages are in this subfolder of the output. If a page
/// there is unchanged, its picture is reused. The others are drawn if `render_missing`, and
/// otherwise left out until the next build.
fn add_link_previews_in_folder(
    options: &Options,
    folder: &str,
    site: &mut Site,
    render_missing: bool,
) -> Result<(), Failure> {
    let folder = options.out.join(folder);
    let mut missing = Vec::new();

    for page in site.previews.clone() {
        let name = link_preview::preview_image_name(&page);
        let previous = disk::read_non_symlink_file(&folder.join(&page))?;
        let current = site.files.get(&page).map(Contents::bytes);
        let is_same = previous.as_deref() == current.as_deref();

        match disk::read_non_symlink_file(&folder.join(&name))?.filter(|_| is_same) {
            Some(picture) => drop(site.files.insert(name, picture.into())),
            None => missing.push(page),
        }
    }

    if missing.is_empty() || !render_missing {
        return Ok(());
    }

    let drawn = Browser::find_installed().and_then(|mut browser| {
        missing
            .chunks(BATCH_SLIDES_MAX)
            .map(|pages| render_link_preview_pngs(&mut browser, site, pages))
            .collect::<Result<Vec<_>, Failure>>()
    });

    match drawn {
        Ok(drawn) => {
            let drawn = drawn.into_iter().flatten();
            site.files
                .extend(drawn.map(|(name, picture)| (name, picture.into())));
        }
        Err(failure) => {
            let reason = failure.into_message();
            print_warning(
                options,
                &format!("link previews of this deck will have no image: {reason}"),
            );
        }
    }
    Ok(())
}

/// Renders the pictures of these pages, and returns them with their file names.
fn render_link_preview_pngs(
    browser: &mut Browser,
    site: &Site,
    pages: &[String],
) -> Result<Vec<(String, Vec<u8>)>, Failure> {
    let mut frames = Vec::new();

    for page in pages {
        browser.write_temporary_page(page, &site.files[page].bytes())?;

        // A slide in a frame with this name shows neither controls nor later sentences. A beat
        // beyond the last one reveals all points that appear one by one.
        let has_points = site.pages_with_points.contains(page);
        let fragment = if has_points { "#beat=99" } else { "" };
        frames.push(format!(
            "<iframe name=\"synod-preview\" src=\"{page}{fragment}\"></iframe>"
        ));
    }

    let style = "iframe{width:100%;height:100%;border:0}";
    let size = Size {
        width: WIDTH,
        height: HEIGHT,
    };
    let drawn = browser.screenshot_elements(&frames, size, style)?;
    let pictures = pages.iter().zip(drawn);
    Ok(pictures
        .filter_map(|(page, pixels)| {
            Some((
                link_preview::preview_image_name(page),
                pixels?.encode_png_within(BYTES_MAX)?,
            ))
        })
        .collect())
}
