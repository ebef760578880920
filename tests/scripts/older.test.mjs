/** What pages bring along for browsers of the last five years. */
import assert from "node:assert/strict";
import test from "node:test";

/** Imports the module in a browser that lacks these methods of lists. */
async function without(names, list) {
  const kept = names.map((name) => Object.getOwnPropertyDescriptor(Array.prototype, name));
  for (const name of names) delete Array.prototype[name];
  class Element {}
  Object.assign(globalThis, { Element, HTMLElement: class extends Element {}, HTMLDialogElement: 1 });
  globalThis.document = { querySelector: () => null };
  try {
    await import("../../web/shared/older.js");
    return { found: list(), Element };
  } finally {
    names.forEach((name, nth) => kept[nth] && Object.defineProperty(Array.prototype, name, kept[nth]));
  }
}

test("older browsers get what they lack, and it means the same", async () => {
  const list = () => {
    const all = [3, 5, 8, 5];
    return [
      all.at(1), all.at(-1), all.at(9), all.findLast((one) => one < 6), all.findLast((one) => one > 9),
      all.findLastIndex((one) => one === 5), all.findLastIndex((one) => one > 9), all.toReversed(), all,
    ];
  };
  const expected = [5, 5, undefined, 5, undefined, 3, -1, [5, 8, 5, 3], [3, 5, 8, 5]];
  const names = ["at", "findLast", "findLastIndex", "toReversed"];
  const { found, Element } = await without(names, list);
  assert.deepEqual(found, expected);
  const attributes = {};
  const element = Object.assign(new Element(), {
    setAttribute: (name, value) => (attributes[name] = value),
  });
  Object.assign(element, { ariaSelected: "true", ariaValueText: "3 s", role: "tab" });
  assert.deepEqual(attributes, { "aria-selected": "true", "aria-valuetext": "3 s", role: "tab" });
});
