/**
 * Turns clicks on the picture, and the keys that do the same, into moves of a run.
 *
 * @import { Act, Actor, Run, Scene } from "./types.js"
 */
import { find, findAll } from "../make.js";
import { say } from "../reader/say.js";
import { fill, word } from "../words.js";
import { ABOUT } from "./draw/clickable.js";
import { offer } from "./menu.js";
import { narrate } from "./playback/narrator.js";
import { isTimer, itemsOf, momentOfClick } from "./simulation/offers.js";
import { capitalized } from "./simulation/story.js";
import { enabled } from "./simulation/world.js";

/**
 * Says why a click on an actor does nothing, and what would do something.
 * @type {(scene: Scene, run: Run, me: Actor) => string}
 */
function whyIdle(scene, run, me) {
  if (run.isWon()) return word("game_over");
  const moment = run.shownMoment();
  const instead = narrate(scene, run).asks.invitation;
  if (scene.guided && !instead) return word("no_more_clicks");

  const hasTimer = scene.drive === "step" && !scene.guided &&
    enabled(scene, moment.world, me).some((action) => isTimer(me, action));
  const idle = hasTimer ? word("timer_waits") : word("no_action");
  const why = moment.world.actors[me.id].alive ? idle : `${word("has_crashed")}.`;
  return `${capitalized(fill(why, { who: me.name }))} ${instead}`.trim();
}

/** How far from a token a click still hits it, in pixels. */
const REACH_PX = 30;

/**
 * The message that a pointer is on or near to, unless it is on a control or on an actor's shape.
 * @type {(event: PointerEvent) => Element | undefined}
 */
function findAimedAt({ target, x, y }) {
  const element = /** @type {Element} */ (target);
  const own = element.closest("[data-message][data-click]");
  if (own || !element.closest("svg.stage") || element.closest(".badge, .else, .count")) {
    return own ?? undefined;
  }
  const tokens = findAll("[data-message][data-click]:not(.queued)").map((it) => {
    const { left, right, top, bottom } = (find(".body", it) ?? it).getBoundingClientRect();
    return { it, distance: Math.hypot((left + right) / 2 - x, (top + bottom) / 2 - y) };
  });
  const [nearest] = tokens.sort((a, b) => a.distance - b.distance);
  return nearest?.distance < REACH_PX ? nearest.it : undefined;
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
    const does = (what, ...more) => run.make([what, ...about.ids, ...more]) || refuse(me);
    const { click } = element.dataset;
    if (click !== "menu") return run.click([click, ...about.ids]) || refuse(me);

    const shown = run.shownMoment();
    const moment = me ? momentOfClick(scene, shown, me) : shown;
    const items = about.items ?? itemsOf(scene, moment, about.can(moment), me);
    offer(scene, run, element, about.called, items, does, about.carries?.());
  };

  const main = find("main");
  // A token has moved on by the time the finger is lifted.
  /** @type {Element | undefined} */
  let aimedAt;
  main.addEventListener("pointerdown", (/** @type {PointerEvent} */ event) => {
    aimedAt = findAimedAt(event);
  });
  main.addEventListener("click", (/** @type {any} */ { target, detail }) => {
    // If the pointer left the focus on an actor, the next key would draw a frame around it.
    if (detail) find("svg.stage:focus, svg.stage :focus")?.blur();
    // The second half of a double click must not undo a crash, ask again or get a notice.
    const actor = target.closest("[data-actor]");
    if (detail > 1 && actor && !actor.matches("[data-click=act]:not(.optional)")) return;
    // Nor may it deliver the message that has taken the place of the first.
    if (detail > 1 && target.closest(".queued")) return;
    press((detail && aimedAt?.isConnected && aimedAt) || target);
  });
  main.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => {
    const isOnPicture = /** @type {Element} */ (event.target).closest("svg.stage");
    if (!isOnPicture || (event.key !== "Enter" && event.key !== " ")) return;
    event.preventDefault();
    press(event.target);
  });
}
