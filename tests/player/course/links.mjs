/** Links into any lesson, which readers of an earlier version have saved, replay the same events. */
import { hashEvents } from "./reader.mjs";
import { readScene, startRun } from "../paxos/deck.mjs";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { fromFragment, isAsLinked } from "../../../web/player/simulation/link.js";

const table = readFileSync(new URL("../../kept/course-links.tsv", import.meta.url), "utf8");
for (const row of table.trim().split(/\r?\n/)) {
  const [page, link, nEvents, hash] = row.split("\t");
  const scene = readScene(page);
  const linked = fromFragment(scene, link);
  const run = startRun(scene);
  run.open(linked);
  run.played.advance(Infinity);
  assert.ok(isAsLinked(run, linked) && !linked.asksTooMuch, page + link);

  // An endless scene goes on where the run used to stop.
  const events = run.played.events.slice(0, scene.endless ? Number(nEvents) : Infinity);
  assert.deepEqual([events.length, hashEvents(events)], [Number(nEvents), hash], page + link);
}
