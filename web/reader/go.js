/** Navigation from slide to slide. */
import { pageOfLink } from "../shared/links.js";
import { find } from "../shared/make.js";
import { leave } from "../shared/pressed.js";
import { root } from "../shared/root.js";
import { fill, word } from "../shared/words.js";
import { isRightToLeft } from "./actions.js";
import { endsOf, isMissing, numberOf, pageOf, states } from "./deck.js";
import { tool } from "./ink.js";
import { say } from "./say.js";
import { shouldStay, stay } from "./stay.js";
import { hereNumber, inTalk, isAbove, tellTalk } from "./talk.js";

/**
 * The link to the next or previous slide. It has no address if the slide does not allow it.
 * @type {(rel: "next" | "prev") => HTMLAnchorElement | null}
 */
const way = (rel) => find(`nav a[rel=${rel}]`);

/**
 * Moves within a slide, which come before moving to another one. Each function goes one beat
 * further or back, and returns whether there was one. The player replaces them. They get the click
 * on the link, if there was one.
 * @type {Record<string, (click?: MouseEvent) => boolean>}
 */
export const WITHIN = { next: () => false, prev: () => false };

/**
 * The message if the slide does not allow going on or back, or if there is none after it.
 * @param {"next" | "prev"} rel
 */
function refusal(rel) {
  if (rel === "prev") return word("leads_no_way_back");
  const isLast = hereNumber() === endsOf(states()).last;
  return isLast ? word("last_slide") : word("leads_no_further");
}

/** @param {"next" | "prev"} rel */
function refuse(rel) {
  // The page around an embedded slide may be a talk, which must get the next key.
  if (root.dataset.embed === "" && parent !== window) parent.focus();
  else say(refusal(rel));
}

/** Follows a link, like a click on it. @type {(rel: "next" | "prev") => void | undefined} */
export const follow = (rel) => way(rel)?.click();

/** What to do before the reader goes to another page. @type {((page: string) => unknown)[]} */
export const LEAVING = [];

/**
 * The summary of the last slide, which comes between its steps and the next lesson.
 * @type {{ label: () => string, next: () => boolean, prev: () => boolean }}
 */
export const SUMMARY = { label: () => "", next: () => false, prev: () => false };

/** The words for the next move within the slide, if there is one. */
let labelWithin = "";
/** The words that the forward link has, before a browser translates them. */
let shownLabel = word("next");
/** A deck's own template may have other words, which then stay. */
const hasOwnLabel = way("next")?.firstChild?.nodeValue?.trim() !== shownLabel;

/**
 * Shows whether a link leads on within the slide, and not to another one.
 * @type {(rel: "next" | "prev", isOpen: boolean, label?: string) => void}
 */
export function markWay(rel, isOpen, label = word("continue_run")) {
  const link = way(rel);
  if (rel === "next") {
    labelWithin = isOpen ? label : "";
    drawForward();
  } else if (link) enable(link, isOpen);
}

/** @type {(link: HTMLAnchorElement, isOpen: boolean) => void} */
function enable(link, isOpen) {
  if (link.hasAttribute("href")) return;
  link.ariaDisabled = `${!isOpen}`;
  // Without an address, the keyboard can neither reach a link nor follow it.
  if (isOpen) link.tabIndex = 0;
  link.onkeydown = ({ key }) => void (key === "Enter" && link.click());
}

/** Quietens the forward link while the slide waits for the reader. @param {boolean} isWaiting */
export const markWaiting = (isWaiting) => find(".controls")?.classList.toggle("waits", isWaiting);

/** Says on the forward link where it leads. */
export function drawForward() {
  const link = way("next");
  if (!link) return;
  const label = labelWithin || SUMMARY.label();
  enable(link, !!label);

  if (hasOwnLabel || shownLabel === (label || word("next"))) return;
  shownLabel = label || word("next");
  // A translation may have put an element in the place of the text.
  link.firstChild?.replaceWith(`${shownLabel} `);
  link.classList.toggle("worded", !!label && label !== word("continue_run"));
}

/**
 * Opens another page of the deck. If possible, this page stays open below it.
 * @param {string} page
 */
export function visit(page) {
  for (const does of LEAVING) does(page);
  if (tellTalk({ go: page })) return;
  if (shouldStay(page)) return stay(page);
  leave();
  location.href = page;
}

/** Goes to the next slide, even if this one has beats left. */
export function skip() {
  const link = way("next");
  if (link?.href) visit(pageOfLink(link) || `${link.getAttribute("href")}`);
  else say(refusal("next"));
}

