/** Adds dares and their dead ends to the player. */
import { dareOf } from "../dare.js";
import { deadEndsOf, explainerOf } from "../dead_end.js";
import { PARTS } from "../parts.js";

PARTS.dareOf = (scene, run, draw) =>
  dareOf(scene, run, draw, scene.dare ? deadEndsOf(scene, run) : undefined);
PARTS.explainerOf = explainerOf;
