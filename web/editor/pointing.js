/**
 * Lets an author choose values of the picture: by clicking them there, or by ticking them in a
 * list.
 *
 * @import { Editor } from "./types.js"
 */
import { make } from "../shared/make.js";
import { fold, toggle } from "./widgets.js";

const VALUES = "svg.stage .value[data-register]";

/** The actor and the register of a value. @param {Element} value */
function nameOf(value) {
  const actor = value.closest("[data-actor]")?.getAttribute("data-actor");
  return `${actor}: ${value.getAttribute("data-register")}`;
}

export class Pointing {
  /** @type {Set<string>} */
  #chosen = new Set();
  #list = make("div", {});
  #listeners = new AbortController();
  element = fold("Or choose them from a list", this.#list);

  /** @param {Editor} editor @param {() => void} onChange the values or the moment have changed */
  constructor({ frame, canvas }, onChange) {
    this.frame = frame;
    this.canvas = canvas;
    this.onChange = onChange;
    canvas.isLent = true;
    canvas.draw();
    const options = { signal: this.#listeners.signal };
    frame.addEventListener("load", () => this.#draw(), options);
    let timer = 0;
    frame.addEventListener(
      "update",
      () => {
        clearTimeout(timer);
        timer = setTimeout(() => this.#listeners.signal.aborted || onChange(), 400);
      },
      options,
    );
    frame.addEventListener(
      "press",
      (event) => {
        const click = /** @type {CustomEvent<MouseEvent>} */ (event).detail;
        const value = /** @type {Element} */ (click.target).closest(VALUES);
        // Everything else can be clicked as by a reader, to get to a moment that matters.
        if (!value) return;
        click.preventDefault();
        click.stopPropagation();
        this.#toggle(nameOf(value));
        this.#draw();
      },
      options,
    );
    this.#draw();
  }

  /** The actor and the register of each chosen value. */
  get values() {
    return [...this.#chosen].map((name) => /** @type {[string, string]} */ (name.split(": ")));
  }

  /** @param {string} name */
  #toggle(name) {
    if (!this.#chosen.delete(name)) this.#chosen.add(name);
    // Time stands still while the author thinks.
    this.frame.play(false);
    this.#mark(true);
    this.onChange();
  }

  /** Returns the values in the picture. @param {boolean} isOn */
  #mark(isOn) {
    const page = this.frame.document;
    page?.body.toggleAttribute("data-points-at", isOn);
    const values = [...(page?.querySelectorAll(VALUES) ?? [])];
    for (const value of values) {
      value.toggleAttribute("data-pointed", isOn && this.#chosen.has(nameOf(value)));
    }
    return values;
  }

  #draw() {
    const names = [...new Set(this.#mark(true).map(nameOf))];
    this.#list.replaceChildren(
      ...names.map((name) =>
        toggle("checkbox", name, this.#chosen.has(name), () => this.#toggle(name)),
      ),
    );
  }

  stop() {
    this.#listeners.abort();
    this.#mark(false);
    this.canvas.isLent = false;
    this.canvas.draw();
  }
}
