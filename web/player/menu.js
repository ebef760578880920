/**
 * A menu of what can be done to an actor or a message.
 *
 * @import { Item, Move, Run, Scene } from "./types.js"
 */
import { find, make } from "../shared/make.js";
import { panel } from "../reader/panels.js";

/** The distance between a shape and a menu beside it, in pixels. */
const GAP = 8;

/** The menu that was opened last. The browser may have closed it. @type {HTMLDialogElement?} */
let latest = null;

/** Closes the menu, if one is open. Returns whether it was. */
export function closeMenu() {
  const wasOpen = !!latest?.open;
  latest?.close();
  return wasOpen;
}

/**
 * Offers items next to the clicked element. The run pauses until one is chosen. If an item asks for
 * another actor, the reader clicks that one next; if there is no other item, at once.
 * @param {Scene} scene
 * @param {Run} run
 * @param {Element} element
 * @param {string} name
 * @param {Item[]} items
 * @param {(move: Move) => void} choose
 * @param {{ name: string, value: string }[]} [carries] what a message carries
 */
export function offer(scene, run, element, name, items, choose, carries = []) {
  const goOn = run.wait();
  let closed = goOn;
  /** @type {(title: string, kind: "menu" | "pick", all: Item[]) => HTMLDialogElement} */
  const open = (title, kind, all) => {
    closed = goOn;
    const buttons = all.flatMap(({ words, move, among, group }, nth) => {
      const button = make("button", { "data-do": "close" }, words);
      button.onclick = () => {
        closed = () => among && pick(words, among);
        if (move) choose(move);
      };
      if (!group) return button;
      // Many choices stand side by side, under the name of their action.
      button.className = "choice";
      const parts = words.slice(group.length).split(/([^ ,][^,]*,?)/);
      const unbroken = parts.map((part) => (part.trim() ? make("span", {}, part) : part));
      button.replaceChildren(make("span", { class: "unseen" }, group), ...unbroken);
      return group === all[nth - 1]?.group ? button : [make("h3", {}, group), button];
    });

    const dialog = panel(title, ...buttons);
    latest = dialog;
    dialog.className = kind;
    dialog.onclose = () => closed();
    return dialog;
  };
  /** @type {(words: string, among: Item[]) => void} */
  const pick = (words, among) => {
    const buttons = open(`${name}: ${words}`, "pick", among).querySelectorAll("button");
    among.forEach(({ words }, nth) => {
      const written = scene.actors.find((me) => me.name === words)?.written;
      const figure = find(`[data-actor="${written}"]`);
      const { left, top, width, height } = figure.getBoundingClientRect();
      const place = { left: left + scrollX, top: top + scrollY, width, height };
      for (const [side, at] of Object.entries(place)) {
        buttons[nth].style.setProperty(side, `${at}px`);
      }
    });
  };

  const [{ words, among }, other] = items;
  if (among && !other) return pick(words, among);

  const { left, bottom } = element.getBoundingClientRect();
  const menu = open(name, "menu", items);
  // A long menu opens under the finger, and the second half of a double tap must not choose.
  menu.addEventListener("click", (event) => event.detail > 1 && event.stopPropagation(), true);
  if (carries.length) {
    const each = carries.flatMap(({ name, value }) =>
      [make("dt", {}, name), make("dd", {}, value)]);
    menu.querySelector("h2")?.after(make("dl", {}, ...each));
  }
  // Below the actor, a long menu would cover it or its neighbours.
  const { right } = (element.querySelector(".shape") ?? element).getBoundingClientRect();
  const isLong = bottom + menu.offsetHeight > innerHeight || items.some(({ group }) => group);
  const start = isLong ? right + GAP : left;
  menu.style.left = `${Math.max(0, Math.min(start, innerWidth - menu.offsetWidth))}px`;
  menu.style.top = `${Math.min(bottom, innerHeight - menu.offsetHeight)}px`;
}
