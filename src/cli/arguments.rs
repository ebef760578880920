//! The command line: its commands and options, and the help for them.

use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::export::browser::Size;
use crate::cli::import::pdf_reader::{SlidePart, slide_part_parser};
use clap::builder::{PossibleValue, PossibleValuesParser};
use clap::{Args, CommandFactory, Parser, Subcommand};
use deck::settings;
use generator::page::context::ExitLink;
use generator::page::course::series::SITE_SEARCH_PAGE;
use generator::site::exam::SHEETS_MAX;
use generator::site::is_slide_table;
use generator::site::read::deck_files::table_format;
use scene::play::link::{self, RunLink};
use std::path::{Component, Path, PathBuf};
use std::str::FromStr;
use verify::authoring::record::RecordingStop;

/// The first port that a server tries, unless `--port` names another.
pub const DEFAULT_PORT: u16 = 4680;

/// The output folder, unless `--out` names another.
pub const DEFAULT_OUTPUT_FOLDER: &str = "dist";

/// The [`Options::table_name`] of `slides.tsv`, in any format.
pub const USUAL_TABLE_NAME: &str = "slides";

const TABLE_HELP: &str = "A table of slides: TSV, CSV, Excel or ODS. Images, scenes and settings \
                          come from its folder, or from `--content` [default: content/slides.tsv]";

/// Builds self-contained HTML slides from a table, with playable distributed protocols.
#[derive(Debug, Parser)]
#[command(name = "synod", version, about, after_help = AFTER_HELP)]
#[command(disable_help_subcommand = true)]
pub struct Cli {
    /// The command; by default, build.
    #[command(subcommand)]
    pub command: Option<Command>,
    /// The options that all commands share.
    #[command(flatten)]
    pub options: Options,
}

