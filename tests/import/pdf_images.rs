//! An image on an imported page holds only the pixels that the page shows.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use image::codecs::jpeg::JpegEncoder;
use image::{Rgb, RgbImage, RgbaImage};
use std::fs;
use std::path::Path;
use support::command::{run_synod, stdout_and_stderr};
use support::files::list_folder;
use support::pdf_files::{join_objects, stream};
use tempfile::TempDir;

const GREEN: [u8; 3] = [0, 255, 0];
const MAGENTA: [u8; 3] = [255, 0, 255];
/// Draws `/Halves` from 100 to 300 in both directions. It is green on the left, and magenta beside.
const PICTURE: &str = "q 200 0 0 200 100 100 cm /Halves Do Q";
const LEFT: &str = "100 100 100 200 re";
const RIGHT: &str = "200 100 100 200 re";
/// Maps an image to the place of the picture.
const PLACE: &str = "200 0 0 200 100 100 cm";

fn image(side: usize, entries: &str, row: &str) -> String {
    let size = format!("/Subtype /Image /Width {side} /Height {side} /BitsPerComponent 8");
    let entries = format!("{size} /Filter /ASCIIHexDecode {entries}");
    stream(&entries, &(row.repeat(side) + ">"))
}

/// Returns a noisy photo with the colours of `/Halves`, and with Exif data.
fn photo() -> String {
    let pixels = RgbImage::from_fn(200, 200, |x, y| {
        let noise = ((x * 7 + y * 13) % 31) as u8;
        Rgb(if x < 96 { GREEN } else { MAGENTA }.map(|channel| channel ^ noise))
    });
    let mut jpeg = Vec::new();
    let encoder = JpegEncoder::new_with_quality(&mut jpeg, 95);
    pixels.write_with_encoder(encoder).expect("it is small");
    jpeg.splice(2..2, *b"\xff\xe1\x00\x0eExif\0\0SECRET");

    let digits: String = jpeg.iter().map(|byte| format!("{byte:02x}")).collect();
    let entries = "/Subtype /Image /Width 200 /Height 200 /BitsPerComponent 8 \
                   /ColorSpace /DeviceRGB /Filter [/ASCIIHexDecode /DCTDecode]";
    stream(entries, &(digits + ">"))
}

fn make_pdf(content: &str, entries: &str) -> Vec<u8> {
    let halves = |more: &str| {
        let row = "00FF00".repeat(4) + &"FF00FF".repeat(4);
        image(8, &format!("/ColorSpace /DeviceRGB {more}"), &row)
    };
    let grey = |side, row| image(side, "/ColorSpace /DeviceGray", row);
    let own = "/Resources << /XObject << /Halves 5 0 R >> >>";
    let group = "/Group << /S /Transparency /CS /DeviceRGB >>";
    let form = format!("/Subtype /Form /BBox [0 0 640 360] {group} {own}");
    let tile = |side: u32| {
        let steps = format!("/BBox [0 0 {side} {side}] /XStep {side} /YStep {side}");
        let entries = format!("/PatternType 1 /PaintType 1 /TilingType 1 {steps} {own}");
        stream(&entries, &format!("{side} 0 0 {side} 0 0 cm /Halves Do"))
    };
    let objects = [
        "<< /Type /Catalog /Pages 2 0 R >>".to_string(),
        "<< /Type /Pages /MediaBox [0 0 640 360] /Count 1 /Kids [3 0 R] >>".to_string(),
        format!(
            "<< /Type /Page /Parent 2 0 R /Contents 4 0 R {entries} /Resources << \
             /XObject << /Halves 5 0 R /Cutout 8 0 R /Coarse 9 0 R /Sticker 10 0 R /Photo 11 0 R \
             /Redacted 13 0 R >> /Pattern << /Large 14 0 R /Small 15 0 R >> \
             /Shading << /Fade << /ShadingType 2 /ColorSpace /DeviceGray /Coords [0 0 640 0] \
             /Function << /FunctionType 2 /Domain [0 1] /N 1 /C0 [0] /C1 [0.8] >> >> \
             /Glow << /ShadingType 3 /ColorSpace /DeviceGray /Coords [250 200 0 250 200 120] \
             /Function << /FunctionType 2 /Domain [0 1] /N 1 /C0 [0] /C1 [0.8] >> >> >> \
             /ExtGState << /Clear << /ca 0 >> /Half << /ca 0.5 >> /Marker << /BM /Multiply >> \
             /Masked << /SMask << /S /Luminosity /G 12 0 R >> >> \
             /Shaped << /SMask << /S /Luminosity /G 16 0 R >> >> >> >> >>"
        ),
        stream("", content),
        halves(""),
        grey(8, "FFFFFFFF00000000"),
        grey(2, "FF00"),
        halves("/SMask 6 0 R"),
        halves("/SMask 7 0 R"),
        image(2, "/ColorSpace /DeviceGray /SMask 7 0 R", "0000"),
        photo(),
        stream(&form, &format!("1 g 0 0 640 360 re f 0 g {RIGHT} f")),
        stream(&form, &format!("{PICTURE} {RIGHT} f")),
        tile(200),
        tile(4),
        stream(&form, PICTURE),
    ];
    join_objects(&objects, "")
}

