/**
 * Draws sets of actors as outlines around their members, like
 * crates/generator/src/frame/outlines.rs and crates/generator/src/draw/outline.rs.
 *
 * @import { Actor, Happening, Moment, Scene, World } from "../types.js"
 * @import { Box, Picture } from "./connections.js"
 * @import { Figure } from "./figure.js"
 *
 * @typedef {object} Outline
 * @property {Actor[]} members
 * @property {Actor} owner
 * @property {string} name that of the set
 * @property {string} label the same with its owner, if that is not the only one of its role
 * @property {string | undefined} fill
 */
import { findAll } from "../../make.js";
import { fill as fillIn, word } from "../../words.js";
import { isUnobstructed, overlaps } from "./connections.js";
import { partWay } from "./curves.js";
import { changedRegisters } from "../playback/milestones.js";
import { pictured } from "../simulation/evaluate.js";
import { membersOf } from "../simulation/knowledge.js";
import { setData } from "./palette.js";
import { move, shape } from "./shape.js";

/** The radius of an outline and the width of a neck, in radii of shapes. */
const [RADIUS, NECK] = [1.34, 0.3];
/** The width of the edge of an outline. */
const EDGE = 3;
/** The room that the layout leaves around a member, in its radii, and the gap before a label. */
const [EXTENT, LABEL_GAP] = [1.42, 8];
/** How far the plate behind a label extends beyond its text: to the sides, and up and down. */
const PLATE = [6, 2];

/**
 * The outlines in a world: the sets of actors that are up, unless they are empty. If a role has
 * several actors, each shows only the last of these.
 * @type {(scene: Scene, world: World, owners: Actor[], figures: Figure[]) => Outline[]}
 */
function findOutlines(scene, world, owners, figures) {
  const [sets, roles] = scene.outlines ?? [[], []];
  /** @type {Outline[]} */
  const outlines = [];
  for (const me of owners.filter(({ id }) => world.actors[id].alive)) {
    const own = sets.filter(([role]) => role === me.role).map(([, register]) => {
      const all = membersOf(world.actors[me.id].registers[register]);
      return { register, members: all.filter(({ role }) => roles.includes(role)) };
    });
    const isAlone = scene.actors.filter(({ role }) => role === me.role).length === 1;
    const filled = own.filter(({ members }) => members.length);

    for (const { register, members } of filled.slice(isAlone ? 0 : -1)) {
      const { shown, name: written } = me.registers[register];
      // A label such as "votes {count(votes)}/2" keeps its count.
      const { registers } = world.actors[me.id];
      const count = shown?.value.length ? pictured(scene, me, registers, register) : "";
      const name = [shown?.name || written, count].filter(Boolean).join(": ");
      const fresh = members.find((one) => outlines.every((it) => !it.members.includes(one)));
      // Several sets of one owner cannot all have its colour.
      const sources = isAlone && own.length > 1 ? [fresh, me] : [me, isAlone && fresh];
      const [fill] = sources.flatMap((it) =>
        (it && figures[it.id].element.dataset.fill) || []);
      outlines.push({
        members,
        owner: me,
        name,
        label: isAlone ? name : fillIn(word("set_of"), { who: me.short, name }),
        fill: outlines.some((it) => it.fill === fill) ? undefined : fill,
      });
    }
  }
  return outlines;
}

/**
 * The outlines that a sentence is about. Those of other owners would only be in its way, and so
 * would a ring around one member or around idle ones, and the name of the only owner.
 * @type {(all: Outline[], receding: boolean[]) => Outline[]}
 */
function chooseForSentence(all, receding) {
  const owned = all.filter(({ owner }) => !receding[owner.id]);
  const chosen = (owned.length ? owned : all)
    .filter(({ members }) => members.length > 1 && members.some(({ id }) => !receding[id]));
  return owned.length && chosen.length === 1 ? [{ ...chosen[0], label: chosen[0].name }] : chosen;
}

