/**
 * Turns emphasis that nobody has meant, as in `2*10*3`, back into its signs. The rule and its
 * reasons are in `crates/core/markup/src/markdown/emphasis.rs`.
 *
 * @import { Token } from "markdown-it"
 */

const EMPHASIS = /^(em|strong|s)_(open|close)$/;
const SPACED = "(?=[\\0-\\u058f])[\\p{L}\\p{N}]";
const JOINING = "(?![\\0-\\u058f])\\p{L}";
const ENCLOSED = /^([([{=][)\]},]|""|''|“”|„“)$/;

/** @param {string} source */
const pattern = (source) => new RegExp(source, "u");
const [STARTS_JOINING, ENDS_JOINING] = [pattern(`^${JOINING}`), pattern(`${JOINING}$`)];
const STARTS_SPACED = pattern(`^${SPACED}`);
const ATTACHED = pattern(`(${SPACED}|[)\\]\\\\]|(?<!\\.)\\.|(?<![*_~])/)$`);
const SEPARATES_WORDS = pattern(`\\s|${JOINING}`);
const CAPITALIZED = /^\p{Lu}[^_]*\p{Ll}[^_]*$/u;
const STARTS_OPERAND = pattern(`^\\.?(${SPACED}|[([{√])`);

/** What stands for a token in the source, as far as its first and last sign go. */
const SOURCES = new Map([
  ["code_inline", "`"], ["formula", "$"], ["link_open", "["], ["link_close", ")"], ["image", "!)"],
  ["softbreak", "\n"], ["hardbreak", "\n"],
]);

/** @param {Token[]} tokens the children of an inline token, which are changed */
export function keepTypedSigns(tokens) {
  let text = "";
  const starts = tokens.map(({ type, markup, content }) => {
    const start = text.length;
    text += EMPHASIS.test(type) ? markup : SOURCES.get(type) ?? content;
    return start;
  });

  /** @type {number[]} */
  const open = [];
  for (const [index, token] of tokens.entries()) {
    if (!EMPHASIS.test(token.type)) continue;
    const first = token.nesting > 0 ? void open.push(index) : open.pop();
    if (first === undefined || isEmphasis(text, starts[first], starts[index])) continue;

    for (const sign of [tokens[first], token]) {
      Object.assign(sign, { type: "text", nesting: 0, content: sign.markup });
    }
  }
}

/** @param {string} text @param {number} start @param {number} end the offsets of two signs */
function isEmphasis(text, start, end) {
  const runStart = text.slice(0, start).search(pattern(`[${text[start]}]*$`));
  const [opening] = /^(.)\1*/.exec(text.slice(runStart)) ?? [""];
  const before = text.slice(0, start).replace(/[*_~]+$/, "");
  const inner = text.slice(start, end).replace(/^[*_~]+|[*_~]+$/g, "");
  const after = text.slice(end).replace(/^[*_~]+/, "");
  const isBold = [2, 3].includes(opening.length);
  const beginsWord = !ATTACHED.test(before) || STARTS_JOINING.test(inner);
  const endsWord = !STARTS_SPACED.test(after) || ENDS_JOINING.test(inner);

  const isNameOrBlank = opening.startsWith("___")
    || (opening === "_" && inner.includes("_") && !inner.includes("__"))
    || (opening === "__" && !SEPARATES_WORDS.test(inner) && !CAPITALIZED.test(inner));
  const areOperands = /^[,)].|^(?=[^)]{4})[a-z*_,]*( \*[a-z*_,]*)?\)/i.test(inner)
    || ENCLOSED.test(before.slice(-1) + inner.slice(0, 1))
    || ENCLOSED.test(inner.slice(-1) + after.slice(0, 1));
  const isFilePattern = /^[./](?!\.)/.test(inner)
    && (!beginsWord || /^(\/|\.[\p{L}\p{N}])/u.test(after) || /\/$|^[^ ]*\.$/.test(inner)
      || (opening.length === 1 && inner.includes(" ")));
  if (isNameOrBlank || areOperands || isFilePattern) return false;

  const followsOperand = /\d$/.test(before)
    || (/[\p{L}\p{N})]\/$/u.test(before) && !after.startsWith("/"));
  const isVariable = opening === "*" && /^\p{L}$/u.test(inner) && followsOperand
    && !STARTS_OPERAND.test(after);
  if (isVariable) return true;

  if (!beginsWord) return isBold && (endsWord || /^\p{L}*$/u.test(inner));
  if (endsWord || !inner.includes(" ")) return true;
  return /^\p{L}/u.test(after) && /[^ ]{3}$/.test(inner) && (isBold || /^[\p{L} -]*$/u.test(inner));
}
