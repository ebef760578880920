/**
 * Connects the picture, the run, the controls and the panels.
 *
 * @import { dareOf } from "./dare.js"
 * @import { Line } from "./playback/narrator.js"
 * @import { Actor, Happening, Moment, Parts, Poster, Scene, Story, World } from "./types.js"
 */
import { word } from "../words.js";
import { markWaiting, markWay, SUMMARY } from "../reader/go.js";
import { pressKept } from "../reader/keys.js";
import { find, make } from "../make.js";
import { start } from "../reader/start.js";
import { chosen, showsRule, startTabs } from "../reader/tabs.js";
import { tellTalk } from "../reader/talk.js";
import { addressKeeper } from "./address.js";
import { plainText, renderLine, writtenSentence } from "./caption.js";
import { clockOf } from "./clock.js";
import { controlsOf } from "./controls.js";
import { drawJudges } from "./judges.js";
import { show } from "./simulation/evaluate.js";
import { isGame } from "./simulation/offers.js";
import { followerOf } from "./follow.js";
import { connectButtons, labelForward } from "./forward_button.js";
import { startCommands } from "./commands.js";
import { hintOf } from "./hint.js";
import { listenToPicture } from "./input.js";
import { followLinks, share } from "./links.js";
import { listingOf } from "./listing.js";
import { Narration } from "./narration.js";
import { pauseOffScreen } from "./off_screen.js";
import { latestEvent, narrate, narrateBeat, whyStopped } from "./playback/narrator.js";
import { Run } from "./playback/run.js";
import { RuleView } from "./rule_view.js";
import { prepare } from "./simulation/scene.js";
import { scrubberOf } from "./scrubber.js";
import { Stage } from "./draw/stage.js";
import { Panels } from "./steps.js";
import { endOf as endOfBeat, eventsOf } from "./simulation/story_timing.js";
import { knowerOf } from "./view.js";

/** What the style sheets call each outcome. */
const OUTCOME_SIGNS = { broken: "✕", reached: "●", won: "✓" };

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
 * @param {Line} line
 * @param {Actor | undefined} knower
 * @param {Poster | undefined} poster the moment to show instead
 */
function drawStage(scene, stage, run, line, knower, poster) {
  const [played, now, beat] = poster ?? [run.played, run.now, run.beat()];
  const story = poster ? scene.stories[0] : run.told();
  const isCover = beat === undefined;
  find("svg.stage").classList.toggle("poster", isCover);
  if (isCover) {
    stage.draw(played, now, undefined, undefined, now);
    return run.played.at(run.now);
  }
  stage.isPreview = !!poster;
  stage.offers = () => run.offers();
  stage.milestone = run.isOwn() && !knower ? line.event : undefined;
  stage.isSummedUp = line.kind === "summary";
  stage.progress = !run.isOwn() ? undefined : run.hasEnded() ? "ended" : "running";
  const since = story && beat ? beganAt(scene, story, played, beat) : undefined;
  return stage.draw(played, now, knower, run.verdict(), since, run.moves, story?.[2][beat - 1]);
}

/**
 * Tells the presenter's window the position in the story, and the sentence that Next leads to.
 * @type {(scene: Scene, run: Run, label?: string) => void}
 */
function tellPresenter(scene, run, label) {
  const step = run.upcoming();
  const story = run.story();
  let next = step?.beat ? writtenSentence(step.beat)?.textContent : step?.sentences[0].words;
  if (step?.beat && story && !run.isWhole()) {
    // The speaker must not read out a sentence that the audience will not get.
    const sentence = run.told() && plainText(narrateBeat(scene, run, story, step.beat));
    next = sentence || word("example_changed");
  }
  if (!step) next = label ?? SUMMARY.label();
  const beat = run.steps.slice(0, run.position()).filter((it) => it.beat).length;
  tellTalk({ do: "told", beat, next });
}

/**
 * Marks what the page shows: a story, the end of a run, or the view of one actor.
 * @type {(run: Run, knower: Actor | undefined, isPreview: boolean) => void}
 */
function markPage(run, knower, isPreview) {
  const [svg, under, beat] = [find("svg.stage"), find(".under"), run.beat()];
  find("main").dataset.beat = `${beat}`;
  svg.classList.toggle("telling", isPreview || beat > 0);
  under.classList.toggle("told", !!run.told());
  under.classList.toggle("ended", run.isFinished());
  for (const it of [svg, under]) {
    it.classList.toggle("known", !!knower);
    it.classList.toggle("won", run.isWon() && run.isOwn());
  }
}

