/**
 * Describes the source of runs, which is all that playback knows of a protocol.
 *
 * Playback keeps the reader's place, lets time pass, and remembers earlier runs. Whatever depends
 * on the meaning of a protocol, it asks a `Source`. There are three kinds of questions:
 *
 * - What happens? `play` turns a seed and clicks into a timeline.
 * - What would happen? The signs in the picture, and the effect of a click, take trial runs.
 * - What is there to say? Narration turns the events into steps and sentences.
 *
 * For example, when a reader crashes an actor after the story's first sentence, `Run` asks:
 *
 *     countMatchingBeats(…)   0                    the story does not do that next
 *     planBranch(…)           { clicks, … }        so the crash becomes a click of a new run
 *     play(seed, clicks)      a timeline           which has these events
 *     planSteps(run)          [beat 1, crash, …]   and these steps
 *
 * A source never changes the reader's clicks or place, even where it gets the whole `Run` to look
 * at. ../source/simulated.js answers by simulating. tests/scripts/source.test.mjs answers from a
 * table, and so shows how little of a scene and a timeline playback reads.
 *
 * @import { Act, Actor, Click, Happening, Item, Moment, Move, Run } from "../types.js"
 * @import { Scene, Story, Timeline } from "../types.js"
 * @import { Line, Said } from "../source/narrator.js"
 * @import { Phase } from "./recording.js"
 * @import { Step } from "./steps.js"
 */

/**
 * @typedef {Simulation & LookAhead & Narration} Source
 *
 * @typedef {object} Simulation
 * @property {Scene} scene playback reads its stories and settings, but never its program
 * @property {() => boolean} isGame whether the reader plays a game or does homework
 * @property {(seed: number, clicks: Click[], until: number, past?: SharedPast) => Timeline} play
 *   starts a timeline, and computes it up to a time
 * @property {(without: string[]) => string[]} strike strikes out these lines of the protocol, and
 *   restores all others. Returns the labels that are now in effect.
 * @property {(played: Timeline, now: number, mayHurry: boolean) => number} paceAt the most
 *   milliseconds of a run that may pass in a real one
 *
 * @typedef {object} LookAhead
 * @property {(run: Run, soon?: number) => Offers} offersAt what the reader can do at their place.
 *   While a beat plays, actors can do what they can at its end, the time `soon`.
 * @property {(moment: Moment, actor: Actor) => Move} obviousMove what a plain click on an actor
 *   means
 * @property {(story: Story, run: PlayedRun, beat: number, moves: Move[]) => number}
 *   countMatchingBeats the number of beats after this one that do just what the moves would do
 * @property {(run: Run, actor: Actor) => number | undefined} findRaceTime the time at which a click
 *   on an actor leaves the story, if it does not wait for the end of the current beat
 * @property {(run: PlayedRun & { kind?: Phase }, time: number, moves: Move[])
 *   => BranchPlan | undefined} planBranch the run that goes on with these moves, unless none of
 *   them has an effect
 * @property {(run: PlayedRun) => Actor | undefined} findAwaitedClick the actor whose click leads a
 *   resting run towards its end
 * @property {() => { actor: Actor, rule: number }[]} listOpeningActions the actions that are
 *   possible before anything has happened
 *
 * @typedef {object} Narration
 * @property {(run: PlayedRun, passedTime: number) => Step[]} planSteps the steps of a run, as far
 *   as it has been computed. They end at the first verdict or stall after `passedTime`.
 * @property {(run: Run, knower?: Actor) => Line} narrate what the slide says at the reader's place,
 *   or what it says in the view of one actor
 * @property {(run: Run, story: Story, beat: number) => Said} narrateBeat the sentence of a beat
 * @property {(run: Run, knower?: Actor) => Happening | undefined} latestEvent the last event that
 *   has a sentence
 * @property {(event: Happening) => boolean} isDoubtful whether a line that is struck out may have
 *   made the sentence of an event false
 */

/**
 * @typedef {{ seed: number, clicks: Click[], played: Timeline }} PlayedRun
 *
 * @typedef {object} SharedPast what a new timeline can take over from an earlier one
 * @property {Timeline} timeline
 * @property {number} nClicks how many clicks at its beginning need not be simulated again
 *
 * @typedef {object} BranchPlan
 * @property {number} seed
 * @property {Click[]} clicks the old clicks that stay, and the new ones that have an effect
 * @property {number} clickTime the time of the new clicks
 * @property {boolean} dropsClicks whether the old run has later clicks
 * @property {SharedPast} [past]
 *
 * @typedef {object} Signs what the picture shows of the offers
 * @property {Act[][]} acts what can be done to each actor, beginning with what a click does
 * @property {Actor[]} optional the actors that can act, although the run does not wait for that
 * @property {Actor[]} signed the actors with a ▶
 * @property {Actor} [lead] the one of them to click next, if the choice matters
 * @property {Move} [storyMove] what a click on the lead does, if the story decides that
 *
 * @typedef {object} Details what is only looked up once an actor has been clicked
 * @property {(actor: Actor) => Item[]} menuOf the items of its menu
 * @property {(actor: Actor) => boolean} waitsForTimer whether it has a timeout that no click can
 *   bring about yet
 *
 * @typedef {Signs & Details} Offers
 */

/**
 * How much of a run is computed in one task, in events and messages, so that the page stays
 * responsive.
 */
export const WORK_MAX = 2000;

/** The maximum number of messages in the picture. With more, it would be unreadable and slow. */
export const MESSAGES_MAX = 150;

/** The words of a line that is the author's sentence, and nothing else. */
export const AS_WRITTEN = "{sentence}";
