/**
 * Marks sets of actors with brackets or halos, in the step that is about them. The frames
 * of the story have their own, from crates/core/draw/src/frame/outline.rs.
 *
 * @import { ActorSlots, Point, Rect } from "../../shared/api.js"
 * @import { Actor, Happening, Moment, Scene, World } from "../types.js"
 * @import { Figure } from "./figure.js"
 * @import { Shown, Wire } from "../../slide/draw/layout.js"
 *
 * @typedef {{ members: Actor[], name: string, fill: string | undefined }} Outline
 */
import { find } from "../../shared/make.js";
import { changedRegisters } from "../simulation/subject.js";
import { membersOf } from "../simulation/knowledge.js";
import { saysSuccess } from "../simulation/sign.js";
import { overlaps, toCorner } from "../../slide/draw/layout.js";
import { setData, shape } from "../../slide/draw/shape.js";

/** The gap between a card and its tick, and the width of a halo. */
const [TICK_GAP, HALO] = [5, 6];
/** The average width of a bold letter, and the height of a pill. An em is the font size. */
const [LETTER_WIDTH_EM, PILL_HEIGHT_EM] = [0.58, 1.45];

/**
 * The outlines in a world: the sets of actors that are up, unless they are empty. If a role has
 * several actors, each shows only the last of these.
 * @type {(scene: Scene, world: World, owners: Actor[], figures: Figure[]) => Outline[]}
 */
function findOutlines(scene, world, owners, figures) {
  const { sets = [], memberRoles: roles = [] } = scene.outlines ?? {};
  /** @type {Outline[]} */
  const outlines = [];
  for (const me of owners.filter(({ id }) => world.actors[id].alive)) {
    const own = sets.filter(({ role }) => role === me.role).map(({ register }) => {
      const all = membersOf(world.actors[me.id].registers[register]);
      const { name, shown } = me.registers[register];
      return { members: all.filter(({ role }) => roles.includes(role)), name: shown?.name || name };
    });
    const isAlone = scene.actors.filter(({ role }) => role === me.role).length === 1;
    const filled = own.filter(({ members }) => members.length);

    for (const { members, name } of filled.slice(isAlone ? 0 : -1)) {
      const fresh = members.find((one) => outlines.every((it) => !it.members.includes(one)));
      // Several sets of one owner cannot all have its colour.
      const sources = isAlone && own.length > 1 ? [fresh, me] : [me, isAlone && fresh];
      const [fill] = sources.flatMap((it) =>
        (it && figures[it.id].fill) || []);
      const isTaken = outlines.some((it) => it.fill === fill);
      outlines.push({ members, name, fill: isTaken ? undefined : fill });
    }
  }
  return outlines;
}

/**
 * The bracket beside some actors of a lane, as in crates/core/draw/src/parts/bracket.rs.
 * @type {(cards: Rect[], side: Point, level: number, letter: number) => Element}
 */
function drawBracket(cards, side, level, letter) {
  const radius = (level * letter) / 2;
  /** Its tip, its corner and the end of its bend. @type {(card: Rect, way: number) => string[]} */
  const bend = ({ x, y, width, height }, way) => {
    const offset = (way * (side.x ? height : width)) / 4 + (level - 1) * TICK_GAP * 1.5;
    return [[0, offset], [radius, offset], [radius, offset - way * radius]].map(([out, along]) => (
      side.x
        ? `${x + side.x * (width / 2 + TICK_GAP + out)} ${y + along}`
        : `${x + along} ${y + side.y * (height / 2 + TICK_GAP + out)}`));
  };
  const [tip, corner, start] = bend(cards[0], -1);
  const [lastTip, lastCorner, end] = bend(cards[cards.length - 1], 1);
  const d = `M${tip}Q${corner} ${start}L${end}Q${lastCorner} ${lastTip}`;
  return shape("path", { class: "bracket", d });
}

/** @type {(figure: Figure, slots: ActorSlots, reach: number) => Element} */
function drawHalo(figure, slots, reach) {
  const isCard = !!find(".boxed", figure.element);
  const area = isCard ? slots.area : slots.shape;
  const outset = 2 * reach + (isCard ? 0 : area.width / 6);
  const halo = { ...area, width: area.width + outset, height: area.height + outset };
  const rx = isCard ? 14 + reach : halo.width / 2;
  return shape("rect", { class: "member-halo", ...toCorner(halo), rx });
}

/**
 * The event whose actor's sets are outlined in the reader's own run: that of the sentence if it has
 * changed one or has succeeded, and at the end the first that has succeeded.
 * @type {(scene: Scene, past: Happening[], told?: Happening, hasEnded?: boolean)
 *   => Happening | undefined}
 */
function chooseEvent(scene, past, told, hasEnded) {
  const sets = scene.outlines?.sets ?? [];
  const succeeds = (/** @type {Happening} */ { me, said }) =>
    saysSuccess(said) && sets.some(({ role }) => role === me.role);
  const isAbout = told && (succeeds(told) || changedRegisters(told).some((changed) =>
    sets.some(({ role, register }) => role === told.me.role && register === changed)));
  return (hasEnded && past.find(succeeds)) || (isAbout ? told : undefined);
}

