/**
 * A lesson that somebody is writing: takes its files from where they are, lets the program build
 * them, and answers the pages on which it is edited.
 *
 * @import { ExportFormat, LiveStatus, SearchStatus } from "../shared/api.js"
 * @import { Store } from "./types.js"
 */
import { rejection } from "../shared/errors.js";
import { lessonAddress, liveName, lockLesson } from "./lock.js";
import { respondWithPdf } from "./pdf.js";
import { Program } from "./program.js";
import { update } from "./shelf.js";

/** How often to look whether other programs have changed the files, in milliseconds. */
const LOOK = 2000;
/** Why the program of a closed lesson does not answer. */
const CLOSED = "This lesson is closed";

/**
 * @typedef {object} View what the studio shows besides the pages
 * @property {(title: string) => void} title
 * @property {(words: string) => void} say what has gone wrong with the files; empty if nothing
 */

/** What browsers say about files only in technical terms, by the name of the error. */
const REASONS = new Map([
  ["QuotaExceededError", "there is no room left. Go to all lessons, save a copy of each, and " +
    "remove those that you no longer need"],
  ["NotAllowedError", "the browser may no longer use this folder. Go to all lessons, and open it " +
    "again there"],
  ["NotFoundError", "the folder is no longer there. Export an editable copy of the lesson"],
]);

/** What went wrong, in words. @param {unknown} error */
export function reason(error) {
  const { name, message } = /** @type {Error} */ (error);
  return REASONS.get(name) ?? message;
}

/** The body of a response that refuses a request from the editor. @param {string} message */
const refusal = (message) => JSON.stringify(rejection(message));

/**
 * An archive of all files of a lesson that is not open. Writes nothing to the browser's storage.
 * @param {WebAssembly.Module} module
 * @param {Store} store
 */
export async function saveCopy(module, store) {
  const program = new Program(module);
  try {
    await program.ask({ type: "updateFiles", removed: [] }, (await store.read()).files);
    return (await program.ask({ type: "pack" })).files;
  } finally {
    program.stop("");
  }
}

export class Lesson {
  /** What its pages have to know, once there are any. @type {LiveStatus | undefined} */
  news;
  /** The searches that are running. @type {{ program: Program, job: number } | undefined} */
  running;
  /** The search job that the last build has asked for. @type {number | null} */
  job = null;
  /** Whatever reads or writes files waits for its turn. @type {Promise<unknown>} */
  turn = Promise.resolve();
  /** Whether the files could not be read last time. */
  isLost = false;

  /**
   * @param {WebAssembly.Module} module
   * @param {Store} store
   * @param {View} view
   */
  constructor(module, store, view) {
    this.module = module;
    this.store = store;
    this.view = view;
    this.program = new Program(module);
    this.address = lessonAddress(store.entry.id);

    // Pages hear of changes as they do from `synod watch`, except that nobody has to ask a server.
    this.channel = new BroadcastChannel(liveName(store.entry.id));
    this.channel.onmessage = ({ data }) => {
      if (data === "ask" && this.news) this.channel.postMessage(this.news);
    };
  }

  /** Makes the pages, and follows what other programs do with the files. */
  async open() {
    this.unlock = await lockLesson(this.store.entry.id);
    await this.inTurn(() => this.look());
    this.looks = setInterval(() => {
      if (!document.hidden) this.inTurn(() => this.look()).then(this.onRead, this.onLost);
    }, LOOK);
  }

  close() {
    clearInterval(this.looks);
    this.program.stop(CLOSED);
    this.stop();
    this.channel.close();
    this.unlock?.();
  }

  /** @template T @param {() => Promise<T>} does @returns {Promise<T>} */
  inTurn(does) {
    const done = this.turn.then(does);
    this.turn = done.catch(() => {});
    return done;
  }

  onRead = () => {
    if (this.isLost) this.view.say("");
    this.isLost = false;
  };

  /** @param {unknown} error */
  onLost = (error) => {
    this.isLost = true;
    this.view.say(`The files cannot be read: ${reason(error)}.`);
  };

