/**
 * Finds out whether a click interrupts a beat of the story, instead of waiting for its end.
 *
 * A click during a beat is usually meant for its end. But where actors act by themselves, the time
 * of a click matters: a reader who clicks a second client while the first one's request is on its
 * way wants the two to race. crates/core/bake/src/races.rs follows the same rule.
 *
 * @import { Actor, Run, Scene } from "../types.js"
 */
import { doable, isClicked, isGame } from "../simulation/offers.js";
import { endOf, eventsOf } from "../simulation/story_timing.js";

/**
 * The time at which a click on an actor leaves the story, if it races the current beat. For that,
 * the actor has to be ready throughout the beat's events, and not be clicked by it.
 * @type {(scene: Scene, run: Run, me: Actor) => number | undefined}
 */
export function findRaceTime(scene, run, me) {
  const story = run.told();
  const beat = run.beat();
  if (!story || !beat || scene.drive !== "auto" || scene.guided || isGame(scene)) return undefined;

  const events = eventsOf(story, run.played, beat);
  // The click with which a beat opens may be the reader's own, so it must stay.
  const [first] = events;
  const from = first && isClicked(first) ? first.at : endOf(story, beat - 1) + 1;
  const time = Math.max(Math.floor(run.now), from);
  if (!events.some(({ at }) => at > time)) return undefined;

  const isInBeat = events.some((event) => event.me === me && isClicked(event));
  const isReady = [from, ...events.map(({ at }) => at)].every((at) =>
    doable(scene, run.played.at(at), me)[0] === "act");
  return isReady && !isInBeat ? time : undefined;
}
