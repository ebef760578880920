/**
 * Turns a reader's click into a move, and finds out where that leads: to the next step of the
 * story, or to a run of the reader's own.
 *
 * A reader who clicks what the story would do next should get the author's sentence for it. But
 * comparing clicks is not enough: after the same click, the story may go on to lose a message,
 * which the reader has not asked for. So `countMatchingBeats` simulates the click by itself until
 * nothing moves, and compares the effects. For example, if a click on an acceptor makes it vote and
 * a learner count that vote, and the story has one sentence for each, the click plays both.
 *
 * @import { Actor, Click, Happening, Moment, Move, Scene, Story } from "../types.js"
 * @import { PlayedRun } from "../playback/source.js"
 * @import { Activity } from "../simulation/offers.js"
 */
import { justAfter } from "../playback/instants.js";
import { WORK_MAX } from "../playback/source.js";
import { attempt, raw, same } from "../simulation/evaluate.js";
import { actorOf, isAction, MOVE_MS } from "../simulation/moves.js";
import { activitiesOf, canAct, isSameActivity } from "../simulation/offers.js";
import { endOf, eventsOf } from "../simulation/story_timing.js";
import { activityOnClick, playRun } from "../simulation/timeline.js";
import { apply } from "../simulation/world.js";

/**
 * The move for an activity, by default the obvious one. It names the action unless a bare click
 * means the same, so that the bare clicks in saved links keep their meaning.
 * @type {(scene: Scene, moment: Moment, me: Actor, activity?: Activity) => Move}
 */
export function moveFor(scene, moment, me, activity) {
  /** @type {Move} */
  const bare = { what: "act", actor: me.id };
  /** @type {() => Move} */
  const choose = () => {
    const meant = activity ?? activitiesOf(scene, moment, me).obvious ?? "handle";
    const isBare = meant === "handle" || isSameActivity(meant, activityOnClick(scene, moment, me));
    if (isBare) return bare;
    return { what: "do", actor: me.id, rule: meant.rule, choice: meant.nth || undefined };
  };
  return attempt(choose, () => bare);
}

/**
 * Adds moves to the clicks of a run at the time `now`, and drops all that come later. If an actor
 * can only act once a message on its way has arrived, the click waits for that.
 * @type {(scene: Scene, run: PlayedRun, now: number, moves: Move[]) => Click[]}
 */
export function addMoves(scene, { seed, clicks, played }, now, moves) {
  // A run that follows the story begins with the click that leaves it. If that click is still to
  // come, the reader leaves the story now instead.
  const isInStory = now > 0 && clicks[0]?.what === "leave" && now < clicks[0].at;
  /** @type {Click[]} */
  const before = isInStory ? [{ ...clicks[0], at: now }] : clicks.filter(({ at }) => at <= now);
  /** @type {(time: number) => Click[]} */
  const at = (time) => [...before, ...moves.map((move) => ({ ...move, at: time }))];
  if (scene.drive === "network") return at((Math.floor(now / MOVE_MS) + 1) * MOVE_MS);

  // A click comes after the moment that is shown, so that it is possible to go back to that.
  const [move, other] = moves;
  const { what, rule, choice: nth = 0 } = move;
  const me = actorOf(scene, move);
  /** @param {Moment} moment */
  const isPossible = (moment) => (what === "act" ? canAct(scene, moment, me)
    : attempt(() => !!apply(scene, moment.world, what, me, { rule, nth }), () => true));
  if (other || !isAction(what) || isPossible(played.at(now))) return at(justAfter(now));

  // The click has come too early. Look ahead for the arrival that makes it possible.
  const { latencyMs, travelMs } = scene.constants;
  const unclicked = playRun(scene, seed, before, now + 2 * (latencyMs.most + travelMs));
  const arrival = unclicked.events.find((it) => it.at > now && it.me === me &&
    Number(it.envelope?.left) <= now && isPossible(unclicked.at(it.at)));
  return at(justAfter(arrival?.at ?? now));
}

/**
 * What some events do, as text. Neither their order counts, nor a message that only starts waiting.
 * @type {(events: Happening[]) => string[]}
 */
function effectsOf(events) {
  const effects = events.flatMap(({ what, me, rule, locals = [], lost }) => {
    if (rule !== undefined) return `${me.id} ${rule} ${locals.map(raw).join(" ")}`;
    return what === "deliver" && !lost ? [] : `${me.id} ${what}`;
  });
  const registers = events.at(-1)?.world.actors.flatMap((it) => it.registers.map(raw)) ?? [];
  return [...effects.sort(), ...registers];
}

/**
 * The number of beats after `beat` that together do exactly what these moves would do by
 * themselves. It is 0 if the story does anything else, because that would be a choice.
 * @type {(scene: Scene, story: Story, run: PlayedRun, beat: number, moves: Move[]) => number}
 */
export function countMatchingBeats(scene, story, run, beat, moves) {
  const nBeats = story.beats.length;
  if (beat >= nBeats || scene.drive === "network") return 0;
  const now = endOf(story, beat);
  run.played.advance(endOf(story, nBeats));
  // A click must not have to wait for a remark.
  const next = eventsOf(story, run.played, beat + 1);
  if (!next.length) return 0;
  // Where the time of a click matters, it must not wait for a sentence about others either.
  const actsNext = next.some(({ what, me }) => what === "do" && me.id === moves[0].actor);
  if (scene.drive === "auto" && beat && isAction(moves[0].what) && !actsNext) return 0;

  // Only a trial that comes to rest, and in which every move has an effect, can be compared.
  const alone = playRun(scene, 0, addMoves(scene, run, now, moves), now);
  alone.advance(Infinity, WORK_MAX);
  if (!alone.rests || alone.cut || alone.idle.length) return 0;

  const effects = effectsOf(alone.events.slice(run.played.at(now).past.length));
  const storyEvents = [];
  for (let last = beat + 1; last <= nBeats; last += 1) {
    storyEvents.push(...eventsOf(story, run.played, last));
    if (same(effects, effectsOf(storyEvents))) return last - beat;
  }
  return 0;
}
