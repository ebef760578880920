/** Removes what the browser has stored about a reader of some decks. */
import { COURSE } from "../shared/links.js";

/** A key that belongs to a folder: `synod-homework /raft/ …`, or `synod-run /raft/3.html`. */
const KEY_WITH_FOLDER = /^synod-\w+ (\/(?:\S*\/)?)/;

const HOMEWORK_KEY = /^synod-(homework|earlier|solved|student) /;

/** @type {(isOurs: (folder: string) => boolean, keepsHomework: boolean) => void} */
export function forgetReader(isOurs, keepsHomework) {
  for (const storage of [localStorage, sessionStorage]) {
    for (const key of Object.keys(storage)) {
      const [, folder] = KEY_WITH_FOLDER.exec(key) ?? [];
      const isKept = keepsHomework && HOMEWORK_KEY.test(key);
      if (folder && isOurs(folder) && !isKept) storage.removeItem(key);
    }
  }
  if (keepsHomework) return;

  localStorage.removeItem(`synod-student ${COURSE}`);
  localStorage.removeItem("synod-student");

  // Format 1 does not say whose homework it is, so that stays while another deck may need it.
  const keys = Object.keys(localStorage);
  if (keys.some((key) => key.startsWith("synod-progress "))) return;
  for (const key of keys.filter((it) => /^synod-(homework|solved) \w/.test(it))) {
    localStorage.removeItem(key);
  }
}
