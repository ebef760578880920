/** Adds a question and its answers to the player. */
import { Guess } from "../../slide/guess.js";
import { PARTS } from "../parts.js";
import { isAction } from "../simulation/moves.js";
import { endsLikeStory } from "../source/ends_like_story.js";

PARTS.startGuess = (scene, run) => new Guess(run, {
  askedAt: scene.ask ?? 0,
  countBeats: () => scene.stories[0]?.beats.length ?? 0,
  endsLikeStory: () => !!scene.stories[0] && endsLikeStory(scene, run, scene.stories[0]),
  hasOwnFaults: () =>
    run.clicks.some(({ what }) => !isAction(what) && what !== "leave" && what !== "deliver"),
});
