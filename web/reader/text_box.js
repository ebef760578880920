/**
 * Looks after text that is too long for its box below a picture. On a phone, the page grows by what
 * the box lacks. Elsewhere the box scrolls, shows that, and lets the keyboard reach it.
 */
import { boxOf, find, findAll } from "../shared/make.js";

/** A box that is this much too low only cuts the space below its last line, in pixels. */
const SLACK = 3;
/** A sentence and its buttons may cover the picture up to this part of the window's height. */
const COVERED_MAX = 0.6;
/** Buttons that take more of it, such as a form, follow the text instead of covering it. */
const BUTTONS_MAX = 0.45;

const BOX = ".pictured:not(.cover) .said";

/** Keeps the attributes and the properties that `pictured.css` reads up to date. */
export function watchTextBox() {
  const box = find(BOX);
  if (!box) return;

  box.addEventListener("scroll", () => markScrolling(box));
  addEventListener("scroll", () => markPageEnd(box), { passive: true });
  // Browsers report an error if an observer resizes what it observes.
  const observer = new ResizeObserver(() => requestAnimationFrame(fitTextBox));
  const observeAll = () => {
    for (const part of findAll(".under, .under > *, .said > *, .controls")) observer.observe(part);
  };
  observeAll();
  for (const parent of [box, find(".under")]) {
    new MutationObserver(observeAll).observe(parent, { childList: true });
  }
  // Until it is measured, a long caption on a phone lies over the buttons.
  fitTextBox();
}

/** Does so at once. Returns how far down the page shows text, or infinity if the box scrolls. */
export function fitTextBox() {
  const box = find(BOX);
  if (!box) return Infinity;
  const growsPage = getComputedStyle(box).overflowY === "visible";
  const lengths = measure(box);
  const { style } = find("main");
  for (const [name, pixels] of Object.entries(lengths)) {
    style.setProperty(`--${name}`, growsPage ? `${pixels}px` : "");
  }
  const overflows = growsPage && lengths.more > 0;
  find(".under").toggleAttribute("data-overflows", overflows);
  find(".under").toggleAttribute("data-buttons-stay", overflows && lengths["buttons-height"] > 0);
  markScrolling(box);
  markPageEnd(box);
  return growsPage ? topOfControls() - buttonsHeight() : Infinity;
}

/** The height of the buttons and verdicts below the text. */
const buttonsHeight = () => findAll(".said ~ *").reduce((sum, row) => sum + boxOf(row).height, 0);

/** Whether the band sticks to the window while the page scrolls. */
export const staysInView = () => getComputedStyle(find(".under")).position === "sticky";

/** That height, if they stay in view in front of the text. */
const coveredHeight = () =>
  staysInView() && buttonsHeight() <= BUTTONS_MAX * innerHeight ? buttonsHeight() : 0;

const topOfControls = () => innerHeight - boxOf(find(".controls")).height;

/** Returns the lengths with which the page grows. @param {HTMLElement} box */
function measure(box) {
  const { top, width, height } = boxOf(box);
  const style = getComputedStyle(box);
  const status = find("[role=status]", box);
  const text = Math.max(...[...box.children].map((child) => boxOf(child).bottom)) - top;
  const more = text > height + SLACK ? Math.ceil(text - height) : 0;

  // A sentence stays in view as a whole, with a line for the sign if more follows.
  const isSentence = status.dataset.length === "1" || !!find(".under.running");
  const withSign = Math.min(text, boxOf(status).height + parseFloat(style.lineHeight));
  const sentence = isSentence ? withSign : 0;
  const kept = Math.max(height, Math.min(sentence, COVERED_MAX * innerHeight - buttonsHeight()));
  return {
    more,
    "picture-excess": measureExcess(box),
    "may-hide": Math.max(0, height + more - kept),
    "text-width": width - 2 * parseFloat(style.paddingLeft),
    "buttons-height": coveredHeight(),
    "controls-height": boxOf(find(".controls")).height,
  };
}

/** How much too high a picture is that stands beside the box. @param {HTMLElement} box */
function measureExcess(box) {
  // A slide may show the rules of a protocol in its place.
  const stage = find("main > .stage");
  if (!stage) return 0;
  const [text, picture] = [box, stage].map(boxOf);
  const height = picture.height + parseFloat(getComputedStyle(stage).marginTop);
  const middle = picture.left + picture.width / 2;
  const isBeside = middle < text.left || middle > text.right;
  return isBeside ? Math.max(0, height - topOfControls()) : 0;
}

/** Says whether the text goes on behind the buttons or the controls. @param {HTMLElement} box */
function markPageEnd(box) {
  const band = find(".under");
  const end = topOfControls() - coveredHeight();
  const isCut = () => boxOf(box).top < end && boxOf(box).top + box.scrollHeight > end + SLACK;
  band.toggleAttribute("data-goes-on", band.matches("[data-overflows]") && isCut());
}

/** Says whether the box scrolls, and how far it has. @param {HTMLElement} box */
function markScrolling(box) {
  const { scrollTop, scrollHeight, clientHeight, style } = box;
  const scrolls = scrollHeight > clientHeight + SLACK && !find(".under[data-overflows]");
  box.toggleAttribute("data-scrolls", scrolls);
  if (!scrolls) return box.removeAttribute("tabindex");

  box.tabIndex = 0;
  const end = scrollTop + clientHeight;
  style.setProperty("--is-above", scrollTop > SLACK ? "1" : "0");
  style.setProperty("--is-below", end < scrollHeight - SLACK ? "1" : "0");
  style.setProperty("--seen-from", `${(100 * scrollTop) / scrollHeight}%`);
  style.setProperty("--seen-to", `${(100 * end) / scrollHeight}%`);
}
