/** Opens the slides of the Paxos deck that has been built in the folder `SYNOD_DIST`. */
import "../../scripts/words.mjs";
import "../../../web/player/simulation/lists.js";
import { readFileSync } from "node:fs";
import { Run } from "../../../web/player/playback/run.js";
import { raw } from "../../../web/player/simulation/evaluate.js";
import { prepare } from "../../../web/player/simulation/scene.js";
import { simulatedSource } from "../../../web/player/source/simulated.js";

/** In a course, the Paxos deck is baked. `SYNOD_PAXOS` is then its folder without that. */
export function readPage(page) {
  const { SYNOD_DIST: folder, SYNOD_PAXOS: paxos = `${folder}/paxos` } = process.env;
  const [, name] = /^paxos\/(.*)/.exec(page) ?? [];
  return readFileSync(name ? `${paxos}/${name}` : `${folder}/${page}`, "utf8");
}

export function readScene(page) {
  const [, json] = /id="scene">(.*?)<\/script>/s.exec(readPage(page));
  return prepare(JSON.parse(json));
}

export const startRun = (scene) => new Run(simulatedSource(scene), () => {});

/** Goes to the time at which the run stops by itself. */
export function finish(run) {
  while (run.told() && run.isBusy()) run.tick(250);
  if (run.isOwn()) run.to(Infinity);
  while (run.isBusy()) run.tick(0);
}

/** The number of events and the last state of a run, as text. */
export function describeEnd({ played }) {
  played.advance(Infinity);
  const actors = played.world.actors.map(({ alive, registers }) =>
    `${alive ? "" : "down: "}${registers.map(raw).join(", ")}`);
  return [`${played.events.length} events`, ...actors].join(" | ");
}
