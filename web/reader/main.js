/** The script of a page without a player. */
import "../shared/older.js";
import { find } from "../shared/make.js";
import { word } from "../shared/words.js";
import { arrange } from "./arrange.js";
import { startArranging } from "./fit_text.js";
import { pressKept } from "./keys.js";
import { startPoints } from "./points.js";
import { say } from "./say.js";
import { start } from "./start.js";
import { startSummary } from "./summary.js";
import { startTabs } from "./tabs.js";

/** Says so if the address leads into a run or a story, which this picture must once have played. */
function noticeOldLink() {
  const isStill = find("svg.stage") && !find("[data-points]");
  if (isStill && /#(run=|play=|beat=(?!0|99))/.test(location.hash)) say(word("other_version"));
}

addEventListener("DOMContentLoaded", () => {
  start();
  startArranging(arrange);
  startTabs(() => {}, startSummary);
  startPoints();
  noticeOldLink();
  pressKept();
});
