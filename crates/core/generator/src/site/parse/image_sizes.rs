//! Refuses a deck whose slides show too many bytes of images, before a host has read any.

use deck::slides::public_table::write_public_table;
use deck::slides::slide_scenes::SceneNames;
use deck::slides::slide_table::JoinedTable;
use diagnostic::{Diagnostic, Source};
use markup::image::{Image, SHOWN_BYTES_MAX, deferred, has_image_extension, look_up_image};
use markup::image_uses::list_image_names;
use std::collections::BTreeMap;

type Files = BTreeMap<String, Vec<u8>>;

/// The maximum size of the copies in pages, apart from the first of each raster image, in bytes.
const COPIED_BYTES_MAX: u64 = 512 << 20;
/// A generous estimate of the size of a photo that has been scaled down, in bytes.
const SCALED_BYTES: u64 = 2 << 20;

/// Returns an error at the image with which the visible slides exceed a limit.
pub(super) fn find_size_error(
    table: &JoinedTable,
    scenes: &SceneNames<'_>,
    files: &Files,
) -> Option<Diagnostic> {
    let images = files.iter().filter(|(path, _)| has_image_extension(path));
    let largest = images.map(|(_, entry)| deferred::file_size(entry)).max()?;
    // Each use of an image begins with one of these signs. Most decks need no closer look.
    let n_uses_max = table.table.source.text.matches(['!', '<']).count() as u64;
    if n_uses_max * largest <= COPIED_BYTES_MAX {
        return None;
    }

    let (mut n_shown_bytes, mut n_copied_bytes) = (0, 0);
    for (path, (name, n_uses)) in count_uses(table, scenes, files) {
        let size = deferred::file_size(&files[path]);
        let n_copies = n_uses - u64::from(!path.to_lowercase().ends_with(".svg"));
        let is_scaled = || Image::load(path, files).is_ok_and(|image| image.is_scaled());
        let is_smaller = n_copies > 0 && size > SCALED_BYTES && is_scaled();
        n_shown_bytes += size;
        n_copied_bytes += n_copies * if is_smaller { SCALED_BYTES } else { size };

        let (limit, help) = if n_shown_bytes > SHOWN_BYTES_MAX {
            (SHOWN_BYTES_MAX, "scale some down, or split the deck")
        } else if n_copied_bytes > COPIED_BYTES_MAX {
            let help = "scale down the images that many slides show; each page has its own copy";
            (COPIED_BYTES_MAX, help)
        } else {
            continue;
        };
        let limit = limit >> 20;
        let message = format!("with `{name}`, the slides show more than {limit} MB of images");
        let source = &table.table.source;
        let start = source.text.find(&name);
        let range = start.map_or(0..0, |start| start..start + name.len());
        return Some(Diagnostic::error(source.span(range), message).help(help));
    }
    None
}

/// Returns the path of each image on the visible slides, with its name there and its uses.
fn count_uses<'f>(
    table: &JoinedTable,
    scenes: &SceneNames<'_>,
    files: &'f Files,
) -> BTreeMap<&'f String, (String, u64)> {
    let source = Source::new("slides.tsv", write_public_table(table, scenes, false).text);
    let visible = JoinedTable::parse(&source, files).table;
    let cells = (visible.rows.iter()).flat_map(|row| visible.raw_cells_of_row_at(row.start));

    let mut uses = BTreeMap::new();
    for name in cells.flat_map(|cell| list_image_names(cell.text(&source.text))) {
        if let Some(path) = look_up_image(&name, files) {
            uses.entry(path).or_insert((name, 0)).1 += 1;
        }
    }
    uses
}
