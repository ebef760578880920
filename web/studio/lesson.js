/**
 * A lesson that somebody is writing: takes its files from where they are, lets the program build
 * them, and answers the pages on which it is edited.
 *
 * @import { Reply, Store } from "./types.js"
 */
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

/**
 * An archive of all files of a lesson that is not open. Writes nothing to the browser's storage.
 * @param {WebAssembly.Module} module
 * @param {Store} store
 */
export async function saveCopy(module, store) {
  const program = new Program(module);
  try {
    await program.ask({ do: "files", removed: [] }, (await store.read()).files);
    return (await program.ask({ do: "pack" })).files;
  } finally {
    program.stop("");
  }
}

export class Lesson {
  /** What its pages have to know, once there are any. @type {object | undefined} */
  news;
  /**
   * The searches that are running. `done` says whether they have come to their end.
   * @type {{ program: Program, searched: string, done: Promise<boolean> } | undefined}
   */
  running;
  /** The program that makes what readers get. @type {Program | undefined} */
  making;
  /** Whatever reads or writes files waits for its turn. @type {Promise<unknown>} */
  turn = Promise.resolve();
  /** Settles when all edits so far have been stored or refused. @type {Promise<unknown>} */
  edited = Promise.resolve();
  /** Whether the last change could not be stored. */
  isRefused = false;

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
      this.program = new Program(this.module);
      this.store.forget();
    }

    const { files, removed } = await this.store.read();
    if (this.news && !removed.length && !Object.keys(files).length) return;
    await this.program.ask({ do: "files", removed }, files);
    await this.build();
  }

  async build() {
    const built = await this.program.ask({ do: "build" });
    const { files, news, title, unsearched, searched, withheld = [] } = built;
    this.view.withheld(withheld);
    this.news = JSON.parse(news ?? "");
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

    if (!unsearched) this.stop();
    else if (this.running?.searched !== searched) this.search(searched);
  }

  /**
   * Answers a request for a page, or a question from one.
   * @param {{ path: string, query: string, body?: string }} request
   */
  async answer({ path, query, body }) {
    if (body !== undefined) {
      this.edited = this.inTurn(() => this.edit(JSON.parse(body)))
        .catch((error) => ({ cannot: `This does not work now: ${reason(error)}.` }));
      return { status: 200, type: "application/json", text: JSON.stringify(await this.edited) };
    }

    const { page } = await this.program.ask({ do: "page", path, query });
    return { status: page ? 200 : 404, type: "text/html", text: page ?? "There is no such page." };
  }

  /** Answers somebody who edits on a page. What changes is saved first. @param {object} question */
  async edit(question) {
    await this.look();
    const { answer, files, removed = [] } = await this.program.ask({ do: "edit", question });
    if (!removed.length && !Object.keys(files).length) return answer;

    try {
      await this.store.write(files, removed);
      this.isRefused = false;
    } catch (error) {
      this.isRefused = true;
      await this.takeBack().catch(() => {});
      return { cannot: `This change could not be stored: ${reason(error)}.` };
    } finally {
      this.onRead();
    }
    this.inTurn(() => this.build());
    return answer;
  }

  /** Goes back to what is saved. If that is gone, the program has the only copy, and keeps it. */
  async takeBack() {
    this.store.forget();
    const { files } = await this.store.read();
    await this.program.ask({ do: "close" });
    await this.program.ask({ do: "files", removed: [] }, files);
    this.inTurn(() => this.build());
  }

  /** Runs the searches that are left, while everything else goes on. @param {string} searched */
  search(searched = "") {
    this.stop();
    const program = this.newProgram();
    this.running = { program, searched, done: this.searchWith(program) };
  }

  /** Returns whether the searches have come to their end. @param {Program} program */
  async searchWith(program) {
    try {
      const { found, mistakes, scene } = await this.finish(program);
      program.stop("");
      await this.program.ask({ do: "learn", found, mistakes, scene });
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
    return new Program(this.module, ({ of, states }) => {
      // The first words are seen in every window.
      const count = states?.toLocaleString("en");
      if (of) this.view.searches(`Checked ${count} states of ${of}`, "Stop");
    });
  }

  /**
   * Builds the lesson with all its searches, and makes what readers get.
   * @type {(program: Program, makes?: "zip" | "single") => Promise<Reply>}
   */
  async finish(program, makes) {
    const { files, found } = await this.program.ask({ do: "copy" });
    await program.ask({ do: "files", removed: [] }, files);
    await program.ask({ do: "learn", found, mistakes: "" });
    return program.ask({ do: "finish", makes });
  }

  /** What readers get, as a file. @param {"zip" | "single"} makes */
  async made(makes) {
    // What is being searched need not be searched twice.
    if (await this.running?.done === false) return {};

    const program = this.newProgram();
    this.making = program;
    try {
      const { files, mistakes = "" } = await this.finish(program, makes);
      if (Object.keys(files).length) return files;

      // The pages do not show the mistakes in templates that they do not use.
      const [first] = mistakes.match(/^error.*(\n *--> .*)?/m) ?? [""];
      throw new Error(`Correct the mistakes in the lesson first.\n${first}`);
    } finally {
      program.stop("");
      this.making = undefined;
      this.view.searches("");
    }
  }

  /** All its files in an archive. */
  async saved() {
    return (await this.program.ask({ do: "pack" })).files;
  }
}
