/** The forms in which readers may write the answer to an exercise. */
import assert from "node:assert/strict";
import test from "node:test";
import { isRight } from "../../web/exercise/variant.js";

test("a number is right in any form, and no other number is", () => {
  for (const [solution, right, wrong] of [
    ["2", ["2.0", "2,0", "02", "+2", "２", "٢", "۲", "२"], ["2.5", "20", "-2", "2,000", "2 0", ""]],
    ["−3", ["-3", "–3.00"], ["3"]],
    ["[2, 1, 0]", ["210", "2.1.0", "2.0 01 0", "（２，１，０）"], ["2 1", "2 1 0 0"]],
  ]) {
    const accepted = [...right, ...wrong].filter((answer) => isRight({ solution }, answer));
    assert.deepEqual(accepted, right);
  }
});
