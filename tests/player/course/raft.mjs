/**
 * Plays random runs of the Raft lesson, and checks each ending and status against the votes that
 * were really sent and the entries that were really stored.
 *
 *     SYNOD_DIST=dist node tests/player/course/raft.mjs
 */
import "../../scripts/page.mjs";
import { finish, readScene, startRun } from "../paxos/deck.mjs";
import { openAnywhere, pickerFor, pickMove } from "./reader.mjs";
import assert from "node:assert/strict";
import { wordsOf } from "../../../web/player/caption.js";
import { raw } from "../../../web/player/simulation/evaluate.js";
import { fragment } from "../../../web/player/simulation/link.js";

const SCALE = process.env.SYNOD_TESTS === "full" ? 5 : 1;
const SIMULATOR = "raft/14.html";
/** Enough for an election, in milliseconds of the run. */
const LONG_WAIT_MS = 15_000;

const listServers = (scene) => scene.actors.filter((me) => me.written.startsWith("server"));

/** The registers of a server by name, with its log as a list of texts such as "2" or "2:x". */
function readServer(world, me) {
  const { alive, registers } = world.actors[me.id];
  const held = Object.fromEntries(me.registers.map(({ name }, index) => [name, registers[index]]));
  return { ...held, me, alive, log: (held.log ?? []).map((entry) => `${raw(entry)}`) };
}

/**
 * Who has won each term by a time, and which log is committed: the longest whose last entry a
 * majority has stored during that entry's own term. The opening is taken on trust.
 */
function workOut(scene, played, time) {
  const { past, world } = played.at(time);
  const all = listServers(scene);
  const supporters = new Map();
  const winners = new Map();
  let committed = [];

  const hasMajority = (key, me) => {
    supporters.set(key, (supporters.get(key) ?? new Set()).add(me));
    return supporters.get(key).size > all.length / 2;
  };
  const vote = ({ me, term }, candidate) => {
    if (hasMajority(`${candidate.id} in ${term}`, me)) winners.set(term, candidate);
  };
  const commit = (log) => {
    if (log.length > committed.length) committed = log;
  };
  const store = ({ me, term, log }) => log.forEach((entry, index) => {
    const isCurrent = Number(/\d+/.exec(entry)) === term;
    if (isCurrent && hasMajority(`${entry} at ${index}`, me)) commit(log.slice(0, index + 1));
  });

  for (const server of all.map((me) => readServer(past[0].before, me))) {
    if (server.state === "leader") winners.set(server.term, server.me);
    if (server.voted_for) vote(server, server.voted_for);
    commit(server.log.slice(0, server.commit_index));
    store(server);
  }
  for (const event of past.filter(({ me }) => all.includes(me))) {
    const server = readServer(event.world, event.me);
    for (const { name, to } of event.sent) {
      if (scene.program.messages[name] === "request_vote") vote(server, server.me);
      if (scene.program.messages[name] === "vote") vote(server, to);
    }
    store(server);
  }

  const servers = all.map((me) => readServer(world, me));
  return { winners, committed, servers, up: servers.filter(({ alive }) => alive) };
}

const isCommitted = ({ log }, committed) => log.every((entry, index) => entry === committed[index]);

/** What a sentence may claim, and whether that is true, given the numbers in it. */
const CLAIMS = new Map([
  [/server (\d) (?:leads|has won|is the only leader of|becomes the leader of) term (\d+)/i,
    ({ winners, servers }, n, term) => winners.get(term) === servers[n - 1].me],
  [/committed up to index (\d+)/, ({ committed }, index) => committed.length === index],
  [/Entry (\d+) .* is committed/, ({ committed }, index) => committed.length >= index],
  [/applied the same log/, ({ up, committed }) => up.every((it) => isCommitted(it, committed))],
  [/(\d) (?:cannot commit its last entry|has uncommitted entries)/,
    ({ servers, committed }, n) => !isCommitted(servers[n - 1], committed)],
  [/(\d) discards/, ({ servers, committed }, n) =>
    committed.every((entry, index) => (servers[n - 1].log[index] ?? entry) === entry)],
  [/(\d) is (?:still )?missing entries/, ({ servers, up }, n) =>
    up.some(({ state, log }) => state === "leader" && log.length > servers[n - 1].log.length)],
  [/(\d) has not heard of it/,
    ({ servers, winners }, n) => servers[n - 1].term < Math.max(...winners.keys())],
  [/(\d) still acts as the leader/, ({ servers, up }, n) =>
    up.filter(({ term }) => term <= servers[n - 1].term).length <= servers.length / 2],
  [/vote is split/, ({ winners, up }) => !winners.has(up[0].term)],
  [/is no leader/, ({ up }) => up.every(({ state }) => state !== "leader")],
  [/No majority is up|too few are up/, ({ up, servers }) => up.length <= servers.length / 2],
  [/All servers are down/, ({ up }) => !up.length],
]);
const unseen = new Set(CLAIMS.keys());

