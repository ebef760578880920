/** Turns the HTML that other programs put on the clipboard into HTML that the schema can read. */
import { removeControlCharacters } from "./escape.js";
import { convertFormulas } from "./paste_math.js";
import { convertSymbols } from "./paste_symbols.js";
import { EXTERNAL_URL } from "./schema.js";
import { BULLETS } from "./tokenize.js";

/**
 * @param {string} html
 * @returns {{ body: HTMLElement, files: File[], notices: Set<string> }}
 */
export function cleanHtml(html) {
  // Such a document runs no scripts and loads no images.
  const text = removeControlCharacters(html.replace(/\v|&#(11|x0*b);/gi, "<br>"));
  const { body } = new DOMParser().parseFromString(text, "text/html");
  convertFormulas(body);
  for (const element of selectAll(body, "script, style, svg, br.Apple-interchange-newline")) {
    element.remove();
  }

  // Google Docs wraps all that it copies in a `<b>` that is not bold.
  for (const bold of selectAll(body, "b, strong")) {
    if (/^(normal|400)$/.test(bold.style.fontWeight)) bold.replaceWith(...bold.childNodes);
  }

  nestItems([...findOfficeItems(body), ...findItemsWithLevels(body)]);
  const { files, notices } = extractImages(body);
  convertSymbols(body, notices);
  for (const block of selectAll(body, "pre")) {
    const names = [block, block.firstElementChild, block.parentElement].map((it) => it?.className);
    const name = /\b(?:language|lang|highlight-source)-([\w+#]+)/.exec(`${names}`)?.[1];
    if (name) block.dataset.language = name;
  }
  for (const link of selectAll(body, "a")) {
    const href = link.getAttribute("href")?.trim() ?? "";
    const isAllowed = EXTERNAL_URL.test(href) && URL.canParse?.(href) !== false;
    if (isAllowed) link.setAttribute("href", /** @type {HTMLAnchorElement} */ (link).href);
    else link.removeAttribute("href");
  }
  for (const heading of selectAll(body, "h1, h2, h3, h4, h5, h6")) {
    for (const part of selectAll(heading, "[style]")) part.style.fontWeight = "";
    // A cell or a point begins with ordinary text.
    if (heading.closest("td, th, li")) {
      heading.replaceWith(create("p", create("b", ...heading.childNodes)));
    }
  }
  for (const span of selectAll(body, "span[style*='mso-highlight']")) {
    span.append(create("mark", ...span.childNodes));
  }
  // Inner tables come first, so that they end up as text in the cells of outer ones.
  for (const table of selectAll(body, "table").reverse()) {
    simplifyTable(/** @type {HTMLTableElement} */ (table));
  }
  return { body, files, notices };
}

/**
 * An item of a list that stands in the document as a block of its own.
 * @typedef {{ block: HTMLElement, level: number, tag: string, start: string }} Item
 */

/**
 * Word and PowerPoint write a list as paragraphs, each with its bullet as text and its level in a
 * style.
 *
 * @type {(body: HTMLElement) => Item[]}
 */
function findOfficeItems(body) {
  const markers = "[style*='mso-list:Ignore' i], [style*='mso-list: Ignore' i], "
    + "[style*='mso-special-format']";
  const items = selectAll(body, markers).flatMap((marker) => {
    const block = /** @type {HTMLElement | null} */ (marker.closest("p, div"));
    if (!block) return [];
    const hints = `${block.getAttribute("style")} ${block.className}`;
    const match = /level(\d+)|\bO(\d)\b/.exec(hints);
    const level = match?.[2] ? Number(match[2]) + 1 : Number(match?.[1] ?? 1);
    const sign = marker.textContent?.trim() ?? "";
    const tag = /^\(?\w+[.)]/.test(sign) && !BULLETS.includes(sign) ? "ol" : "ul";
    marker.remove();
    return { block, level, tag, start: /^\(?(\d+)[.)]$/.exec(sign)?.[1] ?? "1" };
  });
  return items.filter(({ block }, nth) => block !== items[nth - 1]?.block);
}

/**
 * Office in the browser, Slack and Quill write flat lists, and the level of each item in an
 * attribute. Office also gives each item a list of its own.
 *
 * @type {(body: HTMLElement) => Item[]}
 */
function findItemsWithLevels(body) {
  const hasLevel = "[data-aria-level], [aria-level], [data-stringify-indent], [class*=ql-indent]";
  const lists = selectAll(body, ":is(ol, ul):not(ol *, ul *)")
    .filter((list) => list.querySelector(hasLevel) && !list.querySelector("ol, ul"));
  return lists.flatMap((list) => {
    const items = selectAll(list, "li").map((item, nth) => {
      const { stringifyIndent, list: kind } = item.dataset;
      const ariaLevel = item.dataset.ariaLevel ?? item.getAttribute("aria-level");
      const indent = stringifyIndent ?? /ql-indent-(\d+)/.exec(item.className)?.[1] ?? 0;
      const level = Number(ariaLevel ?? Number(indent) + 1);
      const start = nth ? "1" : list.getAttribute("start") ?? "1";
      const tag = kind === "bullet" ? "ul" : list.localName;
      return { block: create("div", ...item.childNodes), level, tag, start };
    });
    let outer = list;
    while (outer.parentElement?.matches("div") && outer.parentElement.children.length === 1
      && outer.parentElement.textContent?.trim() === "") outer = outer.parentElement;
    outer.replaceWith(...items.map(({ block }) => block));
    return items;
  });
}

/** Joins the items that follow each other into nested lists. @param {Item[]} items */
function nestItems(items) {
  /** @type {{ list: HTMLElement, level: number }[]} */
  let open = [];
  for (const { block, level, tag, start } of items) {
    if (block.previousElementSibling !== open[0]?.list) open = [];
    open = open.filter((entry, depth) => entry.level < level
      || (entry.level === level ? entry.list.localName === tag : depth === 0));
    if (open.length === 0 || open[open.length - 1].level < level) {
      const list = create(tag);
      list.setAttribute("start", start);
      if (open.length === 0) block.before(list);
      else open[open.length - 1].list.lastElementChild?.append(list);
      open.push({ list, level });
    }
    open[open.length - 1].list.append(create("li", ...block.childNodes));
    block.remove();
  }
}

/**
 * A deck can only show its own files. So embedded images become files, and those on the web links.
 *
 * @param {HTMLElement} body
 */
function extractImages(body) {
  const files = [];
  const notices = new Set();
  for (const image of selectAll(body, "img")) {
    const source = image.getAttribute("src") ?? "";
    const file = decodeImage(source);
    if (file) {
      files.push(file);
    } else if (/^https?:/i.test(source)) {
      const link = create("a", image.getAttribute("alt")?.trim() || "image");
      link.setAttribute("href", source);
      image.before(link);
      notices.add("An image from the web became a link. To show it, save it and drop it here.");
    } else {
      notices.add("An image could not be pasted with the text. Copy and paste it on its own.");
    }
    image.remove();
  }
  return { files, notices };
}

/** @param {string} url */
function decodeImage(url) {
  const match = /^data:(image\/(\w+)[\w+]*)([^,]*),([^]*)$/.exec(url);
  if (!match) return undefined;
  const [, type, extension, parameters, payload] = match;
  try {
    const content = parameters.endsWith(";base64")
      ? Uint8Array.from(atob(payload), (byte) => byte.charCodeAt(0))
      : decodeURIComponent(payload);
    return new File([content], `image.${extension}`, { type });
  } catch {
    return undefined;
  }
}

/**
 * Makes a table rectangular, with one paragraph per cell. A single cell becomes its content.
 *
 * @param {HTMLTableElement} table
 */
function simplifyTable(table) {
  const cells = [...table.rows].flatMap((row) => [...row.cells]);
  if (cells.length <= 1) return table.replaceWith(create("div", ...cells[0]?.childNodes ?? []));

  /** @type {HTMLElement[][]} */
  const grid = [...table.rows].map(() => []);
  for (const [y, row] of [...table.rows].entries()) {
    let x = 0;
    for (const cell of row.cells) {
      while (grid[y][x]) x++;
      for (const covered of grid.slice(y, y + Math.max(cell.rowSpan, 1))) {
        for (let dx = 0; dx < cell.colSpan; dx++) covered[x + dx] = create("td");
      }
      grid[y][x].append(...flattenBlocks(cell));
    }
  }

  const length = Math.max(...grid.map((row) => row.length));
  const rows = grid.map((row) => Array.from({ length }, (_, x) => row[x] ?? create("td")));
  if (table.caption) table.before(create("p", ...table.caption.childNodes));
  table.replaceWith(create("table", ...rows.map((row) => create("tr", ...row))));
}

/** @param {HTMLElement} cell */
function flattenBlocks(cell) {
  const blocks = selectAll(cell, "p, div, ul, ol, li, pre, blockquote, table, tr, td");
  for (const block of blocks) {
    block.replaceWith(...block.childNodes, ...block.nextElementSibling ? [create("br")] : []);
  }
  return [...cell.childNodes];
}

/** @param {HTMLElement} root @param {string} selector */
function selectAll(root, selector) {
  return /** @type {HTMLElement[]} */ ([...root.querySelectorAll(selector)]);
}

/** @param {string} tag @param {(Node | string)[]} children */
function create(tag, ...children) {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}
