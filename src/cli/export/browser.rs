//! Lets a browser that is installed on this machine draw or print a page, without opening a window.
//! Synod has just made that page, and it loads nothing from elsewhere.

use crate::cli::core::fs::disk::io_failure;
use crate::cli::core::fs::temporary::create_private_folder;
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::export::pixels::Pixels;
use crate::cli::failure::Failure;
use std::io::BufRead;
#[cfg(unix)]
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};
use std::{fs, io};
use tempfile::TempDir;
use url::Url;

/// The environment variable that names a browser. Other tools use it too.
const BROWSER_VARIABLE: &str = "CHROME_PATH";
/// The names of browsers to look for on the `PATH`.
const EXECUTABLE_NAMES: [&str; 11] = [
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
    "chrome",
    "microsoft-edge",
    "microsoft-edge-stable",
    "msedge",
    "brave-browser",
    "brave",
    "chromium-headless-shell",
];
/// Where browsers are installed on macOS and Windows. Relative paths start at the home folder.
const INSTALL_PATHS: [&str; 16] = [
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
    "/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge",
    "C:/Program Files/Google/Chrome/Application/chrome.exe",
    "C:/Program Files (x86)/Google/Chrome/Application/chrome.exe",
    "C:/Program Files (x86)/Microsoft/Edge/Application/msedge.exe",
    "C:/Program Files/Microsoft/Edge/Application/msedge.exe",
    "Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "Applications/Chromium.app/Contents/MacOS/Chromium",
    "Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge",
    "AppData/Local/Google/Chrome/Application/chrome.exe",
    "AppData/Local/Chromium/Application/chrome.exe",
    "/Applications/Brave Browser.app/Contents/MacOS/Brave Browser",
    "Applications/Brave Browser.app/Contents/MacOS/Brave Browser",
    "C:/Program Files/BraveSoftware/Brave-Browser/Application/brave.exe",
    "AppData/Local/BraveSoftware/Brave-Browser/Application/brave.exe",
];
const COMMON_FLAGS: [&str; 14] = [
    "--headless",
    "--disable-gpu",
    "--hide-scrollbars",
    "--no-first-run",
    "--no-default-browser-check",
    "--disable-extensions",
    "--disable-background-networking",
    "--disable-component-update",
    "--force-color-profile=srgb",
    // Older browsers draw as many pixels as the screen of this machine has.
    "--force-device-scale-factor=1",
    // A browser that starts itself again loses our standard output.
    "--do-not-de-elevate",
    "--edge-skip-compat-layer-relaunch",
    // Otherwise, a new profile may wait for the password of the system's keychain.
    "--use-mock-keychain",
    "--password-store=basic",
];
/// How long a browser may take. Only one that hangs takes minutes.
const RENDER_TIMEOUT: Duration = Duration::from_secs(240);
/// How long it may take until a browser uses its profile, even if it relaunches itself.
const STARTUP_TIMEOUT: Duration = Duration::from_secs(20);
/// How long a browser may take to end when its file is complete. Some never do, such as Chrome on a
/// Mac while one of its windows is open.
const EXIT_TIMEOUT: Duration = Duration::from_secs(2);
/// How often to check whether it is done.
const POLL_INTERVAL: Duration = Duration::from_millis(20);
/// The files by which a running browser keeps others away from its profile.
const PROFILE_LOCK_FILES: [&str; 2] = ["SingletonLock", "lockfile"];

/// How many elements are side by side when several are drawn on one page.
const SHEET_COLUMNS: usize = 4;
/// The size of something that a browser draws, in pixels.
#[derive(Clone, Copy, Debug)]
pub struct Size {
    pub width: u32,
    pub height: u32,
}

/// The height that a browser may take from a window for itself, in pixels.
pub const WINDOW_CHROME_HEIGHT: u32 = 200;

/// A browser, with a folder for the pages that it draws.
pub struct Browser {
    program: PathBuf,
    folder: TempDir,
    /// Whether it runs without its sandbox, on pages in the home folder.
    is_confined: bool,
}

/// A file that a browser has made from a page.
pub struct Rendered {
    pub bytes: Vec<u8>,
    /// The pages of the slides that had to shrink until they are hard to read.
    small_slides: Vec<String>,
}

