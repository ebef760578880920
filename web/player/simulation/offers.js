/**
 * Finds out what a reader can do at a moment.
 *
 * @import { Act, Actor, Choice, Happening, Item, Moment, Scene } from "../types.js"
 *
 * @typedef {"handle" | Choice} Activity handling a waiting message, or an action
 */
import { fill, word } from "../../shared/words.js";
import { attempt, chosen, same } from "./evaluate.js";
import { doesOf, offered } from "./faults.js";
import { textOf } from "./story.js";
import { activityOnClick, clickOptions, heldIn, isImmediate, isQuiet } from "./timeline.js";
import { apply, CHANGES, enabled, isBeginning, isByHand, isTimed } from "./world.js";

/** The most choices of one action that each repeat its name in a menu. */
const UNGROUPED_MAX = 4;

/** Whether the reader plays a game or does homework. @param {Scene} scene */
export const isGame = ({ drive, dare, homework }) => drive === "network" || !!(dare || homework);

/** @type {(me: Actor, activity: Activity | undefined) => boolean} */
export const isTimer = (me, activity) =>
  typeof activity === "object" && isTimed(me.rules[activity.rule].trigger);

/** Whether an event is an action that only a click causes. @param {Happening} event */
export const isClicked = ({ what, me, rule = -1 }) =>
  what === "do" && isByHand(me.rules[rule].trigger);

/** @type {(one: Activity | undefined, other: Activity | undefined) => boolean} */
export const isSameActivity = (one, other) =>
  typeof one === "object" && typeof other === "object"
    ? one.rule === other.rule && one.nth === other.nth : one === other;

/**
 * All that a reader can let an actor do, and the `obvious` one, which needs no menu. A coordinator
 * that has all votes decides, although its timeout may come first in the protocol.
 * @type {(scene: Scene, moment: Moment, me: Actor) => { all: Activity[], obvious?: Activity }}
 */
export function activitiesOf(scene, moment, me) {
  let options = clickOptions(scene, moment, me);
  /** @type {Activity[]} */
  let others = [];

  if (scene.drive === "step" && !isGame(scene) && !scene.guided && options.length) {
    const actions = enabled(scene, moment.world, me)
      .filter((action) => !isTimer(me, action) || isQuiet(moment, me));
    const ordinary = actions.find(({ rule }) => isImmediate(me.rules[rule].trigger));
    if (ordinary && options.some((option) => isTimer(me, option))) {
      const untimed = options.filter((option) => !isTimer(me, option));
      options = [...actions.filter(({ rule }) => rule === ordinary.rule), ...untimed];
    }
    others = actions.filter((action) => !options.some((option) => isSameActivity(option, action)));
  }

  const [first] = options;
  const isObvious = first === "handle" ||
    (options.length === 1 && !isBeginning(me.rules[first.rule].trigger));
  return { all: [...options, ...others], obvious: isObvious ? first : undefined };
}

/**
 * What can be done to an actor: let it act, once for each action to choose from, or cause a fault.
 * @type {(scene: Scene, moment: Moment, me: Actor) => Act[]}
 */
export function doable(scene, moment, me) {
  const held = moment.world.actors[me.id];
  /** @type {() => Act[]} */
  const actions = () => {
    const { all, obvious } = activitiesOf(scene, moment, me);
    return all.map((activity) => (activity === obvious ? "act" : "do"));
  };
  // If this cannot be computed, the click is allowed and reports the problem.
  const acts = attempt(actions, () => ["act"]);
  const faults = me.outside ? [] : offered(scene, false).filter((fault) => CHANGES[fault]?.(held));
  return [...acts, ...faults];
}

/**
 * Whether a click lets an actor do something, apart from choosing its first values.
 * @type {(scene: Scene, moment: Pick<Moment, "world" | "flying">, me: Actor) => boolean}
 */
export const canAct = (scene, moment, me) =>
  attempt(() => activityOnClick(scene, moment, me) !== undefined, () => true);

/**
 * Whether a click would only make a client send its request once more, to a service that runs by
 * itself. That is possible for ever, so no run waits for it.
 * @type {(scene: Scene, moment: Moment, me: Actor) => boolean}
 */
export function onlyAsksAgain(scene, moment, me) {
  const { past, world } = moment;
  if (scene.drive !== "auto" || !me.outside) return false;
  if (!past.some((event) => event.me === me && event.what === "do")) return false;

  return attempt(() => {
    const choices = clickOptions(scene, moment, me);
    const event = choices.length === 1 && apply(scene, world, "do", me, choices[0]);
    return !!event && same(event.world.actors[me.id].registers, world.actors[me.id].registers);
  }, () => false);
}

/**
 * The moment at which a click reaches an actor. If it could only act on a message that is still on
 * its way, that arrives first. Never in a game, and never where the click would cause a fault.
 * @type {(scene: Scene, moment: Moment, me: Actor) => Moment}
 */
