/**
 * Regenerates the screenshots of the manual: `node tools/screenshots/main.js [OUTPUT_FOLDER]`.
 *
 * SYNOD_BINARY names the program, and CHROME_PATH the browser. The script needs Linux, because it
 * uses `script` from util-linux. Install the font Inter (`fonts-inter` on Debian) to get pictures
 * that match the committed ones.
 */
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { chromium } from "playwright-core";
import { Camera } from "./camera.js";
import {
  captureError,
  captureFirstAnimations,
  captureScenes,
  captureTable,
  captureTrace,
} from "./examples.js";
import { captureEditor, captureFirstScreen, captureSlides, captureTalk } from "./lessons.js";
import { Sandbox } from "./sandbox.js";
import { followTutorial } from "./tutorial.js";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));

function findBrowser() {
  const onPath = (process.env.PATH ?? "").split(delimiter).map((dir) => join(dir, "chromium"));
  const path = process.env.CHROME_PATH ?? onPath.find(existsSync);
  if (!path) throw new Error("cannot find `chromium` on the PATH; set CHROME_PATH");
  return path;
}

/** Builds the optimised program, and returns the path that Cargo reports. @returns {string} */
function buildProgram() {
  const words = ["build", "--release", "--bin=synod", "--message-format=json-render-diagnostics"];
  const report = execFileSync("cargo", words, { cwd: ROOT, encoding: "utf8", maxBuffer: Infinity });
  const messages = report.trim().split("\n").map((line) => JSON.parse(line));
  return messages.find(({ executable }) => executable).executable;
}

const binary = resolve(process.env.SYNOD_BINARY ?? buildProgram());
if (!existsSync(binary)) throw new Error(`cannot find ${binary}; correct SYNOD_BINARY`);

const browser = await chromium.launch({
  executablePath: findBrowser(),
  // The default on Linux, DejaVu Sans, is much wider than what most readers will see.
  args: ["--system-font-family=Inter", "--disable-lcd-text", "--font-render-hinting=none"],
  // Playwright would exit at once on Ctrl+C, and leave the temporary folder behind.
  handleSIGINT: false,
});
process.once("SIGINT", () => browser.close());

const camera = new Camera(browser, resolve(process.argv[2] ?? join(ROOT, "docs/pictures")));
const sandbox = new Sandbox(binary, ROOT);
try {
  await followTutorial(sandbox, camera);
  await captureFirstScreen(sandbox, camera);
  await captureEditor(sandbox, camera);
  await captureTalk(sandbox, camera);
  await captureSlides(sandbox, camera);
  await captureTable(sandbox, camera);
  await captureFirstAnimations(sandbox, camera);
  await captureError(sandbox, camera);
  await captureTrace(sandbox, camera);
  await captureScenes(sandbox, camera);
} finally {
  await browser.close();
  await sandbox.remove();
}
