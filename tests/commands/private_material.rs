//! Tests that notes, hidden slides, solutions and withdrawn pages are not published.

use generator::archive::{self, Files};
use std::fs;
use std::path::Path;
use support::command::{contains_bytes, run_synod, stdout_and_stderr};
use support::files::read_files_recursively;
use support::watch_process::WatchProcess;
use tempfile::TempDir;

const TALK: &str = "title\tsubtitle\tnotes\nOne\tFirst\tSECRET note\nTwo\tSecond\t\n";
const SHORTER_TALK: &str = "title\tsubtitle\nOne\tFirst\n";
const DRAWING: &str = "<svg xmlns='http://www.w3.org/2000/svg' width='40' height='30'/>";

const PROTOCOL: &str = "# SECRET top
#: SECRET introduction
role server
    log = []  \"log #\"  # SECRET register

    # SECRET rule
    action write by hand when log = []
        append 1 to log
";

const SCENES: &str = "# SECRET comment
[scene.first]
cast = { server = 1 }
says = { server = \"SECRET bubble\" }

[scene.second]
after = \"first\"

[scene.SECRET]
cast = { serve = 1 }

[scene.rules]
protocol = \"log\"
rules = true

[scene.task]
protocol = \"log\"
cast = { server = 2 }
drive = \"network\"
dare = \"server(1).log = [1]\"  # SECRET hint
homework = true
";

fn create_project(files: &[(&str, &str)]) -> TempDir {
    let folder = TempDir::new().expect("a folder can be made");
    let shared = "service.js LICENSE-APACHE LICENSE-MIT THIRD-PARTY-NOTICES.txt";
    let versioned = "code.js edit.js lessons.tar.xz loader.js main.js pdf.wasm.xz pdf_worker.js \
                     synod.wasm.xz worker.js";
    for (subfolder, names) in [("studio", shared), ("studio/v-0a", versioned)] {
        for name in names.split(' ') {
            write(folder.path(), &format!("{subfolder}/{name}"), "");
        }
    }
    write(
        folder.path(),
        "studio/index.html",
        "<script src=\"v-0a/main.js\"></script>",
    );
    write(folder.path(), "content/deck.toml", "change = true");
    for (name, text) in files {
        write(folder.path(), name, text);
    }
    folder
}

fn write(folder: &Path, name: &str, bytes: impl AsRef<[u8]>) {
    let path = folder.join(name);
    fs::create_dir_all(path.parent().expect("it has one")).expect("it can be made");
    fs::write(path, bytes).expect("it can be written");
}

/// Runs a command that must end with `code`, and returns all that it prints.
fn run(folder: &Path, command: &str, code: i32) -> String {
    let output = run_synod(folder, &Vec::from_iter(command.split(' ')));
    let (out, errors) = stdout_and_stderr(&output);
    assert_eq!(output.status.code(), Some(code), "{command}: {errors}");
    out + &errors
}

/// Reads the files in a folder, with those in its archives.
fn read_all(folder: &Path) -> Files {
    let mut files = Files::new();
    read_files_recursively(folder, "", &mut files);
    for (name, bytes) in files.clone() {
        let inner = archive::unpack(&bytes).into_iter().flatten();
        files.extend(inner.map(|(path, bytes)| (format!("{name}/{path}"), bytes)));
    }
    files
}

fn files_with(files: &Files, word: &str) -> Vec<String> {
    let files = files.iter();
    let found =
        files.filter(|(name, bytes)| name.contains(word) || contains_bytes(bytes, word.as_bytes()));
    found.map(|(name, _)| name.clone()).collect()
}

/// Publishes a deck with the studio, and checks that its `lesson.zip` builds the same pages.
/// Returns the files of the site.
fn publish_and_rebuild(folder: &Path, deck: &str) -> Files {
    run(folder, &format!("site --studio studio a={deck}"), 0);
    let packed = fs::read(folder.join("dist/a/lesson.zip")).expect("it is published");
    for (path, bytes) in archive::unpack(&packed).expect("it is an archive") {
        let (_, path) = path.split_once('/').expect("it has a folder");
        write(&folder.join("copy"), path, bytes);
    }
    run(folder, &format!("build --content {deck} --out original"), 0);
    run(&folder.join("copy"), "build", 0);

    let [original, copy] = ["original", "copy/dist"].map(|name| read_all(&folder.join(name)));
    assert_eq!(Vec::from_iter(original.keys()), Vec::from_iter(copy.keys()));
    for (name, page) in original
        .iter()
        .filter(|(name, _)| name.ends_with("read.html"))
    {
        let text = |page| support::mixed_talk::text_of(&String::from_utf8_lossy(page));
        assert_eq!(text(page), text(&copy[name]), "{name}");
    }
    read_all(&folder.join("dist"))
}

#[test]
fn a_published_lesson_rewinds_the_same_slides() {
    let slides = "state,title,subtitle,scene,rewind\n1,A,a,,\n2,B,b,,\n3,C,c,pay,\n4,D,d,pay,1\n";
    let scenes = "[scene.pay]\nslides = [1, 2]\ncast = { shop = 1, bank = 1 }\n\
                  story = [{ say = 'It asks.', do = 'shop > bank: pay' }]\n";
    let folder = create_project(&[
        ("content/slides.csv", slides),
        ("content/deck.toml", "change = true"),
        ("content/scenes.toml", scenes),
    ]);
    publish_and_rebuild(folder.path(), "content");
}

#[test]
fn a_published_lesson_has_only_what_its_slides_show() {
    let slides = "Heading,Body,Image,Speaker script,Remarks,scene,hidden
One,\"First\n\n::: notes\nSECRET block\n:::\",shown.svg,SECRET note,SECRET remark,,
SECRET title,SECRET text,SECRET.svg,,,SECRET,1
SECRET too,,,,,second,1
Two,\"- a \"\"point\"\"\n\n[//]: # (SECRET comment)\n[//]: # (SECRET again)\",,,,second,
,,,SECRET alone,,,
Chart,\"```mermaid\nsequenceDiagram\n  %% SECRET\n  A->>B: Hi\n```\",,,,,
Task,Solve it,,,,task,
";
    let translation = "text\ttranslation\tremark\nOne\tEins\tSECRET remark\n\
                       SECRET note\tSECRET Notiz\nSECRET title\tSECRET Titel\n\
                       SECRET old\tSECRET alt\n";
    let settings = "change = true # SECRET\nmacros = '% SECRET'\ntheme = 'mine'\n[columns]\nignored = 'SECRET column'\n\
                    [role.serve]\ncolour = 'proposer'\n[value]\nSECRET = 'green'";
    let folder = create_project(&[
        ("content/slides.csv", slides),
        ("content/slides (SECRET).csv", "SECRET"),
        ("content/deck.toml", settings),
        ("content/scenes.toml", SCENES),
        ("content/protocols/log.protocol", PROTOCOL),
        ("content/protocols/SECRET.protocol", PROTOCOL),
        ("content/translations/de.tsv", translation),
        ("content/shown.svg", DRAWING),
        ("content/SECRET.svg", DRAWING),
        ("content/unused/SECRET.svg", DRAWING),
        ("templates/SECRET.html", "SECRET"),
        ("templates/theme/SECRET.css", ""),
        (
            "templates/theme/mine.css",
            "/* SECRET */\n:root { --ink: #000 }",
        ),
    ]);
    let site = publish_and_rebuild(folder.path(), "content");

    assert_eq!(files_with(&site, "SECRET"), [""; 0]);
    assert!(site.contains_key("a/second-2.html") && site.contains_key("a/5.html"));
    assert!(contains_bytes(&site["a/task.html"], b"log #"));
    let source = |name: &str| site.get(&format!("a/lesson.zip/one/content/{name}"));
    assert!(source("shown.svg").is_some());
    assert!(source("translations/de.tsv").is_some_and(|text| contains_bytes(text, b"Eins")));

    // The build has found a solution, which the copy neither has nor looks for.
    assert!(folder.path().join("content/.checks").exists() && source(".checks").is_none());
    assert!(source("scenes.toml").is_some_and(|text| contains_bytes(text, b"solution = \"\"")));

    run(folder.path(), "site --studio studio a=content --notes", 0);
    let site = read_all(&folder.path().join("dist"));
    let table = "a/lesson.zip/one/content/slides.tsv".to_string();
    assert!(files_with(&site, "SECRET note").contains(&table));
    assert_eq!(files_with(&site, "SECRET title"), [""; 0]);
}

#[test]
fn the_copy_of_any_table_has_the_same_pages() {
    let scenes = "[scene.a]\ncast = { server = 1 }\nslides = [7]";
    for table in [
        "state\ttitle\tsubtitle\thidden\n7\tB\tb\t\n0\t\t\t\n3\tSECRET\t\t1\n",
        "page\ttitle\tsubtitle\tscene\thidden\n2\tA\ta\t\t\n40\tSECRET\t\t\t1\n\
         \tB\tb\ta\t\n\tC\tc\t\t\n",
        "Question\tOption A\tOption B\tAnswer\tNote\nWhich?\tx\ty\tB\tSECRET\nAnd?\t\t\t=1\t\n",
        "title\tPoint 1\tPoint 2\nA\tone\ttwo\n",
    ] {
        let folder =
            create_project(&[("content/talk.tsv", table), ("content/scenes.toml", scenes)]);
        let site = publish_and_rebuild(folder.path(), "content/talk.tsv");
        assert_eq!(files_with(&site, "SECRET"), [""; 0], "{table}");
    }
}

#[test]
fn neither_a_workbook_nor_a_recorded_solution_is_published() {
    let folder = create_project(&[]);
    let workbook = include_bytes!("../spreadsheets/libreoffice.xlsx");
    write(folder.path(), "content/slides.xlsx", workbook);
    let site = publish_and_rebuild(folder.path(), "content");
    assert!(!site.keys().any(|name| name.ends_with(".xlsx")));

    let folder = create_project(&[]);
    let kept = Path::new(env!("SYNOD_ROOT")).join("tests/kept/homework/content");
    for (name, bytes) in read_all(&kept) {
        write(folder.path(), &format!("content/{name}"), bytes);
    }
    write(folder.path(), "content/deck.toml", "change = true");
    let site = publish_and_rebuild(folder.path(), "content");
    assert_eq!(files_with(&site, "/teacher/"), [""; 0]);
}

#[test]
fn a_command_says_once_that_it_leaves_notes_out() {
    let folder = create_project(&[("content/slides.tsv", TALK)]);
    let count = |command: &str| {
        run(folder.path(), command, 0)
            .matches("notes are left out")
            .count()
    };
    for command in ["build", "zip", "site a=content b=content"] {
        assert_eq!(
            [count(command), count(&format!("{command} --notes"))],
            [1, 0]
        );
    }
    write(folder.path(), "content/slides.tsv", SHORTER_TALK);
    assert_eq!(count("build"), 0);
}

#[test]
fn watch_shows_notes_to_the_presenter_and_writes_them_only_on_request() {
    for (arguments, is_written) in [(&[][..], false), (&["--notes"], true)] {
        let folder = create_project(&[("content/slides.tsv", TALK)]);
        run(folder.path(), "build --single --notes", 0);
        let watched = WatchProcess::start(folder, arguments);
        assert!(watched.fetch_page("/present.html").contains("SECRET note"));
        watched.save_file("slides.tsv", &TALK.replace("SECRET note", "SECRET change"));
        watched.wait_until("the new note", |watched| {
            watched
                .fetch_page("/present.html")
                .contains("SECRET change")
        });

        let dist = read_all(&watched.folder.path().join("dist"));
        assert_eq!(!files_with(&dist, "SECRET").is_empty(), is_written);
        let n_lines = watched.count_output_lines("notes are left out");
        assert_eq!(n_lines, usize::from(!is_written));
    }
}

#[test]
fn a_deck_that_replaces_a_site_removes_its_lessons() {
    let folder = create_project(&[("content/slides.tsv", TALK)]);
    run(folder.path(), "site lecture=content --notes", 0);
    assert!(run(folder.path(), "build", 0).contains("lecture: no longer in the site"));
    assert_eq!(
        files_with(&read_all(&folder.path().join("dist")), "SECRET"),
        [""; 0]
    );
}

#[test]
fn without_the_manifest_a_build_names_what_would_stay_public() {
    let folder = create_project(&[
        ("content/slides.tsv", TALK),
        (
            "content/translations/de.tsv",
            "text\ttranslation\nOne\tEins\n",
        ),
        ("dist/a/mine.html", "<p>Mine"),
    ]);
    let (folder, lesson) = (folder.path(), folder.path().join("dist/a"));
    run(
        folder,
        "site --studio studio a=content b=content --notes",
        0,
    );
    for path in ["dist/.synod", "dist/a/.synod", "dist/b/.synod"] {
        fs::remove_file(folder.join(path)).expect("it is there");
    }
    fs::remove_dir_all(folder.join("content/translations")).expect("it is there");
    write(folder, "content/slides.tsv", SHORTER_TALK);
    write(&lesson, "2.png", "a link preview");

    let before = read_all(&folder.join("dist"));
    let said = run(folder, "site a=content", 3);
    assert!(before == read_all(&folder.join("dist")) && !said.contains("mine.html"));
    for name in [
        "a/2.html",
        "a/2.png",
        "a/lesson.zip",
        "a/de/present.html",
        "b/present.html",
    ] {
        assert!(said.replace('\\', "/").contains(name), "{name}: {said}");
    }

    for name in said.split('`').filter(|name| name.starts_with("dist")) {
        fs::remove_file(folder.join(name)).expect("it is there");
    }
    run(folder, "site a=content", 0);
    assert_eq!(
        files_with(&read_all(&folder.join("dist")), "SECRET"),
        [""; 0]
    );
    assert!(lesson.join("mine.html").exists());
}

#[test]
fn a_page_that_an_earlier_version_kept_is_named_but_a_renamed_talk_is_not() {
    let folder = create_project(&[("content/slides.tsv", TALK)]);
    let dist = folder.path().join("dist");
    run(folder.path(), "build --single", 0);
    fs::copy(dist.join("deck.html"), dist.join("week-1.html")).expect("it is there");
    run(folder.path(), "build", 0);
    fs::copy(dist.join("2.html"), dist.join("9.html")).expect("it is there");
    assert!(run(folder.path(), "build", 3).contains("9.html"));
}

#[cfg(unix)]
#[test]
fn an_interrupted_export_leaves_no_folder() {
    use std::os::unix::fs::PermissionsExt;

    // This browser interrupts the command that has started it, and waits for its end.
    let browser = "#!/bin/sh\nkill -INT $PPID\nwhile kill -0 $PPID; do sleep 0.1; done\n";
    let folder = create_project(&[("content/slides.tsv", TALK), ("browser", browser)]);
    let [browser, temporary] = ["browser", "tmp"].map(|name| folder.path().join(name));
    fs::set_permissions(&browser, fs::Permissions::from_mode(0o755)).expect("it is ours");
    fs::create_dir(&temporary).expect("it is new");

    let status = support::command::synod_command(folder.path(), &["pptx", "--notes"])
        .env("CHROME_PATH", browser)
        .env("TMPDIR", &temporary)
        .status();
    assert_eq!(status.expect("synod starts").code(), Some(130));
    assert_eq!(
        files_with(&read_all(folder.path()), "SECRET"),
        ["content/slides.tsv"]
    );
    assert_eq!(fs::read_dir(temporary).expect("it is there").count(), 0);
}

#[cfg(unix)]
#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn an_exam_without_a_seed_gets_a_new_one_that_only_its_key_has() {
    use std::os::unix::fs::PermissionsExt;

    // This browser prints a page as its source.
    let browser = "#!/bin/sh\nfor one; do case $one in\n--print-to-pdf=*) file=${one#*=};;\n\
                   file:*) page=${one#file://};;\nesac; done\n\
                   { echo %PDF; cat \"${page%#*}\"; echo %%EOF; } > \"$file\"\n";
    let folder = create_project(&[("browser", browser)]);
    let browser = folder.path().join("browser");
    fs::set_permissions(&browser, fs::Permissions::from_mode(0o755)).expect("it is ours");
    let kept = Path::new(env!("SYNOD_ROOT")).join("tests/kept/exercises/content");
    for (name, bytes) in read_all(&kept) {
        write(folder.path(), &format!("content/{name}"), bytes);
    }

    let print = |options: &[&str]| {
        let arguments = [&["pdf", "exam.pdf", "--exam", "2"], options].concat();
        let mut command = support::command::synod_command(folder.path(), &arguments);
        let output = command
            .env("CHROME_PATH", &browser)
            .output()
            .expect("synod starts");
        assert!(output.status.success(), "{output:?}");
        let read = |name| fs::read_to_string(folder.path().join(name)).expect("it is written");
        let (sheets, key) = (read("exam.pdf"), read("exam-answers.pdf"));
        let seed = key
            .split_once("--seed ")
            .and_then(|(_, rest)| rest.split_once('<'));
        assert!(!sheets.contains("--seed"));
        (seed.expect("the key has the seed").0.to_string(), sheets)
    };
    let (seed, sheets) = print(&[]);
    let again = ["pdf", "exam.pdf", "--exam", "2"];
    let again = support::command::synod_command(folder.path(), &again).output();
    let message = again.expect("synod starts").stderr;
    assert!(String::from_utf8_lossy(&message).contains("the key of an earlier exam"));

    fs::remove_file(folder.path().join("exam-answers.pdf")).expect("it is there");
    assert_ne!(print(&[]).0, seed);
    assert!(print(&["--seed", &seed]).1 == sheets);
}
