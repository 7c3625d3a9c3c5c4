/** A job with a named connection file, a mounted key and a new home for each run, through disasters of a real etcd. */
import { generateKeyPairSync } from "node:crypto";
import { cpSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { Desk, endpointOf } from "./desk.ts";

const version = "3.6.16";

async function started(): Promise<RealEtcd> {
  const etcd = await realEtcd({ version, tls: false });
  onTestFinished(() => etcd.remove());
  return etcd;
}

class Job extends Desk {
  constructor(etcd: RealEtcd) {
    super(version);
    const { privateKey, publicKey } = generateKeyPairSync("ed25519");
    writeFileSync(this.at("key.pem"), privateKey.export({ type: "pkcs8", format: "pem" }));
    writeFileSync(this.at("key.pub"), publicKey.export({ type: "spki", format: "pem" }));
    this.aimAt(etcd);
  }

  aimAt(etcd: RealEtcd): void {
    this.write("job.yaml", { name: "main", endpoints: [endpointOf(etcd)], backup: { to: ["./vault"], verify: false } });
  }

  run(code: number, key: string, ...args: readonly string[]): Promise<string> {
    this.env["HOME"] = mkdtempSync(this.at("home-"));
    rmSync(this.at(".quorate"), { recursive: true, force: true });
    return this.ends(code, ...args, "-f", "job.yaml", "--signing-key", key);
  }

  readonly backUp = (code = 0) => this.run(code, "key.pem", "backup");
  readonly latest = (code = 0) => this.run(code, "key.pub", "keys", "get", "/month", "--from", "latest");

  async restoreInto(etcd: RealEtcd, ...args: readonly string[]): Promise<void> {
    await lose(etcd);
    await this.run(0, "key.pub", "restore", "latest", "--to-dir", "out", ...args);
    renameSync(this.at("out/m1"), etcd.members[0]!.dataDir);
    await start(etcd);
  }
}

async function lose({ members: [member] }: RealEtcd): Promise<void> {
  await member!.kill();
  rmSync(member!.dataDir, { recursive: true, force: true });
}

async function start(etcd: RealEtcd): Promise<void> {
  etcd.members[0]!.start();
  await etcd.ready();
}

async function backedUp(): Promise<{ etcd: RealEtcd; job: Job }> {
  const etcd = await started();
  const job = new Job(etcd);
  await etcd.etcdctl("put", "/month", "january");
  await job.backUp();
  return { etcd, job };
}

test("after a second disaster, the newest data is restored and copied, also beside the first ID", async () => {
  const { etcd, job } = await backedUp();
  await job.restoreInto(etcd);
  await etcd.etcdctl("put", "/month", "june");
  await job.backUp();
  await lose(etcd);
  await start(etcd);
  expect(await job.backUp(3)).toContain("does not continue backup 0002-");
  expect(await job.latest()).toContain("june");
  await job.run(0, "key.pub", "backup", "copy", "--to", "offsite");
  expect(job.stored("offsite")).toEqual(job.stored());
  await job.restoreInto(etcd);
  expect((await etcd.etcdctl("get", "/month", "--print-value-only")).stdout.trim()).toBe("june");
  await job.run(1, "key.pub", "backup", "copy", "--vault", "typo", "--to", "offsite");
});

test("an empty cluster with another ID is a break, which the printed command accepts", async () => {
  const { etcd, job } = await backedUp();
  const other = await started();
  await Promise.all([other.members[0]!.kill(), lose(etcd)]);
  cpSync(other.members[0]!.dataDir, etcd.members[0]!.dataDir, { recursive: true });
  await start(etcd);
  await etcd.etcdctl("put", "/month", "anew");
  const said = await job.backUp(3);
  expect(await job.latest()).toContain("january");
  await job.ends(0, .../`quorate (backup --accept-break[^`]*)`/.exec(said)![1]!.split(" "));
  await job.backUp();
  await lose(etcd);
  expect(await job.latest()).toContain("anew");
});

test("a clone is not taken for the successor: not while the cluster serves, and not unasked afterwards", async () => {
  const { etcd, job } = await backedUp();
  const clone = await started();
  await job.restoreInto(clone, "--initial-cluster", `m1=${clone.members[0]!.peerUrl}`);
  await clone.etcdctl("put", "/month", "staging");
  job.aimAt(clone);
  await job.backUp();
  job.aimAt(etcd);
  expect(await job.latest()).toContain("january");
  await lose(etcd);
  expect(await job.latest(1)).toMatch(/may have replaced.*0001-.*these endpoints.*0002-.*other endpoints/);
});
