/**
 * Saves what is typed. Every keystroke first becomes a draft in the browser, and a draft ends only
 * when the files have its text, or when its author discards it.
 *
 * @import { Deck, Details, TextsNews } from "./deck.js"
 * @import { Answer, Draft, Target } from "./types.js"
 */
import { rejection } from "../shared/errors.js";
import { storeDrafts, takeStoredDrafts } from "./draft_storage.js";
import { findByWords, findText, wordsOf } from "./moved_texts.js";
import { resolveConflict } from "./rebase.js";
import { DIAGRAM_KINDS } from "../shared/diagram_kinds.js";
import { HAS_OWN_SCRIPTS } from "./server.js";

/** How long to wait for the next key. Half a line of a protocol is rarely worth checking. */
const DELAY_MS = { cell: 60, setting: 60, field: 150, key: 250, file: 450 };
/** After such a pause, further typing is undone separately. */
const GROUP_PAUSE_MS = 1200;
/** The keys of a scene of which it can have only one. */
export const VIEW_KEYS = ["picture", ...DIAGRAM_KINDS.map(([name]) => name)];

/** @param {Target} target */
export const idOf = (target) => JSON.stringify(Object.entries(target).sort());

/** The label of a draft whose sentence or answer has been removed. No text has it. */
export const REMOVED_LABEL = "removed text";

/** A new place for such a draft. @type {(slide: number) => Target} */
export const removedTarget = (slide) =>
  ({ kind: "field", slide, label: REMOVED_LABEL, nth: Math.random() });

export class Drafts {
  /** @type {Map<string, Draft>} */
  #drafts = new Map();
  /** The drafts that wait for their pause to end. @type {Map<Draft, number>} */
  #timers = new Map();
  /**
   * The last text that was saved in each place, as typed and as the files have it. They can differ
   * in spaces, which must not disappear under the cursor.
   * @type {Map<string, { target: Target, typed: string, saved: string }>}
   */
  #echoes = new Map();
  #last = { id: "", at: 0, group: "" };
  /** Whether the browser has all drafts. */
  isStored = true;

  /** @param {Deck} deck */
  constructor(deck) {
    this.deck = deck;
    deck.flush = () => [...this.#timers.keys()].forEach((draft) => this.#enqueue(draft));
    deck.followTexts((news) => this.#followTexts(news));
  }

  /** Keeps each draft with its sentence or answer. @param {TextsNews} news */
  #followTexts({ key, texts, isFirst, follow }) {
    const drafts = this.all;
    for (const draft of drafts) {
      const { target } = draft;
      if (!("slide" in target) || target.slide !== key) continue;
      const moved = isFirst ? findByWords(draft, texts) : follow(target);
      draft.target = moved ?? removedTarget(key);
      if (this.#last.id === idOf(target)) this.#last.id = idOf(draft.target);
      this.#rememberWords(draft);
    }
    this.#drafts = new Map();
    for (const draft of drafts) this.#add(draft);

    const echoes = [...this.#echoes.values()];
    this.#echoes = new Map(echoes.flatMap((echo) => {
      const target = follow(echo.target);
      return target ? [[idOf(target), { ...echo, target }]] : [];
    }));
    this.isStored = storeDrafts(this.deck, this.all);
  }

