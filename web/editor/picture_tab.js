/**
 * The tab *Picture*: who takes part, how they look, and what readers may do. Every key of a scene
 * that is not about its story is here.
 *
 * @import { FormKey } from "../shared/api.js"
 * @import { Tab } from "./panel.js"
 * @import { Editor } from "./types.js"
 */
import { make } from "../shared/make.js";
import { offerAnimation } from "./animations.js";
import { protocolFile, SCENES_FILE } from "./deck.js";
import { DIAGRAM_KINDS } from "../shared/diagram_kinds.js";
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
  /** The key of the slide whose controls are shown. */
  let drawnKey = 0;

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
    // A diagram has a key of its own. The other views are values of the key `picture`.
    const savedView = saved === "picture" ? `${deck.sceneKey(saved)?.value}` : saved;
    const view = chosen || savedView || "";
    if (chosen === saved) chosen = "";

    const controls = current.form.map(({ path, control }) => [path, control]);
    redraw([slide.key, view, controls], () => drawForm(editor, current.form, view, choose));
  };

  /** @param {string} view */
  const choose = (view) => {
    const scene = `${deck.slide?.scene}`;
    for (const name of VIEW_KEYS) {
      editor.drafts.discard({ kind: "key", slide: deck.selected, path: ["scene", scene, name] });
    }
    chosen = VIEW_KEYS.includes(view) ? view : "";
    if (chosen) return draw();

    /** @type {[path: string[], value: string | null][]} */
    const keys = VIEW_KEYS.map((name) => {
      const value = name === "picture" && view ? view : null;
      return [["scene", scene, name], value];
    });
    deck.edit(() => ({ do: "set_keys", keys }));
  };
  return { element, draw, close: () => (chosen = "") };
}

/**
 * @type {(editor: Editor, form: FormKey[], view: string, choose: (view: string) => void) => Node[]}
 */
function drawForm(editor, form, view, choose) {
  const { protocol } = editor.deck.slide ?? {};
  const keys = new RemainingKeys(editor, form);
  if (form.some((key) => nameOf(key) === "rules")) {
    return [section("Figure", ...keys.draw("rules", "bookkeeping"))];
  }

  const parts = [section("Who takes part", ...keys.draw("cast"), ...drawLooks(editor, form))];
  if (protocol) parts.push(section("What can happen", ...keys.draw("drive", "faults")));
  else parts.push(section("What the picture shows", ...keys.drawInFormOrder(STILL_KEYS)));

  const views = protocol ? VIEWS : VIEWS.filter(([name]) => !name || name === "cards");
  const menu = labelled("Kind of picture", select(views, view, choose));
  const diagramKeys = keys.take(VIEW_KEYS).filter((key) => nameOf(key) === view);
  parts.push(section("View", menu, ...drawControls(editor, diagramKeys), ...keys.draw("code")));

  if (protocol) {
    parts.push(fold("Lines left out", ...keys.draw("without", "switches", "with")));
    parts.push(fold("Numbers", ...keys.draw("numbers", "limits")));
  }

  const shownValues = keys.drawInFormOrder(["show", "fill"]);
  parts.push(fold("Values and colours", ...shownValues, ...drawColours(editor, form)));
  parts.push(fold("What stands out", ...keys.draw("outline", "hide", "refusals", "callouts")));

  // The tab *Story* shows this key as part of a game.
  keys.take(["waits"]);
  parts.push(fold("More about the picture", ...keys.drawRest()));
  return parts;
}

/** The keys of the scene that no section has taken yet, so that none is shown twice. */
class RemainingKeys {
  #editor;
  #keys;

  /** @param {Editor} editor @param {FormKey[]} form */
  constructor(editor, form) {
    this.#editor = editor;
    this.#keys = keysOfTable(form, "scene").filter(({ group }) => group !== "story");
  }

  /** Removes the keys with these names, and returns them. @param {string[]} names */
  take(names) {
    const taken = this.#keys.filter((key) => names.includes(nameOf(key)));
    this.#keys = this.#keys.filter((key) => !taken.includes(key));
    return taken;
  }

  /** Takes keys, and draws them in the order given. @param {string[]} names */
  draw(...names) {
    return drawControls(this.#editor, names.flatMap((name) => this.take([name])));
  }

  /** Takes keys, and draws them in the order of the server's form. @param {string[]} names */
  drawInFormOrder(names) {
    return drawControls(this.#editor, this.take(names));
  }

  drawRest() {
    return drawControls(this.#editor, this.#keys);
  }
}

/** @type {(form: FormKey[], table: "scene" | "role" | "value") => FormKey[]} */
const keysOfTable = (form, table) => form.filter(({ path }) => path[0] === table);

/** The `cast` of `scene.vote.cast`. @param {FormKey} key */
const nameOf = ({ path }) => path[2];

/** The `voter` of `role.voter.shape`. @param {FormKey} key */
const roleOf = ({ path }) => path[1];

/** @type {(editor: Editor, keys: FormKey[]) => Node[]} */
const drawControls = (editor, keys) => keys.map((key) => makeKeyControl(editor, key));

/** @type {(editor: Editor, form: FormKey[]) => HTMLElement[]} */
function drawColours(editor, form) {
  const keys = keysOfTable(form, "value");
  if (!keys.length) return [];
  return [
    hint("A value has the same colour on all slides."),
    make("div", { class: "fields" }, ...drawControls(editor, keys)),
  ];
}

/** @type {(editor: Editor, form: FormKey[]) => HTMLElement[]} */
function drawLooks(editor, form) {
  const { protocol } = editor.deck.slide ?? {};
  const keys = keysOfTable(form, "role");
  const roles = [...new Set(keys.map(roleOf))];
  return roles.map((role) => {
    const controls = drawControls(editor, keys.filter((key) => roleOf(key) === role));
    controls.unshift(makeRenamer(editor, protocol ? protocolFile(protocol) : SCENES_FILE, role));
    return fold(`Name and look of “${role}”`, ...controls);
  });
}

/** @type {(editor: Editor, file: string, role: string) => HTMLElement} */
function makeRenamer({ deck }, file, role) {
  const input = make("input", { type: "text", value: role, "data-own-undo": "" });
  // Half a name could be that of something else, so it is saved only at the end.
  input.addEventListener("change", () => {
    const name = input.value;
    input.blur();
    deck.edit(() => ({ do: "rename_role", file, role, name }));
  });
  return labelled("Rename it everywhere (press Enter)", input);
}
