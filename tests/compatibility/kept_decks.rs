//! Tests backward compatibility. Each folder in `tests/kept/` is a frozen deck that every later
//! version must build, with the same text and the same runs. `tests/kept/README.md` has the rules.

use diagnostic::{Diagnostic, Diagnostics, report};
use expect_test::expect_file;
use generator::page::templates::built_in;
use generator::site::read::templates::merge_with_built_in_templates;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs;
use std::io::Write;
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use support::command::{stdout_and_stderr, synod_command};
use support::deck::{build_or_panic, make_inputs};
use support::files::read_files_recursively;
use synod::site::{self, BuildOptions, Inputs, Site};
use tempfile::TempDir;
use verify::SearchMode;

/// Returns the name and the folder of each frozen deck.
fn list_frozen_decks() -> Vec<(String, PathBuf)> {
    let folder = Path::new(env!("SYNOD_ROOT")).join("tests/kept");
    let entries = fs::read_dir(folder)
        .expect("it is there")
        .flatten()
        .map(|entry| entry.path());
    let name = |path: &PathBuf| {
        path.file_name()
            .expect("it has one")
            .to_string_lossy()
            .into()
    };
    let mut decks: Vec<(String, PathBuf)> = entries
        .filter(|path| path.is_dir())
        .map(|path| (name(&path), path))
        .collect();
    decks.sort();
    assert!(!decks.is_empty());
    decks
}

/// Loads the inputs of a frozen deck. Building it runs no searches and uses only cached results.
fn load_frozen_deck(folder: &Path) -> Inputs {
    let mut deck = make_inputs(b"", "");
    deck.content.files.clear();
    read_files_recursively(&folder.join("content"), "", &mut deck.content.files);
    let checks = deck.content.files.remove(".checks").unwrap_or_default();
    deck.checks = String::from_utf8(checks).expect("it is text");
    let templates = folder.join("templates");
    if templates.exists() {
        read_files_recursively(&templates, "", &mut deck.templates.files);
    }
    deck.extras = BuildOptions {
        single: true,
        notes: true,
        advice: false,
    };
    deck.searches = SearchMode::CachedOnly;
    deck
}

/// Returns the deck with a page template that prints the texts and the scene of each slide.
fn with_probe_template(mut deck: Inputs) -> Inputs {
    let probe = include_bytes!("probe.html").to_vec();
    deck.templates.files.insert("page.html".into(), probe);
    // With its own player, a deck is not baked, so each page has the scene that links replay.
    let player = b"// Not used.".to_vec();
    deck.templates
        .files
        .insert("bundles/player.js".into(), player);
    deck
}

/// A step of a rule without `say` is told in Synod's own words, so only its actor has to stay.
fn says_the_same(then: &str, now: &str) -> bool {
    let mut generated = [" runs “", " gets “"]
        .into_iter()
        .filter_map(|it| now.split_once(it));
    then == now || now.starts_with("step = ") && generated.any(|(actor, _)| then.starts_with(actor))
}

/// Compares `actual` with a file that was recorded when the deck was added. A missing file is
/// created, but an existing one is never updated.
fn assert_matches_frozen_file(file: &Path, actual: &str) {
    if !file.exists() && actual.is_empty() {
        return;
    }
    if !file.exists() {
        fs::write(file, actual).expect("it can be written");
        panic!("{} is new; read it, and commit it", file.display());
    }
    let then = fs::read_to_string(file).expect("it is text");
    let differs = then
        .lines()
        .zip(actual.lines())
        .position(|(then, actual)| !says_the_same(then, actual));
    let [n_then, n_actual] = [&*then, actual].map(|it| it.lines().count());
    // If all common lines match, the first difference is where the shorter text ends.
    if let Some(line_index) = differs.or((n_then != n_actual).then(|| n_then.min(n_actual))) {
        let excerpt = |text: &str| {
            text.lines()
                .skip(line_index.saturating_sub(3))
                .take(8)
                .collect::<Vec<_>>()
                .join("\n")
        };
        let (file, line) = (file.display(), line_index + 1);
        panic!(
            "{file}:{line}\n\nthis was so:\n{}\n\nand now it is:\n{}",
            excerpt(&then),
            excerpt(actual)
        );
    }
}

