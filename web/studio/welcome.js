/**
 * The page that opens when somebody starts Synod with a double click. It looks like the studio, but
 * the program that serves it keeps the lessons.
 *
 * @import { LessonChoice, LessonList } from "../shared/api.js"
 */
import { find, make } from "../shared/make.js";
import { EMPTY_LESSON, makeCard, showPicture } from "./cards.js";

const { token = "" } = find("script").dataset;

/**
 * Opens a lesson in another tab, or a new one.
 * @param {LessonChoice} choice
 */
async function choose(choice) {
  const headers = { "X-Synod-Token": token };
  const request = { method: "POST", headers, body: JSON.stringify(choice) };
  document.body.setAttribute("aria-busy", "true");
  const response = await fetch("choose", request).catch(() => undefined);
  document.body.setAttribute("aria-busy", "false");
  find("#said").textContent = response?.ok ? "" : await failure(response);
  if (response?.ok) list();
}

/** Why a lesson has not opened. @param {Response | undefined} response */
async function failure(response) {
  if (response?.status === 500) return `This lesson cannot be opened: ${await response.text()}.`;
  if (response?.status === 403) return "Synod has been restarted. Reload this page.";
  return "Synod is no longer running. Start it again.";
}

/** @type {(title: string, choice: LessonChoice, words: string) => HTMLElement} */
function item(title, choice, words) {
  const opens = make("button", { type: "button" }, make("b", {}, title), make("span", {}, words));
  opens.addEventListener("click", () => choose(choice));
  return make("li", {}, opens);
}

async function list() {
  /** @type {LessonList} */
  const { folder, own, lessons } = await (await fetch("lessons")).json();
  find("#own").hidden = !own.length;
  find("#lessons").replaceChildren(...own.map(({ name, title }) =>
    item(title, { open: name }, `${folder}/${name}`)));
  if (find("#examples").children.length) return;
  find("#examples").append(...lessons.map(({ name, title }) => {
    const card = makeCard(title, () => choose({ new: name }));
    showPicture(card, `pictures/${name}`);
    return card;
  }));
}

document.body.setAttribute("aria-busy", "false");
for (const part of ["#folder", "footer"]) find(part).hidden = true;
for (const input of ["#archive", "#pdf"]) find(input).closest("label").hidden = true;
find("#empty").addEventListener("click", () => choose({ new: EMPTY_LESSON }));
find("#new").addEventListener("click", () => choose({ new: null }));
list();
