/**
 * Homework: asks for the student's ID, sets up the version of the task that it picks, and offers
 * the link to hand in.
 *
 * @import { dareOf } from "./dare.js"
 * @import { Homework, Run, Scene, WireScene } from "./types.js"
 */
import { counted, fill, word } from "../words.js";
import { COURSE } from "../links.js";
import { find, make } from "../make.js";
import { DO } from "../reader/actions.js";
import { panel } from "../reader/panels.js";
import { say } from "../reader/say.js";
import { hereName, isAbove, tellTalk } from "../reader/talk.js";
import { stored } from "../stored.js";
import { normalizeId, readHandIn, versionIndex, writeHandIn } from "./hand_in.js";
import { keptMovesOf } from "./kept_moves.js";
import { renumbererOf } from "./renumber.js";
import { MOVE_MS } from "./playback/clicks.js";
import { fragment, fromFragment } from "./simulation/link.js";
import { strike } from "./simulation/scene.js";
import { playRun } from "./simulation/timeline.js";

/**
 * The browser keeps the ID that the student has typed, but not that of a link. Format 1 names no
 * course.
 * @param {string} [id]
 */
const keepId = (id) => stored(`synod-student ${COURSE}`, id, "localStorage") ??
  stored("synod-student", undefined, "localStorage") ?? "";

/** A deck in one file shows its slides in a frame, which has no address. */
const isSingle = location.href.startsWith("about:srcdoc");

/** Returns the window that has the address. In a sandbox, a frame cannot look into its parent. */
function findOwner() {
  try {
    return isSingle && parent.history ? parent : window;
  } catch {
    return window;
  }
}
const owner = findOwner();

/** A frame without an address still knows that which its parent had when it was loaded. */
const readHref = () => (isSingle && owner === window ? document.baseURI : owner.location.href);

