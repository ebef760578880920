/** Lines that a reader strikes out. */
import "./words.mjs";
import assert from "node:assert/strict";
import test from "node:test";
import { decodeStory } from "../../web/player/simulation/decode.js";
import { comesTrue } from "../../web/player/simulation/divergence.js";
import { fragment, fromFragment } from "../../web/player/simulation/link.js";
import { strike } from "../../web/player/simulation/scene.js";
import { playRun } from "../../web/player/simulation/timeline.js";
import { telling } from "../../web/player/simulation/story_timing.js";
import { either, labelled, truth } from "./program.mjs";
import { ASKS, click, MAY_ASK, scene, wire } from "./scenes.mjs";

/**
 * A client that asks only if a guard allows it, with its statements in a block. Everything has a
 * label: the guard, the first statement, the block, the rule of the server and its register.
 */
const labels = ["guard", "count", "block", "rule", "durable"];
const [client, server] = wire().program.roles;
const [asks] = client.rules;
const block = either(truth(true), [labelled(1, ASKS[0]), ...ASKS.slice(1)], []);
const guards = [labelled(0, { condition: MAY_ASK })];
const roles = [
  { ...client, rules: [{ ...asks, guards, body: [labelled(2, block)] }] },
  {
    ...server,
    registers: [labelled(4, server.registers[0]), server.registers[1]],
    rules: [labelled(3, server.rules[0])],
  },
];
/** The story of the slide: client 1 asks, and server 2 hears it, but server 1 does not. */
const told = [[[5, "act", 0]], [[0, 2, 0, 600]], [[900, [], [["gets", [2], 0, null]]]], 1];
/** The run that a search found: server 1 hears it too. */
const found = [[[5, "act", 0]], [[0, 2, 0, 600], [0, 1, 0, 700]], [[900, [], []]], 0];
const switches = [
  ["guard", "agreement breaks", true, found],
  ...labels.slice(1).map((label) => [label, "", false, null]),
];
const withLabels = () =>
  scene({ program: { roles, labels }, switches, told, faults: ["kill", "restart"] });
const runs = (one, clicks, seed = 0) => {
  const { events, world } = playRun(one, seed, clicks);
  const held = world.actors.map(({ registers: [first] }) => first);
  return { held, events };
};
const thrice = [click(0, "act", 0), click(10, "act", 0), click(20, "act", 0)];

const linkTo = (one, run) => fragment(one, { ...run, played: playRun(one, run.seed, run.clicks) });

test("lines that are struck out have no effect until they are restored", () => {
  const one = withLabels();
  const held = (without, clicks = thrice) => {
    strike(one, without);
    return runs(one, clicks).held;
  };
  assert.deepEqual(held([]), [2, 3, 3]);
  assert.deepEqual(held(["guard"]), [3, 6, 6]);
  // Without the count, a client never stops asking.
  assert.deepEqual(held(["count"]), [0, 0, 0]);
  assert.deepEqual(held(["block"]), [0, 0, 0]);
  // A line inside a struck-out block may be struck out too.
  assert.deepEqual(held(["count", "block"]), [0, 0, 0]);
  assert.deepEqual(held(["rule"]), [2, 0, 0]);
  const crash = [...thrice, click(5000, "kill", 1), click(5001, "restart", 1)];
  assert.deepEqual(held([], crash), [2, 3, 3]);
  assert.deepEqual(held(["durable"], crash), [2, 0, 3]);
  assert.deepEqual(held([]), [2, 3, 3]);
  assert.equal(one.roles, one.data.program.roles);
});

test("with one line struck out, the run that a search found becomes a second story", () => {
  const one = withLabels();
  const heard = (nth) => {
    const { events } = runs(one, telling(one, nth));
    return events.filter(({ what }) => what === "deliver").map(({ at, me }) => [at, me.id]);
  };
  assert.deepEqual([one.stories, heard(0)], [[decodeStory(told)], [[605, 2]]]);
  strike(one, ["guard"]);
  assert.deepEqual([one.stories, heard(1)], [[told, found].map(decodeStory), [[605, 2], [705, 1]]]);
  strike(one, ["guard", "rule"]);
  assert.deepEqual(one.stories, [decodeStory(told)]);
});

test("a sentence may no longer be true when a line is struck out", () => {
  const one = withLabels();
  const isTrue = () => comesTrue(one, decodeStory(told), playRun(one, 0, telling(one)), 1);
  assert.equal(isTrue(), true);
  strike(one, ["block"]);
  assert.equal(isTrue(), false);
  // Servers cannot act, so this click has no effect.
  const idle = [[[5, "act", 1]], [], [[900, [], []]], 1];
  const played = playRun(scene({ told: idle }), 0, telling(one));
  assert.equal(comesTrue(one, decodeStory(idle), played, 1), false);
});

test("a link includes the lines that are struck out", () => {
  const one = withLabels();
  const clicks = [click(5, "leave", 1), click(9, "act", 0)];
  const link = linkTo(one, { seed: 1, clicks, now: 7, without: ["guard"] });
  assert.match(link, /^#run=1\/5l1\.9a0\/7\/guard_/);
  const { seed, without, asksTooMuch } = fromFragment(one, link);
  assert.deepEqual([seed, without, asksTooMuch], [1, ["guard"], false]);
  // The second story exists only while that line is struck out.
  assert.deepEqual(fromFragment(one, "#run=1/5l1.9a0/7").clicks, [clicks[1]]);
  assert.deepEqual(fromFragment(one, "#run=0/5a0/7/guard.rule").without, ["guard", "rule"]);
  const strange = fromFragment(one, "#run=0/5a0/7/guard.other");
  assert.deepEqual([strange.without, strange.asksTooMuch], [["guard"], true]);
});

test("a link to what goes wrong without a line still shows it", () => {
  // The first versions gave such a run a seed of its own, after those of the scene.
  const { clicks, now, without, isOther } =
    fromFragment(withLabels(), "#run=2/700a0/2100/guard");
  assert.deepEqual([clicks[0].story, now, without, isOther], [1, 900, ["guard"], true]);
  assert.equal(fromFragment(withLabels(), "#run=3/700a0/2100/guard"), undefined);
});

test("a line that a scene leaves out can be restored", () => {
  const one = scene({ program: { roles, labels }, switches, lacks: ["guard"], told });
  const held = () => runs(one, thrice).held;
  assert.deepEqual([held(), one.stories], [[3, 6, 6], [decodeStory(told)]]);
  strike(one, []);
  assert.deepEqual([held(), one.stories], [[2, 3, 3], [decodeStory(told)]]);
  const clicks = [click(5, "act", 0)];
  const link = linkTo(one, { seed: 0, clicks, now: 7, without: [] });
  assert.match(link, /^#run=0\/5a0\/7\/\._/);
  assert.deepEqual(fromFragment(one, link).without, []);
  assert.deepEqual(fromFragment(one, "#run=0/5a0/7").without, ["guard"]);
  const same = linkTo(one, { seed: 0, clicks, now: 7, without: ["guard"] });
  assert.match(same, /^#run=0\/5a0\/7_/);
});
