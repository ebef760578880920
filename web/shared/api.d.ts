// Generated from the Rust types. After changing one, run:
//     UPDATE_EXPECT=1 cargo test --lib script_types

import type { Constant, Expr, Never, Part, Program } from "../player/types.js";

/**
 * A request to write down what each sentence of a story changes.
 */
export type AcceptStoryRequest = {
/**
 * The name of the scene.
 */
scene: string, };

/**
 * The places that belong to an actor.
 */
export type ActorSlots = {
/**
 * The square around its shape, or its card.
 */
shape: Rect,
/**
 * The same with its values.
 */
area: Rect,
/**
 * The middle of its tally, if it has one.
 */
tally?: Point,
/**
 * The side on which its bands have their names, unless it is in a circle.
 */
side?: Point,
/**
 * The slots for the messages that wait for readers to deliver them.
 */
queue?: Array<Rect>,
/**
 * The slot for the reason why it has refused a message, if that is not in a label.
 */
reason?: Rect, };

/**
 * A request to add a claim to the end of the protocol on a page.
 */
export type AddClaimRequest = {
/**
 * The path of the page.
 */
page: string,
/**
 * The condition that the claim is about.
 */
condition: Condition,
/**
 * What is claimed about it.
 */
purpose: ConditionPurpose,
/**
 * Whether readers see a shortest run to it: on a new slide, if this one already has a run.
 */
show_run: boolean, };

/**
 * A request to add a slide that shows how a claim breaks.
 */
export type AddCounterexampleRequest = {
/**
 * The page after which the slide is inserted. If it has no slide, the new one comes last.
 */
page: string,
/**
 * The scene that came with the error, in TOML. It is named after the claim.
 */
scene: string, };

/**
 * A request to add an image to the deck. The response names its file, for a text to refer to.
 */
export type AddImageRequest = {
/**
 * The name of the file on the author's machine.
 */
name: string,
/**
 * Its contents, in Base64.
 */
data: string, };

/**
 * A click of a button that gets its target when the button is pressed.
 */
export type AimedClick = {
/**
 * How many of the button's other clicks come before it.
 */
place: number, } & ({
/**
 * The name of the fault.
 */
fault: string,
/**
 * The word.
 */
word: string, } | {
/**
 * The name of the fault, or `deliver`.
 */
fault: string,
/**
 * The actors that may have sent it.
 */
from: Array<number>,
/**
 * The actors that may receive it.
 */
to: Array<number>,
/**
 * The index of its name, if that matters.
 */
name?: number,
/**
 * Its leading arguments as written, if they matter.
 */
values?: string, } | {
/**
 * The actor.
 */
actor: number,
/**
 * The index of the action among the rules of the actor's role.
 */
rule: number,
/**
 * The parameter as written.
 */
parameter: string, });

/**
 * Where the scene of a slide comes from.
 */
export type Animation = { "from": "starter", starter: string, name: string, } | { "from": "protocol", name: string, } | { "from": "scene", name: string, } | { "from": "algorithm", name: string, } | { "from": "lesson", lesson: string, row: number, } | { "from": "still" } | { "from": "story" } | { "from": "nowhere" };

/**
 * What happens to a slide.
 */
export type ChangeKind = "edit" | "add" | "move" | "delete" | "hide";

/**
 * A request to change the list of slides.
 */
export type ChangeSlideRequest = {
/**
 * The row of the slide.
 */
row: number,
/**
 * Its name in the list, which shows that the row still holds the same slide.
 */
name: string,
/**
 * What to do with it.
 */
action: SlideAction, };

/**
 * Two versions of a cell, or of some lines of another file.
 */
export type Choice = {
/**
 * The first line of the slide's heading or text.
 */
slide: string | null,
/**
 * The version with the editor's words, which are marked.
 */
own: MarkedText,
/**
 * The version with those of the other program.
 */
other: MarkedText, };

/**
 * A change of the text, in the form that CodeMirror applies.
 */
export type CodeChange = {
/**
 * The start of the text to replace.
 */
from: number,
/**
 * Its end.
 */
to: number,
/**
 * The replacement.
 */
insert: string, };

/**
 * Something that can be written at the cursor.
 */
export type CodeCompletion = {
/**
 * Its entry in the list.
 */
label: string,
/**
 * Its kind, such as `register`; may be empty.
 */
detail: string,
/**
 * The change that writes it.
 */
change: CodeChange, };

/**
 * An error or a warning.
 */
export type CodeDiagnostic = {
/**
 * The start of the text to underline.
 */
from: number,
/**
 * Its end.
 */
to: number,
/**
 * Whether it stops the build.
 */
severity: CodeSeverity,
/**
 * The message with its help.
 */
message: string,
/**
 * Alternative changes, each of which fixes it.
 */
fixes: Array<CodeChange>, };

/**
 * A coloured range.
 */
export type CodeHighlight = {
/**
 * Its start.
 */
from: number,
/**
 * Its end.
 */
to: number,
/**
 * The CSS class that colours it.
 */
class: string, };

/**
 * The information that the code editor can request.
 */
export type CodeQuery = "highlights" | { "completions": number } | "diagnostics";

/**
 * A request from the code editor.
 */
export type CodeRequest = {
/**
 * The name of the file in the deck.
 */
file: string,
/**
 * Its text in the editor.
 */
text: string,
/**
 * The information that the editor needs.
 */
query: CodeQuery, };

/**
 * The response to the query of the same name.
 */
export type CodeResponse = { "highlights": Array<CodeHighlight> } | { "completions": Array<CodeCompletion> } | { "diagnostics": Array<CodeDiagnostic> };

/**
 * Whether a diagnostic stops the build.
 */
export type CodeSeverity = "error" | "warning";

/**
 * A condition in the protocol language, with its description.
 */
export type Condition = {
/**
 * Its meaning in plain English.
 */
description: string,
/**
 * The same for the `say` line of a claim, in which `{a}` names a bound actor.
 */
say: string,
/**
 * Its source code.
 */
expression: string,
/**
 * The source code of its negation.
 */
negation: string, };

/**
 * The ways in which an author can use a condition.
 */
export type ConditionPurpose = "never" | "possible" | "goal" | "game" | "answer";

/**
 * The ways to enter a value.
 */
export type Control = { "kind": "text", example: string, options: Array<string>, } | { "kind": "lines", example: string, } | { "kind": "number" } | { "kind": "numbers" } | { "kind": "flag" } | { "kind": "choice", options: Array<string>, } | { "kind": "toggles", options: Array<string>, } | { "kind": "fields", fields: Array<[string, Control]>, } | { "kind": "entries", example: string,
/**
 * The control for a new entry.
 */
value: Control,
/**
 * The controls for those that are written, which may each have another form.
 */
written: Array<[string, Control]>, } | { "kind": "items", fields: Array<[string, Control]>, } | { "kind": "read_only" };

