/** Compares runs predicted by Rust with those of the player's modules. */
import "../../web/player/simulation/lists.js";
import { decodeClick } from "../../web/player/simulation/decode.js";
import { raw } from "../../web/player/simulation/evaluate.js";
import { drawSpaceTimeDiagram } from "../../web/player/draw/space_time_diagram.js";
import { fragment, fromFragment } from "../../web/player/simulation/link.js";
import { prepare, strike } from "../../web/player/simulation/scene.js";
import { saidIn, storyOf } from "../../web/player/simulation/story.js";
import { playRun } from "../../web/player/simulation/timeline.js";
import { telling } from "../../web/player/simulation/story_timing.js";

/** Describes a world as text. */
const state = (world) =>
  world.actors
    .map(({ alive, apart, registers, inbox }) => {
      const marks = `${["", "‡", "§"][apart || 0]}${alive ? "" : "†"}`;
      return `${marks}${registers.map(raw).join(" ")} ${inbox.length}`;
    })
    .join("|");

/** Describes an event as text. */
const told = (event) =>
  [event.at, event.me.id, event.said, event.lost ? 1 : 0, state(event.world)].join("\t");

/** Ends the comparison. */
class Difference extends Error {}

/** Asserts that the result of the player's modules is the one that Rust predicted. */
function same(what, theirs, ours) {
  if (`${theirs}` !== `${ours}`) throw new Difference(`${what}\nRust: ${theirs}\nscript: ${ours}`);
}

/**
 * A stand-in for an element that records what is drawn in it, for JavaScript engines without a
 * page.
 */
const element = (name) => ({
  name,
  attributes: {},
  children: [],
  classList: Object.assign(["figure"], { add() {} }),
  setAttribute(key, held) {
    this.attributes[key] = held;
  },
  append(...all) {
    this.children.push(...all);
  },
  appendChild(one) {
    this.children.push(one);
    return one;
  },
  replaceChildren() {},
});

/** Its texts with their positions, and its lines. */
function partsOf({ attributes, children, textContent }) {
  const { d, x, y } = attributes;
  const own = d ? `${d}`.split(/(?=M)/) : x === undefined ? [] : [`${x} ${y} ${textContent}`];
  return [...own, ...children.flatMap(partsOf)];
}

/** Compares the diagrams of the slide's story. */
function compareDiagram(scene, expected) {
  const { events, verdict } = playRun(scene, 0, telling(scene, scene.stories.length - 1));
  // A claim may break before the end of a story that was found for another one.
  const end = scene.stories.at(-1)?.beats.at(-1)?.end || 0;
  const last = verdict ? events.indexOf(verdict.event) : Infinity;
  const past = events.filter(({ at }, nth) => nth <= last || at <= end);
  const svg = element("svg");
  globalThis.document = { createElementNS: (_, name) => element(name), querySelector: element };
  drawSpaceTimeDiagram(scene, svg, past, storyOf(scene, past, verdict), 0, verdict);
  const ours = partsOf(svg).sort();
  const missing = expected.filter((part) => !ours.includes(part));
  const more = ours.filter((part) => !expected.includes(part));
  same("the diagram", [...missing, ""], [...more, ""]);
  same("the number of its parts", expected.length, ours.length);
}

/** Compares the sentences of a story that has those of the protocol. */
function compareBeats(scene, expected) {
  const run = playRun(scene, 0, telling(scene));
  const ours = expected.map((_, nth) => saidIn(scene, scene.stories[0], run, nth + 1));
  same("the sentences of the story", expected.join("\n"), ours.join("\n"));
}

