/** Adds the poster of a cover to the replayer. Its opening has one exit, which starts everybody. */
import { find } from "../../shared/make.js";
import { addStartButton } from "../../slide/controls/start_button.js";
import { PARTS } from "../parts.js";

PARTS.startCover = ({ openings: [{ exits: [exit] }] }, run) => {
  const showsPoster = () => !!exit && !run.now;
  if (exit) addStartButton(showsPoster, () => run.click(exit.actor));
  return () => find("svg.stage").classList.toggle("poster", showsPoster());
};
