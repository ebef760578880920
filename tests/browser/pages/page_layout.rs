//! Inspects every kind of page like a person would: does the main content fill its space, is
//! everything inside the window and uncovered, and is all text legible?
//!
//! Each page is loaded once and then resized to every screen.

use crate::player::runs::{open_large_slide, open_slide_in, select_tab};
use crate::talks::windows::open_presenter;
use fantoccini::Locator;
use fantoccini::key::Key;
use fantoccini::wd::{PrintConfiguration, PrintMargins, PrintOrientation};
use serde_json::{Value, json};
use std::fs;
use std::path::PathBuf;
use support::browser::decks::{
    HEADER, build_with_protocols, build_with_settings, build_with_text_size, file_url,
    lesson_site_dir, repository_root,
};
use support::browser::engine::Browser;

/// Lists the problems of a page. The file describes the arguments.
const INSPECT_LAYOUT: &str = include_str!("../look.js");

/// Computers, projectors, and a phone in both orientations.
const SCREENS: [(u32, u32); 6] = [
    (1280, 720),
    (1920, 1080),
    (1024, 640),
    (1024, 768),
    (390, 844),
    (844, 390),
];

/// The layout requirements for a page.
#[derive(Clone, Copy)]
struct LayoutRequirements {
    /// The selector of the main content.
    main_selector: &'static str,
    /// The minimum fractions of the window's width and height that it takes up, on computers and on
    /// phones.
    min_fill: [(f64, f64); 2],
    /// The directions in which the page may scroll, on computers and on phones.
    scroll_axes: [&'static str; 2],
    /// The minimum font size in pixels, on computers and on phones.
    min_font_px: [f64; 2],
}

const SLIDE: LayoutRequirements = LayoutRequirements {
    main_selector: ".stage",
    // Where a slide is as high as it is wide, the answers to a question take some of its width.
    min_fill: [(0.7, 0.42), (0.5, 0.25)],
    scroll_axes: ["", "y"],
    // A phone held sideways shows even the largest picture completely. It is there for an overview,
    // not for reading.
    min_font_px: [9.5, 5.0],
};
/// On the cover, the title is next to the picture.
const COVER: LayoutRequirements = LayoutRequirements {
    min_fill: [(0.48, 0.22), (0.48, 0.2)],
    ..SLIDE
};
/// With the Explore panel next to the picture.
const EXPLORED: LayoutRequirements = LayoutRequirements {
    min_fill: [(0.49, 0.26), (0.5, 0.2)],
    // The picture is only scaled down, even with ten columns of values. The panel lists these too.
    min_font_px: [7.0, 3.5],
    ..SLIDE
};
/// In a low window, ten columns of values would be illegible, so the roles are in narrow bands.
const CROWDED: LayoutRequirements = LayoutRequirements {
    min_fill: [(0.45, 0.4), (0.28, 0.2)],
    ..EXPLORED
};
const EMBEDDED: LayoutRequirements = LayoutRequirements {
    min_fill: [(0.8, 0.42), (0.5, 0.3)],
    ..SLIDE
};
const AUDIENCE: LayoutRequirements = LayoutRequirements {
    main_selector: "#slide",
    min_fill: [(1.0, 1.0); 2],
    scroll_axes: [""; 2],
    min_font_px: [10.0; 2],
};
const PRESENTER: LayoutRequirements = LayoutRequirements {
    main_selector: ".desk main .fit",
    min_fill: [(0.55, 0.4), (0.4, 0.2)],
    scroll_axes: ["", "y"],
    min_font_px: [10.0; 2],
};
const OVERVIEW: LayoutRequirements = LayoutRequirements {
    main_selector: "ol",
    min_fill: [(0.8, 0.6); 2],
    scroll_axes: ["y"; 2],
    min_font_px: [10.0; 2],
};
/// Slides and their stories are as wide as upright paper.
const PAPER: LayoutRequirements = LayoutRequirements {
    main_selector: "main",
    min_fill: [(0.5, 1.0), (0.9, 1.0)],
    scroll_axes: ["y"; 2],
    min_font_px: [5.0; 2],
};

/// Returns the layout problems of the open page on these screens.
async fn find_layout_problems(
    browser: &Browser,
    name: &str,
    requirements: LayoutRequirements,
    screens: &[(u32, u32)],
) -> Vec<String> {
    let mut problems = Vec::new();
    for (width, height) in screens.iter().copied() {
        browser.set_viewport(width, height).await;
        let on_phone = usize::from(width < 1000);
        let requirements = json!({
            "fills": { requirements.main_selector: requirements.min_fill[on_phone] },
            "scrolls": requirements.scroll_axes[on_phone],
            "letters": requirements.min_font_px[on_phone],
        });
        let found = browser
            .eval(&format!("({INSPECT_LAYOUT})({requirements})"))
            .await;
        let found = found
            .as_array()
            .unwrap_or_else(|| panic!("{name}: no answer but {found}"));
        let all = found.iter().filter_map(Value::as_str);
        problems.extend(all.map(|fault| format!("{name} at {width}×{height}: {fault}")));
    }
    problems
}

async fn assert_layout(browser: &Browser, name: &str, requirements: LayoutRequirements) {
    assert_layout_on_screens(&SCREENS, browser, name, requirements).await;
}

async fn assert_layout_on_screens(
    screens: &[(u32, u32)],
    browser: &Browser,
    name: &str,
    requirements: LayoutRequirements,
) {
    let faults = find_layout_problems(browser, name, requirements, screens).await;
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

/// Slides at rest, with each panel open, and in the middle of a run.
pub async fn slides_fit_every_screen(browser: &mut Browser) {
    for (page, asked) in [("index.html", COVER), ("5.html", SLIDE), ("13.html", SLIDE)] {
        browser.open(&file_url(browser.bank_deck_dir(), page)).await;
        assert_layout(browser, page, asked).await;
    }
    open_slide_in(browser, browser.bank_deck_dir(), 23, "").await;
    // Beside a panel, eleven cards rather scroll than become illegible.
    let legible = LayoutRequirements {
        scroll_axes: ["y"; 2],
        min_font_px: [9.5, EXPLORED.min_font_px[1]],
        ..EXPLORED
    };
    for tab in ["more", "steps", "lanes", "code"] {
        select_tab(browser, tab).await;
        assert_layout(browser, &format!("23.html with its {tab}"), legible).await;
    }
    open_large_slide(browser, 22, "").await;
    select_tab(browser, "endings").await;
    let beside_panel = LayoutRequirements {
        min_fill: CROWDED.min_fill,
        ..legible
    };
    assert_layout(browser, "22.html with its endings", beside_panel).await;
    open_large_slide(browser, 23, "#run=1/0a0.400a1/900").await;
    select_tab(browser, "explore").await;
    browser
        .wait_for("document.querySelector('.stage').dataset.moving > 0")
        .await;
    // Eleven cards run out of width or of height first, depending on the window.
    let crowded = LayoutRequirements {
        min_fill: [(0.7, 0.37), CROWDED.min_fill[1]],
        ..SLIDE
    };
    assert_layout(browser, "23.html during a run", crowded).await;
}

/// A theme can make all text smaller or larger.
pub async fn slides_fit_with_any_text_size(browser: &mut Browser) {
    const LARGE: LayoutRequirements = LayoutRequirements {
        min_fill: [(0.55, 0.35), (0.5, 0.2)],
        min_font_px: [8.0, 5.0],
        ..SLIDE
    };
    const BESIDE: LayoutRequirements = LayoutRequirements {
        min_fill: [(0.4, 0.2), (0.4, 0.15)],
        min_font_px: [7.0, 3.5],
        ..SLIDE
    };
    for size in ["0.8", "1.3"] {
        let deck = build_with_text_size(size);
        // Ten cards rather scroll than become illegible.
        for (page, scroll_axes) in [("5.html", SLIDE.scroll_axes), ("22.html", ["y"; 2])] {
            let [large, beside] = [LARGE, BESIDE].map(|asked| LayoutRequirements {
                scroll_axes,
                ..asked
            });
            browser.open(&file_url(&deck, page)).await;
            assert_layout(browser, &format!("{page} with text of size {size}"), large).await;
            select_tab(browser, "explore").await;
            assert_layout(browser, &format!("{page} explored at size {size}"), beside).await;
            select_tab(browser, "explore").await;
        }
    }
}

/// Both windows of a talk, of the folder and of the single document.
pub async fn talk_windows_fit_every_screen(browser: &mut Browser) {
    for page in ["present.html#5.html", "deck.html#5.html"] {
        browser.open(&file_url(browser.bank_deck_dir(), page)).await;
        browser
            .wait_for("!!document.documentElement.dataset.window")
            .await;
        assert_layout(browser, &format!("the audience's {page}"), AUDIENCE).await;
        let audience = browser.client.window().await.expect("there is a window");
        let frame = browser
            .client
            .find(Locator::Css("#slide"))
            .await
            .expect("it shows a slide");
        frame
            .enter_frame()
            .await
            .expect("the slide is in the frame");
        browser.wait_for_slide(5).await;
        assert_layout(browser, &format!("the slide in {page}"), SLIDE).await;
        browser
            .client
            .switch_to_window(audience.clone())
            .await
            .expect("it is there");
        let presenter = open_presenter(browser).await;
        browser
            .client
            .switch_to_window(presenter)
            .await
            .expect("it is there");
        browser
            .wait_for("document.querySelector('#place')?.textContent === '5 / 23'")
            .await;
        assert_layout(browser, &format!("the presenter's {page}"), PRESENTER).await;
        browser
            .client
            .close_window()
            .await
            .expect("a window closes");
        browser
            .client
            .switch_to_window(audience)
            .await
            .expect("it is there");
    }
}

/// The overview, the printable document, the front page and embedded slides.
pub async fn other_pages_fit_every_screen(browser: &mut Browser) {
    let (deck, site) = (browser.bank_deck_dir(), lesson_site_dir());
    for (name, address, asked) in [
        ("the overview", file_url(deck, "overview.html"), OVERVIEW),
        (
            "the page that leads to decks",
            file_url(&site, "index.html"),
            OVERVIEW,
        ),
        ("paper", file_url(deck, "print.html"), PAPER),
    ] {
        browser.open("about:blank").await;
        browser.open(&address).await;
        assert_layout(browser, name, asked).await;
    }

    browser.open(&file_url(deck, "23.html#embed")).await;
    assert_layout(browser, "an embedded picture", EMBEDDED).await;
}

/// A computer and a phone, for decks whose pages differ little from others.
const TWO_SCREENS: [(u32, u32); 2] = [(1280, 720), (390, 844)];

fn build_hebrew_deck() -> PathBuf {
    let slides = format!(
        "{HEADER}0\t\t\t0\t0\t1\t0\n\
         1\tמי ראשון? (Lamport)\tהשעון של <span class='client'>client</span> 1 הוא `max(2, 1)`.\t1\t1\t1\t1\n\
         2\tסוף\tPaxos פותר את זה!\t1\t1\t1\t0\n"
    );
    let protocol = "role client outside\n    sent = 0 \"נשלחו\"\n    action ask by hand when sent < 2\n        \
         sent = sent + 1\n        send ask(sent) to servers as \"בקשה {sent}, בבקשה!\"\n        \
         say \"{self} שולח בקשה.\"\n\
         role server\n    got = none \"הבקשה האחרונה\"\n    on ask(n) from c\n        got = n\n        \
         say \"{self} מקבל בקשה {n} מ-{c}.\"\n";
    let scenes = "[scene.cover]\nslides = [0]\ncast = { client = 2 }\n\
         says = { client = \"שלום, עולם!\" }\n\
         [scene.asks]\nslides = [1]\nprotocol = \"ask\"\ncast = { client = 1, server = 2 }\n\
         story = [\n  { say = \"client 1 שולח בקשה (1).\", do = \"client 1\" },\n  \
         { say = \"שני השרתים מקבלים אותה.\", until = \"server gets ask\" },\n]\n";
    let settings = "title = \"שעונים\"\ndescription = \"מה קרה קודם?\"\nlanguage = \"he\"\n";
    build_with_settings(
        "hebrew",
        settings,
        &slides,
        scenes,
        &[("ask", protocol)],
        &["--notes"],
    )
}

/// All pages of a right-to-left deck fit, and ← goes to the next slide.
pub async fn right_to_left_deck_fits(browser: &mut Browser) {
    let folder = build_hebrew_deck();
    browser.open(&file_url(&folder, "index.html")).await;
    browser.wait_for_slide(0).await;
    let cover = LayoutRequirements {
        min_fill: [COVER.min_fill[0], (0.5, 0.1)],
        ..COVER
    };
    assert_layout_on_screens(&TWO_SCREENS, browser, "the Hebrew cover", cover).await;
    browser.press_keys(&char::from(Key::Left).to_string()).await;
    browser.wait_for_slide(1).await;
    let directions = "['html', 'h1', '.caption', '.stage', '.listing']\
        .map((one) => getComputedStyle(document.querySelector(one)).direction).join()";
    assert_eq!(browser.eval(directions).await, json!("rtl,rtl,rtl,ltr,ltr"));
    let hint = browser
        .eval("document.querySelector('.hint').textContent")
        .await;
    assert!(
        hint.as_str()
            .is_some_and(|hint| hint.contains("← to continue")),
        "{hint}"
    );
    select_tab(browser, "lanes").await;
    assert_layout_on_screens(&TWO_SCREENS, browser, "the Hebrew diagram", EXPLORED).await;
    select_tab(browser, "explore").await;
    browser.press_keys(&char::from(Key::Left).to_string()).await;
    browser
        .wait_for("document.querySelector('.stage').dataset.moving > 0")
        .await;
    assert_layout_on_screens(&TWO_SCREENS, browser, "a Hebrew run", SLIDE).await;
    let outside = "[...document.querySelectorAll('[data-actor] > .area')].flatMap((panel) => {
        const card = panel.getBoundingClientRect();
        return [...panel.parentNode.querySelectorAll('text')].filter((text) => {
          const { left, right, width } = text.getBoundingClientRect();
          return width > 0 && (left < card.left || right > card.right);
        }).map((text) => text.textContent);
      })";
    assert_eq!(browser.eval(outside).await, json!([]));
    let overview = LayoutRequirements {
        min_fill: [(0.8, 0.2); 2],
        ..OVERVIEW
    };
    for (page, asked) in [
        ("overview.html", overview),
        ("print.html", PAPER),
        ("present.html#presenter", PRESENTER),
    ] {
        browser.open(&file_url(&folder, page)).await;
        assert_layout_on_screens(&TWO_SCREENS, browser, &format!("the Hebrew {page}"), asked).await;
    }
}

