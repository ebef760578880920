//! Tests every deck in `lessons/`.

use crate::checker::paxos::parse_protocol;
use crate::pages::markup::{bank_deck, read_deck};
use diagnostic::{Diagnostics, report};
use generator::page::course::series::Series;
use generator::page::slide::fit::text_height;
use generator::site::content::Content;
use protocol::ablation::without_labelled_lines;
use protocol::claim::ClaimKind;
use scene::play::Play;
use scene::run::Run;
use simulation::claims;
use std::collections::BTreeMap;
use std::fs;
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};
use std::sync::{Arc, LazyLock, OnceLock};
use story::Until;
use support::command::{create_temp_deck, run_synod, stdout_and_stderr};
use support::files::{list_folder, read_files_recursively};
use support::suite::sample;
use synod::site::{self, BuildOptions, Inputs};
use tempfile::TempDir;
use verify::authoring::accept::find_outdated_sentences;
use verify::cache::ResultCache;
use verify::{SearchMode, verify};

/// The minimum number of slides in a lesson.
const SLIDES_MIN: usize = 8;
/// The maximum number of words in a caption below a picture.
const CAPTION_WORDS_MAX: usize = 60;
/// The maximum number of words on a slide that has only text, such as a table of rules.
const TEXT_WORDS_MAX: usize = 90;

/// Returns the folder of each lesson, by name.
pub fn lesson_folders() -> BTreeMap<String, PathBuf> {
    let folder = Path::new(env!("SYNOD_ROOT")).join("lessons");
    let lessons = list_folder(&folder);
    assert!(!lessons.is_empty());
    lessons
}

/// Returns the folders of the lessons and of the Paxos deck, by name.
pub fn deck_folders() -> BTreeMap<String, PathBuf> {
    let mut folders = lesson_folders();
    let paxos = Path::new(env!("SYNOD_ROOT")).join("content");
    folders.insert("paxos".to_string(), paxos);
    folders
}

/// Reads a deck, which must not cause any diagnostics.
pub fn read_clean_content(name: &str, inputs: &Inputs) -> Content {
    let mut diagnostics = Diagnostics::new();
    let content =
        generator::site::load_content(inputs, &mut |_| ControlFlow::Continue(()), &mut diagnostics);
    assert!(
        diagnostics.is_empty(),
        "{name}: {}",
        report::render(&diagnostics)
    );
    content
}

/// Returns the frozen deck that is for tests that need any deck. It is read once for all of them.
pub fn shared_bank_content() -> &'static Content {
    static BANK: LazyLock<Content> = LazyLock::new(|| read_clean_content("bank", &bank_deck()));
    &BANK
}

/// Returns a lesson, or the Paxos deck. Each is read once for all tests.
pub fn shared_content(name: &str) -> &'static Content {
    static DECKS: LazyLock<BTreeMap<String, OnceLock<Content>>> = LazyLock::new(|| {
        let names = deck_folders().into_keys();
        names.map(|name| (name, OnceLock::new())).collect()
    });
    DECKS[name].get_or_init(|| read_clean_content(name, &read_deck(&deck_folders()[name])))
}

#[test]
fn every_deck_has_exactly_the_search_results_that_it_needs() {
    for (name, folder) in deck_folders() {
        let needed = shared_content(&name).search_cache.write();
        assert!(
            needed == read_deck(&folder).checks,
            "{name}: build it, and commit `.checks`"
        );
    }
}

#[test]
fn lessons_build_from_their_cache_without_warnings() {
    for (name, folder) in sample(11, lesson_folders()) {
        let mut inputs = read_deck(&folder);
        inputs.content.name = format!("lessons/{name}");
        inputs.extras = BuildOptions {
            single: true,
            notes: true,
            advice: true,
        };
        inputs.series = Some(Series::default());
        inputs.searches = SearchMode::CachedOnly;
        let mut found = Diagnostics::new();
        let site = site::build(&inputs, &mut |_| ControlFlow::Continue(()), &mut found);
        assert!(found.is_empty(), "{name}: {}", report::render(&found));
        let site = site.expect("nothing is wrong");
        assert_eq!(
            site.unsearched, 0,
            "{name}: `synod verify` has not been kept"
        );
        assert!(
            site.checks == inputs.checks,
            "{name}: `.checks` keeps what nobody asks for"
        );
        assert!(
            site.card.picture.is_some() && !site.card.description.is_empty(),
            "{name}"
        );
    }
}

