/**
 * Shortens the names of some properties in the built-in player, which most pages embed.
 *
 * A name may be listed only if it never leaves the core and its parts: it must not occur in a
 * page's JSON, in storage, in messages between windows, in what a diagram's script gets, or in
 * quotes. These are members of the classes in player/playback/, which no other script can reach.
 * The whole player, which authors copy, keeps all its names.
 */

const NAMES = `beatsBeforeBranch canGoOn clicksSoFar endOfPlayingBeat enterStory firstOwnStep
  goOnToStory isBeforeStory isBusy isClickedAfter isMoving isOver isStorySeen isWon loadStory
  matchSpeed nextEventTime passVerdict planPast playBeats reloadOpening runBeforeStory shownMoment
  singleStep stopAt toBeat toNextEvent toPreviousEvent`.split(/\s+/);

/** Options for esbuild. The short names are fixed, so that separate bundles agree on them. */
export const SHORT_NAMES = {
  mangleProps: new RegExp(`^(${NAMES.join("|")})$`),
  mangleCache: Object.fromEntries(NAMES.map((name, index) => [name, `$${index.toString(36)}`])),
};