/**
 * A request to give a scene a copy of its protocol, so that it keeps its run when the original is
 * repaired.
 */
export type CopyProtocolRequest = {
/**
 * The name of the protocol.
 */
protocol: string,
/**
 * The name of the scene.
 */
scene: string, };

/**
 * A request to delete a protocol and its scenes. Their slides keep their texts.
 */
export type DeleteProtocolRequest = {
/**
 * Its name.
 */
protocol: string, };

/**
 * The reason why a request has failed. The deck is unchanged.
 */
export type EditError = { "kind": "conflict",
/**
 * Their version.
 */
current: string,
/**
 * A text that has both changes, unless the value is no text. Where both have changed the
 * same words, it has the author's.
 */
merged: string | null,
/**
 * The same with their words in those places.
 */
merged_with_other: string | null,
/**
 * Whether both have changed the same words, so that the author has to choose.
 */
needs_choice: boolean, } | { "kind": "rejected",
/**
 * The reasons; at least one.
 */
problems: Array<Problem>, };

/**
 * A request, together with what any request can say.
 */
export type Envelope = {
/**
 * The slide that it is about. This takes precedence over the `page` of the request,
 * which another slide may have got since.
 */
slide?: SlideId | null,
/**
 * The language whose translation is being edited.
 */
language?: string | null,
/**
 * Edits of one group that follow each other are undone together.
 */
group?: string | null,
/**
 * The paths of keys to remove together with an edit, because it would break them.
 */
remove?: Array<Array<string>>,
/**
 * The scenes whose stories are still true after an edit, although it alters their `changes`.
 */
accept?: Array<string>, } & ({ "do": "outline" } | { "do": "texts", page: string, } | { "do": "slides" } | { "do": "file", file: string, } | { "do": "code" } & CodeRequest | { "do": "conditions" } & SuggestConditionsRequest | { "do": "shortest_path" } & FindPathRequest | { "do": "violation", page: string, } | { "do": "form", scene: string, } | { "do": "story", page: string, } | { "do": "image", file: string, } | { "do": "reference" } | { "do": "set_cell" } & SetCellRequest | { "do": "set_setting" } & SetSettingRequest | { "do": "set_text" } & SetTextRequest | { "do": "save_file" } & SaveFileRequest | { "do": "rename_role" } & RenameRoleRequest | { "do": "rename_protocol" } & RenameProtocolRequest | { "do": "copy_protocol" } & CopyProtocolRequest | { "do": "delete_protocol" } & DeleteProtocolRequest | { "do": "leave_out" } & LeaveOutRequest | { "do": "set_animation" } & Animation | { "do": "add_image" } & AddImageRequest | { "do": "import_pdf", document: PdfDocument, } | { "do": "change_slide" } & ChangeSlideRequest | { "do": "add_counterexample" } & AddCounterexampleRequest | { "do": "add_claim" } & AddClaimRequest | { "do": "set_question" } & SetQuestionRequest | { "do": "set_start" } & SetStartRequest | { "do": "set_keys" } & SetKeysRequest | { "do": "set_story" } & SetStoryRequest | { "do": "record_story" } & RecordStoryRequest | { "do": "accept_story" } & AcceptStoryRequest | { "do": "undo" } | { "do": "redo" } | { "do": "restore_overwritten", id: number,
/**
 * For each choice of the offer, whether the author takes the editor's version.
 */
keeps_own: Array<boolean>, } | { "do": "discard_overwritten", id: number, } | { "do": "search", is_on: boolean, });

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
scene: string | null,
/**
 * The same for the editor.
 */
problems: Array<Problem>, };

/**
 * The things that an exercise in a scene can ask about.
 */
export type ExerciseChoices = {
/**
 * The roles that have values in the picture.
 */
roles: Array<RoleChoices>,
/**
 * The names of the actions, each with whether a click starts it.
 */
actions: Array<[string, boolean]>, };

/**
 * The forms in which readers can get a deck.
 */
export type ExportFormat = "zip" | "single";

/**
 * All runs of a slide. Actors are given by their ids, and times are in milliseconds of a run.
 */
export type Film = {
/**
 * The seeds of the messages' delays. A link begins with an index into these.
 */
seeds: Array<number>,
/**
 * The opening of each seed, then the story if there is one, and then the reader's runs.
 */
runs: Array<FilmRun>,
/**
 * The actors.
 */
actors: Array<FilmActor>,
/**
 * The looks that actors can have.
 */
poses: Array<PaintedPose>,
/**
 * The states of the picture, apart from its messages.
 */
views: Array<FilmView>,
/**
 * All messages.
 */
messages: Array<FilmMessage>,
/**
 * The ways in which they are shown.
 */
sightings: Array<Sighting>,
/**
 * The lists of those that are visible together.
 */
traffic: Array<Array<number>>,
/**
 * What the slide says.
 */
lines: Array<FilmLine>,
/**
 * For each actor, the notice after a click that does nothing. One without it can be clicked.
 */
notices: Array<Array<string | null>>,
/**
 * The places in each layout, by the class of its parts.
 */
layouts: { [key in string]: FilmLayout },
/**
 * The time of each moment in the story's diagram, and its y coordinate there.
 */
diagramRows: Array<[number, number]>,
/**
 * The beat at whose end the slide asks its question. It is 0 for the opening.
 */
ask: number,
/**
 * Whether actors act by themselves, and not only when they are clicked.
 */
isAutomatic: boolean,
/**
 * How long a message takes to cross the picture.
 */
travelMs: number, };

/**
 * An actor.
 */
export type FilmActor = {
/**
 * Its name in the attributes of the picture.
 */
written: string,
/**
 * What its poses change.
 */
slots: Array<Slot>, };

/**
 * A click that leads out of a run.
 */
export type FilmExit = {
/**
 * The time at which it takes effect.
 */
at: number,
/**
 * The actor that is clicked.
 */
actor: number,
/**
 * The number of the story's next beats that do the same.
 */
beats?: number,
/**
 * The index of the run that it leads to otherwise.
 */
run?: number, };

/**
 * The places in one layout.
 */
export type FilmLayout = {
/**
 * For each frame, the index of each of its layers among the parts of the picture.
 */
frames: Array<{ [key in Layer]?: number }>,
/**
 * The wires on which messages move.
 */
wires: Array<Array<Point>>,
/**
 * The places of each actor.
 */
actors: Array<ActorSlots>,
/**
 * The font size of tallies.
 */
tagLetter: number, };

