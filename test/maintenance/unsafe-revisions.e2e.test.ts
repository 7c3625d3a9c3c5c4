/** Compactions for which no safe revision is known: the user cannot read it, or only rewrites have filled the quota. */
import { expect, it, onTestFinished } from "vitest";
import { LocalOperator } from "../cli/quorate.ts";
import { said, type Ended } from "../support/ended.ts";
import { op, openClient } from "../etcd-client/client.ts";
import { realEtcd, type RealEtcd, type RealEtcdOptions } from "../support/real-etcd.ts";
import { until } from "../support/until.ts";

interface Scene {
  readonly etcd: RealEtcd;
  readonly operator: LocalOperator;
  readonly endpoints: readonly string[];
}

async function started(options: RealEtcdOptions): Promise<Scene> {
  const etcd = await realEtcd({ tls: false, ...options });
  const operator = new LocalOperator();
  onTestFinished(() => etcd.remove());
  onTestFinished(() => operator.leave());
  return { etcd, operator, endpoints: ["--endpoints", etcd.members.map(({ clientUrl }) => clientUrl).join(",")] };
}

it("compacts for a user with rights on one prefix only with --force, which the refusal names", async () => {
  const { etcd, operator, endpoints } = await started({ version: "3.5.16", size: 3, args: ["--bcrypt-cost=4"] });
  const setUp = [
    "put /app/a 1",
    "put /app/a 2",
    "user add root:root",
    "user grant-role root root",
    "user add app:app",
    "role add app",
    "role grant-permission app readwrite /app/ --prefix",
    "user grant-role app app",
    "auth enable",
  ];
  for (const line of setUp) expect((await etcd.etcdctl(...line.split(" "))).code, line).toBe(0);
  const compact = (...flags: string[]): Promise<Ended> =>
    operator.quorate("compact", "--keep", "0", "--yes", "--user", "app:app", ...endpoints, ...flags);
  const readAt = (revision: number) => etcd.etcdctl("--user=app:app", "get", "/app/a", `--rev=${revision}`);
  const refused = await compact();
  expect([refused.code, refused.stderr]).toEqual([1, expect.stringMatching(/E_COMPACT[^]*--force/)]);
  expect((await readAt(2)).stdout).toBe("/app/a\n1\n");
  for (const run of ["first", "second"]) {
    const forced = await compact("--force");
    expect(forced.code, `${run} run: ${said(forced)}`).toBe(0);
  }
  expect((await readAt(2)).stderr).toContain("has been compacted");
  expect((await readAt(3)).stdout).toBe("/app/a\n2\n");
});

it.each([
  { rewrites: 40, version: "3.5.30" },
  { rewrites: 12, version: "3.6.16" },
])(
  "doctor's steps end the alarm after about $rewrites rewrites have filled the quota",
  async ({ rewrites, version }) => {
    const args = ["--quota-backend-bytes=4000000", "--backend-batch-limit=1"];
    const { etcd, operator, endpoints } = await started({ version, args });
    const client = openClient(etcd.members[0]!.clientUrl, { tls: async () => undefined, deadline: 60_000 });
    onTestFinished(() => client.close());
    const puts = Array.from({ length: 20 }, (_, at) => op.put(`cfg/${10 + at}`, "x".repeat(160_000 / rewrites)));
    const success = [op.deleteRange("cfg/", { rangeEnd: "\0" }), ...puts];
    await expect(async () => {
      for (let round = 0; round < 1_000; round += 1) await client.kv.txn({ success });
    }).rejects.toThrow("space exceeded");
    await until(async () => (await etcd.etcdctl("alarm", "list")).stdout.includes("NOSPACE"));
    const before = (await etcd.etcdctl("get", "--prefix", "cfg/")).stdout;

    const examined = await operator.quorate("doctor", "--fix", "--yes", "--json", "--sample", "0.5", ...endpoints);
    expect(examined.stdout).not.toContain("E_COMPACT");
    const commands = new Set(
      Array.from(examined.stdout.matchAll(/`((?:quorate|etcdctl) [^`]+)`/g), ([, text]) => text!),
    );
    for (const command of commands) {
      const [program, ...words] = command.replace("KEY", "cfg/10").split(" ");
      const consent = words[0] === "export" ? [] : ["--yes"];
      const ended = await (program === "etcdctl" ? etcd.etcdctl(...words) : operator.quorate(...words, ...consent));
      expect(ended.code, `${command}: ${ended.stderr}`).toBe(0);
    }
    expect((await etcd.etcdctl("put", "another", "1")).code, said(examined)).toBe(0);
    expect((await etcd.etcdctl("get", "--prefix", "cfg/")).stdout === before).toBe(true);
  },
);
