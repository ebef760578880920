/** Shows notices to the reader, or to the speaker of a talk. */
import { find } from "../shared/make.js";
import { tellTalk } from "./talk.js";

/**
 * Gives a notice about something that is not part of the slide, such as a copied link. The slide of
 * the audience handles the speaker's keys, so its window decides where the notice appears.
 * @param {string} sentence
 */
export function say(sentence) {
  if (window.name === "synod-talk") tellTalk({ do: "notice", sentence });
  else showNotice(sentence);
}

/**
 * Shows a notice on this page. It disappears by itself, through an animation in the style.
 * @param {string} sentence
 */
export function showNotice(sentence) {
  const notice = find(".notice");
  if (!notice) return;
  notice.textContent = sentence;
  for (const fading of notice.getAnimations()) fading.currentTime = 0;
}
