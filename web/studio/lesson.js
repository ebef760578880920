/**
 * A lesson that somebody is writing: takes its files from where they are, lets the program build
 * them, and answers the pages on which it is edited.
 *
 * @import { Draft, ExportFormat, LiveStatus } from "../api.js"
 * @import { Store } from "./types.js"
 */
import { rejection } from "../errors.js";
import { Program } from "./program.js";
import { update } from "./shelf.js";

/** How often to look whether other programs have changed the files, in milliseconds. */
const LOOK = 2000;
/** Requests a lock without waiting for it. */
const FREE_ONLY = { ifAvailable: true };
/** Why the program of a closed lesson does not answer. */
const CLOSED = "This lesson is closed";

/**
 * @typedef {object} View what the studio shows besides the pages
 * @property {(title: string) => void} title
 * @property {(words: string) => void} saved
 * @property {(names: string[]) => void} withheld the lesson's own templates that pages do not use
 * @property {(words: string, does?: string) => void} searches `does` can be done about them
 */

/** What browsers say about files only in technical terms, by the name of the error. */
const REASONS = new Map([
  ["QuotaExceededError", "there is no room left. Save a copy of each lesson, and remove those " +
    "that you no longer need"],
  ["NotAllowedError", "the browser may no longer use this folder. Go to all lessons, and open it " +
    "again there"],
  ["NotFoundError", "the folder is no longer there. Save a copy of the lesson"],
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
  /**
   * The searches that are running. `done` says whether they have come to their end.
   * @type {{ program: Program, job: number, done: Promise<boolean> } | undefined}
   */
  running;
  /** The search job that the last build has asked for. @type {number | null} */
  job = null;
  /** The program that makes what readers get. @type {Program | undefined} */
  making;
  /** Whatever reads or writes files waits for its turn. @type {Promise<unknown>} */
  turn = Promise.resolve();
  /** Settles when all edits so far have been stored or refused. @type {Promise<string>} */
  edited = Promise.resolve("");
  /** Whether the last change could not be stored. */
  isRefused = false;
  /** The texts that could not be saved. They end with the program. @type {Draft[]} */
  drafts = [];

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
    this.address = new URL(`deck/${store.entry.id}/`, location.href);

    // Pages hear of changes as they do from `synod watch`, except that nobody has to ask a server.
    this.name = `synod-live ${this.address.pathname}`;
    this.channel = new BroadcastChannel(this.name);
    this.channel.onmessage = ({ data }) => {
      if (data === "ask" && this.news) this.channel.postMessage(this.news);
    };
  }

  /** Makes the pages, and follows what other programs do with the files. */
  async open() {
    await this.lock();
    await this.inTurn(() => this.look());
    this.looks = setInterval(() => {
      if (!document.hidden) this.inTurn(() => this.look()).then(this.onRead, this.onLost);
    }, LOOK);
    this.onRead();
  }

  /** Makes sure that no other tab writes this lesson. */
  lock() {
    const closed = new Promise((release) => this.release = release);
    return new Promise((resolve, reject) => {
      navigator.locks.request(`synod-studio ${this.store.entry.id}`, FREE_ONLY, (lock) => {
        if (!lock) return reject(new Error("This lesson is open in another tab. Go on there."));
        // A page that gets this other lock asks a server for news, and there is none. A presenter
        // window that has stayed open may have it already.
        navigator.locks.request(this.name, FREE_ONLY, () => closed);
        resolve(undefined);
        return closed;
      });
    });
  }

  close() {
    clearInterval(this.looks);
    this.program.stop(CLOSED);
    this.making?.stop("");
    this.stop();
    this.channel.close();
    this.release?.(undefined);
  }

  /** @template T @param {() => Promise<T>} does @returns {Promise<T>} */
  inTurn(does) {
    const done = this.turn.then(does);
    this.turn = done.catch(() => {});
    return done;
  }

  onRead = () => this.view.saved(
    this.isRefused ? "The last change could not be stored" : `Saved in ${this.store.place}`);

  /** @param {unknown} error */
  onLost = (error) => this.view.saved(`The files cannot be read: ${reason(error)}`);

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
    const { files, status, title, job, withheld } = await this.program.ask({ type: "build" });
    this.view.withheld(withheld);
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
    if (body !== undefined) {
      this.edited = this.inTurn(() => this.edit(body).finally(() => this.updateDrafts()))
        .catch((error) => refusal(`This does not work now: ${reason(error)}.`));
      return { status: 200, type: "application/json", text: await this.edited };
    }

    const { page } = await this.program.ask({ type: "getPage", path, query });
    return { status: page ? 200 : 404, type: "text/html", text: page ?? "There is no such page." };
  }

  /** Answers somebody who edits on a page. What changes is saved first. @param {string} request */
  async edit(request) {
    await this.look();
    const { body, files, removed } = await this.program.ask({ type: "edit", body: request });
    if (!removed.length && !Object.keys(files).length) return body;

    try {
      await this.store.write(files, removed);
      this.isRefused = false;
    } catch (error) {
      this.isRefused = true;
      const message = `This change could not be stored: ${reason(error)}.`;
      const reverted = await this.program.ask({ type: "revertEdit", message });
      // Some of the files may have been written.
      this.store.forget();
      this.inTurn(() => this.look());
      return reverted.body;
    } finally {
      this.onRead();
    }
    this.inTurn(() => this.build());
    return body;
  }

  /** Asks the program for its drafts. If it has stopped, there are none. */
  async updateDrafts() {
    const request = this.program.ask({ type: "edit", body: JSON.stringify({ do: "drafts" }) });
    this.drafts = await request.then(({ body }) => JSON.parse(body).drafts, () => []);
  }

  /** Runs the searches that are left, if any, while everything else goes on. */
  search() {
    this.stop();
    if (this.job === null) return;
    const program = this.newProgram();
    this.running = { program, job: this.job, done: this.searchWith(program) };
  }

  /** Returns whether the searches have come to their end. @param {Program} program */
  async searchWith(program) {
    try {
      const { job, files } = await this.program.ask({ type: "getSearchJob" });
      if (job === null) return true;
      await program.ask({ type: "updateFiles", removed: [] }, files);
      const { outcome } = await program.ask({ type: "runSearchJob", job });
      program.stop("");
      await this.program.ask({ type: "finishSearchJob", outcome });
      this.view.searches("");
      await this.inTurn(() => this.build());
      return true;
    } catch (error) {
      if (this.running?.program === program) this.view.searches(reason(error), "Check again");
      return false;
    }
  }

  /** Ends the searches. */
  stop() {
    const { running } = this;
    this.running = undefined;
    running?.program.stop("");
    if (!this.making) this.view.searches("");
  }

  /** Another program, which says how far it is. */
  newProgram() {
    this.view.searches("Checking…", "Stop");
    return new Program(this.module, (subject, states) => {
      // The first words are seen in every window.
      this.view.searches(`Checked ${states.toLocaleString("en")} states of ${subject}`, "Stop");
    });
  }

  /** What readers get, as a file. @param {ExportFormat} format */
  async made(format) {
    // What is being searched need not be searched twice.
    if (await this.running?.done === false) return {};

    const program = this.newProgram();
    this.making = program;
    try {
      const { files } = await this.program.ask({ type: "getFiles" });
      await program.ask({ type: "updateFiles", removed: [] }, files);
      return (await program.ask({ type: "export", format })).files;
    } finally {
      program.stop("");
      this.making = undefined;
      this.view.searches("");
    }
  }

  /** All its files in an archive. */
  async saved() {
    return (await this.program.ask({ type: "pack" })).files;
  }
}
