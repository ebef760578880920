/**
 * The bar at the top. Its buttons have fixed places: texts that change have room of their own.
 *
 * @import { Editor } from "./types.js"
 */
import { make } from "../make.js";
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
  ["bullets", "• List", "List with bullets"],
  ["numbers", "1.", "1. Numbered list"],
  ["link", "Link", "Link (Ctrl+K)"],
  ["formula", "Formula", "Formula in LaTeX"],
  ["code", "Code", "Code"],
  ["table", "Table", "Table"],
  ["columns", "Columns", "Two columns"],
]);
const TABLE_ACTIONS = /** @type {const} */ ([
  ["addRow", "Add a row"],
  ["addColumn", "Add a column"],
  ["removeRow", "Delete this row"],
  ["removeColumn", "Delete this column"],
  ["removeTable", "Delete the table"],
]);

/** @param {Editor} editor */
export function makeToolbar(editor) {
  const { deck, drafts } = editor;
  const title = make("h1", {});
  const saved = make("span", { class: "saved" });
  const undo = button("↶", () => deck.revert("undo"), { title: "Undo (Ctrl+Z)" });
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
    saved.title = deck.isOnline ? "" : "Your changes are kept in this browser until it is back.";
    const isTyping = drafts.all.some(({ error, target }) => !error && target.kind !== "local");
    undo.ariaDisabled = `${!deck.outline?.history.undo && !isTyping}`;
    redo.ariaDisabled = `${!deck.outline?.history.redo}`;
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
  const buttons = FORMATS.map(([command, text, title]) => {
    const made = button(
      text,
      () => {
        const { field } = last.box.isConnected && last.field.can(command) ? last : canvas.text;
        field.focus();
        if (command !== "table") return field.run(command);
        if (!field.can("addRow")) {
          field.run(command);
          return toast("Tab moves through the cells. For more columns, click Table again.");
        }
        openMenu(
          made,
          TABLE_ACTIONS.map(([action, label]) => [label, () => field.run(action)]),
        );
      },
      { title, "data-command": command },
    );
    return made;
  });
  inputs.onSelection = () => {
    last = inputs.focused ?? last;
    FORMATS.forEach(([command], nth) => {
      buttons[nth].ariaPressed = `${!!inputs.focused?.field.isActive(command)}`;
    });
  };
  editor.deck.addEventListener("change", () => (last = inputs.focused ?? canvas.text));
  const image = button("Image", () => chooseImages(editor), { title: "Add an image" });
  return [...buttons.slice(0, 5), image, ...buttons.slice(5)];
}

/** @param {Editor} editor */
function describeSaving({ deck, drafts }) {
  if (!deck.isOnline) return "Offline";
  const unsaved = drafts.all.filter(({ target }) => target.kind !== "local");
  if (unsaved.some(({ error, needsConsent }) => error || needsConsent)) return "Draft kept";
  return unsaved.length || deck.nEdits ? "Saving…" : "Saved";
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
