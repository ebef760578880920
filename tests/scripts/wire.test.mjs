/** A message that stands still makes way for the arrow of another. */
import assert from "node:assert/strict";
import test from "node:test";
import { Wire } from "../../web/slide/draw/layout.js";

test("the lane beside a wire is above it or to its right, whichever way it leads", () => {
  for (const [x, y, expected] of [[100, 0, [0, -20]], [-100, 0, [0, -20]], [0, 100, [60, 0]], [0, -100, [60, 0]]]) {
    const lane = new Wire([{ x: 0, y: 0 }, { x, y }]).beside(10);
    assert.deepEqual([lane.at(0).x, lane.at(0).y].map((it) => Math.round(it) + 0), expected);
  }
});
