/**
 * Turns clicks on the picture, and the keys that do the same, into clicks of the run.
 *
 * @import { DecodedFilm } from "./film.js"
 * @import { Run } from "./run.js"
 */
import { find } from "../make.js";
import { say } from "../reader/say.js";

/** @type {(film: DecodedFilm, run: Run, figures: SVGElement[]) => void} */
export function listenToPicture(film, run, figures) {
  /** @type {(event: Event, isRepeated?: boolean) => void} */
  const press = ({ target }, isRepeated) => {
    const id = figures.findIndex((figure) => figure.contains(/** @type {Node} */ (target)));
    if (id < 0) return;

    // The second half of a double click needs no notice that the actor has already acted.
    const { ready, notices } = run.shot().view.signs;
    if (!isRepeated) say(film.notices[notices][id]);
    if (ready.includes(id)) run.click(id);
  };

  const svg = find("svg.stage");
  svg.addEventListener("click", (/** @type {MouseEvent} */ event) => {
    // If the pointer left the focus on an actor, the next key would draw a frame around it.
    if (event.detail) find("svg.stage:focus, svg.stage :focus")?.blur();
    press(event, event.detail > 1);
  });
  svg.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    press(event);
  });

  // Whatever the reader does next comes after their click, even if that is still pending.
  const settle = () => run.settle();
  for (const type of ["click", "keydown", "input"]) addEventListener(type, settle, true);
}
