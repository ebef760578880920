/**
 * Shows the text below the picture: the caption, or the sentence that the build has written for the
 * reader's place. ../slide/narration.js puts it into its box.
 *
 * @import { FilmLine } from "../shared/api.js"
 * @import { Narration } from "../slide/narration.js"
 * @import { Run } from "./run.js"
 */
import { find, make } from "../shared/make.js";
import { word } from "../shared/words.js";

/**
 * The element with the sentence of a line, or else with the author's sentence for a beat.
 * @type {(line?: FilmLine, beat?: number) => Element | undefined}
 */
export const sentenceOf = (line, beat = 0) =>
  find("#sentences").content.children[line?.sentence ?? -1] ?? find("#told")?.children[beat - 1];

/** @type {(narration: Narration, run: Run) => void} */
export function drawText(narration, run) {
  const line = run.line();
  const isOwn = run.isOwn();
  narration.classify({ told: run.baked.kind === "story", ended: run.isFinished() });

  const sentence = sentenceOf(line, run.beat());
  if (!sentence) return narration.showCaption();

  // Without stories, the author's caption explains the run. It cannot know how the run ends.
  const note = isOwn && run.isPaused && !run.isOver() ? word("stops_here") : line.note;
  if (narration.isWithoutStories && isOwn && !line.isEnding) {
    return narration.announce(sentence.textContent, note);
  }

  const remark = note ? [" ", make("small", {}, note)] : [];
  const isPending = line.followsCaption && !run.navigation.runBeforeStory();
  const { childNodes } = sentence.cloneNode(true);
  narration.tell([...childNodes, ...remark], isPending);
}
