/**
 * Arranges the texts and images of a slide in the room below its headline. Images are beside or
 * below the text, whichever makes them larger.
 */
import { find, findAll } from "../shared/make.js";
import { fitText, isEmpty, measureRoom, set, show, sizesOf } from "./fit_text.js";
import { areaOf, enlarged } from "./images.js";

/** Up to this many words are few. */
const FEW_WORDS = 12;
/** Before images get less than this part of the area that they would have alone, text shrinks. */
const IMAGES_LEAST = 0.4;
/** Images below or above a text must be this much larger than beside it to be worth it. */
const WORTH = 1.15;
/** How wide a text beside images can be, as parts of the room. */
const BESIDE = [0.4, 0.48];
/** The same, if the author has chosen a side and the text does not fit otherwise. */
const BESIDE_MOST = 0.6;
/** How many times as large as it is a photo can be drawn before it looks blurred. */
const ENLARGED = 3;

/**
 * @typedef {import("./images.js").Size} Size
 * @typedef {import("./images.js").Image} Image
 * @typedef {{
 *   main: HTMLElement, text: HTMLElement, pictures: HTMLElement | null, images: Image[],
 * }} Slide
 * @typedef {{ room: string, size: number, images: Size[], width?: number }} Layout
 *   With the width that the images take beside the text.
 */

/**
 * Arranges a slide, on the screen or on paper.
 * @param {HTMLElement} main
 * @param {HTMLElement} text
 * @param {() => Size} room How large the room below the headline is.
 */
export function arrange(main, text, room) {
  const pictures = find(".images", main);
  const slide = { main, text, pictures, images: imagesIn(pictures) };
  if (!slide.images.length) return fitText(main, text, room);

  const { room: place, size, images, width = 0 } = bestLayout(slide, measureRoom(slide, room));
  drawImages(pictures, images);
  // Beside a text, images that stand above each other would otherwise claim the width of one row.
  pictures.style.width = /left|right/.test(place) ? `${width}px` : "";
  show(slide, place, size);
}

/** The images of a slide with their own sizes. @type {(pictures: Element | null) => Image[]} */
const imagesIn = (pictures) =>
  [...(pictures?.querySelectorAll("img") || [])].map((image) => {
    const [width, height] = ["width", "height"].map((name) => Number(image.getAttribute(name)));
    const isDrawing = image.src.startsWith("data:image/svg");
    return { width, height, below: 0, most: isDrawing ? Infinity : ENLARGED * height };
  });

/**
 * Finds out how everything on the slide is as large as possible.
 * @param {Slide} slide
 * @param {Size} room
 * @returns {Layout}
 */
function bestLayout(slide, room) {
  const share = Number(slide.pictures?.dataset.width) / 100 || 1;
  const alone = sized(slide, { ...room, width: share * room.width });
  if (isEmpty(slide.text)) return { room: "alone", size: 0, images: alone };

  // Larger type takes room from the images, so only a few words get it, and never the largest.
  const words = `${slide.text.textContent}`.trim().split(/\s+/).length;
  const sizes = sizesOf(slide).slice(words <= FEW_WORDS ? 1 : 2);
  const least = sizes[sizes.length - 1];
  const bestAt = (/** @type {number} */ size) =>
    layouts(slide, size, room).sort((one, other) => worth(other) - worth(one))[0];

  // Text does not shrink for an area that the images cannot get, as on a side of a wide slide.
  const reachable = areaOf(bestAt(least)?.images ?? []);
  const usual = IMAGES_LEAST * areaOf(alone);
  const wanted = Math.min(usual, Math.max(reachable, usual / 4));
  for (const size of sizes) {
    const best = bestAt(size);
    if (best && areaOf(best.images) >= wanted) return best;
  }
  const images = sized(slide, { width: room.width, height: room.height / 2 });
  return { room: "long", size: least, images };
}

/**
 * The sizes of the images in a place, with the words below them.
 * @param {Slide} slide
 * @param {Size} place
 */
function sized({ main, pictures, images }, place) {
  const gap = parseFloat(getComputedStyle(main).columnGap);
  let sizes = enlarged(images, place, gap);
  if (!pictures?.querySelector("figure")) return sizes;

  // Below a smaller image, the same words need more lines.
  for (let tries = 0; tries < 3 && sizes.length; tries += 1) {
    drawImages(pictures, sizes);
    const withWords = findAll("img", pictures).map((image, nth) => {
      const words = /** @type {HTMLElement | null} */ (image.nextElementSibling);
      return { ...images[nth], below: words?.matches("figcaption") ? words.offsetHeight : 0 };
    });
    sizes = enlarged(withWords, place, gap);
  }
  return sizes;
}

/** @type {(pictures: Element | null, sizes: Size[]) => void} */
function drawImages(pictures, sizes) {
  // A window may be too low for any image.
  if (!sizes.length) return;

  pictures?.querySelectorAll("img").forEach((image, nth) => {
    const [width, height] = [sizes[nth].width, sizes[nth].height].map((length) =>
      `${Math.floor(length)}px`);
    Object.assign(image.style, { width, height });
    if (image.parentElement?.matches("figure")) image.parentElement.style.width = width;
  });
}

/** How good a layout is. @type {(layout: Layout) => number} */
const worth = ({ room, images }) =>
  areaOf(images) * (room === "left" || room === "right" ? WORTH : 1);

/**
 * The ways in which a text of this size and the images fit into the room.
 * @param {Slide} slide
 * @param {number} size
 * @param {Size} room
 * @returns {Layout[]}
 */
function layouts(slide, size, room) {
  const { main, pictures } = slide;
  const isFollowing = pictures?.dataset.follow !== undefined;
  const asked = pictures?.dataset.side;
  const isUpright = room.width < room.height;
  const all = [];

  const height = set(slide, size, room.width);
  if (height <= room.height && (!asked || isUpright)) {
    const place = { width: room.width, height: room.height - height };
    all.push({ room: isFollowing ? "below" : "above", size, images: sized(slide, place) });
  }
  if (isUpright) return all;

  const gap = parseFloat(getComputedStyle(main).columnGap);
  const share = Number(pictures?.dataset.width) / 100;
  for (const part of share ? [1 - share] : [...BESIDE, ...(asked ? [BESIDE_MOST] : [])]) {
    const width = part * room.width - (share ? gap : 0);
    if (set(slide, size, width) > room.height) continue;
    const place = { width: room.width - width - gap, height: room.height };
    const way = asked || (isFollowing ? "right" : "left");
    const sizes = sized(slide, place);
    const inOneRow = sizes.reduce((sum, image) => sum + image.width + gap, -gap);
    const widest = Math.max(...sizes.map((image) => image.width));
    const isStacked = inOneRow > place.width + 1;
    const taken = share ? place.width : isStacked && sizes.length === 2 ? widest : inOneRow;
    all.push({ room: way, size, images: sizes, width: Math.min(taken, place.width) });
  }
  return all;
}
