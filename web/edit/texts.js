/**
 * Corrects the texts of a slide where they stand.
 *
 * @import { FieldWithDraft } from "../api.js"
 * @import { Answer, Live } from "./types.js"
 */
import { rejection } from "../errors.js";
import { stored } from "../stored.js";
import { Desk, button } from "./desk.js";
import { hasUnsavedText } from "./drafts.js";
import { Field } from "./field.js";
import { shownTexts } from "./find.js";
import { listOf } from "./list.js";
import { openPicture } from "./picture.js";
import { editProtocol } from "./protocol.js";
import { Pointer } from "./pointer.js";
import { openStory } from "./story.js";

/** Whether this tab shows the list of all texts, that of the sentences, and the picture’s. */
const LISTS = "synod-edits-list";
const STORY = "synod-edits-story";
const PICTURE = "synod-edits-picture";
/** The maximum size of an image; the same as in `src/deck/image.rs`. */
const IMAGE_MB_MAX = 16;

export class TextEditor {
  /** What the page may show … @type {FieldWithDraft[]} */
  texts = [];
  /** … and which elements show it. @type {Map<Element, FieldWithDraft>} */
  shown = new Map();
  /** The open field. @type {Field | undefined} */
  field;
  /** @type {HTMLElement | undefined} */
  list;
  /** @type {HTMLElement | undefined} */
  story;
  /** @type {HTMLElement | undefined} */
  picture;
  /** @type {Pointer | undefined} */
  pointer;
  /**
   * The editor for the protocol.
   * @type {{ close: () => void } | undefined}
   */
  protocol;

  /** @param {Live} live */
  constructor(live) {
    this.live = live;
    const buttons = [button("All texts", () => this.toggleList())];
    // On a page in another language, the story is that of the deck.
    this.hasScene = !!document.querySelector("#scene") && !live.page.includes("/");
    if (this.hasScene) {
      buttons.unshift(button("Story", () => this.toggleStory()),
        button("Meaning", () => this.togglePointer()),
        button("Picture", () => this.togglePicture()));
    }
    const done = button("Done", () => this.desk.end());
    this.desk = new Desk(live, "Click a text to change it", ...buttons, done);
    document.addEventListener("click", this.onClick, true);
    // A story shows one sentence after the other.
    const observer = new MutationObserver(() => {
      if (!this.field?.isOpen) this.mark(this.texts);
    });
    const main = /** @type {Element} */ (document.querySelector("main"));
    observer.observe(main, { attributeFilter: ["data-beat"] });
    addEventListener("dragover", this.onDrop);
    addEventListener("drop", this.onDrop);
    addEventListener("paste", this.onDrop);
    live.isHeld = () => !!this.field?.isOpen || hasUnsavedText();
    this.desk.ended = () => {
      observer.disconnect();
      this.protocol?.close();
      document.removeEventListener("click", this.onClick, true);
      for (const name of ["dragover", "drop", "paste"]) removeEventListener(name, this.onDrop);
      this.mark([]);
      live.isHeld = () => false;
    };
  }

  async begin() {
    this.take(await this.desk.ask({ do: "texts", page: this.live.page }));
    if (stored(LISTS)) this.toggleList();
    if (stored(STORY) && this.hasScene) this.toggleStory();
    if (stored(PICTURE) && this.hasScene) this.togglePicture();

    const spot = this.texts.find(({ group }) => group === "protocol")?.spot;
    const file = spot && "file" in spot && spot.file;
    const listing = /** @type {HTMLElement | null} */ (document.querySelector("#code .listing"));
    if (file && listing) this.protocol = editProtocol(this.live, this.desk, file, listing);
  }

  /** @param {Answer<"texts"> | Answer<"set_text">} answer */
  take(answer) {
    this.desk.take(answer);
    if (answer.texts?.length) this.mark(answer.texts);
  }

  /** Marks the elements that show these texts. @param {FieldWithDraft[]} texts */
  mark(texts) {
    this.texts = texts;
    for (const element of this.shown.keys()) element.removeAttribute("data-edits");
    this.shown = shownTexts(texts);
    for (const element of this.shown.keys()) element.setAttribute("data-edits", "");
  }

  /**
   * @type {(text: FieldWithDraft, before: string, typed: string) => Promise<Answer<"set_text">>}
   */
  async save(text, before, typed) {
    const { spot } = text;
    const { page } = this.live;
    const answer = await this.desk.ask({ do: "set_text", page, spot, before, text: typed });
    if (answer.error) {
      // If the server has not answered, it may still have the earlier draft.
      text.draft = answer.draft ?? text.draft;
      this.desk.take(answer);
      return answer;
    }
    text.draft = null;
    // The next version of the page takes a moment.
    const same = JSON.stringify(spot);
    const now = answer.texts.find((it) => JSON.stringify(it.spot) === same)?.rendered[0];
    for (const [element, text] of this.shown) {
      if (now && text.spot === spot && element instanceof HTMLElement) element.innerHTML = now;
    }
    this.take(answer);
    return answer;
  }

