//! Tests navigation from the first slide to the last and back, and on slides that forbid it.

use fantoccini::key::Key;
use serde_json::{Value, json};
use support::browser::decks::{
    HEADER, SlideRow, bank_slide_rows, build_test_deck, file_url, page_file_name,
};
use support::browser::engine::Browser;
use support::suite::quick_or_full;

/// Whether no step is playing. Until then, Next does not skip the answer to a question.
const RESTS: &str = "!document.querySelector('.stage.telling:not(.resting)')";

/// Goes through all slides forwards and backwards, first by links and then by keys. The quick suite
/// goes through the first few.
pub async fn links_and_keys_reach_every_slide(browser: &mut Browser) {
    let rows = bank_slide_rows();
    let last = quick_or_full(3, rows.len() - 1);
    browser
        .open(&file_url(browser.bank_deck_dir(), "index.html"))
        .await;
    for nth in 0..=last {
        browser.wait_for_slide(rows[nth].state).await;
        assert_page_is_complete(browser, &rows, nth).await;
        if nth < last {
            for _ in 0..count_beats(browser).await {
                browser.click("nav a[rel=next]").await;
                browser.play_until(RESTS).await;
            }
            browser.click("nav a[rel=next]").await;
        }
    }
    // Going back leads to the end of the previous slide's story.
    for row in rows[..last].iter().rev() {
        for _ in 0..=current_beat(browser).await {
            browser.click("nav a[rel=prev]").await;
        }
        browser.wait_for_slide(row.state).await;
        assert_eq!(
            current_beat(browser).await,
            count_beats(browser).await,
            "slide {}",
            row.state
        );
    }
    let keys = |keys: &[Key], letters: &str| -> Vec<char> {
        keys.iter()
            .map(|key| char::from(*key))
            .chain(letters.chars())
            .collect()
    };
    let on = keys(&[Key::Right, Key::Down, Key::PageDown], " nN");
    let back = keys(&[Key::Left, Key::Up, Key::PageUp], "");
    browser
        .open(&file_url(browser.bank_deck_dir(), "index.html"))
        .await;
    browser.wait_for_slide(rows[0].state).await;
    let pressed = &rows[..quick_or_full(5, rows.len())];
    for (nth, row) in pressed.iter().enumerate().skip(1) {
        let key = on[nth % on.len()].to_string();
        for _ in current_beat(browser).await..count_beats(browser).await {
            browser.press_keys(&key).await;
            browser.play_until(RESTS).await;
        }
        browser.press_keys(&key).await;
        browser.wait_for_slide(row.state).await;
    }
    for (nth, row) in pressed[..pressed.len() - 1].iter().enumerate().rev() {
        for _ in 0..=current_beat(browser).await {
            browser
                .press_keys(&back[nth % back.len()].to_string())
                .await;
        }
        browser.wait_for_slide(row.state).await;
    }
    browser.client.back().await.expect("there is a page before");
    browser.wait_for_slide(rows[1].state).await;
    browser
        .client
        .forward()
        .await
        .expect("there is a page after");
    browser.wait_for_slide(rows[0].state).await;
}

/// The number of sentences in the slide's story.
async fn count_beats(browser: &Browser) -> u64 {
    let all = browser
        .eval("document.querySelectorAll('#told li').length")
        .await;
    all.as_u64().expect("it is a number")
}

/// The number of sentences that have been told so far.
async fn current_beat(browser: &Browser) -> u64 {
    let told = browser
        .eval("Number(document.querySelector('main').dataset.beat || 0)")
        .await;
    told.as_u64().expect("it is a number")
}

/// Checks what every page must have, and that it loaded nothing else.
async fn assert_page_is_complete(browser: &Browser, rows: &[SlideRow], index: usize) {
    let row = &rows[index];
    let seen = browser
        .eval(
            "(() => { const way = (rel) => { const a = document.querySelector(`nav a[rel=${rel}]`);
               return a.getAttribute('href') ?? (a.hasAttribute('aria-disabled') ? null : 'odd'); };
             // Who goes back comes to the end of the story before.
             return { prev: way('prev')?.replace(/#beat=[0-9]+$/, '') ?? null, next: way('next'),
               reset: document.querySelector('[data-do=reset]')?.disabled === false,
               lang: document.documentElement.lang, heading: document.querySelector('h1:not(.asks), .asks > span:last-child').textContent,
               headings: document.querySelectorAll('h1').length,
               stages: document.querySelectorAll('main > figure > svg.stage').length,
               status: document.querySelectorAll('main [role=status]').length,
               loaded: performance.getEntriesByType('resource').length,
               fits: document.documentElement.scrollWidth <= innerWidth }; })()",
        )
        .await;
    let before = index
        .checked_sub(1)
        .filter(|_| row.is_prev_enabled)
        .map(|before| page_file_name(rows[before].state));
    let after = rows
        .get(index + 1)
        .filter(|_| row.is_next_enabled)
        .map(|after| page_file_name(after.state));
    let heading = if row.headline.is_empty() {
        seen["heading"].clone()
    } else {
        json!(row.headline)
    };
    let expected = json!({
        "prev": before, "next": after, "reset": row.is_reset_enabled, "lang": "en", "heading": heading,
        "headings": 1, "stages": 1, "status": 1, "loaded": 0, "fits": true,
    });
    assert_eq!(seen, expected, "slide {}", row.state);
    // The window's title must not give away the answer to a slide's question.
    let title = browser.client.title().await.expect("a page has a title");
    let asked = browser
        .eval("document.querySelector('.asks > span')?.textContent ?? ''")
        .await;
    let asked = asked
        .as_str()
        .filter(|asked| !asked.is_empty())
        .unwrap_or(&row.headline);
    assert!(!title.is_empty() && title.contains(asked), "{title}");
}

