/**
 * Converts between runs and link fragments such as `#run=0/0a3.400k5/1200_2.x4f`, in the same
 * format as crates/core/scene/src/play/link.rs. The labels of struck-out lines come after the
 * time, if they differ from those that the scene leaves out: `/adopt.fence`, or `/.` if none is
 * struck out. So do other numbers: `/N5-4-2`.
 *
 * After the `_` come the number of the format and a check: a few letters that depend on what every
 * actor holds at that time. So if the protocol has changed since a link was made, the page can say
 * so. Links of format 1 have neither, and are otherwise the same.
 *
 * @import { Act, Click, Linked, Run, Scene, Story } from "../types.js"
 */
import { decodeClick } from "./decode.js";
import { raw } from "./evaluate.js";
import { faultOf } from "./faults.js";
import { actorOf, isSameMove, numbersOf } from "./moves.js";
import { withoutLines } from "./strike.js";
import { endOf, telling } from "./story_timing.js";
import { isAction, isByHand, isTimed } from "./world.js";

/** The format of the links that we write. */
const FORMAT = 2;
/** From this number on, a link to a beat means the last one, however long the story is. */
const LAST_BEAT = 99;
/** The sign for an empty list of labels. */
const NOTHING = ".";

/**
 * The letter and the number of arguments of each click that is not a fault.
 * @type {{ name: Act, letter: string, count: number }[]}
 */
const CLICKS = [
  { name: "act", letter: "a", count: 1 },
  { name: "do", letter: "d", count: 2 },
  { name: "deliver", letter: "m", count: 3 },
  { name: "leave", letter: "l", count: 1 },
];

/** The letter and the number of arguments of every click. @param {Pick<Scene, "faults">} scene */
const clicksOf = ({ faults }) => [
  ...CLICKS,
  ...faults.map(({ name, letter, isOfMessage }) => ({ name, letter, count: isOfMessage ? 3 : 1 })),
];

/** The check of a run at a time. @type {(run: Pick<Run, "played">, now: number) => string} */
function checkOf({ played }, now) {
  const held = played.at(now).world.actors.map(({ alive, registers }) =>
    [alive, ...registers.map(raw)]);

  let sum = 7;
  for (const letter of JSON.stringify(held)) {
    sum = (sum * 31 + /** @type {number} */ (letter.codePointAt(0))) % 36 ** 4;
  }
  return sum.toString(36);
}

/**
 * Whether a run that a link has opened looks the same as when the link was made.
 * @type {(run: Pick<Run, "played">, linked: Linked) => boolean}
 */
export const isAsLinked = (run, { now, check, isOther }) =>
  !isOther && (!check || check === checkOf(run, now));

/**
 * A run as a fragment.
 * @param {Pick<Scene, "lacks" | "faults">} scene
 * @param {Omit<Linked, "moves"> & Pick<Run, "played">} run
 * @param {"run" | "play"} [how]
 */
export function fragment(scene, run, how = "run") {
  const { lacks } = scene;
  const { seed, clicks, without } = run;

  const letters = Object.fromEntries(clicksOf(scene).map(({ name, letter }) => [name, letter]));
  const words = clicks.map((click) => click.at + letters[click.what] + numbersOf(click).join("-"));
  const now = Math.floor(run.now);
  const struck = `${without}` === `${lacks}` ? "" : `/${without.join(".") || NOTHING}`;
  return `#${how}=${seed}/${words.join(".")}/${now}${struck}_${FORMAT}.${checkOf(run, now)}`;
}

/**
 * Whether a reader could make this click on this slide.
 * @type {(scene: Scene, click: Click) => boolean}
 */
function isAllowed(scene, click) {
  const { at, what, story = -1, rule = -1 } = click;

  if (what === "leave") return !!scene.stories[story];
  if (at > scene.constants.runMs) return false;
  if (what === "act" || what === "deliver") return true;
  if (what === "do") {
    const trigger = actorOf(scene, click).rules[rule]?.trigger;
    if (!trigger || !isAction(trigger)) return false;
    const { drive } = scene;
    return drive === "step" || isByHand(trigger) || (drive === "network" && isTimed(trigger));
  }

  const { isOfMessage, isOffered } = faultOf(scene, what) ?? {};
  return !!isOffered && (!!isOfMessage || !actorOf(scene, click).outside);
}

