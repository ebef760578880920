//! Tests writing the output folder: whatever happens, it contains either the complete old deck or
//! the complete new one, and files that Synod did not write are left alone.

use std::collections::BTreeMap;
use std::fs;
use std::io::{BufRead, BufReader};
#[cfg(unix)]
use std::os::unix::fs::MetadataExt;
use std::path::Path;
use std::process::{Command, Stdio};
use support::binary::synod_binary;
use support::command::{create_temp_deck, run_synod, stdout_and_stderr, synod_command};
use support::deck::HEADER;

#[test]
fn only_changed_files_are_written_and_only_ours_are_removed() {
    let folder = create_temp_deck();
    run_synod(folder.path(), &[]);
    let dist = folder.path().join("dist");
    fs::write(dist.join("notes.txt"), "mine").expect("it can be written");
    fs::write(dist.join(".hidden"), "mine").expect("it can be written");
    fs::create_dir_all(dist.join("images/small")).expect("it can be made");
    fs::write(dist.join("images/small/a.png"), "mine").expect("it can be written");
    fs::write(
        folder.path().join("content/slides.tsv"),
        format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n"),
    )
    .expect("written");
    let (out, _) = stdout_and_stderr(&run_synod(folder.path(), &[]));
    assert!(out.contains("6 files written, 1 removed"), "{out}");
    assert!(!dist.join("1.html").exists());
    for mine in ["notes.txt", ".hidden", "images/small/a.png"] {
        assert_eq!(
            fs::read_to_string(dist.join(mine)).expect("it stays"),
            "mine"
        );
    }
    assert_eq!(
        list_file_names(folder.path()),
        ["content", "dist"],
        "something was left behind"
    );
}

#[test]
fn a_new_deck_ignores_its_output_from_outside_and_builds_leave_that_alone() {
    let folder = tempfile::tempdir().expect("a folder can be made");
    let read = |name: &str| fs::read_to_string(folder.path().join(name)).ok();
    for command in [&["new", "."][..], &["build"]] {
        assert!(run_synod(folder.path(), command).status.success());
        assert_eq!(read(".gitignore").as_deref(), Some("dist/\n"));
        assert_eq!(read("dist/.gitignore"), None);
    }

    for name in [".gitignore", "dist/.gitignore"] {
        fs::write(folder.path().join(name), "mine").expect("it can be written");
        assert!(run_synod(folder.path(), &[]).status.success());
        assert_eq!(read(name).as_deref(), Some("mine"));
    }
}

#[test]
fn a_page_that_somebody_else_wrote_is_not_overwritten() {
    let folder = create_temp_deck();
    let dist = folder.path().join("dist");
    fs::create_dir(&dist).expect("it is new");
    fs::write(dist.join("1.html"), "my own page").expect("it can be written");
    let output = run_synod(folder.path(), &[]);
    assert_eq!(output.status.code(), Some(3));
    assert!(
        stdout_and_stderr(&output)
            .1
            .contains("`dist/1.html` was not written by Synod, or has been modified"),
        "{}",
        stdout_and_stderr(&output).1
    );
    assert_eq!(
        list_file_names(&dist),
        ["1.html"],
        "something was left behind"
    );
    assert_eq!(
        fs::read_to_string(dist.join("1.html")).expect("it stays"),
        "my own page"
    );
}

#[test]
fn an_output_folder_that_holds_inputs_is_refused() {
    let folder = create_temp_deck();
    for out in [".", "content", "content/dist", "..", "dist/../content"] {
        let before = list_file_names(folder.path());
        let output = run_synod(folder.path(), &["--out", out]);
        assert_eq!(output.status.code(), Some(2), "{out}");
        assert!(
            stdout_and_stderr(&output)
                .1
                .contains("overlaps the input folder"),
            "{out}: {}",
            stdout_and_stderr(&output).1
        );
        assert_eq!(list_file_names(folder.path()), before);
    }
}

#[cfg(unix)]
#[test]
fn an_unwritable_output_folder_exits_with_code_3() {
    let folder = create_temp_deck();
    fs::write(folder.path().join("dist"), "a file").expect("it can be written");
    let output = run_synod(folder.path(), &[]);
    assert_eq!(output.status.code(), Some(3));
    assert!(
        stdout_and_stderr(&output).1.contains("`dist`"),
        "{}",
        stdout_and_stderr(&output).1
    );

    let folder = create_temp_deck();
    run_synod(folder.path(), &["-q"]);
    let before = read_visible_files(&folder.path().join("dist"));
    fs::write(folder.path().join("content/deck.toml"), "title = \"B\"\n")
        .expect("it can be written");
    let output = build_in_read_only_folder(folder.path());
    assert_eq!(output.status.code(), Some(3), "{output:?}");
    let (_, err) = stdout_and_stderr(&output);
    assert!(err.contains("cannot write `dist`"), "{err}");
    assert_eq!(read_visible_files(&folder.path().join("dist")), before);
}

