/**
 * The page on which lessons are made, without installing anything. It shows a lesson in a frame, as
 * `synod watch` does.
 *
 * @import { LessonSummary } from "../api.js"
 * @import { Entry, Files } from "./types.js"
 */
import { find, make } from "../make.js";
import { stored } from "../stored.js";
import { FolderStore, hasDeck, isEmpty } from "./folder.js";
import { Lesson, reason, saveCopy } from "./lesson.js";
import { fillCache, startService } from "./offline.js";
import { Program, load, loadLessons } from "./program.js";
import { VISIT_ID, pinScript, respondWithScript } from "./scripts.js";
import { BrowserStore, add, entries, remove } from "./shelf.js";

/** Only Chromium has `showDirectoryPicker`. */
const browser = /** @type {any} */ (globalThis);
const frame = find("#lesson");

const loading = load();
pinScript("worker.js");
pinScript("edit.js");
/** Answers questions that concern no open lesson. */
const loaded = loading.then((module) => new Program(module));
const lessons = loading.then(loadLessons);
/** The pages of lessons come through a service worker. */
const served = loading.then(startService);
// Whoever waits for them hears why they are not there.
for (const promise of [lessons, served]) promise.catch(() => {});
/** @type {Lesson | undefined} */
let open;

/** Says what has gone wrong, or nothing. */
const say = (words = "") => {
  find("#said").textContent = words;
};

/** How many things the page is doing. */
let tasks = 0;

/** Does something that takes a while. @param {() => Promise<unknown>} does */
async function busy(does) {
  say();
  tasks += 1;
  document.body.ariaBusy = "true";
  try {
    await does();
  } catch (error) {
    say(error instanceof DOMException ? `That did not work: ${reason(error)}.` : reason(error));
  }
  tasks -= 1;
  document.body.ariaBusy = String(tasks > 0);
}

/** The first names of a list, and the number of the others. */
function abbreviate(/** @type {string[]} */ names, /** @type {number} */ max) {
  const more = names.length > max ? ` and ${names.length - max} more` : "";
  return names.slice(0, max).join(", ") + more;
}

/** The templates that the notice is about, even if it has been closed. */
let noticed = "";

/** Tells the author which templates the pages do not use. @param {string[]} names */
function showWithheld(names) {
  const listed = abbreviate(names.map((name) => `templates/${name}`), 3);
  if (listed === noticed) return;
  noticed = listed;
  find("#withheld code").textContent = listed;
  find("#withheld").hidden = !listed;
}

navigator.serviceWorker?.addEventListener("message", async ({ data, ports: [port] }) => {
  const isOurs = open?.store.entry.id === data.id;
  let response = isOurs || data.id === VISIT_ID ? await respondWithScript(data.path) : undefined;
  if (isOurs) response ??= await open?.answer(data).catch(() => undefined);
  port.postMessage(response);
});

/** Opens a lesson. @type {(entry: Entry, page?: string) => Promise<void>} */
async function show(entry, page = "") {
  const { folder } = entry;
  const permission = await /** @type {any} */ (folder)?.requestPermission({ mode: "readwrite" });
  if (folder && permission !== "granted") {
    throw new Error("The browser may not write into this folder.");
  }
  if (folder && !await hasDeck(folder)) {
    throw new Error(`There is no lesson in the folder ${folder.name} any more.`);
  }

  await served;
  const store = folder ? new FolderStore({ ...entry, folder }) : new BrowserStore(entry);
  const lesson = new Lesson(await loading, store, {
    title: (title) => {
      document.title = title;
      find("#title").textContent = title;
    },
    saved: (words) => {
      find("#saved").textContent = words;
    },
    withheld: showWithheld,
    searches: (words, does = "") => {
      find("#searches").textContent = words;
      find("#stop").textContent = does;
      find("#stop").hidden = !does;
    },
  });

  try {
    await lesson.open();
  } catch (error) {
    lesson.close();
    showWithheld([]);
    throw error;
  }

  open = lesson;
  // Slides can come from there.
  lessons.then((files) => lesson.program.ask({ type: "loadLessons" }, files)).catch(() => {});
  document.body.className = "open";
  frame.src = `${lesson.address}${page}`;
  focusSlide();
  frame.addEventListener("load", focusSlide, { once: true });
}

function focusSlide() {
  frame.contentWindow?.focus();
}

/** Saves what the author is typing on the slide. Returns whether no unsaved text is left there. */
async function saveDrafts() {
  /** @type {Promise<unknown>[]} */
  const saves = [];
  frame.contentWindow?.dispatchEvent(new CustomEvent("synod-save", { detail: saves }));
  // The promises of a page that has been replaced never settle.
  const replaced = new Promise((done) => frame.addEventListener("load", done, { once: true }));
  await Promise.race([Promise.all(saves), replaced]);
  await open?.edited;
  const leaving = new Event("beforeunload", { cancelable: true });
  return frame.contentWindow?.dispatchEvent(leaving) ?? true;
}

