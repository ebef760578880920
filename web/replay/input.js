/**
 * Turns clicks on the picture, and the keys that do the same, into clicks of the run.
 *
 * @import { DecodedFilm } from "./film.js"
 * @import { Run } from "./run.js"
 */
import { find } from "../shared/make.js";
import { listenForPresses } from "../slide/controls/presses.js";
import { say } from "../reader/say.js";

/** @type {(film: DecodedFilm, run: Run, figures: SVGElement[]) => void} */
export function listenToPicture(film, run, figures) {
  listenForPresses(find("svg.stage"), (target, nClicks) => {
    const id = figures.findIndex((figure) => figure.contains(target));
    if (id < 0 || id === run.motion?.exit?.actor) return;

    // What this click can do depends on the one before it, which may still be pending.
    run.afterClick(() => {
      const notice = film.notices[run.shot().view.signs.notices][id];
      // The second half of a double click needs no notice that the actor has already acted.
      if (nClicks < 2) say(notice ?? "");
      if (notice === null) run.click(id);
    });
  });
}
