//! Takes a sample of the talks in `tables/mixed_content.rs` through PDF and PowerPoint.

use std::fs::File;
use std::io::Read;
use std::path::Path;
use std::process::Command;
use support::browser::engine::Browser;
use support::command::{run_synod, stdout_and_stderr};
use support::mixed_talk::{CONTENTS, MixedTalk, NAMINGS, PRIVATE, text_of};

pub async fn every_public_word_is_exported_and_no_private_one(_: &mut Browser) {
    let mut losses = Vec::new();
    for (seed, naming, command) in [
        (0, 1, "pptx talk.csv --out out.pptx"),
        (1, 7, "pptx talk.csv --out out.pptx"),
        (2, 3, "pdf talk.csv --out out.pdf"),
        (3, 4, "pdf talk.csv --print screen --out out.pdf"),
    ] {
        let talk = MixedTalk::write(seed, &NAMINGS[naming], CONTENTS);
        let folder = talk.folder.path();
        let output = run_synod(folder, &Vec::from_iter(command.split(' ')));
        assert!(output.status.success(), "{:?}", stdout_and_stderr(&output));

        let text = if command.starts_with("pdf") {
            read_pdf(&folder.join("out.pdf"))
        } else {
            read_slides(&folder.join("out.pptx"))
        };
        assert!(!text.contains(PRIVATE), "{command}");
        losses.extend(
            talk.rows
                .iter()
                .filter_map(|row| row.find_missing(&text, command)),
        );
    }
    assert!(losses.is_empty(), "{}", losses.join("\n\n"));
}

pub(super) fn read_pdf(file: &Path) -> String {
    let output = Command::new("pdftotext")
        .arg("-raw")
        .arg(file)
        .arg("-")
        .output();
    let (text, _) = stdout_and_stderr(&output.expect("pdftotext starts"));
    text
}

/// Returns the text on the slides, and checks that no part of the file has a private word.
fn read_slides(file: &Path) -> String {
    let mut archive = zip::ZipArchive::new(File::open(file).expect("it exists")).expect("it opens");
    let mut text = String::new();
    for index in 0..archive.len() {
        let mut part = archive.by_index(index).expect("it is whole");
        let mut bytes = Vec::new();
        part.read_to_end(&mut bytes).expect("it is whole");
        let markup = String::from_utf8_lossy(&bytes);
        assert!(!markup.contains(PRIVATE), "{markup}");
        if part.name_raw().starts_with(b"ppt/slides/slide") {
            text += &text_of(&markup);
        }
    }
    text
}
