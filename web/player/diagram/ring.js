/**
 * Colours the places of a ring by their owners, like crates/core/scene/src/diagram/ring.rs and
 * crates/core/draw/src/diagram/ring/. Places are identified by their index, which is 0 at
 * the top.
 *
 * @typedef {object} Settings
 * @property {number} size
 * @property {number} top the number of the place at the top
 * @property {number} role
 * @property {number} at the register with the places of an actor
 * @property {number | null} from the register with the beginnings of its arcs
 * @property {[initials: string, home: number | null][]} members
 *
 * @typedef {object} Member an actor on the ring, at one moment
 * @property {Actor} me
 * @property {boolean} alive
 * @property {string} initials
 * @property {number | null} home the place at which it stands
 * @property {(number | undefined)[]} places
 * @property {(number | undefined)[]} starts
 *
 * @import { Actor, Value } from "../types.js"
 * @import { StartDiagram } from "./types.js"
 */

/**
 * Sets an attribute, or removes it if there is no value.
 * @type {(element: Element, name: string, value: string | undefined) => void}
 */
const set = (element, name, value) =>
  value ? element.setAttribute(name, value) : element.removeAttribute(name);

/** @type {(element: Element, isShown: boolean) => void} */
const display = (element, isShown) => set(element, "display", isShown ? undefined : "none");

/**
 * The owners of each place. An actor that only sees itself cannot tell who comes before it.
 * @type {(settings: Settings, members: Member[], seesAll: boolean) => Member[][]}
 */
function ownersOf({ size, from }, members, seesAll) {
  /** @type {(start: number, end: number) => number} */
  const distance = (start, end) => (end + size - start) % size;

  return Array.from({ length: size }, (_, place) => {
    if (from !== null) {
      return members.filter(({ places, starts }) => starts.some((start, nth) => {
        const end = places[nth];
        return start !== undefined && end !== undefined &&
          distance(start, place) <= distance(start, end);
      }));
    }
    const ways = members.map(({ places, alive }) => Math.min(
      ...places.map((own) => (alive && own !== undefined ? distance(place, own) : Infinity))));
    const shortest = Math.min(seesAll ? size : 0, ...ways);
    return members.filter((_, nth) => ways[nth] === shortest);
  });
}

/**
 * Describes the ring for screen readers: `server 1: 10–12; server 2: –`.
 * @type {(settings: Settings, members: Member[], owners: Member[][]) => string}
 */
function describe({ top }, members, owners) {
  return members.map((member) => {
    const numbers = owners
      .flatMap((all, place) => (all.includes(member) ? place || top : []))
      .sort((a, b) => a - b);
    const lasts = numbers.filter((it) => !numbers.includes(it + 1));
    const ranges = numbers
      .filter((it) => !numbers.includes(it - 1))
      .map((first, nth) => (first === lasts[nth] ? first : `${first}–${lasts[nth]}`));
    return `${member.me.name}: ${ranges.join(", ") || "–"}`;
  }).join("; ");
}

/** @type {StartDiagram} */
const start = (scene, { palette }) => {
  /** What was last drawn. @type {unknown[]} */
  let drawn = [];

  return ({ group, moment: { world }, knower }) => {
    const key = [group, world, knower, scene.diagram];
    if (key.every((it, nth) => it === drawn[nth])) return;
    drawn = key;

    const settings = /** @type {Settings} */ (scene.diagram);
    const { size, role, at, from } = settings;
    /** @param {Value} value */
    const indexes = (value) => [value].flat()
      .map((it) => (typeof it === "number" ? ((it % size) + size) % size : undefined));
    const all = scene.actors.filter((me) => me.role === role).map((me, nth) => {
      const { alive, registers } = world.actors[me.id];
      const [initials, home] = settings.members[nth];
      const starts = from === null ? [] : indexes(registers[from]);
      return { me, alive, initials, home, places: indexes(registers[at]), starts };
    });
    const members = all.filter(({ me }) => !knower || me === knower);
    const owners = ownersOf(settings, members, !knower);

    const fills = palette.fillsOfActors(world);
    /** @type {(element: Element, holders: Member[]) => void} */
    const colour = (element, [first, second]) => {
      const figure = first &&
        group.ownerSVGElement?.querySelector(`[data-actor="${first.me.written}"]`);
      set(element, "class", `${element.classList[0]} ${figure?.classList[0] ?? ""}`.trim());
      set(element, "data-owner", first && (second ? "contested" : first.alive ? "owned" : "down"));
      set(element, "data-fill", first && fills[first.me.id]);
    };
    const parts = (/** @type {string} */ name) => group.querySelectorAll(`.ring-${name}`);
    const idsAt = (/** @type {number} */ place) => `${owners[place % size].map((it) => it.me.id)}`;

    parts("place").forEach((element, place) => colour(element, owners[place]));
    parts("number").forEach((it) => colour(it, owners[Number(it.getAttribute("data-place"))]));
    parts("edge").forEach((edge, place) => display(edge, idsAt(place) !== idsAt(place + 1)));
    parts("stem").forEach((stem, nth) =>
      display(stem, members.includes(all[nth]) && all[nth].places.includes(all[nth].home ?? -1)));
    parts("pin").forEach((pin, place) => {
      const holders = members.filter((it) => it.places.includes(place) && it.home !== place);
      colour(pin, holders);
      display(pin, holders.length > 0);
      /** @type {Element} */ (pin.lastElementChild).textContent = holders[0]?.initials ?? "";
    });
    set(group, "aria-label", describe(settings, members, owners) || "?");
  };
};

Object.assign(globalThis, { startDiagram: start });
export {};
