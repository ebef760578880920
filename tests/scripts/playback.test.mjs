/** The steps of a run, the reader's place among them, and the pace at which they play. */
import "./words.mjs";
import assert from "node:assert/strict";
import test from "node:test";
import { findForward } from "../../web/slide/controls/forward.js";
import { readingMs } from "../../web/player/playback/pace.js";
import { fragment, fromFragment } from "../../web/player/simulation/link.js";
import { endsLikeStory } from "../../web/player/source/ends_like_story.js";
import {
  action, actor, binary, everyone, onMessage, register, registerOf, role, say, send, set, text,
} from "./program.mjs";
import { ASKS, click, move, scene, startRun, wire } from "./scenes.mjs";

const FRAME_MS = 20;
const [CLIENT, SERVER] = wire().program.roles;
const increment = set(0, binary("Plus", register(0), 1));
const beats = (...ends) => ends.map((end) => [end, [], []]);

/** The client asks and both servers hear it; a remark; the client asks again. */
const STORY = [
  [[400, "act", 0], [5400, "act", 0]],
  [[0, 1, 0, 1100], [0, 2, 0, 1300], [0, 1, 1, 1100], [0, 2, 1, 1300]],
  beats(3000, 5000, 8000),
  true,
];

/** Servers that handle a request only when they are clicked. */
const QUEUED = {
  roles: [CLIENT, {
    ...SERVER,
    rules: [{ ...SERVER.rules[0], trigger: { Message: { message: 0, carries: 1, queued: true } } }],
  }],
};

const start = (more) => startRun(scene(more));
const wordsOf = (run) => run.steps.flatMap(({ sentences }) => sentences.map((it) => it.words));

/** Plays until the run stops. Returns each sentence with the real time for which it was shown. */
function play(run, leaps = false) {
  const shown = [];
  for (let frames = 0; run.isBusy(); frames += 1) {
    assert.ok(frames < 100_000, "it stops");
    const { words = "", at = 0 } = run.sentence() ?? {};
    if (shown.at(-1)?.at !== at) shown.push({ at, words, ms: 0 });
    shown.at(-1).ms += FRAME_MS;
    run.tick(FRAME_MS, { leaps });
  }
  return shown;
}

const totalMs = (shown) => shown.reduce((sum, { ms }) => sum + ms, 0);

/** A server that counts to `most` with this timer, and shows nothing of it. */
function counting(bounds, most = 10) {
  const counts = action("count", false, bounds)([binary("Less", register(0), most)], [increment]);
  const server = role("server", [["n", 0, true]], [counts]);
  delete server.registers[0].shown;
  return start({ program: { roles: [server] }, cast: [1] });
}

test("a click that does what the story does next plays that step", () => {
  const run = start({ told: STORY });
  assert.ok(run.click(move("act", 0)));
  play(run);
  assert.deepEqual([run.isOwn(), run.beat(), run.now], [false, 1, 3000]);

  // The next step is only a remark, so the same click now branches off.
  run.click(move("act", 0));
  assert.deepEqual([run.isOwn(), run.position()], [true, 2]);
});

test("going back past the branch rejoins the story, and keeps the reader's run", () => {
  const run = start({ told: STORY, faults: ["kill"] });
  run.navigation.next();
  play(run);
  run.click(move("kill", 1));
  play(run);
  assert.equal(run.sentence().words, "Server 1 crashes.");

  assert.ok(run.navigation.back());
  assert.deepEqual([run.isOwn(), run.beat(), run.now], [false, 1, 3000]);
  run.navigation.turn(0);
  assert.equal(run.sentence().words, "Server 1 crashes.");
});

test("a click on a preview branches from there, and going back returns to the opening", () => {
  const run = start({ told: STORY, faults: ["kill"], preview: 1 });
  run.click(move("kill", 1));
  assert.equal(run.shownMoment().world.actors[2].registers[0], 1);
  run.navigation.back();
  assert.ok(run.preview());
});

test("Next jumps to the outcome, then turns the slide, and never discards the run", () => {
  const run = start();
  run.click(move("act", 0));
  run.click(move("act", 0));
  const { clicks } = run;
  assert.ok(run.navigation.next());
  assert.ok(run.hasEnded() && !run.isMoving);
  assert.equal(run.navigation.next(), false);

  run.navigation.explain();
  const walked = [run.sentence().words];
  while (run.navigation.next()) walked.push(run.sentence().words);
  assert.deepEqual([walked, run.clicks], [wordsOf(run), clicks]);
});

