/**
 * Decides what a click does to each actor, and which actors the picture invites the reader to
 * click.
 *
 * In most protocols, many actors could act at any moment, and many of those actions get nowhere.
 * The picture therefore has two signs. A ring means that a click lets the actor act; we call such
 * an actor *ready*. A ▶ means that the click also makes progress: it plays the next step of the
 * story, or leads to a state that the reader's own run has not been in. It starts nothing new once
 * the clients have their replies.
 *
 * For example, take a scene in which each click is one action, and a client has sent its request to
 * three servers. All three get a ring. Three ▶ would not tell the reader where to begin, so only
 * the first of the servers with the latest message gets one. That server is the *lead*.
 *
 * An actor with a ▶ is always ready. Deciding all this may simulate trial runs, but never changes
 * the reader's clicks or place. ../simulation/offers.js lists what is possible at a moment, and
 * circles.js finds out whether it leads anywhere new.
 *
 * @import { Act, Actor, Click, Item, Moment, Move, Run, Scene, Story, Timeline } from "../types.js"
 * @import { Offers, PlayedRun, Signs } from "../playback/source.js"
 */
import { attempt, same } from "../simulation/evaluate.js";
import { actorOf, isAction } from "../simulation/moves.js";
import {
  activitiesOf, canAct, doable, isGame, isTimer, itemsOf, momentOfClick, onlyAsksAgain,
} from "../simulation/offers.js";
import { endOf, nextInStory, telling } from "../simulation/story_timing.js";
import { changedRegisters } from "../simulation/subject.js";
import { playRun } from "../simulation/timeline.js";
import { enabled } from "../simulation/world.js";
import { extendRun, leadsOn } from "./circles.js";
import { moveFor } from "./clicks.js";
import { conclusionAt } from "./conclusion.js";
import { findRaceTime } from "./races.js";

/** A run that needs more clicks than this to reach its end counts as endless. */
const CLICKS_TO_END_MAX = 40;
/** If more actors can act, only the lead has a ▶; see `templates/style/shapes.css`. */
const SIGNS_MAX = 2;

/**
 * What a click can do to each actor, and whom to click next. While a beat plays, actors can do what
 * they can at its end, the time `soon`.
 * @type {(scene: Scene, run: Run, soon?: number) => Offers}
 */
export function offersAt(scene, run, soon) {
  const moment = run.shownMoment();
  return {
    ...findSigns(scene, run, soon),
    menuOf: (me) => listMenuItems(scene, moment, me),
    waitsForTimer: (me) => scene.drive === "step" && !scene.guided &&
      enabled(scene, moment.world, me).some((action) => isTimer(me, action)),
  };
}

/**
 * An actor's menu includes what it can do once the messages on their way to it have arrived.
 * @type {(scene: Scene, shown: Moment, me: Actor) => Item[]}
 */
function listMenuItems(scene, shown, me) {
  const moment = momentOfClick(scene, shown, me);
  return itemsOf(scene, moment, doable(scene, moment, me), me);
}

/** @type {(scene: Scene, run: Run, soon?: number) => Signs} */
function findSigns(scene, run, soon) {
  const moment = run.shownMoment();
  const preview = run.preview();
  const later = soon ? run.played.at(soon) : moment;
  const story = run.isOwn() || scene.scripted ? undefined : run.story();
  const time = preview?.now ?? run.steps[run.position() - 1]?.end ?? 0;
  const next = story ? nextInStory(scene, story, time) : nextInGuide(scene, run.clicksSoFar());
  const storyMove = story && !preview ? findStoryMove(scene, run, story, later) : undefined;
  // In a guided scene, readers can only make the clicks of the story, once it has come to them.
  const guided = story && !preview && !storyMove ? undefined : next;

  const acts = scene.actors.map((me) => {
    const isBarred = isClosed(run) || (scene.guided && me !== guided);
    return isBarred ? [] : listActs(scene, moment, later, me);
  });
  const ready = scene.actors.filter(({ id }) => isAction(acts[id][0]));

  // A reader who has had their own run is only asked to watch the story.
  if (run.navigation.runBeforeStory()) return { acts, signed: [], optional: scene.actors };

  const optional = ready.filter((me) => me !== next && onlyAsksAgain(scene, moment, me));
  // A click that races the beat leaves the story, so it gets no ▶.
  if (next && storyMove && ready.includes(next) && !findRaceTime(scene, run, next)) {
    // Within the story, a click on the lead goes on without opening a menu. At the opening it does
    // open one, because the caption may ask the reader to choose from it.
    const [firstAct] = acts[next.id];
    if (run.beat() && !isGame(scene) && firstAct === "do") acts[next.id].unshift("act");
    const isAlone = run.beat() > 0 || ready.length > SIGNS_MAX;
    return { acts, optional, storyMove, lead: next, signed: isAlone ? [next] : ready };
  }
  if (run.beat() || preview) return { acts, optional, signed: [] };
  return { acts, ...signsWithoutStory(scene, run, ready, optional) };
}

