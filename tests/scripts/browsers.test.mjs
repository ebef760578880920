/** Checks the bundles against MDN's data on the oldest browsers that we support. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import test from "node:test";
import { AUTHORS, READERS } from "../../web/build/browsers.js";

const WEB = new URL("../../web/", import.meta.url);
const require = createRequire(WEB);
const [data, acorn, cssTree] = ["@mdn/browser-compat-data", "acorn", "css-tree"].map(require);

const AUTHOR_SCRIPTS = /^(edit|code|live|loader|main|worker|pdf_worker|service|welcome)\.js$/;

/** Newer names in the scripts of pages, by the reason why they do no harm. */
const HARMLESS_IN_PAGES = {
  "only the export to PowerPoint uses it, and has a default": ".currentCSSZoom",
  "older.js adds them": `.ariaChecked, .ariaCurrent, .ariaDisabled, .ariaExpanded, .ariaLabel,
    .ariaPressed, .ariaSelected, .ariaValueText, .at, .exitFullscreen, .findLast, .findLastIndex,
    .fullscreenElement, .hidePopover, .requestFullscreen, .role, .toReversed`,
  "they are tested before use": ".wakeLock",
  "they are our own": ".address, .ink, .ms, .number, .share, .side, .turn",
};

/** The same for the editor and the studio. */
const HARMLESS_IN_EDITOR = {
  "older.js adds them": `.ariaDisabled, .ariaExpanded, .ariaPressed, .role, .toReversed`,
  "they are tested before use": `.HTMLDialogElement, .Segmenter, .autocapitalize, .canParse,
    .caretPositionFromPoint, .caretRangeFromPoint, .editContext, .getComposedRanges,
    .imageSmoothingQuality, .scheduling, .showDirectoryPicker, Intl.Segmenter, URL.canParse`,
  "only a folder from showDirectoryPicker has it": ".createWritable",
  "they are our own, or a library's": `.actions, .addElement, .address, .annotation, .ariaLevel,
    .chunks, .closedBy, .conditions, .delay, .dispose, .drop, .effects, .em, .fence, .image,
    .intersection, .isError, .lock, .memory, .number, .priority, .remote, .resize, .s, .scrollParent,
    .share, .side, .states, .sync, .tag, .take, .turn, .unlock, .windows`,
};

/** The same for styles. */
const HARMLESS_IN_STYLES = {
  "css_fallbacks.rs adds fallbacks": `color-mix(), color-scheme, color-scheme:dark,
    color-scheme:light, dynamic viewport, light-dark(), scale, translate`,
  "css_fallbacks.rs gives them rules of their own, which only refine a layout":
    ":backdrop, :dir, :focus-visible, :has",
  "esbuild adds a prefix": `appearance, print-color-adjust, print-color-adjust:exact,
    user-select`,
  "the style sheet has a fallback": `container unit, container-type,
    container-type:normal, container-type:size, float:inline-start, font-family:math, math-style,
    math-style:normal, oklch()`,
  "they are only a finish": `(forced-colors), (scripting), :selection, @view-transition, accent-color,
    align-content:end, align-content:start, align-items:safe, align-self:end,
    align-self:start, contain, contain:layout, contain:none, contain:size, contain:strict,
    contain:style, cursor:default, cursor:none, cursor:pointer, forced-color-adjust,
    forced-color-adjust:none, justify-content:end, justify-content:start, overflow-wrap:anywhere,
    overflow-x:clip, overscroll-behavior-x, overscroll-behavior-x:none, resize,
    resize:none, rotate, text-wrap, text-wrap-style, text-wrap-style:auto,
    text-wrap:balance, text-wrap:pretty, text-wrap:wrap, word-break:auto-phrase`,
  "they only matter on paper, as the manual says": `@page, break-after:avoid, break-before:avoid,
    box-decoration-break, orphans, page, size,
    white-space-collapse, white-space-collapse:preserve, widows, zoom`,
};

