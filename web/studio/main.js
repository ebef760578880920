/**
 * The page on which lessons are made, without installing anything. It lists the lessons, and shows
 * the editor of `synod watch` in a frame.
 *
 * @import { Entry, Files } from "./types.js"
 */
import { markBusy } from "../shared/busy.js";
import { find, make } from "../shared/make.js";
import { askForSlidePart } from "../shared/slide_part.js";
import { EMPTY_LESSON, makeCard, showPicture } from "./cards.js";
import { FolderStore, hasDeck, isEmpty } from "./folder.js";
import { Lesson, reason, saveCopy } from "./lesson.js";
import { lockLesson } from "./lock.js";
import { fillCache, startService } from "./offline.js";
import { convertPdf } from "./pdf.js";
import { Program, load, loadLessons } from "./program.js";
import { BrowserStore, add, entries, remove } from "./shelf.js";
import { respondWithScript } from "./version.js";

/** Only Chromium has `showDirectoryPicker`. */
const browser = /** @type {any} */ (globalThis);
const frame = find("#lesson");

/**
 * An older service worker is replaced before anything is loaded. In Chromium, a request that meets
 * the change may never end, and then holds up the new worker, too.
 */
const replaced = navigator.serviceWorker?.controller ? startService() : undefined;
const loading = Promise.allSettled([replaced]).then(load);
/** Answers questions that concern no open lesson. */
const loaded = loading.then((module) => new Program(module));
const lessons = loading.then(loadLessons);
/** The pages of lessons come through a service worker. */
const served = replaced ?? loading.then(startService);
// Whoever waits for them hears why they are not there.
for (const promise of [lessons, served]) promise.catch(() => {});
/** @type {Lesson | undefined} */
let open;
/** The cards that still lack a picture, by the name of their lesson. */
const blankCards = /** @type {Map<string, HTMLElement>} */ (new Map());
/** The program that is drawing those pictures. @type {Program | undefined} */
let painter;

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
  // What the author is waiting for gets the whole processor.
  stopDrawing();
  document.body.setAttribute("aria-busy", "true");
  markBusy("studio", true);
  try {
    await does();
  } catch (error) {
    say(error instanceof DOMException ? `That did not work: ${reason(error)}.` : reason(error));
  }
  tasks -= 1;
  document.body.setAttribute("aria-busy", String(tasks > 0));
  markBusy("studio", tasks > 0);
  drawPictures();
}

/** The first names of a list, and the number of the others. */
function abbreviate(/** @type {string[]} */ names, /** @type {number} */ max) {
  const more = names.length > max ? ` and ${names.length - max} more` : "";
  return names.slice(0, max).join(", ") + more;
}

navigator.serviceWorker?.addEventListener("message", async ({ data, ports: [port] }) => {
  const lesson = open?.store.entry.id === data.id ? open : undefined;
  const script = lesson && await respondWithScript(data.path);
  port.postMessage(script ?? await lesson?.answer(data).catch(() => undefined));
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
    },
    say,
  });

  try {
    await lesson.open();
  } catch (error) {
    lesson.close();
    throw error;
  }

  open = lesson;
  // Slides can come from there.
  lessons.then((files) => lesson.program.ask({ type: "loadLessons" }, files)).catch(() => {});
  document.body.className = "open";
  // The browser's Back then leads to the list.
  if (!location.hash) history.pushState(null, "", `#${entry.id}/`);
  // After Back or Forward, the browser may have filled the frame before the lesson was open.
  frame.remove();
  frame.src = `${lesson.address}.editor#${page}`;
  find("main").after(frame);
  frame.addEventListener("load", () => frame.contentWindow?.focus(), { once: true });
}

