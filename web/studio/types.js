/**
 * The types of what the studio tells the program (`src/studio/mod.rs`), and what it keeps.
 *
 * @typedef {Record<string, Uint8Array<ArrayBuffer>>} Files files by their path
 *
 * @typedef {{ name: string, title: string }} Example a lesson that comes with Synod
 *
 * @typedef {object} Reply what the program answers
 * @property {Files} files the files that belong to the answer
 * @property {Example[]} [lessons] the lessons from which one can start
 * @property {string | null} [page] a page; null if there is none with this name
 * @property {string} [news] what pages have to know after a build, as JSON
 * @property {string | null} [title] the title of the lesson, if it can be read
 * @property {string[]} [withheld] the lesson's own scripts and templates, which pages do not use
 * @property {number} [unsearched] how many searches are left after a build
 * @property {string} [searched] is different if other searches are necessary
 * @property {string} [found] the results of all searches
 * @property {string} [mistakes] what they have found wrong
 * @property {string | null} [scene] a scene that shows one of the mistakes
 * @property {object} [answer] what a page gets on which somebody edits
 * @property {string[]} [removed] the files that this has removed
 * @property {string[]} [omitted] the files of an archive that are no part of its lesson
 * @property {string} [cannot] why there is no answer
 *
 * @typedef {object} Progress how far the program is
 * @property {string} [of] what is being searched
 * @property {number} [states] how many states have been visited
 *
 * @typedef {object} Entry a lesson that this browser knows
 * @property {string} id
 * @property {string} title
 * @property {number} changed when it was opened or changed last
 * @property {FileSystemDirectoryHandle} [folder] its folder, unless the browser keeps its files
 *
 * @typedef {object} Store where the files of a lesson are
 * @property {Entry} entry
 * @property {string} place where that is, for people
 * @property {() => Promise<{ files: Files, removed: string[] }>} read what has changed in the files
 *   since the last call, apart from what was written here
 * @property {(files: Files, removed: string[]) => Promise<void>} write fails if it cannot keep them
 * @property {() => void} forget makes the next call of `read` return all files
 */
export {};
