/** Starts a harness of seeded cases on real etcd, with the arguments of this process. */
import { spawnSync } from "node:child_process";
import { project, ready } from "./ready.mjs";
import { testEtcdLacks } from "./test-etcd.mjs";

/** @param main the harness, relative to the checkout */
export function runCases(main) {
  ready();
  const lacks = testEtcdLacks();
  if (lacks !== undefined) {
    console.error(lacks);
    process.exitCode = 1;
    return;
  }
  const program = [main, ...process.argv.slice(2)];
  process.exitCode = spawnSync(process.execPath, program, { cwd: project, stdio: "inherit" }).status ?? 1;
}
