/**
 * Compares the runs on standard input with those of the player's modules, using the given texts.
 */
import { readFileSync } from "node:fs";

globalThis.words = JSON.parse(process.argv[2]);
await import("./compare.mjs");
console.log(globalThis.compare(readFileSync(0, "utf8").trim().split("\n")));
