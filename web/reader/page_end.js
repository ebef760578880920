/** Says whether a slide with a picture goes on below the window, which `pictured.css` shows. */
import { boxOf, find } from "../shared/make.js";
import { root } from "../shared/root.js";

/** This many hidden pixels are only the space below a last line. */
const SLACK = 8;

export function watchPageEnd() {
  const main = find(".pictured:not(.cover) main");
  if (!main) return;
  const mark = () => root.toggleAttribute("data-goes-on", boxOf(main).bottom > innerHeight + SLACK);
  for (const type of ["scroll", "resize"]) addEventListener(type, mark, { passive: true });
  new ResizeObserver(mark).observe(main);
}
