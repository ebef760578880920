//! Runs many builds into one folder at once and kills some of them. The next build must produce a
//! complete deck, and the user's own files must survive.

use simulation::rng::SeededRng;
use std::fs;
use std::path::Path;
use std::process::Stdio;
use std::thread::sleep;
use std::time::Duration;
use support::command::{stdout_and_stderr, synod_command};
use support::deck::HEADER;
use tempfile::TempDir;

const THREADS: u32 = 4;
const SLIDES: u32 = 60;
/// The folder names of the two decks that the threads build, also used as their text.
const DECKS: [&str; 2] = ["first", "second"];
/// The user's own files in the output folder.
const USER_FILES: [&str; 3] = ["notes.txt", ".hidden", "images/photo.png"];

#[test]
fn a_few_builds_at_once_some_of_them_killed() {
    run_concurrent_builds(6);
}

#[test]
#[ignore = "slow: tests/run full"]
fn a_thousand_builds_at_once_half_of_them_killed() {
    run_concurrent_builds(250);
}

fn run_concurrent_builds(builds_per_thread: u32) {
    let folder = create_two_decks();
    std::thread::scope(|scope| {
        for thread_index in 0..THREADS {
            let folder = folder.path();
            scope.spawn(move || {
                let mut rng = SeededRng::new([thread_index, 0, 0, 99]);
                for _ in 0..builds_per_thread {
                    build_and_maybe_kill(folder, &mut rng);
                    assert_user_files_intact(folder);
                }
            });
        }
    });
    let dist = folder.path().join("dist");
    for deck_name in DECKS {
        let output = build_command(folder.path(), deck_name)
            .output()
            .expect("synod starts");
        assert_eq!(
            (output.status.code(), stdout_and_stderr(&output).1.as_str()),
            (Some(0), "")
        );
        let clean = folder.path().join(deck_name).join("expected");
        let mut expected = sorted_file_names(&clean);
        expected.extend([".hidden", "images", "notes.txt"].map(str::to_string));
        expected.sort();
        assert_eq!(
            sorted_file_names(&dist),
            expected,
            "something is missing, or was left behind"
        );
        for name in sorted_file_names(&clean) {
            assert!(
                fs::read(dist.join(&name)).ok() == fs::read(clean.join(&name)).ok(),
                "{name}"
            );
        }
        assert_user_files_intact(folder.path());
    }
}

/// Builds one of the two decks. Half of the builds are killed, most of them while they are writing
/// files.
fn build_and_maybe_kill(folder: &Path, rng: &mut SeededRng) {
    let deck_name = DECKS[rng.next_below(2) as usize];
    let mut child = build_command(folder, deck_name)
        .stderr(Stdio::piped())
        .spawn()
        .expect("synod starts");
    let is_killed = rng.next_below(2) == 0;
    if is_killed {
        // A draft file shows that the build has started to write. The random delay after that
        // spreads the kills over the writing phase.
        let is_draft = |name: &String| name.ends_with(".draft");
        while !sorted_file_names(&folder.join("dist")).iter().any(is_draft)
            && child.try_wait().expect("it is ours").is_none()
        {
            sleep(Duration::from_micros(100));
        }
        sleep(Duration::from_micros(u64::from(rng.next_below(4_000))));
        child.kill().expect("it is ours");
    }
    let output = child.wait_with_output().expect("it is ours");
    let code = output.status.code();
    // Windows has no signals, and gives a killed process the code 1.
    let code_if_killed = cfg!(windows).then_some(1);
    assert!(
        code == Some(0) || is_killed && code == code_if_killed,
        "{output:?}"
    );
}

/// Creates two decks with different numbers of slides, the expected output of each, and an output
/// folder that contains the user's own files.
fn create_two_decks() -> TempDir {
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
        let built = synod_command(
            folder.path(),
            &["-q", "--content", deck_name, "--out", "expected"],
        )
        .status();
        assert!(built.expect("synod starts").success());
        fs::rename(folder.path().join("expected"), content.join("expected")).expect("it moves");
    }
    fs::create_dir_all(folder.path().join("dist/images")).expect("it is new");
    for name in USER_FILES {
        fs::write(folder.path().join("dist").join(name), name).expect("it can be written");
    }
    folder
}

fn build_command(folder: &Path, content_folder: &str) -> std::process::Command {
    synod_command(folder, &["-q", "--content", content_folder])
}

fn assert_user_files_intact(folder: &Path) {
    for name in USER_FILES {
        let text = fs::read_to_string(folder.join("dist").join(name));
        assert_eq!(text.ok().as_deref(), Some(name), "a file of somebody else");
    }
}

fn sorted_file_names(folder: &Path) -> Vec<String> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let mut names: Vec<String> = entries
        .map(|entry| entry.file_name().to_string_lossy().into_owned())
        .collect();
    names.sort();
    names
}
