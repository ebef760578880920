//! Tests `synod trace`, which turns traces from TLC, Apalache and Quint into slides.

use diagnostic::Diagnostics;
use expect_test::{Expect, expect};
use std::fmt::Write;
use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};
use support::binary::synod_binary;
use support::command::{run_synod, stdout_and_stderr};
use tempfile::TempDir;
use trace::settings::TraceSettings;
use trace::{self, read};

/// Two customers buy the same seat: an answer is on its way while a server crashes.
const SEAT: &str = r#"TLC2 Version 2.19
Error: Invariant OneOwner is violated.
Error: The behavior up to this point is:
State 1: <Initial predicate>
/\ seat = (s1 :> NoBody @@ s2 :> NoBody)
/\ msgs = {}
/\ up = (s1 :> TRUE @@ s2 :> TRUE)

State 2: <Sell line 12, col 3 to line 14, col 20 of module Seat>
/\ seat = (s1 :> "ada" @@ s2 :> NoBody)
/\ msgs = {[type |-> "sold", from |-> s1, to |-> s2]}
/\ up = (s1 :> TRUE @@ s2 :> TRUE)

State 3: <Crash line 20, col 3 to line 21, col 20 of module Seat>
/\ seat = (s1 :> "ada" @@ s2 :> NoBody)
/\ msgs = {[type |-> "sold", from |-> s1, to |-> s2]}
/\ up = (s1 :> FALSE @@ s2 :> TRUE)

State 4: <Sell line 12, col 3 to line 14, col 20 of module Seat>
/\ seat = ( s1 :> "ada" @@
  s2 :> "bob" )
/\ msgs = {[type |-> "sold", from |-> s1, to |-> s2]}
/\ up = (s1 :> FALSE @@ s2 :> TRUE)

16 states generated, 9 distinct states found, 2 states left on queue.
"#;

/// Returns a temporary folder that contains a trace.
fn temp_dir_with_trace(file_name: &str, trace: &str) -> TempDir {
    let folder = TempDir::new().expect("a folder can be made");
    fs::write(folder.path().join(file_name), trace).expect("it can be written");
    folder
}

/// Runs `synod trace` on a trace, and returns the texts of the resulting slides.
fn convert_with_cli(file_name: &str, trace: &str) -> String {
    let folder = temp_dir_with_trace(file_name, trace);
    let output = run_synod(folder.path(), &["trace", file_name, "trace"]);
    assert_eq!(
        output.status.code(),
        Some(0),
        "{}",
        stdout_and_stderr(&output).1
    );
    assert_eq!(stdout_and_stderr(&output).1, "");
    read_slide_texts(&folder.path().join("trace"))
}

/// Returns the label, the headline and the caption of each slide, one slide per line.
fn read_slide_texts(deck: &Path) -> String {
    format_slide_texts(
        &fs::read_to_string(deck.join("content/slides.tsv")).expect("it was written"),
    )
}

fn format_slide_texts(table: &str) -> String {
    let row = |row: &str| {
        row.split('\t')
            .skip(1)
            .take(3)
            .collect::<Vec<_>>()
            .join(" | ")
    };
    table.lines().skip(1).map(|line| row(line) + "\n").collect()
}

/// Like `convert_with_cli`, but in memory. The diagnostics follow the slides.
fn convert_in_memory(file_name: &str, trace: &str) -> String {
    let source = read::decode_trace_file(file_name, trace.into());
    let raw_trace = read::parse_trace(&source).unwrap_or_else(|error| panic!("{error:?}"));
    let mut diagnostics = Diagnostics::new();
    let deck = trace::generate_deck(
        &raw_trace,
        &TraceSettings::default(),
        "trace",
        &mut diagnostics,
    );
    let table = &deck.expect("it has no mistakes").files["slides.tsv"];
    let messages = diagnostics.iter().map(|it| format!("{}\n", it.message));
    format_slide_texts(&String::from_utf8_lossy(table)) + &messages.collect::<String>()
}

fn assert_slides(file_name: &str, trace: &str, expected: &Expect) {
    expected.assert_eq(&convert_with_cli(file_name, trace));
}