#[cfg(unix)]
#[test]
fn a_rebuild_keeps_the_inode_of_the_output_folder() {
    let folder = create_temp_deck();
    run_synod(folder.path(), &["-q"]);
    let inode = || {
        fs::metadata(folder.path().join("dist"))
            .expect("it is there")
            .ino()
    };
    let before = inode();
    fs::write(folder.path().join("content/deck.toml"), "title = \"B\"\n")
        .expect("it can be written");
    run_synod(folder.path(), &["-q"]);
    assert_eq!(
        inode(),
        before,
        "whoever holds the folder holds another one"
    );
}

/// Runs a build in a read-only folder, as an unprivileged user, because root can write anywhere.
#[cfg(unix)]
fn build_in_read_only_folder(folder: &Path) -> std::process::Output {
    let binary = folder.join("synod");
    fs::copy(synod_binary(), &binary).expect("it can be copied");
    let chmod = |mode: &str| {
        let changed = Command::new("chmod")
            .args(["-R", mode, "."])
            .current_dir(folder)
            .status();
        assert!(changed.expect("chmod starts").success());
    };
    chmod("a+rX,a-w");
    let is_root = fs::metadata("/proc/self").is_ok_and(|meta| MetadataExt::uid(&meta) == 0);
    let mut build = Command::new(if is_root {
        Path::new("setpriv")
    } else {
        &binary
    });
    if is_root {
        // 65534 is the id of the user `nobody`.
        build
            .args(["--reuid=65534", "--regid=65534", "--clear-groups"])
            .arg(&binary);
    }
    let output = build.current_dir(folder).output().expect("it starts");
    chmod("u+w");
    output
}

#[cfg(unix)]
#[test]
fn a_full_disk_leaves_the_earlier_deck() {
    let folder = create_temp_deck();
    assert_eq!(run_synod(folder.path(), &["-q"]).status.code(), Some(0));
    let before = read_visible_files(&folder.path().join("dist"));
    fs::write(folder.path().join("content/deck.toml"), "title = \"B\"\n")
        .expect("it can be written");
    // A limit on file sizes simulates a full disk. With SIGXFSZ ignored, the write fails instead of
    // killing the process.
    let script = "trap '' XFSZ; ulimit -f 4; exec \"$0\" -q";
    let output = Command::new("bash")
        .args(["-c", script, synod_binary()])
        .current_dir(folder.path())
        .output()
        .expect("bash starts");
    assert_eq!(output.status.code(), Some(3), "{output:?}");
    let (_, err) = stdout_and_stderr(&output);
    assert!(
        err.contains("cannot write `dist/") && err.contains("nothing was changed"),
        "{err}"
    );
    assert_eq!(read_visible_files(&folder.path().join("dist")), before);
}

#[test]
fn a_template_with_a_mistake_leaves_the_earlier_deck() {
    let folder = create_temp_deck();
    run_synod(folder.path(), &["-q"]);
    let before = read_visible_files(&folder.path().join("dist"));
    fs::create_dir(folder.path().join("templates")).expect("it is new");
    fs::write(
        folder.path().join("templates/page.html"),
        "{{ slide.nothing }}",
    )
    .expect("it can be written");
    let output = run_synod(folder.path(), &["-q"]);
    assert_eq!(output.status.code(), Some(1));
    assert!(
        stdout_and_stderr(&output)
            .1
            .contains(" --> templates/page.html:1:"),
        "{}",
        stdout_and_stderr(&output).1
    );
    assert_eq!(read_visible_files(&folder.path().join("dist")), before);
}

#[cfg(unix)]
#[test]
fn a_second_build_waits_and_says_so() {
    let folder = create_temp_deck();
    let dist = folder.path().join("dist");
    fs::create_dir(&dist).expect("it is new");
    for (arguments, prints_notice) in [(&["build"][..], true), (&["-q"], false)] {
        let lock = fs::File::open(&dist).expect("it is there");
        lock.lock().expect("it is free");
        let mut second = synod_command(folder.path(), arguments)
            .stdout(Stdio::null())
            .stderr(Stdio::piped())
            .spawn()
            .expect("it starts");
        let mut line = String::new();
        let mut err = BufReader::new(second.stderr.take().expect("it is piped"));
        if prints_notice {
            err.read_line(&mut line).expect("it is text");
            assert_eq!(
                line,
                "waiting for another command to finish writing to `dist`…\n"
            );
            assert!(!dist.join("1.html").exists());
        }
        drop(lock);
        assert!(second.wait().expect("it is ours").success());
        assert_eq!(err.lines().count(), 0);
    }
}

