//! Serves the welcome page for people who have started Synod with a double click. It lists the
//! lessons in a folder, creates new ones, and starts a watch for each one that is opened.

use crate::cli::arguments::{DEFAULT_PORT, Options, WatchOptions};
use crate::cli::core::fs::files;
use crate::cli::core::fs::locate;
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::{eprint_escaped, open_in_browser, print_unless_quiet};
use crate::cli::edit::new_deck;
use crate::cli::edit::watch::serve::{
    generate_token, has_token, reject_foreign_hosts, spawn_server,
};
use crate::cli::edit::watch::watch_and_serve_with_callback;
use crate::cli::failure::Failure;
use axum::Router;
use axum::extract::{self, Request, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::middleware::from_fn;
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use editor::live::EDITOR_PAGE;
use editor::starter::{EMPTY_LESSON, Lesson, LessonChoice, LessonList, LessonSummary, find_lesson};
use generator::site::DeckReader;
use std::collections::BTreeMap;
use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::mpsc::{Sender, channel};
use std::thread::{self, Scope};
use tokio::sync::oneshot;

/// The welcome page is the studio's start page with another script.
const PAGE: &str = include_str!("../../studio/index.html");
const SCRIPT: &str = include_str!("../../../web/bundles/welcome.js");

/// An event for the main thread.
enum Event {
    /// A lesson to open, and the channel for the result.
    Chosen(LessonChoice, oneshot::Sender<Result<(), String>>),
    /// The user has pressed Ctrl+C.
    Stop,
}

/// The state that all request handlers share.
#[derive(Clone)]
struct ServerState {
    folder: Arc<Path>,
    built_in_lessons: Arc<[Lesson]>,
    /// The secret in the page. Other websites cannot read the page, so they cannot open lessons.
    token: String,
    events: Sender<Event>,
}

/// Serves the page, and watches the lessons that are opened there, until the user interrupts it.
pub fn serve_welcome_page(options: &Options, lessons: &[Lesson]) -> Result<(), Failure> {
    let (events, received) = channel();
    let folder = lessons_folder()?;
    let state = ServerState {
        folder: folder.clone().into(),
        built_in_lessons: lessons.into(),
        token: generate_token()?,
        events: events.clone(),
    };

    let router = Router::new()
        .route("/", get(serve_page_with_token))
        .route(
            "/main.js",
            get(async || text_response("text/javascript", SCRIPT.to_string())),
        )
        .route("/lessons", get(list_lessons))
        .route("/pictures/{name}", get(draw_lesson))
        .route("/choose", post(open_lesson))
        .with_state(state)
        .layer(from_fn(reject_foreign_hosts));
    let port = spawn_server(DEFAULT_PORT, router, move || {
        let _ = events.send(Event::Stop);
    })?;

    let address = format!("http://127.0.0.1:{port}/");
    print_unless_quiet(
        options,
        &format!(
            "Synod is running at {address}\nYour lessons are saved in {}\n\
             To quit, close this window or press Ctrl+C.\n",
            folder.shown()
        ),
    )?;
    open_in_browser(&address);

    thread::scope(|scope| {
        let mut addresses = BTreeMap::new();
        while let Ok(Event::Chosen(choice, reply)) = received.recv() {
            let deck = match choice {
                LessonChoice::Open(name) => Ok(folder.join(name)),
                LessonChoice::New(name) => create_lesson(&folder, lessons, name.as_deref()),
            };
            let opened = deck.and_then(|deck| {
                if !addresses.contains_key(&deck) {
                    addresses.insert(
                        deck.clone(),
                        spawn_watch_server(scope, options, &deck, lessons)?,
                    );
                }
                open_in_browser(format!("{}{EDITOR_PAGE}", addresses[&deck]));
                Ok(())
            });

            let opened = opened.map_err(Failure::into_message);
            if let Err(message) = &opened {
                eprint_escaped(&format!("{message}\n"));
            }
            let _ = reply.send(opened);
        }
    });
    Ok(())
}

/// Returns the folder for lessons: the current one or that of the program if it already has some,
/// and otherwise `Synod` in the home folder.
///
/// The program's folder cannot be the default. It may be the cache of `npx` or `uvx`, or a
/// temporary copy: Windows makes one of a program that is opened inside a ZIP archive.
fn lessons_folder() -> Result<PathBuf, Failure> {
    let program = env::current_exe().ok();
    let program_folder = program.as_deref().and_then(Path::parent).map(PathBuf::from);
    let mut nearby = [env::current_dir().ok(), program_folder]
        .into_iter()
        .flatten();

    let in_use = nearby.find(|folder| !is_temporary(folder) && has_lessons(folder));
    let folder = in_use.or_else(|| Some(env::home_dir()?.join("Synod")));
    folder.ok_or_else(|| {
        let message = "cannot find your home folder; create a deck with `synod new FOLDER`";
        Failure::System(message.to_string())
    })
}

fn is_temporary(folder: &Path) -> bool {
    // macOS names its temporary folder through a link, and Windows with short names like `ADA~1`.
    let paths = (folder.canonicalize(), env::temp_dir().canonicalize());
    matches!(paths, (Ok(folder), Ok(temporary)) if folder.starts_with(&temporary))
}

fn has_lessons(folder: &Path) -> bool {
    let mut entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries.any(|entry| entry.path().join("content/deck.toml").is_file())
}

/// Writes a new lesson into a new subfolder of `folder`, and returns its path.
fn create_lesson(
    folder: &Path,
    lessons: &[Lesson],
    name: Option<&str>,
) -> Result<PathBuf, Failure> {
    let lesson = name.and_then(|name| find_lesson(lessons, name));
    let name = lesson.as_ref().map(|lesson| lesson.name);
    let name = name.filter(|it| *it != EMPTY_LESSON).unwrap_or("lesson");
    let names = (2..).map(|number| format!("{name}-{number}"));
    let mut paths = [name.to_string()]
        .into_iter()
        .chain(names)
        .map(|name| folder.join(name));

    let path = paths
        .find(|path| !path.exists())
        .expect("there are enough numbers");
    new_deck::write_new_deck(&path, lesson.as_ref())?;
    Ok(path)
}

/// Watches a lesson in another thread. Returns its address as soon as it is served.
fn spawn_watch_server<'scope>(
    scope: &'scope Scope<'scope, '_>,
    options: &Options,
    deck: &Path,
    lessons: &'scope [Lesson],
) -> Result<String, Failure> {
    let mut options = locate::options_for_deck(options, deck);
    options.out = deck.join("dist");
    let watch_options = WatchOptions {
        open: false,
        port: DEFAULT_PORT,
        poll: false,
        notes: false,
    };

    let (started, start) = channel();
    scope.spawn(move || {
        let on_serving = |address: &str| drop(started.send(Ok(address.to_string())));
        if let Err(failure) =
            watch_and_serve_with_callback(&options, &watch_options, None, lessons, on_serving)
        {
            let _ = started.send(Err(failure));
        }
    });
    let stopped = |_| Failure::System(format!("cannot watch `{}`", deck.shown()));
    start.recv().map_err(stopped)?
}

