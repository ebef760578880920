//! Browser scenarios for the studio, most of them offline after the first visit.

use crate::import::imported::pdf_file_list;
use crate::studio::host::Host;
use diagnostic::Diagnostics;
use editor::starter;
use generator::archive::{self, Files};
use serde_json::json;
use std::ops::ControlFlow;
use support::browser::editor::{CODE, Editor, NOTES, SLIDE, TEXT, TITLE, control, query};
use support::browser::engine::Browser;
use support::studio_build::read_built_studio;
use synod::site::{self, Folder, Inputs};

/// Where the studio is on its website. The addresses of lessons contain `/deck/`, too.
pub const FOLDER: &str = "/my/deck/studio/";

/// The files of the studio, by their paths on its website.
pub fn studio_files() -> Files {
    let files = read_built_studio().1.into_iter();
    let files = files.map(|(name, bytes)| (format!("{FOLDER}{name}"), bytes));
    files.collect()
}

/// Serves the studio, and other files by their paths.
pub fn start_host(mut others: Files) -> Host {
    others.extend(studio_files());
    Host::start(others)
}

/// Serves a published lesson, too, in the folder `/theirs/`.
fn start_host_with_lesson(files: &Files) -> Host {
    let packed = archive::pack("theirs", files).expect("it is small");
    start_host([("/theirs/lesson.zip".to_string(), packed)].into())
}

/// The address of a file in the folder of the studio.
pub fn studio_url(host: &Host, name: &str) -> String {
    host.url(&format!("{FOLDER}{name}"))
}

/// Makes the current page keep its next download, because a driver cannot see where it goes.
const CATCH_DOWNLOAD: &str = "(window.made = null, URL.createObjectURL = (blob) => {
    window.blob = blob;
    return 'data:,';
}, HTMLAnchorElement.prototype.click = async function () {
    const bytes = [...new Uint8Array(await blob.arrayBuffer())];
    window.made = { name: this.download, type: blob.type, bytes };
}, true)";

/// Makes the browser's storage refuse the files of lessons, until `top.put` is restored.
const FILL_STORAGE: &str = "(top.put = top.IDBObjectStore.prototype.put,
    top.IDBObjectStore.prototype.put = () => { throw new DOMException('', 'QuotaExceededError'); },
    true)";

/// Whether the first screen is shown, with a picture on each card.
const HAS_PICTURES: &str = "!document.body.className && !!document.querySelector('#examples li') &&
    [...document.querySelectorAll('#examples li')]
        .every((card) => card.querySelector('img')?.naturalWidth > 0)";

/// The title of the small example.
pub const EXAMPLE_TITLE: &str = "One at a time";

/// Waits for the editor, and makes its frame the current one. Scripts reach the studio as `top`.
pub async fn enter_editor(browser: &Browser) -> Editor<'_> {
    Editor::attach_in_frame(browser, "#lesson").await
}

/// Wraps a script, so that it runs as if in the editor's frame. WebKit's driver cannot stay in that
/// frame: it loses it when the editor replaces the frame of its slide.
pub fn in_editor(script: &str) -> String {
    let frame = query("#lesson");
    format!("(function () {{ with ({frame}.contentWindow) return {script}; }})()")
}

/// Waits, outside the editor's frame, until the slide has a text.
pub async fn wait_for_slide(browser: &Browser, text: &str) {
    let has_text = format!("{SLIDE}.querySelector('main').textContent.includes('{text}')");
    browser.wait_for(&in_editor(&has_text)).await;
}

/// Opens the studio, and clicks one of the buttons that begin a lesson.
pub async fn begin_lesson<'a>(browser: &'a Browser, button: &str) -> (Host, Editor<'a>) {
    let host = start_host(Files::new());
    // Lessons link to this address.
    browser.open(&studio_url(&host, "index.html")).await;
    browser.click(button).await;
    wait_until_cached(browser).await;
    (host, enter_editor(browser).await)
}

