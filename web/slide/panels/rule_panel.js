/** The place of the rule beside the picture: its buttons, and how much room it takes. */
import { foldRule } from "../../shared/fold_rule.js";
import { find, make } from "../../shared/make.js";
import { DO } from "../../reader/actions.js";
import { word } from "../../shared/words.js";
import { cropTo, hasManyLanes } from "./crop.js";

/** @type {(name: string, text: string) => HTMLElement} */
function button(name, text) {
  const made = make("button", { "data-do": name }, text);
  made.onclick = () => DO[name]();
  // With the focus, it would take the space bar from the story.
  made.onmousedown = () => false;
  return made;
}

export class RulePanel {
  #card;
  #hasManyLanes = hasManyLanes();
  /** The classes by which the style sheet makes room for it, and whether each applies. */
  #arrangement = { ruled: false, cropped: false, "wide-rule": false };
  #opener = button("rule", word("rule"));

  /**
   * @param {HTMLElement} card the element that has the rule
   * @param {() => void} drawAgain called when the rule has to be measured again
   */
  constructor(card, drawAgain) {
    this.#card = card;
    const links = [
      ...(find("#algorithm") ? [button("algorithm", word("algorithm"))] : []),
      button("code", word("source")),
      button("rule", word("close")),
    ];
    const section = make("section", { id: "rule", "aria-label": word("rule") });
    section.append(card, make("p", { class: "links" }, ...links));
    find(".under").before(section);

    this.#opener.setAttribute("aria-keyshortcuts", "C");
    this.#opener.ariaExpanded = "false";
    find("[data-do=explore]")?.before(this.#opener);

    addEventListener("resize", drawAgain);
    document.fonts.addEventListener("loadingdone", drawAgain);
  }

  /**
   * Opens or closes it. This changes the size of the picture, which is cropped during a story.
   * @type {(isOpen: boolean, isStory: boolean) => void}
   */
  place(isOpen, isStory) {
    if (isOpen !== this.#arrangement.ruled) this.#opener.ariaExpanded = `${isOpen}`;
    this.#arrange({ ruled: isOpen, cropped: isOpen && this.#hasManyLanes && isStory });
  }

  /**
   * Tries the rule of each sentence, so that nothing moves while the story is told.
   * @type {<T>(rules: T[], show: (rule: T) => void) => void}
   */
  chooseSize(rules, show) {
    this.#arrange({ "wide-rule": false });
    for (const rule of rules) {
      show(rule);
      this.#fold();
    }
  }

  /**
   * Fits the rule that it has now, and keeps some figures in view.
   * @param {SVGElement[]} figures
   */
  fit(figures) {
    this.#fold();
    if (this.#arrangement.cropped) cropTo(figures);
  }

  /** A long rule takes room from the picture. */
  #fold() {
    if (!foldRule(this.#card)) return;
    this.#arrange({ "wide-rule": true });
    foldRule(this.#card);
  }

  /** @param {Record<string, boolean>} classes */
  #arrange(classes) {
    Object.assign(this.#arrangement, classes);
    const { classList } = find("main");
    for (const [name, isOn] of Object.entries(classes)) classList.toggle(name, isOn);
  }
}
