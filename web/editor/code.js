/**
 * An editor for protocols: with colours, completion, and mistakes while somebody types. The answers
 * come from the server, as for any other editor. This script is loaded when a protocol is shown.
 *
 * @import { CompletionContext, CompletionResult } from "@codemirror/autocomplete"
 * @import { Diagnostic } from "@codemirror/lint"
 * @import { Extension, Text } from "@codemirror/state"
 * @import { DecorationSet } from "@codemirror/view"
 */
import { acceptCompletion, autocompletion, completionKeymap } from "@codemirror/autocomplete";
import {
  defaultKeymap,
  history,
  indentWithTab,
  insertNewlineKeepIndent,
  redo,
  undo,
} from "@codemirror/commands";
import { indentUnit } from "@codemirror/language";
import { linter, lintKeymap } from "@codemirror/lint";
import { EditorState, StateEffect, StateField, Transaction } from "@codemirror/state";
import {
  Decoration, EditorView, highlightActiveLine, keymap, lineNumbers, scrollPastEnd,
} from "@codemirror/view";
import { countEqualEnds } from "./moved_texts.js";

/**
 * Sends a query about a text to `crates/edit/editor/src/ide/code.rs`. If it fails, the response has
 * none of these keys.
 * @typedef {(query: "highlights" | "diagnostics" | { completions: number }, text: Text) =>
 *   Promise<any>} Ask
 */

/** How long to wait for the next letter before asking, in milliseconds. */
const PAUSE = 200;
const INDENT = "    ";
const LABEL = "Protocol. Escape and then Tab leaves it";
const AT_THE_MARGIN =
  "role invariant goal possible eventually never judge search limit record channels outcome";

/** Colours the words. Until the server has answered, they keep their colours. @param {Ask} ask */
function colours(ask) {
  /** @type {import("@codemirror/state").StateEffectType<DecorationSet>} */
  const effect = StateEffect.define();
  /** @type {StateField<DecorationSet>} */
  const field = StateField.define({
    create: () => Decoration.none,
    update: (marks, { changes, effects }) =>
      effects.find((one) => one.is(effect))?.value ?? marks.map(changes),
    provide: (marks) => EditorView.decorations.from(marks),
  });
  /** @param {EditorView} view */
  const colour = async (view) => {
    const { doc } = view.state;
    const { highlights } = await ask("highlights", doc);
    if (!highlights || !view.state.doc.eq(doc)) return;
    const marks = highlights.map((/** @type {any} */ { from, to, class: name }) =>
      Decoration.mark({ class: name }).range(from, to),
    );
    view.dispatch({ effects: effect.of(Decoration.set(marks)) });
  };
  const listener = EditorView.updateListener.of(({ docChanged, view }) => {
    if (docChanged) colour(view);
  });
  return { extension: [field, listener], colour };
}

/** @type {import("@codemirror/state").StateEffectType<DecorationSet>} */
const setStruck = StateEffect.define();
/** The parts of the text that the slide leaves out. @type {StateField<DecorationSet>} */
const struck = StateField.define({
  create: () => Decoration.none,
  update: (marks, { changes, effects }) =>
    effects.find((one) => one.is(setStruck))?.value ?? marks.map(changes),
  provide: (marks) => EditorView.decorations.from(marks),
});

/** Completes names and keywords. @type {(ask: Ask) => Extension} */
const completion = (ask) =>
  autocompletion({
    defaultKeymap: false,
    override: [
      async (/** @type {CompletionContext} */ { state: { doc }, pos, explicit }) => {
        const isWord = /[\w.@]/.test(doc.sliceString(pos - 1, pos));
        if (!explicit && !isWord) return null;
        const { completions } = await ask({ completions: pos }, doc);
        if (!completions?.length) return null;
        const options = completions.map((/** @type {any} */ { label, detail, change }) => ({
          label,
          detail,
          apply: change.insert,
        }));
        return /** @type {CompletionResult} */ ({
          from: completions[0].change.from,
          options,
          validFor: /^[\w-]*$/,
        });
      },
    ],
  });

/** Shows mistakes, and offers what to write instead. @type {(ask: Ask) => Extension} */
const mistakes = (ask) =>
  linter(
    async ({ state: { doc } }) => {
      const { diagnostics = [] } = await ask("diagnostics", doc);
      return diagnostics.map((/** @type {any} */ { fixes, ...diagnostic }) => {
        const actions = fixes.map((/** @type {any} */ fix) => ({
          name: `Write “${fix.insert.trim()}”`,
          // The text may have changed since the response, and the diagnostic has moved with it.
          apply: (/** @type {EditorView} */ view, /** @type {number} */ from) => {
            const shift = from - diagnostic.from;
            view.dispatch({ changes: { ...fix, from: fix.from + shift, to: fix.to + shift } });
          },
        }));
        return /** @type {Diagnostic} */ ({ ...diagnostic, actions });
      });
    },
    { delay: PAUSE },
  );

/**
 * Enter keeps the indentation, and adds to it below a line that begins a block.
 * @param {EditorView} view
 */
function newLine(view) {
  const { head } = view.state.selection.main;
  const line = view.state.doc.lineAt(head);
  const opens = /^(role|invariant|goal|possible|eventually|judge)\b|^\s+(on|action|if|else|for)\b/;
  insertNewlineKeepIndent(view);
  if (head === line.to && opens.test(line.text)) view.dispatch(view.state.replaceSelection(INDENT));
  return true;
}

