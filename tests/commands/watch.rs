//! `synod watch` builds exactly once for each real change, however the editor saves, and serves the
//! result to this machine only.

use std::borrow::Cow;
use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::Path;
use std::process::Child;
use std::time::{Duration, Instant};
use support::command::create_temp_deck;
use support::deck::{HEADER, make_inputs, try_build};
use support::suite::quick_or_full;
use support::watch_process::{TIMEOUT, WatchProcess};
use synod::site::{BuildOptions, Inputs, Site};

/// After this time without a build, we assume that there will be none.
const QUIET_PERIOD: Duration = Duration::from_millis(700);

/// If a busy machine pauses for longer than this in the middle of a save, it looks like two saves,
/// and the test tries again.
const SAVE_MAX: Duration = Duration::from_millis(200);

fn slides_with_caption(caption: &str) -> String {
    format!("{HEADER}0\tA\tB\t1\t0\t1\t0\n1\tC\t{caption}\t1\t1\t1\t0\n")
}

/// A function that saves a text as some editor does.
type Save = fn(&Path, &str);

/// The ways in which editors save.
const SAVE_METHODS: [(&str, Save); 6] = [
    ("plain", |path, text| {
        fs::write(path, text).expect("it can be written");
    }),
    ("truncate and two writes", |path, text| {
        let mut file = fs::File::create(path).expect("it can be made");
        let (one, other) = text.split_at(text.len() / 2);
        file.write_all(one.as_bytes()).expect("it can be written");
        std::thread::sleep(Duration::from_millis(60));
        file.write_all(other.as_bytes()).expect("it can be written");
    }),
    ("temporary file and rename", |path, text| {
        let draft = path.with_extension("tmp");
        fs::write(&draft, text).expect("it can be written");
        fs::rename(&draft, path).expect("it can be renamed");
    }),
    ("as vim does", |path, text| {
        let (probe, backup) = (path.with_file_name("4913"), path.with_extension("tsv~"));
        fs::write(&probe, "").expect("it can be written");
        fs::remove_file(&probe).expect("it is there");
        fs::rename(path, &backup).expect("it can be renamed");
        fs::write(path, text).expect("it can be written");
        fs::remove_file(&backup).expect("it is there");
    }),
    ("delete and create", |path, text| {
        fs::remove_file(path).expect("it is there");
        std::thread::sleep(Duration::from_millis(40));
        fs::write(path, text).expect("it can be written");
    }),
    ("touch", |path, _| {
        let file = fs::File::options()
            .append(true)
            .open(path)
            .expect("it is there");
        file.set_modified(std::time::SystemTime::now())
            .expect("it can be touched");
    }),
];

fn assert_one_build_per_save(arguments: &[&str]) {
    let watched = WatchProcess::start(create_temp_deck(), arguments);
    let mut ways = SAVE_METHODS.iter().peekable();
    for nth in 0.. {
        let Some((way, save)) = ways.peek().copied() else {
            break;
        };
        let before = watched.count_builds();
        let caption = format!("Saved {nth} times.");
        let began = Instant::now();
        save(
            &watched.content_path("slides.tsv"),
            &slides_with_caption(&caption),
        );
        let is_one_save = began.elapsed() < SAVE_MAX;
        let builds = usize::from(*way != "touch");
        if builds == 1 {
            watched.wait_until(way, |watched| {
                watched.fetch_page("/1.html").contains(&caption)
            });
            // An open slide is served before the whole deck has been built.
            watched.wait_until(way, |watched| watched.count_builds() > before);
        }
        std::thread::sleep(QUIET_PERIOD);
        if !is_one_save {
            continue;
        }
        ways.next();
        assert_eq!(
            watched.count_builds() - before,
            builds,
            "{way} {arguments:?}"
        );
        if builds == 1 {
            let page = fs::read_to_string(watched.folder.path().join("dist/1.html"));
            let page = page.expect("it is written");
            assert!(page.contains(&caption), "{way}");
            assert!(
                !page.contains("synod-live"),
                "what is written has no trace of a watch"
            );
        }
    }
}

#[test]
fn every_way_of_saving_is_one_build() {
    assert_one_build_per_save(&[]);
}

#[test]
fn every_way_of_saving_is_one_build_where_nothing_is_told() {
    assert_one_build_per_save(&["--poll"]);
}

