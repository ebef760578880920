//! Tests homework: its proof, its versions, what its pages reveal, and the grading of links.

use crate::course::lessons::{lesson_folders, shared_content};
use crate::pages::markup::read_deck;
use diagnostic::{Diagnostics, report};
use generator::site::content::Content;
use grade::{GradeRequest, grade_table};
use scene::Scene;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::ops::ControlFlow;
use std::path::Path;
use support::command::{run_synod, stdout_and_stderr};
use support::deck::{build_or_panic, make_inputs, page_html, try_build};
use support::files::read_files_recursively;
use synod::site::Inputs;
use table::rows::Rows;
use tempfile::TempDir;

/// Links that the first version wrote. They must get the same verdicts for ever.
const FROZEN_LINKS: &str = include_str!("../kept/homework/links.csv");

/// Returns the frozen deck, after replacing texts in its files.
pub fn make_deck(edits: &[(&str, &str)]) -> Inputs {
    let folder = Path::new(env!("SYNOD_ROOT")).join("tests/kept/homework/content");
    let mut deck = make_inputs(b"", "");
    read_files_recursively(&folder, "", &mut deck.content.files);
    for (old, new) in edits {
        let mut files = deck.content.files.values_mut();
        let file = files.find(|it| String::from_utf8_lossy(it).contains(old));
        let file = file.unwrap_or_else(|| panic!("no file has {old}"));
        *file = String::from_utf8_lossy(file).replacen(old, new, 1).into();
    }
    deck
}

fn grade_to_table(deck: &Inputs, scene: &str, table: &str) -> Rows {
    let mut found = Diagnostics::new();
    let content =
        generator::site::load_content(deck, &mut |_| ControlFlow::Continue(()), &mut found);
    grade_content(&content, scene, table, found)
}

fn grade_content(content: &Content, scene: &str, table: &str, mut found: Diagnostics) -> Rows {
    let request = GradeRequest {
        scene,
        scenes_path: "scenes.toml",
        table_path: "links.csv",
        columns: ["id", "link"],
    };
    let plays: Vec<_> = content.scenes.iter().filter_map(Scene::play).collect();
    let grades = grade_table(&plays, request, table.as_bytes(), &mut found);
    grades
        .unwrap_or_else(|| panic!("{}", report::render(&found)))
        .table
}

/// Returns the graded rows of the task `name`, without their links.
fn grade_task(deck: &Inputs, name: &str, table: &str) -> Vec<String> {
    let rows = grade_to_table(deck, name, table).cells.into_iter().skip(1);
    rows.map(|row| row[..row.len() - 1].join(",")).collect()
}

fn grade(deck: &Inputs, table: &str) -> Vec<String> {
    grade_task(deck, "two-logs", table)
}

/// Returns the intact link of the student `s1`.
pub fn first_link() -> &'static str {
    let row = FROZEN_LINKS.lines().nth(1).expect("it has rows");
    row.trim_start_matches("s1,")
}

/// Returns that link with other moves, and a checksum that fits them.
fn forge_link(moves: &str) -> String {
    let (_, fragment) = first_link().split_once('=').expect("it has a fragment");
    let mut parts: Vec<&str> = fragment.split('/').take(5).collect();
    parts[3] = moves;
    let text = parts.join("/");
    format!("#homework={text}/{:08x}", checksum(&text))
}

fn checksum(text: &str) -> u32 {
    let add = |hash: u32, byte: u8| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
    text.bytes().fold(0x811c_9dc5, add)
}

/// Returns the data of the player in a page.
fn read_scene(html: &str) -> serde_json::Value {
    let (_, json) = html.split_once("id=\"scene\">").expect("it plays");
    let (json, _) = json.split_once("</script>").expect("it ends");
    serde_json::from_str(json).expect("it is JSON")
}

