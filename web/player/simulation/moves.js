/**
 * Moves and clicks: the input of a run. A move is something that a reader or a story does, and a
 * click is a move at a certain time.
 *
 *     { what: "act", actor: 0 }                               actor 0 does whatever is next for it
 *     { what: "do", actor: 0, rule: 2, choice: 1 }            it runs a certain action
 *     { what: "kill", actor: 3 }                              a fault of an actor
 *     { what: "drop", message: { from: 0, to: 3, nth: 0 } }   a fault of a message, or "deliver"
 *     { what: "leave", story: 0 }                             the reader leaves a story
 *
 * @import { Act, Actor, Envelope, Scene } from "../types.js"
 *
 * @typedef {{ from: number, to: number, nth: number }} MessageId the nth message, from 0, that one
 *   actor has sent to another
 *
 * @typedef {object} Move
 * @property {Act} what
 * @property {number} [actor]
 * @property {number} [rule]
 * @property {number} [choice] the index of the action's parameter. Links leave out a 0.
 * @property {MessageId} [message]
 * @property {number} [story] its index in `scene.stories`
 *
 * @typedef {Move & { at: number }} Click with its time, in milliseconds of the run
 */

/**
 * The time between two moves where readers deliver messages; the same as in
 * crates/core/scene/src/run/dare.rs.
 */
export const MOVE_MS = 1000;

/** Whether a click lets an actor act, unlike a fault. @param {Act} what */
export const isAction = (what) => what === "act" || what === "do";

/** The actor of a move that is about one. @type {(scene: Scene, move: Move) => Actor} */
export const actorOf = ({ actors }, { actor = -1 }) => actors[actor];

/** @type {(envelope: Envelope) => MessageId} */
export const idOf = ({ from, to, nth }) => ({ from: from.id, to: to.id, nth });

/** @type {(envelope: Envelope, id: MessageId) => boolean} */
export const hasId = ({ from, to, nth }, id) =>
  from.id === id.from && to.id === id.to && nth === id.nth;

/** The numbers of a move, in the order that they have in links. @param {Move} move */
export function numbersOf({ story, actor, rule, choice, message }) {
  if (message) return [message.from, message.to, message.nth];
  return [story, actor, rule, choice].filter((number) => number !== undefined);
}

/** @param {Move} move */
const moveKey = (move) => `${move.what} ${numbersOf(move)}`;

/** A text that is equal exactly for equal lists of clicks. @param {Click[]} clicks */
export const clicksKey = (clicks) => clicks.map((click) => `${click.at} ${moveKey(click)}`).join();

/** Whether both exist, and differ at most in time. @type {(one?: Move, other?: Move) => boolean} */
export const isSameMove = (one, other) => !!one && !!other && moveKey(one) === moveKey(other);

/** @type {(moves: Move[], beginning: Move[]) => boolean} */
export const beginsWith = (moves, beginning) =>
  beginning.every((move, index) => isSameMove(move, moves[index]));
