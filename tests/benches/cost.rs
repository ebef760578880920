//! Measures what photos, rebuilds, exports and GIF files cost, each in relation to what they start
//! from. `SYNOD_BINARY=PATH` measures another program, except in the rows of the library.
//!
//! `cargo bench --bench cost` prints a table. It needs GNU `time` and Chromium. Times are the
//! medians of several runs: processor time for a command, and the time on the clock from a save
//! until `synod watch` has written the deck, compared with a whole build on the clock.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};
use support::binary::synod_binary;
use support::deck::build_or_panic;
use support::files::{copy_folder, read_files_recursively};
use support::photos::{create_photo_deck, encode_photo, with_number};
use support::watch_process::WatchProcess;
use synod::site::Inputs;
use tempfile::TempDir;

const N_RUNS: usize = 5;

/// What a command has needed.
#[derive(Clone, Copy)]
struct Usage {
    clock_seconds: f64,
    processor_seconds: f64,
    peak_megabytes: f64,
}

fn main() {
    println!("{:<52}{:>9}{:>9}{:>7}", "", "this", "that", "ratio");
    measure_photos("camera photos", 3, &encode_photo([4_032, 3_024], false, 95));
    measure_photos(
        "small photos",
        100,
        &encode_photo([1_600, 1_200], false, 80),
    );

    let paxos = TempDir::new().expect("a folder can be made");
    let content = Path::new(env!("SYNOD_ROOT")).join("content");
    copy_folder(&content, &paxos.path().join("content"));
    println!("the Paxos deck");
    let build = measure_command(paxos.path(), &["build"]);
    let rebuild = measure_rebuild(paxos, "scenes.toml", "{ say = \"The server has");
    print_row(
        "a new sentence, over a build (s)",
        rebuild,
        build.clock_seconds,
    );

    let lesson = TempDir::new().expect("a folder can be made");
    let content = Path::new(env!("SYNOD_ROOT")).join("tests/kept/exercises/content");
    copy_folder(&content, &lesson.path().join("content"));
    measure_interfaces("a small lesson", lesson, "Who can win");
    measure_interfaces(
        "300 slides of mixed text",
        create_mixed_deck(300),
        "Topic 1",
    );

    println!("pictures");
    for n_sentences in [4, 40] {
        let deck = create_story_deck(n_sentences);
        let [gif, png] = ["a.gif", "a.png"]
            .map(|file| measure_command(deck.path(), &["picture", "ping", file]).processor_seconds);
        print_row(
            &format!("a GIF of {n_sentences} sentences, over a PNG (s)"),
            gif,
            png,
        );
    }
}

fn measure_photos(kind: &str, n_photos: usize, photo: &[u8]) {
    println!("{n_photos} {kind}");
    let deck = create_photo_deck((0..n_photos).map(|number| with_number(photo, number)));
    let megabytes = (n_photos * photo.len()) as f64 / 1e6;

    let zip = measure_command(deck.path(), &["zip", "a.zip"]);
    let archive = fs::metadata(deck.path().join("a.zip")).expect("it is there");
    print_row(
        "the archive, over the photos (MB)",
        archive.len() as f64 / 1e6,
        megabytes,
    );
    let build = measure_command(deck.path(), &["build"]);
    print_row(
        "peak memory, over the photos (MB)",
        build.peak_megabytes,
        megabytes,
    );
    print_row(
        "zip, over a build (s)",
        zip.clock_seconds,
        build.clock_seconds,
    );

    let mut inputs = Inputs::default();
    read_files_recursively(&deck.path().join("content"), "", &mut inputs.content.files);
    let library = median(|| time(|| build_or_panic(&inputs).all_bytes().for_each(drop)));
    print_row(
        "the library, over a build (s)",
        library,
        build.clock_seconds,
    );
    let rebuild = measure_rebuild(deck, "slides.tsv", "\tPhoto 1");
    print_row(
        "a new title, over a build (s)",
        rebuild,
        build.clock_seconds,
    );
}

