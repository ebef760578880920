/**
 * Finds the colour of a label in a diagram, like `fill_of_label` in
 * crates/core/draw/src/diagram/label_colour.rs.
 *
 * @import { Palette } from "./palette.js"
 */

/**
 * The colour of the value that a label is, names, or ends with.
 * @type {(palette: Palette, label: string) => string | undefined}
 */
export function fillOfLabel(palette, label) {
  const last = /[^,] ([^ ]*)$/.exec(label)?.[1];
  const fill = palette.fillOfValue(label) ?? palette.fillOfText(label);
  return fill ?? (last ? palette.fillOfValue(last) : undefined);
}
