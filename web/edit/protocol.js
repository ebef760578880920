/**
 * Puts an editor in the place of the protocol beside the picture.
 *
 * @import { Draft } from "../api.js"
 * @import { Desk } from "./desk.js"
 * @import { Live } from "./types.js"
 */
import { make } from "../make.js";
import { stored } from "../stored.js";
import { button, island } from "./desk.js";
import { trackDraft } from "./drafts.js";
import { CODE } from "./style.js";

/** Where the cursor is in a protocol. The page is loaded again after each change. */
const CURSOR = "synod-edits-cursor";

/**
 * Offers to change a protocol where the page lists it. Returns how to take the editor away.
 * @type {(live: Live, desk: Desk, file: string, listing: HTMLElement) => { close: () => void }}
 */
export function editProtocol(live, desk, file, listing) {
  const { host, root } = island(CODE);
  listing.after(host);

  /** @type {{ text: () => string, cursor: () => number, close: () => void } | undefined} */
  let code;
  let before = "";
  /** @type {Draft | null} */
  let draft = null;
  const discard = button("Discard the draft", async () => {
    if (draft) await desk.ask({ do: "discard_draft", id: draft.id });
    code?.close();
    code = undefined;
    live.reload();
  });
  const save = async () => {
    const text = code?.text() ?? before;
    const answer = await desk.ask({ do: "save_file", file, before, text });
    desk.take(answer);
    draft = answer.error ? answer.draft ?? draft : null;
    discard.hidden = !draft;
    if (answer.saved === undefined) return;
    before = text;
    stored(CURSOR, code?.cursor() ?? "");
    if (live.isOld) live.reload();
  };

  const open = async () => {
    offer.remove();
    const { openCode } = await import(`${new URL(".code.js", live.server)}`);
    const saved = await desk.ask({ do: "file", file });
    draft = saved.draft;
    before = draft?.before ?? saved.text ?? "";
    discard.hidden = !draft;
    if (draft) desk.take({ type: "error", error: draft.error });
    /** @type {import("./code.js").Ask} */
    const ask = async (query, text) =>
      (await desk.ask({ do: "code", file, text: `${text}`, query })).result ?? {};
    listing.hidden = true;
    root.append(make("div", {}, button("Save", save), " Ctrl+S ", discard));
    code = openCode(root, draft?.text ?? before, Number(stored(CURSOR)) || 0, ask, save);
  };
  const offer = button("✎ Change the protocol", open);
  root.append(offer);
  if (stored(CURSOR)) open();

  trackDraft(host, { isUnsaved: () => !!code && code.text() !== before });
  return {
    close: () => {
      stored(CURSOR, "");
      code?.close();
      host.remove();
      listing.hidden = false;
    },
  };
}
