/**
 * Plays the runs of links with the player's modules, and looks up what keys do. Reads JSON from
 * standard input: the texts of the pages, the scene of each page, links, and keys.
 */
import { readFileSync } from "node:fs";

const { words, scenes, links, keys } = JSON.parse(readFileSync(0, "utf8"));
const nothing = () => null;
const body = { dataset: {} };
const root = { dataset: {} };
Object.assign(globalThis, {
  words,
  window: { name: "" },
  self: { origin: "null" },
  location: { href: "", hash: "" },
  addEventListener: nothing,
  matchMedia: () => ({ matches: false, addEventListener: nothing }),
  sessionStorage: { getItem: nothing },
  document: { dir: "ltr", baseURI: "file:///", body, documentElement: root, querySelector: nothing, querySelectorAll: () => [] },
});
const { fromFragment, isAsLinked } = await import("../../web/player/simulation/link.js");
await import("../../web/player/simulation/lists.js");
const { raw } = await import("../../web/player/simulation/evaluate.js");
const { prepare, strike } = await import("../../web/player/simulation/scene.js");
const { playRun } = await import("../../web/player/simulation/timeline.js");
const { actionOf } = await import("../../web/reader/actions.js");
const { startCommands } = await import("../../web/slide/commands.js");

/** An event: who does what, or gets which message from whom. */
function told(scene, { what, me, rule, envelope, lost }) {
  const action = me.rules[rule]?.trigger.Action?.name;
  const about = envelope
    ? ` ${scene.program.messages[envelope.name]} from ${envelope.from.written}`
    : "";
  return `${me.written}: ${action ?? what}${about}${lost ? ", lost" : ""}`;
}

/** Everything that happens in a linked run, with a line where the reader is. */
function runOf(scene, address) {
  const hash = address.match(/#(run|play|beat).*/)[0];
  const linked = fromFragment(scene, hash);
  if (!linked) return ["damaged"];
  strike(scene, linked.without);
  const played = playRun(scene, linked.seed, linked.clicks);
  const lines = played.events.map((event) => [event.at <= linked.now, told(scene, event)]);
  const held = played.at(linked.now).world.actors.map(({ alive, registers }, id) =>
    `${scene.actors[id].written}${alive ? "" : " (down)"} = ${registers.map(raw).join("; ")}`);
  return [
    ...lines.filter(([isPast]) => isPast).map(([, line]) => line),
    `-- ${linked.moves ? "plays" : "rests"} here${isAsLinked({ played }, linked) ? "" : ", changed"}`,
    ...held,
    "--",
    ...lines.filter(([isPast]) => !isPast).map(([, line]) => line),
  ];
}

for (const [page, hash] of links) {
  // The scripts that run before a page is painted decide whether it only shows the picture.
  globalThis.location.hash = hash;
  delete root.dataset.embed;
  await import(`../../web/first/tab.js?${encodeURIComponent(hash)}`);
  const isAlone = root.dataset.embed === "" ? " (only the picture)" : "";
  console.log([`== ${page}${hash}${isAlone}`, ...runOf(prepare(scenes[page]), hash)].join("\n"));
}
console.log("== keys");
startCommands({}, {}, {});
for (const key of keys) console.log(`${key}\t${actionOf(key)}`);
