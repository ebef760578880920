/**
 * Controls whether the picture shows everything or only what one actor knows.
 *
 * @import { Actor, Scene } from "./types.js"
 */
import { find } from "../shared/make.js";
import { DO } from "../reader/actions.js";
import { HEAR, tellTalk } from "../reader/talk.js";
import { fill, word } from "../shared/words.js";

/**
 * Lets readers choose a view, and calls `draw` after every choice. Returns a function for the
 * current actor, or undefined if everything is shown.
 * @type {(scene: Scene, draw: () => void) => () => Actor | undefined}
 */
export function knowerOf(scene, draw) {
  const choice = find("[data-do=knows]");
  /** @type {Actor[]} */
  let offered = [];

  /** The position of the chosen option. The first one shows everything. */
  let chosen = 0;

  /** @param {number} view */
  const show = (view) => {
    choice.selectedIndex = chosen = view;
    draw();
    tellTalk({ view: chosen });
  };
  choice.onchange = () => show(choice.selectedIndex);
  DO.knows = () => show((chosen + 1) % (offered.length + 1));
  DO.closeView = () => chosen && show(0);

  HEAR.view = (view) => {
    if (!choice[view] || chosen === view) return;
    choice.selectedIndex = chosen = view;
    draw();
  };

  return () => {
    if (offered !== scene.actors) {
      offered = scene.actors;
      chosen = 0;
      choice.length = 1;
      for (const { name } of offered) {
        choice.add(new Option(fill(word("what_it_knows"), { who: name })));
      }
    }
    return offered[chosen - 1];
  };
}
