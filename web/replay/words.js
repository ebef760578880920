/** Reads the built-in texts of a baked page, before ../shared/words.js looks one up. */
import { find } from "../shared/make.js";

/** @type {any} */ (globalThis).words = JSON.parse(find("#words").textContent);
