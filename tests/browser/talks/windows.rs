//! Giving a talk: the two windows stay in sync, whatever happens to either.

use crate::player::runs::click_actor;
use fantoccini::key::Key;
use fantoccini::wd::WindowHandle;
use serde_json::{Value, json};
use std::time::{Duration, Instant};
use support::browser::decks::{
    HEADER, bank_slide_rows, build_with_protocols, file_url, isolate_single_file, zip_bank_deck,
};
use support::browser::engine::{Browser, TIMEOUT};
use support::suite::quick_or_full;
use support::watch_process::WatchProcess;
use tempfile::TempDir;
use zip::ZipArchive;

/// The state of a window's frame: the slide, the beat and the contents of the picture.
const FRAME_STATE: &str = "[...['slide', 'beat'].map((name) => document.querySelector('main').dataset[name]), \
    document.querySelector('[data-do=knows]')?.selectedIndex, ...[...document.querySelectorAll(\
    '[data-actor]')].map((actor) => [actor.dataset.actor, actor.dataset.alive, ...[...actor\
    .querySelectorAll('[data-value]')].map((value) => value.dataset.value)].join(' '))].join('|')";

/// The two windows of a talk.
struct Talk<'b> {
    browser: &'b Browser,
    audience: WindowHandle,
    presenter: WindowHandle,
    /// The state of the random number generator, which gives the same moves every time.
    rng_state: u32,
}

impl Talk<'_> {
    /// A linear congruential generator with the constants of the C standard's example `rand`. Its
    /// low bits are poor, so they are dropped.
    fn random_below(&mut self, bound: u32) -> u32 {
        self.rng_state = self
            .rng_state
            .wrapping_mul(1_103_515_245)
            .wrapping_add(12_345);
        (self.rng_state >> 16) % bound
    }

    async fn switch_to(&self, window: &WindowHandle) {
        let entered = self.browser.client.switch_to_window(window.clone()).await;
        entered.expect("the window is there");
    }

    /// Runs a script in the frame of a window and returns its result.
    async fn eval_in_frame(&self, window: &WindowHandle, script: &str) -> Value {
        self.switch_to(window).await;
        let frame = self.browser.find_element("#slide").await;
        if frame.enter_frame().await.is_err() {
            return Value::Null;
        }
        let script = format!("return {script};");
        let answer = self.browser.client.execute(&script, Vec::new()).await;
        let _ = self.browser.client.clone().enter_parent_frame().await;
        answer.unwrap_or(Value::Null)
    }

    /// Waits until both windows show the same state at rest, and returns it. `last_action` is for
    /// the message on failure.
    async fn wait_until_in_sync(&self, last_action: &str) -> String {
        let mut seen = Vec::new();
        let begun = Instant::now();
        while begun.elapsed() < TIMEOUT {
            tokio::time::sleep(Duration::from_millis(60)).await;
            let one = self.eval_in_frame(&self.audience, FRAME_STATE).await;
            let other = self.eval_in_frame(&self.presenter, FRAME_STATE).await;
            if one == other && one.is_string() {
                return one.as_str().unwrap_or_default().to_string();
            }
            seen = vec![one, other];
        }
        panic!("the windows differ after {last_action}: {seen:#?}");
    }

    /// Waits until the windows agree on a state that begins like this.
    async fn wait_until_both_show(&self, beginning: &str) {
        let begun = Instant::now();
        loop {
            let state = self.wait_until_in_sync(beginning).await;
            if state.starts_with(beginning) {
                return;
            }
            assert!(begun.elapsed() < TIMEOUT, "{state} is not {beginning}");
        }
    }

    async fn press_key(&self, window: &WindowHandle, key: &str) {
        self.switch_to(window).await;
        let press = format!(
            "document.body.dispatchEvent(new KeyboardEvent('keydown', {{ key: '{key}', bubbles: true }}))"
        );
        self.browser.eval(&press).await;
    }

    async fn reload(&self, window: &WindowHandle) {
        self.switch_to(window).await;
        let _ = self.browser.client.refresh().await;
        self.browser
            .wait_for("!!document.documentElement.dataset.window")
            .await;
    }

    /// Closes the presenter's window and opens it again.
    async fn reopen_presenter(&mut self) {
        self.switch_to(&self.presenter.clone()).await;
        self.browser
            .client
            .close_window()
            .await
            .expect("a window closes");
        self.switch_to(&self.audience.clone()).await;
        self.presenter = open_presenter(self.browser).await;
    }
}

/// Opens the presenter's window from the audience's.
pub async fn open_presenter(browser: &Browser) -> WindowHandle {
    let before = browser.client.windows().await.expect("windows are listed");
    // The button only appears under the pointer, so a script clicks it.
    browser.click("[data-do=presenter]").await;
    wait_for_new_window(browser, &before).await
}