#[test]
#[ignore = "slow: tests/run full"]
fn the_cached_results_of_every_lesson_match_a_fresh_search() {
    for (name, folder) in lesson_folders() {
        let mut inputs = read_deck(&folder);
        let kept = std::mem::take(&mut inputs.checks);
        assert!(
            read_clean_content(&name, &inputs).search_cache.write() == kept,
            "{name}: search it again"
        );
    }
}

#[test]
fn lessons_and_captions_stay_within_their_length_limits() {
    for name in lesson_folders().into_keys() {
        let deck = shared_content(&name).deck.as_ref().expect("it is a deck");
        assert!(
            deck.slides.len() >= SLIDES_MIN,
            "{name} has {} slides",
            deck.slides.len()
        );
        for slide in &deck.slides {
            let words = slide.caption.text.split_whitespace().count();
            let words_max = match slide.scene {
                Some(_) => CAPTION_WORDS_MAX,
                None => TEXT_WORDS_MAX,
            };
            assert!(
                words <= words_max,
                "{name}: slide {} has {words} words",
                slide.state
            );
        }
    }
}

#[test]
fn every_story_lists_its_changes() {
    let lessons = deck_folders();
    for name in lessons.into_keys() {
        for scene in &shared_content(&name).scenes {
            assert!(
                find_outdated_sentences(scene).is_empty(),
                "{name}: run `synod tell --accept {}`",
                scene.parsed.name
            );
        }
    }
}

/// Returns for each sentence of a story whether it leaves values, messages and faults unchanged.
fn find_still_sentences(play: &Play) -> Vec<bool> {
    let states = play.story_states();
    let mut before = play.opening().world();
    let is_still = |index| {
        let after = states.world_after(index);
        std::mem::replace(&mut before, after) == after
    };
    (0..play.story().beats.len()).map(is_still).collect()
}

/// The first sentence may set the scene, and the last may draw the conclusion. In between, a reason
/// or a definition may have a step of its own.
#[test]
fn most_sentences_show_something() {
    for name in lesson_folders().into_keys() {
        let (mut n_still, mut n_sentences) = (0, 0);
        for scene in &shared_content(&name).scenes {
            let still = scene.play().map(find_still_sentences);
            let still = still.unwrap_or_default();
            assert!(
                !still.windows(3).any(|it| it == [true; 3]),
                "{name}: nothing happens during three sentences in a row of {}",
                scene.parsed.name
            );
            if let [_, middle @ .., _] = &still[..] {
                n_still += middle.iter().filter(|it| **it).count();
                n_sentences += middle.len();
            }
        }
        assert!(
            n_still * 3 <= n_sentences,
            "{name}: nothing happens during {n_still} of {n_sentences} sentences"
        );
    }
}

/// Time runs forwards, and a step needs no third line.
#[test]
fn stories_open_at_their_beginning_and_fit_two_lines() {
    let lessons = deck_folders();
    for name in lessons.into_keys() {
        for scene in &shared_content(&name).scenes {
            assert_eq!(
                scene.picture.options().preview,
                None,
                "{name}: {}",
                scene.parsed.name
            );
            for sentence in scene.run.iter().flat_map(|it| it.texts.sentences.values()) {
                // Two lines on a slide of 1280 by 720, with room for a theme's larger text.
                let height = text_height(&sentence.tree.0, 1152, 28);
                assert!(height < 3 * 28, "{name}: {}", sentence.text);
            }
        }
    }
}

/// By how many percentage points always picking the last answer may beat picking at random.
const ADVANTAGE_PERCENT_MAX: usize = 2;

#[test]
fn to_pick_the_last_answer_does_not_help() {
    let lessons = deck_folders();
    let (mut n_last, mut n_guesses, mut chances) = (0, 0, 0);
    for name in lessons.into_keys() {
        let scenes = &shared_content(&name).scenes;
        let runs = scenes.iter().flat_map(|scene| &scene.run);
        for (last, others) in runs.filter_map(|run| run.answers.split_last()) {
            chances += 100 / (others.len() + 1);
            n_guesses += 1;
            n_last += usize::from(last.is_right == Some(true));
        }
    }
    assert!(
        n_last * 100 <= chances + n_guesses * ADVANTAGE_PERCENT_MAX,
        "{n_last} of {n_guesses} last answers are right"
    );
}