export function momentOfClick(scene, moment, me) {
  const coming = [...moment.flying].filter(({ to }) => to === me);
  if (!coming.length || scene.drive === "network") return moment;
  const [first] = doable(scene, moment, me);
  const isTaken = first && !hasCrashSign(scene, me, [first]);
  if (isTaken && (scene.drive === "auto" || canAct(scene, moment, me))) return moment;

  const held = heldIn(moment.past);
  const later = { ...moment, flying: new Set(moment.flying) };
  return attempt(() => {
    for (const envelope of coming.filter((it) => !held.has(it))) {
      later.flying.delete(envelope);
      let event = apply(scene, later.world, "deliver", me, envelope);
      while (event) {
        later.world = event.world;
        event = scene.drive === "auto" ? apply(scene, later.world, "handle", me, 0) : undefined;
      }
      if (canAct(scene, later, me)) return later;
    }
    return moment;
  }, () => moment);
}

/**
 * What can be done to a message in flight, which somebody may already hold back.
 * @type {(scene: Scene, isHeld?: boolean) => Act[]}
 */
export function doableTo(scene, isHeld = false) {
  const { drive, order } = scene;
  const waits = isHeld || drive === "network";
  const faults = offered(scene, true).filter((fault) => fault !== "hold" || !(waits || order));
  return [...(waits ? ["deliver"] : []), ...faults];
}

/**
 * Which of the possible actions a click performs. If there are several to choose from, it opens a
 * menu. In homework and where clicks make actors act, crashes and isolation must be chosen from a
 * menu, too, so that they never come as a surprise.
 * @type {(scene: Scene, all: Act[]) => Act | "menu" | undefined}
 */
export function clickOf({ drive, homework }, [one, other]) {
  const isCareful = drive === "step" || !!homework;
  const isChosen = other || one === "do" || (isCareful && /kill|isolate/.test(one));
  return one !== "act" && isChosen ? "menu" : one;
}

/**
 * Whether an actor is crashed by a sign of its own. A click on an actor that has actions by hand is
 * meant for those, so it must not crash the actor if it comes a moment too early or too late.
 * @type {(scene: Scene, me: Actor, all: Act[]) => boolean}
 */
export function hasCrashSign(scene, me, all) {
  const others = all.filter((what) => what !== "act");
  const actsByHand = me.rules.some(({ trigger }) => isByHand(trigger) && !isBeginning(trigger));
  return actsByHand && /^(kill|isolate)$/.test(`${clickOf(scene, others)}`);
}

/**
 * The items of the menu for a message, or for the actor `me`: everything in `all`.
 * @type {(scene: Scene, moment: Moment, all: Act[], me?: Actor) => Item[]}
 */
export function itemsOf(scene, moment, all, me) {
  const choices = me ? attempt(() => activitiesOf(scene, moment, me).all, () => []) : [];
  const actions = choices.filter((choice) => choice !== "handle");
  /** @type {(rule: number) => Item[]} */
  const ofRule = (rule) => {
    const name = `${me?.rules[rule].trigger.Action?.name.replaceAll("_", " ")}`;
    const same = actions.filter((choice) => choice.rule === rule);
    const isOfActors = same.every(({ locals: [one] }) => scene.actors.some((it) => it === one));
    /** @type {Item[]} */
    const each = same.map(({ nth, locals }) => ({
      words: locals.map((one) => chosen(scene, one, "name")).join(""),
      move: { what: "do", rule, choice: nth || undefined },
    }));
    const group = each.length > UNGROUPED_MAX ? name : undefined;
    return each[1] && isOfActors
      ? [{ words: `${name} …`, among: each }]
      : each.map(({ words, move }) => ({ words: `${name} ${words}`.trim(), move, group }));
  };
  const faults = itemsOfFaults(scene, all.filter((what) => what !== "act" && what !== "do"));
  const waiting = me && choices.includes("handle") ? [waitingItem(scene, moment, me)] : [];
  return [...waiting, ...[...new Set(actions.map(({ rule }) => rule))].flatMap(ofRule), ...faults];
}

/**
 * The menu items for faults, or for delivering a message.
 * @type {(scene: Scene, acts: Act[]) => Item[]}
 */
export const itemsOfFaults = (scene, acts) =>
  acts.map((what) => ({ words: doesOf(scene, what), move: { what } }));

/** @type {(scene: Scene, moment: Moment, me: Actor) => Item} */
function waitingItem(scene, { world }, me) {
  const envelope = attempt(() => apply(scene, world, "handle", me, 0)?.envelope, () => undefined);
  const message = textOf(scene, envelope ?? world.actors[me.id].inbox[0]);
  return { words: fill(word("handle_message"), { message }), move: { what: "act" } };
}