async fn assert_sync_under_random_actions(browser: &Browser, url: &str) {
    browser.open(url).await;
    browser
        .wait_for("!!document.documentElement.dataset.window")
        .await;
    let audience = browser.client.window().await.expect("there is a window");
    let presenter = open_presenter(browser).await;
    let mut talk = Talk {
        browser,
        audience,
        presenter,
        rng_state: 7,
    };
    talk.wait_until_in_sync("the beginning").await;
    let is_chromium = browser.engine.name == "chromium";
    for nth in 0..if is_chromium {
        quick_or_full(15, 200)
    } else {
        80
    } {
        let window = if talk.random_below(2) == 0 {
            talk.audience.clone()
        } else {
            talk.presenter.clone()
        };
        let what = talk.random_below(100);
        let did = match what {
            0..45 => {
                let pick = talk.random_below(1_000);
                let click = format!(
                    "((all) => all.length && all[{pick} % all.length].dispatchEvent(new MouseEvent(\
                     'click', {{ bubbles: true }})))([...document.querySelectorAll('[data-click]')])"
                );
                talk.eval_in_frame(&window, &click).await;
                "a click"
            }
            45..72 => {
                talk.press_key(&window, "ArrowRight").await;
                "going on"
            }
            72..80 => {
                talk.press_key(&window, "ArrowLeft").await;
                "going back"
            }
            80..84 if !browser.tests_replayer => {
                talk.press_key(&window, "k").await;
                "another view"
            }
            80..88 => {
                talk.press_key(&window, "r").await;
                "a reset"
            }
            88..94 => {
                talk.reload(&window).await;
                "a reload"
            }
            94..97 => {
                let last = bank_slide_rows().len() - 1;
                talk.eval_in_frame(&window, &format!("location.hash = 'nowhere{last}'"))
                    .await;
                "a link that leads nowhere"
            }
            _ => {
                talk.reopen_presenter().await;
                "closing"
            }
        };
        if nth % 4 == 3 {
            talk.wait_until_in_sync(&format!("{did}, move {nth}")).await;
        }
    }
    talk.switch_to(&talk.presenter.clone()).await;
    assert_eq!(
        browser.eval("document.querySelector('.gone').hidden").await,
        json!(true)
    );
    browser
        .client
        .close_window()
        .await
        .expect("a window closes");
    talk.switch_to(&talk.audience.clone()).await;
}

/// The windows agree after many random moves, clicks, resets, reloads and closes in either of them.
pub async fn windows_stay_in_sync(browser: &mut Browser) {
    assert_sync_under_random_actions(
        browser,
        &file_url(browser.player_deck_dir(), "present.html#20.html"),
    )
    .await;
}

/// The view of an actor needs the simulator, so both windows go on with the same run there.
pub async fn talk_forwards_as_a_whole(browser: &mut Browser) {
    for asks_in_presenter in [false, true] {
        browser.open("about:blank").await;
        let url = file_url(browser.bank_deck_dir(), "present.html#5.html#run=0//0");
        browser.open(&url).await;
        browser
            .wait_for("!!document.documentElement.dataset.window")
            .await;
        let talk = Talk {
            browser,
            audience: browser.client.window().await.expect("there is a window"),
            presenter: open_presenter(browser).await,
            rng_state: 7,
        };
        talk.wait_until_in_sync("the beginning").await;
        talk.press_key(&talk.presenter, "ArrowRight").await;
        talk.press_key(&talk.presenter, "ArrowRight").await;
        talk.wait_until_both_show("5|2||").await;

        let asking = if asks_in_presenter {
            &talk.presenter
        } else {
            &talk.audience
        };
        talk.press_key(asking, "k").await;
        // Only the simulator has a list of views, in which the first actor's is chosen.
        talk.wait_until_both_show("5|2|1|").await;
        talk.press_key(&talk.presenter, "ArrowRight").await;
        talk.wait_until_both_show("5|3|1|").await;
        // A window that had loaded another page would have left full screen.
        for window in [&talk.audience, &talk.presenter] {
            talk.switch_to(window).await;
            let stays = "location.pathname.endsWith('/present.html')";
            assert_eq!(browser.eval(stays).await, true);
        }
        talk.reload(&talk.presenter).await;
        talk.wait_until_both_show("5|3|1|").await;
        talk.press_key(asking, "Escape").await;
        talk.wait_until_both_show("5|3|0|").await;

        talk.switch_to(&talk.presenter).await;
        browser
            .client
            .close_window()
            .await
            .expect("a window closes");
        talk.switch_to(&talk.audience).await;
    }
}

