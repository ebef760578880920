//! Measures how long it takes until a saved change appears in an open page of a watched deck,
//! compared with the time that the same browser takes to load the page.
//!
//! `cargo bench --features tools --bench reload` prints both for a small deck, for ours and for a
//! large one, in Chromium. The page itself reports when it had loaded.

use std::fs;
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use support::browser::decks::{HEADER, repository_root};
use support::browser::engine::{self, Browser, CHROMIUM, Scripts};
use support::watch_process::WatchProcess;

const N_SAVES: usize = 40;
/// The time between two saves, unless a change takes longer to appear. The whole deck is rebuilt
/// after each, and a save that comes before that has finished would have to wait for it.
const PAUSE: Duration = Duration::from_millis(1500);
/// The caption that each save replaces.
const CAPTION: &str = "Save 0.";
/// When the page began to load, in milliseconds since 1970.
const LOAD_START_MS: &str = "performance.timeOrigin";
/// How long the page took to load, in milliseconds.
const LOAD_DURATION_MS: &str =
    "performance.getEntriesByType('navigation')[0].domContentLoadedEventEnd";

/// The files of a deck, by name.
type Files = Vec<(String, String)>;

fn main() {
    println!(
        "{:<28} {:>8} {:>8} {:>8} {:>10}",
        "milliseconds", "median", "95 %", "longest", "load alone"
    );
    engine::run_scenario(&CHROMIUM, Scripts::On, &async |browser: &mut Browser| {
        measure_reloads(browser, "a slide", &text_deck_files(1), "index.html").await;
        measure_reloads(
            browser,
            "our deck, a slide that plays",
            &paxos_deck_files(),
            "22.html",
        )
        .await;
        measure_reloads(browser, "1,000 slides", &text_deck_files(1_000), "999.html").await;
    });
}

/// Returns a text-only deck, whose last caption is the one that changes.
fn text_deck_files(n_slides: usize) -> Files {
    let mut table = HEADER.to_string();
    for nth in 0..n_slides {
        let caption = if nth + 1 == n_slides {
            CAPTION
        } else {
            "An *acceptor* answers with the last vote it cast, if it has cast one."
        };
        table.push_str(&format!("{nth}\tSlide {nth}\t{caption}\t1\t1\t1\t0\n"));
    }

    vec![
        ("slides.tsv".to_string(), table),
        ("deck.toml".to_string(), "title = \"A deck\"\n".to_string()),
    ]
}

/// Returns the deck about Paxos, in which the caption of slide 22 changes.
fn paxos_deck_files() -> Files {
    let protocols = fs::read_dir(repository_root().join("content/protocols")).expect("it is there");
    let protocols = protocols.map(|file| file.expect("it can be read").file_name());
    let mut files: Files = ["slides.tsv", "deck.toml", "scenes.toml", ".checks"]
        .map(str::to_string)
        .into_iter()
        .chain(protocols.map(|name| format!("protocols/{}", name.display())))
        .map(|name| {
            (
                fs::read_to_string(repository_root().join("content").join(&name)),
                name,
            )
        })
        .map(|(text, name)| (name, text.expect("it is there")))
        .collect();

    let (_, table) = &mut files[0];
    let row = table.lines().nth(23).expect("it has so many rows");
    let mut cells: Vec<&str> = row.split('\t').collect();
    cells[2] = CAPTION;
    *table = table.replace(row, &cells.join("\t"));
    files
}

/// Changes a caption in the first of these files repeatedly, and prints a row of the table.
async fn measure_reloads(browser: &Browser, name: &str, files: &Files, page: &str) {
    let files: Vec<(&str, &str)> = files
        .iter()
        .map(|(name, text)| (&**name, &**text))
        .collect();
    let (file, table) = files[0];
    let watched = WatchProcess::from_files(&files);
    browser.open(&watched.page_url(page)).await;

    let (mut took, mut loads) = (Vec::new(), Vec::new());
    for nth in 1..=N_SAVES {
        let caption = format!("Save {nth}.");
        let table = table.replace(CAPTION, &caption);
        let saved = SystemTime::now().duration_since(UNIX_EPOCH);
        watched.save_file(file, &table);

        // Polling the page would take processor time away from the reload that is being measured.
        tokio::time::sleep(PAUSE).await;
        let is_there = format!(
            "document.querySelector('.caption')?.textContent.includes('{caption}') && \
             document.readyState === 'complete'"
        );
        browser.wait_for(&is_there).await;

        let began = browser.eval(LOAD_START_MS).await.as_f64().expect("a time");
        let load = browser
            .eval(LOAD_DURATION_MS)
            .await
            .as_f64()
            .expect("a time");
        took.push(began + load - saved.expect("it is past 1970").as_secs_f64() * 1000.0);
        loads.push(load);
    }

    // Otherwise the page would report that its server is gone.
    browser.open("about:blank").await;
    took.sort_by(f64::total_cmp);
    loads.sort_by(f64::total_cmp);
    println!(
        "{name:<28} {:>8.0} {:>8.0} {:>8.0} {:>10.0}",
        took[N_SAVES / 2],
        took[N_SAVES * 95 / 100],
        took[N_SAVES - 1],
        loads[N_SAVES / 2]
    );
}
