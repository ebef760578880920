//! Makes JPEG files that compress about as well as photos, and decks that show them.

use jpeg_encoder::{ColorType, Encoder};
use std::fs;
use tempfile::TempDir;

/// Returns a JPEG with soft stripes and some grain.
pub fn encode_photo([width, height]: [u16; 2], is_grey: bool, quality: u8) -> Vec<u8> {
    let (colour_type, n_channels) = match is_grey {
        true => (ColorType::Luma, 1),
        false => (ColorType::Rgb, 3),
    };
    let mut noise = 1_u32;
    let draw = |index: usize| {
        noise = noise.wrapping_mul(1_103_515_245).wrapping_add(12_345);
        let wave = (index / n_channels + 70 * (index % n_channels)) % 400;
        (wave.abs_diff(200) + (noise >> 27) as usize) as u8
    };
    // Repeating a band is much faster than drawing all of it.
    let row_length = usize::from(width) * n_channels;
    let band: Vec<u8> = (0..row_length * 37).map(draw).collect();
    let pixels = band.repeat(usize::from(height).div_ceil(37));

    let mut file = Vec::new();
    let result = Encoder::new(&mut file, quality).encode(&pixels, width, height, colour_type);
    result.expect("there are enough pixels");
    file
}

/// Returns a JPEG with an Exif orientation.
pub fn with_orientation(jpeg: &[u8], orientation: u8) -> Vec<u8> {
    let start = b"Exif\0\0II*\0\x08\0\0\0\x01\0\x12\x01\x03\0\x01\0\0\0";
    with_segment(jpeg, 0xE1, &[start, &[orientation][..], &[0; 7]].concat())
}

/// Returns a JPEG that looks the same, but is another image for each number.
pub fn with_number(jpeg: &[u8], number: usize) -> Vec<u8> {
    let profile = format!("ICC_PROFILE\0\x01\x01{number}");
    with_segment(jpeg, 0xE2, profile.as_bytes())
}

fn with_segment(jpeg: &[u8], marker: u8, data: &[u8]) -> Vec<u8> {
    let length = (data.len() as u16 + 2).to_be_bytes();
    [&jpeg[..2], &[0xFF, marker], &length, data, &jpeg[2..]].concat()
}

/// Creates a deck with a cover, and then a slide `Photo N` that shows `N.jpg` for each photo.
pub fn create_photo_deck(photos: impl IntoIterator<Item = Vec<u8>>) -> TempDir {
    let folder = TempDir::new().expect("a folder can be made");
    let content = folder.path().join("content");
    fs::create_dir(&content).expect("it is new");
    let mut table = "page\ttitle\tsubtitle\n0\tPhotos\tA talk\n".to_string();
    for (number, photo) in (1..).zip(photos) {
        fs::write(content.join(format!("{number}.jpg")), photo).expect("it can be written");
        table += &format!("{number}\tPhoto {number}\t![A photo]({number}.jpg)\n");
    }
    fs::write(content.join("slides.tsv"), table).expect("it can be written");
    folder
}