/// Waits for a window that is not in `before`, and returns it.
async fn wait_for_new_window(browser: &Browser, known_windows: &[WindowHandle]) -> WindowHandle {
    let begun = Instant::now();
    while begun.elapsed() < TIMEOUT {
        let now = browser.client.windows().await.expect("windows are listed");
        if let Some(new) = now
            .into_iter()
            .find(|window| !known_windows.contains(window))
        {
            return new;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    panic!("no window opens");
}

/// A key turns the window of a slide into the audience's window and opens the presenter's. If the
/// audience's window is closed, the presenter's window can reopen it.
pub async fn key_starts_a_talk(browser: &mut Browser) {
    browser
        .open(&file_url(browser.bank_deck_dir(), "5.html"))
        .await;
    browser.wait_for_slide(5).await;
    let audience = browser.client.window().await.expect("there is a window");
    browser.press_keys("s").await;
    let presenter = wait_for_new_window(browser, std::slice::from_ref(&audience)).await;
    let mut talk = Talk {
        browser,
        audience,
        presenter,
        rng_state: 7,
    };
    assert!(talk.wait_until_in_sync("the key").await.starts_with("5|0|"));
    talk.press_key(&talk.presenter, "ArrowRight").await;
    talk.wait_until_both_show("5|1|").await;
    talk.switch_to(&talk.audience).await;
    browser
        .client
        .close_window()
        .await
        .expect("a window closes");
    talk.switch_to(&talk.presenter).await;
    browser
        .wait_for("document.querySelector('.gone').hidden === false")
        .await;
    // It covers neither the next slide nor the buttons.
    let is_below = "document.querySelector('.gone').getBoundingClientRect().top >= \
                    document.querySelector('.desk nav').getBoundingClientRect().bottom";
    assert_eq!(browser.eval(is_below).await, true);
    browser.click("[data-do=open]").await;
    talk.audience = wait_for_new_window(browser, std::slice::from_ref(&talk.presenter)).await;
    assert!(
        talk.wait_until_in_sync("opening again")
            .await
            .starts_with("5|1|")
    );
    talk.press_key(&talk.presenter, "ArrowLeft").await;
    while !talk
        .wait_until_in_sync("going back")
        .await
        .starts_with("5|0|")
    {}
    talk.switch_to(&talk.presenter).await;
    browser
        .client
        .close_window()
        .await
        .expect("a window closes");
    talk.switch_to(&talk.audience).await;
}

/// A hostile page that opens the window of a talk, makes up a token and sends commands.
const STRANGER: &str = "<!doctype html><html lang=en><title>Stranger</title><button>Open</button><script>\
    window.heard = []; addEventListener('message', ({ data }) => heard.push(data)); let nth = 0; \
    document.querySelector('button').onclick = () => { \
    const other = open('DECK/present.html#KIND', 'other'); setInterval(() => { nth += 1; \
    const what = nth % 2 ? { name: 'javascript:document.title=\"taken\"' } : { name: '7.html' }; \
    other.postMessage({ talk: '123', asks: [{ id: `a ${nth}`, what }] }, '*'); \
    other.postMessage({ talk: '123', shown: { ...what, version: nth, run: '', curtain: 'black' } }, '*'); \
    }, 50); };</script>";

/// Messages from a hostile page are ignored, whether it opened the window or not.
pub async fn talk_ignores_messages_from_other_pages(browser: &mut Browser) {
    let folder = TempDir::new().expect("a folder can be made");
    for (kind, expected) in [("index.html/123", "index.html"), ("presenter", "0 / 23")] {
        let page = STRANGER
            .replace(
                "DECK",
                &format!("file://{}", browser.bank_deck_dir().display()),
            )
            .replace("KIND", kind);
        let file = folder.path().join("stranger.html");
        std::fs::write(&file, page).expect("it can be written");
        browser.open(&format!("file://{}", file.display())).await;
        let stranger = browser.client.window().await.expect("there is a window");
        browser.click("button").await;
        let opened = wait_for_new_window(browser, std::slice::from_ref(&stranger)).await;
        browser
            .client
            .switch_to_window(opened)
            .await
            .expect("it is there");
        browser
            .wait_for("!!document.documentElement.dataset.window")
            .await;
        // The stranger sends its commands in turns, and this listener comes after ours.
        let hear_all = "new Promise((done) => { let count = 0;
            addEventListener('message', ({ source }) => source === opener && ++count > 8 && done(true));
        })";
        browser.eval(hear_all).await;
        let shown = "document.documentElement.dataset.window === 'audience' ? \
            location.hash.slice(1) : document.querySelector('#place').textContent";
        // A presenter's window shows the first slide once it has given up on an audience.
        browser.wait_for(&format!("({shown}) !== ''")).await;
        assert_eq!(browser.eval(shown).await, json!(expected), "{kind}");
        let curtain = "document.documentElement.dataset.curtain || ''";
        assert_eq!(browser.eval(curtain).await, json!(""), "{kind}");
        assert_ne!(browser.eval("document.title").await, json!("taken"));
        browser
            .client
            .close_window()
            .await
            .expect("a window closes");
        browser
            .client
            .switch_to_window(stranger)
            .await
            .expect("it is there");
        assert_eq!(browser.eval("heard.length").await, json!(0), "{kind}");
    }
}

