/**
 * A table of what actors hold, beside the picture. It has a column for each actor, a row for each
 * register, and a row for each entry of a list.
 *
 * @import { Actor, Moment, Scene, World } from "./types.js"
 *
 * @typedef {{ name: string, cells: string[] }} Row
 */
import { find, make } from "../shared/make.js";
import { chosen } from "../reader/tabs.js";
import { inCell } from "./draw/cells.js";
import { same } from "./simulation/evaluate.js";
import { roleOfTable } from "./simulation/syntax.js";

/** A value in a cell; nothing for `none`. @type {(value: any) => string} */
const short = (value) =>
  value === null || value === undefined ? ""
    : Array.isArray(value) && !(/** @type {any} */ (value).isRecord) ? value.map(short).join(" ")
    : inCell(value);

/**
 * The rows for a register of actors of the same role. If it is a table with a place for each of
 * them, such as what a leader knows about its followers, then each actor that holds something there
 * has a row.
 * @type {(world: World, all: Actor[], at: number) => Row[]}
 */
function rowsOf(world, all, at) {
  const { name: written, first } = all[0].registers[at];
  const name = written.replaceAll("_", " ");
  const held = all.map((me) => /** @type {any} */ (world.actors[me.id].registers[at]));

  if (roleOfTable(first) === all[0].role) {
    const rows = all.map((me, nth) =>
      ({ name: `${name}, ${inCell(me)}`, cells: held[nth].map(short) }));
    return rows.filter(({ cells }) => cells.some(Boolean));
  }
  if (!first.Value?.List) return [{ name, cells: held.map(short) }];

  const most = Math.max(1, ...held.map(({ length }) => length));
  return Array.from({ length: most }, (_, nth) =>
    ({ name: `${name} ${nth + 1}`, cells: held.map((list) => short(list[nth])) }));
}

/**
 * Returns a function that draws the table while it is open.
 * @type {(scene: Scene) => (moment: Moment, knower?: Actor) => void}
 */
export function valuesOf(scene) {
  const panel = find("#values div");
  /** @type {any[]} */
  let drawn = [];

  /** @type {(role: number, world: World) => Row[]} */
  const rowsOfRole = (role, world) => {
    const all = scene.actors.filter((me) => me.role === role);
    const registers = scene.values.filter((one) => one.role === role);
    return registers.flatMap(({ register }) => rowsOf(world, all, register));
  };

  /** @type {(role: number, world: World, before: World, knower?: Actor) => HTMLElement} */
  const tableOf = (role, world, before, knower) => {
    const all = scene.actors.filter((me) => me.role === role);
    const old = new Map(rowsOfRole(role, before).map(({ name, cells }) => [name, cells]));
    const heads = all.map((me) => {
      const isDown = !world.actors[me.id].alive;
      return make("th", { scope: "col", class: isDown ? "down" : "" }, inCell(me));
    });
    const rows = rowsOfRole(role, world).map(({ name, cells }) => {
      const each = cells.map((text, nth) => {
        const isKnown = !knower || all[nth] === knower;
        const isFresh = isKnown && (old.get(name)?.[nth] || "") !== text;
        return make("td", { class: isFresh ? "fresh" : "" }, isKnown ? text : "");
      });
      return make("tr", {}, make("th", { scope: "row" }, name), ...each);
    });
    const head = make("thead", {}, make("tr", {}, make("td", {}), ...heads));
    return make("table", {}, head, make("tbody", {}, ...rows));
  };

  return (moment, knower) => {
    if (!panel || chosen() !== "values") return;
    const { world, past } = moment;
    if (same([world, knower], drawn)) return;
    drawn = [world, knower];

    const roles = [...new Set(scene.values.map(({ role }) => role))];
    const before = past.at(-1)?.before || world;
    panel.replaceChildren(...roles.map((role) => tableOf(role, world, before, knower)));
  };
}
