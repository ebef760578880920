/**
 * Finds the beat at which a story stops being the run that its author wrote it for, after a reader
 * has changed lines of the protocol.
 *
 * The conditions of a sentence cannot tell: "Both balances are 60" may only wait for a message. So
 * we play the story with both protocols, and compare everything that happens.
 *
 * @import { Envelope, Held, Scene, Story } from "../types.js"
 */
import { raw } from "./evaluate.js";
import { prepare } from "./scene.js";
import { play } from "./timeline.js";
import { endOf, eventsOf, telling } from "./told.js";

/**
 * The results so far. Each change of the protocol gives a scene a new list of stories.
 * @type {WeakMap<Scene["stories"], number>}
 */
const cache = new WeakMap();

/** @type {(envelope: Envelope) => unknown[]} */
const messageKey = ({ from, to, name, carries }) => [from.id, to.id, name, carries.map(raw)];

/** @type {(state: Held) => unknown[]} */
const stateKey = ({ alive, registers, inbox }) =>
  [alive, registers.map(raw), inbox.map(messageKey)];

/**
 * For each beat of the slide's story, a text that is equal exactly if the same things happen in it
 * and lead to the same state.
 * @type {(scene: Scene, story: Story) => string[]}
 */
function beatKeys(scene, story) {
  const run = play(scene, 0, telling(scene), endOf(story, Infinity));

  return story[2].map(([end], nth) => {
    const events = eventsOf(story, run, nth + 1).map(({ at, what, me, rule, sent, world }) =>
      [at, what, me.id, rule, sent.map(messageKey), stateKey(world.actors[me.id])]);
    // The run may already differ when the slide opens, at an actor to which nothing happens later.
    const { world, flying } = run.at(end);
    return JSON.stringify([events, world.actors.map(stateKey), [...flying].map(messageKey)]);
  });
}

/**
 * The first beat of the slide's story that differs from the one in the unchanged protocol, from 1.
 * Infinity if the whole run is the same.
 * @type {(scene: Scene, story: Story) => number}
 */
export function firstChangedBeat(scene, story) {
  let beat = cache.get(scene.stories);
  if (!beat) {
    const original = beatKeys(prepare(scene.wire), story);
    beat = beatKeys(scene, story).findIndex((key, nth) => key !== original[nth]) + 1 || Infinity;
    cache.set(scene.stories, beat);
  }
  return beat;
}
