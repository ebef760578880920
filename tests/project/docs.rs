//! Tests the documentation: its links work, its commands run, its pictures are up to date, and its
//! reference tables agree with the schemas.
//!
//! Each page is followed from top to bottom like a newcomer would, in a folder that contains our
//! decks. CONTRIBUTING.md explains the meaning of its code blocks.

use deck::columns::COLUMNS;
use diagnostic::Diagnostics;
use expect_test::expect_file;
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};
use scene::schema::{ProtocolUse, SceneKey, ValueType};
use std::collections::BTreeSet;
use std::fs;
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};
use std::process::Command;
use support::binary::synod_binary;
use support::files::copy_folder;
use support::photos::encode_photo;
use synod::site::{self, Inputs};
use tempfile::TempDir;

/// The pages that list the keys of a scene, beginning with those that need no protocol. Their
/// examples extend the starter deck.
const SCENE_PAGES: [&str; 7] = [
    "docs/still-pictures.md",
    "docs/playing.md",
    "docs/stories.md",
    "docs/systems.md",
    "docs/questions.md",
    "docs/games.md",
    "docs/breaking.md",
];

/// A part of a page that can be tested.
enum PagePart {
    /// The kind of a code block, and its text.
    Block(String, String),
    /// A word or a command in a sentence.
    Code(String),
    /// The target of a link, or the file of a picture.
    Link(String),
}

struct Page {
    path: PathBuf,
    parts: Vec<PagePart>,
    /// The anchors that links can use after `#`.
    anchors: BTreeSet<String>,
}

#[test]
fn links_between_pages_lead_somewhere() {
    let pages = read_all_pages();
    let mut tried = 0;
    for page in &pages {
        let links = page.parts.iter().filter_map(|part| match part {
            PagePart::Link(link) if !link.contains("://") => Some(link),
            _ => None,
        });
        for link in links {
            let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
            let folder = page.path.parent().expect("a page is in a folder");
            let file = if file.is_empty() {
                page.path.clone()
            } else {
                folder.join(file)
            };
            let place = format!("{}: {link}", page.path.display());
            let file = file
                .canonicalize()
                .unwrap_or_else(|_| panic!("{place} is not there"));
            let manual = project_root().join("docs");
            assert!(
                !page.path.starts_with(&manual) || file.starts_with(&manual),
                "{place} is not part of the published manual"
            );
            if !anchor.is_empty() {
                let other = pages.iter().find(|page| page.path == file);
                let other = other.unwrap_or_else(|| panic!("{place} is no page with headings"));
                assert!(
                    other.anchors.contains(anchor),
                    "{place}: {:?}",
                    other.anchors
                );
            }
            tried += 1;
        }
    }
    assert!(tried > 40, "the links are written differently now");
}

#[test]
fn the_readme_and_the_table_of_contents_link_to_every_page() {
    let pages = read_all_pages();
    let manual = pages.iter().map(|page| &page.path);
    let manual: Vec<_> = manual
        .filter(|path| path.starts_with(project_root().join("docs")))
        .filter(|path| !path.ends_with("SUMMARY.md") && !path.ends_with("llms.txt"))
        .collect();

    for name in ["README.md", "docs/SUMMARY.md"] {
        let index = parse_page(project_root().join(name));
        for path in &manual {
            let is_link = |part: &PagePart| matches!(part, PagePart::Link(to) if index.path.with_file_name(to) == **path);
            assert!(
                index.parts.iter().any(is_link),
                "{name} lacks {}",
                path.display()
            );
        }
    }
}

/// Without `--locked`, cargo takes newer versions of our dependencies, which nobody has tested.
#[test]
fn readers_install_the_program_that_was_tested() {
    let mut tried = 0;
    for page in read_all_pages() {
        let text = fs::read_to_string(&page.path).expect("it is text");
        for line in text.lines().filter(|line| line.contains("cargo install")) {
            assert!(
                line.contains("cargo install --locked"),
                "{}: {line}",
                page.path.display()
            );
            tried += 1;
        }
    }
    assert!(tried >= 3, "the programs are installed differently now");
}

/// A path such as `src/main.rs` in a sentence must be an existing file of the project.
#[test]
fn files_that_the_documentation_names_exist() {
    let mut tried = 0;
    for page in read_all_pages() {
        for part in &page.parts {
            let PagePart::Code(path) = part else { continue };
            let ours = [
                "src/",
                "crates/",
                "web/",
                "tests/",
                "tools/",
                "docs/",
                "lessons/",
                ".github/",
                "templates/",
            ];
            let is_path = path
                .chars()
                .all(|c| c.is_ascii_lowercase() || "/._-".contains(c));
            if is_path && ours.iter().any(|folder| path.starts_with(folder)) {
                assert!(
                    project_root().join(path).exists(),
                    "{}: {path}",
                    page.path.display()
                );
                tried += 1;
            }
        }
    }
    assert!(tried > 30, "the files are named differently now");
}