  /** Takes over what other programs have changed. */
  async look() {
    // After a fault in the program, another one begins with what is saved.
    if (!this.program.worker && this.program.failed !== CLOSED) {
      // It numbers its search jobs anew.
      this.stop();
      this.program = new Program(this.module);
      this.store.forget();
    }

    const { files, removed } = await this.store.read();
    if (this.news && !removed.length && !Object.keys(files).length) return;
    await this.program.ask({ type: "updateFiles", removed }, files);
    await this.build();
  }

  async build() {
    const { files, status, title, job } = await this.program.ask({ type: "build" });
    this.news = status;
    this.channel.postMessage(this.news);

    const { entry } = this.store;
    if (title && title !== entry.title) {
      entry.title = title;
      // Without room for the new title, the list shows the old one.
      await update(entry).catch(() => {});
    }
    this.view.title(entry.title);

    // Without the results of searches, they only run again.
    if (Object.keys(files).length) await this.store.write(files, []).catch(() => {});

    this.job = job;
    if (this.running?.job !== job) this.search();
  }

  /**
   * Answers a request for a page, or a question from one.
   * @param {{ path: string, query: string, body?: string }} request
   */
  async answer({ path, query, body }) {
    if (body !== undefined && path === ".export") return this.export(body);
    if (body !== undefined && path === ".pdf") return respondWithPdf(body, query.slice(1));
    if (body !== undefined) {
      const text = await this.inTurn(() => this.edit(body))
        .catch((error) => refusal(`This does not work now: ${reason(error)}.`));
      return { status: 200, type: "application/json", text };
    }

    const { page } = await this.program.ask({ type: "getPage", path, query });
    return { status: page ? 200 : 404, type: "text/html", text: page ?? "There is no such page." };
  }

  /** Answers the editor. What changes is saved first. @param {string} request */
  async edit(request) {
    // If the folder is gone, the lesson can still be read here, and a copy can be saved.
    await this.look().then(this.onRead, this.onLost);
    const { body, files, removed, needs_build } =
      await this.program.ask({ type: "edit", body: request });
    const isChange = removed.length > 0 || Object.keys(files).length > 0;
    try {
      if (isChange) await this.store.write(files, removed);
    } catch (error) {
      await this.program.ask({ type: "revertEdit" });
      // Some of the files may have been written.
      this.store.forget();
      return refusal(`This change could not be stored: ${reason(error)}.`);
    }
    // The date in the list is not worth a wait.
    if (isChange) update(this.store.entry).catch(() => {});
    if (needs_build) this.inTurn(() => this.build());
    return body;
  }

  /** Runs the searches that are left, if any, while everything else goes on. */
  search() {
    this.stop();
    if (this.job === null) return;
    const program = new Program(this.module, (subject, states) =>
      this.tellSearch({ is: "running", subject, states }));
    this.running = { program, job: this.job };
    this.searchWith(program);
  }

  /** @param {SearchStatus} search */
  tellSearch(search) {
    if (this.news) this.channel.postMessage(this.news = { ...this.news, search });
  }

  /** @param {Program} program */
  async searchWith(program) {
    try {
      const { job, files } = await this.program.ask({ type: "getSearchJob" });
      if (job === null) return;
      await program.ask({ type: "updateFiles", removed: [] }, files);
      const { outcome } = await program.ask({ type: "runSearchJob", job });
      program.stop("");
      await this.program.ask({ type: "finishSearchJob", outcome });
      await this.inTurn(() => this.build());
    } catch (error) {
      if (this.running?.program !== program) return;
      this.tellSearch({ is: "stopped" });
      this.view.say(reason(error));
    }
  }

  /** Ends the searches. */
  stop() {
    const { running } = this;
    this.running = undefined;
    running?.program.stop("");
  }

  /** Answers with the lesson as one file. @param {string} format */
  async export(format) {
    try {
      const { files } = await (format === "copy" ? this.program.ask({ type: "pack" })
        : this.program.ask({ type: "export", format: /** @type {ExportFormat} */ (format) }));
      const [[name, text]] = Object.entries(files);
      return { status: 200, type: "application/octet-stream", text, name };
    } catch (error) {
      return { status: 422, type: "text/plain", text: reason(error) };
    }
  }
}
