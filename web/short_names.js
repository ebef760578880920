/**
 * Lets terser shorten the names of properties and globals in the replayer, which saves 4 kB.
 *
 * That is only safe for a property that nothing outside the script reads or writes. So it applies
 * to names of several words, such as `isStorySeen`, and to a few frequent others. Classes,
 * attributes and the messages of a talk have names of one word. What the build writes is in
 * api.d.ts, and what pages store is also in the script of slides without a picture.
 *
 * @import { MinifyOptions } from "terser"
 */
import { readFile } from "node:fs/promises";

const FREQUENT_NAMES = [
  "announce", "aside", "baked", "branches", "classify", "earlier", "exit", "explain", "figures",
  "hurry", "motion", "offered", "offers", "openings", "painters", "panel", "question", "reached",
  "rejoin", "settle", "shot", "skips", "upcoming",
];
const PRIVATE_NAMES = new RegExp(`^([a-z]+[A-Z].*|${FREQUENT_NAMES.join("|")})$`);

/** Frequent globals that never change. The core gets them as parameters. */
const GLOBALS = [
  "addEventListener", "document", "getComputedStyle", "globalThis", "history", "location",
  "matchMedia", "Math", "Number", "Object",
].join();

/**
 * Returns the options for the core and for its parts, which must agree on each name.
 * @type {(readerBundle: string) => Promise<{ core: MinifyOptions, part: MinifyOptions }>}
 */
export async function shortenNames(readerBundle) {
  const read = (/** @type {string} */ path) => readFile(path, "utf8");
  const others = await Promise.all(["api.d.ts", readerBundle].map(read));
  const reserved = others.join().match(/\w+/g)?.filter((name) => /[A-Z]/.test(name));
  const part = {
    compress: { passes: 3, unsafe_arrows: true },
    mangle: { properties: { regex: PRIVATE_NAMES, reserved } },
    nameCache: {},
  };
  return { core: { ...part, enclose: `${GLOBALS}:${GLOBALS}` }, part };
}
