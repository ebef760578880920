//! Fuzzes the build with mutated decks: cells, keys, rules, tags and cached results are swapped,
//! left out, duplicated or made huge. Every build must end soon, with either a site or errors.
//!
//! `SYNOD_WRONG=10000 cargo test --release fuzz_decks` tries that many decks. A normal test run
//! tries a few, always the same ones. A deck that fails is written to a folder that the test
//! prints.

use crate::language::fuzz_protocols;
use diagnostic::{Diagnostics, has_errors, report};
use generator::page::course::series::Series;
use generator::page::templates::built_in;
use simulation::rng::SeededRng;
use std::fmt::Write;
use std::fs;
use std::sync::mpsc;
use std::time::Duration;
use support::deck::{HEADER, make_inputs};
use support::suite::quick_or_full;
use synod::site::{self, BuildOptions, Inputs};
use verify::SearchMode;

/// The timeout for a build. It is generous, so that only a hang exceeds it.
const TIMEOUT: Duration = Duration::from_secs(240);
/// The usual stack size of a main thread. Spawned threads get less by default.
const STACK_BYTES: usize = 8 << 20;

const SETTINGS: &str = "title = \"A deck\"\nlanguage = \"en\"\nauthor = \"A. Nonymous\"\n\
    description = \"Words.\"\ntheme = \"calm\"\n";
const ROWS: [&str; 5] = [
    "0\t\t\t0\t0\t1\t0",
    "1\tOne\tA <span class='client'>client</span> asks *one* server.\t1\t1\t1\t0",
    "2\tTwo\tSee [one](1.html) and `code`.\t0.5\t1\t1\t1",
    "3\tThree\t- a\t1\t1\t1\t1",
    "4\tFour\t\"It's\" -- it.\t1\t1\t1\t0",
];
const SCENES: &str = "[scene.still]\nslides = [1]\ncast = { client = 1, server = 2 }\n\
    dead = [\"server 2\"]\nlit = [\"client\"]\nregisters = { server = [\"log empty\"] }\n\
    says = { client = \"hello\" }\nchannels = [\"client server\"]\n\
    cluster = { title = \"both\", roles = [\"server\"] }\ndescription = \"Two.\"\n\
    [scene.single]\nslides = [2]\nprotocol = \"single\"\ncast = { client = 2, server = 1 }\n\
    drive = \"auto\"\nseeds = [1, 2]\nstart = []\ndemo = [\"client 1\", \"client 2 @ 400ms\"]\n\
    faults = [\"kill\", \"restart\", \"drop\"]\nwithout = []\n\
    [scene.duel]\nslides = [3]\nprotocol = \"paxos\"\n\
    cast = { client = 1, proposer = 1, acceptor = 2, learner = 1 }\ndrive = \"step\"\n\
    seeds = [7]\nstart = [\"client 1\"]\ndemo = [\"proposer 1\", \"kill proposer 1 @ 2s\"]\n\
    faults = [\"kill\"]\nwithout = [\"adopt\"]\n";
/// Values that replace cells and TOML values.
const VALUES: [&str; 40] = [
    "",
    " ",
    "0",
    "1",
    "-1",
    "2",
    "7",
    "24",
    "1e400",
    "NaN",
    "99999999999999999999",
    "0x10",
    "true",
    "[]",
    "{}",
    "[[",
    "\"\"",
    "\"x\"",
    "'x'",
    "\"\\u0000\"",
    "\"\\ud800\"",
    "\"client 1\"",
    "[\"client\"]",
    "[0, 1, 2]",
    "{ client = 1 }",
    "{ x = { y = { z = 1 } } }",
    "1979-05-27",
    "\"\"\"\nx",
    "<b>",
    "</",
    "<!--",
    "&#0;",
    "\u{0}",
    "\r",
    "\u{2028}",
    "\u{202e}",
    "é",
    "🙂",
    "\t",
    "kill client 1 @ 99999999s",
];
/// Texts that are repeated until they fill a cell, a line or a file.
const FILLERS: [&str; 32] = [
    "- ",
    "> ",
    "*a ",
    "**",
    "[",
    "[a](",
    "![",
    "`",
    "<",
    "<span class='client'>",
    "</span>",
    "&",
    "\\",
    "{",
    "}",
    "(",
    ")",
    "[a=",
    "{{",
    "{% if true %}",
    "{% for a in range(end=99999) %}",
    "{% include \"page.html\" %}",
    "{#",
    "a{",
    "a(",
    "`${",
    "a=>",
    "!",
    "a?b:",
    "word ",
    "🙂",
    "\u{301}",
];

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn no_mutated_deck_panics_hangs_or_exhausts_memory() {
    let cases: u32 = requested_case_count().unwrap_or_else(|| quick_or_full(40, 120));
    let (mut built, mut refused, mut failed) = (0, 0, Vec::new());
    for case in 0..cases {
        let mut chance = SeededRng::new([case, 0, 0, 99]);
        let (kind, deck) = random_mutated_deck(&mut chance);
        match build_with_timeout(&deck) {
            Ok(true) => built += 1,
            Ok(false) => refused += 1,
            Err(message) => {
                failed.push(format!(
                    "{case} ({kind}): {message}; {}",
                    save_failing_deck(case, &deck)
                ));
            }
        }
    }
    assert!(
        failed.is_empty(),
        "{} of {cases} fail:\n{}",
        failed.len(),
        failed.join("\n")
    );
    // Both results must be common, or the mutations are too mild or too destructive to test much.
    assert!(
        built > cases / 20 && refused > cases / 5,
        "{built} are built, {refused} are not"
    );
    // Unless this test was started on its own, other tests run in the same process and affect its
    // memory.
    if is_case_count_requested()
        && let Some(kilobytes) = peak_memory_kb()
    {
        assert!(kilobytes < 1_000_000, "{kilobytes} kB of memory at most");
    }
}