/// On a host whose policy blocks the styles and scripts in a page, the page is a plain document
/// with readable pictures.
pub async fn pages_are_readable_with_styles_blocked(browser: &mut Browser) {
    let slides = format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n1\tC\tD\t1\t1\t1\t1\n");
    let scenes = "[scene.pays]\nslides = [1]\nprotocol = \"single\"\n\
        cast = { client = 1, server = 1 }\ndemo = [\"client 1\"]\n\
        fill = { client = \"none\" }\n";
    let protocol = include_str!("../../kept/bank/content/protocols/single.protocol");
    let folder = build_with_protocols("strict", &slides, scenes, &[("single", protocol)], &[]);
    let policy = "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'\">";
    let asked = LayoutRequirements {
        scroll_axes: ["y"; 2],
        // Browsers indent a figure.
        min_fill: [(0.9, 0.4), (0.7, 0.1)],
        min_font_px: [9.5, 4.0],
        ..SLIDE
    };
    let others = LayoutRequirements {
        min_fill: [(0.2, 0.1), (0.7, 0.05)],
        min_font_px: [5.0, 4.0],
        ..asked
    };
    for (page, asked) in [
        ("1.html", asked),
        ("overview.html", others),
        ("print.html", others),
    ] {
        let text = fs::read_to_string(folder.join(page)).expect("it was built");
        let text = text.replacen("<head>", &format!("<head>{policy}"), 1);
        let strict = folder.with_file_name(page);
        fs::write(&strict, text).expect("target can be written");
        browser.open(&format!("file://{}", strict.display())).await;
        assert_layout_on_screens(
            &TWO_SCREENS,
            browser,
            &format!("{page} on a strict host"),
            asked,
        )
        .await;
        let seen = "[...document.querySelectorAll('button, input, .beside, .tall, .ring')]\
            .filter((one) => one.getClientRects().length).length";
        assert_eq!(
            browser.eval(seen).await,
            json!(0),
            "{page} shows what needs a script"
        );
        let fills = "['.shape', '.initial', '.label'].map((one) => \
            getComputedStyle(document.querySelector(one)).fill).join()";
        let light = "rgb(255, 255, 255),rgb(28, 31, 36),rgb(28, 31, 36)";
        assert_eq!(browser.eval(fills).await, json!(light), "{page}");
    }
    // Discard the reports of what the policy has blocked, which would fail the scenario.
    browser.take_errors().await;
}

