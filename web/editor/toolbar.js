/**
 * The bar at the top. Its buttons have fixed places: texts that change have room of their own.
 *
 * @import { CommandName } from "./text/commands.js"
 * @import { TextField } from "./text/index.js"
 * @import { Editor } from "./types.js"
 */
import { markBusy } from "../shared/busy.js";
import { make } from "../shared/make.js";
import { openExportMenu } from "./export.js";
import { chooseImages } from "./images.js";
import { openPresentMenu } from "./present.js";
import { listProblems, openProblems } from "./problems.js";
import { IN_STUDIO } from "./server.js";
import { button, openMenu, plainText, toast } from "./widgets.js";

/** The command, the text and the name of each button that formats. */
const FORMATS = /** @type {const} */ ([
  ["bold", "B", "Bold (Ctrl+B)"],
  ["italic", "I", "Italic (Ctrl+I)"],
  ["highlight", "H", "Highlight"],
  ["bullets", "• List", "List with bullets"],
  ["numbers", "1.", "1. Numbered list"],
  ["link", "Link", "Link (Ctrl+K)"],
  ["formula", "Formula", "Formula in LaTeX"],
  ["code", "Code", "Code"],
  ["table", "Table", "Table"],
  ["columns", "Columns", "Columns"],
]);
/** @typedef {[command: CommandName, label: string, note?: string][]} Actions */

/**
 * What a button offers while the cursor is in its table, its code or its columns.
 * @type {Partial<Record<CommandName, Actions>>}
 */
const ACTIONS = {
  table: [
    ["addRow", "Add a row"],
    ["addColumn", "Add a column"],
    ["removeRow", "Delete this row"],
    ["removeColumn", "Delete this column"],
    ["removeTable", "Delete the table"],
  ],
  code: [
    ["codeOptions", "Language and highlighted lines…"],
    ["markLines", "Highlight the selected lines"],
    ["markLinesLater", "Highlight them at a further step"],
    ["code", "Make it ordinary text"],
  ],
  columns: [
    ["insertColumn", "Add a column"],
    ["widths", "Widths…"],
    ["textAbove", "Write above the columns"],
    ["textBelow", "Write below the columns"],
    ["dissolveColumn", "Remove this column", "Its text stays."],
    ["dissolveColumns", "Remove all columns", "Their text stays."],
  ],
};
/** What a button says when it has made something that it has more actions for. */
const TIPS = /** @type {Partial<Record<CommandName, string>>} */ ({
  table: "Tab moves through the cells. For more columns, click Table again.",
  code: "For a language and highlighted lines, click Code.",
  columns: "For more columns, widths or text below them, click Columns again.",
});
/** @type {Actions} */
const MORE = [
  ["heading", "Subheading"],
  ["small", "Small text"],
  ["pause", "Pause before this", "It appears at the next step."],
  ["codeBlock", "Block of code"],
  ["pseudocode", "Pseudocode"],
  ["note", "Blue box: note"],
  ["tip", "Green box: tip"],
  ["important", "Purple box: important"],
  ["warning", "Orange box: warning"],
  ["caution", "Red box: caution"],
  ["removeBox", "Remove the box", "Its text stays."],
];

/** @param {Editor} editor */
export function makeToolbar(editor) {
  const { deck, drafts } = editor;
  const title = make("h1", {});
  const saved = make("span", { class: "saved" });
  // A refused setting is not part of the deck's history, but it is the last thing that was done.
  const takeBack = () =>
    drafts.refusedSetting ? drafts.discard(drafts.refusedSetting) : deck.revert("undo");
  const undo = button("↶", takeBack, { title: "Undo (Ctrl+Z)" });
  const redo = button("↷", () => deck.revert("redo"), { title: "Redo (Ctrl+Y)" });
  const checks = button("", () => openProblems(editor), { class: "checks" });
  const exports = button("Export ▾", () => openExportMenu(editor, exports), { class: "outlined" });
  const present = button("▶ Present", () => openPresentMenu(editor, present), { class: "main" });
  const back = button("←", () => leave(editor), {
    title: IN_STUDIO ? "All lessons" : "Close the editor",
  });

  const draw = () => {
    document.title = title.textContent = plainText(deck.outline?.settings.title ?? "Synod");
    saved.textContent = describeSaving(editor);
    markBusy("saving", saved.textContent === SAVING);
    saved.title = deck.isOnline ? "" : "Your changes are kept in this browser until it is back.";
    const isTyping = drafts.all.some(({ error, target }) => !error && target.kind !== "local");
    const canUndo = deck.outline?.history.undo || isTyping || drafts.refusedSetting;
    undo.ariaDisabled = `${!canUndo && !deck.revertInTool}`;
    redo.ariaDisabled = `${!deck.outline?.history.redo && !deck.revertInTool}`;
    [checks.textContent, checks.dataset.state] = describeChecks(editor);
  };
  deck.follow(draw);

  const tools = make(
    "div",
    { class: "tools", role: "group", "aria-label": "Editing" },
    undo,
    redo,
    ...makeFormatButtons(editor),
  );
  // The cursor stays in the text.
  tools.addEventListener("mousedown", (event) => event.preventDefault());
  return make(
    "header",
    { class: "toolbar" },
    make("div", { class: "deck" }, back, title, saved),
    tools,
    make("div", { class: "finish" }, checks, exports, present),
  );
}