/// Returns the number of decks that `SYNOD_WRONG` asks for.
fn requested_case_count() -> Option<u32> {
    std::env::var("SYNOD_WRONG")
        .ok()
        .and_then(|cases| cases.parse().ok())
}

fn is_case_count_requested() -> bool {
    requested_case_count().is_some()
}

/// Returns the peak memory of this process, if the system reports it.
fn peak_memory_kb() -> Option<u64> {
    let status = fs::read_to_string("/proc/self/status").ok()?;
    let line = status
        .lines()
        .find_map(|line| line.strip_prefix("VmHWM:"))?;
    line.trim().trim_end_matches(" kB").parse().ok()
}

/// Builds a deck on its own thread, and returns whether that produced a site. Returns `Err` if the
/// build panics, hangs, floods the terminal or contradicts its diagnostics.
fn build_with_timeout(deck: &Inputs) -> Result<bool, String> {
    let (sender, receiver) = mpsc::channel();
    let deck = deck.clone();
    let build = move || {
        let mut diagnostics = Diagnostics::new();
        let site = site::build(
            &deck,
            &mut |_| std::ops::ControlFlow::Continue(()),
            &mut diagnostics,
        );
        let text = report::render(&diagnostics);
        let result = match (site.is_some(), has_errors(&diagnostics)) {
            (true, true) => Err("built in spite of mistakes".to_string()),
            (false, false) => Err("not built, and nobody says why".to_string()),
            _ if text.len() > 4_000_000 => Err(format!("{} bytes of messages", text.len())),
            (built, _) => Ok(built),
        };
        let _ = sender.send(result);
    };
    let thread = std::thread::Builder::new()
        .stack_size(STACK_BYTES)
        .spawn(build);
    thread.expect("a thread can be made");
    match receiver.recv_timeout(TIMEOUT) {
        Ok(result) => result,
        Err(mpsc::RecvTimeoutError::Timeout) => Err("hangs".to_string()),
        Err(mpsc::RecvTimeoutError::Disconnected) => Err("panics".to_string()),
    }
}

/// Writes a deck to a folder for inspection, and returns the folder's path.
fn save_failing_deck(case: u32, deck: &Inputs) -> String {
    let folder = std::env::temp_dir().join(format!("synod-wrong-{case}"));
    for (sub, files) in [
        ("content", &deck.content.files),
        ("templates", &deck.templates.files),
    ] {
        for (path, bytes) in files {
            let path = folder
                .join(sub)
                .join(path.replace(|c: char| c.is_control(), "_"));
            let _ = fs::create_dir_all(path.parent().expect("it is in a folder"));
            let _ = fs::write(path, bytes);
        }
    }
    let _ = fs::write(folder.join("content/.checks"), &deck.checks);
    folder.display().to_string()
}

