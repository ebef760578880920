/**
 * The tab *Story*: the sentences of a slide, its question or its game, and the tools that make
 * them.
 *
 * @import { StoryBeat } from "../api.js"
 * @import { Tab } from "./panel.js"
 * @import { Editor, Slide } from "./types.js"
 *
 * @typedef {object} Tool something that takes the whole tab for a while
 * @property {HTMLElement} element
 * @property {() => void} stop
 */
import { make } from "../make.js";
import { offerAnimation } from "./animations.js";
import { drawExercise, startExercise } from "./exercise.js";
import { makeKeyControl } from "./form.js";
import { prepareGame, startClaim, startOpening } from "./moment.js";
import { listBuildProblems, toSentence } from "./problems.js";
import { startQuestion } from "./question.js";
import { RECORDING, startRecorder } from "./recorder.js";
import { button, fold, hint, labelled, redrawer, section, toast } from "./widgets.js";

const WITHOUT_PROTOCOL = "This story has no protocol. Its steps are written in scenes.toml.";

/** @type {StoryBeat} */
const NEW_BEAT = { say: "…", does: [], until: [], changes: [], is_unchecked: false, happens: [] };

/** Whether a key belongs to the sentence at the position `path[3]`. @param {string[]} path */
const isOfSentence = (path) => path.length > 3;

/** @type {(editor: Editor) => Tab} */
export function makeStoryTab(editor) {
  const { deck, drafts, frame } = editor;
  const list = make("div", {});
  const element = make("div", {}, list);
  const redraw = redrawer(list);
  /** @type {Tool | undefined} */
  let tool;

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
    if (!slide || note)
      return redraw([slide?.key, slide?.scene, note], () => [
        slide?.scene ? hint(note) : offerAnimation(editor),
      ]);
    if (!current) return redraw("loading", () => []);
    const steps = current.story.map((beat) => ({ ...beat, say: "" }));
    const answers = current.texts.filter(({ called }) => called.startsWith("answer ")).length;
    // A sentence's first callout is saved while it is typed, which must not replace its field.
    const keys = current.form
      .filter(({ group }) => group === "story")
      .map(({ path, control, value }) => [control, !isOfSentence(path) && value === null]);
    const isUnfinished = !!drafts.find({ kind: "local", slide: slide.key, name: RECORDING });
    const hasDraft = !!drafts.find({ kind: "local", slide: slide.key, name: "exercise" });
    const resume = () => button("Continue your exercise", () => open("exercise"), { class: "row" });
    redraw([slide.key, steps, answers, keys, isUnfinished, hasDraft, listAdvice(editor)], () => [
      ...(hasDraft ? [resume()] : []),
      ...(slide.protocol
        ? drawStory(editor, slide, current.story, isUnfinished, open)
        : [section("Story", drawBeats(editor, current.story), hint(WITHOUT_PROTOCOL))]),
    ]);
    markBeat();
  };
  const markBeat = () =>
    list
      .querySelectorAll(".beats > li")
      .forEach((item, index) => item.classList.toggle("current", index + 1 === frame.beat));
  frame.addEventListener("update", markBeat);
  list.addEventListener("change", untickOtherMoments, true);
  return { element, draw, open, close };
}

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

/**
 * @type {(editor: Editor, slide: Slide, story: StoryBeat[], isUnfinished: boolean,
 *   open: (view: string) => void) => Node[]}
 */
