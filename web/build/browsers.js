/**
 * The oldest browsers that we support. Bundles are lowered to them, and checked against their
 * published compatibility data. A test compares the manual with these numbers.
 */

/** For the pages of a deck. */
export const READERS = { chrome: "96", edge: "96", firefox: "95", safari: "15.2", ios: "15.2" };

/** For `synod watch`, the editor and the studio. */
export const AUTHORS = { chrome: "113", firefox: "114", safari: "16.4" };

/** Returns a list in the form of esbuild. @param {Record<string, string>} browsers */
export const targetOf = (browsers) => Object.entries(browsers).map((it) => it.join(""));
