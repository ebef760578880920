/**
 * Turns the last moment of a reader's run into the sentence that says what has come of it.
 *
 * @import { Actor, Moment, Scene, Timeline } from "../types.js"
 */
import { fill, word } from "../../words.js";
import { joined, MISSING, pictured, spoken, withDashes } from "../simulation/evaluate.js";
import { canAct, onlyAsksAgain } from "../simulation/offers.js";
import { capitalized, unticked } from "../simulation/story.js";
import { heldIn } from "../simulation/timeline.js";
import { called, judgementsAt } from "../simulation/verdict.js";
import { conclusionAt } from "./conclusion.js";
import { changedRegisters, signOf } from "./milestones.js";

/** The most different values that a summary lists. */
const VALUES_MAX = 3;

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
 * The ending of a run that rests at a time, or that stalls there. Undefined if it only waits for
 * the next click. `hint` says how to repair it, and `success` is a sentence with a ✓ that is still
 * true.
 * @type {(scene: Scene, played: Timeline, time: number, hint?: string, success?: string)
 *   => { words: string, note?: string } | undefined}
 */
export function endingOf(scene, played, time, hint, success) {
  const { stopped, cut, limit, verdict } = played;
  if (stopped) return { words: stopped.words };

  const moment = played.at(time);
  const conclusion = conclusionAt(scene, moment);
  const note = hint ?? (cut || limit)?.words;
  const canDeliver = [...moment.flying].some((it) =>
    scene.drive === "network" || heldIn(moment.past).has(it));
  const goesOn = canDeliver ||
    scene.actors.some((me) => canAct(scene, moment, me) && !onlyAsksAgain(scene, moment, me));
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
