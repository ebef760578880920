/**
 * Turns the route between two actors into the curve that a message follows, like
 * crates/generator/src/draw/connection.rs. A curve is the quadratic B-spline of some corners.
 *
 * @import { Point } from "./connections.js"
 */

/** A route with this many pieces winds past other actors, and has no room to bow. */
const WINDING = 9;

/** @type {(from: Point, to: Point, part: number) => Point} */
export const partWay = ([x, y], [toX, toY], part) => [x + (toX - x) * part, y + (toY - y) * part];

/**
 * The corners of the same curve that are twice as many, and closer to it.
 * @type {(corners: Point[]) => Point[]}
 */
export function cutCorners(corners) {
  const last = corners.length - 1;
  const inner = corners.slice(1).flatMap((to, nth) => {
    const parts = last === 1 ? [] : nth === 0 || nth + 1 === last ? [0.5] : [0.25, 0.75];
    return parts.map((part) => partWay(corners[nth], to, part));
  });
  return [corners[0], ...inner, corners[last]];
}

/** Approximates a curve closely enough to place labels along it. @param {Point[]} corners */
export function followCurve(corners) {
  const closer = cutCorners(cutCorners(corners));
  // With few corners, each of them is sharp.
  return corners.length > 3 ? closer : cutCorners(closer);
}

/**
 * Moves a route to the left of its direction, this far at its ends and in its middle.
 * @type {(route: Point[], atEnds: number, inMiddle: number) => Point[]}
 */
export function bow(route, atEnds, inMiddle) {
  const isStraight = route.length === 2;
  const corners = isStraight ? [0, 1, 2, 3].map((n) => partWay(route[0], route[1], n / 3)) : route;
  return corners.map(([x, y], nth) => {
    const [from, to] = [corners[nth - 1] ?? [x, y], corners[nth + 1] ?? [x, y]];
    const [right, down] = [to[0] - from[0], to[1] - from[1]];
    const last = corners.length - 1;
    const inwards = isStraight ? 1.6 * Math.sign(nth % 3) : (4 * nth * (last - nth)) / last ** 2;
    const offset = atEnds + (inMiddle - atEnds) * (last < WINDING ? inwards : 0);
    const scale = offset / (Math.hypot(right, down) || 1);
    return [x + down * scale, y - right * scale];
  });
}

/** Whether a route turns right (1) or left (-1), or goes straight. @param {Point[]} corners */
export function turnOf(corners) {
  const [[x, y], [aheadX, aheadY]] = corners;
  const [endX, endY] = corners[corners.length - 1];
  return Math.sign((aheadX - x) * (endY - y) - (aheadY - y) * (endX - x));
}

/** The data of the path along the curve of some corners. @param {Point[]} corners */
export function pathOf(corners) {
  /** @param {Point} point */
  const write = (point) => point.map((it) => it.toFixed(1)).join(" ");
  const last = corners.length - 1;
  const curves = corners.slice(1, last).map((corner, nth) =>
    `Q${write(corner)} ${write(partWay(corner, corners[nth + 2], nth + 2 === last ? 1 : 0.5))}`);
  return `M${write(corners[0])}${curves.join("")}L${write(corners[last])}`;
}
