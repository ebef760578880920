//! Builds the decks of the browser tests in `target/browser-tests/`.

use crate::binary::synod_binary;
use crate::files::{bank_content, copy_folder, list_folder};
use generator::page::csp;
use generator::page::embed;
use serde_json::json;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Arc, LazyLock, Mutex, OnceLock};

/// Scenes of Paxos with many actors.
const LARGE: &str = include_str!("../../player/large.toml");

/// One row of the bank deck: its state, its headline and its flags.
pub struct SlideRow {
    pub state: u32,
    pub headline: String,
    pub is_prev_enabled: bool,
    pub is_next_enabled: bool,
    pub is_reset_enabled: bool,
}

/// Parses the rows of the bank deck.
pub fn bank_slide_rows() -> Vec<SlideRow> {
    let table = fs::read_to_string(bank_content().join("slides.tsv")).expect("it is there");
    let row = |line: &str| {
        let cells: Vec<&str> = line.split('\t').collect();
        let flag = |nth: usize| cells[nth] == "1";
        let state = cells[0].parse().expect("states are numbers");
        SlideRow {
            state,
            headline: cells[7].into(),
            is_prev_enabled: flag(4),
            is_next_enabled: flag(5),
            is_reset_enabled: flag(6),
        }
    };
    table.lines().skip(1).map(row).collect()
}

/// A script for engines that do not expose their console. It runs before everything else in a page,
/// and stores errors and policy violations for as long as the tab exists.
const ERROR_LISTENER: &str = "{ const write = (text) => \
    { sessionStorage.complaints = (sessionStorage.complaints || '') + text + '\\n'; }; \
    addEventListener('error', (event) => write(event.message || 'something did not load'), true); \
    addEventListener('unhandledrejection', (event) => write(String(event.reason))); \
    addEventListener('securitypolicyviolation', (event) => write('forbidden: ' + event.blockedURI)); \
    console.error = (...words) => write(words.join(' ')); }";

/// Returns the output folder of the bank deck, which is built once for all tests.
pub fn bank_output_dir(with_error_listener: bool) -> &'static Path {
    static FOLDERS: [OnceLock<PathBuf>; 2] = [OnceLock::new(), OnceLock::new()];
    FOLDERS[usize::from(with_error_listener)].get_or_init(|| {
        let name = if with_error_listener {
            "listening"
        } else {
            "bank"
        };
        build_for_engine(&copy_bank_content(name), name, with_error_listener)
    })
}

/// Like `bank_output_dir`, but without the key `bake`, so that every slide simulates.
pub fn simulated_output_dir(with_error_listener: bool) -> &'static Path {
    static FOLDERS: [OnceLock<PathBuf>; 2] = [OnceLock::new(), OnceLock::new()];
    FOLDERS[usize::from(with_error_listener)].get_or_init(|| {
        let name = if with_error_listener {
            "listening-simulated"
        } else {
            "simulated"
        };
        let content = copy_bank_content(name);
        set_baking(&content, false);
        build_for_engine(&content, name, with_error_listener)
    })
}

/// Adds the key `bake` to the settings of a deck, or removes it.
pub fn set_baking(content: &Path, bakes: bool) {
    const KEY: &str = "bake = true\n";
    let file = content.join("deck.toml");
    let settings = fs::read_to_string(&file).expect("it is there");
    let key = if bakes { KEY } else { "" };
    fs::write(file, key.to_string() + &settings.replace(KEY, "")).expect("it can be written");
}

/// Like `simulated_output_dir`, except that slides 22 and 23 play Paxos with many actors and have no
/// story.
pub fn large_output_dir(with_error_listener: bool) -> &'static Path {
    static FOLDERS: [OnceLock<PathBuf>; 2] = [OnceLock::new(), OnceLock::new()];
    FOLDERS[usize::from(with_error_listener)].get_or_init(|| {
        let name = if with_error_listener {
            "listening-large"
        } else {
            "large"
        };
        let content = copy_bank_content(name);
        set_baking(&content, false);
        fs::write(content.join("scenes.toml"), LARGE).expect("target can be written");
        // The last column names the scenes that have been replaced.
        let table = fs::read_to_string(content.join("slides.tsv")).expect("it is there");
        let rows = table.lines().filter_map(|row| row.rsplit_once('\t'));
        let rows: String = rows.map(|(rest, _)| format!("{rest}\n")).collect();
        fs::write(content.join("slides.tsv"), rows).expect("target can be written");
        build_for_engine(&content, name, with_error_listener)
    })
}

