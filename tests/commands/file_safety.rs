//! Tests how commands handle something unexpected where they read or write a file: symlinks, pipes,
//! folders, devices, and the user's own files.

use std::fs;
use std::os::unix::fs::{FileTypeExt, symlink};
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::time::{Duration, Instant};
use support::binary::synod_binary;
use support::command::{
    contains_bytes, create_temp_deck, run_synod, stdout_and_stderr, synod_command,
};
use support::deck::HEADER;
use tempfile::TempDir;

/// How long a command with almost nothing to do may take before it counts as hanging.
const TIMEOUT: Duration = Duration::from_secs(240);

/// Runs `synod` in `folder`. The test fails if the command blocks on a pipe.
fn run_with_timeout(folder: &Path, arguments: &[&str]) -> Output {
    let piped = || Stdio::piped();
    let mut child = synod_command(folder, arguments)
        .stdout(piped())
        .stderr(piped())
        .spawn()
        .expect("synod starts");
    let began = Instant::now();
    while child.try_wait().expect("it is ours").is_none() {
        if began.elapsed() > TIMEOUT {
            child.kill().expect("it is ours");
            panic!("{arguments:?} hangs");
        }
        std::thread::sleep(Duration::from_millis(5));
    }
    child.wait_with_output().expect("it has ended")
}

fn create_fifo(path: &Path) {
    let made = Command::new("mkfifo").arg(path).status();
    assert!(made.expect("mkfifo starts").success());
}

/// Creates a deck, and next to it a folder `precious` whose files no command may touch.
fn create_deck_with_precious_files() -> TempDir {
    let folder = create_temp_deck();
    fs::create_dir(folder.path().join("precious")).expect("it is new");
    for name in ["letter.txt", "index.html", "lock", "1.html"] {
        fs::write(folder.path().join("precious").join(name), "mine").expect("it can be written");
    }
    folder
}

fn assert_precious_files_intact(folder: &Path, context: &str) {
    let mut names: Vec<String> = fs::read_dir(folder.join("precious"))
        .expect("it stays")
        .map(|entry| {
            entry
                .expect("it can be listed")
                .file_name()
                .to_string_lossy()
                .into_owned()
        })
        .collect();
    names.sort();
    assert_eq!(
        names,
        ["1.html", "index.html", "letter.txt", "lock"],
        "{context}"
    );
    for name in names {
        let text = fs::read_to_string(folder.join("precious").join(&name)).expect("it stays");
        assert_eq!(text, "mine", "{context}: {name}");
    }
}

/// A malicious deck may contain a symlink at any path that a build writes to.
#[test]
fn nothing_is_written_through_a_link() {
    for (place, target) in [
        ("dist/.synod-a1B2c3.draft", "../precious"),
        ("dist/.synod", "../precious/letter.txt"),
        ("dist/index.html", "../precious/index.html"),
        ("dist/1.html", "../precious"),
        ("content/.checks", "../precious/letter.txt"),
        ("a-deck.zip", "precious/letter.txt"),
    ] {
        let folder = create_deck_with_precious_files();
        let link = folder.path().join(place);
        fs::create_dir_all(link.parent().expect("it has one")).expect("it can be made");
        symlink(target, &link).expect("it is new");
        let protocols = folder.path().join("content/protocols");
        fs::create_dir(&protocols).expect("it is new");
        fs::write(protocols.join("p.protocol"), PROTOCOL).expect("it can be written");
        for arguments in [
            &["-q"][..],
            &["zip", "-q"],
            &["verify", "-q"],
            &["check", "-q"],
        ] {
            let output = run_with_timeout(folder.path(), arguments);
            let (_, err) = stdout_and_stderr(&output);
            let code = output.status.code();
            assert!(
                code == Some(0) || code == Some(3),
                "{place} {arguments:?}: {err}"
            );
            assert_eq!(
                code == Some(3),
                !err.is_empty(),
                "{place} {arguments:?}: {err}"
            );
            assert_precious_files_intact(folder.path(), &format!("{place} {arguments:?} {err}"));
        }
    }
}