/**
 * The name of a set, beyond the bracket beside some cards. If the next lane is in the way, it lies
 * inside the bracket, where the first two of them meet.
 * @type {(name: string, cards: Rect[], side: number, layout: Shown) => SVGElement | undefined}
 */
function drawName(name, [first, ...others], side, { actors, letter, tagLetter }) {
  const width = (name.length * LETTER_WIDTH_EM + 1) * tagLetter;
  const spine = first.x + side * (first.width / 2 + TICK_GAP + letter / 2);
  const y = (first.y + (others.at(-1) ?? first).y) / 2;
  const beyond = { x: spine + (side * width) / 2, y, width, height: PILL_HEIGHT_EM * tagLetter };
  const hasRoom = !actors.some(({ area }) => overlaps(area, beyond, 0));
  if (!hasRoom && !others.length) return undefined;

  const place = hasRoom ? beyond
    : { ...beyond, x: spine - (side * width) / 2, y: (first.y + others[0].y) / 2 };
  const plate = shape("rect", { class: "plate round", rx: place.height / 2, ...toCorner(place) });
  const label = shape("g", { class: "set-label", "font-size": tagLetter });
  label.append(hasRoom ? "" : plate, shape("text", { x: place.x, y: place.y, dy: ".35em" }, name));
  return label;
}

/**
 * Returns the brackets and halos, and adds their names to `names`.
 * @type {(outlines: Outline[], figures: Figure[], layout: Shown, names: Element) => Element[]}
 */
function drawSets(outlines, figures, layout, names) {
  const { actors, letter } = layout;
  return outlines.map(({ members, name, fill }, nth) => {
    const [first] = members;
    // Without a colour of its own, it has that of its members' role.
    const group = shape("g", { class: `${figures[first.id].roleClass} set` });
    setData(group, "fill", fill);

    const { side } = actors[first.id];
    if (side && members.every(({ role }) => role === first.role)) {
      const cards = members.map(({ id }) => actors[id].area);
      // A bracket around an outsider would seem to include it.
      const isAdjacent = members.every(({ id }, index) => id === first.id + index);
      const runs = isAdjacent ? [cards] : cards.map((card) => [card]);
      group.append(...runs.map((run) => drawBracket(run, side, nth + 1, letter)));
      // The name is never next to an outsider.
      if (side.x && outlines.length === 1) {
        const run = cards.filter((_, index) => members[index].id === first.id + index);
        const label = drawName(name, run, side.x, layout);
        if (label) {
          label.classList.add(figures[first.id].roleClass);
          setData(label, "fill", fill);
          names.append(label);
        }
      }
      return group;
    }
    for (const member of members) {
      // A later halo lies on top, so it has to be smaller.
      const sets = outlines.slice(nth).filter((outline) => outline.members.includes(member));
      group.append(drawHalo(figures[member.id], actors[member.id], HALO * sets.length));
    }
    return group;
  });
}

/**
 * Whether an arrow passes the place of the bracket below an actor.
 * @type {(layout: Shown, id: number, arrows: Wire[]) => boolean}
 */
function isUnderArrow({ actors, letter }, id, arrows) {
  const { side, area } = actors[id];
  const below = { ...area, y: area.y + (area.height + letter) / 2, height: letter };
  return !!side?.y && arrows.some((arrow) => arrow.crosses(below));
}

/**
 * Returns a function that draws the outlines of a moment into `layer`, or none. `own` has the event
 * that the sentence is about, and whether the run has ended, if that is the reader's own.
 * Their names go into `names`, above the cards.
 * @type {(layer: Element, names: Element, scene: Scene, figures: Figure[])
 *   => (moment: Moment | undefined, layout: Shown, knower?: Actor,
 *   own?: { told?: Happening, hasEnded: boolean }) => void}
 */
export function outlinesOf(layer, names, scene, figures) {
  /** @type {any[]} */
  let drawn = [];

  return (moment, layout, knower, own) => {
    const from = [moment?.world, layout, knower, own?.told, own?.hasEnded];
    if (from.every((it, nth) => it === drawn[nth])) return;
    drawn = from;
    names.replaceChildren();
    if (!moment) return layer.replaceChildren();
    const event = own && chooseEvent(scene, moment.past, own.told, own.hasEnded);
    const owners = knower ? [knower] : own ? (event ? [event.me] : []) : scene.actors;
    const arrows = own?.told?.sent.map(({ from, to }) => layout.wires.between(from, to)) ?? [];
    // A bracket at one member says no more than the tally. On a phone, one may be in the way.
    const outlines = findOutlines(scene, moment.world, owners, figures)
      .filter(({ members }) => !event || members.length > 1)
      .filter(({ members }) => !members.some(({ id }) => isUnderArrow(layout, id, arrows)));
    layer.replaceChildren(...drawSets(outlines, figures, layout, names));
  };
}
