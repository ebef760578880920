/**
 * The types of the editor. Those of requests and responses are in `web/shared/api.d.ts`.
 *
 * @import { EditError, Envelope, OutlineSlide, Request, Response } from "../shared/api.js"
 */

/**
 * A slide, with a key that outlives its identifier: a new slide has none yet, and a server that is
 * started again hands out others.
 * @typedef {OutlineSlide & { key: number }} Slide
 */

/**
 * The place for which a text is typed. `slide` is the key of a slide. A `field` is the `nth` text
 * of its slide with that label. A `key` holds JSON. `local` texts are in forms that are not sent.
 * @typedef {{ kind: "cell", slide: number, column: string }
 *   | { kind: "field", slide: number, label: string, nth: number }
 *   | { kind: "key", slide: number, path: string[] }
 *   | { kind: "local", slide: number, name: string }
 *   | { kind: "setting", key: string }
 *   | { kind: "file", file: string }} Target
 */

/**
 * @typedef {object} Repair what an author has agreed to, so that a refused edit becomes possible
 * @property {string[][]} [remove] the paths of the keys to remove
 * @property {string[]} [accept] the scenes whose stories are still true
 */

/**
 * @typedef {object} Draft a text that is not in the files yet
 * @property {Target} target
 * @property {string} before the saved text from which its author started
 * @property {string} text
 * @property {string} [words] those of its sentence or answer, by which a later page finds that
 * @property {string} [sent] the text of the last request, whose response may have been missed
 * @property {string} [shownAtUndo] the text from which typing went on while an undo was under way
 * @property {string[][]} [remove] the keys that its author has agreed to remove for it
 * @property {string[]} [accept] the scenes whose stories its author has accepted for it
 * @property {EditError} [error] why it was refused
 * @property {{ current: string, isOwn: boolean }} [choice] whose version of the same words its
 *   author wants, having seen this other text
 * @property {boolean} [needsConsent] whether it is saved only if its author says so
 * @property {number} typedAt
 * @property {string} group the edits with which it is undone
 */

/**
 * The requests by their names, with what an envelope can add.
 * @typedef {{ [One in Request as One["do"]]: One & Omit<Envelope, keyof Request> }} Requests
 */

/**
 * The successful response to a request: that of the same name, or else `saved`.
 * @template {Request["do"]} Name
 * @typedef {Extract<Response, { type: Name extends Response["type"] ? Name : "saved" }>} Success
 */

/**
 * The response to a request. Either `error` is set, or the fields of its success are.
 * @template {Request["do"]} Name
 * @typedef {Success<Name> & { error?: undefined } | Extract<Response, { type: "error" }> &
 *   { [Key in Exclude<keyof Success<Name>, "type">]?: undefined }} Answer
 */

/**
 * Sends a request, and returns the response to it.
 * @typedef {<Name extends keyof Requests>(request: { do: Name } & Requests[Name]) =>
 *   Promise<Answer<Name>>} Ask
 */

/**
 * The parts of the page that the others use.
 * @typedef {object} Editor
 * @property {import("./deck.js").Deck} deck
 * @property {import("./drafts.js").Drafts} drafts
 * @property {import("./frame.js").SlideFrame} frame
 * @property {import("./inputs.js").Inputs} inputs
 * @property {import("./canvas.js").Canvas} canvas
 * @property {import("./selection.js").Selection} selection
 * @property {(tab: string, view?: string) => void} open shows a tab of the panel
 */
export {};