#[test]
fn homework_of_the_course_keeps_its_fingerprints_and_grades() {
    let mut tasks: BTreeMap<_, (String, Vec<&str>)> = BTreeMap::new();
    for line in include_str!("../kept/course-homework.tsv").lines() {
        let [lesson, task, row, grade] = line.split('\t').collect::<Vec<_>>()[..] else {
            panic!("this row does not have four cells: {line}");
        };
        let (rows, grades) = tasks.entry((lesson, task)).or_default();
        rows.push_str(&format!("{row}\n"));
        grades.push(grade);
    }

    assert_eq!(tasks.len(), 5);
    for ((lesson, task), (rows, expected)) in tasks {
        let table = format!("id,link\n{rows}");
        let graded = grade_content(shared_content(lesson), task, &table, Diagnostics::new());
        let without_links = graded.cells[1..]
            .iter()
            .map(|row| row[..row.len() - 1].join(","));
        assert_eq!(without_links.collect::<Vec<_>>(), expected, "{task}");
    }
}

#[test]
fn links_of_the_first_version_keep_their_verdicts() {
    assert_eq!(
        grade(&make_deck(&[]), FROZEN_LINKS),
        [
            "s1,reached,3,group 1 (2 students),",
            "zoë@example.org,reached,2,,",
            "0042,reached,3,group 1 (2 students),",
            "s4,not reached,1,,",
            "s5,another task,,,made for the task “all-logs”",
        ]
    );
}

#[test]
fn a_link_is_found_however_it_was_pasted() {
    let link = first_link();
    let (start, end) = link.split_at(70);
    let wrapped = link
        .replace('#', "%23")
        .replace('=', "%3D")
        .replace('/', "%2F");
    for cell in [
        format!("Here it is: {link}. Thanks!"),
        format!("Dear all, see <{link}>, regards"),
        format!("[my run]({link})and more"),
        format!("\"> {start}\n> {end}\""),
        format!("https://mail.example.org/?url={wrapped}&data=1"),
        format!("{start} sorry: {link}"),
        format!("\" an open quote {link}"),
        format!("\u{0}\u{1b}{link}"),
        format!("{start}\u{200b}{end}"),
    ] {
        let rows = grade(
            &make_deck(&[]),
            &format!("id,link,name\nS1 ,{cell},Ada\nb,,Ben\n"),
        );
        assert_eq!(rows, ["S1,Ada,reached,3,,", "b,Ben,not handed in,,,"]);
    }
}

#[test]
fn each_odd_row_gets_its_own_message() {
    let link = first_link();
    let cases = [
        (link[..link.len() - 1].to_string(), "the link is cut off"),
        (
            link.replace("/s1/", "/s2/"),
            "a part of the link is missing or has been changed",
        ),
        (
            link.replace("=1/", "=2/"),
            "the link is from a newer version of Synod",
        ),
        ("x".repeat(1 << 20), "the text is larger than 65 kB"),
        (",x".repeat(20_000), "there is no homework link"),
        (
            forge_link(&["a0"; 601].join(".")),
            "the link has more than 600 moves",
        ),
        (forge_link("q0"), "the link has a move that does not exist"),
        (forge_link("a200"), "move 1 cannot be made on the slide"),
        (forge_link("d0-99"), "move 1 cannot be made on the slide"),
        (forge_link("m0-1-7"), "move 1 cannot be made on the slide"),
        (forge_link("l0"), "move 1 cannot be made on the slide"),
        // The scene offers no faults.
        (forge_link("k0.k1"), "move 1 cannot be made on the slide"),
    ];
    for (cell, note) in cases {
        let rows = grade(&make_deck(&[]), &format!("id,link\ns1,{cell}\ns6,{link}\n"));
        let copied = "s6,another student's,,,made with the ID “s1”";
        assert_eq!(rows, [&format!("s1,damaged,,,{note}"), copied]);
    }
}

#[test]
fn no_cut_off_link_is_accepted() {
    let link = first_link();
    let rows: String = (1..link.len())
        .map(|end| format!("s1,{}\n", &link[..end]))
        .collect();
    let rows = grade(&make_deck(&[]), &format!("id,link\n{rows}"));
    assert_eq!(rows.len(), link.len() - 1);
    assert!(rows.iter().all(|row| row.starts_with("s1,damaged,")));
}