impl Rendered {
    /// Returns advice about the slides that are whole, but hard to read.
    pub fn advice(&self) -> Option<String> {
        let (subject, pronoun) = match self.small_slides.as_slice() {
            [] => return None,
            [page] => (format!("{page} has"), "it"),
            pages => (format!("{} have", pages.join(", ")), "each"),
        };
        Some(format!(
            "to fit on a sheet, {subject} text of less than 8 pt; split {pronoun} into several \
             slides"
        ))
    }
}

/// A kind of file that browsers make from a page.
struct OutputFormat {
    /// The flag that requests it, and the name of the file.
    flag_and_file: (&'static str, &'static str),
    /// The last bytes of every such file that is complete.
    trailer: &'static [u8],
}

/// A PNG file ends with the chunk `IEND` and its fixed checksum.
const PNG: OutputFormat = OutputFormat {
    flag_and_file: ("--screenshot", "made.png"),
    trailer: b"IEND\xAEB`\x82",
};
const PDF: OutputFormat = OutputFormat {
    flag_and_file: ("--print-to-pdf", "made.pdf"),
    trailer: b"%%EOF",
};
/// The document after its scripts have run. Browsers write it to their standard output.
const DOM: OutputFormat = OutputFormat {
    flag_and_file: ("--dump-dom", "made.html"),
    trailer: b"</html>",
};

impl Browser {
    /// Finds a browser, and creates its folder. That is not beside the deck, because a killed
    /// command leaves it behind, and its pages may have speaker notes.
    pub fn find_installed() -> Result<Browser, Failure> {
        let program = find_browser_executable().ok_or_else(|| {
            Failure::System(format!(
                "this needs Chromium, Chrome or Edge, but none was found; install one, or set \
                 {BROWSER_VARIABLE} to its path"
            ))
        })?;

        let parent = std::env::temp_dir();
        let folder = create_private_folder(&parent)
            .map_err(|error| io_failure("write", &parent, &error.kind().into()))?;
        Ok(Browser {
            program,
            folder,
            is_confined: false,
        })
    }

    /// Writes a page into the folder.
    pub fn write_temporary_page(&self, name: &str, html: &[u8]) -> Result<(), Failure> {
        let path = self.folder.path().join(name);
        fs::write(&path, html).map_err(|error| io_failure("write", &path, &error))
    }

    /// Draws a page in a window of this size, as a PNG file. Its lower edge may be empty.
    pub fn screenshot(
        &mut self,
        page: &str,
        size: Size,
        extra_flags: &[&str],
    ) -> Result<Vec<u8>, Failure> {
        let window = format!("--window-size={},{}", size.width, size.height);
        let flags = [&[window.as_str()], extra_flags].concat();
        Ok(self.render_page_with_fallback(&PNG, &flags, page)?.bytes)
    }

    /// Draws elements of this size, and returns each of them; `None` where the browser has drawn
    /// something else. They are all on one page, because starting a browser takes longer than
    /// drawing.
    pub fn screenshot_elements(
        &mut self,
        elements: &[String],
        size: Size,
        style: &str,
    ) -> Result<Vec<Option<Pixels>>, Failure> {
        self.write_temporary_page(
            "sheet.html",
            element_grid_html(elements, size, style).as_bytes(),
        )?;

        let rows =
            u32::try_from(elements.len().div_ceil(SHEET_COLUMNS)).expect("there are few rows");
        let window = Size {
            width: size.width * SHEET_COLUMNS as u32,
            height: size.height * rows + WINDOW_CHROME_HEIGHT,
        };
        let drawn = Pixels::decode_png(&self.screenshot("sheet.html", window, &[])?);

        let (width, height) = (size.width as usize, size.height as usize);
        let parts = (0..elements.len()).map(|index| {
            let (left, top) = (
                index % SHEET_COLUMNS * width,
                index / SHEET_COLUMNS * height,
            );
            drawn.as_ref()?.crop([left, top, width, height])
        });
        Ok(parts.collect())
    }

    /// Prints a page to a PDF file, with its headings as bookmarks.
    pub fn print_to_pdf(&mut self, page: &str) -> Result<Rendered, Failure> {
        let extra_flags = ["--no-pdf-header-footer", "--generate-pdf-document-outline"];
        self.render_page_with_fallback(&PDF, &extra_flags, page)
    }

    /// Returns the HTML of a page once it has loaded and its scripts have run.
    pub fn dump_document(&mut self, page: &str) -> Result<Rendered, Failure> {
        self.render_page_with_fallback(&DOM, &["--window-size=1280,920"], page)
    }