/// Mutates one kind of input of the base deck. Returns that kind and the deck.
fn random_mutated_deck(rng: &mut SeededRng) -> (&'static str, Inputs) {
    let mut deck = base_deck();
    deck.extras = BuildOptions {
        single: rng.next_below(8) == 0,
        notes: true,
        advice: true,
    };
    deck.series = (rng.next_below(2) == 0).then(Series::default);
    let kinds = [
        "slides.tsv",
        "deck.toml",
        "scenes.toml",
        "protocol",
        "templates",
        "checks",
    ];
    let kind = pick_random(&kinds, rng);
    match kind {
        "slides.tsv" => mutate_file(&mut deck, kind, rng, mutate_table),
        "deck.toml" | "scenes.toml" => mutate_file(&mut deck, kind, rng, mutate_toml),
        "protocol" => {
            let name = pick_random(
                &["protocols/single.protocol", "protocols/paxos.protocol"],
                rng,
            );
            // In `BASE_PROTOCOLS`, `single` has index 0 and `paxos` index 3.
            let base = usize::from(name.contains("paxos")) * 3;
            let text = if rng.next_below(8) == 0 {
                mutate_lines(fuzz_protocols::BASE_PROTOCOLS[base], rng)
            } else {
                fuzz_protocols::mutate_protocol(fuzz_protocols::BASE_PROTOCOLS[base], rng)
            };
            deck.content
                .files
                .insert(name.to_string(), strip_searches(&text).into_bytes());
            // With so few actors, a search is fast whatever the rules are.
            if rng.next_below(4) == 0 {
                deck.searches = SearchMode::Run;
                let scenes = SCENES.split("[scene.duel]").next().unwrap_or_default();
                let scenes = scenes.replace("client = 2, server = 1", "client = 1, server = 1");
                deck.content
                    .files
                    .insert("scenes.toml".to_string(), scenes.into_bytes());
            }
        }
        "templates" => {
            for _ in 0..=rng.next_below(2) {
                let files = built_in::template_files();
                let path = pick_random(&files.keys().collect::<Vec<_>>(), rng);
                let text = mutate_lines(&files[path].text, rng);
                deck.templates.files.insert(path.clone(), text.into_bytes());
            }
        }
        _ => deck.checks = mutate_lines(include_str!("../kept/bank/content/.checks"), rng),
    }
    (kind, deck)
}

fn base_deck() -> Inputs {
    let mut table = HEADER.replace('\n', "\tnotes:string\n");
    for row in ROWS {
        table += &format!("{row}\tremember\n");
    }
    let mut deck = make_inputs(table.as_bytes(), SCENES);
    deck.searches = SearchMode::CachedOnly;
    deck.content
        .files
        .insert("deck.toml".to_string(), SETTINGS.into());
    for (name, text) in [
        ("single", fuzz_protocols::BASE_PROTOCOLS[0]),
        ("paxos", fuzz_protocols::BASE_PROTOCOLS[3]),
    ] {
        let text = strip_searches(text).into_bytes();
        deck.content
            .files
            .insert(format!("protocols/{name}.protocol"), text);
    }
    deck
}

fn strip_searches(text: &str) -> String {
    let lines = text
        .lines()
        .filter(|line| !line.trim_start().starts_with("search"));
    lines.collect::<Vec<_>>().join("\n") + "\n"
}

/// Applies `mutate` to a file, and one time in ten also inserts a few random bytes.
fn mutate_file(
    deck: &mut Inputs,
    name: &str,
    rng: &mut SeededRng,
    mutate: impl Fn(&str, &mut SeededRng) -> String,
) {
    let file = deck.content.files.get_mut(name).expect("the deck has it");
    let text = mutate(&String::from_utf8_lossy(file), rng);
    *file = text.into_bytes();
    if rng.next_below(10) == 0 {
        for _ in 0..=rng.next_below(4) {
            let offset = rng.next_below(file.len().max(1) as u32) as usize;
            file.insert(offset.min(file.len()), rng.next_below(256) as u8);
        }
    }
}

/// Swaps, removes, duplicates or replaces some cells, rows or columns.
fn mutate_table(text: &str, rng: &mut SeededRng) -> String {
    let mut rows: Vec<Vec<String>> = text
        .lines()
        .map(|row| row.split('\t').map(str::to_string).collect())
        .collect();
    for _ in 0..=rng.next_below(4) {
        let row = random_index(rng, rows.len());
        let cell = random_index(rng, rows[row].len());
        let other = random_index(rng, rows.len());
        match rng.next_below(12) {
            0 => drop(rows[row].remove(cell)),
            1 => rows[row].insert(cell, pick_random(&VALUES, rng).to_string()),
            2 => rows.swap(row, other),
            3 => rows.insert(row, rows[other].clone()),
            4 => rows[row][cell] = random_filler(rng, 70_000),
            5 => rows[row].swap(cell, 0),
            6 => rows.iter_mut().for_each(|row| {
                if cell < row.len() && row.len() > 1 {
                    row.remove(cell);
                }
            }),
            7 => rows[row][cell].push_str(pick_random(&FILLERS, rng)),
            8 if rng.next_below(20) == 0 => {
                let many = rows[row].clone();
                rows.extend((0..3_000).map(|index| {
                    let mut row = many.clone();
                    row[0] = (index + 100).to_string();
                    row
                }));
            }
            _ => rows[row][cell] = pick_random(&VALUES, rng).to_string(),
        }
        rows.retain(|row| !row.is_empty());
        if rows.is_empty() {
            return String::new();
        }
    }
    let end = pick_random(&["\n", "\n", "\n", "\n", "\r\n", "\r", "\n\n", ""], rng);
    let bom = if rng.next_below(8) == 0 {
        "\u{feff}"
    } else {
        ""
    };
    rows.iter().fold(bom.to_string(), |mut text, row| {
        let _ = write!(text, "{}{end}", row.join("\t"));
        text
    })
}