/**
 * What the slide says, and what goes with that.
 */
export type FilmLine = {
/**
 * The index of its sentence in the template `#sentences`. An author's sentence is in the page
 * already, and the opening has the caption.
 */
sentence?: number,
/**
 * Why the run does not go on.
 */
note?: string,
/**
 * Whether it says what has come of the reader's run.
 */
isEnding?: boolean,
/**
 * Whether the instruction in the caption still applies.
 */
followsCaption?: boolean,
/**
 * The events to keep in view, each as its actor and the sender of its message, if it has one.
 */
events: Array<Array<number>>,
/**
 * The rule that goes with it.
 */
rule: LineRule, };

/**
 * A message. It is the same in all runs that send it, so it stays in place when a run branches.
 */
export type FilmMessage = {
/**
 * Its sender.
 */
from: number,
/**
 * Its receiver.
 */
to: number,
/**
 * The number of earlier messages between the two.
 */
nth: number,
/**
 * The name of its kind in the protocol.
 */
name: string,
/**
 * Its name for screen readers.
 */
spoken: string,
/**
 * The attributes that colour it.
 */
style: { [key in string]: string }, };

/**
 * A run, from the moment at which it differs from its parent.
 */
export type FilmRun = {
/**
 * Its seed and its clicks, as a link has them: `0/1a0.502a1`.
 */
link: string,
/**
 * The index of the run that it continues.
 */
parent?: number,
/**
 * The first time that it does not share with that run.
 */
start: number,
/**
 * Its shots, in order.
 */
shots: Array<Shot>,
/**
 * The stops of the forward button.
 */
steps: Array<FilmStep>,
/**
 * When each message in these shots leaves and arrives, by its index.
 */
flights: { [key in number]: [number, number] },
/**
 * The clicks that lead to other runs, in order.
 */
exits: Array<FilmExit>,
/**
 * The actor whose click it waits for, unless it has an ending.
 */
awaits?: number,
/**
 * Whether it has the same result as the story, and so answers the slide's question.
 */
endsLikeStory?: boolean, };

/**
 * What one press of the forward button shows.
 */
export type FilmStep = {
/**
 * The time from which it is the current step.
 */
start: number,
/**
 * The time at which it rests.
 */
end: number,
/**
 * Its number in the story, from 1.
 */
beat?: number, };

/**
 * How many members of a set an actor has collected.
 */
export type FilmTally = {
/**
 * The actor.
 */
actor: number,
/**
 * The name of the set.
 */
label: string,
/**
 * Its size.
 */
count: number,
/**
 * The size that it has to reach.
 */
needed: number, };

/**
 * The actors at one moment, and all that is drawn around them. Empty lists are left out.
 */
export type FilmView = {
/**
 * The index of each actor's pose.
 */
poses: Array<number>,
/**
 * The index of its frame in each layout, unless it has none.
 */
frame?: number,
/**
 * The letters with which a link to this moment ends.
 */
check: string,
/**
 * Whether anything has happened.
 */
hasBegun: boolean,
/**
 * The number of messages in flight.
 */
nFlying: number,
/**
 * Whom the reader can click.
 */
signs: ViewSigns,
/**
 * Whom the sentence is about.
 */
focus: Focus,
/**
 * The wires that a partition or an isolation blocks, as in their attribute `data-between`.
 */
cut?: Array<string>,
/**
 * The wires that would confuse the arrows of its frame, likewise.
 */
hidden?: Array<string>,
/**
 * The lists that are too long for their cells: an actor, its register, and all entries.
 */
lists?: Array<[number, string, string]>,
/**
 * The timers that run down: an actor, and when its wait begins and ends.
 */
timers?: Array<[number, number, number]>,
/**
 * The progress of sets that the figures do not show.
 */
tallies?: Array<FilmTally>,
/**
 * The verdicts beside the picture: whether each holds, and its text.
 */
judged: Array<[boolean, string]>,
/**
 * The value that readers are asked to guess under *Explore*.
 */
reveal?: string, };

/**
 * A request for a shortest run in the scene on a page.
 */
export type FindPathRequest = {
/**
 * The path of the page.
 */
page: string,
/**
 * The condition that holds at the end of the run.
 */
condition: Condition, };

/**
 * The actors that stand out. `web/slide/draw/emphasis.js` outlines them, and fades the rest.
 */
export type Focus = {
/**
 * Those that the sentence points out.
 */
look: Array<number>,
/**
 * Those whose values have changed during a sentence of the story.
 */
changed: Array<number>,
/**
 * The others that take part.
 */
others: Array<number>,
/**
 * The values that the sentence names: an actor, and a position on its card.
 */
named?: Array<[number, number]>, };

/**
 * A key with its value, and the control that changes it.
 */
export type FormKey = {
/**
 * Its path, as `set_keys` takes it.
 */
path: Array<string>,
/**
 * Its label.
 */
label: string,
/**
 * The tab of the editor that shows it.
 */
group: Group,
/**
 * How it is changed.
 */
control: Control,
/**
 * Its value; `null` if it is not set.
 */
value: unknown, };

/**
 * The part of the editor in which a column, a scene key or another text appears.
 */
export type Group = "slide" | "story" | "picture" | "protocol" | "deck";

/**
 * Describes the edits that undo and redo would affect next.
 */
export type HistoryStatus = {
/**
 * The label of the edit that can be undone.
 */
undo: string | null,
/**
 * The label of the edit that can be redone.
 */
redo: string | null, };

/**
 * The part of a wire along which a label can travel without covering anything.
 */
export type LabelSlot = {
/**
 * Where that begins, in percent of the wire.
 */
start: number,
/**
 * Where it ends.
 */
end: number,
/**
 * The largest label. Its centre is relative to its point of the wire.
 */
area: Rect, };

/**
 * The parts of a frame, from the bottom up. The actors lie on top of the messages.
 */
export type Layer = "diagram" | "outlines" | "wall" | "messages" | "outlineLabels" | "blame" | "replaced" | "reason" | "callouts" | "notes";

/**
 * A request to leave a line out. A slide that tells a story of its own is copied first.
 */
export type LeaveOutRequest = {
/**
 * The path of the page.
 */
page: string,
/**
 * The number of the line in the protocol, from 1.
 */
line: number, };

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
 * A lesson from which slides can be copied.
 */
export type LessonSlides = {
/**
 * Its name in requests.
 */
name: string,
/**
 * The title of its deck.
 */
title: string,
/**
 * Its slides.
 */
slides: Array<SlideSummary>, };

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
 * The rule that goes with a line.
 */