/// The first lesson summarises the rules of Paxos. With all of them the seat must never be sold
/// twice, and without any one of them it must be possible.
#[test]
fn the_rules_in_one_seat_are_sufficient_and_necessary() {
    let content = shared_content("one-seat");
    let scene = content
        .scenes
        .iter()
        .find(|scene| scene.parsed.name == "promise");
    let run = scene.and_then(|it| it.run.as_ref()).expect("it plays");
    let dare = run.findings.dare.as_ref().expect("readers are dared");
    assert!(dare.complete && dare.run.is_none(), "{dare:?}");
    for part in ["promise", "help", "highest"] {
        let is_it = |variant: &&Run| variant.play.variant_label() == Some(part);
        let variant = run
            .switch_variants
            .iter()
            .find(is_it)
            .expect("it can be struck out");
        let dare = variant.findings.dare.as_ref().expect("a search has run");
        assert!(dare.run.is_some(), "without `{part}`, nothing goes wrong");
    }
}

/// Each scene that searches for a violation or a goal ends at the event that reaches it.
#[test]
fn every_story_found_by_a_search_ends_at_its_verdict() {
    for name in lesson_folders().into_keys() {
        let content = shared_content(&name);
        let plays = content.scenes.iter().filter_map(|scene| scene.play());
        let mut n_plays = 0;
        for play in plays {
            n_plays += 1;
            let end = play.story().verdict.as_ref();
            // Without a `find`, or with a dare, a story may have a verdict only on purpose: because
            // the scene omits lines or turns on faulty ones, or a beat waits for a claim to fail.
            let Some(find) = play.search().query().filter(|find| !find.is_dare) else {
                let words = end.map(|end| &end.text);
                let mut until = play.story().beats.iter().flat_map(|beat| &beat.until);
                let is_told = until.any(|until| matches!(until, Until::Holds(_, false)));
                let is_changed =
                    !play.switches().removed().is_empty() || !play.switches().added().is_empty();
                assert!(is_changed || is_told || end.is_none(), "{name}: {words:?}");
                continue;
            };
            let end = end.unwrap_or_else(|| panic!("{name}: {:?} ends nowhere", find.span));
            assert_eq!(
                end.event_index + 1,
                play.story().events().len(),
                "{name}: {}",
                end.text
            );
            // If the run continues after its verdict, the claim may have changed again by the end.
            let claim = &play.program().claims[find.claim];
            if matches!(claim.kind, ClaimKind::Invariant | ClaimKind::Goal)
                && end.event_index + 1 == play.story().run.events.len()
            {
                let holds = claims::condition_holds_in_world(
                    play.rules(),
                    &claim.condition,
                    &play.story().run.world,
                );
                assert_eq!(holds, Ok(end.is_goal), "{name}: {}", end.text);
            }
        }
        assert!(n_plays >= 4, "{name}: a lesson is played");
    }
}

/// Every labelled line is needed: without it, the protocol's own searches find a violation.
#[test]
#[ignore = "slow: tests/run full"]
fn every_labelled_line_of_a_lesson_is_needed() {
    for (lesson, folder) in lesson_folders() {
        let inputs = read_deck(&folder);
        let scenes = String::from_utf8_lossy(&inputs.content.files["scenes.toml"]);
        let protocols = inputs
            .content
            .files
            .iter()
            .filter(|(file, _)| file.ends_with(".protocol"));
        for (file, bytes) in protocols {
            let program = parse_protocol(std::str::from_utf8(bytes).expect("it is text"));
            for (nth, label) in (0..).zip(&program.labels) {
                // Lines marked `off` are deliberate bugs that only some scenes enable.
                if program.off_labels.contains(&nth) {
                    continue;
                }
                let broken = without_labelled_lines(&program, &[nth]);
                let protocols = BTreeMap::from([("it".to_string(), Some(Arc::new(broken)))]);
                let mut found = Diagnostics::new();
                verify(
                    &protocols,
                    &[],
                    &mut ResultCache::default(),
                    SearchMode::Run.into(),
                    &mut |_| ControlFlow::Continue(()),
                    &mut found,
                );
                // Some violations are too deep for a search from the start, so a scene starts
                // closer to them. If that scene found nothing, the lesson would not build. Nor
                // would an exercise whose faulty protocol reaches only the same states.
                let is_found = scenes.lines().any(|line| {
                    (line.starts_with("without") || line.starts_with("change"))
                        && line.contains(&format!("\"{label}\""))
                });
                let is_needed = !found.is_empty() || is_found;
                assert!(is_needed, "{lesson}: {file} does not need @{label}");
            }
        }
    }
}

