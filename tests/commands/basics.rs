//! Tests the command line by running the `synod` binary.

use expect_test::expect_file;
use std::fs;
use std::path::Path;
use support::command::{
    contains_bytes, create_temp_deck, run_synod, stdout_and_stderr, synod_command,
};
use support::deck::HEADER;
use support::watch_process::WatchProcess;
use svg::node::element::tag::Type;
use svg::parser::{Event, Parser};
use tempfile::TempDir;

#[test]
fn without_arguments_it_builds_and_says_so() {
    let folder = create_temp_deck();
    let output = run_synod(folder.path(), &[]);
    let (out, err) = stdout_and_stderr(&output);
    assert_eq!(output.status.code(), Some(0), "{err}");
    assert_eq!(err, "");
    assert!(
        out.starts_with("2 slides in dist: 7 files written, 0 removed, "),
        "{out}"
    );
    assert!(folder.path().join("dist/1.html").is_file());
    let (out, _) = stdout_and_stderr(&run_synod(folder.path(), &["build"]));
    assert!(out.contains("0 files written"), "{out}");
}

#[test]
fn quiet_says_nothing_and_verbose_says_more() {
    let folder = create_temp_deck();
    assert_eq!(
        stdout_and_stderr(&run_synod(folder.path(), &["-q"])),
        (String::new(), String::new())
    );
    fs::write(
        folder.path().join("content/deck.toml"),
        "title = \"Another\"\n",
    )
    .expect("it can be written");
    let (out, _) = stdout_and_stderr(&run_synod(folder.path(), &["build", "-v"]));
    assert!(out.contains("wrote dist/1.html"), "{out}");
}

#[test]
fn check_writes_nothing() {
    let folder = create_temp_deck();
    let output = run_synod(folder.path(), &["check"]);
    assert_eq!(
        (output.status.code(), stdout_and_stderr(&output).0.as_str()),
        (Some(0), "no errors\n")
    );
    assert!(!folder.path().join("dist").exists());
    fs::write(folder.path().join("content/slides.tsv"), "").expect("it can be written");
    let output = run_synod(folder.path(), &["check"]);
    assert_eq!(output.status.code(), Some(1));
    assert!(
        stdout_and_stderr(&output)
            .1
            .contains("error: the table is empty")
    );
}

#[test]
fn a_failed_build_keeps_the_old_output_and_pipes_get_no_colours() {
    let folder = create_temp_deck();
    run_synod(folder.path(), &[]);
    let before = fs::read(folder.path().join("dist/1.html")).expect("it was built");
    fs::write(
        folder.path().join("content/slides.tsv"),
        format!("{HEADER}0\tA\tB\t2\t0\t1\t0\n"),
    )
    .expect("written");
    let output = run_synod(folder.path(), &[]);
    assert_eq!(output.status.code(), Some(1));
    let (out, err) = stdout_and_stderr(&output);
    assert_eq!(out, "");
    assert!(
        err.starts_with("error: `2` is not a valid opacity\n --> content/slides.tsv:2:7\n"),
        "{err}"
    );
    assert!(
        err.ends_with("1 error\nbuild failed; no files were written\n"),
        "{err}"
    );
    assert_eq!(
        fs::read(folder.path().join("dist/1.html")).expect("it is still there"),
        before
    );
}

#[test]
fn the_theme_of_a_lone_table_is_chosen_beside_it() {
    let folder = tempfile::TempDir::new().expect("a folder can be made");
    fs::write(folder.path().join("talk.tsv"), "title\tsubtitle\nA\tB\n").expect("it is new");
    let (out, _) = stdout_and_stderr(&run_synod(folder.path(), &["theme", "mine"]));
    assert!(out.contains("add this line to deck.toml:"), "{out}");
}

#[test]
fn a_theme_of_ones_own_is_a_copy_of_the_built_in_one() {
    let folder = create_temp_deck();
    let built_in = include_str!("../../templates/theme/calm.css");
    assert_eq!(
        stdout_and_stderr(&run_synod(folder.path(), &["theme"])).0,
        built_in
    );
    let (out, err) = stdout_and_stderr(&run_synod(folder.path(), &["theme", "mine"]));
    assert!(out.contains("\n  theme = \"mine\"\n"), "{out}{err}");
    let file = folder.path().join("templates/theme/mine.css");
    assert_eq!(fs::read_to_string(&file).expect("it was written"), built_in);
    fs::write(
        &file,
        built_in.replace("--text-size: 1;", "--text-size: 1.2;"),
    )
    .expect("it is ours");
    let settings = "title = \"A deck\"\ntheme = \"mine\"\n";
    fs::write(folder.path().join("content/deck.toml"), settings).expect("it can be written");
    assert_eq!(run_synod(folder.path(), &[]).status.code(), Some(0));
    let page = fs::read_to_string(folder.path().join("dist/1.html")).expect("it was built");
    assert!(page.contains("--text-size: 1.2;"));
    // An existing theme is never overwritten.
    let output = run_synod(folder.path(), &["theme", "mine"]);
    assert_eq!(output.status.code(), Some(3));
    assert!(stdout_and_stderr(&output).1.contains("already exists"));
}

