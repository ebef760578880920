/** A safety mechanism succeeds by changing nothing, so a reader's run must tell of that. */
import "./words.mjs";
import assert from "node:assert/strict";
import test from "node:test";
import { readingMs } from "../../web/player/playback/pace.js";
import { isOverLimit } from "../../web/player/simulation/limit.js";
import { doable, hasCrashSign } from "../../web/player/simulation/offers.js";
import {
  action, actor, binary, either, everyone, local, onMessage, register, registerOf, role, say, send,
  set, text,
} from "./program.mjs";
import { move, scene, startRun } from "./scenes.mjs";

const N_PROTOCOLS = 200;

/** Returns a function that picks from a list, in the same way for the same seed. */
function pickerFor(seed) {
  let state = 7919 * (seed + 1);
  return (all) => all[(state = (state * 48271) % 2147483647) % all.length];
}

const isNewer = binary("Less", register(0), local(0));
const stores = [set(0, local(0)), say("Me", " stores ", local(0), ".")];

/** The ways to write a store that refuses old tokens, each with what it then says. */
const FENCES = [
  { rules: [onMessage(0, 1)([isNewer], stores)], refusal: /ignores the message/ },
  {
    rules: [onMessage(0, 1)([], [either(isNewer, stores, [])])],
    refusal: /which changes nothing/,
  },
  {
    rules: [onMessage(0, 1)([], [either(isNewer, stores, [say("Me", " rejects it.")])])],
    refusal: /rejects it/,
  },
  {
    rules: [onMessage(0, 1)([isNewer], stores), onMessage(0, 1)([], [say("✕ It says no.")])],
    refusal: /says no/,
  },
];

/** A writer that sends one token, once. */
function writer(name, token, { isOutside, isSilent }) {
  const body = [set(0, 1), send(0, [{ Value: { Number: token } }], everyone(0))];
  if (!isSilent) body.push(say("Me", " writes."));
  const writes = action("write", true)([binary("Less", register(0), 1)], body);
  return role(name, [["done", 0, false]], [writes], isOutside);
}

/** Plays until the run stops, and returns the sentences that have been shown. */
function watch(run) {
  const shown = new Set();
  while (run.isBusy()) {
    shown.add(run.sentence()?.words);
    run.tick(100);
  }
  return [...shown.add(run.sentence()?.words)].filter(Boolean);
}

test("every write that a store refuses is told, and is the last word", () => {
  let nRefusals = 0;
  for (let seed = 0; seed < N_PROTOCOLS; seed += 1) {
    const pick = pickerFor(seed);
    const { rules, refusal } = pick(FENCES);
    const tokens = Array.from({ length: pick([1, 2, 3]) }, () => pick([1, 2, 3, 4]));
    let highest = pick([0, 1, 2]);
    const writers = tokens.map((token, nth) => writer(`writer ${"abc"[nth]}`, token,
      { isOutside: pick([true, false]), isSilent: pick([true, false]) }));
    const roles = [role("store", [["highest", highest, true]], rules), ...writers];
    const drive = pick(["auto", "step"]);
    const run = startRun(scene({ program: { roles }, cast: roles.map(() => 1), drive }));

    for (const [nth, token] of tokens.entries()) {
      assert.ok(run.click(move("act", nth + 1)), `seed ${seed}`);
      const shown = watch(run);
      if (token <= highest) {
        nRefusals += 1;
        assert.match(shown.at(-1), refusal, `seed ${seed}: ${shown.join(" / ")}`);
      } else {
        assert.ok(shown.some((words) => words.includes(`stores ${token}`)), `seed ${seed}`);
      }
      highest = Math.max(highest, token);
    }
  }
  assert.ok(nRefusals > N_PROTOCOLS / 2);
});

test("messages that are ignored at the last moment of a run each get their reading time", () => {
  const roles = [
    role("store", [["highest", 5, true]], FENCES[0].rules),
    writer("worker", 1, { isOutside: true }),
  ];
  for (const drive of ["auto", "step"]) {
    const run = startRun(scene({ program: { roles }, cast: [3, 1], drive }));
    run.click(move("act", 3));
    const shownMs = {};
    for (; run.isBusy(); run.tick(20)) {
      const words = run.sentence()?.words;
      shownMs[words] = (shownMs[words] ?? 0) + 20;
    }
    for (const number of [1, 2, 3]) {
      const words = `Store ${number} ignores the message “request” from the worker.`;
      assert.ok(shownMs[words] >= readingMs(words), `${drive}: ${words}`);
    }
  }
});

test("only an actor with an action by hand is crashed by a sign of its own", () => {
  const roles = [
    role("store", [["highest", 0, true]], FENCES[0].rules),
    writer("worker", 1, { isOutside: false }),
  ];
  const one = scene({ program: { roles }, cast: [1, 1], faults: ["kill"] });
  const run = startRun(one);
  const listSigns = () =>
    one.actors.map((me) => hasCrashSign(one, me, doable(one, run.shownMoment(), me)));
  assert.deepEqual(listSigns(), [false, true]);

  // A second click finds nothing to do, and must not crash the worker instead.
  run.click(move("act", 1));
  watch(run);
  assert.deepEqual(listSigns(), [false, true]);
});

test("a message that a limit discards is not one that has been received", () => {
  const counts = onMessage(0, 1)([binary("Less", register(0), { Limit: 0 })],
    [set(0, binary("Plus", register(0), 1))]);
  const roles = [
    role("store", [["events", 0, true]], [counts, onMessage(0, 1)([], [])]),
    writer("worker", 1, { isOutside: true }),
  ];
  const one = scene({ program: { roles }, cast: [1, 2], limits: [["events", 1]] });
  const run = startRun(one);
  for (const worker of [1, 2]) {
    run.click(move("act", worker));
    watch(run);
  }
  const arrivals = run.played.events.filter(({ what }) => what === "deliver");
  assert.deepEqual(arrivals.map((event) => isOverLimit(one, event)), [false, true]);
});

test("an ending says whose restart would finish the run", () => {
  const isOpen = binary("Less", register(0), 1);
  const finishes = action("finish", false, [500, 500])([isOpen], [set(0, 1)]);
  const roles = [role("store", [["done", 0, true]], [finishes])];
  const isDone = binary("Less", 0, registerOf(actor(0, 1), 0, 0));
  const conclusions = [[isDone, text("✓ It is done."), true]];
  const one = scene({ program: { roles }, cast: [1], faults: ["kill", "restart"], conclusions });
  const run = startRun(one);
  run.click(move("kill", 0));
  watch(run);
  assert.match(run.sentence().note, /click store/);
});
