//! Serves a watched deck from memory, to this machine only, and notifies its pages of changes.

use crate::cli::edit::watch::export::export_deck;
use crate::cli::edit::watch::folder_watcher::WatchEvent;
use crate::cli::edit::watch::save::EditorRequest;
use crate::cli::failure::Failure;
use crate::cli::import::pdf_reader;
use axum::Router;
use axum::body::to_bytes;
use axum::extract::{Request, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::middleware::{Next, from_fn};
use axum::response::sse::{Event, KeepAlive, Sse};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use editor::live::{self, EDITOR_PAGE, EDITOR_SCRIPTS, LiveDeck, LiveStatus};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use sha2::{Digest, Sha256};
use std::fmt::Display;
use std::net::{Ipv4Addr, TcpListener};
use std::path::Path;
use std::sync::mpsc::Sender;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tokio::sync::{oneshot, watch};
use tokio_stream::StreamExt;
use tokio_stream::wrappers::WatchStream;

/// The number of ports to try after the first one.
const PORT_RETRIES: u16 = 50;
/// The number of slides that count as open: a presenter sees two.
const OPEN_MAX: usize = 2;
/// The query with which the editor asks for a slide that nobody is working on.
const THUMBNAIL_QUERY: &str = "thumbnail";
/// The header with the token of a page.
const TOKEN_HEADER: &str = "x-synod-token";
/// The maximum size of a request from the editor. A PDF of the maximum size has to fit, although
/// Base64 makes it a third larger.
const REQUEST_BYTES_MAX: usize = pdf_reader::FILE_BYTES_MAX * 7 / 5;

/// The response to a request with another token.
const WRONG_TOKEN: &str = "`synod watch` was restarted; reload the page\n";

/// The response to somebody who opens the deck from another device or through a tunnel.
const FOREIGN_HOST_HELP: &str = "\
This deck is a work in progress. To stop other websites from reading it, `synod watch` serves it
only at http://localhost, on the machine where it is running.

To view it from another device or through a tunnel, serve the `dist` folder, which `synod watch`
keeps up to date, with any web server. For example, run this in a second terminal:

    python3 -m http.server 8000 --directory dist

and open port 8000 instead of this one. Reload the page to see what has changed.
";

/// The paths of the most recently served slides, newest first. They are probably still open.
#[derive(Clone, Default)]
struct OpenSlides(Arc<Mutex<Vec<String>>>);

impl OpenSlides {
    fn lock(&self) -> MutexGuard<'_, Vec<String>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn mark_most_recently_served(&self, path: &str) {
        let Some(name) = live::slide_page_name(path) else {
            return;
        };

        let mut paths = self.lock();
        paths.retain(|other| other != name);
        paths.insert(0, name.to_string());
        paths.truncate(OPEN_MAX);
    }
}

/// A running server.
pub struct Server {
    deck: watch::Sender<Arc<LiveDeck>>,
    /// The files in which another program has overwritten edits.
    overwritten: watch::Sender<Vec<String>>,
    open: OpenSlides,
    /// The port that it listens on.
    pub port: u16,
}

impl Server {
    /// Starts a server on the first free port from `port` upwards. On an interrupt, it sends
    /// [`WatchEvent::Stop`].
    pub fn start(
        port: u16,
        content: &Path,
        event_sender: Sender<WatchEvent>,
    ) -> Result<Server, Failure> {
        let (deck, deck_updates) = watch::channel(Arc::new(LiveDeck::default()));
        let overwritten = watch::Sender::default();
        let open = OpenSlides::default();
        let state = ServerState {
            deck_updates,
            overwritten: overwritten.subscribe(),
            open: open.clone(),
            token: generate_token()?,
            deck_key: identify_deck(content),
            event_sender: event_sender.clone(),
        };
        let port = spawn_server(port, build_router(state), move || {
            let _ = event_sender.send(WatchEvent::Stop);
        })?;
        Ok(Server {
            deck,
            overwritten,
            open,
            port,
        })
    }

    /// Replaces the served deck and notifies open pages.
    pub fn serve_deck(&self, deck: impl Into<Arc<LiveDeck>>) {
        self.deck.send_replace(deck.into());
    }

