/**
 * Opens pages, waits until they have stopped changing, and saves them as PNG files.
 *
 * @import { Browser, Locator, Page } from "playwright-core"
 * @typedef {{ x: number, y: number, width: number, height: number }} Rectangle
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { shrinkPng } from "./png.js";

/** Generous, because searches and builds are slow on a busy machine. */
export const TIMEOUT_MS = 120_000;
/** How many identical screenshots in a row show that a page is at rest. */
const N_IDENTICAL = 4;

export class Camera {
  /** @param {Browser} browser @param {string} folder */
  constructor(browser, folder) {
    this.browser = browser;
    this.folder = folder;
    mkdirSync(folder, { recursive: true });
  }

  /**
   * Opens an address in a new window. Its pictures are `scale` times as large as the window.
   * @type {(address: string, width: number, height: number, scale?: number) => Promise<Page>}
   */
  async open(address, width, height, scale = 1) {
    const viewport = { width, height };
    const context = await this.browser.newContext({ viewport, deviceScaleFactor: scale });
    context.setDefaultTimeout(TIMEOUT_MS);
    const page = await context.newPage();
    await page.goto(address);
    return page;
  }

  /** @type {(page: Page, name: string, clip?: Rectangle) => Promise<void>} */
  async save(page, name, clip) {
    // Whatever was clicked last would otherwise look hovered.
    await page.mouse.move(0, 0);
    const deadline = Date.now() + TIMEOUT_MS;
    /** @type {Buffer} */
    let picture = Buffer.alloc(0);
    for (let count = 0; count < N_IDENTICAL; ) {
      if (Date.now() > deadline) throw new Error(`${name}: the page keeps changing`);
      const next = await page.screenshot({ clip, animations: "disabled" });
      count = next.equals(picture) ? count + 1 : 1;
      picture = next;
    }
    const png = shrinkPng(picture);
    writeFileSync(join(this.folder, `${name}.png`), png);
    console.log(`${name}.png: ${Math.round(png.length / 1000)} KB`);
  }
}

/** @param {Locator} locator */
export async function boundsOf(locator) {
  const bounds = await locator.boundingBox();
  if (!bounds) throw new Error(`${locator} is not visible`);
  return bounds;
}
