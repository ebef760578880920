/** Turns a slide that changes on the screen into sheets, which cannot change. */
import { find, findAll } from "../shared/make.js";

/** Copies a sheet without its anchor and its bookmark. @param {HTMLElement} sheet */
export function copySheet(sheet) {
  const copy = /** @type {HTMLElement} */ (sheet.cloneNode(true));
  copy.removeAttribute("id");
  copy.dataset.copy = "";
  for (const heading of findAll("h1, h2", copy)) heading.setAttribute("role", "none");
  return copy;
}

/**
 * Gives a slide a copy of the last frame of its story, for the layouts that leave stories out.
 * @param {Element} sheet
 */
export function addEnding(sheet) {
  // A short story is on the sheet of its slide. Any other follows it, and numbers its frames.
  let last = sheet;
  while (last.nextElementSibling?.matches(".run")) last = last.nextElementSibling;
  const frame = find(":scope > figure:last-of-type", last);
  // A deck's own template may leave the frames out.
  if (!frame) return;

  const ending = /** @type {HTMLElement} */ (frame.cloneNode(true));
  if (last !== sheet) find("figcaption > b", ending)?.remove();
  find(".rule", ending)?.remove();
  ending.className = "ending";
  sheet.append(ending);
}

/**
 * Takes the answer off a flash card: all blocks that appear later. Returns them in copies of the
 * lists and columns around them.
 * @type {(card: Element) => Element[]}
 */
export const takeAnswer = (card) =>
  [...card.children].flatMap((part) => {
    if (part.matches("[data-step]")) return [card.removeChild(part)];
    // The steps of a diagram in the question belong to the question.
    const inner = part.matches(".mermaid, svg") ? [] : takeAnswer(part);
    if (!inner.length || part.matches(".caption")) return inner;
    const around = /** @type {Element} */ (part.cloneNode());
    around.append(...inner);
    return [around];
  });

/** Adds a sheet for each step that marks other lines of code. @param {HTMLElement} sheet */
export function addStagesOfCode(sheet) {
  /** @type {(code: Element, stage: number) => void} */
  const mark = (code, stage) => {
    for (const line of findAll("[data-marked]", code)) {
      line.classList.toggle("marked", line.dataset.marked.split(" ").includes(`${stage}`));
    }
  };
  const codes = findAll("[data-stages]", sheet);
  for (const code of codes) mark(code, 0);

  let last = sheet;
  codes.forEach((code, index) => {
    for (let stage = 1; stage < Number(code.dataset.stages); stage += 1) {
      const next = copySheet(last);
      mark(findAll("[data-stages]", next)[index], stage);
      last.after(next);
      last = next;
    }
  });
}
