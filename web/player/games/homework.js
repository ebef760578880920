/**
 * Homework: asks for the student's ID, sets up the version of the task that it picks, and offers
 * the link to hand in.
 *
 * The page contains all versions of the task. They differ in how the actors are numbered, in who
 * has crashed, and in what has happened before the first move.
 *
 * Looking never loses work. Back, Undo, Reset and links only change what is shown. The stored moves
 * change when the student makes a different one, or chooses a saved run, and the run that this
 * replaces is kept, too.
 *
 * @import { Game } from "./games.js"
 * @import { HomeworkLink } from "./homework_address.js"
 * @import { Homework, Run, Scene, SceneData } from "../types.js"
 */
import { word } from "../../shared/words.js";
import { FOLDER } from "../../shared/links.js";
import { find, make } from "../../shared/make.js";
import { DO } from "../../reader/actions.js";
import { watchReturns } from "../../reader/returns.js";
import { say } from "../../reader/say.js";
import { isSameStudent, movesOf, normalizeId, versionIndex, writeHandIn } from "./hand_in.js";
import { showHandInPanel } from "./hand_in_panel.js";
import {
  forgetClearedHomework, hasOrdinaryLink, isOwnEntry, markOwnHomework, readHomeworkLink,
  reloadOnHomeworkLink, slideAddress,
} from "./homework_address.js";
import { includesRun, isSameRun, isSaved, KeptMoves, listStudents } from "./kept_moves.js";
import { renumbererOf } from "./renumber.js";
import { describeLength, drawSavedButton, showSavedRuns } from "./saved_runs.js";
import { fragment, fromFragment } from "../simulation/link.js";
import { clicksKey } from "../simulation/moves.js";
import { strike } from "../simulation/scene.js";
import { loadOwnId, requireId, saveOwnId } from "./student_id.js";

/**
 * Starts the homework, if the page has its form.
 * @type {(scene: Scene, run: Run) => Game | undefined}
 */
export function homeworkOf(scene, run) {
  const form = find(".homework");
  if (!form) return undefined;

  forgetClearedHomework();
  reloadOnHomeworkLink();
  const assignment = new Assignment(scene, run, form);
  assignment.start();
  return assignment;
}

/** One student's version of the task, and the moves that they have made in it. */
class Assignment {
  #scene;
  #run;
  #form;
  /** @type {HTMLInputElement} */
  #idField = find(".homework input");
  #savedButton = make("button", { class: "saved", hidden: "" });
  #taskName;
  #versions;
  /** The claims before any renumbering, as JSON. */
  #goalJson;
  #renumberTexts;
  /**
   * The link to hand in with which the page was opened, until the student goes beyond it.
   * @type {HomeworkLink | undefined}
   */
  #link;
  /** The student whose work is shown. It is "" until there is one. */
  #id = "";
  /** The whole run of which the page shows a beginning, as the fragment of an ordinary link. */
  #attempt = "";
  /** The moves and the outcome at the last update, as text. @type {string | undefined} */
  #lastProgress;

  /**
   * @param {Scene} scene
   * @param {Run} run
   * @param {HTMLElement} form contains the field for the ID and the number of moves
   */
  constructor(scene, run, form) {
    const { task, versions } = /** @type {Homework} */ (scene.homework);
    this.#scene = scene;
    this.#run = run;
    this.#form = form;
    this.#taskName = task;
    this.#versions = versions;
    this.#goalJson = JSON.stringify({ claims: scene.claims, steps: scene.steps });
    this.#renumberTexts = renumbererOf(scene);
  }