#[test]
fn a_lesson_is_copied_and_a_misspelt_one_suggested() {
    let folder = TempDir::new().expect("a folder for a test can be made");
    let (list, _) = stdout_and_stderr(&run_synod(folder.path(), &["new", "--list"]));
    for (name, source) in lesson_folders() {
        let output = run_synod(folder.path(), &["new", &name, "--lesson", &name]);
        assert_eq!(
            output.status.code(),
            Some(0),
            "{}",
            stdout_and_stderr(&output).1
        );
        let (mut here, mut there) = (BTreeMap::new(), BTreeMap::new());
        read_files_recursively(&source, "", &mut here);
        read_files_recursively(&folder.path().join(&name).join("content"), "", &mut there);
        let names = |files: &BTreeMap<String, Vec<u8>>| files.keys().cloned().collect::<Vec<_>>();
        assert_eq!(
            names(&here),
            names(&there),
            "{name}: `touch src/main.rs` embeds new files"
        );
        // The copy may start with a byte order mark, which spreadsheets need to recognise UTF-8.
        let table = there.get_mut("slides.tsv").expect("a lesson has slides");
        *table = table
            .strip_prefix("\u{feff}".as_bytes())
            .unwrap_or(table)
            .to_vec();
        assert!(here == there, "{name}");
        let deck = shared_content(&name).deck.as_ref().expect("it is a deck");
        let line = list
            .lines()
            .find(|line| line.split(' ').next() == Some(&name));
        assert!(
            line.is_some_and(|line| line.ends_with(&deck.settings.title)),
            "{name}: {list}"
        );
    }
    assert!(list.contains("Paxos, one step at a time"), "{list}");
    let output = run_synod(folder.path(), &["new", "x", "--lesson", "clock"]);
    assert_eq!(output.status.code(), Some(2));
    assert!(
        stdout_and_stderr(&output)
            .1
            .contains("a similar value exists: 'clocks'"),
        "{}",
        stdout_and_stderr(&output).1
    );
    assert_eq!(run_synod(folder.path(), &["new"]).status.code(), Some(2));
}

/// Builds a site of two decks, with these lines appended to the `deck.toml` of the second. Returns
/// the front page and the diagnostics.
fn build_front_page(extra_settings: &str) -> (String, String) {
    let folder = create_temp_deck();
    assert!(run_synod(folder.path(), &["new", "lock"]).status.success());
    let settings = folder.path().join("lock/content/deck.toml");
    let text = fs::read_to_string(&settings).expect("it is there");
    fs::write(&settings, text + extra_settings).expect("it can be written");
    let output = run_synod(folder.path(), &["site", "a=content", "lock/content"]);
    assert!(output.status.success(), "{}", stdout_and_stderr(&output).1);
    let page = fs::read_to_string(folder.path().join("dist/index.html")).expect("it was built");
    (page, stdout_and_stderr(&output).1)
}

#[test]
fn the_front_page_has_the_links_from_the_command_line() {
    let folder = create_temp_deck();
    let arguments = ["site", "a=content", "--link", "Q&A=help.html?a=1"];
    assert!(run_synod(folder.path(), &arguments).status.success());
    let page = fs::read_to_string(folder.path().join("dist/index.html")).expect("it is there");
    assert!(
        page.contains("<a href=\"help.html?a=1\">Q&amp;A</a>"),
        "{page}"
    );
}

#[test]
fn a_link_to_another_deck_only_works_in_a_site() {
    let slides = "title\tsubtitle\nOne\tSee [Raft](../raft/3.html#variant=2).\n";
    let mut inputs = support::deck::make_inputs(slides.as_bytes(), "");
    let has_link = |inputs: &Inputs| {
        let page = support::deck::build_or_panic(inputs).files["index.html"].text();
        page.contains("<a href=\"../raft/3.html#variant=2\"")
    };
    assert!(!has_link(&inputs));
    inputs.series = Some(Series::default());
    assert!(has_link(&inputs));
}

#[test]
fn the_front_page_says_what_readers_will_understand() {
    let (page, _) = build_front_page("learn = \"why a lock <has> one holder\"\n");
    for part in [
        "You will understand",
        "<li>why a lock &lt;has&gt; one holder",
        "1 minute <",
    ] {
        assert!(page.contains(part), "{part}: {page}");
    }
    let (page, _) = build_front_page("learn = [\"a\", \"b\"]\n");
    assert!(page.contains("<ul><li>a<li>b</ul>"), "{page}");
    let (page, _) = build_front_page("");
    assert!(
        page.contains("<p>Why people who share something need a lock.</p>"),
        "{page}"
    );
}

