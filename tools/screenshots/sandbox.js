/**
 * Runs Synod in a temporary folder, and cleans up the folder and the servers afterwards.
 *
 * @import { ChildProcess } from "node:child_process"
 */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, cpSync, existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { TIMEOUT_MS } from "./camera.js";

async function findFreePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  await once(server.close(), "close");
  return port;
}

export class Sandbox {
  folder = mkdtempSync(join(tmpdir(), "synod-screenshots-"));
  /** @type {ChildProcess[]} */
  #servers = [];

  /** @param {string} binary @param {string} root the folder of the repository */
  constructor(binary, root) {
    this.binary = binary;
    this.root = root;
  }

  /** @type {(args: string[], cwd?: string) => void} */
  run(args, cwd = this.folder) {
    execFileSync(this.binary, ["--quiet", ...args], { cwd, stdio: "inherit" });
  }

  /**
   * Copies a deck of the repository, builds it once, and returns the folder of the copy.
   * @param {string} deck such as `content` or `lessons/raft`
   */
  build(deck) {
    const copy = join(this.folder, "decks", deck);
    if (!existsSync(copy)) {
      cpSync(join(this.root, deck), join(copy, "content"), { recursive: true });
      this.run(["build", "--notes"], copy);
    }
    return copy;
  }

  /** Starts `synod watch`, and returns its address. @param {string} cwd */
  async watch(cwd) {
    return this.#serve(this.binary, ["watch", "--port", `${await findFreePort()}`], cwd);
  }

  /** Starts the program as a double click does, and returns the address of its first screen. */
  doubleClick() {
    // The first screen prints the path of each lesson, so this gets an empty home folder.
    const folder = join(this.folder, "download");
    mkdirSync(folder);
    copyFileSync(this.binary, join(folder, "synod"));
    // `script` provides the terminal. Without a PATH, Synod cannot open the user's own browser.
    const command = 'exec env PATH= HOME="$PWD" ./synod';
    return this.#serve("script", ["-qec", command, "/dev/null"], folder);
  }

  /** @type {(command: string, args: string[], cwd: string) => Promise<string>} */
  #serve(command, args, cwd) {
    const server = spawn(command, args, { cwd });
    this.#servers.push(server);
    return new Promise((resolve, reject) => {
      let output = "";
      const fail = () => reject(new Error(`${command} printed no address:\n${output}`));
      /** @param {Buffer} chunk */
      const read = (chunk) => {
        output += chunk;
        const address = /http:\/\/127\.0\.0\.1:\d+\//.exec(output);
        if (address) resolve(address[0]);
      };
      server.stdout.on("data", read);
      server.stderr.on("data", read);
      server.on("error", reject).on("close", fail);
      setTimeout(fail, TIMEOUT_MS).unref();
    });
  }

  async remove() {
    // A server that is still running could write into the folder again.
    for (const server of this.#servers) {
      if (server.kill()) await once(server, "exit");
    }
    rmSync(this.folder, { recursive: true, force: true });
  }
}
