/**
 * `npm run test:arm64`: tests the packed tarball with this version of Node for arm64, emulated by QEMU: every verb must
 * start, and a plan is created.
 */
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { nodeBinary } from "./nodes.mjs";
import { installPacked, pack, tryPacked } from "./packed.mjs";
import { emulatorFor } from "./qemu.mjs";
import { ready } from "./ready.mjs";

const node = [...emulatorFor("arm64"), nodeBinary(process.versions.node, "arm64")];
ready();
using folder = mkdtempDisposableSync(join(tmpdir(), "quorate-arm64-"));
const command = installPacked(pack(folder.path), join(folder.path, "prefix"));
const verbs = tryPacked(node, command, join(folder.path, "plan"));
console.log(`Node ${process.versions.node} on arm64: ${verbs.length} verbs start, and a plan is created`);