/**
 * The actor that a guided scene offers after these clicks, if the deck has turned its story off.
 * @type {(scene: Scene, clicks: Click[]) => Actor | undefined}
 */
const nextInGuide = ({ actors, guide }, clicks) =>
  actors[guide[clicks.filter(({ what }) => isAction(what)).length] ?? -1];

/** Whether a win, an error or a limit of the simulation has ended it for good. @param {Run} run */
function isClosed(run) {
  const end = run.played.stopped || run.played.cut;
  return run.isWon() || (!!end && !end.isRound && run.now >= end.at);
}

/**
 * Places the signs where no story says what comes next.
 * @type {(scene: Scene, run: Run, ready: Actor[], optional: Actor[]) => Omit<Signs, "acts">}
 */
function signsWithoutStory(scene, run, ready, optional) {
  // No click can mend a broken claim, and an ending with a note says itself what to do next.
  const isBroken = run.isOwn() && run.played.isBrokenAt(run.now);
  const isSettled = isBroken || (run.hasEnded() && run.sentence()?.note);
  if (isSettled) return { optional: ready, signed: [] };

  // Clicks are tried at the end of the run, which says nothing to a reader who has gone back.
  const isAfterClicks = run.isOwn() && run.clicks.every(({ at }) => at <= run.now);
  const looksAhead = isAfterClicks && !isGame(scene);
  const starters = looksAhead ? listLateStarters(scene, run) : [];
  /** @param {Actor} me */
  const isNew = (me) => !looksAhead || (!starters.includes(me) && leadsOn(scene, run, me));
  // A quick reader would click past an ending that only waits for a reply to arrive.
  const hasEnded =
    run.hasEnded() || (looksAhead && run.steps.at(-1)?.sentences.at(-1)?.kind === "ending");
  const { signed, lead } = placeSigns(scene, run.shownMoment(), ready, { isNew, hasEnded });
  const unsigned = ready.filter((me) => !signed.includes(me));
  const visible = signed.filter(({ role }) => !scene.hidden.includes(role));
  return { signed: visible, lead, optional: ready.length > SIGNS_MAX ? optional : unsigned };
}

/**
 * The actors that would start something new at the end of a run, although all clients have their
 * replies and nothing more to ask: by a timeout, or by an action without having taken part so far.
 * @type {(scene: Scene, run: PlayedRun) => Actor[]}
 */
function listLateStarters(scene, { played }) {
  if (scene.drive !== "step" || scene.guided || !played.rests) return [];
  const moment = played.at(Infinity);
  /** @param {Actor} me */
  const hasSent = (me) => moment.world.actors[me.id].carried.length > 0;
  /** @param {Actor} me */
  const isServed = (me) => {
    const last = moment.past.findLast((event) => event.me === me && !event.lost);
    return hasSent(me) && !!last?.envelope && !last.sent.length && !canAct(scene, moment, me);
  };
  const clients = scene.actors.filter(({ outside }) => outside);
  if (!clients.length || !clients.every(isServed)) return [];

  return scene.actors.filter((me) => {
    const [first] = attempt(() => activitiesOf(scene, moment, me).all, () => []);
    return typeof first === "object" && (isTimer(me, first) || !hasSent(me));
  });
}

/**
 * The actors whose click a run waits for. Only the forward button can click a hidden one.
 * @type {(scene: Scene, moment: Moment) => Actor[]}
 */
export const listAwaited = (scene, moment) =>
  scene.actors.filter((me) => !scene.scripted &&
    canAct(scene, momentOfClick(scene, moment, me), me) && !onlyAsksAgain(scene, moment, me));

/**
 * The actor whose click a run waits for, if following the ▶ from there comes to an end.
 * @type {(scene: Scene, start: PlayedRun) => Actor | undefined}
 */
export function findAwaitedClick(scene, start) {
  if (isGame(scene)) return undefined;
  let run = start;
  let first;

  for (let nClicks = 0; nClicks <= CLICKS_TO_END_MAX; nClicks += 1) {
    const { rests, cut, stopped, verdict } = run.played;
    if (!rests || cut) return undefined;

    const moment = run.played.at(Infinity);
    const isDecided = stopped || verdict?.at !== start.played.verdict?.at;
    if (isDecided || conclusionAt(scene, moment)?.isFinal) return first;

    const guided = nextInGuide(scene, run.clicks);
    const ready = scene.actors.filter((me) =>
      (!scene.guided || me === guided) && isAction(doable(scene, moment, me)[0]));
    const isNew = leadsOn.bind(undefined, scene, run);
    const starters = listLateStarters(scene, run);
    const { signed, lead: next = signed[0] } =
      placeSigns(scene, moment, ready, { isNew: (me) => !starters.includes(me) && isNew(me) });
    if (!next) return listAwaited(scene, moment).every(isNew) ? first : undefined;
    if (doable(scene, moment, next)[0] !== "act") return first;

    first ??= next;
    run = extendRun(scene, run, moveFor(scene, moment, next));
  }
  return undefined;
}

