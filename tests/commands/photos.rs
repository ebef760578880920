//! Tests which files a deck with large images gets, and how often a photo is scaled down.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde_json::json;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use support::command::{contains_bytes, run_synod, stdout_and_stderr};
use support::deck::{build_or_panic, make_inputs, page_html};
use support::files::read_files_recursively;
use support::photos::{create_photo_deck, encode_photo, with_number, with_orientation};
use support::watch_process::WatchProcess;

/// A photo that is large enough for a file of its own.
fn encode_small_photo() -> Vec<u8> {
    encode_photo([640, 480], true, 90)
}

/// Runs a command that must succeed, and returns its standard error.
fn run(folder: &Path, arguments: &[&str]) -> String {
    let output = run_synod(folder, arguments);
    let (_, errors) = stdout_and_stderr(&output);
    assert!(output.status.success(), "{errors}");
    errors
}

fn read_folder(folder: &Path) -> BTreeMap<String, Vec<u8>> {
    let mut files = BTreeMap::new();
    read_files_recursively(folder, "", &mut files);
    files
}

fn list_images<T>(files: &BTreeMap<String, T>) -> Vec<&String> {
    (files.keys().filter(|name| name.contains("images/"))).collect()
}

#[test]
fn a_camera_photo_is_scaled_once_and_never_by_check() {
    let photo = with_orientation(&encode_photo([3_280, 2_460], true, 90), 6);
    let deck = create_photo_deck([photo.clone()]);
    let (folder, dist) = (deck.path(), deck.path().join("dist"));
    assert_eq!(run(folder, &["check"]), "");

    let note = "note: scaling down a copy of `1.jpg`\n";
    assert_eq!(run(folder, &["build", "--single"]), note);
    let files = read_folder(&dist);
    let [name] = list_images(&files)[..] else {
        panic!("{:?}", files.keys());
    };
    let size = image::ImageReader::open(dist.join(name)).map(|it| it.into_dimensions().ok());
    assert_eq!(size.ok().flatten(), Some((1_936, 2_582)));
    assert!(contains_bytes(
        &files["1.html"],
        b"width=\"2460\" height=\"3280\">"
    ));
    assert!(read_folder(&folder.join("content"))["1.jpg"] == photo);

    assert_eq!(run(folder, &["build"]) + &run(folder, &["zip"]), "");
    assert_eq!(run(folder, &["zip", "--out", "other.zip"]), "");
    assert!(read_folder(&dist) == files);

    // A file that somebody has changed is not taken for our own result.
    fs::write(dist.join(name), "edited").expect("it can be written");
    assert!(run(folder, &["build"]).starts_with(note));
    assert!(read_folder(&dist) == files);
}

#[test]
fn pages_with_all_slides_share_a_file_and_the_others_need_none() {
    let table =
        "title\tsubtitle\thidden\nA\tB\t\nC\t![a](a.jpg)\t\nD\t![a](a.jpg)\t\nE\t![b](b.jpg)\t1";
    let mut deck = make_inputs(table.as_bytes(), "");
    deck.extras.single = true;
    let photo = encode_small_photo();
    deck.content.files.extend([
        ("a.jpg".into(), photo.clone()),
        ("b.jpg".into(), with_number(&photo, 1)),
        (
            "translations/de.tsv".into(),
            "text\ttranslation\nA\tZ\n".into(),
        ),
    ]);
    let site = build_or_panic(&deck);
    let files = site.all_files();

    // The photo on the hidden slide is not published.
    let [image] = list_images(&files)[..] else {
        panic!("{:?}", files.keys());
    };
    assert!(*files[image].bytes() == photo);
    for (name, file) in files.iter().filter(|(name, _)| name.ends_with(".html")) {
        let html = file.text();
        let (prefix, page) = name
            .strip_prefix("de/")
            .map_or(("", &**name), |it| ("../", it));
        let expected = match page {
            "overview.html" | "print.html" | "read.html" => (2, 0),
            "2.html" | "3.html" | "deck.html" => (0, 1),
            _ => (0, 0),
        };
        let n_links = html.matches(&format!("src=\"{prefix}{image}\"")).count();
        let n_copies = html.matches("data:image/jpeg;base64,").count();
        assert_eq!((n_links, n_copies), expected, "{name}");
        assert_eq!(html.contains("img-src data: 'self'"), n_links > 0, "{name}");
        assert!(!html.contains("data:image/large"), "{name}");
    }
}

