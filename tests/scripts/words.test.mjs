/** The texts that scripts use exist, and all existing texts are used. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import test from "node:test";
import "./words.mjs";

const SKIPPED = ["node_modules", "bundles", "words"];

/** The text of all files in a folder and its subfolders. */
function textOf(folder) {
  const root = new URL(`../../${folder}/`, import.meta.url);
  return readdirSync(root, { withFileTypes: true })
    .filter((file) => file.isFile() || (file.isDirectory() && !SKIPPED.includes(file.name)))
    .map((file) => file.isFile()
      ? readFileSync(new URL(file.name, root), "utf8") : textOf(`${folder}/${file.name}`))
    .join("\n");
}

test("every text that a script uses is in words/en.toml", () => {
  const asked = [...textOf("web").matchAll(/\bword\("(\w+)"\)/g)].map(([, name]) => name);
  assert.ok(asked.length > 50);
  // The build adds what registers hold, in the language of the deck.
  const known = ["register_values", ...Object.keys(globalThis.words)];
  assert.deepEqual(asked.filter((name) => !known.includes(name)), []);
});

test("every text in words/en.toml is used somewhere", () => {
  const everywhere = ["web", "templates", "src", "crates"].map(textOf).join("\n");
  const said = new Set(everywhere.match(/(?<=")\w+(?=")|(?<=words\.)\w+/g));
  assert.deepEqual(Object.keys(globalThis.words).filter((name) => !said.has(name)), []);
});
