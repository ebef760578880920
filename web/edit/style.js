/** The style of everything that an author sees besides the slide. */

/** What stands on the desk: the bar, the field, the messages, the list of texts. */
export const DESK = `
:host { all: initial; font: 15px/1.4 system-ui, "Segoe UI", Roboto, Helvetica, Arial, sans-serif;
  color: var(--ink); color-scheme: inherit; }
* { box-sizing: border-box; }
p { margin: 0; }
button, textarea, input, select { font: inherit; color: inherit; }
button { min-height: 34px; padding: 0 .75em; border: 1px solid var(--line); border-radius: 8px;
  background: var(--surface); cursor: pointer; }
button:hover { background: var(--quiet); }
button.main { border-color: var(--client); background: var(--client); color: var(--on-accent); }
:focus-visible { outline: 3px solid var(--client); outline-offset: 2px; }
[hidden] { display: none !important; }

/* In a low window, the headline begins right below it. */
.bar { position: fixed; z-index: 40; top: -1px; left: 50%; translate: -50% 0; display: flex;
  align-items: center; gap: 2px; max-width: calc(100vw - 8px); padding: 0 2px 0 12px;
  border: 1px solid var(--line); border-radius: 0 0 10px 10px; background: var(--surface);
  font-size: 14px;
  box-shadow: 0 2px 10px #0002; }
.bar p { margin-right: 8px; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.bar p.wrong { max-width: 70ch; max-height: 40vh; padding: 6px 0; overflow: auto;
  white-space: pre-wrap; }
.bar button { min-height: 28px; border: 0; font-weight: 650; white-space: nowrap; }

.field { position: fixed; z-index: 41; margin: 0; padding: 0; border: 0; border-radius: 4px;
  outline: 2px solid var(--client); outline-offset: 6px; background: var(--paper); resize: none;
  overflow: hidden; }
.field[aria-busy=true] { opacity: .6; }
.note { position: fixed; z-index: 42; display: grid; gap: 8px; max-width: min(34rem, 92vw);
  padding: 12px 14px; border: 1px solid var(--line); border-left: 4px solid var(--alarm);
  border-radius: 10px; background: var(--surface); box-shadow: 0 4px 18px #0003; }
.note div { display: flex; flex-wrap: wrap; gap: 6px; }
.note p { white-space: pre-wrap; overflow-wrap: anywhere; }

.list.picture label { margin: 8px 0; color: var(--ink); font-size: 15px; cursor: pointer; }
.picture p { margin: 12px 0 4px; font-weight: 650; }
.role { display: flex; flex-wrap: wrap; align-items: center; gap: 6px; margin-bottom: 12px; }
.role input { flex: 1 0 9em; }
.role button { width: 34px; padding: 0; }
:is(.role, .answer) :is(input[type=text], select) { min-height: 34px; padding: 4px 8px;
  border: 1px solid var(--line); border-radius: 8px; background: var(--paper); color: var(--ink);
  font: inherit; }
.answer { display: flex; align-items: center; gap: 8px; margin: 8px 0; }
.answer input[type=text] { flex: 1; }
.meaning li button { display: inline; width: auto !important; }
.meaning fieldset { margin: 0 0 12px; padding: 0; border: 0; }
.meaning fieldset label { margin: 6px 0; color: var(--ink); font-size: 15px; cursor: pointer; }
.meaning > p { margin-bottom: 4px; font-weight: 650; }
.meaning button { display: block; width: 100%; margin: 0 0 8px; padding: 8px 12px;
  text-align: start; }
.meaning code { display: block; color: var(--muted); font-size: 12px; overflow-wrap: anywhere; }
.list { position: fixed; z-index: 39; inset: 0 0 0 auto; width: min(26rem, 100vw); overflow: auto;
  padding: 60px 16px 24px; border-left: 1px solid var(--line); background: var(--surface);
  box-shadow: -4px 0 18px #0002; }
.list label { display: block; margin: 0 0 12px; color: var(--muted); font-size: 13px; }
.list textarea { display: block; width: 100%; margin-top: 3px; padding: 7px 9px; resize: vertical;
  border: 1px solid var(--line); border-radius: 8px; background: var(--paper); color: var(--ink);
  font-size: 15px; field-sizing: content; min-height: 36px; }
.list .note { position: static; margin-bottom: 12px; box-shadow: none; }
.list ul { margin: 0; padding: 0; list-style: none; }
.list li button { width: 100%; min-height: 0; padding: 7px 9px; border: 0; text-align: start; }
.records { padding: 12px 16px; border: 1px solid var(--line); border-radius: 12px; }
.records:not(.beside) { inset: auto 0 0; width: auto; max-height: 34vh; }
.records .field { position: sticky; z-index: 1; top: 0; }
.records ol { margin: 0; padding: 0 0 0 1.4em; }
.records li { padding: 6px 0; border-bottom: 1px solid var(--line); }
.records li button { width: auto; padding: 4px 8px; color: var(--muted); }
.records li textarea { border-color: transparent; background: none; resize: none; }
.records li :is(textarea:hover, textarea:focus) { border-color: var(--line); }
.tools { display: flex; justify-content: end; }
.records small, .happened { display: block; color: var(--muted); font-size: 13px; }
.happened { padding: 8px 0; }
.records > button { margin: 8px 8px 0 0; }
.list summary { margin: 14px 0 8px; font-weight: 650; cursor: pointer; }
@media (max-width: 40rem) {
  .bar { flex-wrap: wrap; width: calc(100vw - 8px); padding-left: 8px; font-size: 13px; }
  .bar button { padding: 0 .5em; }
}
@media print { :host { display: none } }
`;