test("the forward button makes no click in a game, or if clicks could go on for ever", () => {
  const endless = { ...CLIENT, rules: [action("ask", true)([], ASKS)] };
  const program = { roles: [endless, SERVER] };
  for (const [keys, expected] of [[{}, "click"], [{ drive: "network" }], [{ program }]]) {
    const one = scene(keys);
    const run = startRun(one);
    run.click(move("act", 0));
    play(run);
    assert.equal(findForward(run, false)?.to, expected);
  }
});

test("a stray click while a run is being explained can be taken back", () => {
  const run = start({ faults: ["kill"] });
  run.click(move("act", 0));
  run.navigation.next();
  const words = wordsOf(run);
  run.navigation.explain();
  run.click(move("kill", 1));
  run.navigation.turn(0);
  assert.deepEqual(wordsOf(run), words);
});

test("where a click is one action, it is one step, and Back takes back one", () => {
  const run = start({ drive: "step", program: QUEUED });
  for (const id of [0, 1, 2]) run.click(move("act", id)) && play(run);
  assert.equal(run.steps.length, 3);
  run.navigation.back();
  assert.deepEqual(run.shownMoment().world.actors.map((it) => it.registers[0]), [1, 1, 0]);
});

test("a click waits for the message that is on its way, but not in a game", () => {
  const run = start({ drive: "step", program: QUEUED });
  run.click(move("act", 0));
  assert.deepEqual(run.offers().acts[1], ["act"]);
  assert.ok(run.click(move("act", 1)));
  assert.equal(run.sentence().words, "Server 1 hears 1 from client.");

  const game = start({ drive: "network", program: QUEUED });
  game.click(move("act", 0));
  assert.equal(game.click(move("act", 1)), false);
  assert.equal(game.clicks.length, 1);
});

test("a click that comes while the story's step still plays is meant for its end", () => {
  const told = [[STORY[0][0]], STORY[1], beats(3000), true];
  const run = start({ drive: "step", program: QUEUED, told });
  run.navigation.next();
  assert.deepEqual(run.offers().acts[1], ["act"]);
  assert.ok(run.click(move("act", 1)));
  assert.equal(run.sentence().words, "Server 1 hears 1 from client.");
});

test("where actors act by themselves, a click on another actor races the story's step", () => {
  const told = [
    [[400, "act", 0], [3400, "act", 1]], [[0, 2, 0, 1100], [1, 2, 0, 1100]], beats(3000, 6000), true,
  ];
  const clickAfter = (ms, actor, more) => {
    const run = start({ cast: [2, 1], told, ...more });
    run.click(move("act", 0));
    run.tick(ms);
    const signed = run.offers().signed.map(({ id }) => id);
    assert.ok(run.click(move("act", actor)));
    return { signed, place: run.isOwn() ? run.clicks.at(-1).at : `beat ${run.beat()}` };
  };

  assert.deepEqual(clickAfter(600, 1), { signed: [], place: 601 });
  assert.deepEqual(clickAfter(100, 1), { signed: [], place: 401 }, "the first click stays");
  assert.deepEqual(clickAfter(1600, 1), { signed: [1], place: "beat 2" }, "the race is over");
  assert.deepEqual(clickAfter(600, 1, { guided: true }), { signed: [1], place: "beat 2" });
  assert.equal(clickAfter(600, 0).place, 3001, "nobody races themselves");

  // Here the first request arrives in a step of its own, which the second click must not wait for.
  const split = { told: [told[0], told[1], beats(850, 3000, 6000), true] };
  assert.equal(clickAfter(600, 1, split).place, 851);
});

test("the actor with the latest news leads on, and a guided scene offers only its story", () => {
  const run = start({ drive: "step", program: QUEUED });
  run.click(move("act", 0));
  assert.equal(run.offers().lead.written, "server 1");

  const guided = start({ told: [[STORY[0][0]], STORY[1], beats(3000), true], guided: true });
  assert.deepEqual(guided.offers().acts, [["act"], [], []]);
  guided.click(move("act", 0));
  assert.deepEqual(guided.offers().acts, [[], [], []]);
});

