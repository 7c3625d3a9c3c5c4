/** `npm run bench`: runs the benches. Options: --only NAME, --runs N, --release COMMIT, --list. */
import { spawnSync } from "node:child_process";
import { labLacks } from "./lab-needs.mjs";
import { project, ready } from "./ready.mjs";
import { testEtcdLacks } from "./test-etcd.mjs";

ready();
const etcdLacks = testEtcdLacks();
if (etcdLacks !== undefined) {
  console.error(etcdLacks);
  process.exit(1);
}
const lacks = labLacks();
const env = { ...process.env };
// Node would need 80 ms per process to read extra CA certificates, which neither quorate nor the anchors use.
delete env.NODE_EXTRA_CA_CERTS;
if (lacks !== undefined) env.QUORATE_BENCH_LAB_LACKS = lacks;
const program = ["--expose-gc", "bench/bench.ts", ...process.argv.slice(2)];
process.exitCode = spawnSync(process.execPath, program, { cwd: project, stdio: "inherit", env }).status ?? 1;
