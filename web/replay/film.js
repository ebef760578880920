/**
 * Turns the JSON of a baked page into runs that can be played. crates/core/bake/src/film.rs
 * explains the format. The page has what runs share only once, so this resolves the indices, and
 * gives each run the shots and steps of its parent up to the moment at which the two part.
 *
 * @import { Film, FilmLine, FilmMessage, FilmRun, FilmView } from "../shared/api.js"
 *
 * @typedef {Film["actors"][0] & { id: number }} Actor
 * @typedef {Omit<FilmMessage, "from" | "to"> & { from: Actor, to: Actor }} Message
 *
 * @typedef {object} Shot a stretch of a run during which only messages move
 * @property {number} at its first millisecond
 * @property {number} pace how many percent of its length it takes to play
 * @property {BakedRun} run the run that has it first, and has its flights and its exits
 * @property {FilmView} view
 * @property {number[]} traffic the indices of its sightings
 * @property {FilmLine} line
 * @property {FilmLine} [event] the line about its first event
 *
 * @typedef {object} Resolved
 * @property {"opening" | "story" | "own"} kind
 * @property {BakedRun} [parent]
 * @property {Shot[]} shots
 * @property {number} end the time at which it rests
 *
 * @typedef {Omit<FilmRun, "parent" | "shots"> & Resolved} BakedRun
 * @typedef {ReturnType<typeof decodeFilm>} DecodedFilm
 */

/** @param {Film} film */
export function decodeFilm(film) {
  const actors = film.actors.map((actor, id) => ({ ...actor, id }));
  /** @type {Message[]} */
  const messages = film.messages.map((message) =>
    ({ ...message, from: actors[message.from], to: actors[message.to] }));

  /** @type {BakedRun[]} */
  const runs = [];
  for (const run of film.runs) runs.push(decodeRun(film, run, runs[run.parent ?? -1]));
  const openings = runs.filter(({ kind }) => kind === "opening");
  const story = runs.find(({ kind }) => kind === "story");
  return { ...film, actors, messages, runs, openings, story };
}

/** @type {(film: Film, encoded: FilmRun, parent?: BakedRun) => BakedRun} */
function decodeRun({ views, traffic, lines }, encoded, parent) {
  const { start } = encoded;
  const shots = parent?.shots.filter(({ at }) => at < start) ?? [];
  // A beat lasts until the click, and a step of the reader's own until its last event before that.
  const earlierSteps = (parent?.steps ?? []).filter((step) => step.start < start).map((step) =>
    ({ ...step, end: Math.min(step.end, step.beat ? start - 1 : shots[shots.length - 1].at) }));
  const steps = [...earlierSteps, ...encoded.steps];

  /** @type {BakedRun} */
  const run = {
    ...encoded,
    kind: !parent ? "opening" : encoded.steps[0].beat ? "story" : "own",
    parent,
    steps,
    shots,
    end: steps.at(-1)?.end ?? 0,
  };
  for (const [at, pace, view, sightings, line, event] of encoded.shots) {
    const parts = { view: views[view], traffic: traffic[sightings], line: lines[line] };
    run.shots.push({ at, pace, run, ...parts, event: lines[event ?? -1] });
  }
  return run;
}

/** The shot of a run at a time. @type {(run: BakedRun, time: number) => Shot} */
export const shotAt = ({ shots }, time) => shots.findLast(({ at }) => at <= time) ?? shots[0];

/** The index of a run's seed, with which its link begins. @param {BakedRun} run */
export const seedOf = ({ link }) => parseInt(link);

/**
 * The click that takes effect if the reader clicks an actor at a time: the next one that is baked.
 * After the end of a run, that is its last.
 * @type {(run: BakedRun, actor: number, time: number) => FilmRun["exits"][0] | undefined}
 */
export function exitAt({ exits }, actor, time) {
  const own = exits.filter((exit) => exit.actor === actor);
  return own.find(({ at }) => at > time) ?? own.at(-1);
}
