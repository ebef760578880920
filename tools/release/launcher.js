#!/usr/bin/env node
/** The `synod` command of the npm package. It starts the executable for this platform. */
import { spawn } from "node:child_process";
import { createRequire } from "node:module";

const platform = `${process.platform}-${process.arch}`;
// Windows on ARM runs x86-64 programs.
const name = `synod-slides-${process.platform === "win32" ? "win32-x64" : platform}`;

/** @param {string} message @returns {never} */
function fail(message) {
  console.error(`error: ${message}`);
  process.exit(3);
}

/** @returns {string} */
function findExecutable() {
  const file = process.platform === "win32" ? "synod.exe" : "synod";
  try {
    return createRequire(import.meta.url).resolve(`${name}/${file}`);
  } catch {
    return fail(
      `the package ${name} is not installed; reinstall without --omit=optional. If it does not ` +
        "exist for this system, run `cargo install --locked synod-slides`",
    );
  }
}

const child = spawn(findExecutable(), process.argv.slice(2), { stdio: "inherit" });
child.on("error", (error) => fail(`cannot start synod: ${error.message}`));

// Otherwise, `synod watch` would outlive a script or an editor that stops this process.
for (const signal of /** @type {const} */ (["SIGINT", "SIGTERM", "SIGHUP"])) {
  process.on(signal, () => child.kill(signal));
}
child.on("exit", (code, signal) => {
  if (!signal) process.exit(code);
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
});
