/** A button finds its targets when it is pressed. */
import "./words.mjs";
import assert from "node:assert/strict";
import test from "node:test";
import { movesOfButton } from "../../web/player/buttons.js";
import { move, scene, startRun } from "./scenes.mjs";

function open(fixed, aimed) {
  const one = scene({ faults: ["drop", "duplicate"], buttons: [fixed], aimed: [aimed] });
  const run = startRun(one);
  return { run, listMoves: () => movesOfButton(one, run.shownMoment(), 0) };
}

for (const fault of ["drop", "duplicate", "hold"]) {
  const aimed = { place: 0, fault, from: 0, to: 2 };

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
