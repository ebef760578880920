/**
 * Updates the figure of an actor: what its registers hold, whether it is up, and what a click does.
 * crates/core/draw/src/parts/figure.rs draws the figure.
 *
 * @import { ActorSlots } from "../../shared/api.js"
 * @import { Act, Actor, Happening, Held, Parts, Scene } from "../types.js"
 * @import { Clause } from "./actor_name.js"
 * @import { Palette } from "./palette.js"
 *
 * @typedef {object} Look how an actor is drawn, apart from what it holds
 * @property {string[]} texts the text of each of its registers
 * @property {boolean} hasBegun whether the run has
 * @property {Act[]} acts what can be done to it
 * @property {boolean} isHidden whether its state is unknown in the current view
 * @property {string | undefined} fill the colour of its main value
 * @property {number[] | undefined} blamed its registers that break a claim, if it is to blame
 */
import { find, findAll } from "../../shared/make.js";
import { word } from "../../shared/words.js";
import { join, joinName } from "./actor_name.js";
import { ABOUT, makeClickable } from "./clickable.js";
import { addPlaySign, animateFill } from "../../slide/draw/figure_parts.js";
import { raw, same, show, withDashes } from "../simulation/evaluate.js";
import { membersOf } from "../simulation/knowledge.js";
import { clickOf, hasCrashSign } from "../simulation/offers.js";
import { move, setData, shape } from "../../slide/draw/shape.js";
import { SPLIT_OFF } from "../simulation/world.js";

/** The text of an element, or an empty string if there is none. @param {Element | null} element */
const plain = (element) => (element?.textContent || "").trim();

/** How far from its middle the button of a figure can be tapped. */
const TOUCH_RADIUS = 22;
/** The radius of its visible part, which is small enough to stay off borders and labels. */
const BUTTON_RADIUS = 9.5;
/** How far it is from the centre of a shape upwards and to the left, in parts of its size. */
const BUTTON_OFFSET = { x: -0.54, y: -0.54 };
/** The same if a tab may stand above the shape. */
const LOW_BUTTON_OFFSET = { x: -0.7, y: -0.22 };
/** On a shape below this size it shrinks, down to a part of its own size. */
const FULL_BUTTON_SHAPE_MIN = 46;
const BUTTON_SCALE_MIN = 0.72;
const POWER_SYMBOL = "M0-5.5v5M-3.3-3.2a4.8 4.8 0 1 0 6.6 0";

/** The figure of an actor. */
export class Figure {
  /** @type {SVGGraphicsElement} */
  element;
  /** The registers that it shows, by their indices. @type {Map<number, SVGElement>} */
  labels = new Map();
  /** The button for what a click on the figure does not do. */
  button = shape("g", { class: "else" });
  /** The members of the sets that its registers hold. @type {Map<Element, Actor[]>} */
  members = new Map();
  /** Its lists with hidden entries, each as text with all of them. @type {Map<Element, string>} */
  whole = new Map();
  /** Whether the picture leaves it out. */
  isOffstage;
  /** The class that has the colour of its role. */
  roleClass;
  /** The colour of its main value. @type {string | undefined} */
  fill;
  /** The mark of its state, such as a crown. @type {string | undefined} */
  mark;
  /** Whether it is drawn as neither crashed, isolated nor unknown. */
  isSeenWorking = true;
  /** Whether a recent event has changed a register that it shows. */
  hasFreshValue = false;
  /** The state that its tag names. @type {string | undefined} */
  #tagged;
  /** @type {import("./clickable.js").About} */
  #about;
  #scene;
  #me;
  #palette;
  #writeCells;
  /** What it was last drawn from. @type {any[]} */
  #drawn = [];
  /** What its name is made from. @type {{ held: Held, look: Look } | undefined} */
  #named;
  /** The names of registers that this arrangement leaves to the headers. @type {Element[]} */
  #hiddenNames = [];
  /** Whether another part of the picture shows the registers that the figure leaves out. */
  #hasValuesElsewhere;

