/**
 * The tab *Slide*: what a slide has besides its title and its text, and the settings of the deck.
 *
 * @import { Tab } from "./panel.js"
 * @import { Editor, Slide } from "./types.js"
 */
import { make } from "../shared/make.js";
import { offerAnimation, openLessons } from "./animations.js";
import { ONLY_A_PAGE } from "./canvas.js";
import { previewOwnTemplates } from "./present.js";
import { IN_STUDIO } from "./server.js";
import { deleteSlides } from "./strip.js";
import {
  button,
  fold,
  hint,
  labelled,
  redrawer,
  section,
  select,
  toast,
  toggle,
} from "./widgets.js";

const SETTINGS = [
  ["title", "Title"],
  ["description", "What it is about"],
  ["author", "Author"],
  ["footer", "Line on every slide"],
];
const LANGUAGES = ["en", "de", "es", "fr"];

/** @type {(editor: Editor) => Tab} */
export function makeSlideTab(editor) {
  const { deck, canvas } = editor;
  const element = make("div", {});
  const redraw = redrawer(element);
  const draw = () => {
    const { slide, outline, status } = deck;
    const { headline, title, question } = slide?.cells ?? {};
    // A field must not vanish because its text is being typed anew.
    if (document.activeElement?.matches(".panel [role=textbox]") && drawnKey === slide?.key) return;
    drawnKey = deck.selected;
    const flags = outline?.flags.map(([column]) => slide?.cells[column]);
    const signature = [
      slide?.key,
      slide?.hidden,
      slide?.scene,
      !!headline,
      !headline && !title,
      !!question,
      flags,
      slide?.cells.rewind,
      canvas.isCover,
      canvas.isPdfPage,
      outline?.settings.language,
      outline?.has_stories,
      status?.own_templates,
    ];
    redraw(signature, () => (slide ? [...drawSlide(editor, slide), ...drawDeck(editor)] : []));
  };
  let drawnKey = 0;
  return { element, draw };
}

/**
 * @type {(editor: Editor, slide: Slide, column: string, label: string, format: "line" | "block")
 *   => HTMLElement}
 */
function cellField({ inputs }, slide, column, label, format) {
  const { box } = inputs.rich(() => ({ kind: "cell", slide: slide.key, column }), {
    format,
    label,
  });
  return labelled(label, box);
}

/** The texts that have no field on the slide. @type {(editor: Editor, slide: Slide) => Node[]} */
function drawTexts(editor, slide) {
  const { deck, drafts, canvas } = editor;
  /** @type {(column: string, label: string) => HTMLElement} */
  const line = (column, label) => cellField(editor, slide, column, label, "line");
  // Above a headline, the title is the name of the section.
  const addSection = async () => {
    const group = drafts.openGroup();
    /** @type {(column: string, text: (slide: Slide) => string) => Promise<boolean>} */
    const set = (column, text) =>
      deck.edit(
        (now) => ({ do: "set_cell", column, before: now.cells[column] ?? "", text: text(now) }),
        { group },
      );
    if (await set("headline", ({ cells }) => cells.title ?? "")) set("title", () => "Section");
  };

  const parts = [];
  if (canvas.isPdfPage) {
    parts.push(
      hint("This is a page of a PDF. Its title appears in the overview."),
      line(slide.cells.headline ? "headline" : "title", "Title of the page"),
    );
    if (!ONLY_A_PAGE.test(slide.cells.subtitle ?? "")) {
      parts.push(cellField(editor, slide, "subtitle", "Text on top of the page", "block"));
    }
  } else if (canvas.isCover) {
    parts.push(
      cellField(editor, slide, "subtitle", "More text on the cover", "block"),
      hint("An image or an animation takes the place of the drawing."),
    );
  } else if (slide.cells.headline) parts.push(line("title", "Section"), line("headline", "Title"));
  else if (slide.cells.title) {
    parts.push(button("Add a section name above the title", addSection, { class: "link" }));
  }
  return slide.cells.question ? [...parts, line("question", "Question")] : parts;
}

/** Only the second half of a split slide has it. @type {[string, string, boolean]} */
const REWIND_FLAG = ["rewind", "Play the animation again, instead of showing its end", false];

