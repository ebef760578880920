/** Converts the formulas and symbols in pasted HTML, whose letters alone mean something else. */
import { make } from "../../make.js";

/** The outermost elements of a formula in KaTeX, MathJax, Wikipedia and plain MathML. */
const FORMULAS = ".katex-display, .katex, mjx-container, .mwe-math-element, math, "
  + "script[type^='math/tex']";
/** What MathJax 2 draws beside its script. */
const DRAWN = ".MathJax, .MathJax_Preview, .MathJax_Display, .MathJax_SVG, .MathJax_CHTML";

/** For each font, runs of symbols by the code of the first one. */
const SYMBOL_FONTS = /** @type {Record<string, Record<number, string>>} */ ({
  symbol: {
    0x21: "!∀#∃%&∋()∗+,−./0123456789:;<=>?≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_‾",
    0x61: "αβχδεφγηιϕκλμνοπθρστυϖωξψζ{|}∼",
    0xa1: "ϒ′≤⁄∞ƒ♣♦♥♠↔←↑→↓°±″≥×∝∂•÷≠≡≈…⏐⎯↵ℵℑℜ℘⊗⊕∅∩∪⊃⊇⊄⊂⊆∈∉∠∇®©™∏√⋅¬∧∨⇔⇐⇑⇒⇓◊⟨®©™∑",
    0xe9: "⌈⎢⌊",
    0xf1: "⟩∫",
    0xf9: "⌉⎥⌋",
  },
  wingdings: {
    0x4a: "☺😐☹",
    0x6c: "●❍■□",
    0xa7: "▪",
    0xd8: "➢",
    0xdf: "←→↑↓↖↗↙↘←→↑↓↖↗↙↘⇦⇨⇧⇩⇔⇕",
    0xfb: "✗✓☒☑",
  },
});

/** Replaces each formula with one that the editor knows. @param {HTMLElement} body */
export function convertFormulas(body) {
  for (const script of body.querySelectorAll("script[type^='math/tex']")) {
    while (script.previousElementSibling?.matches(DRAWN)) script.previousElementSibling.remove();
  }
  for (const element of body.querySelectorAll(FORMULAS)) {
    const math = element.closest("math") ?? element.querySelector("math");
    const source = element.closest("script") ?? math?.querySelector("annotation[encoding$=tex i]");
    const written = source?.textContent ?? (math && toLatex(math)) ?? "";
    const latex = written.replace(/(^|[^\\])%.*/g, "$1").replace(/\s+/g, " ").trim()
      .replace(/^\{\\(?:display|text)style (.*?) ?\}$/, "$1");
    if (!body.contains(element) || !latex) continue;
    const isBlock = element.matches(".katex-display, [type*=display]")
      || math?.getAttribute("display") === "block";
    const data = { "data-latex": latex, "data-delimiter": isBlock ? "$$" : "$" };
    element.replaceWith(make("span", { class: "text-formula", ...data }, latex));
  }
}

/** For MathML that does not bring its source. @type {(element: Element) => string} */
function toLatex(element) {
  const parts = [...element.children].map(toLatex);
  const [first, second, third] = parts.map((part) => `{${part}}`);
  const text = `${element.textContent}`.trim().replace(/[\u2061-\u2064]/g, "")
    .replace(/[{}#$%&_\\]/g, (sign) => (sign === "\\" ? "\\backslash " : `\\${sign}`));
  switch (element.localName) {
    case "mi": return /^\p{L}{2}/u.test(text) ? `\\operatorname{${text}}` : text;
    case "mn": case "mo": return text;
    case "mtext": return `\\text{${text}}`;
    case "msub": return `${first}_${second}`;
    case "msup": return `${first}^${second}`;
    case "msubsup": case "munderover": return `${first}_${second}^${third}`;
    case "munder": return `\\underset${second}${first}`;
    case "mover": {
      const accent = { "^": "hat", "~": "tilde", "¯": "overline", "―": "overline" }[parts[1]];
      return `\\${accent ?? `overset${second}`}${first}`;
    }
    case "mfrac":
      return parseFloat(`${element.getAttribute("linethickness")}`) === 0
        ? `\\begin{matrix}${first}\\\\${second}\\end{matrix}` : `\\frac${first}${second}`;
    case "msqrt": return `\\sqrt{${parts.join("")}}`;
    case "mroot": return `\\sqrt[${parts[1]}]${first}`;
    case "mfenced":
      return [element.getAttribute("open") ?? "(", parts, element.getAttribute("close") ?? ")"]
        .join("");
    case "mtable": return `\\begin{matrix}${parts.join("\\\\")}\\end{matrix}`;
    case "mtr": return parts.join("&");
    case "annotation-xml": case "mphantom": return "";
    default: return parts.join("");
  }
}

/**
 * Office writes a symbol as a Latin letter in a font of symbols, or as that letter plus 0xF000.
 * @type {(body: HTMLElement, notices: Set<string>) => void}
 */
export function convertSymbols(body, notices) {
  const texts = document.createTreeWalker(body, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const node = texts.currentNode;
    const font = fontOf(node.parentElement).split(",")[0].replace(/["']/g, "").toLowerCase();
    if (!/^(symbol|webdings|wingdings( \d)?)$/.test(font)) continue;
    const runs = Object.entries(SYMBOL_FONTS[font] ?? {});
    node.nodeValue = `${node.nodeValue}`.replace(/[!-~¡-ÿ\uf021-\uf0ff]/g, (letter) => {
      const code = letter.charCodeAt(0) & 0xff;
      const symbol = runs.map(([start, run]) => [...run][code - Number(start)]).find(Boolean);
      if (!symbol) notices.add("A symbol could not be pasted, and is shown as □.");
      return symbol ?? "□";
    });
  }
}

/** @type {(element: HTMLElement | null) => string} */
const fontOf = (element) => (element
  ? element.style?.fontFamily || element.getAttribute("face") || fontOf(element.parentElement)
  : "");
