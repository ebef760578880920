//! Tests the layout of slides without a scene, as in any lecture: texts, images, tables, code and
//! formulas in every combination.

use serde_json::json;
use std::fs;
use support::browser::decks::{build_test_deck, file_url, repository_root};
use support::browser::engine::Browser;
use support::suite::quick_or_full;

/// Computers, a projector, a tablet and a phone.
const SCREENS: [(u32, u32); 5] = [
    (1280, 720),
    (1920, 1080),
    (1024, 768),
    (768, 1024),
    (390, 844),
];

const POINTS: &str = "- The first point<br>- The second<br>- The third";
const CODE: &str = "```<br>ask all<br>    wait for a majority<br>tell all<br>```";

/// Lists the layout problems of the open slide.
const LAYOUT_PROBLEMS: &str = include_str!("../ordinary.js");

/// A window may be too low for any image, such as that of a hidden frame. The page still works.
pub async fn page_works_in_a_window_too_low_for_its_image(browser: &mut Browser) {
    let content = repository_root().join("target/browser-tests/low/content");
    fs::create_dir_all(&content).expect("target can be written");
    let drawing = "<svg xmlns='http://www.w3.org/2000/svg' width='40' height='30'/>";
    fs::write(content.join("a.svg"), drawing).expect("target can be written");
    let folder = build_test_deck("low", "title\tsubtitle\nA\tB\nC\t![a](a.svg)\n", "");
    browser.set_viewport(300, 60).await;
    browser.open(&file_url(&folder, "2.html")).await;
    browser
        .wait_for("document.querySelector('main').style.getPropertyValue('--size') === '0px'")
        .await;
}

/// Lines of code that are a little too long get smaller letters, and never larger ones.
pub async fn code_shrinks_to_fit_a_phone(browser: &mut Browser) {
    let lengths = [24, 28, 32, 36, 40];
    let slides = lengths.map(|length| format!("Code\t```<br>{}<br>```\n", "x".repeat(length)));
    let folder = build_test_deck(
        "code",
        &format!("title\tsubtitle\nA\tB\n{}", slides.concat()),
        "",
    );
    browser.set_viewport(320, 568).await;

    for (nth, length) in lengths.iter().enumerate() {
        let page = format!("{}.html", nth + 2);
        browser.open(&file_url(&folder, &page)).await;
        let width = browser.eval("document.documentElement.scrollWidth").await;
        assert_eq!(width, json!(320), "{length} letters");
    }

    // A much longer line wraps, and goes on to the right of its start.
    let line = "word ".repeat(20);
    let slides = format!("title\tsubtitle\nA\tB\nCode\t```<br>if a:<br>    {line}<br>```\n");
    let folder = build_test_deck("wrapped-code", &slides, "");
    browser.open(&file_url(&folder, "2.html")).await;
    let is_indented = "[...document.querySelectorAll('pre .hanging')].some((line) => {
        const range = new Range();
        range.selectNodeContents(line);
        const rows = [...range.getClientRects()];
        return rows.at(-1).top > rows[0].top && rows.at(-1).left > rows[0].left + 40;
    })";
    browser.wait_for(is_indented).await;
}

/// Little text gets larger type and stays near its headline, code has space around it, and
/// an image leaves two fifths of the width to the text.
pub async fn text_uses_its_room_on_screen_and_on_paper(browser: &mut Browser) {
    let content = repository_root().join("target/browser-tests/room-of-text/content");
    fs::create_dir_all(&content).expect("target can be written");
    let drawing = "<svg xmlns='http://www.w3.org/2000/svg' width='400' height='300'/>";
    fs::write(content.join("a.svg"), drawing).expect("target can be written");

    let cases = [
        (
            POINTS.to_string(),
            "size('li') > 33 && size('li') < size('h1')",
        ),
        ("- A point<br>".repeat(10), "size('li') < 31"),
        (
            POINTS.to_string(),
            "above > 10 && above < 60 && above < below",
        ),
        (
            format!("Before<br>{CODE}<br>After"),
            "size('pre') > 23 && box('pre + p').top - box('pre').bottom > size('pre + p')",
        ),
        (
            format!("{POINTS}<br><br>![right: a](a.svg)"),
            "box('ul').width >= 0.4 * box('h1').width - 1 && box('ul').right < box('img').left",
        ),
    ];
    let rows = cases.iter().map(|(text, _)| format!("A slide\t{text}\n"));
    let slides = format!("title\tsubtitle\nA\tB\n{}", rows.collect::<String>());
    let folder = build_test_deck("room-of-text", &slides, "");

    browser.set_viewport(1280, 720).await;
    for (index, (text, condition)) in cases.iter().enumerate() {
        let page = format!("{}.html", index + 2);
        let sheet = format!("[id=\"{page}\"]");
        for (page, slide) in [(&*page, "main"), ("print.html#slides", &*sheet)] {
            browser.open(&file_url(&folder, page)).await;
            let slide = format!("document.querySelector('{slide}')");
            browser.wait_for(&format!("!!{slide}.dataset.room")).await;
            let script = format!(
                "(() => {{
                    const part = (selector) => {slide}.querySelector(selector);
                    const box = (selector) => part(selector).getBoundingClientRect();
                    const size = (selector) => parseFloat(getComputedStyle(part(selector)).fontSize);
                    const above = box('.caption > *').top - box('h1').bottom;
                    const below = box('.controls, footer').top - box('.caption > *').bottom;
                    return {condition};
                }})()"
            );
            assert_eq!(browser.eval(&script).await, json!(true), "{page}: {text}");
        }
    }
}

