/**
 * `npm run test:rescue`: breaks local clusters, and compares what quorate gets back with what etcd's own tools get.
 * Options: --cases N, --seed N (the first case), --only A,B (these cases), --jobs N, --list.
 */
import { spawnSync } from "node:child_process";
import { project, ready } from "./ready.mjs";
import { testEtcdLacks } from "./test-etcd.mjs";

ready();
const lacks = await testEtcdLacks();
if (lacks === undefined) {
  const program = ["--import", "./test/support/typescript-loader.mjs", "test/rescue/main.ts", ...process.argv.slice(2)];
  process.exitCode = spawnSync(process.execPath, program, { cwd: project, stdio: "inherit" }).status ?? 1;
} else {
  console.error(lacks);
  process.exitCode = 1;
}
