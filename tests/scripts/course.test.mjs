/** The search, and the link that students hand in. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { searchOf } from "../../web/course/find.js";
import { normalizeId, readHandIn, writeHandIn } from "../../web/player/hand_in.js";

const slide = (number, heading, ...passages) => [`${number}.html`, number,
  [["", heading, []], ...passages.map(([at, text, ...terms]) => [at, text, terms])]];
const search = searchOf([
  { folder: "a/", read: "read.html", title: "Voting", slides: [
    slide(1, "Later", ["", "We will need a quorum, or two quorums."]),
    slide(2, "Overlap", ["#beat=1", "Three vote."], ["#beat=2", "That is a quorum.", "quorum"]),
    slide(3, "Élection", ["#more", "A committed entry is linearizable."]),
  ] },
  { folder: "b/", title: "分布式", slides: [
    slide(1, "Quorum sizes", ["", "A quorum.", "quorum"], ["#beat=1", "多数派选举领导者"]),
  ] },
]);
const best = (query) => search(query).map((it) => it.slide.url + it.passages[0].fragment)[0];

test("the sentence that introduces a term comes first", () => {
  assert.equal(best("What is a quorum?"), "a/2.html#beat=2");
  assert.equal(best("Quorums"), "a/2.html#beat=2");
  assert.deepEqual(search("quorum").map((it) => it.isFirstUse), [true, false, false]);
});

test("endings, accents, typos, questions and scripts without spaces are found", () => {
  for (const query of ["commit", "entries", "linearizability", "comitted entry", "linea"]) {
    assert.equal(best(query), "a/3.html#more", query);
  }
  assert.equal(best("when does an entry get committed?"), "a/3.html#more");
  assert.equal(best("election"), "a/3.html");
  assert.equal(best("选举"), "b/1.html#beat=1");
  assert.equal(search("election")[0].slide.readUrl, "a/read.html#s3");
  for (const query of ["note", "", " ?! ", "zebra"]) assert.deepEqual(search(query), []);
});

test("words that stand together on one slide are also found apart", () => {
  const [first, ...others] = search("two quorums");
  assert.equal(first.slide.url, "a/1.html");
  assert.ok(others.length);
});

test("the links of the first version are read, and written alike", () => {
  const table = readFileSync(new URL("../kept/homework/links.csv", import.meta.url), "utf8");
  for (const [id, link] of table.split("\n").slice(1, 5).map((row) => row.split(","))) {
    const read = readHandIn(link, 1000);
    assert.equal(read.id, id);
    assert.ok(link.endsWith(writeHandIn("two-logs", id, read.run, read.fingerprint)));
    assert.equal(readHandIn(link.slice(0, -1), 1000), undefined);
  }
  assert.equal(normalizeId(" Zoe\u0308@Example.org "), "zoë@example.org");
});
