/** Sentences, links, and what readers can do. */
import "./words.mjs";
import assert from "node:assert/strict";
import test from "node:test";
import { clickOf, doable, itemsOf } from "../../web/player/simulation/offers.js";
import { offered } from "../../web/player/simulation/faults.js";
import { heightsOf, placeLabels } from "../../web/player/draw/space_time_diagram.js";
import { fragment, fromFragment, isAsLinked } from "../../web/player/simulation/link.js";
import { lastOf, storyOf, unticked } from "../../web/player/simulation/story.js";
import { playRun } from "../../web/player/simulation/timeline.js";
import { isTold } from "../../web/player/simulation/story_timing.js";
import {
  action, binary, call, everyone, register, role, set, truth,
} from "./program.mjs";
import { click, scene } from "./scenes.mjs";

const told = (run) => storyOf(run.scene, run.events).map(({ at, words }) => `${at}: ${words}`);
const played = (clicks, more) => {
  const one = scene(more);
  return Object.assign(playRun(one, 0, clicks), { scene: one });
};

/** A world with one actor, which holds this value. */
const worldOf = (held) => ({ actors: [{ alive: true, registers: [held] }] });
/** A link to a run whose only actor holds 0. */
const linkTo = (one, run) =>
  fragment(one, { ...run, played: { at: () => ({ world: worldOf(0) }) } });

test("events are described in sentences", () => {
  const clicks = [click(0, "kill", 2), click(10, "act", 0), click(20, "isolate", 1),
    click(20, "heal", 1), click(30, "duplicate", 0, 1, 0), click(40, "drop", 0, 1, 0),
    click(2000, "restart", 2)];
  assert.deepEqual(told(played(clicks)), [
    "0: Server 2 crashes.",
    "10: Client asks.",
    "20: Server 1 is isolated. Server 1 is connected again.",
    "30: The message “request” from the client to server 1 is sent twice.",
    "40: The message “request” from the client to server 1 gets lost.",
    "410: Server 2 is down: the message “request” from the client is lost.",
    "430: Server 1 hears 1 from client.",
    "2000: Server 2 is back.",
  ]);
});

test("a rule without a sentence is told by what it changes, and nothing else by its name", () => {
  const mute = [action("count", true)([truth(true)], [set(0, binary("Plus", register(0), 1))]),
    action("rest", true)([truth(true)], [])];
  const lamp = role("lamp", [["light", 0, false]], mute);
  const clicks = [click(0, "do", 0, 0), click(10, "do", 0, 0), click(20, "do", 0, 1)];
  assert.deepEqual(told(played(clicks, { program: { roles: [lamp] }, cast: [1] })),
    ["0: Lamp runs “count” and changes light from 0 to 1.", 
    "10: Lamp runs “count” and changes light from 1 to 2.", 
    "20: Lamp runs “rest”."]);
});

test("once a claim does not hold, nothing gets a ✓", () => {
  const verdict = (words) => /** @type {any} */ ({ at: 10, words, isBroken: words[0] === "✕" });
  const said = "✓ Client 1 pays. ✓ Server 1 is glad.";
  assert.equal(unticked(said, 9, verdict("✕ Too much.")), said);
  assert.equal(unticked(said, 10, verdict("✕ Too much.")), "Client 1 pays. Server 1 is glad.");
  assert.equal(unticked(said, 10, verdict("✓ Goal.")), said);
});

test("of a long run only the last events are shown, but simultaneous ones stay together", () => {
  const event = (at) => ({ at, sent: [] });
  const events = [...Array(400).keys()].map((nth) => event(Math.floor(nth / 10)));
  const last = lastOf(events);
  assert.deepEqual([last.length, last[0].at, last.at(-1).at], [290, 11, 39]);
  assert.equal(lastOf(events.slice(0, 20)).length, 20);
  assert.equal(lastOf([...Array(400)].map(() => event(5))).length, 400);
});