/// Returns the names and source folders of the lessons.
pub fn list_lessons() -> Vec<(String, PathBuf)> {
    let lessons = list_folder(&repository_root().join("lessons"));
    lessons.into_iter().collect()
}

/// Returns the output folder of a lesson, which is built once for all tests. `paxos` is `content/`.
pub fn lesson_output_dir(name: &str, with_error_listener: bool) -> PathBuf {
    let content = match name {
        "paxos" => repository_root().join("content"),
        _ => repository_root().join("lessons").join(name),
    };
    build_once(&format!("lessons-{name}"), with_error_listener, |_| content)
}

/// Returns the output folder of the lesson `paxos` with the simulator on every slide.
pub fn simulated_paxos_dir() -> PathBuf {
    build_once("simulated-paxos", false, |built| {
        let content = copy_content(&repository_root().join("content"), built);
        set_baking(&content, false);
        content
    })
}

/// Returns the output folder of a deck in `tests/browser/fixtures/`. It borrows the protocols of
/// the lesson of the same name, or for `paxos` those of the bank deck. `tests/kept` pins their
/// events. Their searches are skipped.
pub fn fixture_output_dir(name: &str, with_error_listener: bool) -> PathBuf {
    build_once(&format!("fixture-{name}"), with_error_listener, |built| {
        let root = repository_root();
        let folder = root.join("target/browser-tests").join(built);
        let content = folder.join("content");
        fs::create_dir_all(content.join("protocols")).expect("target can be written");
        for (file, path) in list_folder(&root.join("tests/browser/fixtures").join(name)) {
            fs::copy(path, content.join(file)).expect("target can be written");
        }

        let source = match name {
            "paxos" => bank_content(),
            _ => root.join("lessons").join(name),
        };
        let scenes = fs::read_to_string(content.join("scenes.toml")).expect("it is there");
        let protocols = scenes
            .lines()
            .filter_map(|it| it.strip_prefix("protocol = "));
        for protocol in protocols {
            let file = format!("protocols/{}.protocol", protocol.trim_matches('"'));
            let text = fs::read_to_string(source.join(&file)).expect("it is there");
            let lines = text.split_inclusive('\n');
            let text: String = lines.filter(|it| !it.starts_with("search ")).collect();
            fs::write(content.join(file), text).expect("target can be written");
        }
        content
    })
}

/// Builds a deck for the first test that asks for it. `content` gets the name of the build's
/// folder, and returns the folder of the sources.
fn build_once(
    name: &str,
    with_error_listener: bool,
    content: impl FnOnce(&str) -> PathBuf,
) -> PathBuf {
    static FOLDERS: Mutex<BTreeMap<String, Arc<OnceLock<PathBuf>>>> = Mutex::new(BTreeMap::new());
    let prefix = if with_error_listener {
        "listening-"
    } else {
        ""
    };
    let built = format!("{prefix}{name}");
    // Whoever needs another deck does not wait for this one.
    let mut folders = FOLDERS.lock().expect("nothing panics here");
    let folder = Arc::clone(folders.entry(built.clone()).or_default());
    drop(folders);
    let build = || build_for_engine(&content(&built), &built, with_error_listener);
    folder.get_or_init(build).clone()
}

/// Returns the folder of all lessons and their front page, which is built once for all tests.
pub fn lesson_site_dir() -> PathBuf {
    static FOLDER: OnceLock<PathBuf> = OnceLock::new();
    FOLDER.get_or_init(build_lesson_site).clone()
}

fn build_lesson_site() -> PathBuf {
    let out = repository_root().join("target/browser-tests/site");
    let built = Command::new(synod_binary())
        .args(["site", "-q", "--out"])
        .arg(&out)
        .args(list_lessons().into_iter().map(|(_, source)| source))
        .current_dir(repository_root())
        .output()
        .expect("synod starts");
    assert!(
        built.status.success(),
        "{}",
        String::from_utf8_lossy(&built.stderr)
    );
    out
}

