/**
 * ESLint's recommended rules, for all scripts and tests of the project, and rules for the size and
 * the layers of scripts. `npm run lint` runs it in the project's folder, so paths start there.
 *
 * @import { Linter, Rule } from "eslint"
 */
import { readFileSync } from "node:fs";
import { posix } from "node:path";
import js from "@eslint/js";
import globals from "globals";

/** The scripts that are older than the recommended rules. Files may only leave this list. */
const unlinted = readFileSync(new URL("unlinted.txt", import.meta.url), "utf8").trim().split("\n");

/** Requires a script to begin with a doc comment. @type {Rule.RuleModule} */
const summary = {
  create: (context) => ({
    Program() {
      if (/^(#!.*\n)?\/\*\*/.test(context.sourceCode.text)) return;
      context.report({ loc: { line: 1, column: 0 }, message: "Begin with what the script is." });
    },
  }),
};

/**
 * The folders of `web/`, each with the others that it may import besides `shared`. A folder only
 * names those above it, and docs/architecture.md has the map.
 * @type {Record<string, string[]>}
 */
const MAY_IMPORT = {
  shared: [],
  build: [],
  watch: [],
  first: [],
  reader: [],
  course: ["reader"],
  present: ["first", "reader"],
  paper: ["first", "reader"],
  screen: ["paper", "reader"],
  slide: ["reader"],
  replay: ["course", "reader", "slide"],
  player: ["reader", "slide"],
  exercise: ["player", "reader", "slide"],
  editor: ["slide"],
  studio: ["editor"],
};

const RELATIVE_IMPORT = /(?:from|import)[\s(]*["'`](\.\.?\/[^"'`]+)/g;

/** Holds imports to `MAY_IMPORT`, also those of types in comments. @type {Rule.RuleModule} */
const direction = {
  create: ({ filename, sourceCode, report }) => ({
    Program() {
      const file = filename.replaceAll("\\", "/").split("/web/").at(-1) ?? "";
      const [own] = file.split("/");
      const allowed = [own, "shared", "..", ...MAY_IMPORT[own] ?? []];
      for (const match of sourceCode.text.matchAll(RELATIVE_IMPORT)) {
        const [other] = posix.join(file, "..", match[1]).split("/");
        if (allowed.includes(other)) continue;
        const message = `${own}/ must not import ${other}/. ` +
          "Move what they share to a folder that both may import; see docs/architecture.md.";
        report({ loc: sourceCode.getLocFromIndex(match.index), message });
      }
    },
  }),
};

/**
 * What the page may import from `web/player/simulation/`, by module. These only format values or
 * look at data, and never evaluate an expression, run a rule or start a run.
 */
const LOOKUPS = {
  evaluate: ["raw", "same", "show", "untranslated", "withDashes"],
  offers: ["clickOf", "doableTo", "hasCrashSign", "isGame", "itemsOfFaults"],
  timeline: ["heldIn"],
  trace: ["abbreviate"],
  world: ["CHANGES", "cutOffEndpoint", "isBeginning", "isTimed", "SPLIT_OFF"],
};

/** The modules in that folder that have only such functions. */
const LOOKUP_MODULES = [
  "faults", "knowledge", "moves", "sign", "story", "story_timing", "strike", "subject", "syntax",
];

/** The modules of the page that reach past the source of runs. */
const PAST_THE_SOURCE = [
  // It prepares the scene, and makes the source.
  "player.js",
  // Reading and checking a link takes the program.
  "run_links.js",
  // Diagrams evaluate their author's expressions, or show what a limit has prevented.
  "diagram/tools.js",
  "draw/sequence_diagram.js",
  // Games search for dead ends, renumber actors, and keep moves as links.
  "games/{dead_end,homework}.js",
  // Only a few pages have these, and whatever the source uses is on every page.
  "{buttons,cover}.js",
  "parts/{guess,lists}.js",
];

const ASK_THE_RUN = "The page evaluates nothing. Read an event or a moment, or ask the run.";

/** Forbids the imports that match any of these patterns. @param {...object} patterns */
const forbidImports = (...patterns) => ({ "no-restricted-imports": ["error", { patterns }] });

/** @type {Linter.Config[]} */
export default [
  { ignores: ["**/{bundles,dist,target}/", "tests/kept/"] },
  { ...js.configs.recommended, ignores: unlinted },
  {
    files: ["{docs,web}/**", "tests/browser/**"],
    languageOptions: { globals: globals.browser },
  },
  {
    files: ["{editors,tools}/**", "tests/{player,scripts}/**", "web/{*.config.js,build/*}"],
    languageOptions: { globals: globals.node },
  },
  {
    files: ["{src,tools,web}/**/*.js"],
    plugins: { synod: { rules: { summary, direction } } },
    rules: {
      "synod/summary": "error",
      "max-len": ["error", { code: 100 }],
      "max-lines-per-function": ["error", { max: 60, skipBlankLines: true, skipComments: true }],
    },
  },
  { files: ["web/*/**/*.js"], rules: { "synod/direction": "error" } },
  {
    // What plays a run can be read and tested without a page.
    files: ["web/player/{playback,simulation,source}/**"],
    rules: { "no-restricted-globals": ["error", "document", "window", "globalThis", "self"] },
  },
  {
    files: ["web/player/simulation/**"],
    rules: forbidImports({
      regex: String.raw`^(?!\./|\.\./\.\./shared/words\.js$)`,
      message: "The simulation knows nothing of the page or of the reader's place.",
    }),
  },
  {
    files: ["web/player/source/**"],
    rules: forbidImports({
      regex: String.raw`^(?!\./|\.\./(playback|simulation)/|\.\./\.\./shared/words\.js$)`,
      message: "The source of runs knows nothing of the page.",
    }),
  },
  {
    // `tests/scripts/source.test.mjs` checks that these modules do not bring in the evaluator.
    files: ["web/player/playback/**"],
    rules: forbidImports({
      regex: String.raw`^(?!\./|\.\./simulation/(moves|story_timing|strike)\.js$)` +
        String.raw`(?!\.\./(source/narrator_constants|\.\./slide/page_run)\.js$)`,
      message: "Playback knows neither the page nor a protocol. Ask the source.",
    }),
  },
  {
    // The rest of the player is the page.
    files: ["web/player/**"],
    ignores: ["{playback,simulation,source}/**", ...PAST_THE_SOURCE]
      .map((path) => `web/player/${path}`),
    rules: forbidImports(
      { regex: "/source/", message: ASK_THE_RUN },
      {
        regex: `/simulation/(?!(${[...LOOKUP_MODULES, ...Object.keys(LOOKUPS)].join("|")})\\.js$)`,
        message: ASK_THE_RUN,
      },
      ...Object.entries(LOOKUPS).map(([module, allowImportNames]) =>
        ({ regex: `/simulation/${module}\\.js$`, allowImportNames, message: ASK_THE_RUN })),
    ),
  },
];