const listSentences = (run) => run.steps.flatMap(({ sentences }) => sentences);

function checkSentences(page, scene, run) {
  if (!run.isOwn()) return;
  for (const { at, words } of listSentences(run)) {
    for (const [pattern, isTrue] of CLAIMS) {
      const numbers = pattern.exec(words)?.slice(1).map(Number);
      if (!numbers) continue;
      unseen.delete(pattern);
      const truth = workOut(scene, run.played, at);
      assert.ok(isTrue(truth, ...numbers), `${page}${fragment(scene, run)} at ${at}: ${words}`);
    }
  }
}

/** The build has searched the invariants, which are slow to check here. */
const openScene = (page) => ({ ...readScene(page), claims: [], steps: [] });

function playAtRandom(page, nRuns, nMoves) {
  const [scene, pick] = [openScene(page), pickerFor(page)];
  for (let nth = 0; nth < nRuns * SCALE; nth += 1) {
    const run = openAnywhere(scene, pick);
    for (let nLeft = nMoves; nLeft > 0; nLeft -= 1) {
      const move = pickMove(scene, run, pick);
      if (!move || !run.click(move)) continue;
      if (scene.drive === "auto") run.to(run.now + pick([300, 3000, LONG_WAIT_MS]));
      else finish(run);
      checkSentences(page, scene, run);
    }
  }
}

/** Makes each group of moves in the simulator, and expects some sentences before the next. */
function experiment(...stages) {
  const scene = openScene(SIMULATOR);
  const run = startRun(scene);
  for (const [moves, ...expected] of stages) {
    const from = run.now;
    const [leader] = scene.actors.map((me) => readServer(run.shownMoment().world, me))
      .filter(({ state }) => state === "leader").sort((one, other) => other.term - one.term);
    run.make(...moves.split(", ").map((move) => move.split(" "))
      .map(([what, who]) => ({ what, actor: who === "leader" ? leader.me.id : who - 1 })));
    run.to(from + LONG_WAIT_MS);

    const said = listSentences(run).filter(({ at }) => at >= from && at <= run.now);
    for (const pattern of expected) assert.match(said.map((it) => it.words).join("\n"), pattern);
  }
  checkSentences(SIMULATOR, scene, run);
}

function checkRunsToItsLimit() {
  const scene = openScene(SIMULATOR);
  const run = startRun(scene);
  run.toggle();
  while (run.isBusy()) {
    run.tick(1000);
    assert.ok(wordsOf(run).trim(), "the simulator is silent");
  }
  assert.ok(run.now > 120_000, `the simulator stops after ${run.now} ms`);
  assert.match(wordsOf(run), /sends heartbeats.* \d+ (seconds|events|messages)/);
}

checkRunsToItsLimit();
experiment(
  ["isolate 1, act 1, act 1", /becomes the leader/, /has not heard of it/],
  ["act leader", /Entry 1 .* is committed/],
  ["heal 1", /Server 1 discards/, /committed up to index 1/]);
experiment(
  ["kill 3, kill 4, kill 5", /No majority is up/],
  ["act 1", /cannot commit its last entry/],
  ["kill 1, kill 2", /All servers are down/]);
experiment(
  ["kill 5, act 1, act 1, act 1, act 1, act 1", /committed up to index 5/],
  ["kill 1", /becomes the leader/],
  ["restart 5", /goes back by one entry/]);
experiment(["isolate 3, isolate 4, isolate 5", /lost its majority/]);
experiment(["act 2, act 3, act 4, act 5", /vote is split/]);

playAtRandom(SIMULATOR, 3, 5);
for (const slide of [1, 2, 12]) playAtRandom(`raft/${slide}.html`, 3, 4);
for (const slide of [4, 5, 22, 23, 25, 28]) playAtRandom(`raft/${slide}.html`, 3, 8);
assert.deepEqual([...unseen], [], "some claims were never made");
