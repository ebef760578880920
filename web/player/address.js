/**
 * Keeps the current run in the address of the page, so that a reload or a bookmark opens it again.
 *
 * @import { Scene } from "./types.js"
 * @import { Run } from "./playback/run.js"
 */
import { markBusy } from "../busy.js";
import { isStaying } from "../reader/stay.js";
import { inTalk, isAbove, tellTalk } from "../reader/talk.js";
import { fragment } from "./simulation/link.js";
import { endOf } from "./simulation/story_timing.js";

/**
 * The address for the current state of a run.
 * @type {(scene: Scene, run: Run, handIn: () => string) => string}
 */
function addressOf(scene, run, handIn) {
  const embed = document.documentElement.dataset.embed === "" ? "#embed" : "";
  const story = run.told();
  const isOpening = run.isWhole() && (!run.clicks.length || (story && !run.beat()));
  if (isOpening) return location.href.split("#")[0] + embed;
  // The number of a beat in the address stands for its end, so it is only used at the end of a
  // beat, or while the beat is playing.
  const isBeat = run.isWhole() && story && story === scene.stories[0] &&
    (run.isMoving || run.now === endOf(story, run.beat()));
  return embed + (isBeat ? `#beat=${run.beat()}` : handIn() || fragment(scene, run));
}

/**
 * Returns a function to call whenever the run has changed. `handIn` returns the fragment of
 * homework, which takes the place of an ordinary link.
 * @type {(scene: Scene, run: Run, handIn: () => string) => () => void}
 */
export function addressKeeper(scene, run, handIn) {
  let waiting = 0;
  const write = () => {
    waiting = 0;
    markBusy("address", false);
    const address = addressOf(scene, run, handIn);
    if (isAbove) tellTalk({ do: "moved", hash: /#.*|$/.exec(address)?.[0] });
    else if (!inTalk && !isStaying()) history.replaceState(history.state, "", address);
  };
  addEventListener("pagehide", write);
  // Browsers limit changes of the address to about a hundred per half minute.
  return () => {
    waiting ||= setTimeout(write, 350);
    markBusy("address", true);
  };
}
