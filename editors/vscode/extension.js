/**
 * Starts the language server for the decks of a workspace, and shows a watched deck beside its text.
 */

import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  ProgressLocation, Uri, ViewColumn, commands, env, window, workspace,
} from "vscode";
import { LanguageClient } from "vscode-languageclient/node";

/** How to get the program. */
const INSTALL = "Install Synod or set `synod.path`, then reload the window.";

/** The names of the table of slides. */
const TABLES = ["slides.tsv", "slides.csv", "slides.xlsx", "slides.xlsm", "slides.ods"];

/** The decks that are watched, by the folder with their content: each process and its address. */
const watched =
  /** @type {Map<string, { process: import("node:child_process").ChildProcess, address: string }>} */ (
    new Map()
  );

/** @type {LanguageClient | undefined} */
let client;

/** @param {import("vscode").ExtensionContext} context */
export async function activate(context) {
  context.subscriptions.push(commands.registerCommand("synod.watch", showDeck));
  const files = [
    "**/*.protocol", "**/deck.toml", "**/scenes.toml", "**/slides.{tsv,csv}",
    "**/translations/*.{tsv,csv}",
  ];
  const documentSelector = files.map((pattern) => ({ scheme: "file", pattern }));
  client = new LanguageClient("synod", "Synod", { command: program(), args: ["lsp"] }, {
    documentSelector,
  });
  if (await starts(program())) await client.start();
  else complain();
}

/**
 * Whether there is such a program.
 * @param {string} program
 * @returns {Promise<boolean>}
 */
function starts(program) {
  return new Promise((resolve) => {
    const process = spawn(program, ["--version"], { stdio: "ignore" });
    process.on("error", () => resolve(false));
    process.on("exit", () => resolve(true));
  });
}

function complain() {
  window.showErrorMessage(`The program \`${program()}\` does not start. ${INSTALL}`);
}

/** Ends everything that this extension has started. */
export async function deactivate() {
  for (const { process } of watched.values()) process.kill();
  if (client?.isRunning()) await client.stop();
}

/** @returns {string} */
function program() {
  return workspace.getConfiguration("synod").get("path") || "synod";
}

/** Shows the deck of the current file in a browser beside it. The page follows whenever you save. */
async function showDeck() {
  const content = contentOf(window.activeTextEditor?.document.fileName ?? "");
  if (!content) {
    window.showInformationMessage("Open a file of a deck first, such as deck.toml.");
    return;
  }
  const location = ProgressLocation.Window;
  const address = await window.withProgress({ location, title: "Building the deck" }, () =>
    watch(content),
  );
  if (!address) return;
  const uri = await env.asExternalUri(Uri.parse(address));
  const beside = { viewColumn: ViewColumn.Beside, preserveFocus: true };
  await commands.executeCommand("simpleBrowser.api.open", uri, beside);
}

/**
 * The folder with the content of the deck that a file belongs to.
 * @param {string} file
 */
function contentOf(file) {
  const folder = dirname(file);
  const isDeck = (/** @type {string} */ folder) =>
    TABLES.some((table) => existsSync(join(folder, table)));
  return [folder, dirname(folder)].find(isDeck);
}

/**
 * Watches a deck, unless that is done already, and returns the address of its pages.
 * @param {string} content
 * @returns {Promise<string | undefined>}
 */
function watch(content) {
  const known = watched.get(content);
  if (known) return Promise.resolve(known.address);
  const process = spawn(program(), ["watch", "--content", content], { cwd: dirname(content) });
  return new Promise((resolve) => {
    let said = "";
    process.stdout.on("data", (text) => {
      said += text;
      const address = said.match(/http:\/\/127\.0\.0\.1:\d+\//)?.[0];
      if (!address || watched.has(content)) return;
      watched.set(content, { process, address });
      resolve(address);
    });
    process.on("error", () => {
      complain();
      resolve(undefined);
    });
    process.on("exit", () => {
      watched.delete(content);
      resolve(undefined);
    });
  });
}