  /** @param {Draft} draft */
  #rememberWords(draft) {
    const { target } = draft;
    const text = "slide" in target && findText(this.deck.knownTexts(target.slide), target);
    if (text) draft.words = wordsOf(text);
  }

  /** @param {Draft} draft */
  #add(draft) {
    // Two closed tabs may have a draft for the same place. The second then needs a new home.
    const isTaken = this.#drafts.has(idOf(draft.target));
    if (isTaken) draft.target = { kind: "cell", slide: -Math.random(), column: "subtitle" };
    this.#drafts.set(idOf(draft.target), draft);
  }

  /** Takes over the drafts of an earlier page, and tries to save them. */
  async restore() {
    for (const draft of await takeStoredDrafts(this.deck)) {
      // The deck's own scripts can write to the same storage, and must not get to write files.
      draft.needsConsent = HAS_OWN_SCRIPTS && draft.target.kind !== "local";
      if ("slide" in draft.target) {
        draft.target = findByWords(draft, this.deck.knownTexts(draft.target.slide));
      }
      this.#add(draft);
      this.#enqueue(draft);
    }
    this.#store();
  }

  get all() {
    return [...this.#drafts.values()];
  }

  /** The setting that was changed last, if the deck has refused that. */
  get refusedSetting() {
    const draft = this.#drafts.get(this.#last.id);
    return draft?.error && draft.target.kind === "key" ? draft.target : undefined;
  }

  /** @param {Target} target */
  find(target) {
    return this.#drafts.get(idOf(target));
  }

  /** The text in the files, as far as the editor knows it. @param {Target} target */
  saved(target, details = this.deck.details) {
    const { deck } = this;
    const own = "slide" in target && details?.key === target.slide ? details : undefined;
    switch (target.kind) {
      case "cell":
        return deck.find(target.slide)?.cells[target.column] ?? "";
      case "setting":
        return deck.outline?.settings[target.key] ?? "";
      case "file":
        return deck.files.get(target.file) ?? "";
      case "field":
        return findText(own?.texts ?? [], target)?.source ?? "";
      case "key":
        return JSON.stringify(
          own?.form.find(({ path }) => `${path}` === `${target.path}`)?.value ?? null,
        );
      default:
        return "";
    }
  }

  /** The text that its author sees. @param {Target} target */
  read(target) {
    const [saved, echo] = [this.saved(target), this.#echoes.get(idOf(target))];
    return this.find(target)?.text ?? (echo?.saved === saved ? echo.typed : saved);
  }

  /** Returns a group for edits, which typing joins if it follows at once. */
  openGroup() {
    this.#last = { id: "", at: Date.now(), group: `${Math.random()}` };
    return this.#last.group;
  }

  /** @type {(target: Target, text: string) => void} */
  write(target, text) {
    const [id, now] = [idOf(target), Date.now()];
    const isNewPlace = this.#last.id && this.#last.id !== id;
    if (isNewPlace || now - this.#last.at > GROUP_PAUSE_MS) this.openGroup();
    this.#last = { ...this.#last, id, at: now };

    const draft = this.#drafts.get(id) ?? { target, before: this.saved(target) };
    // The field still shows the text from before the undo.
    const shownAtUndo = this.deck.nReverts
      ? (this.#drafts.get(id)?.shownAtUndo ?? this.read(target))
      : this.#drafts.get(id)?.shownAtUndo;
    /** @type {Draft} */
    const written = Object.assign(draft, {
      text,
      shownAtUndo,
      typedAt: now,
      group: this.#last.group,
    });
    written.needsConsent = false;
    this.#rememberWords(written);
    // Its author has only seen the values that the earlier text gave.
    written.accept = undefined;
    this.#drafts.set(id, written);
    if (target.kind !== "local") {
      clearTimeout(this.#timers.get(written));
      this.#timers.set(
        written,
        setTimeout(() => this.#enqueue(written), DELAY_MS[target.kind]),
      );
    }
    this.#store();
  }

  /**
   * Gives a draft another place. It keeps its turn in the queue.
   * @type {(draft: Draft, target: Target, details: Details) => void}
   */
  move(draft, target, details) {
    if (this.#last.id === idOf(draft.target)) this.#last.id = idOf(target);
    this.#drafts.delete(idOf(draft.target));
    Object.assign(draft, { target, before: this.saved(target, details) });
    this.#drafts.set(idOf(target), draft);
    this.#store();
  }

  /** @param {Target} target */
  discard(target) {
    this.#drafts.delete(idOf(target));
    this.#echoes.delete(idOf(target));
    this.#store();
  }

  /**
   * Tries a refused draft again.
   * @type {(draft: Draft, changes?: Partial<Draft>) => Promise<void>}
   */
  retry(draft, changes = {}) {
    return this.#enqueue(Object.assign(draft, changes));
  }

  /** Another edit, or the end of an error elsewhere, may have made a refused draft possible. */
  retryRefused() {
    for (const draft of this.all.filter(({ error }) => error?.kind === "rejected")) {
      if (!this.#timers.has(draft)) this.#enqueue(draft);
    }
  }

  #store() {
    this.isStored = storeDrafts(this.deck, this.all);
    this.deck.changed();
  }

  /** @param {Draft} draft */
  async #enqueue(draft) {
    clearTimeout(this.#timers.get(draft));
    this.#timers.delete(draft);
    if (draft.target.kind !== "local") await this.deck.enqueueEdit(() => this.#save(draft));
  }

  /** @type {(draft: Draft) => Promise<void>} */
  async #save(draft) {
    if (this.find(draft.target) !== draft || draft.needsConsent) return;
    const texts = await this.#fetchTexts(draft);
    const { text, sent } = draft;
    if (this.find(draft.target) !== draft) return;
    // What was typed during an undo has to wait for that.
    if (draft.shownAtUndo !== undefined && this.deck.nReverts) return void this.#enqueue(draft);
    draft.sent = text;
    this.#store();
    const response = await this.#send(draft, text, texts);

    const conflict = response.error?.kind === "conflict" ? response.error : undefined;
    const resolved = conflict && resolveConflict(draft, { text, sent }, conflict);
    if (resolved) {
      Object.assign(draft, resolved, { shownAtUndo: undefined });
      this.#store();
      return this.#save(draft);
    }
    draft.shownAtUndo = undefined;
    draft.error = response.error;
    if (!response.error) await this.#settle(draft, text, response);
    this.#store();
  }

  /**
   * Asks for the texts of a draft's slide if it knows its place by a number, which another program
   * may just have changed. The draft then has its new number.
   * @type {(draft: Draft) => Promise<Answer<"texts"> | undefined>}
   */
  async #fetchTexts({ target }) {
    const { deck } = this;
    const isOfStory = target.kind === "key" && target.path[2] === "story";
    const slide = (target.kind === "field" || isOfStory) && deck.find(target.slide);
    if (!slide) return undefined;

    const response = await deck.ask({ do: "texts", slide: slide.id, page: deck.pathOf(slide) });
    const known = deck.knownTexts(slide.key);
    const isKnown = response.texts?.every(({ label, source }, index) =>
      label === known[index]?.label && source === known[index].source);
    if (response.error || isKnown) return response;
    return { ...response, texts: (await deck.fetchDetails(slide)).texts };
  }

  /**
   * @type {(draft: Draft, text: string, listed: Answer<"texts"> | undefined)
   *   => Promise<Answer<"set_cell">>}
   */
  async #send({ target, before, group, remove, accept }, text, listed) {
    const { deck } = this;
    const common = { before, text, group, remove, accept };
    if (target.kind === "setting") return deck.ask({ do: "set_setting", ...target, ...common });
    if (target.kind === "file") return deck.ask({ do: "save_file", ...target, ...common });

    const slide = deck.find(target.slide);
    if (!slide) return rejection("the slide of this text is no longer in the deck");
    if (target.kind === "cell") {
      return deck.ask({ do: "set_cell", slide: slide.id, column: target.column, ...common });
    }
    if (target.kind === "key") {
      const { path } = target;
      const value = JSON.parse(text);
      const rivals =
        VIEW_KEYS.includes(path[2]) && value !== null
          ? VIEW_KEYS.filter((key) => key !== path[2]).map((key) => [path[0], path[1], key])
          : [];
      const keys = /** @type {[string[], unknown][]} */ ([[path, value]]);
      return deck.ask({
        do: "set_keys",
        keys,
        before,
        group,
        remove: [...(remove ?? []), ...rivals],
        accept,
      });
    }

    if (listed?.error) return listed;
    const field = findText(listed?.texts ?? [], target);
    if (!field) return rejection("this text is no longer in the deck");
    const page = deck.pathOf(slide);
    return deck.ask({ do: "set_text", slide: slide.id, page, location: field.location, ...common });
  }

  /**
   * Ends a draft whose text has been saved, unless more has been typed since.
   * @type {(draft: Draft, text: string, response: Answer<"set_cell">) => Promise<void>}
   */
  async #settle(draft, text, { outline }) {
    const { deck } = this;
    let { target } = draft;
    if (outline) deck.adopt(outline);
    if (target.kind === "file") deck.files.set(target.file, text);
    const slide = (target.kind === "field" || target.kind === "key") && deck.find(target.slide);
    // However much the text has changed, it is the same one.
    const known = slide && target.kind === "field" && findText(deck.knownTexts(slide.key), target);
    if (known) known.source = text;
    const details = slide ? await deck.fetchDetails(slide) : deck.details;
    ({ target } = draft);

    draft.before = this.saved(target, details);
    // A repair may have removed a part of the value, which must then leave the form, too.
    const typed = target.kind === "key" && draft.remove?.length ? draft.before : text;
    draft.remove = draft.accept = undefined;
    this.#echoes.set(idOf(target), { target, typed, saved: draft.before });
    if (draft.text === text && this.find(target) === draft) this.#drafts.delete(idOf(target));
  }
}