/// As many slides fit on a sheet of paper as the reader has chosen. The figure of the algorithm
/// follows the 24 slides.
pub async fn handout_has_the_chosen_slides_per_sheet(browser: &mut Browser) {
    let (upright, wide) = (PrintOrientation::Portrait, PrintOrientation::Landscape);
    browser
        .open(&file_url(browser.bank_deck_dir(), "print.html"))
        .await;
    for (choice, orientation, sheets) in [
        ("slides", wide, 25),
        ("2", upright, 13),
        ("4", wide, 7),
        ("6", upright, 5),
    ] {
        browser
            .eval(&format!(
                "document.querySelector('[value=\"{choice}\"]').click()"
            ))
            .await;
        let margins = PrintMargins {
            top: 0.0,
            bottom: 0.0,
            left: 0.0,
            right: 0.0,
        };
        let paper = PrintConfiguration::builder()
            .orientation(orientation)
            .margins(margins);
        let paper = paper.build().expect("it is A4");
        let document = browser
            .client
            .print(paper)
            .await
            .expect("it can be printed");
        let page = b"/Type /Page\n";
        let printed = document
            .windows(page.len())
            .filter(|here| here == page)
            .count();
        assert_eq!(printed, sheets, "{choice}");
    }
}

/// The positions of all texts.
const TEXT_POSITIONS: &str = "[...document.querySelectorAll('main :is(text, p, button)')]\
    .filter((one) => one.checkVisibility() && one.getClientRects().length)\
    .map((one) => [one.textContent.trim(), one.getBoundingClientRect()])\
    .map(([words, { x, y, width }]) => `${words} ${[x, y, width].map(Math.round)}`)";