/**
 * Where actors act by themselves, the outlines of all owners would be a tangle. This is the owner
 * whose sets have changed last or, at the end, the first one that has succeeded.
 * @type {(scene: Scene, all: Outline[], past: Happening[], hasEnded: boolean) => Actor | undefined}
 */
function chooseOwner(scene, all, past, hasEnded) {
  const [sets] = scene.outlines ?? [[]];
  const ofOwners = past.filter(({ me }) => all.some(({ owner }) => owner === me));
  const decisive = hasEnded ? ofOwners.find(({ said }) => said[0] === "✓") : undefined;
  const event = decisive ?? ofOwners.findLast((it) => changedRegisters(it).some((changed) =>
    sets.some(([role, register]) => role === it.me.role && register === changed)));
  return event?.me;
}

/**
 * The path through neighbouring members, and that of the necks between the others.
 * @type {(scene: Scene, members: Actor[], picture: Picture) => string[]}
 */
function traceMembers(scene, members, picture) {
  const paths = ["", ""];
  members.forEach(({ id, role }, nth) => {
    const before = members[nth - 1];
    if (before?.role === role) return;
    const [body, necks] = tracePeers(scene, members.filter((it) => it.role === role), picture);
    const ends = before ? [before.id, id].map((it) => picture.badges[it]) : [];
    paths[0] += body;
    paths[1] += necks + ends.map(({ x, y }, end) => `${"ML"[end]}${x} ${y}`).join("");
  });
  return paths;
}

/** Does the same for members that have one role. @type {typeof traceMembers} */
function tracePeers(scene, members, { badges, cards }) {
  const { id, role } = members[0];
  const all = scene.actors.filter((it) => it.role === role).map((it) => badges[it.id]);
  const [side, radius] = [cards[id].x < badges[id].x - 2 ? 1 : -1, badges[id].width / 2];
  /** @param {"x" | "y"} axis */
  const areLevel = (axis) => all.every((it) => Math.abs(it[axis] - all[0][axis]) < 2);
  const isLine = areLevel("x") || areLevel("y");
  const places = members.map(({ number }) => number - 1);
  const write = (/** @type {number} */ place) => `${all[place].x} ${all[place].y}`;

  let body = places.map((it) => `M${write(it)}h.1`).join("");
  let necks = "";
  // In a circle, the last actor stands next to the first.
  let maySkipNeck = !isLine && !places[0] && places.at(-1) === all.length - 1;
  if (maySkipNeck) body += `M${write(all.length - 1)}L${write(0)}`;
  // Around a whole circle, the middle is filled.
  if (places.length === all.length) body += `M${places.map(write).join("L")}`;
  places.slice(1).forEach((place, nth) => {
    const [a, b] = [all[places[nth]], all[place]];
    if (place === places[nth] + 1) body += `M${write(places[nth])}L${write(place)}`;
    else if (maySkipNeck) maySkipNeck = false;
    else {
      // In a line, it swerves around the others, on the side that has no values.
      const aside = Number(isLine) * radius * 4;
      const [right, down] = areLevel("x") ? [side * aside, 0] : [0, -aside];
      const bend = `${(a.x + b.x) / 2 + right} ${(a.y + b.y) / 2 + down}`;
      necks += `M${write(places[nth])}Q${bend} ${write(place)}`;
    }
  });
  return [body, necks];
}

/**
 * Points on the way from each member to the next, if they are neighbours. Between others stands an
 * actor that a label must not seem to be about.
 * @type {(members: Actor[], picture: Picture) => Box[]}
 */