test("without its story, a guided scene offers that story's clicks, and then Next is free", () => {
  const run = start({ drive: "step", program: QUEUED, guided: true, guide: [0, 2] });
  assert.deepEqual(run.offers().acts, [["act"], [], []]);
  run.click(move("act", 0));
  play(run);
  assert.deepEqual(run.offers().acts, [[], [], ["act"]]);

  findForward(run, false).go();
  play(run);
  assert.deepEqual(run.clicks.map((it) => it.actor), [0, 2]);
  assert.deepEqual(run.offers().acts, [[], [], []]);
  assert.deepEqual([findForward(run, false), run.hasEnded()], [undefined, false]);

  run.navigation.back();
  assert.deepEqual(run.offers().acts, [[], [], ["act"]]);
});

test("a link replays clicks that a guided scene does not offer", () => {
  const free = { drive: "step", program: QUEUED };
  const saved = start(free);
  for (const id of [0, 1, 2]) {
    saved.click(move("act", id));
    play(saved);
  }

  const guided = scene({ ...free, guided: true, guide: [0] });
  const run = startRun(guided);
  run.open(fromFragment(guided, fragment(guided, saved)));
  assert.equal(run.clicks.length, 3);
  assert.equal(fragment(guided, run), fragment(guided, saved));
});

test("a judge's sentence ends a run although clicks are left, and a goal's does not", () => {
  const heard = binary("Equal", registerOf(actor(1, 1), 0), 1);
  for (const isFinal of [true, false]) {
    const run = start({ conclusions: [[heard, text("it is heard."), isFinal]] });
    run.click(move("act", 0));
    play(run);
    assert.equal(run.sentence().words === "It is heard.", isFinal);
  }
});

test("every sentence stays long enough, also with reduced motion", () => {
  for (const leaps of [false, true]) {
    const run = start();
    run.make(move("act", 0), move("act", 0));
    const shown = play(run, leaps).filter(({ words }) => words);
    assert.ok(shown.length > 1);
    for (const { words, ms } of shown) assert.ok(ms >= readingMs(words), `${words}: ${ms} ms`);
  }
});

test("a message takes over a second", () => {
  const mute = { ...SERVER, rules: [onMessage(0, 1)([], [])] };
  const run = start({ drive: "step", program: { roles: [CLIENT, mute] } });
  run.click(move("act", 0));
  // Both requests arrive at 401 ms, and the sentence about the second takes a millisecond more.
  assert.deepEqual([totalMs(play(run)) > 1000, run.now], [true, 402]);
});

test("a timer of a fixed length takes that long, and long random ones pass faster", () => {
  const fixed = counting([3000, 3000]);
  fixed.toggle();
  assert.ok(Math.abs(totalMs(play(fixed)) - 30_000) <= 2 * FRAME_MS);

  const random = counting([3000, 6000]);
  random.toggle();
  const ms = totalMs(play(random));
  const hurriedMs = 2000 + (random.now - 2000) / 4;
  // The run also waits until the sentence that explains the timer's bar has been read.
  const { words, note } = random.steps.flatMap(({ sentences }) => sentences).find((it) => it.note);
  const waitsMs = readingMs(wordsOf(random)[0]) + readingMs(`${words} ${note}`);
  assert.ok(ms >= hurriedMs && ms <= hurriedMs + waitsMs, `${ms} ms`);
});

test("heartbeats get no steps, and Next turns the slide while they go on", () => {
  const beat = action("beat", false, [1000, 1000])([], [send(0, [register(0)], everyone(1))]);
  const roles = [role("leader", [["term", 1, true]], [beat]), SERVER];
  const run = start({ program: { roles } });
  run.toggle();
  while (!run.played.rests) run.tick(FRAME_MS);
  assert.ok(run.played.events.length > 1000 && run.steps.length <= 12, `${run.steps.length}`);
  assert.ok(run.steps.slice(1).every(({ sentences }) => !sentences[0].words.includes("beat")));
  assert.ok(wordsOf(run).includes("More steps of the same kind follow."));
  assert.equal(run.navigation.next(), false);
});

test("a retry is told twice at most", () => {
  const retries = action("retry", false, [3000, 3000])([binary("Less", register(0), 9)], ASKS);
  const run = start({ program: { roles: [{ ...CLIENT, rules: [retries] }, SERVER] } });
  run.toggle();
  assert.equal(wordsOf(run).filter((it) => it === "Client asks.").length, 2);
});

