/**
 * The picture of a cover: it shows a telling moment of a run, and plays that run when it is
 * clicked. crates/core/scene/src/picture/frames/poster.rs picks the moment.
 *
 * @import { PosterSource, Run, Scene } from "./types.js"
 */
import { find } from "../shared/make.js";
import { addStartButton } from "../slide/controls/start_button.js";
import { doable } from "./simulation/offers.js";
import { playRun } from "./simulation/timeline.js";

/** The part of the run that holds the moment, in milliseconds. */
const RUN_MS = 15_000;

/**
 * Finds the run and the time that the cover shows, until something happens.
 * The run is the one in which everybody who can act at the start does so.
 * @type {(scene: Scene, run: Run) => PosterSource | undefined}
 */
export function posterOf(scene, run) {
  const opening = run.played.at(0);
  const able = scene.actors.filter((me) => doable(scene, opening, me)[0] === "act");
  if (!find("body.cover") || !able.length) return undefined;
  const clicks = able.map(({ id }) => ({ at: 0, what: "act", actor: id }));
  const played = playRun(scene, 0, clicks, RUN_MS);
  const time = Number(find("[data-poster]")?.dataset.poster ?? 0);

  const isShown = () => !run.clicks.length && !run.beat();
  addStartButton(isShown, () => run.make(...clicks));
  return { current: () => (isShown() ? { played, now: time } : undefined) };
}
