/**
 * *Add an animation*: a small protocol to make one's own, one of the deck, or a lesson's scene.
 *
 * @import { Animation } from "../shared/api.js"
 * @import { Editor, Target } from "./types.js"
 */
import { make } from "../shared/make.js";
import { shape } from "../slide/draw/shape.js";
import { makeProtocolMenu } from "./protocols.js";
import { button, hint, labelled, openDialog, plainText, section, toast } from "./widgets.js";

/**
 * The starters of `crates/edit/editor/src/edit/animation.rs`, each with the points and lines of its
 * icon.
 * @type {[name: string, title: string, note: string, points: number[][], lines: string][]}
 */
const STARTERS = [
  [
    "ask",
    "Client and server",
    "a request and its answer",
    [
      [25, 35],
      [95, 35],
    ],
    "01",
  ],
  [
    "copies",
    "One to many",
    "a leader and its copies",
    [
      [25, 35],
      [95, 11],
      [95, 35],
      [95, 59],
    ],
    "01 02 03",
  ],
  [
    "peers",
    "Peers",
    "everyone talks to everyone",
    [
      [60, 11],
      [92, 35],
      [60, 59],
      [28, 35],
    ],
    "01 12 23 30 02 13",
  ],
  [
    "ring",
    "A ring",
    "each talks to the next",
    [
      [60, 11],
      [92, 35],
      [60, 59],
      [28, 35],
    ],
    "01 12 23 30",
  ],
];

const SEQUENCE_DIAGRAM = [
  "```mermaid",
  "sequenceDiagram",
  "Client->>Server: request",
  "Server-->>Client: answer",
  "```",
].join("\n");

/** What a tab shows on a slide without an animation. @param {Editor} editor */
export const offerAnimation = (editor) =>
  section(
    "Animation",
    hint("Let a story or a protocol play on this slide."),
    button("Add an animation…", () => openAnimations(editor), { class: "outlined" }),
  );

/** @type {(points: number[][], lines: string) => SVGElement} */
function drawIcon(points, lines) {
  const icon = shape("svg", { viewBox: "0 0 120 70", "aria-hidden": "true" });
  const d = lines
    .split(" ")
    .map(([from, to]) => `M${points[+from]}L${points[+to]}`)
    .join("");
  icon.append(shape("path", { d }), ...points.map(([cx, cy]) => shape("circle", { cx, cy, r: 9 })));
  return icon;
}

/** @type {(title: string, note: string, run: () => void, icon?: Node) => HTMLElement} */
function card(title, note, run, icon) {
  const made = button(icon ?? "", run, { class: "card" });
  made.append(make("b", {}, title), make("small", {}, note));
  return made;
}

/** @type {(editor: Editor, animation: Animation, tab: string) => Promise<void>} */
async function add(editor, animation, tab) {
  if (await editor.deck.edit(() => ({ do: "set_animation", ...animation }))) editor.open(tab);
}

/** Adds a slide with the figure of the protocol that is at hand. @param {Editor} editor */
export function addFigure(editor) {
  const { deck, canvas } = editor;
  const name = deck.slide?.protocol ?? deck.outline?.protocols[0];
  if (!name) return toast("First add an animation. Its rules can then be shown as a figure.");
  canvas.addSlide();
  add(editor, { from: "algorithm", name }, "Picture");
}

/** Appends a diagram to the text of the slide, where it is edited. @param {Editor} editor */
function addSequenceDiagram({ deck, drafts, canvas }) {
  if (canvas.isCover || canvas.isPdfPage) canvas.addSlide();
  /** @type {Target} */
  const target = { kind: "cell", slide: deck.selected, column: "subtitle" };
  drafts.write(target, `${drafts.read(target)}\n\n${SEQUENCE_DIAGRAM}`.trimStart());
  toast("Click the diagram to edit its messages.");
}

/** @param {Editor} editor */
function openAnimations(editor) {
  const { deck } = editor;
  /** @type {(animation: Animation, tab: string) => () => void} */
  const choose = (animation, tab) => () => {
    dialog.close();
    add(editor, animation, tab);
  };
  const name = make("input", { type: "text", placeholder: "e.g. heartbeat" });
  const starters = STARTERS.map(([starter, title, note, points, lines]) =>
    card(
      title,
      note,
      () => choose({ from: "starter", starter, name: name.value }, "Protocol")(),
      drawIcon(points, lines),
    ),
  );
  const protocols = deck.outline?.protocols ?? [];
  const own = protocols.map((name) =>
    make(
      "div",
      { class: "own-protocol" },
      card(name, "a protocol of this lesson", choose({ from: "protocol", name }, "Story")),
      makeProtocolMenu(editor, () => name, () => dialog.close()),
    ),
  );
  const figures = protocols.map((name) =>
    card(`Rules of ${name}`, "as a figure", choose({ from: "algorithm", name }, "Picture")),
  );
  const fromLesson = () => {
    dialog.close();
    openLessons(editor, true);
  };

  const dialog = openDialog(
    "Add an animation",
    make("h3", {}, "Start a new protocol. Each of these already plays."),
    labelled("Its name (optional)", name),
    make("div", { class: "cards" }, ...starters),
    make("h3", {}, "Or use one that exists"),
    make(
      "div",
      { class: "cards" },
      ...own,
      card("From a lesson…", "with its story", fromLesson),
      ...figures,
    ),
    ...drawUnusedScenes(editor, choose),
    make("h3", {}, "Or do without a protocol"),
    make(
      "div",
      { class: "cards" },
      card("A story", "you list what happens", choose({ from: "story" }, "Story")),
      card("A sequence diagram", "in Mermaid’s notation", () => {
        dialog.close();
        addSequenceDiagram(editor);
      }),
      card("A still picture", "nothing moves", choose({ from: "still" }, "Picture")),
    ),
  );
  name.focus();
}

/** @type {(editor: Editor, choose: (animation: Animation, tab: string) => () => void) => Node[]} */
function drawUnusedScenes({ deck }, choose) {
  const cards = (deck.outline?.unused_scenes ?? []).map(([name, sentence]) => {
    const run = choose({ from: "scene", name }, sentence ? "Story" : "Picture");
    return card(name, plainText(sentence), run);
  });
  const heading = make("h3", {}, "Or a scene of this lesson that no slide shows");
  return cards.length ? [heading, make("div", { class: "cards" }, ...cards)] : [];
}

/** The lesson from which the author has taken something last, and probably wants more. */
let lastLesson = "";

/**
 * Lists the slides of the lessons, to insert one, or to put only its scene on the selected slide.
 * @type {(editor: Editor, isSceneOnly: boolean) => Promise<void>}
 */
export async function openLessons(editor, isSceneOnly) {
  const { deck } = editor;
  const { lessons = [] } = await deck.ask({ do: "slides" });
  const lists = lessons.map(({ name: lesson, title, slides }) => {
    const offered = slides.filter((slide) => slide.name && (slide.has_scene || !isSceneOnly));
    const items = offered.map(({ name, row }) =>
      button(
        plainText(name),
        () => {
          dialog.close();
          lastLesson = lesson;
          if (isSceneOnly) add(editor, { from: "lesson", lesson, row }, "Story");
          else deck.changeSlide({ take: { lesson, row } });
        },
        { class: "row" },
      ),
    );
    const list = make("details", { name: "lesson" }, make("summary", {}, title), ...items);
    list.open = lesson === lastLesson;
    return list;
  });
  const dialog = openDialog(
    isSceneOnly ? "An animation from a lesson" : "A slide from a lesson",
    ...(lists.length
      ? lists
      : [hint("The lessons are still being loaded. Try again in a moment.")]),
  );
}
