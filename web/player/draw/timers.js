/**
 * The timers of actors, which run down: a thin bar in a card, or an arc around a bare shape.
 *
 * @import { Actor, Due, Moment, Scene, Timeline } from "../types.js"
 * @import { Shown } from "./layout.js"
 */
import { find } from "../../make.js";
import { shape } from "./shape.js";
import { isTimed } from "../simulation/world.js";

/** The radius of a ring; that of a badge is 30. */
const RADIUS = 35;
/** The distance from a bar to the sides of its card, and to its lower border. */
const BAR_INSET = { x: 12, y: 3.5 };

/**
 * The remaining part of each actor's timer at a moment, from 1 down to 0. If an actor has several
 * timers, the one that ends first counts.
 * @param {Pick<Scene, "constants">} scene
 * @param {Pick<Timeline, "events" | "pending">} run
 * @param {Pick<Moment, "past">} moment
 * @param {number} now
 * @returns {Map<Actor, number>}
 */
export function waitsOf({ constants }, run, { past }, now) {
  const { waits, isTold } = past.at(-1)?.pending || run.pending;
  /** @type {Pick<Due, "at" | "begun" | "me">[]} */
  let due = [...waits].sort((a, b) => a.at - b.at);
  // There are no timers while a story is told, so we derive them from the steps of the story that a
  // timer would trigger.
  if (isTold) {
    due = run.events
      .slice(past.length)
      .filter(({ what, me, rule = -1 }) => what === "do" && isTimed(me.rules[rule].trigger))
      .map(({ at, me }) => ({ at, begun: at - constants.waitMs, me }));
  }

  const left = new Map();
  for (const { at, begun, me } of due) {
    if (begun <= now && at > now && !left.has(me)) left.set(me, (at - now) / (at - begun));
  }

  return left;
}

/** Adds a timer to a figure. @param {Element} figure */
function addTimer(figure) {
  const timer = shape("g", { class: "timer" });
  const card = find(".boxed", figure);
  let track = shape("circle", { r: RADIUS, pathLength: 100 });
  if (card) {
    const { x, y, width, height } = card.getBBox();
    const d = `M${x + BAR_INSET.x} ${y + height - BAR_INSET.y}h${width - 2 * BAR_INSET.x}`;
    track = shape("path", { d, pathLength: 100 });
    card.after(timer);
  } else find(".badge", figure).prepend(timer);

  timer.append(track.cloneNode(), track);
  track.classList.add("left");
  return timer;
}

/**
 * Returns a function that draws the timers at a moment of a run, or only that of `knower`.
 * @param {Scene} scene
 * @param {Element[]} figures the figure of each actor
 * @returns {(run: Timeline, moment: Moment, now: number, layout: Shown, knower?: Actor) => void}
 */
export function timersOf(scene, figures) {
  /** @type {Map<Actor, SVGGraphicsElement>} */
  const timers = new Map();
  /** @type {Shown | undefined} */
  let drawnLayout;

  return (run, moment, now, layout, knower) => {
    const left = waitsOf(scene, run, moment, now);
    for (const me of scene.actors) {
      const part = knower && me !== knower ? undefined : left.get(me);
      if (part === undefined || layout !== drawnLayout) {
        timers.get(me)?.remove();
        timers.delete(me);
      }
      if (part === undefined) continue;
      const timer = timers.get(me) ?? addTimer(figures[me.id]);
      timers.set(me, timer);
      timer.lastElementChild?.setAttribute("stroke-dasharray", `${(100 * part).toFixed(1)} 100`);
    }
    drawnLayout = layout;
  };
}