fn build_for_engine(content: &Path, name: &str, with_error_listener: bool) -> PathBuf {
    let folder = repository_root().join("target/browser-tests").join(name);
    let dist = folder.join("dist");
    // The pages of an earlier run have the listener, so Synod would see them as edited.
    if with_error_listener && dist.exists() {
        fs::remove_dir_all(&dist).expect("target can be written");
    }
    run_synod_build(content, &folder.join("templates"), &dist, &[]);
    if with_error_listener {
        for entry in fs::read_dir(&dist).expect("it was built") {
            let path = entry.expect("it was built").path();
            if path
                .extension()
                .is_some_and(|extension| extension == "html")
            {
                let page = fs::read_to_string(&path).expect("it is a page");
                fs::write(&path, inject_error_listener(&page)).expect("target can be written");
            }
        }
    }
    dist
}

/// Adds the error listener to a page, and allows it in the content security policy. Does the same
/// for pages that are embedded as JSON.
pub fn inject_error_listener(html: &str) -> String {
    let allowed = format!("script-src {} ", csp::csp_hash(ERROR_LISTENER));
    let with_script = format!("\n<script>{ERROR_LISTENER}</script><style>");
    let as_json = embed::to_script_safe_json(&json!(with_script));
    html.replace("script-src 'none'", "script-src ")
        .replace("script-src ", &allowed)
        .replace("\n<style>", &with_script)
        .replace("\\n\\u003cstyle>", as_json.trim_matches('"'))
}

/// Runs `synod zip` on the bank deck, and opens the archive that it writes into `folder`.
pub fn zip_bank_deck(folder: &Path) -> fs::File {
    let file = folder.join("deck.zip");
    let packed = Command::new(synod_binary())
        .args(["zip", "-q"])
        .arg(&file)
        .current_dir(bank_project_dir())
        .status();
    assert!(packed.is_ok_and(|status| status.success()));
    fs::File::open(file).expect("it is there")
}

/// Copies `deck.html` into a folder of its own, where it cannot depend on other files.
pub fn isolate_single_file(dist: &Path) -> PathBuf {
    let folder = dist.with_file_name("single");
    fs::create_dir_all(&folder).expect("target can be written");
    fs::copy(dist.join("deck.html"), folder.join("deck.html")).expect("it was built");
    folder.join("deck.html")
}

/// The columns of a table of slides.
pub const HEADER: &str = "state:int\ttitle:string\tsubtitle:string\topacity:float\t\
    prevenabled:int\tnextenabled:int\tresetenabled:int\n";

/// Returns the line of a scene that asks for `"cards"`, or nothing for `"shapes"`, the default.
pub fn picture_key(picture: &str) -> &'static str {
    match picture {
        "cards" => "picture = \"cards\"\n",
        _ => "",
    }
}

/// Builds a deck with these slides and scenes, and returns its output folder. Tests run in
/// parallel, so `name` must be unique.
pub fn build_test_deck(name: &str, slides: &str, scenes: &str) -> PathBuf {
    build_with_protocols(name, slides, scenes, &[], &[])
}

/// Like `build_test_deck`, with protocols (name and source) and command-line arguments.
pub fn build_with_protocols(
    name: &str,
    slides: &str,
    scenes: &str,
    protocols: &[(&str, &str)],
    arguments: &[&str],
) -> PathBuf {
    let settings = "title = \"A deck\"\n";
    build_with_settings(name, settings, slides, scenes, protocols, arguments)
}

/// Like `build_with_protocols`, with the text of `deck.toml`.
pub fn build_with_settings(
    name: &str,
    settings: &str,
    slides: &str,
    scenes: &str,
    protocols: &[(&str, &str)],
    arguments: &[&str],
) -> PathBuf {
    let folder = repository_root().join("target/browser-tests").join(name);
    let content = folder.join("content");
    fs::create_dir_all(content.join("protocols")).expect("target can be written");
    for (file, text) in [
        ("deck.toml", settings),
        ("slides.tsv", slides),
        ("scenes.toml", scenes),
    ] {
        fs::write(content.join(file), text).expect("target can be written");
    }
    for (protocol, text) in protocols {
        let file = content.join(format!("protocols/{protocol}.protocol"));
        fs::write(file, text).expect("target can be written");
    }
    run_synod_build(
        &content,
        &folder.join("templates"),
        &folder.join("dist"),
        arguments,
    );
    folder.join("dist")
}

/// Copies the sources of the bank deck for a test deck, and returns the copy's path.
fn copy_bank_content(name: &str) -> PathBuf {
    copy_content(&bank_content(), name)
}

