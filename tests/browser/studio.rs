//! Browser scenarios for the studio, most of them offline after the first visit.

use crate::deck::repository_root;
use crate::edit;
use crate::engine::Browser;
use crate::player;
use serde_json::json;
use std::collections::BTreeMap;
use std::fs;
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::ops::ControlFlow;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use synod::archive::{self, Files};
use synod::diagnostic::Diagnostics;
use synod::site::{self, Folder, Inputs};
use synod::workspace::starter;

/// Where the studio is on its website. The addresses of lessons contain `/deck/`, too.
const FOLDER: &str = "/my/deck/studio/";

/// A web server for the files of the studio. Without a network, it hangs up.
struct Host {
    port: u16,
    has_network: Arc<AtomicBool>,
}

impl Host {
    fn start() -> Host {
        Host::start_with_files(Files::new())
    }

    /// The address of a file in the folder of the studio.
    fn address(&self, name: &str) -> String {
        format!("http://127.0.0.1:{}{FOLDER}{name}", self.port)
    }

    /// Serves other files, too, by their paths.
    fn start_with_files(others: Files) -> Host {
        let page = repository_root().join("target/studio/page");
        assert!(
            page.join("synod.wasm.xz").exists(),
            "there is no studio in {}; `src/studio/build` builds it",
            page.display()
        );
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
        let port = listener.local_addr().expect("it listens").port();
        let has_network = Arc::new(AtomicBool::new(true));

        let is_on = Arc::clone(&has_network);
        std::thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                if is_on.load(Ordering::Relaxed) {
                    let _ = serve_file(stream, &page, &others);
                }
            }
        });
        Host { port, has_network }
    }
}

/// Sends a file, as any web server does.
fn serve_file(mut stream: TcpStream, folder: &Path, others: &Files) -> std::io::Result<()> {
    let mut request = Vec::new();
    let mut byte = [0];
    while !request.ends_with(b"\r\n\r\n") && stream.read(&mut byte)? > 0 {
        request.push(byte[0]);
    }

    let request = String::from_utf8_lossy(&request);
    let path = request.split(['?', ' ']).nth(1).unwrap_or_default();
    let name = match path.strip_prefix(FOLDER) {
        Some("") => "index.html",
        Some(name) => name,
        None => path.trim_start_matches('/'),
    };
    let kind = match name.rsplit('.').next() {
        Some("html") => "text/html",
        Some("js") => "text/javascript",
        _ => "application/octet-stream",
    };
    let body = others.get(path).cloned();
    let (status, body) = match body.or_else(|| fs::read(folder.join(name)).ok()) {
        Some(body) => ("200 OK", body),
        None => ("404 Not Found", Vec::new()),
    };
    let length = body.len();
    write!(
        stream,
        "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {length}\r\n\
         Connection: close\r\n\r\n"
    )?;
    stream.write_all(&body)
}

/// The document of the slide in the studio.
const SLIDE: &str = "document.querySelector('iframe').contentDocument";

/// Waits until the slide has this headline and is editable.
async fn wait_for_headline(browser: &Browser, words: &str) {
    let is_there =
        format!("!!{SLIDE}?.querySelector('h1[data-edits]')?.textContent.includes('{words}')");
    browser.wait_for(&is_there).await;
}

/// Clicks the headline and replaces its text.
async fn change_headline(browser: &Browser, words: &str) {
    type_headline(browser, words).await;
    wait_for_headline(browser, words).await;
}

async fn type_headline(browser: &Browser, words: &str) {
    draft_headline(browser, words).await;
    browser.press_keys("\u{e007}").await;
}

/// Types another headline, and leaves its field open.
async fn draft_headline(browser: &Browser, words: &str) {
    let field = format!("{SLIDE}.querySelector('#synod-edit').shadowRoot.querySelector('.field')");
    browser
        .eval(&format!("({SLIDE}.querySelector('h1').click(), true)"))
        .await;
    browser.wait_for(&format!("!!{field}")).await;
    browser
        .eval(&format!("({field}.focus(), {field}.select(), true)"))
        .await;
    browser.press_keys(words).await;
}

