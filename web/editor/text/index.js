/**
 * A field in which Synod's Markdown is edited as it looks. This file connects ProseMirror to the
 * page; it is the only one in this folder that the page imports.
 *
 * @import { Node } from "prosemirror-model"
 * @import { Transaction } from "prosemirror-state"
 * @import { CommandName } from "./commands.js"
 * @import { Form } from "./forms.js"
 * @import { Popover } from "./popover.js"
 * @import { Format } from "./schema.js"
 */
import { gapCursor } from "prosemirror-gapcursor";
import { closeHistory, history, redo, undo } from "prosemirror-history";
import { Slice } from "prosemirror-model";
import { EditorState, NodeSelection, Selection, TextSelection } from "prosemirror-state";
import { handlePaste as pasteCells, isInTable, tableEditing } from "prosemirror-tables";
import { EditorView } from "prosemirror-view";
import { afterTopBlock } from "./block_commands.js";
import { COMMANDS, findList, insertBlocks, isCommandActive } from "./commands.js";
import {
  createCodeForm, createFormulaForm, createImageForm, createLinkForm, createWidthsForm,
  getSelectedNode,
} from "./forms.js";
import { parse } from "./parse.js";
import { flatten, readTransfer, replaceImages, toSlice } from "./paste.js";
import { openPopover } from "./popover.js";
import { replaceAroundCursor, showDifference } from "./replace.js";
import { EXTERNAL_URL, isList, marks, nodes, schema } from "./schema.js";
import { serialize } from "./serialize.js";
import { createTypingPlugins } from "./typing.js";

/**
 * @typedef {object} TextFieldOptions
 * @property {Format} format A line has only inline markup, and notes have no images.
 * @property {string} label
 * @property {string} [placeholder]
 * @property {(markdown: string) => void} onChange Not called for `setText`.
 * @property {() => void} [onSelection] The selection, the focus or the active marks have changed.
 * @property {() => void} [onEnter] Enter in a line.
 * @property {(files: File[]) => void} [onFiles] Files have been pasted or dropped.
 * @property {(message: string) => void} [onNotice] Something pasted cannot be used.
 * @property {(name: string) => Promise<string | undefined>} [loadImage] Returns its URL.
 * @property {(name: string) => Promise<string | null | undefined>} [loadDiagram] Returns its HTML.
 */

export class TextField {
  #options;
  #view;
  #original;
  #placeholder;
  #text = "";
  /** @type {Popover | undefined} */
  #popover;

