/**
 * Takes pictures of what the manual's own examples produce.
 *
 * @import { Camera } from "./camera.js"
 * @import { Sandbox } from "./sandbox.js"
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

/**
 * Writes the files that the code blocks between two places in a page describe.
 * @type {(sandbox: Sandbox, page: string, places: [string, string], folder: string) => void}
 */
function writeExamples(sandbox, page, places, folder) {
  const text = readFileSync(join(sandbox.root, "docs", page), "utf8");
  const section = text.slice(...places.map((it) => text.indexOf(it)));
  for (const [, mark, file, code] of section.matchAll(/^```\w+ (>>?) (\S+)\n(.*?)^```/gms)) {
    writeFileSync(join(folder, file), code, { flag: mark === ">" ? "w" : "a" });
  }
}

/** @type {(sandbox: Sandbox, camera: Camera) => Promise<void>} */
export async function captureTable(sandbox, camera) {
  writeExamples(sandbox, "decks.md", ["# Decks", "```sh"], sandbox.folder);
  sandbox.run(["build", "talk.tsv", "--out", "talk"]);
  const { href } = pathToFileURL(join(sandbox.folder, "talk/2.html"));
  const page = await camera.open(href, 1280, 720, 0.5);
  await camera.save(page, "table-slide");
  await page.context().close();
}

/** @type {(sandbox: Sandbox, camera: Camera) => Promise<void>} */
export async function captureError(sandbox, camera) {
  const folder = join(sandbox.folder, "payment");
  sandbox.run(["new", folder]);
  writeExamples(sandbox, "authoring.md", ["## 1.", "## 4."], folder);
  const page = await camera.open(await sandbox.watch(folder), 1100, 760);
  writeExamples(sandbox, "authoring.md", ["## 4.", "## 5."], folder);
  await page.getByText("does not hold").first().waitFor();
  await camera.save(page, "error");
  await page.context().close();
}

/** @type {(sandbox: Sandbox, camera: Camera) => Promise<void>} */
export async function captureTrace(sandbox, camera) {
  writeExamples(sandbox, "traces.md", ["## Converting", "```sh"], sandbox.folder);
  sandbox.run(["trace", "seat.txt"]);
  sandbox.run(["build"], join(sandbox.folder, "seat"));
  const { href } = pathToFileURL(join(sandbox.folder, "seat/dist/3.html"));
  const page = await camera.open(href, 1280, 720, 0.7);
  await camera.save(page, "trace");
  await page.context().close();
}