#[test]
fn commands_and_pictures_in_the_documentation_are_current() {
    let mut tried = 0;
    for page in read_all_pages() {
        let mut reader = Newcomer::new(&page.path);
        if SCENE_PAGES.iter().any(|it| page.path.ends_with(it)) {
            reader.run_command("synod new demo && cd demo", true);
        }
        for part in &page.parts {
            match part {
                PagePart::Block(kind, text) => tried += reader.follow_block(kind, text),
                PagePart::Link(to) if to.ends_with(".svg") && to.starts_with("pictures/") => {
                    reader.compare_picture(to);
                }
                PagePart::Code(code) if code.starts_with("synod ") => reader.ask_for_help(code),
                PagePart::Link(_) | PagePart::Code(_) => {}
            }
        }
        if reader.has_written {
            // The quick copy of Paxos has no searches, so its claims would not pass `check`.
            let is_own_deck =
                reader.folder.canonicalize().ok() != reader.top.path().canonicalize().ok();
            reader.run_command(
                if is_own_deck {
                    "synod check"
                } else {
                    "synod build"
                },
                true,
            );
        }
    }
    assert!(tried > 30, "the blocks are written differently now");
}

#[test]
fn the_reference_of_scenes_lists_exactly_the_keys_of_the_schema() {
    let is_for_plays = |key: SceneKey| {
        // `picture` needs a protocol, too, but has an error message of its own.
        matches!(key, SceneKey::Protocol | SceneKey::Picture)
            || matches!(key.spec().protocol, ProtocolUse::Required)
    };

    let is_for_figures = |key| matches!(key, SceneKey::Rules | SceneKey::Bookkeeping);

    for (rows, mut expected) in [
        (
            reference_table(SCENE_PAGES[0], "Keys"),
            SceneKey::names_where(|key| !is_for_plays(key)),
        ),
        (
            interactive_key_rows(),
            SceneKey::names_where(|key| is_for_plays(key) && !is_for_figures(key)),
        ),
        (
            reference_table("docs/playing.md", "The algorithm as a figure"),
            SceneKey::names_where(is_for_figures),
        ),
    ] {
        let mut documented: Vec<&str> = rows.iter().flat_map(|row| code_spans(&row[0])).collect();
        documented.sort_unstable();
        expected.sort_unstable();
        assert_eq!(documented, expected);
    }
}

#[test]
fn the_examples_in_the_reference_of_scenes_have_the_types_of_the_schema() {
    let mut n_examples = 0;
    for row in interactive_key_rows() {
        let Some(example) = code_spans(&row[1]).next() else {
            continue;
        };
        let key = code_spans(&row[0]).next().and_then(SceneKey::from_name);
        let prefixes: &[&str] = match key.expect("the row names a key").spec().value_type {
            ValueType::Flag => &["true"],
            ValueType::String => &["\""],
            ValueType::Strings => &["[\""],
            ValueType::StringsOrTrue => &["[\"", "true"],
            ValueType::Integers => &["[1", "[2", "[3", "[4", "[5", "[6", "[7", "[8", "[9"],
            ValueType::Table => &["{"],
            ValueType::Tables => &["[{"],
        };
        assert!(
            prefixes.iter().any(|prefix| example.starts_with(prefix)),
            "{}: {example}",
            row[0]
        );
        n_examples += 1;
    }
    assert!(n_examples > 10, "the examples are written differently now");
}

#[test]
fn the_reference_of_slides_lists_exactly_the_columns_of_the_schema() {
    let mut documented = Vec::new();
    for row in reference_table("docs/decks.md", "slides.tsv") {
        let is_optional = row[1].starts_with("optional:");
        documented.extend(code_spans(&row[0]).map(|header| (header.to_string(), is_optional)));
    }
    let mut expected: Vec<(String, bool)> = COLUMNS
        .iter()
        .map(|column| (format!("{}:{}", column.name, column.kind), column.optional))
        .collect();

    documented.sort();
    expected.sort();
    assert_eq!(documented, expected);
}

