/**
 * Runs in every page that `synod watch` serves, but is not part of the written pages. Shows
 * mistakes, leads to the editor, and reloads the page when its contents change, keeping the run,
 * scroll position, focus and open panels.
 *
 * @import { LiveStatus, Response } from "../shared/api.js"
 */
import { describeError } from "../shared/errors.js";
import { listenToBuilds } from "../shared/listen.js";
import { stored } from "../shared/stored.js";

const { page = "", build, token = "", editable } = document.currentScript?.dataset ?? {};
// A server in between may add folders to the address.
const server = new URL("../".repeat(page.split("/").length - 1) || "./", location.href);

const MARK = `synod-live ${page}`;
const CLOSED = "synod-warnings";
/** @type {LiveStatus | undefined} */
let last;
/** @type {HTMLElement | null} */
let overlay = null;
/** The notice about overwritten edits. @type {HTMLElement | null} */
let notice = null;
/** A reload ends full screen, but the audience is still there. */
const wasFullScreen = !!JSON.parse(stored(MARK) || "{}").isFullScreen;
/** The pages before a slide was added. @type {string[] | undefined} */
let known;

/** @param {HTMLElement} element */
const selectorOf = ({ id, dataset: { actor, do: does } }) => {
  if (actor) return `[data-actor="${actor}"]`;
  if (does) return `[data-do="${does}"]`;
  return id ? `#${CSS.escape(id)}` : "";
};

const reload = () => {
  const open = [...document.querySelectorAll("details[open][id]")].map(({ id }) => id);
  const focused = /** @type {HTMLElement | null} */ (document.activeElement);
  const focus = focused && selectorOf(focused);
  const isFullScreen = !!document.fullscreenElement;
  stored(MARK, JSON.stringify({ open, focus, scroll: [scrollX, scrollY], isFullScreen }));
  // On `pagehide`, the page stores its state in its address. This has to happen before the
  // reload.
  dispatchEvent(new Event("pagehide"));
  location.reload();
};
addEventListener("load", () => {
  const kept = stored(MARK);
  stored(MARK, "");
  if (!kept) return;
  const { open, focus, scroll } = JSON.parse(kept);
  for (const id of open) document.getElementById(id)?.setAttribute("open", "");
  if (focus) document.querySelector(focus)?.focus({ preventScroll: true });
  scrollTo(scroll[0], scroll[1]);
});

/** Whether the page around this one shows mistakes. An editor around it does not. */
const isInside = () => {
  try {
    return parent !== window && Boolean(parent.document.querySelector("script[data-build]"));
  } catch {
    return false;
  }
};

const LOOK = `position: fixed; z-index: 99; overflow: auto; background: #14161a; color: #eceae4;
  font: 14px/1.45 ui-monospace, Menlo, Consolas, monospace;`;

/**
 * Messages as text. Long lines are broken, except those of a file, above their carets.
 * @param {string} messages
 */
const written = (messages) => {
  const text = document.createElement("pre");
  // A slide may have a style for its own blocks of code.
  text.style.cssText = "all: unset; display: block";
  for (const line of messages.trimEnd().split("\n")) {
    const one = document.createElement("div");
    const isOfFile = /^\s*\d*\s+[|:]/.test(line);
    one.style.whiteSpace = isOfFile ? "pre" : "pre-wrap";
    one.textContent = `${line}\n`;
    text.append(one);
  }
  return text;
};

/** @type {(words: string, does: () => void) => HTMLButtonElement} */
const button = (words, does) => {
  const made = document.createElement("button");
  made.type = "button";
  made.textContent = words;
  made.style.cssText = `min-height: 2.2em; padding: 0 .8em; border: 1px solid #5b616a;
    border-radius: 8px; background: #2d3138; color: inherit; font: inherit; cursor: pointer`;
  made.addEventListener("click", does);
  return made;
};

/**
 * Adds a slide that tells the run of a mistake. As soon as it is there, the page leads to it.
 * @type {(box: HTMLElement, scene: string) => Promise<void>}
 */
