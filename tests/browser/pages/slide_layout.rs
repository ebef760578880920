//! Tests the parts of a slide around its picture: their stable positions, tabs, dialogs, and
//! embedding in other pages.

use crate::player::controls::RUN_TIME_MS;
use crate::player::runs::{
    click_actor, click_element, open_large_slide, open_slide_in, seek_to_end, select_tab,
};
use fantoccini::key::Key;
use generator::page::{MEDIA_SIDE_PANEL, MEDIA_WIDE};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs;
use support::browser::decks::{
    bank_slide_rows, build_in_language, build_test_deck, file_url, large_output_dir, page_file_name,
};
use support::browser::engine::Browser;
use support::suite::quick_or_full;
use tempfile::TempDir;

/// The names of the visible panels.
const PANELS: &str = "[...document.querySelectorAll('#explore > section')]\
    .filter((panel) => panel.getClientRects().length).map((panel) => panel.id).join()";

/// The positions of headline, text and links, and whether the page scrolls. Then the same
/// with the Explore panel open, where a headline may need two lines.
const POSITIONS: &str = "(() => {
    const box = (name) => {
      const { left, top, right, bottom } = document.querySelector(name).getBoundingClientRect();
      return [left, top, right, bottom].map(Math.round);
    };
    const places = (names) => {
      const { scrollWidth, scrollHeight } = document.scrollingElement;
      return { fits: scrollWidth <= innerWidth && scrollHeight <= innerHeight + 1, all: names.map(box) };
    };
    if (document.body.matches('.cover')) return [places(['nav'])];
    const names = ['h1', '.under', 'nav'];
    const explore = document.querySelector('[data-do=explore]');
    const closed = places(names);
    explore.click();
    // The panel leaves less room, so a long caption may bring a scroll bar, which takes some width.
    const open = ['nav', '#explore'].map(box).map(([, top, , bottom]) => [top, bottom]);
    explore.click();
    return [closed, open];
  })()";

/// The middle of the picture. Pictures differ in their proportions, and each is in the middle of the
/// same room.
const PICTURE_MIDDLE: &str =
    "(({ left, top, right, bottom }) => [(left + right) / 2, (top + bottom) / 2])(
    document.querySelector('.stage').getBoundingClientRect())";

/// Returns whether two JSON values are equal, allowing numbers to differ by one pixel.
fn is_within_a_pixel(one: &Value, other: &Value) -> bool {
    match (one, other) {
        (Value::Array(one), Value::Array(other)) => {
            one.len() == other.len()
                && one
                    .iter()
                    .zip(other)
                    .all(|(one, other)| is_within_a_pixel(one, other))
        }
        (Value::Object(one), Value::Object(other)) => one.iter().all(|(name, one)| {
            other
                .get(name)
                .is_some_and(|other| is_within_a_pixel(one, other))
        }),
        _ => match (one.as_f64(), other.as_f64()) {
            (Some(one), Some(other)) => (one - other).abs() <= 1.0,
            _ => one == other,
        },
    }
}

/// The positions on the first slide of a deck, by the screen's width and by what was measured.
pub type FirstPositions = BTreeMap<(u32, String), Value>;

/// On projectors and computers nothing scrolls, and everything has the same position on the open
/// slide as on the earlier ones. Only the room for answers or for a caption changes that, or a
/// large cluster that needs the margins.
pub async fn assert_same_layout(browser: &Browser, number: u32, firsts: &mut FirstPositions) {
    const BAND: &str = "[...document.querySelectorAll('.under, .lasting')]
        .map((it) => getComputedStyle(it).minHeight)
        .concat(getComputedStyle(document.querySelector('main')).paddingLeft)";
    for (width, height) in [(1280, 720), (1024, 640), (1366, 768), (1920, 1080)] {
        browser.set_viewport(width, height).await;
        let places = browser.eval(POSITIONS).await;
        let at = format!("slide {number} at {width}×{height}");
        assert_eq!(places[0]["fits"], true, "{at}: {places}");
        if number == 0 {
            continue;
        }
        let band = browser.eval(BAND).await;
        let middle = browser.eval(PICTURE_MIDDLE).await;
        let measured = [
            (format!("texts, {band}"), &places),
            (format!("picture, {band}"), &middle),
        ];
        for (kind, found) in measured {
            let first = firsts.entry((width, kind)).or_insert_with(|| found.clone());
            assert!(
                is_within_a_pixel(first, found),
                "{at}: {found} instead of {first}"
            );
        }
        let last = bank_slide_rows().len() - 1;
        let place = browser.text_content("header p:last-child").await;
        assert_eq!(place, format!("{number} / {last}"));
    }
}