#[test]
fn both_references_list_every_key_that_the_parsers_accept() {
    let keys = list_accepted_keys();
    for key in [
        "reveal", "learn", "shape", "until", "size", "tricky", "answer",
    ] {
        assert!(keys.contains(key), "`{key}` is missing from {keys:?}");
    }

    let others = ["decks", "scenes", "pictures", "diagrams", "exercises"];
    let others = others.map(|page| format!("docs/{page}.md"));
    let pages = others.iter().map(String::as_str).chain(SCENE_PAGES);
    let read = |page: &str| fs::read_to_string(project_root().join(page)).expect("it is text");
    let manual: String = pages.map(read).collect();
    let first_cells = manual
        .lines()
        .filter_map(|line| line.strip_prefix("| ")?.split(" | ").next());
    let in_manual: BTreeSet<&str> = first_cells.flat_map(code_spans).collect();

    let compact = include_str!("../../docs/llms.txt");
    // The keys of `[columns]` include the names of columns, which are listed with their types.
    let is_missing = |key: &&String| {
        let is_column = COLUMNS.iter().any(|column| column.name == key.as_str());
        !is_column && (!in_manual.contains(key.as_str()) || !compact.contains(&format!("`{key}`")))
    };
    assert_eq!(keys.iter().filter(is_missing).collect::<Vec<_>>(), [""; 0]);
    for column in COLUMNS {
        assert!(
            compact.contains(&format!("`{}", column.name)),
            "{}",
            column.name
        );
    }
}

/// Asks the parsers for their keys: an error about an unknown key lists the known ones. Each of
/// these is then given a table and a list of tables, to find the keys below it.
fn list_accepted_keys() -> BTreeSet<String> {
    let mut keys = BTreeSet::new();
    let mut tables = vec![
        ("deck.toml", "KEY".to_string()),
        ("deck.toml", "[role.server]\nKEY".to_string()),
        ("scenes.toml", "[scene.one]\nKEY".to_string()),
    ];
    while let Some((file, pattern)) = tables.pop() {
        let mut inputs = Inputs::default();
        let files = &mut inputs.content.files;
        files.insert("deck.toml".into(), "title = \"A\"".into());
        files.insert("slides.tsv".into(), "title\tsubtitle\nA\tB".into());
        files.insert(file.into(), pattern.replace("KEY", "unheard_of = 1").into());
        let mut diagnostics = Diagnostics::new();
        site::build(
            &inputs,
            &mut |_| ControlFlow::Continue(()),
            &mut diagnostics,
        );

        let error = diagnostics
            .iter()
            .find(|it| it.message == "unknown key `unheard_of`");
        let suggestion = error.and_then(|it| it.help.as_ref()?.instead.as_ref());
        for key in suggestion.iter().flat_map(|it| &it.known) {
            keys.insert(key.clone());
            for value in ["{ KEY }", "[{ KEY }]"] {
                tables.push((file, pattern.replace("KEY", &format!("{key} = {value}"))));
            }
        }
    }
    keys
}

/// Returns the rows of all pages about the keys that need a protocol.
fn interactive_key_rows() -> Vec<Vec<String>> {
    let pages = SCENE_PAGES[1..].iter();
    pages
        .flat_map(|page| reference_table(page, "Keys"))
        .collect()
}

/// Returns the cells of the first table under a heading, without its header.
fn reference_table(page: &str, heading: &str) -> Vec<Vec<String>> {
    let text = fs::read_to_string(project_root().join(page)).expect("it is text");
    let section = text
        .lines()
        .skip_while(|line| line.strip_prefix("## ") != Some(heading));
    let table = section
        .skip_while(|line| !line.starts_with('|'))
        .take_while(|line| line.starts_with('|'));

    // The first two lines are the header and the rule below it.
    table
        .skip(2)
        .map(|line| {
            line.trim_matches(['|', ' '])
                .split(" | ")
                .map(str::to_string)
                .collect()
        })
        .collect()
}

fn code_spans(markdown: &str) -> impl Iterator<Item = &str> {
    markdown.split('`').skip(1).step_by(2)
}

/// A newcomer who follows a page.
struct Newcomer<'a> {
    page: &'a Path,
    top: TempDir,
    /// The current folder, after any `cd`.
    folder: PathBuf,
    has_written: bool,
}

