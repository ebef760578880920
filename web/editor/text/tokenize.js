/**
 * Turns Synod's dialect of Markdown into tokens. The rules that are added to markdown-it follow
 * `crates/core/markup/src/markdown/`.
 *
 * @import { StateBlock, StateCore, StateInline } from "markdown-it"
 */
import MarkdownIt from "markdown-it";
import { keepTypedSigns } from "./emphasis.js";

/** The bullets of other programs. The last three are Office's codes for Symbol and Wingdings. */
export const BULLETS = "•◦▪▫‣⁃●○■□➢·\uf0b7\uf0a7\uf0d8";

/** A line that begins a column, or ends the columns. */
export const COLUMN_MARKER = /^::((left|right)(\s*\d{1,3}%)?|bottom)::$/;
/** A line that is a pause. */
export const PAUSE = /^(\. \. \.|\\pause)$/;
/** The start of the quotation that is a box. */
export const BOX_START = /^\[!(note|tip|important|warning|caution)\]/i;
/** The start of a line that is a formula without any dollar signs. */
export const ENVIRONMENT_START = /^\\begin(\{(align|alignat|equation|gather|multline)\*?\})/;

/** The start of a list item or a heading, whose spaces may be non-breaking. */
const MARKER = /^\s*([-*+]|\d+[.)])\s|^#+\u00a0(?!of )/;

const tokenizer = new MarkdownIt({ html: true }).disable("reference");
// Targets are saved again, so they must stay as they are written.
tokenizer.normalizeLink = tokenizer.normalizeLinkText = (url) => url;
tokenizer.block.ruler.before("table", "marker", readMarkerLine, {
  alt: ["paragraph", "blockquote", "list"],
});
tokenizer.block.ruler.before("table", "environment", readEnvironment, { alt: ["paragraph"] });
tokenizer.core.ruler.before("inline", "boxes", findBoxes);
tokenizer.core.ruler.before("inline", "highlights", ({ tokens }) => {
  for (const token of tokens.filter(({ type }) => type === "inline")) {
    token.content = token.content.split("\n").map(convertHighlights).join("\n");
  }
});
tokenizer.core.ruler.after("inline", "typed_signs", ({ tokens }) => {
  for (const { children } of tokens) keepTypedSigns(children ?? []);
});
tokenizer.inline.ruler.before("escape", "formula", readFormula);
tokenizer.inline.ruler.before("link", "footnote", readFootnoteReference);

// Chinese and Japanese have no spaces, so there asterisks also count next to punctuation.
tokenizer.inline.State = class extends tokenizer.inline.State {
  /** @param {number} start @param {boolean} canSplitWord */
  scanDelims(start, canSplitWord) {
    const run = super.scanDelims(start, canSplitWord);
    if (this.src[start] !== "*") return run;

    const [before, after] = [this.src[start - 1] ?? " ", this.src[start + run.length] ?? " "];
    if (isEastAsian(before) && isPunctuation(after)) run.can_open = true;
    if (isPunctuation(before) && isEastAsian(after)) run.can_close = true;
    return run;
  }
};

/**
 * Returns the block tokens of a text. Their line numbers are those of `text`.
 *
 * @param {string} text
 */
export function tokenizeBlocks(text) {
  return tokenizer.parse(convertBullets(text), {});
}

/** @param {string} text */
export function tokenizeInline(text) {
  return tokenizer.parseInline(text, {})[0]?.children ?? [];
}

/**
 * Replaces the bullets of other programs with `- `. Each level has its own bullet, so the order in
 * which they first appear gives their depth.
 *
 * @param {string} text
 */
