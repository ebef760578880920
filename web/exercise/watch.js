/**
 * Plays a run that explains an answer, in the picture of its variant.
 *
 * @import { PictureData } from "../shared/api.js"
 * @import { Scene, Story } from "../player/types.js"
 */
import "../player/simulation/lists.js";
import { findAll } from "../shared/make.js";
import { writeCells } from "../player/draw/cells.js";
import { still } from "../slide/draw/motion.js";
import { outlinesOf } from "../player/draw/outlines.js";
import { History } from "../player/draw/sequence_diagram.js";
import { Stage } from "../player/draw/stage.js";
import { timersOf } from "../player/draw/timers.js";
import { showWhole } from "../slide/draw/whole_list.js";
import { wallOf } from "../player/draw/wall.js";
import { beatAt, endOf, telling } from "../player/simulation/story_timing.js";
import { playRun } from "../player/simulation/timeline.js";

/** The longest step of the clock, so that a run waits while its tab is hidden. */
const FRAME_MS_MAX = 100;

/** A run that is being watched. Its first beat only leads to where it begins. */
export class Playback {
  #story;
  #now;
  #draw;
  #frame = 0;

  /**
   * @param {Scene} scene
   * @param {SVGSVGElement} picture
   * @param {{ story: Story, sentences: string[] }} run with the sentence of each beat but the first
   * @param {PictureData} data the places in that picture
   * @param {(sentence: string, position: string) => void} tell
   */
  constructor(scene, picture, { story, sentences }, data, tell) {
    for (const given of findAll("[data-given]", picture)) given.remove();
    picture.classList.add("telling", "watched");
    scene.stories = [story];
    const played = playRun(scene, 0, telling(scene), endOf(story, Infinity));
    const parts = { History, outlinesOf, showWhole, timersOf, wallOf, writeCells };
    const stage = new Stage(scene, picture, parts, data);
    this.#story = story;
    this.#now = endOf(story, 1) + 1;

    this.#draw = () => {
      const beat = this.#beat();
      // With reduced motion, each beat is shown at its end.
      const now = still.matches ? endOf(story, beat) : this.#now;
      const since = endOf(story, beat - 1);
      stage.draw({ played, now, since, moves: !this.#isOver(), beat: story.beats[beat - 1] });
      tell(sentences[beat - 2], `${beat - 1}/${sentences.length}`);
    };
    this.#play(performance.now());
  }

  #beat() {
    return beatAt(this.#story, this.#now);
  }

  #isOver() {
    return this.#now >= endOf(this.#story, Infinity);
  }

  /** @param {number} last the time of the frame before */
  #play(last) {
    this.#draw();
    if (this.#isOver()) return;
    this.#frame = requestAnimationFrame((time) => {
      const passed = Math.max(0, Math.min(time - last, FRAME_MS_MAX));
      this.#now = Math.min(this.#now + passed, endOf(this.#story, Infinity));
      this.#play(time);
    });
  }

  /**
   * Stops at the end of a beat: this one, or one beside it. Returns whether there is one.
   * @param {1 | -1} by
   */
  step(by) {
    const isAtEnd = this.#now === endOf(this.#story, this.#beat());
    const beat = this.#beat() + (by > 0 && !isAtEnd ? 0 : by);
    if (beat < 2 || beat > this.#story.beats.length) return false;
    this.stop();
    this.#now = endOf(this.#story, beat);
    this.#draw();
    return true;
  }

  stop() {
    cancelAnimationFrame(this.#frame);
  }
}
