/**
 * The script of the printable document. Its address names what to print, such as `print.html#4` for
 * four slides per sheet, so that a link or a program can choose it.
 */
import { find, findAll, make } from "../shared/make.js";
import { arrange } from "../reader/arrange.js";
import { hangLines } from "../reader/code_lines.js";
import { continueDiagrams, flowDiagrams, narrowDiagrams } from "./diagrams.js";
import { keepPhotosSmall } from "./photos.js";
import { addEnding, takeAnswer } from "./sheets.js";
import { restoreSizes, shrinkToSheets, shrinkToWidth } from "./whole.js";

/** The rest of a wrapped line of code is indented by at most this many characters. */
const HANG_MAX = 28;
/** The width of A4 within its margins. Letter is wider. */
const PAPER_WIDTH = "182mm";

const choices = findAll("[name=print]");
const style = /** @type {CSSStyleSheet} */ (document.styleSheets[0]);
/** The position of the rules for the paper. */
const last = style.cssRules.length;

keepPhotosSmall();

// Paper has no steps, so it marks the lines of all of them.
for (const line of findAll("[data-marked]")) line.classList.add("marked");
for (const block of findAll(".caption pre")) hangLines(block, HANG_MAX);

const cards = new Set(findAll("[data-answer-to]").map(({ dataset }) => dataset.answerTo));
/** The parts whose contents depend on the choice, each with an untouched copy. */
const originals = findAll(".sheet, .solutions")
  .filter((part) => cards.has(part.id) || find(".question, .mermaid, [data-answer-to]", part))
  .map((part) => [part, part.cloneNode(true)]);

/** The slides without a drawn picture. */
const sheets = () =>
  findAll(".sheet:not(.cover, .opening, .run, .diagram)")
    .filter((sheet) => !find(":scope > svg, :scope > .algorithm", sheet));

/** Arranges some of them as on the screen. @param {HTMLElement[]} chosen */
function arrangeSheets(chosen) {
  // Several slides per sheet are the same slides, made smaller by the style.
  document.body.dataset.print = "slides";
  for (const sheet of chosen) {
    const text = find(":scope > .caption", sheet) || make("div", {});
    arrange(sheet, text, () => roomOn(sheet));
    if (narrowDiagrams(sheet)) arrange(sheet, text, () => roomOn(sheet));
  }
}

/** The room below the headline. @param {HTMLElement} sheet */
function roomOn(sheet) {
  const title = find("h1", sheet);
  const { marginBottom } = getComputedStyle(title);
  const { paddingLeft, paddingBottom } = getComputedStyle(sheet);
  const above = title.offsetTop + title.offsetHeight + parseFloat(marginBottom);
  return {
    width: sheet.clientWidth - 2 * parseFloat(paddingLeft),
    height: sheet.clientHeight - above - parseFloat(paddingBottom),
  };
}

/** Shrinks the tables and formulas that are wider than A4, which a script cannot measure. */
function shrinkToPaper() {
  const { style: main } = find(".paper > main");
  Object.assign(main, { width: PAPER_WIDTH, padding: "0" });
  shrinkToWidth(findAll(".sheet > .caption"));
  main.cssText = "";
}

/**
 * Takes the answers off the questions for students. If they were only invisible, screen readers
 * and the text of a PDF file would still tell them.
 */
function removeAnswers() {
  for (const question of findAll(".sheet > .question")) {
    question.setAttribute("role", "heading");
    question.setAttribute("aria-level", "1");
    const headline = find("h1", question.parentElement);
    headline.setAttribute("aria-hidden", "true");
    headline.replaceChildren();
  }
  for (const answer of findAll("[data-answer-to]")) {
    const card = document.getElementById(answer.dataset.answerTo);
    if (card) answer.replaceChildren(...takeAnswer(card));
  }
}

/** Undoes what the previous choice has done to the sheets. */
function restoreSheets() {
  for (const copy of findAll(".sheet[data-copy], .sheet > .ending")) copy.remove();
  for (const [part, original] of originals) {
    part.replaceChildren(...original.cloneNode(true).childNodes);
  }
}

/**
 * Shows what was chosen, and turns the paper. A style cannot do that in every browser.
 *
 * The paper is the reader's own. Only `synod pdf`, which has no printer, names one.
 */
function show() {
  const { value, dataset, classList } = choices.find((choice) => choice.checked);

  restoreSheets();
  restoreSizes();
  if (value === "quiz") removeAnswers();
  if (classList.contains("several")) findAll(".has-ending").forEach(addEnding);
  // Each sheet takes a layout of the whole document, and plain text that flows needs none.
  const needsSizes = (/** @type {HTMLElement} */ sheet) =>
    value !== "all" || find("img, math, table, pre, .mermaid", sheet);
  arrangeSheets(sheets().filter(needsSizes));
  if (value === "all") {
    delete document.body.dataset.print;
    for (const sheet of sheets()) {
      delete sheet.dataset.room;
      // These were fitted to the much larger text of a slide.
      for (const part of [sheet, ...findAll("pre, table", sheet)]) part.style.cssText = "";
    }
    findAll(".sheet").forEach(flowDiagrams);
    shrinkToPaper();
  } else {
    findAll(".sheet").forEach(continueDiagrams);
    document.body.dataset.print = value;
    findAll(".solutions").forEach(flowDiagrams);
    shrinkToSheets(findAll(".sheet:not(.run, .diagram)"));
    shrinkToWidth(findAll(":is(.notes, .solutions) .caption"));
  }

  while (style.cssRules[last]) style.deleteRule(last);

  const { paper = "" } = document.documentElement.dataset;
  if (value !== "all") {
    const [turned, length] =
      dataset.wide === undefined ? ["portrait", "height"] : ["landscape", "width"];
    style.insertRule(`@page { size: ${paper} ${turned}; margin: 0 }`, last);
    // The sheets are as long as A4. Letter is shorter.
    const isShorter = `@media print and (max-${length}: 1100px)`;
    style.insertRule(`${isShorter} { .paper > main { zoom: 0.94 } }`, last);
  } else if (paper) style.insertRule(`@page { size: ${paper} }`, last);
}

/** Chooses what the address names. */
function read() {
  const asked = location.hash.slice(1);
  for (const choice of choices) if (choice.value === asked) choice.checked = true;
  show();
}

for (const choice of choices) {
  choice.addEventListener("change", () => {
    history.replaceState(null, "", `#${choice.value}`);
    show();
  });
}
addEventListener("hashchange", read);
find("[data-do=print]")?.addEventListener("click", () => print());
find("fieldset")?.removeAttribute("hidden");
document.documentElement.dataset.ready = "";
read();
