/** Handles key presses. */
import { boxOf, find, findAll } from "../shared/make.js";
import { isModifier, keyName, press } from "../shared/keyboard.js";
import { isLeaving, keep, takeKept } from "../shared/pressed.js";
import { fill, word } from "../shared/words.js";
import { actionOf, DO, DO_BY_KEY } from "./actions.js";
import { jump } from "./go.js";
import { say } from "./say.js";
import { liftCurtain } from "./screen.js";
import { scrollDown, scrollUp } from "./scroll.js";
import { passOn } from "./stay.js";
import { hasAudience, isAbove, shareScrolling, tellTalk } from "./talk.js";

/**
 * Whether the focused control needs the key itself.
 * @type {(target: Element, name: string) => boolean}
 */
function isOwned(target, name) {
  // Wherever the speaker has clicked, the keys of a clicker lead on.
  if (hasAudience() && /^(Page(Up|Down)|Arrow(Left|Right))$/.test(name)) {
    const field = "textarea, [contenteditable], input:not([type=range], [type=checkbox])";
    return name.startsWith("Arrow") && target.matches(field);
  }
  // A clicker sends these, and a field of one line has no use for them.
  if (target.matches("input:not(dialog *)") && /^Page(Up|Down)$/.test(name)) return false;
  if (target.closest(".menu, .pick") && /^(Page(Up|Down)|Arrow(Left|Right))$/.test(name)) {
    return false;
  }
  if (target.closest("input, select, textarea, dialog, [contenteditable]")) return true;
  if (target.closest("button, summary, [role=button]")) return name === "Enter" || name === "Space";
  return !!target.closest("a[href]") && name === "Enter";
}

/**
 * Whether the slide, or the focused panel, can still scroll in the direction of the key.
 * Scrolling then takes precedence over moving on.
 * @type {(target: Element, name: string) => boolean}
 */
function scrolls(target, name) {
  const panel = target.closest("section");
  const isDown = /^(ArrowDown|PageDown|Space)$/.test(name);
  if (!isDown && !/^(ArrowUp|PageUp|Shift\+Space)$/.test(name)) return false;

  if (panel) {
    const { scrollTop, clientHeight, scrollHeight } = panel;
    if (isDown ? scrollTop + clientHeight < scrollHeight - 2 : scrollTop > 2) return true;
  }

  if (!isDown) return (document.scrollingElement?.scrollTop || 0) > 2;
  const main = find("main");
  return !!main && boxOf(main).bottom > innerHeight + 2;
}

/** Handles the keys that were pressed before this page could. */
export const pressKept = () => takeKept().forEach(press);

/** The digits typed so far. */
let typed = "";

/** Performs the action of a key. @type {(event: KeyboardEvent) => void} */
export function onKey(event) {
  // A control may have handled the key and disappeared since.
  if (event.defaultPrevented || isModifier(event)) return;

  if (isAbove && (event.ctrlKey || event.metaKey) && keyName(event) === "P") {
    // The browser would print the page below this one.
    event.preventDefault();
    return print();
  }

  if (event.ctrlKey || event.metaKey || event.altKey || event.isComposing) return;
  if (isLeaving()) return keep(event);
  if (liftCurtain() || passOn(event)) return event.preventDefault();

  const name = keyName(event);
  const number = typed;
  typed = "";

  if (number && name === "Enter") {
    event.preventDefault();
    return say(jump(Number(number)));
  }

  const target = /** @type {Element} */ (event.target);
  if (isOwned(target, name)) return;
  if (/^[0-9]$/.test(name)) {
    typed = (number + name).slice(-7);
    return say(fill(word("typed"), { n: typed }));
  }

  const action = actionOf(name);
  if (!action) return;
  // The browser scrolls for a reader. A speaker leaves it only the arrows in a focused panel.
  const isForBrowser = !hasAudience() || (name.startsWith("Arrow") && target.closest("section"));
  if (event.isTrusted && isForBrowser && scrolls(target, name)) return;
  event.preventDefault();

  // In a talk, the window decides about these keys, because the next key may already be meant for
  // another slide.
  const { key, code, shiftKey } = event;
  const leads = /^(next|prev)$/.test(action);
  const isSpeaking = leads && hasAudience();
  if (isSpeaking) for (const dialog of findAll("dialog")) dialog.close();
  if (leads && event.isTrusted && tellTalk({ press: { key, code, shiftKey } })) return;

  // The audience first sees the rest of a long slide.
  if (isSpeaking && (action === "next" ? scrollDown() : scrollUp())) shareScrolling();
  else (DO_BY_KEY[action] ?? DO[action])();
}
