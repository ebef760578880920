//! Tests the welcome page, which opens when the program is started by a double click: in a terminal
//! of its own, without arguments.

use serde_json::Value;
use std::env;
use std::fs::{self, Permissions};
use std::io::{BufRead, BufReader, Lines, Read, Write};
use std::net::TcpStream;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::process::{Child, ChildStdout, Command, Stdio};
use std::time::{Duration, Instant};
use support::binary::synod_binary;
use tempfile::TempDir;

/// Sends an HTTP request to the local server, and returns the body of the response.
fn send_http_request(port: &str, request: &str, headers: &str, body: &str) -> String {
    let mut stream = TcpStream::connect(format!("127.0.0.1:{port}")).expect("it listens");
    let length = body.len();
    let request = format!(
        "{request} HTTP/1.1\r\nHost: 127.0.0.1:{port}\r\nConnection: close\r\n{headers}\
         Content-Length: {length}\r\n\r\n{body}"
    );
    stream.write_all(request.as_bytes()).expect("it reads");
    let mut answer = String::new();
    stream.read_to_string(&mut answer).expect("it answers");
    answer
        .split_once("\r\n\r\n")
        .expect("it has a head")
        .1
        .to_string()
}

/// A running copy of the program, in a folder that has the lesson `mine`.
struct WelcomeProcess {
    folder: TempDir,
    /// The working directory. It has a fake `xdg-open`, which appends each URL to the file
    /// `opened`.
    working_dir: TempDir,
    terminal: Child,
    /// Keeps the pipe open, because `script` would exit if it were closed.
    _output: Lines<BufReader<ChildStdout>>,
    port: String,
}

impl WelcomeProcess {
    fn new() -> WelcomeProcess {
        WelcomeProcess::start(false)
    }

    /// The working directory is also the home folder.
    fn start(is_in_temporary_folder: bool) -> WelcomeProcess {
        let folder = TempDir::new().expect("a folder can be made");
        let program = folder.path().join("synod");
        // Copied with `cp`: if this process wrote the file, a child forked by another test could
        // still hold it open, and running it would fail with "text file busy".
        let mut copy = Command::new("cp");
        let copy = copy.arg(synod_binary()).arg(&program).status();
        assert!(copy.expect("it starts").success());
        let new = Command::new(&program)
            .args(["new", "mine", "-q"])
            .current_dir(&folder)
            .status();
        assert!(new.expect("it starts").success());

        let elsewhere = TempDir::new().expect("a folder can be made");
        let browser = elsewhere.path().join("xdg-open");
        fs::write(&browser, "#!/bin/sh\necho \"$1\" >>opened\n").expect("it can be written");
        fs::set_permissions(&browser, Permissions::from_mode(0o755)).expect("it is ours");
        let path = env::var("PATH").expect("there are programs");

        let temporary = if is_in_temporary_folder {
            &folder
        } else {
            &elsewhere
        };

        // `script` gives the program a pseudo-terminal.
        let mut terminal = Command::new("script")
            .args(["--quiet", "--command"])
            .arg(&program)
            .arg("/dev/null")
            .env("PATH", format!("{}:{path}", elsewhere.path().display()))
            .env("HOME", elsewhere.path())
            .env("TMPDIR", temporary.path())
            .current_dir(&elsewhere)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .expect("there is a terminal");
        let mut output = BufReader::new(terminal.stdout.take().expect("it is piped")).lines();
        let mut lines = output.by_ref().map_while(Result::ok);
        let port = lines.find_map(|line| {
            let (_, rest) = line.split_once("127.0.0.1:")?;
            rest.split('/').next().map(str::to_string)
        });
        WelcomeProcess {
            folder,
            working_dir: elsewhere,
            terminal,
            _output: output,
            port: port.expect("it says where"),
        }
    }

    /// Posts a choice as the page does. Returns the error message, which is empty on success.
    fn post_choice(&self, choice: &str) -> String {
        let page = send_http_request(&self.port, "GET /", "", "");
        let (_, rest) = page.split_once("data-token=\"").expect("it has a token");
        let token = rest.split('"').next().unwrap_or_default();
        let header = format!("X-Synod-Token: {token}\r\n");
        send_http_request(&self.port, "POST /choose", &header, choice)
    }

