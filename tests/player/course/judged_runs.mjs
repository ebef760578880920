/** Plays seeded random runs of a lesson, and checks their endings against their events. */
import "../../scripts/page.mjs";
import { listMenu, listSlides, openAnywhere, pickerFor, pickMove } from "./reader.mjs";
import assert from "node:assert/strict";
import { finish } from "../paxos/deck.mjs";
import { fragment } from "../../../web/player/simulation/link.js";

const CLICKS_MAX = 25;
const SCALE = process.env.SYNOD_TESTS === "full" ? 10 : 1;

export const ofRole = (scene, role) => scene.actors.filter((me) => me.written.startsWith(role));

export const read = ({ world }, me, name) =>
  world.actors[me.id].registers[me.registers.findIndex((register) => register.name === name)];

export const isRunning = ({ world }, me) => world.actors[me.id].alive;

/** Makes a few random moves, and then follows the ▶. */
function playAtRandom(scene, pick) {
  const run = openAnywhere(scene, pick);
  for (let nLeft = pick([1, 2, 3, 5]); nLeft > 0; nLeft -= 1) {
    const move = pickMove(scene, run, pick);
    if (move) run.click(move);
    if (run.isBusy()) run.tick(pick([300, 1500, 6000]));
  }
  for (let nClicks = 0; run.isOwn(); nClicks += 1) {
    finish(run);
    if (run.hasEnded() || nClicks === CLICKS_MAX) break;
    const { acts, signed } = run.offers();
    const me = pick(signed);
    if (!me) break;
    run.click(acts[me.id][0] === "act" ? { what: "act", actor: me.id }
      : pick(listMenu(scene, run, me).filter(({ what }) => what === "do")));
  }
  return run;
}

/**
 * `claims` pairs a pattern with a test, which gets the result of `workOut` and the pattern's
 * groups. Each pattern must occur, and nine endings in ten must match one or break an invariant.
 */
export function checkEndings({ pages, countRuns, workOut, claims }) {
  const unseen = new Set(claims.map(([pattern]) => pattern));
  const unmatched = [];
  let nEndings = 0;

  for (const { page, scene } of listSlides(pages)) {
    const pick = pickerFor(page);
    for (let nth = 0; nth < SCALE * countRuns(scene); nth += 1) {
      const run = playAtRandom(scene, pick);
      if (!run.isOwn() || !run.hasEnded()) continue;
      nEndings += 1;
      if (run.played.verdict?.isBroken) continue;

      const { words } = run.sentence();
      const where = `${page}${fragment(scene, run)}: ${words}`;
      const truth = workOut(scene, run.shownMoment());
      const matching = claims.filter(([pattern]) => pattern.test(words));
      if (!matching.length) unmatched.push(where);
      for (const [pattern, holds] of matching) {
        assert.ok(holds(truth, ...pattern.exec(words).slice(1)), `${pattern} is false in ${where}`);
        unseen.delete(pattern);
      }
    }
  }
  console.log({ nEndings, unmatched });
  assert.deepEqual([...unseen], [], "some kinds of endings never occur");
  assert.ok(unmatched.length <= nEndings / 10, "too many endings do not say what came of the run");
}