/// A subcommand.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Build the deck into HTML pages (the default)
    Build {
        #[arg(value_name = "FILE", help = TABLE_HELP)]
        table: Option<PathBuf>,
        /// Also write deck.html, a single file with all slides
        #[arg(long)]
        single: bool,
        /// Include speaker notes, for the presenter view and for printing
        #[arg(long)]
        notes: bool,
    },
    /// Create a starter deck, or a copy of a built-in lesson or of the whole course
    New {
        /// The folder to create; if it exists, it must be empty
        #[arg(required_unless_present = "list")]
        dir: Option<PathBuf>,
        /// Start from a copy of this lesson
        #[arg(long, value_name = "NAME")]
        lesson: Option<String>,
        /// Put a copy of this table into the lesson, and write each row's scene into it
        #[arg(long, value_name = "FILE", requires = "lesson")]
        table: Option<PathBuf>,
        /// Copy all built-in lessons, with the course file that lists them
        #[arg(long, conflicts_with = "lesson")]
        course: bool,
        /// List the built-in lessons
        #[arg(long, conflicts_with_all = ["dir", "lesson", "course"])]
        list: bool,
    },
    /// Serve the deck and its editor locally, and rebuild when a file changes
    Watch {
        #[arg(value_name = "FILE", help = TABLE_HELP)]
        table: Option<PathBuf>,
        #[command(flatten)]
        options: WatchOptions,
    },
    /// Report errors and warnings without writing any files
    Check {
        #[arg(value_name = "FILE", help = TABLE_HELP)]
        table: Option<PathBuf>,
        /// Print the result as JSON, with positions and suggested fixes
        #[arg(long)]
        json: bool,
    },
    /// Create a deck from a PDF, or from Marp, Slidev, Quarto, remark or reveal.js Markdown
    Import {
        /// The file to import
        file: PathBuf,
        /// The deck's folder. Importing a PDF into an existing deck adds or updates its pages
        /// [default: the current folder if its deck has pages from a PDF, otherwise the file name
        /// without its extension]
        dir: Option<PathBuf>,
        /// The part of each page of a PDF that is the slide; the other half has the speaker's
        /// notes. Needed if the pages are tall or very wide
        #[arg(long, value_name = "PART", value_parser = slide_part_parser())]
        slide: Option<SlidePart>,
    },
    /// Build a course, or several decks, into one site with a front page
    Site(SiteOptions),
    /// Pack the deck or the course into a ZIP archive for offline use
    Zip {
        #[command(flatten)]
        files: ExportFiles,
        /// Pack the whole course in course.toml; the default if the folder has no deck
        #[arg(long)]
        course: bool,
        /// Include speaker notes, for the presenter view and for printing
        #[arg(long)]
        notes: bool,
    },
    /// Export the deck or exam sheets as PDF (needs Chromium, Chrome or Edge)
    Pdf {
        #[command(flatten)]
        files: ExportFiles,
        /// The layout: slides with their stories, slides only, 2, 4 or 6 slides per page, a quiz,
        /// slides with notes, or one 16:9 page per sentence
        #[arg(long, value_name = "LAYOUT", default_value = "stories",
            value_parser = ["stories", "slides", "2", "4", "6", "quiz", "notes", "screen"])]
        print: String,
        /// Generate this many different exam sheets from the exercises, with a separate answer key
        #[arg(long, value_name = "SHEETS", conflicts_with_all = ["print", "scene"],
            value_parser = clap::value_parser!(u16).range(1..=i64::from(SHEETS_MAX)))]
        exam: Option<u16>,
        /// The seed for `--exam`; the same seed gives the same sheets [default: a random one,
        /// which is printed on the answer key]
        #[arg(long, value_name = "NUMBER", requires = "exam")]
        seed: Option<u32>,
        /// With `--print screen`, export only this scene's slide
        #[arg(long, value_name = "NAME")]
        scene: Option<String>,
        /// Use this translation of the deck
        #[arg(long)]
        language: Option<String>,
    },
    /// Export the deck to PowerPoint, one slide per sentence (needs Chromium, Chrome or Edge)
    Pptx {
        #[command(flatten)]
        files: ExportFiles,
        /// Export only this scene's slide
        #[arg(long, value_name = "NAME")]
        scene: Option<String>,
        /// Use this translation of the deck
        #[arg(long)]
        language: Option<String>,
        /// Include speaker notes
        #[arg(long)]
        notes: bool,
    },
    /// Save a slide as a PNG image (needs Chromium, Chrome or Edge)
    Screenshot(ScreenshotOptions),
    /// Export a scene's animation as SVG, GIF or PNG, for a README, a blog or other slides
    Picture {
        /// The name of the scene in scenes.toml
        scene: String,
        /// The file to write: .svg or .gif for the animation, .png for its last frame [default: SVG
        /// to standard output]
        file: Option<PathBuf>,
        /// Use this translation of the deck
        #[arg(long)]
        language: Option<String>,
    },
    /// Print each sentence of a story next to the events that happen during it
    Tell {
        /// The name of the scene in scenes.toml [default: all scenes with a protocol]
        scene: Option<String>,
        /// Write the values that each sentence changes into scenes.toml, so that builds check them
        #[arg(long)]
        accept: bool,
    },
    /// Turn a run that you played in the browser into a story for scenes.toml
    Record {
        /// The name of the scene in scenes.toml
        scene: String,
        /// The run, from the page's URL: `#run=…`
        #[arg(value_parser = parse_run_link)]
        run: RunLink,
        /// The sentences, each with the time in the run at which it ends
        #[arg(required = true, value_name = "MS: SENTENCE", value_parser = parse_timed_sentence)]
        stops: Vec<RecordingStop>,
    },
    /// Replay the homework links that students have handed in, and write a table of verdicts
    Grade(GradeOptions),
    /// Run the model checker on all protocols and scenes, and print the results
    Verify {
        /// Ignore cached results and repeat every search
        #[arg(long)]
        again: bool,
    },
    /// Export a protocol to TLA+
    Export {
        /// The protocol: its file name in content/protocols, without the extension
        name: String,
        /// The output folder for the TLA+ module and one TLC configuration per `search every order`
        #[arg(long, value_name = "DIR")]
        tla: PathBuf,
    },
    /// Turn a TLC, Apalache or Quint trace into a step-by-step deck
    Trace {
        /// The tool's output, or a settings file that points to it
        file: PathBuf,
        /// The folder for the deck [default: the file name without its extension]
        dir: Option<PathBuf>,
        /// Serve the deck locally, and rebuild it when the trace changes
        #[arg(long)]
        watch: bool,
        /// Open the deck in a browser
        #[arg(long)]
        open: bool,
    },
    /// Create or update the deck's translation table
    Translate {
        /// The language tag, such as `de`
        #[arg(value_parser = parse_language_tag)]
        language: String,
    },
    /// Copy the built-in theme into your templates folder, to customise it
    Theme {
        /// The name, in lowercase letters, digits and `-` [default: print the built-in theme]
        #[arg(value_parser = parse_theme_name)]
        name: Option<String>,
    },
    /// Run the language server for text editors
    Lsp {
        /// Ignored: the server always uses standard input and output, but some editors pass it
        #[arg(long, hide = true)]
        stdio: bool,
    },
    /// Print a completion script for your shell
    Completions {
        /// The shell
        shell: clap_complete::Shell,
    },
    /// Print help for a command, the protocol `language`, or all file `formats`
    Help {
        /// A command, `language` or `formats` [default: list all commands]
        topic: Option<String>,
    },
}