test("the distance between moments depends on the time and texts between them", () => {
  const label = { from: /** @type {any} */ ({}), words: "ask(1)", left: 0 };
  const labels = new Map([[900, [{ ...label, line: 0 }, { ...label, line: 1 }]]]);
  const rows = heightsOf([0, 10, 500, 900, 9000], new Set([500, 900]), labels);
  // The first moment, the minimum distance, 490 ms, a numbered moment with two lines of text, and a
  // long time that is compressed.
  assert.deepEqual([...rows], [[0, 8], [10, 16], [500, 40], [900, 99], [9000, 143]]);
});

test("texts at the same moment are stacked if they would overlap", () => {
  const scene = /** @type {any} */ ({ program: { messages: ["ask"] } });
  const actors = [0, 1, 2].map((id) => ({ id }));
  const sent = [[0, 1], [0, 2], [1, 2]].map(([from, to]) =>
    ({ from: actors[from], to: actors[to], name: 0, carries: [from], left: 5 }));
  const x = (/** @type {any} */ { id }) => 30 + id * 20;
  const labels = placeLabels(scene, /** @type {any} */ (sent), x, 420);
  // A message to several actors is labelled once.
  assert.deepEqual(labels.get(5)?.map(({ words, left, line }) => [words, left, line]),
    [["ask 0", 35, 0], ["ask 1", 55, 1]]);
});

