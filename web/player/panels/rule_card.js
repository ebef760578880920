/**
 * Shows one group of rules on the card beside the picture, with the marks of an event.
 * crates/core/generator/src/rules/view.rs writes the groups, and marks them likewise for paper.
 *
 * @import { Happening, Scene } from "../types.js"
 * @import { Line, Trace } from "../simulation/trace.js"
 */
import { find, findAll, make } from "../../shared/make.js";
import { word } from "../../shared/words.js";
import { Palette } from "../draw/palette.js";
import { abbreviate } from "../simulation/trace.js";

/** Shorter names get an equals sign, because `n 1` would not read as a name and a value. */
const WORD_LENGTH_MIN = 3;

/** @param {string} name */
const withSpaces = (name) => name.replaceAll("_", "\u00a0");

/**
 * Fills the placeholders of a sentence with texts or elements.
 * @type {(sentence: string, parts: Record<string, string | (Node | string)[]>)
 *   => (Node | string)[]}
 */
const fillWithNodes = (sentence, parts) =>
  `${sentence}`.split(/(\{\w+\})/).flatMap((part) => parts[part] ?? part);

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
    const heading = find("h2", group);
    this.#write(heading, this.#heading(event, trace, group));
    // The style sheet capitalizes the heading, which must not change a name like `pay-api`.
    const isAsTyped = /^\p{Ll}.*[-\d\p{Lu}]/u.test(abbreviate(event.me));
    if (isAsTyped) this.#set(heading, "class", "as-typed");
    if (envelope) {
      const sender = abbreviate(envelope.from ?? null);
      for (const variable of findAll("var", group)) this.#write(variable, [sender]);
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
    // The row that says that a rule does nothing is not a statement, so the trace lacks it.
    const idle = find(".idle", rule);
    if (idle) this.#set(idle, "data-is", "ran");
  }

  /** @type {(row: HTMLElement, line: Line, nth: number) => void} */
  #markRow(row, { marks, isGuard, holds }, nth) {
    if (isGuard && !holds) this.#set(row, "data-failed", "");
    const mark = marks[nth];
    if (!mark) return;

    const isCondition = mark.holds !== undefined;
    const verdict = mark.holds ? "yes" : "no";
    this.#set(row, "data-is", isCondition ? verdict : "ran");
    if (!mark.note) return;

    const note = make("small", {}, mark.note);
    if (isCondition) {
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
  #heading(event, trace, group) {
    const { sentence, what } = this.#describeTrigger(event, trace, group);
    return fillWithNodes(sentence, {
      "{who}": abbreviate(event.me),
      "{what}": what,
      "{from}": abbreviate(event.envelope?.from ?? null),
    });
  }

  /**
   * Chooses the sentence for an action, a restart, a crash or a message, and its `{what}`.
   * @type {(event: Happening, trace: Trace, group: HTMLElement)
   *   => { sentence: string, what: (Node | string)[] }}
   */
  #describeTrigger({ me }, { tried, values }, group) {
    const { program } = this.#scene;
    const { Message: message, Action: action } = me.rules[tried[0]].trigger;
    const parameters = `${group.dataset.names}`.split(",");
    /** @param {string} name */
    const call = (name) => [withSpaces(name), this.#drawArguments(parameters, values)];

    if (action) {
      const sentence = action.after ? word("rule_timer") : word("rule_does");
      return { sentence, what: call(action.name) };
    }
    if (!message) return { sentence: word("rule_restarts"), what: call("") };
    if (message.message === program.crash) {
      const [crashed] = values;
      return { sentence: word("rule_crash"), what: [abbreviate(crashed)] };
    }
    return { sentence: word("rule_gets"), what: call(program.messages[message.message]) };
  }

  /**
   * Lists the values that have a name: `(serial 1, request add 10)`.
   * @type {(names: string[], values: Trace["values"]) => HTMLElement}
   */
  #drawArguments(names, values) {
    const parts = values.flatMap((value, nth) => {
      const name = names[nth];
      if (!name) return [];
      const separator = nth ? ", " : "(";
      const sign = name.length < WORD_LENGTH_MIN ? "=\u00a0" : "";
      return [`${separator}${name}\u00a0${sign}`, this.#drawValue(value)];
    });
    return make("span", {}, ...parts, parts.length ? ")" : "");
  }

  /** A value, in the colour that it has in the picture. @param {Trace["values"][number]} value */
  #drawValue(value) {
    const text = abbreviate(value);
    const fill = typeof value === "string" && new Palette(this.#scene).fillOfValue(text);
    return make("strong", fill ? { "data-fill": fill } : {}, text);
  }

  /**
   * Sets or removes an attribute, until the next call of `show`.
   * @type {(element: Element, name: string, value: string | null) => void}
   */
  #set(element, name, value) {
    /** @param {string | null} text */
    const set = (text) =>
      (text === null ? element.removeAttribute(name) : element.setAttribute(name, text));
    const old = element.getAttribute(name);
    this.#undo.unshift(() => set(old));
    set(value);
  }

  /**
   * Replaces the contents of an element, until the next call of `show`.
   * @type {(element: Element, contents: (Node | string)[]) => void}
   */
  #write(element, contents) {
    const old = [...element.childNodes];
    this.#undo.push(() => element.replaceChildren(...old));
    element.replaceChildren(...contents);
  }
}