#[test]
fn names_stay_text_in_a_spreadsheet() {
    let table = "Name;Link;ID\n=1+1;=2;@a\n\"\t-2\";;+b\n";
    let bytes = grade_to_table(&make_deck(&[]), "two-logs", table).to_bytes();
    assert_eq!(
        String::from_utf8_lossy(&bytes),
        "\u{feff}Name;ID;verdict;moves;same run;note;Link\r\n\
         '=1+1;'@a;damaged;;;there is no homework link;'=2\r\n\
         '-2;'+b;not handed in;;;;\r\n"
    );
}

#[test]
fn an_id_survives_a_spreadsheet() {
    let link = FROZEN_LINKS.lines().find_map(|it| it.strip_prefix("0042,"));
    let link = link.expect("it is there");
    for (id, expected) in [
        ("42", "reached"),
        ("42.0", "reached"),
        ("0042@example.org", "reached"),
        ("", "reached"),
        ("420", "another student's"),
    ] {
        let rows = grade(&make_deck(&[]), &format!("id,link\n{id},{link}\n"));
        assert!(
            rows[0].starts_with(&format!("{id},{expected},")),
            "{rows:?}"
        );
    }
}

#[test]
fn leading_zeros_tell_two_students_of_one_list_apart() {
    let link = FROZEN_LINKS
        .lines()
        .find_map(|line| line.strip_prefix("0042,"));
    let link = link.expect("it is there");
    let rows = grade(
        &make_deck(&[]),
        &format!("id,link\n0042,{link}\n42,{link}\n"),
    );
    assert!(
        rows[0].starts_with("0042,reached,") && !rows[0].contains("2 rows"),
        "{rows:?}"
    );
    assert!(rows[1].starts_with("42,another student's,"), "{rows:?}");
}

#[test]
fn same_run_counts_each_student_once() {
    // Each case is the IDs in the table, those in their links, and the cell `same run`.
    let two = "group 1 (2 students)";
    for (listed, typed, expected) in [
        (["S1@uni.example", "ś1", ""], ["s1"; 3], ""),
        (["42", "42@uni.example", ""], ["0042"; 3], ""),
        (["s1", "S1@uni.example", "42"], ["s1", "s1", "0042"], two),
        (["", "", ""], ["s1", "s1", "0042"], two),
        (
            ["s1@a.example", "s1@b.example", "S1@A.example"],
            ["s1"; 3],
            two,
        ),
    ] {
        let mut table = "id,link\n".to_string();
        for (listed, typed) in listed.iter().zip(typed) {
            let mut rows = FROZEN_LINKS.lines().filter_map(|row| row.split_once(','));
            let (_, link) = rows.find(|(id, _)| *id == typed).expect("it is there");
            table += &format!("{listed},{link}\n");
        }
        for row in grade(&make_deck(&[]), &table) {
            assert!(
                row.contains(&format!(",reached,3,{expected},")),
                "{listed:?}: {row}"
            );
        }
    }
}

#[test]
fn a_name_may_be_spelled_with_plain_letters() {
    let text = "1/two-logs/s_c3_b8ren//0";
    let link = format!("#homework={text}/{:08x}", checksum(text));
    let rows = grade(
        &make_deck(&[]),
        &format!("id,link\nSoren,{link}\nSaren,{link}\n"),
    );
    assert!(rows[0].starts_with("Soren,task changed,"), "{rows:?}");
    assert!(rows[1].starts_with("Saren,another student's,"), "{rows:?}");
}

#[test]
fn only_rules_start_and_goal_change_the_task() {
    let verdict = |edit, name| {
        let rows = grade_task(&make_deck(&[edit]), name, FROZEN_LINKS);
        rows[0].split(',').nth(1).map(str::to_string)
    };
    for (edit, expected) in [
        (("Copy the log", "Replicate"), "reached"),
        (("writes entry {last(log)}", "writes"), "reached"),
        (("as \"copy\"", "as \"log {log}\""), "reached"),
        (
            ("durable  \"log\"", "durable  \"entries\"  # a comment"),
            "reached",
        ),
        (
            (
                "log = entries",
                "log = entries\n        if log != []\n            say \"A copy.\"",
            ),
            "reached",
        ),
        (
            (
                "log = entries",
                "log = entries\ninvariant short\n    count(server(1).log) < 9",
            ),
            "reached",
        ),
        (("count(log) < 2", "count(log) < 3"), "task changed"),
        (
            ("server(1).log = [1] and", "count(server(1).log) = 1 and"),
            "task changed",
        ),
        (("dead = [\"server 3\"]\n", ""), "task changed"),
        (
            ("dead = [", "faults = [\"kill\"]\ndead = ["),
            "task changed",
        ),
    ] {
        assert_eq!(
            verdict(edit, "two-logs").as_deref(),
            Some(expected),
            "{edit:?}"
        );
    }
    assert_eq!(
        verdict(("scene.two-logs", "scene.two"), "two").as_deref(),
        Some("reached")
    );
}