/** How the page shows what can be changed. */
export const PAGE = `
/* In a narrow window, the bar would cover the headline. */
@media (max-width: 40rem) { body { padding-top: 66px; } }
[data-edits] { cursor: text !important; }
[data-edits]:hover { outline: 2px dashed var(--client) !important; outline-offset: 4px;
  border-radius: 3px; }
.caption[data-edits] { display: block; }
[data-edits]:empty::before { content: "Add a text"; color: var(--muted); }
[data-edits]:empty { display: block !important; min-width: 12em; font-size: 1.6rem; }
[data-pointed] { outline: 4px solid var(--client); outline-offset: 6px; border-radius: 4px; }
[data-typed], [data-records] [role=status] { visibility: hidden !important; }
[data-records] :is(nav, .guess, .hint, .onward, [data-do=explore]) { display: none !important; }
:fullscreen button.edit { display: none !important; }
li:has(> .synod-tools) { display: flex; flex-direction: column; }
li:has(> .synod-tools) > a { flex: 1; height: auto; }
.synod-tools { display: flex; flex-wrap: wrap; padding-top: 4px; }
.synod-tools button { min-width: 30px; min-height: 34px; padding: 0 .45em; font-size: 13px; }
.synod-tools button:first-child { cursor: grab; touch-action: none; }
.synod-tools button:disabled { opacity: .35; }
.synod-hidden > p { display: grid; place-items: center; aspect-ratio: 16 / 9; padding: 1em;
  border: 2px dashed var(--line); border-radius: 10px; color: var(--muted); text-align: center; }
[data-moves] { opacity: .4; }
[data-goal] { outline: 3px solid var(--client); outline-offset: 4px; border-radius: 10px; }
`;

/** The editor for protocols. */
export const CODE = `
:host { display: block; font: 15px/1.5 ui-monospace, Menlo, Consolas, monospace;
  color: var(--ink); }
button { min-height: 36px; margin: 8px 0; padding: 0 .9em; border: 1px solid var(--line);
  border-radius: 8px; background: var(--surface); color: inherit; font: 600 14px system-ui;
  cursor: pointer; }
button:hover { background: var(--quiet); }
div:has(> button) { position: sticky; z-index: 9; top: 0; color: var(--muted); font-size: 13px; }
.cm-editor { border: 1px solid var(--line); border-radius: 8px; background: var(--paper); }
.cm-editor.cm-focused { outline: 2px solid var(--client); }
.cm-scroller { font: inherit !important; }
.cm-gutters { border: 0 !important; border-radius: 8px 0 0 8px; background: none !important;
  color: var(--muted) !important; }
.cm-cursor { border-color: var(--ink) !important; }
.cm-tooltip { border: 1px solid var(--line) !important; border-radius: 8px; background:
  var(--surface) !important; color: var(--ink); }
.cm-tooltip button { margin: 4px 4px 0 0; }
.cm-diagnostic { white-space: pre-wrap; }
.cm-tooltip-autocomplete li[aria-selected] { background: var(--client) !important;
  color: var(--on-accent) !important; }
.keyword { color: var(--acceptor); font-weight: 650; }
.string { color: var(--learner); }
.label { color: var(--proposer); }
.type { color: var(--client); font-weight: 650; }
.comment { color: var(--muted); font-style: italic; }
`;
