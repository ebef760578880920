/** The comparison that the player draws for a refusal. tests/pictures/reasons.rs tests Rust's. */
import "./words.mjs";
import assert from "node:assert/strict";
import test from "node:test";
import { describeComparison, reasonIn } from "../../web/player/draw/reason.js";

const describe = (left, sign, right, ...labels) =>
  describeComparison({ left, sign, right }, ...labels)?.join(" ");

test("a reason names only what the card shows", () => {
  assert.equal(describe(1, "≤", 2, "|highest serial"), "1 < highest serial 2");
  assert.equal(describe(2, "≤", 2, "|highest serial"), "2 = highest serial 2");
  assert.equal(describe(0, "<", 1, "votes|"), "votes 0 < 1");
  assert.equal(describe(1, "≠", 3, "|lock"), "1 ≠ lock 3");
  assert.equal(describe(1, "≠", 3, "|lock", "|lock"), "1 < lock 3");
});

test("a reason compares only numbers", () => {
  assert.equal(describe("refused", "≠", "voting", "phase|"), undefined);
  assert.equal(describe(3, "≠", null, "lock|"), undefined);
  assert.equal(describe(3, "not in", [1, 2], "|log"), undefined);
});

test("a reason needs a number on the card", () => {
  assert.equal(describe(1, "≤", 2), undefined);
});

test("a refusal without a comparison has no second line in its label", () => {
  const reply = {};
  const event = { sent: [reply] };
  assert.equal(reasonIn({ event, halves: ["1 <", "lock 3"] }, reply), "1 < lock 3");
  assert.equal(reasonIn({ event }, reply), "");
});
