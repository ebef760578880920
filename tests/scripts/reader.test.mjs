/** Keys, slides and the pace of a talk. */
import "./words.mjs";
import assert from "node:assert/strict";
import test from "node:test";
import { asTime, paceOf, stepsTo } from "../../web/present/pace.js";
import { keyName } from "../../web/shared/keyboard.js";
import { actionOf, KEYS } from "../../web/reader/actions.js";
import { endsOf, isMissing, namesOf, numberOf, pageOf, statesOf } from "../../web/reader/deck.js";

test("each key has one action, and is named as in the key table", () => {
  const keys = KEYS.flatMap(([, keys]) => keys.split(" "));
  assert.equal(new Set(keys).size, keys.length);
  for (const [key, shiftKey, name, action] of [
    [" ", false, "Space", "next"],
    [" ", true, "Shift+Space", "prev"],
    ["n", false, "N", "next"],
    ["ArrowLeft", false, "ArrowLeft", "prev"],
    [".", false, ".", "black"],
    ["?", true, "?", "help"],
    ["x", false, "X", "explore"],
    ["q", false, "Q", undefined],
    ["Enter", false, "Enter", undefined],
  ]) {
    assert.equal(keyName({ key, shiftKey }), name);
    assert.equal(actionOf(name), action, name);
  }
});

test("keys have the same names on every keyboard", () => {
  for (const [key, code, shiftKey, name] of [
    ["и", "KeyB", false, "B"], // Russian
    ["ю", "Period", false, "."],
    ["Ю", "Period", true, ">"],
    ["σ", "KeyS", false, "S"], // Greek
    ["'", "KeyW", false, "W"], // Hebrew
    [".", "Slash", false, "."],
    ["لا", "KeyB", false, "B"], // Arabic
    ["٧", "Digit7", false, "7"],
    ["؟", "Slash", true, "?"],
    ["ㅐ", "KeyO", false, "O"], // Korean
    ["s", "Semicolon", false, "S"], // Dvorak
    [",", "KeyW", false, ","],
    ["é", "Digit2", false, "É"], // French
    ["ArrowLeft", "ArrowLeft", false, "ArrowLeft"],
  ]) {
    assert.equal(keyName({ key, code, shiftKey }), name, key);
  }
});

test("readers count slides, whatever the names of their pages", () => {
  const states = statesOf("2-4,9,7");
  assert.deepEqual(states, [2, 3, 4, 9, 7]);
  assert.deepEqual(endsOf(states), { first: 1, last: 5 });
  assert.deepEqual([1, 2, 4, 5].map((number) => pageOf(states, number)),
    ["index.html", "3.html", "9.html", "7.html"]);
  assert.deepEqual([1, 5].map((number) => isMissing(states, number)), ["", ""]);
  assert.equal(isMissing(states, 7), "There is no slide 7. Choose one from 1 to 5.");
  assert.deepEqual(endsOf(statesOf("0-3")), { first: 0, last: 3 });
  // A text may mention a slide by its number in the table.
  assert.deepEqual([2, 9, 30].map((number) => numberOf(states, number)), [2, 4, 30]);
});

test("what is regular in the order of a deck can be left out", () => {
  assert.deepEqual(statesOf("0-1,7,10-40/10"), [0, 1, 7, 10, 20, 30, 40]);
  assert.deepEqual(namesOf("+2 lock 7"), [undefined, undefined, "lock", "7"]);
});

test("the pace of a talk is compared with the time", () => {
  assert.equal(asTime(723_999), "12:03");
  assert.equal(paceOf(10 * 60_000, 40, 6, 24), "on time");
  assert.equal(paceOf(15 * 60_000, 40, 6, 24), "5 min behind");
  assert.equal(paceOf(5 * 60_000, 40, 6, 24), "5 min ahead");
  assert.equal(paceOf(5 * 60_000, 0, 6, 24), "");
  const pages = [{ beats: 0 }, { beats: 3 }, { beats: 1 }];
  assert.deepEqual([stepsTo(pages, 0), stepsTo(pages, 1, 2), stepsTo(pages, 3)], [0, 3, 7]);
});