/** After *Clear my progress*, the browser's Back button must not bring the homework back. */
function readOwnId() {
  const { history, location } = owner;
  const isCleared = () => history.state?.isOwnHomework && !keepId();
  if (isCleared()) history.replaceState(null, "", location.href.replace(/#homework=.*/, ""));
  owner.onpageshow = ({ persisted }) => persisted && isCleared() && location.reload();
  return keepId();
}

/** Notes that the address holds the work of whoever uses this browser. @param {string} id */
function markAddress(id) {
  if (isAbove && id === keepId()) tellTalk({ do: "homework" });
  const { history } = owner;
  if (history.state?.isOwnHomework || id !== keepId()) return;
  history.replaceState({ ...history.state, isOwnHomework: true }, "");
}

/**
 * Renumbers each `server(2)` in the goal, like `renumber_actors` in
 * crates/generator/src/scene/homework/renumber.rs.
 * @type {(scene: Scene, goal: string, permutation: number[]) => Partial<WireScene>}
 */
const renumberGoal = ({ actors }, goal, permutation) => JSON.parse(goal, (key, value) => {
  const actor = key === "Actor" &&
    actors.find(({ role, number }) => role === value[0] && number === value[1].Value?.Number);
  if (!actor) return value;
  return [actor.role, { Value: { Number: actors[permutation[actor.id]].number } }];
});

/** @type {(link: string, id: string, isDone: boolean) => void} */
function offerLink(link, id, isDone) {
  const field = make("textarea", { readonly: "", rows: "4", "aria-label": word("link") }, link);
  field.onfocus = () => field.select();
  const copy = make("button", { class: "copy", "aria-live": "polite" }, word("copy_link"));
  copy.onclick = () => {
    field.select();
    // Unlike the newer way, this also works on sites without HTTPS, and in frames.
    if (document.execCommand("copy")) copy.textContent = `✓ ${word("link_copied")}`;
    copy.focus();
  };
  const state = isDone ? `✓ ${word("goal_reached")}` : `✕ ${word("goal_not_reached")}`;
  const texts = [state, fill(word("send_link"), { id })].map((it) => make("p", {}, it));
  panel(word("hand_in"), ...texts, field, copy).className = "hand-in";
}

/**
 * Reads the link to hand in that the address may be, and says what is wrong with it, or whose it
 * is. A damaged one has no ID and no run, so that nobody else's is taken for it.
 * @type {(ownId: string, fingerprintOf: (id: string) => string)
 *   => { id: string, run?: string } | undefined}
 */
function readAddress(ownId, fingerprintOf) {
  owner.onhashchange = ({ newURL }) => /#homework=/.test(newURL) && owner.location.reload();
  const { hash } = new URL(readHref());
  if (!hash.includes("#homework=")) return undefined;
  const link = readHandIn(hash, MOVE_MS);
  if (!link) say(word("damaged_link"));
  else if (link.fingerprint !== fingerprintOf(link.id)) say(word("other_version"));
  else if (link.id !== ownId) say(fill(word("run_of_student"), link));
  return link ?? { id: "" };
}

/**
 * Keeps a student without an ID from making moves, because these would be for another version.
 * @type {(field: HTMLInputElement, hasId: () => boolean) => void}
 */
function requireId(field, hasId) {
  /** @param {any} event */
  const refuse = (event) => {
    const isMove = event.type === "click" || /^(Enter| )$/.test(event.key);
    if (hasId() || !isMove || !event.target.closest("svg.stage, [data-do=handIn]")) return;
    event.stopImmediatePropagation();
    event.preventDefault();
    say(word("enter_id"));
    field.focus();
  };
  for (const type of ["click", "keydown"]) find("main").addEventListener(type, refuse, true);
}

/**
 * Starts the homework. Like a dare, it returns a function that updates the number of moves.
 * @type {(scene: Scene, run: Run) => ReturnType<typeof dareOf>}
 */
export function homeworkOf(scene, run) {
  const [place, field] = [find(".homework"), find(".homework input")];
  if (!place) return [];
  const [task, versions] = /** @type {Homework} */ (scene.homework);
  const goal = JSON.stringify({ claims: scene.claims, steps: scene.steps });
  const renumberTexts = renumbererOf(scene);
  /** @param {string} id */
  const versionOf = (id) => versions[id ? versionIndex(id, versions.length) : 0];
  const ownId = readOwnId();
  const link = readAddress(ownId, (it) => versionOf(it)[3]);
  let id = link?.id ?? ownId;
  const linked = () => (id === link?.id ? link.run : undefined);
  const kept = keptMovesOf(scene, run, () => `${versionOf(id)[3]} ${id}`, linked);

  const setUp = () => {
    const [permutation, dead, start] = versionOf(id);
    Object.assign(scene.wire, { dead, start }, renumberGoal(scene, goal, permutation));
    strike(scene, scene.lacks);
    renumberTexts(permutation);
    field.value = id;
    place.classList.toggle("begun", !!id);
  };
  setUp();
  run.played = playRun(scene, 0, [], 0);

  const resumed = fromFragment(scene, link?.run ?? (id && kept.read()) ?? "");
  // The player has yet to start, and opens an ordinary link itself.
  if (resumed && !/#(run|play)=/.test(location.hash)) queueMicrotask(() => run.open(resumed));

  field.addEventListener("keydown", (/** @type {any} */ it) => it.key === "Enter" && field.blur());
  // The goal must not change only with the first move, which takes the focus from the field.
  field.oninput = () => run.clicks.length || renumberTexts(versionOf(normalizeId(field.value))[0]);
  field.onchange = () => {
    const typed = normalizeId(field.value);
    keepId(typed);
    if (typed === id) return setUp();
    // Moves never pass to another ID, or a classmate's link would become one's own.
    if (run.clicks.length) say(word("id_starts_over"));
    id = typed;
    setUp();
    const opened = fromFragment(scene, kept.read() ?? "");
    // This also drops the earlier runs, to which → or Undo would lead.
    run.reset();
    if (opened) run.open(opened);
  };
  requireId(field, () => !!id);

  // An ordinary link may have brought clicks without any effect.
  const made = () =>
    run.clicks.filter(([at], nth) => at <= run.now && !run.played.idle.includes(nth));
  const writeMoves = () => fragment(scene, { ...run, clicks: made() });
  // Students copy the address as often as they use the button.
  run.address = () => id && writeHandIn(task, id, writeMoves(), versionOf(id)[3]);
  const page = () => readHref().replace(/#.*/, "") + (isSingle ? `#${hereName()}` : "");
  DO.handIn = () => offerLink(page() + run.address(), id, run.isWon());

  // The player first draws the opening, which must not replace the moves that were kept.
  let drawn = "";
  return [() => {
    const moves = made();
    const state = `${moves}${run.isWon() || ""}`;
    if (id && drawn !== state) kept.write(writeMoves(), run.isWon());
    if (id) markAddress(id);
    drawn = state;
    const count = counted(word("moves"), moves.length);
    find("output", place).textContent = run.isWon() ? `✓ ${count}` : count;
    place.classList.toggle("done", run.isWon());
    return [[], false, false];
  }, kept.redo];
}
