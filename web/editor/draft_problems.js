/**
 * Turns a draft that cannot be saved into entries of the list of problems.
 *
 * @import { Problem } from "../shared/api.js"
 * @import { ApplyRepair, Entry, Fix } from "./problem_entry.js"
 * @import { Draft, Editor } from "./types.js"
 *
 * @typedef {Pick<Entry, "slide" | "from"> & { file?: string }} Place where a draft was typed
 */
import { joinRepairs, protocolFile, SCENES_FILE } from "./deck.js";
import { REMOVED_LABEL } from "./drafts.js";
import { calloutOf, deduplicate, describeProblem, parseSetting } from "./problem_entry.js";
import { toast } from "./widgets.js";

/** The keys of a scene that are about one run of its protocol. */
const KEYS_OF_A_RUN = ["story", "find", "demo", "guess", "dare", "start"];

/** @type {(editor: Editor, draft: Draft) => Entry[]} */
export function describeDraft(editor, draft) {
  const { deck, drafts } = editor;
  const { target, error } = draft;
  const text = target.kind === "local" ? listTexts(draft.text) : draft.text;
  const slide = "slide" in target ? deck.find(target.slide) : undefined;
  const file = target.kind === "file" ? target.file : undefined;
  const discard = () => drafts.discard(target);

  const isStuck = error || draft.needsConsent || (target.kind === "local" && text);
  const isRemoved = target.kind === "field" && target.label === REMOVED_LABEL;
  if ("slide" in target && (!slide || isRemoved) && isStuck) {
    const fixes = [
      { label: "Put it on a new slide", run: () => moveToNewSlide(editor, target, text) },
      { label: "Discard it", run: discard },
    ];
    const place = slide ? "text in" : "slide on";
    return [{ message: `The ${place} which you typed this is gone.`, quote: text, fixes }];
  }

  if (draft.needsConsent) {
    const message = `This text for ${file ?? "the lesson"} has not been saved yet.`;
    const fixes = [
      { label: "Save it", run: () => drafts.retry(draft, { needsConsent: false, remove: [] }) },
      { label: "Discard it", run: discard },
    ];
    return [{ message, quote: text, slide, from: deck.selected, fixes }];
  }

  if (!error) return [];
  const place = { slide, file, from: file ? undefined : (slide?.key ?? deck.selected) };
  if (error.kind === "conflict") {
    const message = "This text was also changed elsewhere. There, it now says:";
    const { current, merged } = error;
    // Only the words that both have changed are chosen. A value that is no text has no words.
    /** @param {boolean} isOwn */
    const choose = (isOwn) => {
      if (merged !== null) return drafts.retry(draft, { choice: { current, isOwn } });
      return isOwn ? drafts.retry(draft, { before: current }) : discard();
    };
    const fixes = [
      { label: "Keep mine", run: () => choose(true) },
      { label: "Use the other one", run: () => choose(false) },
    ];
    return [{ message, ...place, quote: current, fixes }];
  }
  return describeRefusal(editor, draft, error.problems, place);
}

/** What an author has typed into a recording or a question. @param {string} json */
function listTexts(json) {
  const { sentences = [], typed, question, answers = [] } = JSON.parse(json);
  const said = sentences.map((/** @type {{ say: string }} */ { say }) => say);
  return [...said, typed, question, ...answers].filter(Boolean).join("\n\n");
}

/** @type {(editor: Editor, target: Draft["target"], text: string) => void} */
function moveToNewSlide({ deck, drafts }, target, text) {
  deck.addSlide();
  const column = target.kind === "cell" ? target.column : "subtitle";
  drafts.write({ kind: "cell", slide: deck.selected, column }, text);
  drafts.discard(target);
}

