/** Makes a rule fit its card, beside the picture and on the sheets of an export. */

/**
 * The classes that `rule.css` gives a meaning, in the order in which they are added. What did not
 * happen is folded before the type gets smaller.
 */
const STEPS = ["without-untried", "medium", "folded", "small", "tight", "only-reasons"];
/** With these, a rule loses lines that say why it ran, or gets too small for a lecture hall. */
const LAST_RESORTS = ["without-results", "only-last", "smaller", "smallest"];

/**
 * Returns whether that has taken small type.
 * @param {HTMLElement} card
 */
export function foldRule(card) {
  card.classList.remove(...STEPS, ...LAST_RESORTS);
  // A scroll bar makes the lines wrap, so a rule that has had one may never lose it.
  card.style.overflowY = "hidden";
  const fits = () => card.scrollHeight <= card.clientHeight + 1;
  const taken = [];
  for (const step of [...STEPS, ...LAST_RESORTS]) {
    if (fits()) break;
    card.classList.add(step);
    taken.push(step);
  }
  if (!fits()) card.style.overflowY = "";
  return taken.includes("small");
}
