//! Edits decks like an editor does that talks to `synod lsp`.
//!
//! The messages are read and written by the same crate as in the server, and everything that the
//! server says is compared with the types of the protocol.

use crate::language::fuzz_protocols::mutate_protocol;
use editor::ide::code::{CodeRequest, answer_code_editor_request};
use gen_lsp_types as lsp;
use lsp_server::{Message, Notification, Request, Response};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use simulation::rng::SeededRng;
use std::collections::BTreeMap;
use std::fs;
use std::io::BufReader;
use std::path::Path;
use std::process::{Child, ChildStdin, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::{Duration, Instant};
use support::command::synod_command;
use support::files::copy_folder;
use support::suite::quick_or_full;
use support::watch_process::TIMEOUT;
use tempfile::TempDir;
use url::Url;

/// The longest time that a usual answer may take on a busy machine. It takes about 10 ms, but
/// seconds if it waits until the deck has been checked.
const ANSWER: Duration = Duration::from_millis(500);

const BANK: &str = "tests/kept/bank/content";
const ONE_SEAT: &str = "lessons/one-seat";

struct Editor {
    server: Child,
    input: ChildStdin,
    said: Receiver<Message>,
    folder: TempDir,
    texts: BTreeMap<String, String>,
    mistakes: BTreeMap<String, Vec<Value>>,
    /// What the server has asked for.
    asked: Vec<Request>,
    requests: i32,
    /// How long each answer took.
    took: Vec<Duration>,
}

impl Drop for Editor {
    fn drop(&mut self) {
        let _ = self.server.kill();
        let _ = self.server.wait();
    }
}

impl Editor {
    /// Starts an editor with a copy of the deck in this folder of the repository.
    fn start(deck: &str) -> Editor {
        Editor::able(deck, &json!({}))
    }

    /// The same for an editor that is able to do this.
    fn able(deck: &str, capabilities: &Value) -> Editor {
        let folder = TempDir::new().expect("a folder can be made");
        let source = Path::new(env!("SYNOD_ROOT")).join(deck);
        copy_folder(&source, &folder.path().join("deck/content"));
        let mut server = synod_command(folder.path(), &["lsp"]);
        let server = server.stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut server = server.spawn().expect("synod starts");
        let (input, output) = (server.stdin.take(), server.stdout.take());
        let mut output = BufReader::new(output.expect("it is piped"));
        let (tell, said) = channel();
        std::thread::spawn(move || {
            while let Some(message) = Message::read(&mut output).expect("these are messages") {
                let _ = tell.send(message);
            }
        });
        let mut editor = Editor {
            server,
            input: input.expect("it is piped"),
            said,
            folder,
            texts: BTreeMap::new(),
            mistakes: BTreeMap::new(),
            asked: Vec::new(),
            requests: 0,
            took: Vec::new(),
        };
        let hello = editor.ask(
            "initialize",
            json!({ "processId": null, "capabilities": capabilities }),
        );
        is_valid::<lsp::InitializeResult>(&hello.expect("it answers"));
        editor.tell("initialized", json!({}));
        editor
    }

    fn uri(&self, file: &str) -> String {
        let path = self.folder.path().join("deck/content").join(file);
        Url::from_file_path(path)
            .expect("it is absolute")
            .to_string()
    }

    fn tell(&mut self, method: &str, params: Value) {
        let message = Message::from(Notification {
            method: method.to_string(),
            params,
        });
        message.write(&mut self.input).expect("it reads");
    }

    /// Asks, and waits for the answer.
    fn ask(&mut self, method: &str, params: Value) -> Result<Value, String> {
        self.requests += 1;
        let id = self.requests.into();
        let begun = Instant::now();
        let request = Request {
            id,
            method: method.to_string(),
            params,
        };
        Message::from(request)
            .write(&mut self.input)
            .expect("it reads");
        loop {
            let Some(Response {
                id,
                response_result,
            }) = self.hear(TIMEOUT)
            else {
                continue;
            };
            assert_eq!(id, self.requests.into());
            self.took.push(begun.elapsed());
            return response_result.map_err(|error| error.message);
        }
    }

    /// Takes the next message. Returns it if it is an answer.
    fn hear(&mut self, patience: Duration) -> Option<Response> {
        match self.said.recv_timeout(patience) {
            Ok(Message::Response(response)) => Some(response),
            Ok(Message::Notification(Notification { params, .. })) => {
                is_valid::<lsp::PublishDiagnosticsParams>(&params);
                let uri = params["uri"].as_str().expect("it is text").to_string();
                let all = params["diagnostics"]
                    .as_array()
                    .expect("it is a list")
                    .clone();
                self.mistakes.insert(uri, all);
                None
            }
            Ok(Message::Request(request)) => {
                self.asked.push(request);
                None
            }
            Err(RecvTimeoutError::Timeout) if patience < TIMEOUT => None,
            Err(error) => panic!("the server is silent: {error}"),
        }
    }

    fn open(&mut self, file: &str) -> String {
        let path = self.folder.path().join("deck/content").join(file);
        let text = fs::read_to_string(path)
            .expect("the lesson has it")
            .replace('\u{feff}', "");
        self.open_text(file, &text);
        text
    }

    fn open_text(&mut self, file: &str, text: &str) {
        self.texts.insert(file.to_string(), text.to_string());
        let document =
            json!({ "uri": self.uri(file), "languageId": "", "version": 0, "text": text });
        self.tell("textDocument/didOpen", json!({ "textDocument": document }));
    }

    /// Replaces a part of a text, as if somebody typed.
    fn edit(&mut self, file: &str, range: std::ops::Range<usize>, new: &str) {
        let text = self.texts.get_mut(file).expect("it is open");
        let change = json!({ "range": span(text, &range), "text": new });
        text.replace_range(range, new);
        let document = json!({ "uri": self.uri(file), "version": 1 });
        let params = json!({ "textDocument": document, "contentChanges": [change] });
        self.tell("textDocument/didChange", params);
    }

    /// Replaces the first `old` by `new`, and returns the offset behind it.
    fn replace(&mut self, file: &str, old: &str, new: &str) -> usize {
        let at = self.texts[file]
            .find(old)
            .unwrap_or_else(|| panic!("{file} has no {old}"));
        self.edit(file, at..at + old.len(), new);
        at + new.len()
    }

    /// Asks about a place in a file.
    fn ask_at(&mut self, method: &str, file: &str, at: usize) -> Result<Value, String> {
        let position = span(&self.texts[file], &(at..at))["start"].clone();
        let params = json!({
            "textDocument": { "uri": self.uri(file) },
            "position": position,
            "newName": "renamed",
            "context": { "includeDeclaration": true, "diagnostics": [] },
        });
        self.ask(&format!("textDocument/{method}"), params)
    }

    fn completion_labels(&mut self, file: &str, offset: usize) -> Vec<String> {
        let items = self.ask_at("completion", file, offset).expect("it answers");
        let items: Vec<lsp::CompletionItem> = serde_json::from_value(items).expect("it is a list");
        items.into_iter().map(|item| item.label).collect()
    }

    /// Waits until a file has mistakes with this text, or none if it is empty.
    fn until(&mut self, file: &str, text: &str) -> Value {
        let (uri, begun) = (self.uri(file), Instant::now());
        loop {
            let all = self.mistakes.get(&uri).map_or(&[][..], Vec::as_slice);
            let says = |one: &&Value| one["message"].as_str().is_some_and(|it| it.contains(text));
            match all.iter().find(says) {
                _ if text.is_empty() && all.is_empty() && self.mistakes.contains_key(&uri) => {
                    return Value::Null;
                }
                Some(one) if !text.is_empty() => return one.clone(),
                _ => assert!(begun.elapsed() < TIMEOUT, "no `{text}` in {all:#?}"),
            }
            let _ = self.hear(Duration::from_millis(20));
        }
    }

    /// Applies the edits of an answer.
    fn apply(&mut self, edit: &Value) {
        is_valid::<lsp::WorkspaceEdit>(edit);
        for (uri, edits) in edit["changes"].as_object().expect("it changes something") {
            let files = [
                "scenes.toml",
                "slides.tsv",
                "deck.toml",
                "protocols/paxos.protocol",
            ];
            let file = files
                .into_iter()
                .find(|file| self.uri(file) == *uri)
                .expect("it is ours");
            let mut edits = edits.as_array().expect("it is a list").clone();
            edits.sort_by_key(|edit| edit["range"]["start"].to_string().len());
            let mut ranges: Vec<_> = edits
                .iter()
                .map(|edit| {
                    (
                        range(&self.texts[file], &edit["range"]),
                        edit["newText"].clone(),
                    )
                })
                .collect();
            ranges.sort_by_key(|(range, _)| std::cmp::Reverse(range.start));
            for (range, new) in ranges {
                self.edit(file, range, new.as_str().expect("it is text"));
            }
        }
    }
}

/// Checks that a value has the keys and values that this type of the protocol allows.
fn is_valid<T: Serialize + DeserializeOwned>(value: &Value) {
    let read: T = serde_json::from_value(value.clone())
        .unwrap_or_else(|error| panic!("{}: {error} in {value:#}", std::any::type_name::<T>()));
    assert_eq!(
        serde_json::to_value(read).expect("it can be written"),
        *value
    );
}

fn span(text: &str, range: &std::ops::Range<usize>) -> Value {
    let position = |at: usize| {
        let line = text[..at].rfind('\n').map_or(0, |it| it + 1);
        json!({
            "line": text[..at].matches('\n').count(),
            "character": text[line..at].encode_utf16().count(),
        })
    };
    json!({ "start": position(range.start), "end": position(range.end) })
}

/// The range that a position stands for, found by trying all of them.
fn range(text: &str, span: &Value) -> std::ops::Range<usize> {
    let offset = |position: &Value| {
        let line = position["line"].as_u64().expect("a number") as usize;
        let start: usize = text.split_inclusive('\n').take(line).map(str::len).sum();
        let units = position["character"].as_u64().expect("a number") as usize;
        let is_it = |at: &usize| text[start..*at].encode_utf16().count() == units;
        let mut all = (start..=text.len()).filter(|at| text.is_char_boundary(*at));
        all.find(is_it).expect("the text has this position")
    };
    offset(&span["start"])..offset(&span["end"])
}

const PAXOS: &str = "protocols/paxos.protocol";

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "searches Paxos again: tests/run")]
fn mistakes_appear_where_they_are_typed_and_go_with_one_click() {
    let mut editor = Editor::start(BANK);
    editor.open(PAXOS);
    editor.open("scenes.toml");
    editor.until(PAXOS, "");
    for (file, old, new, message) in [
        (
            PAXOS,
            "        when ",
            "        wehn ",
            "did you mean `when`?",
        ),
        (
            PAXOS,
            "send prepare",
            "sned prepare",
            "did you mean `send`?",
        ),
        (PAXOS, "promised  = -1", "promised  == -1", "write `=`"),
        (PAXOS, " != ", " <> ", "write `!=`"),
        (
            "scenes.toml",
            "protocol = \"paxos\"",
            "protocol = \"paxo\"",
            "did you mean `paxos`?",
        ),
        ("scenes.toml", "\nstory", "\nsotry", "did you mean `story`?"),
    ] {
        let before = editor.texts[file].clone();
        editor.replace(file, old, new);
        let mistake = editor.until(file, message);
        let context = json!({ "diagnostics": [mistake] });
        let document = json!({ "uri": editor.uri(file) });
        let params = json!({
            "textDocument": document, "range": mistake["range"], "context": context,
        });
        let actions = editor
            .ask("textDocument/codeAction", params)
            .expect("it answers");
        is_valid::<Vec<lsp::CodeAction>>(&actions);
        editor.apply(&actions[0]["edit"]);
        assert_eq!(editor.texts[file], before, "{new}");
        editor.until(file, "");
    }
}

