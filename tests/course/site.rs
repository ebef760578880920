//! Tests the course file, and the pages to read and to search.

use crate::course::lessons::lesson_folders;
use diagnostic::{Diagnostics, Source};
use generator::archive;
use generator::site::course::parse_course;
use std::fs;
use std::path::Path;
use support::command::{create_temp_deck, run_synod, stdout_and_stderr};
use support::deck::{build_or_panic, make_inputs, page_html};
use tempfile::TempDir;

const COURSE: &str = "title = \"A course\"
[[part]]
title = \"First <part>\"
lessons = [\"b=content\", \"a=content\"]
[moved]
\"b/7.html\" = \"a/1.html\"
\"gone/2.html\" = \"a/index.html\"
";

/// Runs `synod` beside a small deck and this course file. Returns its exit code and its errors.
fn run_with_course(course: &str, arguments: &[&str]) -> (TempDir, Option<i32>, String) {
    let folder = create_temp_deck();
    fs::write(folder.path().join("course.toml"), course).expect("it can be written");
    let output = run_synod(folder.path(), arguments);
    (folder, output.status.code(), stdout_and_stderr(&output).1)
}

fn read(folder: &TempDir, path: &str) -> String {
    fs::read_to_string(folder.path().join(path)).unwrap_or_else(|_| panic!("no {path}"))
}

#[test]
fn a_course_has_its_title_parts_order_and_redirects() {
    let (folder, code, errors) = run_with_course(COURSE, &["site"]);
    assert_eq!((code, &*errors), (Some(0), ""));
    let front = read(&folder, "dist/index.html");
    let texts = [
        "<h1>A course",
        "First &lt;part&gt;",
        "b/index.html",
        "b/read.html",
        "a/index.html",
    ];
    assert!(texts.map(|it| front.find(it).expect(it)).is_sorted());
    assert!(read(&folder, "dist/b/7.html").contains("+ \"../a/1.html\" +"));
    assert!(read(&folder, "dist/gone/2.html").contains("url=../a/index.html"));
    assert!(read(&folder, "dist/a/1.html").contains("href=\"../search.html\""));
}

#[test]
fn a_link_to_a_missing_slide_of_another_lesson_is_an_error() {
    for (target, is_right) in [
        ("a/99.html#beat=1", false),
        ("a/1.html", true),
        ("b/7.html", true),
        ("absent/99.html", true),
    ] {
        let folder = create_temp_deck();
        let table = format!("state\ttitle\tsubtitle\n0\tA\t[x](../{target})\n1\tB\tC\n");
        fs::write(folder.path().join("content/slides.tsv"), table).expect("it can be written");
        fs::write(folder.path().join("course.toml"), COURSE).expect("it can be written");
        let output = run_synod(folder.path(), &["site"]);
        let (_, errors) = stdout_and_stderr(&output);
        assert_eq!(output.status.success(), is_right, "{target}: {errors}");
        let has_place = errors.contains("no page `a/99.html`") && errors.contains("slides.tsv:2");
        assert_eq!(has_place, !is_right, "{errors}");
    }
}

/// Builds the site again with another course file, and returns what the command prints.
fn rebuild(folder: &TempDir, course: &str) -> String {
    fs::write(folder.path().join("course.toml"), course).expect("it can be written");
    let output = run_synod(folder.path(), &["site"]);
    let (out, errors) = stdout_and_stderr(&output);
    assert!(output.status.success(), "{errors}");
    out + &errors
}

fn add_translation(content: &Path) {
    fs::create_dir_all(content.join("translations")).expect("it can be made");
    let table = "text\ttranslation\nC\tZeh\n";
    fs::write(content.join("translations/de.tsv"), table).expect("it can be written");
}

#[test]
fn a_withdrawn_lesson_takes_only_its_own_files_along() {
    let all = "lessons = ['a=content', 'b=content', 'c=content', 'd=content']";
    let folder = create_temp_deck();
    let dist = folder.path().join("dist");
    add_translation(&folder.path().join("content"));
    rebuild(&folder, all);
    let alone = run_synod(folder.path(), &["--out", "dist/alone"]);
    assert!(alone.status.success());
    fs::create_dir(dist.join("copy")).expect("it is new");
    for name in [".synod", "1.html"] {
        fs::copy(dist.join("b").join(name), dist.join("copy").join(name)).expect("it is there");
    }
    for path in ["c/notes.txt", "c/1.html"] {
        fs::write(dist.join(path), "mine").expect("it can be written");
    }

    let moved = "lessons = ['a=content']\n[moved]\n'd/1.html' = 'a/1.html'";
    fs::write(folder.path().join("course.toml"), moved).expect("it can be written");
    let (_, errors) = stdout_and_stderr(&run_synod(folder.path(), &["site"]));
    assert!(
        errors.contains("public: `dist/c/1.html`, `dist/copy`;"),
        "{errors}"
    );
    assert_eq!(read(&folder, "dist/c/1.html"), "mine");
    assert!(dist.join("copy/1.html").exists() && dist.join("b/1.html").exists());
    fs::remove_file(dist.join("c/1.html")).expect("it is there");
    fs::remove_dir_all(dist.join("copy")).expect("it is there");

    let said = rebuild(&folder, moved);
    assert!(said.contains("b: no longer in the site"), "{said}");
    let list = |name: &str| {
        let entries = fs::read_dir(dist.join(name))
            .into_iter()
            .flatten()
            .flatten();
        let mut names: Vec<_> = entries.map(|it| it.file_name()).collect();
        names.sort();
        names
    };
    assert!(!dist.join("b").exists() && dist.join("alone/1.html").exists());
    assert_eq!(list("c"), ["notes.txt"]);
    assert_eq!(list("d"), ["1.html", "de"]);
    assert!(read(&folder, "dist/d/1.html").contains("url=../a/1.html"));
    assert!(!rebuild(&folder, moved).contains("no longer"));

    // A lesson that comes back replaces its redirects.
    rebuild(&folder, "lessons = ['a=content', 'c=content', 'd=content']");
    assert!(read(&folder, "dist/d/de/1.html").contains("Zeh"));
    assert!(read(&folder, "dist/d/1.html").contains("<main"));
}

#[test]
fn translations_have_redirects_and_links_to_other_lessons() {
    let folder = create_temp_deck();
    for name in ["one", "two"] {
        let content = folder.path().join(name).join("content");
        add_translation(&content);
        let table = "title\tsubtitle\nA\tB\nC\t[x](../two/2.html#beat=1) [y](../three/1.html) \
                     [z](../four/1.html)\n";
        fs::write(content.join("slides.tsv"), table).expect("it can be written");
    }
    rebuild(
        &folder,
        "lessons = ['one', 'two', 'three=content']\n[moved]\n\
         'one/8.html' = 'two/2.html'\n'one/9.html' = 'one/7.html'\n'one/7.html' = 'three/1.html'\n\
         'one/de/6.html' = 'two/de/2.html'",
    );
    for (page, expected) in [
        ("8", "url=../../two/de/2.html"),
        ("6", "url=../../two/de/2.html"),
        ("9", "url=../../three/1.html"),
        ("2", "<a href=\"../../two/de/2.html#beat=1\">x"),
        ("2", "<a href=\"../../three/1.html\">y"),
        ("2", "<a data-href=\"../four/1.html\">z"),
        ("2", "rel=\"next\" href=\"../../two/de/index.html\""),
        ("index", "<a href=\"../../index.html\">"),
    ] {
        let html = read(&folder, &format!("dist/one/de/{page}.html"));
        let html = html.replace("&#x2F;", "/");
        assert!(html.contains(expected), "{page} lacks {expected}");
    }
}

#[test]
fn a_zipped_course_has_the_pages_of_its_site() {
    let (folder, code, errors) = run_with_course(COURSE, &["zip", "--course"]);
    assert_eq!(code, Some(0), "{errors}");
    assert!(!folder.path().join("dist").exists());
    assert!(run_synod(folder.path(), &["site"]).status.success());
    let bytes = fs::read(folder.path().join("a-course.zip")).expect("it was written");
    let files = archive::unpack(&bytes).expect("it is an archive");
    for path in [
        "index.html",
        "search.html",
        "b/read.html",
        "b/7.html",
        "gone/2.html",
    ] {
        let packed = &files[&format!("a-course/{path}")];
        assert!(
            *packed == read(&folder, &format!("dist/{path}")).as_bytes(),
            "{path}"
        );
    }
}

#[test]
fn arguments_take_the_place_of_the_course_file() {
    let (folder, code, errors) = run_with_course("not TOML", &["site", "c=content"]);
    assert_eq!(code, Some(0), "{errors}");
    assert!(read(&folder, "dist/index.html").contains("<h1>Lessons"));
}

#[test]
fn errors_in_a_course_have_a_position_and_nothing_is_written() {
    for (old, new, expected) in [
        ("a=content", "nowhere", "cannot find the folder `nowhere`"),
        (
            "a=content",
            "B=content",
            "an earlier lesson has the same name",
        ),
        ("a=content", "search.html=content", "not a valid name"),
        ("lessons", "lesons", "`lessons`"),
        ("b/7.html", "b/1.html", "`b/1.html` still exists"),
        ("a/1.html", "a/2.html", "this course has no page `a/2.html`"),
        ("b/7.html", "../7.html", "not the address of a slide"),
        (
            "b/7.html",
            "index.html/7.html",
            "not the address of a slide",
        ),
        (
            "a/1.html",
            "https://example.org/1.html",
            "not the address of a slide",
        ),
    ] {
        let (folder, code, errors) = run_with_course(&COURSE.replace(old, new), &["site"]);
        assert_eq!(code, Some(1), "{new}: {errors}");
        assert!(
            errors.contains(expected) && errors.contains("course.toml:"),
            "{errors}"
        );
        assert!(!folder.path().join("dist").exists(), "{new}");
    }
}

#[test]
fn the_list_and_the_copy_of_our_course_have_every_lesson_in_its_order() {
    let list_folders = |text: &str| -> Vec<String> {
        let course = parse_course(&Source::new("course.toml", text), &mut Diagnostics::new());
        course
            .lessons
            .into_iter()
            .map(|it| it.folder.value)
            .collect()
    };
    let folder = TempDir::new().expect("a folder for a test can be made");
    assert!(
        run_synod(folder.path(), &["new", "c", "--course"])
            .status
            .success()
    );
    let names = list_folders(&read(&folder, "c/course.toml"));
    let ours = list_folders(include_str!("../../course.toml"));
    assert_eq!(names[..2], ["failures", "one-seat"]);

    let (list, _) = stdout_and_stderr(&run_synod(folder.path(), &["new", "--list"]));
    let listed = list
        .lines()
        .map_while(|line| line.split_whitespace().next());
    let listed: Vec<_> = listed.collect();
    assert_eq!(listed, names);
    for (index, (name, original)) in names.iter().zip(&ours).enumerate() {
        let original = Path::new(env!("SYNOD_ROOT")).join(original.trim_start_matches("paxos="));
        let settings = read(&folder, &format!("c/{name}/content/deck.toml"));
        assert_eq!(
            fs::read_to_string(original.join("deck.toml")).ok().as_ref(),
            Some(&settings)
        );
        for needs in settings
            .lines()
            .filter_map(|line| line.strip_prefix("needs = "))
        {
            let mut needed = needs.split('"').skip(1).step_by(2);
            assert!(
                needed.all(|it| names[..index].contains(&it.to_string())),
                "{name}"
            );
        }
    }
}

/// The highest page number that each lesson has been published with.
const PUBLISHED_PAGES: [(&str, u32); 15] = [
    ("byzantine", 17),
    ("clocks", 17),
    ("gossip", 18),
    ("mutual-exclusion", 18),
    ("one-seat", 13),
    ("paxos", 23),
    ("paxos-without", 23),
    ("primary-backup", 18),
    ("quorums", 17),
    ("raft", 21),
    ("reads", 18),
    ("replicated-log", 17),
    ("snapshot", 17),
    ("two-phase-commit", 17),
    ("who-keeps-what", 18),
];

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "builds the whole course: tests/run")]
fn our_course_keeps_its_addresses_and_has_no_broken_links() {
    let folder = TempDir::new().expect("a folder for a test can be made");
    let output = run_synod(folder.path(), &["new", "c", "--course"]);
    assert!(output.status.success());
    let output = run_synod(&folder.path().join("c"), &["site"]);
    let errors = stdout_and_stderr(&output).1;
    assert!(
        output.status.success() && !errors.contains("warning"),
        "{errors}"
    );
    let dist = folder.path().join("c/dist");

    for (lesson, last) in PUBLISHED_PAGES {
        // The first slide is `index.html`, whether it has the number 0 or 1.
        let pages = (2..=last).map(|number| format!("{lesson}/{number}.html"));
        for page in pages.chain([format!("{lesson}/index.html")]) {
            assert!(dist.join(&page).is_file(), "{page} needs a redirect");
        }
    }

    for (lesson, source) in lesson_folders() {
        for file in ["slides.tsv", "scenes.toml"] {
            let text = fs::read_to_string(source.join(file)).expect("it is there");
            for rest in text.split("](../").skip(1) {
                let page = rest.split([')', '#']).next().unwrap_or_default();
                assert!(dist.join(page).is_file(), "{lesson} links to {page}");
            }
        }
    }
}