    /// Sets the files in which edits have been overwritten, and notifies open pages of a change.
    pub fn set_overwritten_files(&self, files: Vec<String>) {
        if *self.overwritten.borrow() != files {
            self.overwritten.send_replace(files);
            self.deck.send_modify(|_| {});
        }
    }

    /// Returns the paths of the slides that the author is probably looking at.
    pub fn recently_served_slides(&self) -> Vec<String> {
        self.open.lock().clone()
    }

    /// Returns the deck that is being served.
    pub fn live_deck(&self) -> Arc<LiveDeck> {
        self.deck.borrow().clone()
    }
}

/// Serves `router` on the loopback address in a new thread, on the first free port from `port`
/// upwards. Returns that port. Calls `on_interrupt` on Ctrl+C.
pub fn spawn_server(
    port: u16,
    router: Router,
    on_interrupt: impl FnOnce() + Send + 'static,
) -> Result<u16, Failure> {
    let free = (port..=port.saturating_add(PORT_RETRIES))
        .find_map(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).ok());
    let listener =
        free.ok_or_else(|| serve_failure(&format!("there is no free port from {port} upwards")))?;
    let port = listener
        .local_addr()
        .map_err(|error| serve_failure(&error))?
        .port();
    // Tokio requires this of a listener that it takes over from the standard library.
    listener
        .set_nonblocking(true)
        .map_err(|error| serve_failure(&error))?;

    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .map_err(|error| serve_failure(&error))?;
    std::thread::spawn(move || {
        runtime.block_on(async {
            tokio::spawn(async move {
                let _ = tokio::signal::ctrl_c().await;
                on_interrupt();
            });
            let listener = tokio::net::TcpListener::from_std(listener);
            let _ = axum::serve(listener.expect("it is a listener"), router).await;
        });
    });
    Ok(port)
}

fn serve_failure(reason: &dyn Display) -> Failure {
    Failure::System(format!("cannot start the server: {reason}"))
}

/// The state that all request handlers share.
#[derive(Clone)]
struct ServerState {
    deck_updates: watch::Receiver<Arc<LiveDeck>>,
    overwritten: watch::Receiver<Vec<String>>,
    open: OpenSlides,
    /// The secret in editable pages. Other websites cannot read our pages, so they cannot edit.
    token: String,
    /// Tells this deck from others that are served at the same address on another day.
    deck_key: String,
    event_sender: Sender<WatchEvent>,
}

