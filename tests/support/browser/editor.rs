//! Drives the editor with real keys and clicks.
//!
//! Everything acts on the driver's current frame, so it also works inside the studio's page.

use crate::browser::engine::Browser;
use fantoccini::actions::{
    InputSource, KeyAction, KeyActions, MOUSE_BUTTON_LEFT, MouseActions, PointerAction,
};
use fantoccini::key::Key;
use serde_json::{Value, json};
use std::ops::Deref;
use std::time::Duration;

/// The fields on top of the slide and below it.
pub const TITLE: &str = ".overlay.title [role=textbox]";
pub const TEXT: &str = ".overlay.text [role=textbox]";
pub const NOTES: &str = ".notes [role=textbox]";
/// The text of the protocol.
pub const CODE: &str = ".code .cm-content";

/// A script for the document of the selected slide. It is undefined while there is none.
pub const SLIDE: &str =
    "document.querySelector('.frames:not(.stale) iframe:not(.loading)')?.contentDocument";

/// Collects errors, for engines that keep their console private.
const COLLECT_ERRORS: &str = "window.errors ??= ((errors) => {
    addEventListener('error', ({ message }) => errors.push(message));
    addEventListener('unhandledrejection', ({ reason }) => errors.push(`${reason}`));
    return errors;
})([])";

/// A function that finds a control by the beginning of its name. A whole name is preferred.
const FIND_CONTROL: &str = "(name) => {
    const scope = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document;
    const all = [...scope.querySelectorAll('button, summary, label, input, [role=textbox]')]
        .filter((it) => it.checkVisibility());
    const nameOf = (it) => it.getAttribute('aria-label') ?? it.textContent.trim();
    return all.find((it) => nameOf(it) === name) ?? all.find((it) => nameOf(it).startsWith(name));
}";

/// A function that notes the middle of an element, as seen from the middle of the window or of the
/// open dialog. It fails if a click there would reach neither the element nor a field on top of it.
const AIM: &str = "(element) => {
    if (!element) return false;
    const frame = element.ownerDocument === document ? null
        : element.ownerDocument.defaultView.frameElement;
    if (!frame) element.scrollIntoView({ block: 'nearest' });
    const box = element.getBoundingClientRect();
    let [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
    if (frame) {
        const outer = frame.getBoundingClientRect();
        const scale = outer.width / frame.offsetWidth;
        [x, y] = [outer.x + x * scale, outer.y + y * scale];
    }
    const origin = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body;
    const { left, top, right, bottom } = origin.getBoundingClientRect();
    window.aim = [x - (left + right) / 2, y - (top + bottom) / 2].map(Math.round);
    window.aim.push(origin === document.body ? 'body' : 'dialog[open]:last-of-type');
    const hit = document.elementFromPoint(x, y);
    return box.width > 0 && (frame ? !!hit?.closest('.sheet') : element.contains(hit));
}";

/// The editor in a browser.
#[derive(Clone, Copy)]
pub struct Editor<'a>(&'a Browser);

impl Deref for Editor<'_> {
    type Target = Browser;

    fn deref(&self) -> &Browser {
        self.0
    }
}