  start() {
    const run = this.#readAddress();
    this.#run.reloadOpening();
    // The player has yet to start, and opens an ordinary link itself.
    if (!hasOrdinaryLink()) queueMicrotask(() => this.#open(run));
    this.#connectIdField();
    this.#connectButtons();

    watchReturns(() => hasOrdinaryLink() || this.#startOver(this.#readAddress()));
    addEventListener("storage", () => drawSavedButton(this.#savedButton, this.#kept()));
  }

  /** Makes a move again that the student has gone back from. Returns whether there is one. */
  next() {
    const shown = this.#shownRun();
    const whole = [this.#attempt, this.#kept().latest()]
      .find((run) => includesRun(run, shown) && !isSameRun(run, shown));
    const clicks = fromFragment(this.#scene, whole ?? "")?.clicks;
    if (clicks) this.#run.replay(clicks.slice(0, movesOf(shown).length + 1));
    return !!clicks;
  }

  /** Saves the moves and shows their number. Unlike a dare, it has nothing to say about them. */
  draw() {
    const isWon = this.#run.isWon();
    const progress = `${clicksKey(this.#movesMade())} ${isWon}`;
    if (progress === this.#lastProgress) return;
    this.#lastProgress = progress;

    const shown = this.#shownRun();
    if (this.#id && movesOf(shown).length) this.#record(shown, isWon);

    find("output", this.#form).textContent = `${isWon ? "✓ " : ""}${describeLength(shown)}`;
    this.#form.classList.toggle("done", isWon);
    drawSavedButton(this.#savedButton, this.#kept());
  }

  /**
   * The fragment for the page's address, or "" if there is no work yet. An opened link stays while
   * it is shown. Otherwise it is the link to hand in, because students copy the address as often as
   * they use the button. It is also all that is left after a reload if storage is blocked.
   */
  address() {
    const { run, fingerprint } = this.#link ?? {};
    if (run) return this.#writeLink(run, fingerprint);

    const best = this.#runToHandIn();
    return this.#id && movesOf(best).length ? this.#writeLink(best) : "";
  }

  /** @type {(shown: string, isWon: boolean) => void} */
  #record(shown, isWon) {
    const [kept, wasSaved] = [this.#kept(), isSaved()];
    if (!includesRun(this.#attempt, shown)) {
      this.#attempt = shown;
      if (!this.#run.mirror.isOpened()) {
        kept.save(shown);
        // Whoever goes on with a link in a browser without an ID has come from another device.
        if (!loadOwnId()) saveOwnId(this.#id);
      }
    }
    if (isWon) kept.addSolution(shown);
    if (wasSaved && !isSaved()) say(word("storage_blocked"));

    if (!includesRun(this.#link?.run ?? "", shown)) this.#link = undefined;
    if (!this.#link) markOwnHomework(this.#id);
  }

  #kept(id = this.#id) {
    return new KeptMoves(FOLDER, `${this.#versionOf(id).fingerprint} ${id}`);
  }

  /** The ID in the field, as it is spelled in saved work. The spelling picks the version. */
  #readIdField() {
    const typed = normalizeId(this.#idField.value);
    const spellings = [typed, ...listStudents().filter((id) => isSameStudent(id, typed))];
    return spellings.find((id) => !this.#kept(id).isEmpty()) ?? typed;
  }

  /** A solution that is shown, or else the saved one, or else the unfinished run. */
  #runToHandIn() {
    return this.#run.isWon() ? this.#shownRun() : this.#kept().solution() || this.#attempt;
  }

  /** @param {string} run */
  #writeLink(run, fingerprint = this.#versionOf(this.#id).fingerprint) {
    return writeHandIn(this.#taskName, this.#id, run, fingerprint);
  }

  /** @param {string} id */
  #versionOf(id) {
    const index = id ? versionIndex(id, this.#versions.length) : 0;
    return this.#versions[index];
  }

  /** Changes the scene and the page to the version of the current student. */
  #applyVersion() {
    const scene = this.#scene;
    const { permutation, dead, start } = this.#versionOf(this.#id);
    Object.assign(scene.data, { dead, start }, renumberGoal(scene, this.#goalJson, permutation));
    // This prepares the scene again from its data.
    strike(scene, scene.lacks);

    this.#renumberTexts(permutation);
    this.#idField.value = this.#id;
    this.#form.classList.toggle("begun", !!this.#id);
  }

  /** Sets up the student's version, and returns the run of the link, or else their latest. */
  #readAddress() {
    const ownId = loadOwnId() || this.#id;
    const link = readHomeworkLink(ownId, (id) => this.#versionOf(id).fingerprint);
    this.#id = link?.id ?? ownId;
    this.#applyVersion();

    const kept = this.#kept();
    const linked = link?.run ?? "";
    if (link?.fingerprint === this.#versionOf(this.#id).fingerprint) kept.add(linked);
    this.#attempt = kept.latest();

    // An address that this page wrote may lag behind, or have the solution during another attempt.
    const isCovered = includesRun(this.#attempt, linked) || isSameRun(kept.solution(), linked);
    this.#link = isOwnEntry() && isCovered ? undefined : link;
    return this.#link?.run ?? this.#attempt;
  }

  #openLatest() {
    this.#link = undefined;
    this.#attempt = this.#kept().latest();
    this.#startOver(this.#attempt);
  }

  /** @param {string} run */
  #startOver(run) {
    // What is saved may have changed even if the moves that are shown have not.
    this.#lastProgress = undefined;
    // This also drops the runs to which Undo would lead, which may be those of another ID.
    this.#run.reset();
    this.#open(run);
  }

  /** @param {string} run */
  #open(run) {
    const linked = fromFragment(this.#scene, run);
    if (linked) this.#run.open(linked);
  }

  #connectButtons() {
    find("output", this.#form).after(this.#savedButton);
    this.#savedButton.onclick = () => showSavedRuns(this.#kept(), (run) => {
      this.#kept().save(run);
      this.#openLatest();
    });

    DO.handIn = () => {
      const run = this.#runToHandIn();
      const isSolved = this.#run.isWon() || !!this.#kept().solution();
      const link = slideAddress() + this.#writeLink(run);
      showHandInPanel(link, this.#id, describeLength(run), isSolved);
    };
  }

  #connectIdField() {
    const field = this.#idField;
    field.addEventListener("keydown", ({ key }) => {
      if (key === "Enter") field.blur();
    });

    // The goal follows the typing. Otherwise it would change only with the first move, which takes
    // the focus from the field.
    field.oninput = () => {
      if (this.#run.clicks.length) return;
      this.#renumberTexts(this.#versionOf(this.#readIdField()).permutation);
    };
    field.onchange = () => this.#changeId(this.#readIdField());
    requireId(field, () => !!this.#id);
  }

  /** @param {string} typedId */
  #changeId(typedId) {
    saveOwnId(typedId);
    if (typedId === this.#id) return this.#applyVersion();

    // Moves never pass to another ID, or a classmate's link would become one's own.
    if (this.#run.clicks.length) say(word("id_starts_over"));
    this.#id = typedId;
    this.#applyVersion();
    this.#openLatest();
  }

  /** The clicks so far, except those without effect, which an ordinary link may have brought. */
  #movesMade() {
    const { clicks, now, played } = this.#run;
    return clicks.filter(({ at }, index) => at <= now && !played.idle.includes(index));
  }

  /** The moves so far, as the fragment of an ordinary link. */
  #shownRun() {
    return fragment(this.#scene, { ...this.#run.mirror.snapshot(), clicks: this.#movesMade() });
  }
}

/**
 * Renumbers each `server(2)` in the goal, like `renumber_actors` in
 * crates/core/scene/src/homework/renumber.rs.
 * @type {(scene: Scene, goalJson: string, permutation: number[]) => Partial<SceneData>}
 */
function renumberGoal({ actors }, goalJson, permutation) {
  return JSON.parse(goalJson, (key, value) => {
    if (key !== "Actor" || !Array.isArray(value)) return value;

    const [role, argument] = value;
    const number = argument.Value?.Number;
    const named = actors.find((actor) => actor.role === role && actor.number === number);
    if (!named) return value;

    const replacement = actors[permutation[named.id]];
    return [role, { Value: { Number: replacement.number } }];
  });
}