/// A spreadsheet may save the table while the editor has another file open.
#[test]
fn changes_on_the_disk_are_noticed() {
    let mut editor = Editor::start(ONE_SEAT);
    let table = editor.folder.path().join("deck/content/slides.tsv");
    editor.open("deck.toml");
    editor.until("deck.toml", "");
    fs::write(&table, "title\tsubtitle\nA\tSee [there](nowhere).\n").expect("it can be written");
    editor.until("slides.tsv", "nowhere");
    assert!(editor.asked.is_empty());

    let reports =
        json!({ "workspace": { "didChangeWatchedFiles": { "dynamicRegistration": true } } });
    let mut editor = Editor::able(ONE_SEAT, &reports);
    editor.open("deck.toml");
    editor.until("deck.toml", "");
    let asked = &editor.asked[0];
    assert_eq!(asked.method, "client/registerCapability");
    is_valid::<lsp::RegistrationParams>(&asked.params);
}

#[test]
fn a_table_between_commas_has_mistakes_too() {
    let mut editor = Editor::start(ONE_SEAT);
    let content = editor.folder.path().join("deck/content");
    fs::remove_file(content.join("slides.tsv")).expect("the lesson has it");
    editor.open_text("slides.csv", "title,subtitle\nA,See [there](nowhere).\n");
    editor.until("slides.csv", "nowhere");
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "searches Paxos again: tests/run")]
fn names_are_explained_found_and_changed_in_all_files() {
    let mut editor = Editor::start(BANK);
    for file in [PAXOS, "scenes.toml", "slides.tsv"] {
        editor.open(file);
    }
    for (file, place, hover, definition) in [
        (
            PAXOS,
            "promised = serial  ",
            "A register of `acceptor` that holds a number.",
            "promised  = -1",
        ),
        (PAXOS, "prepare(", "A message", "prepare("),
        (PAXOS, "durable", "crash", ""),
        ("scenes.toml", "drive", "act by themselves", ""),
        ("scenes.toml", "acceptor = 3", "A role", "acceptor"),
        ("slides.tsv", "headline", "what the slide claims", ""),
    ] {
        let at = editor.texts[file]
            .find(place)
            .unwrap_or_else(|| panic!("no {place}"))
            + 1;
        let told = editor.ask_at("hover", file, at).expect("it answers");
        is_valid::<lsp::Hover>(&told);
        assert!(told.to_string().contains(hover), "{place}: {told:#}");
        let places = editor.ask_at("definition", file, at).expect("it answers");
        is_valid::<Vec<lsp::Location>>(&places);
        let first = places.get(0).map(|place| {
            let text = &editor.texts[PAXOS];
            &text[range(text, &place["range"]).start..]
        });
        assert!(
            first.unwrap_or_default().starts_with(definition),
            "{place}: {places:#}"
        );
    }
    for name in [
        "promised  = -1",
        "to acceptors",
        "prepare(",
        "@adopt",
        "tries =",
    ] {
        let at = editor.texts[PAXOS]
            .find(name)
            .unwrap_or_else(|| panic!("no {name}"))
            + 3;
        let before = editor.texts.clone();
        let edit = editor
            .ask_at("rename", PAXOS, at)
            .expect("it can be renamed");
        editor.apply(&edit);
        assert_ne!(editor.texts, before);
        for file in ["scenes.toml", "slides.tsv", PAXOS] {
            editor.tell(
                "textDocument/didSave",
                json!({ "textDocument": { "uri": editor.uri(file) } }),
            );
            editor.mistakes.clear();
            editor.until(file, "");
        }
        for (file, text) in before {
            let whole = 0..editor.texts[&file].len();
            editor.edit(&file, whole, &text);
        }
    }
    println!("{:?}", editor.took);
}

