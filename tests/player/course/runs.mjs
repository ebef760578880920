/**
 * Plays readers' own runs on every slide: a few random moves, and then whatever has a ▶. No run may
 * fall silent, lead in circles, or stop without a word. Of false sentences it knows two kinds: that
 * a crashed actor acts, and that there would only be more of the same.
 *
 *     SYNOD_DIST=dist node tests/player/course/runs.mjs [PATTERN]
 *
 * With a pattern for the slides' paths, it also prints each run, as a reader would see it.
 */
import "../../scripts/page.mjs";
import { numbersOf } from "../../../web/player/simulation/moves.js";
import { listMenu, listSlides, openAnywhere, pickerFor, pickMove } from "./reader.mjs";
import assert from "node:assert/strict";
import { finish, startRun } from "../paxos/deck.mjs";
import { wordsOf } from "../../../web/player/caption.js";
import { offered } from "../../../web/player/simulation/faults.js";
import { fragment } from "../../../web/player/simulation/link.js";
import { changedRegisters } from "../../../web/player/simulation/subject.js";
import { hashWorld } from "../../../web/player/simulation/timeline.js";

const RUNS_PER_SLIDE = process.env.SYNOD_TESTS === "full" ? 20 : 4;
const [TICK_MS, WATCH_MS] = [500, 60_000];
/** A reader who follows the ▶ may see a state twice, because a first read changes nothing. */
const VISITS_MAX = 3;
const CLICKS_MAX = 150;
const CLICKS_AFTER_ENDING = 10;
/** What can be said of a crashed actor in the present tense. */
const STATES = "crashes|restarts|is|was|has|holds|as";
const [, , pattern] = process.argv;

/** The actors with a ring, and those of them on which the style sheets show a ▶. */
function look(scene, run) {
  const { acts, lead, optional } = run.offers();
  const ready = scene.actors.filter(({ id }) => /^(act|do)$/.test(acts[id][0]));
  const signed = ready.filter((me) => !optional.includes(me) && !scene.hidden.includes(me.role) &&
    (me === lead || (ready.length <= 2 && !run.beat())));
  return { acts, signed };
}

function assertCrashedDoNothing(scene, run, words) {
  const { world } = run.shownMoment();
  const { event } = run.sentence() ?? {};
  for (const me of scene.actors.filter(({ id }) => !world.actors[id].alive)) {
    const acts = new RegExp(`(?<!(to|from|of|for|at|with) (the )?)\\b${me.name} ` +
      `(?!(${STATES})\\b)\\w+s\\b`, "i");
    const isActor = event?.me === me && event.rule !== undefined;
    assert.ok(!isActor && !acts.test(words), `${me.name} is down, but “${words}”`);
  }
}

function watch(scene, run, ms) {
  let last;
  for (let watched = 0; watched <= ms; watched += TICK_MS) {
    const words = wordsOf(run);
    assert.ok(words.trim() || !run.isOwn(), "it is silent");
    if (run.isOwn() && words !== last) assertCrashedDoNothing(scene, run, words);
    if (pattern && words && words !== last) console.log(`    ${watched / 1000} s: ${words}`);
    last = words;
    if (!run.isBusy()) break;
    run.tick(TICK_MS);
  }
  return last;
}

function click(scene, run, move) {
  const [id, ...more] = numbersOf(move);
  if (pattern) console.log(`  ${move.what} ${scene.actors[id].name} ${more}`);
  return run.click(move);
}

function followSigns(scene, run, pick) {
  let visits = [];
  for (let nClicks = 0; nClicks < CLICKS_MAX; nClicks += 1) {
    let words = watch(scene, run, WATCH_MS);
    if (run.isBusy()) {
      run.to(Infinity);
      words = watch(scene, run, Infinity);
    }
    if (!run.isOwn() || run.hasEnded()) return;

    const { acts, signed } = look(scene, run);
    const me = pick(signed);
    if (!me) return assert.match(words, /To go on/, "it stops without a word");

    const state = hashWorld(run.shownMoment(), false);
    visits.push(state);
    assert.ok(visits.filter((seen) => seen === state).length <= VISITS_MAX, "the ▶ repeats a state");

    // What a reader chooses from a menu may lead anywhere.
    const isPlain = acts[me.id][0] === "act";
    if (!isPlain) visits = [];
    const move = isPlain ? { what: "act", actor: me.id }
      : pick(listMenu(scene, run, me).filter(({ what }) => what === "do"));
    assert.ok(click(scene, run, move), "the ▶ does nothing");
  }
  assert.fail("the ▶ leads on for ever");
}

/** Goes on clicking after the slide has said that this would only bring more of the same. */
function assertNothingNew(scene, run, pick) {
  const keyOf = ({ me, rule }) => `${me.id} ${rule}`;
  const [known, verdict] = [new Set(run.played.events.map(keyOf)), run.played.verdict?.words];
  for (let nClicks = 0; nClicks < CLICKS_AFTER_ENDING; nClicks += 1) {
    const move = pick(scene.actors.filter(({ role }) => !scene.hidden.includes(role))
      .flatMap((me) => listMenu(scene, run, me)).filter(({ what }) => /^(act|do)$/.test(what)));
    if (move && click(scene, run, move)) finish(run);
  }
  const news = run.played.events.find((event) =>
    event.rule !== undefined && !known.has(keyOf(event)) && changedRegisters(event).length);
  assert.equal(news?.said, undefined, `this is not more of the same: “${news?.said}”`);
  assert.equal(run.played.verdict?.words, verdict, "a verdict is not more of the same");
}

/** For each rule that sends in the story, a run in which its actor crashes right afterwards. */
function* crashSenders(scene) {
  if (!scene.stories[0] || !offered(scene, false).includes("kill")) return;
  const told = startRun(scene).storyTimeline();
  told.advance(scene.stories[0].beats.at(-1).end);
  const sending = told.events.filter(({ me, sent }) => sent.length && !me.outside);
  const byRule = new Map(sending.map((event) => [`${event.me.role} ${event.rule}`, event]));
  for (const { at, me } of byRule.values()) {
    const run = startRun(scene);
    run.tell();
    run.to(at + 1);
    if (click(scene, run, { what: "kill", actor: me.id })) yield run;
  }
}

const counts = { slides: 0, runs: 0, faults: 0 };
for (const { page, scene } of listSlides(new RegExp(pattern ?? "."))) {
  if (scene.dare || scene.homework || scene.drive === "network") continue;
  const [pick, nRunsBefore] = [pickerFor(page), counts.runs];
  const check = (run, play) => {
    try {
      play();
    } catch (error) {
      console.error(`${page}${fragment(scene, run)}: ${error.code ? error.message : error.stack}`);
      counts.faults += 1;
    }
    counts.runs += run.isOwn();
  };

  for (let nth = 0; nth < RUNS_PER_SLIDE; nth += 1) {
    const run = openAnywhere(scene, pick);
    if (pattern) console.log(`${page}#beat=${run.beat()}`);
    check(run, () => {
      for (let nMoves = 0; nMoves <= nth % 4; nMoves += 1) {
        if (nMoves) watch(scene, run, pick([500, 3000, 15_000]));
        const move = pickMove(scene, run, pick);
        if (move) click(scene, run, move);
      }
      followSigns(scene, run, pick);
      if (/more of the same/.test(wordsOf(run))) assertNothingNew(scene, run, pick);
    });
  }
  for (const run of crashSenders(scene)) check(run, () => watch(scene, run, 10_000));
  counts.slides += counts.runs > nRunsBefore;
}
console.log(counts);
assert.ok(!counts.faults && counts.slides >= (pattern ? 1 : 300));
