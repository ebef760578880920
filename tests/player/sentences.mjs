/**
 * Plays random runs of the slides in some folders, with everything that readers can do, and prints
 * each kind of text that appears beside the picture, with an example of the picture at that moment.
 *
 *     node tests/player/sentences.mjs dist 100
 */
import "../scripts/words.mjs";
import { BADGES, element, TOLD } from "../scripts/page.mjs";
import { readdirSync, readFileSync } from "node:fs";

const { wordsOf } = await import("../../web/player/caption.js");
const { Run } = await import("../../web/player/playback/run.js");
const { drawJudges } = await import("../../web/player/panels/judges.js");
await import("../../web/player/simulation/lists.js");
const { pictured, withDashes } = await import("../../web/player/simulation/evaluate.js");
const { offered } = await import("../../web/player/simulation/faults.js");
const { doable, itemsOf } = await import("../../web/player/simulation/offers.js");
const { prepare, strike } = await import("../../web/player/simulation/scene.js");
const { playRun } = await import("../../web/player/simulation/timeline.js");
const { telling } = await import("../../web/player/simulation/story_timing.js");
const { simulatedSource } = await import("../../web/player/source/simulated.js");

let chance = 1;
/** A random number below `n`, the same in every run of this script. */
const below = (n) => {
  chance = (chance * 48271) % 2147483647;
  return chance % n;
};
const oneOf = (all) => all[below(all.length)];

/** The picture in words. */
const picture = (scene, { world, flying }) => [
  ...scene.actors.map((me) => {
    const { alive, apart, registers } = world.actors[me.id];
    const shown = me.registers.flatMap(({ shown, name }, at) =>
      shown ? `${shown.name || name} ${withDashes(pictured(scene, me, registers, at))}` : []);
    return `${me.name}${alive ? "" : " †"}${apart ? " (cut off)" : ""}: ${shown.join("; ")}`;
  }),
  ...[...flying].map(({ from, to, name, shown }) =>
    `[${shown || scene.program.messages[name]}] ${from.name} > ${to.name}`),
].join(" | ");

/** Something that a reader can do at a moment: a click, if there is any. */
function clickAt(scene, moment) {
  const faults = offered(scene, true);
  const flying = [...moment.flying];
  if (faults.length && flying.length && !below(4)) {
    const { from, to, nth } = oneOf(flying);
    return { what: oneOf(faults), message: { from: from.id, to: to.id, nth } };
  }
  const able = scene.actors.filter((me) => doable(scene, moment, me).length);
  if (!able.length) return undefined;
  const me = oneOf(able);
  const all = doable(scene, moment, me);
  const items = itemsOf(scene, moment, all, me).flatMap(({ move, among }) => among || [{ move }]);
  const acts = items.length ? items.map(({ move }) => move) : [{ what: all[0] }];
  const move = oneOf(all[0] === "act" && below(3) ? [{ what: "act" }, ...acts] : acts);
  return { ...move, actor: me.id };
}

/** Strikes out a line, or puts it back if the scene leaves it out. */
function turn(scene, switched) {
  const isOut = (label) => scene.lacks.includes(label) !== switched.includes(label);
  strike(scene, [...new Set([...scene.lacks, ...switched])].filter(isOut));
}

/** Tells `see` what the page says at the reader's place in a run. */
function look(scene, run, see) {
  const moment = run.shownMoment();
  BADGES.splice(0, Infinity, ...scene.judges.map(element));
  drawJudges(moment);
  const badges = BADGES.map(({ textContent }) => textContent).filter(Boolean);
  see(wordsOf(run), badges, moment, scene);
}

/** Opens a run at its end, as a link does. */
function open(scene, seed, clicks) {
  const run = new Run(simulatedSource(scene), () => {});
  run.open({ seed, clicks, now: Infinity, without: scene.without });
  while (run.isBusy()) run.tick(0);
  return run;
}

/** Plays a run of random clicks. */
function playOne(scene, see) {
  const labels = scene.switches.map(({ label }) => label);
  turn(scene, labels.length && !below(2) ? [oneOf(labels)] : []);
  const story = scene.stories[0];
  const end = story ? story.beats.at(-1).end : 0;
  let clicks = story && below(2) ? [{ at: 1 + below(end), what: "leave", story: 0 }] : [];
  let now = clicks[0]?.at || 1;
  const seed = below(scene.seeds.length);
  for (let count = below(25); count >= 0; count -= 1) {
    const moment = playRun(scene, seed, clicks, now).at(now);
    const click = count && clickAt(scene, moment);
    if (!click) break;
    clicks = [...clicks, { ...click, at: now }];
    now += below(3) * below(2500);
  }
  const run = open(scene, seed, clicks);
  for (const time of new Set([...run.played.events.map(({ at }) => at), run.latest()])) {
    run.to(time);
    if (time >= (clicks[0]?.at || 0)) look(scene, run, see);
  }
}

/** Tells the story of the slide, with each line that readers may switch. */
function tellAll(scene, html, see) {
  const [, list = ""] = html.match(/<ol id="told">(.*?)<\/ol>/s) || [];
  const words = list.split("<li>").slice(1).map((item) => item.replace(/<[^>]*>/g, "").trim());
  TOLD.children = words.map((textContent) =>
    ({ textContent, cloneNode: () => ({ childNodes: [textContent] }) }));
  for (const { label } of scene.switches) {
    turn(scene, [label]);
    if (!scene.stories[0]) continue;
    const run = open(scene, 0, telling(scene));
    for (const { beat } of run.steps) {
      run.navigation.toBeat(beat);
      look(scene, run, see);
    }
  }
}

const [, , ...folders] = process.argv;
const runs = Number(folders.pop());
for (const folder of folders) {
  const seen = new Map();
  for (const page of readdirSync(folder).filter((name) => /^(\d+|index)\.html$/.test(name))) {
    const html = readFileSync(`${folder}/${page}`, "utf8");
    const [, json] = html.match(/type="application\/json" id="scene">(.*?)<\/script>/s) || [];
    if (!json) continue;
    const scene = prepare(JSON.parse(json));
    const see = (words, badges, moment, { without }) => {
      const kind = (text) => text.replace(/\d+(, \d+)*( and \d+)?/g, "#");
      const sentences = words.split(/(?<=[.?)]) (?=[✓✕⇐(\p{Lu}])/u);
      for (const text of [...sentences, ...badges.map((badge) => `[${badge}]`)]) {
        const known = seen.get(kind(text)) || { count: 0, examples: new Set() };
        seen.set(kind(text), known);
        known.count += 1;
        if (known.count > 1 && known.count !== 40) continue;
        const line = `${page} -${without}\n    ${text}\n    ${picture(scene, moment)}`;
        known.examples.add(line);
      }
    };
    tellAll(scene, html, see);
    for (let nth = 0; nth < runs; nth += 1) playOne(scene, see);
  }
  console.log(`\n===== ${folder}`);
  for (const [, { count, examples }] of seen) {
    console.log(`${count}× ${[...examples].join("\n  ")}`);
  }
}
