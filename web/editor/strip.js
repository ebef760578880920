/**
 * The thumbnails on the left, with which slides are selected, moved, copied, hidden and deleted.
 *
 * @import { Editor, Slide } from "./types.js"
 */
import { make } from "../shared/make.js";
import { addFigure, openLessons } from "./animations.js";
import { SLIDE_WIDTH } from "./canvas.js";
import { openExercise } from "./exercise.js";
import { addStyle } from "./frame.js";
import { choosePdf } from "./pdf.js";
import { previewOf } from "./server.js";
import { button, openMenu, plainText } from "./widgets.js";

/** Thumbnails wait for a pause, so that they do not slow the slide itself. */
const THUMBNAIL_DELAY_MS = 350;
const THUMBNAIL_STYLE = `.controls, #explore, #menu, header, .skip, .score { visibility: hidden; }
  [data-points] :is(li, [data-step], .mermaid g) { visibility: visible !important; }
  main > .backdrop { bottom: 0 !important; }`;

/** @type {(editor: Editor, slide: Slide) => string} */
export function nameOf({ deck }, slide) {
  const isCover = slide === deck.slides[0] && !slide.cells.title;
  return plainText(isCover ? (deck.outline?.settings.title ?? "") : slide.name) || "Untitled";
}

/**
 * Deletes slides, and says what has gone with them.
 * @type {(editor: Editor, ...slides: Slide[]) => void}
 */
export function deleteSlides(editor, ...slides) {
  const [first, second] = slides;
  if (!first) return;
  const one = `“${nameOf(editor, first)}”${first.scene ? " and its animation" : ""}`;
  editor.selection.remove(slides, second ? `${slides.length} slides` : one);
}

/** @param {Editor} editor */
export function makeStrip(editor) {
  const { deck, canvas } = editor;
  const list = make("ol", {});
  /** @type {Map<number, Thumbnail>} */
  const thumbnails = new Map();
  let [timer, selected] = [0, 0];

  const loadVisible = () => {
    const { top, bottom } = list.getBoundingClientRect();
    for (const thumbnail of thumbnails.values()) {
      const rect = thumbnail.element.getBoundingClientRect();
      thumbnail.load(rect.bottom > top - 200 && rect.top < bottom + 200);
    }
  };
  const schedule = () => {
    clearTimeout(timer);
    timer = setTimeout(loadVisible, THUMBNAIL_DELAY_MS);
  };
  list.addEventListener("scroll", schedule);
  new ResizeObserver(([{ contentRect }]) => {
    list.style.setProperty("--scale", `${(contentRect.width - 26) / SLIDE_WIDTH}`);
    // The list has no size at first, and none while the protocol takes its room.
    thumbnails.get(deck.selected)?.element.scrollIntoView({ block: "nearest" });
    schedule();
  }).observe(list);

  deck.follow(() => {
    const hadFocus = list.contains(document.activeElement);
    for (const [key, { element }] of thumbnails) {
      if (!deck.find(key) && thumbnails.delete(key)) element.remove();
    }
    const chosen = new Set(editor.selection.slides);
    deck.slides.forEach((slide, index) => {
      const thumbnail = thumbnails.get(slide.key) ?? new Thumbnail(editor, slide.key);
      thumbnails.set(slide.key, thumbnail);
      const there = list.children[index];
      if (there !== thumbnail.element) {
        // A frame that is moved loads its address again, which may now be another slide's.
        thumbnail.unload();
        list.insertBefore(thumbnail.element, there ?? null);
      }
      thumbnail.draw(slide, chosen.size > 1 && chosen.has(slide));
    });
    const current = thumbnails.get(deck.selected);
    if (selected !== deck.selected) current?.element.scrollIntoView({ block: "nearest" });
    const isLost = hadFocus && !list.contains(document.activeElement);
    if (isLost || (hadFocus && selected !== deck.selected)) current?.button.focus();
    selected = deck.selected;
    schedule();
  });

  list.addEventListener("keydown", (event) => onKey(editor, event));
  const add = button("+ New slide", () => canvas.addSlide(), { title: "Ctrl+M", class: "add" });
  const insert = button("Insert ▾", () => openInsertMenu(editor, insert), { class: "add insert" });
  return make("nav", { class: "strip", "aria-label": "Slides" }, add, insert, list);
}

