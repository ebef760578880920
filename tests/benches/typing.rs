//! Measures how long it takes until a key in the editor is painted, and until the slide shows it,
//! compared with the time that the same browser takes to load the slide's page.
//!
//! `cargo bench --features tools --bench typing` prints them for a deck of 100 slides, in Chromium.
//! The page itself takes the times.

use std::time::Duration;
use support::browser::editor::{Editor, TEXT};
use support::browser::engine::{self, Browser, CHROMIUM, Scripts};
use support::watch_process::WatchProcess;

const N_SLIDES: usize = 100;
/// One of so many slides plays.
const PLAYING_EVERY: usize = 5;
const N_KEYS: usize = 40;
/// The time between two keys, unless a change takes longer to appear. The thumbnail follows in it.
const PAUSE: Duration = Duration::from_millis(900);
const CAPTION: &str = "A *client* asks for the lock, and waits. ";
const SCENE: &str = r#"protocol = "lock"
cast = { client = 2, server = 1 }
drive = "auto"
story = [
  { say = "Client 1 gets the lock.", do = "client 1", until = "client 1 gets lock" },
  { say = "Client 2 has to wait.", do = "client 2", until = "server 1 gets ask" },
]
"#;

/// Times each key in milliseconds. A message that is sent from an animation frame arrives when that
/// frame has been painted.
const TIME_KEYS: &str = "(() => {
    const afterPaint = () => new Promise((done) => requestAnimationFrame(() => {
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = () => done(performance.now());
        port2.postMessage(0);
    }));
    const frames = document.querySelector('.frames');
    addEventListener('keydown', ({ timeStamp }) => {
        const times = window.times = {};
        const old = frames.querySelector('iframe').contentDocument.querySelector('.caption');
        const length = old.textContent.length;
        addEventListener('input', async () => times.painted = await afterPaint() - timeStamp,
            { once: true, capture: true });
        const observer = new MutationObserver(async () => {
            const page = frames.querySelector('iframe:not(.loading)').contentWindow;
            if (page.document.querySelector('.caption').textContent.length <= length) return;
            observer.disconnect();
            times.shown = await afterPaint() - timeStamp;
            times.load = page.performance.getEntriesByType('navigation')[0].loadEventEnd;
        });
        observer.observe(frames, { childList: true });
    }, true);
    return true;
})()";

fn main() {
    let watched = watch_large_deck();
    println!(
        "{:<36} {:>8} {:>8} {:>8}",
        "milliseconds", "median", "95 %", "longest"
    );
    engine::run_scenario(&CHROMIUM, Scripts::On, &async |browser: &mut Browser| {
        browser.open(&watched.page_url(".editor")).await;
        let editor = Editor::attach(browser).await;
        editor.wait_for_text(".checks", "All checks pass").await;
        editor.eval(TIME_KEYS).await;
        measure_keys(editor, "a text slide", N_SLIDES / 2 + 1).await;
        measure_keys(editor, "a slide that plays", N_SLIDES / 2).await;
        // Otherwise the page would report that its server is gone.
        browser.open("about:blank").await;
    });
}

fn watch_large_deck() -> WatchProcess {
    let (mut table, mut scenes) = ("scene\ttitle\tsubtitle\n".to_string(), String::new());
    for number in 1..=N_SLIDES {
        if number % PLAYING_EVERY == 0 {
            table += &format!("lock-{number}");
            scenes += &format!("[scene.lock-{number}]\n{SCENE}\n");
        }
        table += &format!("\tSlide {number}\t{CAPTION}x\n");
    }
    let protocol = include_str!("../../crates/edit/editor/src/starter/lock.protocol");
    WatchProcess::from_files(&[
        ("deck.toml", "title = \"A deck\"\n"),
        ("slides.tsv", &table),
        ("scenes.toml", &scenes),
        ("protocols/lock.protocol", protocol),
    ])
}

/// Types into the text of the slide at this position, and prints three rows of the table.
async fn measure_keys(editor: Editor<'_>, name: &str, slide: usize) {
    editor.select_slide(slide).await;
    editor.focus_end(TEXT).await;
    let mut samples = Vec::new();
    for _ in 0..N_KEYS {
        editor.type_text("x").await;
        // Polling the page would take processor time away from what is being measured.
        tokio::time::sleep(PAUSE).await;
        editor.wait_for("'load' in times").await;
        samples.push(editor.eval("times").await);
    }

    println!("{name}");
    for (key, label) in [
        ("painted", "until the key is painted"),
        ("shown", "until the slide shows it"),
        ("load", "of that, the load of its page"),
    ] {
        let times = samples.iter().map(|it| it[key].as_f64().expect("a time"));
        let mut times: Vec<f64> = times.collect();
        times.sort_by(f64::total_cmp);
        println!(
            "  {label:<34} {:>8.0} {:>8.0} {:>8.0}",
            times[N_KEYS / 2],
            times[N_KEYS * 95 / 100],
            times[N_KEYS - 1]
        );
    }
}