/// `|` is the cursor.
#[test]
fn whatever_fits_is_offered() {
    let mut editor = Editor::start(BANK);
    for file in [PAXOS, "scenes.toml", "slides.tsv", "deck.toml"] {
        editor.open(file);
    }
    for (file, old, new, expected) in [
        (PAXOS, "promised = serial  ", "pr|", "promised"),
        (PAXOS, "promised = serial  ", "|", "send"),
        (PAXOS, "promised = serial  ", "promised = vo|", "voted_at"),
        (PAXOS, "promised = serial  ", "send pr|", "promise"),
        (PAXOS, "\nrole ", "\ninv|\nrole ", "invariant"),
        (PAXOS, "@adopt", "@f|", "fence"),
        ("scenes.toml", "drive", "dr|", "drive"),
        (
            "scenes.toml",
            "protocol = \"paxos\"",
            "protocol = \"pa|\"",
            "paxos",
        ),
        (
            "scenes.toml",
            "drive = \"auto\"",
            "faults = [\"ki|\"]",
            "kill",
        ),
        (
            "scenes.toml",
            "do = \"client 1\"",
            "do = \"cl|\"",
            "client 1",
        ),
        (
            "scenes.toml",
            "do = \"client 1\"",
            "do = \"client |\"",
            "client 1",
        ),
        ("scenes.toml", "drive = \"auto\"", "drive = |", "auto"),
        (
            "scenes.toml",
            "replica gets write",
            "replica gets wr|",
            "write",
        ),
        ("slides.tsv", "headline", "head|", "headline"),
        ("deck.toml", "theme", "th|", "theme"),
    ] {
        if !editor.texts[file].contains(old) {
            panic!("{file} has no {old}");
        }
        let before = editor.texts[file].clone();
        let cursor = new.find('|').expect("there is a cursor");
        let end = editor.replace(file, old, &new.replace('|', ""));
        let at = end + 1 - new.len() + cursor;
        let items = editor.ask_at("completion", file, at).expect("it answers");
        is_valid::<Vec<lsp::CompletionItem>>(&items);
        let mut items = items.as_array().expect("it is a list").iter();
        let is_there = items.any(|item| item["label"] == expected);
        assert!(
            is_there,
            "{new}: {:#?}",
            editor.ask_at("completion", file, at)
        );
        let whole = 0..editor.texts[file].len();
        editor.edit(file, whole, &before);
    }
    println!("{:?}", editor.took);
}

