/**
 * Shrinks what would scroll on a screen until it is whole, because paper cannot scroll. The slides
 * that become hard to read are listed in `data-too-small` on the root, where `synod` finds them.
 */
import { boxOf, findAll } from "../shared/make.js";

/** What shrinks on a slide. The headline does only if that is not enough. */
const BODY = ":scope > :is(.caption, .lead, .images, .algorithm, .answers)";
const HEADLINE = ":scope > :is(h1, .question)";
/** The blocks whose contents must not stick out at their sides. */
const COLUMNS = ".caption, .caption :is(pre, .columns > div)";
/** A cell of 65,536 bytes still fits with this zoom. */
const ZOOM_LEAST = 0.01;
/** So many halvings find the largest zoom within 1 %. */
const HALVINGS = 9;
/** Smaller letters than these, of 8 pt, are hard to read. */
const LEGIBLE_PX = 32 / 3;

/**
 * @typedef {object} Job
 * @property {HTMLElement} sheet
 * @property {HTMLElement[]} parts what may shrink
 * @property {() => boolean} isWhole
 */

/** @param {Element} block */
const isTooWide = (block) => block.scrollWidth > block.clientWidth + 1;

/** Whether nothing sticks out of a sheet that has a fixed size. @param {HTMLElement} sheet */
function fitsOn(sheet) {
  const { bottom, height } = boxOf(sheet);
  const edge = (parseFloat(getComputedStyle(sheet).paddingBottom) * height) / sheet.offsetHeight;
  // The lower part of the edge belongs to the footer.
  const end = bottom - 0.75 * edge + 1;
  return findAll(":scope > :not(header, footer, .backdrop)", sheet)
    .every((part) => !part.getClientRects().length || boxOf(part).bottom <= end)
    && !findAll(COLUMNS, sheet).some(isTooWide)
    && findAll(":scope > .steps", sheet).every((it) => it.scrollHeight <= it.clientHeight + 1);
}

/** @type {(job: Job, zoom: number) => void} */
function setZoom({ parts }, zoom) {
  for (const part of parts) part.style.zoom = zoom < 1 ? `${zoom}` : "";
}

/**
 * Finds the largest zoom for each job. All take their steps together, because every step lays out
 * the whole document. Returns the jobs that no zoom helps.
 * @param {Job[]} jobs
 */
function shrink(jobs) {
  const cut = jobs.filter((job) => !job.isWhole());
  for (const job of cut) setZoom(job, ZOOM_LEAST);
  const hopeless = cut.filter((job) => !job.isWhole());
  for (const job of hopeless) setZoom(job, 1);

  const ranges = cut.filter((job) => !hopeless.includes(job))
    .map((job) => ({ job, fits: ZOOM_LEAST, fails: 1 }));
  const middleOf = (/** @type {typeof ranges[0]} */ range) => Math.sqrt(range.fits * range.fails);
  for (let step = 0; step < HALVINGS; step += 1) {
    for (const range of ranges) setZoom(range.job, middleOf(range));
    for (const range of ranges) range[range.job.isWhole() ? "fits" : "fails"] = middleOf(range);
  }
  for (const { job, fits } of ranges) setZoom(job, fits);
  return hopeless;
}

/** Adds the slides whose letters are too small to the list. @param {Job[]} jobs */
function listIllegible(jobs) {
  /** @param {HTMLElement} block */
  const isIllegible = (block) => block.offsetHeight
    && (parseFloat(getComputedStyle(block).fontSize) * boxOf(block).width) / block.offsetWidth
      < LEGIBLE_PX;
  const { dataset } = document.documentElement;
  const pages = new Set(dataset.tooSmall?.split(" "));
  for (const { sheet, parts } of jobs) {
    // A short slide is small only because many share a sheet, and splitting it would not help.
    if (sheet.dataset.room !== "long" && !parts.some((part) => part.style.zoom)) continue;
    const blocks = parts.flatMap((part) => [part, ...findAll("p, li, pre, td", part)]);
    const page = sheet.closest("[id]")?.id;
    if (page && blocks.some(isIllegible)) dataset.tooSmall = [...pages.add(page)].join(" ");
  }
}

/** Undoes all shrinking. */
export function restoreSizes() {
  delete document.documentElement.dataset.tooSmall;
  for (const part of findAll("[style*=zoom]")) part.style.zoom = "";
}

/** Makes the contents of sheets with a fixed size fit. @param {HTMLElement[]} sheets */
export function shrinkToSheets(sheets) {
  const jobs = sheets.map((sheet) =>
    ({ sheet, parts: findAll(BODY, sheet), isWhole: () => fitsOn(sheet) }));
  shrink(shrink(jobs).map((job) =>
    ({ ...job, parts: [...job.parts, ...findAll(HEADLINE, job.sheet)] })));
  listIllegible(jobs);
}

/** Makes texts narrow enough that may continue on the next page. @param {HTMLElement[]} texts */
export function shrinkToWidth(texts) {
  const jobs = texts.map((text) => ({
    sheet: /** @type {HTMLElement} */ (text.parentElement),
    parts: findAll("table, math[display=block]", text),
    isWhole: () => ![text, ...findAll(COLUMNS, text)].some(isTooWide),
  }));
  shrink(jobs.filter(({ parts }) => parts.length));
  listIllegible(jobs);
}
