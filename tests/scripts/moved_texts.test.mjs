/** Drafts and fields stay with their sentence or answer while its list changes. */
import assert from "node:assert/strict";
import test from "node:test";
import { compareTexts, findByWords, hasMoves, matchItems } from "../../web/editor/moved_texts.js";

const list = (name, ...texts) =>
  texts.map((source, index) => ({ label: `${name} ${index + 1}`, source }));
const field = (label) => ({ kind: "field", slide: 1, label, nth: 0 });
const callouts = (index) =>
  ({ kind: "key", slide: 1, path: ["scene", "a", "story", `${index}`, "callouts"] });

test("items are found after they were moved, edited or rewritten", () => {
  for (const [old, now, expected] of [
    ["a b", "x a b", [1, 2]],
    ["a a", "x a a", [1, 2]],
    ["a b c", "c a b", [1, 2, 0]],
    ["a b c", "a c", [0, -1, 1]],
    ["a b c", "a x c", [0, 1, 2]],
    ["a b c", "x a c", [1, -1, 2]],
    ["a crash", "a new crashes", [0, 2]],
  ]) {
    assert.deepEqual(matchItems(old.split(" "), now.split(" ")), expected, `${old} to ${now}`);
  }
});

test("sentences, their keys and answers follow their own lists", () => {
  const old = [...list("sentence", "a", "b"), ...list("answer", "yes", "no")];
  const now = [...list("sentence", "x", "a", "b"), ...list("answer", "no")];
  const follow = compareTexts(old, now);
  assert.deepEqual(follow(field("sentence 2")), field("sentence 3"));
  assert.deepEqual(follow(callouts(0)), callouts(1));
  assert.deepEqual(follow(field("answer 2")), field("answer 1"));
  assert.equal(follow(field("answer 1")), undefined);
  assert.ok(hasMoves(old, now) && !hasMoves(old, old));
});

test("a list that an error hides is not gone", () => {
  const target = field("answer 1");
  assert.equal(compareTexts(list("answer", "yes"), [])(target), target);
});

test("a translation follows its original", () => {
  const old = [{ label: "sentence 1: a", source: "" }];
  const now = [{ label: "sentence 1: x", source: "" }, { label: "sentence 2: a", source: "A" }];
  assert.deepEqual(compareTexts(old, now)(field("sentence 1: a")), field("sentence 2: a"));
});

test("a stored draft finds its sentence, also in the format without words", () => {
  const texts = list("sentence", "x", "a");
  const earlier = { target: field("sentence 1"), before: "a" };
  assert.deepEqual(findByWords(earlier, texts), field("sentence 2"));
  assert.deepEqual(findByWords({ ...earlier, before: "gone" }, texts), field("sentence 1"));
  const key = { target: callouts(0), before: "null" };
  assert.deepEqual(findByWords(key, texts), callouts(0));
  assert.deepEqual(findByWords({ ...key, words: "a" }, texts), callouts(1));
});
