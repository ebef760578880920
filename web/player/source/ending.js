/**
 * Turns the last moment of a reader's run into the sentence that says what has come of it.
 *
 * @import { Happening, Moment, Scene, Timeline } from "../types.js"
 * @import { PlayedRun } from "../playback/source.js"
 *
 * @typedef {{ words: string, event?: Happening, note?: string, look?: number[] }} LastWords
 */
import { fill, word } from "../../shared/words.js";
import { attempt, joined, spoken } from "../simulation/evaluate.js";
import { isGame } from "../simulation/offers.js";
import { saysSuccess } from "../simulation/sign.js";
import { capitalized, nameInSentence, unticked } from "../simulation/story.js";
import { heldIn } from "../simulation/timeline.js";
import { verdictOf } from "../simulation/verdict.js";
import { canBringNews, leadsOn } from "./circles.js";
import { outdates } from "./commentary.js";
import { conclusionAt } from "./conclusion.js";
import { weighEvents } from "./milestones.js";
import { askForDecisiveRepair } from "./repairs.js";
import { findAwaitedClick, listAwaited } from "./signs.js";

/**
 * The ending of a run that rests at a time, or that stalls there. Undefined if it only waits for
 * the next click. `hint` says how to repair it.
 * @type {(scene: Scene, run: PlayedRun, clickedAt: number, time: number, hint?: string)
 *   => LastWords | undefined}
 */
export function endingOf(scene, run, clickedAt, time, hint) {
  const { played } = run;
  const { stopped, cut, limit, verdict } = played;
  if (stopped) return { words: stopped.words };

  const moment = played.at(time);
  const conclusion = conclusionAt(scene, moment);
  const reason = (cut || limit)?.words;
  let note = hint ?? reason;
  if (!hint && !conclusion?.isFinal && (!cut || cut.isRound)) {
    const { goesOn, why } = lookAhead(scene, run, moment);
    if (goesOn && !reason) return undefined;
    note = goesOn ? `${reason} ${word("click_a_ring")}` : reason ?? why;
  }

  // A broken claim stays the most important thing, whatever has gone well since.
  if (verdict && played.isBrokenAt(time)) {
    const { words, claim } = verdict;
    const latest = { ...verdict.event, before: moment.world, world: moment.world };
    const current = claim ? verdictOf(scene, latest, moment.flying) : verdict;
    if (current?.isBroken) return { words: current.words, note };
    return { words: fill(word("broken_earlier"), { sentence: words.replace("✕ ", "") }), note };
  }

  if (conclusion) {
    const { words } = conclusion;
    if (!saysSuccess(words)) return { words, note };
    // That the losers have run out of tries would only cast doubt on a success.
    if (limit) note = undefined;
    return { words, note, look: listResultHolders(scene, played, time) };
  }
  const last = lastTrueSentence(scene, played, clickedAt, time);
  const down = hint ? "" : sayWhoIsDown(scene, moment, last.event);
  note ??= askForDecisiveRepair(scene, run, time);
  const notes = [down, note ?? word("nothing_more_happens")];
  return { ...last, note: notes.join(" ").trim() };
}

/**
 * The ids of the actors that show the result of a run: the running ones of the role that has the
 * protocol's `outcome`, and the clients that have a reply. Without the former, there are none.
 * @type {(scene: Scene, played: Timeline, time: number) => number[] | undefined}
 */
function listResultHolders(scene, played, time) {
  const { world, past } = played.at(time);
  const holders = scene.actors.filter(({ id, role }) =>
    role === scene.program.outcome?.role && world.actors[id].alive && !scene.hidden.includes(role));
  if (!holders.length) return undefined;

  for (const { isReply, event } of weighEvents(scene, played, past)) {
    if (isReply) holders.push(event.me);
  }
  return holders.map(({ id }) => id);
}

