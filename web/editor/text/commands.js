/**
 * Turns the buttons of the toolbar into transactions.
 *
 * @import { MarkType, Node, NodeType } from "prosemirror-model"
 * @import { Command, EditorState } from "prosemirror-state"
 */
import { setBlockType, toggleMark } from "prosemirror-commands";
import { liftListItem, wrapInList } from "prosemirror-schema-list";
import { Selection } from "prosemirror-state";
import * as tables from "prosemirror-tables";
import { findLink, getSelectedNode } from "./forms.js";
import { isList, marks, nodes } from "./schema.js";

export const COMMANDS = {
  bold: toggleMark(marks.strong, null, { removeWhenPresent: false }),
  italic: toggleMark(marks.em, null, { removeWhenPresent: false }),
  bullets: toggleList(nodes.bullet_list),
  numbers: toggleList(nodes.ordered_list),
  code: toggleCode,
  table: insertTable,
  columns: toggleColumns,
  addRow: addToTable(tables.addRowAfter, "vert"),
  addColumn: addToTable(tables.addColumnAfter, "horiz"),
  removeRow: removeFromTable(tables.deleteRow, "height"),
  removeColumn: removeFromTable(tables.deleteColumn, "width"),
  removeTable: tables.deleteTable,
};

/** @typedef {keyof typeof COMMANDS | "link" | "formula"} CommandName */

/** @param {EditorState} state @param {CommandName} name */
export function isCommandActive(state, name) {
  switch (name) {
    case "bold": return hasMark(state, marks.strong);
    case "italic": return hasMark(state, marks.em);
    case "bullets": return findList(state)?.node.type === nodes.bullet_list;
    case "numbers": return findList(state)?.node.type === nodes.ordered_list;
    case "link": return findLink(state) !== undefined;
    case "formula": return getSelectedNode(state)?.type === nodes.formula;
    case "code":
      return state.selection.$from.parent.type === nodes.code_block || hasMark(state, marks.code);
    case "table": return tables.isInTable(state);
    case "columns": return state.doc.children.some(({ type }) => type === nodes.column_break);
    default: return false;
  }
}

/**
 * Returns the innermost list around the cursor.
 *
 * @param {EditorState} state
 */
export function findList({ selection }) {
  // With everything selected, the selection begins outside the list.
  const { $from } = Selection.near(selection.$from);
  for (let depth = $from.depth; depth > 0; depth--) {
    const node = $from.node(depth);
    if (isList(node)) return { node, position: $from.before(depth) };
  }
  return undefined;
}

/**
 * Inserts blocks after the top-level block with the cursor, or instead of it if it is empty.
 *
 * @param {EditorState} state @param {Node[]} blocks
 */
export function insertBlocks(state, blocks) {
  const { $to } = state.selection;
  const end = $to.depth > 0 ? $to.after(1) : $to.pos;
  const isEmpty = $to.depth === 1 && $to.parent.type === nodes.paragraph && !$to.parent.childCount;
  const start = isEmpty ? $to.before(1) : end;
  return { tr: state.tr.replaceWith(start, end, blocks), start };
}

/** @param {EditorState} state @param {MarkType} type */
function hasMark({ selection, storedMarks, doc }, type) {
  if (!selection.empty) return doc.rangeHasMark(selection.from, selection.to, type);
  return type.isInSet(storedMarks ?? selection.$from.marks()) !== undefined;
}

/**
 * @param {NodeType} type
 * @returns {Command}
 */
function toggleList(type) {
  return (state, dispatch) => {
    const list = findList(state);
    if (!list) return wrapInList(type)(state, dispatch);
    if (list.node.type === type) return liftListItem(nodes.list_item)(state, dispatch);
    dispatch?.(state.tr.setNodeMarkup(list.position, type, list.node.attrs));
    return true;
  };
}

/**
 * Makes a code block of an empty line or of several paragraphs, and inline code of anything else.
 *
 * @type {Command}
 */
function toggleCode(state, dispatch) {
  const { $from, $to } = state.selection;
  if ($from.parent.type === nodes.code_block) return setBlockType(nodes.paragraph)(state, dispatch);

  const isBlock = $from.parent.childCount === 0 || !$from.sameParent($to);
  const range = $from.blockRange($to);
  if (!isBlock || range?.parent.type !== nodes.doc || !$from.parent.isTextblock) {
    return toggleMark(marks.code)(state, dispatch);
  }

  const blocks = state.doc.slice(range.start, range.end).content.content;
  const isPlain = blocks.every((block) => block.type === nodes.paragraph
    && block.children.every((child) => child.isText || child.type === nodes.hard_break));
  if (!isPlain) return toggleMark(marks.code)(state, dispatch);

  const text = blocks.map((block) => block.textContent).join("\n");
  const code = nodes.code_block.create(null, text ? state.schema.text(text) : null);
  const tr = state.tr.replaceWith(range.start, range.end, code);
  dispatch?.(tr.setSelection(Selection.near(tr.doc.resolve(range.start + code.nodeSize - 1))));
  return true;
}

/** @type {Command} */
function insertTable(state, dispatch) {
  if (state.doc.type === nodes.line || tables.isInTable(state)) return false;
  const cell = nodes.table_cell.create(null, nodes.paragraph.create());
  const row = nodes.table_row.create(null, [cell, cell]);
  const { tr, start } = insertBlocks(state, [nodes.table.create(null, [row, row, row])]);
  dispatch?.(tr.setSelection(Selection.near(tr.doc.resolve(start))).scrollIntoView());
  return true;
}

/**
 * Adds a row or a column, and moves the cursor into it.
 * @type {(add: Command, axis: "vert" | "horiz") => Command}
 */
function addToTable(add, axis) {
  return (state, dispatch) => add(state, dispatch && ((tr) => {
    const cell = tables.cellAround(tr.selection.$head);
    const next = cell && tables.nextCell(cell, axis, 1);
    dispatch(next ? tr.setSelection(Selection.near(next)) : tr);
  }));
}

/** @type {Command} */
function toggleColumns(state, dispatch) {
  if (state.doc.type === nodes.line) return false;

  const removal = state.tr;
  state.doc.forEach((node, offset) => {
    const position = removal.mapping.map(offset);
    if (node.type === nodes.column_break) removal.delete(position, position + 1);
  });
  if (removal.docChanged) {
    dispatch?.(removal);
    return true;
  }

  // Both columns need a place for the cursor.
  const { $to } = state.selection;
  const end = $to.depth > 0 ? $to.after(1) : $to.pos;
  const tr = state.tr.insert(end, nodes.column_break.create());
  if (end === state.doc.content.size) tr.insert(end + 1, nodes.paragraph.create());
  dispatch?.(tr.setSelection(Selection.near(tr.doc.resolve(end + 1))).scrollIntoView());
  return true;
}

/**
 * Removes rows or columns, and with the last one the table.
 *
 * @param {Command} command @param {"width" | "height"} dimension
 * @returns {Command}
 */
function removeFromTable(command, dimension) {
  return (state, dispatch) => {
    if (!tables.isInTable(state)) return false;
    const isLast = tables.selectedRect(state).map[dimension] === 1;
    return (isLast ? tables.deleteTable : command)(state, dispatch);
  };
}
