/**
 * Homework: asks for the student's ID, sets up the version of the task that it picks, and offers
 * the link to hand in.
 *
 * The page contains all versions of the task. They differ in how the actors are numbered, in who
 * has crashed, and in what has happened before the first move.
 *
 * @import { Game } from "./games.js"
 * @import { Homework, Run, Scene, SceneData } from "../types.js"
 */
import { counted, word } from "../../shared/words.js";
import { find } from "../../shared/make.js";
import { DO } from "../../reader/actions.js";
import { say } from "../../reader/say.js";
import { normalizeId, versionIndex, writeHandIn } from "./hand_in.js";
import { showHandInPanel } from "./hand_in_panel.js";
import {
  forgetClearedHomework, markOwnHomework, readHomeworkLink, reloadOnHomeworkLink, slideAddress,
} from "./homework_address.js";
import { keptMovesOf } from "./kept_moves.js";
import { renumbererOf } from "./renumber.js";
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
  #keptMoves;
  #scene;
  #run;
  #form;
  /** @type {HTMLInputElement} */
  #idField = find(".homework input");
  #taskName;
  #versions;
  /** The claims before any renumbering, as JSON. */
  #goalJson;
  #renumberTexts;
  /** The link to hand in with which the page was opened, if any. */
  #link;
  /** The student whose work is shown. It is "" until there is one. */
  #id;
  /** The moves and the outcome at the last update, as text. It is "" for the opening. */
  #lastProgress = "";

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

    const ownId = loadOwnId();
    const link = readHomeworkLink(ownId, (id) => this.#versionOf(id).fingerprint);
    this.#link = link;
    this.#id = link?.id ?? ownId;

    const storageKey = () => `${this.#versionOf(this.#id).fingerprint} ${this.#id}`;
    const linkedMoves = () => (this.#id === link?.id ? link.run : undefined);
    this.#keptMoves = keptMovesOf(scene, run, storageKey, linkedMoves);
  }

  start() {
    const run = this.#run;
    this.#applyVersion();
    run.reloadOpening();
    this.#resumeMoves();
    this.#connectIdField();
    DO.handIn = () => showHandInPanel(slideAddress() + this.handIn(), this.#id, run.isWon());
  }

  /** Makes a move again that the student has gone back from. Returns whether there is one. */
  next() {
    return this.#keptMoves.redo();
  }

  /** Saves the moves and shows their number. Unlike a dare, it has nothing to say about them. */
  draw() {
    const moves = this.#movesMade();
    const isWon = this.#run.isWon();

    const progress = `${clicksKey(moves)}${isWon || ""}`;
    if (this.#id) {
      // The player first draws the opening, which must not replace the moves that were kept.
      if (progress !== this.#lastProgress) this.#keptMoves.write(this.#movesFragment(), isWon);
      markOwnHomework(this.#id);
    }
    this.#lastProgress = progress;

    const count = counted(word("moves"), moves.length);
    find("output", this.#form).textContent = isWon ? `✓ ${count}` : count;
    this.#form.classList.toggle("done", isWon);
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

  /** Opens the moves of the link, or else those that the browser has kept. */
  #resumeMoves() {
    const moves = this.#link?.run ?? (this.#id && this.#keptMoves.read());
    const resumed = fromFragment(this.#scene, moves ?? "");

    // The player has yet to start, and opens an ordinary link itself.
    const isOrdinaryLink = /#(run|play)=/.test(location.hash);
    if (resumed && !isOrdinaryLink) queueMicrotask(() => this.#run.open(resumed));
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
      this.#renumberTexts(this.#versionOf(normalizeId(field.value)).permutation);
    };
    field.onchange = () => this.#changeId(normalizeId(field.value));
    requireId(field, () => !!this.#id);
  }

  /** @param {string} typedId */
  #changeId(typedId) {
    const run = this.#run;
    saveOwnId(typedId);
    if (typedId === this.#id) return this.#applyVersion();

    // Moves never pass to another ID, or a classmate's link would become one's own.
    if (run.clicks.length) say(word("id_starts_over"));
    this.#id = typedId;
    this.#applyVersion();

    const resumed = fromFragment(this.#scene, this.#keptMoves.read() ?? "");
    // This also drops the earlier runs, to which → or Undo would lead.
    run.reset();
    if (resumed) run.open(resumed);
  }

  /** The clicks so far, except those without effect, which an ordinary link may have brought. */
  #movesMade() {
    const { clicks, now, played } = this.#run;
    return clicks.filter(({ at }, index) => at <= now && !played.idle.includes(index));
  }

  /** The moves as the fragment of an ordinary link. */
  #movesFragment() {
    return fragment(this.#scene, { ...this.#run.mirror.snapshot(), clicks: this.#movesMade() });
  }

  /**
   * The fragment of the link to hand in, or "" without an ID. It is also the page's address, which
   * students copy as often as they use the button.
   */
  handIn() {
    if (!this.#id) return "";
    const { fingerprint } = this.#versionOf(this.#id);
    return writeHandIn(this.#taskName, this.#id, this.#movesFragment(), fingerprint);
  }
}

/**
 * Renumbers each `server(2)` in the goal, like `renumber_actors` in
 * crates/scene/src/homework/renumber.rs.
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