/// Waits until the service worker has everything that the page needs.
pub async fn wait_until_cached(browser: &Browser) {
    // The page is cached last.
    let is_cached = "caches.match('./').then((page) => page?.text()).then((html) => \
                     !!html?.includes(document.scripts[0].getAttribute('src')))";
    browser.wait_for(is_cached).await;
}

/// Opens the small example, and goes on without a network, on the slide that plays.
async fn open_playing_slide(browser: &Browser) -> (Host, Editor<'_>) {
    let (host, editor) = begin_lesson(browser, "#new").await;
    host.website().is_offline = true;
    editor.select_slide(3).await;
    (host, editor)
}

/// Loads the studio anew, at an address that opens a lesson.
async fn open_lesson_at<'a>(browser: &'a Browser, address: &str) -> Editor<'a> {
    // When a driver reloads a page, it may bypass the cache.
    browser.open("about:blank").await;
    browser.open(address).await;
    enter_editor(browser).await
}

pub async fn current_address(browser: &Browser) -> String {
    let address = browser.client.current_url().await;
    address.expect("a page is open").to_string()
}

/// Goes back to the list of lessons.
pub async fn close_lesson(editor: Editor<'_>) {
    // A driver may wait for ever if its frame goes away during a click.
    editor.leave_frame().await;
    let back = "document.querySelector('#lesson').contentDocument.querySelector('.deck button')";
    editor.eval(&format!("({back}.click(), true)")).await;
    let is_listed = "!document.body.className && !!document.querySelector('#lessons button')";
    editor.wait_for(is_listed).await;
}

/// Opens the first lesson in the list.
pub async fn open_listed_lesson(browser: &Browser) -> Editor<'_> {
    browser.wait_until_settled().await;
    browser.click("#lessons button").await;
    enter_editor(browser).await
}

pub async fn change_title(editor: Editor<'_>, title: &str) {
    editor.replace_text(TITLE, title).await;
    editor.wait_until_saved().await;
    editor.wait_for_slide_text("h1", title).await;
}

/// Returns the name and the contents of the download that [`CATCH_DOWNLOAD`] waits for.
async fn take_download(browser: &Browser) -> (String, Vec<u8>) {
    browser.wait_for("!!window.made").await;
    let made = browser.eval("window.made").await;
    // A browser may show other types as a page, which then has the origin of the studio.
    assert_eq!(made["type"], "application/octet-stream");
    let bytes = serde_json::from_value(made["bytes"].clone()).expect("they are bytes");
    (made["name"].as_str().expect("it is text").into(), bytes)
}

/// Chooses an item of the menu *Export*, and returns its file.
async fn export(editor: Editor<'_>, item: &str) -> (String, Vec<u8>) {
    editor.eval(CATCH_DOWNLOAD).await;
    // An export must work while the editor is busy.
    editor.click_at_once(&control("Export")).await;
    editor.click_at_once(&control(item)).await;
    take_download(&editor).await
}

pub async fn export_sources(editor: Editor<'_>) -> Files {
    unpack_folder(&export(editor, "Editable copy").await.1)
}

/// Returns the files inside the only folder of an archive.
pub fn unpack_folder(bytes: &[u8]) -> Files {
    let files = archive::unpack(bytes)
        .expect("it is an archive")
        .into_iter();
    let files =
        files.map(|(name, bytes)| (name.split_once('/').expect("a folder").1.into(), bytes));
    files.collect()
}

pub fn assert_contains(files: &Files, name: &str, text: &str) {
    let contents = String::from_utf8_lossy(&files[name]);
    assert!(contents.contains(text), "{name} lacks {text}: {contents}");
}

/// Discards the browser's complaints about failed requests, which are expected offline. A response
/// with an error status is not among them: the studio asks for no page that it cannot serve.
pub async fn discard_network_errors(browser: &mut Browser) {
    let exceptions = browser.eval("window.errors ?? []").await;
    assert_eq!(exceptions, json!([]));
    let mut errors = browser.take_errors().await;
    errors.retain(|error| error.contains("responded with a status"));
    assert!(errors.is_empty(), "{errors:#?}");
}

