/**
 * Shows one group of rules on the card beside the picture, with the marks of an event.
 * crates/generator/src/rules/view.rs writes the groups, and marks them likewise for paper.
 *
 * @import { Happening, Scene } from "./types.js"
 * @import { Line, Trace } from "./simulation/trace.js"
 */
import { find, findAll, make } from "../make.js";
import { word } from "../words.js";
import { Palette } from "./draw/palette.js";
import { abbreviate } from "./simulation/trace.js";

/** @param {string} name */
const withSpaces = (name) => name.replaceAll("_", "\u00a0");

export class RuleCard {
  element = make("div", { class: "rule", dir: "ltr", tabindex: "0" });
  #scene;
  #none = make("p", { hidden: "" }, word("rule_none"));
  /** Takes back what the last event has changed. @type {(() => void)[]} */
  #undo = [];

  /** @param {Scene} scene @param {HTMLTemplateElement} groups */
  constructor(scene, groups) {
    this.#scene = scene;
    this.element.append(groups.content, this.#none);
  }

  /** The element of a rule. @type {(role: number, rule: number) => HTMLElement | null} */
  rule(role, rule) {
    return find(`[data-role="${role}"] > [data-rule="${rule}"]`, this.element);
  }

  /** The rows of a line. @type {(role: number, line: Line) => HTMLElement[]} */
  rows(role, { rule, node }) {
    const element = this.rule(role, rule);
    return element ? findAll(`[data-node="${node}"]`, element) : [];
  }

  /** Shows the group of a rule as it is written, or that there is none. @param {Element?} [rule] */
  show(rule) {
    for (const undo of this.#undo.splice(0)) undo();
    const group = rule?.parentElement ?? this.#none;
    this.#set(group, "hidden", null);
    if (!rule) return;
    this.#set(group, "class", "written");
    this.#set(rule, "class", "chosen");
  }

  /**
   * Shows what an event has done, or is about to do.
   * @type {(event: Happening, trace: Trace, isDone: boolean, reason?: Element) => void}
   */
  mark(event, trace, isDone, reason) {
    const { me: { role }, envelope } = event;
    const first = trace.tried.map((rule) => this.rule(role, rule)).find(Boolean);
    this.show(first);
    const group = first?.parentElement;
    if (!group) return;

    group.className = isDone ? "traced" : "traced pending";
    this.#write(find("h2", group), this.#heading(event, trace, group));
    for (const name of envelope ? findAll("var", group) : []) {
      this.#write(name, [abbreviate(envelope?.from ?? null)]);
    }
    for (const rule of findAll(":scope > div", group)) this.#markRule(rule, trace);
    for (const line of trace.lines) {
      this.rows(role, line).forEach((row, nth) => this.#markRow(row, line, nth));
    }
    if (reason) this.#set(reason, "data-reason", "");
  }

  /** @type {(rule: HTMLElement, trace: Trace) => void} */
  #markRule(rule, { tried, ran }) {
    // The last one says what happens if no guard holds. It has no number.
    const index = Number(rule.dataset.rule ?? -1);
    if (index !== ran) {
      return this.#set(rule, "data-is", tried.includes(index) ? "failed" : "untried");
    }
    this.#set(rule, "data-is", "ran");
    this.#set(rule, "hidden", null);
    // That it does nothing is no statement, so no trace has it.
    const idle = find(".idle", rule);
    if (idle) this.#set(idle, "data-is", "ran");
  }

  /** @type {(row: HTMLElement, line: Line, nth: number) => void} */
  #markRow(row, { marks, isGuard, holds }, nth) {
    if (isGuard && !holds) this.#set(row, "data-failed", "");
    const mark = marks[nth];
    if (!mark) return;
    this.#set(row, "data-is", mark.holds === undefined ? "ran" : mark.holds ? "yes" : "no");
    if (!mark.note) return;
    const note = make("small", {}, mark.note);
    if (mark.holds !== undefined) {
      // Screen readers call ✕ a multiplication sign.
      const name = mark.holds ? word("rule_yes") : word("rule_no");
      const sign = make("span", { role: "img", "aria-label": name }, mark.note[0]);
      note.replaceChildren(sign, mark.note.slice(1));
    }
    row.append(note);
    this.#undo.push(() => note.remove());
  }

  /**
   * Says what has happened: `A2 gets accept(serial 1, request add 10) from P1`.
   * @type {(event: Happening, trace: Trace, group: HTMLElement) => (Node | string)[]}
   */
  #heading({ me, envelope }, { tried, values }, group) {
    const { program } = this.#scene;
    const palette = new Palette(this.#scene);
    const names = `${group.dataset.names}`.split(",");
    const named = values.flatMap((value, nth) => {
      const text = abbreviate(value);
      const fill = typeof value === "string" && palette.fillOfValue(text);
      // `n 1` would not read as a name and a value.
      const sign = names[nth]?.length < 3 ? "=\u00a0" : "";
      const name = `${nth ? ", " : "("}${names[nth]}\u00a0${sign}`;
      const parts = [name, make("strong", fill ? { "data-fill": fill } : {}, text)];
      return names[nth] ? parts : [];
    });
    /** @param {string} name */
    const call = (name) => [withSpaces(name), make("span", {}, ...named, named.length ? ")" : "")];

    const { Message: message, Action: action } = me.rules[tried[0]].trigger;
    let [sentence, what] = [word("rule_restarts"), call(action?.name ?? "")];
    if (action) sentence = action.after ? word("rule_timer") : word("rule_does");
    else if (message && message.message === program.crash) {
      [sentence, what] = [word("rule_crash"), [abbreviate(values[0])]];
    } else if (message) {
      [sentence, what] = [word("rule_gets"), call(program.messages[message.message])];
    }

    /** @type {Record<string, string | (Node | string)[]>} */
    const parts =
      { "{who}": abbreviate(me), "{what}": what, "{from}": abbreviate(envelope?.from ?? null) };
    return `${sentence}`.split(/(\{\w+\})/).flatMap((part) => parts[part] ?? part);
  }

  /** @type {(element: Element, name: string, value: string | null) => void} */
  #set(element, name, value) {
    /** @param {string | null} text */
    const set = (text) =>
      (text === null ? element.removeAttribute(name) : element.setAttribute(name, text));
    const old = element.getAttribute(name);
    this.#undo.unshift(() => set(old));
    set(value);
  }

  /** @type {(element: Element, contents: (Node | string)[]) => void} */
  #write(element, contents) {
    const old = [...element.childNodes];
    this.#undo.push(() => element.replaceChildren(...old));
    element.replaceChildren(...contents);
  }
}
