/** What is typed while an undo is under way lands where the author meant it. */
import assert from "node:assert/strict";
import test from "node:test";
import { rebase } from "../../web/editor/rebase.js";

test("typed text keeps its place in a text that an undo has changed", () => {
  for (const [before, typed, current, expected] of [
    ["one two", "one two!", "one", "one!"],
    ["one two", "My one two", "one", "My one"],
    ["one two", "one tw", "zero one two", "zero one tw"],
    ["one two", "one t-wo", "one", "one-"],
    ["one", "one", "two", "two"],
    ["one", "two", "one", "two"],
  ]) {
    assert.equal(rebase(before, typed, current), expected);
  }
});
