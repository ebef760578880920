/** Adds the preview of a story to the player. */
import { PARTS } from "../parts.js";
import { previewOf } from "../preview.js";

PARTS.posterOf = previewOf;
