/**
 * Opens the runs in links and in the address, and the one that the reader had when they left the
 * slide.
 *
 * @import { PageRun, RunLinks } from "./page_run.js"
 */
import { nameDeck } from "../shared/links.js";
import { LEAVING } from "../reader/go.js";
import { isStaying } from "../reader/stay.js";
import { HEAR, hereName, tellTalk } from "../reader/talk.js";
import { root } from "../shared/root.js";
import { stored } from "../shared/stored.js";

/**
 * Shows a run in the other window of a talk, too.
 * @type {(run: PageRun, links: RunLinks) => void}
 */
export function share(run, links) {
  tellTalk({ run: links.shared(), speed: run.speed });
}

/**
 * Keeps the reader's run when they go to another slide, and returns the one that was kept. One that
 * they have only backed out of is offered again, but not shown.
 * @type {(run: PageRun, links: RunLinks) => string}
 */
function keepAcrossSlides(run, links) {
  const key = `synod-run ${nameDeck()}${hereName()}`;

  // The browser can go back to this page as it was left, and then it still has the run itself.
  const forget = () => isStaying() || stored(key, "");
  for (const type of ["pageshow", "popstate"]) addEventListener(type, forget);

  LEAVING.push((page) => {
    const own = run.isOwn() ? links.current() : "";
    // A look at the overview does not start the story again.
    const place = own || (page.startsWith("overview.html") ? links.address() : "");
    stored(key, [place, links.earlier(), own && run.isStorySeen ? "seen" : ""].join(" "));
  });

  const [kept, earlier, seen] = (stored(key) ?? "").split(" ");
  links.recall(!!seen, earlier);
  if (kept || earlier) stored(key, "");
  return kept;
}

/**
 * Opens the page's address, and later ones. Homework keeps its own moves, so it turns `keepsRun`
 * off.
 * @type {(run: PageRun, links: RunLinks, keepsRun?: boolean) => void}
 */
export function followLinks(run, links, keepsRun = true) {
  // At the opening, the steps are those of the story.
  const nBeats = run.steps.filter(({ beat }) => beat).length;
  // A preview of the next slide has no run of its own.
  const isPreview = window.name.startsWith("synod-preview");
  let kept = keepsRun && !isPreview ? keepAcrossSlides(run, links) : "";

  /** We use the address in the event, because the current one may already be different. */
  const open = (/** @type {string} */ address) => {
    const hash = address.match(/#(run|play|beat).*/)?.[0];
    // Going back from the next slide asks for the last beat.
    const isTurn = !hash || hash === `#beat=${nBeats}`;
    if (kept && isTurn) {
      links.open(kept);
      // The window of a talk ignores what a slide says while it is being told a run.
      setTimeout(share, 0, run, links);
    } else if (hash) {
      links.open(hash);
      // On the page to read, a link to a sentence plays it.
      if (root.dataset.bare && run.navigation.back()) run.navigation.next();
    }
  };

  addEventListener("hashchange", ({ newURL }) => {
    kept = "";
    open(newURL);
    share(run, links);
  });
  HEAR.run = (/** @type {string} */ address) => {
    open(address);
    kept = "";
  };
  HEAR.speed = links.matchSpeed;
  open(location.href);
}
