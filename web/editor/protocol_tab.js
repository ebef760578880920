/**
 * The tab *Protocol*: the text of the protocol, its problems, and the reference of its language.
 *
 * @import { CodeEditor } from "./code.js"
 * @import { Tab } from "./panel.js"
 * @import { Editor } from "./types.js"
 *
 * @typedef {{ file: string, text: string, code?: CodeEditor }} Shown the open editor, with the text
 *   that it was last given
 */
import { make } from "../shared/make.js";
import { offerAnimation } from "./animations.js";
import { protocolFile } from "./deck.js";
import {
  findLeftOut, labelOf, labelsLeftOut, leaveOut, makeLeftOutBox, putBack,
} from "./leave_out.js";
import { makeProblemList } from "./problems.js";
import { makeProtocolMenu } from "./protocols.js";
import { SERVER } from "./server.js";
import { button, hint, redrawer, toast } from "./widgets.js";

/** @type {(editor: Editor) => Tab} */
export function makeProtocolTab(editor) {
  const { deck, drafts } = editor;
  const box = make("div", { class: "code" });
  const about = make("p", { class: "hint" });
  const reference = makeReference(editor);
  const offer = make("div", {});
  const redrawOffer = redrawer(offer);

  let shown = /** @type {Shown | undefined} */ (undefined);
  let line = 0;
  /** The slide and the labels that it lacked when the tab was last drawn. */
  let struck = "";

  const leftOut = makeLeftOutBox(editor);
  const { toggle, followCursor, showRule } = makeLineTools(editor, () => shown, box);
  const menu = makeProtocolMenu(editor, () => `${deck.slide?.protocol}`);
  const work = make(
    "div",
    { class: "protocol" },
    make("div", { class: "actions" }, about, toggle, reference.button, menu),
    leftOut.element,
    box,
    makeProblems(editor, () => shown?.file),
  );

  /** @param {string} file */
  const open = (file) => {
    shown?.code?.close();
    const opened = (shown = { file, text: "" });
    const isWanted = () => shown === opened;
    return openFile(editor, opened, box, { onMove: followCursor, isWanted });
  };

  const draw = () => {
    const { slide } = deck;
    const file = slide?.protocol ? protocolFile(slide.protocol) : "";
    work.hidden = !file || !deck.files.has(file);
    redrawOffer([slide?.key, slide?.scene, file], () => (file ? [] : [drawOffer(editor)]));
    if (work.hidden) return;
    if (shown?.file !== file) return void open(file);

    about.textContent = describeUse(editor);
    const text = drafts.read({ kind: "file", file });
    leftOut.draw(`${deck.files.get(file)}`);
    if (!shown.code) return;
    if (text !== shown.text) shown.code.setText((shown.text = text));
    if (line) shown.code.goToLine(line);
    line = 0;
    const labels = labelsLeftOut(editor);
    shown.code.strike(findLeftOut(text, labels));
    if (`${[deck.selected, labels]}` === struck) return;
    struck = `${[deck.selected, labels]}`;
    followCursor();
  };
  return {
    element: make("div", {}, offer, work),
    draw,
    open: (view) => (line = Number(view)),
    close() {
      reference.close();
      showRule(0);
    },
  };
}

/**
 * Makes the button that leaves out the line at the cursor, and shows its rule on the slide.
 * @param {Editor} editor
 * @param {() => Shown | undefined} getShown
 * @param {HTMLElement} box
 */
function makeLineTools(editor, getShown, box) {
  const lineAtCursor = () => getShown()?.code?.currentLine();
  /** The label of that line, if the slide lacks it. */
  const labelAtCursor = () =>
    labelsLeftOut(editor).find((it) => it === labelOf(lineAtCursor()?.text ?? ""));
  const toggleLine = () => {
    const [label, line] = [labelAtCursor(), lineAtCursor()];
    if (label) return putBack(editor, [label]);
    if (editor.drafts.find({ kind: "file", file: `${getShown()?.file}` })?.error) {
      return toast("First correct the protocol, or discard its draft.");
    }
    return line && leaveOut(editor, line.number);
  };
  const toggle = button("Leave this line out", toggleLine, {
    class: "outlined",
    title: "Only this slide then plays the protocol without the line at the cursor",
  });

  /** Shows the rule of a line beside the picture; none for 0. @param {number} detail */
  const showRule = (detail) =>
    editor.frame.document?.defaultView?.dispatchEvent(new CustomEvent("showrule", { detail }));
  const followCursor = () => {
    const text = labelAtCursor() ? "Put this line back" : "Leave this line out";
    if (toggle.textContent !== text) toggle.textContent = text;
    const line = lineAtCursor();
    if (line && box.offsetParent) showRule(/^\s/.test(line.text) ? line.number : 0);
  };
  editor.frame.addEventListener("load", followCursor);
  return { toggle, followCursor, showRule };
}