/// The output folders of translations, and of the decks of a site, must not be symlinks either.
#[test]
fn nothing_is_written_through_a_link_to_a_folder() {
    let folder = create_deck_with_precious_files();
    let translations = folder.path().join("content/translations");
    fs::create_dir(&translations).expect("it is new");
    fs::write(translations.join("de.tsv"), "text\ttranslation\nA\tB\n").expect("it is new");
    fs::create_dir(folder.path().join("dist")).expect("it is new");
    for (link, arguments) in [
        ("dist/de", &["-q"][..]),
        ("dist/one", &["site", "one=content", "-q"]),
    ] {
        let link = folder.path().join(link);
        symlink("../precious", &link).expect("it is new");
        let output = run_with_timeout(folder.path(), arguments);
        assert_eq!(output.status.code(), Some(3), "{output:?}");
        assert!(
            stdout_and_stderr(&output)
                .1
                .contains("is a symbolic link, not a folder")
        );
        assert_precious_files_intact(folder.path(), &format!("{arguments:?}"));
        fs::remove_file(link).expect("it stays");
    }
}

/// A protocol with a search, so that there is a result to cache.
const PROTOCOL: &str = "role client outside\n    sent = no or yes\n    action ask by hand\n        \
    when sent = no\n        sent = yes\n\nsearch every order of 1 client\n";

#[test]
fn an_output_folder_may_be_a_link_to_one() {
    let folder = create_temp_deck();
    fs::create_dir(folder.path().join("site")).expect("it is new");
    fs::write(folder.path().join("site/notes.txt"), "mine").expect("it can be written");
    symlink("site", folder.path().join("dist")).expect("it is new");
    for title in ["One", "Two"] {
        fs::write(
            folder.path().join("content/deck.toml"),
            format!("title = \"{title}\"\n"),
        )
        .expect("it can be written");
        let output = run_with_timeout(folder.path(), &["-q"]);
        assert_eq!(output.status.code(), Some(0), "{output:?}");
        let page = fs::read_to_string(folder.path().join("site/index.html"));
        assert!(page.expect("it is there").contains(title));
    }
    assert!(
        fs::symlink_metadata(folder.path().join("dist"))
            .expect("it stays")
            .is_symlink()
    );
    assert!(fs::read(folder.path().join("site/notes.txt")).is_ok_and(|text| text == b"mine"));
}

/// Decks may share protocols and templates through links.
#[test]
fn inputs_may_be_links_to_files() {
    let folder = create_temp_deck();
    let content = folder.path().join("content");
    fs::rename(content.join("slides.tsv"), folder.path().join("shared.tsv")).expect("it moves");
    symlink("../shared.tsv", content.join("slides.tsv")).expect("it is new");
    assert_eq!(
        run_with_timeout(folder.path(), &["-q"]).status.code(),
        Some(0)
    );
}

#[test]
fn a_pipe_at_any_path_is_reported_without_blocking() {
    for (place, arguments) in [
        ("content/deck.toml", &["-q"][..]),
        ("content/slides.tsv", &["check", "-q"]),
        ("content/scenes.toml", &["verify", "-q"]),
        ("content/protocols/x.protocol", &["-q"]),
        ("content/protocols", &["-q"]),
        ("content/.checks", &["-q"]),
        ("templates", &["-q"]),
        ("templates/page.html", &["-q"]),
        ("dist", &["-q"]),
        ("dist/index.html", &["-q"]),
        ("dist/.synod", &["-q"]),
    ] {
        let folder = create_temp_deck();
        let path = folder.path().join(place);
        fs::create_dir_all(path.parent().expect("it has one")).expect("it can be made");
        if path.exists() {
            fs::remove_file(&path).expect("it is there");
        }
        create_fifo(&path);
        let output = run_with_timeout(folder.path(), arguments);
        let (_, err) = stdout_and_stderr(&output);
        assert_eq!(output.status.code(), Some(3), "{place}: {output:?}");
        assert!(
            err.contains(&format!("{place}` is a pipe")),
            "{place}: {err}"
        );
        assert!(err.contains("move it out of the way"), "{place}: {err}");
        assert!(
            fs::symlink_metadata(&path)
                .expect("it stays")
                .file_type()
                .is_fifo(),
            "{place}"
        );
    }
}

#[test]
fn an_archive_is_not_written_into_a_pipe() {
    let folder = create_temp_deck();
    create_fifo(&folder.path().join("a-deck.zip"));
    let output = run_with_timeout(folder.path(), &["zip", "-q"]);
    assert_eq!(output.status.code(), Some(3), "{output:?}");
    let (_, err) = stdout_and_stderr(&output);
    assert!(err.contains("`a-deck.zip` is a pipe"), "{err}");
}

