/**
 * Plays readers' own runs on every slide: a few random moves, and then whatever has a ▶. No run may
 * fall silent, lead in circles, or stop without a word. It cannot tell whether a sentence is true.
 *
 *     SYNOD_DIST=dist node tests/player/course/runs.mjs [PATTERN]
 *
 * With a pattern for the slides' paths, it also prints each run, as a reader would see it.
 */
import "../../scripts/page.mjs";
import { numbersOf } from "../../../web/player/simulation/moves.js";
import { listMenu, listSlides, openAnywhere, pickerFor, pickMove } from "./reader.mjs";
import assert from "node:assert/strict";
import { wordsOf } from "../../../web/player/caption.js";
import { fragment } from "../../../web/player/simulation/link.js";
import { hashWorld } from "../../../web/player/simulation/timeline.js";

const RUNS_PER_SLIDE = process.env.SYNOD_TESTS === "full" ? 20 : 4;
const [TICK_MS, WATCH_MS] = [500, 60_000];
/** A reader who follows the ▶ may see a state twice, because a first read changes nothing. */
const VISITS_MAX = 3;
const CLICKS_MAX = 150;
const [, , pattern] = process.argv;

/** The actors with a ring, and those of them on which the style sheets show a ▶. */
function look(scene, run) {
  const { acts, lead, optional } = run.offers();
  const ready = scene.actors.filter(({ id }) => /^(act|do)$/.test(acts[id][0]));
  const signed = ready.filter((me) => !optional.includes(me) && !scene.hidden.includes(me.role) &&
    (me === lead || (ready.length <= 2 && !run.beat())));
  return { acts, signed };
}

function watch(scene, run, ms) {
  let last;
  for (let watched = 0; watched <= ms; watched += TICK_MS) {
    const words = wordsOf(run);
    assert.ok(words.trim() || !run.isOwn(), "it is silent");
    if (pattern && words && words !== last) console.log(`    ${watched / 1000} s: ${words}`);
    last = words;
    if (!run.isBusy()) break;
    run.tick(TICK_MS);
  }
  return last;
}

function click(scene, run, move) {
  const [id, ...more] = numbersOf(move);
  if (pattern) console.log(`  ${move.what} ${scene.actors[id].name} ${more}`);
  return run.click(move);
}

function followSigns(scene, run, pick) {
  let visits = [];
  for (let nClicks = 0; nClicks < CLICKS_MAX; nClicks += 1) {
    let words = watch(scene, run, WATCH_MS);
    if (run.isBusy()) {
      run.to(Infinity);
      words = watch(scene, run, Infinity);
    }
    if (!run.isOwn() || run.hasEnded()) return;

    const { acts, signed } = look(scene, run);
    const me = pick(signed);
    if (!me) return assert.match(words, /To go on/, "it stops without a word");

    const state = hashWorld(run.shownMoment(), false);
    visits.push(state);
    assert.ok(visits.filter((seen) => seen === state).length <= VISITS_MAX, "the ▶ repeats a state");

    // What a reader chooses from a menu may lead anywhere.
    const isPlain = acts[me.id][0] === "act";
    if (!isPlain) visits = [];
    const move = isPlain ? { what: "act", actor: me.id }
      : pick(listMenu(scene, run, me).filter(({ what }) => what === "do"));
    assert.ok(click(scene, run, move), "the ▶ does nothing");
  }
  assert.fail("the ▶ leads on for ever");
}

const counts = { slides: 0, runs: 0, faults: 0 };
for (const { page, scene } of listSlides(new RegExp(pattern ?? "."))) {
  if (scene.dare || scene.homework || scene.drive === "network") continue;
  const [pick, nRunsBefore] = [pickerFor(page), counts.runs];

  for (let nth = 0; nth < RUNS_PER_SLIDE; nth += 1) {
    const run = openAnywhere(scene, pick);
    if (pattern) console.log(`${page}#beat=${run.beat()}`);
    try {
      for (let nMoves = 0; nMoves <= nth % 4; nMoves += 1) {
        if (nMoves) watch(scene, run, pick([500, 3000, 15_000]));
        const move = pickMove(scene, run, pick);
        if (move) click(scene, run, move);
      }
      followSigns(scene, run, pick);
    } catch (error) {
      console.error(`${page}${fragment(scene, run)}: ${error.code ? error.message : error.stack}`);
      counts.faults += 1;
    }
    counts.runs += run.isOwn();
  }
  counts.slides += counts.runs > nRunsBefore;
}
console.log(counts);
assert.ok(!counts.faults && counts.slides >= (pattern ? 1 : 300));