/** @type {(editor: Editor, anchor: Element) => void} */
function openInsertMenu(editor, anchor) {
  openMenu(anchor, [
    ["From a lesson…", () => openLessons(editor, false), "A finished slide that plays"],
    ["From a PDF…", () => choosePdf(editor), "Each page becomes a slide. A newer PDF updates them"],
    ["An exercise…", () => openExercise(editor), "Asks about the animation on this slide"],
    ["The rules as a figure", () => addFigure(editor), "The protocol as a textbook prints it"],
  ]);
}

/**
 * The index to which each key leads from a slide.
 * @type {Record<string, (from: number, others: Slide[]) => number>}
 */
const PLACES = {
  ArrowUp: (from) => from - 1,
  ArrowDown: (from) => from + 1,
  Home: () => 0,
  End: (_, others) => others.length,
};

/** Moves the selected slides. @type {(editor: Editor, place: typeof PLACES[string]) => void} */
function move({ deck, selection }, place) {
  const { slides, staying } = selection;
  if (slides.length === 1) return void deck.moveSlide(slides[0].key, place);
  const others = staying.filter((it) => !slides.includes(it));
  const index = place(staying.indexOf(slides[0]), others);
  const target = others[Math.max(0, index)] ?? others.at(-1);
  if (target) selection.moveTo(target.key, index >= others.length);
}

/** @type {(editor: Editor, event: KeyboardEvent) => void} */
function onKey(editor, event) {
  const { deck, canvas, selection } = editor;
  const [{ slide }, slides] = [deck, selection.staying];
  if (!slide || !(/** @type {Element} */ (event.target).matches(".thumbnail"))) return;
  const hasModifier = event.ctrlKey || event.metaKey || event.altKey;
  const place = PLACES[event.key];

  if (place && hasModifier) {
    // A key that is held down would run far ahead of what the author sees.
    if (!event.repeat || !deck.nEdits) move(editor, place);
  } else if (place) {
    const others = slides.filter((other) => other !== slide);
    selection.choose((slides[place(slides.indexOf(slide), others)] ?? slide).key, event);
  } else if (event.key === "Delete" || event.key === "Backspace") {
    if (!event.repeat || !selection.leaving.size) deleteSlides(editor, ...selection.slides);
  } else if (event.key === "Enter") canvas.title.field.focus("end");
  else if (hasModifier && event.code === "KeyA") selection.chooseAll();
  else if (event.key === "Escape") selection.choose(slide.key);
  else if (hasModifier && event.code === "KeyD") deck.duplicateSlide();
  else return;
  event.preventDefault();
}

/** Whether the selected slides are being dragged. */
let isDragging = false;

class Thumbnail {
  #number = make("span", { class: "number" });
  #picture = make("span", { class: "picture" });
  #name = make("span", { class: "name" });
  /** The version of the page that it shows. */
  #loaded = "";

  /** @param {Editor} editor @param {number} key */
  constructor(editor, key) {
    this.editor = editor;
    this.key = key;
    this.#picture.append(this.#name);
    this.button = button(
      this.#picture,
      (event) => {
        editor.selection.choose(key, event);
        // Safari gives a button no focus when it is clicked.
        this.button.focus();
      },
      { class: "thumbnail" },
    );
    this.more = button("⋯", () => this.#openMenu(), {
      title: "Actions for this slide",
      class: "more",
    });
    this.element = make("li", { draggable: "true" }, this.#number, this.button, this.more);
    this.element.addEventListener("contextmenu", (event) => {
      event.preventDefault();
      this.#openMenu();
    });
    this.#listenToDragging();
  }