async fn serve_page_with_token(State(state): State<ServerState>) -> Response {
    let script = "src=\"main.js\"";
    let page = PAGE.replace(script, &format!("{script} data-token=\"{}\"", state.token));
    text_response("text/html", page)
}

fn text_response(content_type: &str, text: String) -> Response {
    let content_type = format!("{content_type}; charset=utf-8");
    (
        [
            (header::CONTENT_TYPE, content_type.as_str()),
            (header::CACHE_CONTROL, "no-store"),
        ],
        text,
    )
        .into_response()
}

/// Responds with the author's lessons and the built-in ones.
async fn list_lessons(State(state): State<ServerState>) -> Response {
    let entries = fs::read_dir(&state.folder).into_iter().flatten().flatten();
    let mut own: Vec<LessonSummary> = entries
        .filter_map(|entry| {
            let options = Options {
                content: entry.path().join("content"),
                table: None,
                is_table_implied: false,
                own_translations: None,
                table_command: None,
                templates: None,
                out: PathBuf::new(),
                quiet: true,
                verbose: false,
            };
            let title =
                DeckReader::new(&files::read_deck_without_images(&options).ok()?).title()?;
            let name = entry.file_name().into_string().ok()?;
            Some(LessonSummary { name, title })
        })
        .collect();
    own.sort_by(|left, right| left.name.cmp(&right.name));
    let list = LessonList {
        folder: state.folder.shown(),
        own,
        lessons: state.built_in_lessons.iter().map(Lesson::summary).collect(),
    };
    let json = serde_json::to_string(&list).expect("all keys are strings");
    text_response("application/json", json)
}

/// Responds with the picture of a built-in lesson.
async fn draw_lesson(
    State(state): State<ServerState>,
    extract::Path(name): extract::Path<String>,
) -> Response {
    // The server has one thread, which must stay free for a click on a lesson.
    let draw = move || find_lesson(&state.built_in_lessons, &name)?.draw_picture();
    match tokio::task::spawn_blocking(draw).await {
        Ok(Some(svg)) => text_response("image/svg+xml", svg),
        _ => StatusCode::NOT_FOUND.into_response(),
    }
}

/// Opens the chosen lesson, or responds with the reason why it cannot. Only the page itself knows
/// the token.
async fn open_lesson(
    State(state): State<ServerState>,
    headers: HeaderMap,
    request: Request,
) -> Response {
    if !has_token(&headers, &state.token) {
        return StatusCode::FORBIDDEN.into_response();
    }
    let text = axum::body::to_bytes(request.into_body(), 1 << 10).await;
    let choice = text
        .ok()
        .and_then(|text| serde_json::from_slice(&text).ok());
    let is_valid = |choice: &LessonChoice| match choice {
        // A name must not lead out of the folder.
        LessonChoice::Open(name) => Path::new(name).file_name() == Some(name.as_ref()),
        LessonChoice::New(_) => true,
    };
    let Some(choice) = choice.filter(is_valid) else {
        return StatusCode::BAD_REQUEST.into_response();
    };

    let (reply, opened) = oneshot::channel();
    let _ = state.events.send(Event::Chosen(choice, reply));
    match opened.await {
        Ok(Ok(())) => StatusCode::NO_CONTENT.into_response(),
        Ok(Err(message)) => (StatusCode::INTERNAL_SERVER_ERROR, message).into_response(),
        Err(_) => StatusCode::SERVICE_UNAVAILABLE.into_response(),
    }
}