#[test]
fn many_saves_are_as_many_builds_and_no_memory() {
    let watched = WatchProcess::start(create_temp_deck(), &[]);
    let first = watched.count_builds();
    let saves = quick_or_full(40, 1_000);
    let warm_up = quick_or_full(20, 100);
    let mut after_warm_up = 0;
    for nth in 1..=saves {
        watched.save_file("slides.tsv", &slides_with_caption(&format!("Save {nth}.")));
        watched.wait_until("a build", |watched| watched.count_builds() - first >= nth);
        if nth == warm_up {
            after_warm_up = resident_bytes(&watched.child);
        }
    }
    std::thread::sleep(QUIET_PERIOD);
    assert_eq!(watched.count_builds() - first, saves);
    assert!(
        watched
            .fetch_page("/1.html")
            .contains(&format!("Save {saves}."))
    );
    let now = resident_bytes(&watched.child);
    assert!(
        now < after_warm_up + 4_000_000,
        "from {after_warm_up} to {now} bytes"
    );
}

/// Returns the resident memory of a process in bytes, or 0 if the system does not report it.
fn resident_bytes(child: &Child) -> u64 {
    let pages = fs::read_to_string(format!("/proc/{}/statm", child.id())).unwrap_or_default();
    pages
        .split(' ')
        .nth(1)
        .and_then(|pages| pages.parse::<u64>().ok())
        .unwrap_or_default()
        * 4_096
}

#[test]
fn folders_come_and_go() {
    let watched = WatchProcess::start(create_temp_deck(), &[]);
    let (content, away) = (watched.content_path(""), watched.folder.path().join("away"));
    fs::rename(&content, &away).expect("it can be renamed");
    watched.wait_until("a message", |watched| {
        watched.count_output_lines("cannot find the folder") == 1
    });
    fs::rename(&away, &content).expect("it can be renamed");
    watched.save_file("slides.tsv", &slides_with_caption("It is back."));
    watched.wait_until("a build", |watched| {
        watched.fetch_page("/1.html").contains("It is back.")
    });
    // Replace the folder with another one, like a checkout may do.
    fs::rename(&content, &away).expect("it can be renamed");
    fs::create_dir(&content).expect("it is new");
    watched.save_file("deck.toml", "title = \"Another\"\n");
    watched.save_file("slides.tsv", &slides_with_caption("Another."));
    watched.wait_until("a build", |watched| {
        watched.fetch_page("/1.html").contains("Another.")
    });
    watched.save_file("slides.tsv", &slides_with_caption("Again."));
    watched.wait_until("a build", |watched| {
        watched.fetch_page("/1.html").contains("Again.")
    });
}

/// Makes a named pipe. Opening it could block forever.
#[cfg(unix)]
fn make_named_pipe(path: &Path) {
    let made = std::process::Command::new("mkfifo").arg(path).status();
    assert!(made.expect("mkfifo starts").success());
}

#[cfg(unix)]
#[test]
fn a_pipe_among_the_inputs_is_told_and_goes_away() {
    let folder = create_temp_deck();
    make_named_pipe(&folder.path().join("content/scenes.toml"));
    let watched = WatchProcess::start(folder, &[]);
    watched.wait_until("a message", |watched| {
        watched.count_output_lines("scenes.toml` is a pipe") == 1
    });
    fs::remove_file(watched.content_path("scenes.toml")).expect("it is there");
    watched.wait_until("a build", |watched| watched.count_builds() == 1);
    for name in ["deck.toml", "slides.tsv"] {
        fs::rename(watched.content_path(name), watched.content_path("away"))
            .expect("it can be renamed");
        make_named_pipe(&watched.content_path(name));
        let told = format!("{name}` is a pipe");
        watched.wait_until("a message", |watched| {
            watched.count_output_lines(&told) == 1
        });
        watched.wait_until("an event", |watched| {
            read_first_event(watched).contains("is a pipe")
        });
        fs::rename(watched.content_path("away"), watched.content_path(name))
            .expect("it can be renamed");
        watched.wait_until("what is open again", |watched| {
            read_first_event(watched).contains("\"errors\":\"\"")
        });
    }
}

