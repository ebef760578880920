/** How the editor's text field reads and writes Markdown. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { EditorState, TextSelection } from "../../web/node_modules/prosemirror-state/dist/index.js";
import { COMMANDS } from "../../web/editor/text/commands.js";
import { parse } from "../../web/editor/text/parse.js";
import { parsePlainText } from "../../web/editor/text/paste.js";
import { marks, nodes, schema } from "../../web/editor/text/schema.js";
import { serialize } from "../../web/editor/text/serialize.js";
import { describeMarks } from "../../web/editor/text/serialize_inline.js";

const paragraph = (...content) => nodes.paragraph.create(null, content);
const write = (...blocks) => serialize(nodes.doc.create(null, blocks));
const paste = (text) => write(...parsePlainText(text).content);

test("typed signs are text in the editor, as on the slide", () => {
  const typed = readFileSync(new URL("../pages/typed-signs.txt", import.meta.url), "utf8");
  for (const text of typed.trim().split(/\r?\n/).map((line) => line.replaceAll("<br>", "\n"))) {
    const { doc } = parse(text, "block");
    assert.equal(doc.textBetween(0, doc.content.size, "\n", "\n"), text);
  }
  assert.equal(write(paragraph(schema.text("2"), schema.text("xy", [marks.em.create()]))), "2<i>xy</i>");
  assert.equal(write(nodes.blockquote.create(null, paragraph(schema.text("3 a")))), "> &#51; a");
});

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
    ["???", "\\???"], ["Speaker notes: a", "Speaker notes\\: a"], ["\\note{a}", "\\\\note{a}"],
    ["% a", "\\% a"], ["a %%b%%", "a \\%%b\\%%"], ["a {.notes}", "a \\{.notes}"],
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
  assert.equal(paste("# Title\n\nVec<T>"), "## Title\n\nVec\\<T>");
});

test("random text with random marks means the same after it is saved", () => {
  const words = [..."ab1 *_~$`<>[]()\\|&#-+.!:=•重", "  ", "<b>", "==", "&amp;", "http://a.b/"];
  let seed = 1;
  const choose = (bound) => (seed = (seed * 48271) % 2147483647) % bound;

  for (let round = 0; round < 3000; round++) {
    const pieces = Array.from({ length: 1 + choose(5) }, () => {
      if (choose(8) === 0) return nodes.hard_break.create();
      if (choose(12) === 0) return nodes.formula.create({ latex: "x" });
      const text = Array.from({ length: 1 + choose(4) }, () => words[choose(words.length)]);
      const chosen = [marks.strong, marks.em, marks.sub, marks.mark].filter(() => choose(4) === 0);
      return schema.text(text.join(""), chosen.map((type) => type.create()));
    });
    const markdown = write(paragraph(...pieces));
    const read = parse(markdown, "block").doc.children.flatMap((block) => block.children);
    assert.equal(describeMarks(read), describeMarks(pieces), markdown);
  }
});

const read = (text) => parse(text, "block").doc;
const typesOf = (node) => node.children.map(({ type }) => type.name).join(" ");

/** Runs commands with the cursor behind a word, types `typed`, and returns the new Markdown. */
function edit(text, word, commands, typed = "") {
  const original = parse(text, "block");
  let state = EditorState.create({ doc: original.doc });
  const dispatch = (tr) => (state = state.apply(tr));
  state.doc.descendants((node, position) => {
    if (!node.text?.includes(word)) return;
    const cursor = position + node.text.indexOf(word) + word.length;
    dispatch(state.tr.setSelection(TextSelection.create(state.doc, cursor)));
  });
  for (const name of commands) assert.ok(COMMANDS[name](state, dispatch), name);
  if (typed) dispatch(state.tr.insertText(typed));
  state.doc.check();
  return serialize(state.doc, original);
}

test("headings, boxes, pauses, columns and options are understood and written as they were", () => {
  for (const [text, types] of [
    ["## A *b*\n\n==c== and <small>d</small>", "heading paragraph"],
    ["> [!TIP] A **b**\n> c\n>\n> . . .\n>\n> - d", "box"],
    ["> [!NOTE]\n\n> [!CAUTION]\n>\n> 2. a", "box box"],
    ["a\n\n. . .\n\n- b\n  . . .\n- c", "paragraph pause bullet_list"],
    ["a\n\n::left 60%::\n\nb\n\n::right::\n\nc\n\n::bottom::\n\nd", "paragraph columns paragraph"],
    ["::left::\n\n::right::\n\n::right::", "columns"],
    ["a\n\n::right::\n\nb\n\n::bottom::\n\nc\n\n::right::\n\nd", "columns columns"],
    ["::: columns\n::: column\n\na\n\n:::\n::: {.column width=30%}\n\nb\n\n:::\n:::", "columns"],
    ["![fill: a](a.png)\n\n![right 40%: b](b.png) ![300px: c](c.png)", "paragraph paragraph"],
    ["```go {1|2-3,5|all}\na\n```", "code_block"],
    ["\u2003a\n\u00a0\u00a0b", "paragraph"],
  ]) {
    read(text).check();
    assert.equal(typesOf(read(text)), types, text);
    assert.equal(serialize(read(text)), text);
  }
});

