/**
 * Chooses the messages that the picture shows at a moment, and those that have a label.
 *
 * @import { Actor, Envelope, Happening, Moment, Scene } from "../types.js"
 * @import { State } from "./pill.js"
 *
 * @typedef {object} Seen a message that is visible
 * @property {Envelope} envelope
 * @property {State} state
 * @property {number} part how far it has come on its way, from 0 to 1
 * @property {number} wish the part of its way after which it would rest if it were alone
 * @property {boolean} [isRepeated] whether it needs no label, as when another message has its text
 */
import { heldIn } from "../simulation/timeline.js";
import { textOf } from "../simulation/story.js";

/** The maximum number of messages in the picture. With more, it would be unreadable and slow. */
export const MESSAGES_MAX = 150;
/** The part of its way at which a message has its label if it is to be near its receiver. */
const NEAR_RECEIVER = 0.68;
/** Where routes cross, the messages of neighbours rest apart: before the crossing, and after it. */
const CROWDED = [0.82, 0.36];

/** The most arrows between several senders and several receivers that can be followed. */
const TANGLE = 4;

/** Matches if the reader prefers reduced motion. */
export const still = matchMedia("(prefers-reduced-motion: reduce)");

/**
 * How far a message has come at a time, from 0 to 1. One that takes longer pauses halfway.
 * @param {Envelope} envelope
 * @param {number} at
 * @param {number} travelMs how long a message travels
 */
export function gone({ left, arrives }, at, travelMs) {
  if (arrives - left <= travelMs) return Math.min(1, (at - left) / (arrives - left));
  return Math.max(Math.min(0.5, (at - left) / travelMs), 1 - (arrives - at) / travelMs);
}

/**
 * The recent events that have led to the last one. An actor that sends something of its own accord,
 * long after a message has arrived, begins something new.
 * @type {(recent: Happening[], travelMs: number) => Happening[]}
 */
export function sinceLastPause(recent, travelMs) {
  const last = recent.findLast(({ lost }) => !lost);
  if (!last?.sent.length || last.envelope) return recent;
  return recent.filter(({ at }) => last.at - at < travelMs);
}

/**
 * Whether a sentence has the name of a message as a word, or the first word of its text. One more
 * letter may be an ending, but "acceptor" is not "accept".
 * @type {(sentence: string, scene: Scene, envelope: Envelope) => boolean}
 */
export function isNamedIn(sentence, scene, envelope) {
  const names = [scene.program.messages[envelope.name], textOf(scene, envelope)]
    .flatMap((it) => /^\p{L}{4,}/u.exec(it.toLowerCase()) ?? []);
  return sentence.toLowerCase().split(/\P{L}+/u).some((word) =>
    names.some((name) => word.startsWith(name) && word.length <= name.length + 1));
}

/**
 * Chooses the arrivals that stay visible: the last kind of message among those that matter most.
 * All of them together would hide what has come of them.
 * @type {(recent: Happening[], weigh: (event: Happening) => number, leastWeight: number)
 *   => Happening[]}
 */
export function lastWave(recent, weigh, leastWeight) {
  const arrivals = recent.filter(({ envelope, lost }) => envelope && !lost);
  const weights = arrivals.map(weigh);
  // Some have nothing to do with the sentence.
  const most = Math.max(leastWeight, ...weights);
  const name = arrivals[weights.lastIndexOf(most)]?.envelope?.name;
  const isAsHeavy = (/** @type {number} */ nth) => weights[nth] === most;
  const wave = arrivals.filter(({ envelope }, nth) => envelope?.name === name && isAsHeavy(nth));
  // A request and its reply are not in each other's way.
  const [request, reply, more] = new Set(arrivals.map(({ envelope }) => envelope));
  const isExchange = request && reply && !more && request.from.role !== request.to.role &&
    request.from === reply.to && request.to === reply.from;
  if (isExchange && wave.length) return arrivals;
  // If everybody tells everybody, one receiver stands for the others.
  const [senders, receivers] = /** @type {const} */ (["from", "to"])
    .map((end) => new Set(wave.map(({ envelope }) => envelope?.[end])).size);
  const isTangle = wave.length > TANGLE && senders > 1 && receivers > 1;
  return isTangle ? wave.filter(({ me }) => me === wave.at(-1)?.me) : wave;
}

