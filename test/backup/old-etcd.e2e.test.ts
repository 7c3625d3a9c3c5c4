/** From etcd 3.1 to 3.3 to a current cluster, as docs/backup.md describes it. */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { needOldEtcd } from "../support/old-etcd.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { Desk, endpointOf } from "./desk.ts";

const [oldest = "", ...later] = needOldEtcd();
const prover = "3.4.23";

/** With a lease, a deleted key, and a compaction. */
async function usedEtcd(version: string): Promise<RealEtcd> {
  const etcd = await realEtcd({ version, tls: false });
  onTestFinished(() => etcd.remove());
  const [, lease = ""] = (await etcd.etcdctl("lease", "grant", "600")).stdout.split(" ");
  for (const command of [
    "put /a 1",
    "put /a 2",
    "put /b 3",
    "del /b",
    `put /c 4 --lease=${lease}`,
    "compaction --physical 4",
  ])
    expect(await etcd.etcdctl(...command.split(" "))).toMatchObject({ code: 0 });
  return etcd;
}

test.each(later)(
  "a backup of etcd %s is proven by a later line, and claims a HashKV only if it has one",
  async (version) => {
    const etcd = await usedEtcd(version);
    const desk = new Desk(prover);
    const said = await desk.ends(0, "backup", "--endpoints", endpointOf(etcd));
    const same = version.startsWith("3.2") ? "revision and key count" : "revision, HashKV and key count";
    expect(said).toContain("revision 6, 2 keys");
    expect(said).toContain(`a throw-away etcd ${prover} served the same ${same}`);
    expect(await desk.ends(1, "archive", "--endpoints", endpointOf(etcd))).toContain("the archive needs etcd 3.4");
  },
);

test(
  "a backup of the oldest etcd restores into a new cluster, with every key as it was",
  { tags: ["promise/old-versions"] },
  async () => {
    const old = await usedEtcd(oldest);
    const desk = new Desk("3.5.30");
    expect(await desk.ends(0, "backup", "--endpoints", endpointOf(old), "--vault", "vault")).toContain("has no HashKV");
    const version = "3.6.16";
    const [client, peer] = await freePorts(2);
    desk.write("cluster.yaml", {
      name: "current",
      hosts: "local",
      "allow-single": true,
      tls: "off",
      etcd: { version },
      members: { only: { client: { port: client }, peer: { port: peer } } },
      release: { sources: ["given"], from: etcdFolder(version) },
    });
    onTestFinished(async () => void (await desk.ends(0, "stop", "--yes")));
    await desk.ends(0, "restore", "--vault", "vault", "--yes");
    const get = ["get", "--prefix", "/", "-w", "json"];
    const etcdctl = join(etcdFolder(version), "etcdctl");
    const restored = execFileSync(etcdctl, [`--endpoints=127.0.0.1:${client}`, ...get], { encoding: "utf8" });
    expect(JSON.parse(restored).kvs).toHaveLength(2);
    expect(JSON.parse(restored).kvs).toEqual(JSON.parse((await old.etcdctl(...get)).stdout).kvs);
  },
);
