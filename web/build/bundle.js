/** Bundles the scripts of authors and the styles, into the folder that `main.js` is given. */
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { build } from "esbuild";
import { AUTHORS, READERS, targetOf } from "./browsers.js";

const [, , outdir] = process.argv;
const [forReaders, forAuthors] = [{ target: targetOf(READERS) }, { target: targetOf(AUTHORS) }];
const script = { bundle: true, minify: true, outdir };

await build({ ...script, ...forAuthors, entryPoints: ["watch/live.js"] });

await build({
  ...script,
  ...forAuthors,
  entryPoints: { edit: "editor/main.js", code: "editor/code.js" },
  format: "esm",
  loader: { ".css": "text" },
  banner: {
    js: "/*! With CodeMirror, ProseMirror and markdown-it, MIT license, by Marijn Haverbeke, "
      + "Vitaly Puzrin and others */",
  },
});

const STUDIO = ["loader", "main", "worker", "pdf_worker", "service", "welcome"];
await build({
  ...script,
  ...forAuthors,
  entryPoints: STUDIO.map((name) => `studio/${name}.js`),
  format: "esm",
});

// The font is only data, and would be in the program twice.
const styles = readdirSync("../templates/style").filter((name) => name !== "font.css");
const { outputFiles } = await build({
  ...forReaders,
  entryPoints: [...styles.map((name) => `../templates/style/${name}`), "../templates/theme/*.css"],
  outdir: `${outdir}/css`,
  charset: "utf8",
  // Exports read the rules, so these stay as they are written.
  minifyWhitespace: true,
  write: false,
});
for (const { path, text } of outputFiles) {
  mkdirSync(dirname(path), { recursive: true });
  // esbuild keeps the space before the value of a variable, which matters only if that is empty.
  writeFileSync(path, text.replace(/([{;]--[\w-]+:) (?![;}])/g, "$1"));
}
