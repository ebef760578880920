/**
 * Draws the controls for the keys of a scene, as the schema describes them.
 *
 * Values are those of `KeyValue` in `crates/edit/patch/src/toml_value.rs`: a table is
 * `{ entries }`, a list of tables is a list of such entries, and `null` is no value. The server
 * chooses a control that can show the value, in `crates/edit/editor/src/form_control.rs`.
 *
 * @import { Control, FormKey } from "../shared/api.js"
 * @import { Editor } from "./types.js"
 *
 * @typedef {(value: any) => void} OnChange
 * @typedef {[name: string, value: any]} Entry
 * @typedef {Entry[]} Entries
 */
import { make } from "../shared/make.js";
import { button, hint, labelled, redrawer, select, toggle } from "./widgets.js";
import { describeKey, describeOption } from "./wording.js";

/** The value that switches on every toggle of a control. */
const ALL_OPTIONS = true;

/**
 * Makes the control for a key. It saves itself, and follows changes from elsewhere.
 * @type {(editor: Editor, key: FormKey, label?: string) => HTMLElement}
 */
export function makeKeyControl({ deck, drafts, inputs }, { path, control, ...key }, label) {
  const target = /** @type {const} */ ({ kind: "key", slide: deck.selected, path });
  const name = nameOfKey(path);
  const [title, help] = describeKey(name, key.label);
  // Without the key `show`, a picture shows all values. So showing none takes an empty list.
  const isAllByDefault = name === "show" && control.kind === "toggles";
  const box = make("div", { class: "key", "data-key": name });
  const redraw = redrawer(box);
  /** The value that the control shows, or "" before it is drawn. */
  let shownJson = "";
  let nRedraws = 0;

  /** @type {OnChange} */
  const onChange = (value) => {
    shownJson = JSON.stringify(isAllByDefault ? (value ?? []) : value);
    drafts.write(target, shownJson);
  };
  return inputs.watch(box, () => {
    const json = drafts.read(target);
    const isOtherSlide = deck.details?.key !== target.slide;
    if (json === shownJson || isOtherSlide) return;

    // The server may only have put the same value in another form. A redraw would move the caret.
    const value = JSON.parse(json) ?? (isAllByDefault ? ALL_OPTIONS : null);
    const hasFocus = box.contains(document.activeElement);
    if (shownJson && hasFocus && isSame(JSON.parse(shownJson), value)) return;

    shownJson = json;
    redraw(++nRedraws, () => [
      withLabel(label ?? title, drawControl(control, value, onChange, name)),
      ...(help ? [hint(help)] : []),
    ]);
  });
}

/**
 * Returns the name under which `wording.js` knows a key. It leaves out which scene or sentence is
 * meant: `scene.vote.story.2.say` becomes `story.say`.
 * @param {string[]} path
 */
function nameOfKey(path) {
  const [table, , key = "", , sentenceKey] = path;
  if (table !== "scene") return `${table}.${key}`;
  return sentenceKey ? `${key}.${sentenceKey}` : key;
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
  // A draft may have a table that the server has not seen when it chose the control.
  const isUnfit = Array.isArray(value?.entries) && !["fields", "entries"].includes(control.kind);
  if (isUnfit || value?.toml) control = { kind: "read_only" };
  switch (control.kind) {
    case "text":
      return withSuggestions(
        textInput("input", `${value ?? ""}`, control.example, (text) => onChange(text || null)),
        control.options,
      );
    case "lines":
      return textInput("textarea", list.join("\n"), control.example, (text) =>
        onChange(orNull(parseLines(text))),
      );
    case "numbers":
      return textInput("input", list.join(", "), "2, 3, 5", (text) =>
        onChange(orNull(parseNumbers(text))),
      );
    case "number": {
      const input = textInput("input", `${value ?? ""}`, "", (text) => {
        // The browser also gives no text for something that is not a number.
        if (!input.validity.badInput) onChange(text ? Math.round(Number(text)) : null);
      });
      return Object.assign(input, { type: "number", min: "0" });
    }
    case "flag":
      return toggle("checkbox", "", !!value, (isOn) => onChange(isOn || null));
    case "choice": {
      const options = ["", ...new Set([...control.options, ...list])];
      return select(
        options.map((option) => [option, describeOption(name, option)]),
        value ?? "",
        (option) => onChange(option || null),
      );
    }
    case "toggles": {
      const chosen = value === ALL_OPTIONS ? control.options : list;
      return drawToggles(control.options, chosen, onChange, name);
    }
    case "fields":
      return drawFields(
        control.fields,
        value?.entries ?? [],
        (entries) => onChange(entries.length ? { entries } : null),
        name,
      );
    case "entries":
      return drawEntries(control, value?.entries ?? [], onChange, name);
    case "items": {
      const onlyItem = expandShorthand(control.fields, value);
      return drawItems(control.fields, onlyItem ? [onlyItem] : (value ?? []), onChange, name);
    }
    case "read_only": {
      const shown = make("pre", { class: "read-only" }, formatValue(value));
      return make("div", {}, shown, hint("This can only be changed in the file."));
    }
  }
}

