/**
 * Keeps one student's runs of one task in the browser: the latest, those that it has replaced, and
 * the shortest solution. It knows nothing of the page.
 *
 * A run is the fragment of an ordinary link, and "" is none. Nothing is cached, so each tab adds to
 * what the others have stored.
 */
import { stored } from "../../shared/stored.js";
import { movesOf } from "./hand_in.js";

/** The number of replaced runs that are kept. */
const EARLIER_MAX = 20;

/**
 * What the browser has refused to store. It lasts as long as the page.
 * @type {Map<string, string>}
 */
const unsaved = new Map();

/** Whether the browser has stored all runs. */
export const isSaved = () => !unsaved.size;

/**
 * Whether a run has all moves of another, at any times, and perhaps more after them.
 * @type {(run: string, beginning: string) => boolean}
 */
export function includesRun(run, beginning) {
  const moves = movesOf(run);
  return movesOf(beginning).every((move, index) => move === moves[index]);
}

/** @type {(one: string, other: string) => boolean} */
export const isSameRun = (one, other) => `${movesOf(one)}` === `${movesOf(other)}`;

/** The IDs under which this browser has stored runs, of any task. */
export function listStudents() {
  try {
    const keys = Object.keys(localStorage).sort();
    return keys.flatMap((key) => /^synod-homework (?:\/\S* )?\w+ (.+)/.exec(key)?.[1] ?? []);
  } catch {
    // Storage is blocked.
    return [];
  }
}

/** @typedef {"homework" | "earlier" | "solved"} Kind */

export class KeptMoves {
  #folder;
  #name;

  /** @param {string} folder that of the deck @param {string} name the version and the student */
  constructor(folder, name) {
    this.#folder = folder;
    this.#name = name;
  }

  latest() {
    return this.#read("homework");
  }

  /** The newest comes first. */
  earlier() {
    return this.#read("earlier").split(" ").filter(Boolean);
  }

  solution() {
    return this.#read("solved");
  }

  isEmpty() {
    return !this.solution() && !movesOf(this.latest()).length;
  }

  /** Stores a run that the student has made or chosen as the latest. @param {string} run */
  save(run) {
    const latest = this.latest();
    if (includesRun(latest, run)) return;

    const others = this.earlier().filter((other) => !isSameRun(other, latest));
    this.#writeEarlier([latest, ...others].filter((other) => !includesRun(run, other)));
    this.#write("homework", run);
  }

  /**
   * Stores the run of a link, which may come from another browser, if that displaces nothing.
   * @param {string} run
   */
  add(run) {
    const [latest, earlier] = [this.latest(), this.earlier()];
    if ([latest, this.solution(), ...earlier].some((kept) => includesRun(kept, run))) return;

    if (includesRun(run, latest)) this.#write("homework", run);
    else this.#writeEarlier([...earlier, run]);
  }

  /** Stores a run that reaches the goal, unless one as short is known. @param {string} run */
  addSolution(run) {
    const known = movesOf(this.solution());
    if (!known.length || movesOf(run).length < known.length) this.#write("solved", run);
  }

  /** @param {string[]} runs */
  #writeEarlier(runs) {
    if (`${runs}` !== `${this.earlier()}`) {
      this.#write("earlier", runs.slice(0, EARLIER_MAX).join(" "));
    }
  }

  /** @param {Kind} kind */
  #key(kind) {
    return `synod-${kind} ${this.#folder} ${this.#name}`;
  }

  /** @param {Kind} kind */
  #read(kind) {
    return unsaved.get(this.#key(kind)) ??
      stored(this.#key(kind), undefined, "localStorage") ??
      // Format 1 names no folder.
      stored(`synod-${kind} ${this.#name}`, undefined, "localStorage") ??
      "";
  }

  /** @param {Kind} kind @param {string} value */
  #write(kind, value) {
    const key = this.#key(kind);
    if (stored(key, value, "localStorage") === value) unsaved.delete(key);
    else unsaved.set(key, value);
  }
}