/// Clicks a button, and returns the files of the archive that it downloads.
async fn download_archive(browser: &Browser, button: &str) -> Files {
    // A driver cannot see where a browser puts downloads.
    browser
        .eval(
            "(URL.createObjectURL = (blob) => { blob.arrayBuffer().then((bytes) => \
             window.made = [...new Uint8Array(bytes)]); window.type = blob.type; \
             return 'data:,'; }, HTMLAnchorElement.prototype.click = () => {}, \
             window.made = null, true)",
        )
        .await;
    browser.click(button).await;
    browser.wait_for("!!window.made").await;
    // A browser may show other types as a page, which then has the origin of the studio.
    assert_eq!(
        browser.eval("window.type").await,
        "application/octet-stream"
    );
    let made: Vec<u8> = serde_json::from_value(browser.eval("window.made").await).expect("bytes");
    archive::unpack(&made).expect("it is an archive")
}

/// Returns the files inside the only folder of an archive.
fn strip_top_folder(files: Files) -> BTreeMap<String, Vec<u8>> {
    let files = files.into_iter();
    let files =
        files.map(|(name, bytes)| (name.split_once('/').expect("a folder").1.into(), bytes));
    files.collect()
}

/// Opens the studio, and begins a new lesson there.
async fn open_new_lesson(browser: &Browser) -> Host {
    let host = Host::start();
    // Lessons link to this address.
    browser.open(&host.address("index.html")).await;
    browser.click("#new").await;
    browser
        .wait_for(&format!("!!{SLIDE}?.querySelector('h1[data-edits]')"))
        .await;
    // By then, the service worker has cached everything that the page needs.
    browser
        .wait_for("caches.match('code.js').then((kept) => !!kept)")
        .await;
    host
}

/// Wraps a script so that its `document` is the slide instead of the studio. Not every driver can
/// stay in a frame that loads another page.
fn in_slide_frame(script: &str) -> String {
    format!("((document) => {script})({SLIDE})")
}

/// Begins a new lesson, and goes on without a network, on the slide with a picture that plays.
async fn open_playing_slide(browser: &Browser) -> Host {
    let host = open_new_lesson(browser).await;
    host.has_network.store(false, Ordering::Relaxed);
    let go = "(document.location.assign(new URL('lock.html', document.baseURI)), true)";
    browser.eval(&in_slide_frame(go)).await;
    let is_there = "!!document.querySelector('svg [data-actor]') && \
                    !!document.querySelector('[data-edits]')";
    browser.wait_for(&in_slide_frame(is_there)).await;
    host
}

/// An author records a click on a client with a sentence, which becomes the slide's story.
pub async fn records_a_story_offline(browser: &mut Browser) {
    let _host = open_playing_slide(browser).await;
    browser.eval(&in_slide_frame(&edit::press("Story"))).await;
    let records = format!("!!{}.querySelector('.records')", edit::DESK);
    browser.wait_for(&in_slide_frame(&records)).await;
    // The slide has a story already, which the author agrees to replace.
    let agree = "(document.defaultView.confirm = () => true, true)";
    browser.eval(&in_slide_frame(agree)).await;
    browser.eval(&in_slide_frame(&edit::press("Record"))).await;
    browser
        .wait_for(&in_slide_frame(
            "document.body.hasAttribute('data-records')",
        ))
        .await;

    // A person would have clicked the slide, which then hears the keys.
    let click = "dispatchEvent(new MouseEvent('click', { bubbles: true }))";
    let click = format!(
        "({}.{click}, document.defaultView.focus(), true)",
        player::actor_element_script("client 1")
    );
    browser.eval(&in_slide_frame(&click)).await;
    browser.press_keys("The first one asks.\u{e007}").await;
    let is_written = format!("!!{}.querySelector('.records li')", edit::DESK);
    browser.wait_for(&in_slide_frame(&is_written)).await;
    browser.eval(&in_slide_frame(&edit::press("Done"))).await;

    let is_told = "!!document.querySelector('#told')?.textContent.includes('The first one asks.')";
    browser.wait_for(&in_slide_frame(is_told)).await;
    discard_network_errors(browser).await;
}

