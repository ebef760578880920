/**
 * Bundles the core of a player and each of its parts separately, so that a page can join those
 * that it needs. esbuild can only split code into modules that load each other, and a page is one
 * file. So the core puts what the parts import from it into a list, `globalThis.player`.
 *
 * @import { BuildOptions, Plugin } from "esbuild"
 */
import { basename, relative, resolve } from "node:path";
import { build } from "esbuild";

/** An import statement, as esbuild writes it without minifying. */
const IMPORT = /^import \{([^}]*)\} from ("[^"]+");$/gm;

/**
 * Returns the name and the text of each bundle of the player in a folder.
 * @type {(folder: string, options: BuildOptions) => Promise<[name: string, text: string][]>}
 */
export async function splitPlayer(folder, options) {
  const core = `./${folder}/core.js`;
  const { metafile } =
    await build({ ...options, entryPoints: [core], metafile: true, write: false });
  const { outputFiles: parts } = await build({
    ...options,
    entryPoints: [`${folder}/parts/*.js`],
    format: "esm",
    minify: false,
    plugins: [leaveOut(Object.keys(metafile.inputs))],
    write: false,
  });

  /** The core's import statement for each item of the list. @type {string[]} */
  const shared = [];
  /** @type {(statement: string, names: string, module: string) => string} */
  const readFromList = (_, names, module) => names.split(",").map((item) => {
    const [name, alias = name] = item.trim().split(" as ");
    const statement = `import { ${name} as ITEM } from ${module};`;
    if (!shared.includes(statement)) shared.push(statement);
    return `const ${alias} = player[${shared.indexOf(statement)}];`;
  }).join("");
  /** @type {[string, string][]} */
  const bundles = parts.map(({ path, text }) => [
    basename(path),
    `((player) => { ${text.replace(IMPORT, readFromList)} })(globalThis.player);`,
  ]);

  const contents = [
    `import "${core}";`,
    ...shared.map((statement, index) => statement.replace(" as ITEM ", ` as item${index} `)),
    `globalThis.player = [${shared.map((_, index) => `item${index}`)}];`,
  ].join("\n");
  const whole = await build({ ...options, stdin: { contents, resolveDir: "." }, write: false });
  return [["core.js", whole.outputFiles[0].text], ...bundles];
}

/** Imports these modules instead of bundling them. @type {(paths: string[]) => Plugin} */
const leaveOut = (paths) => ({
  name: "leave out",
  setup: ({ onResolve }) => onResolve({ filter: /^\./ }, ({ path, resolveDir }) => {
    const module = relative(".", resolve(resolveDir, path)).replaceAll("\\", "/");
    return paths.includes(module) ? { path: `./${module}`, external: true } : undefined;
  }),
});
