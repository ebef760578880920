// Where messages rest: on their own lines, apart from each other, and in the order of sending.
import assert from "node:assert/strict";
import { test } from "node:test";
import { lineBetween, overlaps } from "../../web/player/draw/connections.js";
import { placeOf, restOf } from "../../web/player/draw/message_placement.js";

/** Two columns of actors, with a line from each actor of one to each of the other. */
function picture(left, right) {
  const column = (x, count) => Array.from({ length: count }, (_, nth) =>
    ({ x, y: ((2 * nth + 1 - count) * 190) / count, width: 200, height: 280 / count }));
  const cards = [...column(-350, left), ...column(350, right)];
  const actors = cards.map((_, id) => ({ id, written: `actor ${id}` }));
  const lines = new Map();
  for (const a of actors.slice(0, left)) {
    for (const b of actors.slice(left)) {
      const between = `${a.written}, ${b.written}`;
      lines.set(between, { between, corners: [[-250, cards[a.id].y], [250, cards[b.id].y]] });
    }
  }
  const frame = { x: 0, y: 0, width: 1184, height: 430 };
  return { picture: { cards, names: [], frame, lines, courses: new Map(), rows: 1, letter: 19 }, actors };
}

test("messages rest apart from each other, near their own lines", () => {
  for (const [left, right] of [[1, 1], [1, 3], [2, 3], [3, 3], [2, 5]]) {
    const { picture: whole, actors } = picture(left, right);
    const pairs = actors.slice(0, left).flatMap((a) => actors.slice(left).map((b) => [a, b]));
    // One message in each direction of some lines.
    const sent = pairs.flatMap(([a, b], nth) => (nth % 2 ? [[a, b]] : [[a, b], [b, a]]));
    const messages = sent.map(([from, to], nth) =>
      ({ line: lineBetween(whole, from, to, 70), size: [70 + 8 * (nth % 3), 32], wish: 0.5 }));
    const { spots, ways } = restOf(messages, whole);
    spots.forEach(({ box }, one) => {
      const at = `message ${one} of ${left} × ${right}`;
      assert(!spots.some((other, nth) => nth > one && overlaps(box, other.box, 0)), at);
      assert(!whole.cards.some((card) => overlaps(box, card, 0)), at);
      assert.deepEqual(placeOf(messages[one], ways[one], spots[one], 0.5), [box.x, box.y], at);
    });
  }
});

test("messages on one line keep their order", () => {
  const { picture: whole, actors: [a, b] } = picture(1, 1);
  for (const [from, to, sign] of [[a, b, -1], [b, a, 1]]) {
    const message = { line: lineBetween(whole, from, to, 80), size: [80, 32], wish: 0.5 };
    const { spots } = restOf([message, message, message, message], whole);
    const places = spots.map(({ box }) => sign * box.x);
    assert.deepEqual(places, places.toSorted((one, other) => one - other));
    assert.equal(new Set(places).size, 4);
  }
});

test("a message to oneself has a loop beside the actor", () => {
  const { picture: whole, actors: [a] } = picture(1, 1);
  const own = { line: lineBetween(whole, a, a, 50), size: [50, 32], wish: 0.5 };
  const { spots: [{ box }], ways: [{ isShort }] } = restOf([own], whole);
  assert(!isShort && !overlaps(box, whole.cards[0], 0) && overlaps(box, whole.cards[0], 60));
});
