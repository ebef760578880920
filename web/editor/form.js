/**
 * Draws the controls for the keys of a scene, as the schema describes them.
 *
 * Values are those of `KeyValue` in `crates/table/src/toml_patch.rs`: a table is `{ entries }`, a
 * list of tables is a list of such entries, and `null` is no value.
 *
 * @import { Control, FormKey } from "../api.js"
 * @import { Editor } from "./types.js"
 *
 * @typedef {(value: any) => void} OnChange
 * @typedef {[name: string, value: any][]} Entries
 */
import { make } from "../make.js";
import { button, hint, labelled, redrawer, select, toggle } from "./widgets.js";
import { describeKey, describeOption } from "./wording.js";

/**
 * Makes the control for a key. It saves itself, and follows changes from elsewhere.
 * @type {(editor: Editor, key: FormKey, label?: string) => HTMLElement}
 */
export function makeKeyControl({ deck, drafts, inputs }, { path, control, ...key }, label) {
  const target = /** @type {const} */ ({ kind: "key", slide: deck.selected, path });
  // The position of a sentence is not part of the name.
  const inScene = path[4] ? `${path[2]}.${path[4]}` : path[2];
  const name = path[0] === "scene" ? inScene : `${path[0]}.${path[2] ?? ""}`;
  const [title, help] = describeKey(name, key.label);
  const box = make("div", { class: "key", "data-key": name });
  const redraw = redrawer(box);
  let [shown, version] = ["", 0];

  /** @type {OnChange} */
  const onChange = (value) => {
    // Without the key, a picture shows all values; with an empty list, none.
    shown = JSON.stringify(name === "show" ? (value ?? []) : value);
    drafts.write(target, shown);
  };
  return inputs.watch(box, () => {
    const text = drafts.read(target);
    if (text === shown || deck.details?.key !== target.slide) return;
    const value = JSON.parse(text) ?? (name === "show" || null);
    // The server may only have put the same value in another form.
    if (shown && box.contains(document.activeElement) && isSame(JSON.parse(shown), value)) return;
    shown = text;
    redraw(++version, () => [
      withLabel(label ?? title, drawControl(control, value, onChange, name)),
      ...(help ? [hint(help)] : []),
    ]);
  });
}

/** @type {(one: any, other: any) => boolean} */
const isSame = (one, other) => JSON.stringify(one) === JSON.stringify(other);

/** @type {(label: string, control: HTMLElement) => HTMLElement} */
function withLabel(label, control) {
  if (control.matches("input, select, textarea")) return labelled(label, control);
  if (control.matches(".toggle")) {
    /** @type {Element} */ (control.lastElementChild).textContent = label;
    return control;
  }
  return make("fieldset", {}, make("legend", {}, label), control);
}

/** @type {(control: Control, value: any, onChange: OnChange, name: string) => HTMLElement} */
function drawControl(control, value, onChange, name) {
  const list = [value ?? []].flat();
  // A text in the place of a table is short for the table's first key.
  const first = "fields" in control && control.fields[0]?.[0];
  const short = typeof value === "string" && first && [[first, value]];
  switch (control.kind) {
    case "text":
      return withSuggestions(
        textInput("input", value ?? "", control.example, (text) => onChange(text || null)),
        control.options,
      );
    case "lines":
      return textInput("textarea", list.join("\n"), control.example, (text) =>
        onChange(
          orNull(
            text
              .split("\n")
              .map((line) => line.trim())
              .filter(Boolean),
          ),
        ),
      );
    case "numbers":
      return textInput("input", list.join(", "), "2, 3, 5", (text) =>
        onChange(orNull((text.match(/\d+/g) ?? []).map(Number))),
      );
    case "number": {
      const input = textInput("input", `${value ?? ""}`, "", (text) =>
        onChange(text ? Math.round(Number(text)) : null),
      );
      return Object.assign(input, { type: "number", min: "0" });
    }
    case "flag":
      return toggle("checkbox", "", !!value, (isOn) => onChange(isOn || null));
    case "choice": {
      const options = ["", ...new Set([...control.options, ...list])];
      return select(
        options.map((it) => [it, describeOption(name, it)]),
        value ?? "",
        (option) => onChange(option || null),
      );
    }
    case "toggles":
      return drawToggles(control.options, value === true ? control.options : list, onChange, name);
    case "fields":
      return drawFields(
        control.fields,
        short || (value?.entries ?? []),
        (entries) => onChange(entries.length ? { entries } : null),
        name,
      );
    case "entries":
      return drawEntries(control, value?.entries ?? [], onChange, name);
    case "items":
      return drawItems(control.fields, short ? [short] : (value ?? []), onChange, name);
  }
}

/** @param {unknown[]} list */
const orNull = (list) => (list.length ? list : null);