/// A small protocol for stories.
const ECHO: &str = "
role client outside
    asks = 0
    heard = 0  \"heard\"
    action ask by hand
        when asks < 2
        asks = asks + 1
        send ask() to servers
        say \"{self} asks.\"
    on answer() from s
        heard = heard + 1
        say \"{self} has an answer.\"
role server
    asked = 0  \"asked\"
    on ask() from c
        asked = asked + 1
        send answer() to c
        say \"{self} answers {c}.\"
";

const STORIES: &str = "
[scene.first]
slides = [1]
protocol = \"echo\"
cast = { client = 1, server = 1 }
story = [
  { say = \"The client asks.\", do = \"client 1\", until = \"rest\" },
  { say = \"It has its answer.\" },
]
[scene.second]
slides = [3]
protocol = \"echo\"
cast = { client = 1, server = 1 }
story = [
  { say = \"It asks again.\", do = \"client 1\", until = \"server 1 gets ask\" },
  { say = \"The server answers.\", until = \"rest\" },
  { say = \"That is all.\" },
]
";

/// Starts a talk with five slides. The second has a story of two beats, and the fourth one of
/// three.
async fn start_talk_with_stories<'b>(browser: &'b Browser, deck_name: &str) -> Talk<'b> {
    let slides = ["Hello", "First", "Words", "Second", "Goodbye"];
    let rows = (0..)
        .zip(slides)
        .map(|(state, title)| format!("{state}\t{title}\tText\t1\t1\t1\t1\n"));
    let slides = HEADER.to_string() + &rows.collect::<String>();
    let deck_name = format!("{deck_name}-{}", browser.engine.name);
    let deck = build_with_protocols(&deck_name, &slides, STORIES, &[("echo", ECHO)], &[]);
    start_talk_at(browser, &file_url(&deck, "present.html")).await
}

/// The second press comes while the step that asks still plays.
pub async fn hasty_speaker_asks_in_both_windows(browser: &mut Browser) {
    for deck in [browser.bank_deck_dir(), browser.simulated_deck_dir()] {
        let talk = start_talk_at(browser, &file_url(deck, "present.html#9.html")).await;
        talk.wait_for_beat(9, 0).await;
        talk.press_key(&talk.presenter, "PageDown").await;
        talk.press_key(&talk.presenter, "PageDown").await;
        talk.wait_until_both_show("9|1|").await;
        let is_asked = "!!document.querySelector('.guess:not(.waiting)')";
        for window in [&talk.audience, &talk.presenter] {
            assert_eq!(talk.eval_in_frame(window, is_asked).await, true);
        }
        let closed = browser.client.close_window().await;
        closed.expect("the presenter's window closes");
        talk.switch_to(&talk.audience).await;
    }
}

async fn start_talk_at<'b>(browser: &'b Browser, url: &str) -> Talk<'b> {
    browser.open(url).await;
    browser
        .wait_for("!!document.documentElement.dataset.window")
        .await;
    let audience = browser.client.window().await.expect("there is a window");
    let presenter = open_presenter(browser).await;
    Talk {
        browser,
        audience,
        presenter,
        rng_state: 7,
    }
}

impl Talk<'_> {
    /// Waits until both windows show this beat of this slide.
    async fn wait_for_beat(&self, slide: u32, beat: u32) {
        let shown =
            "(({ slide, beat = 0 }) => `${slide}/${beat}`)(document.querySelector('main').dataset)";
        let (expected, begun) = (json!(format!("{slide}/{beat}")), Instant::now());
        for window in [&self.audience, &self.presenter] {
            loop {
                let seen = self.eval_in_frame(window, shown).await;
                if seen == expected {
                    break;
                }
                assert!(begun.elapsed() < TIMEOUT, "{seen} instead of {expected}");
                tokio::time::sleep(Duration::from_millis(50)).await;
            }
        }
    }

    /// Waits until a script in the frame of a window returns a value that passes a test.
    async fn wait_in_frame(
        &self,
        window: &WindowHandle,
        script: &str,
        passes: impl Fn(&Value) -> bool,
    ) -> Value {
        let begun = Instant::now();
        loop {
            let seen = self.eval_in_frame(window, script).await;
            if passes(&seen) {
                return seen;
            }
            assert!(begun.elapsed() < TIMEOUT, "{script} stays {seen}");
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }

    /// Waits until an element in the presenter's window contains this text.
    async fn wait_for_presenter_text(&self, selector: &str, text: &str) {
        self.switch_to(&self.presenter).await;
        let is_there = format!("document.querySelector('{selector}').textContent === '{text}'");
        self.browser.wait_for(&is_there).await;
    }

    async fn close_presenter(self) {
        self.switch_to(&self.presenter).await;
        self.browser
            .client
            .close_window()
            .await
            .expect("a window closes");
        self.switch_to(&self.audience).await;
    }
}

/// A key in either window moves both by one beat. The presenter sees the next sentence, and the
/// pace is measured in beats.
pub async fn keys_move_both_windows_by_one_beat(browser: &mut Browser) {
    let talk = start_talk_with_stories(browser, "beats").await;
    talk.wait_for_beat(0, 0).await;
    talk.wait_for_presenter_text("#ahead", "First").await;
    talk.switch_to(&talk.presenter).await;
    // The clock is started and paused, so that the pace does not depend on how long the test takes.
    for _ in 0..2 {
        let click = "(document.querySelector('[data-do=clock]').click(), true)";
        browser.eval(click).await;
    }
    // The talk is planned with ten minutes per step.
    browser
        .eval("(document.querySelector('#minutes').value = 100)")
        .await;
    let (presenter, audience) = (&talk.presenter, &talk.audience);
    for (window, key, slide, beat, next, pace) in [
        (
            presenter,
            "ArrowRight",
            1,
            0,
            "The client asks.",
            "10 min ahead",
        ),
        (audience, " ", 1, 1, "It has its answer.", "20 min ahead"),
        (presenter, "PageDown", 1, 2, "Words", "30 min ahead"),
        (audience, "ArrowRight", 2, 0, "Second", "40 min ahead"),
        (presenter, " ", 3, 0, "It asks again.", "50 min ahead"),
        (
            audience,
            "PageDown",
            3,
            1,
            "The server answers.",
            "60 min ahead",
        ),
        (
            presenter,
            "ArrowLeft",
            3,
            0,
            "It asks again.",
            "50 min ahead",
        ),
        (audience, "PageUp", 2, 0, "Second", "40 min ahead"),
        (presenter, "PageUp", 1, 2, "Words", "30 min ahead"),
        (
            audience,
            "ArrowLeft",
            1,
            1,
            "It has its answer.",
            "20 min ahead",
        ),
    ] {
        talk.press_key(window, key).await;
        talk.wait_for_beat(slide, beat).await;
        talk.wait_for_presenter_text("#ahead", next).await;
        talk.wait_for_presenter_text("#pace", pace).await;
    }
    talk.press_key(presenter, "End").await;
    talk.wait_for_beat(4, 0).await;
    // No key press is lost, however fast they come and even while a slide is loading.
    for (button, times, slide, beat) in [("back", 6, 1, 2), ("next", 4, 3, 2)] {
        talk.switch_to(presenter).await;
        let press = format!("document.querySelector('[data-do={button}]').click()");
        browser
            .eval(&format!(
                "Array.from({{ length: {times} }}, () => {press}).length"
            ))
            .await;
        talk.wait_for_beat(slide, beat).await;
    }
    // After a blank screen, the next key shows the slide again and does nothing else.
    for (key, colour) in [
        ("b", "rgb(0, 0, 0)"),
        ("PageDown", ""),
        ("w", "rgb(255, 255, 255)"),
        ("PageDown", ""),
    ] {
        talk.press_key(presenter, key).await;
        talk.switch_to(audience).await;
        let style = "getComputedStyle(document.querySelector('.curtain'))";
        let shown = format!("{style}.display === 'none' ? '' : {style}.backgroundColor");
        browser.wait_for(&format!("({shown}) === '{colour}'")).await;
    }
    talk.wait_for_beat(3, 2).await;
    talk.close_presenter().await;
}

/// Starts a talk with long notes, whose third slide is a long list. The fourth has a picture with a
/// long caption.
async fn start_talk_with_long_texts<'b>(browser: &'b Browser, deck_name: &str) -> Talk<'b> {
    let list = "- A point<br>".repeat(60);
    let words = "The client asks, and then it waits. ".repeat(160);
    let rows = ["Text", "Text", &list, &words, "Text"]
        .into_iter()
        .zip(0..)
        .map(|(text, state)| format!("{state}\tTitle\t{text}\t{list}\n"));
    let slides = "state\ttitle\tsubtitle\tnotes\n".to_string() + &rows.collect::<String>();
    let deck = build_with_protocols(deck_name, &slides, STORIES, &[("echo", ECHO)], &["--notes"]);
    start_talk_at(browser, &file_url(&deck, "present.html")).await
}

