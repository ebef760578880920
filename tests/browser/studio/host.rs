//! A web server for static files, which can be slow, allow caching, lose its network, and change
//! addresses and pages as public hosts do.

use generator::archive::Files;
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex, MutexGuard};
use std::thread;
use std::time::Duration;

/// What a server has, and how it behaves.
#[derive(Default)]
pub struct Website {
    /// The files by their paths, which begin with a slash.
    pub files: Files,
    /// Whether it hangs up on every request.
    pub is_offline: bool,
    /// Whether it answers every request with an error page.
    pub is_overloaded: bool,
    /// More lines for the head of each response, each with its line break.
    pub headers: &'static str,
    /// How long each response takes.
    pub delay: Duration,
    /// A path whose requests wait for as long as it is set.
    pub held: Option<String>,
    /// Returns the form of a path to which it redirects. It then also finds pages without `.html`.
    pub canonical_path: Option<fn(&str) -> String>,
    /// Changes the page at a path before it is sent.
    pub rewrite: Option<fn(&str, &str) -> String>,
}

pub struct Host {
    port: u16,
    website: Arc<Mutex<Website>>,
}

impl Host {
    pub fn start(files: Files) -> Host {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
        let port = listener.local_addr().expect("it listens").port();
        let website = Arc::new(Mutex::new(Website {
            files,
            ..Website::default()
        }));

        let shared = Arc::clone(&website);
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let website = Arc::clone(&shared);
                let host = Host { port, website };
                thread::spawn(move || host.respond(stream));
            }
        });
        Host { port, website }
    }

    pub fn url(&self, path: &str) -> String {
        format!("http://127.0.0.1:{}{path}", self.port)
    }

    pub fn website(&self) -> MutexGuard<'_, Website> {
        self.website.lock().expect("nothing panics here")
    }

    fn respond(&self, mut stream: TcpStream) -> std::io::Result<()> {
        let mut request = Vec::new();
        let mut byte = [0];
        while !request.ends_with(b"\r\n\r\n") && stream.read(&mut byte)? > 0 {
            request.push(byte[0]);
        }
        // A browser may open a connection in advance, and close it unused.
        if request.is_empty() {
            return Ok(());
        }
        let request = String::from_utf8_lossy(&request);
        let path = request.split(['?', ' ']).nth(1).unwrap_or_default();
        let canonical = self.website().canonical_path.map(|it| it(path));
        if let Some(to) = canonical.as_ref().filter(|it| *it != path) {
            let head = format!("Location: {to}\r\nContent-Length: 0\r\nConnection: close");
            return write!(stream, "HTTP/1.1 302 Found\r\n{head}\r\n\r\n");
        }
        let name = path.trim_end_matches('/');
        let clean = [".html", "/index.html"].map(|end| format!("{name}{end}"));
        let is_there = |it: &String| canonical.is_some() && self.website().files.contains_key(it);
        let path = match clean.into_iter().find(is_there) {
            Some(path) => path,
            None if path.ends_with('/') => format!("{path}index.html"),
            None => path.to_string(),
        };

        let delay = self.website().delay;
        thread::sleep(delay);
        while self.website().held.as_ref() == Some(&path) {
            thread::sleep(Duration::from_millis(20));
        }

        let website = self.website();
        if website.is_offline {
            return Ok(());
        }
        let (status, headers, body) = match website.files.get(&path) {
            _ if website.is_overloaded => ("503 Service Unavailable", "", b"Try later.".to_vec()),
            Some(body) => ("200 OK", website.headers, body.clone()),
            None => ("404 Not Found", "", Vec::new()),
        };
        let body = match website.rewrite {
            Some(rewrite) => rewrite(&path, &String::from_utf8_lossy(&body)).into_bytes(),
            None => body,
        };
        drop(website);

        let kind = match path.rsplit('.').next() {
            Some("html") => "text/html",
            Some("js") => "text/javascript",
            _ => "application/octet-stream",
        };
        let length = body.len();
        write!(
            stream,
            "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {length}\r\n{headers}\
             Connection: close\r\n\r\n"
        )?;
        stream.write_all(&body)
    }
}