#[test]
fn hidden_slides_and_notes_can_be_neither_read_nor_found() {
    let table = "title\tsubtitle\tmore\tnotes\thidden\n\
                 Open\tA **term** in </script>.\tFurther.\tSecret note\t\n\
                 Secret title\tSecret text\tSecret more\t\t1\n";
    let mut deck = make_inputs(table.replace("</", "&lt;/").as_bytes(), "");
    deck.extras.notes = true;
    let site = build_or_panic(&deck);
    for page in ["read.html", "search.html"] {
        let html = page_html(&site, page);
        assert!(
            html.contains("Further.") && !html.contains("Secret"),
            "{page}"
        );
    }
    let index = r##"["","A term in \u003c/script>.",["term"]],["#more","Further.",[]]"##;
    assert!(page_html(&site, "search.html").contains(index));
}

#[test]
fn a_section_is_found_on_its_first_slide() {
    let table = "title\theadline\tsubtitle\nHomework\tOne\tA\nHomework\tTwo\tB\n";
    let site = build_or_panic(&make_inputs(table.as_bytes(), ""));
    let search = page_html(&site, "search.html");
    assert_eq!(search.matches(r#"["","Homework",[]]"#).count(), 1);
}

#[test]
fn a_slide_keeps_the_name_of_a_generated_page() {
    let table = "title\tsubtitle\tscene\n\t\t\nA read\tText\tread\nA search\tText\tsearch\n";
    let scenes = "[scene.read]\ncast = { client = 1 }\n[scene.search]\ncast = { client = 1 }\n";
    let site = build_or_panic(&make_inputs(
        table.replace("\n\t\t", "\nA\tB\t").as_bytes(),
        scenes,
    ));
    for name in ["read", "search"] {
        assert!(page_html(&site, &format!("{name}.html")).contains("<main id=\"slide\""));
        let generated = format!("{name}-2.html");
        assert!(page_html(&site, &generated).contains(&format!("<body class=\"{name}\"")));
        assert!(page_html(&site, "index.html").contains(&format!("href=\"{generated}")));
    }
}
