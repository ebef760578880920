/**
 * Turns the formulas within lines into ordinary text with italics and indices, because an image
 * cannot flow with a line in PowerPoint. A fraction becomes `(a + b)/c`.
 */
import { findAll, make } from "../shared/make.js";

/** The operators that have a space on both sides. */
const SPACED =
  /^[-+−±∓×÷·⋅∗=≠<>≤≥≈≡∼≺≻⪯⪰≪≫∈∉∋⊂⊃⊆⊇⊑∪∩∖∧∨⊕⊗→←↔⇒⇐⇔⟹⟺⟶↦⊢⊨∣∥≔:]/u;
/** The accents, each with the character that combines with the letter before it. */
const ACCENTS = new Map([
  ["^ˆ\u0302", "\u0302"],
  ["~˜\u0303", "\u0303"],
  ["¯‾_\u0304\u0305\u0332", "\u0305"],
  ["→\u20d7", "\u20d7"],
  ["˙\u0307", "\u0307"],
]);
/** The letters of Unicode that are bold or italic in themselves. Few fonts have them. */
const BOLD = /[\u{1d400}-\u{1d433}\u{1d468}-\u{1d49b}\u{1d7ce}-\u{1d7d7}]/u;
const ITALIC = /[\u{1d434}-\u{1d49b}\u{1d6e2}-\u{1d71b}ℎ]/u;
/** Those without serifs, and those of a typewriter. */
const UPRIGHT = /[\u{1d5a0}-\u{1d6a3}]/u;
/** The parts of a formula that are set without spaces. */
const INDICES = ":is(msub, msup, msubsup, munder, mover, munderover) > :not(:first-child)";

/** @typedef {(Node | string)[]} Parts */

/** An operator with the spaces around it. @type {(operator: Element, text: string) => string} */
function spaceOperator(operator, text) {
  // A name such as `log` says where it has no space, and the sign after it where it has one.
  const isName = /^\p{L}{2}/u.test(text);
  const [left, right] = ["lspace", "rspace"].map((side) =>
    (parseFloat(operator.getAttribute(side) ?? `${Number(isName)}`) ? "\u00a0" : ""));
  if (isName || !text) return left + text + right;
  if (operator.closest(INDICES)) return text;

  const before = operator.previousElementSibling;
  const isSign = /[-+−±]/.test(text)
    && (!before || before.localName === "mo" && !/[\p{Pe}|′!]/u.test(`${before.textContent}`));
  return SPACED.test(text) && !isSign ? ` ${text} ` : text.replace(/[,;]/, "$& ");
}

/** The parts of a name, a number, a text or an operator. @type {(token: Element) => Parts} */
function convertToken(token) {
  const text = `${token.textContent}`.replace(/[\u2061-\u2064]|\ufe00/g, "");
  if (token.localName === "mo") return [spaceOperator(token, text)];

  const isVariable = token.localName === "mi" && /^[\p{Script=Latin}α-ω]$/u.test(text)
    && token.getAttribute("mathvariant") !== "normal";
  const isStyled = [BOLD, ITALIC, UPRIGHT].some((letters) => letters.test(text));
  let part = /** @type {Node | string} */ (isStyled ? text.normalize("NFKC") : text);
  if (isVariable || ITALIC.test(text)) part = make("i", {}, part);
  return [BOLD.test(text) ? make("b", {}, part) : part];
}

/** Whether it is one name or number, with any indices. @type {(part: Element) => boolean} */
function isAtom({ localName, children, textContent }) {
  if (!children.length) return !/\S\s+\S/.test(`${textContent}`);
  if (/^m(sub|sup|subsup|over)$/.test(localName)) return isAtom(children[0]);
  if (localName !== "mrow") return false;
  return children.length === 1 ? isAtom(children[0]) : /^\([^()]*\)$/.test(`${textContent}`);
}

/** A part with brackets, unless it is an atom. @param {Element} element */
const bracketed = (element) =>
  (isAtom(element) ? convert(element) : ["(", ...convert(element), ")"]);

/**
 * Whether a neighbour of a fraction or a root could be read as a part of it: `2 ½`, `½ n`, `√2 x`.
 * @type {(element: Element, side: "previous" | "next") => boolean}
 */
function hasFactor(element, side) {
  const parent = /** @type {Element} */ (element.parentElement);
  if (/^m(sub|sup|subsup)$/.test(parent.localName)) return !element.previousElementSibling;
  if (!/^m(ath|row|td|sqrt|style|padded)$/.test(parent.localName)) return false;
  const neighbour = element[`${side}ElementSibling`];
  if (!neighbour) return hasFactor(parent, side);
  const sign = neighbour.localName === "mo" ? `${neighbour.textContent}` : "";
  const isEdge = (side === "next" ? /[\p{Pe},;]/u : /[\p{Ps},;]/u).test(sign);
  return !isEdge && (!SPACED.test(sign) || /[×÷·⋅∗]/.test(sign));
}

