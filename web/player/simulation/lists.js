/**
 * What expressions do with lists, tables and records, as an addition to evaluate.js. Few protocols
 * have any, so most pages do without this module: see
 * crates/core/generator/src/page/player/parts.rs.
 *
 * @import { Actor, List, Scene, Value } from "../types.js"
 * @import { Computation, Functions } from "./evaluate.js"
 */
import { fill, word } from "../../shared/words.js";
import {
  actual, asked, compile, computed, everyone, EXPRESSIONS, fault, FUNCTIONS, members, numeric,
  same,
} from "./evaluate.js";

/** @type {(list: List) => Value} */
const first = (list) => (list.length ? list[0] : fault(word("nothing_first")));

/**
 * Checks that a list, or anything else with a length, is not too long.
 * @template {{ length: number }} L
 * @param {Scene} scene
 * @param {L} list
 */
const short = (scene, list) =>
  list.length > scene.constants.values
    ? fault(fill(word("long_list"), { n: scene.constants.values }))
    : list;

/**
 * A table of a role with these values.
 * @type {(role: number | undefined, places: Value[]) => List}
 */
const tableOf = (role, places) => Object.assign(places, { role });

/**
 * The index of a position in a list or an actor in a table; -1 if there is none.
 * @type {(whole: List, at: Value) => number}
 */
const placeOf = (whole, at) =>
  (whole.role === undefined
    ? numeric(at)
    : actual(at).role === whole.role ? /** @type {Actor} */ (at).number : 0) - 1;

/**
 * A copy of a list or table with another value at one position.
 * @type {(whole: List, key: Value, place: Value, scene: Scene) => Value[]}
 */
function put(whole, key, place, scene) {
  const isTable = asked(whole).role !== undefined;
  const at = placeOf(whole, key);
  if (at < 0) fault(isTable ? word("no_place") : word("begins_at_1"));
  const { length } = short(scene, { length: Math.max(whole.length, at + 1) });
  const places = Array.from({ length }, (_, nth) => (nth === at ? place : (whole[nth] ?? null)));
  return isTable ? tableOf(whole.role, places) : places;
}

/** @type {Functions} */
const OF_LISTS = {
  First: (a) => first(asked(a)),
  Last: (a) => asked(a).at(-1) ?? null,
  Rest: (a) => (first(asked(a)), a.slice(1)),
  Agree: (a, b) =>
    a && b
      ? a.every((/** @type {Value} */ value, /** @type {number} */ at) =>
          at >= b.length || same(value, b[at]))
      : fault(word("lists_agree")),
  Item: (a, b) => asked(a)[placeOf(a, b)] ?? null,
  IsIn: (a, b) => asked(b).some((/** @type {Value} */ value) => same(a, value)),
  Append: (a, b, scene) => short(scene, [...asked(a), b]),
  Join: (a, b, scene) => short(scene, [...asked(a), ...asked(b)]),
  Cut: (a, b) => asked(a).slice(0, Math.max(0, numeric(b))),
  From: (a, b) => asked(a).slice(Math.max(0, numeric(b) - 1)),
  // All ways to tell each of these receivers one of these values, as tables.
  Ways: (values, receivers, scene) => {
    const all = everyone(scene, receivers[0]?.role);
    /** @type {List[]} */
    let ways = [all.map(() => null)];
    for (const { number } of receivers) {
      ways = ways.flatMap((way) =>
        members(values).map((value) => way.map((one, at) => (at === number - 1 ? value : one))));
    }
    return ways.map((way) => tableOf(receivers[0]?.role, way));
  },
  Range: (a, b, scene) => {
    const length = Math.max(0, numeric(b) - numeric(a) + 1);
    return Array.from(short(scene, { length }), (_, nth) => a + nth);
  },
};

/** @type {typeof EXPRESSIONS} */
const WITH_PARTS = {
  Record: ([, values]) => {
    const all = values.map(compile);
    return (frame) =>
      Object.assign(all.map((/** @type {Computation} */ of) => of(frame)), { isRecord: true });
  },
  Field: ([record, , field]) => computed(record, (fields) => fields?.[field] ?? null),
  Table: ([role, inner]) =>
    computed(inner, (place, { scene }) =>
      tableOf(role, everyone(scene, role).map(() => place))),
  Put: (parts) => {
    const [whole, at, place] = parts.map(compile);
    return (frame) => put(whole(frame), at(frame), place(frame), frame.scene);
  },
  // A message that waits at its receiver is still under way.
  UnderWay: (name) => ({ flying, world }) =>
    [...flying, ...world.actors.flatMap(({ inbox }) => inbox)]
      .filter((one) => one.name === name)
      .map(({ carries, from, to }) => [...carries, from, to]),
  Carried: ([message, , part]) => computed(message, (parts) => parts[part]),
};

Object.assign(FUNCTIONS, OF_LISTS);
Object.assign(EXPRESSIONS, WITH_PARTS);