/**
 * Whether the slide has asked for a click or an answer, and has yet to get it.
 * @type {(scene: Scene, run: Run, line: Line) => boolean}
 */
function waitsForReader(scene, run, { asks }) {
  if (run.moves || run.isFinished()) return false;
  if (find(".guess:not(.waiting)")) return !find(".guess [aria-pressed=true]");
  if (scene.homework) return true;
  return asks.awaitsClick && (run.isOwn() || !!find(".instruction small, .long"));
}

/** Shows the value that readers were asked to guess. @param {Scene} scene @param {World} world */
function drawReveal({ reveal }, { actors }) {
  if (reveal) find("[data-do=phase]").textContent = show(actors[reveal[0]].registers[reveal[1]]);
}

/** What the page was drawn from, as text. @type {(run: Run, ...more: any[]) => string} */
const keyOf = ({ seed, clicks, without, moves, plays, speed }, ...more) =>
  [seed, clicks, without, moves, plays, speed, ...more].join(" ");

/**
 * Returns a function that says what there is to say about a moment: that a dare cannot be won, or
 * what the run does. Until something has begun, the caption of the slide is there.
 * @type {(scene: Scene, run: Run, narration: Narration)
 *   => (line: Line, aboutDare: Node[]) => void}
 */
function sayerOf(scene, run, narration) {
  // The headline and the protocol's own sentences stay, and no comparison of runs can check them.
  const warning = make("p", { class: "altered" }, word("example_changed"));
  // Without stories, the author's caption explains the run. It cannot know how the run ends.
  const isSilent = (/** @type {Line} */ { kind }) =>
    narration.isWithoutStories && !isGame(scene) && run.isOwn()
    && !["ending", "verdict", "view"].includes(kind);

  return (line, aboutDare) => {
    if (run.isWhole()) warning.remove();
    // The line above the headline has room to spare, and the picture has none.
    else (find("header > p") || find("[role=status]")).after(warning);

    find("[role=status]").dataset.end = line.outcome ? OUTCOME_SIGNS[line.outcome] : "";
    if (aboutDare.length) narration.tell(aboutDare, false, false);
    else if (line.kind === "opening") narration.showCaption();
    else if (isSilent(line)) narration.announce(plainText(line), line.note);
    else narration.tell(renderLine(scene, line), line.asks.followsCaption, !!run.told());
  };
}

/**
 * Keeps the sentence that broke a claim above the later ones, while the picture has its marks.
 * @type {(run: Run, hasMarks: boolean) => void}
 */
function drawCause(run, hasMarks) {
  const isTold = hasMarks && run.told()?.[3] && run.isWhole();
  const cause = isTold && writtenSentence(run.beat())?.getAttribute("data-cause");
  if (cause) find("[role=status]").dataset.cause = cause;
  else delete find("[role=status]").dataset.cause;
}

/** @type {(scene: Scene, run: Run, moment: Moment, markEnding: Parts["markEnding"]) => void} */
function drawOutcome(scene, run, moment, markEnding) {
  const { verdict } = run.played;
  drawJudges(scene, moment, verdict?.isBroken && verdict.at <= run.now);
  if (run.isOver() && !run.canGoOn()) markEnding?.(scene, moment.world, verdict?.words[0] || "");
  drawReveal(scene, moment.world);
}

/** @type {(scene: Scene, run: Run, parts: Parts, solveDare?: () => unknown) => void} */
function startInput(scene, run, parts, solveDare) {
  listenToPicture(scene, run, parts.explainerOf?.(scene, run));
  startCommands(scene, run);
  pauseOffScreen(run);
  connectButtons(scene, run, solveDare);
}

/**
 * Starts the dare or the homework, if the scene is one.
 * @type {(scene: Scene, run: Run, parts: Parts, draw: () => void) => ReturnType<typeof dareOf>}
 */
const startGame = (scene, run, parts, draw) =>
  (scene.homework ? parts.homeworkOf : parts.dareOf)?.(scene, run, draw) || [];

/**
 * Returns a function that draws the page at the reader's place in the run.
 * @type {(scene: Scene, run: Run, parts: Parts) => () => void}
 */
