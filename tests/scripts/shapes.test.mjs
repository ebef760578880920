// The geometry of walls, and the names of actors.
import assert from "node:assert/strict";
import { test } from "node:test";
import { joinName } from "../../web/player/draw/actor_name.js";
import { wallBetween } from "../../web/player/draw/wall.js";

const square = (x, y) => ({ x, y, width: 80, height: 80 });
const bounds = { x: 0, y: 0, width: 1000, height: 400 };
const layoutOf = (areas) => ({ actors: areas.map((area) => ({ area })), bounds, letter: 20 });

test("a name begins with all visible text, and then says what that leaves out", () => {
  const name = joinName([
    { visible: "A2", spoken: "acceptor" },
    { visible: "", spoken: "" },
    { visible: "1", spoken: "promised 1" },
    { spoken: "votes 2/3" },
    { visible: "term 4", spoken: "term 4" },
  ]);
  assert.equal(name, "A2, 1, term 4 (acceptor, promised 1, votes 2/3)");
  assert.equal(joinName([{ visible: "bank", spoken: "bank" }]), "bank");
});

test("a wall runs halfway between two actors, with a gap for one that reaches both", () => {
  const [left, right, client] = [square(-200, 0), square(200, 0), square(0, -80)];
  const { pieces, side } = wallBetween([left], [right], [], layoutOf([left, right, client]));
  assert(pieces.length > 5 && pieces.flat().every(({ x, y }) => Math.abs(x) < 1 && y > -40));
  assert(side({ x: -10, y: 0 }) < 0 && side({ x: 10, y: 0 }) > 0);
});
