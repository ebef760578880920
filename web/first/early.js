/** Keeps the keys that are pressed before the page has started. */
import { keep, takeKept } from "../shared/pressed.js";
import { root } from "../shared/root.js";

// After a reload (1) or Back (2), the keys that were kept are meant for another page. Firefox has a
// third number for a page that replaces one which was still loading.
if ([1, 2].includes(performance.navigation.type)) takeKept();

addEventListener("keydown", (event) => {
  // In a talk, its window handles the keys.
  const { talk, ready } = root.dataset;
  // A page starts a little after it has been parsed. One without a script never does.
  const isStarting = document.readyState !== "complete" && ready !== "";
  // What is typed into a field, such as that of the search, is text.
  const isText = event.target instanceof HTMLInputElement;
  if (isStarting && !isText && talk !== "") keep(event);
});
