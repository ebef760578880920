/** The buttons, menus, dialogs and messages that all parts of the editor use. */
import { make } from "../shared/make.js";

/**
 * @param {string | Node} content
 * @param {(event: MouseEvent) => unknown} onClick
 * @param {Record<string, string>} [attributes] a `title` is also the name for screen readers
 */
export function button(content, onClick, attributes = {}) {
  const made = make("button", { type: "button", ...attributes }, content);
  if (attributes.title && !attributes["aria-label"] && `${made.textContent}`.length < 3) {
    made.setAttribute("aria-label", attributes.title);
  }
  made.addEventListener("click", onClick);
  return made;
}

/** A control with its label above it. @type {(label: string, control: Node) => HTMLElement} */
export function labelled(label, control) {
  const isNative = control instanceof HTMLElement && control.matches("input, select, textarea");
  return make(isNative ? "label" : "div", { class: "labelled" }, make("span", {}, label), control);
}

/**
 * @param {"checkbox" | "radio"} type
 * @param {string | Node} label
 * @param {boolean} isOn
 * @param {(isOn: boolean) => unknown} onChange
 */
export function toggle(type, label, isOn, onChange, name = "") {
  const input = make("input", name ? { type, name } : { type });
  input.checked = isOn;
  input.addEventListener("change", () => onChange(input.checked));
  return make("label", { class: "toggle" }, input, make("span", {}, label));
}

/**
 * @param {[value: string, label: string][]} options
 * @param {string} value
 * @param {(value: string) => unknown} onChange
 */
export function select(options, value, onChange) {
  const made = make(
    "select",
    {},
    ...options.map(([value, label]) => make("option", { value }, label)),
  );
  made.value = value;
  made.addEventListener("change", () => onChange(made.value));
  return made;
}

/** @param {string} text */
export const hint = (text) => make("p", { class: "hint" }, text);

/** @type {(title: string, ...parts: Node[]) => HTMLElement} */
export const section = (title, ...parts) => make("section", {}, make("h2", {}, title), ...parts);

/** The folds that are open, which stay so when their panel is drawn again. */
const openFolds = new Set();

/** @type {(title: string, ...parts: Node[]) => HTMLElement} */
export function fold(title, ...parts) {
  const made = make("details", {}, make("summary", {}, title), ...parts);
  made.open = openFolds.has(title);
  made.addEventListener("toggle", () =>
    made.open ? openFolds.add(title) : openFolds.delete(title),
  );
  return made;
}

/**
 * Opens a dialog, which removes itself.
 * @type {(title: string, ...parts: Node[]) => HTMLDialogElement}
 */
export function openDialog(title, ...parts) {
  const close = button("✕", () => dialog.close(), { title: "Close", class: "quiet" });
  const dialog = make(
    "dialog",
    { "aria-label": title },
    make("div", { class: "heading" }, make("h2", {}, title), close),
    make("div", {}, ...parts),
  );
  dialog.addEventListener("close", () => dialog.remove());
  dialog.addEventListener("pointerdown", ({ target }) => target === dialog && dialog.close());
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

/**
 * Opens a menu below a button.
 * @type {(anchor: Element, items: [label: string, run: () => unknown, note?: string][]) => void}
 */
export function openMenu(anchor, items) {
  const buttons = items.map(([label, run, note]) => {
    const item = button(
      label,
      () => {
        menu.close();
        run();
      },
      { role: "menuitem" },
    );
    if (note) item.append(make("small", {}, note));
    return item;
  });
  const menu = make(
    "dialog",
    { class: "menu", "aria-label": "Menu" },
    make("div", { role: "menu" }, ...buttons),
  );
  menu.addEventListener("close", () => menu.remove());
  menu.addEventListener("pointerdown", ({ target }) => target === menu && menu.close());
  menu.addEventListener("keydown", (event) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const index = buttons.findIndex((item) => item === document.activeElement);
    if (step) buttons.at((index + step) % buttons.length)?.focus();
  });
  document.body.append(menu);
  menu.showModal();

  const { left, bottom } = anchor.getBoundingClientRect();
  menu.style.left = `${Math.max(4, Math.min(left, innerWidth - menu.offsetWidth - 4))}px`;
  menu.style.top = `${Math.max(4, Math.min(bottom + 4, innerHeight - menu.offsetHeight - 4))}px`;
}

const TOAST_MS = 7000;
let toastedAt = 0;
const toasts = make("div", { class: "toasts", role: "status" });
document.body.append(toasts);

export const clearToasts = () => toasts.replaceChildren();

/** Shows a message for a while. @type {(message: string, ...actions: Node[]) => void} */
export function toast(message, ...actions) {
  const shown = make("p", {}, make("span", {}, message), ...actions);
  shown.addEventListener("click", () => shown.remove());
  // Those about one action, such as dropping several files, stay together.
  if (Date.now() - toastedAt > 1500 || toasts.children.length > 3) toasts.replaceChildren();
  toastedAt = Date.now();
  toasts.append(shown);
  setTimeout(() => shown.remove(), TOAST_MS);
}

/**
 * Returns a function that fills `parent` anew whenever its signature differs from the last one. The
 * focus stays on the control in the same place.
 * @type {(parent: HTMLElement) => (signature: unknown, draw: () => Node[]) => void}
 */
export function redrawer(parent) {
  let drawn = "";
  const controls = () =>
    /** @type {HTMLElement[]} */ ([
      ...parent.querySelectorAll("button, input, select, textarea, summary, [contenteditable]"),
    ]);
  // A button that is replaced while it is pressed is never clicked.
  let [isPressed, postponed] = [false, () => {}];
  parent.addEventListener("pointerdown", ({ target }) => {
    if (!(/** @type {Element} */ (target).closest("button"))) return;
    isPressed = true;
    const released = new AbortController();
    const release = () => {
      released.abort();
      setTimeout(() => {
        isPressed = false;
        postponed();
      });
    };
    for (const name of ["pointerup", "pointercancel"]) {
      addEventListener(name, release, { signal: released.signal });
    }
  });

  return function redraw(signature, draw) {
    postponed = isPressed ? () => redraw(signature, draw) : () => {};
    const text = JSON.stringify([signature]);
    if (text === drawn || isPressed) return;
    drawn = text;
    const focused = controls().findIndex((control) => control === document.activeElement);
    const { scrollTop } = parent;
    parent.replaceChildren(...draw());
    parent.scrollTop = scrollTop;
    const all = controls();
    if (focused < 0 || parent.contains(document.activeElement)) return;
    all[Math.min(focused, all.length - 1)]?.focus({ preventScroll: true });
  };
}

/** A text without its Markdown, for lists and labels. @param {string} markdown */
export const plainText = (markdown) =>
  markdown
    .replace(/<br\s*\/?>/g, " ")
    .replace(/!?\[([^\]]*)\]\([^)]*\)/g, "$1")
    .replace(/<[^>]+>|[*`\\]/g, "")
    .trim();
