/**
 * `npm run test:arm64`: tests the packed tarball with Node for arm64, emulated by QEMU: every verb must start, and a
 * plan is created. `--node 20,24` chooses versions.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { nodeBinary, nodeVersions } from "./nodes.mjs";
import { installPacked, pack, tryPacked } from "./packed.mjs";
import { emulatorFor } from "./qemu.mjs";
import { ready } from "./ready.mjs";

const { values } = parseArgs({ options: { node: { type: "string", default: nodeVersions.join(",") } } });

const emulator = emulatorFor("arm64");
ready();
const folder = mkdtempSync(join(tmpdir(), "quorate-arm64-"));
const failed = [];
try {
  const command = installPacked(pack(folder), join(folder, "prefix"));
  for (const version of values.node.split(",")) {
    const node = [...emulator, nodeBinary(version, "arm64")];
    try {
      const verbs = tryPacked(node, command, join(folder, `plan-${version}`));
      console.log(`Node ${version} on arm64: ${verbs.length} verbs start, and a plan is created`);
    } catch (error) {
      failed.push(`Node ${version} on arm64: ${error.message}`);
    }
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
for (const what of failed) console.error(`FAILED ${what}`);
process.exitCode = failed.length === 0 ? 0 : 1;