#[test]
fn a_task_that_cannot_be_done_is_an_error() {
    let goal = "server(2).log = [1, 2]";
    let own = "homework = true\n";
    for (edits, expected) in [
        (
            &[(goal, "server(2).log = [2]")][..],
            "has not reached the goal after its 3 moves",
        ),
        (
            &[("start = [\"server 1: write\"]\n", "")],
            "move 1 of this solution is not possible",
        ),
        (&[("/teacher/", "/teach/")], "this is not a solution"),
        (
            &[(goal, "server(2).log = []")],
            "already done when the slide opens",
        ),
        (
            &[(goal, "server(4).log = []")],
            "this scene has no server 4",
        ),
        (&[(goal, "server(2).logs = []")], "`logs`"),
        (
            &[(own, "homework = true\nseeds = [1, 2]\n")],
            "homework cannot have `seeds`",
        ),
        (&[(own, "")], "only homework has a `solution`"),
        (&[("dare = ", "# ")], "this homework has no goal"),
        (
            &[
                ("solution = ", "# "),
                ("drive = ", "waits = [\"copy\"]\ndrive = "),
                (goal, "server(3).log = [1]"),
                (
                    "send copy(log) to other as \"copy\"",
                    "if log = []\n            send copy(log) to other",
                ),
            ],
            "this homework cannot be done",
        ),
    ] {
        let (site, messages) = try_build(&make_deck(edits));
        assert!(
            site.is_none() && messages.contains(expected),
            "{edits:?}: {messages}"
        );
    }
}

#[test]
fn homework_may_ask_for_a_state_that_breaks_an_invariant() {
    let invariant = "log = entries\ninvariant one_entry\n    all s in servers: count(s.log) < 2";
    build_or_panic(&make_deck(&[
        ("solution = ", "# "),
        ("log = entries", invariant),
    ]));
}

#[test]
fn the_search_proves_homework_whose_actors_choose_an_initial_value() {
    for mood in ["calm", "busy"] {
        build_or_panic(&make_deck(&[
            ("solution = ", "# "),
            ("solution = ", "# "),
            (
                "    action write",
                "    mood = any of calm or busy\n\n    action write",
            ),
            (
                "all s in servers: s.log != []",
                &format!("server(1).log != [] and server(2).mood = {mood}"),
            ),
        ]));
    }
}

#[test]
fn a_goal_that_a_crashed_actor_can_meet_gets_a_warning() {
    let (crashes, memory) = (
        ("dead = [", "faults = [\"kill\"]\ndead = ["),
        ("durable ", ""),
    );
    let is_up = ("log = [1] and", "log = [1] and alive(server(1)) and");
    for (edits, expected) in [
        (&[crashes, memory][..], true),
        (&[crashes], false),
        (&[memory], false),
        (&[crashes, memory, is_up], false),
    ] {
        let (_, messages) = try_build(&make_deck(edits));
        assert_eq!(messages.contains("has crashed"), expected, "{edits:?}");
    }
}

#[test]
fn pages_do_not_depend_on_the_solution() {
    let recorded = build_or_panic(&make_deck(&[]));
    let (draft, warning) = try_build(&make_deck(&[("solution = \"", "solution = \"\" # ")]));
    assert!(warning.contains("nothing proves yet"), "{warning}");
    let searched = build_or_panic(&make_deck(&[("solution = ", "# ")]));
    assert!(recorded.files == draft.expect("it builds").files);
    assert!(recorded.files == searched.files);
    let html = page_html(&recorded, "index.html");
    assert!(!html.contains("data-do=\"hint\"") && !html.contains("data-do=\"show\""));
}

