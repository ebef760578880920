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
/** What the names of locks begin and end with, around the name of a file, and whose they are. */
const LOCKS = [[".~lock.", "#", "LibreOffice"], ["~$", "", "Excel"], [".#", "", "Emacs"]];

/** Whether the deck is in this folder itself. @param {FileSystemDirectoryHandle} folder */
async function isContent(folder) {
  return folder.getFileHandle("deck.toml").then(() => true, () => false);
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
  /** What the path of each file begins with, but not on the disk. @type {string | undefined} */
  prefix;

  /** @param {Entry & { folder: FileSystemDirectoryHandle }} entry */
  constructor(entry) {
    this.entry = entry;
    this.place = `the folder ${entry.folder.name}`;
  }

  async read() {
    this.prefix ??= await isContent(this.entry.folder) ? CONTENT : "";
    /** @type {Files} */
    const files = {};
    const gone = new Set(this.seen.keys());
    for await (const [path, handle] of this.walk(this.entry.folder, this.prefix, DEPTH)) {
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
    this.seen.clear();
  }

  /**
   * All files in a folder that may belong to the deck.
   * @type {(folder: FileSystemDirectoryHandle, path: string, depth: number)
   *   => AsyncGenerator<[string, FileSystemFileHandle]>}
   */
  async *walk(folder, path, depth) {
    for await (const [name, handle] of folder.entries()) {
      if (/^[.~]/.test(name) && name !== ".checks" || OTHERS.includes(name)) continue;
      if (handle instanceof FileSystemFileHandle) yield [path + name, handle];
      else if (depth > 1) yield* this.walk(handle, `${path + name}/`, depth - 1);
    }
  }

  /** @type {Store["write"]} */
  async write(files, removed) {
    const folders = new Map();
    for (const path of [...Object.keys(files), ...removed]) {
      folders.set(path, await this.folderOf(path));
    }

    for (const path in files) {
      const { folder, name } = folders.get(path);
      const handle = await folder.getFileHandle(name, { create: true });
      // The old file stays until the new one is complete.
      const writer = await handle.createWritable();
      await writer.write(files[path]);
      await writer.close();
      this.seen.set(path, (await handle.getFile()).lastModified);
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
    const names = path.slice((this.prefix ?? "").length).split("/");
    const name = names.pop() ?? "";
    for (const inner of names) folder = await folder.getDirectoryHandle(inner, { create: true });

    for (const [before, after, program] of LOCKS) {
      const lock = folder.getFileHandle(before + name + after);
      if (await lock.then(() => true, () => false)) {
        throw new Error(`\`${path}\` is open in ${program}; save and close it there first`);
      }
    }
    return { folder, name };
  }
}