/// An empty lesson gets a title, a slide and an animation. Its website has the same bytes as that
/// of `synod zip`.
pub async fn creates_and_exports_a_lesson(browser: &mut Browser) {
    let (host, editor) = begin_lesson(browser, "#empty").await;
    change_title(editor, "Mine alone").await;

    // From now on, everything comes from the browser.
    host.website().is_offline = true;
    let editor = open_lesson_at(browser, &current_address(browser).await).await;
    editor.wait_for_slide_text("h1", "Mine alone").await;
    editor.click_control("+ New slide").await;
    editor.type_text("Asking\tWritten offline").await;
    editor.click_control("Add an animation").await;
    editor.click_control("Client and server").await;
    editor.wait_for_text(CODE, "role").await;
    editor.wait_for_text(".checks", "All checks pass").await;

    let (copy_name, copy) = export(editor, "Editable copy").await;
    let (website_name, website) = export(editor, "Website").await;
    assert!(copy_name.starts_with("mine-alone-editable-"), "{copy_name}");
    assert_eq!(website_name, "mine-alone-website.zip");
    let (single_name, _) = export(editor, "Single file").await;
    assert_eq!(single_name, "mine-alone-slides.html");

    let content = unpack_folder(&copy).into_iter();
    let content = content
        .filter_map(|(name, bytes)| Some((name.strip_prefix("content/")?.to_string(), bytes)));
    let inputs = Inputs {
        content: Folder {
            name: "content".to_string(),
            files: content.collect(),
        },
        ..Inputs::default()
    };
    let site = site::build(
        &inputs,
        &mut |_| ControlFlow::Continue(()),
        &mut Diagnostics::new(),
    );
    let website = unpack_folder(&website);
    for (name, page) in site.expect("it has no mistakes").all_bytes() {
        assert!(website[&name] == *page, "{name} has other bytes");
    }
    assert_contains(&website, "overview.html", "Written offline");

    let editor = open_lesson_at(browser, &current_address(browser).await).await;
    editor.wait_for_selection(2).await;
    discard_network_errors(browser).await;
}

/// The whole way through the studio, driven from outside the editor's frame.
pub async fn works_from_first_screen_to_export(browser: &mut Browser) {
    let host = start_host(Files::new());
    browser.open(&studio_url(&host, "")).await;
    browser.click("#empty").await;
    wait_for_slide(browser, "Untitled").await;
    wait_until_cached(browser).await;
    host.website().is_offline = true;
    let wait_for = async |script: &str| browser.wait_for(&in_editor(script)).await;
    let click = async |name: &str| wait_for(&format!("({}.click(), true)", control(name))).await;

    click("+ New slide").await;
    browser.press_keys("Asking\u{e004}Written offline").await;
    wait_for_slide(browser, "Written offline").await;
    wait_for(&format!("({}.focus(), true)", query(NOTES))).await;
    browser.press_keys("Speak slowly").await;
    click("Add an animation").await;
    click("Client and server").await;
    wait_for(&format!("{}.textContent.includes('role')", query(CODE))).await;

    click("▶ Present").await;
    click("Rehearse with notes").await;
    let talk = query(".talk [title=Talk]");
    let notes = format!("{talk}.contentDocument.querySelector('#notes').innerText");
    wait_for(&format!("{notes}.includes('Speak slowly')")).await;
    click("Back to the editor").await;

    let address = current_address(browser).await;
    browser.open("about:blank").await;
    browser.open(&address).await;
    wait_for_slide(browser, "Written offline").await;
    wait_for(CATCH_DOWNLOAD).await;
    click("Export").await;
    click("Website").await;
    wait_for("!!window.made").await;
    browser.eval(&in_editor("!!(top.made = made)")).await;
    let website = unpack_folder(&take_download(browser).await.1);
    assert_contains(&website, "overview.html", "Written offline");

    click("All lessons").await;
    browser.wait_for(HAS_PICTURES).await;
    discard_network_errors(browser).await;
}

