/**
 * Turns a problem that the server reports into an entry of the list: its texts, its slide, and the
 * buttons that fix it.
 *
 * @import { Problem } from "../shared/api.js"
 * @import { Editor, Repair, Slide } from "./types.js"
 *
 * @typedef {{ label: string, run: () => unknown }} Fix
 * @typedef {(repair: Repair) => unknown} ApplyRepair makes this repair, and tries again
 *
 * @typedef {object} Entry
 * @property {string} message
 * @property {string} [remedy]
 * @property {string} [note] what has become of the author's text
 * @property {string} [quote]
 * @property {import("./offers.js").Change[]} [changes] what *Put it back* would do
 * @property {import("../shared/api.js").Choice[]} [choices] where it needs the author's decision
 * @property {number} [id] that of an offer, so that the buttons are drawn again when it changes
 * @property {string} [details]
 * @property {boolean} [isWarning]
 * @property {Slide} [slide]
 * @property {number} [from] the key of the slide on which it was caused
 * @property {string | null} [file]
 * @property {Fix[]} fixes
 */
import { protocolFile } from "./deck.js";
import { dismiss } from "./dismissed_hints.js";

/** What the keys of a scene are to an author. @type {Record<string, string>} */
const KEY_NAMES = {
  story: "the story",
  guess: "the question",
  dare: "the game",
  find: "the run that Synod finds",
  start: "the starting point",
  without: "“lines left out”",
  switches: "“lines that readers remove”",
  show: "“values shown”",
  fill: "“colour of actors”",
};
/** A scene cannot do without these. */
const NEEDED_KEYS = ["cast", "protocol"];
/** The keys of a sentence that can be removed by themselves. @type {Record<string, string>} */
const SENTENCE_KEY_NAMES = {
  callouts: "these callouts", arrows: "these arrows", ask: "this tick", preview: "this preview",
};

/** @type {(editor: Editor, problem: Problem, repair: ApplyRepair) => Entry} */
export function describeProblem(editor, problem, repair) {
  const { key, isInSentence } = parseSetting(problem);
  const breaksStory = key === "story" && !isInSentence && needsCorrection(problem);
  const slide = findSlide(editor, problem);
  return {
    message: breaksStory ? `The story does not fit: ${problem.message}` : problem.message,
    remedy: adaptRemedy(problem),
    slide,
    file: problem.file,
    fixes: listFixes(editor, problem, slide, repair),
    details: withoutCommands(problem.details.split("\n")).join("\n"),
    isWarning: problem.is_warning,
  };
}

/** Keeps the first of the problems that are the same to an author. @param {Problem[]} problems */
export function deduplicate(problems) {
  const ids = problems.map(idOfProblem);
  return problems.filter((_, index) => ids.indexOf(ids[index]) === index);
}

/** The target of the callout that a problem is about, if any. @param {Problem} problem */
export function calloutOf(problem) {
  const [parentKey, target] = problem.setting.slice(-2);
  return parseSetting(problem).isInSentence && parentKey === "callouts" ? target : undefined;
}

/**
 * Names the parts of the path that a problem is about, such as `scene.vote.story.2.arrows`. The
 * path can end after any part, and is empty outside TOML files.
 * @param {Problem} problem
 */
export function parseSetting({ setting }) {
  const [table, scene, key, sentence, sentenceKey] = setting;
  return { table, scene, key, sentenceKey, isInSentence: sentence !== undefined };
}

/** Whether a problem can be neither dismissed nor accepted. @param {Problem} problem */
const needsCorrection = (problem) => !problem.is_warning && !problem.can_accept;

/**
 * A key with several errors is one problem to an author, with one fix. But nobody should accept a
 * story without having seen each sentence that has changed.
 * @param {Problem} problem
 */
function idOfProblem(problem) {
  const { key } = parseSetting(problem);
  if (key && needsCorrection(problem)) return problem.setting.join();
  return [problem.file, problem.line, problem.message].join();
}

/**
 * The slide that a problem is about. If there are several, the selected one is preferred.
 * @type {(editor: Editor, problem: Problem) => Slide | undefined}
 */
function findSlide({ deck }, problem) {
  const { table, scene } = parseSetting(problem);
  return [deck.slide, ...deck.slides].find((slide) => {
    if (!slide) return false;
    if (table === "scene") return slide.scene === scene;
    if (slide.row === problem.row) return true;
    return !!slide.protocol && protocolFile(slide.protocol) === problem.file;
  });
}

