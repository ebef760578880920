/**
 * Finds the clicks that would let a failing run succeed, by trying them.
 *
 * @import { Actor, Click, Happening, Move, Scene, Timeline } from "../types.js"
 * @import { PlayedRun } from "../playback/source.js"
 */
import { fill, word } from "../../shared/words.js";
import { WORK_MAX } from "../playback/source.js";
import { attempt, spoken } from "../simulation/evaluate.js";
import { offered } from "../simulation/faults.js";
import { actorOf } from "../simulation/moves.js";
import { isClicked, onlyAsksAgain } from "../simulation/offers.js";
import { saysSuccess } from "../simulation/sign.js";
import { playRun } from "../simulation/timeline.js";
import { enabled } from "../simulation/world.js";
import { conclusionAt } from "./conclusion.js";

/** How long before its last try a run stalls. Each click that repairs nothing uses up 2 ms. */
const STALL_MARGIN_MS = 200;

/** Names alternatives: `client 1 or client 2`. @param {Actor[]} actors */
export function nameOneOf(actors) {
  const names = actors.map((me) => me.name);
  const last = names.pop() ?? "";
  return names.length ? fill(word("or"), { first: names.join(", "), last }) : last;
}

/**
 * The restarts and reconnections that the reader can make at a time.
 * @type {(scene: Scene, played: Timeline, time: number) => Move[]}
 */
function listRepairs(scene, played, time) {
  const faults = offered(scene, false);
  /** @type {Move[]} */
  const repairs = [];
  for (const [id, { alive, apart }] of played.at(time).world.actors.entries()) {
    if (!alive && faults.includes("restart")) repairs.push({ what: "restart", actor: id });
    else if (apart && faults.includes("heal")) repairs.push({ what: "heal", actor: id });
  }
  return repairs;
}

/** @type {(scene: Scene, played: Timeline, time: number) => Actor[]} */
const listWaitingClients = (scene, played, time) =>
  scene.actors.filter((me) => onlyAsksAgain(scene, played.at(time), me));

/** @type {(played: Timeline, time: number) => boolean} */
const hasTickAfter = ({ events }, time) =>
  events.some(({ at, said }) => at > time && saysSuccess(said));

/**
 * Whether a run would succeed after these repairs, and after a client has asked again if one can.
 * @type {(scene: Scene, run: PlayedRun, time: number, repairs: Move[]) => boolean}
 */
function wouldSucceed(scene, run, time, repairs) {
  const trial = tryRepairs(scene, run, time, repairs);
  const conclusion = conclusionAt(scene, trial.at(Infinity));
  if (conclusion?.isFinal) return saysSuccess(conclusion.words);
  return hasTickAfter(trial, time) || !trial.limit;
}

/** @type {(scene: Scene, run: PlayedRun, time: number, repairs: Move[]) => Timeline} */
function tryRepairs(scene, { seed, clicks, played }, time, repairs) {
  const [client] = listWaitingClients(scene, played, time);
  /** @type {Click[]} */
  const added = repairs.map((move) => ({ ...move, at: time + 1 }));
  if (client) added.push({ at: time + 1, what: "act", actor: client.id });

  // Checking the claims would take most of the time.
  const unchecked = { ...scene, claims: [], steps: [] };
  const trial = !added.length ? played
    : playRun(unchecked, seed, [...clicks, ...added], time, played, clicks.length);
  trial.advance(Infinity, WORK_MAX);
  return trial;
}

/**
 * Asks for a repair after which a judge would report success, in a run that no judge speaks of.
 * @type {(scene: Scene, run: PlayedRun, time: number) => string | undefined}
 */
export function askForDecisiveRepair(scene, run, time) {
  const helpful = listRepairs(scene, run.played, time).filter((move) => {
    const end = tryRepairs(scene, run, time, [move]).at(Infinity);
    return saysSuccess(conclusionAt(scene, end)?.words ?? "");
  });
  const who = nameOneOf(helpful.map((move) => actorOf(scene, move)));
  return who ? fill(word("waits_for_repair"), { who }) : undefined;
}