export type LineRule = {
/**
 * The index of its card in the template `#rules`.
 */
card: number,
/**
 * Whether the event on that card is still to come.
 */
isPending?: boolean,
/**
 * The actor that runs the rule, followed by those that its messages come from and go to.
 */
actors: Array<number>,
/**
 * Its position among the rules in the source, once it has run.
 */
listed?: number, };

/**
 * The event that open pages get after each build.
 */
export type LiveStatus = {
/**
 * The hash of each page, by name. A page reloads if its own differs.
 */
pages: { [key in string]: string },
/**
 * The pages of the slides in order, followed by those of each translation.
 */
slides: Array<string>,
/**
 * The key of each of those slides, by which an open page follows it when it moves.
 */
keys: Array<string>,
/**
 * The errors in the current files, as text. Empty if there are none.
 */
errors: string,
/**
 * A scene that replays the first counterexample, as TOML for `scenes.toml`.
 */
scene: string | null,
/**
 * The warnings about the pages, as text.
 */
warnings: string,
/**
 * The errors and warnings for the editor.
 */
problems: Array<Problem>,
/**
 * How far the searches are.
 */
search: SearchStatus,
/**
 * The deck's own scripts and templates, which the editor does not use.
 */
own_templates: Array<string>,
/**
 * The files in which another program has overwritten edits.
 */
overwritten: Array<string>, };

/**
 * A part of a [`MarkedText`], in UTF-16 units as scripts count them.
 */
export type Mark = {
/**
 * Where it begins.
 */
start: number,
/**
 * Where it ends.
 */
end: number,
/**
 * Whether these words would be added, rather than removed.
 */
is_added: boolean, };

/**
 * A text with the words of both versions.
 */
export type MarkedText = {
/**
 * The words, with line breaks instead of `<br>`.
 */
text: string,
/**
 * Those that only one version has, in order.
 */
marks: Array<Mark>, };

/**
 * The edits of one file that another program has overwritten.
 */
export type Offer = {
/**
 * Identifies it in requests. It changes with what is offered.
 */
id: number,
/**
 * The name of the file.
 */
file: string,
/**
 * What putting the edits back would change in any case.
 */
changes: Array<OfferedChange>,
/**
 * The places where both have changed the same words.
 */
choices: Array<Choice>, };

/**
 * A change to one slide, or to some lines of another file.
 */
export type OfferedChange = {
/**
 * What happens.
 */
kind: ChangeKind,
/**
 * The first line of the slide's heading or text.
 */
slide: string | null,
/**
 * The row that the slide has now, from 0.
 */
row: number | null,
/**
 * The cells or lines that change.
 */
texts: Array<MarkedText>, };

/**
 * The slides and settings of a deck.
 */
export type Outline = {
/**
 * All slides in their order, including hidden ones.
 */
slides: Array<OutlineSlide>,
/**
 * The texts at the top of `deck.toml`, such as `title`.
 */
settings: { [key in string]: string },
/**
 * Whether slides have the stories and guesses of their scenes.
 */
has_stories: boolean,
/**
 * The names of the deck's protocols.
 */
protocols: Array<string>,
/**
 * The scenes that no slide has, each with the first sentence of its story, if any.
 */
unused_scenes: Array<[string, string]>,
/**
 * The languages into which it is translated.
 */
languages: Array<string>,
/**
 * The columns that are on or off, with their labels and their values in an empty cell.
 */
flags: Array<[string, string, boolean]>,
/**
 * Whether the deck has errors, so that the pages are those of an earlier version.
 */
has_errors: boolean,
/**
 * What undo and redo would do.
 */
history: HistoryStatus,
/**
 * The edits that other programs have overwritten, with one entry for each file.
 */
overwritten: Array<Offer>, };

/**
 * A row of the table of slides.
 */
export type OutlineSlide = {
/**
 * It stays the same when the slide is moved or edited.
 */
id: SlideId,
/**
 * Its row in the table, from 0.
 */
row: number,
/**
 * The name by which a request to move it recognizes the row.
 */
name: string,
/**
 * The file name of its page. A hidden slide has none.
 */
page: string | null,
/**
 * The number in its footer. A hidden slide has none.
 */
number: number | null,
/**
 * Whether readers do not see it.
 */
hidden: boolean,
/**
 * The cells that are not empty, by column. In a translation, texts are translated.
 */
cells: { [key in string]: string },
/**
 * The name of its scene.
 */
scene: string | null,
/**
 * The name of the protocol that the scene plays.
 */
protocol: string | null, };

/**
 * An actor as the page shows it at one moment.
 */
export type PaintedPose = {
/**
 * The contents of each of its slots, or `None` if the attribute is absent.
 */
values: Array<string | null>,
/**
 * Its name for screen readers: in the wide, the squarish and the tall layout, or once if that
 * makes no difference.
 */
names: Array<string>, };

/**
 * A step of a run.
 */
export type PathStep = {
/**
 * Describes what happens.
 */
say: string,
/**
 * Whether readers cause it.
 */
is_move: boolean,
/**
 * A stronger condition that rules this move out, if there is one.
 */
without: Condition | null, };

/**
 * A PDF whose pages `crates/import/pdf` has converted.
 */
export type PdfDocument = {
/**
 * The name of its file.
 */
name: string,
/**
 * Its author; may be empty.
 */
author: string,
/**
 * Its language tag; may be empty.
 */
language: string,
/**
 * The SVG of each page.
 */
pages: Array<string>,
/**
 * The `data:` URL of each image that several pages link to.
 */
images: Array<string>,
/**
 * The speaker's notes on each page, as plain text.
 */
notes: Array<string>, };

/**
 * The picture of one cast.
 */
export type PictureData = {
/**
 * Its layouts, by the class of their parts: `wide`, `beside` and `tall`.
 */
layouts: { [key in string]: PlayerLayout },
/**
 * The sets whose progress is shown at their owners.
 */
tallies: Array<TallyData>,
/**
 * The ids of the actors that take part in each sentence of the story.
 */
involved: Array<Array<number>>,
/**
 * The values that each sentence names: the id of an actor, and a position on its card.
 */
named: Array<Array<[number, number]>>, };

/**
 * The places of everything in one viewport. Lengths are in the units of the picture.
 */
