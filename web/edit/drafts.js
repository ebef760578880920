/**
 * Tracks typed text that is not saved yet, so that leaving the page does not lose it.
 *
 * @typedef {object} Draft
 * @property {() => boolean} isUnsaved whether it has text that no request has taken yet
 * @property {() => Promise<unknown>} [save] missing if only the author decides when to save
 */

/** @type {Map<Element, Draft>} */
const drafts = new Map();

/** The drafts whose elements are still on the page. */
const current = () => [...drafts].flatMap(([element, draft]) => element.isConnected ? draft : []);

/** @type {(element: Element, draft: Draft) => void} */
export function trackDraft(element, draft) {
  drafts.set(element, draft);
}

export const hasUnsavedText = () => current().some((draft) => draft.isUnsaved());

/**
 * Saves the text of a field whenever the author leaves it. Returns a function that does so at once;
 * with `true`, it does so even if the text is unchanged.
 * @type {(field: HTMLTextAreaElement, write: (typed: string) => Promise<boolean>)
 *   => (isForced?: boolean) => Promise<void>}
 */
export function saveOnChange(field, write) {
  /** The text that is saved, and the one that is saved or on its way. */
  let [saved, sent] = [field.value, field.value];
  let saving = Promise.resolve();
  const save = (isForced = false) => {
    const typed = field.value;
    if (typed === sent && !isForced) return saving;
    sent = typed;
    saving = saving.then(async () => {
      if (await write(typed)) saved = typed;
      else if (sent === typed) sent = saved;
    });
    return saving;
  };
  field.addEventListener("change", () => save());
  trackDraft(field, { isUnsaved: () => field.value !== sent, save });
  return save;
}

addEventListener("beforeunload", (event) => {
  if (hasUnsavedText()) event.preventDefault();
});

// The studio sends this event before it closes or packs a lesson, and waits for the promises.
addEventListener("synod-save", (event) => {
  /** @type {CustomEvent} */ (event).detail.push(...current().map((draft) => draft.save?.()));
});
