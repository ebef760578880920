/**
 * Operates the editor as an author does: by the roles and the visible names of its controls.
 *
 * @import { Page } from "playwright-core"
 */

/* global document, innerHeight -- `waitForFunction` runs its argument in the page. */

export class Editor {
  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    // A new version of the slide loads in a second frame, behind the visible one.
    this.slide = page.frameLocator("iframe[title=Slide]:not(.loading)");
  }

  /** A button whose name contains this text. @param {string | RegExp} name */
  button(name) {
    return this.page.getByRole("button", { name });
  }

  /** An item of the open menu. @param {string | RegExp} name */
  menuItem(name) {
    return this.page.getByRole("menuitem", { name });
  }

  /** @param {string} name */
  textbox(name) {
    return this.page.getByRole("textbox", { name, exact: true });
  }

  /** An actor, a message or a control on the slide. @param {string | RegExp} name */
  onSlide(name) {
    return this.slide.getByRole("button", { name });
  }

  /** Clicks the shape of an actor, or one of its values. @param {string} actor such as `F1` */
  async clickActor(actor, text = actor) {
    const figure = this.slide.locator("[data-actor]")
      .filter({ has: this.slide.getByText(actor, { exact: true }) });
    // The shape is on top of its letters, which Playwright would take for an obstacle.
    await figure.getByText(text, { exact: true }).click({ force: true });
  }

  /** @param {number} number */
  thumbnail(number) {
    return this.button(new RegExp(`^${number}: `));
  }

  /** @param {string} name */
  openTab(name) {
    return this.page.getByRole("tab", { name }).click();
  }

  /** @type {(name: string, text: string) => Promise<void>} */
  async replaceText(name, text) {
    await this.textbox(name).click();
    await this.page.keyboard.press("Control+a");
    await this.page.keyboard.type(text);
    await this.waitUntilSaved();
  }

  /** Waits until the text below the picture says this. @param {string} text */
  waitForStatus(text) {
    return this.slide.getByRole("status").getByText(text).waitFor({ state: "attached" });
  }

  /** Waits until all edits are saved and checked, and the slide shows them. */
  async waitUntilSaved() {
    await this.page.getByText("Saved", { exact: true }).waitFor();
    await this.button("All checks pass").waitFor();
    await this.page.locator("iframe.loading").waitFor({ state: "detached" });
  }

  /** Also waits for what would spoil a picture: missing thumbnails, and notifications. */
  async waitUntilTidy() {
    await this.waitUntilSaved();
    await this.page.waitForFunction(() =>
      [...document.querySelectorAll(".thumbnail")].every((thumbnail) => {
        const { top, bottom } = thumbnail.getBoundingClientRect();
        const frames = [...thumbnail.querySelectorAll("iframe")];
        return top > innerHeight || bottom < 0 || `${frames.map((it) => it.className)}` === "ready";
      }),
    );
    await this.page.locator(".toasts > p").first().waitFor({ state: "detached" });
  }
}