#[cfg(unix)]
#[test]
fn a_pipe_in_the_output_folder_is_told_once_and_goes_away() {
    let watched = WatchProcess::start(create_temp_deck(), &[]);
    let page = watched.folder.path().join("dist/1.html");
    fs::remove_file(&page).expect("it is there");
    make_named_pipe(&page);
    watched.save_file("slides.tsv", &slides_with_caption("Saved."));
    watched.wait_until("a message", |watched| {
        watched.count_output_lines("dist/1.html` is a pipe") == 1
    });
    // Writing is retried, but the error is not repeated.
    std::thread::sleep(Duration::from_millis(4_500));
    assert_eq!(watched.count_output_lines("dist/1.html` is a pipe"), 1);
    assert!(read_first_event(&watched).contains("dist/1.html` is a pipe"));
    fs::remove_file(&page).expect("it is there");
    watched.wait_until("a build", |watched| {
        watched.fetch_page("/1.html").contains("Saved.")
    });
    assert!(fs::read_to_string(&page).is_ok_and(|page| page.contains("Saved.")));
}

#[test]
fn mistakes_leave_the_last_good_deck_and_go_away() {
    let watched = WatchProcess::start(create_temp_deck(), &[]);
    watched.save_file("slides.tsv", &slides_with_caption("A <b> bad one"));
    watched.wait_until("a mistake", |watched| {
        watched.count_output_lines("1 error") == 1
    });
    let event = read_first_event(&watched);
    assert!(event.contains("slides.tsv:3:"), "{event}");
    assert!(event.contains("^^"), "{event}");
    assert!(
        watched.fetch_page("/1.html").contains("<p>D</p>"),
        "the last good deck is served"
    );
    watched.save_file("slides.tsv", &slides_with_caption("A good one"));
    watched.wait_until("a build", |watched| {
        watched.fetch_page("/1.html").contains("A good one")
    });
    assert!(read_first_event(&watched).contains("\"errors\":\"\""));
}

#[cfg(unix)]
#[test]
fn an_open_slide_does_not_wait_for_the_whole_build() {
    let watched = WatchProcess::start(create_temp_deck(), &[]);
    assert!(watched.fetch_page("/1.html").contains("<p>D</p>"));

    // While this lock is held, no build can end.
    let dist = watched.folder.path().join("dist");
    let lock = fs::File::open(&dist).expect("it is there");
    lock.lock().expect("it is free");
    watched.save_file("slides.tsv", &slides_with_caption("Saved."));
    watched.wait_until("the slide", |it| {
        it.fetch_page("/1.html").contains("Saved.")
    });
    assert!(!watched.fetch_page("/overview.html").contains("Saved."));

    // The headers contain the time.
    let fetch_body = || {
        let response = watched.fetch_page("/1.html");
        let (_, body) = response.split_once("\r\n\r\n").expect("it has a body");
        body.to_string()
    };
    let early = fetch_body();
    drop(lock);
    watched.wait_until("the rest", |it| {
        it.fetch_page("/overview.html").contains("Saved.")
    });
    assert!(fetch_body() == early, "it would be loaded again");
    assert!(fs::read_to_string(dist.join("1.html")).is_ok_and(|it| it.contains("Saved.")));
}

#[test]
fn a_mistake_that_only_the_whole_build_finds_leaves_the_last_good_deck() {
    let watched = WatchProcess::start(create_temp_deck(), &[]);
    assert!(watched.fetch_page("/1.html").contains("<p>D</p>"));

    let dist = watched.folder.path().join("dist");
    fs::write(dist.join("2.html"), "Somebody else's").expect("it can be written");
    let more = slides_with_caption("Saved.") + "2\tE\tF\t1\t1\t1\t0\n";
    watched.save_file("slides.tsv", &more);
    watched.wait_until("a message", |it| {
        read_first_event(it).contains("was not written by Synod")
    });
    assert!(watched.fetch_page("/1.html").contains("<p>D</p>"));
}