const jointsOf = (members, { badges }) => [0.5, 0.25, 0.75].flatMap((part) =>
  members.slice(1).flatMap((me, nth) => {
    const [from, to] = [members[nth], me].map(({ id }) => badges[id]);
    const at = (/** @type {number} */ share) => partWay([from.x, from.y], [to.x, to.y], share);
    const distanceOf = (/** @type {Box} */ it) => Math.hypot(it.x - at(0.5)[0], it.y - at(0.5)[1]);
    const [x, y] = at(part);
    const others = badges.slice(...[members[nth].id, me.id].sort((a, b) => a - b));
    const areApart = others.some((it) => distanceOf(it) + 2 < distanceOf(from));
    return areApart ? [] : { x, y, width: 0, height: 0 };
  }));

/** @type {WeakMap<Box[], Map<string | null, number>>} */
const knownWidths = new WeakMap();

/**
 * Measures each text once in an arrangement, because that forces a new layout of the page.
 * @type {(label: SVGGraphicsElement, picture: Picture) => number}
 */
function widthOf(label, { badges }) {
  const widths = knownWidths.get(badges) ?? new Map();
  const width = widths.get(label.textContent) ?? label.getBBox().width;
  knownWidths.set(badges, widths.set(label.textContent, width));
  return width;
}

/**
 * Moves a label beside some shapes, to the first place that is free. Returns that place.
 * It covers none of the `joints`, at which outlines lead from one member to the next.
 * @type {(label: SVGGraphicsElement, members: Actor[], joints: Box[], picture: Picture) => Box[]}
 */
function placeLabel(label, members, joints, picture) {
  const centres = members.map(({ id }) => picture.badges[id]);
  const [width, height] = [widthOf(label, picture) + 2 * PLATE[0], picture.letter];
  const reach = (centres[0].width / 2) * EXTENT + LABEL_GAP;
  // Between two members, no route ends.
  const origins = [...jointsOf(members, picture), ...centres];
  /** @type {(sidesAt: (inwards: number) => number[][]) => Box[]} */
  const placesAt = (sidesAt) => origins.flatMap(({ x, y }) =>
    sidesAt(x < picture.frame.x ? 1 : -1).map(([right, down]) =>
      ({ x: x + right * (reach + width / 2), y: y + down * (reach + height / 2), width, height })));
  const side = Math.sign(Math.round(picture.cards[members[0].id].x - centres[0].x));
  // Between the rows of a lane, no message rests, and it may reach into the space of neighbours.
  const isInLane = picture.badges.filter(({ x }) => Math.abs(x - centres[0].x) < 2).length > 2;
  const seen = isInLane ? { ...picture, occupied: picture.visible } : picture;
  const isOffOutline = (/** @type {Box} */ box) =>
    !joints.some((it) => overlaps(it, box, reach - 1));
  const betweenRows = jointsOf(side ? members : [], picture)
    .map(({ x, y }) => ({ x: x + side * (reach + width / 2), y, width, height }))
    .find((box) => isUnobstructed(seen, { ...box, height: height / 2 }) && isOffOutline(box));
  const place = betweenRows ?? [
    // Messages come from the sides, so below or above it is less in their way.
    ...placesAt(() => [[0, 1], [0, -1]]),
    ...placesAt((inwards) => [[inwards, 0], [-inwards, 0]]),
    // Diagonally from a single shape, a label would seem to be about its neighbour.
    ...placesAt((inwards) => (members.length > 1 ? [[-inwards, -1], [inwards, -1]] : [])),
    // On a phone, two labels may only fit above each other.
    ...placesAt(() => [[0, -1]]).map((it) => ({ ...it, y: it.y - height - LABEL_GAP / 2 })),
  ].find((box) => isUnobstructed(picture, box) && isOffOutline(box));
  if (!place) {
    label.remove();
    return [];
  }
  move(label, place.x, place.y);
  // Routes run between the rows, too, and would strike the text out.
  const [right, down] = [width / 2, height / 2 + PLATE[1]];
  const area = { x: -right, y: -down, width: 2 * right, height: 2 * down };
  label.prepend(shape("rect", { class: "plate", ...area, rx: down / 2 }));
  return [place];
}

