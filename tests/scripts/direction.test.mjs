/** The linter keeps the folders of `web/` apart, however an import is spelled. */
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import test from "node:test";
import { fileURLToPath } from "node:url";

const { ESLint } = createRequire(new URL("../../web/", import.meta.url))("eslint");
const eslint = new ESLint({
  cwd: fileURLToPath(new URL("../../", import.meta.url)),
  overrideConfigFile: "web/eslint.config.js",
});

async function isRefused(line) {
  const [{ messages }] = await eslint.lintText(line, { filePath: "web/replay/example.js" });
  return messages.some((it) => it.ruleId === "synod/direction");
}

test("the replayer cannot import the other player", async () => {
  for (const line of [
    `import "../player/player.js";`,
    `import '../player/player.js';`,
    `import "./../player/player.js";`,
    `export * from "../slide/../player/player.js";`,
    "import(`../player/player.js`);",
    `/** @import { Program } from "../player/types.js" */`,
  ]) assert.ok(await isRefused(line), line);
});

test("it can import its own folder, and what the players share", async () => {
  for (const path of ["./film.js", "../slide/narration.js", "../shared/make.js"]) {
    assert.ok(!await isRefused(`import "${path}";`), path);
  }
});