#[test]
fn a_warning_is_shown_when_it_is_new_and_not_with_every_save() {
    let table = |caption: &str, on: u8| {
        format!("{HEADER}0\tA\t{caption}\t1\t0\t{on}\t0\n1\tC\tD\t1\t1\t1\t0\n")
    };
    let first = table("One", 0);
    let watched = WatchProcess::from_files(&[
        ("deck.toml", "title = \"A deck\"\n"),
        ("slides.tsv", &first),
    ]);
    for (builds, caption, on, warnings) in [(2, "Two", 0, 1), (3, "Two", 1, 1), (4, "Two", 0, 2)] {
        watched.save_file("slides.tsv", &table(caption, on));
        watched.wait_until("a build", |watched| watched.count_builds() == builds);
        assert_eq!(
            watched.count_output_lines("this slide has neither a Next nor a Back button"),
            warnings,
            "{builds}"
        );
    }
}

#[test]
fn an_error_at_the_start_is_waited_out() {
    let folder = create_temp_deck();
    fs::write(folder.path().join("content/slides.tsv"), "nothing\n").expect("it can be written");
    let watched = WatchProcess::start(folder, &[]);
    // Errors and the port arrive through two pipes, in any order.
    watched.wait_until("a mistake", |watched| {
        watched.count_output_lines("1 error") > 0
    });
    assert!(
        watched.fetch_page("/").contains("synod-live"),
        "a page waits for the first deck"
    );
    watched.save_file("slides.tsv", &slides_with_caption("Now."));
    watched.wait_until("a build", |watched| {
        watched.fetch_page("/1.html").contains("Now.")
    });
}

#[test]
fn verdicts_come_after_the_pages() {
    let folder = create_temp_deck();
    let content = folder.path().join("content");
    fs::create_dir(content.join("protocols")).expect("it is new");
    fs::write(
        content.join("protocols/paxos.protocol"),
        support::deck::paxos_without_searches() + SEARCH,
    )
    .expect("it can be written");
    let watched = WatchProcess::start(folder, &[]);
    watched.wait_until("a verdict", |watched| {
        watched.count_output_lines("no errors found") == 1
    });
    let output = watched.output();
    let (before_verdict, _) = output.split_once("no errors found").expect("it has come");
    assert!(before_verdict.contains(" written, "), "{output}");
    assert!(before_verdict.contains("1 search left to run"), "{output}");
    assert!(fs::read_to_string(watched.content_path(".checks")).is_ok_and(|kept| !kept.is_empty()));
    let broken = (support::deck::paxos_without_searches() + SEARCH)
        .replace("@obey", "")
        .replace("when serial >= promised ", "when serial >= voted_at ");
    watched.save_file("protocols/paxos.protocol", &broken);
    watched.wait_until("a verdict", |watched| {
        watched.count_output_lines("decreases") > 0
    });
    // The terminal shows it a moment before the pages do.
    watched.wait_until("the verdict on pages", |watched| {
        read_first_event(watched).contains("decreases")
    });
    // The verdict remains until the protocol or the scenes change.
    watched.save_file("slides.tsv", &slides_with_caption("Other words."));
    watched.wait_until("the verdict again", |watched| {
        watched.count_output_lines("decreases") > 1
    });
    let mended = support::deck::paxos_without_searches() + SEARCH;
    watched.save_file("protocols/paxos.protocol", &mended);
    watched.wait_until("a build", |watched| {
        watched.fetch_page("/1.html").contains("Other words.")
    });
    assert!(read_first_event(&watched).contains("\"errors\":\"\""));
}

/// A search that takes a moment.
const SEARCH: &str =
    "\nsearch every order of 2 clients, 2 proposers, 3 acceptors, 1 learner, tries 1\n";

/// Returns the status that open pages get.
pub fn read_status(watched: &WatchProcess) -> serde_json::Value {
    let event = read_first_event(watched);
    let json = event.split("data: ").nth(1);
    let json = json.and_then(|data| data.lines().next());
    serde_json::from_str(json.unwrap_or_default()).unwrap_or_default()
}

fn read_first_event(watched: &WatchProcess) -> String {
    let mut stream = open_event_stream(watched);
    stream
        .set_read_timeout(Some(TIMEOUT))
        .expect("a socket has a timeout");
    let mut text = String::new();
    let mut bytes = [0; 4_096];
    while !text.contains("data:") || !text.ends_with("\n\n") && !text.ends_with("\n\n\r\n") {
        let count = stream.read(&mut bytes).expect("it tells at once");
        text.push_str(&String::from_utf8_lossy(&bytes[..count]));
    }
    text
}