export type PlayerLayout = {
/**
 * The font size of labels.
 */
letter: number,
/**
 * The font size of queues.
 */
smallLetter: number,
/**
 * The font size of tags, tallies, reasons and old values.
 */
tagLetter: number,
/**
 * Whether the messages of a game wait in a list below the picture, instead of in queues.
 */
hasList: boolean,
/**
 * The area that everything stays in.
 */
bounds: Rect,
/**
 * The slots of each actor, by its id.
 */
actors: Array<ActorSlots>,
/**
 * The slot for a label on each wire, in the order of the paths in the picture.
 */
labels: Array<LabelSlot | null>,
/**
 * The row below the picture, for a reason that has no room in a label or at its actor.
 */
note: Rect,
/**
 * The verdict on the band of actors that disagree, if there is one and it has room.
 */
verdict?: VerdictPart,
/**
 * The index of each layer among the parts: when the slide opens, and after each sentence of
 * its story.
 */
frames: Array<{ [key in Layer]?: number }>, };

/**
 * A point in a picture.
 */
export type Point = {
/**
 * The horizontal position; it grows to the right.
 */
x: number,
/**
 * The vertical position; it grows downwards.
 */
y: number, };

/**
 * An error or a warning about the deck, or another reason for rejecting a request. Only the former
 * have a file.
 */
export type Problem = {
/**
 * The problem, in one sentence.
 */
message: string,
/**
 * How to fix it.
 */
remedy: string | null,
/**
 * Whether it is only advice.
 */
is_warning: boolean,
/**
 * The path of the file within the deck.
 */
file: string | null,
/**
 * The line in that file, or the row of a spreadsheet, from 1.
 */
line: number | null,
/**
 * In the table of slides, the row, from 0.
 */
row: number | null,
/**
 * In a TOML file, the path of the key, such as `scene`, `vote`, `story`.
 */
setting: Array<string>,
/**
 * In a story, the position of the sentence, from 0.
 */
sentence: number | null,
/**
 * Whether it is about the `changes` of a sentence, so that accepting the story solves it.
 */
can_accept: boolean,
/**
 * The slide concerned, if a request has caused the problem.
 */
slide: SlideLink | null,
/**
 * A fix that takes one click.
 */
replacement: Replacement | null,
/**
 * A scene that replays the run that breaks a claim, as TOML for `scenes.toml`.
 */
counterexample: string | null,
/**
 * The name of a scene whose story fits the cast, if that of this scene does not.
 */
other_scene: string | null,
/**
 * The message as a terminal shows it.
 */
details: string, };

/**
 * A request to turn a run into the story of its slide.
 */
export type RecordStoryRequest = {
/**
 * The path of the page.
 */
page: string,
/**
 * The fragment of its URL, which holds the run.
 */
run: string,
/**
 * The author's sentences. Present if the run was recorded without the old story; if there are
 * none, the protocol narrates the run.
 */
sentences?: Array<RecordedSentence>, };

/**
 * A sentence that an author typed while the run was paused.
 */
export type RecordedSentence = {
/**
 * The time of the pause within the run.
 */
time_ms: number,
/**
 * The number of clicks before it. By default, all clicks up to that time.
 */
n_clicks?: number,
/**
 * The sentence, in Markdown.
 */
say: string, };

/**
 * A rectangle given by its centre and size.
 */
export type Rect = {
/**
 * The horizontal position of the centre.
 */
x: number,
/**
 * The vertical position of the centre; it grows downwards.
 */
y: number,
/**
 * The distance from the left edge to the right.
 */
width: number,
/**
 * The distance from the top edge to the bottom.
 */
height: number, };

/**
 * A request to give a protocol another name. Its scenes keep theirs, and so do their pages.
 */
export type RenameProtocolRequest = {
/**
 * Its name.
 */
protocol: string,
/**
 * Its new name, as the author has typed it.
 */
name: string, };

/**
 * A request to rename a role in its protocol, and wherever the deck names it.
 */
export type RenameRoleRequest = {
/**
 * The path of the protocol within the deck, or `scenes.toml` for a role that has none.
 */
file: string,
/**
 * The name of the role.
 */
role: string,
/**
 * Its new name.
 */
name: string, };

/**
 * A wrong word, and the words that could replace it.
 */
export type Replacement = {
/**
 * The word as it was typed.
 */
word: string,
/**
 * The candidates; at least one.
 */
candidates: Array<string>, };

/**
 * A request from the editor. A `page` is a path such as `intro.html` or `de/intro.html`.
 */
export type Request = { "do": "outline" } | { "do": "texts", page: string, } | { "do": "slides" } | { "do": "file", file: string, } | { "do": "code" } & CodeRequest | { "do": "conditions" } & SuggestConditionsRequest | { "do": "shortest_path" } & FindPathRequest | { "do": "violation", page: string, } | { "do": "form", scene: string, } | { "do": "story", page: string, } | { "do": "image", file: string, } | { "do": "reference" } | { "do": "set_cell" } & SetCellRequest | { "do": "set_setting" } & SetSettingRequest | { "do": "set_text" } & SetTextRequest | { "do": "save_file" } & SaveFileRequest | { "do": "rename_role" } & RenameRoleRequest | { "do": "rename_protocol" } & RenameProtocolRequest | { "do": "copy_protocol" } & CopyProtocolRequest | { "do": "delete_protocol" } & DeleteProtocolRequest | { "do": "leave_out" } & LeaveOutRequest | { "do": "set_animation" } & Animation | { "do": "add_image" } & AddImageRequest | { "do": "import_pdf", document: PdfDocument, } | { "do": "change_slide" } & ChangeSlideRequest | { "do": "add_counterexample" } & AddCounterexampleRequest | { "do": "add_claim" } & AddClaimRequest | { "do": "set_question" } & SetQuestionRequest | { "do": "set_start" } & SetStartRequest | { "do": "set_keys" } & SetKeysRequest | { "do": "set_story" } & SetStoryRequest | { "do": "record_story" } & RecordStoryRequest | { "do": "accept_story" } & AcceptStoryRequest | { "do": "undo" } | { "do": "redo" } | { "do": "restore_overwritten", id: number,
/**
 * For each choice of the offer, whether the author takes the editor's version.
 */
keeps_own: Array<boolean>, } | { "do": "discard_overwritten", id: number, } | { "do": "search", is_on: boolean, };

/**
 * The response to a request from the editor.
 */
