/** Shows notices to the reader. */
import { find } from "../make.js";

/**
 * Shows a notice about something that is not part of the slide, such as a copied link. It
 * disappears by itself, through an animation in the style.
 * @param {string} sentence
 */
export function say(sentence) {
  const notice = find(".notice");
  if (!notice) return;
  notice.textContent = sentence;
  for (const fading of notice.getAnimations()) fading.currentTime = 0;
}