#[test]
fn a_trace_of_tlc_is_told_step_by_step() {
    assert_slides(
        "out.txt",
        SEAT,
        &expect![[r#"
        State 1 of 4 | OneOwner does not hold | How does it come to that? It begins like this.
        State 2 of 4 | s1: sell | s1 sends sold to s2; seat → ada
        State 3 of 4 | s1: crash | s1 is down
        State 4 of 4 | s2: sell | seat → bob
        The end | OneOwner does not hold | This state must never be reached.
    "#]],
    );
}

/// The Toolbox and VS Code start TLC with `-tool`, and `-difftrace` leaves out what stays the same.
#[test]
fn actors_with_few_short_values_are_shapes_and_others_are_cards() {
    let long = SEAT.replace("ada", "Augusta Ada King, Countess of Lovelace");
    let no_actors = "State 1: <Initial predicate>\nx = 1\n\nState 2: <Next>\nx = 2\n";
    for (trace, has_shapes) in [(SEAT, true), (&long, false), (no_actors, false)] {
        let folder = temp_dir_with_trace("Seat.out", trace);
        run_synod(folder.path(), &["trace", "Seat.out", "trace"]);
        let read = |path: &str| fs::read_to_string(folder.path().join("trace").join(path));
        let scenes = read("content/scenes.toml").expect("it was written");
        let page = read("dist/state2.html").expect("it was built");
        assert_eq!(
            page.contains("class=\"world shapes"),
            has_shapes,
            "{scenes}"
        );
        // Among shapes, only the message has a line.
        assert!(!has_shapes || page.contains("class=\"ahead\"") && !scenes.contains("channels"));
    }
}

#[test]
fn loops_and_steps_without_names_are_told_as_what_they_are() {
    let trace = "\
@!@!@STARTMSG 2217:4 @!@!@
1: <Initial predicate>
/\\ token = 1
/\\ pc = <<\"idle\", \"idle\">>

@!@!@ENDMSG 2217 @!@!@
@!@!@STARTMSG 2217:4 @!@!@
2: <Next line 8, col 9 to line 9, col 20 of module Ring>
/\\ pc = <<\"busy\", \"idle\">>

@!@!@ENDMSG 2217 @!@!@
@!@!@STARTMSG 2217:4 @!@!@
3: <Next line 8, col 9 to line 9, col 20 of module Ring>
/\\ pc = <<\"idle\", \"idle\">>

@!@!@ENDMSG 2217 @!@!@
@!@!@STARTMSG 2122:4 @!@!@
2: Back to state: <Next line 8, col 9 to line 9, col 20 of module Ring>
@!@!@ENDMSG 2122 @!@!@
";
    assert_slides(
        "out.txt",
        trace,
        &expect![[r#"
            State 1 of 3 | A run of out | It begins like this.
            State 2 of 3 | P1: pc → busy | 
            State 3 of 3 | P1: pc → idle | 
            The end | From state 2 on, everything repeats | [Back to state 2](state2)
        "#]],
    );
}

#[test]
fn what_quint_prints_is_told_with_its_broadcasts() {
    let trace = "\
An example execution:

[State 0]
{ vote::sent: Set(), vote::votes: Map(\"a\" -> None, \"b\" -> None, \"c\" -> None) }

[State 1]
{
  vote::sent: Set({ msg: Vote(41), sender: \"a\" }),
  vote::votes: Map(\"a\" -> Some(41), \"b\" -> None, \"c\" -> None)
}

[State 2]
{
  vote::sent: Set({ msg: Vote(41), sender: \"a\" }),
  vote::votes: Map(\"a\" -> Some(41), \"b\" -> None, \"c\" -> None)
}

[State 3]
{
  vote::sent: Set({ msg: Vote(41), sender: \"a\" }, { msg: Vote(42), sender: \"b\" }),
  vote::votes: Map(\"a\" -> Some(41), \"b\" -> Some(42), \"c\" -> None)
}

[violation] Found an issue (37ms at 27 traces/second).
error: Invariant violated
";
    assert_slides(
        "out.txt",
        &trace
            .replace("[State", "\u{1b}[32m[State")
            .replace("[State", "\u{1b}[0m[State"),
        &expect![[r#"
            State 0 of 3 | An invariant does not hold | How does it come to that? It begins like this.
            States 1 and 2 of 3 | a sends Vote 41 | a: votes → 41
            State 3 of 3 | b sends Vote 42 | b: votes → 42
            The end | An invariant does not hold | This state must never be reached.
        "#]],
    );
}

#[test]
fn traces_in_json_are_told() {
    let itf = r##"{"#meta": {"format": "ITF", "status": "violation"}, "vars": ["log"], "states": [
        {"#meta": {"index": 0}, "log": {"#map": [["r1", []], ["r2", []]]}, "mbt::actionTaken": "init"},
        {"#meta": {"index": 1}, "log": {"#map": [["r1", [{"#bigint": "5"}]], ["r2", []]]}, "mbt::actionTaken": "write"}
    ], "loop": 0}"##;
    assert_slides(
        "run.itf.json",
        itf,
        &expect![[r#"
        State 0 of 1 | A property does not hold | How does it come to that? It begins like this.
        State 1 of 1 | r1: write | log → 5
        The end | From state 0 on, everything repeats | So a property does not hold. [Back to state 0](state0)
    "#]],
    );
    let tlc = r#"{"action": [[[1, {"big": 0}], {"name": "Fill", "location": {}}, [2, {"big": 5}]]],
        "state": [[2, {"big": 5, "small": 0}], [1, {"big": 0, "small": 0}]]}"#;
    assert_slides(
        "trace.json",
        tlc,
        &expect![[r#"
        State 1 of 2 | An invariant does not hold | How does it come to that? It begins like this.
        State 2 of 2 | Fill | big → 5
        The end | An invariant does not hold | This state must never be reached.
    "#]],
    );
}

/// Since 2026, TLC nests `action` and `state` in a `counterexample` object.
#[test]
fn traces_of_a_newer_tlc_are_told() {
    let older = r#"{"action": [[[1, {"n": 0}], {"name": "Add"}, [2, {"n": 5}]]],
        "state": [[1, {"n": 0}], [2, {"n": 5}]]}"#;
    let newer = format!(r#"{{"vars": ["n"], "counterexample": {older}}}"#);
    assert_eq!(
        convert_in_memory("a.json", &newer),
        convert_in_memory("a.json", older)
    );
}

/// Apalache records the loop and the violated property only in auxiliary variables.
#[test]
fn a_loop_of_apalache_is_told() {
    let state = |n: u8, saved: u8, is_in_loop: bool| {
        format!(
            r#"{{"n": {n}, "__saved_n": {saved}, "__InLoop": {is_in_loop}, "Rests_init": false}}"#
        )
    };
    let states = [
        state(0, 0, false),
        state(1, 1, true),
        state(2, 1, true),
        state(1, 1, true),
    ];
    let about = r##""#meta": {"description": "Created by Apalache on Tuesday"}"##;
    let trace = format!("{{{about}, \"states\": [{}]}}", states.join(", "));
    expect![[r#"
        State 0 of 3 | Rests does not hold | How does it come to that? It begins like this.
        State 1 of 3 | n → 1 | 
        State 2 of 3 | n → 2 | 
        State 3 of 3 | n → 1 | 
        The end | From state 1 on, everything repeats | So Rests does not hold. [Back to state 1](state1)
    "#]]
    .assert_eq(&convert_in_memory("violation.itf.json", &trace));

    let trace =
        format!(r#"{{{about}, "params": ["N"], "states": [{{"N": 2, "n": 0}}, {{"n": 1}}]}}"#);
    for (name, headline) in [
        ("violation1.itf.json", "An invariant does not hold"),
        ("example1.itf.json", "A run of trace"),
    ] {
        let told = convert_in_memory(name, &trace);
        assert!(told.contains(headline) && !told.contains('N'), "{told}");
    }
}

#[test]
fn a_trace_that_was_copied_from_the_toolbox_is_told() {
    let expected = expect![[r#"
        State 1 of 2 | An invariant does not hold | How does it come to that? It begins like this.
        State 2 of 2 | s1: sell | seat → ada
        The end | An invariant does not hold | This state must never be reached.
    "#]];
    expected.assert_eq(&convert_in_memory(
        "a.txt",
        "<<
[
 _TEAction |-> [
   position |-> 1,
   name |-> \"Initial predicate\",
   location |-> \"Unknown location\"
 ],
 seat |-> (s1 :> NoBody @@ s2 :> NoBody),
 log |-> << >>
],
[
 _TEAction |-> [
   position |-> 2,
   name |-> \"Sell\",
   location |-> \"line 12, col 3 to line 14, col 20 of module Seat\"
 ],
 seat |-> (s1 :> \"ada\" @@ s2 :> NoBody),
 log |-> <<>>
]
>>
",
    ));

    let module = "---- MODULE Seat_TTrace_1 ----\ntrace ==\n    <<\n    ([x |-> <<1, <<2>>>>]),\n    ([x |-> <<3>>])\n    >>\n----\n";
    assert!(convert_in_memory("Seat_TTrace_1.tla", module).contains("State 2 of 2 | x → 3"));
}

/// Logs, e-mails and web pages add something to each line, and people add something around it.
#[test]
fn a_trace_is_told_the_same_however_it_was_passed_on() {
    let expected = convert_in_memory("a.txt", SEAT);
    let each = |before: &dyn Fn(usize) -> String| -> String {
        let lines = SEAT.lines().enumerate();
        lines.map(|(nth, line)| before(nth) + line + "\n").collect()
    };
    for passed_on in [
        each(&|nth| format!("2026-01-30T12:00:{nth:02}.{}Z ", 37 * nth + 1)),
        each(&|nth| format!("[12:00:{nth:02}] [INFO] ")),
        each(&|_| "> ".to_string()).replace("> \n", ">\n") + "\nWhat do you think?\n",
        each(&|nth| format!("{:4} ", nth + 1)),
        format!(
            "Look:\n\n```\n{}```\nx = 5\n",
            each(&|_| "    ".to_string())
        ),
        SEAT.replace('\n', "\r\n"),
        SEAT.replace('\n', "\n\n"),
        SEAT.replace("State 3", "State\u{a0}3")
            .replace("/\\ ", "/\\\u{a0}"),
        SEAT.replace('"', "“"),
    ] {
        assert_eq!(
            convert_in_memory("a.txt", &passed_on),
            expected,
            "{passed_on}"
        );
    }
}

#[test]
fn no_state_disappears_without_a_message() {
    let at = |text: &str| SEAT.rfind(text).expect("it is there");
    let third = SEAT.find("State 3").expect("it is there")..at("State 4");
    let without_third = SEAT.replace(&SEAT[third.clone()], "");
    let without_values = SEAT.replace(&SEAT[third.start + 70..third.end], "\n\n");
    for trace in [without_third, without_values] {
        let source = read::decode_trace_file("a.txt", trace.into());
        let trace = read::parse_trace(&source).unwrap_or_else(|error| panic!("{error:?}"));
        let mut found = Diagnostics::new();
        let deck = trace::generate_deck(&trace, &TraceSettings::default(), "trace", &mut found);
        assert!(deck.is_none());
        assert_eq!(found[0].message, "state 3 is missing");
    }
    let told = convert_in_memory("a.txt", &SEAT[third.start..]);
    assert!(told.ends_with("states 1 and 2 are missing\n"), "{told}");

    // The text may end within a value, between two of them, or before the first one.
    for end in [
        at("bob"),
        at("/\\ msgs"),
        at("/\\ msgs") + 20,
        at("State 4") + 20,
    ] {
        let told = convert_in_memory("a.txt", &SEAT[..end]);
        let ends = "State 3 of 3 | s1: crash | s1 is down\nthis trace ends in the middle of a state, which is skipped\n";
        assert!(told.ends_with(ends), "{told}");
    }
    let json = r#"{"states": [{"n": 0}, {"n": 1}, {"n": "#;
    let told = convert_in_memory("a.itf.json", json);
    assert!(
        told.contains("State 1 of 1") && told.contains("in the middle of a state"),
        "{told}"
    );
}

#[test]
fn the_invariant_that_quint_names_is_the_headline() {
    let trace = "[State 0] { n: 1 }\n\n[State 1] { n: -1 }\n\n[violation] Found an issue (2ms at 5 traces/second).\n  ❌ no_debts\nerror: Invariant violated\n";
    assert!(convert_in_memory("a.txt", trace).starts_with("State 0 of 1 | no_debts does not hold"));
}

#[test]
fn readers_see_whole_names_and_no_markup() {
    let trace = SEAT
        .replace("\"sold\"", "\"RequestVoteRequest\"")
        .replace("\"bob\"", "\"<g><rect x='1'/><text>bob!</text></g>\"");
    let told = convert_in_memory("a.txt", &trace);
    assert!(told.contains("s1 sends RequestVoteRequest to s2"), "{told}");
    assert!(told.contains("seat → bob!"), "{told}");
}

#[test]
fn a_settings_file_overrides_the_generated_texts() {
    let folder = temp_dir_with_trace("seat.txt", SEAT);
    let settings = folder.path().join("better.toml");
    fs::write(&settings, "trace = \"seat.txt\"\nrole = \"shop\"\ntitle = \"Sold twice\"\nend = \"Both have it.\"\nshow = { seat = \"sold to\" }\nsay = { Sell = \"{who} sells the seat.\" }\n").expect("it can be written");
    let output = run_synod(folder.path(), &["trace", "better.toml"]);
    assert_eq!(
        output.status.code(),
        Some(0),
        "{}",
        stdout_and_stderr(&output).1
    );
    expect![[r#"
        State 1 of 4 | Sold twice | How does it come to that? It begins like this.
        State 2 of 4 | s1 sells the seat. | s1 sends sold to s2; s1: sold to → ada
        State 3 of 4 | s1: crash | s1 is down
        State 4 of 4 | s2 sells the seat. | s2: sold to → bob
        The end | Sold twice | Both have it.
    "#]]
    .assert_eq(&read_slide_texts(&folder.path().join("better")));
    fs::write(
        &settings,
        "trace = \"seat.txt\"\nshow = { seats = \"sold to\" }\nactors = [\"s3\"]\n",
    )
    .expect("it can be written");
    let output = run_synod(folder.path(), &["trace", "better.toml"]);
    assert_eq!(output.status.code(), Some(1));
    expect![[r#"
        error: the states of this trace have no `seats`
         --> better.toml:2:10
          |
        2 | show = { seats = "sold to" }
          |          ^^^^^
          |
          = help: did you mean `seat`?

        error: no function in this trace is defined for `s3`
         --> better.toml:3:11
          |
        3 | actors = ["s3"]
          |           ^^^^
          |
          = help: did you mean `s1`?

        2 errors
    "#]]
    .assert_eq(&stdout_and_stderr(&output).1);
}

#[test]
fn a_mistake_in_a_trace_has_a_place_and_a_remedy() {
    let broken = SEAT.replace("s2 :> \"bob\" )", "s2 => \"bob\" )");
    let folder = temp_dir_with_trace("seat.txt", &broken);
    let output = run_synod(folder.path(), &["trace", "seat.txt"]);
    assert_eq!(output.status.code(), Some(1));
    expect![[r#"
        error: cannot parse this trace: expected `:>`
          --> seat.txt:21:6
           |
        21 |   s2 => "bob" )
           |      ^
           |
           = help: use the model checker's output unmodified; if you did, please report a bug

        1 error
    "#]]
    .assert_eq(&stdout_and_stderr(&output).1);
    assert!(!folder.path().join("seat").exists());
    for (text, expected) in [
        ("", "save the output of TLC or `quint run`"),
        (
            "Model checking completed. No error has been found.\n",
            "found no error",
        ),
        ("{\"states\": [{\"a\": [1, 2}", "expected"),
    ] {
        let folder = temp_dir_with_trace("out.txt", text);
        let (_, err) = stdout_and_stderr(&run_synod(folder.path(), &["trace", "out.txt"]));
        assert!(
            err.contains(expected) && err.contains("out.txt:1:"),
            "{err}"
        );
    }
}

#[test]
fn what_people_have_edited_is_never_replaced() {
    let folder = temp_dir_with_trace("seat.txt", SEAT);
    let tell = || run_synod(folder.path(), &["trace", "seat.txt"]);
    assert_eq!(tell().status.code(), Some(0));
    fs::write(folder.path().join("seat.txt"), SEAT.replace("bob", "eve"))
        .expect("it can be written");
    assert_eq!(tell().status.code(), Some(0));
    let table = folder.path().join("seat/content/slides.tsv");
    let text = fs::read_to_string(&table).expect("it was written");
    assert!(text.contains("eve"), "{text}");
    fs::write(&table, text.replace("eve", "Eve")).expect("it can be written");
    fs::write(folder.path().join("seat.txt"), SEAT).expect("it can be written");
    let output = tell();
    assert_eq!(output.status.code(), Some(3));
    assert!(
        stdout_and_stderr(&output)
            .1
            .contains("has been modified since"),
        "{}",
        stdout_and_stderr(&output).1
    );
    assert!(
        fs::read_to_string(&table)
            .expect("it is there")
            .contains("Eve")
    );
}

#[test]
fn a_long_trace_is_shortened_but_keeps_its_first_and_last_state() {
    let mut trace = "Error: Invariant Small is violated.\n".to_string();
    for n in 1..=10_000 {
        let values = "0, ".repeat(100);
        let _ = write!(
            trace,
            "State {n}: <Step>\n/\\ x = (a :> {n} @@ b :> 0)\n/\\ y = <<{values}{n}>>\n\n"
        );
    }
    let began = Instant::now();
    let slides = convert_with_cli("long.txt", &trace);
    assert!(
        began.elapsed() < Duration::from_secs(20),
        "{:?}",
        began.elapsed()
    );
    assert_eq!(slides.lines().count(), 31);
    assert!(
        slides.contains("State 1 of 10000") && slides.contains("State 10000 of 10000"),
        "{slides}"
    );
}

/// A child process that is killed when the test ends.
struct ChildGuard(std::process::Child);

impl Drop for ChildGuard {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

#[test]
fn the_pages_follow_a_tool_that_writes_its_trace_again() {
    let folder = temp_dir_with_trace("seat.txt", &SEAT[..200]);
    let mut command = Command::new(synod_binary());
    command
        .args(["trace", "seat.txt", "--watch"])
        .current_dir(folder.path());
    let silent = command.stdout(Stdio::null()).stderr(Stdio::null());
    let _running = ChildGuard(silent.spawn().expect("synod starts"));
    for name in ["bob", "eve"] {
        fs::write(folder.path().join("seat.txt"), SEAT.replace("bob", name))
            .expect("it can be written");
        let began = Instant::now();
        let page = folder.path().join("seat/dist/state4.html");
        while !fs::read_to_string(&page).is_ok_and(|page| page.contains(name)) {
            assert!(
                began.elapsed() < support::watch_process::TIMEOUT,
                "{name} does not come"
            );
            std::thread::sleep(Duration::from_millis(20));
        }
    }
}

#[test]
fn a_picture_can_continue_the_one_before() {
    let folder = TempDir::new().expect("a folder can be made");
    let content = folder.path().join("content");
    fs::create_dir(&content).expect("it is new");
    let write =
        |name: &str, text: &str| fs::write(content.join(name), text).expect("it can be written");
    write("deck.toml", "title = \"Steps\"\n");
    write("slides.tsv", "scene\ttitle\tsubtitle\na\tOne\t\nb\tTwo\t\n");
    write(
        "scenes.toml",
        "\
[scene.a]
cast = { node = 2 }
names = { \"node 2\" = \"Eve\" }
registers = { node = { \"last vote\" = \"none\", log = \"a\" } }
dead = [\"node 1\"]
[scene.b]
after = \"a\"
messages = [\"node 1 > node: vote 3\"]
registers = { \"node 2\" = { \"last vote\" = \"a long value\" } }
",
    );
    let output = run_synod(folder.path(), &[]);
    assert_eq!(
        output.status.code(),
        Some(0),
        "{}",
        stdout_and_stderr(&output).1
    );
    let page = |name: &str| {
        fs::read_to_string(folder.path().join("dist").join(name)).expect("it was written")
    };
    let (one, two) = (page("index.html"), page("b.html"));
    assert!(
        two.contains("aria-label=\"Eve: last vote a long value, log a\""),
        "{two}"
    );
    let described = "shows 2 nodes and the message “vote 3” from node 1 to Eve.";
    assert!(two.contains(described), "{two}");
    assert_eq!(
        two.matches("class=\"changed\"").count(),
        2,
        "the slide and its sheet show the change"
    );
    // Nobody moves from one picture to the next.
    let places = |page: &str| -> Vec<String> {
        page.split("data-actor=\"")
            .skip(1)
            .map(|part| part.chars().take(6).collect())
            .collect()
    };
    assert_eq!(places(&one), places(&two));
    write(
        "scenes.toml",
        "[scene.b]\nafter = \"a\"\nmessages = [\"node 1: vote\"]\n[scene.a]\ncast = { node = 2 }\n",
    );
    let output = run_synod(folder.path(), &[]);
    expect![[r#"
        error: scene `b` has no cast
         --> content/scenes.toml:1:8
          |
        1 | [scene.b]
          |        ^
          |
          = help: list the roles and their numbers of actors: `cast = { client = 1, server = 1 }`

        error: there is no scene `a` above this one
         --> content/scenes.toml:2:9
          |
        2 | after = "a"
          |         ^^^
          |
          = help: none are defined yet; add one, or remove this name

        2 errors
        build failed; no files were written
    "#]]
    .assert_eq(&stdout_and_stderr(&output).1);
}

#[test]
fn no_cell_of_the_table_begins_like_a_formula() {
    let folder = temp_dir_with_trace("seat.txt", SEAT);
    let settings = "trace = \"seat.txt\"\ntitle = \"=> sold twice\"\n";
    fs::write(folder.path().join("seat.toml"), settings).expect("it can be written");
    let output = run_synod(folder.path(), &["trace", "seat.toml", "trace"]);
    assert_eq!(
        output.status.code(),
        Some(0),
        "{}",
        stdout_and_stderr(&output).1
    );

    let slides = read_slide_texts(&folder.path().join("trace"));
    assert!(slides.contains("| '=> sold twice |"), "{slides}");
}