#[test]
fn a_usage_error_exits_with_2_and_makes_a_suggestion() {
    let folder = create_temp_deck();
    for (arguments, expected) in [
        (&["biuld"][..], "similar subcommand exists: 'build'"),
        (&["--contnet", "x"], "--content"),
        (&["-q", "-v"], "cannot be used with"),
        (&["new"], "<DIR>"),
    ] {
        let output = run_synod(folder.path(), arguments);
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
        assert!(
            stdout_and_stderr(&output).1.contains(expected),
            "{arguments:?}: {}",
            stdout_and_stderr(&output).1
        );
    }
}

#[test]
fn help_prints_the_reference_of_the_language_and_the_help_of_commands() {
    let here = Path::new(".");
    let output = run_synod(here, &["help", "language"]);
    assert_eq!(output.status.code(), Some(0));
    assert_eq!(
        stdout_and_stderr(&output).0,
        include_str!("../../docs/language.md")
    );
    assert_eq!(
        stdout_and_stderr(&run_synod(here, &["help", "formats"])).0,
        include_str!("../../docs/llms.txt")
    );
    assert_eq!(
        stdout_and_stderr(&run_synod(here, &["help"])),
        stdout_and_stderr(&run_synod(here, &["--help"]))
    );
    assert_eq!(
        stdout_and_stderr(&run_synod(here, &["help", "zip"])),
        stdout_and_stderr(&run_synod(here, &["zip", "--help"]))
    );
    let output = run_synod(here, &["help", "lamguage"]);
    assert_eq!(output.status.code(), Some(2));
    assert!(
        stdout_and_stderr(&output).1.contains("'lamguage'"),
        "{}",
        stdout_and_stderr(&output).1
    );
}

#[test]
fn help_names_every_command_and_the_exit_codes() {
    let (out, _) = stdout_and_stderr(&run_synod(Path::new("."), &["--help"]));
    for word in [
        "build",
        "check",
        "new",
        "--content",
        "--templates",
        "--out",
        "Exit codes",
    ] {
        assert!(out.contains(word), "{word}");
    }
}

#[test]
fn a_missing_content_folder_exits_with_3() {
    let folder = TempDir::new().expect("a folder for a test can be made");
    let output = run_synod(folder.path(), &[]);
    assert_eq!(output.status.code(), Some(3));
    assert!(
        stdout_and_stderr(&output)
            .1
            .contains("cannot find the folder `content`")
    );
}

#[test]
fn a_new_deck_builds_at_once_and_is_never_written_over() {
    let folder = TempDir::new().expect("a folder for a test can be made");
    let output = run_synod(folder.path(), &["new", "lesson"]);
    assert_eq!(output.status.code(), Some(0));
    assert!(stdout_and_stderr(&output).0.contains("cd lesson\n  synod"));
    let lesson = folder.path().join("lesson");
    let output = run_synod(&lesson, &[]);
    assert_eq!(
        (output.status.code(), stdout_and_stderr(&output).1.as_str()),
        (Some(0), "")
    );
    let output = run_synod(folder.path(), &["new", "lesson"]);
    assert_eq!(output.status.code(), Some(3));
    assert!(stdout_and_stderr(&output).1.contains("already exists"));
}

/// Adding a row is the first thing that a newcomer does.
#[test]
fn a_slide_that_is_added_to_a_new_deck_can_be_reached() {
    let folder = TempDir::new().expect("a folder for a test can be made");
    run_synod(folder.path(), &["new", "deck"]);
    let deck = folder.path().join("deck");
    let table = deck.join("content/slides.tsv");
    let slides = fs::read_to_string(&table).expect("it was written");
    fs::write(&table, slides + "\tMine\t\tHello\n").expect("it can be written");
    let output = run_synod(&deck, &[]);
    assert_eq!(
        output.status.code(),
        Some(0),
        "{}",
        stdout_and_stderr(&output).1
    );
    let before = fs::read_to_string(deck.join("dist/5.html"));
    let before = before.expect("it was built");
    assert!(
        before.contains("<a rel=\"next\" href=\"6.html\""),
        "there is no way to it"
    );
}

