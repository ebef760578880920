/** The script of a page with an exercise. */
import "../shared/older.js";
import { pressKept } from "../reader/keys.js";
import { start } from "../reader/start.js";
import { startSummary } from "../reader/summary.js";
import { startTabs } from "../reader/tabs.js";
import { Exercise } from "./exercise.js";

addEventListener("DOMContentLoaded", () => {
  start();
  startTabs(() => {}, startSummary);
  new Exercise();
  pressKept();
});
