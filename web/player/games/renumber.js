/**
 * Renumbers the actors that the texts of a slide name: "server 2", "S2", or "servers 1 and 3". The
 * build refuses other ways to name them, in crates/core/scene/src/homework/actor_names.rs.
 *
 * @import { Scene } from "../types.js"
 */
import { find, findAll, make } from "../../shared/make.js";
import { fill, word } from "../../shared/words.js";

/** The parts of a slide in which an author may name actors. */
const TEXTS = "main > h1, #picture, [role=status], #more, .goal";

/** @param {string} text */
const escapePattern = (text) => text.replace(/[^\p{L}\d\s]/gu, ".");

/**
 * Returns a function that finds the actor that a number stands for, given the text before it.
 * @type {(scene: Scene) => (before: string, number: string) => number | undefined}
 */
function actorFinderOf({ program, actors }) {
  const joiners = [word("and"), word("or")].map((it) => fill(it, { first: "", last: "" }));
  const joiner = `\\s?[,/&]\\s?|,?(${joiners.map(escapePattern).join("|")})`;
  // Scripts without capitals, such as Chinese, may have no space before a name.
  const start = "(^|[^\\p{Lu}\\p{Ll}])";

  const patterns = actors.map(({ role, short, written }) => {
    const { name, plural, called } = program.roles[role];
    const names = [name, plural, called?.one ?? name, called?.many ?? plural].map(escapePattern);
    // The label of a role's only actor has no number.
    const label = find(`[data-actor="${written}"] .initial`)?.textContent.trim() ?? short;
    const letters = label.match(/^(\p{L}+)\d+$/u)?.[1];
    // A name may have the ending of a case: "den Servern 1 und 2".
    const named = `(${names.join("|")})[ns]?(\\s?#?|[(_-])(\\d+(${joiner}))*`;
    const byName = new RegExp(`${start}${named}$`, "iu");
    return letters ? [byName, new RegExp(`${start}${letters}_?$`, "u")] : [byName];
  });
  return (before, number) => actors.find((it) => `${it.number}` === number
    && patterns[it.id].some((pattern) => pattern.test(before)))?.id;
}

/**
 * Marks each such number. The returned function rewrites them for a permutation of the actors.
 * @type {(scene: Scene) => (permutation: number[]) => void}
 */
export function renumbererOf(scene) {
  const findActor = actorFinderOf(scene);
  const title = make("p", {}, document.title);
  for (const root of [title, ...findAll(TEXTS)]) {
    const walker = document.createTreeWalker(root);
    const nodes = [];
    while (walker.nextNode()) nodes.push(walker.currentNode);

    // The name of a role is often in an element of its own, which gives it its colour.
    let before = "";
    for (const node of nodes) {
      if (/^(P|LI|TH|TD|BR|DIV|SUMMARY|H2)$/.test(node.nodeName)) before = "";
      if (!(node instanceof Text)) continue;
      node.replaceWith(...node.data.split(/(\d+)/).filter(Boolean).map((part) => {
        const id = findActor(before, part);
        before = (before + part).slice(-80);
        return id === undefined ? part : make("data", { value: `${id}` }, part);
      }));
    }
  }

  // During a run, the caption is not in the page, but a copy of it is.
  const originals = [...findAll("data[value]"), ...findAll("data", title)];
  return (permutation) => {
    for (const number of [...originals, ...findAll("data[value]")]) {
      number.textContent = `${scene.actors[permutation[number.value]].number}`;
    }
    document.title = `${title.textContent}`;
    const rows = findAll("main .goal tbody tr");
    rows.sort((one, other) => permutation[one.dataset.id] - permutation[other.dataset.id]);
    rows[0]?.parentElement.append(...rows);
  };
}
