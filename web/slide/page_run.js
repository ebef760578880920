/**
 * What the controls of a slide need to know about its run, and can do to it.
 *
 * There are two players. ../player/ simulates each run, and ../replay/ plays runs that the build
 * has baked. They differ only in the wording and pace of the reader's own run, and in that a baked
 * click waits for its moment; tests/player/navigation.mjs compares them. This folder has what both
 * use: the buttons, links, question and text band, and the parts of the picture. It imports neither
 * player, and knows a run only by the types below. ../player/playback/run.js explains each member.
 *
 * @typedef {{ start: number, end: number, beat?: number }} PageStep
 * @typedef {{ isReplaced?: boolean, leadsToBeat?: number }} EarlierRun
 *
 * @typedef {object} PageRun
 * @property {number} now
 * @property {number} speed
 * @property {boolean} isMoving
 * @property {boolean} plays
 * @property {boolean} isStorySeen
 * @property {PageStep[]} steps
 * @property {EarlierRun[]} branches
 * @property {PageNavigation} navigation
 * @property {() => number} position
 * @property {() => number} beat
 * @property {() => boolean} isOwn
 * @property {() => boolean} isOver
 * @property {() => boolean} isBusy
 * @property {() => boolean} isFinished
 * @property {() => boolean} hasEnded
 * @property {() => unknown} [verdict] the claim that has stopped it. No baked run has one.
 * @property {() => boolean} hasClicked
 * @property {() => boolean} canPlay
 * @property {() => boolean} hasUnseenStory
 * @property {() => number | undefined} awaitedActor
 * @property {(actor: number) => void} clickAtEnd
 * @property {(realMs: number, motion?: { leaps?: boolean }) => void} tick
 * @property {() => () => void} wait
 * @property {() => void} toggle
 * @property {() => void} faster
 * @property {() => void} undo
 * @property {() => void} again
 * @property {() => void} reset
 * @property {() => void} tell
 *
 * @typedef {object} PageNavigation
 * @property {() => PageStep | undefined} upcoming
 * @property {() => boolean} skips
 * @property {() => boolean} next
 * @property {() => boolean} back
 * @property {(position: number) => void} toStep
 * @property {(beat: number) => void} toBeat
 * @property {() => void} toNextEvent
 * @property {() => void} toPreviousEvent
 * @property {() => void} explain
 * @property {() => void} goOnToStory
 * @property {(nth: number) => void} turn
 * @property {() => number} beatsBeforeBranch
 * @property {() => EarlierRun | undefined} runBeforeStory
 *
 * @typedef {object} RunLinks converts between a run and the fragments of links
 * @property {() => string} current the reader's place: `#run=0/1a0/1200_2.x4f`
 * @property {() => string} address the same, but "" at the opening and `#beat=3` at a sentence
 * @property {() => string} shared what the other window of a talk should show
 * @property {() => string} earlier the reader's last run before this one, or ""
 * @property {(hash: string) => void} open
 * @property {(isStorySeen: boolean, earlier: string) => void} recall takes up the last visit
 * @property {(speed: number) => void} matchSpeed takes over the speed of the other window
 */

/** The speeds through which `faster` cycles. */
export const SPEEDS = [1, 2, 4, 0.5];

/** How many earlier runs are remembered. */
export const BRANCHES_MAX = 8;

/** @param {number} speed */
export const nextSpeed = (speed) => SPEEDS[(SPEEDS.indexOf(speed) + 1) % SPEEDS.length];
