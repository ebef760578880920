/**
 * Finds where a run stops being the one that its sentences were written for, after a reader has
 * changed lines of the protocol.
 *
 * The conditions of a sentence cannot tell: "Both balances are 60" may only wait for a message. So
 * we play the story with both protocols, and compare everything that happens.
 *
 * @import { Envelope, Happening, Held, Rule, Scene, Story, Timeline, Until } from "../types.js"
 */
import { attempt, chosen, effect, raw, value, valueOrMissing } from "./evaluate.js";
import { sceneFrom } from "./scene.js";
import { changedLines } from "./strike.js";
import { playRun } from "./timeline.js";
import { endOf, eventsOf, telling } from "./story_timing.js";

/**
 * For each change of the protocol, the original scene and the first changed beat. A change gives a
 * scene a new list of stories, so that is the key.
 * @type {WeakMap<Scene["stories"], { original: Scene, beat?: number }>}
 */
const cache = new WeakMap();

/** @param {Scene} scene */
function cached(scene) {
  const entry = cache.get(scene.stories) || { original: sceneFrom(scene.data) };
  cache.set(scene.stories, entry);
  return entry;
}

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
  const run = playRun(scene, 0, telling(scene), endOf(story, Infinity));

  return story.beats.map(({ end }, nth) => {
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
  const entry = cached(scene);
  if (!entry.beat) {
    const keys = beatKeys(entry.original, story);
    entry.beat = beatKeys(scene, story).findIndex((key, nth) => key !== keys[nth]) + 1 || Infinity;
  }
  return entry.beat;
}

/**
 * Whether a rule's own sentence about an event may be false: the original rule would have done
 * something else or nothing at all, and yet the sentence is the same.
 * @type {(scene: Scene, event: Happening) => boolean}
 */
export function isDoubtful(scene, { me, rule = -1, locals = [], before: world, said }) {
  if (!said || rule < 0 || `${scene.without}` === `${scene.lacks}`) return false;
  // The sentences of rules are written for the complete protocol.
  const { removed, added } = changedLines(scene, scene.without);
  if (!removed.length && !added.length) return false;

  const frame = { scene, world, me, registers: world.actors[me.id].registers, locals };

  /** @param {Rule} one */
  const outcome = (one) => {
    const { registers, sends, said: words } = effect(one, frame);
    const runs = one.guards.every(({ condition }) => value(condition, frame));
    const sent = sends.map(({ to, name, carries }) => [to.id, name, carries.map(raw)]);
    return { words, does: JSON.stringify([runs, registers.map(raw), sent]) };
  };

  return attempt(() => {
    const changed = outcome(me.rules[rule]);
    const original = outcome(cached(scene).original.roles[me.role].rules[rule]);
    return !!changed.words && changed.words === original.words && changed.does !== original.does;
  }, () => true);
}

/**
 * Whether the sentence of a beat is true when the beat ends: everything that it waits for has come
 * true, and everything that the story does in it has had an effect. That is always so, unless lines
 * of the protocol are struck out.
 * @type {(scene: Scene, story: Story, run: Timeline, beat: number) => boolean}
 */
export function comesTrue(scene, story, run, beat) {
  const events = eventsOf(story, run, beat);
  const { world, flying } = run.at(endOf(story, beat));

  /** @param {Until} until */
  const isSo = (until) => {
    if (until.kind === "holds") {
      const frame = { scene, world, flying, locals: [] };
      return valueOrMissing(until.condition, frame) === until.expected;
    }

    /** @param {Happening} event */
    const isIt = ({ what: kind, me, rule = -1, locals = [], envelope, lost }) =>
      until.kind === "does"
        ? !envelope && me.rules[rule]?.trigger.Action?.name === until.action &&
          (until.parameter === undefined || chosen(scene, locals[0], "written") === until.parameter)
        : /deliver|handle/.test(kind) && !lost && envelope?.name === until.message &&
          [null, envelope?.from.id].includes(until.sender);
    return until.actors.every((id) =>
      events.some((event) => event.me.id === id && isIt(event)));
  };

  const [from, to] = [endOf(story, beat - 1), endOf(story, beat)];
  const clicks = story.clicks.filter(({ at }) => at > from && at <= to);
  return story.beats[beat - 1].until.every(isSo) &&
    clicks.every(({ at }) => events.some((event) => event.at === at));
}