impl Command {
    /// Takes the table of slides that the command names, if it names one.
    pub fn take_table(&mut self) -> Option<PathBuf> {
        match self {
            Command::Build { table, .. }
            | Command::Watch { table, .. }
            | Command::Check { table, .. } => table.take(),
            _ => self.export_files()?.0.take_table(),
        }
    }

    /// Returns the files that an export names, and the extension of its format.
    pub fn export_files(&mut self) -> Option<(&mut ExportFiles, &'static str)> {
        match self {
            Command::Zip { files, .. } => Some((files, "zip")),
            Command::Pdf { files, .. } => Some((files, "pdf")),
            Command::Pptx { files, .. } => Some((files, "pptx")),
            _ => None,
        }
    }
}

/// The files that `zip`, `pdf` and `pptx` name. Each is optional, so their extensions tell them
/// apart.
#[derive(Args, Debug)]
pub struct ExportFiles {
    #[arg(value_name = "TABLE", help = TABLE_HELP)]
    pub first: Option<PathBuf>,
    /// The file to write, with or without a table before it [default: named after the deck's title]
    pub file: Option<PathBuf>,
}

impl ExportFiles {
    fn take_table(&mut self) -> Option<PathBuf> {
        let is_table = |path: &mut PathBuf| table_format(path).is_some();
        self.first
            .take_if(is_table)
            .or_else(|| self.file.take_if(is_table))
    }
}

/// The options of `site`.
#[derive(Args, Debug, Default)]
pub struct SiteOptions {
    /// The decks' folders, in the order of the front page. `NAME=DIR` names the output folder
    /// [default: the lessons in course.toml]
    #[arg(value_name = "[NAME=]DIR")]
    pub decks: Vec<DeckFolder>,
    /// The title of the front page [default: that of the course, or Lessons]
    #[arg(long)]
    pub title: Option<String>,
    /// Add a link to the front page; can be repeated
    #[arg(long = "link", value_name = "TEXT=URL", value_parser = parse_link)]
    pub links: Vec<ExitLink>,
    /// Include speaker notes, for the presenter view and for printing
    #[arg(long)]
    pub notes: bool,
    /// Add the studio from this folder, so that readers can edit the decks that allow it
    #[arg(long, value_name = "DIR")]
    pub studio: Option<PathBuf>,
    /// Offer each deck as PowerPoint and PDF downloads (needs Chromium, Chrome or Edge)
    #[arg(long)]
    pub downloads: bool,
}

