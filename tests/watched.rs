//! A test helper that runs `synod watch` on a deck in a temporary folder and collects its output.

use crate::binary::synod_binary;
use std::fs;
use std::io::{BufRead, BufReader, Read};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use tempfile::TempDir;

/// The timeout for waiting on a build. It is generous, so that only a hang exceeds it.
pub const PATIENCE: Duration = Duration::from_secs(240);

/// A running `synod watch`, with its output.
pub struct Watched {
    pub child: Child,
    pub port: u16,
    pub folder: TempDir,
    said: Arc<Mutex<Vec<String>>>,
}

impl Drop for Watched {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

impl Watched {
    /// Watches the deck in `folder`.
    pub fn start(folder: TempDir, arguments: &[&str]) -> Watched {
        let mut child = Command::new(synod_binary())
            .args(["watch", "--port", "0"])
            .args(arguments)
            .current_dir(folder.path())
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
        let mut watched = Watched {
            child,
            said,
            port: 0,
            folder,
        };
        watched.until("a port", |watched| watched.count("watching ") == 1);
        let said = watched.said.lock().expect("nobody panics here").join("\n");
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
    pub fn of(files: &[(&str, &str)]) -> Watched {
        let folder = TempDir::new().expect("a folder can be made");
        for (name, text) in files {
            let path = folder.path().join("content").join(name);
            fs::create_dir_all(path.parent().expect("it has one")).expect("it can be made");
            fs::write(path, text).expect("it can be written");
        }
        Watched::start(folder, &[])
    }

    /// Returns the path of a file of the deck.
    pub fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join("content").join(name)
    }

    /// Saves a file of the deck.
    pub fn save(&self, name: &str, text: &str) {
        fs::write(self.path(name), text).expect("it can be written");
    }

    /// Returns the URL of a page.
    pub fn address(&self, page: &str) -> String {
        format!("http://127.0.0.1:{}/{page}", self.port)
    }

    /// Counts the lines of output that contain `text`.
    pub fn count(&self, text: &str) -> usize {
        let said = self.said.lock().expect("nobody panics here");
        said.iter().filter(|line| line.contains(text)).count()
    }

    /// Polls until a condition holds. Panics with `description` and the output after `TIMEOUT`.
    pub fn until(&self, description: &str, mut condition: impl FnMut(&Watched) -> bool) {
        let began = Instant::now();
        while !condition(self) {
            let said = || self.said.lock().expect("nobody panics here").join("\n");
            assert!(
                began.elapsed() < PATIENCE,
                "{description} does not come: {}",
                said()
            );
            std::thread::sleep(Duration::from_millis(3));
        }
    }
}