/// A search runs beside the page, and the page shows the run that it finds.
pub async fn shows_a_counterexample_offline(browser: &mut Browser) {
    let _host = open_playing_slide(browser).await;
    let claim =
        "invariant kept\\n    all s in servers: s.holder = none\\n    say \"{s} lends it.\"";
    let save = format!(
        "(async () => {{
            const ask = async (question) => (await fetch(new URL('.edit', document.baseURI), {{
                method: 'POST', body: JSON.stringify(question) }})).json();
            const file = 'protocols/lock.protocol';
            const {{ text: code }} = await ask({{ do: 'file', file }});
            const text = `${{code}}\\n{claim}\\n`;
            return (await ask({{ do: 'save_file', file, before: code, text }})).saved;
        }})()"
    );
    let saved = browser.eval(&in_slide_frame(&save)).await;
    assert_eq!(saved, "protocols/lock.protocol");

    let run = "!!document.querySelector('#synod-mistakes')?.textContent\
               .includes('3. server 1 lends the lock to client 1.')";
    browser.wait_for(&in_slide_frame(run)).await;
    discard_network_errors(browser).await;
}

/// Discards the browser's complaints about failed requests, which are expected offline.
async fn discard_network_errors(browser: &mut Browser) {
    browser.take_errors().await;
}

/// The studio writes into a folder, and picks up changes from other programs. A change that cannot
/// be saved is not shown as saved.
pub async fn keeps_a_lesson_in_a_folder(browser: &mut Browser) {
    let host = Host::start();
    browser.open(&host.address("")).await;
    // Nobody can answer the browser's own dialog here.
    browser
        .eval(
            "(window.showDirectoryPicker = async () => (await navigator.storage.getDirectory())\
             .getDirectoryHandle('deck', { create: true }), true)",
        )
        .await;
    browser.click("#folder").await;
    browser
        .wait_for(&format!("!!{SLIDE}?.querySelector('h1[data-edits]')"))
        .await;
    assert_eq!(
        browser.text_content("#saved").await,
        "Saved in the folder deck"
    );
    change_headline(browser, "Mine alone").await;

    let change = "(async () => {
        const folder = await (await showDirectoryPicker()).getDirectoryHandle('content');
        const file = await folder.getFileHandle('deck.toml');
        const text = await (await file.getFile()).text();
        const writer = await file.createWritable();
        await writer.write(text.replace('Mine alone', 'Theirs'));
        await writer.close();
        return text.includes('Mine alone');
    })()";
    assert_eq!(browser.eval(change).await, true);
    wait_for_headline(browser, "Theirs").await;

    browser
        .eval(
            "(FileSystemFileHandle.prototype.createWritable = async () => {
                 throw new DOMException('', 'QuotaExceededError');
             }, true)",
        )
        .await;
    type_headline(browser, "Too much").await;
    let note = format!(
        "{SLIDE}.querySelector('#synod-edit').shadowRoot.querySelector('.note')?.textContent\
         .includes('there is no room left')"
    );
    browser.wait_for(&note).await;
    wait_for_headline(browser, "Theirs").await;
    discard_network_errors(browser).await;
}

