//! Browser scenarios in which the studio meets its other versions, or another tab.

use crate::studio::journeys::{
    EXAMPLE_TITLE, FOLDER, assert_contains, begin_lesson, change_title, close_lesson,
    current_address, discard_network_errors, enter_editor, export_sources, in_editor,
    open_listed_lesson, start_host, studio_files, studio_url, unpack_folder, wait_for_slide,
    wait_until_cached,
};
use fantoccini::wd::WindowHandle;
use generator::archive::Files;
use serde_json::json;
use support::browser::editor::{CODE, NOTES, TITLE, control, query};
use support::browser::engine::Browser;
use support::studio_build::read_built_studio;

/// What GitHub Pages sends.
const TEN_MINUTES: &str = "Cache-Control: max-age=600\r\n";
const NEXT_VERSION: &str = "v-0123456789abcdef";

/// An open tab goes on with its own files after the website has replaced them. The next visit gets
/// the new version at once, which then also opens without a network.
pub async fn upgrades_behind_a_cache(browser: &mut Browser) {
    let host = start_host(Files::new());
    host.website().headers = TEN_MINUTES;
    browser.open(&studio_url(&host, "")).await;
    browser.click("#new").await;
    wait_for_slide(browser, EXAMPLE_TITLE).await;
    wait_until_cached(browser).await;

    let (version, _) = read_built_studio();
    let rename = |text: &str| text.replace(&version, NEXT_VERSION);
    let files = studio_files().into_iter();
    let mut files: Files = files.map(|(path, bytes)| (rename(&path), bytes)).collect();
    let page = files.get_mut(&format!("{FOLDER}index.html"));
    let page = page.expect("it has a page");
    *page = rename(&String::from_utf8_lossy(page)).into();
    host.website().files = files;

    click_in_editor(browser, "All lessons").await;
    open_first_lesson(browser).await;
    click_in_editor(browser, "+ New slide").await;
    browser.press_keys("Later").await;
    wait_for_slide(browser, "Later").await;

    // The tab goes away before it has answered a request, which must not hold up the new version.
    let leave_unanswered = "new Promise((resolve) => {
        MessagePort.prototype.postMessage = () => resolve(true);
        fetch('deck/none/').catch(() => {});
    })";
    browser.eval(leave_unanswered).await;

    let address = current_address(browser).await;
    for is_offline in [false, true] {
        // WebKit keeps the page of a first visit in memory, and then asks no service worker for it.
        if browser.engine.name == "webkit" && !is_offline {
            browser.client.refresh().await.expect("it can be reloaded");
        } else {
            browser.open("about:blank").await;
            host.website().is_offline = is_offline;
            browser.open(&address).await;
        }
        wait_for_slide(browser, "Later").await;
        let script = browser.eval("document.scripts[0].src").await;
        assert_eq!(
            script,
            studio_url(&host, &format!("{NEXT_VERSION}/main.js"))
        );
        wait_until_cached(browser).await;
        wait_until_removed_from_cache(browser, &format!("{version}/synod.wasm.xz")).await;
    }
    discard_network_errors(browser).await;
}

/// Another tab cannot remove an open lesson. If it is removed anyway, nothing claims to
/// be saved, and the lesson can still be exported.
pub async fn removed_lesson_is_not_shown_as_saved(browser: &mut Browser) {
    let (host, editor) = begin_lesson(browser, "#new").await;
    let first_tab = browser.client.window().await.expect("there is a window");
    open_tab(browser, &studio_url(&host, "")).await;
    browser.eval("(window.confirm = () => true, true)").await;
    browser.click("[aria-label^=Remove]").await;
    wait_for_message(browser, "open in another tab").await;
    assert_eq!(browser.eval(&with_lessons("count()")).await, 1);

    browser.eval(&with_lessons("clear()")).await;
    switch_to(browser, first_tab).await;
    wait_for_message(browser, "has been removed").await;
    enter_editor(browser).await;
    editor.replace_text(TITLE, "Too late").await;
    editor.wait_for_text(".problem", "has been removed").await;
    editor.wait_for_text(".saved", "Draft kept").await;
    let copy = export_sources(editor).await;
    assert_contains(&copy, "content/deck.toml", EXAMPLE_TITLE);
    assert_eq!(editor.eval(&with_lessons("count()")).await, 0);
}