#[test]
fn a_turned_photo_has_its_upright_size_and_is_drawn_again_for_paper() {
    let photo = encode_photo([40, 30], true, 80);
    for (orientation, attributes) in [
        (1, "width=\"40\" height=\"30\">"),
        (3, "width=\"40\" height=\"30\" data-redraw>"),
        (8, "width=\"30\" height=\"40\" data-redraw>"),
    ] {
        let mut deck = make_inputs(b"title\tsubtitle\nA\t![a](a.jpg)\n", "");
        let file = with_orientation(&photo, orientation);
        deck.content.files.insert("a.jpg".into(), file);
        let page = page_html(&build_or_panic(&deck), "index.html");
        assert!(page.contains(attributes), "{orientation}");
    }
}

#[test]
fn a_photo_that_was_copied_in_part_gets_a_warning() {
    let photo = encode_photo([40, 30], true, 80);
    let deck = create_photo_deck([photo[..photo.len() - 9].to_vec()]);
    assert!(run(deck.path(), &["check"]).contains("`1.jpg` ends too early"));
}

#[test]
fn the_file_of_a_removed_photo_does_not_stay_public() {
    let photo = encode_small_photo();
    let deck = create_photo_deck([with_number(&photo, 1)]);
    let (folder, dist) = (deck.path(), deck.path().join("dist"));
    let replace_photo =
        |number| fs::write(folder.join("content/1.jpg"), with_number(&photo, number));
    run(folder, &["build"]);
    replace_photo(2).expect("it can be written");
    run(folder, &["build"]);
    let files = read_folder(&dist);
    let [image] = list_images(&files)[..] else {
        panic!("{:?}", files.keys());
    };

    fs::remove_file(dist.join(".synod")).expect("it is there");
    replace_photo(3).expect("it can be written");
    let (_, errors) = stdout_and_stderr(&run_synod(folder, &["build"]));
    let name = image.trim_start_matches("images/");
    assert!(
        errors.contains("would stay public") && errors.contains(name),
        "{errors}"
    );
}

#[test]
fn a_file_that_hosts_refuse_gets_a_warning_with_its_largest_images() {
    // What follows the start of a scan is taken for pixels.
    let photo = encode_small_photo();
    let pad = |byte, n_bytes| [&photo[..photo.len() - 2], &vec![byte; n_bytes]].concat();
    let deck = create_photo_deck([pad(1, 9 << 20), pad(2, 11 << 20)]);
    let errors = run(deck.path(), &["build", "--single"]);
    let warnings: Vec<&str> = errors.lines().filter(|it| it.contains("25 MiB")).collect();
    let [warning] = warnings[..] else {
        panic!("{errors}");
    };
    assert!(warning.contains("deck.html` has 27."), "{warning}");
    assert!(
        warning.ends_with("`2.jpg` (11.1 MiB), `1.jpg` (9.1 MiB)"),
        "{warning}"
    );

    let exported = WatchProcess::start(deck, &[]).post_with_token(".export", "single");
    let (head, _) = exported.split_once("\r\n\r\n").expect("it has a body");
    assert!(head.contains("shrink%20%602%2Ejpg"), "{head}");
}

#[test]
fn a_watched_deck_has_the_files_of_a_fresh_build_after_each_change() {
    let photo = encode_small_photo();
    let watched = WatchProcess::start(create_photo_deck([photo.clone()]), &[]);
    let folder = watched.folder.path();
    assert!(
        watched
            .fetch_page("/overview.html")
            .contains("data:image/jpeg")
    );

    let table = watched.read_file("slides.tsv");
    for (name, bytes) in [
        ("slides.tsv", table.replace("A talk", "A show").into()),
        ("1.jpg", with_number(&photo, 1)),
    ] {
        // The rebuild must notice this, although it has the same page as before.
        fs::write(folder.join("dist/present.html"), "edited").expect("it can be written");
        let n_builds = watched.count_builds();
        fs::write(watched.content_path(name), bytes).expect("it can be written");
        watched.wait_until("a rebuild", |it| it.count_builds() > n_builds);
        run(folder, &["build", "--out", "fresh"]);
        let [rebuilt, fresh] = ["dist", "fresh"].map(|name| read_folder(&folder.join(name)));
        assert!(rebuilt == fresh, "{name}");
    }
}

/// Extends a file with zeros, which take no room on the disk. A JPEG ends before them.
fn pad_file(path: &Path, size: u64) {
    let file = fs::File::options().append(true).create(true).open(path);
    file.and_then(|it| it.set_len(size)).expect("it may grow");
}

