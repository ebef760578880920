/** Finds and makes elements. */

/**
 * The first element with this selector, in the page or inside another element. What every page has
 * needs no check.
 * @type {(selector: string, inside?: ParentNode) => any}
 */
export const find = (selector, inside = document) => inside.querySelector(selector);

/** All elements with this selector. @type {(selector: string, inside?: ParentNode) => any[]} */
export const findAll = (selector, inside = document) => [...inside.querySelectorAll(selector)];

/**
 * Creates an element with these attributes and children. Children are elements or texts, and texts
 * are never interpreted as markup.
 * @template {keyof HTMLElementTagNameMap} Name
 * @param {Name} name
 * @param {Record<string, string>} attributes
 * @param {...(Node | string)} children
 */
export function make(name, attributes, ...children) {
  const made = document.createElement(name);
  for (const key in attributes) made.setAttribute(key, attributes[key]);
  made.append(...children);
  return made;
}

/**
 * The rectangle that an element or a range has in the window.
 * @type {(element: Element | Range) => DOMRect}
 */
export const boxOf = (element) => element.getBoundingClientRect();