function close() {
  // If the frame navigated instead, the browser's Back would lead to a lesson that is closed.
  frame.remove();
  frame.removeAttribute("src");
  find("main").after(frame);
  open?.close();
  open = undefined;
  say();
  document.body.className = "";
  document.title = "Synod";
  if (location.hash) history.replaceState(null, "", location.href.split(/[?#]/)[0]);
  list();
  drawPictures();
}

/** The editor says when it is left, and which slide it shows, so that a reload leads there. */
addEventListener("message", ({ source, data }) => {
  if (!open || source !== frame.contentWindow) return;
  if (data === "close") close();
  else if (data.place) {
    history.replaceState(null, "", `#${open.store.entry.id}/${data.place.slice(1)}`);
  }
});

/**
 * Keeps new files in this browser, and opens them.
 * @type {(title: string, files: Files, page?: string) => Promise<void>}
 */
async function begin(title, files, page = "") {
  const entry = await add(title, files);
  // Otherwise, the browser removes lessons when it has no room left. Firefox asks the author.
  navigator.storage?.persist?.();
  await show(entry, page);
}

/** Copies the lesson with this name, or else the small example. @param {string} [lesson] */
async function create(lesson) {
  const { files } = await (await loaded).ask({ type: "newDeck", lesson });
  await begin("New lesson", files);
}

/** @type {(title: string, ...content: HTMLElement[]) => HTMLDialogElement} */
function openDialog(title, ...content) {
  const cancel = make("form", { method: "dialog" }, make("button", {}, "Cancel"));
  const dialog = make("dialog", { "aria-label": title }, make("h2", {}, title), ...content, cancel);
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

/** Makes a lesson of the pages of a PDF. @param {File} file */
async function importPdf(file, part = "") {
  say(`Importing “${file.name}”…`);
  const json = await convertPdf(new Uint8Array(await file.arrayBuffer()), part).catch((cause) => {
    throw new Error(`“${file.name}” ${cause.message}.`, { cause });
  });
  const { warnings, ...converted } = JSON.parse(json);
  if (converted.doubtful) {
    say();
    // The page is not busy while it waits for the author.
    askForSlidePart(file.name, converted, openDialog)
      .then((chosen) => chosen ? busy(() => importPdf(file, chosen)) : undefined);
    return;
  }
  const document = { name: file.name, ...converted };
  const { files } = await (await loaded).ask({ type: "newDeckFromPdf", document });
  await begin("Lesson", files);
  say(warnings.length ? `Differences from the PDF: ${abbreviate(warnings, 10)}.` : "");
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
    const { files } = await (await loaded).ask({ type: "newDeck", lesson: EMPTY_LESSON });
    await new FolderStore({ ...entry, folder }).write(files, []);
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

/** The editor stores drafts under the address of their lesson. @param {Entry} entry */
function removeDrafts({ id }) {
  const keys = Object.keys(localStorage).filter((key) => key.includes(`/deck/${id}/`));
  for (const key of keys) localStorage.removeItem(key);
}

/** Lists the lessons of this browser. */
async function list() {
  const all = await entries();
  find("#own").hidden = !all.length;
  find("#lessons").replaceChildren(...all.map((entry) => {
    const { title, changed, folder } = entry;
    const opens = make("button", { type: "button" }, make("b", {}, title));
    const place = folder ? `in the folder ${folder.name}` : "in this browser";
    const day = new Date(changed).toLocaleString([], { dateStyle: "medium", timeStyle: "short" });
    opens.append(make("span", {}, `${day}, ${place}`));
    opens.addEventListener("click", () => busy(() => show(entry)));

    const removes = make("button", { type: "button", "aria-label": `Remove ${title}` }, "Remove");
    removes.addEventListener("click", () => busy(async () => {
      const lost = folder ? "Its folder stays as it is." : "This cannot be undone.";
      if (!confirm(`Remove “${title}” from this list? ${lost}`)) return;
      const unlock = await lockLesson(entry.id);
      await remove(entry).finally(unlock);
      removeDrafts(entry);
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
  for (const { name, title } of all) {
    blankCards.set(name, makeCard(title, () => busy(() => create(name))));
  }
  find("#examples").append(...blankCards.values());
}

/** Draws the pictures of the cards, for as long as the page has nothing else to do. */
async function drawPictures() {
  if (open || tasks || painter || !blankCards.size) return;
  const [module, files] = await Promise.all([loading, lessons]);
  if (open || tasks || painter) return;

  const program = painter = new Program(module);
  try {
    await program.ask({ type: "loadLessons" }, files);
    for (const [lesson, card] of blankCards) {
      const { svg } = await program.ask({ type: "drawLesson", lesson });
      if (svg) showPicture(card, `data:image/svg+xml,${encodeURIComponent(svg)}`);
      blankCards.delete(lesson);
    }
  } catch {
    // It was interrupted, and goes on later. A card also works without its picture.
  }
  if (painter === program) stopDrawing();
}

function stopDrawing() {
  painter?.stop("");
  painter = undefined;
}

/** @type {(id: string, does: () => Promise<unknown>) => void} */
const onClick = (id, does) => find(`#${id}`).addEventListener("click", () => busy(does));

onClick("empty", () => create(EMPTY_LESSON));
onClick("new", () => create());
onClick("folder", openFolder);

for (const [id, openFile] of Object.entries({ archive: unpack, pdf: importPdf })) {
  const input = find(`#${id}`);
  input.addEventListener("change", () => busy(async () => {
    const [file] = input.files ?? [];
    input.value = "";
    if (file) await openFile(file);
  }));
}

addEventListener("dragover", (event) => event.preventDefault());
addEventListener("drop", (event) => {
  event.preventDefault();
  const [file] = event.dataTransfer?.files ?? [];
  if (file && !open) busy(() => (/\.zip$/i.test(file.name) ? unpack(file) : importPdf(file)));
});

find("#folder").hidden = !browser.showDirectoryPicker;

/** Opens the lesson that the address of this page names, if any. */
async function openFromAddress() {
  const [, copied] = location.hash.match(/^#copy=(.*)/) ?? [];
  if (copied) await copy(new URL(copied, location.href));
  const [, id, page] = location.hash.match(/^#([^/=]+)\/(.*)/) ?? [];
  const entry = (await entries()).find((one) => one.id === id);
  if (entry && !entry.folder && !open) await show(entry, page);
}

addEventListener("popstate", () => {
  if (open && !location.hash) close();
  else if (!open && !location.hash.startsWith("#copy=")) busy(openFromAddress);
});

// The browser may keep this page for Back. Meanwhile, another one can open or remove its lesson, so
// the editor has to let go of its drafts, and the page starts anew when it returns.
addEventListener("pagehide", ({ persisted }) => {
  if (!persisted) return;
  frame.remove();
  open?.close();
});
addEventListener("pageshow", ({ persisted }) => persisted && location.reload());

busy(async () => {
  await list().then(openFromAddress).finally(listExamples);
  await served;
}).then(fillCache);