/// Users pass the folder that `synod new` created instead of its `content`, and paste the command
/// that it prints.
#[test]
fn a_deck_is_found_in_the_folder_that_was_made_for_it() {
    let folder = TempDir::new().expect("a folder for a test can be made");
    let (out, _) = stdout_and_stderr(&run_synod(folder.path(), &["new", "My lesson"]));
    let quote = if cfg!(windows) { '"' } else { '\'' };
    let commands = format!("\n  cd {quote}My lesson{quote}\n  synod watch --open\n");
    assert!(out.contains(&commands), "{out}");
    let output = run_synod(folder.path(), &["--content", "My lesson", "--out", "one"]);
    assert_eq!(
        output.status.code(),
        Some(0),
        "{}",
        stdout_and_stderr(&output).1
    );
    let output = run_synod(folder.path(), &["site", "My lesson"]);
    assert_eq!(
        output.status.code(),
        Some(0),
        "{}",
        stdout_and_stderr(&output).1
    );
    assert!(folder.path().join("dist/My lesson/index.html").is_file());
    let output = run_synod(&folder.path().join("My lesson/content"), &[]);
    assert!(
        stdout_and_stderr(&output).1.contains("`cd ..`"),
        "{}",
        stdout_and_stderr(&output).1
    );
}

/// Returns a file of Italian interface texts in which only `overview` differs from English.
fn italian_words_toml(overview: &str) -> String {
    let english = include_str!("../../templates/words/en.toml");
    english.replace(
        "overview = \"Overview\"",
        &format!("overview = \"{overview}\""),
    )
}

#[test]
fn a_deck_can_supply_its_own_interface_texts() {
    let folder = create_temp_deck();
    let words = folder.path().join("templates/words");
    fs::create_dir_all(&words).expect("it is new");
    fs::write(words.join("it.toml"), italian_words_toml("Panoramica")).expect("it can be written");
    let settings = folder.path().join("content/deck.toml");
    fs::write(settings, "title = \"A\"\nlanguage = \"it\"\n").expect("it can be written");
    let output = run_synod(folder.path(), &["-q"]);
    assert_eq!(
        (output.status.code(), stdout_and_stderr(&output).1.as_str()),
        (Some(0), "")
    );
    let page = fs::read_to_string(folder.path().join("dist/1.html")).expect("it was built");
    assert!(page.contains(">Panoramica<"), "{page}");
    let watched = WatchProcess::start(folder, &[]);
    fs::write(words.join("it.toml"), italian_words_toml("Sommario")).expect("it can be written");
    let built = watched.folder.path().join("dist/1.html");
    watched.wait_until("another word", |_| {
        fs::read_to_string(&built).is_ok_and(|page| page.contains(">Sommario<"))
    });
}

#[test]
fn a_deck_brings_templates_of_its_own() {
    let folder = create_temp_deck();
    let theme = folder.path().join("templates/theme");
    fs::create_dir_all(&theme).expect("it is new");
    fs::write(theme.join("loud.css"), ":root { --paper: hotpink; }").expect("it can be written");
    fs::write(
        folder.path().join("content/deck.toml"),
        "title = \"A\"\ntheme = \"loud\"\n",
    )
    .expect("written");
    let output = run_synod(folder.path(), &["-q"]);
    assert_eq!(
        output.status.code(),
        Some(0),
        "{}",
        stdout_and_stderr(&output).1
    );
    let page = fs::read_to_string(folder.path().join("dist/1.html")).expect("it was built");
    assert!(page.contains("--paper: hotpink"), "{page}");
}

#[test]
fn speaker_notes_are_published_only_on_request() {
    let folder = create_temp_deck();
    let slides = HEADER.trim_end().to_string() + "\tnotes:string\n";
    let slides = slides + "0\tA\tB\t1\t0\t1\t0\tsmile here\n1\tC\tD\t1\t1\t0\t0\t\n";
    fs::write(folder.path().join("content/slides.tsv"), slides).expect("it can be written");
    let with_notes = |arguments: &[&str]| -> Vec<String> {
        let output = run_synod(folder.path(), arguments);
        assert_eq!(output.status.code(), Some(0), "{output:?}");
        let dist = fs::read_dir(folder.path().join("dist"))
            .expect("it is there")
            .flatten();
        let has =
            |path: &Path| fs::read(path).is_ok_and(|bytes| contains_bytes(&bytes, b"smile here"));
        let mut names: Vec<String> = dist
            .filter(|entry| has(&entry.path()))
            .map(|entry| entry.file_name().to_string_lossy().into_owned())
            .collect();
        names.sort();
        names
    };
    assert_eq!(with_notes(&["build", "--single"]), [""; 0]);
    assert_eq!(
        with_notes(&["build", "--single", "--notes"]),
        ["deck.html", "present.html", "print.html"]
    );
    assert_eq!(with_notes(&["build"]), [""; 0]);
}

