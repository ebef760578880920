/**
 * Keeps the current run in the address of the page, so that a reload or a bookmark opens it again.
 */
import { changeAddress } from "../shared/address.js";
import { markBusy } from "../shared/busy.js";
import { isStaying } from "../reader/stay.js";
import { inTalk, isAbove, tellTalk } from "../reader/talk.js";
import { root } from "../shared/root.js";

/**
 * Returns a function to call whenever the run has changed.
 * @param {() => string} hashOfRun returns its fragment, or "" at the opening
 */
export function addressKeeper(hashOfRun) {
  let waiting = 0;

  const write = () => {
    waiting = 0;
    markBusy("address", false);
    const embed = root.dataset.embed === "" ? "#embed" : "";
    const hash = embed + hashOfRun();
    if (isAbove) tellTalk({ do: "moved", hash });
    else if (!inTalk && !isStaying()) {
      changeAddress("replaceState", history.state, hash || location.href.split("#")[0]);
    }
  };

  // Browsers limit changes of the address to about a hundred per half minute.
  const writeLater = () => setTimeout(write, 350);

  addEventListener("pagehide", write);

  // After Back or Forward, the address is already that of another run, which only opens with the
  // later `hashchange`. Writing in between would store this run in the other's place.
  addEventListener("popstate", () => {
    clearTimeout(waiting);
    waiting &&= writeLater();
  });

  return () => {
    waiting ||= writeLater();
    markBusy("address", true);
  };
}
