/**
 * The editor's copy of the deck: its slides, the selected one, and the state of its build. Edits
 * go through one queue, so each is made on the result of the one before.
 *
 * @import { EditError, ExerciseChoices, FormKey, LiveStatus, Outline } from "../shared/api.js"
 * @import { StoryBeat, TextField } from "../shared/api.js"
 * @import { Ask, Repair, Slide } from "./types.js"
 *
 * @typedef {object} Details what the editor knows only about the selected slide
 * @property {number} key
 * @property {TextField[]} texts
 * @property {StoryBeat[]} story
 * @property {FormKey[]} form
 * @property {ExerciseChoices} [exercise]
 *
 * @typedef {object} TextsNews the texts of a slide, as they have just been fetched
 * @property {number} key
 * @property {TextField[]} texts
 * @property {boolean} isFirst whether this page has not seen any of them before
 * @property {boolean} hasMoves whether one of them has another number now, or is gone
 * @property {import("./moved_texts.js").Follow} follow
 */
import { listenToBuilds } from "../shared/listen.js";
import { compareTexts, hasMoves, withMissingLists } from "./moved_texts.js";
import { haveSameCells, matchSlides } from "./same_slide.js";
import { IN_STUDIO, SERVER, send } from "./server.js";
import { clearToasts, toast } from "./widgets.js";

/** The title with which the server adds a slide. */
export const NEW_TITLE = "New slide";

/** @type {(one: Repair, other: Repair) => Repair} */
export const joinRepairs = (one, other) => ({
  remove: [...(one.remove ?? []), ...(other.remove ?? [])],
  accept: [...(one.accept ?? []), ...(other.accept ?? [])],
});

/** @param {string} name */
export const protocolFile = (name) => `protocols/${name}.protocol`;
export const SCENES_FILE = "scenes.toml";

export class Deck extends EventTarget {
  /** @type {Slide[]} */
  slides = [];
  /** @type {Outline | undefined} */
  outline;
  /** @type {LiveStatus | undefined} */
  status;
  /** @type {Details | undefined} */
  details;
  /** The saved texts of the protocols that have been opened. @type {Map<string, string>} */
  files = new Map();
  /** The key of the selected slide. */
  selected = 0;
  isOnline = true;
  /** Whether pages may still have the names that they had before the slides were rearranged. */
  isRearranged = false;
  /** The number of tasks in the queue that change files. */
  nEdits = 0;
  /** The number of those that undo or redo. */
  nReverts = 0;
  /** Whether the changes that arrive now are those of an undo or a redo. */
  isShowingRevert = false;
  /**
   * The last action that was refused, and how to try it again.
   * @type {{ error: EditError, retry: (repair: Repair) => void } | undefined}
   */
  failure;

  /** @type {Promise<unknown>} */
  #queue = Promise.resolve();
  #nKeys = 0;
  /** The key for each identifier, so that a slide that comes back finds its drafts. */
  #keys = new Map();
  /** New slides that the server does not have yet. @type {Set<Slide>} */
  #pending = new Set();
  #isRefreshQueued = false;
  /**
   * The texts that each slide had last, by which its targets are counted.
   * @type {Map<number, import("./moved_texts.js").Text[]>}
   */
  #texts = new Map();
  /** Sends what has been typed, so that an action comes after it. */
  flush = () => {};
  /**
   * Set by a tool that undoes its own steps, during which the files are out of sight.
   * @type {((way: "undo" | "redo") => void) | undefined}
   */
  revertInTool;

  /** @param {string} language the translation that is edited; empty for the deck's own */
  constructor(language) {
    super();
    this.language = language;
  }

