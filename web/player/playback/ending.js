/**
 * Turns the last moment of a reader's run into the sentence that says what has come of it.
 *
 * @import { Actor, Happening, Moment, Scene, Timeline } from "../types.js"
 */
import { fill, word } from "../../words.js";
import {
  attempt, joined, MISSING, pictured, spoken, text, valueOrMissing, withDashes,
} from "../simulation/evaluate.js";
import { offered } from "../simulation/faults.js";
import { canAct } from "../simulation/offers.js";
import { capitalized, unticked } from "../simulation/story.js";
import { heldIn } from "../simulation/timeline.js";
import { called, judgementsAt } from "../simulation/verdict.js";
import { enabled } from "../simulation/world.js";
import { changedRegisters, signOf } from "./milestones.js";

/** The most different values that a summary lists. */
const VALUES_MAX = 3;
/** How long before its last try a run stalls. Each click that repairs nothing uses up 2 ms. */
const STALL_MARGIN_MS = 200;

/**
 * The first of the protocol's own conclusions that holds at a moment, with its index.
 * @type {(scene: Scene, moment: Moment)
 *   => { index: number, words: string, isFinal: boolean } | undefined}
 */
export function conclusionAt(scene, { world, flying }) {
  for (const [index, [condition, say, isFinal]] of scene.conclusions.entries()) {
    // With `read`, the actors that fulfil the condition stay in the locals, for the sentence.
    const frame = { scene, world, flying, locals: [], read: [] };
    if (valueOrMissing(condition, frame) !== true) continue;
    return { index, words: capitalized(text(say, frame, MISSING)), isFinal };
  }
  return undefined;
}

/** Names some actors of one role. @type {(scene: Scene, who: Actor[]) => string} */
function nameAll({ actors, roles }, who) {
  const { name, called: own } = roles[who[0].role];
  const peers = actors.filter(({ role }) => role === who[0].role);
  if (who.length > 2 && who.length === peers.length) {
    return fill(word("every"), { role: own?.one || name });
  }
  return own?.names?.length ? joined(who.map((it) => it.name)) : spoken(who);
}

/**
 * The running actors of a role by what the picture shows for a register. Whoever differs from the
 * others is the news, and comes first.
 * @type {(scene: Scene, moment: Moment, role: number, register: number) => [string, Actor[]][]}
 */
function groupByValue(scene, { world }, role, register) {
  /** @type {Map<string, Actor[]>} */
  const holders = new Map();
  for (const me of scene.actors.filter((it) => it.role === role && world.actors[it.id].alive)) {
    const { registers } = world.actors[me.id];
    if (registers[register] === null || `${registers[register]}` === "") continue;
    const value = withDashes(pictured(scene, me, registers, register));
    holders.set(value, [...(holders.get(value) ?? []), me]);
  }
  return [...holders].sort(([, one], [, other]) => one.length - other.length);
}

/**
 * Says who holds what in the visible register that has changed last. That which colours a role
 * counts more than its others, and one that is empty again does not count.
 * @type {(scene: Scene, moment: Moment) => string}
 */
function summarize(scene, moment) {
  const changes = moment.past.flatMap((event) => changedRegisters(event)
    .filter((it) => event.me.registers[it].shown).map((register) => ({ me: event.me, register })));
  const ofService = changes.filter(({ me }) => !me.outside).reverse();
  const isMain = (/** @type {(typeof changes)[0]} */ { me, register }) =>
    me.role === ofService[0].me.role && scene.palette?.sources[me.role]?.[0] === register;

  for (const { me, register } of [...ofService.filter(isMain), ...ofService, ...changes]) {
    const values = groupByValue(scene, moment, me.role, register).slice(0, VALUES_MAX)
      .map(([value, who]) => fill(word("value_at"), { value, who: nameAll(scene, who) }));
    const name = called(me.registers[register]).replaceAll("_", " ");
    if (values.length) return fill(word("ends_with"), { name, values: joined(values) });
  }
  return word("nothing_changes");
}

/**
 * The actors that are down or cut off, if the reader can repair that.
 * @type {(scene: Scene, moment: Moment) => Actor[]}
 */
function findRepairable(scene, { world }) {
  const faults = offered(scene, false);
  return scene.actors.filter(({ id }) => (world.actors[id].alive
    ? world.actors[id].apart && faults.includes("heal") : faults.includes("restart")));
}

/**
 * The time at which a run waits for a repair, if it fails only because actors are down. It would
 * otherwise use up its tries, and then stay dead even after they are back. So it stops before the
 * first step that a limit of one less would not allow, unless the reader has `passed` that.
 * @type {(scene: Scene, played: Timeline, clickedAt: number, passed: number) => number | undefined}
 */
export function findStall(scene, played, clickedAt, passed) {
  if (!played.limit || scene.drive !== "auto") return undefined;
  const end = played.at(Infinity);
  const later = played.events.filter(({ at }) => at > clickedAt);
  const sentences = [conclusionAt(scene, end)?.words ?? "", ...later.map(({ said }) => said)];
  if (!findRepairable(scene, end).length || sentences.map(signOf).includes("✓")) return undefined;

  /** @type {Scene["limits"]} */
  const limits = scene.limits.map(([name, n]) => [name, Math.max(1, n - 1)]);
  /** @param {Happening} event */
  const isLastTry = ({ what, me, before, rule }) => what === "do" && attempt(
    () => enabled({ ...scene, limits }, before, me).every((it) => it.rule !== rule), () => false);
  const lastTry = later.find((it) => it.at > passed && isLastTry(it));
  return lastTry && Math.max(clickedAt, lastTry.at - STALL_MARGIN_MS);
}

/**
 * The ending of a run that rests at a time, or that stalls there. Undefined if it only waits for
 * the next click. `success` is a sentence with a ✓ that is still true.
 * @type {(scene: Scene, played: Timeline, time: number, stalls: boolean, success?: string)
 *   => { words: string, note?: string } | undefined}
 */
export function endingOf(scene, played, time, stalls, success) {
  const { stopped, cut, limit, verdict } = played;
  if (stopped) return { words: stopped.words };

  const moment = played.at(time);
  const conclusion = conclusionAt(scene, moment);
  const note = stalls
    ? fill(word("waits_for_repair"), { who: spoken(findRepairable(scene, moment)) })
    : (cut || limit)?.words;
  const canDeliver = [...moment.flying].some((it) =>
    scene.drive === "network" || heldIn(moment.past).has(it));
  const goesOn = canDeliver || scene.actors.some((me) => canAct(scene, moment, me));
  if (goesOn && !note && !conclusion?.isFinal) return undefined;

  // A broken claim stays the most important thing, whatever has gone well since.
  if (verdict?.words[0] === "✕" && verdict.at <= time) return { words: verdict.words, note };
  const judged = judgementsAt(scene, moment).filter(({ words }) => words && words !== MISSING)
    .map(({ words, holds }) => capitalized(`${holds ? "✓" : "✕"} ${words}.`));
  const failed = judged.find((it) => signOf(it) === "✕");
  const own = conclusion?.isFinal ? conclusion.words : failed ?? conclusion?.words ?? judged[0];
  const words = unticked(own ?? success ?? summarize(scene, moment), time, verdict);
  // That the losers have run out of tries would only cast doubt on a success.
  return limit && signOf(words) === "✓" ? { words } : { words, note };
}
