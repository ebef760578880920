//! Exposes Synod to the studio, which is its editor as a web page without a server.
//!
//! The program runs in a web worker, `web/studio/worker.js`, so that a build does not block typing.
//! For example, the worker passes `{"type": "newDeck"}` and an empty map to `handleRequest`. It
//! gets a response in JSON, and the map now holds the files of the starter deck. Files travel
//! beside the JSON so that their bytes need no encoding.
//!
//! This package only converts values between JavaScript and Rust, and is empty on other targets.
//! All decisions are made in `crates/edit/editor/src/studio/`, where they can be tested without a
//! browser. Its `api.rs` lists the requests.

#![cfg(target_family = "wasm")]

use editor::studio;
use editor::studio::api::StudioEvent;
use generator::archive::Files;
use js_sys::{JsString, Map, Uint8Array};
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    /// Sends a message from the worker to the page, which gets it even while the worker is busy.
    #[wasm_bindgen(js_name = postMessage)]
    fn post_message(json: &str);
}

/// The deck that is open in this worker.
#[wasm_bindgen]
pub struct Studio(studio::Studio);

#[wasm_bindgen]
impl Studio {
    /// Creates a studio without a deck, and reports any later panic to the page.
    pub fn start() -> Studio {
        std::panic::set_hook(Box::new(|panic| {
            let message = panic.to_string();
            post_event(StudioEvent::Panic { message });
        }));
        Studio(studio::Studio::default())
    }

    /// Handles a request and returns the response, both as JSON. `files` holds the attachments of
    /// the request at first, and those of the response afterwards.
    #[wasm_bindgen(js_name = handleRequest)]
    pub fn handle_request(&mut self, request: &str, files: &Map<JsString, Uint8Array>) -> String {
        let request = serde_json::from_str(request).expect("the page's requests are type-checked");
        let mut attachments = Files::new();
        files.for_each(&mut |bytes, path| drop(attachments.insert(path.into(), bytes.to_vec())));

        let (response, attachments) = self.0.handle_request(request, attachments, &mut post_event);

        files.clear();
        for (path, bytes) in attachments {
            files.set(&path.into(), &bytes.as_slice().into());
        }
        serde_json::to_string(&response).expect("all keys are strings")
    }
}

fn post_event(event: StudioEvent) {
    post_message(&serde_json::to_string(&event).expect("all keys are strings"));
}
