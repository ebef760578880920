/**
 * Leaves a line of the protocol out on one slide, says what goes with it, and searches at once for
 * what then breaks.
 *
 * @import { ViolationSearch } from "../shared/api.js"
 * @import { Editor } from "./types.js"
 *
 * @typedef {object} LeftOutPart a range within one line of a protocol
 * @property {number} from
 * @property {number} to
 * @property {boolean} isBelow whether it only goes along with a line above it
 *
 * @typedef {{ indent: number, isIf: boolean }} Block a line that takes those below it along
 */
import { make } from "../shared/make.js";
import { button, hint, redrawer, toast } from "./widgets.js";

/** The titles that `crates/edit/editor/src/edit/leave_out.rs` and `putBack` write. */
const GENERATED_TITLE = /^Without (`.*`|some lines)$/;

/** A line without its comment and the contents of its strings. @param {string} line */
const codeOf = (line) => line.replace(/"[^"]*"/g, '""').replace(/#.*/, "");
/** @param {string} line */
const indentOf = (line) => line.search(/\S/);
/** The label of a line, unless it is `off`. @param {string} line */
export const labelOf = (line) => /@([\w-]+)\s*$/.exec(codeOf(line))?.[1];

/** The labels of the lines that the selected slide lacks. @param {Editor} editor */
export const labelsLeftOut = ({ deck }) =>
  /** @type {string[]} */ (deck.sceneKey("without")?.value ?? []);

/**
 * The parts of a protocol that these labels leave out, as offsets. A line takes those below it
 * along, and an `if` its `else`. Of a register, only `durable` goes, and of the first line of a
 * rule only the guard, if it has one.
 * @type {(text: string, labels: string[]) => LeftOutPart[]}
 */
export function findLeftOut(text, labels) {
  /** @type {LeftOutPart[]} */
  const parts = [];
  /** @type {Block | undefined} */
  let block;
  let nextOffset = 0;
  for (const line of text.split("\n")) {
    const offset = nextOffset;
    nextOffset += line.length + 1;
    const code = codeOf(line);
    if (!code.trim()) continue;

    const indent = indentOf(line);
    if (block && continuesBlock(block, indent, code)) {
      parts.push({ from: offset + indent, to: offset + line.length, isBelow: true });
      continue;
    }

    block = undefined;
    const label = `${labelOf(line)}`;
    if (!labels.includes(label)) continue;

    const modifier = findModifier(line);
    if (modifier) {
      const from = offset + line.indexOf(modifier);
      parts.push({ from, to: from + modifier.length, isBelow: false });
    } else {
      block = { indent, isIf: /^\s*(else )?if\b/.test(code) };
      const beforeLabel = line.slice(0, line.lastIndexOf(`@${label}`)).trimEnd();
      parts.push({ from: offset + indent, to: offset + beforeLabel.length, isBelow: false });
    }
  }
  return parts;
}

/** @type {(editor: Editor, line: number) => Promise<void>} */
export async function leaveOut(editor, line) {
  const { deck } = editor;
  const key = deck.selected;
  const nSlides = deck.slides.length;
  const showCopy = () => {
    if (deck.slides.length === nSlides) return;
    deck.selectAfter(key);
    toast("That slide keeps its story. This copy of it plays without the line.");
  };
  await deck.edit(({ page }) => ({ do: "leave_out", page: `${page}`, line }), { then: showCopy });
}

/** @type {(editor: Editor, labels: string[]) => Promise<boolean>} */
export async function putBack(editor, labels) {
  const { deck, drafts } = editor;
  const options = { key: deck.selected, group: drafts.openGroup() };
  /** @type {string[]} */
  let others = [];
  const isBack = await deck.edit(({ scene }) => {
    others = labelsLeftOut(editor).filter((label) => !labels.includes(label));
    // The run that Synod has found may no longer exist.
    return setKeys(scene, { without: others.length ? others : null, find: null });
  }, options);

  await deck.edit(({ cells }) => {
    const before = cells.title ?? "";
    if (!isBack || !GENERATED_TITLE.test(before)) return undefined;
    const text = others.length ? "Without some lines" : "With every line";
    return { do: "set_cell", column: "title", before, text };
  }, options);
  return isBack;
}

/**
 * Makes the box that says what breaks without the lines that the selected slide lacks.
 * @param {Editor} editor
 */