/** Writes a value much as its file has it. @type {(value: any) => string} */
function formatValue(value) {
  /** @param {Entries} entries */
  const formatTable = (entries) =>
    `{ ${entries.map(([key, inner]) => `${key} = ${formatValue(inner)}`).join(", ")} }`;
  if (Array.isArray(value)) {
    const items = value.map((item) => (Array.isArray(item) ? formatTable : formatValue)(item));
    return `[${items.join(", ")}]`;
  }
  if (value?.entries) return formatTable(value.entries);
  return value?.toml ?? (typeof value === "string" ? `"${value}"` : `${value ?? ""}`);
}

/**
 * A text in the place of a table is short for the table's first key.
 * @type {(fields: [string, Control][], value: unknown) => Entries | undefined}
 */
function expandShorthand(fields, value) {
  if (typeof value !== "string" || !fields.length) return undefined;
  const [firstKey] = fields[0];
  return [[firstKey, value]];
}

/** @param {string} text */
const parseLines = (text) => text.split("\n").map((line) => line.trim()).filter(Boolean);

/** @param {string} text */
const parseNumbers = (text) => (text.match(/\d+/g) ?? []).map(Number);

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
 * A list to which rows can be added, and from which they can be removed. It changes `rows` in
 * place, because that is what its caller saves.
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
 * A table whose keys the author chooses.
 * @type {(control: Extract<Control, { kind: "entries" }>, entries: Entries, onChange: OnChange,
 *   name: string) => HTMLElement}
 */
function drawEntries({ example, value: forNewEntry, written }, entries, onChange, name) {
  const save = () => {
    // A value without a name is refused, and so is kept as a draft.
    const filled = entries.filter(([, value]) => value !== null);
    onChange(filled.length ? { entries: filled } : null);
  };
  const [nameLabel] = describeKey(`${name}.name`, "Name");
  const [valueLabel] = describeKey(`${name}.value`, "Value");

  /** @param {Entry} entry */
  const drawEntry = (entry) => {
    const [entryName, entryValue] = entry;
    const control = new Map(written).get(entryName) ?? forNewEntry;
    const nameInput = textInput("input", entryName, example, (text) => {
      entry[0] = text;
      save();
    });
    /** @type {OnChange} */
    const setValue = (value) => {
      entry[1] = value;
      save();
    };
    const inner = control.kind === "entries" ? `${name}.value` : name;
    const valueControl = drawControl(control, entryValue, setValue, inner);
    return make("div", {}, labelled(nameLabel, nameInput), withLabel(valueLabel, valueControl));
  };
  return drawRows(entries, () => /** @type {Entry} */ (["", null]), drawEntry, save);
}

/**
 * A list of tables with known keys.
 * @type {(fields: [string, Control][], items: Entries[], onChange: OnChange, name: string) =>
 *   HTMLElement}
 */
function drawItems(fields, items, onChange, name) {
  const save = () => onChange(orNull(items.filter((entries) => entries.length)));

  /** @param {Entries} item */
  const drawItem = (item) => {
    /** @param {Entries} entries */
    const replaceEntries = (entries) => {
      item.splice(0, item.length, ...entries);
      save();
    };
    return drawFields(fields, item, replaceEntries, name);
  };
  return drawRows(items, () => /** @type {Entries} */ ([]), drawItem, save);
}