/**
 * Returns a function that draws the outlines of a moment into `layers`: the first for the outlines,
 * and the second for their labels. It returns the picture with these labels as obstacles.
 * @type {(layers: Element[], scene: Scene, figures: Figure[])
 *   => (moment: Moment, picture: Picture, knower?: Actor, progress?: string) => Picture}
 */
export function outlinesOf([bands, labels], scene, figures) {
  /** @type {{ from: any[], key?: string, result?: Picture }} */
  const drawn = { from: [] };

  /** @type {(outlines: Outline[], picture: Picture) => Picture} */
  const draw = (outlines, picture) => {
    const result = { ...picture, names: [...picture.names] };
    bands.replaceChildren();
    labels.replaceChildren();
    // An outline on top of a panel would be two things that say the same.
    const enclosed = outlines.flatMap(({ members }) => members.map(({ id }) => `${id}`));
    for (const lift of findAll(".lifts > *", bands.parentElement ?? bands)) {
      lift.classList.toggle("outlined", enclosed.includes(lift.dataset.id));
    }
    const joints = outlines.flatMap(({ members }) => jointsOf(members, picture));
    /** @type {(text: string, members: Actor[], role?: string, fill?: string) => void} */
    const addLabel = (text, members, role = "", fill = undefined) => {
      const label = shape("g", { class: `${role} set-label` });
      label.append(shape("text", { dy: ".35em" }, text));
      setData(label, "fill", fill);
      labels.append(label);
      result.names.push(...placeLabel(label, members, joints, result));
    };

    // Equal sets have one outline, and so no overlap to point out.
    const shared = scene.actors.filter((me) => new Set(outlines
      .filter(({ members }) => members.includes(me))
      .map(({ members }) => members.map(({ id }) => id).join())).size > 1);
    for (const { members, label, fill } of outlines) {
      const { id } = members[0];
      const radius = picture.badges[id].width / 2;
      const [body, necks] = traceMembers(scene, members, picture);
      // Without a colour of its own, it has that of its members' role.
      const [colour] = figures[id].element.classList;
      const band = shape("g", { class: `${colour} set` });
      for (const [name, edge] of Object.entries({ edge: 2 * EDGE, tint: 0 })) {
        band.append(...[[necks, NECK], [body, 2 * RADIUS]].map(([d, width]) =>
          shape("path", { class: name, d, "stroke-width": radius * Number(width) + edge })));
      }
      setData(band, "fill", fill);
      bands.append(band);
      // The label keeps away from where outlines overlap.
      addLabel(label, shared.includes(members[0]) ? members.toReversed() : members, colour, fill);
    }

    for (const { x, y, width } of shared.map(({ id }) => picture.badges[id])) {
      bands.append(shape("circle", { class: "overlap", cx: x, cy: y, r: (width / 2) * RADIUS }));
    }
    if (shared.length === 1) addLabel(word("in_both"), shared);
    return result;
  };

  return ({ world, past }, picture, knower, progress) => {
    const receding = figures.map(({ element }) => element.classList.contains("recedes"));
    const from = [world, picture, knower, progress, ...receding];
    if (drawn.result && from.every((it, nth) => it === drawn.from[nth])) return drawn.result;
    const all = findOutlines(scene, world, knower ? [knower] : scene.actors, figures);
    const isBusy = progress && scene.drive === "auto";
    const owner = isBusy && chooseOwner(scene, all, past, progress === "ended");
    const outlines = owner ? findOutlines(scene, world, [owner], figures)
      : receding.includes(true) ? chooseForSentence(all, receding) : all;
    const key = outlines.map((it) => [it.label, it.fill, it.members.map(({ id }) => id)]).join(";");
    if (!drawn.result || key !== drawn.key || picture !== drawn.from[1]) {
      drawn.result = draw(outlines, picture);
    }
    Object.assign(drawn, { from, key });
    return drawn.result;
  };
}