test("a link restores its run, but only with clicks that a reader could make", () => {
  const clicks = [click(0, "act", 0), click(400, "kill", 1), click(500, "drop", 0, 2, 0)];
  const link = linkTo(scene(), { seed: 1, clicks, now: 1200.7, without: [] });
  assert.match(link, /^#run=1\/0a0\.400k1\.500x0-2-0\/1200_2\.\w+$/);
  const all = scene({ faults: ["kill", "drop"] });
  const whole = { seed: 1, clicks, now: 1200, moves: false, asksTooMuch: false, without: [] };
  const { check, ...linked } = fromFragment(all, link);
  assert.deepEqual(linked, whole);
  const some = fromFragment(scene({ faults: ["drop"] }), link.replace("run", "play"));
  assert.deepEqual(some.clicks, [clicks[0], clicks[2]]);
  assert.deepEqual([some.moves, some.asksTooMuch], [true, true]);
});

test("a link says whether its run still looks the same", () => {
  const one = scene();
  const link = linkTo(one, { seed: 0, clicks: [click(0, "act", 0)], now: 5000, without: [] });
  const linked = fromFragment(one, link);
  const holding = (held) => ({ played: { at: () => ({ world: worldOf(held) }) } });
  assert.deepEqual([0, 1].map((held) => isAsLinked(holding(held), linked)), [true, false]);
  // Links of format 1 do not say what they looked like.
  const [first] = link.split("_");
  assert.equal(isAsLinked(holding(1), fromFragment(one, first)), true);
  const later = fromFragment(one, link.replace("_2.", "_3."));
  assert.deepEqual([later.clicks, isAsLinked(holding(0), later)], [[], false]);
});

test("a link to a run that a search had found opens the story that the page tells now", () => {
  const beats = [[900, [], []], [1700, [], []]];
  const one = scene({ told: [[[5, "act", 0]], [[0, 1, 0, 9]], beats, 1], found: true });
  const opened = (hash) => {
    const { clicks, now, isOther } = fromFragment(one, hash);
    return [isTold(one, clicks), now, isOther];
  };
  assert.deepEqual(opened("#run=0/700a0/700"), [true, 900, true]);
  assert.deepEqual(opened("#run=0/700a0/4400"), [true, 1700, true]);
  // These are clicks of readers.
  for (const hash of ["#run=0/1a0/700", "#run=0/700a1/700", "#run=0/700a0/700_2.0"]) {
    assert.deepEqual(opened(hash), [false, 700, undefined], hash);
  }
});

test("a link to a beat opens the story at the end of that beat", () => {
  const beats = [[900, [], []], [1700, [], []]];
  const one = scene({ told: [[[5, "act", 0]], [], beats, 1] });
  const at = (beat) => {
    const { clicks, now } = fromFragment(one, `#beat=${beat}`);
    return [isTold(one, clicks), now];
  };
  assert.deepEqual([0, 1, 2, 999].map(at), [[true, 0], [true, 900], [true, 1700], [true, 1700]]);
  const isOther = (of) => [0, 2, 3, 99].map((beat) => fromFragment(of, `#beat=${beat}`).isOther);
  assert.deepEqual(isOther(one), [false, false, true, false]);
  assert.deepEqual(isOther(scene()), [false, true, true, false]);
});

test("an invalid link is ignored", () => {
  const one = scene({ faults: ["kill", "drop"] });
  for (const damaged of ["", "#run=", "#run=2//0", "#run=00//0", "#run=0/0a3/0", "#run=0/0a/0",
    "#run=0/0a0-1/0", "#run=0/0x0-1/0", "#run=0/0x0-9-0/0", "#run=0/0q0/0", "#run=0/0a0/",
    "#run=0/0a0/1234567", "#run=0/1234567a0/0", "#walk=0//0"]) {
    assert.equal(fromFragment(one, damaged), undefined, damaged);
  }
});

test("readers can do exactly what the scene offers", () => {
  const one = scene({ faults: ["kill", "restart", "isolate", "drop"] });
  const [client, server] = one.actors;
  const moment = (clicks, time) => playRun(one, 0, clicks).at(time);
  assert.deepEqual(doable(one, moment([], 0), client), ["act"]);
  assert.deepEqual(doable(one, moment([], 0), server), ["kill", "isolate"]);
  const dead = moment([click(0, "kill", 1), click(0, "isolate", 1)], 5);
  assert.deepEqual(doable(one, dead, server), ["restart"]);
  assert.deepEqual(offered(one, true), ["drop"]);
  assert.equal(clickOf(one, ["act", "kill"]), "act");
  assert.equal(clickOf(one, ["kill"]), "kill");
  assert.equal(clickOf(one, ["kill", "isolate"]), "menu");
  assert.equal(clickOf(scene({ drive: "step" }), ["kill"]), "menu");
  assert.equal(clickOf(one, []), undefined);
});

test("a reader chooses among all actions by hand, and then among actors", () => {
  const named = (name, choices) => {
    const rule = action(name, true)([truth(true)], []);
    rule.trigger.Action.choices = choices;
    return rule;
  };
  const [others, numbers] = [call("Except", everyone(0), "Me"), call("Range", 2, 3)];
  const roles = (...rules) => ({ program: { roles: [role("node", [], rules)] }, cast: [3] });
  const itemsFor = (...rules) => {
    const one = scene(roles(...rules));
    const moment = playRun(one, 0, []).at(0);
    const all = doable(one, moment, one.actors[0]);
    return [clickOf(one, all), itemsOf(one, moment, all, one.actors[0])];
  };
  const does = (rule, choice) => ({ what: "do", rule, choice });
  const helps = { words: "help …", among: [
    { words: "node 2", move: does(1) }, { words: "node 3", move: does(1, 1) }] };
  assert.deepEqual(itemsFor(named("rest")), ["act", [
    { words: "rest", move: does(0), group: undefined }]]);
  assert.deepEqual(itemsFor(named("give_up"), named("help", others)), ["menu", [
    { words: "give up", move: does(0), group: undefined }, helps]]);
  assert.deepEqual(itemsFor(named("pay", numbers)), ["menu", [
    { words: "pay 2", move: does(0), group: undefined },
    { words: "pay 3", move: does(0, 1), group: undefined }]]);
  const [, many] = itemsFor(named("pay", call("Range", 1, 8)));
  assert.deepEqual(many.map(({ group }) => group), Array(8).fill("pay"));
});
