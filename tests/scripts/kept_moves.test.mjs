/** What the browser keeps of a student's homework. */
import assert from "node:assert/strict";
import test, { beforeEach } from "node:test";
import { isSameStudent, movesOf } from "../../web/player/games/hand_in.js";
import { isSaved, KeptMoves } from "../../web/player/games/kept_moves.js";

const storage = new Map();
let isFull = false;
Object.defineProperty(globalThis, "localStorage", { value: {
  getItem: (key) => storage.get(key) ?? null,
  setItem(key, value) {
    if (isFull) throw new Error("full");
    storage.set(key, value);
  },
} });
beforeEach(() => storage.clear());

/** A run in which these actors act: "12" is `1000a1.2000a2`. */
const run = (actors, ms = 1000) =>
  `#run=0/${[...actors].map((actor, nth) => `${(nth + 1) * ms}a${actor}`).join(".")}/9000_2.x`;
const actorsOf = (fragment) => movesOf(fragment).join("").replaceAll("a", "");
const openTab = (id = "s1") => new KeptMoves("/raft/", `version ${id}`);
const listRuns = (kept) => [kept.latest(), ...kept.earlier()].map(actorsOf);

test("only a different move changes the latest run, and the run before it stays", () => {
  const kept = openTab();
  for (const actors of ["1", "12", "123", "12", "", "1"]) kept.save(run(actors));
  kept.save(run("12", 500));
  assert.deepEqual(listRuns(kept), ["123"]);

  for (const actors of ["14", "5", "56"]) kept.save(run(actors));
  assert.deepEqual(listRuns(kept), ["56", "14", "123"]);
  kept.save(run("123"));
  assert.deepEqual(listRuns(kept), ["123", "56", "14"]);
});

test("a move is not the beginning of one with a longer number", () => {
  const kept = openTab();
  kept.save("#run=0/1000d1-19/1000");
  kept.save("#run=0/1000d1-1/1000");
  assert.deepEqual(movesOf(kept.latest()), ["d1-1"]);
});

test("a link only adds to what is kept", () => {
  const kept = openTab();
  for (const actors of ["12", "1", "123", "45", "4", "12"]) kept.add(run(actors));
  assert.deepEqual(listRuns(kept), ["123", "45"]);

  for (let n = 10; n < 40; n += 1) kept.save(run(`${n}`));
  const before = listRuns(kept);
  assert.equal(before.length, 21);
  kept.add(run("99"));
  assert.deepEqual(listRuns(kept), before);
});

test("only a shorter solution replaces a solution", () => {
  const kept = openTab();
  for (const [actors, expected] of [["123", "123"], ["4567", "123"], ["321", "123"], ["45", "45"]]) {
    kept.addSolution(run(actors));
    kept.save(run("9"));
    assert.equal(actorsOf(kept.solution()), expected);
  }
});

test("two tabs keep each other's runs, and two students do not share any", () => {
  const [one, other] = [openTab(), openTab()];
  one.save(run("12"));
  other.save(run("3"));
  one.save(run("124"));
  assert.deepEqual(listRuns(other), ["124", "3"]);
  assert.deepEqual(listRuns(openTab("s2")), [""]);
});

test("accents, spaces and a missing domain make no other student", () => {
  for (const id of ["zoe.muller", "zoe. müller@uni.example"]) {
    assert.ok(isSameStudent("zoë.müller@uni.example", id), id);
  }
  assert.ok(isSameStudent("søren.groß", "soren.gross"));
  for (const [one, other] of [["s1@a.example", "s1@b.example"], ["042", "42"], ["a.b", "ab"]]) {
    assert.ok(!isSameStudent(one, other), one);
  }
});

test("moves of format 1 become an earlier run", () => {
  storage.set("synod-homework version s1", run("12"));
  openTab().save(run("3"));
  assert.deepEqual(listRuns(openTab()), ["3", "12"]);
});

test("what the browser refuses to store lasts as long as the page", () => {
  const kept = openTab();
  kept.save(run("1"));
  isFull = true;
  kept.save(run("12"));
  assert.deepEqual([isSaved(), ...listRuns(kept)], [false, "12"]);

  isFull = false;
  kept.save(run("123"));
  assert.deepEqual([isSaved(), ...listRuns(kept)], [true, "123"]);
});
