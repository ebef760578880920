/**
 * The script of the page to read. A click on a sentence plays it: the slide's own page, reduced to
 * its picture, covers the still one. There is only one such frame at a time.
 */
import { isRefused } from "../shared/links.js";
import { find, make } from "../shared/make.js";

/** @type {HTMLIFrameElement | undefined} */
let frame;
/** It makes each address differ from the one before, so that a sentence can be played again. */
let nClicks = 0;

/** @type {(sentence: Element, figure: HTMLElement) => void} */
function play(sentence, figure) {
  find("[aria-current]")?.removeAttribute("aria-current");
  const link = find("a", sentence);
  link.setAttribute("aria-current", "step");
  const address = link.href.replace("#", `#embed-${++nClicks}#`);
  // Unlike a new `src`, this adds nothing to the browser's history.
  if (frame?.parentElement === figure) return frame.contentWindow?.location.replace(address);

  frame?.remove();
  const title = find("h2", figure.closest("section") ?? undefined).textContent;
  const name = find("svg", figure).getClientRects().length ? "synod-bare-wide" : "synod-bare-tall";
  frame = make("iframe", { name, title, src: address });
  frame.onload = () => {
    if (!frame || !isRefused(frame)) return frame?.classList.add("ready");
    // Without a frame, the sentence can only play on its slide.
    frame.remove();
    location.href = link.href;
  };
  figure.append(frame);
}

// When a phone is turned, the still picture may get another layout than the frame has.
matchMedia("(max-width: 30rem)").onchange = () => frame?.remove();

addEventListener("click", (/** @type {any} */ event) => {
  const { target, ctrlKey, metaKey, shiftKey } = event;
  const sentence = target.closest(".sentences > li");
  const isForOther = target.closest("a:not(.play)") || ctrlKey || metaKey || shiftKey;
  const isSelecting = !target.closest("a") && `${getSelection()}`;
  if (!sentence || isForOther || isSelecting) return;
  event.preventDefault();
  play(sentence, find(".picture > div", sentence.closest("section")));
});
document.documentElement.dataset.ready = "";
