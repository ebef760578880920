/** Indents the rest of each line of code that has to wrap on a phone. */
import { make } from "../make.js";

/** The width of a tab on a phone, as in `text.css`. */
const TAB = "  ";
/** The deepest indentation of the rest of a line, in characters. More would leave it no room. */
const HANG_MAX = 16;

/** Puts each line into an element that knows its indentation. @param {HTMLElement} block */
export function hangLines(block) {
  const code = block.querySelector("code");
  // The tags in a protocol float beside their lines.
  if (!code || code.querySelector(".hanging, u")) return;
  if (!matchMedia("screen and (max-width: 30rem)").matches) return;

  for (const nodes of splitLines(code)) {
    const [first] = nodes;
    const isMarked = first instanceof Element && first.matches(".code-line");
    const content = isMarked ? [...first.childNodes] : nodes;
    if (!content.length) continue;

    const line = make("span", { class: "hanging" });
    content[0].before(line);
    line.append(...content);
    const indentation = line.textContent.replace(/\t/g, TAB).search(/\S|$/);
    line.style.setProperty("--hang", `${Math.min(indentation + 2 * TAB.length, HANG_MAX)}ch`);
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
