/**
 * Keeps drafts in the browser, so that they outlive the page. Each tab has its own entry, and takes
 * over those of tabs that have been closed.
 *
 * @import { Deck } from "./deck.js"
 * @import { Draft, Slide } from "./types.js"
 *
 * @typedef {Draft & { owner?: Pick<Slide, "id" | "cells"> }} StoredDraft
 */
import { stored } from "../stored.js";
import { haveSameCells } from "./deck.js";
import { DECK_KEY } from "./server.js";

const TAB = stored("synod-editor") || `${Math.random()}`.slice(2);
stored("synod-editor", TAB);

/** @param {Deck} deck */
const prefixOf = (deck) => `synod-drafts ${DECK_KEY} ${deck.language} `;

/** The slides that drafts were typed on, even if they are gone. @type {Map<number, Slide>} */
const owners = new Map();

/** Returns false if the browser has no room. @type {(deck: Deck, drafts: Draft[]) => boolean} */
export function storeDrafts(deck, drafts) {
  const entries = drafts.map(({ error, ...draft }) => {
    const key = "slide" in draft.target ? draft.target.slide : 0;
    const slide = deck.find(key) ?? owners.get(key);
    if (slide) owners.set(key, slide);
    return { ...draft, isRefused: !!error, owner: slide && { id: slide.id, cells: slide.cells } };
  });
  try {
    if (entries.length) localStorage.setItem(prefixOf(deck) + TAB, JSON.stringify(entries));
    else localStorage.removeItem(prefixOf(deck) + TAB);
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
  const { held = [] } = (await navigator.locks?.query()) ?? {};
  navigator.locks?.request(prefix + TAB, { mode: "shared" }, () => new Promise(() => {}));
  const isFree = (/** @type {string} */ name) =>
    name === prefix + TAB || !held.some((lock) => lock.name === name);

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
    return { ...draft, target: { ...draft.target, slide: slide?.key ?? -1 - nth } };
  });
}

/** @type {(slides: Slide[], owner: Pick<Slide, "id" | "cells">) => Slide | undefined} */
function findSlide(slides, owner) {
  const { title, headline } = owner.cells;
  const similar = slides.filter(
    ({ cells }) => cells.title === title && cells.headline === headline,
  );
  return (
    slides.find(({ id }) => id === owner.id) ??
    slides.find((slide) => haveSameCells(slide, owner)) ??
    (similar.length === 1 ? similar[0] : undefined)
  );
}