impl<'a> Editor<'a> {
    /// Waits for the editor in the current frame. Call it again after each load of its page.
    pub async fn attach(browser: &'a Browser) -> Editor<'a> {
        let is_ready = format!("!!{SLIDE}?.querySelector('main')");
        browser.wait_for(&is_ready).await;
        browser.eval(&format!("({COLLECT_ERRORS}, true)")).await;
        Editor(browser)
    }

    /// Makes the frame that `selector` finds the current one, and waits for the editor in it.
    pub async fn attach_in_frame(browser: &'a Browser, selector: &str) -> Editor<'a> {
        let page = format!("{}?.contentDocument", query(selector));
        let has_editor = format!("!!{page}?.querySelector('.toolbar')");
        browser.wait_for(&has_editor).await;
        let frame = browser.find_element(selector).await;
        frame.enter_frame().await.expect("a frame can be entered");
        Editor::attach(browser).await
    }
}

impl Editor<'_> {
    /// Makes the page around the editor the current frame.
    pub async fn leave_frame(&self) {
        let left = self.client.enter_parent_frame().await;
        left.expect("a frame can be left");
    }

    /// Reloads the window at once, whatever is still being saved.
    pub async fn reload(&self) {
        self.assert_no_exceptions().await;
        self.client.refresh().await.expect("a page can be reloaded");
        self.wait_for("!window.errors").await;
        Editor::attach(self.0).await;
    }

    /// Makes the server seem slow: no request reaches it until [`Editor::release_requests`].
    pub async fn hold_requests(&self) {
        self.wait_until_settled().await;
        let hold = "((send, held) => void (window.fetch = (...all) => held.then(() => send(...all))))\
            (window.fetch, new Promise((resolve) => window.release = resolve))";
        self.eval(hold).await;
    }

    pub async fn release_requests(&self) {
        self.eval("window.release()").await;
    }

    pub async fn assert_no_exceptions(&self) {
        assert_eq!(self.eval("errors").await, json!([]));
    }

    /// Types without a pause. `\n` is Enter, and `\t` is Tab.
    pub async fn type_text(&self, text: &str) {
        let keys = text.chars().map(|letter| match letter {
            '\n' => vec![Key::Return.into()],
            '\t' => vec![Key::Tab.into()],
            _ => vec![letter],
        });
        self.send_chords(keys.collect()).await;
    }

    /// Presses keys by their names, one after another: `Ctrl+End Shift+Enter`.
    pub async fn press(&self, keys: &str) {
        let chords = keys.split(' ');
        let chords = chords.map(|chord| chord.split('+').map(parse_key).collect());
        self.send_chords(chords.collect()).await;
    }

    async fn send_chords(&self, chords: Vec<Vec<char>>) {
        let mut actions = KeyActions::new("keyboard".to_string());
        for chord in chords {
            for value in chord.iter().copied() {
                actions = actions.then(KeyAction::Down { value });
            }
            for value in chord.into_iter().rev() {
                actions = actions.then(KeyAction::Up { value });
            }
        }
        let pressed = self.client.perform_actions(actions).await;
        pressed.expect("keys can be pressed");
    }

    /// Clicks the button, tab, menu item, checkbox or field whose name begins like this.
    pub async fn click_control(&self, name: &str) {
        self.wait_until_settled().await;
        self.click_at_once(&control(name)).await;
    }

    /// Clicks an element of the editor's own page.
    pub async fn click_on(&self, selector: &str) {
        self.wait_until_settled().await;
        self.click_at_once(&query(selector)).await;
    }

    /// Clicks where an element of the slide is.
    pub async fn click_on_slide(&self, selector: &str) {
        self.wait_until_settled().await;
        self.click_at_once(&query_slide(selector)).await;
    }

    pub async fn click_actor(&self, actor: &str) {
        self.click_on_slide(&format!("[data-actor='{actor}'] .shape"))
            .await;
    }

    /// Clicks the element that a script returns, even if the editor is busy.
    pub async fn click_at_once(&self, element: &str) {
        self.wait_for(&format!("({AIM})({element})")).await;
        let aim = self.eval("aim").await;
        let [x, y] = [0, 1].map(|axis| aim[axis].as_f64().expect("it is a number"));
        // Drivers disagree about the origin of coordinates in a frame, but not about an element.
        let origin = aim[2].as_str().expect("it is a selector");
        let element = self.find_element(origin).await;
        let (duration, button) = (Some(Duration::ZERO), MOUSE_BUTTON_LEFT);
        let actions = MouseActions::new("mouse".to_string())
            .then(PointerAction::MoveToElement {
                element,
                duration,
                x,
                y,
            })
            .then(PointerAction::Down { button })
            .then(PointerAction::Up { button });
        let clicked = self.client.perform_actions(actions).await;
        clicked.expect("the mouse can click");
    }

    /// Selects a slide by its position, from 1.
    pub async fn select_slide(&self, number: usize) {
        self.click_on(&thumbnail(number)).await;
        self.wait_for_selection(number).await;
    }

    /// Clicks a field, and puts the cursor at its end.
    pub async fn focus_end(&self, field: &str) {
        // A long text reaches beyond its box, which scrolls.
        self.wait_until_settled().await;
        self.click_at_once(&format!("{}?.parentElement", query(field)))
            .await;
        self.wait_for_focus(field).await;
        self.press("Ctrl+End").await;
    }

    /// Clicks a field, and types over its text.
    pub async fn replace_text(&self, field: &str, text: &str) {
        self.focus_end(field).await;
        self.press("Ctrl+a").await;
        self.type_text(text).await;
    }

    /// Pastes where the cursor is. `forms` is an object of texts by their type, and `files` is a
    /// script for a list of files. Drivers cannot fill the clipboard, so this makes the event.
    pub async fn paste(&self, forms: &Value, files: &str) {
        self.send_transfer("document.activeElement", "paste", forms, files)
            .await;
    }

    /// Drops the list of files that a script returns on the element that another one returns.
    pub async fn drop_files(&self, element: &str, files: &str) {
        self.send_transfer(element, "drop", &json!({}), files).await;
    }

    async fn send_transfer(&self, element: &str, kind: &str, forms: &Value, files: &str) {
        // Firefox empties the data that is given to the constructor of such an event.
        let script = format!(
            "(async () => {{
                const value = new DataTransfer();
                for (const form of Object.entries({forms})) value.setData(...form);
                for (const file of await Promise.all({files})) value.items.add(file);
                const element = {element};
                const {{ x, y }} = element.getBoundingClientRect();
                const event = new MouseEvent('{kind}',
                    {{ bubbles: true, cancelable: true, clientX: x + 9, clientY: y + 9 }});
                const key = '{kind}' === 'drop' ? 'dataTransfer' : 'clipboardData';
                return element.dispatchEvent(Object.defineProperty(event, key, {{ value }}));
            }})()"
        );
        let is_left_to_browser = self.eval(&script).await;
        assert_eq!(is_left_to_browser, false, "the editor ignores the {kind}");
    }

    /// Waits until the files have everything that was typed.
    pub async fn wait_until_saved(&self) {
        let is_saved = format!("{}.textContent === 'Saved'", query(".saved"));
        self.wait_for(&is_saved).await;
        self.wait_until_settled().await;
    }

    /// Waits until some element of the editor's own page contains a text.
    pub async fn wait_for_text(&self, selector: &str, text: &str) {
        self.wait_for(&contains_text("document", selector, text))
            .await;
    }

    /// Waits until some element of the slide contains a text.
    pub async fn wait_for_slide_text(&self, selector: &str, text: &str) {
        self.wait_for(&contains_text(SLIDE, selector, text)).await;
    }

    /// Waits until so many elements of the slide match.
    pub async fn wait_for_slide_count(&self, selector: &str, count: usize) {
        let all = format!("{SLIDE}?.querySelectorAll({})", json!(selector));
        self.wait_for(&format!("{all}.length === {count}")).await;
    }

    pub async fn wait_for_focus(&self, selector: &str) {
        let has_focus = format!("document.activeElement.matches({})", json!(selector));
        self.wait_for(&has_focus).await;
    }

    /// Waits until the slide at this position, from 1, is the selected one.
    pub async fn wait_for_selection(&self, number: usize) {
        let current = format!("{}[aria-current=true]", thumbnail(number));
        self.wait_for(&format!("!!{}", query(&current))).await;
    }

    /// Returns the text of an element of the editor's own page.
    pub async fn read_text(&self, selector: &str) -> String {
        let text = self.eval(&format!("{}.textContent", query(selector))).await;
        text.as_str().expect("it is a text").to_string()
    }
}

