/**
 * Converts one PDF beside the page. `src/studio/build` puts the bindings that wasm-bindgen
 * generates for `crates/edit/pdf-wasm` in front of this script.
 */

/* global wasm_bindgen */

addEventListener("message", ({ data: { module, bytes, part } }) => {
  // @ts-expect-error: the bindings only exist in the built studio.
  const { initSync, convertPdf } = wasm_bindgen;
  try {
    initSync({ module });
    postMessage({ json: convertPdf(bytes, part) });
  } catch (error) {
    // The reader throws its own messages as strings. Anything else is a crash, which is also how
    // it stops at a page that exceeds a limit.
    const crash = "is damaged, or has a page with too many shapes or pixels; export it again";
    postMessage({ message: typeof error === "string" ? error : crash });
  }
});