/// The first screen has a picture of each lesson, also if one was opened before they were drawn.
pub async fn shows_a_picture_of_each_lesson(browser: &mut Browser) {
    let (_host, editor) = begin_lesson(browser, "#examples li:last-child button").await;
    editor.select_slide(2).await;
    close_lesson(editor).await;
    browser.wait_for(HAS_PICTURES).await;
}

/// An author records a click on a client with a sentence, which becomes the slide's story.
pub async fn records_a_story_offline(browser: &mut Browser) {
    let (_host, editor) = open_playing_slide(browser).await;
    editor.click_control("Story").await;
    editor.click_control("Remove the question").await;
    editor.click_control("● Record a new story").await;
    editor.click_actor("client 1").await;
    editor
        .wait_for_text(".panel .hint", "Client 1 has the lock")
        .await;
    editor.type_text("The first one asks.\n").await;
    editor.click_control("■ Done").await;
    editor
        .wait_for_slide_text("#told", "The first one asks.")
        .await;
    discard_network_errors(browser).await;
}

/// A search runs beside the page, and the editor shows the run that it finds.
pub async fn shows_a_counterexample_offline(browser: &mut Browser) {
    let (_host, editor) = open_playing_slide(browser).await;
    let claim = "invariant kept\n    all s in servers: s.holder = none\n    say \"{s} lends it.\"";
    editor.click_control("Protocol").await;
    editor.wait_for_text(CODE, "role").await;
    editor.click_on(".cm-scroller").await;
    editor.press("Ctrl+End").await;
    let forms = json!({ "text/plain": format!("\n{claim}\n") });
    editor.paste(&forms, "[]").await;
    editor.wait_until_saved().await;
    editor.wait_for_text(".checks", "problem").await;
    editor.click_on(".checks").await;
    let step = "3. server lends the lock to client 1.";
    editor.wait_for_text("dialog .problem", step).await;
    discard_network_errors(browser).await;
}

/// A search that takes minutes holds up neither typing nor an export, and can be stopped.
pub async fn exports_a_draft_during_a_search(browser: &mut Browser) {
    let protocol = "role counter\n    n = 0\n    action tick by hand\n        \
                    when n < 99\n        n = n + 1\n\
                    invariant small\n    all a, b in counters: a.n + b.n < 1000\n\
                    search every order of 9 counters\n";
    let scenes = "[scene.count]\nprotocol = \"count\"\ncast = { counter = 2 }\n";
    let files = [
        ("deck.toml", "title = \"Long\"\n"),
        ("slides.tsv", "title\tsubtitle\tscene\nCounting\t\tcount\n"),
        ("scenes.toml", scenes),
        ("protocols/count.protocol", protocol),
    ];
    let host = start_host_with_lesson(&files.map(|(name, it)| (name.into(), it.into())).into());
    let address = studio_url(&host, "index.html#copy=/theirs/index.html");
    let editor = open_lesson_at(browser, &address).await;
    editor.find_element(".checks[data-state=running]").await;
    editor.replace_text(NOTES, "Typed meanwhile").await;
    editor.wait_until_saved().await;
    let (name, _) = export(editor, "Website").await;
    assert_eq!(name, "long-website-draft.zip");

    editor.click_on(".checks").await;
    editor.wait_for_text("dialog .search", "has searched").await;
    editor.click_control("Stop").await;
    editor.wait_for_text(".checks", "Not fully checked").await;
}

