/** Shows that a box of text below a picture scrolls, and lets the keyboard reach it then. */

/** A box that is this much too low only cuts the space below its last line, in pixels. */
const SLACK = 3;

/**
 * Keeps the attribute and the properties that `pictured.css` reads up to date.
 * @param {HTMLElement | null} box
 */
export function watchTextBox(box) {
  if (!box) return;

  const mark = () => {
    const { scrollTop, scrollHeight, clientHeight, style } = box;
    const scrolls = scrollHeight > clientHeight + SLACK;
    box.toggleAttribute("data-scrolls", scrolls);
    if (!scrolls) return box.removeAttribute("tabindex");

    box.tabIndex = 0;
    const end = scrollTop + clientHeight;
    style.setProperty("--is-above", scrollTop > SLACK ? "1" : "0");
    style.setProperty("--is-below", end < scrollHeight - SLACK ? "1" : "0");
    style.setProperty("--seen-from", `${(100 * scrollTop) / scrollHeight}%`);
    style.setProperty("--seen-to", `${(100 * end) / scrollHeight}%`);
  };

  box.addEventListener("scroll", mark);
  const observer = new ResizeObserver(mark);
  for (const element of [box, ...box.children]) observer.observe(element);
}
