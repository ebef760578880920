//! Guards against performance regressions by counting allocations, bytes and states. Unlike times,
//! these numbers hardly depend on how busy the machine is.
//!
//! Only the test's own thread is counted, so other tests do not interfere. `instructions.rs` covers
//! the other threads too.

use diagnostic::Diagnostics;
use std::fs;
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};
use support::deck::{HEADER, build_or_panic, make_inputs};
use synod::site::{self, Inputs, Site};

/// The numbers of slides in the two text-only decks.
///
/// Two threads render a deck, and the first that needs the styles and scripts prepares them for
/// both. So our thread's share varies by about 80 kB per build. Spread over 1,000 slides, that is
/// only 1 % of the memory per slide.
const SLIDES_FEW: u64 = 100;
const SLIDES_MANY: u64 = 1_100;

/// The name and the value of each measurement.
type Counts = Vec<(&'static str, u64)>;

#[test]
fn builds_do_no_more_than_before() {
    check_or_update_baseline(
        "work.txt",
        &[measure_text_slides(), measure_lesson()].concat(),
    );
}

#[test]
fn counts_without_a_baseline_fail() {
    let check = || assert_within_baseline("missing.txt", &[("steps", 1)]);
    assert!(std::panic::catch_unwind(check).is_err());
}

/// Asserts that no count exceeds its baseline in `tests/golden` by more than a tenth.
///
/// If one has to grow further, run the test with `UPDATE_EXPECT=1`, and say in the commit why it is
/// worth that.
pub fn check_or_update_baseline(file: &str, counts: &[(&str, u64)]) {
    if std::env::var_os("UPDATE_EXPECT").is_some() {
        let lines = counts
            .iter()
            .map(|(name, count)| format!("{count:>9} {name}\n"));
        fs::write(baseline_path(file), lines.collect::<String>()).expect("it can be written");
    }
    assert_within_baseline(file, counts);
}

fn baseline_path(file: &str) -> PathBuf {
    repository_root().join("tests/golden").join(file)
}

fn assert_within_baseline(file: &str, current: &[(&str, u64)]) {
    let text = fs::read_to_string(baseline_path(file)).unwrap_or_else(|error| {
        panic!("there is nothing to compare with: {file}: {error}; UPDATE_EXPECT=1 writes it")
    });
    let before = text
        .lines()
        .filter_map(|line| line.trim_start().split_once(' '));
    let before: Vec<(&str, u64)> = before
        .map(|(count, name)| (name, count.parse().expect("it is a number")))
        .collect();

    assert_eq!(before.len(), current.len(), "{current:#?}");
    for (&(name, current), (expected, before)) in current.iter().zip(before) {
        assert_eq!(name, expected);
        assert!(
            current <= before + before / 10,
            "{name}: {current}, but {file} expects at most a tenth more than {before}"
        );
    }
}

/// Measures the cost of each additional text slide. Subtracting two decks cancels what is done once
/// per build, and a warm-up deck absorbs what is done once per process.
fn measure_text_slides() -> Counts {
    let [_, few, many] = [1, SLIDES_FEW, SLIDES_MANY].map(measure_text_deck);
    let per_slide =
        |count: fn(&BuildCost) -> u64| (count(&many) - count(&few)) / (SLIDES_MANY - SLIDES_FEW);
    vec![
        (
            "allocations per text slide",
            per_slide(|work| work.allocations),
        ),
        (
            "bytes allocated per text slide",
            per_slide(|work| work.bytes_allocated),
        ),
        (
            "bytes in memory per text slide",
            per_slide(|work| work.bytes_peak),
        ),
        (
            "bytes written per text slide",
            per_slide(|work| work.bytes_written),
        ),
    ]
}

/// The cost of one build.
struct BuildCost {
    allocations: u64,
    bytes_allocated: u64,
    bytes_peak: u64,
    bytes_written: u64,
}

/// Measures the build of a deck with this many text slides.
fn measure_text_deck(n_slides: u64) -> BuildCost {
    let row = |nth| {
        format!("{nth}\tSlide {nth}\tAn *acceptor* answers with its last vote.\t1\t1\t1\t0\n")
    };
    let table = HEADER.to_string() + &(0..n_slides).map(row).collect::<String>();
    let deck = make_inputs(table.as_bytes(), "");

    let mut site = Site::default();
    let memory = allocation_counter::measure(|| site = build_or_panic(&deck));
    BuildCost {
        allocations: memory.count_total,
        bytes_allocated: memory.bytes_total,
        bytes_peak: memory.bytes_max,
        bytes_written: site.all_bytes().map(|(_, it)| it.len() as u64).sum(),
    }
}

/// Measures the cost of reading and searching a lesson.
fn measure_lesson() -> Counts {
    let mut deck = make_inputs(b"", "");
    let folder = repository_root().join("lessons/byzantine");
    for inner in ["", "protocols/"] {
        let files = fs::read_dir(folder.join(inner)).expect("it is there");
        let files = files.map(|file| file.expect("it can be read").path());
        for path in files.filter(|path| path.is_file()) {
            let name = path.file_name().expect("it has a name").to_string_lossy();
            let bytes = fs::read(&path).expect("it can be read");
            deck.content.files.insert(format!("{inner}{name}"), bytes);
        }
    }
    let checks = deck.content.files.remove(".checks");
    let checks = String::from_utf8(checks.expect("it is there")).expect("it is text");

    // Without earlier results, everything is searched.
    let searched = search_and_serialize_cache(&deck);
    let states = searched.split("\"states\":").skip(1);
    let states = states.filter_map(|rest| rest.split(',').next()?.parse::<u64>().ok());

    deck.checks = checks;
    let memory = allocation_counter::measure(|| drop(search_and_serialize_cache(&deck)));
    vec![
        ("allocations to read a lesson", memory.count_total),
        ("states searched for it", states.sum()),
    ]
}

/// Reads and searches a deck, and returns the serialised search cache.
fn search_and_serialize_cache(deck: &Inputs) -> String {
    let on_progress = &mut |_: site::Progress<'_>| ControlFlow::Continue(());
    let content = generator::site::load_content(deck, on_progress, &mut Diagnostics::new());
    content.search_cache.write()
}

fn repository_root() -> PathBuf {
    Path::new(env!("SYNOD_ROOT")).to_path_buf()
}
