/**
 * Takes the screenshots that show the built-in lessons: single slides, the editor, the first
 * screen, and the views for a talk.
 *
 * @import { Page } from "playwright-core"
 * @import { Camera } from "./camera.js"
 * @import { Sandbox } from "./sandbox.js"
 * @typedef {(sandbox: Sandbox, camera: Camera) => Promise<void>} Capture
 */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { Editor } from "./editor.js";

/** A sentence number beyond the end of a story stands for its end. */
const END = "#beat=99";

/**
 * Pages are numbered, so the heading makes sure that a page is still the intended slide.
 * @type {[name: string, deck: string, page: string, heading: string,
 *   play?: (page: Page) => Promise<void>][]}
 */
const SLIDES = [
  ["slide", "content", "22.html#beat=4", ""],
  ["values", "content", "23.html#beat=7", "Can two different requests both be elected?"],
  ["tokens", "content", "23.html#run=0/1a0.900a1/1600", "Can two different requests"],
  ["refusal", "content", "12.html#beat=6", ""],
  ["callout", "content", "7.html#beat=1", ""],
  ["circle", "lessons/raft", "14.html#run=0/1k0/9000", "Play with Five Servers"],
  ["grid", "lessons/raft", `9.html${END}`, "A longer log can still lack"],
  ["ring", "lessons/who-keeps-what", `2.html${END}`, "On a ring"],
  ["bars", "lessons/reads", `5.html${END}`, "Linearizable"],
  ["chart", "lessons/gossip", `19.html${END}`, "Random gossip starts fast"],
  ["lines", "lessons/clocks", `10.html${END}`, "Concurrent events have incomparable"],
  ["exercise", "lessons/one-seat", "11.html", "Apply the server’s rule", answerWrongly],
  ["story", "lessons/quorums", "4.html#beat=2", "If two replies disagree", guess],
  ["dare", "lessons/one-seat", "2.html", "Can you sell it twice", deliverMessages],
];

/** @param {Page} page */
async function answerWrongly(page) {
  for (const nth of [0, 2, 4]) await page.locator(".overlay .sign").nth(nth).click();
  await page.getByRole("button", { name: "Check" }).click();
}

/** @param {Page} page */
async function guess(page) {
  await page.getByRole("button", { name: "The highest version" }).click();
}

/** @param {Page} page */
async function deliverMessages(page) {
  for (const name of [/book.*from Ada to server 1/, /book.*from Ben to server 3/]) {
    const message = page.getByRole("button", { name });
    await message.click();
    await message.waitFor({ state: "detached" });
  }
}

/** @type {(sandbox: Sandbox, deck: string) => string} */
const builtDeckUrl = (sandbox, deck) => pathToFileURL(join(sandbox.build(deck), "dist")).href;

/** @type {Capture} */
export async function captureSlides(sandbox, camera) {
  for (const [name, deck, path, heading, play] of SLIDES) {
    // Lessons are written to fit 1280×720, so they are laid out at that size and scaled down.
    const page = await camera.open(`${builtDeckUrl(sandbox, deck)}/${path}`, 1280, 720, 0.8);
    await page.getByRole("heading", { name: heading }).waitFor();
    await play?.(page);
    await camera.save(page, name);
    await page.context().close();
  }
}

/** @type {Capture} */
export async function captureFirstScreen(sandbox, camera) {
  const page = await camera.open(await sandbox.doubleClick(), 1280, 800, 0.8);
  for (const name of ["New lesson", "Small example"]) {
    await page.getByRole("button", { name }).waitFor();
  }
  const hasLoaded = "document.images.length && [...document.images].every(it => it.complete)";
  await page.waitForFunction(hasLoaded);
  await camera.save(page, "first-screen");
  await page.context().close();
}

/** @type {Capture} */
export async function captureEditor(sandbox, camera) {
  const address = await sandbox.watch(sandbox.build("lessons/quorums"));
  const page = await camera.open(`${address}.editor#4.html`, 1280, 800);
  const editor = new Editor(page);
  await editor.openTab("Story");
  await editor.waitUntilSaved();
  await editor.textbox("Sentence 2").click();
  await editor.waitForStatus("arrives first, with");
  await editor.waitUntilTidy();
  await camera.save(page, "editor");
  await page.context().close();
}

/** @type {Capture} */
export async function captureTalk(sandbox, camera) {
  const deck = builtDeckUrl(sandbox, "content");
  const slide = await camera.open(`${deck}/5.html#beat=2`, 1280, 720);
  const context = slide.context();
  const [presenter] = await Promise.all([context.waitForEvent("page"), slide.keyboard.press("s")]);
  await presenter.setViewportSize({ width: 1280, height: 720 });
  await presenter.getByRole("button", { name: "Pointer" }).waitFor();
  await presenter.getByText("has reached replica 3 first").first().waitFor();
  await camera.save(presenter, "presenter");
  await context.close();

  const handout = await camera.open(`${deck}/print.html#4`, 1280, 800, 0.8);
  await camera.save(handout, "handout");
  await handout.context().close();

  const explore = await camera.open(`${deck}/12.html#beat=6`, 1280, 720, 0.8);
  await explore.keyboard.press("c");
  await camera.save(explore, "explore");
  await explore.context().close();
}
