/**
 * Fits the text of a slide into the room below its headline. It has its normal size, one of two
 * larger ones if it leaves much of the room free, and a smaller one only if it does not fit. The
 * sizes come from the style.
 *
 * @import { Size } from "./images.js"
 * @typedef {{ main: HTMLElement, text: HTMLElement }} Text
 */
import { find, findAll } from "../shared/make.js";
import { hangLines } from "./code_lines.js";

/** The parts of the room that a text may fill in the largest size, and in the next one. */
const FILLED_MOST = [0.65, 0.85];
/** A text grows to at most this part of the size of its headline. */
const OF_HEADLINE = 0.92;
/** Each size that is tried is this part of the one before. */
const STEP = 0.94;
/** Below this part of its normal size, a long text has two columns. */
const IN_COLUMNS = 0.8;
/** Formulas, tables and code that are wider than their place get smaller, down to this part. */
const NARROWEST = 0.4;
/** Images within a text shrink faster than its letters: by this power of their size. */
const SHRINKING = 1.5;
/** Lines of code that would have to be smaller than this are broken instead. */
const CODE_NARROWEST = 0.6;
/** On a phone, broken code has letters of this many pixels, so that most words stay whole. */
const PHONE_CODE_PX = 12;
/** There, the rest of a broken line is indented by at most this many characters. */
const PHONE_HANG_MAX = 16;
/** The part of the room that an image within a text may fill. */
const IMAGE_HEIGHT = 0.92;
/** Before diagrams get less than this part of the room, the words around them shrink. */
const DIAGRAMS_LEAST = 0.65;
/** A diagram of which this part fits gets smaller letters rather than scroll. */
const NEARLY_ALL = 0.88;

/**
 * Arranges this slide, and again whenever its room changes.
 * @param {typeof fitText} arrange
 */
export function startArranging(arrange) {
  const main = find(".plain main");
  const text = find(".plain .under");
  // A host may have blocked the style.
  if (!main || !text || !numberOf(main, "--normal")) return;

  const draw = () => arrange(main, text, () => roomOn(main));
  addEventListener("resize", draw);
  // The headline gets narrower when a panel opens, and higher when a font has loaded.
  new ResizeObserver(draw).observe(find("h1", main));
  draw();
}

/**
 * Fits a text that has the slide to itself.
 * @param {HTMLElement} main
 * @param {HTMLElement} text
 * @param {() => Size} room How large the room below the headline is.
 */
export function fitText(main, text, room) {
  const slide = { main, text };
  const { width, height } = measureRoom(slide, room);
  if (isEmpty(text)) return show(slide, "alone", 0);

  // Lines with formulas or with indentation must not wrap.
  const isProse = !text.querySelector("pre, table, math, img, h2, [data-box], .columns, figure")
    && !/\n[\u00a0\u2003]/.test(`${text.textContent}`);
  const sizes = sizesOf(slide);
  for (const [nth, size] of sizes.entries()) {
    const most = height * (FILLED_MOST[nth] ?? 1);
    const counts = isProse && isSmall(main, size) ? [1, 2] : [1];
    const columns = counts.find((count) => set(slide, size, width, count) <= most);
    // The largest size is not worth a point that runs over its line.
    if (nth === 0 && findAll("li", text).some((item) => item.offsetHeight > 2 * size)) continue;
    if (columns) return show(slide, "above", size, columns);
  }
  show(slide, "long", sizes[sizes.length - 1]);
}

/** @param {HTMLElement} text */
export const isEmpty = (text) => !text.textContent?.trim() && !text.querySelector("img");

/** Returns the room, and lets the style use the sizes that are tried from now on. */
export function measureRoom(/** @type {Text} */ { main, text }, /** @type {() => Size} */ room) {
  main.dataset.room ||= "long";
  const place = room();
  text.style.setProperty("--height", `${IMAGE_HEIGHT * place.height}px`);
  return place;
}

/**
 * Shows the text in the size that has been chosen. `room` says where the images are.
 * @type {(slide: Text, room: string, size: number, columns?: number) => void}
 */
export function show(slide, room, size, columns) {
  const { main, text } = slide;
  main.dataset.room = room;
  text.style.width = "";
  // Beside images, the text has all the width that they leave.
  set(slide, size, text.clientWidth, columns);
  text.style.width = "";
}

/** A number that the style has chosen. @type {(main: HTMLElement, name: string) => number} */
const numberOf = (main, name) => parseFloat(getComputedStyle(main).getPropertyValue(name));

