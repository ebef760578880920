/** The replayer only plays: nothing that simulates or narrates gets into its bundles. */
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

const WEB = new URL("../../web/", import.meta.url);
const { build } = createRequire(WEB)("esbuild");

test("no module of the replayer imports the simulator, not even indirectly", async () => {
  const { metafile } = await build({
    absWorkingDir: fileURLToPath(WEB),
    entryPoints: ["replay/core.js", "replay/parts/*.js"],
    bundle: true,
    metafile: true,
    outdir: "unused",
    write: false,
  });
  const modules = Object.keys(metafile.inputs);
  assert.ok(modules.includes("slide/narration.js"));
  const simulating = modules.filter((path) => path.startsWith("player/"));
  assert.deepEqual(simulating, []);
});
