/** Playback needs no protocol: it plays whatever its source gives it, here from a table. */
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import test from "node:test";
import { fileURLToPath } from "node:url";
import { Run } from "../../web/player/playback/run.js";
import { stepsOfStory } from "../../web/player/playback/steps.js";
import { isTold } from "../../web/player/simulation/story_timing.js";

const WEB = new URL("../../web/", import.meta.url);

/** A story of two beats, in the first of which actor 0 acts. */
const STORY = {
  clicks: [{ at: 400, what: "act", actor: 0 }],
  beats: [{ end: 3000 }, { end: 5000 }],
};
const SCENE = {
  actors: [{ id: 0 }, { id: 1 }],
  stories: [STORY],
  seeds: [[]],
  lacks: [],
  drive: "click",
  constants: { runMs: 60_000, travelMs: 1000 },
};

/** Any run has one event for each click. A crash is its ending, and other moves have no effect. */
const SOURCE = {
  scene: SCENE,
  play: (_seed, clicks) => ({ events: clicks, rests: true, work: 0, advance() {}, at: () => ({}) }),
  isGame: () => false,
  paceAt: () => 1,
  offersAt: () => ({}),
  obviousMove: (_moment, { id }) => ({ what: "act", actor: id }),
  countMatchingBeats: (_story, _run, beat, [{ what, actor }]) =>
    (beat === 0 && what === "act" && actor === 0 ? 1 : 0),
  findRaceTime: () => undefined,

  planBranch({ seed }, time, [move]) {
    if (move.what !== "kill") return undefined;
    const clicks = [{ at: time, what: "leave", story: 0 }, { ...move, at: time + 1 }];
    return { seed, clicks, clickTime: time + 1, dropsClicks: false };
  },

  planSteps({ clicks }) {
    if (isTold(SCENE, clicks)) return stepsOfStory(STORY);
    const [leave, { at }] = clicks;
    const sentences = [{ at, kind: "ending", words: "It crashes." }];
    return [...stepsOfStory(STORY, leave.at), { start: at, end: at, sentences }];
  },
};

/** Lets time pass until the run stops, and returns the reader's place. */
function placeAtRest(run) {
  while (run.isBusy()) run.tick(100);
  return { isOwn: run.isOwn(), position: run.position(), now: run.now };
}

test("a reader follows the story, branches off, and goes back", () => {
  const run = new Run(SOURCE, () => {});

  assert.equal(run.click({ what: "act", actor: 0 }), true);
  assert.deepEqual(placeAtRest(run), { isOwn: false, position: 1, now: 3000 });

  assert.equal(run.click({ what: "kill", actor: 1 }), true);
  assert.deepEqual(placeAtRest(run), { isOwn: true, position: 2, now: 3001 });
  assert.equal(run.sentence().words, "It crashes.");

  run.navigation.back();
  assert.deepEqual(placeAtRest(run), { isOwn: false, position: 1, now: 3000 });

  run.navigation.turn(0);
  assert.deepEqual(placeAtRest(run), { isOwn: true, position: 2, now: 3001 });
});

test("a click that the source refuses changes nothing", () => {
  let nChanges = 0;
  const run = new Run(SOURCE, () => (nChanges += 1));

  assert.equal(run.click({ what: "act", actor: 1 }), false);
  assert.deepEqual([run.clicks, run.now, nChanges], [[], 0, 0]);
});

test("playback imports neither the evaluator nor any text, not even indirectly", async () => {
  const { metafile } = await createRequire(WEB)("esbuild").build({
    absWorkingDir: fileURLToPath(WEB),
    entryPoints: ["player/playback/run.js"],
    bundle: true,
    metafile: true,
    write: false,
  });
  const others = Object.keys(metafile.inputs).filter((path) => !path.includes("/playback/"));
  assert.deepEqual(others.sort(), [
    "player/simulation/moves.js",
    "player/simulation/story_timing.js",
    "player/simulation/strike.js",
    "player/source/narrator_constants.js",
    "slide/page_run.js",
  ]);
});