/**
 * @type {(tag: "input" | "textarea", text: string, example: string,
 *   onInput: (text: string) => void) => HTMLInputElement | HTMLTextAreaElement}
 */
function textInput(tag, text, example, onInput) {
  const input = make(tag, { placeholder: example && `e.g. ${example}`, "data-own-undo": "" });
  input.value = text;
  if (tag === "textarea") input.setAttribute("rows", `${Math.max(2, text.split("\n").length)}`);
  input.addEventListener("input", () => onInput(input.value));
  return input;
}

let nSuggestionLists = 0;

/** @type {(input: HTMLElement, options: string[]) => HTMLElement} */
function withSuggestions(input, options) {
  if (!options.length) return input;
  const id = `suggestions-${++nSuggestionLists}`;
  // Inside its input, the list leaves the page together with it.
  input.append(make("datalist", { id }, ...options.map((value) => make("option", { value }))));
  input.setAttribute("list", id);
  return input;
}

/**
 * @type {(options: string[], chosen: string[], onChange: OnChange, name: string) => HTMLElement}
 */
function drawToggles(options, chosen, onChange, name) {
  const on = new Set(chosen);
  const all = [...new Set([...options, ...chosen])];
  if (!all.length) return hint("There are none.");
  return make(
    "div",
    {},
    ...all.map((option) =>
      toggle("checkbox", describeOption(name, option), on.has(option), (isOn) => {
        if (isOn) on.add(option);
        else on.delete(option);
        onChange(orNull([...on]));
      }),
    ),
  );
}

/**
 * A table with known keys. It keeps the order of its entries, and those that it has no control for.
 * @type {(fields: [string, Control][], entries: Entries, onChange: (entries: Entries) => void,
 *   name: string) => HTMLElement}
 */
function drawFields(fields, entries, onChange, name) {
  const values = new Map(entries);
  if (!fields.length) return hint("There are none.");
  return make(
    "div",
    { class: "fields" },
    ...fields.map(([field, control]) => {
      /** @type {OnChange} */
      const set = (value) => {
        values.set(field, value);
        onChange([...values].filter(([, value]) => value !== null));
      };
      const inner = `${name}.${field}`;
      return withLabel(
        describeKey(inner, field.replaceAll("_", " "))[0],
        drawControl(control, values.get(field), set, inner),
      );
    }),
  );
}

/**
 * A list to which rows can be added, and from which they can be removed.
 * @template Row
 * @param {Row[]} rows
 * @param {() => Row} makeRow
 * @param {(row: Row) => HTMLElement} drawRow
 * @param {() => void} onRemove
 */
function drawRows(rows, makeRow, drawRow, onRemove) {
  /** @param {Row} row */
  const draw = (row) => {
    const remove = button(
      "✕",
      () => {
        rows.splice(rows.indexOf(row), 1);
        item.remove();
        add.focus();
        onRemove();
      },
      { title: "Remove this entry", class: "quiet" },
    );
    const item = make("div", { class: "entry" }, drawRow(row), remove);
    return item;
  };
  const add = button(
    "+ Add",
    () => {
      const row = makeRow();
      rows.push(row);
      const item = draw(row);
      add.before(item);
      item.querySelector("input")?.focus();
    },
    { class: "link" },
  );
  return make("div", {}, ...rows.map(draw), add);
}

/**
 * @type {(control: Extract<Control, { kind: "entries" }>, entries: Entries, onChange: OnChange,
 *   name: string) => HTMLElement}
 */
function drawEntries({ example, value: control }, entries, onChange, name) {
  const save = () => {
    // A value without a name is refused, and so is kept as a draft.
    const filled = entries.filter(([, value]) => value !== null);
    onChange(filled.length ? { entries: filled } : null);
  };
  /** @type {(row: Entries[0], index: 0 | 1) => OnChange} */
  const setter = (row, index) => (value) => {
    row[index] = value;
    save();
  };
  return drawRows(
    entries,
    () => /** @type {Entries[0]} */ (["", null]),
    (row) =>
      make(
        "div",
        {},
        labelled(
          describeKey(`${name}.name`, "Name")[0],
          textInput("input", row[0], example, setter(row, 0)),
        ),
        withLabel(
          describeKey(`${name}.value`, "Value")[0],
          drawControl(control, row[1], setter(row, 1), name),
        ),
      ),
    save,
  );
}

/**
 * @type {(fields: [string, Control][], items: Entries[], onChange: OnChange, name: string) =>
 *   HTMLElement}
 */
function drawItems(fields, items, onChange, name) {
  const save = () => onChange(orNull(items.filter((entries) => entries.length)));
  return drawRows(
    items,
    () => /** @type {Entries} */ ([]),
    (item) =>
      drawFields(
        fields,
        item,
        (entries) => {
          item.splice(0, item.length, ...entries);
          save();
        },
        name,
      ),
    save,
  );
}
