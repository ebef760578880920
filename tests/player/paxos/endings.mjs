/**
 * Plays random runs of the last two slides, and checks each verdict, ending and hint against the
 * votes that were really sent.
 */
import { finish, readScene, startRun } from "./deck.mjs";
import assert from "node:assert/strict";
import { findAwaitedClick } from "../../../web/player/source/signs.js";
import { fragment } from "../../../web/player/simulation/link.js";
import { doable } from "../../../web/player/simulation/offers.js";
import { endOf } from "../../../web/player/simulation/story_timing.js";
import { playRun } from "../../../web/player/simulation/timeline.js";
import { judgementsAt } from "../../../web/player/simulation/verdict.js";

const RUNS_PER_SLIDE = process.env.SYNOD_TESTS === "full" ? 10_000 : 1000;
const MAJORITY = 2;
/** Enough for an election, or for the proposers to time out. */
const LONG_WAIT_MS = 20_000;

let randomState = 1;
const below = (bound) => (randomState = (randomState * 48271) % 2147483647) % bound;
const oneOf = (all) => all[below(all.length)];

const ofRole = (scene, role) => scene.actors.filter((me) => me.written.startsWith(role));
const read = (world, me, name) =>
  world.actors[me.id].registers[me.registers.findIndex((register) => register.name === name)];
const voteOf = (world, me) =>
  ({ me, serial: read(world, me, "voted_at"), request: read(world, me, "voted_for") });

/** The request for which different acceptors have a majority of these votes at one serial. */
function findWinner(votes) {
  const countVoters = (serial) =>
    new Set(votes.filter((vote) => vote.serial === serial).map(({ me }) => me)).size;
  const winner = votes.find(({ serial }) => serial >= 0 && countVoters(serial) >= MAJORITY);
  return winner?.request.replace("_", " ");
}

/** What has been elected by a moment, and what the state still shows of that. */
function workOut(scene, { past, world }) {
  const isVote = ({ name }) => scene.program.messages[name] === "vote";
  const sent = past.filter((event) => event.sent.some(isVote));
  const held = ofRole(scene, "acceptor").map((me) => voteOf(world, me));
  const learnt = ofRole(scene, "learner").map((me) => read(world, me, "request")).find(Boolean);
  const countHolders = ({ request }) => held.filter((vote) => vote.request === request).length;
  return {
    elected: findWinner(sent.map((event) => voteOf(event.world, event.me))),
    evident: findWinner(held) ?? learnt?.replace("_", " "),
    isPossible: held.some((vote) => vote.request && countHolders(vote) >= MAJORITY),
    learnt,
    countUp: (role) => ofRole(scene, role).filter(({ id }) => world.actors[id].alive).length,
  };
}

/** Checks all that a text says. It must name a winner that the state proves. */
function checkClaims(words, { elected, evident, learnt, countUp }) {
  const named = /(request \d) (?:is elected|wins)|has elected (request \d)/i.exec(words);
  if (named) assert.equal((named[1] ?? named[2]).toLowerCase(), elected, words);
  if (/nothing is elected/i.test(words)) assert.equal(elected, undefined, words);
  if (evident) assert.ok(named, `“${words}” does not name ${evident}`);
  if (/no learner knows/i.test(words)) assert.equal(learnt, undefined, words);
  if (/too few acceptors|no majority is up|takes 2 of|most acceptors are down/i.test(words)) {
    assert.ok(countUp("acceptor") < MAJORITY, words);
  }
  for (const [, role] of words.matchAll(/no (proposer|learner) is up/gi)) {
    assert.equal(countUp(role), 0, words);
  }
}

/** The hint asks for one majority of acceptors at most, and for one actor of the other roles. */
function checkHint(hint, { countUp }) {
  for (const [role, needed] of Object.entries({ proposer: 1, acceptor: MAJORITY, learner: 1 })) {
    const [named = ""] = new RegExp(`${role}s? \\d((, | and )\\d)*`).exec(hint) ?? [];
    const nNamed = named.replace(/\D/g, "").length;
    assert.ok(nNamed <= Math.max(0, needed - countUp(role)), hint);
  }
}

/** After a client has asked again, every running learner has the result. */
function checkAskingAgain(scene, run, number, isTwice) {
  const click = { at: run.now + 1, what: "act", actor: ofRole(scene, "client")[number - 1].id };
  const again = isTwice ? [{ ...click, at: click.at + LONG_WAIT_MS }] : [];
  const { world } = playRun(scene, run.seed, [...run.clicks, click, ...again]);
  const running = ofRole(scene, "learner").filter(({ id }) => world.actors[id].alive);
  assert.ok(running.length && running.every((me) => read(world, me, "request")), "nobody learns");
}