/// No control of the presenter's window keeps the keys of a clicker, and Tab reaches all of them.
pub async fn clicker_works_wherever_the_focus_is(browser: &mut Browser) {
    let talk = start_talk_with_long_texts(browser, "clicker-focus").await;
    talk.wait_for_beat(0, 0).await;
    let press = async |key: Key| browser.press_keys(&char::from(key).to_string()).await;
    let notes = "document.querySelector('#notes')";

    for (control, typed, on, back) in [
        ("#minutes", "2", Key::PageDown, Key::PageUp),
        ("#minutes", "0", Key::Right, Key::Left),
        ("#notes", "", Key::Down, Key::Up),
        ("[data-do=zero]", "", Key::Space, Key::PageUp),
        ("#timer", "?", Key::Right, Key::PageUp),
    ] {
        browser.click(control).await;
        browser.press_keys(typed).await;
        let scroll = format!("({notes}.scrollTop = 50, {notes}.scrollTop > 0)");
        assert_eq!(browser.eval(&scroll).await, true);
        press(on).await;
        talk.wait_for_beat(1, 0).await;
        assert_eq!(browser.eval(&format!("{notes}.scrollTop")).await, 0);
        press(back).await;
        talk.wait_for_beat(0, 0).await;
    }
    let minutes = "document.querySelector('#minutes').value";
    assert_eq!(browser.eval(minutes).await, "20");

    browser
        .eval("document.querySelector('[data-do=clock]').focus()")
        .await;
    for control in ["[data-do=zero]", "#minutes", "#notes", "[data-do=back]"] {
        press(Key::Tab).await;
        let has_focus = format!("document.activeElement.matches('{control}')");
        assert_eq!(browser.eval(&has_focus).await, true, "{control}");
    }
    talk.close_presenter().await;
}

