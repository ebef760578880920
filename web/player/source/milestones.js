/**
 * Turns the events between two clicks into the few that are worth a step.
 *
 * This knows no protocol. An event matters if it changes a verdict, if it is a client's reply, if
 * the protocol marks its sentence with a sign, or if it tells several actors something new. Among
 * those, the ones that lead to the outcome come first. A message that changes nothing at its
 * receiver is told as well, because that is how a safety mechanism succeeds.
 *
 * @import { Happening, Scene, Timeline } from "../types.js"
 *
 * @typedef {object} Milestone what one actor does at one moment
 * @property {Happening[]} events
 * @property {Happening} event the most important of them
 * @property {string} words its sentence
 * @property {number} weight see `WEIGHT`
 * @property {boolean} [isReply] whether a client gets the reply that it has waited for
 * @property {boolean} [isIdle] whether a message has left its receiver as it was, and that is news
 */
import { saysSuccess } from "../simulation/sign.js";
import { describeIdleArrival, sentenceOf } from "../simulation/story.js";
import { changedRegisters, isVisible } from "../simulation/subject.js";
import { judgementsAt } from "../simulation/verdict.js";
import { SIGNS } from "./narrator_constants.js";

/** With its ending, a run has at most twelve steps after a click. */
export const MILESTONES_MAX = 11;
/** A run that has fewer milestones also tells repeats and plain changes. */
const MILESTONES_MIN = 4;
/** How often the same sentence is told, apart from its numbers. */
const REPEATS_MAX = 2;
/** Up to this many messages without an effect are each told. Of more, only one of each kind is. */
const IDLE_REPEATS_MAX = 3;
/** How many adoptions get a step, which leaves room for what comes of them. */
const ADOPTIONS_MAX = 5;

/** How much an event deserves a sentence. */
export const WEIGHT = { none: 0, visible: 1, broadcast: 2, signed: 3, reply: 4, verdict: 5 };

/** The sign with which a sentence begins, if any. @param {string} words */
const signOf = (words) => SIGNS.find((sign) => words.startsWith(sign));

/**
 * Whether an actor gives up its own value for another's. That is never routine, and nothing else in
 * the picture points it out.
 * @param {Milestone} milestone
 */
export const isAdoption = ({ words, weight }) => weight > WEIGHT.none && signOf(words) === "⇐";

/**
 * Whether a message has been handled or refused, and has changed neither a register nor a timer.
 * @type {(scene: Scene, event: Happening) => boolean}
 */
function isIdleArrival(scene, event) {
  const { what, me, envelope, lost, resets, world } = event;
  if (!envelope || lost || !/deliver|handle/.test(what) || scene.scripted) return false;
  const isQueued = world.actors[me.id].inbox.includes(envelope);
  const isNotice = envelope.name === scene.program.crash;
  return !isQueued && !isNotice && !resets.length && !changedRegisters(event).length;
}

/**
 * Whether an actor has already said the same. A client that is served by the first of three replies
 * is not served again by the other two.
 * @type {(played: Timeline, event: Happening) => boolean}
 */
const isEcho = ({ events }, { me, said, at }) =>
  !!said && events.some((it) => it.at < at && it.me === me && it.said === said &&
    changedRegisters(it).length > 0);

/** @type {(event: Happening, words: string) => number} */
function weigh(event, words) {
  const hasChanged = changedRegisters(event).length > 0;
  if (!words || !(hasChanged || event.sent.length)) return WEIGHT.none;
  if (signOf(words)) return WEIGHT.signed;
  // A heartbeat goes to everybody, but changes nothing.
  if (hasChanged && new Set(event.sent.map(({ to }) => to)).size > 1) return WEIGHT.broadcast;
  return isVisible(event) ? WEIGHT.visible : WEIGHT.none;
}

/**
 * For each client, the message that settles its request: it changes the client, which asks nothing
 * further. Of several acknowledgements, that is the one with a sign, or else the last.
 * @type {(scene: Scene, all: Milestone[]) => Milestone[]}
 */