function pageOf(scene, run, parts) {
  const changesPicture = parts.picturesOf?.(scene);
  let stage = new Stage(scene, find("svg.stage"), parts);
  let shown = "";

  function draw() {
    const knower = knows();
    if (changesPicture?.()) stage = new Stage(scene, find("svg.stage"), parts);
    rules?.place();
    [stage.reason, stage.subject] = [rules?.reason(knower), rules?.event(knower)];
    const line = narrate(scene, run, knower);
    const moment = drawStage(scene, stage, run, line, knower, poster?.());

    const [{ past }, beat, end] = [moment, run.beat(), whyStopped(run)];
    drawValues?.(moment, knower);
    panels.draw(end);
    const [aboutDare = [], isInVain, isUnsolved] = drawDare?.() || [];

    // Everything else stays the same until the next event or the next step.
    const tab = showsRule() ? "rule" : chosen();
    const place = [past.length, run.position(), run.steps.length, line.words, line.note, end];
    const key = keyOf(run, ...place, tab, knower?.id, isInVain, isUnsolved, run.branches.length);
    if (shown === key) return rules?.draw(knower);
    shown = key;

    const begun = run.isOwn() || beat > 0;
    drawScrubber();
    drawControls(aboutDare.length > 0);
    drawHint(begun);
    drawGuess?.(isInVain);
    const label = labelForward(scene, run);
    tellPresenter(scene, run, isUnsolved ? word("show_me") : label);
    markWay("next", isUnsolved || !!label, label);
    markWaiting(isUnsolved || waitsForReader(scene, run, line));
    markWay("prev", begun || !!run.runBeforeStory());
    markPage(run, knower, stage.isPreview);
    sayAbout(line, aboutDare);
    drawCause(run, stage.hasBlame());

    drawListing(run.verdict()?.event ?? line.event ?? latestEvent(scene, run, knower));
    for (const drawPart of [drawSwitches, drawNumbers, drawButtons]) drawPart?.();
    drawOutcome(scene, run, moment, begun ? parts.markEnding : undefined);
    // These are measured, so they come after all else that takes room.
    narration.fit();
    if (rules?.draw(knower)) narration.fit();
    if (!stage.isPreview) follow(...subjectsOf(scene, run));
  }

  const knows = knowerOf(scene, draw);
  const poster = parts.posterOf?.(scene, run);
  const drawListing = listingOf(scene);
  // A deck's own templates may be older than the view.
  const rules = find("#rules") ? new RuleView(scene, run, draw) : undefined;
  const drawGuess = parts.guessOf?.(scene, run);
  const drawHint = hintOf();
  const [drawDare, solveDare] = startGame(scene, run, parts, draw);
  const drawScrubber = scrubberOf(run);
  const drawValues = parts.valuesOf?.(scene);
  const panels = new Panels(scene, run, draw);
  const drawSwitches = parts.switchesOf?.(scene, run);
  const drawNumbers = parts.numbersOf?.(scene, run);
  startInput(scene, run, parts, solveDare);
  const drawButtons = parts.startButtons?.(scene, run);
  const narration = new Narration();
  const drawControls = controlsOf(scene, run, narration.aside);
  const sayAbout = sayerOf(scene, run, narration);
  const follow = followerOf();
  return draw;
}

/**
 * The events of the current step, and the actors that its author points out.
 * @type {(scene: Scene, run: Run) => [Happening[], Actor[]]}
 */
function subjectsOf(scene, run) {
  const [story, beat, event] = [run.told(), run.beat(), run.sentence()?.event];
  if (!story || !beat) return [event ? [event] : [], []];
  return [eventsOf(story, run.played, beat), story[2][beat - 1][1].map((id) => scene.actors[id])];
}

/** Starts the player with the scene in the page. @param {Parts} parts */
function startPlayer(parts) {
  const scene = prepare(JSON.parse(find("#scene").textContent));
  const run = new Run(scene, (isNews) => {
    draw();
    keepAddress();
    wakeClock();
    if (isNews) share(scene, run);
  });
  const draw = pageOf(scene, run, parts);
  const keepAddress = addressKeeper(scene, run);
  const wakeClock = clockOf(run, draw);

  startTabs(draw);
  followLinks(scene, run);
  draw();
}

/** Starts the page, with these parts of the player. @param {Parts} parts */
export function startPage(parts) {
  addEventListener("DOMContentLoaded", () => {
    start();
    startPlayer(parts);
    pressKept();
  });
}
