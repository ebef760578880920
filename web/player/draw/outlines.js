/**
 * Marks sets of actors with bands or halos, in the step that is about them. The frames
 * of the story have their own, from crates/core/draw/src/frame/outline.rs.
 *
 * @import { ActorSlots, Point, Rect } from "../../shared/api.js"
 * @import { Actor, Happening, Moment, Scene, World } from "../types.js"
 * @import { Figure } from "./figure.js"
 * @import { Shown } from "../../slide/draw/layout.js"
 *
 * @typedef {{ members: Actor[], name: string, fill: string | undefined }} Outline
 */
import { find } from "../../shared/make.js";
import { changedRegisters } from "../simulation/subject.js";
import { membersOf } from "../simulation/knowledge.js";
import { saysSuccess } from "../simulation/sign.js";
import { overlaps, toCorner } from "../../slide/draw/layout.js";
import { setData, shape } from "../../slide/draw/shape.js";

/** How far a band reaches beyond its cards, the radius of its corners, and the width of a halo. */
const [PADDING, CORNER, HALO] = [4, 14, 6];
/** The average width of a bold letter, and the height of a name. An em is the font size. */
const [LETTER_WIDTH_EM, NAME_HEIGHT_EM] = [0.56, 1.3];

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
 * The band behind runs of adjacent cards, as in crates/core/draw/src/parts/band.rs. A strip of some
 * depth joins them on one side.
 * @type {(runs: Rect[][], side: Point, depth: number, padding: number) => Element}
 */
function drawBand(runs, side, depth, padding) {
  const { x, y, width, height } = runs[0][0];
  const [middle, half] = side.x ? [x, width / 2] : [y, height / 2];
  const [back, inner, outer] = [-half - padding, half + padding, half + Math.max(padding, depth)]
    .map((offset) => middle + (side.x + side.y) * offset);
  /** @type {(card: Rect, way: number) => number} */
  const endOf = (card, way) =>
    (side.x ? card.y + way * card.height / 2 : card.x + way * card.width / 2) + way * padding;

  const corners = runs.flatMap((run, nth) => {
    const [start, end] = [endOf(run[0], -1), endOf(run[run.length - 1], 1)];
    const [from, to] = [nth ? inner : outer, nth + 1 < runs.length ? inner : outer];
    return [[from, start], [back, start], [back, end], [to, end]];
  }).map((corner) => (side.x ? corner : corner.reverse()));

  /** A point near a corner, on the way to the next or the previous one. */
  const near = (/** @type {number} */ nth, /** @type {number} */ way) =>
    corners[nth].map((own, axis) => {
      const distance = corners[(nth + way + corners.length) % corners.length][axis] - own;
      return own + Math.sign(distance) * Math.min(CORNER, Math.abs(distance) / 2);
    });
  const bends = corners.map((corner, nth) => `${near(nth, -1)}Q${corner} ${near(nth, 1)}`);
  return shape("path", { class: "set-band", d: `M${bends.join("L")}z` });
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
 * The area for the name of a band beside a run of its cards, if nothing else is there.
 * @type {(name: string, run: Rect[], side: Point, layout: Shown) => Rect | undefined}
 */
function findNameArea(name, run, side, { actors, bounds, tagLetter }) {
  const [first, last] = [run[0], run[run.length - 1]];
  const width = (name.length * LETTER_WIDTH_EM + 0.5) * tagLetter;
  const height = NAME_HEIGHT_EM * tagLetter;
  const x = (first.x + last.x + side.x * (first.width + width + PADDING)) / 2;
  const y = (first.y + last.y + side.y * (first.height + height + PADDING)) / 2;
  const area = { x, y, width, height };
  const isInside = 2 * Math.abs(x - bounds.x) + width <= bounds.width &&
    2 * Math.abs(y - bounds.y) + height <= bounds.height;
  return isInside && !actors.some((it) => overlaps(it.area, area, 0)) ? area : undefined;
}

/**
 * Returns the bands and halos, and adds their names to `names`.
 * @type {(outlines: Outline[], figures: Figure[], layout: Shown, names: Element) => Element[]}
 */
function drawSets(outlines, figures, layout, names) {
  const { actors, tagLetter } = layout;
  return outlines.map(({ members, name, fill }, nth) => {
    const [first] = members;
    // Without a colour of its own, it has that of its members' role.
    const [group, label] = ["set", "set-label"].map((kind) => {
      const made = shape("g", { class: `${figures[first.id].roleClass} ${kind}` });
      setData(made, "fill", fill);
      return made;
    });

    const { side } = actors[first.id];
    if (side && members.every(({ role }) => role === first.role)) {
      // A run around an outsider would seem to include it.
      /** @type {Rect[][]} */
      const runs = [];
      members.forEach(({ id }, index) => {
        if (members[index - 1]?.id !== id - 1) runs.push([]);
        runs[runs.length - 1].push(actors[id].area);
      });
      const area = outlines.length === 1 ? findNameArea(name, runs[0], side, layout) : undefined;
      const least = runs.length > 1 ? 3 * PADDING : 0;
      const depth = area ? (side.x ? area.width : area.height) + PADDING : least;
      group.append(drawBand(runs, side, depth, PADDING + 2 * nth));
      group.dataset.band = label.dataset.band = nth ? "second" : "first";
      if (area) {
        const place = { x: area.x, y: area.y, dy: ".35em" };
        label.setAttribute("font-size", `${tagLetter}`);
        names.appendChild(label).append(shape("text", place, name));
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
    // A band behind one member says no more than the tally.
    const outlines = findOutlines(scene, moment.world, owners, figures)
      .filter(({ members }) => !event || members.length > 1);
    layer.replaceChildren(...drawSets(outlines, figures, layout, names));
  };
}