#[test]
fn a_request_that_makes_no_sense_gets_an_error() {
    let mut editor = Editor::start(ONE_SEAT);
    let unknown = editor.ask("textDocument/unknown", json!({}));
    assert_eq!(
        unknown,
        Err("`textDocument/unknown` is not supported".into())
    );

    let document = json!({ "textDocument": { "uri": editor.uri("deck.toml") } });
    let incomplete = editor.ask("textDocument/hover", document);
    assert_eq!(incomplete, Err("missing field `position`".into()));
}

/// Sends a query as the code editor in a page does.
fn ask_from_page(text: &str, query: &Value) -> Value {
    let request = json!({ "file": "protocols/p.protocol", "text": text, "query": query });
    let request: CodeRequest = serde_json::from_value(request).expect("it is a request");
    let mut deck = support::deck::make_inputs(b"title\tsubtitle\nA\tB\n", "");
    json!(answer_code_editor_request(&mut deck, &request))
}

#[test]
fn the_editor_in_a_page_counts_offsets_like_javascript() {
    let text = "# é🙂\nrole node\n    votes = 0\n    action vote\n        wehn votes = 0\n";

    let response = ask_from_page(text, &json!("highlights"));
    let highlights = &response["highlights"];
    assert_eq!(
        [&highlights[0], &highlights[2]],
        [
            &json!({ "from": 0, "to": 5, "class": "comment" }),
            &json!({ "from": 11, "to": 15, "class": "type" })
        ]
    );

    let response = ask_from_page(text, &json!("diagnostics"));
    let diagnostic = &response["diagnostics"][0];
    let fix = json!({ "from": 54, "to": 58, "insert": "when" });
    assert_eq!(diagnostic["severity"], "error");
    assert_eq!(diagnostic["fixes"], json!([fix]));

    let response = ask_from_page(text, &json!({ "completions": 56 }));
    let completions = response["completions"].as_array().expect("it is a list");
    let when = json!({ "label": "when", "detail": "keyword", "change": fix });
    assert!(completions.contains(&when), "{response:#}");

    // Inside a surrogate pair, and beyond the end.
    for offset in [4, 1000] {
        let response = ask_from_page(text, &json!({ "completions": offset }));
        assert!(response["completions"].is_array());
    }
}