#[test]
fn only_the_images_that_slides_show_count_towards_a_limit() {
    let deck = create_photo_deck([encode_photo([40, 30], true, 80)]);
    let (folder, content) = (deck.path(), deck.path().join("content"));
    pad_file(&content.join("1.jpg"), 70 << 20);
    pad_file(&content.join("huge.jpg"), 1 << 30);
    pad_file(&content.join("scan.png"), 17 << 20);
    pad_file(&content.join("map.svg"), 17 << 20);
    fs::create_dir(content.join("originals")).expect("it is new");
    for number in 0..1_001 {
        pad_file(&content.join(format!("originals/{number}.jpg")), 4 << 20);
    }

    let repeated = "![a](1.jpg)\t\nB\t".repeat(8);
    for (rest, expected) in [
        ("![a](huge.jpg)\t1", ""),
        ("![a](huge.jpg)\t", "more than 1024 MB of images"),
        ("![a](scan.png)\t", "the maximum is 16,777,216"),
        ("![a](map.svg)\t", "the maximum is 16,777,216"),
        (&repeated, "more than 512 MB of images"),
    ] {
        let table = format!("title\tsubtitle\thidden\nA\t![a](1.jpg)\t\nB\t{rest}\n");
        fs::write(content.join("slides.tsv"), table).expect("it can be written");
        for arguments in [&["check"][..], &["check", "content/slides.tsv"]] {
            let output = run_synod(folder, arguments);
            let (_, errors) = stdout_and_stderr(&output);
            assert_eq!(output.status.success(), expected.is_empty(), "{errors}");
            assert!(errors.contains(expected), "{errors}");
        }
    }
}

#[test]
fn drawings_copies_and_the_editor_get_the_bytes_of_a_photo() {
    let photo = encode_photo([40, 30], true, 80);
    let deck = create_photo_deck([photo.clone()]);
    let content = deck.path().join("content");
    let drawing =
        "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 9 9'><image href='1.jpg'/></svg>";
    fs::write(content.join("a.svg"), drawing).expect("it can be written");
    let table = "title\tsubtitle\nA\t![a](a.svg)\n";
    fs::write(content.join("slides.tsv"), table).expect("it can be written");
    run(deck.path(), &["build"]);
    let copy = [
        "new",
        "copy",
        "--lesson",
        "clocks",
        "--table",
        "content/slides.tsv",
    ];
    run(deck.path(), &copy);
    assert!(read_folder(&deck.path().join("copy/content"))["1.jpg"] == photo);

    let watched = WatchProcess::start(deck, &[]);
    let data = BASE64_STANDARD.encode(&photo);
    let response = watched.send_request(&json!({ "do": "image", "file": "1.jpg" }));
    assert!(response.to_string().contains(&data), "{response}");

    watched.send_request(&json!({ "do": "add_image", "name": "b.jpg", "data": data }));
    assert!(content.join("b.jpg").exists());
    let response = watched.send_request(&json!({ "do": "undo" }));
    assert!(!content.join("b.jpg").exists(), "{response}");
}

#[test]
fn a_watch_that_cannot_write_scales_a_photo_once() {
    let deck = create_photo_deck([encode_photo([3_280, 2_460], true, 90)]);
    let page = deck.path().join("dist/1.html");
    fs::create_dir(deck.path().join("dist")).expect("it is new");
    fs::write(&page, "mine").expect("it can be written");
    let watched = WatchProcess::start(deck, &[]);
    fs::remove_file(page).expect("it is there");
    watched.wait_until("a build", |it| it.count_builds() > 0);
    assert_eq!(watched.count_output_lines("scaling down"), 1);
}

#[test]
fn a_watch_restores_any_deleted_file_even_if_the_deck_has_errors() {
    let watched = WatchProcess::start(create_photo_deck([encode_small_photo()]), &["--poll"]);
    let dist = watched.folder.path().join("dist");
    let files = read_folder(&dist);
    watched.save_file("deck.toml", "unknown = 1\n");
    watched.wait_until("an error", |it| it.output().contains("unknown"));
    for (index, name) in ["1.html", list_images(&files)[0], ".synod"]
        .iter()
        .enumerate()
    {
        fs::remove_file(dist.join(name)).expect("it is there");
        watched.wait_until(name, |it| it.count_output_lines(" restored") > index);
        assert!(read_folder(&dist) == files, "{name}");
    }
}
