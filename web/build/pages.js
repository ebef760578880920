/**
 * Bundles the scripts of pages into a folder: `node pages.js FOLDER`. esbuild joins the modules,
 * and terser writes the result in fewer letters than esbuild can.
 */
import { mkdir, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { build } from "esbuild";
import { minify } from "terser";
import { READERS, targetOf } from "./browsers.js";
import { DIAGRAM_KINDS } from "../shared/diagram_kinds.js";
import { splitPlayer } from "./split_player.js";

const [, , folder] = process.argv;

const options = {
  bundle: true,
  minify: true,
  target: targetOf(READERS),
  outdir: folder,
};

const { outputFiles } = await build({
  ...options,
  entryPoints: {
    address: "first/address.js",
    first: "first/main.js",
    paper: "paper/main.js",
    player: "player/main.js",
    exercise: "exercise/main.js",
    ...Object.fromEntries(DIAGRAM_KINDS.map(([name]) => [name, `player/diagram/${name}.js`])),
    present: "present/main.js",
    progress: "course/progress.js",
    read: "course/read.js",
    search: "course/search.js",
    reader: "reader/main.js",
    text: "reader/text.js",
    screen: "screen/main.js",
  },
  write: false,
});

for (const { path, text } of outputFiles) await write(path, text);
for (const player of ["player", "replay"]) {
  for (const [name, text] of await splitPlayer(player, options)) {
    await write(`${folder}/${player}/${name}`, text);
  }
}

/** @type {(path: string, text: string) => Promise<void>} */
async function write(path, text) {
  const { code } = await minify(text, { ecma: 2020, compress: { passes: 2 } });
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, `${code}\n`);
}