/// In every language all controls are visible, and there is room above them for any text about a
/// run.
pub async fn controls_fit_in_every_language(browser: &mut Browser) {
    let fits = "(() => {
        const [bar, said] = ['.controls', '[role=status]'].map((one) => document.querySelector(one));
        const { bottom } = said.getBoundingClientRect();
        return [bar.scrollWidth - bar.clientWidth, Math.round(bar.getBoundingClientRect().top - bottom)];
      })()";
    let sizes = [(1024, 640), (1280, 720), (1920, 1080)];
    let sizes = &sizes[..quick_or_full(1, 3)];
    for language in ["de", "en", "es", "fr"]
        .into_iter()
        .take(quick_or_full(1, 4))
    {
        let folder = build_in_language(language);
        for (width, height) in sizes.iter().copied() {
            browser.set_viewport(width, height).await;
            browser.open("about:blank").await;
            browser.open(&file_url(&folder, &page_file_name(22))).await;
            browser.wait_for_slide(22).await;
            assert_eq!(
                browser.eval("document.documentElement.lang").await,
                json!(language)
            );
            click_actor(browser, "client 1").await;
            seek_to_end(browser).await;
            browser.eval("((time) => { time.value = 0; time.dispatchEvent(new Event('input')); })(document.querySelector('[data-do=scrubber]'))").await;
            for step in 0..40 {
                let found = browser.eval(fits).await;
                let at = format!("{language} at {width}×{height}, step {step}: {found}");
                assert!(
                    found[0].as_i64() <= Some(0) && found[1].as_i64() >= Some(-4),
                    "{at}"
                );
                browser
                    .eval("(document.querySelector('[data-do=forward]').click(), true)")
                    .await;
                browser
                    .eval("(document.querySelector('[data-plays=true]')?.click(), true)")
                    .await;
            }
        }
    }
}

/// Tabs can be selected by mouse and by keys, tell screen readers about it, and stay selected on
/// the next slide.
pub async fn selected_tab_persists_across_slides(browser: &mut Browser) {
    open_large_slide(browser, 23, "").await;
    select_tab(browser, "more").await;
    browser.wait_for(&format!("{PANELS} === 'more'")).await;
    browser
        .eval("(document.querySelector('[aria-selected=true]').focus(), true)")
        .await;
    let (left, right) = (char::from(Key::Left), char::from(Key::Right));
    for (key, expected) in [
        (right, "steps"),
        (right, "lanes"),
        (left, "steps"),
        (left, "more"),
        (left, "endings"),
    ] {
        browser.press_keys(&key.to_string()).await;
        browser
            .wait_for(&format!("{PANELS} === '{expected}'"))
            .await;
        let tab = "[...document.querySelectorAll('[role=tab]')].map((tab) => [tab.dataset.do, \
            tab.ariaSelected, tab.tabIndex, document.activeElement === tab])\
            .filter(([, isSelected, index, isFocused]) => isSelected === 'true' && index === 0 && isFocused)\
            .map(([name]) => name).join()";
        assert_eq!(browser.eval(tab).await, json!(expected));
        let panel = format!("document.getElementById('{expected}')");
        let named =
            format!("document.getElementById({panel}.getAttribute('aria-labelledby')).dataset.do");
        assert_eq!(browser.eval(&named).await, json!(expected));
    }
    // The arrow keys only changed tabs, so this is still slide 23. In the bank deck, slide 22
    // has no endings, so it shows another tab.
    browser.wait_for_slide(23).await;
    open_slide_in(browser, browser.bank_deck_dir(), 22, "#beat=99").await;
    select_tab(browser, "more").await;
    select_tab(browser, "code").await;
    browser.wait_for(&format!("{PANELS} === 'code'")).await;
    browser.click("nav a[rel=next]").await;
    browser.wait_for_slide(23).await;
    browser.wait_for(&format!("{PANELS} === 'code'")).await;

    // A page that is opened anew has no panel.
    browser
        .open(&file_url(browser.bank_deck_dir(), "11.html"))
        .await;
    browser.wait_for_slide(11).await;
    assert_eq!(browser.eval(PANELS).await, "");
    select_tab(browser, "code").await;
    browser.click("nav a[rel=prev]").await;
    browser.wait_for_slide(10).await;
    browser.wait_for(&format!("{PANELS} === 'more'")).await;
}

/// The diagram keeps the size of its letters, and scrolls to the present.
pub async fn diagram_of_a_long_run_is_legible(browser: &mut Browser) {
    let is_legible = "((lanes) => {
        const panel = lanes.closest('section');
        const now = lanes.querySelector('.future')?.getBoundingClientRect().top;
        const { top, bottom, height } = panel.getBoundingClientRect();
        const font = parseFloat(getComputedStyle(lanes.querySelector('text')).fontSize);
        return font * lanes.getScreenCTM().a >= 12 && panel.scrollTop > 0
          && height < innerHeight && top < now && now < bottom;
      })(document.querySelector('svg.lanes'))";
    for (width, height) in [(390, 664), (1366, 650)] {
        browser.resize_window(width, height).await;
        open_large_slide(browser, 23, "").await;
        click_actor(browser, "client 1").await;
        seek_to_end(browser).await;
        select_tab(browser, "lanes").await;
        browser.wait_for(is_legible).await;
    }
}