/** A success points out the running learners and the served client, and is true of them. */
function checkResult(scene, run) {
  const { words, look = [] } = run.sentence();
  const { world } = run.shownMoment();
  const learners = ofRole(scene, "learner").filter(({ id }) => world.actors[id].alive);
  const served = ofRole(scene, "client").filter((me) => read(world, me, "answer"));
  const leaders = words.startsWith("✓") && learners.length ? [...learners, ...served] : [];
  assert.deepEqual(look, leaders.map(({ id }) => id), words);
  if (!/is served/.test(words)) return;

  assert.equal(served.length, 1, words);
  const answer = read(world, served[0], "answer");
  assert.ok(learners.every((me) => read(world, me, "request") === answer), words);
}

/** Returns the ending, if the run has one. */
function checkRest(scene, run) {
  if (!run.hasEnded()) {
    const { acts, optional } = run.offers();
    const hasSign = (me) => acts[me.id][0] === "act" && !optional.includes(me);
    assert.ok(scene.actors.some(hasSign), "it has no ending");
    assert.ok(findAwaitedClick(scene, run), "the forward button does not make the click");
    return undefined;
  }

  const { words, note = "" } = run.sentence();
  const truth = workOut(scene, run.shownMoment());
  checkClaims(words, truth);
  if (truth.learnt && truth.countUp("acceptor") < MAJORITY) assert.match(words, /cast|catches up/);
  checkResult(scene, run);
  if (!truth.isPossible) assert.match(words, /Nothing is elected, because/);
  if (scene.drive === "auto" && !truth.learnt) assert.match(note, /click/i, words);
  checkHint(note, truth);
  const [, client] = /click client (\d)/i.exec(words + note) ?? [];
  if (client) checkAskingAgain(scene, run, client, /click again/.test(words));
  return words;
}

function checkVerdicts(scene, { played, now }) {
  if (!scene.judges.length) return;
  for (const { at } of played.events.filter((event) => event.at <= now)) {
    const moment = played.at(at);
    const words = judgementsAt(scene, moment).map((verdict) => verdict.words).join("; ");
    checkClaims(words, workOut(scene, moment));
  }
}

/** Clicks one actor, or in a run with faults perhaps all of its role. */
function pickClicks(scene, moment, time) {
  const acts = scene.actors.map((me) => doable(scene, moment, me)[0]);
  const able = scene.actors.filter(({ id }) => acts[id]);
  const chosen = !moment.past.length && below(4) ? oneOf(ofRole(scene, "client")) : oneOf(able);
  const isWholeRole = scene.drive === "auto" && !below(3);
  const clicked = able.filter((me) => (isWholeRole ? me.role === chosen.role : me === chosen));
  return clicked.map(({ id }) => ({ at: time, what: acts[id], actor: id }));
}

/** Every other run branches off the story, from each of its steps in turn. */
function playAtRandom(scene, run, nth) {
  const seed = below(scene.seeds.length);
  const [story] = scene.stories;
  let time = nth % 2 ? endOf(story, 1 + (((nth - 1) / 2) % story.beats.length)) : 0;
  const clicks = time ? [{ at: time, what: "leave", story: 0 }] : [];

  let played = playRun(scene, seed, clicks, time);
  for (let nLeft = below(scene.drive === "auto" ? 7 : 30); nLeft >= 0; nLeft -= 1) {
    const nKnown = clicks.length;
    clicks.push(...pickClicks(scene, played.at(time), time + 1));
    time += 1 + (below(5) ? below(7000) : LONG_WAIT_MS);
    if (clicks.length > nKnown) played = playRun(scene, seed, clicks, time, played, nKnown);
    else played.advance(time);
  }
  run.open({ seed, clicks, now: 0, without: [] });
  finish(run);
}

for (const [page, nKindsMin] of [["23.html", 10], ["22.html", 1]]) {
  // The build has searched the invariants, which are slow to check here.
  const scene = { ...readScene(page), claims: [], steps: [] };
  const kinds = new Set();
  for (let nth = 0; nth < RUNS_PER_SLIDE; nth += 1) {
    const run = startRun(scene);
    playAtRandom(scene, run, nth);
    try {
      const ending = run.isOwn() && checkRest(scene, run);
      if (ending) kinds.add(ending.replace(/\d+/g, "_"));
      checkVerdicts(scene, run);
    } catch (error) {
      console.error(`run ${nth}: ${page}${fragment(scene, run)}: ${error.message}`);
      process.exitCode = 1;
    }
  }
  assert.ok(kinds.size >= nKindsMin, `too few kinds of endings:\n${[...kinds].join("\n")}`);
}
