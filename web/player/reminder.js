/**
 * Keeps a copy of the caption in view during free play, because it says what to click next. The
 * caption's own place then tells what happens.
 */
import { find, make } from "../make.js";
import { forgetHeight } from "../reader/say.js";

/**
 * Returns a function that shows or hides the copy. It has its room from the start, so that the
 * picture does not move under the reader's finger.
 * @returns {(isShown: boolean) => void}
 */
export function reminderOf() {
  const status = find("[role=status]");
  if (!status.textContent.trim()) return () => {};

  const said = status.parentElement;
  const caption = status.cloneNode(true).childNodes;
  const reminder = make("div", { class: "reminder", hidden: "" }, ...caption);
  reminder.style.opacity = getComputedStyle(status).opacity;
  status.after(reminder);
  said.classList.add("reminds");

  const release = () => said.style.removeProperty("min-height");
  addEventListener("resize", release);

  return (isShown) => {
    if (reminder.hidden !== isShown) return;
    // In their smaller type, both texts may need less room than the caption did.
    if (isShown) said.style.minHeight = `${said.getBoundingClientRect().height}px`;
    else release();

    reminder.hidden = !isShown;
    said.classList.toggle("free", isShown);
    // The old text would be measured at the new size.
    status.replaceChildren();
    forgetHeight();
  };
}
