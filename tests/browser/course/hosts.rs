//! Tests a course on imitations of the common static hosts.

use crate::studio::host::Host;
use fantoccini::key::Key;
use generator::archive::Files;
use serde_json::json;
use std::fs;
use std::path::Path;
use support::browser::decks::{inject_error_listener, lesson_site_dir, number_on_page};
use support::browser::engine::Browser;

/// Serves the front page and these lessons below `root`.
pub(super) fn serve(browser: &Browser, root: &str, lessons: &[&str]) -> Host {
    let mut files = Files::new();
    for folder in [""].iter().chain(lessons) {
        let entries = fs::read_dir(lesson_site_dir().join(folder)).expect("it was built");
        for path in entries.flatten().map(|it| it.path()) {
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            if name.ends_with(".html") {
                let mut page = fs::read_to_string(&path).expect("it is a page");
                if browser.needs_error_listener() {
                    page = inject_error_listener(&page);
                }
                let path = format!("{root}/{folder}/{name}").replace("//", "/");
                files.insert(path, page.into());
            }
        }
    }
    Host::start(files)
}

pub(super) fn number_in_raft(page: u32) -> u32 {
    number_on_page(&lesson_site_dir().join("raft"), page)
}

async fn press(browser: &Browser, key: Key) {
    browser.press_keys(&char::from(key).to_string()).await;
}

/// Cloudflare Pages.
fn without_extension(path: &str) -> String {
    let path = path.trim_end_matches(".html");
    path.trim_end_matches("index").to_string()
}

/// `npx serve`, and Vercel with clean URLs.
fn without_slash(path: &str) -> String {
    without_extension(path).trim_end_matches('/').to_string()
}

/// The same two with `trailingSlash`.
fn with_slash(path: &str) -> String {
    without_slash(path) + "/"
}

/// Netlify's Pretty URLs turn `href="2.html"` into `href='/raft/2'`.
fn with_pretty_links(path: &str, html: &str) -> String {
    let folder = Path::new(path).parent().expect("it is in a folder");
    let mut parts = html.split(" href=\"");
    let mut output = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let (target, rest) = part.split_once('"').unwrap_or((part, ""));
        output += &match target.split_once(".html").filter(|_| !target.contains(':')) {
            Some((page, hash)) => {
                let page = without_extension(page);
                format!(" href='{}/{page}{hash}'{rest}", folder.display())
            }
            None => format!(" href=\"{part}"),
        };
    }
    output
}

/// A reader follows links and keys, comes back, and gives a talk.
pub async fn course_works_however_a_host_writes_addresses(browser: &mut Browser) {
    type Rewrite = Option<fn(&str, &str) -> String>;
    type CanonicalPath = fn(&str) -> String;
    let hosts: [(CanonicalPath, Rewrite); 4] = [
        (without_extension, None),
        (without_slash, None),
        (with_slash, None),
        (str::to_string, Some(with_pretty_links)),
    ];
    for (canonical_path, rewrite) in hosts {
        let host = serve(browser, "/course", &["raft"]);
        host.website().canonical_path = Some(canonical_path);
        host.website().rewrite = rewrite;
        let is_shown = |number| format!("!!document.querySelector('[data-slide=\"{number}\"]')");

        browser.open(&host.url("/course/index.html")).await;
        browser.click("h2 a[href*=raft]").await;
        browser.wait_for(&is_shown(0)).await;
        browser.wait_until_settled().await;
        browser.click("nav a[rel=next]").await;
        browser.wait_for(&is_shown(1)).await;
        browser.wait_until_settled().await;
        // This shows the next slide in a frame.
        browser.press_keys(">").await;
        browser.wait_for(&is_shown(2)).await;
        browser
            .wait_for("'stays' in document.documentElement.dataset")
            .await;

        browser.open(&host.url("/course/index.html")).await;
        browser.click(".resume .continue").await;
        browser.wait_for(&is_shown(2)).await;

        browser
            .open(&host.url("/course/raft/present.html#19.html"))
            .await;
        browser.wait_until_settled().await;
        press(browser, Key::PageDown).await;
        browser.wait_for("location.hash === '#20.html'").await;
        browser.wait_until_settled().await;
    }
}

pub async fn pages_do_without_frames_or_say_why_not(browser: &mut Browser) {
    let host = serve(browser, "", &["raft"]);
    host.website().headers = "X-Frame-Options: DENY\r\n";
    browser.open(&host.url("/raft/read.html")).await;
    let number = number_in_raft(3);
    browser
        .click(&format!("#s{number} .sentences a.play"))
        .await;
    browser.wait_for_slide(number).await;

    browser.open(&host.url("/raft/present.html")).await;
    let is_explained = "document.querySelector('#unframed').checkVisibility()";
    browser.wait_for(is_explained).await;
    let errors = browser.take_errors().await;
    assert!(errors.iter().all(|it| it.contains("X-Frame")), "{errors:?}");
}

pub async fn trimmed_page_plays_and_minified_one_says_why_not(browser: &mut Browser) {
    const NOTICES: &str = "[...document.querySelectorAll('.blocked, .unstyled')]\
        .filter((it) => it.checkVisibility({ visibilityProperty: true })).length";
    let host = serve(browser, "", &["raft"]);
    host.website().rewrite = Some(|_, html| {
        let lines: Vec<&str> = html.lines().map(str::trim).collect();
        let html = lines.join("\n").replace("\n\n", "\n");
        html.replace(">\n", ">").replace("\n</", "</")
    });
    for page in [
        "index",
        "search",
        "raft/index",
        "raft/3",
        "raft/read",
        "raft/present",
    ] {
        browser.open(&host.url(&format!("/{page}.html"))).await;
        browser.wait_until_settled().await;
        assert_eq!(browser.eval(NOTICES).await, json!(0), "{page}");
        assert_eq!(browser.take_errors().await, [""; 0], "{page}");
    }

    let minifiers: [fn(&str, &str) -> String; 2] = [
        |_, html| html.replace("<script>", "<script>;"),
        |_, html| html.replace("<style>", "<style>a{}"),
    ];
    for (minifier, page) in minifiers.into_iter().zip(["3", "4"]) {
        host.website().rewrite = Some(minifier);
        let url = host.url(&format!("/raft/{page}.html"));
        browser.client.goto(&url).await.expect("it loads");
        browser.wait_for(&format!("{NOTICES} === 1")).await;
        assert!(!browser.take_errors().await.is_empty());
    }
}