#[test]
fn a_device_socket_or_folder_in_place_of_a_file_is_reported() {
    for (make, expected) in [
        ("ln -s /dev/zero content/deck.toml", "a device"),
        ("ln -s /dev/zero content/protocols/x.protocol", "a device"),
        ("mkdir content/deck.toml", "is a folder"),
        ("ln -s ../content content/deck.toml", "is a folder"),
        ("ln -s deck.toml content/deck.toml", "links"),
    ] {
        let folder = create_temp_deck();
        fs::remove_file(folder.path().join("content/deck.toml")).expect("it is there");
        fs::create_dir(folder.path().join("content/protocols")).expect("it is new");
        let made = Command::new("sh")
            .args(["-c", make])
            .current_dir(folder.path())
            .status();
        assert!(made.expect("sh starts").success());
        let output = run_with_timeout(folder.path(), &["-q"]);
        assert_eq!(output.status.code(), Some(3), "{make}: {output:?}");
        assert!(
            stdout_and_stderr(&output).1.contains(expected),
            "{make}: {}",
            stdout_and_stderr(&output).1
        );
    }
    let folder = create_temp_deck();
    fs::remove_file(folder.path().join("content/deck.toml")).expect("it is there");
    let socket = std::os::unix::net::UnixListener::bind(folder.path().join("content/deck.toml"));
    let output = run_with_timeout(folder.path(), &["-q"]);
    assert!(
        stdout_and_stderr(&output).1.contains("a socket"),
        "{output:?}"
    );
    drop(socket);
}

#[test]
fn an_oversized_file_is_reported_with_its_size_and_the_limit() {
    for (name, size, limit) in [
        ("content/slides.tsv", 300_000_000, "16,777,216"),
        ("content/scenes.toml", 17_000_000, "16,777,216"),
        ("content/.checks", 17_000_000, "16,777,216"),
        ("content/deck.toml", 1_048_577, "1,048,576"),
        ("content/protocols/x.protocol", 1_048_577, "1,048,576"),
        ("templates/page.html", 1_048_577, "1,048,576"),
    ] {
        let folder = create_temp_deck();
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().expect("it has one")).expect("it can be made");
        let file = fs::File::create(&path).expect("it can be made");
        file.set_len(size).expect("a file may have holes");
        let output = run_with_timeout(folder.path(), &["-q"]);
        let (_, err) = stdout_and_stderr(&output);
        assert_eq!(output.status.code(), Some(3), "{name}: {err}");
        assert!(err.contains(name) && err.contains(limit), "{err}");
        assert!(err.contains(&format_with_commas(size)), "{err}");
    }
}

/// Formats a number of seven to nine digits the way Synod's messages do.
fn format_with_commas(size: u64) -> String {
    let (millions, rest) = (size / 1_000_000, size % 1_000_000);
    format!("{millions},{:03},{:03}", rest / 1_000, rest % 1_000)
}

#[test]
fn folders_in_a_symlink_cycle_are_read_once() {
    let folder = create_temp_deck();
    let templates = folder.path().join("templates");
    fs::create_dir_all(templates.join("theme")).expect("it is new");
    for nth in 0..12 {
        symlink(".", templates.join(format!("again-{nth}"))).expect("it is new");
        symlink("..", templates.join(format!("theme/again-{nth}"))).expect("it is new");
    }
    fs::write(
        templates.join("theme/loud.css"),
        ":root { --paper: hotpink; }",
    )
    .expect("written");
    fs::write(
        folder.path().join("content/deck.toml"),
        "title = \"A\"\ntheme = \"loud\"\n",
    )
    .expect("written");
    let output = run_with_timeout(folder.path(), &["-q"]);
    assert_eq!(
        (output.status.code(), stdout_and_stderr(&output).1.as_str()),
        (Some(0), "")
    );
}

