/** Adds buttons below the picture to the player. */
import { startButtons } from "../buttons.js";
import { PARTS } from "../parts.js";

PARTS.startButtons = startButtons;
