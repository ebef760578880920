/**
 * The list of endings beside the picture.
 *
 * @import { Scene, World } from "./types.js"
 */
import { fill, word } from "../shared/words.js";
import { find, make } from "../shared/make.js";
import { show, untranslated } from "./simulation/evaluate.js";

/**
 * Marks the ending of a run that led to this world in the list of endings. With lines of the
 * protocol struck out, a run may end in a way that is not in the list, and is then added to it.
 * @param {Scene} scene
 * @param {World} world
 * @param {string} sign the sign of the claim that the run violates
 */
export function markEnding({ actors, program, endings: called }, world, sign) {
  const list = find("#endings ul");
  if (!program.outcome || !called || !list) return;

  const { role, register } = program.outcome;
  const held = actors
    .filter((me) => me.role === role)
    .map((me) => world.actors[me.id].registers[register])
    .filter((one) => one !== null);

  const all = [...new Set(held.map(untranslated))].sort();
  const ending = all.join(" and ") || "none";

  let item = list.querySelector(`[data-ending=${CSS.escape(ending)}]`);
  if (!item) {
    const words = all.length
      ? `${called} ${all.map(show).reduce((first, last) => fill(word("and"), { first, last }))}`
      : fill(word("ends_with_none"), { word: called });
    const marks = { "data-ending": ending, "data-seen": word("seen"), "data-end": sign };
    item = make("li", marks, words);
    list.append(item);
  }

  item.classList.add("seen");
}