/// The presenter's keys scroll to the end of a long slide or caption in both windows, and then go
/// on.
pub async fn audience_sees_the_end_of_a_long_slide(browser: &mut Browser) {
    let talk = start_talk_with_long_texts(browser, "clicker-scrolls").await;
    for slide in 0..2 {
        talk.wait_for_beat(slide, 0).await;
        talk.press_key(&talk.presenter, ">").await;
    }
    talk.wait_for_beat(2, 0).await;

    let hidden = "((page) => Math.round(page.scrollHeight - page.clientHeight - page.scrollTop))(
        document.scrollingElement)";
    for (slide, after) in [(2, (3, 0)), (3, (3, 1))] {
        let is_at_end = |hidden: &Value| hidden.as_i64().is_some_and(|pixels| pixels <= 3);

        let mut left = talk.eval_in_frame(&talk.audience, hidden).await;
        assert!(!is_at_end(&left), "slide {slide} is too short");
        while !is_at_end(&left) {
            talk.press_key(&talk.presenter, "ArrowRight").await;
            left = talk
                .wait_in_frame(&talk.audience, hidden, |now| *now != left)
                .await;
            talk.wait_for_beat(slide, 0).await;
        }
        talk.wait_in_frame(&talk.presenter, hidden, is_at_end).await;
        talk.press_key(&talk.presenter, "PageDown").await;
        talk.wait_for_beat(after.0, after.1).await;
    }
    talk.close_presenter().await;
}

/// The audience sees what the presenter does to the picture, and both windows recover after a
/// reload.
pub async fn windows_recover_after_reload_and_close(browser: &mut Browser) {
    let mut talk = start_talk_with_stories(browser, "recovers").await;
    talk.press_key(&talk.presenter, "ArrowRight").await;
    talk.wait_for_beat(1, 0).await;
    let play = "document.querySelector('[data-do=play]').click()";
    talk.eval_in_frame(&talk.presenter, play).await;
    talk.wait_for_beat(1, 2).await;
    let client = "document.querySelector('[data-actor=\"client 1\"]')\
        .dispatchEvent(new MouseEvent('click', { bubbles: true }))";
    let heard = |times| {
        format!("!!document.querySelector('[data-actor=\"client 1\"] [data-value=\"{times}\"]')")
    };
    talk.eval_in_frame(&talk.presenter, client).await;
    talk.wait_for_beat(1, 0).await;
    talk.switch_to(&talk.audience).await;
    browser
        .find_element("#slide")
        .await
        .enter_frame()
        .await
        .expect("the slide is in the frame");
    browser.wait_for(&heard(2)).await;
    // After a reload, the story continues where it was.
    talk.press_key(&talk.presenter, "z").await;
    talk.wait_for_beat(1, 2).await;
    for window in [&talk.audience, &talk.presenter] {
        talk.reload(window).await;
        talk.wait_for_beat(1, 2).await;
    }
    // The browser's back button skips pages without user interaction, so we press a real key here.
    talk.switch_to(&talk.audience).await;
    browser
        .press_keys(&char::from(Key::Right).to_string())
        .await;
    talk.wait_for_beat(2, 0).await;
    talk.switch_to(&talk.audience).await;
    browser
        .client
        .back()
        .await
        .expect("there is a slide before");
    talk.wait_for_beat(1, 2).await;
    talk.switch_to(&talk.audience).await;
    browser
        .client
        .close_window()
        .await
        .expect("a window closes");
    talk.switch_to(&talk.presenter).await;
    browser
        .wait_for("document.querySelector('.gone').hidden === false")
        .await;
    browser.click("[data-do=open]").await;
    talk.audience = wait_for_new_window(browser, std::slice::from_ref(&talk.presenter)).await;
    talk.wait_for_beat(1, 2).await;
    talk.press_key(&talk.presenter, "ArrowLeft").await;
    talk.wait_for_beat(1, 1).await;
    talk.close_presenter().await;
}

