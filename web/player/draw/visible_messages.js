/**
 * Lists the messages that the picture shows at a moment, and how far each has come.
 *
 * @import { Envelope, Happening, Moment, Scene } from "../types.js"
 *
 * @typedef {"moves" | "held" | "waits" | "lost" | "arrived"} State
 *
 * @typedef {object} Seen a message that is visible
 * @property {Envelope} envelope
 * @property {State} state
 * @property {number} part how far it has come on its way, from 0 to 1
 */
import { MESSAGES_MAX } from "../playback/source.js";
import { heldIn } from "../simulation/timeline.js";
import { textOf } from "../simulation/story.js";
import { gone, still } from "../../slide/draw/motion.js";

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
 * The messages of a moment, in the order of sending.
 * @param {Scene} scene
 * @param {Moment} moment
 * @param {Happening[]} ended recent events whose messages stay visible, be they lost or not
 * @param {number} now
 * @returns {Seen[]}
 */
export function seenIn(scene, { world, flying, past }, ended, now) {
  const { travelMs } = scene.constants;
  /** @type {Map<Envelope, Seen>} */
  const seen = new Map();
  /** @type {(envelope: Envelope, state: State, part: number) => void} */
  const see = (envelope, state, part) => void seen.set(envelope, { envelope, state, part });

  for (const { envelope, lost, at } of ended) {
    if (!envelope) continue;
    if (lost) see(envelope, "lost", still.matches ? 0.5 : gone(envelope, at, travelMs));
    else see(envelope, "arrived", 0.5);
  }
  for (const { inbox } of world.actors) inbox.forEach((one) => see(one, "waits", 1));
  const held = heldIn(past);
  for (const one of flying) {
    const part = still.matches ? 0.5 : gone(one, now, travelMs);
    see(one, held.has(one) ? "held" : "moves", held.has(one) ? Math.min(0.5, part) : part);
  }
  return [...seen.values()].slice(0, MESSAGES_MAX)
    .sort(({ envelope: a }, { envelope: b }) => a.left - b.left || a.nth - b.nth);
}
