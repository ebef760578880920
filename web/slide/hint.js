/** The hint about signs on the first slide that plays, or about messages that can be clicked. */
import { find } from "../shared/make.js";
import { stored } from "../shared/stored.js";

/** The name under which the browser remembers that the reader has understood it. */
const UNDERSTOOD = "synod-signs";

/**
 * Returns a function that shows the hint until the reader has gone on or clicked something, given
 * whether the run has begun. After that, the hint never comes back.
 */
export function hintOf() {
  const hint = find(".hint");
  // Nothing else shows that messages can be clicked, and they only appear during a run.
  if (hint?.matches("[data-always]")) return () => void (hint.hidden = false);

  let isUnderstood = !!stored(UNDERSTOOD, undefined, "localStorage");
  /** @type {boolean | undefined} */
  let had;
  let isHidden = false;

  /** @param {boolean} hasBegun */
  return (hasBegun) => {
    if (!hint) return;
    // A link may open a run that has begun. Nobody has understood anything by that.
    if (hasBegun && had === false && !isUnderstood) {
      isUnderstood = true;
      stored(UNDERSTOOD, "yes", "localStorage");
    }

    // Once it has taken room, it keeps that, so that the picture stays where it is. Only a low
    // window cannot spare it.
    if (had === undefined) isHidden = isUnderstood || /#(run|play|beat)/.test(location.hash);
    else isHidden ||= isUnderstood && matchMedia("(max-height: 30rem)").matches;
    hint.hidden = isHidden;
    had = hasBegun;
    hint.classList.toggle("understood", hasBegun || isUnderstood);
  };
}