/**
 * Makes clicks on the links move by one beat if possible, and show a message if there is nowhere to
 * go.
 */
export function watchWays() {
  for (const rel of /** @type {const} */ (["next", "prev"])) {
    way(rel)?.addEventListener("click", (event) => {
      const order = rel === "next" ? [WITHIN, SUMMARY] : [SUMMARY, WITHIN];
      if (order.some((part) => part[rel](event))) event.preventDefault();
      else if (!way(rel)?.href) refuse(rel);
    });
  }
}

/** Whether a finger is moving on. */
let isSwiping = false;

/** Follows links to other pages. The browser replaces this page, unless it is in full screen. */
export function watchLinks() {
  addEventListener("click", (event) => {
    const link = /** @type {HTMLAnchorElement | null} */ (
      /** @type {Element} */ (event.target).closest?.("a[href]"));
    const isInNewTab = event.ctrlKey || event.metaKey || event.shiftKey || link?.target;
    const href = `${link?.getAttribute("href")}`;
    if (!link || event.defaultPrevented || isInNewTab || href.startsWith("#")) return;
    // The page stays when another program opens.
    if (link.protocol === "mailto:") {
      if (tellTalk({ mail: link.href })) event.preventDefault();
      return;
    }

    for (const does of LEAVING) does(pageOfLink(link));
    // The same slide in another language shows the same moment.
    if (link.hreflang) link.hash = location.hash;

    const page = link.hreflang ? "" : pageOfLink(link);
    const isByHand = event.isTrusted || isSwiping;
    // The frame is only for the slides of this deck.
    if (isAbove && (isByHand || !page)) tellTalk({ do: "follow", page, to: link.href });
    else if (page && (inTalk || !isByHand || document.fullscreenElement)) visit(page);
    else return page ? leave() : undefined;
    event.preventDefault();
  });
}

/**
 * Goes to the slide with this number; returns a message if that is not possible.
 * @param {number} asked
 */
export function jump(asked) {
  const number = numberOf(states(), asked);
  const here = hereNumber();
  if (number === here) return fill(word("here_already"), { n: number });
  const missing = isMissing(states(), number);
  if (missing) return missing;

  const rel = number > here ? "next" : "prev";
  const link = way(rel);
  if (link && !link.href) return refusal(rel);
  visit(pageOf(states(), number));
  return "";
}

/**
 * Goes to the first or the last slide; returns a message if that is not possible.
 * @param {"first" | "last"} end
 */
export const jumpTo = (end) => jump(endsOf(states())[end]);

/** A frame has no zoom of its own, so this asks the window around it, if that allows it. */
function isZoomed() {
  try {
    return Number(top?.visualViewport?.scale) > 1.01;
  } catch {
    return false;
  }
}

/** Whether an element is in something such as a wide table. @param {Element | null} element */
function scrollsSideways(element) {
  // A table may instead make the whole page wider.
  const table = element?.closest("table");
  if (table && table.offsetWidth > find("main").clientWidth) return true;
  for (; element; element = element.parentElement) {
    const isWide = element.scrollWidth > element.clientWidth + 2;
    if (isWide && /auto|scroll/.test(getComputedStyle(element).overflowX)) return true;
  }
  return false;
}

/**
 * Makes a swipe across the page go on or back, unless it drags something into view, there are two
 * fingers on the page, or the finger is a pointer or a pen.
 */
export function watchSwipes() {
  /** @type {Touch | null} */
  let start = null;

  addEventListener(
    "touchstart",
    (event) => {
      const [finger] = event.touches;
      const target = /** @type {Element} */ (event.target);
      const isOther = target.closest("dialog, .controls, [popover], [role=tablist]");
      const isDrag = isZoomed() || scrollsSideways(target);
      start = event.touches.length > 1 || isDrag || isOther || tool ? null : finger;
    },
    { passive: true },
  );

  addEventListener("touchend", (event) => {
    const [finger] = event.changedTouches;
    if (!start || event.touches.length) return;

    const x = finger.clientX - start.clientX;
    const y = finger.clientY - start.clientY;
    const isOn = isRightToLeft ? x > 0 : x < 0;
    isSwiping = true;
    if (Math.abs(x) > 60 && Math.abs(x) > 2 * Math.abs(y)) follow(isOn ? "next" : "prev");
    isSwiping = false;
    start = null;
  });
}