/// Scenes with unusual headers. The first has an error, and the last a story further down.
const UNUSUAL_SCENES: &str = r#"[scene.broken]
faults = [
["scene"."a b"]
cast = { client = 1 }
title = """
[scene.quoted]
"""
[ scene.spaced ]
protocol = 'paxos'
cast = { client = 1, proposer = 1, acceptor = 3 }
[scene.between]
cast = { client = 1 }
[[scene.spaced.story]]
say = 'An acceptor waits.'
"#;

#[test]
fn scenes_are_found_however_their_headers_are_written() {
    let mut editor = Editor::start(BANK);
    editor.open_text("scenes.toml", UNUSUAL_SCENES);
    let slides = "title\tsubtitle\tscene\nA\tB\tbetween\nC\tD\tspaced\n";
    editor.open_text("slides.tsv", slides);

    let offset = slides.len() - 2;
    let found = editor.ask_at("definition", "slides.tsv", offset);
    let name = range(UNUSUAL_SCENES, &found.expect("it answers")[0]["range"]);
    assert_eq!(&UNUSUAL_SCENES[name.start..name.end + 2], "spaced ]");

    let scenes = editor.completion_labels("slides.tsv", offset);
    for (scene, is_offered) in [("spaced", true), ("between", true), ("quoted", false)] {
        assert_eq!(scenes.contains(&scene.into()), is_offered, "{scenes:?}");
    }

    // The story belongs to the scene with the protocol, although another one lies between them.
    let offset = UNUSUAL_SCENES.find("acceptor waits").expect("it is there");
    let hover = editor.ask_at("hover", "scenes.toml", offset);
    assert!(hover.expect("it answers").to_string().contains("A role"));
    let keys = editor.completion_labels("scenes.toml", UNUSUAL_SCENES.len());
    assert!(keys.contains(&"until".into()), "{keys:?}");
}

/// Servers that vote for everybody who asks.
const ELECTION: &str = "role server
    state = follower or candidate or leader
    votes = {}
    action stand by hand
        when state = follower
        state = candidate
        votes = {self}
        send ask() to others
    on ask() from c
        send vote() to c
    on vote() from s
        add s to votes
    action lead
        when state = candidate
        when count(votes) >= majority(servers)
        state = leader
invariant one_leader
    all a, b in servers: a = b or a.state != leader or b.state != leader
search every order of 3 servers
";

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn a_search_marks_the_claim_that_breaks_with_the_run_that_breaks_it() {
    let mut editor = Editor::start(BANK);
    editor.open_text("protocols/election.protocol", ELECTION);
    let mistake = editor.until("protocols/election.protocol", "`one_leader` does not hold");
    let message = mistake["message"].as_str().expect("it is text");
    assert!(message.contains("\n  8. server 2 acts: lead."), "{message}");
    assert_eq!(mistake["relatedInformation"][0]["message"], "found here");
}

#[test]
fn a_declaration_is_a_reference_only_on_request() {
    let mut editor = Editor::start(BANK);
    let text = editor.open(PAXOS);
    let offset = text.find("promised  = -1").expect("it is declared");
    let position = span(&text, &(offset..offset))["start"].clone();
    let [with, without] = [true, false].map(|included| {
        let params = json!({
            "textDocument": { "uri": editor.uri(PAXOS) },
            "position": position,
            "context": { "includeDeclaration": included },
        });
        let places = editor.ask("textDocument/references", params);
        places.expect("it answers").as_array().map_or(0, Vec::len)
    });
    assert!(without > 0 && with == without + 1, "{with} and {without}");
}

/// A few thousand random edits in all files, with questions in between, while decks are checked.
#[test]
#[cfg_attr(not(feature = "tools"), ignore = "measures time: tests/run")]
fn nothing_that_somebody_types_stops_or_slows_the_server() {
    let mut editor = Editor::start(BANK);
    let files = [PAXOS, "scenes.toml", "slides.tsv", "deck.toml"];
    let whole: Vec<String> = files.iter().map(|file| editor.open(file)).collect();
    let methods = [
        "completion",
        "hover",
        "definition",
        "references",
        "prepareRename",
    ];
    let mut chance = SeededRng::new([0, 0, 0, 5]);
    let mut below = |bound: usize| chance.next_below(bound.max(1) as u32) as usize;
    for _ in 0..quick_or_full(300, 20_000) {
        let nth = below(files.len());
        let (file, text) = (files[nth], &editor.texts[files[nth]]);
        let letter = |at: usize| text.floor_char_boundary(at.min(text.len()));
        let at = letter(below(text.len()));
        let new = match below(8) {
            0 => "\n",
            1 => "\"",
            2 => " = ",
            3 => "é🙂",
            4 => "",
            5 => "[scene.x]\n",
            _ => &whole[nth][..0],
        };
        let piece = letter(at + below(12));
        let other = letter(below(text.len()));
        let copied = text[other..letter(other + below(30))].to_string();
        let new = if new.is_empty() {
            copied
        } else {
            new.to_string()
        };
        editor.edit(file, at..piece, &new);
        let at = (at + new.len()).min(editor.texts[file].len());
        if below(5) == 0 {
            let _ = editor.ask_at(methods[below(methods.len())], file, at);
        }
        if below(40) == 0 {
            let all = 0..editor.texts[file].len();
            editor.edit(file, all, &whole[nth]);
        }
    }
    let known = editor
        .ask_at("semanticTokens/full", PAXOS, 0)
        .expect("it answers");
    is_valid::<lsp::SemanticTokens>(&known);
    let typed = editor.texts[PAXOS].clone();
    editor.open_text(PAXOS, &typed);
    assert_eq!(
        Ok(known),
        editor.ask_at("semanticTokens/full", PAXOS, 0),
        "the server has another text than the editor"
    );
    editor.took.sort();
    let (half, most) = (editor.took.len() / 2, editor.took.len() * 99 / 100);
    println!(
        "median {:?}, 99 % {:?}, slowest {:?}",
        editor.took[half],
        editor.took[most],
        editor.took.last()
    );
    assert!(editor.took[half] < ANSWER, "{:?}", editor.took[half]);
    for (file, text) in files.iter().zip(&whole) {
        let all = 0..editor.texts[*file].len();
        editor.edit(file, all, text);
    }
    editor.mistakes.clear();
    editor.until(PAXOS, "");
}

/// What the server reads while a line is typed: protocols with lines that make no sense.
#[test]
fn names_are_found_in_protocols_that_cannot_be_read() {
    let mut found = 0;
    let n_cases = quick_or_full(150, 20_000);
    for case in 0..n_cases {
        let mut chance = SeededRng::new([case, 0, 0, 6]);
        let text = mutate_protocol(
            include_str!("../kept/bank/content/protocols/paxos.protocol"),
            &mut chance,
        );
        let source = diagnostic::Source::from_bytes("p", text.as_bytes(), &mut Vec::new());
        found += protocol::resolve_names(&source).len();
    }
    assert!(found > 100 * n_cases as usize, "{found}");
}
