// The studio reads and writes a lesson in a folder that other programs use, too.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { FolderStore } from "../../web/studio/folder.js";

let clock = 0;
const bytes = (text) => new TextEncoder().encode(text);

/** A file as browsers offer it. `save` is what another program does. */
function fileHandle(text) {
  const handle = {
    kind: "file",
    save: (text) => Object.assign(handle, { text, lastModified: clock += 1 }),
    getFile: async () => Object.assign(new Blob([handle.text]), {
      lastModified: handle.lastModified,
    }),
    createWritable: async () => ({
      write: async (contents) => handle.save(new TextDecoder().decode(contents)),
      close: async () => {},
    }),
  };
  return handle.save(text);
}

/** A store for a folder with these files beside `deck.toml`, and the files by name. */
async function openStore(texts) {
  const all = Object.entries({ "deck.toml": "", ...texts });
  const files = new Map(all.map(([name, text]) => [name, fileHandle(text)]));
  const folder = {
    name: "content",
    entries: () => files.entries(),
    async getFileHandle(name, { create } = {}) {
      if (create && !files.has(name)) files.set(name, fileHandle(""));
      if (!files.has(name)) throw new DOMException("", "NotFoundError");
      return files.get(name);
    },
  };
  const store = new FolderStore({ folder });
  return { store, files, read: await store.read() };
}

/** Gives this answer to every question from now on. Returns the questions. */
function answerWith(answer) {
  const questions = [];
  globalThis.confirm = (question) => questions.push(question) && answer;
  return questions;
}

test("no file is written while the author says that the table may be open", async () => {
  const { store, files } = await openStore({ "slides.xlsx": "old" });
  const questions = answerWith(false);
  const change = { "content/deck.toml": bytes("new"), "content/slides.xlsx": bytes("new") };
  await assert.rejects(store.write(change, []), /close slides.xlsx/);
  assert.match(questions[0], /cannot see whether that file is open/);
  assert.deepEqual([...files.values()].map(({ text }) => text), ["", "old"]);
});

test("a draft that is tried again at once does not repeat the question", async () => {
  const { store } = await openStore({ "slides.tsv": "old" });
  const questions = answerWith(false);
  const write = () => store.write({ "content/slides.tsv": bytes("new") }, []);
  await assert.rejects(write(), /close slides.tsv/);
  await assert.rejects(write(), /close slides.tsv/);
  assert.equal(questions.length, 1);
});

test("the author is asked again only after another program has saved the table", async () => {
  const { store, files } = await openStore({ "slides.tsv": "old" });
  const questions = answerWith(true);
  const write = (name, text) => store.write({ [`content/${name}`]: bytes(text) }, []);

  await write("deck.toml", "no table");
  await write("new.csv", "nobody has it open");
  assert.equal(questions.length, 0);
  await write("slides.tsv", "one");
  await write("slides.tsv", "two");
  assert.equal(questions.length, 1);

  files.get("slides.tsv").save("theirs");
  await store.read();
  await write("slides.tsv", "three");
  assert.equal(questions.length, 2);
  assert.equal(files.get("slides.tsv").text, "three");
});

test("a file that a Mac has named is read and written by the name that authors type", async () => {
  const [onDisk, typed] = ["bru\u0308cke.svg", "content/br\u00fccke.svg"];
  const { store, files, read } = await openStore({ [onDisk]: "old" });
  assert.deepEqual(read.files[typed], bytes("old"));

  await store.write({ [typed]: bytes("new") }, []);
  assert.deepEqual([...files.keys()], ["deck.toml", onDisk]);
  assert.equal(files.get(onDisk).text, "new");
  assert.deepEqual(await store.read(), { files: {}, removed: [] });

  files.delete(onDisk);
  assert.deepEqual((await store.read()).removed, [typed]);
});

test("the page has light and dark colours in browsers without light-dark()", () => {
  const page = readFileSync(new URL("../../src/studio/index.html", import.meta.url), "utf8");
  const used = [...page.matchAll(/var\((--[\w-]+)\)/g)];
  assert.ok(used.length > 0);
  for (const [, name] of used) {
    assert.equal(page.match(new RegExp(`${name}: #[0-9a-f]+;`, "g"))?.length, 2, name);
  }
  assert.doesNotMatch(page, /light-dark\(/);
});
