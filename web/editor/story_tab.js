/**
 * The tab *Story*: the sentences of a slide, its question or its game, and the tools that make
 * them.
 *
 * @import { StoryBeat } from "../shared/api.js"
 * @import { Tab } from "./panel.js"
 * @import { Editor, Slide } from "./types.js"
 *
 * @typedef {object} Tool something that takes the whole tab for a while
 * @property {HTMLElement} element
 * @property {() => void} stop
 *
 * @typedef {(view: string) => void} OpenTool
 */
import { make } from "../shared/make.js";
import { offerAnimation } from "./animations.js";
import { drawExercise, startExercise } from "./exercise.js";
import { makeKeyControl } from "./form.js";
import { prepareGame, startClaim, startOpening } from "./moment.js";
import { startQuestion } from "./question.js";
import { RECORDING, startRecorder } from "./recorder.js";
import {
  countPendingBeats, drawBeats, followTypedBeat, isOfSentence, listAdvice, markCurrentBeat,
  untickOtherMoments,
} from "./story_beats.js";
import { button, fold, hint, labelled, redrawer, section, toast } from "./widgets.js";

/** The labels of the buttons under “More to do”, by the names of their tools. */
const TOOL_LABELS = {
  question: "Ask a question",
  game: "Make it a game",
  homework: "Make it homework",
  exercise: "Make it an exercise",
  never: "This must never happen",
  possible: "This can always still happen",
  opening: "Start the slide here",
};

/** @type {(editor: Editor) => Tab} */
export function makeStoryTab(editor) {
  const { deck, frame } = editor;
  const list = make("div", {});
  const element = make("div", {}, list);
  const redraw = redrawer(list);
  /** @type {Tool | undefined} */
  let tool;
  /** How often texts have moved, which the rest of the signature may not show. */
  let nMoves = 0;

  const close = () => {
    const old = tool;
    tool = undefined;
    old?.element.remove();
    old?.stop();
    list.hidden = false;
  };
  const finish = () => {
    close();
    deck.changed();
    list.querySelector("button")?.focus({ preventScroll: true });
  };
  /** @param {string} view the name of a tool, and in further lines what it begins with */
  const open = async (view) => {
    const [name, ...lines] = view.split("\n");
    if (!(await prepareTool(editor, name))) return;
    close();
    tool = startTool(editor, name, lines, finish);
    list.hidden = true;
    element.append(tool.element);
    if (!document.activeElement?.closest(".canvas")) tool.element.querySelector("button")?.focus();
  };

  const draw = () => {
    const { slide, current } = deck;
    const note = explainMissingStory(editor);
    if (!slide || note) {
      const drawNote = () => [slide?.scene ? hint(note) : offerAnimation(editor)];
      return redraw([slide?.key, slide?.scene, note], drawNote);
    }
    if (!current) return redraw("loading", () => []);
    const signature = [nMoves, signatureOf(editor, slide, current)];
    redraw(signature, () => drawTab(editor, slide, current.story, open));
    markCurrentBeat(editor, list);
  };
  deck.followTexts(({ key, hasMoves, follow }) => {
    if (!hasMoves || key !== deck.selected) return;
    nMoves += 1;
    followTypedBeat(editor, list, follow);
  });
  frame.addEventListener("update", () => markCurrentBeat(editor, list));
  list.addEventListener("change", untickOtherMoments, true);
  return { element, draw, open, close };
}

/**
 * The tab is drawn anew when this changes. It leaves out the texts that are typed into the tab.
 * @type {(editor: Editor, slide: Slide, details: NonNullable<Editor["deck"]["current"]>)
 *   => unknown[]}
 */
function signatureOf(editor, slide, { story, texts, form }) {
  const steps = story.map((beat) => ({ ...beat, say: "" }));
  const nAnswers = texts.filter(({ label }) => label.startsWith("answer ")).length;
  // A sentence's first callout is saved while it is typed, which must not replace its field.
  const keys = form
    .filter(({ group }) => group === "story")
    .map(({ path, control, value }) => [control, !isOfSentence(path) && value === null]);
  const unfinished = [RECORDING, "exercise"].map((name) => hasDraft(editor, slide, name));
  return [slide.key, steps, nAnswers, keys, unfinished, listAdvice(editor), countPendingBeats()];
}

/** @type {(editor: Editor, slide: Slide, name: string) => boolean} */
const hasDraft = ({ drafts }, { key }, name) => !!drafts.find({ kind: "local", slide: key, name });

