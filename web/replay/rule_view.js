/**
 * Shows the rule of the current sentence beside the picture. The page has each card with its marks.
 *
 * @import { DecodedFilm } from "./film.js"
 * @import { Run } from "./run.js"
 */
import { find, make } from "../shared/make.js";
import { RulePanel } from "../slide/panels/rule_panel.js";
import { showsRule } from "../reader/tabs.js";

export class RuleView {
  #film;
  #run;
  #card = make("div", { class: "rule", dir: "ltr", tabindex: "0" });
  #cards = find("#rules").content.children;
  /** Whether it has the size that the rules of the story need. */
  #hasSize = false;

  /** @param {DecodedFilm} film @param {Run} run @param {() => void} drawAgain */
  constructor(film, run, drawAgain) {
    this.#film = film;
    this.#run = run;
    this.panel = new RulePanel(this.#card, () => {
      this.#hasSize = false;
      drawAgain();
    });
  }

  /** Draws the rule if it is open. @param {SVGElement[]} figures */
  draw(figures) {
    if (!showsRule()) {
      this.#hasSize = false;
      return;
    }

    const run = this.#run;
    if (!this.#hasSize) {
      const shots = (!run.isOwn() && this.#film.story?.shots) || [];
      const cards = new Set(shots.map(({ line }) => line.rule.card));
      this.panel.chooseSize([...cards], (card) => this.#show(card));
      this.#hasSize = true;
    }

    const { card, isPending, actors } = run.line().rule;
    this.#show(card).classList.toggle("pending", !!isPending);
    this.panel.fit([...run.shot().view.focus.look, ...actors].map((id) => figures[id]));
  }

  /** @type {(card: number) => Element} */
  #show(card) {
    const copy = this.#cards[card].cloneNode(true);
    this.#card.replaceChildren(copy);
    return copy;
  }
}
