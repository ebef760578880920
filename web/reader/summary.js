/** Makes the *More* of the last slide the last step of the deck. */
import { find } from "../shared/make.js";
import { word } from "../shared/words.js";
import { DO } from "./actions.js";
import { drawForward, LEAVING, SUMMARY } from "./go.js";
import { inTalk, shareScrolling, tellTalk } from "./talk.js";

/** How far one press scrolls, as a part of the visible height. */
const PAGE = 0.85;

/**
 * Returns a function to call whenever the panel shows or hides *More*.
 * @type {(open: () => void, close: () => void) => (isShown: boolean) => void}
 */
export function startSummary(open, close) {
  const summary = find(":root:not([data-embed]) #more.summary");
  if (!summary) return () => {};

  let isOpen = false;
  /** Whether the forward button has led to it. The panel may also be open from an earlier slide. */
  let isReached = false;
  const isInView = () => isOpen && summary.getBoundingClientRect().top < innerHeight;

  // Once it has been closed, the button leads to the next lesson, if there is one.
  const isDue = () => (isReached ? !isOpen && !find("nav [rel=next][href]") : !isInView());
  // A clicker has no other way to reach the end of a long one.
  const hasMore = () =>
    isOpen && summary.scrollTop + summary.clientHeight < summary.scrollHeight - 2;
  summary.addEventListener("scroll", drawForward);

  DO.summary = () => {
    if (summary.matches(".reached")) return;
    isReached = true;
    // Only now may it take the whole slide. A reader who merely explores still needs the picture.
    summary.classList.add("reached");
    open();
    // In a narrow window, the panel is below the slide.
    summary.parentElement.scrollIntoView();
  };
  // The window of a talk would otherwise open it again on the next visit to this slide.
  LEAVING.push(() => inTalk && summary.matches(".reached") && close());

  SUMMARY.label = () => (isDue() ? word("summary") : hasMore() ? word("continue_run") : "");
  SUMMARY.next = () => {
    if (hasMore()) {
      summary.scrollTop += PAGE * summary.clientHeight;
      shareScrolling();
      return true;
    }
    if (!isDue()) return false;
    DO.summary();
    tellTalk({ tab: "summary" });
    find("h2", summary).focus({ preventScroll: true });
    return true;
  };
  SUMMARY.prev = () => {
    const closes = isReached && isOpen;
    isReached = false;
    if (closes) close();
    return closes;
  };

  return (isShown) => {
    isOpen = isShown;
    if (!isShown) summary.classList.remove("reached");
    drawForward();
  };
}
