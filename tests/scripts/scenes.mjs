/** A scene for tests: clients ask servers, which count the requests. */
import "../../web/player/simulation/lists.js";
import { Run } from "../../web/player/playback/run.js";
import { decodeClick, decodeMove } from "../../web/player/simulation/decode.js";
import { prepare } from "../../web/player/simulation/scene.js";
import { simulatedSource } from "../../web/player/source/simulated.js";
import {
  action, binary, everyone, local, onMessage, register, role, say, send, set, truth,
} from "./program.mjs";

/** A click and a move, written as briefly as in a page: `click(400, "kill", 1)`. */
export const click = (...parts) => decodeClick(parts);
export const move = (...parts) => decodeMove(parts);

/** What a client does when it asks. */
export const ASKS = [
  set(0, binary("Plus", register(0), 1)),
  send(0, [register(0)], everyone(1)),
  say("Me", " asks."),
];
/** The guard of that. */
export const MAY_ASK = binary("Less", register(0), 2);
const HEARS = [
  set(0, binary("Plus", register(0), local(0))),
  say("Me", " hears ", local(0), " from ", local(1), "."),
];
const ROLES = [
  role("client", [["asked", 0, false]], [action("ask", true)([MAY_ASK], ASKS)], true),
  role("server", [["heard", 0, true], ["busy", truth(false), false]], [onMessage(0, 1)([], HEARS)]),
];

/** The table of faults, as in a page. Readers may cause those with these names. */
const faultsOf = (offered) => [
  ["kill", "k", false, "crashes"], ["restart", "r", false, "is_back"],
  ["drop", "x", true, "gets_lost"], ["duplicate", "c", true, "sent_twice"],
  ["isolate", "i", false, "is_isolated"], ["split", "s", false, "is_split_off"],
  ["heal", "h", false, "is_healed"],
].map(([name, letter, isOfMessage, sentence]) => {
  const { [name]: does, [sentence]: said } = globalThis.words;
  return [name, letter, isOfMessage, offered.includes(name), does, said];
});

/** The scene as a page contains it. */
export const wire = ({ faults = [], program, ...more } = {}) => ({
  program: { roles: ROLES, messages: ["request"], outcome: null, order: false, ...program },
  cast: [1, 2],
  drive: "auto",
  seeds: ["0".repeat(127), "X".repeat(127)],
  faults: faultsOf(faults),
  constants: {
    runMs: 600000, events: 2000, messages: 20000, acts: 1000, values: 100, sends: 50,
    latencyMs: [400, 1200], inOrderMs: 150, travelMs: 1100, waitMs: 1300,
  },
  ...more,
});

/** The scene, prepared. */
export const scene = (more) => prepare(wire(more));

/** The run of a page that has just opened a scene. */
export const startRun = (one) => new Run(simulatedSource(one), () => {});
