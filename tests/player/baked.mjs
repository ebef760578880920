/**
 * Gives the link of every baked run to the simulator, and compares what the two show. `SYNOD_BAKED`
 * is the folder of a deck with the key `bake`, and `SYNOD_DIST` that of the same deck without it.
 * Prints the number of runs. With `--waits`, it also checks how long clicks wait, which can be
 * several seconds in scenes with many sentences in quick succession.
 */
import { readPage, readScene, startRun } from "./paxos/deck.mjs";
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { raw } from "../../web/player/simulation/evaluate.js";
import { fromFragment, isAsLinked } from "../../web/player/simulation/link.js";
import { findRaceTime } from "../../web/player/source/races.js";
import { decodeFilm, exitAt } from "../../web/replay/film.js";
import { Run } from "../../web/replay/run.js";

const ENTITIES = { "&lt;": "<", "&gt;": ">", "&quot;": '"', "&#39;": "'", "&amp;": "&" };
const toText = (html) => html.replace(/<.*?>/g, "").replace(/&[#\w]+;/g, (name) => ENTITIES[name]);

function readBaked(page) {
  const html = readFileSync(`${process.env.SYNOD_BAKED}/${page}`, "utf8");
  const [, json] = /id="film">(.*?)<\/script>/s.exec(html) ?? [];
  if (!json) return undefined;

  const [, list] = /<template id="sentences">(.*?)<\/template>/s.exec(html);
  const sentences = [...list.matchAll(/<p>(.*?)<\/p>/gs)].map(([, text]) => toText(text));
  return { film: decodeFilm(JSON.parse(json)), sentences };
}

/** Opens the link to a moment of a baked run, which has a check of all registers. */
function openLink(scene, { link }, time, check) {
  const linked = fromFragment(scene, `#run=${link}/${time}_2.${check}`);
  const run = startRun(scene);
  run.open(linked);
  assert.ok(!linked.asksTooMuch && isAsLinked(run, linked), "the registers are the same");
  return run;
}

/** The values that the poses of a view write into the picture are among those of their actors. */
function comparePoses(film, view, { actors }) {
  film.actors.forEach(({ slots }, id) => {
    const { values } = film.poses[view.poses[id]];
    const held = actors[id].registers.map(raw);
    slots.forEach(([, attribute], slot) => {
      if (attribute === "data-alive") assert.equal(values[slot], `${actors[id].alive}`);
      if (attribute === "data-value") assert.ok(held.includes(values[slot]), values[slot]);
    });
  });
}

function compareRun(scene, { film, sentences }, baked) {
  // The poster of a cover shows a later moment at the opening.
  for (const { at, view } of baked.shots.filter((shot) => shot.run === baked && shot.at > 0)) {
    comparePoses(film, view, openLink(scene, baked, at, view.check).played.at(at).world);
  }
  if (baked.kind !== "own") return;

  const { line, view } = baked.shots.at(-1);
  const run = openLink(scene, baked, baked.end, view.check);
  run.to(Infinity);
  while (run.isBusy()) run.tick(0);
  assert.ok(run.played.events.every(({ at }) => at <= baked.end), "no event is cut off");
  assert.equal(!!line.isEnding, run.hasEnded(), "both have an ending, or wait for a click");
  if (scene.guided) assert.equal(baked.awaits, run.awaitedActor(), "both offer the same click");
  else assert.ok(line.isEnding || view.signs.ready.includes(baked.awaits), "it leads on");
  if (line.isEnding) assert.equal(sentences[line.sentence], run.sentence().words);
  if (line.isEnding) assert.deepEqual(new Set(view.focus.look), new Set(run.sentence().look));
}

/** Whoever has a ring can be clicked, and the reader's run always has a sentence. */
function checkSigns(baked) {
  for (const { view, line, run } of baked.shots) {
    const clicked = run.exits.map(({ actor }) => actor);
    assert.ok(view.signs.ready.every((actor) => clicked.includes(actor)), "a ring has a run");
    assert.ok(run.kind !== "own" || line.sentence >= 0, "the line is not blank");
  }
}

/** During the story, no actor that the simulator lets act is refused, and both agree on races. */
function compareClicks(scene, film, story) {
  for (const { at, view } of story.shots.filter((shot) => shot.run === story)) {
    const run = startRun(scene);
    run.navigation.toBeat(0);
    run.to(at);
    run.toggle();
    if (run.now !== at || run.isOwn()) continue;

    const { acts } = run.offers();
    for (const me of scene.actors.filter(({ id }) => acts[id][0] === "act")) {
      assert.equal(film.notices[view.signs.notices][me.id], null, `${me.name} at ${at}`);
      const isRacing = exitAt(story, me.id, at).at <= run.steps[run.beat() - 1].end;
      assert.equal(isRacing, !!findRaceTime(scene, run, me), `${me.name} races at ${at}`);
    }
  }
}

/** The longest wait: a message's whole way, and then a glance at the sentence about its arrival. */
const WAIT_MS_MAX = 2000;

/** A click on a ring takes effect soon, even if it comes as early as the ring does. */
function checkWaits(film, baked) {
  for (const { at, view } of baked.shots.filter((shot) => shot.run === baked)) {
    for (const actor of view.signs.ready) {
      const run = new Run(film, () => {});
      run.load(baked, at);
      run.click(actor);
      for (let ms = 0; ms < WAIT_MS_MAX && run.hasPendingClick(); ms += 10) run.tick(10);
      assert.ok(!run.hasPendingClick(), `a click on actor ${actor} at ${at} takes effect soon`);
    }
  }
}

let nRuns = 0;
const names = readdirSync(process.env.SYNOD_BAKED);
for (const page of names.filter((name) => /^(\d+|index)\.html$/.test(name))) {
  const slide = readBaked(page);
  // A deck may give its values other names, such as "Request 1" for `request_1`.
  const [, valueNames = "{}"] = /"register_values":(\{.*?\})/.exec(readPage(page)) ?? [];
  globalThis.words.register_values = JSON.parse(valueNames);
  for (const baked of slide?.film.runs ?? []) {
    try {
      checkSigns(baked);
      if (process.argv.includes("--waits")) checkWaits(slide.film, baked);
      if (baked.kind === "story") compareClicks(readScene(page), slide.film, baked);
      compareRun(readScene(page), slide, baked);
    } catch (error) {
      console.error(`${page}#run=${baked.link}/${baked.end}: ${error.message}`);
      process.exitCode = 1;
    }
    nRuns += 1;
  }
}
console.log(nRuns);
