/** Reads the built-in texts of a baked page, before any module looks one up in ../words.js. */
import { find } from "../make.js";

/** @type {any} */ (globalThis).words = JSON.parse(find("#words").textContent);
