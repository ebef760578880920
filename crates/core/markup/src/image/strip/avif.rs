//! Turns an AVIF into a copy in which everything but the picture is overwritten with zeros.
//!
//! The file is a tree of boxes. Its pixels and its metadata are items, which a table locates by
//! their offsets in the file, so nothing may move.

use super::read_big_endian;
use std::collections::BTreeSet;
use std::ops::Range;

/// The types of the items that make up a picture.
const PICTURE_ITEMS: [&[u8]; 6] = [b"av01", b"grid", b"iovl", b"iden", b"tmap", b"sato"];
/// The type of a box that readers skip. They also skip an item of this unknown type.
const FREE: &[u8] = b"free";

/// Returns the types of the boxes that are kept in a box, or `None` if it is kept whole.
fn kept_children(kind: &[u8]) -> Option<&'static str> {
    Some(match kind {
        b"" => "ftyp meta moov mdat",
        b"meta" => "hdlr pitm iloc iinf iref iprp idat dinf grpl",
        b"iprp" => "ipco ipma",
        b"ipco" => {
            "ispe pixi av1C colr auxC pasp clap irot imir clli mdcv cclv amve reve ndwt a1op a1lx \
             lsel"
        }
        b"moov" => "mvhd trak",
        b"trak" => "tkhd tref edts mdia meta",
        b"mdia" => "mdhd hdlr minf",
        _ => return None,
    })
}

struct Mp4Box<'a> {
    kind: &'a [u8],
    start: usize,
    /// The position of its contents in the file.
    body: Range<usize>,
}

/// Lists the boxes in a part of the file, up to the first that is damaged.
fn list_boxes(file: &[u8], Range { mut start, end }: Range<usize>) -> Vec<Mp4Box<'_>> {
    let read_box = |start: usize| {
        let (header, size) = match read_big_endian(file, start, 4)? {
            0 => (8, end.checked_sub(start)?),
            1 => (16, read_big_endian(file, start + 8, 8)?),
            size => (8, size),
        };
        let body = start + header..start.saturating_add(size).min(end);
        let kind = file.get(start + 4..start + 8)?;
        (body.start <= body.end).then_some(Mp4Box { kind, start, body })
    };
    let mut boxes = Vec::new();
    while let Some(found) = read_box(start) {
        start = found.body.end;
        boxes.push(found);
    }
    boxes
}

pub(super) fn strip(file: &[u8]) -> Option<Vec<u8>> {
    let mut output = file.to_vec();
    let end = strip_children(file, b"", 0..file.len(), &mut output)?;
    output.truncate(end);
    Some(output)
}

/// Returns the end of the last box that is kept.
fn strip_children(
    file: &[u8],
    kind: &[u8],
    mut body: Range<usize>,
    output: &mut [u8],
) -> Option<usize> {
    let mut end = body.start;
    let Some(kept) = kept_children(kind) else {
        return Some(body.end);
    };
    if kind == b"meta" {
        // It begins with a version and flags.
        body.start += 4;
        strip_items(file, &list_boxes(file, body.clone()), output)?;
    }
    for Mp4Box { kind, start, body } in list_boxes(file, body) {
        if !kept.split(' ').any(|name| name.as_bytes() == kind) {
            output[start + 4..start + 8].copy_from_slice(FREE);
            output[body].fill(0);
            continue;
        }
        end = body.end;
        let contents = &mut output[body.clone()];
        match kind {
            // The name of the program that wrote the file.
            b"hdlr" => contents.get_mut(24..)?.fill(0),
            // The times of creation and change, which are twice as long in version 1.
            b"mvhd" | b"tkhd" | b"mdhd" => {
                let length = if contents.first() == Some(&1) { 16 } else { 8 };
                contents.get_mut(4..4 + length)?.fill(0);
            }
            _ => _ = strip_children(file, kind, body, output)?,
        }
    }
    Some(end)
}

/// Erases Exif, XMP, thumbnails and all other items that are no part of the picture. `boxes` are
/// the children of a `meta` box.
fn strip_items(file: &[u8], boxes: &[Mp4Box<'_>], output: &mut [u8]) -> Option<()> {
    let find = |kind: &[u8]| Some(boxes.iter().find(|found| found.kind == kind)?.body.clone());
    let (Some(items), Some(locations)) = (find(b"iinf"), find(b"iloc")) else {
        return Some(());
    };
    // Numbers have two bytes up to some version of their box, and four in later ones.
    let number_length = |body: &Range<usize>, last_short: u8| {
        Some(2 << usize::from(*file.get(body.start)? > last_short))
    };

    let mut dropped = BTreeSet::new();
    if let Some(body) = find(b"iref") {
        for reference in list_boxes(file, body.start + 4..body.end) {
            if reference.kind == b"thmb" {
                let length = number_length(&body, 0)?;
                dropped.insert(read_big_endian(file, reference.body.start, length)?);
            }
        }
    }
    let first_item = items.start + 4 + number_length(&items, 0)?;
    for Mp4Box { body, .. } in list_boxes(file, first_item..items.end) {
        let id_length = number_length(&body, 2)?;
        let id = read_big_endian(file, body.start + 4, id_length)?;
        let description = output.get_mut(body.start + 6 + id_length..body.end)?;
        let (kind, name) = description.split_at_mut_checked(4)?;
        name.fill(0);
        if dropped.contains(&id) || !PICTURE_ITEMS.contains(&&*kind) {
            kind.copy_from_slice(FREE);
            dropped.insert(id);
        }
    }

    let inline_start = find(b"idat").map_or(0, |body| body.start);
    let mut n_bytes_left = file.len();
    for (id, extent) in list_extents(&file[locations], inline_start)? {
        if dropped.contains(&id) {
            n_bytes_left = n_bytes_left.checked_sub(extent.len())?;
            output.get_mut(extent)?.fill(0);
        }
    }
    Some(())
}

/// Reads an `iloc` box. Returns each piece of data: the id of its item, and its place in the file.
fn list_extents(table: &[u8], inline_start: usize) -> Option<Vec<(usize, Range<usize>)>> {
    let mut position = 0;
    let mut read = |n_bytes: usize| {
        position += n_bytes;
        read_big_endian(table, position - n_bytes, n_bytes)
    };
    let version = read(4)? >> 24;
    let sizes = read(2)?;
    let [offset_size, length_size, base_size, index_size] =
        [12, 8, 4, 0].map(|shift| (sizes >> shift) & 15);
    let id_size = if version < 2 { 2 } else { 4 };

    let mut extents = Vec::new();
    for _ in 0..read(id_size)? {
        let id = read(id_size)?;
        let is_inline = version > 0 && read(2)? & 15 == 1;
        let _data_reference = read(2)?;
        let base = read(base_size)?.checked_add(if is_inline { inline_start } else { 0 })?;
        for _ in 0..read(2)? {
            let _index = read(if version > 0 { index_size } else { 0 })?;
            let start = base.checked_add(read(offset_size)?)?;
            extents.push((id, start..start.checked_add(read(length_size)?)?));
        }
        if extents.len() > table.len() {
            return None;
        }
    }
    Some(extents)
}
