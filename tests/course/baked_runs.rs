//! Compares every baked run with the simulator, through `player/baked.mjs`, and the controls of the
//! two players, through `player/navigation.mjs`.

use std::fs;
use std::path::Path;
use std::process::Command;
use support::browser::decks::{
    bank_output_dir, lesson_output_dir, list_lessons, repository_root, set_baking,
    simulated_output_dir, simulated_paxos_dir,
};
use support::command::run_synod;
use support::files::copy_folder;
use tempfile::TempDir;

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs Node.js: tests/run")]
fn links_of_baked_runs_give_the_simulator_the_same_values_and_endings() {
    let (baked, simulated) = (lesson_output_dir("paxos", false), simulated_paxos_dir());
    let n_runs = compare_runs(&baked, &simulated, &["--waits"]);
    assert!(n_runs > 200, "{n_runs}");
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs Node.js: tests/run")]
fn keys_and_clicks_do_the_same_in_both_players() {
    let (baked, simulated) = (bank_output_dir(false), simulated_output_dir(false));
    run_script("navigation.mjs", baked, simulated, &[]);
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs Node.js: tests/run")]
fn runs_without_stories_equal_the_simulated_ones() {
    let folder = copy_deck(&repository_root().join("content"));
    let file = folder.path().join("content/deck.toml");
    let settings = fs::read_to_string(&file).expect("it is there");
    let settings = settings.replace("stories = true", "stories = false");
    fs::write(file, settings).expect("it can be written");
    assert!(bake_and_compare(folder.path()) > 200);
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs Node.js: tests/run")]
fn clicks_that_race_a_demo_equal_the_simulated_ones() {
    let folder = TempDir::new().expect("a folder can be made");
    let content = folder.path().join("content");
    let protocol = "protocols/broadcast.protocol";
    fs::create_dir_all(content.join("protocols")).expect("a folder can be made");
    fs::copy(
        repository_root().join("content").join(protocol),
        content.join(protocol),
    )
    .expect("it is there");
    let scenes = "[scene.race]
        protocol = 'broadcast'
        cast = { client = 2, replica = 3 }
        drive = 'auto'
        demo = ['client 1', 'client 2']";
    let slides = "state\ttitle\tsubtitle\tscene\n0\tCover\t\t\n1\tRace\tClick both.\trace\n";
    for (file, text) in [
        ("deck.toml", ""),
        ("scenes.toml", scenes),
        ("slides.tsv", slides),
    ] {
        fs::write(content.join(file), text).expect("it can be written");
    }

    assert!(bake_and_compare(folder.path()) > 10);
    let [baked, simulated] = ["baked", "simulated"].map(|out| folder.path().join(out));
    compare_runs(&baked, &simulated, &["--waits"]);
}

/// No lesson has the key, but their scenes are of many more kinds than those of Paxos.
#[test]
#[ignore = "slow: tests/run full"]
fn lessons_would_bake_to_the_same_runs() {
    let lessons = list_lessons().into_iter();
    let counts = lessons.map(|(_, source)| bake_and_compare(copy_deck(&source).path()));
    assert!(counts.sum::<usize>() > 300);
}

fn copy_deck(source: &Path) -> TempDir {
    let folder = TempDir::new().expect("a folder can be made");
    copy_folder(source, &folder.path().join("content"));
    folder
}

/// Builds the deck in a folder with and without the key, and returns the number of its runs.
fn bake_and_compare(folder: &Path) -> usize {
    for (bakes, out) in [(true, "baked"), (false, "simulated")] {
        set_baking(&folder.join("content"), bakes);
        let built = run_synod(folder, &["build", "-q", "--out", out]);
        assert!(built.status.success(), "{built:?}");
    }
    compare_runs(&folder.join("baked"), &folder.join("simulated"), &[])
}

fn compare_runs(baked: &Path, simulated: &Path, options: &[&str]) -> usize {
    let count = run_script("baked.mjs", baked, simulated, options);
    count.trim().parse().expect("it prints a number")
}

/// Runs a script on the two builds of a deck, and returns what it prints.
fn run_script(name: &str, baked: &Path, simulated: &Path, options: &[&str]) -> String {
    let output = Command::new("node")
        .arg(repository_root().join("tests/player").join(name))
        .args(options)
        .env("SYNOD_BAKED", baked)
        .env("SYNOD_DIST", simulated)
        .output()
        .expect("there is no node; `tests/run` installs it");
    let [printed, errors] = [&output.stdout, &output.stderr].map(|it| String::from_utf8_lossy(it));
    assert!(output.status.success(), "{printed}{errors}");
    printed.into_owned()
}