#[test]
fn only_interchangeable_actors_are_renumbered() {
    let count_versions = |edits: &[(&str, &str)]| {
        let scene = read_scene(&page_html(&build_or_panic(&make_deck(edits)), "index.html"));
        let versions = scene["homework"][1]
            .as_array()
            .expect("it has versions")
            .iter();
        versions
            .map(|it| it[0].to_string())
            .collect::<BTreeSet<_>>()
            .len()
    };
    let searched = [("solution = ", "# "), ("solution = \"#", "# ")];
    assert_eq!(count_versions(&[]), 6);
    for edit in [
        ("count(log) < 2", "count(log) < 2 and number(self) < 9"),
        (
            "server(1).log = [1]",
            "(some s in servers: number(s) = 1 and s.log = [1])",
        ),
        (
            "of a log\"",
            "of a log\"\n[role.server]\nnames = [\"Ada\", \"Ben\", \"Cem\"]",
        ),
    ] {
        assert_eq!(
            count_versions(&[searched[0], searched[1], edit]),
            1,
            "{edit:?}"
        );
    }
}

#[test]
fn a_text_names_actors_only_in_ways_that_are_renumbered() {
    let build = |text: &str| try_build(&make_deck(&[("Give every server an entry.", text)])).1;
    for name in [
        "servers 1–3",
        "servers 1 to 3",
        "S1-S3",
        "second server",
        "2nd server",
        "server two",
        "server no. 2",
        "s2",
        "S₂",
        "servers 2",
    ] {
        let messages = build(&format!("Give the {name} entries."));
        assert!(
            messages.starts_with(&format!("error: “{name}” may name")),
            "{messages}"
        );
    }
    assert!(build("Give each server 2 entries.").contains("“server 2” may name"));
    let clear = "In term 2, S1 and servers 2, 3 or 1 give each server two entries. Set server 1 to \
                 2. The first server to vote beats a second server.";
    assert!(!build(clear).contains("error"), "{}", build(clear));
}

#[test]
fn the_sentence_of_a_goal_names_actors_by_formulas() {
    let build = |sentence: &str| {
        let goal =
            format!("goal full\n    server(2).log != []\n    say \"{sentence}\"\nrole server");
        let dare = ("all s in servers: s.log != []", "full");
        try_build(&make_deck(&[dare, ("role server", &goal)])).1
    };
    assert!(build("Server 2 has one.").contains("`{server(2)}`"));
    assert_eq!(build("{server(2)} has one."), "");
}

#[test]
fn every_version_of_the_shipped_tasks_can_be_done() {
    for (lesson, expected) in [("raft", &[6, 6, 24][..]), ("paxos-without", &[6, 6])] {
        let (deck, mut found) = (read_deck(&lesson_folders()[lesson]), Diagnostics::new());
        let content =
            generator::site::load_content(&deck, &mut |_| ControlFlow::Continue(()), &mut found);
        let tasks = content.scenes.iter().filter_map(|it| it.play()?.homework());
        // A version for which the solution fails would be a copy of another.
        let counts = tasks.map(|task| {
            let versions = task.versions.iter().map(|it| &it.permutation);
            versions.collect::<BTreeSet<_>>().len()
        });
        assert_eq!(counts.collect::<Vec<_>>(), expected, "{lesson}");
    }
}

