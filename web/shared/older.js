/**
 * Adds what browsers of the last five years may lack, each time only where it is missing. Import
 * this first.
 */
import { add } from "./older_arrays.js";

// Chrome 103, Firefox 119, Safari 12.1.
const STATES = ["Checked", "Current", "Disabled", "Expanded", "Label", "Pressed", "Selected",
  "ValueText"];
for (const name of ["role", ...STATES.map((state) => `aria${state}`)]) {
  if (name in Element.prototype) continue;
  const attribute = name.toLowerCase().replace("aria", "aria-");
  Object.defineProperty(Element.prototype, name, {
    get() {
      return this.getAttribute(attribute);
    },
    set(value) {
      this.setAttribute(attribute, value);
    },
  });
}

// Dialogs: Chrome 37, Firefox 98, Safari 15.4.
if (!globalThis.HTMLDialogElement) {
  add(HTMLElement.prototype, {
    showModal() {
      this.style = "display: block; position: fixed; top: 10%; left: 10%; z-index: 9";
      this.onkeydown = (/** @type {KeyboardEvent} */ { key }) => key === "Escape" && this.close();
      this.querySelector("button")?.focus();
    },
    close() {
      this.style = "display: none";
      this.dispatchEvent(new Event("close"));
    },
  });
}

// Full screen: Chrome 71, Firefox 64, Safari 16.4, where it has had other names before.
if ("webkitRequestFullscreen" in Element.prototype) {
  const page = /** @type {any} */ (document);
  if (!("fullscreenElement" in page)) {
    Object.defineProperty(page, "fullscreenElement", { get: () => page.webkitFullscreenElement });
    page.addEventListener("webkitfullscreenchange", () =>
      page.dispatchEvent(new Event("fullscreenchange")));
  }
  add(Element.prototype, {
    async requestFullscreen() {
      this.webkitRequestFullscreen();
    },
  });
  add(page, {
    async exitFullscreen() {
      page.webkitExitFullscreen();
    },
  });
}

// The menu: Chrome 114, Firefox 125, Safari 17.
/** @type {HTMLElement | null} */
const menu = document.querySelector("[popover]");
if (menu && !("popover" in HTMLElement.prototype)) {
  menu.hidden = true;
  menu.style.position = "fixed";
  menu.style.zIndex = "3";
  add(HTMLElement.prototype, {
    hidePopover() {
      this.hidden = true;
    },
  });
  addEventListener("click", ({ target }) => {
    const clicked = /** @type {Element} */ (target);
    if (clicked.closest("[popovertarget]")) menu.hidden = !menu.hidden;
    else if (!menu.contains(clicked)) menu.hidden = true;
  });
  addEventListener("keydown", ({ key }) => {
    if (key === "Escape") menu.hidden = true;
  });
}