    /// Waits until the browser has opened this many pages, and returns their URLs.
    fn wait_for_opened_urls(&self, count: usize) -> Vec<String> {
        let start = Instant::now();
        loop {
            let text =
                fs::read_to_string(self.working_dir.path().join("opened")).unwrap_or_default();
            if text.lines().count() >= count {
                return text.lines().map(str::to_string).collect();
            }
            assert!(start.elapsed() < Duration::from_secs(240), "{text}");
            std::thread::sleep(Duration::from_millis(20));
        }
    }
}

impl Drop for WelcomeProcess {
    /// Sends Ctrl+C. Closing the terminal is not enough where SIGHUP is ignored.
    fn drop(&mut self) {
        let mut keys = self.terminal.stdin.take().expect("it is piped");
        keys.write_all(b"\x03").expect("it reads");
        self.terminal.wait().expect("it ends");
    }
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs `script`: tests/run")]
fn a_double_click_opens_a_page_with_the_lessons_around_the_program() {
    let started = WelcomeProcess::new();
    let (port, folder) = (&started.port, started.folder.path());
    let lists: Value =
        serde_json::from_str(&send_http_request(port, "GET /lessons", "", "")).expect("JSON");
    assert_eq!(lists["own"][0]["name"], "mine");

    // Another website does not know the token.
    send_http_request(port, "POST /choose", "", "{\"new\":null}");
    assert!(!folder.join("lesson").exists());

    assert_eq!(started.post_choice("{\"new\":null}"), "");
    assert!(folder.join("lesson/dist/index.html").exists());
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs `script`: tests/run")]
fn lessons_are_never_saved_in_a_temporary_folder() {
    let started = WelcomeProcess::start(true);
    assert_eq!(started.post_choice("{\"new\":null}"), "");
    assert!(!started.folder.path().join("lesson").exists());
    let home = started.working_dir.path();
    assert!(home.join("Synod/lesson/content/deck.toml").exists());
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs `script`: tests/run")]
fn an_empty_lesson_opens_in_the_editor() {
    let started = WelcomeProcess::new();
    started.wait_for_opened_urls(1);
    assert_eq!(started.post_choice("{\"new\":\"empty\"}"), "");
    assert!(started.wait_for_opened_urls(2)[1].ends_with("/.editor"));
    let lesson = started.folder.path().join("lesson");
    assert!(lesson.join("dist/index.html").exists());
    assert!(!lesson.join("content/scenes.toml").exists());
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs `script`: tests/run")]
fn every_built_in_lesson_has_a_picture() {
    let started = WelcomeProcess::new();
    let get = |path: &str| send_http_request(&started.port, &format!("GET {path}"), "", "");
    let lists: Value = serde_json::from_str(&get("/lessons")).expect("JSON");
    let lessons = lists["lessons"].as_array().expect("it is a list");
    assert!(!lessons.is_empty());
    for name in lessons.iter().filter_map(|lesson| lesson["name"].as_str()) {
        let picture = get(&format!("/pictures/{name}"));
        assert!(picture.starts_with("<svg xmlns"), "{name}: {picture}");
    }
    assert_eq!(get("/pictures/mine"), "");
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs `script`: tests/run")]
fn a_lesson_that_is_opened_twice_is_watched_once() {
    let started = WelcomeProcess::new();
    started.wait_for_opened_urls(1);
    for _ in 0..2 {
        assert_eq!(started.post_choice("{\"open\":\"mine\"}"), "");
    }
    let addresses = started.wait_for_opened_urls(3);
    assert_ne!(addresses[0], addresses[1]);
    assert_eq!(addresses[1], addresses[2]);
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs `script`: tests/run")]
fn the_page_hears_why_a_lesson_cannot_be_written_or_watched() {
    let started = WelcomeProcess::new();
    let folder = started.folder.path();
    // Permissions would not stop root.
    symlink("missing/place", folder.join("lesson")).expect("a link can be made");
    let reason = started.post_choice("{\"new\":null}");
    assert!(
        reason.starts_with("cannot") && reason.contains("lesson"),
        "{reason}"
    );

    let output = folder.join("mine/dist");
    symlink("content", &output).expect("a link can be made");
    let reason = started.post_choice("{\"open\":\"mine\"}");
    assert!(reason.contains("overlaps the input folder"), "{reason}");

    fs::remove_file(&output).expect("it is ours");
    assert_eq!(started.post_choice("{\"open\":\"mine\"}"), "");
}