fn open_event_stream(watched: &WatchProcess) -> TcpStream {
    let mut stream = TcpStream::connect(("127.0.0.1", watched.port)).expect("it listens");
    let request = format!(
        "GET /.live HTTP/1.1\r\nHost: localhost:{}\r\n\r\n",
        watched.port
    );
    stream.write_all(request.as_bytes()).expect("it reads");
    stream
}

#[test]
fn the_server_answers_to_its_own_name_and_from_its_own_pages_only() {
    let watched = WatchProcess::start(create_temp_deck(), &[]);
    let port = watched.port;
    for (headers, is_answered) in [
        (format!("Host: 127.0.0.1:{port}\r\n"), true),
        (format!("Host: localhost:{port}\r\n"), true),
        (format!("Host: example.org:{port}\r\n"), false),
        ("Host: localhost:9000\r\n".to_string(), true),
        ("Host: localhost\r\n".to_string(), true),
        ("Host: localhost.example.org\r\n".to_string(), false),
        (String::new(), false),
    ] {
        let answer = watched.send_get_request("/1.html", &headers);
        assert_eq!(
            answer.contains("data-slide=\"1\""),
            is_answered,
            "{headers:?}: {answer}"
        );
        assert_eq!(
            answer.starts_with("HTTP/1.1 200"),
            is_answered,
            "{headers:?}: {answer}"
        );
    }
    for path in [
        "/../content/slides.tsv",
        "/..%2fcontent%2fslides.tsv",
        "//etc/passwd",
        "/.synod",
    ] {
        let answer = watched.fetch_page(path);
        assert!(answer.starts_with("HTTP/1.1 404"), "{path}: {answer}");
    }
}

#[test]
fn a_deleted_output_folder_is_written_again() {
    let watched = WatchProcess::start(create_temp_deck(), &[]);
    let dist = watched.folder.path().join("dist");
    fs::rename(&dist, dist.with_extension("old")).expect("it is there");
    watched.wait_until("the pages", |_| dist.join("1.html").is_file());
}

#[test]
fn the_thumbnail_of_a_removed_slide_is_empty() {
    let watched = WatchProcess::start(create_temp_deck(), &[]);
    let answer = watched.fetch_page("/.preview/removed.html?thumbnail");
    assert!(answer.starts_with("HTTP/1.1 204"), "{answer}");
}

#[test]
fn two_hundred_open_tabs_stall_nothing() {
    let watched = WatchProcess::start(create_temp_deck(), &[]);
    let tabs: Vec<TcpStream> = (0..200).map(|_| open_event_stream(&watched)).collect();
    watched.save_file("slides.tsv", &slides_with_caption("For all."));
    watched.wait_until("a build", |watched| {
        watched.fetch_page("/1.html").contains("For all.")
    });
    let hash = watched.fetch_page("/1.html");
    let hash = hash
        .split("data-build=\"")
        .nth(1)
        .and_then(|rest| rest.split('"').next());
    let hash = hash.expect("a page knows its bytes").to_string();
    for mut tab in tabs {
        tab.set_read_timeout(Some(TIMEOUT))
            .expect("a socket has a timeout");
        let mut heard = String::new();
        let mut bytes = [0; 4_096];
        while !heard.contains(&hash) {
            let count = tab.read(&mut bytes).expect("every tab hears of it");
            heard.push_str(&String::from_utf8_lossy(&bytes[..count]));
        }
    }
}

#[cfg(unix)]
#[test]
fn an_interrupt_ends_it_cleanly() {
    let mut watched = WatchProcess::start(create_temp_deck(), &[]);
    // `kill` is built into every shell, but may be missing as a separate program.
    let interrupt = format!("kill -INT {}", watched.child.id());
    let killed = std::process::Command::new("sh")
        .args(["-c", &interrupt])
        .status();
    assert!(killed.is_ok_and(|status| status.success()));
    let began = Instant::now();
    let status = loop {
        if let Some(status) = watched.child.try_wait().expect("it is our child") {
            break status;
        }
        assert!(began.elapsed() < TIMEOUT, "it goes on");
        std::thread::sleep(Duration::from_millis(5));
    };
    assert_eq!(status.code(), Some(0));
    let mut left: Vec<_> = fs::read_dir(watched.folder.path())
        .expect("it is there")
        .flatten()
        .map(|entry| entry.file_name())
        .collect();
    left.sort();
    assert_eq!(left, ["content", "dist"]);
}

