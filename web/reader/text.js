/** The smaller script of a page with nothing but text: no images to arrange, steps or panels. */
import "../shared/older.js";
import { fitText, startArranging } from "./fit_text.js";
import { pressKept } from "./keys.js";
import { start } from "./start.js";

addEventListener("DOMContentLoaded", () => {
  start();
  startArranging(fitText);
  pressKept();
});
