/** The names that the arrays in a page get. */
import "./words.mjs";
import assert from "node:assert/strict";
import test from "node:test";
import { decodeMove, decodeScene, decodeStory } from "../../web/player/simulation/decode.js";
import { numbersOf } from "../../web/player/simulation/moves.js";
import { wire } from "./scenes.mjs";

const STORY = [[[400, "act", 0]], [[0, 1, 0, 1100]], [[2000, [1], []]], true];

test("every part of a story gets a name", () => {
  assert.deepEqual(decodeStory(STORY), {
    clicks: [{ at: 400, what: "act", actor: 0 }],
    latencies: [{ from: 0, to: 1, nth: 0, ms: 1100 }],
    beats: [{ end: 2000, look: [1], until: [] }],
    isAuthored: true,
    liveness: undefined,
  });
});

test("a move is written with the very numbers that it was read from", () => {
  const moves = [["act", 0], ["do", 1, 0], ["do", 1, 2, 0], ["drop", 2, 0, 1], ["leave", 0]];
  for (const [what, ...numbers] of moves) {
    assert.deepEqual(numbersOf(decodeMove([what, ...numbers])), numbers);
  }
});

test("other numbers override only the fields that they have, and the input stays as it is", () => {
  const changes = { limits: [["tries", 3]], told: null };
  const input = wire({ told: STORY, switches: [["N3", "", false, null, null, changes]] });
  const copy = structuredClone(input);
  const [numbers] = decodeScene(input).switches;
  assert.deepEqual(numbers.changes, { limits: [{ name: "tries", value: 3 }], told: null });
  assert.deepEqual(input, copy);
});
