/**
 * Imports a dropped or chosen PDF: its pages become slides, or update those of an earlier version.
 *
 * @import { Editor } from "./types.js"
 */
import { askForSlidePart } from "../shared/slide_part.js";
import { toBase64 } from "./base64.js";
import { make } from "../shared/make.js";
import { post } from "./server.js";
import { clearToasts, openDialog, toast } from "./widgets.js";

/** As in `crates/import/pdf`. A larger file is refused before it is read. */
const BYTES_MAX = 100 << 20;

/** @param {File} file */
export const isPdf = (file) => file.type === "application/pdf" || /\.pdf$/i.test(file.name);

/** @param {Editor} editor */
export function choosePdf(editor) {
  const input = make("input", { type: "file", accept: ".pdf,application/pdf" });
  input.addEventListener("change", () => input.files?.[0] && importPdf(editor, input.files[0]));
  input.click();
}

/**
 * @param {Editor} editor
 * @param {File} file
 * @param {string} part the part of each page that is the slide, once the author has chosen it
 * @returns {Promise<void>}
 */
export async function importPdf(editor, file, part = "") {
  const { deck } = editor;
  const key = deck.selected;
  /** @param {string} reason */
  const refuse = (reason) => {
    clearToasts();
    openDialog("The PDF cannot be imported", make("p", {}, `“${file.name}” ${reason.trim()}.`));
  };
  if (file.size > BYTES_MAX) {
    return refuse(`is larger than ${BYTES_MAX >> 20} MB; export it with smaller images`);
  }

  toast(`Importing “${file.name}”…`);
  const response = await post(`.pdf?${part}`, await toBase64(file));
  if (!response?.ok) {
    return refuse((await response?.text()) || "was not read, because Synod does not answer");
  }
  const { warnings, ...converted } = await response.json();
  if (converted.doubtful) {
    clearToasts();
    const chosen = await askForSlidePart(file.name, converted, openDialog);
    return chosen ? importPdf(editor, file, chosen) : undefined;
  }
  const document = { ...converted, name: file.name };

  const known = new Set(deck.slides.map((slide) => slide.key));
  await deck.edit(() => ({ do: "import_pdf", document }), {
    key,
    then(summary) {
      const added = deck.slides.find((slide) => !known.has(slide.key));
      if (added) deck.select(added.key);
      clearToasts();
      toast(`${summary}.`);
      if (!warnings.length) return;
      const items = warnings.map((/** @type {string} */ warning) => make("li", {}, warning));
      openDialog("Differences from the PDF", make("ul", {}, ...items));
    },
  });
}
