/**
 * Chooses the event whose rule is worth showing, like
 * crates/core/scene/src/picture/frames/beats.rs, and finds the comparison for which an actor has
 * refused a message.
 *
 * @import { Beat, Happening, Scene } from "../types.js"
 * @import { Line, Trace } from "./trace.js"
 */
import { same } from "./evaluate.js";
import { saysFailure } from "./sign.js";

/** The indexes of the registers that an event changes. @param {Happening} event */
export const changedRegisters = ({ me, before, world }) =>
  [...me.registers.keys()].filter((at) =>
    !same(before.actors[me.id].registers[at], world.actors[me.id].registers[at]));

/** Whether an event changes a register that the picture shows. @param {Happening} event */
export const isVisible = (event) =>
  changedRegisters(event).some((at) => event.me.registers[at].shown);

/** @param {Happening} event */
export const hasVisibleEffect = (event) => event.sent.length > 0 || isVisible(event);

/** Whether its `until` names an event. @type {(beat: Beat, event: Happening) => boolean} */
const isNamed = (beat, { me, envelope, rule = -1 }) => beat.until.some((until) => {
  if (until.kind === "holds" || !until.actors.includes(me.id)) return false;
  if (until.kind === "does") return me.rules[rule]?.trigger.Action?.name === until.action;
  return envelope?.name === until.message && [null, envelope.from.id].includes(until.sender);
});

/**
 * The event that a beat is about: the one that leads to the verdict, or whose actor stands out.
 * Then one counts that `until` or `do` names, and then one that can be seen. Of equals, the last
 * wins.
 * @type {(scene: Scene, beat: Beat, events: Happening[], decisive?: Happening)
 *   => Happening | undefined}
 */
export function subjectOf(scene, beat, events, decisive) {
  const traced = events.filter((event) => event.marks);
  const clicks = ["do", "handle", scene.drive === "network" && "deliver"];
  const first = !beat.until.length && traced.find(({ what }) => clicks.includes(what));
  const weights = traced.map((event) => [
    event === decisive, beat.look.includes(event.me.id), event === first || isNamed(beat, event),
    hasVisibleEffect(event),
  ].reduce((weight, holds) => 2 * weight + Number(holds), 0));
  return traced[weights.lastIndexOf(Math.max(...weights))];
}

/**
 * Whether an actor answers a message with a refusal, or says that it refuses.
 * @type {(scene: Scene, event: Happening) => boolean}
 */
export function isRefusal(scene, event) {
  const { envelope, sent, said } = event;
  if (!envelope || event.what === "duplicate") return false;
  if (sent.some(({ name }) => scene.refusals?.includes(name))) return true;
  // One that merely learns of a refusal says ✕, too.
  return saysFailure(said) && (sent.length > 0 || Number(event.marks?.tried.length) > 1);
}

/** Whether a message has neither changed its receiver nor got a reply. @param {Happening} event */
export const hasNoEffect = (event) =>
  !!event.envelope && !event.sent.length && !event.resets.length && !changedRegisters(event).length;

/** Whether a beat points out a message that has no effect. @type {typeof isNamed} */
export const isPointedlyIgnored = (beat, event) =>
  hasNoEffect(event) && (isNamed(beat, event) || beat.look.includes(event.me.id));

/**
 * The condition that has decided which way a rule went. A rule that failed at a later guard was the
 * one for this case, so that guard counts most.
 * @type {(trace: Trace) => Line | undefined}
 */
export function decidingLine({ lines, ran }) {
  const conditions = lines.filter(({ marks }) => marks.some((it) => it?.compared));
  const failed = conditions.filter(({ isGuard, holds }) => isGuard && !holds);
  const isLater = (/** @type {Line} */ line) => lines.find((it) => it.rule === line.rule) !== line;
  return failed.findLast(isLater) ?? conditions.findLast(({ rule }) => rule === ran)
    ?? failed.at(-1);
}