/**
 * Whether the reader can get a resting run any further, and why not if somebody could still act.
 * @type {(scene: Scene, run: PlayedRun, moment: Moment) => { goesOn: boolean, why?: string }}
 */
function lookAhead(scene, run, moment) {
  const awaited = listAwaited(scene, moment);
  const hidden = awaited.filter(({ role }) => scene.hidden.includes(role));
  const visible = awaited.filter((me) => !hidden.includes(me));
  const canDeliver = [...moment.flying].some((message) =>
    scene.drive === "network" || heldIn(moment.past).has(message));
  const goesOn = canDeliver || visible.some((me) => isGame(scene) || leadsOn(scene, run, me)) ||
    (hidden.length > 0 && !!findAwaitedClick(scene, run));

  // A hidden service may be the one that would react to a failure.
  const hasFailure = moment.world.actors.some(({ alive, apart }) => !alive || apart);
  const rescuer = hasFailure && hidden.find(({ outside }) => !outside);
  if (rescuer) return { goesOn, why: fill(word("up_to_hidden"), { who: rescuer.name }) };
  if (goesOn || !visible.length) return { goesOn };

  const hasNews = attempt(() => canBringNews(scene, run), () => undefined);
  if (hasNews) return { goesOn: true };
  return { goesOn, why: hasNews === false ? word("clicks_repeat") : word("click_a_ring") };
}

/**
 * What is best said of the events between two times, and is still true: a reply or a success, or
 * else the last change. Only the first two keep a sign, because the other may be beside the point.
 * A later refusal or loss takes the place of any of these but a reply.
 * @type {(scene: Scene, played: Timeline, from: number, to: number) => LastWords}
 */
export function lastTrueSentence(scene, played, from, to) {
  const events = played.events.filter(({ at }) => at >= from && at <= to);
  const all = weighEvents(scene, played, events).filter(({ words }) => words);
  /** @param {(milestone: (typeof all)[0]) => unknown} isWanted */
  const findLast = (isWanted) => all.findLast((milestone, index) =>
    isWanted(milestone) && !all.slice(index + 1).some((later) => outdates(later, milestone.event)));

  const outcome = findLast(({ words, isReply }) => isReply || saysSuccess(words));
  const best = outcome ?? findLast(({ weight }) => weight);
  const later = best?.isReply ? [] : all.slice(best ? all.indexOf(best) + 1 : 0);
  const undoing = later.findLast(({ isIdle, event }) => (isIdle && !isAnswer(played, event)) ||
    (event.lost && best?.event.sent.length === 1 && best.event.sent[0] === event.envelope));
  if (outcome && !undoing) {
    return { words: unticked(outcome.words, to, played.verdict), event: outcome.event };
  }

  const last = undoing ?? best ?? findLast(({ event }) => !event.lost) ?? all[0];
  if (!last) return { words: word("no_visible_change") };
  return { words: last.words.replace(/^[✓✕●] /, ""), event: last.event };
}

/**
 * Whether a message answers one from its receiver. If such an acknowledgement comes too late to
 * matter, that undoes nothing.
 * @type {(played: Timeline, event: Happening) => boolean}
 */
const isAnswer = ({ events }, { me, envelope }) =>
  events.some((it) => it.envelope?.from === me && it.sent.some((sent) => sent === envelope));

/**
 * Names the actors that are down, unless the sentence about an event does.
 * @type {(scene: Scene, moment: Moment, told: Happening | undefined) => string}
 */
function sayWhoIsDown(scene, { world }, told) {
  const { actors, roles } = scene;
  const down = actors.filter(({ id }) => !world.actors[id].alive);
  if (down.every((me) => told?.what === "kill" && told.me === me)) return "";

  const hasNames = down.length === 1 || down.some(({ role }) => roles[role].called?.names?.length);
  const who = hasNames ? joined(down.map((me) => nameInSentence(scene, me))) : spoken(down);
  return capitalized(fill(down.length > 1 ? word("are_down") : word("is_down"), { who }));
}
