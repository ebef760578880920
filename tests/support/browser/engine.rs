//! Runs scenarios in browsers, and fails if a browser reports an error.
//!
//! Starting a browser takes several seconds, so after a scenario has passed, its browser is cleared
//! and runs the next one. After a failure it is not reused, so one scenario cannot affect another.

use crate::browser::decks::{bank_output_dir, repository_root, simulated_output_dir};
use crate::browser::programs;
use fantoccini::actions::{InputSource, KeyAction, KeyActions};
use fantoccini::elements::Element;
use fantoccini::error::CmdError;
use fantoccini::wd::{Capabilities, WebDriverCompatibleCommand};
use fantoccini::{Client, ClientBuilder, Locator};
use hyper_util::client::legacy::connect::HttpConnector;
use serde_json::{Value, json};
use std::fs::{self, File};
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::ptr::fn_addr_eq;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, Instant};
use tempfile::TempDir;
use tokio::runtime::{Builder, Runtime};

/// One script may make hundreds of clicks, which takes minutes on a busy machine.
const SCRIPT_TIMEOUT: Duration = Duration::from_mins(12);
/// How long it may take to clear a browser for the next test. After that, a new one is started.
const RESET_TIMEOUT: Duration = Duration::from_secs(30);

/// The timeout for a page to respond. It is generous, so that only a hang exceeds it, however busy
/// the machine is.
pub const TIMEOUT: Duration = Duration::from_secs(240);

/// The shortest and the longest pause between two polls.
const POLL_MIN: Duration = Duration::from_millis(20);
const POLL_MAX: Duration = Duration::from_millis(100);

/// Whether the page and its fonts have loaded, which also means that its scripts have started.
const HAS_LOADED: &str = "document.readyState === 'complete' && document.fonts.status === 'loaded'";

/// A script for a promise that the page has settled, as `web/shared/busy.js` defines it. A page draws in
/// the frame after a change, so it looks again then. During a transition from another page, the
/// browser lets no click through.
const IS_SETTLED: &str = "((isIdle) => isIdle() && (document.hidden ||
    new Promise(requestAnimationFrame).then(isIdle)))(() => !document.documentElement.dataset.busy &&
    !document.getAnimations().some((it) => it.effect?.pseudoElement?.includes('view-transition')))";

/// A browser engine and how to start it.
pub struct Engine {
    pub name: &'static str,
    /// The command that starts the driver, if it is not started directly.
    launcher: &'static [&'static str],
    driver: &'static str,
    arguments: &'static [&'static str],
    capabilities: fn(Scripts) -> Value,
}

/// The initial size of the window in each scenario.
const WIDTH: u32 = 1280;
const HEIGHT: u32 = 860;

/// Whether pages may run scripts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Scripts {
    On,
    Off,
}

/// Chromium without its user interface: the same tests take a third less time.
pub const CHROMIUM: Engine = Engine {
    name: "chromium",
    launcher: &[],
    driver: "chromedriver",
    arguments: &[],
    capabilities: |scripts| chromium_capabilities(&programs::headless_chrome(), scripts),
};

/// The full Chromium, which can hide a window and switch scripts off.
pub const FULL_CHROMIUM: Engine = Engine {
    capabilities: |scripts| chromium_capabilities(&programs::chrome(), scripts),
    ..CHROMIUM
};

/// Chromium with a log of its requests, which slows every page down.
pub const LOGGING_CHROMIUM: Engine = Engine {
    capabilities: |scripts| {
        let mut capabilities = (CHROMIUM.capabilities)(scripts);
        capabilities["goog:loggingPrefs"]["performance"] = json!("ALL");
        capabilities
    },
    ..CHROMIUM
};

pub const FIREFOX: Engine = Engine {
    name: "firefox",
    launcher: &[],
    driver: "geckodriver",
    arguments: &["--log", "info", "--allow-system-access"],
    capabilities: firefox_capabilities,
};

