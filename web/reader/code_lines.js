/** Indents the rest of each line of code that has to wrap, on a phone or on paper. */
import { make } from "../shared/make.js";

/** How much deeper than its start the rest of a line is, in characters. */
const HANG = 4;

/**
 * Puts each line into an element that knows its indentation.
 * @param {HTMLElement} block
 * @param {number} hangMax The deepest indentation that leaves a line enough room, in characters.
 */
export function hangLines(block, hangMax) {
  const code = block.querySelector("code");
  // The tags in a protocol float beside their lines.
  if (!code || code.querySelector(".hanging, u")) return;
  const tab = " ".repeat(Number(getComputedStyle(block).tabSize));

  for (const nodes of splitLines(code)) {
    const [first] = nodes;
    const isMarked = first instanceof Element && first.matches(".code-line");
    const content = isMarked ? [...first.childNodes] : nodes;
    if (!content.length) continue;

    const line = make("span", { class: "hanging" });
    content[0].before(line);
    line.append(...content);
    const indentation = line.textContent.replace(/\t/g, tab).search(/\S|$/);
    line.style.setProperty("--hang", `${Math.min(indentation + HANG, hangMax)}ch`);
  }
}

/** The nodes of each line, without its line break. @param {Element} code */
function splitLines(code) {
  /** @type {ChildNode[][]} */
  const lines = [[]];
  for (let node = code.firstChild; node; node = node.nextSibling) {
    if (node instanceof Text && node.length > 1 && node.data.includes("\n")) {
      node.splitText(node.data.indexOf("\n") || 1);
    }
    if (node.textContent === "\n") lines.push([]);
    else lines[lines.length - 1].push(node);
  }
  return lines;
}