/// Whatever was edited before, pages and messages are those of a fresh build.
#[test]
fn a_watch_says_what_a_fresh_build_says() {
    const LOCK: &str = include_str!("../../crates/edit/editor/src/starter/lock.protocol");
    const FOUND: &str = "[scene.one]\nslides = [1]\nprotocol = \"lock\"\n\
        cast = { client = 2, server = 1 }\nwithout = [\"free\"]\nfind = \"one_at_a_time\"\n\
        guess = [{ say = \"One\", when = \"one_at_a_time\" }, \
        { say = \"Both\", when = \"WHEN\" }]\n";
    let both = "some a, b in clients: a != b and a.state = working and b.state = working";
    let wrong = "one_at_a_time or 1 = 1";
    let lock = |old: &str, new: &str| LOCK.replace(old, new);
    let versions: [(&str, Vec<String>); 4] = [
        (
            "slides.tsv",
            vec![
                slides_with_caption("One."),
                slides_with_caption("A <b> bad one."),
                slides_with_caption("Another."),
            ],
        ),
        (
            "scenes.toml",
            vec![
                FOUND.replace("WHEN", both),
                FOUND.replace("WHEN", wrong),
                String::new(),
            ],
        ),
        (
            "protocols/lock.protocol",
            vec![
                lock("", ""),
                lock("when holder = none ", "when 1 = 1 "),
                lock("3 clients, 1", "2 clients, 1"),
                lock("role client", "rule client"),
            ],
        ),
        // This table is not read.
        (
            "slides (1).csv",
            vec![String::new(), "title\nA\n".to_string()],
        ),
    ];

    let mut now: Inputs = make_inputs(b"", "");
    now.extras = BuildOptions {
        advice: true,
        ..BuildOptions::default()
    };
    for (name, texts) in &versions {
        now.content
            .files
            .insert(name.to_string(), texts[0].clone().into_bytes());
    }
    let files = now.content.files.iter();
    let texts: Vec<_> = files
        .map(|(name, text)| {
            (
                name.as_str(),
                std::str::from_utf8(text).expect("it is text"),
            )
        })
        .collect();
    let watched = WatchProcess::from_files(&texts);

    let mut chance = 7_u64;
    let mut choose = |count: usize| {
        chance = chance
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        (chance >> 33) as usize % count
    };
    for _ in 0..quick_or_full(20, 300) {
        let (name, texts) = &versions[choose(versions.len())];
        let text = &texts[choose(texts.len())];
        now.content
            .files
            .insert(name.to_string(), text.clone().into_bytes());
        watched.save_file(name, text);

        let (site, messages) = try_build(&now);
        let expected = match site {
            Some(_) => [String::new(), messages],
            None => [without_warnings(&messages), String::new()],
        };
        let what = format!("{name}: {expected:?}");
        watched.wait_until(&what, |it| {
            matches_fresh_build(it, site.as_ref(), &expected)
        });
    }
}

/// Returns whether the output equals `site`, if there is one, and open pages show these errors and
/// warnings.
fn matches_fresh_build(
    watched: &WatchProcess,
    site: Option<&Site>,
    [mistakes, warnings]: &[String; 2],
) -> bool {
    let said = read_status(watched);
    let is_written = |(name, page): (String, Cow<'_, [u8]>)| {
        let path = watched.folder.path().join("dist").join(name);
        fs::read(path).is_ok_and(|written| written == *page)
    };
    said["errors"] == *mistakes
        && said["warnings"] == *warnings
        && site.is_none_or(|site| site.all_bytes().all(is_written))
}

/// Returns the messages of a failed build as a page shows them: only the errors, and their number.
fn without_warnings(messages: &str) -> String {
    let (all, counts) = messages.rsplit_once("\n\n").expect("the counts are last");
    let errors = all.split("\n\n").filter(|it| !it.starts_with("warning"));
    let count = counts.trim_end().split(',').next().unwrap_or_default();
    format!("{}\n\n{count}\n", errors.collect::<Vec<_>>().join("\n\n"))
}
