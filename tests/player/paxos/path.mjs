/** A reader who does what the slides say, and otherwise goes forward, sees the whole lesson. */
import { finish, readScene, startRun } from "./deck.mjs";
import assert from "node:assert/strict";
import { findForward } from "../../../web/slide/controls/forward.js";

function open(page, hasTeaser) {
  const scene = readScene(page);
  const run = startRun(scene);
  const click = (...names) => {
    for (const name of names) {
      const { id } = scene.actors.find((me) => me.written === name);
      assert.ok(run.click({ what: run.offers().acts[id][0], actor: id }), name);
    }
    finish(run);
  };
  const goForward = () => {
    const forward = findForward(run, hasTeaser);
    forward?.go();
    finish(run);
    return forward?.to;
  };
  return { run, click, goForward };
}

/** The number of the request that each learner has processed, or 0. */
const listProcessed = (run) => run.shownMoment().world.actors.slice(-3)
  .map(({ registers: [request] }) => Number(request?.at(-1) ?? 0));

for (const state of [1, 2, 3, 4, 14, 15, 16, 17, 18, 19, 20, 21]) {
  const { run, click } = open(`${state}.html`);
  while (run.offers().lead) click(run.offers().lead.written);
  assert.ok(run.beat() >= (state === 4 ? 2 : 1), `the clicks on ${state} play the story`);
}

{
  const { run, click, goForward } = open("22.html", true);
  click("client 1");
  click("proposer 2");
  while (!run.hasEnded()) assert.equal(goForward(), "click");
  assert.match(run.sentence().words, /the client has its response/);
  assert.deepEqual([listProcessed(run), run.offers().signed], [[1, 0, 0], []]);
  click("learner 2", "learner 3");
  assert.deepEqual([listProcessed(run), run.hasEnded()], [[1, 1, 1], true]);

  assert.deepEqual([goForward(), run.beat(), run.offers().lead], ["story", 1, undefined]);
  assert.ok(run.navigation.back() && run.hasEnded(), "Back returns to the reader's run");
  while (goForward());
  assert.equal(run.beat(), 9);
  run.navigation.turn(0);
  assert.equal(goForward(), undefined, "a story is offered only until it has been seen");
}

{
  // This reader is quicker than the messages.
  const { run, click } = open("22.html", true);
  click("client 1");
  click("proposer 2");
  const clicked = [];
  for (let lead; (lead = run.offers().lead); run.to(run.now + 300)) {
    clicked.push(lead.written);
    run.click({ what: "act", actor: lead.id });
  }
  assert.deepEqual(clicked.slice(6), ["learner 1"], "the ▶ stops with the first reply");
}

{
  const { run, click, goForward } = open("23.html", true);
  run.navigation.toBeat(8);
  click("acceptor 3");
  assert.match(run.sentence().words, /^No learner knows a result/);
  assert.match(run.sentence().note, /click acceptor 1 or acceptor 3/);
  assert.deepEqual([goForward(), run.beat()], ["story", 8]);
}

for (const role of ["proposer", "learner"]) {
  const { run, click } = open("23.html", true);
  const all = [1, 2, 3].map((number) => `${role} ${number}`);
  click("client 2", ...all);
  click(...all);
  assert.equal(run.sentence().note, "Click client 2 to ask again.");
  assert.deepEqual([run.offers().acts[1], run.offers().signed], [["act"], []]);
  click("client 2");
  assert.deepEqual(listProcessed(run), [2, 2, 2]);
}

{
  const { run, click } = open("23.html", true);
  click("client 1", "client 2");
  const told = run.steps.map(({ sentences }) => sentences[0].words).join("\n");
  assert.match(told, /Learner \d processes.*Client \d gets a response[^\n]*\n(⇐[^\n]*\n)*[^\n]*other proposers/s);
  const { words, look } = run.sentence();
  const [, winner] = /^✓ Request (\d) is elected: .* client \1 is served\. Request \d needs/i.exec(words);
  assert.deepEqual(look, [8, 9, 10, winner - 1]);
}

// A request that is sent after the verdict arrives before the verdict returns, also if the reader
// crashes somebody meanwhile.
for (const [client, crashed] of [[0], [1], [0, 8]]) {
  const { run, click } = open("23.html", true);
  click("acceptor 1", "acceptor 2", "client 2");
  const verdict = run.sentence().words;
  assert.match(verdict, /Nothing is elected/);
  assert.equal(run.sentence().look, undefined);

  run.click({ what: "act", actor: client });
  if (crashed) run.click({ what: "kill", actor: crashed });
  finish(run);
  assert.equal(run.sentence().words, verdict);
  assert.deepEqual([...run.shownMoment().flying].filter(({ from }) => from.outside), []);
}
