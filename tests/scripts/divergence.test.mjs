/** Where a story stops being the run that it was written for. */
import "./words.mjs";
import assert from "node:assert/strict";
import test from "node:test";
import { firstChangedBeat, isDoubtful } from "../../web/player/simulation/divergence.js";
import { strike } from "../../web/player/simulation/scene.js";
import { playRun } from "../../web/player/simulation/timeline.js";
import { telling } from "../../web/player/simulation/story_timing.js";
import { labelled } from "./program.mjs";
import { scene, wire } from "./scenes.mjs";

const labels = ["count", "durable", "sentence"];
const [client, server] = wire().program.roles;
const [counts, says] = server.rules[0].body;
const roles = [client, {
  ...server,
  registers: [labelled(1, server.registers[0]), server.registers[1]],
  rules: [{ ...server.rules[0], body: [labelled(0, counts), labelled(2, says)] }],
}];

/** The client asks; server 1 hears it; it crashes and comes back. No sentence has a condition. */
const clicks = [[5, "act", 0], [1100, "kill", 1], [1200, "restart", 1]];
const told = [clicks, [[0, 1, 0, 600]], [[100, [], []], [1000, [], []], [2000, [], []]], true];
const switches = labels.map((label) => [label, "", false, null]);
const withStory = (story) =>
  scene({ program: { roles, labels }, switches, told: story, faults: ["kill", "restart"] });

test("a story applies until a line makes a difference to the run", () => {
  const one = withStory(told);
  const changedAt = (...without) => {
    strike(one, without);
    return firstChangedBeat(one, one.stories[0]);
  };
  assert.equal(changedAt("count"), 2);
  assert.equal(changedAt("durable"), 3);
  assert.equal(changedAt("count", "durable"), 2);
  assert.equal(changedAt("sentence"), Infinity);
});

test("a changed protocol is not said to go on for ever", () => {
  const one = withStory([...told, ["✕ Nobody ever answers.", 3, 1200, null, null]]);
  const verdict = () => playRun(one, 0, telling(one)).verdict?.words;
  assert.equal(verdict(), "✕ Nobody ever answers.");
  strike(one, ["count"]);
  assert.equal(verdict(), undefined);
});

test("a rule that does something else but says the same is doubted", () => {
  const one = withStory(told);
  const doubted = (...without) => {
    strike(one, without);
    const { events } = playRun(one, 0, telling(one));
    return events.filter((event) => isDoubtful(one, event)).map(({ said }) => said);
  };
  assert.deepEqual(doubted("count"), ["server 1 hears 1 from client."]);
  assert.deepEqual(doubted("durable"), []);
  assert.deepEqual(doubted("count", "sentence"), []);
});