/// If a slide does not allow going on or back, links and keys do not work either, and show a
/// message.
pub async fn disabled_navigation_is_refused(browser: &mut Browser) {
    let slides = format!("{HEADER}0\tA\t\t1\t1\t1\t0\n1\tB\t\t1\t0\t0\t1\n2\tC\t\t1\t1\t1\t0\n");
    let folder = build_test_deck(&format!("flags-{}", browser.engine.name), &slides, "");
    browser.open(&file_url(&folder, "1.html")).await;
    browser.wait_for_slide(1).await;
    let enter = char::from(Key::Enter);
    let (home, end) = (char::from(Key::Home), char::from(Key::End));
    let (left, right) = (char::from(Key::Left), char::from(Key::Right));
    for (keys, expected) in [
        (left.to_string(), "go back"),
        (right.to_string(), "go forward"),
        (home.to_string(), "go back"),
        (end.to_string(), "go forward"),
        (format!("0{enter}"), "go back"),
        (format!("2{enter}"), "go forward"),
        (format!("7{enter}"), "There is no slide 7"),
        ("r".to_string(), "nothing to reset"),
    ] {
        browser.press_keys(&keys).await;
        browser
            .wait_for(&format!(
                "document.querySelector('.notice').textContent.includes('{expected}')"
            ))
            .await;
        browser.wait_for_slide(1).await;
    }
    for rel in ["prev", "next"] {
        browser.click(&format!("nav a[rel={rel}]")).await;
        browser.wait_for_slide(1).await;
    }
}

/// Without scripts, everything can still be read, and the links still work.
pub async fn deck_works_without_scripts(browser: &mut Browser) {
    let rows = bank_slide_rows();
    let displayed = async |selector: &str| {
        let element = browser.find_element(selector).await;
        element.is_displayed().await.expect("it can be asked")
    };
    let first = file_url(browser.bank_deck_dir(), "index.html");
    browser
        .client
        .goto(&first)
        .await
        .expect("the deck has a first slide");
    for (nth, row) in rows.iter().enumerate() {
        let main = format!("main[data-slide=\"{}\"]", row.state);
        browser.find_element(&main).await;
        let ready = browser
            .find_element("html")
            .await
            .attr("data-ready")
            .await
            .expect("it can be asked");
        assert_eq!(ready, None, "a script ran on slide {}", row.state);
        // WebKit's driver only removes the scripts of a page, so there a cover keeps its first
        // picture instead of the one in `noscript`.
        let picture = match browser.engine.name {
            "webkit" => "svg.stage",
            _ => "svg.stage:not(:has(+ noscript))",
        };
        assert!(
            displayed(&format!("{main} {picture}")).await,
            "slide {} has no picture",
            row.state
        );
        assert!(
            !displayed("[popovertarget=menu]").await,
            "a dead button is shown"
        );
        if nth + 1 < rows.len() {
            browser.click("nav a[rel=next]").await;
        }
    }
    for row in rows.iter().rev().skip(1) {
        browser.click("nav a[rel=prev]").await;
        browser
            .find_element(&format!("main[data-slide=\"{}\"]", row.state))
            .await;
    }
}

/// The network log has one request per page: the page itself.
pub async fn each_page_makes_one_request(browser: &mut Browser) {
    for name in bank_slide_rows()
        .iter()
        .step_by(quick_or_full(6, 1))
        .map(|row| page_file_name(row.state))
        .chain(["overview.html".to_string()])
    {
        browser.take_log("performance").await;
        browser
            .open(&file_url(browser.bank_deck_dir(), &name))
            .await;
        let requests: Vec<String> = browser
            .take_log("performance")
            .await
            .iter()
            .filter_map(|entry| serde_json::from_str::<Value>(entry["message"].as_str()?).ok())
            .map(|event| event["message"].clone())
            .filter(|event| event["method"] == "Network.requestWillBeSent")
            .map(|event| event["params"]["request"]["url"].to_string())
            // The engine's own start page may still be loading.
            .filter(|url| !url.starts_with("\"data:") && !url.starts_with("\"chrome:"))
            .collect();
        assert_eq!(requests.len(), 1, "{name}: {requests:?}");
    }
}
