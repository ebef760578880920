/** Sends the reader to `deck.html`, where the same slide has the simulator and plays any run. */
import { find, make } from "../make.js";
import { leave } from "../pressed.js";
import { hereName, inTalk, isAbove, tellTalk } from "../reader/talk.js";
import { root } from "../root.js";
import { word } from "../words.js";

/**
 * Opens a run there. If that comes `fromLink`, the reader has not asked for this page, so it leaves
 * no entry in the history.
 * @type {(hash: string, fromLink?: boolean) => void}
 */
export function openInSimulator(hash, fromLink) {
  const { href } = new URL(`deck.html#${hereName()}${hash}`, location.href);
  if (isAbove) tellTalk({ do: "follow", to: href });
  else if (inTalk) tellTalk({ do: "simulate", hash });
  else if (root.dataset.embed === undefined) {
    // Like a turn of the slide, this keeps the open panel.
    leave();
    location[fromLink ? "replace" : "assign"](href);
  } else if (fromLink) offerLink(href);
  else open(href);
}

/** A frame in somebody else's page must stay on its slide. @param {string} href */
function offerLink(href) {
  const link = make("a", { href, target: "_blank" }, `${word("simulate_freely")} ↗`);
  find(".under .simulate")?.remove();
  find(".said").append(make("p", { class: "simulate" }, `${word("needs_simulator")} `, link));
}
