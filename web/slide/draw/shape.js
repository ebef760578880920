/** Creates and moves SVG elements. */

/**
 * An SVG element with attributes and, if given, a text.
 * @type {(name: string, attributes: Record<string, any>, words?: string | number)
 *   => SVGGraphicsElement}
 */
export function shape(name, attributes, words = "") {
  const element = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const key in attributes) element.setAttribute(key, attributes[key]);
  element.textContent = /** @type {string} */ (words);
  return /** @type {SVGGraphicsElement} */ (element);
}

/**
 * Moves an element, and scales it.
 * @type {(element: Element, x: number, y: number, scale?: number) => void}
 */
export function move(element, x, y, scale = 1) {
  const scaled = scale === 1 ? "" : ` scale(${scale.toFixed(2)})`;
  update(element, "transform", `translate(${x.toFixed(1)} ${y.toFixed(1)})${scaled}`);
}

/**
 * Sets an attribute unless it has this value. A browser restyles the element even if it has.
 * @type {(element: Element, name: string, value: string) => void}
 */
export function update(element, name, value) {
  if (element.getAttribute(name) !== value) element.setAttribute(name, value);
}

/**
 * Sets or removes an attribute such as `data-fill`.
 * @type {(element: Element, name: string, value: string | undefined) => void}
 */
export function setData(element, name, value) {
  // A browser restyles the element even if the value is the same.
  if ((element.getAttribute(`data-${name}`) ?? undefined) === value) return;
  if (value) element.setAttribute(`data-${name}`, value);
  else element.removeAttribute(`data-${name}`);
}
