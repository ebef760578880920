/**
 * The names of keys, on every keyboard.
 *
 * @typedef {{ key: string, code?: string, shiftKey: boolean }} Key a pressed key, in the form in
 *   which pages and windows pass it on
 */

/** The signs on keys that are neither letters nor digits, without and with Shift. */
const SIGNS = /** @type {Record<string, string>} */ ({ Period: ".>", Slash: "/?" });

/**
 * The name of a key in the table. A key that types no Latin letter, such as on a Greek or Arabic
 * keyboard, has the name of the key in the same place on an English one.
 * @param {Key} pressed
 */
export function keyName({ key, code = "", shiftKey }) {
  if (key === " ") return shiftKey ? "Shift+Space" : "Space";
  // On a Hebrew keyboard, W types an apostrophe.
  const isForeign = /[^\p{ASCII}\p{Script=Latin}]/u.test(key) || `${key}${code}` === "'KeyW";
  const [, place = SIGNS[code]?.[shiftKey ? 1 : 0]] = /^(?:Key|Digit)(.)$/.exec(code) || [];
  if (isForeign && place) return place;
  return key.length === 1 ? key.toUpperCase() : key;
}

/** Whether a key only changes the next one. French keyboards need Shift for digits. */
export const isModifier = (/** @type {Key} */ { key }) => /^(Shift|CapsLock|AltGraph)$/.test(key);

/** Lets this page handle a key that was pressed in another one. @param {Key} key */
export function press(key) {
  const event = new KeyboardEvent("keydown", { ...key, bubbles: true, cancelable: true });
  document.body.dispatchEvent(event);
}

/**
 * Takes the focus from a control that the mouse has clicked, which would else keep keys such as
 * Space from the slide.
 * @param {MouseEvent} click
 */
export function releaseFocus({ detail, target }) {
  const control = /** @type {Element} */ (target).closest?.("button, summary, #notes");
  if (detail) /** @type {HTMLElement | null} */ (control)?.blur();
}
