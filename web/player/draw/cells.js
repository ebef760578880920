/**
 * Lists in the picture: a row of cells with the last entries. whole_list.js shows the others.
 *
 * @import { Value } from "../types.js"
 * @import { Palette } from "./palette.js"
 */
import { setData } from "../../slide/draw/shape.js";
import { show, withDashes } from "../simulation/evaluate.js";

/**
 * A value in a list. Actors have the short names that the picture gives them: several of these fit
 * where one long name would.
 * @param {any} item
 */
export function inCell(item) {
  return item?.short ?? withDashes(show(item));
}

/**
 * Shows the last entries of a list, and in front of them how many are hidden. The sign for that
 * takes the place of the first cell, unless there is only one.
 * @type {(label: Element, list: Value[], palette: Palette) => boolean}
 */
export function writeCells(label, list, palette) {
  const cells = label.querySelectorAll("rect");
  const texts = label.querySelectorAll("text");
  const isCut = list.length > cells.length;
  const forSign = isCut && cells.length > 1 ? 1 : 0;
  const hidden = isCut ? list.length + forSign - cells.length : 0;

  cells.forEach((cell, nth) => {
    const at = hidden + nth - forSign;
    const isFilled = nth >= forSign && at < list.length;
    cell.classList.toggle("filled", isFilled);
    // With "visible", the cell would show through where the view of one actor hides the list.
    cell.setAttribute("visibility", nth < forSign ? "hidden" : "inherit");
    texts[nth].textContent = isFilled ? inCell(list[at]) : "";
    setData(cell, "fill", isFilled ? palette.fillOfText(show(list[at])) : undefined);
  });

  texts[cells.length].textContent = isCut ? `+${hidden}…` : "";
  return isCut;
}
