//! Tests the files that Synod renders with a browser on the author's machine: PNG and GIF pictures,
//! link previews and PDF files. Also tests lists that appear one point at a time.

use crate::studio::host::Host;
use serde_json::json;
use std::fs::{self, File};
use std::io::BufReader;
use std::path::{Path, PathBuf};
use std::process::Command;
use support::binary::synod_binary;
use support::browser::decks::{
    HEADER, bank_project_dir, build_with_settings, file_url, repository_root,
};
use support::browser::engine::Browser;
use support::command::run_synod;
use support::photos::{create_photo_deck, encode_photo, with_orientation};

/// Runs Synod with an output path as its last argument, and returns that path.
fn export_file(arguments: &[&str], file: &str) -> PathBuf {
    let folder = repository_root().join("target/browser-tests/drawn");
    fs::create_dir_all(&folder).expect("target can be written");
    let file = folder.join(file);
    let output = Command::new(synod_binary())
        .args(arguments)
        .arg(&file)
        .current_dir(bank_project_dir())
        .output()
        .expect("synod starts");
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    file
}

/// Returns the pixels, the width and the height of a PNG file.
fn decode_png(file: &Path) -> (Vec<u8>, u32, u32) {
    let file = BufReader::new(File::open(file).expect("it was written"));
    let mut reader = png::Decoder::new(file)
        .read_info()
        .expect("it is a picture");
    let mut pixels = vec![0; reader.output_buffer_size().expect("it fits")];
    let frame = reader.next_frame(&mut pixels).expect("it is whole");
    (pixels, frame.width, frame.height)
}

/// Counts the distinct bytes. There are few if nothing was drawn.
fn count_distinct_bytes(pixels: &[u8]) -> usize {
    let mut values = pixels.to_vec();
    values.sort_unstable();
    values.dedup();
    values.len()
}

/// A PNG has twice the width of the animated picture, and is not blank.
pub async fn png_has_double_resolution(browser: &mut Browser) {
    let file = export_file(&["picture", "-q", "large"], "large.png");
    let (pixels, width, height) = decode_png(&file);
    assert!(
        width == 1800 && height > 800 && count_distinct_bytes(&pixels) > 50,
        "{width}×{height}"
    );
    browser.open(&format!("file://{}", file.display())).await;
    assert_eq!(
        browser.eval("document.images[0].naturalWidth").await,
        json!(1800)
    );
}

/// A GIF lasts as long as the animated SVG of the same scene.
pub async fn gif_lasts_as_long_as_the_svg(browser: &mut Browser) {
    let file = export_file(&["picture", "-q", "large"], "large.gif");
    let reader = BufReader::new(File::open(&file).expect("it was written"));
    let mut film = gif::DecodeOptions::new()
        .read_info(reader)
        .expect("it is a film");
    let (mut frames, mut hundredths) = (0, 0);
    while let Some(frame) = film.read_next_frame().expect("it is whole") {
        frames += 1;
        hundredths += u32::from(frame.delay);
    }
    assert!(frames > 100, "it has {frames} frames");
    let moving = export_file(&["picture", "-q", "large"], "moving.svg");
    browser.open(&format!("file://{}", moving.display())).await;
    let length = "document.getAnimations()[0].effect.getTiming().duration";
    let length = browser
        .eval(length)
        .await
        .as_f64()
        .expect("it has animations");
    let lasts = f64::from(hundredths) * 10.0;
    assert!(
        (lasts - length).abs() < 200.0,
        "{lasts} ms instead of {length}"
    );
}

/// A handout with four slides per sheet has a quarter as many pages as the deck has slides. Each
/// slide has a bookmark, and so has each role and rule of the figure.
pub async fn pdf_has_the_chosen_pages_and_bookmarks(_: &mut Browser) {
    let file = export_file(&["pdf", "-q", "--print", "4"], "handout.pdf");
    let bytes = fs::read(file).expect("it was written");
    let text = String::from_utf8_lossy(&bytes);
    assert!(text.starts_with("%PDF-"));
    for (part, count) in [("/Type /Page\n", 7), ("/Type /Outlines", 1), ("/Title", 45)] {
        assert_eq!(text.matches(part).count(), count, "{part}");
    }

    // A heading of several lines keeps the spaces between them.
    let title = "Two servers may see the same requests in a different order, and so they disagree";
    let folder = tempfile::TempDir::new().expect("a folder can be made");
    let slides = format!("title\tsubtitle\nA\tB\n{title}<br>for ever\tC\n");
    for (name, text) in [("deck.toml", "title = \"A\""), ("slides.tsv", &slides)] {
        fs::write(folder.path().join(name), text).expect("it can be written");
    }
    let content = folder.path().to_str().expect("it is text");
    let file = export_file(
        &["pdf", "-q", "--content", content, "--print", "slides"],
        "long.pdf",
    );
    let bytes = fs::read(file).expect("it was written");
    assert!(String::from_utf8_lossy(&bytes).contains(&format!("/Title ({title} for ever)")));
}

