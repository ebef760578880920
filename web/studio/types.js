/**
 * The types of what the studio stores. Those of its messages are in `web/shared/api.d.ts`.
 *
 * @typedef {Record<string, Uint8Array<ArrayBuffer>>} Files files by their path
 *
 * @typedef {object} Entry a lesson that this browser knows
 * @property {string} id
 * @property {string} title
 * @property {number} changed when it was changed last
 * @property {FileSystemDirectoryHandle} [folder] its folder, unless the browser keeps its files
 *
 * @typedef {object} Store where the files of a lesson are
 * @property {Entry} entry
 * @property {() => Promise<{ files: Files, removed: string[] }>} read what has changed in the files
 *   since the last call, apart from what was written here
 * @property {(files: Files, removed: string[]) => Promise<void>} write fails if it cannot keep them
 * @property {() => void} forget makes the next call of `read` return all files
 */
export {};
