/**
 * Keeps drafts in the browser, so that they outlive the page. Each tab has its own entry, and takes
 * over those of tabs that have been closed.
 *
 * @import { Deck } from "./deck.js"
 * @import { Draft, Slide } from "./types.js"
 *
 * @typedef {Draft & { owner?: Pick<Slide, "id" | "cells"> }} StoredDraft
 */
import { stored } from "../shared/stored.js";
import { findSimilarSlide } from "./same_slide.js";
import { DECK_KEY } from "./server.js";

/** A duplicated tab inherits its session, so each page has a name of its own. */
const PAGE = `${Math.random()}`.slice(2);
/** The page that this one has replaced, or of which it is a duplicate. */
const PREVIOUS = stored("synod-editor");
stored("synod-editor", PAGE);
/** How long a page that has been replaced may take to let go of its drafts. */
const HANDOVER_MS = 1000;

/** @param {Deck} deck */
const prefixOf = (deck) => `synod-drafts ${DECK_KEY} ${deck.language} `;

/**
 * The slides that drafts were typed on, even if they are gone.
 * @type {Map<number, Pick<Slide, "id" | "cells">>}
 */
const owners = new Map();

/** Returns false if the browser has no room. @type {(deck: Deck, drafts: Draft[]) => boolean} */
export function storeDrafts(deck, drafts) {
  const entries = drafts.map((draft) => {
    const key = "slide" in draft.target ? draft.target.slide : 0;
    const slide = deck.find(key) ?? owners.get(key);
    if (slide) owners.set(key, slide);
    return { ...draft, error: undefined, owner: slide && { id: slide.id, cells: slide.cells } };
  });
  try {
    if (entries.length) localStorage.setItem(prefixOf(deck) + PAGE, JSON.stringify(entries));
    else localStorage.removeItem(prefixOf(deck) + PAGE);
    return true;
  } catch {
    return !entries.length;
  }
}

/**
 * Returns the drafts that no other open tab has. A draft whose slide is gone gets a key that no
 * slide has.
 * @type {(deck: Deck) => Promise<Draft[]>}
 */
export async function takeStoredDrafts(deck) {
  const prefix = prefixOf(deck);
  // Firefox rejects requests and queries when the page closes.
  navigator.locks?.request(prefix + PAGE, () => new Promise(() => {})).catch(() => {});
  if (stored(prefix + PREVIOUS, undefined, "localStorage")) {
    const signal = AbortSignal.timeout(HANDOVER_MS);
    await navigator.locks?.request(prefix + PREVIOUS, { signal }, () => {}).catch(() => {});
  }
  const locks = await navigator.locks?.query().catch(() => null);
  if (locks === null) return [];
  const held = locks?.held ?? [];
  const own = held.find(({ name }) => name === prefix + PAGE)?.clientId;
  const isFree = (/** @type {string} */ name) =>
    !held.some((lock) => lock.name === name && lock.clientId !== own);

  /** @type {StoredDraft[]} */
  const drafts = [];
  try {
    for (const name of Object.keys(localStorage).filter((it) => it.startsWith(prefix))) {
      if (!isFree(name)) continue;
      drafts.push(...JSON.parse(`${localStorage.getItem(name)}`));
      localStorage.removeItem(name);
    }
  } catch {
    // Storage is blocked, so there are none.
  }
  return drafts.map(({ owner, ...draft }, nth) => {
    if (!("slide" in draft.target)) return draft;
    const slide = owner && findSlide(deck.slides, owner);
    // The slide may come back, as when a broken table is repaired.
    if (owner && !slide) owners.set(-1 - nth, owner);
    return { ...draft, target: { ...draft.target, slide: slide?.key ?? -1 - nth } };
  });
}

/** @type {(slides: Slide[], owner: Pick<Slide, "id" | "cells">) => Slide | undefined} */
function findSlide(slides, owner) {
  return slides.find(({ id }) => id === owner.id) ?? findSimilarSlide(slides, owner);
}
