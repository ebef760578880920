//! Talks to the server of `synod watch`, as a browser and the editor do.

use crate::watch_process::WatchProcess;
use serde_json::{Value, json};
use std::io::{Read, Write};
use std::net::TcpStream;

impl WatchProcess {
    /// Sends an HTTP request, and returns the whole response.
    pub fn send_http(&self, line: &str, headers: &str, body: &str) -> String {
        let mut stream = TcpStream::connect(("127.0.0.1", self.port)).expect("it listens");
        let length = body.len();
        let request = format!(
            "{line} HTTP/1.1\r\nConnection: close\r\nContent-Length: {length}\r\n\
             {headers}\r\n{body}"
        );
        stream.write_all(request.as_bytes()).expect("it reads");
        let mut response = Vec::new();
        stream.read_to_end(&mut response).expect("it answers");
        String::from_utf8_lossy(&response).into_owned()
    }

    /// Loads a page, and returns its token if it can be edited.
    pub fn fetch_token(&self, page: &str, headers: &str) -> Option<String> {
        let page = self.send_http(&format!("GET /{page}"), headers, "");
        let rest = page.split("data-token=\"").nth(1)?;
        Some(rest.split('"').next()?.to_string())
    }

    /// Posts a body as the editor does, and returns the whole response.
    pub fn post_with_token(&self, path: &str, body: &str) -> String {
        let host = format!("Host: 127.0.0.1:{}\r\n", self.port);
        let token = self.fetch_token(".editor", &format!("{host}Sec-Fetch-Dest: document\r\n"));
        let token = token.expect("it can be edited");
        let headers = format!("{host}X-Synod-Token: {token}\r\n");
        self.send_http(&format!("POST /{path}"), &headers, body)
    }

    /// Sends a request as the editor does, and returns the response.
    pub fn send_request(&self, request: &Value) -> Value {
        let response = self.post_with_token(".edit", &request.to_string());
        let body = response.split("\r\n\r\n").nth(1).expect("it has a body");
        serde_json::from_str(body).unwrap_or_else(|_| panic!("{response}"))
    }

    pub fn list_fields(&self, page: &str) -> Vec<Value> {
        let response = self.send_request(&json!({ "do": "texts", "page": page }));
        let texts = response["texts"].as_array();
        texts.unwrap_or_else(|| panic!("{response}")).clone()
    }

    /// Changes the first field whose label starts with `label`.
    pub fn set_text_by_label(&self, page: &str, label: &str, text: &str) -> Value {
        let texts = self.list_fields(page);
        let is_it = |it: &&Value| it["label"].as_str().is_some_and(|it| it.starts_with(label));
        let it = texts.iter().find(is_it);
        let it = it.unwrap_or_else(|| panic!("{page} has no {label}: {texts:#?}"));
        self.set_text(page, it, text)
    }

    pub fn set_text(&self, page: &str, it: &Value, text: &str) -> Value {
        self.send_request(&json!({
            "do": "set_text", "page": page, "location": it["location"],
            "before": it["source"], "text": text,
        }))
    }

    pub fn count_builds(&self) -> usize {
        self.count_output_lines(" written, ")
    }

    /// Sends a request for `path` with these headers, and returns the response.
    pub fn send_get_request(&self, path: &str, headers: &str) -> String {
        let mut stream = TcpStream::connect(("127.0.0.1", self.port)).expect("it listens");
        let request = format!("GET {path} HTTP/1.1\r\nConnection: close\r\n{headers}\r\n");
        stream.write_all(request.as_bytes()).expect("it reads");
        let mut answer = Vec::new();
        stream.read_to_end(&mut answer).expect("it answers");
        String::from_utf8_lossy(&answer).into_owned()
    }

    pub fn fetch_page(&self, path: &str) -> String {
        self.send_get_request(path, &format!("Host: 127.0.0.1:{}\r\n", self.port))
    }
}
