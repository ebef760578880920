/** Notices when the browser's Back or Forward shows this page again without loading it. */
import { isStaying } from "./stay.js";

/**
 * The page may then be outdated, because the reader may have worked on the same slide in the
 * meantime, in a frame above it or on another page.
 * @param {() => void} onReturn
 */
export function watchReturns(onReturn) {
  // stay.js names the slide in each entry that it makes or leaves. A link to a fragment does not.
  addEventListener("popstate", ({ state }) => state?.name && !isStaying() && onReturn());
  addEventListener("pageshow", ({ persisted }) => persisted && !isStaying() && onReturn());
}