/// A click on a step goes to its moment. The present is marked in the list, the diagram and the
/// listing.
pub async fn current_step_is_marked_in_every_panel(browser: &mut Browser) {
    open_large_slide(browser, 23, "").await;
    let steps = "document.querySelectorAll('.story button')";
    browser.wait_for(&format!("{steps}.length > 8")).await;
    browser.eval(&format!("({steps}[6].click(), true)")).await;
    let present = "[...document.querySelectorAll('.story li')].findIndex((one) => one.ariaCurrent)";
    browser.wait_for(&format!("{present} === 6")).await;
    let there = browser.eval(RUN_TIME_MS).await;
    let number = "document.querySelectorAll('.lanes .mark')[6].getBBox()";
    select_tab(browser, "lanes").await;
    // The line that marks the present crosses the number of the step.
    let line = format!(
        "(({{ y, height }}) => Math.abs(y + height / 2 - document.querySelector('.lanes .future').y.baseVal.value) < 8)({number})"
    );
    browser.wait_for(&line).await;
    select_tab(browser, "code").await;
    let lit = "((lit, panel) => lit.top >= panel.top - 1 && lit.top < panel.bottom)(\
        document.querySelector('.lit').getBoundingClientRect(), document.querySelector('#code').getBoundingClientRect())";
    browser.wait_for(lit).await;
    select_tab(browser, "steps").await;
    seek_to_end(browser).await;
    browser
        .wait_for(&format!("{RUN_TIME_MS} > {there} && {present} > 6"))
        .await;
    // Steps that the reader has already seen stay in the list when going back.
    let count = browser.eval(&format!("{steps}.length")).await;
    for _ in 0..3 {
        click_element(browser, "document.querySelector('[data-do=back]')").await;
    }
    assert_eq!(browser.eval(&format!("{steps}.length")).await, count);
    browser
        .wait_for("document.querySelectorAll('.story .future').length > 0")
        .await;
}

/// An embedded slide consists of its headline, the picture, its sentence, the controls of the run
/// and a link back. The link dialog offers the HTML for it.
pub async fn embedded_slide_shows_only_picture_and_controls(browser: &mut Browser) {
    let run = "#run=1/0a0.400a1/900";
    open_large_slide(browser, 23, &format!("#embed{run}")).await;
    assert_eq!(browser.eval(RUN_TIME_MS).await, json!(900));
    let seen = "['.stage', '[role=status]', '.controls', 'header', '.source', 'h1', '#explore', '[data-do=explore]']\
        .filter((name) => document.querySelector(name).getClientRects().length).join()";
    assert_eq!(
        browser.eval(seen).await,
        json!(".stage,[role=status],.controls,.source,h1")
    );
    browser.press_keys(">").await;
    browser.press_keys(&char::from(Key::Home).to_string()).await;
    browser.wait_for_slide(23).await;
    click_actor(browser, "client 1").await;
    browser
        .wait_for("location.hash.startsWith('#embed#run=1/0a0.400a1')")
        .await;
    open_large_slide(browser, 23, run).await;
    browser.click("[popovertarget=menu]").await;
    browser.click("[data-do=link]").await;
    browser
        .wait_for("!!document.querySelector('dialog[open]')")
        .await;
    let fields = "[...document.querySelectorAll('dialog textarea')].map((field) => field.value)";
    let fields = browser.eval(fields).await;
    let (link, frame) = (
        fields[0].as_str().unwrap_or(""),
        fields[1].as_str().unwrap_or(""),
    );
    // The version of the link format follows the run, after an underscore.
    assert!(link.contains(&format!("23.html{run}_")), "{link}");
    let start = "<iframe src=\"file://";
    assert!(
        frame.starts_with(start) && frame.contains(&format!("23.html#embed{run}_")),
        "{frame}"
    );
}