/// Returns a script for an element of the editor's own page.
pub fn query(selector: &str) -> String {
    format!("document.querySelector({})", json!(selector))
}

/// Returns a script for an element of the selected slide.
pub fn query_slide(selector: &str) -> String {
    format!("{SLIDE}?.querySelector({})", json!(selector))
}

/// Returns a script for the visible control whose name begins like this.
pub fn control(name: &str) -> String {
    format!("({FIND_CONTROL})({})", json!(name))
}

/// Returns the selector for the thumbnail at a position, from 1.
pub fn thumbnail(number: usize) -> String {
    format!(".strip li:nth-child({number}) .thumbnail")
}

/// Returns a script for a PNG file of a square. It is noise, so it has about three bytes a pixel.
pub fn png_file(name: &str, side: u32) -> String {
    format!(
        "new Promise((done) => {{
            const canvas = document.createElement('canvas');
            canvas.width = canvas.height = {side};
            const image = new ImageData({side}, {side});
            const pixels = new Uint32Array(image.data.buffer);
            for (let at = 0, seed = 1; at < pixels.length; at++) {{
                seed = Math.imul(seed, 1664525) + 1013904223 | 0;
                pixels[at] = seed >>> 8 | 0xff000000;
            }}
            canvas.getContext('2d').putImageData(image, 0, 0);
            canvas.toBlob((blob) => done(new File([blob], {}, {{ type: blob.type }})));
        }})",
        json!(name)
    )
}

fn contains_text(page: &str, selector: &str, text: &str) -> String {
    let all = format!("[...{page}?.querySelectorAll({}) ?? []]", json!(selector));
    format!(
        "{all}.some((it) => it.textContent.includes({}))",
        json!(text)
    )
}

fn parse_key(name: &str) -> char {
    let key = match name {
        "Ctrl" => Key::Control,
        "Shift" => Key::Shift,
        "Enter" => Key::Return,
        "Tab" => Key::Tab,
        "Space" => Key::Space,
        "Escape" => Key::Escape,
        "Backspace" => Key::Backspace,
        "Delete" => Key::Delete,
        "Home" => Key::Home,
        "End" => Key::End,
        "Up" => Key::Up,
        "Down" => Key::Down,
        "Left" => Key::Left,
        "Right" => Key::Right,
        "F6" => Key::F6,
        _ => return name.parse().unwrap_or_else(|_| panic!("no key `{name}`")),
    };
    key.into()
}