test("a run that fails because an actor is down waits before its last try", () => {
  const tries = { Limit: 0 };
  const retries = action("retry", false, [3000, 3000])([binary("Less", register(0), tries)], ASKS);
  const succeeds = onMessage(0, 1)([], [increment, say("✓ ", "Me", " has it.")]);
  const roles = [{ ...CLIENT, outside: false, rules: [retries] }, { ...SERVER, rules: [succeeds] }];
  const limits = [["tries", 3]];
  const run = start({ program: { roles }, cast: [1, 1], limits, faults: ["kill", "restart"] });
  run.click(move("kill", 1));
  play(run);
  assert.match(run.sentence().note, /waits for a repair: click server/);
  assert.equal(run.shownMoment().world.actors[0].registers[0], 2);

  run.click(move("restart", 1));
  play(run);
  assert.ok(wordsOf(run).includes("✓ Server has it."));
});

test("a run stops at a violation, and Play goes on from there", () => {
  const claims = [["✕", false, binary("Equal", registerOf(actor(1, 1), 0), 0), text("too much.")]];
  const run = start({ claims, seeds: ["0123456789".repeat(13)] });
  run.click(move("act", 0));
  run.click(move("act", 0));
  play(run);
  assert.deepEqual([run.verdict()?.words, run.canGoOn()], ["✕ Too much.", true]);
  run.toggle();
  play(run);
  assert.equal(run.shownMoment().flying.size, 0);
});

test("a story that a search has found pauses after its violation", () => {
  const claims = [["✕", false, binary("Equal", registerOf(actor(1, 1), 0), 0), text("too much.")]];
  const run = start({ claims, told: [...STORY.slice(0, 3), false] });
  run.toggle();
  play(run);
  assert.equal(run.now, 3000);
});

test("a click takes an ordinary action before a timeout, unlike a bare click", () => {
  const rules = [
    action("give_up", false, [3000, 3000])([], [say("It gives up.")]),
    action("decide", false)([binary("Less", register(0), 1)], [increment, say("It decides.")]),
  ];
  const keys = { drive: "step", program: { roles: [{ ...SERVER, rules }] }, cast: [1] };
  const [clicked, linked] = [start(keys), start(keys)];
  assert.deepEqual(clicked.offers().acts, [["act", "do"]]);
  clicked.click(move("act", 0));
  linked.make(move("act", 0));
  assert.deepEqual([clicked.clicks, wordsOf(linked)], [[click(1, "do", 0, 1)], ["It gives up."]]);

  play(clicked);
  const { acts, signed } = clicked.offers();
  assert.deepEqual([acts, signed], [[["act"]], []]);
  assert.equal(clicked.sentence().note, "More clicks would only bring more of the same.");
});

/** Clicks a server that can tick up to a limit, until the run ends, but at most 20 times. */
function tickUntilEnding(limit, ...rules) {
  const tick = action("tick", true)([binary("Less", register(0), limit)], [increment]);
  const roles = [{ ...SERVER, rules: [...rules, tick] }];
  const run = start({ drive: "step", program: { roles }, cast: [1] });
  for (let nClicks = 0; nClicks < 20 && !run.hasEnded(); nClicks += 1) {
    run.click(move("act", 0));
    play(run);
  }
  return run;
}

test("a run does not end while repeating an action would still bring something new", () => {
  const isTime = binary("Equal", register(0), 7);
  const commit = action("commit", false)([isTime], [increment, say("Done.")]);
  assert.ok(wordsOf(tickUntilEnding(8, commit)).includes("Done."));
});

test("more of the same is only promised if all that can follow has been tried", () => {
  assert.match(tickUntilEnding(8).sentence().note, /more of the same/);
  assert.match(tickUntilEnding(1000).sentence().note, /^To go on/);
});

test("a run that ends like the story, but after a crash, does not answer its question", () => {
  const told = [STORY[0].slice(0, 1), STORY[1].slice(0, 2), beats(3000), true];
  for (const faults of [[], ["kill", "restart"]]) {
    const one = scene({ told, faults });
    const run = startRun(one);
    const clicks = [...faults.map((what, nth) => click(1 + nth, what, 1)), click(5, "act", 0)];
    run.replay(clicks);
    play(run);
    assert.equal(endsLikeStory(one, run, one.stories[0]), !faults.length);
  }
});