/** Compares a run, and adds the number of compared items to `counts`. */
function compareRun(scene, given, counts) {
  const { seed, until, fault, link, events: expected, verdict: broken } = given;
  const clicks = given.clicks.map(decodeClick);
  const allowed = given.allowed.map(decodeClick);
  const judged = ({ verdict }) =>
    verdict?.at <= until ? `${verdict.at} ${told(verdict.event)} ${verdict.words}` : "";
  const eventsOf = (run) => run.events.filter((event) => !(event.at > until)).map(told);
  const run = playRun(scene, seed, clicks, until);
  const ours = run.events.map(told);
  expected.forEach((event, nth) => same(`event ${nth}`, event, ours[nth]));
  same("the number of events", expected.length, ours.length);
  same("clicks that do nothing", given.idle, run.idle);
  // A run that has been cut stays so. Rust does not check for this before that time.
  const end = (run.stopped || (until === 600000 && (run.cut || run.limit)))?.words || "";
  if (fault && !end.includes(fault)) same("why it ends", fault, end);
  if (!fault) same("how it ends", given["end"] || "", end);
  same("the verdict", broken, judged(run));
  if (broken) counts.verdicts.add(broken.slice(broken.lastIndexOf("\t")).replace(/^[^✕✓]*/, ""));
  const story = storyOf(scene, run.events, run.verdict);
  const sentences = story.map(({ at, me, words }) => `${at}\t${me.id}\t${words}`);
  same("the story", given.story.join("\n"), sentences.join("\n"));
  const { without } = scene;
  const struck = `${without}` === `${scene.lacks}` ? "" : `/${without.join(".") || "."}`;
  const hash = fragment(scene, { seed, clicks, now: 0, without, played: run });
  same("the link", `#run=${link}/0${struck}`, hash.split("_")[0]);
  const linked = fromFragment(scene, hash);
  same(`what is struck out in ${hash}`, without, linked.without);
  same(`what is allowed of ${link}`, JSON.stringify(allowed), JSON.stringify(linked.clicks));
  same(`whether ${link} asks too much`, allowed.length < clicks.length, linked.asksTooMuch);
  // Playing it in steps gives the same run.
  const slow = playRun(scene, seed, clicks, 0);
  while (!slow.rests && slow.now < until) slow.advance(until, 7);
  // The last step may have stopped between two events that are due at exactly that time.
  if (!slow.rests) slow.advance(until);
  same("the verdict bit by bit", broken, judged(slow));
  same("events bit by bit", ours, eventsOf(slow));
  // Playing it click by click, each time from the previous run, gives the same run.
  const times = clicks.map(({ at }) => at);
  if (clicks.length && !times.some((time, nth) => time > until || time < times[nth - 1])) {
    let grown;
    times.forEach((_, nth) => {
      grown = playRun(scene, seed, clicks.slice(0, nth + 1), undefined, grown);
    });
    same("events click by click", ours, eventsOf(grown));
    same("the verdict click by click", broken, judged(grown));
    counts.grown += 1;
  }
  counts.runs += 1;
  counts.count += ours.length;
}

/**
 * Compares scenes and their runs, given one per line. Returns the first difference, or the numbers
 * of compared items.
 */
function compare(lines) {
  const counts = { runs: 0, count: 0, grown: 0, verdicts: new Set() };
  let scene;
  for (const line of lines) {
    const given = JSON.parse(line);
    const { scene: wire, without } = given;
    try {
      if (wire || without) {
        if (wire) scene = prepare(wire);
        else strike(scene, without);
        // A browser already has a document.
        if (given.diagram.length && globalThis.process) compareDiagram(scene, given.diagram);
        if (given.beats) compareBeats(scene, given.beats);
      } else compareRun(scene, given, counts);
    } catch (error) {
      if (!(error instanceof Difference)) throw error;
      const { name = `the story without ${scene.without}`, seed } = given;
      return `${name}: ${JSON.stringify(given.clicks)}, seed ${seed}: ${error.message}`;
    }
  }
  const { runs, count, grown, verdicts } = counts;
  return `${runs} runs, ${count} events, ${grown} click by click, ${verdicts.size} verdicts`;
}

globalThis.compare = compare;