/// A new deck, a changed text, and an archive with the same slides as those of `synod zip`.
pub async fn creates_and_exports_a_lesson(browser: &mut Browser) {
    let host = open_new_lesson(browser).await;
    change_headline(browser, "Mine alone").await;

    // From now on, everything comes from the browser.
    host.has_network.store(false, Ordering::Relaxed);
    let lesson = browser.client.current_url().await;
    let lesson = lesson.expect("a page is open").to_string();
    // When a driver reloads a page, it may bypass the cache.
    browser.open("about:blank").await;
    browser.open(&lesson).await;
    wait_for_headline(browser, "Mine alone").await;
    change_headline(browser, "Mine, offline").await;

    let sources = strip_top_folder(download_archive(browser, "#save").await);
    let slides = strip_top_folder(download_archive(browser, "#zip").await);
    let content = sources.into_iter();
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
    let site = site.expect("it has no mistakes");
    for (name, page) in site.all_bytes() {
        assert!(slides[&name] == *page, "{name} has other bytes");
    }
    assert!(String::from_utf8_lossy(&slides["index.html"]).contains("Mine, offline"));

    discard_network_errors(browser).await;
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
    let packed = archive::pack("theirs", &files).expect("it is small");
    let host = Host::start_with_files([("/theirs/lesson.zip".to_string(), packed)].into());

    let mut address = host.address("index.html#copy=/theirs/index.html");
    for _ in 0..2 {
        browser.open("about:blank").await;
        browser.open(&address).await;
        wait_for_headline(browser, "").await;
        assert_eq!(browser.eval("'intruded' in window").await, false);
        let notice = browser.text_content("#withheld").await;
        assert!(notice.contains("templates/bundles/first.js"), "{notice}");

        browser.wait_for("!location.hash.includes('copy')").await;
        let stored = browser.client.current_url().await;
        address = stored.expect("a page is open").to_string();
    }

    let saved = strip_top_folder(download_archive(browser, "#save").await);
    assert!(files.iter().all(|(name, bytes)| saved[name] == *bytes));
    browser.click("#back").await;
    let is_hidden = "document.querySelector('#withheld').hidden";
    assert_eq!(browser.eval(is_hidden).await, true);
}

/// After one visit, both addresses of the studio open without a network.
pub async fn opens_offline_at_each_address(browser: &mut Browser) {
    let host = open_new_lesson(browser).await;
    host.has_network.store(false, Ordering::Relaxed);
    for name in ["index.html", "", "index.html?from=mail"] {
        browser.open("about:blank").await;
        browser.open(&host.address(name)).await;
        browser.click("#lessons button").await;
        wait_for_headline(browser, "").await;
    }
    discard_network_errors(browser).await;
}

/// The address of a closed lesson leads back to it, also while a page of the website is open that
/// is not the studio.
pub async fn closed_lesson_links_back(browser: &mut Browser) {
    let page = "<!doctype html><link rel=icon href=data:,><iframe></iframe>";
    let host = Host::start_with_files([("/other.html".to_string(), page.into())].into());
    browser.open(&host.address("")).await;
    browser.click("#new").await;
    wait_for_headline(browser, "").await;
    let lesson = browser.eval(&format!("{SLIDE}.URL")).await;

    browser.open(&host.address("../../../other.html")).await;
    let show = format!("document.querySelector('iframe').src = {lesson}");
    browser.eval(&show).await;
    let link = format!("{SLIDE}.querySelector('a')");
    browser.wait_for(&format!("!!{link}")).await;
    let again = browser.eval(&format!("{link}.href")).await;
    browser.open(again.as_str().expect("it is a link")).await;
    wait_for_headline(browser, "").await;
    discard_network_errors(browser).await;
}

/// Ctrl+Shift+R loads the page without its service worker.
pub async fn survives_a_forced_reload(browser: &mut Browser) {
    let _host = open_new_lesson(browser).await;
    change_headline(browser, "Mine alone").await;
    browser.eval("window.isOld = true").await;
    let reload = json!({ "ignoreCache": true });
    browser.send_cdp_command("Page.reload", reload).await;
    browser.wait_for("!window.isOld").await;
    wait_for_headline(browser, "Mine alone").await;
    change_headline(browser, "Mine again").await;
}

