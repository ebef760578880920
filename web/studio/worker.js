/**
 * Runs the program beside the page, so that the page always responds. `src/studio/build` puts the
 * bindings that wasm-bindgen generates for `crates/edit/wasm` in front of this script.
 *
 * @import { Files } from "./types.js"
 *
 * @typedef {{ handleRequest(json: string, files: Map<string, Files[string]>): string }} Studio
 */

/* global wasm_bindgen */

/** @type {Studio} */
let studio;

addEventListener("message", ({ data: { module, request, files } }) => {
  if (module) {
    // @ts-expect-error: the bindings only exist in the built studio.
    const { initSync, Studio } = wasm_bindgen;
    initSync({ module });
    studio = Studio.start();
    return;
  }

  const attachments = new Map(Object.entries(files));
  const response = JSON.parse(studio.handleRequest(JSON.stringify(request), attachments));
  postMessage({ ...response, files: Object.fromEntries(attachments) });
});
