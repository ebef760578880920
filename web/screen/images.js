/**
 * Turns images, logos and displayed formulas into pictures, and collects their files.
 *
 * @import { Shape } from "./types.js"
 */
import { find, findAll, make } from "../shared/make.js";
import { rasterize } from "../paper/photos.js";
import { toLine } from "./formulas.js";
import { contentFrameOf, frameOf, linkOf, zoomOf } from "./measure.js";

/** How many pixels a drawing and a formula get for each one on the sheet. */
const [DRAWING_SCALE, FORMULA_SCALE] = [1.5, 4];
/** The room around a formula for strokes that stick out of it. */
const FORMULA_MARGIN = 8;

/** The files of all pictures so far. @type {{ format: string, data: string }[]} */
export const images = [];
/** Their positions in that list, by their data URL. @type {Map<string, number>} */
const indices = new Map();

/** Adds a file unless it is known, and returns its position. @param {string} url */
function addImage(url) {
  const known = indices.get(url);
  if (known !== undefined) return known;
  const comma = url.indexOf(",");
  const [head, body] = [url.slice(0, comma), url.slice(comma + 1)];
  const bytes = () => body.replace(/[^\0-\x7f]+/g, encodeURIComponent)
    .replace(/%([\da-f]{2})/gi, (_, hex) => String.fromCharCode(parseInt(hex, 16)));
  const data = head.endsWith(";base64") ? body : btoa(bytes());
  indices.set(url, images.length);
  return images.push({ format: head.split(/[/+;]/)[1], data }) - 1;
}

/**
 * The files of an image that is shown at a size.
 * @type {(image: HTMLImageElement, size: number[]) => { image: number, svg?: number }}
 */
function filesOf(image, size) {
  const { src, naturalWidth, naturalHeight } = image;
  if (src.startsWith("data:image/svg")) {
    const isFormula = image.matches(".displayed");
    const scale = isFormula ? FORMULA_SCALE : DRAWING_SCALE;
    const raster = addImage(rasterize(image, size.map((length) => scale * length)));
    // Only browsers draw HTML and MathML inside an SVG, and PowerPoint may draw such colours black.
    const isPortable = !isFormula
      && !/<foreignObject|rgba\(|hsla\(|[:"' ]transparent\b|background-color/.test(decode(src));
    return { image: raster, svg: isPortable ? addImage(src) : undefined };
  }

  // Not every program turns a photo as its Exif data says, and older ones read no WebP or AVIF.
  const isJpeg = src.startsWith("data:image/jpeg");
  const isKept = /^data:image\/(jpeg|png|gif)/.test(src)
    && !decode(src).includes(isJpeg ? "Exif\0" : "eXIf");
  const type = isJpeg ? "image/jpeg" : "image/png";
  return { image: addImage(isKept ? src : rasterize(image, [naturalWidth, naturalHeight], type)) };
}

/** The contents of a data URL, as far as they are ASCII. @param {string} url */
function decode(url) {
  const [head, body] = url.split(",", 2);
  return head.endsWith(";base64") ? atob(body) : url.replace(/%3C/gi, "<");
}

/** @type {(image: HTMLImageElement) => Shape[]} */
export function measureImage(image) {
  let frame = contentFrameOf(image);
  const [x, y, width, height] = frame;
  if (!image.naturalWidth || !width || !height) return [];

  // A drawing without a size of its own gets one from its attributes.
  const ratio = Number(image.getAttribute("width")) / Number(image.getAttribute("height"))
    || image.naturalWidth / image.naturalHeight;
  const { objectFit } = getComputedStyle(image);
  const shown = Math[objectFit === "cover" ? "max" : "min"](width, height * ratio);
  const size = objectFit === "fill" ? [width, height] : [shown, shown / ratio];
  const cut = [1 - width / size[0], 1 - height / size[1]].map((part) => Math.max(0, part / 2));
  if (objectFit !== "cover") {
    frame = [x + (width - size[0]) / 2, y + (height - size[1]) / 2, ...size];
  }

  const picture = { ...filesOf(image, size), crop: [...cut, ...cut] };
  const name = image.matches(".displayed") ? "Formula" : "Picture";
  return [{ name, description: image.alt, frame, picture, link: linkOf(image) }];
}

/** An image that fills its sheet. @type {(backdrop: Element) => Shape[]} */
export function measureBackdrop(backdrop) {
  const shapes = measureImage(find("img", backdrop));
  // A page from a PDF has its text and its links in a layer above it.
  const lines = findAll("text", backdrop).map((line) => line.textContent.trim());
  if (shapes.length && lines.length) shapes[0].description = lines.join("\n");
  const links = findAll("a[href]", backdrop).map((link) => ({
    name: "Link",
    description: link.getAttribute("aria-label"),
    frame: frameOf(link),
    // Only a shape with a fill can be clicked inside.
    fill: [255, 255, 255, 0],
    link: linkOf(link),
  }));
  return [...shapes, ...links];
}

/** An image of a formula, with the styles that it has on the page. @param {HTMLElement} formula */
function drawFormula(formula) {
  const [, , width, height] = frameOf(formula)
    .map((length) => length / zoomOf(formula) + 2 * FORMULA_MARGIN);
  const { color, fontSize } = getComputedStyle(formula);
  const copy = /** @type {HTMLElement} */ (formula.cloneNode(true));
  Object.assign(copy.style, { color, fontSize, margin: `${FORMULA_MARGIN}px` });
  const rules = [...document.styleSheets[0].cssRules].map((rule) => rule.cssText)
    .filter((rule) => /\b(math|mtd|menclose)\b/.test(rule));
  const style = make("style", {}, rules.join(""));
  const markup = new XMLSerializer().serializeToString(make("div", {}, style, copy));
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}">`
    + `<foreignObject width="100%" height="100%">${markup}</foreignObject></svg>`;

  const line = toLine(formula);
  for (const index of findAll("sub, sup", line)) {
    const isLong = index.textContent.length > 1;
    index.prepend(`${index.matches("sub") ? "_" : "^"}${isLong ? "(" : ""}`);
    index.append(isLong ? ")" : "");
  }
  const src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  const image = make("img", { class: "displayed", src, alt: `${line.textContent}` });
  image.style.cssText = `display:block;width:${width}px;height:${height}px;max-width:none;`
    + `max-height:none;margin:${-FORMULA_MARGIN}px auto`;
  return image;
}

/** Replaces what PowerPoint can only show as an image, and leaves the layout as it is. */
export function replaceWithImages() {
  for (const formula of findAll(".sheet math")) {
    formula.style.width = "max-content";
    const place = make("div", {}, make("figure", {}, drawFormula(formula)));
    const { marginTop, marginBottom } = getComputedStyle(formula);
    Object.assign(place.style, { display: "flow-root", marginTop, marginBottom });
    find("figure", place).style.margin = "0";
    formula.replaceWith(place);
  }
  for (const logo of findAll(".logo")) {
    const [, src] = /^url\("(.*)"\)$/.exec(getComputedStyle(logo).backgroundImage) ?? [];
    const image = make("img", { src: src ?? "", alt: "" });
    image.style.cssText = "display:block;width:100%;height:100%;object-fit:contain";
    logo.append(image);
  }
}
