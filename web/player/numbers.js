/**
 * The numbers that readers may change, such as the size of a cluster. Beside them is what a search
 * has found out about the chosen ones.
 *
 * @import { Run, Scene } from "./types.js"
 */
import { find, findAll } from "../shared/make.js";
import { leadingSign } from "./simulation/sign.js";
import { isOfNumbers, oneMore } from "./simulation/strike.js";

/**
 * Starts the controls, and returns a function that updates them.
 * @type {(scene: Scene, run: Run) => () => void}
 */
export function numbersOf(scene, run) {
  const place = find(".numbers");
  if (!place) return () => {};
  const [result, verdict, show] = findAll(".turned, .turned > *");
  const fields = findAll("fieldset", place);
  for (const field of fields) field.disabled = false;

  /** The label of the chosen numbers. */
  const chosen = () => {
    const values = findAll(":checked", place).map(({ value }) => value);
    return `N${values.join("-")}`;
  };
  const written = chosen();

  place.addEventListener("input", () => {
    const lines = run.without.filter((label) => !isOfNumbers(label));
    run.strike(chosen() === written ? lines : [...lines, chosen()]);
  });
  // A number that was clicked would take → from the story, and so a clicker from the speaker.
  place.onmousedown = () => false;
  show.onclick = () => run.tell(1);

  // On a slide with a question, they would give the answer away before its story has ended.
  let isOpen = !find("h1.asks") || !scene.stories[0];
  let hasResult = !result.hidden;

  return () => {
    const now = run.without.find(isOfNumbers) || written;
    now.slice(1).split("-").forEach((value, nth) => {
      find(`[value="${value}"]`, fields[nth]).checked = true;
    });

    const known = run.isWhole() ? written : oneMore(scene, run.without)?.label;
    const { summary, story } = scene.switches.find(({ label }) => label === known) ?? {};
    isOpen ||= now !== written || run.beat() === run.story()?.beats.length;
    place.classList.toggle("open", isOpen);
    place.classList.toggle("changed", now !== written);

    // The story says what is true of the numbers with which the slide opens.
    hasResult = known === now && !!summary && (hasResult || now !== written);
    result.hidden = !hasResult;
    if (!hasResult) return;
    verdict.textContent = `${summary}`;
    verdict.dataset.end = leadingSign(`${summary}`);
    show.hidden = now === written || !story;
  };
}

/**
 * Returns a function that shows the picture with the cast of the scene, and returns whether that is
 * another one than before.
 * @param {Scene} scene
 */
export function picturesOf(scene) {
  const others = findAll("template[data-cast]");
  let shown = `${scene.cast}`;
  /** The picture and its description. */
  const parts = () => findAll("main > figure > :is(.stage, #picture)");
  const pictures = new Map(others.map(({ dataset, content }) =>
    [dataset.cast, [...content.children]]));
  if (others.length) pictures.set(shown, parts().map((part) => part.cloneNode(true)));

  return () => {
    const cast = `${scene.cast}`;
    if (cast === shown) return false;
    shown = cast;
    const other = pictures.get(cast) || [];
    parts().forEach((part, nth) => part.replaceWith(other[nth].cloneNode(true)));
    return true;
  };
}
