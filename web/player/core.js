/** The script that every page with a player has. The parts that it needs come after it. */
import "../shared/older.js";
import { PARTS } from "./parts.js";
import { startPage } from "./player.js";

startPage(PARTS);