/// Rotating a phone gives the same result as loading the page in that orientation.
pub async fn rotating_a_phone_equals_reloading(browser: &mut Browser) {
    for state in [16, 18, 23] {
        for [before, after] in [[(844, 390), (390, 844)], [(390, 844), (844, 390)]] {
            browser.set_viewport(before.0, before.1).await;
            open_slide_in(browser, browser.bank_deck_dir(), state, "").await;
            browser.set_viewport(after.0, after.1).await;
            browser
                .wait_for(&format!("innerWidth === {}", after.0))
                .await;
            let drawn = "new Promise((done) => requestAnimationFrame(() => \
                requestAnimationFrame(() => done(true))))";
            browser.eval(drawn).await;
            let turned = browser.eval(TEXT_POSITIONS).await;
            open_slide_in(browser, browser.bank_deck_dir(), state, "").await;
            browser.eval(drawn).await;
            assert_eq!(
                turned,
                browser.eval(TEXT_POSITIONS).await,
                "slide {state}, turned to {after:?}"
            );
        }
    }
}

/// What is visible on paper: controls, the sentences of the story, and pictures that are cut off.
const ON_PAPER: &str = "(() => {
    const seen = (names) => [...document.querySelectorAll(names)].filter((one) => one.checkVisibility());
    const words = (one) => one.textContent.replace(/^\\d+ /, '').trim();
    const isOut = (inner, outer) => inner.left < outer.left - 2 || inner.right > outer.right + 2 ||
      inner.top < outer.top - 2 || inner.bottom > outer.bottom + 2;
    const isCut = (picture) => {
      const box = picture.getBoundingClientRect();
      const cards = [...picture.querySelectorAll('[data-actor]')].map((card) => card.getBoundingClientRect());
      return box.left < 0 || box.right > innerWidth || cards.some((card) => isOut(card, box));
    };
    return { controls: seen('button, input, nav, .controls').length, told: seen('figcaption').map(words),
      pictures: seen('svg.stage').length, cut: seen('svg.stage').filter(isCut).length };
  })()";

