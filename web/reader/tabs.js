/**
 * The panel beside the picture, and the rule view, which takes turns with it. The reader's choice
 * stays from slide to slide.
 */
import { boxOf, find, findAll } from "../shared/make.js";
import { isLeaving } from "../shared/pressed.js";
import { root } from "../shared/root.js";
import { stored } from "../shared/stored.js";
import { BACK, DO, DO_BY_KEY, ON } from "./actions.js";
import { HEAR, inTalk, tellTalk } from "./talk.js";

/** The value of `data-tab` while the panel is closed. */
const CLOSED = "closed";
/** The choices with which it is closed, too: the rule view is open, or closed against the scene. */
const [RULE, NO_RULE] = ["rule", "no_rule"];
/** The last choice with which the panel was closed. */
let closedAs = CLOSED;
/** Whether the scene opens with the rule view. */
let opensRule = false;

/** Whether the rule view is open. */
export const showsRule = () =>
  root.dataset.tab === CLOSED && (closedAs === RULE || (closedAs === CLOSED && opensRule));

/** The names of the tabs of this slide. @type {() => string[]} */
const names = () => findAll("[role=tab]").map((tab) => tab.dataset.do);

/** The tab on which the panel opens. */
const defaultTab = () => names()[0];

/**
 * The name of the visible tab: the one that the reader chose, or the default if this slide does not
 * have it.
 */
export function chosen() {
  const { tab = CLOSED } = root.dataset;
  return tab === CLOSED || names().includes(tab) ? tab : defaultTab();
}

/**
 * Scrolls a part of a panel into view, without scrolling anything else.
 * @type {(panel: Element, part: Element) => void}
 */
export function bring(panel, part) {
  const [frame, box] = [boxOf(panel), boxOf(part)];
  if (box.top >= frame.top && box.bottom <= frame.bottom) return;
  panel.scrollTop += box.top - frame.top - Math.max(0, frame.height - box.height) / 3;
}

/** Makes a panel belong to a tab. @type {(tab: HTMLElement) => HTMLElement} */
function panelOf(tab) {
  const name = `${tab.dataset.do}`;
  const panel = find(`#${name}`);
  tab.id = `tab-${name}`;
  tab.setAttribute("aria-controls", name);
  panel.role = "tabpanel";
  panel.tabIndex = 0;
  panel.removeAttribute("aria-label");
  panel.setAttribute("aria-labelledby", tab.id);

  // Without scripts, each panel is a `<details>` element that readers open themselves.
  panel.firstElementChild.open = true;
  return panel;
}

/** Makes keys go from tab to tab. @type {(tabs: HTMLElement[], event: KeyboardEvent) => void} */
function press(tabs, event) {
  const here = tabs.findIndex((tab) => tab.dataset.do === chosen());
  const last = tabs.length - 1;
  /** @type {Record<string, number>} */
  const to = {
    [ON]: here < last ? here + 1 : 0,
    [BACK]: here ? here - 1 : last,
    Home: 0,
    End: last,
  };

  const tab = tabs[to[event.key]];
  if (!tab) return;
  event.preventDefault();
  tab.focus();
  tab.click();
}

/**
 * Opens *More* for a link to it: one on this slide, or one that led here from the search.
 * @param {HTMLElement} panel
 */
function followLinksToMore(panel) {
  addEventListener("click", (/** @type {any} */ event) => {
    if (!event.target.closest('a[href="#more"]')) return;
    event.preventDefault();
    DO.more();
    panel.scrollIntoView({ block: "nearest" });
  });
  if (location.hash === "#more") {
    root.dataset.tab = "more";
    requestAnimationFrame(() => panel.scrollIntoView({ block: "nearest" }));
  }
}

/**
 * Lets the button and Escape close the panel. Escape then closes the rule view, and at last the
 * view of one actor.
 * @param {() => void} closePanel
 */
