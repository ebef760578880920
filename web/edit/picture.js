/**
 * Lists beside the picture what an author can decide about it: who takes part, how they look, and
 * what readers may do.
 *
 * @import { Desk } from "./desk.js"
 * @import { PictureKey, PictureSettings, SetKeyRequest } from "../api.js"
 * @import { Live } from "./types.js"
 * @typedef {(key: PictureKey, value: SetKeyRequest["value"]) => Promise<void>} Decide
 */
import { make } from "../make.js";
import { putBeside } from "./beside.js";
import { button } from "./desk.js";

/** What readers may do, by the name of the fault. @type {Record<string, string>} */
const FAULTS = {
  kill: "let somebody crash",
  restart: "bring somebody back",
  drop: "lose a message",
  hold: "hold back a message",
  duplicate: "send a message twice",
  isolate: "cut somebody off",
  split: "split the network",
  heal: "connect somebody again",
};

/** Opens the list. @type {(live: Live, desk: Desk) => Promise<HTMLElement>} */
export async function openPicture({ page }, desk) {
  const { picture } = await desk.ask({ do: "picture", page });
  /** @type {Decide} */
  const decide = async (key, value) =>
    desk.take(await desk.ask({ do: "set_key", page, key, value }));

  const about = { class: "list records picture", role: "region", "aria-label": "Picture" };
  const panel = make("div", about, ...(picture ? partsOf(picture, decide) : []));
  desk.root.append(panel);
  putBeside(panel);
  return panel;
}

/**
 * @param {PictureSettings} picture
 * @param {Decide} decide
 */
function partsOf({ roles, faults, switches, colours, shapes }, decide) {
  const rows = roles.map(({ name, label: called, count: number, colour, shape }) => {
    const field = make("input", { type: "text", "aria-label": `Name of a ${name}` });
    field.value = called;
    field.addEventListener("change", () => decide({ name }, field.value.trim() || null));
    const [fewer, more] = [number - 1, number + 1].map((to) =>
      button(to < number ? "−" : "+", () => decide({ cast: name }, to),
        to < number ? `One ${name} fewer` : `One more ${name}`));
    fewer.disabled = number === 1;
    return make("div", { class: "role" }, field, fewer, `${number}`, more,
      choice("Colour", colours, colour, (value) => decide({ colour: name }, value)),
      choice("Shape", shapes, shape, (value) => decide({ shape: name }, value)));
  });

  /** @type {(key: PictureKey, all: typeof faults, words: (name: string) => string) => Node[]} */
  const listOf = (key, all, words) => all.map((one) => {
    const input = make("input", { type: "checkbox" });
    input.checked = one.is_on;
    input.addEventListener("change", () => {
      one.is_on = input.checked;
      const names = all.filter((it) => it.is_on).map((it) => it.name);
      decide(key, names.length ? names : null);
    });
    return make("label", {}, input, " ", words(one.name));
  });
  return [make("p", {}, "Who takes part"), ...rows, make("p", {}, "Readers may"),
    ...listOf("faults", faults, (name) => FAULTS[name] || name),
    ...listOf("switches", switches, (name) => `strike out the line @${name}`)];
}

/**
 * A list to choose from.
 * @type {(name: string, all: string[], now: string | null, choose: (value: string | null) => void)
 *   => HTMLElement}
 */
function choice(name, all, now, choose) {
  const options = ["", ...all].map((value) => {
    const option = make("option", { value }, value || name);
    option.selected = value === (now || "");
    return option;
  });
  const select = make("select", { "aria-label": name }, ...options);
  select.addEventListener("change", () => choose(select.value || null));
  return select;
}
