/**
 * *Export*: downloads the deck for readers, or for editing elsewhere.
 *
 * @import { Editor } from "./types.js"
 */
import { make } from "../shared/make.js";
import { waitForBuild } from "./present.js";
import { toSentence } from "./problems.js";
import { IN_STUDIO, post, previewOf } from "./server.js";
import { button, hint, labelled, openDialog, openMenu, toast } from "./widgets.js";

/** @type {(editor: Editor, anchor: Element) => void} */
export function openExportMenu(editor, anchor) {
  openMenu(anchor, [
    ["Website", () => download(editor, "zip"), "A ZIP archive of pages, for any web server"],
    ["Single file", () => download(editor, "single"), "One HTML file, to send by mail"],
    ...listDocuments(editor),
    ["Handout…", () => print(editor, ""), "Choose a layout, and print it"],
    [
      "Editable copy",
      () => download(editor, "copy"),
      "All files of the lesson, with your notes. Synod can open it again",
    ],
  ]);
}

/**
 * The choices that Synod makes with a browser on the author's machine. The studio can only print.
 * @type {(editor: Editor) => [string, () => void, string][]}
 */
function listDocuments(editor) {
  if (IN_STUDIO) return [["PDF", () => print(editor), "Each slide with the steps of its story"]];
  return [
    ["PowerPoint", () => download(editor, "pptx"), "One slide per sentence, without your notes"],
    ["PowerPoint with notes", () => download(editor, "pptx notes"), "The same, for yourself"],
    ["PDF", () => download(editor, "pdf"), "One page per sentence, in the shape of a screen"],
    ["Exam sheets…", () => askForExam(editor), "Variants of the exercises, with an answer key"],
  ];
}

/** @param {Editor} editor */
function askForExam(editor) {
  const number = { type: "number", min: "1" };
  const sheets = make("input", { ...number, max: "5000", required: "", value: "30" });
  const seed = make("input", { ...number, min: "0", max: "4294967295", placeholder: "Random" });
  const start = () => {
    if (!sheets.reportValidity() || !seed.reportValidity()) return;
    dialog.close();
    download(editor, `exam ${sheets.valueAsNumber}${seed.value && ` ${seed.valueAsNumber}`}`);
  };
  const dialog = openDialog(
    "Exam sheets",
    hint("Every sheet has all exercises of this lesson. To leave one out, hide its slide."),
    labelled("Number of different sheets", sheets),
    labelled("To get earlier sheets again, the seed on their answer key", seed),
    make("p", { class: "actions" }, button("Download", start, { class: "main" })),
  );
}

/** @type {(editor: Editor, format: string) => Promise<void>} */
async function download(editor, format) {
  const { deck, drafts } = editor;
  const slow = setInterval(() => toast("Preparing the file…"), 1600);
  await waitForBuild(deck);
  const response = await post(".export", format);
  clearInterval(slow);
  if (!response?.ok) {
    // This machine may have no browser that Synod can print with.
    if (format === "pdf") return print(editor);
    const reason = (await response?.text()) ?? "Synod is not responding.";
    openDialog("The lesson cannot be exported", make("pre", {}, reason));
    return;
  }

  let name = decodeURIComponent(`${response.headers.get("x-synod-name")}`);
  // Copies are backups, and must be told from each other.
  const time = new Date().toLocaleString("sv").slice(0, 16).replace(" ", "-").replace(":", "");
  if (format === "copy") name = name.replace(/\.zip$/, `-${time}.zip`);
  // The address has the editor's origin, so a browser must never show it as a page.
  const blob = new Blob([await response.arrayBuffer()], { type: "application/octet-stream" });
  const href = URL.createObjectURL(blob);
  make("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);

  const notes = [`Downloaded ${name}.`];
  if (name.includes("-draft.")) notes.push("It is a draft, because not all checks have passed.");
  if (drafts.all.some(({ error }) => error)) notes.push("Unsaved changes are not included.");
  toast(notes.join(" "));

  const warnings = decodeURIComponent(response.headers.get("x-synod-warnings") ?? "");
  if (!warnings) return;
  const lines = warnings.split("\n").map((line) => make("p", {}, ...toSentence(line)));
  openDialog("Before you hand these out", ...lines);
}

/** Opens the deck for paper. With a layout, the print dialog opens, too. @param {Editor} editor */
async function print({ deck }, layout = "stories") {
  await waitForBuild(deck);
  const path = [deck.language, "print.html"].filter(Boolean).join("/");
  const frame = make("iframe", { title: "Pages", src: `${previewOf(path)}#${layout}` });
  if (layout) frame.addEventListener("load", () => frame.contentWindow?.print(), { once: true });
  const title = layout ? "Choose “Save as PDF” in the print dialog" : "Handout";
  openDialog(title, frame).classList.add("large");
}
