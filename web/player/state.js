/**
 * Turns the run and the reader's other choices into the one value from which the page is drawn.
 *
 * @import { Reason } from "./draw/reason.js"
 * @import { GameStatus } from "./games/games.js"
 * @import { Line } from "./source/narrator.js"
 * @import { Actor, AnnotatedMoment, Happening, Poster, Run } from "./types.js"
 *
 * @typedef {object} Inputs what the parts of the page contribute
 * @property {Actor} [knower] the actor whose view the reader has chosen, which hides the others
 * @property {Poster} [poster] the later moment that the slide shows until something happens
 * @property {string} tab the name of the open panel, or "rule" or "closed"
 * @property {boolean} isRuleOpen whether a rule is shown beside the picture
 * @property {Happening} [subject] the event whose rule that is
 * @property {Reason} [reason] why an actor has just refused a message
 * @property {GameStatus} game
 * @property {boolean} hasInstructions whether the slide's caption may ask for a click
 *
 * @typedef {object} Derived what several parts need, and must agree on
 * @property {Line} line what the narrator says
 * @property {AnnotatedMoment} moment the state of the actors and the network
 * @property {boolean} hasBegun whether the reader has left the opening
 * @property {boolean} isPreview whether the poster is a moment of the story
 * @property {string} stopReason why the simulation has stopped, if the reader is that far
 * @property {string} stepKey stays the same while messages merely move, and nothing else changes
 *
 * @typedef {Readonly<Inputs & Derived>} PageState
 */
import { clicksKey } from "./simulation/moves.js";

/** @type {(run: Run, inputs: Inputs) => PageState} */
export function deriveState(run, inputs) {
  const { knower, poster, tab, game } = inputs;
  const line = run.narrate(knower);
  const stopReason = run.whyStopped();
  const hasBegun = run.isOwn() || run.beat() > 0;

  // The whole page describes a preview, whereas the poster of a cover is only a picture.
  const isPreview = poster?.beat !== undefined;
  const { played, now } = isPreview ? poster : run;
  const moment = played.at(now);

  const stepKey = [
    run.seed, clicksKey(run.clicks), run.without, run.branches.length,
    run.isMoving, run.plays, run.speed,
    moment.past.length, run.position(), run.steps.length,
    line.words, line.note, stopReason,
    tab, knower?.id, game.isInVain, game.isUnsolved,
  ].join(" ");
  return { ...inputs, line, moment, hasBegun, isPreview, stopReason, stepKey };
}
