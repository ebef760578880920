/**
 * An exercise on its page: the current variant, the reader's answers, and what is said about them.
 * Its address is `#variant=3`, followed by what is picked, checked, explained, watched and typed.
 *
 * An address without a variant opens the exercise as the reader has left it. Links, Reset and
 * *Another one* show other answers or none, and a button then leads back to the reader's own.
 *
 * @import { Answers } from "./controls.js"
 */
import { changeAddress } from "../shared/address.js";
import { find, findAll, make } from "../shared/make.js";
import { decodeScene, decodeVariant } from "../player/simulation/decode.js";
import { sceneFrom } from "../player/simulation/scene.js";
import { DO } from "../reader/actions.js";
import { markWaiting, markWay, WITHIN } from "../reader/go.js";
import { recordAnswer } from "../reader/progress.js";
import { watchReturns } from "../reader/returns.js";
import { isStaying } from "../reader/stay.js";
import { HEAR, hereName, inTalk, isAbove, tellTalk } from "../reader/talk.js";
import { fill, word } from "../shared/words.js";
import { makeControls } from "./controls.js";
import { KeptAnswers } from "./kept_answers.js";
import { Overlay } from "./overlay.js";
import { copyOf, isRight, readVariant } from "./variant.js";
import { Playback } from "./watch.js";

/**
 * Typed answers as a part of an address: `50.0020ms--7`. The windows of a talk accept no `%`.
 * @param {string[]} given
 */
const encodeTyped = (given) => given.map((text) => text.replace(/\W/g, (sign) =>
  `.${sign.charCodeAt(0).toString(16).padStart(4, "0")}`)).join("-");

/** @param {string} typed */
const decodeTyped = (typed) => typed.split("-").map((text) =>
  text.replace(/\.([\da-f]{4})/g, (_, code) => String.fromCharCode(parseInt(code, 16))));

