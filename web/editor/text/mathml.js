/** Turns MathML into LaTeX, for pasted formulas that do not bring their source. */

/** Function application, and the invisible times, separator and plus. */
const INVISIBLE_OPERATORS = /[\u2061-\u2064]/g;
const RESERVED_IN_LATEX = /[{}#$%&_\\]/g;
/** An identifier of several letters, such as `log`, is not a product of variables. */
const OPERATOR_NAME = /^\p{L}{2}/u;

/** @type {Record<string, string | undefined>} */
const ACCENT_COMMANDS = { "^": "hat", "~": "tilde", "¯": "overline", "―": "overline" };

/** @type {(element: Element) => string} */
export function mathmlToLatex(element) {
  switch (element.localName) {
    case "mi": {
      const name = escapeText(element);
      return OPERATOR_NAME.test(name) ? `\\operatorname{${name}}` : name;
    }
    case "mn":
    case "mo":
      return escapeText(element);
    case "mtext":
      return `\\text{${escapeText(element)}}`;
    case "annotation-xml":
    case "mphantom":
      return "";
    default:
      return layoutToLatex(element);
  }
}

/**
 * Translates an element that arranges its children. An unknown one puts them in a row.
 * @param {Element} element
 */
function layoutToLatex(element) {
  const children = [...element.children].map(mathmlToLatex);
  const groups = children.map((child) => `{${child}}`);
  const [base, script, upperScript] = groups;

  switch (element.localName) {
    case "msub":
      return `${base}_${script}`;
    case "msup":
      return `${base}^${script}`;
    case "msubsup":
    case "munderover":
      return `${base}_${script}^${upperScript}`;
    case "munder":
      return `\\underset${script}${base}`;
    case "mover": {
      const [, accent] = children;
      const command = ACCENT_COMMANDS[accent];
      return command ? `\\${command}${base}` : `\\overset${script}${base}`;
    }
    case "mfrac": {
      const [numerator, denominator] = groups;
      const hasBar = parseFloat(`${element.getAttribute("linethickness")}`) !== 0;
      return hasBar ? `\\frac${numerator}${denominator}` : matrix(`${numerator}\\\\${denominator}`);
    }
    case "msqrt":
      return `\\sqrt{${children.join("")}}`;
    case "mroot": {
      const [, degree] = children;
      return `\\sqrt[${degree}]${base}`;
    }
    case "mfenced": {
      const open = element.getAttribute("open") ?? "(";
      const close = element.getAttribute("close") ?? ")";
      return open + children.join(",") + close;
    }
    case "mtable":
      return matrix(children.join("\\\\"));
    case "mtr":
      return children.join("&");
    default:
      return children.join("");
  }
}

/** @param {string} rows */
const matrix = (rows) => `\\begin{matrix}${rows}\\end{matrix}`;

/** @param {Element} element */
function escapeText(element) {
  const text = element.textContent.trim().replace(INVISIBLE_OPERATORS, "");
  return text.replace(RESERVED_IN_LATEX, (sign) => (sign === "\\" ? "\\backslash " : `\\${sign}`));
}
