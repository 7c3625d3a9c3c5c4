/** Node frees what it still uses when an HTTP/2 session is destroyed from within one of its answers. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";

let etcd: RealEtcd;
beforeAll(async () => {
  etcd = await realEtcd({ version: "3.5.30", size: 1 });
});
afterAll(() => etcd?.remove());

const rounds = 60;
/** With these, glibc overwrites freed memory at once, so that its use aborts the process. */
const poisoning = { MALLOC_PERTURB_: "165", GLIBC_TUNABLES: "glibc.malloc.tcache_count=0" };

test.each([
  ["one has failed", "Promise.all([member.status(60_000), member.hashKv(99_999n, 60_000), member.memberList(60_000)])"],
  ["one has succeeded", "Promise.race([member.status(60_000), member.memberList(60_000), member.status(60_000)])"],
])("a connection with open calls can be closed as soon as %s", async (_when, calls) => {
  const program = `
    import { openCluster } from "${new URL("../../dist/adapters/etcd/grpc-cluster.js", import.meta.url).href}";
    const { url, tls } = JSON.parse(process.env.MEMBER);
    let answered = 0;
    for (let round = 0; round < ${rounds}; round += 1) {
      const cluster = openCluster({ tls: async () => tls });
      const member = cluster.member(url);
      answered += await ${calls}.then(() => 1, (error) => Number(error.kind === "status"));
      await cluster.close();
    }
    console.log(answered);`;
  const env = { ...poisoning, MEMBER: JSON.stringify({ url: etcd.members[0]?.clientUrl, tls: etcd.tls }) };
  const { stdout } = await promisify(execFile)(process.execPath, ["--input-type=module", "-e", program], { env });
  expect(Number(stdout)).toBe(rounds);
});