test("the ▶ starts nothing new once the client has its reply", () => {
  const once = [binary("Less", register(0), 1)];
  const asks = action("ask", true)(once, [increment, send(0, [], actor(1, 1))]);
  const client = { ...CLIENT, rules: [asks, onMessage(1, 0)([], [increment, say("Served.")])] };
  const replies = onMessage(0, 0)([], [increment, send(1, [], everyone(0))]);
  const server = { ...SERVER, rules: [replies, action("start", false)(once, [increment])] };
  const program = { roles: [client, server], messages: ["request", "reply"] };
  const run = start({ drive: "step", program });
  run.click(move("act", 0));
  assert.deepEqual(run.offers().signed, [], "not even while the reply is on its way");
  play(run);
  assert.deepEqual([run.offers().acts[2], run.offers().signed], [["act"], []]);
});

test("a crash and a restart leave a paused run paused", () => {
  const run = start({ faults: ["kill", "restart"] });
  run.click(move("act", 0));
  run.toggle();
  for (const fault of [move("kill", 1), move("kill", 2), move("restart", 1)]) {
    assert.ok(run.click(fault) && run.isPaused());
  }
  run.toggle();
  assert.ok(run.click(move("kill", 1)) && run.isMoving);
});

test("during a story, only its next click has a ▶", () => {
  const run = start({ told: STORY });
  const signs = [1, 2, 3].map((beat) => {
    run.navigation.toBeat(beat);
    return run.offers().signed.length;
  });
  assert.deepEqual(signs, [0, 1, 0]);
});

/** Returns a function that gives numbers below a bound, the same ones for each seed. */
function randomFrom(seed) {
  let state = seed;
  return (bound) => (state = (state * 48271) % 2147483647) % bound;
}

/** Something that a careless reader does. */
function doAnything(run, below) {
  const { acts } = run.offers();
  const id = below(acts.length);
  const all = [
    () => acts[id][0] &&
      assert.ok(run.click(move(acts[id][below(acts[id].length)], id)), "it counts"),
    () => run.navigation.next(), () => run.navigation.back(), () => run.undo(), () => run.toggle(), () => run.navigation.explain(),
    () => run.navigation.toStep(below(run.steps.length + 1)),
    () => (below(2) ? run.navigation.toPreviousEvent() : run.navigation.toNextEvent()),
    () => run.tick(below(250), { leaps: !below(4) }), () => play(run),
    () => run.branches.length && run.navigation.turn(below(run.branches.length)),
    () => !below(5) && run.reset(),
  ];
  all[below(2) ? 0 : below(all.length)]();
}

test("whatever a reader does, steps stay in order, and a link leads to the same one", () => {
  const eager = { ...CLIENT, rules: [action("ask", true)([binary("Less", register(0), 6)], ASKS)] };
  const kinds = [
    { told: STORY }, { told: STORY, preview: 2 }, { program: { roles: [eager, SERVER] } },
    { drive: "step", program: QUEUED }, { drive: "step", told: STORY }, { drive: "network" },
  ];
  for (let seed = 1; seed <= 120; seed += 1) {
    const one = scene({ faults: ["kill", "restart"], ...kinds[seed % kinds.length] });
    const [run, other] = [startRun(one), startRun(one)];
    const below = randomFrom(seed);
    for (let nth = 0; nth < 50; nth += 1) {
      doAnything(run, below);
      const link = fragment(one, run);
      const about = `seed ${seed}, input ${nth}: ${link}`;

      const times = run.steps.flatMap(({ start, end }) => [start, end + 0.5]);
      assert.deepEqual(times, [...times].sort((a, b) => a - b), about);
      assert.ok(run.steps.every(({ beat, sentences }) => beat || sentences[0].words), about);
      if (run.isMoving || run.now % 1) continue;

      other.open(fromFragment(one, link));
      const place = (it) => [it.position(), it.steps.length, it.sentence()?.words];
      assert.deepEqual(place(other), place(run), about);

      const { clicks, now } = run;
      if (!run.isOwn() || !run.navigation.next()) continue;
      assert.equal(run.clicks, clicks, about);
      run.to(now);
    }
  }
});
