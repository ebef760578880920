/**
 * Renames and deletes the protocols of a lesson.
 *
 * @import { Editor } from "./types.js"
 */
import { make } from "../shared/make.js";
import { protocolFile } from "./deck.js";
import { button, labelled, openDialog, openMenu, toast } from "./widgets.js";

/** @type {(editor: Editor, protocol: string) => void} */
function askForName({ deck, drafts }, protocol) {
  const input = make("input", { type: "text", value: protocol, "data-own-undo": "" });
  const rename = () => {
    dialog.close();
    // A draft would stay behind under the old name.
    if (drafts.find({ kind: "file", file: protocolFile(protocol) })?.error) {
      return toast("First correct or discard the draft of this protocol.");
    }
    deck.edit(() => ({ do: "rename_protocol", protocol, name: input.value }));
  };
  input.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || event.isComposing) return;
    event.preventDefault();
    rename();
  });
  const dialog = openDialog(
    "Rename the protocol",
    labelled("Its name", input),
    make("p", { class: "actions" }, button("Rename", rename, { class: "main" })),
  );
  dialog.classList.add("small");
  input.focus();
  input.select();
}

/** @type {(editor: Editor, protocol: string) => Promise<void>} */
async function deleteProtocol({ deck }, protocol) {
  const count = deck.slides.filter((it) => it.protocol === protocol).length;
  if (!(await deck.edit(() => ({ do: "delete_protocol", protocol })))) return;
  const where = count === 1 ? "one slide" : `${count} slides`;
  const message = `Deleted “${protocol}”${count ? ` and its animation on ${where}` : ""}.`;
  toast(message, button("Undo", () => deck.revert("undo")));
}

/**
 * Makes the button with the menu for a protocol. `before` is called before either action.
 * @type {(editor: Editor, getName: () => string, before?: () => void) => HTMLElement}
 */
export function makeProtocolMenu(editor, getName, before) {
  /** @param {typeof askForName} action */
  const run = (action) => () => {
    const name = getName();
    before?.();
    action(editor, name);
  };
  const open = () =>
    openMenu(made, [
      ["Rename…", run(askForName)],
      ["Delete", run(deleteProtocol), "Its slides keep their texts"],
    ]);
  const made = button("⋯", open, { title: "Rename or delete the protocol", class: "outlined" });
  return made;
}