  /** Clicks on values choose them, or change their names again. */
  togglePointer() {
    const isOpen = !!this.pointer;
    this.pointer?.close();
    this.pointer = isOpen ? undefined : new Pointer(this.live, this.desk);
  }

  async togglePicture() {
    const isOpen = !!this.picture;
    this.picture?.remove();
    this.picture = undefined;
    stored(PICTURE, isOpen ? "" : "1");
    if (!isOpen) this.picture = await openPicture(this.live, this.desk);
  }

  async toggleStory() {
    const isOpen = !!this.story;
    this.story?.remove();
    this.story = undefined;
    stored(STORY, isOpen ? "" : "1");
    if (isOpen) return;
    this.story = await openStory(this.live, this.desk, async (nth, before, typed) => {
      const text = this.texts.find(({ beat }) => beat === nth);
      return !!text && !(await this.save(text, before, typed)).error;
    });
  }

  toggleList() {
    if (this.list) {
      this.list.remove();
      this.list = undefined;
    } else {
      this.list = listOf(this.texts, (text, before, typed) => this.save(text, before, typed));
      this.desk.root.append(this.list);
    }
    stored(LISTS, this.list ? "1" : "");
  }

  /** Opens the text that an element shows. @type {(element: Element, at?: number) => void} */
  open(element, at) {
    const text = this.shown.get(element);
    if (!text) return;
    const here = [...this.shown.keys()].indexOf(element);
    /** @type {(before: string, typed: string) => Promise<Answer<"set_text">>} */
    const save = (before, typed) => this.save(text, before, typed);
    this.field = new Field(this.desk.root, element, text, save, (way) => {
      // A field only closes over a draft if its author gives that up.
      if (text.draft) this.desk.ask({ do: "discard_draft", id: text.draft.id });
      text.draft = null;
      const all = [...this.shown.keys()];
      if (way) this.open(all[(here + way + all.length) % all.length]);
      else if (this.live.isOld && !this.live.isHeld()) this.live.reload();
    });
    this.field.point(at);
  }

  /** Puts an image on the slide. @param {any} event */
  onDrop = async (event) => {
    const { files, items } = event.dataTransfer || event.clipboardData;
    if (![...items].some(({ kind }) => kind === "file")) return;
    // Otherwise, the browser would open the image instead of the slide.
    event.preventDefault();
    const image = [...files].find(({ type }) => type.startsWith("image/"));
    if (event.type === "dragover" || !image) return;

    if (image.size > IMAGE_MB_MAX * 2 ** 20) {
      this.take(rejection(`This image is larger than ${IMAGE_MB_MAX} MB. Scale it down first.`));
      return;
    }
    const data = await toBase64(image);
    const { page } = this.live;
    this.take(await this.desk.ask({ do: "add_image", page, name: image.name, data }));
  };

  /** @param {MouseEvent} event */
  onClick = (event) => {
    const path = event.composedPath();
    const value = this.pointer && Pointer.valueIn(path);
    if (this.pointer && !path.includes(this.desk.host)) {
      // Everything else can be clicked as by a reader, to get to a moment that matters.
      if (!value) return;
      event.preventDefault();
      event.stopPropagation();
      this.pointer.point(/** @type {Element} */ (value));
      return;
    }
    const element = path.find((one) => this.shown.has(/** @type {Element} */ (one)));
    if (!element || path.includes(this.desk.host)) return;
    event.preventDefault();
    event.stopPropagation();
    if (!this.field?.isOpen) this.open(/** @type {Element} */ (element), lettersBefore(event));
  };
}

/** @type {(file: Blob) => Promise<string>} */
function toBase64(file) {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(`${reader.result}`.split(",")[1] || "");
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(file);
  });
}

/**
 * The letters of a text in front of the one that was clicked.
 * @type {(event: MouseEvent) => number | undefined}
 */
function lettersBefore({ clientX, clientY }) {
  const at = document.caretPositionFromPoint?.(clientX, clientY);
  const node = at?.offsetNode;
  if (!at || !(node instanceof Text)) return undefined;
  const block = node.parentElement?.closest("[data-edits]");
  if (!block) return undefined;
  const range = new Range();
  range.setStart(block, 0);
  range.setEnd(node, at.offset);
  return `${range}`.replace(/\s+/g, "").length;
}
