/**
 * Gets the same slide from `deck.html`, where it has the simulator and plays any run. If possible,
 * the window stays and shows that in a frame, because a new page would end full screen.
 *
 * @import { Shown } from "../shared/framed.js"
 */
import { inSimulator } from "../shared/framed.js";
import { find, make } from "../shared/make.js";
import { leave } from "../shared/pressed.js";
import { isStaying, shouldStay, stay } from "../reader/stay.js";
import { chosen } from "../reader/tabs.js";
import { hereName, tellTalk } from "../reader/talk.js";
import { root } from "../shared/root.js";
import { word } from "../shared/words.js";

/**
 * Opens a run there, with what the reader has asked for. If the run comes `fromLink`, the reader
 * has not asked for this page, so it leaves no entry in the history.
 * @type {(wanted: Partial<Shown> & { run: string }, fromLink?: boolean) => void}
 */
export function openInSimulator(wanted, fromLink) {
  // While a slide is above this page, the run in the address is that slide's.
  if (tellTalk({ simulate: wanted }) || isStaying()) return;

  const name = hereName();
  const { href } = new URL(inSimulator(name, wanted.run, wanted.view), location.href);
  if (root.dataset.embed !== undefined) return fromLink ? offerLink(href) : void open(href);
  if (fromLink ? document.fullscreenElement : shouldStay(name)) {
    // While the panel is closed, the slide remembers by itself whether it shows the rule.
    const tab = chosen() === "closed" ? "" : chosen();
    return stay(name, { ...wanted, tab, simulates: true });
  }

  // Like a turn of the slide, this keeps the open panel.
  leave();
  location[fromLink ? "replace" : "assign"](href);
}

/** Removes the link to the simulator, which is not about the run that is shown by now. */
export const withdrawLink = () => find(".said .simulate")?.remove();

/** A frame in somebody else's page must stay on its slide. @param {string} href */
function offerLink(href) {
  const link = make("a", { href, target: "_blank" }, `${word("simulate_freely")} ↗`);
  withdrawLink();
  find(".said").append(make("p", { class: "simulate" }, `${word("link_needs_simulator")} `, link));
}