/// Returns the files of the images on an imported page.
fn import_images(content: &str, entries: &str, part: &str) -> Vec<Vec<u8>> {
    let folder = TempDir::new().expect("a folder can be made");
    fs::write(folder.path().join("a.pdf"), make_pdf(content, entries)).expect("it can be written");
    let output = run_synod(folder.path(), &["import", "a.pdf", "--slide", part]);
    let page = fs::read_to_string(folder.path().join("a/content/a/page-1.svg"));
    let page = page.unwrap_or_else(|_| panic!("{content}: {:?}", stdout_and_stderr(&output)));

    let data = page
        .split(";base64,")
        .skip(1)
        .filter_map(|rest| rest.split('"').next());
    data.map(|data| BASE64_STANDARD.decode(data).expect("it is Base64"))
        .collect()
}

fn decode(file: &[u8]) -> RgbaImage {
    image::load_from_memory(file)
        .expect("it is an image")
        .to_rgba8()
}

/// Returns for each image whether it has green and whether it has magenta, however transparent.
fn find_colours(files: &[Vec<u8>]) -> Vec<[bool; 2]> {
    let has = |file: &[u8], colour: [u8; 3]| {
        let is_close = |pixel: &[u8]| (0..3).all(|at| pixel[at].abs_diff(colour[at]) < 60);
        decode(file).chunks(4).any(is_close)
    };
    files
        .iter()
        .map(|file| [has(file, GREEN), has(file, MAGENTA)])
        .collect()
}

#[test]
fn hidden_pixels_are_blanked() {
    for page in [
        format!("{PICTURE} {RIGHT} f"),
        format!("{PICTURE} 200 100 100 77 re f 200 177 100 123 re f"),
        format!("{PICTURE} 100 w 250 100 m 250 300 l S"),
        format!("{PICTURE} {RIGHT} W n /Fade sh"),
        format!("{PICTURE} 120 0 520 360 re W n 1 0 0 1 200 0 cm /Fade sh"),
        format!("{PICTURE} {RIGHT} W n /Glow sh"),
        format!("{PICTURE} -200 0 0 200 300 100 cm /Sticker Do"),
        format!("{LEFT} W n {PICTURE}"),
        format!("100 100 m 200 100 l 200 300 100 300 100 200 c W n {PICTURE}"),
        format!("0 0 640 360 re {RIGHT} W* n {PICTURE}"),
        format!("0.8 0.6 -0.6 0.8 200 -80 cm {PICTURE} {RIGHT} f"),
        format!("0 0.5 -2 0 640 0 cm {LEFT} W n {PICTURE}"),
        format!("1 0 0 1 440 0 cm {PICTURE}"),
        format!("{PLACE} /Cutout Do"),
        format!("{PLACE} /Coarse Do"),
        format!("/Masked gs {PICTURE}"),
        format!("{LEFT} W n /Shaped gs 0 0 640 360 re f"),
        format!("q {PLACE} /Photo Do Q 190 100 110 200 re f"),
        "/Half gs /Redacted Do".to_string(),
        "/Pattern cs /Large scn 200 100 100 200 re f".to_string(),
    ] {
        let colours = find_colours(&import_images(&page, "", "whole"));
        assert_eq!(colours[0], [true, false], "{page}");
    }

    let cropped = import_images(PICTURE, "/CropBox [0 0 200 360] /Rotate 90", "whole");
    let halved = import_images(PICTURE, "/MediaBox [0 0 400 360]", "left");
    assert_eq!(
        find_colours(&[cropped, halved].concat()),
        [[true, false]; 2]
    );
    let clear = import_images(&format!("/Clear gs {PICTURE}"), "", "whole");
    assert!(!find_colours(&clear).concat().contains(&true));
}

#[test]
fn pixels_that_show_are_unchanged() {
    let original = decode(&import_images(PICTURE, "", "whole")[0]);
    assert_eq!(original.get_pixel(7, 7).0[..3], MAGENTA);
    for page in [
        format!("{RIGHT} f {PICTURE}"),
        format!("{PICTURE} /Half gs {RIGHT} f"),
        format!("{PICTURE} /Marker gs {RIGHT} f"),
        format!("{PICTURE} 0 0 640 360 re 100 100 200 200 re f*"),
        format!("{PICTURE} 0 0 9 9 re W n {RIGHT} f"),
        format!("{PICTURE} /Masked gs {RIGHT} f"),
        format!("{PICTURE} {RIGHT} W n 1 0 0 1 320 0 cm /Fade sh"),
        format!("{PICTURE} {RIGHT} W n 1 0 0 1 200 0 cm /Glow sh"),
        format!("{PICTURE} [9 9] 0 d 100 w 250 100 m 250 300 l S"),
        format!("{PICTURE} 101 101 198 23 re f"),
        "/Pattern cs /Large scn 100 0 200 200 re f".to_string(),
        "/Pattern cs /Small scn 0 0 640 360 re f".to_string(),
    ] {
        assert!(
            decode(&import_images(&page, "", "whole")[0]) == original,
            "{page}"
        );
    }
}