/// Prints the time on the clock of each job through each interface. `title` is one of the deck's.
fn measure_interfaces(name: &str, deck: TempDir, title: &str) {
    println!("{name}, over a build (s)");
    let command = |arguments| measure_command(deck.path(), arguments).clock_seconds;
    let build = command(&["build"]);
    print_row("synod zip", command(&["zip", "a.zip"]), build);
    print_row("synod pptx", command(&["pptx", "a.pptx"]), build);
    print_row(
        "synod pdf",
        command(&["pdf", "a.pdf", "--print", "4"]),
        build,
    );

    let mut inputs = Inputs::default();
    read_files_recursively(&deck.path().join("content"), "", &mut inputs.content.files);
    inputs.checks = fs::read_to_string(deck.path().join("content/.checks")).unwrap_or_default();
    let library = median(|| time(|| build_or_panic(&inputs).all_bytes().for_each(drop)));
    print_row("the library", library, build);

    let copy = TempDir::new().expect("a folder can be made");
    copy_folder(&deck.path().join("content"), &copy.path().join("content"));
    let rebuild = measure_rebuild(copy, "slides.tsv", title);
    print_row("a new title", rebuild, build);
    let watched = WatchProcess::start(deck, &[]);
    for format in ["zip", "pptx"] {
        let export = median(|| time(|| watched.post_with_token(".export", format)));
        print_row(&format!("the editor's {format}"), export, build);
    }
}

/// Returns a deck with lists, tables, code and formulas, in which no two slides are the same.
fn create_mixed_deck(n_slides: usize) -> TempDir {
    let row = |n: usize| {
        let text = match n % 4 {
            0 => format!("- Node {n} asks<br>- **Two** of {n} answer<br>- The rest is late"),
            1 => format!(
                "| term | leader |<br>|-|-|<br>| {n} | S1 |<br>| {} | S2 |",
                n + 1
            ),
            2 => format!("```go<br>if term < {n} {{<br>  return nil<br>}}<br>```"),
            _ => format!("A quorum has $\\lfloor {n}/2 \\rfloor + 1$ members."),
        };
        format!("Topic {n}\t{text}\n")
    };
    let table = "title\tsubtitle\n".to_string() + &String::from_iter((0..n_slides).map(row));
    let deck = create_photo_deck([]);
    fs::write(deck.path().join("content/slides.tsv"), table).expect("it can be written");
    deck
}

fn create_story_deck(n_sentences: usize) -> TempDir {
    let step = |number: usize| {
        let message = ["a > b", "b > a"][number % 2];
        format!("{{ say = \"Step {number}.\", do = \"{message}: ping\" }}")
    };
    let story = Vec::from_iter((0..n_sentences).map(step)).join(", ");
    let scenes = format!("[scene.ping]\ncast = {{ a = 1, b = 1 }}\nstory = [{story}]\n");
    let deck = create_photo_deck([]);
    fs::write(deck.path().join("content/scenes.toml"), scenes).expect("it can be written");
    deck
}

/// Returns the seconds from a change after the first `place` in a file until the deck is written.
fn measure_rebuild(deck: TempDir, file: &str, place: &str) -> f64 {
    let watched = WatchProcess::start(deck, &[]);
    median(|| {
        let text = watched.read_file(file);
        assert!(text.contains(place), "{file} has no `{place}`");
        std::thread::sleep(Duration::from_millis(500));
        let n_builds = watched.count_builds();
        time(|| {
            watched.save_file(file, &text.replacen(place, &format!("{place} x"), 1));
            watched.wait_until("a rebuild", |it| it.count_builds() > n_builds);
        })
    })
}

/// Runs a command several times, each without an output folder, and returns the run in the middle.
fn measure_command(folder: &Path, arguments: &[&str]) -> Usage {
    let run = |_| {
        let _ = fs::remove_dir_all(folder.join("dist"));
        let mut command = Command::new("/usr/bin/time");
        command.args(["-f", "%e %U %S %M", synod_binary(), "--quiet"]);
        let output = command.args(arguments).current_dir(folder).output();
        let output = output.expect("GNU time is installed");
        let report = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success(), "{report}");
        let words = report.lines().last().unwrap_or_default().split(' ');
        let numbers: Vec<f64> = words.filter_map(|word| word.parse().ok()).collect();
        Usage {
            clock_seconds: numbers[0],
            processor_seconds: numbers[1] + numbers[2],
            peak_megabytes: numbers[3] / 1e3,
        }
    };
    let mut runs: Vec<Usage> = (0..N_RUNS).map(run).collect();
    runs.sort_by(|one, other| one.processor_seconds.total_cmp(&other.processor_seconds));
    runs[N_RUNS / 2]
}

fn time<T>(task: impl FnOnce() -> T) -> f64 {
    let started = Instant::now();
    task();
    started.elapsed().as_secs_f64()
}

fn median(measure: impl FnMut() -> f64) -> f64 {
    let mut values: Vec<f64> = std::iter::repeat_with(measure).take(N_RUNS).collect();
    values.sort_by(f64::total_cmp);
    values[N_RUNS / 2]
}

fn print_row(name: &str, this: f64, that: f64) {
    println!("  {name:<50}{this:>9.2}{that:>9.2}{:>7.2}", this / that);
}
