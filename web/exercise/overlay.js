/**
 * Keeps HTML elements on top of parts of the picture. Fields cannot be inside it, because Safari
 * misplaces a `foreignObject` that is scaled.
 */
import { find, findAll, make } from "../shared/make.js";

/** The layer above the picture. */
export class Overlay {
  #layer = make("div", { class: "overlay" });
  /** @type {[element: HTMLElement, findTarget: () => Element | undefined][]} */
  #pinned = [];
  #observer = new ResizeObserver(() => this.#place());

  constructor() {
    find("#picture").after(this.#layer);
    addEventListener("resize", () => this.#place());
    addEventListener("scroll", () => this.#place(), true);
  }

  /** Removes everything, and follows this picture from now on. @param {Element} picture */
  clear(picture) {
    this.#pinned = [];
    this.#layer.replaceChildren();
    this.#observer.disconnect();
    for (const element of [picture, find(".under")]) this.#observer.observe(element);
  }

  /** @type {(element: HTMLElement, findTarget: () => Element | undefined) => void} */
  pin(element, findTarget) {
    this.#pinned.push([element, findTarget]);
    this.#layer.append(element);
    this.#place();
  }

  #place() {
    const origin = this.#layer.getBoundingClientRect();
    for (const [{ style, classList }, findTarget] of this.#pinned) {
      const target = findTarget();
      if (!target) continue;
      // A field is translucent, and takes the place of its text.
      target.classList.toggle("covered", classList.contains("blank"));
      const box = target.getBoundingClientRect();
      style.left = `${box.x + box.width / 2 - origin.x}px`;
      style.top = `${box.y + box.height / 2 - origin.y}px`;
      style.setProperty("--width", `${box.width}px`);
      style.setProperty("--height", `${box.height}px`);
    }
  }
}

/**
 * The visible text with this name. A picture has one for each of its arrangements.
 * @type {(name: string) => Element | undefined}
 */
export const findBlank = (name) =>
  findAll("main > figure > .stage :is(text, tspan)").findLast((text) =>
    text.textContent.trim() === name && text.getBoundingClientRect().width);