const keep = async (box, scene) => {
  known = Object.keys(last?.pages ?? {});
  const body = JSON.stringify({ do: "add_counterexample", page, scene });
  const request = { method: "POST", headers: { "X-Synod-Token": token }, body };
  /** @type {Response} */
  const response = await (await fetch(new URL(".edit", server), request)).json();
  if (response.type === "error") box.prepend(describeError(response.error));
};

/**
 * Mistakes cover the lower part of the page.
 * @type {(mistakes: string, scene: string | null) => HTMLElement}
 */
const alarm = (mistakes, scene) => {
  const box = document.createElement("div");
  box.id = "synod-mistakes";
  box.setAttribute("role", "alert");
  box.style.cssText = `${LOOK} inset: auto 0 0; max-height: 70vh; padding: 1rem 1.5rem;
    border-top: 4px solid #ff8a86`;
  const tools = document.createElement("p");
  if (scene && token) tools.append(button("Keep this run", () => keep(tools, scene)), " ");
  tools.append(button("Close", () => box.remove()));
  box.append(tools, written(mistakes));
  return box;
};

/**
 * Warnings are one line in a corner, which opens, until somebody closes it.
 * @param {string} warnings
 */
const note = (warnings) => {
  const box = document.createElement("details");
  box.id = "synod-warnings";
  box.style.cssText = `${LOOK} inset: 0 0 auto auto; max-width: 100%; max-height: 70vh;
    padding: .25rem .75rem; border-bottom: 3px solid #e8b34b`;
  const first = document.createElement("summary");
  first.style.cssText = `max-width: 48ch; min-height: 0; padding: 0; overflow: hidden;
    text-overflow: ellipsis; white-space: nowrap; cursor: pointer`;
  // With their number, a new warning is noticed even if the first one stays.
  const all = warnings.match(/^warning: .*/gm) ?? [];
  first.textContent = all.length > 1 ? `${all.length} warnings` : warnings.split("\n")[0];
  const close = button("Close", () => {
    stored(CLOSED, warnings);
    box.remove();
  });
  box.append(first, written(warnings), close);
  return box;
};

/** The editor takes no part in the transitions between slides. */
const openEditor = () => {
  addEventListener("pageswap", (/** @type {any} */ event) =>
    event.viewTransition?.skipTransition());
  location.assign(new URL(`.editor#${page}`, server));
};

/**
 * Says that edits have been overwritten. It quotes none, because they may be notes.
 * @param {string[]} files
 */
const drawNotice = (files) => {
  const box = document.createElement("div");
  box.id = "synod-overwritten";
  box.setAttribute("role", "alert");
  box.style.cssText = `${LOOK} inset: 2.25rem 0 auto auto; max-width: min(100%, 26rem);
    padding: .5rem .75rem; border-bottom: 3px solid #e8b34b`;
  const text = document.createElement("div");
  text.style.marginBottom = ".5rem";
  const names = files.join(" and ");
  text.textContent = `Another program has overwritten changes that you made to ${names}.`;
  const close = button("Close", () => box.remove());
  box.append(text, button("Show them in the editor", openEditor), " ", close);
  return box;
};

/** Keeps the messages from an audience. An author in full screen still has to see mistakes. */
const hideFromAudience = () => {
  const isAudience = !!document.querySelector("[data-window=audience] [name=synod-talk]");
  const isFull = !!document.fullscreenElement || matchMedia("(display-mode: fullscreen)").matches;
  if (overlay) overlay.hidden = isAudience || (isFull && !last?.errors);
  if (notice) notice.hidden = isAudience || isFull || wasFullScreen;
};
for (const type of ["fullscreenchange", "resize", "message"]) {
  addEventListener(type, hideFromAudience);
}

/** @param {LiveStatus} status */
const show = ({ errors, scene, warnings, overwritten }) => {
  overlay?.remove();
  notice?.remove();
  overlay = notice = null;
  if (isInside()) return;
  if (errors) overlay = alarm(errors, scene);
  else if (warnings && stored(CLOSED) !== warnings) overlay = note(warnings);
  if (overwritten.length) notice = drawNotice(overwritten);
  hideFromAudience();
  // Open warnings cover the notice, and not the other way round.
  if (notice) document.body.append(notice);
  if (overlay) document.body.append(overlay);
};

