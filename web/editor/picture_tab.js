/**
 * The tab *Picture*: who takes part, how they look, and what readers may do. Every key of a scene
 * that is not about its story is here.
 *
 * @import { FormKey } from "../api.js"
 * @import { Tab } from "./panel.js"
 * @import { Editor } from "./types.js"
 */
import { make } from "../make.js";
import { offerAnimation } from "./animations.js";
import { protocolFile } from "./deck.js";
import { DIAGRAM_KINDS } from "../diagram_kinds.js";
import { VIEW_KEYS } from "./drafts.js";
import { makeKeyControl } from "./form.js";
import { fold, hint, labelled, redrawer, section, select } from "./widgets.js";

/** @type {[string, string][]} */
const VIEWS = [
  ["", "Shapes"],
  ["lines", "Time lines"],
  ["cards", "Cards"],
  ...DIAGRAM_KINDS,
  ["shapes", "Shapes, never with a chart"],
];
/** What a picture without a protocol consists of. */
const STILL_KEYS = ["registers", "messages", "says", "dead", "lit"];

/** @type {(editor: Editor) => Tab} */
export function makePictureTab(editor) {
  const { deck } = editor;
  const element = make("div", {});
  const redraw = redrawer(element);
  /** A diagram that has been chosen, but lacks the settings without which it cannot be saved. */
  let chosen = "";

  const draw = () => {
    const { slide, current } = deck;
    if (!slide?.scene) return redraw(slide?.key, () => [offerAnimation(editor)]);
    // While a text is typed, the controls stay, even if it changes the choices of others.
    const isTyping =
      element.contains(document.activeElement) &&
      document.activeElement?.matches("textarea, input:not([type=checkbox])");
    if (!current || (isTyping && drawnKey === slide.key)) return;
    drawnKey = slide.key;
    const saved = VIEW_KEYS.find((name) => deck.sceneKey(name)?.value);
    const view = chosen || (saved === "picture" ? `${deck.sceneKey(saved)?.value}` : (saved ?? ""));
    if (chosen === saved) chosen = "";

    const controls = current.form.map(({ path, control }) => [path, control]);
    redraw([slide.key, view, controls], () => drawForm(editor, current.form, view, choose));
  };
  let drawnKey = 0;

  /** @param {string} view */
  const choose = (view) => {
    const scene = `${deck.slide?.scene}`;
    for (const name of VIEW_KEYS) {
      editor.drafts.discard({ kind: "key", slide: deck.selected, path: ["scene", scene, name] });
    }
    chosen = VIEW_KEYS.includes(view) ? view : "";
    if (chosen) return draw();
    const keys = VIEW_KEYS.map(
      (name) =>
        /** @type {[string[], unknown]} */ ([
          ["scene", scene, name],
          (name === "picture" && view) || null,
        ]),
    );
    deck.edit(() => ({ do: "set_keys", keys }));
  };
  return { element, draw, close: () => (chosen = "") };
}

/**
 * @type {(editor: Editor, form: FormKey[], view: string, choose: (view: string) => void) => Node[]}
 */
function drawForm(editor, form, view, choose) {
  const { protocol } = editor.deck.slide ?? {};
  const left = new Set(form.filter(({ path, group }) => path[0] === "scene" && group !== "story"));
  /** @param {string[]} names */
  const take = (names) =>
    [...left].filter((key) => names.includes(key.path[2]) && left.delete(key));
  /** @param {string[]} names */
  const controls = (...names) => take(names).map((key) => makeKeyControl(editor, key));

  if (form.some(({ path }) => path[2] === "rules")) {
    return [section("Figure", ...controls("rules"), ...controls("bookkeeping"))];
  }

  const views = protocol ? VIEWS : VIEWS.filter(([name]) => !name || name === "cards");
  const diagram = take(VIEW_KEYS).filter(({ path }) => path[2] === view);
  const values = form.filter(({ path }) => path[0] === "value");

  return [
    section("Who takes part", ...controls("cast"), ...drawLooks(editor, form)),
    protocol
      ? section("What can happen", ...controls("drive"), ...controls("faults"))
      : section("What the picture shows", ...controls(...STILL_KEYS)),
    section(
      "View",
      labelled("Kind of picture", select(views, view, choose)),
      ...diagram.map((key) => makeKeyControl(editor, key)),
      ...controls("code"),
    ),
    ...(protocol
      ? [
          fold(
            "Lines left out",
            ...controls("without"),
            ...controls("switches"),
            ...controls("with"),
          ),
          fold("Numbers", ...controls("numbers"), ...controls("limits")),
        ]
      : []),
    fold(
      "Values and colours",
      ...controls("show", "fill"),
      ...(values.length
        ? [
            hint("A value has the same colour on all slides."),
            make("div", { class: "fields" }, ...values.map((key) => makeKeyControl(editor, key))),
          ]
        : []),
    ),
    fold(
      "What stands out",
      ...["outline", "hide", "refusals", "callouts"].flatMap((name) => controls(name)),
    ),
    fold(
      "More about the picture",
      ...[...left]
        .filter(({ path }) => path[2] !== "waits")
        .map((key) => makeKeyControl(editor, key)),
    ),
  ];
}

/** @type {(editor: Editor, form: Parameters<typeof drawForm>[1]) => HTMLElement[]} */
function drawLooks(editor, form) {
  const { protocol } = editor.deck.slide ?? {};
  const roles = [...new Set(form.flatMap(({ path }) => (path[0] === "role" ? path[1] : [])))];
  return roles.map((role) =>
    fold(
      `Name and look of “${role}”`,
      ...(protocol ? [makeRenamer(editor, protocol, role)] : []),
      ...form
        .filter(({ path }) => path[0] === "role" && path[1] === role)
        .map((key) => makeKeyControl(editor, key)),
    ),
  );
}

/** @type {(editor: Editor, protocol: string, role: string) => HTMLElement} */
function makeRenamer({ deck }, protocol, role) {
  const input = make("input", { type: "text", value: role, "data-own-undo": "" });
  // Half a name could be that of something else, so it is saved only at the end.
  input.addEventListener("change", () => {
    const name = input.value;
    input.blur();
    deck.edit(() => ({ do: "rename_role", file: protocolFile(protocol), role, name }));
  });
  return labelled("Rename it everywhere (press Enter)", input);
}