/// Strips tags, decodes entities and normalises whitespace.
fn extract_plain_text(text: &str) -> String {
    let mut plain = String::new();
    for (index, part) in text.split('<').enumerate() {
        let part = if index == 0 {
            part
        } else {
            part.split_once('>').map_or("", |(_, rest)| rest)
        };
        plain += &format!("{} {part}", if index == 0 { "" } else { " " });
    }
    for (character, entity) in [
        ("<", "&lt;"),
        (">", "&gt;"),
        ("\"", "&quot;"),
        ("'", "&#39;"),
        ("'", "&#x27;"),
        ("&", "&amp;"),
    ] {
        plain = plain.replace(entity, character);
    }
    let lines = plain
        .lines()
        .map(|line| line.split_whitespace().collect::<Vec<_>>().join(" "));
    lines
        .filter(|line| !line.is_empty())
        .map(|line| line + "\n")
        .collect()
}

fn named_page_texts(site: &Site) -> impl Iterator<Item = (&String, String)> {
    site.files.iter().map(|(name, page)| (name, page.text()))
}

/// Returns every substring that lies between `start` and the next `end`.
fn substrings_between<'t>(text: &'t str, start: &str, end: &str) -> Vec<&'t str> {
    text.split(start)
        .skip(1)
        .filter_map(|rest| Some(rest.split_once(end)?.0))
        .collect()
}

/// Keeps only the lines that later versions must not change. They may reword narration that the
/// author did not write.
fn filter_stable_lines(text: &str, scenes_toml: &str) -> String {
    let plain = |text: &str| {
        text.chars()
            .filter(|c| c.is_alphanumeric())
            .collect::<String>()
    };
    let authored: Vec<String> = substrings_between(scenes_toml, "say = \"", "\"")
        .into_iter()
        .map(plain)
        .collect();
    let is_stable = |line: &&str| match line.split_once(" = ") {
        Some(("told", narration)) => authored
            .iter()
            .any(|authored| plain(narration).contains(authored)),
        _ => true,
    };
    text.lines()
        .filter(is_stable)
        .map(|line| format!("{line}\n"))
        .collect()
}

/// Returns the stable text of a deck that was built with the probe template: what it says about
/// itself, its slides in order, and the speaker's notes.
fn collect_page_text(deck: &Inputs, site: &Site) -> String {
    let card = &site.card;
    let (title, description, language) = (&card.title, &card.description, &card.language);
    let mut all = format!("deck = {title}; {description}; {language}\n");
    let talk = site.files["present.html"].text();
    for author in substrings_between(&talk, "<meta name=\"author\" content=\"", "\"") {
        all += &extract_plain_text(&format!("author = {author}"));
    }
    all.extend(card.learn.iter().map(|point| format!("learn = {point}\n")));

    let slides = named_page_texts(site).filter_map(|(_, page)| {
        let (_, rest) = page.split_once("<pre data-slide=\"")?;
        let (number, text) = rest.rsplit_once("</pre>")?.0.split_once("\">")?;
        Some((number.parse().ok()?, extract_plain_text(text)))
    });
    all.extend(slides.collect::<BTreeMap<u32, String>>().into_values());

    let notes = substrings_between(&talk, "<template class=\"note\">", "</template>");
    for note in notes.into_iter().filter(|note| !note.is_empty()) {
        all += &extract_plain_text(&format!("notes = {note}"));
    }
    filter_stable_lines(
        &all,
        &String::from_utf8_lossy(&deck.content.files["scenes.toml"]),
    )
}