/// When the browser has no room left, the lesson still opens, can be saved as a copy, and can be
/// removed.
pub async fn saves_a_copy_with_full_storage(browser: &mut Browser) {
    let host = open_new_lesson(browser).await;
    change_headline(browser, "Mine alone").await;
    // The files of the studio have to come from the network, and cannot be cached again.
    browser.eval("caches.delete('synod-studio')").await;
    let origin = format!("http://127.0.0.1:{}", host.port);
    let quota = json!({ "origin": origin, "quotaSize": 1 });
    browser
        .send_cdp_command("Storage.overrideQuotaForOrigin", quota)
        .await;
    let is_whole = |files: Files| {
        String::from_utf8_lossy(&strip_top_folder(files)["content/deck.toml"])
            .contains("Mine alone")
    };

    browser.open("about:blank").await;
    browser.open(&host.address("")).await;
    browser.click("#lessons button").await;
    wait_for_headline(browser, "Mine alone").await;
    assert!(is_whole(download_archive(browser, "#save").await));

    browser.click("#back").await;
    browser.wait_for("document.body.ariaBusy === 'false'").await;
    assert!(is_whole(
        download_archive(browser, "[aria-label^=Save]").await
    ));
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
    let _host = open_new_lesson(browser).await;
    let add = format!(
        "(window.other = document.createElement('iframe'), \
         other.src = new URL('present.html', {SLIDE}.URL), document.body.append(other), true)"
    );
    browser.eval(&add).await;
    let has_loaded = "!!other.contentDocument.querySelector('script[data-build]')";
    browser.wait_for(has_loaded).await;

    browser.click("#back").await;
    let is_taken_over = "navigator.locks.query().then(({ held }) => \
                         held.length === 1 && held[0].name.startsWith('synod-live'))";
    browser.wait_for(is_taken_over).await;
    browser.click("#lessons button").await;
    wait_for_headline(browser, "").await;
    discard_network_errors(browser).await;
}

/// Whether the slide makes the browser ask before it goes away. Drivers answer the dialog itself.
async fn asks_before_leaving(browser: &Browser) -> bool {
    let leave = "document.defaultView.dispatchEvent(new Event('beforeunload', {cancelable: true}))";
    browser.eval(&in_slide_frame(leave)).await == false
}

/// The buttons of the top bar wait for a text that is being typed, and other ways out ask.
pub async fn saves_typed_text_or_asks(browser: &mut Browser) {
    let _host = open_new_lesson(browser).await;
    assert!(!asks_before_leaving(browser).await);
    draft_headline(browser, "First draft").await;
    assert!(asks_before_leaving(browser).await);
    let saved = strip_top_folder(download_archive(browser, "#save").await);
    assert!(String::from_utf8_lossy(&saved["content/deck.toml"]).contains("First draft"));

    browser.click("#back").await;
    browser.wait_for("!document.body.className").await;
    browser.wait_for("document.body.ariaBusy === 'false'").await;
    browser.click("#lessons button").await;
    wait_for_headline(browser, "First draft").await;
    draft_headline(browser, "Second draft").await;
    // This click leaves the field no time to lose the focus.
    browser
        .eval("document.querySelector('#back').click()")
        .await;
    browser.wait_for("document.body.ariaBusy === 'false'").await;
    browser.click("#lessons button").await;
    wait_for_headline(browser, "Second draft").await;
}

/// While a text cannot be stored, nothing claims that it is, and leaving the lesson asks.
pub async fn keeps_a_refused_text(browser: &mut Browser) {
    let _host = open_new_lesson(browser).await;
    let fill = "(window.put = IDBObjectStore.prototype.put, IDBObjectStore.prototype.put = () => {
        throw new DOMException('', 'QuotaExceededError');
    }, window.confirm = () => !(window.hasAsked = true), true)";
    browser.eval(fill).await;
    type_headline(browser, "Too much").await;
    let bar = in_slide_frame(&format!("{}.querySelector('.bar p')", edit::DESK));
    let is_refused = format!("{bar}.textContent.includes('no room left')");
    browser.wait_for(&is_refused).await;
    let status = browser.text_content("#saved").await;
    assert_eq!(status, "The last change could not be stored");
    assert!(asks_before_leaving(browser).await);

    download_archive(browser, "#save").await;
    assert!(
        browser
            .text_content("#said")
            .await
            .contains("lacks the text")
    );
    browser.click("#back").await;
    browser.wait_for("!!window.hasAsked").await;

    browser.eval("!!(IDBObjectStore.prototype.put = put)").await;
    browser.press_keys("\u{e007}").await;
    wait_for_headline(browser, "Too much").await;
    assert_eq!(
        browser.text_content("#saved").await,
        "Saved in this browser"
    );
}

