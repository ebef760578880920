/**
 * The picture of a cover: it shows a telling moment of a run, and plays that run when it is
 * clicked.
 *
 * @import { Actor, Click, Moment, Run, Scene, Timeline } from "./types.js"
 */
import { find, make } from "../make.js";
import { word } from "../words.js";
import { Palette } from "./draw/palette.js";
import { doable } from "./simulation/offers.js";
import { textOf } from "./simulation/story.js";
import { playRun } from "./simulation/timeline.js";

/** How much of the run is looked at, in milliseconds. */
const RUN_MS = 15_000;
/** The most labels of messages that can be taken in at a glance. */
const LABELS_MAX = 2;

/** @param {Actor} me */
const isHidden = (me) => !!find(`.offstage[data-actor="${me.written}"]`);

/**
 * How much a moment tells. Colours tell the most: on actors, and on a few messages.
 * @type {(scene: Scene, palette: Palette, moment: Moment) => number}
 */
function score(scene, palette, { world, flying }) {
  const visible = [...flying].filter(({ from, to }) => !isHidden(from) && !isHidden(to));
  const labels = new Map(visible.map((it) => [textOf(scene, it), it]));
  if (!labels.size || labels.size > LABELS_MAX) return 0;
  const sent = [...labels].map(([text, envelope]) => palette.fillOfMessage(envelope, text));
  const held = palette.fillsOfActors(world).filter((it, id) => it && !isHidden(scene.actors[id]));
  const nColours = (/** @type {(string | undefined)[]} */ all) => new Set(all.filter(Boolean)).size;
  return (visible.length + 2 * held.length) * (1 + nColours(held)) * (1 + 2 * nColours(sent));
}

/**
 * Returns a function that gives the run and the time that the cover shows, until something happens.
 * The run is the one in which everybody who can act at the start does so.
 * @type {(scene: Scene, run: Run) => (() => [Timeline, number] | undefined) | undefined}
 */
export function posterOf(scene, run) {
  const opening = run.played.at(0);
  const able = scene.actors.filter((me) => doable(scene, opening, me)[0] === "act");
  if (!find("body.cover") || !able.length) return undefined;
  const clicks = able.map(({ id }) => /** @type {Click} */ ([0, "act", id]));
  const played = playRun(scene, 0, clicks, RUN_MS);

  const palette = new Palette(scene);
  const scores = played.events.map(({ at }) => score(scene, palette, played.at(at)));
  const time = played.events[scores.indexOf(Math.max(...scores))]?.at ?? 0;

  const isShown = () => !run.clicks.length && !run.beat();
  /** @param {Event} event */
  const start = (event) => {
    const isPress = !(event instanceof KeyboardEvent) || /^(Enter| )$/.test(event.key);
    if (!isShown() || !isPress) return;
    event.stopPropagation();
    event.preventDefault();
    for (const { id } of able) run.click("act", id);
  };
  // The actors that would be clicked may be hidden.
  const button = make("button", { class: "start" }, word("play"));
  button.addEventListener("click", start);
  find(".controls").prepend(button);
  for (const type of ["click", "keydown"]) find("svg.stage").addEventListener(type, start, true);
  return () => (isShown() ? [played, time] : undefined);
}