/** @implements {Answers} */
export class Exercise {
  /** @type {string[]} */
  given = [];
  isChecked = false;
  focus = 0;
  #nth = 0;
  #variants;
  /** @type {import("../player/types.js").WireScene & import("../shared/api.js").WireExercise} */
  #wire = JSON.parse(find("#scene").textContent);
  #sceneData = decodeScene(this.#wire);
  #explanations = this.#wire.variants.map(decodeVariant);
  #kept = new KeptAnswers();
  #overlay = new Overlay();
  #caption = [...find("[role=status]").childNodes];
  /** @type {Playback | undefined} */
  #playback;
  #updateControls = () => {};
  #options = make("div", { class: "guess", role: "group", "aria-labelledby": "ask" });
  /** A wide slide has the question in the place of its headline. */
  #headline = make("p", { class: "question", "aria-hidden": "true" });
  #count = make("span", { class: "count" });
  /** They are aligned to the right, so the one that comes and goes is first. */
  #buttons = {
    restore: this.#makeButton(() => this.#restore()),
    check: this.#makeButton(() => this.#submit()),
    watch: this.#makeButton(() => this.#watch(!this.#playback)),
    another: this.#makeButton(() => this.#startOver(this.#nth + 1)),
  };

  constructor() {
    const picture = find("main > figure > .stage").cloneNode(true);
    this.#variants = findAll(".exercise > template").map((it) => readVariant(it, picture));
    const actions = make("div", { class: "actions" }, this.#count, ...Object.values(this.#buttons));
    find(".exercise").append(make("div", { class: "row" }, this.#options, actions));
    // The controls must not scroll with the text.
    find(".exercise > .ask").id = "ask";
    find("main > h1")?.after(this.#headline);
    this.#buttons.another.textContent = word("exercise_another");
    this.#buttons.restore.textContent = word("exercise_restore");

    Object.assign(WITHIN, { next: () => this.#move(1), prev: () => this.#move(-1) });
    DO.reset = () => this.#startOver(this.#nth);
    HEAR.run = (address) => this.#follow(address);
    addEventListener("hashchange", ({ newURL }) => {
      // Other fragments lead to parts of the page, or belong to the slide above it.
      if (newURL.includes("#variant=") && !isStaying()) this.#open(newURL);
    });
    watchReturns(() => this.#follow(location.href));
    this.#follow(location.href);
  }

  /** @param {string} address */
  #follow(address) {
    const place = address.includes("#variant=") ? "" : this.#kept.place();
    this.#open(place || address, !!place);
  }

  /** @param {() => void} onclick */
  #makeButton(onclick) {
    return Object.assign(make("button", {}), { onclick });
  }

  #variant() {
    return this.#variants[this.#nth];
  }

  /** The answer that is shown, in the form in which it is kept. */
  #answer() {
    if (!this.given.some(Boolean)) return "";
    return `#variant=${this.#nth + 1}/typed-${encodeTyped(this.given)}`;
  }

  /** Whether the reader's answer to a part is right. @param {number} nth */
  #isRight(nth) {
    const { kind, parts } = this.#variant();
    return isRight(parts[nth], this.given[nth] || (kind === "options" ? "no" : ""));
  }

  /**
   * Whether a checked answer lacks a right option or a value. A reader who has only asked to see
   * the answer has missed nothing.
   * @param {number} nth
   */
  isMissed(nth) {
    const { kind, parts } = this.#variant();
    const isLacking = kind === "values" ? !this.given[nth]
      : kind === "options" && parts[nth].solution === "yes" && this.given[nth] !== "yes";
    return this.isChecked && this.given.some(Boolean) && isLacking;
  }

  /** @type {(address: string, isShared?: boolean) => void} */
  #open(address, isShared = false) {
    const [, number = 1, rest = "", typed = ""] =
      /#variant=(\d{1,4})(.*?)(?:\/typed-(.*))?$/.exec(address) ?? [];
    this.#nth = Math.max(0, Number(number) - 1) % this.#variants.length;
    const { parts } = this.#variant();
    const picks = /\/picked-([yn_]+)/.exec(rest)?.[1] ?? "";
    const values = decodeTyped(typed);
    this.given = parts.map((_, nth) => ({ y: "yes", n: "no" })[picks[nth]] ?? values[nth] ?? "");
    this.#kept.addAnswer(this.#answer());
    const [isChecked, focus = 1] = /answer(?:-(\d+))?/.exec(rest) ?? [];
    this.isChecked = !!isChecked;
    this.focus = Math.min(Math.max(Number(focus), 1), parts.length) - 1;
    this.#options.dataset.kind = this.#variant().kind;
    find("#ask").replaceChildren(...copyOf(this.#variant().ask));
    this.#headline.replaceChildren(...copyOf(this.#variant().ask));
    find("#picture").textContent = this.#variant().described;
    this.#watch(this.isChecked && rest.includes("/watch"), isShared);
  }

  /** Shows the question anew, or the run of the part in focus. */
  #watch(isWatched = false, isShared = true) {
    const variant = this.#variant();
    const picture = /** @type {SVGSVGElement} */ (document.importNode(variant.picture, true));
    this.#playback?.stop();
    this.#playback = undefined;
    find("main > figure > .stage").replaceWith(picture);
    this.#overlay.clear(picture);

    const { diagram, runs } = this.#explanations[this.#nth];
    const run = isWatched && runs[variant.parts[this.focus].run ?? -1];
    if (run) {
      const scene = sceneFrom({ ...this.#sceneData, diagram });
      // A number refers to an earlier variant with the same layout.
      const own = this.#wire.variantPictures[this.#nth];
      const data = /** @type {import("../shared/api.js").PictureData} */ (
        typeof own === "number" ? this.#wire.variantPictures[own] : own
      );
      this.#playback = new Playback(scene, picture, run, data, (sentence, position) =>
        this.#tell([make("small", {}, position), ` ${sentence}`]));
      this.#updateControls = () => {};
    } else {
      const [controls, update] = makeControls(variant, this, this.#overlay);
      this.#options.replaceChildren(...controls);
      this.#updateControls = update;
    }
    this.#changed(isShared);
  }

  /** @param {number} part @param {string} answer */
  give(part, answer) {
    if (this.given[part] === answer) return;
    const edited = this.#answer();
    this.given[part] = answer;
    this.#kept.saveAnswer(this.#answer(), edited);
    this.#changed();
  }

  /** Opens a variant without an answer. The one that is shown comes back first. */
  #startOver(/** @type {number} */ nth) {
    this.#kept.saveAnswer(this.#answer(), this.#answer());
    this.#open(`#variant=${nth + 1}`, true);
  }

  #restore() {
    const earlier = this.#kept.findEarlier(this.#answer());
    if (earlier) this.#open(earlier, true);
    if (this.#buttons.restore.hidden) this.#buttons.check.focus();
  }

  /** Unlike Next, the button judges an answer in which no option is picked. */
  #submit() {
    if (this.#variant().kind === "options" && !this.given.some(Boolean)) {
      this.given = this.given.map(() => "no");
      this.#kept.saveAnswer(this.#answer());
    }
    this.check();
  }

  check() {
    const { parts } = this.#variant();
    this.isChecked = true;
    const hasTried = this.given.some(Boolean);
    const wrong = parts.findIndex((_, nth) => hasTried && !this.#isRight(nth));
    this.focus = wrong >= 0 ? wrong : Math.max(0, parts.findIndex((it) => it.solution === "no"));
    if (hasTried) recordAnswer(hereName(), wrong < 0, this.#nth + 1);
    const hadFocus = document.activeElement?.closest(".actions, .blank");
    this.#changed();
    // The control that had the focus is hidden now.
    if (hadFocus) this.#buttons.another.focus();
  }

  /** @param {number} part */
  explain(part) {
    this.focus = part;
    if (this.#playback) this.#watch();
    else this.#changed();
  }

  /** Goes on or back within the slide, and returns whether it could. @param {1 | -1} by */
  #move(by) {
    if (this.#playback) {
      if (!this.#playback.step(by)) this.#watch();
    } else if (this.isChecked === by > 0) return false;
    else if (by > 0) this.check();
    else {
      this.isChecked = false;
      this.#changed();
    }
    return true;
  }

  /** Draws everything but the picture, and keeps the address up to date. */
  #changed(isShared = true) {
    const { kind, parts } = this.#variant();
    const { check, watch, restore, another } = this.#buttons;
    this.#updateControls();
    const position = { n: this.#nth + 1, all: this.#variants.length };
    this.#count.textContent = fill(word("exercise_count"), position);
    check.textContent = kind === "yes-no" ? word("exercise_reveal") : word("exercise_check");
    check.hidden = this.isChecked;
    check.classList.toggle("main", kind !== "yes-no");
    another.classList.toggle("main", this.isChecked);
    watch.textContent = word(this.#playback ? "exercise_back" : "exercise_watch");
    watch.hidden = !this.isChecked || parts[this.focus].run === undefined;
    restore.hidden = this.isChecked || !this.#kept.findEarlier(this.#answer());
    if (!this.#playback) this.#tell(this.isChecked ? this.#feedback() : this.#caption);

    find("main").dataset.answered = `${this.isChecked}`;
    markWay("next", !this.isChecked);
    markWaiting(!this.isChecked);
    markWay("prev", this.isChecked);
    tellTalk({ do: "told", beat: 0, next: this.isChecked ? undefined : word("exercise_reveal") });
    if (isShared) this.#share();
  }

  /** The verdict on the whole answer, and the reason for the part in focus. */
  #feedback() {
    const { kind, parts } = this.#variant();
    const { label, solution, reason } = parts[this.focus];
    const isAllRight = parts.every((_, nth) => this.#isRight(nth));
    const wrong = make("b", { class: "wrong" }, `✕ ${word("exercise_wrong")} `);
    const verdict = isAllRight
      ? make("b", { class: "right" }, `✓ ${word("exercise_right")} `)
      : this.given.some(Boolean) ? wrong : "";
    const answer = kind === "values" ? solution
      : solution === "yes" ? word("exercise_yes") : word("exercise_no");
    const name = label.textContent ? [...copyOf(label), ": "] : [`${word("answer")}: `];
    // The sentence begins with a capital letter, unless that is a value such as x.
    const style = /^\p{L}{2}/u.test(`${label.textContent}`) ? "part" : "";
    const legend = parts.some((_, nth) => this.isMissed(nth)) ? word("exercise_legend") : "";
    const hints = `${legend} ${word("exercise_hint")}`.trim();
    const hint = parts.length > 1 ? [" ", make("small", {}, hints)] : [];
    const part = make("b", { class: style }, ...name, `${answer}.`);
    return [verdict, part, " ", ...copyOf(reason), ...hint];
  }

  /** Screen readers read the same text only once. @param {(Node | string)[]} nodes */
  #tell(nodes) {
    const place = find("[role=status]");
    const text = nodes.map((it) => (typeof it === "string" ? it : it.textContent)).join("");
    if (place.textContent !== text) place.replaceChildren(...nodes);
  }

  #share() {
    const picks = this.given.map((it) => (/^(yes|no)$/.test(it) ? it[0] : "_")).join("");
    const hasTyped = this.#variant().kind === "values" && this.given.some(Boolean);
    const hash = `#variant=${this.#nth + 1}${/[yn]/.test(picks) ? `/picked-${picks}` : ""}` +
      `${this.isChecked ? `/answer-${this.focus + 1}` : ""}${this.#playback ? "/watch" : ""}` +
      (hasTyped ? `/typed-${encodeTyped(this.given)}` : "");
    // An answer that has only been revealed is no work, and would spoil the next visit.
    this.#kept.savePlace(this.given.some(Boolean) ? hash : `#variant=${this.#nth + 1}`);

    const embed = document.documentElement.dataset.embed === "" ? "#embed" : "";
    if (isAbove) tellTalk({ do: "moved", hash });
    else if (!inTalk && !isStaying()) changeAddress("replaceState", history.state, embed + hash);
    tellTalk({ run: hash, speed: 1 });
  }
}
