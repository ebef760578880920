/** Larger text never makes a picture smaller. */
import { boxOf, find } from "../make.js";
import { root } from "../root.js";

/** The steps in which text gets smaller until there is enough room. */
const STEP = 0.05;

/**
 * If a theme asks for larger text, makes it as large as it can be while the picture keeps its size
 * and the page does not get longer than the window.
 */
export function keepPicture() {
  const picture = find("svg.stage");
  const asked = Number(getComputedStyle(root).getPropertyValue("--text-size"));
  if (!picture || !(asked > 1)) return;

  /** @param {number} size */
  const measure = (size) => {
    root.style.setProperty("--text-size", `${size}`);
    return [boxOf(picture).height, root.scrollHeight];
  };
  const keep = () => {
    const [height, page] = measure(1);
    const isWorse = (/** @type {number} */ size) => {
      const [its, all] = measure(size);
      return its < height - 1 || all > Math.max(page, innerHeight) + 1;
    };

    let size = asked;
    while (size > 1 && isWorse(size)) size = Math.max(1, size - STEP);
  };

  addEventListener("resize", keep);
  keep();
}