/// The presenter view has the notes that have just been typed, and leads back to the editor.
pub async fn rehearses_with_notes(browser: &mut Browser) {
    let (_host, editor) = open_playing_slide(browser).await;
    editor.replace_text(NOTES, "Speak slowly").await;
    editor.click_control("▶ Present").await;
    editor.click_control("Rehearse with notes").await;
    let notes = format!(
        "{}.contentDocument.querySelector('#notes')",
        query(".talk [title=Talk]")
    );
    editor
        .wait_for(&format!("{notes}.innerText.includes('Speak slowly')"))
        .await;
    editor.click_control("Back to the editor").await;
    editor.wait_for(&format!("!{}", query(".talk"))).await;
    discard_network_errors(browser).await;
}

/// The studio writes into a folder, and picks up changes from other programs. A change that cannot
/// be saved is not shown as saved.
pub async fn keeps_a_lesson_in_a_folder(browser: &mut Browser) {
    let host = start_host(Files::new());
    browser.open(&studio_url(&host, "")).await;
    // Nobody can answer the browser's own dialog here.
    let pick = "(window.showDirectoryPicker = async () => (await navigator.storage.getDirectory())
        .getDirectoryHandle('deck', { create: true }), true)";
    browser.eval(pick).await;
    browser.click("#folder").await;
    let editor = enter_editor(browser).await;
    change_title(editor, "Mine alone").await;

    let change = "(async () => {
        const folder = await (await top.showDirectoryPicker()).getDirectoryHandle('content');
        const file = await folder.getFileHandle('deck.toml');
        const text = await (await file.getFile()).text();
        const writer = await file.createWritable();
        await writer.write(text.replace('Mine alone', 'Theirs'));
        await writer.close();
        return text.includes('Mine alone');
    })()";
    assert_eq!(editor.eval(change).await, true);
    editor.wait_for_slide_text("h1", "Theirs").await;
    editor.wait_for_text(TITLE, "Theirs").await;

    let fill = "(top.FileSystemFileHandle.prototype.createWritable = async () => {
        throw new DOMException('', 'QuotaExceededError');
    }, true)";
    editor.eval(fill).await;
    editor.replace_text(TITLE, "Too much").await;
    editor.wait_for_text(".problem", "no room left").await;
    editor.wait_for_text(".saved", "Draft kept").await;
    editor.wait_for_slide_text("h1", "Theirs").await;
}

/// A link opens a lesson with scripts of its own. They run neither at once nor when the stored
/// lesson is opened later, and a saved copy still has them.
pub async fn withholds_scripts_of_a_lesson(browser: &mut Browser) {
    let script = "top.intruded = true";
    let head = format!("<head><script>{script}</script></head>");
    let files = starter::new_deck_files(None).into_iter();
    let mut files: Files = files
        .map(|(name, bytes)| (format!("content/{name}"), bytes))
        .collect();
    files.insert("templates/bundles/first.js".into(), script.into());
    files.insert("templates/partials/head.html".into(), head.into());
    let host = start_host_with_lesson(&files);

    let mut address = studio_url(&host, "index.html#copy=/theirs/lock.html");
    for _ in 0..2 {
        let editor = open_lesson_at(browser, &address).await;
        editor.wait_for_selection(3).await;
        let name = "templates/bundles/first.js";
        editor.wait_for_text(".own-templates", name).await;
        let saved = export_sources(editor).await;
        assert!(files.iter().all(|(name, bytes)| saved[name] == *bytes));
        assert_eq!(editor.eval("'intruded' in top").await, false);

        editor.wait_for("!top.location.hash.includes('copy')").await;
        address = current_address(browser).await;
    }
}

