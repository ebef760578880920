/**
 * Keeps a slide that is loaded ahead from starting. When it is shown, shared/loading.js repeats the
 * event at which all pages start.
 */
import { root } from "../shared/root.js";
import { restoreTab } from "./tab.js";
import { restoreTheme } from "./theme.js";

addEventListener("DOMContentLoaded", (event) => {
  // WebKit complains if a page asks for the frame that another origin has put it in.
  const isOurs = /^synod-(above|talk)/.test(window.name) && self.origin.startsWith("http");
  const isAhead = isOurs && !!frameElement?.matches("[data-ahead]");
  // `event.isTrusted` would tell the same, but Firefox sometimes refuses access to it.
  const wasHeld = root.hasAttribute("data-held");
  if (root.toggleAttribute("data-held", isAhead)) event.stopImmediatePropagation();
  else if (wasHeld) {
    // The reader may have chosen others in the meantime.
    restoreTab();
    restoreTheme();
  }
});
