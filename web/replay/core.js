/**
 * The replayer: the script of a baked slide. The parts that a page needs come after it.
 *
 * The build has computed every run that readers can cause on such a slide, and the page has them as
 * a *film*; see crates/core/bake. So this knows no protocol, and composes no sentence. When the
 * reader clicks a client:
 *
 * 1. input.js calls `run.click(0)`.
 * 2. run.js looks up the baked run that continues with this click, and starts playing it.
 * 3. page.js draws its first shot: the poses of the actors, a frame, and a sentence.
 * 4. ../slide/clock.js lets time pass. Messages move in every frame, and the rest of the page
 *    changes with each shot.
 *
 * The buttons, the text band, the question and the look of messages are those of the simulating
 * player; ../slide/page_run.js has the types through which both use them. For anything that is not
 * baked, simulator.js opens the same run in `deck.html`.
 */
import "../shared/older.js";
import "./words.js";
import { find } from "../shared/make.js";
import { addressKeeper } from "../slide/address.js";
import { clockOf } from "../slide/clock.js";
import { followLinks, share } from "../slide/links.js";
import { DO, DO_BY_KEY } from "../reader/actions.js";
import { pressKept } from "../reader/keys.js";
import { start } from "../reader/start.js";
import { chosen, startTabs } from "../reader/tabs.js";
import { decodeFilm } from "./film.js";
import { linksOf } from "./links.js";
import { Page } from "./page.js";
import { PARTS } from "./parts.js";
import { Run } from "./run.js";
import { openInSimulator, withdrawLink } from "./simulator.js";

function startReplayer() {
  const film = decodeFilm(JSON.parse(find("#film").textContent));
  const run = new Run(film, (isNews) => {
    withdrawLink();
    page.draw();
    updateAddress();
    wakeClock();
    if (isNews) share(run, links);
  });
  const links = linksOf(film, run);
  const page = new Page(film, run, links, PARTS);
  const updateAddress = addressKeeper(() => links.address());
  const wakeClock = clockOf(run, () => page.drawMotion());

  // These may draw or change the run at once, so everything above has to exist.
  startTabs(() => page.draw(), PARTS.startSummary);
  followLinks(run, links);
  page.draw();

  // The view of one actor and the diagram of the reader's own run need the simulator. The diagram's
  // tab only offers it, because the arrow keys pass that tab on their way to others.
  const simulate = (/** @type {number} */ view) =>
    run.afterClick(() => openInSimulator({ run: links.current(), speed: run.speed, view }));
  DO.simulate = () => simulate(0);
  DO.knows = () => simulate(1);
  const toggleDiagram = DO_BY_KEY.lanes;
  DO_BY_KEY.lanes = () => {
    toggleDiagram?.();
    if (chosen() === "lanes" && run.isOwn()) DO.simulate();
  };
}

addEventListener("DOMContentLoaded", () => {
  start();
  startReplayer();
  // Keys that were pressed while the page was loading can take effect now.
  pressKept();
});
