// Generated from the Rust types. After changing one, run:
//     UPDATE_EXPECT=1 cargo test --release --lib script_types

/**
 * The errors of a build as text, for display on a page.
 */
export type ErrorReport = {
/**
 * The messages as a terminal shows them, but without colours.
 */
text: string,
/**
 * A scene that replays the first counterexample, as TOML for `scenes.toml`.
 */
scene: string | null, };

/**
 * The forms in which readers can get a deck.
 */
export type ExportFormat = "zip" | "single";

/**
 * A request from the welcome page.
 */
export type LessonChoice = { "open": string } | { "new": string | null };

/**
 * The lessons on the welcome page, which opens after a double click on the program.
 */
export type LessonList = {
/**
 * The folder with the author's lessons.
 */
folder: string,
/**
 * The lessons in that folder.
 */
own: Array<LessonSummary>,
/**
 * The built-in lessons.
 */
lessons: Array<LessonSummary>, };

/**
 * A lesson in a list from which authors choose.
 */
export type LessonSummary = {
/**
 * The name of its folder.
 */
name: string,
/**
 * The title of its deck.
 */
title: string, };

/**
 * The event that open pages get after each build.
 */
export type LiveStatus = {
/**
 * The hash of each page, by name. A page reloads if its own differs.
 */
pages: { [key in string]: string },
/**
 * The errors in the current files, as text. Empty if there are none.
 */
mistakes: string,
/**
 * A scene that replays the first counterexample, as TOML for `scenes.toml`.
 */
scene: string | null,
/**
 * The warnings about the pages, as text.
 */
warnings: string, };

/**
 * The result of a search job. It can be sent from one web worker to another.
 */
export type SearchOutcome = { job: number,
/**
 * The search results, in the format of `.checks`.
 */
results: string, errors: ErrorReport | null, };

/**
 * Where a text is written.
 */
export type Spot = { "in": "cell", file: string, row: number, column: string, } | { "in": "quoted", file: string, at: number, } | { "in": "word", file: string, at: number, } | { "in": "role", role: string, } | { "in": "actor", role: string, number: number, } | { "in": "translation", language: string, text: string, };

/**
 * A message that the program sends while it handles a request.
 */
export type StudioEvent = { "type": "progress",
/**
 * The protocol or scene that is being searched.
 */
subject: string,
/**
 * The number of states visited so far.
 */
states: number, } | { "type": "panic",
/**
 * The message and location of the panic.
 */
message: string, };

/**
 * A request from the studio's page.
 */
export type StudioRequest = { "type": "loadLessons" } | { "type": "newDeck",
/**
 * The built-in lesson to copy. Without one, the deck is the small starter deck.
 */
lesson?: string, } | { "type": "close" } | { "type": "updateFiles",
/**
 * The paths of the files that are gone.
 */
removed: Array<string>, } | { "type": "build" } | { "type": "getPage",
/**
 * Its path in the site.
 */
path: string,
/**
 * The query of its address, with or without the `?`.
 */
query: string, } | { "type": "edit",
/**
 * The body of the request, as `synod watch` would get it.
 */
body: string, } | { "type": "getSearchJob" } | { "type": "runSearchJob",
/**
 * The number under which the first worker knows the job.
 */
job: number, } | { "type": "finishSearchJob",
/**
 * The outcome from the second worker.
 */
outcome: SearchOutcome, } | { "type": "getFiles" } | { "type": "export",
/**
 * The kind of file.
 */
format: ExportFormat, } | { "type": "pack" } | { "type": "unpack" };

/**
 * A response to the studio's page. One with data has the same `type` as its request.
 */
export type StudioResponse = { "type": "done" } | { "type": "error",
/**
 * The reason, for the author.
 */
message: string, } | { "type": "loadLessons",
/**
 * The lessons from which a deck can start.
 */
lessons: Array<LessonSummary>, } | { "type": "build",
/**
 * The event to send to open pages.
 */
status: LiveStatus,
/**
 * The title of the deck, if its settings can be parsed.
 */
title: string | null,
/**
 * The deck's own scripts and templates, which the pages do not use.
 */
withheld: Array<string>,
/**
 * The search job that should be running.
 */
job: number | null, } | { "type": "getPage",
/**
 * Its HTML, if it exists.
 */
page: string | null, } | { "type": "edit",
/**
 * The body of the response, as `synod watch` would send it.
 */
body: string,
/**
 * The paths of the files to delete.
 */
removed: Array<string>, } | { "type": "getSearchJob",
/**
 * The job, unless it has been cancelled in the meantime.
 */
job: number | null, } | { "type": "runSearchJob",
/**
 * Its outcome, for the first worker.
 */
outcome: SearchOutcome, } | { "type": "unpack",
/**
 * The files in it that are no part of the deck.
 */
omitted: Array<string>, };

/**
 * A text that readers see, or may see.
 */
export type Text = {
/**
 * Where it is written.
 */
spot: Spot,
/**
 * What it is called in a list of texts.
 */
called: string,
/**
 * The text as it is written.
 */
written: string,
/**
 * What pages show, as HTML. Values in braces stand for anything.
 */
shown: Array<string>, };