pub async fn handout_has_its_images_on_a_host_that_adds_a_slash(browser: &mut Browser) {
    let deck = create_photo_deck([encode_photo([640, 480], true, 90)]);
    assert!(run_synod(deck.path(), &["build"]).status.success());
    let dist = deck.path().join("dist");
    let images = fs::read_dir(dist.join("images")).expect("it is there");
    let images = images
        .flatten()
        .map(|it| format!("images/{}", it.file_name().display()));
    let files = images.chain(["print.html".into()]).map(|name| {
        let bytes = fs::read(dist.join(&name)).expect("it is a file");
        (format!("/talk/{name}"), bytes)
    });
    let host = Host::start(files.collect());
    host.website().canonical_path = Some(|path| path.replace(".html", "/"));
    browser.open(&host.url("/talk/print.html")).await;
    assert_eq!(browser.eval("document.images[0].naturalWidth").await, 640);
    // Before the script runs, the browser asks for images ahead of time.
    let errors = browser.take_errors().await;
    assert!(errors.iter().all(|it| it.contains("404")), "{errors:?}");
}

/// The pages with all slides find their images on the disk, and the single file needs none.
pub async fn large_images_show_from_disk(browser: &mut Browser) {
    let photo = with_orientation(&encode_photo([640, 480], true, 90), 6);
    let deck = create_photo_deck([photo]);
    assert!(
        run_synod(deck.path(), &["build", "--single"])
            .status
            .success()
    );
    let dist = deck.path().join("dist");
    for page in ["overview.html", "print.html", "read.html", "1.html"] {
        browser.open(&file_url(&dist, page)).await;
        let size = "[document.images[0].naturalWidth, document.images[0].naturalHeight]";
        assert_eq!(browser.eval(size).await, json!([480, 640]), "{page}");
    }

    fs::remove_dir_all(dist.join("images")).expect("it is there");
    browser.open(&file_url(&dist, "deck.html#1.html")).await;
    let frames = "[...document.querySelectorAll('iframe')]";
    let has_photo = "frame => frame.contentDocument?.images[0]?.naturalWidth === 480";
    browser
        .wait_for(&format!("{frames}.some({has_photo})"))
        .await;
    assert_eq!(browser.eval("document.styleSheets.length").await, json!(1));
}

/// The limit for an image within a sentence applies neither to a figure nor to one that fills.
pub async fn images_are_large_on_the_page_to_read(browser: &mut Browser) {
    let deck = create_photo_deck([encode_photo([640, 480], true, 90)]);
    let table = "title\tsubtitle\nA\tB\nC\t![a](1.jpg)\nD\t![fill: a](1.jpg)\n\
                 E\t::left::<br>![a](1.jpg)<br>::right::<br>![a](1.jpg)\n";
    fs::write(deck.path().join("content/slides.tsv"), table).expect("it can be written");
    assert!(run_synod(deck.path(), &["build"]).status.success());
    let page = file_url(&deck.path().join("dist"), "read.html");
    browser.open(&page).await;
    let is_whole = "it => it.height > 200 && Math.abs(it.width / it.height - 4 / 3) < 0.01";
    let checks = format!("[...document.images].map({is_whole})");
    assert_eq!(browser.eval(&checks).await, json!(vec![true; 4]));
}

pub async fn images_fit_the_handout_on_a_phone(browser: &mut Browser) {
    let deck = create_photo_deck([encode_photo([640, 480], true, 90)]);
    let table = "title\tsubtitle\nA\tB\nC\t![left 40%: a](1.jpg)<br>Text\nD\t![fill: a](1.jpg)\n";
    fs::write(deck.path().join("content/slides.tsv"), table).expect("it can be written");
    assert!(run_synod(deck.path(), &["build"]).status.success());
    browser.set_viewport(390, 664).await;
    let page = file_url(&deck.path().join("dist"), "print.html");
    browser.open(&page).await;
    let fits = "document.documentElement.scrollWidth <= innerWidth";
    assert_eq!(browser.eval(fits).await, json!(true));
    let indents =
        "[...document.querySelectorAll('.sheet > h1')].map(it => getComputedStyle(it).padding)";
    let n_indents = format!("new Set({indents}).size");
    assert_eq!(browser.eval(&n_indents).await, json!(1));
}