/**
 * Asks for repairs of which none can be left out. Undefined if even all of them would not help.
 * @type {(scene: Scene, run: PlayedRun, time: number) => string | undefined}
 */
function askForRepairs(scene, run, time) {
  const repairs = listRepairs(scene, run.played, time);
  const actorsOf = (/** @type {Move[]} */ moves) => moves.map((move) => actorOf(scene, move));
  const sufficient = repairs.filter((move) => wouldSucceed(scene, run, time, [move]));
  if (sufficient.length) {
    return fill(word("waits_for_repair"), { who: nameOneOf(actorsOf(sufficient)) });
  }
  if (!wouldSucceed(scene, run, time, repairs)) return undefined;

  let needed = repairs;
  for (const repair of repairs.toReversed()) {
    const others = needed.filter((move) => move !== repair);
    if (others.length > 1 && wouldSucceed(scene, run, time, others)) needed = others;
  }
  return fill(word("waits_for_repair"), { who: spoken(actorsOf(needed)) });
}

/**
 * Says what to click next in a run that has failed, if a client can still ask again.
 * @type {(scene: Scene, run: PlayedRun, time: number) => string | undefined}
 */
export function hintAtRest(scene, run, time) {
  const clients = listWaitingClients(scene, run.played, time);
  const conclusion = conclusionAt(scene, run.played.at(time));
  if (!clients.length || !conclusion?.isFinal || saysSuccess(conclusion.words)) return undefined;

  const isWhole = wouldSucceed(scene, run, time, []);
  if (isWhole) return fill(word("ask_again"), { who: nameOneOf(clients) });
  const hint = askForRepairs(scene, run, time);
  return hint && `${hint} ${word("can_ask_again")}`;
}

/**
 * The first action that would not be possible if all limits were lower by a margin.
 * @type {(scene: Scene, events: Happening[], margin: number) => Happening | undefined}
 */
function findBeyondLimits(scene, events, margin) {
  const limits = scene.limits.map((it) => ({ ...it, value: Math.max(1, it.value - margin) }));
  return events.find(({ what, me, before, rule }) => what === "do" && attempt(
    () => enabled({ ...scene, limits }, before, me).every((choice) => choice.rule !== rule),
    () => false));
}

/**
 * The time at which a run waits for a repair, if it fails only because actors are down. It would
 * otherwise use up its tries, and then stay dead even after they are back. So it stops before the
 * first step that a limit of one less would not allow, unless the reader has `passed` that.
 * What the reader has sent arrives first, even if that costs a try: it must not hang in the air.
 * @type {(scene: Scene, run: PlayedRun, clickedAt: number, passed: number)
 *   => { at: number, hint: string } | undefined}
 */
export function findStall(scene, run, clickedAt, passed) {
  const { played } = run;
  if (!played.limit || scene.drive !== "auto" || hasTickAfter(played, clickedAt)) return undefined;
  if (!listRepairs(scene, played, Infinity).length) return undefined;

  const sent = played.events.filter(isClicked).flatMap((event) => event.sent);
  const arrival = played.events.findLast(({ envelope }) => envelope && sent.includes(envelope));
  const earliest = Math.max(clickedAt, arrival?.at ?? 0);
  const later = played.events.filter(({ at }) => at > Math.max(earliest, passed));
  // Where actors take turns with the numbers, as with ballots, one try uses up several.
  const lastTry = findBeyondLimits(scene, later, 1) ??
    findBeyondLimits(scene, later, Math.max(...scene.cast));
  if (!lastTry) return undefined;

  const at = Math.max(earliest, lastTry.at - STALL_MARGIN_MS);
  const hint = !wouldSucceed(scene, run, at, []) && askForRepairs(scene, run, at);
  return hint ? { at, hint } : undefined;
}