#[cfg(unix)]
#[test]
fn a_new_output_folder_is_like_any_other_and_nothing_is_left_beside_it() {
    let folder = create_temp_deck();
    assert!(run_synod(folder.path(), &[]).status.success());
    assert_eq!(list_file_names(folder.path()), ["content", "dist"]);

    // The output is staged in a temporary folder, whose private permissions must not stick.
    let [content, dist] = ["content", "dist"].map(|name| fs::metadata(folder.path().join(name)));
    let [content, dist] = [content, dist].map(|it| it.expect("it is there").permissions());
    assert_eq!(content, dist);
}

#[cfg(unix)]
#[test]
fn a_build_that_has_waited_for_a_folder_that_was_replaced_waits_for_the_new_one() {
    let folder = create_temp_deck();
    let [dist, other] = ["dist", "other"].map(|name| folder.path().join(name));
    let [old, new] = [&dist, &other].map(|path| {
        fs::create_dir(path).expect("it is new");
        let lock = fs::File::open(path).expect("it is there");
        lock.lock().expect("it is free");
        lock
    });

    let mut build = synod_command(folder.path(), &["build"]);
    let build = build.stdout(Stdio::null()).stderr(Stdio::piped()).spawn();
    let mut build = build.expect("it starts");
    let mut lines = BufReader::new(build.stderr.take().expect("it is piped")).lines();
    let mut waits = || {
        lines
            .next()
            .is_some_and(|it| it.is_ok_and(|it| it.starts_with("waiting")))
    };

    assert!(waits());
    fs::rename(&other, &dist).expect("it is empty");
    drop(old);
    assert!(waits() && !dist.join("1.html").exists());

    drop(new);
    assert!(build.wait().expect("it is ours").success());
    assert!(dist.join("1.html").exists());
}

/// Changes the title of a deck, so that every page changes.
fn set_title(folder: &Path, title: &str) {
    let settings = format!("title = \"{title}\"\n");
    fs::write(folder.join("content/deck.toml"), settings).expect("it can be written");
}

/// Some people change all pages after each build, for example to make them smaller.
#[test]
fn a_page_that_somebody_has_edited_is_replaced_with_a_warning() {
    let folder = create_temp_deck();
    run_synod(folder.path(), &["-q"]);
    let page = |name: &str| folder.path().join("dist").join(name);
    for name in ["1.html", "index.html"] {
        let text = fs::read_to_string(page(name)).expect("it is there");
        // Some minifiers remove the `<meta>` tag that marks a page as Synod's.
        fs::write(page(name), text.replace("<meta", "<m")).expect("it can be written");
    }
    set_title(folder.path(), "B");
    let output = run_synod(folder.path(), &[]);
    let (out, err) = stdout_and_stderr(&output);
    assert!(out.contains("7 files written"), "{out}{err}");
    let warning = "warning: `dist/1.html` was edited after Synod wrote it, and has been \
                   overwritten (and 1 more like it)";
    assert!(err.contains(warning), "{err}");
    assert!(fs::read_to_string(page("index.html")).is_ok_and(|page| page.contains("B</title>")));
}

/// The list is in `.synod`, and a hidden file is easily left behind when a folder is copied.
#[test]
fn our_files_are_recognized_without_the_list_of_them() {
    let folder = create_temp_deck();
    run_synod(folder.path(), &["-q"]);
    fs::remove_file(folder.path().join("dist/.synod")).expect("it is there");
    set_title(folder.path(), "B");
    let output = run_synod(folder.path(), &["-q"]);
    assert_eq!(
        (output.status.code(), stdout_and_stderr(&output).1.as_str()),
        (Some(0), "")
    );
}

/// `.synod` may come from a cloned repository, so being listed there is no reason to delete a file.
#[test]
fn only_files_that_are_as_synod_wrote_them_are_removed() {
    let folder = create_temp_deck();
    run_synod(folder.path(), &["-q"]);
    let dist = folder.path().join("dist");
    fs::write(dist.join("CNAME"), "example.org").expect("it can be written");
    let record = fs::read_to_string(dist.join(".synod")).expect("it is there");
    let record = format!("{record}{} CNAME\n", "0".repeat(64));
    fs::write(dist.join(".synod"), record).expect("it can be written");
    let page = fs::read_to_string(dist.join("1.html")).expect("it is there");
    let edited = page.replace("</html>", "<!-- edited --></html>");
    fs::write(dist.join("1.html"), &edited).expect("it can be written");
    fs::write(
        folder.path().join("content/slides.tsv"),
        format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n"),
    )
    .expect("written");
    let output = run_synod(folder.path(), &[]);
    let (_, err) = stdout_and_stderr(&output);
    assert_eq!(output.status.code(), Some(3), "{err}");
    assert!(
        err.contains("public: `dist/1.html`, `dist/CNAME`;"),
        "{err}"
    );
    assert_eq!(fs::read_to_string(dist.join("1.html")).ok(), Some(edited));
    assert_eq!(
        fs::read_to_string(dist.join("CNAME")).ok().as_deref(),
        Some("example.org")
    );
}