/** @type {(editor: Editor, draft: Draft, problems: Problem[], place: Place) => Entry[]} */
function describeRefusal(editor, draft, problems, place) {
  // If only the name of a role has changed, all problems have that one cause.
  const rename = offerRename(editor, draft, place);
  const entries = rename
    ? [rename]
    : deduplicate(problems).map((problem) => describeReason(editor, draft, problem, place));

  const last = entries[entries.length - 1];
  last.note = "Your draft is kept. The slides show the last version that worked.";
  last.fixes.push({ label: "Discard the draft", run: () => editor.drafts.discard(draft.target) });
  return entries;
}

/** @type {(editor: Editor, draft: Draft, place: Place) => Entry | undefined} */
function offerRename({ deck, drafts }, { target, before, text }, place) {
  const isOfServices = target.kind === "key" && target.path[2] === "cast" && !place.slide?.protocol;
  const file = isOfServices ? SCENES_FILE : place.file;
  if (!file) return undefined;
  const renamed = isOfServices ? findRenamedService(before, text) : findRenamedRole(before, text);
  if (!renamed) return undefined;

  const { role, name } = renamed;
  const discard = () => drafts.discard(target);
  const run = () => deck.edit(() => ({ do: "rename_role", file, role, name }), { then: discard });
  return {
    message: `The rest of the lesson still says \`${role}\`.`,
    ...place,
    fixes: [{ label: `Rename “${role}” to “${name}” everywhere`, run }],
  };
}

/**
 * A role and its new name, if only the line that declares it differs.
 * @type {(before: string, after: string) => { role: string, name: string } | undefined}
 */
function findRenamedRole(before, after) {
  const oldLines = before.split("\n");
  const newLines = after.split("\n");
  const changed = [...oldLines.keys()].filter((index) => oldLines[index] !== newLines[index]);
  if (oldLines.length !== newLines.length || changed.length !== 1) return undefined;

  const [index] = changed;
  const role = declaredRole(oldLines[index]);
  const name = declaredRole(newLines[index]);
  return role && name && role !== name ? { role, name } : undefined;
}

/** The same for two versions of a cast, as JSON. @type {typeof findRenamedRole} */
function findRenamedService(before, after) {
  /** @type {[string, number][][]} */
  const [old, now] = [before, after].map((json) => JSON.parse(json)?.entries ?? []);
  const changed = [...old.keys()].filter((index) => `${old[index]}` !== `${now[index]}`);
  if (old.length !== now.length || changed.length !== 1) return undefined;

  const [[role, oldCount], [name, count]] = [old[changed[0]], now[changed[0]]];
  return name && count === oldCount ? { role, name } : undefined;
}

/** @param {string} line */
const declaredRole = (line) => /^role (\w+)/.exec(line)?.[1];

/**
 * Describes one of the problems for which a draft was refused.
 * @type {(editor: Editor, draft: Draft, problem: Problem, place: Place) => Entry}
 */
function describeReason(editor, draft, problem, { slide, file, from }) {
  /** @type {ApplyRepair} */
  const retry = (repair) => editor.drafts.retry(draft, joinRepairs(draft, repair));
  const entry = describeProblem(editor, problem, retry);

  const correction = offerCorrection(editor, draft, problem);
  const copy = offerCopy(editor, problem, file, entry.slide);
  const otherScene = offerOtherScene(editor, draft, problem);
  entry.fixes.unshift(...[correction, copy, otherScene].flatMap((fix) => fix ?? []));
  // The last clause says how to use that scene in the files.
  if (problem.other_scene) entry.remedy = entry.remedy?.replace(/;[^;]*$/, "");
  return { ...entry, slide: entry.slide ?? slide, from, file: file ?? entry.file };
}

/**
 * The fix for a story that does not fit a new cast, if another scene has one that does.
 * @type {(editor: Editor, draft: Draft, problem: Problem) => Fix | undefined}
 */