/// A first slide of a few words is a cover, with or without a title. A later title opens a section.
pub async fn covers_and_sections_stand_out(browser: &mut Browser) {
    let look = "(({ backgroundColor, borderBottomWidth, fontSize }) => [
        backgroundColor !== 'rgba(0, 0, 0, 0)', borderBottomWidth !== '0px', parseFloat(fontSize) > 60,
    ])(getComputedStyle(document.querySelector('h1')))";
    browser.set_viewport(1280, 720).await;
    for (name, title) in [("titled-cover", "Bread"), ("untitled-cover", "")] {
        let slides = format!("title\tsubtitle\n{title}\tAt home\nFlour\t\nRye\t{POINTS}\n");
        let folder = build_test_deck(name, &slides, "");
        for (page, expected) in [
            ("index.html", [true, false, true]),
            ("2.html", [false, true, true]),
            ("3.html", [false, false, false]),
        ] {
            browser.open(&file_url(&folder, page)).await;
            assert_eq!(browser.eval(look).await, json!(expected), "{name}: {page}");
        }
    }
}

/// Nothing covers anything, and nothing is cut off, whatever is on a slide and in whatever window.
pub async fn ordinary_slides_fit_every_screen(browser: &mut Browser) {
    let content = repository_root().join("target/browser-tests/ordinary/content");
    fs::create_dir_all(&content).expect("target can be written");
    for (name, width, height) in [("wide", 900, 200), ("tall", 200, 400), ("net", 640, 400)] {
        let drawing = format!(
            "<svg xmlns='http://www.w3.org/2000/svg' width='{width}' height='{height}'>\
             <rect width='100%' height='100%' fill='#dde8f4'/></svg>"
        );
        fs::write(content.join(format!("{name}.svg")), drawing).expect("target can be written");
    }

    let wide_formula = r"\forall i, j \in \{1, \dots, n\}: e_i \to e_j \Rightarrow C(e_i) < C(e_j)";
    let texts = [
        "A lecture".to_string(),
        "![a](net.svg)".to_string(),
        format!("{POINTS}<br><br>![a](tall.svg)"),
        "![a](wide.svg)<br><br>One sentence below or above an image.".to_string(),
        "![a](net.svg \"Before\") ![b](tall.svg \"While it happens\") ![c](net.svg)".to_string(),
        format!("![right: a](net.svg)<br><br>{POINTS}"),
        format!("{POINTS}<br>::right::<br>{CODE}"),
        CODE.to_string(),
        format!("Clocks are right if<br><br>$${wide_formula}$$"),
        format!("Clocks are right if ${wide_formula}$, and only then."),
        (1..=12)
            .map(|n| format!("{n}. A point"))
            .collect::<Vec<_>>()
            .join("<br>"),
    ];
    let long = "A claim that needs two lines on most screens, as claims of lecturers often do";
    let mut slides = "title\theadline\tsubtitle\n".to_string();
    for text in &texts {
        slides += &format!("A slide\t\t{text}\nA slide\t{long}\t{text}\n");
    }
    let folder = build_test_deck("ordinary", &slides, "");

    let mut faults = Vec::new();
    for (width, height) in SCREENS.into_iter().step_by(quick_or_full(4, 1)) {
        browser.set_viewport(width, height).await;
        for nth in 1..=2 * texts.len() {
            let page = if nth == 1 {
                "index.html".to_string()
            } else {
                format!("{nth}.html")
            };
            browser.open(&file_url(&folder, &page)).await;
            let found = browser.eval(LAYOUT_PROBLEMS).await;
            if found != json!([]) {
                faults.push(format!("{page} at {width}×{height}: {found}"));
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}