/**
 * Returns whether a tool has to start.
 * @type {(editor: Editor, name: string) => Promise<boolean>}
 */
async function prepareTool(editor, name) {
  if (name !== "game" && name !== "homework") return true;
  if (name === "game" || !editor.deck.sceneKey("dare")?.value) return prepareGame(editor);
  makeHomework(editor);
  return false;
}

/** Homework is a game without hints. @param {Editor} editor */
function makeHomework({ deck }) {
  deck.edit(({ scene }) => deck.sceneKey("dare")?.value
    ? { do: "set_keys", keys: [[["scene", `${scene}`, "homework"], true]] }
    : undefined);
}

/** Says why the selected slide cannot have a story, or nothing. @param {Editor} editor */
function explainMissingStory({ deck }) {
  if (deck.slide?.hidden) return "Show this slide to edit its story.";
  if (!deck.slide?.page || !(deck.slide.protocol || deck.sceneKey("story")?.value))
    return "Nothing plays on this slide, so it has no story.";
  const isChallenge = ["dare", "exercise"].some((key) => deck.sceneKey(key)?.value);
  return deck.outline?.has_stories === false && !isChallenge
    ? "Stories are off in this deck. You can turn them on in the tab Slide."
    : "";
}

/** @type {(editor: Editor, name: string, lines: string[], finish: () => void) => Tool} */
function startTool(editor, name, lines, finish) {
  if (name === "record") return startRecorder(editor, lines, finish);
  if (name === "question") return startQuestion(editor, finish);
  if (name === "exercise") return startExercise(editor, finish);
  if (name === "opening") return startOpening(editor, finish);
  if (name === "homework") {
    return startClaim(editor, "game", () => {
      finish();
      makeHomework(editor);
    });
  }
  return startClaim(editor, /** @type {"never"} */ (name), finish);
}

/** @type {(editor: Editor, slide: Slide, story: StoryBeat[], open: OpenTool) => Node[]} */
function drawTab(editor, slide, story, open) {
  const { deck } = editor;
  const parts = [];
  if (hasDraft(editor, slide, "exercise")) {
    parts.push(button("Continue your exercise", () => open("exercise"), { class: "row" }));
  }
  if (!slide.protocol) {
    const where = hint(
      "This story has no protocol. Edit its sentences here, and what happens in each step " +
        `in the file scenes.toml, under [scene.${slide.scene}].`,
    );
    return [...parts, section("Story", where, drawBeats(editor, story))];
  }
  if (deck.sceneKey("exercise")?.value) return [...parts, drawExercise(editor)];

  const isGame = !!deck.sceneKey("dare")?.value;
  parts.push(isGame ? drawGame(editor) : drawStory(editor, slide, story, open));
  if (deck.sceneKey("guess")?.value) parts.push(drawQuestion(editor, slide, open));
  return [...parts, offerTools(editor, open), drawOtherKeys(editor, isGame)];
}

/** @type {(editor: Editor, slide: Slide, story: StoryBeat[], open: OpenTool) => HTMLElement} */
function drawStory(editor, slide, story, open) {
  let recordLabel = story.length ? "● Record a new story" : "● Record a story";
  if (hasDraft(editor, slide, RECORDING)) recordLabel = "● Go on recording";
  const record = button(recordLabel, () => open("record"), { class: "main" });

  if (!story.length) {
    const keep = button("Keep this run", () => keepRun(editor), {
      class: "outlined",
      title: "Turns what you have just played into a story, in the protocol’s words",
    });
    return section(
      "Story",
      hint("Play the protocol, and say what happens. Readers then step through your sentences."),
      make("p", { class: "actions" }, record, keep),
    );
  }

  const parts = [drawBeats(editor, story), make("p", { class: "actions" }, record)];
  if (story.some((beat) => beat.is_unchecked)) parts.push(offerCheck(editor, slide));
  return section("Story", ...parts);
}

/** @param {Editor} editor */
function keepRun({ deck, frame }) {
  const { run } = frame;
  frame.nextRun = "";
  deck.edit(({ page }) => ({ do: "record_story", page: `${page}`, run }));
}

/** @type {(editor: Editor, open: OpenTool) => HTMLElement} */
function offerTools({ deck }, open) {
  const tools = new Map(Object.entries(TOOL_LABELS));
  if (deck.sceneKey("guess")?.value || deck.sceneKey("dare")?.value) tools.delete("question");
  if (deck.sceneKey("homework")?.value) tools.delete("homework");
  const rows = [...tools].map(([name, label]) => button(label, () => open(name), { class: "row" }));
  return section("More to do", ...rows);
}

