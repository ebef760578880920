/** The search, and the link that students hand in. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { searchOf } from "../../web/course/find.js";
import { followMovedSlides } from "../../web/course/moved_slides.js";
import { normalizeId, readHandIn, writeHandIn } from "../../web/player/games/hand_in.js";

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
  // Only the word as it is typed comes before it.
  assert.deepEqual(search("Quorums").slice(0, 2).map((it) => [it.slide.url, it.isFirstUse]),
    [["a/1.html", false], ["a/2.html", true]]);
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

/** Returns the texts that a query finds, in order. */
function rank(query, ...texts) {
  const slides = texts.map((text, nth) => slide(nth, "Slide", ["", text]));
  const results = searchOf([{ folder: "", read: "", title: "Deck", slides }])(query);
  return results.map((it) => texts[it.slide.number]);
}

test("the exact word comes first", () => {
  for (const [query, ...texts] of [
    ["RequestVote", "a request", "a request to vote", "requestVote"],
    ["transitive", "in transit", "transition", "transitive"],
    ["Netzwerkpartition", "Netzwerkkarte", "Netzwerkpartition"],
    ["log", "login", "logs", "log"],
    ["leading", "lead", "leader", "leading"],
    ["two phases", "phases, two", "two phases"],
    ["1000000", "1,000", "1,000,000 rows"],
    ["C++", "C", "C#", "in C++"],
    ["O(n)", "O n", "O(n log n)", "takes O(n) rounds"],
    ["数据", "据数", "数据"],
    ["がく", "かく", "がく"],
  ]) assert.equal(rank(query, ...texts)[0], texts.at(-1), query);
  assert.deepEqual(rank("Netzwerkpartition", "Netzwerkkarte"), []);
});

test("a word is found while it is typed", () => {
  for (const word of ["election", "voting", "crashing", "linearizability", "Größe", "pre-vote"]) {
    for (let length = 1; length <= word.length; length += 1) {
      assert.deepEqual(rank(word.slice(0, length), "x", word), [word], `${word} ${length}`);
    }
  }
});

test("a short word also finds those that begin with it", () => {
  assert.deepEqual(rank("go", "Gossip", "Go"), ["Go", "Gossip"]);
});

test("spellings that nobody sees or types make no difference", () => {
  for (const pair of [
    ["blad", "Błąd"], ["losning", "løsning"], ["GRÖSSE", "Größe"], ["Groesse", "Größe"],
    ["noeud", "nœud"], ["SIRA", "Sıra"], ["istanbul", "İstanbul"], ["ΛΟΓΟΣ", "λόγος"],
    ["file", "ﬁle"], ["raft", "ＲＡＦＴ"], ["ノード", "ﾉｰﾄﾞ"], ["Konsens", "Kon\u00adsens"],
    ["quorum", "quo\u200brum"], ["email", "e-mail"], ["pre vote", "prevote"], ["dont", "don’t"],
    ["request_vote", "RequestVote"], ["behavior", "behaviour"], ["serialisable", "serializable"],
    ["شبكة", "الشَّبَكَة"], ["שלום", "שָׁלוֹם"], ["x2", "x²"],
  ]) {
    for (const [query, text] of [pair, pair.toReversed()]) {
      assert.deepEqual(rank(query, "other", text), [text], query);
    }
  }
});

test("progress follows its slides", () => {
  const before = { at: "4.html c", seen: ["2.html a", "3.html b", "4.html c"], wrong: { "3.html b": "?" } };
  const follow = (progress, slides) => {
    const { at, seen, wrong } = followMovedSlides(progress, slides);
    return [at, seen.filter((it) => slides.includes(it)).length, ...Object.keys(wrong)];
  };
  assert.deepEqual(follow(before, ["2.html new", "3.html a", "4.html b", "5.html c"]),
    ["5.html c", 3, "4.html b"]);
  assert.deepEqual(follow(before, ["2.html a", "3.html edited", "4.html c"]),
    ["4.html c", 3, "3.html edited"]);
  // The question of a deleted slide does not pass to the next one.
  assert.deepEqual(follow(before, ["2.html a", "3.html c"]), ["3.html c", 2, "3.html b"]);
  const first = { at: "3.html", seen: ["3.html"], wrong: { "3.html": "?" } };
  assert.deepEqual(follow(first, ["2.html a", "3.html b"]), ["3.html b", 1, "3.html b"]);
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