/** @param {string} name */
const folderOf = (name) => name.slice(0, name.lastIndexOf("/") + 1);

/**
 * The slide that has taken the place of this one, which has been renamed or removed.
 * @type {(before: string[], after: string[]) => string}
 */
const findSuccessor = (before, after) => {
  const [old, now] = [before, after].map((slides) =>
    slides.filter((name) => folderOf(name) === folderOf(page)));
  // A tab that has missed the earlier order only has the number in its address.
  const position = old.includes(page) ? old.indexOf(page) : parseInt(page, 10) - 1 || 0;
  return now[Math.min(position, now.length - 1)] ?? "index.html";
};

/**
 * The page to which a slide has moved, if it has.
 * @type {(shown: string, before: LiveStatus, after: LiveStatus) => string | undefined}
 */
const findMoved = (shown, before, after) => {
  const key = before.keys[before.slides.indexOf(shown)];
  const pages = after.slides.filter((name, index) =>
    after.keys[index] === key && folderOf(name) === folderOf(shown));
  return pages.includes(shown) ? undefined : pages[0];
};

/**
 * Lets the window of a talk follow its slide, which it names as in `present.html#3.html`. It
 * remembers the step of each slide by its page, too.
 * @type {(before: LiveStatus, after: LiveStatus) => void}
 */
const followInTalk = (before, after) => {
  const folder = folderOf(page);
  const rename = (/** @type {string} */ name) =>
    findMoved(folder + name, before, after)?.slice(folder.length) ?? name;
  history.replaceState(history.state, "", location.hash.replace(/[\w-]+\.html/, rename));
  const key = `synod-shown ${location.pathname}`;
  const runs = Object.entries(JSON.parse(stored(key) || "{}"));
  stored(key, JSON.stringify(Object.fromEntries(runs.map(([name, run]) => [rename(name), run]))));
};

/** @param {LiveStatus} deck */
const take = (deck) => {
  const before = last?.slides ?? [];
  // After a key has turned the slide, that is no longer this page, which only holds the frame.
  const shown = decodeURI(location.pathname.slice(server.pathname.length)) || "index.html";
  const moved = last && findMoved(shown, last, deck);
  if (last && document.documentElement.dataset.window === "audience") followInTalk(last, deck);
  last = deck;
  const isNew = (/** @type {string} */ name) => !known?.includes(name) && !name.includes("/");
  const added = known && Object.keys(deck.pages).find(isNew);
  if (added) return location.assign(new URL(added, server));
  if (moved) return isInside() || location.replace(new URL(moved + location.hash, server));
  show(deck);
  if (deck.pages[page] === build || deck.errors) return;
  if (deck.pages[page]) reload();
  // Without a build, this is an address that waits for its slide.
  else if (build) location.replace(new URL(findSuccessor(before, deck.slides), server));
};

/** Adds the button that leads to the editor, and its key. */
const offerEdit = () => {
  const menu = document.querySelector(".controls [popovertarget], .tools button");
  const button = document.createElement("button");
  button.type = "button";
  button.className = "edit";
  button.title = "E";
  button.textContent = "✎ Edit";
  // The controls of a cover hide other buttons.
  button.style.setProperty("display", "inline-flex", "important");
  button.style.fontSize = "var(--unit, inherit)";
  menu?.before(button);

  button.addEventListener("click", openEditor);
  // Where nobody can edit, this key shows the steps.
  addEventListener("keydown", (event) => {
    const { key, code, ctrlKey, metaKey, altKey } = event;
    const [target] = /** @type {Element[]} */ (event.composedPath());
    const types = target.closest?.("input, textarea, select, [contenteditable]");
    // On other alphabets, the key in the same place counts.
    const isE = /^[a-z]$/i.test(key) ? key.toLowerCase() === "e" : code === "KeyE";
    if (!isE || types || ctrlKey || metaKey || altKey) return;
    event.stopImmediatePropagation();
    openEditor();
  }, true);
};
if (editable !== undefined && !isInside()) offerEdit();
listenToBuilds(server, take);
