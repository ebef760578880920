/**
 * Names the offsets of one millisecond by which playback orders things.
 *
 * The simulation counts whole milliseconds, and the picture at a time includes all that happens at
 * that time. So a click on the picture at 3000 is recorded just after it, at 3001, and going back
 * to just before the click shows the picture that the reader clicked on.
 */

/** Time 0 is the opening, so this is the earliest time that belongs to a step. */
export const FIRST_INSTANT = 1;

/** The earliest time whose events the picture at `time` does not show. @param {number} time */
export const justAfter = (time) => time + 1;

/** The latest time whose picture does not show the events at `time`. @param {number} time */
export const justBefore = (time) => time - 1;