/// The options of `grade`.
#[derive(Args, Debug)]
pub struct GradeOptions {
    /// The name of the homework's scene in scenes.toml
    pub scene: String,
    /// A CSV, TSV, Excel or ODS file with the IDs and the links
    pub table: PathBuf,
    /// The CSV or TSV file to write [default: TABLE-graded.csv]
    #[arg(value_parser = parse_grades_path)]
    pub file: Option<PathBuf>,
    /// The name of the column with the students' IDs
    #[arg(long, value_name = "COLUMN", default_value = "id")]
    pub id: String,
    /// The name of the column with the links
    #[arg(long, value_name = "COLUMN", default_value = "link")]
    pub link: String,
}

impl GradeOptions {
    /// Makes the value of `--out` the file to write, or returns why it cannot be.
    pub fn use_out(&mut self, out: &Path) -> Result<(), String> {
        if self.file.is_some() {
            return Err("name the file to write once: after the table, or with `--out`".into());
        }
        let file = parse_grades_path(&out.to_string_lossy());
        self.file = Some(file.map_err(|help| format!("cannot write `{}`: {help}", out.shown()))?);
        Ok(())
    }
}

/// The options of `screenshot`.
#[derive(Args, Debug)]
pub struct ScreenshotOptions {
    /// The slide number, as shown on the slide
    pub slide: u32,
    /// The file to write [default: slide-SLIDE.png]
    #[arg(value_parser = parse_png_path)]
    pub file: Option<PathBuf>,
    /// Show the slide after this sentence of its story, or this point of its list; 0 is the start
    /// [default: the last]
    #[arg(long, value_name = "N")]
    pub sentence: Option<usize>,
    /// The size of the screen in pixels; try 390x844 for a phone
    #[arg(long, value_name = "WIDTHxHEIGHT", default_value = "1280x720", value_parser = parse_size)]
    pub size: Size,
    /// Use the dark colour scheme
    #[arg(long)]
    pub dark: bool,
    /// Use this translation of the deck
    #[arg(long)]
    pub language: Option<String>,
}

/// The options of `watch`.
#[derive(Args, Debug)]
pub struct WatchOptions {
    /// Open the deck in a browser
    #[arg(long)]
    pub open: bool,
    /// The port to listen on; if it is taken, the next free one is used
    #[arg(long, default_value_t = DEFAULT_PORT)]
    pub port: u16,
    /// Poll for changes, for file systems that do not report them
    #[arg(long)]
    pub poll: bool,
    /// Write speaker notes to the output folder, too; the served presenter view always has them
    #[arg(long)]
    pub notes: bool,
}

/// One of several decks to build.
#[derive(Clone, Debug)]
pub struct DeckFolder {
    /// The name of its output folder.
    pub name: String,
    /// The folder with its content.
    pub content: PathBuf,
}

impl FromStr for DeckFolder {
    type Err = String;

    /// Parses `NAME=DIR` or `DIR`. A deck in `lesson/content` is called `lesson`.
    fn from_str(text: &str) -> Result<DeckFolder, String> {
        let (name, content) = match text.split_once('=') {
            Some((name, content)) => (Some(name.to_string()), content),
            None => (None, text),
        };

        let content = PathBuf::from(content);
        match name.or_else(|| default_deck_name(&content)) {
            Some(name) if is_valid_folder_name(&name) => Ok(DeckFolder { name, content }),
            _ => Err("name its output folder, for example `paxos=content`".to_string()),
        }
    }
}

/// Returns the name for the deck in a folder: the last component of the path other than `content`.
fn default_deck_name(content: &Path) -> Option<String> {
    let mut names = content.components().rev().filter_map(|part| match part {
        Component::Normal(name) => name.to_str(),
        _ => None,
    });
    let name = names.find(|name| *name != "content")?;
    Some(name.to_string())
}

/// Returns whether an output folder can have this name.
fn is_valid_folder_name(name: &str) -> bool {
    // These pages are next to the folders of the decks.
    let is_taken = ["index.html", SITE_SEARCH_PAGE].contains(&&*name.to_lowercase());
    !is_taken && !name.is_empty() && !name.starts_with('.') && !name.contains(['/', '\\'])
}

