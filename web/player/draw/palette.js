/**
 * Looks up the colours of values, like crates/core/scene/src/picture/colours/palette.rs.
 *
 * @import { Actor, Envelope, Scene } from "../types.js"
 * @import { Colours } from "../simulation/decode.js"
 */
import { show } from "../simulation/evaluate.js";

const EMPTY = {
  words: [], marks: [], sources: [], labelled: [], compared: [], carriers: [], fills: [],
  shades: null,
};

/** A letter or a digit, at the end of a text and at its start. */
const ENDS_IN_LETTER = /[\p{L}\p{N}]$/u;
const STARTS_WITH_LETTER = /^[\p{L}\p{N}]/u;

/** A natural number, or a list of them. */
const AMOUNT = /^\d+(, \d+)*$/;
/** The number of steps from the lightest shade to the darkest. */
const SHADE_STEPS = 4;

/** @type {(amount: number, low: number, high: number) => string} */
function shadeInRange(amount, low, high) {
  const above = Math.min(Math.max(amount, low), high) - low;
  return `shade-${1 + Math.ceil((above * SHADE_STEPS) / (high - low))}`;
}

/**
 * Returns where a word is in a text, and not as a part of a longer word; -1 if it is not.
 * @type {(text: string, word: string) => number}
 */
function findWord(text, word) {
  let start = word.trim() ? text.indexOf(word) : -1;
  while (start >= 0 && (ENDS_IN_LETTER.test(text.slice(0, start)) ||
    STARTS_WITH_LETTER.test(text.slice(start + word.length)))) {
    start = text.indexOf(word, start + word.length);
  }
  return start;
}

/** The colours of a scene. Cards have none. */
export class Palette {
  #scene;

  /** @param {Scene} scene */
  constructor(scene) {
    this.#scene = scene;
  }

  /**
   * Other numbers give a scene another palette, so it is looked up each time.
   * @returns {Colours}
   */
  get #table() {
    return this.#scene.palette ?? EMPTY;
  }

  /**
   * The colour of the word in a text. A text with several colours gets none.
   * @type {(text: string) => string | undefined}
   */
  fillOfText(text) {
    let rest = text;
    const found = new Set();
    for (const { text: word, fill } of this.#table.words) {
      for (let start; (start = findWord(rest, word)) >= 0;) {
        found.add(fill);
        rest = `${rest.slice(0, start)} ${rest.slice(start + word.length)}`;
      }
    }
    return found.size === 1 ? [...found][0] : undefined;
  }

  /**
   * The colour of a text that is exactly one value, in any case.
   * @type {(text: string) => string | undefined}
   */
  fillOfValue(text) {
    const { words, compared } = this.#table;
    const all = [...words, ...compared];
    const known = all.find((value) => value.text.toLowerCase() === text.toLowerCase());
    return known ? known.fill : this.#shadeOf(text);
  }

  /**
   * The shade of a counter, or of the sum of a list of counters.
   * @type {(text: string) => string | undefined}
   */
  #shadeOf(text) {
    const { shades } = this.#table;
    if (!shades || !AMOUNT.test(text)) return undefined;
    const amount = text.split(", ").reduce((sum, part) => sum + Number(part), 0);
    return shadeInRange(amount, shades.low, shades.high);
  }

  /**
   * A shade for each entry of a table of counters, and none for any other text.
   * @type {(text: string) => string[]}
   */
  shadesOfEntries(text) {
    const entryMax = this.#table.shades?.entryMax;
    if (!entryMax || !text.includes(",") || !AMOUNT.test(text)) return [];
    return text.split(", ").map((entry) => shadeInRange(Number(entry), 0, entryMax));
  }

  /**
   * The colour of a message: that of the value that it names or carries.
   * @type {(envelope: Envelope, label: string) => string | undefined}
   */
  fillOfMessage({ name, carries }, label) {
    // A shortened label may name only the first of several values.
    const named = label.includes("…") ? undefined : this.fillOfText(label);
    const carrier = this.#table.carriers.find(({ message }) => message === name);
    if (named || !carrier) return named ?? this.fillOfText(carries.map(show).join(", "));

    // A picture may write the value in its own way, `10:00` for 10, and so may the label.
    const texts = [show(carries[carrier.index]), ...label.split(" ")];
    return texts.map((text) => this.fillOfValue(text)).find(Boolean);
  }

  /**
   * The index of the register that fills an actor, if there is one.
   * @type {(me: Actor) => number | undefined}
   */
  sourceOf(me) {
    return this.#table.sources[me.role]?.register;
  }

  /**
   * The colour behind the text of a register that does not fill its actor.
   * @type {(me: Actor, register: number, text: string) => string | undefined}
   */
  fillOfRegister(me, register, text) {
    const { labelled, compared } = this.#table;
    if (!labelled.some((it) => it.role === me.role && it.register === register)) {
      return this.fillOfText(text);
    }
    const known = compared.find((value) => value.text === text);
    return known ? known.fill : this.#shadeOf(text);
  }

  /**
   * The colour of each actor, given the texts of the registers of each.
   * @type {(registerTexts: string[][]) => (string | undefined)[]}
   */
  fillsOfActorsWith(registerTexts) {
    const { sources, words, labelled, compared, fills } = this.#table;
    const held = this.#scene.actors.map((me) => {
      const source = sources[me.role];
      if (!source) return undefined;
      const { register, isByEquality } = source;
      return { text: registerTexts[me.id][register], isByEquality };
    });

    // Values that the build has not seen borrow the colours that nobody has at the moment.
    const known = new Map(compared.map(({ text, fill }) => [text, fill]));
    const texts = held.flatMap((it) => (it?.isByEquality ? it.text : []));
    const labels = labelled.flatMap(({ role, register: at }) => this.#scene.actors
      .filter((me) => me.role === role)
      .map((me) => registerTexts[me.id][at]));
    const taken = [...words.map(({ fill }) => fill),
      ...[...texts, ...labels].map((text) => known.get(text))];
    const free = fills.filter((fill) => !taken.includes(fill));
    const isKnown = (/** @type {string} */ text) => known.has(text) || this.#shadeOf(text);
    const unknown = [...new Set(texts)].filter((text) => !isKnown(text)).sort();

    return held.map((it) => {
      if (!it) return undefined;
      if (!it.isByEquality) return this.fillOfText(it.text);
      if (known.has(it.text)) return known.get(it.text);
      return this.#shadeOf(it.text) ?? free[unknown.indexOf(it.text)];
    });
  }

  /**
   * The mark of an actor whose registers show these texts.
   * @type {(texts: string[]) => string | undefined}
   */
  markOf(texts) {
    return this.#table.marks.find(({ text }) => texts.some((it) => findWord(it, text) >= 0))?.mark;
  }
}
