/**
 * Turns an executable into its archive and its npm packages:
 * `node tools/release/pack.js TARGET EXECUTABLE OUTPUT_FOLDER`
 *
 * npm gets one package for each platform, and one with a launcher that depends on all of them. It
 * then downloads only the right one, and needs neither an install script nor GitHub.
 */
import { execFileSync, execSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { TARGETS } from "./targets.js";

const HERE = fileURLToPath(new URL(".", import.meta.url));
const ROOT = resolve(HERE, "../..");
const DOCUMENTS = ["LICENSE-APACHE", "LICENSE-MIT", "THIRD-PARTY-NOTICES.txt"];

const [target, executable, outputArgument] = process.argv.slice(2);
if (!TARGETS[target] || !outputArgument) {
  console.error(`usage: pack.js ${Object.keys(TARGETS).join("|")} EXECUTABLE OUTPUT_FOLDER`);
  process.exit(2);
}
const output = resolve(outputArgument);
const work = fs.mkdtempSync(join(tmpdir(), "synod-pack-"));

/** The fields that the npm packages take from Cargo.toml. */
function readCommonFields() {
  const json = execFileSync("cargo", ["metadata", "--no-deps", "--format-version=1"], {
    cwd: ROOT,
    encoding: "utf8",
  });
  /** @type {Record<string, string>[]} */
  const packages = JSON.parse(json).packages;
  const { version, description, license, keywords, repository } =
    packages.find(({ name }) => name === "synod-slides") ?? {};
  const link = repository ? { type: "git", url: `git+${repository}.git` } : undefined;
  return { version, description, license, keywords, repository: link };
}

/**
 * Makes a folder with the licences, the README and one program, and returns its path.
 * @type {(name: string, program: string, programName: string) => string}
 */
function makeFolder(name, program, programName) {
  const folder = join(work, name);
  fs.mkdirSync(folder);
  for (const file of DOCUMENTS) fs.copyFileSync(join(ROOT, file), join(folder, file));
  fs.copyFileSync(join(HERE, "README.md"), join(folder, "README.md"));
  fs.copyFileSync(program, join(folder, programName));
  fs.chmodSync(join(folder, programName), 0o755);
  return folder;
}

/** @type {(folder: string, manifest: object) => void} */
function packForNpm(folder, manifest) {
  fs.writeFileSync(join(folder, "package.json"), `${JSON.stringify(manifest, null, 2)}\n`);
  // On Windows, npm is a batch file, which only a shell can start.
  const name = execSync("npm pack --silent", { cwd: folder, encoding: "utf8" }).trim();
  fs.copyFileSync(join(folder, name), join(output, "npm", name));
}

/** @param {{ os: string, cpu: string }} platform */
const npmName = ({ os, cpu }) => `synod-slides-${os}-${cpu}`;

try {
  const { os, cpu } = TARGETS[target];
  const common = readCommonFields();
  for (const kind of ["archives", "npm"]) fs.mkdirSync(join(output, kind), { recursive: true });

  // `package.metadata.binstall` in Cargo.toml describes these names.
  const name = `synod-slides-${target}`;
  const folder = makeFolder(name, executable, os === "win32" ? "synod.exe" : "synod");
  const archive = join(output, "archives", `${name}.${os === "win32" ? "zip" : "tar.gz"}`);
  fs.rmSync(archive, { force: true });
  if (os === "win32") execFileSync("7z", ["a", archive, name], { cwd: work });
  else execFileSync("tar", ["czf", archive, name], { cwd: work });

  const libc = os === "linux" ? ["glibc"] : undefined;
  // Windows on ARM runs the x64 program.
  const cpus = os === "win32" ? [cpu, "arm64"] : [cpu];
  packForNpm(folder, { name: npmName({ os, cpu }), ...common, os: [os], cpu: cpus, libc });

  const platforms = Object.values(TARGETS).map((it) => [npmName(it), common.version]);
  packForNpm(makeFolder("launcher", join(HERE, "launcher.js"), "synod.js"), {
    name: "synod-slides",
    ...common,
    type: "module",
    bin: { synod: "synod.js" },
    engines: { node: ">=26" },
    optionalDependencies: Object.fromEntries(platforms),
  });
} finally {
  fs.rmSync(work, { recursive: true });
}