/**
 * Remedies are also written for a terminal. Nobody in the editor needs a command, or the key that
 * follows the description of an exercise's setting.
 * @param {Problem} problem
 */
function adaptRemedy(problem) {
  let { remedy } = problem;
  if (!remedy) return undefined;
  if (parseSetting(problem).key === "exercise") remedy = remedy.replace(/ \(`[^`]*`\)/g, "");
  const clauses = remedy.split(/(?<=[;.]) /);
  return withoutCommands(clauses).join(" ");
}

/** @param {string[]} texts */
const withoutCommands = (texts) => texts.filter((text) => !text.includes("`synod"));

/**
 * @type {(editor: Editor, problem: Problem, slide: Slide | undefined, repair: ApplyRepair)
 *   => Fix[]}
 */
function listFixes(editor, problem, slide, repair) {
  const { file, line, counterexample } = problem;
  const { scene } = parseSetting(problem);
  /** @type {Fix[]} */
  const fixes = [];
  if (counterexample && slide) {
    const show = () => showCounterexample(editor, slide, counterexample);
    fixes.push({ label: "Show it on a new slide", run: show });
  }
  if (problem.can_accept) {
    fixes.push({ label: "Accept the story’s new values", run: () => repair({ accept: [scene] }) });
  }
  fixes.push(...listRemovals(editor, problem, slide, repair));
  if (file?.endsWith(".protocol") && slide) {
    fixes.push({ label: `Go to line ${line}`, run: () => goToLine(editor, slide, line) });
  }
  if (problem.is_warning) fixes.push({ label: "Dismiss", run: () => dismiss(editor, problem) });
  return fixes;
}

/** The fixes that remove what a problem is about. @type {typeof listFixes} */
function listRemovals(editor, problem, slide, repair) {
  const { setting } = problem;
  const { table, scene, key, sentenceKey, isInSentence } = parseSetting(problem);
  /** @type {(what: string, path: string[]) => Fix[]} */
  const offer = (what, path) =>
    [{ label: `Remove ${what}`, run: () => repair({ remove: [path] }) }];

  if (isInSentence && !problem.is_warning) {
    const isCallout = calloutOf(problem) !== undefined;
    return offer(isCallout ? "this callout" : SENTENCE_KEY_NAMES[sentenceKey], setting);
  }

  const isOptionalKey = table === "scene" && key && !NEEDED_KEYS.includes(key);
  if (isOptionalKey && !problem.is_warning) {
    if (key === "story" && slide) return listStoryRemovals(editor, scene, slide, repair);
    return offer(KEY_NAMES[key] ?? `the setting “${key}”`, setting);
  }

  if (table === "scene" && !slide) return offer("it", [table, scene]);
  if (table === "role" || table === "value") return offer("this setting", setting);
  return [];
}

/** @type {(editor: Editor, scene: string, slide: Slide, repair: ApplyRepair) => Fix[]} */
function listStoryRemovals(editor, scene, slide, repair) {
  // The answers to a question are about the end of the story.
  const remove = () => repair({ remove: [["scene", scene, "story"], ["scene", scene, "guess"]] });
  const what = slide.cells.question ? "the story and its answers" : "the story";
  return [
    { label: `Remove ${what}, and record it again`, run: () => recordAgain(editor, slide, remove) },
    { label: `Remove ${what}`, run: remove },
  ];
}

/** @type {(editor: Editor, slide: Slide, removeStory: () => unknown) => Promise<void>} */
async function recordAgain(editor, slide, removeStory) {
  const { story } = await editor.deck.fetchDetails(slide);
  await removeStory();
  editor.deck.select(slide.key);
  editor.open("Story", `record\n${story.map(({ say }) => say).join("\n")}`);
}

/** @type {(editor: Editor, slide: Slide, scene: string) => void} */
function showCounterexample({ deck }, { key }, scene) {
  const options = { key, then: () => deck.selectAfter(key) };
  deck.edit(({ page }) => ({ do: "add_counterexample", page: page ?? "", scene }), options);
}

/** @type {(editor: Editor, slide: Slide, line: number | null) => void} */
function goToLine(editor, slide, line) {
  editor.deck.select(slide.key);
  editor.open("Protocol", `${line}`);
}
