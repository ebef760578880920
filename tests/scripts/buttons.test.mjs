/** A button finds its targets when it is pressed. */
import "./words.mjs";
import assert from "node:assert/strict";
import test from "node:test";
import { isPossible, movesOfButton } from "../../web/player/buttons.js";
import { move, scene, startRun, wire } from "./scenes.mjs";

function open(fixed, aimed, more) {
  const one = scene({ faults: ["drop", "duplicate"], buttons: [fixed], aimed: [aimed], ...more });
  const run = startRun(one);
  return { run, listMoves: () => movesOfButton(one, run.shownMoment(), 0) };
}

for (const fault of ["drop", "duplicate", "hold"]) {
  const aimed = { place: 0, fault, from: [0], to: [2] };

  test(`a button can ${fault} a message while that is in flight`, () => {
    const { run, listMoves } = open([], [aimed]);
    assert.deepEqual(listMoves(), []);
    run.click(move("act", 0));
    run.tick(100);
    assert.deepEqual(listMoves(), [{ what: fault, message: { from: 0, to: 2, nth: 0 } }]);
    assert.ok(run.make(...listMoves()));
    run.tick(100);
    assert.ok(run.played.events.some(({ what }) => what === fault));
  });

  test(`a button can ${fault} the message that it sends`, () => {
    const { run, listMoves } = open([[0, "act", 0]], [{ ...aimed, place: 1 }]);
    run.make(...listMoves());
    assert.deepEqual(run.clicks.map(({ what }) => what), ["act", fault]);
  });
}

/** The messages that a button hits, while the client's first request is on its way to both. */
function listTargets(fixed, aimed, more) {
  const { run, listMoves } = open(fixed, [{ place: fixed.length, from: [0], ...aimed }], more);
  run.click(move("act", 0));
  run.tick(100);
  return listMoves().flatMap(({ message }) => (message ? `${message.to}/${message.nth}` : []));
}

test("a button selects a message by its name, its values and any of several receivers", () => {
  const asks = [[0, "act", 0]];
  assert.deepEqual(listTargets(asks, { fault: "drop", to: [2] }), ["2/0"]);
  assert.deepEqual(listTargets(asks, { fault: "drop", to: [2], name: 0, values: "2" }), ["2/1"]);
  assert.deepEqual(listTargets(asks, { fault: "drop", to: [2], name: 1 }), []);
  assert.deepEqual(listTargets([], { fault: "drop", to: [1, 2] }), ["1/0"]);
});

test("a button overtakes no message where channels keep order", () => {
  const second = [[[0, "act", 0]], { fault: "deliver", to: [2], name: 0, values: "2" }];
  assert.deepEqual(listTargets(...second), ["2/1"]);
  assert.deepEqual(listTargets(...second, { program: { order: true } }), []);
});

test("a button delivers the message that it sends", () => {
  const aimed = { place: 1, fault: "deliver", from: [0], to: [2] };
  const { run, listMoves } = open([[0, "act", 0]], [aimed]);
  run.make(...listMoves());
  assert.deepEqual(run.shownMoment().world.actors.map(({ registers }) => registers[0]), [1, 0, 1]);
});

test("a delivered message is also handled if it would wait for a click", () => {
  const { roles } = structuredClone(wire().program);
  roles[1].rules[0].trigger.Message.queued = true;
  const aimed = { place: 1, fault: "deliver", from: [0], to: [2] };
  const { run, listMoves } = open([[0, "act", 0]], [aimed], { drive: "step", program: { roles } });
  run.make(...listMoves());
  assert.deepEqual(run.shownMoment().world.actors.map(({ registers }) => registers[0]), [1, 0, 1]);
});

test("a click on an actor that has nothing to do is not possible", () => {
  const one = scene();
  const moment = startRun(one).shownMoment();
  assert.deepEqual([0, 1].map((id) => isPossible(one, moment, move("act", id))), [true, false]);
});
