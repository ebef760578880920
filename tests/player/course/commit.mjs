/**
 * Checks the endings of two-phase commit and Paxos Commit against the votes and decisions that were
 * logged during the run, including those that a crash has erased.
 */
import { checkEndings, isRunning, ofRole, read } from "./judged_runs.mjs";

function workOut(scene, moment) {
  const historyOf = (me, name) => moment.past.map((event) => read(event, me, name));
  const describe = (me) => ({
    isUp: isRunning(moment, me),
    vote: historyOf(me, "vote").findLast((vote) => vote !== "missing"),
    decision: historyOf(me, "decision").find(Boolean),
    latestDecision: historyOf(me, "decision").findLast(Boolean),
  });
  return {
    banks: ofRole(scene, "participant").map(describe),
    coordinators: ofRole(scene, "coordinator").map(describe),
    nAcceptorsUp: ofRole(scene, "acceptor").filter((me) => isRunning(moment, me)).length,
    logged: scene.actors.flatMap((me) => historyOf(me, "decision")).filter(Boolean),
  };
}

const isUp = (me) => me.isUp;
const isUncertain = ({ vote, decision }) => vote === "yes" && !decision;

checkEndings({
  pages: /^two-phase-commit\/([2-9]|1[12478]|2[0-36])\.html/,
  countRuns: (scene) => (scene.drive === "auto" ? 12 : 4),
  workOut,
  claims: [
    [/Every bank has committed/, ({ banks }) =>
      banks.every(({ vote, decision }) => vote === "yes" && decision === "commit")],
    [/Every bank has aborted/, ({ banks }) => banks.every(({ decision }) => decision === "abort")],
    [/bank (\d)’s vote is no/, ({ banks }, n) => banks[n - 1].vote === "no"],
    [/They all voted yes/, ({ banks }) => banks.every(({ vote }) => vote === "yes")],
    [/every running bank is blocked/, ({ banks }) =>
      banks.some(isUp) && banks.filter(isUp).every(isUncertain)],
    [/The coordinator is down|No coordinator is up/, (truth) => !truth.coordinators.some(isUp)],
    // Where a line is left out, a bank may have logged the opposite, or the coordinator earlier.
    [/has logged (\w+)/, ({ coordinators }, decision) =>
      coordinators.some((me) => me.latestDecision === decision)],
    [/The decision is to (\w+)/, ({ logged }, decision) =>
      logged.length && logged.every((other) => other === decision)],
    [/bank (\d) is down/, ({ banks }, n) => !banks[n - 1].isUp && !banks[n - 1].decision],
    [/bank (\d) (?:cannot learn|has voted yes, and still)/i, ({ banks }, n) =>
      !banks[n - 1].decision],
    [/are all down, and none of them has a decision/, ({ banks, coordinators, logged }) =>
      ![...banks, ...coordinators].some(isUp) && !logged.length],
    [/No running coordinator can decide/, ({ coordinators, nAcceptorsUp }) =>
      nAcceptorsUp < 2 && coordinators.filter(isUp).every(({ decision }) => !decision)],
  ],
});