/// A presenter's window without an audience shows the deck from its first slide. The notes can be
/// read when the window is zoomed.
pub async fn presenter_window_works_without_an_audience(browser: &mut Browser) {
    let slides = "state\ttitle\tsubtitle\tnotes\n0\t\t\tSmile.\n1\tA\tB\t\n";
    let deck = build_with_protocols("alone", slides, "", &[], &["--notes"]);
    browser
        .open(&file_url(&deck, "present.html#presenter"))
        .await;
    browser
        .wait_for("!document.querySelector('.desk .gone').hidden")
        .await;
    let offer = browser.text_content("[data-do=open]").await;
    assert_eq!(offer, "Open the audience window");
    browser.set_viewport(1280, 800).await;
    let is_large = "document.querySelector('main .fit').clientWidth > 0.65 * innerWidth";
    browser.wait_for(is_large).await;

    // Windows of 1280 × 800 pixels at 100, 150, 200 and 300 %.
    for (width, height) in [(1280, 800), (853, 533), (640, 400), (427, 267)] {
        browser.set_viewport(width, height).await;
        let n_lines = "(({ top, bottom }) => (Math.min(bottom, innerHeight) - Math.max(top, 0)) / 25)\
                       (document.querySelector('#notes').getBoundingClientRect())";
        let n_lines = browser
            .eval(n_lines)
            .await
            .as_f64()
            .expect("it is a number");
        assert!(
            n_lines > 8.0,
            "{n_lines} lines of notes at {width}×{height}"
        );
    }
    browser
        .find_element("#slide")
        .await
        .enter_frame()
        .await
        .expect("the slide is in the frame");
    browser
        .wait_for("document.querySelector('main')?.dataset.slide === '0'")
        .await;
}

/// With one screen, a wake lock keeps the display on in full screen, and only there.
pub async fn full_screen_holds_a_wake_lock(browser: &mut Browser) {
    browser
        .open(&file_url(browser.bank_deck_dir(), "1.html"))
        .await;
    browser.wait_for_slide(1).await;
    let locks = "(window.locks = 0, navigator.wakeLock.request = async () => { locks += 1; \
                 return { release: async () => { locks -= 1; } }; }, true)";
    browser.eval(locks).await;
    for n_locks in [1, 0, 1] {
        browser.press_keys("f").await;
        browser.wait_for(&format!("locks === {n_locks}")).await;
    }
    browser.press_keys("f").await;
}

/// The key that opens the overview also leads back to the sentence, in both windows. So does Escape.
pub async fn overview_key_leads_back_to_the_slide(browser: &mut Browser) {
    let talk = start_talk_with_stories(browser, "overview-key").await;
    talk.wait_for_beat(0, 0).await;
    browser.press_keys(">").await;
    talk.wait_for_beat(1, 0).await;
    browser.press_keys("n").await;
    talk.wait_for_beat(1, 1).await;

    for back in ["o", &Key::Escape] {
        browser.press_keys("o").await;
        let marked = "document.querySelector('.overview [aria-current]')?.id ?? ''";
        for window in [&talk.audience, &talk.presenter] {
            talk.wait_in_frame(window, marked, |id| id == "s1").await;
        }
        browser.press_keys(back).await;
        talk.wait_for_beat(1, 1).await;
    }
    talk.close_presenter().await;
}

/// Both windows show the summary alike, and only the speaker is told that nothing follows it.
pub async fn talk_ends_with_the_summary(browser: &mut Browser) {
    let url = file_url(browser.bank_deck_dir(), "present.html#23.html#beat=99");
    let talk = start_talk_at(browser, &url).await;
    talk.wait_for_presenter_text("#ahead", "Summary").await;

    talk.press_key(&talk.presenter, "ArrowRight").await;
    let is_reached = "!!document.querySelector('.summary.reached')";
    for window in [&talk.audience, &talk.presenter] {
        talk.wait_in_frame(window, is_reached, |is| is == true)
            .await;
    }

    talk.press_key(&talk.presenter, ">").await;
    let notice = "document.querySelector('.notice').textContent";
    let is_said = |text: &Value| text == "This is the last slide.";
    talk.wait_in_frame(&talk.presenter, notice, is_said).await;
    assert_eq!(talk.eval_in_frame(&talk.audience, notice).await, "");
    talk.close_presenter().await;
}

