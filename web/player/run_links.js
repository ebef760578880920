/**
 * Converts between the simulated run of a page and the fragments of links.
 *
 * @import { RunLinks } from "../slide/page_run.js"
 * @import { Linked, Run, Scene } from "./types.js"
 */
import { say } from "../reader/say.js";
import { word } from "../shared/words.js";
import { closeMenu } from "./menu.js";
import { fragment, fromFragment, isAsLinked } from "./simulation/link.js";
import { endOf } from "./simulation/story_timing.js";

/** @type {(scene: Scene, run: Run) => RunLinks} */
export const linksOf = (scene, run) => ({
  current: () => fragment(scene, run),
  address: () => addressOf(scene, run),
  shared() {
    const shared = run.mirror.shared();
    return fragment(scene, shared, shared.isMoving ? "play" : "run");
  },
  earlier() {
    const last = run.branches.at(-1);
    return last ? fragment(scene, { ...run.mirror.snapshot(), ...last, now: 0 }) : "";
  },
  open: (hash) => openFragment(scene, run, hash),
  recall: (isStorySeen, earlier) =>
    run.recall({ isStorySeen, branch: earlier ? fromFragment(scene, earlier) : undefined }),
  matchSpeed: (speed) => run.mirror.matchSpeed(speed),
});

/** @type {(scene: Scene, run: Run) => string} */
function addressOf(scene, run) {
  const story = run.told();
  const isOpening = run.isWhole() && (!run.clicks.length || (story && !run.beat()));
  if (isOpening) return "";

  // The number of a beat in the address stands for its end, so it is only used at the end of a
  // beat, or while the beat is playing.
  const isBeat = run.isWhole() && story && story === scene.stories[0] &&
    (run.isMoving || run.now === endOf(story, run.beat()));
  return isBeat ? `#beat=${run.beat()}` : fragment(scene, run);
}

/**
 * Says so if a link no longer leads to the run for which it was made. A long run is simulated bit
 * by bit, so this may take a while.
 * @type {(run: Run, linked: Linked) => void}
 */
function compare(run, linked) {
  const { played, clicks } = run;
  if (clicks !== linked.clicks) return;
  if (!played.rests && played.now < linked.now) setTimeout(compare, 100, run, linked);
  else if (!isAsLinked(run, linked)) say(word("other_version"));
}

/** @type {(scene: Scene, run: Run, hash: string) => void} */
function openFragment(scene, run, hash) {
  closeMenu();
  const linked = fromFragment(scene, hash);
  if (!linked) {
    run.reset();
    return say(word("damaged_link"));
  }

  run.open(linked);
  // A page only writes links with clicks that it allows, and adds a check to them.
  if (linked.asksTooMuch) say(linked.check ? word("other_version") : word("asks_too_much"));
  else compare(run, linked);
}