/// A slide is printed with its whole story and without buttons, on upright paper or not, while a
/// run is being played or not.
pub async fn slide_is_printed_with_its_story(browser: &mut Browser) {
    for (state, keys) in [(5, ""), (5, "n"), (14, "x"), (8, "")] {
        browser.set_viewport(1280, 720).await;
        open_slide_in(browser, browser.bank_deck_dir(), state, "").await;
        browser.press_keys(keys).await;
        let told =
            "[...document.querySelectorAll('#told li')].map((one) => one.textContent.trim())";
        let told = browser.eval(told).await;
        browser
            .send_cdp_command("Emulation.setEmulatedMedia", json!({ "media": "print" }))
            .await;
        browser
            .eval("dispatchEvent(new Event('beforeprint'))")
            .await;
        for (width, height) in [(718, 1047), (1047, 718)] {
            browser.set_viewport(width, height).await;
            let pictures = 1 + told.as_array().map_or(0, Vec::len);
            let whole = json!({ "controls": 0, "told": told, "pictures": pictures, "cut": 0 });
            let seen = browser.eval(ON_PAPER).await;
            assert_eq!(
                seen, whole,
                "slide {state} on {width}×{height}, after {keys:?}"
            );
        }
        browser
            .send_cdp_command("Emulation.setEmulatedMedia", json!({ "media": "" }))
            .await;
    }
}

