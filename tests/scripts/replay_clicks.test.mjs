/** How the replayer gets from a click to the baked moment at which it takes effect. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeFilm } from "../../web/replay/film.js";
import { Run } from "../../web/replay/run.js";

const FRAME_MS = 10;
const ACTOR = 1;

/** Opens a run at half speed, with events at 1000 and 1200, and moments at 900 and 2000. */
function openRunAt(time, beat) {
  const shot = (at, line) => [at, 200, 0, 0, line];
  const own = (link, parent, start, shots, exits = []) =>
    ({ link, parent, start, shots, exits, steps: [{ start, end: 3000, beat: parent ? 0 : beat }] });
  const exits = [{ at: 900, actor: ACTOR, run: 2 }, { at: 2000, actor: ACTOR, run: 3 }];
  const film = decodeFilm({
    actors: [],
    messages: [],
    views: [{}],
    traffic: [[]],
    lines: [{ sentence: 0 }, { sentence: 1 }, { sentence: 2 }, { sentence: 3 }],
    runs: [
      { link: "opening", start: 0, shots: [shot(0, 0)], exits: [], steps: [] },
      own("first", 0, 1, [shot(1, 0), shot(1000, 1), shot(1200, 2)], exits),
      own("early", 1, 900, [shot(900, 3)]),
      own("late", 1, 2000, [shot(2000, 3)]),
    ],
  });
  const run = new Run(film, () => {});
  run.load(film.runs[1], time);
  return run;
}

/** Returns for how long each sentence is shown until the click takes effect. */
function timeSentences(run, options) {
  const shownMs = [0, 0, 0];
  while (run.hasPendingClick()) {
    shownMs[run.line().sentence] += FRAME_MS;
    run.tick(FRAME_MS, options);
  }
  return shownMs;
}

test("a click hurries while nothing happens", () => {
  const run = openRunAt(100);
  run.click(ACTOR);
  assert.deepEqual(timeSentences(run), [250, 0, 0]);
  assert.equal(run.baked.link, "early");
});

test("events before the click's moment are told at the usual pace", () => {
  const run = openRunAt(900);
  run.click(ACTOR);
  assert.deepEqual(timeSentences(run), [100, 400, 600]);
  assert.equal(run.baked.link, "late");
});

test("neither a second click nor reduced motion skips those events", () => {
  const run = openRunAt(900);
  run.click(ACTOR);
  run.click(ACTOR);
  assert.deepEqual(timeSentences(run, { leaps: true }), [100, 400, 600]);
});

test("a click during a story skips no event either", () => {
  const run = openRunAt(900, 1);
  assert.equal(run.baked.kind, "story");
  run.click(ACTOR);
  assert.deepEqual(timeSentences(run), [100, 400, 600]);
});

test("what the reader asks for next waits for the click", () => {
  const run = openRunAt(900);
  run.click(ACTOR);
  run.toggle();
  assert.deepEqual(timeSentences(run), [100, 400, 600]);
  assert.deepEqual([run.baked.link, run.isPaused], ["late", true]);
});

test("a pending click survives while the slide is out of view", () => {
  const run = openRunAt(900);
  run.click(ACTOR);
  run.wait()();
  assert.deepEqual(timeSentences(run), [100, 400, 600]);
});

test("undo takes back a pending click, and stays where the reader is", () => {
  const run = openRunAt(900);
  run.click(ACTOR);
  run.undo();
  assert.deepEqual([run.baked.link, run.now, run.isMoving], ["first", 900, false]);
});

test("skipping to the end includes a pending click", () => {
  const run = openRunAt(900);
  run.click(ACTOR);
  assert.ok(run.navigation.next());
  assert.deepEqual([run.baked.link, run.now], ["late", 3000]);
});