function drawStory(editor, slide, story, isUnfinished, open) {
  const { deck, frame } = editor;
  if (deck.sceneKey("exercise")?.value) return [drawExercise(editor)];
  const isGame = !!deck.sceneKey("dare")?.value;
  const hasQuestion = !!deck.sceneKey("guess")?.value;
  const keepRun = () => {
    const { run } = frame;
    frame.nextRun = "";
    deck.edit(({ page }) => ({ do: "record_story", page: `${page}`, run }));
  };
  const record = isUnfinished
    ? "● Go on recording"
    : story.length
      ? "● Record a new story"
      : "● Record a story";
  const told = section(
    "Story",
    story.length
      ? drawBeats(editor, story)
      : hint("Play the protocol, and say what happens. Readers then step through your sentences."),
    make(
      "p",
      { class: "actions" },
      button(record, () => open("record"), { class: "main" }),
      ...(story.length
        ? []
        : [
            button("Keep this run", keepRun, {
              class: "outlined",
              title: "Turns what you have just played into a story, in the protocol’s words",
            }),
          ]),
    ),
    ...(story.some((beat) => beat.is_unchecked) ? [offerCheck(editor, slide)] : []),
  );

  /** @type {[string, string][]} */
  const tools = [
    ["question", "Ask a question"],
    ["game", "Make it a game"],
    ["homework", "Make it homework"],
    ["exercise", "Make it an exercise"],
    ["never", "This must never happen"],
    ["possible", "This can always still happen"],
    ["opening", "Start the slide here"],
  ];
  const isDone = { question: hasQuestion || isGame, homework: deck.sceneKey("homework")?.value };
  const offered = tools.filter(([name]) => !isDone[/** @type {"question"} */ (name)]);
  const shownKeys = isGame ? ["exercise", "dare", "never", "homework", "solution"] : ["exercise"];
  const others =
    deck.current?.form.filter(
      ({ group, path }) => group === "story" && !isOfSentence(path) && !shownKeys.includes(path[2]),
    ) ?? [];
  return [
    ...(isGame ? [drawGame(editor)] : [told]),
    ...(hasQuestion ? [drawQuestion(editor, slide, open)] : []),
    section(
      "More to do",
      ...offered.map(([name, label]) => button(label, () => open(name), { class: "row" })),
    ),
    fold("All settings of the story", ...others.map((key) => makeKeyControl(editor, key))),
  ];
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

/** Whether a text or a callout of the selected slide could not be saved. @param {Editor} editor */
const hasRefusedDraft = ({ deck, drafts }) =>
  drafts.all.some(
    ({ target, error }) =>
      error &&
      (target.kind === "field" || (target.kind === "key" && isOfSentence(target.path))) &&
      target.slide === deck.selected,
  );

/** @type {(editor: Editor, story: StoryBeat[]) => HTMLElement} */
function drawBeats(editor, story) {
  const { deck, frame, inputs } = editor;
  const slide = deck.selected;
  /** @param {(beats: StoryBeat[]) => unknown} change */
  const rearrange = (change) => {
    // A draft knows its sentence only by its number.
    if (hasRefusedDraft(editor))
      return toast("First correct or discard the sentence that could not be saved.");
    deck.edit(({ page }) => {
      const before = deck.current?.story ?? story;
      const after = [...before];
      change(after);
      return { do: "set_story", page: `${page}`, before, story: after };
    });
  };

  const items = story.map(({ say, happens, changes }, index) => {
    const label = `sentence ${index + 1}`;
    const checked = `Checked: ${changes.join("; ")}`;
    const { box, field } = inputs.rich(() => ({ kind: "field", slide, label, nth: 0 }), {
      format: say.includes("\n") ? "block" : "line",
      label: `Sentence ${index + 1}`,
    });
    if (focusAfterAdding === index) {
      focusAfterAdding = -1;
      queueMicrotask(() => field.focus("all"));
    }
    /** @param {number} to */
    const move = (to) => rearrange((beats) => beats.splice(to, 0, ...beats.splice(index, 1)));
    const add = () => {
      focusAfterAdding = index + 1;
      rearrange((beats) => beats.splice(index + 1, 0, NEW_BEAT));
    };
    const tools = [
      ...(index ? [button("↑", () => move(index - 1), { title: "Earlier" })] : []),
      ...(story[index + 1] ? [button("↓", () => move(index + 1), { title: "Later" })] : []),
      button("+", add, { title: "New sentence after this one" }),
      button("✕", () => rearrange((beats) => beats.splice(index, 1)), {
        title: "Remove this sentence, and what happens during it",
      }),
    ];
    const keys = deck.current?.form.filter(({ path }) => path[3] === `${index}`) ?? [];
    const item = make(
      "li",
      {},
      box,
      make("small", {}, happens.join(" ") || "Nothing happens."),
      ...(changes.length ? [make("small", { class: "checked" }, checked)] : []),
      ...listAdvice(editor)
        .filter(([sentence]) => sentence === index)
        .map(([, message]) => make("small", { class: "advice" }, ...toSentence(message))),
      ...keys.map((key) => makeKeyControl(editor, key)),
      make("div", { class: "beat-tools" }, ...tools),
    );
    for (const name of ["focusin", "click"]) {
      item.addEventListener(name, ({ target }) => {
        // The current sentence is taller, so a pressed button would move away before its click.
        // `:active` would miss it in Firefox, which moves the focus first.
        if (name === "focusin" && /** @type {Element} */ (target).matches("button:hover")) return;
        if (frame.beat !== index + 1) frame.goToBeat(index + 1);
      });
    }
    return item;
  });
  return make("ol", { class: "beats" }, ...items);
}

/** A question is about one moment, so choosing another takes the earlier choice back first. */
function untickOtherMoments(/** @type {any} */ { target, currentTarget }) {
  const ticked = ':is([data-key="story.ask"], [data-key="story.preview"]) :checked';
  const boxes = [...currentTarget.querySelectorAll(ticked)];
  if (!boxes.includes(target)) return;
  for (const box of boxes.filter((it) => it !== target)) {
    // A click would also select its sentence.
    box.checked = false;
    box.dispatchEvent(new Event("change"));
  }
}

/**
 * The hints about sentences of the selected slide.
 * @type {(editor: Editor) => [sentence: number | null, message: string][]}
 */
const listAdvice = (editor) =>
  listBuildProblems(editor)
    .filter((it) => it.is_warning && it.setting[1] === editor.deck.slide?.scene)
    .map(({ sentence, message }) => [sentence, message]);

/** The index of a sentence that is being added. */
let focusAfterAdding = -1;

/** @type {(editor: Editor, slide: Slide, open: (view: string) => void) => HTMLElement} */
function drawQuestion({ deck, drafts, inputs }, { key, scene }, open) {
  const question = inputs.rich(() => ({ kind: "cell", slide: key, column: "question" }), {
    format: "line",
    label: "Question",
  });
  const tables = /** @type {[string, unknown][][]} */ (deck.sceneKey("guess")?.value);
  const answers = tables.map((entries, index) => {
    const label = `answer ${index + 1}`;
    // With several conditions, only the build knows which one holds.
    const isRight = entries.length > 1 && tables.filter((it) => it.length > 1).length === 1;
    return labelled(
      `Answer ${index + 1}${isRight ? " (right)" : ""}`,
      inputs.rich(() => ({ kind: "field", slide: key, label, nth: 0 }), { format: "line", label })
        .box,
    );
  });
  const remove = async () => {
    const options = { group: drafts.openGroup(), remove: [["scene", `${scene}`, "guess"]] };
    const isRemoved = await deck.edit(
      ({ cells }) => ({
        do: "set_cell",
        column: "question",
        before: cells.question ?? "",
        text: "",
      }),
      options,
    );
    if (isRemoved)
      toast(
        "Removed the question and its answers.",
        button("Undo", () => deck.revert("undo")),
      );
  };
  return section(
    "Question",
    labelled("Question", question.box),
    ...answers,
    make(
      "p",
      { class: "actions" },
      button("Change the answers…", () => open("question"), { class: "outlined" }),
      button("Remove the question", remove, { class: "outlined" }),
    ),
  );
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