function offerOtherScene({ deck, drafts }, { target }, problem) {
  const name = problem.other_scene;
  const isOfCast =
    target.kind === "key" && target.path.join() === `scene,${parseSetting(problem).scene},cast`;
  if (!name || !isOfCast) return undefined;

  const then = () => {
    drafts.discard(target);
    toast(`This slide now shows “${name}”. Check the numbers in its text.`);
  };
  const options = { key: target.slide, then };
  return {
    label: `Use the scene “${name}”`,
    run: () => deck.edit(() => ({ do: "set_animation", from: "scene", name }), options),
  };
}

/**
 * The fix for a run that a changed protocol no longer has, such as the bug that it repairs.
 * @type {(editor: Editor, problem: Problem, file: string | undefined, slide: Entry["slide"])
 *   => Fix | undefined}
 */
function offerCopy({ deck, drafts }, problem, file, slide) {
  const { scene, key } = parseSetting(problem);
  const protocol = slide?.protocol;
  if (!protocol || protocolFile(protocol) !== file) return undefined;
  if (!KEYS_OF_A_RUN.includes(key)) return undefined;

  const then = () => {
    drafts.retryRefused();
    // The author is working on the original.
    const other = deck.slides.find((it) => it.protocol === protocol && it.scene !== scene);
    if (other && deck.selected === slide.key) deck.select(other.key);
    toast("That slide now has a copy of the protocol from before your change.");
  };
  return {
    label: "Keep both: this slide plays the protocol as it was",
    run: () => deck.edit(() => ({ do: "copy_protocol", protocol, scene }), { then }),
  };
}

/**
 * The fix for a misspelt word, if it is clear what was meant.
 * @type {(editor: Editor, draft: Draft, problem: Problem) => Fix | undefined}
 */
function offerCorrection({ drafts }, draft, problem) {
  if (!problem.replacement) return undefined;
  const { word, candidates } = problem.replacement;
  // Several candidates are just all names that there are.
  if (candidates.length !== 1 || !isMisspeltIn(draft, problem, word)) return undefined;

  const [candidate] = candidates;
  return {
    label: `Write “${candidate}”`,
    run: () => drafts.write(draft.target, correctText(draft, problem, word, candidate)),
  };
}

/**
 * Whether the misspelt word is in this draft, rather than elsewhere in the lesson.
 * @type {(draft: Draft, problem: Problem, word: string) => boolean}
 */
function isMisspeltIn({ target, text }, problem, word) {
  if (calloutOf(problem)) {
    const calloutsPath = problem.setting.slice(0, -1);
    return target.kind === "key" && target.path.join() === calloutsPath.join();
  }
  if (target.kind === "key") return false;
  if (target.kind === "file" && target.file !== problem.file) return false;
  return text.includes(word);
}

/** @type {(draft: Draft, problem: Problem, word: string, replacement: string) => string} */
function correctText({ target, text }, problem, word, replacement) {
  const line = target.kind === "file" ? problem.line : null;
  const callout = calloutOf(problem);
  if (!callout) return replaceWord(text, line, word, replacement);

  // The word may also be in the text of a callout, or in another target.
  const corrected = replaceWord(callout, line, word, replacement);
  return text.replace(startOfCallout(callout), () => startOfCallout(corrected));
}

/** How the callout for a target begins in the JSON of a draft. @param {string} target */
const startOfCallout = (target) => `[${JSON.stringify(target)},`;

/**
 * Replaces a whole word once: in the line with this number, or else in the first that has it.
 * @type {(text: string, lineNumber: number | null, word: string, replacement: string) => string}
 */
function replaceWord(text, lineNumber, word, replacement) {
  const escaped = word.replace(/\W/g, "\\$&");
  const pattern = new RegExp(`(?<!\\w)${escaped}(?!\\w)`);
  const lines = text.split("\n");
  const index = lineNumber ? lineNumber - 1 : lines.findIndex((line) => pattern.test(line));
  if (lines[index] === undefined) return text;

  lines[index] = lines[index].replace(pattern, () => replacement);
  return lines.join("\n");
}
