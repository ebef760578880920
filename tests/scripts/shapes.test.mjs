// The geometry of trails, walls and blame, and the names of actors.
import assert from "node:assert/strict";
import { test } from "node:test";
import { joinName } from "../../web/player/draw/actor_name.js";
import { chooseJoint } from "../../web/player/draw/blame.js";
import { bow } from "../../web/player/draw/curves.js";
import { wallBetween } from "../../web/player/draw/wall.js";

const square = (x, y) => ({ x, y, width: 80, height: 80 });
const frame = { x: 0, y: 0, width: 1000, height: 400 };
const pictureOf = (shapes) => ({ shapes, cards: shapes, values: [], names: [], frame, letter: 20 });
const endOf = (shape) => ({ area: shape, shape, value: shape });

test("a request and its reply bow apart", () => {
  assert(bow([[0, 0], [300, 0]], 5, 20).every(([, y]) => y < 0));
  assert(bow([[300, 0], [0, 0]], 5, 20).every(([, y]) => y > 0));
});

test("words that cannot be seen are in parentheses, unless they come last", () => {
  const name = joinName([
    [["A2", true], ["acceptor", false], ["", false]],
    [["promised", false], ["1", true]],
    [["votes 2/3", false]],
  ]);
  assert.equal(name, "A2 (acceptor, promised) 1, votes 2/3");
});

test("a wall runs halfway between two actors, with a gap for one that reaches both", () => {
  const [left, right, client] = [square(-200, 0), square(200, 0), square(0, -80)];
  const { pieces, side } = wallBetween([left], [right], [], pictureOf([left, right, client]));
  assert(pieces.length > 5 && pieces.flat().every(([x, y]) => Math.abs(x) < 1 && y > -40));
  assert(side([-10, 0]) < 0 && side([10, 0]) > 0);
});

test("a bracket is right of a column, unless the picture ends there", () => {
  for (const [x, side] of [[0, 1], [460, -1]]) {
    const column = [square(x, -120), square(x, 0), square(x, 120)];
    const { sign } = chooseJoint([column[0], column[2]].map(endOf), pictureOf(column));
    assert.equal(Math.sign(sign[0] - x), side);
  }
});

test("the sign avoids an actor that stands between the blamed ones", () => {
  const all = [square(-150, -100), square(0, 0), square(150, 100)];
  const { sign } = chooseJoint([all[0], all[2]].map(endOf), pictureOf(all));
  assert(Math.max(...sign.map(Math.abs)) > 55, `${sign}`);
});
