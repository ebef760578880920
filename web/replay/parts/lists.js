/**
 * Adds lists that are too long for their cells to the replayer.
 *
 * @import { FilmView } from "../../shared/api.js"
 */
import { find } from "../../shared/make.js";
import { showWhole } from "../../slide/draw/whole_list.js";
import { PARTS } from "../parts.js";

PARTS.painters.push((svg, figures) => {
  /** All entries of each such list. @type {Map<Element, string>} */
  const entries = new Map();
  const update = showWhole(svg, (list) => entries.get(list));
  /** @type {FilmView | undefined} */
  let drawn;

  return (view) => {
    // Whoever uses a keyboard can see hidden entries, too.
    for (const [actor] of view.lists ?? []) figures[actor].tabIndex = 0;
    if (view === drawn) return;

    drawn = view;
    entries.clear();
    for (const [actor, register, text] of view.lists ?? []) {
      entries.set(find(`[data-register="${register}"]`, figures[actor]), text);
    }
    update();
  };
});
