/**
 * Connects the picture, the run, the controls and the panels.
 *
 * @import { dareOf } from "./dare.js"
 * @import { Act, Actor, Linked, Moment, Parts, Poster, Scene, Story, World } from "./types.js"
 */
import { fill, word } from "../words.js";
import { markWay, WITHIN } from "../reader/go.js";
import { pressKept } from "../reader/keys.js";
import { find, findAll, make } from "../make.js";
import { keepCaption, say, tell } from "../reader/say.js";
import { start } from "../reader/start.js";
import { chosen, showsRule, startTabs } from "../reader/tabs.js";
import { HEAR, tellTalk } from "../reader/talk.js";
import { endOf, eventOf, sentenceOfBeat, wordsOf } from "./caption.js";
import { ABOUT } from "./draw/clickable.js";
import { drawJudges } from "./judges.js";
import { show } from "./simulation/evaluate.js";
import { followerOf } from "./follow.js";
import { startCommands } from "./commands.js";
import { hintOf } from "./hint.js";
import { fromFragment, isAsLinked } from "./simulation/link.js";
import { listingOf } from "./listing.js";
import { offer } from "./menu.js";
import { itemsOf } from "./simulation/offers.js";
import { pauseOffScreen } from "./off_screen.js";
import { reminderOf } from "./reminder.js";
import { Run, SPEEDS } from "./run.js";
import { RuleView } from "./rule_view.js";
import { prepare } from "./simulation/scene.js";
import { scrubberOf } from "./scrubber.js";
import { Stage } from "./draw/stage.js";
import { Panels } from "./steps.js";
import { endOf as endOfBeat, eventsOf, isTold } from "./simulation/story_timing.js";
import { knowerOf } from "./view.js";

/** @param {string} name */
const control = (name) => find(`[data-do=${name}]`);

/**
 * Updates the buttons below the picture, and the buttons that lead back to earlier runs.
 * @param {Run} run
 * @param {boolean} hasLeft whether the reader has left the story
 * @param {boolean} canPlay
 */
function drawControls(run, hasLeft, canPlay) {
  control("play").textContent = run.plays ? word("pause") : word("play");

  // There may be nothing to play before the first click.
  control("play").disabled = !canPlay;
  control("play").dataset.plays = `${run.plays}`;

  control("speed").textContent = fill(word("speed"), { speed: run.speed });
  for (const undo of findAll("[data-do=undo]")) {
    undo.disabled = !hasLeft;
  }

  const again = control("seed");
  if (again) again.disabled = !hasLeft;

  const branches = run.branches.map((_, nth) => {
    const button = make("button", {}, fill(word("run"), { n: nth + 1 }));
    button.onclick = () => run.turn(nth);
    return button;
  });
  find(".branches").replaceChildren(...branches);
}

/**
 * Handles clicks on the picture, and the keys that do the same.
 * @type {(scene: Scene, run: Run) => void}
 */
function listen(scene, run) {
  /** @param {any} target */
  const press = (target) => {
    const element = target.closest?.("[data-click]");
    const about = element && ABOUT.get(element);
    if (!element || !about) return;
    // The notice of a reset would cover the caption.
    say("");

    /** @type {(what: Act, ...more: number[]) => void} */
    const does = (what, ...more) => run.click(what, ...about.ids, ...more);

    const { click } = element.dataset;
    if (click !== "menu") return does(click);

    const moment = run.played.at(run.now);
    const me = about.ids.length === 1 ? scene.actors[about.ids[0]] : undefined;
    const items = itemsOf(scene, moment, about.can(moment), me);
    offer(scene, run, element, about.called, items, does, about.carries?.());
  };

  const main = find("main");
  main.addEventListener("click", (/** @type {any} */ { target, detail, x, y }) => {
    // If the pointer left the focus on an actor, the next key would draw a frame around it.
    if (detail) find("svg.stage :focus:not([data-click=menu])")?.blur();
    // In a crowded picture, a message may rest below the invisible area around an actor.
    const below = target.matches(".area") ? document.elementsFromPoint(x, y) : [];
    press(below.find((it) => it.closest("[data-message][data-click]")) ?? target);
  });
  main.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => {
    const isOnPicture = /** @type {Element} */ (event.target).closest("svg.stage");
    if (!isOnPicture || (event.key !== "Enter" && event.key !== " ")) return;
    event.preventDefault();
    press(event.target);
  });
}