  #listenToDragging() {
    const {
      element,
      editor: { selection },
    } = this;
    /** @param {DragEvent} event */
    const isBelow = ({ clientY }) => {
      const { top, height } = element.getBoundingClientRect();
      return clientY > top + height / 2;
    };
    element.addEventListener("dragstart", (event) => {
      isDragging = true;
      this.#include();
      event.dataTransfer?.setData("application/x-synod-slide", "");
    });
    element.addEventListener("dragend", () => (isDragging = false));
    element.addEventListener("dragover", (event) => {
      if (!isDragging) return;
      event.preventDefault();
      element.dataset.drop = isBelow(event) ? "below" : "above";
    });
    element.addEventListener("dragleave", () => delete element.dataset.drop);
    element.addEventListener("drop", (event) => {
      delete element.dataset.drop;
      if (isDragging) selection.moveTo(this.key, isBelow(event));
      else selection.choose(this.key);
    });
  }

  /** Selects its slide, unless that is one of several that are. */
  #include() {
    const { selection } = this.editor;
    if (!selection.slides.some(({ key }) => key === this.key)) selection.choose(this.key);
  }

  #openMenu() {
    this.#include();
    const { editor } = this;
    const { deck, selection } = editor;
    const { slides } = selection;
    const isHidden = slides.every(({ hidden }) => hidden);
    const which = slides.length > 1 ? ` ${slides.length} slides` : "";
    /** @type {[string, () => unknown][]} */
    const moves = [];
    if (slides[0] !== deck.slides[0]) moves.push(["Move up", () => move(editor, PLACES.ArrowUp)]);
    if (slides.at(-1) !== deck.slides.at(-1)) {
      moves.push(["Move down", () => move(editor, PLACES.ArrowDown)]);
    }
    openMenu(this.more, [
      ["New slide below", () => editor.canvas.addSlide()],
      ["Split in two", () => deck.splitSlide()],
      ["Duplicate", () => deck.duplicateSlide()],
      ...moves,
      [(isHidden ? "Show" : "Hide") + which, () => selection.setHidden(!isHidden)],
      [`Delete${which}`, () => deleteSlides(editor, ...slides)],
    ]);
  }

  /** @type {(slide: Slide, isOneOfSeveral: boolean) => void} */
  draw(slide, isOneOfSeveral) {
    this.element.hidden = this.editor.selection.leaving.has(slide.key);
    this.element.classList.toggle("is-chosen", isOneOfSeveral);
    const isSelected = slide.key === this.editor.deck.selected;
    const name = nameOf(this.editor, slide);
    const number = slide.number ?? "–";
    const label =
      `${number}: ${name}${slide.hidden ? " (hidden)" : ""}` +
      (isOneOfSeveral ? " (selected)" : "");
    if (this.button.getAttribute("aria-label") !== label) {
      this.button.setAttribute("aria-label", label);
      this.#number.textContent = `${number}`;
      this.#name.textContent = name;
      this.element.classList.toggle("is-hidden", slide.hidden);
    }
    if (this.button.getAttribute("aria-current") === `${isSelected}`) return;
    this.button.setAttribute("aria-current", `${isSelected}`);
    this.button.tabIndex = this.more.tabIndex = isSelected ? 0 : -1;
  }

  unload() {
    this.#loaded = "";
    for (const frame of this.#picture.querySelectorAll("iframe")) frame.remove();
  }

  /** Shows the current page of its slide, or frees the memory for it. @param {boolean} isVisible */
  async load(isVisible) {
    const { deck } = this.editor;
    const path = deck.pathOf(deck.find(this.key));
    const version = (isVisible && path && deck.status?.pages[path]) || "";
    // An edit that is under way may remove the page before the server gets to send it.
    if (version === this.#loaded || deck.isRearranged || deck.nEdits) return;
    this.#loaded = version;
    const old = [...this.#picture.querySelectorAll("iframe")];
    const address = `${previewOf(path)}?thumbnail`;
    // A page without a picture is light, and needs its script to arrange text and images.
    const isLight = !deck.find(this.key)?.scene;
    const response = version && !isLight ? await fetch(address).catch(() => undefined) : undefined;
    const html = response?.ok && (await response.text().catch(() => undefined));
    if (this.#loaded !== version) return;
    if (!version || (!isLight && !html)) return old.forEach((frame) => frame.remove());

    const frame = make("iframe", {
      tabindex: "-1",
      inert: "",
      title: "Thumbnail",
      scrolling: "no",
    });
    if (html) frame.srcdoc = withoutPlayer(html);
    else frame.src = address;
    frame.addEventListener("load", () => {
      if (frame.contentDocument) addStyle(frame.contentDocument, THUMBNAIL_STYLE);
      frame.className = "ready";
      old.forEach((frame) => frame.remove());
    });
    this.#picture.append(frame);
  }
}

/**
 * Makes a page that stands still. Its policy goes, too: that of the editor applies.
 * @param {string} html
 */
function withoutPlayer(html) {
  const page = new DOMParser().parseFromString(html, "text/html");
  // Without its script, the page would also say that this is blocked.
  for (const it of page.querySelectorAll("script, meta[http-equiv], link, .blocked")) it.remove();
  page.documentElement.dataset.tab = "closed";
  return `<!doctype html>${page.documentElement.outerHTML}`;
}