/// Parses `TEXT=URL`.
fn parse_link(text: &str) -> Result<ExitLink, String> {
    let parts = text.split_once('=');
    let (words, page) = (parts.filter(|(words, page)| !words.is_empty() && !page.is_empty()))
        .ok_or("expected TEXT=URL, for example `Syllabus=https://example.org/course`")?;
    Ok(ExitLink {
        page: page.to_string(),
        words: words.to_string(),
    })
}

/// Parses the path of a PNG file to write.
fn parse_png_path(text: &str) -> Result<PathBuf, &'static str> {
    let is_png = text.to_lowercase().ends_with(".png");
    (is_png.then(|| text.into())).ok_or("the file name must end in `.png`")
}

fn parse_grades_path(text: &str) -> Result<PathBuf, &'static str> {
    let name = text.to_lowercase();
    let is_table = name.ends_with(".csv") || name.ends_with(".tsv");
    (is_table.then(|| text.into()))
        .ok_or("the file name must end in `.csv` or `.tsv`; Excel and LibreOffice open both")
}

/// Parses `WIDTHxHEIGHT`.
fn parse_size(text: &str) -> Result<Size, &'static str> {
    let parse = |side: &str| side.parse().ok().filter(|it| (200..=4096).contains(it));
    let size = text.split_once('x').and_then(|(width, height)| {
        Some(Size {
            width: parse(width)?,
            height: parse(height)?,
        })
    });
    size.ok_or("expected two numbers from 200 to 4096, for example `1280x720`")
}

/// Parses the link to a run.
fn parse_run_link(text: &str) -> Result<RunLink, String> {
    link::parse_run_from_url(text)
        .ok_or_else(|| "copy the whole URL, including `#run=`".to_string())
}

/// Parses `MS: SENTENCE`: a sentence, and the time at which it ends.
fn parse_timed_sentence(text: &str) -> Result<RecordingStop, String> {
    let (at, say) = text.split_once(':').unwrap_or_default();
    match at.trim().parse() {
        Ok(at) => Ok(RecordingStop {
            clicks: None,
            at,
            say: say.trim().to_string(),
        }),
        Err(_) => {
            Err("start with the time in milliseconds, as in `1200: The client asks.`".to_string())
        }
    }
}

/// Parses the name of a theme, which is also the name of its file.
fn parse_theme_name(text: &str) -> Result<String, String> {
    let is_allowed = |letter: char| matches!(letter, 'a'..='z' | '0'..='9' | '-');
    if !text.is_empty() && !text.starts_with('-') && text.chars().all(is_allowed) {
        Ok(text.to_string())
    } else {
        Err("use lowercase letters, digits and `-`, for example `mine`".to_string())
    }
}

/// Parses the tag of a language, which is also the name of a file and of a folder.
fn parse_language_tag(text: &str) -> Result<String, String> {
    if settings::is_language_tag(text) {
        Ok(text.to_string())
    } else {
        Err("expected a language tag such as `de` or `pt-BR`".to_string())
    }
}

/// Returns an error message if two decks have the same name.
pub fn duplicate_name_error(decks: &[DeckFolder]) -> Option<String> {
    for (index, deck) in decks.iter().enumerate() {
        // Some file systems ignore case.
        let lower = deck.name.to_lowercase();
        let mut earlier = decks[..index].iter();

        if earlier.any(|earlier| earlier.name.to_lowercase() == lower) {
            let (name, content) = (&deck.name, deck.content.shown());
            return Some(format!(
                "two decks are named `{name}`; rename one with `OTHER={content}`"
            ));
        }
    }
    None
}

