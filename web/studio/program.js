/**
 * Loads the program and asks it questions.
 *
 * @import { StudioEvent, StudioRequest, StudioResponse } from "../shared/api.js"
 * @import { Files } from "./types.js"
 */
import { addressOf } from "./version.js";

/**
 * The response to a request of this type, with its files.
 * @template {StudioRequest["type"]} Type
 * @typedef {{ files: Files } & (Type extends StudioResponse["type"]
 *   ? Extract<StudioResponse, { type: Type }>
 *   : Type extends "revertEdit" ? Extract<StudioResponse, { type: "edit" }> : {})} ResponseTo
 */

/** A browser gives no reason if it cannot get the script of a worker. */
const NOT_LOADED = "A part of the studio has not loaded. Load this page again";

/** Gets a packed file of this version. @param {string} name */
function get(name) {
  const worker = new Worker(addressOf("loader.js"), { type: "module" });
  return new Promise((resolve, reject) => {
    worker.addEventListener("message", ({ data: { got, message } }) => {
      worker.terminate();
      if (got) resolve(got);
      else reject(new Error(message));
    });
    worker.addEventListener("error", ({ message }) => reject(new Error(message ?? NOT_LOADED)));
    worker.postMessage(name);
  });
}

/** The program. @type {() => Promise<WebAssembly.Module>} */
export const load = () => get("synod.wasm.xz");

/** The PDF reader. @type {() => Promise<WebAssembly.Module>} */
export const loadPdfReader = () => get("pdf.wasm.xz");

/** The files of the lessons that come with Synod. @type {() => Promise<Files>} */
export const loadLessons = () => get("lessons.tar.xz");

export class Program {
  /** Those who wait for an answer, in the order of their questions. */
  waiting = /** @type {{ resolve: (data: any) => void, reject: (why: Error) => void }[]} */ ([]);
  /** Why it has stopped. */
  failed = "";
  /** @type {Worker | undefined} */
  worker;

  /**
   * @param {WebAssembly.Module} module
   * @param {(subject: string, states: number) => void} onProgress
   */
  constructor(module, onProgress = () => {}) {
    const worker = new Worker(addressOf("worker.js"), { type: "module" });
    this.worker = worker;
    worker.addEventListener("message", ({ data }) => {
      // The program posts its events itself, as JSON.
      if (typeof data !== "string") return this.waiting.shift()?.resolve(data);
      /** @type {StudioEvent} */
      const event = JSON.parse(data);
      if (event.type === "panic") this.failed = event.message;
      else onProgress(event.subject, event.states);
    });
    worker.addEventListener("error", ({ message }) =>
      this.stop(this.failed || message || NOT_LOADED));
    worker.postMessage({ module });
  }

  /**
   * Sends a request. Throws if the response is an error.
   * @template {StudioRequest} Request
   * @param {Request} request
   * @param {Files} files
   * @returns {Promise<ResponseTo<Request["type"]>>}
   */
  async ask(request, files = {}) {
    const { worker } = this;
    if (!worker) throw new Error(this.failed);
    const response = await new Promise((resolve, reject) => {
      this.waiting.push({ resolve, reject });
      worker.postMessage({ request, files });
    });
    if (response.type === "error") throw new Error(response.message);
    return response;
  }

  /** Ends it, whatever it is doing. @param {string} why */
  stop(why) {
    this.failed = why;
    this.worker?.terminate();
    this.worker = undefined;
    for (const { reject } of this.waiting.splice(0)) reject(new Error(why));
  }
}