fn copy_content(source: &Path, name: &str) -> PathBuf {
    let folder = repository_root().join("target/browser-tests").join(name);
    let content = folder.join("content");
    // The source may have lost a file since the last run.
    if content.exists() {
        fs::remove_dir_all(&content).expect("target can be written");
    }
    copy_folder(source, &content);
    content
}

/// Returns a folder in which commands find the bank deck as `content/`.
pub fn bank_project_dir() -> &'static Path {
    static CONTENT: LazyLock<PathBuf> = LazyLock::new(|| copy_bank_content("bank-project"));
    CONTENT.parent().expect("it is in a folder")
}

/// Builds the scenes of the bank deck with another table.
pub fn build_with_table(name: &str, table: &str) -> PathBuf {
    let content = copy_bank_content(name);
    fs::write(content.join("slides.tsv"), table).expect("target can be written");
    build_for_engine(&content, name, false)
}

/// Builds the bank deck with this `--text-size` in its theme.
pub fn build_with_text_size(size: &str) -> PathBuf {
    let folder = repository_root()
        .join("target/browser-tests")
        .join(format!("text-{size}"));
    let themes = folder.join("templates/theme");
    fs::create_dir_all(&themes).expect("target can be written");
    let theme = fs::read_to_string(repository_root().join("templates/theme/calm.css"))
        .expect("it is there");
    let sized = theme.replace("--text-size: 1;", &format!("--text-size: {size};"));
    assert_ne!(theme, sized);
    fs::write(themes.join("calm.css"), sized).expect("target can be written");
    run_synod_build(
        &bank_project_dir().join("content"),
        &folder.join("templates"),
        &folder.join("dist"),
        &[],
    );
    folder.join("dist")
}

/// Builds the bank deck with another `language` in its settings.
pub fn build_in_language(language: &str) -> PathBuf {
    let content = copy_bank_content(&format!("in-{language}"));
    let settings = fs::read_to_string(content.join("deck.toml")).expect("it is there");
    let settings = settings.replace("language = \"en\"", &format!("language = \"{language}\""));
    fs::write(content.join("deck.toml"), settings).expect("target can be written");
    let folder = content.with_file_name("dist");
    run_synod_build(&content, &content.with_file_name("templates"), &folder, &[]);
    folder
}

pub fn file_url(folder: &Path, page: &str) -> String {
    let folder = url::Url::from_directory_path(folder).expect("the path is absolute");
    format!("{folder}{page}")
}

/// Returns the URL of the slide that shows this number. Its page may have another one, and the
/// first slide is always `index.html`.
pub fn slide_url(folder: &Path, number: u32) -> String {
    let mark = format!("data-slide=\"{number}\"");
    let has_mark =
        |page: &String| fs::read_to_string(folder.join(page)).is_ok_and(|it| it.contains(&mark));
    let mut pages = [number].into_iter().chain(0..100).map(page_file_name);
    file_url(
        folder,
        &pages.find(has_mark).expect("there is such a slide"),
    )
}

/// Returns the number that the page `PAGE.html` shows. In a lesson, it changes when slides are
/// inserted, while the page keeps its name.
pub fn number_on_page(folder: &Path, page: u32) -> u32 {
    let html = fs::read_to_string(folder.join(page_file_name(page))).expect("it was built");
    let (_, main) = html.split_once("<main").expect("it is a slide");
    let (_, rest) = main.split_once("data-slide=\"").expect("it has a number");
    let number = rest.split('"').next().unwrap_or_default();
    number.parse().expect("it is a number")
}

/// Returns the file name of a slide in a deck that begins with state 0.
pub fn page_file_name(state: u32) -> String {
    if state == 0 {
        "index.html".to_string()
    } else {
        format!("{state}.html")
    }
}

pub fn repository_root() -> &'static Path {
    Path::new(env!("SYNOD_ROOT"))
}

fn run_synod_build(content: &Path, templates: &Path, out: &Path, arguments: &[&str]) {
    // A template folder that is given explicitly must exist. An empty one changes nothing.
    fs::create_dir_all(templates).expect("target can be written");
    let build = Command::new(synod_binary())
        .args(["build", "--single", "-q", "--content"])
        .arg(content)
        .arg("--templates")
        .arg(templates)
        .arg("--out")
        .arg(out)
        .args(arguments)
        .current_dir(repository_root())
        .output()
        .expect("synod starts");
    assert!(
        build.status.success(),
        "{}",
        String::from_utf8_lossy(&build.stderr)
    );
}
