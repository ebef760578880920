/**
 * The script of the sheets in the shape of a screen. It fits their texts, and then a browser can
 * print them. At `#pptx`, it also measures them for PowerPoint, and replaces the page with JSON.
 */
import { find, findAll, make } from "../shared/make.js";
import { continueDiagrams } from "../paper/diagrams.js";
import { keepPhotosSmall } from "../paper/photos.js";
import { addStagesOfCode, copySheet, takeAnswer } from "../paper/sheets.js";
import { shrinkToSheets } from "../paper/whole.js";
import { measureAccent, measureBlock } from "./blocks.js";
import { fitSlide } from "./fit.js";
import { replaceInlineFormulas } from "./formulas.js";
import { images, replaceWithImages } from "./images.js";
import { colourOf } from "./measure.js";
import { notesOf, prepareTexts } from "./text.js";

/** The colours of the theme in PowerPoint's order: texts and backgrounds, then accents. */
const THEME = "ink paper muted quiet client proposer acceptor learner server alarm".split(" ");

/** Fits all slides, and adds sheets for what they show one after the other. */
function fitSlides() {
  for (const card of findAll("[data-card] > .sheet:first-child")) {
    const back = copySheet(card);
    if (takeAnswer(card).length) card.after(back);
  }
  findAll("article").forEach(fitSlide);
  findAll(".sheet").forEach(continueDiagrams);
  shrinkToSheets(findAll(".sheet"));
  findAll(".sheet").forEach(addStagesOfCode);
}

/** @param {HTMLElement} sheet */
function measureSheet(sheet) {
  // Screen readers follow this order, except that an image behind the texts has to come first.
  const parts = [
    ".backdrop", "h1", ".drawing", ".rule", ".algorithm", ".images", ".caption", "header", "footer",
  ];
  const shapes = parts.flatMap((selector) => {
    const part = find(`:scope > ${selector}`, sheet);
    const measured = part ? measureBlock(part) : [];
    // LibreOffice draws every placeholder as a rectangle.
    const text = measured.find((shape) => shape.name === "Text" && !shape.geometry);
    if (text && selector === "h1") Object.assign(text, { name: "Title", placeholder: "title" });
    if (text && selector === ".caption") text.placeholder = "body";
    return measured;
  });
  shapes.unshift(...measureAccent(find("h1", sheet)));
  const notes = find(":scope > aside", /** @type {Element} */ (sheet.parentElement));
  const cover = sheet.matches(".cover, .text-cover");
  return { cover, shapes, notes: notes ? notesOf(notes) : [] };
}

function measureDeck() {
  const probe = document.body.appendChild(make("i", {}));
  const colours = THEME.map((name) => {
    probe.style.color = `var(--${name})`;
    return colourOf(getComputedStyle(probe).color) ?? [255, 255, 255, 255];
  });
  return {
    title: document.title,
    author: find("meta[name=author]")?.content,
    language: document.documentElement.lang,
    colours,
    slides: findAll(".sheet").map(measureSheet),
    images,
  };
}

/** Replaces the page with a result, as serde reads it. @param {object} result */
function report(result) {
  const json = JSON.stringify(result).replace(/</g, "\\u003c");
  document.documentElement.replaceChildren(make("script", { type: "application/json" }, json));
}

if (location.hash === "#pptx") {
  addEventListener("error", ({ message }) => report({ Err: message }));
  document.documentElement.dataset.pptx = "";
  replaceInlineFormulas();
  prepareTexts();
  fitSlides();
  // The browser writes out the page once it has loaded, and that waits for these images, too.
  replaceWithImages();
  addEventListener("load", () => report({ Ok: measureDeck() }));
} else {
  fitSlides();
  keepPhotosSmall();
}