  /**
   * @param {Scene} scene
   * @param {SVGSVGElement} svg
   * @param {Actor} me
   * @param {Palette} palette
   * @param {Parts} parts
   */
  constructor(scene, svg, me, palette, { writeCells }) {
    this.#scene = scene;
    this.#palette = palette;
    this.#me = me;
    this.#writeCells = writeCells;
    this.element = find(`[data-actor="${me.written}"]`, svg);
    this.isOffstage = this.element.matches(".offstage");
    this.roleClass = this.element.classList[0];
    this.#hasValuesElsewhere = !!scene.diagram || !!find(".history", svg);
    for (const label of findAll(".value", this.element)) {
      this.labels.set(me.registers.findIndex(({ name }) => name === label.dataset.register), label);
    }

    // A power symbol marks those that a click only crashes or restarts.
    const power = shape("g", { class: "power", transform: "translate(24 20)" });
    power.append(shape("circle", { r: 9 }), shape("path", { d: POWER_SYMBOL }));
    find(".badge", this.element).append(power);
    addPlaySign(this.element);

    const touch = shape("circle", { r: TOUCH_RADIUS, class: "touch" });
    const dots = shape("text", { dy: ".35em" }, "⋯");
    const panel = shape("circle", { r: BUTTON_RADIUS, class: "panel" });
    this.button.append(touch, panel, dots, shape("path", { d: POWER_SYMBOL }));

    this.#about = { called: me.name, target: { actor: me.id } };
    ABOUT.set(this.element, this.#about).set(this.button, this.#about);
  }

  /** @param {{ isLead: boolean, isOptional: boolean }} signs see ../source/signs.js */
  drawSigns({ isLead, isOptional }) {
    this.#about.isOptional = isOptional;
    this.element.classList.toggle("suggested", isLead);
    this.element.classList.toggle("optional", isOptional);
  }

  /**
   * Moves its button to the upper left of a shape or a service, or the lower right of a plain card.
   * @type {(slots: ActorSlots, isShape: boolean) => void}
   */
  placeButton(slots, isShape) {
    if (this.element.matches(".service")) {
      const { x, y, width, height } = slots.area;
      return move(this.button, x - width / 2, y - height / 2);
    }

    const { x, y, width, height } = slots.shape;
    // The invisible part must not catch a tap on the middle of a small shape.
    const padded = (/** @type {number} */ size) => Math.max(size, 2 * TOUCH_RADIUS + 4);
    const offset = isShape ? -0.47 : 0.5;
    const [dx, dy] = [offset * padded(width), offset * padded(height)];
    move(this.button, x + dx, y + dy);

    // The visible part stands just outside the ring of a shape.
    const hasTabOnTop = !!find(".tags", this.element) && !!find(".boxed, .value", this.element);
    const isBelowTab = hasTabOnTop && Math.abs(slots.area.x - x) <= 1;
    const onShape = isBelowTab ? LOW_BUTTON_OFFSET : BUTTON_OFFSET;
    const rim = isShape ? onShape : { x: offset, y: offset };
    const scale = Math.max(BUTTON_SCALE_MIN, Math.min(1, height / FULL_BUTTON_SHAPE_MIN));
    const [, ...visible] = this.button.children;
    for (const part of visible) move(part, rim.x * width - dx, rim.y * height - dy, scale);
  }

  /**
   * Draws the actor. Returns whether anything has changed.
   * @param {Held} held
   * @param {Happening[]} recent its recent events
   * @param {Look} look
   */
  draw(held, recent, look) {
    const { hasBegun, acts, isHidden, fill, blamed } = look;
    const now = [held, recent.length, hasBegun, `${acts}`, isHidden, fill, `${blamed}`];
    if (same(now, this.#drawn)) return false;
    const isFirst = !this.#drawn.length;
    this.#drawn = now;

    const { alive, apart } = held;
    // Among shapes, a wall shows a partition.
    const isWalled = apart === SPLIT_OFF && this.element.matches(".figure") &&
      !this.element.closest("svg")?.querySelector(".history");
    const marks = {
      hidden: isHidden,
      isolated: !!apart && !isWalled && !isHidden,
      dead: !alive && !isHidden,
      culprit: !!blamed,
      "has-blamed": !!blamed?.some((register) => this.labels.has(register)),
      ready: /^(act|do)$/.test(acts[0]),
    };
    for (const [mark, isOn] of Object.entries(marks)) this.element.classList.toggle(mark, isOn);
    this.element.dataset.alive = `${alive}`;

    const texts = this.#write(held, recent, look);
    this.mark = isHidden ? undefined : this.#palette.markOf(texts);
    this.#tagged = marks.dead ? "dead" : marks.isolated ? "isolated" : this.mark;
    this.isSeenWorking = !marks.dead && !marks.isolated && !isHidden;
    setData(this.element, "mark", this.mark);
    this.#fill(isHidden ? undefined : fill, !isFirst && recent.length > 0);
    this.#named = { held, look };
    this.#name();

    const crashes = hasCrashSign(this.#scene, this.#me, acts);
    if (crashes || (acts[0] === "act" && acts[1])) {
      makeClickable(this.#scene, this.button, crashes ? acts.at(-1) : "menu", this.#me.name);
      this.element.after(this.button);
    } else this.button.remove();
    return true;
  }

  /** Looks up which names of registers are visible, after the picture has been rearranged. */
  rearrange() {
    this.#hiddenNames = findAll(".label", this.element)
      .filter((name) => getComputedStyle(name).display === "none");
    this.#name();
  }

  /** @type {(fill: string | undefined, isByEvent: boolean) => void} */
  #fill(fill, isByEvent) {
    const old = this.fill;
    this.fill = fill;
    setData(this.element, "fill", fill);
    animateFill(this.element, old, isByEvent);
  }

  /**
   * Writes what the registers hold, and returns their texts.
   * @type {(held: Held, recent: Happening[], look: Look) => string[]}
   */
  #write({ registers }, recent, { texts, fill, blamed }) {
    const me = this.#me;
    const palette = this.#palette;
    this.whole.clear();
    this.hasFreshValue = false;

    return me.registers.flatMap(({ shown }, register) => {
      if (!shown) return [];
      const holds = registers[register];
      const label = this.labels.get(register);
      const words = texts[register];
      // The scene may hide it, and in a picture with lines, the values stand at the events.
      if (!label) return words;

      const list = Array.isArray(holds) ? holds : [];
      if (!label.matches(".cells")) write(label, holds, words);
      else if (this.#writeCells?.(label, list, palette)) {
        this.whole.set(label, `${plain(label.previousElementSibling)} ${words}`);
      }
      if (label.querySelector(".chip")) {
        const isSource = register === palette.sourceOf(me);
        setData(label, "fill", isSource ? fill : palette.fillOfRegister(me, register, words));
      }
      this.members.set(label, membersOf(holds));
      label.dataset.value = raw(holds);

      const isFresh = recent.some(
        (event) => !same(event.before.actors[me.id].registers[register], holds));
      this.hasFreshValue ||= isFresh;
      label.classList.toggle("fresh", isFresh);
      label.classList.toggle("blamed", !!blamed?.includes(register));
      return words;
    });
  }

  /** The text of the tag that names its state, if it has one. */
  #tagText() {
    const tags = findAll(".tag", this.element);
    return plain(tags.find((it) => it.dataset.for === this.#tagged) ?? null);
  }

  /** Tells screen readers what the figure shows, and what a click does. */
  #name() {
    if (!this.#named) return;
    const { held, look: { texts, hasBegun, acts, isHidden, blamed } } = this.#named;
    const { name, called } = this.#scene.roles[this.#me.role];
    const initial = plain(find(".initial", this.element));
    const crashed = held.alive || isHidden ? "" : word("crashed");
    const apart = held.apart === SPLIT_OFF ? word("split_off") : word("isolated");
    const cutOff = held.apart && !isHidden ? apart : "";
    const tag = this.#tagText();
    const values = isHidden ? [] : this.#describeValues(held, texts, blamed ?? []);
    const isValueBlamed = blamed?.some((register) => this.#me.registers[register]?.shown);

    const label = joinName([
      { visible: initial, spoken: called?.one || name },
      { visible: tag, spoken: join([crashed, cutOff], ", ") },
      { spoken: blamed && !isValueBlamed ? word("breaks_claim") : "" },
      ...values,
      { visible: hasBegun ? "" : plain(find(".bubble", this.element)) },
    ]);
    const isIdle = acts[0] !== "act" && hasCrashSign(this.#scene, this.#me, acts);
    const what = isIdle ? undefined : clickOf(this.#scene, acts);
    makeClickable(this.#scene, this.element, what, label);
    // Whoever uses a keyboard can see hidden entries, too.
    if (this.whole.size && !this.element.hasAttribute("tabindex")) this.element.tabIndex = 0;
  }

  /**
   * Describes the registers that can be seen, be it as a text, a colour or a mark.
   * @type {(held: Held, texts: string[], blamed: number[]) => Clause[]}
   */
  #describeValues({ registers }, texts, blamed) {
    const me = this.#me;
    return me.registers.map(({ name, shown }, register) => {
      if (!shown) return {};
      const words = texts[register];
      const isBlamed = blamed.includes(register);
      const blame = isBlamed && word("breaks_claim");

      const label = this.labels.get(register);
      if (!label) {
        const isSeen = isBlamed || this.#hasValuesElsewhere ||
          register === this.#palette.sourceOf(me) || this.#palette.markOf([words]);
        return isSeen ? { spoken: join([shown.name || name, words, blame]) } : {};
      }

      if (label.matches(".check-mark")) {
        return { spoken: join([words !== "none" && `${shown.name || name} ${words}`, blame]) };
      }

      // Dots, dashes and shortened lists say less than the words.
      const written = findAll("text", label).map(plain).filter((text) => !/^–?$/.test(text));
      const spoken = placeholderOf(label, registers[register], words) ?? words;
      const called = /** @type {Element} */ (label.previousElementSibling);
      return {
        visible: join([!this.#hiddenNames.includes(called) && plain(called), written.join(", ")]),
        spoken: join([plain(called), spoken, blame]),
      };
    });
  }
}

/**
 * Shows the value of a register, as crates/core/draw/src/parts/figure.rs does: as text, or as
 * a row of dots for the members of a set, or for their count.
 * @type {(label: Element, value: any, words: string) => void}
 */
function write(label, value, words) {
  if (label.matches(".dots")) {
    const list = Array.isArray(value) ? value : [];
    const dots = findAll("circle", label);
    const isFilled = (/** @type {number} */ nth) => (label.matches(".counts")
      ? nth < list.length
      : list.some(({ number }) => number === nth + 1));
    dots.forEach((dot, nth) => dot.classList.toggle("filled", isFilled(nth)));
    const isMajority = list.length > dots.length / 2;
    find("line", label)?.setAttribute("visibility", isMajority ? "inherit" : "hidden");
  } else {
    const text = find("text", label);
    text.textContent = placeholderOf(label, value, words) ?? withDashes(words);
    label.classList.toggle("nothing", withDashes(words) === "–");
  }
}

/**
 * What stands in the place of a dash if the deck has a name for `none`, as in
 * crates/core/scene/src/display.rs.
 * @type {(label: Element, value: any, words: string) => string | undefined}
 */
function placeholderOf(label, value, words) {
  const name = label.getAttribute("data-none");
  if (!name || words !== "none") return undefined;
  return typeof value === "number" ? show(value) : name;
}
