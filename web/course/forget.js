/** Removes all that the browser has stored about a reader of some decks. */
import { COURSE } from "../shared/links.js";

/** A key that belongs to a folder: `synod-homework /raft/ …`, or `synod-run /raft/3.html`. */
const KEY_WITH_FOLDER = /^synod-\w+ (\/(?:\S*\/)?)/;

/** @param {(folder: string) => boolean} isOurs */
export function forgetReader(isOurs) {
  for (const storage of [localStorage, sessionStorage]) {
    for (const key of Object.keys(storage)) {
      const [, folder] = KEY_WITH_FOLDER.exec(key) ?? [];
      if (folder && isOurs(folder)) storage.removeItem(key);
    }
  }
  localStorage.removeItem(`synod-student ${COURSE}`);
  localStorage.removeItem("synod-student");

  // Format 1 does not say whose homework it is, so that stays while another deck may need it.
  const keys = Object.keys(localStorage);
  if (keys.some((key) => key.startsWith("synod-progress "))) return;
  for (const key of keys.filter((it) => /^synod-(homework|solved) \w/.test(it))) {
    localStorage.removeItem(key);
  }
}