/** Text has one level of indices. @type {(name: "sub" | "sup", index: Element) => Node} */
function script(name, index) {
  return index.parentElement?.closest(INDICES)
    ? make("span", {}, name === "sub" ? "_" : "^", ...bracketed(index))
    : make(name, {}, ...convert(index));
}

/** A part with an accent or a line. @type {(base: Element, sign: string) => Parts} */
function accented(base, sign) {
  const isLine = sign === "\u0305" || sign === "\u0332";
  const isLetter = [...`${base.textContent}`].length === 1;
  // Two lines in the same place would look like one.
  if (!isLine || base.matches("mover, munder") || base.querySelector("mover, munder")) {
    return isLetter ? [...convert(base), sign] : ["(", ...convert(base), ")", sign];
  }
  const span = make("span", {}, ...convert(base));
  const texts = document.createTreeWalker(span, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    texts.currentNode.nodeValue = `${texts.currentNode.nodeValue}`.replace(/./gu, `$&${sign}`);
  }
  return [span];
}

/** @type {(element: Element) => Parts} */
function convertFraction(element) {
  const [top, bottom] = [...element.children].map(bracketed);
  const hasLine = parseFloat(`${element.getAttribute("linethickness")}`) !== 0;
  if (!hasLine) return [...top, ", ", ...bottom];
  const parts = [...top, "/", ...bottom];
  const isFactor = hasFactor(element, "previous") || hasFactor(element, "next");
  return isFactor ? ["(", ...parts, ")"] : parts;
}

/** A binomial coefficient as `C(n, k)`. @type {(element: Element) => Parts | undefined} */
function convertBinomial({ children: [open, fraction, close, more] }) {
  const isBinomial = open?.textContent === "(" && close && !more && fraction.matches("mfrac")
    && parseFloat(`${fraction.getAttribute("linethickness")}`) === 0;
  if (!isBinomial) return undefined;
  const [top, bottom] = [...fraction.children].map(convert);
  return ["C(", ...top, ", ", ...bottom, ")"];
}

/** @type {(element: Element, inside: Element[]) => Parts} */
function convertRoot(element, inside) {
  const isSimple = inside.length === 1 && isAtom(inside[0]);
  const parts = isSimple ? ["√", ...join(inside, "")] : ["√(", ...join(inside, ""), ")"];
  const degree = element.localName === "mroot" ? [script("sup", element.children[1])] : [];
  const isFactor = hasFactor(element, "next") || degree[0] && hasFactor(element, "previous");
  return isFactor ? ["(", ...degree, ...parts, ")"] : [...degree, ...parts];
}

/** @type {(elements: Element[], separator: string) => Parts} */
const join = (elements, separator) =>
  elements.flatMap((element, index) => [index ? separator : "", ...convert(element)]);

/** @type {(element: Element) => Parts} */
function convertLayout(element) {
  const children = [...element.children];
  const [base, first, second] = children;
  const accent = first?.localName === "mo"
    && [...ACCENTS].find(([signs]) => signs.includes(`${first.textContent}`));

  switch (element.localName) {
    case "mi": case "mn": case "mo": case "mtext": return convertToken(element);
    case "msub": return [...convert(base), script("sub", first)];
    case "munder":
      return accent ? accented(base, "\u0332") : [...bracketed(base), script("sub", first)];
    case "mover":
      return accent ? accented(base, accent[1]) : [...bracketed(base), script("sup", first)];
    case "msup":
      return [...convert(base), /^[′″]$/.test(`${first.textContent}`) ? `${first.textContent}`
        : script("sup", first)];
    case "msubsup": case "munderover":
      return [...convert(base), script("sub", first), script("sup", second)];
    case "mfrac": return convertFraction(element);
    case "msqrt": return convertRoot(element, children);
    case "mroot": return convertRoot(element, [base]);
    case "mtable": return join(children, "; ");
    case "mtr": return join(children, "\u2003");
    case "menclose":
      return [make(element.getAttribute("notation") === "box" ? "b" : "s", {}, ...convert(base))];
    case "mspace": return [element.getBoundingClientRect().width > 0 ? "\u00a0" : ""];
    case "annotation": case "mphantom": return [];
    default: return join(children, "");
  }
}

/** The parts of any element of a formula, in its colour. @type {(element: Element) => Parts} */
function convert(element) {
  const span = make("span", {}, ...(convertBinomial(element) ?? convertLayout(element)));
  const { color } = getComputedStyle(element);
  if (color === getComputedStyle(element.parentElement ?? element).color) {
    return [...span.childNodes];
  }
  span.style.color = color;
  return [span];
}

/** A formula as one line of text. @param {Element} formula */
export function toLine(formula) {
  const line = make("var", { class: "formula" }, ...convert(formula));
  line.style.fontStyle = "normal";
  line.normalize();
  return line;
}

/** Replaces all formulas that do not stand on a line of their own, and all in notes and tables. */
export function replaceInlineFormulas() {
  const formulas = findAll("math:not([display=block]), aside math, table math");
  // Reading all of them first saves laying out the page again after each.
  const lines = formulas.map(toLine);
  formulas.forEach((formula, index) => formula.replaceWith(lines[index]));
}