test("other spellings mean the same", () => {
  for (const [text, usual] of [
    ["# a", "## a"], ["<mark>a</mark>", "==a=="], ["\\pause\na", ". . .\n\na"],
    ["==a==<b>(b)</b>", "<mark>a</mark><b>(b)</b>"],
    ["![a](a.png){width=40%} b", "![40%: a](a.png) b"], ["![bg](a.png)", "![fill: ](a.png)"],
    ["![w:300 a](a.png)", "![300px: a](a.png)"], ["![right of a](a.png)", "![right of a](a.png)"],
    ["\\begin{align}\na_1 \\\\\n- b\n\\end{align}", "$$\\begin{align} a_1 \\\\ - b \\end{align}$$"],
  ]) assert.equal(serialize(read(text)), usual);
});

test("typed text that looks like those stays text", () => {
  for (const text of [
    "==a==", ". . .", "\\pause", "::bottom::", "::left 60%::", "[!NOTE]", "## a",
    "\\begin{align} a \\end{align}",
  ]) {
    const quote = nodes.blockquote.create(null, paragraph(schema.text(text)));
    const blocks = [paragraph(schema.text(text)), quote, paragraph(schema.text("end"))];
    assert.deepEqual(read(write(...blocks)).toJSON(), nodes.doc.create(null, blocks).toJSON());
  }
  assert.equal(write(paragraph(schema.text("a == b == c"))), "a == b == c");
  assert.equal(typesOf(read("a\n===")), "source_block");
});

test("typing in a column keeps the markers and the other blocks", () => {
  for (const text of [
    "* __a__\n::right::\nword\n\n\n::bottom::\n\n_c_",
    ':::: {.columns}\n::: {.column width="60%"}\n* a\n:::\n\n::: column\n\nword\n\n:::\n::::\nc',
  ]) {
    const edited = edit(text, "word", [], "s");
    assert.equal(edited.replace(/\n+words\n+/, "|"), text.replace(/\n+word\n+/, "|"));
  }
});

test("commands make and remove columns, boxes, headings and pauses", () => {
  const columns = "a\n\n::right 30%::\n\nb";
  for (const [text, word, commands, typed, expected] of [
    ["a\n\nb\n\nc", "b", ["columns"], "x", "a|::left::|b|::right::|x|::bottom::|c"],
    [columns, "b", ["insertColumn"], "x", "::left::|a|::right::|b|::right::|x"],
    [columns, "a", ["textBelow"], "x", "a|::right 30%::|b|::bottom::|x"],
    [columns, "b", ["textAbove"], "x", "x|::left::|a|::right 30%::|b"],
    [columns, "b", ["dissolveColumn"], "x", "a|bx"],
    [columns, "b", ["tip", "warning"], "x", "a|::right 30%::|> [!WARNING]\n> bx"],
    ["> [!TIP] a\n> b", "b", ["removeBox"], "", "a|b"],
    ["- a\n- b", "a", ["heading"], "", "## a|- b"],
    ["- a\n- b", "a", ["pause"], "", ". . .|- a\n- b"],
    ["- a\n- b", "b", ["pause"], "", "- a\n  . . .\n- b"],
    ["- a\n  . . .\n- b", "b", ["pause"], "", "- a\n- b"],
    ["```go\na\nb\n```", "b", ["markLinesLater"], "", "```go {none|2}\na\nb\n```"],
  ]) assert.equal(edit(text, word, commands, typed).replaceAll("\n\n", "|"), expected);
});

test("three dots are a pause only if something follows them", () => {
  const [text, pause] = [paragraph(schema.text("a")), nodes.pause.create()];
  assert.equal(write(text, pause, pause, paragraph()), "a");
  const original = parse("a\n\n. . .", "block");
  const longer = original.doc.copy(original.doc.content.addToEnd(text));
  assert.equal(serialize(longer, original), "a\n\n\\. . .\n\na");
});

test("signs and numbers that rich text would change are edited as they are typed", () => {
  const typeOf = (text) => parse(text, "block").doc.firstChild.type.name;
  for (const text of [">80%", "- >= 6", "3. Mai\n17. Juni", "1. Mai\n1. Juni", "![A](a b.png)"]) {
    assert.equal(typeOf(text), "source_block", text);
  }
  assert.equal(typeOf("1. one\n1. two"), "ordered_list");
  assert.equal(typeOf("1. one\n  1. two"), "source_block");
  assert.equal(parse("1. one\n  - two", "block").doc.lastChild.type.name, "source_block");
  assert.equal(typeOf("1. one\n   - two\n2. three"), "ordered_list");
});