#[test]
fn several_decks_are_written_together_or_not_at_all() {
    for theirs in ["two/1.html", "index.html"] {
        let folder = create_temp_deck();
        let dist = folder.path().join("dist");
        let path = dist.join(theirs);
        fs::create_dir_all(path.parent().expect("it has one")).expect("it can be made");
        fs::write(&path, "mine").expect("it can be written");
        let output = run_synod(folder.path(), &["site", "one=content", "two=content"]);
        assert_eq!(output.status.code(), Some(3), "{output:?}");
        assert!(
            stdout_and_stderr(&output)
                .1
                .contains(&format!("`dist/{theirs}` was not written by Synod"))
        );
        assert!(!dist.join("one/index.html").exists(), "{theirs}");
        assert_eq!(
            list_file_names(path.parent().expect("it has one")),
            [theirs.trim_start_matches("two/")]
        );
    }
}

/// Reads the files in a folder, except hidden ones.
fn read_visible_files(folder: &Path) -> BTreeMap<String, Vec<u8>> {
    let visible = list_file_names(folder)
        .into_iter()
        .filter(|name| !name.starts_with('.'));
    visible
        .map(|name| {
            (
                name.clone(),
                fs::read(folder.join(name)).expect("it can be read"),
            )
        })
        .collect()
}

fn list_file_names(folder: &Path) -> Vec<String> {
    let entries = fs::read_dir(folder).expect("the folder is there");
    let mut names: Vec<String> = entries
        .map(|entry| {
            entry
                .expect("it can be listed")
                .file_name()
                .to_string_lossy()
                .into()
        })
        .collect();
    names.sort();
    names
}

#[test]
fn an_old_page_in_a_folder_without_its_list_fails_the_build() {
    let folder = create_temp_deck();
    run_synod(folder.path(), &[]);
    let dist = folder.path().join("dist");
    fs::copy(dist.join("1.html"), dist.join("7.html")).expect("it can be copied");
    fs::write(dist.join("mine.html"), "<p>Mine").expect("it can be written");
    fs::remove_file(dist.join(".synod")).expect("it is there");

    let (_, err) = stdout_and_stderr(&run_synod(folder.path(), &[]));
    assert!(
        err.contains(
            "error: what is no longer part of the slides would stay public: `dist/7.html`;"
        ),
        "{err}"
    );
    assert!(
        !err.contains("mine.html") && dist.join("7.html").exists(),
        "{err}"
    );
}

#[test]
fn an_archive_has_the_date_that_is_asked_for() {
    let folder = create_temp_deck();
    for (seconds, expected) in [
        ("1800000000", "2027-01-15 08:00:00"),
        ("1", "1980-01-01 00:00:00"),
    ] {
        // The second archive replaces the first.
        let mut command = synod_command(folder.path(), &["zip", "a.zip"]);
        let output = command.env("SOURCE_DATE_EPOCH", seconds).output();
        assert!(output.expect("synod starts").status.success());

        let file = fs::File::open(folder.path().join("a.zip")).expect("it is there");
        let mut archive = zip::ZipArchive::new(file).expect("it is an archive");
        let date = archive.by_index(1).expect("it has pages").last_modified();
        assert_eq!(date.expect("it has a date").to_string(), expected);

        // That date has no zone, so the field 0x5455 has the moment in UTC.
        let moment = seconds.parse::<u32>().expect("a number").max(315_532_800);
        let field = [&b"UT\x05\0\x01"[..], &moment.to_le_bytes()[..]].concat();
        let bytes = fs::read(folder.path().join("a.zip")).expect("it is there");
        let n_fields = bytes.windows(field.len()).filter(|it| *it == field).count();
        assert_eq!(n_fields, 2 * archive.len());
    }

    let mut command = synod_command(folder.path(), &["zip", "a.zip"]);
    let output = command.env("SOURCE_DATE_EPOCH", "today").output();
    assert_eq!(output.expect("synod starts").status.code(), Some(2));
}
