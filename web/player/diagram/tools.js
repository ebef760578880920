/**
 * Starts the script of a scene's diagram, and hands it the tools that types.js describes.
 *
 * A diagram is drawn from expressions that its author has written, so it gets the evaluator, unlike
 * the rest of the picture.
 *
 * @import { Scene, World } from "../types.js"
 * @import { DiagramFrame, StartDiagram } from "./types.js"
 */
import { Palette } from "../draw/palette.js";
import { textsIn } from "../simulation/annotations.js";
import { MISSING, same, show, text, valueOrMissing } from "../simulation/evaluate.js";

/**
 * Returns the function that draws the diagram, if the scene has one.
 * @type {(scene: Scene) => ((frame: DiagramFrame) => void) | undefined}
 */
export function diagramOf(scene) {
  if (!scene.diagram) return undefined;

  const { startDiagram } = /** @type {{ startDiagram?: StartDiagram }} */ (globalThis);
  const palette = new DiagramPalette(scene);
  return startDiagram?.(scene, { valueOrMissing, show, text, same, MISSING, palette });
}

/** A palette that can also colour the actors of any world. */
export class DiagramPalette extends Palette {
  #scene;

  /** @param {Scene} scene */
  constructor(scene) {
    super(scene);
    this.#scene = scene;
  }

  /** The colour of each actor. @param {World} world */
  fillsOfActors(world) {
    return this.fillsOfActorsWith(textsIn(this.#scene, world));
  }
}
