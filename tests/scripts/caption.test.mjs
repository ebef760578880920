/** What the page says beside the picture at a moment of a run that the reader plays. */
import "./words.mjs";
import { BADGES, element } from "./page.mjs";
import assert from "node:assert/strict";
import test from "node:test";
import { actor, call } from "./program.mjs";
import { click, scene, startRun } from "./scenes.mjs";

// These modules need a page when they are loaded.
const { renderLine, wordsOf } = await import("../../web/player/caption.js");
const { drawJudges } = await import("../../web/player/panels/judges.js");
const { capitalized } = await import("../../web/player/simulation/story.js");
const { playRun } = await import("../../web/player/simulation/timeline.js");

/** The text below the picture at a time of a run. */
function textAt(clicks, now) {
  const one = scene();
  const run = startRun(one);
  run.open({ seed: 0, clicks, now, without: [] });
  return wordsOf(run);
}

test("a run has an ending only when nobody can be clicked any more", () => {
  const asked = [click(1, "act", 0), click(2, "act", 0)];
  assert.equal(textAt(asked, 2), "Client asks.");
  assert.equal(textAt(asked, 9000), "Server 2 hears 2 from client. Nothing more happens.");
  assert.match(textAt(asked.slice(0, 1), 9000), /hears 1 from client\.$/);
});

test("a badge makes no claim that depends on whether those who are cut off count", () => {
  const isUp = call("Alive", actor(1, 2));
  const one = scene({ faults: ["kill", "isolate"], judges: [[isUp, "up", "down"]] });
  const badge = (clicks) => {
    BADGES.splice(0, Infinity, element());
    drawJudges(playRun(one, 0, clicks).at(9));
    return BADGES[0].textContent;
  };
  assert.deepEqual([badge([]), badge([click(1, "kill", 2)]), badge([click(1, "isolate", 2)])],
    ["up", "down", ""]);
});

test("a word is coloured only if somebody holds it", () => {
  const one = { actors: [], palette: { words: [{ text: "paid", fill: "green" }] } };
  const isColoured = (registers) =>
    renderLine(one, { words: "Ada paid $80." }, { actors: [{ registers }] }).length > 1;
  assert.deepEqual([["waiting"], ["paid"], [1, ["paid"]]].map(isColoured), [false, true, true]);
});

test("a name with a hyphen, a digit or a capital begins a sentence as it was typed", () => {
  assert.equal(capitalized("pay-api asks. ✕ ec2 fails. iShop waits. server 1 waits."),
    "pay-api asks. ✕ ec2 fails. iShop waits. Server 1 waits.");
});
