/**
 * Prints the slide with a picture for each sentence of its story. A page contains these pictures as
 * a template, which costs nothing until somebody prints.
 */
import { find, make } from "../shared/make.js";
import { isStaying } from "./stay.js";

/** Shows the slide for paper instead of the one on the screen while the browser prints. */
export function preparePaper() {
  const kept = find("#paper");
  if (!kept) return;

  const paper = make("div", { class: "printed" });

  addEventListener("beforeprint", () => {
    // The slide above this page prints itself.
    if (isStaying()) return;
    paper.replaceChildren(kept.content.cloneNode(true));
    // Each reference comes after its original, whose own references are thus already resolved.
    for (const reference of paper.querySelectorAll(".stage use")) {
      reference.replaceWith(find(`${reference.getAttribute("href")}`, paper).cloneNode(true));
    }
    document.body.append(paper);
    document.body.classList.add("printing");
  });

  addEventListener("afterprint", () => {
    paper.remove();
    document.body.classList.remove("printing");
  });
}