/// WebKit has no headless mode, and each of its browsers needs a display of its own. An X display
/// has only one selection, so selecting a text in one browser would deselect that in another.
pub const WEBKIT: Engine = Engine {
    name: "webkit",
    launcher: &["xvfb-run", "--auto-servernum"],
    driver: "WebKitWebDriver",
    arguments: &[],
    capabilities: webkit_capabilities,
};

/// An open browser.
pub struct Browser {
    pub client: Client,
    pub engine: &'static Engine,
    /// Whether a scenario of the player runs on the baked slides, and not on the simulator.
    pub tests_replayer: bool,
    driver_log: PathBuf,
}

/// A browser with everything that it needs to run.
struct Session {
    browser: Browser,
    scripts: Scripts,
    runtime: Runtime,
    _driver: Driver,
}

/// Cleared browsers that are ready for the next scenario.
static IDLE_SESSIONS: Mutex<Vec<Session>> = Mutex::new(Vec::new());

/// Runs a scenario in a browser that has no windows, storage or settings left from earlier
/// scenarios. Fails if the browser reports an error meanwhile.
pub fn run_scenario(
    engine: &'static Engine,
    scripts: Scripts,
    scenario: &impl AsyncFn(&mut Browser),
) {
    let session = take_idle_session(engine, scripts);
    let mut session = session.unwrap_or_else(|| Session::start(engine, scripts));
    let browser = &mut session.browser;
    let errors = session.runtime.block_on(async {
        scenario(browser).await;
        browser.take_errors().await
    });
    assert!(errors.is_empty(), "{} complains: {errors:#?}", engine.name);
    // After a failed request in a second window, Firefox's driver may never answer again.
    let reset = async { tokio::time::timeout(RESET_TIMEOUT, browser.reset()).await };
    match session.runtime.block_on(reset) {
        Ok(Ok(())) => IDLE_SESSIONS
            .lock()
            .expect("nothing panics here")
            .push(session),
        failure => println!("{} is not used again: {failure:?}", engine.name),
    }
}

/// Returns whether a message reports a lost live-reload connection. That is harmless: the server
/// ends with its scenario, while the page may still be open.
fn is_live_reload_disconnect(message: &str) -> bool {
    message.contains("/.live - Failed to load resource: net::ERR_")
}

/// Returns how long to wait for a condition. While working on a failing test, nobody wants to wait
/// for minutes.
fn wait_timeout() -> Duration {
    std::env::var("SYNOD_TIMEOUT").map_or(TIMEOUT, |seconds| {
        Duration::from_secs(seconds.parse().expect("SYNOD_TIMEOUT is in seconds"))
    })
}

/// Takes a cleared browser from an earlier scenario, if there is one.
fn take_idle_session(engine: &Engine, scripts: Scripts) -> Option<Session> {
    let mut idle = IDLE_SESSIONS.lock().expect("nothing panics here");
    // Tests run engine by engine, so the browsers of other engines are no longer needed.
    let is_same = |other: &Engine| fn_addr_eq(other.capabilities, engine.capabilities);
    idle.retain(|one| is_same(one.browser.engine) && one.scripts == scripts);
    idle.pop()
}

impl Session {
    fn start(engine: &'static Engine, scripts: Scripts) -> Session {
        let runtime = Builder::new_current_thread().enable_all().build();
        let runtime = runtime.expect("a runtime can be made");
        let (driver, port, output) = start_driver(engine);
        let Value::Object(mut capabilities) = (engine.capabilities)(scripts) else {
            unreachable!()
        };
        let timeouts = json!({
            "script": SCRIPT_TIMEOUT.as_millis(),
            "pageLoad": TIMEOUT.as_millis(),
        });
        capabilities.insert("timeouts".to_string(), timeouts);
        let client = runtime.block_on(async {
            let client = ClientBuilder::new(HttpConnector::new())
                .capabilities(Capabilities::from_iter(capabilities))
                .connect(&format!("http://127.0.0.1:{port}"))
                .await
                .unwrap_or_else(|error| panic!("{} does not start: {error}", engine.name));
            client
                .set_window_size(WIDTH, HEIGHT)
                .await
                .expect("a window can be sized");
            client
        });
        Session {
            browser: Browser {
                client,
                engine,
                tests_replayer: false,
                driver_log: output,
            },
            scripts,
            runtime,
            _driver: driver,
        }
    }
}