#[test]
fn a_plain_build_updates_an_existing_single_file() {
    let folder = create_temp_deck();
    assert!(
        run_synod(folder.path(), &["build", "--single", "-q"])
            .status
            .success()
    );
    let settings = folder.path().join("content/deck.toml");
    fs::write(settings, "title = \"Another deck\"\n").expect("it can be written");
    assert!(run_synod(folder.path(), &["-q"]).status.success());
    let single = folder.path().join("dist/deck.html");
    assert!(fs::read_to_string(&single).is_ok_and(|page| page.contains("Another deck")));

    fs::remove_file(&single).expect("it is there");
    assert!(run_synod(folder.path(), &["-q"]).status.success());
    assert!(!single.exists());
}

#[test]
fn an_archive_is_the_same_for_the_same_deck() {
    let folder = create_temp_deck();
    let pack = |file: &str| {
        let output = run_synod(folder.path(), &["zip", file]);
        assert_eq!(output.status.code(), Some(0), "{output:?}");
        fs::read(folder.path().join(file)).expect("it is there")
    };
    let (one, other) = (pack("one.zip"), pack("other.zip"));
    assert!(one == other);
    for name in [
        "a-deck/HOW-TO-OPEN.txt",
        "a-deck/index.html",
        "a-deck/present.html",
    ] {
        assert!(contains_bytes(&one, name.as_bytes()), "{name}");
    }
    assert!(
        !folder.path().join("dist").exists(),
        "a deck is packed from memory"
    );
    let refused = run_synod(folder.path(), &["zip", "content"]);
    assert_eq!(refused.status.code(), Some(3));
    assert!(
        stdout_and_stderr(&refused)
            .1
            .contains("`content` is a folder"),
        "{refused:?}"
    );
    assert_eq!(run_synod(folder.path(), &["zip"]).status.code(), Some(0));
    assert!(fs::read(folder.path().join("a-deck.zip")).is_ok_and(|bytes| bytes == one));
}

/// Returns the shapes without a literal `fill`, which a program without CSS, such as PowerPoint,
/// would draw in black.
fn shapes_without_fill(svg: &str) -> Vec<String> {
    // `fill` is inherited, so `painted` is a stack with one entry for each open element.
    let (mut unpainted, mut painted) = (Vec::new(), vec![false]);
    for event in Parser::new(svg) {
        let Event::Tag(name, kind, attributes) = event else {
            continue;
        };
        // A function such as `var(…)` needs CSS, so it does not count.
        let has_fill = attributes
            .get("fill")
            .is_some_and(|fill| !fill.contains('('));
        let is_painted = has_fill || painted.last() == Some(&true);
        match kind {
            Type::End => drop(painted.pop()),
            Type::Start => painted.push(is_painted),
            Type::Empty => {}
        }
        let is_shape = matches!(
            name,
            "circle" | "line" | "path" | "polygon" | "rect" | "text"
        );
        if is_shape && kind != Type::End && !is_painted {
            unpainted.push(format!("{name} {attributes:?}"));
        }
    }
    unpainted
}

#[test]
fn a_story_becomes_a_picture_that_plays_by_itself() {
    let root = Path::new(env!("SYNOD_ROOT"));
    let folder = TempDir::new().expect("a folder for a test can be made");
    let file = folder.path().join("large.svg");
    let path = file.to_str().expect("it is text");
    let output = run_synod(root, &["picture", "automatic"]);
    let (svg, err) = stdout_and_stderr(&output);
    assert_eq!((output.status.code(), err.as_str()), (Some(0), ""));
    assert!(
        svg.starts_with("<svg ") && !svg.contains("<script"),
        "{svg}"
    );
    assert!(
        svg.contains("role=\"img\"") && svg.contains("<title>"),
        "{svg}"
    );
    assert!(svg.contains("P2 and A1 have crashed"), "{svg}");
    assert!(svg.contains("has to wait"), "a callout is missing: {svg}");
    let unpainted = shapes_without_fill(&svg);
    assert!(unpainted.is_empty(), "{unpainted:?}");
    // The README embeds this golden file.
    expect_file![root.join("tests/golden/paxos.svg")].assert_eq(&svg);
    // The same picture can be written to a file, and can replace itself there, but not a version
    // that the user has changed.
    for _ in 0..2 {
        let output = run_synod(root, &["picture", "automatic", path]);
        assert_eq!(
            output.status.code(),
            Some(0),
            "{}",
            stdout_and_stderr(&output).1
        );
        assert_eq!(fs::read_to_string(&file).expect("it was written"), svg);
    }
    fs::write(&file, svg.replace("have crashed", "are down")).expect("it can be written");
    let output = run_synod(root, &["picture", "automatic", path]);
    assert_eq!(output.status.code(), Some(3));
    assert!(
        stdout_and_stderr(&output)
            .1
            .contains("not a picture that Synod wrote"),
        "{}",
        stdout_and_stderr(&output).1
    );
}