impl Newcomer<'_> {
    fn new(page: &Path) -> Newcomer<'_> {
        let top = TempDir::new().expect("a folder for a test can be made");
        copy_quick_deck(&top.path().join("content"));
        fs::create_dir(top.path().join("lessons")).expect("it is new");
        for lesson in ["lessons/one-seat", "lessons/clocks"] {
            copy_folder(&project_root().join(lesson), &top.path().join(lesson));
        }
        let folder = top.path().to_path_buf();
        Newcomer {
            page,
            top,
            folder,
            has_written: false,
        }
    }

    /// Follows a code block and returns the number of things it did.
    fn follow_block(&mut self, kind: &str, text: &str) -> usize {
        match kind.split(' ').collect::<Vec<_>>()[..] {
            ["sh"] => {
                let makes_a_deck = text.contains("synod new ");
                let is_ours = |line: &&str| {
                    line.starts_with("synod") || (makes_a_deck && line.starts_with("cd "))
                };
                let ours = text.lines().filter(is_ours);
                ours.map(|line| self.run_command(line, true)).count()
            }
            ["console"] => {
                let commands = text.split("$ ").skip(1);
                commands.map(|command| self.compare_output(command)).count()
            }
            [_, ">", file] => self.write_file(file, text),
            [_, ">>", file] => {
                let before = self.read_file(file);
                self.write_file(file, &(before + text))
            }
            ["diff", file] => {
                let side = |other: char| -> String {
                    let lines = text.lines().filter(|line| !line.starts_with(other));
                    lines
                        .map(|line| format!("{}\n", line.get(1..).unwrap_or_default()))
                        .collect()
                };
                let (before, old) = (self.read_file(file), side('+'));
                let place = self.page.display();
                assert_eq!(
                    before.matches(&old).count(),
                    1,
                    "{place}: {file} has no\n{old}"
                );
                self.save_photos(text);
                self.write_file(file, &before.replace(&old, &side('-')))
            }
            _ => 0,
        }
    }

    /// Puts a photo into `content` for each JPEG file that a text shows. Newcomers bring their own.
    fn save_photos(&self, text: &str) {
        let links = text.split("](").skip(1);
        let targets = links.filter_map(|link| link.split_once(')'));
        for (name, _) in targets.filter(|(name, _)| name.ends_with(".jpg")) {
            let photo = encode_photo([1_200, 1_600], false, 80);
            fs::write(self.folder.join("content").join(name), photo).expect("it can be written");
        }
    }

    fn read_file(&self, file: &str) -> String {
        let text = fs::read_to_string(self.folder.join(file));
        text.unwrap_or_else(|error| panic!("{}: {file}: {error}", self.page.display()))
    }

    fn write_file(&mut self, file: &str, text: &str) -> usize {
        self.has_written = true;
        fs::write(self.folder.join(file), text).expect("it can be written");
        1
    }

    /// Runs a line in a shell and returns its output. For commands that never end or open a
    /// browser, this only checks that the arguments are valid.
    fn run_command(&mut self, line: &str, succeeds: bool) -> String {
        let line = line.split(" #").next().unwrap_or_default().trim();
        let help = if line.contains("synod watch") {
            " --help"
        } else {
            ""
        };
        let cwd_file = self.top.path().join("cwd_file");
        let script = format!(
            "{line}{help} 2>&1; code=$?; pwd > '{}'; exit $code",
            cwd_file.display()
        );
        let ours = Path::new(synod_binary())
            .parent()
            .expect("it is in a folder");
        let path = format!(
            "{}:{}",
            ours.display(),
            std::env::var("PATH").unwrap_or_default()
        );
        let mut shell = Command::new("sh");
        shell
            .args(["-c", &script])
            .current_dir(&self.folder)
            .env("PATH", path);
        let output = shell.output().expect("there is a shell");
        let printed = String::from_utf8_lossy(&output.stdout).into_owned();
        let place = self.page.display();
        assert!(
            output.status.success() || !succeeds,
            "{place}: `{line}` fails:\n{printed}"
        );
        self.folder = fs::read_to_string(cwd_file)
            .expect("it was written")
            .trim_end()
            .into();
        printed
    }

    /// Runs a command and compares its output with the lines below it.
    fn compare_output(&mut self, command: &str) {
        let (line, expected) = command.split_once('\n').unwrap_or((command, ""));
        let printed = self.run_command(line, false);
        let mut rest = printed.trim();
        let mut parts = expected.trim().split('…');
        let first = parts.next().unwrap_or_default();
        let mut is_same = rest.starts_with(first);
        rest = rest.get(first.len()..).unwrap_or_default();
        let mut last = first;
        for part in parts {
            let at = rest.find(part);
            is_same &= at.is_some();
            rest = &rest[at.map_or(0, |at| at + part.len())..];
            last = part;
        }
        is_same &= rest.is_empty() || (last.is_empty() && expected.contains('…'));
        let page = self.page.display();
        assert!(
            is_same,
            "{page}: `{line}` does not print\n{expected}\nbut\n{printed}"
        );
    }

    /// Checks that `3-payment.svg` is what `synod picture payment` draws at this point of the page.
    fn compare_picture(&mut self, to: &str) {
        let file = self.page.with_file_name(to);
        let name = file
            .file_stem()
            .expect("it has a name")
            .to_string_lossy()
            .into_owned();
        let (_, scene) = name
            .split_once('-')
            .expect("the step comes before the scene");
        self.run_command("synod --quiet", true);
        let svg = self.run_command(&format!("synod picture {scene}"), true);
        expect_file![file].assert_eq(&svg);
    }

    /// Checks that a command in a sentence exists, by asking for its help.
    fn ask_for_help(&mut self, command: &str) {
        // Optional arguments are in brackets.
        let required = command.split(" [").next().unwrap_or_default();
        let command = required.replace(" SLIDE", " 1");
        self.run_command(&format!("{command} --help"), true);
    }
}