function findReplies({ actors, hidden }, all) {
  const clients = actors.filter(({ outside, role }) => outside && !hidden.includes(role));
  return clients.flatMap((client) => {
    const own = all.filter(({ event }) => event.me === client);
    // A monitor only listens.
    if (!own.at(-1)?.event.world.actors[client.id].carried.length) return [];
    const lastRequest = own.findLastIndex(({ events }) => events.some(({ sent }) => sent.length));
    const replies = own.slice(lastRequest + 1).filter(({ events, words }) =>
      words && events.some((event) => event.envelope && changedRegisters(event).length));
    return replies.findLast(({ words }) => signOf(words)) ?? replies.slice(-1);
  });
}

/**
 * Groups events by actor and moment, and weighs each group.
 * @type {(scene: Scene, played: Timeline, events: Happening[]) => Milestone[]}
 */
export function weighEvents(scene, played, events) {
  /** @type {Milestone[]} */
  const all = [];
  for (const event of events) {
    const hasNoEffect = isIdleArrival(scene, event) && !isEcho(played, event);
    let words = sentenceOf(scene, event);
    if (hasNoEffect && event.envelope) words ||= describeIdleArrival(scene, event, event.envelope);
    const isIdle = hasNoEffect && !!words;
    const [weight, last] = [weigh(event, words), all.at(-1)];
    if (last?.event.at !== event.at || last.event.me !== event.me) {
      all.push({ events: [event], event, words, weight, isIdle });
      continue;
    }
    last.events.push(event);
    // A process that asks for a token which it holds does not wait, but enters at once.
    const isOvertaken = words && last.weight <= WEIGHT.visible &&
      changedRegisters(event).some((index) => changedRegisters(last.event).includes(index));
    // What an actor does with the last reply that it needs says more than the reply.
    const isResult = weight > 0 && weight === last.weight && event.what === "do" &&
      !!last.event.envelope;
    if (weight > last.weight || !last.words || isResult) {
      Object.assign(last, { event, words, weight, isIdle });
    } else if (isOvertaken) Object.assign(last, { event, words, weight: WEIGHT.visible });
  }

  for (const reply of findReplies(scene, all)) {
    Object.assign(reply, { weight: WEIGHT.reply, isReply: true });
  }

  /** @param {number} time */
  const judge = (time) => `${judgementsAt(scene, played.at(time)).map(({ words }) => words)}`;
  for (const it of all.filter(({ weight }) => weight && scene.judges.length)) {
    if (judge(it.event.at - 1) !== judge(it.event.at)) it.weight = WEIGHT.verdict;
  }

  const { verdict } = played;
  const decisive = verdict && all.find((it) => it.events.includes(verdict.event));
  if (decisive) {
    Object.assign(decisive, { event: verdict.event, words: verdict.words, weight: WEIGHT.verdict });
  }
  return all;
}

/**
 * The events that have led to one, each the direct cause of the next: a message was sent before it
 * arrived, and an actor acts because of its latest change.
 * @type {(events: Happening[], last?: Happening) => Set<Happening>}
 */
function causesOf(events, last) {
  const chain = new Set();
  if (!last) return chain;
  let effect = last;
  for (const event of events.slice(0, events.indexOf(last)).reverse()) {
    const isCause = effect.envelope ? event.sent.includes(effect.envelope)
      : event.me === effect.me && changedRegisters(event).length > 0;
    if (isCause) chain.add(effect = event);
  }
  return chain.add(last);
}

/** The sentence of a milestone without its numbers. @param {{ words: string }} milestone */
export const wordingOf = ({ words }) => words.replace(/\d+/g, "");

/**
 * Merges the milestones whose sentences differ only in numbers, and that follow each other within
 * a round trip. Returns the one that stands for each such wave.
 * @type {(scene: Scene, all: Milestone[], leads: (it: Milestone) => boolean) => Milestone[]}
 */