/**
 * Parses a click such as `400k5`. Undefined if it is invalid.
 * @type {(scene: Scene, word: string) => Click | undefined}
 */
function clickOf(scene, word) {
  const [, at, letter, rest = ""] = word.match(/^(\d{1,6})([a-z])(\d+(?:-\d+)*)$/) || [];
  const { name: what, count } = clicksOf(scene).find((one) => one.letter === letter) ?? {};
  const numbers = rest.split("-").map(Number);

  const who = numbers.slice(0, what === "do" ? 1 : 2);
  // An action may have a parameter.
  const isWhole = what && [count, what === "do" && 3].includes(numbers.length);
  return isWhole && (what === "leave" || who.every((id) => scene.actors[id]))
    ? decodeClick([Number(at), what, ...numbers])
    : undefined;
}

/**
 * Reads a link to a run that a search had found, if it is one of format 1 that the first versions
 * wrote. They did not tell such a run as a story: it had a seed of its own and a step every 700 ms,
 * and its clicks came up to 300 ms before a step. The page now tells it as a story, at the same
 * place.
 * @type {(scene: Scene, stories: (Story | undefined)[], seed: number, clicks: Click[], now: number)
 *   => Pick<Linked, "seed" | "clicks" | "now" | "isOther"> | undefined}
 */
function foundRun(scene, stories, seed, clicks, now) {
  const nth = seed && seed === scene.seeds.length ? 1 : 0;
  const story = stories[nth];
  const first = clicks[0]?.at ?? 0;
  const isInStep = first > 1 && [0, 400].includes(first % 700);
  const isFound = nth || (scene.found && !seed && isInStep);
  if (!story || !isFound || !isSameMove(clicks[0], story.clicks[0])) return undefined;

  const { latencies, beats } = story;
  const steps = story.clicks.length + latencies.length;
  const end = endOf(story, Math.ceil((now / 700 / steps) * beats.length));
  return { seed: 0, clicks: telling(scene, nth), now: end, isOther: true };
}

/**
 * Parses a run, and notes whether it contains clicks that the scene does not allow. Undefined if
 * the fragment is invalid.
 * @type {(scene: Scene, hash: string) => Linked | undefined}
 */
export function fromFragment(scene, hash) {
  const opening = { seed: 0, clicks: [], now: 0, moves: false, without: scene.lacks };
  const [, beat] = hash.match(/^#beat=(\d{1,3})$/) || [];
  const [story] = scene.stories;
  if (beat) {
    const nth = Number(beat);
    const isOther = nth > (story?.beats.length ?? 0) && nth < LAST_BEAT;
    if (!story) return { ...opening, isOther };
    return { ...opening, clicks: telling(scene), now: endOf(story, nth), isOther };
  }

  const [core, format, check] = hash.split(/_(\d+)\.?/);
  if (Number(format) > FORMAT) return { ...opening, isOther: true };
  const parts = core.match(/^#(run|play)=(\d)\/([^/]*)\/(\d{1,6})(?:\/([a-zN\d.-]+))?$/);
  if (!parts) return undefined;

  const [, how, seed, words, now, labels] = parts;
  const asked = labels ? labels.split(".").filter(Boolean) : scene.lacks;
  // The link may be for another cast.
  const asWas = { ...scene, ...withoutLines(scene, asked) };

  // A link that ends in a check has not been cut off, so the slide once had its actors and seed.
  const unfit = check ? { ...opening, isOther: true } : undefined;

  /** @type {Click[]} */
  const clicks = [];
  for (const word of words.split(".").filter(Boolean)) {
    const click = clickOf(asWas, word);
    if (!click) return unfit;
    clicks.push(click);
  }

  const { seeds, constants } = scene;
  const { without, stories } = asWas;
  const run = { seed: Number(seed), now: Number(now), moves: how === "play", without };
  const found = !format && foundRun(scene, stories, run.seed, clicks, run.now);
  if (found) return { ...run, ...found };

  if (!seeds[run.seed] || clicks.length > constants.events) return unfit;
  const allowed = clicks.filter((click) => isAllowed(asWas, click));
  const asksTooMuch = allowed.length < clicks.length || without.length < asked.length;
  return { ...run, clicks: allowed, asksTooMuch, check };
}
