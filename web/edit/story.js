/**
 * The sentences of a story beside the picture, each with what really happens during it.
 *
 * @import { Desk } from "./desk.js"
 * @import { StoryBeat } from "../api.js"
 * @import { Live } from "./types.js"
 */
import { make } from "../make.js";
import { putBeside } from "./beside.js";
import { button } from "./desk.js";
import { saveOnChange } from "./drafts.js";

/** What follows the address of a slide on which a story is recorded. */
export const RECORDS = "?record";

/**
 * A sentence in a list, with what happens during it.
 * @param {string} say
 * @param {string[]} happens
 * @param {(typed: string) => Promise<boolean>} correct takes another text of it, or refuses it
 * @param {...HTMLButtonElement} tools
 */
export function rowOf(say, happens, correct, ...tools) {
  const field = make("textarea", { rows: "1", "aria-label": "Sentence" });
  field.value = say;
  saveOnChange(field, correct);
  field.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || event.shiftKey) return;
    event.preventDefault();
    field.blur();
  });
  const words = make("small", {}, happens.join(" ") || "Nothing happens.");
  return make("li", {}, field, words, make("div", { class: "tools" }, ...tools));
}

/**
 * Opens the list. `correct` writes another text of the sentence with this number.
 * @param {Live} live
 * @param {Desk} desk
 * @param {(nth: number, before: string, typed: string) => Promise<boolean>} correct
 */
export async function openStory({ page }, desk, correct) {
  const { story = [] } = await desk.ask({ do: "story", page });

  /** @param {StoryBeat[]} sentences */
  const arrange = async (sentences) =>
    desk.take(await desk.ask({ do: "set_story", page, before: story, story: sentences }));
  /** Moves a sentence. @type {(nth: number, to: number) => Promise<void>} */
  const move = (nth, to) => {
    const others = story.filter((_, at) => at !== nth);
    return arrange([...others.slice(0, to), story[nth], ...others.slice(to)]);
  };

  const rows = story.map((sentence, nth) => {
    const [up, down] = [nth - 1, nth + 1].map((to) =>
      button(to < nth ? "↑" : "↓", () => move(nth, to), to < nth ? "Earlier" : "Later"));
    up.disabled = !nth;
    down.disabled = nth === story.length - 1;
    const remove = () => arrange(story.filter((_, at) => at !== nth));
    const added = { say: "Something else", does: [], until: [], happens: [] };
    const add = () => arrange([...story.slice(0, nth + 1), added, ...story.slice(nth + 1)]);
    /** @param {string} typed */
    const write = async (typed) => {
      const isSaved = await correct(nth + 1, sentence.say, typed);
      if (isSaved) sentence.say = typed;
      return isSaved;
    };
    return rowOf(sentence.say, sentence.happens, write, up, down,
      button("✕", remove, "Remove this sentence"),
      button("+", add, "New sentence after this one"));
  });

  const mayReplace = () => !story.length ||
    confirm("This slide already has a story. Replace all of its sentences with the new one?");
  const record = button("● Record a story", () => {
    if (mayReplace()) location.href = location.pathname + RECORDS;
  });
  record.className = "main";
  const keep = button("Keep this run", async () => {
    if (mayReplace()) desk.take(await desk.ask({ do: "record_story", page, run: location.hash }));
  }, "Turn what you have played into the story");
  const about = { class: "list records", role: "region", "aria-label": "Story" };
  const panel = make("div", about, make("ol", {}, ...rows), record, keep);
  desk.root.append(panel);
  putBeside(panel);
  return panel;
}
