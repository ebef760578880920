/**
 * Tidies the arrows while the picture rests. A route has to leave room for any other message. Once
 * it is known which ones are visible, an arrow between peers need not bow away from one that is not
 * there, and one between lanes can leave from the middle of its sender, and end beside the others.
 *
 * @import { Actor, Envelope } from "../types.js"
 * @import { Picture, Point } from "./connections.js"
 *
 * @typedef {object} Route
 * @property {Actor} from
 * @property {Actor} to
 * @property {string} between
 * @property {boolean} isUpright whether it leads from band to band, as on a phone
 * @property {Point[]} corners with swapped axes if it is upright, so that it always leads across
 */
import { followCurve, pathOf } from "./curves.js";

/** How far from the middle of a shape an arrow may end, as a fraction of its height. */
const REACH = 0.42;
/** The distance between two arrowheads, and the least at which they look apart, in letters. */
const [PITCH, PITCH_MIN] = [1.05, 0.85];

/** @type {(corners: Point[], isUpright: boolean) => Point[]} */
const swap = (corners, isUpright) => corners.map(([x, y]) => (isUpright ? [y, x] : [x, y]));

/**
 * The route of a message, if it is between peers, or leads across the picture to or from a group.
 * @type {(picture: Picture, envelope: Envelope) => Route[]}
 */
function routeOf({ lines, havePeers, hasShapes }, { from, to }) {
  const between = `${from.written}, ${to.written}`;
  const corners = lines.get(between)?.corners ??
    lines.get(`${to.written}, ${from.written}`)?.corners.toReversed();
  if (!hasShapes || !corners) return [];
  const [isUpright, isLevel] = [0, 1].map((axis) =>
    [0, -2].every((nth) => corners.at(nth)?.[axis] === corners.at(nth + 1)?.[axis]));
  const hasGroup = havePeers[from.id] || havePeers[to.id];
  const route = { from, to, between, isUpright, corners: swap(corners, isUpright) };
  return from.role === to.role || ((isLevel || isUpright) && hasGroup) ? [route] : [];
}

/** 1 if a route leads to the right, and otherwise -1. @param {Route} route */
const directionOf = ({ corners }) => Math.sign(corners[1][0] - corners[0][0]);

/**
 * The height at which a route meets one of its actors. All that leave a side share one place.
 * @type {(picture: Picture, routes: Route[], route: Route, me: Actor) => number}
 */
function heightAt({ badges, letter }, routes, route, me) {
  const sideOf = (/** @type {Route} */ it) => directionOf(it) * (it.from === me ? 1 : -1);
  const here = routes.filter((it) =>
    it.from.role !== it.to.role && [it.from, it.to].includes(me) && sideOf(it) === sideOf(route));
  const heightOf = (/** @type {Actor} */ { id }) => badges[id][route.isUpright ? "x" : "y"];
  const [y, { height }] = [heightOf(me), badges[me.id]];
  const groups = [here.filter(({ from }) => from === me)]
    .concat(here.filter(({ to }) => to === me).map((it) => [it]))
    .filter((group) => group.length)
    .map((group) => {
      const ys = group.map(({ from, to }) => heightOf(from === me ? to : from) - y);
      return { group, down: Math.round(ys.reduce((sum, it) => sum + it) / ys.length) };
    })
    // Of two arrows between the same actors, the one that leads to the right is above.
    .sort((a, b) => a.down - b.down || directionOf(b.group[0]) - directionOf(a.group[0]));

  // An arrow between neighbours stays straight, if that leaves room for the others.
  const last = groups.length - 1;
  const pitchAround = (/** @type {number} */ middle) =>
    Math.min(PITCH * letter, (REACH * height) / Math.max(middle, last - middle, 0.5));
  const level = groups.flatMap(({ down }, nth) => (down ? [] : nth));
  const isStraight = level.length === 1 && pitchAround(level[0]) >= PITCH_MIN * letter;
  const middle = isStraight ? level[0] : last / 2;
  const nth = groups.findIndex(({ group }) => group.includes(route));
  return y + (nth - middle) * pitchAround(middle);
}

/**
 * Moves the ends of a route to other heights. They stay level.
 * @type {(corners: Point[], start: number, end: number) => Point[]}
 */
function withEnds(corners, start, end) {
  const [[x1, y1], [x2, y2]] = [corners[0], corners[corners.length - 1]];
  const isWinding = corners.some(([, y]) => (y - y1) * (y - y2) > 0);
  return corners.map(([x, y]) => {
    const part = isWinding || y1 === y2 ? (x - x1) / (x2 - x1) : (y - y1) / (y2 - y1);
    return [x, y + (start - y1) * (1 - part) + (end - y2) * part];
  });
}

/** @type {(picture: Picture, routes: Route[], route: Route) => Point[]} */
function tidyCorners(picture, routes, route) {
  const { from, to, corners } = route;
  if (from.role === to.role) return corners;
  const ends = [corners[0][1], corners[corners.length - 1][1]];
  const heights = [from, to].map((me) => heightAt(picture, routes, route, me));
  // A hidden actor is nowhere in particular, so a level arrow stays level.
  const [start, end] = [from, to].map(({ id }, nth) =>
    (picture.areHidden[id] ? ends[nth] + heights[1 - nth] - ends[1 - nth] : heights[nth]));
  return withEnds(corners, start, end);
}

/**
 * Returns a function to call with the visible messages before they are drawn. It changes their
 * lines in `picture.courses`, and returns something that differs whenever these do.
 * @type {() => (picture: Picture, envelopes: Envelope[], rests: boolean) => string}
 */
export function tidier() {
  /** @type {Route[]} */
  let tidied = [];
  /** @type {Picture["courses"] | undefined} */
  let known;
  let key = "";

  return (picture, envelopes, rests) => {
    const { courses } = picture;
    if (!rests && !tidied.length) return key;
    const all = envelopes.flatMap((it) => routeOf(picture, it));
    const isAlone = (/** @type {Route} */ { from, to }) =>
      from.role !== to.role || !all.some((it) => it.from === to && it.to === from);
    const visible = [...new Map(all.filter(isAlone).map((it) => [it.between, it])).values()];
    // While messages move, an arrow stays as it is until it is gone.
    const isKept = (/** @type {Route} */ one) => visible.some((it) => it.between === one.between);
    const routes = rests ? visible : tidied.filter(isKept);
    // Those that are left when others have gone get new places at the next rest.
    const names = `${rests} ${routes.map(({ between }) => between).sort().join(";")}`;
    if (names === key && courses === known) return key;

    for (const it of tidied) if (rests || !routes.includes(it)) courses.delete(it.between);
    for (const route of rests ? routes : []) {
      const corners = swap(tidyCorners(picture, routes, route), route.isUpright);
      const [{ between }, path] = [route, pathOf(corners)];
      courses.set(between, { between, corners: followCurve(corners), isExtra: true, path });
    }
    [tidied, known, key] = [routes, courses, names];
    return key;
  };
}