/// A lesson that the first version of the studio has stored opens with all its files.
pub async fn opens_a_lesson_of_the_first_studio(browser: &mut Browser) {
    let files = unpack_folder(include_bytes!("../../kept/first-studio-copy.zip"));
    let page = format!(
        "<!doctype html><meta charset=utf-8><link rel=icon href=data:,><script type=module>
        import {{ add }} from './shelf.js';
        const files = Object.entries({}).map(([name, bytes]) => [name, new Uint8Array(bytes)]);
        window.entry = await add('Kept', Object.fromEntries(files));
        </script>",
        json!(files)
    );
    let shelf = include_bytes!("../../kept/first-studio-shelf.js");
    let old = [("/old.html", page.as_bytes()), ("/shelf.js", shelf)];
    let host = start_host(old.map(|(path, it)| (path.into(), it.into())).into());
    browser.open(&host.url("/old.html")).await;
    browser.wait_for("!!window.entry").await;

    browser.open(&studio_url(&host, "")).await;
    let editor = open_listed_lesson(browser).await;
    editor.wait_for_slide_text("h1", "Kept").await;
    editor.select_slide(2).await;
    editor.wait_for_slide_count("main img", 1).await;
    editor.select_slide(3).await;
    editor.wait_for_slide_count("#told li", 4).await;
    let saved = export_sources(editor).await;
    // A later version may have to search again.
    let is_kept = |name: &String| name.ends_with(".checks") || saved[name] == files[name];
    assert!(files.keys().all(is_kept));
}

/// After one visit, both addresses of the studio open without a network.
pub async fn opens_offline_at_each_address(browser: &mut Browser) {
    let host = start_host(Files::new());
    browser.open(&studio_url(&host, "index.html")).await;
    browser.click("#new").await;
    wait_for_slide(browser, EXAMPLE_TITLE).await;
    wait_until_cached(browser).await;
    host.website().is_offline = true;
    for name in ["index.html", "", "index.html?from=mail"] {
        browser.open("about:blank").await;
        browser.open(&studio_url(&host, name)).await;
        browser.click("#lessons button").await;
        wait_for_slide(browser, EXAMPLE_TITLE).await;
    }
    discard_network_errors(browser).await;
}

/// The address of a closed lesson leads back to it, also while a page of the website is open that
/// is not the studio.
pub async fn closed_lesson_links_back(browser: &mut Browser) {
    let page = "<!doctype html><link rel=icon href=data:,><iframe></iframe>";
    let host = start_host([("/other.html".to_string(), page.into())].into());
    browser.open(&studio_url(&host, "")).await;
    browser.click("#new").await;
    wait_for_slide(browser, EXAMPLE_TITLE).await;
    let lesson = browser.eval(&in_editor("document.URL")).await;

    browser.open(&host.url("/other.html")).await;
    let frame = query("iframe");
    browser.eval(&format!("{frame}.src = {lesson}")).await;
    let link = format!("{frame}.contentDocument.querySelector('a')");
    browser.wait_for(&format!("!!{link}")).await;
    let again = browser.eval(&format!("{link}.href")).await;
    browser.open(again.as_str().expect("it is a link")).await;
    wait_for_slide(browser, EXAMPLE_TITLE).await;
    // The scenario itself has asked for the closed lesson.
    let mut errors = browser.take_errors().await;
    errors.retain(|error| !error.contains("/.editor"));
    assert!(errors.is_empty(), "{errors:#?}");
}

/// Ctrl+Shift+R loads the page without its service worker.
pub async fn survives_a_forced_reload(browser: &mut Browser) {
    let (_host, editor) = begin_lesson(browser, "#new").await;
    change_title(editor, "Mine alone").await;
    editor.leave_frame().await;
    browser.eval("window.isOld = true").await;
    let reload = json!({ "ignoreCache": true });
    browser.send_cdp_command("Page.reload", reload).await;
    browser.wait_for("!window.isOld").await;
    let editor = enter_editor(browser).await;
    editor.wait_for_slide_text("h1", "Mine alone").await;
    change_title(editor, "Mine again").await;
}