function convertBullets(text) {
  // A single dash may also introduce an attribution.
  const dashes = (text.match(/^[–—]\s/gm) ?? []).length > 1 ? "–—" : "";
  const pattern = new RegExp(`^\\s*([${BULLETS}${dashes}]|o(?=\\t))\\s+`);
  /** @type {string[]} */
  const levels = [];
  let isCode = false;

  return text.split("\n").map((line) => {
    if (/^\s*(```[^`]*|`{4,}|~~~.*)$/.test(line)) isCode = !isCode;
    if (isCode) return line;

    const match = pattern.exec(line);
    if (!match) {
      return line.replace(MARKER, (marker) => marker.replaceAll("\u00a0", " "));
    }
    if (!levels.includes(match[1])) levels.push(match[1]);
    return `${"    ".repeat(levels.indexOf(match[1]))}- ${line.slice(match[0].length)}`;
  }).join("\n");
}

/**
 * Reads a pause, a marker of columns, or one of Pandoc's lines that begin with `:::`.
 *
 * @param {StateBlock} state @param {number} line @param {number} _end @param {boolean} isSilent
 */
function readMarkerLine(state, line, _end, isSilent) {
  const text = state.src.slice(state.bMarks[line], state.eMarks[line]).trim();
  // As the last line, three dots mean that there is more to say.
  const isPause = PAUSE.test(text) && state.src.slice(state.eMarks[line]).trim() !== "";
  if (!isPause && !COLUMN_MARKER.test(text) && !text.startsWith(":::")) return false;
  if (isSilent) return true;

  state.push(isPause ? "pause" : "marker", "", 0).map = [line, line + 1];
  state.line = line + 1;
  return true;
}

/**
 * Reads an environment such as `align`, whose lines may look like a list.
 *
 * @param {StateBlock} state @param {number} line @param {number} end @param {boolean} isSilent
 */
function readEnvironment(state, line, end, isSilent) {
  const lineAt = (/** @type {number} */ at) => state.src.slice(state.bMarks[at], state.eMarks[at]);
  const name = ENVIRONMENT_START.exec(lineAt(line).trim())?.[1];
  // Between `$$` and `$$`, it is part of an ordinary formula.
  if (!name || state.src.slice(0, state.eMarks[line]).split("$$").length % 2 === 0) return false;
  let last = line;
  while (last < end && !lineAt(last).includes(`\\end${name}`)) last++;
  if (last === end || lineAt(last).includes("$$")) return false;
  if (isSilent) return true;

  const token = state.push("environment", "", 0);
  token.content = state.getLines(line, last + 1, state.blkIndent, false).trim();
  token.map = [line, last + 1];
  state.line = last + 1;
  return true;
}

/**
 * Makes a box of each quotation that begins with `[!NOTE]`. The rest of that line is its title.
 *
 * @param {StateCore} state
 */
function findBoxes({ tokens, Token }) {
  for (const [index, open] of tokens.entries()) {
    if (open.type !== "blockquote_open" || tokens[index + 1].type !== "paragraph_open") continue;
    const body = tokens[index + 2];
    const [start, kind] = BOX_START.exec(body.content) ?? [];
    if (!start) continue;

    const [title, ...lines] = body.content.slice(start.length).split("\n");
    const create = (/** @type {string} */ type, /** @type {-1 | 0 | 1} */ nesting, content = "") =>
      Object.assign(new Token(type, "", nesting), { level: open.level + 1, content, children: [] });
    Object.assign(open, { type: "box_open", info: `${kind}`.toLowerCase() });
    body.content = lines.join("\n");
    const added = [
      create("box_title_open", 1), create("inline", 0, title.trim()), create("box_title_close", -1),
    ];
    tokens.splice(index + 1, lines.length > 0 ? 0 : 3, ...added);
  }
}

/**
 * Turns each `==highlight==` into tags. A comparison is none, and neither is code or a formula.
 *
 * @param {string} line
 */
function convertHighlights(line) {
  /** @type {Map<number, string>} */
  const tags = new Map();
  let [isCode, isFormula, opening] = [false, false, -1];
  for (const { 0: sign, index } of line.matchAll(/(?<![`\\])`|(?<![$\\])\$|(?<![=\\])==(?!=)/g)) {
    const [previous, rest] = [line[index - 1] ?? " ", line.slice(index + sign.length)];
    if (sign === "`") isCode = !isCode;
    // A price opens no formula.
    if (sign === "$" && !isCode) isFormula = !isFormula && /[^$]\$/.test(rest);
    if (sign !== "==" || isCode || isFormula) continue;

    if (opening >= 0 && /\S/.test(previous) && !/^[a-z\d]/i.test(rest)) {
      tags.set(opening, "<mark>").set(index, "</mark>");
      opening = -1;
    } else if (!/[a-z\d)\]]/i.test(previous) && /^\S/.test(rest)) {
      opening = index;
    }
  }
  return line.replace(/=+/g, (signs, index) => tags.get(index) ?? signs);
}

/** @param {StateInline} state @param {boolean} isSilent */
function readFormula(state, isSilent) {
  if (!"$\\".includes(state.src[state.pos])) return false;
  const rest = state.src.slice(state.pos, state.posMax);
  const formula = matchDollars(state.src.slice(0, state.pos), rest) ?? matchBrackets(rest);
  if (!formula) return false;

  if (!isSilent) {
    const token = state.push("formula", "", 0);
    token.content = formula.latex.trim();
    token.markup = formula.delimiter;
  }
  state.pos += formula.length;
  return true;
}

/**
 * Matches `$…$` or `$$…$$` at the start of `rest`, but not money or the variables of a shell.
 *
 * @param {string} before @param {string} rest
 */
function matchDollars(before, rest) {
  if (/(?<!\\)\$$/.test(before) || (before.endsWith("(") && /^\$+\)/.test(rest))) return undefined;
  const display = /^\$\$((?:\\[^]|[^\\$])+)\$\$(?!\$)/.exec(rest);
  if (display) return { latex: display[1], delimiter: "$$", length: display[0].length };

  const inline = /^\$(?![\s),;/"'”’])((?:\\[^]|[^\\$])+)\$(?!\d)/.exec(rest);
  if (!inline || /[\s(]$/.test(inline[1]) || /[a-z\d]/i.test(before.slice(-1))) return undefined;
  if (/^\$[a-z_{(][^\s$]*[/:;,.=+\-&|@~<>("]\$[a-z_{(]/i.test(rest)) return undefined;
  return { latex: inline[1], delimiter: "$", length: inline[0].length };
}

/**
 * Matches `\(…\)` or `\[…\]` at the start of `rest`, unless there is prose between them.
 *
 * @param {string} rest
 */
function matchBrackets(rest) {
  const match = /^\\\(([^]*?)\\\)/.exec(rest) ?? /^\\\[([^]*?)\\\]/.exec(rest);
  if (!match?.[1].trim() || /[a-z]{3}/i.test(match[1]) && !/[\\^_]/.test(match[1])) {
    return undefined;
  }
  return { latex: match[1], delimiter: rest[1] === "(" ? "$" : "$$", length: match[0].length };
}

/** @param {StateInline} state @param {boolean} isSilent */
function readFootnoteReference(state, isSilent) {
  if (!state.src.startsWith("[^", state.pos)) return false;
  const match = /^\[\^[^\][\n]+\]/.exec(state.src.slice(state.pos, state.posMax));
  if (!match) return false;

  if (!isSilent) state.push("footnote", "", 0).content = match[0];
  state.pos += match[0].length;
  return true;
}

/** @param {string} character */
function isEastAsian(character) {
  return character >= "\u2e80" && /[\p{L}\p{N}]/u.test(character);
}

/** @param {string} character */
function isPunctuation(character) {
  return /[^\p{L}\p{N}\s]/u.test(character);
}