/// The date in the list is that of the last edit, also if the lesson keeps its title.
pub async fn list_has_the_date_of_the_last_edit(browser: &mut Browser) {
    let (_host, editor) = begin_lesson(browser, "#new").await;
    editor.select_slide(2).await;
    editor.eval("(top.Date.now = () => 4e12, true)").await;
    change_title(editor, "Much later").await;
    close_lesson(editor).await;
    let date = browser.text_content("#lessons span").await;
    assert!(date.contains("2096"), "{date}");
}

/// What the second studio has stored opens with all its files, and with both of its drafts.
pub async fn opens_the_storage_of_the_second_studio(browser: &mut Browser) {
    let storage = include_str!("../../kept/second-studio-storage.json");
    let page = format!(
        "<!doctype html><meta charset=utf-8><link rel=icon href=data:,><script>
        const dump = {storage};
        for (const [key, value] of Object.entries(dump.localStorage)) {{
            localStorage.setItem(key.replace('/deck/', '{FOLDER}deck/'), value);
        }}
        const [{{ name, version, stores }}] = dump.indexedDB;
        const request = indexedDB.open(name, version);
        request.onupgradeneeded = () => stores.forEach(({{ name, keyPath, records }}) => {{
            const store = request.result.createObjectStore(name, {{ keyPath }});
            for (const {{ key, value }} of records) {{
                if (keyPath) store.put(value);
                else store.put(Uint8Array.from(atob(value.base64), (it) => it.charCodeAt()), key);
            }}
        }});
        request.onsuccess = () => window.isStored = true;
        </script>"
    );
    let host = start_host([("/old.html".to_string(), page.into())].into());
    browser.open(&host.url("/old.html")).await;
    browser.wait_for("!!window.isStored").await;

    browser.open(&studio_url(&host, "")).await;
    let editor = open_listed_lesson(browser).await;
    editor.select_slide(4).await;
    editor.wait_for_slide_count("main img", 1).await;
    editor.wait_for_text(NOTES, "and an unsaved dräft").await;
    editor.select_slide(5).await;
    editor.click_control("Protocol").await;
    // Only the lines in view are in the page.
    editor.click_control("Go to line 33").await;
    let last_line = format!("{}?.lastElementChild.textContent", query(CODE));
    editor.wait_for(&format!("{last_line} === 'rol'")).await;

    let mut expected = unpack_folder(include_bytes!("../../kept/second-studio-copy.zip"));
    let mut saved = export_sources(editor).await;
    assert_contains(&saved, "content/slides.tsv", "café and an unsaved dräft");
    // A later version may have to search again.
    for name in ["content/slides.tsv", "content/.checks"] {
        saved.remove(name);
        expected.remove(name);
    }
    assert!(saved == expected, "{}", json!(Vec::from_iter(saved.keys())));
}

async fn click_in_editor(browser: &Browser, name: &str) {
    let click = format!("({}.click(), true)", control(name));
    browser.wait_for(&in_editor(&click)).await;
}

/// Opens the first lesson in the list, without entering the editor's frame.
async fn open_first_lesson(browser: &Browser) {
    browser.wait_for("!document.body.className").await;
    browser.wait_until_settled().await;
    let click = format!("({}.click(), true)", query("#lessons button"));
    browser.wait_for(&click).await;
    wait_for_slide(browser, EXAMPLE_TITLE).await;
}

async fn wait_until_removed_from_cache(browser: &Browser, name: &str) {
    let is_gone = format!("caches.match('{name}').then((kept) => !kept)");
    browser.wait_for(&is_gone).await;
}

async fn wait_for_message(browser: &Browser, words: &str) {
    let says = format!("{}.textContent.includes('{words}')", query("#said"));
    browser.wait_for(&says).await;
}

/// Returns a script for the result of a call on the database's list of lessons.
fn with_lessons(call: &str) -> String {
    format!(
        "new Promise((resolve) => indexedDB.open('synod-studio').onsuccess = ({{ target }}) => {{
            const changes = target.result.transaction('lessons', 'readwrite');
            const request = changes.objectStore('lessons').{call};
            changes.oncomplete = () => resolve(request.result ?? null);
            target.result.close();
        }})"
    )
}

async fn open_tab(browser: &Browser, address: &str) -> WindowHandle {
    let tab = browser.client.new_window(true).await;
    let tab = tab.expect("a tab can be opened").handle;
    switch_to(browser, tab.clone()).await;
    browser.open(address).await;
    tab
}

async fn switch_to(browser: &Browser, tab: WindowHandle) {
    let switched = browser.client.switch_to_window(tab).await;
    switched.expect("the tab is there");
}