#[test]
fn a_folder_with_too_many_entries_is_reported() {
    // Eight folders, each with twelve links to the next one, give far too many paths to walk.
    let folder = create_temp_deck();
    for depth in 0..8 {
        let here = folder.path().join(format!("depth-{depth}"));
        fs::create_dir(&here).expect("it is new");
        for nth in 0..12 {
            symlink(
                format!("../depth-{}", depth + 1),
                here.join(format!("to-{nth}")),
            )
            .expect("it is new");
        }
    }
    fs::create_dir(folder.path().join("depth-8")).expect("it is new");
    symlink("depth-0", folder.path().join("templates")).expect("it is new");
    let output = run_with_timeout(folder.path(), &["-q"]);
    assert_eq!(output.status.code(), Some(3), "{output:?}");
    assert!(
        stdout_and_stderr(&output)
            .1
            .contains("more than 1,000 files and folders"),
        "{output:?}"
    );
    // The same limit applies to plain files.
    let folder = create_temp_deck();
    fs::create_dir(folder.path().join("templates")).expect("it is new");
    for nth in 0..1_001 {
        fs::write(folder.path().join(format!("templates/{nth}.css")), "").expect("written");
    }
    let output = run_with_timeout(folder.path(), &["-q"]);
    assert_eq!(output.status.code(), Some(3), "{output:?}");
    assert!(
        stdout_and_stderr(&output)
            .1
            .contains("more than 1,000 files and folders"),
        "{output:?}"
    );
}

#[test]
fn an_archive_replaces_archives_of_ours_only() {
    let folder = create_temp_deck();
    assert_eq!(run_synod(folder.path(), &["-q"]).status.code(), Some(0));
    fs::write(folder.path().join("letter.doc"), "mine").expect("it can be written");
    let mut foreign = b"PK\x03\x04".to_vec();
    foreign.resize(200, 0);
    fs::write(folder.path().join("photos.zip"), &foreign).expect("it can be written");
    for (file, expected) in [
        (
            "content/deck.toml",
            "`content/deck.toml` is not an archive that Synod wrote",
        ),
        (
            "dist/index.html",
            "`dist/index.html` is not an archive that Synod wrote",
        ),
        (
            "dist/.synod",
            "`dist/.synod` is not an archive that Synod wrote",
        ),
        (
            "letter.doc",
            "`letter.doc` is not an archive that Synod wrote",
        ),
        (
            "photos.zip",
            "`photos.zip` is not an archive that Synod wrote",
        ),
        ("content", "`content` is a folder"),
        ("/dev/null", "`/dev/null` is a pipe, a socket or a device"),
    ] {
        let before = fs::read(folder.path().join(file)).ok();
        let output = run_with_timeout(folder.path(), &["zip", file]);
        assert_eq!(output.status.code(), Some(3), "{file}: {output:?}");
        let (_, err) = stdout_and_stderr(&output);
        assert!(
            err.contains(expected) && err.contains("move it"),
            "{file}: {err}"
        );
        assert!(fs::read(folder.path().join(file)).ok() == before, "{file}");
    }
    for title in ["One", "Two"] {
        fs::write(
            folder.path().join("content/deck.toml"),
            format!("title = \"{title}\"\n"),
        )
        .expect("it can be written");
        assert_eq!(
            run_synod(folder.path(), &["zip", "deck.zip"]).status.code(),
            Some(0),
            "{title}"
        );
        let bytes = fs::read(folder.path().join("deck.zip")).expect("it is there");
        assert!(contains_bytes(&bytes, title.to_lowercase().as_bytes()));
    }
    let left: Vec<_> = fs::read_dir(folder.path())
        .expect("it is there")
        .map(|entry| entry.expect("it can be listed").file_name())
        .filter(|name| {
            !["content", "dist", "letter.doc", "photos.zip"]
                .iter()
                .any(|n| name == n)
        })
        .collect();
    assert_eq!(left, ["deck.zip"]);
}

/// A killed command leaves a folder of drafts behind.
#[test]
fn what_a_killed_command_left_is_cleared_away_and_nothing_else() {
    let folder = create_temp_deck();
    let path = |name: &str| folder.path().join("dist").join(name);
    fs::create_dir_all(path(".synod-x1Y2z3.draft")).expect("it is new");
    let ours = [".synod-x1Y2z3.draft/1.html"];
    let theirs = [".synod-notes", "a.draft"];
    for name in ours.iter().chain(&theirs) {
        fs::write(path(name), "mine").expect("it can be written");
    }
    assert_eq!(
        run_with_timeout(folder.path(), &["-q"]).status.code(),
        Some(0)
    );
    assert!(theirs.iter().all(|name| path(name).exists()));
    assert!(!path(".synod-x1Y2z3.draft").exists());
}