/**
 * Lists what can be done to an actor. A fault happens at the `moment` that is shown, but a plain
 * click takes effect `later`, at the end of the beat that is playing.
 * @type {(scene: Scene, moment: Moment, later: Moment, me: Actor) => Act[]}
 */
function listActs(scene, moment, later, me) {
  const all = doable(scene, momentOfClick(scene, moment, me), me);
  if (later === moment) return all;
  const [first] = doable(scene, momentOfClick(scene, later, me), me);
  return [...(first === "act" ? [first] : []), ...all.filter((act) => act !== "act")];
}

/**
 * The timeline of the slide's story, for looking ahead before the story has begun. Striking out a
 * line gives the scene a new list of stories, and so invalidates the entry.
 * @type {WeakMap<Scene["stories"], Timeline>}
 */
const OPENING_STORIES = new WeakMap();

/**
 * The move with which the story goes on, if the reader can make it. They cannot if a remark or a
 * crash comes first, or if the actor would do that by itself.
 * @type {(scene: Scene, run: Run, story: Story, shown: Moment) => Move | undefined}
 */
function findStoryMove(scene, run, story, shown) {
  const beat = run.beat();
  // At the opening, any later action will do. Otherwise it has to be the very next click, and part
  // of the next beat.
  const isStrict = beat > 0;
  const click = story.clicks.find(({ at, what }) =>
    at > endOf(story, beat) && (isStrict || isAction(what)));
  if (!click) return undefined;
  const { at: time, what, actor } = click;
  if (!isAction(what) || (isStrict && time > endOf(story, beat + 1))) return undefined;
  if (scene.guided || isGame(scene)) return { what: "act", actor };

  // The click may not name its action, so we look up the event that it causes in the story, and
  // then find that among the reader's choices.
  let told = run.played;
  if (!run.told()) {
    told = OPENING_STORIES.get(scene.stories) ?? playRun(scene, 0, telling(scene), time);
    OPENING_STORIES.set(scene.stories, told);
  }
  told.advance(time);

  const me = actorOf(scene, click);
  const event = told.events.findLast((other) => other.at === time && other.me === me);
  const moment = momentOfClick(scene, shown, me);
  const activity = attempt(() => activitiesOf(scene, moment, me).all, () => []).find((one) =>
    (one === "handle" ? event?.what === "handle"
      : one.rule === event?.rule && same(one.locals, event.locals ?? [])));
  return activity && moveFor(scene, moment, me, activity);
}

/**
 * Chooses among the actors that are `ready`. Timeouts come last: nobody is asked to give up while
 * somebody else has work to do.
 * @type {(scene: Scene, moment: Moment, ready: Actor[],
 *   progress: { isNew: (me: Actor) => boolean, hasEnded?: boolean })
 *   => Pick<Signs, "signed" | "lead">}
 */
function placeSigns(scene, moment, ready, { isNew, hasEnded }) {
  const isFew = ready.length <= SIGNS_MAX;
  const hasLead = scene.drive === "step" && !hasEnded;
  if (scene.endless || !(isFew || hasLead)) return { signed: [] };
  if (!moment.past.length && isFew && !hasLead) return { signed: ready };

  /** @param {Actor} me */
  const timesOut = (me) => scene.drive === "step" && attempt(() =>
    isTimer(me, activitiesOf(scene, momentOfClick(scene, moment, me), me).all[0]), () => false);
  const awaited = listAwaited(scene, moment).filter((me) => ready.includes(me));
  const working = awaited.filter((me) => !timesOut(me));
  const candidates = working.some(isNew) ? working : awaited;

  // Only the forward button can click a hidden actor, so it leads only if nobody else can.
  const shown = candidates.filter((me) => !scene.hidden.includes(me.role));
  const leaders = shown.some(isNew) ? shown : candidates;
  const ranked = leaders.length === 1 ? leaders : sortByNews(leaders, moment);
  const lead = hasLead ? ranked.find(isNew) : undefined;
  if (isFew) return { lead, signed: candidates.filter(isNew) };
  return { lead, signed: lead ? [lead] : [] };
}

/**
 * The actors that have news, the latest first. Clicking that one follows one chain of messages to
 * its end, instead of starting others.
 * @type {(actors: Actor[], moment: Moment) => Actor[]}
 */
function sortByNews(actors, { past, world, flying }) {
  const dated = actors.map((me) => {
    const messages = [...world.actors[me.id].inbox, ...flying].filter(({ to }) => to === me);
    const news = past.findLast((event) =>
      event.me === me && event.envelope && changedRegisters(event).length);
    return { me, time: Math.max(news?.envelope?.left ?? 0, ...messages.map(({ left }) => left)) };
  });
  return dated.filter(({ time }) => time > 0).sort((a, b) => b.time - a.time).map(({ me }) => me);
}
