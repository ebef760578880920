/**
 * Reads and writes a lesson in a folder on the disk, where other programs may change it, too.
 *
 * @import { Entry, Files, Store } from "./types.js"
 */

/** The folder of the deck, unless the chosen folder is that one. */
const CONTENT = "content/";
/** Folders in which there is nothing of a deck. */
const OTHERS = ["dist", "node_modules"];
/** How deep the files of a deck are at most: `content`, eight folders, and an image. */
const DEPTH = 10;
/** The paths of files that may belong to a deck: deep down, only images do. */
const WANTED = /^([^/]*\/){0,2}[^/]*$|\.(avif|gif|jpe?g|png|svg|webp)$/i;
/** The maximum size of a file of a deck, in bytes. */
const BYTES_MAX = 1 << 24;
const TABLE_EXTENSIONS = ["tsv", "csv", "xlsx", "xlsm", "ods"];
/** The files that a spreadsheet program may have open. */
const TABLE = new RegExp(`\\.(${TABLE_EXTENSIONS.join("|")})$`, "i");
/** For how long an author's “Cancel” holds, in milliseconds. */
const DECLINED_MS = 3000;

/** Whether the deck is in this folder itself. @param {FileSystemDirectoryHandle} folder */
async function isContent(folder) {
  const names = ["deck.toml", ...TABLE_EXTENSIONS.map((it) => `slides.${it}`)];
  return Promise.any(names.map((it) => folder.getFileHandle(it))).then(() => true, () => false);
}

/** Whether there is a deck in a folder. @param {FileSystemDirectoryHandle} folder */
export async function hasDeck(folder) {
  const inside = folder.getDirectoryHandle("content").then(isContent, () => false);
  return await isContent(folder) || await inside;
}

/** Whether there is nothing in a folder. @param {FileSystemDirectoryHandle} folder */
export async function isEmpty(folder) {
  for await (const name of folder.keys()) if (!name.startsWith(".")) return false;
  return true;
}

/** @implements {Store} */
export class FolderStore {
  /** When each file was changed last, by its path. @type {Map<string, number>} */
  seen = new Map();
  /** When each file was written here last, by its path. @type {Map<string, number>} */
  written = new Map();
  /**
   * How each path is spelled on the disk. A Mac stores `ö` as two characters, and the program uses
   * one. @type {Map<string, string>}
   */
  spellings = new Map();
  /** What the path of each file begins with, but not on the disk. @type {string | undefined} */
  prefix;
  /** When the author last said that a table may be open. */
  declinedAt = -Infinity;

  /** @param {Entry & { folder: FileSystemDirectoryHandle }} entry */
  constructor(entry) {
    this.entry = entry;
  }

  async read() {
    this.prefix ??= await isContent(this.entry.folder) ? CONTENT : "";
    /** @type {Files} */
    const files = {};
    const gone = new Set(this.seen.keys());
    for (const [path, handle] of await this.list(this.prefix)) {
      if (!WANTED.test(path)) continue;
      const file = await handle.getFile();
      gone.delete(path);
      if (this.seen.get(path) === file.lastModified || file.size > BYTES_MAX) continue;
      files[path] = new Uint8Array(await file.arrayBuffer());
      this.seen.set(path, file.lastModified);
    }
    for (const path of gone) this.seen.delete(path);
    return { files, removed: [...gone] };
  }

  forget() {
    // The paths stay, so that the next read still reports the files that are gone.
    for (const path of this.seen.keys()) this.seen.set(path, NaN);
  }

  /** The files of the deck, by the paths that the program uses. @param {string} prefix */
  async list(prefix) {
    /** @type {Map<string, FileSystemFileHandle>} */
    const handles = new Map();
    this.spellings.clear();
    for await (const [spelling, handle] of this.walk(this.entry.folder, prefix, DEPTH)) {
      const path = spelling.normalize();
      // If both spellings exist, the command uses the composed one, too.
      if (handles.has(path) && spelling !== path) continue;
      handles.set(path, handle);
      this.spellings.set(path, spelling);
    }
    return handles;
  }

  /**
   * All files in a folder that may belong to the deck.
   * @type {(folder: FileSystemDirectoryHandle, path: string, depth: number)
   *   => AsyncGenerator<[string, FileSystemFileHandle]>}
   */
  async *walk(folder, path, depth) {
    for await (const [name, handle] of folder.entries()) {
      if (/^[.~]/.test(name) && name !== ".checks" || OTHERS.includes(name)) continue;
      if (handle.kind === "file") yield [path + name, handle];
      else if (depth > 1) yield* this.walk(handle, `${path + name}/`, depth - 1);
    }
  }

  /** @type {Store["write"]} */
  async write(files, removed) {
    const folders = new Map();
    for (const path of [...Object.keys(files), ...removed]) {
      const { folder, name } = await this.folderOf(path);
      if (TABLE.test(name)) await this.confirmClosed(path, folder, name);
      folders.set(path, { folder, name });
    }

    for (const path in files) {
      const { folder, name } = folders.get(path);
      const handle = await folder.getFileHandle(name, { create: true });
      // The old file stays until the new one is complete.
      const writer = await handle.createWritable();
      await writer.write(files[path]);
      await writer.close();
      const { lastModified } = await handle.getFile();
      this.seen.set(path, lastModified);
      this.written.set(path, lastModified);
    }
    for (const path of removed) {
      const { folder, name } = folders.get(path);
      await folder.removeEntry(name);
      this.seen.delete(path);
    }
  }

  /** The folder of a file, and its name there. @param {string} path */
  async folderOf(path) {
    let folder = this.entry.folder;
    const spelling = this.spellings.get(path) ?? path;
    const names = spelling.slice((this.prefix ?? "").length).split("/");
    const name = names.pop() ?? "";
    for (const inner of names) folder = await folder.getDirectoryHandle(inner, { create: true });
    return { folder, name };
  }

  /**
   * Asks before replacing a table that another program has written. Browsers hide the lock files
   * that would show whether it is still open there.
   * @type {(path: string, folder: FileSystemDirectoryHandle, name: string) => Promise<void>}
   */
  async confirmClosed(path, folder, name) {
    const file = await folder.getFileHandle(name).then((handle) => handle.getFile(), () => {});
    if (!file || file.lastModified === this.written.get(path)) return;

    const question = `Save this change to ${name}?\n\nThe studio cannot see whether that file is ` +
      "open in Excel or LibreOffice. If it is, choose Cancel, and close it there first. " +
      "Otherwise, saving it there will overwrite this change.";
    // The editor tries a draft again when it gets the focus back, which is also when this question
    // goes away. Without a pause, there would be no way to say no.
    if (Date.now() - this.declinedAt > DECLINED_MS) {
      if (confirm(question)) return;
      this.declinedAt = Date.now();
    }
    throw new Error(`close ${name} in other programs, and come back here`);
  }
}