/// Runs the player in Node, and returns the events of the runs in `links.tsv` and the effects of
/// the keys in `keys.tsv`.
fn replay_links_and_keys(folder: &Path, deck: &Inputs, site: &Site) -> String {
    let files = merge_with_built_in_templates(&deck.templates, &mut Diagnostics::new());
    let words = built_in::load_words_for_language("en", &files, &mut Diagnostics::new()).to_json();
    let scene = |page: &str| {
        let (_, scene) = page.split_once("<script type=\"application/json\" id=\"scene\">")?;
        serde_json::from_str::<Value>(scene.split_once("</script>")?.0).ok()
    };
    // A link may name a page that redirects to its slide.
    let scenes = named_page_texts(site).filter_map(|(name, page)| {
        let page = match substrings_between(&page, "content=\"0; url=", "\"").first() {
            Some(target) => site.files[*target].text(),
            None => page,
        };
        Some((name.clone(), scene(&page)?))
    });
    let rows = |name: &str| -> Vec<Vec<String>> {
        let text = fs::read_to_string(folder.join(name)).unwrap_or_default();
        text.lines()
            .map(|line| line.split('\t').map(str::to_string).collect())
            .collect()
    };
    let keys: Vec<String> = rows("keys.tsv")
        .into_iter()
        .map(|mut row| row.swap_remove(0))
        .collect();
    let request = json!({
        "words": words,
        "scenes": scenes.collect::<BTreeMap<_, _>>(),
        "links": rows("links.tsv"),
        "keys": keys,
    });
    let mut node = Command::new("node")
        .arg(concat!(env!("SYNOD_ROOT"), "/tests/player/kept.mjs"))
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("there is no node; `tests/run` installs it");
    let input = node
        .stdin
        .take()
        .expect("it is piped")
        .write_all(request.to_string().as_bytes());
    input.expect("it reads everything first");
    let output = node.wait_with_output().expect("it ends");
    assert!(output.status.success());
    String::from_utf8(output.stdout).expect("it is text")
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "needs Node.js: tests/run")]
fn kept_decks_have_the_same_text_and_runs() {
    for (name, folder) in list_frozen_decks() {
        let deck = with_probe_template(load_frozen_deck(&folder));
        let mut found = Diagnostics::new();
        let site = site::build(&deck, &mut |_| ControlFlow::Continue(()), &mut found);
        let site = site.unwrap_or_else(|| panic!("{name}: {}", report::render(&found)));
        // Only warnings and the number of uncached searches may change. Interface texts added since
        // the deck was frozen fall back to English, so warnings about them are ignored.
        found.retain(|one| !one.message.starts_with("not translated"));
        let line = |Diagnostic { place, message, .. }: &Diagnostic| {
            format!(
                "{}:{}: {message}\n",
                place.source.path,
                place.line_and_column().0
            )
        };
        let warnings: String = found.iter().map(line).collect();
        let now = format!(
            "{warnings}{} searches have no stored result\n",
            site.unsearched
        );
        expect_file![format!("../kept/{name}-now.txt")].assert_eq(&now);
        assert_matches_frozen_file(&folder.join("says.txt"), &collect_page_text(&deck, &site));
        let plays = replay_links_and_keys(&folder, &deck, &site);
        let (runs, keys) = plays.split_once("== keys\n").expect("they come last");
        assert_matches_frozen_file(&folder.join("runs.txt"), runs);
        // The rule view has taken the place of the tab with the code.
        let keys = keys.replace("\trule\n", "\tcode\n");
        assert_matches_frozen_file(&folder.join("keys.tsv"), &keys);
    }
}

/// A deck's own theme and words end up in its pages, and the built-in styles use every custom
/// property of that theme.
#[test]
fn a_kept_theme_and_kept_words_have_an_effect() {
    let mut deck = load_frozen_deck(&Path::new(env!("SYNOD_ROOT")).join("tests/kept/first"));
    let read = |path: &str| String::from_utf8_lossy(&deck.templates.files[path]).into_owned();
    // Both are copies of what was built in, so only a change in them can be told apart.
    let theme = read("theme/ours.css").replace("#faf9f6", "#fffffe");
    let words = read("words/en.toml").replace("Skip to the slide\"", "Jump ahead\"");
    let files = &mut deck.templates.files;
    files.insert("theme/ours.css".into(), theme.clone().into_bytes());
    files.insert("words/en.toml".into(), words.into_bytes());

    let site = build_or_panic(&deck);
    let cover = site.files["index.html"].text();
    assert!(cover.contains(">Jump ahead</a>"));

    let pages: String = named_page_texts(&site).map(|(_, page)| page).collect();
    let without_spaces = cover.replace(' ', "");
    let declarations = theme
        .lines()
        .filter_map(|line| line.trim().split_once(": "));
    for (property, value) in declarations {
        let declaration = format!("{property}:{}", value.trim_end_matches(';')).replace(' ', "");
        assert!(without_spaces.contains(&declaration), "{declaration}");
        let is_used = pages.contains(&format!("var({property}"));
        assert!(is_used, "no page uses {property}");
    }
}

#[test]
fn kept_commands_work() {
    for (name, folder) in list_frozen_decks() {
        let Ok(commands) = fs::read_to_string(folder.join("commands.txt")) else {
            continue;
        };
        let copy = TempDir::new().expect("a folder for a test can be made");
        let mut files = BTreeMap::new();
        read_files_recursively(&folder, "", &mut files);
        for (path, bytes) in files {
            let path = copy.path().join(path);
            fs::create_dir_all(path.parent().expect("it has one")).expect("it can be made");
            fs::write(path, bytes).expect("it can be written");
        }
        for line in commands.lines() {
            let (words, made) = line.split_once(" =").expect("files come after the sign");
            let words: Vec<&str> = words.split(' ').collect();
            let output = synod_command(copy.path(), &words)
                .output()
                .expect("synod starts");
            assert_eq!(
                output.status.code(),
                Some(0),
                "{name}: synod {line}: {}",
                stdout_and_stderr(&output).1
            );
            for file in made.split_whitespace() {
                assert!(
                    copy.path().join(file).is_file(),
                    "{name}: synod {line}: there is no {file}"
                );
            }
        }
    }
}
