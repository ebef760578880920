/** Adds a question and its answers to the replayer. */
import { Guess } from "../../slide/guess.js";
import { PARTS } from "../parts.js";

PARTS.startGuess = (film, run) => new Guess(run, {
  askedAt: film.ask,
  countBeats: () => film.story?.steps.length ?? 0,
  endsLikeStory: () => !!run.baked.endsLikeStory,
});