export type Response = { "type": "outline", outline: Outline, } | { "type": "texts",
/**
 * The slide on the page, to be sent along with later requests.
 */
slide: SlideId | null, texts: Array<TextField>, history: HistoryStatus, } | { "type": "slides", slides: Array<SlideSummary>, lessons: Array<LessonSlides>, history: HistoryStatus, } | { "type": "file",
/**
 * The saved text, if the file exists.
 */
text: string | null, } | { "type": "code", result: CodeResponse, } | { "type": "conditions",
/**
 * The most likely one comes first.
 */
conditions: Array<Condition>, } | { "type": "shortest_path",
/**
 * Empty if the search has found no run.
 */
steps: Array<PathStep>, } | { "type": "violation", outcome: ViolationSearch, } | { "type": "form", keys: Array<FormKey>, exercise: ExerciseChoices, } | { "type": "story", story: Array<StoryBeat>, } | { "type": "image",
/**
 * A data URL, if the deck has the image.
 */
url: string | null,
/**
 * Its HTML, if it is a Mermaid file.
 */
diagram: string | null, } | { "type": "reference", html: string, } | { "type": "saved",
/**
 * Tells the author where: `slides.tsv, column title`.
 */
saved: string,
/**
 * The text fields of the edited page. Empty without a page, or if the deck has errors.
 */
texts: Array<TextField>, outline: Outline, } | { "type": "undo",
/**
 * Tells the author where the edit was.
 */
undone: string, outline: Outline, } | { "type": "redo",
/**
 * Tells the author where the edit is.
 */
redone: string, outline: Outline, } | { "type": "search" } | { "type": "error", error: EditError, };

/**
 * The things to ask about each actor of a role. Each is its code, and its label.
 */
export type RoleChoices = {
/**
 * The name of the role.
 */
name: string,
/**
 * The value of the key `for`.
 */
members: string,
/**
 * Whether the scene has more than one of them.
 */
has_several: boolean,
/**
 * Conditions for the key `can`.
 */
conditions: Array<[string, string]>,
/**
 * Values for the key `value`.
 */
values: Array<[string, string]>, };

/**
 * A request to change a text file, such as a protocol.
 */
export type SaveFileRequest = {
/**
 * Its path within the deck.
 */
file: string,
/**
 * Its text when typing began, by which conflicts are detected.
 */
before: string,
/**
 * The new text.
 */
text: string, };

/**
 * The result of a search job. It can be sent from one web worker to another.
 */
export type SearchOutcome = { job: number,
/**
 * The search results, in the format of `.checks`.
 */
results: string, errors: ErrorReport | null, };

/**
 * How far the searches are.
 */
export type SearchStatus = { "is": "done" } | { "is": "running",
/**
 * The protocol or scene that is being searched; empty at first.
 */
subject: string,
/**
 * The number of states visited so far.
 */
states: number, } | { "is": "stopped" };

/**
 * A request to change a cell of the slide that the envelope names.
 */
export type SetCellRequest = {
/**
 * The name of its column.
 */
column: string,
/**
 * Its text when typing began, by which conflicts are detected.
 */
before: string,
/**
 * The new text.
 */
text: string, };

/**
 * A request to set or remove several keys together.
 */
export type SetKeysRequest = {
/**
 * Each path with its new value; `null` removes the key. A path that begins with `scene` is in
 * `scenes.toml`, and any other in `deck.toml`.
 */
keys: Array<[Array<string>, unknown]>,
/**
 * The value of the first key when typing began, as JSON, by which conflicts are detected.
 */
before?: string, };

/**
 * A request to set the question that readers answer before they see a run.
 */
export type SetQuestionRequest = {
/**
 * The path of the page.
 */
page: string,
/**
 * The fragment of its URL, which holds the run. Unless that is the story, it replaces it.
 */
run: string,
/**
 * The question, in Markdown.
 */
question: string,
/**
 * The answers, in Markdown.
 */
answers: Array<string>,
/**
 * The index of the right answer.
 */
right: number,
/**
 * The condition that makes it right at the end of the run. Empty if the question is about an
 * idea.
 */
when: string, };

/**
 * A request to change a text at the top of `deck.toml`.
 */
export type SetSettingRequest = {
/**
 * Its key, such as `title`.
 */
key: string,
/**
 * Its text when typing began, by which conflicts are detected.
 */
before: string,
/**
 * The new text.
 */
text: string, };

/**
 * A request to make a slide open at a moment of a run. Beats before that moment are removed.
 */
export type SetStartRequest = {
/**
 * The path of the page.
 */
page: string,
/**
 * The fragment of its URL, which holds the run and the moment.
 */
run: string, };

/**
 * A request to replace the beats of a story. Those that stay keep their formatting.
 */
export type SetStoryRequest = {
/**
 * The path of the page.
 */
page: string,
/**
 * The beats as they were listed, by which conflicts are detected.
 */
before: Array<StoryBeat>,
/**
 * The new beats.
 */
story: Array<StoryBeat>, };

/**
 * A request to change a text field.
 */
export type SetTextRequest = {
/**
 * The path of the page.
 */
page: string,
/**
 * The location of the field when it was listed.
 */
location: TextLocation,
/**
 * Its text when typing began, by which conflicts are detected.
 */
before: string,
/**
 * The new text.
 */
text: string, };

/**
 * A stretch of a run: its first millisecond; how many percent of its length it takes to play; the
 * indices of its view, its traffic and its line; and that of the line about its first event, for
 * the list of steps.
 */
export type Shot = [number, number, number, number, number, number | null];

/**
 * A message while it is visible.
 */
export type Sighting = {
/**
 * Its index.
 */
message: number,
/**
 * What it is doing, as in its attribute `data-state`.
 */
state: string,
/**
 * How it looks, by the class of each layout.
 */
tokens: { [key in string]: Token }, };

/**
 * Something that can be done with a slide.
 */
export type SlideAction = { "move": number } | "copy" | "split" | { "hide": boolean } | "remove" | "add" | { "take": { lesson: string, row: number, } };

/**
 * Identifies a slide however it is moved or edited, for as long as the workspace lives.
 */
export type SlideId = number;

/**
 * A reference to a slide that readers see.
 */
export type SlideLink = {
/**
 * The file name of its page.
 */
page: string,
/**
 * Its headline or title, without markup.
 */
name: string, };

/**
 * An entry in the list of all slides.
 */
export type SlideSummary = {
/**
 * Its row in the table, from 0.
 */
row: number,
/**
 * The first line of its headline, title or text.
 */
name: string,
/**
 * Whether readers do not see it.
 */
hidden: boolean,
/**
 * Whether it has a scene.
 */
has_scene: boolean, };

/**
 * Something that changes in a figure: the position of an element in the figure, which is itself
 * the first, and the name of an attribute. An empty name stands for the element's text.
 */
export type Slot = [number, string];

/**
 * A beat of a story.
 */
