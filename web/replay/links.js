/**
 * Converts between a place in a film and the fragments of links, which are those of the simulator:
 * `#run=0/1a0.502a1/1200_2.x4f` is a run, a time in it, the format and a check. A link to any run
 * that is not baked goes to the simulator.
 *
 * @import { RunLinks } from "../slide/page_run.js"
 * @import { BakedRun, DecodedFilm } from "./film.js"
 * @import { Run } from "./run.js"
 *
 * @typedef {object} Place what a link asks for
 * @property {BakedRun} baked
 * @property {number} time
 * @property {boolean} [plays]
 * @property {boolean} [isOutdated] whether the link was made for another version of the slide
 */
import { SPEEDS } from "../slide/page_run.js";
import { shotAt } from "./film.js";
import { say } from "../reader/say.js";
import { word } from "../shared/words.js";
import { openInSimulator } from "./simulator.js";

/** From this number on, a link to a beat means the last one, however long the story is. */
const LAST_BEAT = 99;

/** @type {(baked: BakedRun, time: number, how?: string) => string} */
const fragmentOf = (baked, time, how = "run") =>
  `#${how}=${baked.link}/${Math.floor(time)}_2.${shotAt(baked, time).view.check}`;

/**
 * Returns the place of a link, unless its run is not baked.
 * @type {(film: DecodedFilm, hash: string) => Place | undefined}
 */
function findPlace({ runs, openings, story }, hash) {
  const [, beat] = /^#beat=(\d{1,3})$/.exec(hash) ?? [];
  if (beat) {
    const beats = story?.steps ?? [];
    const time = beats.slice(0, +beat).at(-1)?.end ?? 0;
    const isOutdated = +beat > beats.length && +beat < LAST_BEAT;
    return { baked: story ?? openings[0], time, isOutdated };
  }

  const [, how, link, time, check] = /^#(run|play)=(.*)\/(\d{1,6})(?:_2\.(\w*))?$/.exec(hash) ?? [];
  const baked = runs.find((run) => run.link === link);
  const isOutdated = !!(baked && check) && check !== shotAt(baked, +time).view.check;
  return baked && { baked, time: +time, plays: how === "play", isOutdated };
}

/** @type {(run: Run, place: Place) => void} */
function goTo(run, { baked, time, plays }) {
  // If the other window has gone on to the story, or back to it, it has saved the reader's run.
  if (baked.kind !== "own") {
    run.saveBranch(plays ? { leadsToBeat: Math.max(1, run.navigation.beatsBeforeBranch()) } : {});
  }

  run.load(baked, time);
  if (!plays) return run.notify(false);
  // A story is followed one beat at a time.
  const beats = baked.kind === "story" ? baked.steps : [];
  run.start({ step: beats.find(({ end }) => end > time) }, false);
}

/**
 * @param {DecodedFilm} film
 * @param {Run} run
 * @returns {RunLinks}
 */
export const linksOf = (film, run) => ({
  current: () => fragmentOf(run.baked, run.now),
  address() {
    const beat = run.beat();
    if (!beat) return run.hasClicked() ? this.current() : "";
    // The number of a beat stands for its end, so it is only used there, or while the beat plays.
    return run.isMoving || run.now === run.steps[beat - 1].end ? `#beat=${beat}` : this.current();
  },
  shared() {
    // A link cannot ask for one step of the reader's run, so the other window jumps to its end.
    const stepEnd = run.isOwn() && run.motion?.step?.end;
    return fragmentOf(run.baked, stepEnd || run.now, run.isMoving && !stepEnd ? "play" : "run");
  },
  earlier() {
    const last = run.branches.at(-1);
    return last ? fragmentOf(last.baked, 0) : "";
  },
  open(hash) {
    const place = findPlace(film, hash);
    if (!place) return openInSimulator({ run: hash }, true);
    goTo(run, place);
    if (place.isOutdated) say(word("other_version"));
  },
  recall(isStorySeen, earlier) {
    const baked = findPlace(film, earlier)?.baked;
    run.isStorySeen = isStorySeen;
    if (baked) run.branches = [{ baked }];
  },
  matchSpeed(speed) {
    if (SPEEDS.includes(speed)) run.speed = speed;
  },
});
