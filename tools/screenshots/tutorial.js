/**
 * Follows docs/tutorial.md step by step, and takes its screenshots. It fails if a control that the
 * tutorial names is missing, so change the two together.
 *
 * @import { Camera } from "./camera.js"
 * @import { Sandbox } from "./sandbox.js"
 * @typedef {(editor: Editor, save: (name: string) => Promise<void>) => Promise<void>} Step
 */
import assert from "node:assert/strict";
import { join } from "node:path";
import { Editor } from "./editor.js";

/** @type {(sandbox: Sandbox, camera: Camera) => Promise<void>} */
export async function followTutorial(sandbox, camera) {
  sandbox.run(["new", "lesson"]);
  const page = await camera.open(await sandbox.watch(join(sandbox.folder, "lesson")), 1280, 800);
  const editor = new Editor(page);
  /** @param {string} name */
  const save = async (name) => {
    await editor.waitUntilTidy();
    await camera.save(page, `tutorial-${name}`);
  };
  const steps = [openEditor, writeSlides, addAnimation, recordStory, askQuestion, makeGame];
  for (const step of [...steps, present, exportLesson]) await step(editor, save);
  await page.context().close();
}

/** @type {Step} */
async function openEditor(editor, save) {
  await editor.button("✎ Edit").click();
  await editor.thumbnail(5).waitFor();
  await save("start");
}

/** @type {(editor: Editor, number: number, title: string, text: string) => Promise<void>} */
async function addSlide(editor, number, title, text) {
  const { page } = editor;
  await editor.button("+ New slide").click();
  await editor.thumbnail(number).waitFor();
  await editor.textbox("Title").and(page.locator(":focus")).waitFor();
  await page.keyboard.type(title);
  await page.keyboard.press("Tab");
  await page.keyboard.type(text);
  await editor.waitUntilSaved();
}

/** @type {Step} */
async function writeSlides(editor) {
  await editor.thumbnail(2).click();
  for (const last of [5, 4, 3, 2]) {
    await editor.page.keyboard.press("Delete");
    await editor.thumbnail(last).waitFor({ state: "detached" });
  }
  await editor.slide.getByRole("heading", { name: "One at a time" }).waitFor({ state: "attached" });
  await editor.replaceText("Title", "Replication");
  await editor.replaceText("Text", "Why copies of the same data can disagree");

  const points = "- Servers crash\nNearby copies answer faster\nBut every copy needs every write";
  await addSlide(editor, 2, "Why keep copies?", points);
  await editor.textbox("Text").getByRole("listitem").nth(2).waitFor();
}

/** @type {Step} */
async function addAnimation(editor, save) {
  const caption = "The leader sends each write to its followers.";
  await addSlide(editor, 3, "A crashed follower misses the write", caption);
  await editor.button("Add an animation…").click();
  await save("animation");
  await editor.button("One to many").click();
  const code = editor.page.getByRole("tabpanel", { name: "Protocol" });
  await code.getByText("by hand").last().waitFor();
  await editor.waitUntilSaved();
  await editor.clickActor("L");
  await editor.slide.getByLabel("stored by follower 1, follower 2, follower 3").waitFor();
  await save("protocol");
}

/** @type {Step} */
async function recordStory(editor, save) {
  const { page } = editor;
  await editor.textbox("Speaker notes").click();
  await page.keyboard.type("Take a vote first. Then ask how the follower could catch up.");
  await editor.openTab("Story");
  await editor.button("Record a story").click();
  await editor.textbox("What has happened?").waitFor();
  // The slide loads again for the recording, and a click on the old one would be lost.
  await page.locator("iframe[src*=record]:not(.loading)").waitFor();
  await editor.waitUntilSaved();

  await editor.clickActor("F3");
  await editor.onSlide("Crash").last().click();
  await editor.waitForStatus("Follower 3 crashes");
  await page.keyboard.type("Follower 3 goes down.\n");

  await editor.clickActor("L");
  await editor.slide.getByLabel("stored by follower 1, follower 2").waitFor();
  await editor.slide.locator("main > figure > .stage.resting").waitFor();
  await page.keyboard.type("The leader writes, and two followers store the new value.\n");

  await editor.clickActor("F3");
  await editor.onSlide("Restart").click();
  await editor.waitForStatus("Follower 3 is back");
  await page.keyboard.type("Follower 3 restarts, but the update is never resent.");
  await save("story");
  await page.keyboard.press("Enter");
  await editor.button("Done").click();
  await editor.button("Record a new story").waitFor();
  await editor.waitUntilSaved();
}

/** @type {Step} */
async function askQuestion(editor, save) {
  await editor.button("Ask a question").click();
  await editor.textbox("Question").fill("Will a crashed follower catch up?");
  await editor.textbox("Answer 1").fill("No, it keeps the old value");
  await editor.textbox("Answer 2").fill("Yes, when it restarts");
  await editor.page.getByRole("radio", { name: "Answer 1 is right", checked: true }).waitFor();
  await editor.waitForStatus("never resent");
  await editor.clickActor("F3", "old");
  const reason = { name: "follower 3 has value old", checked: true };
  await editor.page.getByRole("radio", reason).waitFor();
  await save("question");
  await editor.button("Ask this").click();
  await editor.button("Remove the question").waitFor();
  await editor.waitUntilSaved();
}

/** @type {Step} */
async function makeGame(editor, save) {
  await editor.button("Make it a game").click();
  await editor.button("Back to the story").waitFor();
  await editor.slide.locator(".where").getByText("4 / 4").waitFor();
  await editor.waitUntilSaved();
  await editor.clickActor("L");
  await editor.onSlide(/update .* to follower 1/).click();
  await editor.waitForStatus("Follower 1 stores");
  await editor.clickActor("F1", "new");
  await editor.clickActor("F2", "old");
  const goal = editor.button(/^two followers differ in value/).first();
  await goal.waitFor();
  await save("game");
  await goal.click();
  await editor.button("Make this the game").click();
  await editor.button("Remove the game").waitFor();
  await editor.waitUntilSaved();
  await editor.replaceText("Title", "Can you make two followers disagree?");
}

/** @type {Step} */
async function present(editor, save) {
  const { page } = editor;
  await editor.thumbnail(3).click();
  await editor.button("▶ Present").click();
  for (const name of ["From the beginning", "With a second screen"]) {
    await editor.menuItem(name).waitFor();
  }
  await editor.menuItem("Rehearse with notes").click();
  const talk = page.frameLocator("iframe[title=Talk]");
  await talk.getByText("Take a vote first").waitFor();
  await talk.getByText("Follower 3 goes down").first().waitFor();
  await save("present");
  await page.keyboard.press("Escape");
  await editor.button("Back to the editor").waitFor({ state: "detached" });
}

/** @type {Step} */
async function exportLesson(editor, save) {
  await editor.button("Export ▾").click();
  for (const name of [/^Website/, /^PowerPoint One/, /^PDF/]) await editor.menuItem(name).waitFor();
  await save("export");
  const [download] = await Promise.all([
    editor.page.waitForEvent("download"),
    editor.menuItem("Single file").click(),
  ]);
  assert.equal(download.suggestedFilename(), "replication-slides.html");
}
