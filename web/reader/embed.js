/** Adapts a slide to a frame in somebody else's page. */
import { find, findAll, make } from "../shared/make.js";
import { DO } from "./actions.js";

/** Keeps the frame on this slide, and adds a link to its deck. */
export function startEmbedded() {
  for (const way of ["first", "last", "goto", "skip", "overview", "presenter"]) DO[way] = () => {};
  // These still step through the story.
  for (const link of findAll("nav a")) {
    link.removeAttribute("href");
    Object.assign(link, { role: "link", ariaDisabled: "true", tabIndex: 0 });
  }

  const link = make("a", { class: "source", href: "" }, `${document.title.split(" · ").pop()} ↗`);
  link.onclick = () => (link.href = location.href.replace(/#embed[^#]*/, ""));
  find(".controls .gap")?.after(link);
  for (const other of findAll('a[href]:not([href^="#"])')) other.target = "_blank";
}
