/**
 * Shows the text of a slide step by step, like the sentences of a story. The step is part of the
 * address, so that a reload, a link and the other window of a talk show the same.
 */
import { changeAddress } from "../shared/address.js";
import { find, findAll } from "../shared/make.js";
import { markWay, WITHIN } from "./go.js";
import { bringIntoView } from "./scroll.js";
import { isStaying } from "./stay.js";
import { HEAR, inTalk, isAbove, tellTalk } from "./talk.js";

/** The step at which an element appears. @param {Element} element */
const stepOf = (element) => Number(element.closest("[data-step]")?.getAttribute("data-step"))
  || 0;

/**
 * Highlights the lines of code that belong to a step, and notes which keys highlight others.
 * @type {(code: any, step: number) => void}
 */
function markLines(code, step) {
  const stage = step - code.dataset.from;
  const last = code.dataset.stages - 1;
  const shown = `${Math.max(0, Math.min(stage, last))}`;
  for (const line of findAll("[data-marked]", code)) {
    line.classList.toggle("marked", line.dataset.marked.split(" ").includes(shown));
  }
  const isOn = stage >= 0 && stage <= last;
  code.dataset.goes = isOn ? `${stage ? "prev" : ""} ${stage < last ? "next" : ""}` : "";
}

/** Scrolls a long diagram to its latest row, but not the page. @param {HTMLElement} diagram */
function followDiagram(diagram) {
  const row = findAll("g.seen", diagram).findLast((shapes) => shapes.parentNode.clientHeight);
  if (!row) return diagram.scrollTo(0, 0);
  const [frame, box] = [diagram.getBoundingClientRect(), row.getBoundingClientRect()];
  const sideways = (box.left + box.right - frame.left - frame.right) / 2;
  diagram.scrollBy(sideways, box.bottom - frame.bottom + frame.height / 8);
}

/** Lets the style show that rows have gone under the participants. @param {HTMLElement} diagram */
function markScrolled(diagram) {
  const head = findAll("svg", diagram).find((strip) => strip.clientHeight);
  diagram.style.setProperty("--head", `${head?.clientHeight}px`);
  diagram.classList.toggle("scrolled", diagram.scrollTop > 1);
}

/** Some browsers play a GIF even while it is hidden. @param {Element} block */
function restartAnimations(block) {
  for (const image of findAll("img[src^='data:image/gif']", block)) image.src += "";
}

/** Starts the steps of this slide, if it has any. */
export function startPoints() {
  const blocks = findAll("[data-points] :is(li, [data-step])");
  const codes = findAll("[data-points] [data-from]");
  const lastStages = codes.map(({ dataset }) => Number(dataset.from) + (dataset.stages - 1));
  const count = Math.max(0, ...blocks.map(stepOf), ...lastStages);
  if (!count) return;
  // A screen reader then reads the new point, and not all that came before it.
  find("[data-points]").closest("[role=status]")?.setAttribute("aria-atomic", "false");
  let seen = 0;
  const draw = () => {
    for (const block of blocks) {
      if (block.matches(".later") && stepOf(block) <= seen) restartAnimations(block);
      block.classList.toggle("seen", !block.classList.toggle("later", stepOf(block) > seen));
    }
    for (const code of codes) markLines(code, seen);
    findAll("[data-points] .mermaid").forEach(followDiagram);
    markWay("next", seen < count);
    markWay("prev", seen > 0);
    find("main").dataset.beat = `${seen}`;
    const next = blocks.find((block) => stepOf(block) === seen + 1)?.textContent?.trim();
    tellTalk({ do: "told", beat: seen, next: seen < count ? next || "…" : undefined });
  };
  const follow = () => bringIntoView(findAll("[data-goes]:not([data-goes='']) .marked"));
  const keep = () => {
    const hash = seen ? `#beat=${seen}` : "";
    if (isAbove) tellTalk({ do: "moved", hash });
    else if (!inTalk && !isStaying()) {
      changeAddress("replaceState", history.state, location.href.split("#")[0] + hash);
    }
  };
  /** @param {number} by */
  const move = (by) => {
    if (seen + by < 0 || seen + by > count) return false;
    seen += by;
    draw();
    follow();
    keep();
    tellTalk({ run: `#beat=${seen}`, speed: 1 });
    return true;
  };
  /** @param {string} address */
  const open = (address) => {
    const [, beat = 0] = /#beat=(\d+)/.exec(address) || [];
    const before = seen;
    seen = Math.min(Number(beat), count);
    draw();
    // A slide opens at its headline.
    if (seen !== before) follow();
  };
  Object.assign(WITHIN, { next: () => move(1), prev: () => move(-1) });
  HEAR.run = open;
  for (const diagram of findAll(".mermaid")) {
    // Fitting the text again may have moved a diagram.
    new ResizeObserver(draw).observe(diagram);
    diagram.addEventListener("scroll", () => markScrolled(diagram));
  }
  addEventListener("hashchange", ({ newURL }) => open(newURL));
  open(location.href);
}