/**
 * The arrivals of the message that an event has handled, and of those that it has sent.
 * @type {(event: Happening, recent: Happening[]) => Happening[]}
 */
export const arrivalsOf = (event, recent) => recent.filter(({ envelope, lost }) =>
  envelope && !lost && (envelope === event.envelope || event.sent.includes(envelope)));

/** The number of actors in the role of an actor. @type {(scene: Scene, me: Actor) => number} */
const countPeers = ({ actors }, me) => actors.filter(({ role }) => role === me.role).length;

/**
 * Whether the middle of a message's route is crowded: routes between two roles cross there, and
 * the arc over a peer has the shorter ones beside it.
 * @type {(scene: Scene, envelope: Envelope) => boolean}
 */
const isCrowded = (scene, envelope) => !isBetweenNeighbours(envelope) &&
  [envelope.from, envelope.to].every((it) => countPeers(scene, it) > 1);

/** @param {Envelope} envelope */
const isBetweenNeighbours = ({ from, to }) =>
  from.role === to.role && Math.abs(from.number - to.number) <= 1;

/**
 * The part of its way at which an arrow has its label: away from an end that it shares with others.
 * @type {(one: Seen, seen: Seen[]) => number}
 */
function placeOfLabel({ envelope }, seen) {
  if (isBetweenNeighbours(envelope)) return 0.5;
  const [fansOut, fansIn] = /** @type {const} */ ([["from", "to"], ["to", "from"]]).map(([a, b]) =>
    seen.some(({ envelope: other }) => other[a] === envelope[a] && other[b] !== envelope[b]));
  return fansOut ? NEAR_RECEIVER : fansIn ? 1 - NEAR_RECEIVER : 0.5;
}

/**
 * How much a message is among others of its broadcast, from 0 to 1.
 * @type {(scene: Scene, envelope: Envelope) => number}
 */
function crowdingOf(scene, { from, to }) {
  const [start, end] = [from, to].map((it) => (it.number - 0.5) / countPeers(scene, it));
  // Of the arcs between peers, the longest is on the outside.
  return from.role === to.role ? 1 - Math.abs(end - start) : Math.abs(end - start);
}

/**
 * The messages of a moment, in the order of sending. They only travel while the run goes on.
 * @param {Scene} scene
 * @param {Moment} moment
 * @param {Happening[]} ended recent events whose messages stay visible, be they lost or not
 * @param {number | undefined} now the time, if the run goes on
 * @param {(envelope: Envelope) => boolean} isSeen
 * @returns {Seen[]}
 */
export function seenIn(scene, { world, flying, past }, ended, now, isSeen) {
  const { travelMs } = scene.constants;
  /** @type {Seen[]} */
  const seen = [];
  /** @type {(envelope: Envelope, state: State, wish: number, part?: number) => void} */
  const see = (envelope, state, wish, part = 0.5) => seen.push({ envelope, state, part, wish });

  for (const { inbox } of world.actors) inbox.forEach((one) => see(one, "waits", 1));
  const held = heldIn(past);
  for (const one of flying) {
    const part = now === undefined ? 0.5 : gone(one, now, travelMs);
    if (held.has(one)) see(one, "held", 0.5, Math.min(0.5, part));
    else see(one, "moves", isCrowded(scene, one) ? CROWDED[one.from.number % 2] : 0.5, part);
  }

  // Of the messages that have ended on one line, only the last stays.
  const lines = new Set();
  for (const { envelope, lost, at, what } of ended.toReversed()) {
    const line = `${envelope?.from.id} ${envelope?.to.id}`;
    if (!envelope || lines.has(line) || seen.some((it) => it.envelope === envelope)) continue;
    lines.add(line);
    const isHalfway = what === "drop" && still.matches;
    if (lost) see(envelope, "lost", isHalfway ? 0.5 : Math.max(0.5, gone(envelope, at, travelMs)));
    else see(envelope, "arrived", 0.5);
  }

  const sorted = seen
    .filter(({ envelope }) => isSeen(envelope))
    .slice(0, MESSAGES_MAX)
    .sort(({ envelope: a }, { envelope: b }) => a.left - b.left || a.nth - b.nth);
  for (const one of sorted) if (one.state === "arrived") one.wish = placeOfLabel(one, sorted);
  markRepeated(scene, sorted, now !== undefined);
  return sorted;
}