#[test]
fn an_export_replaces_only_what_it_wrote() {
    let folder = TempDir::new().expect("a folder for a test can be made");
    assert_eq!(
        run_with_timeout(folder.path(), &["new", "-q", "."])
            .status
            .code(),
        Some(0)
    );
    let export = || run_with_timeout(folder.path(), &["export", "-q", "lock", "--tla", "specs"]);
    let specs = folder.path().join("specs");
    assert_eq!(export().status.code(), Some(0));
    let protocol = folder.path().join("content/protocols/lock.protocol");
    let text = fs::read_to_string(&protocol).expect("it is there");
    fs::write(&protocol, text.replace("working", "holding")).expect("it can be written");
    let module = fs::read_to_string(specs.join("lock.tla")).expect("it was written");
    assert_eq!(
        export().status.code(),
        Some(0),
        "its own files are replaced"
    );
    assert_ne!(
        fs::read_to_string(specs.join("lock.tla")).expect("it is there"),
        module
    );
    for name in ["lock.tla", "lock-1.cfg"] {
        let before = fs::read(specs.join(name)).expect("it was written");
        fs::write(specs.join(name), "mine").expect("it can be written");
        let output = export();
        assert_eq!(output.status.code(), Some(3), "{output:?}");
        let (_, err) = stdout_and_stderr(&output);
        assert!(
            err.contains(&format!("`specs/{name}` was not written by Synod")),
            "{err}"
        );
        assert!(err.contains("move it out of the way"), "{err}");
        assert_eq!(
            fs::read_to_string(specs.join(name)).ok().as_deref(),
            Some("mine")
        );
        fs::write(specs.join(name), before).expect("it can be written");
    }
    // Exported files are recognised even without the list in `.synod-export`.
    fs::remove_file(specs.join(".synod-export")).expect("it was written");
    let text = fs::read_to_string(&protocol).expect("it is there");
    fs::write(&protocol, text.replace("holding", "busy")).expect("it can be written");
    assert_eq!(export().status.code(), Some(0));
}

#[test]
fn a_new_deck_that_cannot_be_written_leaves_nothing() {
    let folder = TempDir::new().expect("a folder for a test can be made");
    // We simulate a full disk with a limit on file sizes that one of the lesson's files exceeds.
    let script = "trap '' XFSZ; ulimit -f 4; exec \"$0\" new a/deck --lesson raft";
    let output = Command::new("bash")
        .args(["-c", script, synod_binary()])
        .current_dir(folder.path())
        .output()
        .expect("bash starts");
    assert_eq!(output.status.code(), Some(3), "{output:?}");
    assert!(
        stdout_and_stderr(&output)
            .1
            .contains("cannot write `a/deck/content/"),
        "{}",
        stdout_and_stderr(&output).1
    );
    let left = fs::read_dir(folder.path().join("a/deck")).expect("it stays");
    assert_eq!(left.count(), 0, "something was left behind");
    fs::create_dir_all(folder.path().join("a/deck/.synod-a1B2c3.draft/content")).expect("new");
    let output = run_with_timeout(folder.path(), &["new", "a/deck", "--lesson", "raft"]);
    assert_eq!(
        output.status.code(),
        Some(0),
        "a killed command was in the way: {output:?}"
    );
}

#[test]
#[cfg_attr(target_os = "macos", ignore = "macOS allows no such name")]
fn a_file_name_that_is_not_utf_8_is_reported() {
    use std::os::unix::ffi::OsStrExt;
    let folder = create_temp_deck();
    let protocols = folder.path().join("content/protocols");
    fs::create_dir(&protocols).expect("it is new");
    let name = std::ffi::OsStr::from_bytes(b"\xff.protocol");
    fs::write(protocols.join(name), PROTOCOL).expect("this disk takes any name");
    let output = run_with_timeout(folder.path(), &["-q"]);
    assert_eq!(output.status.code(), Some(3), "{output:?}");
    assert!(
        stdout_and_stderr(&output)
            .1
            .contains("is not valid UTF-8; rename it"),
        "{}",
        stdout_and_stderr(&output).1
    );
}