/// Replaces some keys or values.
fn mutate_toml(text: &str, rng: &mut SeededRng) -> String {
    let mut all: Vec<String> = text.lines().map(str::to_string).collect();
    for _ in 0..=rng.next_below(3) {
        let index = random_index(rng, all.len());
        let other = all[random_index(rng, all.len())].clone();
        let (key, value) = all[index]
            .split_once('=')
            .map_or(("x", "1"), |(key, value)| (key, value));
        let (key, value) = (key.to_string(), value.to_string());
        let others = other
            .split_once('=')
            .map_or("", |(_, value)| value)
            .to_string();
        all[index] = match rng.next_below(8) {
            0 => return mutate_lines(text, rng),
            1 => format!("{key}={others}"),
            2 => format!("{}={value}", pick_random(&VALUES, rng)),
            3 => format!(
                "{key} = {}",
                pick_random(&["[", "{ a = ", "\"", "[{"], rng).repeat(5_000)
            ),
            4 => format!(
                "{key} = \"{}\"",
                random_filler(rng, 20_000).replace(['"', '\\'], "")
            ),
            5 => mutate_digit(&all[index], rng),
            _ => format!("{key} = {}", pick_random(&VALUES, rng)),
        };
    }
    all.join("\n") + "\n"
}

/// Replaces one digit in the line with another number.
fn mutate_digit(line: &str, rng: &mut SeededRng) -> String {
    let digits: Vec<usize> = line
        .match_indices(|c: char| c.is_ascii_digit())
        .map(|(offset, _)| offset)
        .collect();
    if digits.is_empty() {
        return line.to_string();
    }
    let offset = pick_random(&digits, rng);
    let number = pick_random(&["0", "3", "9", "10", "99", "-1", "4294967296", "1.5"], rng);
    format!("{}{number}{}", &line[..offset], &line[offset + 1..])
}

/// Swaps, removes, duplicates or corrupts some lines.
fn mutate_lines(text: &str, rng: &mut SeededRng) -> String {
    let mut all: Vec<String> = text.lines().map(str::to_string).collect();
    for _ in 0..=rng.next_below(4) {
        if all.is_empty() {
            break;
        }
        let index = random_index(rng, all.len());
        let other = random_index(rng, all.len());
        match rng.next_below(9) {
            0 => drop(all.remove(index)),
            1 => all.swap(index, other),
            2 => all.insert(other, all[index].clone()),
            3 => all[index] = random_filler(rng, 60_000),
            4 => all.truncate(index + 1),
            5 => all[index] = mutate_digit(&all[index], rng),
            _ => {
                let letters: Vec<usize> =
                    all[index].char_indices().map(|(index, _)| index).collect();
                let offset = letters
                    .get(random_index(rng, letters.len().max(1)))
                    .copied()
                    .unwrap_or(0);
                let piece = pick_random(&FILLERS, rng).repeat(1 + random_index(rng, 3));
                match rng.next_below(3) {
                    0 => all[index].truncate(offset),
                    1 => all[index].insert_str(offset, pick_random(&VALUES, rng)),
                    _ => all[index].insert_str(offset, &piece),
                }
            }
        }
    }
    all.join("\n") + "\n"
}

/// Returns a random filler, repeated to a random length of at most `bytes_max`.
fn random_filler(rng: &mut SeededRng, bytes_max: u32) -> String {
    let piece = pick_random(&FILLERS, rng);
    piece.repeat(1 + random_index(rng, bytes_max as usize / piece.len()))
}

fn pick_random<T: Copy>(choices: &[T], rng: &mut SeededRng) -> T {
    choices[random_index(rng, choices.len())]
}

fn random_index(rng: &mut SeededRng, len: usize) -> usize {
    rng.next_below(len as u32) as usize
}
