/** Checks the endings of Multi-Paxos against the proposals that a majority has really accepted. */
import { checkEndings, isRunning, ofRole, read } from "./judged_runs.mjs";
import assert from "node:assert/strict";
import { raw } from "../../../web/player/simulation/evaluate.js";
import { readScene } from "../paxos/deck.mjs";

const MAJORITY = 2;
const OPENING_BALANCE = 50;

function execute(balance, command) {
  if (command === "o") return balance;
  return command === "y" ? 2 * balance : balance + 10;
}

/** A server counts for every proposal that it has ever held, even if another has replaced it. */
function listChosen(servers, past) {
  const voters = new Map();
  const chosen = [];
  for (const me of servers) {
    const logs = new Set(past.map((event) => read(event, me, "accepted")));
    for (const [index, proposal] of [...logs].flatMap((log) => [...log.entries()])) {
      if (!proposal) continue;
      const key = `${index} ${raw(proposal)}`;
      voters.set(key, (voters.get(key) ?? new Set()).add(me));
      if (voters.get(key).size < MAJORITY) continue;
      const [, command] = proposal;
      assert.equal(chosen[index] ?? command, command, "two commands are chosen for one slot");
      chosen[index] = command;
    }
  }
  return chosen;
}

function workOut(scene, moment) {
  const servers = ofRole(scene, "server");
  const running = servers.filter((me) => isRunning(moment, me));
  const chosen = listChosen(servers, moment.past);
  const balance = chosen.reduce(execute, OPENING_BALANCE);
  return {
    chosen,
    balance,
    nUp: running.length,
    nCaughtUp: running.filter((me) => read(moment, me, "balance") === balance).length,
    leads: servers.map((me) => running.includes(me) && read(moment, me, "state") === "leading"),
  };
}

assert.deepEqual(readScene("replicated-log/12.html").hidden, [], "nobody can send a command");

checkEndings({
  pages: /^replicated-log\/([3-7]|1[1237])\.html/,
  countRuns: (scene) => (scene.drive === "auto" ? 20 : 8),
  workOut,
  claims: [
    [/The chosen log is (\w(?:, \w\b)*)/, ({ chosen }, log) => chosen.join(", ") === log],
    [/Every running server .* balance of (\d+)/, ({ balance, nCaughtUp, nUp }, said) =>
      balance === Number(said) && nCaughtUp === nUp],
    [/a majority has executed it/, ({ nCaughtUp }) => nCaughtUp >= MAJORITY],
    [/(\w) is not chosen/, ({ chosen }, command) => !chosen.includes(command)],
    [/Nothing is chosen/, ({ chosen }) => !chosen.length],
    [/Command (\w) is chosen for slot (\d).* fills slot (\d)/, ({ chosen }, command, slot, gap) =>
      chosen[slot - 1] === command && !chosen[gap - 1]],
    [/Server (\d) leads/, ({ leads }, n) => leads[n - 1]],
    [/No running server leads/, ({ leads }) => !leads.includes(true)],
    [/too few are up/, ({ nUp }) => nUp < MAJORITY],
  ],
});