#[test]
fn grading_never_overwrites_an_earlier_result() {
    let folder = TempDir::new().expect("a folder for a test can be made");
    let deck = Path::new(env!("SYNOD_ROOT")).join("tests/kept/homework/content");
    let run = |arguments: &[&str]| {
        let start = ["--content", deck.to_str().expect("it is text"), "grade"];
        let output = run_synod(folder.path(), &[&start, arguments].concat());
        let (out, err) = stdout_and_stderr(&output);
        (output.status.code(), out + &err)
    };
    let write =
        |name: &str, text: &str| fs::write(folder.path().join(name), text).expect("it is new");
    write("a.csv", FROZEN_LINKS);
    write("a-graded.csv", "marks");
    write("b.csv", "name,My URL\nZoë,x\n");

    for (arguments, code, expected) in [
        (&["two-logs", "a.csv"][..], 0, "5 rows in a-graded-2.csv"),
        (&["two-logs", "a.csv"], 0, "5 rows in a-graded-2.csv"),
        (&["two-logs", "a.csv", "a.csv"], 3, "already exists"),
        (&["two-logs", "a.csv", "out.xlsx"], 2, "`.csv` or `.tsv`"),
        (&["two-logs", "a.csv", "out"], 2, "`.csv` or `.tsv`"),
        (&["two-logs", "a.csv", "out.TSV"], 0, "5 rows in out.TSV"),
        (&["two-logs", "a.csv", "--out", "c.csv"], 0, "rows in c.csv"),
        (&["two-logs", "a.csv", "--out", "c.xlsx"], 2, "`.csv` or"),
        (&["two-logs", "a.csv", "c.csv", "--out", "d.csv"], 2, "once"),
        (&["two-log", "a.csv"], 1, "`two-logs`"),
        (
            &["two-logs", "b.csv"],
            1,
            "needs the columns `id` and `link`",
        ),
        (
            &["two-logs", "b.csv", "--id", "Name", "--link", "my url"],
            0,
            "1 damaged",
        ),
    ] {
        let (actual, text) = run(arguments);
        assert!(
            actual == Some(code) && text.contains(expected),
            "{arguments:?}: {text}"
        );
    }
    let kept = fs::read_to_string(folder.path().join("a-graded.csv"));
    assert_eq!(kept.expect("it is still there"), "marks");
    let graded = fs::read_to_string(folder.path().join("b-graded.csv"));
    assert!(graded.expect("it is UTF-8").contains("Zoë,damaged"));
}

#[test]
fn summary_counts_each_student_by_their_best_row() {
    let folder = TempDir::new().expect("a folder for a test can be made");
    let deck = Path::new(env!("SYNOD_ROOT")).join("tests/kept/homework/content");
    let deck = deck.to_str().expect("it is text");
    let (solved, begun) = (first_link(), forge_link("d0-1"));
    let table = format!("id,link\nŚ1@uni.example,{begun}\ns1,{solved}\n,{solved}\n,x\n,y\n");
    fs::write(folder.path().join("a.csv"), table).expect("it is new");

    let arguments = ["--content", deck, "grade", "two-logs", "a.csv"];
    let (summary, _) = stdout_and_stderr(&run_synod(folder.path(), &arguments));
    let expected = "     1 reached\n     2 damaged\n3 students, 5 rows in a-graded.csv\n";
    assert_eq!(summary, expected);
}

#[test]
fn grading_finds_the_lesson_in_a_course() {
    let folder = TempDir::new().expect("a folder for a test can be made");
    let write = |name: &str, text: &[u8]| {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().expect("it has one")).expect("it can be made");
        fs::write(path, text).expect("it can be written");
    };
    let deck = Path::new(env!("SYNOD_ROOT")).join("tests/kept/homework/content");
    for name in [
        "deck.toml",
        "slides.tsv",
        "scenes.toml",
        "protocols/copies.protocol",
    ] {
        let bytes = fs::read(deck.join(name)).expect("it is frozen");
        write(&format!("logs/{name}"), &bytes);
    }
    write("a.csv", FROZEN_LINKS.as_bytes());
    write("other/slides.tsv", b"title\nOther\n");
    let course = "title = 'A course'\n[[part]]\ntitle = 'All'\nlessons = ['other', 'logs']\n";
    write("course.toml", course.as_bytes());
    let assert_says = |scene: &str, code: i32, expected: &str| {
        let output = run_synod(folder.path(), &["grade", scene, "a.csv"]);
        let (out, err) = stdout_and_stderr(&output);
        let text = out + &err;
        assert!(text.contains(expected), "{text}");
        assert_eq!(output.status.code(), Some(code), "{text}");
    };

    assert_says("two-logs", 0, "5 rows in a-graded.csv");
    assert_says("two-log", 2, "did you mean `two-logs`?");
    // A deck in the default folder does not hide the lessons.
    write("content/slides.tsv", b"title\nOther\n");
    assert_says("two-logs", 0, "5 rows in a-graded.csv");
    write("other/scenes.toml", b"[scene.two-logs]\n");
    assert_says("two-logs", 2, "`--content other` or `--content logs`");
}