/** The newer syntax of regular expressions, by MDN's names. */
const PATTERN_SYNTAX = { lookbehind_assertion: /\(\?<[=!]/, modifier: /\(\?[ims-]+:/ };

const compare = (one, other) => one.localeCompare(other, "en", { numeric: true });

/** Whether all browsers have a feature, under this name. */
function isSupported({ __compat }, browsers) {
  return Object.entries(browsers).every(([name, version]) => {
    const statements = [__compat.support[name === "ios" ? "safari_ios" : name] ?? []].flat();
    return statements.some((it) => it.version_added && !it.flags && !it.prefix &&
      !it.alternative_name && compare(it.version_added.replace("≤", ""), version) <= 0);
  });
}

const listFeatures = (parent) =>
  Object.entries(parent).filter(([name, feature]) => name !== "__compat" && feature.__compat);

/** Returns a test for the names that some of these features have, and no supported one. */
function findNewNames(features, browsers) {
  const [known, supported] = [new Set(), new Set()];
  for (const [name, feature] of features) {
    known.add(name);
    if (isSupported(feature, browsers)) supported.add(name);
  }
  return (name) => known.has(name) && !supported.has(name);
}

/**
 * Lists the globals, members and static members in scripts that a browser lacks. A bundle has no
 * types, so a member counts as supported if any class has it; `tsconfig.pages.json` sees the rest.
 */
function findNewInScripts(scripts, browsers) {
  const classes = [...listFeatures(data.api), ...listFeatures(data.javascript.builtins)];
  // The members of a new class can only be reached through another new name.
  const members = classes.filter(([, it]) => isSupported(it, browsers)).flatMap(([owner, it]) =>
    listFeatures(it).flatMap(([name, feature]) => {
      const plain = name.replace(/_static$/, "").replace(/^(.*)_event$/, "on$1");
      return [[`.${plain}`, feature], [`${owner}.${plain}`, feature]];
    }));
  const patterns = listFeatures(data.javascript.regular_expressions);
  const isNew = findNewNames([...classes, ...members], browsers);
  const isNewInPattern = findNewNames(patterns, browsers);

  const found = new Set();
  for (const script of scripts) {
    const tokens = [...acorn.tokenizer(script, { ecmaVersion: "latest", sourceType: "module" })];
    tokens.forEach(({ type, value }, nth) => {
      // esbuild turns a pattern that is too new into a string, which then fails at run time.
      const text = `${value?.pattern ?? value}`;
      for (const [name, syntax] of Object.entries(PATTERN_SYNTAX)) {
        if (isNewInPattern(name) && syntax.test(text)) found.add(name);
      }
      if (type.label !== "name") return;
      const isMember = /^\??\.$/.test(tokens[nth - 1]?.type.label);
      const names = isMember ? [`.${value}`, `${tokens[nth - 2].value}.${value}`] : [value];
      const isKey = !isMember && tokens[nth + 1]?.type.label === ":";
      for (const name of isKey ? [] : names.filter(isNew)) found.add(name);
    });
  }
  return [...found].sort();
}

/** Lists the properties, values, selectors and at-rules in styles that a browser lacks. */
function findNewInStyles(styles, browsers) {
  const { properties, selectors, types, "at-rules": atRules } = data.css;
  const within = (parent) => listFeatures(parent).flatMap((it) => [it, ...within(it[1])]);
  const rename = (features, write) => features.map(([name, it]) => [write(name), it]);
  const isNew = findNewNames([
    ...listFeatures(properties).flatMap(([property, it]) =>
      [[property, it], ...rename(listFeatures(it), (value) => `${property}:${value}`)]),
    ...rename(listFeatures(selectors), (name) => `:${name}`),
    ...rename(listFeatures(atRules), (name) => `@${name}`),
    ...rename(listFeatures(atRules.media), (name) => `(${name})`),
    ...rename(within(types), (name) => `${name}()`),
    ["dynamic viewport", types.length.viewport_percentage_units_dynamic],
    ["container unit", types.length.container_query_length_units],
    ...rename(listFeatures(types.length), (name) => `1${name}`),
  ], browsers);

  const found = new Set();
  for (const style of styles) {
    cssTree.walk(cssTree.parse(style, { parseCustomProperty: true }), function (node) {
      const names = {
        Declaration: node.property,
        Identifier: `${this.declaration?.property}:${node.name}`,
        PseudoClassSelector: `:${node.name}`,
        PseudoElementSelector: `:${node.name}`,
        Atrule: `@${node.name}`,
        Feature: `(${node.name})`,
        Function: `${node.name}()`,
        Dimension: /^[dsl]v/.test(node.unit) ? "dynamic viewport"
          : /^cq/.test(node.unit) ? "container unit" : `1${node.unit}`,
        Rule: this.rule && ":nesting",
      };
      if (isNew(names[node.type])) found.add(names[node.type]);
    });
  }
  return [...found].sort();
}

function readBundles(isWanted) {
  const paths = readdirSync(new URL("bundles", WEB), { recursive: true }).filter(isWanted);
  return paths.map((path) => readFileSync(new URL(`bundles/${path}`, WEB), "utf8"));
}

const listNames = (byReason) => Object.values(byReason).flatMap((it) => it.split(/,\s+/)).sort();

test("the scripts of pages need nothing that an old browser lacks", () => {
  const scripts = readBundles((it) => it.endsWith(".js") && !AUTHOR_SCRIPTS.test(it));
  assert.deepEqual(findNewInScripts(scripts, READERS), listNames(HARMLESS_IN_PAGES));
});

test("nor do those of the editor and the studio", () => {
  const scripts = readBundles((it) => AUTHOR_SCRIPTS.test(it));
  assert.deepEqual(findNewInScripts(scripts, AUTHORS), listNames(HARMLESS_IN_EDITOR));
});

test("nor do the styles", () => {
  const styles = readBundles((it) => it.endsWith(".css"));
  assert.deepEqual(findNewInStyles(styles, READERS), listNames(HARMLESS_IN_STYLES));
});

test("newer features are found", () => {
  const script = "structuredClone(a.toSpliced(1)); Object.groupBy(a.map(b), c)";
  assert.deepEqual(findNewInScripts([script], READERS),
    [".groupBy", ".toSpliced", "Object.groupBy", "structuredClone"]);
  for (const pattern of ["a = /(?<=b)c/", 'new RegExp("(?<!b)c")']) {
    assert.deepEqual(findNewInScripts([pattern], READERS), ["lookbehind_assertion"]);
  }
  const style = "@layer a { b { overflow: clip; top: round(1lh, 2px); & c { color: red } } }";
  assert.deepEqual(findNewInStyles([style], READERS),
    ["1lh", ":nesting", "@layer", "overflow:clip", "round()"]);
});

test("the manual names the same browsers", () => {
  for (const [name, { chrome, firefox, safari }] of [["publishing", READERS], ["studio", AUTHORS]]) {
    const text = readFileSync(new URL(`../docs/${name}.md`, WEB), "utf8");
    const versions = ["Chrome", "Firefox", "Safari"].map((it) =>
      new RegExp(`(?:^\\| ${it}.*?\\||${it}) ([\\d.]*\\d)`, "m").exec(text)?.[1]);
    assert.deepEqual(versions, [chrome, firefox, safari]);
  }
  assert.deepEqual([READERS.edge, READERS.ios], [READERS.chrome, READERS.safari]);
});