impl Browser {
    /// Closes all windows but an empty one, and deletes everything that pages have stored.
    async fn reset(&mut self) -> Result<(), CmdError> {
        self.tests_replayer = false;
        match self.engine.name {
            "chromium" => {
                let everything = json!({ "origin": "*", "storageTypes": "all" });
                self.send_cdp_command("Storage.clearDataForOrigin", everything)
                    .await;
            }
            "firefox" => {
                let context = |name| VendorCommand {
                    path: "moz/context",
                    body: json!({ "context": name }),
                };
                self.client.issue_cmd(context("chrome")).await?;
                self.client.execute_async(CLEAR_FIREFOX, Vec::new()).await?;
                self.client.issue_cmd(context("content")).await?;
            }
            _ => {
                // All pages opened from disk share their storage.
                self.client
                    .goto(&format!("file://{}", self.driver_log.display()))
                    .await?;
                self.client
                    .execute("localStorage.clear()", Vec::new())
                    .await?;
            }
        }
        let used = self.client.windows().await?;
        let new = self.client.new_window(true).await?.handle;
        for window in used {
            self.client.switch_to_window(window).await?;
            self.client.close_window().await?;
        }
        self.client.switch_to_window(new).await?;
        if !self.needs_error_listener() {
            self.take_errors().await;
        }
        self.client.set_window_size(WIDTH, HEIGHT).await
    }

