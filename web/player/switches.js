/**
 * Switches for the labelled lines, in the rule view and in the source. A line that is switched off
 * is struck out. Below the one that a reader has changed is the result of a search without it or,
 * if the protocol has it only in some scenes, with it.
 *
 * @import { Run, Scene } from "./types.js"
 */
import { fill, word } from "../shared/words.js";
import { find, findAll, make } from "../shared/make.js";
import { isStruck } from "./listing.js";
import { changedLines, oneMore } from "./simulation/strike.js";

/**
 * Creates the switches and returns a function that updates them.
 * @type {(scene: Scene, run: Run) => () => void}
 */
export function switchesOf(scene, run) {
  const lacking = make("p", { class: "lacking" });
  /** @type {{ label: string, button: HTMLElement }[]} */
  const buttons = [];

  /** @type {(label: string, ...text: string[]) => HTMLElement} */
  const makeSwitch = (label, ...text) => {
    const called = fill(word("line"), { label });
    const button = make("button", { role: "switch", "aria-label": called }, ...text);
    button.title = fill(word("leave_out"), { label });
    button.onclick = () => {
      const others = run.without.filter((one) => one !== label);
      run.strike(others.length < run.without.length ? others : [...others, label]);
    };
    buttons.push({ label, button });
    return button;
  };

  for (const place of findAll(".listing u")) {
    const label = place.textContent;
    const isSwitch = scene.switches.some((one) => one.label === label);
    if (isSwitch) place.replaceChildren(makeSwitch(label, label));
  }
  for (const row of findAll("#rule [data-switch]")) row.append(makeSwitch(row.dataset.switch));

  /** @type {string[] | undefined} */
  let drawn;
  return () => {
    const { without } = run;
    if (drawn === without) return;
    drawn = without;

    for (const { label, button } of buttons) button.ariaChecked = `${!without.includes(label)}`;
    for (const line of findAll(":is(.listing, #rule) [data-line]")) {
      line.classList.toggle("struck", isStruck(line, without));
    }

    for (const note of findAll(".found")) note.remove();
    lacking.remove();

    const { removed: left, added } = changedLines(scene, without);
    const words = [
      ...(left.length ? [`${word("without")} `, make("b", {}, left.join(", "))] : []),
      ...(left.length && added.length ? [" "] : []),
      ...(added.length ? [`${word("with")} `, make("b", {}, added.join(", "))] : []),
    ];
    lacking.replaceChildren(...words);
    if (words.length) find(".branches")?.after(lacking);

    const { label, summary: found, story: demo } = oneMore(scene, without) ?? {};
    if (!label) return;

    const [line, notSearched] = scene.off.includes(label)
      ? [word("with_line"), word("with_not_searched")]
      : [word("without_line"), word("without_not_searched")];

    const makeNote = () => {
      const note = make("p", { class: "found" }, found ? fill(line, { found }) : notSearched);
      const button = make("button", {}, word("show_what_goes_wrong"));
      button.onclick = () => run.tell(1);
      if (demo) note.append(" ", button);
      return note;
    };

    const lines = `[data-line~="${label}"]`;
    findAll(`.listing ${lines}`).at(-1)?.parentElement?.after(makeNote());
    for (const rule of findAll("#rule [data-rule]")) {
      if (find(lines, rule)) rule.append(makeNote());
    }
  };
}
