/**
 * Turns clicks on the picture, and the keys that do the same, into moves of a run.
 *
 * @import { Act, Actor, Run, Scene } from "./types.js"
 */
import { find } from "../make.js";
import { say } from "../reader/say.js";
import { fill, word } from "../words.js";
import { invitation } from "./caption.js";
import { ABOUT } from "./draw/clickable.js";
import { offer } from "./menu.js";
import { itemsOf, momentOfClick } from "./simulation/offers.js";
import { capitalized } from "./simulation/story.js";

/**
 * Says why a click on an actor does nothing, and what would do something.
 * @type {(scene: Scene, run: Run, me: Actor) => string}
 */
function whyIdle(scene, run, me) {
  if (run.isWon()) return word("game_over");
  const moment = run.shownMoment();
  const instead = invitation(scene, run);
  if (scene.guided && !instead) return word("no_more_clicks");

  const why = moment.world.actors[me.id].alive ? word("no_action") : `${word("has_crashed")}.`;
  return `${capitalized(fill(why, { who: me.name }))} ${instead}`.trim();
}

/**
 * Starts listening. `explain` may know better why an actor cannot act.
 * @type {(scene: Scene, run: Run, explain?: (me: Actor) => string) => void}
 */
export function listenToPicture(scene, run, explain) {
  /** @param {Actor | undefined} me */
  const refuse = (me) => me && say((!run.isWon() && explain?.(me)) || whyIdle(scene, run, me));

  /** @param {any} target */
  const press = (target) => {
    const element = target.closest?.("[data-click]");
    const about = element && ABOUT.get(element);
    if (!about) {
      const { actor, lane } = target.closest?.("[data-actor], .bar")?.dataset ?? {};
      return refuse(scene.actors.find(({ id, written }) => written === actor || `${id}` === lane));
    }

    say("");
    const me = about.ids.length === 1 ? scene.actors[about.ids[0]] : undefined;
    /** @type {(what: Act, ...more: number[]) => unknown} */
    const does = (what, ...more) => run.click([what, ...about.ids, ...more]) || refuse(me);
    const { click } = element.dataset;
    if (click !== "menu") return does(click);

    const shown = run.shownMoment();
    const moment = me ? momentOfClick(scene, shown, me) : shown;
    const items = itemsOf(scene, moment, about.can(moment), me);
    offer(scene, run, element, about.called, items, does, about.carries?.());
  };

  const main = find("main");
  main.addEventListener("click", (/** @type {any} */ { target, detail, x, y }) => {
    // If the pointer left the focus on an actor, the next key would draw a frame around it.
    if (detail) find("svg.stage:focus, svg.stage :focus")?.blur();
    // The second half of a double click must neither undo a crash nor get a notice.
    const actor = target.closest("[data-actor]");
    if (detail > 1 && actor && actor.dataset.click !== "act") return;
    // In a crowded picture, a message may rest below the invisible area around an actor.
    const below = target.matches(".area") ? document.elementsFromPoint(x, y) : [];
    press(below.find((it) => it.closest("[data-message][data-click]")) ?? target);
  });
  main.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => {
    const isOnPicture = /** @type {Element} */ (event.target).closest("svg.stage");
    if (!isOnPicture || (event.key !== "Enter" && event.key !== " ")) return;
    event.preventDefault();
    press(event.target);
  });
}