/**
 * Opens the runs in links and in the address. Returns a function that opens an address.
 * @type {(scene: Scene, run: Run) => (address: string) => void}
 */
function followLinks(scene, run) {
  /**
   * Says so if a link no longer leads to the run for which it was made. A long run is simulated bit
   * by bit, so this may take a while.
   * @param {Linked} linked
   */
  const compare = (linked) => {
    const { played, clicks } = run;
    if (clicks !== linked.clicks) return;
    if (!played.rests && played.now < linked.now) setTimeout(compare, 100, linked);
    else if (!isAsLinked(run, linked)) say(word("other_version"));
  };

  // We use the address in the event because the current one may already be different.
  /** @param {string} address */
  const open = (address) => {
    const hash = address.match(/#(run|play|beat).*/)?.[0];
    if (!hash) return;

    const linked = fromFragment(scene, hash);
    if (linked) {
      run.open(linked);
      // A page only writes links with clicks that it allows, and adds a check to them.
      if (linked.asksTooMuch) say(linked.check ? word("other_version") : word("asks_too_much"));
      else compare(linked);
      // On the page to read, a link to a sentence plays it.
      if (document.documentElement.dataset.bare && run.back()) run.next();
    } else {
      run.reset();
      say(word("damaged_link"));
    }
  };
  addEventListener("hashchange", ({ newURL }) => {
    open(newURL);
    run.share();
  });

  HEAR.run = open;
  HEAR.speed = (speed) => SPEEDS.includes(speed) && (run.speed = speed);
  return open;
}

/**
 * The time at which a beat began. What has happened since then stays visible. A beat in which
 * nothing happens comments on the one before, whose traces therefore stay.
 * @type {(scene: Scene, story: Story, played: Poster[0], beat: number) => number}
 */
function beganAt(scene, story, played, beat) {
  // Outlines and rings already show what has come of earlier messages.
  const keepsTraces = !scene.outlines && !find("[data-diagram=ring]");
  let first = beat;
  played.advance(endOfBeat(story, beat));
  while (keepsTraces && first > 1 && !eventsOf(story, played, first).length) first -= 1;
  return endOfBeat(story, first - 1);
}

/**
 * Draws the picture, and returns the moment of the run.
 * @param {Scene} scene
 * @param {Stage} stage
 * @param {Run} run
 * @param {Actor | undefined} knower
 * @param {Poster | undefined} poster the moment to show instead
 */
function drawStage(scene, stage, run, knower, poster) {
  const [played, now, beat] = poster ?? [run.played, run.now, run.beat()];
  const story = poster ? scene.stories[0] : run.told();
  const isCover = beat === undefined;
  find("svg.stage").classList.toggle("poster", isCover);
  if (isCover) {
    stage.draw(played, now, undefined, undefined, now);
    return run.played.at(run.now);
  }
  stage.isPreview = !!poster;
  const since = story && beat ? beganAt(scene, story, played, beat) : undefined;
  return stage.draw(played, now, knower, run.verdict(), since, run.moves, story?.[2][beat - 1]);
}

/**
 * Tells the presenter's window the position in the story, and the sentence that Next leads to.
 * @type {(scene: Scene, run: Run, isUnsolved?: boolean) => void}
 */
function tellPresenter(scene, run, isUnsolved) {
  const ahead = run.ahead();
  let next = find("#told")?.children[ahead - 1]?.textContent;
  if (!run.isWhole()) {
    // The speaker must not read out a sentence that the audience will not get.
    const sentence = make("p", {}, ...[sentenceOfBeat(scene, run, ahead)].flat()).textContent;
    next = sentence || (ahead <= Number(run.story()?.[2].length) ? word("example_changed") : "");
  }
  if (isUnsolved) next = word("show_me");
  tellTalk({ do: "told", beat: Math.max(0, ahead - 1), next });
}

/**
 * Marks what the picture shows: a story, or the view of one actor.
 * Returns the actors that the beat is about.
 * @param {Scene} scene
 * @param {Story | undefined} told
 * @param {number} beat
 * @param {Actor | undefined} knower
 * @param {boolean} isPreview
 */
function markPicture(scene, told, beat, knower, isPreview) {
  const svg = find("svg.stage");

  find("main").dataset.beat = `${beat}`;
  // Hints about clicks are hidden while a story is being told, and in its preview, unless the
  // slide explains them.
  svg.classList.toggle("telling", isPreview ? !find(".hint") : !!told && beat > 0);

  const look = (told && told[2][beat - 1]?.[1]) || [];
  svg.classList.toggle("known", !!knower);
  find(".under").classList.toggle("known", !!knower);
  find(".under").classList.toggle("told", !!told);
  return look.map((id) => scene.actors[id]);
}

/** @type {(scene: Scene, run: Run, begun: boolean, isUnsolved?: boolean) => void} */
function markWays(scene, run, begun, isUnsolved) {
  const story = run.story() || scene.stories[0];
  markWay("next", isUnsolved || (!!story && run.ahead() <= story[2].length));
  markWay("prev", begun);
}

/** Shows the value that readers were asked to guess. @param {Scene} scene @param {World} world */
function drawReveal({ reveal }, { actors }) {
  if (reveal) control("phase").textContent = show(actors[reveal[0]].registers[reveal[1]]);
}

/** What the page was drawn from, as text. @type {(run: Run, ...more: any[]) => string} */
const keyOf = ({ seed, clicks, without, moves, plays, speed }, ...more) =>
  [seed, clicks, without, moves, plays, speed, ...more].join(" ");

/**
 * Returns a function that says what there is to say about a moment: that a dare cannot be won, or
 * what the run does. Until something has begun, the caption of the slide is there.
 * @type {(scene: Scene, run: Run)
 *   => (moment: Moment, begun: boolean, aboutDare: Node[], knower?: Actor) => void}
 */
function sayerOf(scene, run) {
  const showCaption = keepCaption();
  // The headline and the protocol's own sentences stay, and no comparison of runs can check them.
  const warning = make("p", { class: "altered" }, word("example_changed"));

  return (moment, begun, aboutDare, knower) => {
    if (run.isWhole()) warning.remove();
    // The line above the headline has room to spare, and the picture has none.
    else (find("header > p") || find("[role=status]")).after(warning);

    find("[role=status]").dataset.end = run.verdict()?.words[0] || "";
    if (aboutDare.length) return tell(aboutDare);

    const words = wordsOf(scene, run, moment, knower);
    const isOpening = !begun && !knower && (run.isWhole() || !!scene.dare || !words);
    if (!isOpening || !showCaption()) tell(words);
  };
}

/**
 * Keeps the sentence that broke a claim above the later ones, while the picture has its marks.
 * @type {(run: Run, hasMarks: boolean) => void}
 */
function drawCause(run, hasMarks) {
  const isTold = hasMarks && run.told()?.[3] && run.isWhole();
  const cause = isTold && find("#told")?.children[run.beat() - 1]?.getAttribute("data-cause");
  if (cause) find("[role=status]").dataset.cause = cause;
  else delete find("[role=status]").dataset.cause;
}

/** @type {(scene: Scene, run: Run, moment: Moment, markEnding: Parts["markEnding"]) => void} */
function drawOutcome(scene, run, moment, markEnding) {
  drawJudges(scene, moment);
  if (run.isOver()) markEnding?.(scene, moment.world, run.played.verdict?.words[0] || "");
  drawReveal(scene, moment.world);
}

/** @type {(scene: Scene, run: Run, parts: Parts, solveDare?: () => unknown) => void} */
function startInput(scene, run, parts, solveDare) {
  listen(scene, run);
  startCommands(scene, run);
  pauseOffScreen(run);
  parts.startButtons?.(scene, run);
  Object.assign(WITHIN, { next: () => run.next() || !!solveDare?.(), prev: () => run.back() });
}

/**
 * Starts the dare or the homework, if the scene is one.
 * @type {(scene: Scene, run: Run, parts: Parts, draw: () => void) => ReturnType<typeof dareOf>}
 */
const startGame = (scene, run, parts, draw) =>
  (scene.homework ? parts.homeworkOf : parts.dareOf)?.(scene, run, draw) || [];

/** Starts the player with the scene in the page. @param {Parts} parts */
function startPlayer(parts) {
  const scene = prepare(JSON.parse(find("#scene").textContent));
  const changesPicture = parts.picturesOf?.(scene);
  let stage = new Stage(scene, find("svg.stage"), parts);
  let shown = "";

  function draw() {
    const knower = knows();
    if (changesPicture?.()) stage = new Stage(scene, find("svg.stage"), parts);
    rules?.place();
    [stage.reason, stage.subject] = [rules?.reason(knower), rules?.event(knower)];
    const moment = drawStage(scene, stage, run, knower, poster?.());

    const [{ past }, { verdict }] = [moment, run.played];
    const [beat, end] = [run.beat(), endOf(run)];
    const told = drawScrubber(verdict);
    drawValues?.(moment, knower);
    panels.draw(end);
    const [aboutDare = [], isInVain, isUnsolved] = drawDare?.() || [];

    // Everything else stays the same until the next event or the next beat.
    const tab = showsRule() ? "rule" : chosen();
    const key = keyOf(run, past.length, beat, end, tab, knower?.id, isInVain, isUnsolved);
    if (shown === key) return rules?.draw(knower);
    shown = key;

    const hasLeft = run.clicks.length > 0 && !isTold(scene, run.clicks);
    const begun = hasLeft || beat > 0;
    tellPresenter(scene, run, isUnsolved);
    drawControls(run, hasLeft, begun || !!told || run.following() !== undefined);
    drawHint(begun);
    drawGuess?.(isInVain);
    markWays(scene, run, begun, isUnsolved);
    const look = markPicture(scene, told, beat, knower, stage.isPreview);
    drawReminder(hasLeft && !isInVain);
    sayAbout(moment, begun, aboutDare, knower);
    drawCause(run, stage.hasBlame());

    drawListing(eventOf(scene, run, knower));
    drawSwitches?.();
    drawNumbers?.();
    drawOutcome(scene, run, moment, begun ? parts.markEnding : undefined);
    // This is measured, so it comes after all else that takes room.
    rules?.draw(knower);
    const latest = told && beat ? eventsOf(told, run.played, beat) : past.slice(-1);
    if (!stage.isPreview) follow(latest, look);
  }

  const knows = knowerOf(scene, draw);
  const run = new Run(scene, draw);
  const poster = parts.posterOf?.(scene, run);
  const drawListing = listingOf(scene);
  // A deck's own templates may be older than the view.
  const rules = find("#rules") ? new RuleView(scene, run, draw) : undefined;
  const drawGuess = parts.guessOf?.(scene, run);
  const drawHint = hintOf();
  const [drawDare, solveDare] = startGame(scene, run, parts, draw);
  const drawScrubber = scrubberOf(scene, run);
  const drawValues = parts.valuesOf?.(scene);
  const panels = new Panels(scene, run, draw);
  const drawSwitches = parts.switchesOf?.(scene, run);
  const drawNumbers = parts.numbersOf?.(scene, run);
  const drawReminder = reminderOf();
  const sayAbout = sayerOf(scene, run);
  const follow = followerOf();

  startInput(scene, run, parts, solveDare);
  const open = followLinks(scene, run);
  startTabs(draw);
  open(location.href);
}

/** Starts the page, with these parts of the player. @param {Parts} parts */
export function startPage(parts) {
  addEventListener("DOMContentLoaded", () => {
    start();
    startPlayer(parts);
    pressKept();
  });
}