/// When the browser has no room left, the lesson still opens, can be saved as a copy, and can be
/// removed.
pub async fn saves_a_copy_with_full_storage(browser: &mut Browser) {
    let (host, editor) = begin_lesson(browser, "#new").await;
    change_title(editor, "Mine alone").await;
    // The files of the studio have to come from the network, and cannot be cached again.
    editor.eval("caches.delete('synod-studio')").await;
    let origin = host.url("");
    let quota = json!({ "origin": origin, "quotaSize": 1 });
    browser
        .send_cdp_command("Storage.overrideQuotaForOrigin", quota)
        .await;

    browser.open("about:blank").await;
    browser.open(&studio_url(&host, "")).await;
    let editor = open_listed_lesson(browser).await;
    assert_contains(
        &export_sources(editor).await,
        "content/deck.toml",
        "Mine alone",
    );

    close_lesson(editor).await;
    browser.eval(CATCH_DOWNLOAD).await;
    browser.click("[aria-label^=Save]").await;
    let (_, copy) = take_download(browser).await;
    assert_contains(&unpack_folder(&copy), "content/deck.toml", "Mine alone");
    browser.eval("(window.confirm = () => true, true)").await;
    browser.click("[aria-label^=Remove]").await;
    browser
        .wait_for("document.querySelector('#own').hidden")
        .await;

    let quota = json!({ "origin": origin });
    browser
        .send_cdp_command("Storage.overrideQuotaForOrigin", quota)
        .await;
}

/// A presenter window that stays open does not count as another tab with the lesson.
pub async fn reopens_beside_a_presenter_window(browser: &mut Browser) {
    let (_host, editor) = begin_lesson(browser, "#new").await;
    let add = "(top.other = top.document.createElement('iframe'),
        top.other.src = new URL('present.html', document.URL),
        top.document.body.append(top.other), true)";
    editor.eval(add).await;
    let has_loaded = "!!top.other.contentDocument.querySelector('script[data-build]')";
    editor.wait_for(has_loaded).await;
    // The request for the next slide would fail while the lesson is closed.
    let is_ahead = "!!top.other.contentDocument.querySelector('[data-ahead][data-loaded]')";
    editor.wait_for(is_ahead).await;

    close_lesson(editor).await;
    let is_taken_over = "navigator.locks.query().then(({ held }) => \
                         held.length === 1 && held[0].name.startsWith('synod-live'))";
    browser.wait_for(is_taken_over).await;
    change_title(open_listed_lesson(browser).await, "Mine again").await;
}

/// A page that the browser keeps for Back holds no lock, and opens its lesson again on its return.
pub async fn releases_the_lesson_of_a_cached_page(browser: &mut Browser) {
    let (_host, editor) = begin_lesson(browser, "#new").await;
    editor.replace_text(TITLE, "Just typed").await;
    editor.leave_frame().await;
    // Whether a browser really keeps a page depends on what the page is doing at that moment.
    let send =
        |name| format!("dispatchEvent(new PageTransitionEvent('{name}', {{ persisted: true }}))");
    browser.eval(&send("pagehide")).await;
    let is_free = "navigator.locks.query().then(({ held }) => !held.length)";
    browser.wait_for(is_free).await;

    let show = format!("(setTimeout(() => {}), true)", send("pageshow"));
    browser.eval(&show).await;
    wait_for_slide(browser, "Just typed").await;
}

/// An export and every way out of the lesson get a text that has only just been typed.
pub async fn keeps_what_has_just_been_typed(browser: &mut Browser) {
    let (_host, editor) = begin_lesson(browser, "#new").await;
    editor.replace_text(TITLE, "First draft").await;
    assert_contains(
        &export_sources(editor).await,
        "content/deck.toml",
        "First draft",
    );

    editor.replace_text(TITLE, "Second draft").await;
    close_lesson(editor).await;
    let editor = open_listed_lesson(browser).await;
    editor.wait_for_slide_text("h1", "Second draft").await;

    let address = current_address(browser).await;
    editor.replace_text(TITLE, "Third draft").await;
    let editor = open_lesson_at(browser, &address).await;
    editor.wait_for_slide_text("h1", "Third draft").await;
}

