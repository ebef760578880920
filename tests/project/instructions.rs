//! Counts the processor instructions of whole commands, on all their threads. Unlike times, these
//! are the same in every run, however fast or busy the machine is. Valgrind counts them.

use crate::work::check_or_update_baseline;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::Command;
use support::binary::synod_binary;
use support::command::{run_synod, stdout_and_stderr};
use support::files::read_files_recursively;
use tempfile::TempDir;

const SETTINGS: &str = "title = \"A deck\"\n";

/// The files of a deck, by their paths.
type DeckFiles = BTreeMap<String, Vec<u8>>;

#[test]
#[ignore = "needs Valgrind and the optimised program: tests/run full"]
fn builds_take_no_more_instructions_than_before() {
    // The difference between the two decks is the cost of 200 slides without the fixed costs.
    let [few, many] =
        [24, 224].map(|n_slides| count_instructions(&text_only_deck(n_slides), &["build"]));
    let mut frozen_deck = DeckFiles::new();
    let folder = Path::new(env!("SYNOD_ROOT")).join("tests/kept/first/content");
    read_files_recursively(&folder, "", &mut frozen_deck);
    // The deck's own settings would require its own templates.
    frozen_deck.insert("deck.toml".into(), SETTINGS.into());

    let thousands = [
        ("24 text slides", few),
        ("each further one", (many - few) / 200),
        (
            "to check 100 slides of all kinds",
            count_instructions(&mixed_content_deck(100), &["check"]),
        ),
        (
            "a deck whose slides play",
            count_instructions(&frozen_deck, &["build"]),
        ),
    ]
    .map(|(label, count)| (label, count / 1_000));

    // Counts depend on the instruction set, so each architecture has its own baseline.
    let file = format!("instructions-{}.txt", std::env::consts::ARCH);
    check_or_update_baseline(&file, &thousands);
}

#[test]
#[ignore = "slow: tests/run full"]
fn a_slide_takes_no_longer_in_a_larger_deck() {
    for command in [&["check"][..], &["translate", "fr"]] {
        let [small, medium, large] =
            [40, 80, 640].map(|n| count_instructions(&mixed_content_deck(n), command));
        // Compare the marginal cost per slide from 40 to 80 slides with that from 80 to 640.
        // Anything quadratic makes the second one larger.
        let (early, late) = ((medium - small) / 40, (large - medium) / 560);
        assert!(
            late <= early + early / 10,
            "{command:?} takes {early} instructions per slide in a small deck, and {late} in a \
             large one"
        );
    }
}

/// Returns a deck of text-only slides.
fn text_only_deck(n_slides: usize) -> DeckFiles {
    let row = |nth| format!("Slide {nth}\tAn *acceptor* answers with its last vote.\n");
    let rows: String = (0..n_slides).map(row).collect();
    let files = [
        ("deck.toml", SETTINGS.to_string()),
        ("slides.tsv", format!("title\tsubtitle\n{rows}")),
    ];
    files.map(|(name, text)| (name.into(), text.into())).into()
}

/// Returns a deck in two languages with links, formulas, captions long enough to need measuring,
/// and a picture. Its slides are numbered in steps of ten.
fn mixed_content_deck(n_slides: usize) -> DeckFiles {
    let mut table = "page\ttitle\tsubtitle\tscene\n".to_string();
    let mut translation = "text\ttranslation\n".to_string();
    for number in 100..100 + n_slides {
        let caption = match number % 4 {
            0 => format!("See [the last slide]({}0.html).", 99 + n_slides),
            1 => format!("$\\sum_i x_i^{{{number}}}$"),
            2 => "A long text has many words. ".repeat(30),
            _ => "- one<br>- **two**".to_string(),
        };
        table.push_str(&format!("{number}0\tSlide {number}\t{caption}\t\n"));
        translation.push_str(&format!("Slide {number}\tFolie {number}\n"));
    }
    table.push_str("\tA picture\t\tlock\n");

    let scenes = "[scene.lock]\ncast = { client = 2, server = 1 }\n";
    let mut files = text_only_deck(0);
    files.insert("slides.tsv".into(), table.into());
    files.insert("scenes.toml".into(), scenes.into());
    files.insert("translations/de.tsv".into(), translation.into());
    files
}

/// Counts the instructions that a command executes on a deck whose search results are already
/// cached.
fn count_instructions(files: &DeckFiles, arguments: &[&str]) -> u64 {
    let folder = TempDir::new().expect("a folder for a test can be made");
    for (name, bytes) in files {
        let path = folder.path().join("content").join(name);
        fs::create_dir_all(path.parent().expect("it has one")).expect("it can be made");
        fs::write(path, bytes).expect("it can be written");
    }
    assert!(run_synod(folder.path(), &["verify"]).status.success());

    let output = Command::new("valgrind")
        .args(["--tool=cachegrind", "--cache-sim=no"])
        .args(["--cachegrind-out-file=counted", synod_binary()])
        .args(arguments)
        .current_dir(folder.path())
        .output();
    let output = output.expect("valgrind is installed, as by `tests/run full`");
    assert!(output.status.success(), "{}", stdout_and_stderr(&output).1);

    let counted = fs::read_to_string(folder.path().join("counted")).expect("valgrind wrote it");
    let (_, summary) = counted.rsplit_once("summary:").expect("it ends with one");
    summary.trim().parse().expect("it is a number")
}