    /// Renders a page to a file, and returns its bytes. After a failure, it tries once more as for
    /// a confined browser.
    fn render_page_with_fallback(
        &mut self,
        output_format: &OutputFormat,
        extra_flags: &[&str],
        page: &str,
    ) -> Result<Rendered, Failure> {
        loop {
            if let Some(file) = self.render_page_once(output_format, extra_flags, page)? {
                return Ok(file);
            }

            if self.is_confined {
                let program = self.program.shown();
                return Err(Failure::System(format!(
                    "`{program}` failed to render the page; update it, or set \
                     {BROWSER_VARIABLE} to another browser"
                )));
            }
            self.switch_to_unsandboxed_fallback()?;
        }
    }

    /// Prepares for a confined browser. In a container, it often cannot create its sandbox. If it
    /// comes from Ubuntu's store, it reads only what is visible in the home folder.
    fn switch_to_unsandboxed_fallback(&mut self) -> Result<(), Failure> {
        self.is_confined = true;

        let home = std::env::home_dir().filter(|home| home.is_dir());
        let Some(Ok(folder)) = home.map(|home| create_private_folder(&home)) else {
            return Ok(());
        };

        for page in fs::read_dir(self.folder.path())
            .into_iter()
            .flatten()
            .flatten()
        {
            if page.path().is_file() {
                let copied = fs::copy(page.path(), folder.path().join(page.file_name()));
                copied.map_err(|error| io_failure("write", folder.path(), &error))?;
            }
        }

        self.folder = folder;
        Ok(())
    }

    /// Starts the browser once. Returns `None` if it makes no file.
    fn render_page_once(
        &self,
        output_format: &OutputFormat,
        extra_flags: &[&str],
        page: &str,
    ) -> Result<Option<Rendered>, Failure> {
        let folder = std::path::absolute(self.folder.path())
            .map_err(|error| io_failure("find", self.folder.path(), &error))?;

        let (name, hash) = page.split_once('#').unwrap_or((page, ""));
        let url = Url::from_file_path(folder.join(name)).map_err(|()| {
            let folder = folder.shown();
            Failure::System(format!(
                "a browser cannot open `{folder}`; use a local folder"
            ))
        })?;

        // An earlier browser may still use its profile.
        let run_folder = tempfile::Builder::new()
            .prefix("run-")
            .tempdir_in(&folder)
            .map_err(|error| io_failure("write", &folder, &error))?;
        let profile = run_folder.path().join("profile");
        let output = run_folder.path().join(output_format.flag_and_file.1);

        let mut command = Command::new(&self.program);
        command
            .args(COMMON_FLAGS)
            .args(extra_flags)
            .args((self.is_confined || is_owned_by_root(&folder)).then_some("--no-sandbox"))
            .arg(format!("--user-data-dir={}", profile.shown()));
        // The script of a page reports through its document, whatever else is made from it.
        let document = run_folder.path().join(DOM.flag_and_file.1);
        let stdout = fs::File::create(&document);
        command.stdout(stdout.map_err(|error| io_failure("write", &document, &error))?);
        command.arg(DOM.flag_and_file.0);
        if output != document {
            let (flag, _) = output_format.flag_and_file;
            command.arg(format!("{flag}={}", output.shown()));
        }
        command.arg(format!("{url}#{hash}"));

        // The file may exist before it is fully written. Only its last bytes show that it is done.
        let bytes = self.run_until_file_appears(&mut command, &profile, || {
            let file = fs::read(&output).ok()?;
            let is_complete = file.trim_ascii_end().ends_with(output_format.trailer);
            is_complete.then_some(file)
        })?;
        let small_slides = read_small_slides(&document).unwrap_or_default();
        Ok(bytes.map(|bytes| Rendered {
            bytes,
            small_slides,
        }))
    }

