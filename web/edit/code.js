/**
 * An editor for protocols: with colours, completion, and mistakes while somebody types. The answers
 * come from `synod watch`, as for any other editor. This script is loaded when a protocol is shown.
 *
 * @import { CompletionContext, CompletionResult } from "@codemirror/autocomplete"
 * @import { Diagnostic } from "@codemirror/lint"
 * @import { Extension, Text } from "@codemirror/state"
 * @import { DecorationSet } from "@codemirror/view"
 */
import { autocompletion, completionKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { indentUnit } from "@codemirror/language";
import { linter, lintKeymap } from "@codemirror/lint";
import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, drawSelection, keymap, lineNumbers } from "@codemirror/view";

/**
 * Sends a query about a text to `src/workspace/ide/code.rs`. If it fails, the response has none of
 * these keys.
 * @typedef {(query: "highlights" | "diagnostics" | { completions: number }, text: Text) =>
 *   Promise<any>} Ask
 */

/** How long to wait for the next letter before asking, in milliseconds. */
const PAUSE = 200;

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
      Decoration.mark({ class: name }).range(from, to));
    view.dispatch({ effects: effect.of(Decoration.set(marks)) });
  };
  const listener = EditorView.updateListener.of(({ docChanged, view }) => {
    if (docChanged) colour(view);
  });
  return { extension: [field, listener], colour };
}

/** Completes names and keywords. @type {(ask: Ask) => Extension} */
const completion = (ask) => autocompletion({
  override: [async (/** @type {CompletionContext} */ { state: { doc }, pos, explicit }) => {
    const isWord = /[\w.@"]/.test(doc.sliceString(pos - 1, pos));
    if (!explicit && !isWord) return null;
    const { completions } = await ask({ completions: pos }, doc);
    if (!completions?.length) return null;
    const options = completions.map((/** @type {any} */ { label, detail, change }) =>
      ({ label, detail, apply: change.insert }));
    return /** @type {CompletionResult} */ (
      { from: completions[0].change.from, options, validFor: /^[\w-]*$/ });
  }],
});

/** Shows mistakes, and offers what to write instead. @type {(ask: Ask) => Extension} */
const mistakes = (ask) => linter(async ({ state: { doc } }) => {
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
}, { delay: PAUSE });

/**
 * Opens an editor.
 * @param {ShadowRoot} root
 * @param {string} text
 * @param {number} cursor its place in the text
 * @param {Ask} ask
 * @param {() => void} save called when somebody presses Ctrl+S
 */
export function openCode(root, text, cursor, ask, save) {
  const { extension, colour } = colours(ask);
  const keys = [{ key: "Mod-s", run: () => { save(); return true; } }, indentWithTab];

  const view = new EditorView({
    root,
    parent: root,
    doc: text,
    selection: { anchor: Math.min(cursor, text.length) },
    extensions: [
      lineNumbers(), history(), drawSelection(), indentUnit.of("    "), EditorView.lineWrapping,
      completion(ask), mistakes(ask), extension,
      keymap.of([...keys, ...completionKeymap, ...lintKeymap, ...defaultKeymap, ...historyKeymap]),
    ],
  });

  colour(view);
  if (cursor) view.dispatch({ scrollIntoView: true });

  return {
    text: () => `${view.state.doc}`,
    cursor: () => view.state.selection.main.head,
    close: () => view.destroy(),
  };
}