/// Smaller text would not make an image on a chosen side any larger.
pub async fn text_beside_a_wide_image_keeps_its_size(browser: &mut Browser) {
    let deck = create_photo_deck([encode_photo([900, 300], true, 90)]);
    let table = "title\tsubtitle\nA\tB\nC\t![right: a](1.jpg)<br>Text\n";
    fs::write(deck.path().join("content/slides.tsv"), table).expect("it can be written");
    assert!(run_synod(deck.path(), &["build"]).status.success());
    browser.set_viewport(1280, 720).await;
    let size = "document.querySelector('[data-room=right]').style.getPropertyValue('--size')";
    for page in ["2.html", "print.html#slides"] {
        browser
            .open(&file_url(&deck.path().join("dist"), page))
            .await;
        let is_large = browser.eval(&format!("parseFloat({size}) > 26")).await;
        assert_eq!(is_large, json!(true), "{page}");
    }
}

pub async fn images_keep_their_places_in_the_handout(browser: &mut Browser) {
    let deck = create_photo_deck([encode_photo([640, 480], true, 90)]);
    let table = "title\tsubtitle\nA\tB\nC\t![a](1.jpg) ![b](1.jpg)\n\
                 D\t![right: a](1.jpg)<br>Text\n";
    fs::write(deck.path().join("content/slides.tsv"), table).expect("it can be written");
    assert!(run_synod(deck.path(), &["build"]).status.success());
    browser.set_viewport(1280, 720).await;
    browser
        .open(&file_url(&deck.path().join("dist"), "print.html"))
        .await;
    let are_in_one_row = "document.images[0].y === document.images[1].y";
    assert_eq!(browser.eval(are_in_one_row).await, json!(true));
    let is_on_the_right = "document.images[2].x > innerWidth / 2";
    assert_eq!(browser.eval(is_on_the_right).await, json!(true));
}

const LIST: &str = "- The first point<br>- The second point<br>- The third point";

/// A deck with an `address` has a preview image of each slide, which shows all points of a list.
pub async fn link_preview_shows_the_whole_slide(browser: &mut Browser) {
    let settings = "title = \"A deck\"\naddress = \"https://example.org/deck\"\n";
    let header = HEADER.replace('\n', "\tonebyone:int\n");
    let deck = |one: u32| {
        let slides =
            format!("{header}1\tA\tB\t1\t1\t1\t1\t\n2\tPoints\t{LIST}\t1\t1\t1\t1\t{one}\n");
        build_with_settings(&format!("previews-{one}"), settings, &slides, "", &[], &[])
    };
    let [at_once, one_by_one] = [0, 1].map(deck);
    let (whole, width, height) = decode_png(&at_once.join("2.png"));
    assert_eq!((width, height), (1200, 630));
    assert!(count_distinct_bytes(&whole) > 50);
    assert!(
        decode_png(&one_by_one.join("2.png")).0 == whole,
        "a point is missing"
    );
    browser.open(&file_url(&one_by_one, "2.html")).await;
    let named = "document.querySelector('meta[property=\"og:image\"]').content";
    assert_eq!(
        browser.eval(named).await,
        json!("https://example.org/deck/2.png")
    );
}

/// Each key shows one more point, and then the next slide. Going back returns to the last point.
pub async fn points_appear_one_by_one(browser: &mut Browser) {
    let header = HEADER.replace('\n', "\tonebyone:int\n");
    let slides = format!("{header}1\tPoints\t{LIST}\t1\t1\t1\t1\t1\n2\tEnd\tEnd.\t1\t1\t1\t1\t\n");
    let deck = build_with_settings("points", "title = \"A deck\"\n", &slides, "", &[], &[]);
    browser.open(&file_url(&deck, "index.html")).await;
    let seen = |n: usize| {
        format!(
            "[...document.querySelectorAll('[data-points] li')].map((point) => \
             getComputedStyle(point).visibility === 'visible').join() === '{}, {}, {}'",
            n > 0,
            n > 1,
            n > 2
        )
        .replace(", ", ",")
    };
    let [next, back] = ["\u{E014}", "\u{E012}"];
    browser.wait_for(&seen(0)).await;
    for (key, n) in [(next, 1), (next, 2), (back, 1), (next, 2), (next, 3)] {
        browser.press_keys(key).await;
        browser.wait_for(&seen(n)).await;
    }
    browser.press_keys(next).await;
    browser.wait_for_slide(2).await;
    browser.press_keys(back).await;
    browser.wait_for_slide(1).await;
    browser.wait_for(&seen(3)).await;
    browser
        .client
        .refresh()
        .await
        .expect("a page can be loaded again");
    browser.wait_for(&seen(3)).await;
}