/// On every kind of handout, a photo leaves room for title and text, whatever its format.
pub async fn photos_on_handouts_cover_nothing(browser: &mut Browser) {
    let content = repository_root().join("target/browser-tests/photos/content");
    fs::create_dir_all(&content).expect("target can be written");
    for (name, size) in [
        ("wide", "1600 500"),
        ("photo", "1500 1000"),
        ("tall", "1000 1500"),
    ] {
        let photo = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {size}\"><rect width=\"100%\" \
             height=\"100%\" fill=\"gray\"/></svg>"
        );
        fs::write(content.join(format!("{name}.svg")), photo).expect("target can be written");
    }
    let slides = (1..).zip(["wide", "photo", "tall"]).map(|(state, name)| {
        format!("{state}\tA title\tSome text.<br><br>![{name}]({name}.svg)\t1\t1\t1\t0\n")
    });
    let slides = format!(
        "{HEADER}0\tFirst\tText\t1\t1\t1\t0\n{}",
        slides.collect::<String>()
    );
    let deck = build_with_protocols("photos", &slides, "", &[], &["--notes"]);
    let covered = "[...document.querySelectorAll('.sheet')].filter((sheet) => {
        const boxes = [...sheet.querySelectorAll('h1, .caption p, img')]
          .map((one) => one.getBoundingClientRect());
        const frame = sheet.getBoundingClientRect();
        return boxes.some((one, nth) => one.height < 4 || one.bottom > frame.bottom + 1 ||
          boxes.slice(nth + 1).some((other) => one.left < other.right - 1 && other.left < one.right - 1 &&
            one.top < other.bottom - 1 && other.top < one.bottom - 1));
      }).length";
    for kind in ["all", "slides", "2", "4", "6", "notes"] {
        browser.open("about:blank").await;
        browser
            .open(&file_url(&deck, &format!("print.html#{kind}")))
            .await;
        let chosen = "document.querySelector('[name=print]:checked').value";
        assert_eq!(
            browser.eval(chosen).await,
            json!(kind),
            "the address names what to print"
        );
        browser
            .wait_for("[...document.images].every((one) => one.complete)")
            .await;
        assert_eq!(browser.eval(covered).await, json!(0), "{kind}");
    }
}

/// The footer covers neither a control nor the logo.
pub async fn footer_covers_nothing(browser: &mut Browser) {
    let settings = "title = \"A deck\"\nlogo = \"logo.svg\"\nfooter = \"Systems, 7 May 2027\"\n";
    let protocol =
        "role client\n    n = 0\n    action ask by hand\n        when n = 0\n        n = 1\n";
    let scenes = "[scene.a]\nslides = [1]\nprotocol = \"p\"\ncast = { client = 1 }\n\
                  story = [{ say = \"It asks.\", do = \"client 1\" }]\n";
    let slides = format!("{HEADER}0\t\t\t1\t1\t1\t1\n1\tA\tB\t1\t1\t1\t1\n2\tC\tD\t1\t1\t1\t1\n");
    let content = repository_root().join("target/browser-tests/footed/content");
    fs::create_dir_all(&content).expect("target can be written");
    let logo = "<svg xmlns='http://www.w3.org/2000/svg' width='40' height='20'/>";
    fs::write(content.join("logo.svg"), logo).expect("target can be written");
    let deck = build_with_settings("footed", settings, &slides, scenes, &[("p", protocol)], &[]);
    let covered = "(() => {
        const place = (one) => one.getBoundingClientRect();
        const all = [...document.querySelectorAll('.controls > :not(.gap), .logo')]
            .filter((one) => one.checkVisibility());
        const meet = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom
            && b.top < a.bottom;
        const line = document.querySelector('.footer');
        const { width, bottom } = place(line);
        return width < 100 || bottom > innerHeight
            || all.some((one) => one !== line && meet(place(one), place(line)));
    })()";
    for page in ["index.html", "1.html#beat=1", "2.html"] {
        browser.open(&file_url(&deck, page)).await;
        browser.wait_until_settled().await;
        for (width, height) in [
            (390, 844),
            (375, 667),
            (820, 1180),
            (1024, 768),
            (1280, 720),
        ] {
            browser.set_viewport(width, height).await;
            assert_eq!(
                browser.eval(covered).await,
                json!(false),
                "{page} at {width}×{height}"
            );
        }
    }
}
