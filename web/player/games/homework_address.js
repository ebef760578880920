/**
 * Reads homework from the browser's address, and marks the entries in its history that hold the
 * student's own work.
 *
 * @typedef {object} HomeworkLink
 * @property {string} id the student whose work it holds
 * @property {string} [run] the moves, as the fragment of an ordinary link
 * @property {string} [fingerprint] identifies the version of the task that they were made in
 */
import { changeAddress } from "../../shared/address.js";
import { fill, word } from "../../shared/words.js";
import { say } from "../../reader/say.js";
import { hereName, isAbove, tellTalk } from "../../reader/talk.js";
import { readHandIn } from "./hand_in.js";
import { MOVE_MS } from "../simulation/moves.js";
import { loadOwnId } from "./student_id.js";

/** A deck in one file shows its slides in a frame, which has no address. */
const isSingleFile = location.href.startsWith("about:srcdoc");
const addressWindow = findAddressWindow();

/**
 * Reads the address if it is a link to hand in, and says what is wrong with it, or whose it is.
 * @param {string} ownId
 * @param {(id: string) => string} fingerprintOf identifies the version that a student gets
 * @returns {HomeworkLink | undefined}
 */
export function readHomeworkLink(ownId, fingerprintOf) {
  const { hash } = new URL(readAddress());
  if (!hash.includes("#homework=")) return undefined;

  const link = readHandIn(hash, MOVE_MS);
  if (!link) {
    say(word("damaged_link"));
    // With the empty ID, nobody else's saved run is taken for that of the link.
    return { id: "" };
  }

  if (link.fingerprint !== fingerprintOf(link.id)) say(word("other_version"));
  else if (link.id !== ownId) say(fill(word("run_of_student"), link));
  return link;
}

/** Whether the address is a link to a run that names no student. */
export const hasOrdinaryLink = () => /#(run|play)=/.test(location.hash);

/** A link is only read while the page loads, so another one has to load it again. */
export function reloadOnHomeworkLink() {
  addressWindow.onhashchange = ({ newURL }) => {
    if (newURL.includes("#homework=")) addressWindow.location.reload();
  };
}

/** Returns the address of this slide, without any run. */
export function slideAddress() {
  const page = readAddress().replace(/#.*/, "");
  return isSingleFile ? `${page}#${hereName()}` : page;
}

/**
 * Marks the current entry of the history, if the ID is that of whoever uses this browser.
 * @param {string} id
 */
export function markOwnHomework(id) {
  if (isAbove && id === loadOwnId()) tellTalk({ do: "homework" });

  const { history } = addressWindow;
  if (isOwnEntry() || id !== loadOwnId()) return;
  changeAddress("replaceState", { ...history.state, isOwnHomework: true }, undefined, history);
}

/** Whether this page has written the address, unlike that of a link that somebody has opened. */
export const isOwnEntry = () => !!addressWindow.history.state?.isOwnHomework;

/** After *Clear my progress*, the browser's Back button must not bring the homework back. */
export function forgetClearedHomework() {
  const { history, location } = addressWindow;
  const isCleared = () => isOwnEntry() && !loadOwnId();
  if (isCleared()) {
    changeAddress("replaceState", null, location.href.replace(/#homework=.*/, ""), history);
  }

  // A page from the back-forward cache does not start its scripts again.
  addressWindow.onpageshow = ({ persisted }) => {
    if (persisted && isCleared()) location.reload();
  };
}

/** Returns the window that has the address, or this one if that is out of reach. */
function findAddressWindow() {
  try {
    return isSingleFile && parent.history ? parent : window;
  } catch {
    // In a sandbox, a frame cannot look into its parent.
    return window;
  }
}

function readAddress() {
  // A frame in a sandbox still knows the address that its parent had when it was loaded.
  const isSandboxed = isSingleFile && addressWindow === window;
  return isSandboxed ? document.baseURI : addressWindow.location.href;
}
