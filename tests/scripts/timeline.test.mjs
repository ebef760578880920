/** Runs. */
import "./words.mjs";
import assert from "node:assert/strict";
import test from "node:test";
import { playRun } from "../../web/player/simulation/timeline.js";
import { telling } from "../../web/player/simulation/story_timing.js";
import { action, actor, binary, register, registerOf, role, set } from "./program.mjs";
import { click, scene } from "./scenes.mjs";

const heard = (run) => run.world.actors.slice(1).map(({ registers }) => registers[0]);
const happened = (run) => run.events.map(({ at, what, me }) => `${at} ${what} ${me.name}`);

test("a click sends messages, and the seed determines when they arrive", () => {
  const one = scene();
  const soon = playRun(one, 0, [click(10, "act", 0)]);
  const expected = ["10 do client", "410 deliver server 1", "410 deliver server 2"];
  assert.deepEqual(happened(soon), expected);
  assert.deepEqual(happened(playRun(one, 1, [click(10, "act", 0)])).slice(1),
    ["1210 deliver server 1", "1210 deliver server 2"]);
  assert.deepEqual(heard(soon), [1, 1]);
  assert.equal(soon.rests, true);
});

test("clicks on impossible actions have no effect", () => {
  const clicks =
    [click(0, "act", 0), click(0, "act", 0), click(0, "act", 0), click(5, "restart", 1)];
  assert.deepEqual(playRun(scene(), 0, clicks).idle, [2, 3]);
});

test("messages to a crashed actor are lost, and durable registers survive a restart", () => {
  const clicks =
    [click(0, "act", 0), click(500, "kill", 1), click(600, "act", 0), click(2000, "restart", 1)];
  const run = playRun(scene(), 0, clicks);
  const lost = run.events.filter(({ lost }) => lost);
  assert.deepEqual(lost.map(({ at, me }) => [at, me.name]), [[1000, "server 1"]]);
  assert.deepEqual(heard(run), [1, 3]);
  assert.equal(run.world.actors[1].alive, true);
});

test("an isolated actor receives nothing, and messages can be lost or duplicated", () => {
  const isolated = playRun(scene(), 0, [click(0, "isolate", 1), click(1, "act", 0)]);
  assert.deepEqual(heard(isolated), [0, 1]);
  assert.equal(isolated.events.at(-2).cut.name, "server 1");
  const dropped = playRun(scene(), 0, [click(0, "act", 0), click(100, "drop", 0, 2, 0)]);
  assert.deepEqual(heard(dropped), [1, 0]);
  const twice = playRun(scene(), 0, [click(0, "act", 0), click(100, "duplicate", 0, 2, 0)]);
  assert.deepEqual(heard(twice), [1, 2]);
});

test("a message that is held back arrives with a click, also if the run branches", () => {
  const one = scene();
  /** @type {any[]} */
  const clicks = [click(0, "act", 0), click(100, "hold", 0, 2, 0), click(9900, "deliver", 0, 2, 0)];
  const held = playRun(one, 0, clicks.slice(0, 2));
  const first = ["0 do client", "100 hold server 2", "400 deliver server 1"];
  assert.deepEqual(happened(held), first);
  const late = playRun(one, 0, clicks, undefined, held);
  assert.deepEqual(happened(late), [...first, "9900 deliver server 2"]);
  // Whoever goes back to before that lets it arrive.
  const other = playRun(one, 0, [click(0, "act", 0), click(50, "kill", 1)], undefined, held);
  assert.equal(happened(other).at(-1), "400 deliver server 2");
});

test("a run is the same whether it is played at once, in steps or from an earlier run", () => {
  const one = scene();
  const clicks =
    [click(0, "act", 0), click(300, "kill", 2), click(350, "act", 0), click(900, "restart", 2)];
  const whole = happened(playRun(one, 1, clicks));
  const slow = playRun(one, 1, clicks, 0);
  while (!slow.rests) slow.advance(Infinity, 1);
  assert.deepEqual(happened(slow), whole);
  const earlier = playRun(one, 1, clicks.slice(0, 3));
  assert.deepEqual(happened(playRun(one, 1, clicks, undefined, earlier)), whole);
});