  async load() {
    await this.enqueue(() => this.#loadOutline());
    listenToBuilds(SERVER, (status) => {
      const old = this.status;
      this.status = status;
      // The progress of a search says nothing new about the files.
      const isNews = (/** @type {"pages" | "problems" | "overwritten"} */ part) =>
        JSON.stringify(old?.[part]) !== JSON.stringify(status[part]);
      const hasNews = isNews("pages") || isNews("problems") || isNews("overwritten");
      if (hasNews || status.search.is !== "running") this.refresh();
      if (isNews("pages") && !this.nEdits) this.isRearranged = false;
      this.changed();
    }, IN_STUDIO);
  }

  changed() {
    this.dispatchEvent(new Event("change"));
  }

  /** Calls `draw` now, and after every change. @param {() => void} draw */
  follow(draw) {
    this.addEventListener("change", draw);
    draw();
  }

  /**
   * Calls `listener` before anything is drawn with the new texts of a slide.
   * @type {(listener: (news: TextsNews) => void, signal?: AbortSignal) => void}
   */
  followTexts(listener, signal) {
    this.addEventListener("texts", (/** @type {any} */ { detail }) => listener(detail), { signal });
  }

  /** @returns {Slide | undefined} */
  get slide() {
    return this.find(this.selected);
  }

  /** @param {number} key */
  find(key) {
    return this.slides.find((slide) => slide.key === key);
  }

  /** The path of a slide's page in the language that is edited. @param {Slide} [slide] */
  pathOf(slide) {
    return slide?.page ? [this.language, slide.page].filter(Boolean).join("/") : "";
  }

  /** The details of the selected slide, once they have arrived. */
  get current() {
    return this.details?.key === this.selected ? this.details : undefined;
  }

  /** The key of the selected scene with this name. @param {string} name */
  sceneKey(name) {
    return this.current?.form.find(({ path }) => path[0] === "scene" && path[2] === name);
  }

  /** @param {number} key */
  select(key) {
    if (key === this.selected) return;
    this.selected = key;
    this.failure = undefined;
    this.refresh();
    this.changed();
  }

  /** Sends a request at once. If the server is new, it first has to hand out identifiers. */
  ask = /** @type {Ask} */ (
    async (request) => {
      const slide = this.slides.find(({ id }) => id === request.slide);
      /** @param {string} event */
      const report = (event) => {
        if (event === "stale") this.dispatchEvent(new Event("stale"));
        if (this.isOnline === (event === "online")) return;
        this.isOnline = event === "online";
        this.changed();
      };
      const response = await send({ language: this.language || null, ...request }, report);
      if (response.type !== "restarted") return response;
      await this.#loadOutline();
      return this.ask({ ...request, slide: slide && this.find(slide.key)?.id });
    }
  );

  /** @template T @param {() => Promise<T>} task @returns {Promise<T>} */
  enqueue(task) {
    const done = this.#queue.then(task);
    this.#queue = done.catch(reportError);
    return done;
  }

  /** Like `enqueue`, for a task that changes files. @type {Deck["enqueue"]} */
  enqueueEdit(task) {
    this.nEdits += 1;
    this.changed();
    return this.enqueue(task).finally(() => {
      this.nEdits -= 1;
      this.changed();
    });
  }

  /**
   * Makes an edit that is not typed, and shows why if it fails. Returns whether it has worked.
   * @param {(slide: Slide) => Parameters<Ask>[0] | undefined} describe called when its turn has
   *   come; returns nothing if there is nothing to do by then
   * @param {Repair & { key?: number, group?: string, then?: (saved: string) => void }}
   *   [options] `key` is the slide that it is about, by default the selected one
   * @returns {Promise<boolean>}
   */
  edit(describe, options = {}) {
    const { key = this.selected, group, remove, accept, then } = options;
    this.flush();
    return this.enqueueEdit(async () => {
      const slide = this.find(key);
      const request = slide && describe(slide);
      if (!slide || !request) return false;
      /** @type {import("./types.js").Answer<"set_cell">} */
      const response = /** @type {any} */ (
        await this.ask({ slide: slide.id, group, remove, accept, ...request })
      );
      /** @param {Repair} more */
      const retry = (more) =>
        this.edit(describe, { ...options, key, ...joinRepairs(options, more) });
      this.failure = response.error && { error: response.error, retry };
      if (response.error) return false;
      this.adopt(response.outline);
      then?.(response.saved);
      // An edit that is already waiting may build on the story or the form that this one changed.
      if (this.nEdits > 1 && key === this.selected) await this.#loadDetails();
      this.refresh();
      return true;
    });
  }

  /**
   * Copies, hides or removes a slide, or takes one from a lesson. A new one is then selected.
   * @param {import("../shared/api.js").SlideAction} action
   * @param {{ key?: number, group?: string }} [options]
   */
  changeSlide(action, { key = this.selected, group } = {}) {
    const addsOne = action === "copy" || (typeof action === "object" && "take" in action);
    return this.edit(({ row, name }) => ({ do: "change_slide", row, name, action }), {
      key,
      group,
      then: () => addsOne && this.selectAfter(key),
    });
  }

  /**
   * Moves a slide. Its new index is calculated when its turn has come, because the edits before it
   * may have moved it, or the others.
   * @type {(key: number, place: (from: number, others: Slide[]) => number, group?: string)
   *   => Promise<boolean>}
   */
  moveSlide(key, place, group) {
    return this.edit(
      (slide) => {
        const slides = this.slides.filter((other) => !this.#pending.has(other));
        const from = slides.indexOf(slide);
        const to = place(from, slides.filter((other) => other !== slide));
        if (to === from || !slides[to]) return undefined;
        return { do: "change_slide", row: slide.row, name: slide.name, action: { move: to } };
      },
      { key, group },
    );
  }

  /** @param {number} key */
  selectAfter(key) {
    const next = this.slides[this.slides.findIndex((slide) => slide.key === key) + 1];
    if (next) this.select(next.key);
  }

  addSlide() {
    this.#insertSlide("add", { name: NEW_TITLE, cells: { title: NEW_TITLE } });
  }

  duplicateSlide() {
    if (this.slide) this.#insertSlide("copy", this.slide);
  }

  /** Like `duplicateSlide`, but both slides have the same scene. */
  splitSlide() {
    if (!this.slide) return;
    this.#insertSlide("split", this.slide);
    toast("Both slides have the whole text. On each, delete what belongs to the other.");
  }

  /**
   * Adds a slide after the selected one, and selects it. The next keys are meant for it, so it can
   * be edited before the server has it.
   * @type {(action: "add" | "copy" | "split", contents: Pick<Slide, "name" | "cells">) => void}
   */
  #insertSlide(action, { name, cells }) {
    const after = this.selected;
    /** @type {Slide} */
    const slide = {
      key: ++this.#nKeys,
      id: -1,
      row: -1,
      name,
      page: null,
      number: null,
      hidden: false,
      cells,
      scene: null,
      protocol: null,
    };
    this.edit(
      (original) => {
        this.#arriving = { slide, after: original };
        return { do: "change_slide", row: original.row, name: original.name, action };
      },
      { key: after },
    ).then(() => {
      if (this.#arriving?.slide === slide) this.#arriving = undefined;
      // If it was refused, what has been typed on it stays as drafts.
      if (!this.#pending.delete(slide)) return;
      this.slides = this.slides.filter((other) => other !== slide);
      if (this.selected === slide.key) this.selected = after;
      this.changed();
    });
    this.#pending.add(slide);
    this.slides.splice(this.slides.findIndex(({ key }) => key === after) + 1, 0, slide);
    this.select(slide.key);
  }

  /**
   * The pending slide whose request is under way, and the one that it follows.
   * @type {{ slide: Slide, after: Slide } | undefined}
   */
  #arriving;

  /**
   * Undoes or redoes an edit, and goes to the slide that it was on. The event `revert` tells which.
   * @param {"undo" | "redo"} way
   */
  revert(way) {
    clearToasts();
    if (this.revertInTool) return Promise.resolve(this.revertInTool(way));
    this.flush();
    this.nReverts += 1;
    return this.enqueueEdit(async () => {
      const [old, label] = [this.slides, this.outline?.history[way]];
      const response = label ? await this.ask({ do: way }) : undefined;
      this.nReverts -= 1;
      if (!label || !response) return;
      const { outline, error } = response;
      this.failure = error && { error, retry: () => {} };
      if (error) return;
      this.isShowingRevert = true;
      this.adopt(outline);
      /** @type {(slide: Slide) => boolean} */
      const isChanged = (slide) =>
        !old.some((other) => other.key === slide.key && haveSameCells(slide, other));
      /** @type {(slide: Slide) => boolean} */
      const isNamed = ({ scene }) => label.split(/[., ]/).includes(`${scene}`);
      /** @type {(slide: Slide) => boolean} */
      const hasProtocol = ({ protocol }) => protocolFile(`${protocol}`) === label;
      const changed = this.slides.find(isChanged) ?? this.slides.find(isNamed) ??
        [this.slide ?? [], this.slides].flat().find(hasProtocol);
      if (changed) this.select(changed.key);
      await this.#loadDetails();
      this.isShowingRevert = false;
      this.dispatchEvent(new CustomEvent("revert", { detail: { way, label } }));
    });
  }

  /** Takes over the slides from the server, and keeps their keys. @param {Outline} outline */
  adopt(outline) {
    const old = this.slides;
    const byId = new Map(old.map((slide) => [slide.id, slide]));
    const ids = new Set(outline.slides.map(({ id }) => id));
    const arriving = this.#arriving;
    const gone = old.filter(
      (slide) => !ids.has(slide.id) && (!this.#pending.has(slide) || slide === arriving?.slide),
    );

    // A new server has other identifiers, and the table may have changed while it was away.
    const isRestart = !old.some(({ id }) => ids.has(id));
    const matches = matchSlides(gone, outline.slides.filter(({ id }) => !byId.has(id)), isRestart);
    const slides = outline.slides.map((slide, position) => {
      let known = byId.get(slide.id) ?? matches.get(slide);
      // A copy has another page and another scene, so its cells can differ from those expected.
      const isAfterOriginal = outline.slides[position - 1]?.id === arriving?.after.id;
      const isAwaited = arriving && gone.includes(arriving.slide) &&
        ![...matches.values()].includes(arriving.slide);
      if (isAfterOriginal && isAwaited) known ??= arriving.slide;
      if (known) this.#pending.delete(known);
      // While the deck has errors, the pages of the last good build are shown.
      const isBuilt = !outline.has_errors || !old.length;
      const page = isBuilt || slide.hidden ? slide.page : (known?.page ?? null);
      return { ...slide, page, key: known?.key ?? this.#keys.get(slide.id) ?? ++this.#nKeys };
    });
    for (const { id, key } of slides) this.#keys.set(id, key);
    for (const slide of this.#pending) slides.splice(old.indexOf(slide), 0, slide);

    const hasMoved = (/** @type {Slide} */ slide) =>
      old.find(({ key }) => key === slide.key)?.page !== slide.page;
    if (this.nEdits && slides.some(hasMoved)) this.isRearranged = true;
    [this.outline, this.slides] = [outline, slides];
    if (!this.slide) {
      this.dispatchEvent(new Event("slidegone"));
      const index = Math.max(
        0,
        old.findIndex(({ key }) => key === this.selected),
      );
      this.selected = slides[Math.min(index, slides.length - 1)]?.key ?? 0;
    }
    this.changed();
  }

  /** Reads the slides and the details again, after everything that is queued. */
  refresh() {
    if (this.#isRefreshQueued) return;
    this.#isRefreshQueued = true;
    this.enqueue(async () => {
      this.#isRefreshQueued = false;
      // The server answers after its build, so the pages fit this outline.
      await this.#loadOutline();
      this.isRearranged = false;
      await this.#loadDetails();
    });
  }

  async #loadOutline() {
    const { outline, error } = await this.ask({ do: "outline" });
    if (outline) this.adopt(outline);
    else this.failure = { error, retry: () => {} };
  }

  async #loadDetails() {
    const { slide } = this;
    if (slide) this.details = await this.fetchDetails(slide);
    const file = slide?.protocol && protocolFile(slide.protocol);
    const text = file && (await this.ask({ do: "file", file })).text;
    if (file && typeof text === "string") this.files.set(file, text);
    this.changed();
  }

  /** The texts of a slide when its details were last fetched. @param {number} key */
  knownTexts(key) {
    return this.#texts.get(key) ?? [];
  }

  /**
   * The event `texts` tells drafts and fields where the texts of the slide are now.
   * @type {(slide: Slide) => Promise<Details>}
   */
  async fetchDetails(slide) {
    const { key, id, scene, page } = slide;
    if (!scene) return { key, texts: [], story: [], form: [] };
    const [{ texts = [] }, { story = [] }, { keys: form = [], exercise }] = await Promise.all([
      this.ask({ do: "texts", slide: id, page: this.pathOf(slide) }),
      this.ask({ do: "story", slide: id, page: page ?? "" }),
      this.ask({ do: "form", scene }),
    ]);
    const details = { key, texts, story, form, exercise };
    const old = this.knownTexts(key);
    this.#texts.set(key, withMissingLists(old, texts));
    if (key === this.selected) this.details = details;

    const follow = compareTexts(old, texts);
    /** @type {TextsNews} */
    const detail = {
      texts,
      isFirst: !old.length,
      hasMoves: hasMoves(old, texts),
      key,
      follow: (target) => ("slide" in target && target.slide === key ? follow(target) : target),
    };
    this.dispatchEvent(new CustomEvent("texts", { detail }));
    this.changed();
    return details;
  }
}
