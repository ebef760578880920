/**
 * ESLint's recommended rules, for all scripts and tests of the project, and rules for the size and
 * the layers of scripts. `npm run lint` runs it in the project's folder, so paths start there.
 *
 * @import { Linter, Rule } from "eslint"
 */
import { readFileSync } from "node:fs";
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

/** @type {Linter.Config[]} */
export default [
  { ignores: ["**/{bundles,dist,target}/", "tests/kept/"] },
  { ...js.configs.recommended, ignores: unlinted },
  {
    files: ["{docs,web}/**", "tests/browser/**"],
    languageOptions: { globals: globals.browser },
  },
  {
    files: ["{editors,tools}/**", "tests/{player,scripts}/**", "web/{*.config,bundle}.js"],
    languageOptions: { globals: globals.node },
  },
  {
    files: ["{src,tools,web}/**/*.js"],
    plugins: { synod: { rules: { summary } } },
    rules: {
      "synod/summary": "error",
      "max-len": ["error", { code: 100 }],
      "max-lines-per-function": ["error", { max: 60, skipBlankLines: true, skipComments: true }],
    },
  },
  {
    // `tests/scripts/replay.test.mjs` also follows the imports of the modules that it shares.
    files: ["web/replay/**"],
    rules: {
      "no-restricted-imports": ["error", {
        patterns: [{
          regex: "/(playback|simulation)/",
          message: "The replayer knows no protocol.",
        }],
      }],
    },
  },
  {
    // What plays a run can be read and tested without a page.
    files: ["web/player/{playback,simulation}/**"],
    rules: {
      "no-restricted-globals": ["error", "document", "window", "globalThis", "self"],
      "no-restricted-imports": ["error", {
        patterns: [{
          regex: String.raw`^(?!\./|\.\./simulation/|\.\./\.\./words\.js$)`,
          message: "Scripts that play runs know nothing of the page.",
        }],
      }],
    },
  },
];
