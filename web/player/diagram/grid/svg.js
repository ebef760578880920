/**
 * Reads and updates the SVG elements of a grid. A box is a cell or a column: a group that begins
 * with a rectangle and its label.
 */

/** The part of a box's width that its label may take. */
const LABEL_WIDTH_MAX = 0.9;

/** @type {(parent: Element, selector: string) => Element[]} */
export const selectAll = (parent, selector) => [...parent.querySelectorAll(selector)];

/** @type {(element: Element, attribute: string) => number} */
export const readNumber = (element, attribute) => Number(element.getAttribute(attribute));

/** @param {Element} box */
export const rectOf = (box) => box.children[0];

/** @param {Element} box */
export const labelOf = (box) => /** @type {SVGTextElement} */ (box.children[1]);

/**
 * Sets an attribute unless it has that value already. Undefined removes it.
 * @type {(element: Element, name: string, value: string | undefined) => void}
 */
export function updateAttribute(element, name, value) {
  if (value === undefined) element.removeAttribute(name);
  else if (element.getAttribute(name) !== value) element.setAttribute(name, value);
}

/** @type {(element: Element, isVisible: boolean) => void} */
export function setVisible(element, isVisible) {
  updateAttribute(element, "display", isVisible ? undefined : "none");
}

/**
 * Writes the text and the colour of a box. Returns whether the text has changed.
 * @type {(box: Element, text: string, fill: string | undefined) => boolean}
 */
export function writeBox(box, text, fill) {
  updateAttribute(box, "data-fill", fill);

  const label = labelOf(box);
  if (label.textContent === text) return false;
  label.textContent = text;
  label.removeAttribute("textLength");
  return true;
}

/**
 * Compresses the labels that are too wide for their boxes.
 * @param {Element[]} boxes
 */
export function fitLabels(boxes) {
  // All are measured before any is changed, because measuring after a change forces a new layout.
  const overflowing = boxes.filter(isOverflowing);
  for (const box of overflowing) {
    const label = labelOf(box);
    label.setAttribute("textLength", `${availableWidth(box)}`);
    label.setAttribute("lengthAdjust", "spacingAndGlyphs");
  }
}

/** @param {Element} box */
export function isOverflowing(box) {
  const label = labelOf(box);
  return `${label.textContent}`.length > 1 && label.getComputedTextLength() > availableWidth(box);
}

/** @param {Element} box */
const availableWidth = (box) => readNumber(rectOf(box), "width") * LABEL_WIDTH_MAX;
