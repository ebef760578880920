/**
 * Turns photos into upright JPEG files. A browser copies only those into a PDF file, and stores all
 * other images without loss, which makes a photo ten times as large.
 */
import { findAll, make } from "../shared/make.js";

/** The longer side of an image that is drawn anew has at most this many pixels. */
const PIXELS_MOST = 2560;
/** How many base64 digits of a file are searched for its metadata. */
const HEAD_LENGTH = 200_000;
/** Exif's entries that turn or mirror a photo, in both byte orders. */
const TURNS = [2, 3, 4, 5, 6, 7, 8].flatMap((turn) => [
  String.fromCharCode(1, 18, 0, 3, 0, 0, 0, 1, 0, turn),
  String.fromCharCode(18, 1, 3, 0, 1, 0, 0, 0, turn, 0),
]);

/** What replaces each photo, by its data URL. @type {Map<string, string>} */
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

/** Whether a file is a photo that a browser cannot copy into a PDF file. @param {string} url */
export function isInflated(url) {
  const [prefix, format] = /^data:image\/(jpeg|webp|avif);base64,/.exec(url) ?? [];
  if (!prefix) return false;
  const head = atob(url.slice(prefix.length, prefix.length + HEAD_LENGTH));
  if (format === "jpeg") return TURNS.some((entry) => head.includes(entry));
  // A lossless WebP file is probably a screenshot, which JPEG would blur.
  return format === "avif" || !head.includes("VP8L");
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
  if (!isInflated(src)) return;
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