/** The room between the headline and the controls. @type {(main: HTMLElement) => Size} */
function roomOn(main) {
  const { paddingLeft, paddingRight, paddingBottom } = getComputedStyle(main);
  const [title, controls] = ["h1", ".controls"].map((part) => find(part, main));
  const { marginBottom } = getComputedStyle(title);
  const above = title.offsetTop + title.offsetHeight + parseFloat(marginBottom);
  const below = controls.offsetHeight + parseFloat(paddingBottom);
  return {
    width: main.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight),
    height: innerHeight - above - below,
  };
}

/** The font sizes to try: two large ones, the normal one, and smaller. @param {Text} slide */
export function sizesOf({ main }) {
  const [few, normal, least] = ["--few", "--normal", "--least"].map((name) =>
    numberOf(main, name) * remOf());
  const sizes = [few, (few + normal) / 2];
  for (let size = normal; size > least; size *= STEP) sizes.push(size);
  return [...sizes, least];
}

/** @type {(main: HTMLElement, size: number) => boolean} */
const isSmall = (main, size) =>
  size < IN_COLUMNS * numberOf(main, "--normal") * remOf();

/** The length of a `rem` in pixels. */
const remOf = () => parseFloat(getComputedStyle(document.documentElement).fontSize);

/**
 * Sets the text in a font size and a width, and returns the height that it needs.
 * @param {Text} slide
 * @param {number} size
 * @param {number} width
 */
export function set({ main, text }, size, width, columns = 1) {
  const normal = numberOf(main, "--normal") * remOf();
  // A long headline is smaller. Below it, only the space between the lines grows.
  const headline = parseFloat(getComputedStyle(find("h1", main)).fontSize);
  const most = Math.max(normal, OF_HEADLINE * headline);
  main.style.setProperty("--size", `${Math.min(size, most)}px`);
  main.style.setProperty("--spacing", `${Math.max(1, 1.5 + 2.5 * (size / normal - 1))}`);
  main.style.setProperty("--columns", columns > 1 ? `${columns}` : "auto");
  text.style.setProperty("--scale", `${Math.min(1, size / normal) ** SHRINKING}`);
  text.style.width = `${width}px`;

  /** @type {NodeListOf<HTMLElement>} */
  const parts = text.querySelectorAll("math, table, pre");
  for (const part of parts) Object.assign(part.style, { fontSize: "", whiteSpace: "" });
  for (const part of parts) {
    const scale = placeOf(part) / Math.max(part.scrollWidth, part.getBoundingClientRect().width);
    const isWrapped = part.matches("pre") && scale < CODE_NARROWEST;
    if (isWrapped) {
      part.style.whiteSpace = "pre-wrap";
      if (!matchMedia("screen and (max-width: 30rem)").matches) continue;
      part.style.fontSize = `${PHONE_CODE_PX}px`;
      hangLines(part, PHONE_HANG_MAX);
    } else if (scale < 1) {
      // Code is smaller than the text around it, so the size of its letters counts and not an `em`.
      const letters = parseFloat(getComputedStyle(part).fontSize);
      part.style.fontSize = `${letters * Math.max(NARROWEST, 0.98 * scale)}px`;
    }
  }
  if (find(".mermaid", text)) leaveRoomForDiagrams(text);
  // What only screen readers get has no width.
  const isTooNarrow = findAll(".columns :is(p, li, h2):not(.unseen *)", text).some((block) =>
    block.scrollWidth > block.clientWidth + 1);
  return isTooNarrow ? Infinity : text.offsetHeight;
}

/** Gives sequence diagrams the height that the words leave. @param {HTMLElement} text */
function leaveRoomForDiagrams(text) {
  const diagrams = findAll(".mermaid", text);
  const height = parseFloat(text.style.getPropertyValue("--height")) / IMAGE_HEIGHT;
  const rows = new Set(diagrams.map((diagram) => diagram.closest(".columns") ?? diagram));
  for (const diagram of diagrams) diagram.classList.remove("nearly-fits");
  text.style.setProperty("--room", `${height}px`);
  const excess = text.offsetHeight - height;
  const highest = Math.max(...diagrams.map((diagram) => diagram.offsetHeight));
  const room = Math.max(highest - excess / rows.size - 2, (DIAGRAMS_LEAST * height) / rows.size);
  text.style.setProperty("--room", `${room}px`);
  for (const diagram of diagrams) {
    diagram.classList.toggle("nearly-fits", room > NEARLY_ALL * diagram.scrollHeight);
  }
}

/** The width of the block around an element. @type {(part: Element) => number} */
const placeOf = ({ parentElement: around }) =>
  around ? around.clientWidth || placeOf(around) : Infinity;