/** @type {(editor: Editor, isGame: boolean) => HTMLElement} */
function drawOtherKeys(editor, isGame) {
  const shownElsewhere = ["exercise"];
  if (isGame) shownElsewhere.push("dare", "never", "homework", "solution");

  const form = editor.deck.current?.form ?? [];
  const others = form.filter(({ group, path }) => {
    const [, , name] = path;
    return group === "story" && !isOfSentence(path) && !shownElsewhere.includes(name);
  });
  return fold("All settings of the story", ...others.map((key) => makeKeyControl(editor, key)));
}

/** @type {(editor: Editor, slide: Slide) => HTMLElement} */
function offerCheck({ deck }, { scene }) {
  const then = () => toast("From now on, Synod checks the values that these sentences change.");
  const accept = () => deck.edit(() => ({ do: "accept_story", scene: `${scene}` }), { then });
  return make(
    "div",
    {},
    hint("Are these sentences true? Then Synod can check the values that they change."),
    make("p", { class: "actions" }, button("Accept the story", accept, { class: "outlined" })),
  );
}

/** @type {(editor: Editor, slide: Slide, open: OpenTool) => HTMLElement} */
function drawQuestion(editor, slide, open) {
  const { deck, inputs } = editor;
  const { key } = slide;
  const question = inputs.rich(() => ({ kind: "cell", slide: key, column: "question" }), {
    format: "line",
    label: "Question",
  });

  const tables = /** @type {[string, unknown][][]} */ (deck.sceneKey("guess")?.value);
  // An answer has its text, and perhaps a condition. With several conditions, only the build knows
  // which one holds.
  const withCondition = tables.filter((entries) => entries.length > 1);
  const rightAnswer = withCondition.length === 1 ? withCondition[0] : undefined;
  // The tool for questions writes one condition for the right answer, and would drop any other.
  const canRewrite = !!rightAnswer?.every(([name]) => ["say", "when", "right"].includes(name));
  const answers = tables.map((answer, index) => {
    const label = `answer ${index + 1}`;
    const box =
      inputs.listItem({ kind: "field", slide: key, label, nth: 0 }, { format: "line", label });
    return labelled(`Answer ${index + 1}${answer === rightAnswer ? " (right)" : ""}`, box);
  });

  return section(
    "Question",
    labelled("Question", question.box),
    ...answers,
    make(
      "p",
      { class: "actions" },
      canRewrite
        ? button("Change the answers…", () => open("question"), { class: "outlined" })
        : hint("Their conditions are under “All settings of the story”."),
      button("Remove the question", () => removeQuestion(editor, slide), { class: "outlined" }),
    ),
  );
}

/** @type {(editor: Editor, slide: Slide) => Promise<void>} */
async function removeQuestion({ deck, drafts }, { scene }) {
  const options = { group: drafts.openGroup(), remove: [["scene", `${scene}`, "guess"]] };
  const isRemoved = await deck.edit(
    ({ cells }) => ({ do: "set_cell", column: "question", before: cells.question ?? "", text: "" }),
    options,
  );
  if (!isRemoved) return;
  toast("Removed the question and its answers.", button("Undo", () => deck.revert("undo")));
}

/** @param {Editor} editor */
function drawGame(editor) {
  const { deck } = editor;
  const isHomework = !!deck.sceneKey("homework")?.value;
  const names = ["dare", "waits", "never", "homework", ...(isHomework ? ["solution"] : [])];
  const keys = names.flatMap((name) => deck.sceneKey(name) ?? []);
  const grading = [
    hint("Students hand in a link. Grade a table with the columns “id” and “link” like this:"),
    make("p", {}, make("code", {}, `synod grade ${deck.slide?.scene} links.csv`)),
  ];
  const end = () =>
    deck.edit(({ scene }) => ({
      do: "set_keys",
      keys: [
        [["scene", `${scene}`, "drive"], "auto"],
        ...keys.map(({ path }) => /** @type {[string[], null]} */ ([path, null])),
      ],
    }));
  return section(
    isHomework ? "Homework" : "Game",
    hint("Readers click actors, and decide which message arrives next. Try it on the slide."),
    ...keys.map((key) => makeKeyControl(editor, key)),
    ...(isHomework ? grading : []),
    button("Remove the game", end, { class: "outlined" }),
  );
}
