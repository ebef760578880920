/** A reader who clicks at random through the course that has been built in `SYNOD_DIST`. */
import { readPage, readScene, startRun } from "../paxos/deck.mjs";
import { createHash } from "node:crypto";
import { existsSync, readdirSync } from "node:fs";
import { raw } from "../../../web/player/simulation/evaluate.js";
import { idOf, numbersOf } from "../../../web/player/simulation/moves.js";
import { doable, doableTo, itemsOf, momentOfClick } from "../../../web/player/simulation/offers.js";
import { heldIn } from "../../../web/player/simulation/timeline.js";

/** Returns a function that picks from a list, in the same way for the same text. */
export function pickerFor(text) {
  let state = 1 + createHash("sha256").update(`${text}${process.env.SEED ?? ""}`).digest()
    .readUIntBE(0, 3);
  return (all) => all[(state = (state * 48271) % 2147483647) % all.length];
}

/** The slides that play, each with its path and scene. */
export function* listSlides(pattern = /./) {
  const root = process.env.SYNOD_DIST;
  const lessons = readdirSync(root).filter((name) => existsSync(`${root}/${name}/index.html`));
  for (const lesson of lessons.sort()) {
    for (const name of readdirSync(`${root}/${lesson}`).sort()) {
      const page = `${lesson}/${name}`;
      if (!/^\d+\.html$/.test(name) || !pattern.test(page)) continue;
      if (readPage(page).includes('id="scene">')) yield { page, scene: readScene(page) };
    }
  }
}

/** Opens a slide at its caption, or at a random step of its story. */
export function openAnywhere(scene, pick) {
  const run = startRun(scene);
  const beat = run.story() && pick([0, 0, ...run.steps.map((step) => step.beat)]);
  if (beat) run.navigation.toBeat(beat);
  return run;
}

/** The moves in the menu of an actor. */
export function listMenu(scene, run, me) {
  if (!run.offers().acts[me.id].length) return [];
  const moment = momentOfClick(scene, run.shownMoment(), me);
  const items = itemsOf(scene, moment, doable(scene, moment, me), me);
  return items.flatMap((item) => item.among ?? item)
    .map(({ move }) => ({ ...move, actor: me.id }));
}

/** A click, an item of a menu, or something that is done to a message. */
export function pickMove(scene, run, pick) {
  const { acts } = run.offers();
  const { flying, past } = run.shownMoment();
  const me = pick(scene.actors.filter(({ id, role }) =>
    acts[id].length && !scene.hidden.includes(role)));
  const message = pick([...flying]);
  const fault = message && pick(doableTo(scene, heldIn(past).has(message)));
  if (fault && (!me || pick([true, false, false]))) {
    return { what: fault, message: idOf(message) };
  }
  const plain = me && acts[me.id][0] === "act" ? [{ what: "act", actor: me.id }] : [];
  return me && pick([...plain, ...listMenu(scene, run, me)]);
}

/** A hash of all that happens in some events, without any words for readers. */
export function hashEvents(events) {
  const facts = events.map(({ at, what, me, rule, sent, world }) => [
    at, what, me.id, rule, world.actors[me.id].registers.map(raw),
    sent.map(({ to, name, carries }) => [to.id, name, carries.map(raw)]),
  ]);
  return hashOf(facts);
}

/** A hash of the clicks and delays of a slide's story, and of those for its switches. */
export function hashStories({ stories: [story], switches }) {
  const stories = [story, ...switches.map((one) => one.story)];
  return hashOf(stories.map((one) => one && [
    one.clicks.map((click) => [click.at, click.what, ...numbersOf(click)]),
    one.latencies.map(({ from, to, nth, ms }) => [from, to, nth, ms]),
  ]));
}

const hashOf = (value) =>
  createHash("sha256").update(JSON.stringify(value)).digest("hex").slice(0, 12);