/// While a text cannot be stored, nothing claims that it is, even on another slide. It is there
/// when the lesson is opened again, and is saved as soon as there is room.
pub async fn keeps_a_refused_text(browser: &mut Browser) {
    let (_host, editor) = begin_lesson(browser, "#new").await;
    editor.select_slide(2).await;
    editor.eval(FILL_STORAGE).await;
    editor.replace_text(TEXT, "Too much").await;
    editor.wait_for_text(".problem", "no room left").await;
    editor.select_slide(1).await;
    editor.wait_for_text(".saved", "Draft kept").await;
    export_sources(editor).await;
    editor
        .wait_for_text(".toasts", "Unsaved changes are not included")
        .await;

    close_lesson(editor).await;
    let editor = open_listed_lesson(browser).await;
    editor.select_slide(2).await;
    editor.wait_for_text(TEXT, "Too much").await;
    editor.wait_for_text(".saved", "Draft kept").await;

    let editor = open_lesson_at(browser, &current_address(browser).await).await;
    editor.wait_for_slide_text("main", "Too much").await;
    editor.wait_until_saved().await;
}

/// The drafts of a lesson go with it.
pub async fn removes_the_drafts_of_a_lesson(browser: &mut Browser) {
    let (_host, editor) = begin_lesson(browser, "#empty").await;
    editor.eval(FILL_STORAGE).await;
    editor.replace_text(TITLE, "Too much").await;
    close_lesson(editor).await;
    let has_draft = "JSON.stringify(localStorage).includes('Too much')";
    assert_eq!(browser.eval(has_draft).await, true);

    browser.eval("(window.confirm = () => true, true)").await;
    browser.click("[aria-label^=Remove]").await;
    browser.wait_for(&format!("!{has_draft}")).await;
}

/// The editor's shortcuts work without a click, whenever a lesson has been opened.
pub async fn editor_gets_the_keyboard_focus(browser: &mut Browser) {
    let (_host, mut editor) = begin_lesson(browser, "#empty").await;
    for number in [2, 3] {
        editor.wait_for("document.hasFocus()").await;
        editor.press("Ctrl+m").await;
        editor.wait_for_selection(2).await;
        editor.select_slide(number).await;
        close_lesson(editor).await;
        editor = open_listed_lesson(browser).await;
    }
}

/// A link to a published lesson names the files that are left out, and explains a missing network.
pub async fn reports_files_left_out_of_a_copy(browser: &mut Browser) {
    let files = starter::new_deck_files(None).into_iter();
    let mut files: Files = files.collect();
    files.insert("README.md".into(), "Read me".into());
    let host = start_host_with_lesson(&files);
    let address = studio_url(&host, "index.html#copy=/theirs/index.html");
    let says = |words| format!("document.querySelector('#said').textContent.includes('{words}')");

    browser.open(&address).await;
    browser.wait_for(&says("README.md")).await;
    wait_until_cached(browser).await;

    host.website().is_offline = true;
    browser.open("about:blank").await;
    browser.open(&address).await;
    browser.wait_for(&says("Check your network")).await;
    discard_network_errors(browser).await;
}

/// The reader is loaded only for this. A PDF makes a lesson, and a newer one updates it.
pub async fn imports_a_pdf(browser: &mut Browser) {
    let host = start_host(Files::new());
    browser.open(&studio_url(&host, "index.html")).await;
    wait_until_cached(browser).await;
    let has_reader = "caches.match(new URL('pdf.wasm.xz', document.scripts[0].src)).then(Boolean)";
    assert_eq!(browser.eval(has_reader).await, false);

    let drop = |pages: &[&str]| {
        format!(
            "document.body.dispatchEvent(Object.assign(new Event('drop', {{ bubbles: true }}), \
             {{ dataTransfer: {{ types: ['Files'], files: {} }} }}))",
            pdf_file_list(pages)
        )
    };
    let first = "Quorums\nAny two majorities share a server";
    browser.eval(&drop(&[first])).await;
    wait_for_slide(browser, "Any two majorities").await;
    browser
        .eval(&in_editor(&drop(&[first, "Learn\nCount the votes"])))
        .await;
    wait_for_slide(browser, "Count the votes").await;
}