function listenForClosing(closePanel) {
  DO.closePanel = () => {
    if (find("#explore:focus-within")) find("main").focus({ preventScroll: true });
    closePanel();
  };
  addEventListener("keydown", ({ key }) => {
    const isForOther = find("dialog[open]") || find("#menu")?.offsetHeight;
    if (key !== "Escape" || isForOther) return;
    if (chosen() !== CLOSED) DO.closePanel();
    else if (showsRule()) DO.rule();
    else DO.closeView?.();
  }, true);

  // The panel stays open for the next slide and for a rebuild, but not for the next visit.
  addEventListener("pagehide", () => {
    const stays = inTalk || isLeaving() || find("script[data-build]");
    if (!stays) stored("synod-tab", closedAs);
  });
}

/** @type {(tabs: HTMLElement[], panels: HTMLElement[], name: string) => void} */
function markChosen(tabs, panels, name) {
  for (const tab of tabs) {
    const isChosen = tab.dataset.do === name;
    tab.ariaSelected = `${isChosen}`;
    tab.tabIndex = isChosen ? 0 : -1;
  }
  for (const panel of panels) panel.hidden = panel.id !== name;
}

/**
 * Turns the buttons above the panels into tabs, and calls `draw` after every choice.
 * @param {() => void} draw
 * @param {typeof import("./summary.js").startSummary} [startSummary] only the last slide needs it
 */
export function startTabs(draw, startSummary) {
  const list = find("[role=tablist]");
  const opener = find("[data-do=explore]");
  if (!list || !opener) return;

  // Some slides open a panel. The next one has the tab again that the reader chose.
  const { opens } = find("main").dataset;
  const isAlone = root.dataset.embed !== undefined || root.dataset.talk !== undefined;
  opensRule = opens === RULE && !root.dataset.bare;
  if (opens && !isAlone) root.dataset.tab = opensRule ? CLOSED : opens;
  if (!isAlone && stored("synod-tab") === RULE) closedAs = RULE;

  let latest = chosen() === CLOSED ? defaultTab() : chosen();
  const tabs = findAll("[role=tab]", list);
  const panels = tabs.map(panelOf);
  const drawSummary = startSummary?.(() => show("more"), () => DO.closePanel());

  const mark = () => {
    const name = chosen();
    markChosen(tabs, panels, name);
    drawSummary?.(name === "more");
    opener.ariaExpanded = `${name !== CLOSED}`;
    if (name !== CLOSED) latest = name;
    draw();
  };

  const show = (/** @type {string} */ name) => {
    const isClosed = [CLOSED, RULE, NO_RULE].includes(name);
    if (isClosed) closedAs = name;
    root.dataset.tab = isClosed ? CLOSED : name;
    stored("synod-tab", find(`#${name}.summary`) ? closedAs : name);
    mark();
  };

  const choose = (/** @type {string} */ name) => {
    show(name);
    tellTalk({ tab: name });
  };

  for (const name of names()) {
    DO[name] = () => choose(name);
    DO_BY_KEY[name] = () => choose(chosen() === name ? closedAs : name);
  }
  DO.rule = () => {
    if (!find("#rule")) DO.code?.();
    else if (showsRule()) choose(opensRule ? NO_RULE : CLOSED);
    else choose(RULE);
  };
  DO.explore = () => {
    // In a narrow window, the panels are below the slide, where one may be open but out of sight.
    const panel = list.parentElement;
    const isUnseen = boxOf(panel).top >= innerHeight - 1;
    if (!isUnseen) choose(chosen() === CLOSED ? latest : closedAs);
    const isBelow = boxOf(panel).top > innerHeight / 2;
    if (chosen() !== CLOSED && isBelow) panel.scrollIntoView();
  };
  HEAR.tab = (name) => {
    if (name === "summary") return DO.summary?.();
    const current = root.dataset.tab === CLOSED ? closedAs : root.dataset.tab;
    if (name !== current && [CLOSED, RULE, NO_RULE, ...names()].includes(name)) show(name);
  };

  list.onkeydown = (/** @type {KeyboardEvent} */ event) =>
    press(tabs.filter((tab) => tab.offsetWidth), event);
  // A tab that was clicked would take → from the story, and so a clicker from the speaker.
  list.onmousedown = () => false;
  if (names().includes("more")) followLinksToMore(list.parentElement);
  listenForClosing(() => choose(closedAs));
  mark();
}