    /// Runs a command until `file` returns the output, and then ends it. Returns `None` if there
    /// will be no file.
    fn run_until_file_appears(
        &self,
        command: &mut Command,
        profile: &Path,
        file: impl Fn() -> Option<Vec<u8>>,
    ) -> Result<Option<Vec<u8>>, Failure> {
        let not_started = |error| self.spawn_error(&error);
        let quiet = command.stdin(Stdio::null()).stderr(Stdio::null());
        let mut browser = quiet.spawn().map_err(not_started)?;
        let started = Instant::now();

        let mut last_alive = started;
        let file = loop {
            // The status is read before the file, so a file written just before the exit is seen.
            let exit_status = browser.try_wait().map_err(not_started)?;
            let file = file();
            let has_failed = exit_status.is_some_and(|status| !status.success());
            if file.is_some() || has_failed || started.elapsed() > RENDER_TIMEOUT {
                break file;
            }

            // The process may be a script that has failed to start a browser. Or it has ended, but
            // the browser has relaunched itself. The profile tells whether a browser is there.
            let is_running = if exit_status.is_none() {
                profile.exists()
            } else {
                is_profile_locked(profile)
            };
            if is_running {
                last_alive = Instant::now();
            } else if last_alive.elapsed() > STARTUP_TIMEOUT {
                break None;
            }
            std::thread::sleep(POLL_INTERVAL);
        };

        // Give the browser a moment to end by itself and release its profile before we kill it.
        let done = Instant::now();
        while done.elapsed() < EXIT_TIMEOUT
            && (browser.try_wait().map_err(not_started)?.is_none() || is_profile_locked(profile))
        {
            std::thread::sleep(POLL_INTERVAL);
        }
        let _ = browser.kill();
        let _ = browser.wait();
        Ok(file)
    }

    fn spawn_error(&self, error: &io::Error) -> Failure {
        let program = self.program.shown();
        Failure::System(format!(
            "cannot start `{program}`: {error}; check the environment variable {BROWSER_VARIABLE}"
        ))
    }
}

impl Drop for Browser {
    /// Removes the folder. A browser that has just ended may still write to it for a moment.
    fn drop(&mut self) {
        let begun = Instant::now();
        while fs::remove_dir_all(self.folder.path()).is_err() && begun.elapsed() < EXIT_TIMEOUT {
            std::thread::sleep(POLL_INTERVAL);
        }
    }
}

/// Reads the list that `web/paper/whole.js` leaves on the root of a document.
fn read_small_slides(document: &Path) -> Option<Vec<String>> {
    let lines = io::BufReader::new(fs::File::open(document).ok()?).lines();
    let mut lines = lines.map_while(Result::ok);
    let line = lines.find(|line| line.contains("<html"))?;
    let (root, _) = line.split_once("<html")?.1.split_once('>')?;
    let (pages, _) = root.split_once(" data-too-small=\"")?.1.split_once('"')?;
    Some(pages.split(' ').map(String::from).collect())
}

/// Returns whether a running browser has locked its profile.
fn is_profile_locked(profile: &Path) -> bool {
    // `SingletonLock` is a dangling link, so it must not be followed.
    PROFILE_LOCK_FILES
        .into_iter()
        .any(|name| profile.join(name).symlink_metadata().is_ok())
}

/// Returns whether this folder of ours belongs to root, for whom browsers refuse to run with a
/// sandbox.
#[cfg(unix)]
fn is_owned_by_root(folder: &Path) -> bool {
    fs::metadata(folder).is_ok_and(|folder| folder.uid() == 0)
}

#[cfg(not(unix))]
fn is_owned_by_root(_: &Path) -> bool {
    false
}

/// Returns a page with elements of this size in a grid.
pub fn element_grid_html(elements: &[String], Size { width, height }: Size, style: &str) -> String {
    format!(
        "<!doctype html><meta charset=\"utf-8\"><style>body{{margin:0;display:grid;\
         grid:auto-flow {height}px/repeat({SHEET_COLUMNS},{width}px)}}{style}</style>{}",
        elements.concat()
    )
}

/// Finds the executable of a browser.
fn find_browser_executable() -> Option<PathBuf> {
    if let Some(named) = std::env::var_os(BROWSER_VARIABLE).filter(|named| !named.is_empty()) {
        return Some(named.into());
    }

    let folders = std::env::var_os("PATH").unwrap_or_default();
    let folders: Vec<PathBuf> = std::env::split_paths(&folders).collect();
    let named = EXECUTABLE_NAMES
        .iter()
        .flat_map(|name| folders.iter().map(move |folder| folder.join(name)));

    let home = std::env::home_dir().unwrap_or_default();
    // `join` leaves an absolute path as it is.
    named
        .chain(INSTALL_PATHS.map(|install_path| home.join(install_path)))
        .find(|path| path.is_file())
}
