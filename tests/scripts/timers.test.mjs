/** The rings of actors with running timers. */
import "./words.mjs";
import assert from "node:assert/strict";
import test from "node:test";
import { playRun } from "../../web/player/simulation/timeline.js";
import { waitsOf } from "../../web/player/draw/timers.js";
import { action, binary, register, role, say, set } from "./program.mjs";
import { scene } from "./scenes.mjs";

const PATIENT = role("server", [["term", 0, true]], [
  action("give_up", false, [1000, 1000])([binary("Less", register(0), 1)], [
    set(0, 1), say("It gives up."),
  ]),
]);

test("the ring of a timer runs down until its action happens", () => {
  const one = scene({ program: { roles: [PATIENT] }, cast: [2] });
  const run = playRun(one, 0, []);
  const left = (now) => [...waitsOf(one, run, run.at(now), now).values()];
  assert.deepEqual(left(0), [1, 1]);
  assert.deepEqual(left(750), [0.25, 0.25]);
  assert.deepEqual(left(1000), []);
});
