//! Synod as a program for web pages. Turns the questions of a page into answers; see
//! [`synod::studio`].
//!
//! A page writes its message into the memory of the program, and reads the answer there. A message
//! is JSON and files: the length of the JSON in four bytes, the JSON, and the contents of the files
//! one after the other. Its `files` name them, each with its length.

use serde_json::{Value, json};
use std::cell::RefCell;
use std::ops::ControlFlow;
use std::panic;
use synod::archive::Files;
use synod::site::Progress;
use synod::studio::Studio;
use synod::verify::session::News;

thread_local! {
    static STUDIO: RefCell<Studio> = {
        // After a panic, the page can at least say why there is no answer.
        panic::set_hook(Box::new(|panic| tell(&json!({ "panic": panic.to_string() }))));
        RefCell::new(Studio::default())
    };
    /// The message that is read or written.
    static MESSAGE: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
}

#[link(wasm_import_module = "page")]
unsafe extern "C" {
    /// Takes news, as JSON: the address and the length of a text.
    safe fn progress(at: *const u8, length: usize);
}

/// Makes room for a message, and returns its address.
#[unsafe(no_mangle)]
pub extern "C" fn room(length: usize) -> *mut u8 {
    MESSAGE.with_borrow_mut(|message| {
        *message = vec![0; length];
        message.as_mut_ptr()
    })
}

/// Answers the message. Returns the length of the answer.
#[unsafe(no_mangle)]
pub extern "C" fn answer() -> usize {
    let (question, files) = unpacked(&MESSAGE.take());
    let (answer, files) =
        STUDIO.with_borrow_mut(|studio| studio.answer(&question, files, &mut on_progress));
    let answer = packed(answer, &files);
    let length = answer.len();
    MESSAGE.set(answer);
    length
}

/// The address of the answer.
#[unsafe(no_mangle)]
pub extern "C" fn answer_at() -> *const u8 {
    MESSAGE.with_borrow(|message| message.as_ptr())
}

/// The JSON of a message, and its files.
fn unpacked(message: &[u8]) -> (Vec<u8>, Files) {
    let (length, rest) = message.split_first_chunk().expect("there is a length");
    let (question, mut rest) = rest.split_at(u32::from_le_bytes(*length) as usize);
    let json: Value = serde_json::from_slice(question).unwrap_or_default();

    let mut files = Files::new();
    for file in json["files"].as_array().into_iter().flatten() {
        let length = file[1].as_u64().expect("a file has a length");
        let (bytes, others) = rest.split_at(usize::try_from(length).expect("it is in memory"));
        files.insert(
            file[0].as_str().unwrap_or_default().to_string(),
            bytes.to_vec(),
        );
        rest = others;
    }
    (question.to_vec(), files)
}

/// A message with this JSON and these files.
fn packed(mut json: Value, files: &Files) -> Vec<u8> {
    json["files"] = files
        .iter()
        .map(|(name, bytes)| json!([name, bytes.len()]))
        .collect();
    let json = json.to_string().into_bytes();
    let length = u32::try_from(json.len()).expect("it is in memory");

    let mut message = length.to_le_bytes().to_vec();
    message.extend(json);
    files.values().for_each(|bytes| message.extend(bytes));
    message
}

fn on_progress(made: Progress<'_>) -> ControlFlow<()> {
    if let Progress::Searches(News::Search { of, states, .. }) = made {
        tell(&json!({ "of": of, "states": states }));
    }
    ControlFlow::Continue(())
}

/// Tells the page something while it waits.
fn tell(news: &Value) {
    let text = news.to_string();
    progress(text.as_ptr(), text.len());
}
