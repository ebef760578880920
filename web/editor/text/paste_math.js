/** Converts the formulas in pasted HTML to those of the editor, which are written in LaTeX. */
import { make } from "../../shared/make.js";
import { mathmlToLatex } from "./mathml.js";

/** MathJax 2 keeps the source of a formula in a script. */
const MATHJAX_SOURCE = "script[type^='math/tex']";
/** What MathJax 2 draws before that script. */
const MATHJAX_OUTPUT = ".MathJax, .MathJax_Preview, .MathJax_Display, .MathJax_SVG, .MathJax_CHTML";
/** The outermost elements of a formula in KaTeX, MathJax, Wikipedia and plain MathML. */
const FORMULAS =
  `.katex-display, .katex, mjx-container, .mwe-math-element, math, ${MATHJAX_SOURCE}`;

/** From an unescaped % to the end of the line. It captures the character before the %. */
const LATEX_COMMENT = /(^|[^\\])%.*/g;
/** Wikipedia wraps a formula in `{\displaystyle …}` or `{\textstyle …}`. */
const STYLE_WRAPPER = /^\{\\(?:display|text)style (.*?) ?\}$/;

/**
 * Replaces each formula with one that the editor knows.
 * @param {HTMLElement} body
 */
export function convertFormulas(body) {
  removeMathJaxOutput(body);

  for (const formula of body.querySelectorAll(FORMULAS)) {
    // The selectors also match inside a formula that has just been replaced.
    if (!body.contains(formula)) continue;

    const mathml = formula.closest("math") ?? formula.querySelector("math");
    const latex = normalizeLatex(readLatex(formula, mathml));
    if (!latex) continue;

    const isBlock = formula.matches(".katex-display, [type*=display]")
      || mathml?.getAttribute("display") === "block";
    const attributes = {
      class: "text-formula",
      "data-latex": latex,
      "data-delimiter": isBlock ? "$$" : "$",
    };
    formula.replaceWith(make("span", attributes, latex));
  }
}

/** @param {HTMLElement} body */
function removeMathJaxOutput(body) {
  for (const script of body.querySelectorAll(MATHJAX_SOURCE)) {
    while (script.previousElementSibling?.matches(MATHJAX_OUTPUT)) {
      script.previousElementSibling.remove();
    }
  }
}

/**
 * Returns the source that a formula brings with it, or else a translation of its MathML.
 * @type {(formula: Element, mathml: Element | null) => string}
 */
function readLatex(formula, mathml) {
  const source = formula.closest("script") ?? mathml?.querySelector("annotation[encoding$=tex i]");
  if (source) return source.textContent;
  return mathml ? mathmlToLatex(mathml) : "";
}

/**
 * Puts a formula on one line. Its comments have to go first, or they would swallow the rest.
 * @param {string} latex
 */
function normalizeLatex(latex) {
  const withoutComments = latex.replace(LATEX_COMMENT, "$1");
  const oneLine = withoutComments.replace(/\s+/g, " ").trim();
  return oneLine.replace(STYLE_WRAPPER, "$1");
}
