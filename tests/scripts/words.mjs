/**
 * Sets the texts of the scripts to the English ones, like the build does in a page. This must be
 * imported before any of the modules.
 */
import { readFileSync } from "node:fs";

const file = new URL("../../templates/words/en.toml", import.meta.url);
const words = {};
let forms;
for (const line of readFileSync(file, "utf8").split("\n")) {
  const [, name] = /^\[counted\.(\w+)\]$/.exec(line) || [];
  if (name) words[name] = forms = {};
  const [, key, text] = /^(\w+) = (".*")$/.exec(line) || [];
  if (key) (forms ?? words)[key] = JSON.parse(text);
}
// The build adds how the words that registers hold are translated.
globalThis.words = { ...words, register_values: {} };
