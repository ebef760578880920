/**
 * Turns photos into upright JPEG files. A browser copies only those into a PDF file, and stores all
 * other images without loss, which makes a photo ten times as large. The build marks these photos.
 */
import { findAll, make } from "../shared/make.js";

/** The longer side of an image that is drawn anew has at most this many pixels. */
const PIXELS_MOST = 2560;

/** What replaces each photo, by its URL. @type {Map<string, string>} */
const replacements = new Map();

/** @type {(image: HTMLImageElement, size: number[]) => HTMLCanvasElement} */
function draw(image, size) {
  const scale = Math.min(1, PIXELS_MOST / Math.max(...size));
  const [width, height] = size.map((length) => Math.max(1, Math.round(length * scale)));
  const canvas = make("canvas", { width: `${width}`, height: `${height}` });
  canvas.getContext("2d")?.drawImage(image, 0, 0, width, height);
  return canvas;
}

/**
 * Draws an image as a file.
 * @type {(image: HTMLImageElement, size: number[], type?: string) => string}
 */
export function rasterize(image, size, type = "image/png") {
  return draw(image, size).toDataURL(type, 0.92);
}

/** @param {HTMLCanvasElement} canvas */
function isOpaque(canvas) {
  const bytes = canvas.getContext("2d")?.getImageData(0, 0, canvas.width, canvas.height).data ?? [];
  for (let alpha = 3; alpha < bytes.length; alpha += 4) if (bytes[alpha] < 255) return false;
  return true;
}

/** @param {EventTarget | null} image */
function replacePhoto(image) {
  if (!(image instanceof HTMLImageElement) || !image.complete || !image.naturalWidth) return;
  const { src, naturalWidth, naturalHeight } = image;
  // A page that is opened from disk may show other files, but not read their pixels.
  if (!image.hasAttribute("data-redraw") || src.startsWith("file:")) return;
  image.removeAttribute("data-redraw");
  if (!replacements.has(src)) {
    const canvas = draw(image, [naturalWidth, naturalHeight]);
    replacements.set(src, isOpaque(canvas) ? canvas.toDataURL("image/jpeg", 0.85) : src);
  }
  const replacement = replacements.get(src) ?? src;
  if (replacement !== src) image.src = replacement;
}

/** Replaces the photos of the page, also those that load later. */
export function keepPhotosSmall() {
  document.addEventListener("load", ({ target }) => replacePhoto(target), true);
  findAll("img").forEach(replacePhoto);
}