/** Names the slides and files of the open lesson that have drafts. Empty if there are none. */
function describeDrafts() {
  const names = (open?.drafts ?? []).map(({ target }) =>
    target.kind === "file" ? target.file : `the slide “${target.slide || target.page}”`);
  return abbreviate([...new Set(names)], 5);
}

/** Downloads files of the open lesson. @param {(lesson: Lesson) => Promise<Files>} pack */
async function downloadLesson(pack) {
  const isComplete = await saveDrafts();
  if (open) download(await pack(open));
  const drafts = describeDrafts();
  const warnings = [
    !isComplete && "The download lacks the text that you are editing, because it is not stored. " +
      "Copy that text to another place before you leave the slide.",
    drafts && `The download lacks your drafts in ${drafts}, because they could not be saved.`,
  ];
  if (!isComplete || drafts) say(warnings.filter(Boolean).join(" "));
}

async function close() {
  const isComplete = await saveDrafts();
  const drafts = describeDrafts();
  const warnings = [
    !isComplete && "The text that you are editing is not stored.",
    drafts && `Your drafts in ${drafts} are not stored.`,
  ].filter(Boolean);
  const question = `${warnings.join(" ")} Leave the lesson and lose ${drafts ? "them" : "it"}?`;
  if (warnings.length && !confirm(question)) return;

  // If the frame navigated instead, its page would ask again.
  frame.remove();
  frame.removeAttribute("src");
  find("main").after(frame);
  open?.close();
  open = undefined;
  showWithheld([]);
  document.body.className = "";
  document.title = "Synod";
  history.replaceState(null, "", location.pathname);
  list();
}

/** The address of this page leads to the slide that is shown. */
frame.addEventListener("load", () => {
  const address = frame.contentDocument?.URL;
  if (!open || !address?.startsWith(open.address.href)) return;
  const page = address.slice(open.address.href.length);
  history.replaceState(null, "", `#${open.store.entry.id}/${page}`);
});

/**
 * Keeps new files in this browser, and opens them.
 * @type {(title: string, files: Files, page?: string) => Promise<void>}
 */
async function begin(title, files, page = "") {
  const entry = await add(title, files);
  // Otherwise, the browser removes lessons when it has no room left. Firefox asks the author.
  navigator.storage?.persist?.();
  // Whoever begins a lesson wants to change it.
  stored("synod-edits", "1");
  await show(entry, page);
}

/** A new lesson, or a copy of one that comes with Synod. */
async function create(/** @type {LessonSummary | undefined} */ lesson) {
  const program = await loaded;
  const { files } = await program.ask({ type: "newDeck", lesson: lesson?.name });
  await begin(lesson?.title ?? "New lesson", files);
}

async function openFolder() {
  /** @type {FileSystemDirectoryHandle | undefined} */
  const folder = await browser.showDirectoryPicker({ id: "synod", mode: "readwrite" })
    .catch((/** @type {Error} */ error) => {
      // The author has closed the dialog.
      if (error.name !== "AbortError") throw error;
    });
  if (!folder) return;

  const known = await entries();
  for (const entry of known) {
    if (await entry.folder?.isSameEntry(folder)) return show(entry);
  }

  const isNew = !await hasDeck(folder);
  if (isNew && !await isEmpty(folder)) {
    throw new Error(`There is no lesson in ${folder.name}. Choose an empty folder for a new one.`);
  }
  const entry = await add(folder.name, {}, folder);
  if (isNew) {
    const { files } = await (await loaded).ask({ type: "newDeck" });
    await new FolderStore({ ...entry, folder }).write(files, []);
    stored("synod-edits", "1");
  }
  await show(entry);
}

/**
 * Opens a lesson that somebody has packed.
 * @type {(archive: Blob, page?: string) => Promise<void>}
 */
async function unpack(archive, page) {
  const bytes = new Uint8Array(await archive.arrayBuffer());
  const { files, omitted } = await (await loaded).ask({ type: "unpack" }, { archive: bytes });
  if (!Object.keys(files).length) throw new Error("There is no lesson in this archive.");
  await begin("Lesson", files, page);
  if (!omitted.length) return;
  say(`Left out, because a lesson does not use them: ${abbreviate(omitted, 20)}. ` +
    "Copies from the studio will not have these files, so keep your archive.");
}