#[test]
fn a_scene_without_a_story_becomes_no_picture() {
    let root = Path::new(env!("SYNOD_ROOT"));
    for (scene, message) in [
        ("larg", "did you mean `large`?"),
        ("roles", "nothing happens in the scene `roles`"),
    ] {
        let output = run_synod(root, &["picture", scene]);
        let (out, err) = stdout_and_stderr(&output);
        assert_eq!(
            (output.status.code(), out.as_str()),
            (Some(1), ""),
            "{scene}"
        );
        assert!(err.contains(message), "{err}");
    }
}

#[test]
fn a_link_to_a_slide_works_on_paper() {
    let folder = create_temp_deck();
    let slides = format!("{HEADER}0\tA\t[on](1.html#beat=1)\t1\t0\t1\t0\n1\tC\tD\t1\t1\t1\t0\n");
    fs::write(folder.path().join("content/slides.tsv"), slides).expect("it can be written");
    let (_, err) = stdout_and_stderr(&run_synod(folder.path(), &["build"]));
    assert_eq!(err, "");
    let paper = fs::read_to_string(folder.path().join("dist/print.html")).expect("it was built");
    for part in [
        "<a href=\"#1.html\">on</a>",
        " id=\"1.html\"",
        "<a href=\"index.html\">",
    ] {
        assert!(paper.contains(part), "{part}");
    }
}

/// Quirks of real browsers when they print to PDF, each with a shell script that imitates it.
/// `WRITE` stands for the command that writes the file.
#[cfg(unix)]
const BROWSER_QUIRKS: [(&str, &str); 5] = [
    (
        "Chrome on a Mac does not end while one of its windows is open",
        "WRITE; sleep 30; rm \"$file\"",
    ),
    (
        "Edge on Windows may start itself anew",
        "(sleep 1; WRITE) & exit 0",
    ),
    (
        "Ubuntu's Chromium reads only what is visible in the home folder",
        "case $file in */.*) exit 1;; \"$HOME\"/*) WRITE;; esac",
    ),
    (
        "in a container, there is no sandbox",
        "case $* in *--no-sandbox*) WRITE;; *) exit 1;; esac",
    ),
    (
        "older ones draw as many pixels as the screen has",
        "case $* in *--force-device-scale-factor=1*) WRITE;; *) exit 1;; esac",
    ),
];

#[cfg(unix)]
#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn pdf_export_copes_with_the_quirks_of_each_browser() {
    use std::os::unix::fs::PermissionsExt;

    let home = tempfile::Builder::new().prefix("home").tempdir();
    let home = home.expect("a folder for a test can be made");
    let program = home.path().join("browser");
    for (quirk, behaviour) in BROWSER_QUIRKS {
        let write = "printf '%%PDF-1.4\\n%%%%EOF\\n' > \"$file\"";
        let behaviour = behaviour.replace("WRITE", write);
        let script = format!(
            "#!/bin/sh\nfor one; do\n\
             case $one in --print-to-pdf=*) file=${{one#*=}};; esac\ndone\n{behaviour}\n"
        );
        fs::write(&program, script).expect("it can be written");
        fs::set_permissions(&program, fs::Permissions::from_mode(0o755)).expect("it is ours");

        let folder = create_temp_deck();
        let output = synod_command(folder.path(), &["pdf", "deck.pdf"])
            .env("CHROME_PATH", &program)
            .env("HOME", home.path())
            .output()
            .expect("synod starts");
        assert_eq!(
            output.status.code(),
            Some(0),
            "{quirk}: {}",
            stdout_and_stderr(&output).1
        );
        let document = fs::read(folder.path().join("deck.pdf")).expect("it was written");
        assert!(document.starts_with(b"%PDF-1.4\n%%EOF\n"), "{quirk}");

        // No temporary files remain, either beside the PDF or in the home folder.
        let names = |folder: &Path| fs::read_dir(folder).expect("it is there").count();
        assert_eq!(
            (names(folder.path()), names(home.path())),
            (2, 1),
            "{quirk}"
        );
    }
}
