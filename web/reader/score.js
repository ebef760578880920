/** Remembers until the window is closed what the reader has guessed. Nothing is sent anywhere. */
import { FOLDER } from "../shared/links.js";
import { stored } from "../shared/stored.js";

/** Each deck has its own guesses. @param {string} folder */
const keyOf = (folder) => `synod-guesses ${folder}`;

/**
 * The guesses so far: for each slide, the number of the answer, from 1, and whether it is right.
 * @type {(folder?: string) => Record<string, [answer: number, isRight: boolean]>}
 */
export const guesses = (folder = FOLDER) => JSON.parse(stored(keyOf(folder)) || "{}");

/**
 * Remembers the guess on a slide; 0 is none.
 * @type {(slide: string, answer: number, isRight: boolean, folder?: string) => void}
 */
export function keepGuess(slide, answer, isRight, folder = FOLDER) {
  const { [slide]: _, ...others } = guesses(folder);
  const all = answer ? { ...others, [slide]: [answer, isRight] } : others;
  stored(keyOf(folder), JSON.stringify(all));
}
