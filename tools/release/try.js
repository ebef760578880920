/**
 * Tries an installed Synod as a new user would: `node tools/release/try.js COMMAND [ARGUMENT…]`
 *
 * It creates a deck in a temporary folder, builds it, and watches it.
 */
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";

const TIMEOUT_MS = 120_000;
const [command, ...prefix] = process.argv.slice(2);
const work = fs.mkdtempSync(join(tmpdir(), "synod-try-"));
const deck = join(work, "my lesson");

/** Runs a command, and returns its exit code. @type {(cwd: string, ...args: string[]) => number} */
function run(cwd, ...args) {
  const { status, error } = spawnSync(command, [...prefix, ...args], { cwd, stdio: "inherit" });
  assert.ifError(error);
  return Number(status ?? NaN);
}

function buildPaxos() {
  assert.equal(run(work, "new", "paxos", "--lesson", "paxos", "--quiet"), 0);
  assert.equal(run(join(work, "paxos")), 0);
  assert.ok(fs.existsSync(join(work, "paxos/dist/23.html")));
}

/** @type {(url: string, text: string) => Promise<void>} */
async function waitForText(url, text) {
  const deadline = Date.now() + TIMEOUT_MS;
  while (!(await (await fetch(url)).text()).includes(text)) {
    assert.ok(Date.now() < deadline, `${url} does not show “${text}”`);
    await sleep(100);
  }
}

async function watchAndEdit() {
  const watch = spawn(command, [...prefix, "watch"], {
    cwd: deck,
    stdio: ["ignore", "pipe", "inherit"],
    timeout: 3 * TIMEOUT_MS,
  });
  const exited = once(watch, "exit");
  try {
    let url = "";
    for await (const line of createInterface(watch.stdout)) {
      [url = ""] = /http:\/\/127\.0\.0\.1:\d+\//.exec(line) ?? [];
      if (url) break;
    }
    assert.ok(url, "synod watch has not printed its address");
    watch.stdout.resume();

    await waitForText(url, "<h1");
    const settings = join(deck, "content/deck.toml");
    const text = fs.readFileSync(settings, "utf8");
    fs.writeFileSync(settings, text.replace(/^title = .*/m, 'title = "Edited title"'));
    await waitForText(url, "Edited title");
  } finally {
    // Windows has no signals that a launcher could pass on.
    if (process.platform === "win32") spawnSync("taskkill", ["/T", "/F", "/PID", `${watch.pid}`]);
    else watch.kill();
    await exited;
  }
}

try {
  buildPaxos();
  assert.equal(run(work, "new", "my lesson", "--quiet"), 0);
  assert.equal(run(deck), 0);
  await watchAndEdit();

  // A launcher must not lose the exit code.
  fs.writeFileSync(join(deck, "content/deck.toml"), "title =");
  const { status, stdout } = spawnSync(command, [...prefix, "check", "--json"], { cwd: deck });
  assert.deepEqual([status, JSON.parse(`${stdout}`).ok], [1, false]);
} finally {
  fs.rmSync(work, { recursive: true, maxRetries: 10 });
}