export type StoryBeat = {
/**
 * Its sentence, in Markdown.
 */
say: string,
/**
 * The actions with which it begins.
 */
does: Array<string>,
/**
 * The events that it waits for.
 */
until: Array<string>,
/**
 * The registers that must change during it, with their new values.
 */
changes: Array<string>,
/**
 * Whether it changes labelled registers that `changes` lacks. Ignored in requests.
 */
is_unchecked: boolean,
/**
 * Describes the events that occur during it. Ignored in requests.
 */
happens: Array<string>, };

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
export type StudioRequest = { "type": "loadLessons" } | { "type": "drawLesson",
/**
 * The name of the lesson.
 */
lesson: string, } | { "type": "newDeck",
/**
 * The built-in lesson to copy, or `empty`. Without one, the deck is the starter deck.
 */
lesson?: string, } | { "type": "newDeckFromPdf",
/**
 * The converted PDF.
 */
document: PdfDocument, } | { "type": "updateFiles",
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
body: string, } | { "type": "revertEdit" } | { "type": "getSearchJob" } | { "type": "runSearchJob",
/**
 * The number under which the first worker knows the job.
 */
job: number, } | { "type": "finishSearchJob",
/**
 * The outcome from the second worker.
 */
outcome: SearchOutcome, } | { "type": "export",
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
lessons: Array<LessonSummary>, } | { "type": "drawLesson",
/**
 * An SVG file, if the lesson has a picture.
 */
svg: string | null, } | { "type": "build",
/**
 * The event to send to open pages.
 */
status: LiveStatus,
/**
 * The title of the deck, if its settings can be parsed.
 */
title: string | null,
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
removed: Array<string>,
/**
 * Whether a build has to follow.
 */
needs_build: boolean, } | { "type": "getSearchJob",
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
 * A request for conditions about selected values.
 */
export type SuggestConditionsRequest = {
/**
 * The path of the page.
 */
page: string,
/**
 * The fragment of its URL, which holds the run and the moment.
 */
run: string,
/**
 * What the condition is for.
 */
purpose: ConditionPurpose,
/**
 * The text of the answer that it is to make right. Only used if no values are selected.
 */
answer: string,
/**
 * The selected values: the name of an actor, such as `replica 1`, and that of a register.
 */
values: Array<[string, string]>,
/**
 * Whether the conditions also say that no message is under way.
 */
at_rest: boolean, };

/**
 * A set that has to reach a certain size.
 */
export type TallyData = {
/**
 * The name of its owners' role.
 */
role: string,
/**
 * The index of its register.
 */
register: number,
/**
 * Its name for readers.
 */
label: string,
/**
 * The size that it has to reach.
 */
needed: number, };

/**
 * A text that readers or the speaker see, and that the author can change.
 */
export type TextField = {
/**
 * Where it is stored.
 */
location: TextLocation,
/**
 * The part of the editor that lists it.
 */
group: Group,
/**
 * Its label in that list.
 */
label: string,
/**
 * The text as the author types it.
 */
source: string,
/**
 * The pieces of HTML in which pages show it. A part in braces stands for any value.
 */
rendered: Array<string>,
/**
 * If it is the sentence of a beat, the number of that beat, from 1.
 */
beat: number | null, };

/**
 * The place where a text is stored. Offsets count the bytes of the decoded text.
 */
export type TextLocation = { "in": "cell", file: string, row: number, column: string, } | { "in": "string", file: string, offset: number, twins: number, } | { "in": "identifier", file: string, offset: number, } | { "in": "role", role: string, } | { "in": "actor", role: string, number: number, } | { "in": "translation", language: string, original: string, };

/**
 * How a message looks in one layout. Parts are given by their index in the picture's template.
 */
export type Token = {
/**
 * The index of its wire.
 */
wire: number,
/**
 * The part of that wire on which it stays, in percent.
 */
range: [number, number],
/**
 * The part that moves. It points to the right.
 */
mark: number,
/**
 * The part that lies on its wire, if it has an arrow.
 */
arrow?: number,
/**
 * The part that follows it, and the part of the wire on which that stays.
 */
label?: [number, number, number], };

/**
 * A verdict that has been painted for any run.
 */
export type VerdictPart = {
/**
 * The position of its judge among those that the slide shows.
 */
judge: number,
/**
 * The name of the role whose actors it compares.
 */
role: string,
/**
 * Its index among the parts.
 */
part: number, };

/**
 * The rings and the ▶ of a view.
 */
export type ViewSigns = {
/**
 * The actors with a ring.
 */
ready: Array<number>,
/**
 * Those of them that the run does not wait for.
 */
optional: Array<number>,
/**
 * The one to click next, if the choice matters.
 */
lead?: number,
/**
 * The index of the notices for those that cannot be clicked.
 */
notices: number, };

/**
 * The result of the search.
 */
export type ViolationSearch = { "is": "broken",
/**
 * The value of `find` that shows the run.
 */
claim: string,
/**
 * What goes wrong, as it continues a sentence.
 */
what: string,
/**
 * The value of `faults` that the run needs, if the scene has too few.
 */
faults: Array<string> | null, } | { "is": "failed",
/**
 * The reason.
 */
why: string, } | { "is": "unbroken",
/**
 * How many states or runs were tried.
 */
count: number,
/**
 * Whether they are random runs.
 */
is_random: boolean,
/**
 * Whether they are all states.
 */
is_complete: boolean, } | { "is": "no_claims" };

/**
 * One sentence of a story: when it ends, whom it is about, and what holds at its end.
 */
export type WireBeat = [end_ms: number, look: number[], until: Array<WireUntil>];

/**
 * A click: its time, its kind or the name of a fault, and its arguments.
 */
export type WireClick = [at: number, what: string, ...about: number[]];

/**
 * What the page says when a run ends. If it is final, its condition ends a run that rests,
 * even if clicks are left.
 */
export type WireConclusion = [condition: Expr, say: Part[], is_final: boolean];

/**
 * The bounds and times that the player has to share with the simulation.
 */
export type WireConstants = { runMs: number, events: number, messages: number,
/**
 * How often actors may act at one moment.
 */
acts: number,
/**
 * How many values a list may have.
 */
values: number,
/**
 * How many messages a rule may send.
 */
sends: number,
/**
 * The least and the most time that a message travels.
 */
latencyMs: [number, number],
/**
 * The least time between two arrivals on a channel that keeps order.
 */
inOrderMs: number,
/**
 * How long a message travels while a story is told.
 */
travelMs: number,
/**
 * How long a timer is shown while a story is told.
 */
waitMs: number, };

/**
 * A shortest run that does what readers are dared to do, if the search has found one.
 */
export type WireDare = [solution: Array<WireClick> | null, n_states: number, is_complete: boolean];

/**
 * What advances a run: clicks, the actors themselves, or a reader who delivers messages.
 */
export type WireDrive = "step" | "auto" | "network";

/**
 * A run to watch.
 */
export type WireExampleRun = [story: WireStory, sentences: Array<string>];

/**
 * The scene of an exercise, with the runs and the picture of each variant.
 */
export type WireExercise = { variants: Array<WireVariant>,
/**
 * The places in each variant's picture, or the index of an earlier variant with the same.
 */
variantPictures: (PictureData | number | null)[], };

/**
 * A kind of fault, and whether readers may cause it.
 */
export type WireFault = [name: string, letter: string, is_of_message: boolean, is_offered: boolean, menu_text: string, sentence: string];

/**
 * The register whose value fills the actors of a role.
 */
export type WireFillSource = [register: number, is_by_equality: boolean];

/**
 * The name of a task, and the versions from which a student's ID picks one.
 */
export type WireHomework = [task: string, versions: Array<WireVersion>];

/**
 * A condition, and what the page shows while it holds and while it does not.
 */
export type WireJudge = [condition: Expr, yes: string, no: string];

/**
 * How long the nth message from one actor to another travels.
 */
export type WireLatency = [from: number, to: number, nth: number, ms: number];

/**
 * The verdict on a story that shows that something need not happen, and the event and the
 * beat from which on everything repeats.
 */
export type WireLivenessVerdict = [text: string, last_event: number, time_ms: number, loop_event: number | null, loop_beat: number | null];

/**
 * The registers whose sets of actors are outlined.
 */
export type WireOutlines = [sets: [role: number, register: number][], roles_of_members: Array<number>];

/**
 * A `Palette`, with the names of its colours and marks.
 */
export type WirePalette = { words: Array<[string, string]>, marks: Array<[string, string]>,
/**
 * By role.
 */
sources: Array<WireFillSource | null>, labelled: [role: number, register: number][], compared: Array<[string, string | null]>, carriers: [message: number, index: number][],
/**
 * The names of all colours.
 */
fills: Array<string>, shades: WireShades | null, };

/**
 * A scene that plays. Its page leaves out the fields that are empty.
 */
export type WireScene = { switches: Array<WireSwitch>,
/**
 * What students are to hand in, instead of a dare.
 */
homework?: WireHomework,
/**
 * The places in the picture of each cast, by the sizes of its roles.
 */
pictures?: { [key in string]: PictureData }, program: Program,
/**
 * The number of actors of each role.
 */
cast: Array<number>,
/**
 * The limits of the protocol, each with its value in this scene.
 */
limits: Array<[string, number]>, drive: WireDrive,
/**
 * The messages that arrive at once, although readers deliver the others.
 */
arrives: Array<number>,
/**
 * The random numbers of each seed, with one character for each.
 */
seeds: Array<string>, constants: WireConstants,
/**
 * The actors that are down before anything happens.
 */
dead: number[],
/**
 * The clicks before the slide opens.
 */
start: Array<WireClick>,
/**
 * The story.
 */
told?: WireStory,
/**
 * Whether a search has found the run that the story tells.
 */
found?: boolean,
/**
 * Whether readers can only make the clicks of the story.
 */
guided?: boolean,
/**
 * The actors of those clicks, in order, if the deck has turned the story off.
 */
guide: number[],
/**
 * Whether a reader's run goes on although it repeats itself.
 */
endless?: boolean,
/**
 * The positions of the conclusions that are also said during a run.
 */
meanwhile: Array<number>,
/**
 * Whether there is only a story, in which readers click nothing.
 */
scripted?: boolean, dare?: WireDare,
/**
 * The word before the outcome of a run, if the page lists outcomes.
 */
endings?: string, faults: Array<WireFault>,
/**
 * The names of each message's values, if readers can open a menu for it.
 */
carried?: Array<Array<string>>,
/**
 * The actor and the register whose value readers can reveal.
 */
reveal?: [number, number],
/**
 * The clicks of each button below the picture.
 */
buttons: Array<Array<WireClick>>,
/**
 * The clicks of each button that get their targets when it is pressed.
 */
aimed?: Array<Array<AimedClick>>,
/**
 * The role and the register of each entry in the table of values.
 */
values: Array<[number, number]>,
/**
 * The labels of the lines that are struck out when the slide opens.
 */
lacks: Array<string>,
/**
 * The labels of the lines that the protocol has only in some scenes.
 */
off: Array<string>,
/**
 * The invariants and goals.
 */
claims: Array<WireStateClaim>, steps: Array<WireStepClaim>, judges: Array<WireJudge>, conclusions: Array<WireConclusion>,
/**
 * The colours of values, unless actors are drawn as cards.
 */
palette?: WirePalette, outlines?: WireOutlines,
/**
 * The messages that are drawn in red.
 */
refusals: number[],
/**
 * The roles of the protocol that the picture leaves out.
 */
hidden: Array<number>,
/**
 * The beat at whose end the slide asks its question.
 */
ask?: number,
/**
 * The beat at whose end the slide opens.
 */
preview?: number,
/**
 * The short names of all actors, if some have names of their own.
 */
initials: Array<string>,
/**
 * The settings of the diagram, which only its own script knows.
 */
diagram: any, };

/**
 * The lightest and the darkest counter, and the highest entry in a table of them.
 */
export type WireShades = [low: number, high: number, entry_max: number];

/**
 * A claim about states.
 */
export type WireStateClaim = [verdict: string, is_goal: boolean, condition: Expr, say: Part[]];

/**
 * A claim about steps, which forbids a change of a register. One about a value has that value
 * instead, and the combinations of locals for which it is judged.
 */
export type WireStepClaim = [verdict: string, forbidden: Never, register: [role: number, register: number] | null, value?: Expr, combinations?: Constant[][]];

/**
 * The clicks and latencies that reproduce a run, and its division into sentences.
 */
export type WireStory = [clicks: Array<WireClick>, latencies: Array<WireLatency>, beats: Array<WireBeat>, has_authored_sentences: boolean, liveness_verdict?: WireLivenessVerdict];

/**
 * A line that readers may strike out, with the run that then violates a claim; or the numbers
 * that they may choose, with everything in the scene that is then different.
 */
export type WireSwitch = [label: string, summary: string, judges_only_states?: boolean, story?: WireStory | null, dare?: WireDare | null, changes?: Partial<WireScene>];

/**
 * A condition that holds when a beat ends. `more` is the sender of the message, or the parameter
 * of the action.
 */
export type WireUntil = [what: "gets" | "does" | "holds", who: any, about: any, more?: any];

/**
 * The settings of a variant's diagram, and the runs that explain its answers.
 */
export type WireVariant = [diagram: any, runs: Array<WireExampleRun>];

/**
 * The start of a task after a renumbering of its actors.
 */
export type WireVersion = [permutation: Array<number>, dead: number[], start: Array<WireClick>, fingerprint: string];