    /// Returns the output folder of the bank deck, built for this engine.
    pub fn bank_deck_dir(&self) -> &'static Path {
        bank_output_dir(self.needs_error_listener())
    }

    /// Returns that of the same deck with the simulator on every slide.
    pub fn simulated_deck_dir(&self) -> &'static Path {
        simulated_output_dir(self.needs_error_listener())
    }

    /// Returns the one of these two that has the player under test.
    pub fn player_deck_dir(&self) -> &'static Path {
        if self.tests_replayer {
            self.bank_deck_dir()
        } else {
            self.simulated_deck_dir()
        }
    }

    /// Returns whether pages need the injected error listener, because the engine does not expose
    /// its console to its driver.
    pub fn needs_error_listener(&self) -> bool {
        self.engine.name == "webkit"
    }

    /// Opens a page and waits until it has loaded, because drivers sometimes return earlier.
    pub async fn open(&self, url: &str) {
        self.client
            .goto(url)
            .await
            .unwrap_or_else(|error| panic!("{url}: {error}"));
        self.wait_for(HAS_LOADED).await;
    }

    /// Waits until the page has nothing left to do: no run plays, no slide loads, and nothing is
    /// being saved. After that, a test can also be sure that something has not happened.
    pub async fn wait_until_settled(&self) {
        self.wait_for(&format!("{HAS_LOADED} && {IS_SETTLED}"))
            .await;
    }

    /// Changes the fragment of the address. Unlike a link, this also reaches the page if that has
    /// just written the same one, and the page has reacted when it returns.
    pub async fn go_to_fragment(&self, fragment: &str) {
        let script = format!(
            "(history.replaceState(history.state, '', '{fragment}'),
              dispatchEvent(new HashChangeEvent('hashchange', {{ newURL: location.href }})))"
        );
        self.eval(&script).await;
    }

    /// Evaluates a JavaScript expression and returns its value. The page's content security policy
    /// does not apply to it.
    pub async fn eval(&self, script: &str) -> Value {
        let result = self
            .client
            .execute(&format!("return {script};"), Vec::new())
            .await;
        result.unwrap_or_else(|error| panic!("{script}: {error}"))
    }

    /// Polls until a JavaScript expression is true.
    pub async fn wait_for(&self, condition: &str) {
        let start = Instant::now();
        loop {
            // During a change of page, a script may fail because there is no page to run it in.
            let result = self
                .client
                .execute(&format!("return {condition};"), Vec::new())
                .await;
            if result
                .as_ref()
                .is_ok_and(|answer| *answer == Value::Bool(true))
            {
                return;
            }
            if start.elapsed() >= wait_timeout() {
                let address = self.client.current_url().await.map(String::from);
                let script = "return [{ ...document.documentElement.dataset }, \
                    document.body.innerText.slice(0, 2000)];";
                let shown = self.client.execute(script, Vec::new()).await;
                panic!("{condition} at {address:?}: {result:?}\nThe page shows: {shown:?}");
            }
            // Each poll takes processor time from the other tests, so long waits poll less often.
            tokio::time::sleep((start.elapsed() / 10).clamp(POLL_MIN, POLL_MAX)).await;
        }
    }

    /// Waits until the slide `state` has loaded and its script has started. A slide may be shown in
    /// a frame above another page; then the URL is reloaded, which opens the slide itself.
    pub async fn wait_for_slide(&self, state: u32) {
        let is_there = format!("document.querySelector('main[data-slide=\"{state}\"]')");
        let is_below = "document.documentElement.hasAttribute('data-stays')";
        self.wait_for(&format!("!!{is_there} && {HAS_LOADED}"))
            .await;
        if self.eval(is_below).await == json!(true) {
            self.client.refresh().await.expect("a page can be reloaded");
            self.wait_for(&format!("!!{is_there} && {HAS_LOADED} && !{is_below}"))
                .await;
        }
    }

    /// Waits for an element and returns it, without using a script.
    pub async fn find_element(&self, selector: &str) -> Element {
        let start = Instant::now();
        loop {
            // During a change of page, an engine may respond with any error.
            match self.client.find(Locator::Css(selector)).await {
                Ok(element) => return element,
                Err(error) => assert!(start.elapsed() < TIMEOUT, "{selector}: {error}"),
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }

    pub async fn click(&self, selector: &str) {
        let clicked = self.find_element(selector).await.click().await;
        clicked.unwrap_or_else(|error| panic!("{selector}: {error:?}"));
    }

    /// Presses keys one after another, like a person would.
    pub async fn press_keys(&self, keys: &str) {
        for key in keys.chars() {
            let press = KeyActions::new("keyboard".to_string())
                .then(KeyAction::Down { value: key })
                .then(KeyAction::Up { value: key });
            self.client
                .perform_actions(press)
                .await
                .expect("a key can be pressed");
        }
    }

    pub async fn text_content(&self, selector: &str) -> String {
        let script = format!("document.querySelector('{selector}').textContent.trim()");
        self.eval(&script)
            .await
            .as_str()
            .unwrap_or_default()
            .to_string()
    }

    /// Returns the errors and policy violations that the engine has reported since the last call.
    pub async fn take_errors(&mut self) -> Vec<String> {
        if self.engine.name == "chromium" {
            return self
                .take_log("browser")
                .await
                .into_iter()
                .filter(|entry| entry["level"] != "DEBUG" && entry["level"] != "INFO")
                .map(|entry| entry["message"].as_str().unwrap_or_default().to_string())
                .filter(|message| !is_live_reload_disconnect(message))
                .collect();
        }
        if self.needs_error_listener() {
            let script = "[sessionStorage.complaints, sessionStorage.removeItem('complaints')][0]";
            let heard = self.eval(script).await;
            return heard
                .as_str()
                .unwrap_or_default()
                .lines()
                .map(str::to_string)
                .collect();
        }
        // Firefox writes to its driver's output.
        let text = fs::read(&self.driver_log).expect("the driver's output is there");
        fs::write(&self.driver_log, "").expect("it is ours");
        String::from_utf8_lossy(&text)
            .lines()
            .filter(|line| {
                let own = [
                    "RSLoader",
                    "resource://",
                    "chrome://",
                    // Its actors complain when a frame or a tab's process goes away while they talk.
                    "JSWindowActor",
                    "JSProcessActor",
                    // Our scripts log nothing, and an exception in them is a "JavaScript error".
                    "console.error: [Exception...",
                ];
                let is_of_the_engine = own.iter().any(|word| line.contains(word));
                let mistake = [
                    "JavaScript error",
                    "console.error",
                    "Content-Security-Policy",
                ];
                mistake.iter().any(|word| line.contains(word)) && !is_of_the_engine
            })
            .map(str::to_string)
            .collect()
    }

    /// Returns the entries that one of Chromium's logs has gained since the last call.
    pub async fn take_log(&self, kind: &str) -> Vec<Value> {
        let command = VendorCommand {
            path: "se/log",
            body: json!({ "type": kind }),
        };
        let answer = self
            .client
            .issue_cmd(command)
            .await
            .expect("chromedriver keeps logs");
        answer.as_array().cloned().unwrap_or_default()
    }

    /// Waits for the next animation frame.
    pub async fn wait_for_animation_frame(&self) {
        let next = "new Promise((done) => requestAnimationFrame(() => done(true)))";
        self.eval(next).await;
    }

    /// Sets the size of the window.
    pub async fn resize_window(&self, width: u32, height: u32) {
        self.client
            .set_window_size(width, height)
            .await
            .expect("a window can be sized");
        // A page redraws its picture after the frame in which it learns of its new size.
        self.wait_for_animation_frame().await;
        self.wait_for_animation_frame().await;
    }

    /// Emulates a viewport of any size, such as a phone or a zoomed window. Only Chromium can: the
    /// others get a window of about that size, whose frame takes a part.
    pub async fn set_viewport(&self, width: u32, height: u32) {
        if self.engine.name != "chromium" {
            return self.resize_window(width, height + 90).await;
        }
        let size =
            json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": false });
        self.send_cdp_command("Emulation.setDeviceMetricsOverride", size)
            .await;
        self.wait_for_animation_frame().await;
    }

    /// Sends a command of the Chrome DevTools Protocol and returns the response.
    pub async fn send_cdp_command(&self, command: &str, params: Value) -> Value {
        let body = json!({ "cmd": command, "params": params });
        let command = VendorCommand {
            path: "goog/cdp/execute",
            body,
        };
        self.client
            .issue_cmd(command)
            .await
            .expect("chromedriver speaks to the page")
    }
}

const CLEAR_FIREFOX: &str = "const [done] = arguments;
    Services.clearData.deleteData(Ci.nsIClearDataService.CLEAR_ALL, () => done());";

/// A command that only one engine supports.
#[derive(Debug)]
struct VendorCommand {
    path: &'static str,
    body: Value,
}

impl WebDriverCompatibleCommand for VendorCommand {
    fn endpoint(
        &self,
        base: &url::Url,
        session: Option<&str>,
    ) -> Result<url::Url, url::ParseError> {
        base.join(&format!(
            "session/{}/{}",
            session.unwrap_or_default(),
            self.path
        ))
    }

    fn method_and_body(&self, _: &url::Url) -> (http::Method, Option<String>) {
        (http::Method::POST, Some(self.body.to_string()))
    }
}

/// A driver and its browser. They end when this is dropped or when the tests end, in whatever way,
/// because their standard input is then closed.
struct Driver(Child);

/// Runs a command until standard input is closed, then ends everything it has started and deletes
/// its temporary files.
const UNTIL_INPUT_ENDS: &str = "\"$@\" & read -r _; trap '' TERM; kill 0; wait; \
    until rm -rf \"$TMPDIR\"; do sleep 0.1; done";

impl Drop for Driver {
    fn drop(&mut self) {
        drop(self.0.stdin.take());
        let _ = self.0.wait();
    }
}

/// Starts the WebDriver server of an engine. Returns it with its port and the path of its log.
fn start_driver(engine: &Engine) -> (Driver, u16, PathBuf) {
    static NTH: AtomicU32 = AtomicU32::new(0);
    let program = programs::driver(engine.driver);
    let port = TcpListener::bind("127.0.0.1:0").and_then(|free| free.local_addr());
    let port = port.expect("a port is free").port();
    let folder = repository_root().join("target/browser-tests");
    fs::create_dir_all(&folder).expect("target can be written");
    let nth = NTH.fetch_add(1, Ordering::Relaxed);
    let output = folder.join(format!("{}-{nth}.log", engine.name));
    let log = || {
        Stdio::from(
            File::options()
                .create(true)
                .append(true)
                .open(&output)
                .expect("log"),
        )
    };
    fs::write(&output, "").expect("target can be written");
    let temporary = TempDir::new().expect("a folder can be made").keep();
    let mut shell = Command::new("sh");
    shell.args(["-c", UNTIL_INPUT_ENDS, "sh"]);
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(&mut shell, 0);
    // Output to a file is buffered, so without `stdbuf` we would only see Firefox's errors when it
    // ends. macOS may lack it.
    if let Some(stdbuf) = programs::find("stdbuf") {
        shell.arg(stdbuf).args(["-oL", "-eL"]);
    }
    let driver = shell
        .args(engine.launcher)
        .arg(program)
        .arg(format!("--port={port}"))
        .args(engine.arguments)
        .env("TMPDIR", temporary)
        .stdin(Stdio::piped())
        .stdout(log())
        .stderr(log())
        .spawn()
        .expect("a driver starts");
    let driver = Driver(driver);
    let start = Instant::now();
    while TcpStream::connect(("127.0.0.1", port)).is_err() {
        assert!(
            start.elapsed() < TIMEOUT,
            "{} does not listen",
            engine.driver
        );
        std::thread::sleep(Duration::from_millis(20));
    }
    (driver, port, output)
}

fn chromium_capabilities(binary: &Path, scripts: Scripts) -> Value {
    // In Chromium's content settings, 1 allows and 2 blocks.
    let javascript = if scripts == Scripts::On { 1 } else { 2 };
    let mut arguments = vec![
        "--headless=new",
        "--no-sandbox",
        "--disable-gpu",
        "--disable-quic",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--disable-dev-shm-usage",
        "--window-size=1280,860",
        // Without a screen, it would say that it has no mouse.
        "--blink-settings=primaryPointerType=4,availablePointerTypes=4",
        "--disable-extensions",
        "--disable-default-apps",
        "--disable-features=PreloadTopChromeWebUI",
    ];
    if scripts == Scripts::Off {
        // Without scripts, the driver sometimes waits minutes for a page that fades into the next
        // one.
        arguments.push("--force-prefers-reduced-motion");
    }
    json!({
        "browserName": "chrome",
        "goog:chromeOptions": {
            "binary": binary,
            "args": arguments,
            "prefs": { "profile.managed_default_content_settings.javascript": javascript },
        },
        "goog:loggingPrefs": { "browser": "ALL" },
    })
}

fn firefox_capabilities(scripts: Scripts) -> Value {
    json!({
        "browserName": "firefox",
        "moz:firefoxOptions": {
            "binary": programs::require(&["firefox-esr", "firefox"]),
            "args": ["-headless"],
            "prefs": {
                "javascript.enabled": scripts == Scripts::On,
                "devtools.console.stdout.content": true,
                // Do not load remote settings, because there is no network.
                "services.settings.server": "data:,",
                // Drivers disable this by default, but readers have it enabled.
                "security.fileuri.strict_origin_policy": true,
                // Readers have the back/forward cache. The driver's own listeners would prevent it.
                "browser.sessionhistory.max_total_viewers": 8,
                "docshell.shistory.bfcache.allow_unload_listeners": true,
            },
        },
    })
}

fn webkit_capabilities(scripts: Scripts) -> Value {
    let browser = ["4.1", "4.0", "6.0"]
        .map(|version| {
            format!(
                "/usr/lib/{}-linux-gnu/webkit2gtk-{version}/MiniBrowser",
                std::env::consts::ARCH
            )
        })
        .into_iter()
        .find(|path| Path::new(path).exists());
    let mut arguments = vec!["--automation"];
    if scripts == Scripts::Off {
        arguments.push("--enable-javascript-markup=0");
    }
    json!({
        "browserName": "MiniBrowser",
        "webkitgtk:browserOptions": {
            "binary": browser.expect("there is no MiniBrowser; `tests/run` installs it"),
            "args": arguments,
        },
    })
}
