/**
 * Turns a text that has changed outside its field into the smallest change to the field.
 *
 * @import { Node } from "prosemirror-model"
 * @import { EditorState, Transaction } from "prosemirror-state"
 */
import { Selection } from "prosemirror-state";

/**
 * The one stretch in which two documents differ: where it begins, and where it ends in each.
 * @type {(old: Node, doc: Node) => { start: number, oldEnd: number, end: number } | undefined}
 */
function findDifference(old, doc) {
  const start = old.content.findDiffStart(doc.content);
  const ends = old.content.findDiffEnd(doc.content);
  if (start === null || ends === null) return undefined;

  // With repeated letters, the common start and the common end overlap.
  const overlap = Math.max(0, start - Math.min(ends.a, ends.b));
  return { start, oldEnd: ends.a + overlap, end: ends.b + overlap };
}

/**
 * Changes the field to `doc`, and puts the cursor after the change, as an undo does.
 * @type {(state: EditorState, doc: Node) => Transaction}
 */
export function showDifference({ doc: old, tr }, doc) {
  const difference = findDifference(old, doc);
  if (!difference) return tr;

  const { start, oldEnd, end } = difference;
  tr.replace(start, oldEnd, doc.slice(start, end));
  // ProseMirror may have adjusted the slice to make it fit.
  if (!tr.doc.eq(doc)) tr.replaceWith(0, tr.doc.content.size, doc.content);
  return tr.setSelection(Selection.near(tr.doc.resolve(end), -1));
}

/**
 * Applies the change from `old` to `doc` without disturbing whoever is typing. Their cursor stays,
 * and so does what Markdown leaves out, such as the space that they have just typed.
 * @type {(state: EditorState, old: Node, doc: Node) => Transaction}
 */
export function replaceAroundCursor(state, old, doc) {
  const difference = findDifference(old, doc);
  if (!difference) return state.tr;

  const { start, oldEnd, end } = difference;
  const unsaved = findDifference(old, state.doc);
  const isBefore = !unsaved || oldEnd <= unsaved.start;
  const fits = state.tr.replaceWith(0, state.doc.content.size, old.content)
    .replace(start, oldEnd, doc.slice(start, end)).doc.eq(doc);
  if (!fits || (!isBefore && start < unsaved.oldEnd)) return showDifference(state, doc);

  const shift = isBefore ? 0 : unsaved.end - unsaved.oldEnd;
  return state.tr.replace(start + shift, oldEnd + shift, doc.slice(start, end));
}
