/**
 * *Present*: shows the talk on top of the editor, which is still there when it ends.
 *
 * @import { Editor } from "./types.js"
 */
import { make } from "../shared/make.js";
import { SERVER, previewOf } from "./server.js";
import { button, openMenu } from "./widgets.js";

/** @type {(editor: Editor, anchor: Element) => void} */
export function openPresentMenu(editor, anchor) {
  const { deck } = editor;
  const talk = previewOf([deck.language, "present.html"].filter(Boolean).join("/"));
  const page = deck.slide?.page ?? "";
  const start = "#run=0//0";
  openMenu(anchor, [
    ["From this slide", () => show(editor, `${talk}#${page}${start}`, true)],
    ["From the beginning", () => show(editor, `${talk}#index.html${start}`, true)],
    [
      "Rehearse with notes",
      () => show(editor, `${talk}#${page}${start}`, false),
      "Your notes, the next slide and a clock",
    ],
    [
      "With a second screen",
      () => open(`${talk}#${page}${start}`),
      "Opens a new tab. Press S there to get your notes in a second window",
    ],
  ]);
}

/** @type {(editor: Editor, address: string, isFullScreen: boolean) => Promise<void>} */
async function show({ deck }, address, isFullScreen) {
  const allow = "fullscreen; screen-wake-lock";
  const frame = make("iframe", { title: "Talk", name: "synod-rehearsal", allow });
  const dialog = cover(frame, "Back to the editor (Esc)");
  if (isFullScreen) {
    dialog.classList.add("full");
    const content = /** @type {HTMLElement} */ (dialog.firstElementChild);
    content.requestFullscreen?.().catch(() => {});
    content.addEventListener(
      "fullscreenchange",
      () => document.fullscreenElement || dialog.close(),
    );
  }

  frame.addEventListener("load", () => {
    closeOnEscape(dialog, frame);
    frame.focus();
  });
  // The audience's window has the current slide in its address.
  dialog.addEventListener(
    "close",
    () => {
      const { hash = "" } =
        [...dialog.querySelectorAll("iframe")].at(-1)?.contentWindow?.location ?? {};
      const slide = deck.slides.find(({ page }) => hash.split("#")[1] === page);
      if (slide) deck.select(slide.key);
    },
    true,
  );
  await waitForBuild(deck);
  if (isFullScreen) return frame.contentWindow?.location.replace(address);

  // The presenter's window follows that of the audience, and knows it as its opener.
  const audience = make("iframe", {
    src: address,
    class: "audience",
    inert: "",
    title: "Audience",
  });
  const presenter = new URL("#presenter", address);
  audience.addEventListener(
    "load",
    () => {
      closeOnEscape(dialog, audience);
      audience.contentWindow?.open(presenter, frame.name);
    },
    { once: true },
  );
  frame.after(audience);
}

/**
 * The slide is in a frame of the frame, and may have the focus.
 * @type {(dialog: HTMLDialogElement, frame: HTMLIFrameElement) => void}
 */
function closeOnEscape(dialog, frame) {
  const page = frame.contentDocument;
  page?.addEventListener(
    "keydown",
    ({ key }) => {
      const isInUse = page.activeElement?.closest("dialog, [popover], [role=menu]");
      // With a pointer or a pen, Escape puts that away.
      const slides = [page, page.querySelector("iframe")?.contentDocument];
      const hasTool = slides.some((slide) => slide?.documentElement?.style.touchAction);
      if (key === "Escape" && !isInUse && !hasTool) dialog.close();
    },
    true,
  );
  // The events of loading do not bubble.
  page?.addEventListener(
    "load",
    ({ target }) => {
      const element = /** @type {HTMLIFrameElement} */ (target);
      if (element.tagName === "IFRAME") closeOnEscape(dialog, element);
    },
    true,
  );
  page?.querySelectorAll("iframe").forEach((inner) => closeOnEscape(dialog, inner));
}

/**
 * Shows a slide with the deck's own scripts, which get no access to the editor.
 * @param {Editor} editor
 */
export function previewOwnTemplates({ deck }) {
  const src = new URL(deck.pathOf(deck.slide), SERVER).href;
  cover(make("iframe", { title: "Preview", sandbox: "allow-scripts", src }), "Back to the editor");
}

/** @type {(frame: HTMLIFrameElement, label: string) => HTMLDialogElement} */
function cover(frame, label) {
  const end = button(label, () => dialog.close(), { class: "outlined" });
  const dialog = make(
    "dialog",
    { class: "talk", "aria-label": frame.title },
    make("div", {}, make("p", {}, end), frame),
  );
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

/** Waits until the pages have everything that was typed. @param {Editor["deck"]} deck */
export async function waitForBuild(deck) {
  deck.flush();
  await deck.enqueue(() => deck.ask({ do: "outline" }));
}