/** Opens a copy of a published lesson, at the same page. @param {URL} page */
async function copy(page) {
  const offline = () => {
    throw new Error("The lesson could not be downloaded from its website. Check your network " +
      "connection, and load this page again. The lessons in this browser also open offline.");
  };
  const response = await fetch(new URL("lesson.zip", page)).catch(offline);
  if (!response.ok) throw new Error("This lesson cannot be changed.");
  await unpack(await response.blob().catch(offline), page.pathname.split("/").pop());
}

/** Gives the author files. @param {Files} files */
function download(files) {
  for (const name in files) {
    // The address has the origin of the studio, so a browser must never show it as a page.
    const blob = new Blob([files[name]], { type: "application/octet-stream" });
    const address = URL.createObjectURL(blob);
    make("a", { href: address, download: name }).click();
    setTimeout(() => URL.revokeObjectURL(address), 60_000);
  }
}

/** Lists the lessons of this browser. */
async function list() {
  const all = await entries();
  find("#own").hidden = !all.length;
  find("#lessons").replaceChildren(...all.map((entry) => {
    const { title, changed, folder } = entry;
    const opens = make("button", { type: "button" }, make("b", {}, title));
    const place = folder ? `in the folder ${folder.name}` : "in this browser";
    const day = new Date(changed).toLocaleDateString();
    opens.append(make("span", {}, `${day}, ${place}`));
    opens.addEventListener("click", () => busy(() => show(entry)));

    const removes = make("button", { type: "button", "aria-label": `Remove ${title}` }, "Remove");
    removes.addEventListener("click", () => busy(async () => {
      const lost = folder ? "Its folder stays as it is." : "This cannot be undone.";
      if (!confirm(`Remove “${title}” from this list? ${lost}`)) return;
      await remove(entry);
      await list();
    }));
    if (folder) return make("li", {}, opens, removes);

    // This also works for a lesson that cannot be opened.
    const label = `Save a copy of ${title}`;
    const saves = make("button", { type: "button", "aria-label": label }, "Save a copy");
    saves.addEventListener("click", () => busy(async () =>
      download(await saveCopy(await loading, new BrowserStore(entry)))));
    return make("li", {}, opens, saves, removes);
  }));
}

/** Lists the lessons that come with Synod. */
async function listExamples() {
  const { lessons: all } = await (await loaded).ask({ type: "loadLessons" }, await lessons);
  find("#examples").replaceChildren(...all.map((lesson) => {
    const begins = make("button", { type: "button" }, lesson.title);
    begins.addEventListener("click", () => busy(() => create(lesson)));
    return make("li", {}, begins);
  }));
}

/** @type {(id: string, does: () => Promise<unknown>) => void} */
const onClick = (id, does) => find(`#${id}`).addEventListener("click", () => busy(does));

onClick("new", () => create(undefined));
onClick("folder", openFolder);
onClick("back", close);
onClick("save", () => downloadLesson((lesson) => lesson.saved()));
onClick("zip", () => downloadLesson((lesson) => lesson.made("zip")));
onClick("single", () => downloadLesson((lesson) => lesson.made("single")));
onClick("stop", async () => {
  if (open?.making) return open.making.stop("");
  if (!open?.running) return open?.search();
  open.stop();
  open.view.searches("Not everything is checked.", "Check");
});

find("#withheld button").addEventListener("click", () => {
  find("#withheld").hidden = true;
});

// After a mouse click, keys belong to the slide again. Keyboard users keep their place in the bar.
for (const bar of [find("header"), find("#withheld button")]) {
  bar.addEventListener("click", (/** @type {MouseEvent} */ { detail }) => {
    if (detail) focusSlide();
  });
}

const archive = find("#archive");
archive.addEventListener("change", () => busy(async () => {
  const [file] = archive.files ?? [];
  archive.value = "";
  if (file) await unpack(file);
}));

find("#folder").hidden = !browser.showDirectoryPicker;

// Everything is saved except drafts and what somebody is typing.
addEventListener("beforeunload", (event) => {
  const desk = frame.contentDocument?.querySelector("#synod-edit")?.shadowRoot;
  if (open?.drafts.length || desk?.querySelector("textarea.field")) event.preventDefault();
});

/** Opens the lesson that the address of this page names, if any. */
async function openFromAddress() {
  const [, copied] = location.hash.match(/^#copy=(.*)/) ?? [];
  if (copied) await copy(new URL(copied, location.href));
  const [, id, page] = location.hash.match(/^#([^/=]+)\/(.*)/) ?? [];
  const entry = (await entries()).find((one) => one.id === id);
  if (entry && !entry.folder && !open) await show(entry, page);
}

busy(async () => {
  await list().then(openFromAddress).finally(listExamples);
  await served;
}).then(async () => {
  await fillCache();
  // It is large, and the first slide does not need it.
  pinScript("code.js");
});
