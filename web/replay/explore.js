/**
 * Keeps the panels under *Explore* in step with the run: the list of steps, and the diagram of
 * the story. A click on a moment goes there.
 *
 * @import { DecodedFilm } from "./film.js"
 * @import { Run } from "./run.js"
 */
import { find, make } from "../shared/make.js";
import { DiagramMarker, markSteps } from "../slide/panels/event_marks.js";
import { chosen } from "../reader/tabs.js";
import { sentenceOf } from "./text.js";

/**
 * Returns a function that draws the open panel.
 * @type {(film: DecodedFilm, run: Run) => () => void}
 */
export function exploreOf(film, run) {
  const { navigation } = run;
  const marker = new DiagramMarker((time) => run.isOwn() || navigation.toEvent(time));
  marker.rows = film.diagramRows.map(([at, y]) => ({ at, y }));
  /** The run that was last drawn, and the latest time that the reader has reached in it. */
  let seen = { baked: run.baked, reached: 0 };
  /** What the list was written from. */
  let listed = "";

  /** @param {number} now */
  const drawSteps = (now) => {
    // The reader's own run must not give away how it ends.
    const events = navigation.listEvents().filter(({ at }) => !run.isOwn() || at <= seen.reached);
    const key = `${run.baked.link} ${events.length}`;
    if (key !== listed) {
      find(".story").replaceChildren(...events.map(({ at, event }) => {
        const button = make("button", {}, `${sentenceOf(event)?.textContent}`);
        button.onclick = () => navigation.toEvent(at);
        return make("li", {}, button);
      }));
    }
    listed = key;
    markSteps(events, now);
  };

  return () => {
    const { baked } = run;
    seen = { baked, reached: Math.max(run.now, baked === seen.baked ? seen.reached : 0) };
    // At the opening, everything is still to come.
    const now = run.now || -1;
    const tab = chosen();

    find("#lanes").classList.toggle("own", run.isOwn());
    if (tab === "steps") drawSteps(now);
    if (tab === "lanes" && !run.isOwn()) marker.mark(now);
  };
}