/**
 * Lets the messages stand out that have arrived by the end of a sentence. Losses, copies and a
 * crowd in flight need no labels beside them. Replies belong to the next sentence, and are not
 * drawn yet where they would be in the way: among several messages, and between peers, whose arcs
 * they would cross. Nor is a tangle of arcs, or in a crowd, a kind of message that the sentence
 * does not name.
 * @type {(scene: Scene, seen: Seen[], sentence: string) => Seen[]}
 */
export function quieten(scene, seen, sentence) {
  const { refusals } = scene;
  const arrived = seen.filter(({ state }) => state === "arrived").map((it) => it.envelope);
  for (const one of arrived.length ? seen : []) {
    const isAside = one.state === "moves" && seen.length > 3;
    const { from, to, name } = one.envelope;
    const isCopy = one.state === "moves" &&
      arrived.some((it) => it.from === from && it.to === to && it.name === name);
    one.isRepeated ||= one.state === "lost" || isCopy || (isAside && !refusals?.includes(name));
  }

  /** @type {(other: Envelope, request: Envelope) => boolean} */
  const isInTheWay = ({ from, to, left, name }, request) => {
    const isReply = request.to === from && request.arrives <= left;
    const areAllPeers = [to, request.from, request.to].every(({ role }) => role === from.role);
    if (areAllPeers) return isReply || name !== request.name || seen.length > TANGLE + 1;
    return isReply &&
      (request.from.role === from.role || (request.from.role === to.role && seen.length > 2));
  };
  /** @param {Envelope} other */
  const isNoise = (other) => seen.length > 3 && arrived.length > 0 &&
    arrived.every(({ name }) => name !== other.name) && !isNamedIn(sentence, scene, other);
  return seen.filter(({ envelope, state }) => state !== "moves" ||
    refusals?.includes(envelope.name) ||
    !(isNoise(envelope) || arrived.some((it) => isInTheWay(envelope, it))));
}

/**
 * The copies of a broadcast share one label, unless the reader has to pick one. So do equal
 * messages to one actor.
 * @type {(scene: Scene, seen: Seen[], moves: boolean) => void}
 */
function markRepeated(scene, seen, moves) {
  /** The first message with each text, by its sender and by receiver. @type {Map<string, Seen>} */
  const first = new Map();
  // The copy that has come furthest has the label, and then the one that crosses the fewest others.
  const rank = (/** @type {Seen} */ { state, envelope }) =>
    Number(state === "lost") - Number(state === "arrived") + crowdingOf(scene, envelope);
  for (const one of seen.toSorted((a, b) => rank(a) - rank(b))) {
    const { envelope, state } = one;
    const isPicked = state === "held" || (scene.drive === "network" && state !== "arrived");
    const text = `${moves || state === "waits" ? state : ""} ${textOf(scene, envelope)}`;
    const [from, to] = [`from ${envelope.from.id} ${text}`, `to ${envelope.to.id} ${text}`];
    const [copy, equal] = [first.get(from), first.get(to)];
    const isEqual = !!equal && equal.envelope.from !== envelope.from;
    one.isRepeated = !isPicked && (isEqual || (!!copy && copy.envelope.to !== envelope.to));
    if (!one.isRepeated) first.set(from, one).set(to, one);
  }
}