  /** @param {HTMLElement} parent @param {TextFieldOptions} options */
  constructor(parent, options) {
    this.#options = options;
    this.#placeholder = options.placeholder ?? "";
    this.#original = parse("", options.format);

    const typing = createTypingPlugins(options.format, {
      editSelected: () => this.#editSelected(),
      editLink: () => (this.run("link"), true),
      submit: () => (options.onEnter?.(), true),
    });
    const plugins = [...typing, history(), gapCursor(), tableEditing()];

    this.#view = new EditorView(parent, {
      state: EditorState.create({ doc: this.#original.doc, plugins }),
      attributes: (state) => this.#getAttributes(state.doc),
      dispatchTransaction: (tr) => this.#apply(tr),
      nodeViews: {
        image: (node) =>
          ({ dom: isDiagram(node) ? this.#renderDiagram(node) : this.#renderImage(node) }),
      },
      // WebKit types the Escape that closes a form, which would replace the selected image.
      handleKeyPress: (_, { key }) => key === "Escape",
      handleClickOn: (_view, _at, node, position) => this.#handleClick(node, position),
      handlePaste: (_view, event, slice) => this.#paste(event.clipboardData, slice),
      handleDrop: (_view, event, slice) => this.#drop(event, slice),
    });

    /** The editable element. */
    this.element = this.#view.dom;
    this.element.addEventListener("focus", () => options.onSelection?.());
    this.element.addEventListener("blur", () => options.onSelection?.());
  }

  /** The Markdown. */
  get text() {
    return this.#text;
  }

  /**
   * Replaces what differs. `movesCursor` puts the cursor after it, and `reset` clears the history.
   *
   * @param {string} markdown
   * @param {{ reset?: boolean, movesCursor?: boolean }} [options]
   */
  setText(markdown, { reset = false, movesCursor = false } = {}) {
    // The document may have more than its Markdown, such as the empty item that was just begun.
    if (!reset && markdown === this.#text) return;
    this.#popover?.cancel();
    const oldText = this.#text;
    this.#original = parse(markdown, this.#options.format);
    this.#text = markdown;

    const { state } = this.#view;
    const { doc } = this.#original;
    if (reset) {
      const { plugins } = state;
      this.#view.updateState(EditorState.create({ doc, plugins, selection: Selection.atEnd(doc) }));
    } else {
      const change = movesCursor
        ? showDifference(state, doc)
        : replaceAroundCursor(state, parse(oldText, this.#options.format).doc, doc);
      this.#view.updateState(state.apply(change.setMeta("addToHistory", false)));
    }
    this.#options.onSelection?.();
  }

  /** @param {string} text */
  setPlaceholder(text) {
    this.#placeholder = text;
    this.#view.setProps({});
  }

  /** @param {"all" | "end"} [where] Without it, the selection stays. */
  focus(where) {
    const { doc, tr } = this.#view.state;
    const end = Selection.atEnd(doc);
    const all = TextSelection.between(Selection.atStart(doc).$from, end.$to);
    if (where) this.#view.dispatch(tr.setSelection(where === "all" ? all : end));
    this.#view.focus();
  }

  /** Returns whether the field or its popover has the focus. */
  hasFocus() {
    return this.#view.hasFocus() || this.#popover !== undefined;
  }

  /** @param {CommandName} command */
  can(command) {
    const { state } = this.#view;
    if (command === "codeOptions") return state.selection.$from.parent.type === nodes.code_block;
    if (command === "widths") return this.isActive("columns");
    // Notes are read all at once.
    if (command === "pause" && this.#options.format !== "block") return false;
    if (command !== "link" && command !== "formula") return COMMANDS[command](state);
    const { $from, $to } = state.selection;
    const isText = $from.parent.isTextblock && !$from.parent.type.spec.code;
    return (isText || (command === "formula" && isPseudocode(state))) && $from.sameParent($to);
  }

  /** @param {CommandName} command */
  isActive(command) {
    return isCommandActive(this.#view.state, command);
  }

  /** @param {CommandName} command */
  run(command) {
    this.#popover?.apply();
    if (!this.can(command)) return;

    const { state, dispatch } = this.#view;
    if (command === "link") return this.#openForm(createLinkForm(state));
    if (command === "formula" && isPseudocode(state)) return this.#insertDollarSigns();
    if (command === "formula") return this.#openForm(createFormulaForm(state));
    if (command === "codeOptions") return this.#openForm(createCodeForm(state));
    if (command === "widths") return this.#openForm(createWidthsForm(state));
    COMMANDS[command](state, dispatch);
    this.#view.focus();
  }

  /** Pseudocode is edited as source, so a formula is typed between its delimiters. */
  #insertDollarSigns() {
    const { selection, tr } = this.#view.state;
    tr.insertText("$", selection.to).insertText("$", selection.from);
    tr.setSelection(TextSelection.create(tr.doc, selection.from + 1, selection.to + 1));
    this.#view.dispatch(tr);
    this.#view.focus();
    this.#options.onNotice?.("Type the formula in LaTeX between the dollar signs.");
  }

  /** Opens the settings of the first image with this description. @param {string} description */
  editImage(description) {
    let isOpen = false;
    this.#view.state.doc.descendants((node, position) => {
      const isIt = node.type === nodes.image && node.attrs.description === description;
      isOpen ||= isIt && this.#handleClick(node, position);
    });
  }

  /**
   * Adds a paragraph with an image after the top-level block with the cursor.
   *
   * @param {string} name @param {string} description
   */
  insertImage(name, description) {
    if (this.#options.format !== "block") return;
    this.#popover?.apply();

    const { selection, tr } = this.#view.state;
    const { $to } = selection;
    const end = afterTopBlock($to);
    // An empty column has a line that only waits for its content.
    const isPlace = $to.depth === 3 && $to.node(2).type === nodes.column && !$to.parent.childCount;
    const start = isPlace ? $to.before() : end;
    const image = nodes.image.create({ name, description });
    tr.replaceWith(start, end, nodes.paragraph.create(null, image));
    // The next image, or the next word, comes after this one.
    tr.setSelection(Selection.near(tr.doc.resolve(start + 2)));
    this.#view.dispatch(closeHistory(tr));
  }

  undo() {
    this.#popover?.cancel();
    return undo(this.#view.state, this.#view.dispatch);
  }

  redo() {
    this.#popover?.cancel();
    return redo(this.#view.state, this.#view.dispatch);
  }

  destroy() {
    this.#popover?.apply();
    this.#view.destroy();
  }

  /** @param {Transaction} tr */
  #apply(tr) {
    const before = this.#view.state;
    const state = before.apply(narrowSelection(tr));
    this.#view.updateState(state);

    const text = state.doc === before.doc ? this.#text : serialize(state.doc, this.#original);
    if (text !== this.#text) {
      this.#text = text;
      this.#options.onChange(text);
    }
    this.#options.onSelection?.();
  }

  /** @param {Node} doc */
  #getAttributes(doc) {
    const first = doc.child(0);
    const isEmpty = doc.childCount === 1 && first.type === nodes.paragraph && !first.childCount;
    return {
      "class": isEmpty ? "text-field empty" : "text-field",
      "role": "textbox",
      "aria-label": this.#options.label,
      "aria-multiline": String(this.#options.format !== "line"),
      ...isEmpty && { "data-placeholder": this.#placeholder },
    };
  }

  /** @param {Node} node */
  #renderImage({ attrs }) {
    const frame = Object.assign(document.createElement("span"), { className: "text-image" });
    const image = Object.assign(new Image(), { alt: attrs.description || attrs.name });
    frame.dataset.side = attrs.side;
    if (attrs.width) frame.style.setProperty("--width", attrs.width);
    frame.append(image, attrs.caption);
    // If the image cannot be loaded, its description is displayed instead.
    this.#options.loadImage?.(attrs.name).then((url) => url && (image.src = url), () => {});
    return frame;
  }

  /** @param {Node} node */
  #renderDiagram({ attrs }) {
    const frame = Object.assign(document.createElement("span"), { className: "text-diagram" });
    frame.append(`To change this diagram, edit the file ${attrs.name}.`);
    // The HTML is Synod's own, in which the texts of the file are escaped.
    this.#options.loadDiagram?.(attrs.name)
      .then((html) => frame.insertAdjacentHTML("afterbegin", html ?? ""), () => {});
    return frame;
  }

  /** @param {Node} node @param {number} position */
  #handleClick(node, position) {
    if (node.type !== nodes.formula && node.type !== nodes.image) return false;
    const { doc, tr } = this.#view.state;
    if (isDiagram(node)) {
      // It has no settings, and if it were selected, the next letter would replace it.
      this.#view.dispatch(tr.setSelection(TextSelection.create(doc, position + 1)));
      this.#view.focus();
      return true;
    }
    this.#view.dispatch(tr.setSelection(NodeSelection.create(doc, position)));
    return this.#editSelected();
  }

  #editSelected() {
    const { state } = this.#view;
    const { from } = state.selection;
    const node = getSelectedNode(state);
    if (node?.type === nodes.formula) this.#openForm(createFormulaForm(state));
    else if (node?.type === nodes.image) this.#openForm(createImageForm(node, from));
    else return false;
    return true;
  }

  /** @param {Form} form */
  #openForm(form) {
    const view = this.#view;
    const { from } = view.state.selection;
    const { remove } = form;
    const selected = getSelectedNode(view.state) && view.nodeDOM(from);
    this.#popover?.cancel();
    this.#popover = openPopover({
      title: form.title,
      fields: form.fields,
      anchor: selected instanceof Element
        ? selected.getBoundingClientRect()
        : view.coordsAtPos(from),
      onApply: (values) => view.dispatch(form.apply(closeHistory(view.state.tr), values)),
      onRemove: remove && (() => view.dispatch(remove(closeHistory(view.state.tr)))),
      onClose: (shouldRefocus) => {
        this.#popover = undefined;
        if (shouldRefocus) view.focus();
        this.#options.onSelection?.();
      },
    });
    this.#options.onSelection?.();
  }