#[test]
fn the_front_page_says_which_decks_to_read_first() {
    let (page, warnings) = build_front_page("needs = \"a\"\n");
    let link = "Read first: <a href=\"a/index.html\" lang=\"en\">";
    assert!(page.contains(link), "{page}");
    assert!(!warnings.contains("warning"), "{warnings}");

    let (page, warnings) = build_front_page("needs = [\"lock\"]\n");
    assert!(!page.contains("Read first"), "{page}");
    assert!(
        warnings.contains("`lock` does not come before this deck"),
        "{warnings}"
    );
    assert!(warnings.contains("deck.toml:6:10"), "{warnings}");
}

#[test]
fn the_front_page_tells_the_story_that_its_author_has_chosen() {
    let (page, _) = build_front_page("");
    assert!(page.contains("class=\"moving\""), "{page}");
    let (page, warnings) = build_front_page("picture = \"nowhere\"\n");
    assert!(
        warnings.contains("no scene `nowhere` with a story"),
        "{warnings}"
    );
    assert!(warnings.contains("deck.toml:6:"), "{warnings}");
    assert!(
        page.contains("class=\"moving\""),
        "another one is shown: {page}"
    );
}

#[test]
fn several_decks_become_a_folder_each_and_a_page_that_leads_to_them() {
    let folder = create_temp_deck();
    assert!(
        run_synod(folder.path(), &[]).status.success(),
        "the first deck was there alone"
    );
    run_synod(folder.path(), &["new", "lock"]);
    let arguments = [
        "site",
        "one=content",
        "lock/content",
        "--title",
        "Two <decks>",
    ];
    let output = run_synod(folder.path(), &arguments);
    let (out, err) = stdout_and_stderr(&output);
    assert_eq!((output.status.code(), err.as_str()), (Some(0), ""));
    let files = fs::read_dir(folder.path().join("dist/one")).expect("it was built");
    let is_visible = |file: &fs::DirEntry| !file.file_name().to_string_lossy().starts_with('.');
    let n_files = files.flatten().filter(is_visible).count();
    assert!(
        out.contains(&format!("one: 2 slides, {n_files} files written")),
        "{out}"
    );
    assert!(
        out.contains("2 decks in dist, ") && !out.contains("stays"),
        "{out}"
    );
    let page = |path: &str| fs::read_to_string(folder.path().join("dist").join(path));
    let front = page("index.html").expect("it was built");
    assert!(front.contains("<h1>Two &lt;decks&gt;</h1>"), "{front}");
    for leads in ["href=\"one/index.html\"", "href=\"lock/index.html\""] {
        assert!(front.contains(leads), "{leads}: {front}");
    }
    assert!(
        page("1.html").is_err(),
        "the page of the deck that was there alone"
    );
    let last = page("one/1.html").expect("it was built");
    for leads in [
        "Next lesson: One at a time",
        "rel=\"next\" href=\"../lock/index.html\"",
    ] {
        assert!(last.contains(leads), "{leads}: {last}");
    }
    assert!(
        !page("one/index.html")
            .expect("it was built")
            .contains("Next lesson")
    );
    let overview = page("lock/overview.html").expect("it was built");
    assert!(overview.contains("href=\"../index.html\""), "{overview}");
    let (out, _) = stdout_and_stderr(&run_synod(folder.path(), &arguments));
    assert!(
        out.contains("one: 2 slides, 0 files written, 0 removed"),
        "{out}"
    );

    fs::write(folder.path().join("lock/content/slides.tsv"), "").expect("it can be written");
    fs::write(folder.path().join("content/deck.toml"), "title = \"B\"\n").expect("written");
    let output = run_synod(folder.path(), &arguments);
    assert_eq!(output.status.code(), Some(1));
    assert!(
        stdout_and_stderr(&output)
            .1
            .ends_with("build failed; no files were written\n"),
        "{}",
        stdout_and_stderr(&output).1
    );
    assert_eq!(page("index.html").expect("it is still there"), front);

    for (arguments, expected) in [
        (&["site"][..], "list them in `course.toml`"),
        (&["site", "content"], "name its output folder"),
        (
            &["site", "a=content", "a=lock/content"],
            "two decks are named `a`",
        ),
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

/// A deck may be built alone, so it calls other lessons by their names.
#[test]
fn no_deck_mentions_a_next_or_previous_lesson() {
    for (name, folder) in deck_folders() {
        for file in ["slides.tsv", "scenes.toml"] {
            let text = fs::read_to_string(folder.join(file)).expect("every deck has it");
            for words in ["next lesson", "previous lesson", "later lesson"] {
                assert!(!text.contains(words), "{name}/{file}: {words}");
            }
        }
    }
}
