/**
 * Turns Synod's dialect of Markdown into tokens. The rules that are added to markdown-it follow
 * `src/deck/markdown.rs` and `src/deck/pasted.rs`.
 *
 * @import { StateBlock, StateInline } from "markdown-it"
 */
import MarkdownIt from "markdown-it";

/** The bullets of other programs. The last three are Office's codes for Symbol and Wingdings. */
export const BULLETS = "•◦▪▫‣⁃●○■□➢·\uf0b7\uf0a7\uf0d8";

const tokenizer = new MarkdownIt({ html: true }).disable("reference");
// Targets are saved again, so they must stay as they are written.
tokenizer.normalizeLink = tokenizer.normalizeLinkText = (url) => url;
tokenizer.block.ruler.before("table", "marker", readMarkerLine, {
  alt: ["paragraph", "blockquote", "list"],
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
      return line.replace(/^\s*([-*+]|\d+[.)])\s/, (marker) => marker.replaceAll("\u00a0", " "));
    }
    if (!levels.includes(match[1])) levels.push(match[1]);
    return `${"    ".repeat(levels.indexOf(match[1]))}- ${line.slice(match[0].length)}`;
  }).join("\n");
}

/**
 * Reads a column break, or one of Pandoc's lines that begin with `:::`.
 *
 * @param {StateBlock} state @param {number} line @param {number} _end @param {boolean} isSilent
 */
function readMarkerLine(state, line, _end, isSilent) {
  const text = state.src.slice(state.bMarks[line], state.eMarks[line]).trim();
  if (!/^(::(left|right)::$|:::)/.test(text)) return false;
  if (isSilent) return true;

  const token = state.push(text.startsWith(":::") ? "fenced_div" : "column_break", "", 0);
  token.content = text;
  token.map = [line, line + 1];
  state.line = line + 1;
  return true;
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
  const display = /^\$\$((?:\\[^]|[^\\$])+)\$\$/.exec(rest);
  if (display) return { latex: display[1], delimiter: "$$", length: display[0].length };

  const inline = /^\$(?!\s)((?:\\[^]|[^\\$])+)\$(?!\d)/.exec(rest);
  if (!inline || /\s$/.test(inline[1]) || /[a-z\d]/i.test(before.slice(-1))) return undefined;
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