/// A slide can be embedded where it is only displayed later, such as in a section that is folded.
pub async fn slide_works_in_an_initially_hidden_frame(browser: &mut Browser) {
    let folder = TempDir::new().expect("a folder can be made");
    let page = folder.path().join("post.html");
    let slide = file_url(large_output_dir(browser.needs_error_listener()), "23.html");
    let post = format!(
        "<!doctype html><html lang=en><title>x</title><div hidden>\
         <iframe width=900 height=600 src='{slide}#embed#run=1/0a0.400a1/900'></iframe></div>"
    );
    fs::write(&page, post).expect("it can be written");
    browser.open(&format!("file://{}", page.display())).await;
    let frame = browser.find_element("iframe").await;
    frame.enter_frame().await.expect("the frame has a page");
    browser.wait_for_slide(23).await;
    assert_eq!(browser.eval(RUN_TIME_MS).await, json!(900));
    browser
        .client
        .enter_parent_frame()
        .await
        .expect("there is a page around it");
    browser
        .eval("(document.querySelector('div').hidden = false, true)")
        .await;
    browser
        .find_element("iframe")
        .await
        .enter_frame()
        .await
        .expect("the frame has a page");
    // Every message in flight has a size and is inside the picture.
    let places = "((all, { width }) => all.length > 0 && all.every((one) => \
        one.x > 0 && one.width > 5 && one.right < width))(\
        [...document.querySelectorAll('[data-message]')].map((one) => one.getBoundingClientRect()), \
        document.querySelector('.stage').getBoundingClientRect())";
    browser.wait_for(places).await;
    browser
        .client
        .enter_parent_frame()
        .await
        .expect("there is a page around it");
}

/// A dialog opens scrolled to its top, even if it is longer than the screen.
pub async fn dialog_opens_scrolled_to_its_top(browser: &mut Browser) {
    browser.set_viewport(1024, 400).await;
    open_large_slide(browser, 23, "").await;
    browser.press_keys("?").await;
    browser
        .wait_for("!!document.querySelector('dialog[open]')")
        .await;
    let is_long = "document.querySelector('dialog').scrollHeight > document.querySelector('dialog').clientHeight";
    assert_eq!(browser.eval(is_long).await, json!(true));
    assert_eq!(
        browser
            .eval("document.querySelector('dialog').scrollTop")
            .await,
        json!(0)
    );
    let title = "document.querySelector('dialog h2').getBoundingClientRect().top >= 0";
    assert_eq!(browser.eval(title).await, json!(true));
}

/// Rust picks the layout of a picture by media queries that the style sheets have to share.
pub async fn page_and_picture_change_layout_in_the_same_windows(browser: &mut Browser) {
    open_slide_in(browser, browser.bank_deck_dir(), 5, "").await;
    select_tab(browser, "steps").await;
    // In the narrowest of these windows, only an audience has the panel beside the picture.
    let by_rust = format!(
        "['{MEDIA_WIDE}', '{MEDIA_SIDE_PANEL}', '{MEDIA_SIDE_PANEL} and (min-width: 61.01rem)']\
         .map((query) => matchMedia(query).matches)"
    );
    let by_style = "[!!document.querySelector('.where').offsetWidth, \
        getComputedStyle(document.querySelector('#explore')).display === 'flex', \
        getComputedStyle(document.querySelector('#explore')).position === 'fixed']";

    // A window on each side of each limit.
    let windows = [
        (1158, 800),
        (1162, 800),
        (998, 800),
        (1002, 800),
        (766, 600),
        (770, 600),
        (974, 600),
        (978, 600),
        (1000, 479),
        (1000, 483),
    ];
    for (width, height) in windows {
        browser.set_viewport(width, height).await;
        let expected = browser.eval(&by_rust).await;
        assert_eq!(browser.eval(by_style).await, expected, "{width}×{height}");
    }
}

/// The caption is as long as those of a table that was written to be read.
pub async fn long_caption_is_readable_beside_all_actors(browser: &mut Browser) {
    let caption = "Every replica applies the same requests in the same order. ";
    let rows = [14, 6].map(|count| format!("A slide\t{}\ta\n", caption.repeat(count)));
    let slides = format!("title\tsubtitle\tscene\n{}", rows.concat());
    let scenes = "[scene.a]\ncast = { client = 2, replica = 3 }\n";
    let folder = build_test_deck("long-caption", &slides, scenes);
    let measure = "(() => {
      const [caption, box] = ['.lasting .caption', '.lasting'].map((it) => document.querySelector(it));
      const { fontSize } = getComputedStyle(caption);
      const actor = document.querySelector('[data-actor=\"replica 3\"]').getBoundingClientRect();
      const isClear = actor.bottom <= box.getBoundingClientRect().top;
      const isWhole = box.scrollHeight <= box.clientHeight + 3;
      const scrolls = document.documentElement.scrollHeight > innerHeight;
      return [[parseFloat(fontSize) >= 16, isWhole, isClear, scrolls], Math.round(actor.top)];
    })()";

    browser.set_viewport(1366, 650).await;
    let mut seen = Vec::new();
    for page in ["index.html", "2.html"] {
        browser.open(&file_url(&folder, page)).await;
        seen.push(browser.eval(measure).await);
    }
    assert_eq!(seen[0][0], json!([true, true, true, false]));
    assert_eq!(seen[1][0], json!([true, true, true, false]));
    assert_eq!(seen[0][1], seen[1][1], "a shorter caption moves no actor");
}