/**
 * Puts an editor for a file in `box`, unless another file is wanted by the time it has loaded.
 * @type {(editor: Editor, opened: Shown, box: HTMLElement,
 *   host: { onMove: () => void, isWanted: () => boolean }) => Promise<void>}
 */
async function openFile({ deck, drafts }, opened, box, { onMove, isWanted }) {
  const { file } = opened;
  const target = /** @type {const} */ ({ kind: "file", file });
  const { openCode } = await loadCodeEditor();
  if (!isWanted()) return;
  if (!openCode) return toast("The protocol editor could not be loaded. Reload this page.");
  opened.code = openCode(box, (opened.text = drafts.read(target)), {
    ask: async (query, text) =>
      (await deck.ask({ do: "code", file, text: `${text}`, query })).result ?? {},
    onChange: (text) => drafts.write(target, (opened.text = text)),
    onMove,
    revert: (way) => deck.revert(way),
  });
  deck.changed();
}

/**
 * This fails if the server has stopped. Firefox also rejects it, without a reason, if the page is
 * left meanwhile.
 * @type {() => Promise<Partial<typeof import("./code.js")>>}
 */
const loadCodeEditor = () => import(`${new URL(".code.js", SERVER)}`).catch(() => ({}));

/** @param {Editor} editor */
const drawOffer = (editor) =>
  editor.deck.slide?.scene
    ? hint("Nothing plays on this slide. Select one on which a protocol does.")
    : offerAnimation(editor);

/** @param {Editor} editor */
function describeUse({ deck }) {
  const { slide } = deck;
  const users = deck.slides.flatMap((it) =>
    it.protocol === slide?.protocol ? (it.number ?? []) : [],
  );
  const noun = users.length > 1 ? "slides" : "slide";
  const cast = /** @type {{ entries?: [string, unknown][] }?} */ (deck.sceneKey("cast")?.value);
  const counts = cast?.entries?.map(([role, count]) => `${count} × ${role}`).join(", ");
  const here = counts ? `, here with ${counts} (see Picture)` : "";
  return `“${slide?.protocol}” plays on ${noun} ${users.join(", ")}${here}`;
}

/** @type {(editor: Editor, getFile: () => string | undefined) => HTMLElement} */
function makeProblems(editor, getFile) {
  return makeProblemList(
    editor,
    ({ file, isWarning }) =>
      !!file &&
      file === getFile() &&
      // Advice is about the saved text, and its lines may not be those of a draft.
      !(isWarning && editor.drafts.find({ kind: "file", file })?.error),
  );
}

/** @param {Editor} editor */
function makeReference(editor) {
  const reference = make("div", {
    class: "reference",
    tabindex: "0",
    role: "region",
    "aria-label": "Reference of the language",
  });
  /** It is below the slide, so that the protocol keeps all its room. @param {boolean} isShown */
  const showReference = (isShown) => {
    if (isShown) editor.canvas.element.after(reference);
    else reference.remove();
    toggleReference.ariaExpanded = `${isShown}`;
  };
  const toggleReference = button(
    "Language reference",
    async () => {
      showReference(!reference.isConnected);
      if (reference.firstChild) return;
      // The text is the program's own.
      reference.innerHTML = (await editor.deck.ask({ do: "reference" })).html ?? "";
      const links = [...reference.querySelectorAll("h3")].map((heading) =>
        button(`${heading.textContent}`, () => heading.scrollIntoView(), { class: "link" }),
      );
      reference.prepend(make("nav", { "aria-label": "Parts of the reference" }, ...links));
    },
    { class: "outlined", "aria-expanded": "false" },
  );
  return { button: toggleReference, close: () => showReference(false) };
}