/// The arrow keys turn the slides after opening a lesson, and after a click in the top bar.
pub async fn slide_keeps_keyboard_focus(browser: &mut Browser) {
    let _host = open_new_lesson(browser).await;
    let has_focus = format!("{SLIDE}.hasFocus()");
    browser.wait_for(&has_focus).await;
    download_archive(browser, "#save").await;
    assert_eq!(browser.eval(&has_focus).await, true);

    browser.click("#back").await;
    browser.wait_for("document.body.ariaBusy === 'false'").await;
    browser.click("#lessons button").await;
    wait_for_headline(browser, "").await;
    let first = browser.eval(&format!("{SLIDE}.URL")).await;
    browser.press_keys("\u{e014}").await;
    browser.wait_for(&format!("{SLIDE}.URL !== {first}")).await;
}

/// A link to a published lesson names the files that are left out, and explains a missing network.
pub async fn reports_files_left_out_of_a_copy(browser: &mut Browser) {
    let files = starter::new_deck_files(None).into_iter();
    let mut files: Files = files.collect();
    files.insert("README.md".into(), "Read me".into());
    let packed = archive::pack("theirs", &files).expect("it is small");
    let host = Host::start_with_files([("/theirs/lesson.zip".to_string(), packed)].into());
    let address = host.address("index.html#copy=/theirs/index.html");
    let says = |words| format!("document.querySelector('#said').textContent.includes('{words}')");

    browser.open(&address).await;
    browser.wait_for(&says("README.md")).await;
    browser
        .wait_for("caches.match('code.js').then((kept) => !!kept)")
        .await;

    host.has_network.store(false, Ordering::Relaxed);
    browser.open("about:blank").await;
    browser.open(&address).await;
    browser.wait_for(&says("Check your network")).await;
    discard_network_errors(browser).await;
}

/// A download and "All lessons" name the slide of a draft, although another slide is open.
pub async fn warns_of_drafts_on_other_slides(browser: &mut Browser) {
    let _host = open_new_lesson(browser).await;
    let fill = "(IDBObjectStore.prototype.put = () => {
        throw new DOMException('', 'QuotaExceededError');
    }, window.confirm = (question) => !(window.question = question), true)";
    browser.eval(fill).await;
    type_headline(browser, "Too much").await;
    let note = format!("!!{}.querySelector('.note:not([hidden])')", edit::DESK);
    browser.wait_for(&in_slide_frame(&note)).await;
    // Removing the editor lets the page go without a question.
    let leave = "(document.querySelector('#synod-edit').remove(), \
                 document.location.assign(new URL('lock.html', document.baseURI)), true)";
    browser.eval(&in_slide_frame(leave)).await;
    browser
        .wait_for("location.hash.includes('lock.html')")
        .await;

    download_archive(browser, "#save").await;
    let message = browser.text_content("#said").await;
    assert!(message.contains("your drafts in the slide"), "{message}");
    browser.click("#back").await;
    browser
        .wait_for("!!window.question?.includes('drafts in the slide')")
        .await;
    browser.eval("(window.confirm = () => true, true)").await;
    browser.click("#back").await;
    browser.wait_for("!document.body.className").await;
}

/// An open tab goes on with its own scripts after the website has got another version.
pub async fn survives_a_deployment(browser: &mut Browser) {
    let host = open_new_lesson(browser).await;
    browser.wait_for("document.body.ariaBusy === 'false'").await;
    // Without a network, the cache stands for the website.
    host.has_network.store(false, Ordering::Relaxed);
    let deploy = "caches.open('synod-studio').then((cache) => Promise.all(
        ['worker.js', 'edit.js'].map((name) => cache.put(name, new Response(
            'throw new Error(`another version`)',
            { headers: { 'content-type': 'text/javascript' } }))))).then(() => true)";
    browser.eval(deploy).await;

    browser.eval(&format!("({SLIDE}.isOld = true)")).await;
    change_headline(browser, "Still mine").await;
    browser.wait_for(&format!("!{SLIDE}.isOld")).await;
    wait_for_headline(browser, "Still mine").await;
    assert!(!download_archive(browser, "#zip").await.is_empty());
    discard_network_errors(browser).await;
}