/** Lines that begin like this have a fixed indentation, which they get as soon as that is clear. */
const INDENTATIONS = /** @type {const} */ ([
  [new RegExp(`^\\s+(${AT_THE_MARGIN.replaceAll(" ", "|")}) \\w$`), ""],
  [/^\s*(on|action) [a-z]$/, INDENT],
]);

/**
 * The indentation of the `if` to which an `else` in this line belongs.
 * @type {(text: import("@codemirror/state").Text, number: number) => string | undefined}
 */
function indentOfIf(text, number) {
  let limit = text.line(number).text.search(/\S/);
  for (let above = number - 1; above > 0; above -= 1) {
    const line = text.line(above).text;
    const indent = line.search(/\S/);
    if (indent < 0 || indent > limit || line[indent] === "#") continue;
    if (/^\s*(else )?if\b/.test(line)) return line.slice(0, indent);
    limit = indent - 1;
  }
  return undefined;
}

const outdenting = EditorState.transactionFilter.of((transaction) => {
  if (!transaction.isUserEvent("input.type")) return transaction;
  const { from, text, number } = transaction.newDoc.lineAt(transaction.newSelection.main.head);
  const insert = /^\s+else$/.test(text) ? indentOfIf(transaction.newDoc, number)
    : INDENTATIONS.find(([pattern]) => pattern.test(text))?.[1];
  if (insert === undefined) return transaction;
  const changes = { from, to: from + text.search(/\S/), insert };
  return [transaction, { changes, sequential: true }];
});

/** @type {(revert: (way: "undo" | "redo") => unknown) => Extension} */
function bindKeys(revert) {
  /** @type {(way: "undo" | "redo") => (view: EditorView) => boolean} */
  const reverter = (way) => (view) => ({ undo, redo })[way](view) || !!revert(way);
  const keys = [
    // Enter always begins a line: a suggestion that happens to be open must not be taken.
    { key: "Enter", run: newLine },
    { key: "Tab", run: acceptCompletion },
    indentWithTab,
    { key: "Mod-z", run: reverter("undo"), shift: reverter("redo") },
    { key: "Mod-y", run: reverter("redo") },
  ];
  return keymap.of([...keys, ...completionKeymap, ...lintKeymap, ...defaultKeymap]);
}

/** @type {() => Extension} */
const basics = () => [
  lineNumbers(),
  // Otherwise, the text would move whenever the list of errors below it gets shorter.
  scrollPastEnd(),
  history(),
  highlightActiveLine(),
  indentUnit.of(INDENT),
  EditorView.lineWrapping,
];

/**
 * Opens an editor.
 * @param {HTMLElement} parent
 * @param {string} text
 * @param {object} host
 * @param {Ask} host.ask
 * @param {(text: string) => void} host.onChange
 * @param {() => void} host.onMove called when the cursor has moved
 * @param {(way: "undo" | "redo") => unknown} host.revert called when its own history is used up
 */
export function openCode(parent, text, { ask, onChange, onMove, revert }) {
  const { extension, colour } = colours(ask);
  const listener = EditorView.updateListener.of((update) => {
    const { docChanged, selectionSet, state, transactions } = update;
    if (selectionSet) onMove();
    const isOwn = transactions.some((it) => !it.annotation(Transaction.remote));
    if (docChanged && isOwn) onChange(`${state.doc}`);
  });

  const view = new EditorView({
    parent,
    doc: text,
    extensions: [
      basics(),
      completion(ask),
      mistakes(ask),
      extension,
      struck,
      listener,
      outdenting,
      EditorView.contentAttributes.of({ tabindex: "0", "aria-label": LABEL }),
      bindKeys(revert),
    ],
  });
  colour(view);
  // A message below the editor takes some of its room, but must not hide the cursor.
  const observer = new ResizeObserver(
    () => view.hasFocus && view.dispatch({ scrollIntoView: true }),
  );
  observer.observe(parent);

  let struckParts = "";
  return {
    /** Shows a text that has changed elsewhere. It can be undone. @param {string} insert */
    setText(insert) {
      const old = `${view.state.doc}`;
      const [from, nAtEnd] = countEqualEnds(old, insert);
      const to = old.length - nAtEnd;
      const changes = { from, to, insert: insert.slice(from, insert.length - nAtEnd) };
      view.dispatch({ changes, annotations: Transaction.remote.of(true) });
    },
    currentLine: () => view.state.doc.lineAt(view.state.selection.main.head),
    /** Strikes these parts through. @param {{ from: number, to: number }[]} parts */
    strike(parts) {
      if (struckParts === (struckParts = JSON.stringify(parts))) return;
      const marks = parts
        .filter(({ from, to }) => from < to && to <= view.state.doc.length)
        .map(({ from, to }) => Decoration.mark({ class: "struck" }).range(from, to));
      view.dispatch({ effects: setStruck.of(Decoration.set(marks)) });
    },
    /** @param {number} number */
    goToLine(number) {
      const { doc } = view.state;
      const anchor = doc.line(Math.min(number, doc.lines)).to;
      view.dispatch({
        selection: { anchor },
        effects: EditorView.scrollIntoView(anchor, { y: "center" }),
      });
      view.focus();
    },
    close() {
      observer.disconnect();
      view.destroy();
    },
  };
}

/** @typedef {ReturnType<typeof openCode>} CodeEditor */