#[test]
fn file_system_errors_come_with_a_hint() {
    for (make, arguments, expected) in [
        ("touch dist", &["-q"][..], "move it"),
        ("ln -s nowhere dist", &["-q"], "move it"),
        (
            "touch site",
            &["-q", "--out", "site/dist"],
            "is not a folder",
        ),
        ("mkdir -p dist/index.html", &["-q"], "move it"),
        ("mkdir -p dist/.synod", &["-q"], "move it"),
        (
            "true",
            &["zip", "-q", "nowhere/deck.zip"],
            "create the folder",
        ),
        ("touch templates", &["-q"], "move it"),
    ] {
        let folder = create_temp_deck();
        let made = Command::new("sh")
            .args(["-c", make])
            .current_dir(folder.path())
            .status();
        assert!(made.expect("sh starts").success());
        let output = run_with_timeout(folder.path(), arguments);
        assert_eq!(output.status.code(), Some(3), "{make}: {output:?}");
        assert!(
            stdout_and_stderr(&output).1.contains(expected),
            "{make}: {}",
            stdout_and_stderr(&output).1
        );
    }
    let folder = create_temp_deck();
    let name = "x".repeat(300);
    let output = run_with_timeout(folder.path(), &["-q", "--out", &name]);
    assert!(
        stdout_and_stderr(&output).1.contains("a shorter name"),
        "{}",
        stdout_and_stderr(&output).1
    );
}

#[test]
fn archives_have_names_that_every_system_takes() {
    for (title, expected) in [
        ("CON".to_string(), "con-deck.zip"),
        ("x".repeat(250), "xxx"),
    ] {
        let folder = create_temp_deck();
        fs::write(
            folder.path().join("content/deck.toml"),
            format!("title = \"{title}\"\n"),
        )
        .expect("it can be written");
        let output = run_with_timeout(folder.path(), &["zip"]);
        assert_eq!(output.status.code(), Some(0), "{output:?}");
        let mut names = fs::read_dir(folder.path()).expect("it is there").flatten();
        let is_it = |name: &str| name.starts_with(expected) && name.ends_with(".zip");
        assert!(
            names.any(|entry| is_it(&entry.file_name().to_string_lossy())),
            "{expected}"
        );
    }
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs /dev/full")]
fn a_full_stdout_exits_with_3_and_a_closed_pipe_is_ignored() {
    let folder = create_temp_deck();
    let protocols = folder.path().join("content/protocols");
    fs::create_dir(&protocols).expect("it is new");
    fs::write(protocols.join("p.protocol"), PROTOCOL).expect("it can be written");
    for arguments in [
        &["verify"][..],
        &["completions", "bash"],
        &["check"],
        &["build"],
    ] {
        let full = fs::File::options()
            .write(true)
            .open("/dev/full")
            .expect("Linux has it");
        let output = synod_command(folder.path(), arguments)
            .stdout(full)
            .stderr(Stdio::piped())
            .output()
            .expect("synod starts");
        let (_, err) = stdout_and_stderr(&output);
        assert_eq!(output.status.code(), Some(3), "{arguments:?}: {err}");
        assert!(
            err.contains("cannot write to standard output"),
            "{arguments:?}: {err}"
        );
        let closed = format!("\"$0\" {} | true", arguments.join(" "));
        let script = format!("set -o pipefail; {closed}");
        let output = Command::new("bash")
            .args(["-c", &script, synod_binary()])
            // Bash warns about a locale that is not installed.
            .env("LC_ALL", "C")
            .current_dir(folder.path())
            .output()
            .expect("bash starts");
        assert_eq!(
            (output.status.code(), stdout_and_stderr(&output).1.as_str()),
            (Some(0), "")
        );
    }
}

#[test]
fn a_missing_explicit_templates_folder_is_reported() {
    let folder = create_temp_deck();
    let output = run_with_timeout(folder.path(), &["-q", "--templates", "nope"]);
    assert_eq!(output.status.code(), Some(3), "{output:?}");
    let (_, err) = stdout_and_stderr(&output);
    assert!(
        err.contains("cannot find the folder `nope`") && err.contains("--templates"),
        "{err}"
    );
    fs::create_dir(folder.path().join("nope")).expect("it is new");
    assert_eq!(
        run_with_timeout(folder.path(), &["-q", "--templates", "nope"])
            .status
            .code(),
        Some(0)
    );
    fs::write(
        folder.path().join("content/slides.tsv"),
        format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n"),
    )
    .expect("it can be written");
    assert_eq!(
        run_with_timeout(folder.path(), &["-q"]).status.code(),
        Some(0)
    );
}
