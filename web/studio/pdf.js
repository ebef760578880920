/** Converts PDF files with a program of its own, which is large and only loaded for this. */
import { loadPdfReader } from "./program.js";
import { addressOf } from "./version.js";

/** @type {Promise<WebAssembly.Module> | undefined} */
let loading;

/**
 * Returns the converted document as JSON, or the question which part of its pages is the slide.
 * `part` is the answer, or empty. The message of an error follows the name of the file.
 * @type {(bytes: Uint8Array, part: string) => Promise<string>}
 */
export async function convertPdf(bytes, part) {
  const module = await (loading ??= loadPdfReader()).catch((cause) => {
    loading = undefined;
    const message = "cannot be read, because the PDF reader has not loaded; check your " +
      "network, and reload this page";
    throw new Error(message, { cause });
  });

  const worker = new Worker(addressOf("pdf_worker.js"), { type: "module" });
  return new Promise((resolve, reject) => {
    worker.addEventListener("message", ({ data: { json, message } }) =>
      json ? resolve(json) : reject(new Error(message)));
    worker.addEventListener("error", () => reject(new Error("cannot be read; reload this page")));
    worker.postMessage({ module, bytes, part }, [bytes.buffer]);
  }).finally(() => worker.terminate());
}

/** Responds to the editor as `synod watch` does. @param {string} base64 @param {string} part */
export async function respondWithPdf(base64, part) {
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length).map((_, index) => binary.charCodeAt(index));
  return convertPdf(bytes, part).then(
    (text) => ({ status: 200, type: "application/json", text }),
    ({ message }) => ({ status: 422, type: "text/plain", text: message }),
  );
}