/** @type {(editor: Editor, slide: Slide) => Node[]} */
function drawSlide(editor, slide) {
  const { deck, drafts, canvas } = editor;
  /** @param {string} column */
  const cell = (column) => /** @type {const} */ ({ kind: "cell", slide: slide.key, column });
  /** @param {[column: string, label: string, byDefault: boolean]} flag */
  const drawFlag = ([column, label, byDefault]) => {
    const text = slide.cells[column];
    const isOn = text ? !/^(0|0\.0|false|no)$/i.test(text.trim()) : byDefault;
    return toggle("checkbox", label[0].toUpperCase() + label.slice(1), isOn, (isOn) =>
      drafts.write(cell(column), isOn ? "1" : "0"),
    );
  };
  const flags = (deck.outline?.flags ?? []).map(drawFlag);

  return [
    // An animation would take the place of the page.
    ...(canvas.isPdfPage ? [] : [slide.scene ? drawAnimation(editor) : offerAnimation(editor)]),
    section(
      "This slide",
      ...drawTexts(editor, slide),
      ...(slide.cells.rewind ? [drawFlag(REWIND_FLAG)] : []),
      ...(canvas.isPdfPage ? [] : flags.slice(-1)),
      toggle("checkbox", "Hide this slide", slide.hidden, (hide) => deck.changeSlide({ hide })),
      fold(
        "Further reading",
        hint("Readers find it under “Explore”."),
        cellField(editor, slide, "more", "Text", "block"),
      ),
      fold("Navigation", ...flags.slice(0, -1)),
      make(
        "p",
        { class: "actions" },
        button("Split in two", () => deck.splitSlide(), { class: "outlined" }),
        button("Duplicate", () => deck.duplicateSlide(), { class: "outlined" }),
        button("Delete", () => deleteSlides(editor, ...editor.selection.slides), {
          class: "outlined",
        }),
      ),
      button("Insert a slide from a lesson…", () => openLessons(editor, false), { class: "link" }),
    ),
  ];
}

/** @type {(editor: Editor) => Node} */
function drawAnimation(editor) {
  const { deck } = editor;
  const removeAnimation = async () => {
    if (!(await deck.edit(() => ({ do: "set_animation", from: "nowhere" })))) return;
    const undo = button("Undo", () => deck.revert("undo"));
    toast("Removed the animation with its story and question. Its protocol stays.", undo);
  };
  return section(
    "Animation",
    make(
      "p",
      { class: "actions" },
      button("Edit its story", () => editor.open("Story"), { class: "outlined" }),
      button("Remove it", removeAnimation, { class: "outlined" }),
    ),
  );
}

/** @type {(editor: Editor) => Node[]} */
function drawDeck(editor) {
  const { deck, drafts, inputs } = editor;
  const { settings = {}, languages = [] } = deck.outline ?? {};
  const names = new Intl.DisplayNames("en", { type: "language" });
  /** @type {(tag: string) => [string, string]} */
  const option = (tag) => [tag, (/^[a-z]{2,3}$/.test(tag) && names.of(tag)) || tag];
  const own = settings.language ?? "en";

  const parts = SETTINGS.map(([key, label]) =>
    labelled(label, inputs.plain({ kind: "setting", key })),
  );
  if (!deck.language) {
    const macros = make("textarea", {
      class: "macros",
      spellcheck: "false",
      placeholder: "\\newcommand{\\vc}{\\mathit{VC}}",
    });
    const colour = make("input", { type: "text", placeholder: "e.g. #8c1515 or blue" });
    parts.push(
      labelled("House colour", inputs.plain({ kind: "setting", key: "colour" }, colour)),
      labelled(
        "LaTeX macros for all formulas",
        inputs.plain({ kind: "setting", key: "macros" }, macros),
      ),
      labelled(
        "Language of the buttons",
        select([...new Set([...LANGUAGES, own])].map(option), own, (tag) =>
          drafts.write({ kind: "setting", key: "language" }, tag),
        ),
      ),
      toggle("checkbox", "Tell stories and ask for guesses", !!deck.outline?.has_stories, (isOn) =>
        deck.edit(() => ({ do: "set_keys", keys: [[["stories"], isOn]] })),
      ),
    );
  }
  if (languages.length) {
    parts.push(
      labelled(
        "Edit the texts in",
        select(
          [["", "The original"], ...languages.map(option)],
          deck.language,
          (tag) => (location.hash = `#${tag}/${deck.slide?.page ?? ""}`),
        ),
      ),
    );
  }

  return [...drawOwnTemplates(editor), fold("The whole lesson", ...parts)];
}

/** @type {(editor: Editor) => Node[]} */
function drawOwnTemplates(editor) {
  const templates = editor.deck.status?.own_templates ?? [];
  const notice = section(
    "Your own templates",
    hint(
      "The editor does not run this lesson’s own scripts and templates, because they could " +
        "change your files. Exported slides have them:",
    ),
    make(
      "pre",
      { class: "own-templates" },
      templates.map((name) => `templates/${name}`).join("\n"),
    ),
  );
  if (!IN_STUDIO) {
    notice.append(
      button("Preview with them", () => previewOwnTemplates(editor), { class: "outlined" }),
    );
  }
  return templates.length ? [notice] : [];
}
