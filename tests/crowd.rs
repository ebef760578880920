//! Runs many builds into one folder at once and kills some of them. The next build must produce a
//! complete deck, and the user's own files must survive.

use crate::command::{command, said};
use crate::deck::HEADER;
use std::fs;
use std::path::Path;
use std::process::Stdio;
use std::thread::sleep;
use std::time::Duration;
use synod::simulation::chance::Stream;
use tempfile::TempDir;

const LOOPS: u32 = 4;
const SLIDES: u32 = 60;
/// The folder names of the two decks that the threads build, also used as their text.
const DECKS: [&str; 2] = ["first", "second"];
/// The user's own files in the output folder.
const THEIRS: [&str; 3] = ["notes.txt", ".hidden", "images/photo.png"];

#[test]
fn a_few_builds_at_once_some_of_them_killed() {
    build_many(6);
}

#[test]
#[ignore = "slow: tests/run full"]
fn a_thousand_builds_at_once_half_of_them_killed() {
    build_many(250);
}

fn build_many(builds_per_thread: u32) {
    let folder = two_decks();
    std::thread::scope(|scope| {
        for thread_index in 0..LOOPS {
            let folder = folder.path();
            scope.spawn(move || {
                let mut rng = Stream::new([thread_index, 0, 0, 99]);
                for _ in 0..builds_per_thread {
                    build(folder, &mut rng);
                    assert_theirs(folder);
                }
            });
        }
    });
    let dist = folder.path().join("dist");
    for deck_name in DECKS {
        let output = synod(folder.path(), deck_name)
            .output()
            .expect("synod starts");
        assert_eq!(
            (output.status.code(), said(&output).1.as_str()),
            (Some(0), "")
        );
        let clean = folder.path().join(deck_name).join("expected");
        let mut expected = names(&clean);
        expected.extend([".hidden", "images", "notes.txt"].map(str::to_string));
        expected.sort();
        assert_eq!(
            names(&dist),
            expected,
            "something is missing, or was left behind"
        );
        for name in names(&clean) {
            assert!(
                fs::read(dist.join(&name)).ok() == fs::read(clean.join(&name)).ok(),
                "{name}"
            );
        }
        assert_theirs(folder.path());
    }
}

/// Builds one of the two decks. Half of the builds are killed, most of them while they are writing
/// files.
fn build(folder: &Path, rng: &mut Stream) {
    let deck_name = DECKS[rng.below(2) as usize];
    let mut child = synod(folder, deck_name)
        .stderr(Stdio::piped())
        .spawn()
        .expect("synod starts");
    let is_killed = rng.below(2) == 0;
    if is_killed {
        // A draft file shows that the build has started to write. The random delay after that
        // spreads the kills over the writing phase.
        let is_draft = |name: &String| name.ends_with(".draft");
        while !names(&folder.join("dist")).iter().any(is_draft)
            && child.try_wait().expect("it is ours").is_none()
        {
            sleep(Duration::from_micros(100));
        }
        sleep(Duration::from_micros(u64::from(rng.below(4_000))));
        child.kill().expect("it is ours");
    }
    let output = child.wait_with_output().expect("it is ours");
    let code = output.status.code();
    assert!(code == Some(0) || is_killed && code.is_none(), "{output:?}");
}

/// Creates two decks with different numbers of slides, the expected output of each, and an output
/// folder that contains the user's own files.
fn two_decks() -> TempDir {
    let folder = TempDir::new().expect("a folder for a test can be made");
    for (deck_name, slides) in DECKS.into_iter().zip([SLIDES, SLIDES + 10]) {
        let content = folder.path().join(deck_name);
        fs::create_dir(&content).expect("it is new");
        fs::write(
            content.join("deck.toml"),
            format!("title = \"The {deck_name}\"\n"),
        )
        .expect("written");
        let row = |state| format!("{state}\tSlide\tThe {deck_name} text.\t1\t1\t1\t0\n");
        let table: String = (0..slides).map(row).collect();
        fs::write(content.join("slides.tsv"), format!("{HEADER}{table}")).expect("written");
        let built = command(
            folder.path(),
            &["-q", "--content", deck_name, "--out", "expected"],
        )
        .status();
        assert!(built.expect("synod starts").success());
        fs::rename(folder.path().join("expected"), content.join("expected")).expect("it moves");
    }
    fs::create_dir_all(folder.path().join("dist/images")).expect("it is new");
    for name in THEIRS {
        fs::write(folder.path().join("dist").join(name), name).expect("it can be written");
    }
    folder
}

fn synod(folder: &Path, content_folder: &str) -> std::process::Command {
    command(folder, &["-q", "--content", content_folder])
}

fn assert_theirs(folder: &Path) {
    for name in THEIRS {
        let text = fs::read_to_string(folder.join("dist").join(name));
        assert_eq!(text.ok().as_deref(), Some(name), "a file of somebody else");
    }
}

fn names(folder: &Path) -> Vec<String> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let mut names: Vec<String> = entries
        .map(|entry| entry.file_name().to_string_lossy().into_owned())
        .collect();
    names.sort();
    names
}