  /** @param {DragEvent} event @param {Slice} slice */
  #drop(event, slice) {
    const view = this.#view;
    // ProseMirror itself moves what is dragged within the field.
    if (view.dragging) return false;

    const target = view.posAtCoords({ left: event.clientX, top: event.clientY });
    const { doc, tr } = view.state;
    if (target) view.dispatch(tr.setSelection(Selection.near(doc.resolve(target.pos))));
    view.focus();
    return this.#paste(event.dataTransfer, slice);
  }

  /** @param {DataTransfer | null} transfer @param {Slice} parsed How ProseMirror reads it. */
  #paste(transfer, parsed) {
    if (!transfer) return false;
    const { format, onFiles, onNotice } = this.#options;
    const { state, dispatch } = this.#view;
    const { text, content, files, notices } = readTransfer(transfer);

    // What is copied from a text field needs no cleaning.
    const isOwn = transfer.getData("text/html").includes("data-pm-slice");
    const blocks = replaceImages(isOwn ? parsed.content : content, format, notices);
    const slice = isOwn ? new Slice(blocks, parsed.openStart, parsed.openEnd) : toSlice(blocks);
    const { $from, from, to, empty } = state.selection;

    if ($from.parent.type.spec.code) {
      if (text) dispatch(state.tr.insertText(text).scrollIntoView());
    } else if (!empty && EXTERNAL_URL.test(text) && !/\s/.test(text)) {
      dispatch(state.tr.addMark(from, to, marks.link.create({ href: text })));
    } else if (blocks.size > 0) {
      this.#insertSlice(slice);
    }

    if (files.length > 0) onFiles?.(files);
    for (const notice of notices) onNotice?.(notice);
    return true;
  }

  /** @param {Slice} slice */
  #insertSlice(slice) {
    const view = this.#view;
    const { state } = view;
    const first = slice.content.firstChild;
    const isTable = slice.content.childCount === 1 && first?.type === nodes.table;
    if (isTable && isInTable(state) && pasteCells(view, new ClipboardEvent("paste"), slice)) return;

    let { tr } = state;
    if (this.#options.format === "line" || state.selection.$from.parent.type === nodes.box_title) {
      tr.replaceSelection(toSlice(flatten(slice.content, schema.text(" "))));
    } else if (isInTable(state)) {
      tr.replaceSelection(toSlice(flatten(slice.content, nodes.hard_break.create())));
    } else if (isTable && findList(state)) {
      tr = insertBlocks(state, [first]).tr;
    } else if (first && isList(first) && slice.openStart === 0 && findList(state)) {
      // The items join the list with the cursor, instead of nesting in it.
      tr.replaceSelection(Slice.maxOpen(slice.content));
    } else {
      tr.replaceSelection(slice);
    }
    view.dispatch(closeHistory(tr).scrollIntoView());
  }
}

/** Whether a node is a Mermaid file, which is written like an image. @param {Node} node */
function isDiagram({ type, attrs }) {
  return type === nodes.image && /\.mmd$/i.test(attrs.name);
}

/** @param {EditorState} state */
function isPseudocode({ selection }) {
  return /^(pseudocode|algorithm)\b/.test(selection.$from.parent.attrs.language ?? "");
}

/**
 * Makes a text selection of Ctrl+A where possible, because most commands need both of its ends to
 * be in a paragraph.
 *
 * @param {Transaction} tr
 */
function narrowSelection(tr) {
  const { doc, selection } = tr;
  if (selection.from > 0 || selection.to < doc.content.size) return tr;
  const isText = doc.childCount === 1 && (doc.child(0).isTextblock || isList(doc.child(0)));
  return isText ? tr.setSelection(TextSelection.between(selection.$from, selection.$to)) : tr;
}