#[test]
fn each_use_of_an_image_keeps_its_own_part() {
    let page = format!("q {LEFT} W n {PICTURE} Q {RIGHT} W n {PICTURE}");
    let colours = find_colours(&import_images(&page, "", "whole"));
    assert_eq!(colours, [[true, false], [false, true]]);
}

#[test]
fn the_mask_of_an_image_loses_its_hidden_part_too() {
    let has_dark_mask = |page: &str| {
        let mask = decode(&import_images(page, "", "whole")[1]);
        mask.pixels().any(|pixel| pixel[0] == 0)
    };
    assert!(has_dark_mask(&format!("{PLACE} /Coarse Do")));
    assert!(!has_dark_mask(&format!("{LEFT} W n {PLACE} /Coarse Do")));
}

#[test]
fn a_photo_stays_a_jpeg_without_its_exif_data() {
    for clip in ["0 0 640 360 re", LEFT] {
        let files = import_images(&format!("{clip} W n {PLACE} /Photo Do"), "", "whole");
        let bytes = String::from_utf8_lossy(&files[0]);
        assert!(files[0].starts_with(b"\xff\xd8"));
        assert!(!bytes.contains("Exif") && !bytes.contains("SECRET"));
    }
}

/// Returns a PDF whose pages each have their number, and one of two large images.
fn make_pdf_with_backgrounds(backgrounds: &[usize]) -> Vec<u8> {
    let noise = |seed: u32| {
        let next = |state: &u32| Some(state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223));
        let states = std::iter::successors(Some(seed), next).take(200 * 200 * 3);
        let digits: String = states.map(|state| format!("{:02x}", state >> 24)).collect();
        let entries = "/Subtype /Image /Width 200 /Height 200 /BitsPerComponent 8 \
                       /ColorSpace /DeviceRGB /Filter /ASCIIHexDecode";
        stream(entries, &(digits + ">"))
    };
    let count = backgrounds.len();
    let kids: String = (0..count)
        .map(|it| format!("{} 0 R ", 5 + 2 * it))
        .collect();
    let mut objects = vec![
        "<< /Type /Catalog /Pages 2 0 R >>".to_string(),
        format!("<< /Type /Pages /MediaBox [0 0 640 360] /Count {count} /Kids [{kids}] >>"),
        noise(1),
        noise(2),
    ];
    for (page, background) in backgrounds.iter().enumerate() {
        objects.push(format!(
            "<< /Type /Page /Parent 2 0 R /Contents {} 0 R /Resources << /XObject << /I {} 0 R >> \
             /Font << /F << /Type /Font /Subtype /Type1 /BaseFont /Helvetica >> >> >> >>",
            6 + 2 * page,
            3 + background
        ));
        let content = format!("q {PLACE} /I Do Q BT /F 32 Tf 40 320 Td (Topic{page}) Tj ET");
        objects.push(stream("", &content));
    }
    join_objects(&objects, "")
}

#[test]
fn an_image_that_pages_share_is_stored_once_and_goes_with_them() {
    let folder = TempDir::new().expect("a folder can be made");
    let run = |folder: &Path, arguments: &[&str]| {
        let output = run_synod(folder, arguments);
        assert!(output.status.success(), "{:?}", stdout_and_stderr(&output));
    };
    let import = |backgrounds: &[usize]| {
        let pdf = make_pdf_with_backgrounds(backgrounds);
        fs::write(folder.path().join("a.pdf"), pdf).expect("it can be written");
        run(folder.path(), &["import", "a.pdf", "a"]);
        let files = list_folder(&folder.path().join("a/content/a"));
        let images = files.into_keys().filter(|name| name.ends_with(".jpg"));
        images.collect::<Vec<_>>()
    };
    let read = |path: &str| fs::read_to_string(folder.path().join(path)).expect(path);

    let first = import(&[0, 0, 1]);
    assert_eq!(first.len(), 1);
    assert!(read("a/content/a/page-2.svg").contains(&first[0]));
    assert!(read("a/content/a/page-3.svg").contains("data:image/jpeg"));

    run(&folder.path().join("a"), &["build"]);
    let slide = read("a/dist/2.html");
    let pages = slide.split("<img src=\"data:image/svg+xml;base64,").skip(1);
    let mut pages = pages.filter_map(|rest| BASE64_STANDARD.decode(rest.split('"').next()?).ok());
    assert!(pages.any(|page| String::from_utf8_lossy(&page).contains("\"data:image/jpeg;")));

    let second = import(&[0, 1, 1]);
    assert!(second.len() == 1 && second != first, "{second:?}");
    assert_eq!(import(&[0, 1]), [""; 0]);
}
