/** The behaviour that all pages share: keys, navigation, the theme, talks. */
import { find, findAll } from "../shared/make.js";
import { cancelLeaving } from "../shared/pressed.js";
import { root } from "../shared/root.js";
import { word } from "../shared/words.js";
import { DO, KEYS } from "./actions.js";
import { endsOf, states } from "./deck.js";
import { startEmbedded } from "./embed.js";
import { follow, jumpTo, skip, watchLinks, watchSwipes, watchWays } from "./go.js";
import { onKey } from "./keys.js";
import { watchPageEnd } from "./page_end.js";
import { askWhere, help } from "./panels.js";
import { preparePaper } from "./paper.js";
import { recordVisit } from "./progress.js";
import { watchMouse } from "./quiet.js";
import { say, showNotice } from "./say.js";
import { dropCurtain, liftCurtain, nameTheme, switchTheme, toggleFullscreen } from "./screen.js";
import { startStaying } from "./stay.js";
import { HEAR, hereName, hereNumber, inTalk, listenToTalk, present } from "./talk.js";

Object.assign(DO, {
  next: () => follow("next"),
  prev: () => follow("prev"),
  first: () => say(jumpTo("first")),
  last: () => say(jumpTo("last")),
  goto: askWhere,
  skip,
  // The slides that have something to explore replace this.
  explore() {},
  reset: () => say(word("nothing_to_reset")),
  overview() {
    find("[data-do=overview], :target a, .overview [aria-current] a")?.click();
  },
  fullscreen: toggleFullscreen,
  presenter: () => present(),
  black: () => dropCurtain("black"),
  white: () => dropCurtain("white"),
  theme: switchTheme,
  help,
});

/**
 * Marks the slide from which a speaker has come to the overview. The frame of a talk has no
 * address of its own for that.
 * @param {string} fragment such as `#s15`
 */
function markInOverview(fragment) {
  const slide = document.getElementById(fragment.slice(1))?.closest("li");
  slide?.setAttribute("aria-current", "true");
  slide?.scrollIntoView({ block: "center" });
}

/** Starts the page. */
export function start() {
  for (const control of findAll("button[data-do]")) {
    control.addEventListener("click", () => DO[control.dataset.do]());
  }

  // The menu always opens on its first level.
  find(".controls [popovertarget]")?.addEventListener("click", () => {
    for (const group of findAll("#menu details")) group.open = false;
  });

  addEventListener("keydown", onKey);
  // The browser may show this page again later, as it was.
  addEventListener("pageshow", ({ persisted }) => persisted && cancelLeaving());
  addEventListener("pointerdown", liftCurtain);
  watchSwipes();
  watchWays();
  watchLinks();
  watchMouse();
  if (!inTalk) startStaying();

  nameTheme();
  preparePaper();
  if (hereNumber() >= 0) recordVisit(hereName(), hereNumber() === endsOf(states()).last);
  if (find("body.overview")) {
    HEAR.run = markInOverview;
    for (const row of KEYS) if (row[0] === "overview") row[1] += " Escape";
  }
  HEAR.notice = showNotice;
  listenToTalk();
  watchPageEnd();

  if (root.dataset.embed === "") startEmbedded();
  root.dataset.ready = "";
}