/// Searching in the overview finds the captions and stories of slides with a picture.
pub async fn overview_search_finds_captions_and_stories(browser: &mut Browser) {
    let talk = start_talk_with_stories(browser, "searched").await;
    talk.close_presenter().await;
    let overview = "(location.href = 'overview.html', true)";
    browser.eval(overview).await;
    browser.wait_for("document.body.matches('.overview')").await;
    for words in ["Text", "It has its answer."] {
        let found = format!("(getSelection().removeAllRanges(), find('{words}'))");
        browser.wait_for(&found).await;
    }
}

/// A hostile page that shows a slide in a frame named like that of a talk, and tells it to go on.
const FRAMER: &str = "<!doctype html><html lang=en><title>Framer</title><script>\
    window.heard = []; addEventListener('message', ({ data }) => heard.push(data)); \
    setInterval(() => frames[0].postMessage({ key: { key: 'ArrowRight' } }, '*'), 50);</script>\
    <iframe name=synod-talk src='SLIDE'></iframe>";

/// A slide sends nothing to a page of another origin, and ignores its messages.
pub async fn slide_ignores_a_foreign_parent_frame(browser: &mut Browser) {
    let slides = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n1\tC\tD\t1\t1\t1\t1\n");
    let watched = WatchProcess::from_files(&[
        ("deck.toml", "title = \"A deck\"\n"),
        ("slides.tsv", &slides),
    ]);
    let folder = TempDir::new().expect("a folder can be made");
    let file = folder.path().join("framer.html");
    let page = FRAMER.replace("SLIDE", &watched.page_url("index.html"));
    std::fs::write(&file, page).expect("it can be written");
    browser.open(&format!("file://{}", file.display())).await;
    let window = browser.client.window().await.expect("there is a window");
    browser
        .find_element("iframe")
        .await
        .enter_frame()
        .await
        .expect("it shows a slide");
    browser.wait_for_slide(0).await;
    // Messages arrive in order, so after a few of them the earlier ones have been handled.
    browser
        .eval("(addEventListener('message', () => (window.nth = (window.nth || 0) + 1)), true)")
        .await;
    browser.wait_for("window.nth > 3").await;
    browser.wait_for_slide(0).await;
    browser
        .client
        .switch_to_window(window)
        .await
        .expect("it is there");
    assert_eq!(browser.eval("heard").await, json!([]));
    browser
        .open(&file_url(browser.bank_deck_dir(), "index.html"))
        .await;
    // The engine reports that the slide's first message was not delivered, which is expected.
    browser.take_errors().await;
}

/// The deck in a single document plays, and can be used to give a talk, without any other files.
pub async fn single_file_deck_plays(browser: &mut Browser) {
    let file = isolate_single_file(browser.bank_deck_dir());
    browser
        .open(&format!("file://{}#5.html", file.display()))
        .await;
    let frame = browser.find_element("#slide").await;
    browser
        .wait_for("!!document.documentElement.dataset.window")
        .await;
    frame
        .enter_frame()
        .await
        .expect("the slide is in the frame");
    browser.wait_for_slide(5).await;
    for client in ["client 1", "client 2"] {
        click_actor(browser, client).await;
    }
    browser
        .wait_for("document.querySelector('.stage').dataset.moving > 0")
        .await;
    browser.press_keys(">").await;
    // An engine may replace the frame when its page changes, so we look for it again.
    let window = browser.client.window().await.expect("there is a window");
    browser
        .client
        .switch_to_window(window)
        .await
        .expect("it is there");
    browser.wait_for("location.hash === '#6.html'").await;
    let frame = browser.find_element("#slide").await;
    frame
        .enter_frame()
        .await
        .expect("the slide is in the frame");
    browser.wait_for_slide(6).await;
}

/// A deck from an unpacked archive opens and plays without a network.
pub async fn unpacked_archive_plays_offline(browser: &mut Browser) {
    let folder = TempDir::new().expect("a folder can be made");
    let packed = zip_bank_deck(folder.path());
    let mut archive = ZipArchive::new(packed).expect("it is an archive");
    archive.extract(folder.path()).expect("it can be unpacked");
    let deck = folder.path().join("paxos-one-step-at-a-time");
    assert!(deck.join("HOW-TO-OPEN.txt").is_file());
    browser.open(&file_url(&deck, "index.html")).await;
    browser.click("nav a[rel=next]").await;
    browser.wait_for_slide(1).await;
    click_actor(browser, "client 1").await;
    browser
        .wait_for("document.querySelector('.stage').dataset.moving > 0")
        .await;
    let loaded = browser
        .eval("performance.getEntriesByType('resource').length")
        .await;
    assert_eq!(loaded, json!(0), "a page is one file");
}
