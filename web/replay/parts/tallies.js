/** Adds tallies to the replayer. */
import { find } from "../../shared/make.js";
import { shape } from "../../slide/draw/shape.js";
import { tallyBoxesOf } from "../../slide/draw/tally_boxes.js";
import { PARTS } from "../parts.js";

PARTS.painters.push((svg, figures) => {
  const drawBoxes = tallyBoxesOf(find(".world", svg).appendChild(shape("g", {})), figures);
  return ({ tallies }, _, layout) =>
    drawBoxes((id) => tallies?.find(({ actor }) => actor === id), layout);
});