fn identify_deck(content: &Path) -> String {
    let path = content
        .canonicalize()
        .unwrap_or_else(|_| content.to_path_buf());
    let hash = Sha256::digest(path.as_os_str().as_encoded_bytes());
    hash[..8].iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Generates a random token of 128 bits.
pub fn generate_token() -> Result<String, Failure> {
    let mut bytes = [0; 16];
    getrandom::fill(&mut bytes).map_err(|error| serve_failure(&error))?;
    Ok(bytes.iter().map(|byte| format!("{byte:02x}")).collect())
}

/// Returns whether the headers of a request contain `token`.
pub fn has_token(headers: &HeaderMap, token: &str) -> bool {
    headers
        .get(TOKEN_HEADER)
        .is_some_and(|known| known.as_bytes() == token.as_bytes())
}

fn build_router(state: ServerState) -> Router {
    Router::new()
        .route("/.live", get(stream_build_status))
        .route("/.edit", post(forward_editor_request))
        .route("/.export", post(export))
        .route("/.pdf", post(convert_dropped_pdf))
        .route(&format!("/{EDITOR_PAGE}"), get(serve_editor))
        .fallback(get(serve_page))
        .with_state(state)
        .layer(from_fn(reject_foreign_hosts))
}

/// Passes a request from the editor to the main loop, and waits for the response. The token guards
/// against cross-site requests: only our pages know it, and a browser only sends such a header to
/// another website with that website's consent.
async fn forward_editor_request(State(state): State<ServerState>, request: Request) -> Response {
    if !has_token(request.headers(), &state.token) {
        return (StatusCode::FORBIDDEN, WRONG_TOKEN).into_response();
    }
    let Ok(body) = to_bytes(request.into_body(), REQUEST_BYTES_MAX).await else {
        let limit = REQUEST_BYTES_MAX >> 20;
        let message = format!("this change is larger than {limit} MB, so it was not saved\n");
        return (StatusCode::PAYLOAD_TOO_LARGE, message).into_response();
    };

    let (reply, response) = oneshot::channel();
    let editor_request = EditorRequest {
        body: body.to_vec(),
        reply,
    };
    let _ = state
        .event_sender
        .send(WatchEvent::EditorRequest(editor_request));
    match response.await {
        Ok(response) => serde_json::to_string(&response)
            .expect("a response is JSON")
            .into_response(),
        Err(_) => StatusCode::SERVICE_UNAVAILABLE.into_response(),
    }
}

/// Responds with the deck as one file, in the format that the body names.
async fn export(State(state): State<ServerState>, headers: HeaderMap, format: String) -> Response {
    if !has_token(&headers, &state.token) {
        return (StatusCode::FORBIDDEN, WRONG_TOKEN).into_response();
    }
    let deck = state.deck_updates.borrow().clone();
    let exported = tokio::task::spawn_blocking(move || {
        let mut warnings = Vec::new();
        (export_deck(deck.inputs(), &format, &mut warnings), warnings)
    });
    match exported.await {
        Ok((Ok((name, bytes)), warnings)) => {
            let [name, warnings] = [name, warnings.join("\n")]
                .map(|it| utf8_percent_encode(&it, NON_ALPHANUMERIC).to_string());
            let headers = [("x-synod-name", name), ("x-synod-warnings", warnings)];
            (headers, bytes).into_response()
        }
        Ok((Err(message), _)) => (StatusCode::UNPROCESSABLE_ENTITY, message).into_response(),
        Err(_) => StatusCode::INTERNAL_SERVER_ERROR.into_response(),
    }
}

/// Responds with the pages of the PDF in the body, which is Base64, or asks which part of them is
/// the slide. The query has the answer. Changes nothing.
async fn convert_dropped_pdf(State(state): State<ServerState>, request: Request) -> Response {
    if !has_token(request.headers(), &state.token) {
        return (
            StatusCode::FORBIDDEN,
            "could not be uploaded; reload the page",
        )
            .into_response();
    }
    let part = request.uri().query().unwrap_or_default().to_string();
    let body = to_bytes(request.into_body(), REQUEST_BYTES_MAX).await;
    let Some(bytes) = body.ok().and_then(|body| BASE64_STANDARD.decode(body).ok()) else {
        return (StatusCode::BAD_REQUEST, "could not be uploaded; try again").into_response();
    };
    match tokio::task::spawn_blocking(move || pdf_reader::convert_or_ask(bytes, &part)).await {
        Ok(Ok(reply)) => serde_json::json!(reply).to_string().into_response(),
        Ok(Err(error)) => (StatusCode::UNPROCESSABLE_ENTITY, error.to_string()).into_response(),
        Err(_) => StatusCode::INTERNAL_SERVER_ERROR.into_response(),
    }
}

/// Serves the editor. The deck's own scripts have the same origin, and must not read its token:
/// they can neither fetch nor frame it, and lose their hold on a window that shows it.
async fn serve_editor(State(state): State<ServerState>, headers: HeaderMap) -> Response {
    let is_window = (headers.get("sec-fetch-dest")).is_some_and(|it| it == "document");
    let has_own_scripts = state.deck_updates.borrow().has_own_templates();
    if !is_window && has_own_scripts {
        return (
            StatusCode::FORBIDDEN,
            "the editor must be opened in its own tab or window\n",
        )
            .into_response();
    }
    let page = live::render_editor_page(&state.token, &state.deck_key, has_own_scripts);
    let page = text_response("text/html; charset=utf-8", page);
    let headers = [
        ("cross-origin-opener-policy", "same-origin"),
        ("x-frame-options", "SAMEORIGIN"),
    ];
    (headers, page).into_response()
}

/// Rejects requests that were sent to another host name, because these could come from a malicious
/// website: it can make its own name lead to this machine (DNS rebinding).
pub async fn reject_foreign_hosts(request: Request, next: Next) -> Response {
    let host = request
        .headers()
        .get(header::HOST)
        .and_then(|host| host.to_str().ok());
    if host.is_some_and(is_loopback_host) {
        next.run(request).await
    } else {
        (StatusCode::MISDIRECTED_REQUEST, FOREIGN_HOST_HELP).into_response()
    }
}

/// Returns whether a `Host` header names this machine. No website can have one of these names. Any
/// port is accepted: browsers leave out port 80, and a forwarded port has another number.
fn is_loopback_host(host: &str) -> bool {
    let (name, port) = host.rsplit_once(':').unwrap_or((host, "0"));
    // The last colon may belong to `[::1]`.
    let name = if port.parse::<u16>().is_ok() {
        name
    } else {
        host
    };
    ["127.0.0.1", "localhost", "[::1]"]
        .iter()
        .any(|known| name.eq_ignore_ascii_case(known))
}

/// Sends the status of the deck as server-sent events: at once, and after each build.
async fn stream_build_status(State(state): State<ServerState>) -> impl IntoResponse {
    let events = WatchStream::new(state.deck_updates).map(move |deck| {
        let status = LiveStatus {
            overwritten: state.overwritten.borrow().clone(),
            ..deck.status()
        };
        serde_json::to_string(&status).map(|json| Event::default().data(json))
    });
    // A proxy that compresses responses would buffer the events.
    let headers = [(header::CACHE_CONTROL, "no-cache, no-transform")];
    (headers, Sse::new(events).keep_alive(KeepAlive::default()))
}

/// Serves a page or a script by its name. Nothing else is available.
async fn serve_page(State(state): State<ServerState>, request: Request) -> Response {
    let path = request.uri().path().trim_start_matches('/');
    if let Some((_, script)) = EDITOR_SCRIPTS.iter().find(|(name, _)| *name == path) {
        return text_response("text/javascript; charset=utf-8", (*script).to_string());
    }

    // A page in a frame, as in the presenter window, is not editable.
    let destination = request.headers().get("sec-fetch-dest");
    let is_page = destination.is_none_or(|it| it == "document");
    let token = if is_page { &state.token } else { "" };

    let deck = state.deck_updates.borrow().clone();
    let is_thumbnail = request.uri().query() == Some(THUMBNAIL_QUERY);
    match deck.render_page(path, request.uri().query(), token) {
        Some(page) => {
            if !is_thumbnail {
                state.open.mark_most_recently_served(path);
            }
            text_response("text/html; charset=utf-8", page)
        }
        // An edit can remove a slide while its thumbnail is being requested, which is no error.
        None if is_thumbnail => StatusCode::NO_CONTENT.into_response(),
        None => {
            let response = match live::render_missing_page(path) {
                Some(page) => text_response("text/html; charset=utf-8", page),
                None => "page not found\n".into_response(),
            };
            (StatusCode::NOT_FOUND, response).into_response()
        }
    }
}

fn text_response(content_type: &'static str, text: String) -> Response {
    let headers = [
        (header::CONTENT_TYPE, content_type),
        (header::CACHE_CONTROL, "no-store"),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    ];
    (headers, text).into_response()
}

#[cfg(test)]
mod tests {
    use super::is_loopback_host;

    #[test]
    fn only_names_that_no_website_can_have_are_those_of_this_machine() {
        for host in [
            "localhost",
            "localhost:8000",
            "127.0.0.1:80",
            "LOCALHOST:9",
            "[::1]",
            "[::1]:9",
        ] {
            assert!(is_loopback_host(host), "{host}");
        }
        for host in [
            "",
            ":8000",
            "example.org",
            "example.org:8000",
            "localhost.example.org:8000",
            "127.0.0.1.example.org",
            "localhost:8000.example.org",
            "localhost@example.org",
            "127.0.0.2",
            "192.168.0.1:8000",
        ] {
            assert!(!is_loopback_host(host), "{host}");
        }
    }
}
