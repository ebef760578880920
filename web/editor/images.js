/**
 * Puts dropped, pasted and chosen images on a slide, and says why if a file cannot be used.
 *
 * @import { Editor } from "./types.js"
 */
import { toBase64 } from "./base64.js";
import { make } from "../shared/make.js";
import { importPdf, isPdf } from "./pdf.js";
import { toast } from "./widgets.js";

/** The formats that slides can show, as in `crates/core/markup/src/image/mod.rs`. */
const FORMATS = ["avif", "gif", "jpeg", "jpg", "png", "svg", "webp"];
/** Every reader loads an image with its page, so larger ones are scaled down. */
const BYTES_MAX = 1 << 20;
const SIDE_MAX = 2000;

/** @param {Editor} editor */
export function startImages(editor) {
  editor.inputs.onFiles = (files) => addImages(editor, files);

  /** @param {DragEvent | ClipboardEvent} event */
  const take = (event) => {
    const data = "dataTransfer" in event ? event.dataTransfer : event.clipboardData;
    if (event.defaultPrevented || !data) return;
    const isField = /** @type {Element} */ (event.target).closest?.("input, textarea, .cm-editor");
    if (event.type === "paste" && isField) return;
    if (event.type === "paste" && data.getData("text/plain").trim()) {
      // With no cursor anywhere, a text is meant for the slide.
      editor.canvas.text.field.focus("end");
      // Firefox ignores the data that is passed to the constructor of a `ClipboardEvent`.
      const copy = new Event("paste", { cancelable: true });
      Object.defineProperty(copy, "clipboardData", { value: data });
      event.preventDefault();
      editor.canvas.text.field.element.dispatchEvent(copy);
    } else if (data.types.includes("Files")) {
      // Otherwise, the browser would open the file instead of the editor.
      event.preventDefault();
      if (event.type !== "dragover") addImages(editor, [...data.files]);
    }
  };
  for (const name of /** @type {const} */ (["dragover", "drop", "paste"])) {
    addEventListener(name, take);
    editor.frame.addEventListener(name, (event) => take(/** @type {CustomEvent} */ (event).detail));
  }
}

/** @param {Editor} editor */
export function chooseImages(editor) {
  const input = make("input", { type: "file", accept: "image/*", multiple: "" });
  input.addEventListener("change", () => addImages(editor, [...(input.files ?? [])]));
  input.click();
}

/** @type {(editor: Editor, files: File[]) => Promise<void>} */
async function addImages(editor, files) {
  const { deck, drafts, canvas } = editor;
  const key = deck.selected;
  const target = /** @type {const} */ ({ kind: "cell", slide: key, column: "subtitle" });
  /** @param {string} file @param {string} description */
  const insert = (file, description) => {
    const shown = canvas.text.target();
    const isAlone = !drafts.read(target).trim();
    // An open field would cover a part of the image with a small copy of it.
    if (isAlone) canvas.text.field.element.blur();
    if (!isAlone && shown?.kind === "cell" && shown.slide === key) {
      canvas.text.field.insertImage(file, description);
    } else drafts.write(target, `${drafts.read(target)}\n\n![${description}](${file})`.trimStart());
  };

  for (const file of files) {
    if (isPdf(file)) {
      await importPdf(editor, file);
      continue;
    }
    const image = await prepare(file);
    if (!image) continue;
    const description = file.name
      .replace(/\.\w+$/, "")
      .replace(/[^\p{L}\p{M}\p{N}]+/gu, " ")
      .trim();
    const data = await toBase64(image);
    await deck.edit(() => ({ do: "add_image", name: image.name, data }), {
      key,
      group: drafts.openGroup(),
      then: (name) => insert(name, description || "Image"),
    });
  }
}

/** Returns a file that a slide can show, if there is one. @param {File} file */
async function prepare(file) {
  const extension = `${file.name.split(".").pop()}`.toLowerCase();
  const isKnown = FORMATS.includes(extension);
  // A copy would lose the animation or the sharpness of these.
  if (isKnown && (file.size <= BYTES_MAX || /gif|svg/.test(extension))) return file;

  const bitmap = await createImageBitmap(file).catch(() => undefined);
  if (!bitmap) {
    toast(
      /^(pptx?|key|odp)$/.test(extension)
        ? `Export “${file.name}” as PDF, and drop that. Each page then becomes a slide.`
        : `“${file.name}” is not an image that this browser can read. Use PNG, JPEG or SVG.`,
    );
    return undefined;
  }
  const scale = Math.min(1, SIDE_MAX / Math.max(bitmap.width, bitmap.height));
  const [width, height] = [bitmap.width, bitmap.height].map((it) => Math.ceil(it * scale));
  const canvas = make("canvas", { width: `${width}`, height: `${height}` });
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  context.imageSmoothingQuality = "high";
  context.drawImage(bitmap, 0, 0, width, height);

  // Smoothing leaves the edges slightly transparent in some browsers.
  const isOpaque =
    file.type === "image/jpeg" ||
    context
      .getImageData(0, 0, width, height)
      .data.every((value, index) => index % 4 < 3 || value > 200);
  const format = isOpaque ? "jpeg" : "png";
  /** @type {Blob?} */
  const blob = await new Promise((resolve) => canvas.toBlob(resolve, `image/${format}`, 0.88));
  if (!blob || (isKnown && blob.size >= file.size)) return file;
  if (scale < 1) toast(`“${file.name}” was scaled down to ${width} × ${height} pixels.`);
  return new File([blob], `${file.name.replace(/\.\w+$/, "")}.${isOpaque ? "jpg" : "png"}`);
}
