//! A test helper that runs `synod watch` on a deck in a temporary folder and collects its output.

use crate::binary::synod_binary;
use std::collections::BTreeMap;
use std::fs;
use std::io::{BufRead, BufReader, Read};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use tempfile::TempDir;

/// The timeout for waiting on a build. It is generous, so that only a hang exceeds it.
pub const TIMEOUT: Duration = Duration::from_secs(240);

/// A running `synod watch`, with its output.
pub struct WatchProcess {
    pub child: Child,
    pub port: u16,
    pub folder: TempDir,
    output_lines: Arc<Mutex<Vec<String>>>,
}

impl Drop for WatchProcess {
    fn drop(&mut self) {
        self.stop();
    }
}

impl WatchProcess {
    /// Watches the deck in `folder`.
    pub fn start(folder: TempDir, arguments: &[&str]) -> WatchProcess {
        WatchProcess::start_with(Command::new(synod_binary()), folder, arguments)
    }

    fn start_with(synod: Command, folder: TempDir, arguments: &[&str]) -> WatchProcess {
        let (child, said) = spawn_watch(synod, folder.path(), 0, arguments);
        let mut watched = WatchProcess {
            child,
            output_lines: said,
            port: 0,
            folder,
        };
        watched.wait_until("a port", |watched| {
            watched.count_output_lines("watching ") == 1
        });
        let said = watched.output();
        let port = said
            .split("127.0.0.1:")
            .nth(1)
            .and_then(|rest| rest.split('/').next());
        watched.port = port
            .and_then(|port| port.parse().ok())
            .expect("it says its port");
        watched
    }

    /// Watches a deck with these files.
    pub fn from_files(files: &[(&str, &str)]) -> WatchProcess {
        WatchProcess::start(write_deck(files), &[])
    }

    /// Like [`Self::from_files`], but the process cannot write more than 1,024 bytes to a file.
    pub fn from_files_on_full_disk(files: &[(&str, &str)]) -> WatchProcess {
        // With SIGXFSZ ignored, the write fails instead of killing the process.
        let script = "trap '' XFSZ; ulimit -f 1; exec \"$0\" \"$@\"";
        let mut synod = Command::new("bash");
        synod.args(["-c", script, synod_binary()]);
        WatchProcess::start_with(synod, write_deck(files), &[])
    }

    /// Ends the process without a warning.
    pub fn stop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }

    /// Starts a stopped process again, on the same port.
    pub fn restart(&mut self) {
        // Another test may have the port for a moment, and then Synod takes the next one.
        let address = format!("127.0.0.1:{}/", self.port);
        let began = Instant::now();
        loop {
            (self.child, self.output_lines) = spawn_watch(
                Command::new(synod_binary()),
                self.folder.path(),
                self.port,
                &[],
            );
            self.wait_until("a port", |it| it.count_output_lines("watching ") == 1);
            if self.count_output_lines(&address) > 0 {
                return;
            }
            self.stop();
            assert!(began.elapsed() < TIMEOUT, "{address} stays taken");
        }
    }

    /// Returns the path of a file of the deck.
    pub fn content_path(&self, name: &str) -> PathBuf {
        self.folder.path().join("content").join(name)
    }

    /// Reads a file of the deck.
    pub fn read_file(&self, name: &str) -> String {
        fs::read_to_string(self.content_path(name)).expect("it is there")
    }

    /// Reads all files of the deck, except the search cache.
    pub fn read_files(&self) -> BTreeMap<String, Vec<u8>> {
        let mut files = BTreeMap::new();
        crate::files::read_files_recursively(&self.content_path(""), "", &mut files);
        files.retain(|name, _| name != ".checks" && !name.starts_with(".synod-edits/"));
        files
    }

    /// Saves a file of the deck.
    pub fn save_file(&self, name: &str, text: &str) {
        fs::write(self.content_path(name), text).expect("it can be written");
    }

    /// Returns the URL of a page.
    pub fn page_url(&self, page: &str) -> String {
        format!("http://127.0.0.1:{}/{page}", self.port)
    }

    /// Returns all that it has printed so far.
    pub fn output(&self) -> String {
        let lines = self.output_lines.lock().expect("nobody panics here");
        lines.join("\n")
    }

    /// Counts the lines of output that contain `text`.
    pub fn count_output_lines(&self, text: &str) -> usize {
        let said = self.output_lines.lock().expect("nobody panics here");
        said.iter().filter(|line| line.contains(text)).count()
    }

    /// Polls until a condition holds. Panics with `description` and the output after `TIMEOUT`.
    pub fn wait_until(&self, description: &str, mut condition: impl FnMut(&WatchProcess) -> bool) {
        let began = Instant::now();
        while !condition(self) {
            assert!(
                began.elapsed() < TIMEOUT,
                "{description} does not come: {}",
                self.output()
            );
            std::thread::sleep(Duration::from_millis(3));
        }
    }
}

fn write_deck(files: &[(&str, &str)]) -> TempDir {
    let folder = TempDir::new().expect("a folder can be made");
    for (name, text) in files {
        let path = folder.path().join("content").join(name);
        fs::create_dir_all(path.parent().expect("it has one")).expect("it can be made");
        fs::write(path, text).expect("it can be written");
    }
    folder
}

/// Starts `synod watch`, and returns it with the lines that it prints.
fn spawn_watch(
    mut synod: Command,
    folder: &Path,
    port: u16,
    arguments: &[&str],
) -> (Child, Arc<Mutex<Vec<String>>>) {
    let mut child = synod
        .args(["watch", "--port", &port.to_string()])
        .args(arguments)
        .current_dir(folder)
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("synod starts");
    let said = Arc::new(Mutex::new(Vec::new()));
    let pipes: [Box<dyn Read + Send>; 2] = [
        Box::new(child.stdout.take().expect("it is piped")),
        Box::new(child.stderr.take().expect("it is piped")),
    ];
    // Each pipe needs its own reader, or the process would block once one of them is full.
    for pipe in pipes {
        let said = Arc::clone(&said);
        std::thread::spawn(move || {
            for line in BufReader::new(pipe).lines().map_while(Result::ok) {
                said.lock().expect("nobody panics here").push(line);
            }
        });
    }
    (child, said)
}