/// The options that all commands share.
#[derive(Args, Clone, Debug)]
pub struct Options {
    /// The deck's folder, with slides.tsv and its images, scenes and settings; or a table of slides
    #[arg(
        long,
        global = true,
        value_name = "DIR|FILE",
        default_value = "content"
    )]
    pub content: PathBuf,
    /// The table of slides, if the user has named one. `content` then has the deck's other files,
    /// among any number of unrelated ones.
    #[arg(skip)]
    pub table: Option<PathBuf>,
    /// Whether nobody has named `table`, because it is in the current folder under a usual name.
    #[arg(skip)]
    pub is_table_implied: bool,
    /// The folder of translations inside `content`, if the usual one is that of another table.
    #[arg(skip)]
    pub own_translations: Option<String>,
    /// The name of the running command, if that can take a table. Hints repeat it.
    #[arg(skip)]
    pub table_command: Option<&'static str>,
    /// A folder of custom templates, which override the built-in ones by name [default:
    /// templates, if it exists]
    #[arg(long, global = true, value_name = "DIR")]
    pub templates: Option<PathBuf>,
    /// The output folder; for `zip`, `pdf`, `pptx` and `grade`, the file to write
    #[arg(long, global = true, value_name = "DIR", default_value = DEFAULT_OUTPUT_FOLDER)]
    pub out: PathBuf,
    /// Print only errors
    #[arg(short, long, global = true)]
    pub quiet: bool,
    /// List every page and every file written
    #[arg(short, long, global = true, conflicts_with = "quiet")]
    pub verbose: bool,
}

impl Options {
    /// The table of slides if the user has named one, or else the folder of the deck.
    pub fn deck_path(&self) -> &Path {
        self.table.as_ref().unwrap_or(&self.content)
    }

    /// The name by which an output folder remembers which table it was built from.
    pub fn table_name(&self) -> String {
        let name = self.table.as_ref().and_then(|path| path.file_name());
        let name = name.map(|name| name.to_string_lossy().replace(char::is_control, " "));
        name.filter(|name| !is_slide_table(name))
            .unwrap_or_else(|| USUAL_TABLE_NAME.to_string())
    }

    /// The folder of templates. The default one need not exist.
    pub fn templates_folder(&self) -> &Path {
        self.templates.as_deref().unwrap_or(Path::new("templates"))
    }
}

/// Returns the definition of the command line. It includes the names of the lessons, so that help
/// and completions list them and a misspelt name gets a suggestion.
pub fn clap_command(lessons: &[&'static str]) -> clap::Command {
    let names = lessons.iter().map(PossibleValue::new);
    let names = PossibleValuesParser::new(names.collect::<Vec<_>>());
    Cli::command().mut_subcommand("new", |new| {
        new.mut_arg("lesson", |lesson| lesson.value_parser(names.clone()))
    })
}

const AFTER_HELP: &str = "\
To get the Paxos deck, run `synod new paxos --lesson paxos`, `cd paxos` and `synod watch --open`.
To turn a table of titles and texts into slides, run `synod build talk.tsv`.
To start a lesson with scenes, run `synod new lesson`, `cd lesson` and `synod watch --open`.
To publish slides, upload the folder `dist` to any static host, or pack them with `synod zip`.
`synod help formats` prints a compact reference of every file format.

Exit codes: 0 success, 1 errors in the deck, 2 invalid arguments, 3 a file or system error";

#[cfg(test)]
mod tests {
    use super::{DeckFolder, clap_command};

    #[test]
    fn the_command_line_is_consistent() {
        clap_command(&["raft"]).debug_assert();
    }

    #[test]
    fn a_deck_among_several_is_called_like_its_folder() {
        for (text, name, content) in [
            ("lessons/raft", Some("raft"), "lessons/raft"),
            ("lessons/raft/", Some("raft"), "lessons/raft/"),
            ("lock/content", Some("lock"), "lock/content"),
            ("paxos=content", Some("paxos"), "content"),
            ("content", None, ""),
            ("..", None, ""),
            ("a/b=content", None, ""),
            (".git=content", None, ""),
            ("=content", None, ""),
            ("index.html=content", None, ""),
        ] {
            let read = text.parse::<DeckFolder>().ok();
            assert_eq!(read.as_ref().map(|deck| deck.name.as_str()), name, "{text}");
            if let Some(deck) = read {
                assert_eq!(deck.content.as_os_str(), content, "{text}");
            }
        }
    }
}