function mergeRepeats({ constants }, all, leads) {
  /** @type {Map<string, { chosen: Milestone, at: number }>} */
  const latest = new Map();
  const waves = [];
  for (const it of all) {
    const key = wordingOf(it);
    let wave = latest.get(key);
    const isNew = !wave || it.event.at - wave.at > 2 * constants.latencyMs.most;
    // What comes round again without a trace is routine, like gossip that everybody has heard.
    if (isNew && wave && !leads(it) && !isVisible(it.event) && !it.isReply) continue;
    if (!wave || isNew || it.weight >= WEIGHT.reply) {
      waves.push(wave = { chosen: it, at: 0 });
      latest.set(key, wave);
    } else if (leads(it) && !leads(wave.chosen) && wave.chosen.weight < WEIGHT.reply) {
      wave.chosen = it;
    }
    wave.at = it.event.at;
  }
  return waves.map(({ chosen }) => chosen).sort((one, other) => one.event.at - other.event.at);
}

/**
 * Chooses what to tell of a run in which actors act by themselves.
 * @type {(scene: Scene, all: Milestone[]) => Milestone[]}
 */
export function chooseMilestones(scene, all) {
  const worthy = all.filter(({ weight }) => weight);
  // If a message gets lost and nothing else happens, the loss is the news.
  const idle = all.filter(({ isIdle, weight }) => isIdle && !weight);
  if (!worthy.length && !idle.length) return all.filter(({ event }) => event.lost).slice(0, 1);

  const outcome = worthy.findLast(({ weight }) => weight >= WEIGHT.reply)
    ?? worthy.find(({ words }) => saysSuccess(words)) ?? worthy.at(-1);
  const causes = causesOf(all.flatMap(({ events }) => events), outcome?.event);
  const leads = (/** @type {Milestone} */ { events }) => events.some((it) => causes.has(it));
  // Once the verdict is in, what the losers do would only hold up the reply.
  const verdict = outcome?.isReply && worthy.findLast(({ weight }) => weight === WEIGHT.verdict);
  const isAside = (/** @type {Milestone} */ it) =>
    verdict && it.event.at > verdict.event.at && !it.isReply && !leads(it);
  const merged = mergeRepeats(scene, worthy.filter((it) => !isAside(it)), leads);
  const adoptions = worthy.filter(isAdoption).slice(0, ADOPTIONS_MAX);

  /** @type {Set<Milestone>} */
  const chosen = new Set([...adoptions, ...merged.filter(({ isReply }) => isReply)]);
  /** @type {(most: number, isWanted: (it: Milestone) => unknown) => void} */
  const choose = (most, isWanted) => {
    for (const it of merged) {
      const nSaid = [...chosen].filter((other) => wordingOf(other) === wordingOf(it)).length;
      if (chosen.size < most && nSaid < REPEATS_MAX && isWanted(it)) chosen.add(it);
    }
  };
  /** @type {(keyOf: (it: Milestone) => unknown, it: Milestone) => boolean} */
  const isUntold = (keyOf, it) => [...chosen].every((other) => keyOf(other) !== keyOf(it));
  const sign = (/** @type {Milestone} */ { words }) => signOf(words);
  const rule = (/** @type {Milestone} */ { event }) => `${event.me.role} ${event.rule}`;

  // The places are few, so the most important kinds take theirs first.
  choose(MILESTONES_MAX, (it) => it === outcome);
  choose(MILESTONES_MAX, (it) => it.weight === WEIGHT.verdict);
  choose(MILESTONES_MAX, (it) => outcome?.isReply &&
    it.events.some(({ sent }) => sent.some((message) => message === outcome.events[0].envelope)));
  choose(MILESTONES_MAX, (it) => sign(it) && isUntold(sign, it));
  choose(MILESTONES_MAX, (it) => it.weight > WEIGHT.visible && leads(it));
  choose(MILESTONES_MAX, (it) => it.weight > WEIGHT.visible && isUntold(rule, it));
  choose(MILESTONES_MAX, (it) => leads(it) && it.event.sent.length && isUntold(rule, it));
  choose(MILESTONES_MIN, leads);
  choose(MILESTONES_MIN, (it) => isUntold(rule, it));
  choose(MILESTONES_MIN, () => true);

  // A run that never ends has such messages all the time, and its status speaks for them.
  for (const it of scene.endless ? [] : idle) {
    const isNew = isUntold(({ words }) => words, it) &&
      (isUntold(wordingOf, it) || idle.length <= IDLE_REPEATS_MAX);
    if (chosen.size < MILESTONES_MAX && isNew) chosen.add(it);
  }
  return all.filter((it) => chosen.has(it));
}