export function makeLeftOutBox(editor) {
  const { deck } = editor;
  const element = make("div", { class: "left-out", role: "status" });
  const redraw = redrawer(element);
  /** The last search and its subject. @type {{ about: string, outcome?: ViolationSearch }} */
  let search = { about: "" };

  /** @param {string} about */
  const start = (about) => {
    search = { about };
    const own = search;
    deck.enqueue(async () => {
      const { slide } = deck;
      if (search !== own || !slide) return;
      const response = await deck.ask({ do: "violation", slide: slide.id, page: `${slide.page}` });
      own.outcome = response.outcome ?? { is: "failed", why: "the lesson has errors" };
      deck.changed();
    });
  };

  /** @param {string} text the saved protocol */
  const draw = (text) => {
    // Until the details of the slide are there, the box stays as it is.
    if (!deck.current) return;
    const labels = labelsLeftOut(editor);
    element.hidden = !labels.length;
    if (element.hidden) return;

    const setup = ["cast", "limits", "start", "with"].map((key) => deck.sceneKey(key)?.value);
    const about = JSON.stringify([deck.selected, labels, text, setup]);
    if (about !== search.about && !deck.nEdits) start(about);
    const outcome = about === search.about ? search.outcome : undefined;

    // These keys decide which step is offered next.
    const areUnset = ["find", "story", "dare"].map((key) => !deck.sceneKey(key)?.value);
    redraw([about, outcome, areUnset], () => drawOutcome(editor, text, labels, outcome));
  };
  return { element, draw };
}

/** @type {(block: Block, indent: number, code: string) => boolean} */
function continuesBlock(block, indent, code) {
  const isElse = block.isIf && indent === block.indent && /^\s*else\b/.test(code);
  return indent > block.indent || isElse;
}

/** The guard or the `durable` that goes while the rest of its line stays. @param {string} line */
function findModifier(line) {
  const guard = /^\s*(?:on|action) .*?\b(when .*?)\s*@/.exec(line)?.[1];
  return guard ?? /\bdurable\b/.exec(codeOf(line))?.[0];
}

/** @type {(editor: Editor, text: string, labels: string[], outcome?: ViolationSearch) => Node[]} */
function drawOutcome(editor, text, labels, outcome) {
  const isOneLine = findLeftOut(text, labels).filter(({ isBelow }) => !isBelow).length < 2;
  const without = isOneLine ? "Without this line" : "Without these lines";
  const verdict = outcome ? describe(outcome, without) : "Searching…";

  const actions = outcome ? offerNextStep(editor, outcome) : [];
  const backLabel = isOneLine ? "Put it back" : "Put them back";
  actions.push(button(backLabel, () => putBack(editor, labels), { class: "outlined" }));
  return [
    make("p", { class: outcome?.is ?? "" }, verdict),
    ...describeLinesBelow(text, labels),
    make("div", { class: "actions" }, ...actions),
  ];
}

/** @type {(editor: Editor, claim: string, faults: string[] | null) => void} */
function showRun({ deck, frame }, claim, faults) {
  frame.nextRun = "";
  deck.edit(({ scene }) => setKeys(scene, { find: claim, code: true, ...(faults && { faults }) }));
}

/** @type {(outcome: ViolationSearch, without: string) => string} */
function describe(outcome, without) {
  if (outcome.is === "broken") return `${without}, ${outcome.what}`;
  if (outcome.is === "failed") return `${without}, a run fails: ${outcome.why}.`;
  if (outcome.is === "no_claims") return "Nothing can break yet: the protocol has no claim.";
  const count = outcome.count.toLocaleString("en");
  if (outcome.is_random) return `Nothing breaks, in ${count} random runs.`;
  if (!outcome.is_complete) return `Nothing breaks, in the first ${count} states.`;
  return `Nothing breaks, in ${count} ${outcome.count === 1 ? "state" : "states"}.`;
}

/** @type {(editor: Editor, outcome: ViolationSearch) => Node[]} */
function offerNextStep(editor, outcome) {
  const { deck } = editor;
  if (outcome.is === "no_claims") {
    const open = () => editor.open("Story", "never");
    return [button("Say what must never happen…", open, { class: "main" })];
  }
  if (outcome.is !== "broken" || deck.sceneKey("story")?.value || deck.sceneKey("dare")?.value) {
    return [];
  }
  if (deck.sceneKey("find")?.value) {
    return [hint("The slide shows this run. Step through with Next.")];
  }
  const show = () => showRun(editor, outcome.claim, outcome.faults);
  return [button("Show this run?", show, { class: "main" })];
}

/** @type {(text: string, labels: string[]) => Node[]} */
function describeLinesBelow(text, labels) {
  const parts = findLeftOut(text, labels);
  const count = parts.filter(({ isBelow }) => isBelow).length;
  if (!count) return [];
  const goes = `The ${count === 1 ? "line below it goes" : `${count} lines below it go`}, too.`;
  const isIf = parts.some(({ from, isBelow }) => !isBelow && text.startsWith("if ", from));
  const advice = " To leave out only the check, split the rule in two: one that begins with “when”"
    + " and the condition for the normal case, and below it one for the other case.";
  return [hint(isIf ? goes + advice : goes)];
}

/** @type {(scene: string | null, values: object) => any} */
const setKeys = (scene, values) => ({
  do: "set_keys",
  keys: Object.entries(values).map(([key, value]) => [["scene", `${scene}`, key], value]),
});
