/**
 * Opens the runs in links and in the address, and the one that the reader had when they left the
 * slide.
 *
 * @import { Linked, Run, Scene } from "./types.js"
 */
import { FOLDER } from "../links.js";
import { LEAVING } from "../reader/go.js";
import { say } from "../reader/say.js";
import { isStaying } from "../reader/stay.js";
import { HEAR, hereName, tellTalk } from "../reader/talk.js";
import { stored } from "../stored.js";
import { word } from "../words.js";
import { closeMenu } from "./menu.js";
import { fragment, fromFragment, isAsLinked } from "./simulation/link.js";

/** Shows a run in the other window of a talk, too. @type {(scene: Scene, run: Run) => void} */
export function share(scene, run) {
  const shared = run.mirror.shared();
  const link = fragment(scene, shared, shared.isMoving ? "play" : "run");
  tellTalk({ run: link, speed: run.speed });
}

/**
 * Says so if a link no longer leads to the run for which it was made. A long run is simulated bit
 * by bit, so this may take a while.
 * @type {(run: Run, linked: Linked) => void}
 */
function compare(run, linked) {
  const { played, clicks } = run;
  if (clicks !== linked.clicks) return;
  if (!played.rests && played.now < linked.now) setTimeout(compare, 100, run, linked);
  else if (!isAsLinked(run, linked)) say(word("other_version"));
}

/** @type {(scene: Scene, run: Run, hash: string) => void} */
function openFragment(scene, run, hash) {
  const linked = fromFragment(scene, hash);
  if (!linked) {
    run.reset();
    return say(word("damaged_link"));
  }

  run.open(linked);
  // A page only writes links with clicks that it allows, and adds a check to them.
  if (linked.asksTooMuch) say(linked.check ? word("other_version") : word("asks_too_much"));
  else compare(run, linked);
  // On the page to read, a link to a sentence plays it.
  if (document.documentElement.dataset.bare && run.navigation.back()) run.navigation.next();
}

/**
 * Keeps the reader's run when they go to another slide, and returns the one that was kept. One that
 * they have only backed out of is offered again, but not shown.
 * @type {(scene: Scene, run: Run) => string}
 */
function keepAcrossSlides(scene, run) {
  // Homework keeps its own moves, and a preview of the next slide has none.
  if (scene.homework || window.name.startsWith("synod-preview")) return "";
  // Several decks of one file each can be in the same folder.
  const deck = location.protocol === "about:" ? document.baseURI.split("#")[0] : FOLDER;
  const key = `synod-run ${deck}${hereName()}`;
  // The browser can go back to this page as it was left, and then it still has the run itself.
  const forget = () => isStaying() || stored(key, "");
  for (const type of ["pageshow", "popstate"]) addEventListener(type, forget);
  LEAVING.push(() => {
    const last = run.branches.at(-1);
    const earlier = last && fragment(scene, { ...run.mirror.snapshot(), ...last, now: 0 });
    const own = run.isOwn() ? fragment(scene, run) : "";
    stored(key, [own, earlier, own && run.isStorySeen ? "seen" : ""].join(" "));
  });

  const [kept, earlier, seen] = (stored(key) ?? "").split(" ");
  run.recall({ isStorySeen: !!seen, branch: earlier ? fromFragment(scene, earlier) : undefined });
  if (kept || earlier) stored(key, "");
  return kept;
}

/** Opens the page's address, and later ones. @type {(scene: Scene, run: Run) => void} */
export function followLinks(scene, run) {
  let kept = keepAcrossSlides(scene, run);

  /** We use the address in the event, because the current one may already be different. */
  const open = (/** @type {string} */ address) => {
    const hash = address.match(/#(run|play|beat).*/)?.[0];
    // Going back from the next slide asks for the last beat.
    const isTurn = !hash || hash === `#beat=${scene.stories[0]?.beats.length}`;
    if (kept && isTurn) {
      openFragment(scene, run, kept);
      // The window of a talk ignores what a slide says while it is being told a run.
      setTimeout(share, 0, scene, run);
    } else if (hash) openFragment(scene, run, hash);
  };

  addEventListener("hashchange", ({ newURL }) => {
    kept = "";
    open(newURL);
    share(scene, run);
  });
  HEAR.run = (/** @type {string} */ address) => {
    closeMenu();
    open(address);
    kept = "";
  };
  HEAR.speed = (speed) => run.mirror.matchSpeed(speed);
  open(location.href);
}
