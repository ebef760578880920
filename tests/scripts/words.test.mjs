/** The texts that scripts use exist, and all existing texts are used. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import test from "node:test";
import "./words.mjs";

/** The text of all files in a folder and its subfolders. */
function textOf(folder) {
  const root = new URL(`../../${folder}/`, import.meta.url);
  const files = readdirSync(root, { recursive: true, withFileTypes: true });
  return files
    .filter((file) => file.isFile() && !/node_modules|bundles|words/.test(file.parentPath))
    .map((file) => readFileSync(`${file.parentPath}/${file.name}`, "utf8"))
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
  const isSaid = (name) => new RegExp(`"${name}"|words\\.${name}\\b`).test(everywhere);
  assert.deepEqual(Object.keys(globalThis.words).filter((name) => !isSaid(name)), []);
});