/** @param {Editor} editor */
function makeFormatButtons(editor) {
  const { inputs, canvas } = editor;
  /** The field that had the cursor last, which it keeps when the keyboard goes to a button. */
  let last = canvas.text;
  /** @type {(command: CommandName, use: (field: TextField) => void) => void} */
  const withField = (command, use) => {
    const fits = last.field.can(command) || last.field.isActive(command);
    const { field, target } = last.box.isConnected && fits ? last : canvas.text;
    if (!target() && canvas.isPdfPage) {
      return toast("This slide is a page of a PDF. To change it, import the PDF again.");
    }
    field.focus();
    // Undo takes back the button alone, and not what was typed just before.
    editor.deck.flush();
    editor.drafts.openGroup();
    use(field);
  };
  const buttons = FORMATS.map(([command, text, title]) => {
    const run = () => withField(command, (field) => runOrOffer(field, command, made));
    const made = button(text, run, { title, "data-command": command });
    return made;
  });
  const more = button("More ▾", () => withField("small", (field) => offer(field, MORE, more)), {
    title: "Subheadings, small text, pauses, pseudocode and boxes",
  });
  inputs.onSelection = () => {
    last = inputs.focused ?? last;
    FORMATS.forEach(([command], nth) => {
      buttons[nth].ariaPressed = `${!!inputs.focused?.field.isActive(command)}`;
    });
  };
  editor.deck.addEventListener("change", () => (last = inputs.focused ?? canvas.text));
  const image = button("Image", () => chooseImages(editor), { title: "Add an image" });
  return [...buttons.slice(0, 6), image, ...buttons.slice(6), more];
}

/** @type {(field: TextField, command: CommandName, anchor: Element) => void} */
function runOrOffer(field, command, anchor) {
  const actions = ACTIONS[command];
  const hasActions = () => !!actions && field.can(actions[0][0]);
  if (actions && hasActions()) return offer(field, actions, anchor);
  field.run(command);
  if (hasActions()) toast(`${TIPS[command]}`);
}

/**
 * Opens a menu with the actions that are possible at the cursor.
 * @type {(field: TextField, actions: Actions, anchor: Element) => void}
 */
function offer(field, actions, anchor) {
  const possible = actions.filter(([command]) => field.can(command));
  openMenu(
    anchor,
    possible.map(([command, label, note]) => [
      actions === MORE && field.isActive(command) ? `${label} ✓` : label,
      () => field.run(command),
      note,
    ]),
  );
}

const SAVING = "Saving…";

/** @param {Editor} editor */
function describeSaving({ deck, drafts }) {
  if (!deck.isOnline) return "Offline";
  const unsaved = drafts.all.filter(({ target }) => target.kind !== "local");
  if (unsaved.some(({ error, needsConsent }) => error || needsConsent)) return "Draft kept";
  return unsaved.length || deck.nEdits ? SAVING : "Saved";
}

/** @type {(editor: Editor) => [text: string, state: string]} */
function describeChecks(editor) {
  const all = listProblems(editor);
  const nErrors = all.filter(({ isWarning }) => !isWarning).length;
  const search = editor.deck.status?.search;
  /** @type {(count: number, noun: string) => string} */
  const counted = (count, noun) => `${count} ${noun}${count === 1 ? "" : "s"}`;

  if (nErrors) return [counted(nErrors, "problem"), "error"];
  if (search?.is === "running") return ["Checking runs…", "running"];
  if (search?.is === "stopped") return ["Not fully checked", "warning"];
  return all.length ? [counted(all.length, "hint"), "warning"] : ["✓ All checks pass", "fine"];
}

/** Goes to the studio's lessons, or to the slide as readers see it. @param {Editor} editor */
async function leave({ deck }) {
  deck.flush();
  // Drafts stay in the browser, so there is no need to wait for a server that is away.
  if (deck.isOnline) await deck.enqueue(async () => {});
  if (IN_STUDIO) parent.postMessage("close", location.origin);
  else location.href = deck.pathOf(deck.slide) || "./";
}