/// Parses all pages of the documentation.
fn read_all_pages() -> Vec<Page> {
    let mut paths = vec![project_root().join("docs/llms.txt")];
    for folder in [project_root(), project_root().join("docs")] {
        let entries = fs::read_dir(folder).expect("the folder is there");
        let entries = entries.map(|entry| entry.expect("it can be listed").path());
        paths.extend(entries.filter(|path| path.extension().is_some_and(|end| end == "md")));
    }
    paths.sort();
    paths.into_iter().map(parse_page).collect()
}

fn parse_page(path: PathBuf) -> Page {
    let text = fs::read_to_string(&path).expect("it is text");
    let (mut parts, mut anchors) = (Vec::new(), BTreeSet::new());
    // The kind and text of the code block or heading that is currently open.
    let mut open: Option<(String, String)> = None;
    for event in Parser::new_ext(&text, Options::ENABLE_TABLES) {
        match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(kind))) => {
                open = Some((kind.to_string(), String::new()));
            }
            Event::Start(Tag::Heading { .. }) => open = Some(Default::default()),
            Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                parts.push(PagePart::Link(dest_url.to_string()));
            }
            Event::Text(text) | Event::Code(text) if open.is_some() => {
                open.as_mut().expect("one is open").1.push_str(&text);
            }
            Event::Code(code) => parts.push(PagePart::Code(code.to_string())),
            Event::End(TagEnd::CodeBlock) => {
                let (kind, text) = open.take().expect("it was opened");
                parts.push(PagePart::Block(kind, text));
            }
            Event::End(TagEnd::Heading(_)) => {
                let (_, heading) = open.take().expect("it was opened");
                anchors.insert(github_anchor(&heading));
            }
            _ => {}
        }
    }
    Page {
        path,
        parts,
        anchors,
    }
}

/// Returns the anchor that GitHub gives a heading.
fn github_anchor(heading: &str) -> String {
    let letters = heading.to_lowercase().replace(' ', "-");
    letters
        .chars()
        .filter(|c| c.is_alphanumeric() || "-_".contains(*c))
        .collect()
}

/// Copies our deck about Paxos with only one scene that plays, and without long searches.
fn copy_quick_deck(to: &Path) {
    copy_folder(&project_root().join("content"), to);
    let change = |path: PathBuf, change: &dyn Fn(&str) -> String| {
        let text = fs::read_to_string(&path).expect("it is text");
        fs::write(path, change(&text)).expect("it can be written");
    };
    change(to.join("scenes.toml"), &|text| {
        let mut scenes = text.split("[scene.");
        let large = scenes
            .find(|scene| scene.starts_with("large]"))
            .expect("the deck has it");
        let budget = "budget = { states = 100, orders = 10 }\nprotocol =";
        format!("[scene.{}", large.replacen("protocol =", budget, 1))
    });
    // The other scenes are gone, so the rows must not name them.
    change(to.join("slides.tsv"), &|text| {
        let rows = text
            .lines()
            .map(|row| row.rsplit_once('\t').expect("it has cells").0);
        rows.map(|row| format!("{row}\n")).collect()
    });
    change(to.join("deck.toml"), &|text| {
        text.replace("picture = \"broadcast\"\n", "")
    });
    for entry in fs::read_dir(to.join("protocols")).expect("the folder is there") {
        change(entry.expect("it can be listed").path(), &|text| {
            let lines = text.lines().filter(|line| !line.starts_with("search "));
            lines.map(|line| format!("{line}\n")).collect()
        });
    }
}

fn project_root() -> PathBuf {
    PathBuf::from(env!("SYNOD_ROOT"))
}