test("a run follows the story until the reader leaves it", () => {
  // Server 1 hears client 1's request. The message to server 2 waits until the reader leaves.
  const story = [[[400, "act", 0]], [[0, 1, 0, 1100]], [[2000, [], []]], 1];
  const one = scene({ told: story });
  const told = playRun(one, 0, telling(one));
  assert.deepEqual(happened(told), ["400 do client", "1500 deliver server 1"]);
  assert.equal(told.rests, true);
  const left = playRun(one, 0, [click(1600, "leave", 0), click(1700, "act", 0)]);
  assert.deepEqual(happened(left).slice(2),
    ["1700 do client", "2100 deliver server 1", "2100 deliver server 2", "2150 deliver server 2"]);
  assert.deepEqual(left.idle, []);
  // Continuing from the story gives the same run as playing it at once.
  const grown = playRun(one, 0, [click(1600, "leave", 0)], undefined, told, 0);
  assert.deepEqual(happened(grown), happened(playRun(one, 0, [click(1600, "leave", 0)])));
});

test("the verdict on a story waits for a last sentence in which nothing happens", () => {
  const endless = ["✕ Server 2 never hears it.", 1, 1500, null, null];
  const beats = [[2000, [], []], [5000, [], []]];
  for (const [own, at] of [[beats, 5000], [beats.slice(0, 1), 1500]]) {
    const one = scene({ told: [[[400, "act", 0]], [[0, 1, 0, 1100]], own, 1, endless] });
    assert.equal(playRun(one, 0, telling(one)).verdict.at, at);
  }
});

test("a reader can leave a story in which messages were repeated or lost", () => {
  const times = [[0, 1, 0, 1100], [0, 2, 0, 1500]];
  const repeats = [[[400, "act", 0], [500, "duplicate", 0, 2, 0]], times, [[2000, [], []]], 1];
  const twice = playRun(scene({ told: repeats }), 0, [click(510, "leave", 0)]);
  assert.deepEqual(heard(twice), [1, 2]);
  // The lost message does not hold up later ones, also where channels keep order.
  const loses = [[[400, "act", 0], [500, "drop", 0, 2, 0]], times.slice(0, 1), [[2000, [], []]], 1];
  const one = scene({ told: loses, program: { order: true } });
  const left = playRun(one, 0, [click(1600, "leave", 0)]);
  const grown = playRun(one, 0, [click(1600, "leave", 0), click(1700, "act", 0)], undefined, left);
  assert.deepEqual(heard(grown), [3, 2]);
});

test("the state at a time is the same when going forwards and backwards", () => {
  const run = playRun(scene(), 0, [click(10, "act", 0)]);
  for (const [time, past, flying] of [
    [0, 0, 0], [10, 1, 2], [409, 1, 2], [410, 3, 0], [10, 1, 2],
  ]) {
    const moment = run.at(time);
    assert.deepEqual([moment.past.length, moment.flying.size], [past, flying], `at ${time}`);
  }
});

test("a run stops at a computation error, and names the actors that violate a claim", () => {
  const divides = action("ask", true)([], [set(0, binary("Divided", 1, 0))]);
  const roles = [role("client", [["asked", 0, false]], [divides])];
  const stopped =
    playRun(scene({ program: { roles }, cast: [1] }), 0, [click(7, "act", 0)]).stopped;
  const words = "Stopped here: client cannot continue: division by zero.";
  assert.deepEqual(stopped, { at: 7, words });
  const body = binary("Less", registerOf(actor(1, 1), 0), 1);
  const few = { claims: [["✕ few", false, body, []]] };
  const broken = playRun(scene(few), 0, [click(10, "act", 0)]);
  assert.equal(broken.verdict.at, 410);
  assert.equal(broken.verdict.words, "✕ few: server 1 has heard 1.");
  const steps = [["✕ asked never changes", "Changes", [0, 0]]];
  const stepped = playRun(scene({ steps }), 0, [click(10, "act", 0)]);
  const changed = "✕ asked never changes: client had asked 0 and now has asked 1.";
  assert.equal(stepped.verdict.words, changed);
});

test("actors that never come to rest are stopped, and endless runs are cut", () => {
  const flips = [set(0, binary("Minus", 1, register(0)))];
  const spins = action("spin", false)([], flips);
  const beats = action("beat", false, [100, 100])([], flips);
  const of = (rule) => {
    const roles = [role("client", [["on", 0, false]], [rule])];
    return scene({ program: { roles }, cast: [1] });
  };
  assert.match(playRun(of(beats), 0, []).cut.words, /would only repeat/);
  assert.match(playRun(of(spins), 0, []).stopped.words, /acted 1000 times .* would never stop/);
});
