/** How the editor's text field reads and writes Markdown. */
import assert from "node:assert/strict";
import test from "node:test";
import { parse } from "../../web/editor/text/parse.js";
import { parsePlainText } from "../../web/editor/text/paste.js";
import { marks, nodes, schema } from "../../web/editor/text/schema.js";
import { serialize } from "../../web/editor/text/serialize.js";
import { describeMarks } from "../../web/editor/text/serialize_inline.js";

const paragraph = (...content) => nodes.paragraph.create(null, content);
const write = (...blocks) => serialize(nodes.doc.create(null, blocks));
const paste = (text) => write(...parsePlainText(text).content);

test("Synod's dialect is written as it was read", () => {
  for (const text of [
    "One\ntwo\n\n**three** and *four*", "- a\n  - b\n- c", "3. a\n4. b", "- a\n\n- b", "> a\n> b",
    "$2f + 1$ and\n$$R + W > N$$", "$5 and $6", "a\n\n::right::\n\nb", "a[^1]\n\n[^1]: Lamport",
    '![right: A net](net.png "Caption")', "<span class='acceptor'>A</span><sub>1</sub>",
    "| a | b |\n| --: | --- |\n| 1 \\| 2 | x<br>y |", "```protocol\non a()\n```",
    "<div>\nx\n</div>", "これは**「重要」**です",
    "[a](16.html) and https://example.org/a_/_b",
  ]) assert.equal(serialize(parse(text, "block").doc), text);
});

test("blocks that nobody touched keep their source and their gaps", () => {
  const original = parse("* __a__\n* b\n\n\n\n|x|\n|-|\n\nend", "block");
  const content = original.doc.content.replaceChild(2, paragraph(schema.text("new")));
  const markdown = serialize(original.doc.copy(content), original);
  assert.equal(markdown, "* __a__\n* b\n\n\n\n|x|\n|-|\n\nnew");
});

test("typed text is escaped only where it could be markup", () => {
  for (const text of ["a < b", "x_1 * y_2", "R+W>N", "$5 and $6", "[1]", "a | b", "Q&A", "~5"]) {
    assert.equal(write(paragraph(schema.text(text))), text);
  }
  for (const [text, markdown] of [
    ["<script>", "\\<script>"], ["*a*", "\\*a\\*"], ["$a$", "\\$a\\$"], ["1. a", "1\\. a"],
    ["<br>", "&lt;br>"], ["[a](b)", "\\[a](b)"], ["::right::", "\\::right::"],
  ]) assert.equal(write(paragraph(schema.text(text))), markdown);
});

test("spaces move out of bold text, and empty items are left out", () => {
  const bold = schema.text("a ", [marks.strong.create()]);
  assert.equal(write(paragraph(bold, schema.text("b"))), "**a** b");
  assert.equal(serialize(parse("- a\n-\n- b", "block").doc), "- a\n- b");
});

test("a title has no blocks, and its line breaks are tags", () => {
  assert.equal(serialize(parse("1. Intro<br>*two*", "line").doc), "1. Intro<br>*two*");
});

test("pasted text becomes lists and tables, and never HTML", () => {
  assert.equal(paste("•\ta\no\tb\n•\tc"), "- a\n  - b\n- c");
  assert.equal(paste("a\tb\n1\t2\n"), "| a | b |\n| --- | --- |\n| 1 | 2 |");
  assert.equal(paste("# Title\n\nVec<T>"), "**Title**\n\nVec\\<T>");
});

test("random text with random marks means the same after it is saved", () => {
  const words = [..."ab1 *_~$`<>[]()\\|&#-+.!:=•重", "  ", "<b>", "&amp;", "http://a.b/"];
  let seed = 1;
  const choose = (bound) => (seed = (seed * 48271) % 2147483647) % bound;

  for (let round = 0; round < 3000; round++) {
    const pieces = Array.from({ length: 1 + choose(5) }, () => {
      if (choose(8) === 0) return nodes.hard_break.create();
      if (choose(12) === 0) return nodes.formula.create({ latex: "x" });
      const text = Array.from({ length: 1 + choose(4) }, () => words[choose(words.length)]);
      const chosen = [marks.strong, marks.em, marks.sub].filter(() => choose(4) === 0);
      return schema.text(text.join(""), chosen.map((type) => type.create()));
    });
    const markdown = write(paragraph(...pieces));
    const read = parse(markdown, "block").doc.children.flatMap((block) => block.children);
    assert.equal(describeMarks(read), describeMarks(pieces), markdown);
  }
});
