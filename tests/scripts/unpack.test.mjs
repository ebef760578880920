// The studio unpacks what `tar` has packed.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { untar } from "../../web/studio/tar.js";

const lessons = fileURLToPath(new URL("../../lessons", import.meta.url));

test("an archive has all its files", () => {
  const files = untar(execFileSync("tar", ["-cf", "-", "-C", lessons, "raft"]));
  assert.ok(Object.keys(files).includes("raft/protocols/raft.protocol"));
  const slides = readFileSync(`${lessons}/raft/slides.tsv`);
  assert.ok(slides.equals(files["raft/slides.tsv"]));
});
